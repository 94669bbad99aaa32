//! Norms of vectors, distances between them and their products. A vector is an array of numbers, computed in one pass, or a
//! tuple, whose functions are sums of calls over its elements and typed so.

use super::array::{BASE, bounds, flat, item, list_of, lists, same_lengths};
use super::composed::{evaluate, type_of};
use super::num::*;
use super::real::Real;
use super::{Arg, Call, EvalContext, Function, NullableParameter};
use crate::bind::{call_named, elements};
use crate::expr::Expr;
use crate::typing::common_type;
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};

/// How the length of a vector is measured.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Norm {
    L1,
    L2,
    L2Squared,
    Linf,
    /// The exponent is one more argument.
    Lp,
}

/// The usual values of a declaration with this norm.
const fn of_vectors(norm: Norm) -> Function {
    let nullable_parameter =
        if matches!(norm, Norm::Lp) { NullableParameter::ToResult } else { NullableParameter::Given };
    Function { nullable_parameter, ..VECTORS }
}

const VECTORS: Function = Function { plain_inside: true, ..BASE };

macro_rules! norm {
    ($norm:ident, $args:literal, $p:literal, $three:literal, $name:literal $alias:literal, $distance:literal $distance_alias:literal, $doc:literal) => {
        &[
            Function {
                name: $name,
                low_cardinality: super::LowCardinality::Dictionary,
                aliases: &[$alias],
                arity: ($args, $args),
                syntax: concat!($name, "(v", $p, ")"),
                description: concat!("Length of a vector: ", $doc, "."),
                examples: &[concat!("SELECT ", $name, "([3, 4]", $three, ")")],
                infer: |a| norm_type(a, Norm::$norm, $name),
                eval: |c| norm(c, Norm::$norm, $name),
                ..of_vectors(Norm::$norm)
            },
            Function {
                name: $distance,
                low_cardinality: super::LowCardinality::Dictionary,
                aliases: &[$distance_alias],
                arity: ($args + 1, $args + 1),
                syntax: concat!($distance, "(v, w", $p, ")"),
                description: concat!("Distance of two points: ", $doc, " of their difference."),
                examples: &[concat!("SELECT ", $distance, "([1, 2], [4, 6]", $three, ")")],
                infer: |a| distance_type(a, Norm::$norm, $distance),
                eval: |c| distance(c, Norm::$norm, $distance),
                ..of_vectors(Norm::$norm)
            },
        ]
    };
}
macro_rules! normalize {
    ($norm:ident, $args:literal, $p:literal, $three:literal, $name:literal $alias:literal) => {
        Function {
            name: $name,
            aliases: &[$alias],
            arity: ($args, $args),
            syntax: concat!($name, "(v", $p, ")"),
            description: "The vector divided by its length.",
            examples: &[concat!("SELECT ", $name, "([3, 4]", $three, ")")],
            infer: |a| match norm_type(a, Norm::$norm, $name)? {
                ty if matches!(a[0].ty, Type::Array(_)) => Ok(Type::array(ty)),
                _ => type_of(a, |a, c| normalized(a, Norm::$norm, c)),
            },
            eval: |c| normalize(c, Norm::$norm, $name),
            ..of_vectors(Norm::$norm)
        }
    };
}

pub const L1: &[Function] =
    norm!(L1, 1, "", "", "L1Norm" "normL1", "L1Distance" "distanceL1", "the sum of absolute values");
pub const L2: &[Function] =
    norm!(L2, 1, "", "", "L2Norm" "normL2", "L2Distance" "distanceL2", "the square root of the sum of squares");
pub const SQUARED: &[Function] = norm!(
    L2Squared, 1, "", "", "L2SquaredNorm" "normL2Squared", "L2SquaredDistance" "distanceL2Squared", "the sum of squares"
);
pub const LINF: &[Function] =
    norm!(Linf, 1, "", "", "LinfNorm" "normLinf", "LinfDistance" "distanceLinf", "the largest absolute value");
pub const LP: &[Function] = norm!(
    Lp, 2, ", p", ", 3", "LpNorm" "normLp", "LpDistance" "distanceLp", "the p-th root of the sum of p-th powers"
);

pub const FUNCTIONS: &[Function] = &[
    normalize!(L1, 1, "", "", "L1Normalize" "normalizeL1"),
    normalize!(L2, 1, "", "", "L2Normalize" "normalizeL2"),
    normalize!(Linf, 1, "", "", "LinfNormalize" "normalizeLinf"),
    normalize!(Lp, 2, ", p", ", 3", "LpNormalize" "normalizeLp"),
    Function {
        name: "cosineDistance",
        aliases: &["distanceCosine"],
        arity: (2, 2),
        syntax: "cosineDistance(v, w)",
        description: "1 minus the cosine of the angle between two vectors.",
        examples: &["SELECT cosineDistance([1, 2], [2, 3])"],
        infer: |a| match (&a[0].ty, &a[1].ty) {
            (Type::Array(_), _) => of_arrays(a, "cosineDistance"),
            _ => type_of(a, cosine),
        },
        eval: |c| match &c.types[0] {
            Type::Array(_) => angles(c),
            _ => evaluate(c, cosine),
        },
        ..VECTORS
    },
    Function {
        name: "arrayDotProduct",
        arity: (2, 2),
        syntax: "arrayDotProduct(v, w)",
        description: "Sum of the products of the elements at each place.",
        examples: &["SELECT arrayDotProduct([1, 2, 3], [4, 5, 6])"],
        infer: |a| product_type(&a[0].ty, &a[1].ty),
        eval: dot_product,
        ..VECTORS
    },
];

/// Sums that the terms of a row go to in turn, as in ClickHouse's loops: the order of additions decides the last digits.
const LANES: usize = 16;
const DISTANCE_LANES: usize = 8;

/// The sum of `n` terms in so many lanes; `plus` adds one of them.
fn summed<T: Real>(n: usize, lanes: usize, plus: impl Fn(T, usize) -> T) -> T {
    let whole = n - n % lanes;
    let mut sums = [T::default(); LANES];
    for from in (0..whole).step_by(lanes) {
        for (i, sum) in sums[..lanes].iter_mut().enumerate() {
            *sum = plus(*sum, from + i);
        }
    }
    (whole..n).fold(sums.into_iter().fold(T::default(), T::add), plus)
}

/// The sum of the products of `n` pairs.
fn products<T: Real>(n: usize, lanes: usize, pair: impl Fn(usize) -> (T, T)) -> T {
    summed(n, lanes, |sum: T, i| {
        let (a, b) = pair(i);
        sum.plus_product(a, b)
    })
}

/// The length of a vector of `n` elements.
fn length<T: Real>(n: usize, lanes: usize, norm: Norm, p: f64, element: impl Fn(usize) -> T) -> T {
    let squares = || products(n, lanes, |i| [element(i); 2].into());
    match norm {
        Norm::L1 => summed(n, lanes, |sum: T, i| sum + element(i).abs()),
        Norm::L2Squared => squares(),
        Norm::L2 => T::sqrt(squares()),
        Norm::Linf => (0..n).fold(T::default(), |most, i| most.larger(element(i).abs())),
        Norm::Lp => summed(n, lanes, |sum: T, i| sum + element(i).abs().power(p)).power(1.0 / p),
    }
}

/// The exponent, argument `at`.
fn exponent(value: Option<&Value>, ty: &Type, name: &str) -> Result<f64> {
    let p = match value {
        _ if !ty.is_number() => {
            let text = format!("Argument p of function {name} must be a numeric constant");
            return Err(Error::new(Code::IllegalTypeOfArgument, text));
        }
        Some(Value::Float(p)) => *p,
        Some(value) => value.as_i128().map_or(f64::NAN, |n| n as f64),
        None => {
            return Err(Error::new(
                Code::IllegalColumn,
                format!("The last argument of function {name} must be constant"),
            ));
        }
    };
    if p.is_finite() && p >= 1.0 {
        return Ok(p);
    }
    let text = format!("Last argument for function {name} must be a finite number not less than one");
    Err(Error::new(Code::ArgumentOutOfBound, text))
}

/// The float that arrays of a type are computed in.
fn real_of(items: &Type, name: &str) -> Result<Type> {
    match items {
        Type::Float32 => Ok(Type::Float32),
        t if t.is_number() => Ok(Type::Float64),
        t => Err(Error::new(Code::IllegalTypeOfArgument, format!("Arguments of function {name} have nested type {t}"))),
    }
}

fn of_arrays(args: &[Arg], name: &str) -> Result<Type> {
    let items = args.iter().take(2).map(|a| item(&a.ty, name)).collect::<Result<Vec<_>>>()?;
    real_of(&common_type(&items)?, name)
}

fn norm_type(args: &[Arg], norm: Norm, name: &str) -> Result<Type> {
    if norm == Norm::Lp {
        exponent(args[1].constant.as_ref(), &args[1].ty, name)?;
    }
    match &args[0].ty {
        Type::Array(t) => real_of(t, name),
        Type::Tuple(_) => type_of(args, |a, c| tuple_norm(a, norm, c)),
        other => Err(illegal(other, name)),
    }
}

/// The exponent of a call, which only [`Norm::Lp`] has.
fn power_of(call: &Call<'_>, norm: Norm, name: &str) -> Result<f64> {
    let at = call.args.len() - 1;
    if norm == Norm::Lp { exponent(call.constant(at)?.as_ref(), &call.types[at], name) } else { Ok(1.0) }
}

/// Runs `$body` with `$T` the float of the result.
macro_rules! with_real {
    ($ty:expr, $T:ident => $body:expr) => {
        if *$ty == Type::Float32 {
            type $T = f32;
            $body
        } else {
            type $T = f64;
            $body
        }
    };
}

fn norm(call: &Call<'_>, norm: Norm, name: &str) -> Result<ArrayRef> {
    if !matches!(call.types[0], Type::Array(_)) {
        return evaluate(call, |a, c| tuple_norm(a, norm, c));
    }
    let (list, p) = (list_of(call, 0)?, power_of(call, norm, name)?);
    with_real!(call.result, T => {
        let items = natives::<T>(list.values())?;
        let row = |r| {
            let (from, to) = bounds(&list, r);
            length((to - from) as usize, LANES, norm, p, |i| items[from as usize + i])
        };
        Ok(array((0..call.rows).map(row).collect::<Vec<T>>()))
    })
}

fn normalize(call: &Call<'_>, norm: Norm, name: &str) -> Result<ArrayRef> {
    let Type::Array(real) = call.result else { return evaluate(call, |a, c| normalized(a, norm, c)) };
    let (list, p) = (list_of(call, 0)?, power_of(call, norm, name)?);
    with_real!(&**real, T => {
        let items = natives::<T>(&flat(&list))?;
        let mut out = Vec::with_capacity(items.len());
        let mut rest = items.as_slice();
        for n in list.offsets().lengths() {
            let (row, behind) = rest.split_at(n);
            let length: T = length(n, LANES, norm, p, |i| row[i]);
            out.extend(row.iter().map(|x| *x / length));
            rest = behind;
        }
        lists(call.result, list.offsets().lengths(), array(out))
    })
}

fn distance_type(args: &[Arg], norm: Norm, name: &str) -> Result<Type> {
    if norm == Norm::Lp {
        exponent(args[2].constant.as_ref(), &args[2].ty, name)?;
    }
    match &args[0].ty {
        Type::Array(_) => of_arrays(args, name),
        _ => type_of(args, |a, c| between(a, norm, c)),
    }
}

fn distance(call: &Call<'_>, norm: Norm, name: &str) -> Result<ArrayRef> {
    if !matches!(call.types[0], Type::Array(_)) {
        return evaluate(call, |a, c| between(a, norm, c));
    }
    let p = power_of(call, norm, name)?;
    fn apart<T: Real>(n: usize, norm: Norm, p: f64, x: &dyn Fn(usize) -> (T, T)) -> T {
        length(n, DISTANCE_LANES, norm, p, |i| {
            let (v, w) = x(i);
            v - w
        })
    }
    pairs(call, |n, x| apart(n, norm, p, x), |n, x| apart(n, norm, p, x))
}

fn angles(call: &Call<'_>) -> Result<ArrayRef> {
    fn angle<T: Real>(n: usize, x: &dyn Fn(usize) -> (T, T)) -> T {
        let v = length(n, DISTANCE_LANES, Norm::L2Squared, 2.0, |i| x(i).0);
        let w = length(n, DISTANCE_LANES, Norm::L2Squared, 2.0, |i| x(i).1);
        T::of_f64(1.0) - products(n, DISTANCE_LANES, x) / (v * w).sqrt()
    }
    pairs(call, angle::<f64>, angle::<f32>)
}

/// One number of each row's two arrays: of their length and the pair of elements at a place.
fn pairs(
    call: &Call<'_>,
    wide: impl Fn(usize, &dyn Fn(usize) -> (f64, f64)) -> f64,
    narrow: impl Fn(usize, &dyn Fn(usize) -> (f32, f32)) -> f32,
) -> Result<ArrayRef> {
    let vectors = [list_of(call, 0)?, list_of(call, 1)?];
    let [v, w] = &vectors;
    if !v.offsets().lengths().eq(w.offsets().lengths()) {
        return Err(Error::new(Code::SizesOfArraysDoNotMatch, "Array arguments must have equal sizes"));
    }
    let start = |list: &arrow::array::ListArray, r| bounds(list, r).0 as usize;
    macro_rules! rows {
        ($t:ty, $f:expr) => {{
            let (x, y) = (natives::<$t>(v.values())?, natives::<$t>(w.values())?);
            let row = |r| {
                let (a, b) = (start(v, r), start(w, r));
                $f(v.value_length(r) as usize, &|i| (x[a + i], y[b + i]))
            };
            Ok(array((0..call.rows).map(row).collect::<Vec<$t>>()))
        }};
    }
    if *call.result == Type::Float32 { rows!(f32, narrow) } else { rows!(f64, wide) }
}

pub(super) fn product_type(v: &Type, w: &Type) -> Result<Type> {
    const NAME: &str = "arrayDotProduct";
    let (v, w) = (item(v, NAME)?, item(w, NAME)?);
    if let Some(other) = [&v, &w].into_iter().find(|t| !t.is_number()) {
        let text = format!("Function {NAME} cannot process values of type {other}");
        return Err(Error::new(Code::IllegalTypeOfArgument, text));
    }
    if v == Type::Float32 && w == Type::Float32 {
        return Ok(Type::Float32);
    }
    Ok(call_named("multiply", vec![Expr::column(0, v), Expr::column(1, w)], &crate::expr::empty_context())?.ty)
}

fn dot_product(call: &Call<'_>) -> Result<ArrayRef> {
    if call.result.is_float() {
        return pairs(call, |n, x| products(n, LANES, x), |n, x| products(n, LANES, x));
    }
    // Whole numbers wrap in the width of the result.
    let vectors = same_lengths(call, 0)?;
    let (x, y) = (natives::<u64>(&flat(&vectors[0]))?, natives::<u64>(&flat(&vectors[1]))?);
    let mut products = x.into_iter().zip(y).map(|(x, y)| x.wrapping_mul(y));
    let sums = vectors[0].offsets().lengths().map(|n| products.by_ref().take(n).fold(0u64, u64::wrapping_add));
    crate::with_native!(call.result, T => Ok(array(sums.map(T::of_u64).collect::<Vec<T>>())))
}

// ---- tuples ----

fn parts(tuple: &Expr, context: &EvalContext) -> Result<Vec<Expr>> {
    match &tuple.ty {
        Type::Tuple(types) => elements(tuple, types.len(), context),
        other => Err(illegal(other, "a function of vectors")),
    }
}

fn tuple_norm(args: &[Expr], norm: Norm, context: &EvalContext) -> Result<Expr> {
    let call = |name: &str, args: Vec<Expr>| call_named(name, args, context);
    let p = || args.last().cloned().ok_or_else(|| Error::new(Code::LogicalError, "a norm without its exponent"));
    let mut sum: Option<Expr> = None;
    for x in parts(&args[0], context)? {
        let term = match norm {
            Norm::L2 | Norm::L2Squared => call("multiply", vec![x.clone(), x])?,
            Norm::L1 | Norm::Linf => call("abs", vec![x])?,
            Norm::Lp => call("pow", vec![call("abs", vec![x])?, p()?])?,
        };
        sum = Some(match sum {
            None => term,
            Some(sum) => call(if norm == Norm::Linf { "max2" } else { "plus" }, vec![sum, term])?,
        });
    }
    let Some(sum) = sum else { return Ok(super::composed::number(0)) };
    match norm {
        Norm::L2 => call("sqrt", vec![sum]),
        Norm::Lp => {
            let root = call("divide", vec![super::composed::number(1), p()?])?;
            call("pow", vec![sum, root])
        }
        _ => Ok(sum),
    }
}

fn normalized(args: &[Expr], norm: Norm, context: &EvalContext) -> Result<Expr> {
    let length = tuple_norm(args, norm, context)?;
    let Type::Tuple(items) = &args[0].ty else { return Err(illegal(&args[0].ty, "normalize")) };
    if *length.ty.base() == Type::Nothing {
        return call_named("tuple", vec![length.clone(); items.len()], context);
    }
    let parts = elements(&args[0], items.len(), context)?;
    let parts = parts.into_iter().map(|e| call_named("divide", vec![e, length.clone()], context));
    call_named("tuple", parts.collect::<Result<_>>()?, context)
}

fn between(args: &[Expr], norm: Norm, context: &EvalContext) -> Result<Expr> {
    let difference = call_named("tupleMinus", args[..2].to_vec(), context)?;
    tuple_norm(&[vec![difference], args[2..].to_vec()].concat(), norm, context)
}

fn cosine(args: &[Expr], context: &EvalContext) -> Result<Expr> {
    let length = |i: usize| tuple_norm(&args[i..=i], Norm::L2, context);
    let product = call_named("dotProduct", args.to_vec(), context)?;
    let lengths = call_named("multiply", vec![length(0)?, length(1)?], context)?;
    let cosine = call_named("divide", vec![product, lengths], context)?;
    let distance = call_named("minus", vec![super::composed::number(1), cosine], context)?;
    // Of elements that may be NULL ClickHouse computes none.
    Ok(if distance.ty.is_nullable() { Expr::literal(Value::Null, distance.ty) } else { distance })
}
