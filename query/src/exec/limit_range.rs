//! `LIMIT [n] AFTER … [ALL] UNTIL …`: ranges of the rows in the order in which they come, which conditions open and close.

use super::QueryEnv;
use super::node::only;
use super::rows::RowOperator;
use crate::plan::udf::to_df;
use arrow::array::{AsArray, BooleanArray, RecordBatch};
use arrow::buffer::BooleanBuffer;
use arrow::datatypes::UInt8Type;
use datafusion::common::{DataFusionError, Result as DfResult};
use datafusion::physical_plan::SendableRecordBatchStream;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use futures::{Stream, StreamExt};
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, ready};

/// Its keys are two columns of UInt8: whether a row opens a range, and whether it closes one.
#[derive(Debug)]
pub struct LimitRange {
    /// Rows of a range at most.
    pub most: usize,
    /// Each row that may open a range does so, not only the first.
    pub all: bool,
    /// The rows behind the last one are read too: somebody counts them.
    pub to_end: bool,
}

impl RowOperator for LimitRange {
    fn name(&self) -> &'static str {
        super::limit::NAME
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
        let input = only(inputs, "LIMIT")?;
        let schema = input.schema();
        let Some(&[opens, closes]) = keys.first().map(Vec::as_slice) else { return Err(no_conditions()) };
        let may_open = self.most > 0;
        let ranges = Ranges { input, limit: self, opens, closes, may_open, left: 0, env: Arc::clone(env) };
        Ok(Box::pin(RecordBatchStreamAdapter::new(schema, ranges)))
    }
}

fn no_conditions() -> DataFusionError {
    DataFusionError::Internal("LIMIT of a range without its conditions".into())
}

fn flags(batch: &RecordBatch, place: usize) -> DfResult<&[u8]> {
    let column = batch.columns().get(place).and_then(|c| c.as_primitive_opt::<UInt8Type>());
    Ok(&column.ok_or_else(no_conditions)?.values()[..])
}

struct Ranges {
    input: SendableRecordBatchStream,
    limit: Arc<LimitRange>,
    /// The places of the conditions.
    opens: usize,
    closes: usize,
    may_open: bool,
    /// Rows that the open range may still take.
    left: usize,
    env: Arc<QueryEnv>,
}

impl Ranges {
    /// What is taken of a batch.
    fn part(&mut self, batch: &RecordBatch) -> DfResult<RecordBatch> {
        let rows = flags(batch, self.opens)?.iter().zip(flags(batch, self.closes)?);
        let taken = rows.map(|(opens, closes)| {
            if *opens != 0 && self.may_open {
                self.left = self.limit.most;
                self.may_open = self.limit.all;
            }
            let is_taken = self.left > 0 && *closes == 0;
            self.left = if is_taken { self.left - 1 } else { 0 };
            is_taken
        });
        let keep: BooleanBuffer = taken.collect();
        Ok(arrow::compute::filter_record_batch(batch, &BooleanArray::new(keep, None))?)
    }
}

impl Stream for Ranges {
    type Item = DfResult<RecordBatch>;

    fn poll_next(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        loop {
            if !self.may_open && self.left == 0 && !self.limit.to_end {
                return Poll::Ready(None);
            }
            let Some(batch) = ready!(self.input.poll_next_unpin(cx)).transpose()? else { return Poll::Ready(None) };
            self.env.cancel.check().map_err(to_df)?;
            let part = self.part(&batch)?;
            if part.num_rows() > 0 {
                return Poll::Ready(Some(Ok(part)));
            }
        }
    }
}
