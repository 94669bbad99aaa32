//! The names of SimpleAggregateFunction and geometries in calls. Functions do not see them; those that in ClickHouse hand on the
//! type of their first argument as it stands get the name back. Which these are follows no rule but for the parts of URLs.

use crate::expr::Expr;
use crate::func::{Family, Function};
use olly_types::Type;

/// Functions whose result has the type of their first argument with its name.
#[rustfmt::skip]
const OF_FIRST: &[&str] = &[
    "coalesce", "ifNull", "assumeNotNull", "arrayReverse", "arraySlice", "arrayResize", "arrayPopBack", "arrayPopFront",
    "emptyArrayToSingle",
];

/// The same, for the name of a SimpleAggregateFunction.
#[rustfmt::skip]
const OF_FIRST_SIMPLE: &[&str] = &[
    "round", "roundBankers", "floor", "ceil", "trunc", "defaultValueOfArgumentType", "arrayExcept", "arrayRemove", "arrayShuffle",
    "arrayPartialShuffle", "changeYear", "changeMonth", "changeDay", "changeHour", "changeMinute", "changeSecond",
    "lower", "upper", "lowerUTF8", "upperUTF8", "caseFoldUTF8", "initcap", "initcapUTF8", "reverseUTF8", "toValidUTF8", "translate",
    "translateUTF8", "basename", "firstLine", "soundex", "naturalSortKey", "normalizeQuery", "normalizeQueryKeepNames",
    "normalizeUTF8NFC", "normalizeUTF8NFD", "normalizeUTF8NFKC", "normalizeUTF8NFKD", "normalizeUTF8NFKCCasefold",
    "removeDiacriticsUTF8", "decodeHTMLComponent", "decodeXMLComponent", "encodeXMLComponent", "extractTextFromHTML",
];

/// Whether the result has the first argument's SimpleAggregateFunction. `alike`: all arguments are of its type.
fn keeps_simple(function: &Function, args: &[Expr], alike: bool) -> bool {
    match (function.name, args) {
        // Two numbers are arithmetic.
        ("least" | "greatest", _) => alike && args.len() != 2,
        ("avg2" | "clamp" | "firstNonDefault" | "ifNotFinite" | "midpoint", _) => alike,
        ("concat", [a, _, ..]) => alike && matches!(a.ty.unnamed(), Type::Array(_)),
        (_, [a]) if function.family == Family::Url => !matches!(a.ty.unnamed(), Type::LowCardinality(_)),
        (name, _) => OF_FIRST_SIMPLE.contains(&name),
    }
}

/// Takes the names off the arguments of functions that look at their types; the type of the result where it is an argument's as it
/// stands.
pub(super) fn taken_off(function: &Function, args: &mut [Expr]) -> Option<Type> {
    let name = function.name;
    let told = ["toTypeName", "identity", "materialize", "array", "tuple", "map", "arrayWithConstant", "arrayMap"];
    if !args.iter().any(|e| e.ty.is_named()) || told.contains(&name) || crate::func::of_geometries(name) {
        return None;
    }
    let alike = args.windows(2).all(|pair| pair[0].ty.unnamed() == pair[1].ty.unnamed());
    let kept = match (name, &*args) {
        ("if", [_, a, b]) => (a.ty.unnamed() == b.ty.unnamed()).then_some(a),
        ("least" | "greatest", [a, ..]) if !a.ty.base().is_number() => Some(a),
        ("arrayConcat", [a, ..]) => alike.then_some(a),
        ("reverse", [a]) => (!matches!(a.ty.unnamed(), Type::Tuple(_))).then_some(a),
        (_, all @ [a, ..]) => {
            let simple = matches!(a.ty, Type::SimpleAggregateFunction(..));
            (OF_FIRST.contains(&name) || simple && keeps_simple(function, all, alike)).then_some(a)
        }
        _ => None,
    };
    let kept = kept.map(|a| a.ty.clone());
    for a in args {
        a.ty = a.ty.unnamed().clone();
    }
    kept.filter(|t| !t.is_nullable())
}
