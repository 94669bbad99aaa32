//! What the parts of a text say of a time, and the time that they make: what the notations of parseDateTime share.

use crate::time::since_monday;
use olly_types::text::{Zone, days_from_civil};
use std::ops::RangeInclusive;

/// What tells the day: of its kinds the one read last.
#[derive(Clone, Copy, Default)]
enum Day {
    #[default]
    None,
    OfMonth,
    OfYear,
    OfWeek,
}

/// The parts read so far. A part that says what there is none of, is None: the text is no time.
pub(super) struct Fields {
    /// Years that the type has.
    years: RangeInclusive<i64>,
    year: Option<i64>,
    month: i64,
    day: i64,
    day_of_year: i64,
    week: i64,
    /// Monday is 1.
    weekday: i64,
    told: Day,
    hour: i64,
    /// The hour is one of twelve.
    half: bool,
    pub afternoon: bool,
    pub minute: i64,
    pub second: i64,
    /// Ticks below the second.
    pub fraction: i64,
    /// Seconds east of Greenwich.
    pub offset: Option<i64>,
    /// In which the time is told, whatever the column's is.
    pub zone: Option<Zone>,
}

impl Fields {
    /// `fractional`: for a DateTime64.
    pub fn new(fractional: bool) -> Fields {
        Fields {
            years: if fractional { 0..=9999 } else { 1970..=2106 },
            year: None,
            month: 1,
            day: 1,
            day_of_year: 1,
            week: 1,
            weekday: 1,
            told: Day::None,
            hour: 0,
            half: false,
            afternoon: false,
            minute: 0,
            second: 0,
            fraction: 0,
            offset: None,
            zone: None,
        }
    }
    pub fn year(&mut self, year: i64) -> Option<()> {
        self.year = Some(year);
        self.years.contains(&year).then_some(())
    }
    pub fn century(&mut self, century: i64) {
        self.year = Some(century * 100);
    }
    pub fn month(&mut self, month: i64) {
        (self.month, self.told) = (month, Day::OfMonth);
    }
    pub fn day(&mut self, day: i64) {
        (self.day, self.told) = (day, Day::OfMonth);
    }
    pub fn day_of_year(&mut self, day: i64) {
        (self.day_of_year, self.told) = (day, Day::OfYear);
    }
    pub fn week(&mut self, week: i64) {
        (self.week, self.told) = (week, Day::OfWeek);
    }
    pub fn weekday(&mut self, day: i64) {
        (self.weekday, self.told) = (day, Day::OfWeek);
    }
    /// An hour of the day, of which 24 is the first.
    pub fn hour(&mut self, hour: i64) {
        (self.hour, self.half) = (hour % 24, false);
    }
    /// An hour of half a day, of which 12 is the first.
    pub fn half_hour(&mut self, hour: i64) {
        (self.hour, self.half) = (hour % 12, true);
    }

    /// Seconds since the epoch. What is not given is the first of its kind; the year is 2000 beside a day, else 1970.
    pub fn seconds(&self, zone: Zone) -> Option<i64> {
        let year = self.year.unwrap_or(if matches!(self.told, Day::None) { 1970 } else { 2000 });
        self.years.contains(&year).then_some(())?;
        let start = days_from_civil(year, 1, 1);
        let days = match self.told {
            Day::OfYear => {
                let days = start + self.day_of_year - 1;
                (days < days_from_civil(year + 1, 1, 1)).then_some(days)?
            }
            // The fourth of January is always in the first week.
            Day::OfWeek => {
                let fourth = start + 3;
                fourth - since_monday(fourth) + 7 * (self.week - 1) + self.weekday - 1
            }
            Day::OfMonth | Day::None => {
                let month = u8::try_from(self.month).ok()?;
                (self.day <= i64::from(olly_types::text::days_in_month(year, month))).then_some(())?;
                days_from_civil(year, month, 1) + self.day - 1
            }
        };
        let hour = self.hour + if self.half && self.afternoon { 12 } else { 0 };
        let local = days * 86_400 + hour * 3600 + self.minute * 60 + self.second;
        Some(match (self.offset, self.zone) {
            (Some(offset), _) => local - offset,
            // ClickHouse finds the offset of a text's own zone in two steps. East of Greenwich a time that is skipped or repeated
            // is so the later of the two that it may be.
            (None, Some(told)) => local - told.offset_at(local - told.offset_at(local)),
            (None, None) => zone.to_utc(local),
        })
    }
}

/// The year from 1970 to 2069 that ends in these two digits.
pub(super) fn century(year: i64) -> i64 {
    if year < 70 { 2000 + year } else { 1900 + year }
}

/// The rest of a text.
pub(super) struct Input<'a>(pub &'a [u8]);

impl Input<'_> {
    /// From `least` to `most` digits (18 at most), of a number within the bounds.
    pub fn number(&mut self, least: usize, most: usize, low: i64, high: i64) -> Option<i64> {
        let digits = self.0.iter().take(most.min(18)).take_while(|b| b.is_ascii_digit()).count();
        if digits < least {
            return None;
        }
        let (text, rest) = self.0.split_at(digits);
        let value = text.iter().fold(0, |n, d| n * 10 + i64::from(d - b'0'));
        self.0 = rest;
        (low..=high).contains(&value).then_some(value)
    }
    /// A number of exactly so many digits of MySQL's notation, which is between the two.
    pub fn loose(&mut self, digits: usize, low: i64, high: i64) -> Option<i64> {
        self.unchecked(digits).filter(|value| (low..=high).contains(value))
    }
    /// So many digits, of which as in ClickHouse none is looked at: what stands in the place of one counts as far from '0' as its byte is.
    pub fn unchecked(&mut self, digits: usize) -> Option<i64> {
        let (text, rest) = self.0.split_at_checked(digits)?;
        self.0 = rest;
        Some(text.iter().fold(0, |n, b| n * 10 + i64::from(*b as i8) - i64::from(b'0')))
    }
    /// One or two digits behind any spaces.
    pub fn padded(&mut self, low: i64, high: i64) -> Option<i64> {
        while self.eat(b' ') {}
        self.number(1, 2, low, high)
    }
    /// The two last digits of a year from 1970 to 2069; one digit is the whole year.
    pub fn short_year(&mut self) -> Option<i64> {
        let before = self.0.len();
        let year = self.number(1, 2, 0, 99)?;
        Some(if before - self.0.len() == 2 { century(year) } else { year })
    }
    /// Whether the text goes on with the sign, which is taken then.
    pub fn eat(&mut self, sign: u8) -> bool {
        match self.0 {
            [first, rest @ ..] if *first == sign => {
                self.0 = rest;
                true
            }
            _ => false,
        }
    }
    /// The place of the name, of which `letters` are written, or all.
    pub fn name(&mut self, names: &[&str], letters: Option<usize>) -> Option<i64> {
        let place = names.iter().position(|name| {
            let name = name.as_bytes().get(..letters.unwrap_or(name.len())).unwrap_or_default();
            self.0.get(..name.len()).is_some_and(|text| text.eq_ignore_ascii_case(name))
        })?;
        self.0 = self.0.get(letters.unwrap_or(names.get(place)?.len())..)?;
        i64::try_from(place).ok()
    }
    /// The place of the name, written in full or as its first three letters.
    pub fn name_or_start(&mut self, names: &[&str]) -> Option<i64> {
        match self.name(names, None) {
            Some(place) => Some(place),
            None => self.name(names, Some(3)),
        }
    }
}
