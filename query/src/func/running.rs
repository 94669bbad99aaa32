//! Functions over the rows of a block in their order. They stand for window functions in old queries; ClickHouse's blocks are larger
//! than batches here, so they are for results of one.

use super::coerce::coerce;
use super::num::{array, illegal};
use super::{Arg, Call, FUNCTION, Family, Function, LowCardinality, Nulls};
use crate::agg::combinator::state;
use crate::expr::metered::interleave;
use crate::expr::{internal, metered};
use crate::typing::common_type;
use arrow::array::{Array, ArrayRef, ArrowPrimitiveType, AsArray, PrimitiveArray};
use arrow::compute::cast;
use arrow::datatypes::{DataType, Float64Type, Int64Type};
use olly_types::{Code, Error, Result, Type, Value};
use std::collections::HashMap;

/// Rows of a batch that may be followed by another.
const FULL: usize = 8192;

const OWN: Function = Function {
    family: Family::Other,
    deterministic: false,
    depends_on_order: true,
    depends_on_block: |_| true,
    nulls: Nulls::Own,
    low_cardinality: LowCardinality::Plain,
    ..FUNCTION
};

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "rowNumberInAllBlocks",
        depends_on_block: |_| false,
        syntax: "rowNumberInAllBlocks()",
        description: "Numbers of the rows from 0 on, in the order in which they come.",
        examples: &["SELECT rowNumberInAllBlocks()"],
        arity: (0, 0),
        // So it counts all rows, as in ClickHouse.
        never_fails: true,
        never_constant: |_| true,
        infer: |_| Ok(Type::UInt64),
        eval: |c| {
            let mut counts = c.context.rows.lock();
            let next = counts.entry(std::ptr::from_ref(c.result) as usize).or_default();
            let first = *next;
            *next += c.rows as u64;
            Ok(array((first..*next).collect::<Vec<u64>>()))
        },
        ..OWN
    },
    Function {
        name: "rowNumberInBlock",
        syntax: "rowNumberInBlock()",
        description: "Numbers of the rows of a block from 0 on. For results of one block.",
        examples: &["SELECT rowNumberInBlock()"],
        arity: (0, 0),
        never_constant: |_| true,
        infer: |_| Ok(Type::UInt64),
        eval: |c| one_block(c, "rowNumberInBlock").map(|()| array((0..c.rows as u64).collect::<Vec<u64>>())),
        ..OWN
    },
    Function {
        name: "runningConcurrency",
        nulls: Nulls::Propagate,
        syntax: "runningConcurrency(start, end)",
        description: "Number of the spans of time that go on at the start of each row's own. For results of one block.",
        examples: &["SELECT runningConcurrency(toDate('2021-03-03'), toDate('2021-03-11'))"],
        arity: (2, 2),
        infer: |a| match (&a[0].ty, &a[1].ty) {
            (a, b) if !a.is_temporal() || *a == Type::Date32 || !a.equals_but_for_zones(b) => {
                Err(super::num::illegal_pair(a, b, "runningConcurrency"))
            }
            _ => Ok(Type::UInt32),
        },
        eval: concurrent,
        ..OWN
    },
    Function {
        name: "runningDifference",
        syntax: "runningDifference(x)",
        description: "The difference to the row before, 0 for the first. For results of one block.",
        examples: &["SELECT runningDifference(5) SETTINGS allow_deprecated_error_prone_window_functions = 1"],
        arity: (1, 1),
        never_constant: |_| true,
        infer: difference_type,
        low_cardinality: LowCardinality::Dictionary,
        eval: |c| difference(c, false),
        ..OWN
    },
    Function {
        name: "runningDifferenceStartingWithFirstValue",
        syntax: "runningDifferenceStartingWithFirstValue(x)",
        description: "As runningDifference, with the first row's value itself.",
        examples: &[
            "SELECT runningDifferenceStartingWithFirstValue(5) SETTINGS allow_deprecated_error_prone_window_functions = 1",
        ],
        arity: (1, 1),
        never_constant: |_| true,
        infer: difference_type,
        low_cardinality: LowCardinality::Dictionary,
        eval: |c| difference(c, true),
        ..OWN
    },
    Function {
        name: "neighbor",
        syntax: "neighbor(x, offset[, default])",
        description: "The value so many rows behind, or before where the offset is negative. For results of one block.",
        examples: &["SELECT neighbor(5, 1) SETTINGS allow_deprecated_error_prone_window_functions = 1"],
        arity: (2, 3),
        never_constant: |_| true,
        infer: |a| {
            let (offset, value) = (a[1].ty.without_low_cardinality(), &a[0].ty);
            if !offset.is_integer() {
                let text =
                    format!("Illegal type {offset} of second argument of function neighbor - should be an integer");
                return Err(Error::new(Code::IllegalTypeOfArgument, text));
            }
            match a.get(2) {
                Some(default) => common_type(&[value.clone(), default.ty.clone()]),
                None => Ok(value.clone()),
            }
        },
        low_cardinality: LowCardinality::Own,
        eval: neighbor,
        ..OWN
    },
    Function {
        name: "runningAccumulate",
        syntax: "runningAccumulate(state[, key])",
        description: "The result of the states up to each row, begun anew where the key changes. For results of one block.",
        examples: &[
            "SELECT runningAccumulate(initializeAggregation('sumState', 5)) SETTINGS allow_deprecated_error_prone_window_functions = 1",
        ],
        arity: (1, 2),
        never_constant: |_| true,
        infer: |a| match &a[0].ty {
            Type::AggregateFunction(of) => state::finalizing(of).map(|r| r.result),
            other => {
                let text = format!(
                    "Illegal type {other} of first argument of function runningAccumulate, must be a state of an aggregate function"
                );
                Err(Error::new(Code::IllegalTypeOfArgument, text))
            }
        },
        eval: accumulated,
        ..OWN
    },
];

/// How many spans there are at the start of each row's own, which come by their starts.
fn concurrent(c: &Call<'_>) -> Result<ArrayRef> {
    one_block(c, "runningConcurrency")?;
    let (starts, ends) = (super::num::vals::<i64>(c, 0)?, super::num::vals::<i64>(c, 1)?);
    // How many spans end at a time.
    let mut open: std::collections::BTreeMap<i64, u32> = std::collections::BTreeMap::new();
    let mut running = 0u32;
    let mut count = |row| {
        let (start, end) = (starts.get(row), ends.get(row));
        if start > end {
            let text = format!("Incorrect order of events: '{start}' > '{end}'");
            return Err(Error::new(Code::IncorrectData, text));
        }
        *open.entry(end).or_default() += 1;
        running += 1;
        while let Some(first) = open.first_entry().filter(|e| *e.key() <= start) {
            running -= first.remove();
        }
        Ok(running)
    };
    match (c.is_const(0), c.is_const(1)) {
        // Constants are one row to ClickHouse.
        (true, true) if c.rows > 0 => Ok(array(vec![count(0)?; c.rows])),
        (false, false) | (true, true) => Ok(array((0..c.rows).map(count).collect::<Result<Vec<u32>>>()?)),
        _ => Err(Error::new(Code::IllegalColumn, "Constant columns are not supported at the moment")),
    }
}

/// Refuses what ClickHouse would see in other blocks.
pub(super) fn one_block(c: &Call<'_>, name: &str) -> Result<()> {
    if c.rows < FULL {
        return Ok(());
    }
    Err(Error::unsupported(format!("function {name} over {} rows or more (use window functions)", FULL)))
}

fn difference_type(args: &[Arg]) -> Result<Type> {
    let ty = args[0].ty.without_low_cardinality();
    let plain = match ty.base() {
        Type::UInt8 | Type::Int8 => Type::Int16,
        Type::UInt16 | Type::Int16 | Type::Date => Type::Int32,
        Type::UInt32 | Type::Int32 | Type::UInt64 | Type::Int64 | Type::DateTime(_) => Type::Int64,
        Type::Float32 | Type::Float64 => Type::Float64,
        _ => {
            let text = "Argument for function runningDifference must have numeric type";
            return Err(Error::new(Code::IllegalTypeOfArgument, text));
        }
    };
    Ok(plain.nullable_like(ty))
}

fn difference(c: &Call<'_>, first: bool) -> Result<ArrayRef> {
    one_block(c, "runningDifference")?;
    // Of a constant ClickHouse answers with the type's default in all rows, which is NULL where it may be.
    if c.is_const(0) {
        return blanks(c.result, c.rows);
    }
    let wide = match c.result.base() {
        Type::Float64 => DataType::Float64,
        _ => DataType::Int64,
    };
    let values = c.array(0)?;
    let values = match values.data_type() {
        // The bits, as ClickHouse subtracts them.
        DataType::UInt64 => {
            let bits = values.as_primitive::<arrow::datatypes::UInt64Type>();
            std::sync::Arc::new(bits.unary::<_, Int64Type>(|v| v as i64)) as ArrayRef
        }
        _ => cast(&values, &wide).map_err(internal)?,
    };
    // A NULL is passed over: the next row is compared with what was before it.
    let all: ArrayRef = match values.as_primitive_opt::<Float64Type>() {
        Some(values) => std::sync::Arc::new(steps(values, first, |a, b| a - b)),
        None => std::sync::Arc::new(steps(values.as_primitive::<Int64Type>(), first, i64::wrapping_sub)),
    };
    cast(&all, &c.result.carrier()).map_err(internal)
}

fn steps<T: ArrowPrimitiveType>(
    values: &PrimitiveArray<T>,
    first: bool,
    minus: impl Fn(T::Native, T::Native) -> T::Native,
) -> PrimitiveArray<T> {
    let mut before: Option<T::Native> = None;
    let step = |value: Option<T::Native>| {
        let value = value?;
        let step = match before {
            Some(before) => minus(value, before),
            None if first => value,
            None => T::Native::default(),
        };
        before = Some(value);
        Some(step)
    };
    values.iter().map(step).collect()
}

fn blanks(ty: &Type, rows: usize) -> Result<ArrayRef> {
    crate::expr::repeat(&metered::array_of(&[Value::blank_of(ty)], ty)?, rows)
}

fn neighbor(c: &Call<'_>) -> Result<ArrayRef> {
    one_block(c, "neighbor")?;
    let offsets = cast(&c.array(1)?, &DataType::Int64).map_err(internal)?;
    let offsets = offsets.as_primitive::<Int64Type>();
    let plain = c.result.without_low_cardinality();
    let values = coerce(&c.array(0)?, &c.types[0], plain)?;
    let other = match c.types.get(2) {
        Some(ty) => coerce(&c.array(2)?, ty, plain)?,
        None => blanks(plain, c.rows)?,
    };
    let places = offsets.values().iter().enumerate().map(|(row, offset)| {
        let at =
            i64::try_from(row).ok().and_then(|row| row.checked_add(*offset)).and_then(|at| usize::try_from(at).ok());
        at.filter(|at| *at < c.rows).map_or((1, row), |at| (0, at))
    });
    let taken = interleave(&[values.as_ref(), other.as_ref()], &places.collect::<Vec<_>>()).map_err(internal)?;
    coerce(&taken, plain, c.result)
}

fn accumulated(c: &Call<'_>) -> Result<ArrayRef> {
    one_block(c, "runningAccumulate")?;
    let Type::AggregateFunction(of) = &c.types[0] else { return Err(illegal(&c.types[0], "runningAccumulate")) };
    let (merge, states) = (state::finalizing(of)?, c.array(0)?);
    let keys = if c.types.len() > 1 { Some(c.array(1)?) } else { None };
    let mut running = merge.create()?;
    let (mut group, mut last): (u32, Option<Value>) = (0, None);
    let mut results: Vec<ArrayRef> = Vec::with_capacity(c.rows);
    for row in 0..c.rows {
        if let Some(keys) = &keys {
            let key = metered::value_at(keys, row, &c.types[1])?;
            if last.as_ref().is_some_and(|last| *last != key) {
                group += 1;
            }
            last = Some(key);
        }
        let groups = group as usize + 1;
        running.update(&[states.slice(row, 1)], &[group], groups)?;
        results.push(running.finish(group as usize, groups)?);
    }
    if results.is_empty() {
        return Ok(arrow::array::new_empty_array(&c.result.carrier()));
    }
    let parts: Vec<&dyn Array> = results.iter().map(|r| r.as_ref()).collect();
    arrow::compute::concat(&parts).map_err(internal)
}

/// The numbers that calls of rowNumberInAllBlocks are at, each by its place in the query.
pub type Counts = std::sync::Arc<parking_lot::Mutex<HashMap<usize, u64>>>;
