//! The rules that make a plan better: those of DataFusion's that find something to do in plans like ours, and our own.
//! Each walks a whole plan, and many make its operators anew, which is most of what planning a small query takes.

use crate::expr::CancelToken;
use crate::plan::udf::to_df;
use datafusion::common::Result;
use datafusion::common::config::ConfigOptions;
use datafusion::common::tree_node::Transformed;
use datafusion::logical_expr::LogicalPlan;
use datafusion::optimizer::optimize_projections::OptimizeProjections;
use datafusion::optimizer::push_down_limit::PushDownLimit;
use datafusion::optimizer::{ApplyOrder, OptimizerConfig, OptimizerRule};
use datafusion::physical_optimizer::optimizer::PhysicalOptimizer;
use datafusion::physical_optimizer::{PhysicalOptimizerContext, PhysicalOptimizerRule};
use datafusion::physical_plan::ExecutionPlan;
use std::sync::{Arc, LazyLock};

type Logical = Arc<dyn OptimizerRule + Send + Sync>;
type Physical = Arc<dyn PhysicalOptimizerRule + Send + Sync>;

/// Rules of DataFusion's over physical plans that change none of ours.
const IDLE: [&str; 8] = [
    // Sources take their conditions when a query is bound, and nothing makes conditions while it runs.
    "FilterPushdown",
    "FilterPushdown(Post)",
    // Sources have no order and count no rows exactly.
    "PushdownSort",
    "aggregate_statistics",
    // Aggregates and window functions are our own.
    "OptimizeAggregateOrder",
    "WindowTopN",
    "LimitPushPastWindows",
    // Off unless its setting says how many rows.
    "HashJoinBuffering",
];

/// The rule for `SELECT DISTINCT k … ORDER BY k LIMIT n`. Its operator takes room for ten times `n` keys at once and asks nobody, so a
/// large limit would end the process.
const FIRST_GROUPS: &str = "LimitAggregation";

static PHYSICAL: LazyLock<Vec<Physical>> = LazyLock::new(|| {
    let mut rules: Vec<Physical> = vec![
        Arc::new(super::chain::Chains),
        Arc::new(super::behind_limit::BehindLimits),
        Arc::new(super::join_order::JoinSides),
        Arc::new(super::forget::Forget),
    ];
    for rule in PhysicalOptimizer::new().rules {
        match rule.name() {
            name if name == FIRST_GROUPS || IDLE.contains(&name) => {}
            super::projections::NAME => rules.push(Arc::new(super::projections::Projections)),
            _ => rules.push(rule),
        }
    }
    rules.push(Arc::new(super::conditions::Conditions));
    rules
});

/// Over logical plans, until the query is ended by `end`.
pub fn logical(end: &CancelToken) -> Vec<Logical> {
    vec![
        Arc::new(Looking(super::push_down::PushDown::default(), end.clone())),
        Arc::new(Looking(PushDownLimit::new(), end.clone())),
        Arc::new(Looking(OptimizeProjections::new(), end.clone())),
    ]
}

/// Over physical plans, until the query is ended by `end`.
pub fn physical(end: &CancelToken) -> Vec<Physical> {
    PHYSICAL.iter().map(|rule| Arc::new(Looking(Arc::clone(rule), end.clone())) as Physical).collect()
}

/// A rule that looks at the query's end wherever it comes by: plans of thousands of operators or columns take DataFusion's
/// rules seconds.
#[derive(Debug)]
struct Looking<R>(R, CancelToken);

impl<R: OptimizerRule + Send + Sync> OptimizerRule for Looking<R> {
    fn name(&self) -> &str {
        self.0.name()
    }
    fn apply_order(&self) -> Option<ApplyOrder> {
        self.0.apply_order()
    }
    fn rewrite(&self, plan: LogicalPlan, config: &dyn OptimizerConfig) -> Result<Transformed<LogicalPlan>> {
        self.1.check().map_err(to_df)?;
        self.0.rewrite(plan, config)
    }
}

impl PhysicalOptimizerRule for Looking<Physical> {
    fn optimize(&self, plan: Arc<dyn ExecutionPlan>, config: &ConfigOptions) -> Result<Arc<dyn ExecutionPlan>> {
        self.1.check().map_err(to_df)?;
        self.0.optimize(plan, config)
    }
    fn optimize_with_context(
        &self,
        plan: Arc<dyn ExecutionPlan>,
        context: &dyn PhysicalOptimizerContext,
    ) -> Result<Arc<dyn ExecutionPlan>> {
        self.1.check().map_err(to_df)?;
        self.0.optimize_with_context(plan, context)
    }
    fn name(&self) -> &str {
        self.0.name()
    }
    fn schema_check(&self) -> bool {
        self.0.schema_check()
    }
}
