//! Rows of a scan that ClickHouse's indexes would have left unread, and that do not count towards `max_rows_to_read`: here rows in
//! memory have no index, and granules are of one size whatever `index_granularity` says.
//!
//! Invariant: no more rows go uncounted than are in memory and in two granules of each part.

use super::QueryEnv;
use super::demanded::{Index, follows_key};
use super::limits::Limit;
use super::prune::Columns;
use crate::bind::substituted;
use crate::expr::{Expr, ExprKind, eval};
use crate::func::{Column, EvalContext, meeting};
use crate::plan::{Plan, Scan};
use arrow::buffer::BooleanBuffer;
use olly_types::Result;
use olly_types::port::{ScanBatch, ScanColumn, ScanPlan};
use olly_types::schema::TableSchema;
use std::cell::RefCell;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

/// Rows of a granule here.
const GRANULE: u64 = 8192;

/// Nodes of an expression that is followed down to a scan, to be compared with the keys of its table.
pub(super) const MOST_NODES: usize = 1_000;

/// Marks the scan below a sort of the first `rows` as [cut by its key](Scan::is_cut_by_key), if `order` follows that. Only
/// beside a limit, where it matters.
pub fn note_first_rows(env: &Arc<QueryEnv>, input: &Plan, order: Expr, rows: usize) -> Result<()> {
    let Some((scan, order)) = scan_below(input, order) else { return Ok(()) };
    let mut scan = scan.borrow_mut();
    let limits = Limit::all(&scan.settings)?;
    if !limits.is_empty() && limits.iter().all(|limit| limit.allows(rows)) && is_of_key(env, &scan, &order)? {
        scan.is_cut_by_key = true;
    }
    Ok(())
}

/// Whether `order` follows the key of each table whose rows these are, so that ClickHouse may read them in it and sort nothing.
pub fn may_come_sorted(env: &Arc<QueryEnv>, rows: &Plan, order: &Expr) -> Result<bool> {
    match rows {
        Plan::Filter { input, .. }
        | Plan::Distinct { input }
        | Plan::ArrayJoin { input, .. }
        | Plan::Fold { input, .. } => may_come_sorted(env, input, order),
        // This sort and this aggregation are those of FINAL; the limit holds for any other such sort itself.
        Plan::Sort { input, fetch: None, .. } => may_come_sorted(env, input, order),
        Plan::Project { input, exprs }
        | Plan::Extend { input, exprs }
        | Plan::Aggregate { input, keys: exprs, written: None, .. } => {
            substituted(order.clone(), exprs, MOST_NODES).map_or(Ok(false), |own| may_come_sorted(env, input, &own))
        }
        Plan::Union { inputs, .. } => {
            inputs.iter().try_fold(true, |all, input| Ok(all && may_come_sorted(env, input, order)?))
        }
        Plan::Scan(scan) if rows.has_all(&order.columns()) => is_of_key(env, &scan.borrow(), order),
        _ => Ok(false),
    }
}

/// The scan whose rows these are, in its order, and an expression over its columns.
fn scan_below(input: &Plan, e: Expr) -> Option<(&RefCell<Scan>, Expr)> {
    match input {
        Plan::Filter { input, .. } => scan_below(input, e),
        Plan::Project { input, exprs } | Plan::Extend { input, exprs } => {
            scan_below(input, substituted(e, exprs, MOST_NODES)?)
        }
        Plan::Scan(scan) => Some((&**scan, e)),
        _ => None,
    }
}

fn is_of_key(env: &Arc<QueryEnv>, scan: &Scan, order: &Expr) -> Result<bool> {
    let table = scan.snapshot.schema();
    let (ids, columns): (Vec<usize>, Columns) =
        scan.columns.iter().map(|(id, column, ty)| (*id, Some((column.clone(), ty.clone())))).unzip();
    Ok(table.engine.is_merge_tree() && follows_key(env, table, &order.by_places(&ids)?, &columns)?)
}

pub(super) struct Unread {
    /// The key would have left out nearly all rows, whatever the conditions.
    is_cut_by_key: bool,
    /// The conditions that an index answers, over the columns of the scan's batches.
    conditions: Vec<Expr>,
    /// There are no others: what the scan has passed over, an index would have too.
    are_all: bool,
    /// Places of the columns that they read: the same holds for what it has passed over for these.
    indexed: Vec<usize>,
    granularity: u64,
    /// Rows that may still go uncounted.
    left: AtomicU64,
}

impl Unread {
    /// None where no index would leave out anything. `read`: the columns of the batches.
    pub(super) fn of(
        env: &Arc<QueryEnv>,
        table: &TableSchema,
        conditions: &[(Expr, Columns)],
        read: &[ScanColumn],
        plan: &ScanPlan,
        is_cut_by_key: bool,
    ) -> Result<Option<Unread>> {
        let (indexes, all) = (Index::all(env, table)?, conditions.len());
        let answered =
            conditions.iter().filter(|(e, own)| e.deterministic() && indexes.iter().any(|i| i.answers(e, own)));
        let conditions: Vec<Expr> = answered.filter_map(|(e, own)| over_batch(e, own, read)).collect();
        let granularity = table.index_granularity();
        let inner = plan.granules_read.saturating_sub(2 * plan.parts_read) * GRANULE;
        let left = AtomicU64::new(plan.rows.saturating_sub(inner));
        let are_all = conditions.len() == all;
        let indexed = conditions.iter().flat_map(Expr::columns).collect();
        Ok((is_cut_by_key || !conditions.is_empty()).then_some(Unread {
            is_cut_by_key,
            conditions,
            are_all,
            indexed,
            granularity,
            left,
        }))
    }

    /// Those of the rows that were looked at for a batch.
    pub(super) fn among(&self, batch: &ScanBatch, context: &EvalContext) -> u64 {
        if self.left.load(Ordering::Relaxed) == 0 {
            return 0;
        }
        let unread =
            if self.is_cut_by_key { (batch.rows + batch.passed_over) as u64 } else { self.unmet(batch, context) };
        unread.min(self.left.update(Ordering::Relaxed, Ordering::Relaxed, |left| left.saturating_sub(unread)))
    }

    /// The rows beyond the granules that those would fill which meet the conditions.
    fn unmet(&self, batch: &ScanBatch, context: &EvalContext) -> u64 {
        // A condition may fail for rows that others keep from it.
        let Ok(met) = met(&self.conditions, batch, context).map(|met| met.count_set_bits()) else { return 0 };
        let by_index = batch.passed_by.iter().filter(|(column, _)| self.are_all || self.indexed.contains(column));
        let passed_over: usize = by_index.map(|(_, rows)| rows).sum();
        let granules = (met as u64).div_ceil(self.granularity);
        ((batch.rows + passed_over) as u64).saturating_sub(granules.saturating_mul(self.granularity))
    }
}

/// Which rows of a batch meet all conditions.
pub(super) fn met(conditions: &[Expr], batch: &ScanBatch, context: &EvalContext) -> Result<BooleanBuffer> {
    let columns: Vec<Column> = batch.arrays.iter().cloned().map(Column::Array).collect();
    let mut met = BooleanBuffer::new_set(batch.rows);
    for e in conditions.iter().filter(|_| batch.rows > 0) {
        met &= meeting(&eval(e, &columns, batch.rows, context)?.into_array(batch.rows)?)?.values();
    }
    Ok(met)
}

/// A condition with its columns by their places in a batch; None where one is not there as it is.
pub(super) fn over_batch(e: &Expr, own: &Columns, read: &[ScanColumn]) -> Option<Expr> {
    let mut is_whole = true;
    let placed = e.rewrite(&mut |part| {
        let ExprKind::Column(i) = part.kind else { return None };
        let column = own.get(i).and_then(Option::as_ref).filter(|(_, ty)| *ty == part.ty);
        let place = column.and_then(|(column, _)| read.iter().position(|c| c == column));
        is_whole &= place.is_some();
        Some(Expr::column(place?, part.ty.clone()))
    });
    is_whole.then_some(placed)
}
