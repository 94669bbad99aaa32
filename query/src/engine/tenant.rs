//! One tenant's view of the catalog and of the write path (DESIGN D21).
//!
//! The catalog is one name space for the cluster. Tenant 0 has plain names; a database of any other tenant carries the
//! tenant in its name (`\x01<tenant>\x01name`), which is put on and taken off here and nowhere else. The tables that OTLP fills
//! are shared: each tenant sees them in `default` with its own rows, and only tenant 0, the operator, may drop or empty them.
//! Invariant: what leaves this view, errors included, names nothing of another tenant.

use super::Shared;
use async_trait::async_trait;
use olly_types::catalog::{CatalogCommand, CatalogEffect, Database, SHARED_DATABASE, is_shared_table};
use olly_types::command::{Move, Rewrite};
use olly_types::partition::{PartitionChange, Partitions};
use olly_types::port::{CatalogView, HeldWrites, Merges, Patience, Proposer, Settle, Settled, WriteBlock, Written};
use olly_types::schema::{TableRef, TableSchema};
use olly_types::{Code, Error, GroupId, Result, TableId, TenantId, UnixNanos};
use parking_lot::Mutex;
use std::collections::HashMap;
use std::sync::Arc;

/// Opens and closes the tenant in a database's name.
const MARK: char = '\u{1}';
/// Renamed schemas kept; beyond it the map begins anew.
const RENAMED: usize = 10_000;

/// The catalog and the write path as one tenant may use them.
pub struct TenantView {
    tenant: TenantId,
    /// Before each database name of this tenant; empty for tenant 0.
    prefix: String,
    catalog: Arc<dyn CatalogView>,
    proposer: Arc<dyn Proposer>,
    /// Schemas with the tenant taken off their database's name, each in the version that was last asked for.
    renamed: Mutex<HashMap<TableId, Arc<TableSchema>>>,
}

impl TenantView {
    pub fn new(tenant: TenantId, catalog: Arc<dyn CatalogView>, proposer: Arc<dyn Proposer>) -> TenantView {
        let prefix = if tenant.is_operator() { String::new() } else { format!("{MARK}{}{MARK}", tenant.0) };
        TenantView { tenant, prefix, catalog, proposer, renamed: Mutex::default() }
    }

    /// The shared parts of an engine as this tenant's queries get them.
    pub(crate) fn of(tenant: TenantId, shared: &Arc<Shared>) -> Shared {
        let view = Arc::new(TenantView::new(tenant, Arc::clone(&shared.catalog), Arc::clone(&shared.proposer)));
        let (catalog, proposer) = (Arc::clone(&view) as Arc<dyn CatalogView>, view as Arc<dyn Proposer>);
        let of_all = tenant.is_operator().then(|| Arc::clone(shared));
        Shared { catalog, proposer, turns: Arc::default(), of_all, ..Shared::clone(shared) }
    }

    fn operator(&self) -> bool {
        self.tenant.is_operator()
    }

    /// The catalog's name of a database of this tenant; None where no tenant may have such a name.
    fn full(&self, name: &str) -> Option<String> {
        (!name.starts_with(MARK)).then(|| format!("{}{name}", self.prefix))
    }

    fn own_name<'n>(&self, full: &'n str) -> Option<&'n str> {
        full.strip_prefix(&self.prefix).filter(|name| !name.starts_with(MARK))
    }

    fn is_shared(&self, database: &str, name: &str) -> bool {
        !self.operator() && is_shared_table(database, name)
    }

    /// A table as this tenant sees it, if it does.
    fn seen(&self, table: Arc<TableSchema>) -> Option<Arc<TableSchema>> {
        if self.is_shared(&table.database, &table.name) {
            return Some(table);
        }
        let name = self.own_name(&table.database)?;
        if self.operator() {
            return Some(table);
        }
        let mut renamed = self.renamed.lock();
        if let Some(seen) = renamed.get(&table.id).filter(|seen| seen.version == table.version) {
            return Some(Arc::clone(seen));
        }
        if renamed.len() >= RENAMED {
            renamed.clear();
        }
        let mut seen = TableSchema { database: name.into(), ..(*table).clone() };
        for named in tables_of(&mut seen) {
            if let Some(own) = self.own_name(&named.database) {
                named.database = own.into();
            }
        }
        let seen = Arc::new(seen);
        renamed.insert(table.id, Arc::clone(&seen));
        Some(seen)
    }

    /// The catalog's name of a table as this tenant calls it.
    fn full_ref(&self, table: &TableRef) -> Result<TableRef> {
        if self.is_shared(&table.database, &table.name) {
            return Ok(table.clone());
        }
        Ok(TableRef { database: self.named(&table.database)?, name: Arc::clone(&table.name) })
    }

    fn strip(&self, e: Error) -> Error {
        if self.operator() {
            return e;
        }
        Error { message: e.message.replace(&self.prefix, ""), ..e }
    }

    /// Refuses to remove rows of other tenants.
    fn may_empty(&self, table: TableId) -> Result<()> {
        let Some(schema) = self.table_by_id(table) else {
            return Err(Error::table_gone(table));
        };
        if self.is_shared(&schema.database, &schema.name) {
            return Err(denied("empty", &schema.database, &schema.name));
        }
        Ok(())
    }

    /// A database's full name, or why there can be none.
    fn named(&self, name: &str) -> Result<Arc<str>> {
        let full = self.full(name).map(Arc::from);
        full.ok_or_else(|| {
            Error::new(Code::BadArguments, "A database's name must not begin with the control character 1")
        })
    }

    fn named_in_full(&self, table: &mut TableSchema) -> Result<()> {
        table.database = self.named(&table.database)?;
        for named in tables_of(table) {
            *named = self.full_ref(named)?;
        }
        Ok(())
    }

    /// What a command did, in this tenant's names.
    fn own_effect(&self, effect: CatalogEffect) -> CatalogEffect {
        match effect {
            CatalogEffect::Created(table) => self.seen(table).map_or(CatalogEffect::None, CatalogEffect::Created),
            CatalogEffect::Altered(table) => self.seen(table).map_or(CatalogEffect::None, CatalogEffect::Altered),
            CatalogEffect::Several(all) => {
                CatalogEffect::Several(all.into_iter().map(|e| self.own_effect(e)).collect())
            }
            CatalogEffect::Dropped(tables) => {
                self.renamed.lock().retain(|id, _| !tables.contains(id));
                CatalogEffect::Dropped(tables)
            }
            effect => effect,
        }
    }

    /// The command in the catalog's names.
    async fn full_command(&self, command: CatalogCommand) -> Result<CatalogCommand> {
        Ok(match command {
            CatalogCommand::Initialize { .. } => {
                return Err(Error::new(Code::LogicalError, "A query cannot initialize a cluster"));
            }
            CatalogCommand::CreateDatabase { name, uuid, if_not_exists, comment, engine, settings } => {
                let is_shared = !self.operator() && *name == *SHARED_DATABASE;
                if is_shared && !if_not_exists {
                    return Err(Error::new(Code::DatabaseAlreadyExists, format!("Database {name} already exists")));
                }
                let name = if is_shared { name } else { self.named(&name)? };
                CatalogCommand::CreateDatabase { name, uuid, if_not_exists, comment, engine, settings }
            }
            CatalogCommand::DropDatabase { name, if_exists } => {
                if !self.operator() && *name == *SHARED_DATABASE {
                    let text = format!("Not enough privileges. Database {name} is shared by all tenants");
                    return Err(Error::new(Code::AccessDenied, text));
                }
                CatalogCommand::DropDatabase { name: self.named(&name)?, if_exists }
            }
            CatalogCommand::CreateTable { mut table, if_not_exists } => {
                if self.is_shared(&table.database, &table.name) {
                    return Err(denied("make", &table.database, &table.name));
                }
                if !self.operator() && *table.database == *SHARED_DATABASE {
                    self.make_default().await?;
                }
                self.named_in_full(&mut table)?;
                CatalogCommand::CreateTable { table, if_not_exists }
            }
            CatalogCommand::DropTable { database, name, if_exists } => {
                if self.is_shared(&database, &name) {
                    return Err(denied("drop", &database, &name));
                }
                CatalogCommand::DropTable { database: self.named(&database)?, name, if_exists }
            }
            CatalogCommand::AlterTable { mut table } => {
                if self.is_shared(&table.database, &table.name) {
                    return Err(denied("alter", &table.database, &table.name));
                }
                self.named_in_full(&mut table)?;
                CatalogCommand::AlterTable { table }
            }
            CatalogCommand::RenameTables { moves, exchange } => {
                let mut full = Vec::with_capacity(moves.len());
                for (from, to) in &moves {
                    for t in [from, to] {
                        if self.is_shared(&t.database, &t.name) {
                            return Err(denied("rename", &t.database, &t.name));
                        }
                    }
                    if !self.operator() && *to.database == *SHARED_DATABASE {
                        self.make_default().await?;
                    }
                    full.push((self.full_ref(from)?, self.full_ref(to)?));
                }
                CatalogCommand::RenameTables { moves: full, exchange }
            }
            CatalogCommand::RenameDatabase { from, to } => {
                if !self.operator() && (*from == *SHARED_DATABASE || *to == *SHARED_DATABASE) {
                    let text = format!("Not enough privileges. Database {SHARED_DATABASE} is shared by all tenants");
                    return Err(Error::new(Code::AccessDenied, text));
                }
                CatalogCommand::RenameDatabase { from: self.named(&from)?, to: self.named(&to)? }
            }
            CatalogCommand::CommentDatabase { name, comment } => {
                if !self.operator() && *name == *SHARED_DATABASE {
                    let text = format!("Not enough privileges. Database {name} is shared by all tenants");
                    return Err(Error::new(Code::AccessDenied, text));
                }
                CatalogCommand::CommentDatabase { name: self.named(&name)?, comment }
            }
            CatalogCommand::DetachTable { table, back } => {
                if self.is_shared(&table.database, &table.name) {
                    return Err(denied("detach", &table.database, &table.name));
                }
                CatalogCommand::DetachTable { table: self.full_ref(&table)?, back }
            }
            CatalogCommand::CreateFunction { name, lambda, if_not_exists, or_replace } => {
                CatalogCommand::CreateFunction { name: self.named(&name)?, lambda, if_not_exists, or_replace }
            }
            CatalogCommand::DropFunction { name, if_exists } => {
                CatalogCommand::DropFunction { name: self.named(&name)?, if_exists }
            }
            CatalogCommand::Together(commands) => {
                let mut full = Vec::with_capacity(commands.len());
                for command in commands {
                    full.push(Box::pin(self.full_command(command)).await?);
                }
                CatalogCommand::Together(full)
            }
        })
    }

    /// A tenant's own tables in `default` stand in a database that is made with the first of them.
    async fn make_default(&self) -> Result<()> {
        let name = self.named(SHARED_DATABASE)?;
        if self.catalog.database(&name).is_none() {
            let uuid = uuid::Uuid::new_v4().as_u128();
            let (comment, engine, settings) = (String::new(), String::new(), String::new());
            let command = CatalogCommand::CreateDatabase { name, uuid, if_not_exists: true, comment, engine, settings };
            self.proposer.ddl(command).await?;
        }
        Ok(())
    }
}

/// 497 for what only the operator may do to a shared table.
pub(crate) fn denied(what: &str, database: &str, name: &str) -> Error {
    let text =
        format!("Not enough privileges. {database}.{name} is shared by all tenants: only tenant 0 may {what} it");
    Error::new(Code::AccessDenied, text)
}

/// The tenants but the operator whose materialized views follow a table, by the catalog of all.
pub(crate) fn with_views(catalog: &dyn CatalogView, table: &TableSchema) -> Vec<TenantId> {
    let tenant_of = |view: &Arc<TableSchema>| {
        let (number, _) = view.database.strip_prefix(MARK)?.split_once(MARK)?;
        number.parse().ok().map(TenantId)
    };
    catalog.views_of(&table.database, &table.name).iter().filter_map(tenant_of).collect()
}

/// Other tables that a table names.
fn tables_of(table: &mut TableSchema) -> impl Iterator<Item = &mut TableRef> {
    table.view.iter_mut().flat_map(|v| v.source.iter_mut().chain(v.target.iter_mut()))
}

impl CatalogView for TenantView {
    fn databases(&self) -> Vec<Arc<Database>> {
        let shared = (!self.operator()).then(|| self.catalog.database(SHARED_DATABASE)).flatten();
        let own = self.catalog.databases().into_iter().filter_map(|d| match self.own_name(&d.name) {
            Some(_) if self.operator() => Some(d),
            Some(SHARED_DATABASE) | None => None,
            Some(name) => Some(Arc::new(Database { name: name.into(), ..(*d).clone() })),
        });
        shared.into_iter().chain(own).collect()
    }

    fn database(&self, name: &str) -> Option<Arc<Database>> {
        if self.operator() || name == SHARED_DATABASE {
            return (!name.starts_with(MARK)).then(|| self.catalog.database(name)).flatten();
        }
        let found = self.catalog.database(&self.full(name)?)?;
        Some(Arc::new(Database { name: name.into(), ..(*found).clone() }))
    }

    fn tables(&self, database: &str) -> Vec<Arc<TableSchema>> {
        let Some(full) = self.full(database) else { return Vec::new() };
        let mut all: Vec<_> = self.catalog.tables(&full).into_iter().filter_map(|t| self.seen(t)).collect();
        if !self.operator() && database == SHARED_DATABASE {
            let shared = self.catalog.tables(SHARED_DATABASE);
            all.extend(shared.into_iter().filter(|t| self.is_shared(&t.database, &t.name)));
            all.sort_by(|a, b| a.name.cmp(&b.name));
        }
        all
    }

    fn table(&self, database: &str, name: &str) -> Option<Arc<TableSchema>> {
        if self.is_shared(database, name) {
            return self.catalog.table(database, name);
        }
        self.catalog.table(&self.full(database)?, name).and_then(|t| self.seen(t))
    }

    fn table_by_id(&self, id: TableId) -> Option<Arc<TableSchema>> {
        self.catalog.table_by_id(id).and_then(|t| self.seen(t))
    }

    fn detached(&self, database: &str) -> Vec<Arc<TableSchema>> {
        let Some(full) = self.full(database) else { return Vec::new() };
        self.catalog.detached(&full).into_iter().filter_map(|t| self.seen(t)).collect()
    }

    fn views_of(&self, database: &str, name: &str) -> Vec<Arc<TableSchema>> {
        let source = TableRef { database: database.into(), name: name.into() };
        let Ok(full) = self.full_ref(&source) else { return Vec::new() };
        // Of a shared table each tenant has views of its own.
        let own = |t: &Arc<TableSchema>| self.own_name(&t.database).is_some();
        self.catalog.views_of(&full.database, &full.name).into_iter().filter(own).filter_map(|t| self.seen(t)).collect()
    }

    fn leading_to(&self, database: &str, name: &str) -> Vec<Arc<TableSchema>> {
        let target = TableRef { database: database.into(), name: name.into() };
        let Ok(full) = self.full_ref(&target) else { return Vec::new() };
        self.catalog.leading_to(&full.database, &full.name).into_iter().filter_map(|t| self.seen(t)).collect()
    }

    fn functions(&self) -> Vec<(Arc<str>, Arc<str>)> {
        let all = self.catalog.functions().into_iter();
        all.filter_map(|(name, lambda)| Some((Arc::from(self.own_name(&name)?), lambda))).collect()
    }

    fn function(&self, name: &str) -> Option<Arc<str>> {
        self.catalog.function(&self.full(name)?)
    }

    fn data_groups(&self) -> u32 {
        self.catalog.data_groups()
    }
}

#[async_trait]
impl Proposer for TenantView {
    async fn write(&self, blocks: Vec<WriteBlock>, patience: Patience<'_>) -> Result<Vec<Written>> {
        if blocks.iter().any(|b| b.tenant != self.tenant) {
            return Err(Error::new(Code::LogicalError, "A block of another tenant"));
        }
        self.proposer.write(blocks, patience).await.map_err(|e| self.strip(e))
    }

    async fn hold_writes(&self, table: TableId) -> Result<HeldWrites> {
        self.may_empty(table)?;
        self.proposer.hold_writes(table).await
    }

    async fn ddl(&self, command: CatalogCommand) -> Result<CatalogEffect> {
        let command = self.full_command(command).await?;
        self.proposer.ddl(command).await.map(|effect| self.own_effect(effect)).map_err(|e| self.strip(e))
    }

    async fn truncate(&self, table: TableId) -> Result<()> {
        self.may_empty(table)?;
        self.proposer.truncate(table).await.map_err(|e| self.strip(e))
    }

    async fn change_partitions(&self, table: TableId, which: Partitions, change: PartitionChange) -> Result<()> {
        self.may_empty(table)?;
        self.proposer.change_partitions(table, which, change).await.map_err(|e| self.strip(e))
    }

    async fn unstage(&self, table: TableId, label: u128) -> Result<()> {
        self.proposer.unstage(table, label).await.map_err(|e| self.strip(e))
    }

    async fn settle(&self, table: TableId, rows: Settle) -> Result<Box<dyn Settled>> {
        self.proposer.settle(table, rows).await.map_err(|e| self.strip(e))
    }

    fn has_room(&self, commands: &[(GroupId, Rewrite)]) -> Result<()> {
        self.proposer.has_room(commands)
    }

    async fn rewrite(&self, tenant: TenantId, commands: Vec<(GroupId, Rewrite)>) -> Result<Vec<Result<bool>>> {
        if tenant != self.tenant {
            return Err(Error::new(Code::LogicalError, "Rows of another tenant"));
        }
        let answers = self.proposer.rewrite(tenant, commands).await.map_err(|e| self.strip(e))?;
        Ok(answers.into_iter().map(|answer| answer.map_err(|e| self.strip(e))).collect())
    }

    async fn move_parts(&self, group: GroupId, moved: Move) -> Result<bool> {
        self.may_empty(moved.from)?;
        self.proposer.move_parts(group, moved).await.map_err(|e| self.strip(e))
    }

    fn stop_merges(&self, table: TableId, which: Merges, stopped: bool) -> Result<()> {
        if let Some(t) = self.table_by_id(table).filter(|t| self.is_shared(&t.database, &t.name)) {
            return Err(denied("stop or start the TTL of", &t.database, &t.name));
        }
        self.proposer.stop_merges(table, which, stopped)
    }

    fn are_stopped(&self, table: TableId, which: Merges) -> bool {
        self.proposer.are_stopped(table, which)
    }

    fn doubts(&self, now: UnixNanos) -> bool {
        self.proposer.doubts(now)
    }

    fn admission(&self) -> Result<()> {
        self.proposer.admission()
    }

    fn patient_admission(&self) -> Result<()> {
        self.proposer.patient_admission()
    }
}
