//! Arrays made and read by position, and what all functions over arrays share: most choose items of the flattened column by
//! index, so that any element type works. Look-ups: `array_search`; changed arrays: `array_change`; arrays from other values:
//! `array_make`; lambdas: `array_lambda` and `array_fold`; sets of elements: `array_sets`.

use super::coerce::{coerce, coerce_in};
use super::num::*;
use super::{Arg, Call, FUNCTION, Family, Function, LowCardinality, Nulls, PlainResult};
use crate::expr::{internal, metered};
use crate::typing::common_type;
use arrow::array::{Array, ArrayRef, AsArray, ListArray, UInt32Array};
use arrow::buffer::{NullBuffer, OffsetBuffer};
use arrow::datatypes::UInt32Type;
use olly_types::ty::{FIRST_DAY_OF_TABLE, carrier_field};
use olly_types::{Code, Error, Result, Type, Value};
use std::cmp::Ordering;
use std::sync::Arc;

/// What the functions over arrays have in common.
pub(super) const BASE: Function = Function {
    family: Family::Array,
    arity: (1, 1),
    nulls: Nulls::Own,
    low_cardinality: LowCardinality::Plain,
    ..FUNCTION
};

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "array",
        sees_nothing: true,
        arity: (0, usize::MAX),
        low_cardinality: LowCardinality::Own,
        syntax: "array(a, b, …), [a, b, …]",
        description: "An array of the values.",
        examples: &["SELECT [1, 2]"],
        plain_result: PlainResult::No,
        infer: array_type,
        eval: make,
        ..BASE
    },
    Function {
        name: "arrayElement",
        arity: (2, 2),
        low_cardinality: LowCardinality::Dictionary,
        syntax: "arrayElement(a, i), a[i]",
        description: "Element i counted from 1, from the end where negative; of a map, the value of a key.",
        examples: &["SELECT [1, 2][2]"],
        infer: element_type,
        eval: element,
        ..BASE
    },
];

pub(super) fn item(ty: &Type, name: &str) -> Result<Type> {
    match ty.unnamed() {
        Type::Array(t) => Ok((**t).clone()),
        other => Err(illegal(other, name)),
    }
}

pub(super) fn list_of(call: &Call<'_>, i: usize) -> Result<ListArray> {
    let array = call.array(i)?;
    array.as_list_opt::<i32>().cloned().ok_or_else(|| illegal(&call.types[i], "an array function"))
}

/// The one row of an argument that is a constant array, which [`list_of`] would copy for each row.
pub(super) fn constant_list<'a>(call: &Call<'a>, i: usize) -> Option<&'a ListArray> {
    if let super::Column::Const(one) = call.args.get(i)? { one.as_list_opt() } else { None }
}

/// Of lists of these lengths, which have so many `items` together; 128 where that is more than one column holds.
pub(crate) fn offsets_of(lengths: impl IntoIterator<Item = usize>, items: usize) -> Result<OffsetBuffer<i32>> {
    if i32::try_from(items).is_err() {
        return Err(Error::new(Code::TooLargeArraySize, format!("Too large arrays: {items} elements in one block")));
    }
    Ok(OffsetBuffer::from_lengths(lengths))
}

/// Arrays of this type and these lengths.
pub(crate) fn lists(ty: &Type, lengths: impl IntoIterator<Item = usize>, items: ArrayRef) -> Result<ArrayRef> {
    let Type::Array(item) = ty else { return Err(illegal(ty, "an array function")) };
    lists_of(item, lengths, items)
}

/// The same by the type of their items.
pub(crate) fn lists_of(item: &Type, lengths: impl IntoIterator<Item = usize>, items: ArrayRef) -> Result<ArrayRef> {
    let list = ListArray::try_new(carrier_field("item", item), offsets_of(lengths, items.len())?, items, None);
    Ok(Arc::new(list.map_err(internal)?))
}

pub(super) fn bounds(list: &ListArray, row: usize) -> (u32, u32) {
    let o = list.value_offsets();
    (o[row] as u32, o[row + 1] as u32)
}

/// Each row's sum of numbers, one for each of its items, which wraps: the difference of the running sums at the row's ends, so that
/// no loop depends on a row's length.
pub(super) fn row_sums(list: &ListArray, mut numbers: Vec<u64>) -> impl Iterator<Item = u64> {
    let mut sum = 0u64;
    for number in &mut numbers {
        (*number, sum) = (sum, sum.wrapping_add(*number));
    }
    let first = list.value_offsets().first().copied().unwrap_or(0);
    let before = move |item: i32| numbers.get((item - first) as usize).copied().unwrap_or(sum);
    list.value_offsets().windows(2).map(move |ends| before(ends[1]).wrapping_sub(before(ends[0])))
}

/// For each row the indices of the items to keep.
pub(super) fn choose<I: IntoIterator<Item = u32>>(
    list: &ListArray,
    ty: &Type,
    mut f: impl FnMut(u32, u32, usize) -> Result<I>,
) -> Result<ArrayRef> {
    choose_into(list, ty, |start, end, row, chosen| f(start, end, row).map(|own| chosen.extend(own)))
}

/// The same for an `f` that appends the places of a row's items to those of the rows before.
pub(super) fn choose_into(
    list: &ListArray,
    ty: &Type,
    mut f: impl FnMut(u32, u32, usize, &mut Vec<u32>) -> Result<()>,
) -> Result<ArrayRef> {
    let mut indices: Vec<u32> = Vec::new();
    let mut lengths = Vec::with_capacity(list.len());
    for row in 0..list.len() {
        let (start, end) = bounds(list, row);
        let before = indices.len();
        f(start, end, row, &mut indices)?;
        lengths.push(indices.len() - before);
    }
    let items = metered::take(list.values(), &UInt32Array::from(indices)).map_err(internal)?;
    lists(ty, lengths, items)
}

fn array_type(args: &[Arg]) -> Result<Type> {
    Ok(Type::array(common_type(&args.iter().map(|a| a.ty.clone()).collect::<Vec<_>>())?))
}

fn make(call: &Call<'_>) -> Result<ArrayRef> {
    let Type::Array(t) = call.result else { return Err(illegal(call.result, "array")) };
    let n = call.args.len();
    if n == 0 {
        return lists(call.result, vec![0; call.rows], olly_types::batch::empty_carrier(t));
    }
    let columns: Vec<ArrayRef> =
        (0..n).map(|i| coerce_in(&call.array(i)?, &call.types[i], t, call.context)).collect::<Result<_>>()?;
    let parts: Vec<&dyn Array> = columns.iter().map(|c| c.as_ref()).collect();
    let pairs: Vec<(usize, usize)> = (0..call.rows).flat_map(|r| (0..n).map(move |i| (i, r))).collect();
    let items = if call.rows == 0 {
        olly_types::batch::empty_carrier(t)
    } else {
        metered::interleave(&parts, &pairs).map_err(internal)?
    };
    lists(call.result, vec![n; call.rows], items)
}

/// The type of an item that is found by a position or a key.
fn found_by(item: &Type, key: &Type) -> Type {
    let item = item.without_low_cardinality().clone();
    if key.is_nullable() && item.can_be_nullable() { Type::nullable(item) } else { item }
}

fn element_type(args: &[Arg]) -> Result<Type> {
    match (&args[0].ty, &args[1].ty) {
        (Type::Array(t), i) if i.base().is_integer() => {
            // A constant array gives its default at a constant 0, a column fails at an unsigned one, as in ClickHouse.
            let is_zero = args[1].constant.as_ref().and_then(Value::as_i128) == Some(0);
            if args[0].constant.is_none() && is_zero && !i.base().is_signed_integer() {
                return Err(Error::new(Code::ZeroArrayOrTupleIndex, "Array indices are 1-based"));
            }
            Ok(found_by(t, i))
        }
        (Type::Map(k, v), key) => {
            common_type(&[k.base().clone(), key.base().clone()]).map_err(|_| illegal(key, "arrayElement"))?;
            Ok(found_by(v, key))
        }
        (a, b) => Err(illegal_pair(a, b, "arrayElement")),
    }
}

/// The default of a type as one item more behind a column, for positions that do not exist.
pub(super) fn with_default(items: &ArrayRef, ty: &Type) -> Result<ArrayRef> {
    followed_by(items, Value::blank_of(ty), ty)
}

/// What ClickHouse fills gaps with where it asks the type and not the column: a Date32 begins in 1900 then.
pub(crate) fn filler(ty: &Type) -> Value {
    match ty {
        Type::Date32 => Value::Int(FIRST_DAY_OF_TABLE),
        Type::LowCardinality(t) => filler(t),
        Type::Tuple(elements) => Value::Tuple(elements.iter().map(|(_, t)| filler(t)).collect()),
        _ => Value::default_of(ty),
    }
}

pub(super) fn followed_by(items: &ArrayRef, last: Value, ty: &Type) -> Result<ArrayRef> {
    let default = metered::array_of(&[last], ty)?;
    if matches!(ty, Type::LowCardinality(_)) {
        let inner = ty.without_low_cardinality();
        let plain = metered::cast(items, &inner.carrier()).map_err(internal)?;
        let default = metered::cast(&default, &inner.carrier()).map_err(internal)?;
        let all = arrow::compute::concat(&[plain.as_ref(), default.as_ref()]).map_err(internal)?;
        return olly_types::batch::dictionary_of(&all, inner);
    }
    arrow::compute::concat(&[items.as_ref(), default.as_ref()]).map_err(internal)
}

/// The arrays or maps that a call looks into, each once: a constant is one for all rows, and a lambda's body gets those of the rows
/// around it as a dictionary.
pub(super) struct Containers {
    pub each: ArrayRef,
    of_rows: Option<UInt32Array>,
    is_constant: bool,
}

impl Containers {
    /// Those of the first argument.
    pub fn of(call: &Call<'_>) -> Result<Containers> {
        let (given, is_constant) = (call.unrepeated(0)?, call.is_const(0));
        Ok(match given.as_dictionary_opt::<UInt32Type>() {
            Some(own) => Containers { each: Arc::clone(own.values()), of_rows: Some(own.keys().clone()), is_constant },
            None => Containers { each: given, of_rows: None, is_constant },
        })
    }

    /// Which of them a row has.
    #[inline]
    pub fn of_row(&self, row: usize) -> usize {
        let row = if self.is_constant { 0 } else { row };
        self.of_rows.as_ref().map_or(row, |own| own.value(row) as usize)
    }
}

/// What `a[i]` gives: for each row the item at its place, or the default where it has none. The index NULL gives NULL; what cannot be
/// NULL, an array in arrays, is the default.
pub(super) fn found(
    call: &Call<'_>,
    (items, ty): (&ArrayRef, &Type),
    places: impl Iterator<Item = Option<u32>>,
) -> Result<ArrayRef> {
    let plain = ty.without_low_cardinality();
    let unknown = if call.types[1].is_nullable() { call.array(1)?.logical_nulls() } else { None };
    let is_known = |row: usize| unknown.as_ref().is_none_or(|nulls| nulls.is_valid(row));
    let pick = |(row, place): (usize, Option<u32>)| place.filter(|_| is_known(row)).map_or((1, 0), |i| (0, i as usize));
    let picks: Vec<(usize, usize)> = places.enumerate().map(pick).collect();
    let (items, default) = (coerce(items, ty, plain)?, metered::array_of(&[Value::blank_of(plain)], plain)?);
    let values = metered::interleave(&[items.as_ref(), default.as_ref()], &picks).map_err(internal)?;
    match unknown.filter(|_| call.result.is_nullable()) {
        Some(nulls) => olly_types::views::with_nulls(&values, NullBuffer::union(Some(&nulls), values.nulls())),
        None => Ok(values),
    }
}

fn element(call: &Call<'_>) -> Result<ArrayRef> {
    if let Type::Map(k, v) = &call.types[0] {
        return super::map::value_of(call, k, v);
    }
    let arrays = Containers::of(call)?;
    let (Type::Array(t), Some(list)) = (&call.types[0], arrays.each.as_list_opt::<i32>()) else {
        return Err(illegal(&call.types[0], "arrayElement"));
    };
    let index = coerce(&call.array(1)?, &call.types[1], &Type::nullable(call.types[1].base().clone()))?;
    // A UInt64 beyond Int64 is no position from the end.
    let is_signed = !call.types[1].base().is_unsigned_integer();
    let place = |(row, i): (usize, &i64)| {
        let (s, e) = bounds(list, arrays.of_row(row));
        let n = i64::from(e - s);
        match *i {
            i if i > 0 && i <= n => Some(s + i as u32 - 1),
            i if i < 0 && i >= -n && is_signed => Some((i64::from(e) + i) as u32),
            _ => None,
        }
    };
    found(call, (list.values(), t), natives::<i64>(&index)?.iter().enumerate().map(place))
}

pub(super) fn same_array(args: &[Arg], name: &str) -> Result<Type> {
    item(&args[0].ty, name)?;
    Ok(args[0].ty.clone())
}

/// Items that are made keys of at once.
const KEYS_AT_ONCE: usize = 64 << 10;

/// Bytes by which items are equal.
pub(super) fn keys(items: &ArrayRef) -> Result<arrow::row::Rows> {
    use crate::expr::meter;
    let field = arrow::row::SortField::new(items.data_type().clone());
    let converter = arrow::row::RowConverter::new(vec![field]).map_err(internal)?;
    let first = items.slice(0, items.len().min(KEYS_AT_ONCE));
    let first = metered::rows(&converter, &[first]).map_err(internal)?;
    if first.num_rows() == items.len() {
        return Ok(first);
    }
    // As many bytes a row as the first have: mostly enough, so that they need not be moved.
    let bytes = first.size().div_ceil(KEYS_AT_ONCE).saturating_mul(items.len());
    meter::more(bytes)?;
    drop(first);
    let mut rows = converter.empty_rows(items.len(), bytes);
    for from in (0..items.len()).step_by(KEYS_AT_ONCE) {
        meter::tick()?;
        let part = items.slice(from, KEYS_AT_ONCE.min(items.len() - from));
        metered::append(&converter, &mut rows, &[part]).map_err(internal)?;
    }
    Ok(rows)
}

/// The items that a list's offsets cover.
pub(super) fn flat(list: &ListArray) -> ArrayRef {
    let o = list.value_offsets();
    let (s, e) = (o.first().copied().unwrap_or(0) as usize, o.last().copied().unwrap_or(0) as usize);
    list.values().slice(s, e - s)
}

/// The array arguments from `from` on, which must have equal lengths in every row.
pub(super) fn same_lengths(call: &Call<'_>, from: usize) -> Result<Vec<ListArray>> {
    let sources: Vec<ListArray> = (from..call.args.len()).map(|i| list_of(call, i)).collect::<Result<_>>()?;
    let Some(first) = sources.first() else {
        return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, "A higher-order function needs an array"));
    };
    for other in &sources[1..] {
        if !first.offsets().lengths().eq(other.offsets().lengths()) {
            return Err(Error::new(Code::SizesOfArraysDoNotMatch, "Arrays passed to a function must have equal size"));
        }
    }
    Ok(sources)
}

/// Order in which two values of one type are sorted, NULL and NaN last at any depth, in descending order too.
pub(super) fn in_order(a: &Value, b: &Value, descending: bool) -> Ordering {
    let turned = |order: Ordering| if descending { order.reverse() } else { order };
    match (a, b) {
        (Value::Float(x), Value::Float(y)) => x.partial_cmp(y).map_or_else(|| x.is_nan().cmp(&y.is_nan()), turned),
        (Value::Bytes(x), Value::Bytes(y)) => turned(x.cmp(y)),
        (Value::Array(x) | Value::Tuple(x), Value::Array(y) | Value::Tuple(y)) => {
            let differing = x.iter().zip(y.iter()).map(|(x, y)| in_order(x, y, descending)).find(|o| o.is_ne());
            differing.unwrap_or_else(|| turned(x.len().cmp(&y.len())))
        }
        (Value::Map(x), Value::Map(y)) => {
            let entry = |((a, b), (c, d)): (&(Value, Value), &(Value, Value))| {
                in_order(a, c, descending).then_with(|| in_order(b, d, descending))
            };
            let differing = x.iter().zip(y.iter()).map(entry).find(|o| o.is_ne());
            differing.unwrap_or_else(|| turned(x.len().cmp(&y.len())))
        }
        (Value::Null, Value::Null) => Ordering::Equal,
        (Value::Null, _) => Ordering::Greater,
        (_, Value::Null) => Ordering::Less,
        (x, y) => turned(x.as_i128().cmp(&y.as_i128())),
    }
}
