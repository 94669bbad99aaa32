//! UNION, INTERSECT and EXCEPT: one type for each column of all their parts.

use super::{Binder, Outer};
use crate::exec::set_operation::SetOperation;
use crate::exec::totals::Totals;
use crate::plan::{Bound, Col, Output, Plan};
use crate::sql::ast;
use crate::sql::walk::first_select;
use olly_types::{Code, Error, Result};
use std::rc::Rc;

impl Binder<'_> {
    /// `with`: the first queries of the UNIONs around, whose WITH it sees.
    pub(super) fn union<'q>(
        &self,
        chain: &'q ast::SetChain,
        outer: &Rc<Outer<'q>>,
        with: &[&'q ast::Select],
    ) -> Result<Bound> {
        let mut bounds = vec![self.query_in_union(&chain.first, outer, with, false)?];
        let mut with = with.to_vec();
        if self.settings().bool_or("enable_global_with_statement", true)? {
            let first = first_select(&chain.first);
            // Views of earlier builds may rely on a WITH from within parentheses.
            with.extend(if first.is_earlier { Some(first) } else { chain.leader() });
        }
        let mut distinct = false;
        for (i, (op, q)) in chain.rest.iter().enumerate() {
            let all = keeps_duplicates(self.meant_operator(*op, chain))?;
            let last = i + 1 == chain.rest.len() && chain.end().is_some();
            if let Some(intersect) = intersects(*op) {
                let left = self.union_below(std::mem::take(&mut bounds), std::mem::take(&mut distinct))?;
                let right = self.query_in_union(q, outer, &with, last)?;
                self.count_step(0)?;
                bounds = vec![self.set_operation(left, right, SetOperation { intersect, distinct: !all })?];
                continue;
            }
            if all && distinct {
                bounds = vec![self.union_below(std::mem::take(&mut bounds), true)?];
                distinct = false;
            }
            if !all {
                if !distinct && bounds.len() > 1 {
                    bounds = vec![self.union_below(std::mem::take(&mut bounds), false)?];
                }
                distinct = true;
            }
            bounds.push(self.query_in_union(q, outer, &with, last)?);
        }
        self.union_of(bounds, distinct)
    }

    /// The queries so far as the input of another kind of operator: a flat chain becomes a plan that is as deep as it has such changes.
    fn union_below(&self, bounds: Vec<Bound>, distinct: bool) -> Result<Bound> {
        if distinct || bounds.len() > 1 {
            self.count_step(0)?;
        }
        self.union_of(bounds, distinct)
    }

    /// What an operator of the chain means. Its mode is settled for the whole statement, whatever the SETTINGS of a subquery say; in
    /// texts of earlier builds these count.
    pub(super) fn meant_operator(&self, op: ast::SetOperator, chain: &ast::SetChain) -> ast::SetOperator {
        if first_select(&chain.first).is_earlier {
            with_mode(op, &self.settings())
        } else {
            with_mode(op, &self.env.settings)
        }
    }

    /// Totals in the types that the queries have together.
    pub(super) fn totals_as(&self, totals: Totals, columns: &[Output]) -> Result<Totals> {
        let typed = totals.exprs().iter().zip(columns);
        let exprs = typed.map(|(e, c)| super::coerce(e.clone(), &c.ty, &self.env.context)).collect::<Result<_>>()?;
        Ok(totals.with(exprs))
    }

    /// INTERSECT or EXCEPT of two queries: the left one's rows.
    fn set_operation(&self, left: Bound, right: Bound, what: SetOperation) -> Result<Bound> {
        let n = left.columns.len();
        let is_shown = self.answers.get() && self.depth.get() == self.unions.get();
        if is_shown && self.env.settings.bool_or("extremes", false)? {
            // ClickHouse takes those of both queries, with the rows that are left out.
            return Err(Error::unsupported("extremes of INTERSECT and EXCEPT"));
        }
        if right.columns.len() != n {
            let name = if what.intersect { "INTERSECT" } else { "EXCEPT" };
            let text = format!("Different number of columns in {name} elements: {n} and {}", right.columns.len());
            return Err(Error::new(Code::IntersectOrExceptStructuresMismatch, text));
        }
        let (mut outputs, mut sides) = (Vec::with_capacity(n), [Vec::with_capacity(n), Vec::with_capacity(n)]);
        for (l, r) in left.columns.iter().zip(&right.columns) {
            let ty = self.type_of_all(&[l, r])?;
            let output = Output { id: self.fresh(), name: l.name.clone(), ty: ty.clone() };
            self.note_first(&output, l);
            for ((column, id), side) in [(l, output.id), (r, self.fresh())].into_iter().zip(&mut sides) {
                let e = super::coerce(column.expr(), &ty, &self.env.context)?;
                side.push((Col { id, ty: ty.clone() }, e));
            }
            outputs.push(output);
        }
        let [l, r] = sides;
        let side = |plan: Plan, exprs| Box::new(Plan::Project { input: plan.into(), exprs });
        let totals = left.totals.or(right.totals).map(|t| self.totals_as(t, &outputs)).transpose()?;
        let plan = Plan::SetOperation { left: side(left.plan, l), right: side(right.plan, r), what };
        Ok(Bound { plan, columns: outputs, totals })
    }

    pub(super) fn union_of(&self, mut bounds: Vec<Bound>, distinct: bool) -> Result<Bound> {
        if !distinct && bounds.len() == 1 {
            return bounds.pop().ok_or_else(|| Error::new(Code::LogicalError, "UNION of nothing"));
        }
        let Some(first) = bounds.first() else { return Err(Error::new(Code::LogicalError, "UNION of nothing")) };
        let n = first.columns.len();
        let mut outputs: Vec<Output> = Vec::with_capacity(n);
        for (i, c) in first.columns.iter().enumerate() {
            let mut all = Vec::with_capacity(bounds.len());
            for b in &bounds {
                let Some(column) = b.columns.get(i).filter(|_| b.columns.len() == n) else {
                    let text =
                        format!("Different number of columns in UNION ALL elements: {n} and {}", b.columns.len());
                    return Err(Error::new(Code::UnionAllResultStructuresMismatch, text));
                };
                all.push(column);
            }
            let output = Output { id: self.fresh(), name: c.name.clone(), ty: self.type_of_all(&all)? };
            self.note_first(&output, c);
            self.note_all_signed(&output, &all);
            outputs.push(output);
        }
        // Those of the first query that has some.
        let totals = bounds.iter().find_map(|b| b.totals.clone());
        let totals = totals.map(|t| self.totals_as(t, &outputs)).transpose()?;
        let columns: Vec<Col> = outputs.iter().map(|o| Col { id: o.id, ty: o.ty.clone() }).collect();
        let mut inputs = Vec::with_capacity(bounds.len());
        for b in bounds {
            let mut exprs = Vec::with_capacity(n);
            for (from, to) in b.columns.iter().zip(&columns) {
                let e = super::coerce(from.expr(), &to.ty, &self.env.context)?;
                exprs.push((to.clone(), e));
            }
            inputs.push(Plan::Project { input: b.plan.into(), exprs });
        }
        let mut plan = Plan::Union { inputs, columns };
        if distinct {
            plan = Plan::Distinct { input: plan.into() };
        }
        Ok(Bound { plan, columns: outputs, totals })
    }
}

/// Whether an operator is one of ALL; an error where it has no mode.
fn keeps_duplicates(op: ast::SetOperator) -> Result<bool> {
    use ast::SetOperator::*;
    match op {
        UnionAll | ExceptAll | IntersectAll => Ok(true),
        UnionDistinct | ExceptDistinct | IntersectDistinct => Ok(false),
        bare => {
            let name = format!("{bare:?}");
            let (word, setting) = (name.to_uppercase(), name.to_lowercase());
            let text =
                format!("Expected ALL or DISTINCT after {word}, because the setting {setting}_default_mode is empty");
            Err(Error::new(Code::ExpectedAllOrDistinct, text))
        }
    }
}

/// Whether an operator is INTERSECT; None of UNION.
fn intersects(op: ast::SetOperator) -> Option<bool> {
    use ast::SetOperator::*;
    match op {
        Union | UnionAll | UnionDistinct => None,
        Intersect | IntersectAll | IntersectDistinct => Some(true),
        Except | ExceptAll | ExceptDistinct => Some(false),
    }
}

/// An operator with ALL or DISTINCT, where it has none and the settings say one.
pub(crate) fn with_mode(op: ast::SetOperator, settings: &crate::engine::Settings) -> ast::SetOperator {
    use ast::SetOperator::*;
    let (setting, default, all, distinct) = match op {
        Union => ("union_default_mode", "", UnionAll, UnionDistinct),
        Except => ("except_default_mode", "ALL", ExceptAll, ExceptDistinct),
        Intersect => ("intersect_default_mode", "ALL", IntersectAll, IntersectDistinct),
        _ => return op,
    };
    match settings.get(setting).unwrap_or(default) {
        mode if mode.eq_ignore_ascii_case("ALL") => all,
        mode if mode.eq_ignore_ascii_case("DISTINCT") => distinct,
        _ => op,
    }
}
