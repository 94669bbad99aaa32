//! Lossless change of a column's type: to the common type of several columns, as `if`, arrays, UNION and IN need it.
//!
//! Invariant: only called with a target that holds every value of the source exactly, or as ClickHouse rounds it
//! (64-bit integers and decimals to Float64).

use super::num::{Native, decimal_array, natives, ten_to, wides};
use crate::agg::combinator::state::same_states;
use crate::expr::metered::array_of;
use crate::expr::{internal, metered};
use arrow::array::{Array, ArrayRef, AsArray, ListArray, StructArray};
use arrow::datatypes::DataType;
use olly_types::ty::carrier_field;
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

/// `array` of type `from` as the carrier of `to`.
pub fn coerce(array: &ArrayRef, from: &Type, to: &Type) -> Result<ArrayRef> {
    let (from, to) = (from.unnamed(), to.unnamed());
    if from == to || (from.carrier() == to.carrier() && same_meaning(from, to)) {
        return Ok(Arc::clone(array));
    }
    match (from, to) {
        (Type::LowCardinality(a), _) => {
            let plain = metered::cast(array, &a.carrier()).map_err(internal)?;
            coerce(&plain, a, to)
        }
        (_, Type::LowCardinality(b)) => olly_types::batch::dictionary_of(&coerce(array, from, b)?, b),
        (Type::Nullable(a), Type::Nullable(_)) if **a == Type::Nothing => array_of(&vec![Value::Null; array.len()], to),
        (Type::Nullable(a), Type::Nullable(b)) => with_nulls(coerce(array, a, b)?, array),
        (_, Type::Nullable(b)) => coerce(array, from, b),
        (Type::Nullable(a), _) if **a == Type::Nothing && *to != Type::Nothing => {
            crate::expr::repeat(&array_of(&[Value::default_of(to)], to)?, array.len())
        }
        // A column that turned out to hold no NULL (assumeNotNull and friends checked it).
        (Type::Nullable(a), _) => coerce(&crate::expr::without_nulls(array, from)?, a, to),
        (Type::Nothing, _) => array_of(&vec![Value::Null; array.len()], to),
        (Type::Array(a), Type::Array(b)) => {
            let list = array.as_list::<i32>();
            let items = coerce(list.values(), a, b)?;
            Ok(Arc::new(
                ListArray::try_new(carrier_field("item", b), list.offsets().clone(), items, None).map_err(internal)?,
            ))
        }
        (Type::Tuple(a), Type::Tuple(b)) if a.len() == b.len() => {
            let tuple = array.as_struct();
            let columns: Vec<ArrayRef> = a
                .iter()
                .zip(b.iter())
                .zip(tuple.columns())
                .map(|(((_, a), (_, b)), c)| coerce(c, a, b))
                .collect::<Result<_>>()?;
            let DataType::Struct(fields) = to.carrier() else { return Err(impossible(from, to)) };
            let nulls = tuple.nulls().cloned();
            Ok(Arc::new(StructArray::try_new_with_length(fields, columns, nulls, array.len()).map_err(internal)?))
        }
        (Type::Map(ka, va), Type::Map(kb, vb)) => {
            let map = array.as_map();
            super::map::build(to, map.offsets().clone(), coerce(map.keys(), ka, kb)?, coerce(map.values(), va, vb)?)
        }
        (Type::AggregateFunction(a), Type::AggregateFunction(b)) if same_states(a, b)? => Ok(Arc::clone(array)),
        (Type::Time(p), Type::Time(Some(q))) => {
            let ticks = super::day_time::rescaled(wides(array)?, p.unwrap_or(0), *q);
            Ok(super::num::array(ticks.into_iter().map(|v| v as i64).collect::<Vec<i64>>()))
        }
        (Type::Interval(a), Type::Interval(b)) => super::interval::in_units(array, *a, *b),
        (Type::Date, Type::Date32) => Ok(super::num::array(natives::<i32>(array)?)),
        (Type::Date | Type::Date32, Type::DateTime(_)) => {
            // Later days become the last one that a DateTime holds whole in every zone.
            let last = olly_types::text::days_from_civil(2106, 2, 6) as i32;
            let days = natives::<i32>(array)?.into_iter().map(|d| d.min(last)).collect::<Vec<i32>>();
            let seconds = midnights(&super::num::array(days), from, to)?;
            Ok(super::num::array(seconds.into_iter().map(|s| s as u32).collect::<Vec<u32>>()))
        }
        (Type::Date | Type::Date32, Type::DateTime64(p, _)) => {
            // Days that the type does not hold become its first or last time, as in CAST.
            let (seconds, factor) = (midnights(array, from, to)?, 10i64.pow(u32::from(*p)));
            Ok(super::num::array(seconds.into_iter().map(|s| s.saturating_mul(factor)).collect::<Vec<i64>>()))
        }
        (Type::DateTime(_), Type::DateTime64(p, _)) => ticks(array, 1, *p),
        (Type::DateTime64(p, _), Type::DateTime64(q, _)) if q >= p => ticks(array, 1, q - p),
        _ if from.is_wide() || to.is_wide() => super::wide_cast::convert(array, from, to, super::cast::OnError::Fail),
        (_, Type::Decimal(_, s)) if from.is_integer() || from.is_decimal() => {
            let factor = 10i128.pow(u32::from(s.saturating_sub(from.scale().unwrap_or(0))));
            let values = wides(array)?.into_iter().map(|v| v.checked_mul(factor).ok_or_else(super::num::overflow));
            decimal_array(values.collect::<Result<_>>()?, to)
        }
        (Type::Decimal(_, s), Type::Float32 | Type::Float64) => {
            let divisor = ten_to(*s);
            let values: Vec<f64> = natives::<f64>(array)?.into_iter().map(|v| v / divisor).collect();
            crate::with_native!(to, T => Ok(super::num::array(values.into_iter().map(T::of_f64).collect::<Vec<T>>())))
        }
        (Type::FixedString(_), Type::String) => Ok(trimmed(array)),
        (Type::Enum8(_) | Type::Enum16(_), Type::Enum16(_)) => Ok(super::num::array(natives::<i16>(array)?)),
        (Type::Enum8(_), Type::Int8) | (Type::Enum16(_), Type::Int16) => Ok(Arc::clone(array)),
        (Type::Enum8(m), Type::String) => {
            enum_names(array, &m.iter().map(|(n, v)| (i64::from(*v), &**n)).collect::<Vec<_>>())
        }
        (Type::Enum16(m), Type::String) => {
            enum_names(array, &m.iter().map(|(n, v)| (i64::from(*v), &**n)).collect::<Vec<_>>())
        }
        _ if from.is_number() && to.is_enum()
            || (from.is_number() || from.is_enum() || *from == Type::Ipv4) && to.is_number() =>
        {
            crate::with_native!(to, T => Ok(super::num::array(natives::<T>(array)?)))
        }
        _ => Err(impossible(from, to)),
    }
}

/// Arrays or maps without the items of the rows that were sliced off, which may be no values of another type. Any other column itself.
pub(super) fn own_items(array: &ArrayRef) -> Result<ArrayRef> {
    let (offsets, items) = match (array.as_list_opt::<i32>(), array.as_map_opt()) {
        (Some(list), _) => (list.offsets(), list.values().len()),
        (_, Some(map)) => (map.offsets(), map.entries().len()),
        _ => return Ok(Arc::clone(array)),
    };
    if offsets.first() == Some(&0) && offsets.last() == Some(&(items as i32)) {
        return Ok(Arc::clone(array));
    }
    let rows = arrow::array::UInt32Array::from_iter_values(0..array.len() as u32);
    metered::take(array, &rows).map_err(internal)
}

/// [`coerce`] where days may become times: they begin at midnight in the query's zone.
pub fn coerce_in(array: &ArrayRef, from: &Type, to: &Type, context: &super::EvalContext) -> Result<ArrayRef> {
    if *context.time_zone == *crate::time::SERVER.name() {
        return coerce(array, from, to);
    }
    let zone = |own: &Option<Arc<str>>| Some(own.clone().unwrap_or_else(|| Arc::clone(&context.time_zone)));
    coerce(array, from, &to.with_zones(&zone))
}

/// [`coerce`] for functions that copy values as they stand (`if`, `coalesce`, `concat`): a FixedString keeps its zero bytes.
pub fn coerce_bytes(array: &ArrayRef, from: &Type, to: &Type) -> Result<ArrayRef> {
    match (from, to) {
        (Type::FixedString(_), Type::String | Type::Nullable(_)) if *to.base() == Type::String => {
            arrow::compute::cast(array, &DataType::Binary)
                .and_then(|a| arrow::compute::cast(&a, &DataType::BinaryView))
                .map_err(internal)
        }
        (Type::Nullable(a), Type::Nullable(b)) if **b == Type::String && matches!(**a, Type::FixedString(_)) => {
            with_nulls(coerce_bytes(array, a, b)?, array)
        }
        // Where it is NULL nobody looks.
        (Type::Nullable(a), Type::String) if matches!(**a, Type::FixedString(_)) => coerce_bytes(array, a, to),
        _ => coerce(array, from, to),
    }
}

/// [`coerce_in`], but texts among the elements of tuples keep their zero bytes, as `if` copies them.
pub fn coerce_elements(array: &ArrayRef, from: &Type, to: &Type, context: &super::EvalContext) -> Result<ArrayRef> {
    match (from, to) {
        (Type::Tuple(a), Type::Tuple(b)) if a.len() == b.len() && from != to => {
            let tuple = array.as_struct();
            let pairs = a.iter().zip(b.iter()).zip(tuple.columns());
            let columns = pairs.map(|(((_, a), (_, b)), c)| coerce_elements(c, a, b, context));
            let columns: Vec<ArrayRef> = columns.collect::<Result<_>>()?;
            let DataType::Struct(fields) = to.carrier() else { return Err(impossible(from, to)) };
            let nulls = tuple.nulls().cloned();
            Ok(Arc::new(StructArray::try_new_with_length(fields, columns, nulls, array.len()).map_err(internal)?))
        }
        _ if matches!(from.base(), Type::FixedString(_)) => {
            let plain = from.without_low_cardinality();
            coerce_bytes(&coerce(array, from, plain)?, plain, to)
        }
        _ => coerce_in(array, from, to, context),
    }
}

/// The type that has NULL, at any depth, where one of the two has; None where they differ in more than that.
pub fn with_nulls_of_both(a: &Type, b: &Type) -> Option<Type> {
    match (a, b) {
        _ if a == b => Some(a.clone()),
        (Type::LowCardinality(_), _) | (_, Type::LowCardinality(_)) => None,
        (Type::Nullable(_), _) | (_, Type::Nullable(_)) => with_nulls_of_both(a.base(), b.base()).map(Type::nullable),
        (Type::Array(a), Type::Array(b)) => with_nulls_of_both(a, b).map(Type::array),
        (Type::Map(key, a), Type::Map(other, b)) if key == other => {
            Some(Type::map(Type::clone(key), with_nulls_of_both(a, b)?))
        }
        (Type::Tuple(a), Type::Tuple(b)) if a.iter().map(|e| &e.0).eq(b.iter().map(|e| &e.0)) => {
            let elements = a.iter().zip(b.iter()).map(|(a, b)| Some((a.0.clone(), with_nulls_of_both(&a.1, &b.1)?)));
            Some(Type::Tuple(elements.collect::<Option<Vec<_>>>()?.into()))
        }
        _ => None,
    }
}

/// A type with String in the place of FixedString and of dictionaries.
pub fn with_strings(ty: &Type) -> Type {
    match ty {
        Type::FixedString(_) => Type::String,
        Type::LowCardinality(t) => with_strings(t),
        Type::Nullable(t) => Type::nullable(with_strings(t)),
        Type::Array(t) => Type::array(with_strings(t)),
        Type::Tuple(e) => Type::Tuple(e.iter().map(|(n, t)| (n.clone(), with_strings(t))).collect()),
        t => t.clone(),
    }
}

/// A text without the zero bytes at its end, as a FixedString has them.
pub fn unpadded(text: &[u8]) -> &[u8] {
    let end = text.iter().rposition(|b| *b != 0).map_or(0, |last| last + 1);
    text.get(..end).unwrap_or_default()
}

/// Fixed strings without the zero bytes at their ends.
pub fn trimmed(array: &ArrayRef) -> ArrayRef {
    let mut out = arrow::array::BinaryViewBuilder::with_capacity(array.len());
    for text in array.as_fixed_size_binary().iter() {
        out.append_value(unpadded(text.unwrap_or_default()));
    }
    Arc::new(out.finish())
}

fn enum_names(array: &ArrayRef, members: &[(i64, &str)]) -> Result<ArrayRef> {
    let mut out = arrow::array::BinaryViewBuilder::with_capacity(array.len());
    for v in natives::<i64>(array)? {
        let name = members.iter().find(|(n, _)| *n == v).map_or("", |(_, name)| name);
        out.append_value(name.as_bytes());
    }
    Ok(Arc::new(out.finish()))
}

/// Whether equal carriers mean the same value in both types.
fn same_meaning(from: &Type, to: &Type) -> bool {
    match (from, to) {
        (Type::Nullable(a), Type::Nullable(b)) => same_meaning(a, b),
        (a, Type::Nullable(b)) => same_meaning(a, b),
        (Type::DateTime(_), Type::DateTime(_)) | (Type::Bool, Type::UInt8) | (Type::UInt8, Type::Bool) => true,
        (Type::DateTime64(p, _), Type::DateTime64(q, _)) => p == q,
        (a, b) => a == b,
    }
}

/// Seconds at which days begin in a type's own zone (UTC without one).
fn midnights(array: &ArrayRef, from: &Type, to: &Type) -> Result<Vec<i64>> {
    let zone = olly_types::text::Zone::load(to.time_zone().unwrap_or("UTC"))?;
    let mut offsets = crate::time::Offsets::new(zone);
    Ok(natives::<i64>(array)?.into_iter().map(|d| offsets.midnight(d, from)).collect())
}

fn ticks(array: &ArrayRef, seconds: i64, digits: u8) -> Result<ArrayRef> {
    let factor = seconds.saturating_mul(10i64.pow(u32::from(digits)));
    let values = natives::<i64>(array)?.into_iter().map(|v| v.checked_mul(factor).ok_or_else(super::num::overflow));
    Ok(super::num::array(values.collect::<Result<Vec<i64>>>()?))
}

/// `array` with the nulls of `of`.
pub fn with_nulls(array: ArrayRef, of: &ArrayRef) -> Result<ArrayRef> {
    olly_types::views::with_nulls(&array, of.logical_nulls())
}

fn impossible(from: &Type, to: &Type) -> Error {
    Error::new(Code::CannotConvertType, format!("Cannot convert {from} to {to}"))
}
