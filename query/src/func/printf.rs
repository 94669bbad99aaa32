//! `printf`: values written into a text as C's function of that name does it.
//!
//! Source: the printf of the fmt library, as ClickHouse uses it: numbers are 64 bits wide unless the format says otherwise, and a
//! value of another kind than its conversion is an error.

use super::num::{Vals, illegal, vals};
use super::text::{Texts, ask, build};
use super::{Arg, Call, FUNCTION, Family, Function};
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type};
use std::fmt::Write;

pub const FUNCTIONS: &[Function] = &[Function {
    name: "printf",
    family: Family::String,
    arity: (1, usize::MAX),
    syntax: "printf(format, x, …)",
    description: "The format with the values in place of its conversions: %d, %i, %u, %x, %o, %c, %s, %f, %e, %g, %a.",
    examples: &["SELECT printf('%s has %05d rows, %.2f a second', 'otel_logs', 42, 1.5)"],
    infer: |a| {
        if a[0].ty != Type::String {
            return Err(illegal(&a[0].ty, "printf"));
        }
        let takes = |a: &&Arg| a.ty.is_string() || a.ty.is_number() || a.ty == Type::Bool;
        match a.iter().skip(1).find(|a| !takes(a)) {
            Some(other) => Err(illegal(&other.ty, "printf")),
            None => Ok(Type::String),
        }
    },
    eval: printf,
    ..FUNCTION
}];

/// Widest conversion: what a typing error may ask for at most.
const MOST: usize = 1 << 20;

enum Column {
    Texts(Texts),
    Signed(Vals<i64>),
    Unsigned(Vals<u64>),
    Floats(Vals<f64>),
}

#[derive(Clone, Copy)]
enum Item<'a> {
    Text(&'a [u8]),
    Signed(i64),
    Unsigned(u64),
    Float(f64),
}

fn printf(call: &Call<'_>) -> Result<ArrayRef> {
    let formats = Texts::of(call, 0)?;
    let columns = (1..call.args.len()).map(|i| {
        Ok(match &call.types[i] {
            t if t.is_string() => Column::Texts(Texts::of(call, i)?),
            t if t.is_float() => Column::Floats(vals(call, i)?),
            t if t.is_signed_integer() => Column::Signed(vals(call, i)?),
            _ => Column::Unsigned(vals(call, i)?),
        })
    });
    let columns = columns.collect::<Result<Vec<Column>>>()?;
    let parse = |format: &[u8]| pieces(format, columns.len());
    let constant = if formats.is_const() { Some(parse(formats.get(0))?) } else { None };
    build(call.rows, |row, out| {
        let own;
        let pieces = match &constant {
            Some(pieces) => pieces,
            None => {
                own = parse(formats.get(row))?;
                &own
            }
        };
        let mut asked = 0;
        for (conversion, text) in pieces {
            if let Some((conversion, column)) = conversion.as_ref().and_then(|c| Some((c, columns.get(c.argument)?))) {
                let item = match column {
                    Column::Texts(t) => Item::Text(t.get(row)),
                    Column::Signed(v) => Item::Signed(v.get(row)),
                    Column::Unsigned(v) => Item::Unsigned(v.get(row)),
                    Column::Floats(v) => Item::Float(v.get(row)),
                };
                conversion.write(item, out)?;
            }
            out.extend_from_slice(text);
            ask(out, &mut asked)?;
        }
        Ok(())
    })
}

#[derive(Default)]
struct Conversion {
    /// Number of the value, from 0 on.
    argument: usize,
    left: bool,
    zeroes: bool,
    alternate: bool,
    /// `+` or a space before numbers that are not negative.
    sign: Option<char>,
    width: usize,
    precision: Option<usize>,
    /// Bits of the number that the length says; 0 for all.
    bits: u32,
    letter: u8,
}

fn bad(format: &[u8], why: &str) -> Error {
    let format = String::from_utf8_lossy(format);
    Error::new(Code::BadArguments, format!("Bad format {format} in function printf, reason: {why}"))
}

/// Conversions and the plain texts behind them.
type Pieces = Vec<(Option<Conversion>, Vec<u8>)>;

fn pieces(format: &[u8], values: usize) -> Result<Pieces> {
    let mut out: Pieces = Vec::new();
    let mut at = 0;
    while let Some(byte) = format.get(at) {
        match (byte, format.get(at + 1)) {
            (b'%', Some(b'%')) => at += 1,
            (b'%', _) => {
                let number = out.iter().filter(|(c, _)| c.is_some()).count();
                let (conversion, end) = conversion(format, at + 1, number)?;
                out.push((Some(conversion), Vec::new()));
                at = end;
                continue;
            }
            _ => {}
        }
        match out.last_mut() {
            Some((_, text)) => text.push(*byte),
            None => out.push((None, vec![*byte])),
        }
        at += 1;
    }
    if format.is_empty() || out.iter().filter(|(c, _)| c.is_some()).count() != values {
        let text = format!(
            "Number of arguments for function printf doesn't match: passed {}, but format is {}",
            values + 1,
            String::from_utf8_lossy(format)
        );
        return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
    }
    Ok(out)
}

/// The conversion whose `%` stands before `at`, and where it ends.
fn conversion(format: &[u8], mut at: usize, argument: usize) -> Result<(Conversion, usize)> {
    let mut c = Conversion { argument, ..Conversion::default() };
    let number = |at: &mut usize| -> Result<Option<usize>> {
        let digits = format.get(*at..).unwrap_or_default().iter().take_while(|b| b.is_ascii_digit()).count();
        let text = format.get(*at..*at + digits).and_then(|d| std::str::from_utf8(d).ok()).unwrap_or_default();
        *at += digits;
        match text.parse::<usize>() {
            Ok(n) if n <= MOST => Ok(Some(n)),
            _ if digits == 0 => Ok(None),
            _ => Err(bad(format, "number is too big")),
        }
    };
    let start = at;
    if let Some(n) = number(&mut at)? {
        match format.get(at) {
            // Each conversion has one value of its own.
            Some(b'$') if n == 1 => at += 1,
            Some(b'$') => return Err(bad(format, "argument not found")),
            _ => at = start,
        }
    }
    while let Some(flag) = format.get(at) {
        match flag {
            b'-' => c.left = true,
            b'0' => c.zeroes = true,
            b'#' => c.alternate = true,
            b'+' => c.sign = Some('+'),
            b' ' => c.sign = c.sign.or(Some(' ')),
            _ => break,
        }
        at += 1;
    }
    if format.get(at) == Some(&b'*') {
        // A conversion has one value.
        let text = format!(
            "Number of arguments for function printf doesn't match: format is {}",
            String::from_utf8_lossy(format)
        );
        return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
    }
    c.width = number(&mut at)?.unwrap_or(0);
    if format.get(at) == Some(&b'.') {
        at += 1;
        c.precision = Some(number(&mut at)?.unwrap_or(0));
    }
    let length = format.get(at..).unwrap_or_default();
    let (bits, letters) = match length {
        [b'h', b'h', ..] => (8, 2),
        [b'h', ..] => (16, 1),
        [b'l', b'l', ..] => (0, 2),
        [b'l' | b'j' | b'z' | b't' | b'L', ..] => (0, 1),
        _ => (0, 0),
    };
    c.bits = bits;
    at += letters;
    c.letter = *format.get(at).ok_or_else(|| bad(format, "invalid format string"))?;
    Ok((c, at + 1))
}

impl Conversion {
    fn write(&self, item: Item<'_>, out: &mut Vec<u8>) -> Result<()> {
        let (sign, digits) = match (item, self.letter) {
            (Item::Text(s), b's') => {
                let text = String::from_utf8_lossy(s);
                // The precision is in columns too.
                let (mut kept, mut wide) = (0, 0);
                for c in text.chars() {
                    if self.precision.is_some_and(|most| wide + columns(c) > most) {
                        break;
                    }
                    wide += columns(c);
                    kept += c.len_utf8();
                }
                let kept = if kept == text.len() { s } else { s.get(..kept).unwrap_or(s) };
                self.pad("", kept, wide, false, out);
                return Ok(());
            }
            (Item::Signed(n), b'c') => {
                self.pad("", &[n as u8], 1, false, out);
                return Ok(());
            }
            (Item::Unsigned(n), b'c') => {
                self.pad("", &[n as u8], 1, false, out);
                return Ok(());
            }
            (Item::Signed(n), b'd' | b'i' | b'u' | b'x' | b'X' | b'o') => self.integer(n),
            (Item::Unsigned(n), b'd' | b'i' | b'u' | b'x' | b'X' | b'o') => self.integer(n as i64),
            (Item::Float(x), b'f' | b'F' | b'e' | b'E' | b'g' | b'G' | b'a' | b'A') => self.float(x),
            _ => return Err(bad(&[b'%', self.letter], "invalid format specifier")),
        };
        let digits = if self.letter.is_ascii_uppercase() { digits.to_ascii_uppercase() } else { digits };
        let sign = if self.letter.is_ascii_uppercase() { sign.to_ascii_uppercase() } else { sign };
        let number = matches!(item, Item::Float(x) if x.is_finite())
            || self.precision.is_none() && !matches!(item, Item::Float(_));
        self.pad(&sign, digits.as_bytes(), digits.len(), number, out);
        Ok(())
    }

    /// Sign and prefix, and the digits.
    fn integer(&self, n: i64) -> (String, String) {
        let cut = 64 - if self.bits == 0 { 64 } else { self.bits };
        let (negative, size) = match self.letter {
            b'd' | b'i' => {
                let n = n << cut >> cut;
                (n < 0, n.unsigned_abs())
            }
            _ => (false, (n as u64) << cut >> cut),
        };
        let digits = match self.letter {
            b'x' | b'X' => format!("{size:x}"),
            b'o' => format!("{size:o}"),
            _ => size.to_string(),
        };
        let mut sign = if negative { "-".to_owned() } else { self.sign.map(String::from).unwrap_or_default() };
        let least = self.precision.unwrap_or(0);
        // Zero has no prefix; what is zero only once it is cut has one.
        if self.alternate && n != 0 {
            match self.letter {
                b'x' | b'X' => sign.push_str("0x"),
                b'o' if least <= digits.len() && size != 0 => sign.push('0'),
                _ => {}
            }
        }
        (sign, format!("{digits:0>least$}"))
    }

    fn float(&self, x: f64) -> (String, String) {
        let sign = if x.is_sign_negative() && !x.is_nan() {
            "-".to_owned()
        } else {
            self.sign.map(String::from).unwrap_or_default()
        };
        let size = x.abs();
        if !size.is_finite() {
            return (sign, if size.is_nan() { "nan" } else { "inf" }.to_owned());
        }
        let precision = self.precision.unwrap_or(6);
        let digits = match self.letter {
            b'f' | b'F' => format!("{size:.precision$}"),
            b'e' | b'E' => scientific(size, precision),
            b'a' | b'A' => hexadecimal(size, self.precision),
            _ => {
                let significant = precision.max(1);
                let exponent = exponent(size, significant - 1);
                let text = if exponent < -4 || exponent >= significant as i32 {
                    scientific(size, significant - 1)
                } else {
                    format!("{size:.*}", (significant as i32 - 1 - exponent) as usize)
                };
                if self.alternate { text } else { without_zeroes(&text) }
            }
        };
        let point = self.alternate && !digits.contains('.');
        let exponent = digits.find(if matches!(self.letter, b'a' | b'A') { 'p' } else { 'e' }).unwrap_or(digits.len());
        let digits = if point {
            let (digits, exponent) = digits.split_at(exponent);
            format!("{digits}.{exponent}")
        } else {
            digits
        };
        (sign, digits)
    }

    /// The text in the width that is asked for; `columns` is how wide it is itself, without the sign.
    fn pad(&self, sign: &str, text: &[u8], columns: usize, number: bool, out: &mut Vec<u8>) {
        let missing = self.width.saturating_sub(sign.len() + columns);
        let zeroes = self.zeroes && number && !self.left;
        let fill = |out: &mut Vec<u8>, byte| out.resize(out.len() + missing, byte);
        if !self.left && !zeroes {
            fill(out, b' ');
        }
        out.extend_from_slice(sign.as_bytes());
        if zeroes {
            fill(out, b'0');
        }
        out.extend_from_slice(text);
        if self.left {
            fill(out, b' ');
        }
    }
}

/// The decimal exponent of a number once it is rounded to so many digits behind the first.
fn exponent(x: f64, precision: usize) -> i32 {
    format!("{x:.precision$e}").split_once('e').and_then(|(_, e)| e.parse().ok()).unwrap_or(0)
}

/// As C writes it, the exponent with its sign and two digits at least.
fn scientific(x: f64, precision: usize) -> String {
    let text = format!("{x:.precision$e}");
    let (digits, exponent) = text.split_once('e').unwrap_or((&text, "0"));
    let exponent: i32 = exponent.parse().unwrap_or(0);
    format!("{digits}e{}{:02}", if exponent < 0 { '-' } else { '+' }, exponent.abs())
}

fn without_zeroes(text: &str) -> String {
    let (digits, exponent) = text.split_at(text.find('e').unwrap_or(text.len()));
    let digits = if digits.contains('.') { digits.trim_end_matches('0').trim_end_matches('.') } else { digits };
    format!("{digits}{exponent}")
}

/// The bits of a float: those behind the first in hexadecimal digits, and the exponent of two.
fn hexadecimal(x: f64, precision: Option<usize>) -> String {
    const DIGITS: usize = 13;
    let bits = x.to_bits();
    let exponent = (bits >> 52 & 0x7ff) as i32;
    let mut fraction = bits & ((1 << 52) - 1) | if exponent == 0 { 0 } else { 1 << 52 };
    if let Some(precision) = precision.filter(|p| *p < DIGITS) {
        let dropped = 4 * (DIGITS - precision);
        fraction = (fraction + (1 << (dropped - 1))) >> dropped << dropped;
    }
    let mut out = format!("0x{:x}", fraction >> 52);
    let digits = format!("{:013x}", fraction & ((1 << 52) - 1));
    let digits = match precision {
        Some(n) => format!("{digits:0<n$}").get(..n).unwrap_or_default().to_owned(),
        None => digits.trim_end_matches('0').to_owned(),
    };
    if !digits.is_empty() {
        let _ = write!(out, ".{digits}");
    }
    let _ = write!(out, "p{:+}", exponent.max(1) - 1023);
    out
}

/// Columns that a character takes: two for those of East Asian scripts and for most pictures.
/// Not by `olly_types::text::text_width`: ClickHouse pads here with the fmt library, whose table is another than that of the Pretty formats.
fn columns(c: char) -> usize {
    let wide = matches!(u32::from(c),
        0x1100..=0x115f | 0x2329 | 0x232a | 0x2e80..=0x303e | 0x3040..=0xa4cf | 0xac00..=0xd7a3 | 0xf900..=0xfaff
        | 0xfe10..=0xfe19 | 0xfe30..=0xfe6f | 0xff00..=0xff60 | 0xffe0..=0xffe6 | 0x1f300..=0x1f64f
        | 0x1f900..=0x1f9ff | 0x20000..=0x2fffd | 0x30000..=0x3fffd);
    if wide { 2 } else { 1 }
}
