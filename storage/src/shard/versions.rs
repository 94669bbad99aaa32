//! Old definitions: the earlier versions of tables, and tables that were dropped. Each ALTER, RENAME and EXCHANGE makes a version, and
//! only entries and jobs need them: parts say themselves what they hold, and are at worst merged once more (`leftovers.rs`).
//!
//! Invariant: a definition goes only once the manifest covers an entry that no write of it can follow, so that no replay meets a write
//! which it cannot read. The leader refuses writes of [outdated](Shard::is_outdated) versions and of dropped tables; two rules see to
//! those that were on their way:
//! - by count, alike on all replicas: a definition stays for very long after that;
//! - by bytes, for a [lone voter](Shard::leads_alone): until the next change of a definition, which it proposes behind all writes that
//!   it has let pass. Followers could not know what their leader has outdated.

use super::Shard;
use super::inner::{Inner, Job, JobKind, Pending, Table};
use crate::manifest::{Op, State};
use olly_types::{LogIndex, SchemaVersion, TableId, TableSchema};
use std::collections::VecDeque;
use std::sync::Arc;

/// How many of a table's newest versions a write may be proposed in: an INSERT goes on in the one that it began with.
const TAKEN: u32 = 500;
/// How many are kept: the older half is for writes that were proposed just before their version became outdated.
const KEPT: u32 = 2 * TAKEN;
/// A dropped table is kept for this many entries after the last that names it.
const DROPPED_KEPT: u64 = 10_000;
/// So many of the latest old definitions are not outdated, however large they are.
const SPARED: usize = 2;

/// An old definition, and with it the earlier ones of its table.
#[derive(Clone, Copy)]
struct Old {
    table: TableId,
    /// None: the table is dropped.
    version: Option<SchemaVersion>,
    /// As the log and the manifest have it; 0 where the rule by count has found it.
    bytes: u64,
}

impl Old {
    fn of(schema: &TableSchema, is_dropped: bool) -> Old {
        let bytes = serde_json::to_vec(schema).map_or(0, |json| json.len() as u64);
        Old { table: schema.id, version: (!is_dropped).then_some(schema.version), bytes }
    }
}

/// The old definitions of all tables on their way out, through these three stages.
#[derive(Default)]
pub(crate) struct OldDefinitions {
    /// Bytes that the first and the last stage may each have. None: there is no rule by bytes.
    room: Option<u64>,
    /// The last entry that the log had at the start.
    replayed: u64,
    /// Writes may set out in these; the oldest first.
    taken: VecDeque<Old>,
    taken_bytes: u64,
    /// Writes may be on their way.
    outdated: Vec<Old>,
    /// Each goes once the manifest covers this entry.
    needless: VecDeque<(u64, Old)>,
}

impl Shard {
    /// Whether so much came after this version that no write of it may set out.
    pub fn is_outdated(&self, table: TableId, version: SchemaVersion) -> bool {
        let inner = self.lock();
        let is_far_behind = |newest: &Arc<TableSchema>| newest.version.0.saturating_sub(version.0) >= TAKEN;
        inner.tables.get(&table).is_some_and(|t| Some(version) <= t.outdated || t.schema().is_some_and(is_far_behind))
    }

    /// Tells, before any entry is applied, that this node alone proposes entries, and where the log ended at the start. No definition
    /// goes until the manifest covers that: the writes up to there may be of any.
    pub fn leads_alone(&self, replayed: LogIndex) {
        let mut inner = self.lock();
        (inner.old.room, inner.old.replayed) = (Some(self.options.old_definition_bytes), replayed.0);
        let mut found = Vec::new();
        for table in inner.tables.values() {
            let Some((newest, earlier)) = table.schemas.split_last() else { continue };
            found.extend(earlier.iter().map(|schema| Old::of(schema, false)));
            found.extend(table.dropped.map(|_| Old::of(newest, true)));
        }
        found.into_iter().for_each(|old| inner.retire(old));
        inner.note_behind_writes(replayed.0);
    }

    /// Whether too many bytes of definitions wait to be forgotten, and work that is queued or due will see to it. Who adds more should
    /// wait: writing definitions goes ahead of the flushes that they wait for.
    pub fn lags_with_definitions(&self) -> bool {
        let inner = self.lock();
        inner.definitions_wait_for().is_some_and(|last| {
            inner.jobs.iter().any(|job| matches!(job.kind, JobKind::Persist))
                || inner.tables.values().any(|t| t.first_index(None).is_some_and(|first| first <= last))
        })
    }
}

impl Inner {
    /// Notes an entry that brings a version, also where the manifest has it already.
    pub(super) fn note_registered(&mut self, index: u64, schema: &TableSchema) {
        if let Some(far_behind) = schema.version.0.checked_sub(KEPT) {
            let old = Old { table: schema.id, version: Some(SchemaVersion(far_behind)), bytes: 0 };
            self.old.needless.push_back((index.max(self.old.replayed), old));
        }
    }

    /// Notes an entry that has given a table a new version, or has dropped it.
    pub(super) fn note_changed(&mut self, index: u64, table: TableId) {
        self.note_behind_writes(index);
        let Some(t) = self.tables.get(&table) else { return };
        let retired = t.schemas.iter().nth_back(usize::from(t.dropped.is_none())).filter(|_| self.old.room.is_some());
        if let Some(old) = retired.map(|schema| Old::of(schema, t.dropped.is_some())) {
            self.retire(old);
        }
    }

    /// Takes in a definition that has become old, and outdates the oldest as far as there is no room.
    fn retire(&mut self, retired: Old) {
        let old = &mut self.old;
        old.taken_bytes += retired.bytes;
        old.taken.push_back(retired);
        while old.room.is_some_and(|room| old.taken_bytes > room)
            && old.taken.len() > SPARED
            && let Some(oldest) = old.taken.pop_front()
        {
            old.taken_bytes -= oldest.bytes;
            self.tables.entry(oldest.table).and_modify(|t| t.outdated = t.outdated.max(oldest.version));
            old.outdated.push(oldest);
        }
    }

    /// Notes an entry that no write follows of what is outdated so far.
    fn note_behind_writes(&mut self, index: u64) {
        let index = index.max(self.old.replayed);
        self.old.needless.extend(self.old.outdated.drain(..).map(|old| (index, old)));
    }

    /// Forgets the dropped tables that no entry has named for long.
    pub(super) fn forget_dropped(&mut self, index: u64) {
        // A replay starts behind what the manifest covers: every entry that names the table must lie below that, or it could
        // no longer be decoded when another table holds the log back.
        let covered = self.durable.map_or(0, |p| p.index.0);
        let is_needless = |t: &Table| {
            let last = t.dropped.map(|dropped| dropped.max(t.named));
            last.is_some_and(|last| last < covered && last + DROPPED_KEPT <= index)
        };
        let needless = self.tables.extract_if(.., |_, t| is_needless(t));
        self.pending.extend(needless.map(|(id, _)| Pending::from(Op::Forget(id))));
    }

    /// Forgets what the entries that the manifest covers have made needless, here and in its state, and tells how many bytes that
    /// were. Its file has them until it is rewritten.
    pub(super) fn forget_definitions(&mut self, state: &mut State) -> u64 {
        let mut forgotten = 0;
        while let Some((_, old)) = self.old.needless.pop_front_if(|(index, _)| *index < state.through) {
            forgotten += old.bytes;
            let Some(version) = old.version else {
                self.tables.remove(&old.table);
                state.apply(Op::Forget(old.table));
                continue;
            };
            // A merge waits without the log, and is queued in its version at the next start.
            let merging: Vec<_> = state.merges.values().filter(|m| m.table == old.table).map(|m| m.version).collect();
            let stays = |s: &Arc<TableSchema>| s.version > version || merging.contains(&s.version);
            self.tables.entry(old.table).and_modify(|t| t.schemas.retain(stays));
            state.tables.entry(old.table).and_modify(|t| t.schemas.retain(stays));
        }
        forgotten
    }

    /// The entry that flushes should bring the manifest to cover, because too many bytes of definitions wait for that. None while a
    /// job other than a flush holds the log back before it.
    pub(super) fn definitions_wait_for(&self) -> Option<u64> {
        let bytes: u64 = self.old.needless.iter().map(|(_, old)| old.bytes).sum();
        let (last, _) = self.old.needless.back().filter(|_| self.old.room.is_some_and(|room| bytes > room))?;
        let holds = |job: &&Job| job.needs_log() && !matches!(job.kind, JobKind::Flush { .. });
        self.jobs.iter().filter(holds).all(|job| job.index > *last).then_some(*last)
    }
}
