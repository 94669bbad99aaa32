//! Quantiles of values with weights: quantileExactWeighted, quantileInterpolatedWeighted, quantileExactWeightedInterpolated.

use super::encoded::room_for;
use super::groups::{Group, Grouped, before_growth};
use super::quantile::{levels, listed_as, result_type};
use super::ranked::{Ranked, ranked_states};
use super::whole::{Number, Word, by_halves};
use super::wide::Big;
use super::{AGGREGATE, Aggregate, States, TypeName};
use crate::expr::meter;
use crate::func::num::{decimal_array, illegal, natives};
use crate::func::wide;
use crate::func::wide_cast::from_float;
use crate::state::Reader;
use arrow::array::ArrayRef;
use hashbrown::HashTable;
use olly_types::{Code, Error, Result, Type, Value};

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
        t if wide::is_number(t) && kind == Kind::Linear => Ok(Type::Float64),
        Type::Date32 => Err(illegal(&args[0], name)),
        t if t.is_number() || t.is_decimal() || t.is_wide() || t.is_temporal() => Ok(t.clone()),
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
    Ok(match &args[0] {
        Type::Wide(w) if w.is_signed() => Grouped::<Weights<Big<true>>>::boxed(spec),
        Type::Wide(_) => Grouped::<Weights<Big<false>>>::boxed(spec),
        narrow => ranked_states!(Weights, narrow, spec),
    })
}

/// Distinct values in order, each with the sum of the weights up to its own.
fn summed<T: Number>(rows: &[(T, u64)]) -> Vec<(T, u128)> {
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
fn centres<T: Number>(weights: &mut [(T, u64)]) -> Vec<(f64, T)> {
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

/// Each value with the sum of its weights. As in ClickHouse that wraps at 64 bits, and -0 is another value than 0.
///
/// State: pairs of a value and a weight. Those of earlier builds may have a value several times.
struct Weights<T>(HashTable<(T, u64)>);

impl<T> Default for Weights<T> {
    fn default() -> Self {
        Weights(HashTable::new())
    }
}

impl<T: Ranked> Weights<T> {
    /// Bytes of an entry, with its share of the table's free places and marks.
    const ENTRY: usize = (size_of::<(T, u64)>() + 1) * 8 / 7 + 1;

    #[inline]
    fn raise(&mut self, value: T, weight: u64) -> Result<isize> {
        let hash = value.hashed();
        if let Some((_, sum)) = self.0.find_mut(hash, |(own, _)| own.order(&value).is_eq()) {
            *sum = sum.wrapping_add(weight);
            return Ok(0);
        }
        let before = self.0.allocation_size();
        before_growth(self.0.len(), self.0.capacity(), Self::ENTRY)?;
        self.0.insert_unique(hash, (value, weight), |(own, _)| own.hashed());
        Ok((self.0.allocation_size() - before) as isize)
    }

    fn ascending(&self) -> Result<Vec<(T::Wide, u64)>> {
        let mut all: Vec<(T::Wide, u64)> = room_for(self.0.len())?;
        all.extend(self.0.iter().map(|(value, weight)| (value.wide(), *weight)));
        all.sort_unstable_by(|a, b| Number::order(&a.0, &b.0));
        Ok(all)
    }
}

impl<T: Ranked> Group for Weights<T> {
    type Columns = (Vec<T>, Vec<u64>);
    type Spec = Spec;
    fn columns(_: &Spec, args: &[ArrayRef]) -> Result<Self::Columns> {
        Ok((T::all(&args[0])?, natives(&args[1])?))
    }
    #[inline]
    fn add(&mut self, _: &Spec, (values, weights): &Self::Columns, row: usize) -> Result<isize> {
        if values[row].wide().is_nan() { Ok(0) } else { self.raise(values[row], weights[row]) }
    }
    fn save(&self, _: &Spec, out: &mut Vec<u8>) -> Result<()> {
        self.ascending()?.into_iter().for_each(|pair| pair.put(out));
        Ok(())
    }
    fn pass(&self, _: &Spec, out: &mut Vec<u8>) -> Result<()> {
        self.0.iter().for_each(|(value, weight)| (value.wide(), *weight).put(out));
        Ok(())
    }
    fn merge(&mut self, _: &Spec, state: &[u8]) -> Result<isize> {
        // Pairs in the order of one table would crowd in a smaller one.
        let (pairs, before) = (state.len() / (size_of::<T::Wide>() + size_of::<u64>()), self.0.allocation_size());
        if pairs > self.0.capacity() {
            meter::ahead(2 * pairs * Self::ENTRY)?;
            self.0.reserve(pairs - self.0.len(), |(own, _)| own.hashed());
        }
        let mut r = Reader(state);
        while !r.is_empty() {
            self.raise(T::read(&mut r)?, r.u64()?)?;
        }
        Ok((self.0.allocation_size() - before) as isize)
    }
    fn finish(spec: &Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        results(spec, groups.iter().map(Weights::ascending))
    }
}

/// Of each group its distinct values in order, with their weights.
fn results<T: Number>(spec: &Spec, groups: impl ExactSizeIterator<Item = Result<Vec<(T, u64)>>>) -> Result<ArrayRef> {
    let n = groups.len();
    let (mut exact, mut mixed) = (Vec::new(), Vec::new());
    // Several levels over nothing are zeros in ClickHouse, but for the linear ones.
    let nothing = if spec.many { T::default() } else { T::NOTHING };
    for rows in groups {
        let mut rows = rows?;
        if spec.kind == Kind::Linear {
            rows.retain(|(_, weight)| *weight > 0);
        }
        let (sums, centres) =
            if spec.kind == Kind::Centres { (Vec::new(), centres(&mut rows)) } else { (summed(&rows), Vec::new()) };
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
        Type::Wide(_) => wide::column(mixed.into_iter().map(from_float).collect(), &spec.result)?,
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
