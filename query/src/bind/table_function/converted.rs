//! Constants as values of the columns of `values(…)`. ClickHouse converts them without CAST, and for the most part without their types.

use crate::bind::parameter::literal_of;
use crate::bind::{Binder, call_named, cast};
use crate::expr::Expr;
use crate::sql::ast;
use crate::sql::display::write_literal;
use olly_types::error::tried;
use olly_types::text::{DateTimeInput, TextOptions, parse_value};
use olly_types::{Code, Error, Result, Type, Value};

/// Where the constants are written, which decides what they may lose.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Written {
    /// In rows of the format Values, which are converted as by CAST.
    InFormat,
    /// In a text of the catalog, which may rely on times, texts and the parts of arrays being cut.
    Stored,
    InQuery,
}

impl Written {
    pub(super) fn of(f: &ast::FunctionCall) -> Written {
        if f.form.is_stored() { Written::Stored } else { Written::InQuery }
    }
}

impl Binder<'_> {
    /// A constant as a value of a column.
    pub(super) fn value_of(&self, e: Expr, ty: &Type, written: Written) -> Result<Value> {
        let (context, exact) = (&self.env.context, written != Written::InFormat);
        let Some(value) = e.as_literal().cloned() else { return Err(Error::new(Code::LogicalError, "no constant")) };
        if e.ty == *ty {
            return Ok(value);
        }
        if exact && let Some(whole) = self.by_parts(&value, e.ty.base(), ty.base(), written)? {
            return Ok(whole);
        }
        if exact && let Some(ticks) = ticks_of(&value, e.ty.base(), ty.base()) {
            return Ok(Value::Int(ticks));
        }
        if written == Written::InQuery
            && !value.is_null()
            && let Some(whole) = self.whole(&value, e.ty.base(), ty.base())?
        {
            return Ok(whole);
        }
        let bad = |code, text: String| Error::new(code, text);
        let converted = match (&value, ty.base()) {
            (Value::Null, _) if ty.is_nullable() => return Ok(value),
            // The rows of the format Values, in which it means the same beside an expression as without.
            (Value::Null, _) if !exact && context.formats.null_as_default => return Ok(Value::default_of(ty)),
            (Value::Null, _) => return Err(bad(Code::TypeMismatch, format!("Cannot convert NULL to {ty}"))),
            (Value::Bytes(text), to) if !to.is_string() && e.ty.base().is_string() => {
                // ClickHouse reads times as `basic` here, to which `20200101` is a number of seconds.
                if exact && matches!(to, Type::DateTime(_) | Type::DateTime64(..)) {
                    let basic =
                        TextOptions { date_time_input: DateTimeInput::Basic, ..TextOptions::clone(&context.formats) };
                    if let Some(time) = tried(parse_value(text, to, &basic))? {
                        return Ok(time);
                    }
                }
                return parse_value(text, to, &context.formats).map_err(|_| {
                    let text = String::from_utf8_lossy(text);
                    bad(Code::TypeMismatch, format!("Cannot convert string '{text}' to type {ty}"))
                });
            }
            (_, to) if exact && to.is_string() && !e.ty.base().is_enum() => {
                cast(Expr::literal(text_of(&value, &e.ty)?, Type::String), ty, context)?
            }
            // By their places, where CAST goes by names.
            (Value::Tuple(_), Type::Tuple(_)) => {
                let own = if let Type::Tuple(own) = e.ty.base() { &own[..] } else { &[] };
                let unnamed: Vec<_> = own.iter().map(|(_, t)| (None, t.clone())).collect();
                cast(Expr::literal(value.clone(), Type::Tuple(unnamed.into())), ty, context)?
            }
            // Digits that a float has no room for are lost; what is larger than all of them is none.
            (_, to) if to.is_float() && e.ty.base().is_number() && fits(&value, to) => cast(e, ty, context)?,
            (_, to) if exact && to.is_number() && e.ty.base().is_number() => {
                let name = Expr::literal(Value::bytes(to.to_string()), Type::String);
                let number = call_named("accurateCastOrNull", vec![e, name], context)?;
                if number.as_literal() == Some(&Value::Null) {
                    return Err(no_room(&value, ty));
                }
                number
            }
            _ => cast(e, ty, context)?,
        };
        match converted.as_literal() {
            Some(value) => Ok(value.clone()),
            None => Err(Error::unsupported(format!("a value of {ty} in table function values"))),
        }
    }

    /// A value of a type that counts in whole steps, made as a member of a list behind IN is. None where there is no such rule.
    ///
    /// # Errors
    /// 69 or 407 where CAST would cut or wrap it, 53 for what is of another kind.
    fn whole(&self, value: &Value, from: &Type, to: &Type) -> Result<Option<Value>> {
        let has_rule = match from {
            // Those that have room are ticks by now.
            _ if matches!(to, Type::DateTime64(..)) && (from.is_integer() || from.is_decimal()) => {
                return Err(Error::new(Code::DecimalOverflow, format!("Decimal math overflow: no value of {to}")));
            }
            _ if !is_whole(to) => false,
            _ if from.decimal_digits().is_some() => {
                let text = format!("Type mismatch in IN or VALUES section. Expected: {to}. Got: {from}");
                return Err(Error::new(Code::TypeMismatch, text));
            }
            // ClickHouse reads a text into 64 bits, where it wraps.
            Type::String => to.is_integer() && !matches!(to, Type::Int64 | Type::UInt64),
            _ => from.is_number() || from.is_wide_integer() || from.is_enum() || from.is_temporal(),
        };
        if !has_rule {
            return Ok(None);
        }
        // CAST takes a large number of days for seconds.
        let is_kept = |own: &Value| *to != Type::Date32 || !from.is_integer() || own.as_i128() == value.as_i128();
        self.member(value.clone(), from, to)?.filter(is_kept).ok_or_else(|| no_room(value, to)).map(Some)
    }

    /// An array, tuple or map as another one; tuples by their places. None of other values, and of arrays of numbers that CAST
    /// converts alike and at once.
    fn by_parts(&self, value: &Value, from: &Type, to: &Type, written: Written) -> Result<Option<Value>> {
        let part = |value: &Value, from: &Type, to: &Type| self.part_as(value, from, to, written);
        let is_cast = |to: &Type| to.is_number() && !(written == Written::InQuery && is_whole(to));
        Ok(Some(match (value, from, to) {
            (Value::Array(items), Type::Array(own), Type::Array(to)) if !own.is_number() || !is_cast(to) => {
                Value::Array(items.iter().map(|item| part(item, own, to)).collect::<Result<_>>()?)
            }
            (Value::Tuple(items), Type::Tuple(own), Type::Tuple(to)) if own.len() == to.len() => {
                let parts = items.iter().zip(own.iter().zip(to.iter()));
                Value::Tuple(parts.map(|(item, ((_, a), (_, b)))| part(item, a, b)).collect::<Result<_>>()?)
            }
            (Value::Map(pairs), Type::Map(own_key, own), Type::Map(key, to)) => {
                let pairs = pairs.iter().map(|(k, v)| Ok((part(k, own_key, key)?, part(v, own, to)?)));
                Value::Map(pairs.collect::<Result<_>>()?)
            }
            _ => return Ok(None),
        }))
    }

    /// A value inside of another. There days, seconds and members of an Enum are no more than their numbers.
    fn part_as(&self, value: &Value, from: &Type, to: &Type, written: Written) -> Result<Value> {
        self.env.cancel.check()?;
        if value.is_null() && !to.is_nullable() {
            return Err(Error::new(Code::ArgumentOutOfBound, format!("NULL cannot be represented as {to}")));
        }
        let is_number = (is_counted(from.base()) || from.base().is_enum()) && from.base() != to.base();
        let seen = match value {
            Value::UInt(_) if is_number => Type::UInt64,
            Value::Int(_) if is_number => Type::Int64,
            _ => from.clone(),
        };
        self.value_of(Expr::literal(value.clone(), seen), to, written).or_else(|error| {
            let may_be_null = to.is_nullable() && (to.base().is_number() || is_whole(to.base()));
            if error.code == Code::ArgumentOutOfBound && may_be_null {
                return Ok(Value::Null);
            }
            if written == Written::InQuery {
                return Err(error);
            }
            // ClickHouse refuses it, but stored views may have what CAST takes.
            let converted = cast(Expr::literal(value.clone(), from.clone()), to, &self.env.context);
            converted.ok().and_then(|e| e.as_literal().cloned()).ok_or(error)
        })
    }
}

/// Integers of any width, days and seconds.
fn is_whole(ty: &Type) -> bool {
    let is_time = matches!(ty, Type::Date | Type::Date32 | Type::DateTime(_));
    is_time || ty.is_wide_integer() || ty.is_integer() && *ty != Type::Bool
}

fn no_room(value: &Value, ty: &Type) -> Error {
    Error::new(Code::ArgumentOutOfBound, format!("Cannot convert value {value:?}: it cannot be represented as {ty}"))
}

/// Seconds as a DateTime64, also beyond the years 0 to 9999, where CAST ends. None of other types, and where there is no room.
fn ticks_of(value: &Value, from: &Type, to: &Type) -> Option<i64> {
    let Type::DateTime64(precision, _) = to else { return None };
    let (number, scale) = match (value, from) {
        (Value::Int(n), _) if from.is_integer() => (i128::from(*n), 0),
        (Value::UInt(n), _) if from.is_integer() => (i128::from(*n as i64), 0),
        (Value::Decimal(n), Type::Decimal(_, scale)) => (*n, u32::from(*scale)),
        _ => return None,
    };
    i64::try_from(number.checked_mul(10i128.pow(u32::from(*precision)))? / 10i128.checked_pow(scale)?).ok()
}

/// A text as it is, and anything else as its literal is written: `1.`, `[1, 2]`, a date's number, a decimal in quotes.
fn text_of(value: &Value, ty: &Type) -> Result<Value> {
    if ty.base().is_string() {
        return Ok(value.clone());
    }
    let mut text = String::new();
    write_literal(&mut text, &literal_of(value, ty, true)?);
    Ok(Value::bytes(text))
}

/// Whether a type's values are whole numbers of a unit of time.
fn is_counted(ty: &Type) -> bool {
    matches!(ty, Type::Date | Type::Date32 | Type::DateTime(_) | Type::Time(None) | Type::Interval(_))
}

/// Whether a number is not beyond the largest one of a float's type.
fn fits(value: &Value, float: &Type) -> bool {
    !matches!(value, Value::Float(f) if *float == Type::Float32 && f.is_finite() && f.abs() > f64::from(f32::MAX))
}
