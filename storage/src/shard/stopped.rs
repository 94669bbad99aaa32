//! Which merges are stopped, for all shards of a node and for the queries above them.
//!
//! Invariant: it decides what is proposed, never what `apply` does; so it is in no log, and a start forgets it.

use olly_types::TableId;
use olly_types::port::Merges;
use parking_lot::Mutex;
use std::collections::HashSet;

/// No other lock is taken while its own is held.
#[derive(Debug, Default)]
pub struct StoppedMerges(Mutex<HashSet<(Option<TableId>, Merges)>>);

impl StoppedMerges {
    /// Stops or starts merges of a table. None: of whatever table, beside what is said of each.
    pub fn set(&self, table: Option<TableId>, which: Merges, stopped: bool) {
        let mut all = self.0.lock();
        if stopped {
            all.insert((table, which));
        } else {
            all.remove(&(table, which));
        }
    }

    /// Of a table that was dropped.
    pub fn forget(&self, table: TableId) {
        self.0.lock().retain(|(of, _)| *of != Some(table));
    }

    /// Expired rows go with merges in ClickHouse, so those of TTL are stopped while all are.
    pub fn has(&self, table: TableId, which: Merges) -> bool {
        let all = self.0.lock();
        [Some(table), None].into_iter().any(|of| all.contains(&(of, which)) || all.contains(&(of, Merges::All)))
    }
}
