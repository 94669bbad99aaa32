//! AnyValue as text, and attribute lists, by the conventions of the OpenTelemetry Collector's ClickHouse exporter (Go
//! `pcommon.Value.AsString`): strings as they are, numbers and booleans printed, bytes in base64, lists and maps as JSON
//! with sorted keys.
//!
//! Invariant: depth is bounded by [`MAX_DEPTH`]; the text of a list or map ends soon after it is too long for a row.

use super::memory::RequestMemory;
use super::reject::{Fault, Reason};
use super::wire::{Raw, Walk};
use crate::columns::AttrBuf;
use olly_types::limits;
use olly_types::text::{JsonEscapes, write_base64, write_float64, write_json_content};
use std::io::Write;

/// Lists and maps inside each other.
pub const MAX_DEPTH: usize = 64;

/// A field of AnyValue that stands for a value which was left out because it is nested too deeply: the highest number there
/// is, which no version of OTLP will give to anything.
pub const TOO_DEEP: u32 = (1 << 29) - 1;

/// Bytes of a string that are escaped between two looks at the size.
const PIECE_BYTES: usize = 64 << 10;

/// Appends a value's text.
pub fn write_text(any: &[u8], out: &mut Vec<u8>, memory: &RequestMemory) -> Result<(), Fault> {
    let mut walk = Walk::new(any, "AnyValue");
    // A oneof: the last value counts.
    let start = out.len();
    while let Some(f) = walk.next()? {
        if (1..=7).contains(&f.number) {
            out.truncate(start);
        }
        match f.number {
            1 => out.extend_from_slice(f.bytes()?),
            2 => out.extend_from_slice(bool_text(f.varint()?)),
            3 => write_int(f.varint()? as i64, out),
            4 => write_double(f.double()?, out),
            5 => write_list(f.bytes()?, out, 1, 0, memory)?,
            6 => write_map(f.bytes()?, out, 1, 0, memory)?,
            7 => write_base64(f.bytes()?, out),
            TOO_DEEP => return Err(Fault::Row(Reason::NestedTooDeep)),
            _ => {}
        }
    }
    Ok(())
}

/// Appends one KeyValue to a list.
#[inline]
pub fn read_attribute(kv: &[u8], out: &mut AttrBuf, memory: &RequestMemory) -> Result<(), Fault> {
    let (key, value) = key_value(kv)?;
    limits::seen::ATTRIBUTE_KEY_BYTES.note(key.len() as u64);
    if key.len() as u64 > limits::ATTRIBUTE_KEY_BYTES {
        return Err(Fault::Row(Reason::AttributeKeyTooLong));
    }
    memory.check_bytes(out.size())?;
    out.key(key);
    // The common case without a call: one string.
    let mut walk = Walk::new(value, "AnyValue");
    if let Some(f) = walk.next()? {
        match (f.number, f.raw, walk.next()?) {
            (1, Raw::Bytes(b), None) => out.value().extend_from_slice(b),
            _ => write_text(value, out.value(), memory)?,
        }
    }
    out.close();
    Ok(())
}

#[inline]
fn key_value(kv: &[u8]) -> Result<(&[u8], &[u8]), Fault> {
    let mut walk = Walk::new(kv, "KeyValue");
    let (mut key, mut value): (&[u8], &[u8]) = (&[], &[]);
    while let Some(f) = walk.next()? {
        match f.number {
            1 => key = f.bytes()?,
            2 => value = f.bytes()?,
            _ => {}
        }
    }
    Ok((key, value))
}

fn bool_text(n: u64) -> &'static [u8] {
    if n != 0 { b"true" } else { b"false" }
}

fn write_int(n: i64, out: &mut Vec<u8>) {
    // Writing to a Vec never fails.
    let _ = write!(out, "{n}");
}

/// As ECMAScript and Go's encoding/json print floats: the shortest digits that read back (of two the even ones), with an exponent
/// outside [1e-6, 1e21).
fn write_double(f: f64, out: &mut Vec<u8>) {
    if f.is_nan() {
        return out.extend_from_slice(b"NaN");
    }
    if f.is_infinite() {
        return out.extend_from_slice(if f > 0.0 { b"Infinity" } else { b"-Infinity" });
    }
    write_float64(f, out);
    // ClickHouse's text is the same but for this sign.
    if f.abs() >= 1e21
        && let Some(at) = out.iter().rposition(|b| *b == b'e')
    {
        out.insert(at + 1, b'+');
    }
}

/// `held` are the pairs of the maps around it, which wait meanwhile.
fn write_json(any: &[u8], out: &mut Vec<u8>, depth: usize, held: usize, memory: &RequestMemory) -> Result<(), Fault> {
    let mut walk = Walk::new(any, "AnyValue");
    let start = out.len();
    while let Some(f) = walk.next()? {
        if (1..=7).contains(&f.number) {
            out.truncate(start);
        }
        match f.number {
            1 => write_json_string(f.bytes()?, out, memory)?,
            2 => out.extend_from_slice(bool_text(f.varint()?)),
            3 => write_int(f.varint()? as i64, out),
            4 => {
                let d = f.double()?;
                if d.is_finite() {
                    write_double(d, out);
                } else {
                    out.push(b'"');
                    write_double(d, out);
                    out.push(b'"');
                }
            }
            5 => write_list(f.bytes()?, out, depth + 1, held, memory)?,
            6 => write_map(f.bytes()?, out, depth + 1, held, memory)?,
            7 => {
                out.push(b'"');
                write_base64(f.bytes()?, out);
                out.push(b'"');
            }
            TOO_DEEP => return Err(Fault::Row(Reason::NestedTooDeep)),
            _ => {}
        }
    }
    if out.len() == start {
        out.extend_from_slice(b"null");
    }
    memory.check_bytes(out.len())
}

fn write_list(list: &[u8], out: &mut Vec<u8>, depth: usize, held: usize, memory: &RequestMemory) -> Result<(), Fault> {
    if depth > MAX_DEPTH {
        return Err(Fault::Row(Reason::NestedTooDeep));
    }
    let mut walk = Walk::new(list, "ArrayValue");
    let mut first = true;
    out.push(b'[');
    while let Some(f) = walk.next()? {
        if f.number == 1 {
            if !std::mem::take(&mut first) {
                out.push(b',');
            }
            write_json(f.bytes()?, out, depth, held, memory)?;
        }
    }
    out.push(b']');
    Ok(())
}

/// Keys sorted, the last of equal ones wins: what Go prints of a map.
fn write_map(map: &[u8], out: &mut Vec<u8>, depth: usize, held: usize, memory: &RequestMemory) -> Result<(), Fault> {
    if depth > MAX_DEPTH {
        return Err(Fault::Row(Reason::NestedTooDeep));
    }
    let mut walk = Walk::new(map, "KeyValueList");
    let mut pairs = Vec::new();
    while let Some(f) = walk.next()? {
        if f.number == 1 {
            memory.check_items(held + pairs.len())?;
            pairs.push(key_value(f.bytes()?)?);
        }
    }
    pairs.sort_by_key(|(k, _)| *k);
    out.push(b'{');
    let mut first = true;
    for (i, (key, value)) in pairs.iter().enumerate() {
        if pairs.get(i + 1).is_some_and(|(next, _)| next == key) {
            continue;
        }
        if !std::mem::take(&mut first) {
            out.push(b',');
        }
        write_json_string(key, out, memory)?;
        out.push(b':');
        write_json(value, out, depth, held + pairs.len(), memory)?;
    }
    out.push(b'}');
    Ok(())
}

/// A JSON string as Go writes it: each byte that is not UTF-8 becomes the escape of U+FFFD.
fn write_json_string(bytes: &[u8], out: &mut Vec<u8>, memory: &RequestMemory) -> Result<(), Fault> {
    out.push(b'"');
    for chunk in bytes.utf8_chunks() {
        let mut valid = chunk.valid();
        while !valid.is_empty() {
            let (piece, rest) = valid.split_at(valid.floor_char_boundary(PIECE_BYTES));
            write_json_content(piece.as_bytes(), JsonEscapes { separators: true, ..JsonEscapes::default() }, out);
            memory.check_bytes(out.len())?;
            valid = rest;
        }
        chunk.invalid().iter().for_each(|_| out.extend_from_slice(b"\\ufffd"));
        memory.check_bytes(out.len())?;
    }
    out.push(b'"');
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn doubles_print_as_in_go() {
        let cases: [(f64, &str); 15] = [
            (0.0, "0"),
            (-0.0, "-0"),
            (1.0, "1"),
            (0.1, "0.1"),
            (1e20, "100000000000000000000"),
            (1e21, "1e+21"),
            (-1.5e300, "-1.5e+300"),
            (1e-6, "0.000001"),
            (1e-7, "1e-7"),
            (1.25e-10, "1.25e-10"),
            (f64::NAN, "NaN"),
            (f64::INFINITY, "Infinity"),
            (f64::NEG_INFINITY, "-Infinity"),
            (f64::from(78.147_f32), "78.14700317382812"),
            (123456789.125, "123456789.125"),
        ];
        for (f, text) in cases {
            let mut out = Vec::new();
            write_double(f, &mut out);
            assert_eq!(String::from_utf8_lossy(&out), text);
        }
    }

    #[test]
    fn strings_are_escaped_as_in_go() {
        let mut out = Vec::new();
        let memory = RequestMemory::new(olly_types::budget::Budget::root(0).empty(), 0);
        write_json_string(b"\xe2\x80\xa8\xc3\xa4<\x01\xe2\x82", &mut out, &memory).unwrap();
        assert_eq!(String::from_utf8_lossy(&out), r#""\u2028ä<\u0001\ufffd\ufffd""#);
    }

    #[test]
    fn base64_pads() {
        for (raw, text) in [("", ""), ("f", "Zg=="), ("fo", "Zm8="), ("foo", "Zm9v"), ("foob", "Zm9vYg==")] {
            let mut out = Vec::new();
            write_base64(raw.as_bytes(), &mut out);
            assert_eq!(String::from_utf8_lossy(&out), text);
        }
    }
}
