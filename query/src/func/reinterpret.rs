//! reinterpret: the bytes of a value in memory, read as another type's.

use super::array::{bounds, flat, list_of, lists};
use super::hash::each_raw;
use super::num::illegal;
use super::text::{Texts, build};
use super::{Arg, Call, Column, FUNCTION, Family, Function};
use crate::expr::{internal, metered};
use arrow::array::{Array, ArrayData, ArrayRef, AsArray, make_array};
use arrow::buffer::MutableBuffer;
use arrow::datatypes::DataType;
use olly_types::ty::Wide;
use olly_types::{Code, Error, Result, Type, Value};

const BASE: Function = Function { family: Family::Conversion, arity: (1, 1), eval: reinterpret, ..FUNCTION };

macro_rules! reinterpret {
    ($name:literal, $ty:expr) => {
        Function {
            name: $name,
            syntax: concat!($name, "(x)"),
            description: "The bytes read as a little-endian value, padded with zeroes.",
            examples: &[concat!("SELECT ", $name, "('a')")],
            infer: |a| bytes_of_type(a, $name).map(|()| $ty),
            ..BASE
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "reinterpret",
        arity: (2, 2),
        syntax: "reinterpret(x, 'T')",
        description: "The value's bytes in memory as a type, without its last ones or filled up with zeroes.",
        examples: &["SELECT reinterpret(toInt8(-1), 'UInt8')"],
        infer: reinterpreted_type,
        ..BASE
    },
    Function {
        name: "reinterpretAsUUID",
        syntax: "reinterpretAsUUID(x)",
        description: "The bytes as those of a UUID in memory, filled up with zeroes.",
        examples: &["SELECT reinterpretAsUUID(reverse(unhex('000102030405060708090a0b0c0d0e0f')))"],
        infer: |a| bytes_of_type(a, "reinterpretAsUUID").map(|()| Type::Uuid),
        ..BASE
    },
    reinterpret!("reinterpretAsUInt8", Type::UInt8),
    reinterpret!("reinterpretAsUInt16", Type::UInt16),
    reinterpret!("reinterpretAsUInt32", Type::UInt32),
    reinterpret!("reinterpretAsUInt64", Type::UInt64),
    reinterpret!("reinterpretAsInt8", Type::Int8),
    reinterpret!("reinterpretAsInt16", Type::Int16),
    reinterpret!("reinterpretAsInt32", Type::Int32),
    reinterpret!("reinterpretAsInt64", Type::Int64),
    reinterpret!("reinterpretAsInt128", Type::Wide(Wide::Int128)),
    reinterpret!("reinterpretAsInt256", Type::Wide(Wide::Int256)),
    reinterpret!("reinterpretAsUInt128", Type::Wide(Wide::UInt128)),
    reinterpret!("reinterpretAsUInt256", Type::Wide(Wide::UInt256)),
    reinterpret!("reinterpretAsFloat32", Type::Float32),
    reinterpret!("reinterpretAsFloat64", Type::Float64),
    reinterpret!("reinterpretAsDate", Type::Date),
    reinterpret!("reinterpretAsDateTime", Type::DateTime(None)),
    Function {
        name: "reinterpretAsString",
        syntax: "reinterpretAsString(x)",
        description: "The value's little-endian bytes without zeroes at the end.",
        examples: &["SELECT reinterpretAsString(97)"],
        infer: |a| text_type(a, "reinterpretAsString"),
        ..BASE
    },
    Function {
        name: "reinterpretAsFixedString",
        syntax: "reinterpretAsFixedString(x)",
        description: "The value's little-endian bytes.",
        examples: &["SELECT hex(reinterpretAsFixedString(97))"],
        infer: |a| {
            bytes_for_text(a, "reinterpretAsFixedString")?;
            let width = width_of(&a[0].ty).ok_or_else(|| illegal(&a[0].ty, "reinterpretAsFixedString"))?;
            Ok(Type::FixedString(width as u32))
        },
        ..BASE
    },
];

fn reinterpreted_type(args: &[Arg]) -> Result<Type> {
    let Some(Value::Bytes(name)) = &args[1].constant else {
        let text = "Second argument to reinterpret must be a constant string describing type";
        return Err(Error::new(Code::IllegalTypeOfArgument, text));
    };
    let (from, to) = (&args[0].ty, Type::parse(&String::from_utf8_lossy(name))?);
    if let Type::Array(element) = &to {
        let why = match from.is_string() {
            false => "only String or FixedString can be reinterpreted as array",
            true if !is_element(element) => "the array element type is not fixed length",
            true => return Ok(to),
        };
        let text = format!("Cannot reinterpret {from} as {to} because {why}");
        return Err(Error::new(Code::IllegalTypeOfArgument, text));
    }
    if matches!(from, Type::Array(_)) {
        return if to == Type::String { text_type(args, "reinterpret") } else { Err(illegal(from, "reinterpret")) };
    }
    if matches!(from, Type::Ipv4 | Type::Ipv6) && !to.is_string() {
        return Err(illegal(from, "reinterpret"));
    }
    bytes_for_text(args, "reinterpret")?;
    let known = match &to {
        Type::FixedString(_) => *from != Type::String,
        Type::String | Type::Date | Type::DateTime(_) | Type::DateTime64(..) | Type::Uuid => true,
        ty => ty.is_number() || ty.is_decimal() || ty.is_wide(),
    };
    if known { Ok(to) } else { Err(illegal(&to, "reinterpret")) }
}

/// Of a value as a String, also of an array.
fn text_type(args: &[Arg], name: &str) -> Result<Type> {
    let Type::Array(item) = &args[0].ty else { return bytes_for_text(args, name).map(|()| Type::String) };
    let item = item.without_low_cardinality();
    if is_element(item) || item.is_enum() { Ok(Type::String) } else { Err(illegal(&args[0].ty, name)) }
}

/// See [`text_type`].
fn text(call: &Call<'_>) -> Result<ArrayRef> {
    let Type::Array(item) = &call.types[0] else {
        let (raw, whole) = (Raw::of(call)?, call.types[0] == Type::String);
        return build(call.rows, |row, out| {
            let bytes = raw.get(row);
            // A number's zeroes at the end are none of the text.
            let length = bytes.iter().rposition(|b| whole || *b != 0).map_or(0, |at| at + 1);
            out.extend_from_slice(bytes.get(..length).unwrap_or_default());
            Ok(())
        });
    };
    let (list, plain) = (list_of(call, 0)?, item.without_low_cardinality());
    let items = super::coerce::coerce(&flat(&list), item, plain)?;
    let types = [if *plain == Type::Ipv6 { Type::FixedString(16) } else { plain.clone() }];
    let (rows, args) = (items.len(), [Column::Array(items)]);
    let raw = Raw::of(&Call { args: &args, types: &types, result: call.result, rows, context: call.context })?;
    let mut each = (0..rows).map(|at| raw.get(at));
    build(call.rows, |row, out| {
        let (from, to) = bounds(&list, row);
        each.by_ref().take((to - from) as usize).for_each(|bytes| out.extend_from_slice(bytes));
        Ok(())
    })
}

/// As [`bytes_of_type`], and an IPv6, whose bytes ClickHouse gives as a text alone.
fn bytes_for_text(args: &[Arg], name: &str) -> Result<()> {
    if args[0].ty == Type::Ipv6 { Ok(()) } else { bytes_of_type(args, name) }
}

pub(super) fn bytes_of_type(args: &[Arg], name: &str) -> Result<()> {
    let ty = &args[0].ty;
    let fine = ty.is_string()
        || ty.is_number()
        || ty.is_decimal()
        || ty.is_wide()
        || matches!(ty, Type::Date | Type::Date32 | Type::DateTime(_) | Type::DateTime64(..) | Type::Uuid | Type::Ipv4);
    if fine { Ok(()) } else { Err(illegal(ty, name)) }
}

/// The bytes of values as ClickHouse keeps them in memory.
pub(super) enum Raw {
    Texts(Texts),
    /// One behind the other, each of this width.
    Values(Vec<u8>, usize),
}

impl Raw {
    /// Of the first argument.
    pub fn of(call: &Call<'_>) -> Result<Raw> {
        let ty = &call.types[0];
        if ty.is_string() {
            return Ok(Raw::Texts(Texts::of(call, 0)?));
        }
        let (array, width) = (call.array(0)?, width_of(ty).ok_or_else(|| illegal(ty, "reinterpret"))?);
        let mut bytes = Vec::with_capacity(array.len() * width);
        match (ty, array.as_fixed_size_binary_opt()) {
            (Type::Wide(w), Some(all)) => (0..all.len()).for_each(|row| w.put_wire(all.value(row), &mut bytes)),
            (Type::Uuid, Some(all)) => (0..all.len()).for_each(|row| bytes.extend(all.value(row).iter().rev())),
            _ => each_raw(&array, width, |_, value| bytes.extend_from_slice(value))?,
        }
        Ok(Raw::Values(bytes, width))
    }

    pub fn get(&self, row: usize) -> &[u8] {
        match self {
            Raw::Texts(texts) => texts.get(row),
            Raw::Values(bytes, width) => bytes.get(row * width..(row + 1) * width).unwrap_or_default(),
        }
    }
}

/// Bytes of a value in memory, where all of a type have as many.
fn width_of(ty: &Type) -> Option<usize> {
    match ty.carrier() {
        DataType::FixedSizeBinary(width) => Some(width as usize),
        other => other.primitive_width(),
    }
}

/// Whether the elements of an array of the type lie side by side in ClickHouse's memory, and any bytes are one.
fn is_element(ty: &Type) -> bool {
    matches!(ty, Type::FixedString(_) | Type::Uuid | Type::Ipv4 | Type::Ipv6 | Type::Time(_) | Type::Interval(_))
        || ty.is_number()
        || ty.is_decimal()
        || ty.is_wide()
        || ty.is_temporal()
}

fn reinterpret(call: &Call<'_>) -> Result<ArrayRef> {
    if *call.result == Type::String {
        return text(call);
    }
    let raw = Raw::of(call)?;
    let rows = || (0..call.rows).map(|row| raw.get(row));
    let Type::Array(item) = call.result else { return values(rows(), call.rows, call.result) };
    let width = width_of(item).unwrap_or(1).max(1);
    if !rows().all(|bytes| bytes.len().is_multiple_of(width)) {
        return Err(Error::new(Code::BadArguments, "Incorrect length argument for method ColumnArray::insertData"));
    }
    let lengths: Vec<usize> = rows().map(|bytes| bytes.len() / width).collect();
    let items = values(rows().flat_map(|bytes| bytes.chunks_exact(width)), lengths.iter().sum(), item)?;
    lists(call.result, lengths, items)
}

/// The `count` values whose first bytes in memory are these, the lowest first; zeroes follow.
fn values<'a>(firsts: impl Iterator<Item = &'a [u8]>, count: usize, ty: &Type) -> Result<ArrayRef> {
    let width = width_of(ty).ok_or_else(|| illegal(ty, "reinterpret"))?;
    metered::ask(count.saturating_mul(width))?;
    let mut bytes = MutableBuffer::from_len_zeroed(count * width);
    for (value, first) in bytes.chunks_exact_mut(width).zip(firsts) {
        let given = first.len().min(width);
        value[..given].copy_from_slice(&first[..given]);
    }
    match ty {
        Type::Wide(w) => w.from_wire(&mut bytes),
        Type::Uuid => bytes.chunks_exact_mut(width).for_each(<[u8]>::reverse),
        Type::Bool => bytes.iter_mut().for_each(|byte| *byte = u8::from(*byte != 0)),
        _ => {}
    }
    let data = ArrayData::builder(ty.carrier()).len(count).add_buffer(bytes.into()).build();
    data.map(make_array).map_err(internal)
}
