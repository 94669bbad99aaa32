//! Old versions of a table's definition. Each ALTER, RENAME and EXCHANGE makes one, and only entries and jobs name them: parts say
//! themselves what they hold.
//!
//! Invariant: a version goes long after the last write of it may have set out, and not before the manifest covers the entry that
//! made it so old: no replay meets a write that it cannot read.

use super::Shard;
use super::inner::Inner;
use crate::manifest::State;
use olly_types::command::Section;
use olly_types::{SchemaVersion, TableId, TableSchema};
use std::collections::BTreeMap;
use std::sync::Arc;

/// How many of a table's newest versions a write may be proposed in: an INSERT goes on in the one that it began with.
const TAKEN: u32 = 500;
/// How many are kept: the older half is for writes that were proposed just before their version became outdated.
const KEPT: u32 = 2 * TAKEN;

impl Shard {
    /// Whether so many versions came after this one that no write of it may set out.
    pub fn is_outdated(&self, table: TableId, version: SchemaVersion) -> bool {
        let inner = self.lock();
        let newest = inner.tables.get(&table).and_then(|t| t.schema());
        newest.is_some_and(|newest| newest.version.0.saturating_sub(version.0) >= TAKEN)
    }
}

impl Inner {
    /// Notes the entry that brings a version, also in a replay.
    pub(super) fn note_registered(&mut self, index: u64, schema: &TableSchema) {
        if schema.version.0 > KEPT {
            self.registered.push_back((index, schema.id, schema.version));
        }
    }

    /// Notes an entry with rows of a version. Earlier builds let a write of any age set out: what has made its version too old
    /// counts from this entry on.
    pub(super) fn note_named(&mut self, index: u64, section: &Section) {
        let outdates = |newer: SchemaVersion| newer.0.saturating_sub(section.schema_version.0) >= KEPT;
        if self.tables.get(&section.table).and_then(|t| t.schema()).is_some_and(|newest| outdates(newest.version)) {
            for (at, table, version) in &mut self.registered {
                if *table == section.table && outdates(*version) {
                    *at = index;
                }
            }
        }
    }

    /// Forgets what the entries that the manifest covers have made too old, here and in its state. Its file has these versions until
    /// it is rewritten.
    pub(super) fn forget_versions(&mut self, state: &mut State) {
        let mut covered = BTreeMap::new();
        while let Some((_, table, version)) = self.registered.pop_front_if(|(index, ..)| *index < state.through) {
            covered.insert(table, version);
        }
        for (table, newest) in covered {
            // A merge waits without the log, and is queued in its version at the next start.
            let merging: Vec<_> = state.merges.values().filter(|m| m.table == table).map(|m| m.version).collect();
            let stays =
                |s: &Arc<TableSchema>| newest.0.saturating_sub(s.version.0) < KEPT || merging.contains(&s.version);
            if let Some(t) = self.tables.get_mut(&table) {
                t.schemas.retain(stays);
            }
            if let Some(t) = state.tables.get_mut(&table) {
                t.schemas.retain(stays);
            }
        }
    }
}
