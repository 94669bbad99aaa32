//! Keys to compare rows by. Arrow's row format has a dictionary's value once for each row: here its rank stands in its place.
//!
//! Invariant: rows compare as they did, in either direction and with NULL at either end; memory is taken for distinct values and a
//! number a row.

use super::dictionary::encoded;
use super::gathering::has_dictionary;
use super::stored::invalid;
use crate::error::{Code, Error, Result};
use arrow::array::{Array, ArrayRef, AsArray, StructArray, UInt32Array};
use arrow::datatypes::{DataType, Field, Fields, UInt32Type};
use arrow::row::{RowConverter, Rows, SortField};
use std::sync::Arc;

/// Carriers of one type, whose dictionaries (also those in tuples) are replaced by the ranks of their values among those of all the
/// arrays. Elements of arrays and maps stay: they are stored, and counted, each by itself.
pub fn ranked(arrays: &[ArrayRef]) -> Result<Vec<ArrayRef>> {
    let Some(first) = arrays.first() else { return Ok(Vec::new()) };
    match first.data_type() {
        DataType::Dictionary(..) => of_dictionaries(arrays),
        ty @ DataType::Struct(fields) if has_dictionary(ty) => of_tuples(arrays, fields.len()),
        _ => Ok(arrays.to_vec()),
    }
}

fn unlike() -> Error {
    Error::new(Code::LogicalError, "keys of different types are compared")
}

/// For each value of these arrays of one type, how many distinct values of them all are before it in Arrow's row order.
pub fn ranks(arrays: &[ArrayRef]) -> Result<Vec<Vec<u32>>> {
    let Some(first) = arrays.first() else { return Ok(Vec::new()) };
    let converter = RowConverter::new(vec![SortField::new(first.data_type().clone())]).map_err(invalid)?;
    let each = arrays.iter().map(|array| converter.convert_columns(std::slice::from_ref(array)).map_err(invalid));
    let each = each.collect::<Result<Vec<Rows>>>()?;
    let mut all: Vec<&[u8]> = each.iter().flat_map(|rows| rows.iter().map(|row| row.data())).collect();
    all.sort_unstable();
    all.dedup();
    let rank = |data: &[u8]| all.partition_point(|value| *value < data) as u32;
    Ok(each.iter().map(|rows| rows.iter().map(|row| rank(row.data())).collect()).collect())
}

fn of_dictionaries(arrays: &[ArrayRef]) -> Result<Vec<ArrayRef>> {
    let (mut keys, mut values) = (Vec::new(), Vec::new());
    for array in arrays {
        // Only the values that are used, and NULL in the keys alone.
        let used = encoded(array)?;
        let used = used.as_dictionary_opt::<UInt32Type>().ok_or_else(unlike)?;
        keys.push(used.keys().clone());
        values.push(Arc::clone(used.values()));
    }
    let mut out: Vec<ArrayRef> = Vec::with_capacity(arrays.len());
    for (keys, by_key) in keys.iter().zip(ranks(&values)?) {
        let own: UInt32Array = keys.iter().map(|key| key.and_then(|key| by_key.get(key as usize).copied())).collect();
        out.push(Arc::new(own));
    }
    Ok(out)
}

fn of_tuples(arrays: &[ArrayRef], elements: usize) -> Result<Vec<ArrayRef>> {
    let mut columns: Vec<Vec<ArrayRef>> = vec![Vec::new(); arrays.len()];
    for at in 0..elements {
        let element: Option<Vec<ArrayRef>> =
            arrays.iter().map(|array| array.as_struct_opt()?.columns().get(at).cloned()).collect();
        for (own, made) in columns.iter_mut().zip(ranked(&element.ok_or_else(unlike)?)?) {
            own.push(made);
        }
    }
    let mut out: Vec<ArrayRef> = Vec::with_capacity(arrays.len());
    for (array, own) in arrays.iter().zip(columns) {
        let fields: Fields = own.iter().map(|column| Field::new("f", column.data_type().clone(), true)).collect();
        out.push(Arc::new(StructArray::try_new(fields, own, array.nulls().cloned()).map_err(invalid)?));
    }
    Ok(out)
}

#[cfg(test)]
mod tests {
    use super::*;
    use arrow::array::{BinaryViewArray, DictionaryArray};

    fn tuple(values: &[&str], keys: &[Option<u32>]) -> ArrayRef {
        let values: ArrayRef = Arc::new(BinaryViewArray::from_iter_values(values.iter().map(|v| v.as_bytes())));
        let coded: ArrayRef =
            Arc::new(DictionaryArray::<UInt32Type>::try_new(UInt32Array::from(keys.to_vec()), values).unwrap());
        let fields = Fields::from(vec![Field::new("1", coded.data_type().clone(), true)]);
        Arc::new(StructArray::try_new(fields, vec![coded], None).unwrap())
    }

    #[test]
    fn values_are_ranked_among_all_arrays() {
        let first = tuple(&["c", "unused", "a", "c"], &[Some(0), None, Some(2), Some(3)]);
        let second = tuple(&["b", "c"], &[Some(1), Some(0)]);
        let made = ranked(&[first, second]).unwrap();
        let ranks = |array: &ArrayRef| -> Vec<Option<u32>> {
            array.as_struct().column(0).as_primitive::<UInt32Type>().iter().collect()
        };
        assert_eq!(ranks(&made[0]), [Some(2), None, Some(0), Some(2)]);
        assert_eq!(ranks(&made[1]), [Some(2), Some(1)]);
    }
}
