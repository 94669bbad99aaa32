//! Elementary functions of one or two Float64 values, rounding, and bits.
//!
//! Those from `pxfm` are correctly rounded, as ClickHouse's are and the C library's are not.

use super::arithmetic::{float_vals, pairwise};
use super::num::*;
use super::{Arg, Call, FUNCTION, Family, Function, bit_texts, wide};
use crate::with_native;
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type};
use std::sync::LazyLock;

const MATH: Function =
    Function { family: Family::Math, case_insensitive: true, arity: (1, 1), infer: float_type, ..FUNCTION };
const ROUND: Function =
    Function { family: Family::Rounding, case_insensitive: true, arity: (1, 2), infer: round_type, ..FUNCTION };
const BITS: Function = Function { family: Family::Bit, arity: (2, 2), ..FUNCTION };

macro_rules! math {
    ($name:literal, $aliases:expr, $doc:literal, $f:expr) => {
        Function {
            name: $name,
            aliases: $aliases,
            syntax: concat!($name, "(x)"),
            description: $doc,
            examples: &[concat!("SELECT ", $name, "(1)")],
            eval: |c| unary(c, $f),
            ..MATH
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    math!("exp", &[], "e to the power of x.", pxfm::f_exp),
    math!("exp2", &[], "2 to the power of x.", pxfm::f_exp2),
    math!("exp10", &[], "10 to the power of x.", exp10),
    math!("log", &["ln"], "Natural logarithm.", pxfm::f_log),
    math!("log2", &[], "Logarithm to base 2.", pxfm::f_log2),
    math!("log10", &[], "Logarithm to base 10.", pxfm::f_log10),
    math!("log1p", &[], "log(1 + x).", |x| one_nan(pxfm::f_log1p(x))),
    math!("sqrt", &[], "Square root.", f64::sqrt),
    math!("cbrt", &[], "Cube root.", f64::cbrt),
    math!("sin", &[], "Sine of radians.", pxfm::f_sin),
    math!("cos", &[], "Cosine of radians.", pxfm::f_cos),
    math!("tan", &[], "Tangent of radians.", |x| one_nan(x.tan())),
    math!("asin", &[], "Arc sine.", f64::asin),
    math!("acos", &[], "Arc cosine.", f64::acos),
    math!("atan", &[], "Arc tangent.", f64::atan),
    math!("sinh", &[], "Hyperbolic sine.", f64::sinh),
    math!("cosh", &[], "Hyperbolic cosine.", f64::cosh),
    math!("tanh", &[], "Hyperbolic tangent.", |x| 2.0 / (1.0 + pxfm::f_exp(-2.0 * x)) - 1.0),
    math!("degrees", &[], "Radians as degrees.", f64::to_degrees),
    math!("radians", &[], "Degrees as radians.", f64::to_radians),
    Function {
        name: "pow",
        aliases: &["power"],
        syntax: "pow(x, y)",
        description: "x to the power of y.",
        examples: &["SELECT pow(2, 3)"],
        arity: (2, 2),
        eval: |c| pairwise(c, f64::powf),
        ..MATH
    },
    Function {
        name: "atan2",
        syntax: "atan2(y, x)",
        description: "Angle of the point (x, y) in radians.",
        examples: &["SELECT atan2(1, 1)"],
        arity: (2, 2),
        eval: |c| pairwise(c, pxfm::f_atan2),
        ..MATH
    },
    Function {
        name: "hypot",
        syntax: "hypot(x, y)",
        description: "Length of the hypotenuse.",
        examples: &["SELECT hypot(3, 4)"],
        arity: (2, 2),
        eval: |c| pairwise(c, f64::hypot),
        ..MATH
    },
    Function {
        name: "pi",
        syntax: "pi()",
        description: "The number pi.",
        examples: &["SELECT pi()"],
        arity: (0, 0),
        eval: |c| Ok(array(vec![std::f64::consts::PI; c.rows])),
        ..MATH
    },
    Function {
        name: "e",
        syntax: "e()",
        description: "Euler's number.",
        examples: &["SELECT e()"],
        arity: (0, 0),
        case_insensitive: false,
        eval: |c| Ok(array(vec![std::f64::consts::E; c.rows])),
        ..MATH
    },
    Function {
        name: "sign",
        syntax: "sign(x)",
        description: "-1, 0 or 1.",
        examples: &["SELECT sign(-5)"],
        infer: |a| number_to(a, "sign", Type::Int8),
        eval: sign,
        ..MATH
    },
    Function {
        name: "isNaN",
        case_insensitive: false,
        syntax: "isNaN(x)",
        description: "Whether the value is NaN.",
        examples: &["SELECT isNaN(0/0)"],
        infer: |a| native_flag(a, "isNaN"),
        eval: |c| test(c, f64::is_nan),
        ..MATH
    },
    Function {
        name: "isFinite",
        case_insensitive: false,
        syntax: "isFinite(x)",
        description: "Whether the value is neither infinite nor NaN.",
        examples: &["SELECT isFinite(1/0)"],
        infer: |a| native_flag(a, "isFinite"),
        eval: |c| test(c, f64::is_finite),
        ..MATH
    },
    Function {
        name: "isInfinite",
        case_insensitive: false,
        syntax: "isInfinite(x)",
        description: "Whether the value is infinite.",
        examples: &["SELECT isInfinite(1/0)"],
        infer: |a| native_flag(a, "isInfinite"),
        eval: |c| test(c, f64::is_infinite),
        ..MATH
    },
    Function {
        name: "round",
        syntax: "round(x[, n])",
        description: "Rounds to n digits after the point; halves of floats go to the even digit.",
        examples: &["SELECT round(5.55, 1)"],
        eval: |c| round(c, Mode::Round),
        ..ROUND
    },
    Function {
        name: "roundBankers",
        case_insensitive: false,
        syntax: "roundBankers(x[, n])",
        description: "Rounds halves to the even digit.",
        examples: &["SELECT roundBankers(2.5)"],
        eval: |c| round(c, Mode::Bankers),
        ..ROUND
    },
    Function {
        name: "floor",
        syntax: "floor(x[, n])",
        description: "Largest rounded number that is not above x.",
        examples: &["SELECT floor(1.5)"],
        eval: |c| round(c, Mode::Floor),
        ..ROUND
    },
    Function {
        name: "ceil",
        aliases: &["ceiling"],
        syntax: "ceil(x[, n])",
        description: "Smallest rounded number that is not below x.",
        examples: &["SELECT ceil(1.5)"],
        eval: |c| round(c, Mode::Ceil),
        ..ROUND
    },
    Function {
        name: "trunc",
        aliases: &["truncate"],
        syntax: "trunc(x[, n])",
        description: "Rounds towards zero.",
        examples: &["SELECT trunc(-1.5)"],
        eval: |c| round(c, Mode::Trunc),
        ..ROUND
    },
    Function {
        name: "bitAnd",
        syntax: "bitAnd(a, b)",
        description: "Bits set in both.",
        examples: &["SELECT bitAnd(6, 3)"],
        infer: |a| bit_texts::pair_type(a).map_or_else(|| bits_type(a, "bitAnd"), Ok),
        eval: |c| bits(c, |a, b| a & b),
        ..BITS
    },
    Function {
        name: "bitOr",
        syntax: "bitOr(a, b)",
        description: "Bits set in either.",
        examples: &["SELECT bitOr(6, 3)"],
        infer: |a| bit_texts::pair_type(a).map_or_else(|| bits_type(a, "bitOr"), Ok),
        eval: |c| bits(c, |a, b| a | b),
        ..BITS
    },
    Function {
        name: "bitXor",
        syntax: "bitXor(a, b)",
        description: "Bits set in one of the two.",
        examples: &["SELECT bitXor(6, 3)"],
        infer: |a| bit_texts::pair_type(a).map_or_else(|| bits_type(a, "bitXor"), Ok),
        eval: |c| bits(c, |a, b| a ^ b),
        ..BITS
    },
    Function {
        name: "bitShiftLeft",
        syntax: "bitShiftLeft(a, n)",
        description: "Bits moved towards the high end, in the width of a.",
        examples: &["SELECT bitShiftLeft(1, 3)"],
        infer: |a| bit_texts::own_type(a).map_or_else(|| shift_type(a, "bitShiftLeft"), Ok),
        eval: |c| shift(c, true),
        ..BITS
    },
    Function {
        name: "bitShiftRight",
        syntax: "bitShiftRight(a, n)",
        description: "Bits moved towards the low end.",
        examples: &["SELECT bitShiftRight(8, 3)"],
        infer: |a| bit_texts::own_type(a).map_or_else(|| shift_type(a, "bitShiftRight"), Ok),
        eval: |c| shift(c, false),
        ..BITS
    },
    Function {
        name: "bitNot",
        syntax: "bitNot(a)",
        description: "Bits turned over, in the width of a.",
        examples: &["SELECT bitNot(1)"],
        arity: (1, 1),
        injective: true,
        infer: |a| match a[0].ty {
            Type::Float32 => Ok(Type::Int32),
            Type::Float64 => Ok(Type::Int64),
            _ => bit_texts::own_type(a).map_or_else(|| shift_type(a, "bitNot"), Ok),
        },
        eval: bit_not,
        ..BITS
    },
    Function {
        name: "bitCount",
        syntax: "bitCount(a)",
        description: "Number of set bits.",
        examples: &["SELECT bitCount(7)"],
        arity: (1, 1),
        infer: bit_count_type,
        eval: bit_count,
        ..BITS
    },
    Function {
        name: "bitTest",
        syntax: "bitTest(a, n)",
        description: "Bit n of a.",
        examples: &["SELECT bitTest(4, 2)"],
        infer: |a| shift_type(a, "bitTest").map(|_| Type::UInt8),
        eval: bit_test,
        ..BITS
    },
];

fn float_type(args: &[Arg]) -> Result<Type> {
    let one = args.len() == 1;
    match args.iter().find(|a| !(a.ty.is_number() || a.ty.is_decimal() || one && a.ty.is_wide())) {
        Some(arg) => Err(Error::new(
            Code::IllegalTypeOfArgument,
            format!("Illegal type {} of argument of a function of numbers", arg.ty),
        )),
        None => Ok(Type::Float64),
    }
}

fn number_to(args: &[Arg], name: &str, ty: Type) -> Result<Type> {
    let own = &args[0].ty;
    let fine = own.is_number() || own.is_decimal() || name == "sign" && own.is_wide();
    if fine { Ok(ty) } else { Err(illegal(own, name)) }
}

pub(super) fn unary(call: &Call<'_>, f: impl Fn(f64) -> f64) -> Result<ArrayRef> {
    Ok(array(float_vals(call, 0)?.each(call.rows, f)))
}

fn sign(call: &Call<'_>) -> Result<ArrayRef> {
    let x = if wide::takes_part(call) { float_vals(call, 0)? } else { vals::<f64>(call, 0)? };
    Ok(array(x.each(call.rows, |x| i8::from(x != 0.0) - 2 * i8::from(x < 0.0))))
}

fn test(call: &Call<'_>, f: impl Fn(f64) -> bool) -> Result<ArrayRef> {
    let x = vals::<f64>(call, 0)?;
    Ok(flags(x.each(call.rows, f)))
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Mode {
    Round,
    Bankers,
    Floor,
    Ceil,
    Trunc,
}

fn round_type(args: &[Arg]) -> Result<Type> {
    let ty = &args[0].ty;
    if !ty.is_number() && !ty.is_decimal() && !ty.is_wide() {
        return Err(illegal(ty, "round"));
    }
    if let Some(arg) = args.get(1)
        && !arg.ty.is_integer()
    {
        return Err(illegal(&arg.ty, "round"));
    }
    if *ty == Type::Bool && args.len() > 1 {
        return Err(Error::unsupported("rounding Bool to a number of digits"));
    }
    Ok(ty.clone())
}

const I32_MAX: i128 = i32::MAX as i128;
const I64_MAX: i128 = i64::MAX as i128;

fn round(call: &Call<'_>, mode: Mode) -> Result<ArrayRef> {
    let digits = if call.args.len() > 1 { vals::<i64>(call, 1)? } else { Vals::One(0) };
    for i in 0..if digits.is_const() { 1 } else { call.rows } {
        if digits.get(i).unsigned_abs() > 32_767 {
            return Err(Error::new(Code::ArgumentOutOfBound, "Scale argument for rounding function is too large"));
        }
    }
    if wide::takes_part(call) {
        return wide::round(call, &digits, mode);
    }
    if call.result.is_float() {
        let x = vals::<f64>(call, 0)?;
        let single = *call.result == Type::Float32;
        let values = zip(&x, &digits, call.rows, |x, n| {
            if single { f64::from(round_float(x as f32, n as i32, mode)) } else { round_double(x, n as i32, mode) }
        });
        return with_native!(call.result, T => Ok(array(values.into_iter().map(T::of_f64).collect::<Vec<T>>())));
    }
    let scale = i64::from(call.types[0].scale().unwrap_or(0));
    let x = wide_vals(call, 0)?;
    if let Some(shape) = int_shape(call.result) {
        let values = zip(&x, &digits, call.rows, |x, n| round_integer(x, n, mode, shape));
        return with_native!(call.result, T => Ok(array(values.into_iter().map(T::of_i128).collect::<Vec<T>>())));
    }
    let greatest = match call.result.decimal_digits() {
        Some((0..=9, _)) => I32_MAX,
        Some((10..=18, _)) => I64_MAX,
        _ => i128::MAX,
    };
    let values = zip(&x, &digits, call.rows, |x, n| {
        let drop = scale - n;
        // In ClickHouse the difference has 16 bits.
        if drop <= 0 || drop > i64::from(i16::MAX) {
            return x;
        }
        let unit = u32::try_from(drop).ok().and_then(|n| 10i128.checked_pow(n)).filter(|unit| *unit <= greatest);
        // A unit that the type does not hold is its greatest number, and the step to it wraps.
        let Some(unit) = unit else {
            let moved = match mode {
                Mode::Ceil if x > 0 => x.wrapping_add(greatest - 1),
                Mode::Floor if x < 0 => x.wrapping_sub(greatest - 1),
                _ => return 0,
            };
            return match greatest {
                I32_MAX => i128::from(moved as i32),
                I64_MAX => i128::from(moved as i64),
                _ => moved,
            } / greatest
                * greatest;
        };
        let (low, rest) = (x.div_euclid(unit), x.rem_euclid(unit));
        // Decimals round halves away from zero; bankers' rounding to the even digit.
        let up = match mode {
            Mode::Floor => false,
            Mode::Ceil => rest != 0,
            Mode::Trunc => x < 0 && rest != 0,
            Mode::Round => rest > unit / 2 || (rest == unit / 2 && x > 0),
            Mode::Bankers => rest > unit / 2 || (rest == unit / 2 && low % 2 != 0),
        };
        (low + i128::from(up)) * unit
    });
    decimal_array(values, call.result)
}

/// As ClickHouse: the exact power of the whole part, times that of the fraction.
fn exp10(x: f64) -> f64 {
    const LEAST: i32 = -324;
    const MOST: i32 = 309;
    static POWERS: LazyLock<Vec<f64>> =
        LazyLock::new(|| (LEAST..=MOST).map(|n| format!("1e{n}").parse().unwrap_or(f64::NAN)).collect());
    let x = x.clamp(LEAST.into(), MOST.into());
    one_nan(pxfm::f_exp2(std::f64::consts::LOG2_10 * x.fract()) * POWERS[(x as i32 - LEAST) as usize])
}

/// A power of ten for integers: beyond 64 bits it is the greatest number of these.
pub(super) fn greatest_power(digits: i64) -> u64 {
    u32::try_from(digits).ok().and_then(|n| 10u64.checked_pow(n)).unwrap_or(u64::MAX)
}

/// An integer of a shape (signed, bytes), rounded as ClickHouse's `IntegerRoundingComputation` does it: steps wrap in the type's
/// own width, those of 8 and 16 bits in 32 until the end.
fn round_integer(x: i128, digits: i64, mode: Mode, (signed, bytes): (bool, u8)) -> i128 {
    if digits >= 0 {
        return x;
    }
    let bits = u32::from(bytes) * 8;
    let most = (1i128 << (bits - u32::from(signed))) - 1;
    let unit = i128::from(greatest_power(-digits));
    if unit > most {
        return 0;
    }
    let own = |v: i128| {
        let low = v & ((1 << bits) - 1);
        if low > most { low - (1 << bits) } else { low }
    };
    let step = |v: i128| if bits < 32 { v } else { own(v) };
    match mode {
        Mode::Trunc => x / unit * unit,
        Mode::Floor => (if x < 0 { own(x - (unit - 1)) } else { x }) / unit * unit,
        Mode::Ceil => (if x >= 0 { own(x + (unit - 1)) } else { x }) / unit * unit,
        Mode::Round | Mode::Bankers => {
            let x = if x < 0 { own(x - unit) } else { x };
            let moved = step(x + unit / 2);
            let quotient = moved / unit;
            // In Int8 alone ClickHouse does not see a half whose step leaves the type.
            let is_half = quotient * unit == moved && !(signed && bits == 8 && moved > most);
            if mode == Mode::Bankers && is_half {
                ((quotient + i128::from(x < 0)) & !1) * unit
            } else {
                quotient * unit
            }
        }
    }
}

fn whole(x: f64, mode: Mode) -> f64 {
    match mode {
        Mode::Round | Mode::Bankers => x.round_ties_even(),
        Mode::Floor => x.floor(),
        Mode::Ceil => x.ceil(),
        Mode::Trunc => x.trunc(),
    }
}

/// As ClickHouse: scale by a power of ten, round, scale back. Powers are integers of 64 bits: beyond them stands the greatest of these.
fn round_double(x: f64, digits: i32, mode: Mode) -> f64 {
    if digits == 0 || !x.is_finite() {
        return whole(x, mode);
    }
    let power = power_of_ten(digits) as f64;
    if digits > 0 { whole(x * power, mode) / power } else { whole(x / power, mode) * power }
}

fn round_float(x: f32, digits: i32, mode: Mode) -> f32 {
    if digits == 0 || !x.is_finite() {
        return whole(f64::from(x), mode) as f32;
    }
    let power = power_of_ten(digits) as f32;
    if digits > 0 {
        whole(f64::from(x * power), mode) as f32 / power
    } else {
        whole(f64::from(x / power), mode) as f32 * power
    }
}

fn power_of_ten(digits: i32) -> u64 {
    10u64.checked_pow(digits.unsigned_abs()).unwrap_or(u64::MAX)
}

/// UInt8 for a number that is no decimal and no wider than 64 bits.
fn native_flag(args: &[Arg], name: &str) -> Result<Type> {
    if args[0].ty.is_number() { Ok(Type::UInt8) } else { Err(illegal(&args[0].ty, name)) }
}

pub(super) fn bits_type(args: &[Arg], name: &str) -> Result<Type> {
    let (a, b) = (&args[0].ty, &args[1].ty);
    match (wide::shape(a), wide::shape(b)) {
        (Some((sa, na)), Some((sb, nb))) => Ok(wide::integer(sa || sb, na.max(nb))),
        _ => Err(illegal_pair(a, b, name)),
    }
}

fn bits(call: &Call<'_>, f: impl Fn(u64, u64) -> u64) -> Result<ArrayRef> {
    if call.types[0].is_string() {
        return bit_texts::each(call, f);
    }
    if wide::takes_part(call) {
        return wide::bits(call, f);
    }
    let (x, y) = (vals::<u64>(call, 0)?, vals::<u64>(call, 1)?);
    let values = zip(&x, &y, call.rows, f);
    with_native!(call.result, T => Ok(array(values.into_iter().map(T::of_u64).collect::<Vec<T>>())))
}

fn shift_type(args: &[Arg], name: &str) -> Result<Type> {
    if args.iter().any(|a| a.ty.is_wide_integer()) && name != "bitTest" {
        return wide::shift_type(args, name);
    }
    match args.iter().find(|a| !a.ty.is_integer()) {
        Some(arg) => Err(illegal(&arg.ty, name)),
        // The result is as wide as the wider argument.
        None if name.starts_with("bitShift") => bits_type(args, name),
        None => int_shape(&args[0].ty).map(|(s, n)| int_of(s, n)).ok_or_else(|| illegal(&args[0].ty, name)),
    }
}

fn shift(call: &Call<'_>, left: bool) -> Result<ArrayRef> {
    if call.types[0].is_string() {
        return bit_texts::shift(call, left);
    }
    if wide::takes_part(call) {
        return wide::shift(call, left);
    }
    let width = int_shape(&call.types[0]).map_or(64, |(_, n)| i128::from(n) * 8);
    // The number gets the result's type first: by a signed count its highest bit may become a sign.
    let unused = match int_shape(call.result) {
        Some((true, bytes)) => 128 - u32::from(bytes) * 8,
        _ => 0,
    };
    let (x, n) = (wide_vals(call, 0)?, wide_vals(call, 1)?);
    let values = try_zip(&x, &n, call.rows, |x, n| {
        if n < 0 {
            let text = "The number of shift positions needs to be a non-negative value";
            return Err(Error::new(Code::ArgumentOutOfBound, text));
        }
        if n >= width {
            return Ok(0);
        }
        Ok(if left { x.wrapping_shl(n as u32) } else { (x << unused) >> unused >> n })
    })?;
    with_native!(call.result, T => Ok(array(values.into_iter().map(T::of_i128).collect::<Vec<T>>())))
}

fn bit_not(call: &Call<'_>) -> Result<ArrayRef> {
    if call.types[0].is_string() {
        return bit_texts::each(call, |x, _| !x);
    }
    if wide::takes_part(call) {
        return wide::bits(call, |x, _| !x);
    }
    // A float is made an integer of the result's width first.
    if call.types[0] == Type::Float32 {
        return Ok(array(vals::<i32>(call, 0)?.each(call.rows, |x| !x)));
    }
    let x = vals::<i64>(call, 0)?;
    with_native!(call.result, T => Ok(array(x.each(call.rows, |x| T::of_i64(!x)))))
}

fn bit_count_type(args: &[Arg]) -> Result<Type> {
    match wide::shape(&args[0].ty) {
        Some((_, 32)) => Ok(Type::UInt16),
        Some(_) => Ok(Type::UInt8),
        None if args[0].ty.is_float() => Ok(Type::UInt8),
        None if args[0].ty == Type::String => Ok(Type::UInt64),
        None if args[0].ty.is_string() => Ok(Type::UInt16),
        None => Err(illegal(&args[0].ty, "bitCount")),
    }
}

fn bit_count(call: &Call<'_>) -> Result<ArrayRef> {
    if call.types[0].is_string() {
        return bit_texts::count(call);
    }
    if wide::takes_part(call) {
        return wide::bit_count(call);
    }
    if call.types[0].is_float() {
        let bits = |x: f64| match call.types[0] {
            Type::Float32 => (x as f32).to_bits().count_ones(),
            _ => x.to_bits().count_ones(),
        };
        return Ok(array(vals::<f64>(call, 0)?.each(call.rows, |x| bits(x) as u8)));
    }
    let bits = int_shape(&call.types[0]).map_or(64, |(_, n)| u32::from(n) * 8);
    let x = vals::<u64>(call, 0)?;
    let mask = if bits == 64 { u64::MAX } else { (1 << bits) - 1 };
    Ok(array(x.each(call.rows, |x| (x & mask).count_ones() as u8)))
}

fn bit_test(call: &Call<'_>) -> Result<ArrayRef> {
    let width = int_shape(&call.types[0]).map_or(64, |(_, n)| i64::from(n) * 8);
    let (x, n) = (vals::<u64>(call, 0)?, vals::<i64>(call, 1)?);
    let values = try_zip(&x, &n, call.rows, |x, n| {
        if !(0..width).contains(&n) {
            return Err(Error::new(Code::ParameterOutOfBound, format!("The bit number {n} is out of bounds")));
        }
        Ok((x >> n & 1) as u8)
    })?;
    Ok(array(values))
}
