//! Transforms by which Iceberg parts tables: values cut to a width, hashes (MurmurHash 3 of the bytes that its specification says), and
//! buckets of these.

use super::hash_algorithms::murmur::hash3_32;
use super::num::{array, illegal, int_of, int_shape, natives, wide_vals};
use super::text::{Texts, build};
use super::{Arg, Call, FUNCTION, Family, Function};
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};

const BASE: Function = Function { family: Family::Other, arity: (2, 2), ..FUNCTION };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "icebergHash",
        arity: (1, 1),
        syntax: "icebergHash(x)",
        description: "The hash by which Iceberg finds the bucket of a value.",
        examples: &["SELECT icebergHash('iceberg')"],
        never_constant: |_| true,
        infer: |a| hashed(&a[0].ty, "icebergHash").map(|()| Type::Int32),
        eval: |c| Ok(array(hashes(c, 0)?)),
        ..BASE
    },
    Function {
        name: "icebergBucket",
        syntax: "icebergBucket(n, x)",
        description: "The bucket, of n, that Iceberg puts a value into.",
        examples: &["SELECT icebergBucket(5, 34)"],
        infer: |a| {
            width(a, "icebergBucket")?;
            hashed(&a[1].ty, "icebergBucket").map(|()| Type::UInt32)
        },
        eval: |c| {
            let buckets = of_width(c)? as u32;
            let bucket = |hash: i32| (hash & i32::MAX) as u32 % buckets;
            Ok(array(hashes(c, 1)?.into_iter().map(bucket).collect::<Vec<u32>>()))
        },
        ..BASE
    },
    Function {
        name: "icebergTruncate",
        syntax: "icebergTruncate(width, x)",
        description: "The first characters of a text, or a number down to a multiple of the width.",
        examples: &["SELECT icebergTruncate(3, 'iceberg')"],
        infer: |a| {
            width(a, "icebergTruncate")?;
            let bytes = |ty: &Type| int_shape(ty).map_or(8, |(_, bytes)| bytes);
            match &a[1].ty {
                ty if *ty == Type::String || ty.is_decimal() => Ok(ty.clone()),
                // As of a difference.
                ty if ty.is_integer() && *ty != Type::Bool => {
                    Ok(int_of(true, bytes(ty).max(bytes(&a[0].ty)).saturating_mul(2)))
                }
                other => Err(illegal(other, "icebergTruncate")),
            }
        },
        eval: truncate,
        ..BASE
    },
];

/// Error 36 unless the first argument is a constant number above 0.
fn width(args: &[Arg], name: &str) -> Result<()> {
    match args[0].constant.as_ref().and_then(Value::as_i128) {
        Some(1..=0xFFFF_FFFF) if args[0].ty.is_integer() => Ok(()),
        _ => Err(Error::new(Code::BadArguments, format!("Function {name} accepts only positive constant width"))),
    }
}

fn of_width(call: &Call<'_>) -> Result<i128> {
    Ok(call.constant(0)?.as_ref().and_then(Value::as_i128).unwrap_or(1).max(1))
}

fn hashed(ty: &Type, name: &str) -> Result<()> {
    let fine = ty.is_string()
        || ty.is_number()
        || ty.is_decimal()
        || matches!(ty, Type::Date | Type::Date32 | Type::DateTime64(6, _) | Type::Uuid);
    if fine { Ok(()) } else { Err(illegal(ty, name)) }
}

fn hashes(call: &Call<'_>, i: usize) -> Result<Vec<i32>> {
    let ty = &call.types[i];
    let hash = |bytes: &[u8]| hash3_32(bytes, 0) as i32;
    if ty.is_string() || *ty == Type::Uuid {
        let texts = Texts::of(call, i)?;
        return Ok((0..call.rows)
            .map(|row| match texts.get(row) {
                // The carrier has the second half first.
                id if *ty == Type::Uuid => hash(&[id.get(8..).unwrap_or_default(), id.get(..8).unwrap_or(id)].concat()),
                text => hash(text),
            })
            .collect());
    }
    if ty.is_float() {
        let floats = natives::<f64>(&call.array(i)?)?;
        // -0 is 0.
        return Ok(floats.into_iter().map(|f| hash(&(f + 0.0).to_bits().to_le_bytes())).collect());
    }
    let numbers = wide_vals(call, i)?;
    let bytes = |n: i128| match ty.is_decimal() {
        false => hash(&(n as i64).to_le_bytes()),
        true => {
            // The fewest bytes that hold the number with its sign.
            let bytes = n.to_be_bytes();
            let sign = if n < 0 { 0xFF } else { 0 };
            let spare = bytes.windows(2).take_while(|w| w[0] == sign && (w[1] ^ sign) & 0x80 == 0).count();
            hash(bytes.get(spare..).unwrap_or_default())
        }
    };
    Ok((0..call.rows).map(|row| bytes(numbers.get(row))).collect())
}

fn truncate(call: &Call<'_>) -> Result<ArrayRef> {
    let width = of_width(call)?;
    if *call.result == Type::String {
        let texts = Texts::of(call, 1)?;
        return build(call.rows, |row, out| {
            let s = texts.get(row);
            let end = super::character_steps::borders(s).nth(width as usize).unwrap_or(s.len());
            out.extend_from_slice(s.get(..end).unwrap_or(s));
            Ok(())
        });
    }
    let numbers = wide_vals(call, 1)?;
    let down = (0..call.rows).map(|row| numbers.get(row)).map(|n| n - n.rem_euclid(width));
    if call.result.is_decimal() {
        return super::num::decimal_array(down.collect(), call.result);
    }
    use super::num::Native;
    crate::with_native!(call.result, T => Ok(array(down.map(T::of_i128).collect::<Vec<T>>())))
}
