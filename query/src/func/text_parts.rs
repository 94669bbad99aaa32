//! Parts of texts beyond `string.rs`: characters by position, words, groups of regular expressions, `format`, `translate`.

use super::array::lists_of;
use super::character_steps::{count, end_of, part};
use super::num::*;
use super::regexp::{Regex, unless_stopped};
use super::search::constant_pattern;
use super::string::{pair, pairs};
use super::string_slice::at_most;
use super::text::{Texts, build, slices, want_string};
use super::text_format::{format, pieces};
use super::text_lists::{Limit, lists};
use super::{Arg, Call, FUNCTION, Family, Function};
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

const BASE: Function = Function { family: Family::String, arity: (1, 1), ..FUNCTION };
const SEARCH: Function = Function { family: Family::StringSearch, arity: (2, 2), ..FUNCTION };

macro_rules! tokens {
    ($name:literal, $doc:literal, |$s:ident| $parts:expr) => {
        Function {
            name: $name,
            syntax: concat!($name, "(s[, max])"),
            arity: (1, 2),
            description: $doc,
            examples: &[concat!("SELECT ", $name, "('a b-c')")],
            infer: |a| {
                want_string(&a[0].ty, $name)?;
                limit_type(a.get(1), $name).map(|()| Type::array(Type::String))
            },
            eval: |c| {
                let limit = Limit::of(c, 1)?;
                lists(c, 0, |$s, out| out.extend(limit.first($s, $parts)))
            },
            ..BASE
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "leftUTF8",
        arity: (2, 2),
        syntax: "leftUTF8(s, n)",
        description: "The first n characters; all but the last -n where n is negative.",
        examples: &["SELECT leftUTF8('héllo', 2)"],
        infer: |a| count_type(a, "leftUTF8"),
        eval: |c| characters(c, true),
        ..BASE
    },
    Function {
        name: "rightUTF8",
        arity: (2, 2),
        syntax: "rightUTF8(s, n)",
        description: "The last n characters; all but the first -n where n is negative.",
        examples: &["SELECT rightUTF8('héllo', 2)"],
        infer: |a| count_type(a, "rightUTF8"),
        eval: |c| characters(c, false),
        ..BASE
    },
    Function {
        name: "hasSubsequence",
        syntax: "hasSubsequence(s, needle)",
        description: "Whether the needle's bytes stand in the text in order.",
        examples: &["SELECT hasSubsequence('garbage', 'arg')"],
        never_constant: |_| true,
        infer: |a| pair(a, "hasSubsequence"),
        eval: |c| {
            pairs(c, |s, needle| {
                let mut rest = s.iter();
                needle.iter().all(|n| rest.any(|b| b == n))
            })
        },
        ..SEARCH
    },
    Function {
        name: "space",
        case_insensitive: true,
        syntax: "space(n)",
        description: "n spaces.",
        examples: &["SELECT space(3)"],
        never_constant: |_| true,
        infer: |a| if a[0].ty.is_integer() { Ok(Type::String) } else { Err(illegal(&a[0].ty, "space")) },
        eval: |c| {
            let n = vals::<i64>(c, 0)?;
            build(c.rows, |r, out| {
                out.resize(at_most(n.get(r), "The number of times to repeat a text")?, b' ');
                Ok(())
            })
        },
        ..BASE
    },
    Function {
        name: "substringIndex",
        aliases: &["SUBSTRING_INDEX"],
        case_insensitive: false,
        arity: (3, 3),
        syntax: "substringIndex(s, delimiter, n)",
        description: "What stands before the n-th delimiter; behind it, counted from the end, where n is negative.",
        examples: &["SELECT substringIndex('a.b.c', '.', 2)"],
        infer: |a| match a[1].constant.as_ref().and_then(Value::as_bytes) {
            Some(delimiter) if delimiter.len() != 1 => {
                Err(Error::new(Code::BadArguments, "Second argument to substringIndex must be a single character"))
            }
            _ => index_type(a, "substringIndex"),
        },
        eval: substring_index,
        ..BASE
    },
    Function {
        name: "substringIndexUTF8",
        arity: (3, 3),
        syntax: "substringIndexUTF8(s, delimiter, n)",
        description: "substringIndex with one character, of any number of bytes, as delimiter.",
        examples: &["SELECT substringIndexUTF8('aßbßc', 'ß', 2)"],
        infer: |a| {
            let one = |b: &[u8]| count(b) == 1;
            match a[1].constant.as_ref().map(Value::as_bytes) {
                Some(Some(delimiter)) if !one(delimiter) => {
                    let text = "Second argument to substringIndexUTF8 must be a single UTF-8 character";
                    Err(Error::new(Code::BadArguments, text))
                }
                _ => index_type(a, "substringIndexUTF8"),
            }
        },
        eval: substring_index,
        ..BASE
    },
    Function {
        name: "translate",
        arity: (3, 3),
        syntax: "translate(s, from, to)",
        description: "Bytes of `from` replaced by those of `to` at the same place, or left out.",
        examples: &["SELECT translate('Hello', 'el', 'ip')"],
        infer: |a| translate_type(a, "translate"),
        eval: |c| translate(c, false),
        ..BASE
    },
    Function {
        name: "translateUTF8",
        arity: (3, 3),
        syntax: "translateUTF8(s, from, to)",
        description: "Characters of `from` replaced by those of `to` at the same place, or left out.",
        examples: &["SELECT translateUTF8('Münch', 'ü', 'u')"],
        infer: |a| translate_type(a, "translateUTF8"),
        eval: |c| translate(c, true),
        ..BASE
    },
    Function {
        name: "format",
        arity: (2, usize::MAX),
        syntax: "format(pattern, x, …)",
        description: "The pattern with {} and {0} replaced by the values.",
        examples: &["SELECT format('{} {}', 'a', 'b')"],
        infer: |a| {
            let Some(Value::Bytes(pattern)) = &a[0].constant else {
                return Err(Error::new(
                    Code::IllegalColumn,
                    "The pattern of function format must be a constant string",
                ));
            };
            pieces(pattern, a.len() - 1).map(|_| Type::String)
        },
        eval: format,
        ..BASE
    },
    Function {
        name: "regexpQuoteMeta",
        syntax: "regexpQuoteMeta(s)",
        description: "The text with characters that regular expressions take specially behind a backslash.",
        examples: &["SELECT regexpQuoteMeta('a.b')"],
        infer: |a| want_string(&a[0].ty, "regexpQuoteMeta").map(|()| Type::String),
        eval: |c| {
            let t = Texts::of(c, 0)?;
            build(c.rows, |r, out| {
                for b in t.get(r) {
                    match b {
                        0 => out.extend([b'\\', 0]),
                        b if b"\\()^$.[]?*{+|:-".contains(b) => out.extend([b'\\', *b]),
                        b => out.push(*b),
                    }
                }
                Ok(())
            })
        },
        ..BASE
    },
    Function {
        name: "appendTrailingCharIfAbsent",
        arity: (2, 2),
        syntax: "appendTrailingCharIfAbsent(s, c)",
        description: "The text ending in the character, unless it is empty.",
        examples: &["SELECT appendTrailingCharIfAbsent('abc', '/')"],
        infer: |a| {
            a.iter().try_for_each(|a| want_string(&a.ty, "appendTrailingCharIfAbsent"))?;
            match &a[1].constant {
                Some(Value::Bytes(b)) if b.len() == 1 => Ok(Type::String),
                _ => Err(Error::new(
                    Code::BadArguments,
                    "Second argument of function appendTrailingCharIfAbsent must be a one-character string",
                )),
            }
        },
        eval: |c| {
            let (t, last) = (Texts::of(c, 0)?, Texts::of(c, 1)?);
            build(c.rows, |r, out| {
                let s = t.get(r);
                out.extend_from_slice(s);
                if !s.is_empty() && !s.ends_with(last.get(r)) {
                    out.extend_from_slice(last.get(r));
                }
                Ok(())
            })
        },
        ..BASE
    },
    tokens!("splitByWhitespace", "Parts between white space.", |s| s
        .split(|b| b" \t\n\r\x0b\x0c".contains(b))
        .filter(|p| !p.is_empty())),
    tokens!("splitByNonAlpha", "Parts between white space and punctuation, of which a tilde is none.", |s| s
        .split(|b| b.is_ascii_punctuation() && *b != b'~' || b" \t\n\r\x0b\x0c".contains(b))
        .filter(|p| !p.is_empty())),
    tokens!("alphaTokens", "Runs of ASCII letters.", |s| s
        .split(|b| !b.is_ascii_alphabetic())
        .filter(|p| !p.is_empty())),
    Function {
        name: "extractGroups",
        syntax: "extractGroups(s, pattern)",
        description: "The groups of the first match.",
        examples: &["SELECT extractGroups('a1', '([a-z])([0-9])')"],
        never_constant: |_| true,
        infer: |a| group_type(a, "extractGroups").map(|()| Type::array(Type::String)),
        eval: |c| {
            let regex = grouped(c, "extractGroups")?;
            let mut found = regex.groups();
            lists(c, 0, |s, out| {
                if unless_stopped(regex.captures_at(&mut found, s, 0)).is_some() {
                    out.extend(found.each(s));
                }
            })
        },
        ..SEARCH
    },
    Function {
        name: "extractAllGroupsVertical",
        aliases: &["extractAllGroups"],
        syntax: "extractAllGroupsVertical(s, pattern)",
        description: "For each match, its groups.",
        examples: &["SELECT extractAllGroupsVertical('a1b2', '([a-z])([0-9])')"],
        infer: |a| group_type(a, "extractAllGroupsVertical").map(|()| Type::array(Type::array(Type::String))),
        eval: |c| all_groups(c, "extractAllGroupsVertical", true),
        ..SEARCH
    },
    Function {
        name: "extractAllGroupsHorizontal",
        syntax: "extractAllGroupsHorizontal(s, pattern)",
        description: "For each group, what it matched.",
        examples: &["SELECT extractAllGroupsHorizontal('a1b2', '([a-z])([0-9])')"],
        infer: |a| group_type(a, "extractAllGroupsHorizontal").map(|()| Type::array(Type::array(Type::String))),
        eval: |c| all_groups(c, "extractAllGroupsHorizontal", false),
        ..SEARCH
    },
    Function {
        name: "locate",
        case_insensitive: true,
        arity: (2, 3),
        syntax: "locate(needle, s[, start])",
        description: "Position of the needle from 1, or 0.",
        examples: &["SELECT locate('l', 'hello')"],
        infer: |a| {
            let turned: Vec<Arg> = [1, 0, 2].iter().filter_map(|i| a.get(*i).cloned()).collect();
            super::search::position_type(&turned, "locate")
        },
        eval: |c| super::search::position(c, (1, 0), super::needles::Letters { utf8: false, any_case: false }),
        ..SEARCH
    },
];

fn index_type(args: &[Arg], name: &str) -> Result<Type> {
    want_string(&args[0].ty, name)?;
    want_string(&args[1].ty, name)?;
    if args[2].ty.is_integer() { Ok(Type::String) } else { Err(illegal(&args[2].ty, name)) }
}
fn count_type(args: &[Arg], name: &str) -> Result<Type> {
    want_string(&args[0].ty, name)?;
    if args[1].ty.is_number() { Ok(Type::String) } else { Err(illegal(&args[1].ty, name)) }
}
pub(super) fn limit_type(arg: Option<&Arg>, name: &str) -> Result<()> {
    match arg {
        Some(a) if !a.ty.is_integer() => Err(illegal(&a.ty, name)),
        Some(a) if a.constant.is_none() => {
            Err(Error::new(Code::IllegalColumn, format!("The number of parts of function {name} must be constant")))
        }
        _ => Ok(()),
    }
}

fn characters(call: &Call<'_>, left: bool) -> Result<ArrayRef> {
    let texts = Texts::of(call, 0)?;
    let counts = vals::<i64>(call, 1)?;
    // Of a text that is no UTF-8 all from there on, or as many characters: ClickHouse has a way for each.
    let whole = call.is_const(1) && !call.is_const(0);
    slices(call.rows, |row| {
        let (s, n) = (texts.get(row), counts.get(row));
        match (left, n >= 0) {
            (true, true) => part(s, 1, Some(n)),
            (true, false) => part(s, 1, Some((count(s) as i64).saturating_add(n).max(0))),
            (false, true) if whole => part(s, -n, None),
            (false, true) => part(s, -n, Some(n)),
            (false, false) => part(s, n.saturating_neg().saturating_add(1), None),
        }
    })
}

fn substring_index(call: &Call<'_>) -> Result<ArrayRef> {
    let (texts, delimiters, counts) = (Texts::of(call, 0)?, Texts::of(call, 1)?, vals::<i64>(call, 2)?);
    slices(call.rows, |row| {
        let (s, delimiter, n) = (texts.get(row), delimiters.get(row), counts.get(row));
        if delimiter.is_empty() || n == 0 {
            return b"";
        }
        if n > 0 {
            // A search for several bytes takes longer to prepare than a line to read.
            let end = match delimiter {
                [byte] => memchr::memchr_iter(*byte, s).nth(n as usize - 1),
                _ => memchr::memmem::find_iter(s, delimiter).nth(n as usize - 1),
            };
            s.get(..end.unwrap_or(s.len())).unwrap_or(s)
        } else {
            let mut end = s.len();
            for _ in 0..n.unsigned_abs() {
                match s.get(..end).and_then(|head| memchr::memmem::rfind(head, delimiter)) {
                    Some(at) => end = at,
                    None => return s,
                }
            }
            s.get(end + delimiter.len()..).unwrap_or_default()
        }
    })
}

fn translate_type(args: &[Arg], name: &str) -> Result<Type> {
    args.iter().try_for_each(|a| want_string(&a.ty, name))?;
    let utf8 = name == "translateUTF8";
    let ascii = |a: &Arg| a.constant.as_ref().and_then(Value::as_bytes).is_none_or(<[u8]>::is_ascii);
    if !utf8 && !args[1..].iter().all(ascii) {
        return Err(Error::new(Code::BadArguments, "Second and third arguments must be ASCII strings"));
    }
    match &args[0].ty {
        Type::FixedString(_) if utf8 => {
            Err(Error::new(Code::BadArguments, "Function translateUTF8 does not support FixedString argument"))
        }
        Type::FixedString(n) => Ok(Type::FixedString(*n)),
        _ => Ok(Type::String),
    }
}

fn translate(call: &Call<'_>, utf8: bool) -> Result<ArrayRef> {
    let texts = Texts::of(call, 0)?;
    let list = |i: usize| -> Result<Vec<Vec<u8>>> {
        let Some(Value::Bytes(b)) = call.constant(i)? else { return Ok(Vec::new()) };
        Ok(split(&b, utf8).map(<[u8]>::to_vec).collect())
    };
    let (from, to) = (list(1)?, list(2)?);
    let fixed = matches!(call.result, Type::FixedString(_));
    if to.len() > from.len() || fixed && to.len() < from.len() {
        return Err(Error::new(Code::BadArguments, "Second and third arguments must be the same length"));
    }
    let mut map = std::collections::HashMap::new();
    for (i, c) in from.into_iter().enumerate() {
        // The last one of equal ones counts.
        map.insert(c, to.get(i).cloned().unwrap_or_default());
    }
    // Most characters are one byte, and these are not hashed.
    let of_bytes: Vec<Option<&Vec<u8>>> = (0..=u8::MAX).map(|byte| map.get([byte].as_slice())).collect();
    // Where each of these gives one byte, a text of no others needs no look at its characters.
    let one_for_one = of_bytes.iter().flatten().all(|other| other.len() == 1);
    let table: [u8; 256] =
        std::array::from_fn(|b| of_bytes[b].and_then(|other| other.first().copied()).unwrap_or(b as u8));
    let translated = build(call.rows, |row, out| {
        let text = texts.get(row);
        if one_for_one && (!utf8 || text.is_ascii()) {
            out.extend(text.iter().map(|b| table[usize::from(*b)]));
            return Ok(());
        }
        for c in split(text, utf8) {
            let other = if let [byte] = c { of_bytes[usize::from(*byte)] } else { map.get(c) };
            out.extend_from_slice(other.map_or(c, Vec::as_slice));
        }
        Ok(())
    })?;
    if fixed { super::string::as_fixed(&translated, call.result) } else { Ok(translated) }
}

/// Bytes or characters.
fn split(s: &[u8], utf8: bool) -> impl Iterator<Item = &[u8]> {
    let mut at = 0;
    std::iter::from_fn(move || {
        let from = at;
        s.get(from)?;
        at = if utf8 { end_of(s, from) } else { from + 1 };
        s.get(from..at)
    })
}

fn group_type(args: &[Arg], name: &str) -> Result<()> {
    want_string(&args[0].ty, name)?;
    want_string(&args[1].ty, name)?;
    match args[1].constant {
        Some(_) => Ok(()),
        None => Err(Error::new(Code::IllegalColumn, format!("The pattern of function {name} must be constant"))),
    }
}

fn grouped(call: &Call<'_>, name: &str) -> Result<Regex> {
    let regex = constant_pattern(call, 1)?;
    if regex.captures_len() < 2 {
        return Err(Error::new(Code::BadArguments, format!("There are no groups in regexp of function {name}")));
    }
    Ok(regex)
}

fn all_groups(call: &Call<'_>, name: &str, by_match: bool) -> Result<ArrayRef> {
    let regex = grouped(call, name)?;
    let texts = Texts::of(call, 0)?;
    let (groups, mut found) = (regex.captures_len() - 1, regex.groups());
    let mut items = arrow::array::BinaryViewBuilder::new();
    let (mut inner, mut outer, mut items_made) = (Vec::new(), Vec::with_capacity(call.rows), 0);
    for row in 0..call.rows {
        let mut matches: Vec<Vec<&[u8]>> = Vec::new();
        let (text, mut at) = (texts.get(row), 0);
        // An empty match counts right behind another one too, but none begins to be sought at the end.
        while at < text.len()
            && let Some(whole) = regex.captures_at(&mut found, text, at)?
        {
            at = whole.end + usize::from(whole.is_empty());
            super::text::tick_in(text, matches.len())?;
            if matches.len().is_multiple_of(4096) {
                crate::expr::meter::room((items_made + matches.len()) * (32 + 48 * groups))?;
            }
            matches.push(found.each(text).collect());
        }
        if let Some(most) = call.context.modes.most_matches.filter(|most| !by_match && matches.len() as u64 > *most) {
            let text = format!("Too many matches per row (> {most}) in the result of function {name}");
            return Err(Error::new(Code::TooLargeArraySize, text));
        }
        items_made += matches.len();
        if by_match {
            outer.push(matches.len());
            for m in &matches {
                inner.push(m.len());
                m.iter().for_each(|g| items.append_value(g));
            }
        } else {
            outer.push(groups);
            for g in 0..groups {
                inner.push(matches.len());
                matches.iter().filter_map(|m| m.get(g)).for_each(|g| items.append_value(g));
            }
        }
    }
    let lists = super::text_lists::string_lists(inner, Arc::new(items.finish()))?;
    lists_of(&Type::array(Type::String), outer, lists)
}
