//! `max_block_size` in the SETTINGS of a subquery or a view. Operators cut their batches by the statement's, which only functions of
//! blocks (`blockSize`, `runningDifference`, the limit of `sleepEachRow`) can tell: these are marked with the size that they would see.
//!
//! Invariant: a mark changes no value, and a statement with one size has none.

use super::{Binder, Scope};
use crate::expr::{Expr, ExprKind};
use crate::func::internal::IN_BLOCKS;
use crate::sql::ast;
use olly_types::{Type, Value};

impl Binder<'_> {
    /// Binds FROM's first table, and keeps the size of its blocks: a query that it stands for may have another one than that in force.
    /// A join makes new blocks, and the subqueries of a table function give it arguments, not rows.
    pub(super) fn with_block_size<'q, T>(
        &self,
        from: &ast::From,
        s: &mut Scope<'q>,
        bind: impl FnOnce(&mut Scope<'q>) -> T,
    ) -> T {
        self.given_block.set(None);
        let bound = bind(s);
        let passes = from.rest.is_empty() && !matches!(from.first.kind, ast::TableExprKind::Function(_));
        s.read_block = self.given_block.take().filter(|_| passes);
        bound
    }

    /// Rows of the blocks that a SELECT gives to the query around it. Sorts, windows and aggregations make new ones.
    pub(super) fn block_given_by(&self, sel: &ast::Select, s: &Scope<'_>) -> usize {
        let are_new = sel.order_by.is_some() || s.has_groups || !s.aggs.is_empty() || !s.windows.is_empty();
        s.read_block.filter(|_| !are_new).unwrap_or_else(|| self.settings().batch_rows())
    }

    /// A call, with a mark if it needs one.
    pub(super) fn in_blocks(&self, call: Expr, s: &Scope<'_>) -> Expr {
        let ExprKind::Call { function, args } = &call.kind else { return call };
        if !(function.depends_on_block)(args.len()) && !function.limited_by_block {
            return call;
        }
        let marked = |rows: usize| {
            if rows == self.env.settings.batch_rows() {
                return call.clone();
            }
            let args = vec![call.clone(), Expr::literal(Value::UInt(rows as u64), Type::UInt64)];
            Expr { kind: ExprKind::Call { function: &IN_BLOCKS, args }, ty: call.ty.clone() }
        };
        let own = self.settings().batch_rows();
        let of_rows = marked(s.read_block.unwrap_or(own));
        // Behind GROUP BY it sees the groups, unless it is a key or a part of one.
        let text = of_rows.key();
        match s.grouped.as_ref().filter(|groups| !s.in_aggregate && !groups.all) {
            Some(groups) if !groups.keys.iter().any(|(key, _)| key.contains(&text)) => marked(own),
            _ => of_rows,
        }
    }
}

/// The size with which a part of the expression is marked.
pub(crate) fn marked_in(e: &Expr) -> Option<usize> {
    match e.call(IN_BLOCKS.name) {
        Some([_, rows]) => usize::try_from(rows.as_literal()?.as_i128()?).ok(),
        _ => e.children().iter().find_map(marked_in),
    }
}
