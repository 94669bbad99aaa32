//! The rows of a window on their way: whole partitions are gathered, then computed together.
//!
//! Invariant: rows are held of the query's memory from when they come until they have gone up, with the functions' columns; and
//! what functions take beside is metered as that of all functions is.

use super::{ArgumentAt, CallAt, Places};
use crate::exec::QueryEnv;
use crate::exec::held::{compact, held_bytes};
use crate::expr::{internal, meter, repeat};
use crate::plan::udf::to_df;
use crate::window::{Frame, Frames, Order, Rows, compute, too_many};
use arrow::array::{Array, ArrayRef, RecordBatch, RecordBatchOptions};
use arrow::compute::{cast, concat, partition};
use arrow::datatypes::SchemaRef;
use datafusion::common::Result as DfResult;
use datafusion::physical_plan::SendableRecordBatchStream;
use futures::{Stream, StreamExt};
use olly_types::batch::concatenated;
use olly_types::budget::Reservation;
use olly_types::value::array_of;
use olly_types::{Error, Result, Type};
use std::collections::{BTreeMap, VecDeque};
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, ready};

pub(super) struct Windowed {
    input: SendableRecordBatchStream,
    places: Arc<Places>,
    env: Arc<QueryEnv>,
    schema: SchemaRef,
    /// Rows of whole partitions from which on they are computed.
    enough: usize,
    /// Rows that are not computed yet, and how many of them stand in partitions that have ended.
    gathered: VecDeque<RecordBatch>,
    rows: usize,
    whole: usize,
    ready: VecDeque<RecordBatch>,
    held: Reservation,
    /// Bytes of the batch that went up last.
    up: u64,
    /// Of each call the arguments of the last row computed, where it reads them.
    before: Vec<Vec<ArrayRef>>,
    ended: bool,
}

fn bytes<'a>(batches: impl IntoIterator<Item = &'a RecordBatch>) -> u64 {
    batches.into_iter().flat_map(|b| b.columns()).map(held_bytes).sum()
}

/// The places where groups of rows with equal values begin, and the number of rows.
fn groups(columns: &[ArrayRef], rows: usize) -> Result<Vec<u32>> {
    let mut out: Vec<u32> = match columns {
        [] => vec![0],
        columns => partition(columns).map_err(internal)?.ranges().into_iter().map(|r| r.start as u32).collect(),
    };
    out.push(rows as u32);
    Ok(out)
}

impl Windowed {
    pub(super) fn new(
        input: SendableRecordBatchStream,
        places: &Arc<Places>,
        env: &Arc<QueryEnv>,
        schema: SchemaRef,
        enough: usize,
    ) -> Windowed {
        Windowed {
            input,
            before: places.calls.iter().map(|_| Vec::new()).collect(),
            places: Arc::clone(places),
            schema,
            enough,
            gathered: VecDeque::new(),
            rows: 0,
            whole: 0,
            ready: VecDeque::new(),
            held: env.memory.empty(),
            up: 0,
            env: Arc::clone(env),
            ended: false,
        }
    }

    fn gather(&mut self, batch: RecordBatch) -> Result<()> {
        self.env.cancel.check()?;
        if batch.num_rows() == 0 {
            return Ok(());
        }
        self.held.grow(bytes([&batch])).map_err(Error::from)?;
        if !self.places.partition.is_empty() {
            let keys = |b: &RecordBatch, from: usize, rows: usize| -> Vec<ArrayRef> {
                self.places.partition.iter().map(|i| b.column(*i).slice(from, rows)).collect()
            };
            let starts = groups(&keys(&batch, 0, batch.num_rows()), batch.num_rows())?;
            let last = starts.iter().rev().nth(1).copied().unwrap_or(0) as usize;
            let goes_on = match self.gathered.back() {
                Some(above) if last == 0 => {
                    let ends = keys(above, above.num_rows() - 1, 1);
                    let starts = keys(&batch, 0, 1);
                    let both = |(a, b): (&ArrayRef, &ArrayRef)| concat(&[a.as_ref(), b.as_ref()]).map_err(internal);
                    groups(&ends.iter().zip(&starts).map(both).collect::<Result<Vec<_>>>()?, 2)?.len() == 2
                }
                _ => false,
            };
            if !goes_on {
                self.whole = self.rows + last;
            }
        }
        self.rows += batch.num_rows();
        self.gathered.push_back(batch);
        if self.whole >= self.enough { self.compute(self.whole) } else { Ok(()) }
    }

    /// The first rows that were gathered, with the functions' columns.
    fn compute(&mut self, rows: usize) -> Result<()> {
        if rows == 0 {
            return Ok(());
        }
        if u32::try_from(rows).is_err() || rows == u32::MAX as usize {
            return Err(too_many());
        }
        let mut chunk = Vec::new();
        let mut left = rows;
        while left > 0
            && let Some(batch) = self.gathered.pop_front()
        {
            let n = batch.num_rows().min(left);
            if n < batch.num_rows() {
                self.gathered.push_front(batch.slice(n, batch.num_rows() - n));
            }
            left -= n;
            chunk.push(batch.slice(0, n));
        }
        self.rows -= rows;
        self.whole -= rows.min(self.whole);
        let made = self.made(&chunk, rows)?;
        let mut from = 0;
        for batch in chunk {
            let n = batch.num_rows();
            let mut columns = batch.columns().to_vec();
            columns.extend(made.iter().map(|c| c.slice(from, n)));
            let options = RecordBatchOptions::new().with_row_count(Some(n));
            let schema = Arc::clone(&self.schema);
            self.ready.push_back(RecordBatch::try_new_with_options(schema, columns, &options).map_err(internal)?);
            from += n;
        }
        self.up = 0;
        self.held.resize(bytes(&self.gathered) + bytes(&self.ready)).map_err(Error::from)
    }

    /// The functions' columns.
    fn made(&mut self, chunk: &[RecordBatch], rows: usize) -> Result<Vec<ArrayRef>> {
        let _metered = meter::enter(&self.env.context);
        let _frame = meter::frame();
        let mut columns = Columns { chunk, known: BTreeMap::new() };
        let places = Arc::clone(&self.places);
        let mut keys = columns.all(&places.partition)?;
        let partitions = groups(&keys, rows)?;
        keys.extend(columns.all(&places.order)?);
        let peers = if places.order.is_empty() { partitions.clone() } else { groups(&keys, rows)? };
        let order = match &places.value {
            Some((at, ty, descending)) => Some(Order::new(&columns.get(*at)?, ty, *descending)?),
            None => None,
        };
        let mut frames: Vec<(Frame, Frames)> = Vec::new();
        let mut out = Vec::with_capacity(places.calls.len());
        for (call, before) in places.calls.iter().zip(&mut self.before) {
            let known = match frames.iter().position(|(f, _)| *f == call.frame) {
                Some(known) => known,
                None => {
                    frames.push((call.frame, Frames::new(call.frame, &partitions, &peers, order.as_ref())?));
                    frames.len() - 1
                }
            };
            let args = columns.arguments(call, rows)?;
            let over = Rows {
                args: &args,
                frames: &frames[known].1,
                partitions: &partitions,
                peers: &peers,
                single: call.frame.single(),
                before,
            };
            let column = compute(&call.function, &over)?;
            meter::tick()?;
            if call.function.over_windows_only().is_some_and(|only| only.before) {
                *before =
                    args.iter().map(|a| compact(&a.slice(rows - 1, 1)).map_err(internal)).collect::<Result<_>>()?;
            }
            out.push(column);
        }
        Ok(out)
    }
}

/// Columns of several batches as one each, made when they are asked for.
struct Columns<'a> {
    chunk: &'a [RecordBatch],
    known: BTreeMap<usize, ArrayRef>,
}

impl Columns<'_> {
    fn get(&mut self, i: usize) -> Result<ArrayRef> {
        if let Some(known) = self.known.get(&i) {
            return Ok(Arc::clone(known));
        }
        let column = match self.chunk {
            [only] => Arc::clone(only.column(i)),
            several => {
                let parts: Vec<&dyn Array> = several.iter().map(|b| b.column(i).as_ref()).collect();
                concatenated(&parts)?
            }
        };
        meter::tick()?;
        self.known.insert(i, Arc::clone(&column));
        Ok(column)
    }

    fn all(&mut self, places: &[usize]) -> Result<Vec<ArrayRef>> {
        places.iter().map(|i| self.get(*i)).collect()
    }

    /// Without LowCardinality.
    fn arguments(&mut self, call: &CallAt, rows: usize) -> Result<Vec<ArrayRef>> {
        let mut out = Vec::with_capacity(call.args.len());
        for (arg, ty) in call.args.iter().zip(&call.function.types) {
            let plain = ty.without_low_cardinality();
            out.push(match arg {
                ArgumentAt::Constant(v) => repeat(&array_of(std::slice::from_ref(v), plain)?, rows)?,
                ArgumentAt::Column(i) if matches!(ty, Type::LowCardinality(_)) => {
                    cast(&self.get(*i)?, &plain.carrier()).map_err(internal)?
                }
                ArgumentAt::Column(i) => self.get(*i)?,
            });
        }
        Ok(out)
    }
}

impl Stream for Windowed {
    type Item = DfResult<RecordBatch>;

    fn poll_next(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        loop {
            if let Some(batch) = self.ready.pop_front() {
                // Held until the next one is asked for. Giving back never fails.
                let up = std::mem::replace(&mut self.up, bytes([&batch]));
                let left = self.held.bytes().saturating_sub(up);
                let _ = self.held.resize(left);
                return Poll::Ready(Some(Ok(batch)));
            }
            if self.ended {
                let _ = self.held.resize(0);
                return Poll::Ready(None);
            }
            let done = match ready!(self.input.poll_next_unpin(cx)) {
                Some(Ok(batch)) => self.gather(batch),
                Some(Err(e)) => return Poll::Ready(Some(Err(e))),
                None => {
                    self.ended = true;
                    let rows = self.rows;
                    self.compute(rows)
                }
            };
            done.map_err(to_df)?;
        }
    }
}
