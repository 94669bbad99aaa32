//! One stream of a scan: units of work in turn, each a batch, or several where its rows share wide values.
//!
//! Invariant: what is decoded is reserved before it is read, and held until the next batch is asked for.

use super::Unit;
use super::numbers::{Behind, Numbers};
use super::pieces::Pieces;
use super::texts::Texts;
use crate::error::Result;
use crate::part::reader::{Holds, PartReader};
use crate::part::source::{self, Source};
use crate::part::{access, sizes};
use arrow::array::{AsArray, FixedSizeBinaryArray};
use memchr::memmem::Finder;
use olly_types::batch::value_bytes;
use olly_types::budget::{Budget, Reservation};
use olly_types::port::{Access, Prune, ScanBatch, ScanColumn, ScanRequest, ScanStream};
use olly_types::rows::{NOWHERE, PLACE_BYTES, Place};
use olly_types::{Code, ColumnDef, LogIndex, TableSchema, Type};
use parking_lot::Mutex;
use std::collections::VecDeque;
use std::ops::Range;
use std::sync::Arc;

/// What is read, with the definitions of the columns.
pub(crate) type Columns = Arc<[(ScanColumn, ColumnDef)]>;

/// The request's columns, checked against the schema.
pub(crate) fn columns(schema: &TableSchema, request: &ScanRequest) -> Result<Columns> {
    let mut out = Vec::with_capacity(request.columns.len());
    for c in &request.columns {
        let def = schema.column(c.column).filter(|d| d.is_stored()).ok_or_else(|| {
            let message = format!("Column {} is not stored in table {}.{}", c.column, schema.database, schema.name);
            olly_types::Error::new(Code::NoSuchColumnInTable, message)
        })?;
        access::access_type(&def.ty, &c.access)?;
        out.push((c.clone(), def.clone()));
    }
    Ok(out.into())
}

/// Work that is left, of one stream or of several.
#[derive(Clone)]
pub(crate) struct Units(Arc<Mutex<VecDeque<Unit>>>);

impl Units {
    pub fn new(units: Vec<Unit>) -> Units {
        Units(Arc::new(Mutex::new(units.into())))
    }
    fn next(&self) -> Option<Unit> {
        self.0.lock().pop_front()
    }
}

pub(crate) struct Stream {
    units: Units,
    columns: Columns,
    /// These are tried before the other columns are read; only the rows that pass are read of those.
    behind: Option<Behind>,
    numbers: Vec<Numbers>,
    texts: Vec<Texts>,
    /// What is kept between granules of a part, by its path.
    holds: Option<(String, Holds)>,
    batch_rows: usize,
    /// Rows that may still be wanted.
    left: usize,
    /// The rest of a batch that was larger than wanted.
    rest: Option<(ScanBatch, usize)>,
    /// The rest of a unit that is made piece by piece.
    pieces: Option<Pieces>,
    /// The memory of the last batch and of what is held beside it.
    held: Option<Reservation>,
}

impl Stream {
    pub fn new(units: Units, columns: &Columns, request: &ScanRequest) -> Stream {
        let type_of = |wanted: &ScanColumn| {
            let (c, def) = columns.iter().find(|(c, _)| c == wanted)?;
            access::access_type(&def.ty, &c.access).ok()
        };
        Stream {
            units,
            behind: Behind::of(request),
            numbers: Numbers::of(request, type_of),
            texts: Texts::of(request, type_of),
            columns: Arc::clone(columns),
            holds: None,
            batch_rows: if request.batch_rows == 0 { usize::MAX } else { request.batch_rows },
            left: request.limit.unwrap_or(usize::MAX),
            rest: None,
            pieces: None,
            held: request.memory.as_ref().map(Budget::empty),
        }
    }

    /// Holds this many bytes from now on.
    fn reserve(&mut self, bytes: u64) -> Result<()> {
        match &mut self.held {
            // Not as lack of memory for storage's own work: the query is to know whether it passes.
            Some(held) => held.resize(bytes).map_err(|e| olly_types::Error::from(e).into()),
            None => Ok(()),
        }
    }

    fn read(&mut self, unit: Unit) -> Result<ScanBatch> {
        match unit {
            Unit::Memory(b) => {
                let stored = self.columns.iter().filter_map(|(_, def)| b.batch.column(def.id));
                let decoded: u64 = stored.map(|s| 2 * value_bytes(&s.array)).sum();
                self.reserve(decoded)?;
                let (rows, mut read_bytes) = (b.batch.rows, 0);
                let passed = self.sources(0..rows, false, |c, def, needed| match b.batch.column(def.id) {
                    _ if c.access == Access::Place => places(rows, |_| NOWHERE),
                    Some(stored) => {
                        read_bytes += value_bytes(&stored.array);
                        if let Needed::With(needle) = needed
                            && let Some(texts) = stored.array.as_binary_opt::<i32>()
                            && c.access == Access::Whole
                            && needle.find(texts.value_data()).is_none()
                        {
                            return Ok(Source::Missing(rows));
                        }
                        if let Access::MapValue(key) = &c.access
                            && let Some(found) = access::stored_value(&stored.array, &def.ty, key)?
                        {
                            return Ok(found);
                        }
                        if c.access == Access::Size
                            && let Some(found) = sizes::of_stored(&stored.array, &def.ty)
                        {
                            return Ok(found);
                        }
                        let values = !matches!(c.access, Access::MapKeys | Access::MapContains(_));
                        access::accessed(&source::read_stored(&stored.array, &def.ty, values)?, &def.ty, &c.access)
                    }
                    None => Ok(Source::Missing(rows)),
                })?;
                self.first_batch(rows, passed, read_bytes, 0)
            }
            Unit::Granule { part, granule, rows } => {
                let mut holds = match self.holds.take() {
                    Some((path, holds)) if path == part.path => holds,
                    _ => Holds::default(),
                };
                holds.read_bytes = 0;
                let metas = self.columns.iter().filter_map(|(c, def)| Some((part.footer.column(def.id)?, &c.access)));
                let decoded: u64 = metas.map(|(meta, access)| part.decoded_bytes(meta, access, &holds)).sum();
                self.reserve(holds.memory_bytes() + decoded)?;
                let all = part.footer.granules.get(granule).copied().unwrap_or(0) as usize;
                let given = rows.len();
                let passed = self.sources(rows, true, |c, def, needed| {
                    let meta = part.footer.column(def.id).filter(|meta| c.access == Access::Whole && meta.ty == def.ty);
                    let texts = match (meta, needed) {
                        (Some(meta), Needed::Rows(few)) => part.few_texts(meta, granule, few, &mut holds)?,
                        (Some(meta), Needed::With(needle)) => part.texts_with(meta, granule, needle, &mut holds)?,
                        _ => None,
                    };
                    match texts {
                        Some(texts) => Ok(texts),
                        None => column(&part, granule, all, c, def, &mut holds),
                    }
                })?;
                if let Some(missed) = passed.missed.as_ref().filter(|_| given == all) {
                    part.misses.note(missed, granule, part.footer.granules.len());
                }
                let (read_bytes, beside) = (holds.read_bytes, holds.memory_bytes());
                self.holds = Some((part.path.clone(), holds));
                self.first_batch(given, passed, read_bytes, beside)
            }
        }
    }

    /// Of a unit; it tells what was read for all of them. `beside`: bytes that are held beside the rows.
    fn first_batch(&mut self, looked_at: usize, passed: Passed, read_bytes: u64, beside: u64) -> Result<ScanBatch> {
        let passed_over = looked_at - passed.rows;
        let first = self.piece(Pieces::new(passed.columns, passed.rows, beside))?;
        Ok(ScanBatch { passed_over, passed_by: passed.by, read_bytes, ..first })
    }

    fn piece(&mut self, mut pieces: Pieces) -> Result<ScanBatch> {
        let (batch, bytes) = pieces.batch()?;
        self.reserve(bytes)?;
        self.pieces = (!pieces.is_done()).then_some(pieces);
        Ok(batch)
    }

    /// The next unit that may have wanted rows.
    fn next_unit(&self) -> Option<Unit> {
        loop {
            let unit = self.units.next()?;
            if !self.behind.as_ref().is_some_and(|behind| behind.is_passed(&unit)) {
                return Some(unit);
            }
        }
    }

    /// All columns of those of the rows that the conditions let pass. `is_pruned`: their least and greatest times were looked at.
    fn sources(
        &mut self,
        rows: Range<usize>,
        is_pruned: bool,
        mut read: impl FnMut(&ScanColumn, &ColumnDef, Needed<'_>) -> Result<Source>,
    ) -> Result<Passed> {
        let columns = Arc::clone(&self.columns);
        let mut done: Vec<Option<Source>> = vec![None; columns.len()];
        let (mut left, mut by): (Option<Vec<u32>>, _) = (None, Vec::new());
        let Stream { behind, numbers, texts, .. } = self;
        let behind = behind.iter().map(|behind| (behind.column, Condition::Behind(behind)));
        // Times that have not left a granule out seldom leave out all its rows; a text often does, and then they are not decoded.
        let numbers = numbers.as_slice();
        let ranges = |late: bool| {
            let own = numbers.iter().filter(move |numbers| (is_pruned && numbers.is_time) == late);
            own.map(|numbers| (numbers.column, Condition::Numbers(numbers)))
        };
        let texts = texts.iter_mut().map(|texts| (texts.column, Condition::Texts(texts)));
        for (column, condition) in behind.chain(ranges(false)).chain(texts).chain(ranges(true)) {
            let (Some((c, def)), Some(slot)) = (columns.get(column), done.get_mut(column)) else { continue };
            let source = match (slot.take(), &condition) {
                (Some(source), _) => source,
                (None, Condition::Texts(texts)) => read(c, def, texts.needle().map_or(Needed::All, Needed::With))?,
                (None, _) => read(c, def, Needed::All)?,
            };
            let tried = left.get_or_insert_with(|| (rows.start as u32..rows.end as u32).collect());
            let (all, mut missed) = (tried.len(), None);
            match condition {
                Condition::Behind(behind) => behind.sift(&source, tried).into_iter().for_each(|left| *tried = left),
                Condition::Numbers(numbers) => numbers.sift(&source, tried).into_iter().for_each(|left| *tried = left),
                Condition::Texts(texts) => {
                    texts.sift(&source, tried);
                    if tried.is_empty() && all == rows.len() {
                        missed = texts.kept.clone();
                    }
                }
            }
            by.extend((tried.len() < all).then(|| (column, all - tried.len())));
            if tried.is_empty() {
                return Ok(Passed { rows: 0, columns: Vec::new(), by, missed });
            }
            *slot = Some(source);
        }
        let left = left.filter(|left| left.len() < rows.len());
        let all = done.into_iter().zip(columns.iter()).map(|(source, (c, def))| {
            let source = match source {
                Some(source) => source,
                None => read(c, def, left.as_deref().map_or(Needed::All, Needed::Rows))?,
            };
            let source = match &left {
                // Fewer than there are: who has as many has these.
                Some(left) if source.rows() == left.len() => source,
                Some(left) => source.picked(left)?,
                None => source.slice(rows.start, rows.len()),
            };
            access::access_type(&def.ty, &c.access).map(|ty| (source, ty))
        });
        let all = all.collect::<Result<_>>()?;
        Ok(Passed { rows: left.as_ref().map_or(rows.len(), Vec::len), columns: all, by, missed: None })
    }
}

/// What is needed of a column; who reads it may give all the same.
enum Needed<'a> {
    All,
    /// These rows alone.
    Rows(&'a [u32]),
    /// Nothing, unless a text contains this.
    With(&'a Finder<'static>),
}

enum Condition<'a> {
    Behind(&'a Behind),
    Numbers(&'a Numbers),
    Texts(&'a mut Texts),
}

/// Rows that go up, by columns.
struct Passed {
    rows: usize,
    columns: Vec<(Source, Type)>,
    /// See [`ScanBatch::passed_by`].
    by: Vec<(usize, usize)>,
    /// The condition that none of them matched.
    missed: Option<Prune>,
}

/// Where some rows stand.
fn places(rows: usize, place: impl Fn(usize) -> [u8; PLACE_BYTES]) -> Result<Source> {
    let bytes: Vec<u8> = (0..rows).flat_map(place).collect();
    let array = FixedSizeBinaryArray::try_new(PLACE_BYTES as i32, bytes.into(), None);
    Ok(Source::Plain(Arc::new(array.map_err(crate::error::arrow)?)))
}

fn column(
    part: &Arc<PartReader>,
    granule: usize,
    rows: usize,
    c: &ScanColumn,
    def: &ColumnDef,
    holds: &mut Holds,
) -> Result<Source> {
    if c.access == Access::Place {
        let (id, first) = (part.footer.id, part.granule_rows(granule).start);
        let arrival = LogIndex(part.footer.index.0);
        return places(rows, |row| Place { part: id, row: first + row as u64 }.to_bytes(arrival));
    }
    match part.footer.column(def.id) {
        Some(meta) if meta.ty.is_stored_as(&def.ty) => part.accessed(meta, granule, &c.access, holds),
        Some(meta) if meta.ty == *def.kept_type() => {
            // Codes do for String and for LowCardinality; plain texts get theirs as those of a batch do.
            let whole = match part.accessed(meta, granule, &Access::Whole, holds)? {
                Source::Plain(texts) => source::of_stored(&texts, &def.ty)?,
                coded => coded,
            };
            access::accessed(&whole, &def.ty, &c.access)
        }
        Some(meta) => {
            let what = format!("column {} stored as {} read as {}", def.name, meta.ty, def.ty);
            Err(olly_types::Error::unsupported(what).into())
        }
        None => Ok(Source::Missing(rows)),
    }
}

impl ScanStream for Stream {
    fn next_batch(&mut self) -> olly_types::Result<Option<ScanBatch>> {
        if self.left == 0 {
            return Ok(None);
        }
        let (mut batch, at) = match self.rest.take() {
            Some(rest) => rest,
            None => match self.pieces.take() {
                Some(pieces) => (self.piece(pieces)?, 0),
                None => {
                    let Some(unit) = self.next_unit() else {
                        (self.holds, self.held) = (None, None);
                        return Ok(None);
                    };
                    (self.read(unit)?, 0)
                }
            },
        };
        let n = (batch.rows - at).min(self.batch_rows.max(1));
        let whole = at == 0 && n == batch.rows;
        let out = if whole {
            batch
        } else {
            let arrays = batch.arrays.iter().map(|a| a.slice(at, n)).collect();
            let (passed_over, read_bytes) = if at == 0 { (batch.passed_over, batch.read_bytes) } else { (0, 0) };
            let passed_by = std::mem::take(&mut batch.passed_by);
            if at + n < batch.rows {
                self.rest = Some((batch, at + n));
            }
            ScanBatch { passed_over, passed_by, read_bytes, ..ScanBatch::of(n, arrays) }
        };
        self.left = self.left.saturating_sub(out.rows);
        Ok(Some(out))
    }
}
