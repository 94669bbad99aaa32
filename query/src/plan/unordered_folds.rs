//! FINAL gives its rows in the order of the table's key, which takes a sort of all. Groups mostly do not see that order. ORDER BY … LIMIT sees it
//! where its rows tie, and who pages through them relies on that: it is given the table's key behind its own.
//!
//! Invariant: only for queries on several threads, where a table without FINAL gives its rows in no order either.

use super::{Col, Fold, Plan, SortKey};
use crate::exec::fold::Stay;
use crate::expr::Expr;

impl Plan {
    /// Tells the folds whose rows may come in any order, and for whose input `fits` holds.
    pub fn free_folds_of_order(&mut self, fits: &impl Fn(&Plan) -> bool) {
        self.parts_mut().1.into_iter().for_each(|input| input.free_folds_of_order(fits));
        let can_free = |reader: &Plan, rows: &Plan| !reader.any_expr(&mut |e| e.depends_on_order()) && fits(rows);
        if let Plan::Aggregate { input, aggs, .. } = &*self
            && let Some((rows, _)) = fold_below(input)
            && !aggs.iter().any(|(_, call)| call.resolved.sees_order())
            && can_free(self, rows)
        {
            free(self, &[]);
        } else if let Plan::Limit { input: sort, .. } = &*self
            && let Plan::Sort { input, fetch: Some(_), .. } = &**sort
            && let Some((rows, fold)) = fold_below(input)
            && let Some(key) = key_of(fold).filter(|key| can_hand_on(input, key))
            && can_free(self, rows)
        {
            let exprs = self.columns().into_iter().map(|c| (c.clone(), c.expr())).collect();
            free(self, &key);
            *self = Plan::Project { input: std::mem::replace(self, Plan::One).into(), exprs };
        }
    }
}

/// The fold of a ReplacingMergeTree, with its input, of whose rows these are made one by one.
fn fold_below(plan: &Plan) -> Option<(&Plan, &Fold)> {
    match plan {
        Plan::Fold { input, fold } if fold.stay == Stay::Last => Some((input, fold)),
        Plan::Project { input, .. }
        | Plan::Extend { input, .. }
        | Plan::Filter { input, .. }
        | Plan::ArrayJoin { input, .. } => fold_below(input),
        _ => None,
    }
}

fn key_of(fold: &Fold) -> Option<Vec<Col>> {
    let column = |key: &Expr| Some(Col { id: key.as_column()?, ty: key.ty.clone() });
    fold.keys.iter().map(column).collect()
}

/// Whether the rows can have the key of the fold below them, and no two the same.
fn can_hand_on(plan: &Plan, key: &[Col]) -> bool {
    match plan {
        Plan::Project { input, exprs } => {
            // Not where the list gives another value under a column's number.
            let hides = |(c, e): &(Col, Expr)| e.as_column() != Some(c.id) && key.iter().any(|own| own.id == c.id);
            !exprs.iter().any(hides) && can_hand_on(input, key)
        }
        Plan::Extend { input, .. } | Plan::Filter { input, .. } => can_hand_on(input, key),
        other => matches!(other, Plan::Fold { .. }),
    }
}

/// Tells the first fold below. The lists on the way hand on `key`, and a sort goes by it last.
fn free(plan: &mut Plan, key: &[Col]) {
    match plan {
        Plan::Fold { fold, .. } => return fold.stay = Stay::LastInAnyOrder,
        Plan::Sort { keys, .. } => {
            keys.extend(key.iter().map(|c| SortKey { expr: c.expr(), descending: false, nulls_first: false }));
        }
        Plan::Project { exprs, .. } => {
            for column in key {
                if exprs.iter().all(|(c, _)| c.id != column.id) {
                    exprs.push((column.clone(), column.expr()));
                }
            }
        }
        _ => {}
    }
    plan.parts_mut().1.into_iter().for_each(|input| free(input, key));
}
