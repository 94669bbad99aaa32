//! A window that nobody reads, as that of a view of which a query takes other columns, is not computed: it would sort all rows, keep
//! conditions from the scan, and give the rows another order than ClickHouse, which drops it.
//!
//! Invariant: each operator keeps its columns. Those of such a window get a constant.

use super::{Col, ColId, Plan};
use crate::expr::{Expr, may_fail};
use olly_types::Value;
use std::collections::BTreeSet;

impl Plan {
    /// Of a plan of which all columns are read.
    pub fn drop_unread_windows(&mut self) {
        if self.any(|plan| matches!(plan, Plan::Window { .. })) {
            drop_unread(self, None);
        }
    }
}

/// `read`: by the operators above. None: any column may be.
fn drop_unread(plan: &mut Plan, read: Option<BTreeSet<ColId>>) {
    let is_read = |c: &Col| read.as_ref().is_none_or(|read| read.contains(&c.id));
    if let Plan::Window { input, calls, .. } = plan
        && !calls.iter().any(|(c, ..)| is_read(c))
    {
        let blank = |c: &Col| (c.clone(), Expr::literal(Value::default_of(&c.ty), c.ty.clone()));
        let exprs = calls.iter().map(|(c, ..)| blank(c)).collect();
        *plan = Plan::Extend { input: std::mem::replace(input, Plan::One.into()), exprs };
    }
    // What may fail must not meet the constant, wherever it is computed although nobody reads it.
    let needed = |exprs: &[(Col, Expr)]| -> BTreeSet<ColId> {
        exprs.iter().filter(|(c, e)| is_read(c) || may_fail(e)).flat_map(|(_, e)| e.columns()).collect()
    };
    let own = |plan: &mut Plan| -> BTreeSet<ColId> { plan.parts_mut().0.iter().flat_map(|e| e.columns()).collect() };
    let beside = |own: BTreeSet<ColId>| read.as_ref().map(|read| read | &own);
    let below = match plan {
        Plan::Project { exprs, .. } => Some(needed(exprs)),
        Plan::Extend { exprs, .. } => beside(needed(exprs)),
        Plan::Aggregate { .. } => Some(own(plan)),
        Plan::Filter { .. }
        | Plan::ArrayJoin { .. }
        | Plan::Sort { .. }
        | Plan::Limit { .. }
        | Plan::LimitBy { .. }
        | Plan::Window { .. } => beside(own(plan)),
        // These may read columns that no expression names.
        _ => None,
    };
    plan.parts_mut().1.into_iter().for_each(|input| drop_unread(input, below.clone()));
}
