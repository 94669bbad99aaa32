//! The order of a join's rows without ORDER BY, which is ClickHouse's: that of the table that is streamed past the one in memory, rows
//! without a partner in their places. In memory is the right one (`plan/join.rs`), or the left one where it is known to have fewer rows.

use super::node::over_one_input;
use super::source::SourceExec;
use datafusion::common::Result as DfResult;
use datafusion::common::config::ConfigOptions;
use datafusion::common::tree_node::{Transformed, TransformedResult, TreeNode, TreeNodeRecursion};
use datafusion::execution::TaskContext;
use datafusion::logical_expr::JoinType;
use datafusion::physical_expr::PhysicalSortExpr;
use datafusion::physical_expr::expressions::Column;
use datafusion::physical_optimizer::PhysicalOptimizerRule;
use datafusion::physical_plan::aggregates::AggregateExec;
use datafusion::physical_plan::joins::{CrossJoinExec, HashJoinExec};
use datafusion::physical_plan::limit::GlobalLimitExec;
use datafusion::physical_plan::placeholder_row::PlaceholderRowExec;
use datafusion::physical_plan::projection::ProjectionExec;
use datafusion::physical_plan::sorts::sort::SortExec;
use datafusion::physical_plan::{
    DisplayAs, DisplayFormatType, ExecutionPlan, PlanProperties, SendableRecordBatchStream,
};
use std::sync::Arc;

/// Chooses the sides where DataFusion does not (`join_reordering` is off): it counts bytes, and guesses what a condition leaves.
#[derive(Debug)]
pub struct JoinSides;

impl PhysicalOptimizerRule for JoinSides {
    fn optimize(&self, plan: Arc<dyn ExecutionPlan>, config: &ConfigOptions) -> DfResult<Arc<dyn ExecutionPlan>> {
        if config.optimizer.join_reordering {
            return Ok(plan);
        }
        let pushed = pushed_limits(&plan)?;
        plan.transform_up(|node| {
            let fewer = |a, b| Some(rows(a, &pushed)? < rows(b, &pushed)?);
            if let Some(join) = node.downcast_ref::<HashJoinExec>()
                && fewer(join.right(), join.left()) == Some(true)
            {
                return join.swap_inputs(*join.partition_mode()).map(Transformed::yes);
            }
            // The rows of the first input are the outer loop here, and all in memory. With a single row the order is the same either way.
            if let Some(join) = node.downcast_ref::<CrossJoinExec>()
                && !is_one_row(join.left())
                && (is_one_row(join.right()) || fewer(join.left(), join.right()) == Some(true))
            {
                return join.swap_inputs().map(Transformed::yes);
            }
            Ok(Transformed::no(node))
        })
        .data()
    }
    fn name(&self) -> &str {
        "JoinSides"
    }
    fn schema_check(&self) -> bool {
        true
    }
}

/// The limits that DataFusion has given the sides of cross joins for a LIMIT above them. ClickHouse has none there.
fn pushed_limits(plan: &Arc<dyn ExecutionPlan>) -> DfResult<Vec<usize>> {
    let mut found = Vec::new();
    plan.apply(|node| {
        if let Some(limit) = node.downcast_ref::<GlobalLimitExec>()
            && behind_projections(limit.input()).is::<CrossJoinExec>()
        {
            found.extend(limit.fetch().map(|fetch| fetch.saturating_add(limit.skip())));
        }
        Ok(TreeNodeRecursion::Continue)
    })?;
    Ok(found)
}

fn behind_projections(plan: &Arc<dyn ExecutionPlan>) -> &Arc<dyn ExecutionPlan> {
    plan.downcast_ref::<ProjectionExec>().map_or(plan, |projection| behind_projections(projection.input()))
}

/// The rows that ClickHouse expects of a plan: those of a whole table, whatever groups or sorts them, or as many as a limit takes
/// that is none of those `pushed`.
fn rows(plan: &Arc<dyn ExecutionPlan>, pushed: &[usize]) -> Option<usize> {
    if let Some(source) = plan.downcast_ref::<SourceExec>() {
        return source.expected_rows();
    }
    let passes = plan.is::<ProjectionExec>()
        || plan.is::<AggregateExec>()
        || plan.is::<SortExec>()
        || plan.is::<GlobalLimitExec>();
    let below = if passes { rows(plan.children().first()?, pushed) } else { None };
    below.into_iter().chain(plan.fetch().filter(|fetch| !pushed.contains(fetch))).min()
}

/// Whether a plan is known to give no more than one row.
fn is_one_row(plan: &Arc<dyn ExecutionPlan>) -> bool {
    let plan = behind_projections(plan);
    plan.is::<PlaceholderRowExec>()
        || plan.downcast_ref::<AggregateExec>().is_some_and(|stage| stage.group_expr().is_true_no_grouping())
}

/// The join with rows of the streamed side that have no partner in their places. DataFusion puts them behind the others of their batch unless
/// that side is sorted, so it is told so; `properties` are the join's without that, which is all that operators above it may know.
pub(super) fn in_places(join: Arc<dyn ExecutionPlan>) -> DfResult<Arc<dyn ExecutionPlan>> {
    // Of a FULL JOIN they always stand behind their batch.
    if !join.downcast_ref::<HashJoinExec>().is_some_and(|j| *j.join_type() == JoinType::Right) {
        return Ok(join);
    }
    let properties = Arc::clone(join.properties());
    let children = join.children().into_iter().cloned().collect::<Vec<_>>();
    let [kept, streamed] = children.as_slice() else { return Ok(join) };
    let schema = streamed.schema();
    let Some(first) = schema.fields().first() else { return Ok(join) };
    let mut told = PlanProperties::clone(streamed.properties());
    let mut order = told.equivalence_properties().clone();
    order.add_ordering([PhysicalSortExpr::new_default(Arc::new(Column::new(first.name(), 0)))]);
    told.set_eq_properties(order);
    let streamed = Arc::new(ToldExec { input: Arc::clone(streamed), properties: Arc::new(told) });
    #[allow(deprecated)]
    let input = join.with_new_children(vec![Arc::clone(kept), streamed])?;
    Ok(Arc::new(ToldExec { input, properties }))
}

/// Its input, with other things known of it.
#[derive(Debug)]
pub(super) struct ToldExec {
    input: Arc<dyn ExecutionPlan>,
    properties: Arc<PlanProperties>,
}

impl DisplayAs for ToldExec {
    fn fmt_as(&self, _: DisplayFormatType, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Told")
    }
}

impl ExecutionPlan for ToldExec {
    over_one_input!("ToldExec", |own, input| ToldExec { input, properties: Arc::clone(&own.properties) });
    fn properties(&self) -> &Arc<PlanProperties> {
        &self.properties
    }
    fn execute(&self, partition: usize, context: Arc<TaskContext>) -> DfResult<SendableRecordBatchStream> {
        self.input.execute(partition, context)
    }
}
