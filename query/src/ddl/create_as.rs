//! CREATE TABLE … AS what is there: a table function, or another table with its rows.

use super::columns::{refuse, text_of};
use super::engine::{merge_arguments, settled, storage};
use crate::bind::table::{find_table, system_schema};
use crate::bind::{TABLE_FUNCTIONS, view_query_with};
use crate::engine::execute::with_binder;
use crate::exec::QueryEnv;
use crate::sql::rewrite::{each_part, is_current_database, map_set_operators, qualify_part};
use crate::sql::{ParseOptions, ast};
use olly_types::error::tried;
use olly_types::schema::{ColumnDef, Engine, TableSchema, ViewDef};
use olly_types::{Code, Error, Result, TableId};
use std::rc::Rc;
use std::sync::Arc;

/// The table whose definition another gets.
fn copied_from(env: &QueryEnv, name: &ast::TableName) -> Result<Arc<TableSchema>> {
    let database = name.database.as_ref().map_or(&*env.database, |d| d.value.as_str());
    // Of a detached table ClickHouse still has the statement.
    let detached = || env.shared.catalog.is_detached(database, &name.name.value);
    find_table(env, Some(database), &name.name.value).map_err(|e| match e.code {
        Code::UnknownTable if !detached() => Error { code: Code::CannotGetCreateTableQuery, ..e },
        _ => e,
    })
}

/// What `AS other` copies. Views and tables of `system` give their columns alone; where no engine is said, a materialized view gives
/// the table that was made for it, and its own comment.
pub(super) fn model(env: &QueryEnv, c: &ast::CreateTable, name: &ast::TableName) -> Result<Arc<TableSchema>> {
    let of_system = name.database.as_ref().map_or(&*env.database, |d| d.value.as_str()) == "system";
    let (table, wants_engine) = (&name.name.value, c.storage.engine.is_none() && !c.temporary);
    if of_system && let Some(own) = system_schema(env, table) {
        refuse(wants_engine, "a table AS one of database system without ENGINE")?;
        return Ok(own);
    }
    let other = copied_from(env, name)?;
    match &other.view {
        Some(view) if view.inner_engine.is_some() && wants_engine => {
            let inner = crate::insert::target_of(env, &other)?;
            Ok(Arc::new(TableSchema { comment: other.comment.clone(), ..(*inner).clone() }))
        }
        _ if matches!(other.engine, Engine::View | Engine::MaterializedView | Engine::Dictionary) && wants_engine => {
            let what = if other.engine == Engine::Dictionary { "Dictionary" } else { "View" };
            let text = format!("Cannot CREATE a table AS {}, it is a {what}: name an ENGINE", other.table_ref());
            Err(Error::new(Code::IncorrectQuery, text))
        }
        _ => Ok(other),
    }
}

/// `AS other`: the statement that made the other table, with what this one says in its place.
pub(super) fn copied(env: &Arc<QueryEnv>, c: &ast::CreateTable, other: &TableSchema) -> Result<ast::CreateTable> {
    if other.columns.is_empty() {
        let text = format!("Empty list of columns passed: those of {} depend on its parameters", other.table_ref());
        return Err(Error::new(Code::EmptyListOfColumnsPassed, text));
    }
    let own = super::text::create_statement(other)?;
    let mut c = ast::CreateTable { source: ast::CreateSource::None, ..c.clone() };
    let s = &mut c.storage;
    // Beside an engine of its own it gets the keys, but not the TTL.
    let keeps_ttl = s.engine.is_none() && s.ttl.is_empty();
    // Nor an empty key, by which that engine may fold all rows into one.
    let keeps_engine = s.engine.is_none();
    let is_given = |key: &ast::Expr| keeps_engine || !super::keys::parts(key).is_empty();
    // A temporary table takes no engine over: it has that of `default_temporary_table_engine`.
    if s.engine.is_none() && !c.temporary {
        s.engine = own.storage.engine;
        let given = s.settings.clone();
        s.settings.extend(own.storage.settings.into_iter().filter(|own| !given.iter().any(|g| g.name == own.name)));
    }
    let is_random = s.engine.as_ref().is_some_and(|e| e.name == "GenerateRandom");
    let merge_tree = !is_random && storage(env, s.engine.as_ref(), c.temporary)?.engine.is_merge_tree();
    let mut elements = own.elements.unwrap_or_default();
    if !merge_tree {
        elements.indexes.clear();
        elements.projections.clear();
        elements.columns.iter_mut().for_each(|c| c.ttl = None);
    }
    c.elements = Some(elements);
    if merge_tree && other.engine.is_merge_tree() {
        if s.order_by.is_none() {
            (s.order_by, s.descending) = (own.storage.order_by.filter(is_given), own.storage.descending);
        }
        s.primary_key = s.primary_key.take().or(own.storage.primary_key.filter(is_given));
        s.partition_by = s.partition_by.take().or(own.storage.partition_by);
        s.sample_by = s.sample_by.take().or(own.storage.sample_by);
        if keeps_ttl {
            s.ttl = own.storage.ttl;
        }
    }
    Ok(c)
}

/// The columns of a table function: those of `*`, and all as they were declared. `query` reads all of it.
fn described(env: &Arc<QueryEnv>, f: &ast::FunctionCall, query: &str) -> Result<(Vec<ColumnDef>, Vec<ColumnDef>)> {
    let query = view_query_with(query, ParseOptions { earlier: false, ..ParseOptions::stored() })?;
    let bound = with_binder(env, |b| b.query(&query, &Rc::default()))?;
    let columns = bound.columns.iter().zip(1..);
    let given: Vec<_> = columns.map(|(o, id)| ColumnDef::plain(id, &o.name, o.ty.in_session_zone())).collect();
    let declared = with_binder(env, |b| b.declared_columns(f, &given))?;
    Ok((given, declared))
}

/// The columns of a table that reads this query of a table function: as they were declared, where the query gives these.
fn columns_of_call(env: &Arc<QueryEnv>, f: &ast::FunctionCall, query: &str) -> Result<Vec<ColumnDef>> {
    let (given, declared) = described(env, f, query)?;
    let shown = declared.iter().filter(|c| c.in_asterisk());
    let is_same = shown.map(|c| (&c.name, &c.ty)).eq(given.iter().map(|c| (&c.name, &c.ty)));
    Ok(if is_same { declared } else { given })
}

/// The columns of a table that lists none and whose engine stands for this query of a table function (Merge). Of what
/// it finds ClickHouse keeps names, types and defaults.
pub(super) fn columns_of_engine(env: &Arc<QueryEnv>, query: &str) -> Result<Vec<ColumnDef>> {
    let call = crate::sql::expression_of(query.strip_prefix(super::text::OF_FUNCTION).unwrap_or(query))?;
    let ast::ExprKind::Function(f) = &call.kind else {
        return Err(Error::new(Code::LogicalError, "a table of nothing"));
    };
    let kept = |c: ColumnDef| ColumnDef {
        default_kind: c.default_kind,
        default: Some(super::default_text(&c)).filter(|text| !text.is_empty()),
        ..ColumnDef::plain(c.id.0, &c.name, c.ty)
    };
    Ok(described(env, f, query)?.1.into_iter().map(kept).collect())
}

/// The arguments of `remote` and `cluster` with their table and its database by name, so that they mean the same to every reader.
fn remote_arguments(env: &Arc<QueryEnv>, args: &[ast::Expr]) -> Vec<ast::Expr> {
    let is_table = |f: &ast::FunctionCall| TABLE_FUNCTIONS.iter().any(|name| name.eq_ignore_ascii_case(&f.name));
    if args.get(1).is_some_and(|e| matches!(&e.kind, ast::ExprKind::Function(f) if is_table(f))) {
        return args.to_vec();
    }
    let mut args = settled(env, args, 2);
    let is_last = args.len() == 2;
    let Some(ast::ExprKind::Literal(ast::Literal::String(first))) = args.get_mut(1).map(|e| &mut e.kind) else {
        return args;
    };
    if first.contains(&b'.') {
        return args;
    }
    if is_last {
        *first = [env.database.as_bytes(), b".".as_slice(), first.as_slice()].concat();
    } else if first.is_empty() {
        first.extend_from_slice(env.database.as_bytes());
    }
    settled(env, &args, 3)
}

/// Writes down the databases that a table function means, so that it reads the same for every reader.
fn settle_call(env: &Arc<QueryEnv>, call: &mut ast::FunctionCall) {
    match call.name.as_str() {
        "merge" => {
            if call.args.len() == 1 {
                call.args.insert(0, ast::Expr::bare(ast::ExprKind::Literal(ast::Literal::String(Vec::new()))));
            }
            call.args = merge_arguments(env, &call.args);
        }
        "loop" if call.args.len() == 2 => call.args = settled(env, &call.args, 2),
        // A name behind IN stays: it may be a column's.
        "view" => call.args.iter_mut().for_each(|query| qualify_part(query, &env.database, &|_| false)),
        name if name.eq_ignore_ascii_case("format") => call.args = settled(env, &call.args, call.args.len()),
        name if REMOTE.contains(&name) => call.args = remote_arguments(env, &call.args),
        _ => {}
    }
    // Inside of a nested function only `currentDatabase()` is written down. As in ClickHouse, the rest goes by the reader.
    for arg in &mut call.args {
        if let ast::ExprKind::Function(inner) = &mut arg.kind
            && inner.args.first().is_some_and(is_current_database)
            && matches!(inner.name.as_str(), "merge" | "loop")
        {
            settle_call(env, inner);
        }
    }
}

/// The table functions that ClickHouse makes a Distributed table of.
const REMOTE: [&str; 3] = ["remote", "cluster", "clusterAllReplicas"];

/// Whether a table is `AS` one of them.
pub(super) fn is_remote(table: &TableSchema) -> bool {
    let view = table.view.as_ref().filter(|_| table.engine == Engine::Proxy);
    let call = view.and_then(|view| view.query.strip_prefix(super::text::OF_FUNCTION)?.split_once('('));
    call.is_some_and(|(name, _)| REMOTE.contains(&name))
}

/// `AS numbers(10)`: the table is what the function gives whenever it is read.
pub(super) fn of_function(
    env: &Arc<QueryEnv>,
    c: &ast::CreateTable,
    f: &ast::FunctionCall,
    database: &str,
) -> Result<TableSchema> {
    let (mut call, mut target) = (f.clone(), None);
    settle_call(env, &mut call);
    if REMOTE.contains(&call.name.as_str()) {
        // It takes rows where INSERT INTO FUNCTION does.
        let written = tried(with_binder(env, |b| b.written_by(&call)))?;
        let table = written.and_then(|t| env.shared.catalog.table(&t.database?.value, &t.name.value));
        target = table.map(|t| t.table_ref());
    }
    let mut call = ast::Expr::bare(ast::ExprKind::Function(Box::new(call)));
    // Set operators mean the same to every reader.
    each_part(&mut call, &mut |e| {
        if let ast::ExprKind::Subquery(q) = &mut e.kind {
            map_set_operators(q, &|op| crate::bind::with_mode(op, &env.settings));
        }
    });
    let text = crate::sql::display::format_expr(&call);
    let query = format!("{}{text}", super::text::OF_FUNCTION);
    let columns = columns_of_call(env, f, &query)?;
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
        view: Some(Box::new(ViewDef { query, target, edition: Some(ViewDef::EDITION), ..ViewDef::default() })),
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
    // What `*` does not show is read where it is MATERIALIZED here too.
    let is_given = |c: &ColumnDef| {
        let is_read = |own: &ColumnDef| own.in_asterisk() || own.default_kind == c.default_kind;
        !c.is_stored() || table.column_named(&c.name).is_some_and(is_read)
    };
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
    let structure: Vec<String> =
        columns.iter().map(|c| format!("{} {}", crate::sql::display::quoted_ident(&c.name), c.ty)).collect();
    let structure = ast::Literal::String(structure.join(", ").into_bytes());
    let own = engine.args.as_deref().unwrap_or_default();
    let args = std::iter::once(ast::Expr::bare(ast::ExprKind::Literal(structure))).chain(own.iter().cloned()).collect();
    let f = ast::FunctionCall::new("generateRandom", args);
    let arguments = own.iter().map(crate::sql::display::format_expr).collect::<Vec<_>>().join(", ");
    let mut table = of_function(env, c, &f, database)?;
    // It takes no rows, so its constraints are for SHOW CREATE alone.
    if let (Some(view), Some(listed)) = (&mut table.view, &c.elements) {
        let shown = ast::TableElements { constraints: listed.constraints.clone(), ..ast::TableElements::default() };
        view.idle_elements = super::text::idle_elements(&[], &shown)?;
    }
    Ok(TableSchema { engine_arguments: Some(arguments), columns, ..table })
}

/// The table whose rows the statement copies by `CLONE AS other`.
pub(super) fn cloned<'c>(env: &QueryEnv, c: &'c ast::CreateTable) -> Result<Option<&'c ast::TableName>> {
    let ast::CreateSource::Table { name, clone: true } = &c.source else { return Ok(None) };
    refuse(c.temporary, "a temporary table CLONE AS another")?;
    let other = copied_from(env, name)?;
    if !other.engine.is_merge_tree() {
        let text = "Only support CLONE AS from tables of the MergeTree family.";
        return Err(Error::new(Code::SupportIsDisabled, text));
    }
    // An engine of its own gets no empty key (see [`copied`]), and no other one fits the rows.
    let has_engine = c.storage.engine.as_ref().is_some_and(|e| e.name.ends_with("MergeTree"));
    if has_engine && c.storage.order_by.is_none() && other.sort_key.is_empty() {
        let text =
            "Tables have different ordering: beside an engine, a clone of a table without a key needs ORDER BY ()";
        return Err(Error::new(Code::BadArguments, text));
    }
    Ok(Some(name))
}

/// Gives those rows to the table that was just made.
pub(super) fn clone_rows(env: &Arc<QueryEnv>, table: &TableSchema, other: &ast::TableName) -> Result<()> {
    if !table.engine.is_merge_tree() {
        let text = "Only support CLONE AS with tables of the MergeTree family.";
        return Err(Error::new(Code::SupportIsDisabled, text));
    }
    let made = find_table(env, Some(&*table.database), &table.name)?;
    let all = ast::AlterCommand::AttachPartition { partition: ast::Partition::All, from: Some(other.clone()) };
    super::partition::command(env, &made, &all)
}
