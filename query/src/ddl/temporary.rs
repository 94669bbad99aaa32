//! A session's tables: their rows are in memory, and are written anew as each command of an ALTER leaves them.
//!
//! Invariant: a command's queries see the rows from before it, and a statement that fails leaves the table as it was.

use super::alter::{altered, of_rows, only_definition};
use super::columns::refuse;
use super::create::{definition, fill_table, unfinished_name};
use super::mutate::{takes_mutations, updates};
use crate::bind::changed::made_of;
use crate::engine::execute::Outcome;
use crate::exec::{QueryEnv, TableRows};
use crate::sql::ParseOptions;
use crate::sql::ast::{self, AlterCommand, ObjectKind, StatementKind};
use crate::sql::display::quoted_ident;
use crate::sql::rewrite::beside_columns;
use olly_types::batch::value_bytes;
use olly_types::schema::{ColumnDef, Engine, TableSchema};
use olly_types::text::quote;
use olly_types::{Code, ColumnId, Error, Result};
use std::sync::Arc;

fn existing(env: &QueryEnv, name: &str) -> Result<TableRows> {
    let gone = || Error::new(Code::UnknownTable, format!("Temporary table {name} doesn't exist"));
    env.session.temporary(name).ok_or_else(gone)
}

/// Whether a name means one of the session's tables.
pub(super) fn is_meant(env: &QueryEnv, name: &ast::TableName) -> bool {
    name.database.is_none() && env.session.temporary(&name.name.value).is_some()
}

/// Whether a statement changes only its session's tables, which `readonly` and `allow_ddl` do not guard; but under `readonly = 1` none is made.
pub(crate) fn is_of_session(env: &QueryEnv, kind: &StatementKind) -> Result<bool> {
    Ok(match kind {
        StatementKind::CreateTable(c) => c.temporary && env.settings.u64_or("readonly", 0)? != 1,
        StatementKind::CreateView(v) => v.temporary,
        StatementKind::Alter(a) => a.temporary && a.name.database.is_none() || is_meant(env, &a.name),
        StatementKind::Drop(d) if matches!(d.kind, ObjectKind::Table | ObjectKind::View) => {
            matches!(d.names.as_slice(), [name] if d.temporary || is_meant(env, name))
        }
        _ => false,
    })
}

/// What is under a name; fails where nothing temporary can be made.
pub(super) fn place(env: &QueryEnv, name: &ast::TableName) -> Result<Option<Arc<TableSchema>>> {
    if name.database.is_some() {
        let text = "Temporary objects (tables/views) cannot be inside a database. You should not specify a database for a temporary objects.";
        return Err(Error::new(Code::BadDatabaseForTemporaryTable, text));
    }
    Ok(env.session.temporary(&name.name.value).map(|rows| rows.schema))
}

pub(super) fn create(env: &Arc<QueryEnv>, c: &ast::CreateTable) -> Result<Outcome> {
    place(env, &c.name)?;
    let name = &c.name.name.value;
    match existing(env, name) {
        Ok(_) if c.if_not_exists => return Ok(Outcome::Done),
        Ok(_) if !c.or_replace && !c.replace => {
            return Err(Error::new(Code::TableAlreadyExists, format!("Temporary table {name} already exists")));
        }
        Err(e) if c.replace && !c.or_replace => return Err(e),
        _ => {}
    }
    let (schema, fill) = definition(env, c, "")?;
    refuse(schema.view.is_some(), &format!("a temporary {} table", schema.engine.name()))?;
    super::engine::check_idle_arguments(env, c, &schema)?;
    put(env, schema.clone(), schema, fill.map(|query| (ast::InsertColumns::All, query)))?;
    Ok(Outcome::Done)
}

/// Puts a table in the place of any that has its name, with the rows that a table like `taking` makes of a query's.
fn put(
    env: &Arc<QueryEnv>,
    table: TableSchema,
    taking: TableSchema,
    fill: Option<(ast::InsertColumns, ast::Query)>,
) -> Result<()> {
    let taking = TableSchema { name: unfinished_name(), ..taking };
    let unfinished = taking.table_ref();
    env.session.create_temporary(taking, &env.shared.sessions)?;
    if let Some((columns, query)) = fill
        && let Err(e) = fill_table(env, &unfinished, columns, query)
    {
        env.session.drop_temporary(&unfinished.name);
        return Err(e);
    }
    env.session.move_temporary(&unfinished.name, Arc::new(table));
    Ok(())
}

pub(super) fn alter(env: &Arc<QueryEnv>, name: &str, commands: &[AlterCommand]) -> Result<Outcome> {
    let before = existing(env, name)?;
    refuse(before.schema.engine == Engine::View, "ALTER of a temporary view")?;
    only_definition(env, &before.schema, commands)?;
    super::clear::spare_one(&before.schema, commands)?;
    let held = env.shared.budget.reserve(before.columns.iter().map(|(_, a)| value_bytes(a)).sum())?;
    let done = commands.chunk_by(|a, b| !of_rows(a) && !of_rows(b)).try_for_each(|some| {
        let table = &existing(env, name)?.schema;
        match some {
            [command] if of_rows(command) => change_rows(env, table, command),
            _ => define(env, table, &some.iter().collect::<Vec<_>>()),
        }
    });
    if done.is_err() {
        env.session.set_temporary(before, held);
    }
    done.map(|()| Outcome::Done)
}

fn change_rows(env: &Arc<QueryEnv>, table: &Arc<TableSchema>, command: &AlterCommand) -> Result<()> {
    let same = |c: &ColumnDef| Some(quoted_ident(&c.name));
    match command {
        AlterCommand::Delete { partition: None, filter } => {
            if table.engine != Engine::Join {
                takes_mutations(table)?;
            }
            let (filter, _) = written_out(table, filter, &[])?;
            // ClickHouse stores all columns of the rows that stay.
            let value = |c: &ColumnDef| same(c).filter(|_| !table.is_mark(c.id));
            remake(env, table, "", &value, &format!("({filter}) IS NULL OR NOT ({filter})"))
        }
        AlterCommand::Update { assignments, partition: None, filter } => {
            takes_mutations(table)?;
            let changes = updates(table, assignments)?;
            let (filter, values) = written_out(table, filter, &changes)?;
            let made = made_of(table, changes.iter().map(|(id, _)| *id));
            let is_marked_anew = |mark: &ColumnDef| {
                let mut changed = changes.iter().filter_map(|(id, _)| table.column(*id)).chain(made.iter().copied());
                changed.any(|c| c.since == Some(mark.id))
            };
            let value = |c: &ColumnDef| match changes.iter().zip(&values).find(|((id, _), _)| *id == c.id) {
                Some((_, e)) => {
                    let ty = quote(&c.ty.to_string());
                    Some(format!("if(__is_meant, CAST({e}, {ty}), {})", quoted_ident(&c.name)))
                }
                None => same(c).filter(|_| !made.iter().any(|own| own.id == c.id) && !is_marked_anew(c)),
            };
            show_marks(env, table);
            // Written out for each column, a subquery of the condition would be asked as often, and might find other rows each time.
            remake(env, table, &format!("WITH if({filter}, 1, 0) AS __is_meant "), &value, "1")
        }
        AlterCommand::MaterializeIndex { .. } | AlterCommand::MaterializeProjection { .. } => Ok(()),
        _ => Err(Error::unsupported("this ALTER of a temporary table")),
    }
}

/// The texts of a command's condition and values for a SELECT, where an alias would hide a column and `arrayJoin` make more rows.
fn written_out(
    table: &TableSchema,
    filter: &ast::Expr,
    changes: &[(ColumnId, &ast::Expr)],
) -> Result<(String, Vec<String>)> {
    let all = || std::iter::once(filter).chain(changes.iter().map(|(_, e)| *e));
    if all().any(holds_array_join) {
        return Err(crate::bind::changed::array_join_refused());
    }
    let mut texts = beside_columns(all(), &table.columns)?.into_iter();
    Ok((texts.next().unwrap_or_default(), texts.collect()))
}

/// Outside of its subqueries.
fn holds_array_join(e: &ast::Expr) -> bool {
    let mut found = crate::bind::joins_array(e);
    crate::sql::walk::for_each_child(e, &mut |part| found = found || holds_array_join(part));
    found
}

/// Commands that change the definition, all at once: values go through no type in between.
fn define(env: &Arc<QueryEnv>, table: &Arc<TableSchema>, commands: &[&AlterCommand]) -> Result<()> {
    show_marks(env, table);
    let mut next = altered(env, table, commands)?;
    if existing(env, &table.name)?.rows > 0 {
        refuse(
            commands.iter().any(|command| matches!(command, AlterCommand::ModifyTtl { .. })),
            "MODIFY TTL of a temporary table with rows",
        )?;
        if next.declared_stored().all(|c| carried(table, &next, c).is_none()) {
            return Err(super::alter_column::none_left());
        }
    }
    // From now on ClickHouse shows it, as in the statements that it stores.
    super::table_settings::note_granularity(&mut next);
    remake(env, &next, "", &|c: &ColumnDef| carried(table, &next, c), "1")
}

/// The expression of a column of `next`, or of its mark, over the rows of `table`. None where it gets its default.
fn carried(table: &TableSchema, next: &TableSchema, c: &ColumnDef) -> Option<String> {
    let before = |c: &ColumnDef| {
        table.column(c.id).or_else(|| table.column(c.former?)).filter(|old| !old.hidden && old.is_stored())
    };
    let mark_of = |old: &ColumnDef| table.column(old.since?).map(|mark| quoted_ident(&mark.name));
    if let Some(marked) = next.columns.iter().find(|own| own.since == Some(c.id)) {
        return before(marked).map_or_else(|| Some("0".to_string()), mark_of);
    }
    // Rows of a Memory table get neither the DEFAULT of a column that comes later, nor a value to convert.
    let is_blank = table.engine == Engine::Memory && crate::insert::nested_of(c).is_none();
    let ty = quote(&c.ty.to_string());
    let absent = format!("defaultValueOfTypeName({ty})");
    let Some(old) = before(c) else { return is_blank.then_some(absent) };
    // NULL is left to the INSERT, which puts the DEFAULT in its place.
    let is_converted = old.ty != c.ty && (c.ty.is_nullable() || !old.ty.is_nullable());
    Some(match mark_of(old).filter(|_| is_blank && is_converted) {
        Some(mark) => format!("if({mark}, CAST({}, {ty}), {absent})", quoted_ident(&old.name)),
        None => quoted_ident(&old.name),
    })
}

/// A Memory table with the marks that tell the rows from before a column as MATERIALIZED columns, which a query can name.
fn with_marks(table: &TableSchema) -> TableSchema {
    let is_shown = |mark: &ColumnDef| table.declared().any(|c| c.since == Some(mark.id));
    let mut shown = table.clone();
    for mark in shown.columns.iter_mut().filter(|c| table.engine == Engine::Memory && is_shown(c)) {
        mark.hidden = false;
    }
    shown
}

/// Lets queries read them until the table is made anew, or restored.
fn show_marks(env: &QueryEnv, table: &TableSchema) {
    env.session.move_temporary(&table.name, Arc::new(with_marks(table)));
}

/// Gives a table this definition, and the rows for which `kept` holds. `value`: a column's expression over the rows as they are; None
/// where it gets its default. `with`: what stands ahead of the SELECT of these.
fn remake(
    env: &Arc<QueryEnv>,
    next: &TableSchema,
    with: &str,
    value: &dyn Fn(&ColumnDef) -> Option<String>,
    kept: &str,
) -> Result<()> {
    let shown = with_marks(next);
    let given = shown.declared_stored().filter_map(|c| Some((ast::Ident::new(&*c.name), value(c)?)));
    let (columns, values): (Vec<_>, Vec<_>) = given.unzip();
    let query = format!("{with}SELECT {} FROM {} WHERE {kept}", values.join(", "), quoted_ident(&next.name));
    let query =
        (!columns.is_empty()).then(|| crate::bind::view_query_with(&query, ParseOptions::restated())).transpose()?;
    // Stored rows keep what was computed for them, and are not checked again.
    let taking = TableSchema { constraints: Vec::new(), ..crate::insert::with_computed(&shown) };
    put(
        &Arc::new(env.for_rows_anew()?),
        next.clone(),
        taking,
        query.map(|query| (ast::InsertColumns::List(columns), query)),
    )
}
