//! How alike two arrays are.

use super::array::{bounds, item, keys};
use super::array_union::{ARRAYS, list_as};
use super::num::*;
use super::{Arg, Call, Function};
use crate::expr::meter;
use crate::typing::common_type;
use arrow::array::{Array, ArrayRef, ListArray};
use olly_types::{Code, Error, Result, Type};
use std::collections::HashSet;

const WEIGHTED: Function = Function { arity: (4, 4), plain_inside: true, ..ARRAYS };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "arrayJaccardIndex",
        arity: (2, 2),
        syntax: "arrayJaccardIndex(a, b)",
        description: "Share of the distinct elements that both arrays have.",
        examples: &["SELECT arrayJaccardIndex([1, 2], [2, 3])"],
        infer: |a| {
            let ty = shared_type(a, "arrayJaccardIndex")?;
            if ty == Type::Nothing {
                let text = "array aggregate functions cannot be performed on two empty arrays";
                return Err(Error::new(Code::IllegalTypeOfArgument, text));
            }
            Ok(Type::Float64)
        },
        eval: jaccard,
        ..ARRAYS
    },
    Function {
        name: "arrayLevenshteinDistance",
        arity: (2, 2),
        syntax: "arrayLevenshteinDistance(a, b)",
        description: "Number of elements to insert, take out or change to make the one array of the other.",
        examples: &["SELECT arrayLevenshteinDistance([1, 2, 4], [1, 2, 3])"],
        infer: |a| shared_type(a, "arrayLevenshteinDistance").map(|_| Type::UInt32),
        eval: |c| {
            let pairs = Pairs::of(c, "arrayLevenshteinDistance")?;
            let each = |row| pairs.edits(row, |_| 1.0, |_| 1.0, |_, _| 1.0).map(|d| d as u32);
            Ok(array((0..c.rows).map(each).collect::<Result<Vec<u32>>>()?))
        },
        ..ARRAYS
    },
    Function {
        name: "arrayLevenshteinDistanceWeighted",
        syntax: "arrayLevenshteinDistanceWeighted(a, b, weights_a, weights_b)",
        description: "Least weight of the elements to insert and take out to make the one array of the other.",
        examples: &["SELECT arrayLevenshteinDistanceWeighted(['A', 'B'], ['A', 'C'], [1, 2], [3, 4])"],
        infer: |a| weighted_type(a, "arrayLevenshteinDistanceWeighted"),
        eval: |c| weighted(c, "arrayLevenshteinDistanceWeighted", |distance, _| distance),
        ..WEIGHTED
    },
    Function {
        name: "arraySimilarity",
        syntax: "arraySimilarity(a, b, weights_a, weights_b)",
        description: "1 less the share that the weighted Levenshtein distance has in all weights.",
        examples: &["SELECT arraySimilarity(['A', 'B'], ['A', 'C'], [1, 2], [3, 4])"],
        infer: |a| weighted_type(a, "arraySimilarity"),
        eval: |c| weighted(c, "arraySimilarity", |distance, all| if all == 0.0 { 1.0 } else { 1.0 - distance / all }),
        ..WEIGHTED
    },
];

/// The type of both arrays' elements.
///
/// # Errors
/// 48 where they differ in more than NULL and the width of integers: to ClickHouse a signed 1 is no unsigned one.
fn shared_type(args: &[Arg], name: &str) -> Result<Type> {
    let plain = |a: &Arg| item(&a.ty, name).map(|t| t.without_inner_dictionaries());
    let (a, b) = (plain(&args[0])?, plain(&args[1])?);
    let alike =
        |a: &Type, b: &Type| a.base().equals_but_for_zones(b.base()) || *a == Type::Nothing || *b == Type::Nothing;
    let integers = |t: &Type| t.base().is_integer() && *t.base() != Type::Bool;
    let common = common_type(&[a.clone(), b.clone()])?;
    let one_kind = int_shape(a.base()).zip(int_shape(b.base())).is_some_and(|((x, _), (y, _))| x == y);
    if alike(&a, &b) || one_kind || name == "arrayJaccardIndex" && integers(&a) && integers(&b) {
        return Ok(common);
    }
    Err(Error::unsupported(format!("{name} of arrays of {a} and {b}")))
}

/// Two arrays a row, and by what their elements are equal.
struct Pairs {
    lists: [ListArray; 2],
    keys: [arrow::row::Rows; 2],
    /// The elements where they are floats: NaN equals none, and -0 equals 0, which their keys do not tell.
    floats: [Vec<f64>; 2],
}

impl Pairs {
    fn of(call: &Call<'_>, name: &str) -> Result<Pairs> {
        let seen = |i: usize| Arg { ty: call.types[i].clone(), constant: None, lambda: false };
        let ty = shared_type(&[seen(0), seen(1)], name)?;
        // NULL equals NULL, and so both need room for it.
        let ty = Type::array(if ty.can_be_nullable() { Type::nullable(ty) } else { ty });
        let lists = [list_as(call, 0, &ty)?, list_as(call, 1, &ty)?];
        let floats = |l: &ListArray| -> Result<Vec<f64>> {
            if l.value_type().is_floating() { natives::<f64>(l.values()) } else { Ok(Vec::new()) }
        };
        let floats = [floats(&lists[0])?, floats(&lists[1])?];
        Ok(Pairs { keys: [keys(lists[0].values())?, keys(lists[1].values())?], lists, floats })
    }
    fn equal(&self, i: u32, j: u32) -> bool {
        let (i, j) = (i as usize, j as usize);
        match (self.floats[0].get(i), self.floats[1].get(j)) {
            (Some(a), Some(b)) if self.lists[0].values().is_valid(i) && self.lists[1].values().is_valid(j) => a == b,
            _ => self.keys[0].row(i).data() == self.keys[1].row(j).data(),
        }
    }
    /// The least cost of edits, by rows of the table of prefixes.
    fn edits(
        &self,
        row: usize,
        removed: impl Fn(usize) -> f64,
        inserted: impl Fn(usize) -> f64,
        changed: impl Fn(usize, usize) -> f64,
    ) -> Result<f64> {
        let (a, b) = (bounds(&self.lists[0], row), bounds(&self.lists[1], row));
        // As in ClickHouse the longer array has the rows: beside NaN the order in which costs are compared decides.
        let first = a.1 - a.0 > b.1 - b.0;
        let ((from, to), (start, end)) = if first { (a, b) } else { (b, a) };
        let own = |i: u32| if first { removed(i as usize) } else { inserted(i as usize) };
        let other = |j: u32| if first { inserted(j as usize) } else { removed(j as usize) };
        let less = |x: f64, y: f64| if y < x { y } else { x };
        let mut costs = vec![0.0];
        for j in start..end {
            costs.push(costs[costs.len() - 1] + other(j));
        }
        for i in from..to {
            if (i - from) % 64 == 0 {
                meter::tick()?;
            }
            let mut diagonal = costs[0];
            costs[0] += own(i);
            for j in start..end {
                let place = (j - start) as usize + 1;
                let (x, y) = if first { (i, j) } else { (j, i) };
                let least = if self.equal(x, y) {
                    diagonal
                } else {
                    let change = diagonal + changed(x as usize, y as usize);
                    less(less(costs[place] + own(i), costs[place - 1] + other(j)), change)
                };
                diagonal = std::mem::replace(&mut costs[place], least);
            }
        }
        Ok(costs[costs.len() - 1])
    }
}

fn jaccard(call: &Call<'_>) -> Result<ArrayRef> {
    let pairs = Pairs::of(call, "arrayJaccardIndex")?;
    let set = |which: usize, row: usize| -> HashSet<&[u8]> {
        let (from, to) = bounds(&pairs.lists[which], row);
        (from..to).map(|i| pairs.keys[which].row(i as usize).data()).collect()
    };
    let mut out = Vec::with_capacity(call.rows);
    for row in 0..call.rows {
        if row % 1024 == 0 {
            meter::tick()?;
        }
        let (a, b) = (set(0, row), set(1, row));
        let shared = a.intersection(&b).count();
        // Of two empty arrays there is none.
        out.push(shared as f64 / (a.len() + b.len() - shared) as f64);
    }
    Ok(array(out))
}

fn weighted_type(args: &[Arg], name: &str) -> Result<Type> {
    shared_type(args, name)?;
    let (a, b) = (item(&args[2].ty, name)?, item(&args[3].ty, name)?);
    let illegal = |text: String| Err(Error::new(Code::IllegalTypeOfArgument, text));
    for (place, ty) in [(3, &a), (4, &b)] {
        if !ty.is_number() {
            return illegal(format!("Argument {place} of function {name} must be a numeric array. Found {ty} instead"));
        }
    }
    if a != b {
        return illegal(format!(
            "Arguments 3 and 4 of function {name} must be arrays of the same types. Found {a} and {b} instead"
        ));
    }
    Ok(Type::Float64)
}

/// `f` of the weighted distance and the sum of all weights.
fn weighted(call: &Call<'_>, name: &str, f: impl Fn(f64, f64) -> f64) -> Result<ArrayRef> {
    let pairs = Pairs::of(call, name)?;
    let weights = [list_as(call, 2, &call.types[2])?, list_as(call, 3, &call.types[3])?];
    let numbers = [natives::<f64>(weights[0].values())?, natives::<f64>(weights[1].values())?];
    let mut out = Vec::with_capacity(call.rows);
    for row in 0..call.rows {
        let mut all = 0.0;
        let mut shift = [0i64; 2];
        for which in 0..2 {
            let ((from, to), (start, end)) = (bounds(&pairs.lists[which], row), bounds(&weights[which], row));
            if to - from != end - start {
                let text = format!(
                    "Arguments {} (size {}) and {} (size {}) of function {name} must be arrays of the same size",
                    which + 1,
                    to - from,
                    which + 3,
                    end - start
                );
                return Err(Error::new(Code::SizesOfArraysDoNotMatch, text));
            }
            shift[which] = i64::from(start) - i64::from(from);
            all = numbers[which][start as usize..end as usize].iter().fold(all, |sum, weight| sum + weight);
        }
        let weight = |which: usize, i: usize| numbers[which][(i as i64 + shift[which]) as usize];
        // To change an element is to take one out and insert the other.
        let change = |i, j| weight(0, i) + weight(1, j);
        out.push(f(pairs.edits(row, |i| weight(0, i), |j| weight(1, j), change)?, all));
    }
    Ok(array(out))
}
