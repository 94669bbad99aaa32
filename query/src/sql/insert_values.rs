//! Rows of `INSERT … VALUES`: `(1, 'a', [1, 2], {'k': 'v'}, (1, 2), NULL, now(), 1 + 1), (…)`.
//!
//! Data may come in pieces of any size. [`ValuesReader`] takes bytes and gives rows whose fields are literals (read without the
//! SQL parser, one pass over the bytes) or, where a field is no literal, the text of an expression. Rules as in ClickHouse's
//! `Values` format: commas between rows are optional, `DEFAULT` stands for a column's default, a `;` ends the data.
//! Invariant: a row is given only when its closing parenthesis has been seen; bytes that are not used yet are at most one row.

use super::ast::{Expr, Literal};
use super::error::{SyntaxError, SyntaxErrorDetail, SyntaxErrorKind};
use super::insert_values_row::read_row;
use super::lexer::is_word;

/// One field of a row.
#[derive(Debug, Clone, PartialEq)]
pub enum Field {
    /// A literal; maps are [`Literal::Map`].
    Literal(Literal),
    /// A number, with its text, as Decimal and Int256 columns need all digits: `-1.50`, `340282366920938463463374607431768211455`.
    Number { value: Literal, text: String },
    /// The caller has read it itself (see [`Direct`]).
    Taken,
    /// An expression, to be evaluated with no columns in scope.
    Expr(Box<Expr>),
    /// `DEFAULT`
    Default,
}

/// Is shown each field first, with its place and the rest of its row, and says how many bytes it has taken. Most values are written
/// as their column's type prints them, and need no literal.
pub type Direct<'a> = &'a mut dyn FnMut(usize, &[u8]) -> Option<usize>;

/// Limits of a reader.
#[derive(Debug, Clone, Copy)]
pub struct ValuesLimits {
    /// Bytes of one row.
    pub max_row_size: usize,
    /// Fields of one row.
    pub max_fields: usize,
    /// Nesting of literals, and depth of expressions.
    pub max_depth: usize,
}

impl Default for ValuesLimits {
    fn default() -> ValuesLimits {
        ValuesLimits { max_row_size: 64 << 20, max_fields: 10_000, max_depth: 1_000 }
    }
}

/// Reads rows from bytes that come in pieces.
#[derive(Debug)]
pub struct ValuesReader {
    limits: ValuesLimits,
    buffer: Vec<u8>,
    /// The row being looked for begins at or after this byte of the buffer.
    start: usize,
    /// Where the search for the row's end goes on, and in what state.
    scan: Scan,
    /// Bytes of the whole data before the buffer's first.
    consumed: usize,
    rows: u64,
    /// A `;` was read.
    ended: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Inside {
    Code,
    Quote(u8),
    Escape(u8),
    LineComment,
    BlockComment,
    /// Behind `$tag$`, which stands so far from the row's start and is so long.
    HereDoc(usize, usize),
}

/// Longest tag of `$tag$…$tag$` that is known as one.
const MAX_TAG: usize = 256;

#[derive(Debug, Clone, Copy)]
struct Scan {
    pos: usize,
    inside: Inside,
    /// Open parentheses, brackets and braces.
    depth: usize,
    comments: usize,
}

impl Scan {
    fn at(pos: usize) -> Scan {
        Scan { pos, inside: Inside::Code, depth: 0, comments: 0 }
    }
}

impl ValuesReader {
    pub fn new(limits: ValuesLimits) -> ValuesReader {
        ValuesReader { limits, buffer: Vec::new(), start: 0, scan: Scan::at(0), consumed: 0, rows: 0, ended: false }
    }

    /// Adds bytes to those not used yet.
    pub fn push(&mut self, data: &[u8]) {
        if self.start > 0 {
            self.buffer.drain(..self.start);
            self.consumed += self.start;
            self.scan.pos = self.scan.pos.saturating_sub(self.start);
            self.start = 0;
        }
        self.buffer.extend_from_slice(data);
    }

    /// Rows given so far.
    pub fn rows(&self) -> u64 {
        self.rows
    }

    /// Bytes held.
    pub fn buffered(&self) -> usize {
        self.buffer.len() - self.start
    }

    /// The next row, or `None` if the bytes so far hold no whole one. With `last`, no more bytes will come: what is left over
    /// has to be a whole row or nothing.
    pub fn next_row(&mut self, last: bool) -> Result<Option<Vec<Field>>, SyntaxError> {
        self.next_row_with(last, &mut |_, _| None)
    }

    /// The same, for who reads some fields itself.
    pub fn next_row_with(&mut self, last: bool, direct: Direct<'_>) -> Result<Option<Vec<Field>>, SyntaxError> {
        let Some((open, end)) = self.find_row(last)? else { return Ok(None) };
        let row = read_row(&self.buffer[open..end], &self.limits, direct).map_err(|e| self.located(e, open))?;
        self.start = end;
        self.scan = Scan::at(end);
        self.rows += 1;
        Ok(Some(row))
    }

    /// An error of a row's bytes, placed in the whole data.
    fn located(&self, mut e: SyntaxError, open: usize) -> SyntaxError {
        e.0.position += self.consumed + open;
        let text = format!("Cannot parse expression in row {} of VALUES: {}", self.rows + 1, e);
        e.0.message.get_or_insert(text);
        e
    }

    fn error(&self, pos: usize, message: &str) -> SyntaxError {
        let rest = self.buffer.get(pos..).unwrap_or_default();
        let near = String::from_utf8_lossy(rest.get(..80).unwrap_or(rest)).into_owned();
        syntax_error(self.consumed + pos, near, format!("{message} in row {} of VALUES", self.rows + 1))
    }

    /// The bytes of the next row, parentheses included.
    fn find_row(&mut self, last: bool) -> Result<Option<(usize, usize)>, SyntaxError> {
        if self.scan.depth == 0 && self.scan.inside == Inside::Code {
            self.skip_between_rows(last)?;
        }
        if self.scan.depth == 0 {
            match self.buffer.get(self.start) {
                Some(b'(') => {}
                None => return Ok(None),
                _ if !last => return Ok(None),
                Some(_) => return Err(self.error(self.start, "Expected '('")),
            }
        }
        let end = self.scan_row();
        if self.scan.pos - self.start > self.limits.max_row_size {
            return Err(self.error(self.start, &format!("More than {} bytes", self.limits.max_row_size)));
        }
        match end {
            Some(end) => Ok(Some((self.start, end))),
            None if last => Err(self.error(self.start, "Unclosed parenthesis")),
            None => Ok(None),
        }
    }

    /// White space, commas and comments between rows; behind `;` there may be nothing else.
    fn skip_between_rows(&mut self, last: bool) -> Result<(), SyntaxError> {
        loop {
            let rest = self.buffer.get(self.start..).unwrap_or_default();
            match rest {
                [c, ..] if c.is_ascii_whitespace() || matches!(c, b',' | 0x0B) => self.start += 1,
                [b';', ..] => {
                    self.ended = true;
                    self.start += 1;
                }
                [b'-', b'-', ..] | [b'/', b'*' | b'/', ..] | [b'#', b' ' | b'!', ..] => {
                    let end = comment_end(rest);
                    if end.unwrap_or(rest.len()) > self.limits.max_row_size {
                        return Err(self.error(self.start, "Too long a comment"));
                    }
                    match end {
                        Some(n) => self.start += n,
                        None if last && !rest.starts_with(b"/*") => self.start = self.buffer.len(),
                        None => break,
                    }
                }
                [] | [b'-' | b'/' | b'#'] => break,
                // A byte order mark.
                [0xEF, 0xBB, 0xBF, ..] if self.consumed + self.start == 0 => self.start += 3,
                [0xEF] | [0xEF, 0xBB] => break,
                _ if self.ended => return Err(self.error(self.start, "Cannot read data after semicolon")),
                [b'(', ..] => break,
                [..] => return Err(self.error(self.start, "Expected '('")),
            }
        }
        self.scan = Scan::at(self.start);
        Ok(())
    }

    /// Goes on to the parenthesis that closes the row; the offset after it.
    fn scan_row(&mut self) -> Option<usize> {
        let s = &mut self.scan;
        while let Some(&c) = self.buffer.get(s.pos) {
            let next = self.buffer.get(s.pos + 1).copied();
            s.pos += 1;
            match s.inside {
                Inside::Quote(q) => {
                    // Skips to the next byte that matters.
                    if c == b'\\' {
                        s.inside = Inside::Escape(q);
                    } else if c == q {
                        s.inside = Inside::Code;
                    } else {
                        let rest = self.buffer.get(s.pos..).unwrap_or_default();
                        s.pos += memchr::memchr2(b'\\', q, rest).unwrap_or(rest.len());
                    }
                }
                Inside::Escape(q) => s.inside = Inside::Quote(q),
                Inside::LineComment if c == b'\n' => s.inside = Inside::Code,
                Inside::LineComment => {}
                Inside::BlockComment => match (c, next) {
                    (b'*', Some(b'/')) => {
                        s.pos += 1;
                        s.comments -= 1;
                        if s.comments == 0 {
                            s.inside = Inside::Code;
                        }
                    }
                    (b'/', Some(b'*')) => {
                        s.pos += 1;
                        s.comments += 1;
                    }
                    (b'*' | b'/', None) => {
                        s.pos -= 1;
                        return None;
                    }
                    _ => {}
                },
                Inside::HereDoc(at, len) if c == b'$' => {
                    let tag = self.buffer.get(self.start + at..self.start + at + len).unwrap_or_default();
                    let rest = self.buffer.get(s.pos - 1..).unwrap_or_default();
                    if rest.starts_with(tag) {
                        s.pos += len - 1;
                        s.inside = Inside::Code;
                    } else if tag.starts_with(rest) {
                        s.pos -= 1;
                        return None;
                    }
                }
                Inside::HereDoc(..) => {}
                Inside::Code => match (c, next) {
                    // Inside of a name it is a letter.
                    (b'$', _) if !self.buffer.get(s.pos.wrapping_sub(2)).is_some_and(|b| is_word(*b)) => {
                        let rest = self.buffer.get(s.pos..).unwrap_or_default();
                        let letters = rest.iter().take(MAX_TAG).take_while(|b| is_word(**b)).count();
                        match rest.get(letters) {
                            Some(b'$') => {
                                s.inside = Inside::HereDoc(s.pos - 1 - self.start, letters + 2);
                                s.pos += letters + 1;
                            }
                            Some(_) => {}
                            None => {
                                s.pos -= 1;
                                return None;
                            }
                        }
                    }
                    (b'\'' | b'"' | b'`', _) => s.inside = Inside::Quote(c),
                    (b'-', Some(b'-')) | (b'#', Some(b' ' | b'!')) => s.inside = Inside::LineComment,
                    (b'/', Some(b'*')) => {
                        s.pos += 1;
                        s.comments = 1;
                        s.inside = Inside::BlockComment;
                    }
                    (b'-' | b'/' | b'#', None) => {
                        s.pos -= 1;
                        return None;
                    }
                    (b'(' | b'[' | b'{', _) => s.depth += 1,
                    (b')' | b']' | b'}', _) => {
                        s.depth = s.depth.saturating_sub(1);
                        if s.depth == 0 {
                            return Some(s.pos);
                        }
                    }
                    _ => {}
                },
            }
        }
        None
    }
}

/// Bytes of the comment at the start of `text`, if it is closed.
pub(super) fn comment_end(text: &[u8]) -> Option<usize> {
    if !text.starts_with(b"/*") {
        return memchr::memchr(b'\n', text).map(|n| n + 1);
    }
    let mut depth = 0usize;
    let mut i = 0;
    while i + 1 < text.len() {
        match &text[i..i + 2] {
            b"/*" => {
                depth += 1;
                i += 2;
            }
            b"*/" => {
                depth -= 1;
                i += 2;
                if depth == 0 {
                    return Some(i);
                }
            }
            _ => i += 1,
        }
    }
    None
}

pub(super) fn syntax_error(at: usize, near: String, message: String) -> SyntaxError {
    SyntaxError(Box::new(SyntaxErrorDetail {
        kind: SyntaxErrorKind::Syntax,
        position: at + 1,
        line: 0,
        column: 0,
        token: near.chars().take(1).collect(),
        near,
        expected: Vec::new(),
        message: Some(message),
    }))
}

/// Rows of a whole text.
pub fn read_all(data: &[u8], limits: ValuesLimits) -> Result<Vec<Vec<Field>>, SyntaxError> {
    let mut reader = ValuesReader::new(limits);
    reader.push(data);
    let mut rows = Vec::new();
    while let Some(row) = reader.next_row(true)? {
        rows.push(row);
    }
    Ok(rows)
}

/// Part of the fuzz target: a text read whole and read in pieces of three bytes gives the same.
pub(crate) fn fuzz_rows(data: &[u8]) {
    let limits = ValuesLimits { max_row_size: 4096, max_fields: 100, max_depth: 100 };
    let whole = read_all(data, limits);
    let mut reader = ValuesReader::new(limits);
    let mut rows = Vec::new();
    let pieces = (|| {
        for chunk in data.chunks(3) {
            reader.push(chunk);
            while let Some(row) = reader.next_row(false)? {
                rows.push(row);
            }
        }
        while let Some(row) = reader.next_row(true)? {
            rows.push(row);
        }
        Ok::<_, SyntaxError>(())
    })();
    match (whole, pieces) {
        (Ok(a), Ok(())) => assert_eq!(a, rows, "rows depend on the pieces"),
        (Err(_), Err(_)) => {}
        (Ok(_), Err(e)) => panic!("only in pieces: {e}"),
        (Err(e), Ok(())) => panic!("only as a whole: {e}"),
    }
}

#[cfg(test)]
#[path = "insert_values_tests.rs"]
mod tests;
