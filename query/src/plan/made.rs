//! Rows that are made while a query is bound.

use arrow::array::ArrayRef;
use olly_types::budget::{Budget, Reservation};
use olly_types::{Error, Result};
use std::sync::Arc;

/// Rows that are there before the query runs.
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

    /// How many there are.
    pub fn count(&self) -> u64 {
        self.batches.iter().map(|(_, rows)| *rows as u64).sum()
    }
}
