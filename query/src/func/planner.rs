//! Functions that ClickHouse's planner puts into queries, and that a query may name too.

use super::num::{array, flags, illegal, int_shape, not_of};
use super::{Call, FUNCTION, Family, Function, Nulls};
use arrow::array::{ArrayRef, AsArray};
use olly_types::{Code, Error, Result, Type};

const BASE: Function = Function { family: Family::Other, arity: (2, 2), ..FUNCTION };

macro_rules! ignores_set {
    ($($name:literal, $nulls:ident);* $(;)?) => {
        &[$(Function {
            name: $name,
            syntax: concat!($name, "(x, set)"),
            description: "0 of the type that the membership has, without a look into the set.",
            examples: &[concat!("SELECT ", $name, "(1, (1, 2))")],
            nulls: Nulls::$nulls,
            infer: |_| Ok(Type::UInt8),
            eval: |c| Ok(flags(vec![false; c.rows])),
            ..BASE
        }),*]
    };
}

pub const MEMBERSHIPS: &[Function] = ignores_set! {
    "inIgnoreSet", Propagate;
    "notInIgnoreSet", Propagate;
    "nullInIgnoreSet", Own;
    "notNullInIgnoreSet", Own;
    "globalInIgnoreSet", Propagate;
    "globalNotInIgnoreSet", Propagate;
    "globalNullInIgnoreSet", Own;
    "globalNotNullInIgnoreSet", Own;
};

pub const FUNCTIONS: &[Function] = &[Function {
    name: "validateNestedArraySizes",
    arity: (3, usize::MAX),
    syntax: "validateNestedArraySizes(condition, a, b, …)",
    description: "1; an error where the condition is met and the arrays differ in length.",
    examples: &["SELECT validateNestedArraySizes(1, [1, 2], ['a', 'b'])"],
    infer: |a| {
        if !matches!(int_shape(&a[0].ty), Some((false, 1))) {
            return Err(illegal(&a[0].ty, "validateNestedArraySizes"));
        }
        match a[1..].iter().find(|a| !matches!(a.ty, Type::Array(_))) {
            Some(other) => Err(illegal(&other.ty, "validateNestedArraySizes")),
            None => Ok(Type::UInt8),
        }
    },
    eval: same_sizes,
    ..BASE
}];

fn same_sizes(call: &Call<'_>) -> Result<ArrayRef> {
    let wanted = super::logical::truth(&call.array(0)?)?;
    let arrays = (1..call.args.len()).map(|i| call.array(i)).collect::<Result<Vec<_>>>()?;
    let mut sizes = Vec::with_capacity(arrays.len());
    for a in &arrays {
        let list = a.as_list_opt::<i32>().ok_or_else(|| not_of(a.data_type(), "an array"))?;
        sizes.push(list.offsets().lengths().collect::<Vec<usize>>());
    }
    let Some((first, others)) = sizes.split_first() else { return Ok(array(vec![1u8; call.rows])) };
    for row in (0..call.rows).filter(|row| wanted.value(*row)) {
        if let Some(other) = others.iter().find(|other| other[row] != first[row]) {
            let text = format!(
                "Elements of Nested data structure (Array columns) have different array sizes ({} and {} respectively) on row {row}",
                first[row], other[row]
            );
            return Err(Error::new(Code::SizesOfArraysDoNotMatch, text));
        }
    }
    Ok(array(vec![1u8; call.rows]))
}
