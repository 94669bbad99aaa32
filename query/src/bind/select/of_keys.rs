//! Conditions on the keys of PARTITION BY and LIMIT BY hold for all rows of a key or for none. A copy of them stands below these, from
//! where it reaches the scan: `… FROM (SELECT *, row_number() OVER (PARTITION BY service …) AS n …) WHERE service = 'a' AND n = 1`.

use super::filters::few;
use super::filters::with;
use crate::expr::{Expr, ExprKind, empty_context, may_fail};
use crate::plan::{Col, ColId, Plan};
use olly_types::{Result, Type};
use std::collections::BTreeMap;

/// Filters that one clause adds: they stand on each other.
const MOST_FILTERS: usize = 32;

/// Gives a plan the parts of a condition on its rows that such keys decide.
pub(super) fn copy_below(plan: &mut Plan, predicate: &Expr) -> Result<()> {
    if !has_keys(plan) {
        return Ok(());
    }
    // Those that read the same columns find the same place.
    let mut by_columns: BTreeMap<Vec<ColId>, Vec<Expr>> = BTreeMap::new();
    for e in predicate.operands("and").into_iter().filter(|e| e.deterministic() && !may_fail(e)) {
        by_columns.entry(e.columns()).or_default().push(e.clone());
    }
    let mut filters = 0;
    for (_, alike) in by_columns.into_iter().filter(|(columns, _)| !columns.is_empty()) {
        for all in few(alike, 1, &empty_context())? {
            filters += usize::from(filters < MOST_FILTERS && copy(plan, &all));
        }
    }
    Ok(())
}

fn has_keys(plan: &Plan) -> bool {
    match plan {
        Plan::Project { input, .. }
        | Plan::Extend { input, .. }
        | Plan::Filter { input, .. }
        | Plan::Sort { input, .. } => has_keys(input),
        other => matches!(other, Plan::Window { .. } | Plan::LimitBy { .. }),
    }
}

/// Whether the condition has found a place in the plan.
fn copy(plan: &mut Plan, e: &Expr) -> bool {
    match plan {
        Plan::Project { input, exprs } | Plan::Extend { input, exprs } => {
            let read = e.columns();
            let passes = |(c, own): &(Col, Expr)| match read.contains(&c.id) {
                true => matches!(own.kind, ExprKind::Column(_)),
                false => !own.depends_on_order(),
            };
            exprs.iter().all(passes) && copy(input, &with(e, exprs))
        }
        Plan::Filter { input, predicate } => !predicate.depends_on_order() && copy(input, e),
        Plan::Sort { input, keys, fetch: None, .. } => {
            !keys.iter().any(|k| k.expr.depends_on_order()) && copy(input, e)
        }
        Plan::Window { calls, .. } if calls.iter().flat_map(|(_, call, _)| &call.args).any(Expr::depends_on_order) => {
            false
        }
        Plan::Window { input, partition: keys, .. } | Plan::LimitBy { input, keys, .. } if decide(keys, e) => {
            if !copy(input, e) {
                let rows = std::mem::replace(&mut **input, Plan::One);
                **input = Plan::Filter { input: rows.into(), predicate: e.clone() };
            }
            true
        }
        _ => false,
    }
}

/// Whether the condition reads nothing but keys whose equal values are the same: 0 and -0 are not.
fn decide(keys: &[Expr], e: &Expr) -> bool {
    let is_exact = |ty: &Type| !ty.is_float() && !ty.is_compound();
    let is_key = |id: &usize| {
        keys.iter().any(|k| matches!(k.kind, ExprKind::Column(own) if own == *id) && is_exact(k.ty.base().unnamed()))
    };
    e.columns().iter().all(is_key)
}
