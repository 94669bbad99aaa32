//! The rows of a join's kept side by their keys, in the order in which partners are looked for among them. Nothing is allocated for a
//! single key.

use arrow::row::{RowConverter, Rows};
use hashbrown::hash_table::Entry;
use hashbrown::{DefaultHashBuilder, HashTable};
use std::hash::BuildHasher;
use std::ops::Range;

/// A kept row, by its place among all.
pub(super) type Row = u32;

/// Keys have numbers, in the order in which they came.
pub(super) struct Index {
    pub converter: RowConverter,
    hasher: DefaultHashBuilder,
    /// Each number with its key's hash, so that the table grows without a look at the keys.
    numbers: HashTable<(u32, u32)>,
    keys: Rows,
    rows: Vec<Row>,
    /// While rows come: the key of each.
    of_rows: Vec<u32>,
    /// When all have come, and stand by their keys: where those of each key begin, and the last one's end.
    starts: Vec<u32>,
}

impl Index {
    pub(super) fn new(converter: RowConverter) -> Index {
        let (keys, hasher, numbers) = (converter.empty_rows(0, 0), DefaultHashBuilder::default(), HashTable::new());
        Index { converter, hasher, numbers, keys, rows: Vec::new(), of_rows: Vec::new(), starts: Vec::new() }
    }

    /// Notes a row, unless only the first of a key is wanted and it is not that.
    pub(super) fn add(&mut self, key: arrow::row::Row<'_>, row: Row, first_only: bool) -> bool {
        let (hash, keys) = (self.hasher.hash_one(key.data()) as u32, &mut self.keys);
        let is_it = |(n, own): &(u32, u32)| *own == hash && keys.row(*n as usize) == key;
        let number = match self.numbers.entry(spread(hash), is_it, |(_, own)| spread(*own)) {
            Entry::Occupied(_) if first_only => return false,
            Entry::Occupied(known) => known.get().0,
            Entry::Vacant(place) => {
                let number = place.insert((keys.num_rows() as u32, hash)).get().0;
                keys.push(key);
                number
            }
        };
        self.rows.push(row);
        self.of_rows.push(number);
        true
    }

    /// What it takes, at the time of [`Index::close`].
    pub(super) fn bytes(&self) -> u64 {
        let of_rows = self.rows.capacity() * (size_of::<Row>() + size_of::<u32>()) + size_of_val(&self.rows[..]);
        (self.keys.size() + self.numbers.allocation_size() + self.numbers.len() * size_of::<u32>() + of_rows) as u64
    }

    /// Sorts the rows by their keys, by counting.
    pub(super) fn close(&mut self) {
        let of_rows = std::mem::take(&mut self.of_rows);
        self.starts = vec![0; self.numbers.len() + 1];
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

    /// Where the rows of a key are.
    pub(super) fn places_of(&self, key: arrow::row::Row<'_>) -> Range<usize> {
        let hash = self.hasher.hash_one(key.data()) as u32;
        let found = self.numbers.find(spread(hash), |(n, own)| *own == hash && self.keys.row(*n as usize) == key);
        found.map_or(0..0, |(n, _)| self.starts[*n as usize] as usize..self.starts[*n as usize + 1] as usize)
    }

    pub(super) fn rows(&self, places: Range<usize>) -> &[Row] {
        &self.rows[places]
    }
}

/// The table takes a place from the low bits of a hash, and a tag from the highest.
fn spread(hash: u32) -> u64 {
    u64::from(hash) << 32 | u64::from(hash)
}
