//! Values in JSON.

use super::builder::ColumnBuilder;
use super::hex::{capital_hex_pair, hex_pair};
use super::number::{read_decimal, read_float, read_int};
use super::read::{Cursor, member_of_number, moment_as_number, parse_text, time_within};
use super::{JsonInput, MAX_DEPTH, TextOptions};
use crate::error::{Code, Error, Result};
use crate::ty::{Type, Wide};

/// What writers of JSON differ in. The default escapes no more than JSON needs.
#[derive(Clone, Copy, Default)]
pub struct JsonEscapes {
    pub slashes: bool,
    /// U+2028 and U+2029, which end lines in JavaScript.
    pub separators: bool,
    /// `\u001F` and not `\u001f`.
    pub capitals: bool,
}

impl JsonEscapes {
    /// A JSON string of any bytes.
    pub fn write(self, s: &[u8], out: &mut Vec<u8>) {
        out.push(b'"');
        write_json_content(s, self, out);
        out.push(b'"');
    }
}

/// A JSON string of any bytes, escaped as ClickHouse's formats do.
pub fn write_json_string(s: &[u8], escape_slashes: bool, out: &mut Vec<u8>) {
    JsonEscapes { slashes: escape_slashes, separators: true, capitals: true }.write(s, out);
}

/// What stands between the quotes of a JSON string.
pub fn write_json_content(s: &[u8], escapes: JsonEscapes, out: &mut Vec<u8>) {
    let mut from = 0;
    for (i, b) in s.iter().enumerate() {
        let mut long = [b'\\', b'u', b'0', b'0', 0, 0];
        let escape: &[u8] = match b {
            b'\x08' => b"\\b",
            b'\x0c' => b"\\f",
            b'\n' => b"\\n",
            b'\r' => b"\\r",
            b'\t' => b"\\t",
            b'\\' => b"\\\\",
            b'"' => b"\\\"",
            b'/' if escapes.slashes => b"\\/",
            0..=0x1f => {
                [long[4], long[5]] = if escapes.capitals { capital_hex_pair(*b) } else { hex_pair(*b) };
                &long
            }
            0xe2 if escapes.separators && matches!(s.get(i + 1..i + 3), Some([0x80, 0xa8 | 0xa9])) => {
                out.extend_from_slice(s.get(from..i).unwrap_or(&[]));
                out.extend_from_slice(if s.get(i + 2) == Some(&0xa8) { b"\\u2028" } else { b"\\u2029" });
                from = i + 3;
                continue;
            }
            _ => continue,
        };
        if i < from {
            continue;
        }
        out.extend_from_slice(s.get(from..i).unwrap_or(&[]));
        out.extend_from_slice(escape);
        from = i + 1;
    }
    out.extend_from_slice(s.get(from..).unwrap_or(&[]));
}

fn expected(what: &str, c: &Cursor<'_>) -> Error {
    Error::new(Code::IncorrectData, format!("Cannot parse JSON: expected {what} before: '{}'", c.excerpt()))
}

/// Reads a JSON string's content.
pub fn read_json_text(c: &mut Cursor<'_>, out: &mut Vec<u8>) -> Result<()> {
    read_json_text_as(c, JsonInput::default(), out)
}

/// [`read_json_text`] as the settings want it.
pub fn read_json_text_as(c: &mut Cursor<'_>, input: JsonInput, out: &mut Vec<u8>) -> Result<()> {
    if !c.eat(b'"') {
        return Err(Error::new(
            Code::CannotParseQuotedString,
            format!("Cannot parse JSON string: expected opening quote before: '{}'", c.excerpt()),
        ));
    }
    loop {
        let plain = c.rest().iter().take_while(|b| !matches!(b, b'"' | b'\\')).count();
        out.extend_from_slice(c.rest().get(..plain).unwrap_or(&[]));
        c.advance(plain);
        match c.next() {
            Some(b'"') => return Ok(()),
            Some(b'\\') => escape(c, input.keeps_bad_escapes, out)?,
            _ => {
                return Err(Error::new(
                    Code::CannotParseQuotedString,
                    "Cannot parse JSON string: expected closing quote".to_string(),
                ));
            }
        }
    }
}

fn bad_escape() -> Error {
    Error::new(Code::CannotParseEscapeSequence, "Cannot parse escape sequence".to_string())
}

/// What stands behind a backslash. `keeps_bad`: a character's code that is not whole stays as it is written.
fn escape(c: &mut Cursor<'_>, keeps_bad: bool, out: &mut Vec<u8>) -> Result<()> {
    let start = c.position().saturating_sub(1);
    match c.next().ok_or_else(bad_escape)? {
        b'n' => out.push(b'\n'),
        b't' => out.push(b'\t'),
        b'r' => out.push(b'\r'),
        b'b' => out.push(8),
        b'f' => out.push(12),
        b @ (b'"' | b'\\' | b'/' | b'\'') => out.push(b),
        b'u' => match code_point(c)? {
            // Also a second half alone, which Python writes for bytes that are no UTF-8.
            Some(code) => super::push_code(code, out),
            None if keeps_bad => out.extend_from_slice(c.since(start)),
            None => return Err(bad_escape()),
        },
        // Any other character stands for itself, as ClickHouse has it.
        b => out.push(b),
    }
    Ok(())
}

/// The code behind `\u`; None where the string ends inside it, or a first half lacks its second.
fn code_point(c: &mut Cursor<'_>) -> Result<Option<u32>> {
    let first = match hex4(c)? {
        Some(first @ 0xd800..0xdc00) => first,
        other => return Ok(other),
    };
    if !(c.eat(b'\\') && c.eat(b'u')) {
        return Ok(None);
    }
    let low = hex4(c)?.filter(|low| (0xdc00..0xe000).contains(low));
    Ok(low.map(|low| 0x1_0000 + ((first - 0xd800) << 10) + (low - 0xdc00)))
}

/// Four digits; None where the string ends before.
fn hex4(c: &mut Cursor<'_>) -> Result<Option<u32>> {
    let start = c.position();
    for _ in 0..4 {
        if matches!(c.peek(), None | Some(b'"')) {
            return Ok(None);
        }
        c.advance(1);
    }
    let code = c.since(start).iter().try_fold(0u32, |n, b| Some(n * 16 + char::from(*b).to_digit(16)?));
    code.map(Some).ok_or_else(bad_escape)
}

/// Skips one value of any kind.
pub fn skip_json(c: &mut Cursor<'_>) -> Result<()> {
    // The closing brackets still to come, so that depth costs a byte and no stack.
    let mut open = Vec::new();
    loop {
        c.skip_space();
        match c.peek() {
            Some(b @ (b'{' | b'[')) => {
                c.advance(1);
                open.push(if b == b'{' { b'}' } else { b']' });
                if open.len() > 1_000 {
                    return Err(Error::new(Code::IncorrectData, "JSON is nested too deeply".to_string()));
                }
                c.skip_space();
                if open.last().is_none_or(|close| c.peek() != Some(*close)) {
                    name(c, &open)?;
                    continue;
                }
            }
            Some(b'"') => skip_text(c)?,
            Some(b'n') => word(c, b"null")?,
            Some(b't') => word(c, b"true")?,
            Some(b'f') => word(c, b"false")?,
            Some(b) if b.is_ascii_digit() || matches!(b, b'-' | b'+' | b'.') => {
                let start = c.position();
                c.advance(1);
                // `-inf` is one, too.
                let inf = !b.is_ascii_digit() && c.peek().is_some_and(|b| b.is_ascii_alphabetic());
                let of_number = |b: u8| b.is_ascii_digit() || b"-+.eE".contains(&b) || inf && b.is_ascii_alphabetic();
                while c.peek().is_some_and(of_number) {
                    c.advance(1);
                }
                if !std::str::from_utf8(c.since(start)).is_ok_and(|n| n.parse::<f64>().is_ok()) {
                    c.seek(start);
                    return Err(expected("a number", c));
                }
            }
            _ => return Err(expected("a value", c)),
        }
        // Behind a value: what ends with it, and then the next one. A comma may stand before the end of an object.
        loop {
            let Some(close) = open.last().copied() else { return Ok(()) };
            c.skip_space();
            let comma = c.eat(b',');
            c.skip_space();
            if (!comma || close == b'}') && c.eat(close) {
                open.pop();
            } else if comma {
                break;
            } else {
                return Err(expected("a comma", c));
            }
        }
        name(c, &open)?;
    }
}

/// Skips a string, whatever its escape sequences are.
fn skip_text(c: &mut Cursor<'_>) -> Result<()> {
    c.advance(1);
    loop {
        let plain = c.rest().iter().take_while(|b| !matches!(b, b'"' | b'\\')).count();
        c.advance(plain);
        match c.next() {
            Some(b'"') => return Ok(()),
            Some(_) => c.advance(1),
            None => {
                let text = "Cannot parse JSON string: expected closing quote";
                return Err(Error::new(Code::CannotParseQuotedString, text));
            }
        }
    }
}

/// Skips an object or an array up to its bracket, whatever stands between. The cursor is at `open`.
pub fn skip_brackets(c: &mut Cursor<'_>, open: u8, close: u8) -> Result<()> {
    let mut depth = 0usize;
    loop {
        match c.peek() {
            Some(b'"') => {
                skip_text(c)?;
                continue;
            }
            Some(b) if b == open => depth += 1,
            Some(b) if b == close => depth -= 1,
            Some(_) => {}
            None => return Err(expected("the end of an object or array", c)),
        }
        c.advance(1);
        if depth == 0 {
            return Ok(());
        }
    }
}

/// The name and the colon before a value, where it stands in an object.
fn name(c: &mut Cursor<'_>, open: &[u8]) -> Result<()> {
    if open.last() != Some(&b'}') {
        return Ok(());
    }
    c.skip_space();
    if c.peek() != Some(b'"') {
        return Err(expected("a name", c));
    }
    skip_text(c)?;
    c.skip_space();
    if c.eat(b':') { Ok(()) } else { Err(expected("a colon", c)) }
}

fn word(c: &mut Cursor<'_>, word: &[u8]) -> Result<()> {
    word.iter().try_for_each(|b| c.expect(*b))
}

/// Reads a JSON value of a type.
pub fn read_json(c: &mut Cursor<'_>, ty: &Type, options: &TextOptions, out: &mut ColumnBuilder) -> Result<()> {
    let rows = out.len();
    let read = value(c, ty, options, out, 0);
    if read.is_err() {
        out.truncate(rows);
    }
    read
}

fn value(c: &mut Cursor<'_>, ty: &Type, o: &TextOptions, out: &mut ColumnBuilder, depth: usize) -> Result<()> {
    if depth > MAX_DEPTH {
        return Err(Error::new(Code::IncorrectData, "JSON is nested too deeply".to_string()));
    }
    c.skip_space();
    if c.peek() == Some(b'n') && c.eat_word(b"null") {
        if ty.is_nullable() {
            out.append_null();
        } else if o.null_as_default || ty.base().is_number() && *ty.base() != Type::Bool {
            // Numbers take null for zero whatever the setting says, as in ClickHouse.
            out.append_blank();
        } else {
            return Err(Error::new(
                Code::CannotInsertNullInOrdinaryColumn,
                format!("Cannot insert NULL value into a column of type '{ty}'"),
            ));
        }
        return Ok(());
    }
    let inner = ty.base().carried();
    if inner.is_number() && c.peek() == Some(b'n') {
        // Whatever follows the word is for the caller to refuse.
        word(c, b"null")?;
        out.append_default();
        return Ok(());
    }
    if o.json_input.empty_as_default && c.eat_all(b"\"\"") {
        out.append_blank();
        return Ok(());
    }
    match inner {
        Type::String | Type::FixedString(_) => {
            if c.peek() == Some(b'"') {
                let mut text = Vec::new();
                read_json_text_as(c, o.json_input, &mut text)?;
                out.append_bytes(&text)
            } else {
                let start = c.position();
                let as_strings = o.json_input;
                match c.peek() {
                    Some(b'{') if as_strings.objects_as_strings => skip_brackets(c, b'{', b'}')?,
                    Some(b'[') if as_strings.arrays_as_strings => skip_brackets(c, b'[', b']')?,
                    Some(b't' | b'f') if as_strings.bools_as_strings => skip_json(c)?,
                    Some(b'{' | b'[' | b't' | b'f') => {
                        let text = format!("Cannot parse JSON String value here: {}", c.excerpt());
                        return Err(Error::new(Code::IncorrectData, text));
                    }
                    _ if as_strings.numbers_as_strings => skip_json(c)?,
                    _ => {
                        let text = "Cannot parse JSON string: expected opening quote";
                        return Err(Error::new(Code::CannotParseQuotedString, text));
                    }
                }
                out.append_bytes(c.since(start))
            }
        }
        Type::Array(t) => {
            if !c.eat(b'[') {
                let text = "Array does not start with '[' character";
                return Err(Error::new(Code::CannotReadArrayFromText, text));
            }
            elements(c, b']', true, |c| value(c, t, o, out.next_item()?, depth + 1))?;
            out.close_list()
        }
        Type::Map(k, v) if o.json_input.map_as_array_of_tuples && c.peek() == Some(b'[') => {
            c.expect(b'[')?;
            elements(c, b']', true, |c| {
                let (keys, values) = out.next_entry()?;
                let objects = o.json_input.named_tuples_as_objects;
                c.expect(if objects { b'{' } else { b'[' })?;
                for (name, ty, part) in [("keys", k, keys), ("values", v, values)] {
                    c.skip_space();
                    if name == "values" {
                        c.expect(b',')?;
                        c.skip_space();
                    }
                    if objects {
                        let mut found = Vec::new();
                        read_json_text(c, &mut found)?;
                        if found != name.as_bytes() {
                            return Err(expected("a pair of keys and values", c));
                        }
                        c.skip_space();
                        c.expect(b':')?;
                    }
                    value(c, ty, o, part, depth + 1)?;
                }
                c.skip_space();
                c.expect(if objects { b'}' } else { b']' })
            })?;
            out.close_list()
        }
        Type::Map(k, v) => {
            c.expect(b'{')?;
            let mut name = Vec::new();
            elements(c, b'}', true, |c| {
                let (keys, values) = out.next_entry()?;
                name.clear();
                if c.peek() != Some(b'"') {
                    return Err(expected("a name", c));
                }
                read_json_text_as(c, o.json_input, &mut name)?;
                parse_text(&name, k, o, keys)?;
                c.skip_space();
                c.expect(b':')?;
                value(c, v, o, values, depth + 1)
            })?;
            out.close_list()
        }
        Type::Tuple(parts) => tuple(c, parts, o, out, depth),
        Type::Bool => {
            let small = !c.peek().is_some_and(|b| b.is_ascii_uppercase());
            if small && (c.eat_word(b"true") || c.eat_word(b"1")) {
                out.append_int(1)
            } else if small && (c.eat_word(b"false") || c.eat_word(b"0")) {
                out.append_int(0)
            } else {
                Err(Error::new(
                    Code::CannotParseBool,
                    format!("Invalid boolean value, should be true/false, 1/0, but it starts with '{}'", c.excerpt()),
                ))
            }
        }
        t if t.is_number() || t.is_decimal() || t.is_wide() || matches!(t, Type::Interval(_)) => {
            let quoted = c.eat(b'"');
            number(c, t, o.json_input.bools_as_numbers || matches!(t, Type::UInt8 | Type::Int8), out)?;
            if quoted { c.expect(b'"') } else { Ok(()) }
        }
        _ if c.peek() == Some(b'"') => {
            let mut text = Vec::new();
            read_json_text_as(c, o.json_input, &mut text)?;
            parse_text(&text, inner, o, out)
        }
        Type::Date | Type::Date32 => {
            let days = read_int(c, *inner == Type::Date32)?.value;
            // A Date has 16 bits: what is above wraps, as in ClickHouse.
            let days = if *inner == Type::Date { days & 0xffff } else { days };
            out.append_int(time_within(i64::try_from(days).unwrap_or(0).into(), inner, o)?)
        }
        Type::DateTime(_) | Type::DateTime64(..) => out.append_int(moment_as_number(c, inner, o)?),
        Type::Time(p) => out.append_int(super::read::time_as_number(c, *p)?),
        Type::Enum8(_) | Type::Enum16(_) => {
            let n = read_int(c, true)?.value;
            out.append_int(member_of_number(n, inner)?)
        }
        _ => c.expect(b'"'),
    }
}

/// A number's digits. Without any an integer or a decimal is zero, as in ClickHouse, which then misses what must follow.
fn number(c: &mut Cursor<'_>, t: &Type, takes_bools: bool, out: &mut ColumnBuilder) -> Result<()> {
    let decimal = matches!(t, Type::Decimal(..) | Type::Wide(Wide::Decimal(..)));
    if takes_bools && !decimal && c.peek() == Some(b't') && c.eat_word(b"true") {
        return out.append_int(1);
    }
    if takes_bools && !decimal && c.peek() == Some(b'f') && c.eat_word(b"false") {
        return out.append_int(0);
    }
    if *t == Type::Float32 {
        let start = c.position();
        let wide = read_float(c)?;
        let text = std::str::from_utf8(c.since(start)).ok();
        return out.append_float32(text.and_then(|t| t.parse().ok()).unwrap_or(wide as f32));
    }
    if t.is_float() {
        return out.append_float(read_float(c)?);
    }
    let start = c.position();
    if decimal && !c.eat(b'-') {
        c.eat(b'+');
    }
    let none =
        !c.peek().is_some_and(|b| b.is_ascii_digit() || if decimal { b == b'.' } else { matches!(b, b'-' | b'+') });
    let mut zero = Cursor::whole(b"0");
    let c = if none { &mut zero } else { c };
    if !none {
        c.seek(start);
    }
    match t {
        Type::Decimal(p, s) => {
            let n = read_decimal(c, *p, *s)?;
            out.append_int(n)
        }
        t if t.is_wide() => super::read::number(c, t)?.append(out),
        t => {
            let n = read_int(c, !t.is_unsigned_integer())?.value;
            out.append_int(n)
        }
    }
}

fn tuple(
    c: &mut Cursor<'_>,
    types: &[(Option<std::sync::Arc<str>>, Type)],
    o: &TextOptions,
    out: &mut ColumnBuilder,
    depth: usize,
) -> Result<()> {
    let rows = out.len();
    let parts = out.parts()?;
    let named = types.iter().any(|(name, _)| name.is_some());
    if !(named && o.json_input.named_tuples_as_objects) {
        c.expect(b'[')?;
        for (i, ((_, t), part)) in types.iter().zip(parts.iter_mut()).enumerate() {
            if i > 0 {
                c.skip_space();
                c.expect(b',')?;
            }
            value(c, t, o, part, depth + 1)?;
        }
        c.skip_space();
        c.expect(b']')?;
        return out.close_tuple();
    }
    c.expect(b'{')?;
    let mut name = Vec::new();
    elements(c, b'}', false, |c| {
        name.clear();
        read_json_text_as(c, o.json_input, &mut name)?;
        c.skip_space();
        c.expect(b':')?;
        let found = types.iter().zip(parts.iter_mut()).enumerate().find(|(i, ((n, _), _))| match n {
            Some(n) => n.as_bytes() == name,
            None => (i + 1).to_string().as_bytes() == name,
        });
        match found {
            Some((_, ((_, t), part))) if part.len() == rows => value(c, t, o, part, depth + 1),
            Some(_) => Err(Error::new(
                Code::IncorrectData,
                format!("Duplicate element {} of a tuple", String::from_utf8_lossy(&name)),
            )),
            None if o.json_ignore_unknown_keys_in_named_tuple => skip_json(c),
            None => Err(Error::new(
                Code::NotFoundColumnInBlock,
                format!("Tuple has no element {}", String::from_utf8_lossy(&name)),
            )),
        }
    })?;
    for ((n, _), part) in types.iter().zip(parts.iter_mut()) {
        if part.len() == rows {
            if !o.json_defaults_for_missing_elements {
                return Err(Error::new(
                    Code::IncorrectData,
                    format!("JSON object doesn't contain tuple element {}", n.as_deref().unwrap_or("")),
                ));
            }
            part.append_blank();
        }
    }
    out.close_tuple()
}

/// Comma-separated elements up to the closing bracket; `trailing`: which may stand behind a comma.
fn elements(
    c: &mut Cursor<'_>,
    close: u8,
    trailing: bool,
    mut element: impl FnMut(&mut Cursor<'_>) -> Result<()>,
) -> Result<()> {
    c.skip_space();
    if c.eat(close) {
        return Ok(());
    }
    loop {
        c.skip_space();
        element(c)?;
        c.skip_space();
        if c.eat(close) {
            return Ok(());
        }
        c.expect(b',')?;
        c.skip_space();
        if trailing && c.eat(close) {
            return Ok(());
        }
    }
}
