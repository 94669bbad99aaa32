//! The JSON family, written.

use super::FormatOptions;
use super::write::{Heading, Row, Rows, Summary, Writer, all_rows, heading, printers};
use crate::block::Block;
use olly_types::text::{Printer, Style, TextOptions, write_float64, write_json_string};
use olly_types::{Result, Type};

/// A value, or its text in quotes.
pub(super) fn value(p: &Printer<'_>, row: usize, strings: bool, pretty: Option<usize>, out: &mut Vec<u8>) {
    if strings && p.options().ascii_null && p.is_null(row) {
        out.extend_from_slice(b"\"NULL\"");
    } else if strings {
        let mut text = Vec::new();
        p.write(row, Style::Raw, &mut text);
        write_json_string(&text, p.options().json_escape_forward_slashes, out);
    } else if let Some(indent) = pretty {
        p.write_json_pretty(row, indent, out);
    } else {
        p.write(row, Style::Json, out);
    }
}

pub(super) fn name(text: &str, options: &TextOptions, out: &mut Vec<u8>) {
    write_json_string(text.as_bytes(), options.json_escape_forward_slashes, out);
}

/// Bytes from `start` on that are no UTF-8 become U+FFFD, one for each run of them, as ClickHouse's JSON format writes them.
pub(super) fn valid_utf8(out: &mut Vec<u8>, start: usize) {
    let Some(written) = out.get(start..).filter(|w| std::str::from_utf8(w).is_err()) else { return };
    const REPLACEMENT: &[u8] = "\u{fffd}".as_bytes();
    let mut valid: Vec<u8> = Vec::with_capacity(written.len());
    for chunk in written.utf8_chunks() {
        valid.extend_from_slice(chunk.valid().as_bytes());
        if !chunk.invalid().is_empty() && !valid.ends_with(REPLACEMENT) {
            valid.extend_from_slice(REPLACEMENT);
        }
    }
    out.truncate(start);
    out.extend_from_slice(&valid);
}

/// An error's text as a field.
fn exception(message: &str, options: &FormatOptions, out: &mut Vec<u8>) {
    out.extend_from_slice(b"\"exception\": ");
    name(message, &options.text, out);
}

/// The same as the last of the objects that are rows, with the end of their array if they are in one.
fn exception_row(message: &str, options: &FormatOptions, follows: bool, out: &mut Vec<u8>) {
    let is_array = options.json_array_of_rows;
    out.extend_from_slice(if is_array && follows { b",\n{" } else { b"{" });
    exception(message, options, out);
    out.extend_from_slice(if is_array { b"}\n]\n" } else { b"}\n" });
}

pub(super) fn tabs(n: usize, out: &mut Vec<u8>) {
    out.resize(out.len() + n, b'\t');
}

/// Names of an object's fields, each with what stands before its value.
struct Keys(Vec<Vec<u8>>);

impl Keys {
    fn of<'a>(names: impl Iterator<Item = &'a String>, options: &TextOptions) -> Keys {
        let key = |(i, n): (usize, &String)| {
            let mut key = if i > 0 { b",".to_vec() } else { Vec::new() };
            name(n, options, &mut key);
            key.push(b':');
            key
        };
        Keys(names.enumerate().map(key).collect())
    }

    /// `{"a":1,…}`
    fn object<'p, 'a: 'p>(
        &self,
        columns: impl Iterator<Item = &'p Printer<'a>>,
        row: usize,
        strings: bool,
        out: &mut Vec<u8>,
    ) {
        out.push(b'{');
        for (c, key) in columns.zip(&self.0) {
            out.extend_from_slice(key);
            value(c, row, strings, None, out);
        }
        out.push(b'}');
    }
}

/// A row as an object without line feeds.
pub(super) fn flat_row(
    header: &[(String, Type)],
    columns: &[Printer<'_>],
    row: usize,
    strings: bool,
    options: &TextOptions,
    out: &mut Vec<u8>,
) {
    Keys::of(header.iter().map(|(n, _)| n), options).object(columns.iter(), row, strings, out);
}

/// `{"a":1,…}` a line.
pub struct EachRow {
    options: FormatOptions,
    strings: bool,
    has_rows: bool,
}

impl EachRow {
    pub fn new(options: FormatOptions, strings: bool) -> EachRow {
        EachRow { options, strings, has_rows: false }
    }
}

impl Rows for EachRow {
    fn row_of<'a>(&'a self, block: &'a Block) -> Result<Row<'a>> {
        let columns = printers(block, &self.options)?;
        let keys = Keys::of(block.columns.iter().map(|(n, ..)| n), &self.options.text);
        Ok(Box::new(move |row: usize, out: &mut Vec<u8>| {
            let start = out.len();
            keys.object(columns.iter(), row, self.strings, out);
            if self.options.json_validate_utf8 {
                valid_utf8(out, start);
            }
            if !self.options.json_array_of_rows {
                out.push(b'\n');
            }
        }))
    }

    fn between(&self) -> &'static str {
        if self.options.json_array_of_rows { ",\n" } else { "" }
    }
}

impl Writer for EachRow {
    fn begin(&mut self, out: &mut Vec<u8>) -> Result<()> {
        self.has_rows = false;
        if self.options.json_array_of_rows {
            out.extend_from_slice(b"[\n");
        }
        Ok(())
    }

    fn block(&mut self, block: &Block, out: &mut Vec<u8>) -> Result<()> {
        all_rows(self, block, self.has_rows, out)?;
        self.has_rows |= block.rows > 0;
        Ok(())
    }

    fn fail(&mut self, message: &str, out: &mut Vec<u8>) -> bool {
        exception_row(message, &self.options, self.has_rows, out);
        true
    }

    fn bare(&self) -> Option<&dyn Rows> {
        if self.options.json_array_of_rows { None } else { Some(self) }
    }

    fn end(&mut self, _summary: &Summary, out: &mut Vec<u8>) -> Result<()> {
        if self.options.json_array_of_rows {
            out.extend_from_slice(b"\n]\n");
        }
        Ok(())
    }
}

/// `"row_1": {"a":1,…}` in one object; a column may give the names.
pub struct ObjectEachRow {
    options: FormatOptions,
    /// The column of names.
    named: Option<usize>,
    rows: u64,
}

/// The column of the setting `format_json_object_each_row_column_for_object_name`.
///
/// # Errors
/// 36 when there is no such column, or it is no String.
pub(super) fn column_of_names(columns: &[(String, Type)], options: &FormatOptions) -> Result<Option<usize>> {
    let name = &options.json_column_for_object_name;
    if name.is_empty() {
        return Ok(None);
    }
    let bad = |what: &str| {
        let setting = "format_json_object_each_row_column_for_object_name";
        olly_types::Error::new(
            olly_types::Code::BadArguments,
            format!("Column name '{name}' from setting {setting} {what}"),
        )
    };
    match columns.iter().position(|(n, _)| n == name) {
        None => Err(bad("doesn't exists in header")),
        Some(at) if columns.get(at).is_some_and(|(_, t)| *t == Type::String) => Ok(Some(at)),
        Some(_) => Err(bad("must have String type")),
    }
}

impl ObjectEachRow {
    /// # Errors
    /// As [`column_of_names`].
    pub fn new(header: &[(String, Type)], options: FormatOptions) -> Result<ObjectEachRow> {
        let named = column_of_names(header, &options)?;
        Ok(ObjectEachRow { options, named, rows: 0 })
    }
}

impl Writer for ObjectEachRow {
    fn begin(&mut self, out: &mut Vec<u8>) -> Result<()> {
        out.extend_from_slice(b"{\n");
        Ok(())
    }

    fn block(&mut self, block: &Block, out: &mut Vec<u8>) -> Result<()> {
        let columns = printers(block, &self.options)?;
        let shown = |i: &usize| self.named != Some(*i);
        let keys = Keys::of(
            block.columns.iter().enumerate().filter(|(i, _)| shown(i)).map(|(_, (n, ..))| n),
            &self.options.text,
        );
        for row in 0..block.rows {
            out.extend_from_slice(if self.rows > 0 { b",\n\t" } else { b"\t" });
            self.rows += 1;
            match self.named.and_then(|at| columns.get(at)) {
                // As it is: ClickHouse escapes nothing here.
                Some(names) => {
                    out.push(b'"');
                    names.write(row, Style::Raw, out);
                    out.push(b'"');
                }
                None => name(&format!("row_{}", self.rows), &self.options.text, out),
            }
            out.extend_from_slice(b": ");
            let fields = columns.iter().enumerate().filter(|(i, _)| shown(i)).map(|(_, c)| c);
            let start = out.len();
            keys.object(fields, row, false, out);
            if self.options.json_validate_utf8 {
                valid_utf8(out, start);
            }
        }
        Ok(())
    }

    fn end(&mut self, _summary: &Summary, out: &mut Vec<u8>) -> Result<()> {
        out.extend_from_slice(b"\n}\n");
        Ok(())
    }

    fn fail(&mut self, message: &str, out: &mut Vec<u8>) -> bool {
        out.extend_from_slice(if self.rows > 0 { b",\n\t" } else { b"\t" });
        exception(message, &self.options, out);
        out.extend_from_slice(b"\n}\n");
        true
    }
}

/// `{…}` over several lines, indented by four spaces.
pub struct PrettyEachRow {
    options: FormatOptions,
    rows: u64,
}

impl PrettyEachRow {
    pub fn new(options: FormatOptions) -> PrettyEachRow {
        PrettyEachRow { options, rows: 0 }
    }
}

impl Writer for PrettyEachRow {
    fn begin(&mut self, out: &mut Vec<u8>) -> Result<()> {
        self.rows = 0;
        if self.options.json_array_of_rows {
            out.extend_from_slice(b"[\n");
        }
        Ok(())
    }

    fn end(&mut self, _summary: &Summary, out: &mut Vec<u8>) -> Result<()> {
        if self.options.json_array_of_rows {
            out.extend_from_slice(b"\n]\n");
        }
        Ok(())
    }

    fn fail(&mut self, message: &str, out: &mut Vec<u8>) -> bool {
        exception_row(message, &self.options, self.rows > 0, out);
        true
    }

    fn block(&mut self, block: &Block, out: &mut Vec<u8>) -> Result<()> {
        let columns = printers(block, &self.options)?;
        let mut text = Vec::new();
        for row in 0..block.rows {
            text.clear();
            if self.options.json_array_of_rows && self.rows > 0 {
                out.extend_from_slice(b",\n");
            }
            self.rows += 1;
            object_lines(block, &columns, row, (false, true), 0, &mut text);
            if self.options.json_validate_utf8 {
                valid_utf8(&mut text, 0);
            }
            // Tabs inside of values are escaped.
            for b in &text {
                if *b == b'\t' { out.extend_from_slice(b"    ") } else { out.push(*b) }
            }
            if !self.options.json_array_of_rows {
                out.push(b'\n');
            }
        }
        Ok(())
    }
}

/// A row as an object with a field a line, which ends at `indent` tabs. `pretty`: nested values take lines of their own.
fn object_lines(
    block: &Block,
    columns: &[Printer<'_>],
    row: usize,
    (strings, pretty): (bool, bool),
    indent: usize,
    out: &mut Vec<u8>,
) {
    out.extend_from_slice(b"{\n");
    for (i, (c, (n, ..))) in columns.iter().zip(&block.columns).enumerate() {
        if i > 0 {
            out.extend_from_slice(b",\n");
        }
        tabs(indent + 1, out);
        name(n, c.options(), out);
        out.extend_from_slice(b": ");
        value(c, row, strings, pretty.then_some(indent + 1), out);
    }
    out.push(b'\n');
    tabs(indent, out);
    out.push(b'}');
}

/// `[1, "a"]` a line.
pub struct CompactEachRow {
    heading: Heading,
    options: FormatOptions,
    strings: bool,
}

impl CompactEachRow {
    pub fn new(header: Vec<(String, Type)>, options: FormatOptions, names: bool, types: bool, strings: bool) -> Self {
        CompactEachRow { heading: heading(&header, names, types), options, strings }
    }

    fn texts(&self, texts: &[String], out: &mut Vec<u8>) {
        out.push(b'[');
        for (i, t) in texts.iter().enumerate() {
            if i > 0 {
                out.extend_from_slice(b", ");
            }
            name(t, &self.options.text, out);
        }
        out.extend_from_slice(b"]\n");
    }
}

impl Rows for CompactEachRow {
    fn row_of<'a>(&'a self, block: &'a Block) -> Result<Row<'a>> {
        let columns = printers(block, &self.options)?;
        Ok(Box::new(move |row: usize, out: &mut Vec<u8>| {
            let start = out.len();
            compact_row(&columns, row, self.strings, out);
            if self.options.json_validate_utf8 {
                valid_utf8(out, start);
            }
            out.push(b'\n');
        }))
    }
}

impl Writer for CompactEachRow {
    fn begin(&mut self, out: &mut Vec<u8>) -> Result<()> {
        self.heading.iter().for_each(|row| self.texts(row, out));
        Ok(())
    }

    fn block(&mut self, block: &Block, out: &mut Vec<u8>) -> Result<()> {
        all_rows(self, block, false, out)
    }

    fn fail(&mut self, message: &str, out: &mut Vec<u8>) -> bool {
        self.texts(&[message.to_string()], out);
        true
    }

    fn bare(&self) -> Option<&dyn Rows> {
        if self.heading.is_empty() { Some(self) } else { None }
    }
}

pub(super) fn compact_row(columns: &[Printer<'_>], row: usize, strings: bool, out: &mut Vec<u8>) {
    out.push(b'[');
    for (i, c) in columns.iter().enumerate() {
        if i > 0 {
            out.extend_from_slice(b", ");
        }
        value(c, row, strings, None, out);
    }
    out.push(b']');
}

/// JSON and JSONCompact: meta, data, totals, extremes, counts.
pub struct Json {
    header: Vec<(String, Type)>,
    options: FormatOptions,
    compact: bool,
    strings: bool,
    rows: u64,
}

impl Json {
    pub fn new(header: Vec<(String, Type)>, options: FormatOptions, compact: bool, strings: bool) -> Json {
        Json { header, options, compact, strings, rows: 0 }
    }

    /// `pretty`: nested values take lines of their own. In totals and extremes they never do, as in ClickHouse.
    fn row(&self, block: &Block, columns: &[Printer<'_>], row: usize, indent: usize, pretty: bool, out: &mut Vec<u8>) {
        if self.compact {
            return compact_row(columns, row, self.strings, out);
        }
        object_lines(block, columns, row, (self.strings, pretty), indent, out);
    }

    /// The beginning, up to the name of what holds the rows.
    pub(super) fn meta(&self, out: &mut Vec<u8>) {
        out.extend_from_slice(b"{\n\t\"meta\":\n\t[\n");
        for (i, (n, t)) in self.header.iter().enumerate() {
            if i > 0 {
                out.extend_from_slice(b",\n");
            }
            out.extend_from_slice(b"\t\t{\n\t\t\t\"name\": ");
            name(n, &self.options.text, out);
            out.extend_from_slice(b",\n\t\t\t\"type\": ");
            name(&t.to_string(), &self.options.text, out);
            out.extend_from_slice(b"\n\t\t}");
        }
        out.extend_from_slice(b"\n\t],\n\n\t\"data\":\n");
    }

    /// What follows the rows.
    pub(super) fn tail(&self, s: &Summary, rows: u64, out: &mut Vec<u8>) -> Result<()> {
        if let Some(block) = s.totals.as_ref().filter(|b| b.rows > 0) {
            let columns = printers(block, &self.options)?;
            out.extend_from_slice(if self.compact { b",\n\n\t\"totals\": " } else { b",\n\n\t\"totals\":\n\t" });
            let start = out.len();
            self.row(block, &columns, 0, 1, false, out);
            valid_utf8(out, start);
        }
        if let Some(block) = s.extremes.as_ref().filter(|b| b.rows > 1) {
            let columns = printers(block, &self.options)?;
            out.extend_from_slice(b",\n\n\t\"extremes\":\n\t{\n");
            for (i, label) in ["min", "max"].into_iter().enumerate() {
                out.extend_from_slice(if i > 0 { b",\n" } else { b"" });
                tabs(2, out);
                name(label, &self.options.text, out);
                out.extend_from_slice(if self.compact { b": " } else { b":\n\t\t" });
                let start = out.len();
                self.row(block, &columns, i, 2, false, out);
                valid_utf8(out, start);
            }
            out.extend_from_slice(b"\n\t}");
        }
        out.extend_from_slice(format!(",\n\n\t\"rows\": {rows}").as_bytes());
        for (name, n) in s.rows_before() {
            out.extend_from_slice(format!(",\n\n\t\"{name}\": {n}").as_bytes());
        }
        if self.options.write_statistics {
            out.extend_from_slice(b",\n\n\t\"statistics\":\n\t{\n\t\t\"elapsed\": ");
            write_float64(s.elapsed_ns as f64 / 1e9, out);
            let counts = format!(",\n\t\t\"rows_read\": {},\n\t\t\"bytes_read\": {}\n\t}}", s.read_rows, s.read_bytes);
            out.extend_from_slice(counts.as_bytes());
        }
        out.extend_from_slice(b"\n}\n");
        Ok(())
    }
}

impl Writer for Json {
    fn begin(&mut self, out: &mut Vec<u8>) -> Result<()> {
        self.rows = 0;
        self.meta(out);
        out.extend_from_slice(b"\t[\n");
        Ok(())
    }

    fn block(&mut self, block: &Block, out: &mut Vec<u8>) -> Result<()> {
        let columns = printers(block, &self.options)?;
        for row in 0..block.rows {
            if self.rows > 0 {
                out.extend_from_slice(b",\n");
            }
            self.rows += 1;
            tabs(2, out);
            let start = out.len();
            self.row(block, &columns, row, 2, self.options.json_pretty_print, out);
            valid_utf8(out, start);
        }
        Ok(())
    }

    fn end(&mut self, s: &Summary, out: &mut Vec<u8>) -> Result<()> {
        out.extend_from_slice(b"\n\t]");
        self.tail(s, self.rows, out)
    }

    fn fail(&mut self, message: &str, out: &mut Vec<u8>) -> bool {
        out.extend_from_slice(format!("\n\t],\n\n\t\"rows\": {},\n\n\t", self.rows).as_bytes());
        exception(message, &self.options, out);
        out.extend_from_slice(b"\n}\n");
        true
    }
}
