//! A time in its zone, as the functions that write dates see it: its parts, and their texts.

use super::text::padded;
use crate::time::{Instants, Offsets, since_monday, since_sunday};
use olly_types::text::{civil_from_days, days_from_civil, write_int};

pub(super) const MONTHS: [&str; 12] = [
    "January",
    "February",
    "March",
    "April",
    "May",
    "June",
    "July",
    "August",
    "September",
    "October",
    "November",
    "December",
];
pub(super) const WEEKDAYS: [&str; 7] = ["Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday"];

/// One time, in its zone.
pub(super) struct Moment {
    pub(super) year: i64,
    pub(super) month: i64,
    pub(super) day: i64,
    /// Local days since the epoch.
    pub(super) days: i64,
    /// Seconds of the local day.
    pub(super) time: i64,
    pub(super) utc: i64,
    offset: i64,
    /// Ticks below the second.
    pub(super) ticks: i64,
}

impl Moment {
    pub(super) fn of(instants: &Instants, row: usize, offsets: &mut Offsets) -> Moment {
        Moment::beside(None, instants, row, offsets)
    }
    /// The same, with the date of a known moment where that is of the same day.
    pub(super) fn beside(known: Option<&Moment>, instants: &Instants, row: usize, offsets: &mut Offsets) -> Moment {
        let (local, ticks) = instants.local(row, offsets);
        let (utc, _) = instants.utc(row, offsets);
        let days = local.div_euclid(86_400);
        let (year, month, day) = match known {
            Some(known) if known.days == days => (known.year, known.month, known.day),
            _ => {
                let (year, month, day) = civil_from_days(days);
                (year, i64::from(month), i64::from(day))
            }
        };
        Moment { year, month, day, days, time: local.rem_euclid(86_400), utc, offset: local - utc, ticks }
    }
    /// The fraction of its second, which has so many `digits`, cut or filled to those that are `shown`.
    pub(super) fn fraction(&self, digits: usize, shown: usize, out: &mut Vec<u8>) {
        let start = out.len();
        padded(self.ticks, digits, out);
        out.resize(start + shown, b'0');
    }
    /// The second without its fraction, which is cut off towards 1970: before it, of the second that follows.
    pub(super) fn whole(self, offsets: &mut Offsets) -> Moment {
        if self.utc >= 0 || self.ticks == 0 {
            return self;
        }
        let utc = self.utc + 1;
        let local = offsets.local(utc);
        let days = local.div_euclid(86_400);
        let (year, month, day) = civil_from_days(days);
        let (month, time, offset) = (i64::from(month), local.rem_euclid(86_400), local - utc);
        Moment { year, month, day: i64::from(day), days, time, utc, offset, ticks: 0 }
    }
    /// Monday is 0.
    pub(super) fn weekday(&self) -> usize {
        since_monday(self.days) as usize
    }
    pub(super) fn day_of_year(&self) -> i64 {
        self.days - days_from_civil(self.year, 1, 1) + 1
    }
    /// ISO 8601 year and week.
    pub(super) fn iso_week(&self) -> (i64, i64) {
        iso_week(self.days)
    }
    pub(super) fn piece(&self, piece: Piece, out: &mut Vec<u8>) {
        use Piece::*;
        let hour = self.time / 3600;
        let twelve = if hour % 12 == 0 { 12 } else { hour % 12 };
        let name = |names: &[&str], i: usize, out: &mut Vec<u8>| {
            out.extend_from_slice(names.get(i).copied().unwrap_or_default().as_bytes());
        };
        match piece {
            WeekdayShort => out.extend_from_slice(WEEKDAYS.get(self.weekday()).map_or(&[][..], |n| &n.as_bytes()[..3])),
            Weekday => name(&WEEKDAYS, self.weekday(), out),
            MonthShort => {
                let month = MONTHS.get(self.month as usize - 1).copied().unwrap_or_default();
                out.extend_from_slice(month.as_bytes().get(..3).unwrap_or_default());
            }
            MonthName => name(&MONTHS, self.month as usize - 1, out),
            Month => padded(self.month, 2, out),
            Century => padded(self.year / 100, 2, out),
            Day => padded(self.day, 2, out),
            DayBare => write_int(self.day.into(), out),
            DaySpaced => {
                out.extend((self.day < 10).then_some(b' '));
                write_int(self.day.into(), out);
            }
            IsoYearShort => padded(iso_week(self.days).0 % 100, 2, out),
            IsoYear => padded(iso_week(self.days).0, 4, out),
            IsoWeek => padded(iso_week(self.days).1, 2, out),
            Hour => padded(hour, 2, out),
            HourTwelve => padded(twelve, 2, out),
            Minute => padded(self.time / 60 % 60, 2, out),
            Second => padded(self.time % 60, 2, out),
            DayOfYear => padded(self.day_of_year(), 3, out),
            HalfDay => out.extend_from_slice(if hour < 12 { b"AM" } else { b"PM" }),
            Quarter => write_int(((self.month - 1) / 3 + 1).into(), out),
            WeekdayFromMonday => out.push(b'1' + self.weekday() as u8),
            WeekdayFromSunday => out.push(b'0' + since_sunday(self.days) as u8),
            YearShort => padded(self.year % 100, 2, out),
            Year => padded(self.year, 4, out),
            Offset => {
                let minutes = self.offset.abs() / 60;
                out.push(if self.offset < 0 { b'-' } else { b'+' });
                padded(minutes / 60, 2, out);
                padded(minutes % 60, 2, out);
            }
            Plain(n) => {
                let n = match n {
                    Number::Year => self.year,
                    Number::DayOfYear => self.day_of_year(),
                    Number::Day => self.day,
                    Number::Week => iso_week(self.days).1,
                    Number::Hour => hour,
                    Number::HourTwelve => twelve,
                    Number::Month => self.month,
                    Number::Minute => self.time / 60 % 60,
                    Number::Second => self.time % 60,
                };
                write_int(n.into(), out);
            }
        }
    }
}

#[derive(Clone, Copy)]
pub(super) enum Number {
    Year,
    DayOfYear,
    Day,
    Week,
    Month,
    Hour,
    HourTwelve,
    Minute,
    Second,
}

#[derive(Clone, Copy)]
pub(super) enum Piece {
    WeekdayShort,
    Weekday,
    MonthShort,
    MonthName,
    Month,
    Century,
    Day,
    DayBare,
    DaySpaced,
    IsoYearShort,
    IsoYear,
    IsoWeek,
    Hour,
    HourTwelve,
    Minute,
    Second,
    DayOfYear,
    HalfDay,
    Quarter,
    WeekdayFromMonday,
    WeekdayFromSunday,
    YearShort,
    Year,
    Offset,
    Plain(Number),
}

/// ISO 8601 year and week.
pub(super) fn iso_week(days: i64) -> (i64, i64) {
    let thursday = days - since_monday(days) + 3;
    let year = civil_from_days(thursday).0;
    // The first days of the year 0 are of its own to ClickHouse.
    (year.max(0), (thursday - days_from_civil(year, 1, 1)) / 7 + 1)
}
