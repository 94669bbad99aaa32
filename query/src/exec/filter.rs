//! Filters: a condition is given few rows at once where they take much, and the rows that it leaves are put together.
//!
//! DataFusion's own operator gathers a batch by its rows, however wide they are. Invariant: a condition is given as many rows as make
//! about [`TARGET`] bytes, as far as those before tell, or a whole block where it needs one (`blocks`), and gathered rows go up when they
//! have as many, or have waited for [`PATIENCE`] rows.

use super::QueryEnv;
use super::blocks::WholeBatches;
use super::guard::{Portion, TARGET};
use super::held::{compacted, held_bytes};
use super::left_out::{keys_of, without_left_out};
use super::node::{Env, over_one_input, plain_properties};
use crate::expr::meter;
use crate::plan::udf::to_df;
use arrow::array::RecordBatch;
use arrow::compute::{BatchCoalescer, filter_record_batch};
use datafusion::common::Result as DfResult;
use datafusion::common::cast::as_boolean_array;
use datafusion::execution::TaskContext;
use datafusion::physical_expr::PhysicalExpr;
use datafusion::physical_plan::filter::FilterExec;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use datafusion::physical_plan::{
    DisplayAs, DisplayFormatType, ExecutionPlan, PlanProperties, SendableRecordBatchStream,
};
use futures::{Stream, StreamExt};
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, ready};

/// Rows that a condition looks at before the few that it has left go up: a client sees what a long search has found while it runs.
const PATIENCE: usize = 1 << 20;

#[derive(Clone, Debug)]
pub(super) struct FilterRowsExec {
    input: Arc<dyn ExecutionPlan>,
    pub(super) condition: Arc<dyn PhysicalExpr>,
    /// Places of the columns that go up; None for all.
    pub(super) columns: Option<Arc<[usize]>>,
    /// The rows after which it ends.
    fetch: Option<usize>,
    properties: Arc<PlanProperties>,
    env: Env,
}

impl FilterRowsExec {
    /// The same as a filter of DataFusion's.
    pub(super) fn of(filter: &FilterExec, env: &Arc<QueryEnv>) -> FilterRowsExec {
        FilterRowsExec {
            input: Arc::clone(filter.input()),
            condition: Arc::clone(filter.predicate()),
            columns: filter.projection().clone(),
            fetch: filter.fetch(),
            properties: Arc::clone(filter.properties()),
            env: Env(Arc::clone(env)),
        }
    }

    /// For a plan that no rule will see: it tells nothing of its rows, which DataFusion's filter is long to find out.
    pub(super) fn new(
        input: Arc<dyn ExecutionPlan>,
        condition: Arc<dyn PhysicalExpr>,
        columns: Option<Arc<[usize]>>,
        fetch: Option<usize>,
        env: &Arc<QueryEnv>,
    ) -> DfResult<FilterRowsExec> {
        let schema = match &columns {
            Some(columns) => Arc::new(input.schema().project(columns)?),
            None => input.schema(),
        };
        let properties = plain_properties(schema, &input);
        Ok(FilterRowsExec { input, condition, columns, fetch, properties, env: Env(Arc::clone(env)) })
    }
}

impl DisplayAs for FilterRowsExec {
    fn fmt_as(&self, _: DisplayFormatType, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Filter: {}", self.condition)
    }
}

impl ExecutionPlan for FilterRowsExec {
    over_one_input!("FilterRowsExec", |own, input| FilterRowsExec { input, ..own.clone() });
    fn properties(&self) -> &Arc<PlanProperties> {
        &self.properties
    }
    fn fetch(&self) -> Option<usize> {
        self.fetch
    }
    fn with_fetch(&self, fetch: Option<usize>) -> Option<Arc<dyn ExecutionPlan>> {
        Some(Arc::new(FilterRowsExec { fetch, ..self.clone() }))
    }
    fn execute(&self, partition: usize, context: Arc<TaskContext>) -> DfResult<SendableRecordBatchStream> {
        let rows = context.session_config().batch_size().max(1);
        let keeps_batches = WholeBatches::are_kept(&context);
        // A batch that is half full goes up as it is.
        let gathers_up_to = (!keeps_batches).then_some(rows / 2);
        let filtered = Filtered {
            input: Some(self.input.execute(partition, context)?),
            condition: Arc::clone(&self.condition),
            keys: keys_of(&self.input),
            columns: self.columns.clone(),
            env: Arc::clone(&self.env.0),
            portion: Portion::first_for(std::slice::from_ref(&self.condition)),
            rest: None,
            keeps_batches,
            gathered: BatchCoalescer::new(self.schema(), rows).with_biggest_coalesce_batch_size(gathers_up_to),
            bytes: 0,
            seen: 0,
            wanted: self.fetch.unwrap_or(usize::MAX),
        };
        Ok(Box::pin(RecordBatchStreamAdapter::new(self.schema(), filtered)))
    }
}

struct Filtered {
    /// None when no more of it is read.
    input: Option<SendableRecordBatchStream>,
    condition: Arc<dyn PhysicalExpr>,
    /// See [`keys_of`].
    keys: Option<Arc<[usize]>>,
    columns: Option<Arc<[usize]>>,
    env: Arc<QueryEnv>,
    portion: Portion,
    /// A batch, and how many of its rows the condition has seen.
    rest: Option<(RecordBatch, usize)>,
    keeps_batches: bool,
    gathered: BatchCoalescer,
    /// Of the rows that were gathered since some went up.
    bytes: u64,
    /// Rows that the condition has looked at since then.
    seen: usize,
    /// Rows that may still go up.
    wanted: usize,
}

impl Filtered {
    /// Gathers what the condition leaves of the next portion of a batch.
    fn look_at(&mut self, batch: RecordBatch, from: usize) -> DfResult<()> {
        self.env.cancel.check().map_err(to_df)?;
        let left = batch.num_rows() - from;
        let rows = self.portion.of(left);
        let part = if rows == batch.num_rows() { batch.clone() } else { compacted(&batch.slice(from, rows))? };
        self.rest = (rows < left).then_some((batch, from + rows));
        meter::take_peak();
        let (holds, part) = match (self.condition.evaluate(&part), &self.keys) {
            (Err(error), Some(keys)) => {
                let fewer = without_left_out(error, &self.condition, &part, keys, &self.env.context)?;
                (self.condition.evaluate(&fewer)?, fewer)
            }
            (holds, _) => (holds?, part),
        };
        let holds = holds.into_array(part.num_rows())?;
        self.portion.saw(rows, meter::take_peak());
        let part = match &self.columns {
            Some(columns) => part.project(columns)?,
            None => part,
        };
        let mut kept = filter_record_batch(&part, as_boolean_array(&holds)?)?;
        if kept.num_rows() > self.wanted {
            kept = kept.slice(0, self.wanted);
        }
        if kept.num_rows() > 0 {
            self.wanted -= kept.num_rows();
            self.bytes += kept.columns().iter().map(held_bytes).sum::<u64>();
            self.gathered.push_batch(kept)?;
        }
        if self.wanted == 0 {
            return self.end();
        }
        self.seen += rows;
        if self.bytes >= TARGET || self.seen >= PATIENCE || self.keeps_batches && self.rest.is_none() {
            self.gathered.finish_buffered_batch()?;
        }
        Ok(())
    }

    fn end(&mut self) -> DfResult<()> {
        (self.input, self.rest) = (None, None);
        Ok(self.gathered.finish_buffered_batch()?)
    }
}

impl Stream for Filtered {
    type Item = DfResult<RecordBatch>;

    fn poll_next(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        loop {
            if let Some(batch) = self.gathered.next_completed_batch() {
                (self.bytes, self.seen) = (0, 0);
                return Poll::Ready(Some(Ok(batch)));
            }
            if let Some((batch, from)) = self.rest.take() {
                self.look_at(batch, from)?;
                continue;
            }
            let Some(input) = &mut self.input else { return Poll::Ready(None) };
            match ready!(input.poll_next_unpin(cx)).transpose()? {
                Some(batch) => self.rest = Some((batch, 0)),
                None => self.end()?,
            }
        }
    }
}
