//! Rows that are older than a column or its type are read with an expression (`bind/behind.rs`): which columns have such rows, and how
//! they come to store what they are read as.
//!
//! Invariant: every row reads the same before and after.

use super::mutate::{Meant, changeable, rewrite};
use super::readers::inputs;
use super::tenants::for_each_tenant;
use crate::bind::changed::AsRead;
use crate::exec::QueryEnv;
use olly_types::schema::{ColumnDef, TableSchema};
use olly_types::{ColumnId, Result};
use std::sync::Arc;

/// Whether parts are dropped by a column that rows may be older than: the store tells by stored times alone that a part may go.
pub(super) fn is_young_time(table: &TableSchema, column: &ColumnDef) -> bool {
    column.since.is_some() && table.ttl.as_ref().is_some_and(|ttl| ttl.column == column.id)
}

/// Stores some columns in all rows for the sake of an ALTER. As in ClickHouse, that takes no row away, and is no mutation by itself.
pub(super) fn store_for_alter(
    env: &Arc<QueryEnv>,
    table: &Arc<TableSchema>,
    wanted: impl Fn(&TableSchema, &ColumnDef) -> bool,
) -> Result<()> {
    let own = changeable(env, table)?;
    let env = &Arc::new(env.in_database(&table.database).as_of_server()?);
    for_each_tenant(env, &own, |env| store_as_read(env, &own, &Meant::default(), &wanted))?;
    crate::exec::merged::note(env, &own);
    Ok(())
}

/// Stores the columns that [are computed](is_computed) in the rows from before these came, as a merge does in ClickHouse.
pub(super) fn store_older(env: &Arc<QueryEnv>, table: &Arc<TableSchema>, meant: &Meant) -> Result<()> {
    for_each_tenant(&Arc::new(env.as_of_server()?), table, |env| store_as_read(env, table, meant, is_computed))
}

/// `REWRITE PARTS`: writes all rows anew, with all columns that the table has and without the values of those that it had.
pub(super) fn store_all(env: &Arc<QueryEnv>, table: &Arc<TableSchema>, meant: &Meant) -> Result<()> {
    for_each_tenant(&Arc::new(env.as_of_server()?), table, |env| {
        rewrite(env, table, meant, |b, now| {
            let ids: Vec<ColumnId> = now.declared_stored().filter(|c| now.is_young(c)).map(|c| c.id).collect();
            b.unhidden(|| b.as_read(now, &meant.values, &ids, AsRead::All)).map(Some)
        })
    })
}

/// Whether rows that are older than a column are read with its expression, or NULL of a former type with one.
pub(super) fn is_computed(table: &TableSchema, column: &ColumnDef) -> bool {
    column.default.is_some() && table.is_young(column) || in_place_of_null(table, column).next().is_some()
}

/// Whether such rows compute it of a column that has a TTL: unless they store it, it goes with that one's values. In ClickHouse the
/// merge that takes these stores it.
pub(crate) fn would_expire(table: &TableSchema, column: &ColumnDef) -> bool {
    let Some(text) = column.default.as_deref().filter(|_| !column.hidden && column.is_stored()) else { return false };
    table.is_young(column) && inputs(table, vec![text]).iter().any(|input| input.ttl.is_some() && input.id != column.id)
}

/// All such columns of a table.
pub(super) fn exposed(table: &TableSchema) -> Vec<ColumnId> {
    if table.columns.iter().all(|c| c.ttl.is_none()) {
        return Vec::new();
    }
    table.columns.iter().filter(|c| would_expire(table, c)).map(|c| c.id).collect()
}

/// The column in each type without NULL that it got for one with it, and the default that NULL became.
pub(super) fn in_place_of_null<'t>(
    table: &'t TableSchema,
    column: &'t ColumnDef,
) -> impl Iterator<Item = (&'t ColumnDef, &'t str)> {
    let changes = table.lineage(column).zip(table.lineage(column).skip(1));
    changes
        .filter(|(to, from)| from.ty.is_nullable() && !to.ty.is_nullable())
        .filter_map(|(to, from)| Some((to, from.default.as_deref()?)))
}

/// Stores what some columns are read as, in the rows where that is computed. From then on it does not follow the table's definition,
/// other columns or the time. Values that have expired stay hidden, and stored.
pub(super) fn store_as_read(
    env: &Arc<QueryEnv>,
    table: &Arc<TableSchema>,
    meant: &Meant,
    wanted: impl Fn(&TableSchema, &ColumnDef) -> bool,
) -> Result<()> {
    let ids =
        |t: &TableSchema| -> Vec<ColumnId> { t.declared_stored().filter(|c| wanted(t, c)).map(|c| c.id).collect() };
    if ids(table).is_empty() {
        return Ok(());
    }
    rewrite(env, table, meant, |b, now| {
        let ids = ids(now);
        (!ids.is_empty()).then(|| b.unhidden(|| b.as_read(now, &meant.values, &ids, AsRead::Computed))).transpose()
    })
}
