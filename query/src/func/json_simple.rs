//! simpleJSON* (visitParam*): members found by a plain search for `"name":`, without parsing what stands before.
//! Meant for JSON as ClickHouse itself writes it: no spaces around the colon, names without escapes.

use super::long_double::shifted;
use super::num::*;
use super::text::{Texts, build, want_string};
use super::{Arg, Call, FUNCTION, Family, Function};
use arrow::array::ArrayRef;
use olly_types::text::{Cursor, read_float};
use olly_types::{Code, Error, Result, Type};

const BASE: Function = Function { family: Family::Json, arity: (2, 2), ..FUNCTION };

macro_rules! simple {
    ($name:literal, $alias:literal, $doc:literal, $ty:expr, $eval:expr) => {
        Function {
            name: $name,
            aliases: &[$alias],
            syntax: concat!($name, "(json, name)"),
            description: $doc,
            examples: &[concat!("SELECT ", $name, "('{\"a\":1}', 'a')")],
            infer: |a| texts(a, $name).map(|()| $ty),
            eval: $eval,
            ..BASE
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    simple!("simpleJSONHas", "visitParamHas", "Whether the member is there.", Type::UInt8, |c| Ok(flags(rows(
        c,
        |v| v.is_some()
    )?))),
    simple!("simpleJSONExtractUInt", "visitParamExtractUInt", "The member as an unsigned number.", Type::UInt64, |c| {
        Ok(array(rows(c, |v| v.map_or(0, unsigned))?))
    }),
    simple!("simpleJSONExtractInt", "visitParamExtractInt", "The member as a number.", Type::Int64, |c| Ok(array(
        rows(c, |v| v.map_or(0, signed))?
    ))),
    simple!("simpleJSONExtractFloat", "visitParamExtractFloat", "The member as a float.", Type::Float64, |c| Ok(
        array(rows(c, |v| v.map_or(0.0, float))?)
    )),
    simple!("simpleJSONExtractBool", "visitParamExtractBool", "Whether the member is true.", Type::UInt8, |c| Ok(
        flags(rows(c, |v| v.is_some_and(|s| s.starts_with(b"true")))?)
    )),
    simple!(
        "simpleJSONExtractString",
        "visitParamExtractString",
        "The member as a text, empty where it is none.",
        Type::String,
        |c| members(c, text)
    ),
    simple!("simpleJSONExtractRaw", "visitParamExtractRaw", "The member as it stands.", Type::String, |c| {
        members(c, |s, out| {
            out.extend_from_slice(raw(s));
            Some(())
        })
    }),
];

fn texts(args: &[Arg], name: &str) -> Result<()> {
    want_string(&args[0].ty, name)?;
    want_string(&args[1].ty, name)?;
    match args[1].constant {
        Some(_) => Ok(()),
        None => {
            Err(Error::new(Code::IllegalColumn, format!("Field name of function {name} must be a constant string")))
        }
    }
}

/// The texts of a call, and what is sought in them.
struct Members {
    json: Texts,
    name: memchr::memmem::Finder<'static>,
}

impl Members {
    fn of(call: &Call<'_>) -> Result<Members> {
        let names = Texts::of(call, 1)?;
        let name = if call.rows == 0 && !names.is_const() { &[] } else { names.get(0) };
        let name = memchr::memmem::Finder::new(&[b"\"", name, b"\":"].concat()).into_owned();
        Ok(Members { json: Texts::of(call, 0)?, name })
    }
    /// What follows `"name":` in a row.
    fn get(&self, row: usize) -> Option<&[u8]> {
        let s = self.json.get(row);
        s.get(self.name.find(s)? + self.name.needle().len()..)
    }
}

fn rows<T>(call: &Call<'_>, f: impl Fn(Option<&[u8]>) -> T) -> Result<Vec<T>> {
    let members = Members::of(call)?;
    Ok((0..call.rows).map(|row| f(members.get(row))).collect())
}

/// The text that `write` makes of each row's member; an empty one where there is none, or it fails.
fn members(call: &Call<'_>, write: impl Fn(&[u8], &mut Vec<u8>) -> Option<()>) -> Result<ArrayRef> {
    let members = Members::of(call)?;
    build(call.rows, |row, out| {
        let start = out.len();
        if members.get(row).and_then(|member| write(member, out)).is_none() {
            out.truncate(start);
        }
        Ok(())
    })
}

/// Numbers may stand in quotes.
fn unquoted(s: &[u8]) -> &[u8] {
    s.strip_prefix(b"\"").unwrap_or(s)
}
/// The digits that a text begins with; None where they are more than 64 bits.
fn magnitude(s: &[u8]) -> Option<u64> {
    digits(s).0.iter().try_fold(0u64, |n, d| n.checked_mul(10)?.checked_add(u64::from(d - b'0')))
}
fn signed(s: &[u8]) -> i64 {
    let (is_negative, digits) = sign(unquoted(s));
    let fitting = if is_negative { i64::checked_sub_unsigned } else { i64::checked_add_unsigned };
    magnitude(digits).and_then(|n| fitting(0, n)).unwrap_or(0)
}
fn unsigned(s: &[u8]) -> u64 {
    let (is_negative, digits) = sign(unquoted(s));
    magnitude(digits).filter(|_| !is_negative).unwrap_or(0)
}
/// As ClickHouse's fast reader has it, which rounds the whole part, the fraction and the power each by itself: 1.14 is 1.1400000000000001.
fn float(s: &[u8]) -> f64 {
    /// Digits that count, of the whole part and of the fraction.
    const COUNTED: usize = 19;
    let s = unquoted(s);
    let (is_negative, rest) = sign(s);
    let (whole, rest) = digits(rest);
    let (fraction, rest) = rest.strip_prefix(b".").map_or((&[][..], rest), digits);
    let first = |all: &[u8], n: usize| magnitude(all.get(..n).unwrap_or(all)).unwrap_or(0);
    let units = shifted(first(whole, COUNTED), whole.len().saturating_sub(COUNTED) as i64);
    // Where the text ends at the exponent's letter it gives up, with what it has so far.
    if matches!(rest, [b'e' | b'E']) {
        return units;
    }
    if whole.is_empty() && fraction.is_empty() {
        return read_float(&mut Cursor::whole(s)).unwrap_or(if is_negative { -0.0 } else { 0.0 });
    }
    let zeros = fraction.iter().take_while(|b| **b == b'0').count();
    let mut value = units + shifted(first(&fraction[zeros..], COUNTED), -(fraction.len().min(zeros + COUNTED) as i64));
    if let [b'e' | b'E', rest @ ..] = rest {
        let (is_small, rest) = sign(rest);
        let power = first(rest, 4) as i64;
        value *= shifted(1, if is_small { -power } else { power });
    }
    if is_negative { -value } else { value }
}
/// Whether a text begins with a minus, and what follows its sign.
fn sign(s: &[u8]) -> (bool, &[u8]) {
    match s {
        [sign @ (b'-' | b'+'), rest @ ..] => (*sign == b'-', rest),
        _ => (false, s),
    }
}
/// The digits that a text begins with, and the rest.
fn digits(s: &[u8]) -> (&[u8], &[u8]) {
    s.split_at(s.iter().take_while(|b| b.is_ascii_digit()).count())
}
/// Appends the content of a quoted text; None where it does not end. Wrong escapes are read as ClickHouse reads them.
fn text(s: &[u8], out: &mut Vec<u8>) -> Option<()> {
    if s.first() != Some(&b'"') {
        return None;
    }
    let mut i = 1;
    let unit = |at: usize| Some(olly_types::text::unchecked_hex(s.get(at..at + 4)?) & 0xffff);
    loop {
        let b = *s.get(i)?;
        i += 1;
        match b {
            b'"' => return Some(()),
            b'\\' => {
                let escape = *s.get(i)?;
                i += 1;
                match escape {
                    b'b' => out.push(8),
                    b'f' => out.push(12),
                    b'n' => out.push(b'\n'),
                    b'r' => out.push(b'\r'),
                    b't' => out.push(b'\t'),
                    b'u' => {
                        let mut code = unit(i)?;
                        i += 4;
                        // The first half of a pair goes where no second one follows, with what was read in search of that.
                        if (0xd800..0xdc00).contains(&code) {
                            let seen = s.iter().skip(i).zip(b"\\u").take_while(|(a, b)| a == b).count();
                            i += seen;
                            if seen < 2 {
                                continue;
                            }
                            let low = unit(i)?;
                            i += 4;
                            if !(0xdc00..0xe000).contains(&low) {
                                continue;
                            }
                            code = 0x1_0000 + ((code - 0xd800) << 10) + (low - 0xdc00);
                        }
                        olly_types::text::push_code(code, out);
                    }
                    other => out.push(other),
                }
            }
            b => out.push(b),
        }
    }
}
/// Up to the comma or bracket that ends the member.
fn raw(s: &[u8]) -> &[u8] {
    let mut open = Vec::new();
    let mut quoted = false;
    for (i, b) in s.iter().enumerate() {
        match b {
            // As in ClickHouse, also where that backslash is itself escaped.
            b'"' if quoted && s[..i].ends_with(b"\\") => {}
            b'"' => quoted = !quoted,
            _ if quoted => {}
            _ if open.last() == Some(b) => drop(open.pop()),
            b'{' => open.push(b'}'),
            b'[' => open.push(b']'),
            b',' | b'}' if open.is_empty() => return s.get(..i).unwrap_or(s),
            _ => {}
        }
    }
    &[]
}
