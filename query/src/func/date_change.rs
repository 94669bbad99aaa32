//! Times with one part replaced, moved between UTC and a zone, and made of numbers that hold them (`YYYYMMDD`, days since the
//! year 0, Snowflake IDs).

use super::composed::{COMPOSED, evaluate, text, type_of};
use super::datetime::constant_text;
use super::num::*;
use super::{Arg, Call, EvalContext, FUNCTION, Family, Function};
use crate::bind::{as_call_of, call_named};
use crate::expr::Expr;
use crate::time::{Instants, Offsets, temporal, zone_of};
use arrow::array::ArrayRef;
use olly_types::text::{Zone, civil_from_days, days_from_civil};
use olly_types::{Code, Error, Result, Type, Value};

const BASE: Function = Function { family: Family::DateTime, arity: (2, 2), ..FUNCTION };

macro_rules! change {
    ($name:literal, $part:ident, $doc:literal) => {
        Function {
            name: $name,
            syntax: concat!($name, "(time, value)"),
            description: concat!(
                "The time with another ",
                $doc,
                "; the type's first value where there is no such ",
                $doc,
                "."
            ),
            examples: &[concat!("SELECT ", $name, "(toDateTime('2024-03-05 06:07:08', 'UTC'), 4)")],
            never_constant: |_| true,
            infer: |a| change_type(a, Part::$part, $name),
            eval: |c| change(c, Part::$part),
            ..BASE
        }
    };
}
macro_rules! days_since {
    ($name:literal, $ty:ident, $aliases:expr) => {
        Function {
            name: $name,
            aliases: $aliases,
            arity: (1, 1),
            syntax: concat!($name, "(n)"),
            description: concat!(stringify!($ty), " of days since 0000-01-01."),
            examples: &[concat!("SELECT ", $name, "(739136)")],
            infer: |a| if a[0].ty.is_integer() { Ok(Type::$ty) } else { Err(illegal(&a[0].ty, $name)) },
            eval: from_year_zero,
            ..BASE
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    change!("changeYear", Year, "year"),
    change!("changeMonth", Month, "month"),
    change!("changeDay", Day, "day"),
    change!("changeHour", Hour, "hour"),
    change!("changeMinute", Minute, "minute"),
    change!("changeSecond", Second, "second"),
    days_since!("fromDaysSinceYearZero", Date, &["FROM_DAYS"]),
    days_since!("fromDaysSinceYearZero32", Date32, &[]),
    Function {
        name: "toUTCTimestamp",
        aliases: &["to_utc_timestamp"],
        syntax: "toUTCTimestamp(time, zone)",
        description: "The UTC time at which clocks in the zone show the time.",
        examples: &["SELECT toUTCTimestamp(toDateTime('2024-01-01 12:00:00'), 'Asia/Tokyo')"],
        infer: |a| moved_type(a, "toUTCTimestamp"),
        // The zone's offset at that time in UTC, which near a change of clocks is another one.
        eval: |c| moved(c, |zone, seconds| seconds.saturating_sub(zone.offset_at(seconds))),
        ..BASE
    },
    Function {
        name: "fromUTCTimestamp",
        aliases: &["from_utc_timestamp"],
        syntax: "fromUTCTimestamp(time, zone)",
        description: "What clocks in the zone show at a UTC time.",
        examples: &["SELECT fromUTCTimestamp(toDateTime('2024-01-01 12:00:00'), 'Asia/Tokyo')"],
        infer: |a| moved_type(a, "fromUTCTimestamp"),
        eval: |c| moved(c, |zone, seconds| seconds.saturating_add(zone.offset_at(seconds))),
        ..BASE
    },
    Function {
        name: "dateTimeToSnowflakeID",
        arity: (1, 2),
        syntax: "dateTimeToSnowflakeID(time[, epoch])",
        description: "The first Snowflake ID of a DateTime; the epoch is in milliseconds since 1970.",
        examples: &["SELECT dateTimeToSnowflakeID(toDateTime('2021-08-15 18:57:56', 'Asia/Shanghai'))"],
        infer: |a| match &a[0].ty {
            Type::DateTime(_) => epoch_type(a, "dateTimeToSnowflakeID").map(|()| Type::UInt64),
            other => Err(illegal(other, "dateTimeToSnowflakeID")),
        },
        eval: to_snowflake,
        ..BASE
    },
    Function {
        name: "dateTime64ToSnowflakeID",
        arity: (1, 2),
        syntax: "dateTime64ToSnowflakeID(time[, epoch])",
        description: "The first Snowflake ID of a DateTime64; the epoch is in milliseconds since 1970.",
        examples: &["SELECT dateTime64ToSnowflakeID(toDateTime64('2021-08-15 18:57:56.493', 3, 'Asia/Shanghai'))"],
        infer: |a| match &a[0].ty {
            Type::DateTime64(..) => epoch_type(a, "dateTime64ToSnowflakeID").map(|()| Type::UInt64),
            other => Err(illegal(other, "dateTime64ToSnowflakeID")),
        },
        eval: to_snowflake,
        ..BASE
    },
    Function {
        name: "snowflakeIDToDateTime",
        arity: (1, 3),
        syntax: "snowflakeIDToDateTime(id[, epoch[, zone]])",
        description: "The DateTime of a Snowflake ID.",
        examples: &["SELECT snowflakeIDToDateTime(toUInt64(7204436857747984384), 0, 'UTC')"],
        infer: |a| Ok(Type::DateTime(snowflake_zone(a, "snowflakeIDToDateTime")?)),
        eval: |c| from_snowflake(c, 1000),
        ..BASE
    },
    Function {
        name: "snowflakeIDToDateTime64",
        arity: (1, 3),
        syntax: "snowflakeIDToDateTime64(id[, epoch[, zone]])",
        description: "The DateTime64(3) of a Snowflake ID.",
        examples: &["SELECT snowflakeIDToDateTime64(toUInt64(7204436857747984384), 0, 'UTC')"],
        infer: |a| Ok(Type::DateTime64(3, snowflake_zone(a, "snowflakeIDToDateTime64")?)),
        eval: |c| from_snowflake(c, 1),
        ..BASE
    },
    Function {
        name: "YYYYMMDDToDate",
        family: Family::DateTime,
        arity: (1, 1),
        syntax: "YYYYMMDDToDate(n)",
        description: "Date of a number whose digits it is.",
        examples: &["SELECT YYYYMMDDToDate(20240305)"],
        infer: |a| super::calendar_make::numbers(a, 1, "YYYYMMDDToDate").map(|()| Type::Date),
        eval: super::calendar_make::date_of_digits,
        ..BASE
    },
    Function {
        name: "YYYYMMDDToDate32",
        family: Family::DateTime,
        arity: (1, 1),
        syntax: "YYYYMMDDToDate32(n)",
        description: "Date32 of a number whose digits it is.",
        examples: &["SELECT YYYYMMDDToDate32(20240305)"],
        infer: |a| super::calendar_make::numbers(a, 1, "YYYYMMDDToDate32").map(|()| Type::Date32),
        eval: super::calendar_make::date_of_digits,
        ..BASE
    },
    Function {
        name: "UTCTimestamp",
        aliases: &["UTC_timestamp"],
        case_insensitive: true,
        family: Family::DateTime,
        arity: (0, 0),
        deterministic: false,
        constant_in_query: true,
        syntax: "UTCTimestamp()",
        description: "Start of the query as DateTime('UTC').",
        examples: &["SELECT UTCTimestamp() > toDateTime(0)"],
        infer: |a| type_of(a, |_, c| call_named("now", vec![text("UTC")], c)),
        eval: |c| evaluate(c, |_, c| call_named("now", vec![text("UTC")], c)),
        ..COMPOSED
    },
    Function {
        name: "toInterval",
        family: Family::Conversion,
        syntax: "toInterval(n, unit)",
        description: "Interval of n units that a text names.",
        examples: &["SELECT toInterval(5, 'day')"],
        infer: |a| type_of(a, interval),
        eval: |c| evaluate(c, interval),
        ..COMPOSED
    },
];

#[derive(Clone, Copy, PartialEq)]
enum Part {
    Year,
    Month,
    Day,
    Hour,
    Minute,
    Second,
}

fn change_type(args: &[Arg], part: Part, name: &str) -> Result<Type> {
    if !args[1].ty.is_integer() {
        return Err(illegal(&args[1].ty, name));
    }
    let of_day = matches!(part, Part::Hour | Part::Minute | Part::Second);
    match &args[0].ty {
        Type::Date if of_day => Ok(Type::DateTime(None)),
        Type::Date32 if of_day => Ok(Type::DateTime64(3, None)),
        t if t.is_temporal() => Ok(t.clone()),
        other => Err(illegal(other, name)),
    }
}

/// First and last day of each type, and the last second of DateTime.
fn ends(ty: &Type) -> (i64, i64) {
    match ty.base() {
        Type::Date => (0, i64::from(u16::MAX)),
        Type::DateTime(_) => (0, i64::from(u32::MAX)),
        _ => (days_from_civil(0, 1, 1), days_from_civil(9999, 12, 31)),
    }
}

fn change(call: &Call<'_>, part: Part) -> Result<ArrayRef> {
    let values = match call.types[1] {
        // What 63 bits do not hold is beyond every year too.
        Type::UInt64 => vals::<u64>(call, 1)?.map(|v| i64::try_from(v).unwrap_or(i64::MAX)),
        _ => vals::<i64>(call, 1)?,
    };
    let instants = Instants::of(call, 0)?;
    let mut own = Offsets::new(zone_of(&call.types[0], call.context)?);
    let mut shown = Offsets::new(zone_of(call.result, call.context)?);
    let (first, last) = ends(call.result);
    let per_second = call.result.ticks_of_one();
    let days_out = matches!(call.result.base(), Type::Date | Type::Date32);
    let row = |r| {
        let (local, ticks) = instants.local(r, &mut own);
        let (day, time) = (local.div_euclid(86_400), local.rem_euclid(86_400));
        let (y, m, d) = civil_from_days(day);
        let new = values.get(r);
        let in_range = match part {
            Part::Year => new >= 0,
            Part::Month => (1..=12).contains(&new),
            Part::Day => (1..=31).contains(&new),
            Part::Hour => (0..24).contains(&new),
            Part::Minute | Part::Second => (0..60).contains(&new),
        };
        // A day that the month lacks is one of the next month.
        let date = |y: i64, m: u8, d: i64| days_from_civil(y.clamp(0, 10_000), m, 1) + d - 1;
        let (day, time) = match part {
            _ if !in_range => (first, 0),
            Part::Year if new > 9999 => (last, 86_399),
            Part::Year => (date(new, m, i64::from(d)), time),
            Part::Month => (date(y, new as u8, i64::from(d)), time),
            Part::Day => (date(y, m, new), time),
            Part::Hour => (day, new * 3600 + time % 3600),
            Part::Minute => (day, time / 3600 * 3600 + new * 60 + time % 60),
            Part::Second => (day, time / 60 * 60 + new),
        };
        if days_out {
            return i128::from(day.clamp(first, last));
        }
        if !in_range && matches!(call.result.base(), Type::DateTime(_)) {
            return 0;
        }
        let seconds = shown.utc(day * 86_400 + time);
        match call.result.base() {
            Type::DateTime(_) => i128::from(seconds.clamp(first, last)),
            _ => {
                let ticks = match part {
                    _ if !in_range => 0,
                    Part::Year if new > 9999 => per_second - 1,
                    _ => i128::from(ticks),
                };
                let ticks = i128::from(seconds) * per_second + ticks;
                ticks.clamp(i128::from(i64::MIN), i128::from(i64::MAX))
            }
        }
    };
    Ok(temporal((0..call.rows).map(row).collect(), call.result))
}

fn from_year_zero(call: &Call<'_>) -> Result<ArrayRef> {
    let days = wide_vals(call, 0)?;
    let day = |r| match days.get(r) {
        n @ 0.. => Ok(n + i128::from(days_from_civil(0, 1, 1))),
        n => Err(Error::new(Code::ArgumentOutOfBound, format!("Expected a non-negative integer, got: {n}"))),
    };
    Ok(temporal((0..call.rows).map(day).collect::<Result<_>>()?, call.result))
}

fn moved_type(args: &[Arg], name: &str) -> Result<Type> {
    Zone::load(&constant_text(&args[1], name)?)?;
    match &args[0].ty {
        t @ (Type::DateTime(_) | Type::DateTime64(..)) if t.time_zone().is_none() => Ok(t.in_session_zone()),
        other => Err(illegal(other, name)),
    }
}

fn moved(call: &Call<'_>, f: impl Fn(Zone, i64) -> i64) -> Result<ArrayRef> {
    let zone = match call.constant(1)? {
        Some(Value::Bytes(name)) => Zone::load(&String::from_utf8_lossy(&name))?,
        _ => return Err(Error::new(Code::IllegalColumn, "The time zone must be a constant string")),
    };
    let per_second = call.types[0].ticks_of_one();
    let times = wide_vals(call, 0)?;
    let whole = matches!(call.result.base(), Type::DateTime(_));
    let row = |r| {
        let ticks = times.get(r);
        let seconds = f(zone, ticks.div_euclid(per_second) as i64);
        // A DateTime stays within its own range.
        let seconds = if whole { seconds.clamp(0, i64::from(u32::MAX)) } else { seconds };
        // So does a DateTime64, whose nanoseconds end in 2262.
        let moved = i128::from(seconds) * per_second + ticks.rem_euclid(per_second);
        moved.clamp(i128::from(i64::MIN), i128::from(i64::MAX))
    };
    Ok(temporal((0..call.rows).map(row).collect(), call.result))
}

/// Bits of a Snowflake ID behind its milliseconds.
const SEQUENCE: u32 = 22;

fn epoch_type(args: &[Arg], name: &str) -> Result<()> {
    match args.get(1) {
        Some(epoch) if !epoch.ty.is_unsigned_integer() || epoch.constant.is_none() => Err(illegal(&epoch.ty, name)),
        _ => Ok(()),
    }
}

fn epoch(call: &Call<'_>) -> Result<i128> {
    Ok(if call.args.len() > 1 { wide_vals(call, 1)?.get(0) } else { 0 })
}

fn snowflake_zone(args: &[Arg], name: &str) -> Result<Option<std::sync::Arc<str>>> {
    if args[0].ty != Type::UInt64 {
        return Err(illegal(&args[0].ty, name));
    }
    epoch_type(args, name)?;
    super::conversion::zone(args.get(2), name)
}

fn to_snowflake(call: &Call<'_>) -> Result<ArrayRef> {
    let (times, epoch) = (wide_vals(call, 0)?, epoch(call)?);
    let per_second = call.types[0].ticks_of_one();
    // Finer times are rounded as floats, as in ClickHouse.
    let milliseconds = |ticks: i128| match per_second {
        1..=1000 => ticks * (1000 / per_second) - epoch,
        _ => (ticks as f64 * (1000.0 / per_second as f64) - epoch as f64).round() as i128,
    };
    let id = |r| (milliseconds(times.get(r)) << SEQUENCE) as u64;
    Ok(array((0..call.rows).map(id).collect::<Vec<u64>>()))
}

/// `unit`: milliseconds of a tick of the result.
fn from_snowflake(call: &Call<'_>, unit: i128) -> Result<ArrayRef> {
    let (ids, epoch) = (wide_vals(call, 0)?, epoch(call)?);
    Ok(temporal((0..call.rows).map(|r| ((ids.get(r) >> SEQUENCE) + epoch) / unit).collect(), call.result))
}

fn interval(args: &[Expr], context: &EvalContext) -> Result<Expr> {
    let Some(Value::Bytes(unit)) = args[1].as_literal() else {
        return Err(Error::new(Code::BadArguments, "The unit of function toInterval must be a constant string"));
    };
    let unit = String::from_utf8_lossy(unit).to_ascii_lowercase();
    let mut known = olly_types::ty::IntervalUnit::ALL.into_iter().map(|u| u.to_string());
    let Some(unit) = known.find(|u| u.eq_ignore_ascii_case(&unit)) else {
        let text = format!("{unit} doesn't look like an interval unit in toInterval");
        return Err(Error::new(Code::BadArguments, text));
    };
    as_call_of(call_named(&format!("toInterval{unit}"), vec![args[0].clone()], context)?, args, context)
}
