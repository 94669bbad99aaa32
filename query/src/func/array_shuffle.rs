//! Arrays in a random order. With a seed the order is ClickHouse's: PCG's multiplicative generator of 128 bits (XSL-RR), of which
//! as many bits are taken as a number below the limit has, until they make one.

use super::array::{choose, item, list_of};
use super::array_union::ARRAYS;
use super::num::*;
use super::pcg::Pcg;
use super::{Arg, Call, Function};
use crate::expr::meter;
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type};
use rand::RngExt;

const RANDOM: Function = Function { deterministic: false, ..ARRAYS };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "arrayShuffle",
        case_insensitive: true,
        arity: (1, 2),
        // With a seed.
        depends_on_block: |arguments| arguments == 2,
        syntax: "arrayShuffle(a[, seed])",
        description: "The elements in a random order.",
        examples: &["SELECT arrayShuffle([1, 2, 3, 4], 41)"],
        never_constant: |_| true,
        infer: |a| shuffled(a, "arrayShuffle"),
        eval: |c| shuffle(c, None, 1),
        ..RANDOM
    },
    Function {
        name: "arrayPartialShuffle",
        case_insensitive: true,
        arity: (1, 3),
        depends_on_block: |arguments| arguments == 3,
        syntax: "arrayPartialShuffle(a[, limit[, seed]])",
        description: "The elements with random ones of them in the first `limit` places (all where that is 0).",
        examples: &["SELECT arrayPartialShuffle([1, 2, 3, 4], 2, 41)"],
        never_constant: |_| true,
        infer: |a| shuffled(a, "arrayPartialShuffle"),
        eval: |c| shuffle(c, Some(1), 2),
        ..RANDOM
    },
    Function {
        name: "arrayRandomSample",
        arity: (2, 2),
        syntax: "arrayRandomSample(a, n)",
        description: "n random elements, or all where there are fewer.",
        examples: &["SELECT length(arrayRandomSample([1, 2, 3], 2))"],
        never_constant: |_| true,
        infer: |a| {
            let n = &a[1];
            if !n.ty.is_unsigned_integer() || n.ty == Type::Bool {
                return Err(illegal(&n.ty, "arrayRandomSample"));
            }
            constants(&a[1..], "arrayRandomSample")?;
            item(&a[0].ty, "arrayRandomSample").map(|_| a[0].ty.clone())
        },
        eval: |c| {
            let n = vals::<u64>(c, 1)?.get(0);
            let mut random = super::other::generator(c);
            choose(&list_of(c, 0)?, c.result, |from, to, _| {
                let limit = usize::try_from(n).unwrap_or(usize::MAX);
                let mut order = mixed(from, to, limit, |below| random.random_range(0..below))?;
                order.truncate(limit);
                Ok(order)
            })
        },
        ..RANDOM
    },
];

fn constants(args: &[Arg], name: &str) -> Result<()> {
    match args.iter().position(|a| a.constant.is_none()) {
        Some(i) => {
            let text = format!("Argument at index {} for function {name} must be constant", i + 1);
            Err(Error::new(Code::IllegalColumn, text))
        }
        None => Ok(()),
    }
}

fn shuffled(args: &[Arg], name: &str) -> Result<Type> {
    let ty = item(&args[0].ty, name).map(|_| args[0].ty.clone())?;
    if let Some(other) = args[1..].iter().find(|a| !a.ty.is_integer()) {
        let text = format!("Illegal type {} of arguments of function {name} (must be UInt or Int)", other.ty);
        return Err(Error::new(Code::IllegalTypeOfArgument, text));
    }
    constants(&args[1..], name)?;
    Ok(ty)
}

/// The numbers of the elements with random ones in the first `limit` places.
fn mixed(from: u32, to: u32, limit: usize, mut below: impl FnMut(u32) -> u32) -> Result<Vec<u32>> {
    let mut order: Vec<u32> = (from..to).collect();
    let n = order.len();
    for i in 0..limit.min(n) {
        if i % 4096 == 0 {
            meter::tick()?;
        }
        order.swap(i, i + below((n - i) as u32) as usize);
    }
    Ok(order)
}

fn shuffle(call: &Call<'_>, limit: Option<usize>, seed: usize) -> Result<ArrayRef> {
    let limit = match limit.filter(|i| *i < call.args.len()) {
        Some(i) => usize::try_from(vals::<i64>(call, i)?.get(0)).ok().filter(|n| *n > 0),
        None => None,
    };
    let mut random = if call.args.len() > seed {
        // One generator for all rows of a block.
        Pcg::fast(vals::<i64>(call, seed)?.get(0) as u64)
    } else {
        Pcg::fast(super::other::generator(call).random())
    };
    choose(&list_of(call, 0)?, call.result, |from, to, _| {
        let all = (to - from) as usize;
        mixed(from, to, limit.filter(|n| *n <= all).unwrap_or(all), |n| random.below(n))
    })
}
