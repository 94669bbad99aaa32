//! Lists of columns as texts, as external tables and `schema_inference_hints` have them.

use olly_query::sql::lexer::{Lexer, TokenKind, unquote};
use olly_types::{Code, Error, Result, Type, limits};

/// `name Type, …`
///
/// # Errors
/// Those of [`Type::parse`]; 131 for a text longer than a type may be, 161 for more columns than a block may have.
pub fn columns(text: &str) -> Result<Vec<(String, Type)>> {
    split(text)?.iter().map(|own| column(own.trim())).collect()
}

/// `Type, …`, called `_1` and so on.
///
/// # Errors
/// Those of [`columns`].
pub fn numbered(text: &str) -> Result<Vec<(String, Type)>> {
    (1..).zip(split(text)?).map(|(place, ty)| Ok((format!("_{place}"), Type::parse(ty.trim())?))).collect()
}

/// `name Type`; the name may be quoted.
fn column(text: &str) -> Result<(String, Type)> {
    let first = Lexer::new(text.as_bytes(), 0, 0).next_token();
    let (name, ty) = match text.split_at_checked(first.end as usize) {
        Some((name, ty)) if first.kind == TokenKind::QuotedIdent && first.start == 0 => {
            (String::from_utf8_lossy(&unquote(name.as_bytes())).into_owned(), ty)
        }
        _ => {
            let (name, ty) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
            (name.to_string(), ty)
        }
    };
    Ok((name, Type::parse(ty.trim())?))
}

/// Splits at commas outside of brackets and quotes.
fn split(text: &str) -> Result<Vec<String>> {
    if text.len() > Type::LONGEST_TEXT {
        let text = format!("its structure is longer than {} bytes", Type::LONGEST_TEXT);
        return Err(Error::new(Code::TooLargeStringSize, text));
    }
    let (mut depth, mut out, mut current) = (0i32, Vec::new(), String::new());
    let (mut quote, mut escaped) = (None, false);
    for c in text.chars() {
        match c {
            _ if escaped => escaped = false,
            _ if quote == Some(c) => quote = None,
            _ if quote.is_some() => escaped = c == '\\',
            '\'' | '"' | '`' => quote = Some(c),
            '(' => depth += 1,
            ')' => depth -= 1,
            ',' if depth == 0 => {
                out.push(std::mem::take(&mut current));
                continue;
            }
            _ => {}
        }
        current.push(c);
    }
    out.push(current);
    if out.len() as u64 > limits::COLUMNS * 4 {
        return Err(Error::new(Code::TooManyColumns, format!("a structure of {} columns", out.len())));
    }
    Ok(out)
}
