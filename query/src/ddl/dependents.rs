//! What would be without its answers if a table went: dictionaries that are made of it, and columns whose expressions look into it.
//! And if a column went: the materialized views that read it.

use super::dictionary::definition;
use super::view::takes;
use crate::bind::{query_of, view_query};
use crate::engine::execute::with_binder;
use crate::exec::{QueryEnv, TableRows};
use crate::insert::nested_of;
use crate::plan::{Bound, Plan};
use crate::sql::ast::{Expr, ExprKind, FunctionCall, Literal, TableExprKind};
use crate::sql::expression_of;
use crate::sql::rewrite::{columns_read, each_expression, each_table, first_table, is_membership, is_within};
use crate::sql::walk::for_each_child;
use arrow::array::ArrayRef;
use olly_types::catalog::{SHARED_DATABASE, is_shared_table};
use olly_types::error::tried;
use olly_types::schema::{ColumnDef, DefaultKind, Engine, TableRef, TableSchema};
use olly_types::value::array_of;
use olly_types::{Code, ColumnId, Error, Result, TableId, Value};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::sync::Arc;

/// Refuses to take tables from others that need them, unless `check_table_dependencies` is off; with
/// `check_referential_table_dependencies` views count too.
///
/// # Errors
/// 630 with their names.
pub(super) fn none_of(env: &QueryEnv, tables: &[Arc<TableSchema>]) -> Result<()> {
    let going: BTreeSet<TableId> = tables.iter().map(|t| t.id).collect();
    none_among(env, tables, |dependent| !going.contains(&dependent))
}

/// The same where they count for each other too.
pub(super) fn none_of_each(env: &QueryEnv, tables: &[Arc<TableSchema>]) -> Result<()> {
    none_among(env, tables, |_| true)
}

fn none_among(env: &QueryEnv, tables: &[Arc<TableSchema>], counts: impl Fn(TableId) -> bool) -> Result<()> {
    let referential = env.settings.bool_or("check_referential_table_dependencies", false)?;
    if !referential && !env.settings.bool_or("check_table_dependencies", true)? {
        return Ok(());
    }
    let mut needing: BTreeMap<TableRef, Vec<String>> = BTreeMap::new();
    for t in env.shared.catalog.all_tables().into_iter().filter(|t| counts(t.id)) {
        // To ClickHouse the table of `remote()` is one of another server.
        let is_remote = t.engine == Engine::Proxy && t.target().is_some();
        let (own, wanted) = (t.table_ref(), if referential && !is_remote { named_by(&t) } else { needed_by(&t) });
        for name in BTreeSet::from_iter(wanted).into_iter().filter(|name| *name != own) {
            needing.entry(name).or_default().push(own.to_string());
        }
    }
    for table in tables.iter().map(|t| t.table_ref()) {
        if let Some(dependents) = needing.get(&table) {
            let dependents = dependents.join(", ");
            let text = format!("Cannot drop or rename {table}, because some tables depend on it: {dependents}");
            return Err(Error::new(Code::HaveDependentObjects, text));
        }
    }
    Ok(())
}

/// A materialized view's query over no inserted rows of such a table, of which some `columns` are given.
fn over(env: &QueryEnv, view: &TableSchema, table: &TableSchema, columns: Vec<(ColumnId, ArrayRef)>) -> Result<Bound> {
    let query = query_of(view)?;
    let mut env = env.of_view(TableRows { schema: Arc::new(table.clone()), columns, rows: 0 });
    env.change_settings(query.settings())?;
    with_binder(&Arc::new(env), |b| b.query(&query, &Rc::default()))
}

/// Whether what it gives depends on a column, which it need not name: `cityHash64(*)`.
fn depends_on(env: &QueryEnv, view: &TableSchema, table: &TableSchema, column: &ColumnDef) -> Result<bool> {
    let values = array_of(&[Value::default_of(&column.ty)], &column.ty)?.slice(0, 0);
    let mut bound = over(env, view, table, vec![(column.id, Arc::clone(&values))])?;
    // ARRAY JOIN of a whole Nested takes its arrays along unasked.
    if nested_of(column).is_some() && joins_arrays(&bound.plan) {
        return Ok(false);
    }
    Ok(bound.plan.depends_on(&values, bound.columns.iter().map(|c| c.id).collect()))
}

fn joins_arrays(plan: &Plan) -> bool {
    matches!(plan, Plan::ArrayJoin { .. }) || plan.inputs().any(joins_arrays)
}

/// The columns that a materialized view's query gives over inserted rows of such a table. An error where it has no meaning.
fn binds(env: &QueryEnv, view: &TableSchema, table: &TableSchema) -> Result<Vec<ColumnDef>> {
    let bound = over(env, view, table, Vec::new())?;
    Ok(bound.columns.iter().zip(1..).map(|(c, id)| ColumnDef::plain(id, &c.name, c.ty.clone())).collect())
}

/// The columns of its table that it fills then. An error also where that cannot take them.
fn fills(env: &QueryEnv, view: &TableSchema, table: &TableSchema) -> Result<BTreeSet<Arc<str>>> {
    let mut given = binds(env, view, table)?;
    if let Some(target) = view.target().and_then(|to| env.shared.catalog.table(&to.database, &to.name)) {
        given.retain(|c| target.column_named(&c.name).is_some_and(ColumnDef::insertable));
        takes(env, &target, &given)?;
    }
    Ok(given.into_iter().map(|c| c.name).collect())
}

/// The first materialized view of a table that would fail under its `next` definition, or leave a column unfilled.
pub(super) fn broken_view(env: &QueryEnv, table: &TableSchema, next: &TableSchema) -> Result<Option<TableRef>> {
    for view in env.shared.catalog.views_of(&table.database, &table.name) {
        let Some(before) = tried(fills(env, &view, table))? else { continue };
        if tried(fills(env, &view, next))?.is_none_or(|after| !after.is_superset(&before)) {
            return Ok(Some(view.table_ref()));
        }
    }
    Ok(None)
}

/// 524 for a column that a materialized view reads of the rows that are inserted, by its name or by `*`: its table would get defaults.
/// The view's own error where it names the column and has no meaning now.
pub(super) fn unread_by_views(env: &QueryEnv, table: &TableSchema, next: &TableSchema, column: &str) -> Result<()> {
    // One that gets that name in the same ALTER is another column.
    let is_new = |c: &ColumnDef| *c.name == *column && table.column(c.id).is_none_or(|old| old.name != c.name);
    let mut next = next.clone();
    next.columns = next.columns.iter().filter(|c| !is_new(c)).cloned().collect();
    // For a view that names it, it stays as one that cannot be read: its name would come to mean the column of a joined table. Not the
    // array of a Nested, which ARRAY JOIN of the whole takes along unasked.
    let mut barred = next.clone();
    let dropped = table.column_named(column);
    barred.columns.extend(dropped.filter(|c| nested_of(c).is_none()).map(|c| ColumnDef {
        default_kind: DefaultKind::Alias,
        default: Some("`a dropped column`".to_string()),
        ..ColumnDef::plain(c.id.0, &c.name, c.ty.clone())
    }));
    // Other commands of the ALTER may break a view, as in ClickHouse.
    let only_dropped = || {
        let columns = table.columns.iter().filter(|c| dropped.is_none_or(|gone| gone.id != c.id)).cloned().collect();
        TableSchema { columns, ..table.clone() }
    };
    for v in env.shared.catalog.views_of(&table.database, &table.name) {
        let mut is_named = false;
        each_expression(&mut query_of(&v)?, &mut |e| {
            is_named |=
                matches!(e.kind, ExprKind::Identifier(_)) && columns_read(e).iter().any(|own| is_within(own, column));
        });
        let before = match binds(env, &v, table) {
            Ok(before) => before,
            Err(e) if e.is_cut_short() => return Err(e),
            // It is broken now, and would miss the column once it is mended.
            Err(e) if is_named => {
                let message = format!("{}: in materialized view {}, which names {column}", e.message, v.table_ref());
                return Err(Error { message, ..e });
            }
            Err(_) => continue,
        };
        let has_it = |given: &[ColumnDef]| given.iter().any(|c| *c.name == *column);
        let misses = match binds(env, &v, if is_named { &barred } else { &next }) {
            Ok(after) => has_it(&before) && !has_it(&after),
            Err(e) if e.is_cut_short() => return Err(e),
            Err(e) => e.code == Code::UnknownIdentifier || tried(binds(env, &v, &only_dropped()))?.is_none(),
        };
        if misses || dropped.map_or(Ok(false), |c| depends_on(env, &v, table, c))? {
            let text =
                format!("Trying to ALTER DROP column {column} which is referenced by materialized view ['{}']", v.name);
            return Err(Error::new(Code::AlterOfColumnIsForbidden, text));
        }
    }
    Ok(())
}

/// 524 for a definition of a table that OTLP fills, if it leaves a [`broken_view`]. Those of other tables may be broken by RENAME and
/// MODIFY, as in ClickHouse: there who inserts is told, and here all telemetry would be refused.
pub(super) fn keeps_views_of_otlp(env: &QueryEnv, table: &TableSchema, next: &TableSchema) -> Result<()> {
    let is_filled = env.shared.facts.check_alter.is_some() && is_shared_table(&table.database, &table.name);
    if !is_filled || table.columns == next.columns {
        return Ok(());
    }
    // Names mean what they do for OTLP, whichever database the session has.
    let Some(view) = broken_view(&env.in_database(&table.database), table, next)? else { return Ok(()) };
    let text = format!(
        "OTLP fills {}, and its materialized view {view} needs the columns as they are. Add a column, give the view a query that reads it (MODIFY QUERY), and then drop the former",
        table.table_ref()
    );
    Err(Error::new(Code::AlterOfColumnIsForbidden, text))
}

/// Refuses what reads or looks into itself through others: none of them could be read, or dropped. Where it `replaces` a table it may
/// not name that itself either, which would go with its rows.
///
/// # Errors
/// 269
pub(super) fn not_its_own(env: &QueryEnv, table: &TableSchema, replaces: bool) -> Result<()> {
    let (own, mut named) = (table.table_ref(), named_by(table));
    named.retain(|name| replaces || *name != own);
    no_cycle(named, &own, &|name| env.shared.catalog.table(&name.database, &name.name))
}

/// Refuses a table `own` where what it names leads back to it; `under`: the table that a name would mean.
///
/// # Errors
/// 269
pub(super) fn no_cycle(
    named: Vec<TableRef>,
    own: &TableRef,
    under: &dyn Fn(&TableRef) -> Option<Arc<TableSchema>>,
) -> Result<()> {
    let (mut open, mut seen) = (named, BTreeSet::new());
    while let Some(name) = open.pop() {
        if name == *own {
            let text = format!("Cannot add dependencies for '{own}', because it will lead to cyclic dependencies");
            return Err(Error::new(Code::InfiniteLoop, text));
        }
        if let Some(other) = under(&name)
            && seen.insert(other.id)
        {
            open.extend(named_by(&other));
        }
    }
    Ok(())
}

/// What a table needs, and what a view, or a table that stands for another, names.
pub(super) fn named_by(dependent: &TableSchema) -> Vec<TableRef> {
    let mut found = needed_by(dependent);
    // That is all of a dictionary.
    if let Some(view) = dependent.view.as_ref().filter(|_| dependent.engine != Engine::Dictionary) {
        found.extend(view.target.clone());
        found.extend(read_by(&view.query));
    }
    found
}

/// [`not_its_own`] for a table whose expressions come to look into something else: neither could be dropped any more.
pub(super) fn needs_nothing_of_its_own(env: &QueryEnv, before: &TableSchema, next: &TableSchema) -> Result<()> {
    let had = needed_by(before);
    if needed_by(next).iter().all(|name| had.contains(name)) { Ok(()) } else { not_its_own(env, next, true) }
}

/// Those of some tables that a dictionary is made of, that a table of engine Dictionary shows, or that a table's expressions look into.
pub fn needed<'t>(dependent: &TableSchema, among: impl Iterator<Item = &'t TableSchema>) -> Vec<&'t TableSchema> {
    let wanted = needed_by(dependent);
    if wanted.is_empty() {
        return Vec::new();
    }
    among.filter(|t| wanted.iter().any(|w| t.name == w.name && t.database == w.database)).collect()
}

/// Their names, also of those that are not there.
fn needed_by(dependent: &TableSchema) -> Vec<TableRef> {
    let query = dependent.view.as_ref().map_or("", |v| v.query.as_str());
    let of_table =
        || definition(dependent).is_ok_and(|d| d.source.iter().any(|s| s.args.iter().any(|(n, _)| n == "TABLE")));
    let mut wanted = Vec::new();
    match dependent.engine {
        // What its WHERE reads does not count.
        Engine::Dictionary if of_table() => {
            if let Some(table) = view_query(query).ok().as_ref().and_then(first_table) {
                let database = table.database.as_ref().map_or(&*dependent.database, |d| d.value.as_str());
                wanted.push(named(database, &table.name.value));
            }
            let attributes = definition(dependent).into_iter().flat_map(|d| d.attributes);
            attributes.filter_map(|a| a.expression).for_each(|e| reads(&e, &dependent.database, &mut wanted));
        }
        Engine::Dictionary | Engine::DictionaryTable => wanted = read_by(query),
        _ => {}
    }
    let looks_up =
        |text: &str| ["dict", "joinGet", " IN ", "in(", "In(", "IN(", "iN("].iter().any(|word| text.contains(word));
    // Of the default that a column had in an earlier type only what NULL became is still computed.
    let present = dependent.columns.iter().filter(|c| !dependent.is_former(c.id));
    let for_null = |c| super::older_rows::in_place_of_null(dependent, c).map(|(_, text)| text);
    let defaults = present.flat_map(|c| c.default.as_deref().into_iter().chain(for_null(c)));
    let texts = defaults.chain(dependent.constraints.iter().map(|c| c.expression.as_str()));
    let of_ttls =
        super::ttl::all(dependent).into_iter().filter(|text| looks_up(text)).flat_map(super::ttl::expressions);
    for e in texts.filter(|text| looks_up(text)).filter_map(|text| expression_of(text).ok()).chain(of_ttls) {
        reads(&e, &dependent.database, &mut wanted);
    }
    wanted.extend(dependent.projections.iter().filter(|p| looks_up(&p.query)).flat_map(|p| read_by(&p.query)));
    wanted
}

fn named(database: &str, name: &str) -> TableRef {
    TableRef { database: database.into(), name: name.into() }
}

/// What a kept query reads or looks into. As in ClickHouse the tables of `merge` and `remote` do not count.
fn read_by(text: &str) -> Vec<TableRef> {
    let Ok(mut query) = view_query(text) else { return Vec::new() };
    let mut found = Vec::new();
    each_table(&mut query, &mut |table| match table {
        // One without a database is a name that WITH gives.
        TableExprKind::Table(t) => found.extend(t.database.as_ref().map(|d| named(&d.value, &t.name.value))),
        TableExprKind::Function(call) => found.extend(looked_into(call, SHARED_DATABASE)),
        TableExprKind::Subquery(_) => {}
    });
    each_expression(&mut query, &mut |e| {
        if let ExprKind::Function(call) = &e.kind {
            found.extend(looked_into(call, SHARED_DATABASE));
        }
    });
    found
}

/// Adds what the calls of an expression look into.
fn reads(e: &Expr, database: &str, found: &mut Vec<TableRef>) {
    if let ExprKind::Function(call) = &e.kind {
        found.extend(looked_into(call, database));
    }
    for_each_child(e, &mut |child| reads(child, database, found));
}

/// What `dictGet`, `dictionary`, `joinGet`, IN or one of their like names; `database`: that of a dictionary which is named without.
fn looked_into(call: &FunctionCall, database: &str) -> Option<TableRef> {
    if is_membership(&call.name) {
        let ExprKind::Identifier(parts) = &call.args.get(1)?.kind else { return None };
        let [database, name] = parts.as_slice() else { return None };
        return Some(named(&database.value, &name.value));
    }
    let usual = match call.name.as_str() {
        name if name.starts_with("dict") => database,
        // ClickHouse takes a table for joins to be of the server's own database, unless another is named.
        name if name.starts_with("joinGet") => SHARED_DATABASE,
        _ => return None,
    };
    let text = match &call.args.first()?.kind {
        ExprKind::Literal(Literal::String(name)) => String::from_utf8_lossy(name).into_owned(),
        ExprKind::Identifier(parts) => parts.iter().map(|p| p.value.as_str()).collect::<Vec<_>>().join("."),
        _ => return None,
    };
    let (database, name) = text.split_once('.').unwrap_or((usual, text.as_str()));
    Some(named(database, name))
}
