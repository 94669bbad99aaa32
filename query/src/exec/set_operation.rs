//! INTERSECT and EXCEPT: rows of the left query, in their order, by whether the right one has them.

use super::QueryEnv;
use super::gather::Keys;
use super::rows::RowOperator;
use crate::plan::udf::to_df;
use arrow::array::{BooleanBuilder, RecordBatch};
use datafusion::common::{DataFusionError, Result as DfResult};
use datafusion::physical_plan::SendableRecordBatchStream;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use futures::{StreamExt, TryStreamExt};
use hashbrown::HashMap;
use olly_types::budget::Reservation;
use std::sync::Arc;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SetOperation {
    /// INTERSECT; else EXCEPT.
    pub intersect: bool,
    /// Equal rows go out once. Otherwise each row on the right meets one on the left.
    pub distinct: bool,
}

impl RowOperator for SetOperation {
    fn name(&self) -> &'static str {
        if self.intersect { "IntersectExec" } else { "ExceptExec" }
    }
    fn run(
        self: Arc<Self>,
        inputs: Vec<SendableRecordBatchStream>,
        keys: &[Vec<usize>],
        env: &Arc<QueryEnv>,
    ) -> DfResult<SendableRecordBatchStream> {
        let ([left_keys, right_keys], Ok([left, mut right])) = (keys, <[_; 2]>::try_from(inputs)) else {
            return Err(DataFusionError::Internal(format!("{} takes two inputs", self.name())));
        };
        let schema = left.schema();
        let left_keys = Keys::new(&schema, left_keys.clone())?;
        let right_keys = Keys::new(&right.schema(), right_keys.clone())?;
        let (what, env) = (*self, Arc::clone(env));
        let rows = futures::stream::once(async move {
            let mut others = Others { counts: HashMap::new(), held: env.memory.empty() };
            while let Some(batch) = right.next().await {
                env.cancel.check().map_err(to_df)?;
                others.add(&right_keys, &batch?)?;
            }
            Ok::<_, DataFusionError>(left.map(move |batch| {
                env.cancel.check().map_err(to_df)?;
                others.left(what, &left_keys, &batch?)
            }))
        });
        Ok(Box::pin(RecordBatchStreamAdapter::new(schema, rows.try_flatten())))
    }
}

/// Rows of the right query, and how many of each are to meet one on the left.
struct Others {
    counts: HashMap<Box<[u8]>, u64>,
    held: Reservation,
}

impl Others {
    fn add(&mut self, keys: &Keys, batch: &RecordBatch) -> DfResult<()> {
        let mut more = 0;
        for row in &keys.of(batch)? {
            match self.counts.get_mut(row.data()) {
                Some(count) => *count += 1,
                None => more += self.insert(row.data(), 1),
            }
        }
        self.held.grow(more).map_err(|e| to_df(e.into()))
    }

    /// The bytes that it takes.
    fn insert(&mut self, row: &[u8], count: u64) -> u64 {
        self.counts.insert(row.into(), count);
        row.len() as u64 + 64
    }

    /// The rows of a batch on the left that stay.
    fn left(&mut self, what: SetOperation, keys: &Keys, batch: &RecordBatch) -> DfResult<RecordBatch> {
        let mut keep = BooleanBuilder::with_capacity(batch.num_rows());
        let mut more = 0;
        for row in &keys.of(batch)? {
            let stays = match self.counts.get_mut(row.data()) {
                Some(count) => {
                    let met = *count > 0;
                    match (what.intersect, what.distinct) {
                        (true, true) => *count = 0,
                        (_, false) => *count = count.saturating_sub(1),
                        // It has gone out already, or never will.
                        (false, true) => {}
                    }
                    if what.distinct { what.intersect && met } else { what.intersect == met }
                }
                None => {
                    if !what.intersect && what.distinct {
                        more += self.insert(row.data(), 1);
                    }
                    !what.intersect
                }
            };
            keep.append_value(stays);
        }
        self.held.grow(more).map_err(|e| to_df(e.into()))?;
        Ok(arrow::compute::filter_record_batch(batch, &keep.finish())?)
    }
}
