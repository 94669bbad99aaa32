//! `* REPLACE (a + 1 AS a)`: behind it in the list, and in the clauses from PREWHERE to LIMIT BY, `a` means `a + 1`.
//!
//! It is no alias. As in ClickHouse the name keeps its meaning in FROM and QUALIFY, in lambdas, in what an alias that is named stands
//! for, and in the replacements themselves.

use super::star::{excepted, transformers};
use super::{Binder, Scope};
use crate::sql::ast::{self, Transformer};
use olly_types::Result;

/// Names of columns, each with its expression.
pub(super) type Replacements<'q> = Vec<(&'q str, &'q ast::Expr)>;

impl Binder<'_> {
    /// What an item of the list replaces, of the columns that it has.
    pub(super) fn replacements<'q>(&self, item: &'q ast::Expr, s: &mut Scope<'q>) -> Result<Replacements<'q>> {
        let mut out = Vec::new();
        for (at, transformer) in transformers(item).iter().enumerate() {
            let items = match transformer {
                Transformer::Replace { items, .. } => items,
                Transformer::Except { .. } | Transformer::ExceptRegex { .. } => continue,
                // What a function has made is no column.
                Transformer::ApplyFunction { .. } | Transformer::ApplyLambda(..) => break,
            };
            let columns = self.matches(item, s)?.unwrap_or_default();
            let own: Vec<_> =
                items.iter().filter(|(_, name)| columns.iter().any(|(own, _)| *own == name.value)).collect();
            let before = transformers(item).split_at(at).0;
            let gone = excepted(before, own.iter().map(|(_, name)| name.value.as_str()), self.env)?;
            let left = own.into_iter().zip(gone).filter(|(_, gone)| gone.is_none());
            out.extend(left.map(|((e, name), _)| (name.value.as_str(), e)));
        }
        Ok(out)
    }
}

impl<'q> Scope<'q> {
    /// What stands in the place of a name here.
    pub(super) fn replacement(&self, names: &[&str]) -> Option<&'q ast::Expr> {
        let holds = !self.replaced.is_empty() && self.lambdas.is_empty() && self.lets.is_empty();
        holds.then(|| self.replaced.get(names.join(".").as_str()).copied())?
    }

    /// Binds something in which names mean their columns.
    pub(super) fn unreplaced<T>(&mut self, bind: impl FnOnce(&mut Self) -> T) -> T {
        let replaced = std::mem::take(&mut self.replaced);
        let bound = bind(self);
        self.replaced = replaced;
        bound
    }
}
