//! Calls that ClickHouse refuses, or answers wrongly, although our functions have an answer. They keep it, since stored texts may
//! rely on it, and so do calls that the binder makes (IN uses `accurateCastOrNull`).

use super::Scope;
use crate::agg::combinator::state::holds_its_results;
use crate::expr::{Expr, ExprKind};
use crate::func::num::illegal;
use crate::func::{EvalContext, Function};
use crate::typing::common_type;
use olly_types::{Code, Error, Result, Type, Value};

/// ClickHouse's error for such a call in a query, where the function is `written` so.
pub(super) fn check(written: &str, function: &str, args: &[Expr], context: &EvalContext) -> Result<()> {
    match (function, args) {
        // Under these names the functions give a DateTime alone, and take no precision.
        (_, [x, digits, rest @ ..]) if has_32_bits(written) && digits.ty.is_integer() => match (x.ty.base(), rest) {
            (Type::Nothing, _) => Ok(()),
            (_, []) => Err(illegal(&digits.ty, written)),
            _ => Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, format!("{written} takes 1 or 2 arguments"))),
        },
        ("CAST", [_, ty]) => match ty.as_literal().and_then(Value::as_bytes) {
            Some(text) if text.starts_with(b"SimpleAggregateFunction") => {
                holds_its_results(&Type::parse(&String::from_utf8_lossy(text))?)
            }
            _ => Ok(()),
        },
        // ClickHouse does look into the former, and its type does not go by the latter.
        (_, [_, set]) if function.ends_with("IgnoreSet") && (set.as_literal().is_none() || set.ty.is_nullable()) => {
            Err(Error::unsupported(format!("{function} of a set that is no constant, or Nullable")))
        }
        (_, [x, rest @ ..]) if matches!(x.ty.base(), Type::Date32 | Type::Ipv4) && gives_bits(function, rest) => {
            Err(illegal(&x.ty, function))
        }
        ("equals" | "notEquals" | "less" | "greater" | "lessOrEquals" | "greaterOrEquals", [a, b]) => {
            are_compared(a, b)
        }
        // Of other differences than in LowCardinality the function tells itself.
        ("arrayFold", [lambda, _, .., initial])
            if lambda.ty.without_inner_dictionaries() == initial.ty.without_inner_dictionaries() =>
        {
            crate::func::array_sets::fits_accumulator(&lambda.ty, &initial.ty)
        }
        // ClickHouse tells the sizes of its own structures.
        ("byteSize", _)
            if args.iter().any(|arg| arg.ty.is_or_holds(|own| matches!(own, Type::AggregateFunction(_)))) =>
        {
            Err(Error::unsupported("byteSize of states of aggregate functions"))
        }
        ("hex" | "bin", [arg]) => has_digits(function, arg.ty.base()),
        ("transform", [x, sought, ..]) => {
            can_be_found(sought, x.ty.base(), context)?;
            match sought.ty.base() {
                // Of others the function tells itself.
                Type::Array(item) if common_type(&[x.ty.base().clone(), item.base().clone()]).is_ok() => {
                    is_looked_up(function, &x.ty, item)
                }
                _ => Ok(()),
            }
        }
        ("splitByChar" | "splitByString" | "splitByRegexp", _) => has_constants(function, args, &[0, 2]),
        ("initializeAggregation" | "arrayReduce", [name, first, ..])
        | ("arrayReduceInRanges", [name, _, first, ..]) => {
            let ty = match first.ty.base() {
                Type::Array(item) if function != "initializeAggregation" => item,
                own => own,
            };
            name.as_literal()
                .and_then(Value::as_bytes)
                .map_or(Ok(()), |name| super::aggregate_parameters::check_named(name, ty))
        }
        ("rightPadUTF8", _) => has_constants(function, args, &[2]),
        ("accurateCastOrNull", [_, ty, ..]) => has_null(ty),
        ("arrayElement" | "arrayElementOrNull", [map, x]) => {
            is_key(function, map.ty.base(), x.ty.base())?;
            names_member(map.ty.base(), x)
        }
        ("countMatchesCaseInsensitive", [_, pattern]) => has_ascii_cases(pattern),
        (
            "has" | "notHas" | "indexOf" | "indexOfAssumeSorted" | "countEqual" | "mapContains" | "mapContainsValue",
            [all, x],
        ) if all.as_literal().is_some() => match (function, all.ty.base()) {
            ("mapContains", Type::Map(item, _)) | ("mapContainsValue", Type::Map(_, item)) | (_, Type::Array(item)) => {
                is_among_constants(item.base(), x.ty.base())
            }
            _ => Ok(()),
        },
        ("mapUpdate", [map, _]) => has_flat_keys(map.ty.base()),
        (
            "JSONExtract"
            | "JSONExtractCaseInsensitive"
            | "JSONExtractKeysAndValues"
            | "JSONExtractKeysAndValuesCaseInsensitive",
            [_, .., ty],
        ) => is_in_json(function, ty),
        ("toStartOfInterval", [time, interval, ..]) => match (time.ty.base(), interval.ty.base()) {
            (Type::DateTime(_), Type::Interval(unit)) if crate::time::unit_digits(*unit) > 0 => {
                Err(Error::new(Code::IllegalTypeOfArgument, "Illegal interval kind for argument data type DateTime"))
            }
            _ => Ok(()),
        },
        ("if" | "multiIf", [_, a, b]) if have_other_scales(&a.ty, &b.ty) && super::case::branches(args).is_none() => {
            Err(Error::unsupported(format!("{function} of {} and {} (CAST both to one scale)", a.ty, b.ty)))
        }
        _ => Ok(()),
    }
}

/// Whether a call reinterprets its first argument as anything but a text.
fn gives_bits(function: &str, rest: &[Expr]) -> bool {
    match (function.strip_prefix("reinterpret"), rest) {
        (Some(""), [ty]) => {
            let name = ty.as_literal().and_then(Value::as_bytes);
            name.is_some_and(|name| Type::parse(&String::from_utf8_lossy(name)).is_ok_and(|ty| !ty.base().is_string()))
        }
        (Some(to), []) => to.starts_with("As") && !to.ends_with("String"),
        _ => false,
    }
}

/// 48 for a comparison of empty tuples, of which one may be written as a text.
pub(super) fn are_compared(a: &Expr, b: &Expr) -> Result<()> {
    let meets = |a: &Expr, b: &Expr| has_empty_tuple(&a.ty) && (has_empty_tuple(&b.ty) || b.ty.base().is_string());
    if meets(a, b) || meets(b, a) { Err(Error::unsupported("Comparison of zero-sized tuples")) } else { Ok(()) }
}

/// Tuples are compared element by element, arrays as a whole.
fn has_empty_tuple(ty: &Type) -> bool {
    matches!(ty.base(), Type::Tuple(parts) if parts.is_empty() || parts.iter().any(|(_, part)| has_empty_tuple(part)))
}

fn has_32_bits(name: &str) -> bool {
    name == "toDateTime32" || name.starts_with("parseDateTime32BestEffort")
}

/// Error 44 where a function wants a constant in each block, and gets what is surely none. More is constant there than can be told
/// here: what comes through UNION ALL or DISTINCT, `ifNull('UTC', zone)`.
pub(super) fn has_one_value(function: &Function, args: &[Expr], s: &Scope<'_>) -> Result<()> {
    let varies = |arg: &Expr| match arg.kind {
        ExprKind::Column(id) => {
            let mut scans = s.sources.iter().filter_map(|source| source.scan.as_ref());
            scans.any(|scan| scan.borrow().columns.iter().any(|(own, ..)| *own == id))
        }
        ExprKind::Parameter { .. } => true,
        _ => arg.call("materialize").is_some(),
    };
    match function.constant_in_block.iter().find(|place| args.get(**place).is_some_and(varies)) {
        // Wrong types are refused first.
        Some(place) if !s.is_untaken && super::call::result_type(function, args).is_ok() => {
            has_constants(function.name, args, &[*place])
        }
        _ => Ok(()),
    }
}

/// Error 43 for a call on an item of `[]`, other than in a lambda over it. In ClickHouse such a call has the type Nothing, which
/// no query can show or ask; here it would compute with a 0.
pub(super) fn has_items(function: &Function, args: &[Expr], s: &Scope<'_>) -> Result<()> {
    let is_none = |arg: &Expr| arg.ty == Type::Nothing;
    let lacks = match function.name {
        "if" | "multiIf" => args.as_chunks::<2>().0.iter().any(|[condition, _]| is_none(condition)),
        _ => !function.sees_nothing && args.iter().any(is_none) && !super::lambda::is_idle(s),
    };
    // Other wrongs are refused first.
    if lacks && !s.is_untaken && super::call::result_type(function, args).is_ok() {
        return Err(illegal(&Type::Nothing, function.name));
    }
    Ok(())
}

/// Error 44 for a column where ClickHouse wants a constant.
fn has_constants(function: &str, args: &[Expr], places: &[usize]) -> Result<()> {
    for place in places {
        // A wide integer is refused for its type first.
        if args.get(*place).is_some_and(|arg| arg.as_literal().is_none() && !arg.ty.base().is_wide()) {
            let text = format!("Argument at index {place} for function {function} must be constant");
            return Err(Error::new(Code::IllegalColumn, text));
        }
    }
    Ok(())
}

/// Refuses to look `x` up among constants of a type in which ClickHouse never finds it, although `=` does.
pub(super) fn is_looked_up(what: &str, x: &Type, sought: &Type) -> Result<()> {
    let is_day = |ty: &Type| matches!(ty, Type::Date | Type::Date32);
    let is_lost = match (x.base(), sought.base()) {
        (x, sought) if x.is_temporal() => sought.is_string() || sought.is_temporal() && is_day(x) != is_day(sought),
        (x, sought) if x.is_string() => sought.is_enum(),
        (x @ (Type::Array(_) | Type::Tuple(_) | Type::Map(..)), sought) => have_other_kinds(x, sought),
        _ => false,
    };
    if is_lost {
        return Err(Error::unsupported(format!("{what} of {x} by constants of {sought} (CAST them to that type)")));
    }
    Ok(())
}

/// Whether some parts are of kinds that ClickHouse does not convert to each other inside of a constant.
fn have_other_kinds(a: &Type, b: &Type) -> bool {
    let kind = |ty: &Type| match ty {
        t if t.is_signed_integer() || t.is_enum() => Type::Int64,
        t if t.is_unsigned_integer() => Type::UInt64,
        t if t.is_float() => Type::Float64,
        t if t.is_string() => Type::String,
        t => t.with_all_digits(),
    };
    match (a.base(), b.base()) {
        (Type::Nothing, _) | (_, Type::Nothing) => false,
        (Type::Array(a), Type::Array(b)) => have_other_kinds(a, b),
        (Type::Map(k, v), Type::Map(l, w)) => have_other_kinds(k, l) || have_other_kinds(v, w),
        (Type::Tuple(a), Type::Tuple(b)) => a.iter().zip(b.iter()).any(|((_, a), (_, b))| have_other_kinds(a, b)),
        (a, b) => !kind(a).equals_but_for_zones(&kind(b)),
    }
}

/// Arrays or maps of decimals with different scales: ClickHouse's `if` keeps their digits, and so moves their point.
fn have_other_scales(a: &Type, b: &Type) -> bool {
    let differ = |a: &Type, b: &Type| a.decimal_digits().zip(b.decimal_digits()).is_some_and(|(a, b)| a.1 != b.1);
    match (a.unnamed(), b.unnamed()) {
        (Type::Array(a), Type::Array(b)) => differ(a, b),
        (Type::Map(k, v), Type::Map(l, w)) => differ(k, l) || differ(v, w),
        (Type::Tuple(a), Type::Tuple(b)) => a.iter().zip(b.iter()).any(|((_, a), (_, b))| have_other_scales(a, b)),
        _ => false,
    }
}

/// ClickHouse seeks a pattern's plain text first, in any case of ASCII alone. What stands in brackets is no such text.
fn has_ascii_cases(pattern: &Expr) -> Result<()> {
    let Some(Value::Bytes(text)) = pattern.as_literal() else { return Ok(()) };
    let (mut in_brackets, mut is_escaped) = (false, false);
    for c in String::from_utf8_lossy(text).chars() {
        if !in_brackets && !c.is_ascii() && (c.is_lowercase() || c.is_uppercase()) {
            let what =
                "countMatchesCaseInsensitive of letters beyond ASCII (write countMatches with (?i) in the pattern)";
            return Err(Error::unsupported(what));
        }
        if !is_escaped && matches!(c, '[' | ']') {
            in_brackets = c == '[';
        }
        is_escaped = !is_escaped && c == '\\';
    }
    Ok(())
}

/// In a constant ClickHouse compares an Enum's numbers with texts, and so finds nothing.
fn is_among_constants(item: &Type, sought: &Type) -> Result<()> {
    if item.is_string() && sought.is_enum() {
        return Err(Error::unsupported("an Enum looked for among constant texts (put toString around it)"));
    }
    if item.is_enum() && sought.is_string() {
        return Err(Error::unsupported("a text looked for among constants of an Enum (CAST them to String)"));
    }
    Ok(())
}

/// `m[x]` knows no fractions, nothing that has parts, no Enum for a text, and no number for an address or the reverse.
fn is_key(function: &str, map: &Type, x: &Type) -> Result<()> {
    let Type::Map(key, _) = map else { return Ok(()) };
    let is_unknown = |ty: &Type| match ty {
        Type::Array(_) | Type::Tuple(_) | Type::Map(..) | Type::DateTime64(..) | Type::Time(Some(_)) => true,
        ty => ty.is_float() || ty.decimal_digits().is_some(),
    };
    let are_apart = |key: &Type| {
        *key == Type::Nothing || key.is_string() && x.is_enum() || (*key == Type::Ipv4) != (*x == Type::Ipv4)
    };
    match (key.base(), x) {
        (_, Type::Nothing) => Ok(()),
        (key, x) if is_unknown(key) || is_unknown(x) || are_apart(key) => {
            let text = format!("Illegal types of arguments: {map}, {x} for function {function}");
            Err(Error::new(Code::IllegalTypeOfArgument, text))
        }
        _ => Ok(()),
    }
}

/// Error 691 for a constant text that names no member of the Enum which a map's keys are; 48 for a member's number, which ClickHouse finds.
fn names_member(map: &Type, x: &Expr) -> Result<()> {
    let (Type::Map(keys, _), Some(Value::Bytes(text))) = (map, x.as_literal()) else { return Ok(()) };
    let is_name = match keys.base() {
        Type::Enum8(members) => members.iter().any(|(name, _)| *name.as_bytes() == **text),
        Type::Enum16(members) => members.iter().any(|(name, _)| *name.as_bytes() == **text),
        _ => return Ok(()),
    };
    if is_name || !x.ty.base().is_string() {
        Ok(())
    } else if super::compare::has_member(keys.base(), text) {
        Err(Error::unsupported("the number of an Enum's member as a text for a map's key (write its name)"))
    } else {
        Err(olly_types::near::unknown_member(text, keys.base()))
    }
}

/// 48 for a constant that is shorter than the FixedStrings which are a map's keys. ClickHouse finds it only where its plan reads that
/// one value from a table.
pub(super) fn has_whole_key(function: &str, args: &[Expr]) -> Result<()> {
    if let ("arrayElement" | "arrayElementOrNull", [map, key]) = (function, args)
        && let Type::Map(keys, _) = map.ty.base()
        && let (Type::FixedString(n), Some(Value::Bytes(text))) = (keys.base(), key.as_literal())
        && text.len() < *n as usize
        && map.as_literal().is_none()
    {
        let what = format!("a shorter key than a map of FixedString({n}) has (write toFixedString(key, {n}))");
        return Err(Error::unsupported(what));
    }
    Ok(())
}

/// ClickHouse's mapUpdate compares keys whose bytes lie side by side.
fn has_flat_keys(map: &Type) -> Result<()> {
    let Type::Map(key, _) = map else { return Ok(()) };
    let is_flat = match key.base() {
        Type::Array(item) => !item.base().is_compound() && *item.base() != Type::String,
        key => !key.is_compound(),
    };
    if is_flat { Ok(()) } else { Err(Error::unsupported(format!("mapUpdate by keys of {key}"))) }
}

fn is_in_json(function: &str, name_of_type: &Expr) -> Result<()> {
    let Some(Value::Bytes(text)) = name_of_type.as_literal() else { return Ok(()) };
    let ty = Type::parse(&String::from_utf8_lossy(text))?;
    let is_foreign = ty.is_or_holds(|own| match own.base() {
        Type::Map(key, _) => *key.base() != Type::String,
        own => matches!(own, Type::AggregateFunction(_)),
    });
    if is_foreign { Err(illegal(&ty, function)) } else { Ok(()) }
}

fn has_digits(function: &str, ty: &Type) -> Result<()> {
    let code = match ty {
        Type::Date32 => Code::IllegalTypeOfArgument,
        Type::DateTime64(..) => Code::IllegalColumn,
        _ => return Ok(()),
    };
    Err(Error::new(code, format!("Illegal type {ty} of argument of function {function}")))
}

/// The error of CAST for a float that cannot become a value of `ty`, and for an Enum whose names have other numbers there.
fn can_be_found(sought: &Expr, ty: &Type, context: &EvalContext) -> Result<()> {
    if let Type::Array(item) = sought.ty.base()
        && item.base().is_enum()
        && ty.is_enum()
    {
        let none = arrow::array::new_empty_array(&item.base().carrier());
        crate::func::cast::convert(&none, item.base(), ty, context, crate::func::cast::OnError::Fail)?;
    }
    let Some(Value::Array(sought)) = sought.as_literal() else { return Ok(()) };
    let is_whole = ty.is_integer() && *ty != Type::Bool || ty.is_wide() || matches!(ty, Type::Date | Type::DateTime(_));
    for value in sought.iter() {
        if matches!(value, Value::Float(f) if ty.is_decimal() || is_whole && !f.is_finite()) {
            super::cast(Expr::literal(value.clone(), Type::Float64), ty, context)?;
        }
    }
    Ok(())
}

fn has_null(name_of_type: &Expr) -> Result<()> {
    let Some(Value::Bytes(text)) = name_of_type.as_literal() else { return Ok(()) };
    let ty = Type::parse(&String::from_utf8_lossy(text))?;
    if !ty.is_or_holds(|part| !part.is_nullable() && !part.can_be_nullable()) {
        return Ok(());
    }
    let text = format!(
        "Type {ty} is not supported for accurateCastOrNull because it, or a part of it, cannot be inside Nullable"
    );
    Err(Error::new(Code::IllegalTypeOfArgument, text))
}
