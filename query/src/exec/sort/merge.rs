//! The merge of sorted runs, a batch at a time.
//!
//! Of the batches at hand, one ends first. All rows up to its last are at hand too, so they are put in order as those of a run are; then
//! its run is asked for the next batch.
//!
//! Invariant: one batch of each run is held of the query's memory. Of equal rows those of the earlier run stand first.

use super::batches::gathered;
use super::keys::{Keyed, in_order};
use super::{FAN_IN, Sort};
use crate::exec::held::held_bytes;
use crate::exec::node::Batches;
use crate::plan::udf::to_df;
use datafusion::common::Result as DfResult;
use futures::future::try_join_all;
use futures::{StreamExt, TryStreamExt, stream};
use olly_types::budget::Reservation;
use std::ops::Range;
use std::sync::Arc;

/// The rows of all runs in order. No batch of these is empty.
pub(super) fn merged(sort: &Arc<Sort>, mut runs: Vec<Batches>) -> Batches {
    // Each batch is compared with those of all other runs, and may have a single row.
    while runs.len() > FAN_IN {
        let (groups, mut rest) = (runs.len().div_ceil(FAN_IN), runs.into_iter());
        runs = (0..groups).map(|_| merged(sort, rest.by_ref().take(FAN_IN).collect())).collect();
    }
    if runs.len() <= 1 {
        return runs.pop().unwrap_or_else(|| stream::empty().boxed());
    }
    let sort = Arc::clone(sort);
    let steps = async move {
        // Side by side: the error of one partition does not wait for the sort of another.
        let cursors = try_join_all(runs.into_iter().map(|run| Cursor::next_of(run, &sort))).await?;
        let merge = Merge { cursors: cursors.into_iter().flatten().collect(), sort };
        DfResult::<_>::Ok(stream::try_unfold(merge, Merge::step).try_flatten())
    };
    stream::once(steps).try_flatten().boxed()
}

/// A run with its batch at hand.
struct Cursor {
    run: Batches,
    keyed: Keyed,
    /// The rows of the batch that have not been given out.
    left: Range<usize>,
    _held: Reservation,
}

impl Cursor {
    async fn next_of(mut run: Batches, sort: &Sort) -> DfResult<Option<Cursor>> {
        let Some(batch) = run.try_next().await? else { return Ok(None) };
        let (left, bytes) = (0..batch.num_rows(), batch.columns().iter().map(held_bytes).sum::<u64>());
        let keyed = sort.keys.of(batch)?;
        let held = sort.env.memory.reserve(bytes + keyed.key_bytes).map_err(|e| to_df(e.into()))?;
        Ok(Some(Cursor { run, keyed, left, _held: held }))
    }

    fn last(&self) -> usize {
        self.left.end - 1
    }

    /// The end of its rows that stand before the last of `other`; `with_equal`: or are equal to it.
    fn end_before(&self, other: &Cursor, with_equal: bool) -> usize {
        let Range { mut start, mut end } = self.left;
        while start < end {
            let middle = start.midpoint(end);
            let order = self.keyed.compare(middle, &other.keyed, other.last());
            (start, end) =
                if order.is_lt() || with_equal && order.is_eq() { (middle + 1, end) } else { (start, middle) };
        }
        start
    }
}

struct Merge {
    cursors: Vec<Cursor>,
    sort: Arc<Sort>,
}

impl Merge {
    /// The rows up to the next end of a batch. Each step spends that one batch.
    async fn step(mut self) -> DfResult<Option<(Batches, Merge)>> {
        let spent = self.cursors.iter().position(|cursor| cursor.left.is_empty());
        if let Some(spent) = spent {
            let run = self.cursors.remove(spent).run;
            if let Some(next) = Cursor::next_of(run, &self.sort).await? {
                self.cursors.insert(spent, next);
            }
        }
        let numbered = || self.cursors.iter().enumerate();
        let first = numbered().min_by(|(_, a), (_, b)| a.keyed.compare(a.last(), &b.keyed, b.last()));
        let Some((nth, first)) = first else { return Ok(None) };
        let end = |(n, own): (usize, &Cursor)| if n == nth { own.left.end } else { own.end_before(first, n < nth) };
        let ends: Vec<usize> = numbered().map(end).collect();
        let mut rows = Vec::new();
        for (cursor, end) in self.cursors.iter_mut().zip(ends).filter(|(cursor, end)| cursor.left.start < *end) {
            let start = std::mem::replace(&mut cursor.left.start, end);
            rows.push((&cursor.keyed, start..end));
        }
        let batches = rows.iter().map(|(keyed, _)| keyed.batch.clone()).collect();
        let sorted = gathered(&self.sort, batches, in_order(&rows, &self.sort.env.cancel)?);
        Ok(Some((sorted, self)))
    }
}
