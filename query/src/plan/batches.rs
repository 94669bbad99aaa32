//! Rows that are in no table and come batch by batch: made while the query was bound, or read while it runs.

use arrow::array::ArrayRef;
use olly_types::budget::{Budget, Reservation};
use olly_types::{Error, Result};
use std::sync::Arc;

/// Gives the columns of a batch and its number of rows, which is not 0; None at the end. Called on a blocking thread.
pub type NextBatch = Box<dyn FnMut() -> Result<Option<(Vec<ArrayRef>, usize)>> + Send>;

/// The rows of [`super::Plan::Batches`].
pub trait Batches: std::fmt::Debug + Send + Sync {
    /// From the first one on. Nothing is read before it is asked for. Columns at other places than those that are `read` may be of
    /// any type.
    fn open(self: Arc<Self>, read: &[usize]) -> NextBatch;
    /// About how many rows there are, where anything is known of that: a join keeps its smaller side.
    fn count(&self) -> Option<u64> {
        None
    }
    /// Whether a second reader is sure to get the same rows.
    fn is_repeatable(&self) -> bool {
        false
    }
    fn is_endless(&self) -> bool {
        false
    }
}

/// Rows that are there before the query runs: those of a recursive CTE, of `loop`, and of what is read twice.
#[derive(Debug)]
pub struct Made {
    /// Columns and number of rows.
    pub batches: Vec<(Vec<ArrayRef>, usize)>,
    /// Memory of the rows.
    pub held: Reservation,
    /// How the query ends that reads beyond them.
    pub end: Option<Error>,
    /// Behind the last row the first one comes again: `loop`.
    pub repeats: bool,
}

impl Made {
    /// No rows.
    pub fn new(memory: &Arc<Budget>) -> Result<Made> {
        Ok(Made { batches: Vec::new(), held: memory.reserve(0)?, end: None, repeats: false })
    }
}

impl Batches for Made {
    fn open(self: Arc<Self>, _: &[usize]) -> NextBatch {
        let mut next = 0;
        Box::new(move || {
            let at = if self.repeats && next == self.batches.len() { 0 } else { next };
            next = at + 1;
            match (self.batches.get(at), &self.end) {
                (None, Some(e)) => Err(e.clone()),
                (batch, _) => Ok(batch.cloned()),
            }
        })
    }
    fn count(&self) -> Option<u64> {
        (!self.repeats).then(|| self.batches.iter().map(|(_, rows)| *rows as u64).sum())
    }
    fn is_repeatable(&self) -> bool {
        true
    }
    fn is_endless(&self) -> bool {
        self.repeats
    }
}
