//! `LIMIT [n] AFTER … [ALL] UNTIL …`. Its conditions are asked of the rows that reach it: behind DISTINCT, ORDER BY, LIMIT BY and WITH FILL.

use super::{Binder, Scope};
use crate::bind::case::flag;
use crate::expr::{Expr, ExprKind};
use crate::plan::cut::{Count, Cut, Ends};
use crate::plan::{Col, ColId, Plan};
use crate::sql::ast;
use olly_types::{Code, Error, Result, Type};
use std::collections::HashMap;

impl Binder<'_> {
    /// Whether a row opens a range, and whether it closes one; both are UInt8.
    pub(super) fn limit_range(&self, sel: &ast::Select, s: &mut Scope<'_>) -> Result<Option<[Expr; 2]>> {
        let Some(range) = &sel.range else { return Ok(None) };
        if sel.offset.is_some() || sel.with_ties {
            return Err(Error::unsupported("OFFSET or WITH TIES beside LIMIT AFTER or UNTIL"));
        }
        let opens = range.after.as_ref().map_or_else(|| Ok(flag(true)), |e| self.end_of_range(e, "AFTER", s))?;
        let closes = range.until.as_ref().map_or_else(|| Ok(flag(false)), |e| self.end_of_range(e, "UNTIL", s))?;
        Ok(Some([opens, closes]))
    }

    fn end_of_range(&self, e: &ast::Expr, word: &str, s: &mut Scope<'_>) -> Result<Expr> {
        let condition = self.expr(e, s)?;
        let read = condition.columns();
        if s.pending.iter().any(|(id, ..)| read.contains(id)) {
            return Err(Error::new(Code::UnexpectedExpression, format!("arrayJoin is not allowed in LIMIT {word}")));
        }
        if *condition.ty.base() == Type::Nothing {
            return Ok(flag(false));
        }
        if !condition.ty.base().is_number() {
            let text = format!("LIMIT {word} expression must be boolean, got {}", condition.ty);
            return Err(Error::new(Code::IllegalTypeOfColumnForFilter, text));
        }
        let mut is = self.simple_call("notEquals", vec![condition, flag(false)])?;
        if is.ty != Type::UInt8 {
            is = self.simple_call("ifNull", vec![is, flag(false)])?;
        }
        crate::bind::cast(is, &Type::UInt8, &self.env.context)
    }

    /// A condition over the columns of `exprs`, which gets those that it lacks. `known`: these columns by [`Expr::key`].
    pub(super) fn over_list(&self, e: &Expr, known: &mut HashMap<String, ColId>, exprs: &mut Vec<(Col, Expr)>) -> Expr {
        e.rewrite_varying(&mut |x| {
            let key = x.key();
            if matches!(x.kind, ExprKind::Column(_)) && !known.contains_key(&key) {
                let id = self.fresh();
                known.insert(key.clone(), id);
                exprs.push((Col { id, ty: x.ty.clone() }, x.clone()));
            }
            known.get(&key).map(|id| Expr::column(*id, x.ty.clone()))
        })
    }

    /// The rows with a column for each of the two conditions, and what tells the limit of these.
    pub(super) fn with_ends(
        &self,
        plan: Plan,
        [opens, closes]: [Expr; 2],
        cut: Cut,
        sel: &ast::Select,
    ) -> Result<(Plan, Ends)> {
        if !matches!(cut.fetch, None | Some(Count::First(_))) {
            return Err(Error::unsupported("a fractional or negative LIMIT with AFTER or UNTIL"));
        }
        let all = sel.range.as_ref().is_some_and(|range| range.all);
        let ends = Ends { opens: self.fresh(), closes: self.fresh(), all };
        let column = |id: ColId| Col { id, ty: Type::UInt8 };
        let exprs = vec![(column(ends.opens), opens), (column(ends.closes), closes)];
        Ok((Plan::Extend { input: plan.into(), exprs }, ends))
    }
}
