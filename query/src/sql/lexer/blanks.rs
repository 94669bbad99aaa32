//! What stands between tokens: white space and comments.

use super::Lexer;

/// What stands between tokens.
enum Blank {
    Nothing,
    Space,
    Comment,
    /// A comment that is not closed, from this byte on.
    Unclosed(usize),
}

impl Lexer<'_> {
    /// Skips white space and comments; the start of a comment that is not closed.
    pub(super) fn skip_blank(&mut self) -> Option<usize> {
        loop {
            match self.blank() {
                Blank::Space | Blank::Comment => {}
                Blank::Unclosed(start) => return Some(start),
                Blank::Nothing => return None,
            }
        }
    }

    /// The white space or the comment that stands next, if any does, and whether it is a comment. One that is not closed is a
    /// token.
    pub fn next_blank(&mut self) -> Option<(std::ops::Range<usize>, bool)> {
        let start = self.pos;
        match self.blank() {
            Blank::Space => {}
            Blank::Comment => return Some((start..self.pos, true)),
            Blank::Unclosed(_) | Blank::Nothing => {
                self.pos = start;
                return None;
            }
        }
        loop {
            let end = self.pos;
            if !matches!(self.blank(), Blank::Space) {
                self.pos = end;
                return Some((start..end, false));
            }
        }
    }

    /// Skips one character of white space, or a comment.
    fn blank(&mut self) -> Blank {
        let c = self.at(self.pos);
        if !self.has(self.pos) {
            return Blank::Nothing;
        }
        let width = match c {
            b' ' | b'\t' | b'\n' | b'\r' | 0x0b | 0x0c => 1,
            b'-' if self.at(self.pos + 1) == b'-' => return self.skip_line(),
            b'#' if matches!(self.at(self.pos + 1), b' ' | b'!') => return self.skip_line(),
            b'/' if self.at(self.pos + 1) == b'/' => return self.skip_line(),
            b'/' if self.at(self.pos + 1) == b'*' => {
                let start = self.pos;
                let mut depth = 1usize;
                self.pos += 2;
                while depth > 0 {
                    match self.text.get(self.pos) {
                        None => return Blank::Unclosed(start),
                        Some(b'*') if self.at(self.pos + 1) == b'/' => {
                            depth -= 1;
                            self.pos += 2;
                        }
                        Some(b'/') if self.at(self.pos + 1) == b'*' => {
                            depth += 1;
                            self.pos += 2;
                        }
                        Some(_) => self.pos += 1,
                    }
                }
                return Blank::Comment;
            }
            // White space beyond ASCII, as pasted from documents.
            0xC2 if matches!(self.at(self.pos + 1), 0x85 | 0xA0) => 2,
            0xE1..=0xE3 | 0xEF => match self.text.get(self.pos..self.pos + 3) {
                Some(
                    [0xE1, 0xA0, 0x8E]
                    | [0xE2, 0x80, 0x80..=0x8D | 0xA8 | 0xA9 | 0xAF]
                    | [0xE2, 0x81, 0x9F | 0xA0]
                    | [0xE3, 0x80, 0x80]
                    | [0xEF, 0xBB, 0xBF],
                ) => 3,
                _ => return Blank::Nothing,
            },
            _ => return Blank::Nothing,
        };
        self.pos += width;
        Blank::Space
    }

    fn skip_line(&mut self) -> Blank {
        while self.has(self.pos) && self.at(self.pos) != b'\n' {
            self.pos += 1;
        }
        Blank::Comment
    }
}
