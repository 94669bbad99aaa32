//! Window functions: they are computed of the rows that HAVING leaves, before the list, QUALIFY, ORDER BY and LIMIT.

use super::filters::filter_groups;
use super::{Binder, Clauses, Scope, filter, join_arrays};
use crate::bind::window::WindowCall;
use crate::expr::{Expr, ExprKind};
use crate::plan::{Col, ColId, Plan};
use olly_types::{Result, Type};
use std::cmp::Ordering;
use std::collections::{BTreeMap, HashMap};

impl Binder<'_> {
    /// Without window functions QUALIFY is a part of HAVING, which shows in the totals.
    pub(super) fn qualify_as_having(&self, clauses: &mut Clauses) -> Result<()> {
        if clauses.windows.is_empty()
            && let Some(qualify) = clauses.qualify.take()
        {
            let terms = clauses.having.take().into_iter().chain([qualify]).collect();
            clauses.having = Some(self.connective("and", terms)?);
        }
        Ok(())
    }

    /// The rows with the columns of their window functions, as far as QUALIFY leaves them.
    pub(super) fn windows(
        &self,
        mut plan: Plan,
        clauses: &mut Clauses,
        has_totals: bool,
        s: &Scope<'_>,
    ) -> Result<Plan> {
        let made = clauses.made_late();
        let mut calls = std::mem::take(&mut clauses.windows);
        if !calls.is_empty() {
            plan = self.window_keys(plan, clauses, &mut calls, &made);
        }
        let mut windows: Vec<(String, Vec<WindowCall>)> = Vec::new();
        for call in calls {
            let mut key: String = call.window.partition.iter().map(|e| e.key() + ",").collect();
            for k in &call.window.order {
                key.push_str(&format!(" {}{}{}", k.expr.key(), k.descending, k.nulls_first));
            }
            match windows.iter_mut().find(|(k, _)| *k == key) {
                Some((_, same)) => same.push(call),
                None => windows.push((key, vec![call])),
            }
        }
        // The rows come in the order of the last window that is not sorted already, where nothing says another one.
        windows.sort_by(|(_, a), (_, b)| match (a.first(), b.first()) {
            (Some(a), Some(b)) => order(&a.window.names, &b.window.names),
            _ => Ordering::Equal,
        });
        let mut columns = if windows.is_empty() { 0 } else { plan.columns().len() };
        for (_, calls) in windows {
            columns += calls.len();
            self.count_step(columns)?;
            let Some(window) = calls.first().map(|c| c.window.clone()) else { continue };
            plan = Plan::Window {
                input: plan.into(),
                partition: window.partition,
                order: window.order,
                calls: calls.into_iter().map(|c| (c.column, c.call, c.frame)).collect(),
            };
        }
        plan = join_arrays(plan, std::mem::take(&mut clauses.arrays));
        if !made.is_empty() {
            plan = self.share_random(plan, clauses.behind_having().map(|(e, _)| e).collect(), Vec::new(), &[]);
        }
        match clauses.qualify.take() {
            Some(q) if has_totals => filter_groups(plan, q, "QUALIFY", s, &self.env.context),
            Some(q) => filter(plan, q, "QUALIFY"),
            None => Ok(plan),
        }
    }

    /// What the windows and the clauses behind them read, and no more, with a column for each key that is computed: windows that begin with
    /// the same keys then need one sort.
    fn window_keys(&self, plan: Plan, clauses: &mut Clauses, calls: &mut [WindowCall], made: &[ColId]) -> Plan {
        let mut read: BTreeMap<ColId, Type> = BTreeMap::new();
        let mut look = |e: &Expr| {
            e.visit(&mut |x| {
                if let ExprKind::Column(id) = x.kind
                    && !made.contains(&id)
                {
                    read.insert(id, x.ty.clone());
                }
            });
        };
        clauses.behind_having().for_each(|(e, _)| look(e));
        calls.iter_mut().flat_map(WindowCall::exprs).for_each(|e| look(e));
        let mut exprs: Vec<(Col, Expr)> =
            read.into_iter().map(|(id, ty)| (Col { id, ty: ty.clone() }, Expr::column(id, ty))).collect();
        let mut known: HashMap<String, ColId> = HashMap::new();
        for call in calls {
            let window = &mut call.window;
            for e in window.partition.iter_mut().chain(window.order.iter_mut().map(|k| &mut k.expr)) {
                if matches!(e.kind, ExprKind::Column(_)) {
                    continue;
                }
                let id = *known.entry(e.key()).or_insert_with(|| {
                    let id = self.fresh();
                    exprs.push((Col { id, ty: e.ty.clone() }, e.clone()));
                    id
                });
                *e = Expr::column(id, e.ty.clone());
            }
        }
        // Rows without columns are counted as they are.
        if exprs.is_empty() { plan } else { Plan::Project { input: plan.into(), exprs } }
    }
}

/// Windows by the names of their keys; one whose keys begin with another's comes before it.
fn order(a: &[(String, bool)], b: &[(String, bool)]) -> Ordering {
    let keys = |(name, descending): &(String, bool)| (name.clone(), !descending);
    let differ = a.iter().zip(b).map(|(a, b)| keys(a).cmp(&keys(b))).find(|o| o.is_ne());
    differ.unwrap_or_else(|| b.len().cmp(&a.len()))
}
