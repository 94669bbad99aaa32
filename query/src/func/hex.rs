//! Values as hexadecimal digits and back.

use super::num::*;
use super::string::{strings, transform};
use super::text::{Texts, build};
use super::{Arg, Call, FUNCTION, Family, Function};
use arrow::array::ArrayRef;
use olly_types::text::{capital_hex_pair, hex_digit};
use olly_types::{Error, Result, Type};

const BASE: Function = Function { family: Family::String, arity: (1, 1), ..FUNCTION };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "hex",
        case_insensitive: true,
        syntax: "hex(x)",
        description: "Upper-case hexadecimal of a string's bytes or a number.",
        examples: &["SELECT hex(255)"],
        injective: true,
        infer: hex_type,
        eval: hex,
        ..BASE
    },
    Function {
        name: "unhex",
        case_insensitive: true,
        syntax: "unhex(s)",
        description: "Bytes of hexadecimal text.",
        examples: &["SELECT unhex('61')"],
        infer: |a| strings(a, "unhex"),
        eval: |c| transform(c, unhex),
        ..BASE
    },
];

/// ClickHouse shows the bytes of an aggregate's state, and ours are others.
pub(super) fn no_state(ty: &Type, name: &str) -> Result<()> {
    match ty {
        Type::AggregateFunction(_) => Err(Error::unsupported(format!("{name} of the state of an aggregate function"))),
        _ => Ok(()),
    }
}

fn hex_type(args: &[Arg]) -> Result<Type> {
    let ty = &args[0].ty;
    no_state(ty, "hex")?;
    let fine = ty.is_string()
        || ty.is_number()
        || ty.is_temporal()
        || ty.is_decimal()
        || ty.is_wide()
        || matches!(ty, Type::Uuid | Type::Ipv4 | Type::Ipv6);
    if fine { Ok(Type::String) } else { Err(illegal(ty, "hex")) }
}

/// Two digits for each byte.
fn put(bytes: &[u8], out: &mut Vec<u8>) {
    let start = out.len();
    out.resize(start + 2 * bytes.len(), 0);
    for (pair, b) in out[start..].as_chunks_mut::<2>().0.iter_mut().zip(bytes) {
        *pair = capital_hex_pair(*b);
    }
}

fn hex(call: &Call<'_>) -> Result<ArrayRef> {
    let ty = &call.types[0];
    if ty.is_string() || *ty == Type::Ipv6 {
        let t = Texts::of(call, 0)?;
        return build(call.rows, |row, out| {
            put(t.get(row), out);
            Ok(())
        });
    }
    if *ty == Type::Uuid {
        // The carrier has the second half first.
        let t = Texts::of(call, 0)?;
        return build(call.rows, |row, out| {
            let b = t.get(row);
            put(&b[8..], out);
            put(&b[..8], out);
            Ok(())
        });
    }
    if let Type::Wide(w) = ty {
        let t = Texts::of(call, 0)?;
        return build(call.rows, |row, out| {
            let mut bytes = Vec::with_capacity(w.bytes());
            w.put_wire(t.get(row), &mut bytes);
            if w.is_integer() {
                // From the highest byte on, as other integers.
                while bytes.len() > 1 && bytes.last() == Some(&0) {
                    bytes.pop();
                }
                bytes.reverse();
            }
            put(&bytes, out);
            Ok(())
        });
    }
    if ty.is_float() || ty.is_decimal() {
        let bytes: Vec<Vec<u8>> = match ty {
            Type::Float32 => natives::<f32>(&call.array(0)?)?.into_iter().map(|f| f.to_le_bytes().to_vec()).collect(),
            Type::Float64 => natives::<f64>(&call.array(0)?)?.into_iter().map(|f| f.to_le_bytes().to_vec()).collect(),
            t => {
                let width = t.carrier().primitive_width().unwrap_or(16);
                wides(&call.array(0)?)?.into_iter().map(|v| v.to_le_bytes()[..width].to_vec()).collect()
            }
        };
        return build(call.rows, |row, out| {
            put(&bytes[row], out);
            Ok(())
        });
    }
    let width = ty.carrier().primitive_width().unwrap_or(8);
    let values = natives::<u64>(&call.array(0)?)?;
    build(call.rows, |row, out| {
        let bytes = values[row].to_be_bytes();
        // Leading zero bytes are left out, but for dates and times.
        let own = &bytes[8 - width..];
        let skip = own.iter().take_while(|b| **b == 0).count().min(width - 1);
        put(&own[skip..], out);
        Ok(())
    })
}

fn unhex(s: &[u8], out: &mut Vec<u8>) {
    // What is no digit counts as 255, as in ClickHouse's table.
    let (odd, rest) = s.split_at(s.len() % 2);
    out.extend(odd.iter().map(|b| hex_digit(*b)));
    out.extend(rest.as_chunks().0.iter().map(|&[high, low]| (hex_digit(high) << 4).wrapping_add(hex_digit(low))));
}
