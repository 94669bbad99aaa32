//! JSON values as values of a type, for `JSONExtract` and its kin.

use super::EvalContext;
use super::json::content;
use super::json_value::Json;
use super::num::*;
use super::text_format::shortest_digits;
use crate::expr::meter;
use crate::expr::metered::hold_fixed;
use arrow::datatypes::i256;
use olly_types::text::{BestEffort, DateTimeInput, TextOptions, parse_best_effort, parse_float, parse_value};
use olly_types::{Error, Result, Type, Value};
use std::borrow::Cow;

/// Elements from which on the memory of a tuple is looked at: `[]` makes them all.
const WIDE_TUPLE: usize = 32;

/// What conversions look at beside the value.
#[derive(Default)]
pub(super) struct Conversions {
    options: TextOptions,
}

impl Conversions {
    pub(super) fn of(context: &EvalContext) -> Result<Conversions> {
        let date_time_input = context.modes.times_in_casts;
        Ok(Conversions { options: TextOptions { date_time_input, ..super::cast::text_options(context)? } })
    }
}

/// The value in a type; nothing where it does not fit. Only a decimal that overflows is an error, beside the meter's.
pub(super) fn convert(v: &Json, ty: &Type, c: &Conversions) -> Result<Option<Value>> {
    let ty = ty.unnamed();
    Ok(match ty {
        Type::Nullable(inner) => match v {
            Json::Null => Some(Value::Null),
            v => convert(v, inner, c)?,
        },
        Type::LowCardinality(inner) => convert(v, inner, c)?,
        Type::Bool => whole(v, &Type::UInt8).map(|n| Value::UInt(u64::from(n != 0))),
        Type::Float32 | Type::Float64 => match v {
            // By way of a Float64 these would be rounded twice.
            Json::Int(n) if *ty == Type::Float32 => Some(f64::from(*n as f32)),
            Json::UInt(n) if *ty == Type::Float32 => Some(f64::from(*n as f32)),
            Json::Text(s) if *ty == Type::Float32 && !s.is_empty() => {
                let narrow = std::str::from_utf8(s).ok().and_then(|text| text.parse::<f32>().ok());
                parse_float(s).map(|wide| narrow.map_or(wide, f64::from))
            }
            Json::Bool(b) => Some(f64::from(u8::from(*b))),
            Json::Int(n) => Some(*n as f64),
            Json::UInt(n) => Some(*n as f64),
            Json::Double(f) => Some(*f),
            Json::Text(s) if !s.is_empty() => parse_float(s),
            _ => None,
        }
        .map(Value::Float),
        t if t.is_integer() => {
            let n = whole(v, t);
            n.map(|n| {
                if int_shape(t).is_some_and(|(signed, _)| signed) {
                    Value::Int(n as i64)
                } else {
                    Value::UInt(n as u64)
                }
            })
        }
        Type::String => match v {
            Json::Null => None,
            v => Some(Value::Bytes(content(v).into())),
        },
        Type::FixedString(n) => match v {
            Json::Null => None,
            v => {
                let mut s = content(v).into_owned();
                (s.len() <= *n as usize).then(|| {
                    s.resize(*n as usize, 0);
                    Value::Bytes(s.into())
                })
            }
        },
        // Here no time may follow a date.
        Type::Date | Type::Date32 if matches!(v, Json::Text(s) if s.len() > "2020-01-01".len()) => None,
        // Whole numbers are ticks, others seconds.
        Type::Time(digits) => match (v, digits) {
            (Json::Text(s), _) => parse_value(s, ty, &c.options).ok(),
            (Json::Int(n), _) if digits.is_some() || i32::try_from(*n).is_ok() => Some(Value::Int(*n)),
            (Json::Double(f), Some(digits)) => Some(Value::Int((f * 10f64.powi(i32::from(*digits))) as i64)),
            _ => None,
        },
        Type::Date | Type::Date32 | Type::Uuid | Type::Ipv4 | Type::Ipv6 => match v {
            Json::Text(s) => parse_value(s, ty, &c.options).ok(),
            _ => None,
        },
        Type::DateTime(_) | Type::DateTime64(..) => moment(v, ty, c)?,
        Type::Decimal(..) if ty.with_all_digits() != *ty => convert(v, &ty.with_all_digits(), c)?,
        Type::Decimal(p, s) => match v {
            Json::Text(t) => olly_types::text::parse_decimal(&up_to_exponent(t), *p, *s).ok().map(Value::Decimal),
            Json::Int(n) => Some(Value::Decimal(scaled(i128::from(*n), *p, *s)?)),
            Json::UInt(n) => Some(Value::Decimal(scaled(i128::from(*n), *p, *s)?)),
            Json::Double(f) => Some(Value::Decimal(as_written(*f, *p, *s).ok_or_else(overflow)?)),
            _ => None,
        },
        Type::Wide(w) if !w.is_integer() => {
            let written = |number: String| parse_value(number.as_bytes(), ty, &c.options).ok();
            match v {
                Json::Text(s) => parse_value(&up_to_exponent(s), ty, &c.options).ok(),
                Json::Int(n) => Some(written(n.to_string()).ok_or_else(overflow)?),
                Json::UInt(n) => Some(written(n.to_string()).ok_or_else(overflow)?),
                Json::Double(f) => Some(written(shortest_digits(*f)).ok_or_else(overflow)?),
                _ => None,
            }
        }
        Type::Wide(w) => {
            let number =
                |n: i128| (n >= 0 || w.is_signed()).then(|| Value::Bytes(w.carried(i256::from_i128(n)).into()));
            let has_digits = |f: &f64| f.abs() < 9e15;
            let cut = |f: f64| if f < 0.0 && !w.is_signed() { None } else { number(f as i128) };
            let end = 2f64.powi(8 * w.bytes() as i32 - i32::from(w.is_signed()));
            let least = if w.is_signed() { -end } else { 0.0 };
            let fitted = |f: f64| {
                (least..end).contains(&f).then(|| Value::Bytes(w.carried(super::wide_cast::from_float(f)).into()))
            };
            match v {
                Json::Text(s) => parse_value(s, ty, &c.options).ok().or_else(|| parse_float(s).and_then(fitted)),
                Json::Bool(b) => number(i128::from(*b)),
                Json::Int(n) => number(i128::from(*n)),
                Json::UInt(n) => number(i128::from(*n)),
                Json::Double(f) if has_digits(f) => cut(*f),
                // Its digits are gone.
                Json::Double(_) => {
                    return Err(Error::unsupported(format!("a number of JSON as {ty} (send it as text)")));
                }
                _ => None,
            }
        }
        Type::Enum8(members) => member(v, members.iter().map(|(name, n)| (name.as_bytes(), i64::from(*n)))),
        Type::Enum16(members) => member(v, members.iter().map(|(name, n)| (name.as_bytes(), i64::from(*n)))),
        Type::Array(inner) => match v {
            Json::Array(items) => {
                hold_fixed(items.len(), inner)?;
                let mut out = Vec::with_capacity(items.len());
                let mut fits = items.is_empty();
                for item in items {
                    let value = convert(item, inner, c)?;
                    fits |= value.is_some();
                    out.push(value.unwrap_or_else(|| missing(inner)));
                }
                fits.then(|| Value::Array(out.into()))
            }
            _ => None,
        },
        Type::Tuple(elements) => {
            if elements.len() >= WIDE_TUPLE {
                meter::tick()?;
            }
            let mut fits = false;
            let mut out = Vec::with_capacity(elements.len());
            for (i, (name, ty)) in elements.iter().enumerate() {
                let parts: &mut dyn Iterator<Item = &Json> = match (v, name) {
                    (Json::Object(members), Some(name)) => {
                        &mut members.iter().filter(|(own, _)| **own == *name.as_bytes()).map(|(_, v)| v)
                    }
                    (Json::Object(members), None) => &mut members.get(i).map(|(_, v)| v).into_iter(),
                    (Json::Array(items), _) => &mut items.get(i).into_iter(),
                    _ => &mut std::iter::empty(),
                };
                // Of members with one name the first that fits.
                let value = parts.map(|part| convert(part, ty, c)).find_map(Result::transpose).transpose()?;
                fits |= value.is_some();
                out.push(value.unwrap_or_else(|| missing(ty)));
            }
            fits.then(|| Value::Tuple(out.into()))
        }
        Type::Map(k, inner) => match v {
            Json::Object(members) => {
                hold_fixed(members.len(), k)?;
                hold_fixed(members.len(), inner)?;
                let mut out = Vec::with_capacity(members.len());
                for (name, v) in members {
                    let value = convert(v, inner, c)?.unwrap_or_else(|| missing(inner));
                    let key = convert(&Json::Text(name.clone()), k, c)?.unwrap_or_else(|| missing(k));
                    out.push((key, value));
                }
                Some(Value::Map(out.into()))
            }
            _ => None,
        },
        _ => None,
    })
}

/// What stands for a value that is not there or does not fit: the type's default, but of an Enum the member that is 0, if any.
pub(super) fn missing(ty: &Type) -> Value {
    Value::zero_of(ty).unwrap_or_else(|_| Value::default_of(ty))
}

/// A member of an Enum by its name or number. A text is never a number here.
fn member<'a>(v: &Json, mut members: impl Iterator<Item = (&'a [u8], i64)>) -> Option<Value> {
    let found = members.find(|(name, number)| match v {
        Json::Text(s) => s[..] == **name,
        Json::Int(n) => n == number,
        _ => false,
    });
    found.map(|(_, number)| Value::Int(number))
}

/// A decimal's text without what follows its exponent, at which ClickHouse does not look here. An exponent that is no number is 0.
fn up_to_exponent(text: &[u8]) -> Cow<'_, [u8]> {
    let Some(at) = text.iter().position(|b| matches!(b, b'e' | b'E')) else { return text.into() };
    let (number, rest) = text.split_at(at + 1);
    let sign = usize::from(matches!(rest, [b'+' | b'-', ..]));
    match sign + rest.iter().skip(sign).take_while(|b| b.is_ascii_digit()).count() {
        0 if !rest.is_empty() => [number, b"0".as_slice()].concat().into(),
        length => text.get(..number.len() + length).unwrap_or(text).into(),
    }
}

fn scaled(n: i128, precision: u8, scale: u8) -> Result<i128> {
    let n = n.checked_mul(10i128.pow(u32::from(scale))).ok_or_else(overflow)?;
    if n.unsigned_abs() >= 10u128.pow(u32::from(precision)) { Err(overflow()) } else { Ok(n) }
}

/// A whole number in the range of an integer type; fractions are cut.
fn whole(v: &Json, ty: &Type) -> Option<i128> {
    let (signed, bytes) = int_shape(ty)?;
    let bits = u32::from(bytes) * 8;
    let range = if signed { -(1i128 << (bits - 1))..(1i128 << (bits - 1)) } else { 0..(1i128 << bits) };
    // With its fraction it must be in the range too: 255.5 is no UInt8.
    let holds = |f: f64| range.contains(&(f as i128));
    let cut = |f: f64| (f.is_finite() && holds(f.floor()) && holds(f.ceil())).then_some(f as i128);
    let n = match v {
        Json::Bool(b) => i128::from(*b),
        Json::Int(n) => i128::from(*n),
        Json::UInt(n) => i128::from(*n),
        Json::Double(f) => cut(*f)?,
        Json::Text(s) => match std::str::from_utf8(s).ok()?.parse::<i128>() {
            Ok(n) if range.contains(&n) => n,
            _ if s.is_empty() => return None,
            _ => cut(parse_float(s)?)?,
        },
        _ => return None,
    };
    range.contains(&n).then_some(n)
}

/// A float as a decimal, by its shortest digits: 19.99 times 100 is less than 1999. None: it has too many.
fn as_written(f: f64, precision: u8, scale: u8) -> Option<i128> {
    olly_types::text::parse_decimal(shortest_digits(f).as_bytes(), precision, scale).ok()
}

/// Times: numbers as seconds since the epoch, or whole ones as ticks; texts by best effort.
fn moment(v: &Json, ty: &Type, c: &Conversions) -> Result<Option<Value>> {
    let digits = ty.scale();
    let zone = ty.time_zone().map_or(Ok(c.options.zone), olly_types::text::Zone::load)?;
    let factor = if c.options.times_as_ticks { 1.0 } else { 10f64.powi(i32::from(digits.unwrap_or(0))) };
    let ticks = match v {
        Json::Double(_) if c.options.times_as_ticks && digits.is_none() => return Ok(None),
        Json::Text(s) if c.options.date_time_input == DateTimeInput::Basic => {
            return Ok(parse_value(s, ty, &c.options).ok());
        }
        Json::Text(s) => {
            let us = c.options.date_time_input == DateTimeInput::BestEffortUs;
            let options = BestEffort { zone, us, now_seconds: c.options.now_seconds, fractional: digits.is_some() };
            match parse_best_effort(s, digits.unwrap_or(0), options) {
                Ok(ticks) => ticks,
                Err(_) => return Ok(None),
            }
        }
        Json::Int(n) if *n >= 0 || digits.is_some() || !c.options.times_as_ticks => (i128::from(*n)) * factor as i128,
        Json::UInt(n) => i128::from(*n) * factor as i128,
        // No decimal has so many digits.
        Json::Double(f) if f.abs() >= 1e38 => return Ok(None),
        Json::Double(f) => as_written(*f, 38, digits.unwrap_or(0)).unwrap_or(*f as i128),
        _ => return Ok(None),
    };
    Ok(Some(if digits.is_some() {
        match i64::try_from(ticks) {
            Ok(ticks) => Value::Int(ticks),
            Err(_) => return Ok(None),
        }
    } else {
        Value::UInt(ticks.clamp(0, i128::from(u32::MAX)) as u64)
    }))
}
