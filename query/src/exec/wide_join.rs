//! A join whose batches are as long as its rows allow.
//!
//! DataFusion's hash and nested-loop joins gather their rows until these fill a batch, with a copy of their texts or with all the
//! batches that those came in, and count neither. So the first batch of both sides is looked at before the join begins; that of the kept
//! side has all its rows ([`super::kept_side`]).
//! Invariant: as without this, the kept side has ended, and its operators have let go of their memory, before the other one starts.

use super::batch_size::{BYTES, row_bytes, rows_within};
use super::begun::{Begun, with_batch_rows};
use super::held::held_bytes;
use super::node::{Operator, over_one_input};
use crate::plan::udf::to_df;
use arrow::array::RecordBatch;
use arrow::datatypes::DataType;
use datafusion::common::Result as DfResult;
use datafusion::common::tree_node::Transformed;
use datafusion::execution::TaskContext;
use datafusion::physical_plan::joins::{HashJoinExec, NestedLoopJoinExec};
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use datafusion::physical_plan::{
    DisplayAs, DisplayFormatType, ExecutionPlan, ExecutionPlanProperties, PlanProperties, SendableRecordBatchStream,
};
use futures::future::{BoxFuture, Shared, ready};
use futures::{FutureExt, StreamExt, TryStreamExt, stream};
use olly_types::budget::{Budget, Reservation};
use parking_lot::Mutex;
use std::collections::HashMap;
use std::sync::Arc;

/// The bytes of a row in the first batch of a partition; none where the join need not read on: it fails, or will have no rows.
type Width = Shared<BoxFuture<'static, Option<u64>>>;

#[derive(Debug)]
struct Side {
    input: Operator,
    /// What the join reads in its place.
    rows: Arc<Begun>,
    /// Of each partition that somebody has asked for. All partitions of a join may share one of its kept side.
    widths: Mutex<HashMap<usize, Width>>,
    /// Beside none of its rows the join gives those of the other side.
    may_lack: bool,
}

/// A batch with its memory, until the join takes and counts it.
fn held(batch: RecordBatch, memory: &Arc<Budget>) -> DfResult<(RecordBatch, Reservation)> {
    let held = memory.reserve(batch.columns().iter().map(held_bytes).sum()).map_err(|e| to_df(e.into()))?;
    Ok((batch, held))
}

/// Bytes of a row in the widest stretch of a batch: wide rows often stand together.
fn widest(batch: &RecordBatch) -> u64 {
    const STRETCHES: usize = 128;
    const SHORTEST: usize = 256;
    let (rows, each) = (batch.num_rows(), (batch.num_rows() / STRETCHES).max(SHORTEST));
    (0..rows).step_by(each).map(|from| row_bytes(&[batch.slice(from, each.min(rows - from))])).max().unwrap_or(0)
}

/// Whether it is a hash or nested-loop join that gives texts.
pub(super) fn is_wide(join: &Operator) -> bool {
    (join.is::<HashJoinExec>() || join.is::<NestedLoopJoinExec>())
        && join.schema().flattened_fields().iter().any(|f| *f.data_type() == DataType::BinaryView)
}

impl Side {
    fn of(input: &Operator, may_lack: bool) -> Side {
        Side { input: Arc::clone(input), rows: Begun::of(input), widths: Mutex::default(), may_lack }
    }

    /// Executes what this partition of the join reads; no row is read before the width is awaited. An error among the rows is left
    /// to the join to find.
    fn start(&self, partition: usize, context: &Arc<TaskContext>, memory: &Arc<Budget>) -> DfResult<Width> {
        let partition = if self.input.output_partitioning().partition_count() == 1 { 0 } else { partition };
        let mut widths = self.widths.lock();
        if let Some(width) = widths.get(&partition) {
            return Ok(width.clone());
        }
        self.rows.hand_over(partition, self.input.execute(partition, Arc::clone(context))?.boxed());
        let (side, memory, may_lack) = (Arc::clone(&self.rows), Arc::clone(memory), self.may_lack);
        let look = async move {
            let mut all = side.take(partition).ok()?.try_skip_while(|batch| ready(Ok(batch.num_rows() == 0))).fuse();
            let first = all.next().await.map(|batch| held(batch?, &memory));
            let width = match &first {
                Some(first) => first.as_ref().ok().map(|(batch, _)| widest(batch)),
                None => may_lack.then_some(0),
            };
            side.hand_over(partition, stream::iter(first).map_ok(|(batch, _)| batch).chain(all).boxed());
            width
        };
        Ok(widths.entry(partition).or_insert(look.boxed().shared()).clone())
    }
}

#[derive(Debug)]
pub(super) struct WideJoinExec {
    /// The join, over the [`Side::rows`] of its kept side and of the other one.
    input: Operator,
    sides: Arc<[Side; 2]>,
    memory: Arc<Budget>,
}

impl WideJoinExec {
    /// In the place of a join that [`is_wide`].
    pub(super) fn of(node: Operator, memory: &Arc<Budget>) -> DfResult<Transformed<Operator>> {
        let hashed = node.downcast_ref::<HashJoinExec>();
        let is_outer = hashed.is_some_and(|own| !own.join_type().empty_build_side_produces_empty_result());
        let sides = match node.children()[..] {
            [kept, streamed] if is_wide(&node) => [Side::of(kept, is_outer), Side::of(streamed, false)],
            _ => return Ok(Transformed::no(node)),
        };
        #[allow(deprecated)]
        let input = node.with_new_children(sides.iter().map(|side| Arc::clone(&side.rows) as Operator).collect())?;
        Ok(Transformed::yes(Arc::new(WideJoinExec { input, sides: Arc::new(sides), memory: Arc::clone(memory) })))
    }
}

impl DisplayAs for WideJoinExec {
    fn fmt_as(&self, _: DisplayFormatType, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("WideJoin")
    }
}

impl ExecutionPlan for WideJoinExec {
    over_one_input!("WideJoinExec", |own, input| WideJoinExec {
        input,
        sides: Arc::clone(&own.sides),
        memory: Arc::clone(&own.memory)
    });
    fn properties(&self) -> &Arc<PlanProperties> {
        self.input.properties()
    }
    fn execute(&self, partition: usize, context: Arc<TaskContext>) -> DfResult<SendableRecordBatchStream> {
        let (join, [kept, streamed]) = (Arc::clone(&self.input), &*self.sides);
        let start = |side: &Side| side.start(partition, &context, &self.memory);
        let (kept, streamed) = (start(kept)?, start(streamed)?);
        let joined = stream::once(async move {
            let Some(kept) = kept.await else { return join.execute(partition, context) };
            let pair = kept + streamed.await.unwrap_or(0);
            let rows = rows_within(BYTES, pair).min(context.session_config().batch_size());
            join.execute(partition, with_batch_rows(context, rows))
        });
        Ok(Box::pin(RecordBatchStreamAdapter::new(self.schema(), joined.try_flatten())))
    }
}
