//! RowBinary, written and read: values in Native's encoding, row after row.

use super::read::{RowParser, Rows, Step};
use super::write::Writer;
use crate::block::Block;
use crate::codec::{put_string, put_varint};
use arrow::array::{Array, ArrayRef, AsArray};
use arrow::datatypes::{self as at, DataType};
use olly_types::text::{ColumnBuilder, Cursor, uuid_from_halves};
use olly_types::varint::take_varint;
use olly_types::{Code, Error, Result, Type};

/// `format_binary_max_string_size` and `format_binary_max_array_size`; 0 for any size.
#[derive(Clone, Copy, Debug, Default)]
pub struct Sizes {
    pub string: u64,
    pub array: u64,
}

impl Sizes {
    fn check_string(self, n: u64) -> Result<()> {
        within(n, self.string, "string", Code::TooLargeStringSize)
    }

    fn check_array(self, n: u64) -> Result<()> {
        within(n, self.array, "array", Code::TooLargeArraySize)
    }
}

fn within(n: u64, most: u64, what: &str, code: Code) -> Result<()> {
    if most == 0 || n <= most {
        return Ok(());
    }
    let hint = format!("To increase the maximum, use setting format_binary_max_{what}_size");
    Err(Error::new(code, format!("Too large {what} size: {n}. The maximum is: {most}. {hint}")))
}

pub struct RowBinary {
    sizes: Sizes,
    header: Vec<(String, Type)>,
    names: bool,
    types: bool,
}

impl RowBinary {
    pub fn new(header: Vec<(String, Type)>, sizes: Sizes, names: bool, types: bool) -> RowBinary {
        RowBinary { sizes, header, names, types }
    }
}

impl Writer for RowBinary {
    fn begin(&mut self, out: &mut Vec<u8>) -> Result<()> {
        if self.names {
            put_varint(self.header.len() as u64, out);
            self.header.iter().for_each(|(n, _)| put_string(n, out));
        }
        if self.types {
            let told = |t| crate::codec::names::without_states(t).to_string();
            self.header.iter().for_each(|(_, t)| put_string(told(t), out));
        }
        Ok(())
    }

    fn block(&mut self, block: &Block, out: &mut Vec<u8>) -> Result<()> {
        for row in 0..block.rows {
            for (_, ty, array) in &block.columns {
                put_within(array, ty, row, self.sizes, out)?;
            }
        }
        Ok(())
    }
}

pub(super) fn put(array: &ArrayRef, ty: &Type, row: usize, out: &mut Vec<u8>) -> Result<()> {
    put_within(array, ty, row, Sizes::default(), out)
}

/// Of what is written ClickHouse limits the texts alone.
fn put_within(array: &ArrayRef, ty: &Type, row: usize, sizes: Sizes, out: &mut Vec<u8>) -> Result<()> {
    let wrong = || Error::new(Code::LogicalError, format!("type {ty} is carried as {}", array.data_type()));
    macro_rules! raw {
        ($t:ty) => {
            out.extend_from_slice(&array.as_primitive_opt::<$t>().ok_or_else(wrong)?.value(row).to_le_bytes())
        };
    }
    match ty.carried() {
        Type::Nullable(t) => {
            out.push(u8::from(array.is_null(row)));
            if !array.is_null(row) {
                put_within(array, t, row, sizes, out)?;
            }
        }
        Type::LowCardinality(t) => {
            let d = array.as_dictionary_opt::<at::UInt32Type>().ok_or_else(wrong)?;
            if d.keys().is_null(row) {
                out.push(1);
            } else {
                put_within(d.values(), t, d.keys().value(row) as usize, sizes, out)?;
            }
        }
        Type::Array(t) => {
            let a = array.as_list_opt::<i32>().ok_or_else(wrong)?;
            let range = range(a.value_offsets(), row);
            put_varint(range.len() as u64, out);
            for i in range {
                put_within(a.values(), t, i, sizes, out)?;
            }
        }
        Type::Map(k, v) => {
            let a = array.as_map_opt().ok_or_else(wrong)?;
            let range = range(a.value_offsets(), row);
            put_varint(range.len() as u64, out);
            for i in range {
                put_within(a.keys(), k, i, sizes, out)?;
                put_within(a.values(), v, i, sizes, out)?;
            }
        }
        Type::Tuple(elements) => {
            let a = array.as_struct_opt().ok_or_else(wrong)?;
            for ((_, t), part) in elements.iter().zip(a.columns()) {
                put_within(part, t, row, sizes, out)?;
            }
        }
        Type::String => {
            let text = array.as_binary_view_opt().ok_or_else(wrong)?.value(row);
            sizes.check_string(text.len() as u64)?;
            put_string(text, out);
        }
        Type::FixedString(_) | Type::Ipv6 => {
            out.extend_from_slice(array.as_fixed_size_binary_opt().ok_or_else(wrong)?.value(row));
        }
        Type::Uuid => {
            crate::codec::native_write::put_uuid(array.as_fixed_size_binary_opt().ok_or_else(wrong)?.value(row), out);
        }
        Type::Wide(w) => w.put_wire(array.as_fixed_size_binary_opt().ok_or_else(wrong)?.value(row), out),
        Type::Nothing => {}
        _ => match array.data_type() {
            DataType::UInt8 => raw!(at::UInt8Type),
            DataType::UInt16 => raw!(at::UInt16Type),
            DataType::UInt32 => raw!(at::UInt32Type),
            DataType::UInt64 => raw!(at::UInt64Type),
            DataType::Int8 => raw!(at::Int8Type),
            DataType::Int16 => raw!(at::Int16Type),
            DataType::Int32 => raw!(at::Int32Type),
            DataType::Int64 => raw!(at::Int64Type),
            DataType::Float32 => raw!(at::Float32Type),
            DataType::Float64 => raw!(at::Float64Type),
            DataType::Decimal32(..) => raw!(at::Decimal32Type),
            DataType::Decimal64(..) => raw!(at::Decimal64Type),
            DataType::Decimal128(..) => raw!(at::Decimal128Type),
            _ => return Err(wrong()),
        },
    }
    Ok(())
}

/// The elements of a row's list.
pub(super) fn range(offsets: &[i32], row: usize) -> std::ops::Range<usize> {
    let at = |i: usize| offsets.get(i).map_or(0, |o| *o as usize);
    at(row)..at(row + 1)
}

/// Rows read.
pub struct RowBinaryParser {
    names: bool,
    types: bool,
    /// A byte before each value says whether it is the column's default.
    defaults: bool,
    /// Of each column in the data: its place, or the type to skip it by.
    order: Vec<(Option<usize>, Type)>,
}

impl RowBinaryParser {
    pub fn new(columns: &[(String, Type)], names: bool, types: bool, defaults: bool) -> RowBinaryParser {
        let order = columns.iter().enumerate().map(|(i, (_, t))| (Some(i), t.clone())).collect();
        RowBinaryParser { names, types, defaults, order }
    }
}

pub(super) fn short() -> Error {
    Error::new(Code::CannotReadAllData, "Cannot read all data")
}

pub(super) fn take<'a>(c: &mut Cursor<'a>, n: usize) -> Result<&'a [u8]> {
    match c.rest().get(..n) {
        Some(b) => {
            c.advance(n);
            Ok(b)
        }
        None => {
            // Run into the end, so that more is waited for.
            c.advance(usize::MAX / 2);
            c.peek();
            Err(short())
        }
    }
}

pub(super) fn fixed<const N: usize>(c: &mut Cursor<'_>) -> Result<[u8; N]> {
    take(c, N)?.try_into().map_err(|_| short())
}

fn varint(c: &mut Cursor<'_>) -> Result<u64> {
    let endless = || Error::new(Code::CannotReadAllData, "Cannot read a variable-length integer: more than 10 bytes");
    take_varint(|| c.next().ok_or_else(short))?.ok_or_else(endless)
}

fn bytes<'a>(c: &mut Cursor<'a>, sizes: Sizes) -> Result<&'a [u8]> {
    let n = varint(c)?;
    sizes.check_string(n)?;
    if n > olly_types::limits::ROW_BYTES {
        return Err(Error::new(Code::TooLargeStringSize, format!("Too large string size: {n}")));
    }
    take(c, n as usize)
}

fn text(c: &mut Cursor<'_>) -> Result<String> {
    let name = bytes(c, Sizes::default())?;
    String::from_utf8(name.to_vec()).map_err(|_| Error::new(Code::IncorrectData, "a name is not UTF-8"))
}

/// The names and types that stand before the rows.
pub(super) fn named_types(c: &mut Cursor<'_>) -> Result<Vec<(String, Type)>> {
    let n = varint(c)?;
    if n > olly_types::limits::COLUMNS * 4 {
        return Err(Error::new(Code::TooManyColumns, format!("{n} columns in RowBinary")));
    }
    let names = (0..n).map(|_| text(c)).collect::<Result<Vec<_>>>()?;
    let types = (0..n).map(|_| text(c)).collect::<Result<Vec<_>>>()?;
    super::checks::check_type_texts(&types)?;
    names.into_iter().zip(types).map(|(name, ty)| Ok((name, Type::parse(&ty)?))).collect()
}

impl RowParser for RowBinaryParser {
    fn header(&mut self, c: &mut Cursor<'_>, rows: &mut Rows) -> Result<()> {
        if !self.names {
            return Ok(());
        }
        let n = varint(c)?;
        if n > olly_types::limits::COLUMNS * 4 {
            return Err(Error::new(Code::TooManyColumns, format!("{n} columns in RowBinary")));
        }
        let names = (0..n).map(|_| text(c)).collect::<Result<Vec<_>>>()?;
        let types = if self.types { Some((0..n).map(|_| text(c)).collect::<Result<Vec<_>>>()?) } else { None };
        self.order = rows.order(&names, types.as_deref())?;
        if let Some((name, _)) = names.iter().zip(&self.order).find(|(_, (place, _))| place.is_none() && !self.types) {
            let text = format!("Cannot skip the unknown column {name} in RowBinaryWithNames: its type is not known");
            return Err(Error::new(Code::CannotSkipUnknownField, text));
        }
        // What is skipped is read all the same, in a type that the sender has chosen.
        let skipped = self.order.iter().filter(|(place, _)| place.is_none());
        if skipped.map(|(_, ty)| empty_tuples(ty)).sum::<usize>() > MAX_EMPTY_TUPLES {
            let what = format!("skipping columns with more than {MAX_EMPTY_TUPLES} empty tuples, in RowBinary");
            return Err(Error::unsupported(what));
        }
        super::checks::check_width(self.order.iter().map(|(_, ty)| ty))
    }

    fn row(&mut self, c: &mut Cursor<'_>, rows: &mut Rows, _last: bool) -> Result<Step> {
        if c.peek().is_none() {
            return Ok(Step::End);
        }
        let sizes = rows.options.binary_sizes;
        for (place, ty) in &self.order {
            if self.defaults && c.next().ok_or_else(short)? != 0 {
                continue;
            }
            match place {
                Some(i) => read(c, ty, sizes, rows.builder(*i)?, 0)?,
                None => skip(c, ty, sizes)?,
            }
        }
        Ok(Step::Row)
    }
}

/// Of the columns that are skipped: each takes time in every row, and no byte of it.
const MAX_EMPTY_TUPLES: usize = 16;

fn empty_tuples(ty: &Type) -> usize {
    match ty.carried() {
        Type::Nullable(t) | Type::LowCardinality(t) | Type::Array(t) => empty_tuples(t),
        Type::Map(k, v) => empty_tuples(k) + empty_tuples(v),
        Type::Tuple(e) if e.is_empty() => 1,
        Type::Tuple(e) => e.iter().map(|(_, t)| empty_tuples(t)).sum(),
        _ => 0,
    }
}

/// Reads a value and keeps none of it: the time goes by its bytes, not by the size of its type.
fn skip(c: &mut Cursor<'_>, ty: &Type, sizes: Sizes) -> Result<()> {
    match ty.carried() {
        Type::Nullable(t) => match c.next().ok_or_else(short)? {
            0 => skip(c, t, sizes),
            _ => Ok(()),
        },
        Type::LowCardinality(t) => skip(c, t, sizes),
        Type::Array(t) => {
            let n = count(c, &[t], sizes)?;
            (0..n).try_for_each(|_| skip(c, t, sizes))
        }
        Type::Map(k, v) => {
            let n = count(c, &[k, v], sizes)?;
            (0..n).try_for_each(|_| skip(c, k, sizes).and_then(|()| skip(c, v, sizes)))
        }
        Type::Tuple(elements) => elements.iter().try_for_each(|(_, t)| skip(c, t, sizes)),
        _ => read(c, ty, sizes, &mut ColumnBuilder::new(ty), 0),
    }
}

fn read(c: &mut Cursor<'_>, ty: &Type, sizes: Sizes, out: &mut ColumnBuilder, depth: usize) -> Result<()> {
    if depth > 200 {
        return Err(Error::new(Code::IncorrectData, "values are nested too deeply"));
    }
    macro_rules! int {
        ($t:ty) => {
            out.append_int(<$t>::from_le_bytes(fixed(c)?) as i128)
        };
    }
    match ty.carried() {
        Type::Nullable(t) => match c.next().ok_or_else(short)? {
            0 => read(c, t, sizes, out, depth + 1),
            _ => {
                out.append_null();
                Ok(())
            }
        },
        Type::LowCardinality(t) => read(c, t, sizes, out, depth + 1),
        Type::Array(t) => {
            let n = count(c, &[t], sizes)?;
            for _ in 0..n {
                read(c, t, sizes, out.next_item()?, depth + 1)?;
            }
            out.close_list()
        }
        Type::Map(k, v) => {
            let n = count(c, &[k, v], sizes)?;
            for _ in 0..n {
                let (keys, values) = out.next_entry()?;
                read(c, k, sizes, keys, depth + 1)?;
                read(c, v, sizes, values, depth + 1)?;
            }
            out.close_list()
        }
        Type::Tuple(elements) => {
            let parts = out.parts()?;
            for ((_, t), part) in elements.iter().zip(parts) {
                read(c, t, sizes, part, depth + 1)?;
            }
            out.close_tuple()
        }
        Type::String => out.append_bytes(bytes(c, sizes)?),
        Type::FixedString(n) => out.append_bytes(take(c, *n as usize)?),
        Type::Ipv6 => out.append_bytes(take(c, 16)?),
        Type::Uuid => {
            let (high, low) = (u64::from_le_bytes(fixed(c)?), u64::from_le_bytes(fixed(c)?));
            out.append_bytes(&uuid_from_halves(high, low))
        }
        Type::Wide(w) => {
            let mut value = take(c, w.bytes())?.to_vec();
            w.from_wire(&mut value);
            out.append_bytes(&value)
        }
        Type::Bool => {
            let b = c.next().ok_or_else(short)?;
            out.append_int(i128::from(b != 0))
        }
        Type::Float32 => out.append_float32(f32::from_le_bytes(fixed(c)?)),
        Type::Float64 => out.append_float(f64::from_le_bytes(fixed(c)?)),
        Type::Enum8(_) => {
            let n = i128::from(i8::from_le_bytes(fixed(c)?));
            known_member(n, ty)?;
            out.append_int(n)
        }
        Type::Enum16(_) => {
            let n = i128::from(i16::from_le_bytes(fixed(c)?));
            known_member(n, ty)?;
            out.append_int(n)
        }
        Type::Nothing => Err(Error::new(Code::IncorrectData, "a value of type Nothing cannot be read")),
        t => match t.carrier() {
            DataType::UInt8 => int!(u8),
            DataType::UInt16 => int!(u16),
            DataType::UInt32 => int!(u32),
            DataType::UInt64 => int!(u64),
            DataType::Int8 => int!(i8),
            DataType::Int16 => int!(i16),
            DataType::Int32 | DataType::Decimal32(..) => int!(i32),
            DataType::Decimal128(..) => out.append_int(i128::from_le_bytes(fixed(c)?)),
            _ => int!(i64),
        },
    }
}

/// Error 691 for a number that an enum does not have.
pub(super) fn known_member(n: i128, ty: &Type) -> Result<()> {
    let known = match ty.base() {
        Type::Enum8(m) => m.iter().any(|(_, v)| i128::from(*v) == n),
        Type::Enum16(m) => m.binary_search_by_key(&n, |(_, v)| i128::from(*v)).is_ok(),
        _ => true,
    };
    let unknown = || Error::new(Code::UnknownElementOfEnum, format!("Unexpected value {n} in enum {ty}"));
    if known { Ok(()) } else { Err(unknown()) }
}

/// Elements of an array or a map of these types.
fn count(c: &mut Cursor<'_>, elements: &[&Type], sizes: Sizes) -> Result<u64> {
    let n = varint(c)?;
    sizes.check_array(n)?;
    if n > olly_types::limits::ROW_BYTES {
        return Err(Error::new(Code::TooLargeStringSize, format!("Too large array size: {n}")));
    }
    // Nothing in the data would bound their number.
    if n > 0 && elements.iter().all(|t| takes_no_bytes(t)) {
        return Err(Error::unsupported("an array of values that take no bytes, in RowBinary"));
    }
    Ok(n)
}

fn takes_no_bytes(ty: &Type) -> bool {
    matches!(ty, Type::Tuple(e) if e.iter().all(|(_, t)| takes_no_bytes(t)))
}
