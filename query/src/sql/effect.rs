//! What a statement does. Whether it may be broken off is decided before it is parsed, so its words alone tell it too, if less exactly.

use super::ast::StatementKind;
use super::lexer::{Lexer, TokenKind};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effect {
    /// It answers with rows and changes nothing.
    Reads,
    Inserts,
    /// Any other, and a text that is no statement.
    Other,
}

const READING: [&str; 7] = ["SELECT", "FROM", "SHOW", "DESC", "DESCRIBE", "EXPLAIN", "EXISTS"];

impl Effect {
    /// Of a statement that is parsed.
    pub fn of_kind(kind: &StatementKind) -> Effect {
        match kind {
            StatementKind::Query(_)
            | StatementKind::Explain(_)
            | StatementKind::Describe(_)
            | StatementKind::Show(_)
            | StatementKind::Exists { .. }
            | StatementKind::Check { .. }
            | StatementKind::CheckDatabase { .. } => Effect::Reads,
            StatementKind::Insert(_) => Effect::Inserts,
            _ => Effect::Other,
        }
    }

    /// Of the statement that a text begins with; comments and parentheses before it do not count.
    pub fn of(text: &[u8]) -> Effect {
        let mut lexer = Lexer::new(text, 0, 0);
        let tokens = std::iter::repeat_with(|| lexer.next_token());
        let mut tokens = tokens.skip_while(|t| t.kind == TokenKind::LParen).map(|t| {
            let word = text.get(t.start as usize..t.end as usize).filter(|_| t.kind == TokenKind::BareWord);
            (t.kind, word.unwrap_or_default())
        });
        let is = |word: &[u8], keyword: &str| word.eq_ignore_ascii_case(keyword.as_bytes());
        let Some((_, first)) = tokens.next() else { return Effect::Other };
        if !is(first, "WITH") {
            return match READING.iter().any(|keyword| is(first, keyword)) {
                true => Effect::Reads,
                false if is(first, "INSERT") => Effect::Inserts,
                false => Effect::Other,
            };
        }
        // WITH may stand before INSERT, too.
        let (mut last, mut depth, mut ends_value) = (first, 0, false);
        for (kind, word) in tokens {
            match kind {
                TokenKind::End | TokenKind::Semicolon => return Effect::Reads,
                TokenKind::LParen => depth += 1,
                TokenKind::RParen => depth -= 1,
                _ if kind.is_error() => break,
                _ if is(last, "INSERT") && is(word, "INTO") => return Effect::Inserts,
                // Elsewhere it may be a name.
                _ if is(word, "SELECT") && depth == 0 && ends_value => return Effect::Reads,
                _ => {}
            }
            ends_value = kind == TokenKind::RParen || is(last, "AS") && kind == TokenKind::BareWord;
            last = word;
        }
        Effect::Other
    }
}

/// Whether the text is `SELECT number [AS name] [FORMAT name]`, by which pools try a kept connection before each use.
pub fn is_ping(text: &[u8]) -> bool {
    const LONGEST: usize = 128;
    let mut lexer = Lexer::new(text, 0, LONGEST);
    let mut takes = |kind: TokenKind, word: Option<&str>| {
        let mut ahead = lexer.clone();
        let token = ahead.next_token();
        let written = text.get(token.start as usize..token.end as usize).unwrap_or_default();
        let fits = token.kind == kind && word.is_none_or(|word| written.eq_ignore_ascii_case(word.as_bytes()));
        if fits {
            lexer = ahead;
        }
        fits
    };
    if text.len() > LONGEST || !takes(TokenKind::BareWord, Some("SELECT")) || !takes(TokenKind::Number, None) {
        return false;
    }
    for keyword in ["AS", "FORMAT"] {
        if takes(TokenKind::BareWord, Some(keyword)) && !takes(TokenKind::BareWord, None) {
            return false;
        }
    }
    takes(TokenKind::Semicolon, None);
    takes(TokenKind::End, None)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_and_with_hide_nothing() {
        for (text, effect) in [
            ("select 1", Effect::Reads),
            ("/* INSERT INTO */ ((SELECT 1))", Effect::Reads),
            ("WITH 'INSERT INTO' AS insert SELECT insert", Effect::Reads),
            ("-- SELECT\nINSERT INTO t VALUES (1)", Effect::Inserts),
            ("WITH q AS (SELECT 1) INSERT INTO t SELECT * FROM q", Effect::Inserts),
            ("WITH 1 AS as, select AS z, 1 AS select, f(x) + select AS y INSERT INTO t SELECT y", Effect::Inserts),
            ("WITH q AS (SELECT 1) SELECT 'what follows is not read", Effect::Reads),
            (
                &format!("WITH 1 AS x SELECT x IN ({}1)", "1, ".repeat(crate::sql::DEFAULT_MAX_QUERY_SIZE)),
                Effect::Reads,
            ),
            ("WITH 'open", Effect::Other),
            ("SELECTED", Effect::Other),
            ("DROP TABLE t", Effect::Other),
            ("", Effect::Other),
        ] {
            assert_eq!(Effect::of(text.as_bytes()), effect, "{text}");
        }
    }

    #[test]
    fn a_ping_names_no_table_and_no_function() {
        for ping in ["SELECT 1", "/* ping */ select 1 AS ok;", "SELECT 1\n FORMAT Native"] {
            assert!(is_ping(ping.as_bytes()), "{ping}");
        }
        for other in
            ["SELECT 1 FROM t", "SELECT 1 AS x FROM t", "SELECT 1 + sleep(1)", "SELECT 1; SELECT 2", "SELECT x", ""]
        {
            assert!(!is_ping(other.as_bytes()), "{other}");
        }
    }
}
