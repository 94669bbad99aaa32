//! ARRAY JOIN: a row for each item of its arrays.
//!
//! DataFusion's own operator makes all rows of a batch at once, however long the arrays are. Invariant: no more rows go up at
//! once than a batch of the query has, and no more than about [`TARGET`] bytes of nested values are copied into them.

use super::QueryEnv;
use super::guard::TARGET;
use super::node::{Env, only, over_one_input, plain_properties};
use crate::expr::metered::{interleave, take};
use crate::plan::Lengths;
use crate::plan::lower::field;
use crate::plan::udf::to_df;
use arrow::array::{Array, ArrayRef, AsArray, ListArray, RecordBatch, RecordBatchOptions, UInt32Array};
use arrow::buffer::OffsetBuffer;
use arrow::datatypes::{DataType, SchemaRef, UInt32Type};
use datafusion::common::{DFSchema, DFSchemaRef, DataFusionError, Result as DfResult};
use datafusion::execution::TaskContext;
use datafusion::logical_expr::{Expr as DfExpr, LogicalPlan, UserDefinedLogicalNodeCore};
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use datafusion::physical_plan::{
    DisplayAs, DisplayFormatType, ExecutionPlan, PlanProperties, SendableRecordBatchStream,
};
use futures::{Stream, StreamExt};
use olly_types::batch::{spread_bytes, value_bytes};
use olly_types::value::array_of;
use olly_types::{Code, Error, Type, Value};
use std::collections::{HashMap, HashSet};
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, ready};

/// The logical node: some columns of its input are arrays, and hold their items above it.
#[derive(Debug, PartialEq, Eq, Hash)]
pub struct ArrayJoin {
    input: LogicalPlan,
    /// Names of the arrays, and the types of their items.
    arrays: Vec<(String, Type)>,
    lengths: Lengths,
    schema: DFSchemaRef,
}

impl ArrayJoin {
    pub fn new(input: LogicalPlan, arrays: Vec<(String, Type)>, lengths: Lengths) -> DfResult<ArrayJoin> {
        let fields = input.schema().iter().map(|(table, f)| {
            let item = arrays.iter().find(|(name, _)| name == f.name());
            (table.cloned(), item.map_or_else(|| Arc::clone(f), |(name, ty)| Arc::new(field(name, ty))))
        });
        let schema = Arc::new(DFSchema::new_with_metadata(fields.collect(), HashMap::new())?);
        Ok(ArrayJoin { input, arrays, lengths, schema })
    }

    pub(super) fn physical(
        &self,
        input: &Arc<dyn ExecutionPlan>,
        env: &Arc<QueryEnv>,
    ) -> DfResult<Arc<dyn ExecutionPlan>> {
        let below = input.schema();
        let (mut arrays, mut fields) = (Vec::new(), below.fields().to_vec());
        // Those that the input lacks are read by nobody.
        for (name, ty) in &self.arrays {
            let Some((place, _)) = below.column_with_name(name) else { continue };
            arrays.push((place, array_of(&[Value::blank_of(ty)], ty).map_err(to_df)?));
            fields[place] = Arc::new(field(name, ty));
        }
        let work = Work { arrays, lengths: self.lengths, schema: Arc::new(arrow::datatypes::Schema::new(fields)) };
        Ok(Arc::new(ArrayJoinExec::new(Arc::clone(input), Arc::new(work), Env(Arc::clone(env)))))
    }
}

impl PartialOrd for ArrayJoin {
    fn partial_cmp(&self, _: &Self) -> Option<std::cmp::Ordering> {
        None
    }
}

impl UserDefinedLogicalNodeCore for ArrayJoin {
    fn name(&self) -> &str {
        "ArrayJoin"
    }
    fn inputs(&self) -> Vec<&LogicalPlan> {
        vec![&self.input]
    }
    fn schema(&self) -> &DFSchemaRef {
        &self.schema
    }
    fn expressions(&self) -> Vec<DfExpr> {
        Vec::new()
    }
    fn prevent_predicate_push_down_columns(&self) -> HashSet<String> {
        self.arrays.iter().map(|(name, _)| name.clone()).collect()
    }
    fn fmt_for_explain(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "ArrayJoin of {}", self.arrays.len())
    }
    /// Arrays of which nobody reads an item count for nothing, as in ClickHouse; but for the first, where nobody reads any,
    /// and for those that may be longer than the others.
    fn with_exprs_and_inputs(&self, _: Vec<DfExpr>, inputs: Vec<LogicalPlan>) -> DfResult<Self> {
        let input = only(inputs, "ARRAY JOIN")?;
        let left = self.arrays.iter().filter(|(name, _)| input.schema().has_column_with_unqualified_name(name));
        let left = left.cloned().collect();
        ArrayJoin::new(input, left, self.lengths)
    }
    fn necessary_children_exprs(&self, output: &[usize]) -> Option<Vec<Vec<usize>>> {
        let place = |(name, _): &(String, Type)| self.schema.index_of_column_by_name(None, name);
        let mut needed = output.to_vec();
        if self.lengths.unaligned {
            needed.extend(self.arrays.iter().filter_map(place));
        } else if !self.arrays.iter().filter_map(place).any(|i| needed.contains(&i)) {
            needed.extend(self.arrays.first().and_then(place));
        }
        needed.sort_unstable();
        needed.dedup();
        Some(vec![needed])
    }
}

/// What an operator does to each batch.
#[derive(Debug)]
struct Work {
    /// Places of the arrays, and for each one value that stands where there is no item.
    arrays: Vec<(usize, ArrayRef)>,
    lengths: Lengths,
    schema: SchemaRef,
}

#[derive(Debug)]
struct ArrayJoinExec {
    input: Arc<dyn ExecutionPlan>,
    work: Arc<Work>,
    env: Env,
    properties: Arc<PlanProperties>,
}

impl ArrayJoinExec {
    fn new(input: Arc<dyn ExecutionPlan>, work: Arc<Work>, env: Env) -> ArrayJoinExec {
        let properties = plain_properties(Arc::clone(&work.schema), &input);
        ArrayJoinExec { input, work, env, properties }
    }
}

impl DisplayAs for ArrayJoinExec {
    fn fmt_as(&self, _: DisplayFormatType, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "ArrayJoin of {}", self.work.arrays.len())
    }
}

impl ExecutionPlan for ArrayJoinExec {
    over_one_input!(
        "ArrayJoinExec",
        |own, input| ArrayJoinExec::new(input, Arc::clone(&own.work), own.env.clone()),
        |_| false
    );
    fn properties(&self) -> &Arc<PlanProperties> {
        &self.properties
    }
    fn execute(&self, partition: usize, context: Arc<TaskContext>) -> DfResult<SendableRecordBatchStream> {
        let rows = Rows {
            input: self.input.execute(partition, Arc::clone(&context))?,
            work: Arc::clone(&self.work),
            env: Arc::clone(&self.env.0),
            most: context.session_config().batch_size().max(1),
            given: None,
        };
        Ok(Box::pin(RecordBatchStreamAdapter::new(Arc::clone(&self.work.schema), rows)))
    }
}

struct Rows {
    input: SendableRecordBatchStream,
    work: Arc<Work>,
    env: Arc<QueryEnv>,
    /// Rows of a batch at most.
    most: usize,
    given: Option<Given>,
}

impl Stream for Rows {
    type Item = DfResult<RecordBatch>;

    fn poll_next(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        let own = &mut *self;
        loop {
            if let Some(given) = &mut own.given {
                own.env.cancel.check().map_err(to_df)?;
                if let Some(batch) = given.next(&own.work, own.most)? {
                    return Poll::Ready(Some(Ok(batch)));
                }
            }
            own.given = match ready!(own.input.poll_next_unpin(cx)) {
                Some(Ok(batch)) => Some(Given::new(batch, &own.work)?),
                other => return Poll::Ready(other),
            };
        }
    }
}

/// A batch of the input, and how far it is done.
struct Given {
    batch: RecordBatch,
    lists: Vec<ListArray>,
    /// How many rows each row becomes.
    lengths: Vec<usize>,
    /// Somewhere a default stands for an item.
    filled: bool,
    /// Columns whose values are long to copy.
    nested: Vec<ArrayRef>,
    row: usize,
    /// Rows that were made of this one.
    done: usize,
}

/// Rows made of one: `n` from its item `from` on.
struct Part {
    row: usize,
    from: usize,
    n: usize,
}

/// The arrays with each code of their dictionary only where it stands first.
fn firsts(list: &ListArray) -> DfResult<ListArray> {
    let coded = list.values().as_dictionary_opt::<UInt32Type>().filter(|coded| coded.null_count() == 0);
    let (Some(coded), DataType::List(field)) = (coded, list.data_type()) else { return Ok(list.clone()) };
    let codes: &[u32] = coded.keys().values();
    let (mut met, mut picks) = (vec![false; coded.values().len()], Vec::new());
    let lengths = list.value_offsets().windows(2).map(|ends| {
        let (from, before) = (ends[0] as usize, picks.len());
        for (at, code) in (from..).zip(codes.get(from..ends[1] as usize).unwrap_or_default()) {
            if let Some(known) = met.get_mut(*code as usize).filter(|known| !**known) {
                *known = true;
                picks.push(at as u32);
            }
        }
        picks.len() - before
    });
    let offsets = OffsetBuffer::<i32>::from_lengths(lengths);
    let items = take(list.values(), &UInt32Array::from(picks))?;
    Ok(ListArray::try_new(Arc::clone(field), offsets, items, None)?)
}

impl Given {
    fn new(batch: RecordBatch, work: &Work) -> DfResult<Given> {
        let mut lists = Vec::with_capacity(work.arrays.len());
        for (i, _) in &work.arrays {
            let list = batch.columns().get(*i).and_then(|c| c.as_list_opt::<i32>());
            let list = list.ok_or_else(|| DataFusionError::Internal("ARRAY JOIN of no array".into()))?;
            lists.push(if work.lengths.firsts { firsts(list)? } else { list.clone() });
        }
        let mut filled = false;
        let mut lengths = Vec::with_capacity(batch.num_rows());
        for row in 0..batch.num_rows() {
            let mut rows: Option<usize> = None;
            for list in &lists {
                let own = list.value_length(row) as usize;
                let empty = own == 0 && work.lengths.left;
                let own = if empty { 1 } else { own };
                let differs = rows.is_some_and(|n| n != own);
                if differs && !work.lengths.unaligned {
                    let text = "Sizes of ARRAY-JOIN-ed arrays do not match";
                    return Err(to_df(Error::new(Code::SizesOfArraysDoNotMatch, text)));
                }
                filled |= empty || differs;
                rows = rows.max(Some(own));
            }
            lengths.push(rows.unwrap_or(0));
        }
        let long = |c: &&ArrayRef| match c.data_type() {
            DataType::List(_) | DataType::Map(..) | DataType::Struct(_) => true,
            // Other texts are shared.
            DataType::FixedSizeBinary(width) => *width > 64,
            _ => false,
        };
        let others = batch.columns().iter().enumerate().filter(|(i, _)| !work.arrays.iter().any(|(a, _)| a == i));
        let nested = others.map(|(_, c)| c).filter(long).cloned().collect();
        Ok(Given { batch, lists, lengths, filled, nested, row: 0, done: 0 })
    }

    /// The next rows.
    fn next(&mut self, work: &Work, most: usize) -> DfResult<Option<RecordBatch>> {
        let (mut parts, mut rows, mut bytes) = (Vec::new(), 0, 0);
        // The default of a wide FixedString is as long to copy as any of its values.
        let defaults: u64 = work.arrays.iter().filter(|_| self.filled).map(|(_, default)| value_bytes(default)).sum();
        while let Some(length) = self.lengths.get(self.row).copied().filter(|_| rows < most) {
            let left = length - self.done;
            if left > 0 {
                let nested = self.nested.iter().map(|c| spread_bytes(c.as_ref(), self.row, self.row + 1));
                let each = defaults + nested.sum::<u64>();
                let fit = TARGET.saturating_sub(bytes).checked_div(each).map_or(left, |n| n as usize);
                let n = left.min(most - rows).min(if rows == 0 { fit.max(1) } else { fit });
                if n == 0 {
                    break;
                }
                parts.push(Part { row: self.row, from: self.done, n });
                rows += n;
                bytes += each * n as u64;
                self.done += n;
            }
            if self.done == length {
                self.row += 1;
                self.done = 0;
            }
        }
        if rows == 0 {
            return Ok(None);
        }
        let repeated: UInt32Array = parts.iter().flat_map(|p| std::iter::repeat_n(p.row as u32, p.n)).collect();
        let mut columns = Vec::with_capacity(self.batch.num_columns());
        for (i, column) in self.batch.columns().iter().enumerate() {
            let array = work.arrays.iter().zip(&self.lists).find(|((a, _), _)| *a == i);
            columns.push(match array {
                Some(((_, default), list)) => self.items(list, default, &parts, rows)?,
                None => take(column, &repeated)?,
            });
        }
        let options = RecordBatchOptions::new().with_row_count(Some(rows));
        Ok(Some(RecordBatch::try_new_with_options(Arc::clone(&work.schema), columns, &options)?))
    }

    fn items(&self, list: &ListArray, default: &ArrayRef, parts: &[Part], rows: usize) -> DfResult<ArrayRef> {
        let start = |p: &Part| list.value_offsets().get(p.row).map_or(0, |o| *o as usize);
        if !self.filled {
            // Every item has its row, so they stand in a row too.
            let from = parts.first().map_or(0, |p| start(p) + p.from);
            return Ok(list.values().slice(from, rows));
        }
        let mut picks = Vec::with_capacity(rows);
        for p in parts {
            let (start, length) = (start(p), list.value_length(p.row) as usize);
            picks.extend((p.from..p.from + p.n).map(|i| if i < length { (0, start + i) } else { (1, 0) }));
        }
        Ok(interleave(&[list.values().as_ref(), default.as_ref()], &picks)?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use arrow::array::{BinaryViewArray, DictionaryArray};
    use arrow::datatypes::Field;

    #[test]
    fn an_item_stays_where_it_stands_first() {
        let texts: ArrayRef = Arc::new(BinaryViewArray::from_iter_values(["a", "b", "c"]));
        let codes = UInt32Array::from(vec![2, 1, 1, 0, 0, 1, 0, 2]);
        let items: ArrayRef = Arc::new(DictionaryArray::<UInt32Type>::new(codes, texts));
        let field = Arc::new(Field::new("item", items.data_type().clone(), false));
        let all = ListArray::new(field, OffsetBuffer::from_lengths([1, 3, 0, 2, 2]), items, None);
        let left = firsts(&all.slice(1, 4)).unwrap();
        assert_eq!(left.value_offsets(), [0, 2, 2, 2, 3]);
        assert_eq!(left.values().as_dictionary::<UInt32Type>().keys().values()[..], [1, 0, 2]);
    }
}
