//! Tables by name.

use super::hints::nearest;
use super::{Binder, Source, SourceColumn, Target};
use crate::engine::Block;
use crate::exec::limits::{Counted, Limit};
use crate::exec::numbers::Series;
use crate::exec::system_rows::{Unmade, made, part_of_name};
use crate::exec::{QueryEnv, TableRows};
use crate::plan::{Col, Plan};
use crate::sql::ast;
use olly_types::schema::{ColumnDef, DefaultKind, Engine, TableRef, TableSchema};
use olly_types::{Code, Error, Result, TableId, Type};
use std::rc::Rc;
use std::sync::Arc;

/// How often a name is looked up again because its table was dropped before its rows were held.
const LOOKUPS: usize = 10;

/// The table of a name, or ClickHouse's error with names near it.
pub fn find_table(env: &QueryEnv, database: Option<&str>, name: &str) -> Result<Arc<TableSchema>> {
    let db = database.unwrap_or(&env.database);
    let catalog = &env.shared.catalog;
    if let Some(t) = catalog.table(db, name) {
        return Ok(t);
    }
    Err(unknown_table(env, db, name))
}

/// The rows of the external table that a name means, where the request has brought one: it hides all others of its name.
pub(crate) fn external_table<'e>(env: &'e QueryEnv, name: &ast::TableName) -> Option<&'e Block> {
    let found = env.external.iter().find(|(own, _)| name.database.is_none() && *own == name.name.value);
    found.map(|(_, rows)| rows)
}

/// 48 for such a name in a statement that changes a table: it would change the one that is hidden.
pub(crate) fn is_not_external(env: &QueryEnv, name: &ast::TableName) -> Result<()> {
    match external_table(env, name) {
        Some(_) => Err(Error::unsupported(format!(
            "a change of the external table {} (name a stored one with its database)",
            name.name.value
        ))),
        None => Ok(()),
    }
}

/// [`find_table`], but a temporary table of the session comes first.
pub fn find_any_table(env: &QueryEnv, name: &ast::TableName) -> Result<Arc<TableSchema>> {
    match env.session.temporary(&name.name.value).filter(|_| name.database.is_none()) {
        Some(rows) => Ok(rows.schema),
        None => find_table(env, name.database.as_ref().map(|d| d.value.as_str()), &name.name.value),
    }
}

/// A table of `system`, which no catalog has, as one of engine Memory would be defined.
pub(crate) fn system_schema(env: &QueryEnv, table: &str) -> Option<Arc<TableSchema>> {
    let column = |((name, ty), id): ((String, Type), u32)| {
        let default = env.shared.system.alias(table, &name).map(str::to_string);
        let default_kind = if default.is_some() { DefaultKind::Alias } else { DefaultKind::None };
        ColumnDef { default, default_kind, ..ColumnDef::plain(id, &name, ty) }
    };
    let columns = env.shared.system.schema(table)?.into_iter().zip(1..).map(column).collect();
    let plain = TableSchema::plain(TableId(0), table, columns);
    Some(Arc::new(TableSchema { database: "system".into(), engine: Engine::Memory, ..plain }))
}

/// 81 for an unknown database, 60 for an unknown table.
pub fn unknown_table(env: &QueryEnv, db: &str, name: &str) -> Error {
    let catalog = &env.shared.catalog;
    let standard = |name: &str| name == "system" || super::information_schema::is_standard(name);
    let databases: Vec<Arc<str>> = catalog.databases().iter().map(|d| Arc::clone(&d.name)).collect();
    if catalog.database(db).is_none() && !standard(db) && !db.eq_ignore_ascii_case("system") {
        let known = databases.iter().map(|d| &**d).chain(["system"]);
        let near = nearest(db, known).first().map(|near| format!(". Maybe you meant {near}?")).unwrap_or_default();
        return Error::new(Code::UnknownDatabase, format!("Database {db} does not exist{near}"));
    }
    if catalog.is_detached(db, name) {
        return Error::new(
            Code::UnknownTable,
            format!("Table {db}.{name} does not exist: it is detached, until ATTACH TABLE"),
        );
    }
    // The nearest name of the same database; else one of another.
    let tables = |db: &str| -> Vec<String> {
        match db {
            "system" => env.shared.system.list(),
            _ if standard(db) => super::information_schema::names().map(|(_, name)| name).collect(),
            _ => catalog.tables(db).iter().map(|t| t.name.to_string()).collect(),
        }
    };
    let others = databases.iter().map(|d| &**d).chain(["system"]).filter(|d| *d != db);
    let near = [db].into_iter().chain(others).find_map(|db| {
        let known = tables(db);
        let near = nearest(name, known.iter().map(String::as_str));
        near.first().map(|near| format!(". Maybe you meant {db}.{near}?"))
    });
    Error::new(Code::UnknownTable, format!("Table {db}.{name} does not exist{}", near.unwrap_or_default()))
}

/// Rows that are in no table of the store, as a source of which the limits of a query count that.
pub(super) fn counted_as((mut plan, source): (Plan, Source), what: Counted) -> (Plan, Source) {
    if let Plan::Values { counted, .. } | Plan::Batches { counted, .. } = &mut plan {
        *counted = what;
    }
    (plan, source)
}

impl<'a> Binder<'a> {
    /// The table of the catalog that this query reads under a name.
    pub(super) fn table_to_read(&self, db: &str, name: &str) -> Option<Arc<TableSchema>> {
        let known = self.env.tables.lock().get(&TableRef { database: db.into(), name: name.into() }).cloned();
        known.or_else(|| self.held_table(self.env.shared.catalog.table(db, name)?))
    }

    /// The same of a table that the catalog had a moment ago: this one, or what has taken its place. None: it was dropped.
    pub(super) fn held_table(&self, mut table: Arc<TableSchema>) -> Option<Arc<TableSchema>> {
        let name = table.table_ref();
        for _ in 0..LOOKUPS {
            if self.hold_rows(&table) {
                break;
            }
            table = self.env.shared.catalog.table(&name.database, &name.name)?;
        }
        Some(Arc::clone(self.env.tables.lock().entry(name).or_insert(table)))
    }

    /// Takes the snapshot of the rows that a DROP of the table would take away. False: too late. Other errors are told to who reads them.
    fn hold_rows(&self, table: &TableSchema) -> bool {
        let is_inserted = |rows: &TableRows| rows.schema.database == table.database && rows.schema.name == table.name;
        if self.env.inserted.as_ref().is_some_and(is_inserted) {
            return true;
        }
        let is_gone = |t: &TableSchema| {
            t.engine.has_rows() && self.env.snapshot(t.id).is_err_and(|e| e.code == Code::UnknownTable)
        };
        let Some(view) = &table.view else { return !is_gone(table) };
        let Some(target) = view.target.as_ref().filter(|_| view.inner_engine.is_some()) else { return true };
        match self.env.shared.catalog.table(&target.database, &target.name) {
            Some(inner) if !is_gone(&inner) => {
                self.env.tables.lock().entry(target.clone()).or_insert(inner);
                true
            }
            _ => false,
        }
    }

    /// A table of the store or of `system` as a plan and its columns.
    pub(crate) fn named_table(&self, t: &ast::TableName, alias: Option<String>) -> Result<(Plan, Source)> {
        let name = t.name.value.as_str();
        let database = t.database.as_ref().map(|d| d.value.as_str());
        if let Some(block) = external_table(self.env, t) {
            return Ok(self.rows_source(block, alias, Some(("".into(), name.into()))));
        }
        if database.is_none()
            && let Some(rows) = self.env.session.temporary(name)
        {
            if rows.schema.engine == Engine::View {
                return self.catalog_table(&rows.schema, alias);
            }
            let (plan, source) = self.memory_source(&rows, alias, Some(("".into(), name.into())))?;
            let is_join = rows.schema.engine == Engine::Join;
            return if is_join { self.rows_of_join(&rows.schema, plan, source) } else { Ok((plan, source)) };
        }
        let db = database.unwrap_or_else(|| self.database_of(&self.env.database, name));
        if let Some(schema) = self.table_to_read(db, name) {
            self.env.counters.uses(db, name);
            return self.catalog_table(&schema, alias);
        }
        if super::information_schema::is_standard(db) {
            return self.standard_table(db, name, alias)?.ok_or_else(|| unknown_table(self.env, db, name));
        }
        if db.eq_ignore_ascii_case("system")
            && let Some((plan, source)) = self.system_table(db, name, alias)?
        {
            self.env.counters.uses("system", name);
            return Ok((plan, super::virtuals::with_origin(source, "system", name)));
        }
        Err(unknown_table(self.env, db, name))
    }

    /// Rows in memory as a table.
    pub(crate) fn rows_source(
        &self,
        block: &crate::engine::Block,
        alias: Option<String>,
        name: Option<(Arc<str>, Arc<str>)>,
    ) -> (Plan, Source) {
        let mut columns = Vec::new();
        let mut cols = Vec::new();
        let mut arrays = Vec::new();
        for (n, ty, array) in &block.columns {
            let id = self.fresh();
            columns.push(SourceColumn {
                name: n.as_str().into(),
                ty: ty.clone(),
                target: Target::Column(id),
                asterisk: true,
            });
            cols.push(Col { id, ty: ty.clone() });
            arrays.push(Arc::clone(array));
        }
        let plan = Plan::Values { columns: cols, arrays, rows: block.rows, counted: Counted::Nothing };
        (plan, Source::new(alias, name, columns))
    }

    /// The same of rows that the query's text has: `values` and `format`.
    pub(super) fn written_source(&self, block: &Block, alias: Option<String>) -> Result<(Plan, Source)> {
        let limits = Limit::all(&self.settings())?;
        Ok(counted_as(self.rows_source(block, alias, None), Counted::Block(limits)))
    }

    fn system_table(&self, db: &str, name: &str, alias: Option<String>) -> Result<Option<(Plan, Source)>> {
        let full: Option<(Arc<str>, Arc<str>)> = Some((db.into(), name.into()));
        if db.eq_ignore_ascii_case("system") && name == "one" {
            let array = olly_types::value::array_of(&[olly_types::Value::UInt(0)], &Type::UInt8)?;
            let block = crate::engine::Block { columns: vec![("dummy".into(), Type::UInt8, array)], rows: 1 };
            return Ok(Some(self.rows_source(&block, alias, full)));
        }
        if db.eq_ignore_ascii_case("system") && (name == "numbers" || name == "numbers_mt") {
            return Ok(Some(self.numbers("number", Series::ALL, alias, full)));
        }
        if db.eq_ignore_ascii_case("system") && (name == "zeros" || name == "zeros_mt") {
            return Ok(Some(self.zeros(None, alias, full)));
        }
        if db.eq_ignore_ascii_case("system") && name == "primes" {
            return self.primes(&[], alias, full).map(Some);
        }
        let Some(header) = self.env.shared.system.schema(name) else { return Ok(None) };
        let (mut columns, mut naming, mut shown) = (Vec::new(), Vec::new(), Vec::new());
        for (column, ty) in header {
            let (id, ty) = (self.fresh(), self.env.context.stored_type(&ty));
            let asterisk = self.env.shared.system.alias(name, &column).is_none();
            naming.extend(part_of_name(name, &column).map(|part| (id, part)));
            columns.push(Col { id, ty: ty.clone() });
            shown.push(SourceColumn { name: column.into(), ty, target: Target::Column(id), asterisk });
        }
        let counts_parts = Arc::default();
        let table = Unmade { name: name.to_string(), columns, naming, settings: self.settings(), counts_parts };
        let mut source = Source::new(alias, full, shown);
        super::measured::mark(name, &mut source, &table.counts_parts);
        let plan = if table.naming.is_empty() { made(self.env, &table, &[])? } else { Plan::System(Rc::new(table)) };
        Ok(Some((plan, source)))
    }

    pub(crate) fn numbers(
        &self,
        column: &str,
        series: Series,
        alias: Option<String>,
        name: Option<(Arc<str>, Arc<str>)>,
    ) -> (Plan, Source) {
        let id = self.fresh();
        let column = SourceColumn { name: column.into(), ty: Type::UInt64, target: Target::Column(id), asterisk: true };
        (Plan::Numbers { id, series, settings: self.settings() }, Source::new(alias, name, vec![column]))
    }
}
