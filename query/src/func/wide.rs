//! Arithmetic and comparisons in which an integer of 128 or 256 bits or a decimal of more than 38 digits takes part (source:
//! ClickHouse `src/Functions/FunctionBinaryArithmetic.h`, `base/base/wide_integer_impl.h`; checked against chDB 26.9). The
//! types of results are those of all numbers: `arithmetic`, `decimal`.
//!
//! Invariant: values are 256 bits in two's complement and cut to the result's width at the end, which is right for sums and
//! products of every type. Quotients and orders look at signs: an UInt256 above 2^255 is no negative number.

use super::arithmetic::{ended, float_vals, least_division, zero_division};
use super::math::{Mode, greatest_power};
use super::num::*;
use super::wide_cast::{from_float, from_float32};
use super::{Arg, Call, long_double};
use crate::with_native;
use arrow::array::{Array, ArrayRef, AsArray, BooleanArray, FixedSizeBinaryArray};
use arrow::datatypes::i256;
use olly_types::ty::Wide;
use olly_types::{Code, Error, Result, Type};
use std::cmp::Ordering;
use std::sync::Arc;

/// Whether a wide number is among the arguments or is the result of a call.
pub(super) fn takes_part(call: &Call<'_>) -> bool {
    call.result.is_wide() || call.types.iter().any(Type::is_wide)
}

/// Whether a type is an integer or a float of any width (Bool too, no decimal).
pub(crate) fn is_number(ty: &Type) -> bool {
    ty.is_number() || ty.is_wide_integer()
}

/// Whether a type is an integer of any width (Bool too).
pub(super) fn is_integer(ty: &Type) -> bool {
    shape(ty).is_some()
}

/// The (signedness, bytes) of an integer of any width; Bool is UInt8.
pub fn shape(ty: &Type) -> Option<(bool, u8)> {
    match ty {
        Type::Wide(w) if w.is_integer() => Some((w.is_signed(), w.bytes() as u8)),
        t => int_shape(t),
    }
}

/// The integer type of a shape.
pub fn integer(signed: bool, bytes: u8) -> Type {
    match (signed, bytes) {
        (true, 16) => Type::Wide(Wide::Int128),
        (false, 16) => Type::Wide(Wide::UInt128),
        (true, 17..) => Type::Wide(Wide::Int256),
        (false, 17..) => Type::Wide(Wide::UInt256),
        _ => int_of(signed, bytes),
    }
}

/// The values of an exact number's column: of a decimal its digits, of a date or time its carrier's.
pub fn numbers(array: &ArrayRef, ty: &Type) -> Result<Vec<i256>> {
    let Type::Wide(w) = ty else { return Ok(wides(array)?.into_iter().map(i256::from_i128).collect()) };
    let a = array.as_fixed_size_binary_opt().ok_or_else(|| not_of(array.data_type(), "a wide number"))?;
    Ok((0..a.len()).map(|i| w.get(a.value(i))).collect())
}

/// A column of numbers, cut to the type's width. What a decimal of up to 38 digits does not hold is error 407.
pub fn column(values: Vec<i256>, ty: &Type) -> Result<ArrayRef> {
    match ty {
        Type::Wide(w) => {
            let mut bytes = Vec::with_capacity(values.len() * w.bytes());
            values.into_iter().for_each(|n| w.put(n, &mut bytes));
            let array = FixedSizeBinaryArray::try_new(w.bytes() as i32, bytes.into(), None);
            Ok(Arc::new(array.map_err(crate::expr::internal)?))
        }
        Type::Decimal(..) => {
            decimal_array(values.into_iter().map(|n| n.to_i128().ok_or_else(overflow)).collect::<Result<_>>()?, ty)
        }
        _ => with_native!(ty, T => Ok(array(values.into_iter().map(|n| T::of_i128(n.as_i128())).collect::<Vec<T>>()))),
    }
}

/// 10 to a power, modulo 2^256.
pub(super) fn power(digits: u32) -> i256 {
    i256::from_i128(10).wrapping_pow(digits)
}

pub(super) fn argument(call: &Call<'_>, i: usize) -> Result<Vals<i256>> {
    read(call, i, |a| numbers(a, &call.types[i]))
}

/// A number cut to so many bytes.
fn cut(n: i256, signed: bool, bytes: u8) -> i256 {
    let unused = (32 - bytes.min(32)) * 8;
    if unused == 0 {
        return n;
    }
    let high = n << unused;
    if signed { high >> unused } else { (high >> unused) & (i256::MAX >> (unused - 1)) }
}

/// Argument `i` beside a decimal: an integer is cut to the width of the result first, as ClickHouse does it.
fn beside_decimal(call: &Call<'_>, i: usize) -> Result<Vals<i256>> {
    let bytes = match call.result.decimal_digits() {
        Some((0..=9, _)) => 4,
        Some((10..=18, _)) => 8,
        Some((19..=38, _)) => 16,
        _ => 32,
    };
    let values = argument(call, i)?;
    Ok(if call.types[i].is_wide_integer() { values.map(|n| cut(n, true, bytes)) } else { values })
}

/// [`beside_decimal`], raised to a scale.
fn scaled(call: &Call<'_>, i: usize, scale: u8) -> Result<Vals<i256>> {
    let own = call.types[i].decimal_digits().map_or(0, |(_, s)| s);
    let factor = power(u32::from(scale.saturating_sub(own)));
    Ok(beside_decimal(call, i)?.map(|n| n.wrapping_mul(factor)))
}

pub(super) fn sum(call: &Call<'_>, sign: i8) -> Result<ArrayRef> {
    let (x, y) = match call.result.decimal_digits() {
        Some((_, scale)) => (scaled(call, 0, scale)?, scaled(call, 1, scale)?),
        None => (argument(call, 0)?, argument(call, 1)?),
    };
    let add = |x: i256, y: i256| if sign > 0 { x.wrapping_add(y) } else { x.wrapping_sub(y) };
    column(zip(&x, &y, call.rows, add), call.result)
}

pub(super) fn product(call: &Call<'_>) -> Result<ArrayRef> {
    column(zip(&beside_decimal(call, 0)?, &beside_decimal(call, 1)?, call.rows, i256::wrapping_mul), call.result)
}

/// The quotient of two numbers one of which is a decimal, as a decimal.
pub(super) fn quotient(call: &Call<'_>, scale: u8) -> Result<ArrayRef> {
    let own = |i: usize| call.types[i].decimal_digits().map_or(0, |(_, s)| u32::from(s));
    let factor = power((u32::from(scale) + own(1)).saturating_sub(own(0)));
    let (x, y) = (beside_decimal(call, 0)?, beside_decimal(call, 1)?);
    let values = try_zip(&x, &y, call.rows, |x, y| {
        let raised = x.wrapping_mul(factor);
        if y == i256::ZERO {
            return Err(zero_division());
        }
        if !call.result.is_wide() && raised.to_i128().is_none() {
            return Err(overflow());
        }
        Ok(raised.wrapping_div(y))
    })?;
    column(values, call.result)
}

/// Order of numbers without a sign.
pub(crate) fn unsigned(a: i256, b: i256) -> Ordering {
    let parts = |n: i256| {
        let (low, high) = n.to_parts();
        (high as u128, low)
    };
    parts(a).cmp(&parts(b))
}

/// Quotient and remainder of numbers without a sign; `b` is not 0.
fn divided(a: i256, b: i256) -> (i256, i256) {
    if b.is_negative() {
        // At least half of all that there is: once or not at all.
        return if unsigned(a, b).is_lt() { (i256::ZERO, a) } else { (i256::ONE, a.wrapping_sub(b)) };
    }
    if !a.is_negative() {
        return (a.wrapping_div(b), a.wrapping_rem(b));
    }
    let half = (a >> 1u8) & i256::MAX;
    let quotient = half.wrapping_div(b) << 1u8;
    let rest = a.wrapping_sub(quotient.wrapping_mul(b));
    if unsigned(rest, b).is_lt() { (quotient, rest) } else { (quotient.wrapping_add(i256::ONE), rest.wrapping_sub(b)) }
}

/// Whether a number of a type is below 0, and its size.
fn size(n: i256, ty: &Type) -> (bool, i256) {
    let negative = *ty != Type::Wide(Wide::UInt256) && n.is_negative();
    (negative, if negative { n.wrapping_neg() } else { n })
}

/// The least value of a signed integer type.
fn least(ty: &Type) -> Option<i256> {
    let (true, bytes) = shape(ty)? else { return None };
    Some(i256::MIN >> ((32 - bytes) * 8))
}

/// Whole quotients; by 0 they are an error or, with `or_zero`, 0.
pub(super) fn int_div(call: &Call<'_>, or_zero: bool) -> Result<ArrayRef> {
    let (a, b) = (&call.types[0], &call.types[1]);
    if a.is_float() || b.is_float() {
        let (x, y) = (float_vals(call, 0)?, float_vals(call, 1)?);
        // An integer beside a Float32 is divided as one.
        let single = [a, b].into_iter().all(|ty| *ty == Type::Float32 || shape(ty).is_some());
        let ratio = |x: f64, y: f64| if single { f64::from(x as f32 / y as f32) } else { (x / y).trunc() };
        // The result has a sign, and its least value is too far for ClickHouse.
        let limit = shape(call.result).map_or(f64::INFINITY, |(_, bytes)| 2f64.powi(i32::from(bytes) * 8 - 1));
        let values = try_zip(&x, &y, call.rows, |x, y| match ratio(x, y) {
            _ if or_zero && (y == 0.0 || y == -1.0 && x == -limit && least(a).is_some()) => Ok(i256::ZERO),
            q if q.abs() < limit && y.is_finite() => Ok(if single { from_float32(q) } else { from_float(q) }),
            _ => {
                let text = "Cannot perform integer division on infinite or too large floating point numbers";
                Err(Error::new(Code::IllegalDivision, text))
            }
        })?;
        return column(values, call.result);
    }
    let (x, y) = (argument(call, 0)?, argument(call, 1)?);
    if a.decimal_digits().is_some() || b.decimal_digits().is_some() {
        let raise = |other: &Type| power(other.decimal_digits().map_or(0, |(_, scale)| u32::from(scale)));
        let (fa, fb) = (raise(b), raise(a));
        // Raised to each other's scale they wrap in the width of the wider one, as in ClickHouse.
        let own = |ty: &Type| if let Type::Wide(w) = ty { w.bytes() as u8 } else { 16 };
        let bytes = own(a).max(own(b));
        let raised = |n: i256, by: i256| cut(n.wrapping_mul(by), true, bytes);
        let values = try_zip(&x, &y, call.rows, |x, y| match raised(y, fb) {
            i256::ZERO if or_zero => Ok(i256::ZERO),
            i256::ZERO => Err(zero_division()),
            y => Ok(raised(x, fa).wrapping_div(y)),
        })?;
        return column(values, call.result);
    }
    let (Some((sa, na)), Some((sb, nb))) = (shape(a), shape(b)) else { return Err(illegal_pair(a, b, "intDiv")) };
    // Beside a signed operand an unsigned one is read as signed, the divisor in the wider width (`arithmetic`).
    let (x, y) = match sa == sb {
        true => (x, y),
        false => (x.map(|n| cut(n, true, na)), y.map(|n| cut(n, true, na.max(nb)))),
    };
    // intDivOrZero looks at them as they are read.
    let least = if or_zero { Some(i256::MIN >> ((32 - na) * 8)) } else { least(a).filter(|_| sb) };
    let values = try_zip(&x, &y, call.rows, |x, y| {
        if y == i256::ZERO {
            return if or_zero { Ok(i256::ZERO) } else { Err(zero_division()) };
        }
        if sa || sb {
            if y == i256::MINUS_ONE && Some(x) == least {
                return if or_zero { Ok(i256::ZERO) } else { Err(least_division()) };
            }
            return Ok(x.wrapping_div(y));
        }
        Ok(divided(x, y).0)
    })?;
    column(values, call.result)
}

/// Remainders; `positive` ones are never below 0.
pub(super) fn modulo(call: &Call<'_>, or_zero: bool, positive: bool) -> Result<ArrayRef> {
    let (a, b) = (&call.types[0], &call.types[1]);
    let decimal = call.result.decimal_digits().is_some();
    // Of decimals the digits are divided, whatever their scales are (`decimal`).
    let (x, y) = if decimal {
        (beside_decimal(call, 0)?, beside_decimal(call, 1)?)
    } else {
        (argument(call, 0)?, argument(call, 1)?)
    };
    let least = least(a).filter(|_| least(b).is_some() && !or_zero);
    let values = try_zip(&x, &y, call.rows, |x, y| {
        if y == i256::ZERO {
            return if or_zero { Ok(i256::ZERO) } else { Err(zero_division()) };
        }
        if y == i256::MINUS_ONE && Some(x) == least {
            return Err(least_division());
        }
        let ((negative, x), (_, y)) = (size(x, a), size(y, b));
        let rest = divided(x, y).1;
        Ok(match negative {
            true if positive && rest != i256::ZERO => y.wrapping_sub(rest),
            true => rest.wrapping_neg(),
            false => rest,
        })
    })?;
    column(values, call.result)
}

/// Remainders that are never below 0, and NULL where the division has no result.
pub(super) fn positive_modulo_or_null(call: &Call<'_>) -> Result<ArrayRef> {
    let values = modulo(&Call { result: call.result.base(), ..*call }, true, true)?;
    let lowest = least(&call.types[0]).filter(|_| least(&call.types[1]).is_some());
    let fails = |x: i256, y: i256| y == i256::ZERO || y == i256::MINUS_ONE && Some(x) == lowest;
    let none = BooleanArray::from(zip(&argument(call, 0)?, &argument(call, 1)?, call.rows, fails));
    arrow::compute::nullif(&values, &none).map_err(crate::expr::internal)
}

/// The value with the other sign, or (`absolute`) without one.
pub(super) fn signless(call: &Call<'_>, absolute: bool) -> Result<ArrayRef> {
    let x = argument(call, 0)?;
    let turn = |n: i256| if absolute { size(n, &call.types[0]).1 } else { n.wrapping_neg() };
    column(x.each(call.rows, turn), call.result)
}

/// The mean of two numbers of a type, towards zero, for which nothing wraps.
pub(super) fn middle(a: i256, b: i256, ty: &Type) -> i256 {
    let ((negative, x), (other, y)) = (size(a, ty), size(b, ty));
    if negative != other {
        return mean(&[a, b], ty);
    }
    let half = (x & y).wrapping_add(((x ^ y) >> 1u8) & i256::MAX);
    if negative { half.wrapping_neg() } else { half }
}

/// The mean of numbers of a type, towards zero. Sums wrap in 256 bits, and have no sign where no number has one.
pub(super) fn mean(values: &[i256], ty: &Type) -> i256 {
    let sum = values.iter().fold(i256::ZERO, |sum, n| sum.wrapping_add(*n));
    let (negative, size) = if values.iter().any(|n| size(*n, ty).0) { size(sum, ty) } else { (false, sum) };
    let quotient = divided(size, i256::from_i128(values.len().max(1) as i128)).0;
    if negative { quotient.wrapping_neg() } else { quotient }
}

/// Greatest common divisors or least common multiples.
pub(super) fn divisors(call: &Call<'_>, multiple: bool) -> Result<ArrayRef> {
    let least = least(call.result);
    let (signed, bytes) = shape(call.result).unwrap_or((true, 32));
    let (x, y) = (argument(call, 0)?, argument(call, 1)?);
    let values = try_zip(&x, &y, call.rows, |x, y| {
        let (x, y) = (cut(x, signed, bytes), cut(y, signed, bytes));
        if x == i256::ZERO || y == i256::ZERO {
            return Err(zero_division());
        }
        if least.is_some_and(|least| [x, y, !x, !y].contains(&least)) {
            return Err(ended());
        }
        let (x, y) = (size(x, call.result).1, size(y, call.result).1);
        let (mut a, mut b) = (x, y);
        while b != i256::ZERO {
            (a, b) = (b, divided(a, b).1);
        }
        Ok(if multiple { divided(x, a).0.wrapping_mul(y) } else { a })
    })?;
    column(values, call.result)
}

/// An integer rounded to a multiple of `unit` in ClickHouse's steps, which wrap at the ends of its type.
fn round_integer(n: i256, unit: i256, mode: Mode, signed: bool, bytes: u8) -> i256 {
    let own = |v: i256| cut(v, signed, bytes);
    let negative = signed && n.is_negative();
    let quotient = |v: i256| {
        let negative = signed && v.is_negative();
        let (quotient, _) = divided(if negative { v.wrapping_neg() } else { v }, unit);
        if negative { quotient.wrapping_neg() } else { quotient }
    };
    let most = unit.wrapping_sub(i256::ONE);
    let whole = match mode {
        Mode::Trunc => quotient(n),
        Mode::Floor => quotient(if negative { own(n.wrapping_sub(most)) } else { n }),
        Mode::Ceil => quotient(if negative { n } else { own(n.wrapping_add(most)) }),
        Mode::Round | Mode::Bankers => {
            let n = if negative { own(n.wrapping_sub(unit)) } else { n };
            let moved = own(n.wrapping_add(unit >> 1u8));
            let whole = quotient(moved);
            if mode == Mode::Bankers && whole.wrapping_mul(unit) == moved {
                let next = if signed && n.is_negative() { whole.wrapping_add(i256::ONE) } else { whole };
                next.wrapping_sub(next & i256::ONE)
            } else {
                whole
            }
        }
    };
    own(whole.wrapping_mul(unit))
}

/// Numbers rounded to digits behind the point (of integers only negative ones count).
pub(super) fn round(call: &Call<'_>, digits: &Vals<i64>, mode: Mode) -> Result<ArrayRef> {
    let ty = &call.types[0];
    let scale = ty.decimal_digits().map_or(0, |(_, scale)| i64::from(scale));
    let value = |n: i256, digits: i64| {
        let drop = scale - digits;
        if drop <= 0 {
            return n;
        }
        if let Some((signed, bytes)) = shape(ty) {
            let unit = i256::from_i128(i128::from(greatest_power(drop)));
            return round_integer(n, unit, mode, signed, bytes);
        }
        if drop > 76 {
            return match mode {
                Mode::Ceil if n == i256::ONE => i256::MAX,
                Mode::Floor if n == i256::MINUS_ONE => i256::MAX.wrapping_neg(),
                _ => i256::ZERO,
            };
        }
        let unit = power(drop as u32);
        let (negative, size) = size(n, ty);
        let (quotient, rest) = divided(size, unit);
        let half = unsigned(rest.wrapping_add(rest), unit);
        // Away from zero.
        let up = match mode {
            Mode::Trunc => false,
            Mode::Floor => negative && rest != i256::ZERO,
            Mode::Ceil => !negative && rest != i256::ZERO,
            Mode::Round => half.is_ge(),
            Mode::Bankers => half.is_gt() || half.is_eq() && quotient & i256::ONE == i256::ONE,
        };
        let rounded = (if up { quotient.wrapping_add(i256::ONE) } else { quotient }).wrapping_mul(unit);
        if negative { rounded.wrapping_neg() } else { rounded }
    };
    column(zip(&argument(call, 0)?, digits, call.rows, value), call.result)
}

/// `f` of each 64 bits of the arguments (of the first one and 0, where there is one alone).
pub(super) fn bits(call: &Call<'_>, f: impl Fn(u64, u64) -> u64) -> Result<ArrayRef> {
    let (x, y) = (argument(call, 0)?, if call.args.len() > 1 { argument(call, 1)? } else { Vals::One(i256::ZERO) });
    let halves =
        |a: u128, b: u128| u128::from(f((a >> 64) as u64, (b >> 64) as u64)) << 64 | u128::from(f(a as u64, b as u64));
    let values = zip(&x, &y, call.rows, |x, y| {
        let ((a, b), (c, d)) = (x.to_parts(), y.to_parts());
        i256::from_parts(halves(a, c), halves(b as u128, d as u128) as i128)
    });
    column(values, call.result)
}

/// Type of a shift: a wide number is moved by a narrow one.
pub(super) fn shift_type(args: &[Arg], name: &str) -> Result<Type> {
    let (a, by) = (&args[0].ty, args.get(1).map(|b| &b.ty));
    if by.is_some_and(Type::is_wide_integer) {
        return Err(Error::unsupported(format!("{name} with a big integer as second argument")));
    }
    match (shape(a), by.map(shape)) {
        (Some((signed, bytes)), None) => Ok(integer(signed, bytes)),
        (Some((signed, bytes)), Some(Some((other, _)))) => Ok(integer(signed || other, bytes)),
        _ => Err(illegal(a, name)),
    }
}

pub(super) fn shift(call: &Call<'_>, left: bool) -> Result<ArrayRef> {
    let (x, n) = (argument(call, 0)?, wide_vals(call, 1)?);
    // The number gets the result's type first, which is as wide as its own.
    let (signed, bytes) = shape(call.result).unwrap_or((true, 32));
    let bits = i128::from(bytes) * 8;
    let values = try_zip(&x, &n, call.rows, |x, n| match u8::try_from(n) {
        _ if n < 0 => {
            let text = "The number of shift positions needs to be a non-negative value";
            Err(Error::new(Code::ArgumentOutOfBound, text))
        }
        // Beyond the width nothing is left, of a negative number either.
        _ if n >= bits => Ok(i256::ZERO),
        Ok(n) if left => Ok(x << n),
        Ok(n) if !signed && n > 0 => Ok((x >> n) & (i256::MAX >> (n - 1))),
        Ok(n) => Ok(cut(x, signed, bytes) >> n),
        Err(_) => Ok(i256::ZERO),
    })?;
    column(values, call.result)
}

/// The set bits of a number, or those in which two differ.
pub(super) fn bit_count(call: &Call<'_>) -> Result<ArrayRef> {
    let bytes = call.types.iter().filter_map(shape).map(|(_, bytes)| bytes).max().unwrap_or(32);
    let other = if call.args.len() > 1 { argument(call, 1)? } else { Vals::One(i256::ZERO) };
    let count = |n: i256| {
        let (low, high) = cut(n, false, bytes).to_parts();
        i256::from_i128(i128::from(low.count_ones() + high.count_ones()))
    };
    let own = argument(call, 0)?;
    column((0..call.rows).map(|row| count(own.get(row) ^ other.get(row))).collect(), call.result)
}

/// The bytes in reverse order.
pub(super) fn byte_swap(call: &Call<'_>) -> Result<ArrayRef> {
    let bytes = shape(&call.types[0]).map_or(32, |(_, bytes)| bytes);
    let swap = |n: i256| i256::from_be_bytes(n.to_le_bytes()) >> ((32 - bytes) * 8);
    column(argument(call, 0)?.each(call.rows, swap), call.result)
}

/// The values as Float64.
pub(crate) fn floats(array: &ArrayRef, ty: &Type) -> Result<Vec<f64>> {
    let unit = ten_to(ty.decimal_digits().map_or(0, |(_, scale)| scale));
    Ok(numbers(array, ty)?.into_iter().map(|n| to_float(n, ty) / unit).collect())
}

pub(crate) fn to_float(n: i256, ty: &Type) -> f64 {
    let (negative, size) = size(n, ty);
    let (low, high) = size.to_parts();
    // ClickHouse adds words of 64 bits from the highest on; behind two of them a long double takes no more.
    let f = match high as u128 {
        0 => long_double::scaled(low, 0),
        high if high >> 64 == 0 => long_double::scaled(high << 64 | low >> 64, 64),
        high => long_double::scaled(high, 128),
    };
    if negative { -f } else { f }
}

/// Bits of a number's storage.
pub(super) fn width(ty: &Type) -> u32 {
    match ty {
        Type::Decimal(..=9, _) => 32,
        Type::Decimal(..=18, _) => 64,
        Type::Decimal(..) => 128,
        Type::Wide(w) => w.bytes() as u32 * 8,
        t => int_shape(t).map_or(64, |(_, bytes)| u32::from(bytes) * 8),
    }
}

/// Order of the values of two columns row by row, one of them wide; None beside NaN. Decimals that do not fit the width in
/// which ClickHouse compares them are error 407.
pub(super) fn orders(a: &ArrayRef, ta: &Type, b: &ArrayRef, tb: &Type) -> Result<Vec<Option<Ordering>>> {
    let (da, db) = (ta.decimal_digits(), tb.decimal_digits());
    if ta.is_float() || tb.is_float() {
        if da.is_some() || db.is_some() {
            let float = |a, t: &Type| if t.is_float() { natives::<f64>(a) } else { floats(a, t) };
            return Ok(float(a, ta)?.into_iter().zip(float(b, tb)?).map(|(x, y)| x.partial_cmp(&y)).collect());
        }
        let (whole, ty, float, flip) = if ta.is_float() { (b, tb, a, true) } else { (a, ta, b, false) };
        let pairs = numbers(whole, ty)?.into_iter().zip(natives::<f64>(float)?);
        let order = |(n, f)| if flip { against(n, ty, f).map(Ordering::reverse) } else { against(n, ty, f) };
        return Ok(pairs.map(order).collect());
    }
    let pairs = numbers(a, ta)?.into_iter().zip(numbers(b, tb)?);
    if da.is_none() && db.is_none() {
        // An UInt256 of 2^255 and more is above all others.
        let place = |n: i256, ty: &Type| (*ty == Type::Wide(Wide::UInt256) && n.is_negative(), n);
        return Ok(pairs.map(|(x, y)| Some(place(x, ta).cmp(&place(y, tb)))).collect());
    }
    let scale = da.map_or(0, |(_, s)| s).max(db.map_or(0, |(_, s)| s));
    let bits = if db.is_some() { width(ta).max(width(tb)) } else { width(ta) };
    let most = i256::MAX >> (256 - bits.min(256)) as u8;
    let raise = |n: i256, ty: &Type| {
        let own = ty.decimal_digits().map_or(0, |(_, s)| s);
        let high = *ty == Type::Wide(Wide::UInt256) && n.is_negative();
        let raised = n.checked_mul(power(u32::from(scale - own))).filter(|n| !high && *n <= most && *n >= !most);
        raised.ok_or_else(|| Error::new(Code::DecimalOverflow, "Can't compare decimal number due to overflow"))
    };
    pairs.map(|(x, y)| Ok(Some(raise(x, ta)?.cmp(&raise(y, tb)?)))).collect()
}

/// Order of a whole number and a float by exact value.
fn against(n: i256, ty: &Type, f: f64) -> Option<Ordering> {
    if f.is_nan() {
        return None;
    }
    let high = *ty == Type::Wide(Wide::UInt256) && n.is_negative();
    let edge = 2f64.powi(255);
    if f.abs() >= edge {
        let float = if f > 0.0 { Ordering::Less } else { Ordering::Greater };
        if !high || f < 0.0 || f >= 2.0 * edge {
            return Some(float);
        }
        return Some(unsigned(n, exact(f / 2.0) << 1u8));
    }
    if high {
        return Some(Ordering::Greater);
    }
    let whole = f.trunc();
    Some(n.cmp(&exact(whole)).then_with(|| 0f64.total_cmp(&(f - whole + 0.0))))
}

/// A whole float below 2^255 as it is.
fn exact(f: f64) -> i256 {
    if f.abs() < 1e30 {
        return i256::from_i128(f as i128);
    }
    let bits = f.abs().to_bits();
    let size = i256::from_i128(i128::from(bits & ((1 << 52) - 1) | 1 << 52)) << ((bits >> 52) - 1075) as u8;
    if f < 0.0 { size.wrapping_neg() } else { size }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn n(text: &str) -> i256 {
        i256::from_string(text).unwrap()
    }

    #[test]
    fn quotients_without_a_sign() {
        let most = i256::MINUS_ONE;
        assert_eq!(
            divided(most, i256::from_i128(10)),
            (n("11579208923731619542357098500868790785326998466564056403945758400791312963993"), i256::from_i128(5))
        );
        assert_eq!(divided(most, i256::MIN), (i256::ONE, i256::MAX));
        assert_eq!(divided(i256::from_i128(7), most), (i256::ZERO, i256::from_i128(7)));
        assert_eq!(divided(most, most), (i256::ONE, i256::ZERO));
    }

    #[test]
    fn floats_are_rounded_and_compared_exactly() {
        for text in
            ["0", "9007199254740993", "-123456789012345678901234567890", "340282366920938463463374607431768211457"]
        {
            assert_eq!(to_float(n(text), &Type::Wide(Wide::Int256)), text.parse::<f64>().unwrap(), "{text}");
        }
        let unsigned = Type::Wide(Wide::UInt256);
        assert_eq!(to_float(i256::MINUS_ONE, &unsigned), 2f64.powi(256));
        assert_eq!(against(n("100000000000000000001"), &unsigned, 1e20), Some(Ordering::Greater));
        assert_eq!(against(n("100000000000000000000"), &unsigned, 1e20), Some(Ordering::Equal));
        assert_eq!(against(i256::MIN, &unsigned, 2f64.powi(255)), Some(Ordering::Equal));
        assert_eq!(against(i256::MINUS_ONE, &unsigned, 1e77), Some(Ordering::Greater));
        assert_eq!(against(i256::from_i128(5), &unsigned, 5.5), Some(Ordering::Less));
        assert_eq!(against(i256::from_i128(-5), &Type::Wide(Wide::Int256), -5.5), Some(Ordering::Greater));
    }
}
