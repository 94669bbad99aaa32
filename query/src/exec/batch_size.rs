//! How large batches are, and how many rows one should have.

use super::node::Batches;
use arrow::array::{AsArray, RecordBatch};
use datafusion::common::Result as DfResult;
use futures::{StreamExt, TryStreamExt, stream};
use olly_types::batch::{fitting_rows, spread_bytes, value_bytes};

/// Bytes of a batch that an operator puts together.
pub(super) const BYTES: u64 = 2 * super::guard::TARGET;

/// Of the rows from `from` on and before `to`, each with a copy of its texts.
pub(super) fn bytes_of(batch: &RecordBatch, from: usize, to: usize) -> u64 {
    batch.columns().iter().map(|column| spread_bytes(column.as_ref(), from, to)).sum::<u64>().max((to - from) as u64)
}

/// Bytes of the average row, with a copy of its texts. Those of a dictionary are not copied for a row.
pub(super) fn row_bytes(batches: &[RecordBatch]) -> u64 {
    let columns = batches.iter().flat_map(RecordBatch::columns);
    let bytes: u64 = columns.filter(|column| column.as_any_dictionary_opt().is_none()).map(value_bytes).sum();
    bytes / batches.iter().map(RecordBatch::num_rows).sum::<usize>().max(1) as u64
}

/// How many such rows take `bytes`; one at least.
pub(super) fn rows_within(bytes: u64, row_bytes: u64) -> usize {
    (bytes / row_bytes.max(1)).max(1) as usize
}

/// The same rows in slices of no more than `rows`, and than [`BYTES`].
pub(super) fn sliced(input: Batches, rows: usize) -> Batches {
    let slices = move |batch: RecordBatch| {
        let mut end = 0;
        stream::iter(std::iter::from_fn(move || {
            let start = end;
            let most = Some(rows.min(batch.num_rows() - start)).filter(|most| *most > 0)?;
            end += fitting_rows(most, BYTES, |from, to| bytes_of(&batch, start + from, start + to));
            Some(DfResult::<_>::Ok(batch.slice(start, end - start)))
        }))
    };
    input.map_ok(slices).try_flatten().boxed()
}
