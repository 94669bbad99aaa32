//! Log entries become state. No I/O, no clock: what an entry does follows from it and the entries before it.

use super::Shard;
use super::inner::{Inner, Job, JobKind, Pending, Table};
use super::types::{Applied, LogPosition};
use crate::error::{Error, Result};
use crate::manifest::{IdEntry, MergeEntry, Op};
use crate::memtable::{MemBatch, Memtable};
use olly_types::command::{Command, Entry, Request, Rewrite, Staging};
use olly_types::port::Written;
use olly_types::rows::RowSet;
use olly_types::{LogIndex, PartId, TableId};
use std::sync::Arc;

impl Shard {
    /// Applies an entry. Entries come in log order; one that is applied already is skipped where it has had its effect.
    ///
    /// # Errors
    /// Only where the shard cannot go on: it was poisoned, or the entry names a table that never was.
    pub fn apply(&self, at: LogPosition, entry: &Entry) -> Result<Applied> {
        let mut inner = self.lock();
        advance(&mut inner, at)?;
        let index = at.index.0;
        let mut out = Applied::default();
        let over = inner.dedup.is_over(index);
        match &entry.command {
            // That it is done may not have reached the manifest's list of merges.
            Command::Merge { .. } if over => inner.pending.push(Pending::from(Op::Merged(index))),
            Command::DropParts { .. } | Command::SetAside { .. } if over => {}
            Command::Write { requests } => {
                for (ordinal, request) in requests.iter().enumerate() {
                    let written = self.write(&mut inner, index, ordinal as u32, entry, request)?;
                    out.written.push(written);
                }
            }
            Command::RegisterSchema(schema) => {
                inner.note_registered(index, schema);
                let known = inner.tables.get(&schema.id);
                if known.is_none_or(|t| t.version(schema.version).is_none()) {
                    let table = inner.tables.entry(schema.id).or_insert_with(Table::empty);
                    let place = table.schemas.partition_point(|s| s.version < schema.version);
                    table.schemas.insert(place, Arc::clone(schema));
                    inner.note_changed(index, schema.id);
                    inner.note_versions(schema.id);
                    inner.pending.push(Pending::from(Op::Schema(Arc::clone(schema))));
                    self.persist_later(&mut inner, index, entry);
                    out.queued = true;
                }
            }
            Command::Truncate(table) => {
                if clear(&mut inner, *table, index) {
                    inner.pending.push(Pending::from(Op::Truncated(*table, index + 1)));
                    self.persist_later(&mut inner, index, entry);
                    out.queued = true;
                }
            }
            Command::DropTable(table) => {
                let exists = inner.tables.get(table).is_some_and(|t| t.dropped.is_none());
                if exists && clear(&mut inner, *table, index) {
                    if let Some(t) = inner.tables.get_mut(table) {
                        t.dropped = Some(index);
                    }
                    inner.pending.push(Pending::from(Op::Truncated(*table, index + 1)));
                    inner.pending.push(Pending::from(Op::Dropped(*table, index)));
                    inner.note_changed(index, *table);
                    self.persist_later(&mut inner, index, entry);
                    out.queued = true;
                }
            }
            Command::Flush { table } => {
                inner.dedup.age(index, entry.proposed_at.0);
                out.queued = freeze(&mut inner, *table, index, entry.proposed_at.0);
            }
            Command::Merge { table, parts } => {
                if let Some(schema) = inner.schema_at(*table, index) {
                    let (time, version) = (entry.proposed_at.0, schema.version);
                    let kind = JobKind::Merge { schema, parts: parts.clone() };
                    let merge = MergeEntry { table: *table, index, time, version, parts: parts.clone() };
                    inner.pending.push(Pending::from(Op::Merge(merge)));
                    inner.queue(index, time, *table, kind);
                    out.queued = true;
                }
            }
            Command::DropParts { table, parts } => {
                if inner.tables.contains_key(table) {
                    let kind = JobKind::DropParts { parts: parts.clone() };
                    inner.queue(index, entry.proposed_at.0, *table, kind);
                    out.queued = true;
                }
            }
            Command::SetAside { table, parts, aside } => {
                if let Some(schema) = inner.schema_at(*table, index) {
                    let kind = JobKind::SetAside { schema, parts: parts.clone(), aside: *aside };
                    inner.queue(index, entry.proposed_at.0, *table, kind);
                    out.queued = true;
                }
            }
            Command::Move(moved) => {
                out.queued = !over && inner.accept(index, entry.proposed_at.0, moved);
                out.refused = !out.queued;
            }
            Command::ForgetIds { table, partition: None } => inner.dedup.clear(index, *table),
            Command::ForgetIds { table, partition: Some(name) } => inner.dedup.clear_partition(index, *table, name),
            Command::Rewrite(rewrite) => {
                if let Some(t) = inner.tables.get_mut(&rewrite.table) {
                    t.named = index;
                }
                out.queued = !over && self.rewrite(&mut inner, index, entry, rewrite);
                out.refused = !out.queued;
            }
        }
        if out.refused && !over {
            inner.dedup.pass_over(index);
        }
        Ok(out)
    }

    /// An entry without effect on the state (Raft's own).
    pub fn apply_blank(&self, at: LogPosition) -> Result<()> {
        advance(&mut self.lock(), at)
    }

    /// A change of Raft's membership; `blob` is kept as it is.
    pub fn apply_membership(&self, at: LogPosition, blob: Arc<[u8]>) -> Result<()> {
        let mut inner = self.lock();
        advance(&mut inner, at)?;
        inner.membership = Some((at, Arc::clone(&blob)));
        inner.pending.push(Pending::from(Op::Membership(at, blob)));
        Ok(())
    }

    fn write(&self, inner: &mut Inner, index: u64, ordinal: u32, entry: &Entry, request: &Request) -> Result<Written> {
        let time = entry.proposed_at.0;
        // A replay decodes a duplicate too.
        for section in &request.sections {
            inner.tables.entry(section.table).and_modify(|table| table.named = index);
        }
        if let Some(id) = request.id {
            let table = request.sections.first().map_or(TableId(0), |s| s.table);
            if !inner.dedup.accept(IdEntry { table, index, ordinal, time, id }) {
                return Ok(Written::Duplicate);
            }
        }
        for section in &request.sections {
            let Some(table) = inner.tables.get_mut(&section.table) else {
                let e = format!("entry {index} writes to table {}, which was never registered", section.table);
                return Err(Error::Rejected(olly_types::Error::fatal(olly_types::Code::UnknownTable, e)));
            };
            if index < table.flushed || table.dropped.is_some() || section.batch.rows == 0 {
                continue;
            }
            let Some(schema) = table.version(section.schema_version).or(table.schema()).cloned() else {
                let e = format!("entry {index} has rows of an unknown schema of table {}", section.table);
                return Err(Error::Rejected(olly_types::Error::fatal(olly_types::Code::LogicalError, e)));
            };
            let (batch, held) = (section.batch.clone(), self.options.memtables.empty());
            let (at, times) = ((index, index), (time, time));
            table.active.push(MemBatch::new(entry.tenant, section.schema_version, at, times, batch, held), &schema);
        }
        for p in &request.positions {
            inner.pending.push(Pending::from(Op::Position(p.clone())));
        }
        Ok(Written::Stored)
    }

    /// Queues a rewrite. False: one of its parts is no more, or will not be.
    fn rewrite(&self, inner: &mut Inner, index: u64, entry: &Entry, rewrite: &Rewrite) -> bool {
        let (parts, taken): (Vec<PartId>, Vec<RowSet>) = rewrite.taken.iter().cloned().unzip();
        let live = inner.tables.get(&rewrite.table).filter(|t| t.dropped.is_none());
        let done = live.is_some_and(|t| index < t.staged.max(t.truncated));
        let Some(schema) = inner.schema_at(rewrite.table, index) else { return false };
        let some = match rewrite.staging {
            Staging::None => !parts.is_empty(),
            Staging::Under(_) => !done,
            Staging::Claim(label) => inner.waits(rewrite.table, label),
        };
        // A replay does not find those that were dropped ahead of it.
        let left: Vec<PartId> = parts.iter().copied().filter(|part| !inner.is_overtaken(index, *part)).collect();
        if !some || !inner.stand(rewrite.table, &left) {
            return false;
        }
        let (time, at) = ((entry.proposed_at.0, entry.proposed_at.0), (index, index));
        let new = rewrite.rows.iter().filter(|s| s.batch.rows > 0).map(|s| {
            let held = self.options.memtables.empty();
            Arc::new(MemBatch::new(entry.tenant, s.schema_version, at, time, s.batch.clone(), held))
        });
        let staging = rewrite.staging;
        let kind = JobKind::Rewrite { schema, parts, taken: taken.into(), rows: new.collect(), staging };
        inner.queue(index, entry.proposed_at.0, rewrite.table, kind);
        true
    }

    fn persist_later(&self, inner: &mut Inner, index: u64, entry: &Entry) {
        let waiting = |j: &Job| matches!(j.kind, JobKind::Persist) && !j.running;
        if !inner.jobs.iter().any(waiting) {
            inner.queue(index, entry.proposed_at.0, TableId(0), JobKind::Persist);
        }
        inner.forget_dropped(index);
    }
}

/// The entry at `at` is being applied.
fn advance(inner: &mut Inner, at: LogPosition) -> Result<()> {
    inner.check()?;
    if at.index < LogIndex(inner.next_index()) && inner.applied.is_some() {
        let e = format!("entry {} applied after {}", at.index, inner.last_index());
        return Err(Error::Rejected(olly_types::Error::fatal(olly_types::Code::LogicalError, e)));
    }
    if inner.term.is_none_or(|t| (t.term, t.leader) != (at.term, at.leader)) {
        inner.term = Some(at);
        inner.pending.push(Pending::from(Op::Term(at)));
    }
    inner.applied = Some(at);
    Ok(())
}

/// Removes a table's rows up to an entry. False if that has happened before (a replay).
fn clear(inner: &mut Inner, table: TableId, index: u64) -> bool {
    let Some(t) = inner.tables.get_mut(&table).filter(|t| t.truncated <= index) else { return false };
    t.active = Memtable::default();
    t.frozen.clear();
    t.truncated = index + 1;
    t.flushed = t.flushed.max(index + 1);
    inner.dedup.clear(index, table);
    let lost: Vec<PartId> = std::mem::take(&mut t.lost).into_keys().collect();
    let aside = std::mem::take(&mut t.aside);
    for (id, part) in std::mem::take(&mut t.parts) {
        inner.pending.push(Pending { doom: Some(part.reader), ..Op::RemovePart(table, id).into() });
    }
    for id in lost {
        inner.pending.push(Pending { remove: Some(id), ..Op::RemovePart(table, id).into() });
    }
    for (id, part) in aside {
        let remove = part.reader.is_none().then_some(id);
        inner.pending.push(Pending { op: Op::RemoveAside(table, id), doom: part.reader, remove });
    }
    // Work that waits is void, but for what changes another table as well; what runs finds out when it is done.
    let stays = |j: &Job| j.running || matches!(j.kind, JobKind::Persist | JobKind::Move { .. });
    let void = |j: &Job| j.table == table && !stays(j);
    let merges = inner.jobs.iter().filter(|j| void(j) && matches!(j.kind, JobKind::Merge { .. }));
    inner.pending.extend(merges.map(|j| Pending::from(Op::Merged(j.index))));
    inner.jobs.retain(|j| !void(j));
    true
}

/// Closes the memtable for a flush.
fn freeze(inner: &mut Inner, table: TableId, index: u64, time: i64) -> bool {
    let Some(schema) = inner.schema_at(table, index) else { return false };
    let Some(t) = inner.tables.get_mut(&table) else { return false };
    if t.active.batches.is_empty() {
        return false;
    }
    let memtable = std::mem::take(&mut t.active);
    let job = inner.queue(index, time, table, JobKind::Flush { schema });
    if let Some(t) = inner.tables.get_mut(&table) {
        t.frozen.push(super::inner::Frozen { job, batches: memtable.batches });
    }
    true
}
