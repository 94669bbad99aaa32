//! reinterpret: the bytes of a value in memory, read as another type's.

use super::array::{bounds, flat, list_of};
use super::encode::{Raw, bytes_of_type};
use super::hash::fixed_array;
use super::num::illegal;
use super::text::build;
use super::{Arg, Call, Column, FUNCTION, Family, Function};
use crate::expr::metered::{array_of, hold_fixed};
use arrow::array::ArrayRef;
use olly_types::text::uuid_from_halves;
use olly_types::{Code, Error, Result, Type, Value};

const BASE: Function = Function { family: Family::Conversion, ..FUNCTION };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "reinterpret",
        arity: (2, 2),
        syntax: "reinterpret(x, 'T')",
        description: "The value's bytes in memory as a type, without its last ones or filled up with zeroes.",
        examples: &["SELECT reinterpret(toInt8(-1), 'UInt8')"],
        infer: reinterpreted_type,
        eval: |c| reinterpret(c, c.result),
        ..BASE
    },
    Function {
        name: "reinterpretAsUUID",
        arity: (1, 1),
        syntax: "reinterpretAsUUID(x)",
        description: "The bytes as those of a UUID in memory, filled up with zeroes.",
        examples: &["SELECT reinterpretAsUUID(reverse(unhex('000102030405060708090a0b0c0d0e0f')))"],
        infer: |a| bytes_of_type(a, "reinterpretAsUUID").map(|()| Type::Uuid),
        eval: |c| reinterpret(c, &Type::Uuid),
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
            true if element_width(element).is_none() => "the array element type is not fixed length",
            true => return Ok(to),
        };
        let text = format!("Cannot reinterpret {from} as {to} because {why}");
        return Err(Error::new(Code::IllegalTypeOfArgument, text));
    }
    if matches!(from, Type::Array(_)) {
        return if to == Type::String { text_type(args, "reinterpret") } else { Err(illegal(from, "reinterpret")) };
    }
    if *from == Type::Ipv4 && !to.is_string() {
        return Err(illegal(from, "reinterpret"));
    }
    bytes_of_type(args, "reinterpret")?;
    let known = match &to {
        Type::FixedString(_) => *from != Type::String,
        Type::String | Type::Date | Type::DateTime(_) | Type::DateTime64(..) | Type::Uuid => true,
        ty => ty.is_number() || ty.is_decimal(),
    };
    if known { Ok(to) } else { Err(illegal(&to, "reinterpret")) }
}

/// Of a value as a String: also of an array whose elements lie side by side in ClickHouse's memory.
pub(super) fn text_type(args: &[Arg], name: &str) -> Result<Type> {
    let Type::Array(item) = &args[0].ty else { return bytes_of_type(args, name).map(|()| Type::String) };
    match item.without_low_cardinality() {
        Type::FixedString(_) | Type::Uuid | Type::Ipv4 | Type::Ipv6 | Type::Time(_) | Type::Interval(_) => {}
        t if t.is_number() || t.is_decimal() || t.is_wide() || t.is_temporal() || t.is_enum() => {}
        _ => return Err(illegal(&args[0].ty, name)),
    }
    Ok(Type::String)
}

/// See [`text_type`].
pub(super) fn text(call: &Call<'_>) -> Result<ArrayRef> {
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

/// Bytes of an element in memory, where all of a type's values have as many.
fn element_width(ty: &Type) -> Option<usize> {
    match ty {
        Type::FixedString(width) => Some(*width as usize),
        Type::Uuid => Some(16),
        Type::Date | Type::Date32 | Type::DateTime(_) | Type::DateTime64(..) => ty.carrier().primitive_width(),
        ty if ty.is_number() => ty.carrier().primitive_width(),
        _ => None,
    }
}

fn elements(bytes: &[u8], ty: &Type) -> Result<Value> {
    let width = element_width(ty).unwrap_or(1).max(1);
    if !bytes.len().is_multiple_of(width) {
        return Err(Error::new(Code::BadArguments, "Incorrect length argument for method ColumnArray::insertData"));
    }
    let element = |bytes: &[u8]| match ty {
        Type::FixedString(_) => Value::bytes(bytes),
        _ => value(bytes, ty),
    };
    Ok(Value::Array(bytes.chunks_exact(width).map(element).collect()))
}

fn reinterpret(call: &Call<'_>, to: &Type) -> Result<ArrayRef> {
    if *to == Type::String {
        return text(call);
    }
    let raw = Raw::of(call)?;
    match to {
        Type::Array(ty) => {
            let values = (0..call.rows).map(|row| elements(raw.get(row), ty)).collect::<Result<Vec<Value>>>()?;
            array_of(&values, to)
        }
        Type::FixedString(width) => {
            // Each by itself, and all in a row.
            hold_fixed(2 * call.rows, to)?;
            let value = |row| {
                let mut bytes = raw.get(row).to_vec();
                bytes.resize(*width as usize, 0);
                bytes
            };
            fixed_array(*width as usize, (0..call.rows).map(value))
        }
        _ => {
            let values: Vec<Value> = (0..call.rows).map(|row| value(raw.get(row), to)).collect();
            array_of(&values, to)
        }
    }
}

/// The value whose first bytes in memory are these, the lowest first.
fn value(bytes: &[u8], ty: &Type) -> Value {
    let width = if *ty == Type::Uuid { 16 } else { ty.carrier().primitive_width().unwrap_or(1) };
    let n = bytes.iter().take(width).rev().fold(0u128, |n, b| n << 8 | u128::from(*b));
    // As a signed number of the width.
    let spare = 128 - 8 * width as u32;
    let signed = (n << spare) as i128 >> spare;
    match ty {
        Type::Uuid => Value::bytes(uuid_from_halves(n as u64, (n >> 64) as u64)),
        Type::Bool => Value::UInt(u64::from(n != 0)),
        Type::Float32 => Value::Float(olly_types::value::widened(f32::from_bits(n as u32))),
        Type::Float64 => Value::Float(f64::from_bits(n as u64)),
        Type::Decimal(..) => Value::Decimal(signed),
        ty if ty.is_signed_integer() || matches!(ty, Type::DateTime64(..)) => Value::Int(signed as i64),
        _ => Value::UInt(n as u64),
    }
}
