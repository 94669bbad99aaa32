//! Values: `(1, 'a'), (2, now())`. It is SQL, and so read by the engine ([`ValuesInput`]).

use super::FormatOptions;
use super::write::{Row, Rows, Writer, all_rows, printers};
use crate::block::{Block, Given};
use crate::input::Input;
use olly_query::insert::ValuesInput;
use olly_types::Result;
use olly_types::text::Style;

pub struct Values {
    options: FormatOptions,
    has_rows: bool,
}

impl Values {
    pub fn new(options: FormatOptions) -> Values {
        Values { options, has_rows: false }
    }
}

impl Rows for Values {
    fn row_of<'a>(&'a self, block: &'a Block) -> Result<Row<'a>> {
        let columns = printers(block, &self.options)?;
        Ok(Box::new(move |row: usize, out: &mut Vec<u8>| {
            out.push(b'(');
            for (i, c) in columns.iter().enumerate() {
                if i > 0 {
                    out.push(b',');
                }
                c.write(row, Style::Quoted, out);
            }
            out.push(b')');
        }))
    }

    fn between(&self) -> &'static str {
        ","
    }
}

impl Writer for Values {
    fn begin(&mut self, _out: &mut Vec<u8>) -> Result<()> {
        self.has_rows = false;
        Ok(())
    }

    fn block(&mut self, block: &Block, out: &mut Vec<u8>) -> Result<()> {
        all_rows(self, block, self.has_rows, out)?;
        self.has_rows |= block.rows > 0;
        Ok(())
    }

    fn bare(&self) -> Option<&dyn Rows> {
        Some(self)
    }
}

/// Bytes that the engine is given at a time.
const PIECE: usize = 256 << 10;

/// Hands the bytes of rows to the engine.
pub(super) struct ValuesFeeder {
    /// None while it works, and after an error.
    rows: Option<Box<ValuesInput>>,
    /// It knows the memory of its source.
    begun: bool,
    /// It has all bytes.
    last: bool,
}

impl ValuesFeeder {
    pub fn new(rows: ValuesInput) -> ValuesFeeder {
        ValuesFeeder { rows: Some(Box::new(rows)), begun: false, last: false }
    }

    /// The next block, or None at the end.
    pub async fn next(&mut self, input: &mut dyn Input) -> Result<Option<Given>> {
        if !std::mem::replace(&mut self.begun, true)
            && let (Some(rows), Some(memory)) = (&mut self.rows, input.memory())
        {
            rows.within(memory.budget());
        }
        while let Some(rows) = self.rows.take() {
            let (mut rows, block) = rows.next(self.last).await?;
            if block.is_some() || self.last {
                self.rows = Some(rows);
                return Ok(block);
            }
            // What did not end is looked at again only when as much again has come: time stays linear in its size.
            let wanted = PIECE.max(rows.unread() * 2);
            while rows.unread() < wanted && !self.last {
                let piece = input.buffered().get(..PIECE).unwrap_or(input.buffered());
                let taken = piece.len();
                rows.push(piece);
                input.consume(taken);
                self.last = taken == 0 && !input.more().await?;
            }
            self.rows = Some(rows);
        }
        Ok(None)
    }
}
