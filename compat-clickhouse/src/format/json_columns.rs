//! JSON by columns, written: one array for each.
//!
//! Invariant: the whole result's text is held until the end, of the query's memory, and is refused beyond a bound.

use super::json::{Json, name, tabs, valid_utf8, value};
use super::write::{Summary, Writer, printers};
use super::{Columns, FormatOptions};
use crate::block::Block;
use olly_types::{Code, Error, Result, Type};

pub struct JsonColumns {
    form: Columns,
    header: Vec<(String, Type)>,
    options: FormatOptions,
    texts: Vec<Vec<u8>>,
    rows: u64,
    /// Writes names and types, totals and counts.
    around: Json,
}

/// Most text that is held back.
const MAX_HELD: usize = 256 << 20;

impl JsonColumns {
    pub fn new(header: Vec<(String, Type)>, options: FormatOptions, form: Columns) -> JsonColumns {
        let texts = vec![Vec::new(); header.len()];
        // Values of totals and extremes stay on one line, as those of the rows.
        let around = Json::new(header.clone(), options.clone(), false, false);
        JsonColumns { form, header, options, texts, rows: 0, around }
    }

    /// The arrays, one a line.
    fn arrays(&mut self, indent: usize, out: &mut Vec<u8>) {
        // Without rows only the plain form has its columns, as in ClickHouse.
        if self.rows == 0 && self.form != Columns::Named {
            return;
        }
        for (i, ((n, _), text)) in self.header.iter().zip(std::mem::take(&mut self.texts)).enumerate() {
            if i > 0 {
                out.extend_from_slice(b",\n");
            }
            tabs(indent, out);
            if self.form != Columns::Compact {
                name(n, &self.options.text, out);
                out.extend_from_slice(b": ");
            }
            out.push(b'[');
            out.extend_from_slice(&text);
            out.push(b']');
        }
    }
}

impl Writer for JsonColumns {
    fn block(&mut self, block: &Block, _out: &mut Vec<u8>) -> Result<()> {
        let columns = printers(block, &self.options)?;
        for (c, text) in columns.iter().zip(&mut self.texts) {
            let start = text.len();
            for row in 0..block.rows {
                if self.rows > 0 || row > 0 {
                    text.extend_from_slice(b", ");
                }
                value(c, row, false, None, text);
            }
            if self.form == Columns::Metadata || self.options.json_validate_utf8 {
                valid_utf8(text, start);
            }
        }
        self.rows += block.rows as u64;
        if self.waiting() > MAX_HELD {
            let text = "the result is too large for a format that writes column by column";
            return Err(Error::new(Code::TooManyRowsOrBytes, text));
        }
        Ok(())
    }

    fn waiting(&self) -> usize {
        self.texts.iter().map(Vec::len).sum()
    }

    fn end(&mut self, summary: &Summary, out: &mut Vec<u8>) -> Result<()> {
        match self.form {
            Columns::Named => {
                out.extend_from_slice(b"{\n");
                self.arrays(1, out);
                out.extend_from_slice(b"\n}\n");
            }
            Columns::Compact => {
                out.extend_from_slice(b"[\n");
                self.arrays(1, out);
                out.extend_from_slice(b"\n]\n");
            }
            Columns::Metadata => {
                self.around.meta(out);
                out.extend_from_slice(b"\t{\n");
                self.arrays(2, out);
                out.extend_from_slice(b"\n\t}");
                self.around.tail(summary, self.rows, out)?;
            }
        }
        Ok(())
    }
}
