//! The sections of a block while its views are computed, and their memory.
//!
//! Invariant: what views have made is held of the query's memory. Once no view is left to read some rows, no more of them stays than
//! their table keeps. The rows that the block came with are held by who brought them.

use super::part_order::{is_small, sorted};
use super::views::{has_all_columns, rows_of};
use super::write::stored;
use crate::exec::{QueryEnv, TableRows};
use crate::expr::{internal, metered};
use arrow::array::UInt32Array;
use olly_types::batch::{Batch, BatchColumn, LEAST_ROW_WEIGHT, MOST_ROWS};
use olly_types::budget::Reservation;
use olly_types::command::Section;
use olly_types::port::WriteBlock;
use olly_types::schema::{Engine, TableSchema};
use olly_types::{Code, Error, Result, TableId, limits};
use std::collections::VecDeque;
use std::sync::Arc;

/// What an array takes beside its values: views in a diamond make any number of sections of one row.
const ARRAY_BYTES: u64 = 256;

/// A section's rows with the tables through which they came.
#[derive(Clone)]
pub(super) struct Came {
    pub section: Section,
    pub from: Vec<TableId>,
    /// Distributed and Buffer tables that they were given to: these have views of their own.
    pub fronts: Vec<Arc<TableSchema>>,
}

impl Came {
    /// The bytes that are held for it here.
    fn held(&self) -> u64 {
        let batch = &self.section.batch;
        if self.from.is_empty() { 0 } else { batch.memory_bytes() + ARRAY_BYTES * (1 + batch.columns.len() as u64) }
    }
}

pub(super) struct Sections<'e> {
    env: &'e Arc<QueryEnv>,
    /// In the order in which they were made.
    all: Vec<Came>,
    /// The places of those that views have yet to read, and of the one that they are reading.
    unread: VecDeque<usize>,
    at_hand: Option<usize>,
    /// Of the others.
    kept_bytes: u64,
    held: Reservation,
}

impl<'e> Sections<'e> {
    pub(super) fn new(env: &'e Arc<QueryEnv>) -> Sections<'e> {
        let held = env.memory.empty();
        Sections { env, all: Vec::new(), unread: VecDeque::new(), at_hand: None, kept_bytes: 0, held }
    }

    /// `is_read`: there may be views that read these rows.
    ///
    /// # Errors
    /// 241, and 396 as soon as what is kept is more than an entry holds.
    pub(super) fn add(&mut self, mut came: Came, is_read: bool) -> Result<()> {
        if is_read {
            self.unread.push_back(self.all.len());
        } else {
            came.section = kept(self.env, came.section, &mut self.kept_bytes)?;
        }
        self.held.grow(came.held())?;
        self.all.push(came);
        Ok(())
    }

    /// The next rows for their views, which have all read those that were given before.
    pub(super) fn next_to_read(&mut self) -> Result<Option<Came>> {
        if let Some(read) = self.at_hand.and_then(|at| self.all.get_mut(at)) {
            let others = self.held.bytes().saturating_sub(read.held());
            read.section = kept(self.env, read.section.clone(), &mut self.kept_bytes)?;
            self.held.resize(others + read.held())?;
        }
        self.at_hand = self.unread.pop_front();
        Ok(self.at_hand.and_then(|at| self.all.get(at)).cloned())
    }

    /// The block with all of them, once none is left to read, and the memory of those that views have made.
    pub(super) fn put_into(self, mut block: WriteBlock) -> Result<(WriteBlock, Reservation)> {
        let Sections { env, all, mut held, .. } = self;
        // A view that is dropped meanwhile, as after a POPULATE that has failed, takes its own rows away and no others.
        let stays = |c: &Came| c.from.is_empty() || env.shared.catalog.table_by_id(c.section.table).is_some();
        // Very many rows count for their flush in the place of their bytes, as in a memtable.
        let made = held.bytes();
        held.resize(0)?;
        block.sections = in_pieces(env, all.into_iter().filter(stays).map(|c| c.section).collect())?;
        weigh(&mut block)?;
        held.resize(made)?;
        Ok((block, held))
    }
}

/// What their table keeps of some rows; `bytes` are those of all that was kept.
fn kept(env: &Arc<QueryEnv>, section: Section, bytes: &mut u64) -> Result<Section> {
    if env.shared.catalog.table_by_id(section.table).is_some_and(|t| t.engine == Engine::Null) {
        return Ok(Section { batch: Batch { rows: 0, columns: Vec::new() }, ..section });
    }
    let section = as_part(env, section)?;
    *bytes += section.batch.memory_bytes();
    check_size(*bytes)?;
    Ok(section)
}

/// The rows as a part of their table has them, folded and sorted, once all views have seen them as they came.
fn as_part(env: &Arc<QueryEnv>, section: Section) -> Result<Section> {
    // Beside an ALTER they stay as they are, which changes no answer.
    let table = env.shared.catalog.table_by_id(section.table).filter(|t| t.version == section.schema_version);
    // So do those of OTLP that lack a column which fails for them.
    let is_sorted = |t: &TableSchema| is_small(t, section.batch.rows) && has_all_columns(t, &section.batch);
    let Some(table) = table.filter(|t| t.fold.is_some() || is_sorted(t)) else { return Ok(section) };
    let TableRows { mut columns, mut rows, .. } = rows_of(env, &table, &section)?;
    if super::fold::wanted(env, &table, &columns)? {
        (columns, rows) = super::fold::fold(env, &table, columns, rows)?;
    }
    if is_small(&table, rows) {
        columns = sorted(&table, rows, columns)?;
    }
    Ok(Section { batch: stored(&table, rows, &columns)?, ..section })
}

/// The sections, with several in the place of one that has more rows than a batch of the log may have.
fn in_pieces(env: &QueryEnv, sections: Vec<Section>) -> Result<Vec<Section>> {
    let (mut out, mut flushed) = (Vec::with_capacity(sections.len()), env.memory.reserve(0)?);
    for section in sections {
        let all = section.batch.rows;
        if all as u64 <= MOST_ROWS {
            out.push(section);
            continue;
        }
        // They are flushed together, and a flush asks nobody.
        flushed.grow(all as u64 * LEAST_ROW_WEIGHT)?;
        for at in (0..all).step_by(MOST_ROWS as usize) {
            let rows = (all - at).min(MOST_ROWS as usize);
            let picks = UInt32Array::from_iter_values((at..at + rows).map(|row| row as u32));
            let mut columns = Vec::with_capacity(section.batch.columns.len());
            for column in &section.batch.columns {
                columns.push(BatchColumn {
                    id: column.id,
                    array: metered::take(&column.array, &picks).map_err(internal)?,
                });
            }
            let batch = Batch { rows, columns };
            out.push(Section { table: section.table, schema_version: section.schema_version, batch });
        }
    }
    Ok(out)
}

/// Leaves out the sections without rows, and counts the bytes of a block that has changed.
pub(super) fn weigh(block: &mut WriteBlock) -> Result<()> {
    block.sections.retain(|s| s.batch.rows > 0);
    block.bytes = block.sections.iter().map(|s| s.batch.memory_bytes()).sum();
    check_size(block.bytes)
}

/// What a log entry may hold at most. To cut the block would change what views make of it, and the ids by which a retry is known.
fn check_size(bytes: u64) -> Result<()> {
    if bytes > limits::REQUEST_BODY_BYTES {
        let text = format!(
            "views and defaults make at least {bytes} bytes of one block of rows, {} are possible: insert fewer rows at once",
            limits::REQUEST_BODY_BYTES
        );
        return Err(Error::new(Code::TooManyRowsOrBytes, text));
    }
    Ok(())
}
