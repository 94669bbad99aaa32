//! Pages of byte strings.
//!
//! | tag | form | body |
//! |---|---|---|
//! | 0 | constant | blob |
//! | 1 | plain | integer page of the lengths, the bytes |
//! | 2 | hex | integer page of half the lengths, the bytes that the lowercase hex digits mean |
//! | 3 | number | integer page of the values of canonical decimal texts |
//! | 4 | dictionary | number of values var, string page of the values, integer page of the codes |
//! | 5 | UUID | 16 bytes a value: lowercase 8-4-4-4-12 texts |
//!
//! Invariant: byte exact: "007", "1e3", "-0" and the like are no canonical numbers and stay text.

use super::{Allowance, ints};
use crate::bytes::{Get, Put};
use crate::error::{Error, Result};
use arrow::array::BinaryViewArray;
use arrow::buffer::{Buffer, ScalarBuffer};
use bytes::Bytes;
use hashbrown::HashMap;
use olly_types::text::{is_written_hex, written_bytes};
use olly_types::views::{view, view_in};
use std::sync::Arc;

/// The byte that a page begins with.
const CONSTANT: u8 = 0;
const PLAIN: u8 = 1;
const HEX: u8 = 2;
const NUMBER: u8 = 3;
const DICTIONARY: u8 = 4;
const UUID: u8 = 5;

/// Appends the page of `n` values.
pub(crate) fn encode(values: &[&[u8]], out: &mut Vec<u8>) {
    encode_with(values, out, true);
}

fn encode_with(values: &[&[u8]], out: &mut Vec<u8>, nested: bool) {
    let Some(&first) = values.first() else {
        out.u8(CONSTANT);
        out.blob(b"");
        return;
    };
    if values.iter().all(|v| *v == first) {
        out.u8(CONSTANT);
        out.blob(first);
        return;
    }
    if nested && let Some((distinct, codes)) = few_distinct(values) {
        out.u8(DICTIONARY);
        out.var(distinct.len() as u64);
        encode_with(&distinct, out, false);
        ints::encode(&codes, out);
        return;
    }
    if let Some(numbers) = values.iter().map(|v| canonical_number(v)).collect::<Option<Vec<u64>>>() {
        out.u8(NUMBER);
        ints::encode(&numbers, out);
        return;
    }
    if values.iter().all(|v| is_uuid(v)) {
        out.u8(UUID);
        for v in values {
            out.extend(v.split(|b| *b == b'-').flat_map(written_bytes));
        }
        return;
    }
    if values.iter().all(|v| is_written_hex(v)) {
        out.u8(HEX);
        ints::encode(&values.iter().map(|v| v.len() as u64 / 2).collect::<Vec<_>>(), out);
        for v in values {
            out.extend(written_bytes(v));
        }
        return;
    }
    out.u8(PLAIN);
    ints::encode(&values.iter().map(|v| v.len() as u64).collect::<Vec<_>>(), out);
    for v in values {
        out.extend_from_slice(v);
    }
}

/// Distinct values in order of first use and the codes, where a dictionary is smaller.
fn few_distinct<'a>(values: &[&'a [u8]]) -> Option<(Vec<&'a [u8]>, Vec<u64>)> {
    let most = values.len() / 3;
    let mut seen: HashMap<&[u8], u64> = HashMap::new();
    let mut distinct = Vec::new();
    let mut codes = Vec::with_capacity(values.len());
    for v in values {
        let next = distinct.len() as u64;
        let code = *seen.entry(v).or_insert(next);
        if code == next {
            distinct.push(*v);
            if distinct.len() > most {
                return None;
            }
        }
        codes.push(code);
    }
    Some((distinct, codes))
}

/// The number that a text means, if writing the number gives the text back.
fn canonical_number(text: &[u8]) -> Option<u64> {
    let (negative, digits) = match text {
        [b'-', rest @ ..] => (true, rest),
        rest => (false, rest),
    };
    if digits.is_empty() || digits.len() > 18 || (digits.first() == Some(&b'0') && (digits.len() > 1 || negative)) {
        return None;
    }
    let mut n = 0i64;
    for d in digits {
        if !d.is_ascii_digit() {
            return None;
        }
        n = n * 10 + i64::from(d - b'0');
    }
    Some((if negative { -n } else { n }) as u64)
}

fn is_uuid(text: &[u8]) -> bool {
    text.len() == 36
        && text.iter().enumerate().all(|(i, b)| match i {
            8 | 13 | 18 | 23 => *b == b'-',
            _ => matches!(b, b'0'..=b'9' | b'a'..=b'f'),
        })
}

fn push_hex(bytes: &[u8], out: &mut Vec<u8>) {
    // Without a table the compiler makes the digits of many bytes at once.
    let digit = |half: u8| half + if half < 10 { b'0' } else { b'a' - 10 };
    let at = out.len();
    out.resize(at + 2 * bytes.len(), 0);
    let (pairs, _) = out.get_mut(at..).unwrap_or_default().as_chunks_mut::<2>();
    for (pair, b) in pairs.iter_mut().zip(bytes) {
        *pair = [digit(b >> 4), digit(b & 15)];
    }
}

/// A page's values, as views over one buffer.
pub(crate) struct Strings {
    pub views: Vec<u128>,
    pub data: Vec<u8>,
}

/// One view for each length, over `data` in order.
fn views_over(data: &[u8], lengths: impl Iterator<Item = usize>) -> Result<Vec<u128>> {
    let mut at = 0usize;
    let next = |length: usize| {
        let from = at;
        at = at.saturating_add(length);
        view_in(data, from, at)
    };
    let views = lengths.map(next).collect();
    if at > data.len() {
        return Err(Error::damaged("string bytes", "too few"));
    }
    Ok(views)
}

impl Strings {
    /// Values of these lengths, one behind the other in `data`.
    fn lengths(lengths: impl Iterator<Item = usize>, data: Vec<u8>) -> Result<Strings> {
        Ok(Strings { views: views_over(&data, lengths)?, data })
    }

    /// The values as an array without nulls.
    pub fn array(self) -> BinaryViewArray {
        let buffers = if self.data.is_empty() { vec![] } else { vec![Buffer::from_vec(self.data)] };
        let views = ScalarBuffer::from(self.views);
        // SAFETY: each view was made by `view` or `view_in` from bytes at its offset in the one buffer.
        unsafe { BinaryViewArray::new_unchecked(views, buffers, None) }
    }
}

/// A page as the owner of a buffer.
struct Page(Arc<Vec<u8>>);

impl AsRef<[u8]> for Page {
    fn as_ref(&self) -> &[u8] {
        &self.0
    }
}

/// What [`decode`] reads from byte `at` of `page` on, without a copy; None unless the values are plain. The array's buffer shows
/// their bytes alone, and has the whole page as its capacity: who holds it counts that, whether the cache still does or not.
pub(crate) fn shared(
    page: &Arc<Vec<u8>>,
    at: usize,
    n: usize,
    room: &mut Allowance,
) -> Result<Option<BinaryViewArray>> {
    let mut get = Get::new(page.get(at..).unwrap_or_default());
    if get.u8()? != PLAIN {
        return Ok(None);
    }
    room.take(n, 24)?;
    let lengths = ints::decode(&mut get, n)?;
    let from = page.len() - get.bytes.len();
    let total = get.take(sum(&lengths)?)?.len();
    let data = Buffer::from(Bytes::from_owner(Page(Arc::clone(page)))).slice_with_length(from, total);
    let views = ScalarBuffer::from(views_over(data.as_slice(), lengths.iter().map(|l| *l as usize))?);
    // SAFETY: each view was made by `view_in` from bytes at its offset in the one buffer.
    Ok(Some(unsafe { BinaryViewArray::new_unchecked(views, vec![data], None) }))
}

/// Reads a page of `n` values; the caller has bounded `n`, `room` bounds the bytes.
pub(crate) fn decode(get: &mut Get<'_>, n: usize, room: &mut Allowance) -> Result<Strings> {
    decode_with(get, n, room, true)
}

fn decode_with(get: &mut Get<'_>, n: usize, room: &mut Allowance, nested: bool) -> Result<Strings> {
    room.take(n, 24)?;
    let tag = get.u8()?;
    match tag {
        CONSTANT => {
            let v = get.blob()?;
            room.take(v.len(), 1)?;
            let data = if v.len() > 12 { v.to_vec() } else { Vec::new() };
            Ok(Strings { views: vec![view(v, 0, 0); n], data })
        }
        PLAIN => {
            let lengths = ints::decode(get, n)?;
            let total = sum(&lengths)?;
            room.take(total, 1)?;
            let data = get.take(total)?.to_vec();
            Strings::lengths(lengths.iter().map(|l| *l as usize), data)
        }
        HEX => {
            let lengths = ints::decode(get, n)?;
            let total = sum(&lengths)?;
            room.take(total, 2)?;
            let mut data = Vec::with_capacity(total * 2);
            push_hex(get.take(total)?, &mut data);
            Strings::lengths(lengths.iter().map(|l| *l as usize * 2), data)
        }
        NUMBER => {
            let numbers = ints::decode(get, n)?;
            room.take(n, 20)?;
            let mut data = Vec::new();
            let mut lengths = Vec::with_capacity(n);
            for v in numbers {
                let before = data.len();
                put_number(v as i64, &mut data);
                lengths.push(data.len() - before);
            }
            Strings::lengths(lengths.into_iter(), data)
        }
        DICTIONARY if nested => {
            let k = get.count_upto(n)?;
            let values = decode_with(get, k, room, false)?;
            let codes = ints::decode(get, n)?;
            let mut views = Vec::with_capacity(n);
            for code in codes {
                let view = usize::try_from(code).ok().and_then(|c| values.views.get(c));
                views.push(*view.ok_or_else(|| Error::damaged(format!("a code below {k}"), code.to_string()))?);
            }
            Ok(Strings { views, data: values.data })
        }
        UUID => {
            room.take(n, 36)?;
            let raw = get.take(n.saturating_mul(16))?;
            let (mut data, mut digits) = (Vec::with_capacity(n * 36), Vec::new());
            for uuid in raw.as_chunks::<16>().0 {
                digits.clear();
                push_hex(uuid, &mut digits);
                for (i, four) in digits.as_chunks::<4>().0.iter().enumerate() {
                    if matches!(i, 2..=5) {
                        data.push(b'-');
                    }
                    data.extend_from_slice(four);
                }
            }
            Strings::lengths(std::iter::repeat_n(36, n), data)
        }
        _ => Err(Error::damaged("a string page tag of at most 5", tag.to_string())),
    }
}

/// Those of a page's `n` values that stand at `rows`, in order; None where a value is not to be had without the others.
pub(crate) fn decode_few(get: &mut Get<'_>, n: usize, rows: &[u32], room: &mut Allowance) -> Result<Option<Strings>> {
    let tag = get.u8()?;
    if !matches!(tag, PLAIN | HEX) {
        return Ok(None);
    }
    room.take(n, 16)?;
    let lengths = ints::decode(get, n)?;
    let bytes = get.take(sum(&lengths)?)?;
    let (mut data, mut own) = (Vec::new(), Vec::with_capacity(rows.len()));
    let mut rows = rows.iter().peekable();
    let mut at = 0;
    for (row, length) in lengths.into_iter().enumerate() {
        let end = at + length as usize;
        if rows.next_if(|wanted| **wanted as usize == row).is_some() {
            let (value, before) = (bytes.get(at..end).unwrap_or_default(), data.len());
            room.take(value.len(), 2)?;
            if tag == HEX {
                push_hex(value, &mut data)
            } else {
                data.extend_from_slice(value)
            }
            own.push(data.len() - before);
        }
        at = end;
    }
    // A row out of order, or beyond the page.
    if rows.next().is_some() { Ok(None) } else { Strings::lengths(own.into_iter(), data).map(Some) }
}

/// Whether each value of a page stands in it byte for byte.
pub(crate) fn is_verbatim(page: &[u8]) -> bool {
    let mut get = Get::new(page);
    match get.u8() {
        Ok(CONSTANT | PLAIN) => true,
        Ok(DICTIONARY) => get.var().is_ok() && matches!(get.u8(), Ok(CONSTANT | PLAIN)),
        _ => false,
    }
}

/// Bytes of each value of a page of `n`, whose values are passed over.
pub(crate) fn lengths(get: &mut Get<'_>, n: usize, room: &mut Allowance) -> Result<Vec<u64>> {
    lengths_with(get, n, room, true)
}

fn lengths_with(get: &mut Get<'_>, n: usize, room: &mut Allowance, nested: bool) -> Result<Vec<u64>> {
    room.take(n, 16)?;
    match get.u8()? {
        CONSTANT => Ok(vec![get.blob()?.len() as u64; n]),
        tag @ (PLAIN | HEX) => {
            let stored = ints::decode(get, n)?;
            get.take(sum(&stored)?)?;
            Ok(if tag == PLAIN { stored } else { stored.into_iter().map(|l| 2 * l).collect() })
        }
        NUMBER => {
            let digits = |v: i64| u64::from(v.unsigned_abs().checked_ilog10().unwrap_or(0)) + 1 + u64::from(v < 0);
            Ok(ints::decode(get, n)?.into_iter().map(|v| digits(v as i64)).collect())
        }
        DICTIONARY if nested => {
            let k = get.count_upto(n)?;
            let own = lengths_with(get, k, room, false)?;
            let of = |code: u64| usize::try_from(code).ok().and_then(|c| own.get(c)).copied();
            let codes = ints::decode(get, n)?.into_iter();
            codes.map(|c| of(c).ok_or_else(|| Error::damaged(format!("a code below {k}"), c.to_string()))).collect()
        }
        UUID => {
            get.take(n.saturating_mul(16))?;
            Ok(vec![36; n])
        }
        tag => Err(Error::damaged("a string page tag of at most 5", tag.to_string())),
    }
}

fn put_number(n: i64, out: &mut Vec<u8>) {
    let mut digits = [0u8; 20];
    let mut at = digits.len();
    let mut rest = n.unsigned_abs();
    loop {
        at -= 1;
        if let Some(d) = digits.get_mut(at) {
            *d = b'0' + (rest % 10) as u8;
        }
        rest /= 10;
        if rest == 0 {
            break;
        }
    }
    if n < 0 {
        out.push(b'-');
    }
    out.extend_from_slice(digits.get(at..).unwrap_or_default());
}

fn sum(lengths: &[u64]) -> Result<usize> {
    let mut total = 0u64;
    for l in lengths {
        total = total.saturating_add(*l);
    }
    if total > super::MAX_PAGE as u64 {
        return Err(Error::damaged(format!("at most {} bytes", super::MAX_PAGE), total.to_string()));
    }
    Ok(total as usize)
}
