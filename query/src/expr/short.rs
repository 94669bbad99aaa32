//! Short circuit: `if`, `multiIf`, `and` and `or` evaluate an argument only for the rows that need it, so that
//! `if(x = 0, 0, intDiv(1, x))` does not divide by zero (ClickHouse's `short_circuit_function_evaluation = 'enable'`).

use super::eval::{eval_in, internal};
use super::failures::{self, CATCHING};
use super::hoist::hoisted;
use super::metered::array_of;
use super::{Expr, ExprKind, repeat};
use crate::func::{Column, EvalContext, Family};
use arrow::array::{Array, ArrayRef, BooleanArray, UInt32Array};
use arrow::buffer::BooleanBuffer;
use olly_types::{Error, Result, Type, Value};

/// Functions whose first arguments decide which of the others count.
const CHOOSING: [&str; 4] = ["if", "multiIf", "and", "or"];

/// Whether some value may make it an error, or it is dear.
pub(crate) fn may_fail(expr: &Expr) -> bool {
    let mut fails = false;
    expr.visit(&mut |e| fails |= fails_itself(e));
    fails
}

/// The same of a call, whatever its arguments are made of.
pub(crate) fn fails_itself(e: &Expr) -> bool {
    let ExprKind::Call { function, args } = &e.kind else { return false };
    let decimals = args.iter().any(|a| a.ty.base().is_decimal());
    // Sums of arrays of different lengths are errors.
    let arrays = function.family == Family::Arithmetic && matches!(e.ty, Type::Array(_));
    decimals || arrays || !function.never_fails
}

/// Whether a function of the rows' order sees those too that do not take its branch. As in ClickHouse it does unless it, or one of its
/// arguments, must be kept from them.
fn sees_all_rows(e: &Expr) -> bool {
    const HARMLESS: [&str; 4] =
        ["neighbor", "rowNumberInBlock", "runningDifference", "runningDifferenceStartingWithFirstValue"];
    (HARMLESS.iter().any(|name| e.call(name).is_some()) || !fails_itself(e)) && e.children().iter().all(sees_all_rows)
}

/// How many of an expression's first arguments are evaluated for all rows for which it is.
pub(crate) fn certain_arguments(e: &Expr) -> usize {
    match &e.kind {
        ExprKind::Call { function, .. } if CHOOSING.contains(&function.name) => 1,
        ExprKind::Call { function, .. } if CATCHING.contains(&function.name) => 0,
        ExprKind::Lambda { .. } => 0,
        _ => usize::MAX,
    }
}

/// Where an evaluation stands: its input and the parameters of the lambdas around it.
pub(super) struct Place<'a> {
    pub columns: &'a [Column],
    pub parameters: &'a [Vec<Column>],
    pub rows: usize,
    pub context: &'a EvalContext,
}

/// The arguments of a call that decides which of them count; nothing where all may be evaluated at once.
pub(super) fn arguments(name: &str, args: &[Expr], place: &Place<'_>) -> Result<Option<Vec<Column>>> {
    if !CHOOSING.contains(&name) || !args.iter().skip(1).any(may_fail) {
        return failures::arguments(name, args, place);
    }
    let logical = matches!(name, "and" | "or");
    let mut open = BooleanBuffer::new_set(place.rows);
    let mut out = Vec::with_capacity(args.len());
    let last = args.len() - 1;
    for (i, arg) in args.iter().enumerate() {
        let condition = logical || (i % 2 == 0 && i != last);
        if condition {
            let value = at(arg, &open, place)?;
            let truth = truth(&value, arg, place.rows)?;
            let mut decided = if name == "and" { !truth.values() } else { truth.values().clone() };
            if let Some(nulls) = truth.nulls() {
                decided = &decided & nulls.inner();
            }
            if !logical {
                // The value behind a condition counts where the condition holds and none before did.
                let chosen = &open & &decided;
                out.push(value);
                if let Some(then) = args.get(i + 1) {
                    out.push(at(then, &chosen, place)?);
                }
            } else {
                out.push(value);
            }
            open = &open & &!&decided;
        } else if i == last {
            out.push(at(arg, &open, place)?);
        }
    }
    Ok(Some(out))
}

fn truth(value: &Column, arg: &Expr, rows: usize) -> Result<BooleanArray> {
    let array = match value {
        Column::Array(a) => a.clone(),
        Column::Const(a) => repeat(a, rows)?,
        Column::Lambda(_) => {
            return Err(Error::new(olly_types::Code::IllegalTypeOfArgument, "a lambda is no condition"));
        }
    };
    let array = match &arg.ty {
        olly_types::Type::LowCardinality(t) => crate::expr::metered::cast(&array, &t.carrier()).map_err(internal)?,
        _ => array,
    };
    if *arg.ty.base() == olly_types::Type::Nothing {
        return Ok(BooleanArray::new_null(rows));
    }
    crate::func::truth(&array)
}

/// The argument's values at the rows that count; anything elsewhere.
fn at(arg: &Expr, wanted: &BooleanBuffer, place: &Place<'_>) -> Result<Column> {
    let count = wanted.count_set_bits();
    if count == place.rows || !may_fail(arg) {
        return eval_in(arg, place.columns, place.parameters, place.rows, place.context);
    }
    // Among the rows that a condition chose a row has other neighbours.
    if arg.depends_on_order()
        && let Some((rest, columns)) =
            hoisted(arg, |e, _| e.is_of_order() && sees_all_rows(e), place.columns, place.rows, place.context)?
    {
        let place = Place { columns: &columns, parameters: place.parameters, rows: place.rows, context: place.context };
        return at(&rest, wanted, &place);
    }
    if count == 0 {
        return Ok(Column::Const(array_of(&[Value::default_of(&arg.ty)], &arg.ty)?));
    }
    let mask = BooleanArray::new(wanted.clone(), None);
    let narrow = |column: &Column| -> Result<Column> {
        Ok(match column {
            // What the lambda around does not read has no rows.
            Column::Array(a) if !a.is_empty() => Column::Array(arrow::compute::filter(a, &mask).map_err(internal)?),
            other => other.clone(),
        })
    };
    let used = arg.columns();
    let columns: Vec<Column> = place
        .columns
        .iter()
        .enumerate()
        .map(|(i, c)| if used.contains(&i) { narrow(c) } else { Ok(c.clone()) })
        .collect::<Result<_>>()?;
    let parameters: Vec<Vec<Column>> =
        place.parameters.iter().map(|p| p.iter().map(narrow).collect()).collect::<Result<_>>()?;
    let part: ArrayRef = match eval_in(arg, &columns, &parameters, count, place.context)? {
        Column::Array(a) => a,
        constant => return Ok(constant),
    };
    let mut indices = vec![0u32; wanted.len()];
    wanted.set_indices().zip(0u32..).for_each(|(row, own)| indices[row] = own);
    let indices = UInt32Array::from(indices);
    Ok(Column::Array(super::metered::take(&part, &indices).map_err(internal)?))
}
