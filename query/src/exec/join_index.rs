//! The rows of a join's kept side by their keys, in the order in which partners are looked for among them. Nothing is allocated for a
//! single key.
//!
//! A large table is in no cache, and to wait for it key after key is most of what a join takes. So the table is our own, and the
//! slots of some keys are read ahead, which the processor does many at a time.

use crate::func::num::bits;
use arrow::array::{Array, ArrayRef};
use arrow::datatypes::DataType;
use arrow::error::ArrowError;
use arrow::row::{RowConverter, Rows, SortField};
use hashbrown::DefaultHashBuilder;
use std::hash::{BuildHasher, Hash};
use std::ops::Range;

/// A kept row, by its place among all.
pub(super) type Row = u32;

/// The number of a key that no kept row has.
const UNKNOWN: u32 = u32::MAX;

/// Keys whose slots are read ahead together. Of a whole batch the first would have left the nearest caches when their turn comes.
const AHEAD: usize = 64;

/// A table of fewer slots is kept mostly free: while it fits a cache, what takes time is a key that is not at its first place.
const ROOMY: usize = 4096;

/// The keys of a batch, as one [`Index`] compares them.
pub(super) struct Hashed {
    values: Values,
    hashes: Vec<u32>,
}

enum Values {
    /// Of one column of integers.
    Integers(Vec<u64>),
    Bytes(Rows),
}

/// A key's number with its hash, so that the table grows without a look at the keys.
#[derive(Clone, Copy)]
struct Slot {
    hash: u32,
    number: u32,
}

impl Slot {
    const FREE: Slot = Slot { hash: u32::MAX, number: UNKNOWN };

    fn is_free(self) -> bool {
        self.number == Slot::FREE.number
    }
}

/// Keys have numbers, in the order in which they came.
pub(super) struct Index {
    types: Vec<DataType>,
    converter: RowConverter,
    hasher: DefaultHashBuilder,
    /// A power of two of them, at least a third free. A key has the first from [`Index::home`] on that was free.
    slots: Vec<Slot>,
    /// The keys by their numbers are in one of the two, as they are in [`Values`].
    integers: Vec<u64>,
    bytes: Rows,
    rows: Vec<Row>,
    /// While rows come: the key of each.
    of_rows: Vec<u32>,
    /// When all have come, and stand by their keys: where those of each key begin, and the last one's end.
    starts: Vec<u32>,
}

impl Index {
    /// `types`: of the columns of a key.
    pub(super) fn new(types: Vec<DataType>) -> Result<Index, ArrowError> {
        let converter = RowConverter::new(types.iter().cloned().map(SortField::new).collect())?;
        Ok(Index {
            types,
            bytes: converter.empty_rows(0, 0),
            converter,
            hasher: DefaultHashBuilder::default(),
            slots: vec![Slot::FREE; 8],
            integers: Vec::new(),
            rows: Vec::new(),
            of_rows: Vec::new(),
            starts: Vec::new(),
        })
    }

    /// The keys of rows that are about to be added or sought.
    pub(super) fn hashed(&self, columns: &[ArrayRef]) -> Result<Hashed, ArrowError> {
        let numbers = match (columns, self.types.as_slice()) {
            ([column], [ty]) if column.data_type() == ty && ty.is_integer() => bits(column).ok(),
            _ => None,
        };
        let (hashes, values): (Vec<u32>, Values) = match numbers {
            Some(numbers) => (numbers.iter().map(|key| self.hash(*key)).collect(), Values::Integers(numbers)),
            None => {
                let rows = self.converter.convert_columns(columns)?;
                (rows.iter().map(|key| self.hash(key.data())).collect(), Values::Bytes(rows))
            }
        };
        Ok(Hashed { values, hashes })
    }

    fn read_ahead(&self, hashes: &[u32]) {
        if self.slots.len() > ROOMY {
            std::hint::black_box(hashes.iter().fold(0, |all, hash| all ^ self.slots[self.home(*hash)].number));
        }
    }

    fn hash(&self, key: impl Hash) -> u32 {
        // Mixed once more, by the golden ratio: with some seeds numbers that follow each other would crowd in few places.
        let hash = self.hasher.hash_one(key);
        ((hash ^ (hash >> 32)).wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 32) as u32
    }

    /// By the highest bits, so that a table that grows is filled from its start to its end.
    fn home(&self, hash: u32) -> usize {
        ((u128::from(hash) * self.slots.len() as u128) >> 32) as usize
    }

    /// The place of the slot with this hash whose number `is_it`, or else of the free one that it would get.
    #[inline(always)]
    fn place(&self, hash: u32, is_it: impl Fn(usize) -> bool) -> usize {
        let mut place = self.home(hash);
        loop {
            let slot = self.slots[place];
            if slot.is_free() || (slot.hash == hash && is_it(slot.number as usize)) {
                return place;
            }
            place = (place + 1) & (self.slots.len() - 1);
        }
    }

    #[inline(always)]
    fn place_of(&self, keys: &Hashed, i: usize) -> usize {
        match &keys.values {
            Values::Integers(own) => self.place(keys.hashes[i], |number| self.integers[number] == own[i]),
            Values::Bytes(own) => self.place(keys.hashes[i], |number| self.bytes.row(number) == own.row(i)),
        }
    }

    /// How many keys there are.
    fn count(&self) -> usize {
        self.integers.len() + self.bytes.num_rows()
    }

    /// Notes the rows of a batch whose keys are `complete`, or only the first of each key, and gives their places in the batch.
    /// [`Index::set_rows`] must follow.
    pub(super) fn add(&mut self, keys: &Hashed, complete: &[bool], first_only: bool) -> Vec<usize> {
        let mut noted = Vec::with_capacity(complete.len());
        for (from, hashes) in (0..).step_by(AHEAD).zip(keys.hashes.chunks(AHEAD)) {
            self.read_ahead(hashes);
            for i in from..from + hashes.len() {
                if complete.get(i) == Some(&true) && self.add_one(keys, i, first_only) {
                    noted.push(i);
                }
            }
        }
        noted
    }

    #[inline(always)]
    fn add_one(&mut self, keys: &Hashed, i: usize, first_only: bool) -> bool {
        let place = self.place_of(keys, i);
        let mut slot = self.slots[place];
        if slot.is_free() {
            slot = Slot { hash: keys.hashes[i], number: self.count() as u32 };
            self.slots[place] = slot;
            match &keys.values {
                Values::Integers(own) => self.integers.push(own[i]),
                Values::Bytes(own) => self.bytes.push(own.row(i)),
            }
            let most = if self.slots.len() < ROOMY { self.slots.len() / 8 } else { 2 * self.slots.len() / 3 };
            if self.count() > most {
                self.grow();
            }
        } else if first_only {
            return false;
        }
        self.of_rows.push(slot.number);
        true
    }

    /// Tells which kept rows those are that were noted last: that depends on the other alternatives too.
    pub(super) fn set_rows(&mut self, rows: impl Iterator<Item = Row>) {
        // One by one, so that both lists have the same room.
        rows.for_each(|row| self.rows.push(row));
    }

    #[cold]
    fn grow(&mut self) {
        let more = vec![Slot::FREE; 2 * self.slots.len()];
        for slot in std::mem::replace(&mut self.slots, more).into_iter().filter(|slot| !slot.is_free()) {
            let place = self.place(slot.hash, |_| false);
            self.slots[place] = slot;
        }
    }

    /// What it takes, at the time of [`Index::close`].
    pub(super) fn bytes(&self) -> u64 {
        let of_rows = self.rows.capacity() * (size_of::<Row>() + size_of::<u32>()) + size_of_val(&self.rows[..]);
        let keys = self.bytes.size() + self.integers.capacity() * size_of::<u64>();
        (keys + size_of_val(&self.slots[..]) + self.count() * size_of::<u32>() + of_rows) as u64
    }

    /// Sorts the rows by their keys, by counting.
    pub(super) fn close(&mut self) {
        let of_rows = std::mem::take(&mut self.of_rows);
        if of_rows.len() == self.count() {
            // Each key has one row, and they came in the order of their numbers.
            self.starts = (0..=self.count() as u32).collect();
            return;
        }
        self.starts = vec![0; self.count() + 1];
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
        let mut numbers = vec![UNKNOWN; complete.len()];
        for (from, hashes) in (0..).step_by(AHEAD).zip(keys.hashes.chunks(AHEAD)) {
            self.read_ahead(hashes);
            for (i, number) in numbers.iter_mut().enumerate().skip(from).take(hashes.len()) {
                if complete[i] {
                    *number = self.slots[self.place_of(keys, i)].number;
                }
            }
        }
        numbers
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
    fn keys_with_one_hash_keep_their_own_rows_while_the_table_grows() {
        let numbers: ArrayRef = Arc::new(Int32Array::from_iter_values(-50..50));
        let texts: ArrayRef = Arc::new(BinaryViewArray::from_iter_values((0..100u8).map(|i| [i; 20])));
        for column in [numbers, texts] {
            let mut index = Index::new(vec![column.data_type().clone()]).unwrap();
            let mut keys = index.hashed(&[column]).unwrap();
            // That of the last slot, behind which comes the first.
            keys.hashes.fill(u32::MAX);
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
