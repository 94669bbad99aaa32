//! FINAL gives its rows in the order of the table's key, which takes a sort of all. Groups mostly do not see that order. Another sort sees it
//! where its rows tie, and who pages through them relies on that: it is given the table's key behind its own.
//!
//! Invariant: only for queries on several threads, where a table without FINAL gives its rows in no order either.

use super::{Col, Fold, Plan, SortKey};
use crate::exec::fold::Stay;
use crate::expr::Expr;

impl Plan {
    /// Tells the folds whose rows may come in any order, and for whose input `fits` holds.
    pub fn free_folds_of_order(&mut self, fits: &impl Fn(&Plan) -> bool) {
        let own_columns = match self {
            // These must stay right above their sort.
            Plan::Limit { input, .. } | Plan::Cut { input, .. } => break_ties(input, fits),
            _ => break_ties(self, fits),
        };
        if let Plan::Aggregate { input, aggs, .. } = &*self
            && !aggs.iter().any(|(_, call)| call.resolved.sees_order())
            && key_of_free_fold(self, input, fits).is_some()
        {
            free(self, &[]);
        }
        self.parts_mut().1.into_iter().for_each(|input| input.free_folds_of_order(fits));
        if let Some(columns) = own_columns {
            let exprs = columns.into_iter().map(|c| (c.clone(), c.expr())).collect();
            *self = Plan::Project { input: std::mem::replace(self, Plan::One).into(), exprs };
        }
    }
}

/// Frees the fold below a sort, which then has more columns: those that it had before.
fn break_ties(sort: &mut Plan, fits: &impl Fn(&Plan) -> bool) -> Option<Vec<Col>> {
    let Plan::Sort { input, .. } = &*sort else { return None };
    // The rows that are made of one have the same key.
    let key = key_of_free_fold(sort, input, fits).filter(|_| !input.any(|p| matches!(p, Plan::ArrayJoin { .. })))?;
    let columns = sort.columns();
    free(sort, &key);
    if let Plan::Sort { keys, .. } = sort {
        keys.extend(key.iter().map(|c| SortKey { expr: c.expr(), descending: false, nulls_first: false }));
    }
    Some(columns)
}

/// The key of the fold that `rows` are made of one by one, where nothing in `reader` asks for their order and it can be spared its sort.
fn key_of_free_fold(reader: &Plan, rows: &Plan, fits: &impl Fn(&Plan) -> bool) -> Option<Vec<Col>> {
    match rows {
        Plan::Fold { input, fold: Fold { stay: Stay::Last, in_any_order: false, keys, .. } } => {
            let column = |key: &Expr| Some(Col { id: key.as_column()?, ty: key.ty.clone() });
            let is_free = !keys.is_empty() && !reader.any_expr(&mut |e| e.depends_on_order()) && fits(input);
            keys.iter().map(column).collect::<Option<_>>().filter(|_| is_free)
        }
        Plan::Project { input, exprs } => {
            // Where the list gives another value under a column's number, it cannot hand that column on.
            let can_hand_on = |key: &Col| exprs.iter().all(|(c, e)| c.id != key.id || e.as_column() == Some(key.id));
            key_of_free_fold(reader, input, fits).filter(|key| key.iter().all(can_hand_on))
        }
        Plan::Extend { input, .. } | Plan::Filter { input, .. } | Plan::ArrayJoin { input, .. } => {
            key_of_free_fold(reader, input, fits)
        }
        _ => None,
    }
}

/// Tells the first fold below, and has the lists on the way hand on these of its columns.
fn free(plan: &mut Plan, wanted: &[Col]) {
    match plan {
        Plan::Fold { fold, .. } => return fold.in_any_order = true,
        Plan::Project { exprs, .. } => {
            for column in wanted {
                if exprs.iter().all(|(c, _)| c.id != column.id) {
                    exprs.push((column.clone(), column.expr()));
                }
            }
        }
        _ => {}
    }
    plan.parts_mut().1.into_iter().for_each(|input| free(input, wanted));
}
