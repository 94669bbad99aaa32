//! Escapes of strings.

use super::read::Cursor;
use crate::error::{Code, Error, Result};

/// ClickHouse's escapes, without quotes around.
pub fn write_escaped(s: &[u8], out: &mut Vec<u8>) {
    let mut from = 0;
    for (i, b) in s.iter().enumerate() {
        let e = match b {
            b'\x08' => b'b',
            b'\x0c' => b'f',
            b'\n' => b'n',
            b'\t' => b't',
            b'\r' => b'r',
            0 => b'0',
            b'\\' => b'\\',
            b'\'' => b'\'',
            _ => continue,
        };
        out.extend_from_slice(s.get(from..i).unwrap_or(&[]));
        out.extend_from_slice(&[b'\\', e]);
        from = i + 1;
    }
    out.extend_from_slice(s.get(from..).unwrap_or(&[]));
}

pub fn write_quoted(s: &[u8], out: &mut Vec<u8>) {
    out.push(b'\'');
    write_escaped(s, out);
    out.push(b'\'');
}

/// As [`write_quoted`], with two quotes for the one inside.
pub(super) fn write_quoted_doubled(s: &[u8], out: &mut Vec<u8>) {
    out.push(b'\'');
    for b in s {
        match b {
            b'\'' => out.extend_from_slice(b"''"),
            // ClickHouse leaves backslashes alone here.
            b'\\' => out.push(b'\\'),
            b => write_escaped(&[*b], out),
        }
    }
    out.push(b'\'');
}

/// `'…'` with escapes, for messages and SQL.
pub fn quote(s: &str) -> String {
    let mut out = Vec::with_capacity(s.len() + 2);
    write_quoted(s.as_bytes(), &mut out);
    String::from_utf8_lossy(&out).into_owned()
}

/// One escape sequence; the cursor stands behind the backslash.
///
/// # Errors
/// 25 for one that the text's end cuts, and `\x` without two digits.
pub fn read_escape(c: &mut Cursor<'_>, out: &mut Vec<u8>) -> Result<()> {
    let eof = || Error::new(Code::CannotParseEscapeSequence, "Cannot parse escape sequence");
    let b = c.next().ok_or_else(eof)?;
    match b {
        b'x' => {
            let (a, b) = (c.next().ok_or_else(eof)?, c.next().ok_or_else(eof)?);
            let hex = |d: u8| (d as char).to_digit(16).ok_or_else(eof);
            out.push((hex(a)? * 16 + hex(b)?) as u8);
        }
        // Support for NULLs: \N sequence must be parsed as empty string.
        b'N' => {}
        b'n' => out.push(b'\n'),
        b't' => out.push(b'\t'),
        b'r' => out.push(b'\r'),
        b'0' => out.push(0),
        b'b' => out.push(8),
        b'f' => out.push(12),
        b'a' => out.push(7),
        b'v' => out.push(11),
        b'e' => out.push(27),
        b'\\' | b'\'' | b'"' | b'`' | b'/' | b'=' => out.push(b),
        // Drivers put a backslash before a tab or line feed as it is.
        0..=31 => out.push(b),
        other => out.extend_from_slice(&[b'\\', other]),
    }
    Ok(())
}

/// A code point up to U+10FFFF as UTF-8 has it; halves of surrogates, which are no characters, in the same way.
pub fn push_code(code: u32, out: &mut Vec<u8>) {
    match char::from_u32(code) {
        Some(letter) => out.extend_from_slice(letter.encode_utf8(&mut [0; 4]).as_bytes()),
        None => out.extend([0xed, 0x80 | (code >> 6 & 63) as u8, 0x80 | (code & 63) as u8]),
    }
}

/// The number that ClickHouse makes of the bytes behind `\x` or `\u` without a look at them: one that is no hexadecimal digit counts
/// as 255 (`C:\xampp`). Callers keep its low bits.
pub fn unchecked_hex(digits: &[u8]) -> u32 {
    digits.iter().fold(0, |n, b| n.wrapping_mul(16).wrapping_add(char::from(*b).to_digit(16).unwrap_or(255)))
}

/// A query parameter's text, which is read by TabSeparated's rules: bytes that are no UTF-8 stand there as escapes.
pub fn parameter_text(bytes: Vec<u8>) -> String {
    let bytes = match String::from_utf8(bytes) {
        Ok(text) => return text,
        Err(e) => e.into_bytes(),
    };
    let mut out = String::with_capacity(bytes.len());
    for chunk in bytes.utf8_chunks() {
        out.push_str(chunk.valid());
        out.extend(chunk.invalid().iter().map(|b| format!("\\x{b:02X}")));
    }
    out
}

/// A TabSeparated field's bytes.
pub fn unescape(field: &[u8], out: &mut Vec<u8>) -> Result<()> {
    let mut c = Cursor::whole(field);
    while let Some(b) = c.next() {
        if b == b'\\' {
            read_escape(&mut c, out)?;
        } else {
            out.push(b);
        }
    }
    Ok(())
}

/// A string in single quotes, with backslash escapes and doubled quotes.
pub fn read_quoted_string(c: &mut Cursor<'_>, out: &mut Vec<u8>) -> Result<()> {
    match c.next() {
        Some(b'\'') => {}
        Some(b) => {
            return Err(Error::new(
                Code::CannotParseQuotedString,
                format!(
                    "Cannot parse quoted string: expected opening quote ''', got '{}'",
                    (b as char).escape_default()
                ),
            ));
        }
        None => return Err(Error::new(Code::AttemptToReadAfterEof, "Attempt to read after eof")),
    }
    loop {
        let plain = c.rest().iter().take_while(|b| !matches!(b, b'\'' | b'\\')).count();
        out.extend_from_slice(c.rest().get(..plain).unwrap_or(&[]));
        c.advance(plain);
        match c.next() {
            Some(b'\\') => read_escape(c, out)?,
            Some(_) if c.peek() == Some(b'\'') => {
                out.push(b'\'');
                c.advance(1);
            }
            Some(_) => return Ok(()),
            None => {
                return Err(Error::new(
                    Code::CannotParseQuotedString,
                    "Cannot parse quoted string: expected closing quote",
                ));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bytes_of_parameters_are_escaped() {
        assert_eq!(parameter_text("it's ✓\\n".into()), "it's ✓\\n");
        assert_eq!(parameter_text(b"a\xff\xfe\x00b".to_vec()), "a\\xFF\\xFE\0b");
    }
}
