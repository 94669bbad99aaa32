//! Windows of time (tumble, hop, timeSlots), and sums of intervals of several units. All but timeSlots say nothing new: they
//! are calls of toStartOfInterval, plus and minus.

use super::array::lists_of;
use super::composed::{COMPOSED, evaluate, type_of};
use super::num::*;
use super::{Call, FUNCTION, Family, Function, Nulls};
use crate::bind::{call_named, element, elements};
use crate::expr::{Expr, meter};
use crate::func::EvalContext;
use arrow::array::ArrayRef;
use olly_types::ty::IntervalUnit;
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

const BASE: Function = Function { family: Family::DateTime, nulls: Nulls::Propagate, ..COMPOSED };

macro_rules! window {
    ($name:literal, $most:literal, $arguments:literal, $doc:literal, $sample:literal, $part:expr) => {
        Function {
            name: $name,
            arity: (1, $most),
            syntax: concat!($name, "(time, ", $arguments, "[, zone])"),
            description: $doc,
            examples: &[concat!(
                "SELECT ",
                $name,
                "(toDateTime('2024-03-05 06:07:08', 'UTC'), INTERVAL 1 DAY",
                $sample,
                ")"
            )],
            infer: |a| type_of(a, |a, c| window(a, c, $name, $part)),
            eval: |c| evaluate(c, |a, x| window(a, x, $name, $part)),
            ..BASE
        }
    };
}
macro_rules! intervals {
    ($name:literal, $operator:literal, $build:ident, $first:literal, $doc:literal, $example:literal) => {
        Function {
            name: $name,
            syntax: concat!($name, "(", $first, ")"),
            description: $doc,
            examples: &[concat!("SELECT ", $name, $example)],
            infer: |a| type_of(a, |a, c| $build(a, c, $name, $operator)),
            eval: |c| evaluate(c, |a, x| $build(a, x, $name, $operator)),
            ..BASE
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    window!("tumble", 3, "width", "Start and end of the window of that width that has the time.", "", None),
    window!("tumbleStart", 3, "width", "Start of the window of that width that has the time.", "", Some(1)),
    window!("tumbleEnd", 3, "width", "End of the window of that width that has the time.", "", Some(2)),
    window!(
        "hop",
        4,
        "step, width",
        "Start and end of the first of the windows that have the time; one starts at each step.",
        ", INTERVAL 2 DAY",
        None
    ),
    window!(
        "hopStart",
        4,
        "step, width",
        "Start of the first of the windows that have the time; one starts at each step.",
        ", INTERVAL 2 DAY",
        Some(1)
    ),
    window!(
        "hopEnd",
        4,
        "step, width",
        "End of the first of the windows that have the time; one starts at each step.",
        ", INTERVAL 2 DAY",
        Some(2)
    ),
    intervals!(
        "addInterval",
        "plus",
        interval_sum,
        "intervals, interval",
        "The intervals and one more, as a tuple; two of one unit are one.",
        "(INTERVAL 1 DAY, INTERVAL 1 MONTH)"
    ),
    intervals!(
        "subtractInterval",
        "minus",
        interval_sum,
        "intervals, interval",
        "The intervals and one back, as a tuple; two of one unit are one.",
        "(INTERVAL 1 DAY, INTERVAL 1 MONTH)"
    ),
    intervals!(
        "addTupleOfIntervals",
        "plus",
        moved,
        "time, intervals",
        "The time, later by one interval after the other.",
        "(toDate('2024-03-05'), (INTERVAL 1 DAY, INTERVAL 1 MONTH))"
    ),
    intervals!(
        "subtractTupleOfIntervals",
        "minus",
        moved,
        "time, intervals",
        "The time, earlier by one interval after the other.",
        "(toDate('2024-03-05'), (INTERVAL 1 DAY, INTERVAL 1 MONTH))"
    ),
    Function {
        name: "timeSlots",
        family: Family::DateTime,
        arity: (2, 3),
        syntax: "timeSlots(start, duration[, width])",
        description: "Starts of the slots of a width (1800 seconds) that a time span touches.",
        examples: &["SELECT timeSlots(toDateTime('2024-03-05 06:07:08', 'UTC'), toUInt32(3600))"],
        infer: |a| {
            let illegal = |i: usize| Err(illegal(&a[i].ty, "timeSlots"));
            let scale = match &a[0].ty {
                Type::DateTime(_) if a[1].ty != Type::UInt32 => return illegal(1),
                Type::DateTime(_) if a.get(2).is_some_and(|a| !a.ty.is_unsigned_integer()) => return illegal(2),
                Type::DateTime(_) => None,
                Type::DateTime64(..) => {
                    if let Some(i) = (1..a.len()).find(|i| !matches!(a[*i].ty, Type::Decimal(10..=18, _))) {
                        return illegal(i);
                    }
                    a.iter().filter_map(|a| a.ty.scale()).max()
                }
                _ => return illegal(0),
            };
            match a.get(2).map(|a| a.constant.as_ref().and_then(Value::as_i128)) {
                Some(None) => Err(Error::new(Code::IllegalColumn, "The width of timeSlots must be constant")),
                Some(Some(..=0)) => Err(Error::new(
                    Code::IllegalColumn,
                    "Third argument for function timeSlots must be greater than zero",
                )),
                _ => {
                    let zone = a[0].ty.time_zone().map(Arc::from);
                    Ok(Type::array(scale.map_or(Type::DateTime(zone.clone()), |s| Type::DateTime64(s, zone))))
                }
            }
        },
        eval: time_slots,
        ..FUNCTION
    },
];

/// Units of a constant interval.
fn width(interval: &Expr, name: &str) -> Result<i64> {
    let Type::Interval(unit) = &interval.ty else { return Err(illegal(&interval.ty, name)) };
    if crate::time::unit_digits(*unit) > 0 {
        return Err(Error::new(Code::SyntaxError, "Fraction seconds are unsupported by windows yet"));
    }
    match interval.as_literal() {
        Some(Value::Int(n)) if *n > 0 => Ok(*n),
        Some(_) => {
            Err(Error::new(Code::ArgumentOutOfBound, format!("An interval of function {name} must be positive")))
        }
        None => Err(Error::new(Code::IllegalColumn, format!("An interval of function {name} must be constant"))),
    }
}

/// `part`: 1 for the window's start, 2 for its end, None for both.
fn window(args: &[Expr], context: &EvalContext, name: &str, part: Option<usize>) -> Result<Expr> {
    if let (Some(part), [window]) = (part, args) {
        return match &window.ty {
            Type::Tuple(e) if e.len() == 2 && e.iter().all(|(_, t)| matches!(t, Type::Date | Type::DateTime(_))) => {
                element(window, part, context)
            }
            other => Err(illegal(other, name)),
        };
    }
    let hops = name.starts_with("hop");
    let (time, step, size, zone) = match args {
        [time, step, size, zone @ ..] if hops => (time, step, size, zone),
        [time, step, zone @ ..] if !hops => (time, step, step, zone),
        _ => {
            let text = format!("An incorrect number of arguments was specified for function '{name}'");
            return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
        }
    };
    if !matches!(time.ty.base(), Type::DateTime(_)) {
        return Err(illegal(&time.ty, name));
    }
    // Of a call with NULL only the type is asked for.
    let present = |e: &Expr| match (e.as_literal(), &e.ty) {
        (Some(Value::Null), Type::Interval(_)) => Expr::literal(Value::Int(1), e.ty.clone()),
        _ => e.clone(),
    };
    let (step, size) = (&present(step), &present(size));
    let (hop, whole) = (width(step, name)?, width(size, name)?);
    if step.ty != size.ty {
        let text = format!("Illegal type of window and hop column of function {name}, must be same");
        return Err(Error::new(Code::IllegalColumn, text));
    }
    if hop > whole {
        let text = format!("Value for hop interval of function {name} must not larger than window interval");
        return Err(Error::new(Code::ArgumentOutOfBound, text));
    }
    let mut start = vec![time.clone(), step.clone()];
    start.extend_from_slice(zone);
    let first = call_named("toStartOfInterval", start, context)?;
    // A window's day has 24 hours, whatever clocks do.
    let length = |interval: &Expr| match interval.ty {
        Type::Interval(IntervalUnit::Day) => {
            let seconds = width(interval, name)?.saturating_mul(86_400);
            Ok::<_, Error>(Expr::literal(Value::Int(seconds), Type::Interval(IntervalUnit::Second)))
        }
        _ => Ok(interval.clone()),
    };
    let end = call_named("plus", vec![first.clone(), length(step)?], context)?;
    let start = if hops { call_named("minus", vec![end.clone(), length(size)?], context)? } else { first };
    match part {
        Some(1) => Ok(start),
        Some(_) => Ok(end),
        None => call_named("tuple", vec![start, end], context),
    }
}

fn interval_sum(args: &[Expr], context: &EvalContext, name: &str, operator: &str) -> Result<Expr> {
    let [all, one] = args else { return Err(Error::new(Code::LogicalError, "two arguments are expected")) };
    let is_interval = |ty: &Type| matches!(ty, Type::Interval(_));
    if !is_interval(&one.ty) {
        return Err(illegal(&one.ty, name));
    }
    match &all.ty {
        Type::Tuple(parts) if parts.is_empty() => Ok(all.clone()),
        Type::Tuple(parts) if parts.iter().all(|(_, ty)| is_interval(ty)) => {
            call_named(operator, args.to_vec(), context)
        }
        ty if *ty == one.ty => call_named("tuple", vec![call_named(operator, args.to_vec(), context)?], context),
        ty if is_interval(ty) => call_named(operator, args.to_vec(), context),
        ty => Err(illegal(ty, name)),
    }
}

fn moved(args: &[Expr], context: &EvalContext, name: &str, operator: &str) -> Result<Expr> {
    let [time, intervals] = args else { return Err(Error::new(Code::LogicalError, "two arguments are expected")) };
    if !time.ty.base().is_temporal() {
        return Err(illegal(&time.ty, name));
    }
    let Type::Tuple(parts) = &intervals.ty else { return Err(illegal(&intervals.ty, name)) };
    let parts = elements(intervals, parts.len(), context)?;
    parts.into_iter().try_fold(time.clone(), |time, part| call_named(operator, vec![time, part], context))
}

fn time_slots(call: &Call<'_>) -> Result<ArrayRef> {
    let Type::Array(item) = call.result else { return Err(illegal(call.result, "timeSlots")) };
    let scale = item.scale();
    let ticks = |i: usize| scaled_vals(call, i, scale.unwrap_or(0));
    let (starts, spans) = (ticks(0)?, ticks(1)?);
    let width = match call.args.len() {
        2 => 1800 * 10i128.pow(u32::from(scale.unwrap_or(0))),
        _ => ticks(2)?.get(0).max(1),
    };
    let (mut slots, mut lengths) = (Vec::new(), Vec::with_capacity(call.rows));
    for row in 0..call.rows {
        let (start, end) = (starts.get(row), starts.get(row) + spans.get(row));
        // The end of a span of seconds wraps, as a DateTime does.
        let end = if scale.is_none() { i128::from(end as u32) } else { end };
        let (first, last) = (start / width, end / width);
        let count = usize::try_from((last - first + 1).max(0)).unwrap_or(usize::MAX);
        meter::room(slots.len().saturating_add(count).saturating_mul(3 * size_of::<i128>()))?;
        slots.extend((first..=last).map(|slot| slot * width));
        lengths.push(count);
    }
    lists_of(item, lengths, crate::time::temporal(slots, item))
}
