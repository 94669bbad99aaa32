//! The rows of a join's kept side by their keys, in the order in which partners are looked for among them.

use super::key_numbers::{Hashed, KeyNumbers};
use super::slots::UNKNOWN;
use arrow::array::ArrayRef;
use arrow::datatypes::DataType;
use arrow::error::ArrowError;
use std::ops::Range;

/// A kept row, by its place among all.
pub(super) type Row = u32;

/// Rows with NULL in their key are in none.
pub(super) struct Index {
    keys: KeyNumbers,
    rows: Vec<Row>,
    /// While rows come: the key of each.
    of_rows: Vec<u32>,
    /// When all have come, and stand by their keys: where those of each key begin, and the last one's end.
    starts: Vec<u32>,
}

impl Index {
    /// `types`: of the columns of a key.
    pub(super) fn new(types: Vec<DataType>) -> Result<Index, ArrowError> {
        let has_null = false;
        Ok(Index { keys: KeyNumbers::new(types, has_null)?, rows: Vec::new(), of_rows: Vec::new(), starts: Vec::new() })
    }

    /// The keys of rows that are about to be added or sought.
    pub(super) fn hashed(&self, columns: &[ArrayRef]) -> Result<Hashed, ArrowError> {
        self.keys.hashed(columns)
    }

    /// Notes the rows of a batch whose keys are `complete`, or only the first of each key, and gives their places in the batch.
    /// [`Index::set_rows`] must follow.
    pub(super) fn add(&mut self, keys: &Hashed, complete: &[bool], first_only: bool) -> Vec<usize> {
        let mut noted = Vec::with_capacity(complete.len());
        let note = |i: usize, number: u32, is_new: bool| {
            if is_new || !first_only {
                self.of_rows.push(number);
                noted.push(i);
            }
        };
        self.keys.add(keys, |i| complete.get(i) == Some(&true), note);
        noted
    }

    /// Tells which kept rows those are that were noted last: that depends on the other alternatives too.
    pub(super) fn set_rows(&mut self, rows: impl Iterator<Item = Row>) {
        // One by one, so that both lists have the same room.
        rows.for_each(|row| self.rows.push(row));
    }

    /// What it takes, at the time of [`Index::close`].
    pub(super) fn bytes(&self) -> u64 {
        let of_rows = self.rows.capacity() * (size_of::<Row>() + size_of::<u32>()) + size_of_val(&self.rows[..]);
        self.keys.bytes() + (self.keys.count() * size_of::<u32>() + of_rows) as u64
    }

    /// Sorts the rows by their keys, by counting.
    pub(super) fn close(&mut self) {
        let of_rows = std::mem::take(&mut self.of_rows);
        if of_rows.len() == self.keys.count() {
            // Each key has one row, and they came in the order of their numbers.
            self.starts = (0..=self.keys.count() as u32).collect();
            return;
        }
        self.starts = vec![0; self.keys.count() + 1];
        of_rows.iter().for_each(|key| self.starts[*key as usize] += 1);
        let mut end = 0;
        for count in &mut self.starts {
            end += *count;
            *count = end;
        }
        let mut sorted = vec![Row::default(); self.rows.len()];
        for (key, row) in of_rows.iter().zip(&self.rows).rev() {
            self.starts[*key as usize] -= 1;
            sorted[self.starts[*key as usize] as usize] = *row;
        }
        self.rows = sorted;
    }

    /// The rows of one key after the other, when it is closed.
    pub(super) fn each_key(&mut self) -> impl Iterator<Item = &mut [Row]> {
        let mut rest = &mut self.rows[..];
        self.starts.windows(2).filter_map(move |ends| rest.split_off_mut(..(ends[1] - ends[0]) as usize))
    }

    /// The number of the key of each row of a batch, for [`Index::places_of`].
    pub(super) fn numbers(&self, keys: &Hashed, complete: &[bool]) -> Vec<u32> {
        self.keys.find(keys, complete.len(), |i| complete[i])
    }

    /// Whether one of [`Index::numbers`] is that of a key that was added.
    pub(super) fn is_known(number: u32) -> bool {
        number != UNKNOWN
    }

    /// Where the rows of a key are.
    #[inline]
    pub(super) fn places_of(&self, number: u32) -> Range<usize> {
        if number == UNKNOWN {
            return 0..0;
        }
        self.starts[number as usize] as usize..self.starts[number as usize + 1] as usize
    }

    #[inline]
    pub(super) fn rows(&self, places: Range<usize>) -> &[Row] {
        &self.rows[places]
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use arrow::array::{BinaryViewArray, Int32Array};
    use std::sync::Arc;

    #[test]
    fn each_key_has_its_rows_in_the_order_in_which_they_came() {
        let numbers: ArrayRef = Arc::new(Int32Array::from_iter_values(-50..50));
        let texts: ArrayRef = Arc::new(BinaryViewArray::from_iter_values((0..100u8).map(|i| [i; 20])));
        for column in [numbers, texts] {
            let mut index = Index::new(vec![column.data_type().clone()]).unwrap();
            let keys = index.hashed(&[column]).unwrap();
            let complete: Vec<bool> = (0..100).map(|i| i < 90).collect();
            for first in [0, 90] {
                assert_eq!(index.add(&keys, &complete, false), (0..90).collect::<Vec<usize>>());
                index.set_rows(first..first + 90);
            }
            assert!(index.add(&keys, &complete, true).is_empty());
            index.close();
            for (i, number) in (0..100u32).zip(index.numbers(&keys, &[true; 100])) {
                let expected = if i < 90 { vec![i, i + 90] } else { Vec::new() };
                assert_eq!(index.rows(index.places_of(number)), expected);
            }
            assert_eq!(index.numbers(&keys, &[false; 100]), [UNKNOWN; 100]);
        }
    }
}
