//! DataFusion hands on what it knows of rows through operators that put NULL in some of them, and then leaves keys out of a sort, or
//! the sort itself. Columns that are equal, constant or in order are no longer so behind ROLLUP, CUBE and GROUPING SETS, and the result
//! of an aggregation without keys is no constant behind an outer join.

use super::guard::over;
use super::node::{over_one_input, plain_properties};
use datafusion::common::Result as DfResult;
use datafusion::common::config::ConfigOptions;
use datafusion::common::tree_node::{Transformed, TransformedResult, TreeNode};
use datafusion::execution::TaskContext;
use datafusion::logical_expr::JoinType;
use datafusion::physical_optimizer::PhysicalOptimizerRule;
use datafusion::physical_plan::aggregates::AggregateExec;
use datafusion::physical_plan::joins::{HashJoinExec, NestedLoopJoinExec};
use datafusion::physical_plan::{
    DisplayAs, DisplayFormatType, ExecutionPlan, ExecutionPlanProperties, PlanProperties, SendableRecordBatchStream,
};
use std::sync::Arc;

/// The rule; runs before all that look at the order of rows.
#[derive(Debug)]
pub struct Forget;

impl PhysicalOptimizerRule for Forget {
    fn optimize(&self, plan: Arc<dyn ExecutionPlan>, _: &ConfigOptions) -> DfResult<Arc<dyn ExecutionPlan>> {
        plan.transform_up(|node| {
            if node.downcast_ref::<AggregateExec>().is_some_and(groups_known_rows_by_sets) {
                return over(node, 0, ForgetExec::over).map(Transformed::yes);
            }
            if is_outer_join(&node) && !node.equivalence_properties().constants().is_empty() {
                return Ok(Transformed::yes(ForgetExec::over(node)));
            }
            Ok(Transformed::no(node))
        })
        .data()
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

fn is_outer_join(node: &Arc<dyn ExecutionPlan>) -> bool {
    let hashed = node.downcast_ref::<HashJoinExec>().map(HashJoinExec::join_type);
    let kind = hashed.or_else(|| node.downcast_ref::<NestedLoopJoinExec>().map(NestedLoopJoinExec::join_type));
    matches!(kind, Some(JoinType::Left | JoinType::Right | JoinType::Full))
}

/// Passes its rows on, and tells nothing of them.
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
    fn execute(&self, partition: usize, context: Arc<TaskContext>) -> DfResult<SendableRecordBatchStream> {
        self.input.execute(partition, context)
    }
}
