//! Calls inside of a lambda or a branch that are computed ahead of it, once for each row.

use super::draws::take_out_draws;
use super::eval::{eval_in, hold};
use super::short::Place;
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

/// The body of a lambda with further columns for the largest random parts that read none of its parameters, and all its
/// columns. As in ClickHouse the elements of a row have one value of these, and a condition in such a part still guards its branches.
pub(super) fn drawn(body: &Expr, place: &Place<'_>) -> Result<(Expr, Vec<Column>)> {
    let mut made = Vec::new();
    let rest = without_draws(body, 1, place, &mut made);
    Ok((rest, place.columns.iter().cloned().map(Ok).chain(made).collect::<Result<Vec<Column>>>()?))
}

/// `lambdas`: how many are around the expression, up to the one that stands at `place`.
fn without_draws(e: &Expr, lambdas: usize, place: &Place<'_>, made: &mut Vec<Result<Column>>) -> Expr {
    let is_lambda = matches!(e.kind, ExprKind::Lambda { .. });
    if is_lambda || !e.has_random() || e.reads_parameters_at(0..lambdas) {
        let lambdas = lambdas + usize::from(is_lambda);
        return e.with_children(&mut |_, own| without_draws(own, lambdas, place, made));
    }
    let column = Expr::column(place.columns.len() + made.len(), e.ty.clone());
    made.push(ahead(e, lambdas, place));
    column
}

/// The values of what stands within so many lambdas at `place`, and reads none of their parameters.
fn ahead(e: &Expr, lambdas: usize, place: &Place<'_>) -> Result<Column> {
    // Parameters further out are found by their distance.
    let mut parameters = place.parameters.to_vec();
    parameters.resize(place.parameters.len() + lambdas, Vec::new());
    let values = eval_in(e, place.columns, &parameters, place.rows, place.context)?;
    hold(&values).map(|()| values)
}

/// The body of a lambda over the elements at `place`, where equal random calls are one call.
pub(super) fn with_one_draw(body: &Expr, place: &Place<'_>) -> Result<Column> {
    let (mut body, mut columns) = (body.clone(), place.columns.to_vec());
    loop {
        let mut places = columns.len()..;
        let draws = take_out_draws(&mut [&mut body], 1, &[], &mut || places.next().unwrap_or_default());
        if draws.is_empty() {
            return eval_in(&body, &columns, place.parameters, place.rows, place.context);
        }
        for draw in draws {
            columns.push(ahead(&draw.call, draw.lambdas, &Place { columns: &columns, ..*place })?);
        }
    }
}
