//! Blocks for `runningDifference`, `neighbor` and their like, which begin anew with each batch that they are given.
//!
//! Operators cut batches by the width of their rows, and ClickHouse's blocks do not end there. Invariant: such a function is given
//! `max_block_size` rows at once, or all that are left of a partition or of a query of a UNION. Where that is a subquery's own, the
//! binder has marked the call (`bind/block_size.rs`).

use super::QueryEnv;
use super::chain::ChainExec;
use super::conditions::{has_part, ours};
use super::filter::FilterRowsExec;
use super::guard::over;
use super::held::held_bytes;
use super::node::{Env, Operator, over_one_input};
use super::project::ProjectExec;
use super::turns::in_turns;
use crate::bind::block_size::marked_in;
use crate::expr::Expr;
use crate::plan::udf::to_df;
use crate::plan::{AggCall, Col, Plan};
use arrow::array::RecordBatch;
use arrow::compute::concat_batches;
use datafusion::common::Result as DfResult;
use datafusion::common::tree_node::{Transformed, TreeNode};
use datafusion::execution::TaskContext;
use datafusion::physical_expr::PhysicalExpr;
use datafusion::physical_plan::execution_plan::replace_children_if_necessary;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use datafusion::physical_plan::{
    DisplayAs, DisplayFormatType, ExecutionPlan, PlanProperties, SendableRecordBatchStream,
};
use futures::stream::Fuse;
use futures::{StreamExt, TryStreamExt, stream};
use olly_types::budget::Reservation;
use std::sync::Arc;

/// In the configuration of a plan whose aggregates take each batch for a block (`agg::ties`): filters and projections make one batch of
/// each that they are given, unless that has more than [`TARGET`](super::guard::TARGET) bytes.
pub(super) struct WholeBatches;

impl WholeBatches {
    pub(super) fn are_needed(plan: &Plan) -> bool {
        let searches = |(_, call): &(Col, AggCall)| call.resolved.block_search().is_some();
        matches!(plan, Plan::Aggregate { keys, aggs, .. } if keys.is_empty() && aggs.iter().any(searches))
            || plan.inputs().any(WholeBatches::are_needed)
    }

    pub(super) fn are_kept(context: &TaskContext) -> bool {
        context.session_config().get_extension::<WholeBatches>().is_some()
    }
}

/// Whether a function of blocks is given groups as they are made. Threads would share even a few, which are one block in ClickHouse.
pub(super) fn reads_groups_in_blocks(plan: &Plan) -> bool {
    fn gives_groups(plan: &Plan) -> bool {
        match plan {
            Plan::Project { input, .. } | Plan::Extend { input, .. } | Plan::Filter { input, .. } => {
                gives_groups(input)
            }
            other => matches!(other, Plan::Aggregate { keys, .. } if !keys.is_empty()),
        }
    }
    fn has_one(plan: &Plan) -> bool {
        plan.any_expr(&mut |e| e.depends_on_block())
    }
    has_one(plan) && plan.any(|own| gives_groups(own) && has_one(own))
}

/// Whether the value of one of these depends on where a batch begins or ends.
pub(super) fn depend_on_block(exprs: &[Arc<dyn PhysicalExpr>]) -> bool {
    exprs.iter().any(|e| has_part(e, Expr::depends_on_block))
}

/// Whether the value of one of these for a row depends on other rows.
pub(super) fn see_other_rows(exprs: &[Arc<dyn PhysicalExpr>]) -> bool {
    exprs.iter().any(|e| has_part(e, |own| own.depends_on_order() || own.depends_on_block()))
}

/// What a projection or a filter evaluates; nothing of other operators.
pub(super) fn evaluated_by(node: &Operator) -> &[Arc<dyn PhysicalExpr>] {
    match (node.downcast_ref::<ProjectExec>(), node.downcast_ref::<FilterRowsExec>()) {
        (Some(projection), _) => &projection.exprs,
        (_, Some(filter)) => std::slice::from_ref(&filter.condition),
        _ => &[],
    }
}

/// The operator over blocks, if it is a projection or a filter that needs them.
pub(super) fn where_needed(node: Operator, env: &Arc<QueryEnv>) -> DfResult<Transformed<Operator>> {
    let input = if depend_on_block(evaluated_by(&node)) { node.children().pop().cloned() } else { None };
    let Some(input) = input else { return Ok(Transformed::no(node)) };
    let mut marked = None;
    for e in evaluated_by(&node) {
        e.exists(|e| {
            marked = marked.or_else(|| marked_in(&ours(e)?.expr));
            Ok(marked.is_some())
        })?;
    }
    let blocks = in_blocks(input, marked.unwrap_or_else(|| env.settings.batch_rows()), env)?;
    over(node, 0, |_| blocks).map(Transformed::yes)
}

fn in_blocks(input: Operator, rows: usize, env: &Arc<QueryEnv>) -> DfResult<Operator> {
    if !input.is::<ChainExec>() {
        return Ok(Arc::new(BlocksExec { input, rows, env: Env(Arc::clone(env)) }));
    }
    let queries = input.children().into_iter().map(|query| in_blocks(Arc::clone(query), rows, env));
    let queries = queries.collect::<DfResult<_>>()?;
    replace_children_if_necessary(input, queries)
}

#[derive(Debug)]
struct BlocksExec {
    input: Operator,
    rows: usize,
    env: Env,
}

impl DisplayAs for BlocksExec {
    fn fmt_as(&self, _: DisplayFormatType, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Blocks")
    }
}

impl ExecutionPlan for BlocksExec {
    over_one_input!("BlocksExec", |own, input| BlocksExec { input, rows: own.rows, env: own.env.clone() });
    fn properties(&self) -> &Arc<PlanProperties> {
        self.input.properties()
    }
    fn execute(&self, partition: usize, context: Arc<TaskContext>) -> DfResult<SendableRecordBatchStream> {
        let env = Arc::clone(&self.env.0);
        let input = in_turns(self.input.execute(partition, context)?).fuse();
        let blocks = Blocks { input, rows: self.rows, rest: None, held: env.memory.empty(), env };
        Ok(Box::pin(RecordBatchStreamAdapter::new(self.schema(), stream::try_unfold(blocks, next_block))))
    }
}

struct Blocks {
    input: Fuse<SendableRecordBatchStream>,
    /// Of a whole block.
    rows: usize,
    /// Rows of a batch that begin the next block.
    rest: Option<RecordBatch>,
    /// The block that gathers, or is on its way up.
    held: Reservation,
    env: Arc<QueryEnv>,
}

async fn next_block(mut blocks: Blocks) -> DfResult<Option<(RecordBatch, Blocks)>> {
    let (mut parts, mut wanted, mut bytes) = (Vec::new(), blocks.rows, 0u64);
    while wanted > 0 {
        blocks.env.cancel.check().map_err(to_df)?;
        if blocks.rest.is_none() {
            blocks.rest = blocks.input.try_next().await?;
        }
        let Some(batch) = blocks.rest.take() else { break };
        let (rows, taken) = (batch.num_rows(), batch.num_rows().min(wanted));
        blocks.rest = (taken < rows).then(|| batch.slice(taken, rows - taken));
        if taken > 0 {
            let part = batch.slice(0, taken);
            (wanted, bytes) = (wanted - taken, bytes + part.columns().iter().map(held_bytes).sum::<u64>());
            // The parts, and their copy in the block.
            blocks.held.resize(2 * bytes).map_err(|e| to_df(e.into()))?;
            parts.push(part);
        }
    }
    let block = match parts.as_slice() {
        [first, _, ..] => Some(concat_batches(first.schema_ref(), &parts)?),
        _ => parts.pop(),
    };
    Ok(block.map(|block| (block, blocks)))
}
