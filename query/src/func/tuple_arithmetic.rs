//! Arithmetic over the elements of tuples: each function is the scalar one applied element by element, and typed so.

use super::composed::type_of;
use super::{Arg, Call, FUNCTION, Family, Function, LowCardinality, Nulls};
use crate::bind::call_named;
use crate::expr::Expr;
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type};

const TUPLES: Function = Function {
    family: Family::Tuple,
    arity: (2, 2),
    nulls: Nulls::Own,
    low_cardinality: LowCardinality::Plain,
    plain_inside: true,
    ..FUNCTION
};

macro_rules! by_element {
    ($name:literal, $aliases:expr, $arity:literal, $shape:ident, $scalar:literal, $doc:literal, $example:literal) => {
        Function {
            name: $name,
            aliases: $aliases,
            arity: arity(Shape::$shape, $arity),
            tells_too_few: matches!(Shape::$shape, Shape::Pairs),
            syntax: $name,
            description: $doc,
            examples: &[$example],
            infer: |a| infer(a, Shape::$shape, $scalar, $name),
            eval: |c| evaluate(c, Shape::$shape, $scalar, $name),
            ..TUPLES
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    by_element!(
        "tuplePlus",
        &["vectorSum"],
        2,
        Pairs,
        "plus",
        "Sums of the elements at each place.",
        "SELECT tuplePlus((1, 2), (3, 4))"
    ),
    by_element!(
        "tupleMinus",
        &["vectorDifference"],
        2,
        Pairs,
        "minus",
        "Differences of the elements at each place.",
        "SELECT tupleMinus((1, 2), (3, 4))"
    ),
    by_element!(
        "tupleMultiply",
        &[],
        2,
        Pairs,
        "multiply",
        "Products of the elements at each place.",
        "SELECT tupleMultiply((1, 2), (3, 4))"
    ),
    by_element!(
        "tupleDivide",
        &[],
        2,
        Pairs,
        "divide",
        "Quotients of the elements at each place.",
        "SELECT tupleDivide((1, 2), (3, 4))"
    ),
    by_element!(
        "tupleIntDiv",
        &[],
        2,
        Pairs,
        "intDiv",
        "Whole quotients of the elements at each place.",
        "SELECT tupleIntDiv((5, 6), (2, 4))"
    ),
    by_element!(
        "tupleIntDivOrZero",
        &[],
        2,
        Pairs,
        "intDivOrZero",
        "Whole quotients of the elements at each place, 0 where the divisor is.",
        "SELECT tupleIntDivOrZero((5, 6), (0, 4))"
    ),
    by_element!(
        "tupleModulo",
        &[],
        2,
        Pairs,
        "modulo",
        "Remainders of the elements at each place.",
        "SELECT tupleModulo((5, 6), (2, 4))"
    ),
    by_element!(
        "tupleNegate",
        &[],
        1,
        Each,
        "negate",
        "The elements with the other sign.",
        "SELECT tupleNegate((1, 2))"
    ),
    by_element!(
        "tupleMultiplyByNumber",
        &[],
        2,
        ByNumber,
        "multiply",
        "The elements times a number.",
        "SELECT tupleMultiplyByNumber((1, 2), 3)"
    ),
    by_element!(
        "tupleDivideByNumber",
        &[],
        2,
        ByNumber,
        "divide",
        "The elements divided by a number.",
        "SELECT tupleDivideByNumber((1, 2), 2)"
    ),
    by_element!(
        "tupleIntDivByNumber",
        &[],
        2,
        ByNumber,
        "intDiv",
        "Whole quotients of the elements and a number.",
        "SELECT tupleIntDivByNumber((5, 6), 2)"
    ),
    by_element!(
        "tupleIntDivOrZeroByNumber",
        &[],
        2,
        ByNumber,
        "intDivOrZero",
        "Whole quotients of the elements and a number, 0 where that is 0.",
        "SELECT tupleIntDivOrZeroByNumber((5, 6), 2)"
    ),
    by_element!(
        "tuplePositiveModuloByNumber",
        &[],
        2,
        ByNumber,
        "positiveModulo",
        "Remainders of the elements and a number, none of them negative.",
        "SELECT tuplePositiveModuloByNumber((5, -6), 4)"
    ),
    by_element!(
        "tupleHammingDistance",
        &[],
        2,
        Sum,
        "notEquals",
        "Number of places at which the tuples differ.",
        "SELECT tupleHammingDistance((1, 2, 3), (3, 2, 1))"
    ),
    by_element!(
        "tupleModuloByNumber",
        &[],
        2,
        ByNumber,
        "modulo",
        "Remainders of the elements and a number.",
        "SELECT tupleModuloByNumber((5, 6), 4)"
    ),
    by_element!(
        "dotProduct",
        &["scalarProduct"],
        2,
        Sum,
        "multiply",
        "Sum of the products at each place.",
        "SELECT dotProduct((1, 2), (3, 4))"
    ),
];

/// The function of tuples that an operator stands for, and whether its arguments change places.
pub(crate) fn of_operator(name: &str, types: &[&Type]) -> Option<(&'static str, bool)> {
    let tuple = |t: &Type| matches!(t, Type::Tuple(_));
    let number = |t: &Type| super::wide::is_number(t.base());
    Some(match (name, types) {
        ("plus", [a, b]) if tuple(a) && tuple(b) => ("tuplePlus", false),
        ("minus", [a, b]) if tuple(a) && tuple(b) => ("tupleMinus", false),
        ("multiply", [a, b]) if tuple(a) && tuple(b) => ("dotProduct", false),
        ("multiply", [a, b]) if tuple(a) && number(b) => ("tupleMultiplyByNumber", false),
        ("multiply", [a, b]) if number(a) && tuple(b) => ("tupleMultiplyByNumber", true),
        ("divide", [a, b]) if tuple(a) && number(b) => ("tupleDivideByNumber", false),
        ("intDiv", [a, b]) if tuple(a) && number(b) => ("tupleIntDivByNumber", false),
        ("modulo", [a, b]) if tuple(a) && number(b) => ("tupleModuloByNumber", false),
        ("negate", [a]) if tuple(a) => ("tupleNegate", false),
        _ => return None,
    })
}

#[derive(Clone, Copy)]
enum Shape {
    /// Of two tuples; with more, of the result and the next one.
    Pairs,
    Each,
    ByNumber,
    /// The sum of the pairs' results.
    Sum,
}

const fn arity(shape: Shape, least: usize) -> (usize, usize) {
    (least, if matches!(shape, Shape::Pairs) { usize::MAX } else { least })
}

fn elements(e: &Expr, name: &str, context: &super::EvalContext) -> Result<Vec<Expr>> {
    let Type::Tuple(types) = &e.ty else { return Err(super::num::illegal(&e.ty, name)) };
    crate::bind::elements(e, types.len(), context)
}

/// The call as calls of scalar functions.
fn expand(args: &[Expr], shape: Shape, scalar: &str, name: &str, context: &super::EvalContext) -> Result<Expr> {
    if let ("dotProduct", Type::Array(_)) = (name, &args[0].ty) {
        return call_named("arrayDotProduct", args.to_vec(), context);
    }
    let left = elements(&args[0], name, context)?;
    let results: Vec<Expr> = match shape {
        Shape::Each => left.into_iter().map(|e| call_named(scalar, vec![e], context)).collect::<Result<_>>()?,
        Shape::ByNumber
            if !super::wide::is_number(args[1].ty.base()) && args[1].ty.base().decimal_digits().is_none() =>
        {
            return Err(super::num::illegal(&args[1].ty, name));
        }
        Shape::ByNumber => {
            left.into_iter().map(|e| call_named(scalar, vec![e, args[1].clone()], context)).collect::<Result<_>>()?
        }
        Shape::Pairs | Shape::Sum => {
            let mut left = left;
            for next in &args[1..] {
                let right = elements(next, name, context)?;
                if left.len() != right.len() {
                    let text = format!(
                        "Expected tuples of the same size as arguments of function {name}, got {} and {}",
                        args[0].ty, next.ty
                    );
                    return Err(Error::new(Code::IllegalTypeOfArgument, text));
                }
                let pairs = left.into_iter().zip(right);
                left = pairs.map(|(a, b)| call_named(scalar, vec![a, b], context)).collect::<Result<_>>()?;
            }
            left
        }
    };
    if !matches!(shape, Shape::Sum) {
        return call_named("tuple", results, context);
    }
    let mut sum: Option<Expr> = None;
    for product in results {
        sum = Some(match sum {
            None => product,
            Some(sum) => call_named("plus", vec![sum, product], context)?,
        });
    }
    sum.ok_or_else(|| Error::unsupported(format!("{name} of empty tuples")))
}

fn infer(args: &[Arg], shape: Shape, scalar: &str, name: &str) -> Result<Type> {
    type_of(args, |args, context| expand(args, shape, scalar, name, context))
}

fn evaluate(call: &Call<'_>, shape: Shape, scalar: &str, name: &str) -> Result<ArrayRef> {
    super::composed::evaluate(call, |args, context| expand(args, shape, scalar, name, context))
}
