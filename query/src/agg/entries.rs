//! Entries with distinct keys, as states have them: one behind the other, so that none is an allocation of its own.
//!
//! Invariant: an entry begins with its key, as [`crate::state::put_bytes`] writes it; what follows is its owner's business.

use super::encoded::{append, room_for};
use super::groups::{Seeded, before_growth};
use crate::expr::metered;
use crate::state::Reader;
use arrow::array::ArrayRef;
use arrow::row::Rows;
use hashbrown::HashTable;
use olly_types::Result;
use std::hash::BuildHasher;

#[derive(Default)]
pub struct Entries {
    bytes: Vec<u8>,
    /// The hash of each key, and where its entry begins.
    starts: HashTable<(u64, usize)>,
}

/// Bytes that an entry takes in `starts`, with its share of the free places.
const START_BYTES: usize = 20;

/// An entry's key with its hash.
#[derive(Clone, Copy)]
pub struct Key<'a> {
    pub bytes: &'a [u8],
    hash: u64,
}

impl Key<'_> {
    #[inline]
    pub fn of(bytes: &[u8]) -> Key<'_> {
        Key { bytes, hash: Seeded.hash_one(bytes) }
    }
}

/// The keys of the rows of a column, in Arrow's row format.
pub struct RowKeys {
    keys: Rows,
    hashes: Vec<u64>,
}

impl RowKeys {
    pub fn of(column: &ArrayRef) -> Result<RowKeys> {
        let keys = metered::keys(std::slice::from_ref(column))?;
        Ok(RowKeys { hashes: keys.iter().map(|key| Key::of(key.data()).hash).collect(), keys })
    }
    #[inline]
    pub fn key(&self, row: usize) -> Key<'_> {
        Key { bytes: self.keys.row(row).data(), hash: self.hashes[row] }
    }
}

impl Entries {
    pub fn len(&self) -> usize {
        self.starts.len()
    }
    /// All entries, in the order in which they came.
    pub fn bytes(&self) -> &[u8] {
        &self.bytes
    }
    pub fn heap(&self) -> usize {
        self.bytes.capacity() + self.starts.capacity() * START_BYTES
    }
    /// Their room stays.
    pub fn clear(&mut self) {
        self.bytes.clear();
        self.starts.clear();
    }
    pub fn entry(&self, start: usize) -> Reader<'_> {
        Reader(self.bytes.get(start..).unwrap_or_default())
    }
    fn key(&self, start: usize) -> &[u8] {
        self.entry(start).bytes().unwrap_or_default()
    }
    /// The bytes from the end of an entry's key on.
    pub fn behind_key(&mut self, start: usize) -> &mut [u8] {
        let end = start + size_of::<u64>() + self.key(start).len();
        self.bytes.get_mut(end..).unwrap_or_default()
    }
    /// See [`super::groups::Group::touch`].
    #[inline]
    pub fn touch(&self, keys: &RowKeys, row: usize) -> u64 {
        let hash = keys.hashes[row];
        let first = |(_, start): &(u64, usize)| self.bytes.get(*start);
        let met = self.starts.find(hash, |(own, _)| *own == hash).and_then(first);
        met.or(self.bytes.last()).map_or(0, |byte| u64::from(*byte))
    }
    /// Where a key's entry begins.
    #[inline]
    pub fn find(&self, Key { bytes, hash }: Key<'_>) -> Option<usize> {
        let found = self.starts.find(hash, |(own, start)| *own == hash && self.key(*start) == bytes);
        found.map(|(_, start)| *start)
    }
    /// Adds the entry of a key that has none; by how many bytes the heap use grew.
    pub fn insert(&mut self, Key { hash, .. }: Key<'_>, entry: &[u8]) -> Result<isize> {
        let (before, start) = (self.heap(), self.bytes.len());
        before_growth(self.starts.len(), self.starts.capacity(), START_BYTES)?;
        append(&mut self.bytes, entry)?;
        self.starts.insert_unique(hash, (hash, start), |(hash, _)| *hash);
        Ok((self.heap() - before) as isize)
    }
    /// Where the entries begin, by ascending keys.
    pub fn sorted(&self) -> Result<Vec<usize>> {
        // The first bytes of keys decide nearly always, and are compared without a look into the entries.
        let head = |key: &[u8]| {
            let mut head = [0; 16];
            head.iter_mut().zip(key).for_each(|(to, from)| *to = *from);
            u128::from_be_bytes(head)
        };
        let mut all: Vec<(u128, usize)> = room_for(self.starts.len())?;
        all.extend(self.starts.iter().map(|(_, start)| (head(self.key(*start)), *start)));
        all.sort_unstable_by(|a, b| a.0.cmp(&b.0).then_with(|| self.key(a.1).cmp(self.key(b.1))));
        Ok(all.into_iter().map(|(_, start)| start).collect())
    }
}
