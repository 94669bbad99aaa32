//! Statements as others may read them, in the log and in definitions: with `'[HIDDEN]'` for passwords and keys, as in ClickHouse.
//! By tokens, since the log also has texts that are cut or cannot be parsed.

use super::lexer::{Lexer, Token, TokenKind};
use std::ops::Range;

const HIDDEN: &str = "'[HIDDEN]'";

/// Table functions and engines that take a password or key somewhere behind their address. They are refused, but logged.
const ELSEWHERE: &[&str] =
    &["mysql", "postgresql", "mongodb", "redis", "s3", "s3Queue", "gcs", "azureBlobStorage", "iceberg", "deltaLake"];

/// What stands before the name of a table or a part of one, which a list follows.
const BEFORE_TABLES: &[&str] = &[".", "TABLE", "VIEW", "DICTIONARY", "EXISTS", "INTO", "TO", "INDEX", "PROJECTION"];

/// How many arguments of a function may be seen, where some may not.
pub(crate) fn shown_arguments(function: &str) -> Option<usize> {
    match function {
        "encrypt" | "decrypt" | "tryDecrypt" | "aes_encrypt_mysql" | "aes_decrypt_mysql" => Some(1),
        name if name.eq_ignore_ascii_case("hmac") => Some(2),
        _ => None,
    }
}

/// What must not be seen between two brackets.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Secret {
    Nothing,
    /// The arguments from this one on.
    From(usize),
    /// The password of `remote`, if there is a text in one of these places, both included.
    At(usize, usize),
}

/// The text without its secrets.
pub fn without_secrets(text: &str) -> String {
    let (mut out, mut copied) = (String::new(), 0);
    for secret in secrets(text) {
        out.push_str(text.get(copied..secret.start).unwrap_or_default());
        out.push_str(HIDDEN);
        copied = secret.end;
    }
    out.push_str(text.get(copied..).unwrap_or_default());
    out
}

/// The message of a statement's error, up to where it begins to quote a secret text of the statement. Quotations are cut
/// anywhere, so a text is known by its beginning.
pub fn error_without_secrets(message: &str, statement: &str) -> String {
    let mut shown = message;
    for secret in secrets(statement).into_iter().filter_map(|at| statement.get(at)) {
        let mut lexer = Lexer::new(secret.as_bytes(), 0, 0);
        let tokens = std::iter::repeat_with(|| lexer.next_token()).take_while(|t| t.kind != TokenKind::End);
        for token in tokens.filter(|t| is_text(t.kind)) {
            let text = secret.get(token.start as usize..token.end as usize).unwrap_or_default();
            let beginning: String = text.chars().take(4).collect();
            shown = shown.split_once(beginning.as_str()).map_or(shown, |(before, _)| before);
        }
    }
    format!("{shown}{}", if shown.len() < message.len() { HIDDEN } else { "" })
}

fn is_text(kind: TokenKind) -> bool {
    matches!(kind, TokenKind::String | TokenKind::HereDoc | TokenKind::ErrUnclosedString)
}

/// Where the secrets of a text are, in their order.
fn secrets(text: &str) -> Vec<Range<usize>> {
    let of = |t: Token| text.get(t.start as usize..t.end as usize).unwrap_or_default();
    let mut lexer = Lexer::new(text.as_bytes(), 0, 0);
    let mut found = Vec::new();
    // Brackets that are open, each with the number of its argument.
    let mut open: Vec<(Secret, usize)> = Vec::new();
    let (mut identified, mut described) = (false, false);
    let (mut before, mut last) = ("", lexer.next_token());
    while last.kind != TokenKind::End {
        let mut token = lexer.next_token();
        let start = token.start as usize;
        let behind = |word: &str| of(last).eq_ignore_ascii_case(word);
        identified |= behind("IDENTIFIED");
        // Behind DESCRIBE TABLE stands a table function. ORDER BY … DESC is followed by no such word.
        described |= (behind("DESCRIBE") || behind("DESC")) && of(token).eq_ignore_ascii_case("TABLE");
        let is_text = is_text(token.kind);
        let mut hidden = is_text && (behind("PASSWORD") || (identified && behind("BY")));
        if let Some((secret, argument)) = open.last_mut() {
            if *argument == 1 && *secret == Secret::At(4, 4) {
                *secret = match token.kind {
                    // A table in one argument.
                    _ if token.kind == TokenKind::Dot || is_text && of(token).contains('.') => Secret::At(3, 3),
                    // That, or a database: a table function, a text that is computed, or a parameter.
                    TokenKind::LParen | TokenKind::LBrace if !behind("currentDatabase") => Secret::At(3, 4),
                    _ => *secret,
                };
            }
            if last.kind == TokenKind::Comma && *secret == Secret::From(*argument) && !closes(token.kind) {
                token = last_of_arguments(&mut lexer, token);
                // Brackets among them are closed.
                token.kind = TokenKind::String;
                hidden = true;
            }
            hidden |= is_text && matches!(*secret, Secret::At(first, last) if (first..=last).contains(argument));
            *argument += usize::from(token.kind == TokenKind::Comma);
        }
        if opens(token.kind) {
            // The columns of a table of such a name are no call. These begin with a name, and most calls with a text.
            let is_call = || {
                let is_listed = !described && BEFORE_TABLES.iter().any(|word| word.eq_ignore_ascii_case(before));
                let begins_with_name =
                    matches!(lexer.clone().next_token().kind, TokenKind::BareWord | TokenKind::QuotedIdent);
                token.kind == TokenKind::LParen && !(is_listed && begins_with_name || are_names(lexer.clone()))
            };
            let secret = match of(last).trim_matches(['`', '"']) {
                "remote" | "remoteSecure" => Some(Secret::At(4, 4)),
                name if ELSEWHERE.iter().any(|known| known.eq_ignore_ascii_case(name)) => Some(Secret::From(1)),
                name => shown_arguments(name).map(Secret::From),
            };
            let secret = secret.filter(|_| is_call()).unwrap_or(Secret::Nothing);
            open.push((secret, 0));
        } else if closes(token.kind) {
            open.pop();
        }
        if hidden {
            found.push(start..token.end as usize);
        }
        (before, last) = (of(last), token);
    }
    found
}

/// Whether nothing but names follows up to the closing parenthesis: the columns of a CTE, and no secret in any case.
fn are_names(mut lexer: Lexer<'_>) -> bool {
    let mut kinds = std::iter::repeat_with(|| lexer.next_token().kind);
    kinds.find(|kind| !matches!(kind, TokenKind::BareWord | TokenKind::QuotedIdent | TokenKind::Comma))
        == Some(TokenKind::RParen)
}

fn opens(kind: TokenKind) -> bool {
    matches!(kind, TokenKind::LParen | TokenKind::LBracket | TokenKind::LBrace)
}

fn closes(kind: TokenKind) -> bool {
    matches!(kind, TokenKind::RParen | TokenKind::RBracket | TokenKind::RBrace)
}

/// Goes on from `token` to the one before the bracket that ends its call.
fn last_of_arguments(lexer: &mut Lexer<'_>, mut token: Token) -> Token {
    let mut depth = 0usize;
    loop {
        depth = (depth + usize::from(opens(token.kind))).saturating_sub(usize::from(closes(token.kind)));
        let next = lexer.clone().next_token().kind;
        if next == TokenKind::End || (depth == 0 && closes(next)) {
            return token;
        }
        token = lexer.next_token();
    }
}

#[cfg(test)]
mod tests {
    use super::{error_without_secrets, without_secrets};

    #[test]
    fn errors_end_where_they_quote_a_secret() {
        for (statement, message, shown) in [
            ("SOURCE(CLICKHOUSE(TABLE , PASSWORD 'secret'))", "at (,): , PASSWORD 'secr", "at (,): , PASSWORD @"),
            ("SELECT encrypt('m', s 'ééé')", "at ('ééé'): 'ééé')", "at (@"),
            ("SELECT encrypt('m', s, 'secret')", "Unknown identifier s, mode 'm'", "Unknown identifier s, mode 'm'"),
            ("SELECT 'open' )", "near 'open'", "near 'open'"),
        ] {
            assert_eq!(error_without_secrets(message, statement), shown.replace('@', "'[HIDDEN]'"));
        }
    }

    #[test]
    fn passwords_and_keys_are_hidden() {
        for (text, shown) in [
            ("SOURCE(CLICKHOUSE(USER 'u' password 'é'))", "SOURCE(CLICKHOUSE(USER 'u' password @))"),
            (
                "CREATE USER u IDENTIFIED WITH sha256_password BY 'x'",
                "CREATE USER u IDENTIFIED WITH sha256_password BY @",
            ),
            ("FROM remote('h', d, t, 'u', 'x', rand())", "FROM remote('h', d, t, 'u', @, rand())"),
            ("FROM remote('h', currentDatabase(), 't', 'u', 'x')", "FROM remote('h', currentDatabase(), 't', 'u', @)"),
            ("FROM remote('h', d.t, 'u', 'x')", "FROM remote('h', d.t, 'u', @)"),
            ("FROM remote('h', 'd.t', 'u', 'x')", "FROM remote('h', 'd.t', 'u', @)"),
            ("FROM remote('h', numbers(1, 2), 'u', 'x')", "FROM remote('h', numbers(1, 2), 'u', @)"),
            ("SELECT f(encrypt('m', s, unhex('00')), 1), 2", "SELECT f(encrypt('m', @), 1), 2"),
            ("SELECT HMAC('m', [a, b][1], 'x') AS h", "SELECT HMAC('m', [a, b][1], @) AS h"),
            (
                "SELECT encrypt(mode, s, 'x'), hmac({m:String}, s, 'x')",
                "SELECT encrypt(mode, @), hmac({m:String}, s, @)",
            ),
            ("FROM remote({h:String}, {t:String}, 'u', 'x')", "FROM remote({h:String}, {t:String}, 'u', @)"),
            (
                "FROM remote(concat('h'), concat('d'), 't', 'u', 'x')",
                "FROM remote(concat('h'), concat('d'), 't', @, @)",
            ),
            ("DESC TABLE s3(named, key = 'x')", "DESC TABLE s3(named, @)"),
            ("SELECT `encrypt`('m', s, 'x')", "SELECT `encrypt`('m', @)"),
            ("ENGINE = MySQL('h', 'd', 't', 'u', 'x')", "ENGINE = MySQL('h', @)"),
            ("SELECT decrypt('m', s, 'cut", "SELECT decrypt('m', @"),
        ] {
            assert_eq!(without_secrets(text), shown.replace('@', "'[HIDDEN]'"));
        }
        for text in [
            "",
            "WITH hmac(a, b, c) AS (SELECT 1, 2, 3)",
            "PROJECTION encrypt (SELECT a, b ORDER BY b)",
            "CREATE TABLE hmac (a Int8, b Int8, c Int8)",
            "SELECT password = 'x' ORDER BY 'é' ) § /*",
        ] {
            assert_eq!(without_secrets(text), text);
        }
    }
}
