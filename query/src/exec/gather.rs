//! Rows that an operator keeps until the last has come.

use super::QueryEnv;
use super::held::{held_bytes, shortened};
use crate::expr::metered;
use crate::plan::udf::to_df;
use arrow::array::{ArrayRef, RecordBatch};
use arrow::compute::SortOptions;
use arrow::datatypes::Schema;
use arrow::row::{RowConverter, Rows, SortField};
use datafusion::common::Result as DfResult;
use olly_types::budget::Reservation;
use std::collections::VecDeque;
use std::ops::Range;
use std::sync::Arc;

/// Batches, held of the query's memory.
pub(super) struct Gathered {
    batches: VecDeque<RecordBatch>,
    /// Rows that came, and those of them that were given back since.
    pub rows: usize,
    dropped: usize,
    held: Reservation,
}

impl Gathered {
    pub fn new(env: &QueryEnv) -> Gathered {
        Gathered { batches: VecDeque::new(), rows: 0, dropped: 0, held: env.memory.empty() }
    }

    /// # Errors
    /// 241 where the batch does not fit.
    pub fn push(&mut self, batch: RecordBatch) -> DfResult<()> {
        // Each batch of a scan may have the dictionary of all.
        let batch = shortened(batch)?;
        self.held.grow(bytes(&batch)).map_err(|e| to_df(e.into()))?;
        self.rows += batch.num_rows();
        self.batches.push_back(batch);
        Ok(())
    }

    /// Gives back what no longer is among the last `n` rows.
    pub fn keep_last(&mut self, n: usize) -> DfResult<()> {
        while let Some(first) = self.batches.front()
            && self.rows - self.dropped - first.num_rows() >= n
        {
            let (rows, size) = (first.num_rows(), bytes(first));
            self.batches.pop_front();
            self.dropped += rows;
            self.held.resize(self.held.bytes().saturating_sub(size)).map_err(|e| to_df(e.into()))?;
        }
        Ok(())
    }

    /// The batch in which a row stands, and its place there.
    pub fn place(&self, row: usize) -> Option<(&RecordBatch, usize)> {
        let mut at = row.checked_sub(self.dropped)?;
        for batch in &self.batches {
            match at.checked_sub(batch.num_rows()) {
                Some(rest) => at = rest,
                None => return Some((batch, at)),
            }
        }
        None
    }

    /// These rows, batch by batch. Their memory is given back behind the last.
    pub fn slice(self, range: Range<usize>) -> impl Iterator<Item = RecordBatch> + Send {
        let Gathered { batches, mut dropped, held, .. } = self;
        batches.into_iter().filter_map(move |batch| {
            let _held = &held;
            let (start, end) = (dropped, dropped + batch.num_rows());
            dropped = end;
            let (from, to) = (range.start.clamp(start, end), range.end.clamp(start, end));
            (from < to).then(|| batch.slice(from - start, to - from))
        })
    }
}

pub(super) fn bytes(batch: &RecordBatch) -> u64 {
    batch.columns().iter().map(held_bytes).sum()
}

/// Rows as bytes, which are equal where the columns at some places are.
pub(super) struct Keys {
    converter: RowConverter,
    places: Vec<usize>,
}

impl Keys {
    pub fn new(schema: &Schema, places: Vec<usize>) -> DfResult<Keys> {
        let order = vec![SortOptions::default(); places.len()];
        Keys::ordered(schema, places, &order)
    }
    /// The bytes are in the order of the rows, by these directions.
    pub fn ordered(schema: &Schema, places: Vec<usize>, order: &[SortOptions]) -> DfResult<Keys> {
        let types = places.iter().map(|k| schema.field(*k).data_type().clone());
        let fields = types.zip(order).map(|(ty, order)| SortField::new_with_options(ty, *order)).collect();
        Ok(Keys { converter: RowConverter::new(fields)?, places })
    }
    pub fn of(&self, batch: &RecordBatch) -> DfResult<Rows> {
        let columns: Vec<ArrayRef> = self.places.iter().map(|k| Arc::clone(batch.column(*k))).collect();
        Ok(metered::rows(&self.converter, &columns)?)
    }
}
