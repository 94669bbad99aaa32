//! Arrays as sets: their union, what not all of them have, one without another.

use super::array::{BASE, bounds, choose_into, item, lists};
use super::coerce::coerce_in;
use super::num::*;
use super::seen::{Items, Seen};
use super::set_order::{Keys, Table};
use super::{Arg, Call, Function, Nulls, pairs};
use crate::expr::{internal, meter, metered};
use crate::typing::common_type;
use arrow::array::{Array, ArrayRef, AsArray, ListArray, UInt32Array};
use arrow::buffer::NullBuffer;
use olly_types::{Code, Error, Result, Type};
use std::cmp::Ordering;

/// A NULL in the place of an array gives NULL.
pub(super) const ARRAYS: Function = Function { nulls: Nulls::Propagate, ..BASE };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "arrayUnion",
        arity: (1, usize::MAX),
        syntax: "arrayUnion(a, …)",
        description: "The distinct elements of all arrays, in no order that means anything.",
        examples: &["SELECT arrayUnion([1, 2], [2, 3])"],
        infer: |a| least_type(a, "arrayUnion"),
        eval: |c| members(c, |_, _| true),
        ..ARRAYS
    },
    Function {
        name: "arraySymmetricDifference",
        arity: (1, usize::MAX),
        syntax: "arraySymmetricDifference(a, …)",
        description: "The distinct elements that not all arrays have, in no order that means anything.",
        examples: &["SELECT arraySymmetricDifference([1, 2], [2, 3])"],
        infer: |a| least_type(a, "arraySymmetricDifference"),
        eval: |c| members(c, |held, arrays| held < arrays),
        ..ARRAYS
    },
    Function {
        name: "arrayExcept",
        arity: (2, 2),
        syntax: "arrayExcept(a, b)",
        description: "The elements of the first array that the second lacks.",
        examples: &["SELECT arrayExcept([1, 2, 3, 2], [3, 5])"],
        never_constant: |_| true,
        infer: except_type,
        eval: except,
        ..ARRAYS
    },
    Function {
        name: "arrayRemove",
        aliases: &["array_remove"],
        arity: (2, 2),
        syntax: "arrayRemove(a, x)",
        description: "The elements that differ from a value.",
        examples: &["SELECT arrayRemove([1, 2, 2, 3], 2)"],
        infer: |a| {
            let inner = item(&a[0].ty, "arrayRemove")?.without_inner_dictionaries();
            // Numbers compare by value, whatever their types.
            if ![inner.base(), a[1].ty.base()].iter().all(|t| t.is_number() || t.is_decimal()) {
                common_type(&[inner, a[1].ty.without_inner_dictionaries()])?;
            }
            Ok(a[0].ty.without_inner_dictionaries())
        },
        eval: remove,
        ..BASE
    },
];

/// Array argument `i` as one of another type.
pub(super) fn list_as(call: &Call<'_>, i: usize, to: &Type) -> Result<ListArray> {
    let array = coerce_in(&call.array(i)?, &call.types[i], to, call.context)?;
    array.as_list_opt::<i32>().cloned().ok_or_else(|| illegal(&call.types[i], "an array function"))
}

/// The least type of all arrays.
fn least_type(args: &[Arg], name: &str) -> Result<Type> {
    let types = args.iter().map(|a| item(&a.ty, name).map(|_| a.ty.without_inner_dictionaries()));
    common_type(&types.collect::<Result<Vec<_>>>()?)
}

/// The distinct elements of which `wanted` says yes to the number of arrays that have them, and the number of all arrays. NULL
/// is the last.
fn members(call: &Call<'_>, wanted: impl Fn(usize, usize) -> bool) -> Result<ArrayRef> {
    let Type::Array(ty) = call.result else { return Err(illegal(call.result, "an array function")) };
    let all = (0..call.args.len()).map(|i| list_as(call, i, call.result)).collect::<Result<Vec<_>>>()?;
    // All arrays' elements behind each other.
    let columns: Vec<&dyn Array> = all.iter().map(|l| l.values().as_ref()).collect();
    let items = arrow::compute::concat(&columns).map_err(internal)?;
    let starts: Vec<u32> = all
        .iter()
        .scan(0, |next, l| {
            let start = *next;
            *next += l.values().len() as u32;
            Some(start)
        })
        .collect();
    let keys = Keys::of(&items, ty)?;
    // It is cleared for each row, so that the empty value has a place like others.
    let mut set = Table::new(64);
    // By member: how many arrays of the row have it, and the last of them.
    meter::more(items.len().saturating_mul(16))?;
    let mut held = vec![(0usize, 0usize); items.len()];
    let mut chosen = Vec::new();
    let mut lengths = Vec::with_capacity(call.rows);
    for row in 0..call.rows {
        if row % 1024 == 0 {
            meter::tick()?;
        }
        let before = chosen.len();
        let (mut nulls, mut null) = (0, None);
        for (which, (list, start)) in all.iter().zip(&starts).enumerate() {
            let (from, to) = bounds(list, row);
            let mut has_null = false;
            for i in from + start..to + start {
                if items.is_null(i as usize) {
                    has_null = true;
                    null = Some(i);
                    continue;
                }
                let member = set.find_or_add(i, keys.hash(i).unwrap_or(0), |other| keys.equal(other, i))?;
                let count = &mut held[member as usize];
                if count.1 <= which {
                    *count = (count.0 + 1, which + 1);
                }
            }
            nulls += usize::from(has_null);
        }
        for i in set.take()? {
            if wanted(std::mem::take(&mut held[i as usize]).0, all.len()) {
                chosen.push(i);
            }
        }
        chosen.extend(null.filter(|_| wanted(nulls, all.len())));
        lengths.push(chosen.len() - before);
    }
    let items = metered::take(&items, &UInt32Array::from(chosen)).map_err(internal)?;
    lists(call.result, lengths, items)
}

fn except_type(args: &[Arg]) -> Result<Type> {
    let one = item(&args[0].ty, "arrayExcept")?.without_inner_dictionaries();
    let two = item(&args[1].ty, "arrayExcept")?.without_inner_dictionaries();
    let wrong = |text: String| Err(Error::new(Code::IllegalTypeOfArgument, text));
    if !one.base().equals_but_for_zones(two.base()) {
        let (a, b) = (&args[0].ty, &args[1].ty);
        return wrong(format!(
            "Function arrayExcept requires both arrays to have exactly the same element type. Got {a} and {b}"
        ));
    }
    if !one.is_nullable() && !one.can_be_nullable() {
        let text = "Consider arrayFilter(x -> NOT has (exclude), source)";
        return wrong(format!("Unsupported type {}. {text}", args[0].ty));
    }
    Ok(Type::array(one))
}

fn except(call: &Call<'_>) -> Result<ArrayRef> {
    let Type::Array(ty) = call.result else { return Err(illegal(call.result, "arrayExcept")) };
    let one = list_as(call, 0, call.result)?;
    let without = list_as(call, 1, &Type::array(Type::nullable((**ty).clone())))?;
    let (source, removed) = (Items::of(one.values())?, Items::of(without.values())?);
    let mut seen = Seen::of(&removed);
    choose_into(&one, call.result, |from, to, row, chosen| {
        if row == 0 || !call.is_const(1) {
            let (start, end) = bounds(&without, row);
            seen.clear();
            (start..end).try_for_each(|i| seen.first(i).map(drop))?;
        }
        chosen.extend((from..to).filter(|i| seen.find(source.key(*i)).is_none()));
        Ok(())
    })
}

/// Elements are compared as `=` does it, but NULL itself equals NULL.
fn remove(call: &Call<'_>) -> Result<ArrayRef> {
    let Type::Array(ty) = call.result else { return Err(illegal(call.result, "arrayRemove")) };
    let list = list_as(call, 0, call.result)?;
    let (mut own, mut to) = ((**ty).clone(), call.types[1].without_inner_dictionaries());
    if pairs::have_other_units(&own, &to) {
        to = common_type(&[own, to])?;
        own = to.clone();
    }
    let items = coerce_in(list.values(), ty, &own, call.context)?;
    let value = coerce_in(&call.array(1)?, &call.types[1], &to, call.context)?;
    let order = pairs::order_or_null((&items, &own), (&value, &to), true);
    let (of_items, of_values, mut comparisons) = (list.values().nulls(), value.nulls(), meter::Comparisons::default());
    let is_null = |nulls: Option<&NullBuffer>, i: usize| nulls.is_some_and(|nulls| nulls.is_null(i));
    choose_into(&list, call.result, |from, end, row, kept| {
        comparisons.add((end - from) as usize)?;
        for i in from..end {
            let same = match (is_null(of_items, i as usize), is_null(of_values, row)) {
                (false, false) => order(i as usize, row)? == Some(Some(Ordering::Equal)),
                (a, b) => a && b,
            };
            if !same {
                kept.push(i);
            }
        }
        Ok(())
    })
}
