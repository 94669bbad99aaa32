//! -If, -Array, -OrNull and -OrDefault: other rows than those of the query, and what a group without rows gives.

use super::around::{Empty, Marked, conditional, feeding};
use super::{COMBINATOR, Combinator, count_error, or_null};
use crate::expr::internal;
use arrow::array::{Array, ArrayRef, AsArray, BooleanArray};
use olly_types::{Code, Error, Result, Type};

pub const IF: Combinator = Combinator {
    name: "If",
    description: "Only rows for which the last argument is true.",
    own_argument: true,
    infer: |inner, parameters, types| {
        let Some((condition, others)) = types.split_last() else {
            return Err(count_error(&(inner.name() + "If"), 0, (1, usize::MAX)));
        };
        if !matches!(condition.base(), Type::UInt8 | Type::Bool | Type::Nothing) {
            let text = format!(
                "Illegal type {condition} of the last argument of aggregate function {}If: it must be a condition (UInt8)",
                inner.name()
            );
            return Err(Error::new(Code::IllegalTypeOfArgument, text));
        }
        inner.infer(parameters, others)
    },
    create: |inner, parameters, types| {
        let others = types.split_last().map_or(&[][..], |(_, others)| others);
        Ok(conditional(inner.create(parameters, others)?))
    },
    ..COMBINATOR
};

pub const ARRAY: Combinator = Combinator {
    name: "Array",
    description: "The elements of arrays as rows.",
    infer: |inner, parameters, types| {
        if types.is_empty() {
            let text = "Array aggregate functions require at least one argument";
            return Err(Error::new(Code::TooFewArgumentsForFunction, text));
        }
        inner.result(parameters, &items(&inner.name(), types)?)
    },
    create: |inner, parameters, types| {
        let states = inner.states(parameters, &items(&inner.name(), types)?)?;
        Ok(feeding(states, |states, args, groups, total| {
            let (items, groups) = spread(args, groups)?;
            states.update(&items, &groups, total)
        }))
    },
    ..COMBINATOR
};

pub const OR_NULL: Combinator = Combinator {
    name: "OrNull",
    description: "NULL where there are no rows.",
    infer: |inner, parameters, types| inner.infer(parameters, types).map(or_null),
    create: |inner, parameters, types| {
        let result = inner.infer(parameters, types)?;
        let empty = if result.can_be_nullable() { Empty::Null } else { Empty::Default(result) };
        Ok(Marked::boxed(inner.create(parameters, types)?, empty))
    },
    ..COMBINATOR
};

pub const OR_DEFAULT: Combinator = Combinator {
    name: "OrDefault",
    description: "The default of the result's type where there are no rows.",
    create: |inner, parameters, types| {
        let empty = Empty::Default(inner.infer(parameters, types)?);
        Ok(Marked::boxed(inner.create(parameters, types)?, empty))
    },
    ..COMBINATOR
};

/// Types of the elements of arrays.
pub(super) fn items(name: &str, types: &[Type]) -> Result<Vec<Type>> {
    let item = |t: &Type| match t.unnamed() {
        Type::Array(item) => Ok((**item).clone()),
        t => {
            let text = format!("Illegal type {t} of argument of aggregate function {name}: it must be an array");
            Err(Error::new(Code::IllegalTypeOfArgument, text))
        }
    };
    types.iter().map(item).collect()
}

/// The rows where `keep` is true.
pub fn filter_rows(args: &[ArrayRef], groups: &[u32], keep: &BooleanArray) -> Result<(Vec<ArrayRef>, Vec<u32>)> {
    let args = args.iter().map(|a| arrow::compute::filter(a, keep).map_err(internal)).collect::<Result<_>>()?;
    let groups = match keep.nulls() {
        None => keep.values().set_indices().filter_map(|row| groups.get(row).copied()).collect(),
        Some(_) => groups.iter().zip(keep.iter()).filter(|(_, k)| *k == Some(true)).map(|(g, _)| *g).collect(),
    };
    Ok((args, groups))
}

/// The elements of all rows' arrays, each with its row's group.
fn spread(args: &[ArrayRef], groups: &[u32]) -> Result<(Vec<ArrayRef>, Vec<u32>)> {
    let mut spread: Option<Vec<u32>> = None;
    let mut items = Vec::with_capacity(args.len());
    for a in args {
        let list = a.as_list_opt::<i32>().ok_or_else(|| Error::new(Code::LogicalError, "-Array over no array"))?;
        let mut out = Vec::new();
        for (g, length) in groups.iter().zip(list.offsets().lengths()) {
            out.resize(out.len() + length, *g);
        }
        let first = args.first().and_then(|a| a.as_list_opt::<i32>()).filter(|_| spread.is_some());
        if first.is_some_and(|first| !first.offsets().lengths().eq(list.offsets().lengths())) {
            let text = "Array arguments of an -Array aggregate must have equal sizes";
            return Err(Error::new(Code::SizesOfArraysDoNotMatch, text));
        }
        let from = list.value_offsets().first().map_or(0, |offset| *offset as usize);
        items.push(list.values().slice(from, out.len()));
        spread.get_or_insert(out);
    }
    Ok((items, spread.unwrap_or_default()))
}
