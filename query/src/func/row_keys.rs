//! Arrays, maps and tuples as keys of groups, and in the lists of `groupArray`: each row as bytes, and back.
//!
//! Arrow's row format has an order, which groups do not need, and pays for it with padding and marks at every depth: a map of short
//! texts takes several times its bytes there. Here stand, one behind the other:
//!
//! | values | bytes |
//! |---|---|
//! | of a fixed width | as they are carried |
//! | texts | of each its length and its bytes |
//! | arrays, maps | the length of each, then the elements of all: of maps the keys, then the values |
//! | tuples | all first elements, then all second ones, and so on |
//! | Nullable | of each 1 and the value, or 0 and as many zeros as the shortest value has bytes |
//! | LowCardinality | as without it |
//!
//! Invariant: the bytes of two rows are equal where their values are, floats by their bits. They do not outlive the query.

use crate::expr::{internal, meter};
use crate::state::Reader;
use arrow::array::{Array, ArrayData, ArrayRef, AsArray, BinaryViewArray, make_array};
use arrow::buffer::{Buffer, NullBuffer};
use arrow::datatypes::{DataType, UInt32Type};
use olly_types::batch::dictionary_of;
use olly_types::ty::fixed_width;
use olly_types::views::TextColumn;
use olly_types::{Code, Error, Result, Type};
use std::ops::Range;
use std::sync::Arc;

/// A length below this is one byte; any other is this byte and four more.
const LONG: u8 = u8::MAX;
const LENGTH_BYTES: usize = 5;

/// Bytes of keys that are read between two looks at the meter.
const ASK_BYTES: usize = 64 << 10;

fn no_key(carrier: &DataType) -> Error {
    Error::new(Code::LogicalError, format!("{carrier} in a key of groups"))
}

fn width(carrier: &DataType) -> Result<usize> {
    fixed_width(carrier).ok_or_else(|| no_key(carrier))
}

fn put_length(length: usize, out: &mut Vec<u8>) {
    if length < usize::from(LONG) {
        out.push(length as u8);
    } else {
        out.push(LONG);
        out.extend_from_slice(&(length as u32).to_le_bytes());
    }
}

fn take_length(from: &mut Reader<'_>) -> Result<usize> {
    match from.array::<1>()? {
        [LONG] => Ok(u32::from_le_bytes(from.array()?) as usize),
        [short] => Ok(usize::from(short)),
    }
}

/// A column whose values are written.
enum Source<'a> {
    /// With the bytes of each.
    Fixed(Buffer, usize),
    Texts(&'a BinaryViewArray),
    Coded(&'a [u32], Box<Source<'a>>),
    Lists(&'a [i32], Box<Source<'a>>),
    Tuples(Vec<Source<'a>>),
    Nullable(Option<NullBuffer>, Box<Source<'a>>),
}

/// Where the elements of some lists stand.
fn elements(offsets: &[i32], rows: Range<usize>) -> Range<usize> {
    let at = |row: usize| offsets.get(row).map_or(0, |offset| *offset as usize);
    at(rows.start)..at(rows.end)
}

impl<'a> Source<'a> {
    fn of(array: &'a ArrayRef, ty: &Type) -> Result<Source<'a>> {
        let values = Source::plain(array, ty.base())?;
        Ok(if ty.is_nullable() { Source::Nullable(array.logical_nulls(), Box::new(values)) } else { values })
    }

    /// The same, whichever rows are NULL.
    fn plain(array: &'a ArrayRef, ty: &Type) -> Result<Source<'a>> {
        let wrong = || no_key(array.data_type());
        if let Some(coded) = array.as_dictionary_opt::<UInt32Type>() {
            let keys: &[u32] = coded.keys().values();
            return Ok(Source::Coded(keys, Box::new(Source::plain(coded.values(), ty)?)));
        }
        if let Some(texts) = array.as_binary_view_opt() {
            return Ok(Source::Texts(texts));
        }
        Ok(match ty {
            Type::Array(item) => {
                let lists = array.as_list_opt::<i32>().ok_or_else(wrong)?;
                Source::Lists(lists.value_offsets(), Box::new(Source::of(lists.values(), item)?))
            }
            Type::Map(key, value) => {
                let maps = array.as_map_opt().ok_or_else(wrong)?;
                let pairs = vec![Source::of(maps.keys(), key)?, Source::of(maps.values(), value)?];
                Source::Lists(maps.value_offsets(), Box::new(Source::Tuples(pairs)))
            }
            Type::Tuple(types) => {
                let parts = array.as_struct_opt().ok_or_else(wrong)?.columns().iter().zip(types.iter());
                Source::Tuples(parts.map(|(part, (_, ty))| Source::of(part, ty)).collect::<Result<_>>()?)
            }
            _ => {
                let (data, each) = (array.to_data(), width(array.data_type())?);
                Source::Fixed(data.buffers().first().ok_or_else(wrong)?.slice(data.offset() * each), each)
            }
        })
    }

    /// Bytes of the shortest value.
    fn least(&self) -> usize {
        match self {
            Source::Fixed(_, each) => *each,
            Source::Texts(_) | Source::Lists(..) => 1,
            Source::Coded(_, values) => values.least(),
            Source::Tuples(parts) => parts.iter().map(Source::least).sum(),
            Source::Nullable(_, values) => 1 + values.least(),
        }
    }

    /// Bytes of some rows at most: one long text may stand in each of them.
    fn most(&self, rows: Range<usize>) -> usize {
        let count = rows.len();
        match self {
            Source::Fixed(_, each) => count * each,
            Source::Texts(texts) => {
                // The length is a view's lowest four bytes. The key of a NULL may be that of no text.
                let views = texts.views().get(rows).unwrap_or_default();
                count * LENGTH_BYTES + views.iter().map(|view| *view as u32 as usize).sum::<usize>()
            }
            Source::Coded(keys, values) => {
                let keys = keys.get(rows).unwrap_or_default();
                keys.iter().map(|key| values.most(*key as usize..*key as usize + 1)).sum()
            }
            Source::Lists(offsets, items) => count * LENGTH_BYTES + items.most(elements(offsets, rows)),
            Source::Tuples(parts) => parts.iter().map(|part| part.most(rows.clone())).sum(),
            Source::Nullable(_, values) => count + values.most(rows),
        }
    }

    fn put(&self, rows: Range<usize>, out: &mut Vec<u8>) {
        match self {
            Source::Fixed(bytes, each) => {
                out.extend_from_slice(bytes.as_slice().get(rows.start * each..rows.end * each).unwrap_or_default());
            }
            Source::Texts(texts) => {
                for row in rows {
                    let text = texts.value(row);
                    put_length(text.len(), out);
                    out.extend_from_slice(text);
                }
            }
            Source::Coded(keys, values) => {
                for key in keys.get(rows).unwrap_or_default() {
                    values.put(*key as usize..*key as usize + 1, out);
                }
            }
            Source::Lists(offsets, items) => {
                for row in rows.clone() {
                    put_length(elements(offsets, row..row + 1).len(), out);
                }
                items.put(elements(offsets, rows), out);
            }
            Source::Tuples(parts) => parts.iter().for_each(|part| part.put(rows.clone(), out)),
            Source::Nullable(nulls, values) => {
                for row in rows {
                    if nulls.as_ref().is_some_and(|nulls| nulls.is_null(row)) {
                        out.resize(out.len() + self.least(), 0);
                    } else {
                        out.push(1);
                        values.put(row..row + 1, out);
                    }
                }
            }
        }
    }
}

/// A column whose values are read.
struct Target<'a> {
    ty: &'a Type,
    rows: usize,
    /// Of a type that has NULL.
    valid: Option<Vec<bool>>,
    values: Values<'a>,
}

enum Values<'a> {
    Fixed(Vec<u8>, usize),
    Texts(TextColumn),
    /// Offsets, and the elements of arrays or the keys and the values of maps.
    Lists(Vec<i32>, Vec<Target<'a>>),
    Tuples(Vec<Target<'a>>),
}

impl<'a> Values<'a> {
    fn of(ty: &'a Type) -> Result<Values<'a>> {
        Ok(match ty {
            Type::Array(item) => Values::Lists(vec![0], vec![Target::of(item)?]),
            Type::Map(key, value) => Values::Lists(vec![0], vec![Target::of(key)?, Target::of(value)?]),
            Type::Tuple(types) => Values::Tuples(types.iter().map(|(_, ty)| Target::of(ty)).collect::<Result<_>>()?),
            other => match other.carrier() {
                DataType::BinaryView => Values::Texts(TextColumn::with_capacity(0, 0)),
                carrier => Values::Fixed(Vec::new(), width(&carrier)?),
            },
        })
    }

    fn read(&mut self, count: usize, from: &mut Reader<'_>) -> Result<()> {
        match self {
            Values::Fixed(bytes, each) => bytes.extend_from_slice(from.take(count * *each)?),
            Values::Texts(texts) => {
                for _ in 0..count {
                    let length = take_length(from)?;
                    texts.push(from.take(length)?)?;
                }
            }
            Values::Lists(offsets, parts) => {
                let start = offsets.last().map_or(0, |offset| *offset as usize);
                let too_many = |_| Error::new(Code::MemoryLimitExceeded, "keys of groups have 2^31 elements or more");
                let mut end = start;
                for _ in 0..count {
                    end += take_length(from)?;
                    offsets.push(i32::try_from(end).map_err(too_many)?);
                }
                parts.iter_mut().try_for_each(|part| part.read(end - start, from))?;
            }
            Values::Tuples(parts) => parts.iter_mut().try_for_each(|part| part.read(count, from))?,
        }
        Ok(())
    }
}

impl<'a> Target<'a> {
    fn of(ty: &'a Type) -> Result<Target<'a>> {
        Ok(Target { ty, rows: 0, valid: ty.is_nullable().then(Vec::new), values: Values::of(ty.base())? })
    }

    fn read(&mut self, count: usize, from: &mut Reader<'_>) -> Result<()> {
        self.rows += count;
        let Some(valid) = &mut self.valid else { return self.values.read(count, from) };
        for _ in 0..count {
            valid.push(from.array::<1>()? != [0]);
            self.values.read(1, from)?;
        }
        Ok(())
    }

    fn finish(self) -> Result<ArrayData> {
        let finished = |parts: Vec<Target<'a>>| parts.into_iter().map(Target::finish).collect::<Result<Vec<_>>>();
        let carrier = self.ty.base().carrier();
        let data = ArrayData::builder(carrier.clone()).len(self.rows);
        let data = match self.values {
            Values::Fixed(bytes, _) => data.add_buffer(Buffer::from_vec(bytes)).align_buffers(true),
            Values::Texts(texts) => texts.finish().into_data().into_builder(),
            Values::Lists(offsets, parts) => {
                let mut parts = finished(parts)?;
                if let DataType::Map(entries, _) = &carrier {
                    let pairs = ArrayData::builder(entries.data_type().clone());
                    let pairs = pairs.len(parts.first().map_or(0, ArrayData::len)).child_data(parts);
                    parts = vec![pairs.build().map_err(internal)?];
                }
                data.add_buffer(Buffer::from_vec(offsets)).child_data(parts)
            }
            Values::Tuples(parts) => data.child_data(finished(parts)?),
        };
        let data = data.nulls(self.valid.map(NullBuffer::from)).build().map_err(internal)?;
        match self.ty.unnamed() {
            Type::LowCardinality(inner) => Ok(dictionary_of(&make_array(data), inner)?.to_data()),
            _ => Ok(data),
        }
    }
}

/// The bytes of each row of a carrier of `ty`, as a String.
pub(super) fn written(array: &ArrayRef, ty: &Type) -> Result<ArrayRef> {
    let (source, rows) = (Source::of(array, ty)?, array.len());
    let bytes = source.most(0..rows);
    meter::ahead(bytes + rows * size_of::<u128>())?;
    let mut out = TextColumn::with_capacity(rows, bytes);
    for row in 0..rows {
        source.put(row..row + 1, out.text());
        out.end()?;
    }
    Ok(Arc::new(out.finish()))
}

/// What was [`written`], as a carrier of `ty`.
pub(super) fn read<'k>(keys: impl Iterator<Item = &'k [u8]>, ty: &Type) -> Result<ArrayRef> {
    let mut target = Target::of(ty)?;
    let mut unasked = 0;
    for key in keys {
        unasked += key.len();
        if unasked > ASK_BYTES {
            meter::ahead(key.len())?;
            unasked = 0;
        }
        target.read(1, &mut Reader(key))?;
    }
    target.finish().map(make_array)
}

#[cfg(test)]
mod tests {
    use super::*;
    use olly_types::Value;
    use olly_types::value::array_of;

    #[test]
    fn a_key_is_short_and_its_room_is_known_before() {
        let ty = Type::map(Type::low_cardinality(Type::String), Type::nullable(Type::String));
        let pair = |key: &str, value: Value| Value::Map([(Value::bytes(key), value)].into());
        let long = "x".repeat(300);
        let rows = [pair("other", Value::bytes(&long)), pair("ab", Value::bytes("c")), pair("", Value::Null)];
        let maps = array_of(&rows, &ty).unwrap();
        let keys = written(&maps.slice(1, 2), &ty).unwrap();
        assert_eq!(keys.as_binary_view().value(0), b"\x01\x02ab\x01\x01c");
        assert_eq!(keys.as_binary_view().value(1), b"\x01\x00\x00\x00");
        let all: usize = written(&maps, &ty).unwrap().as_binary_view().iter().flatten().map(<[u8]>::len).sum();
        assert!(all <= Source::of(&maps, &ty).unwrap().most(0..3));
    }
}
