//! Joins that DataFusion has not: with one partner at most (ANY, SEMI, ASOF, PASTE) and by alternatives of keys (`ON a.k = b.k OR
//! a.j = b.j`); and ANTI and those by ranges, for which its own visit every pair. Here is their place in a plan;
//! [`super::join_table`] does the work.

use super::QueryEnv;
use super::awaited::{Awaited, for_partition};
use super::join_sought::narrowed;
use super::join_table::{Joining, Lookup, Place, Table, Work};
use super::node::{Env, without_expressions};
use crate::plan::udf::ExprUdf;
use crate::plan::{Inequality, Join, Pick};
use datafusion::common::{DFSchema, DFSchemaRef, DataFusionError, Result as DfResult};
use datafusion::execution::TaskContext;
use datafusion::logical_expr::{Expr as DfExpr, LogicalPlan, UserDefinedLogicalNodeCore};
use datafusion::physical_expr::EquivalenceProperties;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use datafusion::physical_plan::{
    DisplayAs, DisplayFormatType, Distribution, ExecutionPlan, ExecutionPlanProperties, Partitioning, PlanProperties,
    SendableRecordBatchStream,
};
use futures::future::BoxFuture;
use futures::{FutureExt, TryStreamExt};
use parking_lot::Mutex;
use std::collections::HashMap;
use std::sync::Arc;

/// The logical node. The columns of a side that has no row for one of the other are NULL.
#[derive(Debug, PartialEq, Eq, Hash)]
pub struct MatchJoin {
    left: LogicalPlan,
    right: LogicalPlan,
    kind: Join,
    by: Vec<Named>,
    /// As [`Work::is_lopsided`].
    is_lopsided: bool,
    schema: DFSchemaRef,
}

/// An [`Alternative`](crate::plan::Alternative) over the names of columns.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Named {
    /// The keys in both sides.
    pub on: Vec<(String, String)>,
    pub compared: Vec<Inequality<String>>,
    /// What partners must meet beside their keys, and the columns that it reads.
    pub condition: Option<(Arc<ExprUdf>, Vec<String>)>,
}

impl MatchJoin {
    pub fn new(
        left: LogicalPlan,
        right: LogicalPlan,
        kind: Join,
        by: Vec<Named>,
        is_lopsided: bool,
    ) -> DfResult<MatchJoin> {
        let mut fields = Vec::new();
        for (side, may_lack) in [(&left, kind == Join::Full), (&right, kind.keeps_left())] {
            fields.extend(side.schema().iter().map(|(table, f)| {
                let field = if may_lack { Arc::new(f.as_ref().clone().with_nullable(true)) } else { Arc::clone(f) };
                (table.cloned(), field)
            }));
        }
        let schema = Arc::new(DFSchema::new_with_metadata(fields, HashMap::new())?);
        Ok(MatchJoin { left, right, kind, by, is_lopsided, schema })
    }

    pub(super) fn physical(
        &self,
        left: &Arc<dyn ExecutionPlan>,
        right: &Arc<dyn ExecutionPlan>,
        env: &Arc<QueryEnv>,
    ) -> DfResult<Arc<dyn ExecutionPlan>> {
        let (l, r) = (left.schema(), right.schema());
        let place = |name: &String| l.index_of(name).map(Place::Left).or_else(|_| r.index_of(name).map(Place::Right));
        let lookup = |named: &Named| {
            let on = named.on.iter().map(|(a, b)| Ok([l.index_of(a)?, r.index_of(b)?])).collect::<DfResult<_>>()?;
            let placed = |own: &Inequality<String>| {
                Ok(Inequality { left: l.index_of(&own.left)?, order: own.order, right: r.index_of(&own.right)? })
            };
            let compared = named.compared.iter().map(placed).collect::<DfResult<_>>()?;
            let condition = match &named.condition {
                Some((udf, names)) => Some((Arc::clone(udf), names.iter().map(place).collect::<Result<_, _>>()?)),
                None => None,
            };
            Ok(Lookup { on, compared, condition })
        };
        let by = self.by.iter().map(lookup).collect::<DfResult<_>>()?;
        let work = Work { kind: self.kind, by, is_lopsided: self.is_lopsided, schema: Arc::clone(self.schema.inner()) };
        let inputs = [Arc::clone(left), Arc::clone(right)];
        Ok(Arc::new(MatchJoinExec::new(inputs, Arc::new(work), Env(Arc::clone(env)))))
    }

    /// Whether a condition on the rows of the left side, and on those of the right, is asked before the join.
    pub(super) fn lets_through(&self) -> [bool; 2] {
        // For ANY INNER that changes which rows are a key's first, as it does in ClickHouse.
        if matches!(self.kind, Join::Match { pick: Pick::Once, .. }) { [true; 2] } else { self.kind.is_rowwise() }
    }
}

impl PartialOrd for MatchJoin {
    fn partial_cmp(&self, _: &Self) -> Option<std::cmp::Ordering> {
        None
    }
}

impl UserDefinedLogicalNodeCore for MatchJoin {
    fn name(&self) -> &str {
        "MatchJoin"
    }
    fn inputs(&self) -> Vec<&LogicalPlan> {
        vec![&self.left, &self.right]
    }
    fn schema(&self) -> &DFSchemaRef {
        &self.schema
    }
    fn expressions(&self) -> Vec<DfExpr> {
        Vec::new()
    }
    fn fmt_for_explain(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "MatchJoin {:?}", self.kind)
    }
    fn with_exprs_and_inputs(&self, _: Vec<DfExpr>, mut inputs: Vec<LogicalPlan>) -> DfResult<Self> {
        let (Some(right), Some(left), true) = (inputs.pop(), inputs.pop(), inputs.is_empty()) else {
            return Err(DataFusionError::Internal("a join has two inputs".into()));
        };
        MatchJoin::new(left, right, self.kind, self.by.clone(), self.is_lopsided)
    }
    fn necessary_children_exprs(&self, output: &[usize]) -> Option<Vec<Vec<usize>>> {
        let (left, right) = (self.left.schema(), self.right.schema());
        let n = left.fields().len();
        let mut needed = [
            output.iter().copied().filter(|i| *i < n).collect::<Vec<_>>(),
            output.iter().filter_map(|i| i.checked_sub(n)).collect(),
        ];
        let read = self.by.iter().flat_map(|named| &named.condition).flat_map(|(_, names)| names);
        let compared = self.by.iter().flat_map(|named| &named.compared).flat_map(|own| [&own.left, &own.right]);
        for name in self.by.iter().flat_map(|named| &named.on).flat_map(|(a, b)| [a, b]).chain(compared).chain(read) {
            for (schema, needed) in [left, right].into_iter().zip(&mut needed) {
                needed.extend(schema.index_of_column_by_name(None, name));
            }
        }
        for side in &mut needed {
            side.sort_unstable();
            side.dedup();
        }
        Some(needed.into())
    }
}

#[derive(Debug)]
pub(super) struct MatchJoinExec {
    inputs: [Arc<dyn ExecutionPlan>; 2],
    work: Arc<Work>,
    env: Env,
    properties: Arc<PlanProperties>,
    kept: Mutex<Vec<Awaited<Table>>>,
}

impl MatchJoinExec {
    fn new(inputs: [Arc<dyn ExecutionPlan>; 2], work: Arc<Work>, env: Env) -> MatchJoinExec {
        let partitions = if work.is_parallel() { inputs[0].output_partitioning().partition_count() } else { 1 };
        let properties = PlanProperties::new(
            EquivalenceProperties::new(Arc::clone(&work.schema)),
            Partitioning::UnknownPartitioning(partitions),
            inputs[0].pipeline_behavior(),
            inputs[0].boundedness(),
        );
        MatchJoinExec { inputs, work, env, properties: Arc::new(properties), kept: Mutex::default() }
    }

    /// The join of one more partition of the left, once the right side is read.
    fn begun(&self, partition: usize, context: Arc<TaskContext>) -> DfResult<BoxFuture<'static, DfResult<Joining>>> {
        let (work, env) = (Arc::clone(&self.work), Arc::clone(&self.env.0));
        let left = self.inputs[0].execute(partition, Arc::clone(&context))?;
        let (right, partitions) =
            (|| self.inputs[1].execute(0, context), self.properties.partitioning.partition_count());
        if work.begins_left() && partitions == 1 {
            let sides = [left, right()?];
            let begun = async move {
                let [left, right] = narrowed(sides, Arc::clone(&work), &env).await?;
                let table = Table::of(right, Arc::clone(&work), Arc::clone(&env)).await?;
                Joining::begin(left, Arc::new(table), work, env)
            };
            return Ok(begun.boxed());
        }
        let read = || right().map(|right| Table::of(right, Arc::clone(&work), Arc::clone(&env)));
        let table = for_partition(&self.kept, partitions, read)?;
        Ok(async move { Joining::begin(left, table.await.map_err(DataFusionError::Shared)?, work, env) }.boxed())
    }

    /// The place of one of its columns in the left side, where what a row of that gets does not depend on the others.
    pub(super) fn of_left(&self, column: usize) -> Option<usize> {
        (self.work.kind.is_rowwise()[0] && column < self.inputs[0].schema().fields().len()).then_some(column)
    }
}

impl DisplayAs for MatchJoinExec {
    fn fmt_as(&self, _: DisplayFormatType, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "MatchJoin {:?}", self.work.kind)
    }
}

impl ExecutionPlan for MatchJoinExec {
    fn name(&self) -> &str {
        "MatchJoinExec"
    }
    fn properties(&self) -> &Arc<PlanProperties> {
        &self.properties
    }
    fn children(&self) -> Vec<&Arc<dyn ExecutionPlan>> {
        self.inputs.iter().collect()
    }
    fn maintains_input_order(&self) -> Vec<bool> {
        vec![false; 2]
    }
    fn required_input_distribution(&self) -> Vec<Distribution> {
        let left =
            if self.work.is_parallel() { Distribution::UnspecifiedDistribution } else { Distribution::SinglePartition };
        vec![left, Distribution::SinglePartition]
    }
    fn benefits_from_input_partitioning(&self) -> Vec<bool> {
        vec![false; 2]
    }
    without_expressions!();
    #[allow(deprecated)]
    fn with_new_children(self: Arc<Self>, inputs: Vec<Arc<dyn ExecutionPlan>>) -> DfResult<Arc<dyn ExecutionPlan>> {
        let inputs =
            inputs.try_into().map_err(|_| DataFusionError::Internal("MatchJoinExec has two inputs".to_string()))?;
        Ok(Arc::new(MatchJoinExec::new(inputs, Arc::clone(&self.work), self.env.clone())))
    }
    fn execute(&self, partition: usize, context: Arc<TaskContext>) -> DfResult<SendableRecordBatchStream> {
        let begun = self.begun(partition, context)?;
        let step = |mut join: Joining| async move { Ok(join.next().await?.map(|batch| (batch, join))) };
        let joined = futures::stream::once(begun).map_ok(move |join| futures::stream::try_unfold(join, step));
        Ok(Box::pin(RecordBatchStreamAdapter::new(Arc::clone(&self.work.schema), joined.try_flatten())))
    }
}
