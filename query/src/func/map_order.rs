//! Maps in order, and with the keys that lack between the least and the largest.

use super::array::{flat, list_of, with_default};
use super::array_split::{Limited, limits_of};
use super::conversion_cast::accurate_values;
use super::map::{build, sides};
use super::map_change::entries;
use super::num::*;
use super::order::By;
use super::{Arg, Call, Column, FUNCTION, Family, Function, LowCardinality, Nulls, wide};
use crate::expr::{internal, meter, metered};
use arrow::array::{Array, ArrayRef, AsArray, ListArray, StructArray, UInt32Array};
use arrow::buffer::OffsetBuffer;
use arrow::datatypes::i256;
use olly_types::ty::{Wide, carrier_field};
use olly_types::{Code, Error, Result, Type};
use std::sync::Arc;

const BASE: Function = Function {
    family: Family::Map,
    nulls: Nulls::Own,
    low_cardinality: LowCardinality::Own,
    lambda_parameters: Some(parameters),
    ..FUNCTION
};

macro_rules! sorting {
    ($name:literal, $arity:literal, $arguments:literal, $doc:literal, $reverse:literal) => {
        Function {
            name: $name,
            arity: ($arity, $arity + 1),
            // Of those that take a count, which may be Nullable.
            nulls: if $arity == 1 { Nulls::Own } else { Nulls::Propagate },
            syntax: concat!($name, "([(k, v) -> …,] ", $arguments, ")"),
            description: $doc,
            examples: &[if $arity == 1 {
                concat!("SELECT ", $name, "(map('b', 1, 'a', 2))")
            } else {
                concat!("SELECT ", $name, "(1, map('b', 1, 'a', 2))")
            }],
            infer: |a| sorted_type(a, $arity, $name),
            eval: |c| sorted(c, $reverse, $arity == 2),
            ..BASE
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    sorting!("mapSort", 1, "m", "The entries in the order of their keys, or of the function's values.", false),
    sorting!(
        "mapReverseSort",
        1,
        "m",
        "The entries against the order of their keys, or of the function's values.",
        true
    ),
    sorting!("mapPartialSort", 2, "n, m", "The n least entries in order, then the others in any.", false),
    sorting!(
        "mapPartialReverseSort",
        2,
        "n, m",
        "The n largest entries in descending order, then the others in any.",
        true
    ),
    Function {
        name: "mapPopulateSeries",
        arity: (1, 3),
        lambda_parameters: None,
        nulls: Nulls::Propagate,
        low_cardinality: LowCardinality::Plain,
        syntax: "mapPopulateSeries(m[, max]), mapPopulateSeries(keys, values[, max])",
        description: "The map (or its keys and values) with all keys from the least to the largest, or to `max`; new values are 0.",
        examples: &["SELECT mapPopulateSeries(map(1, 10, 5, 20), 6)"],
        infer: series_type,
        eval: series,
        ..BASE
    },
];

/// The lambda sees keys and values of the map, which is the last argument.
fn parameters(types: &[Type]) -> Result<Vec<Type>> {
    match types.last() {
        Some(map) => sides(map, "a function over maps").map(|(k, v)| vec![k, v]),
        None => Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, "a function over a map needs one")),
    }
}

fn sorted_type(args: &[Arg], least: usize, name: &str) -> Result<Type> {
    let rest = &args[usize::from(args[0].lambda)..];
    if rest.len() != least {
        let text = format!("Function {name} needs {least} arguments beside the lambda, passed {}", rest.len());
        return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
    }
    if least == 2 && !super::wide::is_integer(&rest[0].ty) {
        return Err(illegal(&rest[0].ty, name));
    }
    sides(&rest[least - 1].ty, name).map(|_| rest[least - 1].ty.clone())
}

fn sorted(call: &Call<'_>, reverse: bool, limited: bool) -> Result<ArrayRef> {
    let last = call.args.len() - 1;
    let array = call.array(last)?;
    let map = array.as_map();
    let (keys, values) = entries(map);
    let lengths: Vec<usize> = map.offsets().lengths().collect();
    let (by, ty) = match &call.args[0] {
        Column::Lambda(lambda) => (lambda.eval(&lengths, &[keys.clone(), values.clone()])?, lambda.result.clone()),
        _ => {
            let (key, value) = sides(call.result, "mapSort")?;
            (
                Arc::new(map.entries().slice(map.value_offsets()[0] as usize, keys.len())) as ArrayRef,
                Type::tuple([key, value]),
            )
        }
    };
    // The entries by their numbers.
    let places: ArrayRef = Arc::new(UInt32Array::from_iter_values(0..by.len() as u32));
    let offsets = OffsetBuffer::from_lengths(lengths);
    let list = ListArray::try_new(carrier_field("item", &Type::UInt32), offsets.clone(), places, None);
    let entries = Limited {
        list: list.map_err(internal)?,
        by: By::of(&by, &ty)?,
        limits: if limited { limits_of(call, last - 1)? } else { Vals::One(0) },
    };
    let order = entries.sorted(&Type::array(Type::UInt32), reverse)?;
    let take = |a: &ArrayRef| metered::take(a, order.as_list::<i32>().values()).map_err(internal);
    build(call.result, offsets, take(&keys)?, take(&values)?)
}

/// Types of keys and values as they are given, and how many arguments they take.
fn series_of(types: &[&Type]) -> Result<(Type, Type, usize)> {
    let name = "mapPopulateSeries";
    let (key, value, n) = match types {
        [Type::Map(k, v), ..] => ((**k).clone(), (**v).clone(), 1),
        [Type::Array(k), Type::Array(v), ..] => ((**k).clone(), (**v).clone(), 2),
        [other, ..] => return Err(illegal(other, name)),
        [] => return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, "mapPopulateSeries needs a map")),
    };
    if types.len() > n + 1 {
        return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, "mapPopulateSeries has too many arguments"));
    }
    for ty in [key.without_low_cardinality(), value.without_low_cardinality()].into_iter().chain(types.get(n).copied())
    {
        if !wide::is_integer(ty.unnamed()) || *ty.unnamed() == Type::Bool {
            let text =
                format!("Function {name} key argument should be of signed or unsigned integer type. Actual type {ty}");
            return Err(Error::new(Code::IllegalTypeOfArgument, text));
        }
    }
    Ok((key, value, n))
}

fn series_type(args: &[Arg]) -> Result<Type> {
    let (key, value, n) = series_of(&args.iter().map(|a| &a.ty).collect::<Vec<_>>())?;
    let (key, value) = (key.without_low_cardinality().clone(), value.without_low_cardinality().clone());
    Ok(if n == 1 { Type::map(key, value) } else { Type::tuple([Type::array(key), Type::array(value)]) })
}

/// Keys of one row's series, as ClickHouse bounds them.
const MOST: i128 = 1 << 30;

/// What is added to integers of a type, so that they are in their order as signed ones.
fn shift(ty: &Type) -> i256 {
    if *ty == Type::Wide(Wide::UInt256) { i256::MIN } else { i256::ZERO }
}

fn shifted(integers: &ArrayRef, ty: &Type) -> Result<Vec<i256>> {
    let shift = shift(ty);
    Ok(wide::numbers(integers, ty)?.into_iter().map(|n| n.wrapping_add(shift)).collect())
}

fn series(call: &Call<'_>) -> Result<ArrayRef> {
    let (key_type, value_type, n) = series_of(&call.types.iter().collect::<Vec<_>>())?;
    let (key, value) = (key_type.without_low_cardinality().unnamed(), value_type.without_low_cardinality().unnamed());
    let first = call.array(0)?;
    let (offsets, keys, values) = if n == 1 {
        let (keys, values) = entries(first.as_map());
        (OffsetBuffer::<i32>::from_lengths(first.as_map().offsets().lengths()), keys, values)
    } else {
        let (keys, values) = (list_of(call, 0)?, list_of(call, 1)?);
        if !keys.offsets().lengths().eq(values.offsets().lengths()) {
            let text = "Function mapPopulateSeries key and value array should have same amount of elements";
            return Err(Error::new(Code::BadArguments, text));
        }
        (OffsetBuffer::from_lengths(keys.offsets().lengths()), flat(&keys), flat(&values))
    };
    let numbers = shifted(&super::coerce::coerce(&keys, &key_type, key)?, key)?;
    let values = super::coerce::coerce(&values, &value_type, value)?;
    let amounts = shifted(&values, value)?;
    let limits = call.types.get(n).map(|ty| accurate_values(&call.array(n)?, ty, key, call.context)).transpose()?;
    let ends = limits.as_ref().map_or(Ok(Vec::new()), |limits| shifted(limits, key))?;
    let missing = values.len() as u32;
    let (mut out, mut picks, mut lengths) = (Vec::new(), Vec::new(), Vec::with_capacity(call.rows));
    for row in 0..call.rows {
        let (from, to) = (offsets[row] as usize, offsets[row + 1] as usize);
        let own = &numbers[from..to];
        let (Some(least), Some(largest)) = (own.iter().min(), own.iter().max()) else {
            lengths.push(0);
            continue;
        };
        if limits.as_ref().is_some_and(|limits| limits.is_null(row)) {
            let text = format!("The last key of mapPopulateSeries cannot be safely converted into type {key}");
            return Err(Error::new(Code::CannotConvertType, text));
        }
        let end = ends.get(row).unwrap_or(largest);
        // Of a key that is not below the least; of one that is too far, a place that no series has.
        let place = |key: &i256| key.checked_sub(*least).and_then(i256::to_i128).map_or(MOST, |n| n.min(MOST));
        let count = if end < least { 0 } else { place(end) + 1 };
        if count > MOST {
            let text = "Function mapPopulateSeries too large array size in the result";
            return Err(Error::new(Code::TooLargeArraySize, text));
        }
        meter::room((out.len() + count as usize).saturating_mul(80))?;
        let start = picks.len();
        let first = least.wrapping_sub(shift(key));
        out.extend((0..count).map(|i| first.wrapping_add(i256::from_i128(i))));
        picks.resize(start + count as usize, missing);
        for (i, number) in own.iter().enumerate() {
            // Of equal keys the least value, since ClickHouse sorts the pairs.
            if let Some(pick) = picks[start..].get_mut(place(number) as usize)
                && (*pick == missing || amounts.get(from + i) < amounts.get(*pick as usize))
            {
                *pick = (from + i) as u32;
            }
        }
        lengths.push(count as usize);
    }
    let keys = wide::column(out, key)?;
    let values = with_default(&values, value)?;
    let values = metered::take(&values, &UInt32Array::from(picks)).map_err(internal)?;
    let offsets = OffsetBuffer::from_lengths(lengths);
    if n == 1 {
        return build(call.result, offsets, keys, values);
    }
    let arrow::datatypes::DataType::Struct(fields) = call.result.carrier() else {
        return Err(illegal(call.result, "mapPopulateSeries"));
    };
    let list = |ty: &Type, items: ArrayRef| -> Result<ArrayRef> {
        let list = ListArray::try_new(carrier_field("item", ty), offsets.clone(), items, None);
        Ok(Arc::new(list.map_err(internal)?))
    };
    let columns = vec![list(key, keys)?, list(value, values)?];
    Ok(Arc::new(StructArray::try_new(fields, columns, None).map_err(internal)?))
}
