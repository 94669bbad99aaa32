//! Arrays from numbers, constants and other arrays' elements: range, numbering, zipping, differences; and arrays as one text.

use super::array::{BASE, bounds, flat, item, list_of, lists, same_lengths};
use super::array_change::{ASK_ITEMS, MAX_ITEMS};
use super::array_lambda::{HIGHER, applied_plain};
use super::num::*;
use super::{Arg, Call, Function, PlainResult};
use crate::expr::{internal, metered};
use crate::typing::common_type;
use arrow::array::{Array, ArrayRef, AsArray, ListArray, UInt32Array};
use arrow::datatypes::i256;
use olly_types::{Code, Error, Result, Type};
use std::sync::Arc;

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "arrayEnumerate",
        syntax: "arrayEnumerate(a)",
        description: "1, 2, … up to the length.",
        examples: &["SELECT arrayEnumerate([5, 6])"],
        infer: |a| item(&a[0].ty, "arrayEnumerate").map(|_| Type::array(Type::UInt32)),
        eval: enumerate,
        ..BASE
    },
    Function {
        name: "arrayZip",
        arity: (0, usize::MAX),
        syntax: "arrayZip(a, b, …)",
        description: "Tuples of the elements at each position; lengths must agree.",
        examples: &["SELECT arrayZip([1], ['a'])"],
        infer: zip_type,
        eval: zip_arrays,
        ..BASE
    },
    Function {
        name: "arrayWithConstant",
        arity: (2, 2),
        syntax: "arrayWithConstant(n, x)",
        description: "The value n times.",
        examples: &["SELECT arrayWithConstant(2, 'a')"],
        infer: |a| {
            if a[0].ty.is_number() {
                Ok(Type::array(a[1].ty.clone()))
            } else {
                Err(illegal(&a[0].ty, "arrayWithConstant"))
            }
        },
        eval: with_constant,
        ..BASE
    },
    Function {
        name: "replicate",
        arity: (2, usize::MAX),
        low_cardinality: super::LowCardinality::Own,
        syntax: "replicate(x, a, …)",
        description: "The value as often as the arrays have elements.",
        examples: &["SELECT replicate(1, ['a', 'b', 'c'])"],
        plain_result: PlainResult::No,
        infer: |a| {
            a[1..].iter().try_for_each(|a| item(&a.ty, "replicate").map(|_| ()))?;
            Ok(Type::array(a[0].ty.clone()))
        },
        eval: |c| {
            let list = same_lengths(c, 1)?.swap_remove(0);
            let rows = (0..c.rows).flat_map(|row| std::iter::repeat_n(row as u32, list.value_length(row) as usize));
            let items = metered::take(&c.array(0)?, &UInt32Array::from_iter_values(rows));
            lists(c.result, list.offsets().lengths(), items.map_err(internal)?)
        },
        ..BASE
    },
    Function {
        name: "arrayTranspose",
        nulls: super::Nulls::Propagate,
        syntax: "arrayTranspose(a)",
        description: "Arrays of the first, second, … elements of the arrays in an array, which are equally long.",
        examples: &["SELECT arrayTranspose([[1, 2, 3], [4, 5, 6]])"],
        infer: |a| match item(&a[0].ty, "arrayTranspose")?.unnamed() {
            Type::Array(_) => Ok(a[0].ty.clone()),
            _ => {
                let text = format!("Argument of function arrayTranspose must be Array(Array(T)), got {}", a[0].ty);
                Err(Error::new(Code::IllegalTypeOfArgument, text))
            }
        },
        eval: transpose,
        ..BASE
    },
    Function {
        name: "range",
        arity: (1, 3),
        syntax: "range([start, ]end[, step])",
        description: "Numbers from start up to end, without it.",
        examples: &["SELECT range(3)"],
        infer: range_type,
        eval: range,
        ..BASE
    },
    Function {
        name: "arrayStringConcat",
        nulls: super::Nulls::Propagate,
        low_cardinality: super::LowCardinality::Dictionary,
        aliases: &["array_to_string"],
        arity: (1, 2),
        syntax: "arrayStringConcat(a[, sep])",
        description: "Elements' texts with a separator between them; NULLs are left out.",
        examples: &["SELECT arrayStringConcat(['a', 'b'], ',')"],
        infer: |a| match a.get(1).map(|s| (s.ty.base(), &s.constant)) {
            Some((Type::String, None)) => {
                Err(Error::new(Code::IllegalColumn, "The separator of function arrayStringConcat must be constant"))
            }
            _ => item(&a[0].ty, "arrayStringConcat").map(|_| Type::String),
        },
        eval: string_concat,
        ..BASE
    },
    Function {
        name: "arrayDifference",
        arity: (1, usize::MAX),
        syntax: "arrayDifference([x -> …,] a, …)",
        description: "Differences of neighbouring elements (of the function's values), the first being 0.",
        examples: &["SELECT arrayDifference([1, 3])"],
        infer: difference_type,
        eval: difference,
        ..HIGHER
    },
];

fn enumerate(call: &Call<'_>) -> Result<ArrayRef> {
    let list = list_of(call, 0)?;
    let mut items = Vec::new();
    for row in 0..call.rows {
        let (s, e) = bounds(&list, row);
        items.extend(1..=(e - s));
    }
    lists(call.result, list.offsets().lengths(), array::<u32>(items))
}

fn zip_type(args: &[Arg]) -> Result<Type> {
    let types: Vec<Type> = args.iter().map(|a| item(&a.ty, "arrayZip")).collect::<Result<_>>()?;
    Ok(Type::array(Type::tuple(types)))
}

fn zip_arrays(call: &Call<'_>) -> Result<ArrayRef> {
    if call.args.is_empty() {
        return metered::array_of(&vec![olly_types::Value::default_of(call.result); call.rows], call.result);
    }
    let sources = same_lengths(call, 0)?;
    let Type::Array(t) = call.result else { return Err(illegal(call.result, "arrayZip")) };
    let arrow::datatypes::DataType::Struct(fields) = t.carrier() else { return Err(illegal(call.result, "arrayZip")) };
    let columns: Vec<ArrayRef> = sources.iter().map(flat).collect();
    let items = arrow::array::StructArray::try_new(fields, columns, None).map_err(internal)?;
    lists(call.result, sources[0].offsets().lengths().collect::<Vec<_>>(), Arc::new(items))
}

fn transpose(call: &Call<'_>) -> Result<ArrayRef> {
    let (outer, inner_type) = (list_of(call, 0)?, item(call.result, "arrayTranspose")?);
    let inner = outer.values().as_list_opt::<i32>().ok_or_else(|| illegal(call.result, "arrayTranspose"))?;
    let mut picks: Vec<u32> = Vec::with_capacity(inner.values().len());
    let (mut columns, mut lengths) = (Vec::with_capacity(call.rows), Vec::new());
    for row in 0..call.rows {
        let (from, to) = bounds(&outer, row);
        let size = if from < to { inner.value_length(from as usize) } else { 0 };
        if let Some(other) = (from..to).map(|i| inner.value_length(i as usize)).find(|n| *n != size) {
            let text = format!(
                "All inner arrays in argument of function arrayTranspose must have equal sizes, but row {row} has inner arrays of size {size} and {other}"
            );
            return Err(Error::new(Code::SizesOfArraysDoNotMatch, text));
        }
        for place in 0..size as u32 {
            picks.extend((from..to).map(|i| bounds(inner, i as usize).0 + place));
            lengths.push((to - from) as usize);
        }
        columns.push(size as usize);
    }
    let items = metered::take(inner.values(), &UInt32Array::from(picks)).map_err(internal)?;
    lists(call.result, columns, lists(&inner_type, lengths, items)?)
}

fn too_many() -> Error {
    Error::new(Code::ArgumentOutOfBound, "A call to function would produce too many array elements")
}

fn with_constant(call: &Call<'_>) -> Result<ArrayRef> {
    let counts = vals::<i64>(call, 0)?;
    let (mut rows, mut lengths) = (Vec::new(), Vec::new());
    for row in 0..call.rows {
        let n = counts.get(row);
        if n < 0 && call.types[0].base().is_unsigned_integer() {
            return Err(too_many());
        }
        let n = usize::try_from(n)
            .map_err(|_| Error::new(Code::TooLargeArraySize, format!("Array size {n} cannot be negative")))?;
        if rows.len().saturating_add(n) > MAX_ITEMS {
            return Err(too_many());
        }
        if rows.len() / ASK_ITEMS != (rows.len() + n) / ASK_ITEMS {
            crate::expr::meter::room((rows.len() + n).saturating_mul(24))?;
        }
        rows.extend(std::iter::repeat_n(row as u32, n));
        lengths.push(n);
    }
    let items = metered::take(&call.array(1)?, &UInt32Array::from(rows)).map_err(internal)?;
    lists(call.result, lengths, items)
}

fn range_type(args: &[Arg]) -> Result<Type> {
    if let Some(arg) = args.iter().find(|a| !a.ty.base().is_integer() || *a.ty.base() == Type::Bool && args.len() > 1) {
        return Err(illegal(&arg.ty, "range"));
    }
    let types: Vec<Type> = args.iter().map(|a| a.ty.base().clone()).collect();
    Ok(Type::array(common_type(&types)?))
}

fn range(call: &Call<'_>) -> Result<ArrayRef> {
    let n = call.args.len();
    let start = if n > 1 { wide_vals(call, 0)? } else { Vals::One(0) };
    let end = wide_vals(call, if n > 1 { 1 } else { 0 })?;
    let step = if n > 2 { wide_vals(call, 2)? } else { Vals::One(1) };
    let most = match call.context.modes.most_in_range {
        0 => MAX_ITEMS * 5,
        most => usize::try_from(most).unwrap_or(usize::MAX).min(MAX_ITEMS * 5),
    };
    let nullable = (0..n).filter(|i| call.types[*i].is_nullable());
    if nullable.map(|i| call.array(i)).collect::<Result<Vec<_>>>()?.iter().any(|a| a.logical_null_count() > 0) {
        return Err(Error::new(Code::BadArguments, "Illegal (null) value of argument of function range"));
    }
    let (mut items, mut lengths) = (Vec::new(), Vec::with_capacity(call.rows));
    for row in 0..call.rows {
        let (start, end, step) = (start.get(row), end.get(row), step.get(row));
        if n == 1 && end < 0 {
            return Err(Error::new(
                Code::ArgumentOutOfBound,
                "A call to function range overflows, only support positive values when only end is provided",
            ));
        }
        if step == 0 {
            return Err(Error::new(
                Code::ArgumentOutOfBound,
                "A call to function range overflows, the 3rd argument step can't be zero",
            ));
        }
        let span = if step > 0 { end - start } else { start - end };
        let count = if span <= 0 { 0 } else { ((span - 1) / step.abs() + 1) as usize };
        // ClickHouse's function_range_max_elements_in_block.
        if items.len().saturating_add(count) > most {
            return Err(too_many());
        }
        // The numbers, and their copy in the result's type.
        if count > ASK_ITEMS || items.len() / ASK_ITEMS != (items.len() + count) / ASK_ITEMS {
            crate::expr::meter::room((items.len() + count).saturating_mul(16))?;
        }
        items.extend((0..count as i128).map(|k| (start + k * step) as i64));
        lengths.push(count);
    }
    let Type::Array(t) = call.result else { return Err(illegal(call.result, "range")) };
    let items = crate::with_native!(t, T => Ok(array(items.into_iter().map(T::of_i64).collect::<Vec<T>>())))?;
    lists(call.result, lengths, items)
}

fn string_concat(call: &Call<'_>) -> Result<ArrayRef> {
    let list = list_of(call, 0)?;
    let inner = item(&call.types[0], "arrayStringConcat")?;
    let texts = match inner {
        Type::String => Arc::clone(list.values()),
        ref t => {
            // As in `concat`, no setting of formats holds.
            let mut options = super::cast::text_options(call.context)?;
            options.shown = Default::default();
            metered::to_text(list.values(), t, &options)?
        }
    };
    let separator = if call.args.len() > 1 { Some(super::text::Texts::of(call, 1)?) } else { None };
    let texts = texts.as_binary_view();
    super::text::build(call.rows, |row, out| {
        let (s, e) = bounds(&list, row);
        let (mut first, mut asked) = (true, 0);
        for i in (s..e).filter(|i| texts.is_valid(*i as usize)) {
            if !first && let Some(separator) = &separator {
                out.extend_from_slice(separator.get(row));
            }
            first = false;
            out.extend_from_slice(texts.value(i as usize));
            super::text::ask(out, &mut asked)?;
        }
        Ok(())
    })
}

fn difference_type(args: &[Arg]) -> Result<Type> {
    match super::array_fold::value_type(args, "arrayDifference")?.without_simple() {
        t if t.is_float() => Ok(Type::array(Type::Float64)),
        Type::Date => Ok(Type::array(Type::Int32)),
        Type::Date32 | Type::DateTime(_) => Ok(Type::array(Type::Int64)),
        Type::DateTime64(scale, _) => Ok(Type::array(Type::Decimal(18, scale))),
        Type::Wide(w) if w.is_integer() => Ok(Type::array(super::wide::integer(true, w.bytes() as u8))),
        t @ (Type::Decimal(..) | Type::Wide(_)) => Ok(Type::array(t)),
        // The difference of two values, as minus gives it.
        t => match int_shape(&t) {
            Some((_, n)) => Ok(Type::array(int_of(true, (n * 2).min(8)))),
            None => Err(illegal(&t, "arrayDifference")),
        },
    }
}

/// `first` for the first element of each array, and for the others what `minus` makes of each and the one before it.
fn steps<T: Copy, R: Copy>(list: &ListArray, values: &[T], first: R, minus: impl Fn(T, T) -> R) -> Vec<R> {
    let mut out = Vec::with_capacity(list.offsets().lengths().sum());
    for (start, end) in (0..list.len()).map(|row| bounds(list, row)).filter(|(start, end)| start < end) {
        out.push(first);
        out.extend(values[start as usize..end as usize].windows(2).map(|pair| minus(pair[1], pair[0])));
    }
    out
}

fn difference(call: &Call<'_>) -> Result<ArrayRef> {
    let (list, values, own) = applied_plain(call)?;
    let items = match item(call.result, "arrayDifference")? {
        Type::Float64 => array(steps(&list, &borrowed::<f64>(&values)?, 0.0, |a, b| a - b)),
        ty @ Type::Decimal(..) => {
            let each = steps(&list, &wides(&values)?, Some(0), i128::checked_sub);
            decimal_array(each.into_iter().collect::<Option<_>>().ok_or_else(overflow)?, &ty)?
        }
        ty @ Type::Wide(_) => {
            // Integers wrap, decimals do not.
            let minus =
                |a: i256, b: i256| if ty.is_wide_integer() { Some(a.wrapping_sub(b)) } else { a.checked_sub(b) };
            let each = steps(&list, &super::wide::numbers(&values, &own)?, Some(i256::ZERO), minus);
            super::wide::column(each.into_iter().collect::<Option<_>>().ok_or_else(overflow)?, &ty)?
        }
        ty => {
            let v = borrowed::<i64>(&values)?;
            crate::with_native!(&ty, T => {
                Ok::<ArrayRef, Error>(array(steps(&list, &v, T::of_i64(0), |a, b| T::of_i64(a.wrapping_sub(b)))))
            })?
        }
    };
    lists(call.result, list.offsets().lengths(), items)
}
