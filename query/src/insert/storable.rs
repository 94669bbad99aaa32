//! Complete rows on which a later flush, folding or TTL merge would fail are refused: none of these has a client to tell.

use super::complete::{by_position, inputs};
use super::partitions::check_keys;
use crate::bind::Binder;
use crate::ddl::fallible_terms_of_ttl;
use crate::exec::QueryEnv;
use crate::expr::{Expr, eval, may_fail, of_ttl};
use crate::sql::display::format_expr;
use arrow::array::ArrayRef;
use olly_types::budget::Reservation;
use olly_types::error::tried;
use olly_types::schema::{ColumnDef, TableSchema};
use olly_types::{ColumnId, Result};
use std::sync::Arc;

/// What a table asks of its rows beside its constraints.
pub(super) struct Storable {
    table: Arc<TableSchema>,
    /// Terms of its TTLs over its columns by position, each with its text; and the server's settings, by which they are computed.
    ttl: Option<(Vec<(Expr, String)>, Arc<QueryEnv>)>,
}

impl Storable {
    /// Called on a blocking thread: a TTL may look into a dictionary, which is loaded then.
    pub fn of(env: &QueryEnv, table: &Arc<TableSchema>) -> Result<Storable> {
        let (table, written) = (Arc::clone(table), fallible_terms_of_ttl(table)?);
        if written.is_empty() {
            return Ok(Storable { table, ttl: None });
        }
        let env = Arc::new(env.as_of_server()?);
        let columns = by_position(&table, &env.context);
        let is_stored = |place: &usize| table.columns.get(*place).is_some_and(ColumnDef::is_stored);
        let mut terms = Vec::new();
        for e in &written {
            // What has no meaning over the stored columns, as with a dictionary that is gone, is not the fault of the rows.
            let bound = tried(Binder::new(&env, None).standalone(e, &columns))?;
            let bound = bound.filter(|term| may_fail(term) && term.columns().iter().all(is_stored));
            terms.extend(bound.map(|term| (term, format_expr(e))));
        }
        Ok(Storable { table, ttl: Some((terms, env)) })
    }

    /// `columns`: all stored ones. The answer is held while their partitions are told apart.
    pub fn check(&self, env: &QueryEnv, rows: usize, columns: &[(ColumnId, ArrayRef)]) -> Result<Reservation> {
        let compared = check_keys(env, &self.table, rows, columns)?;
        super::fold::check_marks(env, &self.table, columns)?;
        if self.ttl.is_none() {
            return Ok(compared);
        }
        let values_of = |def: &ColumnDef| columns.iter().find(|(id, _)| *id == def.id).map(|(_, a)| Arc::clone(a));
        self.check_ttl(rows, &self.table.columns.iter().map(values_of).collect::<Vec<_>>())?;
        Ok(compared)
    }

    /// What [`Storable::check_ttl`] computes.
    pub fn terms(&self) -> impl Iterator<Item = &Expr> {
        self.ttl.iter().flat_map(|(terms, _)| terms).map(|(term, _)| term)
    }

    /// `arrays`: the table's columns by position, at least those that the terms read.
    pub fn check_ttl(&self, rows: usize, arrays: &[Option<ArrayRef>]) -> Result<()> {
        let Some((terms, server)) = &self.ttl else { return Ok(()) };
        let values = inputs(arrays);
        for (term, text) in terms {
            eval(term, &values, rows, &server.context).map_err(|e| of_ttl(e, text))?;
        }
        Ok(())
    }
}
