//! The first stage of an aggregation by one number, as most keys are (`plan/packed.rs`): a small number's place in a list names its
//! group, and the others stand in a table beside theirs. DataFusion's own stage hashes the key of every row.
//!
//! Invariant: what goes up is what DataFusion's stage would give: each key with its states, several times where memory was short.

use super::node::over_one_input;
use crate::agg::groups::{RUN, Seeded, is_run};
use crate::func::num::of_bits;
use crate::plan::udaf::{AggUdf, GroupStates};
use crate::plan::udf::to_df;
use arrow::array::{Array, ArrayRef, AsArray, RecordBatch};
use arrow::datatypes::{self as at, SchemaRef};
use datafusion::common::{DataFusionError, Result as DfResult};
use datafusion::execution::TaskContext;
use datafusion::execution::memory_pool::{MemoryConsumer, MemoryReservation};
use datafusion::logical_expr::{EmitTo, GroupsAccumulator};
use datafusion::physical_expr::PhysicalExpr;
use datafusion::physical_expr::aggregate::AggregateFunctionExpr;
use datafusion::physical_expr::expressions::Column;
use datafusion::physical_plan::aggregates::{AggregateExec, AggregateMode};
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use datafusion::physical_plan::{
    DisplayAs, DisplayFormatType, ExecutionPlan, InputOrderMode, PlanProperties, SendableRecordBatchStream,
};
use futures::StreamExt;
use std::collections::HashMap;
use std::sync::Arc;

#[derive(Debug)]
pub(super) struct NumberGroupsExec {
    input: Arc<dyn ExecutionPlan>,
    /// Place of the keys' column.
    key: usize,
    calls: Arc<[Arc<AggregateFunctionExpr>]>,
    properties: Arc<PlanProperties>,
}

impl NumberGroupsExec {
    /// What takes the place of a stage of DataFusion's; None where that does something else.
    pub(super) fn of(stage: &AggregateExec) -> Option<NumberGroupsExec> {
        let keys = stage.group_expr();
        let [(key, _)] = keys.expr() else { return None };
        let key = key.downcast_ref::<Column>()?.index();
        let plain = *stage.mode() == AggregateMode::Partial
            && keys.is_single()
            && *stage.input_order_mode() == InputOrderMode::Linear
            && stage.limit_options().is_none()
            && stage.filter_expr().iter().all(Option::is_none);
        let schema = stage.input().schema();
        let number = schema.fields().get(key).is_some_and(|f| f.data_type().is_integer() && !f.is_nullable());
        let ours = |call: &Arc<AggregateFunctionExpr>| {
            call.fun().inner().is::<AggUdf>() && !call.is_distinct() && call.order_bys().is_empty()
        };
        (plain && number && stage.aggr_expr().iter().all(ours)).then(|| NumberGroupsExec {
            input: Arc::clone(stage.input()),
            key,
            calls: stage.aggr_expr().into(),
            properties: Arc::clone(stage.properties()),
        })
    }
}

impl DisplayAs for NumberGroupsExec {
    fn fmt_as(&self, _: DisplayFormatType, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("NumberGroups")
    }
}

impl ExecutionPlan for NumberGroupsExec {
    over_one_input!(
        "NumberGroupsExec",
        |own, input| NumberGroupsExec {
            input,
            key: own.key,
            calls: Arc::clone(&own.calls),
            properties: Arc::clone(&own.properties)
        },
        |_| false
    );
    fn properties(&self) -> &Arc<PlanProperties> {
        &self.properties
    }
    fn execute(&self, partition: usize, context: Arc<TaskContext>) -> DfResult<SendableRecordBatchStream> {
        let input = self.input.execute(partition, Arc::clone(&context))?;
        let most = context.session_config().batch_size().max(1);
        let held = MemoryConsumer::new(format!("PartialAggregate[{partition}]"))
            .with_can_spill(true)
            .register(context.memory_pool());
        let calls = self.calls.iter().map(Call::new).collect::<DfResult<_>>()?;
        let stage = Stage { schema: self.schema(), key: self.key, calls, groups: Groups::default(), held };
        let own = Progress { input, stage, rest: None, ended: false };
        let batches = futures::stream::try_unfold(own, move |mut own| async move {
            loop {
                if let Some(batch) = own.rest.take() {
                    let rows = batch.num_rows();
                    own.rest = (rows > most).then(|| batch.slice(most, rows - most));
                    return Ok(Some((batch.slice(0, rows.min(most)), own)));
                }
                if own.ended {
                    return Ok::<_, DataFusionError>(None);
                }
                own.rest = match own.input.next().await {
                    Some(batch) => own.stage.add(&batch?)?,
                    None => {
                        own.ended = true;
                        own.stage.taken()?
                    }
                };
            }
        });
        Ok(Box::pin(RecordBatchStreamAdapter::new(self.schema(), batches)))
    }
}

struct Progress {
    input: SendableRecordBatchStream,
    stage: Stage,
    /// Groups on their way up.
    rest: Option<RecordBatch>,
    ended: bool,
}

/// An aggregate and its states.
struct Call {
    expr: Arc<AggregateFunctionExpr>,
    args: Vec<Arc<dyn PhysicalExpr>>,
    states: GroupStates,
}

impl Call {
    fn new(expr: &Arc<AggregateFunctionExpr>) -> DfResult<Call> {
        let udf = expr.fun().inner().downcast_ref::<AggUdf>();
        let udf = udf.ok_or_else(|| DataFusionError::Internal(format!("{} is not ours", expr.name())))?;
        // Whoever counts rows has a column that nobody reads.
        let args = expr.expressions().into_iter().take(udf.resolved.types.len()).collect();
        Ok(Call { expr: Arc::clone(expr), args, states: udf.states()? })
    }
}

struct Stage {
    schema: SchemaRef,
    key: usize,
    calls: Vec<Call>,
    groups: Groups,
    held: MemoryReservation,
}

impl Stage {
    /// Takes rows; answers all groups where memory is short.
    fn add(&mut self, batch: &RecordBatch) -> DfResult<Option<RecordBatch>> {
        self.groups.find(batch.column(self.key))?;
        for call in &mut self.calls {
            let value = |e: &Arc<dyn PhysicalExpr>| e.evaluate(batch)?.into_array(batch.num_rows());
            let args = call.args.iter().map(value).collect::<DfResult<Vec<ArrayRef>>>()?;
            call.states.update(&args, &self.groups.rows, self.groups.keys.len())?;
        }
        match self.held.try_resize(self.bytes()) {
            Ok(()) => Ok(None),
            Err(DataFusionError::ResourcesExhausted(_)) => {
                let taken = self.taken()?;
                self.held.try_resize(self.bytes())?;
                Ok(taken)
            }
            Err(e) => Err(e),
        }
    }

    fn bytes(&self) -> usize {
        self.groups.bytes() + self.calls.iter().map(|call| GroupsAccumulator::size(&call.states)).sum::<usize>()
    }

    /// All groups so far, which are forgotten here.
    fn taken(&mut self) -> DfResult<Option<RecordBatch>> {
        let keys = std::mem::take(&mut self.groups).keys;
        if keys.is_empty() {
            return Ok(None);
        }
        let ty = self.schema.field(0).data_type();
        let mut columns = vec![of_bits(keys, ty).map_err(to_df)?];
        for call in &mut self.calls {
            columns.extend(call.states.state(EmitTo::All)?);
            // What was taken of them left room for as many.
            *call = Call::new(&call.expr)?;
        }
        self.held.free();
        Ok(Some(RecordBatch::try_new(Arc::clone(&self.schema), columns)?))
    }
}

/// Keys below this have their groups in a list.
const SMALL: u64 = 1 << 16;
/// A place in that list without a group.
const FREE: u32 = u32::MAX;

/// Keys with their groups, which are numbered as they come.
#[derive(Default)]
struct Groups {
    keys: Vec<u64>,
    small: Vec<u32>,
    others: HashMap<u64, u32, Seeded>,
    /// The group of each row of the last batch.
    rows: Vec<u32>,
}

impl Groups {
    fn find(&mut self, keys: &ArrayRef) -> DfResult<()> {
        macro_rules! find {
            ($($t:ty),*) => {$(
                if let Some(keys) = keys.as_primitive_opt::<$t>() {
                    self.find_all(&keys.values()[..], |key| key as u64);
                    return Ok(());
                }
            )*};
        }
        find!(at::UInt64Type, at::UInt32Type, at::UInt16Type, at::UInt8Type);
        find!(at::Int64Type, at::Int32Type, at::Int16Type, at::Int8Type);
        Err(DataFusionError::Internal(format!("{} for a key that is a number", keys.data_type())))
    }

    fn find_all<T: Copy + PartialEq>(&mut self, keys: &[T], number: impl Fn(T) -> u64) {
        let mut rows = std::mem::take(&mut self.rows);
        rows.clear();
        rows.reserve(keys.len());
        for some in keys.chunks(RUN) {
            let (end, sought) = (rows.len() + some.len(), if is_run(some) { &some[..1] } else { some });
            rows.extend(sought.iter().map(|key| {
                let key = number(*key);
                // No look at the row before: where a few keys take turns, wrong guesses cost more than the table.
                let known = if key < SMALL { self.small.get(key as usize) } else { self.others.get(&key) };
                match known.copied() {
                    Some(group) if group != FREE => group,
                    _ => self.group(key),
                }
            }));
            let group = rows.last().copied().unwrap_or(FREE);
            rows.resize(end, group);
        }
        self.rows = rows;
    }

    /// The group of a key, a new one where it has none.
    fn group(&mut self, key: u64) -> u32 {
        let next = self.keys.len() as u32;
        let group = if key < SMALL {
            let places = (key as usize + 1).next_power_of_two();
            if places > self.small.len() {
                self.small.resize(places, FREE);
            }
            self.small.get_mut(key as usize).filter(|group| **group == FREE).map_or(next, |group| {
                *group = next;
                next
            })
        } else {
            *self.others.entry(key).or_insert(next)
        };
        if group == next {
            self.keys.push(key);
        }
        group
    }

    fn bytes(&self) -> usize {
        let each = size_of::<(u64, u32)>() + 1;
        8 * self.keys.capacity() + 4 * (self.small.capacity() + self.rows.capacity()) + each * self.others.capacity()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use arrow::array::Int32Array;
    use arrow::datatypes::DataType;

    #[test]
    fn keys_have_one_group_each_and_come_back() {
        let mut groups = Groups::default();
        let keys = |keys: &[i32]| -> ArrayRef { Arc::new(Int32Array::from(keys.to_vec())) };
        groups.find(&keys(&[7, -1, -1, 7, 70_000, 0, -1])).unwrap();
        assert_eq!(groups.rows, [0, 1, 1, 0, 2, 3, 1]);
        groups.find(&keys(&[70_000, 65_535, 65_536, 7, 65_535])).unwrap();
        assert_eq!(groups.rows, [2, 4, 5, 0, 4]);
        let all = of_bits(groups.keys, &DataType::Int32).unwrap();
        assert_eq!(&all, &keys(&[7, -1, 70_000, 0, 65_535, 65_536]));
    }
}
