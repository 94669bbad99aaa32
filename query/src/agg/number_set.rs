//! Sets of integers for IN and for counting distinct values: open addressing with linear probing.
//!
//! Such sets outgrow the caches, and adding a number is then a wait for memory. Here it is one wait where a table with control
//! bytes has two, and [`NumberSet::touch`] lets the waits of many rows overlap.

use super::groups::Seeded;
use std::hash::BuildHasher;

/// Places of the smallest table.
const FIRST: usize = 4;

pub struct NumberSet<T> {
    /// None, or a power of two of which at most three quarters are taken; 0 stands in those that are free.
    places: Vec<T>,
    /// Numbers in them.
    taken: usize,
    has_zero: bool,
    /// See [`Seeded`]. Each set has another, so that numbers in the order of one do not crowd a smaller one.
    seed: u64,
}

impl<T> Default for NumberSet<T> {
    fn default() -> Self {
        NumberSet { places: Vec::new(), taken: 0, has_zero: false, seed: 0 }
    }
}

impl<T: Copy + Default + Eq + Into<u64>> NumberSet<T> {
    pub fn len(&self) -> usize {
        self.taken + usize::from(self.has_zero)
    }

    /// Bytes that it holds beside itself.
    pub fn bytes(&self) -> usize {
        size_of_val(&self.places[..])
    }

    /// How many numbers but 0 it takes before it doubles.
    pub fn capacity(&self) -> usize {
        self.places.len() / 4 * 3
    }

    pub fn iter(&self) -> impl Iterator<Item = T> {
        self.places.iter().copied().filter(|n| *n != T::default()).chain(self.has_zero.then(T::default))
    }

    /// Where the search for a number begins; beyond the places where there are none.
    #[inline]
    fn home(&self, n: T) -> usize {
        // By the fractional digits of pi, both halves of the product; twice, or numbers with equal steps would stand in rows.
        let mixed = |n: u64| {
            let product = u128::from(n) * 0x243f_6a88_85a3_08d3;
            product as u64 ^ (product >> 64) as u64
        };
        mixed(mixed(n.into() ^ self.seed)) as usize & self.places.len().wrapping_sub(1)
    }

    /// Reads the place of a number, so that it is in the cache when the number is added. The answer means nothing.
    #[inline]
    pub fn touch(&self, n: T) -> u64 {
        self.places.get(self.home(n)).map_or(0, |there| (*there).into())
    }

    #[inline]
    pub fn contains(&self, n: T) -> bool {
        if n == T::default() {
            return self.has_zero;
        }
        let mut at = self.home(n);
        while let Some(there) = self.places.get(at).filter(|there| **there != T::default()) {
            if *there == n {
                return true;
            }
            at = (at + 1) & (self.places.len() - 1);
        }
        false
    }

    /// Whether the number is new.
    #[inline]
    pub fn insert(&mut self, n: T) -> bool {
        if n == T::default() {
            return !std::mem::replace(&mut self.has_zero, true);
        }
        if self.taken == self.capacity() {
            self.reserve(1);
        }
        let mut at = self.home(n);
        while self.places[at] != T::default() {
            if self.places[at] == n {
                return false;
            }
            at = (at + 1) & (self.places.len() - 1);
        }
        self.places[at] = n;
        self.taken += 1;
        true
    }

    /// Makes room for so many more.
    #[cold]
    pub fn reserve(&mut self, more: usize) {
        if self.taken + more > self.capacity() {
            self.rebuild(((self.taken + more).div_ceil(3) * 4).next_power_of_two().max(FIRST), |_| true);
        }
    }

    pub fn retain(&mut self, keep: impl Fn(T) -> bool) {
        self.has_zero &= keep(T::default());
        self.rebuild(self.places.len(), keep);
    }

    fn rebuild(&mut self, places: usize, keep: impl Fn(T) -> bool) {
        let old = std::mem::replace(&mut self.places, vec![T::default(); places]);
        if old.is_empty() {
            self.seed = Seeded.hash_one(self.places.as_ptr().addr() as u64);
        }
        self.taken = 0;
        for n in old.into_iter().filter(|n| *n != T::default() && keep(*n)) {
            self.insert(n);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use std::collections::BTreeSet;

    proptest! {
        #[test]
        fn it_holds_what_a_tree_holds(numbers in prop::collection::vec(prop_oneof![0..40u32, any::<u32>()], 0..400), more in 0..50usize) {
            let (mut set, mut tree) = (NumberSet::<u32>::default(), BTreeSet::new());
            set.reserve(more);
            for n in numbers {
                set.touch(n);
                prop_assert_eq!(set.contains(n), tree.contains(&n));
                prop_assert_eq!(set.insert(n), tree.insert(n));
            }
            set.retain(|n| n % 3 != 1);
            tree.retain(|n| n % 3 != 1);
            prop_assert_eq!(set.len(), tree.len());
            prop_assert_eq!(set.iter().collect::<BTreeSet<u32>>(), tree);
        }
    }
}
