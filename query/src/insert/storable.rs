//! Complete rows on which a later flush, folding or TTL merge would fail are refused: none of these has a client to tell.

use super::partitions::check_keys;
use crate::bind::Binder;
use crate::ddl::fallible_terms_of_ttl;
use crate::exec::QueryEnv;
use crate::expr::{Expr, eval, may_fail};
use crate::func::Column;
use crate::sql::display::format_expr;
use arrow::array::ArrayRef;
use olly_types::error::tried;
use olly_types::schema::{ColumnDef, TableSchema};
use olly_types::{Code, ColumnId, Error, Result};
use std::sync::Arc;

/// What a table asks of its rows beside its constraints.
pub(super) struct Storable {
    table: Arc<TableSchema>,
    /// Terms of its TTLs over the [`shown`] columns by position, each with its text; and the server's settings, by which they are computed.
    ttl: Option<(Vec<(Expr, String)>, Arc<QueryEnv>)>,
}

fn shown(table: &TableSchema) -> impl Iterator<Item = &ColumnDef> {
    table.stored_columns().filter(|c| !c.hidden)
}

impl Storable {
    /// Called on a blocking thread: a TTL may look into a dictionary, which is loaded then.
    pub fn of(env: &QueryEnv, table: &Arc<TableSchema>) -> Result<Storable> {
        let (table, written) = (Arc::clone(table), fallible_terms_of_ttl(table)?);
        if written.is_empty() {
            return Ok(Storable { table, ttl: None });
        }
        let env = Arc::new(env.as_of_server()?);
        let columns: Vec<_> = shown(&table).map(|c| (c.name.to_string(), env.context.stored_type(&c.ty))).collect();
        let mut terms = Vec::new();
        for e in &written {
            // What has no meaning over these columns, as an ALIAS, is not the fault of the rows.
            let bound = tried(Binder::new(&env, None).standalone(e, &columns))?;
            terms.extend(bound.filter(may_fail).map(|bound| (bound, format_expr(e))));
        }
        Ok(Storable { table, ttl: Some((terms, env)) })
    }

    /// `columns`: all stored ones.
    pub fn check(&self, env: &QueryEnv, rows: usize, columns: &[(ColumnId, ArrayRef)]) -> Result<()> {
        check_keys(env, &self.table, columns)?;
        super::fold::check_marks(env, &self.table, columns)?;
        let Some((terms, server)) = &self.ttl else { return Ok(()) };
        let values_of = |def: &ColumnDef| {
            let found = columns.iter().find(|(id, _)| *id == def.id).map(|(_, array)| Column::Array(Arc::clone(array)));
            found.ok_or_else(|| Error::new(Code::LogicalError, format!("complete rows lack column {}", def.name)))
        };
        let values = shown(&self.table).map(values_of).collect::<Result<Vec<_>>>()?;
        for (term, text) in terms {
            let named = |e: Error| Error { message: format!("{} (TTL {text})", e.message), ..e };
            eval(term, &values, rows, &server.context).map_err(named)?;
        }
        Ok(())
    }
}
