//! The stages of GROUP BY and DISTINCT: the operator that stands in the place of DataFusion's.
//!
//! That one hands on and spills all its groups at once, in batches of a number of rows, and a state may have megabytes
//! (`docs/decisions/memory.md`). Here `keys.rs` numbers the groups, `table.rs` has those that are in memory, and `external.rs` merges
//! those of a last stage that do not fit. A first stage hands its groups on (`exchange.rs`) when memory is short, and begins anew.
//!
//! Invariant: a last stage gives each key once; unless it has spilled, in the order in which the keys came.

mod exchange;
mod external;
mod keys;
mod table;

use super::QueryEnv;
use super::node::{Batches, Env, Operator, over_one_input};
use super::turns::in_turns;
use crate::plan::udaf::AggUdf;
use arrow::array::{ArrayRef, RecordBatch};
use arrow::datatypes::SchemaRef;
use datafusion::common::Result as DfResult;
use datafusion::execution::TaskContext;
use datafusion::physical_expr::PhysicalExpr;
use datafusion::physical_expr::aggregate::AggregateFunctionExpr;
use datafusion::physical_plan::aggregates::{AggregateExec, AggregateInputMode, AggregateMode, AggregateOutputMode};
use datafusion::physical_plan::repartition::RepartitionExec;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use datafusion::physical_plan::{
    DisplayAs, DisplayFormatType, ExecutionPlan, InputOrderMode, PlanProperties, SendableRecordBatchStream,
};
use exchange::Exchange;
use futures::stream::BoxStream;
use futures::{StreamExt, TryStreamExt, stream};
use std::sync::Arc;
use table::Table;

/// Memory is short once a query holds one part in so many of it: a table doubles as it grows, and its results stand beside it.
const SHORT_SHARE: u64 = 4;
/// One part in so many is for the partitions of a stage whatever others hold: of a last one that has all its groups so far, and of
/// one that hands them on to another stage or to the disk.
const KEEPING_SHARE: u64 = 4;
const HANDING_SHARE: u64 = 8;

/// Groups on their way: the columns of their keys, then those of their states.
type Handed = BoxStream<'static, DfResult<Vec<ArrayRef>>>;

/// What the partitions of a stage have in common.
#[derive(Debug)]
struct Stage {
    keys: Vec<Arc<dyn PhysicalExpr>>,
    key_schema: SchemaRef,
    calls: Vec<Arc<AggregateFunctionExpr>>,
    /// It is given rows, not the groups of another stage.
    is_first: bool,
    /// It gives results, not states.
    is_last: bool,
    /// Of what it gives.
    schema: SchemaRef,
    partitions: u64,
    env: Env,
}

impl Stage {
    /// The groups of as many tables as `input` fills.
    fn handed(self: Arc<Self>, input: Batches) -> Handed {
        let tables = stream::try_unfold((self, Some(input)), |(stage, input)| async move {
            let Some(input) = input else { return DfResult::<_>::Ok(None) };
            let mut table = Table::new(&stage)?;
            let rest = table.fill(input, HANDING_SHARE).await?;
            Ok(Some((table.into_states()?, (stage, rest))))
        });
        tables.try_flatten().boxed()
    }

    /// Ready when all of the input is taken.
    async fn results(self: Arc<Self>, input: Batches, context: Arc<TaskContext>) -> DfResult<Batches> {
        let mut table = Table::new(&self)?;
        match table.fill(input, KEEPING_SHARE).await? {
            None => Ok(stream::iter(std::iter::once_with(move || table.into_results().transpose()).flatten()).boxed()),
            Some(rest) => {
                let all = table.into_states()?.chain(Arc::clone(&self).handed(rest));
                external::results(self, all.boxed(), &context).await
            }
        }
    }
}

#[derive(Clone, Debug)]
pub(super) struct GroupExec {
    input: Operator,
    stage: Arc<Stage>,
    /// In the place of a repartition of the input.
    exchange: Option<Arc<Exchange>>,
    properties: Arc<PlanProperties>,
}

impl GroupExec {
    /// What takes the place of a stage of DataFusion's. None without keys, with several sets of them, and for rows that come in their order.
    pub(super) fn of(theirs: &AggregateExec, env: &Arc<QueryEnv>) -> DfResult<Option<GroupExec>> {
        let keys = theirs.group_expr();
        let is_ours = |call: &Arc<AggregateFunctionExpr>| {
            call.fun().inner().is::<AggUdf>() && !call.is_distinct() && call.order_bys().is_empty()
        };
        let is_plain = !keys.is_empty()
            && keys.is_single()
            && *theirs.input_order_mode() == InputOrderMode::Linear
            && theirs.limit_options().is_none()
            && theirs.filter_expr().iter().all(Option::is_none)
            && theirs.aggr_expr().iter().all(is_ours);
        if !is_plain {
            return Ok(None);
        }
        let properties = Arc::clone(theirs.properties());
        let stage = Stage {
            keys: keys.input_exprs(),
            key_schema: keys.group_schema(&theirs.input().schema())?,
            calls: theirs.aggr_expr().to_vec(),
            is_first: theirs.mode().input_mode() == AggregateInputMode::Raw,
            is_last: theirs.mode().output_mode() == AggregateOutputMode::Final,
            schema: theirs.schema(),
            partitions: properties.output_partitioning().partition_count().max(1) as u64,
            env: Env(Arc::clone(env)),
        };
        let dealt = theirs.input().downcast_ref::<RepartitionExec>();
        let dealt = dealt.filter(|_| *theirs.mode() == AggregateMode::FinalPartitioned);
        let input = Arc::clone(dealt.map_or(theirs.input(), RepartitionExec::input));
        let exchange = dealt.map(|dealt| Arc::new(Exchange::new(dealt.partitioning().clone())));
        Ok(Some(GroupExec { input, stage: Arc::new(stage), exchange, properties }))
    }

    /// Whether it gives slices of batches that nobody holds of the query's memory.
    pub(super) fn needs_guard(&self) -> bool {
        self.stage.is_last
    }
}

impl DisplayAs for GroupExec {
    fn fmt_as(&self, _: DisplayFormatType, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let keys: Vec<String> = self.stage.keys.iter().map(ToString::to_string).collect();
        write!(f, "{} of groups by [{}]", if self.stage.is_last { "Results" } else { "States" }, keys.join(", "))
    }
}

impl ExecutionPlan for GroupExec {
    over_one_input!("GroupExec", |own, input| GroupExec { input, ..own.clone() }, |_| false);
    fn properties(&self) -> &Arc<PlanProperties> {
        &self.properties
    }
    fn execute(&self, partition: usize, context: Arc<TaskContext>) -> DfResult<SendableRecordBatchStream> {
        let (stage, schema) = (Arc::clone(&self.stage), self.schema());
        let input = || self.input.execute(partition, Arc::clone(&context)).map(StreamExt::boxed);
        if !stage.is_last {
            let batches =
                stage.handed(input()?).map(move |columns| Ok(RecordBatch::try_new(Arc::clone(&schema), columns?)?));
            return Ok(in_turns(Box::pin(RecordBatchStreamAdapter::new(self.schema(), batches))));
        }
        let results = match &self.exchange {
            Some(exchange) => exchange.results(&self.input, stage, partition, Arc::clone(&context))?,
            None => stream::once(stage.results(input()?, Arc::clone(&context))).try_flatten().boxed(),
        };
        let blocks = super::batch_size::sliced(results, context.session_config().batch_size().max(1));
        Ok(Box::pin(RecordBatchStreamAdapter::new(schema, blocks)))
    }
}
