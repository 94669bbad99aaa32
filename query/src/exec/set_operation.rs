//! INTERSECT and EXCEPT: rows of the left query, in their order, by whether the right one has them.

use super::QueryEnv;
use super::key_numbers::Groups;
use super::rows::RowOperator;
use crate::plan::udf::to_df;
use arrow::array::{BooleanArray, RecordBatch};
use arrow::datatypes::Schema;
use datafusion::common::{DataFusionError, Result as DfResult};
use datafusion::physical_plan::SendableRecordBatchStream;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use futures::{StreamExt, TryStreamExt};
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
        let keys_of_both = Schema::new(
            (left_keys.iter().map(|place| schema.field(*place)).zip(right_keys))
                .map(|(own, place)| {
                    own.clone().with_nullable(own.is_nullable() || right.schema().field(*place).is_nullable())
                })
                .collect::<Vec<_>>(),
        );
        let groups = Groups::new(&keys_of_both, (0..left_keys.len()).collect(), env)?;
        let (what, env, left_keys, right_keys) = (*self, Arc::clone(env), left_keys.clone(), right_keys.clone());
        let rows = futures::stream::once(async move {
            let mut others = Others { groups, counts: Vec::new() };
            while let Some(batch) = right.next().await {
                env.cancel.check().map_err(to_df)?;
                others.add(&batch?.project(&right_keys)?)?;
            }
            Ok::<_, DataFusionError>(left.map(move |batch| {
                env.cancel.check().map_err(to_df)?;
                let batch = batch?;
                Ok(arrow::compute::filter_record_batch(&batch, &others.staying(what, &batch.project(&left_keys)?)?)?)
            }))
        });
        Ok(Box::pin(RecordBatchStreamAdapter::new(schema, rows.try_flatten())))
    }
}

/// Rows of the right query, and how many of each are to meet one on the left.
struct Others {
    groups: Groups,
    counts: Vec<u64>,
}

impl Others {
    fn add(&mut self, keys: &RecordBatch) -> DfResult<()> {
        let groups = self.groups.of(keys)?;
        self.counts.resize(self.groups.count(), 0);
        groups.into_iter().for_each(|group| self.counts[group] += 1);
        Ok(())
    }

    /// Which rows of a batch on the left stay.
    fn staying(&mut self, what: SetOperation, keys: &RecordBatch) -> DfResult<BooleanArray> {
        if what.distinct && !what.intersect {
            // A row that has gone out is one more of the others.
            let mut next = self.groups.count();
            let is_new = |group: usize| {
                let is_new = group == next;
                next += usize::from(is_new);
                is_new
            };
            return Ok(self.groups.of(keys)?.into_iter().map(is_new).collect::<Vec<_>>().into());
        }
        let stays = |group: Option<usize>| match group.map(|group| &mut self.counts[group]) {
            None | Some(0) => !what.intersect,
            Some(count) => {
                *count = if what.distinct { 0 } else { *count - 1 };
                what.intersect
            }
        };
        Ok(self.groups.known(keys)?.into_iter().map(stays).collect::<Vec<_>>().into())
    }
}
