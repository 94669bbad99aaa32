//! `transform`: values looked up in a constant list and replaced.

use super::cast::{OnError, convert};
use super::coerce::{coerce, coerce_bytes};
use super::conversion_cast::accurate_values;
use super::num::natives;
use super::wide::is_number;
use super::{Arg, Call, Column, EvalContext, FUNCTION, Family, Function, LowCardinality, Nulls};
use crate::expr::{internal, metered};
use crate::typing::common_type;
use arrow::array::{Array, ArrayRef, AsArray, BooleanArray};
use arrow::row::{RowConverter, SortField};
use hashbrown::HashMap;
use olly_types::{Code, Error, Result, Type, Value};

pub const FUNCTIONS: &[Function] = &[Function {
    name: "transform",
    family: Family::Other,
    arity: (3, 4),
    nulls: Nulls::Own,
    low_cardinality: LowCardinality::Dictionary,
    syntax: "transform(x, from, to[, default])",
    description: "The value of `to` at the place where `from` has x; else the default, or x itself.",
    examples: &["SELECT transform(2, [1, 2], ['one', 'two'], 'many')"],
    never_constant: |_| true,
    infer: result,
    eval,
    ..FUNCTION
}];

/// The type that x and the values sought have in common, if any; that of `to`; that of the result.
fn parts(types: &[Type]) -> Result<(Option<Type>, Type, Type)> {
    let bad = || {
        Error::new(
            Code::IllegalTypeOfArgument,
            "Function transform has signature: transform(T, Array(T), Array(U), U) -> U; or transform(T, Array(T), Array(T)) -> T; where T and U are types",
        )
    };
    let (Some(Type::Array(from)), Some(Type::Array(to))) = (types.get(1), types.get(2)) else { return Err(bad()) };
    let x = types.first().map_or(&Type::Nothing, |t| t.base());
    let key = match x {
        Type::Nothing => Some((**from).clone()),
        // ClickHouse does not convert their units here.
        Type::Interval(own) if matches!(from.base(), Type::Interval(other) if other != own) => return Err(bad()),
        x => common_type(&[x.clone(), (**from).clone()]).ok(),
    };
    if key.is_none() && !is_convertible(from.base(), x) {
        return Err(bad());
    }
    let rest = match types.get(3) {
        Some(default) => default.clone(),
        None => types.first().cloned().ok_or_else(bad)?,
    };
    let value = common_type(&[(**to).clone(), rest]).map_err(|_| bad())?;
    Ok((key, (**to).clone(), value))
}

/// Days and seconds as the integers that they are carried in.
fn as_number(ty: &Type) -> Type {
    match ty {
        Type::Date => Type::UInt16,
        Type::Date32 => Type::Int32,
        Type::DateTime(_) => Type::UInt32,
        other => other.clone(),
    }
}

/// Whether [`fitting`] knows the two types.
fn is_convertible(from: &Type, x: &Type) -> bool {
    match (from, x) {
        (Type::Bool, _) | (_, Type::Bool) => false,
        // Not floats by texts: ClickHouse does not find some of them (1.14).
        (Type::String, x) => x.is_integer(),
        (from, Type::String) => from.is_integer() || from.is_float(),
        _ if x.is_decimal() => from.is_float(),
        _ => is_number(&as_number(from)) && is_number(&as_number(x)),
    }
}

/// The values sought in the type of x; NULL for those that it does not hold exactly, which no row has. Beside a Nullable x
/// also for texts that are no numbers.
fn fitting(values: &ArrayRef, from: &Type, x: &Type, context: &EvalContext) -> Result<ArrayRef> {
    let (is_lenient, x) = (x.is_nullable(), x.base());
    let values = coerce(values, from, &Type::nullable(from.base().clone()))?;
    let (from, to) = (Type::nullable(as_number(from.base())), Type::nullable(x.clone()));
    if *x == Type::String && !from.base().is_float() {
        return convert(&values, &from, &to, context, OnError::Fail);
    }
    if x.is_decimal() || *x == Type::String {
        let there = convert(&values, &from, &to, context, OnError::Null)?;
        let back = convert(&there, &to, &Type::nullable(Type::Float64), context, OnError::Null)?;
        let pairs = natives::<f64>(&values)?.into_iter().zip(natives::<f64>(&back)?);
        let differs: BooleanArray = pairs.map(|(a, b)| Some(a != b)).collect();
        return arrow::compute::nullif(&there, &differs).map_err(internal);
    }
    if *from.base() != Type::String {
        return accurate_values(&values, &from, &as_number(x), context);
    }
    let whole = Type::nullable(if x.is_signed_integer() { Type::Int64 } else { Type::UInt64 });
    let numbers = convert(&values, &from, &whole, context, OnError::Null)?;
    if !is_lenient && numbers.null_count() > values.null_count() {
        return Err(Error::new(Code::CannotParseText, format!("Cannot parse a string of function transform as {x}")));
    }
    accurate_values(&numbers, &whole, x, context)
}

fn result(args: &[Arg]) -> Result<Type> {
    if let Some(i) = [1, 2].into_iter().find(|i| args[*i].constant.is_none()) {
        return Err(Error::new(
            Code::IllegalColumn,
            format!("Argument at index {i} for function transform must be constant"),
        ));
    }
    let types: Vec<Type> = args.iter().map(|a| a.ty.clone()).collect();
    let (_, _, value) = parts(&types)?;
    let sizes = [1, 2].map(|i| match &args[i].constant {
        Some(Value::Array(items)) => Some(items.len()),
        _ => None,
    });
    if sizes[0] != sizes[1] {
        return Err(other_sizes());
    }
    Ok(value)
}

fn other_sizes() -> Error {
    let text = "Second and third arguments of function transform must be arrays of the same size";
    Error::new(Code::BadArguments, text)
}

fn items(call: &Call<'_>, i: usize) -> Result<ArrayRef> {
    match call.args.get(i) {
        Some(Column::Const(a)) if a.len() == 1 => Ok(a.as_list::<i32>().value(0)),
        _ => Err(Error::new(
            Code::IllegalColumn,
            format!("Argument at index {i} for function transform must be constant"),
        )),
    }
}

fn eval(call: &Call<'_>) -> Result<ArrayRef> {
    let (key, to_type, value) = parts(call.types)?;
    let (from, to) = (items(call, 1)?, items(call, 2)?);
    if from.len() != to.len() {
        return Err(other_sizes());
    }
    let Type::Array(from_type) = &call.types[1] else { return Err(Error::unsupported("transform of no list")) };
    let first_null = |values: &ArrayRef| values.logical_nulls().and_then(|n| n.iter().position(|valid| !valid));
    let (null_place, from, key) = match key {
        Some(key) => {
            // Texts are looked up by all of their bytes.
            let from = coerce_bytes(&from, from_type, &key)?;
            (first_null(&from), from, key)
        }
        None => {
            let x = &call.types[0];
            (first_null(&from), fitting(&from, from_type, x, call.context)?, x.base().clone())
        }
    };
    let to = coerce(&to, &to_type, &value)?;
    let x = call.array(0)?;
    let nulls = x.logical_nulls();
    let all_null = call.types[0].base() == &Type::Nothing;
    let null_place = null_place.filter(|_| !all_null);
    if null_place.is_some() && !call.types[0].is_nullable() {
        return Err(Error::new(
            Code::CannotInsertNullInOrdinaryColumn,
            "Cannot convert NULL value to non-Nullable type",
        ));
    }
    let x_plain = if all_null {
        None
    } else if nulls.is_some() {
        Some(coerce_bytes(&crate::expr::without_nulls(&x, &call.types[0])?, call.types[0].base(), &key)?)
    } else {
        let nullable = call.types[0].is_nullable();
        let plain = if nullable { crate::expr::without_nulls(&x, &call.types[0])? } else { x.clone() };
        Some(coerce_bytes(&plain, call.types[0].base(), &key)?)
    };
    let converter = RowConverter::new(vec![SortField::new(from.data_type().clone())]).map_err(internal)?;
    let keys = metered::rows(&converter, std::slice::from_ref(&from)).map_err(internal)?;
    let mut places: HashMap<&[u8], usize> = HashMap::new();
    // A FixedString that loses zero bytes as a String is no such text, and none is looked up by it.
    let cuts = *call.types[0].base() == Type::String && matches!(from_type.base(), Type::FixedString(_));
    let texts = from.as_binary_view_opt().filter(|_| cuts);
    // NaN equals nothing, unless it is a part of a tuple or an array.
    let floats = if from.data_type().is_floating() { natives::<f64>(&from)? } else { Vec::new() };
    let is_sought = |i: usize| {
        texts.is_none_or(|texts| !texts.value(i).ends_with(&[0])) && floats.get(i).is_none_or(|f| !f.is_nan())
    };
    for (i, key) in keys.iter().enumerate().filter(|(i, _)| is_sought(*i)) {
        places.entry(key.data()).or_insert(i);
    }
    let (otherwise, from_type) =
        if call.args.len() > 3 { (call.array(3)?, &call.types[3]) } else { (call.array(0)?, &call.types[0]) };
    let otherwise = super::coerce::coerce_in(&otherwise, from_type, &value, call.context)?;
    let rows = match &x_plain {
        Some(x) => Some(metered::rows(&converter, std::slice::from_ref(x)).map_err(internal)?),
        None => None,
    };
    let picks: Vec<(usize, usize)> = (0..call.rows)
        .map(|r| {
            let known = nulls.as_ref().is_none_or(|n| n.is_valid(r));
            if let (false, Some(place)) = (known, null_place) {
                return (0, place);
            }
            let row = rows.as_ref().filter(|_| known).map(|rows| rows.row(r));
            match row.and_then(|row| places.get(row.data())) {
                Some(i) => (0, *i),
                None => (1, r),
            }
        })
        .collect();
    if call.rows == 0 {
        return Ok(otherwise);
    }
    metered::interleave(&[to.as_ref(), otherwise.as_ref()], &picks).map_err(internal)
}
