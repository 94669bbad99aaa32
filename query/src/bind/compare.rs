//! Comparisons with a literal: a text beside a number, a time, an Enum, a UUID or an address is read as one.
//!
//! Invariant: the call's type is that of the comparison as it was written.

use super::call::cast;
use super::case::flag;
use crate::expr::Expr;
use crate::func::num::int_shape;
use crate::func::{EvalContext, Function, registry};
use olly_types::{Code, Error, Result, Type, Value};

pub(super) const NAMES: &[&str] = &["equals", "notEquals", "less", "greater", "lessOrEquals", "greaterOrEquals"];

/// Reads a text literal as the other side's type; the comparison to make then (another one, where no value of that type is
/// the literal's).
pub(super) fn read_literal(
    function: &'static Function,
    args: &mut [Expr],
    context: &EvalContext,
) -> Result<&'static Function> {
    let [a, b] = args else { return Ok(function) };
    if function.name == "nullIf" && text(b).is_some() {
        let mut pair = [a.clone(), b.clone()];
        let is_value = read_literal(named("equals")?, &mut pair, context)?.name == "equals";
        let [_, value] = pair;
        *b = if is_value { value } else { Expr::literal(Value::Null, Type::nullable(a.ty.base().clone())) };
    }
    if !NAMES.contains(&function.name) {
        return Ok(function);
    }
    // Addresses of both kinds are compared as the longer ones.
    match (a.ty.base(), b.ty.base()) {
        (Type::Ipv4, Type::Ipv6) => *a = super::call_named("toIPv6", vec![a.clone()], context)?,
        (Type::Ipv6, Type::Ipv4) => *b = super::call_named("toIPv6", vec![b.clone()], context)?,
        // Sixteen bytes are an address as they are.
        (Type::FixedString(16), Type::Ipv6) => *a = super::call_named("toIPv6", vec![a.clone()], context)?,
        (Type::Ipv6, Type::FixedString(16)) => *b = super::call_named("toIPv6", vec![b.clone()], context)?,
        // Any other constant FixedString is read as a text is, with its zero bytes.
        (other, Type::FixedString(_)) if !other.is_string() => as_text(b),
        (Type::FixedString(_), other) if !other.is_string() => as_text(a),
        (Type::Time(_), Type::DateTime(_) | Type::DateTime64(..)) => *a = since_1970(a, context)?,
        (Type::DateTime(_) | Type::DateTime64(..), Type::Time(_)) => *b = since_1970(b, context)?,
        // An interval beside a number is its count, whatever its unit.
        (Type::Interval(_), n) if n.is_number() => *a = super::call_named("toInt64", vec![a.clone()], context)?,
        (n, Type::Interval(_)) if n.is_number() => *b = super::call_named("toInt64", vec![b.clone()], context)?,
        _ => {}
    }
    let (literal, other) = if text(a).is_some() { (a, b) } else { (b, a) };
    let (Some(text), ty) = (text(literal), other.ty.base().clone()) else { return Ok(function) };
    let read = match &ty {
        Type::Enum8(_) | Type::Enum16(_) if !has_member(&ty, &text) => None,
        t if int_shape(t).is_some() && *t != Type::Bool => integer(&text, t)?.map(|v| Expr::literal(v, ty.clone())),
        // Beside times any notation is taken, beside dates only their own.
        Type::Date | Type::Date32 => Some(Expr::literal(exact_time(&text, &ty, context)?, ty.clone())),
        t if t.is_number()
            || t.is_decimal()
            || t.is_wide()
            || t.is_temporal()
            || t.is_enum()
            || matches!(t, Type::Time(_) | Type::Uuid | Type::Ipv4 | Type::Ipv6)
            || t.is_compound() =>
        {
            let value = converted(Expr::literal(Value::bytes(text.clone()), Type::String), &ty, context);
            Some(value.map_err(|e| unreadable(e, &text, &ty))?)
        }
        _ => return Ok(function),
    };
    if let Some(value) = read {
        *literal = match literal.ty.is_nullable() && value.ty.can_be_nullable() {
            true => Expr { ty: Type::nullable(value.ty), kind: value.kind },
            false => value,
        };
        return Ok(function);
    }
    // Nothing of the type is equal to the literal, and nothing compares with it either.
    let name = match function.name {
        name if ty.is_enum() && (name == "notEquals" || context.modes.wants_members) => {
            return Err(olly_types::near::unknown_member(&text, &ty));
        }
        "notEquals" => "greaterOrEquals",
        _ => "less",
    };
    let (value, mut least) = (other.clone(), least(&ty));
    if literal.ty.is_nullable() {
        least = Expr { ty: Type::nullable(least.ty), kind: least.kind };
    }
    (args[0], args[1]) = (value, least);
    named(name)
}

/// A Time beside a moment counts from 1970 in UTC, whatever the zone of that.
fn since_1970(time: &Expr, context: &EvalContext) -> Result<Expr> {
    let scale = Expr::literal(Value::UInt(time.ty.base().scale().unwrap_or(0).into()), Type::UInt8);
    let seconds = super::call_named("toDecimal128", vec![time.clone(), scale.clone()], context)?;
    super::call_named("toDateTime64", vec![seconds, scale], context)
}

/// A literal in the type of what it is compared with. A text is read as a map too (`attributes != '{}'`), which CAST refuses.
pub(super) fn converted(literal: Expr, to: &Type, context: &EvalContext) -> Result<Expr> {
    let (Some(text), Type::String, Type::Map(..)) = (literal.as_literal(), &literal.ty, to) else {
        return cast(literal, to, &context.reading_addresses(to));
    };
    let texts = crate::expr::metered::array_of(std::slice::from_ref(text), &Type::String)?;
    let maps = crate::func::cast::convert(&texts, &Type::String, to, context, crate::func::cast::OnError::Fail)?;
    Ok(Expr::literal(crate::expr::metered::only_value(&maps, to, context)?, to.clone()))
}

/// A reader's error, with what it was given: the query has no conversion in it that would tell where to look.
fn unreadable(e: Error, text: &[u8], ty: &Type) -> Error {
    let (text, why) = (String::from_utf8_lossy(text), &e.message);
    let message = format!("Cannot convert string '{text}' to type {ty}, with which it is compared: {why}");
    Error { message, ..e }
}

fn named(comparison: &str) -> Result<&'static Function> {
    registry::find(comparison).ok_or_else(|| Error::new(Code::LogicalError, "comparison is not registered"))
}

fn as_text(fixed: &mut Expr) {
    if fixed.as_literal().is_some() && !fixed.ty.is_nullable() {
        fixed.ty = Type::String;
    }
}

/// A call of two arguments. An equality of tuples one of which is written out is one of their elements, as ClickHouse's
/// analyzer has it.
pub(super) fn by_element(function: &'static Function, a: Expr, b: Expr, context: &EvalContext) -> Result<Expr> {
    let (a, b) = if NAMES.contains(&function.name) {
        let a = read_texts(a, &b, context)?;
        let b = read_texts(b, &a, context)?;
        (a, b)
    } else {
        (a, b)
    };
    // Whole tuples that hold NULL itself give NULL, whatever else they hold.
    let by_decimals = (decimals(&a.ty) || decimals(&b.ty)) && !holds_null(&a.ty) && !holds_null(&b.ty);
    let written = a.call("tuple").is_some() || b.call("tuple").is_some() || by_decimals;
    let joined = match function.name {
        "equals" => "and",
        "notEquals" => "or",
        _ => {
            let (a, b) = read_elements(function, a, b, context)?;
            return super::call(function, vec![a, b], context);
        }
    };
    let (true, Some(x), Some(y)) = (written, elements(&a), elements(&b)) else {
        return super::call(function, vec![a, b], context);
    };
    if x.len() != y.len() || x.is_empty() {
        return super::call(function, vec![a, b], context);
    }
    let parts = x.into_iter().zip(y).map(|(a, b)| by_element(function, a, b, context));
    match <[Expr; 1]>::try_from(parts.collect::<Result<Vec<_>>>()?) {
        // Tuples that hold NULL itself are compared all the same.
        Ok([only]) if *only.ty.base() == Type::Nothing => super::coerce(only, &Type::nullable(Type::UInt8), context),
        Ok([only]) => Ok(only),
        Err(parts) => super::call_named(joined, parts, context),
    }
}

/// A literal of a tuple beside one that is not written out, with each text as the other one's element has it.
fn read_texts(literal: Expr, other: &Expr, context: &EvalContext) -> Result<Expr> {
    let (Some(Value::Tuple(_)), Type::Tuple(types)) = (literal.as_literal(), other.ty.base()) else {
        return Ok(literal);
    };
    let own = elements(&literal).unwrap_or_default();
    let has_texts = own.iter().zip(types.iter()).any(|(e, (_, ty))| text(e).is_some() && !ty.base().is_string());
    if !has_texts || own.len() != types.len() || other.call("tuple").is_some() {
        return Ok(literal);
    }
    let equals = named("equals")?;
    let mut out = Vec::with_capacity(own.len());
    for (x, y) in own.into_iter().zip(super::elements(other, types.len(), context)?) {
        let mut pair = [y, x.clone()];
        let read = text(&x).is_some() && read_literal(equals, &mut pair, context).is_ok_and(|f| f.name == "equals");
        let [_, value] = pair;
        out.push(if read { value } else { x });
    }
    super::call_named("tuple", out, context)
}

/// Tuples whose order is asked, with each text literal as the other one's element has it.
fn read_elements(function: &'static Function, a: Expr, b: Expr, context: &EvalContext) -> Result<(Expr, Expr)> {
    let is_order = NAMES.contains(&function.name);
    let of = |own: &Expr, other: &Expr| match &own.ty {
        Type::Tuple(types) if is_order && own.call("tuple").is_none() && has_text_for_enum(other, types) => {
            super::elements(own, types.len(), context).map(Some)
        }
        _ => Ok(elements(own)),
    };
    let (Some(x), Some(y)) = (of(&a, &b)?, of(&b, &a)?) else { return Ok((a, b)) };
    if x.len() != y.len() {
        return Ok((a, b));
    }
    let asked = if is_order { named("equals")? } else { function };
    // Only a constant tuple has its texts read as members. In others they are compared with the names.
    let by_name = |own: &Expr, other: &Expr| own.ty.base().is_enum() && other.as_literal().is_none();
    let (mut left, mut right) = (Vec::with_capacity(x.len()), Vec::with_capacity(y.len()));
    for (x, y) in x.into_iter().zip(y) {
        let mut pair = [x.clone(), y.clone()];
        let [x, y] = match read_literal(asked, &mut pair, context) {
            _ if by_name(&x, &b) || by_name(&y, &a) => [x, y],
            Ok(f) if f.name == asked.name => pair,
            // No value is the literal's: where the elements before it do not decide, the order does not hold.
            Ok(never) => {
                let never = super::call(never, pair.into(), context)?;
                if function.name.starts_with("less") { [flag(true), never] } else { [never, flag(true)] }
            }
            Err(_) => [x, y],
        };
        left.push(x);
        right.push(y);
    }
    Ok((super::call_named("tuple", left, context)?, super::call_named("tuple", right, context)?))
}

/// Whether it is a constant tuple with a text in a place where these types have an Enum.
fn has_text_for_enum(tuple: &Expr, types: &[(Option<std::sync::Arc<str>>, Type)]) -> bool {
    let (Some(_), Type::Tuple(own)) = (tuple.as_literal(), &tuple.ty) else { return false };
    own.iter().zip(types).any(|((_, text), (_, ty))| text.base().is_string() && ty.base().is_enum())
}

/// Whether it is a tuple with a Decimal, which beside a number that its storage does not hold is an error.
fn decimals(ty: &Type) -> bool {
    matches!(ty, Type::Tuple(e) if e.iter().any(|(_, t)| t.base().is_decimal() || decimals(t)))
}

/// Whether it is a tuple with an element that can be nothing but NULL.
fn holds_null(ty: &Type) -> bool {
    matches!(ty, Type::Tuple(e) if e.iter().any(|(_, t)| *t.base() == Type::Nothing))
}

/// Elements of a tuple that is written out, or a literal.
fn elements(e: &Expr) -> Option<Vec<Expr>> {
    if let Some(args) = e.call("tuple") {
        return Some(args.to_vec());
    }
    super::call::literal_elements(e)
}

/// A date or time in the basic form and nothing else, as sets and comparisons of dates take it: a date has no time behind it, a
/// time all of its parts and no zone.
pub(super) fn exact_time(text: &[u8], ty: &Type, context: &EvalContext) -> Result<Value> {
    let fail = |code, why: &str| {
        Err(Error::new(code, format!("Cannot convert string '{}' to type {ty}{why}", String::from_utf8_lossy(text))))
    };
    let dated = text.get(..10).is_some_and(|d| d[4] == b'-' && d[7] == b'-');
    match (ty, text.get(10..)) {
        (Type::Date | Type::Date32, Some([_, ..])) => return fail(Code::TypeMismatch, ""),
        (Type::DateTime(_) | Type::DateTime64(..), Some([b' ' | b'T', time @ ..])) if dated => {
            if time.len() < 8 {
                return fail(Code::CannotParseDateTime, ": the time is not complete");
            }
            let (clock, rest) = time.split_at(8);
            let shaped =
                clock.iter().enumerate().all(|(i, b)| if i % 3 == 2 { *b == b':' } else { b.is_ascii_digit() });
            let fraction = matches!(rest, [] | [b'.', ..]) && rest.iter().skip(1).all(u8::is_ascii_digit);
            if !shaped || !fraction {
                return fail(Code::TypeMismatch, "");
            }
        }
        (Type::DateTime(_) | Type::DateTime64(..), Some([_, ..])) if dated => return fail(Code::TypeMismatch, ""),
        // Seconds since 1970, or YYYY-MM-DD.
        (Type::DateTime(_) | Type::DateTime64(..), _) if !dated && text.contains(&b'-') && !text.starts_with(b"-") => {
            return fail(Code::TypeMismatch, "");
        }
        _ => {}
    }
    let options = olly_types::text::TextOptions {
        date_time_input: olly_types::text::DateTimeInput::Basic,
        ..crate::func::cast::text_options(context)?
    };
    let mut out = olly_types::text::ColumnBuilder::new(ty);
    olly_types::text::parse_text(text, ty, &options, &mut out).map_err(|e| unreadable(e, text, ty))?;
    crate::expr::value_at(&out.finish()?, 0, ty)
}

/// A whole number beside a DateTime64 is seconds since 1970.
pub(super) fn read_seconds(function: &'static Function, args: &mut [Expr]) {
    let [a, b] = args else { return };
    if !NAMES.contains(&function.name) {
        return;
    }
    let (literal, time) = if a.as_literal().is_some() { (a, &*b) } else { (b, &*a) };
    let (Some(n), Type::DateTime64(scale, _)) = (literal.as_literal().and_then(Value::as_i128), time.ty.base()) else {
        return;
    };
    if !literal.ty.is_integer() {
        return;
    }
    if let Ok(ticks) = i64::try_from(n.saturating_mul(10i128.pow(u32::from(*scale)))) {
        *literal = Expr::literal(Value::Int(ticks), time.ty.base().clone());
    }
}

fn text(e: &Expr) -> Option<Vec<u8>> {
    match e.as_literal() {
        Some(Value::Bytes(b)) if *e.ty.base() == Type::String => Some(b.to_vec()),
        _ => None,
    }
}

/// What a set gets of a constant that its Enum has not: nothing, or 691 under `validate_enum_literals_in_operators`.
pub(super) fn no_member(text: &[u8], ty: &Type, context: &EvalContext) -> Result<Option<Value>> {
    if context.modes.wants_members { Err(olly_types::near::unknown_member(text, ty)) } else { Ok(None) }
}

/// Whether an Enum has a member of this name or number.
pub(super) fn has_member(ty: &Type, text: &[u8]) -> bool {
    let number = std::str::from_utf8(text).ok().and_then(|t| t.parse::<i16>().ok());
    match ty {
        Type::Enum8(m) => m.iter().any(|(n, v)| n.as_bytes() == text || Some(i16::from(*v)) == number),
        Type::Enum16(m) => m.iter().any(|(n, v)| n.as_bytes() == text || Some(*v) == number),
        _ => false,
    }
}

/// The least value of an integer type; for an Enum, that of its carrier.
fn least(ty: &Type) -> Expr {
    let bits = match (ty, int_shape(ty)) {
        (Type::Enum8(_), _) => 8,
        (Type::Enum16(_), _) => 16,
        (_, Some((true, bytes))) => u32::from(bytes) * 8,
        _ => return Expr::literal(Value::UInt(0), ty.clone()),
    };
    let carrier = crate::func::num::int_of(true, (bits / 8) as u8);
    Expr::literal(Value::Int(i64::MIN >> (64 - bits)), carrier)
}

/// Digits as a value of an integer type; None where the type does not hold the number.
pub(super) fn integer(text: &[u8], ty: &Type) -> Result<Option<Value>> {
    let Some((signed, _)) = int_shape(ty) else { return Ok(None) };
    let (negative, digits) = match text.split_first() {
        Some((b'-', rest)) if signed => (true, rest),
        Some((b'+', rest)) => (false, rest),
        _ => (false, text),
    };
    if digits.is_empty() || !digits.iter().all(u8::is_ascii_digit) {
        let text = format!("Cannot convert string '{}' to type {ty}", String::from_utf8_lossy(text));
        return Err(Error::new(Code::TypeMismatch, text));
    }
    let size = digits.iter().fold(0i128, |n, d| n.saturating_mul(10).saturating_add(i128::from(d - b'0')));
    let n = if negative { -size } else { size };
    let (low, high) = super::in_set::integer_range(ty);
    let value = if signed { Value::Int(n as i64) } else { Value::UInt(n as u64) };
    Ok((low <= n && n <= high).then_some(value))
}
