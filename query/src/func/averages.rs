//! The mean of a row's values, in their common type.

use super::coerce::coerce_in;
use super::num::{Native, array, illegal, natives, wides};
use super::{Arg, Call, FUNCTION, Family, Function, Nulls, PlainResult, wide};
use crate::expr::metered::array_of;
use crate::typing::common_type;
use crate::with_native;
use arrow::array::{Array, ArrayRef};
use arrow::buffer::NullBuffer;
use olly_types::views::with_nulls;
use olly_types::{Result, Type, Value};

const BASE: Function = Function {
    family: Family::Arithmetic,
    case_insensitive: true,
    nulls: Nulls::Own,
    infer: mean_type,
    eval: mean,
    ..FUNCTION
};

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "avg2",
        arity: (2, 2),
        syntax: "avg2(a, b)",
        description: "The mean of two numbers or times, towards zero where their common type has no halves; NULLs do not count.",
        examples: &["SELECT avg2(1, 4)"],
        ..BASE
    },
    Function {
        name: "midpoint",
        plain_result: PlainResult::Whole,
        arity: (1, usize::MAX),
        syntax: "midpoint(a, b, …)",
        description: "The mean of numbers or times, towards zero where their common type has no halves; NULLs do not count.",
        examples: &["SELECT midpoint(1, 2, 5)"],
        ..BASE
    },
];

fn mean_type(args: &[Arg]) -> Result<Type> {
    if let [only] = args {
        return Ok(only.ty.clone());
    }
    let types: Vec<Type> = args.iter().map(|a| a.ty.clone()).collect();
    let common = common_type(&types)?;
    match common.base() {
        _ if beside_nulls(&types).is_some() => Ok(common),
        t if t.is_number() || t.is_decimal() || t.is_wide() || t.is_temporal() || *t == Type::Nothing => Ok(common),
        Type::Time(_) => Ok(common),
        t => Err(illegal(t, "midpoint")),
    }
}

/// The one argument that is not `NULL` itself: what is its own mean may be of any type.
fn beside_nulls(types: &[Type]) -> Option<usize> {
    let mut given = types.iter().enumerate().filter(|(_, t)| *t.base() != Type::Nothing);
    let (only, _) = given.next()?;
    given.next().is_none().then_some(only)
}

fn mean(call: &Call<'_>) -> Result<ArrayRef> {
    if call.args.len() == 1 {
        return call.array(0);
    }
    if let Some(only) = beside_nulls(call.types) {
        return coerce_in(&call.array(only)?, &call.types[only], call.result, call.context);
    }
    let ty = call.result.base();
    if *ty == Type::Nothing {
        return array_of(&vec![Value::Null; call.rows], call.result);
    }
    let wanted = Type::nullable(ty.clone());
    let columns: Vec<ArrayRef> = (0..call.args.len())
        .map(|i| match call.result {
            // Only beside NULLs does ClickHouse make Bools of numbers first.
            Type::Nullable(_) if *ty == Type::Bool => {
                super::cast::convert(&call.array(i)?, &call.types[i], &wanted, call.context, super::cast::OnError::Fail)
            }
            _ => coerce_in(&call.array(i)?, &call.types[i], &wanted, call.context),
        })
        .collect::<Result<_>>()?;
    let counts: Vec<u32> = (0..call.rows).map(|row| columns.iter().map(|c| u32::from(c.is_valid(row))).sum()).collect();
    macro_rules! means {
        ($t:ty, $read:expr) => {{
            let mut sums = vec![<$t>::default(); call.rows];
            for column in &columns {
                for (row, value) in $read(column)?.into_iter().enumerate().filter(|(row, _)| column.is_valid(*row)) {
                    sums[row] += value;
                }
            }
            sums.into_iter().zip(&counts).map(|(sum, n)| sum / (*n).max(1) as $t).collect::<Vec<$t>>()
        }};
    }
    let values = match ty {
        Type::Float32 => array(means!(f32, natives::<f32>)),
        Type::Float64 => array(means!(f64, natives::<f64>)),
        Type::Wide(_) | Type::Decimal(..) => {
            let numbers = columns.iter().map(|c| wide::numbers(c, ty)).collect::<Result<Vec<_>>>()?;
            // ClickHouse sums nothing for two integers of one type.
            let is_pair = matches!(call.types, [a, b] if a == b && a.is_wide_integer() && !a.is_nullable());
            let row = |row: usize| {
                let given = columns.iter().zip(&numbers).filter(|(column, _)| column.is_valid(row));
                match given.map(|(_, numbers)| numbers[row]).collect::<Vec<_>>()[..] {
                    [a, b] if is_pair => wide::middle(a, b, ty),
                    ref all => wide::mean(all, ty),
                }
            };
            wide::column((0..call.rows).map(row).collect(), ty)?
        }
        _ => {
            let whole = means!(i128, wides);
            with_native!(ty, T => Ok(array(whole.into_iter().map(T::of_i128).collect::<Vec<T>>())))?
        }
    };
    if !call.result.is_nullable() {
        return Ok(values);
    }
    let nulls = NullBuffer::from(counts.iter().map(|n| *n > 0).collect::<Vec<bool>>());
    with_nulls(&values, Some(nulls))
}
