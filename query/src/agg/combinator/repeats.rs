//! Columns of few values: the rows of a group that have the same one are taken together.

use crate::expr::{internal, metered};
use arrow::array::{Array, ArrayRef, AsArray, UInt32Array, UInt64Array};
use arrow::datatypes::UInt32Type;
use olly_types::Result;
use std::sync::Arc;

/// Places of groups by values, for each row at most.
const PLACES: usize = 2;
const FREE: u32 = u32::MAX;

/// Rows in the order in which the first of each was met.
pub struct DistinctRows {
    /// Their values, no longer in a dictionary.
    pub values: ArrayRef,
    pub groups: Vec<u32>,
    /// How often each was met.
    pub times: ArrayRef,
}

/// Each value of a dictionary once for each group that has it; None where it is no dictionary, or there may be too many.
pub fn distinct_rows(array: &ArrayRef, groups: &[u32], total: usize) -> Result<Option<DistinctRows>> {
    let Some(coded) = array.as_dictionary_opt::<UInt32Type>() else { return Ok(None) };
    // The last place of a group is that of NULL.
    let each = coded.values().len() + 1;
    let Some(places) = total.checked_mul(each).filter(|n| *n <= PLACES * groups.len()) else { return Ok(None) };
    let mut places = vec![FREE; places];
    let (mut codes, mut own, mut times) = (Vec::new(), Vec::new(), Vec::<u64>::new());
    for (row, (group, code)) in groups.iter().zip(coded.keys().values().iter()).enumerate() {
        let code = if coded.keys().is_null(row) { each - 1 } else { *code as usize };
        let Some(place) = places.get_mut(*group as usize * each + code) else { continue };
        if *place == FREE {
            *place = times.len() as u32;
            codes.push((code < each - 1).then_some(code as u32));
            own.push(*group);
            times.push(0);
        }
        if let Some(times) = times.get_mut(*place as usize) {
            *times += 1;
        }
    }
    let codes = UInt32Array::from(codes);
    let values = metered::take(coded.values(), &codes).map_err(internal)?;
    Ok(Some(DistinctRows { values, groups: own, times: Arc::new(UInt64Array::from(times)) }))
}

#[cfg(test)]
mod tests {
    use super::*;
    use arrow::array::{BinaryViewArray, DictionaryArray};

    #[test]
    fn a_group_has_each_value_once() {
        let values: ArrayRef = Arc::new(BinaryViewArray::from_iter_values(["a", "b"]));
        let keys = UInt32Array::from(vec![Some(1), Some(0), Some(1), None, Some(1), Some(1), None, Some(1)]);
        let array: ArrayRef = Arc::new(DictionaryArray::<UInt32Type>::new(keys, values));
        let groups = [0, 0, 0, 1, 1, 0, 1, 0];
        let rows = distinct_rows(&array, &groups, 2).unwrap().unwrap();
        let texts = BinaryViewArray::from_iter([Some("b"), Some("a"), None, Some("b")]);
        assert_eq!(&rows.values, &(Arc::new(texts) as ArrayRef));
        assert_eq!(rows.groups, [0, 0, 1, 1]);
        assert_eq!(rows.times.as_primitive::<arrow::datatypes::UInt64Type>().values()[..], [4, 1, 2, 1]);
        assert!(distinct_rows(&array, &groups, 100).unwrap().is_none(), "more places than rows");
        assert!(distinct_rows(&rows.values, &rows.groups, 2).unwrap().is_none(), "no dictionary");
    }
}
