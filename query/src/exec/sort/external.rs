//! The external merge sort of one partition: its rows are put in order run by run, runs are spilled when memory is short, and all are
//! merged at the end.
//!
//! Rows have their dictionaries unpacked meanwhile, or each batch would get those of all (`types/src/batch/gathering.rs`).
//!
//! Invariant: runs stand in the order in which their rows came. To write those in memory asks for no more of it, but for rows that are wider than a batch.

use super::Sort;
use super::batches::{coalesced, gathered, line_up};
use super::keys::{BATCH_ROWS, Keyed, in_order};
use super::merge::merged;
use crate::exec::batch_size::sliced;
use crate::exec::held::{changed, shortened, with_own_elements};
use crate::exec::node::Batches;
use crate::exec::own::owned;
use crate::exec::spill::READ_BYTES;
use crate::expr::{copies, internal};
use crate::plan::udf::to_df;
use arrow::array::{ArrayRef, RecordBatch};
use arrow::datatypes::{DataType, FieldRef, Schema, SchemaRef};
use datafusion::common::config::SpillCompression;
use datafusion::common::utils::memory::RecordBatchMemoryCounter;
use datafusion::common::{DataFusionError, Result as DfResult};
use datafusion::execution::runtime_env::RuntimeEnv;
use datafusion::physical_plan::SpillManager;
use datafusion::physical_plan::metrics::{ExecutionPlanMetricsSet, SpillMetrics};
use futures::{StreamExt, TryStreamExt, stream};
use olly_types::batch::{packed, unpacked, unpacked_type, value_bytes};
use olly_types::budget::Reservation;
use std::sync::Arc;

/// Most of a run, the bytes by [`Keyed::row_bytes`]: its thread does nothing else while it is put in order.
const RUN_ROWS: usize = 2 << 20;
const RUN_BYTES: u64 = 512 << 20;
/// So many spilled runs become one of the next tier. With next to no memory each batch is a run, and files would take all inodes.
const TIER_RUNS: usize = 256;

/// The rows of `input` in order.
pub(super) fn sorted(sort: &Arc<Sort>, input: Batches, runtime: Arc<RuntimeEnv>) -> DfResult<Batches> {
    let schema = Arc::clone(&sort.schema);
    let plain = |field: &FieldRef| field.as_ref().clone().with_data_type(unpacked_type(field.data_type()));
    let plain = Arc::new(Schema::new(schema.fields().iter().map(plain).collect::<Vec<_>>()));
    let mut sorter = Sorter {
        sort: Arc::clone(sort),
        schema: Arc::clone(&plain),
        runtime,
        most: sort.most_bytes()?,
        spilled: Vec::new(),
        kept: Vec::new(),
        unsorted: Unsorted::default(),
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

/// The rows of the next run.
#[derive(Default)]
struct Unsorted {
    batches: Vec<Keyed>,
    /// Counts a buffer once, however many batches share it.
    buffers: RecordBatchMemoryCounter,
    /// Sums over the batches.
    rows: usize,
    row_bytes: u64,
    key_bytes: u64,
}

impl Unsorted {
    /// Answers the bytes that it takes more.
    fn push(&mut self, keyed: Keyed) -> u64 {
        // Once they are in order, rows share nothing but texts.
        let own = keyed.batch.columns().iter().map(|column| copies::whole(column.as_ref())).sum();
        let more = self.buffers.count_batch(&keyed.batch).max(own) as u64 + keyed.key_bytes;
        self.rows += keyed.batch.num_rows();
        self.row_bytes += keyed.row_bytes.iter().sum::<u64>();
        self.key_bytes += keyed.key_bytes;
        self.batches.push(keyed);
        more
    }
}

struct Sorter {
    sort: Arc<Sort>,
    /// Without dictionaries.
    schema: SchemaRef,
    runtime: Arc<RuntimeEnv>,
    /// See [`Sort::most_bytes`].
    most: u64,
    /// By tiers, of which the last has the earliest rows.
    spilled: Vec<Vec<Run>>,
    kept: Vec<Run>,
    unsorted: Unsorted,
    /// For the runs that are kept and for the unsorted rows.
    held: Reservation,
}

impl Sorter {
    async fn add(&mut self, batch: RecordBatch) -> DfResult<()> {
        self.sort.env.cancel.check().map_err(to_df)?;
        let more = self.unsorted.push(self.sort.keys.of(batch)?);
        // A batch that is refused is there all the same, and is spilled with the others.
        if self.held.grow(more).is_err() || self.held.bytes() - self.unsorted.key_bytes > self.most {
            return self.spill().await;
        }
        let is_short = self.sort.is_memory_short(self.held.bytes());
        // Narrow rows take less than it takes to put them in order: to do so makes room.
        if is_short && self.unsorted.key_bytes < self.held.bytes() / 2 {
            return self.spill().await;
        }
        if is_short || self.unsorted.rows >= RUN_ROWS || self.unsorted.row_bytes >= RUN_BYTES {
            self.end_run()?;
            tokio::task::yield_now().await;
        }
        Ok(())
    }

    /// Makes a run of the unsorted rows. Their keys go.
    fn end_run(&mut self) -> DfResult<()> {
        let Unsorted { batches, key_bytes, .. } = std::mem::take(&mut self.unsorted);
        let all: Vec<_> = batches.iter().map(|keyed| (keyed, 0..keyed.batch.num_rows())).collect();
        let mut picks = in_order(&all, &self.sort.env.cancel)?;
        let Some(widest_row) = picks.iter().map(|pick| u64::from(pick.bytes)).max() else { return Ok(()) };
        let mut batches: Vec<RecordBatch> = batches.into_iter().map(|keyed| keyed.batch).collect();
        if batches.len() > 1 {
            line_up(&self.sort, &mut batches, &mut picks)?;
        }
        self.held.force(self.held.bytes().saturating_sub(key_bytes - size_of_val(&picks[..]) as u64));
        self.kept
            .push(Run { rows: gathered(&self.sort, batches, picks), widest: widest_row.max(self.sort.batch_bytes()) });
        Ok(())
    }

    /// Writes all rows that are in memory.
    async fn spill(&mut self) -> DfResult<()> {
        self.end_run()?;
        let mut written = Vec::new();
        for run in std::mem::take(&mut self.kept) {
            written.push(self.written(run).await?);
        }
        self.held.force(0);
        for tier in 0..self.spilled.len() {
            self.spilled[tier].append(&mut written);
            if self.spilled[tier].len() < TIER_RUNS {
                return Ok(());
            }
            let full = std::mem::take(&mut self.spilled[tier]);
            let run = self.merged_from_files(full).await?;
            written.push(self.written(run).await?);
        }
        self.spilled.push(written);
        Ok(())
    }

    /// The run in a file.
    async fn written(&mut self, mut run: Run) -> DfResult<Run> {
        let metrics = SpillMetrics::new(&ExecutionPlanMetricsSet::new(), 0);
        // Compressed, as ClickHouse's are: each row gets a copy of the texts that it shares with others.
        let files = SpillManager::new(Arc::clone(&self.runtime), metrics, Arc::clone(&self.schema))
            .with_compression_type(SpillCompression::Lz4Frame);
        let mut file = files.create_in_progress_file("sort")?;
        while let Some(batch) = run.rows.try_next().await? {
            let beyond = batch.columns().iter().map(value_bytes).sum::<u64>().saturating_sub(self.sort.batch_bytes());
            let _copy = self.sort.env.memory.reserve(beyond).map_err(|e| to_df(e.into()))?;
            file.append_batch(&batch)?;
            tokio::task::yield_now().await;
        }
        let file = file.finish()?.ok_or_else(|| DataFusionError::Internal("a run without rows".into()))?;
        Ok(Run { rows: files.read_spill_as_stream_unbuffered(file, None)?.boxed(), ..run })
    }

    /// Spilled runs as one. Neighbours are merged into new files until all can be merged at once. Two always can.
    async fn merged_from_files(&mut self, mut runs: Vec<Run>) -> DfResult<Run> {
        let free = self.sort.env.memory.limit().saturating_sub(self.sort.env.memory.used());
        let room = self.sort.merge_bytes().min(free / 2 / self.sort.partitions);
        let mut all: u64 = runs.iter().map(Run::merge_bytes).sum();
        while all > room && runs.len() > 2 {
            let mut rest = std::mem::take(&mut runs).into_iter().peekable();
            while all > room && rest.len() >= 2 {
                let (mut some, mut bytes) = (Vec::new(), 0);
                while let Some(run) = rest.next_if(|run| some.len() < 2 || bytes + run.merge_bytes() <= room) {
                    bytes += run.merge_bytes();
                    some.push(run);
                }
                let run = Run::merged(&self.sort, some);
                all -= bytes - run.merge_bytes();
                runs.push(self.written(run).await?);
            }
            runs.extend(rest);
        }
        Ok(Run::merged(&self.sort, runs))
    }

    /// All rows in order. Those in memory are held until the last has been taken.
    async fn finish(mut self) -> DfResult<Batches> {
        if !self.spilled.is_empty() {
            self.spill().await?;
            let all = self.spilled.drain(..).rev().flatten().collect();
            return Ok(self.merged_from_files(all).await?.rows);
        }
        self.end_run()?;
        let held = self.held;
        let rows = Run::merged(&self.sort, self.kept).rows.inspect(move |_| {
            let _held = &held;
        });
        Ok(rows.boxed())
    }
}
