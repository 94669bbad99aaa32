//! Rows of parts: where one stands, and sets of them.

use crate::ids::{GroupId, LogIndex, PartId};

/// Bytes of a [`Place`].
pub const PLACE_BYTES: usize = 32;
/// Those of them that name its group.
pub const GROUP_BYTES: usize = 4;

/// A row of a part. Parts never change, so it is the same row as long as there is the part, on every replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Place {
    pub part: PartId,
    pub row: u64,
}

impl Place {
    /// Its bytes, which begin with those of the group and then compare as rows are read: by `arrival`, the entry that brought the
    /// part's first rows, since one that was merged or rewritten is younger than its rows.
    pub fn to_bytes(self, arrival: LogIndex) -> [u8; PLACE_BYTES] {
        let mut out = [0; PLACE_BYTES];
        let PartId { group, index, ordinal } = self.part;
        let bytes = group.0.to_be_bytes().into_iter().chain(arrival.0.to_be_bytes()).chain(index.0.to_be_bytes());
        let bytes = bytes.chain(ordinal.to_be_bytes()).chain(self.row.to_be_bytes());
        out.iter_mut().zip(bytes).for_each(|(to, from)| *to = from);
        out
    }

    /// The place of these bytes; None of a row that is in no part yet ([`NOWHERE`]).
    pub fn from_bytes(bytes: &[u8]) -> Option<Place> {
        if bytes == NOWHERE.as_slice() {
            return None;
        }
        let short = |from: usize| bytes.get(from..from + 4)?.try_into().ok().map(u32::from_be_bytes);
        let long = |from: usize| bytes.get(from..from + 8)?.try_into().ok().map(u64::from_be_bytes);
        let part = PartId { group: GroupId(short(0)?), index: LogIndex(long(12)?), ordinal: short(20)? };
        Some(Place { part, row: long(24)? })
    }
}

/// In the place of a [`Place`]: the row is in memory alone.
pub const NOWHERE: [u8; PLACE_BYTES] = [0xff; PLACE_BYTES];

/// Some rows of a part: a bit for each row up to the last of them, the lowest bit first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RowSet(Vec<u8>);

impl RowSet {
    pub fn from_bytes(bytes: &[u8]) -> RowSet {
        RowSet(bytes.to_vec())
    }
    pub fn bytes(&self) -> &[u8] {
        &self.0
    }
    pub fn insert(&mut self, row: u64) {
        let at = (row / 8) as usize;
        if at >= self.0.len() {
            self.0.resize(at + 1, 0);
        }
        if let Some(byte) = self.0.get_mut(at) {
            *byte |= 1 << (row % 8);
        }
    }
    pub fn remove(&mut self, row: u64) {
        if let Some(byte) = self.0.get_mut((row / 8) as usize) {
            *byte &= !(1 << (row % 8));
        }
    }
    pub fn has(&self, row: u64) -> bool {
        self.0.get((row / 8) as usize).is_some_and(|byte| byte & (1 << (row % 8)) != 0)
    }
    pub fn len(&self) -> u64 {
        self.0.iter().map(|byte| u64::from(byte.count_ones())).sum()
    }
    pub fn is_empty(&self) -> bool {
        self.0.iter().all(|byte| *byte == 0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn places_and_sets_come_back() {
        let part = PartId { group: GroupId(2), index: LogIndex(1 << 40), ordinal: 7 };
        let place = Place { part, row: 12_345 };
        assert_eq!(Place::from_bytes(&place.to_bytes(LogIndex(5))), Some(place));
        let older = Place { part: PartId { index: LogIndex(9), ..part }, row: 0 };
        assert!(place.to_bytes(LogIndex(5)) < older.to_bytes(LogIndex(8)), "its rows came first");
        assert_eq!(Place::from_bytes(&NOWHERE), None);
        let mut set = RowSet::default();
        [0, 9, 63].into_iter().for_each(|row| set.insert(row));
        set.remove(9);
        set.remove(1000);
        let back = RowSet::from_bytes(set.bytes());
        assert!(back.has(0) && !back.has(9) && back.has(63) && !back.has(64));
        assert_eq!((back.len(), back.is_empty(), RowSet::default().is_empty()), (2, false, true));
    }
}
