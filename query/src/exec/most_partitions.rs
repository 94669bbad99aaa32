//! `max_partitions_to_read`, of a query or else of its table. ClickHouse counts the partitions that its indexes leave, which depends on
//! where its parts and granules end. Here those count that have a row which meets the conditions that an index answers.
//!
//! Invariant: ClickHouse reads all partitions that are counted.

use super::QueryEnv;
use super::demanded::{Index, follows_key};
use super::prune::{self, Columns, Named};
use super::unread::{met, over_batch};
use crate::bind::substituted;
use crate::engine::Settings;
use crate::expr::{Expr, internal};
use crate::insert::Touched;
use crate::plan::{AggCall, Col, Plan};
use arrow::array::{ArrayRef, BooleanArray};
use datafusion::logical_expr::Expr as DfExpr;
use olly_types::error::tried;
use olly_types::port::{Access, Bound, Prune, ScanBatch, ScanColumn, ScanRequest, TableSnapshot};
use olly_types::schema::TableSchema;
use olly_types::{Code, ColumnId, Error, Result, Type, Value};
use std::collections::HashSet;
use std::sync::Arc;

/// Batches without a new partition after which the search begins anew, without the partitions that it has found.
const PATIENCE: usize = 16;

/// The limit of one scan.
#[derive(Clone, Copy, Debug)]
pub struct MostPartitions {
    most: usize,
    wanted: Wanted,
}

/// What a query wants of a table. Of all but rows ClickHouse may know enough without reading.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Wanted {
    Rows,
    /// Counts, and extremes of keys, of whole partitions.
    Summary,
    /// One count.
    Count,
}

impl MostPartitions {
    /// None where there is no limit.
    pub fn of(table: &TableSchema, settings: &Settings) -> Option<MostPartitions> {
        const NAME: &str = "max_partitions_to_read";
        let most = olly_types::text::parse_size(settings.get(NAME).or_else(|| table.setting(NAME))?)? as usize;
        (most > 0 && !table.partition_key.is_empty()).then_some(MostPartitions { most, wanted: Wanted::Rows })
    }

    /// `request`: the query's own.
    ///
    /// # Errors
    /// 565 where the filters leave more partitions.
    pub(super) fn check(
        self,
        env: &Arc<QueryEnv>,
        snapshot: &dyn TableSnapshot,
        filters: &[DfExpr],
        named: Named<'_>,
        request: &ScanRequest,
    ) -> Result<()> {
        let table = snapshot.schema();
        let (partitions, indexes) = (Index::of_stored_partitions(env, table)?, Index::all(env, table)?);
        if self.needs_no_rows(&prune::predicates(filters, named), &partitions, &Index::primary(env, table)?) {
            return Ok(());
        }
        let is_answered = |(e, own): &(Expr, Columns)| {
            e.deterministic() && (partitions.decides(e, own) || indexes.iter().any(|index| index.answers(e, own)))
        };
        let is_kept =
            |filter: &&DfExpr| prune::predicates(std::slice::from_ref(*filter), named).iter().any(is_answered);
        let filters: Vec<DfExpr> = filters.iter().filter(is_kept).cloned().collect();
        let conditions = prune::predicates(&filters, named);
        let mut columns: Vec<ScanColumn> = table.partition_key.iter().copied().map(whole).collect();
        for (column, _) in conditions.iter().flat_map(|(_, own)| own.iter().flatten()) {
            if column.access == Access::Number {
                return Ok(());
            }
            if !columns.contains(column) {
                columns.push(column.clone());
            }
        }
        let conditions: Option<Vec<Expr>> = conditions.iter().map(|(e, own)| over_batch(e, own, &columns)).collect();
        let Some(conditions) = conditions else { return Ok(()) };
        let prune = prune::conditions(&filters, named, &env.context);
        self.search(env, snapshot, &conditions, ScanRequest { columns, prune, limit: None, ..request.clone() })
    }

    /// Whether ClickHouse may answer by what it knows of its parts.
    fn needs_no_rows(self, conditions: &[(Expr, Columns)], partitions: &Index, primary: &Index) -> bool {
        let are_of_partitions = conditions.iter().all(|(e, own)| partitions.decides(e, own));
        match self.wanted {
            Wanted::Rows => false,
            Wanted::Summary => are_of_partitions,
            Wanted::Count => {
                let are_of_key = conditions.iter().all(|(e, own)| primary.answers(e, own));
                are_of_partitions || are_of_key || matches!(conditions, [(e, _)] if seeks_zeros(e))
            }
        }
    }

    /// Looks for one partition too many.
    fn search(
        self,
        env: &QueryEnv,
        snapshot: &dyn TableSnapshot,
        conditions: &[Expr],
        mut request: ScanRequest,
    ) -> Result<()> {
        let (table, mut found) = (snapshot.schema(), HashSet::new());
        'anew: loop {
            let (known, mut idle) = (request.prune.len(), 0);
            for mut stream in snapshot.scan(&request, 1)? {
                while let Some(batch) = stream.next_batch()? {
                    env.cancel.check()?;
                    // A condition may fail for rows that others keep from it.
                    let Some(keys) = tried(keys_in(env, table, &batch, conditions))? else { return Ok(()) };
                    idle += 1;
                    for key in keys {
                        if found.insert(olly_types::partition::text(&key)?) {
                            request.prune.extend(other_than(&table.partition_key, key));
                            idle = 0;
                        }
                    }
                    if found.len() > self.most {
                        let (count, most) = (found.len(), self.most);
                        let text = format!("Too many partitions to read. Current at least {count}, max {most}");
                        return Err(Error::new(Code::TooManyPartitions, text));
                    }
                    if idle >= PATIENCE && request.prune.len() > known {
                        continue 'anew;
                    }
                }
            }
            return Ok(());
        }
    }
}

fn whole(column: ColumnId) -> ScanColumn {
    ScanColumn { column, access: Access::Whole }
}

/// The keys of the partitions that have rows in a batch which meet the conditions. Its first columns are those of the key.
fn keys_in(
    env: &QueryEnv,
    table: &TableSchema,
    batch: &ScanBatch,
    conditions: &[Expr],
) -> Result<Vec<Vec<(Value, Type)>>> {
    let met = BooleanArray::new(met(conditions, batch, &env.context)?, None);
    if met.true_count() == 0 {
        return Ok(Vec::new());
    }
    let kept = batch.arrays.iter().take(table.partition_key.len()).map(|array| arrow::compute::filter(array, &met));
    let kept: Vec<ArrayRef> = kept.map(|array| array.map_err(internal)).collect::<Result<_>>()?;
    let column = |id: ColumnId| kept.get(table.partition_key.iter().position(|own| *own == id)?).cloned();
    Touched::of(table, met.true_count(), column)?.values().collect()
}

/// What leaves out one partition; None where ranges do not tell all values of its key apart.
fn other_than(columns: &[ColumnId], key: Vec<(Value, Type)>) -> Option<Prune> {
    let mut any = Vec::new();
    for (column, (value, ty)) in columns.iter().zip(key) {
        if ty.is_nullable() || !(ty.carrier().is_integer() || *ty.base() == Type::String) {
            return None;
        }
        let bound = Some(Bound { value, inclusive: false });
        let range = |low, high| vec![Prune::Range { column: whole(*column), low, high, domain: None }];
        any.extend([range(None, bound.clone()), range(bound, None)]);
    }
    Some(Prune::Any(any))
}

/// Whether a condition may only ask if a column of numbers is 0: ClickHouse knows of its parts in how many rows it is.
fn seeks_zeros(e: &Expr) -> bool {
    let is_column = |e: &Expr| e.unwidened().as_column().is_some();
    let is = |e: &Expr, n: i128| e.as_literal().and_then(Value::as_i128) == Some(n);
    let compares = |name: &str, n: i128| matches!(e.call(name), Some([a, b]) if is_column(a) && is(b, n));
    is_column(e)
        || matches!(e.call("not"), Some([a]) if is_column(a))
        || ["equals", "notEquals", "greater", "lessOrEquals"].iter().any(|name| compares(name, 0))
        || ["less", "greaterOrEquals"].iter().any(|name| compares(name, 1))
}

/// Tells the scans below an aggregation what that wants of them.
pub fn note_groups(env: &Arc<QueryEnv>, input: &Plan, keys: &[(Col, Expr)], aggs: &[(Col, AggCall)]) -> Result<()> {
    if !input.any(|plan| matches!(plan, Plan::Scan(scan) if scan.borrow().most_partitions.is_some())) {
        return Ok(());
    }
    let mut extremes = Vec::new();
    for (_, call) in aggs {
        match (call.resolved.plain(), call.args.as_slice()) {
            (Some(("count", false)), args) if args.iter().all(|e| !e.ty.is_nullable()) => {}
            (Some(("sum", false)), [e]) if e.as_literal().is_some() => {}
            (Some(("min" | "max", false)), [e]) => extremes.push(e.clone()),
            _ => return Ok(()),
        }
    }
    let keys: Vec<Expr> = keys.iter().map(|(_, e)| e.clone()).collect();
    note_summary(env, input, keys, extremes)
}

/// The same of counts, and of `min` and `max` of `extremes`.
fn note_summary(env: &Arc<QueryEnv>, input: &Plan, keys: Vec<Expr>, extremes: Vec<Expr>) -> Result<()> {
    let is_count = keys.is_empty() && extremes.is_empty();
    match input {
        Plan::Filter { input, .. } => note_summary(env, input, keys, extremes),
        Plan::Union { inputs, .. } if is_count => {
            inputs.iter().try_for_each(|own| note_summary(env, own, Vec::new(), Vec::new()))
        }
        Plan::Project { input, exprs } | Plan::Extend { input, exprs } => {
            let below = |all: Vec<Expr>| -> Option<Vec<Expr>> {
                all.into_iter().map(|e| substituted(e, exprs, super::unread::MOST_NODES)).collect()
            };
            let (Some(keys), Some(extremes)) = (below(keys), below(extremes)) else { return Ok(()) };
            note_summary(env, input, keys, extremes)
        }
        Plan::Scan(scan) => {
            let mut scan = scan.borrow_mut();
            let Some(limit) = scan.most_partitions else { return Ok(()) };
            let table = Arc::clone(scan.snapshot.schema());
            let partitions = Index::of_stored_partitions(env, &table)?;
            let (ids, columns): (Vec<usize>, Columns) =
                scan.columns.iter().map(|(id, column, ty)| (*id, Some((column.clone(), ty.clone())))).unzip();
            let mut is_known = true;
            for key in keys {
                is_known &= partitions.decides(&key.by_places(&ids)?, &columns);
            }
            for e in extremes {
                let e = e.by_places(&ids)?;
                is_known &= follows_key(env, &table, &e, &columns)? || partitions.answers(&e, &columns);
            }
            if is_known {
                let wanted = if is_count { Wanted::Count } else { Wanted::Summary };
                scan.most_partitions = Some(MostPartitions { wanted, ..limit });
            }
            Ok(())
        }
        _ => Ok(()),
    }
}
