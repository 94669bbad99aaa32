//! Texts as keys and figures: `naturalSortKey`, parts compared, how many bytes are distinct and how evenly they are spread.

use super::num::{array, illegal};
use super::text::{Texts, build, of_string, want_string};
use super::{Call, FUNCTION, Family, Function};
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};

const BASE: Function = Function { family: Family::String, arity: (1, 1), ..FUNCTION };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "naturalSortKey",
        aliases: &["NATURAL_SORT_KEY"],
        syntax: "naturalSortKey(s)",
        description: "A text by which others sort as people expect: numbers in it by their values.",
        examples: &["SELECT naturalSortKey('node-12')"],
        infer: |a| of_string(a, "naturalSortKey", Type::String),
        eval: |c| {
            let texts = Texts::of(c, 0)?;
            build(c.rows, |r, out| {
                sort_key(texts.get(r), out);
                Ok(())
            })
        },
        ..BASE
    },
    Function {
        name: "compareSubstrings",
        arity: (5, 5),
        syntax: "compareSubstrings(a, b, a_offset, b_offset, bytes)",
        description: "-1, 0 or 1 as a part of one text is less than, equal to or greater than one of another; offsets from 0.",
        examples: &["SELECT compareSubstrings('Saxony', 'Anglo-Saxon', 0, 6, 5)"],
        infer: |a| {
            a.iter().take(2).try_for_each(|a| want_string(&a.ty, "compareSubstrings"))?;
            for arg in a.iter().skip(2) {
                if !arg.ty.is_unsigned_integer() {
                    return Err(illegal(&arg.ty, "compareSubstrings"));
                }
                if arg.constant.is_none() {
                    let text = "Offsets and length of function compareSubstrings must be constant";
                    return Err(Error::new(Code::IllegalColumn, text));
                }
            }
            Ok(Type::Int8)
        },
        eval: compare,
        ..BASE
    },
    Function {
        name: "stringBytesUniq",
        syntax: "stringBytesUniq(s)",
        description: "Number of distinct bytes.",
        examples: &["SELECT stringBytesUniq('Hello')"],
        infer: |a| of_string(a, "stringBytesUniq", Type::UInt16),
        eval: |c| {
            let texts = Texts::of(c, 0)?;
            let distinct = |r| counts(texts.get(r)).iter().filter(|n| **n > 0).count() as u16;
            Ok(array((0..c.rows).map(distinct).collect::<Vec<u16>>()))
        },
        ..BASE
    },
    Function {
        name: "stringBytesEntropy",
        syntax: "stringBytesEntropy(s)",
        description: "Shannon's entropy of the bytes, in bits.",
        examples: &["SELECT stringBytesEntropy('Hello, world!')"],
        infer: |a| of_string(a, "stringBytesEntropy", Type::Float64),
        eval: |c| {
            let texts = Texts::of(c, 0)?;
            let entropy = |r| {
                let s = texts.get(r);
                let shares = counts(s).into_iter().filter(|n| *n > 0).map(|n| n as f64 / s.len() as f64);
                shares.fold(0.0, |sum, share| sum - share * share.log2())
            };
            Ok(array((0..c.rows).map(entropy).collect::<Vec<f64>>()))
        },
        ..BASE
    },
];

/// How often each byte occurs.
fn counts(s: &[u8]) -> [u64; 256] {
    let mut counts = [0; 256];
    s.iter().for_each(|b| counts[usize::from(*b)] += 1);
    counts
}

fn compare(call: &Call<'_>) -> Result<ArrayRef> {
    let (a, b) = (Texts::of(call, 0)?, Texts::of(call, 1)?);
    let number = |i| match call.constant(i)? {
        Some(Value::UInt(n)) => Ok(n as usize),
        _ => Err(illegal(&call.types[i], "compareSubstrings")),
    };
    let (from_a, from_b, bytes) = (number(2)?, number(3)?, number(4)?);
    let order = |r| {
        let (a, b) = (part(a.get(r), from_a, bytes), part(b.get(r), from_b, bytes));
        if a.is_empty() || b.is_empty() {
            return a.len().cmp(&b.len()) as i8;
        }
        // As in ClickHouse, bytes have a sign where both have one, and zeros at the end of the longer part do not count.
        let common = a.len().min(b.len());
        let differing = a.iter().zip(b).find(|(a, b)| a != b).map(|(a, b)| (*a as i8).cmp(&(*b as i8)));
        let goes_on = |part: &[u8]| part[common..].iter().any(|byte| *byte != 0);
        differing.unwrap_or_else(|| goes_on(a).cmp(&goes_on(b))) as i8
    };
    Ok(array((0..call.rows).map(order).collect::<Vec<i8>>()))
}

fn part(text: &[u8], from: usize, most: usize) -> &[u8] {
    let rest = text.get(from..).unwrap_or_default();
    &rest[..most.min(rest.len())]
}

/// The text with each number's length before it, leading zeroes left out. Lengths are written so that they sort themselves:
/// `0` to `7` for up to 8 digits, `80` to `91` up to 20, `920` to `998` up to 99, then `999`, the digits of the length and the
/// length (source: ClickHouse's `naturalSortKey.cpp`).
fn sort_key(s: &[u8], out: &mut Vec<u8>) {
    for run in s.chunk_by(|a, b| a.is_ascii_digit() == b.is_ascii_digit()) {
        if !run.first().is_some_and(u8::is_ascii_digit) {
            out.extend_from_slice(run);
            continue;
        }
        let zeroes = run.iter().take_while(|b| **b == b'0').count().min(run.len() - 1);
        let digits = run.get(zeroes..).unwrap_or(run);
        let length = match digits.len() {
            n @ ..=8 => (n - 1).to_string(),
            n @ 9..=20 => (n + 71).to_string(),
            n @ 21..=99 => (n + 899).to_string(),
            n => {
                let n = n.to_string();
                format!("999{}{n}", n.len())
            }
        };
        out.extend_from_slice(length.as_bytes());
        out.extend_from_slice(digits);
    }
}
