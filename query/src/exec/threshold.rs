//! ORDER BY … LIMIT: the last of the first rows so far, behind which nobody wants any. The partitions of a sort narrow it together
//! (`first_rows.rs`), and a scan below leaves out what stands behind it.
//!
//! Invariant: some partition has as many rows as are wanted that do not stand behind it. Between the sort and a scan that is told stand
//! only operators in which no row that is left out changes what becomes of another.

use super::before_limit::CountExec;
use super::blocks::{evaluated_by, see_other_rows};
use super::chain::ChainExec;
use super::filter::FilterRowsExec;
use super::guard::GuardExec;
use super::join_order::ToldExec;
use super::match_join::MatchJoinExec;
use super::own::OwnExec;
use super::project::ProjectExec;
use super::source::SourceExec;
use crate::expr::metered::value_at;
use arrow::array::{Array, ArrayRef, BooleanArray, BooleanBufferBuilder, DynComparator, Scalar, make_comparator};
use arrow::compute::SortOptions;
use arrow::compute::kernels::cmp::{gt, gt_eq, lt, lt_eq};
use datafusion::common::Result as DfResult;
use datafusion::logical_expr::JoinType;
use datafusion::physical_expr::PhysicalExpr;
use datafusion::physical_expr::expressions::Column;
use datafusion::physical_plan::ExecutionPlan;
use datafusion::physical_plan::coalesce_partitions::CoalescePartitionsExec;
use datafusion::physical_plan::coop::CooperativeExec;
use datafusion::physical_plan::joins::HashJoinExec;
use datafusion::physical_plan::projection::ProjectionExec;
use olly_types::port::{self, First, Most, ScanColumn};
use olly_types::{Type, Value};
use parking_lot::Mutex;
use std::cmp::Ordering;
use std::sync::Arc;

#[derive(Debug)]
pub(super) struct Threshold {
    order: Vec<SortOptions>,
    /// The keys of one row. None until as many rows as are wanted have been seen.
    last: Mutex<Option<Arc<[ArrayRef]>>>,
}

/// Compares rows with the threshold, by a comparator for each key.
struct Against(Vec<DynComparator>);

impl Against {
    fn of(&self, row: usize) -> Ordering {
        self.0.iter().map(|key| key(row, 0)).find(|order| order.is_ne()).unwrap_or(Ordering::Equal)
    }
}

impl Threshold {
    /// `order`: of each key.
    pub(super) fn new(order: Vec<SortOptions>) -> Threshold {
        Threshold { order, last: Mutex::default() }
    }

    fn last(&self) -> Option<Arc<[ArrayRef]>> {
        self.last.lock().clone()
    }

    /// By as many of the keys as are given.
    fn against(&self, keys: &[ArrayRef], last: &[ArrayRef]) -> DfResult<Against> {
        let each = keys.iter().zip(last).zip(&self.order);
        let each = each.map(|((key, last), order)| make_comparator(key.as_ref(), last.as_ref(), *order));
        Ok(Against(each.collect::<Result<_, _>>()?))
    }

    /// Makes the one row of `keys` the threshold, unless another partition has found an earlier one.
    pub(super) fn narrow(&self, keys: &[ArrayRef]) -> DfResult<()> {
        let mut last = self.last.lock();
        match last.as_deref() {
            Some(known) if self.against(keys, known)?.of(0).is_ge() => {}
            _ => *last = Some(keys.into()),
        }
        Ok(())
    }

    /// Which rows stand before it. None while there is none.
    pub(super) fn before(&self, keys: &[ArrayRef]) -> DfResult<Option<BooleanArray>> {
        let Some(last) = self.last() else { return Ok(None) };
        let ([key, ..], [known, ..], [order, ..]) = (keys, &*last, self.order.as_slice()) else { return Ok(None) };
        // Most keys begin with a number or a time, which tells of most rows, and many at once.
        let is_plain = key.data_type().is_primitive() && key.null_count() + known.null_count() == 0;
        let known = Scalar::new(known);
        if is_plain && keys.len() == 1 {
            return Ok(Some(if order.descending { gt(key, &known) } else { lt(key, &known) }?));
        }
        let (against, mut before) = (self.against(keys, &last)?, BooleanBufferBuilder::new(key.len()));
        before.append_n(key.len(), false);
        let look = |row| before.set_bit(row, against.of(row).is_lt());
        if is_plain {
            let may = if order.descending { gt_eq(key, &known) } else { lt_eq(key, &known) }?;
            may.values().set_indices().for_each(look);
        } else {
            (0..key.len()).for_each(look);
        }
        Ok(Some(before.finish().into()))
    }

    /// Whether the last row stands behind it by `keys`, some first ones: so then do all further rows that come in their order.
    pub(super) fn is_passed(&self, keys: &[ArrayRef]) -> DfResult<bool> {
        let row = keys.first().and_then(|key| key.len().checked_sub(1));
        let Some((row, last)) = row.and_then(|row| Some((row, self.last()?))) else { return Ok(false) };
        Ok(self.against(keys, &last)?.of(row).is_gt())
    }
}

/// The input of a sort for `wanted` rows, over a scan that is told the threshold; None where it stands over something else.
/// `key`: the place of the first key among its columns.
pub(super) fn over_scan(
    input: &Arc<dyn ExecutionPlan>,
    key: usize,
    wanted: usize,
    threshold: &Arc<Threshold>,
) -> DfResult<Option<Arc<dyn ExecutionPlan>>> {
    let first = |column: &ScanColumn, ty: &Type, all: bool| First {
        column: column.clone(),
        descending: threshold.order.first().is_some_and(|order| order.descending),
        ties: threshold.order.len() > 1,
        most: all.then(|| Arc::new(Most { rows: wanted, last: Mutex::default() })),
        threshold: Arc::new(FirstKey { threshold: Arc::clone(threshold), ty: ty.clone() }),
    };
    below(input, key, true, &first)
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
    // A scan that is told would leave those out, or bring them later.
    if see_other_rows(evaluated_by(node)) {
        return Ok(None);
    }
    let passes = node.is::<GuardExec>()
        || node.is::<OwnExec>()
        || node.is::<CooperativeExec>()
        || node.is::<CoalescePartitionsExec>()
        || node.is::<ChainExec>()
        || node.is::<CountExec>()
        || node.is::<ToldExec>();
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

/// The threshold as a scan sees it.
#[derive(Debug)]
struct FirstKey {
    threshold: Arc<Threshold>,
    ty: Type,
}

impl port::Threshold for FirstKey {
    fn value(&self) -> Option<Value> {
        value_at(self.threshold.last()?.first()?, 0, &self.ty).ok().filter(|v| !v.is_null())
    }
}
