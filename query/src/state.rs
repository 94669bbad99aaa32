//! Bytes of aggregate states: little endian, lengths first. Read back by the same build only, but never trusted.

use olly_types::{Code, Error, Result, Value};

/// Reads a state from the front.
pub struct Reader<'a>(pub &'a [u8]);

#[cold]
fn short() -> Error {
    Error::new(Code::CorruptedData, "aggregate state ends early")
}

impl<'a> Reader<'a> {
    #[inline]
    pub fn take(&mut self, n: usize) -> Result<&'a [u8]> {
        if n > self.0.len() {
            return Err(short());
        }
        let (head, rest) = self.0.split_at(n);
        self.0 = rest;
        Ok(head)
    }
    #[inline]
    pub fn array<const N: usize>(&mut self) -> Result<[u8; N]> {
        self.take(N)?.try_into().map_err(|_| short())
    }
    #[inline]
    pub fn u64(&mut self) -> Result<u64> {
        Ok(u64::from_le_bytes(self.array()?))
    }
    /// A count of items of at least `least` bytes.
    pub fn count(&mut self, least: usize) -> Result<usize> {
        let n = self.u64()? as usize;
        if n.saturating_mul(least) > self.0.len() { Err(short()) } else { Ok(n) }
    }
    #[inline]
    pub fn bytes(&mut self) -> Result<&'a [u8]> {
        let n = self.u64()? as usize;
        self.take(n)
    }
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

pub fn put_u64(out: &mut Vec<u8>, n: u64) {
    out.extend_from_slice(&n.to_le_bytes());
}

pub fn put_bytes(out: &mut Vec<u8>, bytes: &[u8]) {
    put_u64(out, bytes.len() as u64);
    out.extend_from_slice(bytes);
}

/// The byte before a value.
pub mod kind {
    pub const NULL: u8 = 0;
    pub const UINT: u8 = 1;
    pub const INT: u8 = 2;
    pub const FLOAT: u8 = 3;
    pub const BYTES: u8 = 4;
    pub const DECIMAL: u8 = 5;
    pub const ARRAY: u8 = 6;
    pub const TUPLE: u8 = 7;
    pub const MAP: u8 = 8;
}

/// A value with its kind.
pub fn put_value(out: &mut Vec<u8>, value: &Value) {
    match value {
        Value::Null => out.push(kind::NULL),
        Value::UInt(n) => {
            out.push(kind::UINT);
            put_u64(out, *n);
        }
        Value::Int(n) => {
            out.push(kind::INT);
            put_u64(out, *n as u64);
        }
        Value::Float(f) => {
            out.push(kind::FLOAT);
            put_u64(out, f.to_bits());
        }
        Value::Bytes(b) => {
            out.push(kind::BYTES);
            put_bytes(out, b);
        }
        Value::Decimal(d) => {
            out.push(kind::DECIMAL);
            out.extend_from_slice(&d.to_le_bytes());
        }
        Value::Array(items) | Value::Tuple(items) => {
            out.push(if matches!(value, Value::Array(_)) { kind::ARRAY } else { kind::TUPLE });
            put_u64(out, items.len() as u64);
            items.iter().for_each(|v| put_value(out, v));
        }
        Value::Map(pairs) => {
            out.push(kind::MAP);
            put_u64(out, pairs.len() as u64);
            for (k, v) in pairs.iter() {
                put_value(out, k);
                put_value(out, v);
            }
        }
    }
}

/// Nesting of a value in a state; types are no deeper.
const MAX_DEPTH: usize = 64;

fn too_deep() -> Error {
    Error::new(Code::CorruptedData, "aggregate state is nested too deeply")
}

fn unknown(kind: u8) -> Error {
    Error::new(Code::CorruptedData, format!("aggregate state has unknown value kind {kind}"))
}

pub fn take_value(r: &mut Reader<'_>) -> Result<Value> {
    value_at_depth(r, 0)
}

fn value_at_depth(r: &mut Reader<'_>, depth: usize) -> Result<Value> {
    if depth > MAX_DEPTH {
        return Err(too_deep());
    }
    Ok(match r.array::<1>()?[0] {
        kind::NULL => Value::Null,
        kind::UINT => Value::UInt(r.u64()?),
        kind::INT => Value::Int(r.u64()? as i64),
        kind::FLOAT => Value::Float(f64::from_bits(r.u64()?)),
        kind::BYTES => Value::bytes(r.bytes()?),
        kind::DECIMAL => Value::Decimal(i128::from_le_bytes(r.array()?)),
        found @ (kind::ARRAY | kind::TUPLE) => {
            let n = r.count(1)?;
            let items = (0..n).map(|_| value_at_depth(r, depth + 1)).collect::<Result<_>>()?;
            if found == kind::ARRAY { Value::Array(items) } else { Value::Tuple(items) }
        }
        kind::MAP => {
            let n = r.count(2)?;
            let pairs = (0..n).map(|_| Ok((value_at_depth(r, depth + 1)?, value_at_depth(r, depth + 1)?)));
            Value::Map(pairs.collect::<Result<_>>()?)
        }
        found => return Err(unknown(found)),
    })
}

/// A number as a value: its kind, and its eight bytes.
pub type Number = [u8; 9];

/// The numbers of one kind with which the values begin, `most` of them at most. Many aggregates hold nothing else.
pub fn leading_numbers<'a>(r: &Reader<'a>, most: usize) -> &'a [Number] {
    let all = r.0.as_chunks().0;
    let of = r.0.first().filter(|of| matches!(**of, kind::UINT | kind::INT | kind::FLOAT));
    &all[..all.iter().take(most).take_while(|number: &&Number| number.first() == of).count()]
}

/// The bytes of the next value, which [`take_value`] would take without an error.
pub fn take_encoded<'a>(r: &mut Reader<'a>) -> Result<&'a [u8]> {
    let mut rest = Reader(r.0);
    skip_at_depth(&mut rest, 0)?;
    r.take(r.0.len() - rest.0.len())
}

fn skip_at_depth(r: &mut Reader<'_>, depth: usize) -> Result<()> {
    if depth > MAX_DEPTH {
        return Err(too_deep());
    }
    let (bytes, values) = match r.array::<1>()?[0] {
        kind::NULL => (0, 0),
        kind::UINT | kind::INT | kind::FLOAT => (8, 0),
        kind::BYTES => (r.count(1)?, 0),
        kind::DECIMAL => (16, 0),
        kind::ARRAY | kind::TUPLE => (0, r.count(1)?),
        kind::MAP => (0, 2 * r.count(2)?),
        found => return Err(unknown(found)),
    };
    r.take(bytes)?;
    (0..values).try_for_each(|_| skip_at_depth(r, depth + 1))
}
