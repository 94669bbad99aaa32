//! Conditions are evaluated in the query's order, and one that may fail only for the rows that those before it let through:
//! `WHERE m['code'] != '' AND toUInt16(m['code']) >= 500` asks for no number where there is none, as in ClickHouse. Only harmless ones
//! on a table's keys go ahead, since ClickHouse does not read what they leave out: last year's texts do not fail `… AND time > yesterday()`.
//!
//! DataFusion puts the conditions of nested filters together, those of the outer one first, and evaluates AND over whole
//! batches. Each of our conditions knows its place in the query, by which this rule puts them back in order.

use super::source::SourceExec;
use super::time_bounds::takes_all_times;
use crate::expr::{Expr, fails_itself, may_fail};
use crate::plan::udf::ExprUdf;
use arrow::datatypes::SchemaRef;
use datafusion::common::config::ConfigOptions;
use datafusion::common::tree_node::{Transformed, TransformedResult, TreeNode};
use datafusion::error::Result;
use datafusion::logical_expr::Operator;
use datafusion::physical_expr::expressions::{binary, case, lit};
use datafusion::physical_expr::utils::{collect_columns, split_conjunction};
use datafusion::physical_expr::{PhysicalExpr, ScalarFunctionExpr};
use datafusion::physical_optimizer::PhysicalOptimizerRule;
use datafusion::physical_plan::ExecutionPlan;
use datafusion::physical_plan::filter::{FilterExec, FilterExecBuilder};
use datafusion::physical_plan::joins::utils::JoinFilter;
use datafusion::physical_plan::joins::{HashJoinExec, NestedLoopJoinExec, NestedLoopJoinExecBuilder};
use datafusion::physical_plan::repartition::RepartitionExec;
use std::sync::Arc;

/// The rule.
#[derive(Debug)]
pub struct Conditions;

impl PhysicalOptimizerRule for Conditions {
    fn optimize(&self, plan: Arc<dyn ExecutionPlan>, _: &ConfigOptions) -> Result<Arc<dyn ExecutionPlan>> {
        plan.transform_up(|node| {
            let changed: Option<Arc<dyn ExecutionPlan>> = if let Some(filter) = node.downcast_ref::<FilterExec>() {
                match guarded(filter.predicate(), &filter.input().schema(), keys_of(filter.input()))? {
                    Some(all) => Some(Arc::new(FilterExecBuilder::from(filter).with_predicate(all).build()?)),
                    None => None,
                }
            } else if let Some(join) = node.downcast_ref::<HashJoinExec>() {
                match join.filter().map(guarded_join).transpose()?.flatten() {
                    Some(filter) => Some(join.builder().with_filter(Some(filter)).build_exec()?),
                    None => None,
                }
            } else if let Some(join) = node.downcast_ref::<NestedLoopJoinExec>() {
                match join.filter().map(guarded_join).transpose()?.flatten() {
                    Some(filter) => {
                        Some(Arc::new(NestedLoopJoinExecBuilder::from(join).with_filter(Some(filter)).build()?))
                    }
                    None => None,
                }
            } else {
                None
            };
            Ok(changed.map_or_else(|| Transformed::no(node), Transformed::yes))
        })
        .data()
    }
    fn name(&self) -> &str {
        "Conditions"
    }
    fn schema_check(&self) -> bool {
        true
    }
}

/// Conditions of a join beside its keys, in their order.
fn guarded_join(filter: &JoinFilter) -> Result<Option<JoinFilter>> {
    let all = guarded(filter.expression(), filter.schema(), &[])?;
    Ok(all.map(|all| JoinFilter::new(all, filter.column_indices().to_vec(), Arc::clone(filter.schema()))))
}

/// The places of the columns of a table's keys, where the operator gives that table's rows as they were read.
pub(super) fn keys_of(operator: &Arc<dyn ExecutionPlan>) -> &[usize] {
    match (operator.downcast_ref::<SourceExec>(), operator.downcast_ref::<RepartitionExec>()) {
        (Some(source), _) => &source.keys,
        (_, Some(spread)) => keys_of(spread.input()),
        _ => &[],
    }
}

/// The conditions in their order, each that may fail behind those before it; None where any order will do. `keys`: see [`keys_of`].
pub(super) fn guarded(
    predicate: &Arc<dyn PhysicalExpr>,
    schema: &SchemaRef,
    keys: &[usize],
) -> Result<Option<Arc<dyn PhysicalExpr>>> {
    let mut conditions: Vec<(u32, bool, &Arc<dyn PhysicalExpr>)> = Vec::new();
    for e in split_conjunction(predicate) {
        conditions.push((ours(e).map_or(0, |udf| udf.place), fails(e)?, e));
    }
    // Stable: what is no condition of the query stays ahead.
    conditions.sort_by_key(|(place, _, _)| *place);
    // A function of the rows' order would see others.
    if !keys.is_empty() && conditions.iter().any(|(_, fails, _)| *fails) && is_made_of(predicate, Expr::deterministic)?
    {
        let is_of_keys = |e| collect_columns(e).iter().all(|column| keys.contains(&column.index()));
        conditions.sort_by_cached_key(|(_, _, e)| !(is_of_keys(*e) && is_made_of(e, is_harmless).unwrap_or(false)));
    }
    if conditions.len() < 2 || !conditions.iter().skip(1).any(|(_, fails, _)| *fails) {
        return Ok(None);
    }
    let mut all: Option<Arc<dyn PhysicalExpr>> = None;
    for (_, fails, e) in conditions {
        let e = Arc::clone(e);
        all = Some(match all {
            None => e,
            Some(before) if fails => case(None, vec![(before, e)], Some(lit(false)))?,
            Some(before) => binary(before, Operator::And, e, schema)?,
        });
    }
    Ok(all)
}

pub(super) fn ours(e: &Arc<dyn PhysicalExpr>) -> Option<&ExprUdf> {
    let call = e.downcast_ref::<ScalarFunctionExpr>()?;
    call.fun().inner().downcast_ref::<ExprUdf>()
}

/// Whether it, or what a column of it stands for below a projection, may fail.
pub(super) fn fails(e: &Arc<dyn PhysicalExpr>) -> Result<bool> {
    Ok(!is_made_of(e, |own| !may_fail(own))?)
}

/// Whether all our expressions in it are such.
fn is_made_of(e: &Arc<dyn PhysicalExpr>, such: fn(&Expr) -> bool) -> Result<bool> {
    Ok(!e.exists(|node| Ok(ours(node).is_some_and(|udf| !such(&udf.expr))))?)
}

/// Whether no row makes it fail.
fn is_harmless(e: &Expr) -> bool {
    (!fails_itself(e) || takes_all_times(e)) && e.children().iter().all(is_harmless)
}
