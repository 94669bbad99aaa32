//! A few rows that look for their partners in a large table: they are read first, and the table keeps only rows with their keys.
//!
//! Invariant: both sides keep their order, and no row that may be a partner is left out.

use super::QueryEnv;
use super::gather::{self, Gathered};
use super::join_index::Index;
use super::join_table::{LEFT, RIGHT, Work};
use arrow::array::{BooleanArray, RecordBatch};
use arrow::compute::filter_record_batch;
use arrow::datatypes::Schema;
use datafusion::common::Result as DfResult;
use datafusion::physical_plan::SendableRecordBatchStream;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use futures::{StreamExt, stream};
use olly_types::budget::Reservation;
use std::sync::Arc;

/// Most that is read ahead. The plan only expects few rows: an ARRAY JOIN may make many of them, and they may be wide.
const ROWS: usize = 1 << 17;
const BYTES: u64 = 16 << 20;
/// Nor does it take more than one such part of the query's memory, with its keys.
const SHARE: u64 = 8;

/// The keys of the left side, for each alternative.
struct Sought {
    work: Arc<Work>,
    indexes: Vec<Index>,
    held: Reservation,
}

impl Sought {
    fn new(work: Arc<Work>, right: &Schema, env: &QueryEnv) -> DfResult<Sought> {
        let indexes = work.by.iter().map(|lookup| lookup.empty_index(right)).collect::<DfResult<_>>()?;
        Ok(Sought { work, indexes, held: env.memory.empty() })
    }

    /// Whether the query had the memory for these keys.
    fn add(&mut self, left: &RecordBatch) -> DfResult<bool> {
        for (lookup, index) in self.work.by.iter().zip(&mut self.indexes) {
            let (keys, complete) = lookup.keys(left, LEFT);
            index.add(&index.hashed(&keys)?, &complete, true);
        }
        Ok(self.held.resize(self.indexes.iter().map(Index::bytes).sum()).is_ok())
    }

    fn among(&self, right: &RecordBatch) -> DfResult<RecordBatch> {
        let mut is_sought = vec![false; right.num_rows()];
        for (lookup, index) in self.work.by.iter().zip(&self.indexes) {
            let (keys, complete) = lookup.keys(right, RIGHT);
            let numbers = index.numbers(&index.hashed(&keys)?, &complete);
            is_sought.iter_mut().zip(numbers).for_each(|(is, number)| *is |= Index::is_known(number));
        }
        Ok(filter_record_batch(right, &BooleanArray::from(is_sought))?)
    }
}

/// Both sides again: the right one without the rows that nobody looks for, unless the left one turns out to be large.
/// An error of the left side keeps its place behind the rows before it, where a LIMIT may never get.
pub(super) async fn narrowed(
    [mut left, right]: [SendableRecordBatchStream; 2],
    work: Arc<Work>,
    env: &QueryEnv,
) -> DfResult<[SendableRecordBatchStream; 2]> {
    let (mut sought, mut ahead) = (Sought::new(work, &right.schema(), env)?, Gathered::new(env));
    let (schema, most, mut bytes) = (left.schema(), BYTES.min(env.memory.limit() / SHARE), 0);
    let again = |ahead: Gathered| stream::iter(ahead.slice(0..usize::MAX).map(Ok));
    let failure = loop {
        let batch = match left.next().await {
            Some(Ok(batch)) => batch,
            end => break end,
        };
        bytes += gather::bytes(&batch);
        // Where the query's memory is used up the join goes on without all this.
        let fits = ahead.rows + batch.num_rows() <= ROWS
            && bytes <= most
            && sought.add(&batch)?
            && bytes + sought.held.bytes() <= most
            && ahead.push(batch.clone()).is_ok();
        if !fits {
            let all = again(ahead).chain(stream::iter([Ok(batch)])).chain(left);
            return Ok([Box::pin(RecordBatchStreamAdapter::new(schema, all)), right]);
        }
    };
    let left = RecordBatchStreamAdapter::new(schema, again(ahead).chain(stream::iter(failure)));
    let right = RecordBatchStreamAdapter::new(right.schema(), right.map(move |batch| sought.among(&batch?)));
    Ok([Box::pin(left), Box::pin(right)])
}
