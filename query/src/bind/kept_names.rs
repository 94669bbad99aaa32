//! The names of SimpleAggregateFunction and geometries in calls. Functions do not see them; those that in ClickHouse hand on the
//! type of their first argument as it stands get the name back. Which these are follows no rule but for the parts of URLs.

use crate::expr::Expr;
use crate::func::{Family, Function, Nulls};
use crate::typing::common_type;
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
    "nullIf", "toNullable", "arrayTranspose", "mapPopulateSeries",
];

/// Of these, those that do not run over the dictionary of a LowCardinality.
const WITHOUT_DICTIONARY: &[&str] = &["defaultValueOfArgumentType", "firstNonDefault", "toNullable"];

/// Whether the result has the first argument's SimpleAggregateFunction. `alike`: all arguments are of its type.
fn keeps_simple(function: &Function, args: &[Expr], alike: bool) -> bool {
    match (function.name, args) {
        // Two numbers are arithmetic.
        ("least" | "greatest", _) => alike && args.len() != 2,
        ("avg2" | "clamp" | "firstNonDefault" | "ifNotFinite" | "midpoint", _) => alike,
        ("concat", [a, _, ..]) => alike && matches!(a.ty.unnamed(), Type::Array(_)),
        (_, [_]) if function.family == Family::Url => true,
        (name, _) => OF_FIRST_SIMPLE.contains(&name),
    }
}

/// Takes the names off the arguments of functions that look at their types; the type whose name the result may get back.
pub(super) fn taken_off(function: &Function, args: &mut [Expr]) -> Option<Type> {
    let name = function.name;
    let told = ["toTypeName", "identity", "materialize", "array", "tuple", "map", "arrayWithConstant", "arrayMap"];
    let any_named = args.iter().any(|e| e.ty.is_named() || e.ty.simple().is_some());
    if !any_named || told.contains(&name) || crate::func::of_geometries(name) {
        return None;
    }
    let kept = match (name, &*args) {
        ("if" | "multiIf", [.., last]) => {
            let results = args.iter().skip(1).step_by(2).chain([last]);
            common_type(&results.map(|e| e.ty.clone()).collect::<Vec<_>>()).ok()
        }
        ("coalesce" | "ifNull", [first, _, ..]) if first.ty.is_nullable() => {
            let values = args.iter().map(|e| if let Type::Nullable(t) = e.ty.unnamed() { &**t } else { &e.ty });
            common_type(&values.filter(|t| **t != Type::Nothing).cloned().collect::<Vec<_>>()).ok()
        }
        ("least" | "greatest", [first, _, ..])
            if first.ty.simple().is_some()
                && !matches!(first.ty.unnamed(), Type::LowCardinality(_))
                && args.iter().any(|e| e.ty.is_nullable()) =>
        {
            common_type(&args.iter().map(|e| e.ty.clone()).collect::<Vec<_>>()).ok()
        }
        ("arrayFold", [.., initial]) => Some(initial.ty.clone()),
        ("mapPopulateSeries", [keys, values, ..]) if matches!(keys.ty.unnamed(), Type::Array(_)) => {
            Some(Type::tuple([keys.ty.clone(), values.ty.clone()]))
        }
        ("range", [first, ..]) if args.iter().all(|a| a.ty.base() == first.ty.base()) => {
            first.ty.simple().map(|item| Type::array(item.clone()))
        }
        (_, [first, ..]) if keeps_first(function, first, args) => Some(first.ty.clone()),
        _ => None,
    };
    for a in args {
        a.ty = a.ty.without_simple().unnamed().clone();
    }
    // A name around Nullable goes with it, where the function does not see that.
    kept.filter(|t| function.nulls == Nulls::Own || !t.is_named() || !t.is_nullable())
}

/// Whether the result has the name of the first of the arguments.
fn keeps_first(function: &Function, first: &Expr, args: &[Expr]) -> bool {
    let plain = first.ty.without_simple();
    let alike = args.iter().all(|a| a.ty.without_simple().unnamed() == plain.unnamed());
    let is_geo = matches!(first.ty, Type::Geo(_));
    match function.name {
        // The dictionary of the result is made anew.
        name if matches!(plain, Type::LowCardinality(_)) && !WITHOUT_DICTIONARY.contains(&name) => false,
        "nullIf" | "toNullable" if is_geo => true,
        "defaultValueOfArgumentType" | "firstNonDefault" if is_geo => alike,
        "least" | "greatest" if is_geo => !args.iter().any(|a| a.ty.is_nullable()),
        "least" | "greatest" if !plain.base().is_number() => true,
        "arrayConcat" => alike,
        "reverse" => !matches!(plain.unnamed(), Type::Tuple(_)),
        name => OF_FIRST.contains(&name) || first.ty.simple().is_some() && keeps_simple(function, args, alike),
    }
}

/// The type of a result under the name that `named` has, where it is of that type or may be NULL instead; of an array its items',
/// of a tuple its elements'.
pub(super) fn given_back(named: Type, result: &Type) -> Option<Type> {
    match (named.simple(), result) {
        (Some(simple), _) if simple.unnamed() == result => Some(simple.clone()),
        (Some(simple), Type::Nullable(t)) if *simple.unnamed() == **t => Some(Type::nullable(simple.clone())),
        (None, Type::Nullable(t)) if matches!(named, Type::Geo(_)) && *named.unnamed() == **t => {
            Some(Type::nullable(named))
        }
        (None, Type::Array(item)) if matches!(&named, Type::Array(own) if own.without_simple() == **item) => {
            Some(named)
        }
        (None, Type::Tuple(_)) if let Type::Tuple(own) = &named => {
            let plain = Type::Tuple(own.iter().map(|(name, ty)| (name.clone(), ty.without_simple())).collect());
            (plain == *result).then(|| named.clone())
        }
        _ => (named.is_named() && named.unnamed() == result).then_some(named),
    }
}
