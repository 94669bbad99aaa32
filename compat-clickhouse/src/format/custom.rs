//! CustomSeparated, written and read: fields and rows between delimiters that settings give.

use super::FormatOptions;
use super::csv_read::Ends;
use super::header::read_header;
use super::read::{LineOf, RowParser, Rows, Step};
use super::rule::Rule;
use super::text_read::trailing_lines;
use super::write::{Heading, Writer, heading, printers};
use crate::block::Block;
use olly_types::text::Cursor;
use olly_types::{Code, Error, Result, Type};

/// Settings `format_custom_…`.
#[derive(Clone, Debug)]
pub struct Delimiters {
    pub rule: Rule,
    pub field: Vec<u8>,
    pub row_before: Vec<u8>,
    pub row_after: Vec<u8>,
    pub row_between: Vec<u8>,
    pub result_before: Vec<u8>,
    pub result_after: Vec<u8>,
}

impl Default for Delimiters {
    fn default() -> Self {
        Delimiters {
            rule: Rule::Escaped,
            field: b"\t".to_vec(),
            row_before: Vec::new(),
            row_after: b"\n".to_vec(),
            row_between: Vec::new(),
            result_before: Vec::new(),
            result_after: Vec::new(),
        }
    }
}

pub struct Custom {
    heading: Heading,
    options: FormatOptions,
    rule: Rule,
    rows: u64,
}

impl Custom {
    /// # Errors
    /// 36 when the escaping rule is None.
    pub fn new(header: Vec<(String, Type)>, options: FormatOptions, names: bool, types: bool) -> Result<Custom> {
        let rule = options.custom.rule.for_output()?;
        Ok(Custom { heading: heading(&header, names, types), options, rule, rows: 0 })
    }

    fn row(&mut self, fields: usize, out: &mut Vec<u8>, mut write: impl FnMut(usize, &mut Vec<u8>)) {
        let d = &self.options.custom;
        if self.rows > 0 {
            out.extend_from_slice(&d.row_between);
        }
        self.rows += 1;
        out.extend_from_slice(&d.row_before);
        for i in 0..fields {
            if i > 0 {
                out.extend_from_slice(&d.field);
            }
            write(i, out);
        }
        out.extend_from_slice(&d.row_after);
    }

    fn texts(&mut self, texts: &[String], out: &mut Vec<u8>) {
        let (rule, options) = (self.rule, self.options.clone());
        self.row(texts.len(), out, |i, out| rule.write_text(texts.get(i).map_or("", |t| t), &options, out));
    }
}

impl Writer for Custom {
    fn begin(&mut self, out: &mut Vec<u8>) -> Result<()> {
        self.rows = 0;
        out.extend_from_slice(&self.options.custom.result_before);
        self.heading.clone().iter().for_each(|row| self.texts(row, out));
        Ok(())
    }

    fn block(&mut self, block: &Block, out: &mut Vec<u8>) -> Result<()> {
        let options = self.options.clone();
        let columns = printers(block, &options)?;
        let rule = self.rule;
        for row in 0..block.rows {
            self.row(columns.len(), out, |i, out| {
                if let Some(p) = columns.get(i) {
                    rule.write(p, row, &options, out);
                }
            });
        }
        Ok(())
    }

    fn end(&mut self, _summary: &super::Summary, out: &mut Vec<u8>) -> Result<()> {
        out.extend_from_slice(&self.options.custom.result_after);
        Ok(())
    }
}

/// The options by which fields are read: those of the rule CSV end before this format's delimiters.
pub fn of_fields(options: &FormatOptions) -> FormatOptions {
    let mut options = options.clone();
    options.csv.leading_blanks = true;
    options.csv.ends = Ends::FieldOrRow;
    options
}

/// Rows read.
pub struct CustomParser {
    delimiters: Delimiters,
    names: bool,
    types: bool,
    detect: bool,
    /// Blanks around fields and delimiters are none of theirs.
    spaces: bool,
    order: Vec<Option<usize>>,
}

fn expect(c: &mut Cursor<'_>, text: &[u8]) -> Result<()> {
    if c.eat_all(text) {
        return Ok(());
    }
    let wanted = String::from_utf8_lossy(text).escape_debug().to_string();
    let place = match c.peek() {
        None => "at end of stream".to_string(),
        Some(_) => format!("before: '{}'", c.excerpt()),
    };
    let text = format!("Cannot parse input: expected '{wanted}' {place}");
    Err(Error::new(Code::CannotParseInputAssertionFailed, text))
}

impl CustomParser {
    /// # Errors
    /// 36 for rules that cannot be read, or not with these delimiters.
    pub fn new(columns: &[(String, Type)], options: &FormatOptions, names: bool, types: bool) -> Result<CustomParser> {
        let delimiters = options.custom.clone();
        let rule = delimiters.rule.for_input()?;
        let ends = |d: &[u8]| matches!(d.first(), Some(b'\t' | b'\n'));
        if rule == Rule::Escaped && !(ends(&delimiters.field) && ends(&delimiters.row_after)) {
            return Err(Error::new(
                Code::BadArguments,
                "'Escaped' serialization requires delimiter after String field to start with '\\t' or '\\n'",
            ));
        }
        let order = (0..columns.len()).map(Some).collect();
        Ok(CustomParser { delimiters, names, types, detect: options.custom_detect_header, spaces: false, order })
    }

    pub fn ignoring_spaces(self, spaces: bool) -> CustomParser {
        CustomParser { spaces, ..self }
    }

    fn blanks(&self, c: &mut Cursor<'_>) {
        while self.spaces && matches!(c.peek(), Some(b' ' | b'\t')) {
            c.advance(1);
        }
    }

    /// Takes a delimiter.
    fn expect(&self, c: &mut Cursor<'_>, delimiter: &[u8]) -> Result<()> {
        self.blanks(c);
        expect(c, delimiter)?;
        self.blanks(c);
        Ok(())
    }

    /// Where only the end of all rows, or nothing, is left.
    pub(super) fn at_end(&self, c: &mut Cursor<'_>) -> bool {
        if self.delimiters.result_after.is_empty() {
            // One line feed more than the rows have is no row.
            let start = c.position();
            let ended = c.peek().is_none() || c.eat(b'\n') && c.peek().is_none();
            c.seek(start);
            return ended;
        }
        let start = c.position();
        let ended = c.eat_all(&self.delimiters.result_after) && {
            c.skip_space();
            c.peek().is_none()
        };
        if !ended {
            c.seek(start);
        }
        ended
    }

    /// Whether the delimiter of one more field is next. That of a row's end may begin with it.
    fn goes_on(&self, c: &mut Cursor<'_>) -> bool {
        let (d, start) = (&self.delimiters, c.position());
        let ended = d.row_after.len() > d.field.len() && c.eat_all(&d.row_after);
        let found = !ended && !d.field.is_empty() && c.eat_all(&d.field);
        c.seek(start);
        found
    }

    /// Behind a row's last field.
    fn close(&self, c: &mut Cursor<'_>) -> Result<()> {
        self.expect(c, &self.delimiters.row_after)?;
        let start = c.position();
        if !self.delimiters.row_between.is_empty() && !self.at_end(c) {
            c.seek(start);
            return self.expect(c, &self.delimiters.row_between);
        }
        c.seek(start);
        Ok(())
    }

    /// A row of texts, as many as there are.
    fn texts(&self, c: &mut Cursor<'_>, o: &FormatOptions) -> Result<Vec<String>> {
        self.fields(c, o, |text, _| {
            String::from_utf8(text).map_err(|_| Error::new(Code::IncorrectData, "a column's name is not UTF-8"))
        })
    }

    /// What `made` makes of each field of a row: of its text, and of its bytes with their quotes and escapes.
    pub(super) fn fields<T>(
        &self,
        c: &mut Cursor<'_>,
        o: &FormatOptions,
        made: impl Fn(Vec<u8>, &[u8]) -> Result<T>,
    ) -> Result<Vec<T>> {
        let d = &self.delimiters;
        self.expect(c, &d.row_before)?;
        let mut out = Vec::new();
        loop {
            let start = c.position();
            let text = d.rule.read_text(c, o)?;
            let bytes = c.since(start);
            // Blanks behind a name without quotes are a part of it, unlike in CSV itself.
            let is_bare = d.rule == Rule::Csv && !matches!(bytes.first(), Some(b'"' | b'\''));
            out.push(made(if is_bare { bytes.to_vec() } else { text }, bytes)?);
            if out.len() as u64 > olly_types::limits::COLUMNS * 4 {
                return Err(Error::new(Code::TooManyColumns, "too many names in a row of CustomSeparated"));
            }
            self.blanks(c);
            if !self.goes_on(c) {
                break;
            }
            self.expect(c, &d.field)?;
        }
        self.close(c)?;
        Ok(out)
    }
}

impl RowParser for CustomParser {
    fn resumes(&self) -> Option<LineOf> {
        let d = &self.delimiters;
        (d.row_after == b"\n" && d.row_between.is_empty() && !d.field.contains(&b'\n')).then_some(LineOf::Error)
    }

    fn header(&mut self, c: &mut Cursor<'_>, rows: &mut Rows) -> Result<()> {
        if c.peek().is_none() {
            return Ok(());
        }
        self.expect(c, &self.delimiters.result_before)?;
        let texts = |c: &mut Cursor<'_>| self.texts(c, &rows.options);
        if let Some((names, types)) = read_header(c, rows, (self.names, self.types), self.detect, texts)? {
            self.order = rows.order(&names, types.as_deref())?.into_iter().map(|(place, _)| place).collect();
        }
        Ok(())
    }

    fn row(&mut self, c: &mut Cursor<'_>, rows: &mut Rows, _last: bool) -> Result<Step> {
        if self.at_end(c) || rows.options.custom_skip_trailing_lines && trailing_lines(c) {
            return Ok(Step::End);
        }
        self.expect(c, &self.delimiters.row_before)?;
        let variable = rows.options.custom_variable_columns;
        for (i, place) in self.order.iter().enumerate() {
            if i > 0 {
                if variable && !self.goes_on(c) {
                    rows.check_cut(self.order.iter().skip(i).copied())?;
                    break;
                }
                self.expect(c, &self.delimiters.field)?;
            }
            rows.options.csv.ends = if variable || i + 1 == self.order.len() { Ends::FieldOrRow } else { Ends::Field };
            self.delimiters.rule.read(c, rows, *place)?;
        }
        while variable && self.goes_on(c) {
            self.expect(c, &self.delimiters.field)?;
            self.delimiters.rule.read(c, rows, None)?;
        }
        self.close(c)?;
        Ok(Step::Row)
    }
}
