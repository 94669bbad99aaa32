//! Parts of a time in its zone: year, ISO week, day of the week, second.

use super::datetime::{call_zone, constant_text, temporal};
use super::moment::iso_week;
use super::num::*;
use super::zones::by_zones;
use super::{Arg, Call, FUNCTION, Family, Function, LowCardinality};
use crate::time::{Instants, Offsets, since_monday};
use crate::with_native;
use arrow::array::ArrayRef;
use olly_types::text::{Zone, civil_from_days, days_from_civil, days_in_month};
use olly_types::{Result, Type};

const BASE: Function =
    Function { family: Family::DateTime, arity: (1, 2), low_cardinality: LowCardinality::Dictionary, ..FUNCTION };
const PART: Function = Function { case_insensitive: false, ..BASE };

macro_rules! part {
    ($name:literal, $aliases:expr, $ty:ident, $doc:literal, $f:expr) => {
        Function {
            name: $name,
            aliases: $aliases,
            case_insensitive: true,
            syntax: concat!($name, "(time[, zone])"),
            description: $doc,
            examples: &[concat!("SELECT ", $name, "(toDateTime('2024-03-05 06:07:08', 'UTC'))")],
            infer: |a| part_type(a, $name, Type::$ty),
            eval: |c| part(c, $f),
            ..PART
        }
    };
}

macro_rules! fraction {
    ($name:literal, $alias:literal, $ty:ident, $digits:literal) => {
        Function {
            name: $name,
            aliases: &[$alias],
            case_insensitive: true,
            syntax: concat!($name, "(time[, zone])"),
            description: concat!("The first ", $digits, " digits of the second's fraction."),
            examples: &[concat!("SELECT ", $name, "(toDateTime64('2024-03-05 06:07:08.123', 3, 'UTC'))")],
            infer: |a| match &a[0].ty {
                Type::Date | Type::Date32 => Err(illegal(&a[0].ty, $name)),
                _ => part_type(a, $name, Type::$ty),
            },
            eval: |c| fraction(c, $digits),
            ..PART
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    part!("toYear", &["YEAR"], UInt16, "Year.", |c| c.year),
    part!("toQuarter", &["QUARTER"], UInt8, "Quarter, 1 to 4.", |c| (c.month - 1) / 3 + 1),
    part!("toMonth", &["MONTH"], UInt8, "Month, 1 to 12.", |c| c.month),
    part!("toDayOfMonth", &["DAY", "DAYOFMONTH"], UInt8, "Day of the month, 1 to 31.", |c| c.day),
    Function {
        eval: |c| {
            // One day of Date32 is counted as the one before it: the last that ClickHouse once had.
            let last = if *c.types[0].base() == Type::Date32 { days_from_civil(2299, 12, 31) } else { i64::MAX };
            part(c, |p| p.days - i64::from(p.days == last) - days_from_civil(p.year, 1, 1) + 1)
        },
        ..part!("toDayOfYear", &["DAYOFYEAR"], UInt16, "Day of the year, 1 to 366.", |c| c.days)
    },
    part!("toDaysInMonth", &[], UInt8, "Days of the month, 28 to 31.", |c| i64::from(days_in_month(
        c.year,
        c.month as u8
    ))),
    Function {
        eval: |c| match c.types[0].base() {
            // ClickHouse takes the day of a DateTime in UTC, whatever its zone, but that of a DateTime64 in the zone.
            Type::DateTime(_) => {
                let seconds = wide_vals(c, 0)?;
                let days = |r| (seconds.get(r) / 86_400) as i64 - days_from_civil(0, 1, 1);
                Ok(array((0..c.rows).map(|r| days(r) as u32).collect::<Vec<u32>>()))
            }
            _ => part(c, |p| (p.kept - days_from_civil(0, 1, 1)).max(0)),
        },
        ..part!("toDaysSinceYearZero", &["TO_DAYS"], UInt32, "Days since 0000-01-01.", |c| c.days)
    },
    part!("toYearNumSinceEpoch", &[], UInt16, "Years since 1970.", |c| (c.year - 1970).max(0)),
    part!("toMonthNumSinceEpoch", &[], UInt32, "Months since January 1970.", |c| ((c.year - 1970) * 12 + c.month - 1)
        .clamp(0, 65_535)),
    fraction!("toMillisecond", "MILLISECOND", UInt16, 3),
    fraction!("toMicrosecond", "MICROSECOND", UInt32, 6),
    fraction!("toNanosecond", "NANOSECOND", UInt32, 9),
    part!("toHour", &["HOUR"], UInt8, "Hour, 0 to 23.", |c| c.time / 3600),
    part!("toMinute", &["MINUTE"], UInt8, "Minute, 0 to 59.", |c| c.time / 60 % 60),
    part!("toSecond", &["SECOND"], UInt8, "Second, 0 to 59.", |c| c.time % 60),
    part!("toISOYear", &[], UInt16, "Year of the ISO week.", |c| iso_week(c.days).0),
    part!("toISOWeek", &[], UInt8, "ISO week, 1 to 53.", |c| iso_week(c.kept).1),
    part!("toYYYYMM", &[], UInt32, "Year and month as a number.", |c| c.year * 100 + c.month),
    part!("toYYYYMMDD", &[], UInt32, "Date as a number.", |c| c.year * 10_000 + c.month * 100 + c.day),
    part!("toYYYYMMDDhhmmss", &[], UInt64, "Date and time as a number.", |c| (c.year * 10_000 + c.month * 100 + c.day)
        * 1_000_000
        + c.time / 3600 * 10_000
        + c.time / 60 % 60 * 100
        + c.time % 60),
    Function {
        name: "toDayOfWeek",
        constant_in_block: &[1, 2],
        aliases: &["DAYOFWEEK"],
        case_insensitive: true,
        arity: (1, 3),
        // A text is read in a zone only where that is a constant.
        sees_constants: Some(|types| matches!(types, [text, _, _] if *text.base() == Type::String)),
        syntax: "toDayOfWeek(time[, mode[, zone]])",
        description: "Day of the week; mode 0: Monday 1 to Sunday 7.",
        examples: &["SELECT toDayOfWeek(toDate('2024-03-05'))"],
        infer: day_of_week_type,
        eval: |c| by_zones(c, 2, day_of_week),
        ..PART
    },
];

/// A local calendar time in parts.
struct Parts {
    year: i64,
    month: i64,
    day: i64,
    days: i64,
    /// The day as it is kept.
    kept: i64,
    /// Second of the day.
    time: i64,
}

fn part_type(args: &[Arg], name: &str, ty: Type) -> Result<Type> {
    temporal(&args[0].ty, name)?;
    if matches!(args[0].ty, Type::Date | Type::Date32) && matches!(name, "toHour" | "toMinute" | "toSecond") {
        return Err(illegal(&args[0].ty, name));
    }
    if let Some(zone) = args.get(1) {
        Zone::load(&constant_text(zone, name)?)?;
    }
    Ok(ty)
}

fn part(call: &Call<'_>, f: impl Fn(&Parts) -> i64) -> Result<ArrayRef> {
    let instants = Instants::of(call, 0)?;
    let mut offsets = Offsets::new(call_zone(call, 1)?);
    let mut out = Vec::with_capacity(call.rows);
    let mut last: Option<(i64, (i64, u8, u8))> = None;
    for row in 0..call.rows {
        let (local, _) = instants.local(row, &mut offsets);
        let days = local.div_euclid(86_400);
        let civil = match last {
            Some((d, civil)) if d == days => civil,
            _ => civil_from_days(days),
        };
        last = Some((days, civil));
        let (year, month, day) = (civil.0, i64::from(civil.1), i64::from(civil.2));
        let kept = if instants.is_days() { instants.kept_day(row, &mut offsets) } else { days };
        out.push(f(&Parts { year, month, day, days, kept, time: local.rem_euclid(86_400) }));
    }
    with_native!(call.result, T => Ok(array(out.into_iter().map(T::of_i64).collect::<Vec<T>>())))
}

/// Digits behind the second.
fn fraction(call: &Call<'_>, digits: u32) -> Result<ArrayRef> {
    let per_second = call.types[0].ticks_of_one();
    let times = wide_vals(call, 0)?;
    let part = |r| times.get(r).rem_euclid(per_second) * 10i128.pow(digits) / per_second;
    with_native!(call.result, T => Ok(array((0..call.rows).map(|r| T::of_i128(part(r))).collect::<Vec<T>>())))
}

fn day_of_week_type(args: &[Arg]) -> Result<Type> {
    temporal(&args[0].ty, "toDayOfWeek")?;
    match args.get(1) {
        Some(mode) if *mode.ty.base() != Type::UInt8 => Err(illegal(&mode.ty, "toDayOfWeek")),
        _ => Ok(Type::UInt8),
    }
}

fn day_of_week(call: &Call<'_>) -> Result<ArrayRef> {
    let modes = if call.args.len() > 1 { vals::<u8>(call, 1)? } else { Vals::One(0) };
    let instants = Instants::of(call, 0)?;
    let mut offsets = Offsets::new(call_zone(call, 2)?);
    let days = (0..call.rows).map(|r| instants.local(r, &mut offsets).0.div_euclid(86_400));
    let value = |(row, d): (usize, i64)| {
        let monday = since_monday(d);
        let sunday = (monday + 1) % 7;
        (match modes.get(row) & 3 {
            0 => monday + 1,
            1 => monday,
            2 => sunday,
            _ => sunday + 1,
        }) as u8
    };
    Ok(array(days.enumerate().map(value).collect::<Vec<u8>>()))
}
