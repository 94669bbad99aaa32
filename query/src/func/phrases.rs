//! Words of a text together: phrases searched, terms marked, the words that a LIKE pattern asks for.

use super::num::{flags, illegal};
use super::search::{is_token, stands_in};
use super::text::{Texts, ask, build, want_string};
use super::text_lists::lists;
use super::tokenizer::Tokenizer;
use super::{Arg, Call, FUNCTION, Family, Function};
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};
use std::ops::Range;

const BASE: Function = Function { family: Family::StringSearch, ..FUNCTION };

/// Matches in one text that `highlight` marks at most, unless `highlight_max_matches_per_row` says otherwise.
const MARKS: u64 = 10_000;

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "hasPhrase",
        aliases: &["matchPhrase"],
        arity: (2, 3),
        syntax: "hasPhrase(s, phrase)",
        description: "Whether the tokens of a constant phrase stand in the text one after another.",
        examples: &["SELECT hasPhrase('the quick brown fox', 'quick brown')"],
        infer: |a| {
            want_string(&a[0].ty, "hasPhrase")?;
            if a[1].ty != Type::String {
                return Err(illegal(&a[1].ty, "hasPhrase"));
            }
            if a[1].constant.is_none() {
                return Err(Error::new(
                    Code::IllegalColumn,
                    "The phrase of function hasPhrase must be a constant string",
                ));
            }
            let Some(tokenizer) = a.get(2) else { return Ok(Type::UInt8) };
            let Some(Value::Bytes(text)) = &tokenizer.constant else { return Err(illegal(&tokenizer.ty, "hasPhrase")) };
            match Tokenizer::parse(text)? {
                Tokenizer::Whole | Tokenizer::Sparse(_) => {
                    Err(Error::new(Code::BadArguments, "Function 'hasPhrase' does not support this tokenizer"))
                }
                _ => Ok(Type::UInt8),
            }
        },
        eval: has_phrase,
        ..BASE
    },
    Function {
        name: "highlight",
        arity: (2, 4),
        syntax: "highlight(s, terms[, before, after])",
        description: "The text with marks around the terms, ASCII letters in any case; `<em>` and `</em>` if none are given.",
        examples: &["SELECT highlight('The quick brown fox', ['quick', 'fox'])"],
        infer: highlight_type,
        eval: highlight,
        ..BASE
    },
    Function {
        name: "tokensForLikePattern",
        family: Family::String,
        arity: (1, 2),
        syntax: "tokensForLikePattern(pattern)",
        description: "The tokens that every text has which matches a LIKE pattern.",
        examples: &["SELECT tokensForLikePattern('%test1,test2,test3%')"],
        infer: |a| {
            want_string(&a[0].ty, "tokensForLikePattern")?;
            usual_tokens(a.get(1), "tokensForLikePattern").map(|()| Type::array(Type::String))
        },
        eval: |c| lists(c, 0, |s, out| pattern_tokens(s).iter().for_each(|t| out.push(t))),
        ..BASE
    },
];

fn usual_tokens(tokenizer: Option<&Arg>, name: &str) -> Result<()> {
    match tokenizer.map(|a| a.constant.as_ref().and_then(Value::as_bytes)) {
        None | Some(Some(b"splitByNonAlpha")) => Ok(()),
        Some(_) => Err(Error::unsupported(format!("{name} with another tokenizer than splitByNonAlpha"))),
    }
}

fn has_phrase(call: &Call<'_>) -> Result<ArrayRef> {
    let texts = Texts::of(call, 0)?;
    let given = call.constant(1)?;
    let tokenizer = Tokenizer::of(call, 2)?;
    let mut phrase: Vec<Vec<u8>> = Vec::new();
    tokenizer.any(given.as_ref().and_then(Value::as_bytes).unwrap_or_default(), &mut |token| {
        phrase.push(token.to_vec());
        false
    })?;
    // Tokens that were found so far, of each place where the phrase may have begun.
    let mut begun: Vec<usize> = Vec::new();
    // Most texts lack its longest word, and need not be split.
    let longest = phrase.iter().max_by_key(|word| word.len()).filter(|_| matches!(tokenizer, Tokenizer::Words));
    let longest = longest.map(memchr::memmem::Finder::new);
    let stands = |row| {
        if longest.as_ref().is_some_and(|word| !stands_in(word, texts.get(row))) {
            return Ok(false);
        }
        begun.clear();
        tokenizer.any(texts.get(row), &mut |token| {
            begun.push(0);
            begun.retain_mut(|found| {
                let same = phrase.get(*found).is_some_and(|wanted| wanted.as_slice() == token);
                *found += 1;
                same
            });
            begun.first() == Some(&phrase.len())
        })
    };
    Ok(flags((0..call.rows).map(stands).collect::<Result<_>>()?))
}

fn highlight_type(args: &[Arg]) -> Result<Type> {
    if args.len() == 3 {
        let text = "Function highlight requires 2 or 4 arguments, got 3";
        return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
    }
    want_string(&args[0].ty, "highlight")?;
    match &args[1].ty {
        Type::Array(t) if **t == Type::String => {}
        other => return Err(illegal(other, "highlight")),
    }
    args.iter().skip(2).try_for_each(|a| want_string(&a.ty, "highlight"))?;
    match args.iter().skip(1).find(|a| a.constant.is_none()) {
        Some(_) => Err(Error::new(Code::IllegalColumn, "Terms and marks of function highlight must be constant")),
        None => Ok(Type::String),
    }
}

fn highlight(call: &Call<'_>) -> Result<ArrayRef> {
    let texts = Texts::of(call, 0)?;
    let Some(Value::Array(terms)) = call.constant(1)? else { return Err(illegal(&call.types[1], "highlight")) };
    let terms: Vec<Vec<u8>> = terms.iter().filter_map(Value::as_bytes).map(<[u8]>::to_ascii_lowercase).collect();
    let mark = |i: usize, usual: &[u8]| -> Result<Vec<u8>> {
        let given = if i < call.args.len() { call.constant(i)? } else { None };
        Ok(given.as_ref().and_then(Value::as_bytes).unwrap_or(usual).to_vec())
    };
    let (before, after) = (mark(2, b"<em>")?, mark(3, b"</em>")?);
    let fixed = matches!(call.types[0], Type::FixedString(_));
    build(call.rows, |row, out| {
        let mut s = texts.get(row);
        while let Some((0, rest)) = s.split_last().filter(|_| fixed) {
            s = rest;
        }
        let (mut from, mut asked) = (0, 0);
        for place in marked(s, &terms, call.context.modes.most_marks.unwrap_or(MARKS))? {
            out.extend_from_slice(s.get(from..place.start).unwrap_or_default());
            out.extend_from_slice(&before);
            out.extend_from_slice(s.get(place.clone()).unwrap_or_default());
            out.extend_from_slice(&after);
            from = place.end;
            ask(out, &mut asked)?;
        }
        out.extend_from_slice(s.get(from..).unwrap_or_default());
        Ok(())
    })
}

/// Where terms stand, in order; those that touch are one place.
fn marked(s: &[u8], terms: &[Vec<u8>], most: u64) -> Result<Vec<Range<usize>>> {
    let lower = s.to_ascii_lowercase();
    let mut places: Vec<Range<usize>> = Vec::new();
    for term in terms.iter().filter(|t| !t.is_empty()) {
        let finder = memchr::memmem::Finder::new(term);
        let mut from = 0;
        while let Some(at) = lower.get(from..).and_then(|rest| finder.find(rest)) {
            super::text::tick_in(s, places.len())?;
            places.push(from + at..from + at + term.len());
            from += at + 1;
            if places.len().is_multiple_of(1 << 16) {
                crate::expr::meter::room(places.len() * 2 * size_of::<Range<usize>>())?;
            }
            if places.len() as u64 > most {
                let text = format!("Too many highlight matches per row: {}, max: {most}", places.len());
                return Err(Error::new(Code::LimitExceeded, text));
            }
        }
    }
    places.sort_unstable_by_key(|p| p.start);
    places.dedup_by(|next, last| {
        let touches = next.start <= last.end;
        if touches {
            last.end = last.end.max(next.end);
        }
        touches
    });
    Ok(places)
}

/// Tokens with no `%` or `_` beside them.
fn pattern_tokens(pattern: &[u8]) -> Vec<Vec<u8>> {
    let mut out = Vec::new();
    let mut token = Vec::new();
    // Whether the token that is read began right behind a wildcard.
    let mut open = false;
    let mut bytes = pattern.iter().copied();
    while let Some(byte) = bytes.next() {
        let (byte, literal) = match byte {
            b'\\' => (bytes.next().unwrap_or(b'\\'), true),
            b => (b, !matches!(b, b'%' | b'_')),
        };
        if literal && is_token(byte) {
            token.push(byte);
            token.extend(bytes.by_ref().take(super::character_steps::length(byte) - 1));
            continue;
        }
        let whole = literal && !open && !token.is_empty();
        let ended = std::mem::take(&mut token);
        if whole {
            out.push(ended);
        }
        open = !literal;
    }
    if !open && !token.is_empty() {
        out.push(token);
    }
    out
}
