//! A hash table of numbers, each of which stands for a key that its owner keeps.
//!
//! A large table is in no cache, and to wait for it key after key is most of what joins and their like take. So the table is our own, and the
//! slots of some keys are read ahead, which the processor does many at a time.

/// The number of a key that has not come.
pub(super) const UNKNOWN: u32 = u32::MAX;

/// Keys whose slots are read ahead together. Of a whole batch the first would have left the nearest caches when their turn comes.
pub(super) const AHEAD: usize = 64;

/// A table of fewer slots is kept mostly free: while it fits a cache, what takes time is a key that is not at its first place.
const ROOMY: usize = 4096;

/// A key's number with its hash, so that the table grows without a look at the keys.
#[derive(Clone, Copy)]
struct Slot {
    hash: u32,
    number: u32,
}

const FREE: Slot = Slot { hash: u32::MAX, number: UNKNOWN };

/// A hash as [`Slots`] takes it. It is mixed once more, by the golden ratio: with some seeds numbers that follow each other would crowd
/// in few places.
#[inline]
pub(super) fn short_hash(hash: u64) -> u32 {
    ((hash ^ (hash >> 32)).wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 32) as u32
}

pub(super) struct Slots {
    /// A power of two of them, at least a third free. A key has the first from [`Slots::home`] on that was free.
    slots: Vec<Slot>,
    taken: usize,
}

impl Default for Slots {
    fn default() -> Slots {
        Slots { slots: vec![FREE; 8], taken: 0 }
    }
}

impl Slots {
    /// How many keys there are.
    pub(super) fn count(&self) -> usize {
        self.taken
    }

    pub(super) fn bytes(&self) -> usize {
        size_of_val(&self.slots[..])
    }

    /// For up to [`AHEAD`] keys that are about to be sought.
    pub(super) fn read_ahead(&self, hashes: &[u32]) {
        if self.slots.len() > ROOMY {
            std::hint::black_box(hashes.iter().fold(0, |all, hash| all ^ self.slots[self.home(*hash)].number));
        }
    }

    /// By the highest bits, so that a table that grows is filled from its start to its end.
    fn home(&self, hash: u32) -> usize {
        ((u128::from(hash) * self.slots.len() as u128) >> 32) as usize
    }

    /// The place of the slot with this hash whose number `is_it`, and that number; or else that of the free one that the key would get,
    /// and [`UNKNOWN`].
    #[inline(always)]
    pub(super) fn find(&self, hash: u32, is_it: impl Fn(u32) -> bool) -> (usize, u32) {
        let mut place = self.home(hash);
        loop {
            let slot = self.slots[place];
            if slot.number == UNKNOWN || (slot.hash == hash && is_it(slot.number)) {
                return (place, slot.number);
            }
            place = (place + 1) & (self.slots.len() - 1);
        }
    }

    /// Gives a key its number, or another one, at the place that was just found for it.
    #[inline(always)]
    pub(super) fn set(&mut self, place: usize, hash: u32, number: u32) {
        if std::mem::replace(&mut self.slots[place], Slot { hash, number }).number != UNKNOWN {
            return;
        }
        self.taken += 1;
        let most = if self.slots.len() < ROOMY { self.slots.len() / 8 } else { 2 * self.slots.len() / 3 };
        if self.taken > most {
            self.grow();
        }
    }

    #[cold]
    fn grow(&mut self) {
        let more = vec![FREE; 2 * self.slots.len()];
        for slot in std::mem::replace(&mut self.slots, more).into_iter().filter(|slot| slot.number != UNKNOWN) {
            let (place, _) = self.find(slot.hash, |_| false);
            self.slots[place] = slot;
        }
    }
}
