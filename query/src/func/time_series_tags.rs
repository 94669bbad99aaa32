//! Tags of time series as PromQL's operators change them. A query numbers each set of tags that it meets: such a group of tags is
//! quick to compare. The empty set is group 0.

use super::coerce::unpadded;
use super::label_replace::expand;
use super::num::{array, illegal, vals};
use super::regexp::Regex;
use super::search::regex_of;
use super::{Arg, Call, FUNCTION, Family, Function, LowCardinality, Nulls, PlainResult};
use crate::expr::meter;
use crate::expr::metered::{array_of, value_at};
use arrow::array::ArrayRef;
use olly_types::budget::Reservation;
use olly_types::{Code, Error, Result, Type, Value};
use parking_lot::Mutex;
use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

/// Tags by name; none is empty.
type Tags = Arc<BTreeMap<Arc<[u8]>, Arc<[u8]>>>;

/// The groups of tags that a query has met, and the series whose tags it stored.
#[derive(Debug, Default)]
pub struct Groups {
    /// Those from 1 on.
    all: Vec<Tags>,
    numbers: HashMap<Tags, u64>,
    series: HashMap<String, u64>,
    held: Option<Reservation>,
}

/// Shared by all threads of a query.
pub type Known = Arc<Mutex<Groups>>;

const BASE: Function = Function {
    family: Family::Other,
    low_cardinality: LowCardinality::Plain,
    // Numbers of groups mean something within the query alone.
    deterministic: false,
    ..FUNCTION
};

macro_rules! changes {
    ($name:literal, $arity:literal, $args:literal, $doc:literal, $example:literal, $change:expr) => {
        Function {
            name: $name,
            arity: ($arity, $arity),
            syntax: concat!($name, $args),
            description: $doc,
            examples: &[concat!(
                "SELECT timeSeriesGroupToTags(",
                $name,
                "(timeSeriesTagsToGroup([('a', '1'), ('b', '2')]), ",
                $example,
                "))"
            )],
            infer: |a| group_and_names(a, $name).map(|()| Type::UInt64),
            eval: |c| changed(c, $name, $change),
            low_cardinality: LowCardinality::Dictionary,
            ..BASE
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "timeSeriesTagsToGroup",
        low_cardinality: LowCardinality::Dictionary,
        arity: (1, usize::MAX),
        nulls: Nulls::Own,
        syntax: "timeSeriesTagsToGroup(tags[, name, value, …])",
        description: "The query's number for a set of tags: an array of pairs or a map, and others beside them. Without tags it is 0.",
        examples: &["SELECT timeSeriesTagsToGroup([('region', 'eu')], '__name__', 'up')"],
        infer: |a| tags_type(a, "timeSeriesTagsToGroup").map(|()| Type::UInt64),
        eval: |c| {
            let number = |row| tags_of(c, 0, row, "timeSeriesTagsToGroup").and_then(|tags| number(c, tags));
            Ok(array((0..c.rows).map(number).collect::<Result<Vec<u64>>>()?))
        },
        ..BASE
    },
    Function {
        name: "timeSeriesTagsToMap",
        arity: (1, usize::MAX),
        nulls: Nulls::Own,
        deterministic: true,
        syntax: "timeSeriesTagsToMap(tags[, name, value, …])",
        description: "The tags as one map by their names, without empty ones.",
        examples: &["SELECT timeSeriesTagsToMap([('region', 'eu'), ('env', '')], '__name__', 'up')"],
        infer: |a| tags_type(a, "timeSeriesTagsToMap").map(|()| Type::map(Type::String, Type::String)),
        eval: |c| {
            let map = |row| {
                let tags = tags_of(c, 0, row, "timeSeriesTagsToMap")?;
                let pair = |(name, value): (&Arc<[u8]>, &Arc<[u8]>)| (Value::bytes(name), Value::bytes(value));
                Ok(Value::Map(tags.iter().map(pair).collect()))
            };
            array_of(&(0..c.rows).map(map).collect::<Result<Vec<_>>>()?, c.result)
        },
        ..BASE
    },
    Function {
        name: "timeSeriesGroupToTags",
        aliases: &["timeSeriesTagsGroupToTags"],
        arity: (1, 1),
        syntax: "timeSeriesGroupToTags(group)",
        description: "Names and values of the tags of a group, by name.",
        examples: &["SELECT timeSeriesGroupToTags(timeSeriesTagsToGroup([('region', 'eu')]))"],
        infer: |a| group_and_names(a, "timeSeriesGroupToTags").map(|()| pairs_type()),
        eval: |c| {
            let groups = vals::<u64>(c, 0)?;
            let pairs = |row| group(c, groups.get(row)).map(|tags| pairs(&tags));
            array_of(&(0..c.rows).map(pairs).collect::<Result<Vec<_>>>()?, c.result)
        },
        ..BASE
    },
    Function {
        name: "timeSeriesExtractTag",
        low_cardinality: LowCardinality::Dictionary,
        arity: (2, 2),
        syntax: "timeSeriesExtractTag(group, name)",
        description: "The value of a tag of a group, NULL where it has none.",
        examples: &["SELECT timeSeriesExtractTag(timeSeriesTagsToGroup([('region', 'eu')]), 'region')"],
        infer: |a| group_and_names(a, "timeSeriesExtractTag").map(|()| Type::nullable(Type::String)),
        eval: |c| {
            let names = Names::of(c, "timeSeriesExtractTag")?;
            let name = names.text(1)?;
            names.given(&name)?;
            let groups = vals::<u64>(c, 0)?;
            let value = |row| Ok(group(c, groups.get(row))?.get(&name).map_or(Value::Null, Value::bytes));
            array_of(&(0..c.rows).map(value).collect::<Result<Vec<_>>>()?, &Type::nullable(Type::String))
        },
        ..BASE
    },
    changes!("timeSeriesRemoveTag", 2, "(group, name)", "The group without a tag.", "'a'", |names, tags, _| {
        let name = names.text(1)?;
        names.given(&name)?;
        tags.remove(&name);
        Ok(())
    }),
    changes!("timeSeriesRemoveTags", 2, "(group, names)", "The group without some tags.", "['a']", |names, tags, _| {
        for name in names.list(1)? {
            names.given(&name)?;
            tags.remove(&name);
        }
        Ok(())
    }),
    changes!(
        "timeSeriesRemoveAllTagsExcept",
        2,
        "(group, names)",
        "The group with no tags but these.",
        "['a']",
        |names, tags, _| {
            let kept = names.list(1)?;
            kept.iter().try_for_each(|name| names.given(name))?;
            tags.retain(|name, _| kept.contains(name));
            Ok(())
        }
    ),
    changes!(
        "timeSeriesCopyTag",
        3,
        "(group, from, name)",
        "The group with a tag as another group has it, or without where that lacks it.",
        "timeSeriesTagsToGroup([('a', '3')]), 'a'",
        |names, tags, from| names.copy(&[names.text(2)?], tags, from)
    ),
    changes!(
        "timeSeriesCopyTags",
        3,
        "(group, from, names)",
        "The group with some tags as another group has them, or without where that lacks them.",
        "timeSeriesTagsToGroup([('a', '3')]), ['a', 'b']",
        |names, tags, from| names.copy(&names.list(2)?, tags, from)
    ),
    changes!(
        "timeSeriesJoinTags",
        4,
        "(group, name, separator, names)",
        "The group with one more tag, the values of others with a separator between them: PromQL's label_join.",
        "'c', ',', ['a', 'b']",
        |names, tags, _| {
            let (name, separator, parts) = (names.text(1)?, names.text(2)?, names.list(3)?);
            parts.iter().chain([&name]).try_for_each(|name| names.given(name))?;
            let values: Vec<&[u8]> =
                parts.iter().map(|name| tags.get(name).map_or(&[][..], |value| &**value)).collect();
            meter::room(values.iter().map(|value| value.len() + separator.len()).sum())?;
            let joined = values.join(&*separator);
            put(tags, name, joined.into());
            Ok(())
        }
    ),
    changes!(
        "timeSeriesReplaceTag",
        5,
        "(group, name, replacement, source, regex)",
        "The group with one more tag, the replacement ($1 for a part), where a tag matches a regular expression: PromQL's label_replace.",
        "'c', 'x$1', 'a', '(.*)'",
        |names, tags, _| {
            let (name, source) = (names.text(1)?, names.text(3)?);
            names.given(&name)?;
            let value = tags.get(&source).cloned().unwrap_or_else(|| [].into());
            let regex = names.regex(4)?;
            let mut found = regex.groups();
            if regex.captures_at(&mut found, &value, 0)?.is_none() {
                return Ok(());
            }
            let (replacement, mut replaced) = (names.text(2)?, Vec::new());
            let parts = replacement.iter().filter(|b| **b == b'$').count();
            meter::room(parts.saturating_mul(value.len()).saturating_add(replacement.len()))?;
            expand(&found, &value, &replacement, &mut replaced);
            put(tags, name, replaced.into());
            Ok(())
        }
    ),
    Function {
        name: "timeSeriesStoreTags",
        volatile: Some(false),
        low_cardinality: LowCardinality::Dictionary,
        arity: (2, usize::MAX),
        nulls: Nulls::Own,
        syntax: "timeSeriesStoreTags(id, tags[, name, value, …])",
        description: "The id; the query remembers the tags of its series.",
        examples: &["SELECT timeSeriesStoreTags(7, [('region', 'eu')], '__name__', 'up')"],
        plain_result: PlainResult::Whole,
        infer: |a| {
            if a[0].ty == Type::nullable(Type::Nothing) {
                return Err(illegal(&a[0].ty, "timeSeriesStoreTags"));
            }
            tags_type(&a[1..], "timeSeriesStoreTags").map(|()| a[0].ty.clone())
        },
        eval: store,
        ..BASE
    },
    Function {
        name: "timeSeriesIdToTags",
        arity: (1, 1),
        syntax: "timeSeriesIdToTags(id)",
        description: "The tags that timeSeriesStoreTags stored for a series.",
        examples: &["SELECT timeSeriesIdToTags(timeSeriesStoreTags(7, [('region', 'eu')]))"],
        infer: |_| Ok(pairs_type()),
        eval: |c| {
            let pairs = |number: u64| group(c, number).map(|tags| pairs(&tags));
            array_of(&stored(c)?.into_iter().map(pairs).collect::<Result<Vec<_>>>()?, c.result)
        },
        ..BASE
    },
    Function {
        name: "timeSeriesIdToGroup",
        aliases: &["timeSeriesIdToTagsGroup"],
        arity: (1, 1),
        syntax: "timeSeriesIdToGroup(id)",
        description: "The group of the tags that timeSeriesStoreTags stored for a series.",
        examples: &["SELECT timeSeriesIdToGroup(timeSeriesStoreTags(7, [('region', 'eu')]))"],
        infer: |_| Ok(Type::UInt64),
        eval: |c| Ok(array(stored(c)?)),
        ..BASE
    },
    Function {
        name: "timeSeriesThrowDuplicateSeriesIf",
        arity: (2, 2),
        syntax: "timeSeriesThrowDuplicateSeriesIf(condition, group)",
        description: "0; an error that names the group's tags where the condition is met.",
        examples: &["SELECT timeSeriesThrowDuplicateSeriesIf(0, timeSeriesTagsToGroup([('region', 'eu')]))"],
        infer: |a| match (&a[0].ty, &a[1].ty) {
            (condition, Type::UInt64) if condition.is_number() => Ok(Type::UInt8),
            (condition, _) if !condition.is_number() => Err(illegal(condition, "timeSeriesThrowDuplicateSeriesIf")),
            (_, other) => Err(illegal(other, "timeSeriesThrowDuplicateSeriesIf")),
        },
        eval: |c| {
            let (hit, groups) = (super::logical::truth(&c.array(0)?)?, vals::<u64>(c, 1)?);
            let Some(row) = (0..c.rows).find(|row| hit.value(*row)) else { return Ok(array(vec![0u8; c.rows])) };
            let tags = shown(&*group(c, groups.get(row))?);
            let text = format!(
                "Multiple series have the same tags {tags}, duplicate series in the same result set are not allowed"
            );
            Err(Error::new(Code::CannotExecutePromqlQuery, text))
        },
        ..BASE
    },
];

fn pairs_type() -> Type {
    Type::array(Type::tuple([Type::String, Type::String]))
}

fn pairs(tags: &Tags) -> Value {
    let pair = |(name, value): (&Arc<[u8]>, &Arc<[u8]>)| {
        Value::Tuple([Value::Bytes(Arc::clone(name)), Value::Bytes(Arc::clone(value))].into())
    };
    Value::Array(tags.iter().map(pair).collect())
}

/// Tags as messages show them.
fn shown(tags: &BTreeMap<Arc<[u8]>, Arc<[u8]>>) -> String {
    let text = |b: &[u8]| olly_types::text::quote(&String::from_utf8_lossy(b));
    let pairs: Vec<String> = tags.iter().map(|(name, value)| format!("{}: {}", text(name), text(value))).collect();
    format!("{{{}}}", pairs.join(", "))
}

fn put(tags: &mut BTreeMap<Arc<[u8]>, Arc<[u8]>>, name: Arc<[u8]>, value: Arc<[u8]>) {
    if value.is_empty() {
        tags.remove(&name);
    } else {
        tags.insert(name, value);
    }
}

/// Whether the arguments are tags: an array of pairs, a map or NULL, and texts two by two.
fn tags_type(args: &[Arg], function: &str) -> Result<()> {
    let text = |t: &Type| t.base().is_string();
    let first = args.first().map_or(&Type::Nothing, |a| &a.ty);
    let fine = match first {
        Type::Array(pair) => match &**pair {
            Type::Tuple(parts) => parts.len() == 2 && parts.iter().all(|(_, t)| text(t)),
            pair => *pair == Type::Nothing,
        },
        Type::Map(name, value) => text(name) && text(value),
        other => *other == Type::nullable(Type::Nothing),
    };
    if !fine {
        return Err(illegal(first, function));
    }
    if args.len().is_multiple_of(2) {
        let text = format!("Expected odd number of arguments of function {function}");
        return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
    }
    match args.iter().skip(1).find(|a| !text(&a.ty) && a.ty != Type::nullable(Type::Nothing)) {
        Some(other) => Err(illegal(&other.ty, function)),
        None => Ok(()),
    }
}

/// A row's tags, of the arguments from `from` on.
fn tags_of(call: &Call<'_>, from: usize, row: usize, function: &str) -> Result<Tags> {
    let mut tags = BTreeMap::new();
    let mut add = |name: &Value, value: &Value| {
        let (name, value) =
            (unpadded(name.as_bytes().unwrap_or_default()), unpadded(value.as_bytes().unwrap_or_default()));
        if name.is_empty() {
            return Err(nameless(function));
        }
        if value.is_empty() {
            return Ok(());
        }
        match tags.insert(Arc::from(name), Arc::from(value)) {
            Some(other) if *other != *value => {
                let text = |b: &[u8]| olly_types::text::quote(&String::from_utf8_lossy(b));
                let (name, a, b) = (text(name), text(&other), text(value));
                let text = format!(
                    "Found two tags with the same name {name} but different values {a} and {b} while executing function {function}"
                );
                Err(Error::new(Code::BadArguments, text))
            }
            _ => Ok(()),
        }
    };
    match &value_in(call, from, row)? {
        Value::Array(pairs) => {
            for pair in pairs.iter() {
                if let Value::Tuple(pair) = pair
                    && let [name, value] = &**pair
                {
                    add(name, value)?;
                }
            }
        }
        Value::Map(pairs) => pairs.iter().try_for_each(|(name, value)| add(name, value))?,
        _ => {}
    }
    for i in (from + 1..call.args.len()).step_by(2) {
        add(&value_in(call, i, row)?, &value_in(call, i + 1, row)?)?;
    }
    Ok(Arc::new(tags))
}

fn nameless(function: &str) -> Error {
    Error::new(Code::BadArguments, format!("Function {function} must not be called with an empty tag name"))
}

fn value_in(call: &Call<'_>, i: usize, row: usize) -> Result<Value> {
    match &call.args[i] {
        super::Column::Array(a) => value_at(a, row, &call.types[i]),
        super::Column::Const(a) => value_at(a, 0, &call.types[i]),
        super::Column::Lambda(_) => Ok(Value::Null),
    }
}

/// The number of a set of tags, a new one where the query has not met it.
fn number(call: &Call<'_>, tags: Tags) -> Result<u64> {
    if tags.is_empty() {
        return Ok(0);
    }
    let mut known = call.context.tags.lock();
    if let Some(number) = known.numbers.get(&tags) {
        return Ok(*number);
    }
    // Each is in the list and in the table, and a text has its counts.
    let bytes: usize = tags.iter().map(|(name, value)| name.len() + value.len() + 96).sum();
    hold(&mut known, call, bytes + 64)?;
    known.all.push(Arc::clone(&tags));
    let number = known.all.len() as u64;
    known.numbers.insert(tags, number);
    Ok(number)
}

fn hold(known: &mut Groups, call: &Call<'_>, bytes: usize) -> Result<()> {
    known.held.get_or_insert_with(|| call.context.memory.empty()).grow(bytes as u64)?;
    Ok(())
}

/// The tags of a group.
fn group(call: &Call<'_>, number: u64) -> Result<Tags> {
    let Some(place) = number.checked_sub(1) else { return Ok(Tags::default()) };
    let known = call.context.tags.lock();
    known.all.get(place as usize).cloned().ok_or_else(|| {
        let text = format!("Group {number} is out of bounds, must be between 0 and {}", known.all.len());
        Error::new(Code::BadArguments, text)
    })
}

/// The first argument is a group, a second one may be one, and the others are constant texts or lists of them.
fn group_and_names(args: &[Arg], function: &str) -> Result<()> {
    let copies = function.starts_with("timeSeriesCopy");
    for (i, arg) in args.iter().enumerate() {
        let list = function.ends_with("Tags") || function.ends_with("Except");
        let fine = match &arg.ty {
            Type::UInt64 => i == 0 || (i == 1 && copies),
            Type::Array(item) => i + 1 == args.len() && list && (item.is_string() || **item == Type::Nothing),
            ty => i > usize::from(copies) && ty.is_string() && !(list && i + 1 == args.len()),
        };
        if !fine {
            return Err(illegal(&arg.ty, function));
        }
    }
    Ok(())
}

/// The constant arguments behind a group.
struct Names<'c> {
    call: &'c Call<'c>,
    function: &'static str,
    constants: Vec<Option<Value>>,
    regex: std::cell::OnceCell<Regex>,
}

impl<'c> Names<'c> {
    fn of(call: &'c Call<'c>, function: &'static str) -> Result<Names<'c>> {
        let constants = (0..call.args.len()).map(|i| call.constant(i)).collect::<Result<_>>()?;
        Ok(Names { call, function, constants, regex: std::cell::OnceCell::new() })
    }
    fn constant(&self, i: usize) -> Result<&Value> {
        self.constants.get(i).and_then(Option::as_ref).ok_or_else(|| {
            let text = format!("Argument at index {i} for function {} must be constant", self.function);
            Error::new(Code::IllegalColumn, text)
        })
    }
    fn text(&self, i: usize) -> Result<Arc<[u8]>> {
        Ok(self.constant(i)?.as_bytes().unwrap_or_default().into())
    }
    fn list(&self, i: usize) -> Result<Vec<Arc<[u8]>>> {
        let Value::Array(names) = self.constant(i)? else { return Err(illegal(&self.call.types[i], self.function)) };
        Ok(names.iter().map(|name| name.as_bytes().unwrap_or_default().into()).collect())
    }
    fn given(&self, name: &[u8]) -> Result<()> {
        if name.is_empty() { Err(nameless(self.function)) } else { Ok(()) }
    }
    /// Of a whole value. Unlike in other functions, `.` is no line break.
    fn regex(&self, i: usize) -> Result<&Regex> {
        if let Some(regex) = self.regex.get() {
            return Ok(regex);
        }
        let pattern = self.text(i)?;
        let invalid = |e: Error| {
            let text = format!("Invalid regular expression '{}': {}", String::from_utf8_lossy(&pattern), e.message);
            if e.is_cut_short() { e } else { Error::new(Code::BadArguments, text) }
        };
        regex_of(&pattern, false).map_err(invalid)?;
        let regex = regex_of(&[b"^(?-s:", &*pattern, b")$"].concat(), false).map_err(invalid)?;
        Ok(self.regex.get_or_init(|| regex))
    }
    fn copy(&self, names: &[Arc<[u8]>], tags: &mut BTreeMap<Arc<[u8]>, Arc<[u8]>>, from: &Tags) -> Result<()> {
        for name in names {
            self.given(name)?;
            put(tags, Arc::clone(name), from.get(name).cloned().unwrap_or_else(|| [].into()));
        }
        Ok(())
    }
}

/// What a function does to the tags of a group, with those of the group behind it, if one is there.
type Change = fn(&Names<'_>, &mut BTreeMap<Arc<[u8]>, Arc<[u8]>>, &Tags) -> Result<()>;

fn changed(call: &Call<'_>, function: &'static str, change: Change) -> Result<ArrayRef> {
    let names = Names::of(call, function)?;
    let groups = vals::<u64>(call, 0)?;
    let others = if call.types.get(1) == Some(&Type::UInt64) { Some(vals::<u64>(call, 1)?) } else { None };
    let mut made: HashMap<(u64, u64), u64> = HashMap::new();
    let mut out = Vec::with_capacity(call.rows);
    for row in 0..call.rows {
        let pair = (groups.get(row), others.as_ref().map_or(0, |o| o.get(row)));
        let number = match made.get(&pair) {
            Some(number) => *number,
            None => {
                let mut tags = (*group(call, pair.0)?).clone();
                change(&names, &mut tags, &group(call, pair.1)?)?;
                let number = number(call, Arc::new(tags))?;
                made.insert(pair, number);
                number
            }
        };
        out.push(number);
    }
    Ok(array(out))
}

/// What stands for a series in the table: equal ids of different types are different series.
fn key(ty: &Type, id: &Value) -> String {
    format!("{} {id:?}", ty.base())
}

fn store(call: &Call<'_>) -> Result<ArrayRef> {
    for row in 0..call.rows {
        let id = value_in(call, 0, row)?;
        if id.is_null() {
            continue;
        }
        let tags = tags_of(call, 1, row, "timeSeriesStoreTags")?;
        let (group_number, key) = (number(call, Arc::clone(&tags))?, key(&call.types[0], &id));
        let mut known = call.context.tags.lock();
        match known.series.get(&key).copied() {
            Some(before) if before != group_number => {
                drop(known);
                let text = format!(
                    "Cannot add identifier {} with tags {} because it was added before with tags {}",
                    key.split_once(' ').map_or("", |(_, id)| id),
                    shown(&tags),
                    shown(&*group(call, before)?)
                );
                return Err(Error::new(Code::BadArguments, text));
            }
            Some(_) => {}
            None => {
                hold(&mut known, call, key.len() + 48)?;
                known.series.insert(key, group_number);
            }
        }
    }
    call.array(0)
}

/// The groups of the series that the argument names.
fn stored(call: &Call<'_>) -> Result<Vec<u64>> {
    let unknown = |key: &str| {
        let id = key.split_once(' ').map_or("", |(_, id)| id);
        Error::new(Code::BadArguments, format!("Unknown identifier {id}"))
    };
    let find = |row| {
        let key = key(&call.types[0], &value_in(call, 0, row)?);
        let found = call.context.tags.lock().series.get(&key).copied();
        found.ok_or_else(|| unknown(&key))
    };
    (0..call.rows).map(find).collect()
}
