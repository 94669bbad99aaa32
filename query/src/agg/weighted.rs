//! Quantiles of values with weights: quantileExactWeighted, quantileInterpolatedWeighted, quantileExactWeightedInterpolated.

use super::quantile::{levels, listed_as, result_type};
use super::whole::{Number, Whole, by_halves};
use super::{AGGREGATE, Aggregate, States, TypeName};
use crate::func::num::{decimal_array, illegal, natives};
use crate::func::wide_cast::from_float;
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};
use std::marker::PhantomData;

macro_rules! weighted {
    ($name:literal, $many:literal, $median:literal, $kind:ident, $doc:literal) => {
        [
            Aggregate {
                name: $name,
                aliases: &[$median],
                parameters: (0, 1),
                syntax: concat!($name, "[(level)](x, weight)"),
                description: $doc,
                examples: &[concat!("SELECT ", $name, "(0.5)(number, number) FROM numbers(10)")],
                infer: |p, a| result_type(p, false, value_type($name, Kind::$kind, a)),
                create: |p, a| create($name, Kind::$kind, p, a, false),
                type_name: Kind::$kind.type_name(),
                ..WEIGHTED
            },
            Aggregate {
                name: $many,
                parameters: (0, usize::MAX),
                syntax: concat!($many, "(level, …)(x, weight)"),
                description: $doc,
                examples: &[concat!("SELECT ", $many, "(0.5, 0.9)(number, number) FROM numbers(10)")],
                infer: |p, a| result_type(p, true, value_type($many, Kind::$kind, a)),
                create: |p, a| create($many, Kind::$kind, p, a, true),
                type_name: Kind::$kind.type_name(),
                ..WEIGHTED
            },
        ]
    };
}

const WEIGHTED: Aggregate = Aggregate { arity: (2, 2), grows: true, ..AGGREGATE };

const EXACT: [Aggregate; 2] = weighted!(
    "quantileExactWeighted",
    "quantilesExactWeighted",
    "medianExactWeighted",
    Exact,
    "Value at a level, where each counts as often as its weight says."
);
const CENTRES: [Aggregate; 2] = weighted!(
    "quantileInterpolatedWeighted",
    "quantilesInterpolatedWeighted",
    "medianInterpolatedWeighted",
    Centres,
    "Value at a level, linear between the centres of the weights."
);
const LINEAR: [Aggregate; 2] = weighted!(
    "quantileExactWeightedInterpolated",
    "quantilesExactWeightedInterpolated",
    "medianExactWeightedInterpolated",
    Linear,
    "Value at a level, linear between neighbours, where each counts as often as its weight says."
);

pub const AGGREGATES: [&[Aggregate]; 3] = [&EXACT, &CENTRES, &LINEAR];

#[derive(Clone, Copy, PartialEq)]
enum Kind {
    Exact,
    Centres,
    Linear,
}

impl Kind {
    const fn type_name(self) -> TypeName {
        if matches!(self, Kind::Linear) { TypeName::KeptUnlessFloat } else { TypeName::Kept }
    }
}

struct Spec {
    kind: Kind,
    levels: Vec<f64>,
    many: bool,
    result: Type,
}

fn value_type(name: &str, kind: Kind, args: &[Type]) -> Result<Type> {
    whole_weight(name, &args[1])?;
    match &args[0] {
        t if t.is_number() && kind == Kind::Linear => Ok(Type::Float64),
        Type::Date32 => Err(illegal(&args[0], name)),
        t if t.is_number() || t.is_decimal() || t.is_temporal() => Ok(t.clone()),
        t => Err(illegal(t, name)),
    }
}

pub(super) fn whole_weight(name: &str, ty: &Type) -> Result<()> {
    if ty.is_unsigned_integer() {
        return Ok(());
    }
    let text = format!("Second argument (weight) for function {name} must be unsigned integer, but it has type {ty}");
    Err(Error::new(Code::IllegalTypeOfArgument, text))
}

fn create(name: &str, kind: Kind, parameters: &[Value], args: &[Type], many: bool) -> Result<Box<dyn States>> {
    let result = value_type(name, kind, args)?;
    let spec = Spec { kind, levels: levels(parameters)?, many, result };
    Ok(if args[0].is_float() { Weighted::<f64>::states(spec) } else { Weighted::<i128>::states(spec) })
}

/// Values with their weights.
struct Weighted<T>(PhantomData<T>);

/// Distinct values in order, each with the sum of the weights up to its own.
fn summed<T: Number>(rows: &mut Vec<(T, u64)>) -> Vec<(T, u128)> {
    Weighted::compact(rows);
    let mut sums: Vec<(T, u128)> = Vec::with_capacity(rows.len());
    let mut before = 0u128;
    for (value, weight) in rows.iter() {
        match sums.last_mut() {
            // 0 behind -0.
            Some(last) if last.0 == *value => {
                last.1 = before + u128::from(((last.1 - before) as u64).wrapping_add(*weight))
            }
            last => {
                before = last.map_or(0, |last| last.1);
                sums.push((*value, before + u128::from(*weight)));
            }
        }
    }
    sums
}

/// Each value behind the share of the weights up to the middle of its own.
fn centres<T: Number>(weights: &mut Vec<(T, u64)>) -> Vec<(f64, T)> {
    Weighted::compact(weights);
    // ClickHouse has 0 before -0.
    if let Some(zero) = weights.windows(2).position(|w| w[0].0.float() == 0.0 && w[1].0.float() == 0.0) {
        weights.swap(zero, zero + 1);
    }
    let all: f64 = weights.iter().map(|(_, weight)| *weight as f64).sum();
    let mut sum = 0.0;
    let place = |(value, weight): &(T, u64)| {
        let weight = *weight as f64;
        sum += weight;
        (if all > 0.0 { (sum - 0.5 * weight) / all } else { 0.0 }, *value)
    };
    weights.iter().map(place).collect()
}

/// The value at a level, linear between two centres. Which two, where the level is one of them, decides beside an infinite value.
fn between_centres<T: Number>(centres: &[(f64, T)], level: f64, ty: &Type) -> f64 {
    let at = |i: usize| centres.get(i).or(centres.last()).copied().unwrap_or_default();
    let last_but_one = centres.len().saturating_sub(2);
    let left = match level >= at(last_but_one).0 {
        true => last_but_one,
        false => centres.partition_point(|c| c.0 < level).saturating_sub(1),
    };
    let (mut low, mut high) = (at(left), at(left + 1));
    if level < low.0 {
        high = low;
    } else if level > high.0 {
        low = high;
    }
    let width = if high.0 == low.0 { 1.0 } else { high.0 - low.0 };
    // ClickHouse takes the step in the values' own type.
    let step = high.1.minus(low.1);
    let step = if ty.is_float() { step.within(ty) } else { step };
    low.1.float() + step.float() / width * (level - low.0)
}

/// Linear between neighbours in the list that has each value as often as its weight says. As in ClickHouse sums wrap at 64 bits, and
/// the search among them goes its way whether they rise or not.
fn between_neighbours<T: Number>(sums: &[(T, u128)], level: f64) -> f64 {
    let Some((_, all)) = sums.last().filter(|s| s.1 > 0) else { return f64::NAN };
    let at = |place: u64| {
        let from = by_halves(sums, |s| place >= s.1 as u64);
        sums.get(from).or(sums.last()).map_or(f64::NAN, |s| s.0.float())
    };
    let place = level * (*all as u64).wrapping_sub(1) as f64;
    // What a processor makes of a float that 64 bits do not hold.
    let low = if place >= 2f64.powi(64) { 1 << 63 } else { place as u64 };
    let share = place - place.floor();
    if share == 0.0 {
        return at(low);
    }
    let (below, above) = (at(low), at(low + 1));
    // The shares of one value need not add up to it.
    if below == above { below } else { below * (1.0 - share) + above * share }
}

impl<T: Number> Whole for Weighted<T> {
    type Row = (T, u64);
    type Spec = Spec;
    fn rows(_: &Spec, args: &[ArrayRef]) -> Result<Vec<Option<(T, u64)>>> {
        let rows = T::read(&args[0])?.into_iter().zip(natives::<u64>(&args[1])?);
        Ok(rows.map(|(value, weight)| (!value.is_nan()).then_some((value, weight))).collect())
    }
    /// One row of each value, in order. As in ClickHouse its weight wraps at 64 bits, and -0 is another value than 0.
    fn compact(rows: &mut Vec<(T, u64)>) {
        // Those from the last time are in order, of which this sort makes use.
        rows.sort_by(|a, b| a.0.order(&b.0));
        rows.dedup_by(|next, row| {
            let is_same = row.0.order(&next.0).is_eq();
            if is_same {
                row.1 = row.1.wrapping_add(next.1);
            }
            is_same
        });
    }
    fn finish(spec: &Spec, groups: Vec<&mut Vec<(T, u64)>>) -> Result<ArrayRef> {
        let n = groups.len();
        let (mut exact, mut mixed) = (Vec::new(), Vec::new());
        // Several levels over nothing are zeros in ClickHouse, but for the linear ones.
        let nothing = if spec.many { T::default() } else { T::NOTHING };
        for rows in groups {
            if spec.kind == Kind::Linear {
                rows.retain(|(_, weight)| *weight > 0);
            }
            let (sums, centres) =
                if spec.kind == Kind::Centres { (Vec::new(), centres(rows)) } else { (summed(rows), Vec::new()) };
            let all = sums.last().map_or(0, |s| s.1);
            for level in &spec.levels {
                match spec.kind {
                    Kind::Exact => {
                        let threshold = (all as f64 * level).ceil();
                        let at = sums.partition_point(|s| (s.1 as f64) < threshold);
                        exact.push(sums.get(at).or(sums.last()).map_or(nothing, |s| s.0));
                    }
                    Kind::Centres if centres.is_empty() => mixed.push(nothing.float()),
                    Kind::Centres => mixed.push(between_centres(&centres, *level, &spec.result)),
                    Kind::Linear => mixed.push(between_neighbours(&sums, *level)),
                }
            }
        }
        let values = match spec.result {
            _ if spec.kind == Kind::Exact => T::column(exact, &spec.result)?,
            _ if spec.result.is_decimal() => {
                decimal_array(mixed.into_iter().map(|v| from_float(v).as_i128()).collect(), &spec.result)?
            }
            _ if spec.result.is_float() => f64::column(mixed, &spec.result)?,
            // What a processor makes of a float that 64 bits do not hold.
            Type::UInt64 => i128::column(
                mixed.into_iter().map(|v| if v >= 2f64.powi(64) { 1 << 63 } else { v as i128 }).collect(),
                &spec.result,
            )?,
            // What is no number is 0 as an integer.
            _ => i128::column(mixed.into_iter().map(|v| v as i128).collect(), &spec.result)?,
        };
        if spec.many { listed_as(spec.levels.len(), &spec.result, n, values) } else { Ok(values) }
    }
}
