//! Maps made of maps: joined, filtered, changed, added up.

use super::array::in_order;
use super::coerce::{coerce, coerce_bytes, coerce_in};
use super::map::{build, sides};
use super::num::*;
use super::{Arg, Call, FUNCTION, Family, Function, LowCardinality, Nulls};
use crate::bind::call_named;
use crate::expr::metered::{array_of, value_at};
use crate::expr::{internal, meter, metered};
use crate::typing::{are_alike, common_type};
use arrow::array::{Array, ArrayRef, AsArray, BooleanArray, MapArray, make_comparator};
use arrow::buffer::OffsetBuffer;
use arrow::compute::SortOptions;
use arrow::datatypes::UInt32Type;
use olly_types::ty::Wide;
use olly_types::{Code, Error, Result, Type, Value};

const BASE: Function = Function {
    family: Family::Map,
    arity: (1, 1),
    nulls: Nulls::Own,
    low_cardinality: LowCardinality::Own,
    ..FUNCTION
};
const HIGHER: Function = Function { arity: (2, 2), lambda_parameters: Some(parameters), ..BASE };

const LIKE: Function = Function { nulls: Nulls::Propagate, low_cardinality: LowCardinality::Dictionary, ..BASE };

macro_rules! contains_like {
    ($name:literal, $doc:literal, $keys:literal) => {
        Function {
            name: $name,
            arity: (2, 2),
            syntax: concat!($name, "(m, pattern)"),
            description: $doc,
            examples: &[concat!("SELECT ", $name, "(map('abc', 'def'), '%b%')")],
            infer: |a| like_type(a, $keys, $name).map(|()| Type::UInt8),
            eval: |c| {
                let (map, hits) = likes(c, $keys)?;
                Ok(flags(by_row(&map, &hits).map(|own| own.contains(&true)).collect()))
            },
            ..LIKE
        }
    };
}
macro_rules! extract_like {
    ($name:literal, $doc:literal, $keys:literal) => {
        Function {
            name: $name,
            arity: (2, 2),
            syntax: concat!($name, "(m, pattern)"),
            description: $doc,
            examples: &[concat!("SELECT ", $name, "(map('abc', 'def', 'x', 'y'), '%b%')")],
            infer: |a| {
                like_type(a, $keys, $name)?;
                sides(&a[0].ty, $name).map(|(k, v)| Type::map(plain(&k), plain(&v)))
            },
            eval: |c| extract_like(c, $keys),
            ..LIKE
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "mapConcat",
        arity: (1, usize::MAX),
        syntax: "mapConcat(m, …)",
        description: "The entries of all maps, one after the other.",
        examples: &["SELECT mapConcat(map('a', 1), map('b', 2))"],
        infer: |a| {
            let both = a.iter().map(|a| sides(&a.ty, "mapConcat")).collect::<Result<Vec<_>>>()?;
            let (k, v): (Vec<Type>, Vec<Type>) = both.into_iter().unzip();
            Ok(Type::map(common_type(&k)?, common_type(&v)?))
        },
        eval: |c| concat(c, false),
        ..BASE
    },
    Function {
        name: "mapFilter",
        syntax: "mapFilter((k, v) -> cond, m)",
        description: "The entries for which the condition holds.",
        examples: &["SELECT mapFilter((k, v) -> v > 1, map('a', 1, 'b', 2))"],
        infer: |a| sides(&a[1].ty, "mapFilter").map(|_| a[1].ty.clone()),
        eval: |c| {
            let (map, keep) = conditions(c)?;
            let mut lengths = Vec::with_capacity(c.rows);
            let mut at = 0;
            for n in map.offsets().lengths() {
                lengths.push((at..at + n).filter(|i| keep.value(*i)).count());
                at += n;
            }
            let (k, v) = entries(&map);
            let filter = |a: &ArrayRef| arrow::compute::filter(a, &keep).map_err(internal);
            build(c.result, OffsetBuffer::from_lengths(lengths), filter(&k)?, filter(&v)?)
        },
        ..HIGHER
    },
    Function {
        name: "mapExists",
        syntax: "mapExists((k, v) -> cond, m)",
        description: "Whether the condition holds for any entry.",
        examples: &["SELECT mapExists((k, v) -> v > 1, map('a', 1, 'b', 2))"],
        infer: |a| sides(&a[1].ty, "mapExists").map(|_| Type::UInt8),
        eval: |c| folded(c, |hits| hits.contains(&true)),
        ..HIGHER
    },
    Function {
        name: "mapAll",
        syntax: "mapAll((k, v) -> cond, m)",
        description: "Whether the condition holds for every entry.",
        examples: &["SELECT mapAll((k, v) -> v > 1, map('a', 1, 'b', 2))"],
        infer: |a| sides(&a[1].ty, "mapAll").map(|_| Type::UInt8),
        eval: |c| folded(c, |hits| !hits.contains(&false)),
        ..HIGHER
    },
    Function {
        name: "mapApply",
        syntax: "mapApply((k, v) -> (k2, v2), m)",
        description: "The map of the pairs that the lambda gives.",
        examples: &["SELECT mapApply((k, v) -> (k, v * 10), map('a', 1))"],
        infer: |a| {
            sides(&a[1].ty, "mapApply")?;
            match &a[0].ty {
                Type::Tuple(e) if e.len() == 2 && e[0].1.is_nullable() => {
                    Err(Error::new(Code::BadArguments, format!("Map cannot have a key of type {}", e[0].1)))
                }
                Type::Tuple(e) if e.len() == 2 => Ok(Type::map(e[0].1.clone(), e[1].1.clone())),
                other => Err(illegal(other, "mapApply")),
            }
        },
        eval: |c| {
            let (map, pairs, ty) = applied(c)?;
            let pairs = pairs.as_struct();
            let [k, v] = pairs.columns() else { return Err(illegal(&ty, "mapApply")) };
            build(c.result, OffsetBuffer::from_lengths(map.offsets().lengths()), k.clone(), v.clone())
        },
        ..HIGHER
    },
    Function {
        name: "mapUpdate",
        arity: (2, 2),
        syntax: "mapUpdate(m, changes)",
        description: "The first map with the values of the second for its keys, and the keys that it lacks.",
        examples: &["SELECT mapUpdate(map('a', 1), map('a', 2, 'b', 3))"],
        infer: |a| {
            let bare = |a: &Arg| sides(&a.ty.without_inner_dictionaries(), "mapUpdate");
            let (one, two) = (bare(&a[0])?, bare(&a[1])?);
            if !are_alike(&one.0, &two.0) || !are_alike(&one.1, &two.1) {
                let text = "The Key And Value type of Map for function mapUpdate must be the same";
                return Err(Error::new(Code::IllegalTypeOfArgument, text));
            }
            Ok(Type::map(one.0, one.1))
        },
        eval: |c| concat(c, true),
        ..BASE
    },
    Function {
        name: "mapContainsValue",
        arity: (2, 2),
        syntax: "mapContainsValue(m, value)",
        description: "Whether the map has the value.",
        examples: &["SELECT mapContainsValue(map('a', 1), 1)"],
        infer: |a| {
            let (_, value) = sides(&a[0].ty, "mapContainsValue")?;
            super::map::comparable(&value, &a[1].ty).map(|()| Type::UInt8)
        },
        eval: contains_value,
        ..BASE
    },
    contains_like!("mapContainsKeyLike", "Whether a key matches the LIKE pattern.", true),
    contains_like!("mapContainsValueLike", "Whether a value matches the LIKE pattern.", false),
    extract_like!("mapExtractKeyLike", "The entries whose key matches the LIKE pattern.", true),
    extract_like!("mapExtractValueLike", "The entries whose value matches the LIKE pattern.", false),
    Function {
        name: "mapAdd",
        arity: (2, usize::MAX),
        syntax: "mapAdd(m, …)",
        description: "For each key, in order, the sum of its values.",
        examples: &["SELECT mapAdd(map('a', 1), map('a', 2, 'b', 3))"],
        infer: |a| sum_type(a, "mapAdd"),
        eval: |c| sums(c, false),
        plain_inside: true,
        ..BASE
    },
    Function {
        name: "mapSubtract",
        arity: (2, usize::MAX),
        syntax: "mapSubtract(m, …)",
        description: "For each key, in order, its value less those of the later maps.",
        examples: &["SELECT mapSubtract(map('a', 3), map('a', 2))"],
        infer: |a| sum_type(a, "mapSubtract"),
        eval: |c| sums(c, true),
        plain_inside: true,
        ..BASE
    },
];

/// ClickHouse takes LowCardinality off what these functions make anew.
fn plain(ty: &Type) -> Type {
    ty.without_low_cardinality().clone()
}

fn parameters(types: &[Type]) -> Result<Vec<Type>> {
    match types {
        [map] => sides(map, "a function over maps").map(|(k, v)| vec![k, v]),
        _ => Err(Error::new(Code::IllegalTypeOfArgument, "a function over a map takes a lambda and one map")),
    }
}

/// Keys and values that belong to the rows.
pub(super) fn entries(map: &MapArray) -> (ArrayRef, ArrayRef) {
    let (from, to) = (map.value_offsets()[0] as usize, map.value_offsets()[map.len()] as usize);
    (map.keys().slice(from, to - from), map.values().slice(from, to - from))
}

/// The lambda over all entries.
fn applied(call: &Call<'_>) -> Result<(MapArray, ArrayRef, Type)> {
    let lambda = call.lambda(0)?;
    let array = call.array(1)?;
    let map = array.as_map().clone();
    let lengths: Vec<usize> = map.offsets().lengths().collect();
    let (k, v) = entries(&map);
    let out = lambda.eval(&lengths, &[k, v])?;
    Ok((map, out, lambda.result.clone()))
}

fn conditions(call: &Call<'_>) -> Result<(MapArray, BooleanArray)> {
    let (map, out, ty) = applied(call)?;
    if ty == Type::Nothing {
        return Ok((map, vec![false; out.len()].into()));
    }
    if !ty.base().is_integer() && *ty.base() != Type::Bool {
        return Err(illegal(&ty, "a condition over a map"));
    }
    let out = coerce(&out, &ty, &plain(&ty))?;
    Ok((map, super::meeting(&out)?))
}

fn folded(call: &Call<'_>, f: impl Fn(&[bool]) -> bool) -> Result<ArrayRef> {
    let (map, hits) = conditions(call)?;
    let mut at = 0;
    let mut out = Vec::with_capacity(call.rows);
    for n in map.offsets().lengths() {
        out.push(f(&(at..at + n).map(|i| hits.value(i)).collect::<Vec<bool>>()));
        at += n;
    }
    Ok(flags(out))
}

/// The entries of the maps one after the other; where the second `replaces`, without those of the first whose key it has.
fn concat(call: &Call<'_>, replaces: bool) -> Result<ArrayRef> {
    let (k, v) = sides(call.result, "mapConcat")?;
    let mut keys = Vec::new();
    let mut values = Vec::new();
    let mut maps = Vec::new();
    for (i, ty) in call.types.iter().enumerate() {
        let array = call.array(i)?;
        let map = array.as_map().clone();
        let (own_k, own_v) = sides(ty, "mapConcat")?;
        keys.push(coerce_in(map.keys(), &own_k, &k, call.context)?);
        values.push(coerce_in(map.values(), &own_v, &v, call.context)?);
        maps.push(map);
    }
    // Keys are the same by their bits, as in ClickHouse: NaN is NaN, and 0 is not -0.
    let order = match &keys[..] {
        [old, new] if replaces => Some(make_comparator(old, new, SortOptions::default()).map_err(internal)?),
        _ => None,
    };
    let of = |map: &MapArray, row: usize| map.value_offsets()[row] as usize..map.value_offsets()[row + 1] as usize;
    let is_replaced = |at: usize, row: usize| -> Result<bool> {
        let Some(order) = &order else { return Ok(false) };
        // Each key is compared with all of the other map's.
        if at.is_multiple_of(64) {
            meter::tick()?;
        }
        Ok(of(&maps[1], row).any(|new| order(at, new).is_eq()))
    };
    let mut picks = Vec::new();
    let mut lengths = Vec::with_capacity(call.rows);
    for row in 0..call.rows {
        let before = picks.len();
        for (i, map) in maps.iter().enumerate() {
            for at in of(map, row) {
                if i > 0 || !is_replaced(at, row)? {
                    picks.push((i, at));
                }
            }
        }
        lengths.push(picks.len() - before);
    }
    let take = |columns: &[ArrayRef], ty: &Type| -> Result<ArrayRef> {
        if picks.is_empty() {
            return Ok(olly_types::batch::empty_carrier(ty));
        }
        let parts: Vec<&dyn Array> = columns.iter().map(|c| c.as_ref()).collect();
        metered::interleave(&parts, &picks).map_err(internal)
    };
    build(call.result, OffsetBuffer::from_lengths(lengths), take(&keys, &k)?, take(&values, &v)?)
}

/// In the result's types: only values of one type can be compared and added.
fn pairs_of(call: &Call<'_>, i: usize) -> Result<Vec<Vec<(Value, Value)>>> {
    let ty = call.types.get(i).ok_or_else(|| Error::new(Code::LogicalError, "no such argument"))?;
    let array = coerce_in(&call.array(i)?, ty, call.result, call.context)?;
    (0..call.rows)
        .map(|row| match value_at(&array, row, call.result)? {
            Value::Map(pairs) => Ok(pairs.to_vec()),
            Value::Tuple(halves) => match &*halves {
                [Value::Array(k), Value::Array(v)] if k.len() == v.len() => {
                    Ok(k.iter().cloned().zip(v.iter().cloned()).collect())
                }
                _ => Err(Error::new(Code::BadArguments, "Keys and values must be equally many")),
            },
            _ => Ok(Vec::new()),
        })
        .collect()
}

fn contains_value(call: &Call<'_>) -> Result<ArrayRef> {
    super::composed::evaluate(call, |args, context| {
        let values = call_named("mapValues", vec![args[0].clone()], context)?;
        call_named("has", vec![values, args[1].clone()], context)
    })
}

/// Maps, or their keys and values in a tuple of arrays.
fn sum_type(args: &[Arg], name: &str) -> Result<Type> {
    let tuples = args.iter().filter(|a| matches!(a.ty, Type::Tuple(_))).count();
    if tuples > 0 && tuples < args.len() {
        return Err(illegal(&args[0].ty, name));
    }
    let both = args.iter().map(|a| halves(&a.ty, name)).collect::<Result<Vec<_>>>()?;
    let (k, v): (Vec<Type>, Vec<Type>) = both.into_iter().unzip();
    let value = common_type(&v)?;
    let wide = match &value {
        t if t.is_float() => Type::Float64,
        // No other type becomes one of these.
        Type::Wide(w) if w.is_integer() && v.iter().all(|own| *own == value) => value.clone(),
        // ClickHouse fails on narrower decimals, and converts no scale.
        Type::Decimal(_, s) if v.iter().all(|t| matches!(t, Type::Decimal(19.., own) if own == s)) => {
            Type::Decimal(38, *s)
        }
        Type::Wide(Wide::Decimal(_, s))
            if v.iter().all(|t| matches!(t, Type::Wide(Wide::Decimal(_, own)) if own == s)) =>
        {
            Type::decimal(76, *s)
        }
        t => match int_shape(t) {
            Some((true, _)) => Type::Int64,
            Some((false, _)) => Type::UInt64,
            None => return Err(illegal(t, name)),
        },
    };
    let key = plain(&common_type(&k)?);
    Ok(if tuples > 0 { Type::tuple([Type::array(key), Type::array(wide)]) } else { Type::map(key, wide) })
}

/// The types of the keys and values of a map, or of a pair of arrays.
fn halves(ty: &Type, name: &str) -> Result<(Type, Type)> {
    match ty {
        Type::Tuple(e) => match &**e {
            [(_, Type::Array(k)), (_, Type::Array(v))] => Ok(((**k).clone(), (**v).clone())),
            _ => Err(illegal(ty, name)),
        },
        _ => sides(ty, name),
    }
}

fn sums(call: &Call<'_>, minus: bool) -> Result<ArrayRef> {
    let (_, of_values) = halves(call.result, "a sum of maps")?;
    let all = (0..call.args.len()).map(|i| pairs_of(call, i)).collect::<Result<Vec<_>>>()?;
    let of_row = |row: usize| -> Result<Value> {
        let mut pairs: Vec<(&Value, Value)> = Vec::new();
        for (at, maps) in all.iter().enumerate() {
            for (k, v) in maps.get(row).into_iter().flatten() {
                let v = match (v, &of_values) {
                    _ if !minus || at == 0 => v.clone(),
                    (Value::UInt(n), _) => Value::UInt(n.wrapping_neg()),
                    (Value::Int(n), _) => Value::Int(n.wrapping_neg()),
                    (Value::Float(f), _) => Value::Float(-f),
                    (Value::Decimal(n), _) => Value::Decimal(n.checked_neg().ok_or_else(overflow)?),
                    (Value::Bytes(n), Type::Wide(w)) => Value::bytes(w.carried(w.get(n).wrapping_neg())),
                    _ => v.clone(),
                };
                pairs.push((k, v));
            }
        }
        // The values of a key stay in the order in which they are added up.
        pairs.sort_by(|a, b| in_order(a.0, b.0, false));
        let mut out: Vec<(Value, Value)> = Vec::new();
        for (k, v) in pairs {
            match out.last_mut().filter(|last| last.0 == *k) {
                Some((_, sum)) => {
                    *sum = match (&*sum, &v, &of_values) {
                        (Value::UInt(a), Value::UInt(b), _) => Value::UInt(a.wrapping_add(*b)),
                        (Value::Int(a), Value::Int(b), _) => Value::Int(a.wrapping_add(*b)),
                        (Value::Float(a), Value::Float(b), _) => Value::Float(a + b),
                        (Value::Decimal(a), Value::Decimal(b), _) => {
                            Value::Decimal(a.checked_add(*b).ok_or_else(overflow)?)
                        }
                        (Value::Bytes(a), Value::Bytes(b), Type::Wide(w)) => {
                            Value::bytes(w.carried(w.get(a).wrapping_add(w.get(b))))
                        }
                        _ => return Err(Error::new(Code::LogicalError, "values of two types in one sum")),
                    }
                }
                None => out.push((k.clone(), v)),
            }
        }
        if matches!(call.result, Type::Map(..)) {
            return Ok(Value::Map(out.into()));
        }
        let (keys, values): (Vec<Value>, Vec<Value>) = out.into_iter().unzip();
        Ok(Value::Tuple([Value::Array(keys.into()), Value::Array(values.into())].into()))
    };
    let rows = (0..call.rows).map(of_row).collect::<Result<Vec<_>>>()?;
    array_of(&rows, call.result)
}

/// Keys or values must be texts.
fn like_type(args: &[Arg], keys: bool, name: &str) -> Result<()> {
    let (k, v) = sides(&args[0].ty, name)?;
    super::text::want_string((if keys { k } else { v }).without_low_cardinality(), name)?;
    super::text::want_string(&args[1].ty, name)
}

/// For each of the [`entries`], whether its key or its value matches.
fn likes(call: &Call<'_>, keys: bool) -> Result<(MapArray, Vec<bool>)> {
    let (k, v) = sides(&call.types[0], "a function over keys")?;
    let array = call.array(0)?;
    let map = array.as_map().clone();
    let patterns = super::text::Texts::of(call, 1)?;
    let (texts, ty) = if keys { (entries(&map).0, &k) } else { (entries(&map).1, &v) };
    // The names of attributes are few, and each is looked at once.
    if let Some(coded) = texts.as_dictionary_opt::<UInt32Type>()
        && let Some(names) = coded.values().as_binary_view_opt()
        && patterns.is_const()
        && !ty.is_nullable()
        && names.len() < coded.len()
    {
        let regex = super::search::like_regex(patterns.get(0), false)?;
        let known = (0..names.len()).map(|i| regex.is_match(names.value(i))).collect::<Result<Vec<bool>>>()?;
        let hits = coded.keys().values().iter().map(|key| known.get(*key as usize) == Some(&true)).collect();
        return Ok((map, hits));
    }
    let texts = coerce_bytes(&texts, ty, &Type::String)?;
    let texts = texts.as_binary_view();
    let mut last = None;
    let mut hits = Vec::with_capacity(texts.len());
    for (row, n) in map.offsets().lengths().enumerate() {
        // Rows that follow each other mostly have one pattern.
        let (pattern, regex) = match last.take() {
            Some((pattern, regex)) if pattern == patterns.get(row) => (pattern, regex),
            _ => (patterns.get(row), super::search::like_regex(patterns.get(row), false)?),
        };
        let at = hits.len();
        for i in at..at + n {
            hits.push(regex.is_match(texts.value(i))?);
        }
        last = Some((pattern, regex));
    }
    Ok((map, hits))
}

/// What [`likes`] found in each map.
fn by_row<'a>(map: &'a MapArray, hits: &'a [bool]) -> impl Iterator<Item = &'a [bool]> {
    let offsets = map.value_offsets();
    let at = move |offset: i32| (offset - offsets[0]) as usize;
    offsets.windows(2).map(move |ends| &hits[at(ends[0])..at(ends[1])])
}

fn extract_like(call: &Call<'_>, keys: bool) -> Result<ArrayRef> {
    let (map, hits) = likes(call, keys)?;
    let keep: BooleanArray = hits.iter().map(|h| Some(*h)).collect();
    let (k, v) = entries(&map);
    let filter = |a: &ArrayRef| arrow::compute::filter(a, &keep).map_err(internal);
    let lengths = by_row(&map, &hits).map(|h| h.iter().filter(|h| **h).count());
    let (kt, vt) = sides(&call.types[0], "a function over keys")?;
    let (k, v) = (coerce(&filter(&k)?, &kt, &plain(&kt))?, coerce(&filter(&v)?, &vt, &plain(&vt))?);
    build(call.result, OffsetBuffer::from_lengths(lengths), k, v)
}
