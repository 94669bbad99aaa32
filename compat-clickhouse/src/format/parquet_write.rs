//! Parquet, written: row groups leave when they are full.
//!
//! Invariant: one row group is held, encoded, of at most [`GROUP_BYTES`].

use super::FormatOptions;
use super::arrow_write::{Taken, convert, field};
use super::write::{Summary, Writer};
use crate::block::Block;
use arrow::array::{Array, ArrayRef, AsArray, RecordBatch, RecordBatchOptions, make_array};
use arrow::datatypes::{DataType, Decimal128Type, Decimal256Type, Schema, SchemaRef};
use olly_types::{Code, Error, Result, Type};
use parquet::arrow::ArrowSchemaConverter;
use parquet::arrow::arrow_writer::{ArrowWriter, ArrowWriterOptions};
use parquet::basic::{BrotliLevel, Compression, GzipLevel, LogicalType, ZstdLevel};
use parquet::errors::ParquetError;
use parquet::file::properties::WriterProperties;
use parquet::schema::types::{SchemaDescriptor, Type as Node, TypePtr};
use std::sync::Arc;

/// Encoded bytes of a row group at which it is written.
const GROUP_BYTES: usize = 32 << 20;

/// Settings `output_format_parquet_…`.
#[derive(Clone, Debug)]
pub struct ParquetOptions {
    /// Rows of a group.
    pub group_rows: u64,
    pub compression: Compression,
    /// Strings say that they are texts.
    pub texts: bool,
    /// A FixedString has its length in its type.
    pub fixed_strings: bool,
    /// Enums are their names, not their numbers.
    pub enum_names: bool,
    pub date_as_number: bool,
    pub date_time_as_number: bool,
}

impl Default for ParquetOptions {
    fn default() -> Self {
        ParquetOptions {
            group_rows: 1_000_000,
            compression: Compression::ZSTD(ZstdLevel::default()),
            texts: true,
            fixed_strings: true,
            enum_names: true,
            date_as_number: false,
            date_time_as_number: false,
        }
    }
}

/// The compression that a word of the setting means.
pub fn compression(name: &str) -> Option<Compression> {
    Some(match name {
        "none" => Compression::UNCOMPRESSED,
        "snappy" => Compression::SNAPPY,
        "lz4" => Compression::LZ4_RAW,
        "brotli" => Compression::BROTLI(BrotliLevel::default()),
        "zstd" => Compression::ZSTD(ZstdLevel::default()),
        "gzip" => Compression::GZIP(GzipLevel::default()),
        _ => return None,
    })
}

pub struct Parquet {
    schema: SchemaRef,
    writer: ArrowWriter<Taken>,
}

fn failed(e: ParquetError) -> Error {
    Error::new(Code::LogicalError, format!("Parquet: {e}"))
}

impl Parquet {
    pub fn new(header: &[(String, Type)], o: &FormatOptions) -> Result<Parquet> {
        if let Some((name, _)) =
            header.iter().find(|(_, ty)| ty.is_or_holds(|own| matches!(own.base(), Type::Tuple(all) if all.is_empty())))
        {
            return Err(Error::new(Code::BadArguments, format!("Parquet has no empty tuples, as column {name} has")));
        }
        let schema = Arc::new(Schema::new(header.iter().map(|(n, t)| field(n, t, true, o)).collect::<Vec<_>>()));
        let plain = ArrowSchemaConverter::new().schema_root("schema").convert(&schema).map_err(failed)?;
        let columns = plain.root_schema().get_fields().iter().zip(header);
        let columns = columns.map(|(node, (_, ty))| annotated(node, ty, &o.parquet)).collect::<Result<Vec<_>, _>>();
        let root = Node::group_type_builder("schema").with_fields(columns.map_err(failed)?).build().map_err(failed)?;
        let properties = WriterProperties::builder()
            .set_created_by("OllyStack".into())
            .set_compression(o.parquet.compression)
            .set_max_row_group_row_count(Some(o.parquet.group_rows.max(1) as usize))
            .set_max_row_group_bytes(Some(GROUP_BYTES))
            .build();
        let options = ArrowWriterOptions::new()
            .with_properties(properties)
            .with_parquet_schema(SchemaDescriptor::new(Arc::new(root)))
            // Readers take the types from Parquet's own schema, as they do from ClickHouse's files.
            .with_skip_arrow_metadata(true);
        let writer =
            ArrowWriter::try_new_with_options(Taken::default(), Arc::clone(&schema), options).map_err(failed)?;
        Ok(Parquet { schema, writer })
    }

    fn drain(&mut self, out: &mut Vec<u8>) -> Result<()> {
        self.writer.sync().map_err(|e| failed(e.into()))?;
        out.append(&mut self.writer.inner_mut().0);
        Ok(())
    }
}

/// Refuses a decimal of more digits than its type has, which a cast may give: Parquet keeps only the bytes that these need.
fn check_digits(values: &ArrayRef) -> Result<()> {
    let fits = match values.data_type() {
        DataType::Decimal128(digits @ 19..38, _) => {
            values.as_primitive::<Decimal128Type>().validate_decimal_precision(*digits)
        }
        DataType::Decimal256(digits @ ..76, _) => {
            values.as_primitive::<Decimal256Type>().validate_decimal_precision(*digits)
        }
        _ => {
            return values.to_data().child_data().iter().try_for_each(|inner| check_digits(&make_array(inner.clone())));
        }
    };
    fits.map_err(|e| {
        Error::new(Code::DecimalOverflow, format!("Parquet: {e}. CAST the column to a decimal of more digits"))
    })
}

/// A column's node with what Arrow's types do not say: which bytes are texts, names of an enum, or a UUID.
fn annotated(node: &TypePtr, ty: &Type, o: &ParquetOptions) -> Result<TypePtr, ParquetError> {
    let info = node.get_basic_info();
    let leaf = |logical: LogicalType| match &**node {
        Node::PrimitiveType { physical_type, type_length, .. } => {
            let built = Node::primitive_type_builder(info.name(), *physical_type)
                .with_repetition(info.repetition())
                .with_length(*type_length)
                .with_logical_type(Some(logical));
            built.build().map(Arc::new)
        }
        Node::GroupType { .. } => Ok(Arc::clone(node)),
    };
    let group = |node: &TypePtr, fields: Vec<TypePtr>| {
        let info = node.get_basic_info();
        let built = Node::group_type_builder(info.name())
            .with_repetition(info.repetition())
            .with_converted_type(info.converted_type())
            .with_logical_type(info.logical_type_ref().cloned())
            .with_fields(fields);
        built.build().map(Arc::new)
    };
    // A list or map has one repeated group, whose fields are its elements.
    let repeated = |types: &[&Type]| {
        let Some(inner) = node.get_fields().first() else { return Ok(Arc::clone(node)) };
        let parts = inner.get_fields().iter().zip(types).map(|(part, ty)| annotated(part, ty, o));
        let parts = parts.collect::<Result<Vec<_>, _>>()?;
        group(node, vec![group(inner, parts)?])
    };
    match ty.base().carried() {
        Type::String if o.texts => leaf(LogicalType::String),
        Type::FixedString(_) if o.texts && !o.fixed_strings => leaf(LogicalType::String),
        Type::Enum8(_) | Type::Enum16(_) if o.enum_names => leaf(LogicalType::Enum),
        Type::Uuid => leaf(LogicalType::Uuid),
        Type::Array(t) => repeated(&[t]),
        Type::Map(k, v) => repeated(&[k, v]),
        Type::Tuple(elements) => {
            let parts = node.get_fields().iter().zip(elements.iter()).map(|(part, (_, t))| annotated(part, t, o));
            group(node, parts.collect::<Result<Vec<_>, _>>()?)
        }
        _ => Ok(Arc::clone(node)),
    }
}

impl Writer for Parquet {
    fn block(&mut self, block: &Block, out: &mut Vec<u8>) -> Result<()> {
        let arrays = block.columns.iter().zip(self.schema.fields());
        let arrays = arrays.map(|((_, ty, array), field)| convert(array, ty, field.data_type()));
        let options = RecordBatchOptions::new().with_row_count(Some(block.rows));
        let batch =
            RecordBatch::try_new_with_options(Arc::clone(&self.schema), arrays.collect::<Result<Vec<_>>>()?, &options);
        let batch = batch.map_err(|e| Error::new(Code::LogicalError, format!("Parquet: {e}")))?;
        batch.columns().iter().try_for_each(check_digits)?;
        self.writer.write(&batch).map_err(failed)?;
        self.drain(out)
    }

    fn waiting(&self) -> usize {
        self.writer.memory_size()
    }

    fn end(&mut self, _summary: &Summary, out: &mut Vec<u8>) -> Result<()> {
        self.writer.finish().map_err(failed)?;
        self.drain(out)
    }
}
