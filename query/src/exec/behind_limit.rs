//! Keeps what belongs behind a LIMIT there. DataFusion pushes a projection below a sort where it makes rows narrower, and would
//! evaluate expressions that may fail for rows that the limit leaves out, and those that depend on the order of rows before these are
//! sorted. And it pushes the sort of a query below the LIMIT of its subquery, which then takes other rows.

use super::before_limit::LIMITING;
use super::conditions::{fails, has_part};
use super::node::over_one_input;
use super::window::WindowExec;
use crate::expr::Expr;
use datafusion::common::Result as DfResult;
use datafusion::common::config::ConfigOptions;
use datafusion::common::tree_node::{Transformed, TransformedResult, TreeNode};
use datafusion::execution::TaskContext;
use datafusion::physical_optimizer::PhysicalOptimizerRule;
use datafusion::physical_plan::execution_plan::replace_children_if_necessary;
use datafusion::physical_plan::limit::{GlobalLimitExec, LocalLimitExec};
use datafusion::physical_plan::projection::ProjectionExec;
use datafusion::physical_plan::sorts::sort::SortExec;
use datafusion::physical_plan::{
    DisplayAs, DisplayFormatType, ExecutionPlan, PlanProperties, SendableRecordBatchStream,
};
use std::sync::Arc;

/// The rule; runs before all that move projections.
#[derive(Debug)]
pub struct BehindLimits;

impl PhysicalOptimizerRule for BehindLimits {
    fn optimize(&self, plan: Arc<dyn ExecutionPlan>, _: &ConfigOptions) -> DfResult<Arc<dyn ExecutionPlan>> {
        under_sorts(plan, false)?
            .transform_up(|node| {
                let Some(projection) = node.downcast_ref::<ProjectionExec>() else { return Ok(Transformed::no(node)) };
                let input = projection.input();
                if !LIMITING.contains(&input.name()) {
                    return Ok(Transformed::no(node));
                }
                if !projection.expr().iter().any(|e| fails(&e.expr) || has_part(&e.expr, Expr::depends_on_order)) {
                    return Ok(Transformed::no(node));
                }
                let input: Arc<dyn ExecutionPlan> =
                    Arc::new(BehindLimitExec { input: Arc::clone(input), sorted: false });
                #[allow(deprecated)]
                node.with_new_children(vec![input]).map(Transformed::yes)
            })
            .data()
    }
    fn name(&self) -> &str {
        "BehindLimits"
    }
    fn schema_check(&self) -> bool {
        true
    }
}

/// Puts a wall above each limit that has a sort somewhere above. `sorted`: there is one, and no wall in between.
fn under_sorts(plan: Arc<dyn ExecutionPlan>, sorted: bool) -> DfResult<Arc<dyn ExecutionPlan>> {
    let limit = plan.is::<GlobalLimitExec>() || plan.is::<LocalLimitExec>();
    // A window has no sort yet: it asks for an order, and gets one from the rule that pushes sorts down.
    let will_sort = plan.is::<WindowExec>() && plan.required_input_ordering().iter().any(Option::is_some);
    let below = plan.is::<SortExec>() || will_sort || (sorted && !limit);
    let children: Vec<_> =
        plan.children().into_iter().map(|c| under_sorts(Arc::clone(c), below)).collect::<DfResult<_>>()?;
    let plan = replace_children_if_necessary(plan, children)?;
    Ok(if limit && sorted { Arc::new(BehindLimitExec { input: plan, sorted: true }) } else { plan })
}

/// Passes its rows on, and lets no projection or sort through.
#[derive(Debug)]
struct BehindLimitExec {
    input: Arc<dyn ExecutionPlan>,
    /// There is a sort above, which must stay there.
    sorted: bool,
}

impl DisplayAs for BehindLimitExec {
    fn fmt_as(&self, _: DisplayFormatType, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Behind the limit")
    }
}

impl ExecutionPlan for BehindLimitExec {
    over_one_input!("BehindLimitExec", |own, input| BehindLimitExec { input, sorted: own.sorted }, |own| !own.sorted);
    fn properties(&self) -> &Arc<PlanProperties> {
        self.input.properties()
    }
    fn execute(&self, partition: usize, context: Arc<TaskContext>) -> DfResult<SendableRecordBatchStream> {
        self.input.execute(partition, context)
    }
}
