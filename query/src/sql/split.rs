//! Where the statements of a script end, by its tokens alone.

use super::ast::Span;
use super::lexer::{Lexer, Token, TokenKind};

/// Splits a text into its statements: byte ranges without the `;`. Strings and comments are respected; the data of
/// `INSERT … VALUES` goes to the next `;` outside of strings, that of `INSERT … FORMAT` to the next blank line or the end.
pub fn split_statements(sql: &[u8]) -> Vec<Span> {
    let mut out = Vec::new();
    let mut lexer = Lexer::new(sql, 0, 0);
    let mut first: Option<Token> = None;
    let mut last = 0;
    let mut words: Vec<&[u8]> = Vec::new();
    loop {
        let t = lexer.next_token();
        let is_end = t.kind == TokenKind::End || (t.kind == TokenKind::ErrUnclosedComment && first.is_none());
        if is_end || matches!(t.kind, TokenKind::Semicolon | TokenKind::VerticalDelimiter) {
            if let Some(f) = first.take() {
                out.push(Span::new(f.start as usize, last));
            }
            words.clear();
            if is_end {
                return out;
            }
            continue;
        }
        first.get_or_insert(t);
        last = t.end as usize;
        let text = sql.get(t.start as usize..t.end as usize).unwrap_or_default();
        let is_insert = words.first().is_some_and(|w| w.eq_ignore_ascii_case(b"INSERT"));
        let after_format = is_insert && words.last().is_some_and(|w| w.eq_ignore_ascii_case(b"FORMAT"));
        if after_format && t.kind == TokenKind::BareWord && !text.eq_ignore_ascii_case(b"VALUES") {
            let rest = sql.get(last..).unwrap_or_default();
            let end = memchr::memmem::find(rest, b"\n\n").map_or(sql.len(), |n| last + n);
            let start = first.take().map_or(last, |f| f.start as usize);
            let only_blank =
                sql.get(last..end).unwrap_or_default().iter().all(|c| c.is_ascii_whitespace() || *c == b';');
            out.push(Span::new(start, if only_blank { last } else { end }));
            words.clear();
            lexer = Lexer::new(sql, end, 0);
            continue;
        }
        if words.len() < 4096 || after_format {
            words.push(if t.kind == TokenKind::BareWord { text } else { b"" });
        }
        if words.len() > 2 && !is_insert {
            words.truncate(1);
        }
    }
}
