//! Random functions: equal calls of one SELECT or mutation are one call. Beside arrayJoin they are called before it, as those are
//! that count rows.

use super::join::{extended, made};
use super::join_on::ids;
use super::{Binder, Scope, Source, Target};
use crate::expr::{Expr, ExprKind, certain_arguments, take_out_draws};
use crate::func::registry;
use crate::plan::{Col, ColId, Plan};
use crate::sql::walk::find_call;
use crate::sql::{ast, expression_of};

/// Random calls in the arguments of each other that are shared: each takes a step of the plan.
const MOST_NESTED: usize = 4;

impl Binder<'_> {
    /// The plan with what these expressions ask of chance or of the rows around: it is computed before calls of arrayJoin
    /// repeat the rows, where it needs none of the columns that are made `late`.
    pub(super) fn before_arrays(&self, plan: Plan, exprs: Vec<&mut Expr>, late: &[ColId], s: &Scope<'_>) -> Plan {
        let mut found = Vec::new();
        for e in exprs {
            *e = self.computed_first(e, false, &|id| late.contains(id) || s.of_window(*id), &mut found);
        }
        extended(plan, found)
    }

    /// The plan with what a condition asks of chance or of the rows around: the same calls mean the same values in the clauses behind it.
    pub(super) fn before_filter(&self, plan: Plan, condition: &mut Expr, s: &mut Scope<'_>) -> Plan {
        if condition.deterministic() {
            return plan;
        }
        let mut found = Vec::new();
        *condition = self.computed_first(condition, false, &|_| false, &mut found);
        if found.is_empty() {
            return plan;
        }
        s.random.extend(found.iter().map(|(c, call)| (call.key(), (c.id, call.clone()))));
        let known = |x: &Expr| s.random.get(&x.key()).map(|(id, call)| Expr::column(*id, call.ty.clone()));
        s.cache.values_mut().for_each(|e| *e = e.rewrite(&mut |x| known(x)));
        extended(plan, found)
    }

    /// The tables of a join, each with what the conditions that read no other one ask of chance: it is drawn for each of its rows, not
    /// for each pair. Those that read none are about the left one, as in ClickHouse.
    pub(super) fn before_join(&self, sides: [Plan; 2], conditions: &mut [Expr]) -> [Plan; 2] {
        sides.map(|side| {
            let (own, mut found) = (ids(&side), Vec::new());
            for e in conditions.iter_mut().filter(|e| e.has_random() && e.columns().iter().all(|id| own.contains(id))) {
                *e = self.computed_first(e, false, &|_| false, &mut found);
            }
            extended(side, found)
        })
    }

    /// The expression with a column for each call that does not give the same for the same, none of whose columns is `late`.
    /// `guarded`: a condition keeps it from some rows.
    fn computed_first(
        &self,
        e: &Expr,
        guarded: bool,
        late: &dyn Fn(&ColId) -> bool,
        found: &mut Vec<(Col, Expr)>,
    ) -> Expr {
        let stays = || guarded && e.call("throwIf").is_some() || e.columns().iter().any(late) || e.reads_parameters(0);
        match &e.kind {
            // A lambda may need its guard for more than the call in it.
            ExprKind::Call { function, .. }
                if (!function.deterministic || !guarded && draws_in_lambda(e)) && !stays() =>
            {
                let key = e.key();
                let known = found.iter().find(|(_, call)| call.key() == key).map(|(c, _)| c.id);
                let id = known.unwrap_or_else(|| {
                    let column = Col { id: self.fresh(), ty: e.ty.clone() };
                    found.push((column.clone(), e.clone()));
                    column.id
                });
                Expr::column(id, e.ty.clone())
            }
            _ => {
                // Of conditions that must all hold the others are asked first anyway.
                let certain = if e.call("and").is_some() { usize::MAX } else { certain_arguments(e) };
                e.with_children(&mut |i, own| self.computed_first(own, guarded || i >= certain, late, found))
            }
        }
    }

    /// Equal calls of random functions in one SELECT are one call, as in ClickHouse, so they are computed first. `exprs` are computed
    /// for all of the plan's rows, `behind` for those that a later step leaves. `late`: columns that are made later.
    pub(super) fn share_random<'e>(
        &self,
        mut plan: Plan,
        mut exprs: Vec<&'e mut Expr>,
        behind: Vec<&'e mut Expr>,
        late: &[ColId],
    ) -> Plan {
        let certain = exprs.len();
        exprs.extend(behind);
        for _ in 0..MOST_NESTED {
            let draws = take_out_draws(&mut exprs, certain, late, &mut || self.fresh());
            if draws.is_empty() {
                break;
            }
            let made = draws.into_iter().map(|draw| (Col { id: draw.column, ty: draw.call.ty.clone() }, draw.call));
            plan = extended(plan, made.collect());
        }
        plan
    }

    /// A projection of rows that are to be stored: a column that is computed of another sees the value which that one gets.
    pub(super) fn drawn_once(&self, plan: Plan, mut exprs: Vec<(Col, Expr)>) -> Plan {
        let plan = self.share_random(plan, exprs.iter_mut().map(|(_, e)| e).collect(), Vec::new(), &[]);
        Plan::Project { input: plan.into(), exprs }
    }
}

/// Whether it is the call of a lambda whose random values can be a column only with all of it.
fn draws_in_lambda(e: &Expr) -> bool {
    e.children().first().is_some_and(Expr::draws_for_elements)
}

/// Whether a table draws a column by chance as it is read. The texts tell: to bind them would load the dictionaries that they name.
pub(super) fn has_random_column(source: &Source) -> bool {
    let is_random = |f: &ast::FunctionCall| registry::find(&f.name).is_some_and(|function| function.is_random());
    let draws = |text: &str| expression_of(text).is_ok_and(|e| find_call(&e, &is_random).is_some());
    source.columns.iter().filter(|c| made(source, c, false)).any(|c| match (&c.target, &source.scan) {
        (Target::Alias(text), _) => draws(text),
        (Target::Stored(id), Some(scan)) => {
            scan.borrow().snapshot.schema().column(*id).and_then(|c| c.default.as_deref()).is_some_and(draws)
        }
        _ => false,
    })
}

impl Scope<'_> {
    /// A call as it is, or what WHERE has computed for it.
    pub(super) fn known_random(&self, e: Expr) -> Expr {
        match &e.kind {
            ExprKind::Call { function, .. } if !function.deterministic || draws_in_lambda(&e) => {
                match self.random.get(&e.key()) {
                    Some((id, call)) => Expr::column(*id, call.ty.clone()),
                    None => e,
                }
            }
            _ => e,
        }
    }
}
