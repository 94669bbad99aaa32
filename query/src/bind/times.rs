//! Forms of the functions of dates and times that are calls of others.

use super::call::{call_named, coerce, over_dictionary, typed_call};
use super::tuple_or_null::null_where_missing;
use crate::expr::Expr;
use crate::func::num::illegal;
use crate::func::{EvalContext, no_constant_text, unit_named};
use olly_types::ty::IntervalUnit;
use olly_types::{Error, Result, Type, Value};

/// What such a call stands for; None of any other.
pub(super) fn called(name: &str, args: &[Expr], context: &EvalContext) -> Result<Option<Expr>> {
    let call = |name: &str, args: &[&Expr]| call_named(name, args.iter().map(|e| (*e).clone()).collect(), context);
    let is_time = |e: &Expr| matches!(e.ty.base(), Type::DateTime(_) | Type::DateTime64(..));
    let is_date = |e: &Expr| matches!(e.ty.base(), Type::Date | Type::Date32);
    let is_zone = |e: &Expr| matches!(e.as_literal(), Some(Value::Bytes(_)));
    let unit = || name.strip_prefix("add").or_else(|| name.strip_prefix("subtract")).and_then(unit_named);
    let shifts = || unit().is_some();
    let converts = matches!(name, "toDate" | "toDate32" | "toDateTime" | "toUnixTimestamp");
    let is_null = |e: &Expr| *e.ty.base() == Type::Nothing && e.as_literal().is_some();
    Ok(Some(match (name, args) {
        // NULL itself for a zone or a precision.
        (_, [_, rest @ ..]) if rest.len() < 3 && rest.iter().any(is_null) && (converts || shifts()) => {
            super::constant_null::null()
        }
        // `time - time % 300`
        ("modulo" | "positiveModulo", [time, by]) if by.ty.base().is_number() => {
            let number = match time.ty.base() {
                Type::Date => call("toUInt16", &[time])?,
                Type::DateTime(_) => call("toUInt32", &[time])?,
                _ => return Ok(None),
            };
            let rest = call(name, &[&number, by])?;
            if by.ty.base().is_signed_integer() { call(&format!("to{}", by.ty.base()), &[&rest])? } else { rest }
        }
        ("plus", [day, time] | [time, day]) if is_date(day) && matches!(time.ty.base(), Type::Time(_)) => {
            let digits = |n: u8| Expr::literal(Value::UInt(n.into()), Type::UInt8);
            let scale = digits(time.ty.base().scale().unwrap_or(0));
            let midnight = call("toInt64", &[&call("toDateTime64", &[day, &digits(0)])?])?;
            let seconds = call("plus", &[&midnight, &call("toDecimal128", &[time, &scale])?])?;
            let sum = call("toDateTime64", &[&seconds, &scale])?;
            let narrow = matches!((day.ty.base(), time.ty.base()), (Type::Date, Type::Time(None)));
            super::as_call_of(if narrow { call("toDateTime", &[&sum])? } else { sum }, args, context)?
        }
        ("plus" | "minus", [moment, time]) | ("plus", [time, moment])
            if is_time(moment) && *time.ty.base() == Type::Time(None) =>
        {
            call(name, &[moment, &call("toIntervalSecond", &[&call("toInt64", &[time])?])?])?
        }
        ("plus" | "minus", [moment, time]) | ("plus", [time, moment])
            if is_time(moment) && matches!(time.ty.base(), Type::Time(Some(_))) =>
        {
            shifted(name, moment, time, context)?
        }
        // `addHours(time, 1)`
        (_, [time, n]) if matches!(time.ty.base(), Type::Time(_)) && n.ty.base().is_integer() && shifts() => {
            let Some(unit) = unit() else { return Ok(None) };
            let interval = call(&format!("toInterval{unit}"), &[n])?;
            call(if name.starts_with("add") { "plus" } else { "minus" }, &[time, &interval])?
        }
        // `EXTRACT(HOUR FROM INTERVAL 3 HOUR)`
        (_, [x]) if matches!(x.ty.base(), Type::Interval(unit) if part_of(*unit) == name) => call("toInt64", &[x])?,
        // Whole seconds, up to the type's ends; what is not finite fails as an integer.
        ("toTime", [x]) if x.ty.base().is_float() && !matches!(x.ty, Type::LowCardinality(_)) => {
            let end = |seconds: f64| Expr::literal(Value::Float(seconds), Type::Float64);
            let near = call("least", &[&call("greatest", &[x, &end(-4e6)])?, &end(4e6)])?;
            call(name, &[&call("toInt64", &[&call("if", &[&call("isFinite", &[x])?, &near, x])?])?])?
        }
        // A zone that may be NULL, as that of a scalar subquery, counts as if the value might be.
        ("toDate" | "toDate32" | "toDateTime" | "toUnixTimestamp", [x, .., zone])
            if is_zone(zone) && zone.ty.is_nullable() && !x.ty.is_nullable() =>
        {
            let x = call("toNullable", &[x])?;
            call_named(name, [x].into_iter().chain(args.iter().skip(1).cloned()).collect(), context)?
        }
        ("toUnixTimestamp", [n]) if n.ty.base().is_number() || n.ty.base().is_decimal() => call("toUInt32", &[n])?,
        (
            "toDateTime"
            | "parseDateTimeBestEffort"
            | "parseDateTimeBestEffortOrNull"
            | "parseDateTimeBestEffortOrZero",
            [x, digits, zone @ ..],
        ) if digits.ty.is_integer() && zone.len() < 2 => {
            let whole = digits.as_literal() == Some(&Value::UInt(0));
            let args: Vec<&Expr> = [x].into_iter().chain((!whole).then_some(digits)).chain(zone).collect();
            call(&name.replace("DateTime", if whole { "DateTime" } else { "DateTime64" }), &args)?
        }
        ("toDate" | "toDate32", [x, zone]) if is_zone(zone) => match x.ty.base() {
            _ if is_time(x) => call(name, &[&call("toTimeZone", &[x, zone])?])?,
            // Texts and dates have no zone.
            Type::String | Type::Date | Type::Date32 => call(name, &[x])?,
            // Small numbers are days, the others seconds.
            ty if ty.is_integer() && name == "toDate" && !matches!(x.ty, Type::LowCardinality(_)) => {
                let is_day = call("lessOrEquals", &[x, &Expr::literal(Value::UInt(u16::MAX.into()), Type::UInt16)])?;
                let last = Expr::literal(Value::UInt(u32::MAX.into()), Type::UInt32);
                let is_late = call("greater", &[x, &last])?;
                let of_second = |n: &Expr| call(name, &[&call("toDateTime", &[n, zone])?]);
                call("multiIf", &[&is_day, &call(name, &[x])?, &is_late, &of_second(&last)?, &of_second(x)?])?
            }
            ty => {
                // A type that has no day is wrong with a zone too.
                call(name, &[x])?;
                return Err(Error::unsupported(format!("{name} of {ty} with a time zone")));
            }
        },
        ("toDate" | "toDate32", [_, zone]) => return Err(no_constant_text(&zone.ty, name)),
        (_, [time, n, zone]) if shifts() => {
            if !is_time(time) {
                return Err(illegal(&time.ty, name));
            }
            if !is_zone(zone) {
                return Err(no_constant_text(&zone.ty, name));
            }
            call(name, &[&call("toTimeZone", &[time, zone])?, n])?
        }
        ("toString", [time, zone]) | ("formatDateTime" | "formatDateTimeInJodaSyntax", [time, _, zone])
            if is_time(time) && zone.as_literal().is_none() && *zone.ty.base() == Type::String =>
        {
            in_zones(name, args, context)?
        }
        _ => return Ok(None),
    }))
}

/// A moment plus or minus a Time64, in the finer ticks of the two. These wrap, as in ClickHouse.
fn shifted(name: &str, moment: &Expr, time: &Expr, context: &EvalContext) -> Result<Expr> {
    let call = |name: &str, args: Vec<Expr>| call_named(name, args, context);
    let ten_to = |digits: u8| Expr::literal(Value::Int(10_i64.pow(digits.into())), Type::Int64);
    let (ticks, own, zone) = match &moment.ty.base().in_session_zone() {
        Type::DateTime64(own, zone) => ("reinterpretAsInt64", *own, zone.clone()),
        Type::DateTime(zone) => ("toInt64", 0, zone.clone()),
        other => return Err(illegal(other, name)),
    };
    let scale = own.max(time.ty.base().scale().unwrap_or(0));
    let start = call("multiply", vec![call(ticks, vec![moment.clone()])?, ten_to(scale - own)])?;
    let seconds = call("toDecimal128", vec![time.clone(), Expr::literal(Value::UInt(scale.into()), Type::UInt8)])?;
    let by = call("toInt64", vec![call("multiply", vec![seconds, ten_to(scale)])?])?;
    let ty = Expr::literal(Value::bytes(format!("{:#}", Type::DateTime64(scale, zone))), Type::String);
    call("reinterpret", vec![call(name, vec![start, by])?, ty])
}

/// The function that gives this part of a time, and of an interval of the unit its number.
fn part_of(unit: IntervalUnit) -> String {
    match unit {
        IntervalUnit::Day => "toDayOfMonth".into(),
        IntervalUnit::Week => "toISOWeek".into(),
        _ => format!("to{unit}"),
    }
}

/// A call whose last argument, a time zone, is no constant.
fn in_zones(name: &str, args: &[Expr], context: &EvalContext) -> Result<Expr> {
    let text = |s: &str| Expr::literal(Value::bytes(s), Type::String);
    let plain = |e: &Expr| coerce(e.clone(), e.ty.without_low_cardinality(), context);
    let mut all = std::iter::once(Ok(text(name))).chain(args.iter().map(plain)).collect::<Result<Vec<_>>>()?;
    let zone = all.pop();
    let ty = call_named(name, all.iter().skip(1).cloned().chain([text("UTC")]).collect(), context)?.ty;
    let texts = match zone {
        Some(zone) if zone.ty.is_nullable() => {
            all.push(call_named("ifNull", vec![zone.clone(), text("UTC")], context)?);
            null_where_missing(&[&zone], typed_call("__inZones", all, ty, context)?, context)?
        }
        zone => {
            all.extend(zone);
            typed_call("__inZones", all, ty, context)?
        }
    };
    if !over_dictionary(args) {
        return Ok(texts);
    }
    let ty = Type::low_cardinality(texts.ty.clone());
    coerce(texts, &ty, context)
}
