//! Bits turned around, tested together, listed, and taken out of texts; powers as whole numbers; inverse hyperbolic functions.

use super::array::lists;
use super::math::{bits_type, unary};
use super::num::*;
use super::text::{Texts, build, want_string};
use super::{Arg, Call, FUNCTION, Family, Function, wide};
use crate::with_native;
use arrow::array::ArrayRef;
use arrow::datatypes::i256;
use olly_types::{Code, Error, Result, Type};

const BITS: Function = Function { family: Family::Bit, arity: (2, 2), ..FUNCTION };
const MATH: Function = Function { family: Family::Math, arity: (1, 1), ..FUNCTION };

macro_rules! inverse {
    ($name:literal, $doc:literal, $f:expr) => {
        Function {
            name: $name,
            syntax: concat!($name, "(x)"),
            description: $doc,
            examples: &[concat!("SELECT ", $name, "(1)")],
            infer: |a| number(a, $name).map(|()| Type::Float64),
            eval: |c| unary(c, $f),
            ..MATH
        }
    };
}
macro_rules! power {
    ($name:literal, $base:literal) => {
        Function {
            name: $name,
            syntax: concat!($name, "(n)"),
            description: concat!(
                $base,
                " to the power of n as UInt64: 0 below 1, the largest number where it does not fit."
            ),
            examples: &[concat!("SELECT ", $name, "(3)")],
            infer: |a| if a[0].ty.is_number() { Ok(Type::UInt64) } else { Err(illegal(&a[0].ty, $name)) },
            eval: |c| {
                let power = |n: u32| u64::checked_pow($base, n).unwrap_or(u64::MAX);
                // ClickHouse reads whole powers of ten in 32 bits.
                if $base == 10 && c.types[0].is_integer() {
                    let whole = |n: i64| u32::try_from(n as i32).map_or(0, power);
                    return Ok(array(natives::<i64>(&c.array(0)?)?.into_iter().map(whole).collect::<Vec<u64>>()));
                }
                let float = |n: f64| {
                    if n.is_nan() {
                        return Err(Error::new(Code::BadArguments, concat!($name, " must not be called with nan")));
                    }
                    Ok(if n < 0.0 { 0 } else { power(n as u32) })
                };
                Ok(array(natives::<f64>(&c.array(0)?)?.into_iter().map(float).collect::<Result<Vec<u64>>>()?))
            },
            ..MATH
        }
    };
}
macro_rules! tests {
    ($name:literal, $doc:literal, $f:expr) => {
        Function {
            name: $name,
            arity: (2, usize::MAX),
            tells_too_few: true,
            syntax: concat!($name, "(n, position, …)"),
            description: $doc,
            examples: &[concat!("SELECT ", $name, "(43, 0, 1)")],
            infer: |a| match a
                .iter()
                .enumerate()
                .find(|(i, a)| !a.ty.is_integer() || *i > 0 && a.ty.is_signed_integer())
            {
                Some((_, other)) => Err(illegal(&other.ty, $name)),
                None => Ok(Type::UInt8),
            },
            eval: |c| test(c, $f),
            ..BITS
        }
    };
}

/// Beside the square of so much, 1 is nothing. The ranges and formulas of these functions are fdlibm's, and give ClickHouse's digits.
const HUGE: f64 = (1 << 28) as f64;

fn asinh(x: f64) -> f64 {
    let size = match x.abs() {
        y if y < 1.0 / HUGE => y,
        y if y > HUGE => y.ln() + std::f64::consts::LN_2,
        y if y > 2.0 => (2.0 * y + 1.0 / ((y * y + 1.0).sqrt() + y)).ln(),
        y => (y + y * y / (1.0 + (1.0 + y * y).sqrt())).ln_1p(),
    };
    size.copysign(x)
}

fn acosh(x: f64) -> f64 {
    match x - 1.0 {
        // ClickHouse has the NaN with a sign, which JSON shows.
        ..0.0 => -f64::NAN,
        _ if x >= HUGE => x.ln() + std::f64::consts::LN_2,
        _ if x > 2.0 => (2.0 * x - 1.0 / (x + (x * x - 1.0).sqrt())).ln(),
        t => (t + (2.0 * t + t * t).sqrt()).ln_1p(),
    }
}

/// As `f64::atanh`, right to the last digit for small values too.
fn atanh(x: f64) -> f64 {
    let y = x.abs();
    if y > 1.0 {
        return -f64::NAN;
    }
    let twice = if y < 0.5 { 2.0 * y + 2.0 * y * y / (1.0 - y) } else { 2.0 * (y / (1.0 - y)) };
    (0.5 * twice.ln_1p()).copysign(x)
}

pub const FUNCTIONS: &[Function] = &[
    inverse!("asinh", "Inverse hyperbolic sine.", asinh),
    inverse!("acosh", "Inverse hyperbolic cosine.", acosh),
    inverse!("atanh", "Inverse hyperbolic tangent.", atanh),
    inverse!("sigmoid", "1 / (1 + e^-x).", |x| 1.0 / (1.0 + pxfm::f_exp(-x))),
    power!("intExp2", 2),
    power!("intExp10", 10),
    tests!("bitTestAll", "Whether all bits at the positions are set.", |n, mask| n & mask == mask),
    tests!("bitTestAny", "Whether any bit at the positions is set.", |n, mask| n & mask != 0),
    Function {
        name: "bitRotateLeft",
        syntax: "bitRotateLeft(a, n)",
        description: "Bits moved towards the high end and around, in the width of the result.",
        examples: &["SELECT bitRotateLeft(99, 2)"],
        infer: |a| bits_type(a, "bitRotateLeft"),
        eval: |c| rotate(c, true),
        ..BITS
    },
    Function {
        name: "bitRotateRight",
        syntax: "bitRotateRight(a, n)",
        description: "Bits moved towards the low end and around, in the width of the result.",
        examples: &["SELECT bitRotateRight(99, 2)"],
        infer: |a| bits_type(a, "bitRotateRight"),
        eval: |c| rotate(c, false),
        ..BITS
    },
    Function {
        name: "bitPositionsToArray",
        arity: (1, 1),
        syntax: "bitPositionsToArray(n)",
        description: "Positions of the set bits.",
        examples: &["SELECT bitPositionsToArray(11)"],
        infer: |a| whole(a, "bitPositionsToArray").map(|()| Type::array(Type::UInt64)),
        eval: |c| {
            let (counts, positions) = set_bits(c)?;
            lists(c.result, counts, array(positions))
        },
        ..BITS
    },
    Function {
        name: "bitmaskToArray",
        arity: (1, 1),
        syntax: "bitmaskToArray(n)",
        description: "The powers of two that add up to the number.",
        examples: &["SELECT bitmaskToArray(50)"],
        infer: |a| whole(a, "bitmaskToArray").map(|()| Type::array(a[0].ty.clone())),
        eval: |c| {
            let (counts, positions) = set_bits(c)?;
            let powers = wide::column(positions.into_iter().map(|p| i256::ONE << p as u8).collect(), &c.types[0])?;
            lists(c.result, counts, powers)
        },
        ..BITS
    },
    Function {
        name: "bitmaskToList",
        arity: (1, 1),
        syntax: "bitmaskToList(n)",
        description: "The powers of two that add up to the number, with commas between them.",
        examples: &["SELECT bitmaskToList(50)"],
        infer: |a| whole(a, "bitmaskToList").map(|()| Type::String),
        eval: |c| {
            let (signed, bytes) = wide::shape(&c.types[0]).unwrap_or((false, 8));
            let highest = u64::from(bytes) * 8 - 1;
            let (counts, positions) = set_bits(c)?;
            let mut rest = positions.as_slice();
            build(c.rows, |row, out| {
                let (own, behind) = rest.split_at(counts.get(row).copied().unwrap_or(0));
                rest = behind;
                for (i, p) in own.iter().enumerate() {
                    out.extend_from_slice(if i > 0 { b"," } else { b"" });
                    out.extend_from_slice(if signed && *p == highest { b"-" } else { b"" });
                    match *p {
                        ..127 => olly_types::text::write_int(1 << p, out),
                        // The last of 256 bits is a sign to its type.
                        _ => out
                            .extend_from_slice((i256::ONE << *p as u8).to_string().trim_start_matches('-').as_bytes()),
                    }
                }
                Ok(())
            })
        },
        ..BITS
    },
    Function {
        name: "bitSlice",
        arity: (2, 3),
        syntax: "bitSlice(s, offset[, length])",
        description: "Bits of a text from the offset on, as substring takes bytes; zeroes fill up the last byte.",
        examples: &["SELECT bin(bitSlice('Hello', 3, 7))"],
        infer: |a| {
            want_string(&a[0].ty, "bitSlice")?;
            match a.iter().skip(1).find(|a| !a.ty.is_number()) {
                Some(other) => Err(illegal(&other.ty, "bitSlice")),
                None => Ok(Type::String),
            }
        },
        eval: slice,
        ..BITS
    },
    Function {
        name: "byteSwap",
        arity: (1, 1),
        syntax: "byteSwap(n)",
        description: "The bytes of a whole number in reverse order.",
        examples: &["SELECT byteSwap(3351772109)"],
        infer: |a| match &a[0].ty {
            t if t.is_float() => Err(Error::unsupported(format!("byteSwap of {t}"))),
            _ => whole(a, "byteSwap").map(|()| a[0].ty.clone()),
        },
        eval: |c| {
            if wide::takes_part(c) {
                return wide::byte_swap(c);
            }
            let bytes = int_shape(&c.types[0]).map_or(8, |(_, n)| u32::from(n));
            let swapped = natives::<u64>(&c.array(0)?)?.into_iter().map(|n| n.swap_bytes() >> (64 - 8 * bytes));
            with_native!(c.result, T => Ok(array(swapped.map(T::of_u64).collect::<Vec<T>>())))
        },
        ..BITS
    },
];

fn number(args: &[Arg], name: &str) -> Result<()> {
    let ty = &args[0].ty;
    if ty.is_number() || ty.is_decimal() { Ok(()) } else { Err(illegal(ty, name)) }
}

fn whole(args: &[Arg], name: &str) -> Result<()> {
    let ty = &args[0].ty;
    if wide::is_integer(ty) && *ty != Type::Bool { Ok(()) } else { Err(illegal(ty, name)) }
}

/// Bits of a type's numbers, and those of one as they stand in 64.
fn width(ty: &Type) -> u32 {
    int_shape(ty).map_or(64, |(_, bytes)| u32::from(bytes) * 8)
}

fn own_bits(n: u64, width: u32) -> u64 {
    n & u64::MAX >> (64 - width)
}

fn test(call: &Call<'_>, f: impl Fn(u64, u64) -> bool) -> Result<ArrayRef> {
    let bits = width(&call.types[0]);
    let numbers = vals::<u64>(call, 0)?;
    let positions = (1..call.args.len()).map(|i| vals::<u64>(call, i)).collect::<Result<Vec<_>>>()?;
    let row = |r| {
        let mut mask = 0u64;
        for p in &positions {
            let p = p.get(r);
            if p >= u64::from(bits) {
                let text = format!("The bit position argument {p} is out of bounds for number");
                return Err(Error::new(Code::ParameterOutOfBound, text));
            }
            mask |= 1 << p;
        }
        Ok(f(numbers.get(r), mask))
    };
    Ok(flags((0..call.rows).map(row).collect::<Result<_>>()?))
}

fn rotate(call: &Call<'_>, left: bool) -> Result<ArrayRef> {
    let bits = width(call.result);
    let (numbers, places) = (vals::<u64>(call, 0)?, vals::<i64>(call, 1)?);
    let row = |n: u64, places: i64| {
        let by = places.rem_euclid(i64::from(bits)) as u32;
        let by = if left { by } else { (bits - by) % bits };
        let n = own_bits(n, bits);
        if by == 0 { n } else { own_bits(n << by | n >> (bits - by), bits) }
    };
    let values = zip(&numbers, &places, call.rows, row);
    with_native!(call.result, T => Ok(array(values.into_iter().map(T::of_u64).collect::<Vec<T>>())))
}

fn slice(call: &Call<'_>) -> Result<ArrayRef> {
    let (texts, offsets) = (Texts::of(call, 0)?, vals::<i64>(call, 1)?);
    let lengths = if call.args.len() > 2 { Some(vals::<i64>(call, 2)?) } else { None };
    build(call.rows, |row, out| {
        let (s, offset) = (texts.get(row), offsets.get(row));
        let length = lengths.as_ref().map(|l| l.get(row));
        if offset == 0 || length == Some(0) {
            return Ok(());
        }
        let all = s.len() as i64 * 8;
        let from = if offset > 0 { offset - 1 } else { all.saturating_add(offset) };
        let to = match length {
            None => all,
            Some(n) if n > 0 => from.saturating_add(n).min(all),
            Some(n) => all.saturating_add(n),
        };
        let from = from.max(0);
        let bit = |at: i64| s.get((at / 8) as usize).map_or(0, |b| b >> (7 - at % 8) & 1);
        let byte = |start: i64| (start..start + 8).fold(0, |n, at| n << 1 | if at < to { bit(at) } else { 0 });
        let mut at = from;
        while at < to {
            out.push(byte(at));
            at += 8;
        }
        Ok(())
    })
}

/// How many bits each row's number has set, and their positions.
fn set_bits(call: &Call<'_>) -> Result<(Vec<usize>, Vec<u64>)> {
    let bits = wide::shape(&call.types[0]).map_or(64, |(_, bytes)| u64::from(bytes) * 8);
    let (mut counts, mut positions) = (Vec::with_capacity(call.rows), Vec::new());
    for n in wide::numbers(&call.array(0)?, &call.types[0])? {
        let (bytes, before) = (n.to_le_bytes(), positions.len());
        positions.extend((0..bits).filter(|p| bytes[*p as usize / 8] >> (p % 8) & 1 == 1));
        counts.push(positions.len() - before);
    }
    Ok((counts, positions))
}
