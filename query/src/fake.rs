//! A store in memory behind the ports, for tests and examples of this crate and those above it. It keeps batches in stored
//! form per table, knows no pruning (every granule is read) and makes everything visible at once.

use crate::engine::{Block, Engine, Facts, ProcessList, QueryLog, QueryRecord, Shared, SystemContext, SystemTables};
use crate::expr::metered::value_at;
use arrow::array::{Array, ArrayRef, AsArray, BooleanArray, FixedSizeBinaryArray, UInt8Array, UInt64Array};
use async_trait::async_trait;
use olly_types::batch::to_carrier;
use olly_types::budget::Budget;
use olly_types::catalog::{CatalogCommand, CatalogEffect, Database};
use olly_types::command::{Move, Rewrite};
use olly_types::partition::{PartitionChange, Partitions};
use olly_types::port::*;
use olly_types::rows::{PLACE_BYTES, Place};
use olly_types::schema::{TableRef, TableSchema};
use olly_types::value::array_of;
use olly_types::{
    Code, Error, GroupId, LogIndex, PartId, RequestId, Result, TableId, TenantId, Type, UnixNanos, Value,
};
use parking_lot::RwLock;
use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::sync::Arc;

#[derive(Default)]
struct State {
    databases: BTreeMap<String, Arc<Database>>,
    tables: BTreeMap<(String, String), Arc<TableSchema>>,
    rows: BTreeMap<u32, Vec<(TenantId, olly_types::batch::Batch)>>,
    written: Vec<WriteBlock>,
    seen: HashSet<(u32, Option<TableId>, RequestId)>,
    next: u32,
    functions: BTreeMap<Arc<str>, Arc<str>>,
}

/// The store.
#[derive(Default)]
pub struct FakeStore {
    state: RwLock<State>,
}

impl FakeStore {
    /// A store with database `default`.
    pub fn new() -> Arc<FakeStore> {
        let store = FakeStore::default();
        let db = Database { name: "default".into(), uuid: 1, ..Database::default() };
        store.state.write().databases.insert("default".into(), Arc::new(db));
        Arc::new(store)
    }
    /// All blocks that were stored, in order.
    pub fn written(&self) -> Vec<WriteBlock> {
        self.state.read().written.clone()
    }
}

impl CatalogView for FakeStore {
    fn databases(&self) -> Vec<Arc<Database>> {
        self.state.read().databases.values().cloned().collect()
    }
    fn database(&self, name: &str) -> Option<Arc<Database>> {
        self.state.read().databases.get(name).cloned()
    }
    fn tables(&self, database: &str) -> Vec<Arc<TableSchema>> {
        self.state.read().tables.iter().filter(|((d, _), _)| d == database).map(|(_, t)| Arc::clone(t)).collect()
    }
    fn table(&self, database: &str, name: &str) -> Option<Arc<TableSchema>> {
        self.state.read().tables.get(&(database.to_string(), name.to_string())).cloned()
    }
    fn table_by_id(&self, id: TableId) -> Option<Arc<TableSchema>> {
        self.state.read().tables.values().find(|t| t.id == id).cloned()
    }
    fn functions(&self) -> Vec<(Arc<str>, Arc<str>)> {
        self.state.read().functions.iter().map(|(n, l)| (Arc::clone(n), Arc::clone(l))).collect()
    }
    fn data_groups(&self) -> u32 {
        2
    }
}

impl State {
    fn apply(&mut self, command: CatalogCommand) -> Result<CatalogEffect> {
        match command {
            CatalogCommand::Initialize { .. } => Ok(CatalogEffect::None),
            CatalogCommand::CreateDatabase { name, uuid, if_not_exists, comment, engine, settings } => {
                if self.databases.contains_key(&*name) {
                    let text = format!("Database {name} already exists");
                    let told = Err(Error::new(Code::DatabaseAlreadyExists, text));
                    return if if_not_exists { Ok(CatalogEffect::None) } else { told };
                }
                self.databases.insert(name.to_string(), Arc::new(Database { name, uuid, comment, engine, settings }));
                Ok(CatalogEffect::Database)
            }
            CatalogCommand::DropDatabase { name, if_exists } => {
                if self.databases.remove(&*name).is_none() && !if_exists {
                    return Err(Error::new(Code::UnknownDatabase, format!("Database {name} does not exist")));
                }
                self.tables.retain(|(d, _), _| **d != *name);
                Ok(CatalogEffect::Database)
            }
            CatalogCommand::CreateTable { mut table, if_not_exists } => {
                let key = (table.database.to_string(), table.name.to_string());
                if self.tables.contains_key(&key) {
                    let told =
                        Err(Error::new(Code::TableAlreadyExists, format!("Table {}.{} already exists", key.0, key.1)));
                    return if if_not_exists { Ok(CatalogEffect::None) } else { told };
                }
                self.next += 1;
                table.id = TableId(self.next);
                let table: Arc<TableSchema> = Arc::from(table);
                self.tables.insert(key, Arc::clone(&table));
                Ok(CatalogEffect::Created(table))
            }
            CatalogCommand::DropTable { database, name, if_exists } => {
                match self.tables.remove(&(database.to_string(), name.to_string())) {
                    Some(t) => Ok(CatalogEffect::Dropped(vec![t.id])),
                    None if if_exists => Ok(CatalogEffect::None),
                    None => Err(Error::new(Code::UnknownTable, format!("Table {database}.{name} does not exist"))),
                }
            }
            CatalogCommand::AlterTable { table } => {
                let table: Arc<TableSchema> = Arc::from(table);
                self.tables.insert((table.database.to_string(), table.name.to_string()), Arc::clone(&table));
                Ok(CatalogEffect::Altered(table))
            }
            CatalogCommand::RenameTables { moves, exchange } => {
                for (from, to) in moves {
                    let key = |t: &TableRef| (t.database.to_string(), t.name.to_string());
                    let taken = self.tables.contains_key(&key(&to));
                    if taken && !exchange {
                        return Err(Error::new(Code::TableAlreadyExists, format!("Table {to} already exists")));
                    }
                    let missing = |t: &TableRef| Error::new(Code::UnknownTable, format!("Table {t} does not exist"));
                    if exchange && !taken {
                        return Err(missing(&to));
                    }
                    let first = self.tables.remove(&key(&from)).ok_or_else(|| missing(&from))?;
                    let second = self.tables.remove(&key(&to));
                    for (table, name) in [(Some(first), to), (second, from)] {
                        if let Some(table) = table {
                            let (database, own) = (Arc::clone(&name.database), Arc::clone(&name.name));
                            let table = TableSchema { database, name: own, ..(*table).clone() };
                            self.tables.insert(key(&name), Arc::new(table));
                        }
                    }
                }
                Ok(CatalogEffect::None)
            }
            CatalogCommand::CreateFunction { name, lambda, .. } => {
                self.functions.insert(name, lambda);
                Ok(CatalogEffect::Database)
            }
            CatalogCommand::DropFunction { name, .. } => {
                self.functions.remove(&name);
                Ok(CatalogEffect::Database)
            }
            CatalogCommand::RenameDatabase { .. } => Err(Error::unsupported("RENAME DATABASE here")),
            CatalogCommand::CommentDatabase { .. } => Err(Error::unsupported("ALTER DATABASE here")),
            CatalogCommand::DetachTable { .. } => Err(Error::unsupported("DETACH TABLE here")),
            CatalogCommand::Together(commands) => {
                commands.into_iter().map(|c| self.apply(c)).collect::<Result<_>>().map(CatalogEffect::Several)
            }
        }
    }
}

#[async_trait]
impl Proposer for FakeStore {
    async fn write(&self, blocks: Vec<WriteBlock>, _: Patience<'_>) -> Result<Vec<Written>> {
        let mut state = self.state.write();
        let mut out = Vec::with_capacity(blocks.len());
        for block in blocks {
            if let Some(id) = block.id
                && !state.seen.insert((block.group.0, block.sections.first().map(|s| s.table), id))
            {
                out.push(Written::Duplicate);
                continue;
            }
            state.written.push(block.clone());
            for section in block.sections {
                state.rows.entry(section.table.0).or_default().push((block.tenant, section.batch));
            }
            out.push(Written::Stored);
        }
        Ok(out)
    }
    async fn ddl(&self, command: CatalogCommand) -> Result<CatalogEffect> {
        self.state.write().apply(command)
    }
    async fn truncate(&self, table: TableId) -> Result<()> {
        self.state.write().rows.remove(&table.0);
        Ok(())
    }
    async fn change_partitions(&self, table: TableId, _: Partitions, _: PartitionChange) -> Result<()> {
        match self.state.read().rows.get(&table.0) {
            Some(batches) if !batches.is_empty() => {
                Err(Error::unsupported("changing partitions with rows in them here"))
            }
            _ => Ok(()),
        }
    }
    async fn settle(&self, _: TableId, _: Settle) -> Result<Box<dyn Settled>> {
        struct NeverMerged;
        impl Settled for NeverMerged {
            fn free_later_rows(&self) {}
        }
        Ok(Box::new(NeverMerged))
    }
    async fn rewrite(&self, tenant: TenantId, commands: Vec<(GroupId, Rewrite)>) -> Result<Vec<Result<bool>>> {
        let mut state = self.state.write();
        let one = |(_, rewrite): (GroupId, Rewrite)| {
            let batches = state.rows.entry(rewrite.table.0).or_default();
            for (part, taken) in &rewrite.taken {
                let Some((_, batch)) = batches.get_mut(part.index.0 as usize) else { return Ok(false) };
                let left: BooleanArray = (0..batch.rows as u64).map(|row| Some(!taken.has(row))).collect();
                for column in &mut batch.columns {
                    column.array = arrow::compute::filter(&column.array, &left).map_err(crate::expr::internal)?;
                }
                batch.rows = left.true_count();
            }
            batches.extend(rewrite.rows.into_iter().map(|section| (tenant, section.batch)));
            Ok(true)
        };
        Ok(commands.into_iter().map(one).collect())
    }
    async fn move_parts(&self, _: GroupId, moved: Move) -> Result<bool> {
        // What was staged is there already.
        let mut state = self.state.write();
        let batches = state.rows.entry(moved.from.0).or_default();
        for part in &moved.parts {
            let Some((_, batch)) = batches.get_mut(part.index.0 as usize) else { return Ok(false) };
            batch.columns.iter_mut().for_each(|column| column.array = column.array.slice(0, 0));
            batch.rows = 0;
        }
        Ok(true)
    }
    fn admission(&self) -> Result<()> {
        Ok(())
    }
}

impl SnapshotSource for FakeStore {
    fn snapshot(&self, tenant: TenantId, table: TableId) -> Result<Arc<dyn TableSnapshot>> {
        let state = self.state.read();
        let schema = state.tables.values().find(|t| t.id == table).cloned();
        let schema = schema.ok_or_else(|| Error::new(Code::UnknownTable, "table is gone"))?;
        let batches = state.rows.get(&table.0).into_iter().flatten().enumerate();
        let batches = batches.filter(|(_, (t, _))| *t == tenant).map(|(i, (_, b))| (i, b.clone())).collect();
        Ok(Arc::new(FakeSnapshot { schema, batches }))
    }
    fn parts(&self) -> Vec<PartInfo> {
        Vec::new()
    }
    fn tenants(&self, table: TableId) -> BTreeSet<TenantId> {
        self.state.read().rows.get(&table.0).into_iter().flatten().map(|(tenant, _)| *tenant).collect()
    }
    fn totals(&self, tenant: TenantId, table: TableId) -> Option<(u64, u64)> {
        let state = self.state.read();
        let mine = state.rows.get(&table.0).into_iter().flatten().filter(|(t, _)| *t == tenant);
        Some(mine.fold((0, 0), |(r, b), (_, batch)| (r + batch.rows as u64, b + batch.memory_bytes())))
    }
    fn totals_of_all(&self, table: TableId) -> Option<(u64, u64)> {
        let state = self.state.read();
        let all = state.rows.get(&table.0).into_iter().flatten();
        Some(all.fold((0, 0), |(r, b), (_, batch)| (r + batch.rows as u64, b + batch.memory_bytes())))
    }
}

/// A batch with its number, which is its part's.
type Numbered = (usize, olly_types::batch::Batch);

struct FakeSnapshot {
    schema: Arc<TableSchema>,
    batches: Vec<Numbered>,
}

struct FakeStream {
    schema: Arc<TableSchema>,
    columns: Vec<ScanColumn>,
    batches: std::vec::IntoIter<Numbered>,
}

impl TableSnapshot for FakeSnapshot {
    fn schema(&self) -> &Arc<TableSchema> {
        &self.schema
    }
    fn exact_rows(&self) -> Option<u64> {
        Some(self.batches.iter().map(|(_, b)| b.rows as u64).sum())
    }
    fn plan(&self, _: &ScanRequest) -> Result<ScanPlan> {
        let rows = self.exact_rows().unwrap_or(0);
        Ok(ScanPlan { rows, ..ScanPlan::default() })
    }
    fn scan(&self, request: &ScanRequest, streams: usize) -> Result<Vec<Box<dyn ScanStream>>> {
        let mut parts: Vec<Vec<Numbered>> = vec![Vec::new(); streams.max(1)];
        let n = parts.len();
        for (i, b) in self.batches.iter().enumerate() {
            if let Some(p) = parts.get_mut(i % n) {
                p.push(b.clone());
            }
        }
        Ok(parts
            .into_iter()
            .filter(|p| !p.is_empty())
            .map(|p| {
                Box::new(FakeStream {
                    schema: Arc::clone(&self.schema),
                    columns: request.columns.clone(),
                    batches: p.into_iter(),
                }) as Box<dyn ScanStream>
            })
            .collect())
    }
}

impl ScanStream for FakeStream {
    fn next_batch(&mut self) -> Result<Option<ScanBatch>> {
        let Some((number, batch)) = self.batches.next() else { return Ok(None) };
        let mut arrays: Vec<ArrayRef> = Vec::with_capacity(self.columns.len());
        for c in &self.columns {
            if c.access == Access::Place {
                let part = PartId { group: GroupId(1), index: LogIndex(number as u64), ordinal: 0 };
                let places = (0..batch.rows as u64).map(|row| Place { part, row }.to_bytes(part.index));
                let array = FixedSizeBinaryArray::try_new(
                    PLACE_BYTES as i32,
                    places.flatten().collect::<Vec<u8>>().into(),
                    None,
                );
                arrays.push(Arc::new(array.map_err(crate::expr::internal)?));
                continue;
            }
            let def = self.schema.column(c.column).ok_or_else(|| Error::new(Code::LogicalError, "no such column"))?;
            let whole = match batch.column(c.column) {
                Some(column) => to_carrier(&column.array, &def.ty)?,
                None => array_of(&vec![Value::default_of(&def.ty); batch.rows], &def.ty)?,
            };
            arrays.push(access(&whole, &def.ty, &c.access)?);
        }
        Ok(Some(ScanBatch::of(batch.rows, arrays)))
    }
}

fn access(array: &ArrayRef, ty: &Type, access: &Access) -> Result<ArrayRef> {
    let values = || (0..array.len()).map(|i| value_at(array, i, ty)).collect::<Result<Vec<Value>>>();
    let pairs = |v: &Value| match v {
        Value::Map(p) => p.to_vec(),
        _ => Vec::new(),
    };
    Ok(match (access, ty) {
        (Access::Whole, _) => Arc::clone(array),
        (Access::MapValue(key), Type::Map(_, v)) => {
            let found: Vec<Value> = values()?
                .iter()
                .map(|m| {
                    let hit = pairs(m).into_iter().find(|(k, _)| k.as_bytes() == Some(key)).map(|(_, v)| v);
                    hit.unwrap_or_else(|| Value::default_of(v))
                })
                .collect();
            array_of(&found, v)?
        }
        (Access::MapContains(key), Type::Map(..)) => {
            let hits = values()?
                .iter()
                .map(|m| u8::from(pairs(m).iter().any(|(k, _)| k.as_bytes() == Some(key))))
                .collect::<Vec<u8>>();
            Arc::new(UInt8Array::from(hits))
        }
        (Access::MapKeys, Type::Map(k, _)) => {
            let keys: Vec<Value> =
                values()?.iter().map(|m| Value::Array(pairs(m).into_iter().map(|(k, _)| k).collect())).collect();
            array_of(&keys, &Type::Array(Arc::clone(k)))?
        }
        (Access::Size, Type::Map(..)) => {
            Arc::new(UInt64Array::from(values()?.iter().map(|m| pairs(m).len() as u64).collect::<Vec<u64>>()))
        }
        (Access::Size, Type::String) => {
            let texts = array.as_binary_view_opt().ok_or_else(|| Error::new(Code::LogicalError, "no texts"))?;
            Arc::new(UInt64Array::from_iter_values(texts.lengths().map(u64::from)))
        }
        (Access::Size, _) => {
            let list = array.as_list_opt::<i32>().ok_or_else(|| Error::new(Code::LogicalError, "no list"))?;
            Arc::new(UInt64Array::from_iter_values((0..list.len()).map(|i| list.value_length(i) as u64)))
        }
        _ => return Err(Error::new(Code::LogicalError, "access does not fit the column")),
    })
}

struct NoSystem;
impl SystemTables for NoSystem {
    fn list(&self) -> Vec<String> {
        Vec::new()
    }
    fn schema(&self, _: &str) -> Option<Vec<(String, Type)>> {
        None
    }
    fn rows(&self, name: &str, _: &SystemContext<'_>) -> Result<Block> {
        Err(Error::new(Code::UnknownTable, format!("Table system.{name} does not exist")))
    }
    fn check_format(&self, _: &str) -> Result<()> {
        Ok(())
    }
}
impl QueryLog for NoSystem {
    fn record(&self, _: QueryRecord) {}
}

/// A clock that stands still.
pub struct StillClock(pub i64);
impl Clock for StillClock {
    fn now(&self) -> UnixNanos {
        UnixNanos(self.0)
    }
}

/// What surrounds a query of nobody's, over an empty store.
#[cfg(test)]
pub fn query_env(runtime: &tokio::runtime::Runtime, now: i64) -> Arc<crate::exec::QueryEnv> {
    let engine = engine(&FakeStore::new(), runtime.handle().clone(), std::env::temp_dir(), Arc::new(StillClock(now)));
    let tenant = olly_types::port::TenantCtx { tenant: olly_types::TenantId(0), user: "default".into() };
    Arc::new(crate::exec::QueryEnv::new(
        Arc::clone(engine.shared()),
        Arc::new(crate::engine::Session::new(tenant, "")),
        crate::engine::Settings::default(),
        crate::expr::empty_context(),
        std::collections::HashMap::new(),
        Arc::default(),
        Arc::clone(&engine.shared().budget),
    ))
}

/// An engine over a store in memory. Spills go to `spill`.
pub fn engine(
    store: &Arc<FakeStore>,
    runtime: tokio::runtime::Handle,
    spill: std::path::PathBuf,
    clock: Arc<dyn Clock>,
) -> Engine {
    engine_with(store, runtime, spill, clock, Arc::new(NoSystem))
}

/// The same with system tables.
pub fn engine_with(
    store: &Arc<FakeStore>,
    runtime: tokio::runtime::Handle,
    spill: std::path::PathBuf,
    clock: Arc<dyn Clock>,
    system: Arc<dyn SystemTables>,
) -> Engine {
    let budget = Budget::root(1 << 30);
    Engine::new(Shared {
        catalog: Arc::clone(store) as Arc<dyn CatalogView>,
        proposer: Arc::clone(store) as Arc<dyn Proposer>,
        snapshots: Arc::clone(store) as Arc<dyn SnapshotSource>,
        clock,
        sessions: crate::engine::session::share(&budget),
        whole_budget: Arc::clone(&budget),
        budget,
        processes: Arc::new(ProcessList::default()),
        mutations: Arc::default(),
        parts: Arc::default(),
        dictionaries: Arc::default(),
        turns: Arc::default(),
        of_all: None,
        system,
        log: Arc::new(NoSystem),
        spill,
        runtime,
        facts: Facts {
            version: "25.8.1.1",
            host_name: "localhost".into(),
            time_zone: "UTC".into(),
            threads: 2,
            uuid: 1 << 100,
            kernel: "Linux".into(),
            disk: crate::engine::Disk(Arc::new(|| crate::engine::Space { free: 1 << 30, total: 2 << 30, kept: 0 })),
            files: None,
            check_alter: None,
        },
    })
}
