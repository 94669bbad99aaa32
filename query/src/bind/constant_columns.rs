//! Columns of a subquery that are constants: `SELECT toStartOfInterval(t, INTERVAL step SECOND) FROM (SELECT t, 60 AS step …)`.
//! They stay columns, unless a call can do with nothing but a constant.

use super::Scope;
use crate::expr::{Expr, ExprKind, eval, metered};
use crate::func::EvalContext;
use crate::plan::{ColId, Plan};
use olly_types::Result;
use olly_types::error::tried;
use std::collections::HashMap;

/// The columns of a plan that have one literal in all rows.
pub(super) fn of(plan: &Plan) -> HashMap<ColId, Expr> {
    match plan {
        Plan::Project { input, exprs } | Plan::Extend { input, exprs } => {
            let mut known = of(input);
            for (column, e) in exprs {
                let value = match e.kind {
                    ExprKind::Column(id) => known.get(&id).cloned(),
                    _ => e.as_literal().map(|_| e.clone()),
                };
                match value {
                    Some(value) => known.insert(column.id, value),
                    None => known.remove(&column.id),
                };
            }
            known
        }
        Plan::Filter { input, .. } | Plan::Sort { input, .. } | Plan::Limit { input, .. } => of(input),
        _ => HashMap::new(),
    }
}

fn is_materialized(e: &Expr) -> bool {
    e.call("materialize").is_some() || e.children().iter().any(is_materialized)
}

impl Scope<'_> {
    /// Whether it is a literal, or such a column.
    pub(super) fn is_constant(&self, e: &Expr) -> bool {
        e.as_literal().is_some() || matches!(e.kind, ExprKind::Column(id) if self.constants.contains_key(&id))
    }

    /// Arguments with literals for those that read such columns alone; None where there are none.
    pub(super) fn as_constants(&self, args: &[Expr], context: &EvalContext) -> Result<Option<Vec<Expr>>> {
        // In the rows of ROLLUP a key may have its default.
        if self.grouped.as_ref().is_some_and(|g| g.sets.is_some()) {
            return Ok(None);
        }
        let is_constant = |e: &Expr| {
            let read = e.columns();
            !read.is_empty()
                && read.iter().all(|c| self.constants.contains_key(c))
                && e.deterministic()
                && !e.reads_parameters(0)
                && (self.is_stored || !is_materialized(e))
        };
        let literal = |e: &Expr| -> Result<Expr> {
            let whole = e.rewrite(&mut |x| match x.kind {
                ExprKind::Column(id) => self.constants.get(&id).cloned(),
                _ => None,
            });
            let one = eval(&whole, &[], 1, context)?.into_array(1)?;
            Ok(Expr::literal(metered::only_value(&one, &e.ty, context)?, e.ty.clone()))
        };
        if !args.iter().any(is_constant) {
            return Ok(None);
        }
        tried(args.iter().map(|e| if is_constant(e) { literal(e) } else { Ok(e.clone()) }).collect())
    }
}
