//! Parameters of a query (`{name:Type}`): their texts as values.

use super::Binder;
use crate::expr::Expr;
use crate::sql::ast;
use olly_types::{Code, Error, Result, Type, Value};

impl Binder<'_> {
    pub(super) fn parameter(&self, p: &ast::Parameter) -> Result<Expr> {
        let parameters = self.parameters();
        let Some(text) = parameters.get(&p.name) else {
            return Err(Error::new(Code::UnknownQueryParameter, format!("Substitution `{}` is not set", p.name)));
        };
        let ty = Type::parse(&p.data_type.text)?;
        let value = parse_parameter(text, &ty, &p.name)?;
        Ok(Expr::literal(value, ty))
    }
}

/// Where a field of TabSeparated ends before its text does: at a tab or a line's end without a backslash before it.
fn end_of_field(text: &[u8]) -> Option<usize> {
    let mut escaped = false;
    text.iter().position(|b| {
        let ends = !escaped && matches!(b, b'\t' | b'\n');
        escaped = !escaped && *b == b'\\';
        ends
    })
}

pub(super) fn parse_parameter(text: &str, ty: &Type, name: &str) -> Result<Value> {
    let options = olly_types::text::TextOptions { dates_alone: true, ..Default::default() };
    let bad = |e: Error| {
        let text = format!("{}: value {text} cannot be parsed as {ty} for query parameter '{name}'", e.message);
        Error { message: text, ..e }
    };
    let unfinished = |read: &str| {
        let text = format!(
            "Value {text} cannot be parsed as {ty} for query parameter '{name}' because it isn't parsed completely: only {} of {} \
             bytes was parsed: {read}",
            read.len(),
            text.len()
        );
        Error::new(Code::BadQueryParameter, text)
    };
    if ty.is_nullable() && (text == "\\N" || text == "NULL") {
        return Ok(Value::Null);
    }
    let mut raw = Vec::new();
    match ty.base() {
        Type::Array(_) | Type::Tuple(_) | Type::Map(..) => raw.extend_from_slice(text.as_bytes()),
        _ => {
            if let Some(end) = end_of_field(text.as_bytes()) {
                return Err(unfinished(text.get(..end).unwrap_or(text)));
            }
            olly_types::text::unescape(text.as_bytes(), &mut raw).map_err(bad)?
        }
    }
    let parse = |raw: &[u8]| olly_types::text::parse_value(raw, ty, &options);
    parse(&raw).map_err(|e| {
        let whole =
            ty.base().is_enum() || matches!(ty.base(), Type::Bool | Type::Array(_) | Type::Tuple(_) | Type::Map(..));
        if whole || text.is_empty() {
            return bad(e);
        }
        // A value ends where something else begins; a whole number or a decimal may have no digits.
        let mut starts = (1..text.len().min(LONGEST_VALUE)).rev().filter_map(|end| text.get(..end));
        match starts.find(|start| parse(start.as_bytes()).is_ok()) {
            Some(start) => unfinished(start),
            None if ty.base().is_integer() || ty.base().is_decimal() || ty.base().is_wide() => unfinished(""),
            None => bad(e),
        }
    })
}

/// Bytes of a value's text that an error looks for its end in.
const LONGEST_VALUE: usize = 100;
