//! What one value of data that nobody described may be, by its text.

use super::FormatOptions;
use super::checks::{MAX_FIELDS, check_fields};
use super::csv_read::field;
use super::guess::{Guess, InferOptions, What};
use super::json_read::{elements, key};
use super::rule::Rule;
use olly_types::text::{
    BestEffort, Cursor, Zone, civil_from_days, parse_best_effort, parse_date, read_json_text_as, read_quoted_string,
    skip_json, spells_a_day,
};
use olly_types::{Code, Error, Result};

/// Deepest nesting of values.
const DEPTH: usize = 100;

fn number(text: &str, exponents: bool) -> Option<What> {
    let digits = text.strip_prefix(['-', '+']).unwrap_or(text);
    if ["nan", "inf", "infinity"].iter().any(|w| digits.eq_ignore_ascii_case(w)) {
        return Some(What::Float);
    }
    let exponent = digits.starts_with(|c: char| c.is_ascii_digit()) && digits.contains(['e', 'E']);
    if exponents && exponent && text.parse::<f64>().is_ok() {
        return Some(What::Float);
    }
    if !digits.bytes().all(|b| b.is_ascii_digit() || b == b'.') || !digits.bytes().any(|b| b != b'.') {
        return None;
    }
    if digits.contains('.') {
        return text.parse::<f64>().ok().map(|_| What::Float);
    }
    match text.parse::<i64>() {
        Ok(n) => Some(What::Int(n < 0)),
        Err(_) => text.parse::<u64>().ok().map(|_| What::UInt),
    }
}

/// A text: a time, or only a text.
fn word(text: &[u8], o: &FormatOptions) -> What {
    let parts: Vec<&[u8]> = text.splitn(4, |b| matches!(b, b'-' | b'/' | b':')).collect();
    let all_digits = |part: &&[u8]| !part.is_empty() && part.iter().all(u8::is_ascii_digit);
    if let [year, month, day] = parts.as_slice()
        && parts.iter().all(all_digits)
        && (year.len(), month.len() <= 2, day.len() <= 2) == (4, true, true)
    {
        // Those of no Date are times, in so far as nanoseconds of 64 bits reach.
        let read = parse_date(text).ok().filter(|days| (-106_751..=106_751).contains(days));
        let number = |at: usize| std::str::from_utf8(parts.get(at)?).ok()?.parse::<u8>().ok();
        let known = read.is_some_and(|days| {
            let (_, month, day) = civil_from_days(days);
            (number(1), number(2)) == (Some(month), Some(day))
        });
        // A Date takes the 30th of February for a day of March.
        let is_near = matches!((number(1), number(2)), (Some(1..=12), Some(1..=31)));
        let short = read.is_some_and(|days| (0..=65_535).contains(&days));
        return match known {
            _ if o.infer.dates && short && is_near => What::Date,
            true if o.infer.times => {
                if o.infer.only_datetime64 || !short {
                    What::DateTime64
                } else {
                    What::DateTime
                }
            }
            _ => What::String,
        };
    }
    let options = BestEffort { zone: Zone::Utc, us: false, now_seconds: o.text.now_seconds, fractional: true };
    if !o.infer.times || text.len() > 64 || !spells_a_day(text, options) {
        return What::String;
    }
    match parse_best_effort(text, 0, options) {
        Ok(seconds)
            if (0..=i128::from(u32::MAX)).contains(&seconds) && !text.contains(&b'.') && !o.infer.only_datetime64 =>
        {
            What::DateTime
        }
        Ok(seconds) if i64::try_from(seconds * 1_000_000_000).is_ok() => What::DateTime64,
        _ => What::String,
    }
}

/// How fields are taken for values.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Fields {
    Csv,
    Tsv,
}

/// A field of CSV without quotes: a number or a text, no more.
fn bare(text: &[u8], o: &FormatOptions) -> What {
    // A time is read in single quotes whatever the settings say.
    if let [b'\'', inner @ .., b'\''] = text {
        return word(inner, o);
    }
    let Ok(text) = std::str::from_utf8(text) else { return What::String };
    let digits = text.strip_prefix(['-', '+']).unwrap_or(text);
    match text {
        "true" | "false" => What::Bool,
        _ if !digits.is_empty() && digits.bytes().all(|b| b.is_ascii_digit()) => {
            number(text, false).unwrap_or(What::Float)
        }
        text => number(text, o.infer.exponents).unwrap_or_else(|| word(text.as_bytes(), o)),
    }
}

/// A field of TabSeparated or CSV.
pub(super) fn text(text: &[u8], quoted: bool, by: Fields, o: &FormatOptions) -> Guess {
    let csv = by == Fields::Csv;
    let trimmed = text.trim_ascii();
    // Blanks are part of a field of TabSeparated, and no number is read beside them. Those before one ClickHouse overlooks until it
    // reads the field.
    let own = if o.infer.is_lenient { text } else { text.trim_ascii_start() };
    let padded = !csv && trimmed.len() < own.len();
    if text.is_empty() && !quoted {
        return What::Nothing.into();
    }
    if !quoted && text == if csv { &o.csv_null } else { &o.tsv_null } {
        return Guess::null();
    }
    if !(if csv { o.infer.csv_best_effort } else { o.infer.tsv_best_effort }) {
        return What::String.into();
    }
    if csv && !quoted {
        return bare(text, o).into();
    }
    if !o.infer.is_lenient && own.eq_ignore_ascii_case(b"null") {
        return Guess::null();
    }
    if (!quoted || o.infer.csv_numbers)
        && let Some(found) = std::str::from_utf8(trimmed).ok().and_then(|t| simple(t, o))
    {
        // Zeros before a whole number would be lost: it is a code.
        let is_code = matches!(found, What::Int(_) | What::UInt) && matches!(text, [b'0', _, ..]);
        return if padded || is_code && !csv { What::String } else { found }.into();
    }
    let tuple = !quoted || !o.infer.csv_tuples_as_texts;
    if matches!(trimmed.first(), Some(b'[' | b'{')) || tuple && trimmed.first() == Some(&b'(') {
        let mut c = Cursor::whole(trimmed);
        let found = literal(&mut c, o, 0).filter(|_| c.peek().is_none());
        return found.unwrap_or_else(|| What::String.into());
    }
    word(text, o).into()
}

fn simple(text: &str, o: &FormatOptions) -> Option<What> {
    let truth = ["true", "false"].iter().any(|w| text.eq_ignore_ascii_case(w));
    if truth { Some(What::Bool) } else { number(text, o.infer.exponents) }
}

/// A value in ClickHouse's notation; None: it is none.
pub(super) fn literal(c: &mut Cursor<'_>, o: &FormatOptions, depth: usize) -> Option<Guess> {
    if depth > DEPTH || o.infer.cancel.check().is_err() {
        return None;
    }
    c.skip_space();
    let close = match c.peek()? {
        b'\'' => {
            let mut text = Vec::new();
            read_quoted_string(c, &mut text).ok()?;
            return Some(word(&text, o).into());
        }
        b'[' => b']',
        b'(' => b')',
        b'{' => b'}',
        _ => {
            let rest = c.rest();
            let n = rest.iter().position(|b| matches!(b, b',' | b']' | b')' | b'}' | b':')).unwrap_or(rest.len());
            c.advance(n);
            let text = std::str::from_utf8(rest.get(..n)?).ok()?.trim();
            let null = text.eq_ignore_ascii_case("null");
            return if null { Some(Guess::null()) } else { simple(text, o).map(Guess::from) };
        }
    };
    c.advance(1);
    let (mut parts, mut keys, mut inner) = (Vec::new(), Guess::from(What::Nothing), Guess::from(What::Nothing));
    let mut fields = 0;
    loop {
        c.skip_space();
        if c.eat(close) {
            break;
        }
        if close == b'}' {
            keys = keys.beside(literal(c, o, depth + 1).filter(|key| !key.null)?, &o.infer)?;
            c.skip_space();
            c.eat(b':').then_some(())?;
        }
        let found = literal(c, o, depth + 1)?;
        if close == b')' {
            fields += found.fields();
            parts.push((None, found));
        } else {
            inner = inner.beside(found, &o.infer)?;
            fields = keys.fields() + inner.fields();
        }
        check_fields(fields).ok()?;
        c.skip_space();
        if !c.eat(b',') && c.peek() != Some(close) {
            return None;
        }
    }
    Some(Guess::from(match close {
        b']' => What::Array(inner.into()),
        b'}' => What::Map(keys.into(), inner.into()),
        _ => What::Tuple(parts),
    }))
}

/// A JSON value.
pub(super) fn json(c: &mut Cursor<'_>, o: &FormatOptions, depth: usize) -> Result<Guess> {
    if depth > DEPTH {
        return Err(Error::new(Code::IncorrectData, "JSON is nested too deeply"));
    }
    o.infer.cancel.check()?;
    c.skip_space();
    let what = match c.peek() {
        Some(b'"') => {
            let mut text = Vec::new();
            read_json_text_as(c, o.text.json_input, &mut text)?;
            let found = std::str::from_utf8(&text).ok().filter(|_| o.infer.json_numbers);
            found.and_then(|t| number(t, true)).unwrap_or_else(|| word(&text, o))
        }
        Some(b'{') => {
            let (mut parts, mut fields) = (Vec::new(), 0);
            elements(c, b'{', b'}', |c| {
                let name = key(c)?;
                let guess = json(c, o, depth + 1)?;
                fields += guess.fields();
                parts.push((Some(name), guess));
                check_fields(fields)
            })?;
            if o.infer.named_tuples {
                What::Tuple(parts)
            } else if o.infer.objects_as_strings && !parts.is_empty() {
                What::String
            } else {
                let all = |inner: Option<Guess>, (_, g): (_, Guess)| inner?.beside(g, &o.infer);
                let inner = parts.into_iter().fold(Some(What::Nothing.into()), all);
                inner.map_or(What::String, |inner: Guess| What::Map(Guess::from(What::String).into(), inner.into()))
            }
        }
        Some(b'[') => {
            let mut found: Vec<Guess> = Vec::new();
            let mut fields = 0;
            elements(c, b'[', b']', |c| {
                // So many are no tuple: one guess stands for them.
                if fields >= MAX_FIELDS {
                    match array(std::mem::take(&mut found), o)? {
                        What::Array(inner) => found.push(*inner),
                        _ => check_fields(MAX_FIELDS)?,
                    }
                    fields = found.iter().map(Guess::fields).sum();
                    check_fields(fields)?;
                }
                let guess = json(c, o, depth + 1)?;
                fields += guess.fields();
                found.push(guess);
                Ok(())
            })?;
            array(found, o)?
        }
        _ => {
            let start = c.position();
            skip_json(c)?;
            let text = String::from_utf8_lossy(c.since(start)).into_owned();
            match text.as_str() {
                "null" => return Ok(Guess::null()),
                "true" | "false" => What::Bool,
                t => number(t, true).unwrap_or(What::String),
            }
        }
    };
    Ok(what.into())
}

/// As [`Guess::beside`]; nor do arrays of numbers stand beside arrays of texts.
fn alike(a: Guess, b: Guess, o: &InferOptions) -> Option<Guess> {
    let (mut x, mut y) = (&a.what, &b.what);
    while let (What::Array(p), What::Array(q)) = (x, y) {
        (x, y) = (&p.what, &q.what);
    }
    if x.is_text() && y.is_number() || x.is_number() && y.is_text() { None } else { a.beside(b, o) }
}

/// An array of JSON values: of what holds them all, or the tuple that they are.
fn array(found: Vec<Guess>, o: &FormatOptions) -> Result<What> {
    let fold = |with: fn(Guess, Guess, &InferOptions) -> Option<Guess>| {
        found.iter().cloned().try_fold(Guess::from(What::Nothing), |inner, g| with(inner, g, &o.infer))
    };
    if let Some(inner) = fold(alike) {
        return Ok(What::Array(inner.into()));
    }
    if o.infer.dynamic_arrays {
        return Err(Error::unsupported("type Array(Dynamic), of an array with values of different types,"));
    }
    Ok(match fold(Guess::with) {
        Some(inner) => What::Array(inner.into()),
        None => What::Tuple(found.into_iter().map(|g| (None, g)).collect()),
    })
}

/// A field as an escaping rule has written it.
pub(super) fn ruled(rule: Rule, bytes: &[u8], o: &FormatOptions) -> Guess {
    match rule {
        Rule::Json => json(&mut Cursor::whole(bytes), o, 0).unwrap_or_else(|_| word(bytes, o).into()),
        Rule::Quoted => literal(&mut Cursor::whole(bytes), o, 0).unwrap_or_else(|| word(bytes, o).into()),
        Rule::Csv => match field(&mut Cursor::whole(bytes), o) {
            Ok(f) if f.quoted => text(&f.text, true, Fields::Csv, o),
            _ => text(bytes, false, Fields::Csv, o),
        },
        _ => text(bytes, false, Fields::Tsv, o),
    }
}
