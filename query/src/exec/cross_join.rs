//! A cross join in full batches. DataFusion's makes one for each row that it keeps, however few rows stand beside it.
//!
//! Invariant: the rows come in the order of DataFusion's, on which [`super::join_order`] relies: for each batch of the second input,
//! each row of the first with all rows of that batch. The copies in a batch take about [`TARGET`] bytes at most, unless it is one pair.

use super::QueryEnv;
use super::awaited::{Awaited, for_partition};
use super::guard::TARGET;
use super::held::{compacted, held_bytes};
use super::kept_side::whole;
use super::node::{Env, Operator, without_expressions};
use super::own::OwnExec;
use crate::expr::copies::Sizes;
use crate::expr::metered::take;
use crate::plan::udf::to_df;
use arrow::array::{RecordBatch, RecordBatchOptions, UInt32Array};
use arrow::datatypes::SchemaRef;
use datafusion::common::{DataFusionError, Result as DfResult};
use datafusion::execution::TaskContext;
use datafusion::physical_plan::joins::CrossJoinExec;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use datafusion::physical_plan::{
    DisplayAs, DisplayFormatType, ExecutionPlan, PlanProperties, SendableRecordBatchStream,
};
use futures::{TryStreamExt, stream};
use olly_types::batch::{fitting_rows, spread_bytes};
use olly_types::budget::Reservation;
use parking_lot::Mutex;
use std::iter::repeat_n;
use std::sync::Arc;

#[derive(Debug)]
pub(super) struct ProductExec {
    /// The one that is kept, which has one partition, and the one that is streamed past it.
    inputs: [Operator; 2],
    properties: Arc<PlanProperties>,
    env: Env,
    kept: Mutex<Vec<Awaited<Kept>>>,
}

impl ProductExec {
    pub(super) fn of(join: &CrossJoinExec, env: &Arc<QueryEnv>) -> Operator {
        Arc::new(ProductExec {
            inputs: [join.left(), join.right()].map(|input| OwnExec::over(Arc::clone(input), env)),
            properties: Arc::clone(join.properties()),
            env: Env(Arc::clone(env)),
            kept: Mutex::default(),
        })
    }
}

impl DisplayAs for ProductExec {
    fn fmt_as(&self, _: DisplayFormatType, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Product")
    }
}

impl ExecutionPlan for ProductExec {
    fn name(&self) -> &str {
        "ProductExec"
    }
    fn properties(&self) -> &Arc<PlanProperties> {
        &self.properties
    }
    fn children(&self) -> Vec<&Arc<dyn ExecutionPlan>> {
        self.inputs.iter().collect()
    }
    without_expressions!();
    #[allow(deprecated)]
    fn with_new_children(self: Arc<Self>, inputs: Vec<Arc<dyn ExecutionPlan>>) -> DfResult<Arc<dyn ExecutionPlan>> {
        let inputs =
            inputs.try_into().map_err(|_| DataFusionError::Internal("ProductExec has two inputs".to_string()))?;
        let (properties, env) = (Arc::clone(&self.properties), self.env.clone());
        Ok(Arc::new(ProductExec { inputs, properties, env, kept: Mutex::default() }))
    }
    fn execute(&self, partition: usize, context: Arc<TaskContext>) -> DfResult<SendableRecordBatchStream> {
        let ([first, second], env) = (&self.inputs, Arc::clone(&self.env.0));
        let (schema, most) = (self.schema(), context.session_config().batch_size().max(1));
        let streamed = second.execute(partition, Arc::clone(&context))?;
        let read = || first.execute(0, context).map(|input| Kept::of(input, Arc::clone(&env)));
        let kept = for_partition(&self.kept, self.properties.partitioning.partition_count(), read)?;
        let begun = async move {
            let kept = kept.await.map_err(DataFusionError::Shared);
            kept.map(|kept| Pairs { kept, streamed, open: None, schema, most, env })
        };
        let step = |mut pairs: Pairs| async move {
            let next = pairs.next_batch().await;
            next.map(|batch| batch.map(|batch| (batch, pairs)))
        };
        let joined = stream::once(begun).map_ok(move |pairs| stream::try_unfold(pairs, step));
        Ok(Box::pin(RecordBatchStreamAdapter::new(self.schema(), joined.try_flatten())))
    }
}

/// All rows of the first input.
struct Kept {
    rows: RecordBatch,
    _held: Reservation,
}

impl Kept {
    async fn of(input: SendableRecordBatchStream, env: Arc<QueryEnv>) -> DfResult<Kept> {
        let rows = whole(input, Arc::clone(&env)).await?;
        let held = env.memory.reserve(rows.columns().iter().map(held_bytes).sum()).map_err(|e| to_df(e.into()))?;
        Ok(Kept { rows, _held: held })
    }
}

/// A streamed batch with rows, and its next pair: of the kept `row` with its own row `from`.
struct Open {
    batch: RecordBatch,
    row: usize,
    from: usize,
}

struct Pairs {
    kept: Arc<Kept>,
    streamed: SendableRecordBatchStream,
    open: Option<Open>,
    schema: SchemaRef,
    /// Rows of a batch at most.
    most: usize,
    env: Arc<QueryEnv>,
}

impl Pairs {
    async fn next_batch(&mut self) -> DfResult<Option<RecordBatch>> {
        let all = self.kept.rows.num_rows();
        if all == 0 {
            // Such a trial is to find what fails on the other side.
            while self.env.is_trial_of_view && self.streamed.try_next().await?.is_some() {}
            return Ok(None);
        }
        let mut at = match self.open.take() {
            Some(at) => at,
            None => match self.streamed.try_next().await? {
                Some(batch) if batch.num_rows() > 0 => Open { batch, row: 0, from: 0 },
                other => return Ok(other.map(|_| RecordBatch::new_empty(Arc::clone(&self.schema)))),
            },
        };
        let (kept, streamed) = self.fitting(&at);
        let made = self.product(self.kept.rows.slice(at.row, kept), &at.batch.slice(at.from, streamed))?;
        at.from += streamed;
        if at.from == at.batch.num_rows() {
            (at.row, at.from) = (at.row + kept, 0);
        }
        self.open = (at.row < all).then_some(at);
        Ok(Some(made))
    }

    /// How many kept rows and how many streamed ones make the next batch: several kept ones only with the whole of the streamed batch.
    fn fitting(&self, at: &Open) -> (usize, usize) {
        let (kept, rows) = (&self.kept.rows, at.batch.num_rows());
        let sizes = Sizes::of_columns(kept.columns());
        let beside = (TARGET as usize / sizes.row(at.row).max(1)).clamp(1, rows - at.from);
        if beside < rows {
            return (1, beside);
        }
        let streamed = Sizes::of_columns(at.batch.columns()).rows(0, rows);
        let bytes = |from: usize, to: usize| {
            let (from, to) = (at.row + from, at.row + to);
            // Texts are copied once for all their pairs.
            let once: u64 = kept.columns().iter().map(|c| spread_bytes(c.as_ref(), from, to)).sum();
            once + (sizes.rows(from, to) * rows + streamed * (to - from)) as u64
        };
        (fitting_rows((self.most / rows).clamp(1, kept.num_rows() - at.row), TARGET, bytes), rows)
    }

    /// Each of some kept rows with all of some streamed ones.
    fn product(&self, kept: RecordBatch, streamed: &RecordBatch) -> DfResult<RecordBatch> {
        let (outer, inner) = (kept.num_rows(), streamed.num_rows());
        let copies = |batch: &RecordBatch, times: usize| match times {
            1 => 0,
            _ => Sizes::of_columns(batch.columns()).rows(0, batch.num_rows()) * times,
        };
        let bytes = copies(&kept, inner) + copies(streamed, outer);
        let _held = self.env.memory.reserve(bytes as u64).map_err(|e| to_df(e.into()))?;
        // Or each batch would have the buffers and dictionaries of all kept rows, and be counted so.
        let kept = if outer < self.kept.rows.num_rows() { compacted(&kept)? } else { kept };
        let mut columns = Vec::with_capacity(self.schema.fields().len());
        for (batch, each, rounds) in [(&kept, inner, 1), (streamed, 1, outer)] {
            if each * rounds == 1 || batch.num_columns() == 0 {
                columns.extend_from_slice(batch.columns());
                continue;
            }
            let places = places(batch.num_rows(), each, rounds);
            for column in batch.columns() {
                columns.push(take(column.as_ref(), &places)?);
            }
        }
        let options = RecordBatchOptions::new().with_row_count(Some(outer * inner));
        Ok(RecordBatch::try_new_with_options(Arc::clone(&self.schema), columns, &options)?)
    }
}

/// The places of `rows` rows, `each` times one behind the other, and all of that in so many `rounds`.
fn places(rows: usize, each: usize, rounds: usize) -> UInt32Array {
    let mut round: Vec<u32> = Vec::with_capacity(rows * each);
    for row in 0..rows as u32 {
        round.extend(repeat_n(row, each));
    }
    UInt32Array::from(round.repeat(rounds))
}
