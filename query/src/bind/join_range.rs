//! Inequalities between the tables of a join, by which partners are found in sorted rows: that of ASOF, and two that bound a range.

use super::Binder;
use super::call::typed_call;
use super::join_on::{constants, within};
use crate::expr::{Expr, ExprKind, may_fail};
use crate::plan::{Comparison, Inequality, Join, Plan};
use crate::typing::are_exact;
use olly_types::{Code, Error, Result, Type};

pub(super) fn inequality(e: &Expr, of_left: &[usize], of_right: &[usize]) -> Option<Inequality<Expr>> {
    let ExprKind::Call { function, args } = &e.kind else { return None };
    let (order, [a, b]) = (Comparison::named(function.name)?, args.as_slice()) else { return None };
    let mut ways = [(a, order, b), (b, order.turned(), a)].into_iter();
    let (left, order, right) = ways.find(|(left, _, right)| within(left, of_left) && within(right, of_right))?;
    Some(Inequality { left: left.clone(), order, right: right.clone() })
}

/// Whether values of these types compare as they do in the type that both have as keys.
fn keep_order(a: &Type, b: &Type) -> bool {
    let is_time = |ty: &Type| matches!(ty, Type::DateTime(_) | Type::DateTime64(..));
    let fits_float = |ty: &Type| {
        ty.is_float()
            || matches!(ty, Type::UInt8 | Type::UInt16 | Type::UInt32 | Type::Int8 | Type::Int16 | Type::Int32)
    };
    are_exact(a, b) || [is_time, fits_float].iter().any(|is| is(a.base()) && is(b.base()))
}

/// Makes a cross join that has got a range an inner one. The table with both ends of the range is kept in memory.
pub(super) fn without_crossing(plan: &mut Plan) {
    let Plan::Join { left, right, kind: kind @ Join::Cross, by, .. } = plan else { return };
    let [only] = by.as_mut_slice() else { return };
    let [a, b] = only.compared.as_slice() else { return };
    if a.right.unwidened().key() == b.right.unwidened().key() {
        std::mem::swap(left, right);
        only.turn();
    }
    only.on.push(constants(true));
    *kind = Join::Inner;
}

impl Binder<'_> {
    /// Takes the one inequality by which ASOF finds the closest row out of the conditions.
    pub(super) fn closest(
        &self,
        conditions: &mut Vec<Expr>,
        left: &[usize],
        right: &[usize],
    ) -> Result<Inequality<Expr>> {
        let mut found = Vec::new();
        conditions.retain(|e| inequality(e, left, right).map(|own| found.push(own)).is_none());
        let (Some(only), true) = (found.pop(), found.is_empty()) else {
            let text = "ASOF join requires one inequality predicate (<, <=, > or >=) in the JOIN ON expression, in addition to the equality predicates";
            return Err(Error::new(Code::InvalidJoinOnExpression, text));
        };
        self.asof(only)
    }

    /// An inequality as ASOF takes it.
    pub(super) fn asof(&self, written: Inequality<Expr>) -> Result<Inequality<Expr>> {
        let sorted = self.sorted(written)?;
        match sorted.left.ty.base() {
            ty if ty.is_number() || ty.is_temporal() || ty.is_decimal() || ty.is_enum() => Ok(sorted),
            Type::Wide(_) | Type::Time(None) | Type::Interval(_) => Ok(sorted),
            _ => Err(Error::new(Code::BadTypeOfField, format!("ASOF join not supported for type: {}", sorted.left.ty))),
        }
    }

    /// Two of the conditions by which fewer pairs of rows are looked at than all, opposite ones if there are such; else none.
    pub(super) fn range(&self, conditions: &[Expr], left: &[usize], right: &[usize]) -> Result<Vec<Inequality<Expr>>> {
        let (mut found, mut guarded) = (Vec::new(), Vec::new());
        for e in conditions.iter().flat_map(|e| e.operands("and")) {
            // Its sides are computed of all rows, also of those that an earlier condition keeps from it.
            let is_safe = |side: &Expr| !may_fail(side) || !side.columns().iter().any(|c| guarded.contains(c));
            match inequality(e, left, right) {
                Some(own) if e.deterministic() && is_safe(&own.left) && is_safe(&own.right) => {
                    found.extend(keep_order(&own.left.ty, &own.right.ty).then_some(own));
                }
                _ => guarded.extend(e.columns()),
            }
        }
        let [first, others @ ..] = found.as_slice() else { return Ok(Vec::new()) };
        let opposite = others.iter().find(|own| own.order.is_less() != first.order.is_less());
        let Some(second) = opposite.or(others.first()) else { return Ok(Vec::new()) };
        [first, second].into_iter().map(|own| self.sorted(own.clone())).collect()
    }

    /// Both sides in one type whose bytes are in the order of its values: floats go as integers, NaN behind all numbers.
    fn sorted(&self, Inequality { left, order, right }: Inequality<Expr>) -> Result<Inequality<Expr>> {
        let plain = |e: Expr| match e.ty.base().is_float() {
            true => {
                let ty = crate::func::internal::sort_type(&e.ty.without_simple());
                typed_call("__sortAscending", vec![e.unnamed()], ty, &self.env.context)
            }
            false => Ok(e),
        };
        let (left, right) = self.join_key(left, right)?;
        Ok(Inequality { left: plain(left)?, order, right: plain(right)? })
    }
}
