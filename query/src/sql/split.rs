//! Where the statements of a script end: by its tokens, but for the data of an INSERT, which is no SQL.

use super::ast::{InsertSource, Span, StatementKind};
use super::lexer::{Lexer, TokenKind};
use super::{ParseOptions, parse_statement};
use olly_types::Code;
use std::collections::HashMap;

/// Splits a text into its statements: byte ranges without the `;`. Strings and comments are respected; the data of
/// `INSERT … VALUES` goes to the next `;` outside of strings, that of `INSERT … FORMAT` to the next blank line or the end, unless a
/// `;` stands in its place.
pub fn split_statements(sql: &[u8]) -> Vec<Span> {
    let mut out = Vec::new();
    let mut lexer = Lexer::new(sql, 0, 0);
    let mut statement: Option<Span> = None;
    loop {
        let t = lexer.next_token();
        let (start, end) = (t.start as usize, t.end as usize);
        match (t.kind, statement) {
            (TokenKind::End, _) => return out.into_iter().chain(statement).collect(),
            (TokenKind::Semicolon | TokenKind::VerticalDelimiter, _) => out.extend(statement.take()),
            (_, Some(before)) => statement = Some(Span::new(before.start as usize, end)),
            (_, None) => match sql.get(start..).and_then(with_data) {
                Some(bytes) => {
                    out.push(Span::new(start, start + bytes));
                    lexer = Lexer::new(sql, start + bytes, 0);
                }
                None => statement = Some(Span::new(start, end)),
            },
        }
    }
}

/// Whether one of these statements is an INSERT whose rows are elsewhere: none follow its FORMAT or VALUES.
pub fn wants_rows(statement: &[u8]) -> bool {
    match source_of(statement) {
        Some(InsertSource::Format { data, .. } | InsertSource::Values { data }) => {
            data.text(statement).trim_ascii().is_empty()
        }
        _ => false,
    }
}

/// The bytes of the `INSERT … FORMAT` that a text begins with, and of its data.
fn with_data(text: &[u8]) -> Option<usize> {
    let InsertSource::Format { data, .. } = source_of(text)? else { return None };
    let head = text.get(..data.start as usize)?.trim_ascii_end();
    if let Some(ended) = head.strip_suffix(b";") {
        return Some(ended.len());
    }
    let rest = text.get(head.len()..)?;
    let data = rest.get(..memchr::memmem::find(rest, b"\n\n").unwrap_or(rest.len()))?;
    let is_blank = data.iter().all(|c| c.is_ascii_whitespace() || *c == b';');
    Some(head.len() + if is_blank { 0 } else { data.len() })
}

/// Where the INSERT that a text begins with has its rows. The parser stops before them.
fn source_of(text: &[u8]) -> Option<InsertSource> {
    if !text.get(..6)?.eq_ignore_ascii_case(b"INSERT") {
        return None;
    }
    let parsed = match parse_statement(text, ParseOptions::default()) {
        Err(e) if e.error_code() == Code::UnknownQueryParameter => {
            parse_statement(text, ParseOptions { identifiers: Some(&placeholders(text)), ..ParseOptions::default() })
        }
        parsed => parsed,
    };
    if let StatementKind::Insert(insert) = parsed.ok()?.kind { Some(insert.source) } else { None }
}

/// Any values for the parameters in a statement: the session has the true ones.
fn placeholders(text: &[u8]) -> HashMap<String, String> {
    let (mut lexer, mut names, mut is_name) = (Lexer::new(text, 0, 0), HashMap::new(), false);
    loop {
        let t = lexer.next_token();
        if matches!(t.kind, TokenKind::End | TokenKind::Semicolon) {
            return names;
        }
        if let Some(name) = text.get(t.start as usize..t.end as usize).filter(|_| is_name) {
            names.insert(String::from_utf8_lossy(name).into_owned(), "name".to_string());
        }
        is_name = t.kind == TokenKind::LBrace;
    }
}
