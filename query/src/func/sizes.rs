//! byteSize and blockSerializedSize, the sizes of values in ClickHouse's memory and in its format Native, and roundDown, the largest of
//! some bounds that is not above a value.

use super::num::*;
use super::{Arg, Call, FUNCTION, Family, Function, LowCardinality, Nulls};
use crate::expr::metered;
use crate::typing::common_type;
use crate::with_native;
use arrow::array::{Array, ArrayRef, AsArray, UInt32Array};
use olly_types::{Code, Error, Result, Type, Value};

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "byteSize",
        sees_nothing: true,
        nulls: Nulls::Own,
        low_cardinality: LowCardinality::Own,
        syntax: "byteSize(x, …)",
        description: "Bytes that the values take in memory, uncompressed, as ClickHouse counts them.",
        examples: &["SELECT byteSize(1, 'abc')"],
        infer: |_| Ok(Type::UInt64),
        eval: |c| sum_of_sizes(c, &MEMORY).map(array),
        ..FUNCTION
    },
    Function {
        name: "blockSerializedSize",
        nulls: Nulls::Own,
        low_cardinality: LowCardinality::Own,
        deterministic: false,
        depends_on_block: |_| true,
        syntax: "blockSerializedSize(x, …)",
        description: "Bytes that the values of a whole block take in the format Native, uncompressed. For results of one block.",
        examples: &["SELECT blockSerializedSize(1, 'abc')"],
        infer: |args| {
            let (low, others): (Vec<&Arg>, Vec<&Arg>) =
                args.iter().partition(|a| matches!(a.ty, Type::LowCardinality(_)));
            let over_dictionary = low.len() == 1 && others.iter().all(|a| a.constant.is_some());
            Ok(if over_dictionary { Type::LowCardinality(Type::UInt64.into()) } else { Type::UInt64 })
        },
        eval: |c| {
            super::running::one_block(c, "blockSerializedSize")?;
            let of_rows = sum_of_sizes(c, &NATIVE)?;
            let whole: ArrayRef = array(vec![of_rows.iter().sum::<u64>(); c.rows]);
            arrow::compute::cast(&whole, &c.result.carrier()).map_err(crate::expr::internal)
        },
        ..FUNCTION
    },
    Function {
        name: "roundDown",
        family: Family::Rounding,
        arity: (2, 2),
        syntax: "roundDown(x, bounds)",
        description: "The largest of the bounds that is not above x, or the smallest of all.",
        examples: &["SELECT roundDown(5, [1, 3, 6])"],
        infer: round_down_type,
        eval: round_down,
        ..FUNCTION
    },
];

/// What values take beside their own bytes.
struct Measure {
    /// The length of a text, of so many bytes.
    length: fn(usize) -> u64,
    /// A value of the type Nothing.
    nothing: u64,
    /// A tuple without elements.
    unit: u64,
}

const MEMORY: Measure = Measure { length: |_| 8, nothing: 0, unit: 0 };
const NATIVE: Measure =
    Measure { length: |n| u64::from((usize::BITS - n.leading_zeros()).div_ceil(7).max(1)), nothing: 1, unit: 1 };

fn sum_of_sizes(call: &Call<'_>, by: &Measure) -> Result<Vec<u64>> {
    let mut out = vec![0u64; call.rows];
    for (i, ty) in call.types.iter().enumerate() {
        let sizes = sizes(&call.array(i)?, ty, by)?;
        out.iter_mut().zip(sizes).for_each(|(sum, n)| *sum += n);
    }
    Ok(out)
}

fn sizes(values: &ArrayRef, ty: &Type, by: &Measure) -> Result<Vec<u64>> {
    let wrong = || Error::new(Code::LogicalError, format!("{} is no carrier of {ty}", values.data_type()));
    let nested = |offsets: &[i32], items: Vec<u64>| -> Vec<u64> {
        offsets.windows(2).map(|w| 8 + items[w[0] as usize..w[1] as usize].iter().sum::<u64>()).collect()
    };
    Ok(match ty.unnamed() {
        Type::LowCardinality(inner) => {
            let plain = metered::cast(values, &inner.carrier()).map_err(crate::expr::internal)?;
            sizes(&plain, inner, by)?
        }
        Type::Nullable(inner) if **inner == Type::Nothing => vec![1 + by.nothing; values.len()],
        Type::Nullable(inner) => {
            // What stands under a NULL is the type's default.
            let default = sizes(&metered::array_of(&[Value::default_of(inner)], inner)?, inner, by)?;
            let default = default.first().copied().unwrap_or(0);
            let nulls = values.logical_nulls();
            let null = |i: usize| nulls.as_ref().is_some_and(|n| n.is_null(i));
            sizes(values, inner, by)?
                .into_iter()
                .enumerate()
                .map(|(i, n)| 1 + if null(i) { default } else { n })
                .collect()
        }
        Type::String => {
            let texts = values.as_binary_view_opt().ok_or_else(wrong)?;
            let length = |t: Option<&[u8]>| t.map_or(0, <[u8]>::len);
            texts.iter().map(length).map(|n| (by.length)(n) + n as u64).collect()
        }
        Type::Array(item) => {
            let list = values.as_list_opt::<i32>().ok_or_else(wrong)?;
            nested(list.offsets(), sizes(list.values(), item, by)?)
        }
        Type::Map(k, v) => {
            let map = values.as_map_opt().ok_or_else(wrong)?;
            let (keys, items) = (sizes(map.keys(), k, by)?, sizes(map.values(), v, by)?);
            nested(map.offsets(), keys.into_iter().zip(items).map(|(k, v)| k + v).collect())
        }
        Type::Tuple(elements) if elements.is_empty() => vec![by.unit; values.len()],
        Type::AggregateFunction(_) if by.nothing > 0 => {
            return Err(Error::unsupported("blockSerializedSize of states of aggregate functions"));
        }
        Type::Tuple(elements) => {
            let tuple = values.as_struct_opt().ok_or_else(wrong)?;
            let mut out = vec![0; values.len()];
            for (column, (_, ty)) in tuple.columns().iter().zip(elements.iter()) {
                out.iter_mut().zip(sizes(column, ty, by)?).for_each(|(sum, n)| *sum += n);
            }
            out
        }
        _ => {
            let width = match values.data_type() {
                arrow::datatypes::DataType::FixedSizeBinary(n) => *n as u64,
                t => t.primitive_width().unwrap_or(0) as u64,
            };
            vec![width; values.len()]
        }
    })
}

fn round_down_type(args: &[Arg]) -> Result<Type> {
    let ty = &args[0].ty;
    if !ty.is_number() && ty.decimal_digits().is_none() {
        return Err(illegal(ty, "roundDown"));
    }
    match &args[1].ty {
        Type::Array(item) if item.is_number() || item.decimal_digits().is_some() => {
            common_type(&[ty.clone(), (**item).clone()])
        }
        _ => {
            let text = "Elements of array of second argument of function roundDown must be numeric type";
            Err(Error::new(Code::IllegalTypeOfArgument, text))
        }
    }
}

fn round_down(call: &Call<'_>) -> Result<ArrayRef> {
    let constant =
        || Error::new(Code::IllegalColumn, "The second argument of function roundDown must be a constant array");
    let (Some(Value::Array(bounds)), Type::Array(item)) = (call.constant(1)?, &call.types[1]) else {
        return Err(constant());
    };
    if bounds.is_empty() {
        return Err(Error::new(Code::BadArguments, "Empty array is illegal for boundaries in roundDown function"));
    }
    let bounds = metered::array_of(&bounds, item)?;
    let bounds = super::coerce::coerce(&bounds, item, call.result)?;
    let values = super::coerce::coerce(&call.array(0)?, &call.types[0], call.result)?;
    let order = arrow::compute::sort_to_indices(&bounds, None, None).map_err(crate::expr::internal)?;
    let bounds = metered::take(&bounds, &order).map_err(crate::expr::internal)?;
    macro_rules! places {
        ($read:expr) => {{
            let (bounds, values) = ($read(&bounds)?, $read(&values)?);
            values.iter().map(|v| bounds.partition_point(|b| b <= v).saturating_sub(1) as u32).collect::<Vec<u32>>()
        }};
    }
    let wide = |column| super::wide::numbers(column, call.result);
    let places = match call.result {
        ty if ty.is_float() => places!(natives::<f64>),
        ty if ty.is_wide() => places!(wide),
        _ => places!(wides),
    };
    let taken = metered::take(&bounds, &UInt32Array::from(places)).map_err(crate::expr::internal)?;
    if !call.result.is_float() {
        return Ok(taken);
    }
    // NaN has no bound.
    let numbers = natives::<f64>(&taken)?.into_iter().zip(natives::<f64>(&values)?);
    let numbers = numbers.map(|(bound, v)| if v.is_nan() { v } else { bound });
    with_native!(call.result, T => Ok(array(numbers.map(T::of_f64).collect::<Vec<T>>())))
}
