//! Parameters of a query (`{name:Type}`): their texts as values.

use super::Binder;
use crate::exec::QueryEnv;
use crate::expr::Expr;
use crate::sql::ast::{self, Literal, StatementKind};
use crate::sql::{ParseOptions, parameters_in, parse_expression, parse_statement};
use olly_types::text::{DateTimeInput, DateTimeOutput, TextOptions, Zone, check_text_of, text_of};
use olly_types::{Code, Error, Result, Type, Value};
use std::collections::HashMap;
use std::sync::Arc;

/// The texts of parameters by their names.
pub(super) struct Parameters {
    pub texts: Arc<HashMap<String, String>>,
    /// Of times whose type names none.
    zone: Zone,
}

impl Parameters {
    fn value(&self, p: &ast::Parameter) -> Result<(Value, Type)> {
        let Some(text) = self.texts.get(&p.name) else {
            return Err(Error::new(Code::UnknownQueryParameter, format!("Substitution `{}` is not set", p.name)));
        };
        let ty = Type::parse(&p.data_type.text)?;
        Ok((parse_parameter(text, &ty, &p.name, self.zone)?, ty))
    }

    /// The literal that ClickHouse writes for a parameter's value.
    pub fn literal(&self, p: &ast::Parameter) -> Result<Literal> {
        match self.value(p)? {
            (value, Type::Bool) => Ok(Literal::String((value.as_i128() == Some(1)).to_string().into())),
            (value, ty) => literal_of(&value, &ty, false),
        }
    }
}

/// What stands for a parameter whose value is this literal.
pub(super) fn written(p: &ast::Parameter, literal: &Literal) -> String {
    let mut text = String::new();
    crate::sql::display::write_literal(&mut text, literal);
    if p.written == "String" { text } else { format!("_CAST({text}, {})", olly_types::text::quote(&p.written)) }
}

/// Whether what was read is the value that was written. -0 is not 0, but all NaN are one: no literal has their sign.
fn reads_back(read: &Value, value: &Value) -> bool {
    match (read, value) {
        (Value::Float(a), Value::Float(b)) => a.to_bits() == b.to_bits() || a.is_nan() && b.is_nan(),
        (Value::Array(a), Value::Array(b)) | (Value::Tuple(a), Value::Tuple(b)) => {
            a.len() == b.len() && a.iter().zip(b.iter()).all(|(a, b)| reads_back(a, b))
        }
        (Value::Map(a), Value::Map(b)) => {
            a.len() == b.len() && a.iter().zip(b.iter()).all(|(a, b)| reads_back(&a.0, &b.0) && reads_back(&a.1, &b.1))
        }
        _ => read == value,
    }
}

impl Binder<'_> {
    /// Those of the query, or those that the view around was given.
    pub(super) fn parameters(&self) -> Parameters {
        let texts = self.given.borrow().clone().unwrap_or_else(|| Arc::clone(&self.env.parameters));
        Parameters { texts, zone: self.env.context.formats.zone }
    }

    pub(super) fn parameter(&self, p: &ast::Parameter) -> Result<Expr> {
        let (value, ty) = self.parameters().value(p)?;
        Ok(Expr::literal(value, ty))
    }

    /// An expression with a parameter's value: as ClickHouse writes it where that reads back, which early times and those of a day
    /// do not; else by the value's text.
    fn in_sql(&self, p: &ast::Parameter, options: ParseOptions<'_>) -> Result<String> {
        let parameters = self.parameters();
        let (value, ty) = parameters.value(p)?;
        let iso = TextOptions { date_time_output: DateTimeOutput::Iso, ..TextOptions::default() };
        for literal in [parameters.literal(p)?, as_text(&value, &ty, &iso)?] {
            let text = written(p, &literal);
            let read = self.constant(&parse_expression(text.as_bytes(), options)?);
            if read.is_ok_and(|e| e.as_literal().is_some_and(|read| reads_back(read, &value))) {
                return Ok(text);
            }
        }
        Err(Error::unsupported(format!("this value of parameter {} of type {ty} in a definition", p.name)))
    }
}

/// A statement whose expressions the catalog keeps, with values in the place of its parameters; None for any other, or one without
/// parameters. Those of a plain view stay: they are its own.
///
/// # Errors
/// 456 for a parameter without a value, and as its type reads that.
pub(crate) fn with_parameters(
    env: &Arc<QueryEnv>,
    statement: &StatementKind,
    sql: &[u8],
) -> Result<Option<ast::Statement>> {
    let is_kept = match statement {
        StatementKind::CreateView(view) => view.materialized,
        StatementKind::CreateTable(_) | StatementKind::CreateFunction(_) | StatementKind::CreateDictionary(_) => true,
        other => matches!(other, StatementKind::Alter(_) | StatementKind::Delete(_) | StatementKind::Update(_)),
    };
    if !is_kept || !sql.contains(&b'{') {
        return Ok(None);
    }
    // The text was within its limits, which values do not count towards.
    let options = ParseOptions { max_query_size: 0, identifiers: Some(&env.parameters), ..ParseOptions::default() };
    let binder = Binder::new(env, None);
    let (mut text, mut from, mut held) = (Vec::new(), 0, env.memory.empty());
    for (span, p) in parameters_in(sql, options)? {
        held.grow(env.parameters.get(&p.name).map_or(0, |text| text.len() as u64 * TREE_BYTES))?;
        text.extend_from_slice(sql.get(from..span.start as usize).unwrap_or_default());
        text.extend_from_slice(format!(" {} ", binder.in_sql(&p, options)?).as_bytes());
        from = span.end as usize;
    }
    if text.is_empty() {
        return Ok(None);
    }
    text.extend_from_slice(sql.get(from..).unwrap_or_default());
    Ok(Some(parse_statement(&text, options)?))
}

/// Memory of tokens and tree for a byte of a literal's text, at most.
const TREE_BYTES: u64 = 32;

fn as_text(value: &Value, ty: &Type, options: &TextOptions) -> Result<Literal> {
    Ok(text_of(value, ty, options)?.map_or(Literal::Null, Literal::String))
}

/// The literal by which ClickHouse names a parameter's value: what is no number, text or collection of these goes as the text of
/// it, dates and times of whole seconds as their numbers. So does a Bool, unless it goes `in_words`.
pub(super) fn literal_of(value: &Value, ty: &Type, in_words: bool) -> Result<Literal> {
    check_text_of(value, ty)?;
    unchecked_literal(value, ty, in_words)
}

fn unchecked_literal(value: &Value, ty: &Type, in_words: bool) -> Result<Literal> {
    let part = |value: &Value, ty: &Type| unchecked_literal(value, ty, in_words);
    let all = |items: &[Value], ty: &Type| items.iter().map(|v| part(v, ty)).collect::<Result<Vec<_>>>();
    Ok(match (value, ty.base()) {
        (Value::Null, _) => Literal::Null,
        (v, Type::Bool) if in_words => Literal::Bool(v.as_i128() != Some(0)),
        (Value::Array(items), Type::Array(t)) => Literal::Array(all(items, t)?),
        (Value::Tuple(items), Type::Tuple(types)) => {
            Literal::Tuple(items.iter().zip(types.iter()).map(|(v, (_, t))| part(v, t)).collect::<Result<Vec<_>>>()?)
        }
        (Value::Map(pairs), Type::Map(k, v)) => Literal::Array(
            pairs
                .iter()
                .map(|(a, b)| Ok(Literal::Tuple(vec![part(a, k)?, part(b, v)?])))
                .collect::<Result<Vec<_>>>()?,
        ),
        (v, Type::DateTime64(p, _) | Type::Time(Some(p))) => {
            as_text(v, &Type::Decimal(18, *p), &TextOptions::default())?
        }
        (v, ty @ (Type::Decimal(..) | Type::Wide(_) | Type::Uuid | Type::Ipv4 | Type::Ipv6)) => {
            as_text(v, ty, &TextOptions::default())?
        }
        (Value::Float(f), _) => Literal::Float(*f),
        (Value::Bytes(text), _) => Literal::String(text.to_vec()),
        (v, _) => match v.as_i128() {
            Some(n) if n < 0 => Literal::Int(n as i64),
            Some(n) => Literal::UInt(n as u64),
            None => Literal::Null,
        },
    })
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

fn parse_parameter(text: &str, ty: &Type, name: &str, zone: Zone) -> Result<Value> {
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
    if ty.is_nullable() && (text == "\\N" || text == "NULL" && !ty.base().is_string()) {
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
    let read = |raw: &[u8], date_time_input: DateTimeInput| {
        let options = TextOptions { dates_alone: true, zone, date_time_input, ..Default::default() };
        olly_types::text::parse_value(raw, ty, &options)
    };
    // ClickHouse reads times by the first alone.
    let parse = |raw: &[u8]| read(raw, DateTimeInput::Basic).or_else(|_| read(raw, DateTimeInput::BestEffort));
    parse(&raw).map_err(|e| {
        let whole = ty.base().is_enum() || ty.base().is_compound() || *ty.base() == Type::Bool;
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
