//! Conditions that no row of a granule matched. A part never changes, and a search for what is not there is asked again with
//! every look at a dashboard.
//!
//! Invariant: a granule is noted only after the condition was tried on each of its rows.

use olly_types::Value;
use olly_types::port::Prune;
use parking_lot::Mutex;
use std::collections::VecDeque;
use std::sync::Arc;

/// Conditions that a part remembers, the last ones asked.
const CONDITIONS: usize = 16;
/// Longer texts are not remembered.
const LONGEST: usize = 256;

/// A bit for each granule without a match.
type Granules = Arc<[u64]>;

#[derive(Default)]
pub(crate) struct Misses(Mutex<VecDeque<(Prune, Granules)>>);

/// Whether a condition is one that is remembered: about few short texts.
pub(crate) fn is_kept(condition: &Prune) -> bool {
    match condition {
        Prune::Contains { needle, .. } => needle.len() <= LONGEST,
        Prune::In { values, .. } => {
            let short = |v: &Value| v.as_bytes().is_some_and(|text| text.len() <= LONGEST);
            values.len() <= 4 && values.iter().all(short)
        }
        Prune::Range { .. } | Prune::Any(_) => false,
    }
}

impl Misses {
    pub fn note(&self, condition: &Prune, granule: usize, of: usize) {
        let mut all = self.0.lock();
        let before = all.iter().position(|(known, _)| known == condition).and_then(|at| all.remove(at));
        let (condition, granules) = before.unwrap_or_else(|| (condition.clone(), vec![0; of.div_ceil(64)].into()));
        let mut granules = granules.to_vec();
        if let Some(word) = granules.get_mut(granule / 64) {
            *word |= 1 << (granule % 64);
        }
        if all.len() >= CONDITIONS {
            all.pop_front();
        }
        all.push_back((condition, granules.into()));
    }

    /// The granules in which no row matches.
    pub fn of(&self, condition: &Prune) -> Option<Granules> {
        self.0.lock().iter().find(|(known, _)| known == condition).map(|(_, granules)| Arc::clone(granules))
    }
}

pub(crate) fn has(granules: &Granules, granule: usize) -> bool {
    granules.get(granule / 64).is_some_and(|word| word >> (granule % 64) & 1 == 1)
}

#[cfg(test)]
mod tests {
    use super::*;
    use olly_types::ColumnId;
    use olly_types::port::{Access, ScanColumn};

    #[test]
    fn the_last_conditions_are_remembered() {
        let about = |needle: String| Prune::Contains {
            column: ScanColumn { column: ColumnId(1), access: Access::Whole },
            needle: needle.into_bytes().into(),
        };
        let misses = Misses::default();
        let first = about("a".into());
        assert!(misses.of(&first).is_none());
        misses.note(&first, 3, 100);
        misses.note(&first, 99, 100);
        let found = misses.of(&first).unwrap();
        assert_eq!((0..200).filter(|g| has(&found, *g)).collect::<Vec<usize>>(), [3, 99]);
        (0..CONDITIONS).for_each(|i| misses.note(&about(format!("b{i}")), 0, 100));
        assert!(misses.of(&first).is_none());
        assert!(is_kept(&first) && !is_kept(&about("x".repeat(1000))));
    }
}
