//! What forbids an ALTER, DELETE or OPTIMIZE in ClickHouse although it could be done here: above all the settings against those that
//! it would pay for with indexes or projections that it has to make anew.
//!
//! Invariant: they refuse statements, never a table that is there.

use super::readers::reads_column;
use crate::bind::{Binder, visible};
use crate::exec::QueryEnv;
use crate::sql::ast::{self, AlterCommand};
use crate::sql::rewrite::is_within;
use olly_types::schema::{ColumnDef, TableSchema};
use olly_types::{Code, Error, Result, Type};
use std::sync::Arc;

const INDEX_MODE: &str = "alter_column_secondary_index_mode";
const PROJECTION_MODE: &str = "deduplicate_merge_projection_mode";

/// Refuses one more projection.
pub(super) fn new_projection(table: &TableSchema) -> Result<()> {
    if table.engine.folding().is_some() && table.setting(PROJECTION_MODE).is_none_or(|mode| mode == "throw") {
        return Err(with_projections(table.engine.name()));
    }
    let most = table.whole_setting("max_projections").unwrap_or(25);
    if table.projections.len() as u64 >= most {
        let text = format!("Maximum limit of {most} projection(s) exceeded (setting max_projections)");
        return Err(Error::new(Code::LimitExceeded, text));
    }
    Ok(())
}

/// Refuses `OPTIMIZE … DEDUPLICATE`.
pub(super) fn deduplication(table: &TableSchema) -> Result<()> {
    if table.projections.is_empty() || matches!(table.setting(PROJECTION_MODE), Some("drop" | "rebuild")) {
        return Ok(());
    }
    Err(with_projections("OPTIMIZE DEDUPLICATE"))
}

fn with_projections(what: &str) -> Error {
    let text = format!("{what} is not supported with projections. Set '{PROJECTION_MODE}' to 'drop' or 'rebuild'");
    Error::new(Code::SupportIsDisabled, text)
}

/// Refuses to write columns anew that an index reads which `next` still has.
pub(super) fn indexed_columns(table: &TableSchema, next: &TableSchema, changed: &[&ColumnDef]) -> Result<()> {
    let may_rename = match table.setting(INDEX_MODE) {
        Some("throw") => false,
        Some("compatibility") => true,
        _ => return Ok(()),
    };
    let is_renamed = |c: &ColumnDef| next.column(c.id).is_some_and(|now| !now.hidden && now.name != c.name);
    let changed: Vec<&ColumnDef> = changed.iter().copied().filter(|c| !(may_rename && is_renamed(c))).collect();
    for index in table.indexes.iter().filter(|i| next.indexes.iter().any(|own| own.name == i.name)) {
        if let Some(column) = changed.iter().find(|c| reads_column(&table.columns, &index.expression, c)) {
            let text = format!(
                "The ALTER of the column '{}' is forbidden because it is used by the index '{}' (setting {INDEX_MODE})",
                column.name, index.name
            );
            return Err(Error::new(Code::AlterOfColumnIsForbidden, text));
        }
    }
    Ok(())
}

/// Refuses a command that changes rows.
pub(super) fn mutation(table: &TableSchema, command: &AlterCommand) -> Result<()> {
    match command {
        AlterCommand::Delete { .. } | AlterCommand::Update { .. } => {}
        AlterCommand::ClearColumn { column, .. } => {
            let cleared = table.declared().filter(|c| is_within(&c.name, &column.value));
            return indexed_columns(table, table, &cleared.collect::<Vec<_>>());
        }
        _ => return Ok(()),
    }
    if !table.indexes.is_empty() && table.setting(INDEX_MODE) == Some("throw") {
        let name = table.table_ref();
        let text = format!("UPDATE or DELETE is forbidden: table {name} has secondary indexes (setting {INDEX_MODE})");
        return Err(Error::new(Code::SupportIsDisabled, text));
    }
    Ok(())
}

/// 43 for the condition of an `ALTER … UPDATE` or a `DELETE FROM` without a partition that is a wider number than UInt8, as when its
/// comparison was forgotten: ClickHouse puts it into an `if`.
pub(super) fn narrow_condition(env: &Arc<QueryEnv>, table: &TableSchema, filter: &ast::Expr) -> Result<()> {
    // It would be asked twice.
    if holds_subquery(filter) {
        return Ok(());
    }
    // What else is wrong with it is told where it is carried out.
    let Ok(bound) = Binder::new(env, None).standalone(filter, &visible(&table.columns)) else { return Ok(()) };
    let ty = bound.ty.base();
    if !ty.is_number() || matches!(ty, Type::UInt8 | Type::Bool) {
        return Ok(());
    }
    Err(Error::new(
        Code::IllegalTypeOfArgument,
        format!("Illegal type {ty} of the condition. Must be UInt8: compare it with a value"),
    ))
}

fn holds_subquery(e: &ast::Expr) -> bool {
    let mut found = matches!(e.kind, ast::ExprKind::Subquery(_));
    crate::sql::walk::for_each_child(e, &mut |part| found = found || holds_subquery(part));
    found
}
