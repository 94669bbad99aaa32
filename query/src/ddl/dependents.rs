//! What would be without its answers if a table went: dictionaries that are made of it, and columns whose expressions look into it.

use super::dictionary::definition;
use crate::bind::view_query;
use crate::exec::QueryEnv;
use crate::sql::ast::{Expr, ExprKind, Literal};
use crate::sql::display::write_ident;
use crate::sql::expression_of;
use crate::sql::rewrite::first_table;
use crate::sql::walk::for_each_child;
use olly_types::catalog::SHARED_DATABASE;
use olly_types::schema::{Engine, TableSchema};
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

/// Whether a view, or a table that stands for another, names the table. Kept queries name each with its database.
fn names(dependent: &TableSchema, table: &TableSchema) -> bool {
    let Some(view) = &dependent.view else { return false };
    let is_target = view.target.as_ref().is_some_and(|t| t.name == table.name && t.database == table.database);
    let is_letter = |c: char| c.is_alphanumeric() || c == '_';
    // `system.tables` asks this of every table: most are told apart before their name is written.
    if is_target || !view.query.contains(table.name.split(|c| !is_letter(c)).next().unwrap_or_default()) {
        return is_target;
    }
    let mut name = String::new();
    write_ident(&mut name, &table.database);
    name.push('.');
    write_ident(&mut name, &table.name);
    let is_whole = |(at, _): (usize, &str)| {
        let (before, behind) = (view.query.get(..at), view.query.get(at + name.len()..));
        !before.is_some_and(|t| t.ends_with(is_letter)) && !behind.is_some_and(|t| t.starts_with(is_letter))
    };
    view.query.match_indices(&name).any(is_whole)
}

fn needs(dependent: &TableSchema, table: &TableSchema) -> bool {
    !needed(dependent, std::iter::once(table)).is_empty()
}

/// Those of some tables that a dictionary is made of, that a table of engine Dictionary shows, or that a table's expressions look into.
pub fn needed<'t>(dependent: &TableSchema, among: impl Iterator<Item = &'t TableSchema>) -> Vec<&'t TableSchema> {
    let mut wanted: Vec<(String, String)> = Vec::new();
    let mut want = |database: Option<&str>, name: &str| {
        wanted.push((database.unwrap_or(&dependent.database).to_string(), name.to_string()));
    };
    let of_table =
        || definition(dependent).is_ok_and(|d| d.source.iter().any(|s| s.args.iter().any(|(n, _)| n == "TABLE")));
    match dependent.engine {
        // What its WHERE reads does not count.
        Engine::Dictionary if of_table() => {
            let query = dependent.view.as_ref().and_then(|v| view_query(&v.query).ok());
            if let Some(table) = query.as_ref().and_then(first_table) {
                want(table.database.as_ref().map(|d| d.value.as_str()), &table.name.value);
            }
        }
        Engine::Dictionary | Engine::DictionaryTable => return among.filter(|t| names(dependent, t)).collect(),
        _ => {}
    }
    let looks_up = |text: &str| text.contains("dict") || text.contains("joinGet") || text.contains(" IN ");
    let defaults = dependent.columns.iter().filter_map(|c| c.default.as_deref());
    let texts = defaults.chain(dependent.constraints.iter().map(|c| c.expression.as_str()));
    for e in texts.filter(|text| looks_up(text)).filter_map(|text| expression_of(text).ok()) {
        reads(&e, &mut |name| match name.split_once('.') {
            Some((database, name)) => want(Some(database), name),
            None => want(None, name),
        });
    }
    if wanted.is_empty() {
        return Vec::new();
    }
    among.filter(|t| wanted.iter().any(|(database, name)| *t.database == **database && *t.name == **name)).collect()
}

/// Tells the names that `dictGet`, `joinGet`, IN and their like look into.
fn reads(e: &Expr, told: &mut dyn FnMut(&str)) {
    if let ExprKind::Function(call) = &e.kind
        && (call.name.starts_with("dict") || call.name.starts_with("joinGet"))
    {
        let name = match call.args.first().map(|a| &a.kind) {
            Some(ExprKind::Literal(Literal::String(name))) => Some(String::from_utf8_lossy(name).into_owned()),
            Some(ExprKind::Identifier(parts)) => {
                Some(parts.iter().map(|p| p.value.as_str()).collect::<Vec<_>>().join("."))
            }
            _ => None,
        };
        match name {
            Some(name) if call.name.starts_with("dict") || name.contains('.') => told(&name),
            // ClickHouse takes a table for joins to be of the server's own database, unless another is named.
            Some(name) => told(&format!("{SHARED_DATABASE}.{name}")),
            None => {}
        }
    }
    if let ExprKind::Function(call) = &e.kind
        && crate::sql::rewrite::is_membership(&call.name)
        && let Some(ExprKind::Identifier(parts)) = call.args.get(1).map(|a| &a.kind)
        && let [database, name] = parts.as_slice()
    {
        told(&format!("{}.{}", database.value, name.value));
    }
    for_each_child(e, &mut |child| reads(child, told));
}
