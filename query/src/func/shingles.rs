//! Hashes of texts that are close where the texts are: SimHash and MinHash over n-grams or over words in a row.
//!
//! Source: ClickHouse's `FunctionsStringHash.cpp`. A shingle's hash is the CRC-32C of its bytes; words are those of at least
//! four bytes; letters of either case are made equal by setting the bit in which they differ.

use super::character_steps::Windows;
use super::crc::{CASTAGNOLI, ONES};
use super::num::array;
use super::search::is_token;
use super::text::Texts;
use super::{Arg, Call, FUNCTION, Family, Function};
use crate::expr::meter;
use crate::expr::metered::array_of;
use arrow::array::ArrayRef;
use olly_types::cityhash::combine;
use olly_types::{Code, Error, Result, Type, Value};
use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;

const BASE: Function = Function { family: Family::Hash, ..FUNCTION };

/// Largest size of a shingle, and largest number of hashes.
const MOST: u64 = 25;
/// Bytes of the shortest word.
const WORD: usize = 4;

macro_rules! hashed {
    ($sim:literal, $min:literal, $arg:literal, $unit:ident, $any_case:literal, $what:literal) => {
        [
            Function {
                name: $sim,
                syntax: concat!($sim, "(s[, size])"),
                description: concat!("SimHash of ", $what, "."),
                examples: &[concat!("SELECT ", $sim, "('what the quick brown foxes jump over')")],
                infer: |a| sizes_type(a, $sim, 2).map(|_| Type::UInt64),
                eval: |c| sim(c, Shingles { unit: Unit::$unit, any_case: $any_case, size: size(c, 1, 3)? }),
                ..BASE
            },
            Function {
                name: $min,
                syntax: concat!($min, "(s[, size[, hashes]])"),
                description: concat!("Hashes of the lowest and of the highest hashes of ", $what, "."),
                examples: &[concat!("SELECT ", $min, "('what the quick brown foxes jump over')")],
                infer: |a| sizes_type(a, $min, 3).map(|_| Type::tuple([Type::UInt64, Type::UInt64])),
                eval: |c| min(c, Shingles { unit: Unit::$unit, any_case: $any_case, size: size(c, 1, 3)? }, false),
                ..BASE
            },
            Function {
                name: $arg,
                syntax: concat!($arg, "(s[, size[, hashes]])"),
                description: concat!("Those with the lowest and with the highest hashes of ", $what, "."),
                examples: &[concat!("SELECT ", $arg, "('what the quick brown foxes jump over', 3, 2)")],
                infer: |a| {
                    let hashes = sizes_type(a, $arg, 3)?;
                    let texts = Type::tuple(std::iter::repeat_n(Type::String, hashes));
                    Ok(Type::tuple([texts.clone(), texts]))
                },
                eval: |c| min(c, Shingles { unit: Unit::$unit, any_case: $any_case, size: size(c, 1, 3)? }, true),
                ..BASE
            },
        ]
    };
}

pub const FUNCTIONS: &[[Function; 3]] = &[
    hashed!("ngramSimHash", "ngramMinHash", "ngramMinHashArg", Bytes, false, "the text's n-grams of bytes"),
    hashed!(
        "ngramSimHashCaseInsensitive",
        "ngramMinHashCaseInsensitive",
        "ngramMinHashArgCaseInsensitive",
        Bytes,
        true,
        "the text's n-grams of bytes, letters in any case"
    ),
    hashed!(
        "ngramSimHashUTF8",
        "ngramMinHashUTF8",
        "ngramMinHashArgUTF8",
        Characters,
        false,
        "the text's n-grams of characters"
    ),
    hashed!(
        "ngramSimHashCaseInsensitiveUTF8",
        "ngramMinHashCaseInsensitiveUTF8",
        "ngramMinHashArgCaseInsensitiveUTF8",
        Characters,
        true,
        "the text's n-grams of characters, letters in any case"
    ),
    hashed!(
        "wordShingleSimHash",
        "wordShingleMinHash",
        "wordShingleMinHashArg",
        Words,
        false,
        "the text's words in a row"
    ),
    hashed!(
        "wordShingleSimHashCaseInsensitive",
        "wordShingleMinHashCaseInsensitive",
        "wordShingleMinHashArgCaseInsensitive",
        Words,
        true,
        "the text's words in a row, letters in any case"
    ),
    hashed!(
        "wordShingleSimHashUTF8",
        "wordShingleMinHashUTF8",
        "wordShingleMinHashArgUTF8",
        Words,
        false,
        "the text's words in a row"
    ),
    hashed!(
        "wordShingleSimHashCaseInsensitiveUTF8",
        "wordShingleMinHashCaseInsensitiveUTF8",
        "wordShingleMinHashArgCaseInsensitiveUTF8",
        Words,
        true,
        "the text's words in a row, letters in any case"
    ),
];

/// Checks the arguments, of which there are at most `most`; the number of hashes.
fn sizes_type(args: &[Arg], name: &str, most: usize) -> Result<usize> {
    let Some(text) = args.first() else {
        let text = format!("Function {name} expect at least one argument");
        return Err(Error::new(Code::TooFewArgumentsForFunction, text));
    };
    if args.len() > most {
        let text = format!("Function {name} expect no more than {most} arguments, got {}", args.len());
        return Err(Error::new(Code::TooManyArgumentsForFunction, text));
    }
    let illegal = |text: String| Err(Error::new(Code::IllegalTypeOfArgument, text));
    if text.ty != Type::String {
        return illegal(format!("First argument of function {name} must be String, got {}", text.ty));
    }
    let mut hashes = 6;
    for (i, what) in [(1, "Second argument (shingle size)"), (2, "Third argument (num hashes)")] {
        let Some(arg) = args.get(i) else { break };
        if !arg.ty.is_unsigned_integer() {
            return illegal(format!("{what} of function {name} must be unsigned integer, got {}", arg.ty));
        }
        let size = match arg.constant {
            Some(Value::UInt(n)) => n,
            _ => return illegal(format!("{what} of function {name} must be constant")),
        };
        if size == 0 || size > MOST {
            let wrong = if size == 0 { "zero".to_owned() } else { format!("greater then {MOST}") };
            return Err(Error::new(Code::ArgumentOutOfBound, format!("{what} of function {name} cannot be {wrong}")));
        }
        if i == 2 {
            hashes = size as usize;
        }
    }
    Ok(hashes)
}

fn size(call: &Call<'_>, i: usize, usual: usize) -> Result<usize> {
    if i >= call.args.len() {
        return Ok(usual);
    }
    match call.constant(i)? {
        Some(Value::UInt(n)) => Ok(n as usize),
        _ => Err(Error::new(Code::IllegalTypeOfArgument, "a size must be constant")),
    }
}

#[derive(Clone, Copy)]
enum Unit {
    Bytes,
    Characters,
    Words,
}

#[derive(Clone, Copy)]
struct Shingles {
    unit: Unit,
    any_case: bool,
    /// Units in a row.
    size: usize,
}

impl Shingles {
    fn hash<'a>(&self, parts: impl Iterator<Item = &'a [u8]>) -> u64 {
        let bit = if self.any_case { 0x20 } else { 0 };
        let mut bytes = parts.flatten().map(|b| b | bit).peekable();
        // Of nothing the state as it began, in 64 bits.
        if bytes.peek().is_none() { u64::MAX } else { CASTAGNOLI.each(ONES, bytes) }
    }

    /// `f` of each shingle's hash and place.
    fn each(&self, s: &[u8], mut f: impl FnMut(u64, Range<usize>)) -> Result<()> {
        let at = |range: &Range<usize>| s.get(range.clone()).unwrap_or_default();
        let mut made = 0usize;
        let mut put = |hash: u64, range: Range<usize>| {
            made += 1;
            f(hash, range);
            if made.is_multiple_of(4096) { meter::tick() } else { Ok(()) }
        };
        if matches!(self.unit, Unit::Words) {
            let mut last: VecDeque<Range<usize>> = VecDeque::with_capacity(self.size);
            let mut start = 0;
            for word in s.split(|b| !is_token(*b)) {
                let range = start..start + word.len();
                start = range.end + 1;
                if word.len() < WORD {
                    continue;
                }
                if last.len() == self.size {
                    last.pop_front();
                }
                last.push_back(range);
                if last.len() == self.size {
                    put(self.hash(last.iter().map(at)), whole(&last))?;
                }
            }
            return match last.len() {
                0 => Ok(()),
                n if n == self.size => Ok(()),
                _ => put(self.hash(last.iter().map(at)), whole(&last)),
            };
        }
        let utf8 = matches!(self.unit, Unit::Characters);
        let mut windows = Windows::of(s, self.size, utf8).peekable();
        if windows.peek().is_none() {
            return put(self.hash(std::iter::once(s)), 0..s.len());
        }
        // ClickHouse leaves out the first n-gram of characters.
        windows.skip(usize::from(utf8)).try_for_each(|w| put(self.hash(std::iter::once(at(&w))), w))
    }
}

fn whole(words: &VecDeque<Range<usize>>) -> Range<usize> {
    words.front().map_or(0, |w| w.start)..words.back().map_or(0, |w| w.end)
}

/// Each bit as most of the hashes have it.
fn sim(call: &Call<'_>, shingles: Shingles) -> Result<ArrayRef> {
    let texts = Texts::of(call, 0)?;
    let hash = |row| {
        let mut votes = [0i64; 64];
        shingles.each(texts.get(row), |hash, _| {
            for (bit, vote) in votes.iter_mut().enumerate() {
                *vote += if hash >> bit & 1 == 1 { 1 } else { -1 };
            }
        })?;
        Ok(votes.iter().enumerate().filter(|(_, v)| **v > 0).fold(0, |n, (bit, _)| n | 1u64 << bit))
    };
    Ok(array((0..call.rows).map(hash).collect::<Result<Vec<u64>>>()?))
}

/// The lowest hashes from the highest of them on, and the highest from the lowest on: combined, or the shingles that have them.
fn min(call: &Call<'_>, shingles: Shingles, shown: bool) -> Result<ArrayRef> {
    let texts = Texts::of(call, 0)?;
    let most = size(call, 2, 6)?;
    let mut out = Vec::with_capacity(call.rows);
    for row in 0..call.rows {
        let s = texts.get(row);
        if row % 256 == 255 {
            meter::tick()?;
        }
        let (mut low, mut high) = (BTreeMap::new(), BTreeMap::new());
        shingles.each(s, |hash, range| {
            low.entry(hash).or_insert_with(|| range.clone());
            high.entry(hash).or_insert(range);
            if low.len() > most {
                low.pop_last();
            }
            if high.len() > most {
                high.pop_first();
            }
        })?;
        let sides: [Vec<(u64, Range<usize>)>; 2] = [low.into_iter().rev().collect(), high.into_iter().collect()];
        out.push(Value::Tuple(
            sides
                .map(|side| {
                    if !shown {
                        return Value::UInt(side.iter().fold(0, |sum, (hash, _)| combine(sum, *hash)));
                    }
                    let text = |i: usize| side.get(i).and_then(|(_, range)| s.get(range.clone())).unwrap_or_default();
                    Value::Tuple((0..most).map(|i| Value::bytes(text(i))).collect())
                })
                .into(),
        ));
    }
    array_of(&out, call.result)
}
