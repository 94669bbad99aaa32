//! Correlated subqueries that are no plain joins: the subquery is computed for each combination of the values that it reads of the
//! rows around it, and each of these rows finds its own by them.
//!
//! Invariant: a plan that [`Binder::by_values`] makes of a subquery has no column of the query around it.

use super::Binder;
use super::aggregate::by_rows;
use super::correlated::refused;
use super::join::Way;
use crate::expr::{Expr, ExprKind};
use crate::plan::{AggCall, Alternative, Col, ColId, Join, Nulls, Plan, SortKey};
use olly_types::{Result, Type, Value};
use std::collections::{BTreeMap, BTreeSet};

/// The combinations of values: their rows, and the column of each by the column around that the subquery names.
struct Domain {
    rows: Plan,
    columns: Vec<(ColId, Col)>,
    /// Only whether there is a row is asked, and no condition has the last word on that.
    exists: bool,
}

/// Where a plan has the values: the column that the subquery names, and the one that holds it here.
type Known = BTreeMap<ColId, Col>;

/// The expression over a plan that has the values.
fn put(e: &Expr, known: &Known) -> Expr {
    e.rewrite(&mut |x| match x.kind {
        ExprKind::Column(id) => known.get(&id).map(Col::expr),
        _ => None,
    })
}

fn put_all(exprs: Vec<(Col, Expr)>, known: &Known) -> Vec<(Col, Expr)> {
    exprs.into_iter().map(|(c, e)| (c, put(&e, known))).collect()
}

fn put_keys(keys: Vec<SortKey>, known: &Known) -> Vec<SortKey> {
    keys.into_iter().map(|k| SortKey { expr: put(&k.expr, known), ..k }).collect()
}

fn put_args(call: AggCall, known: &Known) -> AggCall {
    AggCall { args: call.args.iter().map(|e| put(e, known)).collect(), ..call }
}

/// The columns of the query around it that a subquery's plan reads, each with itself as its value.
pub(super) fn reads(plan: &Plan, around: &BTreeSet<ColId>) -> Vec<(ColId, Expr)> {
    let mut out: Vec<(ColId, Expr)> = Vec::new();
    plan.any_expr(&mut |e| {
        e.visit(&mut |x| {
            if let ExprKind::Column(id) = x.kind
                && around.contains(&id)
                && !out.iter().any(|(known, _)| *known == id)
            {
                out.push((id, x.clone()));
            }
        });
        false
    });
    out
}

impl Binder<'_> {
    /// The rows with the first row that a subquery has for them. `reads`: the columns that it names, each with what it is in these rows.
    /// `asking`: the same rows once more, or those of them whose answer matters.
    pub(super) fn by_values(
        &self,
        (plan, asking): (Plan, Plan),
        subquery: Plan,
        reads: Vec<(ColId, Expr)>,
        found: Option<Col>,
        nulls: &Nulls,
    ) -> Result<Plan> {
        let columns: Vec<(ColId, Col)> =
            reads.iter().map(|(named, e)| (*named, Col { id: self.fresh(), ty: e.ty.clone() })).collect();
        let exprs = columns.iter().zip(&reads).map(|((_, c), (_, e))| (c.clone(), e.clone())).collect();
        let rows = Plan::Distinct { input: Plan::Project { input: asking.into(), exprs }.into() };
        let exists = found.is_some();
        let subquery = if exists { without_order(subquery) } else { subquery };
        let domain = Domain { rows, columns, exists: exists && !is_filtered(&subquery) };
        let (mut own, known) = self.depend(subquery, &domain)?;
        if let Some(found) = found {
            let exprs = vec![(found, Expr::literal(Value::UInt(1), Type::UInt8))];
            own = Plan::Extend { input: own.into(), exprs };
        }
        // As in ClickHouse, a row with NULL among these values finds nothing.
        let mut conditions = Vec::new();
        for (named, value) in reads {
            if let Some(c) = known.get(&named) {
                let own = c.expr();
                conditions.push(super::call_named("equals", vec![value, own], &self.env.context)?);
            }
        }
        self.joined(Way::subquery(exists), plan, own, Vec::new(), conditions, nulls)
    }

    /// Equalities that hold where two values are the same; NULL is the same as NULL.
    pub(super) fn same_value(&self, a: Expr, b: Expr) -> Result<Vec<Expr>> {
        let call = |name: &str, args: Vec<Expr>| super::call_named(name, args, &self.env.context);
        // Tuples that hold NULL are equal only as keys, which a constant is not.
        let is_no_key = |e: &Expr| *e.ty.base() == Type::Nothing || matches!(e.as_literal(), Some(Value::Tuple(_)));
        if is_no_key(&a) || is_no_key(&b) {
            return Ok(vec![self.distinct(a, b, false)?]);
        }
        let nullable = |e: &Expr| e.ty.is_nullable();
        if !nullable(&a) || !nullable(&b) {
            return Ok(vec![call("equals", vec![a, b])?]);
        }
        let value = |e: &Expr| {
            let ty = e.ty.base().clone();
            call("ifNull", vec![e.clone(), Expr::literal(Value::default_of(&ty), ty)])
        };
        let values = call("equals", vec![value(&a)?, value(&b)?])?;
        let nulls = call("equals", vec![call("isNull", vec![a])?, call("isNull", vec![b])?])?;
        Ok(vec![nulls, values])
    }

    /// The combinations, in columns of their own.
    fn combinations(&self, d: &Domain) -> (Plan, Known) {
        let (mut exprs, mut known) = (Vec::new(), Known::new());
        for (named, c) in &d.columns {
            let own = Col { id: self.fresh(), ty: c.ty.clone() };
            exprs.push((own.clone(), c.expr()));
            known.insert(*named, own);
        }
        (Plan::Project { input: d.rows.clone().into(), exprs }, known)
    }

    /// The rows that a plan has for each combination.
    fn depend(&self, plan: Plan, d: &Domain) -> Result<(Plan, Known)> {
        let free = |plan: &Plan| {
            plan.any_expr(&mut |e| e.columns().iter().any(|id| d.columns.iter().any(|(named, _)| named == id)))
        };
        if !free(&plan) {
            let (rows, known) = self.combinations(d);
            let plan = match plan {
                Plan::One => rows,
                plan => Plan::Join {
                    left: rows.into(),
                    right: plan.into(),
                    kind: Join::Cross,
                    by: vec![Alternative::default()],
                    nulls: Nulls::default(),
                },
            };
            return Ok((plan, known));
        }
        Ok(match plan {
            Plan::Filter { input, predicate } => {
                let (input, known) = self.depend(*input, d)?;
                let predicate = put(&predicate, &known);
                (Plan::Filter { input: self.with_safe_keys(input, &predicate)?.into(), predicate }, known)
            }
            Plan::Project { input, exprs } => {
                let (input, known) = self.depend(*input, d)?;
                let mut exprs = put_all(exprs, &known);
                exprs.extend(known.values().map(|c| (c.clone(), c.expr())));
                (Plan::Project { input: input.into(), exprs }, known)
            }
            Plan::Extend { input, exprs } => {
                let (input, known) = self.depend(*input, d)?;
                (Plan::Extend { input: input.into(), exprs: put_all(exprs, &known) }, known)
            }
            Plan::ArrayJoin { input, arrays, lengths } => {
                let (input, known) = self.depend(*input, d)?;
                (Plan::ArrayJoin { input: input.into(), arrays: put_all(arrays, &known), lengths }, known)
            }
            Plan::Distinct { input } => {
                let (input, known) = self.depend(*input, d)?;
                (Plan::Distinct { input: input.into() }, known)
            }
            Plan::Sort { input, keys, fetch: None, is_written } => {
                let (input, known) = self.depend(*input, d)?;
                (Plan::Sort { input: input.into(), keys: put_keys(keys, &known), fetch: None, is_written }, known)
            }
            Plan::Window { input, partition, order, calls } => {
                let (input, known) = self.depend(*input, d)?;
                let mut partition: Vec<Expr> = partition.iter().map(|e| put(e, &known)).collect();
                partition.extend(known.values().map(Col::expr));
                let calls = calls.into_iter().map(|(c, call, frame)| (c, put_args(call, &known), frame)).collect();
                (Plan::Window { input: input.into(), partition, order: put_keys(order, &known), calls }, known)
            }
            Plan::Aggregate { input, keys, aggs, sets: None, states, written } if states.is_empty() => {
                if d.exists && keys.is_empty() {
                    return Err(refused("of EXISTS that aggregates: it always has a row"));
                }
                let (input, known) = self.depend(*input, d)?;
                let grouped = keys.iter().any(|(_, e)| e.as_literal().is_none());
                let mut keys = put_all(keys, &known);
                let aggs = aggs.into_iter().map(|(c, call)| {
                    let call = put_args(call, &known);
                    Ok((c, if grouped { call } else { by_rows(&call)? }))
                });
                let aggs = aggs.collect::<Result<_>>()?;
                let mut above = Known::new();
                for (named, c) in known {
                    let own = Col { id: self.fresh(), ty: c.ty.clone() };
                    keys.push((own.clone(), c.expr()));
                    above.insert(named, own);
                }
                (Plan::Aggregate { input: input.into(), keys, aggs, sets: None, states, written }, above)
            }
            Plan::Join { left, right, kind, mut by, nulls } => {
                let inner = matches!(kind, Join::Inner | Join::Cross);
                let (of_left, of_right) = (free(&left), free(&right));
                let (left, right, known, kind) = match (of_left, of_right) {
                    (_, false) if kind != Join::Full => {
                        let (left, known) = self.depend(*left, d)?;
                        (left, *right, known, kind)
                    }
                    (false, true) if inner => {
                        let (right, known) = self.depend(*right, d)?;
                        (*left, right, known, kind)
                    }
                    (true, true) if inner => {
                        let (left, known) = self.depend(*left, d)?;
                        let (right, others) = self.depend(*right, d)?;
                        for (a, b) in known.values().zip(others.values()) {
                            let (a, b) = (a.expr(), b.expr());
                            for e in self.same_value(a, b)? {
                                if let Some([a, b]) = e.call("equals") {
                                    by.iter_mut().for_each(|way| way.on.push((a.clone(), b.clone())));
                                }
                            }
                        }
                        (left, right, known, Join::Inner)
                    }
                    _ => return Err(refused("with a condition on the query around it inside of an outer JOIN")),
                };
                for residual in by.iter_mut().filter_map(|way| way.residual.as_mut()) {
                    *residual = put(residual, &known);
                }
                (Plan::Join { left: left.into(), right: right.into(), kind, by, nulls }, known)
            }
            Plan::Limit { .. } | Plan::Cut { .. } | Plan::Sort { .. } | Plan::LimitBy { .. } | Plan::Fill { .. } => {
                return Err(refused("with a LIMIT"));
            }
            Plan::Union { inputs, mut columns } => {
                let own = |(named, c): &(ColId, Col)| (*named, Col { id: self.fresh(), ty: c.ty.clone() });
                let above: Known = d.columns.iter().map(own).collect();
                let mut plans = Vec::with_capacity(inputs.len());
                for input in inputs {
                    let (input, known) = self.depend(input, d)?;
                    let mut exprs: Vec<(Col, Expr)> = columns.iter().map(|c| (c.clone(), c.expr())).collect();
                    exprs.extend(above.iter().filter_map(|(named, c)| Some((c.clone(), known.get(named)?.expr()))));
                    plans.push(Plan::Project { input: input.into(), exprs });
                }
                columns.extend(above.values().cloned());
                (Plan::Union { inputs: plans, columns }, above)
            }
            _ => return Err(refused("with a condition on the query around it inside of INTERSECT, EXCEPT or FINAL")),
        })
    }
}

/// Whether the last step that decides on the rows is a condition, such as HAVING.
fn is_filtered(plan: &Plan) -> bool {
    match plan {
        Plan::Project { input, .. } | Plan::Extend { input, .. } => is_filtered(input),
        plan => matches!(plan, Plan::Filter { .. }),
    }
}

/// Whether there is a row does not depend on how many there may be, nor on their order.
fn without_order(plan: Plan) -> Plan {
    match plan {
        Plan::Limit { input, skip: 0, fetch } if fetch != Some(0) => without_order(*input),
        Plan::Sort { input, .. } => without_order(*input),
        plan => plan,
    }
}
