//! The sets behind groupBitmap's states and the functions of bitmaps, with their integers in the order of ClickHouse's: up to 32 stand as
//! they came, more of them by ascending value.
//!
//! Invariant: integers of signed types are kept as the unsigned ones of as many bits; a set that was large once stays in
//! ascending order.

use crate::expr::meter::before_growth;
use crate::func::num::int_shape;
use crate::func::selection::select;
use crate::state::{Reader, put_u64};
use hashbrown::HashSet;
use olly_types::{Result, Type};

/// Most integers of a set that keeps their order.
const FEW: usize = 32;

/// Bytes of an integer in a table.
const ENTRY: usize = 20;

/// Behind the integers of a state whose number does not say how they are kept: as few, or as many.
const AS_FEW: u8 = 0;
const AS_MANY: u8 = 1;

#[derive(Clone, Default)]
pub struct Bitmap {
    few: Vec<u64>,
    /// Those of a large set; `few` is empty then.
    many: Option<HashSet<u64>>,
}

/// The largest integer of a type, as sets keep it.
pub fn largest(ty: &Type) -> u64 {
    let bytes = int_shape(ty).map_or(8, |(_, bytes)| u32::from(bytes));
    u64::MAX >> (64 - 8 * bytes)
}

impl Bitmap {
    /// The set of a groupBitmap state. State: the integers in their order as u64; then, where their number does not say it, how
    /// they are kept (u8).
    ///
    /// # Errors
    /// 246 for bytes that are no such state, 241 where there is no memory for it.
    pub fn read(state: &[u8]) -> Result<Bitmap> {
        let (values, kept) = state.split_at(state.len() - state.len() % 8);
        let mut set = Bitmap::default();
        if kept == [AS_MANY] {
            set.large();
        }
        let mut r = Reader(values);
        while !r.is_empty() {
            set.insert(r.u64()?)?;
        }
        match kept {
            [] | [AS_FEW | AS_MANY] => Ok(set),
            // What is left over is too short for an integer.
            rest => Reader(rest).u64().map(|_| set),
        }
    }

    /// Appends the state that [`Bitmap::read`] takes; `marked`: never an empty one.
    pub fn save(&self, marked: bool, out: &mut Vec<u8>) {
        self.values().into_iter().for_each(|v| put_u64(out, v));
        match &self.many {
            Some(all) if all.len() <= FEW => out.push(AS_MANY),
            None if marked && self.few.is_empty() => out.push(AS_FEW),
            _ => {}
        }
    }

    /// A set of these integers.
    ///
    /// # Errors
    /// 241 where there is no memory for them.
    pub fn of(values: impl IntoIterator<Item = u64>) -> Result<Bitmap> {
        let mut set = Bitmap::default();
        for value in values {
            set.insert(value)?;
        }
        Ok(set)
    }

    /// Bytes on the heap.
    pub fn heap(&self) -> usize {
        self.few.capacity() * 8 + self.many.as_ref().map_or(0, |all| all.capacity() * ENTRY)
    }

    pub fn len(&self) -> usize {
        self.many.as_ref().map_or(self.few.len(), HashSet::len)
    }

    pub fn contains(&self, value: u64) -> bool {
        self.many.as_ref().map_or_else(|| self.few.contains(&value), |all| all.contains(&value))
    }

    /// In any order.
    pub fn iter(&self) -> impl Iterator<Item = u64> + '_ {
        self.few.iter().chain(self.many.iter().flatten()).copied()
    }

    /// In their order.
    pub fn values(&self) -> Vec<u64> {
        let mut all: Vec<u64> = self.iter().collect();
        if self.many.is_some() {
            all.sort_unstable();
        }
        all
    }

    fn large(&mut self) -> &mut HashSet<u64> {
        self.many.get_or_insert_with(|| std::mem::take(&mut self.few).into_iter().collect())
    }

    /// Adds an integer; by how many bytes the set grew.
    ///
    /// # Errors
    /// 241 where there is no memory for it.
    pub fn insert(&mut self, value: u64) -> Result<isize> {
        let before = self.heap();
        if self.many.is_none() {
            if self.few.contains(&value) {
                return Ok(0);
            }
            if self.few.len() < FEW {
                self.few.push(value);
                return Ok((self.heap() - before) as isize);
            }
        }
        let all = self.large();
        before_growth(all.len(), all.capacity(), ENTRY)?;
        all.insert(value);
        Ok(self.heap() as isize - before as isize)
    }

    /// Adds what another set has.
    ///
    /// # Errors
    /// 241 where there is no memory for it.
    pub fn unite(&mut self, other: Bitmap) -> Result<()> {
        if self.many.is_none() && self.few.is_empty() {
            *self = other;
            return Ok(());
        }
        if other.many.is_some() {
            self.large();
        }
        other.iter().try_for_each(|v| self.insert(v).map(|_| ()))
    }

    /// Leaves what another set has too. The smaller one's order holds.
    pub fn intersect(&mut self, other: &Bitmap) {
        let Some(own) = &mut self.many else {
            self.few.retain(|v| other.contains(*v));
            return;
        };
        if other.many.is_some() {
            own.retain(|v| other.contains(*v));
        } else {
            self.few = other.few.iter().copied().filter(|v| own.contains(v)).collect();
            self.many = None;
        }
    }

    /// Leaves what one of the two sets has and the other has not.
    ///
    /// # Errors
    /// 241 where there is no memory for it.
    pub fn differ(&mut self, other: &Bitmap) -> Result<()> {
        let own = self.large();
        for value in other.iter() {
            if !own.remove(&value) {
                before_growth(own.len(), own.capacity(), ENTRY)?;
                own.insert(value);
            }
        }
        Ok(())
    }

    /// Leaves what another set has not.
    pub fn subtract(&mut self, other: &Bitmap) {
        match &mut self.many {
            Some(own) => own.retain(|v| !other.contains(*v)),
            None => self.few.retain(|v| !other.contains(*v)),
        }
    }

    /// The integers from `start` on, up to `most` of them from the smallest on.
    ///
    /// # Errors
    /// 241 where there is no memory for them.
    pub fn smallest(&self, start: u64, most: u64) -> Result<Bitmap> {
        let mut values: Vec<u64> = self.values().into_iter().filter(|v| *v >= start).collect();
        let most = usize::try_from(most).unwrap_or(usize::MAX);
        if self.many.is_none() && (1..values.len()).contains(&most) {
            select(&mut values, most, &|a, b| a < b);
        }
        values.truncate(most);
        Bitmap::of(values)
    }

    /// Each of `pairs` in turn: its second integer in place of the first one.
    pub fn replace(&mut self, pairs: impl Iterator<Item = (u64, u64)>) {
        let own = self.large();
        for (from, to) in pairs {
            if own.remove(&from) {
                own.insert(to);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn set(values: impl IntoIterator<Item = u64>) -> Bitmap {
        Bitmap::of(values).unwrap()
    }

    #[test]
    fn few_keep_their_order_and_many_ascend() {
        assert_eq!(set([5, 3, 5, 1]).values(), [5, 3, 1]);
        assert_eq!(set((0..33).rev()).values(), (0..33).collect::<Vec<u64>>());
        let mut once_many = set(0..40);
        once_many.subtract(&set(3..40));
        once_many.unite(set([100, 50])).unwrap();
        assert_eq!(once_many.values(), [0, 1, 2, 50, 100]);
        assert_eq!(set([9, 7, 5, 3, 1]).smallest(2, 3).unwrap().values(), [3, 7, 5]);
    }

    #[test]
    fn states_come_back_with_their_order() {
        let mut once_many = set(0..40);
        once_many.intersect(&set(30..70));
        for set in [set([]), set([3, 1, 2]), set(0..50), once_many] {
            for marked in [false, true] {
                let mut state = Vec::new();
                set.save(marked, &mut state);
                assert!(!marked || !state.is_empty());
                let mut again = Bitmap::read(&state).unwrap();
                assert_eq!(again.values(), set.values());
                assert_eq!(again.many.is_some(), set.many.is_some());
                again.insert(1 << 40).unwrap();
                assert!(again.contains(1 << 40) && again.len() == set.len() + 1);
            }
        }
        assert!(Bitmap::read(&[1, 2, 3]).is_err());
    }
}
