//! CSV, written. A tuple takes one column per element, as in ClickHouse.

use super::FormatOptions;
use super::write::{Heading, Row, Rows, Summary, Writer, all_rows, heading, printers};
use crate::block::Block;
use olly_types::text::{Printer, Style};
use olly_types::{Result, Type};

pub struct Csv {
    heading: Heading,
    options: FormatOptions,
}

impl Csv {
    pub fn new(header: Vec<(String, Type)>, options: FormatOptions, names: bool, types: bool) -> Csv {
        let mut flat = Vec::new();
        if options.csv_tuples_apart && options.csv_header_tuples_apart {
            header.iter().for_each(|(n, t)| flatten(n, t, &mut flat));
        } else {
            flat = header;
        }
        Csv { heading: heading(&flat, names, types), options }
    }

    fn line_end(&self, out: &mut Vec<u8>) {
        out.extend_from_slice(if self.options.csv_crlf { b"\r\n" } else { b"\n" });
    }

    fn texts(&self, texts: &[String], out: &mut Vec<u8>) {
        for (i, t) in texts.iter().enumerate() {
            if i > 0 {
                out.push(self.options.csv_delimiter);
            }
            text(t, out);
        }
        self.line_end(out);
    }
}

/// A text in quotes.
pub(super) fn text(t: &str, out: &mut Vec<u8>) {
    out.push(b'"');
    out.extend_from_slice(t.replace('"', "\"\"").as_bytes());
    out.push(b'"');
}

/// A value, or the columns that a tuple takes.
pub(super) fn value(p: &Printer<'_>, row: usize, o: &FormatOptions, out: &mut Vec<u8>) {
    match p.tuple_parts() {
        Some(parts) if o.csv_tuples_apart => {
            for (i, part) in parts.iter().enumerate() {
                if i > 0 {
                    out.push(o.csv_delimiter);
                }
                value(part, row, o, out);
            }
        }
        _ if p.is_null(row) => out.extend_from_slice(&o.csv_null),
        _ => p.write(row, Style::Csv, out),
    }
}

/// Names and types of a tuple's elements in its place.
pub(super) fn flatten(name: &str, ty: &Type, out: &mut Vec<(String, Type)>) {
    match ty.unnamed() {
        Type::Tuple(elements) if !elements.is_empty() => {
            for (i, (n, t)) in elements.iter().enumerate() {
                let element = n.as_deref().map_or_else(|| (i + 1).to_string(), str::to_string);
                flatten(&format!("{name}.{element}"), t, out);
            }
        }
        _ => out.push((name.to_string(), ty.clone())),
    }
}

impl Rows for Csv {
    fn row_of<'a>(&'a self, block: &'a Block) -> Result<Row<'a>> {
        let columns = printers(block, &self.options)?;
        Ok(Box::new(move |row: usize, out: &mut Vec<u8>| {
            for (i, c) in columns.iter().enumerate() {
                if i > 0 {
                    out.push(self.options.csv_delimiter);
                }
                value(c, row, &self.options, out);
            }
            self.line_end(out);
        }))
    }
}

impl Writer for Csv {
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
