//! Numbers for the keys of rows, from 0 on in the order in which they come: for joins, LIMIT BY, INTERSECT and their like. Nothing is
//! allocated for a single key.

use super::QueryEnv;
use super::slots::{AHEAD, Slots, UNKNOWN, short_hash};
use crate::expr::metered;
use crate::func::num::bits;
use crate::plan::udf::to_df;
use arrow::array::{Array, ArrayRef, RecordBatch};
use arrow::datatypes::{DataType, Schema};
use arrow::error::ArrowError;
use arrow::row::{RowConverter, Rows, SortField};
use datafusion::common::Result as DfResult;
use hashbrown::DefaultHashBuilder;
use olly_types::budget::Reservation;
use olly_types::{Code, Error};
use std::hash::{BuildHasher, Hash};
use std::sync::Arc;

/// The keys of a batch, as one [`KeyNumbers`] compares them.
pub(super) struct Hashed {
    values: Values,
    hashes: Vec<u32>,
}

enum Values {
    /// Of one column of integers.
    Integers(Vec<u64>),
    Bytes(Rows),
}

/// Fewer than 2^32 keys.
pub(super) struct KeyNumbers {
    /// The type of keys that are compared as integers.
    integer: Option<DataType>,
    converter: RowConverter,
    hasher: DefaultHashBuilder,
    slots: Slots,
    /// The keys by their numbers are in one of the two, as they are in [`Values`].
    integers: Vec<u64>,
    bytes: Rows,
}

impl KeyNumbers {
    /// `types`: of the columns of a key. `has_null`: whether a key with NULL is added or sought.
    pub(super) fn new(types: Vec<DataType>, has_null: bool) -> Result<KeyNumbers, ArrowError> {
        let integer = types.first().filter(|ty| types.len() == 1 && ty.is_integer() && !has_null).cloned();
        let converter = RowConverter::new(types.into_iter().map(SortField::new).collect())?;
        Ok(KeyNumbers {
            integer,
            bytes: converter.empty_rows(0, 0),
            converter,
            hasher: DefaultHashBuilder::default(),
            slots: Slots::default(),
            integers: Vec::new(),
        })
    }

    /// The keys of rows that are about to be added or sought.
    pub(super) fn hashed(&self, columns: &[ArrayRef]) -> Result<Hashed, ArrowError> {
        let numbers = match columns {
            [column] if Some(column.data_type()) == self.integer.as_ref() => bits(column).ok(),
            _ => None,
        };
        let (hashes, values): (Vec<u32>, Values) = match numbers {
            Some(numbers) => (numbers.iter().map(|key| self.hash(*key)).collect(), Values::Integers(numbers)),
            None => {
                let rows = metered::rows(&self.converter, columns)?;
                (rows.iter().map(|key| self.hash(key.data())).collect(), Values::Bytes(rows))
            }
        };
        Ok(Hashed { values, hashes })
    }

    fn hash(&self, key: impl Hash) -> u32 {
        short_hash(self.hasher.hash_one(key))
    }

    /// See [`Slots::find`].
    #[inline(always)]
    fn slot_of(&self, keys: &Hashed, i: usize) -> (usize, u32) {
        match &keys.values {
            Values::Integers(own) => self.slots.find(keys.hashes[i], |number| self.integers[number as usize] == own[i]),
            Values::Bytes(own) => {
                self.slots.find(keys.hashes[i], |number| self.bytes.row(number as usize) == own.row(i))
            }
        }
    }

    /// How many keys there are.
    pub(super) fn count(&self) -> usize {
        self.slots.count()
    }

    pub(super) fn bytes(&self) -> u64 {
        (self.bytes.size() + self.integers.capacity() * size_of::<u64>() + self.slots.bytes()) as u64
    }

    /// Adds the keys of the rows that are `wanted`, and tells of each: its row, its number, and whether it is new.
    #[inline]
    pub(super) fn add(
        &mut self,
        keys: &Hashed,
        wanted: impl Fn(usize) -> bool,
        mut each: impl FnMut(usize, u32, bool),
    ) {
        for (from, hashes) in (0..).step_by(AHEAD).zip(keys.hashes.chunks(AHEAD)) {
            self.slots.read_ahead(hashes);
            for i in (from..from + hashes.len()).filter(|i| wanted(*i)) {
                match self.slot_of(keys, i) {
                    (place, UNKNOWN) => each(i, self.insert(keys, i, place), true),
                    (_, number) => each(i, number, false),
                }
            }
        }
    }

    #[inline(always)]
    fn insert(&mut self, keys: &Hashed, i: usize, place: usize) -> u32 {
        let number = self.count() as u32;
        self.slots.set(place, keys.hashes[i], number);
        match &keys.values {
            Values::Integers(own) => self.integers.push(own[i]),
            Values::Bytes(own) => self.bytes.push(own.row(i)),
        }
        number
    }

    /// The number of the key of each of so many rows; [`UNKNOWN`] also for those that are not `wanted`.
    #[inline]
    pub(super) fn find(&self, keys: &Hashed, rows: usize, wanted: impl Fn(usize) -> bool) -> Vec<u32> {
        let mut numbers = vec![UNKNOWN; rows];
        for (from, hashes) in (0..).step_by(AHEAD).zip(keys.hashes.chunks(AHEAD)) {
            self.slots.read_ahead(hashes);
            for (i, number) in numbers.iter_mut().enumerate().skip(from).take(hashes.len()) {
                if wanted(i) {
                    *number = self.slot_of(keys, i).1;
                }
            }
        }
        numbers
    }
}

/// The numbers of the keys that batches have at some places, held of the query's memory. NULL is a key like others.
pub(super) struct Groups {
    places: Vec<usize>,
    numbers: KeyNumbers,
    /// What [`Groups::hold`] was told.
    beside: u64,
    held: Reservation,
}

impl Groups {
    pub(super) fn new(schema: &Schema, places: Vec<usize>, env: &QueryEnv) -> DfResult<Groups> {
        let fields = || places.iter().map(|place| schema.field(*place));
        let types = fields().map(|field| field.data_type().clone()).collect();
        let numbers = KeyNumbers::new(types, fields().any(|field| field.is_nullable()))?;
        Ok(Groups { places, numbers, beside: 0, held: env.memory.empty() })
    }
    pub(super) fn count(&self) -> usize {
        self.numbers.count()
    }
    /// Of the keys, and of what [`Groups::hold`] was told.
    pub(super) fn bytes(&self) -> u64 {
        self.held.bytes()
    }
    fn hashed(&self, batch: &RecordBatch) -> DfResult<Hashed> {
        let columns: Vec<ArrayRef> = self.places.iter().map(|place| Arc::clone(batch.column(*place))).collect();
        Ok(self.numbers.hashed(&columns)?)
    }
    /// The group of each row.
    pub(super) fn of(&mut self, batch: &RecordBatch) -> DfResult<Vec<usize>> {
        if self.count() + batch.num_rows() >= UNKNOWN as usize {
            return Err(to_df(Error::new(Code::SetSizeLimitExceeded, "The query has more than 2^32 different keys")));
        }
        let (keys, mut groups) = (self.hashed(batch)?, Vec::with_capacity(batch.num_rows()));
        self.numbers.add(&keys, |_| true, |_, number, _| groups.push(number as usize));
        self.reserve().map(|()| groups)
    }
    /// The same without new groups: None for the rows that have none.
    pub(super) fn known(&self, batch: &RecordBatch) -> DfResult<Vec<Option<usize>>> {
        let numbers = self.numbers.find(&self.hashed(batch)?, batch.num_rows(), |_| true);
        Ok(numbers.into_iter().map(|number| (number != UNKNOWN).then_some(number as usize)).collect())
    }
    /// Bytes that somebody keeps for the groups, beyond [`COUNTER`] for each.
    pub(super) fn hold(&mut self, more: u64) -> DfResult<()> {
        self.beside += more;
        self.reserve()
    }
    fn reserve(&mut self) -> DfResult<()> {
        let bytes = self.numbers.bytes() + COUNTER * self.count() as u64 + self.beside;
        self.held.resize(bytes).map_err(|e| to_df(e.into()))
    }
}

/// Bytes of a count in a list that doubles: most who ask for groups keep one for each.
const COUNTER: u64 = 2 * size_of::<u64>() as u64;

#[cfg(test)]
mod tests {
    use super::*;
    use arrow::array::{BinaryViewArray, Int32Array};

    #[test]
    fn keys_with_one_hash_keep_their_own_numbers_while_the_table_grows() {
        let numbers: ArrayRef = Arc::new(Int32Array::from_iter_values(-50..50));
        let texts: ArrayRef = Arc::new(BinaryViewArray::from_iter_values((0..100u8).map(|i| [i; 20])));
        for column in [numbers, texts] {
            let mut table = KeyNumbers::new(vec![column.data_type().clone()], false).unwrap();
            let mut keys = table.hashed(&[column]).unwrap();
            // That of the last slot, behind which comes the first.
            keys.hashes.fill(u32::MAX);
            for are_new in [true, false] {
                let mut told = Vec::new();
                table.add(&keys, |i| i < 90, |i, number, is_new| told.push((i, number, is_new)));
                assert_eq!(told, (0..90).map(|i| (i as usize, i, are_new)).collect::<Vec<_>>());
            }
            assert_eq!(table.find(&keys, 100, |_| true), (0..90).chain([UNKNOWN; 10]).collect::<Vec<_>>());
        }
    }
}
