//! A sort whose batches are as long as its rows allow.
//!
//! DataFusion's sort spills, reads back and merges batches of the query's number of rows, each with a copy of its texts. Types do not
//! tell how wide texts are, so the first rows are looked at before the sort begins. Nor may batches be shorter than they have to: for
//! each that it gives out the sort goes through all that it was given.

use super::QueryEnv;
use super::begun::{BYTES, Begun, row_bytes, rows_within, with_batch_rows};
use super::guard::over;
use super::node::{Env, over_one_input};
use super::own::{OwnExec, owned};
use crate::plan::udf::to_df;
use arrow::array::RecordBatch;
use arrow::compute::concat_batches;
use datafusion::common::Result as DfResult;
use datafusion::execution::TaskContext;
use datafusion::execution::runtime_env::RuntimeEnv;
use datafusion::physical_expr::LexOrdering;
use datafusion::physical_plan::sorts::sort::SortExec;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use datafusion::physical_plan::{
    DisplayAs, DisplayFormatType, ExecutionPlan, PlanProperties, SendableRecordBatchStream,
};
use futures::{Stream, StreamExt, TryStreamExt, stream};
use olly_types::batch::held_bytes;
use std::sync::Arc;

/// Batches that are made longer take one part in so many of what is looked at: later rows may be wider.
const RUNS: u64 = 4;
/// Narrow rows that a batch may have whatever `max_block_size` says: the sort counts the texts of a run whole for each batch that it
/// cuts from it.
const NARROW_ROWS: usize = 8192;
/// One part in so many of the query's memory is for merging spilled files: less than sorts have, as later rows may be wider.
const MERGE_SHARE: u64 = 3;
/// What DataFusion reserves for a file that it merges: two batches that are read ahead, each with its keys.
const BATCHES_A_FILE: u64 = 4;
/// Little memory makes batches no smaller than the runs that DataFusion puts together, for the reason of [`NARROW_ROWS`].
const LEAST_BATCH_BYTES: u64 = 1 << 20;

#[derive(Debug)]
pub(super) struct WideSortExec {
    sort: Arc<SortExec>,
    input: Arc<dyn ExecutionPlan>,
    env: Env,
}

impl WideSortExec {
    /// Sorts each partition of `input`.
    pub(super) fn of(
        order: &LexOrdering,
        input: Arc<dyn ExecutionPlan>,
        env: &Arc<QueryEnv>,
    ) -> Arc<dyn ExecutionPlan> {
        Arc::new(WideSortExec::over(order, input, env))
    }

    fn over(order: &LexOrdering, input: Arc<dyn ExecutionPlan>, env: &Arc<QueryEnv>) -> WideSortExec {
        let several = input.properties().output_partitioning().partition_count() > 1;
        let sort = SortExec::new(order.clone(), Arc::clone(&input)).with_preserve_partitioning(several);
        WideSortExec { sort: Arc::new(sort), input, env: Env(Arc::clone(env)) }
    }
}

impl DisplayAs for WideSortExec {
    fn fmt_as(&self, format: DisplayFormatType, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.sort.fmt_as(format, f)
    }
}

impl ExecutionPlan for WideSortExec {
    over_one_input!("SortExec", |own, input| WideSortExec::over(own.sort.expr(), input, &own.env.0), |_| false);
    fn properties(&self) -> &Arc<PlanProperties> {
        self.sort.properties()
    }
    fn execute(&self, partition: usize, context: Arc<TaskContext>) -> DfResult<SendableRecordBatchStream> {
        let mut rows = self.input.execute(partition, Arc::clone(&context))?;
        let (sort, begun, env) = (Arc::clone(&self.sort), Begun::of(&self.input), self.env.clone());
        let partitions = self.properties().output_partitioning().partition_count().max(1) as u64;
        let merge_bytes = self.env.0.memory.limit() / MERGE_SHARE / partitions;
        // Two files of such batches can be merged.
        let batch_bytes = (merge_bytes / BATCHES_A_FILE / 2).clamp(LEAST_BATCH_BYTES, BYTES);
        let sorted = stream::once(async move {
            let (mut first, mut held, mut has_ended) = (Vec::new(), env.0.memory.empty(), false);
            // The sorts of other partitions may have begun, and need the memory.
            let most = BYTES.min(env.0.memory.limit() / (8 * partitions).max(32));
            while held.bytes() < most && !has_ended {
                let next = rows.try_next().await?.map(owned).transpose()?;
                has_ended = next.is_none();
                let bytes = next.iter().flat_map(RecordBatch::columns).map(held_bytes).sum();
                first.extend(next);
                // Where memory is short the sort begins: it can spill.
                if held.grow(bytes).is_err() {
                    break;
                }
            }
            let run_bytes = most / RUNS;
            let row_bytes = row_bytes(&first);
            let batch_rows = fitting(&context, row_bytes, run_bytes, &env.0).min(rows_within(batch_bytes, row_bytes));
            let mut context = with_batch_rows(context, batch_rows);
            if !has_ended {
                let file_bytes = BATCHES_A_FILE * row_bytes.max(1) * batch_rows as u64;
                context = with_fan_in(&context, (merge_bytes / file_bytes).max(2) as usize, &env.0)?;
            }
            let first = stream::iter(first).map(Ok);
            let all = if has_ended { first.boxed() } else { in_runs(first.chain(rows), batch_rows, run_bytes).boxed() };
            begun.hand_over(partition, all);
            over(sort, 0, |_| OwnExec::below_sort(begun, &env.0))?.execute(partition, context)
        });
        let block_rows = super::source::batch_rows(&self.env.0);
        let sorted = sorted.try_flatten().map(move |batch| match batch? {
            // Its texts stand in the buffers of all rows, which the merge of partitions would count again for each batch.
            batch if partitions > 1 && batch.get_array_memory_size() as u64 > merge_bytes / 4 => owned(batch),
            batch => Ok(batch),
        });
        let blocks = sorted.map_ok(move |batch| slices(batch, block_rows)).try_flatten();
        Ok(Box::pin(RecordBatchStreamAdapter::new(self.schema(), blocks)))
    }
}

/// For a sort that merges no more than so many spilled files at once. By itself it reserves all the memory that there is, which leaves
/// nothing to who takes its rows.
fn with_fan_in(context: &TaskContext, files: usize, env: &QueryEnv) -> DfResult<Arc<TaskContext>> {
    let disk = super::run::disk(env).map_err(to_df)?.with_max_spill_merge_fan_in(files).build()?;
    let runtime = RuntimeEnv { disk_manager: Arc::new(disk), ..RuntimeEnv::clone(&context.runtime_env()) };
    let config = context.session_config().clone();
    Ok(Arc::new(TaskContext::default().with_session_config(config).with_runtime(Arc::new(runtime))))
}

/// A batch in slices of no more than `rows`.
fn slices(batch: RecordBatch, rows: usize) -> impl Stream<Item = DfResult<RecordBatch>> {
    let all = batch.num_rows();
    stream::iter((0..all).step_by(rows).map(move |from| Ok(batch.slice(from, rows.min(all - from)))))
}

/// Rows of a batch. Where the query's batches are short, by its settings or for what its types may hold, as many as take `run_bytes`.
fn fitting(context: &TaskContext, row_bytes: u64, run_bytes: u64, env: &QueryEnv) -> usize {
    let narrow = rows_within(run_bytes, row_bytes).min(super::source::batch_rows(env).max(NARROW_ROWS));
    context.session_config().batch_size().max(narrow)
}

/// The same rows, with batches put together until they have half of `rows` or of `bytes`.
fn in_runs(
    input: impl Stream<Item = DfResult<RecordBatch>> + Unpin,
    rows: usize,
    bytes: u64,
) -> impl Stream<Item = DfResult<RecordBatch>> {
    stream::try_unfold(input.fuse(), move |mut input| async move {
        let (mut run, mut run_rows, mut run_bytes) = (Vec::new(), 0, 0);
        while 2 * run_rows < rows
            && 2 * run_bytes <= bytes
            && let Some(batch) = input.try_next().await?
        {
            run_rows += batch.num_rows();
            run_bytes += batch.columns().iter().map(held_bytes).sum::<u64>();
            run.push(batch);
        }
        let joined = match run.as_slice() {
            [first, _, ..] => Some(concat_batches(first.schema_ref(), &run)?),
            _ => run.pop(),
        };
        Ok(joined.map(|batch| (batch, input)))
    })
}
