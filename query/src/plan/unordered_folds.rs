//! FINAL gives its rows in the order of the table's key, which takes a sort of all. Groups mostly do not see that order. Another sort does:
//! who pages through its rows relies on the order of those that tie.
//!
//! Invariant: only for queries on several threads, where a table without FINAL gives its rows in no order either.

use super::Plan;

impl Plan {
    /// Tells the folds whose rows may come in any order, and for whose input `fits` holds.
    pub fn free_folds_of_order(&mut self, fits: &impl Fn(&Plan) -> bool) {
        free(self, false, fits);
    }
}

/// `is_free`: the operator above does not see the order of its rows.
fn free(plan: &mut Plan, is_free: bool, fits: &impl Fn(&Plan) -> bool) {
    let passes = match plan {
        Plan::Fold { input, fold } => {
            fold.in_any_order = is_free && fits(input);
            false
        }
        Plan::Aggregate { aggs, .. } => !aggs.iter().any(|(_, call)| call.resolved.sees_order()),
        Plan::Project { .. } | Plan::Extend { .. } | Plan::Filter { .. } | Plan::ArrayJoin { .. } => is_free,
        _ => false,
    };
    let (exprs, inputs) = plan.parts_mut();
    let is_free = passes && !exprs.iter().any(|e| e.depends_on_order());
    inputs.into_iter().for_each(|input| free(input, is_free, fits));
}
