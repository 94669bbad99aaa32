//! Columns of data that nobody described: names from the data or `c1`, `c2`, …, types from the values (ClickHouse's schema
//! inference, checked with chDB 26.9). Every scalar is Nullable, unless settings say otherwise.

use super::checks::{check_fields, check_type_texts};
use super::csv_read::{delimiter, field, line_end};
use super::custom::CustomParser;
use super::guess::{Guess, InferOptions, Seen, What};
use super::header::{BYTE_ORDER_MARK, may_be_marked};
use super::infer_value::{Fields, json, literal, ruled, text};
use super::json_read::{elements, key, meta};
use super::regexp::RegexpParser;
use super::rule::Rule;
use super::text_read::{escaped_line, row_line, split_fields};
use super::{Columns, Format, FormatOptions, Head, Kind, bson, infer_typed, message_pack};
use olly_types::text::{Cursor, read_json_text_as, unescape};
use olly_types::{Code, Error, Result, Type};
use std::cell::Cell;
use std::collections::HashSet;

/// A row's texts, and what each may be.
type Row = Vec<(Vec<u8>, Guess)>;

/// The guesses of a row so far, with those of which they are made.
#[derive(Default)]
struct Counted(Cell<usize>);

impl Counted {
    /// Error 161 where this one is too many.
    fn add(&self, guess: Guess) -> Result<Guess> {
        check_fields(self.0.replace(self.0.get() + guess.fields())).map(|()| guess)
    }
}

/// The next row of fields; None at the end.
fn fields(c: &mut Cursor<'_>, kind: Kind, o: &FormatOptions) -> Result<Option<Row>> {
    if kind == Kind::Custom {
        return custom_fields(c, o);
    }
    c.peek().is_some().then(|| fields_of(c, kind, o)).transpose()
}

fn fields_of(c: &mut Cursor<'_>, kind: Kind, o: &FormatOptions) -> Result<Row> {
    let (mut out, counted) = (Row::new(), Counted::default());
    match kind {
        Kind::Csv => loop {
            let f = field(c, o)?;
            let guess = counted.add(text(&f.text, f.quoted, Fields::Csv, o))?;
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
                let guess = counted.add(json(c, o, 0)?)?;
                let mut text = c.since(start).to_vec();
                if text.starts_with(b"\"") {
                    text.clear();
                    read_json_text_as(&mut Cursor::whole(c.since(start)), o.text.json_input, &mut text)?;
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
            let raw = kind == (Kind::Tsv { raw: true });
            let row = row_line(c, raw).unwrap_or_default();
            for part in split_fields(row.strip_suffix(b"\r").unwrap_or(row), raw) {
                let mut plain = Vec::new();
                if raw {
                    plain.extend_from_slice(part)
                } else {
                    unescape(part, &mut plain)?
                }
                out.push((plain, counted.add(text(part, false, Fields::Tsv, o))?));
            }
            Ok(out)
        }
    }
}

fn custom_fields(c: &mut Cursor<'_>, o: &FormatOptions) -> Result<Option<Row>> {
    let parser = CustomParser::new(&[], o, false, false)?;
    if parser.at_end(c) {
        return Ok(None);
    }
    let o = &super::custom::of_fields(o);
    let counted = Counted::default();
    parser.fields(c, o, |text, bytes| Ok((text, counted.add(ruled(o.custom.rule, bytes, o))?))).map(Some)
}

fn texts(row: &Row) -> Vec<String> {
    row.iter().map(|(text, _)| String::from_utf8_lossy(text).into_owned()).collect()
}

/// Names with types that the data itself gives.
fn given(names: Vec<String>, types: &[String]) -> Result<Vec<(String, Type)>> {
    check_type_texts(types)?;
    names.into_iter().zip(types).map(|(name, ty)| Ok((name, Type::parse(ty)?))).collect()
}

/// Whether some column shows other values than texts, before all have shown a text: then a first row of texts has their names.
fn has_more_than_texts(c: &mut Cursor<'_>, kind: Kind, width: usize, o: &FormatOptions) -> Result<bool> {
    let mut is_text = vec![false; width];
    for _ in 0..o.infer.rows {
        if c.position() >= o.infer.bytes_of_form() {
            break;
        }
        let Some(row) = fields(c, kind, o)?.filter(|_| is_text.contains(&false)) else { break };
        for ((_, guess), is_text) in row.iter().zip(&mut is_text).filter(|(_, is_text)| !**is_text) {
            match guess.what {
                What::Nothing => {}
                What::String => *is_text = true,
                _ => return Ok(true),
            }
        }
    }
    Ok(false)
}

/// Rows of fields behind their head, or behind what looks like one.
fn of_fields(
    format: &Format,
    c: &mut Cursor<'_>,
    o: &FormatOptions,
    seen: &mut Seen,
) -> Result<Option<Vec<(String, Type)>>> {
    match format.kind {
        Kind::Csv => super::csv_read::skip_first_rows(c, o)?,
        Kind::Tsv { raw } => super::text_read::skip_first_rows(c, raw, o),
        _ => {}
    }
    if format.kind == Kind::Custom && c.rest().starts_with(&o.custom.result_before) {
        c.advance(o.custom.result_before.len());
    }
    let Some(first) = fields(c, format.kind, o)? else { return Ok(None) };
    let start = c.position();
    let second = fields(c, format.kind, o)?;
    let detects = match format.kind {
        Kind::Csv => o.csv_detect_header,
        Kind::Tsv { .. } => o.tsv_detect_header,
        Kind::Custom => o.custom_detect_header,
        _ => false,
    };
    let named = match (format.head, &second) {
        (Head::NamesAndTypes, Some(second)) => return given(texts(&first), &texts(second)).map(Some),
        (Head::None, Some(second)) if detects && first.iter().all(|(_, g)| g.what == What::String) => {
            let is_type =
                |(text, _): &(Vec<u8>, Guess)| std::str::from_utf8(text).is_ok_and(|t| Type::parse(t).is_ok());
            let typed = second.iter().all(is_type);
            if !typed {
                c.seek(start);
            }
            let named = has_more_than_texts(c, format.kind, first.len(), o)?;
            if named && typed {
                return given(texts(&first), &texts(second)).map(Some);
            }
            named
        }
        (head, _) => head != Head::None,
    };
    let names = if named { texts(&first) } else { Vec::new() };
    let mut distinct = HashSet::new();
    if let Some(name) = names.iter().find(|name| !distinct.insert(*name)) {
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
    while o.infer.looks_on(rows, c.position())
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
    while o.infer.looks_on(rows, c.position()) {
        c.skip_space();
        match c.peek() {
            None => return Ok(()),
            Some(b'[') if rows > 0 && !o.infer.is_lenient => {
                return Err(Error::new(Code::IncorrectData, "An array begins behind the first row"));
            }
            Some(b',' | b'[' | b']' | b';') => c.advance(1),
            Some(_) => {
                of_object(c, o, seen)?;
                rows += 1;
            }
        }
    }
    Ok(())
}

/// The members of one object.
fn of_named_objects(c: &mut Cursor<'_>, o: &FormatOptions, seen: &mut Seen) -> Result<()> {
    c.skip_space();
    c.expect(b'{')?;
    for rows in 0.. {
        c.skip_space();
        if c.eat(b'}') || !o.infer.looks_on(rows, c.position()) {
            break;
        }
        if rows > 0 {
            c.expect(b',')?;
            c.skip_space();
        }
        key(c)?;
        of_object(c, o, seen)?;
    }
    Ok(())
}

fn of_object(c: &mut Cursor<'_>, o: &FormatOptions, seen: &mut Seen) -> Result<()> {
    elements(c, b'{', b'}', |c| {
        let name = key(c)?;
        seen.see(&name, json(c, o, 0)?, &o.infer)
    })
}

/// Documents with an array of values for each column, one after the other: objects if `named`, or else arrays.
fn of_documents(c: &mut Cursor<'_>, named: bool, o: &FormatOptions, seen: &mut Seen) -> Result<()> {
    let (open, close) = if named { (b'{', b'}') } else { (b'[', b']') };
    let mut rows = 0;
    while c.peek().is_some() && o.infer.looks_on(rows, c.position()) {
        let (mut at, mut values) = (0, 0);
        elements(c, open, close, |c| {
            (at, values) = (at + 1, 0);
            let name = if named { key(c)? } else { format!("c{at}") };
            seen.see(&name, What::Nothing.into(), &o.infer)?;
            elements(c, b'[', b']', |c| {
                values += 1;
                seen.see(&name, json(c, o, 0)?, &o.infer)
            })
        })?;
        rows += values;
        c.skip_space();
    }
    let needs_values = |name: &String| !o.infer.is_lenient && o.infer.hints.iter().all(|(hinted, _)| hinted != name);
    match seen.0.iter().find(|(name, guess)| *guess == Guess::from(What::Nothing) && needs_values(name)) {
        Some((name, _)) => {
            Err(Error::new(Code::IncorrectData, format!("Cannot determine type for column '{name}': it has no values")))
        }
        None => Ok(()),
    }
}

/// Rows in parentheses.
fn of_values(c: &mut Cursor<'_>, o: &FormatOptions, seen: &mut Seen) -> Result<()> {
    let among_rows = InferOptions { kinds_apart: !o.infer.is_lenient, ..o.infer.clone() };
    for rows in 0.. {
        c.skip_space();
        c.eat(b',');
        c.skip_space();
        if c.peek().is_none() || c.eat(b';') || !o.infer.looks_on(rows, c.position()) {
            break;
        }
        let Some(Guess { what: What::Tuple(row), .. }) = literal(c, o, 0) else {
            return Err(Error::new(Code::IncorrectData, "Cannot determine the types of a row of Values"));
        };
        seen.row(&[], row.into_iter().map(|(_, g)| g).collect(), &among_rows)?;
    }
    let Some((name, _)) = seen.0.iter().find(|(_, guess)| !guess.is_complete()) else { return Ok(()) };
    let text = format!("Cannot determine type for column '{name}': it contains only Nulls or empty Arrays/Maps");
    Err(Error::new(Code::IncorrectData, text))
}

/// The types that stand in `meta`, if the data begins with it.
pub(super) fn of_meta(c: &mut Cursor<'_>) -> Result<Option<Vec<(String, Type)>>> {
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
    let marked = may_be_marked(format, Some(&Type::String));
    let data = data.strip_prefix(BYTE_ORDER_MARK).filter(|_| marked).unwrap_or(data);
    let of_texts = match format.kind {
        Kind::Custom => !matches!(o.custom.rule, Rule::Json | Rule::Quoted),
        Kind::Regexp => !matches!(o.regexp.rule, Rule::Json | Rule::Quoted),
        kind => matches!(kind, Kind::Csv | Kind::Tsv { .. } | Kind::Tskv),
    };
    let mut infer = if of_texts { o.infer.of_texts() } else { o.infer.clone() };
    // That is a setting of the formats of JSON, not of the rules for fields.
    infer.incomplete_as_strings &= !matches!(format.kind, Kind::Custom | Kind::Regexp);
    infer.null_tuples_as_seen =
        matches!(format.kind, Kind::Csv | Kind::Tsv { .. } | Kind::Custom | Kind::Regexp | Kind::Values);
    let o = &FormatOptions { infer, ..o.clone() };
    let mut seen = Seen::default();
    let mut columns = match found(format, &mut Cursor::whole(data), o, &mut seen) {
        Err(e) if matches!(e.code, Code::BadArguments | Code::NotImplemented) => Err(e),
        Err(e) => Err(failed(&e.message.trim_end_matches('.'))),
        Ok(Some(columns)) => Ok(columns),
        Ok(None) if seen.0.is_empty() => Err(failed(&"the file is empty")),
        Ok(None) => seen.columns(&o.infer).map_err(|e| failed(&e.message)),
    }?;
    let keys = &o.json_column_for_object_name;
    if format.kind == Kind::JsonObjectEachRow && !keys.is_empty() && columns.iter().all(|(name, _)| name != keys) {
        columns.insert(0, (keys.clone(), Type::String));
    }
    // Such as the index that pandas writes.
    columns.retain(|(name, _)| !name.is_empty());
    if columns.is_empty() {
        return Err(Error::new(Code::EmptyListOfColumnsPassed, "No column of the data has a name"));
    }
    Ok(columns)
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
        Kind::Bson => return infer_typed::columns(c, &o.infer, bson::see_row).map(Some),
        Kind::MessagePack => return infer_typed::columns(c, &o.infer, message_pack::see_row).map(Some),
        Kind::JsonEachRow { .. } => of_objects(c, o, seen)?,
        Kind::JsonObjectEachRow => of_named_objects(c, o, seen)?,
        Kind::Json { .. } | Kind::JsonColumns(Columns::Metadata) => match of_meta(c)? {
            Some(columns) => return Ok(Some(columns)),
            None => of_objects(c, o, seen)?,
        },
        Kind::JsonColumns(columns) => of_documents(c, matches!(columns, Columns::Named), o, seen)?,
        Kind::Tskv => {
            let among_rows = InferOptions { numbers_apart: true, ..o.infer.clone() };
            let mut rows = 0;
            while o.infer.looks_on(rows, c.position())
                && let Some(row) = escaped_line(c)
            {
                rows += 1;
                for pair in split_fields(row, false).filter(|p| !matches!(*p, b"" | b"tskv")) {
                    let at = pair.iter().position(|b| *b == b'=').unwrap_or(pair.len());
                    let (name, value) = pair.split_at(at);
                    let guess = text(value.get(1..).unwrap_or_default(), false, Fields::Tsv, o);
                    seen.see(&String::from_utf8_lossy(name), guess, &among_rows)?;
                }
            }
        }
        Kind::Regexp => {
            let parser = RegexpParser::new(o).map_err(|e| Error { code: Code::IncorrectData, ..e })?;
            let mut rows = 0;
            while o.infer.looks_on(rows, c.position())
                && let Some(row) = parser.texts(c, &o.infer.cancel)?
            {
                rows += 1;
                let counted = Counted::default();
                let row = row.iter().map(|t| counted.add(ruled(o.regexp.rule, t, o))).collect::<Result<_>>()?;
                seen.row(&[], row, &o.infer)?;
            }
        }
        Kind::Values => of_values(c, o, seen)?,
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
