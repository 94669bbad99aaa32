//! The order of rows that are in memory.
//!
//! Rows are sorted by one word of 64 bits at a time, the most significant first: by a number, or by seven bytes of a text. Those that
//! tie go on to the next word. So the sort itself touches no column, and most rows never have their later keys read.
//!
//! Invariant: the order is Arrow's (floats by their total order), and equal rows keep theirs.

use crate::exec::held::with_own_elements;
use crate::expr::{CancelToken, metered};
use crate::func::num::bits;
use crate::plan::udf::to_df;
use arrow::array::{ArrayRef, AsArray, BinaryViewArray, RecordBatch};
use arrow::datatypes::{DataType, Schema};
use arrow::row::{RowConverter, Rows, SortField};
use datafusion::common::{DataFusionError, Result as DfResult};
use datafusion::physical_expr::{LexOrdering, PhysicalSortExpr};
use olly_types::batch::{spread_bytes_by_row, unpacked, unpacked_type};
use std::cmp::Ordering;
use std::hash::BuildHasher;
use std::ops::Range;

/// Most rows of a batch, and most batches, that a [`Pick`] tells apart.
pub(super) const BATCH_ROWS: usize = 1 << u16::BITS;
/// Bytes of a row while it is put in order: its size, its entry, and half of another in the standard library's sort.
const PER_ROW: u64 = (size_of::<u64>() + 3 * size_of::<Entry>() / 2) as u64;
/// And for each of its keys: a number, a view or an offset.
const PER_KEY: u64 = size_of::<u128>() as u64;
/// Bytes of a text in a word. The lowest byte tells how many the text has left, up to one more than these.
const WORD_BYTES: usize = 7;
/// Bytes of texts in which a common prefix is looked for at first.
const WINDOW: usize = 128;
/// So few rows that tie are compared by their keys.
const FEW: usize = 8;

/// The keys of a sort, each with Arrow's row format unless it is a plain number or text.
pub(super) struct Keys(Vec<(PhysicalSortExpr, Option<RowConverter>)>);

impl Keys {
    pub(super) fn new(order: &LexOrdering, schema: &Schema) -> DfResult<Keys> {
        let key = |key: &PhysicalSortExpr| {
            let ty = unpacked_type(&key.expr.data_type(schema)?);
            let is_plain =
                ty.is_integer() || matches!(ty, DataType::Float32 | DataType::Float64 | DataType::BinaryView);
            if is_plain && !key.expr.nullable(schema)? {
                return Ok((key.clone(), None));
            }
            Ok((key.clone(), Some(RowConverter::new(vec![SortField::new_with_options(ty, key.options)])?)))
        };
        order.iter().map(key).collect::<DfResult<_>>().map(Keys)
    }

    /// Those of a batch. It may have its dictionaries unpacked.
    pub(super) fn compared(&self, batch: &RecordBatch) -> DfResult<Compared> {
        let mut keys = Vec::with_capacity(self.0.len());
        for (key, converter) in &self.0 {
            let column = with_own_elements(&key.expr.evaluate(batch)?.into_array(batch.num_rows())?)?;
            let column = unpacked(&column, &unpacked_type(column.data_type())).map_err(to_df)?;
            let descending = key.options.descending;
            keys.push(match (converter, column.as_binary_view_opt()) {
                (Some(converter), _) => Key::Encoded(metered::rows(converter, std::slice::from_ref(&column))?),
                (None, Some(texts)) => Key::Texts { texts: texts.clone(), descending },
                (None, None) => Key::Numbers(words(&column, descending)?),
            });
        }
        Ok(Compared(keys))
    }

    /// A batch with its keys.
    pub(super) fn of(&self, batch: RecordBatch) -> DfResult<Keyed> {
        let (rows, keys) = (batch.num_rows(), self.compared(&batch)?);
        let mut row_bytes = spread_bytes_by_row(batch.columns(), rows);
        row_bytes.iter_mut().for_each(|bytes| *bytes += PER_ROW + PER_KEY * keys.0.len() as u64);
        for encoded in keys.encoded() {
            row_bytes.iter_mut().zip(encoded).for_each(|(bytes, row)| *bytes += row.data().len() as u64);
        }
        Ok(Keyed { batch, key_bytes: PER_ROW * rows as u64 + keys.bytes(rows), keys, row_bytes })
    }
}

/// Integers or floats as words of which the less stands first.
pub(in crate::exec) fn words(numbers: &ArrayRef, descending: bool) -> DfResult<Vec<u64>> {
    let (mut words, ty) = (bits(numbers).map_err(to_df)?, numbers.data_type());
    let turn = if descending { u64::MAX } else { 0 };
    if ty.is_floating() {
        let shift = if *ty == DataType::Float32 { 32 } else { 0 };
        let ordered = |bits: u64| if bits >> 63 == 1 { !bits } else { bits | 1 << 63 };
        words.iter_mut().for_each(|word| *word = ordered(*word << shift) ^ turn);
    } else {
        let sign = u64::from(ty.is_signed_integer()) << 63;
        words.iter_mut().for_each(|word| *word ^= sign ^ turn);
    }
    Ok(words)
}

/// One key of the rows of a batch.
enum Key {
    Numbers(Vec<u64>),
    Texts { texts: BinaryViewArray, descending: bool },
    Encoded(Rows),
}

impl Key {
    /// Numbers have none.
    #[inline]
    fn text(&self, row: usize) -> &[u8] {
        match self {
            Key::Numbers(_) => &[],
            Key::Texts { texts, .. } => texts.value(row),
            Key::Encoded(rows) => rows.row(row).data(),
        }
    }

    /// `depth`: bytes of a text before the word.
    #[inline]
    fn word(&self, row: usize, depth: usize) -> u64 {
        if let Key::Numbers(words) = self {
            return words[row];
        }
        let rest = &self.text(row)[depth..];
        let bytes = match rest.first_chunk() {
            Some(bytes) => u64::from_be_bytes(*bytes) & !0xff,
            None => rest.iter().enumerate().fold(0, |word, (i, byte)| word | u64::from(*byte) << (56 - 8 * i)),
        };
        let word = bytes | rest.len().min(WORD_BYTES + 1) as u64;
        if matches!(self, Key::Texts { descending: true, .. }) { !word } else { word }
    }

    #[inline]
    fn compare(&self, row: usize, other: &Key, other_row: usize) -> Ordering {
        match (self, other) {
            (Key::Numbers(own), Key::Numbers(other)) => own[row].cmp(&other[other_row]),
            (Key::Texts { descending: true, .. }, _) => other.text(other_row).cmp(self.text(row)),
            _ => self.text(row).cmp(other.text(other_row)),
        }
    }
}

/// The keys of the rows of a batch.
pub(super) struct Compared(Vec<Key>);

impl Compared {
    /// The order of two rows by these of the keys, as far as there are any.
    #[inline]
    pub(super) fn compare(&self, keys: Range<usize>, row: usize, other: &Compared, other_row: usize) -> Ordering {
        let pairs = self.0.iter().zip(&other.0).take(keys.end).skip(keys.start);
        pairs
            .map(|(own, other)| own.compare(row, other, other_row))
            .find(|order| order.is_ne())
            .unwrap_or(Ordering::Equal)
    }

    /// Of each of its `rows`, by so many first keys.
    pub(super) fn hashes(&self, keys: usize, rows: usize, hasher: &impl BuildHasher) -> Vec<u64> {
        let mut hashes = vec![0; rows];
        for key in self.0.iter().take(keys) {
            match key {
                Key::Numbers(words) => {
                    hashes.iter_mut().zip(words).for_each(|(h, word)| *h = hasher.hash_one((*h, word)))
                }
                _ => (0..).zip(&mut hashes).for_each(|(row, h)| *h = hasher.hash_one((*h, key.text(row)))),
            }
        }
        hashes
    }

    /// What it takes beside the batch, which has so many rows.
    pub(super) fn bytes(&self, rows: usize) -> u64 {
        PER_KEY * (self.0.len() * rows) as u64 + self.encoded().map(|encoded| encoded.size() as u64).sum::<u64>()
    }

    fn encoded(&self) -> impl Iterator<Item = &Rows> {
        self.0.iter().filter_map(|key| if let Key::Encoded(rows) = key { Some(rows) } else { None })
    }
}

/// A batch whose rows can be put in order.
pub(super) struct Keyed {
    pub(super) batch: RecordBatch,
    keys: Compared,
    /// What each row takes in a merge of spilled runs.
    pub(super) row_bytes: Vec<u64>,
    /// What it takes beside the batch to put the rows in order.
    pub(super) key_bytes: u64,
}

impl Keyed {
    pub(super) fn compare(&self, row: usize, other: &Keyed, other_row: usize) -> Ordering {
        self.keys.compare(0..usize::MAX, row, &other.keys, other_row)
    }
}

/// A row of one of several batches.
#[derive(Clone, Copy)]
pub(super) struct Pick {
    batch: u16,
    pub(super) row: u16,
    /// Of [`Keyed::row_bytes`].
    pub(super) bytes: u32,
}

impl Pick {
    /// The batch, and the row in it.
    #[inline]
    pub(super) fn place(self) -> (usize, usize) {
        (self.batch.into(), self.row.into())
    }
}

#[derive(Clone, Copy)]
struct Entry {
    word: u64,
    pick: Pick,
}

/// Entries that are equal before a key, and in its first `depth` bytes.
struct Ties {
    entries: Range<usize>,
    key: usize,
    depth: usize,
}

/// These rows of each batch, in order. Where those of each are sorted already, they are merged: the standard library finds runs.
pub(super) fn in_order(rows: &[(&Keyed, Range<usize>)], cancel: &CancelToken) -> DfResult<Vec<Pick>> {
    if rows.len() > BATCH_ROWS || rows.iter().any(|(_, rows)| rows.end > BATCH_ROWS) {
        return Err(DataFusionError::Internal("too many rows are sorted at once".into()));
    }
    let mut entries = Vec::with_capacity(rows.iter().map(|(_, rows)| rows.len()).sum());
    for (batch, (keyed, rows)) in rows.iter().enumerate() {
        let bytes = |row: usize| u32::try_from(keyed.row_bytes[row]).unwrap_or(u32::MAX);
        let pick = |row| Pick { batch: batch as u16, row: row as u16, bytes: bytes(row) };
        entries.extend(rows.clone().map(|row| Entry { word: 0, pick: pick(row) }));
    }
    let batches: Vec<&Keyed> = rows.iter().map(|(keyed, _)| *keyed).collect();
    // No recursion: a text may have a million words.
    let mut open = vec![Ties { entries: 0..entries.len(), key: 0, depth: 0 }];
    while let Some(ties) = open.pop() {
        cancel.check().map_err(to_df)?;
        sort_by_word(&batches, &mut entries[ties.entries.clone()], &ties, &mut open);
    }
    Ok(entries.iter().map(|entry| entry.pick).collect())
}

/// Sorts the entries of `ties` by the first word in which they may differ. Those that still tie are added to `open`, unless they are few.
fn sort_by_word(batches: &[&Keyed], entries: &mut [Entry], ties: &Ties, open: &mut Vec<Ties>) {
    let row = |entry: &Entry| usize::from(entry.pick.row);
    let batch = |entry: &Entry| batches[usize::from(entry.pick.batch)];
    let text = |entry: &Entry| batch(entry).keys.0[ties.key].text(row(entry));
    let depth = ties.depth + common_prefix(entries.iter().map(|entry| &text(entry)[ties.depth..]));
    for entry in &mut *entries {
        entry.word = batch(entry).keys.0[ties.key].word(row(entry), depth);
    }
    entries.sort_by_key(|entry| entry.word);
    let mut end = ties.entries.start;
    for equal in entries.chunk_by_mut(|a, b| a.word == b.word) {
        end += equal.len();
        let [first, _, ..] = &*equal else { continue };
        let goes_on = text(first).len() > depth + WORD_BYTES;
        let (key, depth) = if goes_on { (ties.key, depth + WORD_BYTES) } else { (ties.key + 1, 0) };
        if key == batch(first).keys.0.len() {
            continue;
        }
        if equal.len() <= FEW {
            equal.sort_by(|a, b| batch(a).keys.compare(key..usize::MAX, row(a), &batch(b).keys, row(b)));
        } else {
            open.push(Ties { entries: end - equal.len()..end, key, depth });
        }
    }
}

/// Bytes with which all these texts begin. They are read in windows that double, so that none is read much further than that: the last
/// text may be the first to differ.
fn common_prefix<'a>(texts: impl Iterator<Item = &'a [u8]> + Clone) -> usize {
    let mut known = 0usize;
    loop {
        let window = known.max(WINDOW);
        let mut rests = texts.clone().map(|text| &text[known..text.len().min(known + window)]);
        let mut common = rests.next().unwrap_or_default();
        while !common.is_empty()
            && let Some(rest) = rests.next()
        {
            if !rest.starts_with(common) {
                common = &common[..common.iter().zip(rest).take_while(|(a, b)| a == b).count()];
            }
        }
        known += common.len();
        if common.len() < window {
            return known;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use arrow::array::{DictionaryArray, Float32Array, Float64Array, Int8Array, Int64Array, UInt32Array, UInt64Array};
    use arrow::compute::SortOptions;
    use arrow::compute::kernels::sort::LexicographicalComparator;
    use datafusion::physical_expr::expressions::Column;
    use std::sync::Arc;

    const ROWS: usize = 600;

    /// One of the values for each row.
    fn some<T: Clone>(seed: u64, values: &[T]) -> Vec<T> {
        let mixed =
            |row: u64| (row * row + seed).wrapping_mul(0x9e37_79b9_7f4a_7c15_u64.rotate_left(seed as u32)) >> 32;
        (0..ROWS as u64).map(|row| values[mixed(row) as usize % values.len()].clone()).collect()
    }

    fn columns() -> Vec<ArrayRef> {
        // They end before, at and behind the ends of words, and some differ in zeros alone.
        let ends = |n: usize| [&[][..], &[0], &[0, 0], &[255]].map(|end| [&vec![b'a'; n][..], end].concat());
        let texts: Vec<Vec<u8>> = [0, 5, 6, 7, 8, 13, 128, 300].into_iter().flat_map(ends).collect();
        let floats = [f64::NEG_INFINITY, -2.5, -1.0, -0.0, 0.0, 1.0, f64::INFINITY, f64::NAN, -f64::NAN];
        let values = Arc::new(BinaryViewArray::from_iter_values(&texts));
        vec![
            Arc::new(Int8Array::from(some(1, &[0, -128, 127, -1]))),
            Arc::new(UInt64Array::from(some(2, &[u64::MAX, 0, 1 << 63, 7]))),
            Arc::new(Int64Array::from(some(3, &[Some(i64::MIN), None, Some(-1), Some(1), Some(2)]))),
            Arc::new(Float64Array::from(some(4, &floats))),
            Arc::new(Float32Array::from(some(5, &floats.map(|f| f as f32)))),
            Arc::new(BinaryViewArray::from_iter_values(some(6, &texts))),
            Arc::new(DictionaryArray::new(UInt32Array::from(some(7, &[31, 28, 29, 20])), values)),
        ]
    }

    #[test]
    fn rows_stand_as_after_a_stable_sort_by_the_comparator_of_arrow() {
        let all = RecordBatch::try_from_iter(columns().into_iter().map(|column| ("c", column))).unwrap();
        let key = |n: usize| {
            let options = SortOptions { descending: n & 1 != 0, nulls_first: n & 2 != 0 };
            PhysicalSortExpr::new(Arc::new(Column::new("c", n / 4)), options)
        };
        let each = 4 * all.num_columns();
        for n in 0..each * each {
            let order = LexOrdering::new([key(n / each), key(n % each)]).unwrap();
            let keys = Keys::new(&order, &all.schema()).unwrap();
            let [a, b] = [0, ROWS / 2].map(|from| keys.of(all.slice(from, ROWS / 2)).unwrap());
            let ours = in_order(&[(&a, 3..ROWS / 2), (&b, 0..ROWS / 2)], &CancelToken::default()).unwrap();
            let ours: Vec<usize> =
                ours.into_iter().map(Pick::place).map(|(batch, row)| batch * ROWS / 2 + row).collect();
            let columns: Vec<_> = order.iter().map(|key| key.evaluate_to_sort_column(&all).unwrap()).collect();
            let (arrow, mut theirs) = (LexicographicalComparator::try_new(&columns).unwrap(), Vec::from_iter(3..ROWS));
            theirs.sort_by(|a, b| arrow.compare(*a, *b));
            assert_eq!(ours, theirs, "{order}");
        }
    }
}
