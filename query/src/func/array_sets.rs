//! Arrays against arrays, positions counted among equal elements, rotation.

use super::array::{BASE, bounds, choose, flat, item, list_of, lists, same_lengths};
use super::coerce::coerce;
use super::num::*;
use super::seen::{Items, Seen};
use super::{Arg, Call, Function, PlainResult};
use crate::expr::{internal, meter, metered};
use crate::typing::common_type;
use arrow::array::{Array, ArrayRef, ListArray, StructArray, UInt32Array};
use arrow::datatypes::{Field, Fields, i256};
use olly_types::ty::Wide;
use olly_types::{Code, Error, Result, Type};
use std::sync::Arc;

macro_rules! empty {
    ($name:literal, $ty:expr) => {
        Function {
            name: $name,
            arity: (0, 0),
            syntax: concat!($name, "()"),
            description: "An empty array of the type in the name.",
            examples: &[concat!("SELECT ", $name, "()")],
            never_constant: |_| true,
            infer: |_| Ok(Type::array($ty)),
            eval: |c| lists(c.result, vec![0; c.rows], olly_types::batch::empty_carrier(&$ty)),
            ..BASE
        }
    };
}

/// Products of integers, which wrap at 64 bits before they become floats.
fn whole_products(list: &ListArray, numbers: &[i128], unsigned: bool) -> Result<ArrayRef> {
    let products = list.offsets().windows(2).map(|ends| match (ends[0] as usize, ends[1] as usize) {
        (from, to) if from == to => 0.0,
        (from, to) => {
            let product = numbers[from..to].iter().fold(1i64, |product, n| product.wrapping_mul(*n as i64));
            if unsigned { product as u64 as f64 } else { product as f64 }
        }
    });
    Ok(array(products.collect::<Vec<f64>>()))
}

/// The same of wide integers, which wrap at their own width.
fn wide_products(list: &ListArray, numbers: &[i256], wide: Wide) -> Result<ArrayRef> {
    let product = |ends: &[i32]| {
        let all = numbers[ends[0] as usize..ends[1] as usize].iter().copied().reduce(i256::wrapping_mul);
        all.map_or(0.0, |all| super::wide::to_float(wide.get(&wide.carried(all)), &Type::Wide(wide)))
    };
    Ok(array(list.offsets().windows(2).map(product).collect::<Vec<f64>>()))
}

/// The product of decimals, which is a float only at the end. It wraps in 128 bits, as ClickHouse's does; None where they do not
/// hold one of more than 38 digits behind the point, which that refuses.
fn decimal_product(digits: &[i128], scale: u8) -> Option<f64> {
    if digits.contains(&0) {
        return Some(0.0);
    }
    let scale = u8::try_from(usize::from(scale) * digits.len()).ok()?;
    let times =
        |product: i128, n: &i128| if scale > 38 { product.checked_mul(*n) } else { Some(product.wrapping_mul(*n)) };
    Some(digits.iter().try_fold(1i128, times)? as f64 / ten_to(scale))
}

pub const FUNCTIONS: &[Function] = &[
    empty!("emptyArrayUInt8", Type::UInt8),
    empty!("emptyArrayUInt16", Type::UInt16),
    empty!("emptyArrayUInt32", Type::UInt32),
    empty!("emptyArrayUInt64", Type::UInt64),
    empty!("emptyArrayInt8", Type::Int8),
    empty!("emptyArrayInt16", Type::Int16),
    empty!("emptyArrayInt32", Type::Int32),
    empty!("emptyArrayInt64", Type::Int64),
    empty!("emptyArrayFloat32", Type::Float32),
    empty!("emptyArrayFloat64", Type::Float64),
    empty!("emptyArrayDate", Type::Date),
    empty!("emptyArrayDateTime", Type::DateTime(None)),
    empty!("emptyArrayString", Type::String),
    Function {
        name: "emptyArrayToSingle",
        syntax: "emptyArrayToSingle(a)",
        description: "The array, or an array of one default where it is empty.",
        examples: &["SELECT emptyArrayToSingle([])"],
        plain_result: PlainResult::No,
        infer: |a| item(&a[0].ty, "emptyArrayToSingle").map(|_| a[0].ty.clone()),
        eval: |c| {
            let list = list_of(c, 0)?;
            let ty = item(&c.types[0], "emptyArrayToSingle")?;
            let items = super::array::with_default(list.values(), &ty)?;
            let default = list.values().len() as u32;
            let mut indices = Vec::new();
            let mut lengths = Vec::with_capacity(c.rows);
            for row in 0..c.rows {
                let (from, to) = bounds(&list, row);
                if from == to {
                    indices.push(default);
                } else {
                    indices.extend(from..to);
                }
                lengths.push((to - from).max(1) as usize);
            }
            let items = metered::take(&items, &UInt32Array::from(indices)).map_err(internal)?;
            lists(c.result, lengths, items)
        },
        ..BASE
    },
    Function {
        name: "arrayIntersect",
        arity: (1, usize::MAX),
        syntax: "arrayIntersect(a, b, …)",
        description: "Distinct elements that are in all arrays, in the order of the first.",
        examples: &["SELECT arrayIntersect([1, 2], [2, 3])"],
        infer: |a| super::array_intersect::result_type(a),
        eval: super::array_intersect::intersect,
        ..BASE
    },
    Function {
        name: "hasSubstr",
        arity: (2, 2),
        syntax: "hasSubstr(a, b)",
        description: "Whether b's elements stand in a one after the other.",
        examples: &["SELECT hasSubstr([1, 2, 3], [2, 3])"],
        infer: |a| {
            let items = a.iter().map(|a| item(&a.ty, "hasSubstr")).collect::<Result<Vec<_>>>()?;
            common_type(&items).map(|_| Type::UInt8)
        },
        eval: has_run,
        ..BASE
    },
    Function {
        name: "arrayEnumerateUniq",
        arity: (1, usize::MAX),
        tells_too_few: true,
        syntax: "arrayEnumerateUniq(a, …)",
        description: "For each element, how many equal ones there are up to it.",
        examples: &["SELECT arrayEnumerateUniq([10, 20, 10])"],
        infer: |a| {
            a.iter().try_for_each(|a| item(&a.ty, "arrayEnumerateUniq").map(|_| ()))?;
            Ok(Type::array(Type::UInt32))
        },
        eval: |c| enumerate(c, false),
        ..BASE
    },
    Function {
        name: "arrayEnumerateDense",
        arity: (1, usize::MAX),
        tells_too_few: true,
        syntax: "arrayEnumerateDense(a, …)",
        description: "For each element, its number among the distinct ones by first appearance.",
        examples: &["SELECT arrayEnumerateDense([10, 20, 10])"],
        infer: |a| {
            a.iter().try_for_each(|a| item(&a.ty, "arrayEnumerateDense").map(|_| ()))?;
            Ok(Type::array(Type::UInt32))
        },
        eval: |c| enumerate(c, true),
        ..BASE
    },
    Function {
        name: "arrayRotateLeft",
        arity: (2, 2),
        syntax: "arrayRotateLeft(a, n)",
        description: "The elements moved n places to the left, around the end.",
        examples: &["SELECT arrayRotateLeft([1, 2, 3], 1)"],
        never_constant: |_| true,
        infer: |a| rotate_type(a, "arrayRotateLeft"),
        eval: |c| rotate(c, 1),
        ..BASE
    },
    Function {
        name: "arrayRotateRight",
        arity: (2, 2),
        syntax: "arrayRotateRight(a, n)",
        description: "The elements moved n places to the right, around the end.",
        examples: &["SELECT arrayRotateRight([1, 2, 3], 1)"],
        never_constant: |_| true,
        infer: |a| rotate_type(a, "arrayRotateRight"),
        eval: |c| rotate(c, -1),
        ..BASE
    },
    Function {
        name: "arrayProduct",
        arity: (1, usize::MAX),
        lambda_parameters: Some(super::array_lambda::parameters),
        syntax: "arrayProduct([f, ]a, …)",
        description: "Product of the elements, or of what the lambda gives.",
        examples: &["SELECT arrayProduct([1, 2, 3])"],
        infer: |a| match super::array_fold::value_type(a, "arrayProduct")?.without_simple() {
            t if t.is_number() || t.is_decimal() || t.is_wide_integer() => Ok(Type::Float64),
            t => Err(illegal(&t, "arrayProduct")),
        },
        eval: |c| {
            let (list, values, ty) = super::array_lambda::applied_plain(c)?;
            if ty.is_integer() {
                return whole_products(&list, &wides(&values)?, ty.is_unsigned_integer());
            }
            if let (Type::Wide(wide), true) = (&ty, ty.is_wide_integer()) {
                return wide_products(&list, &super::wide::numbers(&values, &ty)?, *wide);
            }
            let numbers = natives::<f64>(&super::coerce::coerce(&values, &ty, &Type::Float64)?)?;
            let decimals = if let Type::Decimal(_, scale) = ty { Some((wides(&values)?, scale)) } else { None };
            let mut at = 0;
            let mut out = Vec::with_capacity(c.rows);
            for n in list.offsets().lengths() {
                let exact = decimals.as_ref().and_then(|(all, scale)| decimal_product(all.get(at..at + n)?, *scale));
                let rounded = || numbers.iter().skip(at).take(n).product::<f64>();
                // ClickHouse's product of nothing is 0.
                out.push(if n == 0 { 0.0 } else { exact.unwrap_or_else(rounded) });
                at += n;
            }
            Ok(array(out))
        },
        ..BASE
    },
    Function {
        name: "arrayFold",
        arity: (3, usize::MAX),
        lambda_parameters: Some(|types| {
            let (last, arrays) = types.split_last().ok_or_else(|| illegal(&Type::Nothing, "arrayFold"))?;
            let mut out = vec![last.clone()];
            out.extend(super::array_lambda::parameters(arrays)?);
            Ok(out)
        }),
        tells_too_few: true,
        syntax: "arrayFold((acc, x, …) -> acc, a, …, initial)",
        description: "The accumulator after the lambda has seen every element in order.",
        examples: &["SELECT arrayFold((acc, x) -> acc + x, [1, 2, 3], toInt64(0))"],
        never_constant: |_| true,
        infer: |a| match (a.first(), a.last()) {
            (Some(f), Some(initial)) => {
                let (given, kept) = (f.ty.without_inner_dictionaries(), initial.ty.without_inner_dictionaries());
                fits_accumulator(&given, &kept).map(|()| initial.ty.clone())
            }
            _ => Err(illegal(&Type::Nothing, "arrayFold")),
        },
        low_cardinality: super::LowCardinality::Own,
        plain_result: PlainResult::No,
        eval: fold,
        ..BASE
    },
    Function {
        name: "arrayShiftLeft",
        arity: (2, 3),
        syntax: "arrayShiftLeft(a, n[, default])",
        description: "The elements moved n places to the left, defaults where they were.",
        examples: &["SELECT arrayShiftLeft([1, 2, 3], 1)"],
        never_constant: |_| true,
        infer: |a| shift_type(a, "arrayShiftLeft"),
        eval: |c| shift(c, 1),
        ..BASE
    },
    Function {
        name: "arrayShiftRight",
        arity: (2, 3),
        syntax: "arrayShiftRight(a, n[, default])",
        description: "The elements moved n places to the right, defaults where they were.",
        examples: &["SELECT arrayShiftRight([1, 2, 3], 1)"],
        never_constant: |_| true,
        infer: |a| shift_type(a, "arrayShiftRight"),
        eval: |c| shift(c, -1),
        ..BASE
    },
    Function {
        name: "arrayZipUnaligned",
        arity: (0, usize::MAX),
        syntax: "arrayZipUnaligned(a, b, …)",
        description: "Tuples of the elements at each place, NULL where an array has ended.",
        examples: &["SELECT arrayZipUnaligned([1, 2], ['a'])"],
        infer: |a| {
            let items = a
                .iter()
                .map(|a| match item(&a.ty, "arrayZipUnaligned")?.without_inner_dictionaries() {
                    t @ Type::Nullable(_) => Ok(t),
                    t if t.can_be_nullable() => Ok(Type::nullable(t)),
                    t => Err(illegal(&t, "arrayZipUnaligned")),
                })
                .collect::<Result<Vec<_>>>()?;
            Ok(Type::array(Type::tuple(items)))
        },
        eval: zip_unaligned,
        ..BASE
    },
];

fn has_run(call: &Call<'_>) -> Result<ArrayRef> {
    let [(a, ta), (b, tb)] = super::array_search::compared(call, "hasSubstr")?;
    // NaN equals nothing, and has keys that do.
    let alike = ta == tb && !ta.base().is_float();
    let (ka, kb) = if alike { (Some(Items::of(a.values())?), Some(Items::of(b.values())?)) } else { (None, None) };
    let same = super::pairs::same((a.values(), &ta), (b.values(), &tb));
    let equal = |i: u32, j: u32| match (&ka, &kb) {
        (Some(ka), Some(kb)) => Ok(ka.key(i) == kb.key(j)),
        _ => same(i as usize, j as usize),
    };
    let (mut out, mut comparisons) = (Vec::with_capacity(call.rows), meter::Comparisons::default());
    let (left, right) = (call.row_of(0), call.row_of(1));
    for row in 0..call.rows {
        let ((s, e), (t, u)) = (bounds(&a, left(row)), bounds(&b, right(row)));
        let n = u - t;
        let mut found = n == 0;
        let mut at = s;
        while !found && at + n <= e {
            comparisons.add(n as usize)?;
            found = true;
            for k in 0..n {
                if !equal(at + k, t + k)? {
                    found = false;
                    break;
                }
            }
            at += 1;
        }
        out.push(found);
    }
    Ok(flags(out))
}

/// The lengths of the arguments' arrays, and as one item the elements that they have at each place.
fn side_by_side(call: &Call<'_>) -> Result<(Vec<usize>, Items)> {
    let all = same_lengths(call, 0)?;
    let lengths = all.first().map(|first| first.offsets().lengths().collect()).unwrap_or_default();
    let items: Vec<ArrayRef> = all.iter().map(flat).collect();
    if let [only] = items.as_slice() {
        return Ok((lengths, Items::of(only)?));
    }
    let fields: Fields = items.iter().map(|own| Field::new("", own.data_type().clone(), true)).collect();
    let tuples: ArrayRef = Arc::new(StructArray::try_new(fields, items, None).map_err(internal)?);
    Ok((lengths, Items::of(&tuples)?))
}

pub(super) fn uniq(call: &Call<'_>) -> Result<ArrayRef> {
    let (lengths, items) = side_by_side(call)?;
    let (mut seen, mut at) = (Seen::of(&items), 0usize);
    let mut out = Vec::with_capacity(call.rows);
    for n in lengths {
        seen.clear();
        for i in at..at + n {
            seen.first(i as u32)?;
        }
        out.push(seen.len() as u32);
        at += n;
    }
    Ok(array(out))
}

fn enumerate(call: &Call<'_>, dense: bool) -> Result<ArrayRef> {
    let (lengths, items) = side_by_side(call)?;
    let (mut seen, all) = (Seen::of(&items), lengths.iter().sum::<usize>());
    metered::ask(all * size_of::<u32>())?;
    let mut out: Vec<u32> = Vec::with_capacity(all);
    // At the first place of each value of an array, how often it was met.
    let mut counts: Vec<u32> = Vec::new();
    for &n in &lengths {
        let at = out.len();
        seen.clear();
        counts.clear();
        counts.resize(if dense { 0 } else { n }, 0);
        for i in at..at + n {
            let first = seen.earlier(i as u32)?.map_or(i, |first| first as usize);
            let number = if !dense {
                counts[first - at] += 1;
                counts[first - at]
            } else if first < i {
                out[first]
            } else {
                seen.len() as u32
            };
            out.push(number);
        }
    }
    lists(call.result, lengths, array(out))
}

fn rotate_type(args: &[Arg], name: &str) -> Result<Type> {
    item(&args[0].ty, name)?;
    match args[1].ty.base() {
        Type::Nothing => Ok(args[1].ty.clone()),
        places if places.is_integer() => Ok(args[0].ty.clone()),
        _ => Err(illegal(&args[1].ty, name)),
    }
}

/// How many places elements move; none for NULL.
fn places(call: &Call<'_>) -> Result<Vals<i64>> {
    let ty = &call.types[1];
    if !ty.is_nullable() {
        return vals::<i64>(call, 1);
    }
    Ok(Vals::Many(natives::<i64>(&crate::expr::without_nulls(&call.array(1)?, ty)?)?.into()))
}

fn rotate(call: &Call<'_>, sign: i64) -> Result<ArrayRef> {
    if *call.types[1].base() == Type::Nothing {
        return metered::array_of(&vec![olly_types::Value::Null; call.rows], call.result);
    }
    let places = places(call)?;
    choose(&list_of(call, 0)?, call.result, |s, e, row| {
        let shift = places.get(row).wrapping_mul(sign).rem_euclid(i64::from(e - s).max(1)) as u32;
        Ok((s + shift..e).chain(s..s + shift))
    })
}

fn shift_type(args: &[Arg], name: &str) -> Result<Type> {
    let ty = rotate_type(args, name)?;
    let own = item(&args[0].ty, name)?.without_inner_dictionaries();
    // Where elements cannot be NULL, their type's default stands for it.
    let with_null = Type::nullable(own.clone());
    let fits = |d: &Type| common_type(&[own.clone(), d.clone()]).is_ok_and(|both| both == own || both == with_null);
    match args.get(2).map(|default| default.ty.without_inner_dictionaries()) {
        Some(d) if *d.base() == Type::Nothing => Ok(d),
        Some(d) if !fits(&d) => Err(illegal(&d, name)),
        _ => Ok(ty),
    }
}

fn shift(call: &Call<'_>, sign: i64) -> Result<ArrayRef> {
    if *call.result.base() == Type::Nothing {
        return metered::array_of(&vec![olly_types::Value::Null; call.rows], call.result);
    }
    let places = places(call)?;
    let list = list_of(call, 0)?;
    let ty = item(&call.types[0], "arrayShift")?;
    // The defaults stand behind the items, one or one per row.
    let (items, own) = if call.args.len() > 2 {
        let defaults = super::coerce::coerce_in(&call.array(2)?, &call.types[2], &ty, call.context)?;
        (arrow::compute::concat(&[list.values().as_ref(), defaults.as_ref()]).map_err(internal)?, true)
    } else {
        // Of an Enum its first member here.
        (super::array::followed_by(list.values(), super::filler(&ty), &ty)?, false)
    };
    let behind = list.values().len();
    let mut indices = Vec::new();
    let mut lengths = Vec::with_capacity(call.rows);
    for row in 0..call.rows {
        let (s, e) = bounds(&list, row);
        let n = i128::from(e - s);
        let by = i128::from(places.get(row)) * i128::from(sign);
        let default = (behind + if own { row } else { 0 }) as u32;
        indices.extend((0..n).map(|i| {
            let from = i + by;
            if (0..n).contains(&from) { s + from as u32 } else { default }
        }));
        lengths.push((e - s) as usize);
    }
    let items = metered::take(&items, &UInt32Array::from(indices)).map_err(internal)?;
    lists(call.result, lengths, items)
}

fn zip_unaligned(call: &Call<'_>) -> Result<ArrayRef> {
    let Type::Array(t) = call.result else { return Err(illegal(call.result, "arrayZipUnaligned")) };
    let plain = |(i, ty): (usize, &Type)| super::array_union::list_as(call, i, &ty.without_inner_dictionaries());
    let all = call.types.iter().enumerate().map(plain).collect::<Result<Vec<_>>>()?;
    let longest: Vec<u32> =
        (0..call.rows).map(|r| all.iter().map(|l| l.value_length(r) as u32).max().unwrap_or(0)).collect();
    let arrow::datatypes::DataType::Struct(fields) = t.carrier() else { return Err(illegal(t, "arrayZipUnaligned")) };
    let mut columns = Vec::with_capacity(all.len());
    for list in &all {
        let mut indices: Vec<Option<u32>> = Vec::new();
        for (row, n) in longest.iter().enumerate() {
            let (s, e) = bounds(list, row);
            indices.extend((0..*n).map(|i| (s + i < e).then_some(s + i)));
        }
        columns.push(metered::take(list.values(), &UInt32Array::from(indices)).map_err(internal)?);
    }
    let total: usize = longest.iter().map(|n| *n as usize).sum();
    let items = StructArray::try_new_with_length(fields, columns, None, total).map_err(internal)?;
    lists(call.result, longest.iter().map(|n| *n as usize), Arc::new(items))
}

/// 53 where the lambda of `arrayFold` gives another type than its accumulator has.
pub(crate) fn fits_accumulator(given: &Type, kept: &Type) -> Result<()> {
    if given.equals_but_for_zones(kept) {
        return Ok(());
    }
    let text = format!(
        "Return type of lambda function must be the same as the accumulator type. Inferred return type '{given}', inferred accumulator type '{kept}'"
    );
    Err(Error::new(Code::TypeMismatch, text))
}

/// One step per place in the arrays, over the rows that reach so far.
fn fold(call: &Call<'_>) -> Result<ArrayRef> {
    let last = call.args.len() - 1;
    let lambda = call.lambda(0)?;
    let arrays = (1..last).map(|i| list_of(call, i)).collect::<Result<Vec<_>>>()?;
    let Some((first, others)) = arrays.split_first() else { return Err(illegal(call.result, "arrayFold")) };
    if others.iter().any(|o| !o.offsets().lengths().eq(first.offsets().lengths())) {
        return Err(Error::new(Code::SizesOfArraysDoNotMatch, "Arrays passed to arrayFold must have equal size"));
    }
    // Between the steps it has no dictionaries: they would grow with each.
    let (plain, plain_step) = (call.result.without_inner_dictionaries(), call.types[0].without_inner_dictionaries());
    let mut accumulator = coerce(&call.array(last)?, call.result, &plain)?;
    let longest = first.offsets().lengths().max().unwrap_or(0);
    for step in 0..longest {
        call.context.check()?;
        let _frame = meter::frame();
        let rows: Vec<usize> = (0..call.rows).filter(|r| first.value_length(*r) as usize > step).collect();
        let mut lengths = vec![0usize; call.rows];
        rows.iter().for_each(|r| lengths[*r] = 1);
        let own = UInt32Array::from(rows.iter().map(|r| *r as u32).collect::<Vec<u32>>());
        let take = |a: &ArrayRef, at: &UInt32Array| metered::take(a, at).map_err(internal);
        let mut arguments = vec![coerce(&take(&accumulator, &own)?, &plain, call.result)?];
        for list in &arrays {
            let at = UInt32Array::from(rows.iter().map(|r| bounds(list, *r).0 + step as u32).collect::<Vec<u32>>());
            arguments.push(take(list.values(), &at)?);
        }
        let next = coerce(&lambda.eval(&lengths, &arguments)?, &call.types[0], &plain_step)?;
        let mut changed = 0;
        let picks: Vec<(usize, usize)> = (0..call.rows)
            .map(|r| {
                if lengths[r] == 0 {
                    return (0, r);
                }
                changed += 1;
                (1, changed - 1)
            })
            .collect();
        accumulator = metered::interleave(&[accumulator.as_ref(), next.as_ref()], &picks).map_err(internal)?;
    }
    coerce(&accumulator, &plain, call.result)
}
