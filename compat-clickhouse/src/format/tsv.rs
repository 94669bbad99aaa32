//! TabSeparated and TSKV, written.

use super::FormatOptions;
use super::write::{Heading, Row, Rows, Summary, Writer, all_rows, heading, printers};
use crate::block::Block;
use olly_types::text::{Style, write_escaped};
use olly_types::{Result, Type};

/// TabSeparated, raw or escaped, with or without names and types.
pub struct Tsv {
    heading: Heading,
    options: FormatOptions,
    raw: bool,
}

impl Tsv {
    pub fn new(header: Vec<(String, Type)>, options: FormatOptions, raw: bool, names: bool, types: bool) -> Tsv {
        Tsv { heading: heading(&header, names, types), options, raw }
    }

    fn line_end(&self, out: &mut Vec<u8>) {
        out.extend_from_slice(if self.options.tsv_crlf { b"\r\n" } else { b"\n" });
    }

    fn texts(&self, texts: &[String], out: &mut Vec<u8>) {
        for (i, t) in texts.iter().enumerate() {
            if i > 0 {
                out.push(b'\t');
            }
            if self.raw { out.extend_from_slice(t.as_bytes()) } else { write_escaped(t.as_bytes(), out) }
        }
        self.line_end(out);
    }
}

impl Rows for Tsv {
    fn row_of<'a>(&'a self, block: &'a Block) -> Result<Row<'a>> {
        let columns = printers(block, &self.options)?;
        let style = if self.raw { Style::Raw } else { Style::Escaped };
        Ok(Box::new(move |row: usize, out: &mut Vec<u8>| {
            for (i, c) in columns.iter().enumerate() {
                if i > 0 {
                    out.push(b'\t');
                }
                if c.is_null(row) {
                    out.extend_from_slice(&self.options.tsv_null);
                } else {
                    c.write(row, style, out);
                }
            }
            self.line_end(out);
        }))
    }
}

impl Writer for Tsv {
    fn begin(&mut self, out: &mut Vec<u8>) -> Result<()> {
        self.heading.iter().for_each(|row| self.texts(row, out));
        Ok(())
    }

    fn block(&mut self, block: &Block, out: &mut Vec<u8>) -> Result<()> {
        all_rows(self, block, false, out)
    }

    fn bare(&self) -> Option<&dyn Rows> {
        if self.heading.is_empty() { Some(self) } else { None }
    }

    fn end(&mut self, summary: &Summary, out: &mut Vec<u8>) -> Result<()> {
        for block in [&summary.totals, &summary.extremes].into_iter().flatten() {
            // In ClickHouse the empty line has no carriage return, whatever the others have.
            out.push(b'\n');
            self.block(block, out)?;
        }
        Ok(())
    }
}

/// `name=value` pairs.
pub struct Tskv {
    options: FormatOptions,
}

impl Tskv {
    pub fn new(options: FormatOptions) -> Tskv {
        Tskv { options }
    }
}

impl Rows for Tskv {
    fn row_of<'a>(&'a self, block: &'a Block) -> Result<Row<'a>> {
        let columns = printers(block, &self.options)?;
        let names: Vec<Vec<u8>> = block
            .columns
            .iter()
            .map(|(n, ..)| {
                let mut name = Vec::new();
                for b in n.bytes() {
                    match b {
                        b'=' => name.extend_from_slice(b"\\="),
                        b'\'' => name.push(b),
                        _ => write_escaped(&[b], &mut name),
                    }
                }
                name.push(b'=');
                name
            })
            .collect();
        Ok(Box::new(move |row: usize, out: &mut Vec<u8>| {
            for (i, (c, name)) in columns.iter().zip(&names).enumerate() {
                if i > 0 {
                    out.push(b'\t');
                }
                out.extend_from_slice(name);
                if c.is_null(row) {
                    out.extend_from_slice(&self.options.tsv_null);
                } else {
                    c.write(row, Style::Escaped, out);
                }
            }
            out.push(b'\n');
        }))
    }
}

impl Writer for Tskv {
    fn block(&mut self, block: &Block, out: &mut Vec<u8>) -> Result<()> {
        all_rows(self, block, false, out)
    }

    fn bare(&self) -> Option<&dyn Rows> {
        Some(self)
    }
}
