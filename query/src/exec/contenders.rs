//! `ORDER BY … LIMIT n BY keys`: rows that have `n` of their key before them are left out ahead of the sort. Of "the last point of each
//! series" it then gets a row for each series and batch, and not all.
//!
//! Invariant: only rows go that the limit would drop whichever way the sort orders equal ones. So it is always right to let a row
//! pass, and all pass from the moment on at which looking at them costs too much or gains too little.

use super::QueryEnv;
use super::gather::Keys;
use super::guard::TARGET;
use super::key_numbers::Groups;
use super::node::only;
use super::rows::RowOperator;
use arrow::array::{BooleanArray, RecordBatch};
use arrow::compute::{SortOptions, filter_record_batch};
use datafusion::common::{DataFusionError, Result as DfResult};
use datafusion::physical_plan::SendableRecordBatchStream;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use futures::StreamExt;
use olly_types::batch::spread_bytes;
use std::collections::BinaryHeap;
use std::sync::Arc;

/// Rows of which a quarter must have been left out for it to go on.
const TRIAL: usize = 1 << 18;
/// It keeps one part in so many of the query's memory at most: unlike the sort it cannot spill.
const SHARE: u64 = 16;
/// Bytes that a kept sort key takes beside its own, with its share of a heap.
const PER_KEY: usize = 96;

/// The node names the keys of LIMIT BY, and behind them those of the sort.
#[derive(Debug)]
pub struct Contenders {
    /// Rows of a key that the limit skips or takes; not 0.
    pub most: usize,
    /// Of each key of the sort.
    pub order: Vec<SortOptions>,
}

impl RowOperator for Contenders {
    fn name(&self) -> &'static str {
        "ContendersExec"
    }
    fn prunable(&self) -> bool {
        true
    }
    fn run(
        self: Arc<Self>,
        inputs: Vec<SendableRecordBatchStream>,
        keys: &[Vec<usize>],
        env: &Arc<QueryEnv>,
    ) -> DfResult<SendableRecordBatchStream> {
        let (input, places) = (only(inputs, "LIMIT BY")?, keys.first().cloned().unwrap_or_default());
        let schema = input.schema();
        let Some((by, order)) = places.len().checked_sub(self.order.len()).map(|n| places.split_at(n)) else {
            return Err(DataFusionError::Internal("a sort without its keys".into()));
        };
        let mut leaders = Some(Leaders {
            groups: Groups::new(&schema, by.to_vec(), env)?,
            order: Keys::ordered(&schema, order.to_vec(), &self.order)?,
            first: Vec::new(),
            most: self.most,
            room: env.memory.limit() / SHARE,
            seen: 0,
            passed: 0,
        });
        let rows = input.map(move |batch| {
            let batch = batch?;
            let Some(own) = leaders.as_mut().filter(|_| are_narrow(&batch, &places)) else { return Ok(batch) };
            // It fails for lack of memory, which the sort may do without.
            let stay = own.contenders(&batch).ok();
            if stay.is_none() || !own.pays() {
                leaders = None;
            }
            match stay {
                Some(stay) => Ok(filter_record_batch(&batch, &stay)?),
                None => Ok(batch),
            }
        });
        // What it keeps is given back with the last row, before the sort merges what it has spilled.
        let rows = futures::stream::unfold(rows, |mut rows| async { rows.next().await.map(|batch| (batch, rows)) });
        Ok(Box::pin(RecordBatchStreamAdapter::new(schema, rows.fuse())))
    }
}

/// Whether these columns may be copied for each row of a batch without asking for the memory.
fn are_narrow(batch: &RecordBatch, places: &[usize]) -> bool {
    places.iter().map(|i| spread_bytes(batch.column(*i).as_ref(), 0, batch.num_rows())).sum::<u64>() <= 2 * TARGET
}

/// The first rows of each key so far.
struct Leaders {
    groups: Groups,
    order: Keys,
    /// For each group the sort keys of its first `most` rows, the last of them on top.
    first: Vec<BinaryHeap<Vec<u8>>>,
    most: usize,
    /// Bytes that it may keep.
    room: u64,
    /// Rows since the last trial, and those of them that were not left out.
    seen: usize,
    passed: usize,
}

impl Leaders {
    /// Which rows of a batch are among the first so far, or equal to the last of those. The whole batch is noted before: rows come by
    /// their time, and each is later than all before it.
    fn contenders(&mut self, batch: &RecordBatch) -> DfResult<BooleanArray> {
        let (groups, rows) = (self.groups.of(batch)?, self.order.of(batch)?);
        self.first.resize_with(self.groups.count(), BinaryHeap::new);
        let mut more = 0;
        for (group, row) in groups.iter().zip(&rows) {
            let (first, row) = (&mut self.first[*group], row.data());
            if first.len() < self.most {
                more += row.len() + PER_KEY;
                first.push(row.to_vec());
            } else if let Some(mut last) = first.peek_mut()
                && row < last.as_slice()
            {
                let before = last.capacity();
                last.clear();
                last.extend_from_slice(row);
                more += last.capacity() - before;
            }
        }
        self.groups.hold(more as u64)?;
        let stays = |(group, row): (&usize, arrow::row::Row<'_>)| {
            self.first[*group].peek().is_none_or(|last| row.data() <= last.as_slice())
        };
        let stay = BooleanArray::from(groups.iter().zip(&rows).map(stays).collect::<Vec<bool>>());
        self.seen += groups.len();
        self.passed += stay.true_count();
        Ok(stay)
    }

    /// Whether to look at further rows.
    fn pays(&mut self) -> bool {
        let is_over = self.seen >= TRIAL;
        let gains = !is_over || self.passed <= self.seen / 4 * 3;
        if is_over {
            (self.seen, self.passed) = (0, 0);
        }
        gains && self.groups.bytes() <= self.room
    }
}
