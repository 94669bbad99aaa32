//! What WHERE tells the joins below it: rows without a partner that it would drop are not made, its equalities between tables are keys,
//! and what it asks of a key is asked of the other table's too.
//!
//! Invariant: the condition stays where it is, and no row that meets it comes or goes, but for those of a key that a DIRECT dictionary
//! has twice.

use super::Binder;
use super::common_terms::{is_safe_key, with_common_keys};
use super::join_on::{equality, ids, within};
use super::work::{GAINED, substituted};
use crate::expr::{Expr, ExprKind, ValueSet, may_fail};
use crate::plan::{Alternative, Col, ColId, Join, Nulls, Pick, Plan};
use crate::typing::are_exact;
use olly_types::ty::FIRST_DAY_OF_TABLE;
use olly_types::value::array_of;
use olly_types::{Result, Type, Value};
use std::mem::replace;
use std::sync::Arc;

/// Nodes of a condition that is followed below what its columns are computed of: there it may grow with each subquery.
const MOST_NODES: usize = 1_000;

/// The input of a step that does the same to a row whichever others there are, or to the rows of a group, with the columns that it
/// computes.
fn below(plan: &mut Plan) -> Option<(&mut Plan, &[(Col, Expr)])> {
    match plan {
        Plan::Aggregate { aggs, .. } if aggs.iter().flat_map(|(_, call)| &call.args).any(Expr::depends_on_order) => {
            None
        }
        Plan::Project { input, exprs }
        | Plan::Extend { input, exprs }
        | Plan::Aggregate { input, keys: exprs, sets: None, .. } => {
            (!exprs.iter().any(|(_, e)| e.depends_on_order())).then_some((input, exprs))
        }
        Plan::Filter { input, predicate } => (!predicate.depends_on_order()).then_some((input, &[])),
        Plan::Distinct { input } | Plan::Sort { input, fetch: None, .. } => Some((input, &[])),
        _ => None,
    }
}

fn has_join(plan: &mut Plan) -> bool {
    matches!(plan, Plan::Join { .. }) || below(plan).is_some_and(|(input, _)| has_join(input))
}

/// The sides of a condition that can be a key of a join of these columns.
fn key<'e>(e: &'e Expr, left: &[ColId], right: &[ColId]) -> Option<(&'e Expr, &'e Expr)> {
    equality(e, left, right).filter(|(a, b)| are_exact(&a.ty, &b.ty))
}

/// The members of a small set of integers that another integer type has.
fn as_integers(set: &ValueSet, ty: &Type) -> Option<Arc<ValueSet>> {
    let numbers =
        set.members()?.iter().flatten().filter_map(Value::as_i128).filter(|n| crate::func::cast::holds(ty, *n));
    let value = |n: i128| if ty.is_signed_integer() { Value::Int(n as i64) } else { Value::UInt(n as u64) };
    let mut own = ValueSet::new(vec![ty.clone()]).ok().filter(|_| ty.is_integer() && *ty != Type::Bool)?;
    own.add(&[array_of(&numbers.map(value).collect::<Vec<_>>(), ty).ok()?]).ok()?;
    Some(Arc::new(own))
}

/// The tables of cross joins, from the left.
fn crossed(plan: Plan) -> Vec<Plan> {
    match plan {
        Plan::Join { left, right, kind: Join::Cross, .. } => {
            let mut all = crossed(*left);
            all.push(*right);
            all
        }
        other => vec![other],
    }
}

/// Cross joins in an order in which each table has a key with those before it, as far as there is one.
fn connected(plan: Plan, conditions: &[Expr]) -> Plan {
    let mut tables = crossed(plan);
    let mut plan = tables.remove(0);
    while !tables.is_empty() {
        let before = ids(&plan);
        let has_key = |table: &Plan| {
            let own = ids(table);
            conditions.iter().any(|e| key(e, &before, &own).is_some())
        };
        let right = tables.remove(tables.iter().position(has_key).unwrap_or(0)).into();
        let by = vec![Alternative::default()];
        plan = Plan::Join { left: plan.into(), right, kind: Join::Cross, by, nulls: Nulls::default() };
    }
    plan
}

impl Binder<'_> {
    /// Tells the joins of a plan the condition that is put on its rows.
    pub(super) fn partnered(&self, mut plan: Plan, condition: &Expr) -> Result<Plan> {
        if has_join(&mut plan) && !condition.depends_on_order() {
            self.tell(&mut plan, with_common_keys(condition).into_iter().cloned().collect())?;
        }
        Ok(plan)
    }

    /// Gives the join at the top of a plan its keys alone, and of these only such as cannot fail.
    pub(super) fn with_safe_keys(&self, mut plan: Plan, condition: &Expr) -> Result<Plan> {
        if !condition.depends_on_order() {
            let keys: Vec<Expr> = with_common_keys(condition).into_iter().filter(|e| is_safe_key(e)).cloned().collect();
            self.key_by(&mut plan, &keys)?;
        }
        Ok(plan)
    }

    fn tell(&self, plan: &mut Plan, mut conditions: Vec<Expr>) -> Result<()> {
        conditions.retain(|e| e.deterministic() && e.nodes() <= MOST_NODES);
        if let Some((input, exprs)) = below(plan) {
            let share = GAINED / conditions.len().max(1);
            let lowered = |e: Expr| {
                let most = e.nodes().max(share).min(MOST_NODES);
                substituted(e, exprs, most)
            };
            return self.tell(input, conditions.into_iter().filter_map(lowered).collect());
        }
        if matches!(plan, Plan::Join { kind: Join::Cross, .. }) {
            *plan = connected(replace(plan, Plan::One), &conditions);
        }
        self.without_unpartnered(plan, &conditions)?;
        self.key_by(plan, &conditions)?;
        let Plan::Join { left, right, kind, by, .. } = plan else { return Ok(()) };
        if matches!(kind, Join::Full | Join::Match { pick: Pick::Same, .. }) {
            return Ok(());
        }
        let keys = if let [only] = by.as_slice() { only.on.as_slice() } else { &[] };
        let (mut for_left, mut for_right) = (Vec::new(), Vec::new());
        for ((a, b), e) in keys.iter().flat_map(|key| conditions.iter().map(move |e| (key, e))) {
            for_right.extend(self.carried(e, a, b));
            for_left.extend(self.carried(e, b, a).filter(|_| !kind.keeps_left()));
        }
        // Where other rows would be a key's first, or a row would be without a partner, only the keys' conditions go on.
        for ((side, carried), takes_all) in [(left, for_left), (right, for_right)].into_iter().zip(kind.is_rowwise()) {
            if has_join(side) {
                self.tell(side, carried.iter().chain(conditions.iter().filter(|_| takes_all)).cloned().collect())?;
            }
            **side = self.filtered_by(replace(side, Plan::One), carried)?;
        }
        Ok(())
    }

    /// Gives an inner or cross join the equalities between its tables as keys, and a cross join without any its range.
    fn key_by(&self, plan: &mut Plan, conditions: &[Expr]) -> Result<()> {
        let Plan::Join { left, right, kind: kind @ (Join::Cross | Join::Inner), by, .. } = plan else { return Ok(()) };
        let (of_left, of_right, is_cross) = (ids(left), ids(right), *kind == Join::Cross);
        // What may fail is asked only of rows with a partner, unless all have one.
        let safe = conditions.iter().filter(|e| is_cross || !may_fail(e));
        for (a, b) in safe.filter_map(|e| key(e, &of_left, &of_right)) {
            let keys = self.join_key(a.clone(), b.clone())?;
            by.iter_mut().for_each(|way| way.on.push(keys.clone()));
            *kind = Join::Inner;
        }
        if let (true, [only]) = (is_cross, by.as_slice()) {
            **right = self.asked_by_key(replace(&mut **right, Plan::One), &only.on);
        }
        if let (Join::Cross, [only]) = (*kind, by.as_mut_slice()) {
            only.compared = self.range(conditions, &of_left, &of_right)?;
            super::join_range::without_crossing(plan);
        }
        Ok(())
    }

    /// Makes an outer join one without the rows that have no partner, where a condition does not hold for the defaults that stand there.
    fn without_unpartnered(&self, plan: &mut Plan, conditions: &[Expr]) -> Result<()> {
        let Plan::Join { left, right, kind, by, nulls } = plan else { return Ok(()) };
        if !kind.keeps_left() || !self.settings().bool_or("query_plan_convert_outer_join_to_inner_join", true)? {
            return Ok(());
        }
        let is_needed = |side: &Plan| {
            let mut own = ids(side);
            let with_nulls: Vec<ColId> =
                nulls.borrow().iter().filter(|(_, of)| own.contains(of)).map(|(c, _)| c.id).collect();
            own.extend(with_nulls);
            // Below an inner join it would be asked of rows that have no partner.
            let would_fail = |e: &Expr| may_fail(e) && within(e, &own);
            !conditions.iter().any(would_fail) && conditions.iter().any(|e| self.holds(e, &own) == Some(false))
        };
        *kind = match (*kind, *kind == Join::Full && is_needed(left), is_needed(right)) {
            (Join::Left, _, true) | (Join::Full, true, true) => Join::Inner,
            // ClickHouse leaves ASOF as it is.
            (Join::Match { pick: Pick::First, .. }, _, true) => Join::Match { pick: Pick::First, outer: false },
            (Join::Full, true, false) => Join::Left,
            (Join::Full, false, true) => {
                std::mem::swap(left, right);
                by.iter_mut().for_each(Alternative::turn);
                Join::Left
            }
            (kind, ..) => kind,
        };
        Ok(())
    }

    /// A condition that compares the column of one key with constants, asked of the other key's column.
    fn carried(&self, e: &Expr, from: &Expr, to: &Expr) -> Option<Expr> {
        let (&ExprKind::Column(id), ExprKind::Column(_)) = (&from.unwidened().kind, &to.unwidened().kind) else {
            return None;
        };
        let is_key =
            |own: &Expr| matches!(own.unwidened().kind, ExprKind::Column(c) if c == id) && are_exact(&own.ty, &to.ty);
        match &e.unwidened().kind {
            ExprKind::InSet { args, set, negated: false } if matches!(args.as_slice(), [own] if is_key(own)) => {
                let set =
                    if set.types == [to.ty.base().clone()] { Arc::clone(set) } else { as_integers(set, to.ty.base())? };
                let ty = Type::UInt8.nullable_like(&to.ty);
                Some(Expr { kind: ExprKind::InSet { args: vec![to.clone()], set, negated: false }, ty })
            }
            ExprKind::Call { function, args } => {
                let own = |arg: &Expr| match function.name {
                    "and" | "or" => self.carried(arg, from, to),
                    "equals" | "less" | "greater" | "lessOrEquals" | "greaterOrEquals" => {
                        if is_key(arg) {
                            Some(to.clone())
                        } else {
                            arg.as_literal().map(|_| arg.clone())
                        }
                    }
                    _ => None,
                };
                let args = args.iter().map(own).collect::<Option<Vec<_>>>().filter(|all| !all.is_empty())?;
                self.simple_call(function.name, args).ok()
            }
            _ => None,
        }
    }

    /// Whether a condition holds where these columns are their types' defaults; None where others decide. A row without a partner
    /// holds 1970-01-01 as a Date32, but ClickHouse asks for 1900-01-01 here.
    fn holds(&self, e: &Expr, columns: &[ColId]) -> Option<bool> {
        let own = |id: &usize| columns.contains(id);
        if e.deterministic() && e.columns().iter().all(own) {
            let constant = e.rewrite(&mut |x| match x.kind {
                ExprKind::Column(_) if x.ty == Type::Date32 => {
                    Some(Expr::literal(Value::Int(FIRST_DAY_OF_TABLE), Type::Date32))
                }
                ExprKind::Column(_) => Some(Expr::literal(Value::default_of(&x.ty), x.ty.clone())),
                _ => None,
            });
            return constant.truth(&self.env.context).map(|is| is == Some(true));
        }
        let ExprKind::Call { function, args } = &e.kind else { return None };
        let mut each = args.iter().map(|a| self.holds(a, columns));
        match (function.name, args.as_slice()) {
            ("and", _) => match each.clone().any(|known| known == Some(false)) {
                true => Some(false),
                false => each.all(|known| known == Some(true)).then_some(true),
            },
            ("or", _) => match each.clone().any(|known| known == Some(true)) {
                true => Some(true),
                false => each.all(|known| known == Some(false)).then_some(false),
            },
            ("if", [condition, yes, no]) => self.holds(if self.holds(condition, columns)? { yes } else { no }, columns),
            (name, sides) if super::compare::NAMES.contains(&name) => {
                let is_null = |e: &Expr| matches!(e.unwidened().kind, ExprKind::Column(id) if own(&id) && e.unwidened().ty.is_nullable());
                sides.iter().any(is_null).then_some(false)
            }
            _ => None,
        }
    }
}
