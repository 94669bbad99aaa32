//! Rows that a plan reads in several places. Each place runs their operators anew, so those that may give other rows the second time
//! are run while the query is bound, and their rows take their place.
//!
//! Invariant: such rows are held of the query's memory.

use super::dependent::reads;
use super::{Binder, Cte, Outer, marks};
use crate::expr::{Expr, ExprKind};
use crate::plan::{AggCall, Bound, Col, ColId, Join, Made, Output, Plan};
use olly_types::batch::value_bytes;
use olly_types::{Error, Result};
use std::collections::BTreeSet;
use std::rc::Rc;
use std::sync::Arc;

/// Whether a plan gives the same rows each time, in whatever order its threads bring them.
pub(super) fn is_repeatable(plan: &Plan) -> bool {
    !plan.any(sees_order) && !plan.any_expr(&mut |e| !e.deterministic() || e.depends_on_order())
}

/// Whether an operator's rows may depend on the order of those that it reads, or on the moment.
fn sees_order(plan: &Plan) -> bool {
    match plan {
        Plan::Aggregate { aggs, most, .. } => most.is_some() || !aggs.iter().all(|(_, call)| is_exact(call)),
        Plan::Sort { fetch, .. } => fetch.is_some(),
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

fn has_set(e: &Expr) -> bool {
    matches!(e.kind, ExprKind::InSet { .. }) || e.children().iter().any(has_set)
}

impl Binder<'_> {
    /// The rows of a plan as they are now; None where it cannot be run by itself, or need not.
    fn made_now(&self, plan: &Plan, columns: &[Col]) -> Result<Option<Arc<Made>>> {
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
        Ok(Some(Arc::new(made)))
    }

    /// The query of a CTE that does not read itself. All readers of a MATERIALIZED one get the same rows.
    pub(super) fn of_cte<'q>(&self, name: &str, cte: &Cte<'q>, outer: &Rc<Outer<'q>>) -> Result<Bound> {
        let bound = self.query(cte.query, outer)?;
        // A set does not tell how it was made.
        let may_differ = || !is_repeatable(&bound.plan) || bound.plan.any_expr(&mut has_set);
        if !cte.materialized || self.is_idle.get() || !may_differ() {
            return Ok(bound);
        }
        let refused = || Error::unsupported("a MATERIALIZED query of WITH that has totals, or reads rows around it");
        let key = (name.to_string(), self.meaning_beside(cte.query, outer, &[]).ok_or_else(refused)?);
        let known = self.materialized.borrow().get(&key).cloned();
        let rows = match known {
            Some(rows) => rows,
            None => {
                let own: Vec<Col> = bound.columns.iter().map(|c| Col { id: c.id, ty: c.ty.clone() }).collect();
                self.made_now(&bound.plan, &own)?.ok_or_else(refused)?
            }
        };
        self.materialized.borrow_mut().insert(key, Arc::clone(&rows));
        let shown: Vec<Output> = bound.columns.into_iter().map(|c| Output { id: self.fresh(), ..c }).collect();
        let columns = shown.iter().map(|c| Col { id: c.id, ty: c.ty.clone() }).collect();
        Ok(Bound { plan: Plan::Made { columns, rows }, columns: shown, totals: None })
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
            *plan = Plan::Made { columns, rows };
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
        other => other.inputs().into_iter().all(is_closed),
    }
}
