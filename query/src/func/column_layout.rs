//! How ClickHouse lays a column out in memory, and how it names parts and partitions of a MergeTree.

use super::num::{array, illegal};
use super::text::{Texts, slices};
use super::{Call, FUNCTION, Family, Function, LowCardinality, Nulls, column_name};
use crate::expr::metered::{array_of, value_at};
use crate::expr::{internal, metered};
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};

const BASE: Function = Function { family: Family::Other, nulls: Nulls::Own, ..FUNCTION };
const WHOLE: Function = Function { low_cardinality: LowCardinality::Own, deterministic: false, arity: (1, 1), ..BASE };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "dumpColumnStructure",
        sees_nothing: true,
        syntax: "dumpColumnStructure(x)",
        description: "The type and ClickHouse's columns in memory that hold the block's values, with their sizes.",
        examples: &["SELECT dumpColumnStructure(materialize(toNullable(1)))"],
        infer: |_| Ok(Type::String),
        eval: |c| {
            let text = structure(c)?;
            slices(c.rows, |_| text.as_bytes())
        },
        ..WHOLE
    },
    Function {
        name: "lowCardinalityIndices",
        syntax: "lowCardinalityIndices(x)",
        description: "Where the value stands among the distinct ones of a LowCardinality column's block.",
        examples: &["SELECT lowCardinalityIndices(toLowCardinality('a'))"],
        infer: |a| match &a[0].ty {
            Type::LowCardinality(_) => Ok(Type::UInt64),
            ty => Err(illegal(ty, "lowCardinalityIndices")),
        },
        eval: |c| {
            let (places, _) = distinct(&values(c)?, &c.types[0]);
            Ok(array(places))
        },
        ..WHOLE
    },
    Function {
        name: "partitionId",
        aliases: &["partitionID"],
        arity: (1, usize::MAX),
        nulls: Nulls::Propagate,
        syntax: "partitionId(x, …)",
        description: "ClickHouse's name of the partition that has these values in its key.",
        examples: &["SELECT partitionId(toYYYYMM(toDate('2024-01-15')))"],
        infer: |a| match a.iter().find(|a| matches!(a.ty.base(), Type::AggregateFunction(_))) {
            Some(a) => Err(Error::unsupported(format!("partitionId of {}", a.ty))),
            None => Ok(Type::String),
        },
        eval: |c| partition_ids(&(0..c.args.len()).map(|i| c.array(i)).collect::<Result<Vec<ArrayRef>>>()?, c.types),
        ..BASE
    },
    Function {
        name: "mergeTreePartInfo",
        case_insensitive: true,
        arity: (1, 1),
        nulls: Nulls::Propagate,
        syntax: "mergeTreePartInfo(part)",
        description: "What the name of a part says: its partition, its first and last block, its level and mutation.",
        examples: &["SELECT mergeTreePartInfo('202401_1_5_2').max_block"],
        never_constant: |_| true,
        infer: |a| match a[0].ty.is_string() {
            true => Ok(part_type()),
            false => Err(illegal(&a[0].ty, "mergeTreePartInfo")),
        },
        eval: |c| {
            let names = Texts::of(c, 0)?;
            let info = |row| {
                let (texts, numbers) = part(names.get(row))?;
                Ok(Value::Tuple(texts.into_iter().map(Value::bytes).chain(numbers.map(Value::Int)).collect()))
            };
            array_of(&(0..c.rows).map(info).collect::<Result<Vec<Value>>>()?, c.result)
        },
        ..BASE
    },
    Function {
        name: "isMergeTreePartCoveredBy",
        case_insensitive: true,
        arity: (2, 2),
        nulls: Nulls::Propagate,
        low_cardinality: LowCardinality::Plain,
        syntax: "isMergeTreePartCoveredBy(part, other)",
        description: "Whether the other part has all that the part has, by their names.",
        examples: &["SELECT isMergeTreePartCoveredBy('all_1_2_0', 'all_1_5_1')"],
        never_constant: |_| true,
        infer: |a| match a.iter().find(|a| !a.ty.is_string()) {
            Some(a) => Err(illegal(&a.ty, "isMergeTreePartCoveredBy")),
            None => Ok(Type::UInt8),
        },
        eval: |c| {
            let (parts, others) = (Texts::of(c, 0)?, Texts::of(c, 1)?);
            let covered = |row| {
                let ([partition, ..], [first, last, level, mutation]) = part(parts.get(row))?;
                let ([whole, ..], [from, to, above, version]) = part(others.get(row))?;
                // Only a merge brings more blocks, and that raises the level.
                let raised = (from, to) == (first, last) || level < above || above == TOP_LEVEL;
                let inside = from <= first && last <= to && level <= above && raised && mutation <= version;
                Ok(u8::from(partition == whole && inside))
            };
            Ok(array((0..c.rows).map(covered).collect::<Result<Vec<u8>>>()?))
        },
        ..BASE
    },
    Function {
        name: "logTrace",
        volatile: Some(false),
        arity: (1, 1),
        deterministic: false,
        syntax: "logTrace('message')",
        description: "Writes the text to the server's log at its finest level; 0.",
        examples: &["SELECT logTrace('here')"],
        infer: |a| match (&a[0].ty, &a[0].constant) {
            (Type::String, Some(_)) => Ok(Type::UInt8),
            (Type::String, None) => {
                let text = "First argument for function logTrace must be Constant string";
                Err(Error::new(Code::IllegalTypeOfArgument, text))
            }
            (ty, _) => Err(illegal(ty, "logTrace")),
        },
        eval: |c| {
            if let Some(Value::Bytes(text)) = c.constant(0)? {
                tracing::trace!("{}", String::from_utf8_lossy(&text));
            }
            Ok(array(vec![0u8; c.rows]))
        },
        ..BASE
    },
];

/// The name of each row's partition, made once for a run of equal keys: a scan gives rows part by part.
pub(super) fn partition_ids(key: &[ArrayRef], types: &[Type]) -> Result<ArrayRef> {
    metered::hold_row(key)?;
    let (mut names, mut places) = (Vec::new(), Vec::new());
    for run in arrow::compute::partition(key).map_err(internal)?.ranges() {
        let values = key.iter().zip(types).map(|(column, ty)| Ok((value_at(column, run.start, ty)?, ty.clone())));
        places.resize(run.end, names.len() as u32);
        names.push(Value::bytes(crate::engine::partition_id(&values.collect::<Result<Vec<_>>>()?)));
    }
    metered::take(&array_of(&names, &Type::String)?, &array(places)).map_err(internal)
}

fn part_type() -> Type {
    let texts = ["partition_id", "prefix", "suffix"].map(|name| (Some(name.into()), Type::String));
    let numbers = ["min_block", "max_block", "level", "mutation"].map(|name| (Some(name.into()), Type::Int64));
    Type::Tuple(texts.into_iter().chain(numbers).collect())
}

/// The level of a name that stands for all parts in a range of blocks. Once it was the largest UInt32.
const TOP_LEVEL: i64 = 999_999_999;

/// The partition that a part's name begins with, and its numbers: blocks, level and mutation.
fn plain_part(name: &str) -> Option<(&str, [i64; 4])> {
    let mut words = name.split('_');
    let partition = words.next().filter(|word| !word.is_empty())?;
    let numbers = words.map(|word| word.parse().ok()).collect::<Option<Vec<i64>>>()?;
    let (first, last, level, mutation) = match *numbers.as_slice() {
        [first, last, level] => (first, last, level, 0),
        [first, last, level, mutation] => (first, last, level, mutation),
        _ => return None,
    };
    let level = if u32::try_from(level).ok()? == u32::MAX { TOP_LEVEL } else { level };
    (first <= last).then_some((partition, [first, last, level, mutation]))
}

/// The same of a part that may be detached (`broken_all_1_2_3_try1`): its partition, prefix and suffix, and its numbers.
fn part(name: &[u8]) -> Result<([&str; 3], [i64; 4])> {
    let parse = || {
        let name = std::str::from_utf8(name).ok()?;
        let (name, suffix) = name.rsplit_once('_').filter(|(_, last)| last.starts_with("try")).unwrap_or((name, ""));
        let (prefix, rest) = if plain_part(name).is_some() { ("", name) } else { name.split_once('_')? };
        plain_part(rest).map(|(partition, numbers)| ([partition, prefix, suffix], numbers))
    };
    parse().ok_or_else(|| {
        let text = format!("Invalid MergeTree part name: '{}'", String::from_utf8_lossy(name));
        Error::new(Code::BadArguments, text)
    })
}

fn values(call: &Call<'_>) -> Result<Vec<Value>> {
    let (column, ty) = (call.array(0)?, &call.types[0]);
    (0..call.rows).map(|row| value_at(&column, row, ty)).collect()
}

fn structure(call: &Call<'_>) -> Result<String> {
    let ty = &call.types[0];
    let columns = match call.constant(0)? {
        Some(value) => format!("Const(size = {}, {})", call.rows, layout(ty, &[value])?),
        None => layout(ty, &values(call)?)?,
    };
    Ok(format!("{ty}, {columns}"))
}

/// ClickHouse's columns for values of a type.
fn layout(ty: &Type, values: &[Value]) -> Result<String> {
    let size = values.len();
    Ok(match ty {
        Type::Nullable(t) => format!("Nullable(size = {size}, {}, UInt8(size = {size}))", layout(t, values)?),
        Type::LowCardinality(t) => {
            let (_, count) = distinct(values, ty);
            let inner = layout(t.base(), &vec![Value::Null; count])?;
            let places = if count <= 256 { "UInt8" } else { "UInt16" };
            format!("LowCardinality(size = {size}, {places}(size = {size}), Unique(size = {count}, {inner}))")
        }
        Type::Array(t) => {
            let lists = values.iter().filter_map(|v| if let Value::Array(items) = v { Some(items) } else { None });
            let items: Vec<Value> = lists.flat_map(|items| items.iter().cloned()).collect();
            format!("Array(size = {size}, UInt64(size = {size}), {})", layout(t, &items)?)
        }
        Type::Map(k, v) => {
            let maps = values.iter().filter_map(|v| if let Value::Map(pairs) = v { Some(pairs) } else { None });
            let (keys, items): (Vec<Value>, Vec<Value>) = maps.flat_map(|pairs| pairs.iter().cloned()).unzip();
            let pairs = format!("Tuple(size = {}, {}, {})", keys.len(), layout(k, &keys)?, layout(v, &items)?);
            format!("Map(size = {size}, Array(size = {size}, UInt64(size = {size}), {pairs}))")
        }
        Type::Tuple(elements) => {
            let mut out = format!("Tuple(size = {size}");
            for (i, (_, t)) in elements.iter().enumerate() {
                let part = |v: &Value| if let Value::Tuple(parts) = v { parts.get(i).cloned() } else { None };
                let parts: Vec<Value> = values.iter().map(|v| part(v).unwrap_or(Value::Null)).collect();
                out.push_str(", ");
                out.push_str(&layout(t, &parts)?);
            }
            out + ")"
        }
        Type::FixedString(_) => format!("FixedString(size = {size})"),
        other => format!("{}(size = {size})", column_name(other, false)?),
    })
}

/// The place of each value among the distinct ones, and the number of these: NULL and the default come first.
fn distinct(values: &[Value], ty: &Type) -> (Vec<u64>, usize) {
    let Type::LowCardinality(inner) = ty else { return (Vec::new(), 0) };
    let mut known = vec![Value::default_of(inner.base())];
    if inner.is_nullable() {
        known.insert(0, Value::Null);
    }
    let mut place = |value: &Value| match known.iter().position(|k| k == value) {
        Some(at) => at as u64,
        None => {
            known.push(value.clone());
            known.len() as u64 - 1
        }
    };
    let places = values.iter().map(&mut place).collect();
    (places, known.len())
}
