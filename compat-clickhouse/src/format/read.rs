//! Readers of inserted data: blocks out of bytes that come in pieces.
//!
//! Invariant: a row is parsed again from its start when the bytes ended inside it, so parsers keep no state between rows;
//! memory holds one block, one row, and the row's bytes.

mod fill;

use super::checks::Swelling;
use super::header::may_be_marked;
use super::names::Names;
use super::rule::Rule;
use super::values::ValuesFeeder;
use super::{
    FormatOptions, Kind as Form, arrow_read, avro_read, bson, csv_read, custom, json_columns_read, json_read,
    message_pack, parquet_read, regexp, row_binary, text_read, whole,
};
use crate::block::{Block, Given};
use crate::codec::native::Framing;
use crate::input::{Input, at_end};
use fill::fill;
use olly_query::engine::InsertSink;
use olly_query::expr::{CancelToken, copies};
use olly_query::insert::ValuesInput;
use olly_types::text::{ColumnBuilder, Cursor, Room};
use olly_types::{Code, Error, Result, Type};

/// Rows of a block made from text.
const BLOCK_ROWS: usize = 65_536;
/// Memory at which a block is given out before it has its rows.
const BLOCK_BYTES: usize = 16 << 20;

/// What a parser found.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// A row; columns that got no value are omitted ones.
    Row,
    /// Bytes that are no row.
    Skipped,
    /// No more rows.
    End,
}

/// One format's rows.
pub trait RowParser: Send {
    /// What stands before the rows.
    fn header(&mut self, _c: &mut Cursor<'_>, _rows: &mut Rows) -> Result<()> {
        Ok(())
    }
    /// The next row. `last`: no more bytes will come.
    fn row(&mut self, c: &mut Cursor<'_>, rows: &mut Rows, last: bool) -> Result<Step>;
    /// Behind which line the rows go on where one cannot be read; None: they do not.
    fn resumes(&self) -> Option<LineOf> {
        None
    }
}

/// A line of the data.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum LineOf {
    /// The row is one.
    Row,
    /// A row may have several: that at which reading stopped.
    Error,
}

/// The rows read so far, in their order.
pub struct Rows {
    pub columns: Vec<(String, Type)>,
    pub options: FormatOptions,
    names: Names,
    builders: Vec<ColumnBuilder>,
    /// By column, up to the last row that omits it: whether a row does.
    omitted: Vec<Vec<bool>>,
    /// By column: whether the row at hand names it, be it without a value. Empty where rows have no names.
    mentioned: Vec<bool>,
    /// Whole rows.
    count: usize,
    /// Rows at which the memory taken is looked at again.
    look_at: usize,
    /// Rows left out because they could not be read.
    skipped: u64,
    /// None where no column may swell.
    swelling: Option<Swelling>,
    /// Where arrays ask for memory while they grow.
    pub(super) room: Room,
    /// The end of the query that reads them, for a parser that may take long for one.
    pub(super) cancel: CancelToken,
}

impl Rows {
    pub(super) fn new(columns: Vec<(String, Type)>, options: FormatOptions) -> Rows {
        let names = Names::new(&columns, options.names);
        let builders: Vec<_> = columns.iter().map(|(_, ty)| ColumnBuilder::new(ty)).collect();
        let omitted = vec![Vec::new(); columns.len()];
        let mentioned = Vec::new();
        let swelling = builders.iter().any(ColumnBuilder::may_swell).then(Swelling::default);
        let (room, cancel) = (Room::default(), CancelToken::default());
        Rows {
            columns,
            options,
            names,
            builders,
            omitted,
            mentioned,
            count: 0,
            look_at: 1,
            skipped: 0,
            swelling,
            room,
            cancel,
        }
    }

    /// The room of the block at hand.
    pub(super) fn within(&mut self, room: Room) {
        self.builders.iter_mut().for_each(|builder| builder.within(&room));
        self.room = room;
    }

    /// The place of a column.
    pub fn find(&self, name: &str) -> Option<usize> {
        self.names.exact(name)
    }

    /// The place of the column that data means by a name, in the case that it has there (`input_format_column_name_matching_mode`).
    ///
    /// # Errors
    /// 117 for a name that may mean several.
    pub fn meant(&self, name: &str) -> Result<Option<usize>> {
        self.names.meant(name)
    }

    /// Whether a column has its value in this row already.
    pub fn has(&self, column: usize) -> bool {
        self.builders.get(column).is_some_and(|b| b.len() != self.count)
    }

    /// Whether all columns have.
    pub fn is_whole(&self) -> bool {
        self.builders.iter().all(|b| b.len() != self.count)
    }

    /// Notes that the row names a column.
    pub fn mention(&mut self, column: usize) {
        self.mentioned.resize(self.columns.len(), false);
        if let Some(mentioned) = self.mentioned.get_mut(column) {
            *mentioned = true;
        }
    }

    /// Error 53 where the row may not omit a column that it has not named.
    pub fn check_mentioned(&mut self) -> Result<()> {
        self.mentioned.resize(self.columns.len(), false);
        self.options.check_omitted(&self.columns, |at| self.mentioned.get(at) == Some(&false) && !self.has(at))
    }

    /// Error 53 where the row may not end before these columns.
    pub fn check_cut(&self, rest: impl Iterator<Item = Option<usize>> + Clone) -> Result<()> {
        self.options.check_omitted(&self.columns, |at| rest.clone().any(|place| place == Some(at)))
    }

    /// Whether NULL stands for the default of a column, which has no NULL: the row leaves it out then.
    pub fn takes_null_as_default(&self, column: usize) -> bool {
        self.options.text.null_as_default && self.columns.get(column).is_some_and(|(_, ty)| !ty.is_nullable())
    }

    /// The builder of a column. Errors when it has its value in this row already.
    pub fn builder(&mut self, column: usize) -> Result<&mut ColumnBuilder> {
        let missing = || Error::new(Code::LogicalError, "a column that is not there");
        if let Some(swelling) = &mut self.swelling {
            swelling.before(column, &self.builders)?;
        }
        let builder = self.builders.get_mut(column).ok_or_else(missing)?;
        if builder.len() != self.count {
            let name = self.columns.get(column).map_or("", |(n, _)| n);
            return Err(Error::new(Code::IncorrectData, format!("Duplicate field found: {name}")));
        }
        Ok(builder)
    }

    /// Appends a value by a reader of one type's values.
    pub fn read(
        &mut self,
        column: usize,
        read: impl FnOnce(&Type, &FormatOptions, &mut ColumnBuilder) -> Result<()>,
    ) -> Result<()> {
        let missing = || Error::new(Code::LogicalError, "a column that is not there");
        self.builder(column)?;
        let builder = self.builders.get_mut(column).ok_or_else(missing)?;
        let (_, ty) = self.columns.get(column).ok_or_else(missing)?;
        read(ty, &self.options, builder)
    }

    /// [`Rows::places`], with error 53 where the header may not omit a column.
    pub fn order(&self, names: &[String], types: Option<&[String]>) -> Result<Vec<(Option<usize>, Type)>> {
        let order = self.places(names, types)?;
        self.options.check_omitted(&self.columns, |at| order.iter().all(|(place, _)| *place != Some(at)))?;
        Ok(order)
    }

    /// Columns by a header's names: for each, its place (None: unknown and skipped) and type.
    ///
    /// # Errors
    /// For unknown names that may not be skipped, and for types that differ from the table's.
    pub fn places(&self, names: &[String], types: Option<&[String]>) -> Result<Vec<(Option<usize>, Type)>> {
        let own: Vec<String>;
        let names = if self.options.with_names_use_header {
            names
        } else {
            own = self.columns.iter().map(|(name, _)| name.clone()).collect();
            &own
        };
        if types.is_some_and(|t| t.len() != names.len()) {
            let text = "The number of data types differs from the number of column names in input data";
            return Err(Error::new(Code::IncorrectData, text));
        }
        super::checks::check_type_texts(types.unwrap_or_default())?;
        let mut out = Vec::with_capacity(names.len());
        for (i, name) in names.iter().enumerate() {
            let place = self.meant(name)?;
            let given = match types.and_then(|t| t.get(i)) {
                Some(t) => Some(Type::parse(t)?),
                None => None,
            };
            let Some(at) = place else {
                if !self.options.skip_unknown_fields {
                    return Err(Error::new(
                        Code::IncorrectData,
                        format!("Unknown field found in format header: '{name}' at position {i}"),
                    ));
                }
                out.push((None, given.unwrap_or(Type::String)));
                continue;
            };
            let (_, ty) = self.columns.get(at).ok_or_else(|| Error::new(Code::LogicalError, "no such column"))?;
            if let Some(given) = given.filter(|g| self.options.with_types_use_header && g != ty) {
                return Err(Error::new(Code::IncorrectData, format!("Type of '{name}' must be {ty}, not {given}")));
            }
            if out.iter().any(|(p, _)| *p == Some(at)) {
                return Err(Error::new(
                    Code::IncorrectData,
                    format!("Duplicate field found while parsing header: {name}"),
                ));
            }
            out.push((Some(at), ty.clone()));
        }
        Ok(out)
    }

    /// Whether one more row may be left out (`input_format_allow_errors_…`), of those that were read.
    fn may_skip(&self, read: u64) -> bool {
        let skipped = self.skipped + 1;
        skipped <= self.options.allow_errors
            || skipped as f64 <= self.options.allow_errors_ratio * (read + skipped) as f64
    }

    /// Takes back a half-read row.
    fn rewind(&mut self) {
        self.builders.iter_mut().for_each(|b| b.truncate(self.count));
        self.begin_row();
    }

    fn begin_row(&mut self) {
        self.mentioned.fill(false);
        self.swelling.iter_mut().for_each(|own| *own = Swelling::default());
    }

    /// Ends a row; columns that got no value are omitted ones. In an Enum that is 0, unless a row of names lacks it.
    pub(super) fn commit(&mut self) {
        for (at, (builder, omitted)) in self.builders.iter_mut().zip(&mut self.omitted).enumerate() {
            if builder.len() == self.count {
                let unnamed = self.mentioned.get(at) == Some(&false);
                let append = if unnamed { ColumnBuilder::append_default } else { ColumnBuilder::append_blank };
                append(builder);
                omitted.resize(self.count, false);
                omitted.push(true);
            }
        }
        self.begin_row();
        self.count += 1;
    }

    /// Rows may swell by what the data says of itself, whatever their columns are.
    pub(super) fn watch_each(&mut self) {
        self.swelling = Some(Swelling::default());
    }

    fn memory(&self) -> usize {
        self.builders.iter().map(ColumnBuilder::memory).sum()
    }

    pub(super) fn full(&mut self) -> bool {
        if self.count >= BLOCK_ROWS {
            return true;
        }
        if self.count < self.look_at {
            return false;
        }
        // Few bytes of input can make a large row, so the first ones are looked at, then the more the fewer fit.
        let memory = self.memory();
        let of_a_row = memory / self.count.max(1) + 1;
        let most = if self.swelling.is_some() { 1 } else { 256 };
        self.look_at = self.count + (BLOCK_BYTES / 8 / of_a_row).clamp(1, most);
        memory >= BLOCK_BYTES
    }

    /// The rows so far.
    pub(super) fn take(&mut self) -> Result<Given> {
        let rows = std::mem::take(&mut self.count);
        self.look_at = 1;
        let mut given = Given::from(Block { columns: Vec::with_capacity(self.columns.len()), rows });
        for (((name, ty), builder), omitted) in self.columns.iter().zip(&mut self.builders).zip(&mut self.omitted) {
            let values = std::mem::replace(builder, ColumnBuilder::new(ty)).finish()?;
            given.block.columns.push((name.clone(), ty.clone(), values));
            let mut omitted = std::mem::take(omitted);
            if !omitted.is_empty() && self.options.defaults_for_omitted_fields {
                omitted.resize(rows, false);
                given.defaults.insert(name.clone(), omitted.into());
            }
        }
        Ok(given)
    }
}

/// Reads blocks of one insert.
pub struct BlockReader {
    kind: Kind,
    columns: Vec<(String, Type)>,
    options: FormatOptions,
    done: bool,
}

enum Kind {
    Rows {
        parser: Box<dyn RowParser>,
        rows: Box<Rows>,
        /// What stands before the rows was read.
        headed: bool,
        /// A byte-order mark at the start is skipped.
        marked: bool,
        read: u64,
    },
    Native(Framing),
    Values(ValuesFeeder),
    Arrow(Box<arrow_read::ArrowReader>),
    Avro(Box<avro_read::AvroReader>),
    Parquet(Box<parquet_read::ParquetReader>),
    Columns(Box<json_columns_read::JsonColumns>),
}

/// A reader of a format for some columns.
///
/// # Errors
/// As [`super::input`], and 36 for columns that the format cannot fill.
pub fn reader(name: &str, columns: &[(String, Type)], options: &FormatOptions) -> Result<BlockReader> {
    super::checks::check_width(columns.iter().map(|(_, ty)| ty))?;
    let kind = kind(name, columns, options)?;
    Ok(BlockReader { kind, columns: columns.to_vec(), options: options.clone(), done: false })
}

/// The reader of an INSERT's data.
///
/// # Errors
/// As [`reader`].
pub fn reader_for(sink: &InsertSink, options: &FormatOptions) -> Result<BlockReader> {
    let name = sink.format.as_deref().unwrap_or("Values");
    let mut reader = reader(name, &sink.columns, options)?;
    sink.counters.used.note(olly_query::engine::Used::Format, name);
    if let Kind::Values(literals) = &mut reader.kind
        && let Some(rows) = sink.values()?
    {
        *literals = ValuesFeeder::new(rows);
    }
    Ok(reader)
}

fn kind(name: &str, columns: &[(String, Type)], options: &FormatOptions) -> Result<Kind> {
    let format = super::input(name)?;
    let (names, types) = format.heads();
    let arrow = |file| Ok(Kind::Arrow(Box::new(arrow_read::ArrowReader::new(file, columns, options))));
    let parser: Box<dyn RowParser> = match format.kind {
        Form::Native => return Ok(Kind::Native(Framing { revision: options.native_revision })),
        Form::Avro => {
            return Ok(Kind::Avro(Box::new(avro_read::AvroReader::new(columns, options))));
        }
        Form::Template => {
            let text = "The format Template requires a schema. The corresponding setting should be set";
            return Err(Error::new(Code::BadArguments, text));
        }
        Form::Arrow => return arrow(true),
        Form::ArrowStream => return arrow(false),
        Form::Parquet => {
            return Ok(Kind::Parquet(Box::new(parquet_read::ParquetReader::new(columns, options))));
        }
        Form::JsonColumns(form) => {
            let reader = json_columns_read::JsonColumns::new(columns, options, form);
            return Ok(Kind::Columns(Box::new(reader)));
        }
        Form::Tsv { raw } => Box::new(text_read::Tsv::new(columns, raw, names, types)),
        Form::Tskv => Box::new(text_read::Tskv),
        Form::Csv => Box::new(csv_read::Csv::new(columns, names, types, options)?),
        Form::Bson => Box::new(bson::BsonParser),
        Form::Custom => {
            let parser = custom::CustomParser::new(columns, options, names, types)?;
            Box::new(parser.ignoring_spaces(format.name.contains("IgnoreSpaces")))
        }
        Form::Values => {
            let (by_table, times) = (options.defaults_for_omitted_fields, options.values_times_in_casts);
            let rows = ValuesInput::of_literals(columns, &options.text, by_table, times);
            return Ok(Kind::Values(ValuesFeeder::new(rows)));
        }
        Form::Json { compact, .. } => Box::new(json_read::Json::new(columns, compact)),
        Form::JsonEachRow { strings } => Box::new(json_read::EachRow::new(strings)),
        Form::JsonCompactEachRow { strings } => {
            Box::new(json_read::CompactEachRow::new(columns, names, types, strings))
        }
        Form::JsonObjectEachRow => Box::new(json_read::ObjectEachRow::new(columns, options)?),
        Form::LineAsString => Box::new(text_read::LineAsString::new(columns, format.name)?),
        Form::JsonAsString => Box::new(json_read::AsString::new(columns)?),
        Form::JsonAsObject => return Err(json_read::no_object(columns)),
        Form::MessagePack => Box::new(message_pack::MessagePackParser),
        Form::RawBlob => Box::new(whole::RawBlobParser::new(columns)?),
        Form::Regexp => Box::new(regexp::RegexpParser::new(options)?),
        Form::RowBinary { defaults } => Box::new(row_binary::RowBinaryParser::new(columns, names, types, defaults)),
        _ => return Err(super::unknown(name)),
    };
    let marked = may_be_marked(format, columns.first().map(|(_, ty)| ty));
    let mut options = if format.kind == Form::Custom { custom::of_fields(options) } else { options.clone() };
    let rule = if format.kind == Form::Regexp { options.regexp.rule } else { options.custom.rule };
    options.text.enum_as_number = match (format.kind, rule) {
        (Form::Csv, _) | (Form::Custom | Form::Regexp, Rule::Csv) => options.csv.enum_as_number,
        (Form::Tsv { .. } | Form::Tskv, _) | (Form::Custom | Form::Regexp, Rule::Escaped | Rule::Raw) => {
            options.tsv_enum_as_number
        }
        (Form::JsonEachRow { strings: true } | Form::JsonCompactEachRow { strings: true }, _) => {
            options.tsv_enum_as_number
        }
        _ => false,
    };
    // They are of the formats, not of their rules of escaping.
    options.csv_empty_as_default &= !matches!(format.kind, Form::Custom | Form::Regexp);
    options.csv_trim_whitespaces &= format.kind != Form::Regexp;
    options.tsv_empty_as_default &= matches!(format.kind, Form::Tsv { .. });
    let rows = Box::new(Rows::new(columns.to_vec(), options));
    Ok(Kind::Rows { parser, rows, headed: false, marked, read: 0 })
}

impl BlockReader {
    /// Where a reader of Parquet is given a file, which it then reads in place of its input; None for other formats.
    pub fn place_of_file(&mut self) -> Option<&mut Option<super::ParquetFile>> {
        match &mut self.kind {
            Kind::Parquet(reader) => Some(&mut reader.file),
            _ => None,
        }
    }

    /// The next block of at least one row, or None at the end.
    pub async fn next(&mut self, input: &mut dyn Input) -> Result<Option<Given>> {
        while !self.done {
            let read = match &mut self.kind {
                // A block without columns is the end, as in ClickHouse: zeros are not read as blocks for ever.
                Kind::Native(framing) => framing.read(input).await?.filter(|b| !b.columns.is_empty()).map(Given::from),
                Kind::Arrow(reader) => reader.next(input).await?,
                Kind::Values(reader) => reader.next(input).await?,
                Kind::Avro(reader) => reader.next(input).await?,
                Kind::Parquet(reader) => reader.next(input).await?.map(Given::from),
                Kind::Columns(reader) => reader.next(input).await?.map(Given::from),
                Kind::Rows { parser, rows, headed, marked, read } => {
                    self.done = fill(&mut **parser, rows, headed, *marked, read, input).await?;
                    Some(rows.take()?)
                }
            };
            match read {
                None => self.done = true,
                Some(given) if given.block.rows == 0 => {}
                Some(mut given) => {
                    self.drop_unknown(&mut given.block)?;
                    // Where the table's defaults count, only a Date32 is needed, which the table would begin in 1900.
                    let by_table = self.options.defaults_for_omitted_fields;
                    self.add_missing(&mut given, input, |_, ty| !by_table || *ty == Type::Date32)?;
                    return Ok(Some(given));
                }
            }
        }
        Ok(None)
    }

    /// The same, but behind the last block the input is read to its end, also where a format has one of its own: only there does it
    /// show that it was cut off, or that the checksum of its encoding is wrong.
    pub async fn next_to_the_end(&mut self, input: &mut dyn Input) -> Result<Option<Given>> {
        let given = self.next(input).await?;
        while given.is_none() && !at_end(input).await? {
            let n = input.buffered().len();
            input.consume(n);
        }
        Ok(given)
    }

    /// One of its blocks with those of the columns that were asked for, in their order.
    pub fn in_order(&self, Given { block: mut read, defaults }: Given) -> Given {
        let taken = |(name, _): &(String, Type)| {
            let at = read.columns.iter().position(|(own, ..)| own == name)?;
            Some(read.columns.swap_remove(at))
        };
        Given { block: Block { columns: self.columns.iter().filter_map(taken).collect(), rows: read.rows }, defaults }
    }

    /// Leaves out the columns of a Native block that are not asked for, and checks the others. Who asks for none gets all.
    fn drop_unknown(&self, block: &mut Block) -> Result<()> {
        if !matches!(self.kind, Kind::Native(_)) || self.columns.is_empty() {
            return Ok(());
        }
        let is_known = |name: &str| self.columns.iter().any(|(own, _)| own == name);
        let skips = self.options.skip_unknown_fields;
        if let Some((name, ..)) = block.columns.iter().find(|(name, ..)| !skips && !is_known(name)) {
            let text = format!("Unknown column with name {name} found while reading data in Native format");
            return Err(Error::new(Code::IncorrectData, text));
        }
        block.columns.retain(|(name, ..)| is_known(name));
        self.options.native_types.check(block, &self.columns)
    }

    /// Gives a block those of the `needed` columns that it lacks, with their types' defaults.
    pub(super) fn add_missing(
        &self,
        given: &mut Given,
        input: &mut dyn Input,
        needed: impl Fn(&str, &Type) -> bool,
    ) -> Result<()> {
        let (rows, by_table) = (given.block.rows, self.options.defaults_for_omitted_fields);
        for (name, ty) in self.columns.iter().filter(|(name, ty)| needed(name.as_str(), ty)) {
            if !given.block.columns.iter().any(|(own, ..)| own == name) {
                input.hold(rows.saturating_mul(copies::of_default(ty)))?;
                let mut defaults = ColumnBuilder::new(ty);
                (0..rows).for_each(|_| defaults.append_default());
                given.block.columns.push((name.clone(), ty.clone(), defaults.finish()?));
                if by_table {
                    given.defaults.insert(name.clone(), vec![true; rows].into());
                }
            }
        }
        Ok(())
    }
}
