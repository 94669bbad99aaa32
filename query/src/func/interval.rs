//! Sums of dates, times and intervals (plus, minus, multiply of those types).

use super::Call;
use super::num::*;
use crate::time;
use arrow::array::{Array, ArrayRef};
use olly_types::ty::IntervalUnit;
use olly_types::{Result, Type};

/// Type of `a ± b` where a date, a time or an interval takes part.
pub(super) fn sum_type(a: &Type, b: &Type, name: &str) -> Result<Type> {
    let illegal = || Err(illegal_pair(a, b, name));
    match (a, b) {
        (Type::Interval(x), Type::Interval(y)) if x == y => Ok(a.clone()),
        (Type::Interval(_), t) if t.is_temporal() && name == "plus" => sum_type(b, a, name),
        (Type::Date | Type::Date32, Type::Interval(unit)) if time::unit_digits(*unit) > 0 => illegal(),
        (t, Type::Interval(unit)) if t.is_temporal() => Ok(with_interval(&t.in_session_zone(), *unit)),
        (t, n) if t.is_temporal() && (n.is_integer() || n.is_float()) => Ok(t.in_session_zone()),
        (n, t) if t.is_temporal() && n.is_number() && name == "plus" => Ok(t.in_session_zone()),
        (Type::Date, Type::Date) if name == "minus" => Ok(Type::Int32),
        (Type::DateTime(_), Type::DateTime(_)) if name == "minus" => Ok(Type::Int32),
        (Type::DateTime(_) | Type::DateTime64(..), Type::DateTime(_) | Type::DateTime64(..)) if name == "minus" => {
            Ok(Type::Decimal(18, a.scale().unwrap_or(0).max(b.scale().unwrap_or(0))))
        }
        _ => illegal(),
    }
}

fn with_interval(t: &Type, unit: IntervalUnit) -> Type {
    let zone = match t {
        Type::DateTime(tz) | Type::DateTime64(_, tz) => tz.clone(),
        _ => None,
    };
    let digits = time::unit_digits(unit);
    match t {
        Type::DateTime64(p, _) => Type::DateTime64((*p).max(digits), zone),
        _ if digits > 0 => Type::DateTime64(digits, zone),
        Type::Date if time::is_below_day(unit) => Type::DateTime(None),
        Type::Date32 if time::is_below_day(unit) => Type::DateTime64(3, None),
        other => other.clone(),
    }
}

/// `INTERVAL * n`.
pub(super) fn product_type(a: &Type, b: &Type) -> Result<Type> {
    // ClickHouse refuses it as well.
    Err(illegal_pair(a, b, "multiply"))
}

pub(super) fn sum(call: &Call<'_>, sign: i8) -> Result<ArrayRef> {
    let (a, b) = (&call.types[0], &call.types[1]);
    if a.is_temporal() && b.is_temporal() {
        return difference(call);
    }
    if let (Type::Interval(_), Type::Interval(_)) = (a, b) {
        let (x, y) = (vals::<i64>(call, 0)?, vals::<i64>(call, 1)?);
        return Ok(array(zip(&x, &y, call.rows, |x, y| if sign > 0 { x.wrapping_add(y) } else { x.wrapping_sub(y) })));
    }
    let (base, delta) = if a.is_temporal() { (0, 1) } else { (1, 0) };
    let unit = match &call.types[delta] {
        Type::Interval(unit) => Some(*unit),
        _ => None,
    };
    let amounts = super::date_shift::amounts(call, delta, i64::from(sign))?;
    time::add(call, base, &amounts, unit)
}

/// Nanoseconds of a unit, as far as ClickHouse counts one unit in another: a month has four weeks.
pub(super) fn nanoseconds(unit: IntervalUnit) -> i128 {
    unit.nanoseconds().unwrap_or_else(|| unit.months().unwrap_or(1) * 4 * nanoseconds(IntervalUnit::Week))
}

/// Intervals counted in another unit, towards zero.
pub(super) fn in_units(array: &ArrayRef, from: IntervalUnit, to: IntervalUnit) -> Result<ArrayRef> {
    let (from, to) = (nanoseconds(from), nanoseconds(to));
    let values = wides(array)?.into_iter().map(|n| (n.wrapping_mul(from) / to) as i64);
    let nulls = array.logical_nulls();
    let values = arrow::array::Int64Array::new(values.collect::<Vec<i64>>().into(), nulls);
    Ok(std::sync::Arc::new(values))
}

fn difference(call: &Call<'_>) -> Result<ArrayRef> {
    let scale = call.result.scale().unwrap_or(0);
    let raised = |i: usize| -> Result<Vals<i128>> {
        let factor = 10i128.pow(u32::from(scale - call.types[i].scale().unwrap_or(0)));
        Ok(wide_vals(call, i)?.map(|v| v * factor))
    };
    let values = zip(&raised(0)?, &raised(1)?, call.rows, |x, y| x - y);
    match call.result {
        Type::Decimal(..) => decimal_array(values, call.result),
        _ => Ok(array(values.into_iter().map(|v| v as i32).collect::<Vec<i32>>())),
    }
}
