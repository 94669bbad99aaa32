//! Sorts of all rows, and the merge of sorted partitions: the operators that stand in the place of DataFusion's.
//!
//! Those count the rows of a batch, and a sort brings wide rows together (`docs/decisions/memory.md`). Here `keys.rs` puts some rows in
//! order, `batches.rs` makes batches of them, `external.rs` sorts a partition run by run and spills these, and `merge.rs` merges runs and
//! partitions. `latest.rs` spares FINAL its sort.
//!
//! Invariant: a batch that is made here has one row, or no more than [`Sort::batch_bytes`]. Equal rows keep their order, and those of an
//! earlier partition stand first.

mod batches;
mod external;
mod keys;
mod latest;
mod merge;

pub(super) use keys::words;
pub(super) use latest::{Latest, latest, may_keep};

use super::QueryEnv;
use super::batch_size::sliced;
use super::guard::TARGET;
use super::node::{Batches, Env, Operator, over_one_input, plain_properties};
use super::turns::in_turns;
use crate::plan::udf::to_df;
use arrow::datatypes::SchemaRef;
use datafusion::common::Result as DfResult;
use datafusion::execution::TaskContext;
use datafusion::execution::runtime_env::RuntimeEnv;
use datafusion::physical_expr::LexOrdering;
use datafusion::physical_plan::common::spawn_buffered;
use datafusion::physical_plan::sorts::sort::SortExec;
use datafusion::physical_plan::sorts::sort_preserving_merge::SortPreservingMergeExec;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use datafusion::physical_plan::{
    DisplayAs, DisplayFormatType, ExecutionPlan, ExecutionPlanProperties, PlanProperties, SendableRecordBatchStream,
};
use futures::StreamExt;
use std::ops::RangeInclusive;
use std::sync::Arc;

/// Sorts spill once their query holds one part in so many of its memory: who takes their rows may keep them all once more.
const SPILL_SHARE: u64 = 3;
/// One part in so many is for the partitions of a sort whatever others hold, or its runs would be single batches.
const LEAST_SHARE: u64 = 8;
/// One part in so many of the query's memory is for the batches of spilled runs while they are merged.
const MERGE_SHARE: u64 = 6;
/// The setting that says from how many bytes on ORDER BY and FINAL spill.
pub(super) const SPILLS_FROM: &str = "max_bytes_before_external_sort";
/// Batches are so small that about so many runs can be merged at once.
const FAN_IN: usize = 32;
/// Whatever the memory, for a batch takes time by the number of those that its rows come from.
const BATCH_BYTES: RangeInclusive<u64> = 128 << 10..=TARGET;

/// What the steps of one partition's sort, or of a merge of partitions, have in common.
pub(super) struct Sort {
    schema: SchemaRef,
    keys: keys::Keys,
    /// Of the input: they share the query's memory.
    partitions: u64,
    /// The one that says from how many bytes on it spills.
    setting: &'static str,
    env: Arc<QueryEnv>,
}

impl Sort {
    /// For the rows of `input`.
    pub(super) fn of(input: &Operator, order: &LexOrdering, env: &Arc<QueryEnv>) -> DfResult<Arc<Sort>> {
        let partitions = input.output_partitioning().partition_count().max(1) as u64;
        Sort::new(input.schema(), order, partitions, SPILLS_FROM, env)
    }

    pub(super) fn new(
        schema: SchemaRef,
        order: &LexOrdering,
        partitions: u64,
        setting: &'static str,
        env: &Arc<QueryEnv>,
    ) -> DfResult<Arc<Sort>> {
        Ok(Arc::new(Sort { keys: keys::Keys::new(order, &schema)?, schema, partitions, setting, env: Arc::clone(env) }))
    }

    /// One partition's rows in order; no more than `limit`.
    pub(super) fn sorted(
        self: Arc<Self>,
        rows: Batches,
        limit: Option<usize>,
        runtime: Arc<RuntimeEnv>,
    ) -> DfResult<SendableRecordBatchStream> {
        Ok(self.blocks(batches::limited(external::sorted(&self, rows, runtime)?, limit)))
    }

    /// Its rows as they go up.
    pub(super) fn blocks(&self, rows: Batches) -> SendableRecordBatchStream {
        let blocks = sliced(rows, self.env.settings.batch_rows());
        in_turns(Box::pin(RecordBatchStreamAdapter::new(Arc::clone(&self.schema), blocks)))
    }

    /// A partition's part of what [`Sort::setting`] says.
    fn most_bytes(&self) -> DfResult<u64> {
        let asked = self.env.settings.u64_or(self.setting, 0).map_err(to_df)?;
        Ok(if asked == 0 { u64::MAX } else { asked / self.partitions })
    }

    /// Whether a partition that holds so many bytes must make room.
    fn is_memory_short(&self, held: u64) -> bool {
        let memory = &self.env.memory;
        memory.used() > memory.limit() / SPILL_SHARE && held > memory.limit() / LEAST_SHARE / self.partitions
    }

    /// Bytes in which a partition merges what it has spilled.
    fn merge_bytes(&self) -> u64 {
        self.env.memory.limit() / MERGE_SHARE / self.partitions
    }

    /// What a batch may take in a merge: with its keys, and a copy of its texts for each row.
    fn batch_bytes(&self) -> u64 {
        (self.merge_bytes() / FAN_IN as u64).clamp(*BATCH_BYTES.start(), *BATCH_BYTES.end())
    }
}

#[derive(Clone, Copy, Debug)]
enum Step {
    /// Of each partition by itself.
    Sort,
    /// Of sorted partitions into one.
    Merge,
}

#[derive(Clone, Debug)]
pub(super) struct OrderExec {
    pub(super) input: Operator,
    step: Step,
    pub(super) order: LexOrdering,
    limit: Option<usize>,
    properties: Arc<PlanProperties>,
    env: Env,
}

impl OrderExec {
    /// A sort of each partition, for a plan that no rule will see: it tells nothing of the order of its rows, which DataFusion's sort
    /// is long to find out.
    pub(super) fn new(input: Operator, order: LexOrdering, limit: Option<usize>, env: &Arc<QueryEnv>) -> OrderExec {
        let properties = plain_properties(input.schema(), &input);
        OrderExec { input, step: Step::Sort, order, limit, properties, env: Env(Arc::clone(env)) }
    }

    /// The same as a sort of DataFusion's.
    pub(super) fn sort(sort: &SortExec, env: &Arc<QueryEnv>) -> OrderExec {
        OrderExec::replacing(sort, Step::Sort, sort.input(), sort.expr(), env)
    }

    /// In the place of a merge.
    pub(super) fn merge(merge: &SortPreservingMergeExec, env: &Arc<QueryEnv>) -> Operator {
        Arc::new(OrderExec::replacing(merge, Step::Merge, merge.input(), merge.expr(), env))
    }

    /// Of a sort without a limit: rows that come in order are not sorted again.
    pub(super) fn where_needed(&self) -> DfResult<Operator> {
        if self.input.equivalence_properties().ordering_satisfy(self.order.clone())? {
            return Ok(Arc::clone(&self.input));
        }
        Ok(Arc::new(self.clone()))
    }

    fn replacing(
        theirs: &dyn ExecutionPlan,
        step: Step,
        input: &Operator,
        order: &LexOrdering,
        env: &Arc<QueryEnv>,
    ) -> OrderExec {
        let (input, properties, env) = (Arc::clone(input), Arc::clone(theirs.properties()), Env(Arc::clone(env)));
        OrderExec { input, step, order: order.clone(), limit: theirs.fetch(), properties, env }
    }
}

impl DisplayAs for OrderExec {
    fn fmt_as(&self, _: DisplayFormatType, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{:?} by [{}]", self.step, self.order)?;
        self.limit.map_or(Ok(()), |rows| write!(f, ", the first {rows} rows"))
    }
}

impl ExecutionPlan for OrderExec {
    over_one_input!("OrderExec", |own, input| OrderExec { input, ..own.clone() }, |_| false);
    fn properties(&self) -> &Arc<PlanProperties> {
        &self.properties
    }
    fn fetch(&self) -> Option<usize> {
        self.limit
    }
    fn execute(&self, partition: usize, context: Arc<TaskContext>) -> DfResult<SendableRecordBatchStream> {
        let sort = Sort::of(&self.input, &self.order, &self.env.0)?;
        let rows = |partition| self.input.execute(partition, Arc::clone(&context));
        match self.step {
            Step::Sort => sort.sorted(rows(partition)?.boxed(), self.limit, context.runtime_env()),
            Step::Merge if sort.partitions == 1 => Ok(sort.blocks(batches::limited(rows(0)?.boxed(), self.limit))),
            Step::Merge => {
                // Each in a task of its own, a batch ahead.
                let started = |n| Ok(sliced(spawn_buffered(rows(n)?, 1).boxed(), keys::BATCH_ROWS));
                let all = (0..sort.partitions as usize).map(started).collect::<DfResult<_>>()?;
                Ok(sort.blocks(batches::coalesced(batches::limited(merge::merged(&sort, all), self.limit))))
            }
        }
    }
}
