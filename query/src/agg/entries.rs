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
    starts: Starts,
}

/// Where the entries begin.
enum Starts {
    /// Of many groups most are small, and a table for each took longer than all else. With the top byte of each key's hash.
    Few { len: u8, tags: [u8; FEW], starts: [u16; FEW] },
    /// With the hash of each key.
    Many(HashTable<(u64, usize)>),
}

impl Default for Starts {
    fn default() -> Starts {
        Starts::Few { len: 0, tags: [0; FEW], starts: [0; FEW] }
    }
}

const FEW: usize = 15;
/// Bytes that an entry takes in a table, with its share of the free places.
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
    fn tag(self) -> u8 {
        (self.hash >> 56) as u8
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
        match &self.starts {
            Starts::Few { len, .. } => usize::from(*len),
            Starts::Many(table) => table.len(),
        }
    }
    /// All entries, in the order in which they came.
    pub fn bytes(&self) -> &[u8] {
        &self.bytes
    }
    pub fn heap(&self) -> usize {
        self.bytes.capacity() + self.table().map_or(0, |table| table.capacity() * START_BYTES)
    }
    fn table(&self) -> Option<&HashTable<(u64, usize)>> {
        if let Starts::Many(table) = &self.starts { Some(table) } else { None }
    }
    /// Where the entries begin, in no order.
    fn starts(&self) -> impl Iterator<Item = usize> {
        let few = if let Starts::Few { starts, .. } = &self.starts { &starts[..self.len()] } else { &[] };
        let many = self.table().into_iter().flatten().map(|(_, start)| *start);
        few.iter().map(|start| usize::from(*start)).chain(many)
    }
    /// Their room stays.
    pub fn clear(&mut self) {
        self.bytes.clear();
        match &mut self.starts {
            Starts::Few { len, .. } => *len = 0,
            Starts::Many(table) => table.clear(),
        }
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
        let met = self.table().and_then(|table| table.find(hash, |(own, _)| *own == hash)).and_then(first);
        met.or(self.bytes.last()).map_or(0, |byte| u64::from(*byte))
    }
    /// Where a key's entry begins.
    #[inline]
    pub fn find(&self, key: Key<'_>) -> Option<usize> {
        match &self.starts {
            Starts::Few { len, tags, starts } => {
                let tagged = tags.iter().zip(starts).take(usize::from(*len)).filter(|(tag, _)| **tag == key.tag());
                tagged.map(|(_, start)| usize::from(*start)).find(|start| self.key(*start) == key.bytes)
            }
            Starts::Many(table) => {
                let found = table.find(key.hash, |(own, start)| *own == key.hash && self.key(*start) == key.bytes);
                found.map(|(_, start)| *start)
            }
        }
    }
    /// Adds the entry of a key that has none; by how many bytes the heap use grew.
    pub fn insert(&mut self, key: Key<'_>, entry: &[u8]) -> Result<isize> {
        let (before, start) = (self.heap(), self.bytes.len());
        match &self.starts {
            Starts::Many(table) => before_growth(table.len(), table.capacity(), START_BYTES)?,
            Starts::Few { len, .. } if usize::from(*len) < FEW && u16::try_from(start).is_ok() => {}
            Starts::Few { .. } => self.make_table(),
        }
        append(&mut self.bytes, entry)?;
        match &mut self.starts {
            Starts::Few { len, tags, starts } => {
                (tags[usize::from(*len)], starts[usize::from(*len)]) = (key.tag(), start as u16);
                *len += 1;
            }
            Starts::Many(table) => _ = table.insert_unique(key.hash, (key.hash, start), |(hash, _)| *hash),
        }
        Ok((self.heap() - before) as isize)
    }
    #[cold]
    fn make_table(&mut self) {
        let mut table = HashTable::with_capacity(self.len() + 1);
        for start in self.starts() {
            let hash = Key::of(self.key(start)).hash;
            table.insert_unique(hash, (hash, start), |(hash, _)| *hash);
        }
        self.starts = Starts::Many(table);
    }
    /// Where the entries begin, by ascending keys.
    pub fn sorted(&self) -> Result<Vec<usize>> {
        // The first bytes of keys decide nearly always, and are compared without a look into the entries.
        let head = |key: &[u8]| {
            let mut head = [0; 16];
            head.iter_mut().zip(key).for_each(|(to, from)| *to = *from);
            u128::from_be_bytes(head)
        };
        let mut all: Vec<(u128, usize)> = room_for(self.len())?;
        all.extend(self.starts().map(|start| (head(self.key(start)), start)));
        all.sort_unstable_by(|a, b| a.0.cmp(&b.0).then_with(|| self.key(a.1).cmp(self.key(b.1))));
        Ok(all.into_iter().map(|(_, start)| start).collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::put_bytes;

    #[test]
    fn keys_are_found_before_and_after_they_get_a_table() {
        // The longer ones get it for their bytes, before they are many.
        for length in [1, 20_000] {
            let (keys, mut entries): (Vec<Vec<u8>>, _) =
                ((0..40).rev().map(|n| vec![n; length]).collect(), Entries::default());
            for (count, key) in keys.iter().enumerate() {
                let found = keys.iter().map(|key| entries.find(Key::of(key)));
                assert!(found.eq((0..keys.len()).map(|i| (i < count).then_some(i * (8 + length)))), "of {count}");
                assert!(entries.sorted().unwrap().into_iter().eq((0..count).rev().map(|i| i * (8 + length))));
                let mut entry = Vec::new();
                put_bytes(&mut entry, key);
                entries.insert(Key::of(key), &entry).unwrap();
            }
        }
    }
}
