//! The right side of a [`MatchJoin`](super::match_join::MatchJoin), kept by its keys, and how rows of the left find partners in it.
//!
//! Invariant: what is kept is held of the query's memory, and of rows that can never be shown nothing is; no batch has more rows
//! than the one of the left that it is made of and [`PAIRS`].

use super::QueryEnv;
use super::held::shortened;
use super::join_index::{Index, Row};
use super::join_sorted::{Sorted, Values};
use super::own::owned;
use crate::expr::metered::take;
use crate::expr::{copies, eval};
use crate::func::{Column, meeting};
use crate::plan::udf::{ExprUdf, to_df};
use crate::plan::{Inequality, Join, Pick};
use arrow::array::{Array, ArrayRef, BooleanArray, RecordBatch, RecordBatchOptions, UInt32Array, new_null_array};
use arrow::buffer::BooleanBuffer;
use arrow::compute::filter_record_batch;
use arrow::datatypes::{Schema, SchemaRef};
use datafusion::common::Result as DfResult;
use datafusion::physical_plan::SendableRecordBatchStream;
use futures::StreamExt;
use olly_types::batch::{into_concatenated, with_short_dictionaries};
use olly_types::budget::Reservation;
use olly_types::{Code, Error};
use std::sync::Arc;

/// A join whose columns are known by their places.
#[derive(Debug)]
pub(super) struct Work {
    pub kind: Join,
    pub by: Vec<Lookup>,
    /// Whether the left side is expected to have few rows, and the right one many.
    pub is_lopsided: bool,
    pub schema: SchemaRef,
}

/// One of the alternatives by which rows meet.
#[derive(Debug)]
pub(super) struct Lookup {
    /// The keys in the left and in the right side.
    pub on: Vec<[usize; 2]>,
    pub compared: Vec<Inequality<usize>>,
    pub condition: Option<(Arc<ExprUdf>, Vec<Place>)>,
}

impl Lookup {
    /// An index without rows, for the keys of a right side of these columns.
    pub(super) fn empty_index(&self, right: &Schema) -> DfResult<Index> {
        Ok(Index::new(self.on.iter().map(|places| right.field(places[RIGHT]).data_type().clone()).collect())?)
    }

    /// The keys of a batch of one side, and which rows have all of them: NULL has no partner.
    pub(super) fn keys(&self, batch: &RecordBatch, side: usize) -> (Vec<ArrayRef>, Vec<bool>) {
        let keys: Vec<ArrayRef> = self.on.iter().map(|places| Arc::clone(batch.column(places[side]))).collect();
        let compared = self.compared.iter().map(|own| batch.column([own.left, own.right][side]));
        let mut complete = vec![true; batch.num_rows()];
        for nulls in keys.iter().chain(compared).filter_map(|k| k.logical_nulls()) {
            complete.iter_mut().zip(nulls.iter()).for_each(|(complete, valid)| *complete &= valid);
        }
        (keys, complete)
    }
}

/// Where a column that a condition reads is.
#[derive(Clone, Copy, Debug)]
pub(super) enum Place {
    Left(usize),
    Right(usize),
}

impl Work {
    /// Whether several threads may join rows of the left, each by itself.
    pub(super) fn is_parallel(&self) -> bool {
        self.kind.is_rowwise()[0]
    }

    /// Whether the left side is read first, to tell which rows of the right are needed ([`super::join_sought`]).
    pub(super) fn begins_left(&self) -> bool {
        self.is_lopsided && self.kind != Join::Full && self.by.iter().all(|lookup| !lookup.on.is_empty())
    }

    /// Whether it matters that a kept row was a partner before: of anybody, or of the same row by another alternative.
    fn notes_partners(&self) -> bool {
        match self.pick() {
            Some(pick) => pick == Pick::Once,
            None => self.kind == Join::Full || self.by.len() > 1,
        }
    }

    /// Which partner a row gets, where it has one at most. ANTI asks whether there is a first.
    fn pick(&self) -> Option<Pick> {
        match self.kind {
            Join::Match { pick, .. } => Some(pick),
            Join::Anti => Some(Pick::First),
            Join::Inner | Join::Left | Join::Full | Join::Cross => None,
        }
    }
}

/// The row without values, which stands for no partner.
const NOBODY: Row = 0;

/// The keys of a batch of the left for one alternative.
struct Keys {
    /// As the index has them.
    numbers: Vec<u32>,
    /// What it compares.
    sought: Vec<Values>,
}

/// Places in [`Lookup::on`].
pub(super) const LEFT: usize = 0;
pub(super) const RIGHT: usize = 1;

/// The right side.
pub(super) struct Table {
    /// For each alternative.
    indexes: Vec<(Index, Sorted)>,
    /// Columns of the kept rows, of which the first is [`NOBODY`]: each in one piece, with one dictionary.
    columns: Vec<ArrayRef>,
    rows: Row,
    held: Reservation,
}

/// A batch of the left whose rows may have many partners, and how far these have been gone through.
struct Open {
    batch: RecordBatch,
    keys: Vec<Keys>,
    row: usize,
    alternative: usize,
    partner: usize,
}

/// A join under way.
pub(super) struct Joining {
    work: Arc<Work>,
    env: Arc<QueryEnv>,
    table: Arc<Table>,
    left: Option<SendableRecordBatchStream>,
    open: Option<Open>,
    /// Rows in the batches of the left that are done.
    joined: usize,
    /// For each kept row the number, from 1, of the last row of the left that has got it, where somebody asks.
    taken: Vec<usize>,
    _taken_held: Reservation,
    /// The number of the last row of the left that has got any.
    partnered: usize,
    /// Of FULL: the last kept row that has been given if it had no partner.
    swept: Row,
}

impl Table {
    /// Reads all of the right side.
    pub(super) async fn of(
        mut right: SendableRecordBatchStream,
        work: Arc<Work>,
        env: Arc<QueryEnv>,
    ) -> DfResult<Table> {
        let empty = RecordBatch::new_empty(right.schema());
        let mut pieces: Vec<_> = empty.columns().iter().map(|c| vec![new_null_array(c.data_type(), 1)]).collect();
        let mut table = Table { indexes: Vec::new(), columns: Vec::new(), rows: 1, held: env.memory.empty() };
        for lookup in &work.by {
            table.indexes.push((lookup.empty_index(empty.schema_ref())?, Sorted::new(&lookup.compared, &empty)?));
        }
        while let Some(batch) = right.next().await {
            env.cancel.check().map_err(to_df)?;
            if let Some(kept) = table.add(&batch?, &work)? {
                pieces.iter_mut().zip(kept.columns()).for_each(|(all, own)| all.push(Arc::clone(own)));
            }
        }
        for pieces in pieces {
            // The pieces of one column at a time stand beside their copy.
            let mut copy = env.memory.empty();
            room(&mut copy, pieces.iter().map(|piece| copies::whole(piece.as_ref())).sum())?;
            table.columns.push(into_concatenated(pieces).map_err(to_df)?);
        }
        for (index, sorted) in &mut table.indexes {
            index.close();
            sorted.close(index);
        }
        Ok(table)
    }

    /// The keys of a batch of the left by each alternative.
    fn keys(&self, batch: &RecordBatch, work: &Work) -> DfResult<Vec<Keys>> {
        let of = |(lookup, (index, sorted)): (&Lookup, &(Index, Sorted))| {
            let (keys, complete) = lookup.keys(batch, LEFT);
            Ok(Keys { numbers: index.numbers(&index.hashed(&keys)?, &complete), sought: sorted.sought(batch)? })
        };
        work.by.iter().zip(&self.indexes).map(of).collect()
    }

    /// Notes the rows of a batch that can be shown, and gives them.
    fn add(&mut self, batch: &RecordBatch, work: &Work) -> DfResult<Option<RecordBatch>> {
        if batch.num_rows() > (Row::MAX - self.rows) as usize {
            return Err(to_df(Error::new(
                Code::SetSizeLimitExceeded,
                "The right table of this JOIN has more than 2^32 rows",
            )));
        }
        let any_will_do = matches!(work.pick(), Some(Pick::First | Pick::Once));
        let indexed = |all: &[(Index, Sorted)]| all.iter().map(|own| own.0.bytes() + own.1.bytes()).sum::<u64>();
        let before = indexed(&self.indexes);
        let mut keep = vec![work.kind == Join::Full; batch.num_rows()];
        let mut noted = Vec::with_capacity(work.by.len());
        for (lookup, (index, _)) in work.by.iter().zip(&mut self.indexes) {
            let (keys, complete) = lookup.keys(batch, RIGHT);
            let hashed = index.hashed(&keys)?;
            let places = index.add(&hashed, &complete, any_will_do && lookup.condition.is_none());
            places.iter().for_each(|i| keep[*i] = true);
            noted.push(places);
        }
        if !keep.contains(&true) {
            return Ok(None);
        }
        let mut rows = vec![NOBODY; keep.len()];
        for (row, keep) in rows.iter_mut().zip(&keep) {
            *row = self.rows;
            self.rows += Row::from(*keep);
        }
        for ((index, _), places) in self.indexes.iter_mut().zip(noted) {
            index.set_rows(places.into_iter().map(|i| rows[i]));
        }
        let keep = BooleanArray::new(BooleanBuffer::collect_bool(keep.len(), |i| keep[i]), None);
        let kept = owned(shortened(filter_record_batch(batch, &keep)?)?)?;
        self.indexes.iter_mut().try_for_each(|(_, sorted)| sorted.add(&kept))?;
        let bytes = indexed(&self.indexes).saturating_sub(before) as usize + kept.get_array_memory_size();
        room(&mut self.held, bytes).map(|()| Some(kept))
    }

    /// The kept rows among which row `i` of the left has its partners by an alternative.
    #[inline]
    fn among(&self, keys: &[Keys], alternative: usize, i: usize) -> &[Row] {
        let (keys, (index, sorted)) = (&keys[alternative], &self.indexes[alternative]);
        let places = index.places_of(keys.numbers[i]);
        if keys.sought.is_empty() { index.rows(places) } else { sorted.among(index, places, &keys.sought, i) }
    }

    /// Values of column `i` of kept rows.
    fn picked(&self, i: usize, rows: &UInt32Array, held: &mut Reservation) -> DfResult<ArrayRef> {
        with_short_dictionaries(&repeated(&self.columns[i], rows, held)?).map_err(to_df)
    }
}

impl Joining {
    pub(super) fn begin(
        left: SendableRecordBatchStream,
        table: Arc<Table>,
        work: Arc<Work>,
        env: Arc<QueryEnv>,
    ) -> DfResult<Joining> {
        let (noted, mut _taken_held) =
            (if work.notes_partners() { table.rows as usize } else { 0 }, env.memory.empty());
        room(&mut _taken_held, noted * size_of::<usize>())?;
        let taken = vec![0; noted];
        let left = Some(left);
        Ok(Joining { work, env, table, left, open: None, joined: 0, taken, _taken_held, partnered: 0, swept: NOBODY })
    }

    /// The next rows, which may be none.
    pub(super) async fn next(&mut self) -> DfResult<Option<RecordBatch>> {
        self.env.cancel.check().map_err(to_df)?;
        if let Some(open) = self.open.take() {
            return self.with_all(open).map(Some);
        }
        let Some(left) = &mut self.left else { return self.unpartnered() };
        let Some(batch) = left.next().await.transpose()? else {
            self.left = None;
            return self.unpartnered();
        };
        let keys = self.table.keys(&batch, &self.work)?;
        match self.work.pick() {
            Some(pick) => self.with_one(&batch, &keys, pick),
            None => self.with_all(Open { batch, keys, row: 0, alternative: 0, partner: 0 }),
        }
        .map(Some)
    }

    /// A batch of the left with one partner a row. As in ClickHouse an alternative is asked where those before it have none.
    fn with_one(&mut self, batch: &RecordBatch, keys: &[Keys], pick: Pick) -> DfResult<RecordBatch> {
        let mut found = vec![NOBODY; batch.num_rows()];
        for (alternative, lookup) in self.work.by.iter().enumerate() {
            let (own, (index, _)) = (&keys[alternative], &self.table.indexes[alternative]);
            if lookup.condition.is_none() && own.sought.is_empty() && pick != Pick::Same {
                // The key alone decides, as in most joins: nothing else is looked up for each row.
                for (row, number) in found.iter_mut().zip(&own.numbers).filter(|(row, _)| **row == NOBODY) {
                    *row = index.rows(index.places_of(*number)).first().copied().unwrap_or(NOBODY);
                }
                continue;
            }
            let candidates = |i: usize| {
                let rows = self.table.among(keys, alternative, i);
                if pick == Pick::Same { rows.get(self.joined + i..).unwrap_or_default() } else { rows }
            };
            if lookup.condition.is_none() {
                for (i, row) in found.iter_mut().enumerate().filter(|(_, row)| **row == NOBODY) {
                    *row = candidates(i).first().copied().unwrap_or(NOBODY);
                }
                continue;
            }
            let open = (0..found.len()).filter(|i| found[*i] == NOBODY).map(|i| (i, candidates(i))).collect();
            self.first_met(batch, lookup, open, &mut found)?;
        }
        if pick == Pick::Once {
            for row in found.iter_mut().filter(|row| **row != NOBODY) {
                if std::mem::replace(&mut self.taken[*row as usize], 1) != 0 {
                    *row = NOBODY;
                }
            }
        }
        self.joined += found.len();
        let is_anti = self.work.kind == Join::Anti;
        let (alone, partnered) = (is_anti || self.work.kind.keeps_left(), !is_anti);
        let stays = move |row: &Row| if *row == NOBODY { alone } else { partnered };
        let staying = BooleanBuffer::collect_bool(found.len(), |i| stays(&found[i]));
        let batch = filter_record_batch(batch, &BooleanArray::new(staying, None))?;
        found.retain(stays);
        self.beside(batch.columns().to_vec(), &found.into(), self.env.memory.empty())
    }

    /// Looks for the first candidate of each open row that meets the condition, over about a batch of pairs at a time.
    fn first_met(
        &self,
        batch: &RecordBatch,
        lookup: &Lookup,
        mut open: Vec<(usize, &[Row])>,
        found: &mut [Row],
    ) -> DfResult<()> {
        loop {
            open.retain(|(i, among)| !among.is_empty() && found[*i] == NOBODY);
            if open.is_empty() {
                return Ok(());
            }
            self.env.cancel.check().map_err(to_df)?;
            let each = (PAIRS / open.len()).max(1);
            let mut pairs: Vec<(usize, Row)> = Vec::with_capacity(each * open.len());
            for (i, among) in &mut open {
                let (now, later) = among.split_at(each.min(among.len()));
                pairs.extend(now.iter().map(|row| (*i, *row)));
                *among = later;
            }
            for (i, row) in self.met(batch, lookup, pairs)? {
                if found[i] == NOBODY {
                    found[i] = row;
                }
            }
        }
    }

    /// The next rows of a batch of the left with all of their partners: each once, by the first alternative that finds it.
    fn with_all(&mut self, mut at: Open) -> DfResult<RecordBatch> {
        let (first, rows) = (at.row, at.batch.num_rows());
        let mut candidates = vec![Vec::new(); self.work.by.len()];
        let mut space = PAIRS;
        while at.row < rows && space > 0 {
            let among = &self.table.among(&at.keys, at.alternative, at.row)[at.partner..];
            let now = among.len().min(space);
            candidates[at.alternative].extend(among[..now].iter().map(|row| (at.row, *row)));
            space -= now;
            at.partner += now;
            if now == among.len() {
                (at.partner, at.alternative) = (0, (at.alternative + 1) % candidates.len());
                at.row += usize::from(at.alternative == 0);
            }
        }
        let mut met = Vec::new();
        for (lookup, pairs) in self.work.by.iter().zip(candidates) {
            met.extend(self.met(&at.batch, lookup, pairs)?);
        }
        met.sort_by_key(|(i, _)| *i);
        let (mut met, mut pairs) = (met.into_iter().peekable(), Vec::new());
        for i in first..=at.row {
            let number = self.joined + i + 1;
            while let Some((_, row)) = met.next_if(|(own, _)| *own == i) {
                let last = self.taken.get_mut(row as usize);
                if last.is_none_or(|last| std::mem::replace(last, number) != number) {
                    pairs.push((i, row));
                    self.partnered = number;
                }
            }
            if i < at.row && self.partnered != number && self.work.kind.keeps_left() {
                pairs.push((i, NOBODY));
            }
        }
        let (mut held, (left, right)) = (self.env.memory.empty(), sides(&pairs));
        let left = at.batch.columns().iter().map(|c| repeated(c, &left, &mut held)).collect::<DfResult<_>>()?;
        match at.row < rows {
            true => self.open = Some(at),
            false => self.joined += rows,
        }
        self.beside(left, &right, held)
    }

    /// Of FULL, when the left has ended: those of the next kept rows that nobody has got.
    fn unpartnered(&mut self) -> DfResult<Option<RecordBatch>> {
        let next = self.swept + 1..self.table.rows.min(self.swept.saturating_add(PAIRS as Row));
        if self.work.kind != Join::Full || next.is_empty() {
            return Ok(None);
        }
        self.swept = next.end - 1;
        let rows = UInt32Array::from_iter_values(next.filter(|row| self.taken[*row as usize] == 0));
        let fields = self.work.schema.fields();
        let of_left = &fields[..fields.len() - self.table.columns.len()];
        let (mut held, first) = (self.env.memory.empty(), UInt32Array::from(vec![0; rows.len()]));
        let left = of_left.iter().map(|f| repeated(&new_null_array(f.data_type(), 1), &first, &mut held));
        self.beside(left.collect::<DfResult<_>>()?, &rows, held).map(Some)
    }

    /// The pairs, of a row of the batch and a kept one, that meet an alternative's condition.
    fn met(&self, batch: &RecordBatch, lookup: &Lookup, mut pairs: Vec<(usize, Row)>) -> DfResult<Vec<(usize, Row)>> {
        let Some((condition, read)) = lookup.condition.as_ref().filter(|_| !pairs.is_empty()) else {
            return Ok(pairs);
        };
        let (mut held, (left, right)) = (self.env.memory.empty(), sides(&pairs));
        let mut args = Vec::with_capacity(read.len());
        for place in read {
            args.push(Column::Array(match place {
                Place::Left(i) => repeated(batch.column(*i), &left, &mut held)?,
                Place::Right(i) => self.table.picked(*i, &right, &mut held)?,
            }));
        }
        let met = eval(&condition.expr, &args, pairs.len(), &self.env.context);
        let met = met.and_then(|met| meeting(&met.into_array(pairs.len())?)).map_err(to_df)?;
        let mut met = met.iter();
        pairs.retain(|_| met.next() == Some(Some(true)));
        Ok(pairs)
    }

    /// Columns of the left with those of their rows' partners.
    fn beside(
        &self,
        mut columns: Vec<ArrayRef>,
        partners: &UInt32Array,
        mut held: Reservation,
    ) -> DfResult<RecordBatch> {
        for i in 0..self.table.columns.len() {
            columns.push(self.table.picked(i, partners, &mut held)?);
        }
        let options = RecordBatchOptions::new().with_row_count(Some(partners.len()));
        Ok(RecordBatch::try_new_with_options(Arc::clone(&self.work.schema), columns, &options)?)
    }
}

fn sides(pairs: &[(usize, Row)]) -> (UInt32Array, UInt32Array) {
    let left = UInt32Array::from_iter_values(pairs.iter().map(|(i, _)| *i as u32));
    (left, UInt32Array::from_iter_values(pairs.iter().map(|(_, row)| *row)))
}

/// Values of a column at these places.
fn repeated(column: &ArrayRef, places: &UInt32Array, held: &mut Reservation) -> DfResult<ArrayRef> {
    room(held, copies::taken(column, places))?;
    Ok(take(column, places)?)
}

/// Pairs of rows that a condition is given at once.
const PAIRS: usize = 8192;

/// Holds what copies take before they are made: a wide value is copied for each row that it meets.
pub(super) fn room(held: &mut Reservation, bytes: usize) -> DfResult<()> {
    held.grow(bytes as u64).map_err(|e| to_df(e.into()))
}
