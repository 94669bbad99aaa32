//! Counts the rows that reach a statement's LIMIT, or without one the outermost of its subqueries in FROM: `rows_before_limit_at_least`
//! of the JSON formats, and the native protocol's profile. These are as many as were made before the limit had its rows; all under
//! `exact_rows_before_limit`.

use super::QueryEnv;
use super::filter::FilterRowsExec;
use super::node::{Operator, over_one_input};
use super::sort::OrderExec;
use crate::engine::Settings;
use crate::engine::settings::BLOCK;
use crate::plan::Plan;
use crate::plan::udf::from_df;
use datafusion::common::Result as DfResult;
use datafusion::execution::TaskContext;
use datafusion::physical_plan::execution_plan::replace_children_if_necessary;
use datafusion::physical_plan::filter::FilterExec;
use datafusion::physical_plan::limit::LocalLimitExec;
use datafusion::physical_plan::sorts::sort::SortExec;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use datafusion::physical_plan::{
    DisplayAs, DisplayFormatType, ExecutionPlan, PlanProperties, SendableRecordBatchStream,
};
use futures::TryStreamExt;
use olly_types::Result;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

/// Operators that end rows at a limit, where they have one, and pass or order them otherwise.
pub(super) const LIMITING: &[&str] = &[
    "GlobalLimitExec",
    "LocalLimitExec",
    super::limit::NAME,
    super::limit::NAME_OVER_SORT,
    "OrderExec",
    "SortExec",
    "SortExec(TopK)",
    "SortPreservingMergeExec",
    "CoalescePartitionsExec",
];
/// Operators above a limit that change no number of rows.
const PASSING: &[&str] =
    &["ProjectionExec", "ProjectExec", "CooperativeExec", "CoalesceBatchesExec", "BehindLimitExec"];

/// Whether all rows before a limit are to be counted.
pub fn is_exact(settings: &Settings) -> Result<bool> {
    settings.bool_or("exact_rows_before_limit", false)
}

/// Whether the rows are those that a LIMIT has left, and so few that ClickHouse has them in one block.
pub fn is_limited(plan: &Plan) -> bool {
    match plan {
        Plan::Project { input, .. } | Plan::Extend { input, .. } => is_limited(input),
        other => matches!(other, Plan::Limit { fetch: Some(n), .. } if *n <= BLOCK),
    }
}

fn has_limit(plan: &Plan) -> bool {
    match plan {
        Plan::Limit { fetch: Some(_), .. } | Plan::Cut { ends: Some(_), .. } => true,
        Plan::Cut { cut, .. } if !matches!(cut.ahead(), Some((_, None))) => true,
        other => other.inputs().any(has_limit),
    }
}

/// The count of one statement.
pub struct BeforeLimit {
    rows: Arc<AtomicU64>,
    /// The statement reads so few rows that ClickHouse has them in one block, all of which reach its limit.
    is_small: bool,
}

impl BeforeLimit {
    /// None for a statement without a LIMIT.
    pub fn of(env: &QueryEnv, plan: &Plan) -> Option<BeforeLimit> {
        let is_small = || super::small::read(env, plan, false).is_some_and(|rows| rows <= BLOCK as u64);
        has_limit(plan).then(|| BeforeLimit { rows: Arc::default(), is_small: is_small() })
    }

    pub(super) fn rows(&self) -> u64 {
        self.rows.load(Ordering::Relaxed)
    }

    /// The statement's operators with those that count.
    pub(super) fn counted(&self, plan: &Operator) -> Result<Operator> {
        let counted = self.outermost(plan).map_err(from_df)?;
        // A limit that was not needed has no operator.
        Ok(if Arc::ptr_eq(&counted, plan) { self.count(counted) } else { counted })
    }

    /// Counts at the first limit on each way down.
    fn outermost(&self, plan: &Operator) -> DfResult<Operator> {
        if let Some(counted) = self.at_limit(plan)? {
            return Ok(counted);
        }
        let inputs = plan.children().into_iter().map(|input| self.outermost(input)).collect::<DfResult<_>>()?;
        replace_children_if_necessary(Arc::clone(plan), inputs)
    }

    /// Counts below the lowest of the operators that one limit is made of; None where none of them follows.
    fn at_limit(&self, plan: &Operator) -> DfResult<Option<Operator>> {
        let (name, children) = (plan.name(), plan.children());
        let ([child], true) = (children.as_slice(), LIMITING.contains(&name) || PASSING.contains(&name)) else {
            return Ok(plan.fetch().map(|fetch| self.within(plan, fetch)));
        };
        let is_lowest = name == super::limit::NAME || plan.is::<SortExec>() || plan.is::<OrderExec>();
        let child = match if is_lowest { None } else { self.at_limit(child)? } {
            Some(child) => child,
            None if plan.fetch().is_some() || matches!(name, super::limit::NAME | super::limit::NAME_OVER_SORT) => {
                self.count(Arc::clone(child))
            }
            None => return Ok(None),
        };
        replace_children_if_necessary(Arc::clone(plan), vec![child]).map(Some)
    }

    /// Counts at an operator that has taken a limit in. Without it a filter would wait for a whole batch.
    fn within(&self, plan: &Operator, fetch: usize) -> Operator {
        let is_filter = plan.is::<FilterExec>() || plan.is::<FilterRowsExec>();
        match (self.is_small && is_filter).then(|| plan.with_fetch(None)).flatten() {
            Some(filter) => Arc::new(LocalLimitExec::new(self.count(filter), fetch)),
            None => self.count(Arc::clone(plan)),
        }
    }

    fn count(&self, input: Operator) -> Operator {
        Arc::new(CountExec { input, rows: Arc::clone(&self.rows) })
    }
}

#[derive(Debug)]
pub(super) struct CountExec {
    input: Operator,
    rows: Arc<AtomicU64>,
}

impl DisplayAs for CountExec {
    fn fmt_as(&self, _: DisplayFormatType, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Count rows")
    }
}

impl ExecutionPlan for CountExec {
    over_one_input!("CountExec", |own, input| CountExec { input, rows: Arc::clone(&own.rows) });
    fn properties(&self) -> &Arc<PlanProperties> {
        self.input.properties()
    }
    fn execute(&self, partition: usize, context: Arc<TaskContext>) -> DfResult<SendableRecordBatchStream> {
        let input = self.input.execute(partition, context)?;
        let (schema, rows) = (input.schema(), Arc::clone(&self.rows));
        let counted = input.inspect_ok(move |batch| {
            rows.fetch_add(batch.num_rows() as u64, Ordering::Relaxed);
        });
        Ok(Box::pin(RecordBatchStreamAdapter::new(schema, counted)))
    }
}
