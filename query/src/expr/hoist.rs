//! Calls inside of a lambda or a branch that are computed ahead of it, once for each row.

use super::eval::{eval_in, hold};
use super::{Expr, ExprKind};
use crate::func::{Column, EvalContext};
use olly_types::Result;

/// The expression with further columns in the places of the calls that read no lambda's parameter and are `wanted`, and all its
/// columns. None where it has no such call. `wanted` is also told whether a call is only asked for an element: `f(a)[i]`.
pub(super) fn hoisted(
    expr: &Expr,
    wanted: fn(&Expr, bool) -> bool,
    columns: &[Column],
    rows: usize,
    context: &EvalContext,
) -> Result<Option<(Expr, Vec<Column>)>> {
    let (mut all, mut failure, mut is_indexed) = (columns.to_vec(), None, false);
    let rest = expr.rewrite(&mut |e| {
        let is_wanted = matches!(e.kind, ExprKind::Call { .. }) && !e.reads_parameters(0) && wanted(e, is_indexed);
        // Behind a call that stays comes its first argument.
        is_indexed = !is_wanted && e.call("arrayElement").is_some();
        if !is_wanted || failure.is_some() {
            return None;
        }
        let place = all.len();
        // The call itself, and no copy: `rowNumberInAllBlocks` knows its place by the address.
        match eval_in(e, columns, &[], rows, context).and_then(|column| hold(&column).map(|()| column)) {
            Ok(column) => all.push(column),
            Err(error) => failure = Some(error),
        }
        Some(Expr::column(place, e.ty.clone()))
    });
    failure.map_or(Ok((all.len() > columns.len()).then_some((rest, all))), Err)
}
