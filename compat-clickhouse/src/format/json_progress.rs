//! JSONEachRowWithProgress and its like: names and types, rows, totals, progress and counts, each in an object of its own line.

use super::FormatOptions;
use super::json::{compact_row, flat_row, name};
use super::write::{Summary, Writer, printers};
use crate::block::Block;
use olly_types::text::Printer;
use olly_types::{Result, Type};

pub struct JsonProgress {
    header: Vec<(String, Type)>,
    options: FormatOptions,
    compact: bool,
    strings: bool,
}

impl JsonProgress {
    pub fn new(header: Vec<(String, Type)>, options: FormatOptions, compact: bool, strings: bool) -> JsonProgress {
        JsonProgress { header, options, compact, strings }
    }

    fn line(&self, key: &str, columns: &[Printer<'_>], row: usize, out: &mut Vec<u8>) {
        out.extend_from_slice(format!("{{\"{key}\":").as_bytes());
        if self.compact {
            compact_row(columns, row, self.strings, out);
        } else {
            flat_row(&self.header, columns, row, self.strings, &self.options.text, out);
        }
        out.extend_from_slice(b"}\n");
    }
}

impl Writer for JsonProgress {
    fn begin(&mut self, out: &mut Vec<u8>) -> Result<()> {
        out.extend_from_slice(b"{\"meta\":[");
        for (i, (column, ty)) in self.header.iter().enumerate() {
            out.extend_from_slice(if i > 0 { b",{\"name\":" } else { b"{\"name\":" });
            name(column, &self.options.text, out);
            out.extend_from_slice(b",\"type\":");
            name(&ty.to_string(), &self.options.text, out);
            out.push(b'}');
        }
        out.extend_from_slice(b"]}\n");
        Ok(())
    }

    fn block(&mut self, block: &Block, out: &mut Vec<u8>) -> Result<()> {
        let columns = printers(block, &self.options)?;
        (0..block.rows).for_each(|row| self.line("row", &columns, row, out));
        Ok(())
    }

    fn fail(&mut self, message: &str, out: &mut Vec<u8>) -> bool {
        out.extend_from_slice(b"{\"exception\":");
        name(message, &self.options.text, out);
        out.extend_from_slice(b"}\n");
        true
    }

    fn end(&mut self, s: &Summary, out: &mut Vec<u8>) -> Result<()> {
        if let Some(block) = s.totals.as_ref().filter(|b| b.rows > 0) {
            self.line("totals", &printers(block, &self.options)?, 0, out);
        }
        if let Some(block) = s.extremes.as_ref().filter(|b| b.rows > 1) {
            let columns = printers(block, &self.options)?;
            self.line("min", &columns, 0, out);
            self.line("max", &columns, 1, out);
        }
        let counts = [("read_rows", s.read_rows), ("read_bytes", s.read_bytes), ("total_rows_to_read", s.total_rows)];
        let mut told: Vec<String> =
            counts.iter().filter(|(_, n)| *n > 0).map(|(name, n)| format!("\"{name}\":\"{n}\"")).collect();
        if !told.is_empty() {
            told.push(format!("\"elapsed_ns\":\"{}\"", s.elapsed_ns));
            out.extend_from_slice(format!("{{\"progress\":{{{}}}}}\n", told.join(",")).as_bytes());
        }
        for (name, n) in s.rows_before() {
            out.extend_from_slice(format!("{{\"{name}\":{n}}}\n").as_bytes());
        }
        Ok(())
    }
}
