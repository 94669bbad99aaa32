//! Vertical and Markdown.

use super::FormatOptions;
use super::pretty::{highlight, is_time, readable, right_aligned, tip};
use super::pretty_options::Title;
use super::write::{Summary, Writer, printers};
use crate::block::Block;
use olly_types::text::{Printer, Style};
use olly_types::{Result, Type};

/// One value a line.
pub struct Vertical {
    options: FormatOptions,
    rows: u64,
}

impl Vertical {
    pub fn new(options: FormatOptions) -> Vertical {
        Vertical { options, rows: 0 }
    }

    /// How each column of a block is called and printed.
    fn columns<'b>(options: &'b FormatOptions, block: &'b Block) -> Result<Vec<(Title, Printer<'b>)>> {
        let names = block.columns.iter().map(|(name, ..)| options.pretty.title(name, 0));
        Ok(names.zip(printers(block, options)?).collect())
    }

    fn row(&self, title: &str, block: &Block, columns: &[(Title, Printer<'_>)], row: usize, out: &mut Vec<u8>) {
        out.extend_from_slice(title.as_bytes());
        out.push(b'\n');
        // The line is as long as the title of the next row.
        let next = title.strip_prefix("Row ").map_or(title.len(), |_| format!("Row {}:", self.rows + 1).len());
        out.extend_from_slice("─".repeat(next).as_bytes());
        out.push(b'\n');
        let o = &self.options.pretty;
        let widest = columns.iter().map(|(name, _)| name.width).max().unwrap_or(0);
        for ((Title { text: name, width }, c), (_, ty, _)) in columns.iter().zip(&block.columns) {
            let label = if o.color { format!("\x1b[1m{name}:\x1b[0m ") } else { format!("{name}: ") };
            out.extend_from_slice(label.as_bytes());
            out.resize(out.len() + widest - width, b' ');
            let start = out.len();
            if c.is_null(row) && o.ascii {
                out.extend_from_slice(b"NULL")
            } else {
                c.write(row, Style::Raw, out)
            }
            let numeric = right_aligned(ty) && !is_time(ty);
            if o.color || numeric {
                let bytes = out.split_off(start);
                let text = String::from_utf8_lossy(&bytes);
                highlight(&bytes, &text, numeric, o, out);
                if let Some(found) = readable(ty, &text, o.tip) {
                    out.extend_from_slice(tip(&found, o).as_bytes());
                }
            }
            out.push(b'\n');
        }
    }
}

impl Vertical {
    /// Rows as long as there may be more, with a line between them.
    pub(super) fn rows(&mut self, block: &Block, out: &mut Vec<u8>) -> Result<()> {
        let columns = Self::columns(&self.options, block)?;
        for row in 0..block.rows {
            if self.rows >= self.options.pretty.max_rows {
                self.rows += (block.rows - row) as u64;
                break;
            }
            if row > 0 {
                out.push(b'\n');
            }
            self.rows += 1;
            self.row(&format!("Row {}:", self.rows), block, &columns, row, out);
        }
        Ok(())
    }
}

impl Writer for Vertical {
    fn begin(&mut self, _out: &mut Vec<u8>) -> Result<()> {
        self.rows = 0;
        Ok(())
    }

    fn block(&mut self, block: &Block, out: &mut Vec<u8>) -> Result<()> {
        if self.rows > 0 && self.rows < self.options.pretty.max_rows && block.rows > 0 {
            out.push(b'\n');
        }
        self.rows(block, out)
    }

    fn end(&mut self, summary: &Summary, out: &mut Vec<u8>) -> Result<()> {
        if self.rows > self.options.pretty.max_rows {
            out.extend_from_slice(format!("\nShowed first {}.\n", self.options.pretty.max_rows).as_bytes());
        }
        if let Some(block) = summary.totals.as_ref().filter(|b| b.rows > 0) {
            let columns = Self::columns(&self.options, block)?;
            out.extend_from_slice(b"\n\n");
            self.row("Totals:", block, &columns, 0, out);
        }
        if let Some(block) = summary.extremes.as_ref().filter(|b| b.rows > 1) {
            let columns = Self::columns(&self.options, block)?;
            for (i, title) in ["Min:", "Max:"].into_iter().enumerate() {
                // What comes first behind the rows has two empty lines before it.
                out.extend_from_slice(if i == 0 && summary.totals.is_none() { b"\n\n" } else { b"\n" });
                self.row(title, block, &columns, i, out);
            }
        }
        Ok(())
    }
}

/// A Markdown table.
pub struct Markdown {
    header: Vec<(String, Type)>,
    options: FormatOptions,
}

impl Markdown {
    pub fn new(header: Vec<(String, Type)>, options: FormatOptions) -> Markdown {
        Markdown { header, options }
    }
}

/// The types whose special characters ClickHouse escapes in Markdown: not inside of Nullable or LowCardinality.
fn is_escaped(ty: &Type) -> bool {
    match ty {
        Type::SimpleAggregateFunction(_, ty) => is_escaped(ty),
        _ => ty.is_string() || ty.is_enum(),
    }
}

impl Writer for Markdown {
    fn begin(&mut self, out: &mut Vec<u8>) -> Result<()> {
        for (n, _) in &self.header {
            out.extend_from_slice(b"| ");
            olly_types::text::write_escaped(n.as_bytes(), out);
            out.push(b' ');
        }
        out.extend_from_slice(b"|\n");
        for (_, t) in &self.header {
            out.extend_from_slice(if right_aligned(t) { b"|-:" } else { b"|:-" });
        }
        out.extend_from_slice(b"|\n");
        Ok(())
    }

    fn block(&mut self, block: &Block, out: &mut Vec<u8>) -> Result<()> {
        let columns = printers(block, &self.options)?;
        for row in 0..block.rows {
            for (c, (_, ty, _)) in columns.iter().zip(&block.columns) {
                out.extend_from_slice(b"| ");
                if self.options.markdown_escape && is_escaped(ty) {
                    let mut text = Vec::new();
                    c.write(row, Style::Raw, &mut text);
                    for b in text {
                        if b.is_ascii_punctuation() {
                            out.push(b'\\');
                        }
                        out.push(b);
                    }
                } else if c.is_null(row) {
                    out.extend_from_slice(&self.options.tsv_null);
                } else {
                    c.write(row, Style::Escaped, out);
                }
                out.push(b' ');
            }
            out.extend_from_slice(b"|\n");
        }
        Ok(())
    }
}
