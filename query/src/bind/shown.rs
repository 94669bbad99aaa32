//! The types in the header of a UNION, and of queries that hand its columns on as they are.
//!
//! ClickHouse does not convert a UNION's first query to a common type that it takes for equal, so a header has that query's type.
//! What is computed of such a column goes by the common one.

use super::{Binder, coerce};
use crate::expr::{Expr, ExprKind};
use crate::plan::{Bound, Col, ColId, Output, Plan};
use crate::typing::are_equal;
use olly_types::{Result, Type};

impl Binder<'_> {
    /// The type that a header has for a column.
    pub(super) fn shown_type(&self, column: &Output) -> Type {
        // An outer join or ROLLUP may have made it Nullable since.
        self.shown.borrow().get(&column.id).unwrap_or(&column.ty).nullable_like(&column.ty)
    }

    /// Notes the type that is shown of a column.
    pub(super) fn note_type(&self, column: &Expr, ty: Type) {
        self.shown.borrow_mut().extend(column.as_column().map(|id| (id, ty)));
    }

    /// Notes the type that is shown of the column of a UNION, which is `first` in its first query.
    pub(super) fn note_first(&self, whole: &Output, first: &Output) {
        let ty = self.shown_type(first);
        if ty != whole.ty && are_equal(&ty, &whole.ty) {
            self.note_type(&whole.expr(), ty);
        }
    }

    /// Notes that the column `id` has the values of `e`.
    pub(super) fn note_shown(&self, id: ColId, e: &Expr) {
        let ExprKind::Column(of) = e.kind else { return };
        let mut known = self.shown.borrow_mut();
        let ty = known.get(&of).cloned();
        known.extend(ty.map(|ty| (id, ty)));
    }

    /// A query with the types of its header.
    pub(crate) fn as_shown(&self, bound: Bound) -> Result<Bound> {
        if bound.columns.iter().all(|c| self.shown_type(c) == c.ty) {
            return Ok(bound);
        }
        let (mut columns, mut exprs) = (Vec::new(), Vec::new());
        for c in &bound.columns {
            let (id, ty) = (self.fresh(), self.shown_type(c));
            exprs.push((Col { id, ty: ty.clone() }, coerce(c.expr(), &ty, &self.env.context)?));
            columns.push(Output { id, name: c.name.clone(), ty });
        }
        let totals = bound.totals.map(|totals| self.totals_as(totals, &columns)).transpose()?;
        Ok(Bound { plan: Plan::Project { input: bound.plan.into(), exprs }, columns, totals })
    }
}
