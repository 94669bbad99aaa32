//! Functions over arrays, maps, tuples and intervals that have NULL itself in the place of one: their result is NULL too.

use crate::expr::{Expr, ExprKind};
use crate::func::{Family, Function, Nulls};
use olly_types::{Type, Value};

/// Those that refuse NULL, or look for it.
const OTHERS: &[&str] = &[
    "array",
    "arrayAll",
    "arrayExists",
    "arrayReduce",
    "arrayReduceInRanges",
    "arrayRemove",
    "arrayResize",
    "arrayWithConstant",
    "countEqual",
    "flattenTuple",
    "has",
    "indexOf",
    "indexOfAssumeSorted",
    "map",
    "mapContains",
    "mapContainsKey",
    "mapContainsValue",
    "minSampleSizeContinuous",
    "minSampleSizeConversion",
    "notHas",
    "proportionsZTest",
    "replicate",
    "tupleElement",
    "tupleNames",
    "tupleToNameValuePairs",
];
/// Those to which NULL would be an argument like others.
const AT_ONCE: &[&str] = &["arrayElement", "arrayElementOrNull", "arrayStringConcat"];

/// NULL, the answer of a function that has no other for these arguments.
pub(super) fn null() -> Expr {
    Expr::literal(Value::Null, Type::nullable(Type::Nothing))
}

/// Whether it is the literal NULL, and no NULL of some type.
pub(super) fn is_untyped_null(e: &Expr) -> bool {
    *e.ty.base() == Type::Nothing && e.as_literal().is_some()
}

/// Whether an argument is NULL itself and the call is NULL then, unless the function takes it for a value.
pub(super) fn spreads(function: &Function, args: &[Expr]) -> bool {
    use Family::{Arithmetic, Array, Bit, DateTime, Map, Math, Tuple};
    let wants_lambda = function.lambda_parameters.is_some() && function.arity.0 > 1;
    function.nulls == Nulls::Own
        && matches!(function.family, Arithmetic | Array | Bit | DateTime | Map | Math | Tuple)
        && !OTHERS.contains(&function.name)
        && !wants_lambda
        && (function.arity.0..=function.arity.1).contains(&args.len())
        && args.iter().any(|a| a.ty == Type::nullable(Type::Nothing))
        && !args.iter().any(|a| matches!(a.kind, ExprKind::Lambda { .. }))
}

/// Whether the call is NULL whatever the function would make of it.
pub(super) fn at_once(function: &Function) -> bool {
    AT_ONCE.contains(&function.name)
}
