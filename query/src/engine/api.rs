//! The engine's surface for protocols and ingest: text in, an [`Execution`] out.
//!
//! Invariant: no protocol, format or listener is named here.

use super::files::PackedFile;
use super::{Block, ClientInfo, Disk, ExternalTable, Given, ProcessList, QueryCounters, QueryGuard, Session};
use crate::expr::CancelToken;
use crate::expr::copies::of_widest_row;
use async_trait::async_trait;
use olly_types::budget::{Budget, Reservation};
use olly_types::schema::{TableRef, TableSchema};
use olly_types::{Error, Result, Type, UnixNanos};
use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::atomic::Ordering;
use std::sync::{Arc, Weak};

/// A query as a client sent it.
#[derive(Clone, Debug, Default)]
pub struct QueryText {
    /// The text, one statement; bytes after an INSERT's VALUES or FORMAT are data.
    pub sql: Vec<u8>,
    /// The text ends somewhere in an INSERT's data: the rest comes by the protocol, and the engine reads none of it.
    pub cut: bool,
    /// Values of `{name:Type}`, as texts in TabSeparated escaping (as HTTP's `param_name` and the native protocol carry them).
    pub parameters: Vec<(String, String)>,
    /// Empty: one is made.
    pub query_id: String,
    /// Current database of this query alone; empty: the session's.
    pub database: String,
    /// Settings of this query, over the session's.
    pub settings: Vec<(String, String)>,
    /// Settings of the user's own that come as literals, and so have a type.
    pub own_settings: Vec<(String, String)>,
    /// It may not change anything, whatever its settings say: `readonly = 2` before them.
    pub read_only: bool,
    /// Tables that it alone reads.
    pub external: Vec<ExternalTable>,
    /// What another server has computed for its query: `__getScalar('name')`.
    pub scalars: Vec<(String, Block)>,
    /// What the client says of itself, for the query log.
    pub client: ClientInfo,
    /// By which the client ends the statement as KILL QUERY does, and goes on waiting for what has become of it.
    pub cancel: Option<CancelToken>,
    /// What it will count in, for who tells its progress while it waits for the [`Execution`].
    pub counters: Arc<QueryCounters>,
}

impl QueryText {
    /// Puts its settings over those of a session.
    pub(super) fn apply(&self, settings: &mut super::Settings) -> Result<()> {
        if !self.database.is_empty() {
            settings.reset("database")?;
        }
        self.own_settings.iter().for_each(|(name, literal)| settings.set_own(name, literal.clone()));
        self.settings.iter().try_for_each(|(name, value)| settings.set(name, value))
    }
}

/// What a statement became.
pub enum Execution {
    /// A result to stream.
    Rows(RowStream),
    /// Rows are expected from the client.
    Insert(InsertSink),
    /// Done, without a result.
    Done(Done),
}

/// A finished statement.
#[derive(Clone, Debug, Default)]
pub struct Done {
    pub query_id: Arc<str>,
    pub counters: Arc<QueryCounters>,
    /// Most memory held at once.
    pub peak_memory: u64,
    /// The settings it ran with.
    pub settings: super::Settings,
}

/// Where blocks of a result come from.
#[async_trait]
pub trait BlockSource: Send {
    /// The next block, or None at the end.
    async fn next(&mut self) -> Result<Option<Block>>;
    /// Rows before LIMIT, once the stream ended (None: no LIMIT applied).
    fn rows_before_limit(&self) -> Option<u64> {
        None
    }
    /// Rows that were aggregated, once the stream ended (None: not asked for, or no aggregation).
    fn rows_before_aggregation(&self) -> Option<u64> {
        None
    }
    fn totals(&mut self) -> Option<Block> {
        None
    }
    /// Two rows, minimum and maximum, with `extremes = 1`.
    fn extremes(&mut self) -> Option<Block> {
        None
    }
}

/// A result being computed. Dropping it cancels the query.
pub struct RowStream {
    pub query_id: Arc<str>,
    /// Names and types of all blocks.
    pub header: Vec<(String, Type)>,
    /// FORMAT of the statement, or the one that a setting puts in its place.
    pub format: Option<String>,
    /// The settings the query runs with (session, query text's SETTINGS, overrides), for formats.
    pub settings: super::Settings,
    pub counters: Arc<QueryCounters>,
    /// Tells who sends the rows when to give up. Under `timeout_overflow_mode = 'break'` that is later than the rows end.
    pub cancel: CancelToken,
    /// The query's memory.
    pub(crate) memory: Arc<Budget>,
    pub(crate) source: Box<dyn BlockSource>,
    pub(crate) finish: Option<Finish>,
}

impl RowStream {
    /// A result of a source of blocks that no engine computes: for fixed answers and for tests of protocols.
    pub fn from_source(header: Vec<(String, Type)>, source: Box<dyn BlockSource>) -> RowStream {
        RowStream {
            query_id: Arc::from(""),
            header,
            format: None,
            settings: super::Settings::default(),
            counters: Arc::default(),
            cancel: CancelToken::default(),
            memory: Budget::root(u64::MAX),
            source,
            finish: None,
        }
    }
    /// The query's memory, which tells the most that was held.
    pub fn memory(&self) -> &Arc<Budget> {
        &self.memory
    }
    /// Holds bytes of the query's memory: for a result's bytes until the client has taken them.
    ///
    /// # Errors
    /// 241 where they do not fit.
    pub fn hold(&self, bytes: usize) -> Result<Reservation> {
        Ok(self.memory.reserve(bytes as u64)?)
    }
    /// A new part of the server's memory, for a result that is encoded or held back: as in ClickHouse, whether a query fits its own
    /// limit does not depend on how its client takes it.
    pub fn memory_beside(&self) -> Arc<Budget> {
        self.memory.sibling("for an answer", u64::MAX)
    }
    /// The query's place in the process list, until its last row is made.
    pub fn place(&self) -> Weak<QueryGuard> {
        self.finish.as_ref().map_or_else(Weak::new, |finish| Arc::downgrade(&finish.guard))
    }
    /// The next block of at least one row, or None at the end.
    pub async fn next(&mut self) -> Result<Option<Block>> {
        loop {
            let next = self.source.next().await;
            match next.and_then(|block| block.map(|block| self.counted(block)).transpose()) {
                Ok(Some(block)) if block.rows == 0 => continue,
                Ok(Some(block)) => return Ok(Some(block)),
                Ok(None) => {
                    if let Some(f) = self.finish.take() {
                        f.done(Ok(()));
                    }
                    return Ok(None);
                }
                Err(e) => {
                    self.fail(&e);
                    return Err(e);
                }
            }
        }
    }
    /// Counts a block that goes out; 241 where one of its rows could not be written.
    fn counted(&self, block: Block) -> Result<Block> {
        if block.rows > 0 {
            let (bytes, arrays) = (block.bytes(), Vec::from_iter(block.columns.iter().map(|(_, _, a)| Arc::clone(a))));
            self.memory.reserve(of_widest_row(&arrays, bytes)).map(drop)?;
            self.counters.result_rows.fetch_add(block.rows as u64, Ordering::Relaxed);
            self.counters.result_bytes.fetch_add(bytes, Ordering::Relaxed);
        }
        Ok(block)
    }
    /// Tells the query log of an error that ends it, such as one of its format. Else it would have been cancelled there.
    pub fn fail(&mut self, e: &Error) {
        if let Some(f) = self.finish.take() {
            f.done(Err(e.clone()));
        }
    }
    /// Rows before LIMIT, after the end.
    pub fn rows_before_limit(&self) -> Option<u64> {
        self.source.rows_before_limit()
    }
    /// Rows that were aggregated, after the end.
    pub fn rows_before_aggregation(&self) -> Option<u64> {
        self.source.rows_before_aggregation()
    }
    /// The TOTALS row, after the end.
    pub fn totals(&mut self) -> Option<Block> {
        self.source.totals()
    }
    /// Minimum and maximum rows, after the end.
    pub fn extremes(&mut self) -> Option<Block> {
        self.source.extremes()
    }
}

impl Drop for RowStream {
    fn drop(&mut self) {
        self.cancel.cancel();
    }
}

/// Where an INSERT's blocks go.
#[async_trait]
pub trait BlockSink: Send {
    /// Takes rows. Their columns are matched by name to the sink's, in any order, and cast to its types.
    async fn write(&mut self, given: Given) -> Result<()>;
    /// Everything written is durable and visible when this returns: (rows, bytes).
    async fn finish(&mut self) -> Result<(u64, u64)>;
    /// In place of `finish`: nothing more is stored once this has returned. For sinks that write between their calls.
    async fn stop(&mut self) {}
}

/// An INSERT that waits for its rows. Dropping it before `finish` leaves what was written in full blocks already.
pub struct InsertSink {
    pub query_id: Arc<str>,
    /// The columns the statement names, or all that can be inserted into, with the table's types.
    pub columns: Vec<(String, Type)>,
    /// The table that the statement names, whose defaults fill what rows leave out; None for `input()`.
    pub table: Option<Arc<olly_types::TableSchema>>,
    /// FORMAT of the statement, or Values; None where it names neither.
    pub format: Option<String>,
    /// Bytes of the query text behind the statement (`FORMAT x …data`), which may be none or blank. None: the statement has
    /// no place for data.
    pub inline: Option<Range<usize>>,
    pub settings: super::Settings,
    pub counters: Arc<QueryCounters>,
    pub cancel: CancelToken,
    /// The query's memory.
    pub(crate) memory: Arc<Budget>,
    pub(crate) env: Option<Arc<crate::exec::QueryEnv>>,
    pub(crate) sink: Box<dyn BlockSink>,
    pub(crate) finish: Option<Finish>,
}

impl InsertSink {
    /// An insert into a sink that is no engine's, for tests of protocols.
    pub fn from_sink(columns: Vec<(String, Type)>, sink: Box<dyn BlockSink>) -> InsertSink {
        InsertSink {
            query_id: Arc::from(""),
            columns,
            table: None,
            format: None,
            inline: None,
            settings: super::Settings::default(),
            counters: Arc::default(),
            cancel: CancelToken::default(),
            memory: Budget::root(u64::MAX),
            env: None,
            sink,
            finish: None,
        }
    }
    /// The query's memory, which tells the most that was held.
    pub fn memory(&self) -> &Arc<Budget> {
        &self.memory
    }
    /// Nothing yet of the query's memory, for a block while it is read; what was written is held by the sink.
    pub fn hold(&self) -> Reservation {
        self.memory.empty()
    }
    /// The reader of its rows in the format Values, which evaluates their expressions as the statement's; None without an engine.
    pub fn values(&self) -> Result<Option<crate::insert::ValuesInput>> {
        self.env.as_ref().map(|env| crate::insert::ValuesInput::new(env, &self.columns)).transpose()
    }
    /// Takes rows; columns by name, in any order; omitted ones get their defaults.
    pub async fn write(&mut self, given: Given) -> Result<()> {
        let result = self.sink.write(given).await;
        if let Err(e) = &result {
            self.fail(e).await;
        }
        result
    }
    /// Tells the query log of an error that ends it, such as one in its data, once nothing more is stored. Until it fails or ends
    /// it stays in the process list.
    pub async fn fail(&mut self, e: &Error) {
        self.sink.stop().await;
        if let Some(f) = self.finish.take() {
            f.done(Err(e.clone()));
        }
    }
    /// [`InsertSink::finish`] where all its data was `read`, else [`InsertSink::fail`].
    pub async fn end(mut self, read: Result<()>) -> Result<(u64, u64)> {
        let Err(e) = read else { return self.finish().await };
        self.fail(&e).await;
        Err(e)
    }
    /// Returns when every row is durable and visible: (rows, bytes).
    pub async fn finish(mut self) -> Result<(u64, u64)> {
        let result = self.sink.finish().await;
        if let Some(f) = self.finish.take() {
            f.done(result.clone().map(|_| ()));
        }
        result
    }
}

/// Tables of database `system` (and `INFORMATION_SCHEMA`), implemented by the compatibility layer. The engine itself serves
/// `system.one` and `system.numbers`.
pub trait SystemTables: Send + Sync {
    /// Names of all tables.
    fn list(&self) -> Vec<String>;
    /// All tables that are in no catalog: these, and those of `INFORMATION_SCHEMA`.
    fn built_in(&self) -> Vec<TableRef> {
        let all = self.list().into_iter().map(|name| ("system", name)).chain(crate::bind::information_schema::names());
        all.map(|(database, name)| TableRef { database: database.into(), name: name.into() }).collect()
    }
    /// Columns of a table, or None if there is no such table.
    fn schema(&self, name: &str) -> Option<Vec<(String, Type)>>;
    /// What a column is that `*` leaves out: an ALIAS.
    fn alias(&self, _table: &str, _column: &str) -> Option<&'static str> {
        None
    }
    /// All rows of a table as a user may see them; columns as `schema` gives them.
    fn rows(&self, name: &str, context: &SystemContext<'_>) -> Result<Block>;
    /// Data in one of the formats as a table, for the table function `format`: of these columns, or of those that the data shows.
    /// What is kept while it is read is taken of `memory`.
    ///
    /// # Errors
    /// 48 where there are no formats.
    fn read(&self, format: &str, _: Data<'_>, _: &SystemContext<'_>, _memory: &mut Reservation) -> Result<Block> {
        Err(Error::unsupported(format!("reading format {format}")))
    }
    /// The same as an INSERT would be given it: with what its rows leave out.
    fn given(&self, format: &str, _: Data<'_>, _: &SystemContext<'_>, _memory: &mut Reservation) -> Result<Given> {
        Err(Error::unsupported(format!("reading format {format}")))
    }
    /// The columns that data in a format shows.
    ///
    /// # Errors
    /// 36 and 636 where it shows none.
    fn describe(&self, format: &str, _: &[u8], _: &SystemContext<'_>) -> Result<Vec<(String, Type)>> {
        Err(Error::unsupported(format!("reading format {format}")))
    }
    /// The format of data of which nobody says it.
    ///
    /// # Errors
    /// 715 where it is of none.
    fn detect(&self, _: &[u8], _: &SystemContext<'_>) -> Result<Detected> {
        Err(Error::unsupported("reading formats"))
    }
    /// 73 for a name that no format of ClickHouse has.
    fn check_format(&self, name: &str) -> Result<()>;
    /// The first bytes of a file without its compression: as many as tell its format, where nobody does, and its columns; of
    /// Parquet its footer. They are held of `memory`.
    fn head(
        &self,
        _: PackedFile,
        _format: Option<&str>,
        _: &SystemContext<'_>,
        _memory: &mut Reservation,
    ) -> Result<Vec<u8>> {
        Err(Error::unsupported("reading formats"))
    }
    /// A reader of these columns of a file. `tells_omitted`: as [`SystemTables::given`], else as [`SystemTables::read`].
    fn decoder(
        &self,
        format: &str,
        _: (PackedFile, &[(String, Type)]),
        _tells_omitted: bool,
        _: &SystemContext<'_>,
        _memory: Reservation,
    ) -> Result<NextBlock> {
        Err(Error::unsupported(format!("reading format {format}")))
    }
    /// Whether rows can follow those that a file in this format has.
    fn appends(&self, format: &str, _: &SystemContext<'_>) -> Result<bool> {
        Err(Error::unsupported(format!("writing format {format}")))
    }
    /// A writer of rows for a file.
    fn encoder(&self, wanted: &FileFormat<'_>, _: &SystemContext<'_>) -> Result<Box<dyn RowsEncoder>> {
        Err(Error::unsupported(format!("writing format {}", wanted.format)))
    }
    /// The formats for `formatRow`; None where there are none.
    fn writers(&self) -> Option<super::Writers> {
        None
    }
}

/// Gives the next block of at least one row; None at the end.
pub type NextBlock = Box<dyn FnMut() -> Result<Option<Given>> + Send>;

/// Writes rows in a format.
pub trait RowsEncoder: Send {
    /// Of as many of a block's rows as make a piece, whose memory it holds of the meter; answers the others.
    fn piece(&mut self, block: Block, out: &mut Vec<u8>) -> Result<Option<Block>>;
    /// What stands behind the rows.
    fn end(&mut self, out: &mut Vec<u8>) -> Result<()>;
}

/// What a file's rows are encoded as.
pub struct FileFormat<'a> {
    pub format: &'a str,
    /// `gzip`, `zstd`, …
    pub compression: Option<&'a str>,
    pub header: &'a [(String, Type)],
    /// Rows follow that the file has already.
    pub behind_others: bool,
    /// The first bytes of a file in Snappy that has some: they tell in which of its layouts it goes on.
    pub head: &'a [u8],
}

/// Data of a format, and its columns.
pub type Data<'a> = (&'a [u8], &'a [(String, Type)]);

/// What data without a format's name has turned out to be.
pub struct Detected {
    pub format: &'static str,
    /// Its columns, where the format was told by inferring them.
    pub columns: Option<Vec<(String, Type)>>,
}

/// What a system table may look at.
pub struct SystemContext<'a> {
    pub session: &'a Session,
    /// The settings of the query that reads.
    pub settings: &'a super::Settings,
    pub engine: &'a crate::engine::Shared,
    pub cancel: &'a CancelToken,
    /// Has the query's id, and its memory for the patterns of Merge tables.
    pub context: &'a crate::func::EvalContext,
    /// Tables about which the query keeps no row: those need not be made.
    pub unwanted: &'a BTreeSet<TableRef>,
    /// Whether it uses the numbers of parts and marks in `system.tables`, which take a look at rows.
    pub counts_parts: bool,
    /// Whether a text of the catalog asks, which new refusals spare.
    pub is_stored: bool,
}

/// Parts of the engine that queries and system tables share.
#[derive(Clone)]
pub struct Shared {
    pub catalog: Arc<dyn olly_types::port::CatalogView>,
    pub proposer: Arc<dyn olly_types::port::Proposer>,
    pub snapshots: Arc<dyn olly_types::port::SnapshotSource>,
    pub clock: Arc<dyn olly_types::port::Clock>,
    /// The node's, [leaving](Budget::leaving) the headroom of writes: for queries, and for what they leave behind.
    pub budget: Arc<Budget>,
    /// All of the node's: for rows that are sent, and for who would end the queries that have the rest.
    pub whole_budget: Arc<Budget>,
    /// Its [`super::session::share`].
    pub sessions: Arc<Budget>,
    pub processes: Arc<ProcessList>,
    pub mutations: Arc<super::Mutations>,
    pub parts: Arc<super::ShownParts>,
    pub dictionaries: Arc<super::dictionaries::Dictionaries>,
    pub turns: Arc<crate::ddl::Turns>,
    /// What the views of all tenants are made of. Only the operator's view has it, whose ALTER of a shared table concerns them all.
    pub of_all: Option<Arc<Shared>>,
    pub system: Arc<dyn SystemTables>,
    pub log: Arc<dyn QueryLog>,
    /// Folder for what sorts and aggregations spill.
    pub spill: std::path::PathBuf,
    /// Runtime that queries run on; its threads (blocking ones too) have stacks of 16 MiB.
    pub runtime: tokio::runtime::Handle,
    pub facts: Facts,
}

impl Facts {
    /// What a tenant is told: the disk's room tells of others' load, the kernel's version how the machine may be attacked, and files are
    /// no tenant's, so the operator sees them alone.
    pub(crate) fn of_tenant(&self, tenant: olly_types::TenantId) -> Facts {
        if tenant.is_operator() {
            return self.clone();
        }
        Facts { disk: Disk::default(), files: None, kernel: Arc::default(), ..self.clone() }
    }
}

/// What functions such as `version()` answer.
#[derive(Clone, Debug, Default)]
pub struct Facts {
    pub version: &'static str,
    pub host_name: Arc<str>,
    /// Server time zone.
    pub time_zone: Arc<str>,
    /// Default of `max_threads`.
    pub threads: usize,
    /// Id of the server, the same as long as its data folder is.
    pub uuid: u128,
    /// Name and version of the kernel.
    pub kernel: Arc<str>,
    pub disk: Disk,
    /// Where `file('name')` looks; None: nowhere.
    pub files: Option<Arc<dyn super::files::Files>>,
    /// Given a table and what an ALTER would make of it: refuses what would stop those who fill it without SQL.
    pub check_alter: Option<fn(&TableSchema, &TableSchema) -> Result<()>>,
}

/// Receives one record per finished query.
pub trait QueryLog: Send + Sync {
    fn record(&self, record: QueryRecord);
}

/// A finished query, for `system.query_log`.
#[derive(Clone, Debug)]
pub struct QueryRecord {
    pub query_id: Arc<str>,
    pub tenant: olly_types::TenantId,
    pub user: Arc<str>,
    pub database: Arc<str>,
    pub query: Arc<str>,
    /// `Select`, `Insert`, `Create`, …
    pub kind: &'static str,
    pub started: UnixNanos,
    pub duration_ns: u64,
    pub counters: Arc<QueryCounters>,
    /// Most memory held at once.
    pub peak_memory: u64,
    pub client: ClientInfo,
    pub settings: Vec<(String, String)>,
    pub error: Option<Error>,
    /// Whether it came to be executed before it ended.
    pub began: bool,
}

/// Writes the query's record when it ends, and takes it from the process list.
pub(crate) struct Finish {
    pub record: Option<QueryRecord>,
    /// The clock's uptime when the query began, in nanoseconds.
    pub uptime: i64,
    pub memory: Arc<Budget>,
    pub shared: Arc<Shared>,
    pub cancel: CancelToken,
    /// Its only owner.
    pub guard: Arc<QueryGuard>,
}

impl Finish {
    pub fn done(mut self, result: Result<()>) {
        self.write(result.err());
    }
    /// It failed before it gave anything back. Changes have run by then, unless they fell short of their first rows.
    pub fn refused(mut self, error: Error) {
        if let Some(record) = &mut self.record {
            record.began = record.kind != "Select" && record.counters.has_begun();
        }
        self.write(Some(error));
    }
    fn write(&mut self, error: Option<Error>) {
        if let Some(mut record) = self.record.take() {
            record.duration_ns = (self.shared.clock.uptime() - self.uptime).max(0) as u64;
            record.peak_memory = self.memory.peak();
            if error.is_none() {
                record.counters.writes_are_result();
            }
            record.error = error;
            self.shared.log.record(record);
        }
    }
}

impl Drop for Finish {
    fn drop(&mut self) {
        self.write(Some(self.cancel.cause()));
    }
}

/// Runs statements.
#[derive(Clone)]
pub struct Engine {
    pub(crate) shared: Arc<Shared>,
    /// What each tenant's queries get: one entry for each tenant that ever asked; the authenticator bounds them.
    tenants: Arc<parking_lot::Mutex<std::collections::HashMap<olly_types::TenantId, Arc<Shared>>>>,
}

impl Engine {
    /// Over a store that has recovered.
    pub fn new(shared: Shared) -> Engine {
        crate::insert::arrive_after(shared.snapshots.last_arrival());
        Engine { shared: Arc::new(shared), tenants: Arc::default() }
    }
    /// What queries of a tenant see of the catalog and may write.
    pub fn of(&self, tenant: olly_types::TenantId) -> Arc<Shared> {
        let mut tenants = self.tenants.lock();
        let make = || Arc::new(super::TenantView::of(tenant, &self.shared));
        Arc::clone(tenants.entry(tenant).or_insert_with(make))
    }

    /// Of all tenants; queries use [`Engine::of`].
    pub fn shared(&self) -> &Arc<Shared> {
        &self.shared
    }
}
