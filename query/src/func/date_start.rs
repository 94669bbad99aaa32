//! Starts of the unit or interval that holds a time, and last days.

use super::datetime::{call_unit, call_zone, constant_text, own_zone, temporal, unit_named};
use super::num::*;
use super::zones::by_zones;
use super::{Arg, Call, Column, FUNCTION, Family, Function, LowCardinality, interval_origin};
use crate::time::{self, Instants, Offsets, since_monday, since_sunday};
use arrow::array::{ArrayRef, AsArray};
use arrow::datatypes::UInt32Type;
use olly_types::text::{Zone, civil_from_days, days_from_civil};
use olly_types::ty::{FIRST_DAY, FIRST_DAY_OF_TABLE, IntervalUnit};
use olly_types::{Code, Error, Result, Type};
use std::sync::Arc;

const BASE: Function =
    Function { family: Family::DateTime, arity: (1, 2), low_cardinality: LowCardinality::Dictionary, ..FUNCTION };
const PART: Function = Function { case_insensitive: false, ..BASE };

macro_rules! start {
    ($name:literal, $unit:ident, $n:literal, $doc:literal) => {
        Function {
            name: $name,
            syntax: concat!($name, "(time[, zone])"),
            description: $doc,
            examples: &[concat!("SELECT ", $name, "(toDateTime('2024-03-05 06:07:08', 'UTC'))")],
            infer: |a| start_type(a, $name, IntervalUnit::$unit),
            eval: |c| start(c, IntervalUnit::$unit, $n),
            ..PART
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    start!("toStartOfNanosecond", Nanosecond, 1, "Start of the nanosecond."),
    start!("toStartOfMicrosecond", Microsecond, 1, "Start of the microsecond."),
    start!("toStartOfMillisecond", Millisecond, 1, "Start of the millisecond."),
    start!("toStartOfSecond", Second, 1, "Start of the second."),
    start!("toStartOfMinute", Minute, 1, "Start of the minute."),
    start!("toStartOfFiveMinutes", Minute, 5, "Start of the five-minute interval."),
    start!("toStartOfTenMinutes", Minute, 10, "Start of the ten-minute interval."),
    start!("toStartOfFifteenMinutes", Minute, 15, "Start of the fifteen-minute interval."),
    Function {
        // Counted from the epoch, whatever the zone.
        eval: |c| start_by_result(c, IntervalUnit::Minute, &Vals::One(30), Zone::Utc, true),
        ..start!("timeSlot", Minute, 30, "Start of the half hour.")
    },
    start!("toStartOfHour", Hour, 1, "Start of the hour."),
    start!("toStartOfDay", Day, 1, "Start of the day."),
    start!("toMonday", Week, 1, "Monday of the week."),
    start!("toStartOfMonth", Month, 1, "First day of the month."),
    start!("toStartOfQuarter", Quarter, 1, "First day of the quarter."),
    start!("toStartOfYear", Year, 1, "First day of the year."),
    Function { name: "toStartOfFiveMinute", ..alias_of_five() },
    Function {
        name: "toStartOfWeek",
        constant_in_block: &[1, 2],
        arity: (1, 3),
        syntax: "toStartOfWeek(time[, mode[, zone]])",
        description: "First day of the week: Sunday in mode 0, Monday in mode 1.",
        examples: &["SELECT toStartOfWeek(toDate('2024-03-05'), 1)"],
        infer: |a| start_type(&a[..1], "toStartOfWeek", IntervalUnit::Week),
        eval: |c| by_zones(c, 2, |c| day_of_week(c, 0)),
        ..PART
    },
    Function {
        name: "toLastDayOfWeek",
        constant_in_block: &[1, 2],
        arity: (1, 3),
        syntax: "toLastDayOfWeek(time[, mode[, zone]])",
        description: "Last day of the week: Saturday in mode 0, Sunday in mode 1.",
        examples: &["SELECT toLastDayOfWeek(toDate('2024-03-05'), 1)"],
        infer: |a| start_type(&a[..1], "toLastDayOfWeek", IntervalUnit::Week),
        eval: |c| by_zones(c, 2, |c| day_of_week(c, 6)),
        ..PART
    },
    Function {
        name: "toStartOfISOYear",
        syntax: "toStartOfISOYear(time[, zone])",
        description: "Monday of the first ISO week of the ISO year.",
        examples: &["SELECT toStartOfISOYear(toDate('2024-01-05'))"],
        infer: |a| start_type(a, "toStartOfISOYear", IntervalUnit::Year),
        eval: |c| {
            let instants = Instants::of(c, 0)?;
            let mut offsets = Offsets::new(call_zone(c, 1)?);
            let monday = |day: i64| day - since_monday(day);
            let out = (0..c.rows).map(|r| {
                let last = if *c.result == Type::Date { i64::from(u16::MAX) } else { i64::MAX };
                let days = instants.local(r, &mut offsets).0.div_euclid(86_400).min(last);
                // The year of the week's Thursday, whose first week holds the 4th of January.
                let (year, _, _) = civil_from_days(monday(days) + 3);
                i128::from(monday(days_from_civil(year, 1, 4)))
            });
            Ok(clamped(out.collect(), c.result))
        },
        ..PART
    },
    Function {
        name: "toLastDayOfMonth",
        aliases: &["LAST_DAY"],
        case_insensitive: true,
        syntax: "toLastDayOfMonth(time)",
        description: "Last day of the month.",
        examples: &["SELECT toLastDayOfMonth(toDate('2024-02-05'))"],
        infer: |a| start_type(a, "toLastDayOfMonth", IntervalUnit::Month),
        eval: last_day,
        ..PART
    },
    Function {
        name: "toStartOfInterval",
        aliases: &["date_bin", "time_bucket"],
        arity: (2, 4),
        syntax: "toStartOfInterval(time, INTERVAL n unit[, origin][, zone])",
        description: "Start of the interval of n units that holds the time, counted from the origin where there is one.",
        examples: &["SELECT toStartOfInterval(toDateTime('2024-03-05 06:07:08', 'UTC'), INTERVAL 5 MINUTE)"],
        infer: interval_start_type,
        eval: interval_start,
        ..PART
    },
    Function {
        name: "date_trunc",
        aliases: &["dateTrunc", "DATE_TRUNC"],
        case_insensitive: true,
        arity: (2, 3),
        syntax: "date_trunc(unit, time[, zone])",
        description: "Start of the unit that holds the time.",
        examples: &["SELECT date_trunc('hour', toDateTime('2024-03-05 06:07:08', 'UTC'))"],
        infer: trunc_type,
        eval: trunc,
        ..PART
    },
];

const fn alias_of_five() -> Function {
    Function {
        syntax: "toStartOfFiveMinute(time[, zone])",
        description: "Start of the five-minute interval.",
        examples: &["SELECT toStartOfFiveMinute(toDateTime('2024-03-05 06:07:08', 'UTC'))"],
        infer: |a| start_type(a, "toStartOfFiveMinute", IntervalUnit::Minute),
        eval: |c| start(c, IntervalUnit::Minute, 5),
        ..PART
    }
}

fn start_type(args: &[Arg], name: &str, unit: IntervalUnit) -> Result<Type> {
    temporal(&args[0].ty, name)?;
    let zone = own_zone(args, 1, name)?;
    start_result(&args[0].ty, unit, zone, name)
}

/// Type of a start: dates for weeks and more, DateTime below, DateTime64 where the unit or the argument has a fraction.
fn start_result(ty: &Type, unit: IntervalUnit, zone: Option<Arc<str>>, name: &str) -> Result<Type> {
    use IntervalUnit::*;
    let digits = time::unit_digits(unit);
    match unit {
        Week | Month | Quarter | Year if name == "date_trunc" && matches!(ty, Type::Date32 | Type::DateTime64(..)) => {
            Ok(Type::Date32)
        }
        Week | Month | Quarter | Year => Ok(Type::Date),
        Day if name == "date_trunc" && *ty == Type::Date32 => Ok(Type::DateTime64(0, zone)),
        _ if matches!(ty, Type::Date | Type::Date32) && time::is_below_day(unit) => Err(illegal(ty, name)),
        Nanosecond | Microsecond | Millisecond => match ty {
            Type::DateTime64(..) if name == "date_trunc" => Ok(Type::DateTime64(digits, zone)),
            Type::DateTime64(p, _) => Ok(Type::DateTime64((*p).max(digits), zone)),
            _ => Err(illegal(ty, name)),
        },
        Second if matches!(ty, Type::DateTime64(..)) && name == "toStartOfSecond" => {
            Ok(Type::DateTime64(ty.scale().unwrap_or(0), zone))
        }
        Second if name == "toStartOfSecond" => Err(illegal(ty, name)),
        _ if name == "date_trunc" && matches!(ty, Type::DateTime64(..)) => Ok(Type::DateTime64(0, zone)),
        _ => Ok(Type::DateTime(zone)),
    }
}

/// Times begin in the zone that the result is in, days in that of the argument: stored columns may have another than the session.
fn start(call: &Call<'_>, unit: IntervalUnit, n: i64) -> Result<ArrayRef> {
    let zone = match call.result {
        Type::DateTime(_) | Type::DateTime64(..) => time::zone_of(call.result, call.context)?,
        _ => call_zone(call, 1)?,
    };
    if matches!(unit, IntervalUnit::Minute | IntervalUnit::Hour | IntervalUnit::Day) {
        return start_by_result(call, unit, &Vals::One(n), zone, true);
    }
    start_in(call, unit, &Vals::One(n), zone, true)
}

/// [`start_of_cut`] for the wider results of `enable_extended_results_for_datetime_functions`, else [`start_in`].
fn start_by_result(call: &Call<'_>, unit: IntervalUnit, n: &Vals<i64>, zone: Zone, clamp: bool) -> Result<ArrayRef> {
    match call.result {
        Type::Date32 | Type::DateTime64(..) => start_of_cut(call, unit, n, zone, clamp),
        _ => start_in(call, unit, n, zone, clamp),
    }
}

/// As [`start_in`], but for seconds and longer units a fraction is cut off first, before 1970 towards it.
fn start_of_cut(call: &Call<'_>, unit: IntervalUnit, n: &Vals<i64>, zone: Zone, clamp: bool) -> Result<ArrayRef> {
    let mut args = call.args.to_vec();
    if let (false, Type::DateTime64(p, _), Some(Column::Array(times) | Column::Const(times))) =
        (time::unit_digits(unit) > 0, &call.types[0], args.first())
    {
        let per = 10i64.pow(u32::from(*p));
        let whole = array(natives::<i64>(times)?.into_iter().map(|v| v / per * per).collect::<Vec<i64>>());
        let constant = matches!(args.first(), Some(Column::Const(_)));
        args[0] = if constant { Column::Const(whole) } else { Column::Array(whole) };
    }
    start_in(&Call { args: &args, ..*call }, unit, n, zone, clamp)
}

/// A result that its type doesn't hold is the type's nearest value with `clamp`, else it wraps.
fn start_in(call: &Call<'_>, unit: IntervalUnit, n: &Vals<i64>, zone: Zone, clamp: bool) -> Result<ArrayRef> {
    use IntervalUnit::*;
    if let Some(starts) = divided(call, unit, n, zone) {
        return Ok(starts);
    }
    let instants = Instants::of(call, 0)?;
    let mut offsets = Offsets::new(zone);
    let (own, result) = (instants.per_second(), call.result.ticks_of_one());
    let days_out = matches!(call.result.base(), Type::Date | Type::Date32);
    let given = |seconds: i64| if days_out { seconds.div_euclid(86_400).into() } else { i128::from(seconds) * result };
    let wholes = (time::has_whole(zone, 60), time::has_whole_hours(zone));
    let mut early_wholes = None;
    let mut out = Vec::with_capacity(call.rows);
    // Neighbours mostly begin together: the last start, and the ticks for which it is known to hold.
    let keeps = n.is_const() && !instants.is_days();
    let mut last = (0..0, 0);
    for row in 0..call.rows {
        if last.0.contains(&instants.ticks(row)) {
            out.push(last.1);
            continue;
        }
        let n = n.get(row);
        if n <= 0 {
            return Err(Error::new(Code::ArgumentOutOfBound, "Value of the interval must be positive"));
        }
        let (seconds, ticks) = instants.utc(row, &mut offsets);
        // A DateTime64(0) holds times whose start no i64 does. All that are so early are shown as the year 0.
        let seconds = seconds.max(i64::MIN / 2);
        // Longer ones begin at a quarter of an hour, if the zone's offset is whole ones and does not change in it.
        let mut alike = Some(900);
        let start = match unit {
            Nanosecond | Microsecond | Millisecond => {
                let step = match unit {
                    Millisecond => result / 1_000,
                    Microsecond => result / 1_000_000,
                    _ => result / 1_000_000_000,
                }
                .max(1)
                .saturating_mul(i128::from(n));
                let total = i128::from(seconds) * result + i128::from(ticks) * result / own;
                out.push(total - total.rem_euclid(step));
                continue;
            }
            // Before 1970 all offsets since 1900 count, and ClickHouse's table of days, which for these begins on its third day.
            Second | Minute if (FIRST_DAY * 86_400..0).contains(&seconds) => {
                let wholes =
                    early_wholes.get_or_insert_with(|| (time::had_whole(zone, 60), time::had_whole(zone, 3600)));
                let (width, whole) = clock_width(unit, n, *wholes);
                let day = offsets.local(seconds).div_euclid(86_400);
                let from = if whole && seconds >= (FIRST_DAY_OF_TABLE + 2) * 86_400 { 0 } else { offsets.day(day) };
                alike = None;
                given(seconds - (seconds - from).rem_euclid(width))
            }
            Second | Minute | Hour => {
                let (width, whole) = clock_width(unit, n, wholes);
                // Zones had odd seconds before 1970 that have none since.
                let whole = whole && (seconds >= 0 || unit != Minute || offsets.at(seconds) % 60 == 0);
                if unit != Hour {
                    alike = whole.then_some(width);
                }
                given(clock_start(seconds, unit, (width, whole), &mut offsets))
            }
            _ => {
                let days = instants.local(row, &mut offsets).0.div_euclid(86_400);
                let mut start = start_day(days, unit, n);
                // ClickHouse's table of days begins in 1900, and so do the intervals of the days in it.
                let is_of_table = unit == Year || unit == Day && *call.types[0].base() == Type::Date32;
                if is_of_table && days >= FIRST_DAY_OF_TABLE {
                    start = start.max(FIRST_DAY_OF_TABLE);
                }
                if clamp && *call.result == Type::Date && days < 0 {
                    0
                } else if days_out {
                    i128::from(start)
                } else {
                    let midnight = offsets.day(start);
                    // The first midnight that a DateTime holds stands for the days that began before the epoch.
                    given(if unit == Day && midnight < 0 && matches!(call.types[0], Type::DateTime(_)) {
                        let first = offsets.local(0).div_euclid(86_400);
                        let first = if offsets.day(first) < 0 { first + 1 } else { first };
                        offsets.day(first)
                    } else {
                        midnight
                    })
                }
            }
        };
        if let Some(alike) = alike.filter(|_| keeps) {
            let from = seconds - seconds.rem_euclid(alike);
            let to = from.saturating_add(alike);
            let offset = offsets.at(from);
            // Hours are counted from midnight, which may be on no quarter of an hour where clocks have changed since.
            let is_on_quarters = offset % 900 == 0 && (unit != Hour || start % (900 * result) == 0);
            if matches!(unit, Second | Minute) || (is_on_quarters && offsets.at(to - 1) == offset) {
                last = (i128::from(from) * own..i128::from(to) * own, start);
            }
        }
        out.push(start);
    }
    Ok(if clamp { clamped(out, call.result) } else { time::temporal(out, call.result) })
}

/// The seconds of `n` seconds, minutes or hours, and whether a division finds their starts in a zone that is whole `minutes` or
/// `hours` from UTC.
pub(super) fn clock_width(unit: IntervalUnit, n: i64, (minutes, hours): (bool, bool)) -> (i64, bool) {
    let width = n.saturating_mul(match unit {
        IntervalUnit::Second => 1,
        IntervalUnit::Minute => 60,
        _ => 3600,
    });
    (width, if unit != IntervalUnit::Hour && width % 60 == 0 { minutes } else { hours })
}

/// Hours are counted from local midnight, so half-hour zones get round ones; minutes and seconds from the epoch, but from local
/// midnight too where the zone is no whole minutes or hours from UTC. `width` and `whole`: of [`clock_width`].
pub(super) fn clock_start(seconds: i64, unit: IntervalUnit, (width, whole): (i64, bool), offsets: &mut Offsets) -> i64 {
    match unit {
        IntervalUnit::Hour if width > 3600 => hours(seconds, width, offsets),
        _ if !whole && (seconds >= 0 || unit == IntervalUnit::Minute) => {
            let day = offsets.local(seconds).div_euclid(86_400);
            let midnight = offsets.day(day);
            seconds - (seconds - midnight).rem_euclid(width)
        }
        IntervalUnit::Hour => seconds - (seconds + offsets.at(seconds)).rem_euclid(width),
        _ => seconds - seconds.rem_euclid(width),
    }
}

/// Starts of times that a division by a number of seconds finds, as in most zones it does; None where it takes more.
fn divided(call: &Call<'_>, unit: IntervalUnit, n: &Vals<i64>, zone: Zone) -> Option<ArrayRef> {
    use IntervalUnit::*;
    let (Vals::One(n @ 1..), Type::DateTime(_)) = (n, call.result) else {
        return None;
    };
    let (seconds, whole) = match unit {
        Second => (1, time::has_whole_hours(zone)),
        Minute => (60, time::has_whole(zone, 60)),
        Hour if *n == 1 => (3600, time::has_whole_hours(zone)),
        Day if *n == 1 => (86_400, zone == Zone::Utc),
        _ => return None,
    };
    let width = u32::try_from(n.checked_mul(seconds)?).ok().filter(|_| whole)?;
    let Some(Column::Array(times)) = call.args.first() else { return None };
    let times = match call.types.first()? {
        Type::DateTime(_) => times.as_primitive_opt::<UInt32Type>()?.values().clone(),
        Type::DateTime64(precision, _) => time::whole_seconds(times, *precision)?.into(),
        _ => return None,
    };
    let mut starts = Vec::with_capacity(times.len());
    // Neighbours mostly begin together, which is seen of many at once.
    for run in times.chunks(64) {
        let start = run[0] - run[0] % width;
        match run.iter().fold(true, |all, time| all & (*time >= start) & (time.wrapping_sub(start) < width)) {
            true => starts.resize(starts.len() + run.len(), start),
            false => starts.extend(run.iter().map(|time| time - time % width)),
        }
    }
    Some(array(starts))
}

/// Start of the `width` seconds (whole hours) since local midnight that hold a time, by the clock on the wall: on a day that
/// changes its offset the hours behind the change keep their numbers, and none starts before it (ClickHouse's
/// `DateLUTImpl::toStartOfHourInterval`).
fn hours(seconds: i64, width: i64, offsets: &mut Offsets) -> i64 {
    let day = offsets.local(seconds).div_euclid(86_400);
    let (midnight, clock) = (offsets.day(day), day.saturating_mul(86_400));
    let (since, wall) = (seconds - midnight, offsets.local(seconds) - clock);
    let amount = wall - since;
    if amount == 0 {
        return midnight + since - since.rem_euclid(width);
    }
    // Offsets change on quarter hours. A day without its midnight begins with the change, and one whose last hour comes
    // twice has it after 24 hours.
    let before = offsets.at(midnight);
    let change = match offsets.local(midnight) > clock {
        true => 0,
        false => (0..100).map(|quarter| quarter * 900).find(|s| offsets.at(midnight + s) != before).unwrap_or(0),
    };
    let start = wall - wall.rem_euclid(width);
    midnight + if start >= change { (start - amount).max(change) } else { start }
}

/// The carrier of the nearest values that the type holds.
fn clamped(mut values: Vec<i128>, ty: &Type) -> ArrayRef {
    let most = match ty {
        Type::Date => i128::from(u16::MAX),
        Type::DateTime(_) => i128::from(u32::MAX),
        _ => return time::temporal(values, ty),
    };
    values.iter_mut().for_each(|v| *v = (*v).clamp(0, most));
    time::temporal(values, ty)
}

fn start_day(days: i64, unit: IntervalUnit, n: i64) -> i64 {
    use IntervalUnit::*;
    let (y, m, _) = civil_from_days(days);
    match unit {
        Day => days - days.rem_euclid(n),
        // Weeks start on Mondays; day 4 (1970-01-05) was one.
        Week if n == 1 => days - since_monday(days),
        Week => (days - 4) - (days - 4).rem_euclid(7 * n) + 4,
        Month | Quarter => {
            let width = if unit == Month { n } else { n * 3 };
            let index = (y - 1900) * 12 + i64::from(m) - 1;
            let index = index - index.rem_euclid(width);
            days_from_civil(1900 + index.div_euclid(12), index.rem_euclid(12) as u8 + 1, 1)
        }
        _ => days_from_civil(y - y.rem_euclid(n), 1, 1),
    }
}

/// The day so many behind the first one of the week.
fn day_of_week(call: &Call<'_>, behind: i64) -> Result<ArrayRef> {
    let modes = if call.args.len() > 1 { vals::<u8>(call, 1)? } else { Vals::One(0) };
    let instants = Instants::of(call, 0)?;
    let mut offsets = Offsets::new(call_zone(call, 2)?);
    let out = (0..call.rows).map(|r| {
        let days = instants.local(r, &mut offsets).0.div_euclid(86_400);
        let monday_first = modes.get(r) & 1 == 1;
        let since = if monday_first { since_monday(days) } else { since_sunday(days) };
        i128::from(days - since + behind)
    });
    Ok(clamped(out.collect(), call.result))
}

fn last_day(call: &Call<'_>) -> Result<ArrayRef> {
    let instants = Instants::of(call, 0)?;
    let mut offsets = Offsets::new(call_zone(call, 1)?);
    let out = (0..call.rows).map(|r| {
        let days = instants.local(r, &mut offsets).0.div_euclid(86_400);
        // A DateTime of the day before the epoch's is of the first month.
        let days = if matches!(call.types[0], Type::DateTime(_)) { days.max(0) } else { days };
        if days < 0 && *call.result == Type::Date {
            return 0;
        }
        let (y, m, _) = civil_from_days(days);
        i128::from(days_from_civil(y, m, olly_types::text::days_in_month(y, m)))
    });
    Ok(clamped(out.collect(), call.result))
}

fn interval_start_type(args: &[Arg]) -> Result<Type> {
    const NAME: &str = "toStartOfInterval";
    temporal(&args[0].ty, NAME)?;
    let Type::Interval(unit) = args[1].ty else { return Err(illegal(&args[1].ty, NAME)) };
    if args[1].constant.is_none() {
        let text = format!("Argument at index 1 for function {NAME} must be constant");
        return Err(Error::new(Code::IllegalColumn, text));
    }
    let types: Vec<Type> = args.iter().map(|a| a.ty.clone()).collect();
    if interval_origin::is_given(&types) {
        return interval_origin::result(args, unit);
    }
    if let Some(arg) = args.get(3) {
        return Err(illegal(&arg.ty, NAME));
    }
    let zone = own_zone(args, 2, NAME)?;
    match (&args[0].ty, unit) {
        (Type::DateTime(_) | Type::DateTime64(..), u) if time::unit_digits(u) > 0 => {
            Ok(Type::DateTime64(time::unit_digits(u), zone))
        }
        (ty, u) => start_result(ty, u, zone, NAME),
    }
}

fn interval_start(call: &Call<'_>) -> Result<ArrayRef> {
    let Type::Interval(unit) = call.types[1] else { return Err(illegal(&call.types[1], "toStartOfInterval")) };
    if interval_origin::is_given(call.types) {
        return interval_origin::start(call, unit);
    }
    let clamp = call.types[0] != Type::Date32;
    start_by_result(call, unit, &vals::<i64>(call, 1)?, call_zone(call, 2)?, clamp)
}

/// `date_trunc` knows units by their whole names only.
fn trunc_unit(arg: &Arg) -> Result<IntervalUnit> {
    let text = constant_text(arg, "date_trunc").map_err(|_| illegal(&arg.ty, "date_trunc"))?;
    let unit = unit_named(&text).filter(|unit| text.eq_ignore_ascii_case(&unit.to_string()));
    unit.ok_or_else(|| Error::new(Code::BadArguments, format!("{text} doesn't look like datepart name in dateTrunc")))
}

fn trunc_type(args: &[Arg]) -> Result<Type> {
    let unit = trunc_unit(&args[0])?;
    temporal(&args[1].ty, "date_trunc")?;
    let zone = own_zone(&args[1..], 1, "date_trunc")?;
    start_result(&args[1].ty, unit, zone, "date_trunc")
}

fn trunc(call: &Call<'_>) -> Result<ArrayRef> {
    let unit = call_unit(call, "date_trunc")?;
    if let (IntervalUnit::Second, Type::DateTime64(p, _), Type::DateTime64(..)) = (unit, &call.types[1], call.result) {
        // Digits are cut off, which before 1970 is the second behind.
        let per = 10i64.pow(u32::from(*p));
        return Ok(array(vals::<i64>(call, 1)?.each(call.rows, |v| v / per)));
    }
    let inner = Call { args: &call.args[1..], types: &call.types[1..], ..*call };
    start_of_cut(&inner, unit, &Vals::One(1), call_zone(&inner, 1)?, true)
}
