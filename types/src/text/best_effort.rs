//! Free-form dates and times: ClickHouse's `parseDateTimeBestEffort` (source of the rules: `src/IO/parseDateTimeBestEffort.cpp`).

use super::read::Cursor;
use super::time::{Zone, civil_from_days, days_from_civil};
use crate::error::{Code, Error, Result};

/// How a best-effort text is read.
#[derive(Clone, Copy, Debug)]
pub struct BestEffort {
    /// Zone of texts that name none.
    pub zone: Zone,
    /// Month before day in `a/b/year`.
    pub us: bool,
    /// For texts without a year.
    pub now_seconds: i64,
    /// Unix timestamps of 13, 16 and 19 digits carry a fraction, and one of 10 may have `.fraction` (DateTime64).
    pub fractional: bool,
}

fn fail(what: impl std::fmt::Display) -> Error {
    Error::new(Code::CannotParseDateTime, format!("Cannot read DateTime: {what}"))
}

#[derive(Default)]
struct Parts {
    year: i64,
    month: u8,
    day: u8,
    hour: u8,
    minute: u8,
    second: u8,
    has_time: bool,
    has_zone: bool,
    am: bool,
    pm: bool,
    comma: bool,
    /// Something else than `-`, `/` or `:` parts the numbers of the date.
    oddly_parted: bool,
    /// Digits and their number.
    fraction: (u64, u32),
    has_fraction: bool,
    /// Of all offsets of zones: they add up, and are all west where one is.
    zone_hours: i64,
    zone_minutes: i64,
    west: bool,
}

impl Parts {
    fn is_date(&self) -> bool {
        self.year != 0 && self.month != 0 && self.day != 0
    }
    /// ClickHouse adds these digits to what it has read before: `Feb 20240305` is in May.
    fn add_date(&mut self, yyyymmdd: u64) {
        self.year = (yyyymmdd / 10_000) as i64;
        self.month = self.month.wrapping_add((yyyymmdd / 100 % 100) as u8);
        self.day = self.day.wrapping_add((yyyymmdd % 100) as u8);
    }
    fn add_time(&mut self, hhmmss: u64) {
        self.hour = self.hour.wrapping_add((hhmmss / 10_000 % 100) as u8);
        (self.minute, self.second, self.has_time) = ((hhmmss / 100 % 100) as u8, (hhmmss % 100) as u8, true);
    }
}

/// A run of at most 19 digits.
fn digits(c: &mut Cursor<'_>) -> (u64, usize) {
    let (mut n, mut count) = (0u64, 0);
    while count < 19 {
        let Some(d @ b'0'..=b'9') = c.peek() else { break };
        n = n * 10 + u64::from(d - b'0');
        count += 1;
        c.advance(1);
    }
    (n, count)
}

const MONTHS: [&str; 12] = [
    "january",
    "february",
    "march",
    "april",
    "may",
    "june",
    "july",
    "august",
    "september",
    "october",
    "november",
    "december",
];
const WEEKDAYS: [&str; 7] = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"];

/// Which of the names a word is, in full or by its first three letters.
fn named(word: &[u8], names: &[&str]) -> Option<u8> {
    let is = |name: &str| {
        word.eq_ignore_ascii_case(name.as_bytes())
            || name.as_bytes().get(..3).is_some_and(|short| word.eq_ignore_ascii_case(short))
    };
    names.iter().position(|name| is(name)).map(|at| at as u8)
}

fn month_of(word: &[u8]) -> Option<u8> {
    named(word, &MONTHS).map(|at| at + 1)
}

fn alpha<'a>(c: &mut Cursor<'a>, most: usize) -> &'a [u8] {
    let rest = c.rest();
    let n = rest.iter().take(most).take_while(|b| b.is_ascii_alphabetic()).count();
    if n == rest.len() {
        c.touch_end();
    }
    c.advance(n);
    rest.get(..n).unwrap_or(&[])
}

fn one_or_two(c: &mut Cursor<'_>, what: &str) -> Result<u8> {
    match digits(c) {
        (n, 1 | 2) => Ok(n as u8),
        (_, n) => Err(fail(format!("unexpected number of decimal digits after {what}: {n}"))),
    }
}

/// Reads a best-effort time from the cursor: seconds since the epoch and the fraction as (digits, their number).
pub(super) fn read_best_effort(c: &mut Cursor<'_>, options: BestEffort) -> Result<(i64, (u64, u32))> {
    let mut p = Parts::default();
    match read_parts(c, &mut p, options)? {
        Some(timestamp) => Ok(timestamp),
        None => finish(p, options),
    }
}

/// Whether a text spells out a year, a month and a day, as schema inference wants of a time: no digits run together, and only `-`, `/`
/// or `:` part the numbers of its date.
pub fn spells_a_day(text: &[u8], options: BestEffort) -> bool {
    let before_fraction = text.iter().rposition(|b| *b == b'.').filter(|at| text.iter().take(*at).any(|b| *b == b':'));
    let whole = text.get(..before_fraction.unwrap_or(text.len())).unwrap_or(text);
    let packed = whole.split(|b| !b.is_ascii_digit()).any(|run| run.len() > 4);
    let mut p = Parts::default();
    !packed && read_parts(&mut Cursor::whole(text), &mut p, options).is_ok() && p.is_date() && !p.oddly_parted
}

/// Some where the text is a Unix timestamp.
fn read_parts(c: &mut Cursor<'_>, p: &mut Parts, options: BestEffort) -> Result<Option<(i64, (u64, u32))>> {
    while c.peek().is_some() {
        // Between a date and a time.
        if (p.year != 0) != p.has_time && c.peek() == Some(b',') {
            c.advance(1);
            p.comma = true;
        }
        let mut count = 0;
        if p.year == 0 || !p.has_time {
            let (n, k) = digits(c);
            count = k;
            // A year ends the text where a sign stands behind it.
            let last = k == 4 && c.peek().is_some_and(ends_year);
            if let Some(done) = number(c, n, k, p, options)? {
                return Ok(Some(done));
            }
            if last && p.year != 0 {
                break;
            }
        }
        if count == 0 && !word(c, p)? {
            break;
        }
    }
    Ok(None)
}

/// Takes a run of digits; Some when it was a Unix timestamp, which ends the text.
fn number(
    c: &mut Cursor<'_>,
    n: u64,
    count: usize,
    p: &mut Parts,
    options: BestEffort,
) -> Result<Option<(i64, (u64, u32))>> {
    match count {
        0 => {}
        13 | 16 | 19 if p.year != 0 || p.has_time => return Err(fail("a Unix timestamp behind a year or a time")),
        13 => return Ok(Some(((n / 1_000) as i64, (n % 1_000, 3)))),
        16 => return Ok(Some(((n / 1_000_000) as i64, (n % 1_000_000, 6)))),
        19 => return Ok(Some(((n / 1_000_000_000) as i64, (n % 1_000_000_000, 9)))),
        9 | 10 if p.year == 0 && !p.has_time => {
            let mut fraction = (0, 0);
            if options.fractional && c.peek() == Some(b'.') {
                c.advance(1);
                fraction = read_fraction(c);
            }
            return Ok(Some((n as i64, fraction)));
        }
        14 if p.year == 0 && !p.has_time => {
            p.add_date(n / 1_000_000);
            p.add_time(n);
        }
        8 if p.year == 0 => p.add_date(n),
        6 if p.year == 0 && p.month == 0 => {
            p.year = (n / 100) as i64;
            p.month = (n % 100) as u8;
        }
        6 if !p.has_time => p.add_time(n),
        6 => return Err(fail("ambiguous 6 digits, it can be YYYYMM or hhmmss")),
        4 if p.year == 0 => {
            p.year = n as i64;
            after_year(c, p)?;
        }
        1 | 2 => short(c, n as u8, p, options.us)?,
        _ => return Err(fail(format!("unexpected number of decimal digits: {count}"))),
    }
    Ok(None)
}

/// Whether a byte behind a year is none that parts it from its month.
fn ends_year(b: u8) -> bool {
    matches!(b, 0..=0x1f | 0x80..=0xff | b',' | b';' | b'\'' | b'"')
}

/// `YYYY*MM[*DD]`.
fn after_year(c: &mut Cursor<'_>, p: &mut Parts) -> Result<()> {
    let Some(delimiter) = c.peek() else { return Ok(()) };
    if ends_year(delimiter) || p.month != 0 {
        return Ok(());
    }
    c.advance(1);
    p.month = match digits(c) {
        (n, 1 | 2) => n as u8,
        // Behind a space other numbers are left out.
        _ if delimiter == b' ' => return Ok(()),
        (_, n) => return Err(fail(format!("unexpected number of decimal digits after year: {n}"))),
    };
    p.oddly_parted |= !matches!(delimiter, b'-' | b'/' | b':');
    if p.day == 0 && c.peek() == Some(delimiter) {
        c.advance(1);
        match one_or_two(c, "year and month") {
            // As behind the year.
            Err(_) if delimiter == b' ' => {}
            day => p.day = day?,
        }
    }
    Ok(())
}

/// One or two digits: an hour, a day of the month, or a month.
fn short(c: &mut Cursor<'_>, n: u8, p: &mut Parts, us: bool) -> Result<()> {
    match c.peek() {
        Some(b':') => {
            if p.has_time {
                return Err(fail("time component is duplicated"));
            }
            c.advance(1);
            p.hour = n;
            p.has_time = true;
            p.minute = one_or_two(c, "hour")?;
            if c.peek() == Some(b':') {
                c.advance(1);
                p.second = one_or_two(c, "hour and minute")?;
            }
        }
        Some(b',') => {
            c.advance(1);
            if p.month != 0 && p.day == 0 {
                p.day = n;
            }
        }
        Some(b'/' | b'.' | b'-') => {
            p.oddly_parted |= c.next() == Some(b'.');
            if p.day != 0 {
                return Err(fail("day of month is duplicated"));
            }
            if p.month != 0 {
                return Err(fail("month is duplicated"));
            }
            if us {
                p.month = n;
                p.day = one_or_two(c, "month")?;
            } else {
                p.day = n;
                p.month = match digits(c) {
                    (m, 1 | 2) => m as u8,
                    (_, 0) => {
                        let w = alpha(c, 9);
                        if w.len() < 3 {
                            return Err(fail(format!(
                                "unexpected number of alphabetical characters after day of month: {}",
                                w.len()
                            )));
                        }
                        if c.peek().is_some_and(|b| b.is_ascii_digit()) {
                            return Err(fail("digits behind the name of a month"));
                        }
                        month_of(w)
                            .ok_or_else(|| fail("alphabetical characters after day of month don't look like month"))?
                    }
                    (_, k) => {
                        return Err(fail(format!("unexpected number of decimal digits after day of month: {k}")));
                    }
                };
            }
            // What is no month is the day.
            if p.month > 12 {
                std::mem::swap(&mut p.month, &mut p.day);
            }
            if matches!(c.peek(), Some(b'/' | b'.' | b'-')) {
                p.oddly_parted |= c.next() == Some(b'.');
                p.year = match digits(c) {
                    (y, 4) => y as i64,
                    (y, 2) => y as i64 + if y < 70 { 2000 } else { 1900 },
                    (_, k) => {
                        return Err(fail(format!(
                            "unexpected number of decimal digits after day of month and month: {k}"
                        )));
                    }
                };
            }
        }
        // Of several the last one.
        _ if p.day != 0 => p.hour = n,
        _ => p.day = n,
    }
    Ok(())
}

/// Whatever is not digits; false ends the text.
fn word(c: &mut Cursor<'_>, p: &mut Parts) -> Result<bool> {
    let Some(b) = c.peek() else { return Ok(false) };
    match b {
        b' ' => c.advance(1),
        b'T' if p.year != 0 && !p.has_time => c.advance(1),
        b'Z' => {
            c.advance(1);
            p.has_zone = true;
        }
        b'.' if p.has_time && !p.has_fraction => {
            c.advance(1);
            p.fraction = read_fraction(c);
            p.has_fraction = true;
        }
        b'+' | b'-' => {
            c.advance(1);
            let (hours, minutes) = match digits(c) {
                // `20240305-140709`
                (n, 6) if !p.has_time && p.is_date() => {
                    p.add_time(n);
                    return Ok(true);
                }
                (n, 3 | 4) => (n / 100, n % 100),
                (n, 1 | 2) if c.peek() == Some(b':') => {
                    c.advance(1);
                    (n, u64::from(one_or_two(c, "time zone offset in hours")?))
                }
                (n, 1 | 2) => (n, 0),
                (_, k) => return Err(fail(format!("unexpected number of decimal digits for time zone offset: {k}"))),
            };
            p.zone_hours += hours as i64;
            p.zone_minutes += minutes as i64;
            p.west |= b == b'-';
            p.has_zone = true;
        }
        _ => return letters(c, p),
    }
    Ok(true)
}

fn letters(c: &mut Cursor<'_>, p: &mut Parts) -> Result<bool> {
    let w = alpha(c, 16);
    match w.len() {
        0 => return Ok(false),
        1 => return Err(fail("unexpected word")),
        2 => match w.to_ascii_lowercase().as_slice() {
            b"am" => p.am = true,
            b"pm" => p.pm = true,
            _ => return Err(fail("unexpected word")),
        },
        _ => {
            let mut weekday = false;
            if let Some(m) = month_of(w) {
                p.month = m;
            } else {
                match w.to_ascii_lowercase().as_slice() {
                    b"utc" | b"gmt" => p.has_zone = true,
                    b"msk" => (p.has_zone, p.zone_hours) = (true, 3),
                    b"msd" => (p.has_zone, p.zone_hours) = (true, 4),
                    _ if named(w, &WEEKDAYS).is_some() => weekday = true,
                    _ => return Err(fail("unexpected word")),
                }
            }
            if weekday && c.peek() == Some(b',') {
                c.advance(1);
            }
        }
    }
    Ok(true)
}

/// A fraction: its digits (at most 18 are kept) and their number.
fn read_fraction(c: &mut Cursor<'_>) -> (u64, u32) {
    let (mut n, mut count) = (0u64, 0);
    while let Some(d @ b'0'..=b'9') = c.peek() {
        if count < 18 {
            n = n * 10 + u64::from(d - b'0');
            count += 1;
        }
        c.advance(1);
    }
    (n, count)
}

fn finish(mut p: Parts, options: BestEffort) -> Result<(i64, (u64, u32))> {
    if p.comma && (!p.has_time || p.year == 0 || p.month == 0 || p.day == 0) {
        return Err(fail("unexpected word after Date"));
    }
    if p.year == 0 && p.month == 0 && p.day == 0 && !p.has_time {
        return Err(fail("neither Date nor Time was parsed successfully"));
    }
    if p.year == 0 {
        // A text without a year is of this year, or of the last one where that would lie in the future (syslog); without a
        // date at all, of the first of January.
        let today = options.now_seconds + options.zone.offset_at(options.now_seconds);
        let (year, month, day) = civil_from_days(today.div_euclid(86_400));
        p.month = p.month.max(1);
        p.day = p.day.max(1);
        p.year = if (p.month, p.day) > (month, day) { year - 1 } else { year };
    }
    p.day = p.day.max(1);
    p.month = p.month.max(1);
    if p.month > 12 || p.day > super::days_in_month(p.year, p.month) {
        return Err(fail(format!("unexpected date: {}-{}-{}", p.year, p.month, p.day)));
    }
    if p.am && p.hour == 12 {
        p.hour = 0;
    }
    if p.pm && p.hour < 12 {
        p.hour += 12;
    }
    let local = days_from_civil(p.year, p.month, p.day) * 86_400
        + i64::from(p.hour) * 3600
        + i64::from(p.minute) * 60
        + i64::from(p.second);
    let offset = (p.zone_hours * 3600 + p.zone_minutes * 60) * if p.west { -1 } else { 1 };
    let utc = if p.has_zone { local - offset } else { options.zone.to_utc(local) };
    Ok((utc, p.fraction))
}

/// A whole text, as ticks of a precision. Digits below the precision are dropped.
pub fn parse_best_effort(b: &[u8], precision: u8, options: BestEffort) -> Result<i128> {
    let mut c = Cursor::whole(b);
    let (seconds, fraction) = read_best_effort(&mut c, options)?;
    if c.peek().is_some() {
        let at = c.position();
        return Err(Error::new(
            Code::CannotParseText,
            format!(
                "Cannot parse string '{}' as DateTime: syntax error at position {at} (parsed just '{}')",
                String::from_utf8_lossy(b),
                String::from_utf8_lossy(b.get(..at).unwrap_or(b))
            ),
        ));
    }
    Ok(to_ticks(seconds, fraction, precision))
}

pub(super) fn to_ticks(seconds: i64, (fraction, digits): (u64, u32), precision: u8) -> i128 {
    let precision = u32::from(precision);
    let fraction = i128::from(fraction);
    let ticks = if digits <= precision {
        fraction * 10i128.pow(precision - digits)
    } else {
        fraction / 10i128.pow(digits - precision)
    };
    i128::from(seconds) * 10i128.pow(precision) + ticks
}
