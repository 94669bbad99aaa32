//! JSON by rows, read.

use super::FormatOptions;
use super::checks::check_fields;
use super::header::read_header;
use super::json::column_of_names;
use super::names::Matching;
use super::read::{LineOf, RowParser, Rows, Step};
use super::text_read::{cut_off, failed_at, one_string};
use olly_types::text::{Cursor, parse_text, read_json, read_json_text, read_json_text_as, skip_brackets, skip_json};
use olly_types::{Code, Error, Result, Type};

/// White space, commas and array brackets between rows; false at the end of the data. `open`: the rows stand in an array that has not
/// ended yet.
fn between(c: &mut Cursor<'_>, open: &mut bool) -> Result<bool> {
    let mut is_open = *open;
    loop {
        c.skip_space();
        match c.peek() {
            Some(bracket @ (b'[' | b']')) => is_open = bracket == b'[',
            Some(b',' | b';') => {}
            None if is_open => return Err(ends_early()),
            None => return Ok(false),
            Some(_) => break,
        }
        c.advance(1);
    }
    // A line that is no JSON (`[INFO] …`) opens nothing.
    if c.peek() == Some(b'{') {
        *open = is_open;
    }
    Ok(true)
}

fn ends_early() -> Error {
    Error::new(Code::CannotReadAllData, "Cannot read all data: JSON ends inside of its rows")
}

/// A value by JSON's kinds, or by the text in its quotes.
fn value(c: &mut Cursor<'_>, rows: &mut Rows, at: usize, strings: bool) -> Result<()> {
    c.skip_space();
    // null for a type without NULL is the column's default.
    if c.peek() == Some(b'n') && rows.takes_null_as_default(at) && c.eat_word(b"null") {
        return Ok(());
    }
    if rows.options.text.json_input.empty_as_default && c.eat_all(b"\"\"") {
        return Ok(());
    }
    let start = c.position();
    let read = rows.read(at, |ty, o, out| {
        if !strings || c.peek() != Some(b'"') {
            return read_json(c, ty, &o.text, out);
        }
        let mut text = Vec::new();
        read_json_text_as(c, o.text.json_input, &mut text)?;
        if text == "ᴺᵁᴸᴸ".as_bytes() || text.eq_ignore_ascii_case(b"NULL") {
            if ty.is_nullable() {
                out.append_null();
            }
            if ty.is_nullable() || o.text.null_as_default {
                return Ok(());
            }
        }
        parse_text(&text, ty, &o.text, out).map_err(|e| cut_off(e, ty, Code::UnexpectedDataAfterParsedValue))
    });
    read.map_err(|e| failed_at(e, rows, at, c, start))
}

/// `{"name": value, …}`, one after the other or in an array.
#[derive(Default)]
pub struct EachRow {
    strings: bool,
    open: bool,
}

impl EachRow {
    /// `strings`: all values stand in quotes.
    pub fn new(strings: bool) -> EachRow {
        EachRow { strings, open: false }
    }

    fn object(&self, c: &mut Cursor<'_>, rows: &mut Rows, prefix: &str) -> Result<()> {
        c.expect(b'{')?;
        let mut name = Vec::new();
        let mut first = true;
        loop {
            c.skip_space();
            if c.eat(b'}') {
                return Ok(());
            }
            if !first {
                c.expect(b',')?;
                c.skip_space();
            }
            first = false;
            name.clear();
            name.extend_from_slice(prefix.as_bytes());
            read_json_text_as(c, rows.options.text.json_input, &mut name)?;
            c.skip_space();
            c.expect(b':')?;
            c.skip_space();
            let key = String::from_utf8_lossy(&name).into_owned();
            // An object is for `service.name` before it is for `service`.
            if !(c.peek() == Some(b'{') && is_nested(rows, &key))
                && let Some(at) = rows.meant(&key)?
            {
                rows.mention(at);
                // The same name in another case, behind the value.
                let more = || rows.options.json_ignores_more && rows.is_whole();
                if rows.has(at) && (rows.find(&key).is_none() || more()) {
                    skip_json(c)?;
                } else {
                    value(c, rows, at, self.strings)?;
                }
                continue;
            }
            if is_nested(rows, &key) {
                self.object(c, rows, &format!("{key}."))?;
                continue;
            }
            if !rows.options.skip_unknown_fields {
                return Err(Error::new(
                    Code::IncorrectData,
                    format!("Unknown field found while parsing JSONEachRow format: {key}"),
                ));
            }
            skip_json(c)?;
        }
    }
}

/// Whether the members of an object under this key are columns. One level deep, as in ClickHouse: it is what they have before their first dot.
fn is_nested(rows: &Rows, key: &str) -> bool {
    let is_key =
        |head: &str| head == key || rows.options.names != Matching::MatchCase && head.eq_ignore_ascii_case(key);
    let is_head = |(column, _): &(String, Type)| column.split_once('.').is_some_and(|(head, _)| is_key(head));
    rows.options.import_nested_json && rows.columns.iter().any(is_head)
}

impl RowParser for EachRow {
    fn resumes(&self) -> Option<LineOf> {
        Some(LineOf::Error)
    }

    fn row(&mut self, c: &mut Cursor<'_>, rows: &mut Rows, _last: bool) -> Result<Step> {
        if !between(c, &mut self.open)? {
            return Ok(Step::End);
        }
        self.object(c, rows, "")?;
        rows.check_mentioned()?;
        Ok(Step::Row)
    }
}

/// Names and types, as JSON has them in `meta`.
pub(super) type Meta = (Vec<String>, Vec<String>);

/// Reads `"meta": [{"name": …, "type": …}, …]` behind its name.
pub(super) fn meta(c: &mut Cursor<'_>) -> Result<Meta> {
    let (mut names, mut types) = (Vec::new(), Vec::new());
    elements(c, b'[', b']', |c| {
        let (mut name, mut ty) = (None, None);
        elements(c, b'{', b'}', |c| {
            let key = key(c)?;
            let mut text = Vec::new();
            match key.as_str() {
                "name" | "type" => read_json_text(c, &mut text)?,
                _ => return skip_json(c),
            }
            let text = String::from_utf8(text).ok();
            if key == "name" {
                name = text
            } else {
                ty = text
            }
            Ok(())
        })?;
        let lacks = || Error::new(Code::IncorrectData, "a column in \"meta\" has no name or no type");
        check_fields(names.len())?;
        names.push(name.ok_or_else(lacks)?);
        types.push(ty.ok_or_else(lacks)?);
        Ok(())
    })?;
    Ok((names, types))
}

/// Elements between brackets, with commas between them.
pub(super) fn elements(
    c: &mut Cursor<'_>,
    open: u8,
    close: u8,
    mut element: impl FnMut(&mut Cursor<'_>) -> Result<()>,
) -> Result<()> {
    c.skip_space();
    c.expect(open)?;
    let mut first = true;
    loop {
        c.skip_space();
        if c.eat(close) {
            return Ok(());
        }
        if !first {
            c.expect(b',')?;
            c.skip_space();
        }
        first = false;
        element(c)?;
    }
}

/// A field's name and its colon.
pub(super) fn key(c: &mut Cursor<'_>) -> Result<String> {
    let mut name = Vec::new();
    read_json_text(c, &mut name)?;
    c.skip_space();
    c.expect(b':')?;
    c.skip_space();
    Ok(String::from_utf8_lossy(&name).into_owned())
}

/// Error 117 for a type that is not the column's.
pub(super) fn check_types((names, types): &Meta, rows: &[(String, Type)]) -> Result<()> {
    for (name, ty) in names.iter().zip(types) {
        let Some((_, own)) = rows.iter().find(|(n, _)| n == name) else { continue };
        if Type::parse(ty)? != *own {
            let text = format!("Type {ty} of column '{name}' from metadata is not the same as type in header {own}");
            return Err(Error::new(Code::IncorrectData, text));
        }
    }
    Ok(())
}

/// Goes to the field `data` of an object that stands behind another field.
pub(super) fn to_data(c: &mut Cursor<'_>) -> Result<()> {
    loop {
        c.skip_space();
        c.expect(b',')?;
        c.skip_space();
        if key(c)? == "data" {
            return Ok(());
        }
        skip_json(c)?;
    }
}

/// What stands behind the data, up to the object's end.
pub(super) fn rest(c: &mut Cursor<'_>) -> Result<()> {
    loop {
        c.skip_space();
        if c.eat(b'}') {
            return Ok(());
        }
        c.expect(b',')?;
        c.skip_space();
        key(c)?;
        skip_json(c)?;
    }
}

/// JSON and JSONCompact: rows in the field `data`, behind `meta`. Without `meta` JSON's rows are read as JSONEachRow.
pub struct Json {
    compact: Option<CompactEachRow>,
    /// Where there is no `meta`.
    bare: Option<EachRow>,
    /// The rows stand in an array, which must end.
    open: bool,
}

impl Json {
    pub fn new(columns: &[(String, Type)], compact: bool) -> Json {
        Json { compact: compact.then(|| CompactEachRow::new(columns, false, false, false)), bare: None, open: false }
    }
}

impl RowParser for Json {
    fn resumes(&self) -> Option<LineOf> {
        self.bare.as_ref()?.resumes()
    }

    fn header(&mut self, c: &mut Cursor<'_>, rows: &mut Rows) -> Result<()> {
        c.skip_space();
        let start = c.position();
        if c.peek().is_none() {
            return Ok(());
        }
        let object = c.eat(b'{');
        c.skip_space();
        let first = if object && c.peek() == Some(b'"') { key(c)? } else { String::new() };
        self.bare = (first != "meta").then(EachRow::default);
        if self.bare.is_some() {
            if self.compact.is_some() {
                return Err(no_meta(&first));
            }
            c.seek(start);
            return Ok(());
        }
        let found = meta(c)?;
        if rows.options.json_validate_types {
            check_types(&found, &rows.columns)?;
        }
        if let Some(compact) = &mut self.compact {
            compact.order = rows.places(&found.0, None)?;
        }
        to_data(c)?;
        self.open = true;
        c.expect(b'[')
    }

    fn row(&mut self, c: &mut Cursor<'_>, rows: &mut Rows, last: bool) -> Result<Step> {
        if let Some(bare) = &mut self.bare {
            return bare.row(c, rows, last);
        }
        c.skip_space();
        if c.eat(b',') {
            c.skip_space();
        }
        if c.eat(b']') {
            return rest(c).map(|()| Step::End);
        }
        if c.peek().is_none() {
            return if self.open { Err(ends_early()) } else { Ok(Step::End) };
        }
        match &mut self.compact {
            Some(compact) => compact.row(c, rows, last),
            None => {
                EachRow::default().object(c, rows, "")?;
                rows.check_mentioned()?;
                Ok(Step::Row)
            }
        }
    }
}

/// Error 117 for data whose first field is another one.
pub(super) fn no_meta(found: &str) -> Error {
    let text = format!("Expected field \"meta\" with columns names and types, found field {found}");
    Error::new(Code::IncorrectData, text)
}

/// One object of rows under names, which a column may take.
pub struct ObjectEachRow {
    named: Option<usize>,
    /// There is an object, which must end.
    open: bool,
}

impl ObjectEachRow {
    /// # Errors
    /// As [`column_of_names`].
    pub fn new(columns: &[(String, Type)], options: &FormatOptions) -> Result<ObjectEachRow> {
        Ok(ObjectEachRow { named: column_of_names(columns, options)?, open: false })
    }
}

impl RowParser for ObjectEachRow {
    fn header(&mut self, c: &mut Cursor<'_>, _rows: &mut Rows) -> Result<()> {
        c.skip_space();
        self.open = c.peek().is_some();
        if self.open { c.expect(b'{') } else { Ok(()) }
    }

    fn row(&mut self, c: &mut Cursor<'_>, rows: &mut Rows, _last: bool) -> Result<Step> {
        c.skip_space();
        if c.eat(b',') {
            c.skip_space();
        }
        if c.peek().is_none() && self.open {
            return Err(ends_early());
        }
        if c.peek().is_none() || c.eat(b'}') {
            c.skip_space();
            c.eat(b';');
            c.skip_space();
            if c.peek().is_some() {
                let text = format!("Cannot parse input: expected end of data before: {}", c.excerpt());
                return Err(Error::new(Code::CannotParseInputAssertionFailed, text));
            }
            return Ok(Step::End);
        }
        let name = key(c)?;
        EachRow::default().object(c, rows, "")?;
        if let Some(at) = self.named {
            rows.builder(at)?.append_bytes(name.as_bytes())?;
        }
        rows.check_mentioned()?;
        Ok(Step::Row)
    }
}

/// Error 36: there is no table with a column of type JSON.
pub(super) fn no_object(columns: &[(String, Type)]) -> Error {
    let found = match columns {
        [(_, ty)] => format!("the column type is {ty}"),
        _ => format!("the number of columns is {}", columns.len()),
    };
    let text = "Input format JSONAsObject is only suitable for tables with a single column of type JSON";
    Error::new(Code::BadArguments, format!("{text} but {found}"))
}

/// `[value, …]`.
pub struct CompactEachRow {
    names: bool,
    types: bool,
    strings: bool,
    order: Vec<(Option<usize>, Type)>,
}

impl CompactEachRow {
    pub fn new(columns: &[(String, Type)], names: bool, types: bool, strings: bool) -> CompactEachRow {
        let order = columns.iter().enumerate().map(|(i, (_, t))| (Some(i), t.clone())).collect();
        CompactEachRow { names, types, strings, order }
    }

    fn texts(c: &mut Cursor<'_>) -> Result<Vec<String>> {
        c.skip_space();
        c.expect(b'[')?;
        let mut out = Vec::new();
        loop {
            c.skip_space();
            if c.eat(b']') {
                break;
            }
            if !out.is_empty() {
                c.expect(b',')?;
                c.skip_space();
            }
            check_fields(out.len())?;
            let mut text = Vec::new();
            read_json_text(c, &mut text)?;
            out.push(
                String::from_utf8(text).map_err(|_| Error::new(Code::IncorrectData, "a column's name is not UTF-8"))?,
            );
        }
        c.skip_space();
        c.eat(b',');
        Ok(out)
    }
}

impl RowParser for CompactEachRow {
    fn resumes(&self) -> Option<LineOf> {
        Some(LineOf::Error)
    }

    fn header(&mut self, c: &mut Cursor<'_>, rows: &mut Rows) -> Result<()> {
        if let Some((names, types)) = read_header(c, rows, (self.names, self.types), false, Self::texts)? {
            self.order = rows.order(&names, types.as_deref())?;
        }
        Ok(())
    }

    fn row(&mut self, c: &mut Cursor<'_>, rows: &mut Rows, _last: bool) -> Result<Step> {
        loop {
            c.skip_space();
            match c.peek() {
                Some(b',' | b';') => c.advance(1),
                None => return Ok(Step::End),
                Some(_) => break,
            }
        }
        c.expect(b'[')?;
        let variable = rows.options.json_variable_columns;
        for (i, (place, _)) in self.order.iter().enumerate() {
            c.skip_space();
            if variable && c.peek() == Some(b']') {
                rows.check_cut(self.order.iter().skip(i).map(|(place, _)| *place))?;
                break;
            }
            if i > 0 {
                c.expect(b',')?;
            }
            match place {
                Some(at) => value(c, rows, *at, self.strings)?,
                None => {
                    c.skip_space();
                    skip_json(c)?;
                }
            }
        }
        c.skip_space();
        while variable && c.eat(b',') {
            skip_json(c)?;
            c.skip_space();
        }
        c.expect(b']')?;
        Ok(Step::Row)
    }
}

/// Each JSON object as the text it came in.
pub struct AsString {
    open: bool,
}

impl AsString {
    pub fn new(columns: &[(String, Type)]) -> Result<AsString> {
        one_string(columns, "JSONAsString")?;
        Ok(AsString { open: false })
    }
}

impl RowParser for AsString {
    fn row(&mut self, c: &mut Cursor<'_>, rows: &mut Rows, _last: bool) -> Result<Step> {
        if !between(c, &mut self.open)? {
            return Ok(Step::End);
        }
        if c.peek() != Some(b'{') {
            return Err(Error::new(
                Code::IncorrectData,
                format!("JSON object must begin with '{{', not '{}'", c.excerpt()),
            ));
        }
        let start = c.position();
        skip_brackets(c, b'{', b'}')?;
        rows.builder(0)?.append_bytes(c.since(start))?;
        Ok(Step::Row)
    }
}
