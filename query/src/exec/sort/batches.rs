//! The batches of a sort: made of rows that were put in order, and cut or put together to a size that suits it.
//!
//! Invariant: no batch that comes from here is empty, and texts stay in the buffers that they came in.

use super::Sort;
use super::keys::{BATCH_ROWS, Pick};
use crate::exec::batch_size::bytes_of;
use crate::exec::held::with_own_elements;
use crate::exec::node::Batches;
use crate::expr::metered;
use crate::plan::udf::to_df;
use arrow::array::{Array, RecordBatch, RecordBatchOptions};
use datafusion::common::{DataFusionError, Result as DfResult};
use futures::{StreamExt, TryStreamExt, stream};
use olly_types::batch::concatenated_batches;
use std::sync::Arc;

/// Rows that are gathered at once however small `max_block_size` is.
const ROWS: usize = 8192;
/// Batches of fewer bytes are put together. A row counts for a byte at least, so a [`Pick`] tells all of theirs apart.
const SMALL: u64 = BATCH_ROWS as u64;

/// The picked rows of some batches, which are copied as they are asked for.
pub(super) fn gathered(sort: &Sort, batches: Vec<RecordBatch>, picks: Vec<Pick>) -> Batches {
    let (env, most_rows, most_bytes) =
        (Arc::clone(&sort.env), sort.env.settings.batch_rows().max(ROWS), sort.batch_bytes());
    let mut given = 0;
    let parts = std::iter::from_fn(move || {
        let (first, others) = picks[given..].split_first()?;
        let mut bytes = u64::from(first.bytes);
        let fit = others.iter().take(most_rows - 1).take_while(|pick| {
            bytes += u64::from(pick.bytes);
            bytes <= most_bytes
        });
        let places: Vec<_> = picks[given..=given + fit.count()].iter().map(|pick| pick.place()).collect();
        given += places.len();
        Some(env.cancel.check().map_err(to_df).and_then(|()| rows_at(&batches, &places)))
    });
    stream::iter(parts).boxed()
}

/// Gives the rows of each batch the order of their picks, which are of all rows. One batch is in the processor's cache meanwhile; to
/// gather rows from anywhere in a run would miss it for each value.
pub(super) fn line_up(sort: &Sort, batches: &mut [RecordBatch], picks: &mut [Pick]) -> DfResult<()> {
    let mut orders: Vec<Vec<u16>> = batches.iter().map(|batch| Vec::with_capacity(batch.num_rows())).collect();
    for pick in picks {
        let order = &mut orders[pick.place().0];
        order.push(std::mem::replace(&mut pick.row, order.len() as u16));
    }
    for (batch, order) in batches.iter_mut().zip(orders) {
        sort.env.cancel.check().map_err(to_df)?;
        let places: Vec<_> = order.into_iter().map(|row| (0, usize::from(row))).collect();
        *batch = rows_at(std::slice::from_ref(batch), &places)?;
    }
    Ok(())
}

/// `places`: of at least one row, each a batch and the row in it.
fn rows_at(batches: &[RecordBatch], places: &[(usize, usize)]) -> DfResult<RecordBatch> {
    let (batch, from) = places[0];
    let is_slice = places.iter().zip(from..).all(|(place, row)| *place == (batch, row));
    let columns = batches[batch].columns().iter().enumerate().map(|(i, column)| {
        if is_slice {
            return with_own_elements(&column.slice(from, places.len()));
        }
        let all: Vec<&dyn Array> = batches.iter().map(|batch| batch.column(i).as_ref()).collect();
        metered::interleave(&all, places)
    });
    let options = RecordBatchOptions::new().with_row_count(Some(places.len()));
    Ok(RecordBatch::try_new_with_options(batches[batch].schema(), columns.collect::<Result<_, _>>()?, &options)?)
}

/// The same rows, with batches that follow each other put together as long as they are [`SMALL`].
pub(super) fn coalesced(input: Batches) -> Batches {
    let together = stream::try_unfold((input.fuse(), None), |(mut input, mut next)| async move {
        let (mut small, mut bytes) = (Vec::new(), 0);
        while bytes < SMALL {
            if next.is_none() {
                next = input.try_next().await?;
            }
            let Some(batch) = &next else { break };
            bytes += bytes_of(batch, 0, batch.num_rows());
            if bytes <= SMALL || small.is_empty() {
                small.extend(next.take());
            }
        }
        let batch = match small.as_slice() {
            [first, _, ..] => Some(concatenated_batches(first.schema_ref(), &small).map_err(to_df)?),
            _ => small.pop(),
        };
        Ok(batch.map(|batch| (batch, (input, next))))
    });
    together.boxed()
}

/// The first rows alone. Nothing is asked for behind them.
pub(super) fn limited(input: Batches, limit: Option<usize>) -> Batches {
    let Some(limit) = limit else { return input };
    let first = stream::try_unfold((input, limit), |(mut input, left)| async move {
        let next = if left > 0 { input.try_next().await? } else { None };
        let Some(batch) = next else { return Ok::<_, DataFusionError>(None) };
        let rows = batch.num_rows().min(left);
        Ok(Some((batch.slice(0, rows), (input, left - rows))))
    });
    first.boxed()
}
