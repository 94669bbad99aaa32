//! Pages of parts, checked and decompressed, kept in memory within a budget.
//!
//! Invariant: what the cache holds is reserved from its budget; it never makes another reservation wait, it evicts, also
//! when the process' budget is spent by others. No lock is held while memory is reserved, which may call [`PageCache::give_back`].

use olly_types::budget::{Budget, Reservation};
use parking_lot::Mutex;
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

/// What is kept of a page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Form {
    Whole,
    /// The lengths of its texts, which stay where the texts have no room. Granules of different sizes may share a page: that of
    /// one text does not say how often it stands.
    Sizes {
        rows: u32,
    },
}

/// Which page. In their order those of a file stand together.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct PageKey {
    /// A number that is unique to an open file of this process.
    pub file: u64,
    pub offset: u64,
    pub form: Form,
}

struct Slot {
    page: Arc<Vec<u8>>,
    /// Second chance: set at a hit, cleared by the hand.
    used: bool,
    _held: Reservation,
}

type Slots = Mutex<BTreeMap<PageKey, Slot>>;

const SHARDS: usize = 16;
/// Bytes that a page takes beside its own.
const OVERHEAD: u64 = 160;

/// A cache of pages shared by all shards of a node.
pub struct PageCache {
    budget: Arc<Budget>,
    /// Several, so that hits do not wait for each other.
    slots: [Slots; SHARDS],
    /// The keys of all slots as they came; the hand takes from the front. One for all, as the budget is: a shard that could only
    /// evict its own pages would keep the share that it had when the cache first was full. Locked before `slots`.
    /// Keys of pages that were forgotten stay until the hand meets them, or until they are the most.
    order: Mutex<VecDeque<PageKey>>,
}

impl PageCache {
    /// A cache that holds at most the budget's limit.
    pub fn new(budget: Arc<Budget>) -> PageCache {
        PageCache { budget, slots: Default::default(), order: Mutex::default() }
    }

    /// What it holds, and would give back.
    pub(crate) fn bytes(&self) -> u64 {
        self.budget.used()
    }

    fn slots(&self, key: &PageKey) -> Option<&Slots> {
        let mixed = (key.file ^ key.offset.rotate_left(17)).wrapping_mul(0x9E37_79B9_7F4A_7C15);
        self.slots.get((mixed >> 60) as usize % SHARDS)
    }

    /// The page, if it is held.
    pub fn get(&self, key: &PageKey) -> Option<Arc<Vec<u8>>> {
        let mut slots = self.slots(key)?.lock();
        let slot = slots.get_mut(key)?;
        slot.used = true;
        Some(Arc::clone(&slot.page))
    }

    /// Keeps a page if there is room, evicting pages that were not used since the hand last passed.
    pub fn put(&self, key: PageKey, page: &Arc<Vec<u8>>) {
        let bytes = page.len() as u64 + OVERHEAD;
        if bytes > self.budget.limit() / 8 {
            return;
        }
        let held = loop {
            match self.budget.reserve(bytes) {
                Ok(held) => break held,
                Err(_) if self.evict() => {}
                Err(_) => return,
            }
        };
        let slot = Slot { page: Arc::clone(page), used: false, _held: held };
        let mut order = self.order.lock();
        if self.slots(&key).is_some_and(|slots| slots.lock().insert(key, slot).is_none()) {
            order.push_back(key);
        }
    }

    /// Lets go of one page; false where there is none.
    fn evict(&self) -> bool {
        let mut order = self.order.lock();
        // One round of second chances, however fast others mark pages.
        let mut chances = order.len();
        while let Some(oldest) = order.pop_front() {
            let Some(mut slots) = self.slots(&oldest).map(Mutex::lock) else { continue };
            if chances > 0 && slots.get_mut(&oldest).is_some_and(|slot| std::mem::take(&mut slot.used)) {
                chances -= 1;
                order.push_back(oldest);
            } else if slots.remove(&oldest).is_some() {
                return true;
            }
        }
        false
    }

    /// Evicts about `bytes`, or all there is: others need the memory more.
    pub fn give_back(&self, bytes: u64) {
        let wanted = self.budget.used().saturating_sub(bytes);
        while self.budget.used() > wanted && self.evict() {}
    }

    /// Lets go of the pages of a file that nobody can read any more. It takes time by these, not by all that are held: thousands of
    /// parts may go at once, while flushes wait.
    pub fn forget(&self, file: u64) {
        let first = PageKey { file, offset: 0, form: Form::Whole };
        let mut order = self.order.lock();
        let mut held = 0;
        for slots in &self.slots {
            let mut slots = slots.lock();
            while let Some(key) = slots.range(first..).next().map(|(key, _)| *key).filter(|key| key.file == file) {
                slots.remove(&key);
            }
            held += slots.len();
        }
        if order.len() > 2 * held {
            order.retain(|key| self.slots(key).is_some_and(|slots| slots.lock().contains_key(key)));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAGES: u64 = 256;
    const BYTES: u64 = 1000;

    fn cache() -> PageCache {
        PageCache::new(Budget::root(PAGES * (BYTES + OVERHEAD)))
    }

    /// Reads the first pages of a file, as a scan does; how many were not there.
    fn scan(cache: &PageCache, file: u64, pages: u64) -> usize {
        let keys = (0..pages).map(|n| PageKey { file, offset: n * BYTES, form: Form::Whole });
        keys.filter(|key| cache.get(key).is_none())
            .map(|key| cache.put(key, &Arc::new(vec![0; BYTES as usize])))
            .count()
    }

    #[test]
    fn what_fits_is_kept_whatever_was_there_before() {
        let cache = cache();
        scan(&cache, 1, 3 * PAGES);
        cache.give_back(PAGES * BYTES / 2);
        scan(&cache, 2, 3 * PAGES);
        assert_eq!(scan(&cache, 3, PAGES), PAGES as usize);
        assert_eq!(scan(&cache, 3, PAGES), 0);
    }

    #[test]
    fn pages_that_are_used_outlast_a_long_scan() {
        let cache = cache();
        scan(&cache, 1, 10);
        for file in 2..20 {
            assert_eq!(scan(&cache, 1, 10), 0);
            scan(&cache, file, PAGES / 2);
        }
    }

    #[test]
    fn a_closed_file_takes_no_memory() {
        let cache = cache();
        scan(&cache, 1, 100);
        scan(&cache, 2, 10);
        cache.forget(1);
        assert_eq!((cache.budget.used(), scan(&cache, 2, 10)), (10 * (BYTES + OVERHEAD), 0));
        cache.give_back(u64::MAX);
        assert_eq!((cache.budget.used(), cache.order.lock().len()), (0, 0));
    }

    #[test]
    fn all_keys_are_gone_through_only_when_most_are_of_closed_files() {
        let cache = cache();
        for file in 1..=4 {
            scan(&cache, file, 10);
        }
        let left = [3, 1, 2].map(|file| {
            cache.forget(file);
            (cache.budget.used() / (BYTES + OVERHEAD), cache.order.lock().len())
        });
        assert_eq!(left, [(30, 40), (20, 40), (10, 10)]);
        scan(&cache, 5, 10);
        cache.forget(4);
        assert!(cache.evict());
        assert_eq!((cache.budget.used(), cache.order.lock().len()), (9 * (BYTES + OVERHEAD), 9));
    }
}
