//! `INSERT INTO t SELECT * FROM file(…)`: data without a structure of its own goes to the table's columns by their names.

use super::Completer;
use crate::bind::Binder;
use crate::engine::{Block, ExternalTable, Given};
use crate::exec::QueryEnv;
use crate::sql::ast::{self, ExprKind, Literal, TableExprKind};
use crate::sql::display::{format_expr, quote_ident};
use olly_types::schema::{ColumnDef, DefaultKind, TableSchema};
use olly_types::{Result, TableId, Type};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Changes a query that gives the columns of `file`, `format` or `generateRandom` as they are; `columns`: those of `table` that it fills.
pub(super) fn give(
    binder: &Binder<'_>,
    query: &mut ast::Query,
    table: &TableSchema,
    columns: &[(String, Type)],
) -> Result<()> {
    let select = match query {
        ast::Query::Select(select) => select,
        ast::Query::Set(chain) => {
            let mut all = std::iter::once(&mut chain.first).chain(chain.rest.iter_mut().map(|(_, q)| q));
            return all.try_for_each(|q| give(binder, q, table, columns));
        }
    };
    let takes_all = matches!(select.projection.as_slice(), [only] if matches!(&only.kind, ExprKind::Asterisk(all) if all.transformers.is_empty()));
    let Some(from) = select.from.as_mut().filter(|from| from.rest.is_empty()) else { return Ok(()) };
    match &mut from.first.kind {
        TableExprKind::Subquery(q) if takes_all => give(binder, q, table, columns)?,
        // Its values are of the types that it has by itself.
        TableExprKind::Function(f) if takes_all && f.name.eq_ignore_ascii_case("format") && f.args.len() <= 2 => {
            let own = binder.names_in(f)?;
            if own.len() == columns.len() && columns.iter().all(|(name, _)| own.contains(name)) {
                let column = |(name, _): &(String, Type)| {
                    ast::Expr::bare(ExprKind::Identifier(vec![ast::Ident::new(name.as_str())]))
                };
                select.projection = columns.iter().map(column).collect();
            }
        }
        TableExprKind::Function(f) if f.name == "file" && !f.args.is_empty() || f.name == "generateRandom" => {
            let names = match takes_all {
                true => Some(columns.iter().map(|(name, _)| name.as_str()).collect()),
                // A condition may read other columns.
                false if select.filter.is_none() => listed(&select.projection),
                false => None,
            };
            let wanted = binder.env.settings.bool_or("use_structure_from_insertion_table_in_table_functions", true)?;
            let Some(names) = names.filter(|names| wanted && names.len() == columns.len()) else { return Ok(()) };
            if f.name == "generateRandom" {
                give_random(&mut f.args, &names, columns);
            } else if f.args.get(2).is_none_or(|given| given.kind == text("auto").kind) {
                f.args.resize(f.args.len().max(3), text("auto"));
                f.args.splice(2..3, [text(&structure(&names, table, columns))]);
            }
        }
        _ => {}
    }
    Ok(())
}

/// Puts a structure before the arguments of `generateRandom`, where they have none: these names with the types of the columns.
fn give_random(args: &mut Vec<ast::Expr>, names: &[&str], columns: &[(String, Type)]) {
    let replaced = match args.first().map(|first| &first.kind) {
        Some(ExprKind::Literal(Literal::String(given))) if given.as_slice() == b"auto" => 1,
        Some(ExprKind::Literal(Literal::String(_))) => return,
        _ => 0,
    };
    let mut structure = String::new();
    for (name, (_, ty)) in names.iter().zip(columns) {
        structure.push_str(if structure.is_empty() { "" } else { ", " });
        quote_ident(&mut structure, name);
        structure.push_str(&format!(" {ty}"));
    }
    args.splice(..replaced, [text(&structure)]);
}

fn text(text: &str) -> ast::Expr {
    ast::Expr::bare(ExprKind::Literal(Literal::String(text.as_bytes().to_vec())))
}

/// The names of a list that has nothing but columns of the data, each once.
fn listed(projection: &[ast::Expr]) -> Option<Vec<&str>> {
    let mut names = Vec::with_capacity(projection.len());
    for e in projection {
        let ExprKind::Identifier(parts) = &e.kind else { return None };
        let [name] = parts.as_slice() else { return None };
        // `_file`, `_path` and their like are not in the data.
        if crate::bind::is_virtual(&name.value) || names.contains(&name.value.as_str()) {
            return None;
        }
        names.push(name.value.as_str());
    }
    Some(names)
}

/// These names with the types and defaults of the columns that they fill. A default that reads a column which the data has not by
/// that name cannot be computed: as in ClickHouse that is an error once a row needs it.
fn structure(names: &[&str], table: &TableSchema, columns: &[(String, Type)]) -> String {
    let default = |column: &str| table.column_named(column).and_then(|c| c.default.as_deref());
    // A name that fills another column will do too, unless it gets a default there, which might read itself.
    let is_plain = |name: &str, own: &str| name == own || default(own).is_none();
    let is_there =
        |c: &ColumnDef| names.iter().zip(columns).any(|(name, (own, _))| *c.name == **name && is_plain(name, own));
    let stands_alone =
        |text: &str| table.columns.iter().all(|c| c.hidden || is_there(c) || !crate::ddl::reads(text, &c.name));
    let mut out = String::new();
    for (name, (column, ty)) in names.iter().zip(columns) {
        out.push_str(if out.is_empty() { "" } else { ", " });
        quote_ident(&mut out, name);
        out.push_str(&match default(column) {
            Some(text) if stands_alone(text) => format!(" {ty} DEFAULT {text}"),
            Some(_) => format!(" {ty} DEFAULT {}", failing(column, ty)),
            None => format!(" {ty}"),
        });
    }
    out
}

/// An expression of a column's type that fails for want of its default.
fn failing(column: &str, ty: &Type) -> String {
    let message =
        format!("The data lacks a value for {column}, whose DEFAULT reads a column that the data does not fill");
    let (ty, message) = (format_expr(&text(&ty.to_string())), format_expr(&text(&message)));
    format!("[defaultValueOfTypeName({ty})][throwIf(1, {message})]")
}

/// Gives a query its external tables, each in the columns that are told of it.
pub(crate) fn add_external(env: &mut QueryEnv, tables: Vec<ExternalTable>) -> Result<()> {
    if tables.is_empty() {
        return Ok(());
    }
    let beside = Arc::new(env.again());
    for ExternalTable { name, mut rows, structure } in tables {
        if let Some(columns) = structure {
            rows = with_defaults(&beside, &Given::from(rows), &columns, &BTreeMap::new())?;
        }
        env.external.push((name, rows));
    }
    Ok(())
}

/// Data in these columns, with the values of their `defaults` where it leaves some out.
pub(crate) fn with_defaults(
    env: &Arc<QueryEnv>,
    given: &Given,
    columns: &[(String, Type)],
    defaults: &BTreeMap<String, String>,
) -> Result<Block> {
    let defined = columns.iter().zip(1..).map(|((name, ty), id)| {
        let default = defaults.get(name).cloned();
        let default_kind = if default.is_some() { DefaultKind::Default } else { DefaultKind::None };
        ColumnDef { default, default_kind, ..ColumnDef::plain(id, name, ty.clone()) }
    });
    let mut completer = Completer::new(env, Arc::new(TableSchema::plain(TableId(0), "file", defined.collect())))?;
    completer.expect_format(true);
    let arrays = completer.complete(env, given)?;
    let columns = columns.iter().zip(arrays).map(|((name, ty), (_, array))| (name.clone(), ty.clone(), array));
    Ok(Block { columns: columns.collect(), rows: given.block.rows })
}
