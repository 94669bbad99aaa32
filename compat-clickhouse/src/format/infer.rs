//! Columns of data that nobody described: names from the data or `c1`, `c2`, …, types from the values (ClickHouse's schema
//! inference, checked with chDB 26.9). Every scalar is Nullable, unless settings say otherwise.

use super::csv_read::{delimiter, field, line_end};
use super::custom::CustomParser;
use super::guess::{Guess, Seen, What};
use super::json_read::{elements, key, meta};
use super::regexp::RegexpParser;
use super::rule::Rule;
use super::text_read::line;
use super::{Columns, Format, FormatOptions, Head, Kind};
use olly_types::text::{
    BestEffort, Cursor, Zone, civil_from_days, parse_best_effort, parse_date, read_json_text, read_quoted_string,
    skip_json, unescape,
};
use olly_types::{Code, Error, Result, Type};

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
    let leading = digits.len() > 1 && digits.starts_with('0') && !digits.starts_with("0.");
    if leading || !digits.bytes().all(|b| b.is_ascii_digit() || b == b'.') || !digits.bytes().any(|b| b != b'.') {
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
    let parts: Vec<&[u8]> = text.split(|b| matches!(b, b'-' | b'/')).collect();
    let all_digits = |part: &&[u8]| !part.is_empty() && part.iter().all(u8::is_ascii_digit);
    if let [year, month, day] = parts.as_slice()
        && parts.iter().all(all_digits)
        && (year.len(), month.len() <= 2, day.len() <= 2) == (4, true, true)
    {
        let dashed: Vec<u8> = text.iter().map(|b| if *b == b'/' { b'-' } else { *b }).collect();
        // The parser takes days that no calendar has for the next ones that it has.
        // Those of no Date are times, in so far as nanoseconds of 64 bits reach.
        let read = parse_date(&dashed).ok().filter(|days| (-106_751..=106_751).contains(days));
        let number = |at: usize| std::str::from_utf8(parts.get(at)?).ok()?.parse::<u8>().ok();
        let known = read.is_some_and(|days| {
            let (_, month, day) = civil_from_days(days);
            (number(1), number(2)) == (Some(month), Some(day))
        });
        let short = read.is_some_and(|days| (0..=65_535).contains(&days));
        return match known {
            true if o.infer.dates && short => What::Date,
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
    // A clock's time alone is none, nor is a number.
    let plain = text.iter().all(|b| b.is_ascii_digit() || matches!(b, b':' | b'.' | b'-' | b'+'));
    let dated = text.iter().filter(|b| b.is_ascii_digit()).count() > 4 && (!plain || text.contains(&b'-'));
    if !o.infer.times || !dated || text.len() > 64 {
        return What::String;
    }
    let options = BestEffort { zone: Zone::Utc, us: false, now_seconds: o.text.now_seconds, fractional: true };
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
enum Fields {
    Csv,
    Tsv,
}

/// A field of CSV without quotes: a number or a text, no more.
fn bare(text: &[u8], o: &FormatOptions) -> What {
    let Some(text) = std::str::from_utf8(text).ok().filter(|t| t.trim().len() == t.len()) else { return What::String };
    let digits = text.strip_prefix(['-', '+']).unwrap_or(text);
    match text {
        "true" | "false" => What::Bool,
        _ if !digits.is_empty() && digits.bytes().all(|b| b.is_ascii_digit()) => {
            let kept = digits.trim_start_matches('0');
            number(if kept.is_empty() { "0" } else { text }, false).unwrap_or_else(|| match kept.parse::<i64>() {
                Ok(_) => What::Int(text.starts_with('-')),
                Err(_) => What::Float,
            })
        }
        text => number(text, o.infer.exponents).unwrap_or_else(|| word(text.as_bytes(), o)),
    }
}

/// A field of TabSeparated or CSV.
fn text(text: &[u8], quoted: bool, by: Fields, o: &FormatOptions) -> Guess {
    let csv = by == Fields::Csv;
    let trimmed = text.trim_ascii();
    if trimmed.is_empty() && !quoted || text == b"\\N" {
        return What::Nothing.into();
    }
    if !(if csv { o.infer.csv_best_effort } else { o.infer.tsv_best_effort }) {
        return What::String.into();
    }
    if csv && !quoted {
        return bare(text, o).into();
    }
    if (!quoted || o.infer.csv_numbers)
        && let Some(found) = std::str::from_utf8(trimmed).ok().and_then(|t| simple(t, o))
    {
        return found.into();
    }
    let tuple = !quoted || !o.infer.csv_tuples_as_texts;
    if matches!(trimmed.first(), Some(b'[' | b'{')) || tuple && trimmed.first() == Some(&b'(') {
        let mut c = Cursor::whole(trimmed);
        let found = literal(&mut c, o, 0).filter(|g| c.peek().is_none() && g.is_complete());
        return found.unwrap_or_else(|| What::String.into());
    }
    word(text, o).into()
}

fn simple(text: &str, o: &FormatOptions) -> Option<What> {
    let truth = ["true", "false"].iter().any(|w| text.eq_ignore_ascii_case(w));
    if truth { Some(What::Bool) } else { number(text, o.infer.exponents) }
}

/// A value in ClickHouse's notation; None: it is none.
fn literal(c: &mut Cursor<'_>, o: &FormatOptions, depth: usize) -> Option<Guess> {
    if depth > DEPTH {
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
    let (mut parts, mut inner) = (Vec::new(), Guess::from(What::Nothing));
    loop {
        c.skip_space();
        if c.eat(close) {
            break;
        }
        if close == b'}' {
            literal(c, o, depth + 1).filter(|key| key.what == What::String)?;
            c.skip_space();
            c.eat(b':').then_some(())?;
        }
        let found = literal(c, o, depth + 1)?;
        if close == b')' {
            parts.push((None, found))
        } else {
            inner = inner.beside(found, &o.infer)?
        }
        c.skip_space();
        if !c.eat(b',') && c.peek() != Some(close) {
            return None;
        }
    }
    Some(Guess::from(match close {
        b']' => What::Array(inner.into()),
        b'}' => What::Map(inner.into()),
        _ => What::Tuple(parts),
    }))
}

/// A JSON value.
fn json(c: &mut Cursor<'_>, o: &FormatOptions, depth: usize) -> Result<Guess> {
    if depth > DEPTH {
        return Err(Error::new(Code::IncorrectData, "JSON is nested too deeply"));
    }
    c.skip_space();
    let what = match c.peek() {
        Some(b'"') => {
            let mut text = Vec::new();
            read_json_text(c, &mut text)?;
            let found = std::str::from_utf8(&text).ok().filter(|_| o.infer.json_numbers);
            found.and_then(|t| number(t, true)).unwrap_or_else(|| word(&text, o))
        }
        Some(b'{') => {
            let mut parts = Vec::new();
            elements(c, b'{', b'}', |c| {
                let name = key(c)?;
                parts.push((Some(name), json(c, o, depth + 1)?));
                Ok(())
            })?;
            if o.infer.named_tuples {
                What::Tuple(parts)
            } else if o.infer.objects_as_strings && !parts.is_empty() {
                What::String
            } else {
                let all = |inner: Option<Guess>, (_, g): (_, Guess)| inner?.beside(g, &o.infer);
                let inner = parts.into_iter().fold(Some(What::Nothing.into()), all);
                inner.map_or(What::String, |inner: Guess| What::Map(inner.into()))
            }
        }
        Some(b'[') => {
            let mut found = Vec::new();
            elements(c, b'[', b']', |c| {
                found.push(json(c, o, depth + 1)?);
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
                t => match number(t, true) {
                    // Zeros may stand before a number here.
                    None => number(t.trim_start_matches('0'), true).unwrap_or(What::String),
                    Some(found) => found,
                },
            }
        }
    };
    Ok(what.into())
}

/// An array of JSON values: of what holds them all, or the tuple that they are.
fn array(found: Vec<Guess>, o: &FormatOptions) -> Result<What> {
    let fold = |with: fn(Guess, Guess, &super::guess::InferOptions) -> Option<Guess>| {
        found.iter().cloned().try_fold(Guess::from(What::Nothing), |inner, g| with(inner, g, &o.infer))
    };
    if let Some(inner) = fold(Guess::beside) {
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

/// A row's texts, and what each may be.
type Row = Vec<(Vec<u8>, Guess)>;

/// The next row of fields; None at the end.
fn fields(c: &mut Cursor<'_>, kind: Kind, o: &FormatOptions) -> Result<Option<Row>> {
    if kind == Kind::Custom {
        return custom_fields(c, o);
    }
    c.peek().is_some().then(|| fields_of(c, kind, o)).transpose()
}

fn fields_of(c: &mut Cursor<'_>, kind: Kind, o: &FormatOptions) -> Result<Row> {
    let mut out = Row::new();
    match kind {
        Kind::Csv => loop {
            let f = field(c, o)?;
            let guess = text(&f.text, f.quoted, Fields::Csv, o);
            out.push((f.text, guess));
            if !delimiter(c, o) {
                line_end(c, o)?;
                return Ok(out);
            }
        },
        Kind::JsonCompactEachRow { .. } => {
            elements(c, b'[', b']', |c| {
                c.skip_space();
                let start = c.position();
                let guess = json(c, o, 0)?;
                let mut text = c.since(start).to_vec();
                if text.starts_with(b"\"") {
                    text.clear();
                    read_json_text(&mut Cursor::whole(c.since(start)), &mut text)?;
                }
                out.push((text, guess));
                Ok(())
            })?;
            c.skip_space();
            c.eat(b',');
            c.skip_space();
            Ok(out)
        }
        _ => {
            let row = line(c).unwrap_or_default();
            for part in row.strip_suffix(b"\r").unwrap_or(row).split(|b| *b == b'\t') {
                let mut plain = Vec::new();
                if kind == (Kind::Tsv { raw: true }) {
                    plain.extend_from_slice(part)
                } else {
                    unescape(part, &mut plain)?
                }
                let null = part == o.tsv_null;
                let guess = if null { What::Nothing.into() } else { text(&plain, false, Fields::Tsv, o) };
                out.push((plain, guess));
            }
            Ok(out)
        }
    }
}

/// A text that an escaping rule has read.
fn ruled(rule: Rule, bytes: &[u8], o: &FormatOptions) -> Guess {
    match rule {
        Rule::Json => json(&mut Cursor::whole(bytes), o, 0).unwrap_or_else(|_| word(bytes, o).into()),
        Rule::Quoted => literal(&mut Cursor::whole(bytes), o, 0).unwrap_or_else(|| word(bytes, o).into()),
        Rule::Csv => text(bytes, false, Fields::Csv, o),
        _ => text(bytes, false, Fields::Tsv, o),
    }
}

fn custom_fields(c: &mut Cursor<'_>, o: &FormatOptions) -> Result<Option<Row>> {
    let parser = CustomParser::new(&[], o, false, false)?;
    if parser.at_end(c) {
        return Ok(None);
    }
    let row = parser.texts(c, &super::custom::of_fields(o))?.into_iter();
    Ok(Some(row.map(|t| (t.clone().into_bytes(), ruled(o.custom.rule, t.as_bytes(), o))).collect()))
}

fn texts(row: &Row) -> Vec<String> {
    row.iter().map(|(text, _)| String::from_utf8_lossy(text).into_owned()).collect()
}

/// Names with types that the data itself gives.
fn given(names: Vec<String>, types: &[String]) -> Result<Vec<(String, Type)>> {
    names.into_iter().zip(types).map(|(name, ty)| Ok((name, Type::parse(ty)?))).collect()
}

/// Rows of fields behind their head, or behind what looks like one.
fn of_fields(
    format: &Format,
    c: &mut Cursor<'_>,
    o: &FormatOptions,
    seen: &mut Seen,
) -> Result<Option<Vec<(String, Type)>>> {
    let skipped = match format.kind {
        Kind::Csv => o.csv_skip_lines,
        Kind::Tsv { .. } => o.tsv_skip_lines,
        _ => 0,
    };
    for _ in 0..skipped {
        line(c);
    }
    if format.kind == Kind::Custom && c.rest().starts_with(&o.custom.result_before) {
        c.advance(o.custom.result_before.len());
    }
    let Some(first) = fields(c, format.kind, o)? else { return Ok(None) };
    let start = c.position();
    let second = fields(c, format.kind, o)?;
    let types = |row: &Row| row.iter().all(|(text, _)| std::str::from_utf8(text).is_ok_and(|t| Type::parse(t).is_ok()));
    let plain = |g: &Guess| matches!(g.what, What::String | What::Nothing);
    let detects = match format.kind {
        Kind::Csv => o.csv_detect_header,
        Kind::Tsv { .. } => o.tsv_detect_header,
        Kind::Custom => o.custom_detect_header,
        _ => false,
    };
    let named = match (format.head, &second) {
        (Head::NamesAndTypes, Some(second)) => return given(texts(&first), &texts(second)).map(Some),
        (Head::None, Some(second)) if detects && first.iter().all(|(_, g)| g.what == What::String) => {
            if types(second) {
                return given(texts(&first), &texts(second)).map(Some);
            }
            !second.iter().all(|(_, g)| plain(g))
        }
        (head, _) => head != Head::None,
    };
    let names = if named { texts(&first) } else { Vec::new() };
    if let Some(name) = names.iter().enumerate().find_map(|(i, n)| names.iter().take(i).any(|m| m == n).then_some(n)) {
        let text = format!("Duplicate column name found while schema inference: \"{name}\"");
        return Err(Error::new(Code::IncorrectData, text));
    }
    let (mut rows, width) = (0, first.len());
    if !named {
        seen.row(&names, first.into_iter().map(|(_, g)| g).collect(), &o.infer)?;
        rows += 1;
    }
    c.seek(start);
    let several = match format.kind {
        Kind::Csv => o.csv_variable_columns,
        Kind::Tsv { .. } => o.tsv_variable_columns,
        Kind::Custom => o.custom_variable_columns,
        _ => o.json_variable_columns,
    };
    while rows < o.infer.rows
        && c.position() < o.infer.bytes
        && let Some(row) = fields(c, format.kind, o)?
    {
        if row.len() != width && !several {
            return Err(Error::new(Code::IncorrectData, "Rows have different amount of values"));
        }
        seen.row(&names, row.into_iter().map(|(_, g)| g).collect(), &o.infer)?;
        rows += 1;
    }
    let (given, found) = (o.infer.names.len(), seen.0.len());
    if !named && given > 0 && given != found {
        let text = format!("The number of column names {given} differs with the number of types {found}");
        return Err(Error::new(Code::IncorrectData, text));
    }
    Ok(None)
}

/// Objects, one after the other, or in an array.
fn of_objects(c: &mut Cursor<'_>, o: &FormatOptions, seen: &mut Seen) -> Result<()> {
    let mut rows = 0;
    while rows < o.infer.rows && (rows == 0 || c.position() < o.infer.bytes) {
        c.skip_space();
        match c.peek() {
            None => return Ok(()),
            Some(b',' | b'[' | b']' | b';') => c.advance(1),
            Some(_) => {
                of_object(c, o, seen)?;
                rows += 1;
            }
        }
    }
    Ok(())
}

fn of_object(c: &mut Cursor<'_>, o: &FormatOptions, seen: &mut Seen) -> Result<()> {
    elements(c, b'{', b'}', |c| {
        let name = key(c)?;
        seen.see(&name, json(c, o, 0)?, &o.infer)
    })
}

/// An array of a column's values.
fn of_array(c: &mut Cursor<'_>, o: &FormatOptions, name: &str, seen: &mut Seen) -> Result<()> {
    seen.see(name, What::Nothing.into(), &o.infer)?;
    elements(c, b'[', b']', |c| seen.see(name, json(c, o, 0)?, &o.infer))
}

/// The types that stand in `meta`, if the data begins with it.
fn of_meta(c: &mut Cursor<'_>) -> Result<Option<Vec<(String, Type)>>> {
    let start = c.position();
    c.skip_space();
    if c.eat(b'{') {
        c.skip_space();
        if c.peek() == Some(b'"') && key(c)? == "meta" {
            let (names, types) = meta(c)?;
            return given(names, &types).map(Some);
        }
    }
    c.seek(start);
    Ok(None)
}

/// Names and types of the columns in `data`.
///
/// # Errors
/// 636 for data from which they cannot be taken, 36 for formats that say nothing of them.
pub fn structure(format: &Format, data: &[u8], o: &FormatOptions) -> Result<Vec<(String, Type)>> {
    let failed = |e: &dyn std::fmt::Display| {
        let text = format!(
            "The table structure cannot be extracted from a {} format file. Error:\n{e}.\nYou can specify the structure manually",
            format.name
        );
        Error::new(Code::CannotExtractTableStructure, text)
    };
    let mut seen = Seen::default();
    match found(format, &mut Cursor::whole(data), o, &mut seen) {
        Err(e) if matches!(e.code, Code::BadArguments | Code::NotImplemented) => Err(e),
        Err(e) => Err(failed(&e.message.trim_end_matches('.'))),
        Ok(Some(columns)) => Ok(columns),
        Ok(None) if seen.0.is_empty() => Err(failed(&"the file is empty")),
        Ok(None) => seen.columns(&o.infer).map_err(|e| failed(&e.message)),
    }
}

fn found(
    format: &Format,
    c: &mut Cursor<'_>,
    o: &FormatOptions,
    seen: &mut Seen,
) -> Result<Option<Vec<(String, Type)>>> {
    let one = |name: &str| Ok(Some(vec![(name.to_string(), Type::String)]));
    match format.kind {
        Kind::JsonAsString => return one("json"),
        Kind::LineAsString => return one("line"),
        Kind::RawBlob => return one("raw_blob"),
        Kind::Csv | Kind::Custom | Kind::Tsv { .. } | Kind::JsonCompactEachRow { .. } => {
            return of_fields(format, c, o, seen);
        }
        Kind::JsonEachRow { .. } => of_objects(c, o, seen)?,
        Kind::JsonObjectEachRow => elements(c, b'{', b'}', |c| {
            key(c)?;
            of_object(c, o, seen)
        })?,
        Kind::Json { .. } | Kind::JsonColumns(Columns::Metadata) => match of_meta(c)? {
            Some(columns) => return Ok(Some(columns)),
            None => of_objects(c, o, seen)?,
        },
        Kind::JsonColumns(Columns::Named) => elements(c, b'{', b'}', |c| {
            let name = key(c)?;
            of_array(c, o, &name, seen)
        })?,
        Kind::JsonColumns(Columns::Compact) => {
            let mut at = 0;
            elements(c, b'[', b']', |c| {
                at += 1;
                of_array(c, o, &format!("c{at}"), seen)
            })?;
        }
        Kind::Tskv => {
            while let Some(row) = line(c) {
                for pair in row.split(|b| *b == b'\t').filter(|p| !p.is_empty()) {
                    let at = pair.iter().position(|b| *b == b'=').unwrap_or(pair.len());
                    let (name, value) = pair.split_at(at);
                    let mut plain = Vec::new();
                    unescape(value.get(1..).unwrap_or_default(), &mut plain)?;
                    seen.see(&String::from_utf8_lossy(name), text(&plain, false, Fields::Tsv, o), &o.infer)?;
                }
            }
        }
        Kind::Regexp => {
            let parser = RegexpParser::new(o).map_err(|e| Error { code: Code::IncorrectData, ..e })?;
            while let Some(row) = parser.texts(c)? {
                let row = row.iter().map(|t| ruled(o.regexp.rule, t, o)).collect();
                seen.row(&[], row, &o.infer)?;
            }
        }
        Kind::Values => loop {
            c.skip_space();
            c.eat(b',');
            c.skip_space();
            if c.peek().is_none() || c.eat(b';') {
                let unknown = seen.0.iter().find(|(_, guess)| !guess.is_complete());
                return match unknown {
                    Some((name, _)) => {
                        let text = format!(
                            "Cannot determine type for column '{name}': it contains only Nulls or empty Arrays/Maps"
                        );
                        Err(Error::new(Code::IncorrectData, text))
                    }
                    None => Ok(None),
                };
            }
            match literal(c, o, 0) {
                Some(Guess { what: What::Tuple(row), .. }) => {
                    seen.row(&[], row.into_iter().map(|(_, g)| g).collect(), &o.infer)?;
                }
                _ => return Err(Error::new(Code::IncorrectData, "Cannot determine the types of a row of Values")),
            }
        },
        _ => {
            let text = format!(
                "{} file format doesn't support schema inference. You must specify the structure manually",
                format.name
            );
            return Err(Error::new(Code::BadArguments, text));
        }
    }
    Ok(None)
}
