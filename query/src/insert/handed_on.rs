//! Which values a Buffer table, a Distributed one or one `AS remote(…)` hands on to the `next` table.
//!
//! `open` is `insert_allow_materialized_columns` here.

use olly_types::schema::{DefaultKind, TableSchema};
use olly_types::{Code, Error, Result};

/// Refuses the rows of a table whose columns are all sent on, where the next one would not store some.
///
/// # Errors
/// 16 for a column that it has not, 44 for one that it computes.
pub(super) fn takes_all(front: &TableSchema, next: &TableSchema, open: bool) -> Result<()> {
    for column in front.stored_columns().filter(|c| c.insertable()) {
        let name = &column.name;
        match next.column_named(name).map(|own| own.default_kind) {
            None | Some(DefaultKind::Alias) => {
                let text = format!("No such column {name} in table {}", next.table_ref());
                return Err(Error::new(Code::NoSuchColumnInTable, text));
            }
            Some(DefaultKind::Materialized) if !open => {
                let text = format!("Cannot insert column {name}, because it is MATERIALIZED in {}", next.table_ref());
                return Err(Error::new(Code::IllegalColumn, text));
            }
            Some(_) => {}
        }
    }
    Ok(())
}
