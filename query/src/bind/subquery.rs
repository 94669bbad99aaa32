//! Subqueries of expressions: scalar ones and EXISTS.

use super::{Binder, Scope};
use crate::expr::Expr;
use crate::plan::{Bound, Col, Plan};
use crate::sql::ast;
use olly_types::{Code, Error, Result, Type, Value};
use std::rc::Rc;

impl Binder<'_> {
    /// Binds a subquery of an expression.
    ///
    /// # Errors
    /// 48 where it names a column of the query around it.
    pub(super) fn subquery<'q>(&self, q: &ast::Query, s: &mut Scope<'q>) -> Result<Bound> {
        let bound = self.query(q, &subquery_outer(s));
        match &bound {
            Err(e) if e.code == Code::UnknownIdentifier => {
                let names = self.unknown.take();
                let parts: Vec<&str> = names.iter().map(String::as_str).collect();
                let prefixes = (1..=parts.len()).rev().filter_map(|n| parts.get(..n));
                for known in prefixes {
                    if matches!(self.try_identifier(known, s), Ok(Some(_))) {
                        let text = format!("a correlated subquery ({} is of the query around it)", names.join("."));
                        return Err(Error::unsupported(text));
                    }
                }
                *self.unknown.borrow_mut() = names;
            }
            _ => {}
        }
        bound
    }

    pub(super) fn scalar_subquery<'q>(&self, q: &ast::Query, s: &mut Scope<'q>) -> Result<Expr> {
        let subquery = self.correlated(q, s)?;
        if !subquery.around.is_empty() {
            return self.value_attached(subquery, s);
        }
        let bound = subquery.bound;
        let columns = bound.columns.clone();
        let block = self.run(bound, 2)?;
        if block.rows > 1 {
            return Err(Error::new(Code::ScalarSubqueryTooManyRows, "Scalar subquery returned more than one row"));
        }
        let mut values = Vec::with_capacity(columns.len());
        let mut types = Vec::with_capacity(columns.len());
        let several = columns.len() > 1;
        if several && block.rows == 0 {
            let ty = Type::nullable(Type::tuple(block.columns.iter().map(|(_, t, _)| t.clone())));
            return Ok(Expr::literal(Value::Null, ty));
        }
        for (_, column, array) in &block.columns {
            // A single value becomes Nullable; several are a tuple of what they are.
            let ty = if !several && column.can_be_nullable() { Type::nullable(column.clone()) } else { column.clone() };
            if block.rows == 0 {
                if !ty.is_nullable() {
                    let text = format!("Scalar subquery returned empty result of type {ty} which cannot be Nullable");
                    return Err(Error::new(Code::ScalarSubqueryTooManyRows, text));
                }
                values.push(Value::Null);
                types.push(ty);
            } else {
                values.push(olly_types::value::value_at(array, 0, &ty)?);
                types.push(ty);
            }
        }
        match (values.len(), values.pop(), types.pop()) {
            (1, Some(v), Some(t)) => Ok(Expr::literal(v, t)),
            (_, Some(v), Some(t)) => {
                values.push(v);
                types.push(t);
                let mut seen = std::collections::HashSet::new();
                let name = |(i, c): (usize, &crate::plan::Output)| {
                    let name = if seen.contains(&c.name) { format!("{}_{i}", c.name) } else { c.name.clone() };
                    seen.insert(name.clone());
                    Some(name.into())
                };
                let elements = columns.iter().enumerate().map(name).zip(types).collect();
                Ok(Expr::literal(Value::Tuple(values.into()), Type::Tuple(elements)))
            }
            _ => Err(Error::new(Code::LogicalError, "scalar subquery without columns")),
        }
    }

    pub(super) fn exists<'q>(&self, q: &ast::Query, s: &mut Scope<'q>) -> Result<Expr> {
        let subquery = self.correlated(q, s)?;
        if !subquery.around.is_empty() {
            return self.exists_attached(subquery, s);
        }
        // What its list would give is not computed.
        let one = Col { id: self.fresh(), ty: Type::UInt8 };
        let columns = super::changed::outputs([&one].into_iter());
        let exprs = vec![(one, Expr::literal(Value::UInt(1), Type::UInt8))];
        let plan = Plan::Project { input: subquery.bound.plan.into(), exprs };
        let found = self.run(Bound { plan, columns, totals: None }, 1)?.rows > 0;
        s.exists.push((q, found));
        Ok(Expr::literal(Value::UInt(u64::from(found)), Type::UInt8))
    }
}

/// What a subquery inside of an expression sees.
pub(crate) fn subquery_outer<'q>(s: &Scope<'q>) -> Rc<super::Outer<'q>> {
    if s.aliases.is_empty() {
        return Rc::clone(&s.outer);
    }
    let mut outer = s.outer.behind(s.outer.later.clone());
    outer.aliases.extend(s.aliases.iter().map(|(name, e)| (name.clone(), *e)));
    Rc::new(outer)
}
