//! LIMIT, OFFSET and LIMIT BY: how many rows, and of what.

use super::{Binder, Scope};
use crate::bind::position::item_at;
use crate::bind::star::Item;
use crate::expr::Expr;
use crate::plan::cut::{Count, Cut};
use crate::sql::ast;
use olly_types::{Code, Error, Result, Value};

impl Binder<'_> {
    /// The keys of LIMIT BY.
    pub(super) fn limit_by<'q>(
        &self,
        sel: &'q ast::Select,
        items: &[Item],
        s: &mut Scope<'q>,
    ) -> Result<Option<Vec<Expr>>> {
        let Some(l) = &sel.limit_by else { return Ok(None) };
        let mut keys = Vec::new();
        match &l.by {
            None => {
                let aggregated = s.aggregated();
                let is_plain = |item: &&Item| !item.expr.columns().iter().any(|c| aggregated.contains(c));
                keys.extend(items.iter().filter(is_plain).map(|item| item.expr.clone()));
                if keys.is_empty() {
                    let text = "LIMIT BY ALL requires at least one non-aggregate expression in SELECT";
                    return Err(Error::new(Code::SyntaxError, text));
                }
            }
            Some(list) => {
                for e in list {
                    match self.position(e)? {
                        Some(n) => keys.push(self.counted_copy(&item_at(items, n)?.expr)?),
                        None => self.argument(e, s, &mut keys)?,
                    }
                }
            }
        }
        Ok(Some(keys))
    }

    /// The rows that LIMIT BY leaves of each key.
    pub(super) fn cut_by(&self, l: &ast::LimitBy, s: &mut Scope<'_>) -> Result<Cut> {
        let cut = self.cut(l.offset.as_ref(), Some(&l.limit), s)?;
        if matches!(cut.skip, Count::Share(_)) || matches!(cut.fetch, Some(Count::Share(_))) {
            return Err(Error::unsupported("a fractional LIMIT or OFFSET with BY"));
        }
        Ok(cut)
    }

    /// # Errors
    /// 440 for what is no number of rows, 48 for a fraction beside a number from the end, as in ClickHouse.
    pub(super) fn cut(&self, offset: Option<&ast::Expr>, limit: Option<&ast::Expr>, s: &mut Scope<'_>) -> Result<Cut> {
        let fetch = limit.map(|e| self.row_count(e, "LIMIT", s)).transpose()?;
        let skip = offset.map(|e| self.row_count(e, "OFFSET", s)).transpose()?.unwrap_or(Count::First(0));
        match (skip, fetch) {
            (Count::Last(_), Some(Count::Share(_))) => {
                Err(Error::unsupported("a fractional LIMIT with a negative OFFSET"))
            }
            (Count::Share(_), Some(Count::Last(_))) => {
                Err(Error::unsupported("a negative LIMIT with a fractional OFFSET"))
            }
            _ => Ok(Cut { skip, fetch }),
        }
    }

    /// A constant number of rows.
    fn row_count(&self, e: &ast::Expr, clause: &str, s: &mut Scope<'_>) -> Result<Count> {
        let wrong = || {
            let text = format!("The value of {clause} must be a constant number, got {}", crate::sql::column_name(e));
            Error::new(Code::InvalidLimitExpression, text)
        };
        let bound = self.expr(e, s).map_err(|e| if e.code == Code::UnknownIdentifier { wrong() } else { e })?;
        let rows = |n: u64| usize::try_from(n).unwrap_or(usize::MAX);
        // Stored views may count by the number that a time or an Enum is carried as.
        match bound.as_literal().filter(|_| bound.ty.base().is_number() || s.is_stored) {
            Some(Value::UInt(n)) => Ok(Count::First(rows(*n))),
            Some(Value::Int(n)) if *n >= 0 => Ok(Count::First(rows(n.unsigned_abs()))),
            Some(Value::Int(n)) => Ok(Count::Last(rows(n.unsigned_abs()))),
            Some(Value::Float(f)) if f.fract() == 0.0 && f.abs() < 1.8e19 => match *f < 0.0 {
                true => Ok(Count::Last(rows(-f as u64))),
                false => Ok(Count::First(rows(*f as u64))),
            },
            Some(Value::Float(f)) if *f > 0.0 && *f < 1.0 => Ok(Count::Share(*f)),
            _ => Err(wrong()),
        }
    }
}
