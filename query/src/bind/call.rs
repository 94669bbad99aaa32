//! Typing of calls with ClickHouse's default treatment of NULL and LowCardinality, and folding of constants.

use super::case::branches;
use super::hints::hint;
use crate::expr::metered::value_at;
use crate::expr::{Expr, ExprKind, eval};
use crate::func::{
    Arg, Column, EvalContext, Family, Function, LowCardinality, NullableParameter, Nulls, PlainResult, registry,
};
use olly_types::batch::value_bytes;
use olly_types::ty::{FIRST_DAY_OF_TABLE, LAST_DAY_OF_TABLE};
use olly_types::{Code, Error, Result, Type, Value};

/// A call by a name as written in a query.
pub fn call_named(name: &str, args: Vec<Expr>, context: &EvalContext) -> Result<Expr> {
    let found = registry::find(name).filter(|_| !name.starts_with("__"));
    let Some(function) = found else {
        if crate::func::missing::is_missing(name) {
            return Err(crate::func::missing::error(name));
        }
        let known = registry::all().iter().flat_map(|f| std::iter::once(f.name).chain(f.aliases.iter().copied()));
        let text =
            format!("Function with name `{name}` does not exist{}", hint(name, known.filter(|n| !n.starts_with("__"))));
        return Err(Error::new(Code::UnknownFunction, text));
    };
    call(function, args, context)
}

/// The types that `infer` sees, and how its answer is wrapped.
pub(super) fn result_type(function: &Function, args: &[Expr]) -> Result<Type> {
    let n = args.len();
    if n < function.arity.0 || n > function.arity.1 {
        let wanted = crate::func::how_many(function.arity);
        let text =
            format!("Number of arguments for function {} doesn't match: passed {n}, should be {wanted}", function.name);
        let few = n < function.arity.0 && function.tells_too_few;
        let code = if few { Code::TooFewArgumentsForFunction } else { Code::NumberOfArgumentsDoesNotMatch };
        return Err(Error::new(code, text));
    }
    if let (Some(_), Some(first)) = (function.lambda_parameters, args.first())
        && !matches!(first.kind, ExprKind::Lambda { .. })
        // Their limit stands where the arrays of the others do.
        && !["arrayPartial", "arrayTopK", "arrayBottomK", "mapPartial", "mapSort", "mapReverseSort"]
            .iter()
            .any(|n| function.name.starts_with(n))
    {
        let (name, ty) = (function.name, &first.ty);
        let array = matches!(ty.without_low_cardinality(), Type::Array(_));
        let text = match n {
            1 if array => None,
            1 => Some(format!("The 1st and only argument for function {name} must be array. Found {ty} instead")),
            _ => Some(format!("First argument for function {name} must be a function. Actual {ty}")),
        };
        if let Some(text) = text {
            return Err(Error::new(Code::IllegalTypeOfArgument, text));
        }
    }
    let mut seen: Vec<Arg> = args
        .iter()
        .map(|a| Arg {
            ty: a.ty.clone(),
            constant: a.as_literal().cloned(),
            lambda: matches!(a.kind, ExprKind::Lambda { .. }),
        })
        .collect();
    let wrap_dictionary = function.low_cardinality == LowCardinality::Dictionary && over_dictionary(args);
    if function.low_cardinality != LowCardinality::Own {
        for a in &mut seen {
            a.ty = a.ty.without_low_cardinality().clone();
        }
    }
    let mut wrap_null = false;
    if function.nulls != Nulls::Own {
        let untyped = |a: &Arg| !a.lambda && a.ty == Type::nullable(Type::Nothing);
        if function.nulls == Nulls::Propagate && seen.iter().any(untyped) {
            return Ok(Type::nullable(Type::Nothing));
        }
        for a in &mut seen {
            if a.lambda {
                continue;
            }
            if let Type::Nullable(t) = &a.ty {
                wrap_null = true;
                a.ty = (**t).clone();
            }
        }
    }
    crate::func::refusals::check(function, &seen)?;
    let mut ty = (function.infer)(&seen)?;
    if wrap_null && !matches!(ty, Type::Nullable(_)) {
        // What cannot be NULL is made of the default where the argument is.
        let whole = !ty.can_be_nullable();
        if whole && function.family == Family::Json {
            let text = format!("Nested type {ty} cannot be inside Nullable type (function {})", function.name);
            return Err(Error::new(Code::IllegalTypeOfArgument, text));
        }
        ty = if whole { ty } else { Type::nullable(ty) };
    }
    if wrap_dictionary && ty.can_be_low_cardinality() {
        ty = Type::low_cardinality(ty);
    }
    Ok(ty)
}

/// Whether ClickHouse runs a function over a dictionary: one of the arguments is LowCardinality, and all others are constants.
pub(super) fn over_dictionary<'a>(args: impl IntoIterator<Item = &'a Expr>) -> bool {
    let (mut any, mut full) = (false, 0);
    for e in args {
        let dictionary = matches!(e.ty, Type::LowCardinality(_));
        any |= dictionary;
        if e.as_literal().is_none() {
            full += if dictionary { 1 } else { 2 };
        }
    }
    any && full <= 1
}

/// What was made of other calls for one with these arguments, in the type that [`result_type`] gives any call of them: Nullable where one
/// of them is, and LowCardinality where it runs over a dictionary.
pub fn as_call_of(made: Expr, args: &[Expr], context: &EvalContext) -> Result<Expr> {
    let mut ty = made.ty.without_low_cardinality().clone();
    if args.iter().any(|a| a.ty.is_nullable()) && ty.can_be_nullable() {
        ty = Type::nullable(ty);
    }
    if over_dictionary(args) && ty.can_be_low_cardinality() {
        ty = Type::low_cardinality(ty);
    }
    coerce(made, &ty, context)
}

/// A typed call, folded where all arguments are constants.
pub fn call(function: &'static Function, mut args: Vec<Expr>, context: &EvalContext) -> Result<Expr> {
    let named = super::kept_names::taken_off(function, &mut args);
    let mut e = call_unnamed(function, args, context)?;
    if let Some(named) = named.and_then(|named| super::kept_names::given_back(named, &e.ty)) {
        e.ty = named;
    }
    Ok(e)
}

fn call_unnamed(function: &'static Function, mut args: Vec<Expr>, context: &EvalContext) -> Result<Expr> {
    if let Some(e) = super::tuple_or_null::called(function, &args, context)? {
        return Ok(e);
    }
    if function.plain_inside {
        args = args.into_iter().map(|a| plain_inside(a, context)).collect::<Result<_>>()?;
    }
    super::compare::read_seconds(function, &mut args);
    let function = super::compare::read_literal(function, &mut args, context)?;
    if OF_NUMBERS.contains(&function.name) && args.iter().any(|a| matches!(a.ty.base(), Type::Ipv4 | Type::Ipv6)) {
        args = args.into_iter().map(|a| address_number(a, context)).collect::<Result<_>>()?;
    }
    if super::compare::NAMES.contains(&function.name)
        && args.iter().any(|a| *a.ty.base() == Type::Ipv4)
        && args.iter().any(|a| a.ty.base().is_integer())
    {
        args = args.into_iter().map(|a| address_number(a, context)).collect::<Result<_>>()?;
    }
    if let Some(e) = without_nullable_parameter(function, &args, context)? {
        return Ok(e);
    }
    match function.name {
        "and" | "or" => args = args.into_iter().map(super::in_set::plain_membership).collect(),
        // Its answer is no constant itself.
        "isConstant" if args.len() == 1 => {
            let answer = Expr::literal(Value::UInt(u64::from(is_one_value(&args[0]))), Type::UInt8);
            return call_named("materialize", vec![answer], context);
        }
        "toColumnTypeName" if args.len() == 1 => {
            let name = crate::func::column_name(&args[0].ty, args[0].as_literal().is_some())?;
            return Ok(Expr::literal(Value::bytes(name), Type::String));
        }
        _ if function.of_type_alone && args.len() == 1 => args[0] = of_type_alone(&args[0]),
        // A constant that a constant takes is one itself.
        "if" => {
            if let Some((taken, other)) = branches(&args)
                && args[taken].as_literal().is_some()
                && !args[0].ty.is_nullable()
            {
                args[other] = of_type_alone(&args[other]);
            }
        }
        "toBool" if matches!(args.as_slice(), [e] if e.ty == Type::nullable(Type::Nothing)) => {
            return Ok(Expr::literal(Value::Null, Type::nullable(Type::Bool)));
        }
        "fromUnixTimestamp" | "fromUnixTimestampInJodaSyntax" if args.len() > 1 => {
            let written = args.clone();
            let (seconds, ty) = (args[0].clone(), args[0].ty.base().clone());
            args[0] = match ty {
                Type::Int64 | Type::UInt64 => {
                    let scale = Expr::literal(Value::UInt(0), Type::UInt8);
                    let seconds = if ty == Type::UInt64 { signed_seconds(seconds, context)? } else { seconds };
                    call_named("toDateTime64", vec![seconds, scale], context)?
                }
                t if t.is_temporal() => seconds,
                t if t.is_integer() => {
                    let seconds = call_named("toUInt32", vec![seconds], context)?;
                    call_named("toDateTime", vec![seconds], context)?
                }
                Type::Nothing => seconds,
                t => {
                    let text = format!("Illegal type {t} of first argument of function fromUnixTimestamp");
                    return Err(Error::new(Code::IllegalTypeOfArgument, text));
                }
            };
            let joda = function.name == "fromUnixTimestampInJodaSyntax";
            let text = call_named(if joda { "formatDateTimeInJodaSyntax" } else { "formatDateTime" }, args, context)?;
            return as_call_of(text, &written, context);
        }
        name if !args.is_empty() && crate::func::parse_time::usual(name).is_some() => {
            let text = |s: &str| Expr::literal(Value::bytes(s), Type::String);
            if args.len() == 1 {
                args.extend(crate::func::parse_time::usual(name).map(text));
            }
            if args.len() == 2 {
                args.push(text(&context.time_zone));
            }
        }
        "like" | "notLike" | "ilike" | "notILike" if args.len() == 3 => {
            let usual = registry::find("__likePattern")
                .ok_or_else(|| Error::new(Code::LogicalError, "internal function __likePattern is missing"))?;
            let pattern = call(usual, args.split_off(1), context)?;
            args.push(pattern);
        }
        // The three that read a text, as the best effort has it.
        "toWeek" | "toYearWeek" | "toDayOfWeek" if args.first().is_some_and(|a| *a.ty.base() == Type::String) => {
            let digits = Expr::literal(Value::UInt(3), Type::UInt8);
            let zone = args.get(2).filter(|zone| matches!(zone.as_literal(), Some(Value::Bytes(_)))).cloned();
            let given = [args[0].clone(), digits].into_iter().chain(zone).collect();
            let written = args.clone();
            args[0] = call_named("parseDateTime64BestEffort", given, context)?;
            // The text was not read in a zone that is a column, so its day is not asked there either.
            if function.name == "toDayOfWeek" && args.get(2).is_some_and(|zone| zone.as_literal().is_none()) {
                args.truncate(2);
            }
            // The time in between cannot be LowCardinality.
            return as_call_of(call(function, args, context)?, &written, context);
        }
        "acosh" | "asinh" | "atanh" | "atan2" | "hypot" | "max2" | "min2" | "pow" | "sigmoid" => {
            // They compute with floats, those of one argument also of wide integers.
            let one = args.len() == 1;
            for arg in args.iter_mut().filter(|a| a.ty.base().is_wide() && (one || !a.ty.base().is_wide_integer())) {
                *arg = call_named("toFloat64", vec![arg.clone()], context)?;
            }
        }
        // Beside a LowCardinality ClickHouse chooses between two floats as it does among more, where NaN is the worst.
        "greatest" | "least" if are_numbers_with_dictionary(&args) => {
            let ty = result_type(function, &args)?.base().clone();
            if ty.is_float() {
                args.push(Expr::literal(Value::Float(f64::NAN), ty));
            }
        }
        "arrayResize" => {
            for size in args.iter_mut().skip(1).take(1).filter(|size| size.ty.decimal_digits().is_some()) {
                *size = call_named("toInt64", vec![size.clone()], context)?;
            }
        }
        // In a column of texts an Enum is sought by its name. In a constant ClickHouse takes its number, which stays refused.
        "has" | "indexOf" | "countEqual" if seeks_enum_in_texts(&args) => {
            let name = call_named("toString", args.split_off(1), context)?;
            args.push(name);
        }
        "reverse" if matches!(args.as_slice(), [Expr { ty: Type::Array(_), .. }]) => {
            return call_named("arrayReverse", args, context);
        }
        "reverse" if matches!(args.as_slice(), [Expr { ty: Type::Tuple(_), .. }]) => {
            return reversed(&args[0], context);
        }
        "toDateTimeOrNull" | "toDateTime64OrNull" | "toDateOrNull" if args.first().is_some_and(whole_number) => {
            return time_of_number(function.name.trim_end_matches("OrNull"), args, context);
        }
        "startsWith" | "endsWith" | "startsWithUTF8" | "endsWithUTF8"
            if args.len() == 2 && args.iter().all(|a| matches!(a.ty, Type::Array(_))) =>
        {
            return array_ends(&args[0], &args[1], function.name.starts_with("starts"), context);
        }
        name => {
            if let Some(other) = super::times::called(name, &args, context)? {
                return Ok(other);
            }
            if let Some(other) = super::map_search::called(name, &args, context)? {
                return Ok(other);
            }
            super::intervals::read_time(name, &mut args, context)?;
            if let Some(sum) = super::intervals::sum(name, &args, context)? {
                return Ok(sum);
            }
            if let Some(each) = super::array_operators::spread(name, &args, context)? {
                return Ok(each);
            }
            let types: Vec<&Type> = args.iter().map(|a| &a.ty).collect();
            if let Some((tuples, swapped)) = crate::func::tuple_arithmetic::of_operator(name, &types) {
                if swapped {
                    args.reverse();
                }
                return call_named(tuples, args, context);
            }
        }
    }
    let null = super::constant_null::spreads(function, &args);
    if null && super::constant_null::at_once(function) {
        return Ok(super::constant_null::null());
    }
    let mut ty = match result_type(function, &args) {
        Err(_) if null => return Ok(super::constant_null::null()),
        found => found?,
    };
    if let ("if" | "multiIf", Some((taken, _))) = (function.name, branches(&args)) {
        // ClickHouse puts the branch in its place, with a zone that what is around it does not know of.
        let (own, common) = (args[taken].ty.unnamed(), ty.unnamed());
        if own != common && own.equals_but_for_zones(common) {
            // Stored times and those of the session have one type to who asks.
            if own.in_session_zone() != common.in_session_zone() {
                let text = format!("{} of times in different zones by a constant condition", function.name);
                return Err(Error::unsupported(text));
            }
            ty = args[taken].ty.clone();
        }
    }
    // A choice of two is `if` to ClickHouse, which keeps the zeros of a FixedString; of constants it was made before.
    let two = function.name == "multiIf" && args.len() == 3 && args.iter().any(|a| a.as_literal().is_none());
    let function = if two { registry::find("if").unwrap_or(function) } else { function };
    let own_dictionary = function.low_cardinality == LowCardinality::Dictionary
        && args.iter().any(|a| matches!(a.ty, Type::LowCardinality(_)));
    let e = fold(Expr { kind: ExprKind::Call { function, args }, ty }, context)?;
    match function.plain_result {
        PlainResult::No => return Ok(e),
        PlainResult::ByFamily if function.family != Family::Array => return Ok(e),
        _ => {}
    }
    let plain = match &e.ty {
        Type::Array(item) if function.plain_result == PlainResult::Items => {
            Type::array(item.without_low_cardinality().clone())
        }
        ty @ Type::LowCardinality(_) if own_dictionary => ty.clone(),
        ty => ty.without_inner_dictionaries(),
    };
    coerce(e, &plain, context)
}

/// See [`Function::plain_inside`].
fn plain_inside(e: Expr, context: &EvalContext) -> Result<Expr> {
    let plain = e.ty.without_inner_dictionaries();
    if plain == *e.ty.without_low_cardinality() { Ok(e) } else { coerce(e, &plain, context) }
}

/// The call as [`Function::nullable_parameter`] has it, where that has anything to say.
fn without_nullable_parameter(
    function: &'static Function,
    args: &[Expr],
    context: &EvalContext,
) -> Result<Option<Expr>> {
    let [_, .., last] = args else { return Ok(None) };
    let might_be_null = last.ty.is_nullable() && last.as_literal().is_some_and(|value| *value != Value::Null);
    if function.nullable_parameter == NullableParameter::Given || !might_be_null {
        return Ok(None);
    }
    let mut given = args.to_vec();
    given[args.len() - 1].ty = last.ty.base().clone();
    if function.nullable_parameter == NullableParameter::ToResult {
        return as_call_of(call(function, given, context)?, args, context).map(Some);
    }
    given[0] = call_named("toNullable", vec![args[0].clone()], context)?;
    call(function, given, context).map(Some)
}

fn seeks_enum_in_texts(args: &[Expr]) -> bool {
    let [all, x] = args else { return false };
    x.ty.is_enum() && all.as_literal().is_none() && matches!(&all.ty, Type::Array(item) if item.base().is_string())
}

/// Two numbers that cannot be NULL, of which one at least is LowCardinality.
fn are_numbers_with_dictionary(args: &[Expr]) -> bool {
    args.len() == 2
        && args.iter().all(|a| a.ty.without_low_cardinality().is_number())
        && args.iter().any(|a| matches!(a.ty, Type::LowCardinality(_)))
}

/// A constant in the place of an expression of which only the type counts.
fn of_type_alone(e: &Expr) -> Expr {
    Expr::literal(Value::default_of(&e.ty), e.ty.clone())
}

/// The tuple with its elements and their names in reverse order.
fn reversed(tuple: &Expr, context: &EvalContext) -> Result<Expr> {
    let Type::Tuple(types) = &tuple.ty else { return Ok(tuple.clone()) };
    let mut items = elements(tuple, types.len(), context)?;
    items.reverse();
    let ty = Type::Tuple(types.iter().rev().cloned().collect()).without_inner_dictionaries();
    coerce(call_named("tuple", items, context)?, &ty, context)
}

/// Whether an array starts or ends with the elements of another.
fn array_ends(whole: &Expr, part: &Expr, start: bool, context: &EvalContext) -> Result<Expr> {
    let call = |name: &str, args: Vec<Expr>| call_named(name, args, context);
    let one = Expr::literal(Value::UInt(1), Type::UInt8);
    let (all, own) = (call("length", vec![whole.clone()])?, call("length", vec![part.clone()])?);
    let from = match start {
        true => one.clone(),
        false => {
            let before = call("toInt64", vec![call("minus", vec![all.clone(), own.clone()])?])?;
            call("greatest", vec![call("plus", vec![before, one.clone()])?, call("toInt64", vec![one])?])?
        }
    };
    let slice = call("arraySlice", vec![whole.clone(), from, own.clone()])?;
    let fits = call("lessOrEquals", vec![own, all])?;
    // Arrays of one length; NULL and NaN among their elements are as hasSubstr has them.
    let nulls = |e: &Expr| matches!(&e.ty, Type::Array(item) if item.is_nullable());
    let floats = |e: &Expr| matches!(&e.ty, Type::Array(item) if item.is_float());
    let same = if nulls(whole) || nulls(part) || floats(whole) && floats(part) { "hasSubstr" } else { "equals" };
    call("and", vec![fits, call(same, vec![slice, part.clone()])?])
}

fn whole_number(e: &Expr) -> bool {
    crate::func::num::int_shape(e.ty.base()).is_some()
}

/// The time that a number is, NULL where it is beyond the seconds of a DateTime, or of the DateTime64 that is asked for.
fn time_of_number(function: &str, mut args: Vec<Expr>, context: &EvalContext) -> Result<Expr> {
    let call = |name: &str, args: Vec<Expr>| call_named(name, args, context);
    let Some(number) = args.first().cloned() else { return call(function, args) };
    let written = args.clone();
    if function == "toDateTime64" && args.len() == 1 {
        args.push(Expr::literal(Value::UInt(3), Type::UInt8));
    }
    let time = call(function, args)?;
    let (first, last) = time.ty.base().scale().map_or((0, i64::from(u32::MAX)), crate::func::seconds_range);
    let end = |n: i64| Expr::literal(Value::Int(n), Type::Int64);
    let inside = vec![
        call("greaterOrEquals", vec![number.clone(), end(first)])?,
        call("lessOrEquals", vec![number, end(last)])?,
    ];
    let null = Expr::literal(Value::Null, Type::nullable(Type::Nothing));
    as_call_of(call("if", vec![call("and", inside)?, time, null])?, &written, context)
}

/// Functions that take addresses for numbers.
const OF_NUMBERS: &[&str] = &[
    "bitAnd",
    "bitOr",
    "bitShiftLeft",
    "bitShiftRight",
    "bitTest",
    "bitXor",
    "divide",
    "intDiv",
    "minus",
    "modulo",
    "moduloOrZero",
    "multiply",
    "plus",
    "positiveModulo",
];

/// The argument as a number, where it is an address.
fn address_number(arg: Expr, context: &EvalContext) -> Result<Expr> {
    match arg.ty.base() {
        Type::Ipv4 => call_named("toUInt32", vec![arg], context),
        Type::Ipv6 => call_named("toUInt128", vec![arg], context),
        _ => Ok(arg),
    }
}

/// Element `i` of a tuple, counted from 1.
pub fn element(tuple: &Expr, i: usize, context: &EvalContext) -> Result<Expr> {
    let n = i as u64;
    let place = Expr::literal(Value::UInt(n), super::literal::unsigned_type(n));
    call_named("tupleElement", vec![tuple.clone(), place], context)
}

/// The elements of a tuple that is a literal.
pub(super) fn literal_elements(tuple: &Expr) -> Option<Vec<Expr>> {
    let (Some(Value::Tuple(values)), Type::Tuple(types)) = (tuple.as_literal(), &tuple.ty) else { return None };
    Some(values.iter().zip(types.iter()).map(|(v, (_, ty))| Expr::literal(v.clone(), ty.clone())).collect())
}

/// All `n` elements of a tuple.
pub fn elements(tuple: &Expr, n: usize, context: &EvalContext) -> Result<Vec<Expr>> {
    // A literal would be copied and computed whole for each.
    if let Some(all) = literal_elements(tuple).filter(|all| all.len() == n) {
        return Ok(all);
    }
    super::work::check_copies(tuple, n)?;
    (1..=n).map(|i| element(tuple, i, context)).collect()
}

/// A call whose type is already known.
pub fn typed_call(name: &str, args: Vec<Expr>, ty: Type, context: &EvalContext) -> Result<Expr> {
    let function = registry::find(name)
        .ok_or_else(|| Error::new(Code::LogicalError, format!("internal function {name} is missing")))?;
    fold(Expr { kind: ExprKind::Call { function, args }, ty }, context)
}

/// Bytes of a column's value, views of the same bytes counted each, up to which a constant is folded. As a literal it is there
/// for as long as the query runs, an array's elements take several times as much, and each use copies it; a larger one stays
/// a call, made once a batch.
const FOLDED: u64 = 4 << 20;

/// Whether a call is a constant where its arguments are.
fn keeps_constants(function: &Function, args: &[Expr]) -> bool {
    (function.deterministic || function.constant_in_query) && !(function.never_constant)(args)
}

fn reads_nothing(e: &Expr) -> bool {
    e.columns().is_empty() && !e.reads_parameters(0)
}

/// Whether it is a constant in ClickHouse's plan, as is what lambdas make of constants, which [`fold`] leaves. What has a mark is a
/// column there.
pub(super) fn is_planned_constant(e: &Expr) -> bool {
    let mut is_constant = reads_nothing(e) && !super::marks::has_any(e);
    e.visit(&mut |part| {
        if let ExprKind::Call { function, args } = &part.kind {
            is_constant &= keeps_constants(function, args);
        }
    });
    is_constant
}

/// Whether ClickHouse computes one value of it for all rows of a block.
fn is_one_value(e: &Expr) -> bool {
    match &e.kind {
        ExprKind::Call { function, .. } if function.always_zero => true,
        ExprKind::Call { function, args } if function.name == "identity" || keeps_constants(function, args) => {
            args.iter().all(is_one_value)
        }
        ExprKind::Lambda { .. } => reads_nothing(e) && e.deterministic(),
        _ => is_planned_constant(e),
    }
}

pub(super) fn fold(expr: Expr, context: &EvalContext) -> Result<Expr> {
    let ExprKind::Call { function, args } = &expr.kind else { return Ok(expr) };
    // What a lambda makes is no constant, in ClickHouse's analysis neither: types and errors depend on it.
    if !keeps_constants(function, args) || !args.iter().all(|e| e.as_literal().is_some()) {
        return Ok(expr);
    }
    let array = match eval(&expr, &[], 1, context)? {
        Column::Array(a) | Column::Const(a) => a,
        Column::Lambda(_) => return Ok(expr),
    };
    if value_bytes(&array) > FOLDED {
        return Ok(expr);
    }
    let value: Value = value_at(&array, 0, &expr.ty)?;
    Ok(Expr::literal(value, expr.ty))
}

/// The value in a type that holds every value of its own type.
pub fn coerce(expr: Expr, to: &Type, context: &EvalContext) -> Result<Expr> {
    if expr.ty == *to {
        return Ok(expr);
    }
    typed_call("__coerce", vec![expr], to.clone(), context)
}

/// `_CAST(expr, 'type')`: the value in the type as it is declared.
pub fn cast(expr: Expr, to: &Type, context: &EvalContext) -> Result<Expr> {
    if expr.ty == *to || expr.ty.in_session_zone() == *to {
        return Ok(expr);
    }
    let e = call_named("CAST", vec![expr, Expr::literal(Value::bytes(format!("{to:#}")), Type::String)], context)?;
    // A query's CAST keeps the zone of a time where the type names none, and gives up the name of a SimpleAggregateFunction for it.
    Ok(if e.ty.base().time_zone() == to.base().time_zone() { e } else { Expr { ty: to.clone(), ..e } })
}

/// Unsigned seconds as ClickHouse prints them: those beyond 63 bits are before 1970, and what is not in the years 1900 to 2299 has the
/// first or the last day of them, with its own time of day.
fn signed_seconds(seconds: Expr, context: &EvalContext) -> Result<Expr> {
    const DAY: i64 = 86_400;
    const YEARS: (i64, i64) = (-62_167_219_200, 253_402_300_799);
    const DAYS: (i64, i64) = (FIRST_DAY_OF_TABLE * DAY, LAST_DAY_OF_TABLE * DAY);
    let number = |n: i64| Expr::literal(Value::Int(n), Type::Int64);
    let call = |name: &str, args: Vec<Expr>| call_named(name, args, context);
    let signed = call("reinterpretAsInt64", vec![seconds])?;
    let clamped = call("greatest", vec![signed.clone(), number(YEARS.0)])?;
    let clamped = call("least", vec![clamped, number(YEARS.1)])?;
    let time = call("positiveModulo", vec![clamped, number(DAY)])?;
    let on = |day: i64| call("toInt64", vec![call("plus", vec![time.clone(), number(day)])?]);
    let before = call("less", vec![signed.clone(), number(DAYS.0)])?;
    let behind = call("greaterOrEquals", vec![signed.clone(), number(DAYS.1 + DAY)])?;
    call("multiIf", vec![before, on(DAYS.0)?, behind, on(DAYS.1)?, signed])
}
