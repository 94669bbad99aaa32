//! Projections that make values, a few rows at once where rows are wide.
//!
//! Invariant: an expression is given as many rows at once as make about [`TARGET`] bytes, as far as those before
//! tell, or a whole block where it needs one (`blocks`); where it does not fit into the query's memory over several rows, it is tried
//! over fewer, unless its values depend on other rows. What is on its way up is held of the query's memory.

use super::QueryEnv;
use super::blocks::{WholeBatches, see_other_rows};
use super::conditions::has_part;
use super::guard::{Portion, TARGET, parted};
use super::held::{compacted, held_bytes};
use super::node::{Env, over_one_input, plain_properties};
use super::turns::in_turns;
use crate::expr::copies::of_widest_row;
use crate::expr::meter;
use crate::plan::udf::{from_df, to_df};
use arrow::array::{ArrayRef, RecordBatch, RecordBatchOptions};
use arrow::compute::concat_batches;
use arrow::datatypes::{Schema, SchemaRef};
use datafusion::common::Result as DfResult;
use datafusion::execution::TaskContext;
use datafusion::physical_expr::PhysicalExpr;
use datafusion::physical_expr::expressions::Column;
use datafusion::physical_plan::projection::ProjectionExec;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use datafusion::physical_plan::{
    DisplayAs, DisplayFormatType, ExecutionPlan, PlanProperties, SendableRecordBatchStream,
};
use futures::{Stream, StreamExt};
use olly_types::batch::used_bytes;
use olly_types::budget::Reservation;
use olly_types::{Code, Error};
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, ready};

/// One part in so many of the rows that did not fit is tried next: few steps, for each may take until the memory is full.
const FEWER: usize = 8;
/// Portions of narrow rows grow to a whole batch in so many steps. More are long work, between which others must have their turn.
const REJOINED: usize = 5;

#[derive(Debug)]
pub(super) struct ProjectExec {
    input: Arc<dyn ExecutionPlan>,
    pub(super) exprs: Arc<[Arc<dyn PhysicalExpr>]>,
    /// Places of the columns that are no column of the input.
    made: Arc<[usize]>,
    properties: Arc<PlanProperties>,
    env: Env,
}

impl ProjectExec {
    /// The same as a projection of DataFusion's; None where it makes nothing.
    pub(super) fn of(projection: &ProjectionExec, env: &Arc<QueryEnv>) -> Option<ProjectExec> {
        let exprs = projection.expr().iter().map(|e| Arc::clone(&e.expr)).collect();
        let own = ProjectExec::with(exprs, Arc::clone(projection.input()), Arc::clone(projection.properties()), env);
        (!own.made.is_empty()).then_some(own)
    }

    /// Named values, for a plan that no rule will see: it tells nothing of the order of its rows.
    pub(super) fn new(
        values: Vec<(&str, Arc<dyn PhysicalExpr>)>,
        input: Arc<dyn ExecutionPlan>,
        env: &Arc<QueryEnv>,
    ) -> DfResult<ProjectExec> {
        let below = input.schema();
        let field =
            |(name, e): &(&str, Arc<dyn PhysicalExpr>)| Ok(e.return_field(&below)?.as_ref().clone().with_name(*name));
        let schema = Schema::new(values.iter().map(field).collect::<DfResult<Vec<_>>>()?);
        let properties = plain_properties(Arc::new(schema), &input);
        Ok(ProjectExec::with(values.into_iter().map(|(_, e)| e).collect(), input, properties, env))
    }

    /// The same in two steps, of which the first makes the columns at the places `early` and the second all others. `between` is given
    /// the first, with the places of these columns in it, and may leave out rows. None where a step would make nothing, or where a value
    /// depends on more than its row.
    pub(super) fn in_two(
        &self,
        early: &[usize],
        between: impl FnOnce(Arc<dyn ExecutionPlan>, Vec<usize>) -> DfResult<Arc<dyn ExecutionPlan>>,
    ) -> DfResult<Option<Arc<dyn ExecutionPlan>>> {
        let is_early = |place: &usize| early.contains(place);
        if !self.made.iter().any(is_early) || self.made.iter().all(is_early) {
            return Ok(None);
        }
        if self.exprs.iter().any(|e| has_part(e, |own| !own.deterministic())) {
            return Ok(None);
        }
        let (below, schema) = (self.input.schema(), self.schema());
        let column = |name: &str, place: usize| -> Arc<dyn PhysicalExpr> { Arc::new(Column::new(name, place)) };
        // The columns of the input keep their places, by which the second step's expressions know them.
        let names = below.fields().iter().map(|field| field.name().as_str());
        let mut first: Vec<_> = names.enumerate().map(|(place, name)| (name, column(name, place))).collect();
        let (mut second, places) = (self.exprs.to_vec(), (first.len()..first.len() + early.len()).collect());
        for place in early {
            let name = schema.field(*place).name().as_str();
            second[*place] = column(name, first.len());
            first.push((name, Arc::clone(&self.exprs[*place])));
        }
        let input = between(Arc::new(ProjectExec::new(first, Arc::clone(&self.input), &self.env.0)?), places)?;
        Ok(Some(Arc::new(ProjectExec::with(second.into(), input, Arc::clone(&self.properties), &self.env.0))))
    }

    fn with(
        exprs: Arc<[Arc<dyn PhysicalExpr>]>,
        input: Arc<dyn ExecutionPlan>,
        properties: Arc<PlanProperties>,
        env: &Arc<QueryEnv>,
    ) -> ProjectExec {
        let made = exprs.iter().enumerate().filter(|(_, e)| !e.is::<Column>()).map(|(i, _)| i).collect();
        ProjectExec { input, exprs, made, properties, env: Env(Arc::clone(env)) }
    }
}

impl DisplayAs for ProjectExec {
    fn fmt_as(&self, _: DisplayFormatType, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let schema = self.schema();
        let values: Vec<String> =
            self.exprs.iter().zip(schema.fields()).map(|(e, to)| format!("{e} as {}", to.name())).collect();
        write!(f, "Project: [{}]", values.join(", "))
    }
}

impl ExecutionPlan for ProjectExec {
    over_one_input!("ProjectExec", |own, input| ProjectExec {
        input,
        exprs: Arc::clone(&own.exprs),
        made: Arc::clone(&own.made),
        properties: Arc::clone(&own.properties),
        env: own.env.clone()
    });
    fn properties(&self) -> &Arc<PlanProperties> {
        &self.properties
    }
    fn execute(&self, partition: usize, context: Arc<TaskContext>) -> DfResult<SendableRecordBatchStream> {
        let env = Arc::clone(&self.env.0);
        let schema = self.schema();
        let keeps_batches = WholeBatches::are_kept(&context);
        let input = self.input.execute(partition, context)?;
        if self.made.is_empty() {
            let (exprs, own) = (Arc::clone(&self.exprs), Arc::clone(&schema));
            let chosen = input.map(move |batch| evaluated(&exprs, &batch?, &own, |_, _| Ok(())));
            return Ok(Box::pin(RecordBatchStreamAdapter::new(schema, chosen)));
        }
        let projected = Projected {
            input: in_turns(input),
            exprs: Arc::clone(&self.exprs),
            made: Arc::clone(&self.made),
            schema: Arc::clone(&schema),
            held: env.memory.empty(),
            env,
            portion: Portion::first_for(&self.exprs),
            tries_again: !see_other_rows(&self.exprs),
            keeps_batches,
            given: None,
            rest: None,
            long: false,
        };
        Ok(Box::pin(RecordBatchStreamAdapter::new(schema, projected)))
    }
}

/// `seen` is told each column with its place.
fn evaluated(
    exprs: &[Arc<dyn PhysicalExpr>],
    batch: &RecordBatch,
    schema: &SchemaRef,
    mut seen: impl FnMut(usize, &ArrayRef) -> DfResult<()>,
) -> DfResult<RecordBatch> {
    let (rows, mut values) = (batch.num_rows(), Vec::with_capacity(exprs.len()));
    for (i, e) in exprs.iter().enumerate() {
        values.push(e.evaluate(batch)?.into_array(rows)?);
        seen(i, &values[i])?;
    }
    let options = RecordBatchOptions::new().with_row_count(Some(rows));
    Ok(RecordBatch::try_new_with_options(Arc::clone(schema), values, &options)?)
}

struct Projected {
    input: SendableRecordBatchStream,
    exprs: Arc<[Arc<dyn PhysicalExpr>]>,
    made: Arc<[usize]>,
    schema: SchemaRef,
    env: Arc<QueryEnv>,
    /// The batch that is on its way up.
    held: Reservation,
    portion: Portion,
    /// Rows that did not fit are tried in smaller portions: not those of a block, nor those that `rowNumberInAllBlocks` has counted.
    tries_again: bool,
    keeps_batches: bool,
    /// A batch of the input, and how many of its rows are done.
    given: Option<(RecordBatch, usize)>,
    /// What of a made batch is left that goes up in parts.
    rest: Option<RecordBatch>,
    /// The last part was long work: others have their turn before the next. Tokio counts an input's batches only, and one may
    /// be thousands of parts.
    long: bool,
}

impl Projected {
    /// The next rows of `batch` behind the first `from`, and how many they are.
    fn part(&mut self, batch: &RecordBatch, from: usize) -> DfResult<(RecordBatch, usize)> {
        let left = batch.num_rows() - from;
        loop {
            self.env.cancel.check().map_err(to_df)?;
            let n = self.portion.of(left);
            let tried = if n == batch.num_rows() {
                self.made_of(batch)
            } else {
                compacted(&batch.slice(from, n)).and_then(|part| self.made_of(&part))
            };
            match tried.map_err(from_df) {
                Ok(made) => return Ok((made, n)),
                Err(e) if e.code == Code::MemoryLimitExceeded && n > 1 && self.tries_again => {
                    self.portion.set(n / FEWER)
                }
                Err(e) => return Err(to_df(e)),
            }
        }
    }

    /// The same of several portions, put together again.
    fn rejoined(&mut self, batch: &RecordBatch, from: usize) -> DfResult<(RecordBatch, usize)> {
        let (mut parts, mut to, mut bytes) = (Vec::new(), from, 0);
        for _ in 0..REJOINED {
            let (made, n) = self.part(batch, to)?;
            (to, bytes) = (to + n, bytes + made.columns().iter().map(held_bytes).sum::<u64>());
            parts.push(made);
            if to == batch.num_rows() || bytes >= TARGET {
                break;
            }
        }
        if parts.len() > 1 {
            // The parts, and their copy.
            self.held.resize(2 * bytes).map_err(|e| to_df(e.into()))?;
        }
        Ok((concat_batches(&self.schema, &parts)?, to - from))
    }

    fn made_of(&mut self, part: &RecordBatch) -> DfResult<RecordBatch> {
        let rows = part.num_rows();
        meter::take_peak();
        let (mut long, mut held) = (0, 0);
        // Each is held before the next is made.
        let values = evaluated(&self.exprs, part, &self.schema, |i, column| {
            if self.made.binary_search(&i).is_ok() {
                (long, held) = (long + used_bytes(column), held + held_bytes(column));
                self.held.resize(held).map_err(|e| to_df(Error::from(e)))?;
            }
            Ok(())
        })?;
        self.env.memory.reserve(of_widest_row(values.columns(), long)).map(drop).map_err(|e| to_df(Error::from(e)))?;
        self.portion.saw(rows, long.max(meter::take_peak()));
        Ok(values)
    }
}

impl Stream for Projected {
    type Item = DfResult<RecordBatch>;

    fn poll_next(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        let own = &mut *self;
        if let Some(rest) = own.rest.take() {
            own.env.cancel.check().map_err(to_df)?;
            let (part, rest) = parted(rest);
            own.rest = rest;
            return Poll::Ready(Some(Ok(part)));
        }
        let (batch, from) = match own.given.take() {
            Some(given) => given,
            None => match ready!(own.input.poll_next_unpin(cx)) {
                Some(Ok(batch)) => (batch, 0),
                other => {
                    // Giving back never fails.
                    let _ = own.held.resize(0);
                    return Poll::Ready(other);
                }
            },
        };
        if std::mem::take(&mut own.long) {
            own.given = Some((batch, from));
            cx.waker().wake_by_ref();
            return Poll::Pending;
        }
        let (made, n) = if own.keeps_batches { own.rejoined(&batch, from) } else { own.part(&batch, from) }?;
        own.long = n < batch.num_rows();
        if from + n < batch.num_rows() {
            own.given = Some((batch, from + n));
        }
        let (part, rest) = parted(made);
        own.rest = rest;
        Poll::Ready(Some(Ok(part)))
    }
}
