//! Time and Time64: hours, minutes and seconds without a date.

use super::cast::{OnError, convert as cast};
use super::conversion::{from_text, to, to_nullable_type};
use super::conversion_time::precision;
use super::num::{array, decimal_array, illegal, natives, wides};
use super::{Arg, EvalContext, FUNCTION, Family, Function, Nulls};
use crate::time::{Offsets, unit_digits, zone_of};
use arrow::array::ArrayRef;
use olly_types::text::within_time;
use olly_types::ty::IntervalUnit;
use olly_types::{Code, Error, Result, Type};

const BASE: Function = Function { family: Family::Conversion, arity: (1, 1), ..FUNCTION };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "toTime",
        syntax: "toTime(x)",
        description: "The value as Time: of a DateTime the time of its day, of a number its seconds.",
        examples: &["SELECT toTime('12:34:56')"],
        infer: |a| to_nullable_type(a, "toTime", Type::Time(None)),
        eval: |c| to(c, OnError::Fail),
        nulls: Nulls::Own,
        ..BASE
    },
    Function {
        name: "toTimeOrNull",
        syntax: "toTimeOrNull(x)",
        description: "The text as Time, NULL where it is none.",
        examples: &["SELECT toTimeOrNull('x')"],
        infer: |a| from_text(a, "toTimeOrNull").map(|()| Type::nullable(Type::Time(None))),
        eval: |c| to(c, OnError::Null),
        ..BASE
    },
    Function {
        name: "toTimeOrZero",
        syntax: "toTimeOrZero(x)",
        description: "The text as Time, 0 where it is none.",
        examples: &["SELECT toTimeOrZero('x')"],
        infer: |a| from_text(a, "toTimeOrZero").map(|()| Type::Time(None)),
        eval: |c| to(c, OnError::Default),
        ..BASE
    },
    Function {
        name: "toTime64",
        arity: (1, 2),
        syntax: "toTime64(x[, precision])",
        description: "The value as Time64.",
        examples: &["SELECT toTime64('12:34:56.789', 3)"],
        infer: |a| match a.get(1).filter(|precision| precision.ty.is_nullable()) {
            Some(_) => Err(Error::unsupported("toTime64 whose precision is NULL, or Nullable and no constant")),
            None => to_nullable_type(a, "toTime64", time64(a, "toTime64")?),
        },
        nullable_parameter: super::NullableParameter::ToResult,
        eval: |c| to(c, OnError::Fail),
        nulls: Nulls::Own,
        ..BASE
    },
    Function {
        name: "toTime64OrNull",
        arity: (1, 2),
        syntax: "toTime64OrNull(x[, precision])",
        description: "The text as Time64, NULL where it is none.",
        examples: &["SELECT toTime64OrNull('x', 3)"],
        infer: |a| from_text(a, "toTime64OrNull").and_then(|()| time64(a, "toTime64OrNull")).map(Type::nullable),
        eval: |c| to(c, OnError::Null),
        ..BASE
    },
    Function {
        name: "toTime64OrZero",
        arity: (1, 2),
        syntax: "toTime64OrZero(x[, precision])",
        description: "The text as Time64, 0 where it is none.",
        examples: &["SELECT toTime64OrZero('x', 3)"],
        infer: |a| from_text(a, "toTime64OrZero").and_then(|()| time64(a, "toTime64OrZero")),
        eval: |c| to(c, OnError::Default),
        ..BASE
    },
];

fn time64(args: &[Arg], name: &str) -> Result<Type> {
    args.get(1).map_or(Ok(3), |a| precision(a, name)).map(|p| Type::Time(Some(p)))
}

/// Times in another precision; further digits are cut off.
pub fn rescaled(values: Vec<i128>, from: u8, to: u8) -> Vec<i128> {
    let (up, down) = (10i128.pow(u32::from(to.saturating_sub(from))), 10i128.pow(u32::from(from.saturating_sub(to))));
    values.into_iter().map(|v| v * up / down).collect()
}

fn carried(values: Vec<i128>, ty: &Type) -> ArrayRef {
    let scale = ty.scale().unwrap_or(0);
    ticks_as(values.into_iter().map(|v| within_time(v, scale)), ty)
}

fn ticks_as(values: impl Iterator<Item = i128>, ty: &Type) -> ArrayRef {
    match ty {
        Type::Time(None) => array(values.map(|v| v as i32).collect::<Vec<i32>>()),
        _ => array(values.map(|v| v as i64).collect::<Vec<i64>>()),
    }
}

/// One of the types is Time or Time64, the other no text.
pub fn convert(
    values: &ArrayRef,
    from: &Type,
    to: &Type,
    context: &EvalContext,
    on_error: OnError,
) -> Result<ArrayRef> {
    let impossible = || Error::new(Code::CannotConvertType, format!("Conversion from {from} to {to} is not supported"));
    let scale = |ty: &Type| ty.scale().unwrap_or(0);
    match (from, to) {
        (Type::Time(_), Type::Time(_)) => Ok(carried(rescaled(wides(values)?, scale(from), scale(to)), to)),
        // A time has no date, however many hours it has.
        (Type::Time(_), Type::Date) => Ok(array(vec![0u16; values.len()])),
        (Type::Time(_), Type::Date32) => Ok(array(vec![0i32; values.len()])),
        (Type::Time(None), Type::DateTime(_)) => Ok(array(natives::<u32>(values)?)),
        (Type::Time(_), Type::DateTime64(p, _)) => {
            Ok(array(rescaled(wides(values)?, scale(from), *p).into_iter().map(|v| v as i64).collect::<Vec<i64>>()))
        }
        (Type::Time(_), _) if to.is_integer() => {
            let seconds: Vec<i64> = rescaled(wides(values)?, scale(from), 0).into_iter().map(|v| v as i64).collect();
            cast(&array(seconds), &Type::Int64, to, context, on_error)
        }
        (Type::Time(_), _) if to.is_float() || to.is_decimal() => {
            let exact = Type::Decimal(18, scale(from));
            cast(&decimal_array(wides(values)?, &exact)?, &exact, to, context, on_error)
        }
        (_, Type::Time(_)) if from.is_integer() => Ok(carried(rescaled(wides(values)?, 0, scale(to)), to)),
        (_, Type::Time(Some(p))) if from.is_float() || from.is_decimal() => {
            let ticks = wides(&cast(values, from, &Type::Decimal(18, *p), context, on_error)?)?;
            // ClickHouse keeps all of a decimal, though it prints no more than 999 hours.
            Ok(match from.is_decimal() {
                true => array(ticks.into_iter().map(|v| v as i64).collect::<Vec<i64>>()),
                false => carried(ticks, to),
            })
        }
        (Type::Date | Type::Date32, Type::Time(_)) => Ok(carried(vec![0; values.len()], to)),
        (Type::DateTime(_) | Type::DateTime64(..), Type::Time(_)) => {
            let unit = 10i128.pow(u32::from(scale(from)));
            // Only between types with fractions does ClickHouse go by the server's zone for a stored time.
            let zoned = if from.scale().and(to.scale()).is_some() { from.clone() } else { from.in_session_zone() };
            let mut offsets = Offsets::new(zone_of(&zoned, context)?);
            let of_day = |ticks: i128| {
                let seconds = i128::from(offsets.local(ticks.div_euclid(unit) as i64)).rem_euclid(86_400);
                seconds * unit + ticks.rem_euclid(unit)
            };
            let times = wides(values)?.into_iter().map(of_day).collect();
            Ok(carried(rescaled(times, scale(from), scale(to)), to))
        }
        _ => Err(impossible()),
    }
}

/// Ticks of a time type in one of a unit, where it has such.
fn ticks_of(unit: IntervalUnit, ty: &Type) -> Option<i128> {
    Some(unit.nanoseconds()? * ty.ticks_of_one() / 1_000_000_000).filter(|ticks| *ticks > 0)
}

/// The type of a time that an interval is added to: a Time64 gets the digits that the unit needs.
fn with_interval(time: &Type, unit: IntervalUnit) -> Option<Type> {
    let ty = match (time, unit) {
        (Type::Time(Some(p)), _) => Type::Time(Some(unit_digits(unit).max(*p))),
        (_, IntervalUnit::Day | IntervalUnit::Week) => return None,
        _ => time.clone(),
    };
    ticks_of(unit, &ty).is_some().then_some(ty)
}

/// The type of `time ± seconds` and `time - time`, where one side is a time.
pub fn sum_type(a: &Type, b: &Type, name: &str) -> Result<Type> {
    match (a, b) {
        (Type::Time(_), n) if n.is_integer() => Ok(a.clone()),
        (Type::Time(_), Type::Interval(unit)) => with_interval(a, *unit).ok_or_else(|| illegal(b, name)),
        (Type::Interval(unit), Type::Time(_)) if name == "plus" => {
            with_interval(b, *unit).ok_or_else(|| illegal(a, name))
        }
        (n, Type::Time(_)) if n.is_integer() && name == "plus" => Ok(b.clone()),
        (Type::Time(None), Type::Time(None)) if name == "minus" => Ok(Type::Int32),
        (Type::Time(_), Type::Time(_)) if name == "minus" => {
            Ok(Type::Decimal(18, a.scale().unwrap_or(0).max(b.scale().unwrap_or(0))))
        }
        _ => Err(illegal(if matches!(a, Type::Time(_)) { b } else { a }, name)),
    }
}

/// See [`sum_type`].
pub fn sum(call: &super::Call<'_>, sign: i8) -> Result<ArrayRef> {
    let scale = call.result.scale().unwrap_or(0);
    let side = |i: usize| -> Result<Vec<i128>> {
        if let Type::Interval(unit) = &call.types[i] {
            let ticks = ticks_of(*unit, call.result).unwrap_or(0);
            return Ok(wides(&call.array(i)?)?.into_iter().map(|n| n * ticks).collect());
        }
        Ok(rescaled(wides(&call.array(i)?)?, call.types[i].scale().unwrap_or(0), scale))
    };
    let sums = side(0)?.into_iter().zip(side(1)?).map(|(x, y)| x + i128::from(sign) * y).collect::<Vec<i128>>();
    match call.result {
        // A sum may have more hours than are printed.
        Type::Time(_) => Ok(ticks_as(sums.into_iter(), call.result)),
        Type::Decimal(..) => decimal_array(sums, call.result),
        _ => Ok(array(sums.into_iter().map(|v| v as i32).collect::<Vec<i32>>())),
    }
}
