//! ORDER BY … LIMIT over a table: the sort knows the last of its first rows so far, and the scan leaves out what stands behind it.
//!
//! Invariant: between the two stand only operators in which no row that is left out changes what becomes of another.

use super::filter::FilterRowsExec;
use super::guard::GuardExec;
use super::match_join::MatchJoinExec;
use super::own::OwnExec;
use super::project::ProjectExec;
use super::source::SourceExec;
use datafusion::common::Result as DfResult;
use datafusion::logical_expr::{JoinType, Operator};
use datafusion::physical_expr::PhysicalExpr;
use datafusion::physical_expr::expressions::{BinaryExpr, Column, DynamicFilterPhysicalExpr, Literal};
use datafusion::physical_plan::ExecutionPlan;
use datafusion::physical_plan::coalesce_partitions::CoalescePartitionsExec;
use datafusion::physical_plan::coop::CooperativeExec;
use datafusion::physical_plan::joins::HashJoinExec;
use datafusion::physical_plan::projection::ProjectionExec;
use datafusion::physical_plan::sorts::sort::SortExec;
use olly_types::port::{First, Most, ScanColumn, Threshold};
use olly_types::value::value_at;
use olly_types::{Type, Value};
use parking_lot::Mutex;
use std::sync::Arc;

/// The sort over a scan that is told its threshold; None where it stands over something else.
pub(super) fn over_scan(sort: &SortExec) -> DfResult<Option<Arc<dyn ExecutionPlan>>> {
    let (key, filter) = (sort.expr().first(), sort.dynamic_expressions_produced().pop());
    let (Some(column), Some(filter)) = (key.expr.downcast_ref::<Column>(), filter) else { return Ok(None) };
    let first = |column: &ScanColumn, ty: &Type, all: bool| First {
        column: column.clone(),
        descending: key.options.descending,
        ties: sort.expr().len() > 1,
        most: sort.fetch().filter(|_| all).map(|rows| Arc::new(Most { rows, last: Mutex::default() })),
        threshold: Arc::new(Last { filter: Arc::clone(&filter), ty: ty.clone() }),
    };
    let Some(input) = below(sort.input(), column.index(), true, &first)? else { return Ok(None) };
    let sort: Arc<dyn ExecutionPlan> = Arc::new(sort.clone());
    #[allow(deprecated)]
    sort.with_new_children(vec![input]).map(Some)
}

/// The plan with its scan told about a column. `all`: every row of it is sorted.
fn below(
    node: &Arc<dyn ExecutionPlan>,
    column: usize,
    all: bool,
    first: &dyn Fn(&ScanColumn, &Type, bool) -> First,
) -> DfResult<Option<Arc<dyn ExecutionPlan>>> {
    if let Some(source) = node.downcast_ref::<SourceExec>() {
        let first = |column: &ScanColumn, ty: &Type| first(column, ty, all);
        return Ok(source.with_first(column, &first)?.map(|source| Arc::new(source) as Arc<dyn ExecutionPlan>));
    }
    let passes = node.is::<GuardExec>()
        || node.is::<OwnExec>()
        || node.is::<CooperativeExec>()
        || node.is::<CoalescePartitionsExec>()
        || matches!(node.name(), "ChainExec" | "CountExec" | "ToldExec");
    let all = all && (passes || node.is::<ProjectionExec>() || node.is::<ProjectExec>());
    let (mut inputs, mut is_told) = (Vec::new(), false);
    for (i, input) in node.children().into_iter().enumerate() {
        let own = if passes { Some(column) } else { origin(node, column, i) };
        let told =
            own.filter(|_| node.fetch().is_none()).map(|own| below(input, own, all, first)).transpose()?.flatten();
        is_told |= told.is_some();
        inputs.push(told.unwrap_or_else(|| Arc::clone(input)));
    }
    #[allow(deprecated)]
    is_told.then(|| Arc::clone(node).with_new_children(inputs)).transpose()
}

/// The place in one of an operator's inputs of a column that it passes on.
fn origin(node: &Arc<dyn ExecutionPlan>, column: usize, input: usize) -> Option<usize> {
    let read = |e: &Arc<dyn PhysicalExpr>| e.downcast_ref::<Column>().map(Column::index);
    let kept = |places: Option<&[usize]>| places.map_or(Some(column), |kept| kept.get(column).copied());
    if let Some(projection) = node.downcast_ref::<ProjectionExec>() {
        read(&projection.expr().get(column)?.expr)
    } else if let Some(projection) = node.downcast_ref::<ProjectExec>() {
        read(projection.exprs.get(column)?)
    } else if let Some(filter) = node.downcast_ref::<FilterRowsExec>() {
        kept(filter.columns.as_deref())
    } else if let Some(join) = node.downcast_ref::<HashJoinExec>() {
        // The second input is the one that goes through.
        let is_streamed = input == 1 && matches!(join.join_type(), JoinType::Inner | JoinType::Right);
        kept(join.projection.as_deref())?.checked_sub(join.left().schema().fields().len()).filter(|_| is_streamed)
    } else {
        node.downcast_ref::<MatchJoinExec>()?.of_left(column).filter(|_| input == 0)
    }
}

/// The last of a sort's first rows, out of the condition that the sort has for further ones: `a > 5 OR a = 5 AND b < 3`.
#[derive(Debug)]
struct Last {
    filter: Arc<dyn PhysicalExpr>,
    ty: Type,
}

impl Threshold for Last {
    fn value(&self) -> Option<Value> {
        let mut condition = self.filter.downcast_ref::<DynamicFilterPhysicalExpr>()?.current().ok()?;
        loop {
            let comparison = condition.downcast_ref::<BinaryExpr>()?;
            match comparison.op() {
                Operator::Or => {
                    let left = Arc::clone(comparison.left());
                    condition = left;
                }
                Operator::Gt | Operator::Lt => {
                    let value = comparison.right().downcast_ref::<Literal>()?.value().to_array().ok()?;
                    return value_at(&value, 0, &self.ty).ok().filter(|v| !v.is_null());
                }
                _ => return None,
            }
        }
    }
}
