//! Types of several values together: the least type that holds all of them exactly, as ClickHouse finds it for `if`, arrays,
//! UNION, IN and comparisons (source: ClickHouse `src/DataTypes/getLeastSupertype.cpp`).
//!
//! Where ClickHouse 26 falls back to Variant we have no such type, so it is error 386 naming the types.

use crate::agg::combinator::state::same_states;
use crate::func::num::int_shape;
use crate::func::wide::{integer, shape};
use olly_types::ty::{IntervalUnit, StateOf, Wide};
use olly_types::{Code, Error, Result, Type};
use std::sync::Arc;

/// The least common type of `types` (at least one).
pub fn common_type(types: &[Type]) -> Result<Type> {
    let Some(first) = types.first() else { return Ok(Type::Nothing) };
    if types.iter().all(|t| t == first || same_storage(t, first)) {
        return Ok(first.clone());
    }
    // LowCardinality is taken off first, then Nullable. The name of a SimpleAggregateFunction goes only with what it stands around.
    let is_dictionary = |t: &Type| matches!(t.unnamed(), Type::LowCardinality(_));
    let (has_dictionary, has_null) = (types.iter().any(is_dictionary), types.iter().any(Type::is_nullable));
    let stays = |t: &Type| {
        t.simple().is_some() && if has_dictionary { !is_dictionary(t) } else { has_null && t.can_be_nullable() }
    };
    if types.iter().any(|t| t.is_named() && !stays(t)) {
        let plain: Vec<Type> = types.iter().map(|t| if stays(t) { t.clone() } else { t.unnamed().clone() }).collect();
        // Where types differ by such names and by zones alone, the first one's stays.
        let are_equal = types.iter().all(|t| t.unnamed().equals_but_for_zones(first.unnamed()));
        return if are_equal { Ok(first.clone()) } else { common_type(&plain) };
    }
    let none = || {
        let names: Vec<String> = types.iter().map(|t| t.to_string()).collect();
        let (names, remedy) = (names.join(", "), remedy(types));
        let text = format!("There is no supertype for types {names} (a Variant column is not supported): {remedy}");
        Error::new(Code::NoCommonType, text)
    };
    if types.iter().any(|t| matches!(t, Type::LowCardinality(_))) {
        let inner: Vec<Type> = types.iter().map(|t| t.without_low_cardinality().clone()).collect();
        let common = common_type(&inner).map_err(|_| none())?;
        let all = types.iter().all(|t| matches!(t, Type::LowCardinality(_) | Type::Nothing));
        return Ok(if all && common.can_be_low_cardinality() { Type::low_cardinality(common) } else { common });
    }
    if types.iter().any(|t| matches!(t, Type::Nullable(_))) {
        let inner: Vec<Type> = types
            .iter()
            .map(|t| if let Type::Nullable(t) = t { (**t).clone() } else { t.clone() })
            .filter(|t| *t != Type::Nothing)
            .collect();
        if inner.is_empty() {
            return Ok(Type::nullable(Type::Nothing));
        }
        let common = common_type(&inner).map_err(|_| none())?;
        return if common.can_be_nullable() { Ok(Type::nullable(common)) } else { Err(none()) };
    }
    let known: Vec<&Type> = types.iter().filter(|t| **t != Type::Nothing).collect();
    if known.len() < types.len() {
        return common_type(&known.into_iter().cloned().collect::<Vec<_>>());
    }
    match first {
        Type::AggregateFunction(state) => {
            // States with other levels are equal, but their results are not.
            let levels = |s: &StateOf| (s.function.starts_with("quantiles"), s.parameters().ok());
            let is_same = |t: &Type| match t {
                Type::AggregateFunction(other) => {
                    levels(state) == levels(other) && same_states(state, other).is_ok_and(|is| is)
                }
                _ => false,
            };
            if types.iter().all(is_same) { Ok(first.clone()) } else { Err(none()) }
        }
        Type::Array(_) => {
            let inner =
                each(types, |t| if let Type::Array(t) = t { Some((**t).clone()) } else { None }).ok_or_else(none)?;
            Ok(Type::array(common_type(&inner).map_err(|_| none())?))
        }
        Type::Map(..) => {
            let pairs = each(types, |t| if let Type::Map(k, v) = t { Some((k, v)) } else { None }).ok_or_else(none)?;
            let keys: Vec<Type> = pairs.iter().map(|(k, _)| (***k).clone()).collect();
            let values: Vec<Type> = pairs.iter().map(|(_, v)| (***v).clone()).collect();
            Ok(Type::map(common_type(&keys).map_err(|_| none())?, common_type(&values).map_err(|_| none())?))
        }
        Type::Tuple(elements) => {
            let tuples = each(types, |t| match t {
                Type::Tuple(e) if e.len() == elements.len() => Some(e),
                _ => None,
            })
            .ok_or_else(none)?;
            let mut out = Vec::with_capacity(elements.len());
            for (i, (name, _)) in elements.iter().enumerate() {
                let column: Vec<Type> = tuples.iter().map(|e| e[i].1.clone()).collect();
                let same_name = tuples.iter().all(|e| e[i].0 == *name);
                out.push((if same_name { name.clone() } else { None }, common_type(&column).map_err(|_| none())?));
            }
            if out.iter().any(|(n, _): &(Option<Arc<str>>, Type)| n.is_none()) {
                out.iter_mut().for_each(|(n, _)| *n = None);
            }
            Ok(Type::Tuple(out.into()))
        }
        // Without a text beside them, Enums of different members are their numbers.
        _ if types.iter().any(Type::is_string) && types.iter().all(|t| t.is_string() || t.is_enum()) => {
            Ok(Type::String)
        }
        _ if types.iter().all(Type::is_temporal) => Ok(temporal(types)),
        _ if types.iter().all(|t| matches!(t, Type::Time(_))) => {
            Ok(Type::Time(types.iter().filter_map(Type::scale).max()))
        }
        Type::Interval(own) => {
            // A month has no fixed number of days.
            let of_months = |unit: IntervalUnit| unit >= IntervalUnit::Month;
            let units = each(types, |t| match t {
                Type::Interval(unit) if of_months(*unit) == of_months(*own) => Some(*unit),
                _ => None,
            });
            units.and_then(|units| units.into_iter().min()).map(Type::Interval).ok_or_else(none)
        }
        _ if types.contains(&Type::Bool) && types.iter().all(|t| matches!(t, Type::Bool | Type::UInt8)) => {
            Ok(first.clone())
        }
        _ if types.iter().any(|t| t.decimal_digits().is_some()) => decimal(types).ok_or_else(none),
        _ if types.iter().all(|t| t.is_number() || t.is_wide_integer()) => number(types).ok_or_else(none),
        _ if types.iter().all(|t| t.is_number() || t.is_wide_integer() || t.is_enum() || *t == Type::Ipv4) => {
            let counted = |ty: &Type| match ty {
                Type::Enum8(_) => Type::Int8,
                Type::Enum16(_) => Type::Int16,
                Type::Ipv4 => Type::UInt32,
                ty => ty.clone(),
            };
            number(&types.iter().map(counted).collect::<Vec<_>>()).ok_or_else(none)
        }
        _ => Err(none()),
    }
}

/// Whether these are numbers, or NULL, with a float among them: what `allow_lossy_numeric_supertype` makes Float64 of.
pub(crate) fn are_floats_and_numbers(types: &[Type]) -> bool {
    let is_number = |t: &Type| t.is_number() || t.is_decimal() || t.is_wide() || *t == Type::Nothing;
    types.iter().all(|t| is_number(t.base())) && types.iter().any(|t| t.base().is_float())
}

/// What to write instead, where there is no common type.
fn remedy(types: &[Type]) -> &'static str {
    if are_floats_and_numbers(types) {
        "put each of the values into toFloat64, as SETTINGS allow_lossy_numeric_supertype = 1 does for a query's if, multiIf, \
         coalesce, ifNull, array and map"
    } else if types.iter().all(|t| t.base().is_integer() || *t.base() == Type::Nothing) {
        "put each of the values into toInt64, or into toInt128 if they may reach 2^63"
    } else {
        "CAST each of the values to one type"
    }
}

/// Decimals that differ in their precision alone, and are stored alike: the same type to ClickHouse.
pub(crate) fn same_storage(a: &Type, b: &Type) -> bool {
    let width = |digits: u8| [9, 18, 38, 76].iter().position(|most| digits <= *most);
    match (a.decimal_digits(), b.decimal_digits()) {
        (Some((p, scale)), Some((q, other))) => scale == other && width(p) == width(q),
        _ => false,
    }
}

/// Whether types differ in no more than the names that they have (Bool is one), and the precision of decimals that are stored alike.
/// ClickHouse converts no column to a type that is equal so.
pub(crate) fn are_equal(a: &Type, b: &Type) -> bool {
    match (a.unnamed(), b.unnamed()) {
        (Type::Nullable(a), Type::Nullable(b)) | (Type::Array(a), Type::Array(b)) => are_equal(a, b),
        (Type::Map(key, a), Type::Map(other, b)) => are_equal(key, other) && are_equal(a, b),
        (Type::Tuple(a), Type::Tuple(b)) => {
            a.len() == b.len() && a.iter().zip(b.iter()).all(|(a, b)| a.0 == b.0 && are_equal(&a.1, &b.1))
        }
        (Type::Bool, Type::UInt8) | (Type::UInt8, Type::Bool) => true,
        (a, b) => a == b || same_storage(a, b),
    }
}

/// Whether types are equal, or differ only in zones.
pub(crate) fn are_alike(a: &Type, b: &Type) -> bool {
    a.equals_but_for_zones(b) || are_equal(a, b)
}

fn each<'a, T>(types: &'a [Type], f: impl Fn(&'a Type) -> Option<T>) -> Option<Vec<T>> {
    types.iter().map(f).collect()
}

fn temporal(types: &[Type]) -> Type {
    if types.iter().all(|t| matches!(t, Type::DateTime64(..)) && t.scale() == types[0].scale()) {
        return types[0].clone();
    }
    // The zone of the last type of the finest scale, or of the first DateTime.
    let finest = types.iter().filter_map(Type::scale).max();
    let zone = match finest {
        Some(_) => types.iter().rev().find_map(|t| match t {
            Type::DateTime64(p, tz) if Some(*p) == finest => Some(tz.clone()),
            _ => None,
        }),
        None => types.iter().find_map(|t| if let Type::DateTime(tz) = t { Some(tz.clone()) } else { None }),
    };
    let scale = types.iter().filter_map(Type::scale).max();
    let date32 = types.contains(&Type::Date32);
    match (zone, scale) {
        (None, _) => Type::Date32,
        (Some(zone), Some(scale)) => Type::DateTime64(scale, zone),
        // ClickHouse leaves the zone out here.
        (Some(_), None) if date32 => Type::DateTime64(0, None),
        (Some(zone), None) => Type::DateTime(zone),
    }
}

/// Digits that hold every value of an integer type (ClickHouse's `leastDecimalPrecisionFor`).
fn digits(ty: &Type) -> Option<u8> {
    Some(match int_shape(ty)? {
        (_, 1) => 3,
        (_, 2) => 5,
        (_, 4) => 10,
        (true, _) => 19,
        (false, _) => 20,
    })
}

fn decimal(types: &[Type]) -> Option<Type> {
    let scale = types.iter().filter_map(Type::decimal_digits).map(|(_, s)| s).max()?;
    let mut needed = 0;
    for ty in types {
        needed = needed.max(match ty {
            // Decimals keep the width of their storage, whatever the scale.
            Type::Decimal(p, _) | Type::Wide(Wide::Decimal(p, _)) => *p,
            Type::Int32 if scale == 0 => 9,
            Type::Int64 if scale == 0 => 18,
            other => digits(other)?.saturating_add(scale),
        });
    }
    match needed {
        0..=9 => Some(Type::Decimal(9, scale)),
        10..=18 => Some(Type::Decimal(18, scale)),
        19..=38 => Some(Type::Decimal(38, scale)),
        39..=76 => Some(Type::decimal(76, scale)),
        _ => None,
    }
}

fn number(types: &[Type]) -> Option<Type> {
    let (mut signed, mut unsigned, mut float) = (0u8, 0u8, 0u8);
    for ty in types {
        match (ty, shape(ty)) {
            (Type::Float32, _) => float = float.max(4),
            (Type::Float64, _) => float = 8,
            (_, Some((true, n))) => signed = signed.max(n),
            (_, Some((false, n))) => unsigned = unsigned.max(n),
            _ => return None,
        }
    }
    let widest = signed.max(unsigned);
    match (float, widest) {
        (0, _) => {}
        (_, 8..) => return None,
        (8, _) | (_, 4) => return Some(Type::Float64),
        _ => return Some(Type::Float32),
    }
    match (signed, unsigned) {
        (0, n) => Some(integer(false, n)),
        (n, 0) => Some(integer(true, n)),
        (s, u) if u < s => Some(integer(true, s)),
        (_, 8 | 32) => None,
        (_, u) => Some(integer(true, u * 2)),
    }
}

/// Whether values of these types are equal exactly where their bits or whole numbers are: 0 and -0 are equal, and NaN is not.
pub(crate) fn are_exact(a: &Type, b: &Type) -> bool {
    let (a, b) = (a.base(), b.base());
    let plain = a.is_temporal() || a.is_enum() || a.is_decimal();
    a.is_integer() && b.is_integer()
        || a == b && (plain || matches!(a, Type::String | Type::FixedString(_) | Type::Uuid | Type::Ipv4 | Type::Ipv6))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn as_the_engine_finds_them() {
        for (types, want) in [
            ("UInt8,Int8", "Int16"),
            ("UInt8,Float32", "Float32"),
            ("Int32,Float32", "Float64"),
            ("Date,Date32", "Date32"),
            ("Date32,DateTime", "DateTime64(0)"),
            ("DateTime('UTC'),Date32", "DateTime64(0)"),
            ("Nullable(Nothing),String", "Nullable(String)"),
            ("LowCardinality(String),String", "String"),
            ("LowCardinality(String),LowCardinality(Nullable(String))", "LowCardinality(Nullable(String))"),
            ("Decimal(9;2),UInt64", "Decimal(38, 2)"),
            ("Bool,UInt8", "Bool"),
            ("Int128,UInt64", "Int128"),
            ("UInt128,Int8", "Int256"),
            ("Int128,UInt128", "Int256"),
            ("Decimal(76;5),UInt64", "Decimal(76, 5)"),
            ("Decimal(38;20),UInt64", "Decimal(76, 20)"),
            ("Array(UInt8),Array(Nothing)", "Array(UInt8)"),
        ] {
            let types: Vec<Type> = types.split(',').map(|t| Type::parse(&t.replace(';', ",")).unwrap()).collect();
            assert_eq!(common_type(&types).unwrap().to_string(), want);
        }
        for types in
            [["UInt256", "Int8"], ["Int128", "Float64"], ["Int64", "Float64"], ["String", "UInt8"], ["UInt64", "Int8"]]
        {
            assert!(common_type(&types.map(|t| Type::parse(t).unwrap())).is_err());
        }
    }
}
