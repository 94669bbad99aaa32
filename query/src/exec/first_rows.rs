//! ORDER BY … LIMIT n: of all rows it keeps the first n so far, and the few that have come since these were last picked.
//!
//! Rows behind the [`Threshold`] go at once. The others gather until they are half as many again as are wanted; then the first are
//! selected, in linear time, and only the last selection is sorted. (DataFusion's operator has a heap, keeps a whole batch for one row
//! of it, and cannot spill.) Where the rows do not fit, their keys alone are kept, to go on narrowing the threshold, and the rows go to
//! the sort that spills.
//!
//! Invariant: rows that are kept stand in the order in which they came, so that of equal ones a selection takes the earlier. No order
//! of equal rows of different partitions is promised: these share the threshold.

use super::QueryEnv;
use super::batch_size::{BYTES, row_bytes, rows_within};
use super::before_limit::{CountExec, is_exact};
use super::guard::over;
use super::held::{changed, shortened, with_own_elements};
use super::node::{Batches, Env, Operator, over_one_input};
use super::own::owned;
use super::project::ProjectExec;
use super::sort::{OrderExec, Sort, words};
use super::threshold::{Threshold, over_scan};
use crate::expr::{internal, metered};
use crate::plan::udf::to_df;
use arrow::array::{Array, ArrayRef, RecordBatch, UInt32Array};
use arrow::compute::kernels::sort::{LexicographicalComparator, SortColumn};
use arrow::compute::{concat, filter_record_batch};
use arrow::datatypes::DataType;
use datafusion::common::{DataFusionError, Result as DfResult};
use datafusion::execution::TaskContext;
use datafusion::physical_expr::LexOrdering;
use datafusion::physical_expr::expressions::Column;
use datafusion::physical_plan::limit::LocalLimitExec;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use datafusion::physical_plan::{
    DisplayAs, DisplayFormatType, ExecutionPlan, ExecutionPlanProperties, PlanProperties, SendableRecordBatchStream,
};
use futures::{StreamExt, TryStreamExt, stream};
use olly_types::batch::{has_dictionary, with_distinct_values};
use olly_types::budget::Reservation;
use std::cmp::Ordering;
use std::ops::RangeInclusive;
use std::sync::Arc;

/// Most rows that are selected, and that are sorted here, at once: neither looks at the query's end.
const SELECTED: usize = 1 << 22;
const SORTED: usize = 1 << 17;
/// Bytes that one partition may keep, whatever its share: with less a sort could not spill either, and of more the one batch of its rows
/// might have arrays of over 2³¹ elements.
const LEAST: u64 = 8 << 20;
const MOST: u64 = 1 << 30;
/// Bytes for the place of a row while the first are selected.
const PER_ROW: u64 = 16;

/// What stands in the place of a sort with a LIMIT of `wanted` rows.
pub(super) fn first_rows(sort: &OrderExec, wanted: usize, env: &Arc<QueryEnv>) -> DfResult<Operator> {
    let (order, input) = (&sort.order, &sort.input);
    let mut ordered = 0;
    while input.output_ordering().is_some()
        && ordered < order.len()
        && input.equivalence_properties().ordering_satisfy(order.iter().take(ordered + 1).cloned())?
    {
        ordered += 1;
    }
    if ordered == order.len() || wanted == 0 {
        return Ok(Arc::new(LocalLimitExec::new(Arc::clone(input), wanted)));
    }
    let places: Option<Vec<usize>> = order.iter().map(|key| key.expr.downcast_ref().map(Column::index)).collect();
    let Some(places) = places.filter(|_| wanted <= SELECTED) else {
        return Ok(Arc::new(sort.clone()));
    };
    let threshold = Arc::new(Threshold::new(order.iter().map(|key| key.options).collect()));
    let counts_all = is_exact(&env.settings).map_err(to_df)?;
    let told = if counts_all { None } else { over_scan(input, places[0], wanted, &threshold)? };
    let own =
        Arc::new(Wanted { order: order.clone(), places, ordered, rows: wanted, threshold, env: Env(Arc::clone(env)) });
    let input = match told {
        Some(told) => told,
        None => keys_ahead(input, &own)?.unwrap_or_else(|| Arc::clone(input)),
    };
    Ok(Arc::new(FirstRowsExec { input, wanted: own, properties: Arc::clone(sort.properties()) }))
}

/// The input of a sort, where that computes its keys and other values: these only for the rows that stand before the threshold, as
/// they are where a scan is told it.
fn keys_ahead(input: &Operator, wanted: &Wanted) -> DfResult<Option<Operator>> {
    // All rows go on being counted for the statement's LIMIT.
    let count = input.is::<CountExec>().then_some(input);
    let below = count.and_then(|count| count.children().pop()).unwrap_or(input);
    let Some(projection) = below.downcast_ref::<ProjectExec>() else { return Ok(None) };
    projection.in_two(&wanted.places, |keys, places| {
        let input = match count {
            Some(count) => over(Arc::clone(count), 0, |_| keys)?,
            None => keys,
        };
        let within: Operator = Arc::new(WithinExec { input, wanted: Arc::new(Wanted { places, ..wanted.clone() }) });
        Ok(within)
    })
}

/// Leaves out the rows behind the threshold of a sort further up.
#[derive(Debug)]
struct WithinExec {
    input: Operator,
    wanted: Arc<Wanted>,
}

impl DisplayAs for WithinExec {
    fn fmt_as(&self, _: DisplayFormatType, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Rows that may be among the first {}", self.wanted.rows)
    }
}

impl ExecutionPlan for WithinExec {
    over_one_input!("WithinExec", |own, input| WithinExec { input, wanted: Arc::clone(&own.wanted) });
    fn properties(&self) -> &Arc<PlanProperties> {
        self.input.properties()
    }
    fn execute(&self, partition: usize, context: Arc<TaskContext>) -> DfResult<SendableRecordBatchStream> {
        let rows = within_threshold(self.input.execute(partition, context)?, Arc::clone(&self.wanted));
        Ok(Box::pin(RecordBatchStreamAdapter::new(self.schema(), rows)))
    }
}

#[derive(Debug)]
struct FirstRowsExec {
    input: Operator,
    wanted: Arc<Wanted>,
    properties: Arc<PlanProperties>,
}

/// What all partitions have in common.
#[derive(Clone, Debug)]
struct Wanted {
    order: LexOrdering,
    /// Of the keys among the columns.
    places: Vec<usize>,
    /// By so many of the keys the rows come in order.
    ordered: usize,
    rows: usize,
    threshold: Arc<Threshold>,
    env: Env,
}

impl DisplayAs for FirstRowsExec {
    fn fmt_as(&self, _: DisplayFormatType, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "First {} rows by [{}]", self.wanted.rows, self.wanted.order)
    }
}

impl ExecutionPlan for FirstRowsExec {
    over_one_input!(
        "FirstRowsExec",
        |own, input| FirstRowsExec { input, wanted: Arc::clone(&own.wanted), properties: Arc::clone(&own.properties) },
        |_| false
    );
    fn properties(&self) -> &Arc<PlanProperties> {
        &self.properties
    }
    fn execute(&self, partition: usize, context: Arc<TaskContext>) -> DfResult<SendableRecordBatchStream> {
        let (wanted, sort) = (Arc::clone(&self.wanted), Sort::of(&self.input, &self.wanted.order, &self.wanted.env.0)?);
        let mut rows = within_threshold(self.input.execute(partition, Arc::clone(&context))?, Arc::clone(&wanted));
        let partitions = self.input.output_partitioning().partition_count().max(1) as u64;
        let share = (in_all(&wanted.env.0) / partitions).min(MOST);
        let first = stream::once(async move {
            let mut kept = Kept::new(&wanted, wanted.places.clone(), (share / 4).max(LEAST)..=share.max(LEAST));
            let unsorted = loop {
                let Some(batch) = rows.try_next().await? else {
                    if (kept.batches.len() <= 1 || kept.select()?) && kept.rows <= SORTED {
                        return kept.sorted(context.session_config().batch_size());
                    }
                    break kept.unsorted();
                };
                if !kept.add(batch)? {
                    break kept.overflowing(rows, share / 4);
                }
            };
            Ok(sort.sorted(unsorted, Some(wanted.rows), context.runtime_env())?.boxed())
        });
        Ok(Box::pin(RecordBatchStreamAdapter::new(self.schema(), first.try_flatten())))
    }
}

/// Bytes that all partitions may keep: with the copy that a selection makes, the half of a query's memory that those have who can spill
/// (`memory.rs`).
fn in_all(env: &QueryEnv) -> u64 {
    env.memory.limit() / 4
}

/// The rows that stand before the threshold as it is when they come. Of those that come in some order no more are read than may.
fn within_threshold(input: SendableRecordBatchStream, wanted: Arc<Wanted>) -> Batches {
    let next = |(mut input, wanted, mut latest): (SendableRecordBatchStream, Arc<Wanted>, Vec<ArrayRef>)| async move {
        while !wanted.threshold.is_passed(&latest)?
            && let Some(batch) = input.try_next().await?
        {
            let keys = batch.project(&wanted.places)?;
            latest = keys.columns().iter().take(wanted.ordered).cloned().collect();
            let before = match wanted.threshold.before(keys.columns())? {
                Some(before) => filter_record_batch(&batch, &before)?,
                None => batch,
            };
            if before.num_rows() > 0 {
                return Ok(Some((before, (input, wanted, latest))));
            }
        }
        Ok::<_, DataFusionError>(None)
    };
    stream::try_unfold((input, wanted, Vec::new()), next).boxed()
}

/// Compares rows by their places.
struct Order {
    /// The first key where it is an integer, as a time is, turned so that less stands first; else empty. Arrow's comparator makes two
    /// calls for each pair of rows.
    numbers: Vec<u64>,
    /// The keys that are not among the numbers.
    others: Option<LexicographicalComparator>,
}

impl Order {
    fn of(keys: &[SortColumn]) -> DfResult<Order> {
        let (numbers, others) = match keys {
            [first, others @ ..] if first.values.data_type().is_integer() && first.values.null_count() == 0 => {
                (words(&first.values, first.options.is_some_and(|own| own.descending))?, others)
            }
            _ => (Vec::new(), keys),
        };
        let others = if others.is_empty() { None } else { Some(LexicographicalComparator::try_new(others)?) };
        Ok(Order { numbers, others })
    }

    #[inline]
    fn compare(&self, a: usize, b: usize) -> Ordering {
        let by_others = || self.others.as_ref().map_or(Ordering::Equal, |others| others.compare(a, b));
        self.numbers.get(a).cmp(&self.numbers.get(b)).then_with(by_others)
    }
}

/// The rows of one partition that may be among the first.
struct Kept {
    wanted: Arc<Wanted>,
    /// Of the keys among the columns that are kept.
    places: Vec<usize>,
    batches: Vec<RecordBatch>,
    rows: usize,
    /// From so many rows on the first are selected.
    due: usize,
    /// Of the batches.
    bytes: u64,
    held: Reservation,
    /// Bytes that it may keep: where others have much of the query's memory, and where they have little. Nobody can tell it to spill.
    room: RangeInclusive<u64>,
}

impl Kept {
    fn new(wanted: &Arc<Wanted>, places: Vec<usize>, room: RangeInclusive<u64>) -> Kept {
        let (held, due) = (wanted.env.0.memory.empty(), wanted.rows);
        Kept { wanted: Arc::clone(wanted), places, batches: Vec::new(), rows: 0, due, bytes: 0, held, room }
    }

    /// Takes a batch with rows. False where no further one fits.
    fn add(&mut self, batch: RecordBatch) -> DfResult<bool> {
        self.rows += batch.num_rows();
        if self.rows < self.due {
            self.keep(&batch)?;
        } else {
            self.batches.push(batch);
            if !self.select()? {
                return Ok(false);
            }
        }
        let env = &self.wanted.env.0;
        let others = env.memory.used().saturating_sub(self.held.bytes());
        let room = in_all(env).saturating_sub(others / 2).clamp(*self.room.start(), *self.room.end());
        Ok(self.bytes <= room && self.held.resize(self.bytes).is_ok())
    }

    fn keep(&mut self, batch: &RecordBatch) -> DfResult<()> {
        let batch = alone(batch)?;
        self.bytes += batch.get_array_memory_size() as u64;
        self.batches.push(batch);
        Ok(())
    }

    /// One column of each batch.
    fn column(&self, place: usize) -> Vec<&dyn Array> {
        self.batches.iter().map(|batch| batch.column(place).as_ref()).collect()
    }

    /// Compares rows by their places in all batches together.
    fn comparator(&self) -> DfResult<Order> {
        let mut keys = Vec::with_capacity(self.places.len());
        for (place, key) in self.places.iter().zip(self.wanted.order.iter()) {
            keys.push(SortColumn { values: concat(&self.column(*place))?, options: Some(key.options) });
        }
        Order::of(&keys)
    }

    /// Leaves one batch, with the first rows, and tells the threshold the last of them if they are as many as are wanted. False, and
    /// nothing is done, where there is no memory for their copy.
    fn select(&mut self) -> DfResult<bool> {
        let Some(schema) = self.batches.first().map(RecordBatch::schema) else { return Ok(true) };
        let Ok(_copy) = self.wanted.env.0.memory.reserve(self.bytes + PER_ROW * self.rows as u64) else {
            return Ok(false);
        };
        let wanted = self.wanted.rows;
        let (mut first, mut last) = ((0..self.rows as u32).collect::<Vec<_>>(), None);
        if self.rows >= wanted {
            let order = self.comparator()?;
            let by_order = |a: &u32, b: &u32| order.compare(*a as usize, *b as usize).then(a.cmp(b));
            // Rows that are stored in this order come so; of others the first few tell that they do not.
            if first.is_sorted_by(|a, b| by_order(a, b).is_le()) {
                first.truncate(wanted);
                last = Some(wanted - 1);
            } else {
                let row = *first.select_nth_unstable_by(wanted - 1, by_order).1;
                first.truncate(wanted);
                first.sort_unstable();
                last = first.binary_search(&row).ok();
            }
        }
        let picks = self.picks(&first);
        let columns = (0..schema.fields().len()).map(|place| metered::interleave(&self.column(place), &picks));
        let batch = RecordBatch::try_new(Arc::clone(&schema), columns.collect::<Result<_, _>>()?)?;
        (self.batches, self.rows, self.bytes) = (Vec::new(), first.len(), 0);
        self.due = wanted + wanted.div_ceil(2);
        if let Some(last) = last {
            self.wanted.threshold.narrow(alone(&batch.project(&self.places)?.slice(last, 1))?.columns())?;
        }
        self.keep(&batch)?;
        // Giving back never fails.
        let _ = self.held.resize(self.bytes.min(self.held.bytes()));
        Ok(true)
    }

    /// The batch of each of these rows, which ascend, and its place there.
    fn picks(&self, mut rows: &[u32]) -> Vec<(usize, usize)> {
        let (mut picks, mut start) = (Vec::with_capacity(rows.len()), 0);
        for (i, batch) in self.batches.iter().enumerate() {
            let own;
            (own, rows) = rows.split_at(rows.partition_point(|row| (*row as usize) < start + batch.num_rows()));
            picks.extend(own.iter().map(|row| (i, *row as usize - start)));
            start += batch.num_rows();
        }
        picks
    }

    /// The rows that were selected, in order and in batches of at most `most`.
    fn sorted(self, most: usize) -> DfResult<Batches> {
        let Some(all) = self.batches.first().cloned() else { return Ok(stream::empty().boxed()) };
        let (order, mut rows) = (self.comparator()?, (0..self.rows as u32).collect::<Vec<_>>());
        rows.sort_by(|a, b| order.compare(*a as usize, *b as usize));
        let (rows, most) = (UInt32Array::from(rows), most.min(rows_within(BYTES, row_bytes(&self.batches))).max(1));
        // The rows go with their last batch: a merge above asks for what follows that only when it has passed it on.
        let mut kept = Some((all, self.held));
        let parts = (0..rows.len()).step_by(most).map_while(move |from| {
            let last = kept.take_if(|_| from + most >= rows.len());
            let (all, _) = last.as_ref().or(kept.as_ref())?;
            Some(in_order(all, &rows.slice(from, most.min(rows.len() - from))))
        });
        Ok(stream::iter(parts).boxed())
    }

    /// The rows as they are, for a sort. Their memory is given back when it asks for what follows the last.
    fn unsorted(self) -> Batches {
        let Kept { batches, held, .. } = self;
        let parts = batches.into_iter().map(move |batch| {
            let _held = &held;
            Ok(batch)
        });
        stream::iter(parts).boxed()
    }

    /// The same, with all the `rest` behind them. While the keys of these fit into `room` bytes they go on narrowing the threshold.
    fn overflowing(self, rest: Batches, room: u64) -> Batches {
        let places = self.places.clone();
        let mut keys = Some(Kept::new(&self.wanted, (0..places.len()).collect(), room / 4..=room));
        let noted = self.unsorted().chain(rest).map(move |batch| {
            let batch = batch?;
            if let Some(own) = &mut keys
                && !own.add(batch.project(&places)?)?
            {
                keys = None;
            }
            Ok(batch)
        });
        noted.boxed()
    }
}

/// These rows, in buffers of their own: a merge above counts those of each batch that it gets.
fn in_order(all: &RecordBatch, rows: &UInt32Array) -> DfResult<RecordBatch> {
    let columns = all.columns().iter().map(|column| metered::take(column.as_ref(), rows));
    owned(shortened(RecordBatch::try_new(all.schema(), columns.collect::<Result<Vec<ArrayRef>, _>>()?)?)?)
}

/// The rows without what their buffers and dictionaries have of others.
fn alone(batch: &RecordBatch) -> DfResult<RecordBatch> {
    let distinct = |column: &ArrayRef, ty: &DataType| match has_dictionary(ty) {
        true => with_distinct_values(&with_own_elements(column).map_err(internal)?),
        false => Ok(Arc::clone(column)),
    };
    owned(changed(batch, batch.schema_ref(), distinct)?)
}

#[cfg(test)]
mod tests {
    use super::*;
    use arrow::array::{AsArray, BinaryViewArray, DictionaryArray, Int8Array, Int64Array, UInt64Array};
    use arrow::compute::SortOptions;

    #[test]
    fn numbers_stand_in_the_order_that_arrow_gives_them() {
        let columns: [ArrayRef; 4] = [
            Arc::new(Int8Array::from(vec![0, -128, 127, -1, 0])),
            Arc::new(Int64Array::from(vec![i64::MAX, 1, i64::MIN, 1, -1])),
            Arc::new(UInt64Array::from(vec![u64::MAX, 0, 1 << 63, 7, 7])),
            Arc::new(Int64Array::from(vec![Some(1), None, Some(-1), None, Some(0)])),
        ];
        for (first, descending, count) in (0..16usize).map(|n| (n % 4, n & 4 != 0, 1 + n / 8)) {
            let options = Some(SortOptions::default().with_descending(descending));
            let key = |i: usize| SortColumn { values: Arc::clone(&columns[i % 4]), options };
            let keys: Vec<SortColumn> = (first..first + count).map(key).collect();
            let (ours, theirs) = (Order::of(&keys).unwrap(), LexicographicalComparator::try_new(&keys).unwrap());
            assert!((0..25usize).all(|n| ours.compare(n / 5, n % 5) == theirs.compare(n / 5, n % 5)), "{keys:?}");
        }
    }

    #[test]
    fn kept_rows_hold_no_texts_of_others() {
        let texts = BinaryViewArray::from_iter_values((0..100u8).map(|i| [i; 1000]));
        let coded = DictionaryArray::new(UInt32Array::from(vec![7, 3, 7, 50]), Arc::new(texts));
        let batch = RecordBatch::try_from_iter([("text", Arc::new(coded) as ArrayRef)]).unwrap().slice(0, 3);
        let kept = alone(&batch).unwrap();
        assert_eq!(kept, batch);
        assert_eq!(kept.column(0).as_any_dictionary().values().len(), 2);
        assert!(kept.get_array_memory_size() < 10_000, "{}", kept.get_array_memory_size());
    }
}
