//! `loop`: the rows of a table or a table function, again and again.
//!
//! Invariant: they are read once, and held of the query's memory.

use super::arguments;
use crate::bind::from::subquery_source;
use crate::bind::{Binder, Source, view_query};
use crate::exec::limits::Counted;
use crate::exec::small::is_small;
use crate::plan::{Col, Made, Plan};
use crate::sql::ast::{self, ExprKind};
use crate::sql::display::{format_expr, quote_ident};
use olly_types::{Code, Error, Result};
use std::collections::BTreeSet;
use std::rc::Rc;
use std::sync::Arc;

fn is_endless(plan: &Plan) -> bool {
    match plan {
        Plan::Batches { rows, .. } => rows.is_endless(),
        Plan::Numbers { series, .. } => series.count.is_none(),
        other => other.is_random(),
    }
}

impl Binder<'_> {
    pub(super) fn repeated(&self, f: &ast::FunctionCall, alias: Option<String>) -> Result<(Plan, Source)> {
        let query = view_query(&format!("SELECT * FROM {}", self.repeated_table(f)?))?;
        let mut bound = self.indirectly(|| self.query(&query, &Rc::default()))?;
        if bound.plan.any_expr(&mut |e| e.has_random()) {
            return Err(Error::unsupported("table function loop over random values"));
        }
        if bound.plan.any(is_endless) && !is_small(self.env, &bound.plan) {
            return Err(Error::unsupported("table function loop over rows without end"));
        }
        let mut names = BTreeSet::new();
        if let Some(twice) = bound.columns.iter().find(|c| !names.insert(&c.name)) {
            let text = format!("Cannot add column {}: column with this name already exists", twice.name);
            return Err(Error::new(Code::IllegalColumn, text));
        }
        let columns: Vec<Col> = bound.columns.iter().map(|c| Col { id: c.id, ty: c.ty.clone() }).collect();
        let rows = match self.made_now(&bound.plan, &columns)? {
            Some(rows) => {
                let end = Error::new(Code::TooManyRetriesToFetchParts, "Too many retries to pull from storage");
                Made { repeats: true, end: Some(end), ..rows }
            }
            // Who only asks for the columns reads none.
            None => {
                let end = Error::unsupported("table function loop in this place, or over WITH TOTALS");
                Made { end: Some(end), ..Made::new(&self.env.memory)? }
            }
        };
        bound.plan = Plan::Batches { columns, rows: Arc::new(rows), counted: Counted::Nothing };
        Ok(subquery_source(bound, alias))
    }

    /// What the arguments name, as it stands behind FROM.
    fn repeated_table(&self, f: &ast::FunctionCall) -> Result<String> {
        let name = match f.args.as_slice() {
            [call @ ast::Expr { kind: ExprKind::Function(_), .. }] => return Ok(format_expr(call)),
            [table @ ast::Expr { kind: ExprKind::Identifier(_), .. }] => self.name_of(f, table, &[])?,
            [database, table] => self.name_of(f, database, std::slice::from_ref(table))?,
            [] | [_] => {
                let text = "Table function 'loop' requires the name of a table, or a table function";
                return Err(Error::new(Code::IllegalTypeOfArgument, text));
            }
            _ => return Err(arguments(f, "1 or 2 arguments")),
        };
        let mut text = String::new();
        if let Some(database) = &name.database {
            quote_ident(&mut text, &database.value);
            text.push('.');
        }
        quote_ident(&mut text, &name.name.value);
        Ok(text)
    }
}
