//! One query's surroundings: who asks, settings, clock, limits, counters, and one snapshot per table.

use crate::engine::{Block, QueryCounters, Session, Settings, Shared, ShownPart, SystemContext};
use crate::expr::CancelToken;
use crate::func::EvalContext;
use crate::sql::ast::SettingChange;
use arrow::array::ArrayRef;
use olly_types::budget::{Budget, Reservation};
use olly_types::port::TableSnapshot;
use olly_types::{ColumnId, Result, TableId, TableRef, TableSchema, TenantId};
use parking_lot::Mutex;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::atomic::AtomicU64;
use std::sync::{Arc, OnceLock};

/// Rows of a table in memory, in carriers: all of its stored columns.
#[derive(Clone, Debug)]
pub struct TableRows {
    pub schema: Arc<TableSchema>,
    pub columns: Vec<(ColumnId, ArrayRef)>,
    pub rows: usize,
}

/// What every part of a query's way shares.
pub struct QueryEnv {
    pub shared: Arc<Shared>,
    pub session: Arc<Session>,
    /// Of tables that name none. Dictionaries and `currentDatabase()` go by the context's.
    pub database: Arc<str>,
    pub settings: Settings,
    pub context: EvalContext,
    /// Values of `{name:Type}`.
    pub parameters: Arc<HashMap<String, String>>,
    pub external: Vec<(String, Block)>,
    /// What `input()` reads.
    pub(crate) input: Option<super::batches::DataRows>,
    /// Values that another server has computed for this part of its query, by name; one row and column each.
    pub scalars: Vec<(String, Block)>,
    /// See [`crate::engine::ClientInfo::port`].
    pub port: u16,
    pub counters: Arc<QueryCounters>,
    pub cancel: CancelToken,
    pub memory: Arc<Budget>,
    /// What it has spilled; made with its first operators.
    pub(super) spill: OnceLock<Arc<super::spill::Spill>>,
    /// What a materialized view's query reads in place of the table that it follows: the rows that are being inserted.
    pub inserted: Option<TableRows>,
    /// A view that has failed is run again without those rows, to see whether they are the cause. That there are none does not tell it:
    /// ALTER checks views so too.
    pub is_trial_of_view: bool,
    /// It copies the definition of a table or a view. An earlier build may have stored that, so checks that came later are left out.
    pub is_copying_definition: bool,
    /// It binds the expressions of a table's definition, and evaluates them for no rows.
    pub checks_definition: bool,
    /// Nothing is read or computed ahead of who [is fed](super::run::feed) its rows.
    pub(super) is_in_step: bool,
    /// Tables as the query has found them first: a name means one table in all of it, whatever is exchanged or replaced meanwhile.
    /// `CREATE TABLE … AS SELECT` and POPULATE bind theirs twice, for the columns and for the rows.
    pub(crate) tables: Mutex<BTreeMap<TableRef, Arc<TableSchema>>>,
    snapshots: Mutex<HashMap<TableId, Arc<dyn TableSnapshot>>>,
    /// Memory of rows that are part of the plan.
    held: Mutex<Vec<Reservation>>,
    /// Bytes of the rows of system tables that were made for it.
    pub(super) system_bytes: AtomicU64,
}

/// Ends what the server asks itself with whoever waits for it.
pub(crate) struct Ending(pub(crate) Arc<QueryEnv>);

impl Drop for Ending {
    fn drop(&mut self) {
        self.0.cancel.cancel();
    }
}

impl QueryEnv {
    pub fn new(
        shared: Arc<Shared>,
        session: Arc<Session>,
        settings: Settings,
        context: EvalContext,
        parameters: HashMap<String, String>,
        counters: Arc<QueryCounters>,
        memory: Arc<Budget>,
    ) -> QueryEnv {
        QueryEnv {
            database: Arc::clone(&context.database),
            cancel: context.cancel.clone(),
            shared,
            session,
            settings,
            context,
            parameters: Arc::new(parameters),
            external: Vec::new(),
            input: None,
            scalars: Vec::new(),
            port: 0,
            counters,
            memory,
            spill: OnceLock::new(),
            inserted: None,
            is_trial_of_view: false,
            is_copying_definition: false,
            checks_definition: false,
            is_in_step: false,
            tables: Mutex::default(),
            snapshots: Mutex::default(),
            held: Mutex::default(),
            system_bytes: AtomicU64::new(0),
        }
    }
    /// The same surroundings for another query, without what came with this one.
    fn beside(&self) -> QueryEnv {
        QueryEnv {
            shared: Arc::clone(&self.shared),
            session: Arc::clone(&self.session),
            database: Arc::clone(&self.database),
            settings: self.settings.clone(),
            context: self.context.clone(),
            parameters: Arc::default(),
            external: Vec::new(),
            input: None,
            scalars: Vec::new(),
            port: self.port,
            counters: Arc::clone(&self.counters),
            cancel: self.cancel.clone(),
            memory: Arc::clone(&self.memory),
            spill: self.spill.clone(),
            inserted: None,
            is_trial_of_view: self.is_trial_of_view,
            is_copying_definition: self.is_copying_definition,
            checks_definition: self.checks_definition,
            is_in_step: self.is_in_step,
            tables: Mutex::default(),
            snapshots: Mutex::default(),
            held: Mutex::default(),
            system_bytes: AtomicU64::new(0),
        }
    }
    /// The same surroundings for the query of a view over rows that are being inserted. To ClickHouse they are one block, which
    /// no limit cuts, and its query begins when they have come: `now()` is not the start of a long INSERT.
    pub fn of_view(&self, rows: TableRows) -> QueryEnv {
        let clock = &self.shared.clock;
        let context = EvalContext { now: clock.now(), uptime: clock.uptime(), ..self.context.clone() };
        QueryEnv { inserted: Some(rows), settings: self.settings.without_overflow(), context, ..self.beside() }
    }
    /// The same surroundings without what the session has set, for what must be the same whoever asks: all that stored rows get by
    /// their table's definition.
    pub fn as_of_server(&self) -> Result<QueryEnv> {
        let settings = self.settings.as_of_server(|_| false);
        Ok(QueryEnv { settings, context: self.context.as_of_server()?, ..self.beside() })
    }
    /// Surroundings in the name of another tenant, whose view `shared` is. They take this query's memory, and end with it.
    pub(crate) fn of_tenant(&self, shared: Shared, tenant: TenantId) -> Result<Arc<QueryEnv>> {
        let memory = Arc::clone(&self.memory);
        let own = crate::engine::execute::server_env(&Arc::new(shared), tenant, Settings::default(), memory)?;
        let context = EvalContext { cancel: self.cancel.clone(), ..own.context.clone() };
        Ok(Arc::new(QueryEnv { context, cancel: self.cancel.clone(), ..own.beside() }))
    }
    /// The same without any of the session's settings, but with these: for what is kept and given to others. What it reads is not
    /// counted for this query, whose limits it would use up.
    pub fn of_server_with(&self, changes: &[SettingChange]) -> Result<QueryEnv> {
        let mut env = QueryEnv { settings: Settings::default(), counters: Arc::default(), ..self.as_of_server()? };
        env.change_settings(changes)?;
        Ok(env)
    }
    /// Takes the SETTINGS of a query that the catalog keeps. The zone stays.
    pub fn change_settings(&mut self, changes: &[SettingChange]) -> Result<()> {
        if changes.is_empty() {
            return Ok(());
        }
        crate::engine::setting_clauses::apply_settings(&mut self.settings, changes, &self.parameters)?;
        let (zone, now) = (self.context.formats.zone, self.context.formats.now_seconds);
        self.context.formats = Arc::new(self.settings.text_options(zone, now)?);
        self.context.modes = self.settings.function_modes()?;
        Ok(())
    }
    /// The same surroundings with all that came with the query. Tables are looked at anew.
    pub(crate) fn again(&self) -> QueryEnv {
        QueryEnv {
            external: self.external.clone(),
            scalars: self.scalars.clone(),
            input: self.input.clone(),
            parameters: Arc::clone(&self.parameters),
            ..self.beside()
        }
    }
    /// The same query, with tables as it has seen them.
    fn as_seen(&self) -> QueryEnv {
        let tables = Mutex::new(self.tables.lock().clone());
        let snapshots = Mutex::new(self.snapshots.lock().clone());
        QueryEnv { tables, snapshots, ..self.again() }
    }
    /// The same query, whose tables are of this database where they name none: those of an ALTER are its table's neighbours.
    pub fn in_database(&self, database: &Arc<str>) -> QueryEnv {
        QueryEnv { database: Arc::clone(database), ..self.again() }
    }
    /// The same query for what ClickHouse does by mutations, which no limit and no filter holds back.
    /// Rows that take the place of others must be all: an overflow mode would lose the rest.
    pub fn without_limits(self: &Arc<Self>) -> Arc<QueryEnv> {
        match self.settings.without_limits() {
            Some(settings) => Arc::new(QueryEnv { settings, ..self.again() }),
            None => Arc::clone(self),
        }
    }
    /// The same query for work whose limits are its own: nothing is counted yet.
    pub(crate) fn counted_apart(&self) -> Arc<QueryEnv> {
        Arc::new(QueryEnv { counters: Arc::default(), ..self.as_seen() })
    }
    /// The same query with `max_threads` 1.
    pub fn on_one_thread(&self) -> Result<QueryEnv> {
        let mut env = self.as_seen();
        env.settings.set("max_threads", "1")?;
        Ok(env)
    }
    /// The same, doing one thing at a time: slower, in the least memory.
    pub(crate) fn in_step(&self) -> Result<QueryEnv> {
        Ok(QueryEnv { is_in_step: true, ..self.on_one_thread()? })
    }
    /// The same query for POPULATE: tables as it has seen them, and its rows are no repeat of others, whatever token there is.
    pub fn for_populate(&self) -> Result<QueryEnv> {
        let mut env = self.as_seen();
        env.settings.set("deduplicate_insert", "disable")?;
        Ok(env)
    }
    /// The same query for rows that a table has already and gets again: nothing that is said of INSERTs holds them back.
    pub fn for_rows_anew(&self) -> Result<QueryEnv> {
        let mut env = self.again();
        env.settings.set("max_partitions_per_insert_block", "0")?;
        env.settings.set("insert_null_as_default", "1")?;
        Ok(env)
    }
    /// The same query while it [checks a definition](QueryEnv::checks_definition).
    pub fn for_definition(&self) -> Arc<QueryEnv> {
        Arc::new(QueryEnv { checks_definition: true, ..self.as_seen() })
    }
    /// The same query for columns that are copied: no setting makes others of them, or finds fault with their codecs again.
    pub fn for_copied_columns(&self) -> Result<QueryEnv> {
        let mut env = QueryEnv { is_copying_definition: true, ..self.again() };
        env.settings.set("flatten_nested", "0")?;
        env.settings.set("data_type_default_nullable", "0")?;
        env.settings.set("allow_suspicious_codecs", "1")?;
        Ok(env)
    }
    /// The same query for a new table that has `allow_suspicious_indices` among its own settings.
    pub fn with_suspicious_indices(&self) -> Result<QueryEnv> {
        let mut env = self.again();
        env.settings.set("allow_suspicious_indices", "1")?;
        Ok(env)
    }
    /// The same query without `allow_lossy_numeric_supertype`, for what must hold for sessions that have not set it.
    pub fn with_exact_supertypes(&self) -> Result<QueryEnv> {
        let mut env = self.again();
        env.settings.set("allow_lossy_numeric_supertype", "0")?;
        Ok(env)
    }
    /// The same query with the rows of `input()`.
    pub(crate) fn with_input(&self, rows: super::batches::DataRows) -> QueryEnv {
        QueryEnv { input: Some(rows), ..self.again() }
    }
    /// Keeps memory for as long as the query goes on.
    pub fn hold(&self, memory: Reservation) {
        self.held.lock().push(memory);
    }
    /// What system tables and formats see of the query, under these settings.
    pub fn system_context<'a>(&'a self, settings: &'a Settings) -> SystemContext<'a> {
        static NONE: BTreeSet<TableRef> = BTreeSet::new();
        let QueryEnv { session, shared, cancel, .. } = self;
        SystemContext {
            session,
            settings,
            engine: shared,
            cancel,
            context: &self.context,
            unwanted: &NONE,
            counts_parts: true,
            is_stored: false,
        }
    }
    /// Tables are looked at anew: a statement that changes one begins with all that was there, and ends with what it did.
    pub fn renew(&self) {
        self.tables.lock().clear();
        self.snapshots.lock().clear();
    }
    /// The same, and a table's definition as it is seen from now on.
    pub fn renewed(&self, table: TableId) -> Result<Arc<TableSchema>> {
        self.renew();
        Ok(Arc::clone(self.snapshot(table)?.schema()))
    }
    /// The table as this query sees it; the same at every use.
    pub fn snapshot(&self, table: TableId) -> Result<Arc<dyn TableSnapshot>> {
        if let Some(s) = self.snapshots.lock().get(&table) {
            return Ok(Arc::clone(s));
        }
        let snapshot = self.shared.snapshots.snapshot(self.session.tenant.tenant, table)?;
        Ok(Arc::clone(self.snapshots.lock().entry(table).or_insert(snapshot)))
    }
    /// The parts that ClickHouse would have of a table now; None: they are not known.
    pub fn shown_parts(&self, table: TableId) -> Option<Vec<ShownPart>> {
        let tenant = self.session.tenant.tenant;
        let (rows, _) = self.shared.snapshots.totals(tenant, table)?;
        self.shared.parts.of(tenant, table, rows)
    }
}
