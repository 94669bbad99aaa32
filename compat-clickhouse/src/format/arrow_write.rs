//! Arrow files and streams, written: carriers turned into the Arrow types that ClickHouse gives.

use super::FormatOptions;
use super::arrow_import::digits_of;
use super::write::{Summary, Writer};
use crate::block::Block;
use arrow::array::{
    Array, ArrayRef, AsArray, BooleanArray, FixedSizeBinaryArray, ListArray, MapArray, NullArray, PrimitiveArray,
    RecordBatch, RecordBatchOptions, StructArray,
};
use arrow::datatypes::{self as at, DataType, Field, FieldRef, Fields, Schema, SchemaRef, TimeUnit};
use arrow_ipc::writer::{FileWriter, IpcWriteOptions, StreamWriter};
use olly_types::ty::{IntervalUnit, Wide};
use olly_types::{Code, Error, Result, Type};
use std::collections::HashMap;
use std::sync::Arc;

/// Where the IPC writer puts its bytes; taken out after each block.
enum Sink {
    Stream(Box<StreamWriter<Vec<u8>>>),
    File(Box<FileWriter<Taken>>),
}

/// A Vec whose content is moved out between writes, so that files are streamed too (they are written front to back).
#[derive(Default)]
pub(super) struct Taken(pub Vec<u8>);

impl std::io::Write for Taken {
    fn write(&mut self, b: &[u8]) -> std::io::Result<usize> {
        self.0.extend_from_slice(b);
        Ok(b.len())
    }
    fn flush(&mut self) -> std::io::Result<()> {
        Ok(())
    }
}

pub struct Arrow {
    /// Of the batches.
    schema: SchemaRef,
    sink: Option<Sink>,
}

fn ipc(e: arrow::error::ArrowError) -> Error {
    Error::new(Code::LogicalError, format!("Arrow: {e}"))
}

impl Arrow {
    pub fn new(header: &[(String, Type)], o: &FormatOptions, file: bool) -> Result<Arrow> {
        let schema_of =
            |o: &FormatOptions| Schema::new(header.iter().map(|(n, t)| field(n, t, false, o)).collect::<Fields>());
        let told = schema_of(o);
        // ClickHouse writes the bytes of a text as they are, also where they are no UTF-8. The library's strings cannot hold such, but
        // a batch names no types, and bytes are laid out as strings are.
        let schema = Arc::new(schema_of(&FormatOptions { arrow_string_as_string: false, ..o.clone() }));
        let options = IpcWriteOptions::default();
        let sink = if file {
            let writer = FileWriter::try_new_with_options(Taken::default(), &told, options).map_err(ipc)?;
            Sink::File(Box::new(writer))
        } else {
            let writer = StreamWriter::try_new_with_options(Vec::new(), &told, options).map_err(ipc)?;
            Sink::Stream(Box::new(writer))
        };
        Ok(Arrow { schema, sink: Some(sink) })
    }

    fn drain(&mut self, out: &mut Vec<u8>) {
        match &mut self.sink {
            Some(Sink::Stream(w)) => out.append(w.get_mut()),
            Some(Sink::File(w)) => out.append(&mut w.get_mut().0),
            None => {}
        }
    }
}

impl Writer for Arrow {
    fn begin(&mut self, out: &mut Vec<u8>) -> Result<()> {
        self.drain(out);
        Ok(())
    }

    fn block(&mut self, block: &Block, out: &mut Vec<u8>) -> Result<()> {
        let arrays = block
            .columns
            .iter()
            .zip(self.schema.fields())
            .map(|((_, ty, array), field)| convert(array, ty, field.data_type()))
            .collect::<Result<Vec<_>>>()?;
        let options = RecordBatchOptions::new().with_row_count(Some(block.rows));
        let batch = RecordBatch::try_new_with_options(Arc::clone(&self.schema), arrays, &options).map_err(ipc)?;
        match &mut self.sink {
            Some(Sink::Stream(w)) => w.write(&batch).map_err(ipc)?,
            Some(Sink::File(w)) => w.write(&batch).map_err(ipc)?,
            None => {}
        }
        self.drain(out);
        Ok(())
    }

    fn end(&mut self, _summary: &Summary, out: &mut Vec<u8>) -> Result<()> {
        match &mut self.sink {
            Some(Sink::Stream(w)) => w.finish().map_err(ipc)?,
            Some(Sink::File(w)) => w.finish().map_err(ipc)?,
            None => {}
        }
        self.drain(out);
        Ok(())
    }
}

/// The Arrow field of a column. `parquet`: with the types that Parquet has, and texts as bytes.
pub(super) fn field(name: &str, ty: &Type, parquet: bool, o: &FormatOptions) -> FieldRef {
    let field = Field::new(name, target(ty, parquet, o), ty.is_nullable());
    Arc::new(match ty.base() {
        Type::Uuid if parquet || !o.arrow_uuid_as_bytes => field.with_metadata(HashMap::from([
            ("ARROW:extension:name".to_string(), "arrow.uuid".to_string()),
            ("ARROW:extension:metadata".to_string(), String::new()),
            ("PARQUET:logical_type".to_string(), "UUID".to_string()),
        ])),
        _ => field,
    })
}

/// The Arrow type ClickHouse gives (checked with chDB 26.9).
fn target(ty: &Type, parquet: bool, o: &FormatOptions) -> DataType {
    let strings = o.arrow_string_as_string && !parquet;
    let fixed = if parquet { o.parquet.fixed_strings } else { o.arrow_fixed_string_as_fixed_byte_array };
    let date_as_number = if parquet { o.parquet.date_as_number } else { o.arrow_date_as_number };
    match ty.carried() {
        Type::Nullable(t) | Type::LowCardinality(t) => target(t, parquet, o),
        Type::Bool => DataType::Boolean,
        Type::FixedString(n) if fixed => DataType::FixedSizeBinary(*n as i32),
        Type::String | Type::FixedString(_) if strings => DataType::Utf8,
        Type::String | Type::FixedString(_) => DataType::Binary,
        Type::Date if date_as_number => DataType::UInt16,
        Type::Date | Type::Date32 => DataType::Date32,
        Type::DateTime(_) if parquet && o.parquet.date_time_as_number => DataType::UInt32,
        Type::DateTime(_) if parquet => DataType::Timestamp(TimeUnit::Millisecond, Some("UTC".into())),
        Type::DateTime64(p, _) if parquet => DataType::Timestamp(unit((*p).max(1)), Some("UTC".into())),
        Type::Enum8(_) | Type::Enum16(_) if parquet && o.parquet.enum_names => DataType::Binary,
        // Refused with the values: Parquet files of ClickHouse have no such columns.
        Type::Time(_) if parquet => DataType::Null,
        Type::Time(p) => match unit(p.unwrap_or(0)) {
            unit @ (TimeUnit::Second | TimeUnit::Millisecond) => DataType::Time32(unit),
            unit => DataType::Time64(unit),
        },
        Type::DateTime64(p, _) => {
            let zone = ty.time_zone().unwrap_or_else(|| o.text.zone.name());
            DataType::Timestamp(unit(*p), Some(zone.into()))
        }
        Type::Interval(IntervalUnit::Second) if !parquet => DataType::Duration(TimeUnit::Second),
        Type::Interval(IntervalUnit::Millisecond) if !parquet => DataType::Duration(TimeUnit::Millisecond),
        Type::Interval(IntervalUnit::Microsecond) if !parquet => DataType::Duration(TimeUnit::Microsecond),
        Type::Interval(IntervalUnit::Nanosecond) if !parquet => DataType::Duration(TimeUnit::Nanosecond),
        Type::Decimal(p, s) => DataType::Decimal128(*p, *s as i8),
        Type::Wide(Wide::Decimal(p, s)) => DataType::Decimal256(*p, *s as i8),
        Type::Nothing => DataType::Null,
        Type::Array(t) => DataType::List(field(if parquet { "element" } else { "item" }, t, parquet, o)),
        Type::Tuple(elements) => DataType::Struct(
            elements
                .iter()
                .enumerate()
                .map(|(i, (n, t))| match n {
                    Some(n) => field(n, t, parquet, o),
                    None => field(&(i + 1).to_string(), t, parquet, o),
                })
                .collect(),
        ),
        Type::Map(k, v) => {
            let entries = Fields::from(vec![field("key", k, parquet, o), field("value", v, parquet, o)]);
            let name = if parquet { "key_value" } else { "entries" };
            DataType::Map(Arc::new(Field::new(name, DataType::Struct(entries), false)), false)
        }
        t => t.carrier(),
    }
}

fn unit(precision: u8) -> TimeUnit {
    match precision {
        0 => TimeUnit::Second,
        1..=3 => TimeUnit::Millisecond,
        4..=6 => TimeUnit::Microsecond,
        _ => TimeUnit::Nanosecond,
    }
}

/// A column's carrier as the type that [`field`] gives.
pub(super) fn convert(array: &ArrayRef, ty: &Type, to: &DataType) -> Result<ArrayRef> {
    // Elements of rows that a LIMIT has left out may be no values of Arrow's type.
    let array = &olly_query::exec::with_own_elements(array).map_err(ipc)?;
    let wrong = || Error::new(Code::LogicalError, format!("type {ty} is carried as {}", array.data_type()));
    Ok(match (ty.carried(), to) {
        (Type::Nullable(t), _) => convert(array, t, to)?,
        (Type::LowCardinality(t), _) => {
            let d = array.as_dictionary_opt::<at::UInt32Type>().ok_or_else(wrong)?;
            let plain = arrow::compute::take(d.values(), d.keys(), None).map_err(ipc)?;
            convert(&plain, t, to)?
        }
        (Type::Nothing, _) => Arc::new(NullArray::new(array.len())),
        (Type::Bool, _) => {
            let a = array.as_primitive_opt::<at::UInt8Type>().ok_or_else(wrong)?;
            let bits = arrow::buffer::BooleanBuffer::from_iter(a.values().iter().map(|b| *b != 0));
            Arc::new(BooleanArray::new(bits, a.nulls().cloned()))
        }
        (Type::Date, DataType::Date32) => {
            let a = array.as_primitive_opt::<at::UInt16Type>().ok_or_else(wrong)?;
            Arc::new(a.unary::<_, at::Date32Type>(i32::from))
        }
        (Type::Date32, _) => {
            let a = array.as_primitive_opt::<at::Int32Type>().ok_or_else(wrong)?;
            Arc::new(PrimitiveArray::<at::Date32Type>::new(a.values().clone(), a.nulls().cloned()))
        }
        (Type::DateTime(_), DataType::Timestamp(..)) => {
            let a = array.as_primitive_opt::<at::UInt32Type>().ok_or_else(wrong)?;
            let scaled: PrimitiveArray<at::Int64Type> = a.unary(|v| i64::from(v) * 1000);
            arrow::compute::cast(&scaled, to).map_err(ipc)?
        }
        (Type::Enum8(_) | Type::Enum16(_), DataType::Binary) => {
            let options = olly_types::text::TextOptions::default();
            arrow::compute::cast(&olly_types::text::to_text(array, &Type::nullable(ty.clone()), &options)?, to)
                .map_err(ipc)?
        }
        (Type::DateTime64(p, _), DataType::Timestamp(u, _)) => {
            let a = array.as_primitive_opt::<at::Int64Type>().ok_or_else(wrong)?;
            let factor = 10i64.pow(u32::from(digits_of(u)).saturating_sub(u32::from(*p)));
            let too_far = |out: i64| {
                let text = format!("Cannot convert value {out} of type {ty} to {to}, which has no room for it");
                Error::new(Code::ValueIsOutOfRangeOfDataType, text)
            };
            let scaled: PrimitiveArray<at::Int64Type> =
                if factor == 1 { a.clone() } else { a.try_unary(|v| v.checked_mul(factor).ok_or_else(|| too_far(v)))? };
            arrow::compute::cast(&scaled, to).map_err(ipc)?
        }
        (Type::Time(p), DataType::Time32(u) | DataType::Time64(u)) => {
            let (from, digits) = (u32::from(p.unwrap_or(0)), u32::from(digits_of(u)));
            let ticks = arrow::compute::cast(array, &DataType::Int64).map_err(ipc)?;
            let a = ticks.as_primitive_opt::<at::Int64Type>().ok_or_else(wrong)?;
            let of_day = 0..86_400 * 10i64.pow(from);
            if let Some(out) = a.iter().flatten().find(|v| !of_day.contains(v)) {
                let text = format!("Cannot convert value {out} of type {ty} to a time of Arrow, which is one of a day");
                return Err(Error::new(Code::ValueIsOutOfRangeOfDataType, text));
            }
            let scaled: PrimitiveArray<at::Int64Type> =
                a.unary(|v| v.saturating_mul(10i64.pow(digits.saturating_sub(from))));
            let carrier = if matches!(to, DataType::Time32(_)) { DataType::Int32 } else { DataType::Int64 };
            let scaled = arrow::compute::cast(&scaled, &carrier).map_err(ipc)?;
            arrow::compute::cast(&scaled, to).map_err(ipc)?
        }
        (Type::Time(_), _) => {
            let text = format!("Internal type '{ty}' is not supported for conversion into Parquet data format.");
            return Err(Error::new(Code::UnknownType, text));
        }
        (Type::Decimal(..) | Type::Interval(_), _) => arrow::compute::cast(array, to).map_err(ipc)?,
        (Type::Wide(w), DataType::Decimal256(p, s)) => {
            let a = array.as_fixed_size_binary_opt().ok_or_else(wrong)?;
            let values = a.iter().map(|v| v.map(|v| w.get(v))).collect::<PrimitiveArray<at::Decimal256Type>>();
            Arc::new(values.with_precision_and_scale(*p, *s).map_err(ipc)?)
        }
        (Type::Wide(w), _) => {
            let a = array.as_fixed_size_binary_opt().ok_or_else(wrong)?;
            let mut bytes = Vec::with_capacity(a.len() * w.bytes());
            (0..a.len()).for_each(|i| w.put_wire(a.value(i), &mut bytes));
            let values = FixedSizeBinaryArray::try_new(w.bytes() as i32, bytes.into(), a.nulls().cloned());
            Arc::new(values.map_err(ipc)?)
        }
        (Type::Uuid, _) => {
            let a = array.as_fixed_size_binary_opt().ok_or_else(wrong)?;
            let text_order = (0..a.len()).map(|i| {
                (!a.is_null(i)).then(|| {
                    let (high, low) = olly_types::text::uuid_to_halves(a.value(i));
                    ((u128::from(high) << 64) | u128::from(low)).to_be_bytes()
                })
            });
            Arc::new(arrow::array::FixedSizeBinaryArray::try_from_sparse_iter_with_size(text_order, 16).map_err(ipc)?)
        }
        (Type::Array(t), DataType::List(f)) => {
            let a = array.as_list_opt::<i32>().ok_or_else(wrong)?;
            let items = convert(a.values(), t, f.data_type())?;
            Arc::new(ListArray::try_new(Arc::clone(f), a.offsets().clone(), items, a.nulls().cloned()).map_err(ipc)?)
        }
        (Type::Map(k, v), DataType::Map(f, sorted)) => {
            let a = array.as_map_opt().ok_or_else(wrong)?;
            let DataType::Struct(fields) = f.data_type() else { return Err(wrong()) };
            let [fk, fv] = fields.as_ref() else { return Err(wrong()) };
            let parts = vec![convert(a.keys(), k, fk.data_type())?, convert(a.values(), v, fv.data_type())?];
            let entries = StructArray::try_new(fields.clone(), parts, None).map_err(ipc)?;
            Arc::new(MapArray::try_new(Arc::clone(f), a.offsets().clone(), entries, None, *sorted).map_err(ipc)?)
        }
        (Type::Tuple(elements), DataType::Struct(fields)) => {
            let a = array.as_struct_opt().ok_or_else(wrong)?;
            let parts = elements.iter().zip(a.columns()).zip(fields.iter());
            let parts = parts.map(|(((_, t), c), f)| convert(c, t, f.data_type())).collect::<Result<Vec<_>>>()?;
            let nulls = a.nulls().cloned();
            Arc::new(StructArray::try_new_with_length(fields.clone(), parts, nulls, a.len()).map_err(ipc)?)
        }
        _ if array.data_type() == to => Arc::clone(array),
        _ => arrow::compute::cast(array, to).map_err(ipc)?,
    })
}
