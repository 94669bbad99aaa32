//! A subquery's column that may fail is computed where the query around it reads it, if that does so for some rows alone: behind
//! ORDER BY … LIMIT, or in a branch. So `SELECT if(n > 0, mean, 0) FROM (SELECT n, intDiv(total, n) AS mean …)` does not divide by zero,
//! as in ClickHouse.
//!
//! Invariant: each operator keeps its columns, and only those below one that names its own get more. What nobody reads any more is
//! dropped with all other such columns.

use super::{Col, ColId, Plan};
use crate::expr::{Expr, certain_arguments, fails_itself, may_fail};
use std::collections::{BTreeMap, HashMap};

/// Branches in which one value is computed, at most: a row may get to them all.
const MOST_BRANCHES: usize = 3;

/// Nodes of an expression that is moved, at most: each subquery of a chain may double it.
const MOST_NODES: usize = 200;

impl Plan {
    /// Only what a list computes, and may fail at, is moved.
    pub fn compute_late(&mut self) {
        if self.any(|own| matches!(own, Plan::Project { exprs, .. } if exprs.iter().any(|(_, e)| may_fail(e)))) {
            self.move_up();
        }
    }

    /// From the top down, so that a value goes to the last operator that it can reach.
    fn move_up(&mut self) {
        let list = |columns: Vec<Col>, values: &HashMap<ColId, Expr>| -> Vec<(Col, Expr)> {
            columns.into_iter().map(|c| (c.clone(), with_values(&c.expr(), values))).collect()
        };
        // Of an operator that hands on what its input has: the columns that it had.
        let own = match self {
            Plan::Project { .. } | Plan::Aggregate { .. } => {
                into_branches(self);
                None
            }
            Plan::Filter { .. } => {
                let columns = self.columns();
                into_branches(self).then(|| list(columns, &HashMap::new()))
            }
            Plan::Limit { input, .. } if matches!(**input, Plan::Sort { fetch: Some(_), .. }) => {
                let columns = input.columns();
                let values = taken(input, columns.iter().map(|c| c.id).collect());
                (!values.is_empty()).then(|| list(columns, &values))
            }
            _ => None,
        };
        self.parts_mut().1.into_iter().for_each(Plan::move_up);
        if let Some(exprs) = own {
            *self = Plan::Project { input: std::mem::replace(self, Plan::One).into(), exprs };
        }
    }
}

/// Lets the expressions of an operator compute the columns that they read in a few branches and nowhere else. Whether there were any.
fn into_branches(plan: &mut Plan) -> bool {
    let is_filter = matches!(plan, Plan::Filter { .. });
    let (exprs, mut inputs) = plan.parts_mut();
    let mut branches = BTreeMap::new();
    // Conditions go below the subquery's list one by one, and guard each other there.
    let roots = exprs.iter().flat_map(|e| if is_filter { e.operands("and") } else { vec![&**e] });
    roots.for_each(|e| count_branches(e, false, &mut branches));
    let wanted = branches.iter().filter(|(_, n)| **n <= MOST_BRANCHES).map(|(id, _)| *id).collect();
    let mut values = inputs.pop().map(|input| taken(input, wanted)).unwrap_or_default();
    drop_repeated(&mut values, &branches);
    if !values.is_empty() {
        exprs.into_iter().for_each(|e| *e = with_values(e, &values));
    }
    !values.is_empty()
}

/// Leaves out the values with a dear part that too many branches would compute: the subquery's list does so once for all its columns.
fn drop_repeated(values: &mut HashMap<ColId, Expr>, branches: &BTreeMap<ColId, usize>) {
    let dear_parts = |value: &Expr| {
        let mut keys = Vec::new();
        value.visit(&mut |e| keys.extend((fails_itself(e) && !e.columns().is_empty()).then(|| e.key())));
        keys
    };
    let mut uses: HashMap<String, usize> = HashMap::new();
    for (id, count) in branches {
        for key in values.get(id).map(dear_parts).unwrap_or_default() {
            *uses.entry(key).or_default() += count;
        }
    }
    values.retain(|_, value| dear_parts(value).iter().all(|key| uses.get(key).is_none_or(|n| *n <= MOST_BRANCHES)));
}

/// For each column in how many branches it is read; `usize::MAX` where it is read elsewhere.
fn count_branches(e: &Expr, is_in_branch: bool, counts: &mut BTreeMap<ColId, usize>) {
    match (e.as_column(), certain_arguments(e)) {
        (Some(id), _) => {
            let count = counts.entry(id).or_default();
            *count = if is_in_branch { count.saturating_add(1) } else { usize::MAX };
        }
        // A lambda would compute it for each item, and a call that catches errors would catch its own. A function of the rows'
        // order would see only those that take the branch.
        (None, certain) if certain == 0 || e.is_of_order() => {
            counts.extend(e.columns().into_iter().map(|id| (id, usize::MAX)));
        }
        (None, certain) => {
            for (i, child) in e.children().iter().enumerate() {
                count_branches(child, is_in_branch || i >= certain, counts);
            }
        }
    }
}

/// The expressions of those `wanted` columns that may fail and that no operator on their way reads. The plan gives what these read.
fn taken(plan: &mut Plan, mut wanted: Vec<ColId>) -> HashMap<ColId, Expr> {
    if wanted.is_empty() {
        return HashMap::new();
    }
    match plan {
        Plan::Filter { .. } | Plan::Sort { .. } | Plan::Limit { .. } => {
            let (own, mut inputs) = plan.parts_mut();
            let read: Vec<ColId> = own.iter().flat_map(|e| e.columns()).collect();
            wanted.retain(|id| !read.contains(id));
            inputs.pop().map(|input| taken(input, wanted)).unwrap_or_default()
        }
        Plan::Project { input, exprs } => {
            let list: HashMap<ColId, &Expr> = exprs.iter().map(|(c, e)| (c.id, e)).collect();
            let own = || wanted.iter().filter_map(|id| Some((*id, *list.get(id)?)));
            let mut read = BTreeMap::new();
            own().for_each(|(_, e)| count_branches(e, true, &mut read));
            let below = taken(input, read.into_iter().filter(|(_, n)| *n < usize::MAX).map(|(id, _)| id).collect());
            // Where the list gives another value under a column's number, it cannot hand that column on.
            let is_free = |id: &ColId| list.get(id).is_none_or(|e| e.as_column() == Some(*id));
            let values: HashMap<ColId, Expr> = own()
                .map(|(id, e)| (id, with_values(e, &below)))
                .filter(|(_, e)| can_wait(e) && e.columns().iter().all(is_free))
                .collect();
            let mut more = BTreeMap::new();
            for value in values.values() {
                value.visit(&mut |e| {
                    more.extend(e.as_column().filter(|id| !list.contains_key(id)).map(|id| (id, e.clone())));
                });
            }
            exprs.extend(more.into_iter().map(|(id, e)| (Col { id, ty: e.ty.clone() }, e)));
            values
        }
        _ => HashMap::new(),
    }
}

/// Whether it may fail for a row, has the same value for that wherever it is computed, and is not too large to be copied.
fn can_wait(e: &Expr) -> bool {
    let mut nodes = 0;
    e.visit(&mut |_| nodes += 1);
    let is_of_its_row = e.deterministic() && !e.depends_on_order() && !e.depends_on_block() && !e.columns().is_empty();
    nodes <= MOST_NODES && is_of_its_row && may_fail(e)
}

fn with_values(e: &Expr, values: &HashMap<ColId, Expr>) -> Expr {
    e.rewrite(&mut |part| values.get(&part.as_column()?).filter(|value| value.ty == part.ty).cloned())
}
