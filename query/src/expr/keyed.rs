//! Rows that are found by their key: dictionaries, and tables of engine Join.
//!
//! Invariant: of rows with equal keys and no ranges the first one counts, unless the last is asked for; a key that is not there has
//! the defaults.

use super::networks::{Network, Networks};
use super::{internal, metered};
use crate::agg::groups::Seeded;
use arrow::array::{Array, ArrayRef, AsArray, UInt32Array};
use arrow::datatypes::UInt32Type;
use arrow::row::{RowConverter, SortField};
use olly_types::budget::{Budget, Reservation};
use olly_types::{Code, Error, Result, Type};
use std::collections::HashMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};

/// Rows by key.
pub struct KeyedRows {
    /// Types of the key's positions, plain (no LowCardinality, no Nullable).
    pub keys: Vec<Type>,
    converter: RowConverter,
    /// The first row of each key.
    places: HashMap<Box<[u8]>, u32, Seeded>,
    /// Where a key has a row for each range: the next row of its key, and the ranges' ends.
    ranges: Option<Ranges>,
    /// Where the keys are networks that hold an address.
    networks: Option<Networks>,
    /// Each with the default behind the rows.
    columns: Vec<ArrayRef>,
    rows: usize,
    held: Reservation,
    counts: Arc<Counts>,
}

/// Keys that were looked for, and those of them that were there.
#[derive(Default)]
struct Counts {
    asked: AtomicU64,
    found: AtomicU64,
}

/// Both ends belong to a range.
struct Ranges {
    /// Of several ranges the greatest counts, not the least.
    greatest: bool,
    next: Vec<Option<u32>>,
    ends: Vec<(i128, i128)>,
}

impl std::fmt::Debug for KeyedRows {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} rows by {:?}", self.rows, self.keys)
    }
}

impl KeyedRows {
    /// `by`: the keys' columns, without NULL. `columns`: what can be asked for, each one row longer than there are rows: its
    /// default. `ranges`: the least and the greatest value of each row's range.
    ///
    /// # Errors
    /// 241 where they do not fit into the budget.
    pub fn new(
        keys: Vec<Type>,
        by: &[ArrayRef],
        columns: Vec<ArrayRef>,
        ranges: Option<Vec<(i128, i128)>>,
        budget: &Arc<Budget>,
    ) -> Result<KeyedRows> {
        let fields = keys.iter().map(|t| SortField::new(t.carrier())).collect();
        let converter = RowConverter::new(fields).map_err(internal)?;
        let rows = by.first().map_or(0, |c| c.len());
        let converted = metered::rows(&converter, by).map_err(internal)?;
        let bytes =
            columns.iter().map(olly_types::batch::value_bytes).sum::<u64>() + (converted.size() + 64 * rows) as u64;
        let held = budget.reserve(bytes)?;
        let mut places: HashMap<Box<[u8]>, u32, Seeded> = HashMap::with_capacity_and_hasher(rows, Seeded);
        let mut next = vec![None; if ranges.is_some() { rows } else { 0 }];
        for i in (0..rows).rev() {
            // From the last to the first, so that the first row of a key stays, and each knows the one behind it.
            let later = places.insert(converted.row(i).data().into(), i as u32);
            if let Some(own) = next.get_mut(i) {
                *own = later;
            }
        }
        let ranges = ranges.map(|ends| Ranges { greatest: false, next, ends });
        let counts = Arc::default();
        Ok(KeyedRows { keys, converter, places, ranges, networks: None, columns, rows, held, counts })
    }

    /// The same, where the keys that are looked for count as those of other rows.
    pub fn counted_with(mut self, other: &KeyedRows) -> KeyedRows {
        self.counts = Arc::clone(&other.counts);
        self
    }

    /// The same, found by an address (of IPv6) that is in one of the rows' networks.
    pub fn in_networks(mut self, networks: &[Network]) -> KeyedRows {
        self.networks = Some(Networks::new(networks));
        self
    }

    /// The same, where of several ranges that hold a point the greatest counts.
    pub fn greatest_range(mut self) -> KeyedRows {
        self.ranges.iter_mut().for_each(|r| r.greatest = true);
        self
    }

    /// The same, where of rows with equal keys the last counts; `by`: as it was made with.
    pub fn last_of_each(mut self, by: &[ArrayRef]) -> Result<KeyedRows> {
        let converted = metered::rows(&self.converter, by).map_err(internal)?;
        for (key, i) in converted.iter().zip(0u32..) {
            if let Some(place) = self.places.get_mut(key.data()) {
                *place = i;
            }
        }
        Ok(self)
    }

    /// How many rows there are.
    pub fn len(&self) -> usize {
        self.rows
    }
    pub fn is_empty(&self) -> bool {
        self.rows == 0
    }
    /// Bytes held.
    pub fn bytes(&self) -> u64 {
        self.held.bytes()
    }
    /// How many keys were looked for, and the share of them that was there.
    pub fn asked(&self) -> (u64, f64) {
        let (found, asked) = (self.counts.found.load(Relaxed), self.counts.asked.load(Relaxed));
        (asked, (found as f64 / asked.max(1) as f64).min(1.0))
    }
    /// The share of the room for keys that they take.
    pub fn load_factor(&self) -> f64 {
        self.places.len() as f64 / self.places.capacity().max(1) as f64
    }
    /// The rows of a column.
    pub fn column(&self, i: usize) -> Option<ArrayRef> {
        self.columns.get(i).map(|c| c.slice(0, self.rows))
    }
    /// The values of a column for these keys; `at`: the points that their ranges have to hold. `counts`: for [`KeyedRows::asked`].
    pub fn find(&self, column: usize, by: &[ArrayRef], at: Option<&[Option<i128>]>, counts: bool) -> Result<ArrayRef> {
        let values = self.columns.get(column).ok_or_else(|| Error::new(Code::LogicalError, "rows lack a column"))?;
        let places = self.places_of(by, at)?;
        if counts {
            let found = places.values().iter().filter(|place| **place != self.rows as u32).count();
            self.counts.asked.fetch_add(places.len() as u64, Relaxed);
            self.counts.found.fetch_add(found as u64, Relaxed);
        }
        taken(values, &places)
    }
    /// The rows of keys; for one that is not there that of the defaults. A key of one part, without a point, may be LowCardinality.
    fn places_of(&self, by: &[ArrayRef], at: Option<&[Option<i128>]>) -> Result<UInt32Array> {
        if let [key] = by
            && let Some(coded) = key.as_dictionary_opt::<UInt32Type>()
        {
            let spread = |values: &dyn Array| super::metered::take(values, coded.keys()).map_err(internal);
            if coded.values().len() >= coded.len() {
                return self.places_of(&[spread(coded.values())?], at);
            }
            let places = self.places_of(std::slice::from_ref(coded.values()), at)?;
            return Ok(spread(&places)?.as_primitive::<UInt32Type>().clone());
        }
        let n = by.first().map_or(0, |c| c.len());
        if let (Some(networks), Some(addresses)) =
            (&self.networks, by.first().and_then(|a| a.as_fixed_size_binary_opt()))
        {
            let place = |address: &[u8]| {
                let bits = <[u8; 16]>::try_from(address).map_or(0, u128::from_be_bytes);
                networks.find(bits).unwrap_or(self.rows as u32)
            };
            return Ok(UInt32Array::from_iter_values((0..n).map(|i| place(addresses.value(i)))));
        }
        let wanted = metered::rows(&self.converter, by).map_err(internal)?;
        let missing = self.rows as u32;
        let places = (0..n).map(|i| {
            let first = self.places.get(wanted.row(i).data()).copied();
            match (&self.ranges, at) {
                (Some(ranges), Some(at)) => ranges.find(first, at.get(i).copied().flatten()),
                _ => first,
            }
            .unwrap_or(missing)
        });
        Ok(UInt32Array::from_iter_values(places))
    }
}

/// Some rows of a column, without the dictionaries of all: with these they would seem so wide that they are asked for one by one.
fn taken(values: &ArrayRef, places: &UInt32Array) -> Result<ArrayRef> {
    let rows = super::metered::take(values, places).map_err(internal)?;
    olly_types::batch::with_short_dictionaries(&rows)
}

impl Ranges {
    /// Of the rows from this one on, the one of the least (or greatest) range that holds the point.
    fn find(&self, first: Option<u32>, point: Option<i128>) -> Option<u32> {
        let (point, mut row) = (point?, first);
        let mut best: Option<(u32, (i128, i128))> = None;
        while let Some(i) = row {
            let range = self.ends.get(i as usize).copied()?;
            if range.0 <= point
                && point <= range.1
                && best.is_none_or(|(_, known)| if self.greatest { range > known } else { range < known })
            {
                best = Some((i, range));
            }
            row = self.next.get(i as usize).copied().flatten();
        }
        best.map(|(i, _)| i)
    }
}
