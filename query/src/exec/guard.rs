//! Operators that make more than they read look at the query's end and memory at each batch.
//!
//! Invariant: the batch that is on its way up from a guarded operator is held of the query's memory. Projections, filters, sorts, aggregations and cross joins are
//! replaced by our own (`project`, `filter`, `sort`, `group`, `cross_join`), joins ask before they repeat rows (`join_room`), and what a window or a join keeps stands
//! in buffers of its own (`own`).

use super::QueryEnv;
use super::batch_size::bytes_of;
use super::blocks;
use super::cross_join::ProductExec;
use super::filter::FilterRowsExec;
use super::first_rows::first_rows;
use super::for_sets::ForSetsExec;
use super::group::GroupExec;
use super::held::{compacted, held_bytes, shortened};
use super::join_room::{self, PairMemory};
use super::kept_side::KeptSideExec;
use super::node::{Env, over_one_input};
use super::own::OwnExec;
use super::project::ProjectExec;
use super::sort::OrderExec;
use super::turns::in_turns;
use super::wide_join::WideJoinExec;
use super::window::WindowExec;
use crate::plan::udf::{from_df, to_df};
use arrow::array::{Array, RecordBatch, RecordBatchOptions};
use arrow::datatypes::SchemaRef;
use datafusion::common::Result as DfResult;
use datafusion::common::tree_node::{Transformed, TransformedResult, TreeNode};
use datafusion::execution::TaskContext;
use datafusion::physical_expr::PhysicalExpr;
use datafusion::physical_plan::aggregates::AggregateExec;
use datafusion::physical_plan::filter::FilterExec;
use datafusion::physical_plan::joins::{CrossJoinExec, HashJoinExec, NestedLoopJoinExec};
use datafusion::physical_plan::projection::ProjectionExec;
use datafusion::physical_plan::sorts::sort::SortExec;
use datafusion::physical_plan::sorts::sort_preserving_merge::SortPreservingMergeExec;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use datafusion::physical_plan::{
    DisplayAs, DisplayFormatType, ExecutionPlan, PlanProperties, SendableRecordBatchStream,
};
use futures::{Stream, StreamExt};
use olly_types::Result;
use olly_types::batch::{fitting_rows, used_bytes};
use olly_types::budget::Reservation;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, ready};

/// Names of the operators whose whole output is new, beside DataFusion's projections, filters and aggregations.
const WATCHED: &[&str] = &["FilterRowsExec", "SortMergeJoinExec", "ArrayJoinExec", "MatchJoinExec"];

/// Bytes that an expression should take for the rows it is given at once, intermediate ones included.
pub(super) const TARGET: u64 = 4 << 20;
/// Rows without columns that go up at once.
const FULL_ROWS: usize = 8192;
/// Rows of the first portion, before it is known how wide they become.
const FIRST: usize = 16;

/// The plan with its growing operators watched. Called last: no rule sees the watchers. `batch_rows`: of the query's batches.
pub fn guarded(plan: Arc<dyn ExecutionPlan>, batch_rows: usize, env: &Arc<QueryEnv>) -> Result<Arc<dyn ExecutionPlan>> {
    let guard =
        |input, counts| -> Arc<dyn ExecutionPlan> { Arc::new(GuardExec { input, counts, env: Env(Arc::clone(env)) }) };
    let own = |input| OwnExec::over(input, env);
    plan.transform_up(|node| {
        if let Some(projection) = node.downcast_ref::<ProjectionExec>() {
            return Ok(match ProjectExec::of(projection, env) {
                Some(own) => Transformed::yes(Arc::new(own)),
                None => Transformed::no(node),
            });
        }
        if let Some(filter) = node.downcast_ref::<FilterExec>() {
            return Ok(Transformed::yes(guard(Arc::new(FilterRowsExec::of(filter, env)), Counts::All)));
        }
        let theirs = node.downcast_ref::<SortExec>().map(|sort| OrderExec::sort(sort, env));
        if let Some(sort) = theirs.as_ref().or(node.downcast_ref::<OrderExec>()) {
            return Ok(Transformed::yes(match sort.fetch() {
                Some(rows) => first_rows(sort, rows, env)?,
                None => sort.where_needed()?,
            }));
        }
        if let Some(merge) = node.downcast_ref::<SortPreservingMergeExec>() {
            return Ok(Transformed::yes(OrderExec::merge(merge, env)));
        }
        if node.downcast_ref::<WindowExec>().is_some() {
            return over(node, 0, own).map(Transformed::yes);
        }
        if node.is::<HashJoinExec>() || node.is::<NestedLoopJoinExec>() {
            let (asking, room) = join_room::asking(&node, batch_rows, env)?.unzip();
            let mut join = asking.unwrap_or(node);
            if join_room::is_given_few_rows(&join, room.is_some()) {
                join = over(join, 1, own)?;
            }
            if join.is::<HashJoinExec>() {
                join = over(join, 0, own)?;
            }
            let join = super::join_order::in_places(KeptSideExec::below(join, env)?)?;
            return Ok(Transformed::yes(guard(join, room.map_or(Counts::All, Counts::Asked))));
        }
        if let Some(stage) = node.downcast_ref::<AggregateExec>() {
            return Ok(Transformed::yes(match GroupExec::of(stage, env)? {
                Some(own) if own.needs_guard() => guard(Arc::new(own), Counts::Buffers),
                Some(own) => Arc::new(own),
                None if stage.group_expr().has_grouping_set() => {
                    let groups = stage.group_expr().clone();
                    guard(over(node, 0, |rows| ForSetsExec::over(rows, &groups, env))?, Counts::Buffers)
                }
                None => guard(node, Counts::Buffers),
            }));
        }
        if let Some(join) = node.downcast_ref::<CrossJoinExec>() {
            return Ok(Transformed::yes(guard(ProductExec::of(join, env), Counts::All)));
        }
        if WATCHED.contains(&node.name()) {
            return Ok(Transformed::yes(guard(node, Counts::All)));
        }
        Ok(Transformed::no(node))
    })
    .data()
    // Afterwards: a sort for a LIMIT looks through joins for its scan, and would find none below these operators.
    .and_then(|plan| {
        let both = |node| blocks::where_needed(node, env)?.transform_data(|node| WideJoinExec::of(node, &env.memory));
        plan.transform_up(both).data()
    })
    .map_err(from_df)
}

/// The operator with another one between it and its input `i`.
pub(super) fn over(
    node: Arc<dyn ExecutionPlan>,
    i: usize,
    between: impl FnOnce(Arc<dyn ExecutionPlan>) -> Arc<dyn ExecutionPlan>,
) -> DfResult<Arc<dyn ExecutionPlan>> {
    let mut children: Vec<Arc<dyn ExecutionPlan>> = node.children().into_iter().cloned().collect();
    if let Some(input) = children.get_mut(i) {
        *input = between(Arc::clone(input));
    }
    #[allow(deprecated)]
    node.with_new_children(children)
}

/// What of an operator's batch is its own.
#[derive(Clone, Debug)]
enum Counts {
    All,
    /// All, and the join has asked for some of it beforehand.
    Asked(PairMemory),
    /// All groups become one batch, of which slices go up.
    Buffers,
}

impl Counts {
    fn of(&self, batch: &RecordBatch) -> u64 {
        match self {
            Counts::All | Counts::Asked(_) => batch.columns().iter().map(held_bytes).sum(),
            Counts::Buffers => batch.columns().iter().map(|c| c.get_buffer_memory_size() as u64).sum(),
        }
    }
}

/// How many rows an expression is given at once.
#[derive(Debug)]
pub(super) struct Portion {
    rows: usize,
    /// Batches are not cut: they are the blocks of [`blocks`].
    is_whole: bool,
}

impl Default for Portion {
    fn default() -> Portion {
        Portion { rows: FIRST, is_whole: false }
    }
}

impl Portion {
    /// The portion with which these expressions begin.
    pub(super) fn first_for(exprs: &[Arc<dyn PhysicalExpr>]) -> Portion {
        Portion { is_whole: blocks::depend_on_block(exprs), ..Portion::default() }
    }
    /// Rows of the next portion where `left` are left. A rest that is not much more goes with it: a part is copied out of
    /// its batch.
    pub(super) fn of(&self, left: usize) -> usize {
        if self.is_whole || self.rows > left / 2 { left } else { self.rows }
    }
    pub(super) fn set(&mut self, rows: usize) {
        self.rows = rows.max(1);
    }
    /// `rows` took `bytes`.
    pub(super) fn saw(&mut self, rows: usize, bytes: u64) {
        if rows > 0 {
            let fit = (TARGET as u128 * rows as u128 / u128::from(bytes.max(1))).min(usize::MAX as u128) as usize;
            // Rows to come may be wider than those that came.
            let most = self.rows.max(rows).saturating_mul(8);
            self.set(fit.min(most));
        }
    }
}

/// As many of a batch's rows as have about [`TARGET`] bytes as operators above copy them, and the others: views of the same
/// bytes count each.
pub(super) fn parted(batch: RecordBatch) -> (RecordBatch, Option<RecordBatch>) {
    let (rows, bytes) = (batch.num_rows(), batch.columns().iter().map(used_bytes).sum::<u64>());
    if rows < 2 || bytes <= 2 * TARGET {
        return (batch, None);
    }
    let n = ((TARGET as u128 * rows as u128 / u128::from(bytes)) as usize).clamp(1, rows - 1);
    let n = fitting_rows(n, 4 * TARGET, |from, to| bytes_of(&batch, from, to));
    (batch.slice(0, n), Some(batch.slice(n, rows - n)))
}

#[derive(Debug)]
pub(super) struct GuardExec {
    input: Arc<dyn ExecutionPlan>,
    counts: Counts,
    env: Env,
}

impl DisplayAs for GuardExec {
    fn fmt_as(&self, _: DisplayFormatType, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Guard")
    }
}

impl ExecutionPlan for GuardExec {
    over_one_input!("GuardExec", |own, input| GuardExec { input, counts: own.counts.clone(), env: own.env.clone() });
    fn properties(&self) -> &Arc<PlanProperties> {
        self.input.properties()
    }
    fn execute(&self, partition: usize, context: Arc<TaskContext>) -> DfResult<SendableRecordBatchStream> {
        let input = in_turns(self.input.execute(partition, context)?);
        let env = Arc::clone(&self.env.0);
        let held = env.memory.reserve(0).map_err(|e| to_df(e.into()))?;
        let schema = input.schema();
        let watched = Watched { input, env, held, counts: self.counts.clone(), rest: None, rows: 0, ended: false };
        Ok(Box::pin(RecordBatchStreamAdapter::new(schema, watched)))
    }
}

struct Watched {
    input: SendableRecordBatchStream,
    env: Arc<QueryEnv>,
    /// The batch that is on its way up.
    held: Reservation,
    counts: Counts,
    /// What of a batch is left that goes up in parts.
    rest: Option<RecordBatch>,
    /// Rows without columns that have gathered.
    rows: usize,
    /// The input has ended, and its last rows have gone up.
    ended: bool,
}

impl Watched {
    /// Rows without columns.
    fn counted(&mut self, schema: &SchemaRef, rows: usize) -> DfResult<RecordBatch> {
        let options = RecordBatchOptions::new().with_row_count(Some(rows));
        let batch = RecordBatch::try_new_with_options(Arc::clone(schema), Vec::new(), &options)?;
        self.taken(batch)
    }

    /// Takes a batch from below; what goes up of it.
    fn taken(&mut self, batch: RecordBatch) -> DfResult<RecordBatch> {
        self.env.cancel.check().map_err(to_df)?;
        if let Counts::Asked(room) = &self.counts {
            room.left_by(&batch);
        }
        let batch = shortened(batch)?;
        let bytes = self.counts.of(&batch);
        self.held.resize(bytes).map_err(|e| to_df(e.into()))?;
        if matches!(self.counts, Counts::Buffers) {
            // Slices of one batch of all groups: each alone, or a sort would count the whole for each.
            let own: u64 = batch.columns().iter().map(held_bytes).sum();
            return if own < bytes / 2 { compacted(&batch) } else { Ok(batch) };
        }
        Ok(self.next_part(batch))
    }

    /// What goes up of a batch now.
    fn next_part(&mut self, batch: RecordBatch) -> RecordBatch {
        let (part, rest) = parted(batch);
        self.rest = rest;
        part
    }
}

impl Stream for Watched {
    type Item = DfResult<RecordBatch>;

    fn poll_next(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        if let Some(rest) = self.rest.take() {
            let part = self.env.cancel.check().map_err(to_df).map(|()| self.next_part(rest));
            return Poll::Ready(Some(part));
        }
        loop {
            let next = match std::mem::take(&mut self.ended) {
                true => None,
                false => ready!(self.input.poll_next_unpin(cx)),
            };
            match next {
                // Of tables of which no column is read an operator may make a batch for each of a few rows; who gathers them counts
                // their columns, so many would stand beside all memory.
                Some(Ok(batch)) if batch.num_columns() == 0 && self.rows + batch.num_rows() < FULL_ROWS => {
                    self.rows += batch.num_rows();
                }
                Some(Ok(batch)) if self.rows > 0 => {
                    let rows = std::mem::take(&mut self.rows) + batch.num_rows();
                    return Poll::Ready(Some(self.counted(&batch.schema(), rows)));
                }
                Some(Ok(batch)) => return Poll::Ready(Some(self.taken(batch))),
                None if self.rows > 0 => {
                    self.ended = true;
                    let (rows, schema) = (std::mem::take(&mut self.rows), self.input.schema());
                    return Poll::Ready(Some(self.counted(&schema, rows)));
                }
                ended => {
                    // Giving back never fails.
                    let _ = self.held.resize(0);
                    return Poll::Ready(ended);
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn two_rows_that_did_not_fit_are_tried_one_by_one() {
        let mut portion = Portion::default();
        portion.set(0);
        assert_eq!([1, 2, 3].map(|left| portion.of(left)), [1, 1, 1]);
    }
}
