//! Tuples by the names of their elements.

use super::num::illegal;
use super::{Arg, Call, FUNCTION, Family, Function, LowCardinality, Nulls, PlainResult};
use crate::expr::{internal, metered};
use arrow::array::{Array, ArrayRef, AsArray, BinaryViewArray, ListArray, StructArray};
use arrow::datatypes::DataType;
use olly_types::ty::carrier_field;
use olly_types::{Code, Error, Result, Type};
use std::sync::Arc;

const TUPLE: Function = Function {
    family: Family::Tuple,
    arity: (1, 1),
    nulls: Nulls::Own,
    low_cardinality: LowCardinality::Own,
    ..FUNCTION
};

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "flattenTuple",
        plain_result: PlainResult::Whole,
        syntax: "flattenTuple(t)",
        description: "A named tuple with the elements of the tuples in it in their place; those in arrays as arrays.",
        examples: &["SELECT flattenTuple(CAST((1, (2, 3)), 'Tuple(a Int8, b Tuple(c Int8, d Int8))'))"],
        infer: |a| {
            let wrong = |text: String| Err(Error::new(Code::IllegalTypeOfArgument, text));
            match &a[0].ty {
                Type::Tuple(e) if e.is_empty() => wrong("Tuple cannot be empty for function 'flattenTuple'".into()),
                Type::Tuple(e) if e.iter().all(|(name, _)| name.is_some()) => {
                    let parts = parts(&a[0].ty).into_iter().map(|(name, ty, _)| (Some(name.into()), ty));
                    Ok(Type::Tuple(parts.collect()))
                }
                Type::Tuple(_) => {
                    wrong(format!("Tuple argument for function 'flattenTuple' must be named. Got '{}'", a[0].ty))
                }
                other => wrong(format!(
                    "Argument for function 'flattenTuple' must be Tuple or Nullable(Tuple). Got '{other}'"
                )),
            }
        },
        eval: |c| {
            let tuple = c.array(0)?;
            let columns = parts(&c.types[0]).into_iter().map(|(_, _, path)| Ok(part(&tuple, &c.types[0], &path)?.0));
            structure(c.result, columns.collect::<Result<_>>()?, c.rows)
        },
        ..TUPLE
    },
    Function {
        name: "tupleToNameValuePairs",
        plain_inside: true,
        syntax: "tupleToNameValuePairs(t)",
        description: "Names (or places) and values of the elements, which are of one type.",
        examples: &["SELECT tupleToNameValuePairs((3, 2, 1))"],
        infer: pairs_type,
        eval: pairs,
        ..TUPLE
    },
];

fn structure(ty: &Type, columns: Vec<ArrayRef>, rows: usize) -> Result<ArrayRef> {
    let DataType::Struct(fields) = ty.carrier() else { return Err(illegal(ty, "tuple")) };
    Ok(Arc::new(StructArray::try_new_with_length(fields, columns, None, rows).map_err(internal)?))
}

/// Name, type and place (an index for each tuple on the way) of all elements that are no tuples.
fn parts(ty: &Type) -> Vec<(String, Type, Vec<usize>)> {
    let Type::Tuple(elements) = ty else { return Vec::new() };
    let mut out = Vec::new();
    for (i, (name, ty)) in elements.iter().enumerate() {
        let name = name.as_ref().map_or_else(|| (i + 1).to_string(), |n| n.to_string());
        let (mut inner, mut arrays) = (ty, 0);
        while let Type::Array(t) = inner {
            (inner, arrays) = (t, arrays + 1);
        }
        match inner {
            Type::Tuple(e) if !e.is_empty() => {
                for (rest, ty, path) in parts(inner) {
                    let ty = (0..arrays).fold(ty, |t, _| Type::array(t));
                    out.push((format!("{name}.{rest}"), ty, [vec![i], path].concat()));
                }
            }
            _ => out.push((name, ty.clone(), vec![i])),
        }
    }
    out
}

/// The part of a tuple, or of arrays of tuples, at a place, with its type.
fn part(array: &ArrayRef, ty: &Type, path: &[usize]) -> Result<(ArrayRef, Type)> {
    match (ty, path) {
        (_, []) => Ok((Arc::clone(array), ty.clone())),
        (Type::Array(t), _) => {
            let list = array.as_list::<i32>();
            let (items, t) = part(list.values(), t, path)?;
            let list = ListArray::try_new(carrier_field("item", &t), list.offsets().clone(), items, None);
            Ok((Arc::new(list.map_err(internal)?), Type::array(t)))
        }
        (Type::Tuple(elements), [i, rest @ ..]) => {
            let (Some((_, t)), Some(column)) = (elements.get(*i), array.as_struct().columns().get(*i)) else {
                return Err(illegal(ty, "flattenTuple"));
            };
            part(column, t, rest)
        }
        _ => Err(illegal(ty, "flattenTuple")),
    }
}

fn pairs_type(args: &[Arg]) -> Result<Type> {
    let wrong = |text: &str| {
        Err(Error::new(
            Code::IllegalTypeOfArgument,
            format!("The argument tuple for function tupleToNameValuePairs must {text}"),
        ))
    };
    let Type::Tuple(elements) = &args[0].ty else { return Err(illegal(&args[0].ty, "tupleToNameValuePairs")) };
    match elements.first() {
        None => wrong("not be empty"),
        Some((_, first)) if elements.iter().any(|(_, t)| t != first) => wrong("contain just one type"),
        Some((_, first)) => Ok(Type::array(Type::tuple([Type::String, first.clone()]))),
    }
}

fn pairs(call: &Call<'_>) -> Result<ArrayRef> {
    let (Type::Tuple(elements), Type::Array(pair)) = (&call.types[0], call.result) else {
        return Err(illegal(&call.types[0], "tupleToNameValuePairs"));
    };
    let n = elements.len();
    let tuple = call.array(0)?;
    let columns: Vec<&dyn Array> = tuple.as_struct().columns().iter().map(|c| c.as_ref()).collect();
    let places: Vec<(usize, usize)> = (0..call.rows).flat_map(|row| (0..n).map(move |i| (i, row))).collect();
    let names: Vec<String> = elements
        .iter()
        .enumerate()
        .map(|(i, (name, _))| name.as_ref().map_or_else(|| (i + 1).to_string(), |n| n.to_string()))
        .collect();
    let names = BinaryViewArray::from_iter_values(places.iter().map(|(i, _)| names[*i].as_bytes()));
    let values = if call.rows == 0 {
        columns[0].slice(0, 0)
    } else {
        metered::interleave(&columns, &places).map_err(internal)?
    };
    super::array::lists(call.result, vec![n; call.rows], structure(pair, vec![Arc::new(names), values], places.len())?)
}
