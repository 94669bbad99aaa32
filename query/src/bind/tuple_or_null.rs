//! Tuples that may be NULL, before what takes tuples apart while it is bound: it gets them without that, and the result is NULL
//! where one of them is.

use super::call_named;
use crate::expr::Expr;
use crate::func::{EvalContext, Function, tuple_arithmetic};
use olly_types::{Result, Type, Value};

/// Whether the type is Nullable(Tuple(…)).
pub(super) fn is_tuple_or_null(ty: &Type) -> bool {
    matches!(ty, Type::Nullable(t) if matches!(t.unnamed(), Type::Tuple(_)))
}

fn takes_apart(name: &str) -> bool {
    let whole = ["tuple", "tupleElement", "tupleNames", "tupleToNameValuePairs"];
    let of_length = name.starts_with('L') && ["Norm", "Normalize", "Distance"].iter().any(|end| name.ends_with(end));
    name.starts_with("tuple") && !whole.contains(&name)
        || of_length
        || ["dotProduct", "cosineDistance", "reverse", "flattenTuple"].contains(&name)
}

/// The call, where such a tuple is among the arguments of such a function.
pub(super) fn called(function: &'static Function, args: &[Expr], context: &EvalContext) -> Result<Option<Expr>> {
    let is_tuple = |a: &Expr| matches!(a.ty.base(), Type::Tuple(_));
    if !args.iter().any(is_tuple) || !args.iter().any(|a| a.ty.is_nullable()) {
        return Ok(None);
    }
    let any = args.iter().any(|a| is_tuple_or_null(&a.ty));
    if function.name == "concat" && any {
        // ClickHouse joins other tuples, and the texts of these.
        let text =
            |a: &Expr| if is_tuple(a) { call_named("toString", vec![a.clone()], context) } else { Ok(a.clone()) };
        return call_named("concat", args.iter().map(text).collect::<Result<_>>()?, context).map(Some);
    }
    if let ("tupleNames", [tuple]) = (function.name, args) {
        return call_named("tupleNames", vec![call_named("assumeNotNull", vec![tuple.clone()], context)?], context)
            .map(Some);
    }
    let plain: Vec<&Type> = args.iter().map(|a| a.ty.base()).collect();
    let name = tuple_arithmetic::of_operator(function.name, &plain).map_or(function.name, |(name, _)| name);
    let by_number = name.ends_with("ByNumber");
    let may_lack =
        |a: &&Expr| is_tuple_or_null(&a.ty) || by_number && a.ty.is_nullable() && *a.ty.base() != Type::Nothing;
    let lacking: Vec<&Expr> = args.iter().filter(may_lack).collect();
    if lacking.is_empty() || !takes_apart(name) {
        return Ok(None);
    }
    let present = |a: &Expr| match may_lack(&a) {
        true => call_named("assumeNotNull", vec![a.clone()], context),
        false => Ok(a.clone()),
    };
    let found = super::call(function, args.iter().map(present).collect::<Result<_>>()?, context)?;
    null_where_missing(&lacking, found, context).map(Some)
}

/// The value, and NULL where one of these is.
pub(super) fn null_where_missing(these: &[&Expr], value: Expr, context: &EvalContext) -> Result<Expr> {
    let mut missing = Vec::with_capacity(these.len());
    for e in these {
        missing.push(call_named("isNull", vec![(*e).clone()], context)?);
    }
    let missing = match missing.len() {
        1 => missing.remove(0),
        _ => call_named("or", missing, context)?,
    };
    let null = Expr::literal(Value::Null, Type::nullable(Type::Nothing));
    call_named("if", vec![missing, null, value], context)
}
