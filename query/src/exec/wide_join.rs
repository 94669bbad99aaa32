//! A join whose batches are as long as its rows allow.
//!
//! DataFusion's hash and nested-loop joins gather their rows until these fill a batch, with a copy of their texts or with all the
//! batches that those came in, and count neither. So the first rows of both sides are looked at before the join begins.

use super::begun::{BYTES, Begun, row_bytes, rows_within, with_batch_rows};
use super::node::over_one_input;
use arrow::datatypes::DataType;
use datafusion::common::Result as DfResult;
use datafusion::execution::TaskContext;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use datafusion::physical_plan::{
    DisplayAs, DisplayFormatType, ExecutionPlan, ExecutionPlanProperties, PlanProperties, SendableRecordBatchStream,
};
use futures::future::{BoxFuture, Shared, ready};
use futures::{FutureExt, StreamExt, TryStreamExt, stream};
use std::sync::{Arc, OnceLock};

type Operator = Arc<dyn ExecutionPlan>;

/// The bytes of the first rows of a partition, each; none where it has no rows, or fails.
type Width = Shared<BoxFuture<'static, Option<u64>>>;

#[derive(Debug)]
struct Side {
    rows: Arc<Begun>,
    /// Of each partition that somebody has asked for. All partitions of a join may share one of its kept side.
    widths: Vec<OnceLock<Width>>,
}

impl Side {
    fn of(input: &Operator) -> Side {
        let widths = vec![OnceLock::new(); input.output_partitioning().partition_count()];
        Side { rows: Arc::new(Begun::over(Arc::clone(input))), widths }
    }

    /// Starts what this partition of the join reads. An error is left to the join to find.
    async fn width(&self, partition: usize, context: &Arc<TaskContext>) -> Option<u64> {
        let partition = if self.widths.len() == 1 { 0 } else { partition };
        let (side, context) = (Arc::clone(&self.rows), Arc::clone(context));
        let look = async move {
            let all = stream::once(ready(side.input.execute(partition, context))).try_flatten();
            let mut all = all.try_skip_while(|batch| ready(Ok(batch.num_rows() == 0))).boxed().fuse();
            let first = all.next().await;
            let width = first.iter().flatten().next().map(|batch| row_bytes(std::slice::from_ref(batch)));
            side.hand_over(partition, stream::iter(first).chain(all));
            width
        };
        self.widths.get(partition)?.get_or_init(|| look.boxed().shared()).clone().await
    }
}

/// The kept side of a join and the other one, where it gives texts.
#[derive(Debug)]
pub(super) struct Sides(Option<Arc<[Side; 2]>>);

impl Sides {
    /// The join over sides that can be looked at.
    pub(super) fn of(join: Operator) -> DfResult<(Operator, Sides)> {
        let gives_texts = join.schema().flattened_fields().iter().any(|f| *f.data_type() == DataType::BinaryView);
        let sides = match join.children()[..] {
            [kept, streamed] if gives_texts => [kept, streamed].map(Side::of),
            _ => return Ok((join, Sides(None))),
        };
        #[allow(deprecated)]
        let join = join.with_new_children(sides.iter().map(|side| Arc::clone(&side.rows) as Operator).collect())?;
        Ok((join, Sides(Some(Arc::new(sides)))))
    }

    /// That join, with batches that fit these sides.
    pub(super) fn sizing(self, join: Operator) -> Operator {
        match self.0 {
            Some(sides) => Arc::new(WideJoinExec { input: join, sides }),
            None => join,
        }
    }
}

#[derive(Debug)]
struct WideJoinExec {
    input: Operator,
    sides: Arc<[Side; 2]>,
}

impl DisplayAs for WideJoinExec {
    fn fmt_as(&self, _: DisplayFormatType, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("WideJoin")
    }
}

impl ExecutionPlan for WideJoinExec {
    over_one_input!("WideJoinExec", |own, input| WideJoinExec { input, sides: Arc::clone(&own.sides) });
    fn properties(&self) -> &Arc<PlanProperties> {
        self.input.properties()
    }
    fn execute(&self, partition: usize, context: Arc<TaskContext>) -> DfResult<SendableRecordBatchStream> {
        let (join, sides) = (Arc::clone(&self.input), Arc::clone(&self.sides));
        let joined = stream::once(async move {
            let [kept, streamed] = &*sides;
            // Beside no kept rows a join may not read the other side at all.
            let Some(kept) = kept.width(partition, &context).await else { return join.execute(partition, context) };
            let pair = kept + streamed.width(partition, &context).await.unwrap_or(0);
            let rows = rows_within(BYTES, pair).min(context.session_config().batch_size());
            join.execute(partition, with_batch_rows(context, rows))
        });
        Ok(Box::pin(RecordBatchStreamAdapter::new(self.schema(), joined.try_flatten())))
    }
}
