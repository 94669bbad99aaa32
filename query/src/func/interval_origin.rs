//! toStartOfInterval with an origin: intervals are counted from there instead of from the epoch.

use super::date_start::{clock_start, clock_width};
use super::datetime::{call_zone, own_zone};
use super::num::*;
use super::{Arg, Call};
use crate::time::{self, Instants, Offsets};
use arrow::array::ArrayRef;
use olly_types::text::{civil_from_days, days_from_civil, days_in_month};
use olly_types::ty::IntervalUnit;
use olly_types::{Code, Error, Result, Type};

const NAME: &str = "toStartOfInterval";

/// Whether the third argument is an origin; else it is a time zone.
pub(super) fn is_given(args: &[Type]) -> bool {
    args.get(2).is_some_and(|t| !t.base().is_string())
}

pub(super) fn result(args: &[Arg], unit: IntervalUnit) -> Result<Type> {
    let refuse = |text: String| Err(Error::new(Code::IllegalTypeOfArgument, text));
    let (ty, origin) = match args {
        [time, _, origin, ..] => (&time.ty, &origin.ty),
        _ => return Err(illegal(&Type::Nothing, NAME)),
    };
    let alike = match (ty, origin) {
        (Type::DateTime(_), Type::DateTime(_)) => true,
        (Type::DateTime64(a, _), Type::DateTime64(b, _)) => a == b,
        (a, b) => a == b,
    };
    if !alike {
        return refuse(format!("Datetime argument and origin argument for function {NAME} must have the same type"));
    }
    let days = matches!(ty, Type::Date | Type::Date32);
    if days && (time::is_below_day(unit) || args.len() > 3)
        || matches!(ty, Type::DateTime(_)) && time::unit_digits(unit) > 0
    {
        return refuse(format!("Illegal interval kind for argument data type {ty}"));
    }
    Ok(match ty {
        Type::DateTime(_) => Type::DateTime(own_zone(args, 3, NAME)?),
        Type::DateTime64(digits, _) => {
            let digits = if time::unit_digits(unit) > 0 { time::unit_digits(unit) } else { *digits };
            Type::DateTime64(digits, own_zone(args, 3, NAME)?)
        }
        ty => ty.clone(),
    })
}

pub(super) fn start(call: &Call<'_>, unit: IntervalUnit) -> Result<ArrayRef> {
    use IntervalUnit::*;
    let (times, origins, amounts) = (wide_vals(call, 0)?, wide_vals(call, 2)?, vals::<i64>(call, 1)?);
    if !origins.is_const() {
        let text = format!("Argument at index 2 for function {NAME} must be constant");
        return Err(Error::new(Code::IllegalColumn, text));
    }
    let digits = |ty: &Type| if let Type::DateTime64(digits, _) = ty.base() { u32::from(*digits) } else { 0 };
    let (own, wanted) = (digits(&call.types[0]), digits(call.result));
    // Intervals that are finer than the time's ticks are counted in their own.
    let finer = 10i128.pow(wanted.saturating_sub(own));
    let per_second = Instants::of(call, 0)?.per_second() * finer;
    let days = matches!(call.types[0].base(), Type::Date | Type::Date32);
    let zone = call_zone(call, 3)?;
    let (mut offsets, wholes) = (Offsets::new(zone), (time::has_whole(zone, 60), time::has_whole_hours(zone)));
    let mut out = Vec::with_capacity(call.rows);
    for row in 0..call.rows {
        let (t, origin, n) = (times.get(row) * finer, origins.get(row) * finer, amounts.get(row));
        if origin > t {
            return Err(Error::new(Code::BadArguments, "The origin must be before the end date / date with time"));
        }
        if n <= 0 {
            return Err(Error::new(Code::ArgumentOutOfBound, "Value of the interval must be positive"));
        }
        let passed = t - origin;
        let floor = |of: i128, step: i128| of - of.rem_euclid(step);
        let below = |parts: i128| floor(passed, (per_second * i128::from(n) / parts).max(1));
        let value = match unit {
            Nanosecond => origin + below(1_000_000_000),
            Microsecond => origin + below(1_000_000),
            Millisecond => origin + below(1_000),
            // What has passed is a time after the epoch, in the zone.
            Second | Minute | Hour => {
                let seconds = passed.div_euclid(per_second) as i64;
                let start = clock_start(seconds, unit, clock_width(unit, n, wholes), &mut offsets);
                origin + i128::from(start) * per_second
            }
            Day | Week => {
                let step = i128::from(n) * if unit == Week { 7 } else { 1 };
                if days {
                    origin + floor(passed, step)
                } else {
                    let local = offsets.local(passed.div_euclid(per_second) as i64);
                    let day = floor(i128::from(local.div_euclid(86_400)), step) as i64;
                    origin + i128::from(offsets.day(day)) * per_second
                }
            }
            Month | Quarter | Year => {
                let months = i64::from(if unit == Month {
                    1u8
                } else if unit == Quarter {
                    3
                } else {
                    12
                }) * n;
                let mut day_of = |ticks: i128| match days {
                    true => ticks as i64,
                    false => offsets.local(ticks.div_euclid(per_second) as i64).div_euclid(86_400),
                };
                let (from, to) = (day_of(origin), day_of(t));
                let day = months_later(from, to, months);
                if days {
                    i128::from(day)
                } else {
                    // As long behind its day's start as the origin is, whatever clocks do on these days.
                    let mut begin = |day: i64| i128::from(offsets.utc(day.saturating_mul(86_400)));
                    origin + (begin(day) - begin(from)) * per_second
                }
            }
        };
        out.push(value.div_euclid(10i128.pow(own.saturating_sub(wanted))));
    }
    Ok(time::temporal(out, call.result))
}

/// The last day not behind `to` that is a multiple of so many months behind `from`, cut to its month's length.
fn months_later(from: i64, to: i64, step: i64) -> i64 {
    let ((y, m, d), (to_y, to_m, to_d)) = (civil_from_days(from), civil_from_days(to));
    let whole = (to_y - y) * 12 + i64::from(to_m) - i64::from(m) - i64::from(to_d < d);
    let index = y * 12 + i64::from(m) - 1 + whole - whole.rem_euclid(step);
    let (y, m) = (index.div_euclid(12), index.rem_euclid(12) as u8 + 1);
    days_from_civil(y, m, d.min(days_in_month(y, m)))
}
