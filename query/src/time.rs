//! Calendar arithmetic over the carriers of Date, Date32, DateTime and DateTime64, in a time zone.
//!
//! Invariant: whole days and more are added in local time (a day may have 23 or 25 hours), everything shorter on the UTC axis.

use crate::func::num::{Vals, array, vals};
use crate::func::{Call, EvalContext};
use arrow::array::{ArrayRef, AsArray};
use arrow::datatypes::Int64Type;
use olly_types::text::{Zone, civil_from_days, days_from_civil, days_in_month};
use olly_types::ty::{FIRST_DAY, IntervalUnit, LAST_DAY, LAST_DAY_OF_TABLE, SERVER_ZONE};
use olly_types::{Result, Type};
use parking_lot::Mutex;
use std::collections::BTreeMap;

/// Digits after the second that a unit needs.
pub fn unit_digits(unit: IntervalUnit) -> u8 {
    match unit {
        IntervalUnit::Nanosecond => 9,
        IntervalUnit::Microsecond => 6,
        IntervalUnit::Millisecond => 3,
        _ => 0,
    }
}

pub fn is_below_day(unit: IntervalUnit) -> bool {
    use IntervalUnit::*;
    matches!(unit, Nanosecond | Microsecond | Millisecond | Second | Minute | Hour)
}

/// The server's zone. Tables are kept in it: partitions do not depend on who inserts.
pub const SERVER: Zone = Zone::Utc;

/// The zone in which values of a type are calendar times: its own, or the session's; of stored columns the server's.
pub fn zone_of(ty: &Type, context: &EvalContext) -> Result<Zone> {
    match ty.base() {
        ty if ty.is_in_server_zone() => Ok(SERVER),
        ty => Zone::load(ty.time_zone().unwrap_or(&context.time_zone)),
    }
}

/// The type with the server's zone by its name in stored times. Without that CAST reads texts for them in the session's.
pub fn naming_server_zone(ty: &Type) -> Type {
    ty.with_zones(&|zone| zone.clone().map(|own| if *own == *SERVER_ZONE { SERVER.name().into() } else { own }))
}

/// Whether a zone has been whole hours from UTC since 1970, and is to be.
pub fn has_whole_hours(zone: Zone) -> bool {
    has_whole(zone, 3600)
}

/// Whether a zone has been a multiple of so many seconds from UTC since 1970, and is to be.
pub fn has_whole(zone: Zone, seconds: i64) -> bool {
    is_whole_from(0, zone, seconds)
}

/// The same since 1900.
pub fn had_whole(zone: Zone, seconds: i64) -> bool {
    is_whole_from(-1826, zone, seconds)
}

/// `first`: a fortnight, counted from 1970.
fn is_whole_from(first: i64, zone: Zone, seconds: i64) -> bool {
    static KNOWN: Mutex<BTreeMap<(&str, i64, i64), bool>> = Mutex::new(BTreeMap::new());
    // No offset lasted for less than a fortnight.
    let found = || (first..1830).all(|fortnight| zone.offset_at(fortnight * 14 * 86_400) % seconds == 0);
    zone == Zone::Utc || *KNOWN.lock().entry((zone.name(), seconds, first)).or_insert_with(found)
}

/// UTC offsets of many instants: neighbours usually share one, so the last answer's quarter of an hour is kept.
pub struct Offsets {
    zone: Zone,
    from: i64,
    offset: i64,
    /// The offset is known to be that of the whole quarter.
    lasts: bool,
    /// The last day that was asked for, and when it begins.
    day: Option<(i64, i64)>,
}

impl Offsets {
    pub fn new(zone: Zone) -> Offsets {
        Offsets { zone, from: i64::MIN, offset: 0, lasts: false, day: None }
    }
    /// Seconds east of UTC.
    pub fn at(&mut self, seconds: i64) -> i64 {
        if self.zone == Zone::Utc {
            return 0;
        }
        let from = seconds.saturating_sub(seconds.rem_euclid(900));
        if from != self.from || !self.lasts {
            // Zones of local mean time ended at any second. Only a quarter that is asked for again is worth finding out.
            self.lasts =
                from == self.from && self.zone.offset_at(from) == self.zone.offset_at(from.saturating_add(899));
            (self.from, self.offset) = (from, self.zone.offset_at(seconds));
        }
        self.offset
    }
    pub fn local(&mut self, seconds: i64) -> i64 {
        seconds.saturating_add(self.at(seconds))
    }
    pub fn utc(&mut self, local: i64) -> i64 {
        let guess = local.saturating_sub(self.at(local.saturating_sub(self.offset)));
        if self.zone == Zone::Utc || (self.at(guess) == local.saturating_sub(guess) && self.zone.to_utc(local) == guess)
        {
            return guess;
        }
        self.zone.to_utc(local)
    }
    /// When a local day, counted from 1970, begins.
    pub fn day(&mut self, day: i64) -> i64 {
        match self.day {
            Some((known, start)) if known == day => start,
            _ => {
                let start = start_of(day, self.zone);
                self.day = Some((day, start));
                start
            }
        }
    }
    /// When a day of a date's type begins. East of Greenwich the first Date begins before 1970, for which ClickHouse takes the next
    /// midnight.
    pub fn midnight(&mut self, day: i64, ty: &Type) -> i64 {
        let seconds = self.day(day.clamp(FIRST_DAY, LAST_DAY));
        if *ty == Type::Date && seconds < 0 { seconds + 86_400 } else { seconds }
    }
}

/// The first second of a local day. Clocks may go forward over midnight, and the day begins later; or back over it, and it begins anew.
fn start_of(day: i64, zone: Zone) -> i64 {
    let midnight = day.saturating_mul(86_400);
    let start = zone.to_utc(midnight);
    if zone == Zone::Utc {
        return start;
    }
    let local = |seconds: i64| seconds.saturating_add(zone.offset_at(seconds));
    let shown = local(start);
    if shown < midnight {
        return start.saturating_add(midnight.saturating_sub(shown));
    }
    let again = midnight.saturating_sub(zone.offset_at(start.saturating_add(3 * 3600)));
    if again > start && local(again) == midnight && local(again - 1) < midnight { again } else { start }
}

/// Values of a temporal argument as seconds and ticks below the second.
pub struct Instants {
    ticks: Vals<i64>,
    /// Ticks per second, or 0 for days.
    per_second: i64,
}

impl Instants {
    pub fn of(call: &Call<'_>, i: usize) -> Result<Instants> {
        let per_second = match call.types[i].base() {
            Type::Date | Type::Date32 => 0,
            Type::DateTime64(p, _) => 10i64.pow(u32::from(*p)),
            _ => 1,
        };
        Ok(Instants { ticks: vals(call, i)?, per_second })
    }
    pub fn is_const(&self) -> bool {
        self.ticks.is_const()
    }
    pub fn is_days(&self) -> bool {
        self.per_second == 0
    }
    /// The value as it is kept.
    #[inline]
    pub fn ticks(&self, row: usize) -> i128 {
        i128::from(self.ticks.get(row))
    }
    pub fn per_second(&self) -> i128 {
        i128::from(self.per_second.max(1))
    }
    /// Seconds since the epoch and ticks below them, of a type that has seconds.
    #[inline]
    fn seconds(&self, row: usize) -> (i64, i64) {
        let ticks = self.ticks.get(row);
        // Most times have whole seconds, and a division takes longer than all else here.
        if self.per_second == 1 {
            return (ticks, 0);
        }
        (ticks.div_euclid(self.per_second), ticks.rem_euclid(self.per_second))
    }
    /// Local seconds since the epoch and ticks below the second.
    #[inline]
    pub fn local(&self, row: usize, offsets: &mut Offsets) -> (i64, i64) {
        if self.per_second == 0 {
            return (self.day(row) * 86_400, 0);
        }
        let (seconds, ticks) = self.seconds(row);
        // The ends of the years are those of the zone, which is less than a day from UTC.
        let (first, last) = (FIRST_DAY * 86_400, LAST_DAY * 86_400 + 86_399);
        (offsets.local(seconds.clamp(first - 86_400, last + 86_400)).clamp(first, last), ticks)
    }
    /// A date's day as it is kept, which may be none of the years 0 to 9999; a time's local day.
    pub fn kept_day(&self, row: usize, offsets: &mut Offsets) -> i64 {
        if self.is_days() { self.ticks.get(row) } else { self.local(row, offsets).0.div_euclid(86_400) }
    }
    /// UTC seconds and ticks below the second; days start at local midnight.
    #[inline]
    pub fn utc(&self, row: usize, offsets: &mut Offsets) -> (i64, i64) {
        if self.per_second == 0 {
            return (offsets.day(self.day(row)), 0);
        }
        self.seconds(row)
    }
    /// A day as it is shown: one beyond the years 0 to 9999, which a Date32 may be, is their first or last.
    #[inline]
    fn day(&self, row: usize) -> i64 {
        self.ticks.get(row).clamp(FIRST_DAY, LAST_DAY)
    }
}

/// The whole seconds of a DateTime64's values; None where one of them is beyond those of a DateTime.
pub fn whole_seconds(times: &ArrayRef, precision: u8) -> Option<Vec<u32>> {
    fn divided(ticks: &[i64], by_unit: impl Fn(u64) -> u64) -> Option<Vec<u32>> {
        let mut bits = 0;
        let one = |ticks: &i64| {
            // Those before 1970 are too large so, whatever the unit.
            let seconds = by_unit(*ticks as u64);
            bits |= seconds;
            seconds as u32
        };
        let seconds = ticks.iter().map(one).collect();
        u32::try_from(bits).is_ok().then_some(seconds)
    }
    let ticks = times.as_primitive_opt::<Int64Type>()?.values();
    let unit = 10u64.pow(u32::from(precision));
    // A division by a constant is a multiplication, and most times have nanoseconds.
    if precision == 9 { divided(ticks, |t| t / 1_000_000_000) } else { divided(ticks, |t| t / unit) }
}

/// `days` since the epoch, at `time` seconds of the day, moved by months; the day is cut to the month's length. Beyond the years 0 to
/// 9999 it is their first or last second.
fn add_months(days: i64, time: i64, months: i64) -> (i64, i64) {
    let (y, m, d) = civil_from_days(days);
    let index = y.saturating_mul(12).saturating_add(i64::from(m) - 1).saturating_add(months);
    match index {
        i if i < 0 => return (FIRST_DAY, 0),
        i if i >= 120_000 => return (LAST_DAY, 86_399),
        _ => {}
    }
    let (y, m) = (index.div_euclid(12), index.rem_euclid(12) as u8 + 1);
    (days_from_civil(y, m, d.min(days_in_month(y, m))), time)
}

/// `days` since the epoch moved by years, within the years 0 to 9999; the day is cut to the month's length.
fn add_years(days: i64, years: i64) -> i64 {
    let (y, m, d) = civil_from_days(days);
    let y = y.saturating_add(years).clamp(0, 9999);
    days_from_civil(y, m, d.min(days_in_month(y, m)))
}

/// Days from the last Monday to a day since the epoch, 0 to 6.
#[inline]
pub fn since_monday(day: i64) -> i64 {
    (day + 3).rem_euclid(7)
}

/// The same from the last Sunday.
#[inline]
pub fn since_sunday(day: i64) -> i64 {
    since_monday(day + 1)
}

/// Argument `base` plus `amounts` units (None: the type's own unit, days or seconds), as the call's result type.
pub fn add(call: &Call<'_>, base: usize, amounts: &Vals<i64>, unit: Option<IntervalUnit>) -> Result<ArrayRef> {
    use IntervalUnit::*;
    let (instants, from) = (Instants::of(call, base)?, &call.types[base]);
    let unit = unit.unwrap_or(if instants.is_days() { Day } else { Second });
    // A stored time moves by the server's calendar, although the result is in the session's zone.
    let zone = zone_of(if instants.is_days() { call.result } else { from }, call.context)?;
    let mut offsets = Offsets::new(zone);
    let per_second = match call.result.base() {
        Type::DateTime64(p, _) => 10i128.pow(u32::from(*p)),
        _ => 1,
    };
    let raise = per_second / instants.per_second().min(per_second);
    let to_days = matches!(call.result.base(), Type::Date | Type::Date32);
    let mut out = Vec::with_capacity(call.rows);
    for row in 0..call.rows {
        let n = amounts.get(row);
        let value = if is_below_day(unit) {
            let (seconds, ticks) = match instants.is_days() {
                true => (offsets.midnight(instants.ticks.get(row), from.base()), 0),
                false => instants.seconds(row),
            };
            let per_unit: i128 = match unit {
                Hour => 3600 * per_second,
                Minute => 60 * per_second,
                Second => per_second,
                Millisecond => per_second / 1_000,
                Microsecond => per_second / 1_000_000,
                _ => per_second / 1_000_000_000,
            };
            let value = i128::from(seconds) * per_second + i128::from(ticks) * raise + i128::from(n) * per_unit;
            // Hours and minutes wrap, and seconds of a DateTime.
            let seconds = unit == Second && matches!(call.result.base(), Type::DateTime64(..));
            if (seconds || unit_digits(unit) > 0) && i64::try_from(value).is_err() {
                return Err(crate::func::num::overflow());
            }
            value
        } else {
            let (local, ticks) = match instants.local(row, &mut offsets) {
                // Before 1970 ClickHouse moves the second that follows, and goes back by what is missing to it.
                (local, ticks) if ticks > 0 && instants.utc(row, &mut offsets).0 < 0 => {
                    (local + 1, ticks - instants.per_second() as i64)
                }
                whole => whole,
            };
            let (days, time) = match instants.is_days() && matches!(unit, Day | Week) {
                // Of days the number is moved, whatever it is.
                true => (instants.ticks.get(row), 0),
                false => (local.div_euclid(86_400), local.rem_euclid(86_400)),
            };
            let (days, moved) = match unit {
                Day if to_days => (days.wrapping_add(n), time),
                Day => (days.saturating_add(n), time),
                Week if to_days => (days.wrapping_add(n.wrapping_mul(7)), time),
                Week => (days.saturating_add(n.wrapping_mul(7)), time),
                Month => add_months(days, time, n),
                Quarter => add_months(days, time, n.wrapping_mul(3)),
                _ => (add_years(days, n), time),
            };
            // A DateTime ends with the table of days, at its own time.
            let time = if matches!(call.result.base(), Type::DateTime64(..)) { moved } else { time };
            let months = matches!(unit, Month | Quarter | Year);
            let days = match call.result.base() {
                // ClickHouse moves them no further than its table of days goes, before it wraps.
                Type::Date | Type::DateTime(_) if months => days.min(LAST_DAY_OF_TABLE),
                Type::DateTime(_) | Type::DateTime64(..) if !months => days.clamp(FIRST_DAY, LAST_DAY),
                _ => days,
            };
            let unsigned = matches!(call.result.base(), Type::Date | Type::DateTime(_));
            if months && unsigned && days < 0 {
                // West of Greenwich the first times are on the last day of 1969.
                if days == -1 && !to_days { i128::from(offsets.utc(time - 86_400).max(0)) } else { 0 }
            } else if to_days {
                i128::from(days)
            } else {
                let seconds = offsets.utc(days.saturating_mul(86_400).saturating_add(time));
                i128::from(seconds) * per_second + i128::from(ticks) * raise
            }
        };
        out.push(value);
    }
    Ok(temporal(out, call.result))
}

/// Carrier of a temporal type from its ticks (wrapping as the carrier does).
pub fn temporal(ticks: Vec<i128>, ty: &Type) -> ArrayRef {
    match ty.base() {
        Type::Date => array(ticks.into_iter().map(|v| v as u16).collect()),
        Type::Date32 | Type::Time(None) => array(ticks.into_iter().map(|v| v as i32).collect()),
        Type::DateTime(_) => array(ticks.into_iter().map(|v| v as u32).collect()),
        _ => array(ticks.into_iter().map(|v| v as i64).collect()),
    }
}
