//! Old versions of a table's definition, and those of dropped tables. Each ALTER, RENAME and EXCHANGE makes one, and only entries
//! and jobs name them: parts say themselves what they hold.
//!
//! Invariant: a version goes only once the manifest covers an entry that no write of it can follow, so that no replay meets a write
//! which it cannot read. For that the leader refuses writes of [outdated](Shard::is_outdated) versions and of dropped tables, and
//! proposes a change of a definition only behind the writes that it has let pass.

use super::Shard;
use super::inner::{Inner, Job, JobKind, Pending, Table};
use crate::manifest::{Op, State};
use olly_types::{LogIndex, SchemaVersion, TableId, TableSchema};
use std::collections::BTreeMap;
use std::sync::Arc;

/// How many of a table's newest versions a write may be proposed in: an INSERT goes on in the one that it began with.
const TAKEN: u32 = 500;
/// Fewer are taken where the versions behind one have more than so many bytes. As many may wait for the log to move on, and belong
/// to dropped tables.
const TAKEN_BYTES: u64 = 8 << 20;
/// So many are taken however large they are.
const TAKEN_LEAST: usize = 3;
/// How many are kept, and for how many entries a dropped table is, unless their bytes forbid it: far more than the invariant needs,
/// for a new leader that lets writes pass before it has applied all of its log.
const KEPT: u32 = 2 * TAKEN;
const DROPPED_KEPT: u64 = 10_000;

struct Version {
    schema: Arc<TableSchema>,
    /// As the log and the manifest have it.
    bytes: u64,
}

/// The versions of one table that a shard has.
#[derive(Default)]
pub(crate) struct Versions {
    /// Oldest first.
    all: Vec<Version>,
    /// The oldest that a write may be proposed in.
    taken: u32,
}

/// The oldest of these versions that is among the last `most` and within [`TAKEN_BYTES`]. It only grows as newer ones come.
fn oldest_within(versions: &[Version], most: u32) -> u32 {
    let Some(newest) = versions.last().map(|v| v.schema.version.0) else { return 0 };
    let mut bytes = 0;
    let last_within = versions.iter().rev().zip(1..).find(|(v, count)| {
        bytes += v.bytes;
        bytes > TAKEN_BYTES && *count >= TAKEN_LEAST
    });
    last_within.map_or(0, |(v, _)| v.schema.version.0).max(newest.saturating_sub(most - 1))
}

fn json_bytes(schema: &TableSchema) -> u64 {
    serde_json::to_vec(schema).map_or(0, |json| json.len() as u64)
}

impl Versions {
    pub fn of(schemas: &[Arc<TableSchema>]) -> Versions {
        let all: Vec<_> = schemas.iter().map(|s| Version { schema: Arc::clone(s), bytes: json_bytes(s) }).collect();
        Versions { taken: oldest_within(&all, TAKEN), all }
    }

    pub fn newest(&self) -> Option<&Arc<TableSchema>> {
        self.all.last().map(|v| &v.schema)
    }

    pub fn get(&self, version: SchemaVersion) -> Option<&Arc<TableSchema>> {
        self.up_to(version).last().map(|v| &v.schema).filter(|s| s.version == version)
    }

    /// Adds one that is not there.
    pub fn insert(&mut self, schema: &Arc<TableSchema>) {
        let place = self.up_to(schema.version).len();
        self.all.insert(place, Version { schema: Arc::clone(schema), bytes: json_bytes(schema) });
        self.taken = oldest_within(&self.all, TAKEN);
    }

    fn up_to(&self, version: SchemaVersion) -> &[Version] {
        self.all.split_at(self.all.partition_point(|v| v.schema.version <= version)).0
    }

    fn bytes(&self) -> u64 {
        self.all.iter().map(|v| v.bytes).sum()
    }
}

/// Versions of a table that go once the manifest covers an entry.
pub(crate) struct Needless {
    index: u64,
    table: TableId,
    /// The oldest that stays.
    kept: u32,
    /// Of the version that has come in their place.
    bytes: u64,
}

impl Shard {
    /// Whether so many versions, or so large ones, came after this one that no write of it may set out.
    pub fn is_outdated(&self, table: TableId, version: SchemaVersion) -> bool {
        self.lock().tables.get(&table).is_some_and(|t| version.0 < t.versions.taken)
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

    /// Tells, before any entry is applied, where the log ended at the start. No version goes until the manifest covers that: the
    /// build that wrote the log may have taken older writes than this one does.
    pub fn replays_to(&self, last: LogIndex) {
        let mut inner = self.lock();
        inner.replayed = last.0;
        // The manifest's file may still have versions that were forgotten.
        let newest: Vec<_> = inner.tables.values().filter_map(|t| t.schema().map(|s| (s.id, s.version))).collect();
        for (table, version) in newest {
            inner.note_registered(last.0, table, version);
        }
    }
}

impl Inner {
    /// Notes the entry that has brought a version, also in a replay.
    pub(super) fn note_registered(&mut self, index: u64, table: TableId, version: SchemaVersion) {
        let versions = self.tables.get(&table).map(|t| t.versions.up_to(version));
        // A write behind this entry may have passed while the version before it was the newest.
        let Some((new, before)) = versions.and_then(<[Version]>::split_last) else { return };
        let kept = oldest_within(before, KEPT);
        if before.first().is_some_and(|oldest| oldest.schema.version.0 < kept) {
            self.needless.push_back(Needless { index: index.max(self.replayed), table, kept, bytes: new.bytes });
        }
    }

    /// Forgets what the entries that the manifest covers have made needless, here and in its state, and tells how many bytes that
    /// were. Its file has these versions until it is rewritten.
    pub(super) fn forget_versions(&mut self, state: &mut State) -> u64 {
        let mut covered = BTreeMap::new();
        while let Some(needless) = self.needless.pop_front_if(|n| n.index < state.through) {
            let kept = covered.entry(needless.table).or_default();
            *kept = needless.kept.max(*kept);
        }
        let mut bytes = 0;
        for (table, kept) in covered {
            // A merge waits without the log, and is queued in its version at the next start.
            let merging: Vec<_> = state.merges.values().filter(|m| m.table == table).map(|m| m.version).collect();
            let stays = |s: &Arc<TableSchema>| s.version.0 >= kept || merging.contains(&s.version);
            if let Some(t) = self.tables.get_mut(&table) {
                bytes += t.versions.all.extract_if(.., |v| !stays(&v.schema)).map(|v| v.bytes).sum::<u64>();
            }
            if let Some(t) = state.tables.get_mut(&table) {
                t.schemas.retain(stays);
            }
        }
        bytes
    }

    /// The last entry that names a dropped table, if their definitions are too large to be kept for long.
    fn last_of_large_dropped(&self) -> Option<u64> {
        let dropped = || self.tables.values().filter(|t| t.dropped.is_some());
        let bytes: u64 = dropped().map(|t| t.versions.bytes()).sum();
        dropped().filter(|_| bytes > TAKEN_BYTES).filter_map(last_named).max()
    }

    /// Forgets dropped tables, at an entry that changes a definition or empties a table.
    pub(super) fn forget_dropped(&mut self, index: u64) {
        // A replay starts behind what the manifest covers: every entry that names the table must lie below that, or it could
        // no longer be decoded when another table holds the log back.
        let covered = self.durable.map_or(0, |p| p.index.0 + 1);
        let kept = if index > self.replayed && self.last_of_large_dropped().is_some() { 0 } else { DROPPED_KEPT };
        let is_needless = |t: &Table| last_named(t).is_some_and(|last| last < covered && last + kept < index);
        let needless = self.tables.extract_if(.., |_, t| is_needless(t));
        self.pending.extend(needless.map(|(id, _)| Pending::from(Op::Forget(id))));
    }

    /// The entry that flushes should bring the manifest to cover, because too many bytes of definitions wait for that. None while a
    /// job other than a flush holds the log back before it.
    pub(super) fn definitions_wait_for(&self) -> Option<u64> {
        let bytes: u64 = self.needless.iter().map(|n| n.bytes).sum();
        let versions = self.needless.back().filter(|_| bytes > TAKEN_BYTES).map(|n| n.index);
        let wanted = versions.max(self.last_of_large_dropped());
        let holds = |job: &&Job| job.needs_log() && !matches!(job.kind, JobKind::Flush { .. });
        wanted.filter(|index| self.jobs.iter().filter(holds).all(|job| job.index > *index))
    }
}

/// The last entry that names a table which was dropped.
fn last_named(table: &Table) -> Option<u64> {
    table.dropped.map(|dropped| dropped.max(table.named))
}
