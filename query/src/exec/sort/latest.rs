//! Of each key the row that a sort would put last, found without one: FINAL of a ReplacingMergeTree, for a reader that does not see the
//! order of rows. Most keys of such a table are there once, and their rows stay in the batches that they came in.
//!
//! Invariant: only a row goes that has a later one of its key. So what is left can be sorted and folded as all would have been, which is
//! done where it does not fit into memory.

use super::batches::coalesced;
use super::keys::{BATCH_ROWS, Compared};
use super::{SPILL_SHARE, Sort};
use crate::exec::batch_size::sliced;
use crate::exec::gather::bytes;
use crate::exec::held::shortened;
use crate::exec::node::Batches;
use crate::exec::own::owned;
use crate::exec::slots::{AHEAD, Slots, UNKNOWN, short_hash};
use crate::exec::{QueryEnv, small};
use crate::plan::Plan;
use crate::plan::udf::to_df;
use arrow::array::{BooleanArray, BooleanBufferBuilder, RecordBatch};
use arrow::compute::filter_record_batch;
use datafusion::common::Result as DfResult;
use futures::{StreamExt, TryStreamExt, stream};
use hashbrown::DefaultHashBuilder;
use olly_types::budget::Reservation;

/// A row's number is that of its batch, and in so many bits its place there.
const ROW_BITS: u32 = BATCH_ROWS.ilog2();
const MOST_BATCHES: usize = (UNKNOWN >> ROW_BITS) as usize;

/// Whether [`latest`] may be expected to keep all rows of a plan. Where it cannot they are sorted on one thread, and by another plan on all.
pub(in crate::exec) fn may_keep(env: &QueryEnv, rows: &Plan) -> bool {
    /// Of a narrow one, with its keys and its slot.
    const ROW_BYTES: u64 = 100;
    small::read(env, rows, false).is_some_and(|rows| rows.saturating_mul(ROW_BYTES) <= env.memory.limit() / SPILL_SHARE)
}

/// What became of the rows.
pub(in crate::exec) enum Latest {
    /// One of each key, in no order.
    Found(Batches),
    /// These and others.
    Among(Batches),
}

/// `keys`: how many of the sort's are the key.
pub(in crate::exec) async fn latest(sort: &Sort, input: Batches, keys: usize) -> DfResult<Latest> {
    let alone = |batch: DfResult<RecordBatch>| owned(shortened(batch?)?);
    let mut input = coalesced(sliced(input, BATCH_ROWS).map(alone).boxed());
    let (mut rows, mut kept) = (Rows { keys, ..Rows::default() }, Vec::new());
    // For all but the batches, which take theirs with them.
    let (mut held, mut of_keys, mut of_batches) = (sort.env.memory.empty(), 0, 0);
    let most = sort.most_bytes()?;
    while let Some(batch) = input.try_next().await? {
        sort.env.cancel.check().map_err(to_df)?;
        let compared = sort.keys.compared(&batch)?;
        of_keys += compared.bytes(batch.num_rows());
        of_batches += bytes(&batch);
        let own = sort.env.memory.reserve(bytes(&batch));
        // The table may double with this batch.
        let fits = held.resize(of_keys + 2 * rows.slots.bytes() as u64).is_ok() && kept.len() < MOST_BATCHES;
        let all = held.bytes() + of_batches;
        let Some(own) = own.ok().filter(|_| fits && all <= most && !sort.is_memory_short(all)) else {
            return Ok(Latest::Among(rows.left_of(kept).chain(stream::iter([Ok(batch)])).chain(input).boxed()));
        };
        rows.add(compared, batch.num_rows());
        kept.push((batch, own));
    }
    Ok(Latest::Found(rows.left_of(kept)))
}

/// The latest row of each key so far.
#[derive(Default)]
struct Rows {
    keys: usize,
    hasher: DefaultHashBuilder,
    slots: Slots,
    /// For each batch, what its rows are compared by, and which of them stay.
    compared: Vec<Compared>,
    stay: Vec<BooleanBufferBuilder>,
}

impl Rows {
    fn add(&mut self, new: Compared, count: usize) {
        let hashes: Vec<u32> = new.hashes(self.keys, count, &self.hasher).into_iter().map(short_hash).collect();
        let (batch, mut all) = (self.compared.len(), BooleanBufferBuilder::new(count));
        all.append_n(count, true);
        self.compared.push(new);
        self.stay.push(all);
        let Rows { keys, slots, compared, stay, .. } = self;
        let place_of = |number: u32| ((number >> ROW_BITS) as usize, number as usize % BATCH_ROWS);
        for (from, hashes) in (0..).step_by(AHEAD).zip(hashes.chunks(AHEAD)) {
            slots.read_ahead(hashes);
            for (row, &hash) in (from..).zip(hashes) {
                let order = |by, (other, other_row): (usize, usize)| {
                    compared[batch].compare(by, row, &compared[other], other_row)
                };
                let (slot, known) = slots.find(hash, |number| order(0..*keys, place_of(number)).is_eq());
                if known != UNKNOWN {
                    let (other, other_row) = place_of(known);
                    if order(*keys..usize::MAX, (other, other_row)).is_lt() {
                        stay[batch].set_bit(row, false);
                        continue;
                    }
                    stay[other].set_bit(other_row, false);
                }
                slots.set(slot, hash, (batch << ROW_BITS | row) as u32);
            }
        }
    }

    /// The rows that stay of the batches that were added. The memory of each is given back as it goes on.
    fn left_of(self, batches: Vec<(RecordBatch, Reservation)>) -> Batches {
        let left = |((batch, _held), mut stay): ((RecordBatch, Reservation), BooleanBufferBuilder)| {
            Ok(filter_record_batch(&batch, &BooleanArray::from(stay.finish()))?)
        };
        stream::iter(batches.into_iter().zip(self.stay).map(left)).boxed()
    }
}
