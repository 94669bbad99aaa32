//! How often a needle occurs in a text, and whether its letters do, with others between them.

use super::needles::Letters;
use super::num::{Vals, array, flags, vals};
use super::search::position_type;
use super::text::{Texts, want_string};
use super::{Arg, Call, FUNCTION, Family, Function};
use arrow::array::ArrayRef;
use olly_types::{Result, Type};

const BASE: Function = Function { family: Family::StringSearch, arity: (2, 2), ..FUNCTION };

macro_rules! counted {
    ($name:literal, $letters:expr, $how:literal) => {
        Function {
            name: $name,
            arity: (2, 3),
            syntax: concat!($name, "(s, needle[, start])"),
            description: concat!("How often the needle occurs without overlaps, from a position on", $how),
            examples: &[concat!("SELECT ", $name, "('aAa', 'a')")],
            infer: |a| position_type(a, $name),
            eval: |c| count(c, $letters),
            ..BASE
        }
    };
}
macro_rules! subsequence {
    ($name:literal, $letters:expr, $how:literal) => {
        Function {
            name: $name,
            case_insensitive: true,
            syntax: concat!($name, "(s, needle)"),
            description: concat!("Whether the needle's characters stand in the text in order", $how),
            examples: &[concat!("SELECT ", $name, "('größe', 'öe')")],
            never_constant: |_| true,
            infer: |a| texts_type(a, $name),
            eval: |c| subsequence(c, $letters),
            ..BASE
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    counted!("countSubstrings", Letters { utf8: false, any_case: false }, "."),
    counted!("countSubstringsCaseInsensitive", Letters { utf8: false, any_case: true }, ", ASCII letters in any case."),
    counted!(
        "countSubstringsCaseInsensitiveUTF8",
        Letters { utf8: true, any_case: true },
        ", letters in any case; the position is in characters."
    ),
    subsequence!("hasSubsequenceUTF8", Letters { utf8: true, any_case: false }, "."),
    subsequence!("hasSubsequenceCaseInsensitiveUTF8", Letters { utf8: true, any_case: true }, ", letters in any case."),
];

fn texts_type(args: &[Arg], name: &str) -> Result<Type> {
    args.iter().try_for_each(|a| want_string(&a.ty, name)).map(|()| Type::UInt8)
}

fn count(call: &Call<'_>, letters: Letters) -> Result<ArrayRef> {
    let (texts, needles) = (Texts::of(call, 0)?, Texts::of(call, 1)?);
    let starts = if call.args.len() > 2 { vals::<u64>(call, 2)? } else { Vals::One(1) };
    let (mut text, mut sought) = (Vec::new(), Vec::new());
    let count = |row| {
        if letters.utf8 && std::str::from_utf8(needles.get(row)).is_err() {
            return 0;
        }
        let (s, needle) = (letters.folded(texts.get(row), &mut text), letters.folded(needles.get(row), &mut sought));
        let mut skip = starts.get(row).saturating_sub(1) as usize;
        if letters.utf8 && skip > 0 {
            skip = super::character_steps::borders(s).nth(skip).unwrap_or(s.len());
        }
        match s.get(skip..) {
            Some(rest) if !needle.is_empty() => memchr::memmem::find_iter(rest, needle).count() as u64,
            _ => 0,
        }
    };
    Ok(array((0..call.rows).map(count).collect::<Vec<u64>>()))
}

/// Characters up to the first byte that is none, and whether there is no such byte.
fn characters(s: &[u8]) -> (&str, bool) {
    let valid = s.utf8_chunks().next().map_or("", |chunk| chunk.valid());
    (valid, valid.len() == s.len())
}

fn subsequence(call: &Call<'_>, letters: Letters) -> Result<ArrayRef> {
    let (texts, needles) = (Texts::of(call, 0)?, Texts::of(call, 1)?);
    let (mut text, mut sought) = (Vec::new(), Vec::new());
    let stands = |row| {
        let (s, needle) = (letters.folded(texts.get(row), &mut text), letters.folded(needles.get(row), &mut sought));
        let ((s, _), (needle, whole)) = (characters(s), characters(needle));
        let mut rest = s.chars();
        whole && needle.chars().all(|n| rest.any(|c| c == n))
    };
    Ok(flags((0..call.rows).map(stands).collect()))
}
