//! CREATE TABLE … AS what is there: a table function, or another table with its rows.

use super::columns::{refuse, text_of};
use super::create::{create_table, plain};
use super::engine::{merge_arguments, storage};
use super::propose;
use crate::bind::table::find_table;
use crate::engine::execute::{Outcome, with_binder};
use crate::exec::QueryEnv;
use crate::sql::ast;
use olly_types::catalog::CatalogCommand;
use olly_types::schema::{ColumnDef, DefaultKind, Engine, TableSchema, ViewDef};
use olly_types::{Code, Error, Result, TableId, Type};
use std::rc::Rc;
use std::sync::Arc;

/// The table whose definition another gets.
fn copied_from(env: &QueryEnv, name: &ast::TableName) -> Result<Arc<TableSchema>> {
    let database = name.database.as_ref().map_or(&*env.database, |d| d.value.as_str());
    // Of a detached table ClickHouse still has the statement.
    let detached = || env.shared.catalog.detached(database).iter().any(|t| *t.name == *name.name.value);
    find_table(env, Some(database), &name.name.value).map_err(|e| match e.code {
        Code::UnknownTable if !detached() => Error { code: Code::CannotGetCreateTableQuery, ..e },
        _ => e,
    })
}

/// What `AS other` copies. Views and tables of `system` give their columns alone; where no engine is said, a materialized view gives
/// the table that was made for it.
pub(super) fn model(env: &QueryEnv, c: &ast::CreateTable, name: &ast::TableName) -> Result<Arc<TableSchema>> {
    let of_system = name.database.as_ref().map_or(&*env.database, |d| d.value.as_str()) == "system";
    let (table, wants_engine) = (&name.name.value, c.storage.engine.is_none() && !c.temporary);
    if let Some(columns) = env.shared.system.schema(table).filter(|_| of_system) {
        refuse(wants_engine, "a table AS one of database system without ENGINE")?;
        let column = |((name, ty), id): ((String, Type), u32)| {
            let default = env.shared.system.alias(table, &name).map(str::to_string);
            let default_kind = if default.is_some() { DefaultKind::Alias } else { DefaultKind::None };
            ColumnDef { default, default_kind, ..ColumnDef::plain(id, &name, ty) }
        };
        let columns = columns.into_iter().zip(1..).map(column).collect();
        return Ok(Arc::new(TableSchema { engine: Engine::Memory, ..TableSchema::plain(TableId(0), table, columns) }));
    }
    let other = copied_from(env, name)?;
    match &other.view {
        Some(view) if view.inner_engine.is_some() && wants_engine => crate::insert::target_of(env, &other),
        _ if matches!(other.engine, Engine::View | Engine::MaterializedView) && wants_engine => {
            let text = format!("Cannot CREATE a table AS {}, it is a View: name an ENGINE", other.table_ref());
            Err(Error::new(Code::IncorrectQuery, text))
        }
        _ => Ok(other),
    }
}

/// `AS other`: the statement that made the other table, with what this one says in its place.
pub(super) fn copied(env: &Arc<QueryEnv>, c: &ast::CreateTable, other: &TableSchema) -> Result<ast::CreateTable> {
    let own = super::text::create_statement(other)?;
    let mut c = ast::CreateTable { source: ast::CreateSource::None, ..c.clone() };
    let s = &mut c.storage;
    // A temporary table takes no engine over: it has that of `default_temporary_table_engine`.
    if s.engine.is_none() && !c.temporary {
        s.engine = own.storage.engine;
        let given = s.settings.clone();
        s.settings.extend(own.storage.settings.into_iter().filter(|own| !given.iter().any(|g| g.name == own.name)));
    }
    let merge_tree = storage(env, s.engine.as_ref(), c.temporary)?.engine.is_merge_tree();
    let mut elements = own.elements.unwrap_or_default();
    if !merge_tree {
        elements.indexes.clear();
        elements.projections.clear();
        elements.columns.iter_mut().for_each(|c| c.ttl = None);
    }
    c.elements = Some(elements);
    if merge_tree && other.engine.is_merge_tree() {
        if s.order_by.is_none() {
            (s.order_by, s.descending) = (own.storage.order_by, own.storage.descending);
        }
        s.primary_key = s.primary_key.take().or(own.storage.primary_key);
        s.partition_by = s.partition_by.take().or(own.storage.partition_by);
        s.sample_by = s.sample_by.take().or(own.storage.sample_by);
        if s.ttl.is_empty() {
            s.ttl = own.storage.ttl;
        }
    }
    Ok(c)
}

/// `AS numbers(10)`: the table is what the function gives whenever it is read.
pub(super) fn of_function(
    env: &Arc<QueryEnv>,
    c: &ast::CreateTable,
    f: &ast::FunctionCall,
    database: &str,
) -> Result<TableSchema> {
    let mut call = f.clone();
    if call.name == "merge" {
        if call.args.len() == 1 {
            call.args.insert(0, plain(ast::ExprKind::Literal(ast::Literal::String(Vec::new()))));
        }
        call.args = merge_arguments(env, &call.args);
    }
    let text = crate::sql::display::format_expr(&plain(ast::ExprKind::Function(Box::new(call))));
    let query = format!("{}{text}", super::text::OF_FUNCTION);
    let bound = with_binder(env, |b| b.query(&crate::bind::view_query(&query)?, &Rc::default()))?;
    let columns = bound.columns.iter().enumerate();
    let given: Vec<_> = columns.map(|(i, o)| ColumnDef::plain(i as u32 + 1, &o.name, o.ty.in_session_zone())).collect();
    let declared = with_binder(env, |b| b.declared_columns(f, &given))?;
    // The table is read as `*` of the function, and has no values that expire.
    let is_plain =
        |c: &ColumnDef| matches!(c.default_kind, DefaultKind::None | DefaultKind::Default) && c.ttl.is_none();
    let is_same = declared.iter().map(|c| (&c.name, &c.ty)).eq(given.iter().map(|c| (&c.name, &c.ty)));
    let columns = if is_same && declared.iter().all(is_plain) { declared } else { given };
    super::columns::check(&columns)?;
    let engine = match f.name.as_str() {
        "numbers" | "numbers_mt" | "generate_series" | "generateSeries" => Engine::SystemNumbers,
        "zeros" | "zeros_mt" => Engine::SystemZeros,
        "generateRandom" => Engine::GenerateRandom,
        "values" | "VALUES" | "SQLStandardValues" => Engine::Values,
        _ => Engine::Proxy,
    };
    Ok(TableSchema {
        uuid: super::uuids::new_uuid(env, c.uuid.as_deref())?,
        database: database.into(),
        engine,
        view: Some(Box::new(ViewDef { query, ..ViewDef::default() })),
        comment: text_of(&c.comment),
        ..TableSchema::plain(TableId(0), &c.name.name.value, columns)
    })
}

/// The table of a function with the columns that the statement lists, as that of SHOW CREATE does.
pub(super) fn in_own_columns(env: &Arc<QueryEnv>, c: &ast::CreateTable, table: TableSchema) -> Result<TableSchema> {
    let Some(e) = &c.elements else { return Ok(table) };
    if !e.indexes.is_empty() || !e.constraints.is_empty() || !e.projections.is_empty() {
        return Err(Error::new(Code::IncorrectQuery, "Indexes and constraints are not supported for table functions"));
    }
    let columns = super::columns::declared(env, &e.columns)?;
    super::columns::check(&columns)?;
    let is_given = |c: &ColumnDef| c.is_stored() && table.column_named(&c.name).is_some();
    refuse(!columns.iter().all(is_given), "a table AS a function with a column that this does not give")?;
    Ok(TableSchema { columns, ..table })
}

/// `ENGINE = GenerateRandom(…)`: the table function of the same name over these columns.
pub(super) fn random_table(
    env: &Arc<QueryEnv>,
    c: &ast::CreateTable,
    engine: &ast::Engine,
    columns: Vec<ColumnDef>,
    database: &str,
) -> Result<TableSchema> {
    let structure: Vec<String> = columns
        .iter()
        .map(|c| {
            let mut text = String::new();
            crate::sql::display::quote_ident(&mut text, &c.name);
            format!("{text} {}", c.ty)
        })
        .collect();
    let structure = ast::Literal::String(structure.join(", ").into_bytes());
    let own = engine.args.as_deref().unwrap_or_default();
    let args = std::iter::once(plain(ast::ExprKind::Literal(structure))).chain(own.iter().cloned()).collect();
    let (name, form) = ("generateRandom".into(), ast::CallForm::Call);
    let f = ast::FunctionCall { name, parameters: None, args, nulls: None, over: None, form, settings: Vec::new() };
    let arguments = own.iter().map(crate::sql::display::format_expr).collect::<Vec<_>>().join(", ");
    let table = of_function(env, c, &f, database)?;
    Ok(TableSchema { engine_arguments: Some(arguments), columns, ..table })
}

/// `CLONE AS other`: a table of the same definition with its rows.
pub(super) fn clone_table(env: &Arc<QueryEnv>, c: &ast::CreateTable, other: &ast::TableName) -> Result<Outcome> {
    let from = copied_from(env, other)?;
    if !from.engine.is_merge_tree() {
        let text = "Only support CLONE AS from tables of the MergeTree family.";
        return Err(Error::new(Code::SupportIsDisabled, text));
    }
    refuse(c.or_replace || c.replace, "CREATE OR REPLACE TABLE … CLONE AS")?;
    let database = c.name.database.as_ref().map_or_else(|| env.database.to_string(), |d| d.value.clone());
    if c.if_not_exists && env.shared.catalog.table(&database, &c.name.name.value).is_some() {
        return Ok(Outcome::Done);
    }
    let source = ast::CreateSource::Table { name: other.clone(), clone: false };
    create_table(env, &ast::CreateTable { source, if_not_exists: false, ..c.clone() })?;
    let made = find_table(env, Some(&database), &c.name.name.value)?;
    let all = ast::AlterCommand::AttachPartition { partition: ast::Partition::All, from: Some(other.clone()) };
    if let Err(e) = super::partition::command(env, &made, &all) {
        propose(env, CatalogCommand::Together(super::drop_commands(&made)))?;
        return Err(e);
    }
    Ok(Outcome::Done)
}
