//! Kinds of types, by which IN tells how its sides meet.

use olly_types::Type;
use olly_types::ty::Wide;

/// Whether a date, a time or a member of an Enum is sought among values of another type by the number that it is stored as.
pub(super) fn counts_by_number(from: &Type, to: &Type) -> bool {
    let in_days = from.is_enum() || *from == Type::Date32;
    match to {
        Type::Date => in_days,
        _ => (to.is_integer() || to.is_wide_integer()) && (in_days || matches!(from, Type::Date | Type::DateTime(_))),
    }
}

/// Whether a time has digits behind the point that a decimal has not.
pub(super) fn loses_ticks(ticks: i128, from: &Type, to: &Type) -> bool {
    let (Type::DateTime64(digits, _) | Type::Time(Some(digits))) = from else { return false };
    let (Type::Decimal(_, kept) | Type::Wide(Wide::Decimal(_, kept))) = to else { return false };
    ticks % 10i128.pow(u32::from(digits.saturating_sub(*kept))) != 0
}

/// A number, or an array or tuple of them.
pub(super) fn is_numeric(ty: &Type) -> bool {
    match ty.base() {
        Type::Array(t) => is_numeric(t),
        Type::Tuple(e) => e.iter().all(|(_, t)| is_numeric(t)),
        t => t.is_integer() || t.is_float() || t.is_decimal() || t.is_wide(),
    }
}

/// Types that differ in their time zone alone.
pub(super) fn same_moments(a: &Type, b: &Type) -> bool {
    match (a, b) {
        (Type::DateTime(_), Type::DateTime(_)) => true,
        (Type::DateTime64(x, _), Type::DateTime64(y, _)) => x == y,
        _ => false,
    }
}

pub(super) fn array_depth(ty: &Type) -> usize {
    match ty.unnamed() {
        Type::Array(t) => 1 + array_depth(t),
        _ => 0,
    }
}

/// An integer, or an array of them.
pub(super) fn is_whole(ty: &Type) -> bool {
    match ty.base() {
        Type::Array(t) => is_whole(t),
        t => (t.is_integer() || t.is_wide_integer()) && *t != Type::Bool,
    }
}

/// Arrays or maps that differ in the types of their numbers alone: CAST of one to the other would cut these without a word.
pub(super) fn numbers_differ(a: &Type, b: &Type) -> bool {
    let is_number = |t: &Type| t.base().is_number() && *t.base() != Type::Bool;
    let same = |a: &Type, b: &Type| a.base() == b.base();
    let differ = |a: &Type, b: &Type| if is_number(a) && is_number(b) { !same(a, b) } else { numbers_differ(a, b) };
    match (a.base(), b.base()) {
        (Type::Array(a), Type::Array(b)) => differ(a, b),
        (Type::Map(key, a), Type::Map(other, b)) if same(key, other) => differ(a, b),
        (Type::Map(key, a), Type::Map(other, b)) => differ(key, other) && (same(a, b) || differ(a, b)),
        _ => false,
    }
}

/// The type of members with Date32 for Date and UInt8 for Bool where what is `sought` has these: CAST of what holds them would
/// make a member of a value that is none.
pub(super) fn widened(members: &Type, sought: &Type) -> Type {
    match (members, sought.base()) {
        (Type::Date, wider @ Type::Date32) | (Type::Bool, wider @ Type::UInt8) => wider.clone(),
        (Type::Nullable(own), other) => Type::nullable(widened(own, other)),
        (Type::Array(own), Type::Array(other)) => Type::array(widened(own, other)),
        (Type::Map(key, own), Type::Map(wanted, other)) => Type::map(widened(key, wanted), widened(own, other)),
        (Type::Tuple(own), Type::Tuple(other)) if own.len() == other.len() => {
            let pairs = own.iter().zip(other.iter());
            Type::Tuple(pairs.map(|((name, own), (_, other))| (name.clone(), widened(own, other))).collect())
        }
        _ => members.clone(),
    }
}
