//! Batches for ROLLUP, CUBE and GROUPING SETS.
//!
//! DataFusion puts each row of a batch into a group of each set, and only then looks at the memory that they took.
//!
//! Invariant: above this operator the rows of a batch have no more than [`MOST`] bytes in all sets together, or it is one row for
//! which these are held of the query's memory.

use super::QueryEnv;
use super::batch_size::{BYTES, bytes_of};
use super::held::shortened;
use super::node::{Env, Operator, over_one_input};
use super::turns::in_turns;
use crate::expr::metered;
use crate::plan::udf::to_df;
use arrow::array::RecordBatch;
use datafusion::common::Result as DfResult;
use datafusion::execution::TaskContext;
use datafusion::physical_expr::utils::collect_columns;
use datafusion::physical_plan::aggregates::PhysicalGroupBy;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use datafusion::physical_plan::{
    DisplayAs, DisplayFormatType, ExecutionPlan, PlanProperties, SendableRecordBatchStream,
};
use futures::{Stream, StreamExt};
use olly_types::batch::fitting_rows;
use olly_types::budget::Reservation;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, ready};

/// Bytes that the groups of one batch may take unasked.
const MOST: u64 = 2 * BYTES;
/// What a group takes beside the values of its row, about.
const GROUP: u64 = 64;

#[derive(Debug)]
pub(super) struct ForSetsExec {
    input: Operator,
    sets: u64,
    /// The columns that the keys are made of.
    keys: Vec<usize>,
    env: Env,
}

impl ForSetsExec {
    pub(super) fn over(input: Operator, groups: &PhysicalGroupBy, env: &Arc<QueryEnv>) -> Operator {
        let keys = groups.expr().iter().flat_map(|(key, _)| collect_columns(key)).map(|c| c.index()).collect();
        Arc::new(ForSetsExec { input, sets: groups.groups().len() as u64, keys, env: Env(Arc::clone(env)) })
    }
}

impl DisplayAs for ForSetsExec {
    fn fmt_as(&self, _: DisplayFormatType, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Rows for {} sets", self.sets)
    }
}

impl ExecutionPlan for ForSetsExec {
    over_one_input!("ForSetsExec", |own, input| {
        ForSetsExec { input, sets: own.sets, keys: own.keys.clone(), env: own.env.clone() }
    });
    fn properties(&self) -> &Arc<PlanProperties> {
        self.input.properties()
    }
    fn execute(&self, partition: usize, context: Arc<TaskContext>) -> DfResult<SendableRecordBatchStream> {
        let (input, env) = (self.input.execute(partition, context)?, Arc::clone(&self.env.0));
        let (schema, held) = (input.schema(), env.memory.empty());
        let parts = Parts { input, sets: self.sets, keys: self.keys.clone(), env, held, rest: None };
        Ok(in_turns(Box::pin(RecordBatchStreamAdapter::new(schema, parts))))
    }
}

struct Parts {
    input: SendableRecordBatchStream,
    sets: u64,
    keys: Vec<usize>,
    env: Arc<QueryEnv>,
    /// For the groups of a wide row that is on its way up.
    held: Reservation,
    /// What is left of a batch.
    rest: Option<RecordBatch>,
}

impl Parts {
    fn part(&mut self, batch: RecordBatch) -> DfResult<RecordBatch> {
        self.env.cancel.check().map_err(to_df)?;
        let (rows, sets) = (batch.num_rows(), self.sets);
        let bytes = |from: usize, to: usize| (bytes_of(&batch, from, to) + GROUP * (to - from) as u64) * sets;
        let n = fitting_rows(rows, MOST, bytes);
        // Other groups get arrays as plain bytes (`func/row_keys.rs`); these have them in the row format.
        metered::check_growth(batch.project(&self.keys)?.slice(0, n).columns(), sets)?;
        if n == 1 {
            self.held.resize(bytes(0, 1).saturating_sub(MOST)).map_err(|e| to_df(e.into()))?;
        }
        if n == rows {
            return Ok(batch);
        }
        self.rest = Some(batch.slice(n, rows - n));
        // Each set goes through the dictionaries of its keys.
        shortened(batch.slice(0, n))
    }
}

impl Stream for Parts {
    type Item = DfResult<RecordBatch>;

    fn poll_next(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        // The aggregation holds its groups by now. Giving back never fails.
        let _ = self.held.resize(0);
        let batch = match self.rest.take() {
            Some(rest) => rest,
            None => match ready!(self.input.poll_next_unpin(cx)) {
                Some(Ok(batch)) => batch,
                other => return Poll::Ready(other),
            },
        };
        Poll::Ready(Some(self.part(batch)))
    }
}
