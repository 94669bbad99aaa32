//! Single values as settings of formats want them, where that is not the usual way.

use super::number::write_int;
use crate::error::{Code, Error, Result};
use crate::ty::IntervalUnit;

/// Settings that change how formats write single values.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Shown {
    /// `output_format_float_precision`: most digits behind a float's point; 0: as many as tell it from its neighbours.
    pub float_digits: usize,
    /// `output_format_always_write_decimal_point_in_float_and_decimal`; JSON has none.
    pub decimal_point: bool,
    /// `output_format_trim_fixed_string`
    pub trim_fixed_string: bool,
    /// `output_format_values_escape_quote_with_quote`
    pub quote_with_quote: bool,
    /// `interval_output_format = 'kusto'`
    pub kusto_intervals: bool,
    /// `date_time_64_output_format_cut_trailing_zeros_align_to_groups_of_thousands`
    pub fractions_by_thousands: bool,
    /// The same of a Time64, which keeps three digits at least. No format does that, only conversions to texts.
    pub time64_by_thousands: bool,
}

impl Shown {
    /// Changes the shortest text of a float, which begins at `start`.
    pub(super) fn float(&self, f: f64, json: bool, start: usize, out: &mut Vec<u8>) {
        if self.float_digits > 0
            && let Some(text) = rounded(f, out.get(start..).unwrap_or_default(), self.float_digits)
        {
            out.truncate(start);
            out.extend_from_slice(text.as_bytes());
        }
        self.point(json, start, out);
    }

    /// Ends a number without a fraction with a point, where that is wanted.
    pub(super) fn point(&self, json: bool, start: usize, out: &mut Vec<u8>) {
        let whole = |text: &[u8]| text.iter().all(|b| b.is_ascii_digit() || *b == b'-');
        if self.decimal_point && !json && out.get(start..).is_some_and(whole) {
            out.push(b'.');
        }
    }
}

/// A float with at most so many digits behind its point; None: its shortest text is right.
fn rounded(f: f64, shortest: &[u8], digits: usize) -> Option<String> {
    let with_exponent = shortest.contains(&b'e');
    let point = shortest.iter().position(|b| *b == b'.').unwrap_or(shortest.len());
    if !f.is_finite() || f.abs() >= 1e60 || !with_exponent && shortest.len() - point <= digits + 1 {
        return None;
    }
    let mut text = format!("{f:.digits$}");
    // Between two texts the one that is farther from zero is taken; Rust takes the one with an even digit.
    let exact = format!("{:.*}", digits + 60, f.abs());
    let behind = exact.split_once('.').and_then(|(_, fraction)| fraction.get(digits..)).unwrap_or_default();
    if behind.starts_with('5') && behind.bytes().skip(1).all(|b| b == b'0') {
        let up = f + f.signum() * 0.25 * 10f64.powi(-(digits as i32));
        text = format!("{up:.digits$}");
    }
    if text.contains('.') {
        text.truncate(text.trim_end_matches('0').trim_end_matches('.').len());
    }
    let zero = matches!(text.as_str(), "0" | "-0");
    (!with_exponent || !zero).then_some(text)
}

/// Whether Kusto's notation has a text for each of these intervals.
///
/// # Errors
/// 36 where it has none: months, and parts of its ticks of 100 ns.
pub(super) fn check_kusto(unit: IntervalUnit, mut values: impl Iterator<Item = i64>) -> Result<()> {
    let text = match unit.nanoseconds() {
        None => "Cannot format a calendar interval in Kusto timespan format",
        Some(1) if values.any(|n| n % 100 != 0) => {
            "Cannot format an IntervalNanosecond that is not a multiple of 100 in Kusto timespan format"
        }
        Some(_) => return Ok(()),
    };
    Err(Error::new(Code::BadArguments, text))
}

/// `[-][days.]hh:mm:ss[.fffffff]`
pub(super) fn write_kusto(n: i64, unit: IntervalUnit, out: &mut Vec<u8>) {
    let ticks = i128::from(n) * unit.nanoseconds().unwrap_or(0) / 100;
    if ticks < 0 {
        out.push(b'-');
    }
    let (seconds, fraction) = (ticks.abs() / 10_000_000, ticks.abs() % 10_000_000);
    if seconds >= 86_400 {
        write_int(seconds / 86_400, out);
        out.push(b'.');
    }
    let (hours, minutes) = (seconds / 3_600 % 24, seconds / 60 % 60);
    out.extend_from_slice(format!("{hours:02}:{minutes:02}:{:02}", seconds % 60).as_bytes());
    if fraction > 0 {
        out.extend_from_slice(format!(".{fraction:07}").as_bytes());
    }
}

/// Ticks of the precision 0, 3, 6 or 9, whichever is the first from `least` on that holds them.
pub(super) fn by_thousands(ticks: i64, precision: u8, least: u8) -> (i64, u8) {
    let unit = |digits: u8| 10i64.pow(u32::from(digits.min(9)));
    for wanted in (least..9).step_by(3) {
        if wanted >= precision {
            return match ticks.checked_mul(unit(wanted - precision)) {
                Some(finer) => (finer, wanted),
                None => (ticks, precision),
            };
        }
        let coarser = unit(precision - wanted);
        if ticks % coarser == 0 {
            return (ticks / coarser, wanted);
        }
    }
    match ticks.checked_mul(unit(9u8.saturating_sub(precision))) {
        Some(finer) => (finer, 9),
        None => (ticks, precision),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn floats_have_no_more_digits_than_asked_for() {
        let cases = [
            (1.0 / 3.0, 3, "0.333"),
            (1e22, 3, "10000000000000000000000"),
            (1e-7, 3, "1e-7"),
            (1e-7, 17, "0.0000001"),
            (-0.0004, 3, "-0"),
        ];
        for (f, digits, text) in cases {
            let mut out = Vec::new();
            super::super::write_float64(f, &mut out);
            Shown { float_digits: digits, ..Shown::default() }.float(f, false, 0, &mut out);
            assert_eq!(String::from_utf8_lossy(&out), text);
        }
    }

    #[test]
    fn fractions_have_groups_of_three_digits() {
        assert_eq!(by_thousands(1_120_000, 6, 0), (1_120, 3));
        assert_eq!(by_thousands(1_000_000, 6, 0), (1, 0));
        assert_eq!(by_thousands(-1_000_000, 6, 3), (-1_000, 3));
        assert_eq!(by_thousands(1_123_400, 6, 0), (1_123_400, 6));
        assert_eq!(by_thousands(11, 1, 0), (1_100, 3));
        assert_eq!(by_thousands(12_345_678, 7, 0), (1_234_567_800, 9));
    }
}
