//! The groups that one partition of a stage has in memory.
//!
//! Invariant: they are held of the query's memory until their last state has gone, but for what the batch added that filled it.
//! That, and a batch of their states, is metered over all aggregates: each of hundreds may take too little to ask by itself.

use super::keys::Keys;
use super::{Handed, SHORT_SHARE, Stage};
use crate::exec::batch_size::{bytes_of, rows_within};
use crate::exec::guard::TARGET;
use crate::exec::held::shortened;
use crate::exec::node::Batches;
use crate::exec::own::owned;
use crate::expr::meter;
use crate::plan::udaf::{AggUdf, GroupStates};
use crate::plan::udf::to_df;
use arrow::array::{ArrayRef, RecordBatch};
use datafusion::common::{DataFusionError, Result as DfResult};
use datafusion::logical_expr::{EmitTo, GroupsAccumulator};
use datafusion::physical_expr::PhysicalExpr;
use datafusion::physical_expr::aggregate::AggregateFunctionExpr;
use futures::{StreamExt, TryStreamExt, stream};
use olly_types::batch::fitting_rows;
use olly_types::budget::Reservation;
use std::sync::Arc;

/// Most groups that are handed on at once. Each partition of the next stage gets its part of them.
const HANDED_ROWS: usize = 16_384;
/// Those of all partitions take about one part in so many of the query's memory at most.
const HANDED_SHARE: u64 = 64;

/// An aggregate and its states.
struct Call {
    args: Vec<Arc<dyn PhysicalExpr>>,
    states: GroupStates,
}

impl Call {
    fn new(expr: &Arc<AggregateFunctionExpr>) -> DfResult<Call> {
        let udf = expr.fun().inner().downcast_ref::<AggUdf>();
        let udf = udf.ok_or_else(|| DataFusionError::Internal(format!("{} is not ours", expr.name())))?;
        // Whoever counts rows has a column that nobody reads.
        let args = expr.expressions().into_iter().take(udf.resolved.types.len()).collect();
        Ok(Call { args, states: udf.states()? })
    }
}

fn values(exprs: &[Arc<dyn PhysicalExpr>], batch: &RecordBatch) -> DfResult<Vec<ArrayRef>> {
    exprs.iter().map(|e| e.evaluate(batch)?.into_array(batch.num_rows())).collect()
}

pub(super) struct Table {
    stage: Arc<Stage>,
    keys: Keys,
    calls: Vec<Call>,
    /// The group of each row of the last batch.
    groups: Vec<u32>,
    held: Reservation,
}

impl Table {
    pub(super) fn new(stage: &Arc<Stage>) -> DfResult<Table> {
        Ok(Table {
            stage: Arc::clone(stage),
            keys: Keys::new(&stage.key_schema)?,
            calls: stage.calls.iter().map(Call::new).collect::<DfResult<_>>()?,
            groups: Vec::new(),
            held: stage.env.0.memory.empty(),
        })
    }

    /// Takes the stage's input until memory is short, and it has its part of one in `share`. Answers the rest of the input then.
    pub(super) async fn fill(&mut self, mut input: Batches, share: u64) -> DfResult<Option<Batches>> {
        let stage = Arc::clone(&self.stage);
        let memory = &stage.env.0.memory;
        let least = memory.limit() / share / stage.partitions;
        while let Some(batch) = input.try_next().await? {
            stage.env.0.cancel.check().map_err(to_df)?;
            if stage.is_first { self.add_rows(&batch) } else { self.add_states(&batch) }?;
            let held = self.hold();
            // One group would come back from the disk as large as it went.
            if stage.is_last && self.keys.len() < 2 {
                held?;
            } else if held.is_err()
                || self.held.bytes() > least && memory.used() > memory.limit() / SHORT_SHARE
                || stage.is_told_to_spill(self.keys.len(), self.held.bytes()).map_err(to_df)?
            {
                return Ok(Some(input));
            }
        }
        Ok(None)
    }

    fn add_rows(&mut self, batch: &RecordBatch) -> DfResult<()> {
        self.keys.find(&values(&self.stage.keys, batch)?, &mut self.groups)?;
        let (groups, total) = (&self.groups, self.keys.len());
        let _metered = meter::enter(&self.stage.env.0.context);
        for call in &mut self.calls {
            call.states.update(&values(&call.args, batch)?, groups, total)?;
            meter::catch_up().map_err(to_df)?;
        }
        Ok(())
    }

    /// Takes groups that were [`Handed`] on. Further columns may follow theirs.
    pub(super) fn add_states(&mut self, batch: &RecordBatch) -> DfResult<()> {
        let (keys, states) = batch.columns().split_at(self.stage.keys.len());
        self.keys.find(keys, &mut self.groups)?;
        let (groups, total) = (self.groups.iter().map(|group| *group as usize), self.keys.len());
        let _metered = meter::enter(&self.stage.env.0.context);
        for (call, saved) in self.calls.iter_mut().zip(states) {
            call.states.merge(saved, groups.clone(), total)?;
            meter::catch_up().map_err(to_df)?;
        }
        Ok(())
    }

    fn state_bytes(&self) -> usize {
        self.calls.iter().map(|call| GroupsAccumulator::size(&call.states)).sum()
    }

    /// Holds what it has grown to.
    pub(super) fn hold(&mut self) -> DfResult<()> {
        let bytes = self.keys.bytes() + self.state_bytes() + self.groups.capacity() * size_of::<u32>();
        self.held.resize(bytes as u64).map_err(|e| to_df(e.into()))
    }

    /// Keys and results of all groups, if there are any. At once: -Map and its like make those of all for any one.
    pub(super) fn into_results(self) -> DfResult<Option<RecordBatch>> {
        if self.keys.len() == 0 {
            return Ok(None);
        }
        let mut columns = self.keys.into_columns()?;
        for mut call in self.calls {
            columns.push(GroupsAccumulator::evaluate(&mut call.states, EmitTo::All)?);
        }
        Ok(Some(RecordBatch::try_new(Arc::clone(&self.stage.schema), columns)?))
    }

    /// All groups, whose states become bytes as they are asked for.
    pub(super) fn into_states(self) -> DfResult<Handed> {
        let Some(average) = self.state_bytes().checked_div(self.keys.len()) else { return Ok(stream::empty().boxed()) };
        let Table { stage, keys, calls, held, .. } = self;
        let keys = RecordBatch::try_new(Arc::clone(&stage.key_schema), keys.into_columns()?)?;
        let most_bytes = TARGET.min(stage.env.0.memory.limit() / HANDED_SHARE / stage.partitions);
        let most_rows = HANDED_ROWS.min(rows_within(most_bytes, average as u64));
        let mut left = Leaving { stage, keys, calls, gone: 0, most_rows, most_bytes, _held: held };
        Ok(stream::iter(std::iter::from_fn(move || (left.gone < left.keys.num_rows()).then(|| left.some()))).boxed())
    }
}

/// A table while its groups are handed on.
struct Leaving {
    stage: Arc<Stage>,
    keys: RecordBatch,
    calls: Vec<Call>,
    gone: usize,
    /// Of a batch; the bytes are those of its keys, and of each call's states.
    most_rows: usize,
    most_bytes: u64,
    _held: Reservation,
}

impl Leaving {
    fn some(&mut self) -> DfResult<Vec<ArrayRef>> {
        self.stage.env.0.cancel.check().map_err(to_df)?;
        let (start, keys) = (self.gone, &self.keys);
        let most = self.most_rows.min(keys.num_rows() - start);
        let mut rows = fitting_rows(most, self.most_bytes, |from, to| bytes_of(keys, start + from, start + to));
        let mut states = Vec::with_capacity(self.calls.len());
        let _metered = meter::enter(&self.stage.env.0.context);
        for call in &mut self.calls {
            let saved = call.states.save(start..start + rows, self.most_bytes as usize)?;
            meter::catch_up().map_err(to_df)?;
            rows = saved.len();
            states.push(saved);
        }
        self.gone += rows;
        let keys = owned(shortened(keys.slice(start, rows))?)?;
        Ok(keys.columns().iter().cloned().chain(states.iter().map(|saved| saved.slice(0, rows))).collect())
    }
}
