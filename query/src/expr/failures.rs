//! What becomes of the error of a TTL: who writes rows is told which TTL has failed, and who reads them does not meet it.

use super::Expr;
use super::eval::{eval_in, joined};
use super::metered::array_of;
use super::short::Place;
use crate::func::{Column, EvalContext};
use arrow::array::{Array, ArrayRef};
use olly_types::error::tried;
use olly_types::text::without_advice;
use olly_types::{Error, Result, Value};

/// Functions that take care of the errors of their first argument: no part of it may be computed elsewhere.
pub(super) const CATCHING: [&str; 2] = ["__computed", "__orFalse"];

/// An error as that of a TTL, of which the statement has no word. It does not advise `toUInt16OrZero`: zero days delete a row at once.
pub(crate) fn of_ttl(e: Error, text: &str) -> Error {
    if e.is_cut_short() {
        return e;
    }
    Error { message: format!("{} (TTL {})", without_advice(&e.message), crate::sql::without_secrets(text)), ..e }
}

/// The arguments of a call of one of [`CATCHING`]; nothing for another.
pub(super) fn arguments(name: &str, args: &[Expr], place: &Place<'_>) -> Result<Option<Vec<Column>>> {
    let value = |e: &Expr| eval_in(e, place.columns, place.parameters, place.rows, place.context);
    Ok(match (name, args) {
        ("__computed", [term, text]) => {
            let named = String::from_utf8_lossy(text.as_literal().and_then(Value::as_bytes).unwrap_or_default());
            Some(vec![value(term).map_err(|e| of_ttl(e, &named))?, value(text)?])
        }
        ("__orFalse", [condition]) => {
            // Or a reader could make it fail by a setting, and see what has expired.
            let context = EvalContext { time_zone: place.context.time_zone.clone(), ..place.context.as_of_server()? };
            Some(vec![Column::Array(or_false(condition, &Place { context: &context, ..*place })?)])
        }
        _ => None,
    })
}

/// A condition that does not hold in the rows for which it fails. An error names no row, so they are found by halves.
fn or_false(condition: &Expr, place: &Place<'_>) -> Result<ArrayRef> {
    place.context.check()?;
    if let Some(value) = tried(eval_in(condition, place.columns, place.parameters, place.rows, place.context))? {
        return value.into_array(place.rows);
    }
    if place.rows <= 1 {
        return array_of(&vec![Value::default_of(&condition.ty); place.rows], &condition.ty);
    }
    let part = |from: usize, rows: usize| {
        let cut = |column: &Column| match column {
            Column::Array(a) if a.len() == place.rows => Column::Array(a.slice(from, rows)),
            other => other.clone(),
        };
        let columns: Vec<Column> = place.columns.iter().map(cut).collect();
        let parameters: Vec<Vec<Column>> = place.parameters.iter().map(|p| p.iter().map(cut).collect()).collect();
        or_false(condition, &Place { columns: &columns, parameters: &parameters, rows, context: place.context })
    };
    let half = place.rows / 2;
    joined(&[part(0, half)?, part(half, place.rows - half)?])
}
