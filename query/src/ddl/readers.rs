//! What in a table's definition reads a column. `a.b` is a part of column `a`, unless another column is called so.

use super::alter_column::reads;
use super::subcolumns::subcolumns;
use super::ttl;
use crate::sql::expression_of;
use crate::sql::rewrite::{columns_read, is_within};
use olly_types::schema::{ColumnDef, TableSchema};
use std::sync::Arc;

/// Other columns that are called as if they were parts of this one: `http.status` beside `http`. Not those for which it has a part of
/// that name, which may be meant as well.
pub(super) fn namesakes(columns: &[ColumnDef], column: &ColumnDef) -> Vec<Arc<str>> {
    let is_part = |name: &str| subcolumns(&column.name, &column.ty).iter().any(|(own, _)| own == name);
    let others = columns.iter().filter(|c| !c.hidden && c.name != column.name && is_within(&c.name, &column.name));
    others.filter(|c| !is_part(&c.name)).map(|c| Arc::clone(&c.name)).collect()
}

/// Whether one of the names that an expression reads means the column, or a part of it.
pub(super) fn is_among(columns: &[ColumnDef], read: &[String], column: &ColumnDef) -> bool {
    let mut names = read.iter().filter(|name| is_within(name, &column.name));
    names.any(|name| !namesakes(columns, column).iter().any(|other| is_within(name, other)))
}

/// Whether an expression over these columns reads that one.
pub(crate) fn reads_column(columns: &[ColumnDef], text: &str, column: &ColumnDef) -> bool {
    reads(text, &column.name) && expression_of(text).is_ok_and(|e| is_among(columns, &columns_read(&e), column))
}

/// The TTLs, indexes and constraints that read a column, as messages call them.
pub(super) fn readers(t: &TableSchema, column: &ColumnDef) -> Vec<String> {
    let is_read = |text: &str| reads_column(&t.columns, text, column);
    let mut out = Vec::new();
    if is_among(&t.columns, &ttl::names(&t.ttl_text), column) {
        out.push("the TTL of the table".to_string());
    }
    let expiring = t.columns.iter().filter(|c| c.ttl.as_deref().is_some_and(is_read));
    out.extend(expiring.map(|c| format!("the TTL of column `{}`", c.name)));
    out.extend(t.indexes.iter().filter(|i| is_read(&i.expression)).map(|i| format!("skip index {}", i.name)));
    out.extend(t.constraints.iter().filter(|k| is_read(&k.expression)).map(|k| format!("constraint {}", k.name)));
    out
}
