//! XML, written: what JSON has, in elements.

use super::FormatOptions;
use super::json::valid_utf8;
use super::write::{Summary, Writer, printers};
use crate::block::Block;
use olly_types::text::{Parts, Printer, Style, write_float64};
use olly_types::{Result, Type};

pub struct Xml {
    header: Vec<(String, Type)>,
    options: FormatOptions,
    /// Names of elements, one a column.
    tags: Vec<String>,
    rows: u64,
}

/// A column's name, or `field` where it cannot be an element's.
fn tag(name: &str) -> String {
    let letter = |c: char| c.is_ascii_alphabetic() || matches!(c, '_' | '-' | '.');
    let fits = name.chars().enumerate().all(|(i, c)| letter(c) || (i > 0 && c.is_ascii_digit()));
    if fits { name } else { "field" }.to_string()
}

/// Text inside an element.
pub(super) fn text(bytes: &[u8], out: &mut Vec<u8>) {
    for b in bytes {
        match b {
            b'<' => out.extend_from_slice(b"&lt;"),
            b'&' => out.extend_from_slice(b"&amp;"),
            b => out.push(*b),
        }
    }
}

/// `<elem>…</elem>` for each row of a range.
fn elements(range: std::ops::Range<usize>, out: &mut Vec<u8>, mut write: impl FnMut(usize, &mut Vec<u8>)) {
    for i in range {
        out.extend_from_slice(b"<elem>");
        write(i, out);
        out.extend_from_slice(b"</elem>");
    }
}

/// A value inside an element.
pub(super) fn value(p: &Printer<'_>, row: usize, out: &mut Vec<u8>) {
    if p.is_null(row) {
        return out.extend_from_slice(b"\\N");
    }
    match p.parts(row) {
        Parts::Scalar => {
            let mut bytes = Vec::new();
            p.write(row, Style::Raw, &mut bytes);
            text(&bytes, out);
        }
        Parts::Array(items, range) => {
            out.extend_from_slice(b"<array>");
            elements(range, out, |i, out| value(items, i, out));
            out.extend_from_slice(b"</array>");
        }
        Parts::Map(keys, values, range) => {
            out.extend_from_slice(b"<map>");
            elements(range, out, |i, out| {
                out.extend_from_slice(b"<key>");
                value(keys, i, out);
                out.extend_from_slice(b"</key><value>");
                value(values, i, out);
                out.extend_from_slice(b"</value>");
            });
            out.extend_from_slice(b"</map>");
        }
        Parts::Tuple(parts) => {
            out.extend_from_slice(b"<tuple>");
            elements(0..parts.len(), out, |i, out| {
                if let Some(part) = parts.get(i) {
                    value(part, row, out);
                }
            });
            out.extend_from_slice(b"</tuple>");
        }
    }
}

/// A line: tabs and what follows them.
fn line(indent: usize, parts: &[&[u8]], out: &mut Vec<u8>) {
    out.resize(out.len() + indent, b'\t');
    parts.iter().for_each(|p| out.extend_from_slice(p));
    out.push(b'\n');
}

impl Xml {
    pub fn new(header: Vec<(String, Type)>, mut options: FormatOptions) -> Xml {
        options.text.bool_words = None;
        let tags = header.iter().map(|(name, _)| tag(name)).collect();
        Xml { header, options, tags, rows: 0 }
    }

    /// The fields of a row, one a line.
    fn fields(&self, columns: &[Printer<'_>], row: usize, indent: usize, out: &mut Vec<u8>) {
        let start = out.len();
        for (p, tag) in columns.iter().zip(&self.tags) {
            out.resize(out.len() + indent, b'\t');
            out.extend_from_slice(format!("<{tag}>").as_bytes());
            value(p, row, out);
            out.extend_from_slice(format!("</{tag}>\n").as_bytes());
        }
        valid_utf8(out, start);
    }

    /// One row between tags.
    fn named(&self, name: &str, block: &Block, row: usize, indent: usize, out: &mut Vec<u8>) -> Result<()> {
        line(indent, &[b"<", name.as_bytes(), b">"], out);
        self.fields(&printers(block, &self.options)?, row, indent + 1, out);
        line(indent, &[b"</", name.as_bytes(), b">"], out);
        Ok(())
    }
}

impl Writer for Xml {
    fn begin(&mut self, out: &mut Vec<u8>) -> Result<()> {
        self.rows = 0;
        out.extend_from_slice(b"<?xml version='1.0' encoding='UTF-8' ?>\n<result>\n\t<meta>\n\t\t<columns>\n");
        for (name, ty) in &self.header {
            line(3, &[b"<column>"], out);
            for (tag, shown) in [("name", name), ("type", &ty.to_string())] {
                let mut escaped = Vec::new();
                text(shown.as_bytes(), &mut escaped);
                line(4, &[b"<", tag.as_bytes(), b">", &escaped, b"</", tag.as_bytes(), b">"], out);
            }
            line(3, &[b"</column>"], out);
        }
        out.extend_from_slice(b"\t\t</columns>\n\t</meta>\n\t<data>\n");
        Ok(())
    }

    fn block(&mut self, block: &Block, out: &mut Vec<u8>) -> Result<()> {
        let columns = printers(block, &self.options)?;
        for row in 0..block.rows {
            line(2, &[b"<row>"], out);
            self.fields(&columns, row, 3, out);
            line(2, &[b"</row>"], out);
        }
        self.rows += block.rows as u64;
        Ok(())
    }

    fn fail(&mut self, message: &str, out: &mut Vec<u8>) -> bool {
        out.extend_from_slice(format!("\t</data>\n\t<rows>{}</rows>\n\t<exception>", self.rows).as_bytes());
        text(message.as_bytes(), out);
        out.extend_from_slice(b"</exception>\n</result>\n");
        true
    }

    fn end(&mut self, s: &Summary, out: &mut Vec<u8>) -> Result<()> {
        line(1, &[b"</data>"], out);
        if let Some(block) = s.totals.as_ref().filter(|b| b.rows > 0) {
            self.named("totals", block, 0, 1, out)?;
        }
        if let Some(block) = s.extremes.as_ref().filter(|b| b.rows > 1) {
            line(1, &[b"<extremes>"], out);
            self.named("min", block, 0, 2, out)?;
            self.named("max", block, 1, 2, out)?;
            line(1, &[b"</extremes>"], out);
        }
        let count = |name: &str, n: u64, indent: usize, out: &mut Vec<u8>| {
            line(indent, &[format!("<{name}>{n}</{name}>").as_bytes()], out);
        };
        count("rows", self.rows, 1, out);
        for (name, n) in s.rows_before() {
            count(name, n, 1, out);
        }
        if self.options.write_statistics {
            let mut elapsed = Vec::new();
            write_float64(s.elapsed_ns as f64 / 1e9, &mut elapsed);
            line(1, &[b"<statistics>"], out);
            line(2, &[b"<elapsed>", &elapsed, b"</elapsed>"], out);
            count("rows_read", s.read_rows, 2, out);
            count("bytes_read", s.read_bytes, 2, out);
            line(1, &[b"</statistics>"], out);
        }
        line(0, &[b"</result>"], out);
        Ok(())
    }
}
