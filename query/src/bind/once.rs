//! Rows that a plan reads in several places. Each place runs their operators anew, so those that may give other rows the second time
//! are run while the query is bound, and their rows take their place.
//!
//! Invariant: such rows are held of the query's memory.

use super::dependent::reads;
use super::join::extended;
use super::{Binder, Outer, constant_columns, marks};
use crate::exec::limits::Counted;
use crate::plan::{AggCall, Bound, Col, ColId, Join, Made, Output, Plan};
use crate::sql::ast;
use crate::sql::walk::is_new;
use olly_types::Result;
use olly_types::batch::value_bytes;
use std::collections::BTreeSet;
use std::rc::Rc;
use std::sync::Arc;

/// Whether a plan gives the same rows each time, in whatever order its threads bring them.
pub(super) fn is_repeatable(plan: &Plan) -> bool {
    !plan.any(sees_order) && !plan.may_vary() && !plan.any_expr(&mut |e| e.depends_on_order())
}

/// Whether an operator's rows may depend on the order of those that it reads, or on the moment.
fn sees_order(plan: &Plan) -> bool {
    match plan {
        Plan::Aggregate { aggs, written, .. } => {
            written.is_some_and(|own| own.most.is_some()) || !aggs.iter().all(|(_, call)| is_exact(call))
        }
        Plan::Sort { fetch, .. } => fetch.is_some(),
        Plan::Batches { rows, .. } => !rows.is_repeatable(),
        Plan::Limit { .. } | Plan::Cut { .. } | Plan::LimitBy { .. } | Plan::Window { .. } | Plan::System(_) => true,
        Plan::Join { kind, .. } => matches!(kind, Join::Match { .. }),
        _ => false,
    }
}

/// Whether the order of the rows is sure to have no part in an aggregate's result. It has in the last digits of floats.
fn is_exact(call: &AggCall) -> bool {
    match call.resolved.plain() {
        Some(("count" | "uniqExact", _)) => true,
        Some(("sum" | "min" | "max", _)) => !call.resolved.result.is_or_holds(|ty| ty.is_float()),
        _ => false,
    }
}

impl Binder<'_> {
    /// The rows of a plan as they are now; None where it cannot be run by itself, or need not.
    pub(super) fn made_now(&self, plan: &Plan, columns: &[Col]) -> Result<Option<Made>> {
        let needs_more = plan.any(|own| matches!(own, Plan::Totals { .. })) || self.reads_around(plan);
        if needs_more || self.is_idle.get() || self.run.is_none() || columns.is_empty() {
            return Ok(None);
        }
        let mut plan = plan.clone();
        plan.change_exprs(&mut marks::take_off);
        let columns = columns.iter().map(|c| Output { id: c.id, name: String::new(), ty: c.ty.clone() }).collect();
        let mut made = Made::new(&self.env.memory)?;
        self.feed(Bound { plan, columns, totals: None }, &mut |batch| {
            let batch = crate::exec::held::shortened(batch).map_err(crate::plan::udf::from_df)?;
            made.held.grow(batch.columns().iter().map(value_bytes).sum())?;
            made.batches.extend((batch.num_rows() > 0).then(|| (batch.columns().to_vec(), batch.num_rows())));
            Ok(true)
        })?;
        Ok(Some(made))
    }

    /// Binds the query of `WITH … AS MATERIALIZED` for one of its readers, which all get the same rows. In a view it is a plain CTE, as
    /// in ClickHouse.
    pub(super) fn materialized(&self, query: &ast::Query, outer: &Rc<Outer<'_>>) -> Result<Bound> {
        let asked = self.aliases_asked.get();
        let bound = self.query(query, outer)?;
        if !is_new(query) || self.describes.get() || bound.plan.draws() || is_repeatable(&bound.plan) {
            return Ok(bound);
        }
        // A reader in a subquery has more aliases around it, which count only if they were looked for.
        let mut seen = Outer::clone(outer);
        if self.aliases_asked.get() == asked {
            seen.aliases.retain(|name, _| outer.with.contains_key(name));
        }
        let Some(meaning) = self.meaning_beside(query, &seen, &[]) else { return Ok(bound) };
        // Constants stay so: functions may ask for that.
        let (literals, mut ids) = (constant_columns::of(&bound.plan), BTreeSet::new());
        let (mut columns, mut constants) = (Vec::new(), Vec::new());
        for output in bound.columns.iter().filter(|output| ids.insert(output.id)) {
            let column = Col { id: output.id, ty: output.ty.clone() };
            match literals.get(&output.id) {
                Some(value) => constants.push((column, value.clone())),
                None => columns.push(column),
            }
        }
        let known = self.cte_rows.borrow().get(&meaning).cloned();
        let rows = match known {
            Some(rows) => rows,
            // Its text does not tell what it has of a query around.
            None if !self.around.borrow().is_empty() => return Ok(bound),
            None => {
                let Some(rows) = self.made_now(&bound.plan, &columns)?.map(Arc::new) else { return Ok(bound) };
                self.cte_rows.borrow_mut().insert(meaning, Arc::clone(&rows));
                rows
            }
        };
        let plan = Plan::Batches { columns, rows, counted: Counted::Nothing };
        Ok(Bound { plan: extended(plan, constants), ..bound })
    }

    /// Whether a plan reads columns of a query around the one that is being bound.
    pub(super) fn reads_around(&self, plan: &Plan) -> bool {
        let around: BTreeSet<ColId> = self.around.borrow().iter().flat_map(|(_, e)| e.columns()).collect();
        !around.is_empty() && !reads(plan, &around).is_empty()
    }

    /// Makes a plan [repeatable](is_repeatable), as far as its columns are known. `is_complete`: all names of its query are bound.
    pub(super) fn make_repeatable(&self, plan: &mut Plan, is_complete: bool) -> Result<()> {
        if is_repeatable(plan) {
            return Ok(());
        }
        if !is_closed(plan) {
            plan.parts_mut().1.into_iter().try_for_each(|input| self.make_repeatable(input, false))?;
            if !is_complete || is_repeatable(plan) {
                return Ok(());
            }
        }
        let columns = plan.columns();
        if let Some(rows) = self.made_now(plan, &columns)? {
            *plan = Plan::Batches { columns, rows: Arc::new(rows), counted: Counted::Nothing };
        }
        Ok(())
    }
}

/// Whether a plan has all its columns. Subqueries and groups have; a query's own scans get more as long as its names are bound.
pub(super) fn is_closed(plan: &Plan) -> bool {
    match plan {
        Plan::Project { .. } | Plan::Aggregate { .. } => true,
        Plan::Scan(_) | Plan::System(_) => false,
        // Joins get columns for what is NULL without a partner.
        Plan::Join { .. } => false,
        other => other.inputs().all(is_closed),
    }
}
