//! The fields of one row of VALUES, whose end is known (see [`super::insert_values`]).

use super::ast::Literal;
use super::error::SyntaxError;
use super::insert_values::{Direct, Field, ValuesLimits, comment_end, syntax_error};
use super::lexer;
use super::parser::{ParseOptions, number, parse_expression_prefix};

/// The fields of one row: `(…)`.
pub(super) fn read_row(row: &[u8], limits: &ValuesLimits, direct: Direct<'_>) -> Result<Vec<Field>, SyntaxError> {
    let mut r = RowReader { text: row, pos: 1, limits, tokens: 0 };
    let mut fields = Vec::new();
    r.skip_space();
    if r.eat(b')') {
        return r.end(fields);
    }
    loop {
        if fields.len() >= limits.max_fields {
            return Err(r.error("Too many fields"));
        }
        let taken = direct(fields.len(), row.get(r.pos..).unwrap_or_default());
        r.pos += taken.unwrap_or(0);
        fields.push(if taken.is_some() { Field::Taken } else { r.field()? });
        r.skip_space();
        if r.eat(b')') {
            return r.end(fields);
        }
        if !r.eat(b',') {
            return Err(r.error("Expected ',' or ')'"));
        }
        // `(1, 2,)`
        r.skip_space();
        if r.eat(b')') {
            return r.end(fields);
        }
    }
}

/// Tokens of the fields of one row that are made trees of, which take some hundred bytes for each.
pub(super) const MAX_TOKENS: usize = 256 << 10;

/// Those of the field that begins at `start`, as far as they may be.
fn tokens_of(row: &[u8], start: usize) -> usize {
    use lexer::TokenKind::*;
    let (mut tokens, mut depth) = (lexer::Lexer::new(row, start, 0), 0);
    let goes_on = |_: &usize| {
        let kind = tokens.next_token().kind;
        depth += i32::from(matches!(kind, LParen | LBracket | LBrace))
            - i32::from(matches!(kind, RParen | RBracket | RBrace));
        kind != End && depth >= i32::from(kind == Comma)
    };
    (0..=MAX_TOKENS).take_while(goes_on).count()
}

struct RowReader<'a> {
    text: &'a [u8],
    pos: usize,
    limits: &'a ValuesLimits,
    /// So far; not counted in a row that is too short to have too many.
    tokens: usize,
}

impl RowReader<'_> {
    fn end(&self, fields: Vec<Field>) -> Result<Vec<Field>, SyntaxError> {
        if self.pos == self.text.len() { Ok(fields) } else { Err(self.error("Expected the end of the row")) }
    }

    fn error(&self, message: &str) -> SyntaxError {
        let rest = self.text.get(self.pos..).unwrap_or_default();
        syntax_error(
            self.pos,
            String::from_utf8_lossy(rest.get(..80).unwrap_or(rest)).into_owned(),
            message.to_string(),
        )
    }

    fn peek(&self) -> Option<u8> {
        self.text.get(self.pos).copied()
    }

    fn eat(&mut self, c: u8) -> bool {
        let is = self.peek() == Some(c);
        self.pos += usize::from(is);
        is
    }

    fn skip_space(&mut self) {
        loop {
            while self.peek().is_some_and(|c| c.is_ascii_whitespace()) {
                self.pos += 1;
            }
            let rest = self.text.get(self.pos..).unwrap_or_default();
            if !matches!(rest, [b'-', b'-', ..] | [b'/', b'*', ..] | [b'#', b' ' | b'!', ..]) {
                return;
            }
            self.pos += comment_end(rest).unwrap_or(rest.len());
        }
    }

    /// A literal where one stands alone between commas, else an expression.
    fn field(&mut self) -> Result<Field, SyntaxError> {
        self.skip_space();
        let start = self.pos;
        if self.text.len() > MAX_TOKENS {
            self.tokens += tokens_of(self.text, start);
        }
        if self.tokens > MAX_TOKENS {
            let text =
                format!("Values of more than {MAX_TOKENS} tokens must be written as their columns' types are printed");
            return Err(self.error(&text));
        }
        if let Some(field) = self.literal_field() {
            self.skip_space();
            if matches!(self.peek(), Some(b',' | b')')) {
                return Ok(field);
            }
        }
        self.pos = start;
        let rest = self.text.get(start..).unwrap_or_default();
        let options = ParseOptions { max_query_size: 0, max_depth: self.limits.max_depth, ..ParseOptions::default() };
        let (e, len) = parse_expression_prefix(rest, options).map_err(|mut e| {
            e.0.position += start;
            e
        })?;
        self.pos = start + len;
        Ok(Field::Expr(Box::new(e)))
    }

    fn literal_field(&mut self) -> Option<Field> {
        let start = self.pos;
        match self.peek()? {
            b'0'..=b'9' | b'-' | b'+' | b'.' => {
                let value = self.number()?;
                let text = String::from_utf8_lossy(self.text.get(start..self.pos)?).into_owned();
                Some(Field::Number { value, text })
            }
            c if c.is_ascii_alphabetic() && self.word_is("DEFAULT") => {
                self.pos += 7;
                Some(Field::Default)
            }
            _ => self.literal(0).map(Field::Literal),
        }
    }

    /// Whether exactly this word stands here.
    fn word_is(&self, word: &str) -> bool {
        let rest = self.text.get(self.pos..).unwrap_or_default();
        rest.len() >= word.len()
            && rest[..word.len()].eq_ignore_ascii_case(word.as_bytes())
            && !rest.get(word.len()).is_some_and(|c| c.is_ascii_alphanumeric() || matches!(c, b'_' | b'(' | b'.'))
    }

    fn literal(&mut self, depth: usize) -> Option<Literal> {
        if depth >= self.limits.max_depth.min(1_000) {
            return None;
        }
        self.skip_space();
        match self.peek()? {
            b'\'' => self.string().map(Literal::String),
            b'0'..=b'9' | b'-' | b'+' | b'.' => self.number(),
            b'[' => {
                self.pos += 1;
                self.items(b']', depth).map(Literal::Array)
            }
            b'(' => {
                self.pos += 1;
                let items = self.items(b')', depth)?;
                // What is in parentheses alone is a tuple where its column wants one; `()` is left to the parser.
                if items.is_empty() { None } else { Some(Literal::Tuple(items)) }
            }
            b'{' => {
                self.pos += 1;
                self.map(depth)
            }
            _ => {
                for (word, value) in
                    [("NULL", Literal::Null), ("TRUE", Literal::Bool(true)), ("FALSE", Literal::Bool(false))]
                {
                    if self.word_is(word) {
                        self.pos += word.len();
                        return Some(value);
                    }
                }
                self.special_float(1.0)
            }
        }
    }

    fn special_float(&mut self, sign: f64) -> Option<Literal> {
        for (word, value) in [("infinity", f64::INFINITY), ("inf", f64::INFINITY), ("nan", f64::NAN)] {
            if self.word_is(word) {
                self.pos += word.len();
                return Some(Literal::Float(value * sign));
            }
        }
        None
    }

    fn items(&mut self, close: u8, depth: usize) -> Option<Vec<Literal>> {
        let mut out = Vec::new();
        loop {
            self.skip_space();
            if self.eat(close) {
                return Some(out);
            }
            if !out.is_empty() {
                if !self.eat(b',') {
                    return None;
                }
                self.skip_space();
                if close == b')' && self.eat(close) {
                    return Some(out);
                }
            }
            out.push(self.literal(depth + 1)?);
        }
    }

    fn map(&mut self, depth: usize) -> Option<Literal> {
        let mut out = Vec::new();
        loop {
            self.skip_space();
            if self.eat(b'}') {
                return Some(Literal::Map(out));
            }
            if !out.is_empty() && !self.eat(b',') {
                return None;
            }
            let key = self.literal(depth + 1)?;
            self.skip_space();
            if !self.eat(b':') {
                return None;
            }
            out.push((key, self.literal(depth + 1)?));
        }
    }

    fn string(&mut self) -> Option<Vec<u8>> {
        let start = self.pos;
        let mut i = start + 1;
        loop {
            let rest = self.text.get(i..)?;
            i += memchr::memchr2(b'\\', b'\'', rest)?;
            if self.text[i] == b'\\' || self.text.get(i + 1) == Some(&b'\'') {
                i += 2;
            } else {
                self.pos = i + 1;
                return Some(lexer::unquote(self.text.get(start..self.pos)?));
            }
        }
    }

    fn number(&mut self) -> Option<Literal> {
        let start = self.pos;
        let negative = self.eat(b'-');
        if !negative {
            self.eat(b'+');
        }
        if self.peek().is_some_and(|c| c.is_ascii_alphabetic()) {
            return self.special_float(if negative { -1.0 } else { 1.0 });
        }
        let digits = self.pos;
        while let Some(c) = self.peek() {
            let exponent_sign = matches!(c, b'-' | b'+')
                && matches!(self.text.get(self.pos - 1), Some(b'e' | b'E'))
                && self.text.get(digits..digits + 2).is_none_or(|d| !d.eq_ignore_ascii_case(b"0x"));
            if !(c.is_ascii_alphanumeric() || c == b'.' || c == b'_' || exponent_sign) {
                break;
            }
            self.pos += 1;
        }
        let text = self.text.get(digits..self.pos)?;
        let value =
            if text.first().is_some_and(|c| c.is_ascii_digit() || *c == b'.') { number(text, negative) } else { None };
        if value.is_none() {
            self.pos = start;
        }
        value
    }
}
