//! Whether and where an array holds values.

use super::array::{BASE, bounds, flat, in_order, item, list_of, row_sums};
use super::num::*;
use super::pairs::{have_other_units, same, same_of_kind};
use super::{Arg, Call, Column, Function, coerce};
use crate::expr::metered::value_at;
use crate::expr::{Expr, meter};
use crate::typing::common_type;
use arrow::array::{Array, ArrayRef, AsArray, BinaryViewArray, ListArray, MAX_INLINE_VIEW_LEN};
use arrow::datatypes::UInt32Type;
use olly_types::{Error, Result, Type, Value};
use std::borrow::Cow;
use std::cmp::Ordering;

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "has",
        arity: (2, 2),
        syntax: "has(a, x)",
        description: "Whether the array has the value, or the map the key.",
        examples: &["SELECT has([1, 2], 2)"],
        never_fails: true,
        never_constant: is_of_map,
        infer: |a| match &a[0].ty {
            Type::Map(key, _) => super::map::comparable(key, &a[1].ty).map(|()| Type::UInt8),
            _ => holds_type(a, "has"),
        },
        eval: |c| match &c.types[0] {
            Type::Map(..) => super::map::contains(c),
            _ => has_number(c)?.map_or_else(|| find(c, |n| array_u8(n.map(|(_, k)| k > 0))), Ok),
        },
        ..BASE
    },
    Function {
        name: "indexOf",
        arity: (2, 2),
        syntax: "indexOf(a, x)",
        description: "Position of the first equal element, or 0.",
        examples: &["SELECT indexOf([1, 2], 2)"],
        infer: |a| holds_type(a, "indexOf").map(|_| Type::UInt64),
        eval: |c| find(c, |n| array(n.map(|(i, _)| i).collect::<Vec<u64>>())),
        ..BASE
    },
    Function {
        name: "indexOfAssumeSorted",
        arity: (2, 2),
        syntax: "indexOfAssumeSorted(a, x)",
        description: "Position of the first equal element of an array in ascending order, or 0.",
        examples: &["SELECT indexOfAssumeSorted([1, 3, 3, 4], 3)"],
        infer: |a| sorted_type(&a[0].ty, &a[1].ty).map(|_| Type::UInt64),
        eval: find_sorted,
        ..BASE
    },
    Function {
        name: "countEqual",
        arity: (2, 2),
        syntax: "countEqual(a, x)",
        description: "Number of elements equal to the value.",
        examples: &["SELECT countEqual([1, 2, 2], 2)"],
        infer: |a| holds_type(a, "countEqual").map(|_| Type::UInt64),
        eval: |c| find(c, |n| array(n.map(|(_, k)| k).collect::<Vec<u64>>())),
        ..BASE
    },
    Function {
        name: "hasAny",
        arity: (2, 2),
        syntax: "hasAny(a, b)",
        description: "Whether the arrays share an element.",
        examples: &["SELECT hasAny([1, 2], [2, 3])"],
        infer: two_arrays,
        eval: |c| subset(c, false),
        ..BASE
    },
    Function {
        name: "hasAll",
        arity: (2, 2),
        syntax: "hasAll(a, b)",
        description: "Whether the first array has every element of the second.",
        examples: &["SELECT hasAll([1, 2], [2])"],
        infer: two_arrays,
        eval: |c| subset(c, true),
        ..BASE
    },
];

pub(super) fn is_of_map(args: &[Expr]) -> bool {
    matches!(args.first().map(|a| &a.ty), Some(Type::Map(..)))
}

fn holds_type(args: &[Arg], name: &str) -> Result<Type> {
    let inner = item(&args[0].ty, name)?;
    let (a, b) = (inner.base().clone(), args[1].ty.base().clone());
    if a != Type::Nothing && b != Type::Nothing && !(a.is_number() && b.is_number()) {
        common_type(&[a, b])?;
    }
    Ok(Type::UInt8)
}

fn array_u8(values: impl Iterator<Item = bool>) -> ArrayRef {
    flags(values.collect())
}

/// Whether arrays of integers have a constant one; None for other arguments.
fn has_number(call: &Call<'_>) -> Result<Option<ArrayRef>> {
    let Column::Const(needle) = &call.args[1] else { return Ok(None) };
    if call.is_const(0) || !equal_as_numbers(&item(&call.types[0], "has")?, &call.types[1]) {
        return Ok(None);
    }
    let (list, needle) = (list_of(call, 0)?, natives::<u64>(needle)?[0]);
    let mut hits = natives::<u64>(&flat(&list))?;
    hits.iter_mut().for_each(|item| *item = u64::from(*item == needle));
    Ok(Some(array_u8(row_sums(&list, hits).map(|n| n > 0))))
}

/// What [`find`] says of a column of texts, ids or whole numbers in a constant array of such; None for other arguments.
fn in_constant(call: &Call<'_>) -> Result<Option<Vec<(u64, u64)>>> {
    fn looked_up<T: std::hash::Hash + Eq>(
        items: impl IntoIterator<Item = T>,
        needles: impl IntoIterator<Item = T>,
    ) -> Vec<(u64, u64)> {
        let mut known = std::collections::HashMap::new();
        items.into_iter().zip(1..).for_each(|(item, place)| known.entry(item).or_insert((place, 0)).1 += 1);
        needles.into_iter().map(|needle| known.get(&needle).copied().unwrap_or_default()).collect()
    }
    let (Some(list), Column::Array(needles)) = (super::array::constant_list(call, 0), &call.args[1]) else {
        return Ok(None);
    };
    let (items, inner, wanted) = (list.value(0), item(&call.types[0], "has")?, &call.types[1]);
    // A few are compared faster than one is hashed.
    if items.len() < 16 || items.null_count() > 0 {
        return Ok(None);
    }
    meter::room(items.len() * 64)?;
    let [inner, wanted] = [&inner, wanted].map(|ty| if let Type::Nullable(own) = ty { &**own } else { ty });
    if equal_as_numbers(inner, wanted) {
        let sought = natives::<u64>(needles)?.into_iter().enumerate().map(|(i, n)| needles.is_valid(i).then_some(n));
        return Ok(Some(looked_up(natives::<u64>(&items)?.into_iter().map(Some), sought)));
    }
    Ok(match inner {
        _ if inner != wanted => None,
        Type::String => items.as_binary_view_opt().zip(needles.as_binary_view_opt()).map(|(a, b)| looked_up(a, b)),
        Type::FixedString(_) | Type::Uuid | Type::Ipv6 => {
            items.as_fixed_size_binary_opt().zip(needles.as_fixed_size_binary_opt()).map(|(a, b)| looked_up(a, b))
        }
        _ => None,
    })
}

/// Position of the first equal element and the number of equal ones, per row.
fn find(call: &Call<'_>, f: impl FnOnce(std::vec::IntoIter<(u64, u64)>) -> ArrayRef) -> Result<ArrayRef> {
    if let Some(found) = in_constant(call)? {
        return Ok(f(found.into_iter()));
    }
    let arrays = call.for_unrepeated(0);
    let mut list = list_of(&arrays, 0)?;
    let mut inner = item(&call.types[0], "has")?;
    let mut needle = call.unrepeated(1)?;
    let mut wanted = call.types[1].clone();
    if inner.base().is_string() && wanted.base().is_enum() {
        // ClickHouse compares the numbers of the Enum with something else than their names.
        return Err(Error::unsupported("an Enum looked for among texts"));
    }
    // A day equals the time at which it begins. ClickHouse takes the mere numbers of intervals, and of what is deeper in a constant.
    let by_numbers = matches!(inner.base(), Type::Interval(_)) || call.is_const(0) && !inner.base().is_temporal();
    if !by_numbers && have_other_units(&inner, &wanted) {
        let common = common_type(&[inner, wanted.clone()])?.without_inner_dictionaries();
        list = super::array_union::list_as(&arrays, 0, &Type::array(common.clone()))?;
        needle = coerce::coerce_in(&needle, &wanted, &common, call.context)?;
        (inner, wanted) = (common.clone(), common);
    }
    if whole_texts(call)? {
        let (from, to) = (inner.without_inner_dictionaries(), coerce::with_strings(&inner));
        let typed = super::array_union::list_as(&arrays, 0, &Type::array(from.clone()))?;
        let items = coerce::coerce_bytes(typed.values(), &from, &to)?;
        let field = olly_types::ty::carrier_field("item", &to);
        list = ListArray::try_new(field, typed.offsets().clone(), items, None).map_err(crate::expr::internal)?;
        let (from, text) = (wanted.without_inner_dictionaries(), coerce::with_strings(&wanted));
        needle = coerce::coerce_bytes(&coerce::coerce(&needle, &wanted, &from)?, &from, &text)?;
        (inner, wanted) = (to, text);
    }
    let needle_at = call.row_of(1);
    let plain = list.values().null_count() == 0 && needle.null_count() == 0;
    let (items, before) = (flat(&list), list.value_offsets().first().map_or(0, |o| *o as usize));
    let found = if plain && equal_as_numbers(&inner, &wanted) {
        let (items, needles) = (natives::<u64>(&items)?, natives::<u64>(&needle)?);
        places(call, &list, |i, row| Ok(items[i - before] == needles[needle_at(row)]))
    } else if plain && inner == Type::String && wanted == Type::String {
        let (items, needles) = (list.values().as_binary_view(), needle.as_binary_view());
        places(call, &list, |i, row| Ok(are_same_texts(items, i, needles, needle_at(row))))
    } else if let Some(found) = texts_under_nulls(call, &needle) {
        found
    } else if seeks_nan(call, &inner)? {
        let floats = borrowed::<f64>(&items)?;
        places(call, &list, |i, _| Ok(items.is_valid(i - before) && floats.get(i - before).is_some_and(|f| f.is_nan())))
    } else if by_kinds(call)? {
        places(call, &list, |i, row| {
            let (own, sought) = (value_at(list.values(), i, &inner)?, value_at(&needle, needle_at(row), &wanted)?);
            same_of_kind((&own, &inner), (&sought, &wanted))
        })
    } else {
        let equal = Sameness::of((&items, &inner), (&needle, &wanted))?;
        places(call, &list, |i, row| equal.is(i - before, needle_at(row)))
    };
    Ok(f(found?.into_iter()))
}

/// Whether texts are compared with their zero bytes: a FixedString equals a String without them only where both are columns, where
/// it is in a column and a constant is looked for, and where that constant may be NULL or is looked for in a dictionary.
fn whole_texts(call: &Call<'_>) -> Result<bool> {
    let inner = item(&call.types[0], "has")?;
    let (items, wanted) = (inner.base(), call.types[1].base());
    let whole = match (call.is_const(0), call.is_const(1)) {
        (constant, false) => constant,
        _ if matches!(inner, Type::LowCardinality(_)) => false,
        (constant, true) => constant || *items == Type::String && !call.types[1].is_nullable(),
    };
    Ok(whole && items != wanted && items.is_string() && wanted.is_string())
}

/// Whether a constant Nullable NaN is looked for in a column of floats. There ClickHouse compares as it sorts, so that NaN is found.
fn seeks_nan(call: &Call<'_>, item: &Type) -> Result<bool> {
    let ([Column::Array(_), Column::Const(needle)], [_, wanted @ Type::Nullable(_)]) = (call.args, call.types) else {
        return Ok(false);
    };
    let is_of_floats = item.base().is_float() && !matches!(item, Type::LowCardinality(_));
    Ok(is_of_floats && matches!(value_at(needle, 0, wanted)?, Value::Float(f) if f.is_nan()))
}

/// Whether the items are constant tuples, arrays or maps, which are compared as [`same_of_kind`] does.
fn by_kinds(call: &Call<'_>) -> Result<bool> {
    let parts = item(&call.types[0], "has")?.is_compound();
    Ok(parts && call.is_const(0))
}

/// [`places`] of texts of which some looked for are NULL, where both are columns: ClickHouse compares them without a look at that,
/// so that NULL equals ''.
fn texts_under_nulls(call: &Call<'_>, needles: &ArrayRef) -> Option<Result<Vec<(u64, u64)>>> {
    // The NULL of a dictionary is among its values.
    let columns = !call.is_const(0) && !call.is_const(1) && needles.logical_null_count() > 0;
    let text = |ty: &Type| *ty.base() == Type::String;
    if !columns || !matches!(&call.types[0], Type::Array(inner) if text(inner)) || !text(&call.types[1]) {
        return None;
    }
    let [plain, wanted] = [0, 1].map(|i| call.types[i].without_inner_dictionaries());
    let needles = coerce::coerce(needles, &call.types[1], &wanted);
    let (list, needles) = match (super::array_union::list_as(call, 0, &plain), needles) {
        (Ok(list), Ok(needles)) => (list, needles),
        (Err(e), _) | (_, Err(e)) => return Some(Err(e)),
    };
    let (items, needles) = (list.values().as_binary_view_opt()?, needles.as_binary_view_opt()?);
    let equal = |i: usize, row: usize| match items.is_null(i) {
        true => needles.is_null(row),
        false => items.value(i) == text_at(needles, row),
    };
    Some(places(call, &list, |i, row| Ok(equal(i, row))))
}

/// A view has the length and the first four bytes of its text in its lower half, and all of a short one.
#[inline]
fn are_same_texts(a: &BinaryViewArray, i: usize, b: &BinaryViewArray, j: usize) -> bool {
    match (a.views().get(i), b.views().get(j)) {
        (Some(x), Some(y)) if *y as u32 <= MAX_INLINE_VIEW_LEN => x == y,
        (Some(x), Some(y)) => *x as u64 == *y as u64 && a.value(i) == b.value(j),
        _ => false,
    }
}

/// A text, or '' for NULL.
pub(super) fn text_at(texts: &BinaryViewArray, row: usize) -> &[u8] {
    if texts.is_null(row) { b"" } else { texts.value(row) }
}

/// Whether values of two types are equal where they are the same 64 bits.
fn equal_as_numbers(a: &Type, b: &Type) -> bool {
    match (int_shape(a), int_shape(b)) {
        (Some((a, _)), Some((b, _))) if a == b => true,
        // What is signed or has fewer than 64 bits is the same number as a signed one.
        (Some((a, wide)), Some((b, wider))) => (a || wide < 8) && (b || wider < 8),
        _ => a == b && matches!(a, Type::Date | Type::Date32 | Type::DateTime(_) | Type::DateTime64(..)),
    }
}

/// Two columns, to ask whether an item of one equals one of the other, as [`same`] does. Numbers and texts are compared right in the
/// loop that asks, and without finding their order.
pub(super) enum Sameness<'a> {
    Integers(Cow<'a, [u64]>, Cow<'a, [u64]>),
    Floats(Cow<'a, [f64]>, Cow<'a, [f64]>),
    Texts(&'a BinaryViewArray, &'a BinaryViewArray),
    /// The first are a dictionary, with these keys.
    Coded(&'a [u32], &'a BinaryViewArray, &'a BinaryViewArray),
    Others(Box<dyn Fn(usize, usize) -> Result<bool> + 'a>),
}

impl<'a> Sameness<'a> {
    pub(super) fn of((a, ta): (&'a ArrayRef, &'a Type), (b, tb): (&'a ArrayRef, &'a Type)) -> Result<Sameness<'a>> {
        let is_whole = a.null_count() == 0 && b.null_count() == 0;
        let [x, y] = [ta, tb].map(|ty| if let Type::Nullable(own) = ty { &**own } else { ty });
        if is_whole && equal_as_numbers(x, y) {
            return Ok(Sameness::Integers(borrowed(a)?, borrowed(b)?));
        }
        // A float holds each integer of up to 32 bits.
        if is_whole && *x == Type::Float64 && (y.is_float() || int_shape(y).is_some_and(|(_, bytes)| bytes < 8)) {
            return Ok(Sameness::Floats(borrowed(a)?, borrowed(b)?));
        }
        if let Some(coded) = a.as_dictionary_opt::<UInt32Type>()
            && let (Some(a), Some(b)) = (coded.values().as_binary_view_opt(), b.as_binary_view_opt())
            && (is_whole && a.null_count() == 0 && *x.base() == Type::String && *y == Type::String)
        {
            return Ok(Sameness::Coded(coded.keys().values(), a, b));
        }
        Ok(match (a.as_binary_view_opt(), b.as_binary_view_opt()) {
            (Some(a), Some(b)) if is_whole && *x == Type::String && x == y => Sameness::Texts(a, b),
            _ => Sameness::Others(same((a, ta), (b, tb))),
        })
    }

    #[inline(always)]
    pub(super) fn is(&self, i: usize, j: usize) -> Result<bool> {
        Ok(match self {
            Sameness::Integers(a, b) => a[i] == b[j],
            Sameness::Floats(a, b) => a[i] == b[j],
            Sameness::Texts(a, b) => are_same_texts(a, i, b, j),
            Sameness::Coded(keys, a, b) => are_same_texts(a, keys[i] as usize, b, j),
            Sameness::Others(same) => same(i, j)?,
        })
    }
}

/// Position of the first item that `hit` accepts for its row, from 1 on, and the number of those items, per row. `list` is
/// the first argument, unrepeated.
fn places(call: &Call<'_>, list: &ListArray, hit: impl Fn(usize, usize) -> Result<bool>) -> Result<Vec<(u64, u64)>> {
    let (mut out, mut comparisons) = (Vec::with_capacity(call.rows), meter::Comparisons::default());
    let list_at = call.row_of(0);
    for row in 0..call.rows {
        let (s, e) = bounds(list, list_at(row));
        comparisons.add((e - s) as usize)?;
        let (mut first, mut count) = (0, 0);
        for i in s..e {
            if hit(i as usize, row)? {
                count += 1;
                if first == 0 {
                    first = u64::from(i - s) + 1;
                }
            }
        }
        out.push((first, count));
    }
    Ok(out)
}

/// The type in which elements and value are compared.
fn sorted_type(array: &Type, value: &Type) -> Result<Type> {
    let inner = item(array, "indexOfAssumeSorted")?.without_inner_dictionaries();
    let mut types = vec![inner, value.without_inner_dictionaries()];
    // A UInt64 and a signed integer have no other type in common.
    if types.iter().any(|t| *t.base() == Type::UInt64) && types.iter().any(|t| t.base().is_signed_integer()) {
        types.push(super::wide::integer(true, 16));
    }
    common_type(&types)
}

/// Constants by halves, in a column too if they are numbers, so that what is not in order is mostly not found; others, and where
/// elements may be NULL, one after the other: as in ClickHouse.
fn find_sorted(call: &Call<'_>) -> Result<ArrayRef> {
    if whole_texts(call)? || by_kinds(call)? {
        return find(call, |n| array(n.map(|(i, _)| i).collect::<Vec<u64>>()));
    }
    if let Some(found) = texts_under_nulls(call, &call.array(1)?) {
        return Ok(array(found?.into_iter().map(|(first, _)| first).collect::<Vec<u64>>()));
    }
    let ty = sorted_type(&call.types[0], &call.types[1])?;
    let list = super::array_union::list_as(call, 0, &Type::array(ty.clone()))?;
    let values = coerce::coerce_in(&call.array(1)?, &call.types[1], &ty, call.context)?;
    // In a column a constant of types with numbers of up to 64 bits.
    let number = |ty: &Type| int_shape(ty).is_some() || ty.is_float() || matches!(ty, Type::Date | Type::DateTime(_));
    let numbers = number(&item(&call.types[0], "indexOfAssumeSorted")?) && number(&call.types[1]);
    let halves = call.is_const(1) && (call.is_const(0) || numbers);
    let each = !halves || item(&call.types[0], "indexOfAssumeSorted")?.is_nullable();
    let mut out = Vec::with_capacity(call.rows);
    for row in 0..call.rows {
        let (start, end) = bounds(&list, row);
        let value = value_at(&values, row, &ty)?;
        // NaN is neither less than another nor equal to one.
        let nan = |v: &Value| matches!(v, Value::Float(n) if n.is_nan());
        let order = |i: u32| {
            let item = value_at(list.values(), i as usize, &ty)?;
            let none = nan(&item) || nan(&value);
            Ok::<_, Error>(if none { Ordering::Greater } else { in_order(&item, &value, false) })
        };
        let (mut from, mut to) = (start, end);
        while from < to {
            let middle = if each { from } else { from + (to - from) / 2 };
            let order = order(middle)?;
            if order.is_lt() || (each && order.is_gt()) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        out.push(if from < end && order(from)?.is_eq() { u64::from(from - start) + 1 } else { 0 });
    }
    Ok(array(out))
}

fn two_arrays(args: &[Arg]) -> Result<Type> {
    let types = [item(&args[0].ty, "hasAny")?, item(&args[1].ty, "hasAny")?];
    common_type(&types)?;
    Ok(Type::UInt8)
}

/// Two arrays, unrepeated, and the types of their elements. ClickHouse sees the default in the place of NULL.
pub(super) fn compared(call: &Call<'_>, name: &str) -> Result<[(ListArray, Type); 2]> {
    let types = [item(&call.types[0], name)?, item(&call.types[1], name)?];
    let lists = [list_of(&call.for_unrepeated(0), 0)?, list_of(&call.for_unrepeated(1), 1)?];
    let defaults = lists.iter().any(|l| l.values().null_count() > 0);
    // Intervals and times are counted in the smaller of their units.
    let units = have_other_units(&types[0], &types[1]);
    if !defaults && !units {
        let ([a, b], [ta, tb]) = (lists, types);
        return Ok([(a, ta), (b, tb)]);
    }
    let common = common_type(&types)?.without_inner_dictionaries();
    let plain = common.base().clone();
    let side = |i: usize| -> Result<(ListArray, Type)> {
        let list = super::array_union::list_as(&call.for_unrepeated(i), i, &Type::array(common.clone()))?;
        if !defaults {
            return Ok((list, common.clone()));
        }
        let items = crate::expr::without_nulls(list.values(), &common)?;
        let field = olly_types::ty::carrier_field("item", &plain);
        let list = ListArray::try_new(field, list.offsets().clone(), items, None).map_err(crate::expr::internal)?;
        Ok((list, plain.clone()))
    };
    Ok([side(0)?, side(1)?])
}

fn subset(call: &Call<'_>, all: bool) -> Result<ArrayRef> {
    let [(a, ta), (b, tb)] = compared(call, "hasAll")?;
    let same = Sameness::of((a.values(), &ta), (b.values(), &tb))?;
    let (mut out, mut comparisons) = (Vec::with_capacity(call.rows), meter::Comparisons::default());
    let (left, right) = (call.row_of(0), call.row_of(1));
    for row in 0..call.rows {
        let ((s, e), (s2, e2)) = (bounds(&a, left(row)), bounds(&b, right(row)));
        let mut found = all;
        for j in s2..e2 {
            comparisons.add((e - s) as usize)?;
            found = false;
            for i in s..e {
                if same.is(i as usize, j as usize)? {
                    found = true;
                    break;
                }
            }
            // One that is missing decides for all, one that is there for any.
            if found != all {
                break;
            }
        }
        out.push(found);
    }
    Ok(flags(out))
}
