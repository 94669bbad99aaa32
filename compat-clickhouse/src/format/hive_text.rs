//! HiveText, written: values between the bytes 1, 2, 3, …, one for each depth, in the notation that Hive reads.

use super::FormatOptions;
use super::write::{Writer, printers};
use crate::block::Block;
use olly_query::engine::Settings;
use olly_types::text::{DateTimeOutput, Parts, Printer, Style};
use olly_types::{Code, Error, Result};

/// Settings `…_hive_text_…_delimiter`.
#[derive(Clone, Copy, Debug)]
pub struct Separators {
    rows: u8,
    /// Those of the first three depths.
    depths: [u8; 3],
}

impl Default for Separators {
    fn default() -> Self {
        Separators { rows: b'\n', depths: [1, 2, 3] }
    }
}

impl Separators {
    /// # Errors
    /// 19 for one of more than a byte.
    pub fn read(s: &Settings) -> Result<Separators> {
        let byte = |name: &str, default: u8| match s.get(name).map(str::as_bytes) {
            None => Ok(default),
            Some([]) => Ok(0),
            Some([byte]) => Ok(*byte),
            Some(_) => Err(Error::new(Code::SizeOfFixedStringDoesNotMatch, format!("{name} has to be one character"))),
        };
        let depths = [
            byte("input_format_hive_text_fields_delimiter", 1)?,
            byte("input_format_hive_text_collection_items_delimiter", 2)?,
            byte("input_format_hive_text_map_keys_delimiter", 3)?,
        ];
        Ok(Separators { rows: byte("format_hive_text_rows_delimiter", b'\n')?, depths })
    }

    /// `depth`: 0 between the fields of a row.
    fn at(self, depth: u8) -> u8 {
        self.depths.get(usize::from(depth)).copied().unwrap_or(depth.saturating_add(1))
    }
}

pub struct HiveText {
    options: FormatOptions,
}

impl HiveText {
    pub fn new(mut options: FormatOptions) -> HiveText {
        let text = &mut options.text;
        text.date_time_output = DateTimeOutput::Simple;
        text.bool_words = None;
        text.shown.float_digits = 0;
        text.shown.decimal_point = false;
        HiveText { options }
    }
}

impl Writer for HiveText {
    fn block(&mut self, block: &Block, out: &mut Vec<u8>) -> Result<()> {
        let (columns, separators) = (printers(block, &self.options)?, self.options.hive);
        for row in 0..block.rows {
            for (i, c) in columns.iter().enumerate() {
                if i > 0 {
                    out.push(separators.at(0));
                }
                value(c, row, 1, separators, out);
            }
            out.push(separators.rows);
        }
        Ok(())
    }
}

/// Floats that are no numbers have Java's names.
fn scalar(p: &Printer<'_>, row: usize, out: &mut Vec<u8>) {
    let start = out.len();
    p.write(row, Style::Raw, out);
    let name = match out.get(start..).filter(|_| p.is_float()) {
        Some(b"nan" | b"-nan") => "NaN",
        Some(b"inf") => "Infinity",
        Some(b"-inf") => "-Infinity",
        _ => return,
    };
    out.truncate(start);
    out.extend_from_slice(name.as_bytes());
}

/// `depth`: that of what stands between the value's parts.
fn value(p: &Printer<'_>, row: usize, depth: u8, separators: Separators, out: &mut Vec<u8>) {
    if p.is_null(row) {
        return out.extend_from_slice(b"\\N");
    }
    let separated = |i: usize, first: usize, out: &mut Vec<u8>| {
        if i > first {
            out.push(separators.at(depth));
        }
    };
    let (next, deeper) = (depth.saturating_add(1), depth.saturating_add(2));
    match p.parts(row) {
        Parts::Scalar => scalar(p, row, out),
        Parts::Array(items, range) => {
            for i in range.clone() {
                separated(i, range.start, out);
                value(items, i, next, separators, out);
            }
        }
        Parts::Map(keys, values, range) => {
            for i in range.clone() {
                separated(i, range.start, out);
                value(keys, i, deeper, separators, out);
                out.push(separators.at(next));
                value(values, i, deeper, separators, out);
            }
        }
        Parts::Tuple(parts) => {
            for (i, part) in parts.iter().enumerate() {
                separated(i, 0, out);
                value(part, row, next, separators, out);
            }
        }
    }
}
