//! CSV, read.

use super::FormatOptions;
use super::checks::check_fields;
use super::header::read_header;
use super::read::{LineOf, RowParser, Rows, Step};
use super::text_read::{cut_off, failed_at, is_zero_if_empty, line, trailing_lines};
use olly_types::text::{ColumnBuilder, Cursor, parse_text};
use olly_types::{Code, Error, Result, Type};

/// Settings `input_format_csv_…` that change how a field is read.
#[derive(Clone, Copy, Debug)]
pub struct CsvInput {
    /// `allow_cr_end_of_line`
    pub cr_ends_lines: bool,
    /// `allow_whitespace_or_tab_as_delimiter`: blanks around fields are theirs.
    pub blanks_delimit: bool,
    /// `arrays_as_nested_csv`
    pub nested_arrays: bool,
    /// `deserialize_separate_columns_into_tuple`
    pub tuples_apart: bool,
    /// `missing_nullable_as_empty_string`
    pub missing_as_empty: bool,
    /// `format_csv_allow_double_quotes`
    pub double_quotes: bool,
    /// `skip_trailing_empty_lines`
    pub skip_trailing_lines: bool,
    /// `enum_as_number`
    pub enum_as_number: bool,
    /// Blanks before a field are its own, as by the rule CSV of other formats.
    pub leading_blanks: bool,
    pub ends: Ends,
}

/// What ends a field without quotes, beside the end of its line.
#[derive(Clone, Copy, Debug)]
pub enum Ends {
    /// `format_csv_delimiter`
    Delimiter,
    /// That, or `]`: the field may be the last of an array.
    DelimiterOrBracket,
    /// `format_custom_field_delimiter`
    Field,
    /// That, or `format_custom_row_after_delimiter`: the field may be the last of its row.
    FieldOrRow,
}

impl Default for CsvInput {
    fn default() -> Self {
        CsvInput {
            cr_ends_lines: false,
            blanks_delimit: false,
            nested_arrays: false,
            tuples_apart: true,
            missing_as_empty: false,
            double_quotes: true,
            skip_trailing_lines: false,
            enum_as_number: false,
            leading_blanks: false,
            ends: Ends::Delimiter,
        }
    }
}

pub struct Csv {
    names: bool,
    types: bool,
    order: Vec<(Option<usize>, Type)>,
}

/// A field's text and whether it stood in quotes.
pub(super) struct Field {
    pub text: Vec<u8>,
    pub quoted: bool,
    /// It is what stands for NULL, with no blank behind it.
    pub null: bool,
}

impl Csv {
    /// # Errors
    /// 36 for delimiters that values may hold.
    pub fn new(columns: &[(String, Type)], names: bool, types: bool, o: &FormatOptions) -> Result<Csv> {
        if b" \t\"'.UL".contains(&o.csv_delimiter) && !o.csv.blanks_delimit {
            let text = format!(
                "CSV format may not work correctly with delimiter '{}'. Try use CustomSeparated format instead",
                o.csv_delimiter as char
            );
            return Err(Error::new(Code::BadArguments, text));
        }
        let order = columns.iter().enumerate().map(|(i, (_, t))| (Some(i), t.clone())).collect();
        Ok(Csv { names, types, order })
    }

    fn texts(c: &mut Cursor<'_>, o: &FormatOptions) -> Result<Vec<String>> {
        let mut out = Vec::new();
        loop {
            check_fields(out.len())?;
            let text = field(c, o)?.text;
            out.push(
                String::from_utf8(text).map_err(|_| Error::new(Code::IncorrectData, "a column's name is not UTF-8"))?,
            );
            if !delimiter(c, o) {
                break;
            }
        }
        line_end(c, o)?;
        Ok(out)
    }
}

/// `input_format_csv_skip_first_lines`, which counts rows: a field in quotes may have several lines.
pub(super) fn skip_first_rows(c: &mut Cursor<'_>, o: &FormatOptions) -> Result<()> {
    for _ in 0..o.csv_skip_lines {
        if c.peek().is_none() {
            break;
        }
        field(c, o)?;
        while delimiter(c, o) {
            field(c, o)?;
        }
        // It need be no CSV.
        if line_end(c, o).is_err() {
            line(c);
        }
    }
    Ok(())
}

fn blanks(c: &mut Cursor<'_>, o: &FormatOptions) {
    while !o.csv.blanks_delimit && c.peek().is_some_and(|b| matches!(b, b' ' | b'\t') && b != o.csv_delimiter) {
        c.advance(1);
    }
}

pub(super) fn delimiter(c: &mut Cursor<'_>, o: &FormatOptions) -> bool {
    blanks(c, o);
    c.eat(o.csv_delimiter)
}

pub(super) fn line_end(c: &mut Cursor<'_>, o: &FormatOptions) -> Result<()> {
    match c.peek() {
        None => Ok(()),
        Some(b'\n') => {
            c.advance(1);
            c.eat(b'\r');
            Ok(())
        }
        Some(b'\r') => {
            c.advance(1);
            if c.eat(b'\n') || o.csv.cr_ends_lines {
                return Ok(());
            }
            Err(Error::new(
                Code::IncorrectData,
                "Cannot parse CSV format: found \\r (CR) not followed by \\n (LF). Line must end by \\n (LF) or \\r\\n (CR LF) or \\n\\r",
            ))
        }
        Some(_) => Err(Error::new(Code::IncorrectData, format!("Expected end of line before: '{}'", c.excerpt()))),
    }
}

/// The length of the field without quotes that `rest` begins with, and whether blanks at its end are its own: in ClickHouse they
/// are before a delimiter of several bytes.
fn bare_end(rest: &[u8], o: &FormatOptions, ends: Ends) -> (usize, bool) {
    let row: &[u8] = match ends {
        Ends::Delimiter | Ends::DelimiterOrBracket => {
            let closes = |b: &u8| *b == b']' && matches!(ends, Ends::DelimiterOrBracket);
            let stop = |b: &u8| *b == o.csv_delimiter || matches!(b, b'\n' | b'\r') || closes(b);
            return (rest.iter().position(stop).unwrap_or(rest.len()), false);
        }
        Ends::Field => &[],
        Ends::FieldOrRow => &o.custom.row_after,
    };
    for (at, b) in rest.iter().enumerate() {
        let here = rest.get(at..).unwrap_or_default();
        match [row, o.custom.field.as_slice()].into_iter().find(|d| !d.is_empty() && here.starts_with(d)) {
            Some(found) => return (at, found.len() > 1),
            None if matches!(b, b'\n' | b'\r') => return (at, false),
            None => {}
        }
    }
    (rest.len(), false)
}

pub(super) fn field(c: &mut Cursor<'_>, o: &FormatOptions) -> Result<Field> {
    field_until(c, o, o.csv.ends)
}

fn field_until(c: &mut Cursor<'_>, o: &FormatOptions, ends: Ends) -> Result<Field> {
    if o.csv_trim_whitespaces && !o.csv.leading_blanks {
        blanks(c, o);
    }
    let mut text = Vec::new();
    let quote = match c.peek() {
        Some(b'"') if o.csv.double_quotes => b'"',
        Some(b'\'') if o.csv_allow_single_quotes => b'\'',
        _ => {
            let rest = c.rest();
            let (n, keeps_blanks) = bare_end(rest, o, ends);
            c.advance(n);
            if n == rest.len() {
                c.peek();
            }
            let mut raw = rest.get(..n).unwrap_or(&[]);
            let null = raw == o.csv_null.as_slice();
            if o.csv_trim_whitespaces && !keeps_blanks {
                while let [head @ .., b' ' | b'\t'] = raw {
                    raw = head;
                }
            }
            text.extend_from_slice(raw);
            return Ok(Field { text, quoted: false, null });
        }
    };
    c.advance(1);
    loop {
        let rest = c.rest();
        let plain = rest.iter().take_while(|b| **b != quote).count();
        text.extend_from_slice(rest.get(..plain).unwrap_or(&[]));
        c.advance(plain);
        if c.next().is_none() {
            return Err(Error::new(Code::CannotParseQuotedString, "Cannot parse CSV: expected closing quote"));
        }
        if !c.eat(quote) {
            return Ok(Field { text, quoted: true, null: false });
        }
        text.push(quote);
    }
}

/// Whether the field that begins here has no byte.
fn is_empty(c: &mut Cursor<'_>, o: &FormatOptions) -> bool {
    // The reader will go through the field: here no more is looked at than its longest end takes, usually one byte.
    let (rest, longest) = (c.rest(), o.custom.field.len().max(o.custom.row_after.len()).max(1));
    c.peek().is_none() || bare_end(rest.get(..longest).unwrap_or(rest), o, o.csv.ends).0 == 0
}

/// Numbers, times and addresses may stand in single quotes whatever `format_csv_allow_single_quotes` says, which is about texts.
fn takes_single_quotes(ty: &Type) -> bool {
    is_zero_if_empty(ty)
        || ty.is_float()
        || ty.is_temporal()
        || matches!(ty, Type::Time(_) | Type::Uuid | Type::Ipv4 | Type::Ipv6)
}

/// Reads a column of a row. One empty field stands for its default, however many fields a value of it takes.
fn column_value(c: &mut Cursor<'_>, ty: &Type, o: &FormatOptions, out: &mut ColumnBuilder) -> Result<()> {
    if matches!(ty.unnamed(), Type::Tuple(_)) && o.csv_empty_as_default {
        if o.csv_trim_whitespaces && !o.csv.leading_blanks {
            blanks(c, o);
        }
        if is_empty(c, o) {
            return Ok(());
        }
    }
    // ClickHouse trims a text where it finds what ends it: blanks at the very end of the data stay.
    let rest = c.rest();
    if matches!(rest.last(), Some(b' ' | b'\t'))
        && o.csv_trim_whitespaces
        && ty.base().is_string()
        && bare_end(rest, o, o.csv.ends).0 == rest.len()
    {
        if !o.csv.leading_blanks {
            blanks(c, o);
        }
        return csv_value(c, ty, &FormatOptions { csv_trim_whitespaces: false, ..o.clone() }, out).map(|_| ());
    }
    csv_value(c, ty, o, out).map(|_| ())
}

/// Reads a value; false where the field stands for the column's default.
pub(super) fn csv_value(c: &mut Cursor<'_>, ty: &Type, o: &FormatOptions, out: &mut ColumnBuilder) -> Result<bool> {
    value_until(c, ty, o, o.csv.ends, out)
}

fn value_until(c: &mut Cursor<'_>, ty: &Type, o: &FormatOptions, ends: Ends, out: &mut ColumnBuilder) -> Result<bool> {
    // A tuple's elements are columns of their own, with CSV's delimiter between them in other formats too.
    if let Type::Tuple(elements) = ty.unnamed()
        && !elements.is_empty()
        && o.csv.tuples_apart
    {
        let parts = out.parts()?;
        for (i, ((_, t), part)) in elements.iter().zip(parts).enumerate() {
            if i > 0 && !delimiter(c, o) {
                return Err(Error::new(Code::IncorrectData, "a tuple has too few columns"));
            }
            let own = if i + 1 < elements.len() { Ends::Delimiter } else { ends };
            if !value_until(c, t, o, own, part)? {
                part.append_blank();
            }
        }
        out.close_tuple()?;
        return Ok(true);
    }
    let mut f = field_until(c, o, ends)?;
    if let [b'\'', inner @ .., b'\''] = f.text.as_slice()
        && !f.quoted
        && !f.null
        && takes_single_quotes(ty.base())
    {
        f = Field { text: inner.to_vec(), quoted: true, null: false };
    }
    // Nothing is 0 in quotes, and where another value or the line's end follows.
    let is_zero = f.text.is_empty() && is_zero_if_empty(ty.base()) && (f.quoted || c.peek().is_some());
    if !f.quoted {
        // Under this setting ClickHouse trims a field before it looks at it.
        let is_trimmed_first = o.csv_default_on_bad_values && matches!(ends, Ends::Delimiter);
        let is_null = f.null || is_trimmed_first && f.text == o.csv_null;
        // Where NULL is the empty text, that is the default first.
        if is_null && !(f.text.is_empty() && o.csv_empty_as_default) {
            if ty.is_nullable() {
                out.append_null();
                return Ok(true);
            }
            if o.text.null_as_default {
                return Ok(false);
            }
        }
        if f.text.is_empty() && o.csv.missing_as_empty && ty.is_nullable() && ty.base().is_string() {
            return out.append_bytes(b"").map(|()| true);
        }
        if f.text.is_empty() && o.csv_empty_as_default {
            return Ok(false);
        }
        if f.text.is_empty() && ty.is_nullable() && !ty.base().is_string() && !ty.base().is_integer() && !is_zero {
            out.append_null();
            return Ok(true);
        }
    }
    let last = matches!(c.peek(), None | Some(b'\n' | b'\r'));
    let code = if last && !f.quoted { Code::IncorrectData } else { Code::CannotParseInputAssertionFailed };
    let base = ty.base();
    if is_zero {
        return out.append_int(0).map(|()| true);
    }
    if f.quoted && *base == Type::Bool {
        let text = format!("Cannot parse boolean value here: '\"{}\"'", String::from_utf8_lossy(&f.text));
        return Err(Error::new(Code::CannotParseBool, text));
    }
    let read = match ty.unnamed() {
        // Its brackets may be missing.
        Type::Array(_) if !o.csv.nested_arrays && !f.text.trim_ascii_start().starts_with(b"[") => {
            parse_text(&[&b"["[..], &f.text, b"]"].concat(), ty, &o.text, out)
        }
        Type::Array(element)
            if o.csv.nested_arrays && matches!(ty, Type::Array(_) | Type::SimpleAggregateFunction(..)) =>
        {
            nested(&f.text, element, o, out)
        }
        _ if ty.base().is_string() => parse_text(&f.text, ty, &o.text, out),
        // A member's name may begin or end with a blank.
        _ if matches!(base, Type::Enum8(_) | Type::Enum16(_)) && !o.text.enum_as_number => {
            parse_text(&f.text, ty, &o.text, out).or_else(|_| parse_text(f.text.trim_ascii(), ty, &o.text, out))
        }
        _ if base.is_enum() && !f.text.trim_ascii().iter().all(|b| matches!(b, b'0'..=b'9' | b'+' | b'-')) => {
            let text =
                format!("'{}' is no number, as input_format_csv_enum_as_number asks", String::from_utf8_lossy(&f.text));
            Err(Error::new(code, text))
        }
        // Blanks around a number or a time are no part of it, whatever `trim_whitespaces` says of texts.
        _ => parse_text(f.text.trim_ascii(), ty, &o.text, out),
    };
    match read {
        Err(_) if o.csv_default_on_bad_values => Ok(false),
        read => read.map(|()| true).map_err(|e| cut_off(e, ty, code)),
    }
}

/// An array whose elements are fields of CSV again, with brackets around them or without.
fn nested(text: &[u8], element: &Type, o: &FormatOptions, out: &mut ColumnBuilder) -> Result<()> {
    let mut c = Cursor::whole(text);
    let open = c.eat(b'[');
    let ended = |c: &mut Cursor<'_>| if open { c.eat(b']') } else { c.peek().is_none() };
    blanks(&mut c, o);
    let mut first = true;
    while !ended(&mut c) {
        if !first {
            c.expect(b',')?;
        }
        first = false;
        let items = out.next_item()?;
        let rest = c.rest();
        let whole = rest.first().is_some_and(|b| matches!(b, b'"' | b'\'')) || element.base().is_string();
        let read = if matches!(element.unnamed(), Type::Tuple(_)) {
            value_until(&mut c, element, o, if open { Ends::DelimiterOrBracket } else { Ends::Delimiter }, items)?
        } else if whole || matches!(element, Type::Array(_) | Type::Map(..)) {
            value_until(&mut c, element, o, Ends::Delimiter, items)?
        } else {
            let n = rest.iter().position(|b| matches!(b, b',' | b']')).unwrap_or(rest.len());
            c.advance(n);
            csv_value(&mut Cursor::whole(rest.get(..n).unwrap_or_default()), element, o, items)?
        };
        if !read {
            items.append_blank();
        }
        blanks(&mut c, o);
    }
    out.close_list()
}

impl RowParser for Csv {
    fn resumes(&self) -> Option<LineOf> {
        Some(LineOf::Error)
    }

    fn header(&mut self, c: &mut Cursor<'_>, rows: &mut Rows) -> Result<()> {
        skip_first_rows(c, &rows.options)?;
        let texts = |c: &mut Cursor<'_>| Csv::texts(c, &rows.options);
        let detects = rows.options.csv_detect_header;
        if let Some((mut names, mut types)) = read_header(c, rows, (self.names, self.types), detects, texts)? {
            fold_tuples(&mut names, types.as_mut(), &rows.columns);
            self.order = rows.order(&names, types.as_deref())?;
        }
        Ok(())
    }

    fn row(&mut self, c: &mut Cursor<'_>, rows: &mut Rows, _last: bool) -> Result<Step> {
        if c.peek().is_none() || rows.options.csv.skip_trailing_lines && trailing_lines(c) {
            return Ok(Step::End);
        }
        for (n, (place, ty)) in self.order.iter().enumerate() {
            if n > 0 && !delimiter(c, &rows.options) {
                if rows.options.csv_variable_columns {
                    rows.check_cut(self.order.iter().skip(n).map(|(place, _)| *place))?;
                    break;
                }
                return Err(Error::new(
                    Code::CannotParseInputAssertionFailed,
                    format!(
                        "Cannot parse input: expected '{}' before: '{}': the row has {n} of {} columns",
                        rows.options.csv_delimiter as char,
                        c.excerpt(),
                        self.order.len()
                    ),
                ));
            }
            match place {
                Some(at) => {
                    let start = c.position();
                    let read = rows.read(*at, |ty, o, out| column_value(c, ty, o, out));
                    read.map_err(|e| failed_at(e, rows, *at, c, start))?;
                }
                None => {
                    let mut skipped = ColumnBuilder::new(ty);
                    skipped.within(&rows.room);
                    column_value(c, ty, &rows.options, &mut skipped)?;
                }
            }
        }
        blanks(c, &rows.options);
        while rows.options.csv_variable_columns && delimiter(c, &rows.options) {
            field(c, &rows.options)?;
        }
        // A delimiter may follow the last field.
        if delimiter(c, &rows.options) {
            blanks(c, &rows.options);
        }
        line_end(c, &rows.options)?;
        Ok(Step::Row)
    }
}

/// A tuple is written as one column per element (`t.a`, `t.b`): where all of them stand side by side in a header, the tuple
/// stands in their place. (ClickHouse does not know its own header again, and skips the columns.)
fn fold_tuples(names: &mut Vec<String>, mut types: Option<&mut Vec<String>>, columns: &[(String, Type)]) {
    for (name, ty) in columns.iter().filter(|(_, t)| matches!(t.unnamed(), Type::Tuple(_))) {
        if names.contains(name) {
            continue;
        }
        let mut parts = Vec::new();
        super::csv::flatten(name, ty, &mut parts);
        let Some(at) = names.windows(parts.len()).position(|w| w.iter().zip(&parts).all(|(a, (b, _))| a == b)) else {
            continue;
        };
        let range = at..at + parts.len();
        if let Some(types) = &mut types {
            let same =
                types.get(range.clone()).is_some_and(|t| t.iter().zip(&parts).all(|(a, (_, b))| *a == b.to_string()));
            if !same {
                continue;
            }
            types.splice(range.clone(), [ty.to_string()]);
        }
        names.splice(range, [name.clone()]);
    }
}
