//! Sparse n-grams: the substrings whose outermost pieces have higher hashes than all pieces between them.
//!
//! Source: ClickHouse's `sparseGramsImpl.h`. A piece is one character shorter than the shortest substring; hashes are those by
//! which ClickHouse spreads texts (CRC-32C of eight bytes at a time, the length with the last ones).

use super::array::lists as lists_of;
use super::character_steps::Windows;
use super::crc::CASTAGNOLI;
use super::num::array;
use super::text::Texts;
use super::text_lists::lists;
use super::{Arg, Call, FUNCTION, Family, Function};
use crate::expr::meter;
use olly_types::{Code, Error, Result, Type, Value};
use std::collections::VecDeque;

const BASE: Function = Function { family: Family::String, arity: (1, 4), ..FUNCTION };

macro_rules! grams {
    ($name:literal, $hashes:literal, $utf8:literal, $what:literal) => {
        [
            Function {
                name: $name,
                syntax: concat!($name, "(s[, shortest[, longest[, least]]])"),
                description: concat!(
                    "Substrings of ",
                    $what,
                    " whose ends have higher hashes than what is between; 3 to 100 long, those shorter than `least` left out."
                ),
                examples: &[concat!("SELECT ", $name, "('alice', 3)")],
                infer: |a| sizes_type(a, $name).map(|_| Type::array(Type::String)),
                eval: |c| {
                    let sizes = Sizes::of(c)?;
                    lists(c, 0, |s, out| {
                        meter::refused(sizes.each(s, $utf8, |gram| out.push(gram)));
                    })
                },
                ..BASE
            },
            Function {
                name: $hashes,
                syntax: concat!($hashes, "(s[, shortest[, longest[, least]]])"),
                description: concat!("Hashes of what ", $name, " gives."),
                examples: &[concat!("SELECT ", $hashes, "('alice', 3)")],
                infer: |a| sizes_type(a, $hashes).map(|_| Type::array(Type::UInt32)),
                eval: |c| {
                    let (sizes, texts) = (Sizes::of(c)?, Texts::of(c, 0)?);
                    let (mut hashes, mut counts) = (Vec::<u32>::new(), Vec::with_capacity(c.rows));
                    for row in 0..c.rows {
                        let before = hashes.len();
                        sizes.each(texts.get(row), $utf8, |gram| hashes.push(hash(gram)))?;
                        counts.push(hashes.len() - before);
                    }
                    lists_of(c.result, counts, array(hashes))
                },
                ..BASE
            },
        ]
    };
}

pub const FUNCTIONS: &[[Function; 2]] = &[
    grams!("sparseGrams", "sparseGramsHashes", false, "bytes"),
    grams!("sparseGramsUTF8", "sparseGramsHashesUTF8", true, "characters"),
];

/// Lengths in bytes or characters.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Sizes {
    shortest: usize,
    longest: usize,
    least: usize,
}

fn sizes_type(args: &[Arg], name: &str) -> Result<Sizes> {
    let expected = |code, what: &str, ty: &Type| {
        Err(Error::new(
            code,
            format!("A value of illegal type was provided to function '{name}'. Expected: {what}, got: {ty}"),
        ))
    };
    if args[0].ty != Type::String {
        return expected(Code::IllegalTypeOfArgument, "String", &args[0].ty);
    }
    let mut given = Vec::new();
    for arg in args.iter().skip(1) {
        if !arg.ty.is_integer() {
            return expected(Code::IllegalTypeOfArgument, "const Number", &arg.ty);
        }
        match &arg.constant {
            Some(value) => given.push(value.clone()),
            None => return expected(Code::IllegalColumn, "const Number", &arg.ty),
        }
    }
    Sizes::given(&given)
}

impl Sizes {
    fn of(call: &Call<'_>) -> Result<Sizes> {
        let given = (1..call.args.len()).map(|i| call.constant(i).map(|v| v.unwrap_or(Value::Null)));
        Sizes::given(&given.collect::<Result<Vec<_>>>()?)
    }
    pub(super) fn given(values: &[Value]) -> Result<Sizes> {
        // A negative number is a very large one.
        let size = |i: usize, usual: usize| match values.get(i) {
            Some(Value::UInt(n)) => *n as usize,
            Some(Value::Int(n)) => *n as usize,
            _ => usual,
        };
        let sizes = Sizes { shortest: size(0, 3), longest: size(1, 100), least: size(2, size(0, 3)) };
        let wrong = [
            (sizes.shortest < 3, "'min_ngram_length' must be greater or equal to 3"),
            (sizes.longest < sizes.shortest, "'max_ngram_length' must be greater or equal to 'min_ngram_length'"),
            (sizes.least < sizes.shortest, "'min_cutoff_length' must be greater or equal to 'min_ngram_length'"),
            (sizes.least > sizes.longest, "'min_cutoff_length' must be less or equal to 'max_ngram_length'"),
        ];
        match wrong.iter().find(|(wrong, _)| *wrong) {
            Some((_, text)) => Err(Error::new(Code::BadArguments, format!("Argument {text}"))),
            None => Ok(sizes),
        }
    }

    /// `f` of each substring, by where it ends and from the shortest on.
    pub(super) fn each(&self, s: &[u8], utf8: bool, mut f: impl FnMut(&[u8])) -> Result<()> {
        let piece = self.shortest - 1;
        // Pieces that may still begin a substring, their hashes falling: (number, where it starts, hash).
        let mut open: VecDeque<(usize, usize, u32)> = VecDeque::new();
        for (i, window) in Windows::of(s, piece, utf8).enumerate() {
            if i % 1024 == 1023 {
                meter::tick()?;
            }
            while open.front().is_some_and(|(n, ..)| i - n + piece > self.longest) {
                open.pop_front();
            }
            let own = hash(s.get(window.clone()).unwrap_or_default());
            while let Some((n, start, hash)) = open.back().copied() {
                if i - n + piece >= self.least {
                    f(s.get(start..window.end).unwrap_or_default());
                }
                if hash <= own {
                    open.pop_back();
                }
                if hash >= own {
                    break;
                }
            }
            open.push_back((i, window.start, own));
        }
        Ok(())
    }
}

/// ClickHouse's `updateWeakHash32` from 0 on.
fn hash(s: &[u8]) -> u32 {
    let (words, rest) = s.split_at(s.len() / 8 * 8);
    let state = CASTAGNOLI.text(0, words);
    if rest.is_empty() && !s.is_empty() {
        return state as u32;
    }
    let (length, bytes) = (rest.len() as u64, rest.iter().rev().fold(0, |word, byte| word << 8 | u64::from(*byte)));
    // Alone the rest stands before its length, else at the end of the word that begins with it.
    let last = if words.is_empty() { bytes | length << 56 } else { length | bytes << (64 - 8 * length) };
    CASTAGNOLI.word(state, last) as u32
}
