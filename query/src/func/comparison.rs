//! equals, notEquals, less, greater, lessOrEquals, greaterOrEquals over every pair of types that ClickHouse compares.
//!
//! Numbers compare by value across signedness and width; NaN equals nothing. Strings compare as bytes. A constant string
//! beside a date, an enum, a UUID or an address was already parsed by the binder.

use super::arithmetic::float_vals;
use super::coerce::{coerce, coerce_in, unpadded};
use super::num::*;
use super::{Arg, Call, Column, FUNCTION, Family, Function, pairs, wide};
use crate::expr::{internal, metered};
use arrow::array::{Array, ArrayRef, AsArray, BooleanArray};
use olly_types::ty::IntervalUnit;
use olly_types::{Code, Error, Result, Type, Value};
use std::cmp::Ordering;

const BASE: Function = Function { family: Family::Comparison, arity: (2, 2), ..FUNCTION };

macro_rules! comparison {
    ($name:literal, $op:literal, $doc:literal, $relation:expr) => {
        Function {
            name: $name,
            syntax: concat!($name, "(a, b), a ", $op, " b"),
            description: $doc,
            examples: &[concat!("SELECT ", $name, "(1, 2)")],
            never_fails: true,
            infer: |a| result(a, $name),
            eval: |c| compare(c, $relation),
            ..BASE
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    comparison!("equals", "=", "Whether the values are equal.", Relation::Equal),
    comparison!("notEquals", "!=", "Whether the values differ.", Relation::NotEqual),
    comparison!("less", "<", "Whether the first value is the smaller one.", Relation::Less),
    comparison!("greater", ">", "Whether the first value is the larger one.", Relation::Greater),
    comparison!("lessOrEquals", "<=", "Whether the first value is not the larger one.", Relation::LessOrEqual),
    comparison!("greaterOrEquals", ">=", "Whether the first value is not the smaller one.", Relation::GreaterOrEqual),
];

#[derive(Clone, Copy, PartialEq)]
enum Relation {
    Equal,
    NotEqual,
    Less,
    Greater,
    LessOrEqual,
    GreaterOrEqual,
}

impl Relation {
    #[inline]
    fn holds(self, order: Option<Ordering>) -> bool {
        match self {
            Relation::Equal => order == Some(Ordering::Equal),
            Relation::NotEqual => order != Some(Ordering::Equal),
            Relation::Less => order == Some(Ordering::Less),
            Relation::Greater => order == Some(Ordering::Greater),
            Relation::LessOrEqual => matches!(order, Some(Ordering::Less | Ordering::Equal)),
            Relation::GreaterOrEqual => matches!(order, Some(Ordering::Greater | Ordering::Equal)),
        }
    }
}

/// Whether values of the types have an order (after NULL and LowCardinality are off).
fn comparable(a: &Type, b: &Type) -> bool {
    let (a, b) = (a.base(), b.base());
    match (a, b) {
        (Type::AggregateFunction(_), _) | (_, Type::AggregateFunction(_)) => false,
        (Type::Nothing, _) | (_, Type::Nothing) => true,
        (Type::Array(x), Type::Array(y)) => comparable(x, y),
        (Type::Map(k, v), Type::Map(l, w)) => comparable(k, l) && comparable(v, w),
        (Type::Tuple(x), Type::Tuple(y)) => {
            x.len() == y.len() && x.iter().zip(y.iter()).all(|((_, x), (_, y))| comparable(x, y))
        }
        _ => {
            let numeric = |t: &Type| t.is_number() || t.is_decimal() || t.is_wide();
            (numeric(a) && numeric(b))
                || (a.is_string() && b.is_string())
                || (a.is_temporal() && b.is_temporal())
                || (matches!(a, Type::Time(_)) && (matches!(b, Type::Time(_)) || b.is_integer()))
                || (a.is_integer() && matches!(b, Type::Time(_)))
                || (a.is_enum() && b.is_enum())
                || (a.is_enum() && b.is_string())
                || (a.is_string() && b.is_enum())
                || (a.is_enum() && numeric(b) && !b.is_decimal())
                || (numeric(a) && !a.is_decimal() && b.is_enum())
                || (matches!(a, Type::Ipv4) && matches!(b, Type::UInt32))
                || (matches!(a, Type::UInt32) && matches!(b, Type::Ipv4))
                || (matches!(a, Type::DateTime(_)) && wide::is_number(b))
                || (wide::is_number(a) && matches!(b, Type::DateTime(_)))
                || (matches!(a, Type::DateTime64(..)) && numeric(b) && !b.is_wide())
                || (numeric(a) && !a.is_wide() && matches!(b, Type::DateTime64(..)))
                || (matches!((a, b), (Type::Interval(x), Type::Interval(y)) if common_unit(*x, *y).is_some()))
                || a == b
        }
    }
}

/// What one of each interval is in a unit that both are multiples of: nanoseconds up to weeks, months above them.
fn common_unit(a: IntervalUnit, b: IntervalUnit) -> Option<(i128, i128)> {
    a.nanoseconds().zip(b.nanoseconds()).or(a.months().zip(b.months()))
}

/// Whether an element of a tuple, at any depth, may be NULL.
fn holds_nullable(ty: &Type) -> bool {
    matches!(ty, Type::Tuple(e) if e.iter().any(|(_, t)| t.is_nullable() || holds_nullable(t)))
}

/// The result is Nullable where an element of a compared tuple is.
fn result(args: &[Arg], name: &str) -> Result<Type> {
    let (a, b) = (&args[0].ty, &args[1].ty);
    if let (Type::Interval(x), Type::Interval(y)) = (a.base(), b.base())
        && common_unit(*x, *y).is_none()
    {
        let text = format!("Cannot compare intervals {a} and {b} because the number of days in a month is not fixed");
        return Err(Error::new(Code::NoCommonType, text));
    }
    if !comparable(a, b) {
        // Beside a text ClickHouse seeks a common type, unless the other has digits behind its point, or is a state.
        let seeks_type = |text: &Arg, other: &Type| {
            let is_decimal = other.scale().is_some() || other.decimal_digits().is_some();
            let is_plain = !is_decimal && !matches!(other, Type::AggregateFunction(_));
            text.ty.base().is_string() && (other.is_number() || is_plain && text.constant.is_none())
        };
        if matches!(args, [x, y] if seeks_type(x, b.base()) || seeks_type(y, a.base())) {
            let text = format!("There is no supertype for types {a}, {b} of arguments of function {name}");
            return Err(Error::new(Code::NoCommonType, text));
        }
        return Err(illegal_pair(a, b, name));
    }
    Ok(if holds_nullable(a) || holds_nullable(b) { Type::nullable(Type::UInt8) } else { Type::UInt8 })
}

fn compare(call: &Call<'_>, relation: Relation) -> Result<ArrayRef> {
    let (a, b) = (&call.types[0], &call.types[1]);
    let n = call.rows;
    // Beside the literal NULL nothing is known (a tuple that is written out is compared by element before it comes here).
    if pairs::holds_null(a) || pairs::holds_null(b) {
        return metered::array_of(&vec![Value::Null; n], call.result);
    }
    macro_rules! values {
        ($x:expr, $y:expr) => {{
            let (x, y) = ($x, $y);
            Ok(flags(match relation {
                Relation::Equal => zip(&x, &y, n, |x, y| x == y),
                Relation::NotEqual => zip(&x, &y, n, |x, y| x != y),
                Relation::Less => zip(&x, &y, n, |x, y| x < y),
                Relation::Greater => zip(&x, &y, n, |x, y| x > y),
                Relation::LessOrEqual => zip(&x, &y, n, |x, y| x <= y),
                Relation::GreaterOrEqual => zip(&x, &y, n, |x, y| x >= y),
            }))
        }};
    }
    if matches!(a, Type::Time(_)) || matches!(b, Type::Time(_)) {
        let scale = a.scale().unwrap_or(0).max(b.scale().unwrap_or(0));
        return values!(scaled_vals(call, 0, scale)?, scaled_vals(call, 1, scale)?);
    }
    if a.is_wide() && a == b {
        // Their bytes are in sort order.
        return bytes(&call.array(0)?, &call.array(1)?, relation);
    }
    if a.is_wide() || b.is_wide() {
        let orders = wide::orders(&call.array(0)?, a, &call.array(1)?, b)?;
        return Ok(flags(orders.into_iter().map(|order| relation.holds(order)).collect()));
    }
    let plain_number = |t: &Type| {
        t.is_integer()
            || t.is_enum()
            || matches!(t, Type::Ipv4 | Type::Interval(_) | Type::Date | Type::Date32 | Type::DateTime(_))
    };
    let days = |t: &Type| matches!(t, Type::Date | Type::Date32);
    if a.is_temporal() && b.is_temporal() && (days(a) != days(b) || a.scale() != b.scale()) {
        let scale = a.scale().unwrap_or(0).max(b.scale().unwrap_or(0));
        if let (Some(x), Some(y)) = (narrow_instants(call, 0, 1, scale)?, narrow_instants(call, 1, 0, scale)?) {
            return values!(x, y);
        }
        return values!(instants(call, 0, 1, scale)?, instants(call, 1, 0, scale)?);
    }
    if (a.is_enum() && b.is_string()) || (a.is_string() && b.is_enum()) {
        let x = coerce(&call.array(0)?, a, &Type::String)?;
        let y = coerce(&call.array(1)?, b, &Type::String)?;
        return bytes(&x, &y, relation);
    }
    if let (Type::Interval(x), Type::Interval(y)) = (a, b)
        && x != y
        && let Some((p, q)) = common_unit(*x, *y)
    {
        return values!(wide_vals(call, 0)?.map(|v| v * p), wide_vals(call, 1)?.map(|v| v * q));
    }
    if plain_number(a) && plain_number(b) {
        // Equal width and sign: compare natively. Otherwise through 64 bits, or 128 where signs differ at full width.
        let unsigned64 = |t: &Type| *t == Type::UInt64;
        // A literal has the narrowest type that holds it, and mostly that of the column does too.
        let takes = |ty: &Type, i: usize| -> Result<bool> {
            Ok(ty.is_integer() && call.is_const(i) && super::cast::holds(ty, wide_vals(call, i)?.get(0)))
        };
        if a.carrier() == b.carrier() || takes(a, 1)? {
            return crate::with_native!(a, T => values!(vals::<T>(call, 0)?, vals::<T>(call, 1)?));
        }
        if takes(b, 0)? {
            return crate::with_native!(b, T => values!(vals::<T>(call, 0)?, vals::<T>(call, 1)?));
        }
        let negative_free = |t: &Type| {
            matches!(int_shape(t), Some((false, _))) || matches!(t, Type::Date | Type::DateTime(_) | Type::Ipv4)
        };
        if negative_free(a) && negative_free(b) {
            return values!(vals::<u64>(call, 0)?, vals::<u64>(call, 1)?);
        }
        if !unsigned64(a) && !unsigned64(b) {
            return values!(vals::<i64>(call, 0)?, vals::<i64>(call, 1)?);
        }
        return values!(wide_vals(call, 0)?, wide_vals(call, 1)?);
    }
    if matches!((a, b), (Type::DateTime64(..), Type::DateTime64(..))) {
        return values!(vals::<i64>(call, 0)?, vals::<i64>(call, 1)?);
    }
    let number = |t: &Type| t.is_number() || matches!(t, Type::Decimal(..) | Type::DateTime64(..) | Type::DateTime(_));
    if number(a) && number(b) {
        if a.is_float() && b.is_float() {
            return values!(vals::<f64>(call, 0)?, vals::<f64>(call, 1)?);
        }
        let decimal = |t: &Type| matches!(t, Type::Decimal(..) | Type::DateTime64(..));
        if decimal(a) && !b.is_float() || decimal(b) && !a.is_float() {
            let scale = a.scale().unwrap_or(0).max(b.scale().unwrap_or(0));
            // The width in which ClickHouse compares them: that of the decimal at the left of a number, else the wider one.
            let width = super::wide::width;
            let bits = if decimal(b) { width(a).max(width(b)) } else { width(a) };
            return values!(raised(call, 0, scale, bits)?, raised(call, 1, scale, bits)?);
        }
        if decimal(a) || decimal(b) {
            return values!(float_vals(call, 0)?, float_vals(call, 1)?);
        }
        let narrow = |t: &Type| int_shape(t).is_none_or(|(_, bytes)| bytes < 8);
        if narrow(a) && narrow(b) {
            return values!(vals::<f64>(call, 0)?, vals::<f64>(call, 1)?);
        }
        // A 64-bit integer against a float: by exact value.
        let flip = a.is_float();
        let (ints, floats) = if flip { (1, 0) } else { (0, 1) };
        let (i, f) = (wide_vals(call, ints)?, vals::<f64>(call, floats)?);
        let order = |i: i128, f: f64| if flip { exact(i, f).map(Ordering::reverse) } else { exact(i, f) };
        return Ok(flags(zip(&i, &f, n, |i, f| relation.holds(order(i, f)))));
    }
    if a.is_string() && b.is_string() {
        if let Some(answers) = equal_to_short(call, relation) {
            return Ok(flags(answers));
        }
        let fixed = matches!(a, Type::FixedString(_)) || matches!(b, Type::FixedString(_));
        return bytes(&as_bytes(&call.array(0)?, a, fixed)?, &as_bytes(&call.array(1)?, b, fixed)?, relation);
    }
    nested(call, relation)
}

/// Argument `i` as decimals of `scale`, where a signed number of `bits` holds them. Overflow is error 407, or wraps.
fn raised(call: &Call<'_>, i: usize, scale: u8, bits: u32) -> Result<Vals<i128>> {
    let factor = 10i128.pow(u32::from(scale.saturating_sub(call.types[i].scale().unwrap_or(0))));
    let most = i128::MAX >> (128 - bits);
    let one = |v: i128| {
        if call.context.modes.wraps_decimals {
            return Ok((v.wrapping_mul(factor) << (128 - bits)) >> (128 - bits));
        }
        v.checked_mul(factor).filter(|v| (-most - 1..=most).contains(v)).ok_or_else(|| overflow(call, i, v))
    };
    wide_vals(call, i)?.try_map(one)
}

/// The error for a value of argument `i` that has no room. Beside a time it mostly counts a finer unit, which its size tells.
fn overflow(call: &Call<'_>, i: usize, value: i128) -> Error {
    let mut text = "Can't compare decimal number due to overflow".to_string();
    if call.types[i].is_integer() && call.types.iter().any(|ty| matches!(ty, Type::DateTime64(..))) {
        let unit = match value.unsigned_abs().checked_ilog10().unwrap_or(0) {
            0..=13 => "Milli",
            14..=16 => "Micro",
            _ => "Nano",
        };
        text += &format!(
            ": a number beside a DateTime64 counts seconds. For {}seconds write fromUnixTimestamp64{unit}({value})",
            unit.to_lowercase()
        );
    }
    Error::new(Code::DecimalOverflow, text)
}

/// Order of an integer and a float by exact value; None for NaN.
pub(super) fn exact(i: i128, f: f64) -> Option<Ordering> {
    // Most are small, and a float holds those.
    if let Ok(small) = i32::try_from(i) {
        return f64::from(small).partial_cmp(&f);
    }
    if f.is_nan() {
        return None;
    }
    if !(i128::MIN as f64..i128::MAX as f64).contains(&f) {
        return Some(if f > 0.0 { Ordering::Less } else { Ordering::Greater });
    }
    let whole = f.trunc();
    Some(i.cmp(&(whole as i128)).then_with(|| 0f64.total_cmp(&(f - whole + 0.0))))
}

/// Ticks of argument `i`; a date beside a time is its midnight.
fn instants(call: &Call<'_>, i: usize, other: usize, scale: u8) -> Result<Vals<i128>> {
    if matches!(call.types[i], Type::Date | Type::Date32) && !matches!(call.types[other], Type::Date | Type::Date32) {
        let time = timed(&call.types[i], &call.types[other]);
        let mut offsets = crate::time::Offsets::new(crate::time::zone_of(&time, call.context)?);
        let factor = 10i128.pow(u32::from(scale));
        let midnight = |v: i128| i128::from(offsets.midnight(v as i64, &call.types[i])) * factor;
        return Ok(wide_vals(call, i)?.map(midnight));
    }
    let own = call.types[i].scale().unwrap_or(0);
    let mut factor = 10i128.pow(u32::from(scale - own.min(scale)));
    if matches!(call.types[i], Type::Date | Type::Date32) {
        factor *= 86_400;
    }
    Ok(wide_vals(call, i)?.map(|v| v * factor))
}

/// The same in 64 bits, where these are known to do: as they are for a column of times and the bounds that dashboards give it.
fn narrow_instants(call: &Call<'_>, i: usize, other: usize, scale: u8) -> Result<Option<Vals<i64>>> {
    Ok(match &call.types[i] {
        _ if call.is_const(i) => i64::try_from(instants(call, i, other, scale)?.get(0)).ok().map(Vals::One),
        Type::DateTime64(own, _) if *own == scale => Some(vals::<i64>(call, i)?),
        Type::DateTime(_) => {
            let factor = 10i64.pow(u32::from(scale));
            Some(vals::<u32>(call, i)?.map(|seconds| i64::from(seconds) * factor))
        }
        _ => None,
    })
}

/// `=` and `!=` of texts and a constant that stands in its view, with zeroes behind it: equal texts have that very view.
fn equal_to_short(call: &Call<'_>, relation: Relation) -> Option<Vec<bool>> {
    /// Longest text that a view holds itself; its length is the lowest four bytes.
    const INLINE: u32 = 12;
    let equal = match relation {
        Relation::Equal => true,
        Relation::NotEqual => false,
        _ => return None,
    };
    let (texts, constant) = match (call.args.first()?, call.args.get(1)?) {
        (Column::Array(texts), Column::Const(constant)) | (Column::Const(constant), Column::Array(texts)) => {
            (texts, constant)
        }
        _ => return None,
    };
    let own = constant.as_binary_view_opt()?.views().first().copied().filter(|view| *view as u32 <= INLINE)?;
    Some(texts.as_binary_view_opt()?.views().iter().map(|view| (*view == own) == equal).collect())
}

/// A string column as BinaryView; beside a FixedString without trailing zero bytes, as ClickHouse compares it.
fn as_bytes(array: &ArrayRef, ty: &Type, trim: bool) -> Result<ArrayRef> {
    if !trim {
        return Ok(std::sync::Arc::clone(array));
    }
    let fixed = matches!(ty, Type::FixedString(_));
    let mut out = arrow::array::BinaryViewBuilder::with_capacity(array.len());
    for i in 0..array.len() {
        let v = if fixed { array.as_fixed_size_binary().value(i) } else { array.as_binary_view().value(i) };
        out.append_value(unpadded(v));
    }
    Ok(std::sync::Arc::new(out.finish()))
}

fn bytes(a: &ArrayRef, b: &ArrayRef, relation: Relation) -> Result<ArrayRef> {
    use arrow::compute::kernels::cmp;
    let mask = match relation {
        Relation::Equal => cmp::eq(a, b),
        Relation::NotEqual => cmp::neq(a, b),
        Relation::Less => cmp::lt(a, b),
        Relation::Greater => cmp::gt(a, b),
        Relation::LessOrEqual => cmp::lt_eq(a, b),
        Relation::GreaterOrEqual => cmp::gt_eq(a, b),
    }
    .map_err(internal)?;
    Ok(super::logical::to_flags(&BooleanArray::new(mask.values().clone(), None)))
}

/// Arrays, maps, tuples, UUIDs, addresses: element by element. Element types are made equal first.
fn nested(call: &Call<'_>, relation: Relation) -> Result<ArrayRef> {
    let (ta, tb) = (&timed(&call.types[0], &call.types[1]), &timed(&call.types[1], &call.types[0]));
    let a = coerce_in(&call.unrepeated(0)?, &call.types[0], ta, call.context)?;
    let b = coerce_in(&call.unrepeated(1)?, &call.types[1], tb, call.context)?;
    let (left, right) = (call.row_of(0), call.row_of(1));
    if let (Type::Tuple(_), Type::Tuple(_)) = (ta, tb)
        && (ta != tb || holds_nullable(ta))
    {
        // For an order a NULL element decides when nothing before it did; for equality when no other element differs.
        let equality = matches!(relation, Relation::Equal | Relation::NotEqual);
        let order = pairs::order_or_null((&a, ta), (&b, tb), equality);
        let mut out = arrow::array::UInt8Builder::with_capacity(call.rows);
        for i in 0..call.rows {
            match order(left(i), right(i))? {
                Some(order) => out.append_value(u8::from(relation.holds(order))),
                None => out.append_null(),
            }
        }
        return Ok(std::sync::Arc::new(out.finish()));
    }
    let order = pairs::order((&a, ta), (&b, tb), None);
    let mut out = Vec::with_capacity(call.rows);
    for i in 0..call.rows {
        out.push(relation.holds(order(left(i), right(i))?));
    }
    Ok(flags(out))
}

/// The first type with times in the place of days that are compared with times: a day is its midnight in their zone.
/// Intervals get the smaller of both units.
fn timed(ty: &Type, other: &Type) -> Type {
    if !pairs::have_other_units(ty, other) {
        return ty.clone();
    }
    let own = match (ty.base(), other.base()) {
        (Type::Array(t), Type::Array(other)) => Type::array(timed(t, other)),
        (Type::Map(k, v), Type::Map(l, w)) => Type::map(timed(k, l), timed(v, w)),
        (Type::Tuple(x), Type::Tuple(y)) if x.len() == y.len() => {
            Type::Tuple(x.iter().zip(y.iter()).map(|((name, t), (_, other))| (name.clone(), timed(t, other))).collect())
        }
        (Type::Interval(x), Type::Interval(y)) if common_unit(*x, *y).is_some() => Type::Interval((*x).min(*y)),
        // But their common type has none here.
        (Type::Date32, Type::DateTime(_)) => Type::DateTime64(0, None),
        (Type::Date | Type::Date32, Type::DateTime(zone) | Type::DateTime64(_, zone)) => {
            Type::DateTime64(0, zone.clone())
        }
        _ => return ty.clone(),
    };
    own.nullable_like(ty)
}
