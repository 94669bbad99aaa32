//! DataFusion's hash and nested-loop joins ask for the copies of arrays and maps before they make them.
//!
//! A row is copied for each of its partners, and the join counts the rows of its batches, not their bytes. Its condition is the one
//! place where it shows pairs before it copies them: so each side gets a column with its rows' sizes, which the condition adds up.
//! Invariant: the nested values of pairs that have not left the join are held of the query's memory.

use super::QueryEnv;
use super::filter::Filter;
use crate::expr::copies::Sizes;
use crate::plan::Width;
use crate::plan::udf::to_df;
use arrow::array::{ArrayRef, AsArray, RecordBatch, UInt64Array};
use arrow::datatypes::{DataType, Field, Schema, UInt64Type};
use datafusion::common::config::ConfigOptions;
use datafusion::common::tree_node::{Transformed, TreeNode};
use datafusion::common::{JoinSide, Result as DfResult};
use datafusion::logical_expr::{ColumnarValue, JoinType, Volatility, create_udf};
use datafusion::physical_expr::expressions::{Column, lit};
use datafusion::physical_expr::{PhysicalExpr, ScalarFunctionExpr};
use datafusion::physical_plan::ExecutionPlan;
use datafusion::physical_plan::joins::utils::{ColumnIndex, JoinFilter};
use datafusion::physical_plan::joins::{HashJoinExec, NestedLoopJoinExec, NestedLoopJoinExecBuilder};
use datafusion::physical_plan::projection::ProjectionExec;
use olly_types::budget::Reservation;
use parking_lot::Mutex;
use std::sync::Arc;

type Operator = Arc<dyn ExecutionPlan>;

/// The name of the columns of sizes, and of the functions about them.
const BYTES: &str = "__row_bytes";

/// What the pairs take that are inside of a join, in all of its partitions.
#[derive(Clone)]
pub(super) struct Room(Arc<Mutex<Reservation>>);

impl std::fmt::Debug for Room {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("room")
    }
}

impl Room {
    /// These rows have left the join.
    pub(super) fn left_by(&self, batch: &RecordBatch) {
        let bytes = Sizes::of_columns(batch.columns()).rows(0, batch.num_rows()) as u64;
        let mut held = self.0.lock();
        let rest = held.bytes().saturating_sub(bytes);
        // Giving back never fails.
        let _ = held.resize(rest);
    }

    /// A join's condition that asks for the pairs which meet it. The sizes stand in each side behind so many columns.
    fn asked_behind(self, condition: Option<&JoinFilter>, widths: [usize; 2]) -> JoinFilter {
        let (mut args, mut places, mut fields) = match condition {
            Some(own) => {
                (vec![Arc::clone(own.expression())], own.column_indices().to_vec(), own.schema().fields().to_vec())
            }
            None => (vec![lit(true)], Vec::new(), Vec::new()),
        };
        for (index, side) in widths.into_iter().zip([JoinSide::Left, JoinSide::Right]) {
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
        self.0.lock().grow(bytes).map_err(|e| to_df(e.into()))?;
        Ok(Arc::clone(&columns[0]))
    }
}

/// A join as it runs.
pub(super) struct Asking {
    pub join: Operator,
    /// None where it copies no nested values.
    pub room: Option<Room>,
    /// The condition of an inner join, where it reads nested values: they would be copied for it before anything is asked.
    pub above: Option<Filter>,
}

impl Asking {
    pub(super) fn of(join: Operator, env: &QueryEnv) -> DfResult<Asking> {
        let (hash, looped) = (join.downcast_ref::<HashJoinExec>(), join.downcast_ref::<NestedLoopJoinExec>());
        let (kind, condition, projection) = match (hash, looped) {
            (Some(own), _) => (*own.join_type(), own.filter(), &own.projection),
            (_, Some(own)) => (*own.join_type(), own.filter(), own.projection()),
            _ => return Ok(Asking { join, room: None, above: None }),
        };
        let lifted = condition.filter(|own| kind == JoinType::Inner && has_nested(own.schema()));
        let gives_pairs = matches!(kind, JoinType::Inner | JoinType::Left | JoinType::Right | JoinType::Full);
        if !gives_pairs || !has_nested(&join.schema()) && lifted.is_none() {
            return Ok(Asking { join, room: None, above: None });
        }
        let sides = join.children();
        let widths = [0, 1].map(|side| sides[side].schema().fields().len());
        let all = || (0..widths[0] + widths[1]).collect();
        let mut given: Vec<usize> = projection.as_ref().map_or_else(all, |own| own.to_vec());
        let above = lifted.map(|own| lift(own, &join, widths[0], &mut given)).transpose()?;
        let left = with_sizes(sides[0], given.iter().copied().filter(|i| *i < widths[0]))?;
        let right = with_sizes(sides[1], given.iter().filter_map(|i| i.checked_sub(widths[0])))?;
        let room = Room(Arc::new(Mutex::new(env.memory.empty())));
        let asks = Some(room.clone().asked_behind(condition.filter(|_| above.is_none()), widths));
        let given = Some(given.iter().map(|i| i + usize::from(*i >= widths[0])).collect());
        let join = match hash {
            Some(own) => {
                let built = own.builder().with_new_children(vec![left, right])?.with_filter(asks);
                built.with_projection(given).with_fetch(own.fetch().filter(|_| above.is_none())).build_exec()?
            }
            None => {
                let built = NestedLoopJoinExecBuilder::new(left, right, kind).with_filter(asks);
                Arc::new(built.with_projection(given).build()?)
            }
        };
        Ok(Asking { join, room: Some(room), above })
    }
}

fn has_nested(schema: &Schema) -> bool {
    schema.fields().iter().any(|f| f.data_type().is_nested())
}

/// Whether the batches that go past the kept side must be no longer than the query's. A nested loop repeats a row for all of such a
/// batch, and a hash join gives each of its rows without a partner a whole FixedString.
pub(super) fn is_given_few_rows(join: &Operator) -> bool {
    join.is::<NestedLoopJoinExec>() && has_nested(&join.schema())
        || Sizes::of_columns(RecordBatch::new_empty(join.schema()).columns()).least() > Width::NARROW
}

/// A join's condition as a filter above it. The columns that it reads are added to those that are `given`; the first side has `left`.
fn lift(condition: &JoinFilter, join: &Operator, left: usize, given: &mut Vec<usize>) -> DfResult<Filter> {
    let columns = Some((0..given.len()).collect());
    let moved = Arc::clone(condition.expression()).transform_up(|e| {
        let Some(column) = e.downcast_ref::<Column>() else { return Ok(Transformed::no(e)) };
        let read = &condition.column_indices()[column.index()];
        let place = read.index + if read.side == JoinSide::Right { left } else { 0 };
        let at = given.iter().position(|own| *own == place).unwrap_or_else(|| {
            given.push(place);
            given.len() - 1
        });
        Ok(Transformed::yes(Arc::new(Column::new(column.name(), at)) as Arc<dyn PhysicalExpr>))
    })?;
    Ok(Filter { condition: moved.data, columns, fetch: join.fetch(), properties: Arc::clone(join.properties()) })
}

/// A side with one more column: what copies of the nested ones among `given` take for each row.
fn with_sizes(side: &Operator, given: impl Iterator<Item = usize>) -> DfResult<Operator> {
    let schema = side.schema();
    let column = |i: usize| Arc::new(Column::new(schema.field(i).name(), i)) as Arc<dyn PhysicalExpr>;
    let nested: Vec<_> = given.filter(|i| schema.field(*i).data_type().is_nested()).map(column).collect();
    let of_rows = |columns: &[ArrayRef]| {
        let sizes = Sizes::of_columns(columns);
        Ok(Arc::new(UInt64Array::from_iter_values((0..columns[0].len()).map(|row| sizes.row(row) as u64))) as ArrayRef)
    };
    let sizes = if nested.is_empty() { lit(0u64) } else { call(nested, DataType::UInt64, of_rows) };
    let own = schema.fields().iter().enumerate().map(|(i, f)| (column(i), f.name().clone()));
    Ok(Arc::new(ProjectionExec::try_new(own.chain([(sizes, BYTES.to_string())]), Arc::clone(side))?))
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
