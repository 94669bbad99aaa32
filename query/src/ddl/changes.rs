//! What a statement changes of a table's rows in parts: which go, and what comes in their place.
//!
//! Invariant: the log hears rows, no expression, so that every replica does the same.

use super::staged::{Staged, section_of};
use crate::exec::QueryEnv;
use crate::expr::metered;
use arrow::array::{ArrayRef, AsArray, BooleanArray, FixedSizeBinaryArray, RecordBatch, UInt32Array};
use olly_types::batch::{MOST_ROWS, concatenated, value_bytes};
use olly_types::budget::Reservation;
use olly_types::command::{Rewrite, SAFE_ENTRY_BYTES, Section, Staging};
use olly_types::partition::Partitions;
use olly_types::rows::{Place, RowSet};
use olly_types::schema::TableSchema;
use olly_types::{Code, ColumnId, Error, GroupId, PartId, Result, limits};
use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;

/// New rows of several parts that one command brings, and the bits of those that it takes.
const COMMAND_BYTES: u64 = 16 << 20;

/// What is to be changed, by part.
pub(super) struct Changes {
    /// Parts that are meant; None: all.
    meant: Option<HashSet<PartId>>,
    parts: BTreeMap<PartId, Change>,
    held: Reservation,
    /// Bytes of the new rows that are held here.
    bytes: u64,
    /// Beyond these, or [`MOST_ROWS`] rows, they wait in the store. 0 once some do: to gather the others here would only take memory.
    most_bytes: u64,
    /// How many come, here and in the store.
    coming: u64,
    /// Where new rows wait that are too many.
    staged: Option<Staged>,
    /// To look for the rows again once some have gone would find others than these.
    pub is_found_once: bool,
}

#[derive(Default)]
struct Change {
    taken: RowSet,
    /// Stored columns of the rows that come.
    rows: Vec<Vec<ArrayRef>>,
    bytes: u64,
}

/// The places of rows, which are in the first column.
pub(super) fn places(batch: &RecordBatch) -> Result<&FixedSizeBinaryArray> {
    let places = batch.columns().first().and_then(|c| c.as_fixed_size_binary_opt());
    places.ok_or_else(|| Error::new(Code::LogicalError, "rows without their places"))
}

/// Parts of these partitions, among them all that the statement's snapshot has: rows that are made of a part's rows must take these
/// away, or they count twice. A part may be flushed just before the snapshot or dropped just behind it, so both moments are looked at.
fn parts_meant(env: &QueryEnv, table: &TableSchema, which: &Partitions) -> Result<HashSet<PartId>> {
    let mut parts = env.shared.snapshots.parts_of(table.id);
    env.snapshot(table.id)?;
    parts.extend(env.shared.snapshots.parts_of(table.id));
    // Rows are folded by their values, which have another name once the rules of a zone have changed.
    let named = parts.iter().filter(|p| matches!(which, Partitions::Named(name) if *name == p.partition));
    let values: HashSet<&[u8]> = named.map(|p| &*p.partition_bytes).collect();
    let meant = parts.iter().filter(|p| which.has(&p.partition, p.id) || values.contains(&*p.partition_bytes));
    Ok(meant.map(|p| p.id).collect())
}

impl Changes {
    /// Of rows of the table in some partitions, or in all.
    pub fn new(env: &QueryEnv, table: &TableSchema, which: Option<&Partitions>) -> Result<Changes> {
        let meant = which.map(|which| parts_meant(env, table, which)).transpose()?;
        let held = env.memory.reserve(0)?;
        Ok(Changes {
            meant,
            parts: BTreeMap::new(),
            held,
            bytes: 0,
            most_bytes: SAFE_ENTRY_BYTES.min(env.memory.limit() / 4),
            coming: 0,
            staged: None,
            is_found_once: false,
        })
    }

    /// Says what the rows have that come.
    pub fn bring(&mut self, env: &Arc<QueryEnv>, schema: &Arc<TableSchema>, stored: &[ColumnId]) {
        self.staged = Some(Staged::new(env, schema, stored));
    }

    /// The rows of a batch that are in parts which are meant.
    pub fn meant(&self, batch: &RecordBatch) -> Result<RecordBatch> {
        let Some(meant) = &self.meant else { return Ok(batch.clone()) };
        let is_meant =
            |bytes: Option<&[u8]>| bytes.and_then(Place::from_bytes).is_some_and(|p| meant.contains(&p.part));
        let rows: BooleanArray = places(batch)?.iter().map(|bytes| Some(is_meant(bytes))).collect();
        arrow::compute::filter_record_batch(batch, &rows).map_err(crate::expr::internal)
    }

    /// Rows with their places in the first column go, and those of the other columns come, where there are any.
    pub fn add(&mut self, batch: &RecordBatch) -> Result<()> {
        let columns = batch.columns().get(1..).unwrap_or_default();
        let mut of_part: BTreeMap<PartId, Vec<u32>> = BTreeMap::new();
        for (row, bytes) in places(batch)?.iter().enumerate() {
            // What came since the statement began is not meant.
            let Some(place) = bytes.and_then(Place::from_bytes) else { continue };
            if self.meant.as_ref().is_some_and(|meant| !meant.contains(&place.part)) {
                continue;
            }
            let change = self.parts.entry(place.part).or_default();
            let before = change.taken.bytes().len();
            change.taken.insert(place.row);
            self.held.grow((change.taken.bytes().len() - before) as u64)?;
            if !columns.is_empty() {
                of_part.entry(place.part).or_default().push(row as u32);
            }
        }
        for (part, rows) in of_part {
            self.coming += rows.len() as u64;
            let rows = UInt32Array::from(rows);
            let take = |c: &ArrayRef| metered::take(c, &rows).map_err(crate::expr::internal);
            let new = columns.iter().map(take).collect::<Result<Vec<_>>>()?;
            let bytes = new.iter().map(value_bytes).sum();
            self.held.grow(bytes)?;
            self.bytes += bytes;
            let change = self.parts.entry(part).or_default();
            change.bytes += bytes;
            change.rows.push(new);
        }
        if self.bytes > self.most_bytes || self.coming > MOST_ROWS { self.stage() } else { Ok(()) }
    }

    /// The new rows wait in the store from now on.
    fn stage(&mut self) -> Result<()> {
        let staged = self.staged.as_mut();
        let staged = staged.ok_or_else(|| Error::new(Code::LogicalError, "rows that nobody said would come"))?;
        for (part, change) in &mut self.parts {
            change.bytes = 0;
            std::mem::take(&mut change.rows).into_iter().try_for_each(|rows| staged.add(part.group, rows))?;
        }
        self.held.resize(self.held.bytes().saturating_sub(self.bytes))?;
        (self.bytes, self.most_bytes) = (0, 0);
        Ok(())
    }

    /// The row does not go.
    pub fn keep(&mut self, place: Place) {
        if let Some(change) = self.parts.get_mut(&place.part) {
            change.taken.remove(place.row);
        }
    }

    /// How many more rows go than come.
    pub fn fewer(&self) -> u64 {
        self.parts.values().map(|change| change.taken.len()).sum::<u64>().saturating_sub(self.coming)
    }

    /// The group of the rows that go, where all are in one.
    pub fn only_group(&self) -> Option<GroupId> {
        let first = self.parts.keys().next()?.group;
        self.parts.keys().all(|part| part.group == first).then_some(first)
    }

    /// Which rows go.
    pub fn taken(self) -> BTreeMap<PartId, RowSet> {
        self.parts.into_iter().map(|(part, change)| (part, change.taken)).collect()
    }

    /// Tells the log. False: nothing was changed but rows that went, and it must be tried anew. `whole`: all of a group at once.
    pub fn propose(mut self, env: &QueryEnv, schema: &TableSchema, stored: &[ColumnId], whole: bool) -> Result<bool> {
        if self.staged.as_ref().is_some_and(|staged| !staged.is_empty()) {
            self.stage()?;
            if let Some(staged) = self.staged.take() {
                return staged.replace(self.taken());
            }
        }
        self.parts.retain(|_, change| !change.taken.is_empty());
        let mut commands: Vec<(GroupId, u64, Rewrite)> = Vec::new();
        for (part, change) in self.parts {
            let mut sections = sections_of(schema, stored, &change.rows)?;
            let own = change.bytes + change.taken.bytes().len() as u64;
            match commands.last_mut() {
                Some((group, bytes, last)) if *group == part.group && (whole || *bytes + own <= COMMAND_BYTES) => {
                    *bytes += own;
                    last.taken.push((part, change.taken));
                    last.rows.append(&mut sections);
                }
                _ => {
                    let rewrite = Rewrite {
                        table: schema.id,
                        taken: vec![(part, change.taken)],
                        rows: sections,
                        staging: Staging::None,
                    };
                    commands.push((part.group, own, rewrite));
                }
            }
        }
        commit(env, commands.into_iter().map(|(group, _, rewrite)| (group, rewrite)).collect(), self.is_found_once)
    }
}

/// New rows, put together to about an entry's size at a time: the log does not take a large batch that is packed very well.
fn sections_of(schema: &TableSchema, stored: &[ColumnId], mut pieces: &[Vec<ArrayRef>]) -> Result<Vec<Section>> {
    let mut sections = Vec::new();
    while !pieces.is_empty() {
        let mut bytes = 0;
        let last = pieces.iter().position(|piece| {
            bytes += piece.iter().map(value_bytes).sum::<u64>();
            bytes >= limits::ENTRY_BYTES
        });
        let (some, rest) = pieces.split_at(last.map_or(pieces.len(), |at| at + 1));
        pieces = rest;
        let rows: usize = some.iter().filter_map(|r| r.first()).map(|a| a.len()).sum();
        let mut columns = Vec::with_capacity(stored.len());
        for (i, id) in stored.iter().enumerate() {
            let all: Vec<&dyn arrow::array::Array> = some.iter().filter_map(|r| r.get(i)).map(|a| a.as_ref()).collect();
            columns.push((*id, concatenated(&all)?));
        }
        sections.push(section_of(schema, rows, &columns)?);
    }
    Ok(sections)
}

/// Tells the log the commands of one statement. False: a part was dropped meanwhile, and nothing was changed but rows that went;
/// not even these under [`Changes::is_found_once`].
///
/// A query that must end does so before the first of them; from then on all are told, or half of its rows would be changed for good.
pub(super) fn commit(env: &QueryEnv, commands: Vec<(GroupId, Rewrite)>, is_found_once: bool) -> Result<bool> {
    env.cancel.check()?;
    let (shared, tenant) = (&env.shared, env.session.tenant.tenant);
    // DROP PARTITION does not wait while the rows are looked for, and while one group refuses the others change theirs.
    if commands.len() > 1 {
        let there: HashSet<PartId> = shared.snapshots.parts().iter().map(|part| part.id).collect();
        let mut taken = commands.iter().flat_map(|(_, rewrite)| &rewrite.taken);
        // A store that lists no parts tells by its answer to the first command.
        if !there.is_empty() && taken.any(|(part, _)| !there.contains(part)) {
            return Ok(false);
        }
    }
    shared.proposer.has_room(&commands)?;
    // Snapshots keep the files of dropped parts, whose room this may come to wait for.
    env.renew();
    shared.mutations.tell(tenant, &env.context.query_id);
    // Of a class that says not to send it again: an UPDATE would change some rows twice.
    let half = |code, why: &str| Error::new(code, format!("Some rows are changed, others are not: {why}"));
    let (bringing, losing): (Vec<_>, Vec<_>) =
        commands.into_iter().partition(|(_, rewrite)| !rewrite.rows.is_empty() || rewrite.staging != Staging::None);
    let mut changed = false;
    // All of a kind at once, so that a kill seldom comes between them. Those that only take rows are the last: a crash before them
    // leaves too many, never too few.
    for (commands, brings) in [(bringing, true), (losing, false)].into_iter().filter(|(all, _)| !all.is_empty()) {
        let answers =
            shared.runtime.block_on(shared.proposer.rewrite(tenant, commands)).unwrap_or_else(|e| vec![Err(e)]);
        changed |= answers.iter().any(|answer| matches!(answer, Ok(true)));
        match all_done(answers) {
            Ok(true) => {}
            Ok(false) if changed && (brings || is_found_once) => {
                return Err(half(Code::Aborted, "parts of the table were dropped meanwhile"));
            }
            Err(e) if changed => return Err(half(e.code, &e.message)),
            other => return other,
        }
    }
    Ok(true)
}

/// The first error among the answers of groups, or whether none has refused.
pub(super) fn all_done(answers: Vec<Result<bool>>) -> Result<bool> {
    answers.into_iter().try_fold(true, |all, answer| answer.map(|done| all && done))
}
