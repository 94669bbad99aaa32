//! Dictionaries as they were loaded: at their first use, and again when their lifetime is over or somebody says so.
//!
//! Invariant: what one tenant has loaded no other one sees.

use crate::expr::KeyedRows;
use olly_types::port::CatalogView;
use olly_types::{Error, TableId, TenantId, UnixNanos};
use parking_lot::{Mutex, MutexGuard};
use std::collections::HashMap;
use std::collections::hash_map::Entry;
use std::sync::Arc;
use std::time::Duration;

/// ClickHouse looks so often for dictionaries whose lifetime is over (`ExternalLoader::PeriodicUpdater`).
const CHECK_PERIOD: Duration = Duration::from_secs(5);

/// Loaded dictionaries of all tenants, by the ids of their tables: these are given once, while a statement can choose a UUID.
#[derive(Default)]
pub struct Dictionaries {
    loaded: Mutex<HashMap<(TenantId, TableId), Arc<Slot>>>,
}

/// Where a dictionary's rows are kept until it is forgotten. Who loads them takes it first: so rows that were read before a RELOAD
/// do not take the place of later ones.
#[derive(Default)]
pub struct Slot {
    status: Mutex<Status>,
    loading: Mutex<()>,
}

/// How the loads of a dictionary have ended.
#[derive(Clone, Default)]
pub struct Status {
    pub loaded: Option<Loaded>,
    /// How many loads have failed since the last good one, and the last one's error.
    pub failed: Option<(u64, Error)>,
}

/// The last good load.
#[derive(Clone)]
pub struct Loaded {
    pub rows: Arc<KeyedRows>,
    /// The query that has loaded it began then.
    pub at: UnixNanos,
    /// The clock's uptime at that moment, in nanoseconds: its age counts from this.
    pub uptime: i64,
    pub took: Duration,
}

/// How long a dictionary stays as it was loaded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lifetime {
    /// For the query that has loaded it.
    Query,
    Seconds(u64),
    Ever,
}

impl Slot {
    /// The rows, unless they are too old.
    pub fn get(&self, lifetime: Lifetime, uptime: i64) -> Option<Arc<KeyedRows>> {
        let held = self.status.lock();
        let found = held.loaded.as_ref()?;
        let age = uptime.saturating_sub(found.uptime);
        let fresh = match lifetime {
            Lifetime::Query => age == 0,
            Lifetime::Seconds(n) => age / 1_000_000_000 < i64::try_from(n).unwrap_or(i64::MAX),
            Lifetime::Ever => true,
        };
        fresh.then(|| Arc::clone(&found.rows))
    }

    /// How long to wait for another's load rather than take these rows. Not at all, unless they are older than they would be in
    /// ClickHouse, which loads them anew while nobody asks: those of last Friday.
    pub fn patience(&self, lifetime: Lifetime, uptime: i64) -> Duration {
        let held = self.status.lock();
        let (Lifetime::Seconds(seconds), Some(found), None) = (lifetime, &held.loaded, &held.failed) else {
            return Duration::ZERO;
        };
        let age = Duration::from_nanos(uptime.saturating_sub(found.uptime).max(0) as u64);
        let grace = CHECK_PERIOD + 2 * found.took;
        if age > Duration::from_secs(seconds).saturating_add(grace) { grace } else { Duration::ZERO }
    }

    /// Is held while the rows are loaded; None where somebody else is at it. Nobody blocks on it: dictionaries may read each other.
    pub fn turn(&self) -> Option<MutexGuard<'_, ()>> {
        self.loading.try_lock()
    }

    pub fn put(&self, loaded: Loaded) {
        *self.status.lock() = Status { loaded: Some(loaded), failed: None };
    }

    /// Notes a load that has failed.
    pub fn fail(&self, error: &Error) {
        let mut held = self.status.lock();
        let before = held.failed.as_ref().map_or(0, |(count, _)| *count);
        held.failed = Some((before + 1, error.clone()));
    }

    /// Takes the rows of one that was forgotten, unless somebody has loaded others meanwhile.
    pub fn fall_back_to(&self, before: &Slot) {
        let rows = before.status.lock().loaded.take();
        let mut own = self.status.lock();
        own.loaded = own.loaded.take().or(rows);
    }
}

impl Dictionaries {
    /// That of a dictionary which was dropped meanwhile is the caller's alone: nobody would forget it again.
    pub fn slot(&self, catalog: &dyn CatalogView, tenant: TenantId, table: TableId) -> Arc<Slot> {
        // The catalog is asked under the lock, so that a DROP which it does not show yet finds the slot.
        match self.loaded.lock().entry((tenant, table)) {
            Entry::Vacant(_) if catalog.table_by_id(table).is_none() => Arc::default(),
            entry => Arc::clone(entry.or_default()),
        }
    }

    /// Forgets one, and gives what it had; the next who asks loads it anew.
    pub fn forget(&self, tenant: TenantId, table: TableId) -> Option<Arc<Slot>> {
        self.loaded.lock().remove(&(tenant, table))
    }

    /// Forgets those that were dropped, whoever has loaded them.
    pub fn dropped(&self, tables: &[TableId]) {
        self.loaded.lock().retain(|(_, table), _| !tables.contains(table));
    }

    /// Forgets all of a tenant's.
    pub fn forget_all(&self, tenant: TenantId) {
        self.loaded.lock().retain(|(t, _), _| *t != tenant);
    }

    pub fn status(&self, tenant: TenantId, table: TableId) -> Status {
        let slot = self.loaded.lock().get(&(tenant, table)).cloned();
        slot.map(|slot| slot.status.lock().clone()).unwrap_or_default()
    }
}
