//! Search in strings: LIKE, regular expressions, positions, tokens, several needles, replacement.

use super::compiled::{Patterns, once};
use super::needles::Letters;
use super::num::*;
use super::regexp::{Groups, Reading, Regex, unless_stopped};
use super::replaced::{replace, replace_regexp};
use super::text::{LONG, Texts, append, put_mapped, want_named, want_string};
use super::text_lists::lists;
use super::walk::{Unsure, Walk};
use super::{Arg, Call, FUNCTION, Family, Function};
use crate::expr::meter;
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};
use std::borrow::Cow;

const BASE: Function = Function { family: Family::StringSearch, arity: (2, 2), infer: flag_type, ..FUNCTION };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "like",
        case_insensitive: false,
        syntax: "like(s, pattern), s LIKE pattern",
        description: "Whether the string matches a pattern of % and _.",
        examples: &["SELECT like('abc', 'a%')"],
        eval: |c| like(c, false, false),
        ..BASE
    },
    Function {
        name: "notLike",
        syntax: "notLike(s, pattern), s NOT LIKE pattern",
        description: "Whether the string does not match a pattern.",
        examples: &["SELECT notLike('abc', 'a%')"],
        eval: |c| like(c, false, true),
        ..BASE
    },
    Function {
        name: "ilike",
        syntax: "ilike(s, pattern), s ILIKE pattern",
        description: "LIKE in any case.",
        examples: &["SELECT ilike('ABC', 'a%')"],
        eval: |c| like(c, true, false),
        ..BASE
    },
    Function {
        name: "notILike",
        syntax: "notILike(s, pattern), s NOT ILIKE pattern",
        description: "NOT LIKE in any case.",
        examples: &["SELECT notILike('ABC', 'a%')"],
        eval: |c| like(c, true, true),
        ..BASE
    },
    Function {
        name: "match",
        aliases: &["REGEXP_MATCHES"],
        case_insensitive: true,
        syntax: "match(s, pattern)",
        description: "Whether a regular expression (re2) matches anywhere.",
        examples: &["SELECT match('abc', 'b.')"],
        eval: |c| matches(c, false, false),
        ..BASE
    },
    Function {
        name: "matchCaseInsensitive",
        syntax: "matchCaseInsensitive(s, pattern)",
        description: "match in any case.",
        examples: &["SELECT matchCaseInsensitive('ABC', 'b.')"],
        eval: |c| matches(c, true, false),
        ..BASE
    },
    Function {
        name: "notMatchCaseInsensitive",
        syntax: "notMatchCaseInsensitive(s, pattern)",
        description: "Whether a regular expression matches nowhere, in any case.",
        examples: &["SELECT notMatchCaseInsensitive('ABC', 'x')"],
        eval: |c| matches(c, true, true),
        ..BASE
    },
    Function {
        name: "position",
        case_insensitive: true,
        arity: (2, 3),
        syntax: "position(s, needle[, start])",
        description: "Byte position of the needle, counted from 1; 0 where absent.",
        examples: &["SELECT position('abc', 'b')"],
        infer: |a| position_type(a, "position"),
        eval: |c| position(c, (0, 1), Letters { utf8: false, any_case: false }),
        ..BASE
    },
    Function {
        name: "positionCaseInsensitive",
        aliases: &["instr"],
        arity: (2, 3),
        syntax: "positionCaseInsensitive(s, needle[, start])",
        description: "position in any case.",
        examples: &["SELECT positionCaseInsensitive('abc', 'B')"],
        infer: |a| position_type(a, "positionCaseInsensitive"),
        eval: |c| position(c, (0, 1), Letters { utf8: false, any_case: true }),
        ..BASE
    },
    Function {
        name: "positionUTF8",
        arity: (2, 3),
        syntax: "positionUTF8(s, needle[, start])",
        description: "Position in characters.",
        examples: &["SELECT positionUTF8('äb', 'b')"],
        infer: |a| position_type(a, "positionUTF8"),
        eval: |c| position(c, (0, 1), Letters { utf8: true, any_case: false }),
        ..BASE
    },
    Function {
        name: "positionCaseInsensitiveUTF8",
        arity: (2, 3),
        syntax: "positionCaseInsensitiveUTF8(s, needle[, start])",
        description: "Position in characters, in any case.",
        examples: &["SELECT positionCaseInsensitiveUTF8('äb', 'B')"],
        infer: |a| position_type(a, "positionCaseInsensitiveUTF8"),
        eval: |c| position(c, (0, 1), Letters { utf8: true, any_case: true }),
        ..BASE
    },
    Function {
        name: "hasToken",
        syntax: "hasToken(s, token)",
        description: "Whether a whole token (letters and digits) occurs.",
        examples: &["SELECT hasToken('a b', 'b')"],
        infer: |a| token_type(a),
        eval: |c| has_token(c, false),
        ..BASE
    },
    Function {
        name: "hasTokenCaseInsensitive",
        syntax: "hasTokenCaseInsensitive(s, token)",
        description: "hasToken in any case of ASCII letters.",
        examples: &["SELECT hasTokenCaseInsensitive('a b', 'B')"],
        infer: |a| token_type(a),
        eval: |c| has_token(c, true),
        ..BASE
    },
    Function {
        name: "extract",
        arity: (2, 2),
        syntax: "extract(s, pattern)",
        description: "The first match of a regular expression, or of its first group.",
        examples: &["SELECT extract('a=5', 'a=(.)')"],
        infer: |a| string_type(a, "extract"),
        eval: extract,
        ..BASE
    },
    Function {
        name: "extractAll",
        arity: (2, 2),
        syntax: "extractAll(s, pattern)",
        description: "All matches of a regular expression, or of its first group.",
        examples: &["SELECT extractAll('a1b2', '[0-9]')"],
        infer: |a| string_type(a, "extractAll").map(Type::array),
        eval: extract_all,
        ..BASE
    },
    Function {
        name: "replaceAll",
        aliases: &["replace"],
        case_insensitive: true,
        arity: (3, 3),
        syntax: "replaceAll(s, from, to)",
        description: "Every occurrence replaced.",
        examples: &["SELECT replaceAll('aba', 'a', 'c')"],
        infer: |a| string_type(a, "replaceAll"),
        eval: |c| replace(c, true),
        ..BASE
    },
    Function {
        name: "replaceOne",
        arity: (3, 3),
        syntax: "replaceOne(s, from, to)",
        description: "The first occurrence replaced.",
        examples: &["SELECT replaceOne('aba', 'a', 'c')"],
        infer: |a| string_type(a, "replaceOne"),
        eval: |c| replace(c, false),
        ..BASE
    },
    Function {
        name: "replaceRegexpAll",
        aliases: &["REGEXP_REPLACE"],
        case_insensitive: true,
        arity: (3, 3),
        syntax: "replaceRegexpAll(s, pattern, replacement)",
        description: "Every match replaced; \\0 to \\9 stand for groups.",
        examples: &["SELECT replaceRegexpAll('a1', '[0-9]', 'N')"],
        infer: |a| string_type(a, "replaceRegexpAll"),
        eval: |c| replace_regexp(c, true),
        ..BASE
    },
    Function {
        name: "replaceRegexpOne",
        arity: (3, 3),
        syntax: "replaceRegexpOne(s, pattern, replacement)",
        description: "The first match replaced.",
        examples: &["SELECT replaceRegexpOne('a1b2', '[0-9]', 'N')"],
        infer: |a| string_type(a, "replaceRegexpOne"),
        eval: |c| replace_regexp(c, false),
        ..BASE
    },
];

fn flag_type(args: &[Arg]) -> Result<Type> {
    want_named(&args[0].ty, "like")?;
    want_string(&args[1].ty, "like")?;
    Ok(Type::UInt8)
}

fn string_type(args: &[Arg], name: &str) -> Result<Type> {
    args.iter().try_for_each(|a| want_string(&a.ty, name))?;
    Ok(Type::String)
}

pub(super) fn position_type(args: &[Arg], name: &str) -> Result<Type> {
    want_named(&args[0].ty, name)?;
    want_string(&args[1].ty, name)?;
    if let (Type::FixedString(_), None) = (&args[0].ty, &args[0].constant) {
        let text = format!("Function '{name}' doesn't support FixedString haystack argument");
        return Err(Error::new(Code::IllegalColumn, text));
    }
    match args.get(2) {
        Some(start) if !matches!(super::wide::shape(&start.ty), Some((false, _))) => Err(illegal(&start.ty, name)),
        _ => Ok(Type::UInt64),
    }
}

fn token_type(args: &[Arg]) -> Result<Type> {
    flag_type(args)?;
    match &args[1].constant {
        Some(Value::Bytes(b)) if b.iter().all(|b| is_token(*b)) => Ok(Type::UInt8),
        Some(_) => Err(Error::new(Code::BadArguments, "Needle must not contain whitespace or separator characters")),
        None => Err(Error::new(Code::IllegalColumn, "Argument 'token' of function hasToken must be constant")),
    }
}

/// ASCII letters and digits, and every byte above 127, make up tokens.
pub(super) fn is_token(b: u8) -> bool {
    b.is_ascii_alphanumeric() || b >= 128
}

pub(super) fn tokens(s: &[u8]) -> impl Iterator<Item = &[u8]> {
    s.split(|b| !is_token(*b)).filter(|t| !t.is_empty())
}

/// The characters of a pattern. One that is no UTF-8 is made of bytes, as in ClickHouse: each is a character then, which is told beside.
fn characters(pattern: &[u8]) -> (Cow<'_, str>, bool) {
    match std::str::from_utf8(pattern) {
        Ok(text) => (text.into(), false),
        Err(_) => (pattern.iter().map(|b| char::from(*b)).collect::<String>().into(), true),
    }
}

pub(super) fn regex_of(pattern: &[u8], any_case: bool) -> Result<Regex> {
    let (text, bytes) = characters(pattern);
    regex_in(&text, bytes, any_case)
}

/// A pattern of `multiMatchAny` and its like.
pub(super) fn regex_with_spaces_of_perl(pattern: &[u8]) -> Result<Regex> {
    let (text, bytes) = characters(pattern);
    built(&text, super::re2::with_spaces_of_perl(&text), in_functions(bytes, false))
}

fn regex_in(pattern: &str, bytes: bool, any_case: bool) -> Result<Regex> {
    built(pattern, super::re2::to_regex(pattern), in_functions(bytes, any_case))
}

fn in_functions(bytes: bool, any_case: bool) -> Reading {
    Reading { any_case, bytes, dot_is_all: true }
}

/// Bytes that the reading of a pattern takes without asking: a short statement runs however full the memory is.
const UNASKED: usize = 1 << 20;

/// `read`: the pattern in the syntax of the library.
pub(super) fn built(pattern: &str, read: Result<String, String>, reading: Reading) -> Result<Regex> {
    let bad = |e: &dyn std::fmt::Display| {
        Error::new(
            Code::CannotParseRegexp,
            format!("OptimizedRegularExpression: cannot compile re2: {pattern:.1000}, error: {e}"),
        )
    };
    let mut read = read.map_err(|e| bad(&e))?;
    let wanted = super::re2::bytes_to_read(&read, reading.any_case).map_err(|e| bad(&e))?;
    // Also where this one needs little: those of the rows before are kept, and count by now.
    meter::ahead(wanted.saturating_sub(UNASKED))?;
    if reading.bytes {
        let byte = |c: char| if c.is_ascii() { c.to_string() } else { format!("\\x{:02X}", u32::from(c)) };
        read = read.chars().map(byte).collect();
    }
    // Before its reason the library quotes the pattern, which is not as it was written.
    Regex::new(&read, reading).map_err(|e| bad(&e.rsplit("\nerror: ").next().unwrap_or_default()))
}

fn compile(pattern: &[u8]) -> Result<Regex> {
    regex_of(pattern, false)
}

/// For who only asks whether it matches.
fn compile_test(pattern: &[u8], any_case: bool) -> Result<Regex> {
    let (text, bytes) = characters(pattern);
    // As in LIKE a text that is no UTF-8 is looked for and not found.
    if any_case && bytes && !pattern.iter().any(|b| b"^$.[]()?*+{}|\\".contains(b)) {
        return regex_in("$.", true, false);
    }
    built(&text, super::re2::without_groups(&text), in_functions(bytes, any_case))
}

/// A LIKE pattern as a regular expression, as ClickHouse makes it: what `%` at an end stands for may be no UTF-8, for it is no part of
/// the expression; between others it stands for characters.
pub(crate) fn like_regex(pattern: &[u8], any_case: bool) -> Result<Regex> {
    if any_case && !pattern.is_ascii() && is_never_found(pattern) {
        return regex_in("$.", true, false);
    }
    let (text, bytes) = characters(pattern);
    let mut out = String::from(if text.starts_with('%') { "" } else { "^" });
    let mut chars = text.trim_start_matches('%').chars();
    let mut literal = String::new();
    let flush = |literal: &mut String, out: &mut String| {
        out.push_str(&regex::escape(literal));
        literal.clear();
    };
    while let Some(c) = chars.next() {
        match c {
            '%' => {
                flush(&mut literal, &mut out);
                if chars.as_str().is_empty() {
                    return regex_in(&out, bytes, any_case);
                }
                out.push_str(".*");
            }
            '_' => {
                flush(&mut literal, &mut out);
                out.push('.');
            }
            '\\' => match chars.next() {
                Some(c @ ('%' | '_' | '\\')) => literal.push(c),
                Some(c) => {
                    literal.push('\\');
                    literal.push(c);
                }
                None => {
                    return Err(Error::new(
                        Code::CannotParseEscapeSequence,
                        "Invalid escape sequence at the end of LIKE pattern",
                    ));
                }
            },
            c => literal.push(c),
        }
    }
    flush(&mut literal, &mut out);
    out.push('$');
    regex_in(&out, bytes, any_case)
}

/// Whether ClickHouse looks for a part of the pattern that is no UTF-8 before all else, and does not find it in any case of its
/// letters: the one of `%part%`, or the first of the longest parts, if that has three bytes.
fn is_never_found(pattern: &[u8]) -> bool {
    if let Some(needle) = simple_needle(pattern) {
        return std::str::from_utf8(needle).is_err();
    }
    let (mut longest, mut part) = (Vec::new(), Vec::new());
    let mut bytes = pattern.iter();
    loop {
        let byte = bytes.next();
        match byte {
            Some(b'\\') => part.extend(bytes.next()),
            Some(b'%' | b'_') | None if part.len() > longest.len() => longest = std::mem::take(&mut part),
            Some(b'%' | b'_') | None => part.clear(),
            Some(other) => part.push(*other),
        }
        if byte.is_none() {
            return longest.len() > 2 && std::str::from_utf8(&longest).is_err();
        }
    }
}

/// The needle of `%needle%`, where the pattern is that simple.
pub(crate) fn simple_needle(pattern: &[u8]) -> Option<&[u8]> {
    let inner = pattern.strip_prefix(b"%")?.strip_suffix(b"%")?;
    if inner.iter().any(|b| b"%_\\".contains(b)) { None } else { Some(inner) }
}

fn like(call: &Call<'_>, any_case: bool, not: bool) -> Result<ArrayRef> {
    let (texts, patterns) = (Texts::of(call, 0)?, Texts::of(call, 1)?);
    if patterns.is_const()
        && !any_case
        && let Some(needle) = simple_needle(patterns.get(0))
    {
        let found = texts.containing(&memchr::memmem::Finder::new(needle), call.rows);
        return Ok(flags(found.into_iter().map(|found| found != not).collect()));
    }
    let compile: fn(&[u8]) -> Result<Regex> = if any_case { |p| like_regex(p, true) } else { |p| like_regex(p, false) };
    let mut compiled = Patterns::new(call.context, patterns.is_const(), compile);
    let mut out = Vec::with_capacity(call.rows);
    if patterns.is_const() {
        let regex = compiled.get(patterns.get(0))?;
        if let Some(needle) = simple_needle(patterns.get(0)).filter(|n| n.is_ascii()) {
            // Only texts of ASCII alone have no letters that are these in another case.
            let needle = needle.to_ascii_lowercase();
            let (finder, mut lower) = (memchr::memmem::Finder::new(&needle), Vec::new());
            for s in (0..call.rows).map(|row| texts.get(row)) {
                let has = if s.is_ascii() {
                    lower.clear();
                    put_mapped(s, &mut lower, u8::to_ascii_lowercase);
                    finder.find(&lower).is_some()
                } else {
                    regex.is_match(s)?
                };
                out.push(has != not);
            }
            return Ok(flags(out));
        }
        for row in 0..call.rows {
            out.push(regex.is_match(texts.get(row))? != not);
        }
    } else {
        for row in 0..call.rows {
            out.push(compiled.get(patterns.get(row))?.is_match(texts.get(row))? != not);
        }
    }
    Ok(flags(out))
}

fn matches(call: &Call<'_>, any_case: bool, not: bool) -> Result<ArrayRef> {
    let (texts, patterns) = (Texts::of(call, 0)?, Texts::of(call, 1)?);
    let mut compiled = Patterns::new(
        call.context,
        patterns.is_const(),
        if any_case { |p| compile_test(p, true) } else { |p| compile_test(p, false) },
    );
    let mut out = Vec::with_capacity(call.rows);
    for row in 0..call.rows {
        out.push(compiled.get(patterns.get(row))?.is_match(texts.get(row))? != not);
    }
    Ok(flags(out))
}

/// Where one argument stands in another; `places` are those of the text and of what is searched in it.
pub(super) fn position(call: &Call<'_>, places: (usize, usize), letters: Letters) -> Result<ArrayRef> {
    let (texts, needles) = (Texts::of(call, places.0)?, Texts::of(call, places.1)?);
    let utf8 = letters.utf8;
    let starts = if call.args.len() > 2 { vals::<u64>(call, 2)? } else { Vals::One(0) };
    let mut out = Vec::with_capacity(call.rows);
    let (mut text, mut sought) = (Vec::new(), Vec::new());
    let finder = |needle: &[u8]| memchr::memmem::Finder::new(needle).into_owned();
    let constant = needles.is_const().then(|| finder(letters.folded(needles.get(0), &mut sought)));
    let columns = !texts.is_const() || !needles.is_const();
    for row in 0..call.rows {
        if columns && !letters.finds(needles.get(row)) {
            out.push(0);
            continue;
        }
        let s = letters.folded(texts.get(row), &mut text);
        let mut skip = starts.get(row).saturating_sub(1) as usize;
        if utf8 && skip > 0 {
            skip = super::character_steps::borders(s).nth(skip).unwrap_or(s.len() + 1);
        }
        let found = match s.get(skip..) {
            Some(tail) => match &constant {
                Some(finder) => finder.find(tail),
                None => memchr::memmem::find(tail, letters.folded(needles.get(row), &mut sought)),
            }
            .map(|at| at + skip),
            None => None,
        };
        out.push(match found {
            Some(at) if utf8 => super::character_steps::count(&s[..at]) as u64 + 1,
            Some(at) => at as u64 + 1,
            None => 0,
        });
    }
    Ok(array(out))
}

pub(super) fn has_token(call: &Call<'_>, any_case: bool) -> Result<ArrayRef> {
    let (texts, needles) = (Texts::of(call, 0)?, Texts::of(call, 1)?);
    let (letters, mut text, mut sought) = (Letters { utf8: false, any_case }, Vec::new(), Vec::new());
    let needle = if call.rows > 0 || needles.is_const() { needles.get(0) } else { &[] };
    let finder = memchr::memmem::Finder::new(letters.folded(needle, &mut sought));
    Ok(flags((0..call.rows).map(|row| stands_in(&finder, letters.folded(texts.get(row), &mut text))).collect()))
}

/// Whether a run of letters and digits is one of the text's [`tokens`].
pub(super) fn stands_in(token: &memchr::memmem::Finder<'_>, s: &[u8]) -> bool {
    !token.needle().is_empty()
        && token.find_iter(s).any(|at| {
            let (before, after) = (s[..at].last(), s.get(at + token.needle().len()));
            !before.is_some_and(|b| is_token(*b)) && !after.is_some_and(|b| is_token(*b))
        })
}

fn extract(call: &Call<'_>) -> Result<ArrayRef> {
    let (texts, patterns) = (Texts::of(call, 0)?, Texts::of(call, 1)?);
    let mut compiled = Patterns::new(call.context, patterns.is_const(), compile);
    let walk = if patterns.is_const() { Walk::of(patterns.get(0)) } else { None };
    // Places of groups, for as long as the pattern has as many of them.
    let mut places: Option<Groups> = None;
    append(call.rows, 0, |row, out| {
        let s = texts.get(row);
        if let Some(Ok(found)) = walk.as_ref().filter(|walk| walk.takes(s)).map(|walk| walk.find(s, 0)) {
            out.extend_from_slice(found.and_then(|found| s.get(found.group)).unwrap_or_default());
            return Ok(());
        }
        let regex = compiled.get(patterns.get(row))?;
        if regex.captures_len() == 1 {
            out.extend_from_slice(regex.find_at(s, 0)?.and_then(|found| s.get(found)).unwrap_or_default());
            return Ok(());
        }
        let mut own = match places.take() {
            Some(places) if patterns.is_const() => places,
            _ => regex.groups(),
        };
        regex.captures_at(&mut own, s, 0)?;
        out.extend_from_slice(own.of(1, s));
        places = Some(own);
        Ok(())
    })
}

pub(super) fn constant_pattern(call: &Call<'_>, i: usize) -> Result<Regex> {
    match call.constant(i)? {
        Some(Value::Bytes(b)) => once(call.context, compile, &b),
        _ => Err(Error::new(Code::IllegalColumn, "The regular expression must be a constant")),
    }
}

fn extract_all(call: &Call<'_>) -> Result<ArrayRef> {
    let regex = constant_pattern(call, 1)?;
    let group = usize::from(regex.captures_len() > 1);
    let pattern = Texts::of(call, 1)?;
    let walk = Walk::of(pattern.get(0));
    lists(call, 0, |s, out| {
        if let Some(walk) = walk.as_ref().filter(|walk| s.len() <= LONG && walk.takes(s)) {
            let (mut parts, mut at) = (Vec::new(), 0);
            loop {
                match walk.find(s, at) {
                    Ok(Some(found)) => {
                        at = found.whole.end;
                        parts.push(s.get(found.group).unwrap_or_default());
                    }
                    Ok(None) => return out.extend(parts),
                    Err(Unsure) => break,
                }
            }
        }
        // ClickHouse looks no further than to a match of nothing.
        let (mut places, mut at) = (regex.groups(), 0);
        out.extend(std::iter::from_fn(|| {
            at = unless_stopped(regex.captures_at(&mut places, s, at)).filter(|found| !found.is_empty())?.end;
            Some(places.of(group, s))
        }));
    })
}
