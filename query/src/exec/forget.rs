//! DataFusion believes things of rows that are not so, and then leaves keys out of a sort, or the sort itself, or ends groups early:
//! - Columns that are equal, constant or in order are no longer so behind ROLLUP, CUBE and GROUPING SETS.
//! - The result of an aggregation without keys is no constant behind an outer join. Behind an inner one it is forgotten after a sort
//!   that has gone below the join has left it out, and the plan is refused.
//! - The rows of a join are not in the order of the streamed side and then of the kept one: rows that tie get their partners in turn.
//! - The keys of groups are not unique in several sets, and behind a projection it takes whichever columns have their places for them.
//!   Rows in the order of unique columns count as in any order that begins with these.
//! - Partitions that are each in order by `a, b` are not so once they are merged by `a`.
//! - A random function of a constant is no constant, and those of equal columns are not equal.

use super::guard::over;
use super::node::{Operator, over_one_input, plain_properties};
use super::window::WindowExec;
use datafusion::common::Result as DfResult;
use datafusion::common::config::ConfigOptions;
use datafusion::execution::TaskContext;
use datafusion::logical_expr::JoinType;
use datafusion::physical_expr_common::physical_expr::is_volatile;
use datafusion::physical_optimizer::PhysicalOptimizerRule;
use datafusion::physical_plan::aggregates::{AggregateExec, AggregateMode};
use datafusion::physical_plan::execution_plan::replace_children_if_necessary;
use datafusion::physical_plan::joins::{HashJoinExec, NestedLoopJoinExec};
use datafusion::physical_plan::projection::ProjectionExec;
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
    fn optimize(&self, plan: Operator, config: &ConfigOptions) -> DfResult<Operator> {
        forgetting(plan, false, config.optimizer.join_reordering)
    }
    fn name(&self) -> &str {
        "Forget"
    }
    fn schema_check(&self) -> bool {
        true
    }
}

/// `asked`: an operator above goes by the order of its rows. `may_swap`: which side of a join is kept is not decided yet.
fn forgetting(plan: Operator, asked: bool, may_swap: bool) -> DfResult<Operator> {
    let asks = asked || goes_by_order(&plan);
    let inputs = plan.children().into_iter().map(|input| forgetting(Arc::clone(input), asks, may_swap));
    let inputs = inputs.collect::<DfResult<_>>()?;
    let plan = replace_children_if_necessary(plan, inputs)?;
    if plan.downcast_ref::<AggregateExec>().is_some_and(groups_known_rows_by_sets) {
        return over(plan, 0, ForgetExec::over);
    }
    let misleads = (is_outer_join(&plan) && reads_constants(&plan))
        || (asked && plan.downcast_ref::<AggregateExec>().is_some_and(gives_one_row))
        || plan.downcast_ref::<HashJoinExec>().is_some_and(|join| keeps_ordered_rows(join, may_swap))
        || (asked && plan.downcast_ref::<SortExec>().is_some_and(seems_finer))
        || (asked && plan.downcast_ref::<ProjectionExec>().is_some_and(is_random));
    Ok(if misleads { ForgetExec::over(plan) } else { plan })
}

/// Only below such an operator may an order be hidden: elsewhere it may be the result's, and a sort that nobody sees is dropped.
fn goes_by_order(plan: &Operator) -> bool {
    plan.is::<SortExec>()
        || plan.is::<WindowExec>()
        || plan.downcast_ref::<AggregateExec>().is_some_and(|stage| !stage.group_expr().is_empty())
}

/// Whether its rows may be taken to be in order by further keys. A subquery's sort without a limit has one partition, and no merge.
fn seems_finer(sort: &SortExec) -> bool {
    sort.fetch().is_some() || !sort.input().equivalence_properties().constraints().is_empty()
}

fn is_random(projection: &ProjectionExec) -> bool {
    projection.expr().iter().any(|e| is_volatile(&e.expr))
}

/// A join tells the constants of its first input alone, and its inputs may yet be swapped.
fn reads_constants(join: &Operator) -> bool {
    join.children().iter().any(|input| !input.equivalence_properties().constants().is_empty())
}

/// Hidden where it is made: a cross join on the way may tell of it only once its inputs are swapped.
fn gives_one_row(stage: &AggregateExec) -> bool {
    *stage.mode() != AggregateMode::Partial && stage.group_expr().is_true_no_grouping()
}

fn groups_known_rows_by_sets(stage: &AggregateExec) -> bool {
    let known = stage.input().equivalence_properties();
    stage.group_expr().has_grouping_set() && !(known.eq_group().is_empty() && known.oeq_class().is_empty())
}

fn keeps_ordered_rows(join: &HashJoinExec, may_swap: bool) -> bool {
    join.left().output_ordering().is_some() || (may_swap && join.right().output_ordering().is_some())
}

fn is_outer_join(node: &Operator) -> bool {
    let hashed = node.downcast_ref::<HashJoinExec>().map(HashJoinExec::join_type);
    let kind = hashed.or_else(|| node.downcast_ref::<NestedLoopJoinExec>().map(NestedLoopJoinExec::join_type));
    matches!(kind, Some(JoinType::Left | JoinType::Right | JoinType::Full))
}

/// Passes its rows on, and tells nothing of their order or of what is equal or unique in them.
#[derive(Debug)]
struct ForgetExec {
    input: Operator,
    properties: Arc<PlanProperties>,
}

impl ForgetExec {
    fn new(input: Operator) -> ForgetExec {
        ForgetExec { properties: plain_properties(input.schema(), &input), input }
    }

    fn over(input: Operator) -> Operator {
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
