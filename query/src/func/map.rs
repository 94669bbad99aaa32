//! Functions over maps and tuples.

use super::array::{Containers, found};
use super::coerce::coerce_in;
use super::num::*;
use super::{Arg, Call, FUNCTION, Family, Function, LowCardinality, Nulls, PlainResult};
use crate::expr::{internal, meter, metered};
use crate::typing::common_type;
use arrow::array::{Array, ArrayRef, AsArray, ListArray, MapArray, StructArray};
use arrow::buffer::{NullBuffer, OffsetBuffer};
use arrow::datatypes::DataType;
use olly_types::ty::carrier_field;
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

const BASE: Function = Function {
    family: Family::Map,
    arity: (1, 1),
    nulls: Nulls::Own,
    low_cardinality: LowCardinality::Own,
    ..FUNCTION
};
const TUPLE: Function = Function { family: Family::Tuple, ..BASE };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "map",
        sees_nothing: true,
        arity: (0, usize::MAX),
        syntax: "map(k, v, …)",
        description: "A map of the pairs, in order.",
        examples: &["SELECT map('a', 1)"],
        infer: map_type,
        eval: make,
        ..BASE
    },
    Function {
        name: "mapKeys",
        syntax: "mapKeys(m)",
        description: "Keys in order.",
        examples: &["SELECT mapKeys(map('a', 1))"],
        plain_result: PlainResult::Whole,
        infer: |a| sides(&a[0].ty, "mapKeys").map(|(k, _)| Type::array(k)),
        eval: |c| side(c, true),
        ..BASE
    },
    Function {
        name: "mapValues",
        syntax: "mapValues(m)",
        description: "Values in order.",
        examples: &["SELECT mapValues(map('a', 1))"],
        plain_result: PlainResult::Whole,
        infer: |a| sides(&a[0].ty, "mapValues").map(|(_, v)| Type::array(v)),
        eval: |c| side(c, false),
        ..BASE
    },
    Function {
        name: "mapContains",
        aliases: &["mapContainsKey"],
        arity: (2, 2),
        syntax: "mapContains(m, key)",
        description: "Whether the map has the key.",
        examples: &["SELECT mapContains(map('a', 1), 'a')"],
        never_fails: true,
        infer: |a| {
            let (key, _) = sides(&a[0].ty, "mapContains")?;
            comparable(&key, &a[1].ty).map(|()| Type::UInt8)
        },
        eval: contains,
        ..BASE
    },
    Function {
        name: "mapFromArrays",
        aliases: &["MAP_FROM_ARRAYS"],
        arity: (2, 2),
        syntax: "mapFromArrays(keys, values)",
        description: "A map of two arrays; a map in the place of one is its pairs.",
        examples: &["SELECT mapFromArrays(['a'], [1])"],
        infer: from_arrays_type,
        eval: from_arrays,
        ..BASE
    },
    Function {
        name: "tuple",
        sees_nothing: true,
        arity: (0, usize::MAX),
        syntax: "tuple(a, b, …), (a, b, …)",
        description: "A tuple of the values.",
        examples: &["SELECT (1, 'a')"],
        infer: |a| Ok(Type::tuple(a.iter().map(|x| x.ty.clone()))),
        eval: tuple,
        ..TUPLE
    },
    Function {
        name: "tupleElement",
        arity: (2, 3),
        syntax: "tupleElement(t, i), t.i, t.name",
        description: "Element by position or name.",
        examples: &["SELECT tupleElement((1, 'a'), 2)"],
        never_fails: true,
        infer: element_type,
        eval: element,
        ..TUPLE
    },
];

pub(super) fn sides(ty: &Type, name: &str) -> Result<(Type, Type)> {
    match ty {
        Type::Map(k, v) => Ok(((**k).clone(), (**v).clone())),
        other => Err(illegal(other, name)),
    }
}

/// Error 386 where values of two types are never equal.
pub(super) fn comparable(a: &Type, b: &Type) -> Result<()> {
    let (a, b) = (a.base(), b.base());
    if a.is_number() && b.is_number() { Ok(()) } else { common_type(&[a.clone(), b.clone()]).map(|_| ()) }
}

fn map_type(args: &[Arg]) -> Result<Type> {
    if !args.len().is_multiple_of(2) {
        return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, "Function map requires even number of arguments"));
    }
    if args.is_empty() {
        return Ok(Type::map(Type::Nothing, Type::Nothing));
    }
    let every = |from: usize| common_type(&args.iter().skip(from).step_by(2).map(|a| a.ty.clone()).collect::<Vec<_>>());
    let key = every(0)?;
    if key.is_nullable() {
        return Err(Error::new(Code::BadArguments, format!("Map cannot have a key of type {key}")));
    }
    Ok(Type::map(key, every(1)?))
}

pub(crate) fn build(ty: &Type, offsets: OffsetBuffer<i32>, keys: ArrayRef, values: ArrayRef) -> Result<ArrayRef> {
    let DataType::Map(entries, _) = ty.carrier() else { return Err(illegal(ty, "map")) };
    let DataType::Struct(fields) = entries.data_type().clone() else { return Err(illegal(ty, "map")) };
    let pairs = StructArray::try_new(fields, vec![keys, values], None).map_err(internal)?;
    Ok(Arc::new(MapArray::try_new(entries, offsets, pairs, None, false).map_err(internal)?))
}

fn make(call: &Call<'_>) -> Result<ArrayRef> {
    let (k, v) = sides(call.result, "map")?;
    let n = call.args.len() / 2;
    let column = |from: usize, ty: &Type| -> Result<ArrayRef> {
        if n == 0 || call.rows == 0 {
            return Ok(olly_types::batch::empty_carrier(ty));
        }
        let columns: Vec<ArrayRef> = (0..n)
            .map(|i| coerce_in(&call.array(2 * i + from)?, &call.types[2 * i + from], ty, call.context))
            .collect::<Result<_>>()?;
        let parts: Vec<&dyn Array> = columns.iter().map(|c| c.as_ref()).collect();
        let pairs: Vec<(usize, usize)> = (0..call.rows).flat_map(|r| (0..n).map(move |i| (i, r))).collect();
        metered::interleave(&parts, &pairs).map_err(internal)
    };
    build(call.result, OffsetBuffer::from_lengths(vec![n; call.rows]), column(0, &k)?, column(1, &v)?)
}

fn side(call: &Call<'_>, keys: bool) -> Result<ArrayRef> {
    let array = call.array(0)?;
    let map = array.as_map();
    let Type::Array(t) = call.result else { return Err(illegal(call.result, "mapKeys")) };
    let items = if keys { map.keys() } else { map.values() };
    Ok(Arc::new(
        ListArray::try_new(carrier_field("item", t), map.offsets().clone(), Arc::clone(items), None)
            .map_err(internal)?,
    ))
}

/// Index of the entry of a key in each row: the first of equal keys. With `whole` the zero bytes of a FixedString count.
fn find(call: &Call<'_>, maps: &Containers, key_type: &Type, whole: bool) -> Result<Vec<Option<u32>>> {
    let map = maps.each.as_map();
    let (needle, needle_at) = (call.unrepeated(1)?, call.row_of(1));
    // The frequent case: a constant text among text keys.
    let plain = |a: &ArrayRef, t: &Type| match t {
        Type::LowCardinality(t) => metered::cast(a, &t.carrier()).map_err(internal),
        _ => Ok(Arc::clone(a)),
    };
    let keys = plain(map.keys(), key_type)?;
    let needle = plain(&needle, &call.types[1])?;
    let texts = |a: ArrayRef, t: &Type| match t.base() {
        Type::FixedString(_) if whole => {
            let text = super::coerce::with_strings(t);
            super::coerce::coerce_bytes(&a, t.without_low_cardinality(), &text).map(|a| (a, text))
        }
        _ => Ok((a, t.without_low_cardinality().clone())),
    };
    let ((keys, own), (needle, sought)) = (texts(keys, key_type)?, texts(needle, &call.types[1])?);
    let texts = keys.as_binary_view_opt().zip(needle.as_binary_view_opt());
    let same = super::array_search::Sameness::of((&keys, &own), (&needle, &sought))?;
    let entries = |row: usize| {
        let own = maps.of_row(row);
        map.value_offsets()[own] as usize..map.value_offsets()[own + 1] as usize
    };
    // A few keys are compared faster than one is hashed, and a few rows faster than all keys are.
    let is_table = call.is_const(0) && !call.is_const(1) && call.rows >= 16 && entries(0).len() >= 16;
    if let Some((keys, needle)) = texts.filter(|(_, needle)| is_table && needle.null_count() == 0) {
        meter::room(entries(0).len() * 64)?;
        // From the last to the first, which stays.
        let known: hashbrown::HashMap<&[u8], u32> = entries(0).rev().map(|i| (keys.value(i), i as u32)).collect();
        return Ok((0..call.rows).map(|row| known.get(needle.value(row)).copied()).collect());
    }
    let (mut out, mut comparisons) = (Vec::with_capacity(call.rows), meter::Comparisons::default());
    for row in 0..call.rows {
        comparisons.add(entries(row).len())?;
        let at = needle_at(row);
        let mut hit = None;
        for i in entries(row) {
            let equal = match texts {
                // Among columns NULL is ''.
                Some((keys, needle)) => {
                    !(whole && needle.is_null(at)) && keys.value(i) == super::array_search::text_at(needle, at)
                }
                None => same.is(i, at)?,
            };
            if equal {
                hit = Some(i as u32);
                break;
            }
        }
        out.push(hit);
    }
    Ok(out)
}

pub(super) fn contains(call: &Call<'_>) -> Result<ArrayRef> {
    let (k, _) = sides(&call.types[0], "mapContains")?;
    // As `has` compares texts.
    let whole = call.is_const(0) || call.is_const(1) && *k.base() == Type::String;
    Ok(flags(find(call, &Containers::of(call)?, &k, whole)?.into_iter().map(|i| i.is_some()).collect()))
}

/// `m[key]`: the value, or the value type's default.
pub(super) fn value_of(call: &Call<'_>, k: &Type, v: &Type) -> Result<ArrayRef> {
    let maps = Containers::of(call)?;
    found(call, (maps.each.as_map().values(), v), find(call, &maps, k, true)?.into_iter())
}

fn from_arrays_type(args: &[Arg]) -> Result<Type> {
    let item = |ty: &Type| match ty {
        Type::Array(item) => Some((**item).clone()),
        Type::Map(k, v) => Some(Type::tuple([(**k).clone(), (**v).clone()])),
        _ => None,
    };
    match (item(&args[0].ty), item(&args[1].ty)) {
        (Some(Type::LowCardinality(k)), Some(v)) => Ok(Type::map(Type::low_cardinality(k.base().clone()), v)),
        (Some(k), Some(v)) if k.is_nullable() => Ok(Type::map(k.base().clone(), v)),
        (Some(k), Some(v)) => Ok(Type::map(k, v)),
        _ => Err(illegal_pair(&args[0].ty, &args[1].ty, "mapFromArrays")),
    }
}

fn from_arrays(call: &Call<'_>) -> Result<ArrayRef> {
    let (k, v) = sides(call.result, "mapFromArrays")?;
    let ((rows, keys), (others, values)) = (items(&call.array(0)?, &k)?, items(&call.array(1)?, &v)?);
    if !rows.lengths().eq(others.lengths()) {
        return Err(Error::new(
            Code::SizesOfArraysDoNotMatch,
            "Key and value arrays should have same amount of elements",
        ));
    }
    let keys = match call.types[0].unnamed() {
        Type::Array(own) if own.is_nullable() => {
            if keys.logical_null_count() > 0 {
                let text = "The nested column of first argument in function mapFromArrays must not contain NULLs";
                return Err(Error::new(Code::BadArguments, text));
            }
            coerce_in(&keys, own, &k, call.context)?
        }
        _ => keys,
    };
    build(call.result, OffsetBuffer::from_lengths(rows.lengths()), keys, values)
}

/// Where the rows of arrays or maps begin, and all their items; those of maps as tuples of type `item`.
fn items(column: &ArrayRef, item: &Type) -> Result<(OffsetBuffer<i32>, ArrayRef)> {
    let (rows, all) = match (column.as_map_opt(), column.as_list_opt::<i32>(), item.carrier()) {
        (Some(map), _, DataType::Struct(fields)) => {
            let pairs = StructArray::try_new(fields, map.entries().columns().to_vec(), None).map_err(internal)?;
            (map.offsets(), Arc::new(pairs) as ArrayRef)
        }
        (_, Some(list), _) => (list.offsets(), Arc::clone(list.values())),
        _ => return Err(not_of(column.data_type(), "an array or a map")),
    };
    let (from, to) = (rows[0] as usize, rows[rows.len() - 1] as usize);
    Ok((rows.clone(), all.slice(from, to - from)))
}

fn tuple(call: &Call<'_>) -> Result<ArrayRef> {
    let DataType::Struct(fields) = call.result.carrier() else { return Err(illegal(call.result, "tuple")) };
    let columns: Vec<ArrayRef> = (0..call.args.len()).map(|i| call.array(i)).collect::<Result<_>>()?;
    Ok(Arc::new(StructArray::try_new_with_length(fields, columns, None, call.rows).map_err(internal)?))
}

fn position(elements: &[(Option<Arc<str>>, Type)], which: &Value) -> Option<usize> {
    match which {
        Value::Bytes(name) => elements.iter().position(|(n, _)| n.as_ref().is_some_and(|n| n.as_bytes() == &**name)),
        v => match v.as_i128() {
            Some(i) if i >= 1 && i <= elements.len() as i128 => Some(i as usize - 1),
            Some(i) if i < 0 && -i <= elements.len() as i128 => Some((elements.len() as i128 + i) as usize),
            _ => None,
        },
    }
}

fn element_type(args: &[Arg]) -> Result<Type> {
    let Some(which) = &args[1].constant else {
        return Err(Error::new(
            Code::IllegalTypeOfArgument,
            "Second argument to tupleElement must be a constant UInt or String",
        ));
    };
    match part_type(&args[0].ty, which)? {
        Some(ty) => Ok(ty),
        None if args.len() > 2 => Ok(args[2].ty.clone()),
        None => Err(match which {
            Value::Bytes(name) => {
                let text = format!("Tuple doesn't have element with name '{}'", String::from_utf8_lossy(name));
                Error::new(Code::BadArguments, text)
            }
            which => {
                let index = which.as_i128().unwrap_or_default();
                Error::new(Code::ArgumentOutOfBound, format!("Tuple doesn't have element with index '{index}'"))
            }
        }),
    }
}

/// The type of an element of tuples, in the arrays that they stand in; None where they have no such element.
fn part_type(ty: &Type, which: &Value) -> Result<Option<Type>> {
    Ok(match ty.unnamed() {
        Type::Tuple(elements) => position(elements, which).and_then(|i| elements.get(i)).map(|(_, ty)| ty.clone()),
        Type::Array(item) => part_type(item, which)?.map(Type::array),
        Type::Nullable(tuple) => part_type(tuple, which)?.map(|ty| {
            let nullable = ty.can_be_nullable() || matches!(ty, Type::LowCardinality(_));
            if nullable { Type::nullable(ty) } else { ty }
        }),
        other => return Err(illegal(other, "tupleElement")),
    })
}

fn element(call: &Call<'_>) -> Result<ArrayRef> {
    let which = call.constant(1)?.unwrap_or(Value::Null);
    match part_type(&call.types[0], &which)? {
        Some(result) => part(&call.array(0)?, &call.types[0], &which, &result),
        // The default stands for the whole, also for arrays of tuples and for NULL.
        None => call.array(2),
    }
}

/// `result`: what [`part_type`] gives.
fn part(array: &ArrayRef, ty: &Type, which: &Value, result: &Type) -> Result<ArrayRef> {
    let missing = || Error::new(Code::LogicalError, "tuple element is missing");
    match (ty.unnamed(), result) {
        (Type::Tuple(e), _) => Ok(Arc::clone(array.as_struct().column(position(e, which).ok_or_else(missing)?))),
        (Type::Nullable(tuple), _) => {
            // Elements that can have no NULL have their defaults under one.
            let plain =
                if array.null_count() > 0 { crate::expr::without_nulls(array, tuple)? } else { Arc::clone(array) };
            let column = part(&plain, tuple, which, result)?;
            if !result.is_nullable() {
                return Ok(column);
            }
            olly_types::views::with_nulls(&column, NullBuffer::union(column.nulls(), array.nulls()))
        }
        (Type::Array(item), Type::Array(inner)) => {
            let list = array.as_list::<i32>();
            let items = part(list.values(), item, which, inner)?;
            let field = carrier_field("item", inner);
            Ok(Arc::new(ListArray::try_new(field, list.offsets().clone(), items, None).map_err(internal)?))
        }
        _ => Err(missing()),
    }
}
