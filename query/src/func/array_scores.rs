//! How well scores tell labels apart, and how a series goes with itself.

use super::array::{bounds, item, list_of, lists};
use super::array_union::ARRAYS;
use super::num::*;
use super::{Arg, Call, Function};
use crate::expr::{meter, metered};
use arrow::array::{ArrayRef, ListArray, StructArray};
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

const SCORES: Function = Function { plain_inside: true, ..ARRAYS };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "arrayROCAUC",
        low_cardinality: super::LowCardinality::Dictionary,
        aliases: &["arrayAUC"],
        arity: (2, 4),
        syntax: "arrayROCAUC(scores, labels[, scale[, offsets]])",
        description: "Area under the curve of true over false positives, as a share where scale is true, which it is without it.",
        examples: &["SELECT arrayROCAUC([0.1, 0.4, 0.35, 0.8], [0, 0, 1, 1])"],
        never_constant: |_| true,
        infer: |a| {
            if a.get(2).is_some_and(|s| s.ty != Type::Bool || s.constant.is_none()) {
                let text = "Third argument (scale) for function arrayROCAUC must be of type const Bool";
                return Err(Error::new(Code::IllegalTypeOfArgument, text));
            }
            scored(a, 3, "arrayROCAUC")
        },
        eval: roc,
        ..SCORES
    },
    Function {
        name: "arrayAUCPR",
        aliases: &["arrayPRAUC"],
        arity: (2, 3),
        syntax: "arrayAUCPR(scores, labels[, offsets])",
        description: "Area under the curve of precision over recall.",
        examples: &["SELECT arrayAUCPR([0.1, 0.4, 0.35, 0.8], [0, 0, 1, 1])"],
        never_constant: |_| true,
        infer: |a| scored(a, 2, "arrayAUCPR"),
        eval: precision_recall,
        ..SCORES
    },
    Function {
        name: "arrayNormalizedGini",
        arity: (2, 2),
        syntax: "arrayNormalizedGini(predicted, labels)",
        description: "Gini coefficients of the labels in the order of the predicted values and in their own, and the ratio of both.",
        examples: &["SELECT arrayNormalizedGini([0.9, 0.3, 0.8, 0.7], [6, 1, 0, 2])"],
        infer: |a| {
            for (arg, which) in a.iter().zip(["First", "Second"]) {
                if !item(&arg.ty, "arrayNormalizedGini")?.is_number() {
                    let text = format!(
                        "{which} argument for function arrayNormalizedGini must be an Array of numeric type, got {}",
                        arg.ty
                    );
                    return Err(Error::new(Code::IllegalTypeOfArgument, text));
                }
            }
            Ok(Type::tuple([Type::Float64, Type::Float64, Type::Float64]))
        },
        eval: gini,
        ..SCORES
    },
    Function {
        name: "arrayAutocorrelation",
        arity: (1, 2),
        syntax: "arrayAutocorrelation(a[, lags])",
        description: "Correlation of the series with itself moved by 0, 1, 2, … places.",
        examples: &["SELECT arrayAutocorrelation([1, 2, 3, 4, 5])"],
        infer: |a| {
            let ty = item(&a[0].ty, "arrayAutocorrelation")?;
            let wrong = |text: String| Err(Error::new(Code::IllegalTypeOfArgument, text));
            if !ty.is_number() && !ty.is_decimal() && ty != Type::Nothing {
                return wrong("Function arrayAutocorrelation only accepts arrays of integers, floating-point numbers, or decimals".into());
            }
            if ty == Type::Float32 {
                // ClickHouse rounds on the way, in an order of its own.
                return Err(Error::unsupported("arrayAutocorrelation of Float32 (convert it to Float64)"));
            }
            match a.get(1) {
                Some(lags) if !lags.ty.is_integer() => wrong(format!(
                    "Second argument (max_lag) of function arrayAutocorrelation must be an integer (up to 64-bit), got {}",
                    lags.ty
                )),
                _ => Ok(Type::array(Type::Float64)),
            }
        },
        eval: autocorrelation,
        ..SCORES
    },
];

/// Scores, labels, and counts of what other parts of the data hold.
fn scored(args: &[Arg], offsets: usize, name: &str) -> Result<Type> {
    let wrong = |text: String| Err(Error::new(Code::IllegalTypeOfArgument, text));
    let (scores, labels) = (item(&args[0].ty, name)?, item(&args[1].ty, name)?);
    if !scores.is_number() {
        let text = format!("First argument (arr_scores) for function {name} is of type {scores}, should be a number");
        return wrong(text);
    }
    if !labels.is_number() && !labels.is_enum() {
        return wrong(format!(
            "Second argument (arr_labels) for function {name} is of type {labels}, should be a number or Enum"
        ));
    }
    match args.get(offsets) {
        Some(given) if !item(&given.ty, name)?.is_integer() => {
            wrong(format!("The argument arr_partial_offsets for function {name} must be an Array of integers"))
        }
        _ => Ok(Type::Float64),
    }
}

/// A row's labels by falling scores, those of equal scores together: how many yes and no there are of each. None where a score
/// is no number.
fn steps(scores: &[f64], labels: &[f64]) -> Option<Vec<(f64, f64)>> {
    if scores.iter().any(|s| s.is_nan()) {
        return None;
    }
    let mut order: Vec<(f64, bool)> = scores.iter().copied().zip(labels.iter().map(|l| *l > 0.0)).collect();
    order.sort_by(|a, b| b.0.total_cmp(&a.0));
    let mut out: Vec<(f64, f64)> = Vec::new();
    let mut last = f64::NAN;
    for (score, yes) in order {
        if score != last {
            out.push((0.0, 0.0));
            last = score;
        }
        if let Some(step) = out.last_mut() {
            *(if yes { &mut step.0 } else { &mut step.1 }) += 1.0;
        }
    }
    Some(out)
}

/// `f` of each row's steps and offsets (zeros without any).
fn by_steps(
    call: &Call<'_>,
    offsets: usize,
    count: usize,
    name: &str,
    f: impl Fn(&[(f64, f64)], &[f64]) -> f64,
) -> Result<ArrayRef> {
    let (scores, labels) = (list_of(call, 0)?, list_of(call, 1)?);
    let (numbers, flags) = (natives::<f64>(scores.values())?, natives::<f64>(labels.values())?);
    let given = if call.args.len() > offsets { Some(list_of(call, offsets)?) } else { None };
    let others = given.as_ref().map(|l| natives::<f64>(l.values())).transpose()?;
    let bad = |text: String| Err(Error::new(Code::BadArguments, text));
    let mut out = Vec::with_capacity(call.rows);
    for row in 0..call.rows {
        if row % 1024 == 0 {
            meter::tick()?;
        }
        let part = |list: &ListArray| {
            let (from, to) = bounds(list, row);
            from as usize..to as usize
        };
        let (a, b) = (part(&scores), part(&labels));
        if a.len() != b.len() {
            return bad(format!("First two arguments for function {name} must be Arrays of equal sizes"));
        }
        let zeros = vec![0.0; count];
        let offsets = match (&given, &others) {
            (Some(list), Some(numbers)) => &numbers[part(list)],
            _ => &zeros,
        };
        if offsets.len() != count {
            return bad(format!(
                "The argument arr_partial_offsets for function {name} must contain Arrays of size {count}"
            ));
        }
        if offsets.iter().any(|n| *n < 0.0) {
            return bad(format!(
                "The argument arr_partial_offsets for function {name} must not contain negative values"
            ));
        }
        out.push(steps(&numbers[a], &flags[b]).map_or(f64::NAN, |steps| f(&steps, offsets)));
    }
    Ok(array(out))
}

fn roc(call: &Call<'_>) -> Result<ArrayRef> {
    let scale = call.args.len() < 3 || call.constant(2)?.and_then(|v| v.as_i128()) != Some(0);
    by_steps(call, 3, 4, "arrayROCAUC", |steps, offsets| {
        if steps.is_empty() {
            return f64::NAN;
        }
        let (mut yes, mut no, mut area) = (offsets[0], offsets[1], 0.0);
        for (more_yes, more_no) in steps {
            area += more_no * (yes + yes + more_yes) / 2.0;
            yes += more_yes;
            no += more_no;
        }
        let (all_yes, all_no) = if offsets[2] + offsets[3] > 0.0 { (offsets[2], offsets[3]) } else { (yes, no) };
        match scale {
            true if all_yes == 0.0 || all_no == 0.0 => f64::NAN,
            true => area / all_yes / all_no,
            false => area,
        }
    })
}

fn precision_recall(call: &Call<'_>) -> Result<ArrayRef> {
    by_steps(call, 2, 3, "arrayAUCPR", |steps, offsets| {
        let (mut yes, mut no, mut area) = (offsets[0], offsets[1], 0.0);
        for (more_yes, more_no) in steps {
            yes += more_yes;
            no += more_no;
            area += yes / (yes + no) * more_yes;
        }
        let all = if offsets[2] > 0.0 { offsets[2] } else { yes };
        if all == 0.0 { 0.0 } else { area / all }
    })
}

/// Half the area between the curve of shares and the diagonal.
fn gini_of(labels: &[f64]) -> f64 {
    let (n, total) = (labels.len() as f64, labels.iter().sum::<f64>());
    let (mut sum, mut shares) = (0.0, 0.0);
    for label in labels {
        sum += label / total;
        shares += sum;
    }
    ((n + 1.0) / 2.0 - shares) / n
}

/// Sorts as ClickHouse does up to some twenty values: NaN is never less than another, so that what follows it stays behind it.
fn by_insertion(pairs: &mut [(f64, f64)]) {
    if !pairs.iter().any(|(predicted, _)| predicted.is_nan()) || pairs.len() > 24 {
        return pairs.sort_by(|a, b| a.0.total_cmp(&b.0));
    }
    for end in 1..pairs.len() {
        let mut at = end;
        while at > 0 && pairs[at].0 < pairs[at - 1].0 {
            pairs.swap(at, at - 1);
            at -= 1;
        }
    }
}

/// Floats in the order of integers, of which several may be one float themselves.
fn ranks<T: Ord + Copy>(values: &[T]) -> Vec<f64> {
    let mut sorted = values.to_vec();
    sorted.sort_unstable();
    values.iter().map(|value| sorted.partition_point(|other| other < value) as f64).collect()
}

fn gini(call: &Call<'_>) -> Result<ArrayRef> {
    let both = [list_of(call, 0)?, list_of(call, 1)?];
    if !both[0].offsets().lengths().eq(both[1].offsets().lengths()) {
        let text = "Prediction and label arrays in function arrayNormalizedGini should have same size for each row";
        return Err(Error::new(Code::IllegalColumn, text));
    }
    let predicted = match item(&call.types[0], "arrayNormalizedGini")? {
        Type::Int64 => ranks(&natives::<i64>(both[0].values())?),
        Type::UInt64 => ranks(&natives::<u64>(both[0].values())?),
        _ => natives::<f64>(both[0].values())?,
    };
    let labels = natives::<f64>(both[1].values())?;
    let mut out = [const { Vec::new() }; 3];
    for row in 0..call.rows {
        if row % 1024 == 0 {
            meter::tick()?;
        }
        let part = |which: usize| {
            let (from, to) = bounds(&both[which], row);
            from as usize..to as usize
        };
        let mut own = labels[part(1)].to_vec();
        let mut pairs: Vec<(f64, f64)> = predicted[part(0)].iter().copied().zip(own.iter().copied()).collect();
        by_insertion(&mut pairs);
        own.sort_by(f64::total_cmp);
        let by_prediction = gini_of(&pairs.into_iter().map(|(_, label)| label).collect::<Vec<f64>>());
        let by_label = gini_of(&own);
        // Of no labels both are infinite.
        let both = if own.is_empty() { (f64::INFINITY, f64::INFINITY) } else { (by_prediction, by_label) };
        for (column, value) in out.iter_mut().zip([both.0, both.1, both.0 / both.1]) {
            column.push(value);
        }
    }
    let arrow::datatypes::DataType::Struct(fields) = call.result.carrier() else {
        return Err(illegal(call.result, "arrayNormalizedGini"));
    };
    let columns = out.into_iter().map(array::<f64>).collect();
    Ok(Arc::new(StructArray::try_new(fields, columns, None).map_err(crate::expr::internal)?))
}

fn autocorrelation(call: &Call<'_>) -> Result<ArrayRef> {
    let list = list_of(call, 0)?;
    if item(&call.types[0], "arrayAutocorrelation")? == Type::Nothing {
        return metered::array_of(&vec![Value::Array([].into()); call.rows], call.result);
    }
    let numbers = decimals_as_floats(list.values())?;
    let lags = if call.args.len() > 1 { Some(wide_vals(call, 1)?) } else { None };
    let (mut out, mut lengths) = (Vec::new(), Vec::with_capacity(call.rows));
    for row in 0..call.rows {
        let (from, to) = bounds(&list, row);
        let series = &numbers[from as usize..to as usize];
        let wanted = lags.as_ref().map_or(i128::MAX, |l| l.get(row));
        let Ok(wanted) = usize::try_from(wanted.min(series.len() as i128)) else {
            return Err(Error::new(Code::BadArguments, "arrayAutocorrelation: max_lag must be non-negative"));
        };
        // Their mean may have another last digit.
        let same = series.iter().all(|x| *x == series[0]);
        let mean = series.iter().sum::<f64>() / series.len() as f64;
        let apart: Vec<f64> = series.iter().map(|x| x - mean).collect();
        let products = |lag: usize| apart.iter().zip(apart.iter().skip(lag)).fold(0.0, |sum, (a, b)| sum + a * b);
        let variance = products(0);
        for lag in 0..wanted {
            if lag % 64 == 0 {
                meter::tick()?;
            }
            out.push(if same || variance == 0.0 { f64::NAN } else { products(lag) / variance });
        }
        lengths.push(wanted);
    }
    lists(call.result, lengths, array(out))
}
