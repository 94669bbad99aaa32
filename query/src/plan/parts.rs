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
        let own = match self {
            Plan::Filter { predicate, .. } => is(predicate),
            Plan::Project { exprs, .. } | Plan::Extend { exprs, .. } | Plan::ArrayJoin { arrays: exprs, .. } => {
                exprs.iter().any(|(_, e)| is(e))
            }
            Plan::Aggregate { keys, aggs, .. } => {
                keys.iter().any(|(_, e)| is(e)) || aggs.iter().flat_map(|(_, a)| &a.args).any(&mut *is)
            }
            Plan::Sort { keys, .. } => keys.iter().any(|k| is(&k.expr)),
            Plan::LimitBy { keys, .. } => keys.iter().any(&mut *is),
            Plan::Window { partition, order, calls, .. } => {
                partition.iter().any(&mut *is)
                    || order.iter().any(|k| is(&k.expr))
                    || calls.iter().flat_map(|(_, a, _)| &a.args).any(&mut *is)
            }
            Plan::Join { by, .. } => {
                by.iter().any(|way| way.sides().any(|(a, b)| is(a) || is(b)) || way.residual.iter().any(&mut *is))
            }
            // What a fill reads are columns of the list.
            _ => false,
        };
        own || self.inputs().into_iter().any(|input| input.any_expr(is))
    }
}
