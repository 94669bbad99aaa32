//! Carriers of LowCardinality: each distinct value once, and a key a row.
//!
//! Invariant: memory is taken for distinct values and for keys, never for the values of all rows: a few bytes of input can
//! say that a large value stands in each of a million rows.

use super::stored::invalid;
use crate::error::Result;
use crate::ty::Type;
use arrow::array::{Array, ArrayRef, AsArray, BinaryViewArray, DictionaryArray, UInt8Array, UInt32Array};
use arrow::datatypes::{DataType, UInt8Type, UInt32Type};
use hashbrown::HashMap;
use std::sync::Arc;

/// LowCardinality carrier of a carrier array of `inner`, or of one that has a dictionary whose values may be unused or
/// repeated: each distinct value once, in order of first use.
pub fn dictionary_of(array: &ArrayRef, inner: &Type) -> Result<ArrayRef> {
    let made = encoded(array)?;
    debug_assert_eq!(made.as_any_dictionary().values().data_type(), &inner.carrier());
    Ok(made)
}

/// The same, for who does not know the type.
pub(super) fn encoded(array: &ArrayRef) -> Result<ArrayRef> {
    if let Some(dictionary) = array.as_dictionary_opt::<UInt32Type>() {
        return distinct(dictionary);
    }
    let (firsts, keys) = match array.data_type() {
        DataType::BinaryView => texts(array.as_binary_view()),
        DataType::UInt8 => bytes(array.as_primitive::<UInt8Type>()),
        _ => others(array)?,
    };
    let values = arrow::compute::take(array, &UInt32Array::from(firsts), None).map_err(invalid)?;
    let values = in_few_buffers(values);
    Ok(Arc::new(DictionaryArray::<UInt32Type>::try_new(UInt32Array::from(keys), values).map_err(invalid)?))
}

/// Texts that were picked from many batches name the buffers of them all, and each batch that has their dictionary would go through
/// that list again and again. They get a buffer of their own where the copy is small.
fn in_few_buffers(values: ArrayRef) -> ArrayRef {
    const FEW: usize = 16;
    const SMALL: usize = 4 << 20;
    match values.as_binary_view_opt() {
        Some(texts) if texts.data_buffers().len() > FEW && texts.total_buffer_bytes_used() <= SMALL => {
            Arc::new(texts.gc())
        }
        _ => values,
    }
}

/// By the values that are used; each is looked at once, however many rows have it.
fn distinct(dictionary: &DictionaryArray<UInt32Type>) -> Result<ArrayRef> {
    /// With more values than so many times its rows, a view for each row costs less than a place for each value.
    const SPARSE: usize = 64;
    let all = dictionary.values();
    if all.data_type() == &DataType::BinaryView && all.len() / SPARSE > dictionary.len() {
        return encoded(&arrow::compute::take(all, dictionary.keys(), None).map_err(invalid)?);
    }
    let mut places: Vec<Option<u32>> = vec![None; all.len()];
    let mut used: Vec<u32> = Vec::new();
    for key in dictionary.keys().iter().flatten() {
        if let Some(place @ None) = places.get_mut(key as usize) {
            *place = Some(used.len() as u32);
            used.push(key);
        }
    }
    let used = UInt32Array::from(used);
    let values = arrow::compute::take(all, &used, None).map_err(invalid)?;
    let once = encoded(&values)?;
    let once = once.as_dictionary::<UInt32Type>();
    // Where each value stands now, so that the keys of all rows are made once.
    for (key, now) in used.values().iter().zip(once.keys().iter()) {
        if let Some(place) = places.get_mut(*key as usize) {
            *place = now;
        }
    }
    let place = |key: u32| places.get(key as usize).copied().flatten();
    let keys = UInt32Array::from_iter(dictionary.keys().iter().map(|key| key.and_then(place)));
    Ok(Arc::new(DictionaryArray::<UInt32Type>::try_new(keys, Arc::clone(once.values())).map_err(invalid)?))
}

/// The first row of each distinct text, and each row's place among them.
fn texts(array: &BinaryViewArray) -> (Vec<u32>, Vec<Option<u32>>) {
    /// Longest text that a view holds itself (Arrow columnar format, variable-size binary view layout).
    const INLINE: u32 = 12;
    /// Longest text that is hashed for each row: that costs less than to keep its view.
    const SHORT: u32 = 128;
    // Equal views are equal texts without a look at their bytes; of long ones that differ the bytes may be equal.
    let mut views: HashMap<u128, u32> = HashMap::new();
    let mut long: HashMap<&[u8], u32> = HashMap::new();
    let mut firsts: Vec<u32> = Vec::new();
    let mut keys: Vec<Option<u32>> = Vec::with_capacity(array.len());
    for (i, view) in array.views().iter().enumerate() {
        if array.is_null(i) {
            keys.push(None);
            continue;
        }
        let next = || {
            firsts.push(i as u32);
            firsts.len() as u32 - 1
        };
        // The length is the view's lowest four bytes.
        let key = match *view as u32 {
            ..=INLINE => *views.entry(*view).or_insert_with(next),
            length if length <= SHORT => *long.entry(array.value(i)).or_insert_with(next),
            _ => *views.entry(*view).or_insert_with(|| *long.entry(array.value(i)).or_insert_with(next)),
        };
        keys.push(Some(key));
    }
    (firsts, keys)
}

/// The same of bytes, which conditions on a LowCardinality give.
fn bytes(array: &UInt8Array) -> (Vec<u32>, Vec<Option<u32>>) {
    let (mut places, mut firsts) = ([None::<u32>; 256], Vec::new());
    let place = |(byte, row): (Option<u8>, u32)| {
        let next = || {
            firsts.push(row);
            firsts.len() as u32 - 1
        };
        Some(*places[usize::from(byte?)].get_or_insert_with(next))
    };
    let keys = array.iter().zip(0u32..).map(place).collect();
    (firsts, keys)
}

/// The same of other values of a fixed width, and of nested ones.
fn others(array: &ArrayRef) -> Result<(Vec<u32>, Vec<Option<u32>>)> {
    let field = arrow::row::SortField::new(array.data_type().clone());
    let converter = arrow::row::RowConverter::new(vec![field]).map_err(invalid)?;
    let rows = converter.convert_columns(std::slice::from_ref(array)).map_err(invalid)?;
    let mut seen: HashMap<&[u8], u32> = HashMap::new();
    let mut firsts: Vec<u32> = Vec::new();
    let mut keys: Vec<Option<u32>> = Vec::with_capacity(array.len());
    for i in 0..array.len() {
        if array.is_null(i) {
            keys.push(None);
            continue;
        }
        let next = firsts.len() as u32;
        let key = *seen.entry(rows.row(i).data()).or_insert(next);
        if key == next {
            firsts.push(i as u32);
        }
        keys.push(Some(key));
    }
    Ok((firsts, keys))
}

#[cfg(test)]
mod tests {
    use super::*;
    use arrow::array::FixedSizeBinaryArray;

    /// Rows as (key, value), and how many values there are.
    fn read(array: &ArrayRef) -> (Vec<Option<Vec<u8>>>, usize) {
        let d = array.as_dictionary::<UInt32Type>();
        let value = |k: u32| match d.values().data_type() {
            DataType::BinaryView => d.values().as_binary_view().value(k as usize).to_vec(),
            _ => d.values().as_fixed_size_binary().value(k as usize).to_vec(),
        };
        (d.keys().iter().map(|k| k.map(value)).collect(), d.values().len())
    }

    #[test]
    fn each_value_is_there_once() {
        let long: &[u8] = b"a text that is longer than a view";
        let rows = [Some(&b"a"[..]), Some(long), None, Some(b""), Some(long), Some(b"a"), Some(b"a\0")];
        let plain: ArrayRef = Arc::new(BinaryViewArray::from_iter(rows));
        let expected: Vec<Option<Vec<u8>>> = rows.iter().map(|r| r.map(<[u8]>::to_vec)).collect();
        assert_eq!(read(&dictionary_of(&plain, &Type::String).unwrap()), (expected, 4));
        // Values that are repeated and unused ones.
        let values: ArrayRef = Arc::new(BinaryViewArray::from_iter_values([&b"unused"[..], long, b"b", long]));
        let keys = UInt32Array::from(vec![Some(3), None, Some(2), Some(1), Some(3)]);
        let given: ArrayRef = Arc::new(DictionaryArray::<UInt32Type>::try_new(keys, values).unwrap());
        let (long, b) = (Some(long.to_vec()), Some(b"b".to_vec()));
        let expected = vec![long.clone(), None, b, long.clone(), long];
        assert_eq!(read(&dictionary_of(&given, &Type::String).unwrap()), (expected, 2));
        // A value that is NULL becomes a key that is.
        let values: ArrayRef = Arc::new(BinaryViewArray::from_iter([None, Some(&b"b"[..])]));
        let given: ArrayRef = Arc::new(DictionaryArray::<UInt32Type>::new(UInt32Array::from(vec![0, 1, 0]), values));
        assert_eq!(read(&dictionary_of(&given, &Type::String).unwrap()), (vec![None, Some(b"b".to_vec()), None], 1));
    }

    #[test]
    fn texts_of_many_batches_do_not_keep_their_buffers() {
        let text = |i: usize| format!("a text that is longer than a view: {}", i % 3).into_bytes();
        let parts: Vec<BinaryViewArray> = (0..100).map(|i| BinaryViewArray::from_iter_values([text(i)])).collect();
        let whole = arrow::compute::concat(&parts.iter().map(|p| p as &dyn Array).collect::<Vec<_>>()).unwrap();
        assert_eq!(whole.as_binary_view().data_buffers().len(), 100);
        let made = dictionary_of(&whole, &Type::String).unwrap();
        assert_eq!(read(&made), ((0..100).map(|i| Some(text(i))).collect(), 3));
        assert_eq!(made.as_any_dictionary().values().as_binary_view().data_buffers().len(), 1);
    }

    #[test]
    fn a_large_value_of_many_rows_is_held_once() {
        // 16 TiB, were it there for each row.
        let (size, rows) = (1 << 24, 1 << 20);
        let value = vec![7u8; size];
        let texts: ArrayRef = Arc::new(BinaryViewArray::from_iter_values([&value]));
        let keys = UInt32Array::from(vec![0; rows]);
        let repeated = arrow::compute::take(&texts, &keys, None).unwrap();
        let fixed: ArrayRef = Arc::new(FixedSizeBinaryArray::try_new(size as i32, value.into(), None).unwrap());
        let given: ArrayRef = Arc::new(DictionaryArray::<UInt32Type>::try_new(keys, Arc::clone(&fixed)).unwrap());
        for (array, ty) in [(repeated, Type::String), (given, Type::FixedString(size as u32))] {
            let done = dictionary_of(&array, &ty).unwrap();
            let done = done.as_dictionary::<UInt32Type>();
            assert_eq!((done.len(), done.values().len()), (rows, 1));
        }
    }
}
