//! Operators between an array and one value: each element beside the value (`[1, 2] * 2`, `a[[1, 2]]`).

use super::call_named;
use crate::expr::{Expr, ExprKind};
use crate::func::EvalContext;
use olly_types::{Code, Error, Result, Type};
use std::sync::Arc;

/// The operators that ClickHouse spreads over an array.
const SPREAD: &[&str] = &["multiply", "divide", "intDiv", "intDivOrZero", "modulo", "positiveModulo"];

/// The call of each element, where one argument is an array and the other a number.
pub(super) fn spread(name: &str, args: &[Expr], context: &EvalContext) -> Result<Option<Expr>> {
    if let ("arrayElement" | "arrayElementOrNull", [whole, places]) = (name, args)
        && let (Type::Array(_), Type::Array(place)) = (&whole.ty, &places.ty)
        && place.base().is_integer()
    {
        return mapped(places, place, context, |place| call_named(name, vec![whole.within(1), place], context))
            .map(Some);
    }
    let ([a, b], true) = (args, SPREAD.contains(&name)) else { return Ok(None) };
    let number = |e: &Expr| e.ty.base().is_number() || e.ty.base().is_decimal();
    let (array, value, in_front) = match (&a.ty, &b.ty) {
        (Type::Array(_), _) if number(b) => (a, b, true),
        (_, Type::Array(_)) if number(a) => (b, a, false),
        _ => return Ok(None),
    };
    let Type::Array(item) = &array.ty else { return Ok(None) };
    if item.is_nullable() {
        let text = format!("Illegal types {item} and {} of arguments of function {name}", value.ty);
        return Err(Error::new(Code::IllegalTypeOfArgument, text));
    }
    let value = match value.ty.is_nullable() {
        true => call_named("assumeNotNull", vec![value.clone()], context)?,
        false => value.clone(),
    };
    let value = value.within(1);
    let pair = |element| if in_front { vec![element, value] } else { vec![value, element] };
    mapped(array, item, context, |element| call_named(name, pair(element), context)).map(Some)
}

/// `arrayMap(x -> body(x), array)`.
pub(super) fn mapped(
    array: &Expr,
    item: &Type,
    context: &EvalContext,
    body: impl FnOnce(Expr) -> Result<Expr>,
) -> Result<Expr> {
    let body = body(Expr { kind: ExprKind::Parameter { depth: 0, index: 0 }, ty: item.clone() })?;
    let ty = body.ty.clone();
    let lambda = Expr { kind: ExprKind::Lambda { parameters: vec![item.clone()], body: Arc::new(body), names: 0 }, ty };
    call_named("arrayMap", vec![lambda, array.clone()], context)
}
