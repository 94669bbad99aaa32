//! normalizeQuery and its hash: the text of a query with `?` for literals, by which a log of queries groups them.
//!
//! Both walk over the same tokens. White space and signs count in the text only: there a sequence of blanks and comments is one
//! space, and a sign between two literals of a list is left out.

use super::hash_algorithms::sip;
use super::num::array;
use super::text::{Texts, build, of_string};
use super::{Call, FUNCTION, Family, Function};
use crate::sql::lexer::{Lexer, TokenKind};
use arrow::array::ArrayRef;
use olly_types::{Result, Type};

const BASE: Function = Function { family: Family::Other, arity: (1, 1), ..FUNCTION };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "normalizeQuery",
        syntax: "normalizeQuery(sql)",
        description: "The query's text with ? for literals and for names that look generated.",
        examples: &["SELECT normalizeQuery('SELECT 1, 2 FROM t')"],
        infer: |a| of_string(a, "normalizeQuery", Type::String),
        eval: |c| texts(c, false),
        ..BASE
    },
    Function {
        name: "normalizeQueryKeepNames",
        syntax: "normalizeQueryKeepNames(sql)",
        description: "The query's text with ? for literals.",
        examples: &["SELECT normalizeQueryKeepNames('SELECT 1 AS a123')"],
        infer: |a| of_string(a, "normalizeQueryKeepNames", Type::String),
        eval: |c| texts(c, true),
        ..BASE
    },
    Function {
        name: "normalizedQueryHash",
        syntax: "normalizedQueryHash(sql)",
        description: "The same number for queries that differ in literals and in names that look generated.",
        examples: &["SELECT normalizedQueryHash('SELECT 1') = normalizedQueryHash('SELECT 2')"],
        infer: |a| of_string(a, "normalizedQueryHash", Type::UInt64),
        eval: |c| hashes(c, false),
        ..BASE
    },
    Function {
        name: "normalizedQueryHashKeepNames",
        syntax: "normalizedQueryHashKeepNames(sql)",
        description: "The same number for queries that differ in literals.",
        examples: &["SELECT normalizedQueryHashKeepNames('SELECT 1') = normalizedQueryHashKeepNames('SELECT 2')"],
        infer: |a| of_string(a, "normalizedQueryHashKeepNames", Type::UInt64),
        eval: |c| hashes(c, true),
        ..BASE
    },
];

fn texts(call: &Call<'_>, keep_names: bool) -> Result<ArrayRef> {
    let queries = Texts::of(call, 0)?;
    build(call.rows, |r, out| {
        normalize(queries.get(r), keep_names, &TEXT, out);
        Ok(())
    })
}

fn hashes(call: &Call<'_>, keep_names: bool) -> Result<ArrayRef> {
    let queries = Texts::of(call, 0)?;
    Ok(array((0..call.rows).map(|r| hash(queries.get(r), keep_names)).collect::<Vec<u64>>()))
}

/// What `normalizedQueryHash` gives for a query, or `normalizedQueryHashKeepNames`.
pub fn hash(query: &[u8], keep_names: bool) -> u64 {
    let mut out = Vec::new();
    normalize(query, keep_names, &HASHED, &mut out);
    sip::hash64(&out, 0, 0)
}

/// What stands for a literal, for further ones behind it, and for a name that looks generated.
struct Marks {
    literal: &'static [u8],
    more: &'static [u8],
    name: &'static [u8],
    spaces: bool,
}

const TEXT: Marks = Marks { literal: b"?", more: b"..", name: b"`?`", spaces: true };
const HASHED: Marks = Marks { literal: b"\0", more: b"\0", name: b"\x01", spaces: false };

fn normalize(query: &[u8], keep_names: bool, marks: &Marks, out: &mut Vec<u8>) {
    let mut lexer = Lexer::new(query, 0, 0);
    // Literals in a row with nothing but commas between them; what came behind the last one.
    let (mut literals, mut comma, mut space) = (0usize, false, false);
    let mut end = 0;
    loop {
        let mut token = lexer.next_token();
        // To ClickHouse `x'…'` or `b'…'` with other than its digits is an error, where the text ends.
        let digits = query.get(token.start as usize + 2..(token.end as usize).saturating_sub(1)).unwrap_or_default();
        let is_whole = match token.kind {
            TokenKind::HexString => digits.iter().all(u8::is_ascii_hexdigit),
            TokenKind::BinString => digits.iter().all(|b| matches!(b, b'0' | b'1')),
            _ => true,
        };
        if !is_whole {
            token.kind = TokenKind::ErrUnclosedString;
        }
        if marks.spaces && token.start > end {
            if literals > 0 {
                space = true;
            } else if end > 0 {
                out.push(b' ');
            }
        }
        end = token.end;
        match token.kind {
            TokenKind::Number
            | TokenKind::String
            | TokenKind::HexString
            | TokenKind::BinString
            | TokenKind::HereDoc => {
                if literals == 0 {
                    out.extend_from_slice(marks.literal);
                }
                literals += 1;
                (comma, space) = (false, false);
                continue;
            }
            TokenKind::Comma if literals > 0 => {
                comma = true;
                continue;
            }
            TokenKind::Plus | TokenKind::Minus if comma && marks.spaces => continue,
            _ => {}
        }
        if token.kind != TokenKind::Comma {
            if literals > 1 {
                out.extend_from_slice(marks.more);
            }
            if comma {
                out.push(b',');
            }
            if space {
                out.push(b' ');
            }
            (literals, comma, space) = (0, false, false);
        }
        if token.kind == TokenKind::End || token.kind.is_error() {
            return;
        }
        let text = query.get(token.start as usize..token.end as usize).unwrap_or_default();
        let name = match token.kind {
            TokenKind::QuotedIdent => true,
            TokenKind::BareWord => query.get(token.end as usize) != Some(&b'('),
            _ => false,
        };
        out.extend_from_slice(if name && !keep_names && generated(text) { marks.name } else { text });
    }
}

/// Whether a name looks made by a program: white space, more than two digits, or the length of a UUID.
fn generated(name: &[u8]) -> bool {
    let blank = |b: &u8| matches!(b, b' ' | b'\t' | b'\n' | b'\r' | 0x0b | 0x0c);
    name.len() >= 36 || name.iter().any(blank) || name.iter().filter(|b| b.is_ascii_digit()).count() > 2
}
