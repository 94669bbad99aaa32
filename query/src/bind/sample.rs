//! SAMPLE: the rows whose sampling key is in a part of its type's range, so that equal samples have the same rows.

use super::virtuals::SAMPLE_FACTOR;
use super::{Binder, Scope, Source, Target, call_named};
use crate::bind::Clause;
use crate::expr::Expr;
use crate::plan::Plan;
use crate::sql::ast;
use olly_types::schema::TableSchema;
use olly_types::{Code, Error, Result, Type, Value};
use std::rc::Rc;
use std::sync::Arc;

/// A fraction in lowest terms.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Ratio {
    over: u128,
    under: u128,
}

impl Ratio {
    fn new(over: u128, under: u128) -> Ratio {
        let (mut a, mut b) = (over, under);
        while b > 0 {
            (a, b) = (b, a % b);
        }
        Ratio { over: over / a.max(1), under: under / a.max(1) }
    }

    fn written(ratio: &ast::SampleRatio) -> Option<Ratio> {
        ratio.fraction().map(|(over, under)| Ratio::new(over, under))
    }

    /// More than all is a number of rows: their part of so many.
    fn relative(self, rows: u64) -> Ratio {
        let (wanted, rows) = (self.over / self.under, u128::from(rows));
        match self.over > self.under {
            true if wanted < rows => Ratio::new(wanted, rows),
            true => Ratio::new(1, 1),
            false => self,
        }
    }

    fn plus(self, other: Ratio) -> Option<Ratio> {
        let over = self.over.checked_mul(other.under)?.checked_add(other.over.checked_mul(self.under)?)?;
        Some(Ratio::new(over, self.under.checked_mul(other.under)?))
    }

    /// This part of a number.
    fn of(self, all: u128) -> Option<u128> {
        Some(all.checked_mul(self.over)? / self.under)
    }
}

/// Whether a table function hands FINAL and SAMPLE on to tables.
pub(super) fn reads_tables(f: &ast::FunctionCall) -> bool {
    matches!(f.name.as_str(), "merge" | "remote" | "cluster" | "clusterAllReplicas")
}

/// Whether a table function is a view, of which ClickHouse takes FINAL and SAMPLE, and does nothing.
pub(super) fn is_view(f: &ast::FunctionCall) -> bool {
    ["view", "viewIfPermitted"].iter().any(|name| f.name.eq_ignore_ascii_case(name))
}

impl Binder<'_> {
    /// The table whose sampling key holds: a view reads all rows, and a Merge table has sampled each of its own.
    fn sampled_table(&self, source: &Source) -> Result<Option<Arc<TableSchema>>> {
        let (database, name) = source.name.clone().unwrap_or_default();
        let mut table = self.table_to_read(&database, &name);
        while let Some(own) = table.as_ref().filter(|t| t.view.is_some()) {
            // A function has been given the SAMPLE.
            let Some(target) = own.target().filter(|_| !own.engine.is_function()) else { return Ok(None) };
            table = self.table_to_read(&target.database, &target.name);
        }
        match table {
            Some(t) if !t.sampling_key_text.is_empty() => Ok(Some(t)),
            _ => {
                let text = format!("Storage {database}.{name} doesn't support sampling.");
                Err(Error::new(Code::SamplingNotSupported, text))
            }
        }
    }

    /// The sample of what a table function gives. Those that read tables have sampled each of them.
    pub(super) fn sampled_call(&self, f: &ast::FunctionCall, plan: Plan, source: Source) -> Result<(Plan, Source)> {
        if reads_tables(f) || is_view(f) { Ok((plan, source)) } else { self.sampled(plan, source) }
    }

    /// The rows of a table's sample, if one is asked for.
    pub(super) fn sampled(&self, plan: Plan, mut source: Source) -> Result<(Plan, Source)> {
        let Some(sample) = self.sample.borrow().clone() else { return Ok((plan, source)) };
        let Some(table) = self.sampled_table(&source)? else { return Ok((plan, source)) };
        let rows = || self.env.shared.snapshots.totals(self.env.session.tenant.tenant, table.id).map_or(0, |t| t.0);
        let precise = || Error::unsupported("SAMPLE of so many digits");
        let part = Ratio::written(&sample.ratio).ok_or_else(precise)?.relative(rows());
        let from = match &sample.offset {
            Some(offset) => Ratio::written(offset).ok_or_else(precise)?.relative(rows()),
            None => Ratio::new(0, 1),
        };
        if part.over == 0 || part.over == part.under {
            if from.over > 0 {
                return Err(Error::new(Code::ArgumentOutOfBound, "Sampling offset is incorrect because no sampling"));
            }
            return Ok((plan, source));
        }
        let key = crate::sql::expression_of(&table.sampling_key_text)?;
        if let Some(factor) = source.columns.iter_mut().find(|c| *c.name == *SAMPLE_FACTOR) {
            // The part is rounded to a float first, as in ClickHouse.
            factor.target = Target::Alias(format!("1 / ({} / {})", part.over, part.under).into());
        }
        let mut scope = Scope::new(Rc::default());
        scope.sources.push(source);
        scope.forbid = Some(Clause::Sample);
        let key = self.expr(&key, &mut scope)?;
        let all = match key.ty.base() {
            Type::UInt8 => 1u128 << 8,
            Type::UInt16 => 1 << 16,
            Type::UInt32 => 1 << 32,
            Type::UInt64 => 1 << 64,
            ty => {
                let text = format!(
                    "Invalid sampling column type in storage parameters: {ty}. Must be one unsigned integer type"
                );
                return Err(Error::new(Code::IllegalTypeOfColumnForFilter, text));
            }
        };
        let low = from.of(all).ok_or_else(precise)?;
        let high = from.plus(part).and_then(|end| end.of(all)).ok_or_else(precise)?;
        let bound = |name: &str, n: u128| {
            let n = Expr::literal(Value::UInt(u64::try_from(n).unwrap_or(u64::MAX)), key.ty.base().clone());
            call_named(name, vec![key.clone(), n], &self.env.context)
        };
        let mut conditions = Vec::new();
        if low > 0 {
            conditions.push(bound("greaterOrEquals", low)?);
        }
        if low >= all {
            conditions = vec![Expr::literal(Value::UInt(0), Type::UInt8)];
        } else if high < all {
            conditions.push(bound("less", high)?);
        }
        let source = scope.sources.pop().ok_or_else(|| Error::new(Code::LogicalError, "a sample without its table"))?;
        let plan = conditions.into_iter().try_fold(plan, |plan, c| super::select::filter(plan, c, "SAMPLE"))?;
        Ok((plan, source))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ratios_are_exact() {
        let of_text = |text: &str| Ratio::written(&ast::SampleRatio { numerator: text.into(), denominator: None });
        assert_eq!(of_text("0.10"), Some(Ratio { over: 1, under: 10 }));
        assert_eq!(of_text("1e-3"), Some(Ratio { over: 1, under: 1000 }));
        assert_eq!(of_text("5000").map(|r| r.relative(1000)), Some(Ratio { over: 1, under: 1 }));
        assert_eq!(Ratio::new(95, 100).plus(Ratio::new(1, 10)), Some(Ratio { over: 21, under: 20 }));
        assert_eq!(Ratio::new(1, 10).of(1 << 32), Some(429_496_729));
    }
}
