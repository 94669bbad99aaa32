//! States as values: -State gives them, -Merge takes them, and types name the functions whose they are. Their bytes are laid
//! out in docs/formats/states.md.
//!
//! Invariant: two types whose states may be merged have states of one layout ([`same_states`]).

use super::around::{feeding, finishing};
use super::rows::{ARRAY, IF, items};
use super::{COMBINATOR, Combinator, Combined, Resolved, resolve};
use crate::agg::States;
use crate::agg::bitmap::is_of_sets;
use crate::agg::group_concat::with_texts;
use crate::expr::meter;
use arrow::array::{ArrayRef, AsArray, BinaryViewBuilder};
use olly_types::ty::StateOf;
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

/// First byte of a state as a value. A value without bytes is the state of no rows.
pub const VERSION: u8 = 1;

/// Bytes of states after which memory is asked for.
const ASK_BYTES: usize = 256 << 10;

pub const STATE: Combinator = Combinator {
    name: "State",
    description: "The state in place of the result, for -Merge.",
    takes_null: true,
    infer: |inner, parameters, types| {
        let result = inner.result(parameters, types)?;
        Ok(match types {
            _ if inner.has_no_state(types, &result) => result,
            // A merged state is one of the function that is called, which may ask for other levels.
            [Type::AggregateFunction(state)] if inner.ends_with(MERGE.name) => {
                let name = inner.name();
                let merged = name.strip_suffix(MERGE.name).unwrap_or(&name);
                let arguments: Vec<Type> = state.arguments.iter().map(Type::without_inner_dictionaries).collect();
                Type::AggregateFunction(Arc::new(StateOf::new(merged, parameters, &arguments)))
            }
            // What is made of several sets is one.
            [state] if is_of_sets(&inner.name()) => state.clone(),
            _ => Type::AggregateFunction(Arc::new(StateOf::new(&inner.name(), parameters, types))),
        })
    },
    create: |inner, parameters, types| {
        let states = inner.states(parameters, types)?;
        Ok(match inner.result(parameters, types)? {
            result if inner.has_no_state(types, &result) => states,
            _ => finishing(states, |states, from, to| saved(states, from, to)),
        })
    },
    ..COMBINATOR
};

pub const MERGE: Combinator = Combinator {
    name: "Merge",
    description: "The result of states that -State gave.",
    takes_null: true,
    infer: |inner, parameters, types| inner.result(parameters, &arguments(inner, parameters, types)?),
    create: |inner, parameters, types| {
        Ok(feeding(inner.states(parameters, &arguments(inner, parameters, types)?)?, merge))
    },
    ..COMBINATOR
};

pub const SIMPLE_STATE: Combinator = Combinator {
    name: "SimpleState",
    description: "The result, with the function's name in its type.",
    takes_null: true,
    infer: |inner, parameters, types| {
        let (name, result) = (inner.name(), inner.result(parameters, types)?);
        simple(&name)?;
        Ok(Type::SimpleAggregateFunction(
            StateOf::new(&name, parameters, &[]).call(),
            // ClickHouse makes the type of its name, which does not tell the server's zone from the session's.
            Arc::new(result.unnamed().in_session_zone()),
        ))
    },
    create: |inner, parameters, types| inner.states(parameters, types),
    ..COMBINATOR
};

/// Functions whose results are their states.
const SIMPLE: &[&str] = &[
    "any",
    "any_respect_nulls",
    "anyLast",
    "anyLast_respect_nulls",
    "min",
    "max",
    "sum",
    "sumWithOverflow",
    "groupBitAnd",
    "groupBitOr",
    "groupBitXor",
    "sumMap",
    "minMap",
    "maxMap",
    "groupArrayArray",
    "groupArrayLastArray",
    "groupUniqArrayArray",
    "groupUniqArrayArrayMap",
    "sumMappedArrays",
    "minMappedArrays",
    "maxMappedArrays",
];

fn simple(name: &str) -> Result<()> {
    if SIMPLE.contains(&name) {
        return Ok(());
    }
    let text = format!("Unsupported aggregate function {name}, supported functions are {}", SIMPLE.join(","));
    Err(Error::new(Code::BadArguments, text))
}

/// The states of groups as values.
fn saved(states: &mut dyn States, from: usize, to: usize) -> Result<ArrayRef> {
    let mut out = BinaryViewBuilder::with_capacity(to - from);
    let mut state = Vec::new();
    let (mut bytes, mut asked) = (0, 0);
    for group in from..to {
        state.clear();
        state.push(VERSION);
        states.save(group, &mut state)?;
        bytes += state.len();
        if bytes - asked > ASK_BYTES {
            meter::more(bytes - asked)?;
            asked = bytes;
        }
        if u32::try_from(state.len()).is_err() {
            return Err(Error::new(Code::TooLargeStringSize, "a state of an aggregate function has more than 4 GiB"));
        }
        out.append_value(&state);
    }
    Ok(Arc::new(out.finish()))
}

/// The function's own bytes of a state as a value; None for that of no rows.
pub fn bytes(value: &[u8]) -> Result<Option<&[u8]>> {
    match value.split_first() {
        None => Ok(None),
        Some((&VERSION, state)) => Ok(Some(state)),
        Some((version, _)) => {
            let text = format!(
                "a state of an aggregate function has version {version}, this build reads {VERSION}; states that ClickHouse or its clients have made cannot be read"
            );
            Err(Error::new(Code::CorruptedData, text))
        }
    }
}

fn merge(states: &mut dyn States, args: &[ArrayRef], groups: &[u32], total: usize) -> Result<()> {
    let column = args.first().and_then(|a| a.as_binary_view_opt());
    let column = column.ok_or_else(|| Error::new(Code::LogicalError, "-Merge over no states"))?;
    let (mut merged, mut asked) = (0, states.bytes());
    for (value, group) in column.iter().zip(groups) {
        if let Some(state) = bytes(value.unwrap_or_default())? {
            states.merge(state, *group as usize, total)?;
        }
        merged += value.map_or(0, <[u8]>::len);
        if merged > ASK_BYTES {
            let bytes = states.bytes();
            meter::more(bytes.saturating_sub(asked))?;
            (merged, asked) = (0, bytes);
        }
    }
    Ok(())
}

/// The function that -If and -Array give rows to, with the types that it gets: its states are theirs.
fn fed(name: &str, arguments: Vec<Type>) -> (String, Vec<Type>) {
    let found = Combined::find(name);
    let Some(Combined::With(outer, inner)) = found.as_deref() else { return (name.to_string(), arguments) };
    let own = match arguments.split_last() {
        // Any Nullable argument adds a byte to the state.
        Some((condition, others)) if outer.name == IF.name => {
            (!condition.is_nullable() || others.iter().any(Type::is_nullable)).then(|| others.to_vec())
        }
        Some(_) if outer.name == ARRAY.name => items(name, &arguments).ok(),
        _ => None,
    };
    match own {
        Some(own) => fed(&inner.name(), own),
        None => (name.to_string(), arguments),
    }
}

/// A type by the values that it holds: without names, zones and dictionaries, and a decimal with all digits of its width.
pub fn held(ty: &Type) -> Type {
    match ty.unnamed().without_low_cardinality() {
        Type::Bool => Type::UInt8,
        Type::Nullable(t) => Type::nullable(held(t)),
        Type::Array(t) => Type::array(held(t)),
        Type::Map(k, v) => Type::map(held(k), held(v)),
        Type::Tuple(elements) => Type::tuple(elements.iter().map(|(_, t)| held(t))),
        other => other.with_all_digits().with_zones(&|_| None),
    }
}

/// The function's name and parameters as far as they decide the layout of a state, and its arguments by what they hold.
fn layout(state: &StateOf) -> Result<StateOf> {
    let (function, mut arguments) = fed(&state.function, state.arguments.iter().map(held).collect());
    let function = function.replacen("quantiles", "quantile", 1);
    let mut parameters = state.parameters()?;
    if function.starts_with("quantile") {
        // Levels are asked for at the end. What stands before them, and behind them for -Resample, is the state's.
        let own = usize::from(function.starts_with("quantileGK") || function.starts_with("quantileDD"));
        let behind = if function.contains("Resample") { 3 } else { 0 };
        let levels = own.min(parameters.len())..parameters.len().saturating_sub(behind).max(own.min(parameters.len()));
        parameters.drain(levels);
    }
    // So is the pattern: a state has the events.
    if matches!(function.as_str(), "sequenceMatch" | "sequenceCount" | "sequenceMatchEvents") {
        parameters.clear();
    }
    arguments = with_texts(&function, &arguments).iter().map(held).collect();
    if function == "count" && !arguments.iter().any(Type::is_nullable) {
        arguments.clear();
    }
    Ok(StateOf::new(&function, &parameters, &arguments))
}

/// Whether states of one type are states of the other.
pub fn same_states(a: &StateOf, b: &StateOf) -> Result<bool> {
    Ok(a == b || layout(a)? == layout(b)?)
}

/// Where both are counts, whether each is of Nullable values: such a state begins with a byte that tells a group without values.
fn marks_of_counts(from: &StateOf, to: &StateOf) -> Result<Option<(bool, bool)>> {
    let mark = |state| layout(state).map(|own| (*own.function == *"count").then_some(!own.arguments.is_empty()));
    Ok(mark(from)?.zip(mark(to)?))
}

/// Whether CAST makes such states of values of a type.
pub fn is_made_of(to: &StateOf, from: &Type) -> Result<bool> {
    match from.base().unnamed() {
        Type::AggregateFunction(from) => Ok(same_states(from, to)? || marks_of_counts(from, to)?.is_some()),
        other => Ok(matches!(other, Type::String | Type::Nothing)),
    }
}

/// States as those of another type, which [`is_made_of`] them.
pub fn converted(array: &ArrayRef, from: &StateOf, to: &StateOf) -> Result<ArrayRef> {
    let marks = marks_of_counts(from, to).ok().flatten().filter(|(had, has)| had != has);
    let Some((states, (had_mark, _))) = array.as_binary_view_opt().zip(marks) else {
        return Ok(Arc::clone(array));
    };
    let mut out = BinaryViewBuilder::with_capacity(array.len());
    for state in states {
        match bytes(state.unwrap_or_default())? {
            Some([_, count @ ..]) if had_mark => out.append_value([&[VERSION], count].concat()),
            Some(count @ [_, ..]) => out.append_value([&[VERSION, 1], count].concat()),
            _ => out.append_value([]),
        }
    }
    Ok(Arc::new(out.finish()))
}

/// The arguments of the function whose states a -Merge takes.
fn arguments(inner: &Arc<Combined>, parameters: &[Value], types: &[Type]) -> Result<Vec<Type>> {
    let bad = |text: String| Error::new(Code::IllegalTypeOfArgument, text);
    let [given] = types else { return Err(super::count_error(&format!("{}Merge", inner.name()), types.len(), (1, 1))) };
    let Type::AggregateFunction(state) = given else {
        return Err(bad(format!(
            "Illegal type {given} of argument for aggregate function with Merge suffix. It must be AggregateFunction(...)."
        )));
    };
    let own = StateOf::new(&inner.name(), parameters, &state.arguments);
    if !same_states(&own, state)? {
        return Err(bad(format!(
            "Illegal type {} of argument for aggregate function with Merge suffix because it corresponds to different \
             aggregate function: {} instead of {}",
            types[0], state.function, own.function
        )));
    }
    // No aggregate is given dictionaries, whatever the type of a column of its states says.
    Ok(with_texts(&state.function, &state.arguments).iter().map(Type::without_inner_dictionaries).collect())
}

/// The type with the functions in it under the names that ClickHouse gives them.
///
/// # Errors
/// 63, 42, 43, … where such a function does not exist, and 36 where it does not give such a type.
pub fn checked(ty: &Type) -> Result<Type> {
    Ok(match ty {
        Type::AggregateFunction(state) => {
            let (parameters, arguments) = (state.parameters()?, &state.arguments);
            resolve(&state.function, parameters.clone(), &with_texts(&state.function, arguments))?;
            let function = Combined::find(&state.function).map_or_else(|| state.function.to_string(), |f| f.name());
            Type::AggregateFunction(Arc::new(StateOf::new(&function, &parameters, arguments)))
        }
        Type::SimpleAggregateFunction(function, inner) => {
            let (call, inner) = (StateOf::of_call(function)?, checked(inner)?);
            let is_alias = simple(&call.function).is_err() || call.function.ends_with("MappedArrays");
            let own = Combined::find(&call.function).map(|f| f.name()).filter(|_| is_alias);
            let name = own.as_deref().unwrap_or(&call.function);
            simple(name)?;
            let result = resolve(name, call.parameters()?, std::slice::from_ref(&inner))?.result;
            if held(&result) != held(&inner) {
                return Err(incompatible(function, &result, &inner));
            }
            Type::SimpleAggregateFunction(StateOf::new(name, &call.parameters()?, &[]).call(), Arc::new(inner))
        }
        Type::Array(t) => Type::array(checked(t)?),
        Type::Map(k, v) => Type::map(checked(k)?, checked(v)?),
        Type::Tuple(elements) => {
            let element = |(name, t): &(Option<Arc<str>>, Type)| Ok((name.clone(), checked(t)?));
            Type::Tuple(elements.iter().map(element).collect::<Result<_>>()?)
        }
        t => t.clone(),
    })
}

/// Error 36 for a SimpleAggregateFunction with LowCardinality inside of its values, which no aggregate gives. Stored types may have it.
pub fn holds_its_results(ty: &Type) -> Result<()> {
    let Type::SimpleAggregateFunction(function, inner) = ty else { return Ok(()) };
    if inner.base().is_or_holds(|part| matches!(part, Type::LowCardinality(_))) {
        return Err(incompatible(function, &inner.without_inner_dictionaries(), inner));
    }
    Ok(())
}

fn incompatible(function: &str, result: &Type, stored: &Type) -> Error {
    let text = format!(
        "Incompatible data types between aggregate function '{function}' which returns {result} and column storage type {stored}"
    );
    Error::new(Code::BadArguments, text)
}

/// The aggregate that makes one value of several in a column of this type, for tables that merge rows; None for types that do
/// not name one.
pub fn merging(ty: &Type) -> Result<Option<Resolved>> {
    let column = std::slice::from_ref(ty);
    Ok(match ty {
        Type::AggregateFunction(state) => {
            Some(resolve(&format!("{}MergeState", state.function), state.parameters()?, column)?)
        }
        Type::SimpleAggregateFunction(function, inner) => {
            let call = StateOf::of_call(function)?;
            Some(resolve(&call.function, call.parameters()?, std::slice::from_ref(&**inner))?)
        }
        _ => None,
    })
}

/// The result of each state of a column.
pub fn finalized(array: &ArrayRef, state: &Arc<StateOf>) -> Result<ArrayRef> {
    let merge = finalizing(state)?;
    each_row(&merge, std::slice::from_ref(array), array.len())
}

/// The aggregate that makes a result of a state.
pub fn finalizing(state: &Arc<StateOf>) -> Result<Resolved> {
    let ty = Type::AggregateFunction(Arc::clone(state));
    resolve(&format!("{}Merge", state.function), state.parameters()?, &[ty])
}

/// An aggregate of each row alone.
pub fn each_row(aggregate: &Resolved, args: &[ArrayRef], rows: usize) -> Result<ArrayRef> {
    let mut states = aggregate.create()?;
    states.update(args, &(0..rows as u32).collect::<Vec<u32>>(), rows)?;
    states.finish(0, rows)
}

/// The bytes of a column as states, if they are some.
pub fn read(array: &ArrayRef, state: &Arc<StateOf>) -> Result<ArrayRef> {
    finalized(array, state)?;
    Ok(Arc::clone(array))
}

/// Checks the states in a column that came from outside: one that cannot be read would fail every merge of its table.
pub fn check(array: &ArrayRef, ty: &Type) -> Result<()> {
    match ty {
        Type::AggregateFunction(state) => finalized(array, state).map(|_| ()),
        Type::Array(t) => array.as_list_opt::<i32>().map_or(Ok(()), |a| check(a.values(), t)),
        Type::Map(_, v) => array.as_map_opt().map_or(Ok(()), |a| check(a.values(), v)),
        Type::Tuple(elements) => {
            let columns = array.as_struct_opt().map(|a| a.columns()).unwrap_or_default();
            columns.iter().zip(elements.iter()).try_for_each(|(column, (_, t))| check(column, t))
        }
        _ => Ok(()),
    }
}
