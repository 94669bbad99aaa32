//! Arrays in pieces and partly sorted, gaps filled, elements that may not be there.

use super::array::{BASE, bounds, choose, flat, item, list_of, lists, same_array, same_lengths, with_default};
use super::array_lambda::{HIGHER, applied, chosen, decides, normal};
use super::composed::{evaluate, type_of};
use super::num::*;
use super::order::By;
use super::selection::select;
use super::{Arg, Call, Column, EvalContext, Function, LowCardinality, Nulls};
use crate::bind::call_named;
use crate::expr::{Expr, internal, meter, metered};
use arrow::array::{Array, ArrayRef, BooleanArray, ListArray, UInt32Array};
use olly_types::{Code, Error, Result, Type, Value};
use std::cmp::Ordering;

const LIMITED: Function = Function { lambda_parameters: Some(behind_limit), nulls: Nulls::Propagate, ..HIGHER };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "arrayFill",
        syntax: "arrayFill(x -> …, a, …)",
        description: "Elements for which the function is 0 replaced by the one before; the first always stays.",
        examples: &["SELECT arrayFill(x -> x > 0, [1, 0, 3])"],
        infer: |a| decides(a, "arrayFill").and_then(|()| same_array(&a[1..], "arrayFill")),
        eval: |c| fill(c, false),
        ..HIGHER
    },
    Function {
        name: "arrayReverseFill",
        syntax: "arrayReverseFill(x -> …, a, …)",
        description: "Elements for which the function is 0 replaced by the one behind; the last always stays.",
        examples: &["SELECT arrayReverseFill(x -> x > 0, [1, 0, 3])"],
        infer: |a| decides(a, "arrayReverseFill").and_then(|()| same_array(&a[1..], "arrayReverseFill")),
        eval: |c| fill(c, true),
        ..HIGHER
    },
    Function {
        name: "arraySplit",
        syntax: "arraySplit(x -> …, a, …)",
        description: "The array cut before each element for which the function is non-zero.",
        examples: &["SELECT arraySplit(x -> x = 0, [1, 0, 2, 3, 0])"],
        infer: |a| decides(a, "arraySplit").and_then(|()| same_array(&a[1..], "arraySplit")).map(Type::array),
        eval: |c| split(c, false),
        ..HIGHER
    },
    Function {
        name: "arrayReverseSplit",
        syntax: "arrayReverseSplit(x -> …, a, …)",
        description: "The array cut behind each element for which the function is non-zero.",
        examples: &["SELECT arrayReverseSplit(x -> x = 0, [1, 0, 2, 3, 0])"],
        infer: |a| {
            decides(a, "arrayReverseSplit").and_then(|()| same_array(&a[1..], "arrayReverseSplit")).map(Type::array)
        },
        eval: |c| split(c, true),
        ..HIGHER
    },
    Function {
        name: "arrayFirstOrNull",
        syntax: "arrayFirstOrNull(x -> …, a, …)",
        description: "First element for which the function is non-zero, or NULL.",
        examples: &["SELECT arrayFirstOrNull(x -> x > 5, [1, 2])"],
        infer: |a| decides(a, "arrayFirstOrNull").and_then(|()| or_null(&a[1].ty, "arrayFirstOrNull")),
        eval: |c| end_or_null(c, false),
        ..HIGHER
    },
    Function {
        name: "arrayLastOrNull",
        syntax: "arrayLastOrNull(x -> …, a, …)",
        description: "Last element for which the function is non-zero, or NULL.",
        examples: &["SELECT arrayLastOrNull(x -> x > 5, [1, 2])"],
        infer: |a| decides(a, "arrayLastOrNull").and_then(|()| or_null(&a[1].ty, "arrayLastOrNull")),
        eval: |c| end_or_null(c, true),
        ..HIGHER
    },
    Function {
        name: "arrayElementOrNull",
        arity: (2, 2),
        low_cardinality: LowCardinality::Dictionary,
        syntax: "arrayElementOrNull(a, i)",
        description: "Element i counted from 1, from the end where negative, or NULL.",
        examples: &["SELECT arrayElementOrNull([1, 2], 3)"],
        infer: |a| match (&a[0].ty, a[1].ty.base()) {
            (Type::Array(_) | Type::Map(..), Type::Nothing) => Ok(a[1].ty.clone()),
            (Type::Map(..), _) => type_of(a, value_or_null),
            (Type::Array(t), i) if i.is_integer() && !t.base().can_be_nullable() => Ok(t.without_inner_dictionaries()),
            (Type::Array(_), i) if i.is_integer() => {
                or_null(&a[0].ty.without_inner_dictionaries(), "arrayElementOrNull")
            }
            (Type::Array(_), _) => Err(illegal(&a[1].ty, "arrayElementOrNull")),
            (other, _) => Err(illegal(other, "arrayElementOrNull")),
        },
        eval: |c| match &c.types[0] {
            Type::Map(..) => evaluate(c, value_or_null),
            _ => element_or_null(c),
        },
        ..BASE
    },
    Function {
        name: "arrayPartialSort",
        volatile: Some(true),
        syntax: "arrayPartialSort([x -> …,] n, a, …)",
        description: "The n least elements (of the function's values) in ascending order, then the others in any.",
        examples: &["SELECT arrayPartialSort(2, [5, 9, 1, 3])"],
        infer: |a| partial_type(a, "arrayPartialSort"),
        eval: |c| Limited::of(c)?.sorted(c.result, false),
        ..LIMITED
    },
    Function {
        name: "arrayPartialReverseSort",
        volatile: Some(true),
        syntax: "arrayPartialReverseSort([x -> …,] n, a, …)",
        description: "The n largest elements (of the function's values) in descending order, then the others in any.",
        examples: &["SELECT arrayPartialReverseSort(2, [5, 9, 1, 3])"],
        infer: |a| partial_type(a, "arrayPartialReverseSort"),
        eval: |c| Limited::of(c)?.sorted(c.result, true),
        ..LIMITED
    },
    Function {
        name: "arrayTopK",
        syntax: "arrayTopK([x -> …,] n, a, …)",
        description: "The n largest elements (of the function's values) in descending order, without NULLs.",
        examples: &["SELECT arrayTopK(3, [1, 5, 2, 7, 3])"],
        infer: |a| first_type(a, "arrayTopK"),
        eval: |c| first_of_order(c, true, "arrayTopK"),
        ..LIMITED
    },
    Function {
        name: "arrayBottomK",
        syntax: "arrayBottomK([x -> …,] n, a, …)",
        description: "The n least elements (of the function's values) in ascending order, without NULLs.",
        examples: &["SELECT arrayBottomK(3, [1, 5, 2, 7, 3])"],
        infer: |a| first_type(a, "arrayBottomK"),
        eval: |c| first_of_order(c, false, "arrayBottomK"),
        ..LIMITED
    },
    Function {
        name: "arrayShingles",
        nulls: Nulls::Propagate,
        arity: (2, 2),
        syntax: "arrayShingles(a, n)",
        description: "All runs of n neighbouring elements.",
        examples: &["SELECT arrayShingles([1, 2, 3], 2)"],
        infer: |a| match &a[1].ty {
            t if t.is_integer() => same_array(a, "arrayShingles").map(Type::array),
            t => Err(illegal(t, "arrayShingles")),
        },
        eval: shingles,
        ..BASE
    },
];

fn fill(call: &Call<'_>, reverse: bool) -> Result<ArrayRef> {
    let (list, yes) = chosen(call)?;
    choose(&list, call.result, |from, to, _| {
        let mut order: Vec<u32> = (from..to).collect();
        let carry = |last: &mut Option<u32>, i: &mut u32| match last {
            Some(kept) if !yes.value(*i as usize) => *i = *kept,
            _ => *last = Some(*i),
        };
        let mut last = None;
        if reverse {
            order.iter_mut().rev().for_each(|i| carry(&mut last, i));
        } else {
            order.iter_mut().for_each(|i| carry(&mut last, i));
        }
        Ok(order)
    })
}

fn split(call: &Call<'_>, behind: bool) -> Result<ArrayRef> {
    let (list, yes) = chosen(call)?;
    let Type::Array(piece) = call.result else { return Err(illegal(call.result, "arraySplit")) };
    let (mut sizes, mut counts) = (Vec::new(), Vec::with_capacity(call.rows));
    for row in 0..call.rows {
        let (from, to) = bounds(&list, row);
        let (before, mut start) = (sizes.len(), from);
        for i in from + 1..to {
            if yes.value(if behind { i as usize - 1 } else { i as usize }) {
                sizes.push((i - start) as usize);
                start = i;
            }
        }
        if from < to {
            sizes.push((to - start) as usize);
        }
        counts.push(sizes.len() - before);
    }
    lists(call.result, counts, lists(piece, sizes, flat(&list))?)
}

/// The elements' type with NULL.
fn or_null(array: &Type, name: &str) -> Result<Type> {
    match item(array, name)? {
        t if t.is_nullable() || t.can_be_nullable() => Ok(Type::nullable(t)),
        t => {
            let text = format!("Nested type {t} cannot be inside Nullable type");
            Err(Error::new(Code::IllegalTypeOfArgument, text))
        }
    }
}

fn end_or_null(call: &Call<'_>, last: bool) -> Result<ArrayRef> {
    let (list, yes): (ListArray, BooleanArray) = chosen(call)?;
    let at = |row| {
        let (from, to) = bounds(&list, row);
        let mut places = from..to;
        let found = |i: &u32| yes.value(*i as usize);
        if last { places.rfind(found) } else { places.find(found) }
    };
    let at: Vec<Option<u32>> = (0..call.rows).map(at).collect();
    metered::take(list.values(), &UInt32Array::from(at)).map_err(internal)
}

fn element_or_null(call: &Call<'_>) -> Result<ArrayRef> {
    if *call.types[1].base() == Type::Nothing {
        return metered::array_of(&vec![Value::Null; call.rows], call.result);
    }
    let (list, given) = (list_of(call, 0)?, call.array(1)?);
    let own = item(&call.types[0], "arrayElementOrNull")?;
    let places = wide_vals(call, 1)?;
    let at = |row| {
        let (from, to) = bounds(&list, row);
        let (place, n) = (places.get(row), i128::from(to - from));
        match place {
            _ if given.is_null(row) => None,
            1.. if place <= n => Some(from + place as u32 - 1),
            ..=-1 if place >= -n => Some((i128::from(to) + place) as u32),
            _ => None,
        }
    };
    let at: Vec<Option<u32>> = (0..call.rows).map(at).collect();
    if !call.result.is_nullable() {
        // What cannot be NULL, an array in arrays, is the default.
        let items = super::coerce::coerce(list.values(), &own, call.result)?;
        let at: Vec<u32> = at.into_iter().map(|at| at.unwrap_or(items.len() as u32)).collect();
        return metered::take(&with_default(&items, call.result)?, &UInt32Array::from(at)).map_err(internal);
    }
    let items = super::coerce::coerce(list.values(), &own, &own.without_inner_dictionaries())?;
    metered::take(&items, &UInt32Array::from(at)).map_err(internal)
}

/// The lambda sees the elements of the arrays, which stand behind the limit.
fn behind_limit(types: &[Type]) -> Result<Vec<Type>> {
    super::array_lambda::parameters(types.get(1..).unwrap_or_default())
}

fn partial_type(args: &[Arg], name: &str) -> Result<Type> {
    let [limit, array, ..] = &args[usize::from(args[0].lambda)..] else {
        let text = format!("Function {name} needs a limit and an array");
        return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
    };
    if !super::wide::is_integer(&limit.ty) {
        let text = format!("Illegal type {} of limit argument of function {name} (must be UInt or Int)", limit.ty);
        return Err(Error::new(Code::IllegalTypeOfArgument, text));
    }
    item(&array.ty, name).map(|_| array.ty.clone())
}

/// Argument `at` as the limits of partial sorts; of a wide integer its lowest 64 bits count.
pub(super) fn limits_of(call: &Call<'_>, at: usize) -> Result<Vals<i128>> {
    let Some(ty) = call.types.get(at).filter(|ty| ty.is_wide_integer()) else { return wide_vals(call, at) };
    read(call, at, |a| Ok(super::wide::numbers(a, ty)?.into_iter().map(|n| i128::from(n.as_i128() as u64)).collect()))
}

/// The arrays, their elements' numbers in order of what they are sorted by, and the limit, for the functions that take one
/// before the arrays.
pub(super) struct Limited {
    pub list: ListArray,
    pub by: By,
    pub limits: Vals<i128>,
}

impl Limited {
    fn of(call: &Call<'_>) -> Result<Limited> {
        let at = usize::from(matches!(call.args[0], Column::Lambda(_)));
        let limits = limits_of(call, at)?;
        // The call without its limit.
        let without = |list: &[Type]| [&list[..at], &list[at + 1..]].concat();
        let args: Vec<Column> = call.args[..at].iter().chain(&call.args[at + 1..]).cloned().collect();
        let types = without(call.types);
        let inner = Call { args: &args, types: &types, result: call.result, rows: call.rows, context: call.context };
        let (list, by, ty) = if at == 0 {
            let list = same_lengths(&inner, 0)?.swap_remove(0);
            let items = flat(&list);
            (normal(&list, &items)?, items, item(&types[0], "a function over arrays")?)
        } else {
            applied(&inner)?
        };
        Ok(Limited { list, by: By::of(&by, &ty)?, limits })
    }
    /// Arrays of type `ty` with the elements up to the limit in order, and the others behind.
    pub fn sorted(&self, ty: &Type, reverse: bool) -> Result<ArrayRef> {
        let less = |a: u32, b: u32| self.by.order(a, b, reverse) == Ordering::Less;
        choose(&self.list, ty, |from, to, row| {
            let mut order: Vec<u32> = (from..to).collect();
            // A limit of 0, or one beyond the end, sorts all.
            match usize::try_from(self.limits.get(row)) {
                Ok(n) if n > 0 && n < order.len() => {
                    meter::tick()?;
                    select(&mut order, n - 1, &less);
                    let rest = order.split_off(n);
                    self.by.sort(&mut order, reverse)?;
                    order.extend(rest);
                }
                _ => self.by.sort(&mut order, reverse)?,
            }
            Ok(order)
        })
    }
}

fn first_type(args: &[Arg], name: &str) -> Result<Type> {
    let [limit, array, ..] = &args[usize::from(args[0].lambda)..] else {
        let text = format!("Function {name} needs at least 2 arguments, passed 1");
        return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
    };
    if !limit.ty.is_integer() {
        let text = format!("Illegal type {} of the K argument of function {name} (must be a native integer)", limit.ty);
        return Err(Error::new(Code::IllegalTypeOfArgument, text));
    }
    Ok(Type::array(item(&array.ty, name)?.base().clone()))
}

fn first_of_order(call: &Call<'_>, reverse: bool, name: &str) -> Result<ArrayRef> {
    let sorted = Limited::of(call)?;
    let source = &call.types[1 + usize::from(matches!(call.args[0], Column::Lambda(_)))];
    let chosen = choose(&sorted.list, source, |from, to, row| {
        meter::tick()?;
        let limit = sorted.limits.get(row);
        let limit = usize::try_from(limit).map_err(|_| {
            Error::new(Code::BadArguments, format!("Argument K of function {name} must be non-negative, got {limit}"))
        })?;
        let known = |i: &u32| !sorted.by.is_null(*i) && sorted.list.values().is_valid(*i as usize);
        let mut order: Vec<u32> = (from..to).filter(known).collect();
        sorted.by.sort(&mut order, reverse)?;
        order.truncate(limit);
        Ok(order)
    })?;
    super::coerce::coerce(&chosen, source, call.result)
}

fn shingles(call: &Call<'_>) -> Result<ArrayRef> {
    let (list, sizes) = (list_of(call, 0)?, wide_vals(call, 1)?);
    let bad =
        |what: &str| Error::new(Code::BadArguments, format!("Shingle argument of function arrayShingles must {what}"));
    let Type::Array(piece) = call.result else { return Err(illegal(call.result, "arrayShingles")) };
    let (mut places, mut lengths, mut counts) = (Vec::new(), Vec::new(), Vec::with_capacity(call.rows));
    for row in 0..call.rows {
        let (from, to) = bounds(&list, row);
        let size = u32::try_from(sizes.get(row)).ok().filter(|n| *n > 0).ok_or_else(|| bad("be a positive integer"))?;
        if size > to - from {
            return Err(bad("less or equal than the array length"));
        }
        for start in from..=to - size {
            if lengths.len() % 1024 == 0 {
                meter::room(places.len().saturating_mul(16).saturating_add(size as usize * 4096))?;
            }
            places.extend(start..start + size);
            lengths.push(size as usize);
        }
        counts.push((to - size - from + 1) as usize);
    }
    let items = metered::take(list.values(), &UInt32Array::from(places)).map_err(internal)?;
    lists(call.result, counts, lists(piece, lengths, items)?)
}

/// A map's value of a key, NULL where it has none and the type has NULL.
fn value_or_null(args: &[Expr], context: &EvalContext) -> Result<Expr> {
    let value = call_named("arrayElement", args.to_vec(), context)?;
    if !value.ty.base().can_be_nullable() {
        return Ok(value);
    }
    let null = Expr::literal(Value::Null, Type::nullable(Type::Nothing));
    // The key's place is looked up as its value is: `mapContains` also finds a text that only lacks a FixedString's zeros.
    let call = |name: &str, args: Vec<Expr>| call_named(name, args, context);
    let keys = call("mapKeys", vec![args[0].clone()])?;
    let places = call("mapFromArrays", vec![keys.clone(), call("arrayEnumerate", vec![keys])?])?;
    let place = call("arrayElement", vec![places, args[1].clone()])?;
    let found = call("greater", vec![place, Expr::literal(Value::UInt(0), Type::UInt8)])?;
    call("if", vec![found, value, null])
}
