//! Several constant needles searched in a text at once: whether, which and where they are found.

use super::array::{bounds, item, list_of};
use super::character_steps::count;
use super::coerce::coerce;
use super::num::{array, flags, illegal};
use super::text::{Texts, put_mapped, want_string};
use super::{Arg, Call, FUNCTION, Family, Function};
use crate::expr::meter::{self, Comparisons};
use crate::expr::metered;
use aho_corasick::{AhoCorasick, AhoCorasickKind};
use arrow::array::{ArrayRef, ListArray};
use memchr::memmem::Finder;
use olly_types::{Code, Error, Result, Type, Value};

const BASE: Function = Function { family: Family::StringSearch, arity: (2, 2), ..FUNCTION };

macro_rules! needles {
    ($any:literal, $index:literal, $first:literal, $all:literal, $letters:expr, $how:literal) => {
        [
            Function {
                name: $any,
                syntax: concat!($any, "(s, needles)"),
                description: concat!("Whether any needle occurs", $how),
                examples: &[concat!("SELECT ", $any, "('hello', ['lo', 'he'])")],
                infer: |a| needles_type(a, $any).map(|()| Type::UInt8),
                eval: |c| any(c, $letters),
                ..BASE
            },
            Function {
                name: $index,
                syntax: concat!($index, "(s, needles)"),
                description: concat!("Number of the first needle that occurs, or 0", $how),
                examples: &[concat!("SELECT ", $index, "('hello', ['lo', 'he'])")],
                infer: |a| needles_type(a, $index).map(|()| Type::UInt64),
                eval: |c| {
                    let index = |at: &[u64]| at.iter().position(|p| *p > 0).map_or(0, |i| i as u64 + 1);
                    places(c, $letters, index).map(array)
                },
                ..BASE
            },
            Function {
                name: $first,
                syntax: concat!($first, "(s, needles)"),
                description: concat!("Leftmost position of any needle, or 0", $how),
                examples: &[concat!("SELECT ", $first, "('hello', ['lo', 'he'])")],
                infer: |a| needles_type(a, $first).map(|()| Type::UInt64),
                eval: |c| {
                    let first = |at: &[u64]| at.iter().copied().filter(|p| *p > 0).min().unwrap_or(0);
                    places(c, $letters, first).map(array)
                },
                ..BASE
            },
            Function {
                name: $all,
                syntax: concat!($all, "(s, needles)"),
                description: concat!("Position of each needle, or 0", $how),
                examples: &[concat!("SELECT ", $all, "('hello', ['lo', 'he'])")],
                infer: |a| needles_type(a, $all).map(|()| Type::array(Type::UInt64)),
                eval: |c| {
                    let mut all = Vec::new();
                    let lengths = places(c, $letters, |at| {
                        all.extend_from_slice(at);
                        at.len()
                    })?;
                    super::array::lists(c.result, lengths, array(all))
                },
                ..BASE
            },
        ]
    };
}

pub const FUNCTIONS: &[[Function; 4]] = &[
    needles!(
        "multiSearchAny",
        "multiSearchFirstIndex",
        "multiSearchFirstPosition",
        "multiSearchAllPositions",
        Letters { utf8: false, any_case: false },
        "."
    ),
    needles!(
        "multiSearchAnyCaseInsensitive",
        "multiSearchFirstIndexCaseInsensitive",
        "multiSearchFirstPositionCaseInsensitive",
        "multiSearchAllPositionsCaseInsensitive",
        Letters { utf8: false, any_case: true },
        ", ASCII letters in any case."
    ),
    needles!(
        "multiSearchAnyUTF8",
        "multiSearchFirstIndexUTF8",
        "multiSearchFirstPositionUTF8",
        "multiSearchAllPositionsUTF8",
        Letters { utf8: true, any_case: false },
        ", in characters."
    ),
    needles!(
        "multiSearchAnyCaseInsensitiveUTF8",
        "multiSearchFirstIndexCaseInsensitiveUTF8",
        "multiSearchFirstPositionCaseInsensitiveUTF8",
        "multiSearchAllPositionsCaseInsensitiveUTF8",
        Letters { utf8: true, any_case: true },
        ", in characters, letters in any case."
    ),
];

/// How the letters of texts and needles are compared, and in what positions are counted.
#[derive(Clone, Copy)]
pub(super) struct Letters {
    /// Characters rather than bytes.
    pub utf8: bool,
    pub any_case: bool,
}

impl Letters {
    /// Whether a needle can be found at all: ClickHouse's search in any case of letters beyond ASCII does not find bytes that are no
    /// UTF-8.
    pub(super) fn finds(self, needle: &[u8]) -> bool {
        !(self.utf8 && self.any_case) || std::str::from_utf8(needle).is_ok()
    }
    /// The text as it is compared, in `out` where that is another one. It has as many characters as before.
    pub(super) fn folded<'a>(self, s: &'a [u8], out: &'a mut Vec<u8>) -> &'a [u8] {
        if !self.any_case {
            return s;
        }
        out.clear();
        if !self.utf8 || s.is_ascii() {
            put_mapped(s, out, u8::to_ascii_lowercase);
            return out;
        }
        for chunk in s.utf8_chunks() {
            for c in chunk.valid().chars() {
                // A letter that is several in lower case stays as it is.
                let mut lower = c.to_lowercase();
                let c = if lower.len() == 1 { lower.next().unwrap_or(c) } else { c };
                out.extend_from_slice(c.encode_utf8(&mut [0; 4]).as_bytes());
            }
            out.extend_from_slice(chunk.invalid());
        }
        out
    }
}

fn needles_type(args: &[Arg], name: &str) -> Result<()> {
    want_string(&args[0].ty, name)?;
    match (&args[1].ty, &args[1].constant) {
        (Type::Array(t), Some(Value::Array(n))) if t.without_low_cardinality().is_string() => {
            if n.len() > 255 && name.starts_with("multiSearchAllPositions") {
                let text = format!(
                    "Number of arguments for function {name} doesn't match: passed {}, should be at most 255",
                    n.len()
                );
                return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
            }
            Ok(())
        }
        (Type::Array(t), None) if t.without_low_cardinality().is_string() => searchable(args, name),
        (other, _) => Err(illegal(other, name)),
    }
}

/// Error 44 where a constant text is searched for what changes from row to row.
pub(super) fn searchable(args: &[Arg], name: &str) -> Result<()> {
    if args[0].constant.is_none() || args[1].constant.is_some() {
        return Ok(());
    }
    let text = format!("Function '{name}' doesn't support search with non-constant needles in constant haystack");
    Err(Error::new(Code::IllegalColumn, text))
}

/// The needles where they are constant; None for those that are never found.
fn needles(call: &Call<'_>, letters: Letters) -> Result<Vec<Option<Vec<u8>>>> {
    let Some(Value::Array(needles)) = call.constant(1)? else { return Err(illegal(&call.types[1], "multiSearchAny")) };
    Ok(needles
        .iter()
        .filter_map(Value::as_bytes)
        .map(|n| letters.finds(n).then(|| letters.folded(n, &mut Vec::new()).to_vec()))
        .collect())
}

/// The needles where each row has its own: the lists, and the texts of all.
fn own_needles(call: &Call<'_>) -> Result<(ListArray, Texts)> {
    let (lists, ty) = (list_of(call, 1)?, item(&call.types[1], "multiSearchAny")?);
    let plain = coerce(lists.values(), &ty, ty.without_low_cardinality())?;
    Ok((lists, Texts::of_column(&plain)?))
}

/// Bytes that an automaton takes for each of its needles' while it is built, about.
const AUTOMATON_BYTES: usize = 64;

/// Bytes beside these for each two letters that needles begin with: a table of what may follow, in both of its forms, while it grows.
const TABLE_BYTES: usize = 3 << 10;

/// The longest needle for a DFA, which is built in time by the square of that.
const LONGEST_IN_DFA: usize = 256;

/// The most needles for a DFA: for more the library builds none.
const MOST_IN_DFA: usize = 100;

/// Bytes that a DFA takes besides for each of its needles', at most: a state with a successor for each byte.
const STATE_BYTES: usize = 1 << 10;

/// The needles that end with no other one, in order: where one of the rest is found, one of these is too. Each state of an
/// automaton lists all needles that end there, and of these that is one at most.
fn deciding(mut needles: Vec<Vec<u8>>) -> Vec<Vec<u8>> {
    let turned = |needles: &mut [Vec<u8>]| {
        needles.iter_mut().for_each(|needle| needle.reverse());
        needles.sort_unstable();
    };
    turned(&mut needles);
    needles.dedup_by(|needle, kept| needle.starts_with(kept));
    turned(&mut needles);
    needles
}

fn any(call: &Call<'_>, letters: Letters) -> Result<ArrayRef> {
    let texts = Texts::of(call, 0)?;
    if !call.is_const(1) {
        return places(call, letters, |at| at.iter().any(|at| *at > 0)).map(flags);
    }
    // The automaton itself knows ASCII letters of either case.
    let ascii = letters.any_case && !letters.utf8;
    let sought = deciding(needles(call, letters)?.into_iter().flatten().collect());
    let tables = sought.chunk_by(|a, b| a.get(..2) == b.get(..2)).count();
    let is_dfa = sought.len() <= MOST_IN_DFA && sought.iter().all(|needle| needle.len() <= LONGEST_IN_DFA);
    let each = AUTOMATON_BYTES + if is_dfa { STATE_BYTES } else { 0 };
    metered::ask(sought.iter().map(Vec::len).sum::<usize>() * each + tables * TABLE_BYTES)?;
    let automaton = AhoCorasick::builder()
        .kind((!is_dfa).then_some(AhoCorasickKind::ContiguousNFA))
        .ascii_case_insensitive(ascii)
        .dense_depth(2)
        .build(sought)
        .map_err(|e| Error::new(Code::BadArguments, e.to_string()))?;
    let mut folded = Vec::new();
    let found = |row| {
        let s = texts.get(row);
        // Nothing is found in an empty text, not even nothing.
        !s.is_empty() && if ascii { automaton.is_match(s) } else { automaton.is_match(letters.folded(s, &mut folded)) }
    };
    Ok(flags((0..call.rows).map(found).collect()))
}

/// For each row what `of` makes of the places where each needle is found in its text, from 1 on; 0 where it is not.
fn places<T>(call: &Call<'_>, letters: Letters, mut of: impl FnMut(&[u64]) -> T) -> Result<Vec<T>> {
    let texts = Texts::of(call, 0)?;
    let constant = if call.is_const(1) { needles(call, letters)? } else { Vec::new() };
    let finders: Vec<Option<Finder<'_>>> = constant.iter().map(|n| n.as_ref().map(Finder::new)).collect();
    let own = (!call.is_const(1)).then(|| own_needles(call)).transpose()?;
    let (mut out, mut at) = (Vec::with_capacity(call.rows), Vec::new());
    let (mut folded, mut folded_needle) = (Vec::new(), Vec::new());
    let mut compared = Comparisons::default();
    for row in 0..call.rows {
        if row % 256 == 255 {
            meter::tick()?;
        }
        let s = letters.folded(texts.get(row), &mut folded);
        let place = |found: Option<usize>| match found {
            Some(_) if s.is_empty() => 0,
            Some(at) if letters.utf8 => count(s.get(..at).unwrap_or_default()) as u64 + 1,
            Some(at) => at as u64 + 1,
            None => 0,
        };
        at.clear();
        // A search compares sixteen bytes at once.
        let steps = 1 + s.len() / 16;
        for finder in &finders {
            compared.add(steps)?;
            at.push(place(finder.as_ref().and_then(|finder| finder.find(s))));
        }
        if let Some((lists, needles)) = &own {
            let (from, to) = bounds(lists, row);
            for needle in (from..to).map(|i| needles.get(i as usize)) {
                compared.add(steps)?;
                let sought = letters.finds(needle).then(|| letters.folded(needle, &mut folded_needle));
                at.push(place(sought.and_then(|sought| memchr::memmem::find(s, sought))));
            }
        }
        out.push(of(&at));
    }
    Ok(out)
}
