//! Texts taken apart into tokens, as ClickHouse's text indexes do it: `tokens`, and what hasAnyTokens and hasAllTokens look at.

use super::character_steps::Windows;
use super::num::illegal;
use super::regexp::Regex;
use super::search::{regex_of, tokens};
use super::sparse_grams::Sizes;
use super::text::want_string;
use super::text_lists::lists;
use super::{Arg, Call, FUNCTION, Family, Function};
use crate::expr::meter;
use olly_types::{Code, Error, Result, Type, Value};

pub const FUNCTIONS: &[Function] = &[Function {
    name: "tokens",
    family: Family::String,
    arity: (1, 5),
    syntax: "tokens(s[, tokenizer[, parameter, …]])",
    description: "The tokens of a text: runs of ASCII letters and digits and of bytes above 127 (splitByNonAlpha), parts between separators (splitByString, splitByRegexp), ASCII words and other characters one by one (asciiCJK), all runs of so many characters (ngrams, sparseGrams), or the whole (array).",
    examples: &["SELECT tokens('a b-c')"],
    infer: |a| {
        want_string(&a[0].ty, "tokens")?;
        Tokenizer::of_arguments(a)?;
        Ok(Type::array(Type::String))
    },
    eval: |c| {
        let tokenizer = Tokenizer::of(c, 1)?;
        lists(c, 0, |s, out| {
            let push = &mut |token: &[u8]| {
                out.push(token);
                false
            };
            meter::refused(tokenizer.any(s, push).map(drop));
        })
    },
    ..FUNCTION
}];

pub(super) enum Tokenizer {
    /// Runs of ASCII letters and digits and of bytes above 127.
    Words,
    /// What stands between any of the texts.
    Between(Vec<Vec<u8>>),
    /// What stands between the matches of a pattern, up to the first empty one.
    BetweenMatches(Regex),
    /// The matches of a pattern, or their first groups.
    Matches(Regex),
    /// Words of ASCII, and each other character alone.
    Characters,
    /// Every so many characters in a row.
    Runs(usize),
    Sparse(Sizes),
    Whole,
}

/// Whether two texts name one tokenizer: `ngrams` and `ngrams(3)`.
pub(crate) fn is_same_tokenizer(a: &[u8], b: &[u8]) -> bool {
    use Tokenizer::{Between, BetweenMatches, Characters, Matches, Runs, Sparse, Whole, Words};
    match (Tokenizer::parse(a), Tokenizer::parse(b)) {
        (Ok(Words), Ok(Words)) | (Ok(Characters), Ok(Characters)) | (Ok(Whole), Ok(Whole)) => true,
        (Ok(Between(x)), Ok(Between(y))) => x == y,
        (Ok(BetweenMatches(x)), Ok(BetweenMatches(y))) | (Ok(Matches(x)), Ok(Matches(y))) => x.as_str() == y.as_str(),
        (Ok(Runs(x)), Ok(Runs(y))) => x == y,
        (Ok(Sparse(x)), Ok(Sparse(y))) => x == y,
        _ => a == b,
    }
}

impl Tokenizer {
    /// The tokenizer that the arguments from `i` on name; the usual one where there are none.
    pub fn of(call: &Call<'_>, i: usize) -> Result<Tokenizer> {
        let given = (i..call.args.len()).map(|i| call.constant(i).map(|v| v.unwrap_or(Value::Null)));
        match given.collect::<Result<Vec<_>>>()?.split_first() {
            Some((Value::Bytes(text), [])) => Tokenizer::parse(text),
            Some((Value::Bytes(name), parameters)) => Tokenizer::named(name, parameters),
            _ => Ok(Tokenizer::Words),
        }
    }

    /// Of `tokens` while it is typed: everything behind the text must be constant, and of the types that the tokenizer takes.
    fn of_arguments(args: &[Arg]) -> Result<Tokenizer> {
        let Some(name) = args.get(1) else { return Ok(Tokenizer::Words) };
        if name.ty != Type::String {
            return Err(illegal(&name.ty, "tokens"));
        }
        let mut values = Vec::new();
        for arg in args.iter().skip(1) {
            let Some(value) = &arg.constant else {
                return Err(Error::new(Code::IllegalColumn, "The tokenizer of function tokens must be constant"));
            };
            values.push(value.clone());
        }
        let kind = values[0].as_bytes().unwrap_or_default().to_vec();
        if args.len() == 2 {
            return Tokenizer::parse(&kind);
        }
        let fits = |at: usize, arg: &Arg| match &*kind {
            b"splitByRegexp" if at == 2 => arg.ty == Type::String,
            b"splitByString" => matches!(arg.ty, Type::Array(_)),
            b"ngrams" | b"sparseGrams" | b"splitByRegexp" => arg.ty.is_unsigned_integer(),
            _ => true,
        };
        if let Some((_, other)) = args.iter().enumerate().skip(2).find(|(at, a)| !fits(*at, a)) {
            return Err(illegal(&other.ty, "tokens"));
        }
        Tokenizer::named(&kind, values.get(1..).unwrap_or_default())
    }

    /// A name with its parameters in parentheses, or alone: `ngrams(3)`.
    pub fn parse(text: &[u8]) -> Result<Tokenizer> {
        let text = text.trim_ascii();
        let Some((name, list)) = memchr::memchr(b'(', text)
            .and_then(|at| Some((text.get(..at)?, text.get(at + 1..)?.trim_ascii().strip_suffix(b")")?.trim_ascii())))
        else {
            return Tokenizer::named(text, &[]);
        };
        let options = olly_types::text::TextOptions::default();
        let value = |text: &[u8], ty: &Type| olly_types::text::parse_value(text.trim_ascii(), ty, &options);
        let parameters = match name {
            _ if list.is_empty() || name == b"icu" => Vec::new(),
            b"splitByString" => vec![value(list, &Type::array(Type::String))?],
            b"splitByRegexp" => {
                let (pattern, rest) = list.split_at(memchr::memrchr(b'\'', list).map_or(list.len(), |at| at + 1));
                let mut given =
                    match value(&[b"[".as_slice(), pattern, b"]".as_slice()].concat(), &Type::array(Type::String))? {
                        Value::Array(texts) => texts.to_vec(),
                        _ => Vec::new(),
                    };
                for flag in rest.split(|b| *b == b',').skip(1) {
                    given.push(value(flag, &Type::Bool)?);
                }
                given
            }
            _ => list.split(|b| *b == b',').map(|n| value(n, &Type::UInt64)).collect::<Result<_>>()?,
        };
        Tokenizer::named(name.trim_ascii(), &parameters)
    }

    fn named(name: &[u8], parameters: &[Value]) -> Result<Tokenizer> {
        let number = |i: usize| parameters.get(i).and_then(Value::as_i128).and_then(|n| usize::try_from(n).ok());
        // As the indexes are called that take texts apart so.
        let name: &[u8] = match name {
            b"tokenbf_v1" => b"splitByNonAlpha",
            b"ngrambf_v1" => b"ngrams",
            b"sparse_grams" => b"sparseGrams",
            b"unicode_word" => b"unicodeWord",
            other => other,
        };
        let most = match name {
            b"splitByString" | b"ngrams" => 1,
            b"splitByRegexp" => 2,
            b"sparseGrams" => 3,
            _ => 0,
        };
        let name = String::from_utf8_lossy(name);
        let bad = |text: String| Err(Error::new(Code::BadArguments, text));
        let known = most > 0 || matches!(&*name, "splitByNonAlpha" | "array" | "keyword" | "asciiCJK" | "unicodeWord");
        if known && (parameters.len() > most || name == "sparseGrams" && parameters.len() == 1) {
            let text = format!("An incorrect number of arguments was specified for tokenizer '{name}'");
            return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
        }
        Ok(match &*name {
            "splitByNonAlpha" => Tokenizer::Words,
            "array" | "keyword" => Tokenizer::Whole,
            "splitByString" => {
                let separators: Vec<Vec<u8>> = match parameters.first() {
                    Some(Value::Array(list)) => {
                        if list.iter().any(|s| s.as_bytes().is_none()) {
                            return bad("Tokenizer argument 'separator' expected to be of type String".into());
                        }
                        list.iter().filter_map(Value::as_bytes).map(<[u8]>::to_vec).collect()
                    }
                    _ => vec![b" ".to_vec()],
                };
                if separators.is_empty() || separators.iter().any(Vec::is_empty) {
                    return bad("Incorrect parameter of tokenizer 'splitByString': a separator cannot be empty".into());
                }
                Tokenizer::Between(separators)
            }
            "ngrams" => match number(0) {
                Some(0) => {
                    return bad(
                        "Incorrect parameter of tokenizer 'ngrams': ngram length must be at least 1, but got 0".into(),
                    );
                }
                n => Tokenizer::Runs(n.unwrap_or(3)),
            },
            "sparseGrams" => Tokenizer::Sparse(Sizes::given(parameters)?),
            "asciiCJK" | "unicodeWord" => Tokenizer::Characters,
            "splitByRegexp" => {
                let Some(pattern) = parameters.first().and_then(Value::as_bytes).filter(|p| !p.is_empty()) else {
                    return bad("'splitByRegexp' tokenizer requires a regular expression that is not empty".into());
                };
                let regex = regex_of(pattern, false)?;
                match number(1) {
                    None | Some(0) => Tokenizer::BetweenMatches(regex),
                    Some(_) if regex.is_match(b"")? => return Err(empty_match()),
                    Some(_) => Tokenizer::Matches(regex),
                }
            }
            "icu" => return Err(Error::unsupported("the tokenizer icu")),
            _ => return bad(format!("Unknown tokenizer: '{name}'")),
        })
    }

    /// Whether `f` holds of any token; those behind it are not looked at.
    pub fn any(&self, s: &[u8], f: &mut dyn FnMut(&[u8]) -> bool) -> Result<bool> {
        let mut searches = 0usize;
        // A search may read all the rest of a text.
        let mut searched = || {
            searches += 1;
            if searches.is_multiple_of(16) { meter::tick() } else { Ok(()) }
        };
        Ok(match self {
            Tokenizer::Words => tokens(s).any(f),
            Tokenizer::Whole => !s.is_empty() && f(s),
            Tokenizer::Characters => words_and_characters(s).any(f),
            Tokenizer::BetweenMatches(regex) => {
                let mut at = 0;
                while at < s.len() {
                    searched()?;
                    let separator = regex.find_at(s, at)?.filter(|m| !m.is_empty());
                    let (end, next) = separator.map_or((s.len(), s.len()), |m| (m.start, m.end));
                    if end > at && f(s.get(at..end).unwrap_or_default()) {
                        return Ok(true);
                    }
                    at = next;
                }
                false
            }
            Tokenizer::Matches(regex) => {
                let (mut groups, mut at) = (regex.groups(), 0);
                while let Some(whole) = regex.captures_at(&mut groups, s, at)? {
                    searched()?;
                    if whole.is_empty() {
                        return Err(empty_match());
                    }
                    let token = groups.of(usize::from(regex.captures_len() > 1), s);
                    if !token.is_empty() && f(token) {
                        return Ok(true);
                    }
                    at = whole.end;
                }
                false
            }
            Tokenizer::Runs(n) => {
                for (step, run) in Windows::of(s, *n, true).enumerate() {
                    if step % 1024 == 1023 {
                        meter::tick()?;
                    }
                    if f(s.get(run).unwrap_or_default()) {
                        return Ok(true);
                    }
                }
                false
            }
            Tokenizer::Sparse(sizes) => {
                let mut found = false;
                sizes.each(s, true, |gram| found = found || f(gram))?;
                found
            }
            Tokenizer::Between(separators) => {
                let (mut start, mut at) = (0, 0);
                while at < s.len() {
                    let rest = s.get(at..).unwrap_or_default();
                    let Some(separator) = separators.iter().find(|p| rest.starts_with(p)) else {
                        at += 1;
                        continue;
                    };
                    if at > start && f(s.get(start..at).unwrap_or_default()) {
                        return Ok(true);
                    }
                    at += separator.len();
                    start = at;
                }
                start < s.len() && f(s.get(start..).unwrap_or_default())
            }
        })
    }
}

fn empty_match() -> Error {
    let text =
        "'splitByRegexp' tokenizer: a pattern that matches an empty string cannot be used with match_tokens = true";
    Error::new(Code::BadArguments, text)
}

/// Runs of ASCII letters, digits and underscores, through `.` and `'` between two letters or two digits and `:` between two letters;
/// and each character above ASCII, as long as its first byte says. Underscores alone are no token.
fn words_and_characters(s: &[u8]) -> impl Iterator<Item = &[u8]> {
    let in_word = |b: u8| b.is_ascii_alphanumeric() || b == b'_';
    let joins = move |at: usize| match s.get(at - 1..at + 2) {
        Some([a, b'.' | b'\'', z]) if a.is_ascii_digit() => z.is_ascii_digit(),
        Some([a, b'.' | b'\'' | b':', z]) => a.is_ascii_alphabetic() && z.is_ascii_alphabetic(),
        _ => false,
    };
    let mut at = 0;
    std::iter::from_fn(move || {
        loop {
            let (start, first) = (at, *s.get(at)?);
            at += match first.leading_ones() {
                length @ 2..=4 => length as usize,
                _ => 1,
            };
            while in_word(first) && s.get(at).is_some_and(|b| in_word(*b) || joins(at)) {
                at += 1;
            }
            let token = s.get(start..at)?;
            if token.iter().any(|b| b.is_ascii_alphanumeric() || !b.is_ascii()) {
                return Some(token);
            }
        }
    })
}
