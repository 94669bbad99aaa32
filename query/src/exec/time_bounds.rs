//! The times of a column for which a comparison such as `toYYYYMM(ts) = 202611` or `now() - ts < 300` can hold.
//!
//! Where functions keep the order of times, or turn it, the comparison holds on one side of some moment. That moment is sought by
//! evaluating the comparison itself, so zones, roundings and the reading of constants are those of the query.

use crate::expr::metered::value_at;
use crate::expr::{Expr, ExprKind, eval};
use crate::func::{Column, EvalContext};
use olly_types::port::{Bound, Prune, ScanColumn};
use olly_types::ty::IntervalUnit;
use olly_types::value::array_of;
use olly_types::{Type, Value};

const HOUR: i64 = 3600;
const DAY: i64 = 24 * HOUR;

/// The seconds that are searched, 1971 to 2080: here no rounding and no distance from today leaves what its type holds. Granules with
/// other times are always read.
const DOMAIN: (i64, i64) = (365 * DAY, 110 * 365 * DAY);

/// Times that are tried at once.
const TRIED: i64 = 48;

/// Functions of a time that do not ask what the clocks show.
const OF_MOMENT: &[&str] = &[
    "CAST",
    "_CAST",
    "__coerce",
    "addHours",
    "addMinutes",
    "addSeconds",
    "minus",
    "plus",
    "subtractHours",
    "subtractMinutes",
    "subtractSeconds",
    "toDateTime",
    "toDateTime64",
    "toInt64",
    "toNullable",
    "toStartOfSecond",
    "toTimeZone",
    "toUInt32",
    "toUInt64",
    "toUnixTimestamp",
    "toUnixTimestamp64Micro",
    "toUnixTimestamp64Milli",
    "toUnixTimestamp64Nano",
    "toUnixTimestamp64Second",
];

/// Those that round to an hour at most.
const OF_CLOCK: &[&str] = &[
    "timeSlot",
    "toStartOfFifteenMinutes",
    "toStartOfFiveMinute",
    "toStartOfFiveMinutes",
    "toStartOfHour",
    "toStartOfMinute",
    "toStartOfTenMinutes",
];

/// Those that add days. Months are not added in order: January 30 at noon and 31 at dawn end on the same day.
const ADDING_DAYS: &[&str] = &["addDays", "addWeeks", "subtractDays", "subtractWeeks"];

/// Others that ask the calendar.
const OF_CALENDAR: &[&str] = &[
    "dateDiff",
    "date_trunc",
    "toDate",
    "toDate32",
    "toLastDayOfMonth",
    "toMonday",
    "toStartOfDay",
    "toStartOfInterval",
    "toStartOfMonth",
    "toStartOfQuarter",
    "toStartOfWeek",
    "toStartOfYear",
    "toYYYYMM",
    "toYYYYMMDD",
    "toYYYYMMDDhhmmss",
    "toYear",
];

/// Seconds by which an expression of the calendar may fall out of order, where clocks go back: no zone's have by as much since 1971.
const SET_BACK: i64 = 12 * HOUR;
/// The same where days are added: what ends in a day that a zone has skipped, as Samoa did in 2011, is of the day before.
const SKIPPED: i64 = DAY + HOUR;

/// The column of times that an expression is a function of, by functions that keep or turn their order.
pub(super) fn time_of(e: &Expr) -> Option<&Expr> {
    match e.kind {
        ExprKind::Column(_) => e.ty.base().is_temporal().then_some(e),
        _ => time_of(step(e)?.0),
    }
}

/// Of a call that is in order: the one argument that is no constant, and by how many seconds a zone can disturb that order.
fn step(e: &Expr) -> Option<(&Expr, i64)> {
    use IntervalUnit::{Day, Month, Quarter, Week, Year};
    let ExprKind::Call { function, args } = &e.kind else { return None };
    let mut varying = args.iter().filter(|a| a.as_literal().is_none());
    let (Some(arg), None) = (varying.next(), varying.next()) else { return None };
    let beside = |is: fn(&Type) -> bool| args.iter().any(|a| is(a.ty.base()));
    let (name, from, to) = (function.name, arg.ty.base(), e.ty.base());
    if !from.is_temporal() {
        // Beside a signed divisor intDiv reads an unsigned number as signed.
        let keeps_sign = |by: &Expr| by.ty.base().is_unsigned_integer() || !from.is_unsigned_integer();
        let divides = name == "intDiv" && args.last().is_some_and(|by| by.as_literal().is_some() && keeps_sign(by));
        let shifted = matches!(name, "plus" | "minus") || divides;
        return (from.is_integer() && to.is_integer() && shifted).then_some((arg, 0));
    }
    if ADDING_DAYS.contains(&name) {
        return Some((arg, SKIPPED));
    }
    if OF_CALENDAR.contains(&name) {
        return Some((arg, SET_BACK));
    }
    if OF_CLOCK.contains(&name) {
        return Some((arg, HOUR));
    }
    // Narrower numbers begin anew many times.
    let is_wide = to.is_temporal() || matches!(to, Type::UInt32 | Type::Int32 | Type::UInt64 | Type::Int64);
    let by_months = beside(|t| matches!(t, Type::Tuple(_) | Type::Interval(Month | Quarter | Year)));
    let disorder = match to {
        _ if beside(|t| matches!(t, Type::Interval(Day | Week))) => SKIPPED,
        Type::Date | Type::Date32 => SET_BACK,
        _ => 0,
    };
    (OF_MOMENT.contains(&name) && is_wide && !by_months).then_some((arg, disorder))
}

/// Whether an expression knows no other zone than UTC.
fn is_of_utc(e: &Expr, context: &EvalContext) -> bool {
    let is_utc = |zone: &[u8]| matches!(zone, b"UTC" | b"Etc/UTC");
    let mut all = is_utc(context.time_zone.as_bytes());
    e.visit(&mut |e| {
        all &= e.ty.base().time_zone().is_none_or(|zone| is_utc(zone.as_bytes()));
        // A text that a function is told last is a zone, but for the type of a conversion.
        if let ExprKind::Call { function, args } = &e.kind
            && !function.name.ends_with("CAST")
        {
            all &= args.last().and_then(Expr::as_literal).and_then(Value::as_bytes).is_none_or(is_utc);
        }
    });
    all
}

fn is_in_order(values: &[i128]) -> bool {
    values.is_sorted() || values.iter().rev().is_sorted()
}

/// Evaluates expressions of one column of times.
struct Trial<'a> {
    ty: &'a Type,
    /// The type's own units from one place to the next: places are seconds, or the days of dates.
    ticks: i64,
    context: &'a EvalContext,
}

impl Trial<'_> {
    fn value(&self, place: i64) -> Value {
        match self.ty.base() {
            Type::Date | Type::DateTime(_) => Value::UInt((place * self.ticks) as u64),
            _ => Value::Int(place * self.ticks),
        }
    }

    /// Places from the first to the last, both included.
    fn between(first: i64, last: i64) -> Vec<i64> {
        let n = TRIED.min(last - first).max(1);
        (0..=n).map(|i| first + (last - first) * i / n).collect()
    }

    /// None where it fails, or gives NULL or no whole number.
    fn at(&self, e: &Expr, places: &[i64]) -> Option<Vec<i128>> {
        let times = array_of(&places.iter().map(|place| self.value(*place)).collect::<Vec<_>>(), self.ty).ok()?;
        let Column::Array(found) = eval(e, &[Column::Array(times)], places.len(), self.context).ok()? else {
            return None;
        };
        (0..places.len()).map(|i| value_at(&found, i, &e.ty).ok()?.as_i128()).collect()
    }

    /// By how many seconds an expression may be out of order; None where some step of it wraps around, as sums do.
    fn disorder(&self, mut e: &Expr, places: &[i64]) -> Option<i64> {
        let mut seconds = 0;
        while let Some((arg, own)) = step(e) {
            if !is_in_order(&self.at(e, places)?) {
                return None;
            }
            (e, seconds) = (arg, seconds + own);
        }
        Some(seconds)
    }

    /// The places between which, and not at which, an inequality holds; the first is behind the last where it holds nowhere.
    fn holding(&self, inequality: &Expr, (first, last): (i64, i64)) -> Option<(i64, i64)> {
        let (mut before, mut behind) = (first, last);
        let mut at_first = false;
        while behind - before > 1 {
            let places = Trial::between(before, behind);
            let holds = self.at(inequality, &places)?;
            // The comparison itself may wrap around, where it takes a late date for a time.
            if (before, behind) == (first, last) && !is_in_order(&holds) {
                return None;
            }
            at_first = *holds.first()? != 0;
            let Some(change) = holds.iter().position(|own| (*own != 0) != at_first) else {
                return Some(if at_first { (first, last) } else { (last, first) });
            };
            (before, behind) = (places[change - 1], places[change]);
        }
        Some(if at_first { (first, behind) } else { (before, last) })
    }
}

/// The range of a column within which all of some inequalities hold: (name, constant), of an expression that has a [`time_of`].
pub(super) fn range(e: &Expr, of: &ScanColumn, inequalities: &[(&str, &Expr)], context: &EvalContext) -> Option<Prune> {
    let ty = &time_of(e)?.ty;
    let (seconds, ticks) = match ty.base() {
        Type::DateTime64(scale, _) => (1, 10i64.pow(u32::from(*scale))),
        Type::DateTime(_) => (1, 1),
        _ => (DAY, 1),
    };
    let trial = Trial { ty, ticks, context };
    let e = e.rewrite(&mut |x| matches!(x.kind, ExprKind::Column(_)).then(|| Expr::column(0, x.ty.clone())));
    let domain = (DOMAIN.0 / seconds, DOMAIN.1 / seconds);
    let disorder = trial.disorder(&e, &Trial::between(domain.0, domain.1))?;
    let slack = if is_of_utc(&e, context) { 0 } else { (disorder + seconds - 1) / seconds };
    let (mut low, mut high) = domain;
    for (name, constant) in inequalities {
        let inequality = crate::bind::call_named(name, vec![e.clone(), Expr::clone(constant)], context).ok()?;
        let (first, last) = trial.holding(&inequality, domain)?;
        (low, high) = (low.max(first - slack), high.min(last + slack));
    }
    let bound = |place: i64| Some(Bound { value: trial.value(place), inclusive: false });
    let domain = Some((trial.value(domain.0 + slack), trial.value(domain.1 - slack)));
    Some(Prune::Range { column: of.clone(), low: bound(low), high: bound(high), domain })
}
