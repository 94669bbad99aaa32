//! The state and what each command does to it.
//!
//! Invariant: every table's database exists; a table id is given once; a refused command changes nothing.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use olly_types::catalog::{CatalogCommand, CatalogEffect, Database};
use olly_types::hash::content_hash;
use olly_types::{Code, Error, Result, SchemaVersion, TableId, TableRef, TableSchema};
use serde::{Deserialize, Serialize};

use crate::check;

/// The database that exists from the start.
pub const DEFAULT_DATABASE: &str = "default";
/// Databases that the server answers itself: nothing can be created in them, and they cannot be dropped.
pub const RESERVED_DATABASES: &[&str] = &["system", "information_schema", "INFORMATION_SCHEMA"];

/// The catalog.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CatalogState {
    /// Identity of the cluster; None before `Initialize`.
    cluster: Option<u128>,
    /// Number of data groups.
    data_groups: u32,
    /// The id that the next table gets.
    next_table: u32,
    databases: BTreeMap<Arc<str>, Arc<Database>>,
    tables: BTreeMap<TableId, Arc<TableSchema>>,
    /// The smallest column id that was never used, by table.
    next_column: BTreeMap<TableId, u32>,
    /// Lambdas' texts by the names of their functions.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    functions: BTreeMap<Arc<str>, Arc<str>>,
    /// Tables by database and name; made from `tables`, so not written.
    #[serde(skip)]
    names: BTreeMap<(Arc<str>, Arc<str>), TableId>,
    /// Materialized views by the table that they follow; made from `tables` too.
    #[serde(skip)]
    views: ByName,
    /// Tables by the one that takes their rows; made from `tables` too.
    #[serde(skip)]
    targets: ByName,
}

/// Tables by the name of another, which need not be there.
#[derive(Clone, Debug, Default, PartialEq)]
struct ByName(BTreeMap<TableRef, BTreeSet<TableId>>);

impl ByName {
    fn put(&mut self, name: Option<&TableRef>, id: TableId) {
        if let Some(name) = name {
            self.0.entry(name.clone()).or_default().insert(id);
        }
    }

    fn take(&mut self, name: Option<&TableRef>, id: TableId) {
        if let Some(name) = name
            && let Some(ids) = self.0.get_mut(name)
        {
            ids.remove(&id);
            if ids.is_empty() {
                self.0.remove(name);
            }
        }
    }

    fn get(&self, database: &str, name: &str) -> Option<&BTreeSet<TableId>> {
        self.0.get(&TableRef { database: database.into(), name: name.into() })
    }
}

impl CatalogState {
    /// The cluster's identity; None before the first command.
    pub fn cluster(&self) -> Option<u128> {
        self.cluster
    }

    /// Number of data groups; their ids are 1..=n. 0 before the first command.
    pub fn data_groups(&self) -> u32 {
        self.data_groups
    }

    /// All databases, by name.
    pub fn databases(&self) -> impl Iterator<Item = &Arc<Database>> {
        self.databases.values()
    }

    /// A database.
    pub fn database(&self, name: &str) -> Option<&Arc<Database>> {
        self.databases.get(name)
    }

    /// Tables of a database, by name.
    pub fn tables_in(&self, database: &str) -> impl Iterator<Item = &Arc<TableSchema>> {
        self.named_in(database).filter(|t| !t.detached)
    }

    /// Detached tables of a database, by name.
    pub fn detached_in(&self, database: &str) -> impl Iterator<Item = &Arc<TableSchema>> {
        self.named_in(database).filter(|t| t.detached)
    }

    fn named_in(&self, database: &str) -> impl Iterator<Item = &Arc<TableSchema>> {
        let first = (Arc::from(database), Arc::from(""));
        let database = Arc::clone(&first.0);
        self.names
            .range(first..)
            .take_while(move |((d, _), _)| *d == database)
            .filter_map(|(_, id)| self.tables.get(id))
    }

    /// A table by name.
    pub fn table(&self, database: &str, name: &str) -> Option<&Arc<TableSchema>> {
        self.named(database, name).filter(|t| !t.detached)
    }

    /// The table that has a name, also a detached one.
    fn named(&self, database: &str, name: &str) -> Option<&Arc<TableSchema>> {
        self.tables.get(self.names.get(&(Arc::from(database), Arc::from(name)))?)
    }

    /// Materialized views that follow the inserts into a table, by id.
    pub fn views_of(&self, database: &str, name: &str) -> impl Iterator<Item = &Arc<TableSchema>> {
        let views = self.views.get(database, name);
        views.into_iter().flatten().filter_map(|id| self.tables.get(id)).filter(|t| !t.detached)
    }

    /// Tables and views whose target is this table, by id.
    pub fn leading_to(&self, database: &str, name: &str) -> impl Iterator<Item = &Arc<TableSchema>> {
        let ids = self.targets.get(database, name);
        ids.into_iter().flatten().filter_map(|id| self.tables.get(id)).filter(|t| !t.detached)
    }

    /// A table by id.
    pub fn table_by_id(&self, id: TableId) -> Option<&Arc<TableSchema>> {
        self.tables.get(&id)
    }

    /// All tables, by id.
    pub fn tables(&self) -> impl Iterator<Item = &Arc<TableSchema>> {
        self.tables.values()
    }

    /// Functions that are lambdas, by name.
    pub fn functions(&self) -> impl Iterator<Item = (&Arc<str>, &Arc<str>)> {
        self.functions.iter()
    }

    /// The lambda of a function.
    pub fn function(&self, name: &str) -> Option<&Arc<str>> {
        self.functions.get(name)
    }

    /// Applies a command. Errors carry ClickHouse's codes; the state is unchanged then.
    pub fn apply(&mut self, command: &CatalogCommand) -> Result<CatalogEffect> {
        match command {
            CatalogCommand::Initialize { cluster, data_groups } => self.initialize(*cluster, *data_groups),
            _ if self.cluster.is_none() => Err(Error::new(Code::LogicalError, "The catalog is not initialized")),
            CatalogCommand::CreateDatabase { name, uuid, if_not_exists, comment, engine, settings } => {
                let (name, comment) = (name.clone(), comment.clone());
                let (engine, settings) = (engine.clone(), settings.clone());
                let mut database = Database { name, uuid: *uuid, comment, engine, settings };
                part_settings(&mut database);
                self.create_database(database, *if_not_exists)
            }
            CatalogCommand::DropDatabase { name, if_exists } => self.drop_database(name, *if_exists),
            CatalogCommand::CreateTable { table, if_not_exists } => self.create_table(table, *if_not_exists),
            CatalogCommand::DropTable { database, name, if_exists } => self.drop_table(database, name, *if_exists),
            CatalogCommand::AlterTable { table } => self.alter_table(table),
            CatalogCommand::RenameTables { moves, exchange } => self.all_or_none(|next| next.rename(moves, *exchange)),
            CatalogCommand::RenameDatabase { from, to } => self.rename_database(from, to),
            CatalogCommand::CommentDatabase { name, comment } => {
                refuse_reserved(name)?;
                let database = self.databases.get_mut(name).ok_or_else(|| unknown_database(name))?;
                *database = Arc::new(Database { comment: comment.clone(), ..Database::clone(database) });
                Ok(CatalogEffect::Database)
            }
            CatalogCommand::DetachTable { table, back } => self.detach(table, *back),
            CatalogCommand::CreateFunction { name, lambda, if_not_exists, or_replace } => {
                check::name("function", name)?;
                let present = self.functions.contains_key(name);
                if present && *if_not_exists {
                    return Ok(CatalogEffect::None);
                }
                if present && !or_replace {
                    let text = format!(
                        "User-defined object '{name}' already exists: while adding user defined function `{name}`"
                    );
                    return Err(Error::new(Code::FunctionAlreadyExists, text));
                }
                self.functions.insert(Arc::clone(name), Arc::clone(lambda));
                Ok(CatalogEffect::Database)
            }
            CatalogCommand::DropFunction { name, if_exists } => match self.functions.remove(name) {
                Some(_) => Ok(CatalogEffect::Database),
                None if *if_exists => Ok(CatalogEffect::None),
                None => {
                    let text = format!(
                        "User-defined object '{name}' doesn't exist: while removing user defined function `{name}`"
                    );
                    Err(Error::new(Code::UnknownFunction, text))
                }
            },
            CatalogCommand::Together(commands) => self.all_or_none(|next| {
                let one = |command: &CatalogCommand| match command {
                    CatalogCommand::Together(_) => Err(Error::new(Code::LogicalError, "Commands together in others")),
                    command => next.apply(command),
                };
                commands.iter().map(one).collect::<Result<_>>().map(CatalogEffect::Several)
            }),
        }
    }

    /// What fails in the middle changes nothing.
    fn all_or_none(&mut self, change: impl FnOnce(&mut Self) -> Result<CatalogEffect>) -> Result<CatalogEffect> {
        let mut next = self.clone();
        let effect = change(&mut next)?;
        *self = next;
        Ok(effect)
    }

    fn initialize(&mut self, cluster: u128, data_groups: u32) -> Result<CatalogEffect> {
        if let Some(present) = self.cluster {
            if present == cluster && self.data_groups == data_groups {
                return Ok(CatalogEffect::None);
            }
            let message = format!("The catalog is initialized already, as cluster {present:032x}");
            return Err(Error::new(Code::BadArguments, message));
        }
        // A node has at most 16 groups, the catalog's included (DESIGN D3).
        if !(1..=15).contains(&data_groups) {
            return Err(Error::new(Code::BadArguments, format!("{data_groups} data groups, 1 to 15 are possible")));
        }
        self.cluster = Some(cluster);
        self.data_groups = data_groups;
        self.next_table = 1;
        let name: Arc<str> = DEFAULT_DATABASE.into();
        let uuid = content_hash(format!("{cluster:032x}/{name}").as_bytes());
        self.databases.insert(name.clone(), Arc::new(Database { name, uuid, ..Database::default() }));
        Ok(CatalogEffect::Database)
    }

    fn create_database(&mut self, database: Database, if_not_exists: bool) -> Result<CatalogEffect> {
        let name = database.name.clone();
        check::name("database", &name)?;
        if self.databases.contains_key(&name) || RESERVED_DATABASES.contains(&&*name) {
            if if_not_exists {
                return Ok(CatalogEffect::None);
            }
            return Err(Error::new(Code::DatabaseAlreadyExists, format!("Database {name} already exists")));
        }
        self.databases.insert(name, Arc::new(database));
        Ok(CatalogEffect::Database)
    }

    fn drop_database(&mut self, name: &Arc<str>, if_exists: bool) -> Result<CatalogEffect> {
        refuse_reserved(name)?;
        if self.databases.remove(name).is_none() {
            return if if_exists { Ok(CatalogEffect::None) } else { Err(unknown_database(name)) };
        }
        let gone: Vec<TableId> = self.tables.values().filter(|t| t.database == *name).map(|t| t.id).collect();
        for id in &gone {
            self.forget(*id);
        }
        Ok(if gone.is_empty() { CatalogEffect::Database } else { CatalogEffect::Dropped(gone) })
    }

    fn create_table(&mut self, wanted: &TableSchema, if_not_exists: bool) -> Result<CatalogEffect> {
        refuse_reserved(&wanted.database)?;
        if !self.databases.contains_key(&wanted.database) {
            return Err(unknown_database(&wanted.database));
        }
        if let Some(present) = self.named(&wanted.database, &wanted.name) {
            if if_not_exists && !present.detached {
                return Ok(CatalogEffect::None);
            }
            return Err(table_exists(present));
        }
        check::schema(wanted)?;
        let id = TableId(self.next_table);
        let Some(next) = self.next_table.checked_add(1) else {
            return Err(Error::new(Code::LimitExceeded, "No table ids are left"));
        };
        self.next_table = next;
        let table = Arc::new(TableSchema { id, version: SchemaVersion(1), ..wanted.clone() });
        self.next_column.insert(id, check::columns_end(&table));
        self.put(table.clone());
        Ok(CatalogEffect::Created(table))
    }

    fn drop_table(&mut self, database: &Arc<str>, name: &Arc<str>, if_exists: bool) -> Result<CatalogEffect> {
        refuse_reserved(database)?;
        if !self.databases.contains_key(database) {
            return if if_exists { Ok(CatalogEffect::None) } else { Err(unknown_database(database)) };
        }
        match self.table(database, name).map(|t| t.id) {
            Some(id) => {
                self.forget(id);
                Ok(CatalogEffect::Dropped(vec![id]))
            }
            None if if_exists => Ok(CatalogEffect::None),
            None => Err(unknown_table(database, name)),
        }
    }

    fn alter_table(&mut self, wanted: &TableSchema) -> Result<CatalogEffect> {
        let Some(present) = self.tables.get(&wanted.id).cloned() else {
            return Err(unknown_table(&wanted.database, &wanted.name));
        };
        refuse_reserved(&wanted.database)?;
        if wanted.version.0 != present.version.0.wrapping_add(1) {
            let message = format!(
                "Table {}.{} was altered meanwhile: version {} is given, {} is present",
                present.database, present.name, wanted.version, present.version
            );
            return Err(Error::retry(Code::Aborted, message));
        }
        let renamed = wanted.database != present.database || wanted.name != present.name;
        if renamed {
            if !self.databases.contains_key(&wanted.database) {
                return Err(unknown_database(&wanted.database));
            }
            if let Some(taken) = self.named(&wanted.database, &wanted.name) {
                return Err(table_exists(taken));
            }
        }
        check::schema(wanted)?;
        let unused = self.next_column.get(&wanted.id).copied().unwrap_or(0);
        check::alteration(&present, wanted, unused)?;
        let table = Arc::new(wanted.clone());
        self.take(table.id);
        self.next_column.insert(table.id, unused.max(check::columns_end(&table)));
        self.put(table.clone());
        Ok(CatalogEffect::Altered(table))
    }

    /// Takes one table out of its name, or two out of theirs, and gives them the others.
    fn rename(&mut self, moves: &[(TableRef, TableRef)], exchange: bool) -> Result<CatalogEffect> {
        let mut changed = BTreeSet::new();
        for (from, to) in moves {
            refuse_reserved(&from.database)?;
            refuse_reserved(&to.database)?;
            check::name("table", &to.name)?;
            if !self.databases.contains_key(&to.database) {
                return Err(unknown_database(&to.database));
            }
            let found = |t: &TableRef| self.table(&t.database, &t.name).map(|t| t.id);
            let first = found(from).ok_or_else(|| unknown_table(&from.database, &from.name))?;
            let second = match (found(to), exchange) {
                (None, true) => return Err(unknown_table(&to.database, &to.name)),
                (second, true) => second,
                (_, false) => match self.named(&to.database, &to.name) {
                    Some(taken) => return Err(table_exists(taken)),
                    None => None,
                },
            };
            let taken = [(first, to), (second.unwrap_or(first), from)];
            let taken = taken.map(|(id, name)| (self.take(id), name));
            for (table, name) in taken {
                let Some(table) = table else { continue };
                let (database, name) = (name.database.clone(), name.name.clone());
                changed.insert(table.id);
                self.put(Arc::new(TableSchema { database, name, ..(*table).clone() }));
            }
        }
        Ok(CatalogEffect::Several(self.next_versions(changed)))
    }

    fn rename_database(&mut self, from: &Arc<str>, to: &Arc<str>) -> Result<CatalogEffect> {
        refuse_reserved(from)?;
        check::name("database", to)?;
        if self.databases.contains_key(to) || RESERVED_DATABASES.contains(&&**to) {
            return Err(Error::new(Code::DatabaseAlreadyExists, format!("Database {to} already exists")));
        }
        let Some(database) = self.databases.remove(from) else { return Err(unknown_database(from)) };
        self.databases.insert(to.clone(), Arc::new(Database { name: to.clone(), ..(*database).clone() }));
        let own: BTreeSet<TableId> = self.tables.values().filter(|t| t.database == *from).map(|t| t.id).collect();
        for id in &own {
            let Some(table) = self.take(*id) else { continue };
            let mut table = TableSchema { database: to.clone(), ..(*table).clone() };
            // The table that was made for a view goes with it; others are found by the names that the view has.
            let inner = table.view.as_mut().filter(|v| v.inner_engine.is_some()).and_then(|v| v.target.as_mut());
            if let Some(target) = inner {
                target.database = to.clone();
            }
            self.put(Arc::new(table));
        }
        Ok(CatalogEffect::Several(self.next_versions(own)))
    }

    fn detach(&mut self, wanted: &TableRef, back: bool) -> Result<CatalogEffect> {
        refuse_reserved(&wanted.database)?;
        let Some(table) = self.named(&wanted.database, &wanted.name).cloned() else {
            return Err(unknown_table(&wanted.database, &wanted.name));
        };
        match (table.detached, back) {
            (true, false) => return Err(unknown_table(&wanted.database, &wanted.name)),
            (false, true) => return Err(table_exists(&table)),
            _ => {}
        }
        self.take(table.id);
        self.put(Arc::new(TableSchema { detached: !back, ..(*table).clone() }));
        Ok(CatalogEffect::Several(self.next_versions(BTreeSet::from([table.id]))))
    }

    /// Tables that were changed in place get their next version: the data groups are told of it.
    fn next_versions(&mut self, changed: BTreeSet<TableId>) -> Vec<CatalogEffect> {
        let mut out = Vec::with_capacity(changed.len());
        for id in changed {
            let Some(table) = self.take(id) else { continue };
            let version = SchemaVersion(table.version.0.wrapping_add(1));
            let table = Arc::new(TableSchema { version, ..(*table).clone() });
            self.put(table.clone());
            out.push(CatalogEffect::Altered(table));
        }
        out
    }

    fn put(&mut self, table: Arc<TableSchema>) {
        self.names.insert((table.database.clone(), table.name.clone()), table.id);
        self.views.put(table.follows(), table.id);
        self.targets.put(table.target(), table.id);
        self.tables.insert(table.id, table);
    }

    /// Takes a table out of the lists; its column ids stay taken.
    fn take(&mut self, id: TableId) -> Option<Arc<TableSchema>> {
        let table = self.tables.remove(&id)?;
        self.names.remove(&(table.database.clone(), table.name.clone()));
        self.views.take(table.follows(), id);
        self.targets.take(table.target(), id);
        Some(table)
    }

    fn forget(&mut self, id: TableId) {
        self.take(id);
        self.next_column.remove(&id);
    }

    /// Makes what is not written, and checks what was read. An error says what is wrong.
    pub(crate) fn restore(&mut self) -> Result<(), String> {
        if self.cluster.is_none() {
            let empty = self.databases.is_empty() && self.tables.is_empty() && self.next_column.is_empty();
            return if empty && self.data_groups == 0 && self.next_table == 0 {
                Ok(())
            } else {
                Err("content without a cluster".to_string())
            };
        }
        if !(1..=15).contains(&self.data_groups) {
            return Err(format!("{} data groups", self.data_groups));
        }
        self.databases.values_mut().for_each(|database| part_settings(Arc::make_mut(database)));
        for (name, database) in &self.databases {
            if *name != database.name {
                return Err(format!("database {} under the name {name}", database.name));
            }
        }
        self.names.clear();
        (self.views, self.targets) = (ByName::default(), ByName::default());
        for (id, table) in &self.tables {
            self.views.put(table.follows(), *id);
            self.targets.put(table.target(), *id);
            let named = format!("table {}.{}", table.database, table.name);
            if *id != table.id || id.0 >= self.next_table {
                return Err(format!("{named} has id {} under {id}, the next is {}", table.id, self.next_table));
            }
            if !self.databases.contains_key(&table.database) {
                return Err(format!("{named} has no database"));
            }
            check::schema(table).map_err(|e| format!("{named}: {}", e.message))?;
            if self.next_column.get(id).is_none_or(|next| *next < check::columns_end(table)) {
                return Err(format!("{named} has columns beyond its next column id"));
            }
            if self.names.insert((table.database.clone(), table.name.clone()), *id).is_some() {
                return Err(format!("{named} is there twice"));
            }
        }
        if self.next_column.len() != self.tables.len() {
            return Err("next column ids of tables that do not exist".to_string());
        }
        Ok(())
    }
}

fn refuse_reserved(database: &str) -> Result<()> {
    if RESERVED_DATABASES.contains(&database) {
        return Err(Error::new(Code::AccessDenied, format!("Database {database} is read-only")));
    }
    Ok(())
}

fn unknown_database(name: &str) -> Error {
    Error::new(Code::UnknownDatabase, format!("Database {name} does not exist"))
}

fn unknown_table(database: &str, name: &str) -> Error {
    Error::new(Code::UnknownTable, format!("Table {database}.{name} does not exist"))
}

fn table_exists(t: &TableSchema) -> Error {
    olly_types::catalog::name_is_taken(&t.database, &t.name, t.detached)
}

/// Earlier builds wrote a database's SETTINGS behind the name of its engine.
fn part_settings(database: &mut Database) {
    if let Some((engine, settings)) = database.engine.split_once(" SETTINGS ") {
        (database.engine, database.settings) = (engine.to_string(), settings.to_string());
    }
}
