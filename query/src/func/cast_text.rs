//! Conversion of texts to other types, as CAST and the toX functions do it.

use super::EvalContext;
use super::cast::{OnError, text_options};
use super::num::*;
use arrow::array::{ArrayRef, AsArray};
use olly_types::text::{ColumnBuilder, DateTimeInput, TextOptions, parse_float, parse_text};
use olly_types::ty::FIRST_DAY_OF_TABLE;
use olly_types::{Code, Error, Result, Type};
use std::sync::Arc;

pub(super) fn parse(
    array: &ArrayRef,
    from: &Type,
    to: &Type,
    context: &EvalContext,
    on_error: OnError,
) -> Result<ArrayRef> {
    let mut options = text_options(context)?;
    // The functions that may fail (OrNull, OrZero) read times in the basic form alone.
    let usual = matches!(on_error, OnError::Fail | OnError::TextOrNull) || context.any_time_notation;
    let on_error = if on_error == OnError::TextOrNull { OnError::Null } else { on_error };
    if usual {
        options.date_time_input = context.modes.times_in_casts;
    }
    if *to == Type::Bool {
        options.bool_words.clone_from(&context.formats.bool_words);
    }
    // What is inside of others is read as formats do it.
    options.padded_ipv6 = to.is_compound() || context.modes.addresses_as_in_formats;
    if to.is_compound() {
        let formats = &context.formats;
        (options.date_time_input, options.null_as_default) = (formats.date_time_input, formats.null_as_default);
    }
    let array = match from {
        Type::FixedString(_) => super::coerce::trimmed(array),
        _ => Arc::clone(array),
    };
    let texts = array.as_binary_view();
    let ty = if on_error == OnError::Null { Type::nullable(to.clone()) } else { to.clone() };
    // Unlike the formats, conversions take more digits than a decimal is said to have.
    let read = if to.is_decimal() { to.with_all_digits() } else { ty.clone() };
    let mut out = ColumnBuilder::new(&ty);
    let range = int_shape(to).filter(|_| *to != Type::Bool).map(|(signed, bytes)| held_range(signed, bytes));
    // A FixedString of zero bytes is no text that fails, nor is an empty one for DateTime64.
    let is_time64 = matches!(to.base(), Type::DateTime64(..));
    let blank = matches!(from, Type::FixedString(_)) && (to.base().is_integer() || to.base().is_wide_integer())
        || *from == Type::String && is_time64;
    let empty_is_zero = on_error == OnError::Null && blank && !(usual && to.base().is_temporal());
    let (is_float, is_date32) = (to.base().is_float(), *to == Type::Date32);
    for text in texts.iter() {
        let text = text.unwrap_or_default();
        if let (Some(range), Some(n)) = (&range, plain_number(text))
            && range.contains(&n)
        {
            out.append_int(n.into())?;
            continue;
        }
        let rows = out.len();
        if empty_is_zero && text.is_empty() {
            out.append_int(0)?;
            continue;
        }
        // Nor do these read a few digits with a fraction as a time, or the zero bytes of a FixedString.
        let short = !usual
            && is_time64
            && (text.is_empty() || text.iter().take(4).find(|b| !b.is_ascii_digit()) == Some(&b'.'));
        let parsed = if on_error != OnError::Fail && (short || is_hopeless(text, to, &options) || !fits(text, to)) {
            // Nobody reads its message, and an empty one takes no memory.
            Err(Error::new(Code::CannotParseNumber, String::new()))
        } else {
            parse_text(text, &read, &options, &mut out)
        };
        if let Err(e) = parsed {
            out.truncate(rows);
            // Unlike the formats, conversions take `nan(ind)`.
            if is_float && let Some(nan) = parse_float(text).filter(|f| f.is_nan()) {
                out.append_float(nan)?;
                continue;
            }
            match on_error {
                OnError::Fail if context.casts_to_default(to) => {
                    out.append_default();
                }
                OnError::Fail => return Err(unread(e, text, to)),
                OnError::Null | OnError::TextOrNull => out.append_null(),
                OnError::Default if is_date32 => out.append_int(i128::from(FIRST_DAY_OF_TABLE))?,
                OnError::Default => out.append_default(),
            }
        }
    }
    out.finish()
}

/// The error for a text that is no decimal or address: what begins as an address is one of text.
fn unread(e: Error, text: &[u8], ty: &Type) -> Error {
    let begins = |letters: &[u8], parsed: fn(&[u8]) -> bool| {
        let end = text.iter().position(|b| !letters.contains(b)).unwrap_or(text.len());
        end < text.len() && text.get(..end).is_some_and(parsed)
    };
    if matches!(ty, Type::Array(_)) && (e.code == Code::CannotParseNumber || !text.trim_ascii_start().starts_with(b"["))
    {
        let text = format!("Array does not start with '[' character, or has none between its elements: {}", e.message);
        return Error::new(Code::CannotReadArrayFromText, text);
    }
    let whole = match ty {
        Type::Decimal(..) | Type::Wide(olly_types::ty::Wide::Decimal(..)) => e.code == Code::CannotParseNumber,
        Type::Ipv4 => begins(b"0123456789.", |s| olly_types::text::parse_ipv4(s).is_ok()),
        Type::Ipv6 => begins(b"0123456789abcdefABCDEF:.", |s| olly_types::text::parse_ipv6(s).is_ok()),
        _ => false,
    };
    if !whole {
        return e;
    }
    let text = format!("Cannot parse string '{}' as {ty}: syntax error", String::from_utf8_lossy(text));
    Error::new(Code::CannotParseText, text)
}

/// Whether a glance tells that a text is no value of a type. The message of the reader's error, which those who may fail do not
/// read, takes many times as long as reading does.
fn is_hopeless(text: &[u8], ty: &Type, options: &TextOptions) -> bool {
    let no_fraction =
        || text.is_empty() || !text.iter().all(|b| matches!(b, b'0'..=b'9' | b'.' | b'+' | b'-' | b'e' | b'E'));
    match ty {
        Type::Bool => false,
        _ if ty.is_integer() => {
            let digits = text.strip_prefix(b"-").or_else(|| text.strip_prefix(b"+")).unwrap_or(text);
            digits.is_empty() || !digits.iter().all(u8::is_ascii_digit)
        }
        Type::Float32 | Type::Float64 => no_fraction() && parse_float(text).is_none(),
        Type::Decimal(..) => no_fraction(),
        Type::Date | Type::Date32 => !text.first().is_some_and(u8::is_ascii_digit),
        Type::DateTime(_) | Type::DateTime64(..) => {
            options.date_time_input == DateTimeInput::Basic && text.first().is_some_and(u8::is_ascii_alphabetic)
        }
        _ => false,
    }
}

/// Whether digits are of a number that an integer type holds; plain parsing wraps it, the functions that may fail do not.
fn fits(text: &[u8], ty: &Type) -> bool {
    let Some((signed, bytes)) = super::num::int_shape(ty) else { return true };
    let (negative, digits) = match text.split_first() {
        Some((b'-', rest)) => (true, rest),
        Some((b'+', rest)) => (false, rest),
        _ => (false, text),
    };
    let mut value = 0i128;
    for d in digits.iter().take_while(|d| d.is_ascii_digit()) {
        match value.checked_mul(10).and_then(|v| v.checked_add(i128::from(d - b'0'))) {
            Some(v) => value = v,
            None => return false,
        }
    }
    let bits = u32::from(bytes) * 8 - u32::from(signed);
    value < (1i128 << bits) || negative && value == 1i128 << bits
}
