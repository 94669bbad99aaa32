//! Work beside the log: flushes, merges, drops, and the manifest edits that bring their outcome into force.

use super::Shard;
use super::inner::{AsidePart, Failure, Inner, JobKind, OpenPart, Pending};
use super::overtaking::Fate;
use super::types::Lane;
use crate::build::flush::{Built, FlushSpec, flush};
use crate::build::merge::{MergeSpec, merge, reserve, room};
use crate::error::{Error, Result, later};
use crate::manifest::{Op, PartEntry};
use crate::memtable::MemBatch;
use crate::part::reader::PartReader;
use crate::part::writer::file_name;
use olly_env::disk;
use olly_types::command::{Aside, Staging};
use olly_types::rows::RowSet;
use olly_types::{LogIndex, PartId, TableId, TableSchema};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::sync::atomic::Ordering;

/// What a worker took from the queue.
pub(super) struct Taken {
    pub id: u64,
    pub index: u64,
    pub time: i64,
    pub table: TableId,
    pub kind: JobKind,
    /// By the clock that never goes back, for those who watch.
    pub began: u64,
}

/// What a job changes of its table's parts, durably and at once.
#[derive(Default)]
pub(super) struct Change<'a> {
    /// They come.
    pub built: Vec<Built>,
    /// The rows of those that come wait under this label.
    pub under: Option<u128>,
    /// They go.
    pub old: &'a [PartId],
    /// They are set aside.
    pub detached: &'a [PartId],
    /// They go from where they were set aside.
    pub dropped: &'a [PartId],
    /// What waits under this label comes.
    pub claimed: Option<u128>,
}

/// Free bytes that it takes, about, to write the parts of one group anew without some rows: the old ones go only when all are written,
/// and none is begun unless it would fit whole. Of each part its bytes, its rows, and how many of these go.
pub fn room_to_rewrite(parts: impl Iterator<Item = (u64, u64, u64)>) -> u64 {
    let (mut written, mut most) = (0, 0);
    for (bytes, rows, taken) in parts.filter(|(_, rows, taken)| taken < rows) {
        most = most.max(written + bytes);
        written += (u128::from(bytes) * u128::from(rows - taken) / u128::from(rows)) as u64;
    }
    most
}

impl Shard {
    /// Runs the next job of the lane that can run, if any. Called by worker threads, any number of them. A job that ends may
    /// let one of the other lane run.
    ///
    /// # Errors
    /// A full disk or lack of memory leaves the job in the queue: wait and call again. Other I/O errors poison the shard.
    pub fn run_job(&self, lane: Lane) -> Result<bool> {
        let taken = {
            let mut inner = self.lock();
            inner.check()?;
            if self.is_still() {
                return Ok(false);
            }
            let Some(job) = inner.runnable(lane) else { return Ok(false) };
            job.running = true;
            let (kind, began) = (job.kind.clone(), self.env.clock.mono_nanos());
            let taken = Taken { id: job.id, index: job.index, time: job.time, table: job.table, kind, began };
            if let JobKind::DropParts { parts } = &taken.kind {
                inner.note_overtaken(taken.table, taken.index, parts);
            }
            taken
        };
        let result = self.run(&taken).map_err(|e| match e {
            // Rows that cannot be flushed cannot be kept either: the log would grow without end.
            Error::Corrupt { .. } | Error::Rejected(_) => Error::Poisoned(e.to_string()),
            e => e,
        });
        let mut inner = self.lock();
        match &result {
            Ok(()) => {
                if lane == Lane::Flush {
                    inner.full = None;
                }
                inner.flushes += u64::from(matches!(taken.kind, JobKind::Flush { .. }));
                inner.merges += u64::from(matches!(taken.kind, JobKind::Merge { .. }));
                inner.jobs.retain(|j| j.id != taken.id);
            }
            Err(e) => {
                // A merge that finds no room says nothing about smaller things.
                if e.is_full() && lane == Lane::Flush {
                    inner.full = Some(e.to_string());
                }
                if let Some(job) = inner.jobs.iter_mut().find(|j| j.id == taken.id) {
                    job.running = false;
                    job.failed = Some(match e {
                        Error::Memory(_) => Failure::NoMemory,
                        _ if e.is_full() => Failure::NoRoom,
                        _ => Failure::Other,
                    });
                }
            }
        }
        drop(inner);
        self.ended.notify_all();
        if matches!(result, Err(Error::Closing)) && self.is_still() {
            return Ok(false);
        }
        result.map_err(|e| self.fatal(e)).map(|()| true)
    }

    /// Writes all changes that are in force into the manifest.
    pub fn persist(&self) -> Result<()> {
        self.commit(None, Vec::new(), |_| ()).map_err(|e| self.fatal(e))
    }

    /// For a node that stops, when its jobs have ended: parts that were given up leave the manifest and the disk. The log would see
    /// to that at the next start, but whoever checks the folder before would be told of damage that is gone.
    pub fn persist_removals(&self) -> Result<()> {
        let is_due = self.lock().pending.iter().any(|p| p.doom.is_some() || p.remove.is_some());
        if is_due && !self.is_still() { self.persist() } else { Ok(()) }
    }

    fn run(&self, job: &Taken) -> Result<()> {
        self.vacate(job.index)?;
        match &job.kind {
            JobKind::Persist => {
                self.commit(Some(job.id), Vec::new(), |_| ())?;
                // That may have made large definitions needless, and no other edit may come for long.
                let mut manifest = self.manifest.lock();
                manifest.rewrite_if_due()?;
                self.manifest_bytes.store(manifest.bytes(), Ordering::Relaxed);
                Ok(())
            }
            JobKind::Flush { schema } => {
                let batches = {
                    let inner = self.lock();
                    let frozen = inner.tables.get(&job.table).and_then(|t| t.frozen.iter().find(|f| f.job == job.id));
                    frozen.map(|f| f.batches.clone())
                };
                // A truncation took the rows meanwhile.
                let Some(batches) = batches else { return Ok(()) };
                let rows = batches.iter().map(|b| b.batch.rows as u64).sum();
                let spec = FlushSpec {
                    group: self.group,
                    index: job.index,
                    first: 0,
                    schema: &schema.as_kept(),
                    batches: &batches,
                    granule_rows: self.options.granule_rows_of(schema, rows),
                };
                let held = self.options.flushes.reserve(spec.working_bytes())?;
                let built = flush(&*self.env.disk, &self.parts_dir, &spec).map_err(later)?;
                drop((held, batches));
                self.install(job, Change { built, ..Change::default() })
            }
            JobKind::Merge { schema, parts } => {
                // A part that is gone makes the command void, on every replica alike.
                let Some(readers) = self.readers(job.table, parts).filter(|r| !r.is_empty()) else {
                    return self.give_up(job);
                };
                let id = PartId { group: self.group, index: LogIndex(job.index), ordinal: 0 };
                match self.merged(id, schema, &readers, None) {
                    Ok(built) => {
                        self.install(job, Change { built: vec![built], old: parts, ..Change::default() })?;
                        self.lock().pending.push(Pending::from(Op::Merged(job.index)));
                        Ok(())
                    }
                    Err(e @ (Error::Corrupt { .. } | Error::Rejected(_))) => {
                        tracing::error!(error = %e, group = %self.group, "merge failed; its parts are left as they are");
                        self.set_aside(job.table, &readers, &e);
                        self.give_up(job)
                    }
                    Err(e) => Err(later(e)),
                }
            }
            JobKind::DropParts { parts } => self.install(job, Change { old: parts, ..Change::default() }),
            JobKind::SetAside { parts, aside: Aside::Detach, .. } => {
                self.install(job, Change { detached: parts, ..Change::default() })
            }
            JobKind::SetAside { parts, aside: Aside::Drop, .. } => {
                self.install(job, Change { dropped: parts, ..Change::default() })
            }
            JobKind::SetAside { aside: Aside::Forget, .. } => {
                let all = self.aside().into_iter().filter(|(label, part)| *label != 0 && part.table == job.table);
                // Replayed over a manifest of an earlier build it finds what later entries have staged, and will claim.
                let dropped: Vec<PartId> = all.map(|(_, part)| part.id).filter(|id| id.index.0 < job.index).collect();
                self.install(job, Change { dropped: &dropped, ..Change::default() })
            }
            JobKind::SetAside { schema, parts, aside: Aside::Attach } => self.attach(job, schema, parts),
            JobKind::Move { from, parts, label } => self.move_parts(job, *from, parts, *label),
            JobKind::Rewrite { schema, parts, taken, rows, staging } => {
                let fates = self.lock().fates(job.table, job.index, &job.kind);
                let Some(fates) = fates else { return self.give_up(job) };
                let (under, claimed) = match staging {
                    Staging::None => (None, None),
                    Staging::Under(label) => (Some(*label), None),
                    Staging::Claim(label) => (None, Some(*label)),
                };
                let mut built = Vec::with_capacity(parts.len() + 1);
                match self.rewritten(job, schema, (fates.as_slice(), &**taken), rows, &mut built) {
                    Ok(()) => self.install(job, Change { built, under, old: parts, claimed, ..Change::default() }),
                    Err(e) => {
                        self.discard(&built)?;
                        if !matches!(e, Error::Corrupt { .. } | Error::Rejected(_)) {
                            return Err(later(e));
                        }
                        // Who asked for it finds the parts as they were, also after a start with the file put back.
                        tracing::error!(error = %e, group = %self.group, "a rewrite failed; its parts are left as they are");
                        let readers: Vec<Arc<PartReader>> = fates.into_iter().filter_map(|fate| fate.reader).collect();
                        self.set_aside(job.table, &readers, &e);
                        self.give_up(job)
                    }
                }
            }
        }
    }

    /// Ends a job without effect, durably: in a replay it would keep its parts from later commands, which are refused then.
    fn give_up(&self, job: &Taken) -> Result<()> {
        let ops = matches!(job.kind, JobKind::Merge { .. }).then_some(Op::Merged(job.index));
        self.commit(Some(job.id), ops.into_iter().collect(), |_| ())
    }

    /// The parts, if all are there.
    fn readers(&self, table: TableId, parts: &[PartId]) -> Option<Vec<Arc<PartReader>>> {
        let inner = self.lock();
        let table = inner.tables.get(&table);
        let open = |id| table.and_then(|t| t.parts.get(id)).map(|p| Arc::clone(&p.reader));
        parts.iter().map(open).collect()
    }

    /// One part of several, or of one without some rows.
    pub(super) fn merged(
        &self,
        id: PartId,
        schema: &Arc<TableSchema>,
        parts: &[Arc<PartReader>],
        without: Option<&RowSet>,
    ) -> Result<Built> {
        let rows: u64 = parts.iter().map(|r| r.footer.rows).sum();
        let spec = MergeSpec {
            id,
            schema: &schema.as_kept(),
            parts,
            without,
            granule_rows: self.options.granule_rows_of(schema, rows - without.map_or(0, RowSet::len).min(rows)),
            budget: &self.options.budget,
            reserved: self.options.reserved_disk_bytes,
            stop: &|| self.closing.load(Ordering::Relaxed) || self.is_still(),
            progress: &Arc::default(),
        };
        let _listed = self.list_merge(&spec);
        // The command comes back with every start: parts whose merge panics are better left as they are than a node that
        // never gets up again.
        let merged = catch_unwind(AssertUnwindSafe(|| merge(&*self.env.disk, &self.parts_dir, &spec)));
        merged.unwrap_or_else(|_| Err(Error::damaged("parts that can be merged", "a panic")))
    }

    /// Writes the parts that come in the place of others; what was written is in `built`, also after an error.
    fn rewritten(
        &self,
        job: &Taken,
        schema: &Arc<TableSchema>,
        (fates, taken): (&[Fate], &[RowSet]),
        rows: &[Arc<MemBatch>],
        built: &mut Vec<Built>,
    ) -> Result<()> {
        // Of a part that loses all rows nothing is written, so that this works on a full disk.
        let written: Vec<(PartId, &Arc<PartReader>, &RowSet)> = fates
            .iter()
            .zip(taken)
            .filter_map(|(fate, taken)| Some((fate.becomes?, fate.reader.as_ref()?, taken)))
            .collect();
        // Else the first parts would be written again with each try, only to find no room for the last.
        let needed = room_to_rewrite(written.iter().map(|(_, r, taken)| (r.bytes, r.footer.rows, taken.len())));
        if let Some((first, ..)) = written.first() {
            room(&*self.env.disk, *first, self.options.reserved_disk_bytes.saturating_add(needed))?;
        }
        for (id, reader, taken) in written {
            built.push(self.merged(id, schema, std::slice::from_ref(reader), Some(taken))?);
        }
        if rows.is_empty() {
            return Ok(());
        }
        let spec = FlushSpec {
            group: self.group,
            index: job.index,
            first: fates.iter().filter(|fate| fate.becomes.is_some()).count() as u32,
            schema: &schema.as_kept(),
            batches: rows,
            granule_rows: self.options.granule_rows_of(schema, rows.iter().map(|b| b.batch.rows as u64).sum()),
        };
        // The statement that waits for these rows may itself hold the memory that is missing.
        let bytes = spec.working_bytes();
        let _held = reserve(&self.options.budget, bytes).or_else(|_| self.options.flushes.reserve(bytes))?;
        built.extend(flush(&*self.env.disk, &self.parts_dir, &spec)?);
        Ok(())
    }

    /// Keeps the inputs that made a merge fail out of later ones: the damaged, or, where none is, all of them.
    fn set_aside(&self, table: TableId, inputs: &[Arc<PartReader>], error: &Error) {
        if let Some(named) = inputs.iter().find(|r| matches!(error, Error::Corrupt { file, .. } if *file == r.path)) {
            named.blame(error);
        } else {
            // The error may be of rows that do not fit together; then every input is looked at.
            for r in inputs {
                r.verify_pages().1.iter().for_each(|e| r.blame(e));
            }
        }
        if inputs.iter().any(|r| r.is_damaged()) {
            return;
        }
        let mut inner = self.lock();
        let Some(t) = inner.tables.get_mut(&table) else { return };
        for id in inputs.iter().map(|r| r.footer.id) {
            if let Some(p) = t.parts.get_mut(&id) {
                p.unmerged = true;
            }
        }
    }

    /// Brings a change into force.
    pub(super) fn install(&self, job: &Taken, change: Change<'_>) -> Result<()> {
        let void = |inner: &Inner| inner.tables.get(&job.table).is_none_or(|t| job.index < t.truncated);
        let mut opened = Vec::with_capacity(change.built.len());
        let mut ops = Vec::new();
        for b in &change.built {
            let reader = self.options.open_part(&self.env.disk, &self.parts_dir, b.id).map_err(later)?;
            let entry = PartEntry {
                id: b.id,
                bytes: b.bytes,
                rows: reader.footer.rows,
                level: reader.footer.level,
                partition: Arc::clone(&reader.footer.partition),
                hash: reader.footer.hash,
                sum: reader.footer.sum,
                created_at: job.time,
            };
            ops.push(match change.under {
                Some(label) => Op::Aside(job.table, label, entry.clone()),
                None => Op::AddPart(job.table, entry.clone()),
            });
            opened.push(OpenPart::new(entry, reader));
        }
        let flushing = matches!(job.kind, JobKind::Flush { .. });
        if flushing {
            ops.push(Op::Flushed(job.table, job.index + 1));
        }
        if change.under.is_some() {
            ops.push(Op::Staged(job.table, job.index + 1));
        }
        {
            let inner = self.lock();
            if void(&inner) {
                drop(inner);
                return self.discard(&change.built);
            }
            if let Some(t) = inner.tables.get(&job.table) {
                // The manifest removes a part wherever it is: one that has changed sides since it was named must stay there too.
                let old = change.old.iter().filter(|id| !t.aside.contains_key(*id));
                ops.extend(old.map(|id| Op::RemovePart(job.table, *id)));
                let dropped = change.dropped.iter().filter(|id| t.aside.contains_key(*id));
                ops.extend(dropped.map(|id| Op::RemoveAside(job.table, *id)));
                ops.extend(t.moves(job.table, &change));
            }
        }
        let new: Vec<Arc<PartReader>> = opened.iter().map(|p| Arc::clone(&p.reader)).collect();
        let (mut gone, mut lost) = (Vec::new(), Vec::new());
        let committed = self.commit_checked(Some(job.id), ops, &void, |inner| {
            if void(inner) {
                // Truncated between the check and now: its own operations are pending, these parts join them.
                for p in opened.drain(..) {
                    let op = match change.under {
                        Some(_) => Op::RemoveAside(job.table, p.entry.id),
                        None => Op::RemovePart(job.table, p.entry.id),
                    };
                    inner.pending.push(Pending { doom: Some(p.reader), ..op.into() });
                }
                return;
            }
            let Some(t) = inner.tables.get_mut(&job.table) else { return };
            for id in change.old {
                gone.extend(t.parts.remove(id).map(|p| p.reader));
                lost.extend(t.lost.remove(id).map(|p| p.entry.id));
            }
            for p in change.dropped.iter().filter_map(|id| t.aside.remove(id)) {
                match p.reader {
                    Some(reader) => gone.push(reader),
                    None => lost.push(p.entry.id),
                }
            }
            t.shift(&change);
            for p in opened.drain(..) {
                match change.under {
                    Some(label) => {
                        let part = AsidePart { label, entry: p.entry.clone(), reader: Some(p.reader) };
                        t.aside.insert(p.entry.id, part);
                    }
                    None => drop(t.parts.insert(p.entry.id, p)),
                }
            }
            if change.under.is_some() {
                t.staged = t.staged.max(job.index + 1);
            }
            if flushing {
                t.frozen.retain(|f| f.job != job.id);
                t.flushed = t.flushed.max(job.index + 1);
            }
        });
        match committed {
            Ok(true) => {}
            Ok(false) => return self.discard(&change.built),
            Err(e) => {
                if e.is_full() {
                    self.discard(&change.built)?;
                }
                return Err(e);
            }
        }
        self.tell_written(job, &new, &gone);
        self.doom(&gone);
        lost.into_iter().for_each(|id| self.remove_lost(id));
        Ok(())
    }

    /// Removes what is left of a part that no reader has open. If this fails the file is an orphan, which the next open
    /// removes.
    pub(super) fn remove_lost(&self, id: PartId) {
        let _ = self.env.disk.remove(&disk::join(&self.parts_dir, &file_name(id)));
    }

    pub(super) fn discard(&self, built: &[Built]) -> Result<()> {
        for b in built {
            self.env.disk.remove(&disk::join(&self.parts_dir, &file_name(b.id)))?;
        }
        Ok(())
    }

    fn commit(&self, job: Option<u64>, ops: Vec<Op>, install: impl FnOnce(&mut Inner)) -> Result<()> {
        self.commit_checked(job, ops, &|_| false, install).map(|_| ())
    }

    /// Writes pending changes and `ops` in one edit; `install` runs under the lock when it is durable. False: `void` said so
    /// and nothing was written.
    pub(super) fn commit_checked(
        &self,
        job: Option<u64>,
        mut ops: Vec<Op>,
        void: &dyn Fn(&Inner) -> bool,
        install: impl FnOnce(&mut Inner),
    ) -> Result<bool> {
        let mut manifest = self.manifest.lock();
        let (pending, written, through, edit) = {
            let inner = self.lock();
            inner.check()?;
            if void(&inner) {
                return Ok(false);
            }
            let through = inner.through(job).max(manifest.state.through);
            // Earlier changes first: the job's own follow from later commands of the same table only when it was not void.
            let mut edit: Vec<Op> = inner.pending.iter().map(|p| p.op.clone()).collect();
            edit.append(&mut ops);
            // Where the log keeps the job's command, a replay must pass over it. (Of flushes the table knows that.)
            let own = inner.jobs.iter().find(|j| Some(j.id) == job);
            let own = own.filter(|j| j.index >= through && !matches!(j.kind, JobKind::Flush { .. } | JobKind::Persist));
            let (ids, written) = inner.dedup.ops(inner.next_index(), own.map(|j| j.index));
            edit.extend(ids);
            edit.push(Op::Through(through));
            (inner.pending.len(), written, through, edit)
        };
        manifest.commit(edit)?;
        self.manifest_bytes.store(manifest.bytes(), Ordering::Relaxed);
        let mut inner = self.lock();
        let done: Vec<Pending> = inner.pending.drain(..pending).collect();
        inner.dedup.written(written);
        inner.durable = through.checked_sub(1).and_then(|i| manifest.state.position(i));
        let forgotten = inner.forget_definitions(&mut manifest.state);
        manifest.note_forgotten(forgotten);
        inner.overtaken.retain(|(index, _), _| *index >= through);
        install(&mut inner);
        drop(inner);
        self.doom(done.iter().filter_map(|p| p.doom.as_ref()));
        done.into_iter().filter_map(|p| p.remove).for_each(|id| self.remove_lost(id));
        Ok(true)
    }
}
