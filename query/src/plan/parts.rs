//! What an operator is made of.

use super::Plan;
use crate::expr::Expr;

impl Plan {
    /// The operators that it reads.
    pub fn inputs(&self) -> Vec<&Plan> {
        match self {
            Plan::One | Plan::Numbers { .. } | Plan::Values { .. } | Plan::Made { .. } | Plan::Scan(_) => Vec::new(),
            Plan::Project { input, .. }
            | Plan::Totals { input, .. }
            | Plan::Limit { input, .. }
            | Plan::Cut { input, .. }
            | Plan::Fill { input, .. }
            | Plan::Fold { input, .. }
            | Plan::Filter { input, .. }
            | Plan::ArrayJoin { input, .. }
            | Plan::Extend { input, .. }
            | Plan::Aggregate { input, .. }
            | Plan::Window { input, .. }
            | Plan::LimitBy { input, .. }
            | Plan::Sort { input, .. }
            | Plan::Distinct { input } => vec![input],
            Plan::SetOperation { left, right, .. } | Plan::Join { left, right, .. } => vec![left, right],
            Plan::Union { inputs, .. } => inputs.iter().collect(),
        }
    }

    /// Whether an expression of this operator, or of one below it, is such a one.
    pub fn any_expr(&self, is: &mut dyn FnMut(&Expr) -> bool) -> bool {
        match self {
            Plan::One | Plan::Numbers { .. } | Plan::Values { .. } | Plan::Made { .. } | Plan::Scan(_) => false,
            Plan::Filter { input, predicate } => is(predicate) || input.any_expr(is),
            Plan::Project { input, exprs }
            | Plan::Extend { input, exprs }
            | Plan::ArrayJoin { input, arrays: exprs, .. } => exprs.iter().any(|(_, e)| is(e)) || input.any_expr(is),
            Plan::Aggregate { input, keys, aggs, .. } => {
                keys.iter().any(|(_, e)| is(e))
                    || aggs.iter().flat_map(|(_, a)| &a.args).any(&mut *is)
                    || input.any_expr(is)
            }
            Plan::Distinct { input } | Plan::Limit { input, .. } | Plan::Totals { input, .. } => input.any_expr(is),
            // What a fill reads are columns of the list.
            Plan::Cut { input, .. } | Plan::Fill { input, .. } => input.any_expr(is),
            Plan::Fold { input, .. } => input.any_expr(is),
            Plan::SetOperation { left, right, .. } => left.any_expr(is) || right.any_expr(is),
            Plan::Sort { input, keys, .. } => keys.iter().any(|k| is(&k.expr)) || input.any_expr(is),
            Plan::LimitBy { input, keys, .. } => keys.iter().any(&mut *is) || input.any_expr(is),
            Plan::Window { input, partition, order, calls } => {
                partition.iter().any(&mut *is)
                    || order.iter().any(|k| is(&k.expr))
                    || calls.iter().flat_map(|(_, a, _)| &a.args).any(&mut *is)
                    || input.any_expr(is)
            }
            Plan::Join { left, right, by, .. } => {
                by.iter().any(|way| way.sides().any(|(a, b)| is(a) || is(b)) || way.residual.iter().any(&mut *is))
                    || left.any_expr(is)
                    || right.any_expr(is)
            }
            Plan::Union { inputs, .. } => inputs.iter().any(|input| input.any_expr(is)),
        }
    }
}
