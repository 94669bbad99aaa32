//! CAST and the accurate casts, which refuse a value that the type does not hold.

use super::cast::{OnError, convert};
use super::conversion::possible;
use super::datetime::constant_text;
use super::wide::is_number;
use super::{Arg, Call, Column, FUNCTION, Family, Function, LowCardinality, Nulls};
use crate::expr::metered;
use arrow::array::{Array, ArrayRef, AsArray, BooleanArray};
use olly_types::{Code, Error, Result, Type};
use std::sync::Arc;

const BASE: Function = Function { family: Family::Conversion, arity: (1, 1), ..FUNCTION };
const CAST: Function = Function { arity: (2, 2), nulls: Nulls::Own, low_cardinality: LowCardinality::Own, ..BASE };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "CAST",
        sees_nothing: true,
        aliases: &["_CAST"],
        case_insensitive: true,
        syntax: "CAST(x, 'T'), CAST(x AS T), x::T",
        description: "The value as a type.",
        examples: &["SELECT CAST(1, 'String')"],
        infer: |a| cast_type(a, false),
        eval: |c| cast(c, OnError::Fail),
        ..CAST
    },
    Function {
        name: "accurateCastOrNull",
        sees_nothing: true,
        syntax: "accurateCastOrNull(x, 'T')",
        description: "The value as a type, NULL where it does not fit.",
        examples: &["SELECT accurateCastOrNull(-1, 'UInt8')"],
        infer: |a| cast_type(a, true),
        eval: accurate_or_null,
        ..CAST
    },
    Function {
        name: "accurateCast",
        sees_nothing: true,
        syntax: "accurateCast(x, 'T')",
        description: "The value as a type; one that does not fit is an error.",
        examples: &["SELECT accurateCast(1, 'UInt8')"],
        infer: |a| cast_type(a, false),
        eval: accurate,
        ..CAST
    },
];

fn cast_type(args: &[Arg], or_null: bool) -> Result<Type> {
    if args[1].ty != Type::String || args[1].constant.is_none() {
        let text = format!(
            "Second argument to CAST must be a constant string describing type. Instead there is a column of type {}",
            args[1].ty
        );
        return Err(Error::new(Code::IllegalTypeOfArgument, text));
    }
    let ty = crate::agg::combinator::state::checked(&Type::parse(&constant_text(&args[1], "CAST")?)?)?;
    let from = &args[0].ty;
    if !or_null {
        super::cast_refusals::check_cast(from, &ty)?;
    }
    let ty = with_zone_of(ty, from.base());
    let target = if or_null && ty.can_be_nullable() { Type::nullable(ty) } else { ty };
    let all_null = matches!(from, Type::Nullable(t) if **t == Type::Nothing) || or_null && never_fits(from, &target);
    if !all_null {
        possible(from, &target)?;
    }
    Ok(target)
}

/// Where CAST refuses the types, and the casts that may give NULL give it: no number is a UUID, no date a member of an Enum.
pub(super) fn never_fits(from: &Type, to: &Type) -> bool {
    let from = from.base();
    let no_amount = from.is_compound()
        || from.is_enum()
        || matches!(from, Type::Uuid | Type::Ipv4 | Type::Ipv6 | Type::Interval(_));
    match to.base() {
        Type::Uuid | Type::Ipv6 => is_number(from),
        Type::Ipv4 => from.is_wide_integer(),
        Type::DateTime64(..) => no_amount,
        to if to.is_enum() => !(from.is_number() || from.is_string() || from.is_enum()),
        to => to.decimal_digits().is_some() && (no_amount || from.is_wide_integer()),
    }
}

/// A time without a zone keeps the zone that its source names.
pub(super) fn with_zone_of(ty: Type, from: &Type) -> Type {
    let Some(zone) = from.time_zone().map(Arc::from) else { return ty };
    let zone: Option<Arc<str>> = Some(zone);
    match ty {
        Type::DateTime(None) => Type::DateTime(zone),
        Type::DateTime64(p, None) => Type::DateTime64(p, zone),
        Type::Nullable(inner) => Type::nullable(with_zone_of((*inner).clone(), from)),
        // With a zone it is not the type that has the name.
        Type::SimpleAggregateFunction(function, inner) => {
            let zoned = with_zone_of((*inner).clone(), from);
            if zoned == *inner { Type::SimpleAggregateFunction(function, inner) } else { zoned }
        }
        other => other,
    }
}

fn cast(call: &Call<'_>, on_error: OnError) -> Result<ArrayRef> {
    convert(&call.array(0)?, &call.types[0], call.result, call.context, on_error)
}

/// Converts and converts back: what does not come back equal did not fit.
pub(super) fn accurate_values(
    array: &ArrayRef,
    from: &Type,
    to: &Type,
    context: &super::EvalContext,
) -> Result<ArrayRef> {
    if let Type::LowCardinality(plain) = from {
        return accurate_values(&super::coerce::coerce(array, from, plain)?, plain, to, context);
    }
    if let (Type::Tuple(_), Type::Tuple(_)) = (from.base(), to.base()) {
        return accurate_tuples(array, from, to.base(), context);
    }
    let nullable = Type::nullable(to.clone());
    if never_fits(from, to) {
        return metered::array_of(&vec![olly_types::Value::Null; array.len()], &nullable);
    }
    if from.base().is_string() {
        let context = super::EvalContext { any_time_notation: true, ..context.clone() };
        return convert(array, from, &nullable, &context, OnError::Null);
    }
    if let Some(taken) = super::cast_time::accurate(array, from.base(), to.base())? {
        let refused = arrow::array::BooleanArray::from(taken.iter().map(|t| !t).collect::<Vec<_>>());
        let kept = arrow::compute::nullif(array, &refused).map_err(crate::expr::internal)?;
        return convert(&kept, &Type::nullable(from.base().clone()), &nullable, context, OnError::Null);
    }
    if *to.base() == Type::Bool || !is_number(from.base()) || !is_number(to.base()) {
        return convert(array, from, &nullable, context, OnError::Null);
    }
    let there = convert(array, from, &nullable, context, OnError::Null)?;
    let equals =
        super::registry::find("equals").ok_or_else(|| Error::new(Code::LogicalError, "equals is not registered"))?;
    let flag = Type::nullable(Type::UInt8);
    let args = [Column::Array(Arc::clone(&there)), Column::Array(Arc::clone(array))];
    let types = [nullable, from.clone()];
    let same = match crate::expr::eval_call(equals, &args, &types, &flag, array.len(), context)? {
        Column::Array(a) => super::logical::truth(&a)?,
        _ => return Err(Error::new(Code::LogicalError, "comparison of columns gave a constant")),
    };
    // NaN is itself, though it equals nothing.
    let nan: Vec<bool> = match from.base().is_float() && to.base().is_float() {
        true => super::num::natives::<f64>(&there)?.into_iter().map(f64::is_nan).collect(),
        false => vec![false; there.len()],
    };
    let differs: arrow::array::BooleanArray =
        same.iter().zip(nan).map(|(same, nan)| Some(same == Some(false) && !nan)).collect();
    arrow::compute::nullif(&there, &differs).map_err(crate::expr::internal)
}

/// NULL where an element does not fit. Texts among them are read as CAST does it.
fn accurate_tuples(array: &ArrayRef, from: &Type, to: &Type, context: &super::EvalContext) -> Result<ArrayRef> {
    let unfit = unfit(array, from.base(), to, context)?;
    let kept = arrow::compute::nullif(array, &unfit).map_err(crate::expr::internal)?;
    convert(&kept, &Type::nullable(from.base().clone()), &Type::nullable(to.clone()), context, OnError::Fail)
}

/// Of each value, whether a number in it, or a NULL, has no place in the type.
fn unfit(array: &ArrayRef, from: &Type, to: &Type, context: &super::EvalContext) -> Result<BooleanArray> {
    let any_in = |offsets: &[i32], items: BooleanArray| -> BooleanArray {
        offsets.windows(2).map(|o| Some((o[0]..o[1]).any(|i| items.value(i as usize)))).collect()
    };
    let either = |a: &BooleanArray, b: &BooleanArray| arrow::compute::or(a, b).map_err(crate::expr::internal);
    let was_null = arrow::compute::is_null(array).map_err(crate::expr::internal)?;
    let mut found = if to.is_nullable() { vec![false; array.len()].into() } else { was_null.clone() };
    match (from.base(), to.base()) {
        (Type::Tuple(own), Type::Tuple(wanted)) => {
            let places = super::cast::places(own, wanted).ok_or_else(|| super::cast::impossible(from, to))?;
            for (place, (_, ty)) in places.into_iter().zip(wanted.iter()) {
                let Some(i) = place else { continue };
                found = either(&found, &unfit(array.as_struct().column(i), &own[i].1, ty, context)?)?;
            }
        }
        (Type::Array(a), Type::Array(b)) => {
            let list = array.as_list::<i32>();
            found = any_in(list.offsets(), unfit(list.values(), a, b, context)?);
        }
        (Type::Map(k, v), Type::Map(key, value)) => {
            let map = array.as_map();
            let entries = either(&unfit(map.keys(), k, key, context)?, &unfit(map.values(), v, value, context)?)?;
            found = any_in(map.offsets(), entries);
        }
        (Type::Array(pair), Type::Map(key, value)) if matches!(pair.unnamed(), Type::Tuple(e) if e.len() == 2) => {
            let (list, entry) = (array.as_list::<i32>(), Type::tuple([(**key).clone(), (**value).clone()]));
            found = any_in(list.offsets(), unfit(list.values(), pair, &entry, context)?);
        }
        (a, b) if is_number(a) && is_number(b) => {
            let fitting = accurate_values(array, from, b, context)?;
            let lost = (0..array.len()).map(|i| Some(fitting.is_null(i) && !was_null.value(i))).collect();
            found = either(&found, &lost)?;
        }
        _ => {}
    }
    Ok(found)
}

fn accurate_or_null(call: &Call<'_>) -> Result<ArrayRef> {
    match call.result {
        Type::Nullable(t) => accurate_values(&call.array(0)?, &call.types[0], t, call.context),
        Type::LowCardinality(t) if t.is_nullable() => {
            let values = accurate_values(&call.array(0)?, &call.types[0], t.base(), call.context)?;
            super::coerce::coerce(&values, t, call.result)
        }
        other => convert(&call.array(0)?, &call.types[0], other, call.context, OnError::Fail),
    }
}

fn accurate(call: &Call<'_>) -> Result<ArrayRef> {
    let from = call.types[0].without_low_cardinality();
    let array = super::coerce::coerce(&call.array(0)?, &call.types[0], from)?;
    let lost = || {
        let text = format!("Value in column cannot be safely converted into type {}", call.result);
        Err(Error::new(Code::CannotConvertType, text))
    };
    if from.is_compound() && unfit(&array, from, call.result, call.context)?.true_count() > 0 {
        // A NULL that has no place is CAST's error.
        cast(call, OnError::Fail)?;
        return lost();
    }
    let checked =
        is_number(call.result.base()) || super::cast_time::accurate(&array, from.base(), call.result.base())?.is_some();
    if !is_number(from.base()) || !checked {
        return cast(call, OnError::Fail);
    }
    let values = accurate_values(&array, from, call.result.base(), call.context)?;
    if values.null_count() > array.logical_null_count() {
        return lost();
    }
    super::coerce::coerce(&values, &Type::nullable(call.result.base().clone()), call.result)
}
