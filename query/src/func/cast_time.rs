//! Conversion between dates, times and numbers, as CAST and the toX functions do it: what each type holds, which way its
//! fraction is dropped, and what is out of range.

use super::cast::{impossible, scale_of};
use super::num::*;
use super::{BehindTimes, EvalContext};
use crate::time::{Offsets, temporal, whole_seconds, zone_of};
use arrow::array::{Array, ArrayRef, AsArray};
use arrow::datatypes::UInt32Type;
use olly_types::ty::{FIRST_DAY, LAST_DAY};
use olly_types::views::with_nulls;
use olly_types::{Code, Error, Result, Type};

const DAYS: (i128, i128) = (FIRST_DAY as i128, LAST_DAY as i128);
/// First and last second of DateTime64, before the precision's own limits.
const SECONDS: (i128, i128) = (-62_167_219_200, 253_402_300_799);

/// The last day of which DateTime has each second.
const LAST_WHOLE_DAY: i128 = 49_709;

/// The error for a float that is no number of anything.
pub(super) fn not_finite() -> Error {
    Error::new(Code::CannotConvertType, "Unexpected inf or nan to integer conversion")
}

/// Dates and times from dates, times and numbers.
pub(super) fn to_temporal(array: &ArrayRef, from: &Type, to: &Type, context: &EvalContext) -> Result<ArrayRef> {
    if from.is_temporal() {
        return between(array, from, to, context);
    }
    if !from.is_number() && !from.is_decimal() {
        return Err(impossible(from, to));
    }
    if let (Type::UInt32, Type::DateTime(_)) = (from, to) {
        return Ok(std::sync::Arc::clone(array));
    }
    let days_out = matches!(to, Type::Date | Type::Date32);
    let result = to.ticks_of_one();
    if let Type::DateTime64(p, _) = to
        && (from.is_float() || from.is_decimal())
    {
        let (low, high) = ticks_range(*p);
        if from.is_decimal() {
            // Exactly, the digits behind the precision cut off.
            let unit = 10i128.pow(u32::from(scale_of(from)));
            let ticks =
                |v: i128| (v / unit).saturating_mul(result).saturating_add((v % unit).saturating_mul(result) / unit);
            return Ok(temporal(wides(array)?.into_iter().map(|v| ticks(v).clamp(low, high)).collect(), to));
        }
        let single = *from == Type::Float32;
        let values = natives::<f64>(array)?.into_iter().map(|v| {
            if v.is_nan() {
                let text = "DateTime64 convert overflow. Cannot convert infinity or NaN to decimal";
                return Err(Error::new(Code::DecimalOverflow, text));
            }
            let ticks = if single { f64::from(v as f32 * result as f32) } else { v * result as f64 };
            Ok((ticks as i128).clamp(low, high))
        });
        return Ok(temporal(values.collect::<Result<_>>()?, to));
    }
    let seconds: Vec<i128> = if from.is_float() {
        let values = natives::<f64>(array)?;
        if *to != Type::Date32 && values.iter().any(|v| !v.is_finite()) {
            return Err(not_finite());
        }
        let is_date = *to == Type::Date;
        let whole = |v: f64| match v {
            _ if v.is_nan() => i128::MIN,
            // Behind the last day by a fraction alone it is seconds, too.
            _ if is_date && v > 65_535.0 => (v as i128).max(65_536),
            _ => v as i128,
        };
        values.into_iter().map(whole).collect()
    } else {
        let (unit, values) = (10i128.pow(u32::from(scale_of(from))), wides(array)?);
        if unit == 1 { values } else { values.into_iter().map(|v| v / unit).collect() }
    };
    let mut offsets = Offsets::new(zone_of(to, context)?);
    let mut local_day =
        |v: i128, most: i64| i128::from(offsets.local(v.clamp(-(1 << 40), i128::from(most)) as i64).div_euclid(86_400));
    let values = seconds.into_iter().map(|v| match to {
        // Small numbers are days, larger ones Unix times, as in ClickHouse.
        Type::Date if (0..=65_535).contains(&v) => v,
        Type::Date32 if v <= DAYS.1 => v,
        Type::Date => local_day(v, i64::from(u32::MAX)),
        Type::Date32 => local_day(v, 1 << 40),
        _ if days_out => v,
        Type::DateTime64(p, _) => {
            let (low, high) = ticks_range(*p);
            v.saturating_mul(result).clamp(low, high)
        }
        _ => v,
    });
    Ok(temporal(clamped(values.collect(), to), to))
}

/// What a DateTime64 of a precision holds.
fn ticks_range(precision: u8) -> (i128, i128) {
    let unit = 10i128.pow(u32::from(precision));
    let (low, high) = (SECONDS.0 * unit, SECONDS.1 * unit + unit - 1);
    (low.max(i128::from(i64::MIN)), high.min(i128::from(i64::MAX)))
}

/// First and last whole second that a DateTime64 of a precision holds.
pub(crate) fn seconds_range(precision: u8) -> (i64, i64) {
    let ((low, high), unit) = (ticks_range(precision), 10i128.pow(u32::from(precision)));
    ((low / unit) as i64, (high / unit) as i64)
}

/// Between dates and times. From one to a narrower one wraps, unless `date_time_overflow_behavior` wants something else.
fn between(array: &ArrayRef, from: &Type, to: &Type, context: &EvalContext) -> Result<ArrayRef> {
    let days_in = matches!(from, Type::Date | Type::Date32);
    let days_out = matches!(to, Type::Date | Type::Date32);
    let zone = if days_in { zone_of(to, context)? } else { zone_of(from, context)? };
    let mut offsets = Offsets::new(zone);
    if let (Type::DateTime(_), Type::Date, Some(times)) = (from, to, array.as_primitive_opt::<UInt32Type>()) {
        // West of Greenwich a DateTime may be of the day before the first one.
        let day = |seconds: &u32| offsets.local(i64::from(*seconds)).div_euclid(86_400).max(0) as u16;
        return Ok(super::num::array(times.values().iter().map(day).collect::<Vec<u16>>()));
    }
    if let (Type::DateTime64(precision, _), Type::DateTime(_)) = (from, to)
        && let Some(seconds) = whole_seconds(array, *precision)
    {
        return Ok(super::num::array(seconds));
    }
    let (own, result) = (from.ticks_of_one(), to.ticks_of_one());
    let mut out = Vec::with_capacity(array.len());
    let behind = context.modes.behind_times;
    let rows = array.logical_nulls();
    // Days never wrap into a DateTime64.
    let (low, high) = to.scale().filter(|_| days_in).map_or((i128::MIN, i128::MAX), ticks_range);
    for (row, mut v) in wides(array)?.into_iter().enumerate() {
        let given = v;
        if behind == BehindTimes::Ends && days_in && matches!(to, Type::DateTime(_)) {
            v = v.clamp(0, LAST_WHOLE_DAY);
        }
        let made = match (days_in, days_out) {
            (true, true) => v,
            (true, false) => i128::from(offsets.midnight(v as i64, from)).saturating_mul(result),
            (false, true) => {
                // Half a second before 1970 is of the first Date, and of the last Date32 before.
                let seconds = if *to == Type::Date { v / own } else { v.div_euclid(own) };
                // The calendar ends there, also for a day that then wraps.
                i128::from(offsets.local(seconds as i64).div_euclid(86_400)).clamp(DAYS.0, DAYS.1)
            }
            (false, false) if result >= own => {
                let raised = v.saturating_mul(result / own);
                if to.scale().is_some() && i64::try_from(raised).is_err() {
                    let text = format!("DateTime64 convert overflow while multiplying {v} by scale {}", result / own);
                    return Err(Error::new(Code::DecimalOverflow, text));
                }
                raised
            }
            // Digits are cut off; only whole seconds of DateTime lie before the time.
            (false, false) if to.scale().is_some() => v / (own / result),
            (false, false) => v.div_euclid(own / result),
        };
        if behind == BehindTimes::Fails
            && rows.as_ref().is_none_or(|rows| rows.is_valid(row))
            && clamped(vec![made.clamp(low, high)], to) != [made]
        {
            let text = format!("Value {given} is out of bounds of type {to}");
            return Err(Error::new(Code::ValueIsOutOfRangeOfDataType, text));
        }
        out.push(made.clamp(low, high));
    }
    Ok(temporal(if behind == BehindTimes::Ends { clamped(out, to) } else { out }, to))
}

/// A date or time as a member of a set of another such type would be, NULL where there is none: what is out of range is the
/// end of it, a fraction of a second is dropped for another fraction alone, and the time of day for dates.
pub(super) fn member(array: &ArrayRef, from: &Type, to: &Type, context: &EvalContext) -> Result<ArrayRef> {
    let (from, to) = (from.base(), to.base());
    let days = |t: &Type| matches!(t, Type::Date | Type::Date32);
    let mut offsets = Offsets::new(zone_of(if days(from) { to } else { from }, context)?);
    let (own, result) = (from.ticks_of_one(), to.ticks_of_one());
    let mut refused = Vec::with_capacity(array.len());
    let mut out = Vec::with_capacity(array.len());
    for v in wides(array)? {
        let (seconds, ticks) = match days(from) {
            true => (v * 86_400, 0),
            false => (v.div_euclid(own), v.rem_euclid(own)),
        };
        let value = if days(to) {
            if days(from) { v } else { i128::from(offsets.local(seconds as i64).div_euclid(86_400)) }
        } else {
            let utc = if days(from) { i128::from(offsets.midnight(v as i64, from)) } else { seconds };
            // Digits are cut off towards zero, as between DateTime64s.
            let cut =
                if days(from) || own <= result { ticks * (result / own.min(result)) } else { ticks / (own / result) };
            utc * result + cut
        };
        let kept = match to {
            Type::DateTime64(..) => i64::try_from(value).is_ok(),
            // A day behind the last DateTime is none.
            Type::DateTime(_) if days(from) => value <= i128::from(u32::MAX),
            _ => ticks == 0,
        };
        if matches!(from, Type::DateTime64(..)) && to.scale().is_some() && !kept {
            let text =
                format!("DateTime64 convert overflow while multiplying {v} by scale {}", result / own.min(result));
            return Err(Error::new(Code::DecimalOverflow, text));
        }
        refused.push(!kept);
        out.push(if kept { value } else { 0 });
    }
    let values = temporal(clamped(out, to), to);
    let nulls = arrow::buffer::NullBuffer::from(refused.iter().map(|r| !r).collect::<Vec<_>>());
    let nulls = arrow::buffer::NullBuffer::union(Some(&nulls), arrow::array::Array::logical_nulls(array).as_ref());
    with_nulls(&values, nulls)
}

/// Values out of a date type's range stop at its ends.
fn clamped(values: Vec<i128>, to: &Type) -> Vec<i128> {
    let (low, high) = match to {
        Type::Date => (0, 65_535),
        Type::Date32 => DAYS,
        Type::DateTime(_) => (0, i128::from(u32::MAX)),
        _ => return values,
    };
    values.into_iter().map(|v| v.clamp(low, high)).collect()
}

/// Numbers from dates and times: days or seconds. A DateTime64 is cut to seconds, and what its target does not hold is an
/// error (407), as for decimals; the others wrap.
pub(super) fn from_temporal(array: &ArrayRef, from: &Type, to: &Type) -> Result<ArrayRef> {
    let unit = 10i128.pow(u32::from(scale_of(from)));
    if to.is_float() {
        let values: Vec<f64> = natives::<f64>(array)?.into_iter().map(|v| v / unit as f64).collect();
        return crate::with_native!(to, T => Ok(super::num::array(values.into_iter().map(T::of_f64).collect::<Vec<T>>())));
    }
    if !to.is_number() {
        return Err(impossible(from, to));
    }
    let values = wides(array)?;
    if *to == Type::Bool {
        return Ok(flags(values.into_iter().map(|v| v != 0).collect()));
    }
    if matches!(from, Type::DateTime64(..)) && values.iter().any(|v| !super::cast::holds(to, v / unit)) {
        return Err(Error::new(Code::DecimalOverflow, "Convert overflow"));
    }
    crate::with_native!(to, T => Ok(super::num::array(values.into_iter().map(|v| T::of_i128(v / unit)).collect::<Vec<T>>())))
}

/// Which numbers accurateCast takes as values of a date, a time or an address; None where the type takes all of them.
pub(super) fn accurate(array: &ArrayRef, from: &Type, to: &Type) -> Result<Option<Vec<bool>>> {
    if from.is_wide_integer() && to.is_temporal() {
        if matches!(to, Type::DateTime64(..)) {
            return Ok(Some(vec![false; array.len()]));
        }
        return accurate(&super::wide_cast::saturated(array, from)?, &Type::Int64, to);
    }
    if from.is_decimal() || !from.is_number() {
        return Ok(None);
    }
    let (low, high) = match to {
        Type::Date | Type::DateTime(_) => (0, i128::from(u32::MAX)),
        Type::Date32 => (DAYS.0, SECONDS.1),
        // No number is an address.
        Type::Ipv4 => return Ok(Some(vec![false; array.len()])),
        _ => return Ok(None),
    };
    Ok(Some(if from.is_float() {
        let whole = |v: f64| v.is_finite() && v.fract() == 0.0;
        natives::<f64>(array)?.into_iter().map(|v| whole(v) && (low..=high).contains(&(v as i128))).collect()
    } else {
        wides(array)?.into_iter().map(|v| (low..=high).contains(&v)).collect()
    }))
}
