//! Numbers in text: integers that wrap as in ClickHouse, shortest round-trip floats, decimals.

use super::read::Cursor;
use crate::error::{Code, Error, Result};

/// A run of digits: the value modulo 2^128 (as two's complement) and whether it fits 128 bits and the sign.
#[derive(Clone, Copy, Debug)]
pub struct ParsedInt {
    pub value: i128,
    pub negative: bool,
    /// The digits do not fit Int128.
    pub overflow: bool,
}

/// Reads `[+-]digits`. Larger values wrap, as in ClickHouse.
pub fn read_int(c: &mut Cursor<'_>, signed: bool) -> Result<ParsedInt> {
    let (mut value, mut overflow) = (0u128, false);
    let negative = read_digits(c, signed, |d| {
        let wide = value.checked_mul(10).and_then(|v| v.checked_add(u128::from(d)));
        overflow |= wide.is_none_or(|w| w > i128::MAX as u128);
        value = value.wrapping_mul(10).wrapping_add(u128::from(d));
    })?;
    let value = if negative { (value as i128).wrapping_neg() } else { value as i128 };
    Ok(ParsedInt { value, negative, overflow })
}

/// Gives each digit of `[+-]digits`, and whether there is a minus before them.
pub(super) fn read_digits(c: &mut Cursor<'_>, signed: bool, mut digit: impl FnMut(u8)) -> Result<bool> {
    let mut negative = false;
    match c.peek() {
        Some(b'-') if signed => {
            negative = true;
            c.advance(1);
        }
        Some(b'-') => return Err(Error::new(Code::CannotParseNumber, "Unsigned type must not contain '-' symbol")),
        Some(b'+') => c.advance(1),
        Some(_) => {}
        None => return Err(Error::new(Code::AttemptToReadAfterEof, "Attempt to read after eof")),
    }
    let start = c.position();
    while let Some(d @ b'0'..=b'9') = c.peek() {
        digit(d - b'0');
        c.advance(1);
    }
    if c.position() == start {
        return Err(match c.peek() {
            None => Error::new(Code::CannotParseNumber, "Cannot parse number without any digits"),
            Some(_) => Error::new(
                Code::CannotParseNumber,
                format!("Cannot parse number: expected a digit, got {}", c.excerpt()),
            ),
        });
    }
    Ok(negative)
}

/// Length of the longest prefix that is a float, with `nan` and `inf` in any case.
fn float_prefix(b: &[u8]) -> usize {
    let mut i = usize::from(matches!(b.first(), Some(b'+' | b'-')));
    let rest = b.get(i..).unwrap_or(&[]);
    for word in [&b"infinity"[..], b"inf", b"nan"] {
        if rest.get(..word.len()).is_some_and(|r| r.eq_ignore_ascii_case(word)) {
            return i + word.len();
        }
    }
    let digits = |from: usize| b.get(from..).unwrap_or(&[]).iter().take_while(|c| c.is_ascii_digit()).count();
    let whole = digits(i);
    i += whole;
    let mut any = whole > 0;
    if b.get(i) == Some(&b'.') {
        let fraction = digits(i + 1);
        any |= fraction > 0;
        if any {
            i += 1 + fraction;
        }
    }
    if !any {
        return 0;
    }
    if matches!(b.get(i), Some(b'e' | b'E')) {
        let sign = usize::from(matches!(b.get(i + 1), Some(b'+' | b'-')));
        let exponent = digits(i + 1 + sign);
        if exponent > 0 {
            i += 1 + sign + exponent;
        }
    }
    i
}

/// Reads a float (correctly rounded).
pub fn read_float(c: &mut Cursor<'_>) -> Result<f64> {
    let rest = c.rest();
    let n = float_prefix(rest);
    let text = rest.get(..n).and_then(|t| std::str::from_utf8(t).ok()).unwrap_or("");
    // A number that touches the end of the buffer may go on behind it.
    if n + 9 >= rest.len() {
        c.touch_end();
    }
    let value = text.parse::<f64>().map_err(|_| {
        Error::new(Code::CannotParseNumber, format!("Cannot read floating point value here: {}", c.excerpt()))
    })?;
    c.advance(n);
    Ok(value)
}

/// A whole text as a float. As for C's `strtod`, NaN may tell its kind: `-nan(ind)`.
pub fn parse_float(b: &[u8]) -> Option<f64> {
    let (number, rest) = b.split_at_checked(float_prefix(b))?;
    let is_whole = match rest {
        [] => true,
        [b'(', kind @ .., b')'] => {
            matches!(number, [.., b'n' | b'N']) && kind.iter().all(|c| c.is_ascii_alphanumeric() || *c == b'_')
        }
        _ => false,
    };
    if !is_whole {
        return None;
    }
    std::str::from_utf8(number).ok()?.parse().ok()
}

/// The value of a setting that is a whole number: one with ClickHouse's suffixes (`10K`, `2Gi`), `true` and `false`, or a float that is whole.
pub fn parse_size(text: &str) -> Option<u64> {
    match text {
        "true" => return Some(1),
        "false" => return Some(0),
        _ => {}
    }
    let at = text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len());
    let (digits, suffix) = text.split_at(at);
    let factor: u64 = match suffix {
        "" => 1,
        "k" | "K" => 1_000,
        "M" => 1_000_000,
        "G" => 1_000_000_000,
        "T" => 1_000_000_000_000,
        "ki" | "Ki" => 1 << 10,
        "Mi" => 1 << 20,
        "Gi" => 1 << 30,
        "Ti" => 1 << 40,
        _ => {
            let f: f64 = text.parse().ok()?;
            return (f >= 0.0 && f.fract() == 0.0 && f < 1.8e19).then_some(f as u64);
        }
    };
    digits.parse::<u64>().ok()?.checked_mul(factor)
}

/// The words of a Bool.
pub fn parse_bool(b: &[u8]) -> Option<bool> {
    const TRUE: [&[u8]; 8] = [b"true", b"t", b"yes", b"y", b"on", b"enable", b"enabled", b"1"];
    const FALSE: [&[u8]; 8] = [b"false", b"f", b"no", b"n", b"off", b"disable", b"disabled", b"0"];
    if TRUE.iter().any(|w| w.eq_ignore_ascii_case(b)) {
        return Some(true);
    }
    FALSE.iter().any(|w| w.eq_ignore_ascii_case(b)).then_some(false)
}

/// Reads a decimal of a precision and scale: `[+-]digits[.digits][e[+-]digits]`. Digits below the scale are cut off.
/// (ClickHouse `readDecimalText`.)
pub(super) fn read_decimal(c: &mut Cursor<'_>, precision: u8, scale: u8) -> Result<i128> {
    let (negative, digits) = decimal_digits(c, precision, scale)?;
    // No more than 38 of them: such is the precision.
    let value = digits.into_iter().fold(0i128, |v, d| v * 10 + i128::from(d));
    Ok(if negative { -value } else { value })
}

/// Whether the text of a decimal has a minus, and the digits of its unscaled value: as many as the precision allows.
pub(super) fn decimal_digits(c: &mut Cursor<'_>, precision: u8, scale: u8) -> Result<(bool, Vec<u8>)> {
    let mut negative = false;
    match c.peek() {
        Some(b'-') => {
            negative = true;
            c.advance(1);
        }
        Some(b'+') => c.advance(1),
        Some(_) => {}
        None => return Err(Error::new(Code::AttemptToReadAfterEof, "Attempt to read after eof")),
    }
    // Without any digit it is 0, in ClickHouse too.
    let (mut digits, mut exponent, mut after_point) = (Vec::with_capacity(40), 0i64, false);
    let mut written = 0;
    while let Some(b) = c.peek() {
        match b {
            // Points behind the first one say nothing, in ClickHouse too.
            b'.' => after_point = true,
            b'0'..=b'9' => {
                if after_point && digits.len() > MAX_DIGITS {
                    // Far below any scale.
                } else if b == b'0' && digits.is_empty() {
                    exponent -= i64::from(after_point);
                } else {
                    exponent -= i64::from(after_point);
                    digits.push(b - b'0');
                }
            }
            b'e' | b'E' => {
                c.advance(1);
                let e = read_int(c, true)?;
                let fits = i32::try_from(e.value).ok().filter(|_| !e.overflow);
                let wrong = || Error::new(Code::CannotParseNumber, "Cannot parse exponent while reading decimal");
                written = i64::from(fits.ok_or_else(wrong)?);
                exponent += written.clamp(-100_000, 100_000);
                break;
            }
            _ => break,
        }
        if digits.len() > 4 * MAX_DIGITS {
            break;
        }
        c.advance(1);
    }
    while digits.last() == Some(&0) {
        digits.pop();
        exponent += 1;
    }
    // Excess digits of the fraction are cut off, excess digits of the whole part are an error.
    let (precision, scale) = (usize::from(precision), i64::from(scale));
    if digits.len() > precision && exponent >= 0 {
        let count = digits.len();
        return Err(Error::new(
            Code::ArgumentOutOfBound,
            format!("Too many digits ({count} > {precision}) in decimal value"),
        ));
    }
    exponent += digits.len().saturating_sub(precision) as i64;
    digits.truncate(precision);
    // Even 0 is too big with a large exponent, in ClickHouse too.
    if digits.is_empty() && written <= precision as i64 - scale {
        return Ok((negative, digits));
    }
    if digits.is_empty() || digits.len() as i64 + exponent > precision as i64 - scale {
        let value: String = digits.iter().map(|d| char::from(b'0' + d)).collect();
        return Err(Error::new(
            Code::ArgumentOutOfBound,
            format!(
                "Decimal value is too big: {} digits were read: '{value}'e{exponent}. \
                 Expected to read decimal with scale {scale} and precision {precision}",
                digits.len()
            ),
        ));
    }
    let shift = scale + exponent;
    let kept = (digits.len() as i64 + shift).max(0) as usize;
    // No more than the precision, by the check above.
    digits.resize(kept, 0);
    Ok((negative, digits))
}

/// More digits than any Decimal has; the rest of a fraction cannot matter.
const MAX_DIGITS: usize = 80;

/// A whole text as the unscaled value of a Decimal.
pub fn parse_decimal(b: &[u8], precision: u8, scale: u8) -> Result<i128> {
    whole_decimal(b, precision, scale, read_decimal)
}

/// What `read` finds, if that is all of the text.
pub(super) fn whole_decimal<T>(
    b: &[u8],
    precision: u8,
    scale: u8,
    read: impl FnOnce(&mut Cursor<'_>, u8, u8) -> Result<T>,
) -> Result<T> {
    let mut c = Cursor::whole(b);
    let v = read(&mut c, precision, scale)?;
    if c.peek().is_some() {
        return Err(Error::new(
            Code::CannotParseText,
            format!("Cannot parse string '{}' as Decimal({precision}, {scale})", String::from_utf8_lossy(b)),
        ));
    }
    Ok(v)
}

/// `00` to `99`.
const PAIRS: [[u8; 2]; 100] = {
    let mut pairs = [[0; 2]; 100];
    let mut n = 0;
    while n < 100 {
        pairs[n] = [b'0' + n as u8 / 10, b'0' + n as u8 % 10];
        n += 1;
    }
    pairs
};

/// Bytes of the longest integer, its sign included.
pub(super) const LONGEST: usize = 40;

/// Puts the digits of a number right before `at`, and tells where they begin. Where others stand behind them, 0 has none.
#[inline]
pub(super) fn put_digits(mut n: u64, buffer: &mut [u8; LONGEST], mut at: usize) -> usize {
    while n >= 10 {
        at -= 2;
        buffer[at..at + 2].copy_from_slice(&PAIRS[(n % 100) as usize]);
        n /= 100;
    }
    if n > 0 || at == buffer.len() {
        at -= 1;
        buffer[at] = b'0' + n as u8;
    }
    at
}

/// Decimal digits.
pub fn write_int(value: i128, out: &mut Vec<u8>) {
    let mut buffer = [0u8; LONGEST];
    let mut at = buffer.len();
    let mut wide = value.unsigned_abs();
    while wide > u128::from(u64::MAX) {
        at -= 1;
        buffer[at] = b'0' + (wide % 10) as u8;
        wide /= 10;
    }
    at = put_digits(wide as u64, &mut buffer, at);
    if value < 0 {
        at -= 1;
        buffer[at] = b'-';
    }
    out.extend_from_slice(&buffer[at..]);
}

/// A decimal of a scale; trailing zeros of the fraction only when asked for.
pub fn write_decimal(value: i128, scale: u8, trailing_zeros: bool, out: &mut Vec<u8>) {
    let unit = 10u128.pow(u32::from(scale.min(38)));
    let (whole, mut fraction) = (value.unsigned_abs() / unit, value.unsigned_abs() % unit);
    if value < 0 {
        out.push(b'-');
    }
    write_int(whole as i128, out);
    if scale == 0 || (fraction == 0 && !trailing_zeros) {
        return;
    }
    let mut width = usize::from(scale);
    if !trailing_zeros {
        while fraction.is_multiple_of(10) {
            fraction /= 10;
            width -= 1;
        }
    }
    out.push(b'.');
    let mut digits = Vec::with_capacity(40);
    write_int(fraction as i128, &mut digits);
    out.resize(out.len() + width.saturating_sub(digits.len()), b'0');
    out.extend_from_slice(&digits);
}

/// Shortest text that reads back as the same Float64, in ECMAScript's layout (as ClickHouse's double-conversion). Where the value lies
/// exactly between two shortest texts, it is the one with the even last digit (std takes the upper one).
pub fn write_float64(f: f64, out: &mut Vec<u8>) {
    if f.abs() < 1e15 && f == (f as i64) as f64 {
        if f == 0.0 && f.is_sign_negative() {
            out.push(b'-');
        }
        return write_int(f as i128, out);
    }
    if !special(f, out) {
        shortest(zmij::Buffer::new().format_finite(f).as_bytes(), out);
    }
}

/// Like [`write_float64`], with the digits of a Float32.
pub fn write_float32(f: f32, out: &mut Vec<u8>) {
    if f.abs() < 16_777_216.0 && f == (f as i32) as f32 {
        if f == 0.0 && f.is_sign_negative() {
            out.push(b'-');
        }
        return write_int(f as i128, out);
    }
    if !special(f64::from(f), out) {
        shortest(zmij::Buffer::new().format_finite(f).as_bytes(), out);
    }
}

fn special(f: f64, out: &mut Vec<u8>) -> bool {
    if f.is_nan() {
        out.extend_from_slice(b"nan");
    } else if f.is_infinite() {
        out.extend_from_slice(if f > 0.0 { b"inf" } else { b"-inf" });
    } else {
        return false;
    }
    true
}

/// The shortest digits of a number that is not 0, in whatever layout they come, as ECMAScript writes them: plain for exponents -7 < e < 21.
fn shortest(text: &[u8], out: &mut Vec<u8>) {
    // Where there is no exponent, which takes five letters at most, both write the same digits, but for a fraction of 0.
    if !text.iter().rev().take(5).any(|b| *b == b'e') && !text.ends_with(b".0") {
        return out.extend_from_slice(text);
    }
    let text = match text {
        [b'-', rest @ ..] => {
            out.push(b'-');
            rest
        }
        text => text,
    };
    // The digits without their point, and how many of them stand before it.
    let (mut all, mut length, mut whole, mut exponent) = ([0u8; 32], 0, None, 0i32);
    for (i, b) in text.iter().enumerate() {
        match b {
            b'.' => whole = Some(length),
            b'e' => {
                exponent = std::str::from_utf8(&text[i + 1..]).ok().and_then(|e| e.parse().ok()).unwrap_or(0);
                break;
            }
            digit if length < all.len() => {
                all[length] = *digit;
                length += 1;
            }
            _ => {}
        }
    }
    let first = all[..length].iter().position(|b| *b != b'0').unwrap_or(0);
    let last = all[..length].iter().rposition(|b| *b != b'0').unwrap_or(0);
    let digits = &all[first..=last.max(first)];
    let exponent = exponent + whole.unwrap_or(length) as i32 - first as i32 - 1;
    if (21..).contains(&exponent) || exponent < -6 {
        out.push(digits[0]);
        if digits.len() > 1 {
            out.push(b'.');
            out.extend_from_slice(&digits[1..]);
        }
        out.push(b'e');
        return write_int(i128::from(exponent), out);
    }
    if exponent < 0 {
        out.extend_from_slice(b"0.");
        out.resize(out.len() + (-exponent - 1) as usize, b'0');
        out.extend_from_slice(digits);
        return;
    }
    let whole = exponent as usize + 1;
    if digits.len() <= whole {
        out.extend_from_slice(digits);
        out.resize(out.len() + whole - digits.len(), b'0');
    } else {
        out.extend_from_slice(&digits[..whole]);
        out.push(b'.');
        out.extend_from_slice(&digits[whole..]);
    }
}
