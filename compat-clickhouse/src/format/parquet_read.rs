//! Parquet, read: the footer stands at the end, so a file that is sent is held whole, of the query's memory; of one on the disk a
//! row group's columns are, which are read once. Rows come batch by batch.

use super::FormatOptions;
use super::arrow_columns::Wanted;
use super::arrow_import::{MARK, TIME, UUID};
use super::arrow_read::whole;
use super::panics::guarded;
use super::parquet_bounds::{bad, check_footer, check_pages, columns_of, ends, fixed_width, range_of, runs_of};
use super::parquet_file::ParquetFile;
use super::parquet_pages::{Meter, Source};
use crate::block::Block;
use crate::input::{BlockMemory, Input};
use arrow::array::{Array, ArrayData, ArrayRef, RecordBatch, make_array};
use arrow::datatypes::{DataType, Field, FieldRef, Fields, Schema};
use bytes::Bytes;
use olly_types::{Result, Type, limits};
use parking_lot::Mutex;
use parquet::arrow::arrow_reader::{ArrowReaderMetadata, ArrowReaderOptions, ParquetRecordBatchReader, RowGroups};
use parquet::arrow::{FieldLevels, ProjectionMask, parquet_to_arrow_field_levels, parquet_to_arrow_schema};
use parquet::basic::{ConvertedType, LogicalType};
use parquet::file::metadata::ParquetMetaData;
use parquet::schema::types::{SchemaDescriptor, Type as Node, TypePtr};
use std::ops::Range;
use std::sync::Arc;

/// Reads record batches.
pub struct ParquetReader {
    /// In place of the input.
    pub(super) file: Option<ParquetFile>,
    rows: Option<Rows>,
    wanted: Wanted,
    verify: bool,
}

struct Rows {
    file: ParquetFile,
    metadata: Arc<ParquetMetaData>,
    mask: ProjectionMask,
    levels: FieldLevels,
    /// The columns that are read, as the file describes them: Arrow's fields, with UUIDs and times of day marked.
    fields: Vec<FieldRef>,
    /// A file that was sent, and the footer.
    held: usize,
    /// Rows and bytes of a batch at most.
    most: (usize, usize),
    /// Checksums are still to be looked at.
    verify: bool,
    /// The row groups that are still to come, and those at hand.
    ahead: std::vec::IntoIter<Range<usize>>,
    run: Option<Run>,
}

/// Row groups that are read together.
struct Run {
    batches: ParquetRecordBatchReader,
    /// The decoders, and a page that is being unpacked.
    held: usize,
    meter: Arc<Mutex<Meter>>,
}

/// Values of one batch, of all columns together.
const VALUES: usize = 1 << 20;
/// Rows of one batch: ClickHouse's `input_format_parquet_max_block_size`.
const ROWS: usize = 65_409;
/// The same beside texts with prefixes, whose size is not known before their pages are unpacked.
const ROWS_OF_PREFIXES: usize = 4096;
/// Bytes of one batch, if its rows are of the average size of their row group.
const BYTES: usize = 32 << 20;
/// The same of a file on the disk, of which several batches are on their way at once, each beside its pages.
const BYTES_OF_DISK: usize = 4 << 20;

impl ParquetReader {
    /// `columns`: those of the table.
    pub fn new(columns: &[(String, Type)], options: &FormatOptions) -> ParquetReader {
        let wanted = Wanted::new(columns, options, options.parquet_columns);
        ParquetReader { file: None, rows: None, wanted, verify: options.parquet_checksums }
    }

    pub async fn next(&mut self, input: &mut dyn Input) -> Result<Option<Block>> {
        let rows = match &mut self.rows {
            Some(rows) => rows,
            None => {
                let (file, sent) = match self.file.take() {
                    Some(file) => (file, 0),
                    None => {
                        let all = whole(input, "Parquet").await?;
                        let size = all.len();
                        (ParquetFile::in_memory(all.into()), size)
                    }
                };
                if file.size == 0 {
                    return Ok(None);
                }
                let ends = ends(&file)?.unwrap_or_default();
                let held = sent + check_footer(&ends)?;
                input.keep(held)?;
                let (verify, wanted) = (self.verify, &self.wanted);
                let rows = guarded(|| {
                    open(file, Footer::of(ends.into())?, held, sent > 0, verify, |name| wanted.may_need(name))
                })?;
                self.rows.insert(rows)
            }
        };
        loop {
            if let Some(Run { batches, held, meter }) = &mut rows.run {
                let mut room = BlockMemory::new(input);
                room.take(rows.held + *held)?;
                let (wanted, fields) = (&self.wanted, &rows.fields);
                let block = guarded(|| {
                    let Some(batch) = batches.next() else { return Ok(None) };
                    let mut meter = meter.lock();
                    let batch = batch.map_err(|e| meter.failure.take().unwrap_or_else(|| bad(e)))?;
                    let block = wanted.block(&described(&batch, fields)?, meter.decoded()?, room)?;
                    meter.release()?;
                    Ok(Some(block))
                })?;
                if block.is_some() {
                    return Ok(block);
                }
            }
            // Its memory is for the next.
            rows.run = None;
            let Some(groups) = rows.ahead.next() else { return Ok(None) };
            let meter = Meter::new(input.memory(), input.cancel());
            rows.run = Some(guarded(|| rows.begin(groups, meter))?);
        }
    }
}

impl Rows {
    /// Reads the columns of these row groups. No page is decoded yet.
    fn begin(&self, groups: Range<usize>, meter: Meter) -> Result<Run> {
        let own = self.metadata.row_groups().get(groups.clone()).unwrap_or_default();
        let columns = own.iter().flat_map(|group| columns_of(group, &self.mask));
        let parts = columns.map(|column| range_of(column, self.file.size)).collect::<Result<Vec<_>>>()?;
        let file = self.file.keeping(parts)?;
        let sizes = check_pages(&file, own, &self.mask, self.verify)?;
        let (rows, bytes) = self.most;
        let rows = if sizes.has_prefixes { rows.min(ROWS_OF_PREFIXES) } else { rows };
        let (metadata, meter) = (Arc::clone(&self.metadata), Arc::new(Mutex::new(meter)));
        let mut source = Source { file, metadata, groups, meter, rows };
        let of_a_row = sizes.values / source.num_rows().max(1);
        source.rows = rows.min(source.num_rows()).min((bytes / of_a_row.max(1)).max(1));
        let batches =
            ParquetRecordBatchReader::try_new_with_row_groups(&self.levels, &source, source.rows, None).map_err(bad)?;
        Ok(Run { batches, held: sizes.largest + sizes.decoders, meter: source.meter })
    }
}

/// The columns that a file, or its [`ends`], describes.
pub(super) fn fields(file: &[u8]) -> Result<Vec<FieldRef>> {
    check_footer(file)?;
    guarded(|| Footer::of(Bytes::copy_from_slice(file))).map(|footer| footer.fields)
}

struct Footer {
    metadata: Arc<ParquetMetaData>,
    schema: SchemaDescriptor,
    /// Its columns as they are read. Texts of a dictionary are not repeated: views of its page.
    viewed: Fields,
    /// The same as it describes them.
    fields: Vec<FieldRef>,
}

impl Footer {
    fn of(ends: Bytes) -> Result<Footer> {
        let options = ArrowReaderOptions::new().with_skip_arrow_metadata(true);
        let plain = ArrowReaderMetadata::load(&ends, options).map_err(bad)?;
        let schema = SchemaDescriptor::new(unchecked(&plain.parquet_schema().root_schema_ptr())?);
        let viewed: Fields = parquet_to_arrow_schema(&schema, None).map_err(bad)?.fields().iter().map(viewed).collect();
        let all = schema.root_schema().get_fields().iter().zip(viewed.iter()).zip(plain.schema().fields().iter());
        let fields = all.map(|((node, field), told)| nulled(&marked(node, field), told)).collect();
        Ok(Footer { metadata: Arc::clone(plain.metadata()), schema, viewed, fields })
    }
}

/// `held`: the memory of the file and its footer. `is_whole`: all of it is in memory.
fn open(
    file: ParquetFile,
    Footer { metadata, ref schema, viewed, fields: all }: Footer,
    held: usize,
    is_whole: bool,
    verify: bool,
    is_needed: impl Fn(&str) -> bool,
) -> Result<Rows> {
    let nodes = schema.root_schema().get_fields();
    // Without any column there would be no rows.
    let needs_none = !nodes.iter().any(|node| is_needed(node.name()));
    let read =
        || nodes.iter().zip(all.iter()).enumerate().filter(|(_, (node, _))| needs_none || is_needed(node.name()));
    let fields: Vec<FieldRef> = read().map(|(_, (_, field))| Arc::clone(field)).collect();
    let mask = ProjectionMask::roots(schema, read().map(|(at, _)| at));
    let levels = parquet_to_arrow_field_levels(schema, mask.clone(), Some(&viewed)).map_err(bad)?;
    let fixed: usize = schema.columns().iter().map(|c| fixed_width(c)).sum();
    let Some(fit) = Some(limits::ROW_BYTES as usize / fixed.max(1)).filter(|rows| *rows > 0) else {
        return Err(bad(format!("rows of {fixed} bytes")));
    };
    let rows = (VALUES / schema.num_columns().max(1)).clamp(256, ROWS).min(fit);
    let ahead = runs_of(metadata.row_groups(), &mask, file.size, rows)?.into_iter();
    // An INSERT of a file that came damaged stores none of its rows.
    if is_whole {
        check_pages(&file, metadata.row_groups(), &mask, verify)?;
    }
    let (most, verify) = ((rows, if is_whole { BYTES } else { BYTES_OF_DISK }), verify && !is_whole);
    Ok(Rows { file, metadata, mask, levels, fields, held, most, verify, ahead, run: None })
}

/// Texts as bytes: the library refuses those that are no UTF-8, and ClickHouse calls any String a text. Columns of the
/// type Null as what they are kept as: its reader of those never lets go of what it has decoded.
fn unchecked(node: &TypePtr) -> Result<TypePtr> {
    let info = node.get_basic_info();
    let is_text = matches!(info.converted_type(), ConvertedType::UTF8 | ConvertedType::JSON);
    let is_null = info.logical_type_ref() == Some(&LogicalType::Unknown);
    Ok(match &**node {
        Node::GroupType { fields, .. } => {
            let fields = fields.iter().map(unchecked).collect::<Result<Vec<_>>>()?;
            Arc::new(Node::GroupType { basic_info: info.clone(), fields })
        }
        Node::PrimitiveType { physical_type, type_length, .. } if is_text || is_null => {
            let bare = Node::primitive_type_builder(info.name(), *physical_type).with_length(*type_length);
            Arc::new(bare.with_repetition(info.repetition()).build().map_err(bad)?)
        }
        Node::PrimitiveType { .. } => Arc::clone(node),
    })
}

fn inner_fields(ty: &DataType) -> &[FieldRef] {
    match ty {
        DataType::List(field) | DataType::Map(field, _) => std::slice::from_ref(field),
        DataType::Struct(fields) => fields,
        _ => &[],
    }
}

/// A type with its inner fields changed.
fn inner(ty: &DataType, mut change: impl FnMut(usize, &FieldRef) -> FieldRef) -> DataType {
    match ty {
        DataType::List(f) => DataType::List(change(0, f)),
        DataType::Map(f, sorted) => DataType::Map(change(0, f), *sorted),
        DataType::Struct(fields) => {
            DataType::Struct(fields.iter().enumerate().map(|(i, f)| change(i, f)).collect::<Fields>())
        }
        ty => ty.clone(),
    }
}

fn with_type(field: &Field, ty: DataType) -> FieldRef {
    Arc::new(field.clone().with_data_type(ty))
}

fn viewed(field: &FieldRef) -> FieldRef {
    let ty = match field.data_type() {
        DataType::Binary => DataType::BinaryView,
        // Unlike those of Arrow, times without a zone are not in the session's.
        DataType::Timestamp(unit, None) => DataType::Timestamp(*unit, Some("UTC".into())),
        ty => inner(ty, |_, f| viewed(f)),
    };
    with_type(field, ty)
}

/// Marks what Parquet calls a UUID as Arrow does (the library does not without a feature of its own), and its times of day.
fn marked(node: &TypePtr, field: &FieldRef) -> FieldRef {
    let mark = |name: &str| Arc::new(Field::clone(field).with_metadata([(MARK.to_string(), name.to_string())].into()));
    if node.get_basic_info().logical_type_ref() == Some(&LogicalType::Uuid) {
        return mark(UUID);
    }
    if matches!(field.data_type(), DataType::Time32(_) | DataType::Time64(_)) {
        return mark(TIME);
    }
    let children = |node: &Node| if node.is_group() { node.get_fields().to_vec() } else { Vec::new() };
    let mut nodes = children(node);
    // Around the element of a list there is a repeated group; files of old writers do without.
    if let (DataType::List(_), [repeated]) = (field.data_type(), nodes.as_slice())
        && let [element] = children(repeated).as_slice()
    {
        nodes = vec![Arc::clone(element)];
    }
    let ty = inner(field.data_type(), |i, f| nodes.get(i).map_or_else(|| Arc::clone(f), |node| marked(node, f)));
    with_type(field, ty)
}

/// A field with the type Null again wherever the file has `told` that.
fn nulled(field: &FieldRef, told: &Field) -> FieldRef {
    if told.data_type() == &DataType::Null {
        return with_type(field, DataType::Null);
    }
    let parts = inner_fields(told.data_type());
    let ty = inner(field.data_type(), |i, f| parts.get(i).map_or_else(|| Arc::clone(f), |part| nulled(f, part)));
    with_type(field, ty)
}

/// The same values in a type whose fields, at any depth, differ only by what they say of them, or by being Null.
fn retyped(data: ArrayData, ty: &DataType) -> Result<ArrayData> {
    if data.data_type() == ty {
        return Ok(data);
    }
    if ty == &DataType::Null {
        return Ok(ArrayData::new_null(ty, data.len()));
    }
    let fields = inner_fields(ty);
    let children = data.child_data().iter().zip(fields).map(|(child, f)| retyped(child.clone(), f.data_type()));
    let children = children.collect::<Result<_>>()?;
    data.into_builder().data_type(ty.clone()).child_data(children).build().map_err(bad)
}

/// A batch whose fields say what the file says of them.
fn described(batch: &RecordBatch, fields: &[FieldRef]) -> Result<RecordBatch> {
    let column = |(array, field): (&ArrayRef, &FieldRef)| retyped(array.to_data(), field.data_type()).map(make_array);
    let columns = batch.columns().iter().zip(fields).map(column).collect::<Result<Vec<_>>>()?;
    RecordBatch::try_new(Arc::new(Schema::new(fields.to_vec())), columns).map_err(bad)
}
