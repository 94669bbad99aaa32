//! DataFusion believes things of rows that are not so, and then leaves keys out of a sort, or the sort itself, or ends groups early:
//! - Columns that are equal, constant or in order are no longer so behind ROLLUP, CUBE and GROUPING SETS.
//! - The result of an aggregation without keys is no constant behind an outer join.
//! - The rows of a join are not in the order of the streamed side and then of the kept one: rows that tie get their partners in turn.
//! - The keys of groups are not unique in several sets, and behind a projection it takes whichever columns have their places for them.

use super::guard::over;
use super::node::{over_one_input, plain_properties};
use super::window::WindowExec;
use datafusion::common::Result as DfResult;
use datafusion::common::config::ConfigOptions;
use datafusion::common::tree_node::{Transformed, TransformedResult, TreeNode};
use datafusion::execution::TaskContext;
use datafusion::logical_expr::JoinType;
use datafusion::physical_optimizer::PhysicalOptimizerRule;
use datafusion::physical_plan::aggregates::AggregateExec;
use datafusion::physical_plan::execution_plan::replace_children_if_necessary;
use datafusion::physical_plan::joins::{HashJoinExec, NestedLoopJoinExec};
use datafusion::physical_plan::sorts::sort::SortExec;
use datafusion::physical_plan::statistics::{ChildStats, StatisticsArgs};
use datafusion::physical_plan::{
    DisplayAs, DisplayFormatType, ExecutionPlan, ExecutionPlanProperties, PlanProperties, SendableRecordBatchStream,
    Statistics,
};
use std::sync::Arc;

/// The rule; runs before all that look at the order of rows.
#[derive(Debug)]
pub struct Forget;

impl PhysicalOptimizerRule for Forget {
    fn optimize(&self, plan: Arc<dyn ExecutionPlan>, config: &ConfigOptions) -> DfResult<Arc<dyn ExecutionPlan>> {
        let may_swap = config.optimizer.join_reordering;
        let plan = plan.transform_up(|node| {
            if node.downcast_ref::<AggregateExec>().is_some_and(groups_known_rows_by_sets) {
                return over(node, 0, ForgetExec::over).map(Transformed::yes);
            }
            if (is_outer_join(&node) && !node.equivalence_properties().constants().is_empty())
                || node.downcast_ref::<HashJoinExec>().is_some_and(|join| keeps_ordered_rows(join, may_swap))
            {
                return Ok(Transformed::yes(ForgetExec::over(node)));
            }
            Ok(Transformed::no(node))
        });
        without_unique_keys(plan.data()?, false)
    }
    fn name(&self) -> &str {
        "Forget"
    }
    fn schema_check(&self) -> bool {
        true
    }
}

fn groups_known_rows_by_sets(stage: &AggregateExec) -> bool {
    let known = stage.input().equivalence_properties();
    stage.group_expr().has_grouping_set() && !(known.eq_group().is_empty() && known.oeq_class().is_empty())
}

/// `may_swap`: which side is kept is not decided yet.
fn keeps_ordered_rows(join: &HashJoinExec, may_swap: bool) -> bool {
    join.left().output_ordering().is_some() || (may_swap && join.right().output_ordering().is_some())
}

/// Rows in the order of unique columns count as in any order that begins with these. So a sort does not learn of such columns where
/// another order is `asked` for above it.
fn without_unique_keys(plan: Arc<dyn ExecutionPlan>, asked: bool) -> DfResult<Arc<dyn ExecutionPlan>> {
    let is_sort = plan.is::<SortExec>();
    let asks = asked || is_sort || plan.is::<WindowExec>();
    let mut children = Vec::new();
    for child in plan.children() {
        let child = without_unique_keys(Arc::clone(child), asks)?;
        let misleads = is_sort && asked && !child.equivalence_properties().constraints().is_empty();
        children.push(if misleads { ForgetExec::over(child) } else { child });
    }
    replace_children_if_necessary(plan, children)
}

fn is_outer_join(node: &Arc<dyn ExecutionPlan>) -> bool {
    let hashed = node.downcast_ref::<HashJoinExec>().map(HashJoinExec::join_type);
    let kind = hashed.or_else(|| node.downcast_ref::<NestedLoopJoinExec>().map(NestedLoopJoinExec::join_type));
    matches!(kind, Some(JoinType::Left | JoinType::Right | JoinType::Full))
}

/// Passes its rows on, and tells nothing of their order or of what is equal or unique in them.
#[derive(Debug)]
struct ForgetExec {
    input: Arc<dyn ExecutionPlan>,
    properties: Arc<PlanProperties>,
}

impl ForgetExec {
    fn new(input: Arc<dyn ExecutionPlan>) -> ForgetExec {
        ForgetExec { properties: plain_properties(input.schema(), &input), input }
    }

    fn over(input: Arc<dyn ExecutionPlan>) -> Arc<dyn ExecutionPlan> {
        Arc::new(ForgetExec::new(input))
    }
}

impl DisplayAs for ForgetExec {
    fn fmt_as(&self, _: DisplayFormatType, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Rows of which nothing is known")
    }
}

impl ExecutionPlan for ForgetExec {
    over_one_input!("ForgetExec", |_, input| ForgetExec::new(input), |_| false);
    fn properties(&self) -> &Arc<PlanProperties> {
        &self.properties
    }
    // The sides of joins above are chosen by these.
    fn child_stats_requests(&self, partition: Option<usize>) -> Vec<ChildStats> {
        vec![ChildStats::At(partition)]
    }
    fn statistics_from_inputs(&self, inputs: &[Arc<Statistics>], _: &StatisticsArgs) -> DfResult<Arc<Statistics>> {
        Ok(inputs.first().map_or_else(|| Arc::new(Statistics::new_unknown(&self.schema())), Arc::clone))
    }
    fn execute(&self, partition: usize, context: Arc<TaskContext>) -> DfResult<SendableRecordBatchStream> {
        self.input.execute(partition, context)
    }
}
