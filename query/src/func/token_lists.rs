//! Several tokens at once in a text: hasAllTokens, hasAnyTokens; and hasToken that gives NULL for what is no token.

use super::num::{flags, illegal};
use super::search::{has_token, is_token, stands_in};
use super::text::{Texts, want_string};
use super::tokenizer::Tokenizer;
use super::{Arg, Call, FUNCTION, Family, Function};
use crate::expr::meter::{self, Comparisons};
use crate::expr::metered;
use arrow::array::ArrayRef;
use memchr::memmem::Finder;
use olly_types::{Code, Error, Result, Type, Value};

const BASE: Function = Function { family: Family::StringSearch, arity: (2, 3), ..FUNCTION };

/// Up to so many words are sought one by one, which takes less than to split a text.
const FEW: usize = 16;

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "hasAllTokens",
        aliases: &["hasAllToken"],
        syntax: "hasAllTokens(s, tokens)",
        description: "Whether all tokens occur, given as a text or an array.",
        examples: &["SELECT hasAllTokens('a b-c', 'c a')"],
        infer: |a| needles_type(a, "hasAllTokens"),
        eval: |c| has(c, true),
        ..BASE
    },
    Function {
        name: "hasAnyTokens",
        aliases: &["hasAnyToken"],
        syntax: "hasAnyTokens(s, tokens)",
        description: "Whether any of the tokens occurs, given as a text or an array.",
        examples: &["SELECT hasAnyTokens('a b-c', ['x', 'c'])"],
        infer: |a| needles_type(a, "hasAnyTokens"),
        eval: |c| has(c, false),
        ..BASE
    },
    Function {
        name: "hasTokenOrNull",
        arity: (2, 2),
        syntax: "hasTokenOrNull(s, token)",
        description: "hasToken, NULL where the needle is no token.",
        examples: &["SELECT hasTokenOrNull('a b', 'a b')"],
        infer: |a| token_type(a, "hasTokenOrNull"),
        eval: |c| or_null(c, false),
        ..BASE
    },
    Function {
        name: "hasTokenCaseInsensitiveOrNull",
        case_insensitive: true,
        arity: (2, 2),
        syntax: "hasTokenCaseInsensitiveOrNull(s, token)",
        description: "hasTokenCaseInsensitive, NULL where the needle is no token.",
        examples: &["SELECT hasTokenCaseInsensitiveOrNull('A b', 'a')"],
        infer: |a| token_type(a, "hasTokenCaseInsensitiveOrNull"),
        eval: |c| or_null(c, true),
        ..BASE
    },
];

fn needles_type(args: &[Arg], name: &str) -> Result<Type> {
    match &args[0].ty {
        Type::Array(item) => want_string(item.base(), name)?,
        ty => want_string(ty, name)?,
    }
    let list = |t: &Type| matches!(t, Type::Array(t) if *t.base() == Type::String || **t == Type::Nothing);
    let fits = args[1].ty == Type::String || list(&args[1].ty);
    if !fits || args[1].constant.is_none() {
        let text = format!(
            "A value of illegal type was provided as 2nd argument 'needles' to function '{name}'. Expected: const String or const Array(String), got: {}",
            args[1].ty
        );
        return Err(Error::new(if fits { Code::IllegalColumn } else { Code::IllegalTypeOfArgument }, text));
    }
    match args.get(2) {
        None => Ok(Type::UInt8),
        Some(tokenizer) => match &tokenizer.constant {
            Some(Value::Bytes(text)) => Tokenizer::parse(text).map(|_| Type::UInt8),
            Some(_) => Err(illegal(&tokenizer.ty, name)),
            None => Err(Error::new(Code::IllegalColumn, format!("The tokenizer of function {name} must be constant"))),
        },
    }
}

fn has(call: &Call<'_>, all: bool) -> Result<ArrayRef> {
    let tokenizer = match if call.args.len() > 2 { call.constant(2)? } else { None } {
        Some(Value::Bytes(text)) => Tokenizer::parse(&text)?,
        _ => Tokenizer::Words,
    };
    let mut needles: Vec<Vec<u8>> = Vec::new();
    match call.constant(1)? {
        Some(Value::Bytes(text)) => {
            tokenizer.any(&text, &mut |token| {
                needles.push(token.to_vec());
                false
            })?;
        }
        Some(Value::Array(list)) => needles.extend(list.iter().filter_map(Value::as_bytes).map(<[u8]>::to_vec)),
        _ => return Err(illegal(&call.types[1], "hasAllTokens")),
    }
    let mut compared = Comparisons::default();
    if let Type::Array(_) = &call.types[0] {
        let lists = call.array(0)?;
        let row = |r| match metered::value_at(&lists, r, &call.types[0])? {
            Value::Array(list) => {
                holds(&tokenizer, &needles, all, &mut compared, list.iter().filter_map(Value::as_bytes))
            }
            _ => Ok(false),
        };
        return Ok(flags((0..call.rows).map(row).collect::<Result<_>>()?));
    }
    let texts = Texts::of(call, 0)?;
    let are_words = matches!(tokenizer, Tokenizer::Words) && needles.iter().flatten().all(|b| is_token(*b));
    if are_words && (1..=FEW).contains(&needles.len()) {
        let words: Vec<Finder<'_>> = needles.iter().map(Finder::new).collect();
        let row = |r| {
            let stands = |word| stands_in(word, texts.get(r));
            if all { words.iter().all(stands) } else { words.iter().any(stands) }
        };
        return Ok(flags((0..call.rows).map(row).collect()));
    }
    let row = |r| holds(&tokenizer, &needles, all, &mut compared, std::iter::once(texts.get(r)));
    Ok(flags((0..call.rows).map(row).collect::<Result<_>>()?))
}

/// Whether the texts of a row have all of the tokens, or any.
fn holds<'t>(
    tokenizer: &Tokenizer,
    needles: &[Vec<u8>],
    all: bool,
    compared: &mut Comparisons,
    texts: impl Iterator<Item = &'t [u8]>,
) -> Result<bool> {
    compared.add(needles.len())?;
    let mut left: Vec<&[u8]> = needles.iter().map(Vec::as_slice).collect();
    let mut seen = |token: &[u8]| {
        let before = left.len();
        left.retain(|needle| *needle != token);
        meter::refused(compared.add(before)) || left.is_empty() || !all && left.len() < before
    };
    for text in texts {
        if tokenizer.any(text, &mut seen)? {
            return Ok(!needles.is_empty());
        }
    }
    Ok(false)
}

fn token_type(args: &[Arg], name: &str) -> Result<Type> {
    args.iter().try_for_each(|a| want_string(&a.ty, name))?;
    match args[1].constant {
        Some(_) => Ok(Type::nullable(Type::UInt8)),
        None => Err(Error::new(Code::IllegalColumn, format!("Argument 'token' of function {name} must be constant"))),
    }
}

fn or_null(call: &Call<'_>, any_case: bool) -> Result<ArrayRef> {
    match call.constant(1)? {
        Some(Value::Bytes(needle)) if needle.is_empty() => Ok(flags(vec![false; call.rows])),
        Some(Value::Bytes(needle)) if needle.iter().all(|b| is_token(*b)) => has_token(call, any_case),
        // Beside a text that may be NULL the result is seen without it.
        _ => metered::array_of(&vec![Value::Null; call.rows], &Type::nullable(Type::UInt8)),
    }
}
