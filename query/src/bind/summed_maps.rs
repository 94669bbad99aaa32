//! The values of a Nested table `…Map` of a SummingMergeTree, summed by key.
//!
//! Invariant: a key whose Nullable values are all NULL keeps NULL, where `sumMap` has 0. So those that are not NULL are counted beside.

use super::{Binder, Scope, Source, SourceColumn, Target, element};
use crate::expr::Expr;
use crate::plan::{AggCall, Col};
use crate::sql::expression_of;
use olly_types::{Result, Type};
use std::rc::Rc;

fn has_nulls(part: &Col) -> bool {
    matches!(&part.ty, Type::Array(item) if item.is_nullable())
}

impl Binder<'_> {
    /// The aggregate of the columns of such a table, the key first.
    pub(super) fn sums_by_key(&self, parts: &[Col]) -> Result<AggCall> {
        let mut args: Vec<Expr> = parts.iter().map(Col::expr).collect();
        for part in parts.iter().filter(|part| has_nulls(part)) {
            args.push(self.over_column("arrayMap(x -> toUInt64(isNotNull(x)), c)", part)?);
        }
        self.simple_aggregate("sumMapWithOverflow", args)
    }

    /// What one of these columns has of the result of that aggregate.
    pub(super) fn summed_part(&self, parts: &[Col], place: usize, sums: &Col) -> Result<Expr> {
        let own = place + 1;
        if !parts.get(place).is_some_and(has_nulls) {
            return element(&sums.expr(), own, &self.env.context);
        }
        let counts = parts.len() + parts.iter().take(own).filter(|part| has_nulls(part)).count();
        let text = format!("arrayMap((x, n) -> if(n = 0, NULL, x), tupleElement(c, {own}), tupleElement(c, {counts}))");
        self.over_column(&text, sums)
    }

    /// An expression in which `c` is this column.
    fn over_column(&self, text: &str, col: &Col) -> Result<Expr> {
        let parsed = expression_of(text)?;
        self.as_of_table(|| {
            let target = Target::Column(col.id);
            let column = SourceColumn { name: "c".into(), ty: col.ty.clone(), target, asterisk: true };
            let mut scope = Scope::new(Rc::default());
            scope.sources.push(Source::new(None, None, vec![column]));
            self.expr(&parsed, &mut scope)
        })
    }
}
