//! LIMIT and OFFSET where DataFusion's will not do: counted from the end, as a part of all rows, WITH TIES, and such that read on
//! when they have all rows that they need, because others count them (WITH TOTALS).

use super::QueryEnv;
use super::gather::{Gathered, Keys};
use super::node::only;
use super::rows::RowOperator;
use crate::plan::cut::{Count, Cut};
use crate::plan::udf::to_df;
use arrow::array::RecordBatch;
use datafusion::common::Result as DfResult;
use datafusion::physical_plan::SendableRecordBatchStream;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use futures::{Stream, StreamExt, TryStreamExt};
use std::ops::Range;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, ready};

#[derive(Debug)]
pub struct Limit {
    pub cut: Cut,
    /// WITH TIES: rows that are equal to the last one in the keys are taken too.
    pub ties: bool,
    pub to_end: bool,
    /// A sort below has kept only the rows that it may take.
    pub over_sort: bool,
}

/// Its name in plans: the rows below it are those before the limit.
pub(super) const NAME: &str = "CutLimitExec";
/// The same where these are the rows below its sort.
pub(super) const NAME_OVER_SORT: &str = "SortedLimitExec";

impl RowOperator for Limit {
    fn name(&self) -> &'static str {
        if self.over_sort { NAME_OVER_SORT } else { NAME }
    }
    fn run(
        self: Arc<Self>,
        inputs: Vec<SendableRecordBatchStream>,
        keys: &[Vec<usize>],
        env: &Arc<QueryEnv>,
    ) -> DfResult<SendableRecordBatchStream> {
        let input = only(inputs, "LIMIT")?;
        let schema = input.schema();
        let places = keys.first().cloned().unwrap_or_default();
        let ties =
            if self.ties { Some(Ties::new(Keys::new(&schema, places.clone())?, places.is_empty())) } else { None };
        let env = Arc::clone(env);
        if let Some((skip, fetch)) = self.cut.ahead() {
            let end = fetch.map_or(usize::MAX, |n| skip.saturating_add(n));
            let rows = if skip < end { skip..end } else { 0..0 };
            let ahead = Ahead { input, rows, ties, seen: 0, to_end: self.to_end, ended: false, env };
            return Ok(Box::pin(RecordBatchStreamAdapter::new(schema, ahead)));
        }
        let cut = self.cut;
        let all = futures::stream::once(async move {
            let (all, rows) = gathered(input, cut, ties.as_ref(), &env).await?;
            Ok::<_, datafusion::common::DataFusionError>(futures::stream::iter(all.slice(rows).map(Ok)))
        });
        Ok(Box::pin(RecordBatchStreamAdapter::new(schema, all.try_flatten())))
    }
}

/// All rows, and which of them are left.
async fn gathered(
    mut input: SendableRecordBatchStream,
    cut: Cut,
    ties: Option<&Ties>,
    env: &QueryEnv,
) -> DfResult<(Gathered, Range<usize>)> {
    let mut all = Gathered::new(env);
    while let Some(batch) = input.next().await {
        env.cancel.check().map_err(to_df)?;
        all.push(batch?)?;
        if let (Some(n), None) = (cut.last(), ties) {
            all.keep_last(n)?;
        }
    }
    let mut rows = cut.of(all.rows);
    if let Some(ties) = ties.filter(|_| !rows.is_empty()) {
        let within = cut.behind_offset(all.rows);
        // Rows are sorted by the keys: those that tie stand together.
        let key = |row: usize| ties.key_at(&all, row);
        if matches!(cut.fetch, Some(Count::Last(_))) {
            let (first, mut low) = (key(rows.start)?, within.start);
            while low < rows.start {
                let middle = low + (rows.start - low) / 2;
                if key(middle)? == first { rows.start = middle } else { low = middle + 1 }
            }
        } else {
            let (last, mut high) = (key(rows.end - 1)?, within.end);
            while rows.end < high {
                let middle = rows.end + (high - rows.end) / 2;
                if key(middle)? == last { rows.end = middle + 1 } else { high = middle }
            }
        }
    }
    Ok((all, rows))
}

/// The keys by which rows tie.
struct Ties {
    keys: Keys,
    /// There is nothing to tell rows by.
    all: bool,
    /// Of the last row that the limit takes.
    last: Option<Box<[u8]>>,
}

impl Ties {
    fn new(keys: Keys, all: bool) -> Ties {
        Ties { keys, all, last: None }
    }

    fn key_at(&self, all: &Gathered, row: usize) -> DfResult<Box<[u8]>> {
        match all.place(row).filter(|_| !self.all) {
            Some((batch, at)) => Ok(self.keys.of(&batch.slice(at, 1))?.row(0).data().into()),
            None => Ok(Box::default()),
        }
    }

    /// The end of the rows that tie with the limit's last one. `end`: of those that the limit takes of a batch, 0 where it ended
    /// with a batch before.
    fn end(&mut self, batch: &RecordBatch, mut end: usize) -> DfResult<usize> {
        if self.all {
            return Ok(batch.num_rows());
        }
        let rows = self.keys.of(batch)?;
        if let Some(last) = end.checked_sub(1) {
            self.last = Some(rows.row(last).data().into());
        }
        while end < batch.num_rows() && self.last.as_deref() == Some(rows.row(end).data()) {
            end += 1;
        }
        Ok(end)
    }
}

/// Numbers of rows that are known from the start.
struct Ahead {
    input: SendableRecordBatchStream,
    /// The rows that the limit takes, without those that tie.
    rows: Range<usize>,
    ties: Option<Ties>,
    seen: usize,
    to_end: bool,
    /// No row is taken any more.
    ended: bool,
    env: Arc<QueryEnv>,
}

impl Ahead {
    /// What is taken of a batch.
    fn part(&mut self, batch: &RecordBatch) -> DfResult<Option<RecordBatch>> {
        let (start, n) = (self.seen, batch.num_rows());
        self.seen = start.saturating_add(n);
        let within = |row: usize| row.clamp(start, self.seen) - start;
        let (from, mut to) = (within(self.rows.start), within(self.rows.end));
        if self.rows.end <= self.seen {
            // The last row is in this batch or was in one before.
            let tied = match &mut self.ties {
                Some(ties) if !self.rows.is_empty() => ties.end(batch, to)?,
                _ => to,
            };
            self.ended = self.ties.is_none() || tied < n || self.rows.is_empty();
            to = tied;
        }
        Ok((from < to).then(|| batch.slice(from, to - from)))
    }
}

impl Stream for Ahead {
    type Item = DfResult<RecordBatch>;

    fn poll_next(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        loop {
            if self.ended && !self.to_end {
                return Poll::Ready(None);
            }
            let Some(batch) = ready!(self.input.poll_next_unpin(cx)).transpose()? else { return Poll::Ready(None) };
            self.env.cancel.check().map_err(to_df)?;
            if self.ended {
                continue;
            }
            if let Some(part) = self.part(&batch)? {
                return Poll::Ready(Some(Ok(part)));
            }
        }
    }
}
