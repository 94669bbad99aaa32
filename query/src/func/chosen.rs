//! Values chosen of several: one within bounds, and the first that is no default.

use super::blend::blend;
use super::coerce::coerce_in;
use super::num::{changed_floats, illegal};
use super::{Arg, Call, FUNCTION, Family, Function, LowCardinality, Nulls};
use crate::expr::metered::value_at;
use crate::expr::{internal, metered, repeat};
use crate::typing::common_type;
use arrow::array::{ArrayRef, BooleanArray, Scalar};
use arrow::compute::kernels::cmp;
use olly_types::{Code, Error, Result, Type, Value};
use std::cmp::Ordering;
use std::sync::Arc;

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "clamp",
        family: Family::Conditional,
        arity: (3, 3),
        syntax: "clamp(x, min, max)",
        description: "The value, or the nearer one of the bounds where it is beyond them.",
        examples: &["SELECT clamp(5, 1, 3)"],
        infer: |a| match common(a)? {
            ty if is_flat(&ty) || ty.is_wide() || ty.is_enum() => Ok(ty),
            ty @ (Type::FixedString(_) | Type::Ipv4 | Type::Ipv6) => Ok(ty),
            ty @ (Type::Array(_) | Type::Tuple(_) | Type::Map(..)) => Ok(ty.without_inner_dictionaries()),
            ty => Err(illegal(&ty, "clamp")),
        },
        eval: |c| {
            let (x, low, high) = (value(c, 0)?, value(c, 1)?, value(c, 2)?);
            // Arrow's comparisons take -0 for less than 0, and a NaN with a sign, as that of 0 / 0, for less than all.
            let unsigned = |f: f64| if f.is_nan() { f64::NAN } else { f + 0.0 };
            let [at, from, to] =
                [&x, &low, &high].map(|a| changed_floats(a, unsigned).unwrap_or_else(|| Arc::clone(a)));
            let less = |a: &ArrayRef, b: &ArrayRef| match is_flat(c.result.base()) {
                true => cmp::lt(a, b).map_err(internal),
                false => super::pairs::beats(a, b, c.result, Ordering::Less),
            };
            if less(&to, &from)?.true_count() > 0 {
                let text = "The minimum value cannot be greater than the maximum value for function clamp";
                return Err(Error::new(Code::BadArguments, text));
            }
            blend(&less(&at, &from)?, &low, &blend(&less(&to, &at)?, &high, &x)?)
        },
        ..FUNCTION
    },
    Function {
        name: "firstNonDefault",
        case_insensitive: true,
        family: Family::Conditional,
        nulls: Nulls::Own,
        low_cardinality: LowCardinality::Own,
        arity: (1, usize::MAX),
        syntax: "firstNonDefault(a, …)",
        description: "The first value that is not the default of its type, such as 0, '' or NULL; the default where all are.",
        examples: &["SELECT firstNonDefault(0, 5, 3)"],
        infer: common,
        eval: |c| {
            let default = repeat(&metered::array_of(&[Value::blank_of(c.result)], c.result)?, c.rows)?;
            // From the last one on, so that the first wins.
            let choose = |chosen, i| blend(&are_given(&c.array(i)?, &c.types[i])?, &value(c, i)?, &chosen);
            (0..c.args.len()).rev().try_fold(default, choose)
        },
        ..FUNCTION
    },
];

/// Whether Arrow's own comparison orders the values of a type.
fn is_flat(ty: &Type) -> bool {
    ty.is_number() || ty.is_decimal() || ty.is_temporal() || matches!(ty, Type::String | Type::Uuid)
}

fn common(args: &[Arg]) -> Result<Type> {
    common_type(&args.iter().map(|a| a.ty.clone()).collect::<Vec<_>>())
}

/// Which values are not the default of their type.
fn are_given(values: &ArrayRef, ty: &Type) -> Result<BooleanArray> {
    let none = Value::blank_of(ty);
    if is_flat(ty) {
        // Arrow too tells -0 from 0.
        return cmp::neq(values, &Scalar::new(metered::array_of(&[none], ty)?)).map_err(internal);
    }
    let given = (0..values.len()).map(|row| Ok(!is_same(&value_at(values, row, ty)?, &none)));
    Ok(BooleanArray::from(given.collect::<Result<Vec<bool>>>()?))
}

/// Whether values are the same bytes: -0 is not 0.
fn is_same(a: &Value, b: &Value) -> bool {
    match (a, b) {
        (Value::Float(a), Value::Float(b)) => a.to_bits() == b.to_bits(),
        (Value::Tuple(a), Value::Tuple(b)) => a.len() == b.len() && a.iter().zip(b.iter()).all(|(a, b)| is_same(a, b)),
        _ => a == b,
    }
}

/// An argument in the type of the result.
fn value(call: &Call<'_>, i: usize) -> Result<ArrayRef> {
    coerce_in(&call.array(i)?, &call.types[i], call.result, call.context)
}
