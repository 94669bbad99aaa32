//! Folding merges: what ClickHouse's background merges do to tables whose engine folds rows of equal key (Replacing, Summing, …).
//!
//! The store's own merges keep every row: what becomes of rows is SQL, and `apply` evaluates none. So a partition whose parts got
//! rows is folded here as by OPTIMIZE … FINAL, and the log is told which rows go and which come.
//!
//! Invariants: all parts of a partition are folded together, because which row is the first or cancels another depends on all that
//! came between them; a query with FINAL answers the same before and after.

use super::mutate::{Meant, is_told_by_equals, wait};
use crate::bind::changed::Partition;
use crate::engine::execute::server_env;
use crate::engine::{Engine, Settings, Shared};
use crate::exec::{Ending, QueryEnv};
use olly_types::partition::{self, Partitions};
use olly_types::port::{Merges, Settle};
use olly_types::schema::TableSchema;
use olly_types::{Code, Error, Result, TableId, TenantId, limits};
use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

const SECOND: i64 = 1_000_000_000;
/// How often the parts are looked at.
const LOOK: Duration = Duration::from_secs(1);
/// Seconds between new rows in a partition's parts and their folding, unless the table has `min_age_to_force_merge_seconds`.
const DELAY_SECONDS: i64 = 30;
/// A partition rests so many times as long as its folding took, so that one that is always written takes a twentieth of a thread.
/// The wait for the table's mutations, flushes and merges does not count: behind a long UPDATE it would rest for hours.
const REST: i64 = 19;
/// The store merges no parts of a table that is being folded. So many more of them end a folding, long before writes would be slowed.
const MORE_PARTS: usize = limits::PARTS_PER_PARTITION as usize / 4;

/// A tenant's partition of a table, by its text.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Key {
    table: TableId,
    tenant: TenantId,
    partition: String,
}

/// What the parts of a partition have now.
#[derive(Clone, Copy, Debug)]
struct Seen {
    rows: u64,
    /// Nanoseconds that its new rows wait.
    delay: i64,
}

/// Rows of a partition's parts as its last folding left them, and at which uptime the next one may begin.
#[derive(Clone, Copy, Debug)]
struct Known {
    folded_rows: u64,
    rests_until: i64,
    due: Option<i64>,
}

/// Decides which partition is folded next, without I/O.
#[derive(Debug)]
struct Picker {
    known: BTreeMap<Key, Known>,
}

impl Picker {
    /// What is there already is taken to be folded: a start reads no table through.
    fn new(seen: &BTreeMap<Key, Seen>) -> Picker {
        let folded = |seen: &Seen| Known { folded_rows: seen.rows, rests_until: 0, due: None };
        Picker { known: seen.iter().map(|(key, seen)| (key.clone(), folded(seen))).collect() }
    }

    /// Of the partitions that there are, the one that is due for the longest time.
    fn next(&mut self, seen: &BTreeMap<Key, Seen>, now: i64, may: impl Fn(&Key) -> bool) -> Option<Key> {
        self.known.retain(|key, _| seen.contains_key(key));
        for (key, seen) in seen {
            let known = self.known.entry(key.clone()).or_insert(Known { folded_rows: 0, rests_until: now, due: None });
            // The store's merges make new parts of the same rows.
            if seen.rows != known.folded_rows {
                known.due.get_or_insert(now.saturating_add(seen.delay).max(known.rests_until));
            }
        }
        let due = self.known.iter().filter(|(key, _)| may(key)).filter_map(|(key, known)| Some((known.due?, key)));
        due.min().filter(|(due, _)| *due <= now).map(|(_, key)| key.clone())
    }

    /// A folding has ended; with the rows that it left, where it did not fail.
    fn ended(&mut self, key: &Key, left: Option<u64>, began: i64, now: i64) {
        let Some(known) = self.known.get_mut(key) else { return };
        let rest = now.saturating_sub(began).saturating_mul(REST);
        let rest = if left.is_some() { rest } else { rest.max(DELAY_SECONDS * SECOND) };
        let folded_rows = left.unwrap_or(known.folded_rows);
        *known = Known { folded_rows, rests_until: now.saturating_add(rest), due: None };
    }
}

/// Folds partitions, one at a time, until `stop` resolves. A folding that is cut short changes nothing, or all of a data group.
pub async fn fold_merges(engine: Engine, stop: impl Future<Output = ()>) {
    let all = Arc::clone(engine.shared());
    let mut picker = Picker::new(&seen(&all));
    let work = async {
        loop {
            let now = all.clock.uptime();
            let Some(key) = picker.next(&seen(&all), now, |key| !all.proposer.are_stopped(key.table, Merges::All))
            else {
                tokio::time::sleep(LOOK).await;
                continue;
            };
            let began = Arc::new(OnceLock::new());
            let left = watched(&engine.of(key.tenant), &key, Arc::clone(&began)).await.inspect_err(|e| {
                let Some(table) = all.catalog.table_by_id(key.table) else { return };
                let (table, partition) = (table.table_ref(), &key.partition);
                tracing::warn!(%table, partition, error = %e, "rows of equal key were not folded; it is tried again");
            });
            let now = all.clock.uptime();
            picker.ended(&key, left.ok(), began.get().copied().unwrap_or(now), now);
        }
    };
    tokio::select! {
        () = work => {}
        () = stop => {}
    }
}

/// The partitions of all tables that fold rows in the background.
fn seen(all: &Shared) -> BTreeMap<Key, Seen> {
    let delay = |table: &TableSchema| {
        let own = table.setting("min_age_to_force_merge_seconds").and_then(|n| n.parse::<i64>().ok());
        own.filter(|n| *n > 0).unwrap_or(DELAY_SECONDS).saturating_mul(SECOND)
    };
    let tables = all.catalog.all_tables().into_iter().filter(|t| t.fold.is_some() && t.merges_by_itself());
    let delays: BTreeMap<TableId, i64> = tables.map(|t| (t.id, delay(&t))).collect();
    let mut out: BTreeMap<Key, Seen> = BTreeMap::new();
    for part in delays.keys().flat_map(|table| all.snapshots.parts_of(*table)) {
        let (Some(&delay), Some(tenant)) = (delays.get(&part.table), part.tenant) else { continue };
        let key = Key { table: part.table, tenant, partition: part.partition };
        out.entry(key).or_insert(Seen { rows: 0, delay }).rows += part.rows;
    }
    out
}

/// Folds a partition on a thread of the queries, and gives way to writes and to SYSTEM STOP MERGES. The rows that are left.
/// `began` is set when it has its turn.
async fn watched(shared: &Arc<Shared>, key: &Key, began: Arc<OnceLock<i64>>) -> Result<u64> {
    let mut settings = Settings::default();
    settings.set("max_threads", "1")?;
    let memory = shared.budget.child("for a folding merge", shared.budget.limit() / 100 * limits::MERGE_PERCENT);
    let env = Ending(server_env(shared, key.tenant, settings, memory)?);
    let parts = shared.snapshots.parts_of(key.table).len();
    let (own, own_key) = (Arc::clone(&env.0), key.clone());
    let mut work = shared.runtime.spawn_blocking(move || fold(&own, &own_key, &began));
    loop {
        if let Ok(done) = tokio::time::timeout(LOOK, &mut work).await {
            return done
                .map_err(|e| Error::new(Code::LogicalError, format!("the thread that folds rows failed: {e}")))?;
        }
        if shared.proposer.are_stopped(key.table, Merges::All)
            || shared.snapshots.parts_of(key.table).len() > parts + MORE_PARTS
        {
            env.0.cancel.cancel();
        }
    }
}

fn fold(env: &Arc<QueryEnv>, key: &Key, began: &OnceLock<i64>) -> Result<u64> {
    let Some(table) = env.shared.catalog.table_by_id(key.table) else { return Ok(0) };
    let _settled = wait(env, env.shared.proposer.settle(table.id, Settle::Parts))?;
    let _ = began.set(env.shared.clock.uptime());
    let parts = env.shared.snapshots.parts_of(table.id);
    let rows: u64 = parts.iter().filter(|p| p.partition == key.partition).map(|p| p.rows).sum();
    // The values leave the other partitions unread; it is the text that says which parts are meant.
    let values = values_of(&table, &key.partition).unwrap_or_default();
    let meant = Meant { values, by_id: Some(Partitions::Named(key.partition.clone())) };
    let gone = super::optimize::fold(env, &table, &meant, None)?;
    let gone = gone.ok_or_else(|| Error::retry(Code::Aborted, "Parts of the table were dropped meanwhile"))?;
    tracing::debug!(table = %table.table_ref(), partition = key.partition, rows, gone, "folded");
    Ok(rows.saturating_sub(gone))
}

/// The values of the partition key that have this text, as far as a condition finds their rows.
fn values_of(table: &TableSchema, text: &str) -> Option<Partition> {
    let typed = partition::values(text, &table.partition_types()).ok()?;
    let values = table.partition_key.iter().zip(typed).map(|(id, (value, ty))| (*id, value, ty));
    Some(values.filter(|(_, value, _)| is_told_by_equals(value)).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(seconds: i64) -> i64 {
        seconds * SECOND
    }

    fn key(partition: &str) -> Key {
        Key { table: TableId(1), tenant: TenantId(0), partition: partition.into() }
    }

    /// (partition, rows)
    fn parts(all: &[(&str, u64)]) -> BTreeMap<Key, Seen> {
        all.iter().map(|&(p, rows)| (key(p), Seen { rows, delay: 30 * SECOND })).collect()
    }

    #[test]
    fn only_partitions_with_new_rows_are_folded_and_after_their_delay() {
        let mut picker = Picker::new(&parts(&[("old", 50)]));
        let both = parts(&[("old", 50), ("new", 10)]);
        assert_eq!(picker.next(&both, at(101), |_| true), None);
        assert_eq!(picker.next(&both, at(131), |_| false), None, "stopped");
        assert_eq!(picker.next(&both, at(131), |_| true), Some(key("new")));
        picker.ended(&key("new"), Some(4), at(131), at(131));
        let merged = parts(&[("old", 50), ("new", 4)]);
        assert_eq!((picker.next(&merged, at(140), |_| true), picker.next(&merged, at(999), |_| true)), (None, None));
        let flushed = parts(&[("old", 60), ("new", 4)]);
        assert_eq!(picker.next(&flushed, at(1000), |_| true), None);
        assert_eq!(picker.next(&flushed, at(1030), |_| true), Some(key("old")));
    }

    #[test]
    fn a_partition_rests_by_the_time_it_took_and_is_tried_again_after_a_failure() {
        let mut picker = Picker::new(&parts(&[]));
        let all = parts(&[("p", 10)]);
        picker.next(&all, at(1), |_| true);
        picker.ended(&key("p"), None, at(31), at(41));
        assert_eq!(picker.next(&all, at(42), |_| true), None);
        assert_eq!(picker.next(&all, at(230), |_| true), None);
        assert_eq!(picker.next(&all, at(231), |_| true), Some(key("p")));
        assert_eq!((picker.next(&parts(&[]), at(232), |_| true), picker.known.len()), (None, 0));
    }
}
