//! Aggregate functions as functions: over arrays' elements, over single rows, and the results of their states.

use super::array::{BASE, flat, item, list_of, lists, same_lengths};
use super::coerce::coerce;
use super::num::{array, illegal, natives, vals, wides};
use super::{Arg, Call, Column, FUNCTION, Function, Nulls};
use crate::agg::States;
use crate::agg::combinator::{self, Resolved, state};
use crate::expr::{internal, meter, metered};
use arrow::array::{ArrayRef, AsArray, UInt32Array};
use olly_types::{Code, Error, Result, Type, Value};

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "arrayReduce",
        plain_inside: true,
        arity: (2, usize::MAX),
        tells_too_few: true,
        syntax: "arrayReduce('aggregate', a, …)",
        description: "An aggregate function over the elements of arrays.",
        examples: &["SELECT arrayReduce('sum', [1, 2, 3])"],
        infer: |a| over_items("arrayReduce", &a[0].constant, &types_of(&a[1..])).map(|r| r.result),
        eval: reduce,
        ..BASE
    },
    Function {
        name: "arrayReduceInRanges",
        plain_inside: true,
        arity: (3, usize::MAX),
        syntax: "arrayReduceInRanges('aggregate', [(start, length), …], a, …)",
        description: "An aggregate function over ranges of arrays' elements, the first of which is 1.",
        examples: &["SELECT arrayReduceInRanges('sum', [(1, 2), (-2, 2)], [1, 2, 3, 4])"],
        infer: |a| {
            ranges_type(&a[1].ty)?;
            over_items("arrayReduceInRanges", &a[0].constant, &types_of(&a[2..])).map(|r| Type::array(r.result))
        },
        eval: reduce_in_ranges,
        ..BASE
    },
    Function {
        name: "initializeAggregation",
        plain_inside: true,
        nulls: Nulls::Own,
        syntax: "initializeAggregation('aggregate', x, …)",
        description: "An aggregate function of each row alone.",
        examples: &["SELECT initializeAggregation('uniq', 5)"],
        infer: |a| match a {
            [name, args @ ..] if !args.is_empty() => {
                named("initializeAggregation", &name.constant, &types_of(args)).map(|r| r.result)
            }
            _ => Err(Error::new(Code::BadArguments, "Function initializeAggregation requires at least 2 arguments")),
        },
        eval: |c| {
            let resolved = named("initializeAggregation", &c.constant(0)?, &c.types[1..])?;
            let args = (1..c.args.len()).map(|i| c.array(i)).collect::<Result<Vec<_>>>()?;
            state::each_row(&resolved, &args, c.rows)
        },
        ..FUNCTION
    },
    Function {
        name: "finalizeAggregation",
        arity: (1, 1),
        nulls: Nulls::Own,
        syntax: "finalizeAggregation(state)",
        description: "The result of a state that -State gave.",
        examples: &["SELECT finalizeAggregation(initializeAggregation('sumState', 5))"],
        infer: |a| state::finalizing(state_of(&a[0].ty)?).map(|r| r.result),
        eval: |c| state::finalized(&c.array(0)?, state_of(&c.types[0])?),
        ..FUNCTION
    },
    Function {
        name: "evalMLMethod",
        arity: (1, usize::MAX),
        nulls: Nulls::Own,
        syntax: "evalMLMethod(model, x, …)",
        description: "What a model of stochasticLinearRegressionState or stochasticLogisticRegressionState says of the values.",
        examples: &[
            "SELECT round(evalMLMethod((SELECT stochasticLinearRegressionState(0.01, 0.0, 5, 'SGD')(number % 7, number % 5) FROM numbers(50)), 2), 6)",
        ],
        infer: |a| {
            let model = state_of(&a[0].ty)?;
            if !model.function.starts_with("stochasticL") {
                return Err(Error::unsupported(format!("prediction by {}", model.function)));
            }
            if let Some(other) = a[1..].iter().find(|a| !a.ty.is_number()) {
                return Err(illegal(&other.ty, "evalMLMethod"));
            }
            if a.len() != model.arguments.len() {
                let (given, wanted) = (a.len(), model.arguments.len());
                let text = format!("Predict got incorrect number of arguments. Got: {given}. Required: {wanted}");
                return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
            }
            Ok(Type::Float64)
        },
        eval: predicted,
        ..FUNCTION
    },
];

/// The sum of the weighted values and the bias, and of a logistic model the probability that it stands for.
fn predicted(call: &Call<'_>) -> Result<ArrayRef> {
    let model = state_of(&call.types[0])?;
    let constant = call.is_const(0);
    let states = match &call.args[0] {
        Column::Array(states) | Column::Const(states) => states,
        Column::Lambda(_) => return Err(illegal(&call.types[0], "evalMLMethod")),
    };
    let weights = state::finalized(states, model)?;
    let weights = weights.as_list::<i32>();
    let width = model.arguments.len();
    let all: Vec<f64> = natives(&flat(weights))?;
    let values = (1..call.args.len()).map(|i| vals::<f64>(call, i)).collect::<Result<Vec<_>>>()?;
    let logistic = model.function.starts_with("stochasticLogistic");
    let value = |row: usize| {
        let at = if constant { 0 } else { row * width };
        let Some((bias, weights)) = all.get(at..at + width).and_then(<[f64]>::split_last) else { return 0.0 };
        let sum = weights.iter().zip(&values).fold(*bias, |sum, (w, x)| sum + w * x.get(row));
        if logistic { 1.0 / (1.0 + (-sum).exp()) } else { sum }
    };
    Ok(array((0..call.rows).map(value).collect::<Vec<f64>>()))
}

fn types_of(args: &[Arg]) -> Vec<Type> {
    args.iter().map(|a| a.ty.clone()).collect()
}

fn state_of(ty: &Type) -> Result<&std::sync::Arc<olly_types::ty::StateOf>> {
    match ty {
        Type::AggregateFunction(state) => Ok(state),
        other => {
            let text = format!(
                "Argument for function 'finalizeAggregation' must have type AggregateFunction - state of aggregate function. \
                 Got '{other}' instead"
            );
            Err(Error::new(Code::IllegalTypeOfArgument, text))
        }
    }
}

/// The aggregate that a text names, with parameters as in `quantile(0.9)`.
fn named(function: &str, text: &Option<Value>, types: &[Type]) -> Result<Resolved> {
    let Some(Value::Bytes(text)) = text else {
        let text =
            format!("First argument for function {function} must be constant string: name of aggregate function");
        return Err(Error::new(Code::IllegalTypeOfArgument, text));
    };
    let text = String::from_utf8_lossy(text);
    let Ok(Type::AggregateFunction(state)) = Type::parse(&format!("AggregateFunction({text})")) else {
        return Err(Error::new(Code::BadArguments, format!("Cannot read the aggregate function '{text}'")));
    };
    let by_rows = combinator::by_rows(&state.function, types);
    combinator::resolve(by_rows.as_deref().unwrap_or(&state.function), state.parameters()?, types)
}

/// The same over the elements of arrays, which are its rows.
fn over_items(function: &str, text: &Option<Value>, types: &[Type]) -> Result<Resolved> {
    let items = types.iter().map(|t| item(t, function)).collect::<Result<Vec<_>>>()?;
    named(function, text, &items)
}

fn reduce(call: &Call<'_>) -> Result<ArrayRef> {
    let resolved = over_items("arrayReduce", &call.constant(0)?, call.types.get(1..).unwrap_or_default())?;
    let all = same_lengths(call, 1)?;
    let Some(first) = all.first() else { return Err(illegal(call.result, "arrayReduce")) };
    let mut groups = Vec::new();
    for (row, n) in first.offsets().lengths().enumerate() {
        groups.extend(std::iter::repeat_n(row as u32, n));
    }
    let items: Vec<ArrayRef> = all.iter().map(flat).collect();
    let mut states = resolved.create()?;
    states.update(&items, &groups, call.rows)?;
    let out = states.finish(0, call.rows)?;
    coerce(&out, &resolved.result, call.result)
}

/// Whether it is an array of (integer, unsigned integer).
fn ranges_type(ty: &Type) -> Result<()> {
    if let Type::Array(range) = ty
        && let Type::Tuple(elements) = &**range
        && let [(_, start), (_, length)] = &**elements
        && start.is_integer()
        && length.is_unsigned_integer()
    {
        return Ok(());
    }
    let text =
        "Second argument for function arrayReduceInRanges must be an array of ranges: an integer and an unsigned one";
    Err(Error::new(Code::IllegalTypeOfArgument, text))
}

/// Elements that are gathered before the states take them.
const GATHERED: usize = 1 << 16;

fn reduce_in_ranges(call: &Call<'_>) -> Result<ArrayRef> {
    let resolved = over_items("arrayReduceInRanges", &call.constant(0)?, call.types.get(2..).unwrap_or_default())?;
    let ranges = list_of(call, 1)?;
    let all = same_lengths(call, 2)?;
    let Some(first) = all.first() else { return Err(illegal(call.result, "arrayReduceInRanges")) };
    let bounds = ranges.values().as_struct();
    let (starts, lengths) = (wides(bounds.column(0))?, wides(bounds.column(1))?);
    let mut states = resolved.create()?;
    let from = ranges.value_offsets().first().map_or(0, |o| *o as usize);
    let total = ranges.value_offsets().last().map_or(0, |o| *o as usize) - from;
    let (mut picks, mut groups) = (Vec::new(), Vec::new());
    let take = |states: &mut Box<dyn States>, picks: &mut Vec<u32>, groups: &mut Vec<u32>| -> Result<()> {
        meter::tick()?;
        let picked = UInt32Array::from(std::mem::take(picks));
        let items = all.iter().map(|l| metered::take(l.values(), &picked).map_err(internal));
        states.update(&items.collect::<Result<Vec<_>>>()?, &std::mem::take(groups), total)
    };
    for row in 0..call.rows {
        let (s, n) = (first.value_offsets()[row], i128::from(first.value_length(row)));
        for range in ranges.value_offsets()[row] as usize..ranges.value_offsets()[row + 1] as usize {
            // From 1 on, or from the end; what begins outside of the array is empty.
            let start = if starts[range] > 0 { starts[range] - 1 } else { n + starts[range] };
            if starts[range] == 0 || !(0..n).contains(&start) {
                continue;
            }
            for i in start..(start + lengths[range]).min(n) {
                picks.push((i128::from(s) + i) as u32);
                groups.push((range - from) as u32);
                if picks.len() == GATHERED {
                    take(&mut states, &mut picks, &mut groups)?;
                }
            }
        }
    }
    take(&mut states, &mut picks, &mut groups)?;
    lists(call.result, ranges.offsets().lengths(), states.finish(0, total)?)
}
