//! Functions of vectors of numbers with an index, as groupNumericIndexedVector's states hold them (`agg::numeric_vector`).

use super::coerce::coerce;
use super::num::{Native, array, illegal, natives, vals};
use super::state_column::{StateColumn, each, states};
use super::{Arg, Call, FUNCTION, Family, Function};
use crate::agg::numeric_vector::{NAME, Numbers, Vector};
use crate::expr::meter;
use crate::with_native;
use arrow::array::{Array, ArrayRef, AsArray};
use arrow::buffer::OffsetBuffer;
use olly_types::ty::StateOf;
use olly_types::{Code, Error, Result, Type};
use std::collections::BTreeSet;
use std::sync::Arc;

const BASE: Function = Function { family: Family::Math, arity: (1, 1), ..FUNCTION };

/// A vector of two, or of one and a number.
macro_rules! pointwise {
    ($name:literal, $doc:literal, $f:expr) => {
        Function {
            name: $name,
            arity: (2, 2),
            syntax: concat!($name, "(vector, vector or number)"),
            description: $doc,
            examples: &[concat!(
                "SELECT numericIndexedVectorToMap(",
                $name,
                "(numericIndexedVectorBuild(map(1, 10, 2, 20)), 10))"
            )],
            infer: |a| pointwise_type(a, $name),
            eval: |c| pointwise(c, $f),
            ..BASE
        }
    };
}

/// A vector of ones where the numbers compare so.
macro_rules! compared {
    ($name:literal, $doc:literal, $f:expr) => {
        pointwise!($name, $doc, |numbers, a, b| {
            let f: fn(&i64, &i64) -> bool = $f;
            if f(&a.kept, &b.kept) { numbers.keep(1.0).map(Some) } else { Ok(None) }
        })
    };
}

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "numericIndexedVectorBuild",
        syntax: "numericIndexedVectorBuild(map)",
        description: "The vector of a map from index to number.",
        examples: &["SELECT numericIndexedVectorCardinality(numericIndexedVectorBuild(map(1, 10, 2, 20)))"],
        infer: |a| match a[0].ty.unnamed() {
            Type::Map(index, value) => {
                let sides = [index, value].map(|t| t.without_low_cardinality().clone());
                Numbers::of(&sides[0], &sides[1])?;
                Ok(Type::AggregateFunction(Arc::new(StateOf::new(NAME, &[], &sides))))
            }
            other => Err(illegal(other, "numericIndexedVectorBuild")),
        },
        eval: built,
        ..BASE
    },
    Function {
        name: "numericIndexedVectorToMap",
        syntax: "numericIndexedVectorToMap(vector)",
        description: "The map from index to number.",
        examples: &["SELECT numericIndexedVectorToMap(numericIndexedVectorBuild(map(1, 10, 2, 20)))"],
        infer: |a| sides(&a[0].ty, "numericIndexedVectorToMap").map(|[index, value]| Type::map(index, value)),
        eval: mapped,
        ..BASE
    },
    Function {
        name: "numericIndexedVectorCardinality",
        syntax: "numericIndexedVectorCardinality(vector)",
        description: "Number of indices.",
        examples: &["SELECT numericIndexedVectorCardinality(numericIndexedVectorBuild(map(1, 10, 2, 20)))"],
        infer: |a| sides(&a[0].ty, "numericIndexedVectorCardinality").map(|_| Type::UInt64),
        eval: |c| {
            let vectors = vectors(c, 0)?;
            Ok(array(each(c.rows, |row| Ok(vectors.get(row)?.0.len() as u64))?))
        },
        ..BASE
    },
    Function {
        name: "numericIndexedVectorAllValueSum",
        syntax: "numericIndexedVectorAllValueSum(vector)",
        description: "Sum of the numbers.",
        examples: &["SELECT numericIndexedVectorAllValueSum(numericIndexedVectorBuild(map(1, 10, 2, 20)))"],
        infer: |a| sides(&a[0].ty, "numericIndexedVectorAllValueSum").map(|_| Type::Float64),
        eval: |c| {
            let (vectors, numbers) = (vectors(c, 0)?, numbers(&c.types[0])?);
            Ok(array(each(c.rows, |row| Ok(vectors.get(row)?.total(numbers)))?))
        },
        ..BASE
    },
    Function {
        name: "numericIndexedVectorGetValue",
        arity: (2, 2),
        syntax: "numericIndexedVectorGetValue(vector, index)",
        description: "The number of an index; 0 where there is none.",
        examples: &["SELECT numericIndexedVectorGetValue(numericIndexedVectorBuild(map(1, 10, 2, 20)), 2)"],
        infer: |a| {
            let [_, value] = sides(&a[0].ty, "numericIndexedVectorGetValue")?;
            if a[1].ty.is_number() { Ok(value) } else { Err(illegal(&a[1].ty, "numericIndexedVectorGetValue")) }
        },
        eval: |c| {
            let (vectors, numbers) = (vectors(c, 0)?, numbers(&c.types[0])?);
            let [index, _] = sides(&c.types[0], "numericIndexedVectorGetValue")?;
            let indices = natives::<i64>(&as_type(c, 1, &index)?)?;
            let value = |row: usize| Ok(vectors.get(row)?.0.get(&indices[row]).copied().unwrap_or(0));
            let values = each(c.rows, value)?;
            if let Numbers::Integers(..) = numbers {
                return column(numbers, values, c.result);
            }
            // ClickHouse takes the sign of a float for a digit here, so that a negative one is 2^40 more.
            const BESIDE: f64 = (1u64 << 40) as f64;
            let float = |v: i64| numbers.float(v) + if v < 0 { BESIDE } else { 0.0 };
            with_native!(c.result, T => Ok(array(values.into_iter().map(|v| T::of_f64(float(v))).collect::<Vec<T>>())))
        },
        ..BASE
    },
    pointwise!("numericIndexedVectorPointwiseAdd", "Sums of the numbers of each index.", |numbers, a, b| {
        Ok(Some(numbers.sum(a.kept, b.kept)))
    }),
    pointwise!(
        "numericIndexedVectorPointwiseSubtract",
        "Differences of the numbers of each index.",
        |numbers, a, b| { Ok(Some(numbers.sum(a.kept, b.kept.wrapping_neg()))) }
    ),
    pointwise!("numericIndexedVectorPointwiseMultiply", "Products of the numbers of each index.", |numbers, a, b| {
        numbers.keep(a.value * b.value).map(Some)
    }),
    pointwise!(
        "numericIndexedVectorPointwiseDivide",
        "Quotients of the numbers of each index; 0 where the second one is 0.",
        |numbers, a, b| match (numbers, b.kept) {
            (_, 0) => Ok(Some(0)),
            (Numbers::Integers(..), by) => Ok(Some(numbers.sum(a.kept.wrapping_div(by), 0))),
            _ => numbers.keep(a.value / b.value).map(Some),
        }
    ),
    compared!("numericIndexedVectorPointwiseEqual", "1 for each index whose numbers are equal.", i64::eq),
    compared!("numericIndexedVectorPointwiseNotEqual", "1 for each index whose numbers differ.", i64::ne),
    compared!("numericIndexedVectorPointwiseLess", "1 for each index whose first number is less.", i64::lt),
    compared!("numericIndexedVectorPointwiseLessEqual", "1 for each index whose first number is not greater.", i64::le),
    compared!("numericIndexedVectorPointwiseGreater", "1 for each index whose first number is greater.", i64::gt),
    compared!("numericIndexedVectorPointwiseGreaterEqual", "1 for each index whose first number is not less.", i64::ge),
];

/// Types of index and number.
fn sides(ty: &Type, name: &str) -> Result<[Type; 2]> {
    match ty {
        Type::AggregateFunction(s) if &*s.function == NAME && s.parameters()?.is_empty() => match &*s.arguments {
            [index, value] => Ok([index, value].map(|t| t.without_low_cardinality().clone())),
            _ => Err(illegal(ty, name)),
        },
        _ => Err(illegal(ty, name)),
    }
}

fn numbers(ty: &Type) -> Result<Numbers> {
    let [index, value] = sides(ty, NAME)?;
    Numbers::of(&index, &value)
}

fn vectors(call: &Call<'_>, i: usize) -> Result<StateColumn<Vector>> {
    StateColumn::of(call, i, Vector::read)
}

/// A number argument as a column of another type, cut to it.
fn as_type(call: &Call<'_>, i: usize, ty: &Type) -> Result<ArrayRef> {
    with_native!(ty, T => Ok(array(vals::<T>(call, i)?.each(call.rows, |v| v))))
}

/// Numbers as they are kept as a column of their type.
fn column(numbers: Numbers, values: Vec<i64>, ty: &Type) -> Result<ArrayRef> {
    match numbers {
        Numbers::Floats => with_native!(ty, T => Ok(array(
            values.into_iter().map(|v| T::of_f64(numbers.float(v))).collect::<Vec<T>>()
        ))),
        Numbers::Integers(..) => {
            with_native!(ty, T => Ok(array(values.into_iter().map(T::of_i64).collect::<Vec<T>>())))
        }
    }
}

fn built(call: &Call<'_>) -> Result<ArrayRef> {
    let numbers = numbers(call.result)?;
    let (maps, wanted) = (call.array(0)?, sides(call.result, NAME)?);
    let Type::Map(index, value) = call.types[0].unnamed() else { return Err(illegal(&call.types[0], NAME)) };
    let maps = maps.as_map();
    let (from, to) = (maps.offsets()[0] as usize, maps.offsets()[maps.len()] as usize);
    let indices = natives::<i64>(&coerce(&maps.keys().slice(from, to - from), index, &wanted[0])?)?;
    let values = numbers.read(&coerce(&maps.values().slice(from, to - from), value, &wanted[1])?)?;
    states(call.rows, |row, out| {
        let mut vector = Vector::default();
        for i in maps.offsets()[row] as usize - from..maps.offsets()[row + 1] as usize - from {
            vector.add(numbers, indices[i], values[i]);
        }
        vector.save(out);
        Ok(())
    })
}

fn mapped(call: &Call<'_>) -> Result<ArrayRef> {
    let (vectors, numbers) = (vectors(call, 0)?, numbers(&call.types[0])?);
    let [index, value] = sides(&call.types[0], "numericIndexedVectorToMap")?;
    let (mut lengths, mut indices, mut values) = (Vec::with_capacity(call.rows), Vec::new(), Vec::new());
    for row in 0..call.rows {
        let vector = vectors.get(row)?;
        meter::before_growth(indices.len() + vector.0.len(), indices.capacity(), 16)?;
        lengths.push(vector.0.len());
        for (index, value) in &vector.0 {
            indices.push(*index);
            values.push(*value);
        }
    }
    let indices = with_native!(index, T => Ok(array(indices.into_iter().map(T::of_i64).collect::<Vec<T>>())))?;
    let values = column(numbers, values, &value)?;
    super::map::build(call.result, OffsetBuffer::from_lengths(lengths), indices, values)
}

fn pointwise_type(args: &[Arg], name: &str) -> Result<Type> {
    let first = sides(&args[0].ty, name)?;
    match &args[1].ty {
        t if t.is_number() => {}
        t => {
            let second = sides(t, name)?;
            if first != second {
                let [a, b] = [&first, &second].map(|s| format!("({}, {})", s[0], s[1]));
                let text = format!(
                    "The nested types in NumericIndexedVector must be the same, but one is {a}, and the other is {b}"
                );
                return Err(Error::new(Code::IllegalTypeOfArgument, text));
            }
        }
    }
    Ok(args[0].ty.clone())
}

/// A number, as it is and as it is kept. One that is given beside a vector has more digits than are kept.
#[derive(Clone, Copy)]
struct Number {
    value: f64,
    kept: i64,
}

type Op = fn(Numbers, Number, Number) -> Result<Option<i64>>;

fn pointwise(call: &Call<'_>, f: Op) -> Result<ArrayRef> {
    let (firsts, numbers) = (vectors(call, 0)?, numbers(&call.types[0])?);
    let of = |kept: i64| Number { value: numbers.float(kept), kept };
    if call.types[1].is_number() {
        let [_, ty] = sides(&call.types[0], NAME)?;
        let given = as_type(call, 1, &ty)?;
        let (values, kept) = (natives::<f64>(&given)?, numbers.read(&given)?);
        return states(call.rows, |row, out| {
            let other = Number { value: values[row], kept: kept[row] };
            let mut result = Vector::default();
            for (index, kept) in &firsts.get(row)?.0 {
                if let Some(value) = f(numbers, of(*kept), other)? {
                    result.0.insert(*index, value);
                }
            }
            result.save(out);
            Ok(())
        });
    }
    let seconds = vectors(call, 1)?;
    states(call.rows, |row, out| {
        let (a, b) = (firsts.get(row)?, seconds.get(row)?);
        let indices: BTreeSet<i64> = a.0.keys().chain(b.0.keys()).copied().collect();
        let mut result = Vector::default();
        for index in indices {
            let [a, b] = [&a, &b].map(|v| of(v.0.get(&index).copied().unwrap_or(0)));
            if let Some(value) = f(numbers, a, b)? {
                result.0.insert(index, value);
            }
        }
        result.save(out);
        Ok(())
    })
}
