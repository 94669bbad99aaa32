//! Writers of results: a beginning, blocks, an end with what is known only then.

use super::{
    FormatOptions, Kind, arrow_write, avro, bson, csv, custom, hash, hive_text, json, json_columns, json_progress,
    message_pack, npy, odbc, parquet_write, pretty, prometheus, row_binary, sql_insert, template, tsv, upright, values,
    whole, xml,
};
use crate::block::Block;
use crate::codec::native::Framing;
use olly_types::text::Printer;
use olly_types::{Result, Type};

/// What is known at the end of a result.
#[derive(Clone, Debug, Default)]
pub struct Summary {
    pub rows_before_limit: Option<u64>,
    pub rows_before_aggregation: Option<u64>,
    pub totals: Option<Block>,
    /// Two rows: minimum and maximum.
    pub extremes: Option<Block>,
    pub elapsed_ns: u64,
    pub read_rows: u64,
    pub read_bytes: u64,
    /// Rows that were to be read, as far as that was known.
    pub total_rows: u64,
}

impl Summary {
    /// The counts of rows on their way that there are, with their names in JSON and XML.
    pub(super) fn rows_before(&self) -> impl Iterator<Item = (&'static str, u64)> {
        let limit = self.rows_before_limit.map(|n| ("rows_before_limit_at_least", n));
        limit.into_iter().chain(self.rows_before_aggregation.map(|n| ("rows_before_aggregation", n)))
    }
}

/// Writes one result.
pub trait Writer: Send {
    /// What stands before the rows. A writer that [`super::row_writer`] gives out begins again here, without the rows before.
    fn begin(&mut self, _out: &mut Vec<u8>) -> Result<()> {
        Ok(())
    }
    fn block(&mut self, block: &Block, out: &mut Vec<u8>) -> Result<()>;
    /// Bytes of text that wait for the end; as much again is made of them there.
    fn waiting(&self) -> usize {
        0
    }
    /// What stands behind the rows.
    fn end(&mut self, _summary: &Summary, _out: &mut Vec<u8>) -> Result<()> {
        Ok(())
    }
    /// In the place of the end, an error's text, so that what was written stays a valid document
    /// (`http_write_exception_in_output_format`). False, with nothing written, where the format has no place for it.
    fn fail(&mut self, _message: &str, _out: &mut Vec<u8>) -> bool {
        false
    }
    /// The writer itself, where its rows may be written one at a time and nothing stands before and behind them.
    fn bare(&self) -> Option<&dyn Rows> {
        None
    }
}

/// Writes the row of a number, of the block that it was made for.
pub type Row<'a> = Box<dyn Fn(usize, &mut Vec<u8>) + 'a>;

/// A writer whose rows look the same wherever they stand.
pub trait Rows {
    /// What writes the rows of a block, with all that they have in common made once.
    fn row_of<'a>(&'a self, block: &'a Block) -> Result<Row<'a>>;
    /// What stands between two rows.
    fn between(&self) -> &'static str {
        ""
    }
}

/// All rows of a block. `follows`: rows stand before them.
pub(super) fn all_rows(rows: &impl Rows, block: &Block, follows: bool, out: &mut Vec<u8>) -> Result<()> {
    let (write, between) = (rows.row_of(block)?, rows.between());
    for row in 0..block.rows {
        if !between.is_empty() && (follows || row > 0) {
            out.extend_from_slice(between.as_bytes());
        }
        write(row, out);
    }
    Ok(())
}

/// A writer of a format for a result's columns.
///
/// # Errors
/// As [`super::output`].
pub fn writer(name: &str, header: &[(String, Type)], options: &FormatOptions) -> Result<Box<dyn Writer>> {
    let format = super::output(name)?;
    let (names, types) = format.heads();
    let header = header.to_vec();
    let o = options.clone();
    Ok(match format.kind {
        Kind::Arrow => Box::new(arrow_write::Arrow::new(&header, &o, true)?),
        Kind::ArrowStream => Box::new(arrow_write::Arrow::new(&header, &o, false)?),
        Kind::Avro => Box::new(avro::Avro::new(&header, o)?),
        Kind::Bson => Box::new(bson::Bson::new(o)),
        Kind::Csv => Box::new(csv::Csv::new(header, o, names, types)),
        Kind::Custom => Box::new(custom::Custom::new(header, o, names, types)?),
        Kind::Hash => Box::new(hash::Hash::new()),
        Kind::HiveText => Box::new(hive_text::HiveText::new(o)),
        Kind::Json { compact, strings } => Box::new(json::Json::new(header, o, compact, strings)),
        Kind::JsonColumns(columns) => Box::new(json_columns::JsonColumns::new(header, o, columns)),
        Kind::JsonCompactEachRow { strings } => Box::new(json::CompactEachRow::new(header, o, names, types, strings)),
        Kind::JsonEachRow { strings } => Box::new(json::EachRow::new(o, strings)),
        Kind::JsonPrettyEachRow => Box::new(json::PrettyEachRow::new(o)),
        Kind::JsonObjectEachRow => Box::new(json::ObjectEachRow::new(&header, o)?),
        Kind::JsonProgress { compact, strings } => {
            Box::new(json_progress::JsonProgress::new(header, o, compact, strings))
        }
        Kind::Markdown => Box::new(upright::Markdown::new(header, o)),
        Kind::MessagePack => Box::new(message_pack::MessagePack { uuid: o.message_pack_uuid }),
        Kind::Native => Box::new(Native { framing: Framing { revision: o.native_revision } }),
        Kind::Npy => Box::new(npy::Npy::new(&header)?),
        Kind::Null => Box::new(Null),
        Kind::Odbc => Box::new(odbc::Odbc { header, options: o }),
        Kind::Parquet => Box::new(parquet_write::Parquet::new(&header, &o)?),
        Kind::Pretty(look) => Box::new(pretty::Pretty::new(look, o, !format.name.contains("NoEscapes"))),
        Kind::Prometheus => Box::new(prometheus::Prometheus::new(&header, o)?),
        Kind::RawBlob => Box::new(whole::RawBlob),
        Kind::RowBinary { .. } => Box::new(row_binary::RowBinary::new(header, options.binary_sizes, names, types)),
        Kind::SqlInsert => Box::new(sql_insert::SqlInsert::new(&header, o)),
        Kind::Template => Box::new(template::Template::new(&header, o)?),
        Kind::Tskv => Box::new(tsv::Tskv::new(o)),
        Kind::Tsv { raw } => Box::new(tsv::Tsv::new(header, o, raw, names, types)),
        Kind::LineAsString => Box::new(tsv::Tsv::new(header, o, true, names, types)),
        Kind::Values => Box::new(values::Values::new(o)),
        Kind::Vertical => Box::new(upright::Vertical::new(o)),
        Kind::Xml => Box::new(xml::Xml::new(header, o)),
        Kind::JsonAsObject | Kind::JsonAsString | Kind::Regexp => return Err(super::unknown(name)),
    })
}

/// The rows of texts above the others in the formats …WithNames and …WithNamesAndTypes.
pub(super) type Heading = Vec<Vec<String>>;

/// That of these columns, with a row of their `names` and one of their `types`.
pub(super) fn heading(header: &[(String, Type)], names: bool, types: bool) -> Heading {
    let names = names.then(|| header.iter().map(|(name, _)| name.clone()).collect());
    let types = types.then(|| header.iter().map(|(_, ty)| ty.to_string()).collect());
    names.into_iter().chain(types).collect()
}

/// Printers of a block's columns.
pub(super) fn printers<'a>(block: &'a Block, o: &'a FormatOptions) -> Result<Vec<Printer<'a>>> {
    block.columns.iter().map(|(_, ty, array)| Printer::new(array, ty, &o.text)).collect()
}

struct Null;

impl Writer for Null {
    fn block(&mut self, _block: &Block, _out: &mut Vec<u8>) -> Result<()> {
        Ok(())
    }
}

/// No block without rows stands first, as one does on the native port: clickhouse-connect would take that for a server that does not
/// know `client_protocol_version`.
struct Native {
    framing: Framing,
}

impl Writer for Native {
    fn block(&mut self, block: &Block, out: &mut Vec<u8>) -> Result<()> {
        self.framing.write(block, out)
    }
}
