//! A row of one column against a row of another: how arrays, maps and tuples are compared, and what is looked for in them.
//!
//! Types are looked at once for two columns, and not for each pair of their values.

use super::coerce::{coerce, unpadded};
use super::comparison::exact;
use super::num::ten_to;
use super::wide;
use crate::expr::metered::{array_of, value_at};
use arrow::array::{Array, ArrayRef, AsArray, BooleanArray};
use arrow::datatypes as at;
use olly_types::ty::Wide;
use olly_types::{Result, Type, Value};
use std::cmp::Ordering;

/// A column and its type.
type Side<'a> = (&'a ArrayRef, &'a Type);

/// Is asked for a row of the first column and one of the second.
type Pairs<'a, T> = Box<dyn Fn(usize, usize) -> Result<T> + 'a>;

/// None is "not comparable" (NaN).
type Order<'a> = Pairs<'a, Option<Ordering>>;

/// Whether two types count time in other ways, at any depth. Who compares their values converts them first: here a day and a second
/// are mere numbers.
pub(crate) fn have_other_units(a: &Type, b: &Type) -> bool {
    match (a.base(), b.base()) {
        (Type::Interval(a), Type::Interval(b)) => a != b,
        (Type::Array(a), Type::Array(b)) => have_other_units(a, b),
        (Type::Map(k, v), Type::Map(l, w)) => have_other_units(k, l) || have_other_units(v, w),
        (Type::Tuple(a), Type::Tuple(b)) => a.iter().zip(b.iter()).any(|((_, a), (_, b))| have_other_units(a, b)),
        (a, b) => a.is_temporal() && b.is_temporal() && a != b,
    }
}

/// The order of two values. `unknown`: how NULL and NaN compare with all other values, and then NaN equals NaN. Inside of an array
/// or a map they are above them unless that is said, in ClickHouse too.
pub(super) fn order<'a>(a: Side<'a>, b: Side<'a>, unknown: Option<Ordering>) -> Order<'a> {
    let known = of_values(a, b, unknown);
    let (a, b) = (a.0, b.0);
    if a.null_count() + b.null_count() == 0 {
        return known;
    }
    let null = unknown.unwrap_or(Ordering::Greater);
    Box::new(move |i, j| match (a.is_null(i), b.is_null(j)) {
        (true, true) => Ok(Some(Ordering::Equal)),
        (true, false) => Ok(Some(null)),
        (false, true) => Ok(Some(null.reverse())),
        (false, false) => known(i, j),
    })
}

/// [`order`] of rows that are not NULL.
fn of_values<'a>(a: Side<'a>, b: Side<'a>, unknown: Option<Ordering>) -> Order<'a> {
    if let Some((keys, values)) = coded(a) {
        let inner = of_values(values, b, unknown);
        return Box::new(move |i, j| inner(keys[i] as usize, j));
    }
    if let Some((keys, values)) = coded(b) {
        let inner = of_values(a, values, unknown);
        return Box::new(move |i, j| inner(i, keys[j] as usize));
    }
    if let (Some(p), Some(q)) = (elements(a), elements(b)) {
        return in_turn(p.into_iter().zip(q).map(|(p, q)| order(p, q, unknown)).collect());
    }
    let ((a, ta), (b, tb)) = (a, b);
    let within = Some(unknown.unwrap_or(Ordering::Greater));
    if let (Type::Array(x), Type::Array(y)) = (ta.base(), tb.base())
        && let (Some(p), Some(q)) = (a.as_list_opt::<i32>(), b.as_list_opt::<i32>())
    {
        let items = order((p.values(), &**x), (q.values(), &**y), within);
        return of_lists(p.value_offsets(), q.value_offsets(), items);
    }
    if let (Type::Map(kx, vx), Type::Map(ky, vy)) = (ta.base(), tb.base())
        && let (Some(p), Some(q)) = (a.as_map_opt(), b.as_map_opt())
    {
        let keys = order((p.keys(), &**kx), (q.keys(), &**ky), within);
        let values = order((p.values(), &**vx), (q.values(), &**vy), within);
        return of_lists(p.value_offsets(), q.value_offsets(), in_turn(vec![keys, values]));
    }
    if ta.base() == tb.base() {
        if let (Some(p), Some(q)) = (a.as_binary_view_opt(), b.as_binary_view_opt()) {
            return Box::new(move |i, j| Ok(Some(p.value(i).cmp(q.value(j)))));
        }
        if let (Some(p), Some(q)) = (a.as_fixed_size_binary_opt(), b.as_fixed_size_binary_opt()) {
            return Box::new(move |i, j| Ok(Some(p.value(i).cmp(q.value(j)))));
        }
    }
    let (sa, sb) = (ta.base().scale().unwrap_or(0), tb.base().scale().unwrap_or(0));
    match (numbers(a), numbers(b)) {
        (Some(Numbers::Whole(x)), Some(Numbers::Whole(y))) => {
            Box::new(move |i, j| Ok(Some(of_scaled(x(i), sa, y(j), sb))))
        }
        (Some(Numbers::Whole(x)), Some(Numbers::Float(y))) => {
            let compare = exact_scaled(sa);
            Box::new(move |i, j| Ok(compare(x(i), y(j)).or(unknown.map(Ordering::reverse))))
        }
        (Some(Numbers::Float(x)), Some(Numbers::Whole(y))) => {
            let compare = exact_scaled(sb);
            Box::new(move |i, j| Ok(compare(y(j), x(i)).map(Ordering::reverse).or(unknown)))
        }
        (Some(Numbers::Float(x)), Some(Numbers::Float(y))) => Box::new(move |i, j| {
            let (x, y) = (x(i), y(j));
            Ok(x.partial_cmp(&y).or_else(|| of_nan(x.is_nan(), y.is_nan(), unknown)))
        }),
        _ => Box::new(move |i, j| scalar(&a.slice(i, 1), ta, &b.slice(j, 1), tb, unknown)),
    }
}

/// The keys of a dictionary and its values, where none of these is NULL.
fn coded((array, ty): Side<'_>) -> Option<(&[u32], Side<'_>)> {
    let dictionary = array.as_dictionary_opt::<at::UInt32Type>().filter(|d| d.values().null_count() == 0)?;
    let keys: &[u32] = dictionary.keys().values();
    Some((keys, (dictionary.values(), ty.base())))
}

/// The columns of a tuple's elements; None for other types.
fn elements((array, ty): Side<'_>) -> Option<Vec<Side<'_>>> {
    let Type::Tuple(types) = ty.base() else { return None };
    Some(array.as_struct_opt()?.columns().iter().zip(types.iter().map(|(_, ty)| ty)).collect())
}

/// By the first part that is not equal.
fn in_turn(parts: Vec<Order<'_>>) -> Order<'_> {
    Box::new(move |i, j| {
        for part in &parts {
            match part(i, j)? {
                Some(Ordering::Equal) => {}
                other => return Ok(other),
            }
        }
        Ok(Some(Ordering::Equal))
    })
}

/// Of lists with these offsets: by the first item that is not equal, or by their lengths.
fn of_lists<'a>(a: &'a [i32], b: &'a [i32], items: Order<'a>) -> Order<'a> {
    Box::new(move |i, j| {
        let (p, q) = (a[i] as usize..a[i + 1] as usize, b[j] as usize..b[j + 1] as usize);
        let lengths = p.len().cmp(&q.len());
        for (x, y) in p.zip(q) {
            match items(x, y)? {
                Some(Ordering::Equal) => {}
                other => return Ok(other),
            }
        }
        Ok(Some(lengths))
    })
}

/// Reads the number of a row where it stands: a wider copy of all would take up to sixteen times their memory.
enum Numbers<'a> {
    /// Of decimals and times their digits.
    Whole(Box<dyn Fn(usize) -> i128 + 'a>),
    Float(Box<dyn Fn(usize) -> f64 + 'a>),
}

fn numbers(array: &ArrayRef) -> Option<Numbers<'_>> {
    macro_rules! read {
        ($kind:ident, $wide:ty, $($t:ident),*) => {$(
            if let Some(own) = array.as_primitive_opt::<at::$t>() {
                return Some(Numbers::$kind(Box::new(move |row: usize| <$wide>::from(own.value(row)))));
            }
        )*};
    }
    read!(Whole, i128, UInt8Type, UInt16Type, UInt32Type, UInt64Type, Int8Type, Int16Type, Int32Type, Int64Type);
    read!(Whole, i128, Decimal32Type, Decimal64Type, Decimal128Type);
    read!(Float, f64, Float32Type, Float64Type);
    None
}

/// Of the digits of two decimals, each with its scale.
fn of_scaled(x: i128, sa: u8, y: i128, sb: u8) -> Ordering {
    if sa == sb {
        return x.cmp(&y);
    }
    let scale = sa.max(sb);
    let raise = |v: i128, s: u8| v.checked_mul(10i128.pow(u32::from(scale - s))).unwrap_or(v.signum() * i128::MAX);
    raise(x, sa).cmp(&raise(y, sb))
}

/// Of two values of which the first, the second or both are NaN.
fn of_nan(first: bool, second: bool, unknown: Option<Ordering>) -> Option<Ordering> {
    match (first, second) {
        (true, true) => unknown.map(|_| Ordering::Equal),
        (true, false) => unknown,
        (false, _) => unknown.map(Ordering::reverse),
    }
}

/// Of two columns of one row, whatever their types.
fn scalar(a: &ArrayRef, ta: &Type, b: &ArrayRef, tb: &Type, unknown: Option<Ordering>) -> Result<Option<Ordering>> {
    if ta.base() != tb.base() && (ta.base().is_wide() || tb.base().is_wide()) {
        return Ok(wide::orders(a, ta.base(), b, tb.base())?.into_iter().next().flatten());
    }
    if ta.base().is_enum() && tb.base().is_string() {
        return scalar(&names(a, ta)?, &Type::String, b, tb, unknown);
    }
    if ta.base().is_string() && tb.base().is_enum() {
        return scalar(a, ta, &names(b, tb)?, &Type::String, unknown);
    }
    let (x, y) = (value_at(a, 0, ta)?, value_at(b, 0, tb)?);
    use olly_types::Value::*;
    let (sa, sb) = (ta.base().scale().unwrap_or(0), tb.base().scale().unwrap_or(0));
    let nan = |v: &Value| matches!(v, Float(f) if f.is_nan());
    if nan(&x) || nan(&y) {
        return Ok(of_nan(nan(&x), nan(&y), unknown));
    }
    Ok(match (&x, &y) {
        (Bytes(x), Bytes(y)) => {
            let trim = |v: &[u8], t: &Type| match t.base() {
                Type::FixedString(_) => unpadded(v).len(),
                _ => v.len(),
            };
            Some(x[..trim(x, ta)].cmp(&y[..trim(y, tb)]))
        }
        (Float(x), Float(y)) => x.partial_cmp(y),
        (x, Float(f)) => x.as_i128().and_then(|i| exact_scaled(sa)(i, *f)),
        (Float(f), y) => y.as_i128().and_then(|i| exact_scaled(sb)(i, *f)).map(Ordering::reverse),
        (x, y) => x.as_i128().zip(y.as_i128()).map(|(x, y)| of_scaled(x, sa, y, sb)),
    })
}

/// The names of an Enum's values.
fn names(array: &ArrayRef, ty: &Type) -> Result<ArrayRef> {
    coerce(array, ty, &Type::String.nullable_like(ty))
}

/// Compares the digits of numbers of this scale with floats.
fn exact_scaled(scale: u8) -> impl Fn(i128, f64) -> Option<Ordering> {
    let unit = ten_to(scale);
    move |i, f| if scale == 0 { exact(i, f) } else { (i as f64 / unit).partial_cmp(&f) }
}

/// Whether the literal NULL is an element of a tuple: nothing is known of its order then.
pub(super) fn holds_null(ty: &Type) -> bool {
    matches!(ty, Type::Tuple(e) if e.iter().any(|(_, t)| *t.base() == Type::Nothing))
}

/// As [`order`] over tuples with Nullable elements: outer None is NULL.
/// With `equality` any element that differs decides, else the first one.
pub(super) fn order_or_null<'a>(a: Side<'a>, b: Side<'a>, equality: bool) -> Pairs<'a, Option<Option<Ordering>>> {
    if holds_null(a.1) || holds_null(b.1) {
        return Box::new(|_, _| Ok(None));
    }
    let is_null = move |i: usize, j: usize| a.0.is_null(i) || b.0.is_null(j);
    let (Some(p), Some(q)) = (elements(a), elements(b)) else {
        // As outside of tuples, and unlike in arrays, zero bytes end no text that stands beside a FixedString.
        let is_padded = a.1.base() != b.1.base() && a.1.base().is_string() && b.1.base().is_string();
        let known = of_values(a, b, None);
        return Box::new(move |i, j| {
            if is_null(i, j) {
                return Ok(None);
            }
            if is_padded && let (Value::Bytes(x), Value::Bytes(y)) = (value_at(a.0, i, a.1)?, value_at(b.0, j, b.1)?) {
                return Ok(Some(Some(unpadded(&x).cmp(unpadded(&y)))));
            }
            known(i, j).map(Some)
        });
    };
    let parts: Vec<_> = p.into_iter().zip(q).map(|(p, q)| order_or_null(p, q, equality)).collect();
    Box::new(move |i, j| {
        if is_null(i, j) {
            return Ok(None);
        }
        let mut unknown = false;
        for part in &parts {
            match part(i, j)? {
                Some(Some(Ordering::Equal)) => {}
                Some(other) => return Ok(if unknown && !equality { None } else { Some(other) }),
                None => unknown = true,
            }
        }
        Ok(if unknown { None } else { Some(Some(Ordering::Equal)) })
    })
}

/// Equality for functions over arrays (`has`, `indexOf`): NULL equals NULL there, and inside of another value NaN equals NaN.
pub(super) fn same<'a>(a: Side<'a>, b: Side<'a>) -> Pairs<'a, bool> {
    let of = order(a, b, a.1.base().is_compound().then_some(Ordering::Greater));
    Box::new(move |i, j| Ok(of(i, j)? == Some(Ordering::Equal)))
}

/// Equality as ClickHouse has it inside of a constant: numbers of different kinds are never equal, so an unsigned one is no signed one.
/// NULL equals NULL, and NaN equals NaN.
pub(super) fn same_of_kind((x, a): (&Value, &Type), (y, b): (&Value, &Type)) -> Result<bool> {
    fn all(each: impl Iterator<Item = Result<bool>>) -> Result<bool> {
        for same in each {
            if !same? {
                return Ok(false);
            }
        }
        Ok(true)
    }
    let (a, b) = (a.base(), b.base());
    match (x, y, a, b) {
        (Value::Array(x), Value::Array(y), Type::Array(a), Type::Array(b)) if x.len() == y.len() => {
            all(x.iter().zip(y.iter()).map(|(x, y)| same_of_kind((x, &**a), (y, &**b))))
        }
        (Value::Tuple(x), Value::Tuple(y), Type::Tuple(a), Type::Tuple(b)) if x.len() == y.len() => {
            let elements = x.iter().zip(a.iter()).zip(y.iter().zip(b.iter()));
            all(elements.map(|((x, (_, a)), (y, (_, b)))| same_of_kind((x, a), (y, b))))
        }
        (Value::Map(x), Value::Map(y), Type::Map(ka, va), Type::Map(kb, vb)) if x.len() == y.len() => {
            all(x.iter().zip(y.iter()).map(|(x, y)| {
                Ok(same_of_kind((&x.0, &**ka), (&y.0, &**kb))? && same_of_kind((&x.1, &**va), (&y.1, &**vb))?)
            }))
        }
        (Value::Float(x), Value::Float(y), ..) => Ok(x == y || x.is_nan() && y.is_nan()),
        _ if x.is_null() || y.is_null() => Ok(x == y),
        _ => match (kind(a), kind(b)) {
            (p, q) if p != q => Ok(false),
            (Some(_), _) if a != b && (a.is_wide() || a.scale() != b.scale()) => {
                let (x, y) = (array_of(std::slice::from_ref(x), a)?, array_of(std::slice::from_ref(y), b)?);
                Ok(scalar(&x, a, &y, b, None)? == Some(Ordering::Equal))
            }
            _ => Ok(x == y),
        },
    }
}

/// One type for all of a kind, where a [`Value`] does not tell the kind. Decimals of one width are of one, whatever their scales.
fn kind(ty: &Type) -> Option<Type> {
    match ty {
        Type::Decimal(digits, _) => Some(Type::Decimal(*digits, 0).with_all_digits()),
        Type::DateTime64(..) | Type::Time(Some(_)) => Some(Type::Decimal(18, 0)),
        Type::Wide(Wide::Decimal(..)) => Some(Type::Wide(Wide::Decimal(76, 0))),
        Type::Wide(_) | Type::Uuid | Type::Ipv4 | Type::Ipv6 => Some(ty.clone()),
        _ => None,
    }
}

/// Of each row, whether the first value is `wanted` beside the second one of that type. NULL and NaN never are, at any depth.
pub(super) fn beats(a: &ArrayRef, b: &ArrayRef, ty: &Type, wanted: Ordering) -> Result<BooleanArray> {
    let of = order((a, ty), (b, ty), Some(wanted.reverse()));
    (0..a.len()).map(|i| Ok(Some(of(i, i)? == Some(wanted)))).collect()
}
