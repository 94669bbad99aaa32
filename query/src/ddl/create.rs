//! CREATE TABLE to a schema.

use super::columns::{self, refuse, text_of};
use super::create_as::{clone_rows, cloned, copied, in_own_columns, model, of_function};
use super::drop::{in_place_of, replaceable};
use super::engine::storage;
use super::index::index;
use super::keys::{key_columns, parts};
use super::table_settings::settings;
use super::ttl::ttl;
use super::turns::{self, Seen, Subject};
use super::uuids::new_uuid;
use super::{is_system, propose};
use crate::bind::table::{find_table, unknown_table};
use crate::engine::execute::{Outcome, with_binder};
use crate::exec::QueryEnv;
use crate::sql::display::{format_expr, format_sorting_key};
use crate::sql::name::column_name;
use crate::sql::rewrite::columns_read;
use crate::sql::{ast, expression_of};
use olly_types::catalog::{CatalogCommand, is_shared_table, name_is_taken};
use olly_types::port::{CatalogView, Proposer};
use olly_types::schema::{ColumnDef, ConstraintDef, DefaultKind, Engine, TableRef, TableSchema, ViewDef};
use olly_types::{Code, ColumnId, Error, Result, TableId, Type};
use std::sync::Arc;
use std::sync::atomic::Ordering;

/// Tables that are being filled before they take their name begin with it; a crash may leave one behind.
const UNFINISHED: &str = "_tmp_replace_";

/// A name for such a table.
pub(super) fn unfinished_name() -> Arc<str> {
    format!("{UNFINISHED}{}", uuid::Uuid::new_v4().simple()).into()
}

pub(crate) fn is_unfinished(name: &str) -> bool {
    name.strip_prefix(UNFINISHED).is_some_and(|id| uuid::Uuid::try_parse(id).is_ok())
}

/// Drops the tables that a crash kept from being filled; for the start, before anybody may be filling one.
pub async fn drop_unfinished(proposer: &dyn Proposer, catalog: &dyn CatalogView) -> Result<()> {
    for table in catalog.all_tables().into_iter().filter(|t| is_unfinished(&t.name)) {
        proposer.ddl(CatalogCommand::Together(super::drop::drop_commands(&table))).await?;
    }
    Ok(())
}

/// Gives such a table its name where it was filled, and drops it where not. `replace`: in the place of what has the name by now.
pub(super) fn finish(
    env: &Arc<QueryEnv>,
    unfinished: &TableSchema,
    wanted: TableRef,
    replace: bool,
    filled: Result<()>,
) -> Result<Outcome> {
    let named = filled.and_then(|()| {
        let moves = vec![(unfinished.table_ref(), wanted.clone())];
        let rename = CatalogCommand::RenameTables { moves, exchange: false };
        in_place_of(env, turns::wait(env, Subject::Names)?, replace.then_some(wanted), vec![rename])
    });
    if named.is_err() {
        // Its database may have another name by now.
        let found = env.shared.catalog.all_tables().into_iter().find(|t| t.name == unfinished.name);
        let steps = super::drop::drop_commands(found.as_deref().unwrap_or(unfinished));
        // Also for a query that was cancelled, which may propose nothing.
        let dropped = env.shared.proposer.ddl(CatalogCommand::Together(steps));
        super::unload_dropped(env, &env.shared.runtime.block_on(dropped)?);
        // The rows went with it, unless they were given to a table that was there before.
        if unfinished.view.as_ref().is_none_or(|v| v.inner_engine.is_some()) {
            env.counters.stored_rows.store(0, Ordering::Relaxed);
        }
    }
    named
}

/// `ATTACH TABLE t`: of a table that was detached.
fn attach(env: &Arc<QueryEnv>, c: &ast::CreateTable) -> Result<Outcome> {
    let short = c.elements.is_none() && matches!(c.source, ast::CreateSource::None) && c.storage.engine.is_none();
    refuse(!short || c.temporary || c.uuid.is_some(), "ATTACH TABLE with a definition")?;
    let database = c.name.database.as_ref().map_or_else(|| Arc::clone(&env.database), |d| d.value.as_str().into());
    let name: Arc<str> = c.name.name.value.as_str().into();
    if c.if_not_exists && env.shared.catalog.table(&database, &name).is_some() {
        return Ok(Outcome::Done);
    }
    let table = TableRef { database, name };
    propose(env, CatalogCommand::DetachTable { table, back: true }).map_err(|e| match e.code {
        Code::UnknownTable => Error { code: Code::CannotGetCreateTableQuery, ..e },
        _ => e,
    })?;
    Ok(Outcome::Done)
}

pub fn create_table(env: &Arc<QueryEnv>, c: &ast::CreateTable) -> Result<Outcome> {
    if c.attach {
        return attach(env, c);
    }
    if !c.if_not_exists && !c.or_replace && !c.replace && env.settings.bool_or("create_if_not_exists", false)? {
        return create_table(env, &ast::CreateTable { if_not_exists: true, ..c.clone() });
    }
    let original = cloned(env, c)?;
    let settled = super::old_syntax::with_clauses(env, c)?;
    let c = settled.as_ref();
    if c.temporary {
        return super::temporary::create(env, c);
    }
    let database = c.name.database.as_ref().map_or_else(|| env.database.to_string(), |d| d.value.clone());
    let name = &c.name.name.value;
    let present = place(env, &database, name)?;
    let replace = c.or_replace || c.replace;
    match &present {
        Some(_) if c.if_not_exists => return Ok(Outcome::Done),
        Some(_) if !replace => return Err(name_is_taken(&database, name, false)),
        None if c.if_not_exists && env.shared.catalog.is_detached(&database, name) => return Ok(Outcome::Done),
        None if c.replace => {
            return Err(Error::new(Code::UnknownTable, format!("Table `{database}`.`{name}` doesn't exist")));
        }
        _ => {}
    }
    let seen = Seen::now(env);
    let (schema, fill) = definition(env, c, &database)?;
    super::engine::check_idle_arguments(env, c, &schema)?;
    let path = super::replica::place_of(&schema).map(|(path, _)| Subject::ReplicaPath(path));
    let _of_path = path.map(|path| turns::wait(env, path)).transpose()?;
    let turn = seen.turn(env, &schema, |env| definition(env, c, &database))?;
    super::dependents::not_its_own(env, &schema, present.is_some())?;
    let schema = super::replica::joined(env, schema)?;
    let created =
        |schema: TableSchema, if_not_exists| CatalogCommand::CreateTable { table: Box::new(schema), if_not_exists };
    if fill.is_none() && original.is_none() {
        return in_place_of(env, turn, present.map(|t| t.table_ref()), vec![created(schema, c.if_not_exists)]);
    }
    replaceable(env, present.as_deref())?;
    not_detached(env, &database, name)?;
    // Readers see the table with all of its rows, or none of it.
    let wanted = schema.table_ref();
    let unfinished = TableSchema { name: unfinished_name(), ..schema };
    in_place_of(env, turn, None, vec![created(unfinished.clone(), false)])?;
    let filled = match fill {
        Some(query) => fill_table(env, &unfinished.table_ref(), ast::InsertColumns::All, query),
        None => original.map_or(Ok(()), |other| clone_rows(env, &unfinished, other)),
    };
    finish(env, &unfinished, wanted, replace, filled)
}

/// What is under a name; fails where nothing can be made.
pub(super) fn place(env: &Arc<QueryEnv>, database: &str, name: &str) -> Result<Option<Arc<TableSchema>>> {
    if is_system(database) {
        return Err(Error::new(Code::TableIsReadOnly, "Tables cannot be created in database system"));
    }
    if env.shared.catalog.database(database).is_none() {
        return Err(unknown_table(env, database, name));
    }
    Ok(env.shared.catalog.table(database, name))
}

/// 57 where a detached table has a name, for a statement that stores rows before it takes the name.
pub(super) fn not_detached(env: &QueryEnv, database: &str, name: &str) -> Result<()> {
    if env.shared.catalog.is_detached(database, name) { Err(name_is_taken(database, name, true)) } else { Ok(()) }
}

/// Inserts a query's rows.
pub(super) fn fill_table(
    env: &Arc<QueryEnv>,
    table: &TableRef,
    columns: ast::InsertColumns,
    query: ast::Query,
) -> Result<()> {
    let database = (!table.database.is_empty()).then(|| ast::Ident::new(&*table.database));
    let insert = ast::Insert {
        target: ast::InsertTarget::Table(ast::TableName { database, name: ast::Ident::new(&*table.name) }),
        columns,
        partition_by: None,
        settings: Vec::new(),
        source: ast::InsertSource::Query(query),
        through: None,
    };
    crate::insert::statement(env, &insert, b"", false).map(|_| ())
}

/// The schema that a CREATE TABLE describes, and the query that fills it.
pub(super) fn definition(
    env: &Arc<QueryEnv>,
    c: &ast::CreateTable,
    database: &str,
) -> Result<(TableSchema, Option<ast::Query>)> {
    let (schema, fill) = described(env, c, database)?;
    // A copy may have what its model has.
    let before = match &c.source {
        ast::CreateSource::Table { name, .. } => Some(model(env, c, name)?).filter(|t| t.engine.is_merge_tree()),
        _ => None,
    };
    super::readers::names_differ(&schema, before.as_deref())?;
    Ok((schema, fill))
}

/// Refuses a table that is new under its name to have a column MATERIALIZED that OTLP gives, as an ALTER is refused to make it so.
pub(super) fn computes_nothing_of_otlp(env: &QueryEnv, table: &TableSchema) -> Result<()> {
    let is_filled = is_shared_table(&table.database, &table.name);
    let Some(check) = env.shared.facts.check_alter.filter(|_| is_filled) else { return Ok(()) };
    let mut given = table.clone();
    for column in given.columns.iter_mut().filter(|c| !c.hidden && c.default_kind == DefaultKind::Materialized) {
        column.default_kind = DefaultKind::Default;
    }
    check(&given, table)
}

/// The same, also of the statement that a copy stands for.
fn described(env: &Arc<QueryEnv>, c: &ast::CreateTable, database: &str) -> Result<(TableSchema, Option<ast::Query>)> {
    // The statement's own keeps the tables that its query has found, for filling the new one.
    let (statement, env) = (env, &env.for_definition());
    if let (Some(engine), Some(elements)) = (&c.storage.engine, &c.elements)
        && engine.name == "GenerateRandom"
    {
        return super::create_as::random_table(env, c, engine, columns::declared(env, &elements.columns)?, database)
            .map(|t| (t, None));
    }
    let mut fill = None;
    let no_columns = || Error::new(Code::IncorrectQuery, "Cannot create table without column list");
    let mut columns = match (&c.elements, &c.source) {
        (Some(e), ast::CreateSource::None) => columns::declared(env, &e.columns)?,
        (None, ast::CreateSource::None) if c.storage.engine.as_ref().is_some_and(|e| e.name == "Dictionary") => {
            return Err(no_columns());
        }
        (None, ast::CreateSource::None) => match storage(env, c.storage.engine.as_ref(), c.temporary)?.view {
            Some(ViewDef { target: None, query, .. }) => super::create_as::columns_of_engine(env, &query)?,
            Some(view) => {
                let target = view.target.ok_or_else(|| Error::new(Code::LogicalError, "a table of nothing"))?;
                let other = find_table(env, Some(&target.database), &target.name)?;
                let mut own = copied(env, c, &other)?;
                // They stay that table's, which checks the rows when they come to it.
                own.elements.iter_mut().for_each(|e| e.constraints.clear());
                return described(&Arc::new(env.for_copied_columns()?), &own, database);
            }
            None => return Err(no_columns()),
        },
        (None, ast::CreateSource::Table { name, .. }) => {
            let missing = |e: Error| Error { code: if c.temporary { Code::UnknownTable } else { e.code }, ..e };
            let other = model(env, c, name).map_err(missing)?;
            if other.engine.is_function() && c.storage.engine.is_none() {
                let (name, uuid) = (c.name.name.value.as_str().into(), new_uuid(env, c.uuid.as_deref())?);
                let comment = if c.comment.is_some() { text_of(&c.comment) } else { other.comment.clone() };
                let mut copy = TableSchema { name, uuid, comment, database: database.into(), ..(*other).clone() };
                copy.view.iter_mut().for_each(|view| view.idle_elements.clear());
                return Ok((copy, None));
            }
            let copying = Arc::new(env.for_copied_columns()?);
            let (mut schema, fill) = described(&copying, &copied(env, c, &other)?, database)?;
            if c.storage.engine.is_some() && !schema.projections.is_empty() {
                super::guards::new_projection(&schema)?;
            }
            for c in &mut schema.columns {
                c.role = other.column_or_key_named(&c.name).filter(|o| o.ty == c.ty).and_then(|o| o.role);
            }
            if c.comment.is_none() {
                schema.comment.clone_from(&other.comment);
            }
            return Ok((schema, fill));
        }
        (elements, ast::CreateSource::Query { query, empty }) => {
            let bound = with_binder(statement, |b| b.described(query))?;
            if !empty {
                fill = Some(query.clone());
            }
            match elements {
                Some(e) => columns::declared(env, &e.columns)?,
                None => {
                    let columns = bound.columns.iter().enumerate();
                    columns.map(|(i, o)| ColumnDef::plain(i as u32 + 1, &o.name, o.ty.in_session_zone())).collect()
                }
            }
        }
        (_, ast::CreateSource::Function(f)) => {
            refuse(c.temporary, "a temporary table of a table function")?;
            return in_own_columns(env, c, of_function(env, c, f, database)?).map(|schema| (schema, None));
        }
        (_, ast::CreateSource::Table { .. }) => {
            return Err(Error::unsupported("CREATE TABLE AS another table, with a column list"));
        }
    };
    columns::check(&columns)?;
    columns.iter().try_for_each(|c| columns::suspicious(env, &c.ty))?;
    if !env.is_copying_definition {
        columns.iter().try_for_each(|c| columns::declarable(&c.ty))?;
    }
    let made_by = storage(env, c.storage.engine.as_ref(), c.temporary)?;
    if c.temporary && made_by.engine.is_replicated() {
        let text = "Temporary tables cannot be created with Replicated, Shared or KeeperMap table engines";
        return Err(Error::new(Code::IncorrectQuery, text));
    }
    let elements = c.elements.as_ref();
    let mut schema = TableSchema {
        uuid: new_uuid(env, c.uuid.as_deref())?,
        database: database.into(),
        engine: made_by.engine,
        engine_arguments: made_by.arguments,
        view: made_by.view.map(Box::new),
        comment: text_of(&c.comment),
        constraints: elements.iter().flat_map(|e| &e.constraints).map(|own| constraint(env, own)).collect(),
        ..TableSchema::plain(TableId(0), &c.name.name.value, Vec::new())
    };
    if made_by.engine.is_merge_tree() {
        let shared = is_shared_table(database, &schema.name);
        let folds = made_by.engine.folding().is_some();
        refuse(folds && shared, &format!("engine {} of a table that OTLP fills", made_by.engine.name()))?;
        refuse(folds && c.temporary, &format!("engine {} of a temporary table", made_by.engine.name()))?;
        if folds || made_by.engine.is_replicated() {
            super::fold::key_is_not_forgotten(c)?;
        }
        columns::check_reserved(&columns)?;
        super::statistics::check(&columns)?;
        merge_tree(env, c, &mut schema, &mut columns)?;
        super::fold::complete(&mut schema, &made_by.own, &mut columns)?;
    } else {
        let name = made_by.engine.name();
        let s = &c.storage;
        let keys = [&s.order_by, &s.primary_key, &s.partition_by, &s.sample_by].iter().any(|k| k.is_some());
        let unfit = |what: &str| Err(Error::new(Code::BadArguments, format!("Engine {name} doesn't support {what}")));
        if keys || elements.is_some_and(|e| e.primary_key.is_some() || e.columns.iter().any(|c| c.primary_key)) {
            return unfit("PARTITION_BY, PRIMARY_KEY, ORDER_BY or SAMPLE_BY clauses");
        }
        if !s.ttl.is_empty() {
            return unfit("TTL clause");
        }
        if elements.is_some_and(|e| !e.indexes.is_empty() || !e.projections.is_empty()) {
            return unfit("skipping indices or projections");
        }
        if made_by.engine == Engine::Join {
            super::engine::join_keys(&made_by.own, &columns)?;
        }
        schema.settings = super::engine::own_settings(&schema, &s.settings)?;
    }
    super::table_settings::note_written(&mut schema.written_settings, &schema.settings, &c.storage.settings);
    // Rows that OTLP brings lack the columns that only this table has: they have their defaults.
    if is_shared_table(database, &schema.name) {
        for i in 0..columns.len() {
            let given = |c: &&mut ColumnDef| !c.hidden && c.default.is_some() && c.is_stored();
            let next = next_id(&columns);
            if let Some(column) = columns.get_mut(i).filter(given) {
                column.since = Some(next);
                let name = Arc::clone(&column.name);
                columns.push(since_mark(next, &name));
            }
        }
    }
    schema.columns = columns;
    computes_nothing_of_otlp(env, &schema)?;
    super::fold::check_subcolumns(&schema)?;
    crate::insert::settle_routing(env, &mut schema);
    if !env.is_copying_definition {
        super::table_settings::check_granule_bytes(&schema)?;
        super::readers::ttls_read_stored(&schema)?;
    }
    columns::check_ttl(&schema)?;
    super::ttl::never_null(env, &schema)?;
    super::ttl::settle_groupings(env, &mut schema)?;
    super::ttl::check_sets(env, &schema, &c.storage.ttl)?;
    for p in elements.iter().flat_map(|e| &e.projections) {
        super::projection::add(env, &mut schema, p)?;
    }
    // Every expression must bind over the table as it will be.
    crate::insert::Completer::new(env, Arc::new(schema.clone()))?;
    if let Some(e) = elements {
        let given = e.columns.iter().flat_map(columns::given_to);
        columns::check_calls(env, &schema, given.chain(e.constraints.iter().map(|c| &c.expr)))?;
    }
    Ok((schema, fill))
}

/// The smallest column id above all others.
pub(super) fn next_id(columns: &[ColumnDef]) -> ColumnId {
    ColumnId(columns.iter().map(|c| c.id.0).max().unwrap_or(0) + 1)
}

/// The hidden column that tells rows that were written since a column came from those before.
pub(super) fn since_mark(id: ColumnId, column: &str) -> ColumnDef {
    ColumnDef {
        default_kind: DefaultKind::Materialized,
        default: Some("1".to_string()),
        hidden: true,
        ..ColumnDef::plain(id.0, &format!("since column {} {column}", id.0), Type::UInt8)
    }
}

/// Keys, indexes, TTL and settings.
fn merge_tree(
    env: &Arc<QueryEnv>,
    c: &ast::CreateTable,
    schema: &mut TableSchema,
    columns: &mut Vec<ColumnDef>,
) -> Result<()> {
    let elements = c.elements.as_ref();
    schema.settings = settings(&c.storage.settings)?;
    let lenient = schema.is_on("allow_suspicious_indices").then(|| env.with_suspicious_indices().map(Arc::new));
    let lenient = lenient.transpose()?;
    let env = lenient.as_ref().unwrap_or(env);
    let nullable = schema.is_on("allow_nullable_key");
    let marked = elements.and_then(ast::TableElements::marked_key);
    let listed = elements.and_then(|e| e.primary_key.as_ref());
    let mut given = [c.storage.primary_key.as_ref(), listed, marked.as_ref()].into_iter().flatten();
    let primary = given.next();
    if given.next().is_some() {
        return Err(Error::new(Code::BadArguments, "PRIMARY KEY is given more than once"));
    }
    let has_key = c.storage.order_by.is_some() || primary.is_some();
    if !has_key && !env.settings.bool_or("create_table_empty_primary_key_by_default", true)? {
        let text = "You must provide an ORDER BY or PRIMARY KEY expression in the table definition, or ORDER BY ()";
        return Err(Error::new(Code::BadArguments, text));
    }
    let none = ast::Expr::bare(ast::ExprKind::Function(Box::new(ast::FunctionCall::new("tuple", Vec::new()))));
    let order = c.storage.order_by.as_ref().or(primary).unwrap_or(&none);
    for key in primary.into_iter().chain(&c.storage.sample_by) {
        reads(key, columns)?;
    }
    if let Some(p) = primary {
        is_prefix(p, order)?;
    }
    super::keys::once(env, order)?;
    schema.sort_key = key_columns(env, order, "Sorting key", nullable, columns)?;
    let mut sorted = std::collections::BTreeSet::new();
    schema.sort_key.retain(|id| sorted.insert(*id));
    schema.descending = c.storage.descending.places.iter().filter_map(|i| schema.sort_key.get(*i).copied()).collect();
    schema.routing.clone_from(&schema.sort_key);
    if let Some(e) = &c.storage.partition_by {
        schema.partition_key = key_columns(env, e, "Partition key", nullable, columns)?;
        schema.partition_key_text = format_expr(e);
        let float =
            |id: &ColumnId| columns.iter().any(|c| c.id == *id && matches!(c.ty.base(), Type::Float32 | Type::Float64));
        if schema.partition_key.iter().any(float) && !schema.is_on("allow_floating_point_partition_key") {
            let text = format!("Floating point partition key is not supported: {}", format_expr(e));
            return Err(Error::new(Code::BadArguments, text));
        }
    }
    if let Some(e) = &c.storage.sample_by {
        samples(env, schema, e, primary.unwrap_or(order), columns)?;
    }
    schema.sampling_key_text = c.storage.sample_by.as_ref().map(format_expr).unwrap_or_default();
    (schema.ttl, schema.ttl_text) = ttl(env, &c.storage.ttl, columns)?;
    schema.sort_key_text = key_text(order);
    schema.primary_key_text = primary.map_or_else(|| key_text(order), key_text);
    schema.order_by_clause = format_sorting_key(order, &c.storage.descending);
    schema.primary_key_clause = primary.map(format_expr).unwrap_or_default();
    for i in elements.iter().flat_map(|e| &e.indexes) {
        let index = index(env, i, columns, &schema.indexes)?;
        if schema.indexes.iter().any(|o| o.name == index.name) {
            let text =
                format!("Duplicated index name {} is not allowed. Please use a different index name.", index.name);
            return Err(Error::new(Code::IllegalIndex, text));
        }
        schema.indexes.push(index);
    }
    schema.event_time = event_time(columns, schema);
    if super::table_settings::is_on(schema, "enable_block_number_column") && schema.engine.folding().is_none() {
        let id = next_id(columns);
        columns.push(ColumnDef { hidden: true, ..ColumnDef::plain(id.0, "block and offset", Type::UInt64) });
        schema.numbered = Some(id);
    }
    Ok(())
}

/// A sampling key is a part of the primary key, and an unsigned number, unless the table's settings say otherwise.
pub(super) fn samples(
    env: &Arc<QueryEnv>,
    t: &TableSchema,
    e: &ast::Expr,
    primary: &ast::Expr,
    columns: &[ColumnDef],
) -> Result<()> {
    let anywhere = t.is_on("compatibility_allow_sampling_expression_not_in_primary_key");
    if !anywhere && !parts(primary).iter().any(|p| column_name(p) == column_name(e)) {
        return Err(Error::new(Code::BadArguments, "Sampling expression must be present in the primary key"));
    }
    let ty = crate::bind::Binder::new(env, None).standalone(e, &crate::bind::visible(columns))?.ty;
    let any_type = matches!(t.setting("check_sample_column_is_correct"), Some("0" | "false"));
    if !any_type && !matches!(ty, Type::UInt8 | Type::UInt16 | Type::UInt32 | Type::UInt64) {
        let text =
            format!("Invalid sampling column type in storage parameters: {ty}. Must be one unsigned integer type");
        return Err(Error::new(Code::IllegalTypeOfColumnForFilter, text));
    }
    Ok(())
}

/// A key may read columns that there are.
pub(super) fn reads(key: &ast::Expr, columns: &[ColumnDef]) -> Result<()> {
    for name in columns_read(key) {
        let part = |c: &ColumnDef| name.strip_prefix(&*c.name).is_some_and(|rest| rest.starts_with('.'));
        if !columns.iter().any(|c| *c.name == *name || part(c)) {
            let text = format!("Missing columns: '{name}' while processing: '{}'", format_expr(key));
            return Err(Error::new(Code::UnknownIdentifier, text));
        }
    }
    Ok(())
}

/// A primary key must be the beginning of the sorting key.
pub(super) fn is_prefix(primary: &ast::Expr, order: &ast::Expr) -> Result<()> {
    let order: Vec<String> = parts(order).iter().map(|e| column_name(e)).collect();
    for (i, part) in parts(primary).iter().enumerate() {
        let (wanted, found) = (column_name(part), order.get(i).map_or("nothing", String::as_str));
        if wanted != found {
            let text = format!(
                "Primary key must be a prefix of the sorting key, but the column in the position {i} is {found}, not {wanted}"
            );
            return Err(Error::new(Code::BadArguments, text));
        }
    }
    Ok(())
}

pub(super) fn constraint(env: &QueryEnv, c: &ast::ConstraintDef) -> ConstraintDef {
    ConstraintDef { name: c.name.value.clone(), expression: columns::kept_text(env, &c.expr), assume: c.assume }
}

/// A key's text as `system.tables` shows it: the parts without the tuple's parentheses.
pub(super) fn key_text(e: &ast::Expr) -> String {
    parts(e).iter().map(|p| format_expr(p)).collect::<Vec<_>>().join(", ")
}

/// The columns of a table function's structure: `a UInt8, b String`.
///
/// # Errors
/// 62 for what cannot stand in the parentheses of CREATE TABLE, and as those of the types.
pub fn structure(env: &Arc<QueryEnv>, text: &str) -> Result<Vec<(String, Type)>> {
    let columns = columns_of(env, text)?.into_iter().map(|c| match c.default {
        Some(_) => Err(Error::unsupported("a default in the structure of a table function")),
        None => Ok((c.name.to_string(), c.ty)),
    });
    columns.collect()
}

/// The same of a table function whose rows have all columns, so that no default is asked for.
pub fn structure_of_rows(env: &Arc<QueryEnv>, text: &str) -> Result<Vec<(String, Type)>> {
    Ok(structure_with_defaults(env, text)?.into_iter().map(|c| (c.name.to_string(), c.ty)).collect())
}

/// The same with the defaults, of a table function whose data may leave values out.
pub(crate) fn structure_with_defaults(env: &Arc<QueryEnv>, text: &str) -> Result<Vec<ColumnDef>> {
    let columns = columns_of(env, text)?.into_iter().map(|c| match c.default_kind {
        DefaultKind::None | DefaultKind::Default => Ok(c),
        kind => Err(Error::unsupported(format!("{} in the structure of a table function", kind.keyword()))),
    });
    columns.collect()
}

pub(crate) fn columns_of(env: &Arc<QueryEnv>, text: &str) -> Result<Vec<ColumnDef>> {
    let text = format!("CREATE TABLE t ({text})");
    let parsed = crate::sql::parse_statement(text.as_bytes(), Default::default())?;
    let elements = match parsed.kind {
        ast::StatementKind::CreateTable(table) if table.source == ast::CreateSource::None => table.elements,
        _ => None,
    };
    match elements {
        Some(elements) => columns::declared(env, &elements.columns),
        None => Err(Error::new(Code::SyntaxError, "The structure of a table function is no list of columns")),
    }
}

/// The time of a table: the TTL's column, else the first time that partition or sort key read.
pub(super) fn event_time(columns: &[ColumnDef], schema: &TableSchema) -> Option<ColumnId> {
    let (partition, sort) = (&schema.partition_key, &schema.sort_key);
    let time = |id: &ColumnId| columns.iter().find(|c| c.id == *id && !c.hidden && c.ty.is_temporal()).map(|c| c.id);
    let inside = |id: &ColumnId| {
        let text = columns.iter().find(|c| c.id == *id && c.hidden)?.default.as_deref()?;
        let read = crate::sql::rewrite::columns_read(&expression_of(text).ok()?);
        read.iter()
            .find_map(|w| columns.iter().find(|c| *c.name == **w && !c.hidden && c.ty.is_temporal()).map(|c| c.id))
    };
    schema
        .ttl
        .as_ref()
        .map(|t| t.column)
        .or_else(|| partition.iter().find_map(time))
        .or_else(|| partition.iter().find_map(inside))
        .or_else(|| sort.iter().find_map(time))
        .or_else(|| sort.iter().find_map(inside))
}
