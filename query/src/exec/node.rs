//! What our own physical operators of one input, and of none, have in common.

use super::QueryEnv;
use arrow::array::RecordBatch;
use arrow::datatypes::SchemaRef;
use datafusion::common::{DataFusionError, Result as DfResult};
use datafusion::physical_expr::EquivalenceProperties;
use datafusion::physical_plan::{ExecutionPlan, ExecutionPlanProperties, Partitioning, PlanProperties};
use futures::stream::BoxStream;
use std::sync::Arc;

pub(super) type Operator = Arc<dyn ExecutionPlan>;
pub(super) type Batches = BoxStream<'static, DfResult<RecordBatch>>;

/// The query that an operator belongs to.
#[derive(Clone)]
pub(super) struct Env(pub(super) Arc<QueryEnv>);

impl std::fmt::Debug for Env {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("query")
    }
}

/// The new input of an operator that has one.
///
/// # Errors
/// When it is given none, or several.
pub(super) fn only<T>(mut inputs: Vec<T>, operator: &str) -> DfResult<T> {
    match (inputs.pop(), inputs.is_empty()) {
        (Some(input), true) => Ok(input),
        _ => Err(DataFusionError::Internal(format!("{operator} has one input"))),
    }
}

/// Of an operator with the partitions of its input that tells nothing of the order or the values of its rows.
pub(super) fn plain_properties(schema: SchemaRef, input: &Operator) -> Arc<PlanProperties> {
    Arc::new(PlanProperties::new(
        EquivalenceProperties::new(schema),
        Partitioning::UnknownPartitioning(input.output_partitioning().partition_count()),
        input.pipeline_behavior(),
        input.boundedness(),
    ))
}

/// The method of an operator that has no expressions that a rule may change.
macro_rules! without_expressions {
    () => {
        fn apply_expressions(
            &self,
            _: &mut dyn FnMut(
                &Arc<dyn datafusion::physical_expr::PhysicalExpr>,
            ) -> DfResult<datafusion::common::tree_node::TreeNodeRecursion>,
        ) -> DfResult<datafusion::common::tree_node::TreeNodeRecursion> {
            Ok(datafusion::common::tree_node::TreeNodeRecursion::Continue)
        }
    };
}

/// The methods of an operator without inputs that keeps its `properties`.
macro_rules! leaf {
    ($name:literal) => {
        fn name(&self) -> &str {
            $name
        }
        fn properties(&self) -> &Arc<PlanProperties> {
            &self.properties
        }
        fn children(&self) -> Vec<&Arc<dyn ExecutionPlan>> {
            Vec::new()
        }
        $crate::exec::node::without_expressions!();
        #[allow(deprecated)]
        fn with_new_children(self: Arc<Self>, _: Vec<Arc<dyn ExecutionPlan>>) -> DfResult<Arc<dyn ExecutionPlan>> {
            Ok(self)
        }
    };
}

/// The methods of an operator over `input` that keeps the order of its rows and has no expressions that a rule may change.
/// `$with` makes the same operator over another input; `$order`: whether a sort above it may be moved below it.
macro_rules! over_one_input {
    ($name:literal, $with:expr) => {
        $crate::exec::node::over_one_input!($name, $with, |_| true);
    };
    ($name:literal, $with:expr, $order:expr) => {
        fn name(&self) -> &str {
            $name
        }
        fn children(&self) -> Vec<&Arc<dyn ExecutionPlan>> {
            vec![&self.input]
        }
        fn maintains_input_order(&self) -> Vec<bool> {
            let order: fn(&Self) -> bool = $order;
            vec![order(self)]
        }
        $crate::exec::node::without_expressions!();
        #[allow(deprecated)]
        fn with_new_children(
            self: Arc<Self>,
            children: Vec<Arc<dyn ExecutionPlan>>,
        ) -> DfResult<Arc<dyn ExecutionPlan>> {
            let with: fn(&Self, Arc<dyn ExecutionPlan>) -> Self = $with;
            Ok(Arc::new(with(&self, $crate::exec::node::only(children, $name)?)))
        }
    };
}

pub(super) use {leaf, over_one_input, without_expressions};
