//! What a reader keeps of a part between granules, and what reading one takes in memory.
//!
//! Invariant: sizes are about and at most; they follow from the footer alone, so they are known before anything is read.

use super::format::{ColumnMeta, DictRef, FRAME_BYTES, PageRef};
use super::reader::PartReader;
use super::source::MapDict;
use crate::error::Result;
use arrow::array::{Array, ArrayRef};
use olly_types::port::Access;
use olly_types::rows::PLACE_BYTES;
use olly_types::{ColumnId, Type};
use parking_lot::Mutex;
use std::collections::HashMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

/// A text of a dictionary in memory, beside its bytes; and how far texts compress at most, about.
const VIEW_BYTES: u64 = 16;
const TEXT_RATIO: u64 = 6;

/// A column's dictionary or map keys, decoded; shared by those who read the part at the moment.
pub(crate) struct DictHold {
    pub values: Option<ArrayRef>,
    pub map: Option<Arc<MapDict>>,
    /// Bytes read for it.
    pub bytes: u64,
    /// Bytes it takes in memory.
    memory: AtomicU64,
    /// What accesses give of each value of the dictionary: every granule asks for the same.
    accessed: Mutex<HashMap<Access, ArrayRef>>,
}

impl DictHold {
    pub(super) fn new(values: Option<ArrayRef>, map: Option<Arc<MapDict>>, bytes: u64) -> DictHold {
        let shapes = |m: &MapDict| m.shapes.iter().map(|s| 32 + 4 * s.len()).sum::<usize>();
        let keys = |m: &Arc<MapDict>| m.keys.get_array_memory_size() + shapes(m);
        let memory = values.as_ref().map_or(0, |v| v.get_array_memory_size()) + map.as_ref().map_or(0, keys);
        DictHold { values, map, bytes, memory: AtomicU64::new(memory as u64), accessed: Mutex::default() }
    }

    /// What the access gives of the dictionary's values; `read` makes it the first time.
    pub(super) fn accessed(&self, access: &Access, read: impl FnOnce() -> Result<ArrayRef>) -> Result<ArrayRef> {
        let mut known = self.accessed.lock();
        if let Some(values) = known.get(access) {
            return Ok(Arc::clone(values));
        }
        let values = read()?;
        self.memory.fetch_add(values.get_array_memory_size() as u64, Ordering::Relaxed);
        known.insert(access.clone(), Arc::clone(&values));
        Ok(values)
    }
}

/// What a reader of several granules keeps between them.
#[derive(Default)]
pub(crate) struct Holds {
    pub(super) held: HashMap<ColumnId, Arc<DictHold>>,
    /// Of large dictionaries the pages that the last granule needed, by their numbers.
    pub(super) dict_pages: HashMap<ColumnId, HashMap<usize, ArrayRef>>,
    /// Bytes of pages read (compressed), from disk or cache.
    pub read_bytes: u64,
}

impl Holds {
    /// Counts a page as read, also where the cache has it or what was made of it: a query's count does not depend on others.
    pub(super) fn count(&mut self, page: PageRef) {
        self.read_bytes += u64::from(page.len) + FRAME_BYTES as u64;
    }

    /// Bytes of the dictionaries, and of their pages, that are held.
    pub fn memory_bytes(&self) -> u64 {
        let pages = self.dict_pages.values().flat_map(HashMap::values).map(|page| page.get_array_memory_size() as u64);
        self.held.values().map(|h| h.memory.load(Ordering::Relaxed)).chain(pages).sum()
    }
}

impl PartReader {
    /// Memory that reading a granule of the column takes, about: its values, and the dictionary where it is not held yet.
    /// What is read by way of a few pages of a large dictionary is small.
    pub fn decoded_bytes(&self, column: &ColumnMeta, access: &Access, holds: &Holds) -> u64 {
        let granules = (self.footer.granules.len() as u64).max(1);
        let each = match access {
            Access::Size if column.ty == Type::String => 16 * self.footer.rows / granules,
            Access::Whole | Access::MapValue(_) => 2 * column.raw_bytes / granules,
            Access::MapContains(_) | Access::MapKeys | Access::Size => column.raw_bytes / granules,
            Access::Place => 2 * PLACE_BYTES as u64 * self.footer.rows / granules,
            Access::Number => 0,
        };
        let packed = match (&column.dict, &column.map) {
            _ if holds.held.contains_key(&column.id) => 0,
            (Some(d), _) if is_large(d) => 0,
            (Some(d), _) => {
                d.values * VIEW_BYTES + d.pages.0.iter().map(|p| u64::from(p.len) * TEXT_RATIO).sum::<u64>()
            }
            (None, Some(m)) => u64::from(m.shapes.len) * TEXT_RATIO,
            (None, None) => 0,
        };
        each + packed
    }
}

/// A dictionary of which a granule needs a few pages at most.
pub(super) fn is_large(dict: &DictRef) -> bool {
    dict.pages.0.len() > 8
}
