//! Conversions from and to integers of 128 and 256 bits and decimals of more than 38 digits.

use super::cast::{OnError, holds, impossible};
use super::cast_time::not_finite;
use super::long_double::rounded;
use super::num::*;
use super::wide::{column, floats, numbers, power, shape};
use crate::with_native;
use arrow::array::{Array, ArrayRef, AsArray};
use arrow::datatypes::i256;
use olly_types::ty::Wide;
use olly_types::{Code, Error, Result, Type};
use std::sync::Arc;

/// `array` as type `to`, one of the two types being wide. With [`OnError::Null`] values that do not fit are NULL.
pub(super) fn convert(array: &ArrayRef, from: &Type, to: &Type, on_error: OnError) -> Result<ArrayRef> {
    let unsigned = Type::Wide(Wide::UInt128);
    match (from, to) {
        // An address is its bytes; a UUID's halves stand the other way round here (`Type::carrier`).
        (Type::Ipv6, _) if *to == unsigned => return Ok(Arc::clone(array)),
        (_, Type::Ipv6) if *from == unsigned => return Ok(Arc::clone(array)),
        (Type::Uuid, _) if *to == unsigned => {
            let values = array.as_fixed_size_binary();
            let value = |i| <[u8; 16]>::try_from(values.value(i)).map_or(0, u128::from_be_bytes).rotate_left(64);
            return column((0..values.len()).map(|i| i256::from_parts(value(i), 0)).collect(), to);
        }
        (_, Type::Bool) => return Ok(flags(numbers(array, from)?.into_iter().map(|n| n != i256::ZERO).collect())),
        (_, Type::Float32 | Type::Float64) if from.is_wide() => {
            let values = floats(array, from)?;
            return with_native!(to, T => Ok(super::num::array(values.into_iter().map(T::of_f64).collect::<Vec<T>>())));
        }
        _ => {}
    }
    let whole = |t: &Type| shape(t).is_some();
    let known = whole(from)
        || from.is_float()
        || from.decimal_digits().is_some()
        || matches!(from, Type::DateTime64(..))
        || whole(to) && (from.is_temporal() || from.is_enum() || matches!(from, Type::Interval(_) | Type::Ipv4));
    if !known || !whole(to) && to.decimal_digits().is_none() {
        return Err(impossible(from, to));
    }
    let values = match to.decimal_digits() {
        Some((precision, scale)) => decimals(array, from, precision, scale)?,
        None => integers(array, from, to, on_error)?,
    };
    match on_error {
        OnError::Fail => column(values.into_iter().map(|n| n.ok_or_else(overflow)).collect::<Result<_>>()?, to),
        OnError::Default => column(values.into_iter().map(Option::unwrap_or_default).collect(), to),
        OnError::Null | OnError::TextOrNull => {
            let none = arrow::array::BooleanArray::from(values.iter().map(Option::is_none).collect::<Vec<_>>());
            let all = column(values.into_iter().map(Option::unwrap_or_default).collect(), to)?;
            arrow::compute::nullif(&all, &none).map_err(crate::expr::internal)
        }
    }
}

/// Whole numbers: floats and decimals without their fractions; None for decimals that the type does not hold.
fn integers(array: &ArrayRef, from: &Type, to: &Type, on_error: OnError) -> Result<Vec<Option<i256>>> {
    if from.is_float() {
        let values = natives::<f64>(array)?;
        if on_error == OnError::Fail && values.iter().any(|v| !v.is_finite()) {
            return Err(not_finite());
        }
        let narrow = *from == Type::Float32;
        return Ok(values.into_iter().map(|v| Some(if narrow { from_float32(v) } else { from_float(v) })).collect());
    }
    let values = numbers(array, from)?;
    let Some(scale) = from.decimal_digits().map(|(_, s)| s).or(from.scale()) else {
        return Ok(values.into_iter().map(Some).collect());
    };
    let unit = power(u32::from(scale));
    Ok(values.into_iter().map(|n| n.wrapping_div(unit)).map(|n| Some(n).filter(|n| fits(*n, to))).collect())
}

/// Whether a type holds a whole number (of two's complement).
fn fits(n: i256, ty: &Type) -> bool {
    match ty {
        Type::Wide(w) => w.get(&w.carried(n)) == n && (w.is_signed() || !n.is_negative()),
        t => n.to_i128().is_some_and(|n| holds(t, n)),
    }
}

/// Unscaled values of decimals; None where they do not fit.
fn decimals(array: &ArrayRef, from: &Type, precision: u8, scale: u8) -> Result<Vec<Option<i256>>> {
    if from.is_float() {
        // In the arithmetic of the source.
        let narrow = *from == Type::Float32;
        let factor = ten_to(scale);
        let raise = |v: f64| if narrow { f64::from(v as f32 * factor as f32) } else { v * factor };
        let number = |v: f64| if narrow { from_float32(v) } else { from_float(v) };
        let values = natives::<f64>(array)?.into_iter().map(raise);
        return Ok(values.map(|v| (v.abs() < 2f64.powi(255)).then(|| number(v))).collect());
    }
    // What a decimal's storage holds; 256 bits wrap, as ClickHouse's do.
    let bits = match precision {
        0..=9 => 32u32,
        10..=18 => 64,
        19..=38 => 128,
        _ => 256,
    };
    let most = i256::MAX >> (256 - bits) as u8;
    let own = from.decimal_digits().map(|(_, s)| s).or(from.scale()).unwrap_or(0);
    let (up, down) = (power(u32::from(scale.saturating_sub(own))), power(u32::from(own.saturating_sub(scale))));
    let raise = |n: i256| Some(n.wrapping_mul(up).wrapping_div(down)).filter(|n| *n <= most && *n >= !most);
    Ok(numbers(array, from)?.into_iter().map(raise).collect())
}

/// The unit of the upper half of a float, as ClickHouse takes it.
const MOST: u128 = u64::MAX as u128;

/// A float as ClickHouse's wide integers take it: exactly up to 2^63, above that by two halves of which the lower is what long
/// doubles (64 bits of mantissa) leave of it, so that the last digits are others than the float's (source: ClickHouse
/// `base/base/wide_integer_impl.h`, `set_multiplier`). NaN and infinities are 0.
pub(crate) fn from_float(v: f64) -> i256 {
    if !v.is_finite() {
        return i256::ZERO;
    }
    if v.abs() < 2f64.powi(63) {
        return i256::from_i128(v as i128);
    }
    // v = ±mantissa * 2^exponent, with 53 bits in the mantissa.
    let bits = v.abs().to_bits();
    let (mantissa, exponent) = (u128::from(bits & ((1 << 52) - 1) | 1 << 52), (bits >> 52) as u32 - 1075);
    let most = i256::from_i128(MOST as i128);
    let size = if exponent > 75 {
        doubles(v.abs() / 2f64.powi(64)).wrapping_mul(most)
    } else {
        // v / (2^64 - 1), rounded to 64 bits: always the next one above v / 2^64.
        let above = (mantissa << 11 | 1) >> (75 - exponent);
        let rest = (mantissa << exponent).wrapping_sub(rounded(above * MOST)) as i128;
        let low = rounded(rest.unsigned_abs()) as u64;
        let low = if rest < 0 { low.wrapping_neg() } else { low };
        i256::from_parts(above * MOST, 0).wrapping_add(i256::from_i128(i128::from(low)))
    };
    if v < 0.0 { size.wrapping_neg() } else { size }
}

/// The same for the upper part of a float beyond 2^128, where doubles do.
fn doubles(v: f64) -> i256 {
    let unit = 2f64.powi(64);
    let above = v / unit;
    let high = if above > unit { doubles(above) } else { i256::from_i128(i128::from(above as u64)) };
    let low = (v - above.floor() * unit) as u64;
    high.wrapping_mul(i256::from_i128(i128::from(u64::MAX))).wrapping_add(i256::from_i128(i128::from(low)))
}

/// Beyond 64 bits a Float32 is 2^63, with its sign.
pub(super) fn from_float32(v: f64) -> i256 {
    let edge = 2f64.powi(63);
    i256::from_i128(v.clamp(-edge, edge) as i128)
}

/// Seconds or days for dates and times: a number beyond 64 bits is the last one of these.
pub(super) fn saturated(array: &ArrayRef, from: &Type) -> Result<ArrayRef> {
    if !from.is_wide_integer() {
        return Err(Error::new(Code::NotImplemented, format!("Conversion of {from} to a date or time")));
    }
    let most = i256::from_i128(i128::from(i64::MAX));
    let cut = |n: i256| match (*from == Type::Wide(Wide::UInt256) && n.is_negative(), n) {
        (true, _) => i64::MAX,
        (_, n) => n.min(most).max(!most).as_i128() as i64,
    };
    Ok(super::num::array(numbers(array, from)?.into_iter().map(cut).collect::<Vec<i64>>()))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The figures are chDB 26.9's.
    #[test]
    fn floats_lose_what_clickhouse_loses() {
        for (v, want) in [
            (1.5e19, "15000000000000000000"),
            (-3e19, "-30000000000000000000"),
            (1e25, "10000000000000000906476139"),
            (1e38, "99999999999999997752612184630461283328"),
            (1e39, "999999999999999939618062774831484264450"),
            (1e60, "999999999999999949224610183485039213368485755499985485430625"),
            (-1.5, "-1"),
        ] {
            assert_eq!(from_float(v).to_string(), want, "{v}");
        }
    }
}
