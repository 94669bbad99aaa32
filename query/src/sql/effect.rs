//! What a statement does, told from its words alone: the protocols must know whether it may be broken off before it is parsed.

use super::DEFAULT_MAX_QUERY_SIZE;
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
    /// Of the statement that a text begins with; comments and parentheses before it do not count.
    pub fn of(text: &[u8]) -> Effect {
        let mut lexer = Lexer::new(text, 0, DEFAULT_MAX_QUERY_SIZE);
        let tokens = std::iter::repeat_with(|| lexer.next_token());
        let mut tokens = tokens.skip_while(|t| t.kind == TokenKind::LParen).map(|t| {
            let word = text.get(t.start as usize..t.end as usize).filter(|_| t.kind == TokenKind::BareWord);
            (t.kind, word.unwrap_or_default())
        });
        let is = |word: &[u8], keyword: &str| word.eq_ignore_ascii_case(keyword.as_bytes());
        let Some((_, mut last)) = tokens.next() else { return Effect::Other };
        if !is(last, "WITH") {
            return match READING.iter().any(|keyword| is(last, keyword)) {
                true => Effect::Reads,
                false if is(last, "INSERT") => Effect::Inserts,
                false => Effect::Other,
            };
        }
        // WITH may stand before INSERT, too.
        for (kind, word) in tokens {
            match kind {
                TokenKind::End | TokenKind::Semicolon => return Effect::Reads,
                _ if kind.is_error() => break,
                _ if is(last, "INSERT") && is(word, "INTO") => return Effect::Inserts,
                _ => last = word,
            }
        }
        Effect::Other
    }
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
            ("WITH 'open", Effect::Other),
            ("SELECTED", Effect::Other),
            ("DROP TABLE t", Effect::Other),
            ("", Effect::Other),
        ] {
            assert_eq!(Effect::of(text.as_bytes()), effect, "{text}");
        }
    }
}
