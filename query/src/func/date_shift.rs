//! Times so many units later or earlier, and the units between two times.

use super::datetime::{call_unit, call_zone, temporal, unit_argument};
use super::num::*;
use super::zones::by_zones;
use super::{Arg, Call, FUNCTION, Family, Function, LowCardinality};
use crate::time::{self, Instants, Offsets, since_monday, zone_of};
use arrow::array::ArrayRef;
use olly_types::text::civil_from_days;
use olly_types::ty::{FIRST_DAY_OF_TABLE, IntervalUnit};
use olly_types::{Code, Error, Result, Type};

const BASE: Function =
    Function { family: Family::DateTime, arity: (1, 2), low_cardinality: LowCardinality::Dictionary, ..FUNCTION };
const ADD: Function = Function { arity: (2, 2), ..BASE };

macro_rules! shift {
    ($name:literal, $unit:ident, $sign:literal, $doc:literal) => {
        Function {
            name: $name,
            case_insensitive: false,
            syntax: concat!($name, "(time, n[, zone])"),
            description: $doc,
            examples: &[concat!("SELECT ", $name, "(toDate('2024-03-05'), 3)")],
            infer: |a| shift_type(a, $name, IntervalUnit::$unit),
            eval: |c| shift(c, IntervalUnit::$unit, $sign),
            ..ADD
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    shift!("addNanoseconds", Nanosecond, 1, "n nanoseconds later."),
    shift!("addMicroseconds", Microsecond, 1, "n microseconds later."),
    shift!("addMilliseconds", Millisecond, 1, "n milliseconds later."),
    shift!("addSeconds", Second, 1, "n seconds later."),
    shift!("addMinutes", Minute, 1, "n minutes later."),
    shift!("addHours", Hour, 1, "n hours later."),
    shift!("addDays", Day, 1, "n days later."),
    shift!("addWeeks", Week, 1, "n weeks later."),
    shift!("addMonths", Month, 1, "n months later."),
    shift!("addQuarters", Quarter, 1, "n quarters later."),
    shift!("addYears", Year, 1, "n years later."),
    shift!("subtractNanoseconds", Nanosecond, -1, "n nanoseconds earlier."),
    shift!("subtractMicroseconds", Microsecond, -1, "n microseconds earlier."),
    shift!("subtractMilliseconds", Millisecond, -1, "n milliseconds earlier."),
    shift!("subtractSeconds", Second, -1, "n seconds earlier."),
    shift!("subtractMinutes", Minute, -1, "n minutes earlier."),
    shift!("subtractHours", Hour, -1, "n hours earlier."),
    shift!("subtractDays", Day, -1, "n days earlier."),
    shift!("subtractWeeks", Week, -1, "n weeks earlier."),
    shift!("subtractMonths", Month, -1, "n months earlier."),
    shift!("subtractQuarters", Quarter, -1, "n quarters earlier."),
    shift!("subtractYears", Year, -1, "n years earlier."),
    Function {
        name: "dateDiff",
        constant_in_block: &[3],
        aliases: &["date_diff", "DATE_DIFF", "timestampDiff", "timestamp_diff", "TIMESTAMP_DIFF"],
        case_insensitive: true,
        arity: (3, 4),
        syntax: "dateDiff(unit, start, end[, zone])",
        description: "Number of unit borders between two times.",
        examples: &[
            "SELECT dateDiff('hour', toDateTime('2024-01-01 22:00:00', 'UTC'), toDateTime('2024-01-02 23:00:00', 'UTC'))",
        ],
        infer: |a| diff_type(a, "dateDiff"),
        eval: |c| by_zones(c, 3, |c| difference(c, false)),
        ..BASE
    },
    Function {
        name: "age",
        constant_in_block: &[3],
        arity: (3, 4),
        syntax: "age(unit, start, end[, zone])",
        description: "Number of whole units between two times.",
        examples: &[
            "SELECT age('hour', toDateTime('2024-01-01 22:30:00', 'UTC'), toDateTime('2024-01-02 23:00:00', 'UTC'))",
        ],
        infer: |a| diff_type(a, "age"),
        eval: |c| by_zones(c, 3, |c| difference(c, true)),
        ..BASE
    },
];

fn shift_type(args: &[Arg], name: &str, unit: IntervalUnit) -> Result<Type> {
    if !args[1].ty.is_number() {
        return Err(illegal(&args[1].ty, name));
    }
    temporal(&args[0].ty, name)?;
    super::interval::sum_type(&args[0].ty, &Type::Interval(unit), "plus")
}

/// Argument `i` as numbers of units, `sign` times as many.
///
/// # Errors
/// 407 where a number has more than 63 bits.
pub(super) fn amounts(call: &Call<'_>, i: usize, sign: i64) -> Result<Vals<i64>> {
    let beyond = match &call.types[i] {
        Type::UInt64 => vals::<u64>(call, i)?.any(|v| i64::try_from(v).is_err()),
        ty if ty.is_float() => {
            let beyond = |v: f64| !(-9_223_372_036_854_775_808.0..9_223_372_036_854_775_808.0).contains(&v);
            vals::<f64>(call, i)?.any(beyond)
        }
        _ => false,
    };
    if beyond {
        return Err(Error::new(Code::DecimalOverflow, "Numeric overflow"));
    }
    Ok(vals::<i64>(call, i)?.map(|v| v.wrapping_mul(sign)))
}

fn shift(call: &Call<'_>, unit: IntervalUnit, sign: i64) -> Result<ArrayRef> {
    time::add(call, 0, &amounts(call, 1, sign)?, Some(unit))
}

fn diff_type(args: &[Arg], name: &str) -> Result<Type> {
    unit_argument(&args[0], name)?;
    temporal(&args[1].ty, name)?;
    temporal(&args[2].ty, name)?;
    Ok(Type::Int64)
}

fn difference(call: &Call<'_>, whole: bool) -> Result<ArrayRef> {
    use IntervalUnit::*;
    let unit = call_unit(call, "dateDiff")?;
    if !whole && unit == Second && call.types.iter().skip(1).take(2).all(|ty| matches!(ty, Type::DateTime(_))) {
        return Ok(array(zip(&vals::<i64>(call, 1)?, &vals::<i64>(call, 2)?, call.rows, |from, to| to - from)));
    }
    let zone = |i: usize| match call.args.get(3) {
        Some(_) => call_zone(call, 3),
        None => zone_of(&call.types[i], call.context),
    };
    let (a, b) = (Instants::of(call, 1)?, Instants::of(call, 2)?);
    let (mut za, mut zb) = (Offsets::new(zone(1)?), Offsets::new(zone(2)?));
    let nanos = |(seconds, ticks): (i64, i64), per: i128| {
        i128::from(seconds) * 1_000_000_000 + i128::from(ticks) * (1_000_000_000 / per)
    };
    // The seconds of a Date are those of a DateTime, which ends in 2106.
    let end = |i: usize| match call.types[i].base() {
        Type::Date if unit == Second => i64::from(u32::MAX),
        _ => i64::MAX,
    };
    let (end_a, end_b) = (end(1), end(2));
    // Which time is the earlier one is asked in nanoseconds of 64 bits where there is a DateTime64: beyond 2262 they wrap.
    let wraps = (1..3).any(|i| matches!(call.types[i].base(), Type::DateTime64(..)));
    let utc = |instants: &Instants, row: usize, offsets: &mut Offsets, end: i64| {
        let (seconds, ticks) = instants.utc(row, offsets);
        (seconds.min(end), ticks)
    };
    // Nanoseconds of a second, or of a shorter unit.
    let per_unit = 10i64.pow(9 - u32::from(time::unit_digits(unit)));
    let mut out = Vec::with_capacity(call.rows);
    for row in 0..call.rows {
        let (from, to) = (utc(&a, row, &mut za, end_a), utc(&b, row, &mut zb, end_b));
        // Seconds and minutes lie on the UTC axis; hours too, moved by each zone's offset at the epoch.
        let steps = match unit {
            Second => to.0 - from.0,
            Minute => to.0.div_euclid(60) - from.0.div_euclid(60),
            Hour => (to.0 - zb.at(0)).div_euclid(3600) - (from.0 - za.at(0)).div_euclid(3600),
            _ => 0,
        };
        if !whole && matches!(unit, Second | Minute | Hour) {
            out.push(steps);
            continue;
        }
        let (seconds, ticks) = ((from.0, to.0), (from.1, to.1));
        let (from, to) = (nanos(from, a.per_second()), nanos(to, b.per_second()));
        let forward = if wraps { from as i64 <= to as i64 } else { from <= to };
        if time::unit_digits(unit) > 0 || unit == Second {
            // Digits are cut off, which before 1970 is towards it.
            let at = |n: i128| n / i128::from(per_unit);
            let n = if unit == Second { steps } else { (at(to) - at(from)) as i64 };
            if !whole {
                out.push(n);
                continue;
            }
            let (ra, rb) = (fraction(ticks.0, a.per_second()) % per_unit, fraction(ticks.1, b.per_second()) % per_unit);
            out.push(if forward { n.wrapping_sub(i64::from(ra > rb)) } else { n.wrapping_add(i64::from(rb > ra)) });
            continue;
        }
        let ((la, ta), (lb, tb)) = (a.local(row, &mut za), b.local(row, &mut zb));
        let (da, db) = (la.div_euclid(86_400), lb.div_euclid(86_400));
        let months = |d: i64| {
            let (y, m, _) = civil_from_days(d);
            y * 12 + i64::from(m) - 1
        };
        let n = match unit {
            Second | Minute | Hour => steps,
            Day => day_number(b.kept_day(row, &mut zb), &call.types[2])
                .wrapping_sub(day_number(a.kept_day(row, &mut za), &call.types[1])),
            Week => week(db, &call.types[2]) - week(da, &call.types[1]),
            Month => months(db) - months(da),
            Quarter => months(db).div_euclid(3) - months(da).div_euclid(3),
            _ => civil_from_days(db).0 - civil_from_days(da).0,
        };
        if !whole {
            out.push(n);
            continue;
        }
        // One border less counts where the clock of the earlier time shows more within the unit.
        // Of a date that is the clock of its first moment, which is no midnight where clocks skip it.
        let clock = |instants: &Instants, local: i64, first: i64, offsets: &mut Offsets| {
            if instants.is_days() { local + offsets.local(first).rem_euclid(86_400) } else { local }
        };
        let (la, lb) = (clock(&a, la, seconds.0, &mut za), clock(&b, lb, seconds.1, &mut zb));
        let (ra, rb) = (rest(unit, la, fraction(ta, a.per_second())), rest(unit, lb, fraction(tb, b.per_second())));
        let weekday = since_monday;
        let more = match weekday(da).cmp(&weekday(db)) {
            // Whichever is the earlier, as ClickHouse has it.
            order if unit == Week && order.is_ne() => order.is_gt(),
            _ if forward => ra > rb,
            _ => rb > ra,
        };
        out.push(if !more {
            n
        } else if forward {
            n - 1
        } else {
            n + 1
        });
    }
    Ok(array(out))
}

/// Ticks below a second as ClickHouse compares them: by milli-, micro- and nanoseconds, of which the last that the precision begins are
/// not filled up with zeros. So .5 of a DateTime64(1) is less than .400 of a DateTime64(3).
fn fraction(ticks: i64, per_second: i128) -> i64 {
    let (milli, micro) = match per_second as i64 {
        ..=1_000 => return ticks * 1_000_000,
        1_000_000_000 => return ticks,
        per => (per / 1_000, (per / 1_000_000).max(1)),
    };
    ticks / milli * 1_000_000 + ticks % milli / micro * 1_000 + ticks % micro
}

/// Number of a day. That of a DateTime has 16 bits, as in ClickHouse: its first hours west of Greenwich are of a day in 2149.
fn day_number(day: i64, ty: &Type) -> i64 {
    if matches!(ty.base(), Type::DateTime(_)) { i64::from(day as u16) } else { day }
}

/// Number of a day's week; before 1970 as ClickHouse divides, towards zero. Days before its table, which begins in 1900,
/// are a week earlier, and so are the first two of a DateTime64.
fn week(day: i64, ty: &Type) -> i64 {
    let monday = day - since_monday(day);
    let first = FIRST_DAY_OF_TABLE + if matches!(ty.base(), Type::DateTime64(..)) { 2 } else { 0 };
    (monday + 8) / 7 - i64::from(day < first)
}

/// What a local time has beyond the last border of a unit: months, days, seconds and nanoseconds.
fn rest(unit: IntervalUnit, local: i64, nanos: i64) -> (i64, i64, i64, i64) {
    use IntervalUnit::*;
    let (_, month, day) = civil_from_days(local.div_euclid(86_400));
    let (month, day, seconds) = (i64::from(month) - 1, i64::from(day), local.rem_euclid(86_400));
    match unit {
        Second => (0, 0, 0, nanos),
        Minute => (0, 0, seconds % 60, nanos),
        Hour => (0, 0, seconds % 3600, nanos),
        Day | Week => (0, 0, seconds, nanos),
        Month => (0, day, seconds, nanos),
        Quarter => (month % 3, day, seconds, nanos),
        _ => (month, day, seconds, nanos),
    }
}
