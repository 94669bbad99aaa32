//! Random functions: equal calls of one SELECT are one call. Beside arrayJoin they are called before it, as those are that count rows.

use super::{Binder, Scope};
use crate::expr::{Expr, ExprKind};
use crate::plan::{Col, ColId, Plan};
use olly_types::Type;
use std::collections::HashMap;

impl Binder<'_> {
    /// The plan with what these expressions ask of chance or of the rows around: it is computed before `arrays`, the columns of arrayJoin
    /// calls, repeat the rows, where it does not need them.
    pub(super) fn before_arrays(&self, plan: Plan, exprs: Vec<&mut Expr>, arrays: &[ColId], s: &Scope<'_>) -> Plan {
        let mut found = Vec::new();
        for e in exprs {
            *e = self.computed_first(e, &|id| arrays.contains(id) || s.of_window(*id), &mut found);
        }
        extended(plan, found)
    }

    /// The plan with what a condition asks of chance or of the rows around: the same calls mean the same values in the clauses behind it.
    pub(super) fn before_filter(&self, plan: Plan, condition: &mut Expr, s: &mut Scope<'_>) -> Plan {
        let mut found = Vec::new();
        *condition = self.computed_first(condition, &|_| false, &mut found);
        if found.is_empty() {
            return plan;
        }
        s.random.extend(found.iter().map(|(c, call)| (call.key(), (c.id, call.clone()))));
        let known = |x: &Expr| s.random.get(&x.key()).map(|(id, call)| Expr::column(*id, call.ty.clone()));
        s.cache.values_mut().for_each(|e| *e = e.rewrite(&mut |x| known(x)));
        extended(plan, found)
    }

    /// The expression with a column for each call that does not give the same for the same, none of whose columns is `late`.
    fn computed_first(&self, e: &Expr, late: &dyn Fn(&ColId) -> bool, found: &mut Vec<(Col, Expr)>) -> Expr {
        e.rewrite(&mut |x| match &x.kind {
            // In a lambda each element has its own.
            ExprKind::Lambda { .. } => Some(x.clone()),
            ExprKind::Call { function, .. } if !function.deterministic && !x.columns().iter().any(late) => {
                let key = x.key();
                let known = found.iter().find(|(_, call)| call.key() == key).map(|(c, _)| c.id);
                let id = known.unwrap_or_else(|| {
                    let column = Col { id: self.fresh(), ty: x.ty.clone() };
                    found.push((column.clone(), x.clone()));
                    column.id
                });
                Some(Expr::column(id, x.ty.clone()))
            }
            _ => None,
        })
    }

    /// Equal calls of random functions in one SELECT are one call, as in ClickHouse, so they are computed first. `late`: columns
    /// that are made later.
    pub(super) fn share_random(&self, plan: Plan, exprs: Vec<&mut Expr>, late: &[ColId]) -> Plan {
        let mut calls: HashMap<String, (usize, Expr)> = HashMap::new();
        let mut columns: HashMap<ColId, Type> = HashMap::new();
        for e in &exprs {
            e.visit(&mut |x| match &x.kind {
                ExprKind::Column(id) if late.contains(id) => {}
                ExprKind::Column(id) => {
                    columns.insert(*id, x.ty.clone());
                }
                ExprKind::Call { function, args }
                    if matches!(function.family, crate::func::Family::Random | crate::func::Family::Uuid)
                        && !function.deterministic
                        && args.iter().all(Expr::deterministic) =>
                {
                    calls.entry(x.key()).or_insert_with(|| (0, x.clone())).0 += 1;
                }
                _ => {}
            });
        }
        calls.retain(|_, (n, _)| *n > 1);
        if calls.is_empty() {
            return plan;
        }
        let mut list: Vec<(Col, Expr)> =
            columns.into_iter().map(|(id, ty)| (Col { id, ty: ty.clone() }, Expr::column(id, ty))).collect();
        list.sort_by_key(|(c, _)| c.id);
        let mut ids = HashMap::new();
        for (key, (_, call)) in calls {
            let id = self.fresh();
            ids.insert(key, id);
            list.push((Col { id, ty: call.ty.clone() }, call));
        }
        let shared = |e: &Expr| e.rewrite(&mut |x| ids.get(&x.key()).map(|id| Expr::column(*id, x.ty.clone())));
        for e in exprs {
            *e = shared(e);
        }
        Plan::Project { input: plan.into(), exprs: list }
    }
}

impl Scope<'_> {
    /// A call as it is, or what WHERE has computed for it.
    pub(super) fn known_random(&self, e: Expr) -> Expr {
        match &e.kind {
            ExprKind::Call { function, .. } if !function.deterministic && self.lambdas.is_empty() => {
                match self.random.get(&e.key()) {
                    Some((id, call)) => Expr::column(*id, call.ty.clone()),
                    None => e,
                }
            }
            _ => e,
        }
    }
}

fn extended(plan: Plan, exprs: Vec<(Col, Expr)>) -> Plan {
    if exprs.is_empty() { plan } else { Plan::Extend { input: plan.into(), exprs } }
}
