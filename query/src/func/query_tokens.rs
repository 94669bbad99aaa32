//! Texts of queries taken apart: their tokens, with the names that ClickHouse's lexer has for them.

use super::num::{array, illegal};
use super::text::Texts;
use super::{Call, FUNCTION, Family, Function};
use crate::expr::{internal, meter};
use crate::sql::lexer::{Lexer, TokenKind};
use arrow::array::{ArrayRef, ListArray, StructArray};
use arrow::buffer::OffsetBuffer;
use arrow::datatypes::DataType;
use olly_types::{Code, Error, Result, Type};
use std::sync::{Arc, LazyLock};

pub const FUNCTIONS: &[Function] = &[Function {
    name: "tokenizeQuery",
    family: Family::Other,
    arity: (1, 1),
    syntax: "tokenizeQuery(query)",
    description: "The tokens of a statement, white space and comments too: where each begins and ends, and its kind.",
    examples: &["SELECT tokenizeQuery('SELECT 1')"],
    infer: |a| match &a[0].ty {
        Type::String => Ok(TOKENS.clone()),
        other => Err(illegal(other, "tokenizeQuery")),
    },
    eval: tokenize,
    ..FUNCTION
}];

/// Kinds of tokens as ClickHouse numbers them.
#[rustfmt::skip]
const KINDS: &[&str] = &[
    "Whitespace", "Comment", "BareWord", "Number", "StringLiteral", "QuotedIdentifier", "OpeningRoundBracket",
    "ClosingRoundBracket", "OpeningSquareBracket", "ClosingSquareBracket", "OpeningCurlyBrace", "ClosingCurlyBrace", "Comma",
    "Semicolon", "VerticalDelimiter", "Dot", "Asterisk", "HereDoc", "DollarSign", "Plus", "Minus", "Slash", "Percent", "Arrow",
    "QuestionMark", "Colon", "Caret", "DoubleColon", "Equals", "NotEquals", "Less", "Greater", "LessOrEquals", "GreaterOrEquals",
    "Spaceship", "PipeMark", "PipeOperator", "Concatenation", "Tilde", "TildeAsterisk", "NotTilde", "NotTildeAsterisk", "At",
    "DoubleAt", "EndOfStream", "Error", "ErrorMultilineCommentIsNotClosed", "ErrorSingleQuoteIsNotClosed",
    "ErrorDoubleQuoteIsNotClosed", "ErrorBackQuoteIsNotClosed", "ErrorSingleExclamationMark", "ErrorSinglePipeMark",
    "ErrorWrongNumber", "ErrorMaxQuerySizeExceeded",
];

static TOKENS: LazyLock<Type> = LazyLock::new(|| {
    let kinds: Vec<String> = KINDS.iter().enumerate().map(|(n, kind)| format!("'{kind}' = {n}")).collect();
    let text = format!("Array(Tuple(begin UInt64, end UInt64, type Enum8({})))", kinds.join(", "));
    Type::parse(&text).unwrap_or(Type::Nothing)
});

/// ClickHouse's number of a token's kind.
fn kind_of(kind: TokenKind, text: &[u8]) -> i8 {
    match kind {
        TokenKind::BareWord => 2,
        TokenKind::Number => 3,
        TokenKind::String | TokenKind::HexString | TokenKind::BinString => 4,
        TokenKind::QuotedIdent => 5,
        TokenKind::LParen => 6,
        TokenKind::RParen => 7,
        TokenKind::LBracket => 8,
        TokenKind::RBracket => 9,
        TokenKind::LBrace => 10,
        TokenKind::RBrace => 11,
        TokenKind::Comma => 12,
        TokenKind::Semicolon => 13,
        TokenKind::VerticalDelimiter => 14,
        TokenKind::Dot => 15,
        TokenKind::Star => 16,
        TokenKind::HereDoc => 17,
        TokenKind::Dollar => 18,
        TokenKind::Plus => 19,
        TokenKind::Minus => 20,
        TokenKind::Slash => 21,
        TokenKind::Percent => 22,
        TokenKind::Arrow => 23,
        TokenKind::Question => 24,
        TokenKind::Colon => 25,
        TokenKind::Caret => 26,
        TokenKind::DoubleColon => 27,
        TokenKind::Eq => 28,
        TokenKind::NotEq => 29,
        TokenKind::Less => 30,
        TokenKind::Greater => 31,
        TokenKind::LessEq => 32,
        TokenKind::GreaterEq => 33,
        TokenKind::Spaceship => 34,
        TokenKind::Pipe => 35,
        TokenKind::PipeOperator => 36,
        TokenKind::Concat => 37,
        TokenKind::Match => 38,
        TokenKind::MatchInsensitive => 39,
        TokenKind::NotMatch => 40,
        TokenKind::NotMatchInsensitive => 41,
        TokenKind::At => 42,
        TokenKind::DoubleAt => 43,
        TokenKind::End => 44,
        TokenKind::ErrUnclosedComment => 46,
        TokenKind::ErrUnclosedString => 47,
        TokenKind::ErrUnclosedDoubleQuote => 48,
        TokenKind::ErrUnclosedBackQuote => 49,
        TokenKind::ErrUnknown if text == b"!" => 50,
        TokenKind::ErrWrongNumber => 52,
        TokenKind::TooLong => 53,
        TokenKind::ErrUnknown => 45,
    }
}

/// Begin, end and kind of each token.
#[derive(Default)]
struct Tokens {
    begins: Vec<u64>,
    ends: Vec<u64>,
    kinds: Vec<i8>,
}

impl Tokens {
    fn push(&mut self, begin: usize, end: usize, kind: i8) -> Result<()> {
        if self.kinds.len().is_multiple_of(1024) {
            meter::room(3 * 24 * (self.kinds.len() + 1024))?;
        }
        self.begins.push(begin as u64);
        self.ends.push(end as u64);
        self.kinds.push(kind);
        Ok(())
    }
    fn add(&mut self, text: &[u8]) -> Result<()> {
        let mut lexer = Lexer::new(text, 0, 0);
        loop {
            while let Some((at, comment)) = lexer.next_blank() {
                self.push(at.start, at.end, i8::from(comment))?;
            }
            let token = lexer.next_token();
            let (begin, mut end) = (token.start as usize, token.end as usize);
            if token.kind == TokenKind::End {
                return Ok(());
            }
            let own = text.get(begin..end).unwrap_or_default();
            let mut kind = kind_of(token.kind, own);
            // A typographic quote with less than three bytes behind it is a character that means nothing, and these are read on.
            if own.starts_with(b"\xE2") && own.len() < 6 && token.kind.is_error() && token.kind != TokenKind::ErrUnknown
            {
                (end, kind) = (begin + 3, 45);
                lexer = Lexer::new(text, end, 0);
            }
            self.push(begin, end, kind)?;
        }
    }
}

fn tokenize(call: &Call<'_>) -> Result<ArrayRef> {
    let texts = Texts::of(call, 0)?;
    let (mut tokens, mut lengths) = (Tokens::default(), Vec::with_capacity(call.rows));
    for row in 0..call.rows {
        let before = tokens.kinds.len();
        tokens.add(texts.get(row))?;
        lengths.push(tokens.kinds.len() - before);
    }
    let (Type::Array(token), DataType::List(item)) = (call.result, call.result.carrier()) else {
        return Err(Error::new(Code::LogicalError, "tokens are an array"));
    };
    let DataType::Struct(fields) = token.carrier() else {
        return Err(Error::new(Code::LogicalError, "a token is a tuple"));
    };
    let columns = vec![array(tokens.begins), array(tokens.ends), array(tokens.kinds)];
    let items = StructArray::try_new(fields, columns, None).map_err(internal)?;
    let lists = ListArray::try_new(item, OffsetBuffer::from_lengths(lengths), Arc::new(items), None);
    Ok(Arc::new(lists.map_err(internal)?))
}
