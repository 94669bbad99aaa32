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
/// Bits for each row in [`Repeated`], and up to twice as many: at most one in sixteen has its bit in common with another key.
const BITS_A_ROW: usize = 16;
/// Bytes of a row's hash, and of its bits while they are there twice.
const HASH_BYTES: usize = size_of::<u32>() + 2 * 2 * BITS_A_ROW / 8;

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
    let mut has_room = |beside: u64, batches: u64| {
        held.resize(beside).is_ok() && beside + batches <= most && !sort.is_memory_short(beside + batches)
    };
    while let Some(batch) = input.try_next().await? {
        sort.env.cancel.check().map_err(to_df)?;
        let (compared, count, size) = (sort.keys.compared(&batch)?, batch.num_rows(), bytes(&batch));
        of_keys += compared.bytes(count) + (HASH_BYTES * count) as u64;
        of_batches += size;
        let own = sort.env.memory.reserve(size).ok();
        let Some(own) = own.filter(|_| kept.len() < MOST_BATCHES && has_room(of_keys, of_batches)) else {
            return Ok(Latest::Among(rows.left_of(kept).chain(stream::iter([Ok(batch)])).chain(input).boxed()));
        };
        rows.add(compared, count);
        kept.push((batch, own));
    }
    let repeated = Repeated::of(&rows.hashes);
    for batch in 0..kept.len() {
        sort.env.cancel.check().map_err(to_df)?;
        // The table may double with this batch.
        if !has_room(of_keys + 2 * rows.slots.bytes() as u64, of_batches) {
            return Ok(Latest::Among(rows.left_of(kept)));
        }
        rows.fold(batch, &repeated);
    }
    Ok(Latest::Found(rows.left_of(kept)))
}

/// Tells most hashes that are there once from the others, by a bit for each. The bits stay in a cache, as a table of all keys would not.
struct Repeated {
    bits: BooleanBufferBuilder,
}

impl Repeated {
    fn of(hashes: &[Vec<u32>]) -> Repeated {
        let count = (BITS_A_ROW * hashes.iter().map(Vec::len).sum::<usize>()).next_power_of_two();
        let (mut seen, mut bits) = (all(count, false), all(count, false));
        for bit in hashes.iter().flatten().map(|hash| *hash as usize & (count - 1)) {
            if seen.get_bit(bit) {
                bits.set_bit(bit, true);
            }
            seen.set_bit(bit, true);
        }
        Repeated { bits }
    }

    #[inline]
    fn may_have(&self, hash: u32) -> bool {
        self.bits.get_bit(hash as usize & (self.bits.len() - 1))
    }
}

fn all(count: usize, value: bool) -> BooleanBufferBuilder {
    let mut bits = BooleanBufferBuilder::new(count);
    bits.append_n(count, value);
    bits
}

/// The rows of all batches.
#[derive(Default)]
struct Rows {
    keys: usize,
    hasher: DefaultHashBuilder,
    /// The latest row so far of each key that may be there twice.
    slots: Slots,
    /// For each batch, what its rows are compared by, the hashes of their keys, and which of them stay.
    compared: Vec<Compared>,
    hashes: Vec<Vec<u32>>,
    stay: Vec<BooleanBufferBuilder>,
}

impl Rows {
    fn add(&mut self, new: Compared, count: usize) {
        self.hashes.push(new.hashes(self.keys, count, &self.hasher).iter().copied().map(short_hash).collect());
        self.compared.push(new);
        self.stay.push(all(count, true));
    }

    /// Compares the rows of a batch with the latest of their keys before them. The earlier of two goes.
    fn fold(&mut self, batch: usize, repeated: &Repeated) {
        let Rows { keys, slots, compared, hashes, stay, .. } = self;
        let (rows, hashes): (Vec<usize>, Vec<u32>) =
            hashes[batch].iter().copied().enumerate().filter(|(_, hash)| repeated.may_have(*hash)).unzip();
        let place_of = |number: u32| ((number >> ROW_BITS) as usize, number as usize % BATCH_ROWS);
        for (rows, hashes) in rows.chunks(AHEAD).zip(hashes.chunks(AHEAD)) {
            slots.read_ahead(hashes);
            for (&row, &hash) in rows.iter().zip(hashes) {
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
