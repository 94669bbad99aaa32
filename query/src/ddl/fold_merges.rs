//! Folding merges: what ClickHouse's background merges do to tables whose engine folds rows of equal key (Replacing, Summing, …).
//!
//! The store's own merges keep every row: what becomes of rows is SQL, and `apply` evaluates none. So a partition whose parts got
//! rows is folded here as by OPTIMIZE … FINAL, and the log is told which rows go and which come.
//!
//! Invariants: all parts of a partition are folded together, because which row is the first or cancels another depends on all that
//! came between them; a query with FINAL answers the same before and after.

use super::background::{Key, LOOK, MergeFailures, REST, SECOND, overtaken, watched};
use super::mutate::wait;
use crate::engine::{Engine, Shared};
use crate::exec::QueryEnv;
use olly_types::port::{Merges, Settle};
use olly_types::schema::TableSchema;
use olly_types::{Result, TableId};
use std::collections::BTreeMap;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::{Arc, OnceLock};

/// Seconds between new rows in a partition's parts and their folding, unless the table has `min_age_to_force_merge_seconds`.
const DELAY_SECONDS: i64 = 30;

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
pub async fn fold_merges(engine: Engine, failures: Arc<MergeFailures>, stop: impl Future<Output = ()>) {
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
            let own = Arc::clone(&began);
            let left = watched(&engine, &key, Merges::All, move |env, key, table| fold(env, key, table, &own)).await;
            let left = left.inspect_err(|e| {
                let Some(table) = all.catalog.table_by_id(key.table) else { return };
                let (table, partition) = (table.table_ref(), &key.partition);
                failures.folding.fetch_add(1, Relaxed);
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
        let own = table.whole_setting("min_age_to_force_merge_seconds").and_then(|n| i64::try_from(n).ok());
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

/// Folds a partition, and answers the rows that are left. `began` is set when it has its turn: the wait for the table's mutations,
/// flushes and merges does not count for its rest, which would be hours behind a long UPDATE.
fn fold(env: &Arc<QueryEnv>, key: &Key, table: &Arc<TableSchema>, began: &OnceLock<i64>) -> Result<u64> {
    let settled = wait(env, env.shared.proposer.settle(table.id, Settle::Parts))?;
    let _ = began.set(env.shared.clock.uptime());
    let rows: u64 = key.parts(env).map(|p| p.rows).sum();
    let gone = super::optimize::fold(env, table, &key.meant(table), None, Some(&*settled))?.ok_or_else(overtaken)?;
    tracing::debug!(table = %table.table_ref(), partition = key.partition, rows, gone, "folded");
    Ok(rows.saturating_sub(gone))
}

#[cfg(test)]
mod tests {
    use super::*;
    use olly_types::TenantId;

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
