//! DataFusion's hash and nested-loop joins ask for the copies of arrays and maps before they make them.
//!
//! A row is copied for each of its partners, and the join counts the rows of its batches, not their bytes. Its condition is the one
//! place where it shows pairs before it copies them: so each side gets a column with its rows' sizes, which the condition adds up.
//! What the condition itself reads is copied before it is asked: for that the widest rows so far are held, for a batch of pairs.
//! Invariant: the nested values of pairs that have not left the join are held of the query's memory.

use super::QueryEnv;
use super::node::Operator;
use crate::expr::copies::Sizes;
use crate::plan::Width;
use crate::plan::udf::to_df;
use arrow::array::{ArrayRef, AsArray, RecordBatch, UInt64Array};
use arrow::datatypes::{DataType, Field, Schema, UInt64Type};
use datafusion::common::config::ConfigOptions;
use datafusion::common::{JoinSide, Result as DfResult};
use datafusion::logical_expr::{ColumnarValue, JoinType, Volatility, create_udf};
use datafusion::physical_expr::expressions::{Column, lit};
use datafusion::physical_expr::{PhysicalExpr, ScalarFunctionExpr};
use datafusion::physical_plan::ExecutionPlanProperties;
use datafusion::physical_plan::joins::utils::{ColumnIndex, JoinFilter};
use datafusion::physical_plan::joins::{HashJoinExec, NestedLoopJoinExec, NestedLoopJoinExecBuilder};
use datafusion::physical_plan::projection::ProjectionExec;
use olly_types::budget::Reservation;
use parking_lot::Mutex;
use std::sync::Arc;

const SIDES: [JoinSide; 2] = [JoinSide::Left, JoinSide::Right];

/// The name of the columns of sizes, and of the functions about them.
const BYTES: &str = "__row_bytes";

/// What the pairs take that are inside of a join, in all of its partitions.
#[derive(Clone)]
pub(super) struct PairMemory(Arc<Mutex<Held>>);

struct Held {
    /// Pairs that have met the condition.
    met: Reservation,
    /// What the condition reads of the pairs that it is given at once.
    tried: Reservation,
    /// How many these are at most.
    pairs: usize,
    /// Of each side so far: its rows, and the most bytes that the condition reads of one.
    rows: [usize; 2],
    widest: [usize; 2],
}

impl std::fmt::Debug for PairMemory {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("room")
    }
}

impl PairMemory {
    /// These rows have left the join.
    pub(super) fn left_by(&self, batch: &RecordBatch) {
        let bytes = Sizes::of_columns(batch.columns()).rows(0, batch.num_rows()) as u64;
        let held = &mut self.0.lock().met;
        let rest = held.bytes().saturating_sub(bytes);
        // Giving back never fails.
        let _ = held.resize(rest);
    }

    /// Rows of a side are about to come, of which the condition reads these columns.
    fn coming(&self, side: usize, rows: usize, read: &[ArrayRef]) -> DfResult<()> {
        let widest = Sizes::of_columns(read).widest(rows);
        let held = &mut *self.0.lock();
        held.rows[side] = held.rows[side].saturating_add(rows);
        held.widest[side] = held.widest[side].max(widest);
        let pairs = held.pairs.min(held.rows[0].saturating_mul(held.rows[1]));
        let bytes = pairs.saturating_mul(held.widest[0] + held.widest[1]);
        held.tried.resize(bytes as u64).map_err(|e| to_df(e.into()))
    }

    /// A join's condition that asks for the pairs which meet it. The sizes stand in each side behind so many columns.
    fn asked_behind(self, condition: Option<&JoinFilter>, widths: [usize; 2]) -> JoinFilter {
        let (mut args, mut places, mut fields) = match condition {
            Some(own) => {
                (vec![Arc::clone(own.expression())], own.column_indices().to_vec(), own.schema().fields().to_vec())
            }
            None => (vec![lit(true)], Vec::new(), Vec::new()),
        };
        for (index, side) in widths.into_iter().zip(SIDES) {
            args.push(Arc::new(Column::new(BYTES, places.len())));
            places.push(ColumnIndex { index, side });
            fields.push(Arc::new(Field::new(BYTES, DataType::UInt64, true)));
        }
        let asks = call(args, DataType::Boolean, move |columns| self.ask(columns));
        JoinFilter::new(asks, places, Arc::new(Schema::new(fields)))
    }

    /// Holds the sizes of the pairs that meet the join's own condition, which is the first column.
    fn ask(&self, columns: &[ArrayRef]) -> DfResult<ArrayRef> {
        let (met, mut bytes) = (columns[0].as_boolean(), 0u64);
        for sizes in &columns[1..] {
            let pairs = met.iter().zip(sizes.as_primitive::<UInt64Type>().values());
            bytes = pairs.filter(|(met, _)| *met == Some(true)).map(|(_, size)| *size).fold(bytes, u64::saturating_add);
        }
        self.0.lock().met.grow(bytes).map_err(|e| to_df(e.into()))?;
        Ok(Arc::clone(&columns[0]))
    }
}

/// The join that asks, and the room that it asks of. None where it copies no nested values. A batch has `batch_rows`.
pub(super) fn asking(join: &Operator, batch_rows: usize, env: &QueryEnv) -> DfResult<Option<(Operator, PairMemory)>> {
    let (hash, looped) = (join.downcast_ref::<HashJoinExec>(), join.downcast_ref::<NestedLoopJoinExec>());
    let (kind, condition, projection) = match (hash, looped) {
        (Some(own), _) => (*own.join_type(), own.filter(), &own.projection),
        (_, Some(own)) => (*own.join_type(), own.filter(), own.projection()),
        _ => return Ok(None),
    };
    let has_nested = |schema: &Schema| schema.fields().iter().any(|f| f.data_type().is_nested());
    let gives_pairs = matches!(kind, JoinType::Inner | JoinType::Left | JoinType::Right | JoinType::Full);
    if !gives_pairs || !has_nested(&join.schema()) && !condition.is_some_and(|own| has_nested(own.schema())) {
        return Ok(None);
    }
    let sides = join.children();
    let widths = [0, 1].map(|side| sides[side].schema().fields().len());
    let all = || (0..widths[0] + widths[1]).collect();
    let given: Vec<usize> = projection.as_ref().map_or_else(all, |own| own.to_vec());
    let room = PairMemory(Arc::new(Mutex::new(Held {
        met: env.memory.empty(),
        tried: env.memory.empty(),
        pairs: batch_rows * sides[1].output_partitioning().partition_count(),
        // Rows without columns are not seen.
        rows: widths.map(|columns| if columns == 0 { usize::MAX } else { 0 }),
        widest: [0; 2],
    })));
    let sized = |side: usize| {
        let own = given.iter().filter_map(|i| i.checked_sub(side * widths[0])).filter(|i| *i < widths[side]);
        let read = condition.into_iter().flat_map(JoinFilter::column_indices).filter(|read| read.side == SIDES[side]);
        with_sizes(sides[side], own, read.map(|read| read.index), room.clone(), side)
    };
    let (left, right, asks) = (sized(0)?, sized(1)?, Some(room.clone().asked_behind(condition, widths)));
    let given = Some(given.iter().map(|i| i + usize::from(*i >= widths[0])).collect());
    let join: Operator = match hash {
        Some(own) => {
            own.builder().with_new_children(vec![left, right])?.with_filter(asks).with_projection(given).build_exec()?
        }
        None => {
            let built = NestedLoopJoinExecBuilder::new(left, right, kind).with_filter(asks);
            Arc::new(built.with_projection(given).build()?)
        }
    };
    Ok(Some((join, room)))
}

/// Whether the batches that go past the kept side must be no longer than the query's. A nested loop repeats a row for all of such a
/// batch, and a hash join gives each of its rows without a partner a whole FixedString.
pub(super) fn is_given_few_rows(join: &Operator, asks: bool) -> bool {
    asks && join.is::<NestedLoopJoinExec>()
        || Sizes::of_columns(RecordBatch::new_empty(join.schema()).columns()).least() > Width::NARROW
}

/// A side with one more column: what copies of the nested ones among `given` take for each row. The room learns of its rows, and of
/// the columns that the condition will `read`.
fn with_sizes(
    input: &Operator,
    given: impl Iterator<Item = usize>,
    read: impl Iterator<Item = usize>,
    room: PairMemory,
    side: usize,
) -> DfResult<Operator> {
    let schema = input.schema();
    let column = |i: usize| Arc::new(Column::new(schema.field(i).name(), i)) as Arc<dyn PhysicalExpr>;
    let is_nested = |i: &usize| schema.field(*i).data_type().is_nested();
    // The first column tells how many rows there are.
    let mut args: Vec<usize> = std::iter::once(0).chain(given.filter(is_nested)).collect();
    let first_read = args.len();
    args.extend(read.filter(is_nested));
    let of_rows = move |columns: &[ArrayRef]| {
        let (rows, sizes) = (columns[0].len(), Sizes::of_columns(&columns[1..first_read]));
        room.coming(side, rows, &columns[first_read..])?;
        Ok(Arc::new(UInt64Array::from_iter_values((0..rows).map(|row| sizes.row(row) as u64))) as ArrayRef)
    };
    let sizes = match schema.fields().is_empty() {
        true => lit(0u64),
        false => call(args.into_iter().map(column).collect(), DataType::UInt64, of_rows),
    };
    let own = schema.fields().iter().enumerate().map(|(i, f)| (column(i), f.name().clone()));
    Ok(Arc::new(ProjectionExec::try_new(own.chain([(sizes, BYTES.to_string())]), Arc::clone(input))?))
}

/// A function of columns as an expression. No rule sees it, so none asks for the types of its arguments.
fn call(
    args: Vec<Arc<dyn PhysicalExpr>>,
    gives: DataType,
    function: impl Fn(&[ArrayRef]) -> DfResult<ArrayRef> + Send + Sync + 'static,
) -> Arc<dyn PhysicalExpr> {
    let evaluate =
        move |args: &[ColumnarValue]| function(&ColumnarValue::values_to_arrays(args)?).map(ColumnarValue::Array);
    let udf = create_udf(BYTES, Vec::new(), gives.clone(), Volatility::Volatile, Arc::new(evaluate));
    let field = Arc::new(Field::new(BYTES, gives, true));
    Arc::new(ScalarFunctionExpr::new(BYTES, Arc::new(udf), args, field, Arc::new(ConfigOptions::default())))
}
