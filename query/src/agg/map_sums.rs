//! Sums by the keys of arrays beside sumMap: in the values' own types, and of chosen keys.

use super::combinator::{feeding, finishing, resolve};
use super::groups::tuples;
use super::{AGGREGATE, Aggregate, FirstParameter, States};
use crate::expr::internal;
use crate::expr::metered::{self, array_of};
use crate::func::num::{array, int_shape, natives};
use crate::with_native;
use arrow::array::{Array, ArrayRef, AsArray, BooleanArray, ListArray};
use arrow::buffer::OffsetBuffer;
use arrow::row::{RowConverter, SortField};
use olly_types::ty::carrier_field;
use olly_types::{Code, Error, Result, Type, Value};
use std::collections::HashSet;
use std::sync::Arc;

const BASE: Aggregate = Aggregate { arity: (1, usize::MAX), grows: true, ..AGGREGATE };

pub const AGGREGATES: &[Aggregate] = &[
    Aggregate {
        name: "sumMapWithOverflow",
        syntax: "sumMapWithOverflow(keys, values, …)",
        description: "Sums of the values of each key, in the values' own types.",
        examples: &["SELECT sumMapWithOverflow([1, 2], [number, 1]) FROM numbers(3)"],
        infer: |_, a| own_types("sumMapWithOverflow", a),
        create: |_, a| cut("sumMapWithOverflow", a, sums("sumMapWithOverflow", a)?.1),
        ..BASE
    },
    Aggregate {
        name: "sumMapFiltered",
        parameters: (0, 1),
        first_parameter: FirstParameter::Keys,
        syntax: "sumMapFiltered(chosen)(keys, values, …)",
        description: "Sums of the values of each of the chosen keys.",
        examples: &["SELECT sumMapFiltered([1])([1, 2], [number, 1]) FROM numbers(3)"],
        infer: |p, a| {
            chosen("sumMapFiltered", p)?;
            Ok(sums("sumMapFiltered", a)?.0)
        },
        create: |p, a| filtered("sumMapFiltered", p, a),
        ..BASE
    },
    Aggregate {
        name: "sumMapFilteredWithOverflow",
        parameters: (0, 1),
        first_parameter: FirstParameter::Keys,
        syntax: "sumMapFilteredWithOverflow(chosen)(keys, values, …)",
        description: "Sums of the values of each of the chosen keys, in the values' own types.",
        examples: &["SELECT sumMapFilteredWithOverflow([1])([1, 2], [number, 1]) FROM numbers(3)"],
        infer: |p, a| {
            chosen("sumMapFilteredWithOverflow", p)?;
            own_types("sumMapFilteredWithOverflow", a)
        },
        create: |p, a| {
            const NAME: &str = "sumMapFilteredWithOverflow";
            cut(NAME, a, filtered(NAME, p, a)?)
        },
        ..BASE
    },
];

/// The types of arrays that stand apart or in one tuple.
fn sides(name: &str, types: &[Type]) -> Result<Vec<Type>> {
    match types {
        [Type::Tuple(arrays)] => Ok(arrays.iter().map(|(_, t)| t.clone()).collect()),
        [_] => {
            let text = format!("When function {name} gets one argument it must be a tuple");
            Err(Error::new(Code::IllegalTypeOfArgument, text))
        }
        arrays => Ok(arrays.to_vec()),
    }
}

/// The type of sumMap's result, and its states over arrays that stand apart or in one tuple.
fn sums(name: &str, types: &[Type]) -> Result<(Type, Box<dyn States>)> {
    let sums = resolve("sumMap", Vec::new(), &sides(name, types)?)?;
    let states = feeding(sums.create()?, |states, args, groups, total| states.update(&apart(args), groups, total));
    Ok((sums.result, states))
}

fn apart(args: &[ArrayRef]) -> Vec<ArrayRef> {
    match args {
        [tuple] if tuple.as_struct_opt().is_some() => tuple.as_struct().columns().to_vec(),
        arrays => arrays.to_vec(),
    }
}

fn items(name: &str, types: &[Type]) -> Result<Vec<Type>> {
    let item = |t: &Type| match t.unnamed() {
        Type::Array(item) => Ok(item.without_low_cardinality().clone()),
        other => Err(crate::func::num::illegal(other, name)),
    };
    sides(name, types)?.iter().map(item).collect()
}

/// The type of the result where numbers are summed in their own types.
fn own_types(name: &str, types: &[Type]) -> Result<Type> {
    let items = items(name, types)?;
    let Type::Tuple(wide) = sums(name, types)?.0 else {
        return Err(Error::new(Code::IllegalTypeOfArgument, format!("{name} takes keys and values")));
    };
    let own = items.into_iter().zip(wide.iter()).enumerate().map(|(i, (item, (_, wide)))| {
        let item = match item.unnamed() {
            Type::Nullable(t) => (**t).clone(),
            _ => item.clone(),
        };
        if i > 0 && item.unnamed().is_number() { Type::array(item) } else { wide.clone() }
    });
    Ok(Type::tuple(own))
}

/// The sums cut to those types.
fn cut(name: &str, types: &[Type], states: Box<dyn States>) -> Result<Box<dyn States>> {
    let own = own_types(name, types)?;
    Ok(finishing(states, move |states, from, to| {
        let sums = states.finish(from, to)?;
        let Type::Tuple(sides) = &own else { return Ok(sums) };
        let narrow = |(column, (_, side)): (&ArrayRef, &(Option<Arc<str>>, Type))| {
            let (Type::Array(item), Some(list)) = (side, column.as_list_opt::<i32>()) else {
                return Err(Error::new(Code::LogicalError, "sums by keys in no arrays"));
            };
            if list.values().data_type() == &item.carrier() {
                return Ok(Arc::clone(column));
            }
            let values = with_native!(item, T => Ok(array(natives::<T>(list.values())?)))?;
            rebuilt(item, list.offsets().clone(), values)
        };
        tuples(&own, sums.as_struct().columns().iter().zip(sides.iter()).map(narrow).collect::<Result<_>>()?)
    }))
}

fn rebuilt(item: &Type, offsets: OffsetBuffer<i32>, values: ArrayRef) -> Result<ArrayRef> {
    Ok(Arc::new(ListArray::try_new(carrier_field("item", item), offsets, values, None).map_err(internal)?))
}

fn chosen<'a>(name: &str, parameters: &'a [Value]) -> Result<&'a [Value]> {
    match parameters {
        [Value::Array(keys)] => Ok(keys),
        [_] => {
            let text = format!("Aggregate function {name} requires an Array as a parameter");
            Err(Error::new(Code::IllegalTypeOfArgument, text))
        }
        _ => {
            let text = format!("Aggregate function '{name}' requires exactly one parameter of Array type");
            Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text))
        }
    }
}

/// Whether a key can be that value at all: a number of another kind or beyond the type is none of its keys.
fn can_be(key: &Type, value: &Value) -> bool {
    match (key, value) {
        (Type::Nullable(_), Value::Null) => true,
        (Type::Nullable(t), value) => can_be(t, value),
        (Type::Array(item), Value::Array(items)) => items.iter().all(|v| can_be(item, v)),
        (Type::Tuple(types), Value::Tuple(parts)) => {
            types.len() == parts.len() && types.iter().zip(parts.iter()).all(|((_, t), v)| can_be(t, v))
        }
        (t, Value::Float(_)) => t.is_float(),
        (Type::FixedString(n), Value::Bytes(b)) => b.len() == *n as usize,
        (Type::Uuid | Type::Ipv6, Value::Bytes(b)) => b.len() == 16,
        (Type::Wide(wide), Value::Bytes(b)) => b.len() == wide.bytes(),
        (Type::Decimal(digits, _), Value::Decimal(n)) => n.unsigned_abs() < 10u128.pow(u32::from(*digits)),
        (t, Value::Bytes(_)) => *t == Type::String,
        (t, Value::UInt(_) | Value::Int(_)) => {
            let (signed, bytes) = match t {
                Type::Date => (false, 2),
                Type::DateTime(_) | Type::Ipv4 => (false, 4),
                Type::Enum8(_) => (true, 1),
                Type::Enum16(_) => (true, 2),
                Type::Date32 | Type::Time(None) => (true, 4),
                Type::DateTime64(..) | Type::Time(Some(_)) | Type::Interval(_) => (true, 8),
                t => match int_shape(t) {
                    Some(shape) => shape,
                    None => return false,
                },
            };
            let most = (1i128 << (u32::from(bytes) * 8 - u32::from(signed))) - 1;
            value.as_i128().is_some_and(|v| v <= most && v >= if signed { -most - 1 } else { 0 })
        }
        _ => false,
    }
}

/// States of sumMap that get the entries of the chosen keys.
fn filtered(name: &'static str, parameters: &[Value], types: &[Type]) -> Result<Box<dyn States>> {
    let key = items(name, types)?.first().map_or(Type::Nothing, Type::without_names);
    let carrier = key.carrier();
    let converter = RowConverter::new(vec![SortField::new(carrier.clone())]).map_err(internal)?;
    let mut keys: Vec<Value> = chosen(name, parameters)?.iter().filter(|v| can_be(&key, v)).cloned().collect();
    // 0 and -0 are one key, but two rows.
    if keys.contains(&Value::Float(0.0)) {
        keys.extend([Value::Float(0.0), Value::Float(-0.0)]);
    }
    // So are `nan` and the result of 0 / 0, which has a sign.
    if keys.iter().any(|key| matches!(key, Value::Float(f) if f.is_nan())) {
        keys.extend([Value::Float(f64::NAN), Value::Float(-f64::NAN)]);
    }
    let rows = metered::rows(&converter, &[array_of(&keys, &key)?]).map_err(internal)?;
    let chosen: HashSet<Box<[u8]>> = rows.iter().map(|r| r.data().into()).collect();
    Ok(feeding(sums(name, types)?.1, move |states, args, groups, total| {
        let args = apart(args);
        let lists: Vec<&ListArray> = args.iter().filter_map(|a| a.as_list_opt::<i32>()).collect();
        let lengths = |l: &ListArray| l.offsets().lengths().collect::<Vec<usize>>();
        let Some(first) = lists.first() else { return states.update(&args, groups, total) };
        if lists.len() != args.len() || lists.iter().any(|l| lengths(l) != lengths(first)) {
            // It says what is wrong with them.
            return states.update(&args, groups, total);
        }
        let flat = |l: &ListArray| {
            let (from, to) = (l.offsets()[0] as usize, l.offsets()[l.len()] as usize);
            l.values().slice(from, to - from)
        };
        let mut keys = flat(first);
        if *keys.data_type() != carrier {
            keys = arrow::compute::cast(&keys, &carrier).map_err(internal)?;
        }
        let rows = metered::rows(&converter, &[keys]).map_err(internal)?;
        let keep: Vec<bool> = rows.iter().map(|r| chosen.contains(r.data())).collect();
        let mut left = keep.iter();
        let lengths = lengths(first).into_iter().map(|n| left.by_ref().take(n).filter(|k| **k).count());
        let offsets = OffsetBuffer::from_lengths(lengths.collect::<Vec<usize>>());
        let keep = BooleanArray::from(keep);
        let narrowed = lists.iter().map(|l| {
            let values = arrow::compute::filter(&flat(l), &keep).map_err(internal)?;
            let arrow::datatypes::DataType::List(field) = l.data_type() else {
                return Err(Error::new(Code::LogicalError, "an array of no items"));
            };
            let list = ListArray::try_new(Arc::clone(field), offsets.clone(), values, None).map_err(internal)?;
            Ok(Arc::new(list) as ArrayRef)
        });
        states.update(&narrowed.collect::<Result<Vec<_>>>()?, groups, total)
    }))
}
