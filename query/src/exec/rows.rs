//! Operators over rows in the order in which they come: LIMIT BY, limits from the end, INTERSECT, WITH FILL. DataFusion has none
//! of them, so all are one logical node and one physical operator here, which hands its inputs to the [`RowOperator`].
//!
//! Invariant: each input is one partition, and in the order in which it was sorted (see [`crate::plan::Plan::inner_sorts`]).

use super::QueryEnv;
use super::array_join::ArrayJoin;
use super::match_join::MatchJoin;
use super::node::{Env, without_expressions};
use super::window::WindowNode;
use async_trait::async_trait;
use datafusion::catalog::Session;
use datafusion::common::{DFSchemaRef, DataFusionError, Result as DfResult};
use datafusion::execution::TaskContext;
use datafusion::execution::context::QueryPlanner;
use datafusion::logical_expr::physical_planning_context::PhysicalPlanningContext;
use datafusion::logical_expr::{Expr as DfExpr, LogicalPlan, UserDefinedLogicalNode, UserDefinedLogicalNodeCore};
use datafusion::physical_expr::EquivalenceProperties;
use datafusion::physical_plan::{
    DisplayAs, DisplayFormatType, Distribution, ExecutionPlan, ExecutionPlanProperties, Partitioning, PlanProperties,
    SendableRecordBatchStream,
};
use datafusion::physical_planner::{DefaultPhysicalPlanner, ExtensionPlanner, PhysicalPlanner};
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// What is done to the rows of one input or more. Rows go out with the columns of the first input.
pub trait RowOperator: std::fmt::Debug + Send + Sync {
    fn name(&self) -> &'static str;
    /// Whether it does without the columns that nobody above reads and the node does not name.
    fn prunable(&self) -> bool {
        false
    }
    /// Columns that are equal in all rows on which a row's fate depends, so that conditions on them may be asked before.
    fn deciding(&self) -> &[String] {
        &[]
    }
    /// Whether it may give rows where it gets none, or a row of totals of those that a condition above leaves out.
    fn makes_rows(&self) -> bool {
        false
    }
    /// The rows that go out. `keys`: for each input, the places of the columns that the node names.
    fn run(
        self: Arc<Self>,
        inputs: Vec<SendableRecordBatchStream>,
        keys: &[Vec<usize>],
        env: &Arc<QueryEnv>,
    ) -> DfResult<SendableRecordBatchStream>;
}

/// The logical node.
#[derive(Debug)]
pub struct Rows {
    operator: Arc<dyn RowOperator>,
    inputs: Vec<LogicalPlan>,
    /// For each input, columns that the operator looks at.
    keys: Vec<Vec<DfExpr>>,
    schema: DFSchemaRef,
}

impl Rows {
    /// `inputs`: each with names of columns that the operator looks at.
    ///
    /// # Errors
    /// Without inputs.
    pub fn new(operator: Arc<dyn RowOperator>, inputs: Vec<(LogicalPlan, Vec<DfExpr>)>) -> DfResult<Rows> {
        let (inputs, keys): (Vec<_>, Vec<_>) = inputs.into_iter().unzip();
        let Some(schema) = inputs.first().map(|i| Arc::clone(i.schema())) else {
            return Err(DataFusionError::Internal("an operator over rows without rows".into()));
        };
        Ok(Rows { operator, inputs, keys, schema })
    }

    /// See [`RowOperator::deciding`].
    pub(super) fn deciding(&self) -> &[String] {
        self.operator.deciding()
    }

    /// See [`RowOperator::makes_rows`].
    pub(super) fn makes_rows(&self) -> bool {
        self.operator.makes_rows()
    }

    /// How many columns go out.
    pub fn width(&self) -> usize {
        self.schema.fields().len()
    }
}

impl PartialEq for Rows {
    fn eq(&self, other: &Rows) -> bool {
        Arc::ptr_eq(&self.operator, &other.operator) && self.inputs == other.inputs && self.keys == other.keys
    }
}
impl Eq for Rows {}
impl Hash for Rows {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.inputs.hash(state);
        self.keys.hash(state);
    }
}
impl PartialOrd for Rows {
    fn partial_cmp(&self, _: &Self) -> Option<std::cmp::Ordering> {
        None
    }
}

impl UserDefinedLogicalNodeCore for Rows {
    fn name(&self) -> &str {
        self.operator.name()
    }
    fn inputs(&self) -> Vec<&LogicalPlan> {
        self.inputs.iter().collect()
    }
    fn schema(&self) -> &DFSchemaRef {
        &self.schema
    }
    fn expressions(&self) -> Vec<DfExpr> {
        self.keys.iter().flatten().cloned().collect()
    }
    fn fmt_for_explain(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{:?}", self.operator)
    }
    fn necessary_children_exprs(&self, output: &[usize]) -> Option<Vec<Vec<usize>>> {
        (self.operator.prunable() && self.inputs.len() == 1).then(|| vec![output.to_vec()])
    }
    fn with_exprs_and_inputs(&self, exprs: Vec<DfExpr>, inputs: Vec<LogicalPlan>) -> DfResult<Self> {
        let mut exprs = exprs.into_iter();
        let keys = self.keys.iter().map(|k| exprs.by_ref().take(k.len()).collect::<Vec<_>>());
        let inputs = inputs.into_iter().zip(keys).collect();
        Rows::new(Arc::clone(&self.operator), inputs)
    }
}

/// Plans queries with the nodes of our own.
pub struct Planner(pub Arc<QueryEnv>);

impl std::fmt::Debug for Planner {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Planner")
    }
}

#[async_trait]
impl QueryPlanner for Planner {
    async fn create_physical_plan(
        &self,
        plan: &LogicalPlan,
        session: &dyn Session,
    ) -> DfResult<Arc<dyn ExecutionPlan>> {
        let nodes = Arc::new(Nodes(Arc::clone(&self.0)));
        DefaultPhysicalPlanner::with_extension_planners(vec![nodes]).create_physical_plan(plan, session).await
    }
}

struct Nodes(Arc<QueryEnv>);

#[async_trait]
impl ExtensionPlanner for Nodes {
    async fn plan_extension(
        &self,
        _: &dyn PhysicalPlanner,
        node: &dyn UserDefinedLogicalNode,
        _: &[&LogicalPlan],
        inputs: &[Arc<dyn ExecutionPlan>],
        _: &dyn Session,
        _: &PhysicalPlanningContext,
    ) -> DfResult<Option<Arc<dyn ExecutionPlan>>> {
        extension(node, inputs, &self.0)
    }
}

/// The operator of a node of our own; None for others.
pub(super) fn extension(
    node: &dyn UserDefinedLogicalNode,
    inputs: &[Arc<dyn ExecutionPlan>],
    env: &Arc<QueryEnv>,
) -> DfResult<Option<Arc<dyn ExecutionPlan>>> {
    let any: &dyn std::any::Any = node.as_any();
    if let (Some(node), [input]) = (any.downcast_ref::<ArrayJoin>(), inputs) {
        return node.physical(input, env).map(Some);
    }
    if let (Some(node), [left, right]) = (any.downcast_ref::<MatchJoin>(), inputs) {
        return node.physical(left, right, env).map(Some);
    }
    if let (Some(node), [input]) = (any.downcast_ref::<WindowNode>(), inputs) {
        return node.plan(input, env).map(Some);
    }
    let Some(node) = any.downcast_ref::<Rows>() else { return Ok(None) };
    let mut keys = Vec::with_capacity(inputs.len());
    for (input, columns) in inputs.iter().zip(&node.keys) {
        let schema = input.schema();
        let place = |key: &DfExpr| match key {
            DfExpr::Column(column) => Ok(schema.index_of(&column.name)?),
            _ => Err(DataFusionError::Internal(format!("{} over an expression", node.operator.name()))),
        };
        keys.push(columns.iter().map(place).collect::<DfResult<Vec<usize>>>()?);
    }
    let what = What { operator: Arc::clone(&node.operator), keys, env: Env(Arc::clone(env)) };
    Ok(Some(Arc::new(RowsExec::new(Arc::new(what), inputs.to_vec())?)))
}

/// What does not change with the inputs.
#[derive(Debug)]
struct What {
    operator: Arc<dyn RowOperator>,
    keys: Vec<Vec<usize>>,
    env: Env,
}

#[derive(Debug)]
struct RowsExec {
    what: Arc<What>,
    inputs: Vec<Arc<dyn ExecutionPlan>>,
    properties: Arc<PlanProperties>,
}

impl RowsExec {
    fn new(what: Arc<What>, inputs: Vec<Arc<dyn ExecutionPlan>>) -> DfResult<RowsExec> {
        let Some(first) = inputs.first().filter(|_| inputs.len() == what.keys.len()) else {
            return Err(DataFusionError::Internal(format!("inputs of {}", what.operator.name())));
        };
        // Nothing is said of the order: a sort above would go below, and other rows would be taken.
        let properties = PlanProperties::new(
            EquivalenceProperties::new(first.schema()),
            Partitioning::UnknownPartitioning(1),
            first.pipeline_behavior(),
            first.boundedness(),
        );
        Ok(RowsExec { what, inputs, properties: Arc::new(properties) })
    }
}

impl DisplayAs for RowsExec {
    fn fmt_as(&self, _: DisplayFormatType, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{:?}", self.what.operator)
    }
}

impl ExecutionPlan for RowsExec {
    fn name(&self) -> &str {
        self.what.operator.name()
    }
    fn properties(&self) -> &Arc<PlanProperties> {
        &self.properties
    }
    fn children(&self) -> Vec<&Arc<dyn ExecutionPlan>> {
        self.inputs.iter().collect()
    }
    fn required_input_distribution(&self) -> Vec<Distribution> {
        vec![Distribution::SinglePartition; self.inputs.len()]
    }
    fn maintains_input_order(&self) -> Vec<bool> {
        vec![false; self.inputs.len()]
    }
    fn benefits_from_input_partitioning(&self) -> Vec<bool> {
        vec![false; self.inputs.len()]
    }
    without_expressions!();
    #[allow(deprecated)]
    fn with_new_children(self: Arc<Self>, inputs: Vec<Arc<dyn ExecutionPlan>>) -> DfResult<Arc<dyn ExecutionPlan>> {
        Ok(Arc::new(RowsExec::new(Arc::clone(&self.what), inputs)?))
    }
    fn execute(&self, partition: usize, context: Arc<TaskContext>) -> DfResult<SendableRecordBatchStream> {
        let inputs = self.inputs.iter().map(|i| i.execute(partition, Arc::clone(&context))).collect::<DfResult<_>>()?;
        Arc::clone(&self.what.operator).run(inputs, &self.what.keys, &self.what.env.0)
    }
}
