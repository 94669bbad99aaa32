//! A materialized view gives its rows in the order of the block that they are made of, also where it joins that with a large table:
//! the order says which row of a key its target keeps. Such a join holds the block in memory and streams the table past it, so its
//! rows are put back by their places in the block.

use super::arrival::places;
use crate::exec::QueryEnv;
use crate::exec::small::is_small;
use crate::expr::Expr;
use crate::plan::{Col, ColId, Plan, SortKey};
use olly_types::Type;

/// Makes a view's plan keep that order. `id` is that of no column yet.
pub(super) fn keep(env: &QueryEnv, plan: &mut Plan, id: ColId) {
    if !is_small(env, plan) {
        sort_behind_joins(plan, &Col { id, ty: Type::UInt64 });
    }
}

fn sort_behind_joins(plan: &mut Plan, place: &Col) {
    if matches!(plan, Plan::Join { .. }) {
        let exprs = plan.columns().iter().map(as_it_is).collect();
        if number(plan, place) {
            let key = SortKey { expr: place.expr(), descending: false, nulls_first: false };
            let sorted = std::mem::replace(plan, Plan::One).in_order(vec![key]);
            *plan = Plan::Project { input: sorted.into(), exprs };
            return;
        }
    }
    match plan {
        Plan::Aggregate { input, aggs, .. } if aggs.iter().any(|(_, call)| call.resolved.sees_order()) => {
            sort_behind_joins(input, place);
        }
        Plan::Project { input, .. }
        | Plan::Extend { input, .. }
        | Plan::Filter { input, .. }
        | Plan::ArrayJoin { input, .. }
        | Plan::Distinct { input }
        | Plan::LimitBy { input, .. }
        | Plan::Limit { input, .. }
        | Plan::Cut { input, .. }
        | Plan::Join { left: input, .. } => sort_behind_joins(input, place),
        _ => {}
    }
}

/// Gives the rows the column `place`, if each is made of one row in memory; else nothing changes.
fn number(plan: &mut Plan, place: &Col) -> bool {
    match plan {
        Plan::Values { columns, arrays, rows, .. } => {
            columns.push(place.clone());
            arrays.push(places(*rows));
            true
        }
        Plan::Project { input, exprs } => {
            let is_numbered = number(input, place);
            exprs.extend(is_numbered.then(|| as_it_is(place)));
            is_numbered
        }
        Plan::Extend { input, .. }
        | Plan::Filter { input, .. }
        | Plan::ArrayJoin { input, .. }
        | Plan::Join { left: input, .. } => number(input, place),
        _ => false,
    }
}

fn as_it_is(column: &Col) -> (Col, Expr) {
    (column.clone(), column.expr())
}
