//! Conditions move towards the scans, where they leave out granules: through DataFusion's operators by its rule, and through ours.

use super::match_join::MatchJoin;
use super::rows::Rows;
use crate::expr::{Expr, fails_itself};
use crate::plan::MOST_CONDITIONS;
use crate::plan::udf::{ExprUdf, without_row_bytes};
use datafusion::common::Result;
use datafusion::common::tree_node::{Transformed, TreeNode, TreeNodeRecursion};
use datafusion::logical_expr::utils::{conjunction, split_conjunction};
use datafusion::logical_expr::{Expr as DfExpr, Extension, Filter, LogicalPlan, UserDefinedLogicalNode};
use datafusion::optimizer::push_down_filter::PushDownFilter;
use datafusion::optimizer::{ApplyOrder, OptimizerConfig, OptimizerRule};
use std::collections::HashMap;
use std::sync::Arc;

/// The rule. DataFusion's would give a condition to all inputs of a node of ours, and also one that is random or may fail.
#[derive(Debug, Default)]
pub struct PushDown(PushDownFilter);

impl OptimizerRule for PushDown {
    fn name(&self) -> &str {
        self.0.name()
    }
    fn apply_order(&self) -> Option<ApplyOrder> {
        self.0.apply_order()
    }
    fn rewrite(&self, plan: LogicalPlan, config: &dyn OptimizerConfig) -> Result<Transformed<LogicalPlan>> {
        let (conditions, below) = conditions_of(&plan);
        if has_too_many_copies(&conditions, below)? || would_leave_rows(&conditions, below) {
            return Ok(Transformed::no(plan));
        }
        if let Some(apart) = excess_on_top(&conditions, below)? {
            return Ok(Transformed::yes(apart));
        }
        if let Some(apart) = random_on_top(&conditions, below) {
            return Ok(Transformed::yes(apart));
        }
        of_plain_keys(plan)?.transform_data(|plan| self.0.rewrite(plan, config))?.transform_data(through_ours)
    }
}

/// A condition that has moved below groups by an array or a map asks the value itself, and not its copy out of the key's bytes.
fn of_plain_keys(plan: LogicalPlan) -> Result<Transformed<LogicalPlan>> {
    if !matches!(plan, LogicalPlan::Filter(_)) {
        return Ok(Transformed::no(plan));
    }
    plan.map_expressions(|condition| {
        condition.transform_up(|e| match without_row_bytes(&e) {
            Some(plain) => Ok(Transformed::yes(plain)),
            None => Ok(Transformed::no(e)),
        })
    })
}

/// Nodes that the copies of a condition may have in all queries of a UNION.
const COPIED: usize = 200_000;

/// Places in which conditions may read a column once they have moved below a projection.
const MOST_READS: usize = 20_000;

/// The conditions that stand on each other, and what is below them. DataFusion makes one of them, and moves it at once.
fn conditions_of(plan: &LogicalPlan) -> (Vec<&DfExpr>, &LogicalPlan) {
    let (mut below, mut conditions) = (plan, Vec::new());
    while let LogicalPlan::Filter(filter) = below {
        conditions.push(&filter.predicate);
        below = &*filter.input;
    }
    (conditions, below)
}

/// Whether one of them reads no column, which DataFusion moves below anything, and the node makes rows even of none.
fn would_leave_rows(conditions: &[&DfExpr], below: &LogicalPlan) -> bool {
    let makes_rows = match below {
        LogicalPlan::Aggregate(groups) => matches!(groups.group_expr.as_slice(), [] | [DfExpr::GroupingSet(_)]),
        LogicalPlan::Extension(Extension { node }) => {
            node.as_any().downcast_ref::<Rows>().is_some_and(Rows::makes_rows)
        }
        _ => false,
    };
    makes_rows && conditions.iter().copied().flat_map(split_conjunction).any(|e| !e.any_column_refs())
}

/// The conditions with the random ones on top, where they stay. DataFusion would ask those over groups of each row, and move one that
/// reads no column below anything, where there are other rows. The others move when the rule comes to them.
fn random_on_top(conditions: &[&DfExpr], below: &LogicalPlan) -> Option<LogicalPlan> {
    let stays = |e: &&DfExpr| e.is_volatile() && (matches!(below, LogicalPlan::Aggregate(_)) || !e.any_column_refs());
    let (random, plain): (Vec<_>, _) = conditions.iter().rev().copied().flat_map(split_conjunction).partition(stays);
    (!random.is_empty()).then(|| filtered(filtered(below.clone(), plain), random))
}

/// The conditions with those on top that are too many, or would grow too large. Those of many subqueries add up; and below a projection
/// they have its expressions in the places of their columns, which may double them with each subquery.
fn excess_on_top(conditions: &[&DfExpr], below: &LogicalPlan) -> Result<Option<LogicalPlan>> {
    /// In how many places it reads a column, where these columns stand for so many.
    fn reads(e: &DfExpr, each: &HashMap<&str, usize>) -> Result<usize> {
        let mut all = 0;
        e.apply(|part| {
            if let DfExpr::Column(column) = part {
                all += each.get(column.name.as_str()).copied().unwrap_or(1);
            }
            Ok(TreeNodeRecursion::Continue)
        })?;
        Ok(all)
    }
    let (plain, mut computed) = (HashMap::new(), HashMap::new());
    if let (LogicalPlan::Projection(projection), [_, ..]) = (below, conditions) {
        for (field, e) in projection.schema.fields().iter().zip(&projection.expr) {
            computed.insert(field.name().as_str(), reads(e, &plain)?);
        }
    }
    let (mut moving, mut staying, mut all) = (Vec::new(), Vec::new(), 0);
    for e in conditions.iter().rev().copied().flat_map(split_conjunction) {
        let after = reads(e, &computed)?;
        let fits = moving.len() < MOST_CONDITIONS && (all + after <= MOST_READS || after <= reads(e, &plain)?);
        // One that stays may be the guard of a later one.
        if fits && (staying.is_empty() || !e.is_volatile() && is_safe(e)) {
            all += after;
            moving.push(e);
        } else {
            staying.push(e);
        }
    }
    let on_top = |plan, some: &[&DfExpr]| filtered(plan, some.to_vec());
    Ok((!staying.is_empty()).then(|| staying.chunks(MOST_CONDITIONS).fold(filtered(below.clone(), moving), on_top)))
}

/// Whether they stay above a UNION.
fn has_too_many_copies(conditions: &[&DfExpr], below: &LogicalPlan) -> Result<bool> {
    if conditions.is_empty() || !matches!(below, LogicalPlan::Union(_)) {
        return Ok(false);
    }
    let (mut nodes, mut copies) = (0_usize, 0_usize);
    for condition in conditions {
        condition.apply(|_| {
            nodes += 1;
            Ok(TreeNodeRecursion::Continue)
        })?;
    }
    below.apply(|node| {
        if let LogicalPlan::Union(union) = node {
            copies += union.inputs.len();
        }
        Ok(TreeNodeRecursion::Continue)
    })?;
    Ok(nodes.saturating_mul(copies) > COPIED)
}

fn through_ours(plan: LogicalPlan) -> Result<Transformed<LogicalPlan>> {
    let LogicalPlan::Filter(filter) = &plan else { return Ok(Transformed::no(plan)) };
    let LogicalPlan::Extension(Extension { node }) = &*filter.input else { return Ok(Transformed::no(plan)) };
    let mut above = split_conjunction(&filter.predicate);
    let all = above.len();
    let below = |(i, input): (usize, &LogicalPlan)| {
        let moves = |e: &mut &DfExpr| {
            !e.is_volatile() && e.column_refs().iter().all(|c| input.schema().has_column(c)) && passes(&**node, i, e)
        };
        filtered(input.clone(), above.extract_if(.., moves).collect())
    };
    let inputs = node.inputs().into_iter().enumerate().map(below).collect();
    if above.len() == all {
        return Ok(Transformed::no(plan));
    }
    let node = node.with_exprs_and_inputs(node.expressions(), inputs)?;
    Ok(Transformed::yes(filtered(LogicalPlan::Extension(Extension { node }), above)))
}

/// Whether a condition on the columns of one of a node's inputs is asked there.
fn passes(node: &dyn UserDefinedLogicalNode, input: usize, e: &DfExpr) -> bool {
    if let Some(join) = node.as_any().downcast_ref::<MatchJoin>() {
        return join.lets_through()[input];
    }
    let Some(rows) = node.as_any().downcast_ref::<Rows>() else { return false };
    let read = e.column_refs();
    !read.is_empty() && read.iter().all(|c| rows.deciding().contains(&c.name)) && is_safe(e)
}

/// Whether it is no error for rows that other conditions would have left out.
fn is_safe(e: &DfExpr) -> bool {
    match ExprUdf::of(e) {
        Some((udf, args)) => takes_all_rows(&udf.expr) && args.iter().all(is_safe),
        None => matches!(e, DfExpr::Column(_)),
    }
}

/// A search for a constant pattern is dear, but no text is an error to it.
fn takes_all_rows(e: &Expr) -> bool {
    let searches = |name: &&str| matches!(e.call(name), Some([_, pattern]) if pattern.as_literal().is_some());
    (!fails_itself(e) || ["like", "notLike", "ilike", "notILike", "match"].iter().any(searches))
        && e.children().iter().all(takes_all_rows)
}

fn filtered(input: LogicalPlan, all: Vec<&DfExpr>) -> LogicalPlan {
    match conjunction(all.into_iter().cloned()) {
        Some(predicate) => LogicalPlan::Filter(Filter::new(predicate, Arc::new(input))),
        None => input,
    }
}
