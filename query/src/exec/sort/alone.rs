//! The rows that are alone with their key, found without a sort. Most rows of a ReplacingMergeTree are, and FINAL need neither sort nor copy them
//! for a reader that does not see their order.
//!
//! Invariant: a row is taken to be alone only where no other has the hash of its key. Any row may count among the others, and all do where
//! they do not fit into memory.

use super::batches::coalesced;
use super::keys::{BATCH_ROWS, Keys};
use super::{SPILL_SHARE, Sort};
use crate::exec::batch_size::sliced;
use crate::exec::gather::bytes;
use crate::exec::held::shortened;
use crate::exec::node::Batches;
use crate::exec::own::owned;
use crate::exec::{QueryEnv, small};
use crate::expr::CancelToken;
use crate::plan::Plan;
use crate::plan::udf::to_df;
use arrow::array::{BooleanArray, BooleanBufferBuilder, RecordBatch};
use arrow::buffer::BooleanBuffer;
use arrow::compute::filter_record_batch;
use datafusion::common::Result as DfResult;
use datafusion::physical_expr::LexOrdering;
use futures::{StreamExt, TryStreamExt, stream};
use hashbrown::{DefaultHashBuilder, HashMap};

/// Bits for each row, at least, in which hashes are noted at first: one row in thirty finds its bit set by another key.
const BITS_A_ROW: usize = 16;
/// What the search takes for a row at most: its hash, its bits, and an entry for every other one in a table that is growing.
const SEARCH_BYTES: u64 = 56;

/// Whether [`parted`] may be expected to keep all rows of a plan. Where it cannot they are sorted on one thread, and by another plan on all.
pub(in crate::exec) fn may_keep(env: &QueryEnv, rows: &Plan) -> bool {
    const NARROW_ROW_BYTES: u64 = 44;
    let fit = |rows: u64| rows.saturating_mul(NARROW_ROW_BYTES + SEARCH_BYTES) <= env.memory.limit() / SPILL_SHARE;
    small::read(env, rows, false).is_some_and(fit)
}

/// The rows of an input. `others` is to be read first: the memory of both is given back as `alone` goes on.
pub(in crate::exec) struct Parted {
    pub alone: Batches,
    pub others: Batches,
}

/// `sort`: that of the others, by whose memory it goes.
pub(in crate::exec) async fn parted(sort: &Sort, input: Batches, key: &LexOrdering) -> DfResult<Parted> {
    let (keys, hasher) = (Keys::new(key, &sort.schema)?, DefaultHashBuilder::default());
    let own = |batch: DfResult<RecordBatch>| owned(shortened(batch?)?);
    let mut input = coalesced(sliced(input, BATCH_ROWS).map(own).boxed());
    let (mut kept, mut hashes) = (Vec::new(), Vec::new());
    let (mut of_search, mut of_batches, most) = (sort.env.memory.empty(), 0, sort.most_bytes()?);
    while let Some(batch) = input.try_next().await? {
        sort.env.cancel.check().map_err(to_df)?;
        let (rows, size) = (batch.num_rows(), bytes(&batch));
        of_batches += size;
        let held = of_search.resize(of_search.bytes() + SEARCH_BYTES * rows as u64);
        let held = held.and_then(|()| sort.env.memory.reserve(size));
        let all = of_search.bytes() + of_batches;
        let Some(held) = held.ok().filter(|_| all <= most && !sort.is_memory_short(all)) else {
            let first = kept.into_iter().map(|(batch, _held)| batch).chain([batch]).map(Ok);
            return Ok(Parted { alone: stream::empty().boxed(), others: stream::iter(first).chain(input).boxed() });
        };
        hashes.push(keys.compared(&batch)?.hashes(rows, &hasher));
        kept.push((batch, held));
    }
    let are_shared = shared(&hashes, &sort.env.cancel)?;
    let rows_of = |batch: &RecordBatch, rows: BooleanBuffer| Ok(filter_record_batch(batch, &BooleanArray::from(rows))?);
    let others: Vec<_> = kept.iter().map(|(batch, _)| batch.clone()).zip(are_shared.clone()).collect();
    let others = others.into_iter().map(move |(batch, shared)| rows_of(&batch, shared));
    let alone = kept.into_iter().zip(are_shared).map(move |((batch, _held), shared)| rows_of(&batch, !&shared));
    Ok(Parted { alone: stream::iter(alone).boxed(), others: stream::iter(others).boxed() })
}

/// For each batch, which of its hashes are there more than once in all. A table of all would be in no cache, and their bits are.
fn shared(hashes: &[Vec<u64>], cancel: &CancelToken) -> DfResult<Vec<BooleanBuffer>> {
    let unset = |count: usize| {
        let mut bits = BooleanBufferBuilder::new(count);
        bits.append_n(count, false);
        bits
    };
    let count = (BITS_A_ROW * hashes.iter().map(Vec::len).sum::<usize>()).next_power_of_two();
    // Those whose bit was set before, each with the first batch and row that have it.
    let (mut seen, mut suspects) = (unset(count), HashMap::<u64, Option<(u32, u16)>>::new());
    for own in hashes {
        cancel.check().map_err(to_df)?;
        for &hash in own {
            let bit = hash as usize & (count - 1);
            if seen.get_bit(bit) {
                suspects.insert(hash, None);
            }
            seen.set_bit(bit, true);
        }
    }
    let mut shared: Vec<_> = hashes.iter().map(|own| unset(own.len())).collect();
    for (batch, own) in hashes.iter().enumerate() {
        cancel.check().map_err(to_df)?;
        for (row, hash) in own.iter().enumerate() {
            match suspects.get_mut(hash) {
                Some(Some((first, first_row))) => {
                    shared[*first as usize].set_bit(usize::from(*first_row), true);
                    shared[batch].set_bit(row, true);
                }
                Some(first) => *first = Some((batch as u32, row as u16)),
                None => {}
            }
        }
    }
    Ok(shared.iter_mut().map(BooleanBufferBuilder::finish).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hashes_that_have_only_their_bit_in_common_are_not_shared() {
        let hashes = [vec![1, 2, 1 << 40 | 3], vec![], vec![3, 2, 5, 2]];
        let shared = shared(&hashes, &CancelToken::default()).unwrap();
        let rows: Vec<Vec<usize>> = shared.iter().map(|own| own.set_indices().collect()).collect();
        assert_eq!(rows, [vec![1], vec![], vec![1, 3]]);
    }
}
