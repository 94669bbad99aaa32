//! Times as numbers of digits (YYYYMMDDhhmmssToDateTime), dates as Modified Julian Days, and times of day on one date.

use super::calendar::{Moment, moment};
use super::calendar_make::{LAST_YEARS, Made, ends, made};
use super::datetime::own_zone;
use super::num::*;
use super::text::{Texts, build, want_string};
use super::{Arg, Call, FUNCTION, Family, Function};
use crate::time::{Instants, Offsets, temporal, zone_of};
use arrow::array::{ArrayRef, BinaryViewBuilder, PrimitiveArray};
use arrow::datatypes::Int32Type;
use olly_types::text::{days_from_civil, days_in_month, write_date};
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

const BASE: Function = Function { family: Family::DateTime, arity: (1, 1), ..FUNCTION };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "YYYYMMDDhhmmssToDateTime",
        case_insensitive: true,
        arity: (1, 2),
        syntax: "YYYYMMDDhhmmssToDateTime(n[, zone])",
        description: "The DateTime whose digits the number has.",
        examples: &["SELECT YYYYMMDDhhmmssToDateTime(20240305060708, 'UTC')"],
        infer: |a| number_of(a, "YYYYMMDDhhmmssToDateTime").and_then(|()| zone(a.get(1)).map(Type::DateTime)),
        eval: from_digits,
        ..BASE
    },
    Function {
        name: "YYYYMMDDhhmmssToDateTime64",
        arity: (1, 3),
        syntax: "YYYYMMDDhhmmssToDateTime64(n[, precision[, zone]])",
        description: "The DateTime64 whose digits the number has.",
        examples: &["SELECT YYYYMMDDhhmmssToDateTime64(20240305060708, 3, 'UTC')"],
        infer: |a| {
            number_of(a, "YYYYMMDDhhmmssToDateTime64")?;
            let precision = match a.get(1).map(|a| (&a.ty, a.constant.as_ref().and_then(Value::as_i128))) {
                None => 3,
                Some((_, Some(p @ 0..=9))) => p as u8,
                Some((ty, _)) if !ty.is_number() => return Err(illegal(ty, "YYYYMMDDhhmmssToDateTime64")),
                Some(_) => {
                    let text = "Argument 'precision' for function YYYYMMDDhhmmssToDateTime64 must be in range [0, 9]";
                    return Err(Error::new(Code::ArgumentOutOfBound, text));
                }
            };
            Ok(Type::DateTime64(precision, zone(a.get(2))?))
        },
        eval: from_digits,
        ..BASE
    },
    Function {
        name: "toTimeWithFixedDate",
        arity: (1, 2),
        syntax: "toTimeWithFixedDate(time[, zone])",
        description: "The time of day on 1970-01-02.",
        examples: &["SELECT toTimeWithFixedDate(toDateTime('2024-03-05 06:07:08', 'UTC'))"],
        infer: |a| match &a[0].ty {
            ty @ (Type::Date | Type::Date32) => Err(illegal(ty, "toTimeWithFixedDate")),
            _ => {
                moment(a, 1, "toTimeWithFixedDate")?;
                own_zone(a, 1, "toTimeWithFixedDate").map(Type::DateTime)
            }
        },
        eval: |c| {
            let instants = Instants::of(c, 0)?;
            let mut offsets = Offsets::new(zone_of(c.result, c.context)?);
            let seconds = (0..c.rows).map(|r| {
                let moment = Moment::of(&instants, r, &mut offsets).whole(&mut offsets);
                // What is before the year 0 is its first second.
                i128::from(offsets.utc(86_400 + if moment.year < 0 { 0 } else { moment.time }))
            });
            Ok(temporal(seconds.collect(), c.result))
        },
        ..BASE
    },
    Function {
        name: "toModifiedJulianDay",
        syntax: "toModifiedJulianDay(date)",
        description: "Days from 1858-11-17 to the date of a text.",
        examples: &["SELECT toModifiedJulianDay('2024-03-05')"],
        infer: |a| want_string(&a[0].ty, "toModifiedJulianDay").map(|()| Type::Int32),
        eval: |c| {
            let texts = Texts::of(c, 0)?;
            Ok(array((0..c.rows).map(|r| julian(texts.get(r))).collect::<Result<Vec<i32>>>()?))
        },
        ..BASE
    },
    Function {
        name: "toModifiedJulianDayOrNull",
        syntax: "toModifiedJulianDayOrNull(date)",
        description: "Days from 1858-11-17 to the date of a text, NULL where it is none.",
        examples: &["SELECT toModifiedJulianDayOrNull('x')"],
        infer: |a| want_string(&a[0].ty, "toModifiedJulianDayOrNull").map(|()| Type::nullable(Type::Int32)),
        eval: |c| {
            let texts = Texts::of(c, 0)?;
            let days = (0..c.rows).map(|r| julian(texts.get(r)).ok());
            Ok(Arc::new(days.collect::<PrimitiveArray<Int32Type>>()))
        },
        ..BASE
    },
    Function {
        name: "fromModifiedJulianDay",
        syntax: "fromModifiedJulianDay(n)",
        description: "The date so many days behind 1858-11-17, as text.",
        examples: &["SELECT fromModifiedJulianDay(60374)"],
        infer: |a| integer(a, "fromModifiedJulianDay").map(|()| Type::String),
        eval: |c| {
            let days = vals::<i64>(c, 0)?;
            build(c.rows, |r, out| match epoch_days(days.get(r)) {
                Some(days) => {
                    write_date(days, out);
                    Ok(())
                }
                None => {
                    let text = "Value cannot be represented as date because it's out of range";
                    Err(Error::new(Code::CannotFormatDateTime, text))
                }
            })
        },
        ..BASE
    },
    Function {
        name: "fromModifiedJulianDayOrNull",
        syntax: "fromModifiedJulianDayOrNull(n)",
        description: "The date so many days behind 1858-11-17 as text, NULL beyond the years 0 to 9999.",
        examples: &["SELECT fromModifiedJulianDayOrNull(60374)"],
        infer: |a| integer(a, "fromModifiedJulianDayOrNull").map(|()| Type::nullable(Type::String)),
        eval: |c| {
            let days = vals::<i64>(c, 0)?;
            let mut out = BinaryViewBuilder::with_capacity(c.rows);
            let mut text = Vec::new();
            for r in 0..c.rows {
                text.clear();
                match epoch_days(days.get(r)) {
                    Some(days) => {
                        write_date(days, &mut text);
                        out.append_value(&text);
                    }
                    None => out.append_null(),
                }
            }
            Ok(Arc::new(out.finish()))
        },
        ..BASE
    },
];

/// Days from 1858-11-17 to the epoch.
const JULIAN_EPOCH: i64 = 40_587;

fn number_of(args: &[Arg], name: &str) -> Result<()> {
    match &args[0].ty {
        ty if ty.is_number() || ty.is_decimal() || ty.is_wide() => Ok(()),
        ty => Err(illegal(ty, name)),
    }
}

fn integer(args: &[Arg], name: &str) -> Result<()> {
    if args[0].ty.is_integer() { Ok(()) } else { Err(illegal(&args[0].ty, name)) }
}

fn zone(arg: Option<&Arg>) -> Result<Option<Arc<str>>> {
    super::conversion::zone(arg, "YYYYMMDDhhmmssToDateTime")
}

fn from_digits(call: &Call<'_>) -> Result<ArrayRef> {
    let numbers = super::arithmetic::float_vals(call, 0)?;
    let scale = call.result.scale();
    let per_second = 10i64.pow(u32::from(scale.unwrap_or(0)));
    let mut offsets = Offsets::new(zone_of(call.result, call.context)?);
    let (first, last) = if scale.is_some() { ends(&mut offsets) } else { (0, i64::from(u32::MAX)) };
    let last_year = if scale.is_some() { LAST_YEARS.1 } else { LAST_YEARS.0 };
    let ticks = (0..call.rows).map(|r| {
        let n = numbers.get(r);
        if !n.is_finite() {
            let text = "Argument for function YYYYMMDDhhmmssToDateTime must be finite";
            return Err(Error::new(Code::BadArguments, text));
        }
        // The digits are those of the nearest whole number of 64 bits. What is left of a larger one counts as its fraction.
        let whole = n.round() as i64;
        let fraction = ((n - whole as f64) * per_second as f64).round() as i64 % per_second;
        let two = |below: i64| whole / below % 100;
        let parts = [whole / 10_000_000_000, two(100_000_000), two(1_000_000), two(10_000), two(100), two(1)];
        let (seconds, fraction) = match made(parts.map(|part| part as f64), last_year, &mut offsets) {
            Made::Nothing => (first, fraction),
            // More than 59 seconds or minutes may lead beyond the last day.
            Made::Seconds(seconds) if scale.is_some() => (seconds, fraction),
            Made::Seconds(seconds) => (seconds.min(last), fraction),
            Made::Beyond => (last, 0),
        };
        let ticks = i128::from(seconds) * i128::from(per_second) + i128::from(fraction);
        Ok(if scale.is_some() {
            ticks.clamp(i64::MIN.into(), i64::MAX.into())
        } else {
            ticks.clamp(0, u32::MAX.into())
        })
    });
    Ok(temporal(ticks.collect::<Result<_>>()?, call.result))
}

/// The day of a text `YYYY-MM-DD`.
fn julian(text: &[u8]) -> Result<i32> {
    let [a, b, c, d, b'-', e, f, b'-', g, h] = text else {
        return Err(Error::new(
            Code::CannotParseInputAssertionFailed,
            "Cannot parse input: expected a date YYYY-MM-DD",
        ));
    };
    let digits = [a, b, c, d, e, f, g, h];
    if !digits.iter().all(|b| b.is_ascii_digit()) {
        return Err(Error::new(Code::CannotParseInputAssertionFailed, "Cannot read input: expected a digit"));
    }
    let number = |digits: &[&u8]| digits.iter().fold(0i64, |n, d| n * 10 + i64::from(**d - b'0'));
    let (year, month, day) = (number(&[a, b, c, d]), number(&[e, f]), number(&[g, h]));
    if !(1..=12).contains(&month) || !(1..=i64::from(days_in_month(year, month as u8))).contains(&day) {
        let text = format!("Invalid date, out of range (year: {year}, month: {month}, day_of_month: {day})");
        return Err(Error::new(Code::CannotParseDate, text));
    }
    Ok((days_from_civil(year, month as u8, day as u8) + JULIAN_EPOCH) as i32)
}

/// Days since the epoch of a Modified Julian Day in the years 0 to 9999.
fn epoch_days(julian: i64) -> Option<i64> {
    let days = julian.checked_sub(JULIAN_EPOCH)?;
    (days_from_civil(0, 1, 1)..=days_from_civil(9999, 12, 31)).contains(&days).then_some(days)
}
