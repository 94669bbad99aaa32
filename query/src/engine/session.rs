//! What a connection keeps between queries: who it is, its database, its settings and its temporary tables.

use super::Settings;
use crate::exec::TableRows;
use olly_types::budget::Reservation;
use olly_types::port::TenantCtx;
use olly_types::schema::TableSchema;
use parking_lot::{Mutex, RwLock};
use std::collections::BTreeMap;
use std::sync::Arc;

/// A connection's state. `USE` and `SET` change it; a query works on a copy taken at its start.
#[derive(Debug)]
pub struct Session {
    pub tenant: TenantCtx,
    state: RwLock<State>,
    /// By name; rows in memory, held of the server's budget until the session ends.
    temporary: Mutex<BTreeMap<String, (TableRows, Reservation)>>,
}

#[derive(Clone, Debug)]
struct State {
    database: Arc<str>,
    settings: Settings,
    /// Of `SET param_name = value`.
    parameters: BTreeMap<String, String>,
}

impl Session {
    /// A session of an authenticated user, in a database (empty: `default`).
    pub fn new(tenant: TenantCtx, database: &str) -> Session {
        let database = if database.is_empty() { "default" } else { database };
        let state = RwLock::new(State {
            database: database.into(),
            settings: Settings::default(),
            parameters: BTreeMap::new(),
        });
        Session { tenant, state, temporary: Mutex::default() }
    }
    /// A temporary table as it is now.
    pub fn temporary(&self, name: &str) -> Option<TableRows> {
        self.temporary.lock().get(name).map(|(rows, _)| rows.clone())
    }
    /// All temporary tables, by name.
    pub fn temporaries(&self) -> Vec<TableRows> {
        self.temporary.lock().values().map(|(rows, _)| rows.clone()).collect()
    }
    /// Makes a temporary table or gives it other rows; `held` is their memory.
    pub fn set_temporary(&self, rows: TableRows, held: Reservation) {
        self.temporary.lock().insert(rows.schema.name.to_string(), (rows, held));
    }
    /// Makes the rows of a temporary table those of another, which has this definition.
    pub fn move_temporary(&self, from: &str, to: Arc<TableSchema>) {
        let mut all = self.temporary.lock();
        if let Some((rows, held)) = all.remove(from) {
            all.insert(to.name.to_string(), (TableRows { schema: to, ..rows }, held));
        }
    }
    /// Whether there was one.
    pub fn drop_temporary(&self, name: &str) -> bool {
        self.temporary.lock().remove(name).is_some()
    }
    /// The current database.
    pub fn database(&self) -> Arc<str> {
        Arc::clone(&self.state.read().database)
    }
    pub fn set_database(&self, name: &str) {
        self.state.write().database = name.into();
    }
    /// A copy of the settings as they are now.
    pub fn settings(&self) -> Settings {
        self.state.read().settings.clone()
    }
    /// The parameters that later queries have without naming them.
    pub fn parameters(&self) -> BTreeMap<String, String> {
        self.state.read().parameters.clone()
    }
    pub fn set_parameter(&self, name: &str, value: &str) {
        self.state.write().parameters.insert(name.into(), value.into());
    }
    /// Changes settings in one step; nothing changes when `f` fails.
    pub fn change_settings(&self, f: impl FnOnce(&mut Settings) -> olly_types::Result<()>) -> olly_types::Result<()> {
        let mut state = self.state.write();
        let mut settings = state.settings.clone();
        f(&mut settings)?;
        state.settings = settings;
        Ok(())
    }
}
