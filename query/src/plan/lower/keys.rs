//! Which keys the maps of a table have: dashboards ask that on every page. The keys of all rows come as codes of a small dictionary,
//! and stay codes until only few are left.
//!
//! Invariant: the rows, and the order in which distinct ones are first met, are those of the plan as it was bound.

use super::Lower;
use crate::agg::combinator::resolve;
use crate::exec::small::is_small;
use crate::expr::Expr;
use crate::plan::{AggCall, Col, ColId, Lengths, Plan, Scan};
use olly_types::port::Access;
use olly_types::{Result, Type};
use std::borrow::Cow;
use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;

fn uncoerced(e: &Expr) -> &Expr {
    e.call("__coerce").and_then(<[Expr]>::first).map_or(e, uncoerced)
}

/// The array of LowCardinality texts that an array of texts is made of, as the result of `mapKeys` is.
fn coded(array: &Expr) -> Option<&Expr> {
    let own = uncoerced(array);
    let (Type::Array(from), Type::Array(to)) = (&own.ty, &array.ty) else { return None };
    let is_coded = matches!(&**from, Type::LowCardinality(text) if **text == Type::String);
    (is_coded && *to.without_low_cardinality() == Type::String).then_some(own)
}

/// The column `m` of `m.keys`.
fn map_of(e: &Expr) -> Option<ColId> {
    let keys = uncoerced(e);
    keys.call("mapKeys").filter(|_| keys.ty == e.ty)?.first()?.as_column()
}

/// The input of an operator that hands on all its columns.
fn handed_on(plan: &Plan) -> Option<&Plan> {
    match plan {
        Plan::ArrayJoin { input, .. } => Some(input),
        other => crate::plan::ahead::handed_on(other),
    }
}

/// Aggregates over the items of arrays get these with their dictionaries, where each value once is enough (`agg/combinator/repeats.rs`).
pub(super) fn over_codes(aggs: &[(Col, AggCall)]) -> Result<Cow<'_, [(Col, AggCall)]>> {
    let mut out = Cow::Borrowed(aggs);
    for (place, (_, AggCall { resolved, args })) in aggs.iter().enumerate() {
        let [array] = args.as_slice() else { continue };
        let Some(own) = coded(array).filter(|_| resolved.skips_repeated_items()) else { continue };
        let anew = resolve(&resolved.name, resolved.parameters.clone(), std::slice::from_ref(&own.ty))?;
        if anew.result == resolved.result
            && let Some((_, call)) = out.to_mut().get_mut(place)
        {
            *call = AggCall { resolved: Arc::new(anew), args: vec![own.clone()] };
        }
    }
    Ok(out)
}

impl Lower<'_> {
    /// The same rows of a large table, with `m.keys` read without the map's values. The binder does that for `mapKeys(m)` alone: it
    /// knows a subcolumn again by its expression. None where there is no such, and for operators that would show further columns.
    pub(super) fn with_stored_keys(&self, plan: &Plan) -> Option<Plan> {
        let (Plan::Project { input, .. } | Plan::Aggregate { input, .. }) = plan else { return None };
        let below = std::iter::successors(Some(&**input), |own| handed_on(own)).last()?;
        let Plan::Scan(scan) = below else { return None };
        let mut has_keys = |e: &Expr| {
            let mut found = false;
            e.visit(&mut |own| found |= map_of(own).is_some());
            found
        };
        if !plan.any_expr(&mut has_keys) || is_small(self.env, below) {
            return None;
        }
        let (mut plan, scan) = (plan.clone(), Rc::new(RefCell::new(scan.borrow().clone())));
        self.read_keys(&mut plan, &scan);
        Some(plan)
    }

    /// Puts `scan` in the place of the plan's own, and lets it read the keys.
    fn read_keys(&self, plan: &mut Plan, scan: &Rc<RefCell<Scan>>) {
        match plan {
            Plan::Scan(own) => *own = Rc::clone(scan),
            // Conditions are compared with the expressions of indexes.
            Plan::Filter { input, .. } => self.read_keys(input, scan),
            other => {
                let (exprs, inputs) = other.parts_mut();
                for e in exprs {
                    *e = e.rewrite(&mut |own| self.stored_keys(own, &mut scan.borrow_mut()));
                }
                inputs.into_iter().for_each(|input| self.read_keys(input, scan));
            }
        }
    }

    fn stored_keys(&self, e: &Expr, scan: &mut Scan) -> Option<Expr> {
        let map = map_of(e)?;
        let (_, whole, ty) = scan.columns.iter().find(|(id, own, _)| *id == map && own.access == Access::Whole)?;
        let column = whole.column;
        let fits = matches!((ty, &e.ty), (Type::Map(key, _), Type::Array(item)) if key == item);
        fits.then(|| Expr::column(scan.column(column, Access::MapKeys, &e.ty, || self.fresh()), e.ty.clone()))
    }

    /// The input of a DISTINCT with fewer repeats, where it is nothing but the items of an array with a dictionary.
    pub(super) fn first_items(&self, rows: &Plan) -> Result<Option<Plan>> {
        let Plan::Project { input, exprs } = rows else { return Ok(None) };
        let Plan::ArrayJoin { input, arrays, lengths } = &**input else { return Ok(None) };
        let ([(shown, e)], [(item, array)]) = (exprs.as_slice(), arrays.as_slice()) else { return Ok(None) };
        let is_item = e.as_column() == Some(item.id) && *lengths == Lengths::default();
        let Some(array) = coded(array).filter(|_| is_item) else { return Ok(None) };
        let item = Col { id: self.fresh(), ty: Type::LowCardinality(Arc::new(Type::String)) };
        let e = crate::bind::coerce(item.expr(), &e.ty, &self.context)?;
        let lengths = Lengths { firsts: true, ..*lengths };
        let items = Plan::ArrayJoin { input: input.clone(), arrays: vec![(item, array.clone())], lengths };
        Ok(Some(Plan::Project { input: items.into(), exprs: vec![(shown.clone(), e)] }))
    }
}
