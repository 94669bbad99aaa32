//! The side that a join keeps in memory, as one batch with one dictionary for each column.
//!
//! One of DataFusion's would put the batches together itself, and give each batch of its own the dictionaries of them all
//! (`types/src/batch/gathering.rs`). Invariant: the batches are held of the query's memory until the join gets, and counts, the one.
//!
//! It also makes ours of the errors from below: told in DataFusion's words that memory is used up, a join without keys would read this
//! side again to spill it. `memory.rs` does the same for what the join itself is refused.

use super::QueryEnv;
use super::gather::Gathered;
use super::guard::over;
use super::held::has_dictionaries;
use super::node::{Env, over_one_input};
use super::wide_join::is_wide;
use crate::plan::udf::{from_df, to_df};
use arrow::array::RecordBatch;
use datafusion::common::Result as DfResult;
use datafusion::execution::TaskContext;
use datafusion::physical_plan::joins::NestedLoopJoinExec;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use datafusion::physical_plan::{
    DisplayAs, DisplayFormatType, ExecutionPlan, PlanProperties, SendableRecordBatchStream,
};
use futures::{TryStreamExt, stream};
use olly_types::batch::concatenated_batches;
use std::sync::Arc;

#[derive(Debug)]
pub(super) struct KeptSideExec {
    input: Arc<dyn ExecutionPlan>,
    env: Env,
}

impl KeptSideExec {
    /// The join with this operator as its first input, where that has dictionaries, is looked at before the join begins or might be read twice.
    pub(super) fn below(join: Arc<dyn ExecutionPlan>, env: &Arc<QueryEnv>) -> DfResult<Arc<dyn ExecutionPlan>> {
        let is_coded = join.children().first().is_some_and(|kept| has_dictionaries(&kept.schema()));
        if !is_coded && !is_wide(&join) && !join.is::<NestedLoopJoinExec>() {
            return Ok(join);
        }
        over(join, 0, |input| Arc::new(KeptSideExec { input, env: Env(Arc::clone(env)) }))
    }
}

impl DisplayAs for KeptSideExec {
    fn fmt_as(&self, _: DisplayFormatType, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("KeptSide")
    }
}

impl ExecutionPlan for KeptSideExec {
    over_one_input!("KeptSideExec", |own, input| KeptSideExec { input, env: own.env.clone() });
    fn properties(&self) -> &Arc<PlanProperties> {
        self.input.properties()
    }
    fn execute(&self, partition: usize, context: Arc<TaskContext>) -> DfResult<SendableRecordBatchStream> {
        let all = whole(self.input.execute(partition, context)?, Arc::clone(&self.env.0));
        Ok(Box::pin(RecordBatchStreamAdapter::new(self.schema(), stream::once(all))))
    }
}

/// All rows as one batch, which is for the caller to count.
pub(super) async fn whole(mut input: SendableRecordBatchStream, env: Arc<QueryEnv>) -> DfResult<RecordBatch> {
    let mut all = Gathered::new(&env);
    while let Some(batch) = input.try_next().await.map_err(|e| to_df(from_df(e)))? {
        all.push(batch)?;
    }
    let (schema, rows) = (input.schema(), all.rows);
    let mut held = all.slice(0..rows);
    concatenated_batches(&schema, &held.by_ref().collect::<Vec<RecordBatch>>()).map_err(to_df)
}
