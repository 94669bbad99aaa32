//! TabSeparated, TSKV and LineAsString, read.

use super::FormatOptions;
use super::checks::check_fields;
use super::header::read_header;
use super::read::{LineOf, RowParser, Rows, Step};
use olly_types::text::{ColumnBuilder, Cursor, parse_text, unescape};
use olly_types::{Code, Error, Result, Type};

fn compound(ty: &Type) -> bool {
    ty.base().is_compound()
}

/// A line without its end; None at the end of the data.
pub(super) fn line<'a>(c: &mut Cursor<'a>) -> Option<&'a [u8]> {
    let rest = c.rest();
    if rest.is_empty() {
        c.peek();
        return None;
    }
    let n = rest.iter().position(|b| *b == b'\n');
    let line = rest.get(..n.unwrap_or(rest.len())).unwrap_or(&[]);
    c.advance(line.len());
    if c.peek() == Some(b'\n') {
        c.advance(1);
    }
    Some(line)
}

/// Whether the byte at a place is escaped by a backslash before it.
pub(super) fn escaped(text: &[u8], at: usize) -> bool {
    text.get(..at).unwrap_or_default().iter().rev().take_while(|b| **b == b'\\').count() % 2 == 1
}

/// A line whose escaped line feeds belong to its fields.
pub(super) fn escaped_line<'a>(c: &mut Cursor<'a>) -> Option<&'a [u8]> {
    let (start, whole) = (c.position(), c.rest());
    line(c)?;
    while whole.get(c.position() - start - 1) == Some(&b'\n')
        && escaped(whole, c.position() - start - 1)
        && line(c).is_some()
    {}
    let line = whole.get(..c.position() - start).unwrap_or(whole);
    Some(line.strip_suffix(b"\n").filter(|l| !escaped(line, l.len())).unwrap_or(line))
}

/// The line of a row of TabSeparated or, `raw`, of TabSeparatedRaw.
pub(super) fn row_line<'a>(c: &mut Cursor<'a>, raw: bool) -> Option<&'a [u8]> {
    if raw { line(c) } else { escaped_line(c) }
}

/// `input_format_tsv_skip_first_lines`, which counts rows.
pub(super) fn skip_first_rows(c: &mut Cursor<'_>, raw: bool, o: &FormatOptions) {
    (0..o.tsv_skip_lines).try_for_each(|_| row_line(c, raw).map(|_| ()));
}

/// The fields of a line; a tab behind a backslash belongs to one.
pub(super) fn split_fields(line: &[u8], raw: bool) -> impl Iterator<Item = &[u8]> {
    let mut passed = 0;
    line.split(move |b| {
        passed += 1;
        *b == b'\t' && (raw || !escaped(line, passed - 1))
    })
}

/// Whether a field without any digit is 0 of a type.
pub(super) fn is_zero_if_empty(ty: &Type) -> bool {
    ty.is_integer() && *ty != Type::Bool || ty.is_decimal() || ty.is_wide()
}

/// The error for a value that ends before its field does: ClickHouse misses what must follow.
pub(super) fn cut_off(e: Error, ty: &Type, code: Code) -> Error {
    let unread = match e.code {
        Code::CannotParseText | Code::UnexpectedDataAfterParsedValue => true,
        Code::CannotParseNumber => ty.base().is_decimal() || e.message.starts_with("Unsigned"),
        _ => false,
    };
    if unread { Error { code, ..e } } else { e }
}

/// Whether nothing but empty lines is left; they are taken then.
pub(super) fn trailing_lines(c: &mut Cursor<'_>) -> bool {
    let start = c.position();
    while matches!(c.peek(), Some(b'\n' | b'\r')) {
        c.advance(1);
    }
    let ended = c.peek().is_none();
    if !ended {
        c.seek(start);
    }
    ended
}

/// TabSeparated.
pub struct Tsv {
    raw: bool,
    names: bool,
    types: bool,
    /// No row was read yet, nor a header.
    first: bool,
    order: Vec<(Option<usize>, Type)>,
}

impl Tsv {
    pub fn new(columns: &[(String, Type)], raw: bool, names: bool, types: bool) -> Tsv {
        let order = columns.iter().enumerate().map(|(i, (_, t))| (Some(i), t.clone())).collect();
        Tsv { raw, names, types, first: true, order }
    }

    fn texts(&self, c: &mut Cursor<'_>, o: &FormatOptions) -> Result<Vec<String>> {
        let line = row_line(c, self.raw).unwrap_or_default();
        let stripped = line.strip_suffix(b"\r");
        if stripped.is_some() && !o.tsv_input_crlf {
            return Err(carriage_return());
        }
        split_fields(stripped.unwrap_or(line), self.raw)
            .enumerate()
            .map(|(before, field)| {
                check_fields(before)?;
                let mut text = Vec::new();
                if self.raw {
                    text.extend_from_slice(field)
                } else {
                    unescape(field, &mut text)?
                }
                String::from_utf8(text).map_err(|_| Error::new(Code::IncorrectData, "a column's name is not UTF-8"))
            })
            .collect()
    }
}

fn carriage_return() -> Error {
    Error::new(
        Code::IncorrectData,
        "You have carriage return (\\r, 0x0D, ASCII 13) at end of row. It's like your input data has DOS/Windows \
         style line separators, that are illegal in TabSeparated format. You must transform your file to Unix \
         format, or set input_format_tsv_crlf_end_of_line",
    )
}

/// One field of a TabSeparated row.
fn tsv_value(field: &[u8], raw: bool, ty: &Type, o: &FormatOptions, out: &mut ColumnBuilder) -> Result<()> {
    let base = ty.base();
    let no_digits = field.is_empty() || field == b"-" && base.is_signed_integer();
    if no_digits && !raw && is_zero_if_empty(base) {
        return out.append_int(0);
    }
    // Nested values hold their escapes inside their own quotes.
    if raw || compound(ty) || !field.contains(&b'\\') {
        let code = if raw { Code::UnexpectedDataAfterParsedValue } else { Code::CannotParseInputAssertionFailed };
        return parse_text(field, ty, &o.text, out).map_err(|e| cut_off(e, ty, code));
    }
    let mut text = Vec::with_capacity(field.len());
    unescape(field, &mut text)?;
    parse_text(&text, ty, &o.text, out)
}

/// A field of a TabSeparated row, or the NULL or default that it stands for.
pub(super) fn tsv_field(rows: &mut Rows, at: usize, field: &[u8], raw: bool) -> Result<()> {
    if field.is_empty() && rows.options.tsv_empty_as_default {
        return Ok(());
    }
    if field == rows.options.tsv_null {
        if rows.columns.get(at).is_some_and(|(_, ty)| ty.is_nullable()) {
            rows.builder(at)?.append_null();
            return Ok(());
        }
        if rows.takes_null_as_default(at) {
            return Ok(());
        }
    }
    rows.read(at, |ty, o, out| tsv_value(field, raw, ty, o, out)).map_err(|e| named(e, rows, at))
}

impl RowParser for Tsv {
    fn resumes(&self) -> Option<LineOf> {
        Some(LineOf::Row)
    }

    fn header(&mut self, c: &mut Cursor<'_>, rows: &mut Rows) -> Result<()> {
        skip_first_rows(c, self.raw, &rows.options);
        let (start, detects) = (c.position(), rows.options.tsv_detect_header);
        // Here it is no error of a row, which might be allowed: all rows of such a file would be left out.
        if detects && !rows.options.tsv_input_crlf && row_line(c, self.raw).is_some_and(|line| line.ends_with(b"\r")) {
            return Err(carriage_return());
        }
        c.seek(start);
        let texts = |c: &mut Cursor<'_>| self.texts(c, &rows.options);
        if let Some((names, types)) = read_header(c, rows, (self.names, self.types), detects, texts)? {
            self.order = rows.order(&names, types.as_deref())?;
            self.first &= c.hit_end();
        }
        Ok(())
    }

    fn row(&mut self, c: &mut Cursor<'_>, rows: &mut Rows, _last: bool) -> Result<Step> {
        if rows.options.tsv_skip_trailing_lines && trailing_lines(c) {
            return Ok(Step::End);
        }
        let Some(mut line) = row_line(c, self.raw) else { return Ok(Step::End) };
        if let Some(stripped) = line.strip_suffix(b"\r") {
            if rows.options.tsv_input_crlf {
                line = stripped;
            } else if self.first || self.order.last().is_some_and(|(_, t)| !t.base().is_string()) {
                return Err(carriage_return());
            }
        }
        self.first &= c.hit_end();
        if line.is_empty() && rows.options.tsv_variable_columns {
            return rows.check_cut(self.order.iter().map(|(place, _)| *place)).map(|()| Step::Row);
        }
        let mut fields = split_fields(line, self.raw);
        for (n, (place, _)) in self.order.iter().enumerate() {
            let Some(field) = fields.next() else {
                if rows.options.tsv_variable_columns && n > 0 {
                    rows.check_cut(self.order.iter().skip(n).map(|(place, _)| *place))?;
                    break;
                }
                return Err(Error::new(
                    Code::CannotParseInputAssertionFailed,
                    format!(
                        "Cannot parse input: expected '\\t' before: '\\n': line feed found after {n} of {} columns",
                        self.order.len()
                    ),
                ));
            };
            if let Some(at) = place {
                tsv_field(rows, *at, field, self.raw)?;
            }
        }
        if fields.next().is_some() && !rows.options.tsv_variable_columns {
            return Err(Error::new(
                Code::CannotParseInputAssertionFailed,
                format!("Cannot parse input: expected '\\n' before: '\\t': more than {} columns", self.order.len()),
            ));
        }
        Ok(Step::Row)
    }
}

/// [`named`] for a value that began at `start`. Only texts go on over lines: a stray quote before a number or a date takes none of
/// the rows behind it with it, where errors are allowed.
pub(super) fn failed_at(e: Error, rows: &Rows, column: usize, c: &mut Cursor<'_>, start: usize) -> Error {
    if rows.columns.get(column).is_some_and(|(_, ty)| !ty.base().is_string() && !compound(ty)) {
        c.seek(start);
    }
    named(e, rows, column)
}

/// An error that says which column it is about.
pub(super) fn named(e: Error, rows: &Rows, column: usize) -> Error {
    match rows.columns.get(column) {
        Some((name, _)) => named_by(e, name),
        None => e,
    }
}

pub(super) fn named_by(mut e: Error, name: &str) -> Error {
    e.message = format!("{}: (while reading the value of column {name})", e.message.trim_end_matches('.'));
    e
}

/// `name=value` pairs.
pub struct Tskv;

impl RowParser for Tskv {
    fn resumes(&self) -> Option<LineOf> {
        Some(LineOf::Row)
    }

    fn row(&mut self, c: &mut Cursor<'_>, rows: &mut Rows, _last: bool) -> Result<Step> {
        let start = c.position();
        let Some(line) = escaped_line(c) else { return Ok(Step::End) };
        if !c.since(start).ends_with(b"\n") {
            return Err(Error::new(
                Code::CannotReadAllData,
                "Unexpected end of stream in TSKV format: a row ends with a line feed",
            ));
        }
        let line = line.strip_suffix(b"\r").filter(|_| rows.options.tsv_input_crlf).unwrap_or(line);
        for pair in split_fields(line, false).filter(|p| !p.is_empty()) {
            let mut at = None;
            let mut escaped = false;
            for (i, b) in pair.iter().enumerate() {
                match b {
                    b'\\' if !escaped => escaped = true,
                    b'=' if !escaped => {
                        at = Some(i);
                        break;
                    }
                    _ => escaped = false,
                }
            }
            let Some(at) = at else {
                if pair == b"tskv" {
                    continue;
                }
                return Err(Error::new(Code::IncorrectData, "Found garbage after field in TSKV format: no '='"));
            };
            let mut name = Vec::new();
            unescape(pair.get(..at).unwrap_or(&[]), &mut name)?;
            let name = String::from_utf8_lossy(&name).into_owned();
            let field = pair.get(at + 1..).unwrap_or(&[]);
            let Some(place) = rows.find(&name) else {
                if rows.options.skip_unknown_fields {
                    continue;
                }
                return Err(Error::new(
                    Code::IncorrectData,
                    format!("Unknown field found while parsing TSKV format: {name}"),
                ));
            };
            rows.mention(place);
            tsv_field(rows, place, field, false)?;
        }
        rows.check_mentioned()?;
        Ok(Step::Row)
    }
}

/// Each line is one value of one String column.
pub struct LineAsString;

impl LineAsString {
    pub fn new(columns: &[(String, Type)], name: &str) -> Result<LineAsString> {
        one_string(columns, name)?;
        Ok(LineAsString)
    }
}

/// Error 36 unless there is one column, of type String.
pub(super) fn one_string(columns: &[(String, Type)], format: &str) -> Result<()> {
    match columns {
        [(_, t)] if *t.base() == Type::String => Ok(()),
        _ => Err(Error::new(
            Code::BadArguments,
            format!(
                "This input format is only suitable for tables with a single column of type String, but format {format} got {} columns",
                columns.len()
            ),
        )),
    }
}

impl RowParser for LineAsString {
    fn row(&mut self, c: &mut Cursor<'_>, rows: &mut Rows, _last: bool) -> Result<Step> {
        let Some(line) = line(c) else { return Ok(Step::End) };
        rows.builder(0)?.append_bytes(line)?;
        Ok(Step::Row)
    }
}
