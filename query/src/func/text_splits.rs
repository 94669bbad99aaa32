//! Texts cut at separators: splitByChar, splitByString, splitByRegexp.

use super::num::illegal;
use super::regexp::unless_stopped;
use super::search::constant_pattern;
use super::split::by_values;
use super::text::Texts;
use super::text_lists::{Limit, lists};
use super::{Arg, Call, FUNCTION, Family, Function};
use arrow::array::ArrayRef;
use memchr::memmem::Finder;
use olly_types::{Code, Error, Result, Type, Value};

const BASE: Function = Function { family: Family::String, arity: (2, 3), ..FUNCTION };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "splitByChar",
        syntax: "splitByChar(sep, s[, max])",
        description: "Parts between a one-byte separator.",
        examples: &["SELECT splitByChar(',', 'a,b')"],
        infer: |a| match a[0].constant.as_ref().and_then(Value::as_bytes) {
            Some(separator) if separator.len() != 1 => {
                let text = "Illegal separator for function splitByChar. Must be exactly one byte";
                Err(Error::new(Code::BadArguments, text))
            }
            _ => split_type(a, "splitByChar"),
        },
        eval: |c| by_values(c, &[0, 2], by_text),
        ..BASE
    },
    Function {
        name: "splitByString",
        syntax: "splitByString(sep, s[, max])",
        description: "Parts between a separator; an empty one splits into bytes.",
        examples: &["SELECT splitByString(', ', 'a, b')"],
        infer: |a| split_type(a, "splitByString"),
        eval: |c| by_values(c, &[0, 2], by_text),
        ..BASE
    },
    Function {
        name: "splitByRegexp",
        family: Family::StringSearch,
        syntax: "splitByRegexp(pattern, s[, max])",
        description: "Parts between matches of a regular expression, up to the first empty match.",
        examples: &["SELECT splitByRegexp('[,;]', 'a,b;c')"],
        infer: |a| split_type(a, "splitByRegexp"),
        eval: |c| by_values(c, &[2], by_pattern),
        ..BASE
    },
];

fn split_type(args: &[Arg], name: &str) -> Result<Type> {
    if let Some(other) = args.iter().take(2).find(|a| a.ty != Type::String) {
        return Err(illegal(&other.ty, name));
    }
    match args.get(2) {
        Some(most) if !most.ty.is_integer() => Err(illegal(&most.ty, name)),
        _ => Ok(Type::array(Type::String)),
    }
}

/// The parts of a text between what `find` finds in the rest of it.
fn between<'s>(
    s: &'s [u8],
    find: impl Fn(&'s [u8]) -> Option<std::ops::Range<usize>>,
) -> impl Iterator<Item = &'s [u8]> {
    let mut rest = Some(s);
    std::iter::from_fn(move || {
        let from = rest?;
        let found = find(from);
        rest = found.as_ref().and_then(|found| from.get(found.end..));
        match found {
            Some(found) => from.get(..found.start),
            None => Some(from),
        }
    })
}

/// Where a byte stands in a text. Separators are a few bytes apart, too near for a search to begin anew at each: eight bytes are
/// compared at once (Hacker's Delight, 6-1).
#[inline]
fn each_place(byte: u8, s: &[u8], mut found: impl FnMut(usize)) {
    const LOW: u64 = 0x7f7f_7f7f_7f7f_7f7f;
    let (words, rest) = s.as_chunks::<8>();
    for (i, word) in words.iter().enumerate() {
        let differs = u64::from_le_bytes(*word) ^ u64::from_le_bytes([byte; 8]);
        let mut equal = !(((differs & LOW) + LOW) | differs | LOW);
        while equal != 0 {
            found(8 * i + equal.trailing_zeros() as usize / 8);
            equal &= equal - 1;
        }
    }
    rest.iter().enumerate().filter(|(_, b)| **b == byte).for_each(|(i, _)| found(8 * words.len() + i));
}

fn by_text(call: &Call<'_>) -> Result<ArrayRef> {
    let separator = Texts::of(call, 0)?;
    let separator = separator.get(0);
    let (finder, limit) = (Finder::new(separator), Limit::of(call, 2)?);
    if let ([byte], true) = (separator, limit.is_none()) {
        return lists(call, 1, |s, out| {
            let mut start = 0;
            each_place(*byte, s, |end| {
                out.push(s.get(start..end).unwrap_or_default());
                start = end + 1;
            });
            out.push(s.get(start..).unwrap_or_default());
        });
    }
    if let [byte] = separator {
        let next = |rest: &[u8]| memchr::memchr(*byte, rest).map(|at| at..at + 1);
        return lists(call, 1, |s, out| out.extend(limit.first(s, between(s, next))));
    }
    lists(call, 1, |s, out| {
        if separator.is_empty() {
            out.extend(limit.first(s, s.chunks(1)));
            return;
        }
        out.extend(limit.first(s, between(s, |rest| finder.find(rest).map(|at| at..at + separator.len()))));
    })
}

fn by_pattern(call: &Call<'_>) -> Result<ArrayRef> {
    let (regex, limit) = (constant_pattern(call, 0)?, Limit::of(call, 2)?);
    let characters = call.constant(0)?.is_some_and(|pattern| pattern.as_bytes().is_some_and(<[u8]>::is_empty));
    lists(call, 1, |s, out| {
        if characters {
            out.extend(limit.first(s, s.chunks(1)));
            return;
        }
        // Anchors see the whole text.
        let next = |rest: &[u8]| {
            let at = s.len() - rest.len();
            unless_stopped(regex.find_at(s, at)).filter(|m| !m.is_empty()).map(|m| m.start - at..m.end - at)
        };
        out.extend(limit.first(s, between(s, next)));
    })
}
