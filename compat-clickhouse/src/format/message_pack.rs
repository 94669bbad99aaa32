//! MsgPack, written and read: the values of all columns, row after row (source: the MessagePack specification).

use super::guess::InferOptions;
use super::infer_typed::{Parts, Typed, deeper};
use super::read::{RowParser, Rows, Step};
use super::row_binary::{fixed, known_member, range, short, take};
use super::write::Writer;
use crate::block::Block;
use arrow::array::{Array, ArrayRef, AsArray};
use arrow::datatypes::{self as at, DataType};
use olly_types::text::{ColumnBuilder, Cursor, parse_uuid, uuid_from_halves, uuid_to_halves, write_uuid};
use olly_types::{Code, Error, Result, Type};

/// The extension type of a UUID.
const UUID: u8 = 2;

/// `output_format_msgpack_uuid_representation`
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum UuidForm {
    /// Sixteen bytes in the text's order.
    #[default]
    Extension,
    /// Two halves, each with its lowest byte first.
    Binary,
    Text,
}

impl UuidForm {
    /// The form of a setting's value.
    pub fn named(name: &str) -> Option<UuidForm> {
        Some(match name {
            "ext" => UuidForm::Extension,
            "bin" => UuidForm::Binary,
            "str" => UuidForm::Text,
            _ => return None,
        })
    }
}

pub struct MessagePack {
    pub uuid: UuidForm,
}

impl Writer for MessagePack {
    fn block(&mut self, block: &Block, out: &mut Vec<u8>) -> Result<()> {
        for row in 0..block.rows {
            for (_, ty, array) in &block.columns {
                put(array, ty, row, self.uuid, out)?;
            }
        }
        Ok(())
    }
}

/// An integer in the fewest bytes.
fn int(n: i128, out: &mut Vec<u8>) {
    match n {
        0..=0x7f => out.push(n as u8),
        -32..0 => out.push(n as i8 as u8),
        _ if n > 0 => match n as u64 {
            v if v <= 0xff => out.extend_from_slice(&[0xcc, v as u8]),
            v if v <= 0xffff => tagged(0xcd, &(v as u16).to_be_bytes(), out),
            v if v <= 0xffff_ffff => tagged(0xce, &(v as u32).to_be_bytes(), out),
            v => tagged(0xcf, &v.to_be_bytes(), out),
        },
        _ if n >= i128::from(i8::MIN) => out.extend_from_slice(&[0xd0, n as i8 as u8]),
        _ if n >= i128::from(i16::MIN) => tagged(0xd1, &(n as i16).to_be_bytes(), out),
        _ if n >= i128::from(i32::MIN) => tagged(0xd2, &(n as i32).to_be_bytes(), out),
        _ => tagged(0xd3, &(n as i64).to_be_bytes(), out),
    }
}

fn tagged(tag: u8, bytes: &[u8], out: &mut Vec<u8>) {
    out.push(tag);
    out.extend_from_slice(bytes);
}

fn binary(bytes: &[u8], out: &mut Vec<u8>) {
    match bytes.len() {
        n if n <= 0xff => out.extend_from_slice(&[0xc4, n as u8]),
        n if n <= 0xffff => tagged(0xc5, &(n as u16).to_be_bytes(), out),
        n => tagged(0xc6, &(n as u32).to_be_bytes(), out),
    }
    out.extend_from_slice(bytes);
}

/// The head of an array (`tag` 0x90) or a map (0x80) of `n` elements.
fn list(tag: u8, n: usize, out: &mut Vec<u8>) {
    let long = if tag == 0x90 { 0xdc } else { 0xde };
    match n {
        0..=15 => out.push(tag | n as u8),
        16..=0xffff => tagged(long, &(n as u16).to_be_bytes(), out),
        _ => tagged(long + 1, &(n as u32).to_be_bytes(), out),
    }
}

fn put(array: &ArrayRef, ty: &Type, row: usize, uuid: UuidForm, out: &mut Vec<u8>) -> Result<()> {
    let wrong = || Error::new(Code::LogicalError, format!("type {ty} is carried as {}", array.data_type()));
    macro_rules! value {
        ($t:ty) => {
            array.as_primitive_opt::<$t>().ok_or_else(wrong)?.value(row)
        };
    }
    match ty.carried() {
        Type::Nullable(_) if array.is_null(row) => out.push(0xc0),
        Type::Nullable(t) => put(array, t, row, uuid, out)?,
        Type::LowCardinality(t) => {
            let d = array.as_dictionary_opt::<at::UInt32Type>().ok_or_else(wrong)?;
            if d.keys().is_null(row) {
                out.push(0xc0);
            } else {
                put(d.values(), t, d.keys().value(row) as usize, uuid, out)?;
            }
        }
        Type::Array(t) => {
            let a = array.as_list_opt::<i32>().ok_or_else(wrong)?;
            let range = range(a.value_offsets(), row);
            list(0x90, range.len(), out);
            for i in range {
                put(a.values(), t, i, uuid, out)?;
            }
        }
        Type::Map(k, v) => {
            let a = array.as_map_opt().ok_or_else(wrong)?;
            let range = range(a.value_offsets(), row);
            list(0x80, range.len(), out);
            for i in range {
                put(a.keys(), k, i, uuid, out)?;
                put(a.values(), v, i, uuid, out)?;
            }
        }
        Type::Tuple(elements) => {
            let a = array.as_struct_opt().ok_or_else(wrong)?;
            list(0x90, elements.len(), out);
            for ((_, t), part) in elements.iter().zip(a.columns()) {
                put(part, t, row, uuid, out)?;
            }
        }
        Type::String => binary(array.as_binary_view_opt().ok_or_else(wrong)?.value(row), out),
        Type::FixedString(_) | Type::Ipv6 => {
            binary(array.as_fixed_size_binary_opt().ok_or_else(wrong)?.value(row), out);
        }
        Type::Uuid => {
            let value = array.as_fixed_size_binary_opt().ok_or_else(wrong)?.value(row);
            let (high, low) = uuid_to_halves(value);
            match uuid {
                UuidForm::Extension => {
                    out.extend_from_slice(&[0xd8, UUID]);
                    out.extend_from_slice(&[high.to_be_bytes(), low.to_be_bytes()].concat());
                }
                UuidForm::Binary => binary(&[high.to_le_bytes(), low.to_le_bytes()].concat(), out),
                UuidForm::Text => {
                    let mut text = Vec::with_capacity(36);
                    write_uuid(value, &mut text);
                    out.extend_from_slice(&[0xd9, text.len() as u8]);
                    out.extend_from_slice(&text);
                }
            }
        }
        Type::Wide(w) => {
            let mut value = Vec::with_capacity(w.bytes());
            w.put_wire(array.as_fixed_size_binary_opt().ok_or_else(wrong)?.value(row), &mut value);
            binary(&value, out);
        }
        Type::Time(_) => {
            let text = format!("Type {ty} is not supported for MsgPack output format.");
            return Err(Error::new(Code::IllegalColumn, text));
        }
        // ClickHouse sends ticks as unsigned.
        Type::DateTime64(..) => int(i128::from(value!(at::Int64Type) as u64), out),
        _ => match array.data_type() {
            DataType::UInt8 => int(i128::from(value!(at::UInt8Type)), out),
            DataType::UInt16 => int(i128::from(value!(at::UInt16Type)), out),
            DataType::UInt32 => int(i128::from(value!(at::UInt32Type)), out),
            DataType::UInt64 => int(i128::from(value!(at::UInt64Type)), out),
            DataType::Int8 => int(i128::from(value!(at::Int8Type)), out),
            DataType::Int16 => int(i128::from(value!(at::Int16Type)), out),
            DataType::Int32 => int(i128::from(value!(at::Int32Type)), out),
            DataType::Int64 => int(i128::from(value!(at::Int64Type)), out),
            DataType::Decimal32(..) => int(i128::from(value!(at::Decimal32Type)), out),
            DataType::Decimal64(..) => int(i128::from(value!(at::Decimal64Type)), out),
            DataType::Decimal128(..) => binary(&value!(at::Decimal128Type).to_le_bytes(), out),
            DataType::Float32 => tagged(0xca, &value!(at::Float32Type).to_be_bytes(), out),
            DataType::Float64 => tagged(0xcb, &value!(at::Float64Type).to_be_bytes(), out),
            _ => return Err(Error::unsupported(format!("type {ty} in format MsgPack"))),
        },
    }
    Ok(())
}

/// Rows read.
pub struct MessagePackParser;

/// The head of a value, with its bytes where it has no parts.
enum Token<'a> {
    Nil,
    Bool(bool),
    Int(i128),
    Float32(f32),
    Float64(f64),
    Bytes(&'a [u8]),
    Array(usize),
    Map(usize),
    Extension(u8, &'a [u8]),
}

fn token<'a>(c: &mut Cursor<'a>) -> Result<Token<'a>> {
    macro_rules! number {
        ($t:ty) => {
            <$t>::from_be_bytes(fixed(c)?)
        };
    }
    let tag = c.next().ok_or_else(short)?;
    Ok(match tag {
        0..=0x7f => Token::Int(i128::from(tag)),
        0x80..=0x8f => Token::Map(usize::from(tag & 15)),
        0x90..=0x9f => Token::Array(usize::from(tag & 15)),
        0xa0..=0xbf => Token::Bytes(take(c, usize::from(tag & 31))?),
        0xc0 => Token::Nil,
        0xc2 | 0xc3 => Token::Bool(tag == 0xc3),
        0xc4 | 0xd9 => {
            let n = number!(u8);
            Token::Bytes(take(c, usize::from(n))?)
        }
        0xc5 | 0xda => {
            let n = number!(u16);
            Token::Bytes(take(c, usize::from(n))?)
        }
        0xc6 | 0xdb => {
            let n = number!(u32);
            if u64::from(n) > olly_types::limits::ROW_BYTES {
                return Err(Error::new(Code::TooLargeStringSize, format!("Too large string size: {n}")));
            }
            Token::Bytes(take(c, n as usize)?)
        }
        0xc7 => {
            let n = number!(u8);
            let kind = c.next().ok_or_else(short)?;
            Token::Extension(kind, take(c, usize::from(n))?)
        }
        0xca => Token::Float32(number!(f32)),
        0xcb => Token::Float64(number!(f64)),
        0xcc => Token::Int(i128::from(number!(u8))),
        0xcd => Token::Int(i128::from(number!(u16))),
        0xce => Token::Int(i128::from(number!(u32))),
        0xcf => Token::Int(i128::from(number!(u64))),
        0xd0 => Token::Int(i128::from(number!(i8))),
        0xd1 => Token::Int(i128::from(number!(i16))),
        0xd2 => Token::Int(i128::from(number!(i32))),
        0xd3 => Token::Int(i128::from(number!(i64))),
        0xd4..=0xd8 => {
            let kind = c.next().ok_or_else(short)?;
            Token::Extension(kind, take(c, 1 << (tag - 0xd4))?)
        }
        0xdc => Token::Array(usize::from(number!(u16))),
        0xdd => Token::Array(number!(u32) as usize),
        0xde => Token::Map(usize::from(number!(u16))),
        0xdf => Token::Map(number!(u32) as usize),
        0xe0..=0xff => Token::Int(i128::from(tag as i8)),
        0xc1 | 0xc8 | 0xc9 => {
            return Err(Error::new(Code::IncorrectData, format!("Error while parsing msgpack data: byte {tag:#x}")));
        }
    })
}

fn read(c: &mut Cursor<'_>, ty: &Type, null_as_default: bool, out: &mut ColumnBuilder, depth: usize) -> Result<()> {
    if depth > 200 {
        return Err(Error::new(Code::IncorrectData, "values are nested too deeply"));
    }
    let inner = ty.base().carried();
    let misfit = |what: &str| {
        Error::new(Code::IllegalColumn, format!("Cannot insert MessagePack {what} into column with type {ty}"))
    };
    let integral = inner.is_integer()
        || matches!(
            inner,
            Type::Bool
                | Type::Decimal(0..=18, _)
                | Type::Date
                | Type::Date32
                | Type::DateTime(_)
                | Type::DateTime64(..)
                | Type::Enum8(_)
                | Type::Enum16(_)
                | Type::Ipv4
                | Type::Interval(_)
        );
    let is_binary = matches!(c.peek(), Some(0xc4..=0xc6));
    match token(c)? {
        Token::Nil if ty.is_nullable() => out.append_null(),
        Token::Nil if null_as_default => out.append_blank(),
        Token::Nil => return Err(misfit("nil")),
        Token::Bool(b) if integral => {
            known_member(i128::from(b), inner)?;
            out.append_int(i128::from(b))?;
        }
        Token::Bool(_) => return Err(misfit("bool")),
        Token::Int(n) if integral => {
            known_member(n, inner)?;
            out.append_int(n)?;
        }
        Token::Int(_) => return Err(misfit("integer")),
        Token::Float32(f) if *inner == Type::Float32 => out.append_float32(f)?,
        Token::Float32(_) => return Err(misfit("float32")),
        Token::Float64(f) if *inner == Type::Float64 => out.append_float(f)?,
        Token::Float64(_) => return Err(misfit("float64")),
        Token::Bytes(b) => match inner {
            Type::String | Type::FixedString(_) => out.append_bytes(b)?,
            Type::Ipv6 if b.len() == 16 => out.append_bytes(b)?,
            Type::Uuid if is_binary && b.len() == 16 => out.append_bytes(&uuid(b, u64::from_le_bytes)?)?,
            Type::Uuid => out.append_bytes(&parse_uuid(b)?)?,
            Type::Wide(w) if b.len() == w.bytes() => {
                let mut value = b.to_vec();
                w.from_wire(&mut value);
                out.append_bytes(&value)?;
            }
            Type::Decimal(19.., _) => {
                out.append_int(i128::from_le_bytes(b.try_into().map_err(|_| misfit("string"))?))?
            }
            _ => return Err(misfit("string")),
        },
        Token::Extension(UUID, b) if *inner == Type::Uuid && b.len() == 16 => {
            out.append_bytes(&uuid(b, u64::from_be_bytes)?)?
        }
        Token::Extension(kind, _) => return Err(misfit(&format!("extension of type {kind}"))),
        Token::Array(n) => match inner {
            Type::Array(t) => {
                for _ in 0..n {
                    read(c, t, null_as_default, out.next_item()?, depth + 1)?;
                }
                out.close_list()?;
            }
            Type::Tuple(elements) if elements.len() == n => {
                for ((_, t), part) in elements.iter().zip(out.parts()?) {
                    read(c, t, null_as_default, part, depth + 1)?;
                }
                out.close_tuple()?;
            }
            _ => return Err(misfit("array")),
        },
        Token::Map(n) => {
            let Type::Map(k, v) = inner else { return Err(misfit("map")) };
            for _ in 0..n {
                let (keys, values) = out.next_entry()?;
                read(c, k, null_as_default, keys, depth + 1)?;
                read(c, v, null_as_default, values, depth + 1)?;
            }
            out.close_list()?;
        }
    }
    Ok(())
}

/// The types of the values of the next row.
pub(super) fn see_row(c: &mut Cursor<'_>, seen: &mut Typed, o: &InferOptions) -> Result<()> {
    let (given, width) = (o.names.len() as u64, o.message_pack_columns);
    if width == 0 {
        let text =
            "You must specify setting input_format_msgpack_number_of_columns to extract table schema from MsgPack data";
        return Err(Error::new(Code::IncorrectData, text));
    }
    if given > 0 && given != width {
        let text = format!("The number of column names {given} differs with the number of types {width}");
        return Err(Error::new(Code::IncorrectData, text));
    }
    (0..width as usize).try_for_each(|at| {
        let name = o.names.get(at).cloned().unwrap_or_else(|| format!("c{}", at + 1));
        seen.see(&name, type_of(c, o, 0)?, o)
    })
}

/// Passes over a value, and tells its type.
fn type_of(c: &mut Cursor<'_>, o: &InferOptions, depth: usize) -> Result<Option<Type>> {
    let depth = deeper(depth, o)?;
    Ok(match token(c)? {
        Token::Nil => None,
        Token::Bool(_) => Some(Type::UInt8),
        Token::Int(_) => Some(Type::Int64),
        Token::Float32(_) => Some(Type::Float32),
        Token::Float64(_) => Some(Type::Float64),
        Token::Bytes(_) => Some(Type::String),
        Token::Extension(UUID, _) => Some(Type::Uuid),
        Token::Extension(kind, _) => {
            return Err(Error::new(Code::IncorrectData, format!("Msgpack extension type {kind} is not supported")));
        }
        Token::Array(n) => {
            let mut parts = Parts::default();
            for _ in 0..n {
                parts.push(None, type_of(c, o, depth)?)?;
            }
            parts.ty(Type::array)?
        }
        Token::Map(n) => {
            // Its first entry speaks for all.
            let mut first = None;
            for _ in 0..n {
                let entry = type_of(c, o, depth)?.zip(type_of(c, o, depth)?);
                first.get_or_insert(entry);
            }
            first.flatten().map(|(key, value)| Type::map(key, value))
        }
    })
}

/// Sixteen bytes, of which `half` reads each eight (see [`UuidForm`]).
fn uuid(b: &[u8], half: fn([u8; 8]) -> u64) -> Result<olly_types::text::Uuid> {
    let mut c = Cursor::whole(b);
    Ok(uuid_from_halves(half(fixed(&mut c)?), half(fixed(&mut c)?)))
}

impl RowParser for MessagePackParser {
    fn row(&mut self, c: &mut Cursor<'_>, rows: &mut Rows, _last: bool) -> Result<Step> {
        if c.peek().is_none() {
            return Ok(Step::End);
        }
        for at in 0..rows.columns.len() {
            if rows.takes_null_as_default(at) && c.eat(0xc0) {
                continue;
            }
            rows.read(at, |ty, o, out| read(c, ty, o.text.null_as_default, out, 0))?;
        }
        Ok(Step::Row)
    }
}
