//! What a connection keeps between queries: who it is, its database, its settings and its temporary tables.
//!
//! Invariant: all of it that a client can make grow is held of a budget: rows of the server's, the rest of the [`share`] of sessions.

use super::Settings;
use crate::exec::TableRows;
use olly_types::Result;
use olly_types::budget::{Budget, Reservation};
use olly_types::port::TenantCtx;
use olly_types::schema::TableSchema;
use parking_lot::{Mutex, RwLock};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Share of the budget that the settings, parameters and definitions of all sessions may take, in percent.
const PERCENT: u64 = 25;
/// A running query has about so many copies of its session's settings and parameters, and a session runs one query at a time.
const COPIES: usize = 8;
/// What a name with a value takes beside their texts.
const PAIR_BYTES: usize = 64;

/// The part of the server's budget for what sessions keep beside rows. Who may only read can fill it for as long as a session
/// lasts: queries and writes must go on then.
pub fn share(budget: &Arc<Budget>) -> Arc<Budget> {
    budget.child("for settings, parameters and temporary definitions of sessions", budget.limit() / 100 * PERCENT)
}

/// A connection's state. `USE` and `SET` change it; a query works on a copy taken at its start.
#[derive(Debug)]
pub struct Session {
    pub tenant: TenantCtx,
    state: RwLock<State>,
    /// By name.
    temporary: Mutex<BTreeMap<String, Temporary>>,
}

#[derive(Debug)]
struct State {
    database: Arc<str>,
    settings: Settings,
    /// Of `SET param_name = value`.
    parameters: BTreeMap<String, String>,
    /// For settings and parameters; None before the first SET.
    held: Option<Reservation>,
}

#[derive(Debug)]
struct Temporary {
    table: TableRows,
    /// For its rows; None while it never had any.
    _held: Option<Reservation>,
    /// For its definition.
    defined: Reservation,
}

impl Temporary {
    /// Never refused: a statement that has done its work, or takes it back, has asked for a definition of about this size before.
    fn define(&mut self, schema: Arc<TableSchema>) {
        if !Arc::ptr_eq(&schema, &self.table.schema) {
            self.defined.force(definition_bytes(&schema));
            self.table.schema = schema;
        }
    }
}

/// About what a definition takes. Its debug text leaves out no field, and the fields' names stand for their sizes.
fn definition_bytes(schema: &TableSchema) -> u64 {
    2 * format!("{schema:?}").len() as u64
}

impl Session {
    /// A session of an authenticated user, in a database (empty: `default`).
    pub fn new(tenant: TenantCtx, database: &str) -> Session {
        let database = if database.is_empty() { "default" } else { database };
        let state = RwLock::new(State {
            database: database.into(),
            settings: Settings::default(),
            parameters: BTreeMap::new(),
            held: None,
        });
        Session { tenant, state, temporary: Mutex::default() }
    }
    /// A temporary table as it is now.
    pub fn temporary(&self, name: &str) -> Option<TableRows> {
        self.temporary.lock().get(name).map(|t| t.table.clone())
    }
    /// All temporary tables, by name.
    pub fn temporaries(&self) -> Vec<TableRows> {
        self.temporary.lock().values().map(|t| t.table.clone()).collect()
    }
    /// Makes a temporary table or view without rows, in the place of any that has its name. Errors: 241 where `share` has no room.
    pub fn create_temporary(&self, schema: TableSchema, share: &Arc<Budget>) -> Result<()> {
        let (name, defined) = (schema.name.to_string(), share.reserve(definition_bytes(&schema))?);
        let table = TableRows { schema: Arc::new(schema), columns: Vec::new(), rows: 0 };
        self.temporary.lock().insert(name, Temporary { table, _held: None, defined });
        Ok(())
    }
    /// Gives a temporary table other rows; `held` is their memory.
    pub fn set_temporary(&self, rows: TableRows, held: Reservation) {
        if let Some(own) = self.temporary.lock().get_mut(&*rows.schema.name) {
            own.define(Arc::clone(&rows.schema));
            own.table = rows;
            own._held = Some(held);
        }
    }
    /// Makes the rows of a temporary table those of another, which has this definition.
    pub fn move_temporary(&self, from: &str, to: Arc<TableSchema>) {
        let mut all = self.temporary.lock();
        if let Some(mut own) = all.remove(from) {
            own.define(to);
            all.insert(own.table.schema.name.to_string(), own);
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
    /// Changes settings and gives parameters in one step. Nothing changes when `change` fails, or with 241 where `share` has no room.
    pub fn set(
        &self,
        change: impl FnOnce(&mut Settings) -> Result<()>,
        given: Vec<(String, String)>,
        share: &Arc<Budget>,
    ) -> Result<()> {
        let mut state = self.state.write();
        let (mut settings, mut parameters) = (state.settings.clone(), state.parameters.clone());
        change(&mut settings)?;
        parameters.extend(given);
        let pairs = settings.changed().chain(parameters.iter().map(|(name, value)| (name.as_str(), value.as_str())));
        let bytes: usize = pairs.map(|(name, value)| name.len() + value.len() + PAIR_BYTES).sum();
        state.held.get_or_insert_with(|| share.empty()).resize((COPIES * bytes) as u64)?;
        state.settings = settings;
        state.parameters = parameters;
        Ok(())
    }
}
