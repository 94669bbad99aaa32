//! A condition does not fail for rows of a MergeTree that a later one leaves out: last year's texts do not fail
//! `toUInt16(m['code']) >= 500 AND time > yesterday()`. ClickHouse does not read what keys and indexes leave out, and asks conditions on
//! small columns ahead of those on large ones. Which those are depends on its parts, so here any condition on other columns counts.
//!
//! Invariant: only rows are left out for which the whole predicate cannot hold, and only after it has failed for some of a batch.

use super::blocks::see_other_rows;
use super::conditions::{conditions_of, has_part, ours};
use super::source::SourceExec;
use crate::expr::{Expr, eval, meter};
use crate::func::{Column, EvalContext, meeting};
use crate::plan::udf::{from_df, to_df};
use arrow::array::{ArrayRef, BooleanArray, RecordBatch};
use arrow::buffer::BooleanBuffer;
use arrow::compute::filter_record_batch;
use datafusion::common::cast::as_boolean_array;
use datafusion::common::{DataFusionError, Result as DfResult};
use datafusion::physical_expr::PhysicalExpr;
use datafusion::physical_expr::utils::collect_columns;
use datafusion::physical_plan::ExecutionPlan;
use datafusion::physical_plan::repartition::RepartitionExec;
use olly_types::Result;
use olly_types::error::tried;
use std::collections::HashSet;
use std::sync::Arc;

/// The places of the columns of its keys, where the operator gives a MergeTree's rows as they were read.
pub(super) fn keys_of(operator: &Arc<dyn ExecutionPlan>) -> Option<Arc<[usize]>> {
    match operator.downcast_ref::<RepartitionExec>() {
        Some(spread) => keys_of(spread.input()),
        None => operator.downcast_ref::<SourceExec>()?.keys.clone(),
    }
}

/// The rows for which to ask a predicate again that has failed with `error`. `keys`: see [`keys_of`].
pub(super) fn without_left_out(
    error: DataFusionError,
    predicate: &Arc<dyn PhysicalExpr>,
    batch: &RecordBatch,
    keys: &[usize],
    context: &EvalContext,
) -> DfResult<RecordBatch> {
    let error = from_df(error);
    if error.is_cut_short() || see_other_rows(std::slice::from_ref(predicate)) {
        return Err(to_df(error));
    }
    // Each is asked of what those before it have left, as these may be its guards.
    let mut left = batch.clone();
    let mut of_failed = HashSet::new();
    // A random one would be drawn twice.
    for condition in conditions_of(predicate).into_iter().filter(|e| !has_part(e, |own| !own.deterministic())) {
        let columns = collect_columns(condition);
        // Conditions on the same columns keep their order in ClickHouse too, unless these are keys.
        let is_ahead =
            columns.is_empty() || columns.iter().any(|c| keys.contains(&c.index()) || !of_failed.contains(c));
        let stays = match value(condition, &left)? {
            Some(holds) if is_ahead => as_boolean_array(&holds)?.clone(),
            Some(_) => continue,
            None => {
                of_failed.extend(columns);
                BooleanArray::new(by_parts(condition, &left, context)?, None)
            }
        };
        left = filter_record_batch(&left, &stays)?;
    }
    Ok(left)
}

/// None where it fails.
fn value(e: &Arc<dyn PhysicalExpr>, batch: &RecordBatch) -> DfResult<Option<ArrayRef>> {
    tried(e.evaluate(batch).and_then(|own| own.into_array(batch.num_rows())).map_err(from_df)).map_err(to_df)
}

/// The rows for which a condition that fails may hold.
fn by_parts(condition: &Arc<dyn PhysicalExpr>, batch: &RecordBatch, context: &EvalContext) -> DfResult<BooleanBuffer> {
    let arguments = condition.children().into_iter().map(|own| Ok(value(own, batch)?.map(Column::Array)));
    let (Some(udf), Some(columns)) = (ours(condition), arguments.collect::<DfResult<Option<Vec<_>>>>()?) else {
        return Ok(BooleanBuffer::new_set(batch.num_rows()));
    };
    let _metered = meter::enter(context);
    may_hold(&udf.expr, &columns, batch.num_rows(), context).map_err(to_df)
}

/// The rows for which it holds if each operand of its ANDs and ORs that fails is true.
fn may_hold(e: &Expr, columns: &[Column], rows: usize, context: &EvalContext) -> Result<BooleanBuffer> {
    let (all, none) = (BooleanBuffer::new_set(rows), BooleanBuffer::new_unset(rows));
    let of = |operand: &Expr| may_hold(operand, columns, rows, context);
    match (e.call("and"), e.call("or")) {
        (Some(operands), _) => operands.iter().try_fold(all, |so_far, own| Ok(&so_far & &of(own)?)),
        (_, Some(operands)) => operands.iter().try_fold(none, |so_far, own| Ok(&so_far | &of(own)?)),
        _ => {
            let holds = eval(e, columns, rows, context).and_then(|own| meeting(&own.into_array(rows)?));
            Ok(tried(holds)?.map_or(all, |holds| holds.into_parts().0))
        }
    }
}
