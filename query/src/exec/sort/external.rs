//! The external merge sort of one partition: its rows are put in order run by run, runs are spilled when memory is short, and all are
//! merged at the end.
//!
//! Rows have their dictionaries unpacked meanwhile, or each batch would get those of all (`types/src/batch/gathering.rs`).
//!
//! Invariant: runs stand in the order in which their rows came. To spill asks for no memory, but for rows that are wider than a batch.

use super::Sort;
use super::gather::{coalesced, gathered, sliced};
use super::keys::{BATCH_ROWS, Keyed, in_order};
use super::merge::merged;
use crate::exec::begun::Batches;
use crate::exec::held::{changed, shortened, with_own_elements};
use crate::exec::own::owned;
use crate::exec::spill::READ_BYTES;
use crate::expr::internal;
use crate::plan::udf::to_df;
use arrow::array::{ArrayRef, RecordBatch};
use arrow::datatypes::{DataType, FieldRef, Schema, SchemaRef};
use datafusion::common::Result as DfResult;
use datafusion::execution::TaskContext;
use datafusion::execution::runtime_env::RuntimeEnv;
use datafusion::physical_plan::SpillManager;
use datafusion::physical_plan::metrics::{ExecutionPlanMetricsSet, SpillMetrics};
use futures::{StreamExt, TryStreamExt, stream};
use olly_types::batch::{packed, unpacked, unpacked_type, value_bytes};
use olly_types::budget::Reservation;
use std::sync::Arc;

/// Sorts spill once their query holds one part in so many of its memory: who takes their rows may keep them all once more.
const SPILL_SHARE: u64 = 3;
/// One part in so many is for the partitions of a sort whatever others hold, or its runs would be single batches.
const LEAST_SHARE: u64 = 8;
/// Of [`Keyed::row_bytes`]. A run is put in order without a look at the query's end, and has some two million rows at most.
const RUN_BYTES: u64 = 128 << 20;

/// The rows of `input` in order.
pub(super) fn sorted(sort: &Arc<Sort>, input: Batches, context: &TaskContext) -> DfResult<Batches> {
    let schema = Arc::clone(&sort.schema);
    let plain = |field: &FieldRef| field.as_ref().clone().with_data_type(unpacked_type(field.data_type()));
    let plain = Arc::new(Schema::new(schema.fields().iter().map(plain).collect::<Vec<_>>()));
    let asked = sort.env.settings.u64_or("max_bytes_before_external_sort", 0).map_err(to_df)?;
    let mut sorter = Sorter {
        sort: Arc::clone(sort),
        schema: Arc::clone(&plain),
        runtime: context.runtime_env(),
        most: if asked == 0 { u64::MAX } else { asked / sort.partitions },
        spilled: Vec::new(),
        kept: Vec::new(),
        unsorted: Vec::new(),
        unsorted_bytes: 0,
        held: sort.env.memory.empty(),
    };
    let alone = move |batch: DfResult<RecordBatch>| owned(shortened(recoded(&batch?, &plain, unpacked)?)?);
    let mut input = coalesced(sliced(input, BATCH_ROWS).map(alone).boxed());
    let rows = stream::once(async move {
        while let Some(batch) = input.try_next().await? {
            sorter.add(owned(batch)?).await?;
        }
        // The operators below give their memory back.
        drop(input);
        sorter.finish().await
    });
    Ok(rows.try_flatten().map(move |batch| recoded(&batch?, &schema, packed)).boxed())
}

/// The batch in the carriers of `schema`.
fn recoded(
    batch: &RecordBatch,
    schema: &SchemaRef,
    change: fn(&ArrayRef, &DataType) -> olly_types::Result<ArrayRef>,
) -> DfResult<RecordBatch> {
    changed(batch, schema, |column, to| match column.data_type() == to {
        true => Ok(Arc::clone(column)),
        false => change(&with_own_elements(column).map_err(internal)?, to),
    })
}

/// Sorted rows, in memory or in a file.
struct Run {
    rows: Batches,
    /// Bytes of its largest batch at most.
    widest: u64,
}

impl Run {
    /// What a merge of spilled runs takes for this one.
    fn merge_bytes(&self) -> u64 {
        self.widest + READ_BYTES
    }

    fn merged(sort: &Arc<Sort>, runs: Vec<Run>) -> Run {
        let widest = runs.iter().map(|run| run.widest).max().unwrap_or(0);
        Run { rows: merged(sort, runs.into_iter().map(|run| run.rows).collect()), widest }
    }
}

struct Sorter {
    sort: Arc<Sort>,
    /// Without dictionaries.
    schema: SchemaRef,
    runtime: Arc<RuntimeEnv>,
    /// Its part of `max_bytes_before_external_sort`.
    most: u64,
    spilled: Vec<Run>,
    kept: Vec<Run>,
    /// The rows of the next run, and the sum of their [`Keyed::row_bytes`].
    unsorted: Vec<Keyed>,
    unsorted_bytes: u64,
    /// For the runs that are kept and for the unsorted rows.
    held: Reservation,
}

impl Sorter {
    async fn add(&mut self, batch: RecordBatch) -> DfResult<()> {
        self.sort.env.cancel.check().map_err(to_df)?;
        let keyed = self.sort.keys.of(batch)?;
        // A batch that is refused is there all the same, and is spilled with the others.
        let fits = self.held.grow(keyed.batch.get_array_memory_size() as u64 + keyed.key_bytes).is_ok();
        self.unsorted_bytes += keyed.row_bytes.iter().sum::<u64>();
        self.unsorted.push(keyed);
        if !fits || self.should_spill() {
            self.spill().await?;
        } else if self.unsorted_bytes >= RUN_BYTES {
            self.end_run()?;
            tokio::task::yield_now().await;
        }
        Ok(())
    }

    fn should_spill(&self) -> bool {
        let (memory, own) = (&self.sort.env.memory, self.held.bytes());
        let is_short = memory.used() > memory.limit() / SPILL_SHARE;
        own > self.most || is_short && own > memory.limit() / LEAST_SHARE / self.sort.partitions
    }

    /// Makes a run of the unsorted rows. They stay where they are, and their keys go.
    fn end_run(&mut self) -> DfResult<()> {
        let unsorted = std::mem::take(&mut self.unsorted);
        self.unsorted_bytes = 0;
        let picks = in_order(&unsorted.iter().map(|keyed| (keyed, 0..keyed.batch.num_rows())).collect::<Vec<_>>())?;
        let Some(widest_row) = picks.iter().map(|pick| u64::from(pick.bytes)).max() else { return Ok(()) };
        let freed = unsorted.iter().map(|keyed| keyed.key_bytes).sum::<u64>() - size_of_val(&picks[..]) as u64;
        self.held.force(self.held.bytes().saturating_sub(freed));
        let rows = gathered(&self.sort, unsorted.into_iter().map(|keyed| keyed.batch).collect(), picks);
        self.kept.push(Run { rows, widest: widest_row.max(self.sort.batch_bytes()) });
        Ok(())
    }

    /// Writes all rows that are in memory.
    async fn spill(&mut self) -> DfResult<()> {
        self.end_run()?;
        for run in std::mem::take(&mut self.kept) {
            self.write(run).await?;
        }
        self.held.force(0);
        Ok(())
    }

    /// Adds a run to those that are spilled.
    async fn write(&mut self, mut run: Run) -> DfResult<()> {
        let metrics = SpillMetrics::new(&ExecutionPlanMetricsSet::new(), 0);
        let files = SpillManager::new(Arc::clone(&self.runtime), metrics, Arc::clone(&self.schema));
        let mut file = files.create_in_progress_file("sort")?;
        while let Some(batch) = run.rows.try_next().await? {
            let beyond = batch.columns().iter().map(value_bytes).sum::<u64>().saturating_sub(self.sort.batch_bytes());
            let _copy = self.sort.env.memory.reserve(beyond).map_err(|e| to_df(e.into()))?;
            file.append_batch(&batch)?;
            tokio::task::yield_now().await;
        }
        if let Some(file) = file.finish()? {
            self.spilled.push(Run { rows: files.read_spill_as_stream_unbuffered(file, None)?.boxed(), ..run });
        }
        Ok(())
    }

    /// Merges spilled runs with their neighbours until all can be merged at once. Two always can.
    async fn make_runs_fewer(&mut self) -> DfResult<()> {
        let (room, mut all) = (self.sort.merge_bytes(), self.spilled.iter().map(Run::merge_bytes).sum::<u64>());
        while all > room && self.spilled.len() > 2 {
            let mut rest = std::mem::take(&mut self.spilled).into_iter().peekable();
            while all > room && rest.len() >= 2 {
                let (mut some, mut bytes) = (Vec::new(), 0);
                while let Some(run) = rest.next_if(|run| some.len() < 2 || bytes + run.merge_bytes() <= room) {
                    bytes += run.merge_bytes();
                    some.push(run);
                }
                let run = Run::merged(&self.sort, some);
                all -= bytes - run.merge_bytes();
                self.write(run).await?;
            }
            self.spilled.extend(rest);
        }
        Ok(())
    }

    /// All rows in order. Those in memory are held until the last has been taken.
    async fn finish(mut self) -> DfResult<Batches> {
        if !self.spilled.is_empty() {
            self.spill().await?;
            self.make_runs_fewer().await?;
            return Ok(Run::merged(&self.sort, self.spilled).rows);
        }
        self.end_run()?;
        let held = self.held;
        let rows = Run::merged(&self.sort, self.kept).rows.inspect(move |_| {
            let _held = &held;
        });
        Ok(rows.boxed())
    }
}
