//! What would be without its answers if a table went: dictionaries that are made of it, and columns whose expressions look into it.

use super::dictionary::definition;
use crate::bind::view_query;
use crate::exec::QueryEnv;
use crate::sql::ast::{Expr, ExprKind, FunctionCall, Literal, TableExprKind};
use crate::sql::expression_of;
use crate::sql::rewrite::{each_expression, each_table, first_table, is_membership};
use crate::sql::walk::for_each_child;
use olly_types::catalog::SHARED_DATABASE;
use olly_types::schema::{Engine, TableRef, TableSchema};
use olly_types::{Code, Error, Result};

/// Refuses to take a table from those that need it, unless `check_table_dependencies` is off; with
/// `check_referential_table_dependencies` views count too.
///
/// # Errors
/// 630 with their names.
pub(super) fn none_of(env: &QueryEnv, table: &TableSchema) -> Result<()> {
    let referential = env.settings.bool_or("check_referential_table_dependencies", false)?;
    if !referential && !env.settings.bool_or("check_table_dependencies", true)? {
        return Ok(());
    }
    let all = env.shared.catalog.all_tables().into_iter();
    let depends = |t: &TableSchema| needs(t, table) || referential && names(t, table);
    let dependents: Vec<String> =
        all.filter(|t| t.id != table.id && depends(t)).map(|t| t.table_ref().to_string()).collect();
    if dependents.is_empty() {
        return Ok(());
    }
    let text = format!(
        "Cannot drop or rename {}, because some tables depend on it: {}",
        table.table_ref(),
        dependents.join(", ")
    );
    Err(Error::new(Code::HaveDependentObjects, text))
}

/// Refuses a table that looks into the one whose place it takes.
///
/// # Errors
/// 269
pub(super) fn not_its_own(table: &TableSchema) -> Result<()> {
    if !needs(table, table) {
        return Ok(());
    }
    let text = format!("Cannot replace {}, because it will lead to cyclic dependencies", table.table_ref());
    Err(Error::new(Code::InfiniteLoop, text))
}

/// Whether a view, or a table that stands for another, names the table.
fn names(dependent: &TableSchema, table: &TableSchema) -> bool {
    let (Some(view), name) = (&dependent.view, table.table_ref()) else { return false };
    // `needs` has told all of a dictionary.
    dependent.engine != Engine::Dictionary
        && (view.target.as_ref() == Some(&name) || read_by(&view.query).contains(&name))
}

fn needs(dependent: &TableSchema, table: &TableSchema) -> bool {
    !needed(dependent, std::iter::once(table)).is_empty()
}

/// Those of some tables that a dictionary is made of, that a table of engine Dictionary shows, or that a table's expressions look into.
pub fn needed<'t>(dependent: &TableSchema, among: impl Iterator<Item = &'t TableSchema>) -> Vec<&'t TableSchema> {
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
        }
        Engine::Dictionary | Engine::DictionaryTable => wanted = read_by(query),
        _ => {}
    }
    let looks_up = |text: &str| text.contains("dict") || text.contains("joinGet") || text.contains(" IN ");
    let defaults = dependent.columns.iter().filter_map(|c| c.default.as_deref());
    let texts = defaults.chain(dependent.constraints.iter().map(|c| c.expression.as_str()));
    for e in texts.filter(|text| looks_up(text)).filter_map(|text| expression_of(text).ok()) {
        reads(&e, &dependent.database, &mut wanted);
    }
    if wanted.is_empty() {
        return Vec::new();
    }
    among.filter(|t| wanted.iter().any(|w| t.name == w.name && t.database == w.database)).collect()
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
