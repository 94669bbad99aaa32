//! Functions that say nothing new: each is a call of others, and is typed and computed as that call.

use super::{Arg, Call, EvalContext, FUNCTION, Family, Function, LowCardinality, Nulls, PlainResult};
use crate::bind::call_named;
use crate::expr::{Expr, empty_context, eval};
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};

/// What they have in common: NULL is the business of the calls inside.
pub(super) const COMPOSED: Function =
    Function { nulls: Nulls::Own, low_cardinality: LowCardinality::Dictionary, arity: (2, 2), ..FUNCTION };

macro_rules! composed {
    ($name:literal, $aliases:expr, $family:ident, $arity:literal, $syntax:literal, $doc:literal, $example:literal, $build:expr) => {
        Function {
            name: $name,
            aliases: $aliases,
            family: Family::$family,
            arity: ($arity, $arity),
            syntax: $syntax,
            description: $doc,
            examples: &[$example],
            infer: |a| type_of(a, $build),
            eval: |c| evaluate(c, $build),
            ..COMPOSED
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "nowInBlock",
        family: Family::DateTime,
        deterministic: false,
        arity: (0, 1),
        syntax: "nowInBlock([zone])",
        description: "The time at which a block of rows is computed.",
        examples: &["SELECT toDate(nowInBlock()) = today()"],
        infer: |a| type_of(a, |a, c| call_named("now", a.to_vec(), c)),
        eval: |c| at_present(c, "now"),
        ..COMPOSED
    },
    Function {
        name: "nowInBlock64",
        family: Family::DateTime,
        deterministic: false,
        arity: (0, 2),
        syntax: "nowInBlock64([digits[, zone]])",
        description: "The time at which a block of rows is computed, with fractions of seconds.",
        examples: &["SELECT toDate(nowInBlock64(6)) = today()"],
        infer: |a| type_of(a, |a, c| call_named("now64", a.to_vec(), c)),
        eval: |c| at_present(c, "now64"),
        ..COMPOSED
    },
    Function {
        name: "localtime",
        family: Family::DateTime,
        case_insensitive: true,
        deterministic: false,
        arity: (0, 0),
        constant_in_query: true,
        syntax: "localtime()",
        description: "The time of day when the query began.",
        examples: &["SELECT localtime() <= toTime(now())"],
        infer: |a| type_of(a, |_, c| call_named("toTime", vec![call_named("now", Vec::new(), c)?], c)),
        eval: |c| evaluate(c, |_, c| call_named("toTime", vec![call_named("now", Vec::new(), c)?], c)),
        ..COMPOSED
    },
    Function {
        name: "nested",
        family: Family::Array,
        arity: (2, usize::MAX),
        syntax: "nested(names, a, …)",
        description: "An array of tuples with names, one of each place of the arrays.",
        examples: &["SELECT nested(['a', 'b'], [1, 2], ['x', 'y'])"],
        plain_result: PlainResult::No,
        infer: |a| type_of(a, nested),
        eval: |c| evaluate(c, nested),
        ..COMPOSED
    },
    composed!(
        "addDate",
        &[],
        DateTime,
        2,
        "addDate(time, INTERVAL n unit)",
        "The time so much later.",
        "SELECT addDate(toDate('2024-01-31'), INTERVAL 1 MONTH)",
        |a, c| shifted(a, "plus", c)
    ),
    composed!(
        "subDate",
        &[],
        DateTime,
        2,
        "subDate(time, INTERVAL n unit)",
        "The time so much earlier.",
        "SELECT subDate(toDate('2024-01-31'), INTERVAL 1 DAY)",
        |a, c| shifted(a, "minus", c)
    ),
    composed!(
        "timeDiff",
        &[],
        DateTime,
        2,
        "timeDiff(start, end)",
        "Seconds between two times.",
        "SELECT timeDiff(toDateTime('2024-01-01 00:00:00'), toDateTime('2024-01-01 00:01:00'))",
        |a, c| call_named("dateDiff", [vec![text("second")], a.to_vec()].concat(), c)
    ),
    composed!(
        "divideOrNull",
        &[],
        Arithmetic,
        2,
        "divideOrNull(a, b)",
        "Quotient as Float64, NULL where the divisor is 0.",
        "SELECT divideOrNull(1, 0)",
        |a, c| quotient(a, "divide", "divideOrNull", c)
    ),
    composed!(
        "intDivOrNull",
        &[],
        Arithmetic,
        2,
        "intDivOrNull(a, b)",
        "Quotient rounded towards zero, NULL where there is none.",
        "SELECT intDivOrNull(5, 0)",
        |a, c| quotient(a, "intDivOrZero", "intDivOrNull", c)
    ),
    composed!(
        "moduloOrNull",
        &["modOrNull"],
        Arithmetic,
        2,
        "moduloOrNull(a, b)",
        "Remainder with the sign of the dividend, NULL where the divisor is 0.",
        "SELECT moduloOrNull(5, 0)",
        |a, c| quotient(a, "moduloOrZero", "moduloOrNull", c)
    ),
    composed!("sqr", &[], Math, 1, "sqr(x)", "The value times itself.", "SELECT sqr(3)", |a, c| {
        call_named("multiply", [a, a].concat(), c)
    }),
    composed!(
        "ifNotFinite",
        &[],
        Math,
        2,
        "ifNotFinite(x, y)",
        "x, or y where x is not finite.",
        "SELECT ifNotFinite(1 / 0, 5)",
        |a, c| call_named(
            "if",
            [vec![call_named("isFinite", a.iter().take(1).cloned().collect(), c)?], a.to_vec()].concat(),
            c
        )
    ),
    composed!(
        "notMatch",
        &[],
        StringSearch,
        2,
        "notMatch(s, pattern)",
        "Whether no part of the string matches the regular expression.",
        "SELECT notMatch('abc', 'x')",
        |a, c| call_named("not", vec![call_named("match", a.to_vec(), c)?], c)
    ),
    Function {
        low_cardinality: LowCardinality::Own,
        never_constant: super::array_search::is_of_map,
        ..composed!(
            "notHas",
            &[],
            Array,
            2,
            "notHas(a, x)",
            "Whether the array lacks an element.",
            "SELECT notHas([1, 2], 3)",
            |a, c| call_named("not", vec![call_named("has", a.to_vec(), c)?], c)
        )
    },
    composed!(
        "arrayFlattenedLength",
        &[],
        Array,
        1,
        "arrayFlattenedLength(a)",
        "Number of elements at the bottom of arrays of arrays.",
        "SELECT arrayFlattenedLength([[1, 2], [3]])",
        |a, c| call_named("length", vec![call_named("arrayFlatten", a.to_vec(), c)?], c)
    ),
];

/// An array of tuples with names, of arrays of one length.
fn nested(args: &[Expr], context: &EvalContext) -> Result<Expr> {
    let illegal = |text: String| Err(Error::new(Code::IllegalTypeOfArgument, text));
    let [names, arrays @ ..] = args else { return illegal("Function nested needs names and arrays".into()) };
    let names = match (&names.ty, names.as_literal()) {
        (Type::Array(item), Some(Value::Array(names))) if item.is_string() => names,
        (ty, _) => {
            return illegal(format!("First argument for function nested must be constant array of strings, got {ty}"));
        }
    };
    if names.len() != arrays.len() {
        let text = format!(
            "Size of nested names array for function nested does not match arrays arguments size. Actual {}. Expected {}",
            names.len(),
            arrays.len()
        );
        return Err(Error::new(Code::BadArguments, text));
    }
    let zipped = call_named("arrayZip", arrays.to_vec(), context)?;
    let Type::Array(item) = &zipped.ty else { return Ok(zipped) };
    let Type::Tuple(elements) = &**item else { return Ok(zipped) };
    let named = names.iter().zip(elements.iter()).zip(arrays).map(|((name, (_, plain)), array)| {
        // Unlike arrayZip it keeps LowCardinality.
        let ty = if let Type::Array(own) = &array.ty { &**own } else { plain };
        let name = String::from_utf8_lossy(name.as_bytes().unwrap_or_default()).into_owned();
        (Some(std::sync::Arc::from(name)), ty.clone())
    });
    let named = Type::array(Type::Tuple(named.collect()));
    crate::bind::coerce(zipped, &named, context)
}

/// A constant text.
pub(super) fn text(s: &str) -> Expr {
    Expr::literal(Value::bytes(s), Type::String)
}

/// A constant of the least unsigned type.
pub(super) fn number(n: u8) -> Expr {
    Expr::literal(Value::UInt(u64::from(n)), Type::UInt8)
}

/// The type of what `build` makes of the arguments.
pub(super) fn type_of(args: &[Arg], build: impl Fn(&[Expr], &EvalContext) -> Result<Expr>) -> Result<Type> {
    let args: Vec<Expr> = args
        .iter()
        .enumerate()
        .map(|(i, a)| match &a.constant {
            Some(value) => Expr::literal(value.clone(), a.ty.clone()),
            None => Expr::column(i, a.ty.clone()),
        })
        .collect();
    Ok(build(&args, &empty_context())?.ty)
}

/// What a function of the query's start would give if the query began now.
fn at_present(call: &Call<'_>, name: &str) -> Result<ArrayRef> {
    let now = call.context.clock.as_ref().map_or(call.context.now, |clock| clock.now());
    let context = EvalContext { now, ..call.context.clone() };
    evaluate(&Call { context: &context, ..*call }, |a, c| call_named(name, a.to_vec(), c))
}

/// The values of what `build` makes of the arguments.
pub(super) fn evaluate(call: &Call<'_>, build: impl Fn(&[Expr], &EvalContext) -> Result<Expr>) -> Result<ArrayRef> {
    let args = call.types.iter().enumerate().map(|(i, ty)| match call.constant(i)? {
        Some(value) => Ok(Expr::literal(value, ty.clone())),
        None => Ok(Expr::column(i, ty.clone())),
    });
    let whole = build(&args.collect::<Result<Vec<_>>>()?, call.context)?;
    eval(&whole, call.args, call.rows, call.context)?.into_array(call.rows)
}

fn shifted(args: &[Expr], operator: &str, context: &EvalContext) -> Result<Expr> {
    match args {
        [_, interval] if !matches!(interval.ty.base(), Type::Interval(_)) => {
            let text = format!("Illegal type {} of 2nd argument of a function that adds an interval", interval.ty);
            Err(Error::new(Code::IllegalTypeOfArgument, text))
        }
        [time, interval] if time.ty.is_string() => {
            let time = call_named("toDateTime64", vec![time.clone(), number(3)], context)?;
            call_named(operator, vec![time, interval.clone()], context)
        }
        _ => call_named(operator, args.to_vec(), context),
    }
}

/// A quotient or remainder, NULL where the divisor is 0 or the type does not hold the quotient (the least number by -1).
fn quotient(args: &[Expr], total: &str, name: &str, context: &EvalContext) -> Result<Expr> {
    let [a, b] = args else { return Err(Error::new(Code::LogicalError, "two arguments are expected")) };
    if let Some(other) = args.iter().find(|e| !super::wide::is_number(e.ty.base()) && *e.ty.base() != Type::Nothing) {
        return Err(super::num::illegal(&other.ty, name));
    }
    let call = |name: &str, args: Vec<Expr>| call_named(name, args, context);
    let value = call(total, args.to_vec())?;
    let mut none = call("equals", vec![b.clone(), number(0)])?;
    let signs =
        [a, b].map(|e| e.ty.base().is_unsigned_integer() || matches!(e.ty.base(), Type::Wide(w) if !w.is_signed()));
    let bytes = |e: &Expr| super::wide::shape(e.ty.base()).map_or(0, |(_, bytes)| bytes);
    let least = match total {
        // Beside a wider dividend an unsigned divisor stays what it is.
        "intDivOrZero" => signs != [true, true] && !(signs[1] && (bytes(a) == 0 || bytes(b) < bytes(a))),
        "moduloOrZero" => [a, b].iter().all(|e| matches!(super::wide::shape(e.ty.base()), Some((true, _)))),
        _ => false,
    };
    if least {
        // Beside a signed dividend ClickHouse takes the greatest unsigned divisor for -1.
        let minus_one = match signs {
            [_, true] => call("equals", vec![call("bitNot", vec![b.clone()])?, number(0)])?,
            _ => call("equals", vec![b.clone(), Expr::literal(Value::Int(-1), Type::Int8)])?,
        };
        // Of a fraction the quotient is 0 as well.
        let whole = if a.ty.base().is_float() { call("trunc", vec![a.clone()])? } else { a.clone() };
        let lost = vec![
            minus_one,
            call("equals", vec![call("intDivOrZero", args.to_vec())?, number(0)])?,
            call("notEquals", vec![whole, number(0)])?,
        ];
        none = call("or", vec![none, call("and", lost)?])?;
    }
    let null = Expr::literal(Value::Null, Type::nullable(Type::Nothing));
    call("if", vec![none, null, value])
}
