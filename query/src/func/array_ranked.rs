//! Positions counted among equal elements of arrays of arrays, over the whole of them or each part anew.

use super::array::{BASE, flat, item, keys, list_of, lists};
use super::num::*;
use super::{Call, Function};
use crate::expr::meter;
use arrow::array::{Array, ArrayRef, AsArray, ListArray};
use olly_types::{Code, Error, Result, Type, Value};
use std::collections::HashMap;

macro_rules! ranked {
    ($name:literal, $doc:literal, $dense:literal) => {
        Function {
            name: $name,
            arity: (1, usize::MAX),
            tells_too_few: true,
            syntax: concat!($name, "([clear_depth,] a[, depth], …)"),
            description: $doc,
            examples: &[concat!("SELECT ", $name, "(1, [[1, 2, 3], [2, 2, 1], [3]], 2)")],
            never_constant: |_| true,
            infer: |a| {
                let seen: Vec<_> = a.iter().map(|a| (&a.ty, a.constant.clone())).collect();
                Ok(nested(Shape::of(&seen, $name)?.depth))
            },
            eval: |c| enumerate(c, $dense, $name),
            ..BASE
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    ranked!(
        "arrayEnumerateUniqRanked",
        "For each element down to a depth, how many equal ones there are up to it in its part at clear_depth.",
        false
    ),
    ranked!(
        "arrayEnumerateDenseRanked",
        "For each element down to a depth, its number among the distinct ones of its part at clear_depth by first appearance.",
        true
    ),
];

/// Arrays of positions, `depth` within each other.
fn nested(depth: usize) -> Type {
    (0..depth).fold(Type::UInt32, |t, _| Type::array(t))
}

/// Which arguments are arrays, and how deep they are looked at.
struct Shape {
    arrays: Vec<usize>,
    depth: usize,
    /// Arrays at this depth are counted each anew; 1 is the row's.
    clear: usize,
}

impl Shape {
    fn of(args: &[(&Type, Option<Value>)], name: &str) -> Result<Shape> {
        let bad =
            |text: String| Error::new(Code::BadArguments, format!("Incorrect arguments for function {name}: {text}"));
        let number = |i: usize| match args[i].1.as_ref().and_then(Value::as_i128) {
            Some(n @ 1..) => Ok(n as usize),
            _ => Err(bad(format!("argument {} must be a positive constant", i + 1))),
        };
        let is_array = |i: usize| matches!(args[i].0.unnamed(), Type::Array(_));
        let clear = if is_array(0) { None } else { Some(number(0)?) };
        let mut at = usize::from(clear.is_some());
        let (mut arrays, mut depths) = (Vec::new(), Vec::new());
        while at < args.len() {
            if !is_array(at) {
                return Err(bad(format!("argument {} is no array but {}", at + 1, args[at].0)));
            }
            let (mut most, mut ty) = (0, args[at].0.clone());
            while matches!(ty.unnamed(), Type::Array(_)) {
                ty = item(&ty, name)?;
                most += 1;
            }
            arrays.push(at);
            at += 1;
            let mut depth = most;
            if at < args.len() && !is_array(at) {
                depth = number(at)?;
                at += 1;
            }
            if depth > most {
                return Err(bad(format!("required depth {depth} is larger than the array depth ({most})")));
            }
            depths.push(depth);
        }
        let Some(depth) = depths.first().copied() else { return Err(bad("there is no array".into())) };
        if depths.iter().any(|d| *d != depth) {
            return Err(Error::unsupported(format!("{name} of arrays of different depths")));
        }
        let clear = clear.unwrap_or(1);
        if clear > depth {
            return Err(bad(format!("clear_depth ({clear}) can't be larger than max_array_depth ({depth})")));
        }
        Ok(Shape { arrays, depth, clear })
    }
}

/// The lengths of the arrays at each depth, and the elements at the last.
fn levels(list: ListArray, depth: usize) -> Result<(Vec<Vec<usize>>, ArrayRef)> {
    let mut lengths = vec![list.offsets().lengths().collect()];
    let mut items = flat(&list);
    while lengths.len() < depth {
        let inner = items.as_list_opt::<i32>().ok_or_else(|| not_of(items.data_type(), "an array"))?.clone();
        lengths.push(inner.offsets().lengths().collect());
        items = flat(&inner);
    }
    Ok((lengths, items))
}

fn enumerate(call: &Call<'_>, dense: bool, name: &str) -> Result<ArrayRef> {
    let seen = call.types.iter().enumerate().map(|(i, ty)| {
        let array = matches!(ty.unnamed(), Type::Array(_));
        Ok((ty, if array { None } else { call.constant(i)? }))
    });
    let shape = Shape::of(&seen.collect::<Result<Vec<_>>>()?, name)?;
    let all = shape.arrays.iter().map(|i| levels(list_of(call, *i)?, shape.depth)).collect::<Result<Vec<_>>>()?;
    let Some((lengths, _)) = all.first() else { return Err(illegal(call.result, name)) };
    if all.iter().any(|(other, _)| other != lengths) {
        let text = format!("Lengths and effective depths of all arrays passed to {name} must be equal.");
        return Err(Error::new(Code::SizesOfArraysDoNotMatch, text));
    }
    let rows = all.iter().map(|(_, items)| keys(items)).collect::<Result<Vec<_>>>()?;
    // Elements in each part that is counted by itself.
    let mut parts = lengths[shape.depth - 1].clone();
    for level in lengths[shape.clear - 1..shape.depth - 1].iter().rev() {
        let mut inner = parts.into_iter();
        parts = level.iter().map(|n| inner.by_ref().take(*n).sum()).collect();
    }
    let (mut out, mut at) = (Vec::new(), 0);
    for (part, n) in parts.into_iter().enumerate() {
        if part % 1024 == 0 {
            meter::tick()?;
        }
        let mut met: HashMap<Vec<&[u8]>, u32> = HashMap::new();
        for i in at..at + n {
            let next = met.len() as u32 + 1;
            let count =
                met.entry(rows.iter().map(|r| r.row(i).data()).collect()).or_insert(if dense { next } else { 0 });
            *count += u32::from(!dense);
            out.push(*count);
        }
        at += n;
    }
    let mut result = array(out);
    for (inside, level) in lengths.iter().rev().enumerate() {
        result = lists(&nested(inside + 1), level.iter().copied(), result)?;
    }
    Ok(result)
}
