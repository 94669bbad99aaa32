//! Functions that only the planner calls. Their names start with two underscores; the binder does not let queries name them.

use super::cast::{OnError, convert};
use super::text::Texts;
use super::{Arg, Call, FUNCTION, Family, Function, LowCardinality, Nulls};
use crate::expr::metered;
use arrow::array::{Array, ArrayRef, AsArray, Float64Array, Int64Array, ListArray, MapArray, StructArray, UInt64Array};
use arrow::datatypes::{DataType, Float32Type, Float64Type, UInt64Type};
use olly_types::views::with_nulls;
use olly_types::{Code, Error, Result, Type};
use std::sync::Arc;

const INTERNAL: Function = Function {
    family: Family::Internal,
    nulls: Nulls::Own,
    low_cardinality: LowCardinality::Own,
    arity: (1, 1),
    infer: none,
    ..FUNCTION
};

/// The mark of an ALIAS column (see `bind/marks.rs`).
pub const OF_ALIAS: Function = Function {
    name: "__ofAlias",
    arity: (2, 2),
    syntax: "__ofAlias(x, name)",
    description: "The value, as that of an ALIAS column.",
    never_fails: true,
    eval: |c| c.array(0),
    ..INTERNAL
};

/// Around a function of blocks whose rows are read under another `max_block_size` than the statement's (see `exec/blocks.rs`).
pub const IN_BLOCKS: Function = Function {
    name: "__inBlocks",
    arity: (2, 2),
    syntax: "__inBlocks(x, rows)",
    description: "The value, computed for so many rows at once.",
    deterministic: false,
    depends_on_block: |_| true,
    may_follow_sort: true,
    eval: |c| c.array(0),
    ..INTERNAL
};

pub const FUNCTIONS: &[Function] = &[
    OF_ALIAS,
    IN_BLOCKS,
    Function {
        name: "__plainText",
        syntax: "__plainText(x)",
        description: "What `toString` gives where no setting of formats was changed; where the result has texts inside, what a cast gives.",
        nulls: Nulls::Propagate,
        low_cardinality: LowCardinality::Dictionary,
        infer: |_| Ok(Type::String),
        eval: |c| {
            let plain = Call { context: &c.context.without_formats(), ..*c };
            if c.result.base().is_compound() {
                return convert(&c.array(0)?, &c.types[0], c.result.base(), plain.context, OnError::Fail);
            }
            super::composed::evaluate(&plain, |a, c| crate::bind::call_named("toString", a.to_vec(), c))
        },
        ..INTERNAL
    },
    Function {
        name: "__computed",
        arity: (2, 2),
        syntax: "__computed(x, text)",
        description: "1, once the value was computed without an error, which names the text as that of a TTL.",
        eval: |c| Ok(super::num::array(vec![1u8; c.rows])),
        ..INTERNAL
    },
    Function {
        name: "__orFalse",
        syntax: "__orFalse(condition)",
        description: "The condition, which does not hold in the rows for which it fails.",
        eval: |c| c.array(0),
        ..INTERNAL
    },
    Function {
        name: "__coerce",
        syntax: "__coerce(x)",
        description: "The value in a type that holds it.",
        never_fails: true,
        eval: coerce,
        ..INTERNAL
    },
    Function {
        name: "__retyped",
        syntax: "__retyped(x)",
        description: "A value from before its column's type changed, as CAST converts it where no setting was changed.",
        eval: retyped,
        ..INTERNAL
    },
    Function {
        name: "__inRange",
        syntax: "__inRange(x)",
        description: "A time as CAST converts it, but for one that is out of range, which is the end of that.",
        eval: in_range,
        ..INTERNAL
    },
    Function {
        name: "__sameSizes",
        arity: (3, 3),
        syntax: "__sameSizes(array, other, names)",
        description: "The first array; an error where the other column of its Nested has another length.",
        eval: same_sizes,
        ..INTERNAL
    },
    Function {
        name: "__inZones",
        arity: (3, usize::MAX),
        syntax: "__inZones(function, x, …, zone)",
        description: "What a function makes of each row in that row's time zone.",
        eval: super::zones::each,
        ..INTERNAL
    },
    Function {
        name: "__distinctElements",
        arity: (3, 3),
        syntax: "__distinctElements(tuple, other, differ)",
        description: "Whether no element is distinct from the other tuple's; with `differ`, whether one is.",
        eval: |c| super::composed::evaluate(c, crate::bind::distinct_elements),
        ..INTERNAL
    },
    Function {
        name: "__likePattern",
        arity: (2, 2),
        syntax: "__likePattern(pattern, escape)",
        description: "A pattern of LIKE whose escape character is another one, with the usual one.",
        nulls: Nulls::Propagate,
        low_cardinality: LowCardinality::Dictionary,
        infer: super::like_escape::pattern_type,
        eval: super::like_escape::usual_pattern,
        ..INTERNAL
    },
    Function {
        name: "__sortAscending",
        syntax: "__sortAscending(x)",
        description: "Integers in the order of floats, NaN last.",
        eval: |c| order(c, i64::MAX),
        ..INTERNAL
    },
    Function {
        name: "__sortDescending",
        syntax: "__sortDescending(x)",
        description: "Integers in the order of floats, NaN first.",
        eval: |c| order(c, i64::MIN),
        ..INTERNAL
    },
    Function {
        name: "__bits",
        syntax: "__bits(x)",
        description: "A float's bits, as keys of groups and joins.",
        eval: bits,
        ..INTERNAL
    },
    Function {
        name: "__fromBits",
        syntax: "__fromBits(x)",
        description: "The float of bits.",
        eval: from_bits,
        ..INTERNAL
    },
    Function {
        name: "__row",
        syntax: "__row(x)",
        description: "A nested value as bytes, which are equal where it is: a key of groups.",
        eval: |c| super::row_keys::written(&c.array(0)?, &c.types[0]),
        ..INTERNAL
    },
    Function {
        name: "__fromRow",
        syntax: "__fromRow(s)",
        description: "The value of such bytes.",
        eval: from_row,
        ..INTERNAL
    },
    Function {
        name: "__fromRows",
        syntax: "__fromRows(a)",
        description: "The values of an array of such bytes.",
        eval: from_rows,
        ..INTERNAL
    },
    Function {
        name: "__default",
        syntax: "__default(x)",
        description: "The type's default where an outer join found nothing.",
        eval: default,
        ..INTERNAL
    },
    Function {
        name: "__timeMember",
        syntax: "__timeMember(t)",
        description: "A date or time in the type of a set, NULL where that holds no such moment.",
        eval: |c| super::cast_time::member(&c.array(0)?, &c.types[0], c.result, c.context),
        ..INTERNAL
    },
    Function {
        name: "__partitionId",
        syntax: "__partitionId(key)",
        description: "partitionId of the elements of a tuple, which may be NULL.",
        eval: |c| match &c.types[0] {
            Type::Tuple(key) => {
                let types: Vec<Type> = key.iter().map(|(_, ty)| ty.clone()).collect();
                super::column_layout::partition_ids(c.array(0)?.as_struct().columns(), &types)
            }
            other => Err(super::num::illegal(other, "__partitionId")),
        },
        ..INTERNAL
    },
    Function {
        name: "__entries",
        syntax: "__entries(m)",
        description: "A map as an array of tuples.",
        eval: entries,
        ..INTERNAL
    },
    Function {
        name: "__fromEntries",
        syntax: "__fromEntries(a)",
        description: "The map of an array of tuples.",
        eval: from_entries,
        ..INTERNAL
    },
];

fn same_sizes(call: &Call<'_>) -> Result<ArrayRef> {
    let (array, other) = (call.array(0)?, call.array(1)?);
    let lists = array.as_list_opt::<i32>().zip(other.as_list_opt::<i32>());
    if lists.is_none_or(|(a, b)| a.offsets().lengths().eq(b.offsets().lengths())) {
        return Ok(array);
    }
    let names = String::from_utf8_lossy(Texts::of(call, 2)?.get(0)).into_owned();
    let text = format!("Elements {names} of a Nested data structure would have different array sizes");
    Err(Error::new(Code::SizesOfArraysDoNotMatch, text))
}

fn none(_: &[Arg]) -> Result<Type> {
    Err(Error::new(Code::UnknownFunction, "internal functions cannot be called by queries"))
}

fn coerce(c: &Call<'_>) -> Result<ArrayRef> {
    let from = c.types.first().cloned().unwrap_or(Type::Nothing);
    super::coerce::coerce_in(&c.array(0)?, &from, c.result, c.context)
}

fn retyped(c: &Call<'_>) -> Result<ArrayRef> {
    let from = c.types.first().unwrap_or(&Type::Nothing);
    convert(&c.array(0)?, from, c.result, &c.context.as_of_server()?, OnError::Fail).map_err(|e| {
        let message = format!("{}: while converting a stored value from type {from} to type {}", e.message, c.result);
        // A text that is no state is a wrong value, not damage: its column may get its former type back.
        let code = if e.code == Code::CorruptedData { Code::IncorrectData } else { e.code };
        Error { code, message, ..e }
    })
}

fn in_range(c: &Call<'_>) -> Result<ArrayRef> {
    let mut context = c.context.clone();
    context.modes.behind_times = super::BehindTimes::Ends;
    convert(&c.array(0)?, c.types.first().unwrap_or(&Type::Nothing), c.result, &context, OnError::Fail)
}

fn from_row(c: &Call<'_>) -> Result<ArrayRef> {
    let keys = Texts::of(c, 0)?;
    super::row_keys::read((0..c.rows).map(|row| keys.get(row)), c.result)
}

fn from_rows(c: &Call<'_>) -> Result<ArrayRef> {
    let bad = || Error::new(Code::LogicalError, "not an array of texts");
    let array = c.array(0)?;
    let (lists, DataType::List(field), Type::Array(item)) =
        (array.as_list_opt::<i32>(), c.result.carrier(), c.result.base())
    else {
        return Err(bad());
    };
    let (keys, offsets) =
        lists.map(|lists| olly_types::batch::trimmed(lists.values(), lists.offsets())).ok_or_else(bad)?;
    let values = super::row_keys::read(keys.as_binary_view_opt().ok_or_else(bad)?.bytes_iter(), item)?;
    Ok(Arc::new(ListArray::try_new(field, offsets, values, None).map_err(crate::expr::internal)?))
}

fn default(c: &Call<'_>) -> Result<ArrayRef> {
    let array = c.array(0)?;
    if array.null_count() == 0 && array.logical_null_count() == 0 {
        return with_nulls(&array, None);
    }
    if let Type::LowCardinality(inner) = c.result {
        let plain = metered::cast(&array, &inner.carrier()).map_err(crate::expr::internal)?;
        return olly_types::batch::dictionary_of(&fill(&plain, inner)?, inner);
    }
    fill(&array, c.result)
}

/// The array with the type's default for every null (of any carrier).
fn fill(array: &ArrayRef, ty: &Type) -> Result<ArrayRef> {
    let default = metered::array_of(&[olly_types::Value::default_of(ty)], ty)?;
    let both: Vec<&dyn Array> = vec![array.as_ref(), default.as_ref()];
    let picks: Vec<(usize, usize)> = (0..array.len()).map(|i| if array.is_null(i) { (1, 0) } else { (0, i) }).collect();
    let out = metered::interleave(&both, &picks).map_err(crate::expr::internal)?;
    with_nulls(&out, None)
}

fn floats(array: &ArrayRef) -> Result<Float64Array> {
    Ok(match array.data_type() {
        DataType::Float32 => array.as_primitive::<Float32Type>().unary(f64::from),
        DataType::Float64 => array.as_primitive::<Float64Type>().clone(),
        other => return Err(Error::new(Code::LogicalError, format!("{other} is no float"))),
    })
}

/// IEEE 754 total order on the numbers, -0 equal to 0, NaN at `nan`.
/// The type of `__sortAscending` and `__sortDescending`: floats are integers there, at any depth.
pub(crate) fn sort_type(ty: &Type) -> Type {
    match ty {
        Type::Float32 | Type::Float64 => Type::Int64,
        Type::Nullable(t) => Type::nullable(sort_type(t)),
        Type::LowCardinality(t) if t.base().is_float() => sort_type(t),
        Type::Array(t) => Type::array(sort_type(t)),
        Type::Map(k, v) => Type::map(sort_type(k), sort_type(v)),
        Type::Tuple(elements) => Type::Tuple(elements.iter().map(|(n, t)| (n.clone(), sort_type(t))).collect()),
        t => t.clone(),
    }
}

fn order(c: &Call<'_>, nan: i64) -> Result<ArrayRef> {
    ordered(&c.array(0)?, &c.types[0].without_names(), nan)
}

fn ordered(array: &ArrayRef, ty: &Type, nan: i64) -> Result<ArrayRef> {
    let internal = crate::expr::internal;
    let to = sort_type(ty);
    if to == *ty {
        return Ok(Arc::clone(array));
    }
    Ok(match (ty.base(), to.carrier()) {
        (base, _) if base.is_float() => {
            let plain = super::coerce::coerce(array, ty, ty.without_low_cardinality())?;
            let out: Int64Array = floats(&plain)?.unary(|f| {
                if f.is_nan() {
                    return nan;
                }
                let bits = (if f == 0.0 { 0.0 } else { f }).to_bits() as i64;
                bits ^ (((bits >> 63) as u64) >> 1) as i64
            });
            Arc::new(out)
        }
        (Type::Array(t), DataType::List(item)) => {
            let list = array.as_list::<i32>();
            let items = ordered(list.values(), t, nan)?;
            Arc::new(ListArray::try_new(item, list.offsets().clone(), items, None).map_err(internal)?)
        }
        (Type::Tuple(elements), DataType::Struct(fields)) => {
            let columns = array.as_struct().columns().iter().zip(elements.iter());
            let columns = columns.map(|(c, (_, t))| ordered(c, t, nan)).collect::<Result<_>>()?;
            let nulls = array.nulls().cloned();
            Arc::new(StructArray::try_new_with_length(fields, columns, nulls, array.len()).map_err(internal)?)
        }
        (Type::Map(k, v), DataType::Map(entries, _)) => {
            let DataType::Struct(fields) = entries.data_type().clone() else {
                return Err(Error::new(Code::LogicalError, "not a list of pairs"));
            };
            let map = array.as_map();
            let pairs = vec![ordered(map.keys(), k, nan)?, ordered(map.values(), v, nan)?];
            let pairs = StructArray::try_new(fields, pairs, None).map_err(internal)?;
            Arc::new(MapArray::try_new(entries, map.offsets().clone(), pairs, None, false).map_err(internal)?)
        }
        _ => Arc::clone(array),
    })
}

fn bits(c: &Call<'_>) -> Result<ArrayRef> {
    let out: UInt64Array = floats(&c.array(0)?)?.unary(f64::to_bits);
    Ok(Arc::new(out))
}

fn from_bits(c: &Call<'_>) -> Result<ArrayRef> {
    let array = c.array(0)?;
    let out: Float64Array = array.as_primitive::<UInt64Type>().unary(f64::from_bits);
    if *c.result.base() == Type::Float32 {
        return Ok(Arc::new(out.unary::<_, Float32Type>(|f| f as f32)));
    }
    Ok(Arc::new(out))
}

fn entries(c: &Call<'_>) -> Result<ArrayRef> {
    let array = c.array(0)?;
    let map =
        array.as_map_opt().ok_or_else(|| Error::new(Code::LogicalError, format!("{} is no map", array.data_type())))?;
    let DataType::List(item) = c.result.carrier() else { return Err(Error::new(Code::LogicalError, "not a list")) };
    let DataType::Struct(fields) = item.data_type().clone() else {
        return Err(Error::new(Code::LogicalError, "not a list of tuples"));
    };
    let pairs = StructArray::try_new(fields, map.entries().columns().to_vec(), None).map_err(crate::expr::internal)?;
    Ok(Arc::new(ListArray::try_new(item, map.offsets().clone(), Arc::new(pairs), None).map_err(crate::expr::internal)?))
}

fn from_entries(c: &Call<'_>) -> Result<ArrayRef> {
    let array = c.array(0)?;
    let bad = || Error::new(Code::LogicalError, "not a list of pairs");
    let list = array.as_list_opt::<i32>().ok_or_else(bad)?;
    let pairs = list.values().as_struct_opt().ok_or_else(bad)?;
    let DataType::Map(entries, _) = c.result.carrier() else { return Err(bad()) };
    let DataType::Struct(fields) = entries.data_type().clone() else { return Err(bad()) };
    let pairs = StructArray::try_new(fields, pairs.columns().to_vec(), None).map_err(crate::expr::internal)?;
    Ok(Arc::new(MapArray::try_new(entries, list.offsets().clone(), pairs, None, false).map_err(crate::expr::internal)?))
}
