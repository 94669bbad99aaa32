//! Our aggregates as DataFusion's: one [`States`] behind both of its interfaces. A partial state travels as its bytes.

use super::udf::to_df;
use crate::agg::combinator::Resolved;
use crate::agg::ties::BlockSearch;
use crate::agg::{States, Summation};
use crate::exec::most_groups::too_many_groups;
use crate::expr::{meter, metered};
use crate::func::EvalContext;
use arrow::array::{Array, ArrayRef, AsArray, BinaryArray, BinaryViewArray, BooleanArray};
use arrow::buffer::OffsetBuffer;
use arrow::datatypes::{DataType, Field, FieldRef};
use datafusion::common::{DataFusionError, Result as DfResult, ScalarValue};
use datafusion::logical_expr::function::{AccumulatorArgs, StateFieldsArgs};
use datafusion::logical_expr::utils::AggregateOrderSensitivity;
use datafusion::logical_expr::{Accumulator, AggregateUDFImpl, EmitTo, GroupsAccumulator, Signature, Volatility};
use olly_types::batch::used_bytes;
use olly_types::budget::Reservation;
use olly_types::{Code, Error, Type};
use std::hash::{Hash, Hasher};
use std::ops::Range;
use std::sync::Arc;

/// An aggregate by its value: name, parameters, argument types.
pub struct AggUdf {
    pub resolved: Arc<Resolved>,
    /// Most groups (max_rows_to_group_by); 0: no limit.
    pub max_groups: u64,
    /// The answer is a tuple of the result and the state's bytes.
    with_state: bool,
    summation: Summation,
    context: Arc<EvalContext>,
    key: String,
    signature: Signature,
}

impl std::fmt::Debug for AggUdf {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&self.key)
    }
}
impl PartialEq for AggUdf {
    fn eq(&self, other: &Self) -> bool {
        self.key == other.key
    }
}
impl Eq for AggUdf {}
impl Hash for AggUdf {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.key.hash(state);
    }
}

impl AggUdf {
    pub fn new(resolved: Arc<Resolved>, max_groups: u64, context: Arc<EvalContext>) -> AggUdf {
        AggUdf {
            key: format!("{resolved:?}"),
            resolved,
            max_groups,
            with_state: false,
            summation: Summation::InTurn,
            context,
            signature: Signature::user_defined(Volatility::Immutable),
        }
    }
    /// The same, which answers a tuple of its result and the state as a String.
    pub fn with_state(mut self) -> AggUdf {
        self.with_state = true;
        self.key.push_str(" with state");
        self
    }
    /// The same, which adds floats so.
    pub fn summing(self, summation: Summation) -> AggUdf {
        AggUdf { summation, ..self }
    }
    /// The type of the answer.
    pub fn answer(&self) -> Type {
        let result = self.resolved.result.clone();
        if self.with_state { Type::tuple([result, Type::String]) } else { result }
    }
    /// Fresh states, of no group yet.
    pub fn states(&self) -> DfResult<GroupStates> {
        let (states, _) = self.resolved.create_for(self.summation).map_err(to_df)?;
        Ok(GroupStates {
            states: states.into(),
            arguments: self.resolved.types.len(),
            search: self.resolved.block_search().filter(|_| matches!(self.summation, Summation::Keyless(_))),
            total: 0,
            answer: self.with_state.then(|| self.answer()),
            max_groups: self.max_groups,
            added: self.context.memory.empty(),
            context: Arc::clone(&self.context),
        })
    }
}

impl AggregateUDFImpl for AggUdf {
    fn name(&self) -> &str {
        &self.resolved.name
    }
    fn signature(&self) -> &Signature {
        &self.signature
    }
    fn coerce_types(&self, types: &[DataType]) -> DfResult<Vec<DataType>> {
        Ok(types.to_vec())
    }
    fn return_type(&self, _: &[DataType]) -> DfResult<DataType> {
        Ok(self.answer().carrier())
    }
    fn return_field(&self, _: &[FieldRef]) -> DfResult<FieldRef> {
        Ok(Arc::new(Field::new(self.name(), self.answer().carrier(), self.is_nullable())))
    }
    fn is_nullable(&self) -> bool {
        self.answer().is_nullable()
    }
    fn state_fields(&self, args: StateFieldsArgs) -> DfResult<Vec<FieldRef>> {
        Ok(vec![Arc::new(Field::new(format!("{}[state]", args.name), DataType::Binary, false))])
    }
    fn order_sensitivity(&self) -> AggregateOrderSensitivity {
        AggregateOrderSensitivity::Insensitive
    }
    fn groups_accumulator_supported(&self, _: AccumulatorArgs) -> bool {
        true
    }
    fn create_groups_accumulator(&self, _: AccumulatorArgs) -> DfResult<Box<dyn GroupsAccumulator>> {
        Ok(Box::new(self.states()?))
    }
    fn accumulator(&self, _: AccumulatorArgs) -> DfResult<Box<dyn Accumulator>> {
        let mut adapter = self.states()?;
        adapter.total = 1;
        Ok(Box::new(adapter))
    }
    fn default_value(&self, data_type: &DataType) -> DfResult<ScalarValue> {
        ScalarValue::try_from(data_type)
    }
}

/// The states of one aggregate for many groups, as DataFusion's operators and our own use them.
pub struct GroupStates {
    states: parking_lot::Mutex<Box<dyn States>>,
    arguments: usize,
    /// Finds the one row of a batch that the states need.
    search: Option<BlockSearch>,
    total: usize,
    /// The type of the answer where that is a tuple with the state.
    answer: Option<Type>,
    /// 0: no limit.
    max_groups: u64,
    /// Without keys: what the last batch added, up to a [`PART`]. DataFusion holds that only once all aggregates have had the batch.
    added: Reservation,
    context: Arc<EvalContext>,
}

impl std::fmt::Debug for GroupStates {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("GroupStates").field("groups", &self.total).finish_non_exhaustive()
    }
}

fn groups_of(indices: &[usize]) -> Vec<u32> {
    indices.iter().map(|g| *g as u32).collect()
}

/// Bytes of arguments that a state takes at once: between two parts its growth and the query's end are looked at.
const PART: u64 = 4 << 20;

/// Bytes of states after which the same is done where states are saved or merged.
const ASK_BYTES: usize = 256 << 10;

/// What `n` of `total` groups have of `bytes`.
fn share(bytes: usize, n: usize, total: usize) -> usize {
    (bytes as u128 * n as u128 / total.max(1) as u128) as usize
}

impl GroupStates {
    fn in_parts(&mut self, args: &[ArrayRef], groups: &[u32], total: usize) -> olly_types::Result<()> {
        let _metered = meter::enter(&self.context);
        let states = self.states.get_mut();
        if let (Some(search), [value, by]) = (self.search, args)
            && let Some(row) = search.row(by)?
        {
            return states.update(&[value.slice(row, 1), by.slice(row, 1)], &groups[..1], total);
        }
        let bytes: u64 = args.iter().map(used_bytes).sum();
        if bytes <= PART {
            return states.update(args, groups, total);
        }
        let step = (groups.len() as u64 * PART / bytes).max(1) as usize;
        let before = states.bytes();
        let mut at = 0;
        for part in groups.chunks(step) {
            meter::room(states.bytes().saturating_sub(before))?;
            let args: Vec<ArrayRef> = args.iter().map(|a| a.slice(at, part.len())).collect();
            if part.len() == 1 {
                // Each aggregate may copy a wide row, and the operator holds their states only once all have had it.
                metered::ask(args.iter().map(used_bytes).sum::<u64>() as usize)?;
            }
            states.update(&args, part, total)?;
            at += part.len();
        }
        Ok(())
    }
    /// Takes the number of groups.
    fn groups(&mut self, total: usize) -> DfResult<()> {
        self.total = self.total.max(total);
        if self.max_groups > 0 && total as u64 > self.max_groups {
            return Err(to_df(too_many_groups(total, self.max_groups)));
        }
        Ok(())
    }
    /// Adds rows: `groups[i]` is the group of row `i`, all below `total`.
    pub fn update(&mut self, values: &[ArrayRef], groups: &[u32], total: usize) -> DfResult<()> {
        self.groups(total)?;
        let args = values.get(..self.arguments).unwrap_or(values);
        self.in_parts(args, groups, total).map_err(to_df)
    }
    /// The states of these groups as bytes, up to the one with which they have `enough`.
    pub fn save(&mut self, groups: Range<usize>, enough: usize) -> DfResult<ArrayRef> {
        let _metered = meter::enter(&self.context);
        let states = self.states.get_mut();
        // As bytes they take about as much as they do now.
        meter::room(share(states.bytes(), groups.len(), self.total)).map_err(to_df)?;
        let too_many = |_| to_df(Error::new(Code::MemoryLimitExceeded, "states of an aggregation exceed 2 GiB"));
        let (mut bytes, mut ends, mut asked) = (Vec::new(), vec![0], 0);
        for group in groups {
            if bytes.len() - asked > ASK_BYTES {
                asked = bytes.len();
                // The list doubles as it grows.
                meter::room(2 * asked).map_err(to_df)?;
            }
            states.pass(group, &mut bytes).map_err(to_df)?;
            ends.push(i32::try_from(bytes.len()).map_err(too_many)?);
            if bytes.len() >= enough {
                break;
            }
        }
        bytes.shrink_to_fit();
        meter::room(bytes.len()).map_err(to_df)?;
        Ok(Arc::new(BinaryArray::try_new(OffsetBuffer::new(ends.into()), bytes.into(), None)?))
    }
    /// Results of the first groups: they and the states are there together.
    fn finish(&mut self, n: usize) -> DfResult<ArrayRef> {
        let Some(answer) = self.answer.as_ref().map(Type::carrier) else { return self.results(n) };
        let saved = self.save(0..n, usize::MAX)?;
        let state: ArrayRef = Arc::new(BinaryViewArray::from(saved.as_binary::<i32>()));
        let DataType::Struct(fields) = answer else {
            return Err(DataFusionError::Internal("a result with its state is no tuple".into()));
        };
        Ok(Arc::new(arrow::array::StructArray::try_new(fields, vec![self.results(n)?, state], None)?))
    }
    fn results(&mut self, n: usize) -> DfResult<ArrayRef> {
        let _metered = meter::enter(&self.context);
        let states = self.states.get_mut();
        meter::room(share(states.bytes(), n, self.total)).map_err(to_df)?;
        states.finish(0, n).map_err(to_df)
    }
    fn emitted(&self, emit: EmitTo) -> usize {
        match emit {
            EmitTo::All => self.total,
            EmitTo::First(n) => n.min(self.total),
        }
    }
    fn dropped(&mut self, n: usize) {
        self.states.get_mut().drop_first(n);
        self.total -= n;
    }
    /// Adds what [`GroupStates::save`] gave, or the same as texts, to these groups.
    pub fn merge(&mut self, saved: &ArrayRef, groups: impl Iterator<Item = usize>, total: usize) -> DfResult<()> {
        match (saved.as_binary_opt::<i32>(), saved.as_binary_view_opt()) {
            (Some(saved), _) => self.merge_each(saved.iter().zip(groups), total),
            (_, Some(saved)) => self.merge_each(saved.iter().zip(groups), total),
            _ => Err(DataFusionError::Internal("aggregate states are not bytes".into())),
        }
    }
    fn merge_each<'a>(&mut self, saved: impl Iterator<Item = (Option<&'a [u8]>, usize)>, total: usize) -> DfResult<()> {
        self.groups(total)?;
        let _metered = meter::enter(&self.context);
        let states = self.states.get_mut();
        let before = states.bytes();
        let mut asked = 0;
        for (state, g) in saved {
            if let Some(state) = state {
                states.merge(state, g, total).map_err(to_df)?;
                asked += state.len() + 8;
                if asked > ASK_BYTES {
                    meter::room(states.bytes().saturating_sub(before)).map_err(to_df)?;
                    asked = 0;
                }
            }
        }
        Ok(())
    }
}

impl GroupsAccumulator for GroupStates {
    fn update_batch(
        &mut self,
        values: &[ArrayRef],
        group_indices: &[usize],
        opt_filter: Option<&BooleanArray>,
        total_num_groups: usize,
    ) -> DfResult<()> {
        match opt_filter {
            None => self.update(values, &groups_of(group_indices), total_num_groups),
            Some(keep) => {
                let values: Vec<ArrayRef> =
                    values.iter().map(|v| Ok(arrow::compute::filter(v, keep)?)).collect::<DfResult<_>>()?;
                let groups: Vec<u32> = group_indices
                    .iter()
                    .zip(keep.iter())
                    .filter(|(_, k)| *k == Some(true))
                    .map(|(g, _)| *g as u32)
                    .collect();
                self.update(&values, &groups, total_num_groups)
            }
        }
    }
    fn evaluate(&mut self, emit_to: EmitTo) -> DfResult<ArrayRef> {
        let n = self.emitted(emit_to);
        let out = self.finish(n)?;
        self.dropped(n);
        Ok(out)
    }
    fn state(&mut self, emit_to: EmitTo) -> DfResult<Vec<ArrayRef>> {
        let n = self.emitted(emit_to);
        let out = self.save(0..n, usize::MAX)?;
        self.dropped(n);
        Ok(vec![out])
    }
    fn merge_batch(&mut self, values: &[ArrayRef], group_indices: &[usize], total_num_groups: usize) -> DfResult<()> {
        self.merge(&values[0], group_indices.iter().copied(), total_num_groups)
    }
    fn convert_to_state(&self, _: &[ArrayRef], _: Option<&BooleanArray>) -> DfResult<Vec<ArrayRef>> {
        Err(DataFusionError::NotImplemented("aggregates are not skipped".into()))
    }
    fn size(&self) -> usize {
        self.states.lock().bytes() + std::mem::size_of::<Self>()
    }
}

impl Accumulator for GroupStates {
    fn update_batch(&mut self, values: &[ArrayRef]) -> DfResult<()> {
        let rows = values.first().map_or(0, |v| v.len());
        self.added.force(0);
        let before = self.states.get_mut().bytes();
        self.update(values, &vec![0; rows], 1)?;
        let added = self.states.get_mut().bytes().saturating_sub(before) as u64;
        self.added.resize(added.min(PART)).map_err(|e| to_df(e.into()))
    }
    fn evaluate(&mut self) -> DfResult<ScalarValue> {
        self.added.force(0);
        let array = self.finish(1)?;
        ScalarValue::try_from_array(&array, 0)
    }
    fn size(&self) -> usize {
        self.states.lock().bytes() + std::mem::size_of::<Self>()
    }
    fn state(&mut self) -> DfResult<Vec<ScalarValue>> {
        self.added.force(0);
        let array = self.save(0..1, usize::MAX)?;
        // DataFusion copies it twice.
        let _copies =
            self.context.memory.reserve(3 * array.get_buffer_memory_size() as u64).map_err(|e| to_df(e.into()))?;
        Ok(vec![ScalarValue::try_from_array(&array, 0)?])
    }
    fn merge_batch(&mut self, states: &[ArrayRef]) -> DfResult<()> {
        self.merge(&states[0], std::iter::repeat(0), 1)
    }
}
