//! What the merges that evaluate SQL have in common (`fold_merges.rs`, `ttl_merges.rs`): each works on a tenant's partition, on one
//! thread and with a merge's share of the memory.
//!
//! Invariant: one that is cut short changes nothing, or all that it meant in a data group.

use super::mutate::{Meant, is_told_by_equals};
use crate::engine::execute::server_env;
use crate::engine::{Engine, Settings, Shared};
use crate::exec::{Ending, QueryEnv};
use olly_types::partition::{self, Partitions};
use olly_types::port::{Merges, PartInfo};
use olly_types::schema::TableSchema;
use olly_types::{Code, Error, Result, TableId, TenantId, limits};
use std::collections::HashMap;
use std::sync::Arc;
use std::sync::atomic::AtomicU64;
use std::time::Duration;

/// In nanoseconds.
pub(super) const SECOND: i64 = 1_000_000_000;
/// How often the parts are looked at.
pub(super) const LOOK: Duration = Duration::from_secs(1);
/// A partition rests so many times as long as its merge took, so that one that is always written takes a twentieth of a thread.
pub(super) const REST: i64 = 19;
/// The store merges no parts of a table whose rows are being changed, until the last step. So many more of them end that,
/// long before writes would be slowed.
const MORE_PARTS: usize = limits::PARTS_PER_PARTITION as usize / 4;

/// The merges since the start that have failed or given way. Each is in the log with its error, and is tried again.
#[derive(Debug, Default)]
pub struct MergeFailures {
    pub folding: AtomicU64,
    pub ttl: AtomicU64,
}

/// A tenant's partition of a table, by its text.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Key {
    pub table: TableId,
    pub tenant: TenantId,
    pub partition: String,
}

impl Key {
    /// The partition as a statement would name it. The values leave the others unread; it is the text that says which parts are meant.
    pub fn meant(&self, table: &TableSchema) -> Meant {
        let typed = partition::values(&self.partition, &table.partition_types()).unwrap_or_default();
        let values = table.partition_key.iter().zip(typed).map(|(id, (value, ty))| (*id, value, ty));
        let values = values.filter(|(_, value, _)| is_told_by_equals(value)).collect();
        Meant { values, by_id: Some(Partitions::Named(self.partition.clone())) }
    }

    /// Its parts as they are now.
    pub fn parts(&self, env: &QueryEnv) -> impl Iterator<Item = PartInfo> {
        env.shared.snapshots.parts_of(self.table).into_iter().filter(|part| part.partition == self.partition)
    }
}

/// Does `work` with the key's table on a thread of the queries, and cancels it for writes, and when merges of this `kind` are stopped.
/// Of a table that is no more nothing comes.
pub(super) async fn watched<T: Default + Send + 'static>(
    engine: &Engine,
    key: &Key,
    kind: Merges,
    work: impl FnOnce(&Arc<QueryEnv>, &Key, &Arc<TableSchema>) -> Result<T> + Send + 'static,
) -> Result<T> {
    let shared = &engine.of(key.tenant);
    // A tenant's rows stay in a table that OTLP has filled when that is renamed, and the tenant has no name for it then.
    let table = shared.catalog.table_by_id(key.table).or_else(|| engine.shared().catalog.table_by_id(key.table));
    let Some(table) = table else { return Ok(T::default()) };
    let mut settings = Settings::default();
    settings.set("max_threads", "1")?;
    let memory = shared.budget.child("for a merge", shared.budget.limit() / 100 * limits::MERGE_PERCENT);
    let env = Ending(server_env(shared, key.tenant, settings, memory)?);
    let parts = unmerged(shared, key.table);
    let (own, own_key) = (Arc::clone(&env.0), key.clone());
    let mut work = shared.runtime.spawn_blocking(move || work(&own, &own_key, &table));
    loop {
        if let Ok(done) = tokio::time::timeout(LOOK, &mut work).await {
            return done.map_err(|e| Error::new(Code::LogicalError, format!("the thread of a merge failed: {e}")))?;
        }
        if shared.proposer.are_stopped(key.table, kind) || unmerged(shared, key.table) > parts + MORE_PARTS {
            env.0.cancel.cancel();
        }
    }
}

/// The parts of a table beyond two in each partition and data group: a new partition, or one flush, gives merges nothing to do.
fn unmerged(shared: &Shared, table: TableId) -> usize {
    let mut counts = HashMap::<_, usize>::new();
    for part in shared.snapshots.parts_of(table) {
        *counts.entry((part.id.group, part.partition_bytes)).or_default() += 1;
    }
    counts.values().map(|parts| parts.saturating_sub(2)).sum()
}

/// The error of a merge that has lost a part to DROP PARTITION or TRUNCATE.
pub(super) fn overtaken() -> Error {
    Error::retry(Code::Aborted, "Parts of the table were dropped meanwhile")
}
