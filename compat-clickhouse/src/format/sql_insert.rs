//! SQLInsert, written: statements that insert the rows again.

use super::FormatOptions;
use super::write::{Summary, Writer, printers};
use crate::block::Block;
use olly_types::text::Style;
use olly_types::{Result, Type};

/// Settings `output_format_sql_insert_…`.
#[derive(Clone, Debug)]
pub struct SqlInsertOptions {
    /// Rows of one statement.
    pub batch: u64,
    pub table: String,
    pub column_names: bool,
    pub replace: bool,
    pub quote_names: bool,
}

impl Default for SqlInsertOptions {
    fn default() -> Self {
        SqlInsertOptions { batch: 65_409, table: "table".into(), column_names: true, replace: false, quote_names: true }
    }
}

pub struct SqlInsert {
    options: FormatOptions,
    /// What each statement begins with.
    start: Vec<u8>,
    /// Rows of the statement at hand.
    rows: u64,
}

impl SqlInsert {
    pub fn new(header: &[(String, Type)], options: FormatOptions) -> SqlInsert {
        let o = &options.sql_insert;
        let mut start = format!("{} INTO {}", if o.replace { "REPLACE" } else { "INSERT" }, o.table);
        if o.column_names {
            let quoted = |name: &String| match o.quote_names {
                true => format!("`{}`", name.replace('\\', "\\\\").replace('`', "\\`")),
                false => name.clone(),
            };
            let names: Vec<String> = header.iter().map(|(name, _)| quoted(name)).collect();
            start.push_str(&format!(" ({})", names.join(", ")));
        }
        start.push_str(" VALUES ");
        SqlInsert { start: start.into_bytes(), options, rows: 0 }
    }
}

impl Writer for SqlInsert {
    fn begin(&mut self, _out: &mut Vec<u8>) -> Result<()> {
        self.rows = 0;
        Ok(())
    }

    fn block(&mut self, block: &Block, out: &mut Vec<u8>) -> Result<()> {
        let columns = printers(block, &self.options)?;
        for row in 0..block.rows {
            if self.rows == self.options.sql_insert.batch {
                out.extend_from_slice(b";\n");
                self.rows = 0;
            }
            out.extend_from_slice(if self.rows > 0 { b", " } else { &self.start });
            self.rows += 1;
            out.push(b'(');
            for (i, p) in columns.iter().enumerate() {
                if i > 0 {
                    out.extend_from_slice(b", ");
                }
                p.write(row, Style::Quoted, out);
            }
            out.push(b')');
        }
        Ok(())
    }

    fn end(&mut self, _summary: &Summary, out: &mut Vec<u8>) -> Result<()> {
        out.extend_from_slice(b";\n");
        Ok(())
    }
}
