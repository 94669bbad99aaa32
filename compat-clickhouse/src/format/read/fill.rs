//! One block of a format of rows.
//!
//! Invariant: what its builders have taken is held of the source's memory whenever it waits for bytes, and when it ends.

use super::{BLOCK_BYTES, LineOf, RowParser, Rows, Step};
use crate::format::header::BYTE_ORDER_MARK;
use crate::input::{Input, asked_for};
use olly_types::text::{Cursor, Room};
use olly_types::{Code, Error, Result, limits};

/// Unreadable rows between two looks at the query's end.
const SKIPPED_AT_ONCE: u64 = 4096;

/// Parses rows until a block is full or the input ended (true).
pub(super) async fn fill(
    parser: &mut dyn RowParser,
    rows: &mut Rows,
    headed: &mut bool,
    marked: bool,
    read: &mut u64,
    input: &mut dyn Input,
) -> Result<bool> {
    let mut last = false;
    let mut taken = 0;
    // The most that the builders had: they keep the room of a row that was taken back.
    let mut made = 0;
    rows.within(Room::new(input.memory()));
    rows.cancel = input.cancel();
    loop {
        let bytes = input.buffered();
        let mut used = 0;
        let mut ended = false;
        let mut full = false;
        let mut paused = false;
        loop {
            let mut c = Cursor::whole(bytes.get(used..).unwrap_or(&[]));
            if !*headed {
                if marked && c.rest().starts_with(BYTE_ORDER_MARK) {
                    c.advance(BYTE_ORDER_MARK.len());
                } else if marked && !last && BYTE_ORDER_MARK.starts_with(c.rest()) {
                    break;
                }
                match parser.header(&mut c, rows) {
                    _ if c.hit_end() && !last => break,
                    Ok(()) => {
                        *headed = true;
                        used += c.position();
                        continue;
                    }
                    Err(e) => return Err(e),
                }
            }
            let step = parser.row(&mut c, rows, last);
            rows.room.check()?;
            if c.hit_end() && !last {
                made = rows.memory().max(made);
                rows.rewind();
                break;
            }
            match step {
                Ok(Step::End) => {
                    rows.rewind();
                    used += c.position();
                    ended = true;
                    break;
                }
                Ok(Step::Skipped) => used += c.position(),
                Ok(Step::Row) => {
                    if c.position() == 0 {
                        // Nothing would ever end the rows.
                        rows.rewind();
                        return Err(Error::new(
                            Code::IncorrectData,
                            format!(
                                "Rows that take no bytes cannot be read: no column of the data has a value (at row {})",
                                *read + 1
                            ),
                        ));
                    }
                    rows.commit();
                    used += c.position();
                    taken += c.position();
                    *read += 1;
                    if taken >= BLOCK_BYTES || rows.full() {
                        full = true;
                        break;
                    }
                }
                Err(mut e) => {
                    rows.rewind();
                    let is_omission = rows.options.omitted_as_null && e.code == Code::TypeMismatch;
                    if let Some(line_of) = parser.resumes().filter(|_| !is_omission && rows.may_skip(*read)) {
                        let rest = bytes.get(used..).unwrap_or_default();
                        // A row's own line was taken with its end, and may have escaped line feeds before that.
                        let from = c.position().saturating_sub(usize::from(line_of == LineOf::Row));
                        let line = rest.iter().skip(from).position(|b| *b == b'\n').map(|n| from + n + 1);
                        if line.is_none() && !last {
                            break;
                        }
                        if rest.is_empty() {
                            return Err(e);
                        }
                        rows.skipped += 1;
                        used += line.unwrap_or(rest.len());
                        // Rows that are left out fill no block, at whose end the deadline would be looked at.
                        if rows.skipped.is_multiple_of(SKIPPED_AT_ONCE) {
                            paused = true;
                            break;
                        }
                        continue;
                    }
                    e.message = format!("{}: (at row {})", e.message.trim_end_matches('.'), *read + 1);
                    return Err(e);
                }
            }
        }
        let left = bytes.len() - used;
        input.consume(used);
        made = rows.memory().max(made);
        if full || ended {
            // The block outlasts its builders.
            rows.within(Room::default());
        }
        let unheld = made.saturating_sub(rows.room.held());
        input.keep(asked_for(unheld))?;
        if paused {
            continue;
        }
        // That no more bytes come is not the end: behind a full block those that are there may have rows.
        if full || ended {
            return Ok(ended);
        }
        if left as u64 > limits::ROW_BYTES {
            return Err(Error::new(
                Code::TooLargeStringSize,
                format!("Row {} is larger than {} bytes", *read + 1, limits::ROW_BYTES),
            ));
        }
        // A row that did not end is parsed again only when as much again has come: time stays linear in the row's size.
        let target = left * 2 + 1;
        while input.buffered().len() < target {
            if !input.more().await? {
                last = true;
                break;
            }
            let bytes = unheld + input.buffered().len();
            input.keep(asked_for(bytes))?;
        }
    }
}
