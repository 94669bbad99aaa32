//! The seams between the edge (query, ingest, compat) and the store (raft, storage, catalog). The edge names only these
//! traits; `server` wires them together.

use crate::batch::{Batch, value_bytes};
use crate::budget::{Budget, Reservation};
use crate::catalog::{CatalogCommand, CatalogEffect, Database};
use crate::command::{Move, Rewrite, Section, SourcePosition};
use crate::error::{Error, Result};
use crate::ids::{ColumnId, GroupId, PartId, RequestId, TableId, TenantId, UnixNanos};
use crate::partition::{PartitionChange, Partitions};
use crate::schema::TableSchema;
use crate::value::Value;
use arrow::array::ArrayRef;
use async_trait::async_trait;
use parking_lot::Mutex;
use std::collections::BTreeSet;
use std::pin::Pin;
use std::sync::Arc;

/// Clocks of the edge. Only `env` reads the real ones; `server` passes them up.
pub trait Clock: Send + Sync {
    /// For what is stored or shown. It may be set, so that nothing is measured by it.
    fn now(&self) -> UnixNanos;
    /// Nanoseconds since the server started, for deadlines and durations. A clock that nobody sets needs no second one.
    fn uptime(&self) -> i64 {
        self.now().0
    }
}

impl std::fmt::Debug for dyn Clock {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Clock")
    }
}

/// The cluster's metadata as this node sees it: everything acknowledged before the call is in it.
pub trait CatalogView: Send + Sync {
    fn databases(&self) -> Vec<Arc<Database>>;
    fn database(&self, name: &str) -> Option<Arc<Database>>;
    /// Tables of a database, by name.
    fn tables(&self, database: &str) -> Vec<Arc<TableSchema>>;
    fn table(&self, database: &str, name: &str) -> Option<Arc<TableSchema>>;
    fn table_by_id(&self, id: TableId) -> Option<Arc<TableSchema>>;
    /// Tables of a database that nobody finds by name (DETACH TABLE).
    fn detached(&self, _database: &str) -> Vec<Arc<TableSchema>> {
        Vec::new()
    }
    /// Tables of all databases.
    fn all_tables(&self) -> Vec<Arc<TableSchema>> {
        self.databases().iter().flat_map(|d| self.tables(&d.name)).collect()
    }
    /// The same, and behind them those that are detached.
    fn all_with_detached(&self) -> Vec<Arc<TableSchema>> {
        let detached = self.databases().into_iter().flat_map(|d| self.detached(&d.name));
        self.all_tables().into_iter().chain(detached).collect()
    }
    /// Whether a detached table has a name.
    fn is_detached(&self, database: &str, name: &str) -> bool {
        self.detached(database).iter().any(|t| *t.name == *name)
    }
    /// Materialized views that follow the inserts into a table, in the order in which they were made.
    fn views_of(&self, database: &str, name: &str) -> Vec<Arc<TableSchema>> {
        let mut all = self.all_tables();
        all.retain(|t| t.follows().is_some_and(|s| *s.database == *database && *s.name == *name));
        all.sort_by_key(|t| t.id);
        all
    }
    /// Tables and views whose [`TableSchema::target`] is this table.
    fn leading_to(&self, database: &str, name: &str) -> Vec<Arc<TableSchema>> {
        let mut all = self.all_tables();
        all.retain(|t| t.target().is_some_and(|target| *target.database == *database && *target.name == *name));
        all
    }
    /// Functions that CREATE FUNCTION has made, by name: each a lambda's text.
    fn functions(&self) -> Vec<(Arc<str>, Arc<str>)> {
        Vec::new()
    }
    /// One of them.
    fn function(&self, name: &str) -> Option<Arc<str>> {
        self.functions().into_iter().find(|(own, _)| **own == *name).map(|(_, lambda)| lambda)
    }
    /// Number of data groups; their ids are 1..=n.
    fn data_groups(&self) -> u32;
}

/// One block of a request for one group: at most [`crate::limits::ENTRY_BYTES`] encoded, or a single row.
#[derive(Clone, Debug)]
pub struct WriteBlock {
    pub group: GroupId,
    pub tenant: TenantId,
    /// None: never deduplicated. Each block of a request has its own id, a pure function of the request's.
    pub id: Option<RequestId>,
    /// The table that the rows were given to. The sections of others are made of them, as by views: where such a table is dropped
    /// before the block is written, the block goes without its section.
    pub table: TableId,
    pub sections: Vec<Section>,
    pub positions: Vec<SourcePosition>,
    /// Memory the block holds, as reserved by admission.
    pub bytes: u64,
}

/// Rows that a table's definition keeps out of it.
#[derive(Clone, Debug)]
pub struct Violation {
    pub table: Arc<str>,
    pub cause: Cause,
    pub rows: u64,
}

/// Why a table does not take a row.
#[derive(Clone, Debug)]
pub enum Cause {
    /// The constraint of this name does not hold.
    Check(String),
    /// A constraint or a TTL cannot be computed: the error of the first such row.
    Error(String),
    /// A materialized view fails for it, or for rows that it could not be told from: the first error.
    View(String),
    /// Its values in PARTITION BY are too long: the error of the first such row.
    PartitionKey(String),
}

/// Blocks as they are to be proposed, and what was taken out of them.
#[derive(Debug)]
pub struct Completed {
    pub blocks: Vec<WriteBlock>,
    pub violations: Vec<Violation>,
    /// The memory of the rows that views have added: to be kept until the blocks are written.
    pub held: Vec<Reservation>,
}

/// Makes the second section of a decoder's block from its first, whose columns begin with those that the decoder gave.
pub type Derive = fn(&dyn CatalogView, &Section) -> Result<Section>;

/// What SQL adds to the rows of a decoder, which knows only the columns of its protocol.
#[async_trait]
pub trait InsertPipeline: Send + Sync {
    /// The blocks of one tenant, with all stored columns of their tables and the rows of materialized views, without the rows that
    /// their table does not take. Each keeps its group and id; one without rows may be left out.
    ///
    /// A block has one section, or a second that is made of the first, as by a view, which is not asked again; and `derive` makes it
    /// anew where the first loses rows.
    async fn complete(&self, blocks: Vec<WriteBlock>, derive: Derive) -> Result<Completed>;
}

/// What SYSTEM STOP is said of. Each is started by its own command alone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Merges {
    /// Those that fold rows too. The store's own go on: they keep every row, though not always the order in which rows came, by which
    /// DEDUPLICATE BY chooses (docs/known-problems.md).
    All,
    /// Expired rows and parts stay.
    OfTtl,
}

/// What became of a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Written {
    /// Durable, applied and visible now.
    Stored,
    /// A request with this id was stored before; nothing was added.
    Duplicate,
}

/// How long a write that was let in at the door ([`Proposer::admission`]) is held back for what passes by itself: memtables
/// that are being flushed, other writes under way.
pub enum Patience<'a> {
    /// Some seconds, for memtables only: the sender comes again on its own, and is better told so.
    Short,
    /// Until this resolves, then it fails with its error: a statement that would be left half done otherwise.
    Until(Pin<Box<dyn Future<Output = Error> + Send + 'a>>),
}

/// Which rows of a table are to stay where they are ([`Proposer::settle`]).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Settle {
    /// All that it has now: those in memory are flushed first.
    AllRows,
    /// Those that are in parts already.
    Parts,
}

/// While it is there no merge and no drop takes the parts of a table.
pub trait Settled: Send + Sync {
    /// Lets merges take the parts of rows that come from now on, which would else pile up until writes are refused. For who has
    /// taken its last snapshot of the table: a later one may show parts that do not stay.
    fn free_later_rows(&self);
}

/// While it is there writes to a table wait.
pub type HeldWrites = Box<dyn Send + Sync>;

/// The one write path.
#[async_trait]
pub trait Proposer: Send + Sync {
    /// Returns when every block is durable on a quorum and visible on the shard's leader. `Class::Retry` errors leave the
    /// outcome unknown or refused before propose; the same ids may be sent again.
    async fn write(&self, blocks: Vec<WriteBlock>, patience: Patience<'_>) -> Result<Vec<Written>>;

    /// Waits for the writes to a table that are under way on this node; later ones wait until the answer is dropped.
    async fn hold_writes(&self, _table: TableId) -> Result<HeldWrites> {
        Ok(Box::new(()) as HeldWrites)
    }

    /// Commits to the catalog, then tells every data group; returns when all have applied (DESIGN D20).
    async fn ddl(&self, command: CatalogCommand) -> Result<CatalogEffect>;

    /// Removes all rows of a table, in every group.
    async fn truncate(&self, table: TableId) -> Result<()>;

    /// Changes some partitions as they are when it is called, in every group; of one that goes, rows that come meanwhile may go
    /// too.
    async fn change_partitions(&self, table: TableId, _which: Partitions, _change: PartitionChange) -> Result<()> {
        Err(Error::unsupported(format!("partitions of table {table} here")))
    }

    /// Sees to it that rows of a table are in parts, and that nothing takes these before the answer is dropped.
    async fn settle(&self, table: TableId, _rows: Settle) -> Result<Box<dyn Settled>> {
        Err(Error::unsupported(format!("mutations of table {table} here")))
    }

    /// Whether the disk has room to write the parts that these take rows of. Asked before the first command of a statement is told:
    /// what is in the log waits for room, however long.
    ///
    /// # Errors
    /// 243, with the bytes that are needed.
    fn has_room(&self, _commands: &[(GroupId, Rewrite)]) -> Result<()> {
        Ok(())
    }

    /// Takes rows out of parts and puts others in their place, in all these groups at once. Returns when queries see it, or when rows
    /// that are staged are written, with an answer for each command up to the first that could not be told. False: one of its parts
    /// is no more, and it has changed nothing.
    async fn rewrite(&self, _tenant: TenantId, _commands: Vec<(GroupId, Rewrite)>) -> Result<Vec<Result<bool>>> {
        Err(Error::unsupported("mutations here"))
    }

    /// Moves whole parts of one group to another table, whose rows wait there. Returns when queries see it; false: one of the parts
    /// is no more, and nothing has changed.
    async fn move_parts(&self, _group: GroupId, moved: Move) -> Result<bool> {
        Err(Error::unsupported(format!("moving parts of table {} here", moved.from)))
    }

    /// Drops what waits under a label in all groups.
    async fn unstage(&self, _table: TableId, _label: u128) -> Result<()> {
        Ok(())
    }

    /// Stops merges of a table until they are started, or until the next start of the node.
    fn stop_merges(&self, _table: TableId, _which: Merges, _stopped: bool) -> Result<()> {
        Ok(())
    }

    /// Whether these merges of a table are stopped. Those of TTL are also while all are.
    fn are_stopped(&self, _table: TableId, _which: Merges) -> bool {
        false
    }

    /// Whether the wall clock, which has just shown `now`, has leapt ahead of late: nothing may expire by it yet.
    fn doubts(&self, _now: UnixNanos) -> bool {
        false
    }

    /// Whether a write would be refused now (full disk, overload, merge debt), and why. Called before a body is read.
    fn admission(&self) -> Result<()>;

    /// The same for a write of [`Patience::Until`], which waits for what passes by itself.
    fn patient_admission(&self) -> Result<()> {
        self.admission()
    }
}

/// What a scan reads of a column.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Access {
    /// The values, as the type's carrier.
    Whole,
    /// `m[key]` of a Map with String-like values: the value carrier, the value type's default where the key is missing.
    /// With duplicate keys the first wins, as in ClickHouse. Reads that key's sub-column alone (DESIGN D11).
    MapValue(Arc<[u8]>),
    /// `mapContains(m, key)`: UInt8.
    MapContains(Arc<[u8]>),
    /// `m.keys`: List of the key carrier, in order. Reads shapes alone.
    MapKeys,
    /// `length(m)` or `length(a)`: UInt64.
    Size,
    /// Where the row stands, whatever the column: bytes of a [`crate::rows::Place`], or [`crate::rows::NOWHERE`].
    Place,
    /// The row's number in the order in which the whole table is read. Who asks the store for rows counts them itself.
    Number,
}

/// A column of a scan's output.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ScanColumn {
    pub column: ColumnId,
    pub access: Access,
}

/// A bound of a range: the value and whether it belongs to the range.
#[derive(Clone, Debug, PartialEq)]
pub struct Bound {
    pub value: Value,
    pub inclusive: bool,
}

/// A condition by which parts, granules and rows are skipped. Conditions are ANDed, and each row of the answer is filtered
/// again above the scan: skipping only ever drops rows that cannot match. Values are in the column's own carrier terms
/// (ticks, days, enum numbers).
#[derive(Clone, Debug, PartialEq)]
pub enum Prune {
    Range {
        column: ScanColumn,
        low: Option<Bound>,
        high: Option<Bound>,
        /// Where set, values that are not between these two may match all the same: they come from functions that wrap or
        /// cut what their result cannot hold.
        domain: Option<(Value, Value)>,
    },
    /// The column equals one of the values.
    In { column: ScanColumn, values: Vec<Value> },
    /// The value contains these bytes (for filters over text).
    Contains { column: ScanColumn, needle: Arc<[u8]> },
    /// All conditions of one of these hold. No row meets none.
    Any(Vec<Vec<Prune>>),
}

/// The last of the first rows in an order, as far as it is known yet.
pub trait Threshold: Send + Sync + std::fmt::Debug {
    /// Its value in the column that is sorted; None while any row may be among the first.
    fn value(&self) -> Option<Value>;
}

/// Only the first rows in the order of a column are wanted (ORDER BY … LIMIT).
#[derive(Clone, Debug)]
pub struct First {
    /// One of the request's columns, whole, of a type without NULL and NaN.
    pub column: ScanColumn,
    pub descending: bool,
    /// Rows with the threshold's own value are wanted as well: other columns decide among them.
    pub ties: bool,
    /// How many are wanted, where nobody above the scan leaves rows out before they are sorted.
    pub most: Option<Arc<Most>>,
    pub threshold: Arc<dyn Threshold>,
}

/// A number of first rows, and the last of as many that streams of a scan have seen so far.
#[derive(Debug)]
pub struct Most {
    pub rows: usize,
    pub last: Mutex<Option<i128>>,
}

/// What a query reads of one table.
#[derive(Clone, Debug, Default)]
pub struct ScanRequest {
    pub columns: Vec<ScanColumn>,
    pub prune: Vec<Prune>,
    /// Rows per batch wanted.
    pub batch_rows: usize,
    /// Stop after about this many rows (a LIMIT without filter or order above).
    pub limit: Option<usize>,
    /// Rows behind these may be left out. They come in any order.
    pub first: Option<First>,
    /// Each stream reserves from it what it decodes at a time; None: it is bounded elsewhere.
    pub memory: Option<Arc<Budget>>,
    /// What the columns are, where that may be newer than what the snapshot knows: data groups learn of an ALTER one after the
    /// other. None: the snapshot's own schema says.
    pub schema: Option<Arc<TableSchema>>,
}

/// Rows of a scan in query form: `arrays` in the order of the request's columns.
#[derive(Clone, Debug)]
pub struct ScanBatch {
    pub rows: usize,
    /// Rows that were looked at and cannot match; they are not in `rows`. Where all are such, `arrays` is empty.
    pub passed_over: usize,
    /// The same by the conditions that dropped them: the place of each one's column in the request, and its rows.
    pub passed_by: Vec<(usize, usize)>,
    pub arrays: Vec<ArrayRef>,
    /// Bytes read from disk or cache to make this batch (compressed), for progress and limits.
    pub read_bytes: u64,
    /// [`value_bytes`] of the arrays, which takes a look at each text.
    pub value_bytes: u64,
}

impl ScanBatch {
    /// Of which none were passed over, and for which nothing was read.
    pub fn of(rows: usize, arrays: Vec<ArrayRef>) -> ScanBatch {
        let value_bytes = arrays.iter().map(value_bytes).sum();
        ScanBatch { rows, passed_over: 0, passed_by: Vec::new(), read_bytes: 0, value_bytes, arrays }
    }
}

/// What pruning did, for EXPLAIN and progress.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ScanPlan {
    pub parts_total: u64,
    pub parts_read: u64,
    pub granules_total: u64,
    pub granules_read: u64,
    /// Rows of the granules to be read, and of the memtables.
    pub rows: u64,
}

/// A stream of batches; blocking, so it runs on the query runtime's threads.
pub trait ScanStream: Send {
    /// The next batch, or None at the end.
    fn next_batch(&mut self) -> Result<Option<ScanBatch>>;
}

/// A table at one moment: the memtable's rows and the parts, pinned until the snapshot is dropped.
pub trait TableSnapshot: Send + Sync {
    fn schema(&self) -> &Arc<TableSchema>;
    /// Number of rows without any condition, where it is known without reading (None: other tenants' rows are mixed in).
    fn exact_rows(&self) -> Option<u64>;
    /// How many distinct values a column has at most, where that is known without reading.
    fn distinct(&self, _column: &ScanColumn) -> Option<u64> {
        None
    }
    /// The table with fewer rows for its scans, among which each of these columns has the same least and greatest value. None where
    /// it cannot leave any out.
    fn with_extremes(&self, _columns: &[ColumnId]) -> Option<Arc<dyn TableSnapshot>> {
        None
    }
    /// The table with no other rows than those of these parts, as far as it has them.
    fn of_parts(&self, _parts: &[PartId]) -> Result<Arc<dyn TableSnapshot>> {
        Err(Error::unsupported("reading single parts here"))
    }
    /// Its rows that are in no part yet.
    fn unflushed(&self) -> Vec<Batch> {
        Vec::new()
    }
    /// What a scan would read.
    fn plan(&self, request: &ScanRequest) -> Result<ScanPlan>;
    /// Splits a scan into at most `streams` streams of about equal work. Every row of the tenant that can match is in
    /// exactly one of them.
    fn scan(&self, request: &ScanRequest, streams: usize) -> Result<Vec<Box<dyn ScanStream>>>;
}

/// A part, as `system.parts` shows it.
#[derive(Clone, Debug)]
pub struct PartInfo {
    pub id: PartId,
    pub table: TableId,
    pub partition: String,
    /// Equal for parts whose rows have the same values in the partition key. Their names may differ: a time is named by the rules
    /// that its zone had when the part was written.
    pub partition_bytes: Arc<[u8]>,
    pub rows: u64,
    /// 0 of a part that cannot be read.
    pub granules: u64,
    pub bytes_on_disk: u64,
    pub uncompressed_bytes: u64,
    pub min_time: Option<UnixNanos>,
    pub max_time: Option<UnixNanos>,
    pub created_at: UnixNanos,
    pub level: u32,
    /// The tenant to whom all of its rows belong; None: several, or a part that cannot be read.
    pub tenant: Option<TenantId>,
    /// It cannot be read.
    pub lost: bool,
}

/// A part that is being written of others, as `system.merges` shows it.
#[derive(Clone, Debug)]
pub struct MergeInfo {
    pub table: TableId,
    pub partition: String,
    pub sources: Vec<PartId>,
    pub result: PartId,
    /// The tenant to whom all of the rows belong; None: several.
    pub tenant: Option<TenantId>,
    /// Rows are taken out on the way.
    pub is_mutation: bool,
    /// These four are of all sources together.
    pub rows: u64,
    pub granules: u64,
    pub bytes_on_disk: u64,
    pub uncompressed_bytes: u64,
    pub elapsed_ns: u64,
    /// Of `rows` those that it is through with, and of them those that it has kept.
    pub rows_read: u64,
    pub rows_written: u64,
    /// Bytes that it has reserved of the budget.
    pub memory: u64,
}

/// What a column takes in a part, or in memory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ColumnSize {
    /// None: rows in memory, which are not compressed.
    pub part: Option<PartId>,
    pub column: ColumnId,
    /// Of its pages; one that several columns share counts for the first.
    pub bytes: u64,
    pub uncompressed_bytes: u64,
}

/// How deep a part is looked into.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verify {
    /// Each page is read from the disk and compared with its checksum.
    Checksums,
    /// The rows are decoded too, and compared with the part's hash.
    Rows,
}

/// Reads of a consistent state. A snapshot of a table taken for one query is used for all its reads of that table.
pub trait SnapshotSource: Send + Sync {
    fn snapshot(&self, tenant: TenantId, table: TableId) -> Result<Arc<dyn TableSnapshot>>;
    /// All parts of all tables on this node.
    fn parts(&self) -> Vec<PartInfo>;
    /// Those of one table: a node may have years of partitions of others.
    fn parts_of(&self, table: TableId) -> Vec<PartInfo> {
        self.parts().into_iter().filter(|p| p.table == table).collect()
    }
    /// Reads a part through; the error says what is damaged. Parts that are no more are no error. 241 and 76 say nothing of the
    /// part: there is no memory to decode it, or no descriptor to open it.
    fn verify_part(&self, _part: PartId, _depth: Verify) -> Result<()> {
        Ok(())
    }
    /// The merges that run on this node, of all tenants.
    fn merges(&self) -> Vec<MergeInfo> {
        Vec::new()
    }
    /// Why a change of the table's rows that is in the log cannot be done for now. Later ones wait behind it.
    fn hindrance(&self, _table: TableId) -> Option<Error> {
        None
    }
    /// Parts that were detached from their tables.
    fn detached_parts(&self) -> Vec<PartInfo> {
        Vec::new()
    }
    /// Of the parts whose rows are all the tenant's, and of its rows in memory.
    fn column_sizes(&self, _tenant: TenantId, _table: TableId) -> Vec<ColumnSize> {
        Vec::new()
    }
    /// The greatest number of arrival that a row of any table has ([`crate::schema::FoldDef::arrival`]); 0 where none has one.
    fn last_arrival(&self) -> u64 {
        0
    }
    /// The data group that has all of a tenant's rows of a table; None where it has no rows, or several groups have some.
    fn only_group(&self, _tenant: TenantId, _table: TableId) -> Option<GroupId> {
        None
    }
    /// Those who have rows of a table, in parts that can be read or in memory.
    fn tenants(&self, table: TableId) -> BTreeSet<TenantId>;
    /// Rows and bytes of a table (parts and memtables), for system.tables; None where tenants are mixed or a part is lost.
    fn totals(&self, tenant: TenantId, table: TableId) -> Option<(u64, u64)>;
    /// The same of all tenants together; None where a part is lost.
    fn totals_of_all(&self, table: TableId) -> Option<(u64, u64)>;
}

/// Who is asking. Only the authenticator makes one (DESIGN D21).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TenantCtx {
    pub tenant: TenantId,
    pub user: Arc<str>,
}
