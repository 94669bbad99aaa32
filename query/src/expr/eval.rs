//! Evaluation of typed expressions, with ClickHouse's default treatment of NULL and LowCardinality around each call.

use super::copies::of_widest_row;
use super::hoist::{drawn, hoisted};
use super::metered::array_of;
use super::{Expr, ExprKind, LambdaFn, meter, metered};
use crate::exec::held::{has_other_elements, held_bytes, with_own_elements};
use crate::func::column_kind::as_low_cardinality;
use crate::func::{Call, Column, EvalContext, Function, LowCardinality, Nulls};
use arrow::array::{Array, ArrayRef, AsArray, DictionaryArray, UInt32Array};
use arrow::buffer::NullBuffer;
use arrow::datatypes::UInt32Type;
use olly_types::batch::{spread_bytes, value_bytes};
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

/// An error of Arrow inside an evaluation: a fault of ours, not of the query, unless it carries the meter's.
pub(crate) fn internal(e: arrow::error::ArrowError) -> Error {
    if let arrow::error::ArrowError::ExternalError(inner) = &e
        && let Some(own) = inner.downcast_ref::<Error>()
    {
        return own.clone();
    }
    Error::new(Code::LogicalError, format!("evaluation failed: {e}"))
}

/// Repeats the one value of `array` for `rows` rows.
pub fn repeat(array: &ArrayRef, rows: usize) -> Result<ArrayRef> {
    if array.len() == rows {
        return Ok(Arc::clone(array));
    }
    let bytes = (super::copies::Sizes::of(array).row(0) + 4).saturating_mul(rows);
    if bytes > LARGE {
        meter::more(bytes)?;
    }
    metered::take(array, &UInt32Array::from(vec![0; rows])).map_err(internal)
}

/// Columns from this size on are held of the query's memory while they are intermediate.
const LARGE: usize = 256 << 10;
/// Bytes of arguments that a function gets at once, where rows can be parted: between two parts the query's end is looked at.
const PART: usize = 2 << 20;
/// A constant text counts for one part in so many of its bytes in each row: most functions read it once for all.
const SHARED: u64 = 32;

/// Evaluates an expression over input columns of `rows` rows.
pub fn eval(expr: &Expr, columns: &[Column], rows: usize, context: &EvalContext) -> Result<Column> {
    let _metered = meter::enter(context);
    eval_in(expr, columns, &[], rows, context)
}

pub(super) fn eval_in(
    expr: &Expr,
    columns: &[Column],
    parameters: &[Vec<Column>],
    rows: usize,
    context: &EvalContext,
) -> Result<Column> {
    let missing = |what: &str| Error::new(Code::LogicalError, format!("expression names a {what} that is not there"));
    match &expr.kind {
        ExprKind::Literal(value) => Ok(Column::Const(array_of(std::slice::from_ref(value), &expr.ty)?)),
        ExprKind::Column(i) => columns.get(*i).cloned().ok_or_else(|| missing("column")),
        ExprKind::Parameter { depth, index } => {
            let frame = parameters.len().checked_sub(depth + 1).and_then(|i| parameters.get(i));
            frame.and_then(|p| p.get(*index)).cloned().ok_or_else(|| missing("lambda parameter"))
        }
        ExprKind::Lambda { parameters: types, body, .. } => {
            // Among the elements of arrays a row has other neighbours.
            let ahead = body.depends_on_order().then(|| hoisted(body, |e, _| e.is_of_order(), columns, rows, context));
            let (mut body, mut columns) = match ahead.unwrap_or(Ok(None))? {
                Some((rest, all)) => (Arc::new(rest), Arc::<[Column]>::from(all)),
                None => (Arc::clone(body), Arc::<[Column]>::from(columns)),
            };
            if body.has_random() {
                let (rest, all) = drawn(&body, &super::short::Place { columns: &columns, parameters, rows, context })?;
                (body, columns) = (Arc::new(rest), Arc::<[Column]>::from(all));
            }
            Ok(Column::Lambda(LambdaFn {
                parameters: types.clone(),
                result: expr.ty.clone(),
                body,
                columns,
                outer: parameters.into(),
                rows,
                context: context.clone(),
            }))
        }
        ExprKind::InSet { args, set, negated } => {
            let mut values = Vec::with_capacity(args.len());
            for arg in args {
                values.push(eval_in(arg, columns, parameters, rows, context)?);
            }
            in_set(args, &values, set, *negated, rows)
        }
        ExprKind::Lookup { args, rows: keyed, column, counts } => {
            let mut values = Vec::with_capacity(args.len());
            for arg in args {
                values.push(eval_in(arg, columns, parameters, rows, context)?);
            }
            look_up(args, &values, keyed, *column, *counts, rows)
        }
        ExprKind::Call { function, args } => {
            // Arguments that were computed are held until the call that takes them is done.
            let _frame = meter::frame();
            let place = super::short::Place { columns, parameters, rows, context };
            let values = match super::short::arguments(function.name, args, &place)? {
                Some(values) => values,
                None => {
                    let mut values = Vec::with_capacity(args.len());
                    for arg in args {
                        let value = eval_in(arg, columns, parameters, rows, context)?;
                        let made = !matches!(
                            arg.kind,
                            ExprKind::Column(_) | ExprKind::Literal(_) | ExprKind::Parameter { .. }
                        );
                        if made {
                            hold(&value)?;
                        }
                        values.push(value);
                    }
                    values
                }
            };
            let types: Vec<Type> = args.iter().map(|a| a.ty.clone()).collect();
            eval_call(function, &values, &types, &expr.ty, rows, context)
        }
    }
}

/// Membership; NULL where the one argument is NULL. A row of several with a NULL among them is no member, as in ClickHouse.
fn in_set(args: &[Expr], values: &[Column], set: &super::ValueSet, negated: bool, rows: usize) -> Result<Column> {
    // Of a dictionary each value is looked for once.
    if let [Column::Array(array)] = values
        && let Some(coded) = array.as_dictionary_opt::<UInt32Type>()
        && coded.null_count() == 0
        && coded.values().len() < rows
    {
        let (distinct, n) = (Column::Array(Arc::clone(coded.values())), coded.values().len());
        let hits = in_set(args, &[distinct], set, negated, n)?.into_array(n)?;
        return Ok(Column::Array(metered::take(&hits, coded.keys()).map_err(internal)?));
    }
    let constant = values.iter().all(|v| matches!(v, Column::Const(_)));
    let rows = if constant { 1 } else { rows };
    let mut arrays = Vec::with_capacity(values.len());
    let mut merged: Option<NullBuffer> = None;
    for ((arg, value), want) in args.iter().zip(values).zip(&set.types) {
        let value = plain(value, &arg.ty)?;
        let array = match &value {
            Column::Array(a) => Arc::clone(a),
            Column::Const(a) => repeat(a, rows)?,
            Column::Lambda(_) => {
                return Err(Error::new(Code::IllegalTypeOfArgument, "a lambda cannot stand before IN"));
            }
        };
        merged = NullBuffer::union(merged.as_ref(), array.logical_nulls().as_ref());
        let array = if array.null_count() > 0 { without_nulls(&array, want)? } else { array };
        arrays.push(array);
    }
    let mut hits = set.contains(&arrays)?;
    if args.len() > 1
        && let Some(nulls) = merged.take()
    {
        hits = hits.iter().enumerate().map(|(i, hit)| hit.map(|h| h & u8::from(nulls.is_valid(i)))).collect();
    }
    if negated {
        hits = hits.unary(|v| 1 - v);
    }
    let array: ArrayRef = match merged {
        Some(nulls) => Arc::new(arrow::array::UInt8Array::new(hits.values().clone(), Some(nulls))),
        None => Arc::new(hits),
    };
    Ok(if constant { Column::Const(array) } else { Column::Array(array) })
}

/// The values that rows have for keys, the last of which is the point for their ranges, if they have any.
fn look_up(
    args: &[Expr],
    values: &[Column],
    keyed: &super::KeyedRows,
    column: usize,
    counts: bool,
    rows: usize,
) -> Result<Column> {
    let constant = values.iter().all(|v| matches!(v, Column::Const(_)));
    let rows = if constant { 1 } else { rows };
    let mut arrays = Vec::with_capacity(values.len());
    for (arg, value) in args.iter().zip(values) {
        // A key of one part keeps its dictionary, of which each value is looked for once.
        let is_kept = args.len() == 1 && !arg.ty.is_nullable() && !constant;
        let value = if is_kept { value.clone() } else { plain(value, &arg.ty)? };
        let array = match value {
            Column::Array(a) => a,
            Column::Const(a) => repeat(&a, rows)?,
            Column::Lambda(_) => return Err(Error::new(Code::IllegalTypeOfArgument, "a lambda cannot be a key")),
        };
        arrays.push(if array.null_count() > 0 { without_nulls(&array, arg.ty.base())? } else { array });
    }
    let points = if arrays.len() > keyed.keys.len() { arrays.pop() } else { None };
    let points = match points {
        Some(points) => {
            let points = arrow::compute::cast(&points, &arrow::datatypes::DataType::Int64).map_err(internal)?;
            let points = points.as_primitive::<arrow::datatypes::Int64Type>().iter().map(|p| p.map(i128::from));
            Some(points.collect::<Vec<_>>())
        }
        None => None,
    };
    let found = keyed.find(column, &arrays, points.as_deref(), counts)?;
    Ok(if constant { Column::Const(found) } else { Column::Array(found) })
}

/// Calls a function on evaluated arguments, whose types are given as they stand in the expression. `result` is the type
/// that the binder computed (see [`crate::func::registry`]).
pub fn eval_call(
    function: &'static Function,
    args: &[Column],
    types: &[Type],
    result: &Type,
    rows: usize,
    context: &EvalContext,
) -> Result<Column> {
    context.check()?;
    let _frame = meter::frame();
    let once = for_one_row(args, rows).filter(|_| function.deterministic && function.name != "materialize");
    let constant = once.is_some();
    let (args, rows) = once.as_deref().map_or((args, rows), |args| (args, 1));
    // `round` and its like keep the name that an argument's type has; they compute with the type.
    let plain = result.simple().map(|_| result.without_simple());
    let array = in_parts(function, args, types, plain.as_ref().unwrap_or(result), rows, context)?;
    if array.len() != rows {
        let text = format!("function {} returned {} rows of {rows}", function.name, array.len());
        return Err(Error::new(Code::LogicalError, text));
    }
    if result.is_compound() {
        metered::ask(of_widest_row(std::slice::from_ref(&array), spread_bytes(&array, 0, rows)) as usize)?;
    }
    Ok(if constant { Column::Const(array) } else { Column::Array(array) })
}

/// The arguments for one row, where they are the same in all. A lambda does not run for no rows: it may fail.
fn for_one_row(args: &[Column], rows: usize) -> Option<Vec<Column>> {
    if args.is_empty() || args.iter().any(|arg| matches!(arg, Column::Array(_))) {
        return None;
    }
    let one = |arg: &Column| match arg {
        Column::Lambda(lambda) => lambda.for_one_row().filter(|_| rows > 0).map(Column::Lambda),
        constant => Some(constant.clone()),
    };
    args.iter().map(one).collect()
}

/// Holds an intermediate column of the query's memory.
pub(super) fn hold(value: &Column) -> Result<()> {
    let (Column::Array(a) | Column::Const(a)) = value else { return Ok(()) };
    let bytes = held_bytes(a) as usize;
    if bytes > LARGE { meter::keep(bytes) } else { Ok(()) }
}

/// A call over many bytes of arguments is made in parts of its rows.
fn in_parts(
    function: &'static Function,
    args: &[Column],
    types: &[Type],
    result: &Type,
    rows: usize,
    context: &EvalContext,
) -> Result<ArrayRef> {
    let whole = || low_cardinality(function, args, types, result, rows, context);
    // Of a dictionary's values a function is called once; a lambda looks at whole columns.
    let simple = |a: &Column| match a {
        Column::Array(a) => !matches!(a.data_type(), arrow::datatypes::DataType::Dictionary(..)),
        Column::Const(_) => true,
        Column::Lambda(_) => false,
    };
    if rows < 2 || !function.deterministic || !args.iter().all(simple) || matches!(result, Type::LowCardinality(_)) {
        return whole();
    }
    // Who makes Strings or arrays looks at the query's end itself (`meter::Rows`), and each part of these might be counted with the
    // whole constant.
    let is_narrow = !result.base().is_compound() && !matches!(result.base(), Type::String);
    let read = |(arg, ty): (&Column, &Type)| match arg {
        Column::Array(a) => value_bytes(a),
        Column::Const(a) if is_narrow && ty.base().is_string() => value_bytes(a) * rows as u64 / SHARED,
        _ => 0,
    };
    let bytes: u64 = args.iter().zip(types).map(read).sum();
    let step = (rows as u64 * PART as u64 / bytes.max(1)).max(1) as usize;
    if bytes as usize <= PART || step >= rows {
        return whole();
    }
    let mut parts: Vec<ArrayRef> = Vec::new();
    for from in (0..rows).step_by(step) {
        context.check()?;
        let n = step.min(rows - from);
        let part: Vec<Column> = args
            .iter()
            .map(|a| match a {
                Column::Array(a) => Column::Array(a.slice(from, n)),
                other => other.clone(),
            })
            .collect();
        let part = {
            let _frame = meter::frame();
            low_cardinality(function, &part, types, result, n, context)?
        };
        meter::keep(held_bytes(&part) as usize)?;
        parts.push(part);
    }
    joined(&parts)
}

/// Parts of a column as one; while they are joined both are there.
pub(super) fn joined(parts: &[ArrayRef]) -> Result<ArrayRef> {
    meter::more(parts.iter().map(held_bytes).sum::<u64>() as usize)?;
    let parts: Vec<&dyn Array> = parts.iter().map(|p| p.as_ref()).collect();
    arrow::compute::concat(&parts).map_err(internal)
}

fn low_cardinality(
    function: &'static Function,
    args: &[Column],
    types: &[Type],
    result: &Type,
    rows: usize,
    context: &EvalContext,
) -> Result<ArrayRef> {
    if function.low_cardinality == LowCardinality::Own || !types.iter().any(|t| matches!(t, Type::LowCardinality(_))) {
        return nulls(function, args, types, result, rows, context);
    }
    let plain_types: Vec<Type> = types.iter().map(|t| t.without_low_cardinality().clone()).collect();
    let plain_result = result.without_low_cardinality();
    // One dictionary column and constants beside it: once per distinct value, unless equal values may get different answers.
    let mut dictionaries = args.iter().enumerate().filter(|(_, a)| !matches!(a, Column::Const(_)));
    if let (Type::LowCardinality(_), Some((at, Column::Array(array))), None) =
        (result, dictionaries.next(), dictionaries.next())
        && function.deterministic
        && let Some(dictionary) = array.as_dictionary_opt::<UInt32Type>()
        && dictionary.null_count() == 0
        && dictionary.values().len() < rows
    {
        let mut inner: Vec<Column> = Vec::with_capacity(args.len());
        for (i, arg) in args.iter().enumerate() {
            inner.push(if i == at { Column::Array(Arc::clone(dictionary.values())) } else { plain(arg, &types[i])? });
        }
        // A value that it fails for may be that of no row: a condition has left these out. The rows themselves tell.
        if let Ok(values) = nulls(function, &inner, &plain_types, plain_result, dictionary.values().len(), context) {
            return by_keys(&values, dictionary, plain_result);
        }
    }
    let inner: Vec<Column> = args.iter().zip(types).map(|(a, t)| plain(a, t)).collect::<Result<_>>()?;
    let array = nulls(function, &inner, &plain_types, plain_result, rows, context)?;
    match result {
        Type::LowCardinality(t) => as_low_cardinality(&array, t),
        _ => Ok(array),
    }
}

/// The column that has, for each row of a dictionary, the result for its value.
fn by_keys(results: &ArrayRef, dictionary: &DictionaryArray<UInt32Type>, ty: &Type) -> Result<ArrayRef> {
    if results.null_count() > 0 {
        let spread = super::metered::take(results, dictionary.keys()).map_err(internal)?;
        return as_low_cardinality(&spread, ty);
    }
    // Two inputs may give one output, so the dictionary is made anew over the few values, then composed.
    let distinct = as_low_cardinality(results, ty)?;
    let distinct = distinct.as_dictionary::<UInt32Type>();
    let keys = super::metered::take(distinct.keys(), dictionary.keys()).map_err(internal)?;
    let keys = keys.as_primitive::<UInt32Type>().clone();
    Ok(Arc::new(DictionaryArray::<UInt32Type>::try_new(keys, Arc::clone(distinct.values())).map_err(internal)?))
}

/// A column without its outer LowCardinality.
fn plain(column: &Column, ty: &Type) -> Result<Column> {
    let unpack = |a: &ArrayRef| match ty.unnamed() {
        Type::LowCardinality(t) => metered::cast(a, &t.carrier()).map_err(internal),
        _ => Ok(Arc::clone(a)),
    };
    Ok(match column {
        Column::Array(a) => Column::Array(unpack(a)?),
        Column::Const(a) => Column::Const(unpack(a)?),
        lambda => lambda.clone(),
    })
}

fn nulls(
    function: &'static Function,
    args: &[Column],
    types: &[Type],
    result: &Type,
    rows: usize,
    context: &EvalContext,
) -> Result<ArrayRef> {
    // What a function works with beside its result is a few times its arguments: keys, flags, indices of their elements.
    let large = |a: &Column| match a {
        // Buffers are quick to look at, and hold at least what is counted.
        Column::Array(a) | Column::Const(a) if a.get_buffer_memory_size() > LARGE => held_bytes(a),
        _ => 0,
    };
    let given: u64 = args.iter().map(large).sum();
    if given > 0 {
        meter::room(given as usize)?;
    }
    // The type of a lambda is that of what it gives for each item, and says nothing of the row.
    let of_rows = || args.iter().zip(types).filter(|(arg, _)| !matches!(arg, Column::Lambda(_))).map(|(_, ty)| ty);
    if function.nulls == Nulls::Own || !of_rows().any(Type::is_nullable) {
        return called(function, &Call { args, types, result, rows, context });
    }
    if of_rows().any(|t| matches!(t, Type::Nullable(n) if **n == Type::Nothing)) {
        return array_of(&vec![Value::Null; rows], result);
    }
    let mut merged: Option<NullBuffer> = None;
    let mut inner = Vec::with_capacity(args.len());
    for (arg, ty) in args.iter().zip(types) {
        let (array, whole) = match arg {
            Column::Array(a) => (a, true),
            Column::Const(a) => (a, false),
            Column::Lambda(_) => {
                inner.push(arg.clone());
                continue;
            }
        };
        if !ty.is_nullable() || array.null_count() == 0 {
            inner.push(arg.clone());
            continue;
        }
        // Arrays and maps are made of the defaults that stand in the place of NULLs.
        if !result.is_nullable() {
            let plain = without_nulls(array, ty)?;
            inner.push(if whole { Column::Array(plain) } else { Column::Const(plain) });
            continue;
        }
        if !whole {
            return array_of(&vec![Value::Null; rows], result);
        }
        merged = NullBuffer::union(merged.as_ref(), array.logical_nulls().as_ref());
        inner.push(Column::Array(without_nulls(array, ty)?));
    }
    let plain = |(arg, ty): (&Column, &Type)| match (arg, ty) {
        (Column::Array(_) | Column::Const(_), Type::Nullable(inner)) => (**inner).clone(),
        _ => ty.clone(),
    };
    let types: Vec<Type> = args.iter().zip(types).map(plain).collect();
    let plain_result = match result {
        Type::Nullable(t) => t,
        other => other,
    };
    let tried = called(function, &Call { args: &inner, types: &types, result: plain_result, rows, context });
    let lambda = inner.iter().any(|a| matches!(a, Column::Lambda(_)));
    let (array, merged) = match (tried, merged) {
        (tried, None) => return tried,
        // What stands under a NULL fails no query: only the other rows are tried again.
        (Err(_), Some(merged)) if !lambda => {
            (valid_rows(function, &inner, &types, plain_result, &merged, context)?, merged)
        }
        (tried, Some(merged)) => (tried?, merged),
    };
    olly_types::views::with_nulls(&array, NullBuffer::union(Some(&merged), array.nulls()))
}

/// A function sees no elements of rows that were sliced off: it might fail for them, and would work through all for each slice.
fn called(function: &'static Function, call: &Call<'_>) -> Result<ArrayRef> {
    let is_slice = |arg: &Column| matches!(arg, Column::Array(a) if has_other_elements(a.as_ref()));
    let constant = |(arg, ty): (&Column, &Type)| match arg {
        Column::Const(a) if ty.base().is_string() => value_bytes(a) as usize,
        _ => 0,
    };
    let constants: usize = call.args.iter().zip(call.types).map(constant).sum();
    let made = if call.args.iter().any(is_slice) {
        let own = |arg: &Column| match arg {
            Column::Array(a) => with_own_elements(a).map(Column::Array).map_err(internal),
            other => Ok(other.clone()),
        };
        let args: Vec<Column> = call.args.iter().map(own).collect::<Result<_>>()?;
        let Call { types, result, rows, context, .. } = *call;
        meter::with_constants(constants, || (function.eval)(&Call { args: &args, types, result, rows, context }))
    } else {
        meter::with_constants(constants, || (function.eval)(call))
    };
    // Before the function's own error: one that was told to stop may have taken its text for a wrong one.
    meter::stopped()?;
    made
}

/// The function over the rows that are not NULL, with any values in the others.
fn valid_rows(
    function: &'static Function,
    args: &[Column],
    types: &[Type],
    result: &Type,
    valid: &NullBuffer,
    context: &EvalContext,
) -> Result<ArrayRef> {
    let rows = valid.len() - valid.null_count();
    if rows == 0 {
        return array_of(&vec![Value::default_of(result); valid.len()], result);
    }
    let mask = arrow::array::BooleanArray::new(valid.inner().clone(), None);
    let kept: Vec<Column> = args
        .iter()
        .map(|a| match a {
            Column::Array(a) => arrow::compute::filter(a, &mask).map(Column::Array).map_err(internal),
            other => Ok(other.clone()),
        })
        .collect::<Result<_>>()?;
    let array = called(function, &Call { args: &kept, types, result, rows, context })?;
    let mut next = 0u32;
    let at = valid.iter().map(|v| {
        let at = next.min(rows as u32 - 1);
        next += u32::from(v);
        at
    });
    super::metered::take(&array, &UInt32Array::from_iter_values(at)).map_err(internal)
}

/// The array with the type's default where it was NULL, and no nulls.
pub(crate) fn without_nulls(array: &ArrayRef, ty: &Type) -> Result<ArrayRef> {
    let inner = ty.base();
    if let (Type::String, Some(texts)) = (inner, array.as_binary_view_opt()) {
        return Ok(Arc::new(olly_types::views::without_nulls(texts)));
    }
    let default = array_of(&[Value::default_of(inner)], inner)?;
    let choice = arrow::compute::is_not_null(array).map_err(internal)?;
    olly_types::views::with_nulls(&crate::func::blend::blend(&choice, array, &default)?, None)
}
