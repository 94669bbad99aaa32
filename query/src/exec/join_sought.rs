//! A few rows that look for their partners in a large table: they are read first, and the table keeps only rows with their keys.
//!
//! Invariant: both sides keep their order, and no row that may be a partner is left out.

use super::QueryEnv;
use super::gather::Gathered;
use super::held::held_bytes;
use super::join_index::Index;
use super::join_table::{LEFT, RIGHT, Work, room};
use arrow::array::{BooleanArray, RecordBatch};
use arrow::compute::filter_record_batch;
use arrow::datatypes::Schema;
use datafusion::common::Result as DfResult;
use datafusion::physical_plan::SendableRecordBatchStream;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use futures::{StreamExt, TryStreamExt, stream};
use olly_types::budget::Reservation;
use std::sync::Arc;

/// Most that is read ahead. The plan only expects few rows: an ARRAY JOIN may make many of them, and they may be wide.
const ROWS: usize = 1 << 17;
const BYTES: u64 = 16 << 20;

/// The keys of the left side, for each alternative.
struct Sought {
    work: Arc<Work>,
    indexes: Vec<Index>,
    held: Reservation,
}

impl Sought {
    fn new(work: Arc<Work>, right: &Schema, env: &QueryEnv) -> DfResult<Sought> {
        let types = |on: &[[usize; 2]]| on.iter().map(|at| right.field(at[RIGHT]).data_type().clone()).collect();
        let indexes = work.by.iter().map(|lookup| Index::new(types(&lookup.on))).collect::<Result<_, _>>()?;
        Ok(Sought { work, indexes, held: env.memory.empty() })
    }

    fn add(&mut self, left: &RecordBatch) -> DfResult<()> {
        for (lookup, index) in self.work.by.iter().zip(&mut self.indexes) {
            let ((keys, complete), before) = (lookup.keys(left, LEFT), index.bytes());
            index.add(&index.hashed(&keys)?, &complete, true);
            room(&mut self.held, index.bytes().saturating_sub(before) as usize)?;
        }
        Ok(())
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
///
/// # Errors
/// Those of the left side; 241 where its first rows do not fit.
pub(super) async fn narrowed(
    [mut left, right]: [SendableRecordBatchStream; 2],
    work: Arc<Work>,
    env: &QueryEnv,
) -> DfResult<[SendableRecordBatchStream; 2]> {
    let (mut sought, mut ahead) = (Sought::new(work, &right.schema(), env)?, Gathered::new(env));
    let (schema, mut bytes) = (left.schema(), 0);
    let again = |ahead: Gathered| stream::iter(ahead.slice(0..usize::MAX).map(Ok));
    while let Some(batch) = left.try_next().await? {
        bytes += batch.columns().iter().map(held_bytes).sum::<u64>();
        if ahead.rows + batch.num_rows() > ROWS || bytes > BYTES {
            let all = again(ahead).chain(stream::iter([Ok(batch)])).chain(left);
            return Ok([Box::pin(RecordBatchStreamAdapter::new(schema, all)), right]);
        }
        sought.add(&batch)?;
        ahead.push(batch)?;
    }
    let right = RecordBatchStreamAdapter::new(right.schema(), right.map(move |batch| sought.among(&batch?)));
    Ok([Box::pin(RecordBatchStreamAdapter::new(schema, again(ahead))), Box::pin(right)])
}
