//! `numbers(…)`, `system.numbers` and their like, as a leaf. Only those are made that the query's conditions may leave.

use super::limits::{Limit, ReadLimits};
use super::node::Env;
use super::source::{Pull, SourceExec};
use super::{QueryEnv, prune};
use crate::plan::udf::to_df;
use arrow::array::{ArrayRef, RecordBatch, RecordBatchOptions, UInt64Array};
use arrow::datatypes::{DataType, Field, Schema, SchemaRef};
use async_trait::async_trait;
use datafusion::catalog::{Session, TableProvider};
use datafusion::common::Result as DfResult;
use datafusion::logical_expr::{Expr as DfExpr, TableProviderFilterPushDown, TableType};
use datafusion::physical_plan::ExecutionPlan;
use olly_types::port::{Access, Bound, Prune, ScanColumn};
use olly_types::{ColumnId, Type};
use std::collections::VecDeque;
use std::ops::Range;
use std::sync::Arc;
use std::sync::atomic::Ordering;

/// Behind the greatest number.
const END: i128 = 1 << 64;
const ANY: Range<i128> = 0..END;

/// `start`, `start + step`, …: they wrap behind the greatest number, or end there without a `count`.
#[derive(Clone, Copy, Debug)]
pub struct Series {
    pub start: u64,
    /// At least 1.
    pub step: u64,
    pub count: Option<u64>,
}

impl Series {
    pub const ALL: Series = Series { start: 0, step: 1, count: None };

    /// The places of those that may meet all conditions, in their order.
    fn places(self, conditions: &[Prune]) -> Vec<Range<i128>> {
        let from =
            |number: i128| (number - i128::from(self.start)).max(0).unsigned_abs().div_ceil(self.step.into()) as i128;
        let all = 0..self.count.map_or(from(END), i128::from);
        if all.end > from(END) {
            return vec![all];
        }
        let places = within(conditions).into_iter().map(|numbers| from(numbers.start)..from(numbers.end).min(all.end));
        places.filter(|places| !places.is_empty()).collect()
    }
}

/// The numbers that may meet all conditions: in their order, and no number twice.
fn within(conditions: &[Prune]) -> Vec<Range<i128>> {
    let edge = |bound: &Option<Bound>, is_behind: fn(bool) -> bool| {
        let bound = bound.as_ref()?;
        Some(bound.value.as_i128()?.clamp(-1, END) + i128::from(is_behind(bound.inclusive)))
    };
    let of = |condition: &Prune| match condition {
        Prune::Range { low, high, domain: None, .. } => {
            union(Some(edge(low, |is_in| !is_in).unwrap_or(0)..edge(high, |is_in| is_in).unwrap_or(END)))
        }
        Prune::In { values, .. } => union(values.iter().map(|v| v.as_i128().map_or(ANY, |n| n..n.saturating_add(1)))),
        Prune::Any(any) => union(any.iter().flat_map(|all| within(all))),
        _ => vec![ANY],
    };
    conditions.iter().map(of).fold(vec![ANY], |a, b| intersection(&a, &b))
}

fn union(ranges: impl IntoIterator<Item = Range<i128>>) -> Vec<Range<i128>> {
    let mut ranges: Vec<_> = ranges.into_iter().filter(|range| !range.is_empty()).collect();
    ranges.sort_by_key(|range| range.start);
    ranges.dedup_by(|next, last| {
        let touches = next.start <= last.end;
        last.end = if touches { last.end.max(next.end) } else { last.end };
        touches
    });
    ranges
}

fn intersection(mut a: &[Range<i128>], mut b: &[Range<i128>]) -> Vec<Range<i128>> {
    let mut both = Vec::new();
    while let ([x, after_x @ ..], [y, after_y @ ..]) = (a, b) {
        both.extend(Some(x.start.max(y.start)..x.end.min(y.end)).filter(|range| !range.is_empty()));
        (a, b) = if x.end <= y.end { (after_x, b) } else { (a, after_y) };
    }
    both
}

#[derive(Debug)]
pub struct NumbersTable {
    schema: SchemaRef,
    series: Series,
    limits: Vec<Limit>,
    env: Env,
}

impl NumbersTable {
    pub fn new(name: &str, series: Series, limits: Vec<Limit>, env: Arc<QueryEnv>) -> NumbersTable {
        let schema = Arc::new(Schema::new(vec![Field::new(name, DataType::UInt64, false)]));
        NumbersTable { schema, series, limits, env: Env(env) }
    }

    fn conditions(&self, filters: &[DfExpr]) -> Vec<Prune> {
        let own = |name: &str| {
            let column = ScanColumn { column: ColumnId(0), access: Access::Whole };
            (self.schema.field(0).name() == name).then_some((column, Type::UInt64))
        };
        prune::conditions(filters, &own, &self.env.0.context)
    }
}

#[async_trait]
impl TableProvider for NumbersTable {
    fn schema(&self) -> SchemaRef {
        Arc::clone(&self.schema)
    }
    fn table_type(&self) -> TableType {
        TableType::Base
    }
    fn supports_filters_pushdown(&self, filters: &[&DfExpr]) -> DfResult<Vec<TableProviderFilterPushDown>> {
        Ok(vec![TableProviderFilterPushDown::Inexact; filters.len()])
    }
    async fn scan(
        &self,
        _: &dyn Session,
        projection: Option<&Vec<usize>>,
        filters: &[DfExpr],
        limit: Option<usize>,
    ) -> DfResult<Arc<dyn ExecutionPlan>> {
        let schema = match projection {
            Some(p) => Arc::new(self.schema.project(p)?),
            None => Arc::clone(&self.schema),
        };
        let mut places = VecDeque::from(self.series.places(&self.conditions(filters)));
        let all: i128 = places.iter().map(|range| range.end - range.start).sum();
        let mut left = limit.map_or(all, |limit| all.min(limit as i128));
        let count = u64::try_from(left).ok();
        let (env, out, Series { start, step, .. }) = (Arc::clone(&self.env.0), Arc::clone(&schema), self.series);
        let number = move |place: u64| start.wrapping_add(place.wrapping_mul(step));
        let first = places.front().map_or(start, |range| number(range.start as u64));
        let (size, limits) = (env.settings.batch_rows() as i128, ReadLimits::of(&env, &self.limits).map_err(to_df)?);
        let pull: Pull = Box::new(move || {
            env.cancel.check()?;
            let rows = left.min(size) as u64;
            left -= i128::from(rows);
            if rows == 0 || !limits.read(rows, 0, rows * 8)? {
                return Ok(None);
            }
            let mut arrays: Vec<ArrayRef> = Vec::new();
            if !out.fields().is_empty() {
                let mut numbers = Vec::with_capacity(rows as usize);
                while let Some(range) = places.front_mut().filter(|_| numbers.len() < rows as usize) {
                    let taken = (range.end - range.start).min(i128::from(rows) - numbers.len() as i128);
                    let mut next = number(range.start as u64);
                    numbers.extend((0..taken as usize).map(|_| {
                        let behind = next.wrapping_add(step);
                        std::mem::replace(&mut next, behind)
                    }));
                    range.start += taken;
                    places.pop_front_if(|range| range.is_empty());
                }
                arrays.push(Arc::new(UInt64Array::from(numbers)));
            }
            let options = RecordBatchOptions::new().with_row_count(Some(rows as usize));
            RecordBatch::try_new_with_options(Arc::clone(&out), arrays, &options)
                .map(Some)
                .map_err(crate::expr::internal)
        });
        if let Some(count) = count {
            self.env.0.counters.total_rows.fetch_add(count, Ordering::Relaxed);
        }
        let label = format!("ReadFromNumbers start={first} count={count:?}");
        // An endless sequence is not declared so: LIMIT above ends it, and DataFusion would refuse to sort it.
        let mut source = SourceExec::new(label, schema, vec![pull], count, false);
        source.is_estimated = false;
        Ok(Arc::new(source))
    }
}
