//! Running queries: their counters, and how to end them. Bounded by `limits::RUNNING_QUERIES`, and what each tenant is sure of.

use crate::expr::{CancelToken, LOOK};
use crate::sql::Effect;
use crate::sql::ast::{InsertSource, Show, StatementKind, TableExprKind, TableName};
use crate::sql::rewrite::first_table;
use olly_types::budget::Budget;
use olly_types::{Code, Error, Result, TenantId, limits};
use parking_lot::Mutex;
use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

/// What a query has done so far. All counts are totals since its start.
#[derive(Debug, Default)]
pub struct QueryCounters {
    /// It is an INSERT whose client may wait to be asked for rows.
    pub(super) awaits_rows: std::sync::atomic::AtomicBool,
    pub read_rows: AtomicU64,
    pub read_bytes: AtomicU64,
    /// Those of the rows that its limits count (`exec/unread.rs`).
    pub counted_rows: AtomicU64,
    /// Rows that will be read, as far as is known.
    pub total_rows: AtomicU64,
    pub written_rows: AtomicU64,
    pub written_bytes: AtomicU64,
    /// Those of the written rows that stay if the statement fails now.
    pub stored_rows: AtomicU64,
    pub result_rows: AtomicU64,
    pub result_bytes: AtomicU64,
    /// Databases and tables that it names.
    tables: Mutex<BTreeSet<(Arc<str>, Arc<str>)>>,
    /// Its other names: columns, functions, …
    pub used: super::UsedNames,
    /// Nanoseconds of each [`Phase`].
    phases: [AtomicU64; Phase::ALL.len()],
}

/// What is done for a SELECT before its first row is read. Subqueries that run while it is bound add their own phases, and not the
/// time that they run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// From text to syntax tree.
    Parse,
    /// Names, types and constants.
    Bind,
    /// The logical plan.
    Logical,
    /// The rules that improve it, and operators.
    Physical,
}

impl Phase {
    pub const ALL: [Phase; 4] = [Phase::Parse, Phase::Bind, Phase::Logical, Phase::Physical];

    /// Its name among ClickHouse's ProfileEvents.
    pub fn event(self) -> &'static str {
        match self {
            Phase::Parse => "QueryParseMicroseconds",
            Phase::Bind => "QueryAnalysisMicroseconds",
            Phase::Logical => "QueryPlanBuildMicroseconds",
            Phase::Physical => "QueryPipelineBuildMicroseconds",
        }
    }
}

/// Tables of a query that are remembered; of those beyond nobody is told.
const MAX_TABLES: usize = 100;

impl QueryCounters {
    fn of_reads(&self) -> [&AtomicU64; 4] {
        [&self.read_rows, &self.counted_rows, &self.read_bytes, &self.total_rows]
    }

    /// What has been read so far, for [`Self::reset_reads`].
    pub(crate) fn reads(&self) -> [u64; 4] {
        self.of_reads().map(|count| count.load(Ordering::Relaxed))
    }

    /// For work that begins anew: what it has read since is read once more.
    pub(crate) fn reset_reads(&self, to: [u64; 4]) {
        self.of_reads().into_iter().zip(to).for_each(|(count, before)| count.store(before, Ordering::Relaxed));
    }

    /// Whether a client may be told of them before the statement has answered. One that waits to be asked for its rows takes nothing else.
    pub fn has_progress(&self) -> bool {
        self.read_rows.load(Ordering::Acquire) > 0 && !self.awaits_rows.load(Ordering::Acquire)
    }
    /// Whether it has come to any rows.
    pub(super) fn has_begun(&self) -> bool {
        self.read_rows.load(Ordering::Relaxed) > 0 || !self.used.names(super::Used::Format).is_empty()
    }
    /// Counts time that was spent in a phase.
    pub fn spend(&self, phase: Phase, time: Duration) {
        self.phases[phase as usize].fetch_add(time.as_nanos() as u64, Ordering::Relaxed);
    }
    /// The time of a phase so far.
    pub fn spent(&self, phase: Phase) -> Duration {
        Duration::from_nanos(self.phases[phase as usize].load(Ordering::Relaxed))
    }
    /// Counts rows of a byte each: those of `system.one`, which is read where a query has no FROM.
    pub fn ones(&self, rows: u64) {
        [&self.read_rows, &self.counted_rows, &self.read_bytes, &self.total_rows].iter().for_each(|n| {
            n.fetch_add(rows, Ordering::Relaxed);
        });
    }
    /// As in ClickHouse, what a statement has written is its result once it has succeeded.
    pub(super) fn writes_are_result(&self) {
        self.result_rows.fetch_max(self.written_rows.load(Ordering::Relaxed), Ordering::Relaxed);
        self.result_bytes.fetch_max(self.written_bytes.load(Ordering::Relaxed), Ordering::Relaxed);
    }
    /// Remembers a table that the query reads or writes.
    pub fn uses(&self, database: &str, table: &str) {
        let mut tables = self.tables.lock();
        if tables.len() < MAX_TABLES {
            tables.insert((database.into(), table.into()));
        }
    }
    /// The tables that the query uses, by database and name.
    pub fn tables(&self) -> Vec<(Arc<str>, Arc<str>)> {
        self.tables.lock().iter().cloned().collect()
    }
    /// About the memory that its names take.
    pub fn names_bytes(&self) -> usize {
        // Two texts with their counts, and a place in the set.
        const BESIDE: usize = 96;
        let tables: usize = self.tables.lock().iter().map(|(db, table)| db.len() + table.len() + BESIDE).sum();
        tables + self.used.bytes()
    }
    /// The error of an INSERT, which says how much of it is stored all the same.
    pub fn told(&self, e: Error) -> Error {
        match self.stored_rows.load(Ordering::Relaxed) {
            0 => e,
            n => Error { message: format!("{} ({n} rows of this INSERT were stored before)", e.message), ..e },
        }
    }
}

/// A running query, as `system.processes` shows it.
#[derive(Clone, Debug)]
pub struct ProcessInfo {
    /// What the log would have of it if it ended now, and had taken no time.
    pub record: super::QueryRecord,
    pub effect: Effect,
    pub purpose: Purpose,
    /// The clock's uptime when it began, in nanoseconds.
    pub uptime: i64,
    pub cancel: CancelToken,
    /// Memory of this query alone.
    pub memory: Arc<Budget>,
}

impl ProcessInfo {
    fn is(&self, tenant: TenantId, query_id: &str) -> bool {
        self.record.tenant == tenant && *self.record.query_id == *query_id
    }
}

/// All running queries of this node.
#[derive(Debug, Default)]
pub struct ProcessList {
    running: Mutex<HashMap<u64, ProcessInfo>>,
    next: AtomicU64,
    refusals: AtomicU64,
    /// Held by the one query that begins anew.
    turn: Arc<tokio::sync::Mutex<()>>,
}

/// Places beyond the limit, for each tenant and each [`Purpose`] but `Other`.
const SPARE_PLACES: usize = 10;

/// What a statement is for, where queries take all places and all memory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// An INSERT of rows that its client sends, and may have no room to keep.
    BringsRows,
    /// DESCRIBE of a table by its name, as clients ask before they insert.
    Describes,
    /// It shows or ends running queries.
    Oversees,
    Other,
}

impl Purpose {
    pub(super) fn of(statement: &StatementKind) -> Purpose {
        let is_list =
            |t: &TableName| t.name.value == "processes" && t.database.as_ref().is_some_and(|db| db.value == "system");
        match statement {
            StatementKind::Insert(insert) if !matches!(insert.source, InsertSource::Query(_)) => Purpose::BringsRows,
            StatementKind::Describe(what) if matches!(what.target.kind, TableExprKind::Table(_)) => Purpose::Describes,
            StatementKind::Query(query) if first_table(query).is_some_and(is_list) => Purpose::Oversees,
            StatementKind::Show(show) if matches!(**show, Show::Processlist) => Purpose::Oversees,
            StatementKind::Kill(_) => Purpose::Oversees,
            _ => Purpose::Other,
        }
    }
}

impl ProcessList {
    /// Enters a query; it leaves when the guard is dropped. Errors: 202 when too many run, 216 for an id in use.
    pub fn enter(self: &Arc<Self>, info: ProcessInfo) -> Result<QueryGuard> {
        let super::QueryRecord { tenant, user, query_id, settings, .. } = &info.record;
        let mut running = self.running.lock();
        let own = || running.values().filter(|p| p.record.tenant == *tenant);
        let has_place = limits::has_place(limits::RUNNING_QUERIES, running.len(), || own().count())
            || info.purpose != Purpose::Other && own().filter(|p| p.purpose == info.purpose).count() < SPARE_PLACES;
        if !has_place {
            self.refusals.fetch_add(1, Ordering::Relaxed);
            let text = format!("Too many simultaneous queries. Maximum: {}", limits::RUNNING_QUERIES);
            return Err(Error::retry(Code::TooManySimultaneousQueries, text));
        }
        let most = settings.iter().find(|(name, _)| name == "max_concurrent_queries_for_user");
        let most = most.and_then(|(_, n)| n.parse::<usize>().ok());
        if let Some(most) = most.filter(|n| *n > 0 && info.purpose != Purpose::Oversees) {
            // The query of this id is either replaced, or the reason to refuse.
            let others = own().filter(|p| p.record.user == *user && p.record.query_id != *query_id).count();
            if others >= most {
                let text = format!("Too many simultaneous queries for user {user}. Current: {others}, maximum: {most}");
                return Err(Error::retry(Code::TooManySimultaneousQueries, text));
            }
        }
        if running.values().any(|p| p.is(*tenant, query_id)) {
            let text = format!("Query with id = {query_id} is already running");
            return Err(Error::new(Code::QueryWithSameIdIsAlreadyRunning, text));
        }
        let key = self.next.fetch_add(1, Ordering::Relaxed);
        running.insert(key, info);
        Ok(QueryGuard { list: Arc::clone(self), key })
    }
    /// [`ProcessList::enter`] in the place of the user's own query of this id, whose end the thread waits for, so many milliseconds at most.
    pub(super) fn replace(
        self: &Arc<Self>,
        info: &ProcessInfo,
        most_ms: f64,
        runtime: &tokio::runtime::Handle,
    ) -> Result<QueryGuard> {
        let began = Instant::now();
        let super::QueryRecord { tenant, user, query_id, .. } = &info.record;
        loop {
            let taken = match self.enter(info.clone()) {
                Err(e) if e.code == Code::QueryWithSameIdIsAlreadyRunning => e,
                entered => return entered,
            };
            // It may have ended meanwhile.
            if let Some(old) = self.running.lock().values().find(|p| p.is(*tenant, query_id)) {
                if old.record.user != *user {
                    return Err(taken);
                }
                old.cancel.cancel();
            }
            if began.elapsed().as_secs_f64() * 1000.0 >= most_ms {
                let text = format!("Query with id = {query_id} is already running and can't be stopped");
                return Err(Error::new(Code::QueryWithSameIdIsAlreadyRunning, text));
            }
            info.cancel.check()?;
            runtime.block_on(tokio::time::sleep(LOOK));
        }
    }
    /// The running queries of a tenant.
    pub fn list(&self, tenant: TenantId) -> Vec<ProcessInfo> {
        let mut all: Vec<_> = self.running.lock().values().filter(|p| p.record.tenant == tenant).cloned().collect();
        all.sort_by_key(|p| p.uptime);
        all
    }
    /// Bytes that the others hold, whose budgets are not this one.
    pub(super) fn memory_beside(&self, own: &Arc<Budget>) -> u64 {
        self.running.lock().values().filter(|p| !Arc::ptr_eq(&p.memory, own)).map(|p| p.memory.used()).sum()
    }
    /// Waits for the turn to begin anew; the next has it when the answer is dropped.
    pub(super) async fn turn(&self) -> tokio::sync::OwnedMutexGuard<()> {
        Arc::clone(&self.turn).lock_owned().await
    }
    /// How many statements have found all places taken since the start.
    pub fn refusals(&self) -> u64 {
        self.refusals.load(Ordering::Relaxed)
    }
    /// Number of running queries of all tenants.
    pub fn len(&self) -> usize {
        self.running.lock().len()
    }
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }
    /// Waits until no statement runs that does more than read: for shutdown.
    pub async fn changes_ended(&self) {
        let any = || self.running.lock().values().any(|p| p.effect != Effect::Reads);
        while any() {
            tokio::time::sleep(LOOK).await;
        }
    }
    /// Ends all queries of all tenants: for shutdown. How many there were.
    pub fn kill_all(&self) -> usize {
        let running = self.running.lock();
        running.values().for_each(|p| p.cancel.cancel());
        running.len()
    }
    /// Ends a query of a tenant; false when there is none of this id.
    pub fn kill(&self, tenant: TenantId, query_id: &str) -> bool {
        let running = self.running.lock();
        let mut found = false;
        for p in running.values().filter(|p| p.is(tenant, query_id)) {
            p.cancel.cancel();
            found = true;
        }
        found
    }
}

/// A query's place in the list.
#[derive(Debug)]
pub struct QueryGuard {
    list: Arc<ProcessList>,
    key: u64,
}

impl Drop for QueryGuard {
    fn drop(&mut self) {
        self.list.running.lock().remove(&self.key);
    }
}
