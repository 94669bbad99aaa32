//! Texts of Time and Time64: `[-]hours:minutes:seconds[.fraction]`, up to 999 hours to either side.

use super::read::Cursor;
use super::time::read_fraction;
use crate::{Code, Error, Result};

/// The longest time, in seconds: 999:59:59.
pub const LONGEST: i128 = 3_599_999;

/// Ticks within what the types hold.
pub fn within(ticks: i128, precision: u8) -> i128 {
    let unit = 10i128.pow(u32::from(precision));
    ticks.clamp(-LONGEST * unit - (unit - 1), LONGEST * unit + (unit - 1))
}

/// Digits, as many as there may be.
fn digits(c: &mut Cursor<'_>, most: usize) -> (i128, usize) {
    let (mut n, mut count) = (0, 0);
    while let Some(d) = c.peek().filter(u8::is_ascii_digit).filter(|_| count < most) {
        n = 10 * n + i128::from(d - b'0');
        count += 1;
        c.advance(1);
    }
    (n, count)
}

/// Whether `:dd` follows; its number.
fn next(c: &mut Cursor<'_>) -> Option<i128> {
    let start = c.position();
    if c.peek() == Some(b':') {
        c.advance(1);
        if let (n, 2) = digits(c, 2) {
            return Some(n);
        }
    }
    c.seek(start);
    None
}

/// Ticks of a text that begins with a time; what follows it is left. `precision`: None for Time, which has no fraction.
///
/// # Errors
/// 41 where it begins with something else.
pub fn read_time(c: &mut Cursor<'_>, precision: Option<u8>) -> Result<i128> {
    let negative = c.peek() == Some(b'-');
    if negative {
        c.advance(1);
    }
    // Behind a minus, and only there, ClickHouse takes a fraction alone.
    if !c.peek().is_some_and(|d| d.is_ascii_digit() || d == b'.' && negative && precision.is_some()) {
        return Err(Error::new(
            Code::CannotParseDateTime,
            "Cannot parse time: invalid first character: Cannot parse Time from String",
        ));
    }
    let start = c.position();
    let (first, count) = digits(c, 3);
    let seconds = match (next(c), next(c)) {
        (Some(second), Some(third)) => 3_600 * first + 60 * second + third,
        (Some(second), None) if count <= 2 => 60 * first + second,
        // Only hours have three digits.
        _ => {
            c.seek(start);
            digits(c, 2).0
        }
    };
    let p = precision.unwrap_or(0);
    let ticks = seconds * 10i128.pow(u32::from(p)) + if precision.is_some() { read_fraction(c, p) } else { 0 };
    Ok(within(if negative { -ticks } else { ticks }, p))
}

pub fn write_time(ticks: i64, precision: u8, out: &mut Vec<u8>) {
    let unit = 10i64.pow(u32::from(precision)).unsigned_abs();
    let (seconds, fraction) = ((ticks.unsigned_abs() / unit).min(LONGEST as u64), ticks.unsigned_abs() % unit);
    let sign = if ticks < 0 { "-" } else { "" };
    let text = format!("{sign}{:02}:{:02}:{:02}", seconds / 3_600, seconds / 60 % 60, seconds % 60);
    out.extend_from_slice(text.as_bytes());
    if precision > 0 {
        out.extend_from_slice(format!(".{fraction:0width$}", width = usize::from(precision)).as_bytes());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn texts_are_read_and_written() {
        for (text, precision, want, rest) in [
            ("01:02:03", None, "01:02:03", ""),
            ("1:02:03", None, "01:02:03", ""),
            ("12:34", None, "00:12:34", ""),
            ("12:60:00", None, "13:00:00", ""),
            ("5", None, "00:00:05", ""),
            ("3600", None, "00:00:36", "00"),
            ("-01:02:03.55", Some(1), "-01:02:03.5", ""),
            ("999:59:59.999", Some(3), "999:59:59.999", ""),
            ("12:34:5", None, "00:12:34", ":5"),
        ] {
            let mut c = Cursor::whole(text.as_bytes());
            let ticks = read_time(&mut c, precision).unwrap();
            let mut out = Vec::new();
            write_time(ticks as i64, precision.unwrap_or(0), &mut out);
            assert_eq!(
                (String::from_utf8_lossy(&out).as_ref(), text.get(c.position()..)),
                (want, Some(rest)),
                "{text}"
            );
        }
        assert_eq!(read_time(&mut Cursor::whole(b"abc"), None).unwrap_err().code, Code::CannotParseDateTime);
    }
}
