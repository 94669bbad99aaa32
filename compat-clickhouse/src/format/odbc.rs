//! ODBCDriver2, written: what ClickHouse's ODBC driver asks for. Two rows with names and types, then all values as texts behind their
//! lengths (32 bits, little-endian; -1 for NULL). The totals are one more row.

use super::FormatOptions;
use super::write::{Summary, Writer, printers};
use crate::block::Block;
use olly_types::text::Style;
use olly_types::{Result, Type};

pub struct Odbc {
    pub header: Vec<(String, Type)>,
    pub options: FormatOptions,
}

fn number(n: i32, out: &mut Vec<u8>) {
    out.extend_from_slice(&n.to_le_bytes());
}

fn text(bytes: &[u8], out: &mut Vec<u8>) {
    number(bytes.len() as i32, out);
    out.extend_from_slice(bytes);
}

impl Writer for Odbc {
    fn begin(&mut self, out: &mut Vec<u8>) -> Result<()> {
        let names = self.header.iter().map(|(name, _)| name.clone()).collect();
        let types = self.header.iter().map(|(_, ty)| ty.without_low_cardinality().to_string()).collect();
        let rows: [(&str, Vec<String>); 2] = [("name", names), ("type", types)];
        number(rows.len() as i32, out);
        for (label, cells) in rows {
            number(cells.len() as i32 + 1, out);
            text(label.as_bytes(), out);
            cells.iter().for_each(|cell| text(cell.as_bytes(), out));
        }
        Ok(())
    }

    fn block(&mut self, block: &Block, out: &mut Vec<u8>) -> Result<()> {
        let (columns, mut value) = (printers(block, &self.options)?, Vec::new());
        for row in 0..block.rows {
            for column in &columns {
                if column.is_null(row) {
                    number(-1, out);
                } else {
                    value.clear();
                    column.write(row, Style::Raw, &mut value);
                    text(&value, out);
                }
            }
        }
        Ok(())
    }

    fn end(&mut self, summary: &Summary, out: &mut Vec<u8>) -> Result<()> {
        summary.totals.as_ref().map_or(Ok(()), |totals| self.block(totals, out))
    }
}
