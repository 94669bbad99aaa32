//! Quantiles of sketches, whose first parameter says how exact they are: quantileDD and quantileGK.

use super::gk_sketch::Gk;
use super::groups::{Group, Grouped, Seeded, before_growth, sorted, tally};
use super::quantile::{listed_as, result_type};
use super::sampled::{Spec, is_taken};
use super::whole::{Number, Word};
use super::wide::Big;
use super::{AGGREGATE, Aggregate, TypeName};
use crate::func::num::{illegal, natives};
use crate::state::Reader;
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};
use std::collections::HashMap;

macro_rules! sketch {
    ($name:literal, $many:literal, $median:literal, $accuracy:literal, $doc:literal, $type_name:ident, $read:expr, $infer:expr, $create:expr) => {
        [
            Aggregate {
                name: $name,
                aliases: &[$median],
                parameters: (0, usize::MAX),
                syntax: concat!($name, "(accuracy[, level])(x)"),
                description: $doc,
                examples: &[concat!("SELECT ", $name, "(", $accuracy, ", 0.5)(number) FROM numbers(10)")],
                grows: true,
                type_name: TypeName::$type_name,
                infer: |p, a| result_type(split($name, p, false, $read)?.1, false, $infer($name, &a[0])),
                create: |p, a| {
                    let (accuracy, levels) = split($name, p, false, $read)?;
                    Ok($create(&a[0], (accuracy, Spec::of(levels, false, $infer($name, &a[0])?)?)))
                },
                ..AGGREGATE
            },
            Aggregate {
                name: $many,
                parameters: (0, usize::MAX),
                syntax: concat!($many, "(accuracy, level, …)(x)"),
                description: $doc,
                examples: &[concat!("SELECT ", $many, "(", $accuracy, ", 0.5, 0.9)(number) FROM numbers(10)")],
                grows: true,
                type_name: TypeName::$type_name,
                infer: |p, a| result_type(split($many, p, true, $read)?.1, true, $infer($many, &a[0])),
                create: |p, a| {
                    let (accuracy, levels) = split($many, p, true, $read)?;
                    Ok($create(&a[0], (accuracy, Spec::of(levels, true, $infer($many, &a[0])?)?)))
                },
                ..AGGREGATE
            },
        ]
    };
}

const DD: [Aggregate; 2] = sketch!(
    "quantileDD",
    "quantilesDD",
    "medianDD",
    "0.01",
    "Value at a level, off by the given share of it at most (DDSketch).",
    KeptUnlessFloat,
    relative,
    dd_type,
    |_: &Type, spec| Grouped::<Dd>::boxed(spec)
);
const GK: [Aggregate; 2] = sketch!(
    "quantileGK",
    "quantilesGK",
    "medianGK",
    "100",
    "Value at a level that is off by one part of as many as are given (Greenwald and Khanna's algorithm).",
    Kept,
    parts,
    gk_type,
    |ty: &Type, spec| match ty {
        Type::Float32 | Type::Float64 => Grouped::<GkOf<f64>>::boxed(spec),
        Type::Wide(w) if w.is_signed() => Grouped::<GkOf<Big<true>>>::boxed(spec),
        Type::Wide(_) => Grouped::<GkOf<Big<false>>>::boxed(spec),
        _ => Grouped::<GkOf<i128>>::boxed(spec),
    }
);

pub const AGGREGATES: [&[Aggregate]; 2] = [&DD, &GK];

/// The accuracy, and the levels behind it.
fn split<'a>(
    name: &str,
    parameters: &'a [Value],
    many: bool,
    read: fn(&str, &Value) -> Result<f64>,
) -> Result<(f64, &'a [Value])> {
    let count =
        |text: &str| Error::new(Code::NumberOfArgumentsDoesNotMatch, format!("Aggregate function {name} {text}"));
    let (first, levels) = parameters.split_first().ok_or_else(|| count("requires at least one param"))?;
    if !many && levels.len() > 1 {
        return Err(count("requires one level parameter or less"));
    }
    Ok((read(name, first)?, levels))
}

fn relative(name: &str, value: &Value) -> Result<f64> {
    let wrong =
        |code, text: String| Error::new(code, format!("Aggregate function {name} requires relative accuracy {text}"));
    match value {
        Value::Float(share) if *share > 0.0 && *share < 1.0 => Ok(*share),
        Value::Float(share) => {
            Err(wrong(Code::BadArguments, format!("parameter with value between 0 and 1 but is {share}")))
        }
        _ => Err(wrong(Code::IllegalTypeOfArgument, "parameter with Float64 type".into())),
    }
}

fn parts(name: &str, value: &Value) -> Result<f64> {
    let wrong = |code, text: String| Error::new(code, format!("Aggregate function {name} requires accuracy {text}"));
    match value.as_i128().filter(|_| !matches!(value, Value::Decimal(_))) {
        Some(parts @ 1..) => Ok(1.0 / parts as f64),
        Some(parts) => Err(wrong(Code::BadArguments, format!("parameter with positive value but is {parts}"))),
        None => Err(wrong(Code::IllegalTypeOfArgument, "parameter with integer type".into())),
    }
}

fn dd_type(name: &str, ty: &Type) -> Result<Type> {
    match ty {
        t if t.is_number() => Ok(Type::Float64),
        t if is_taken(t) => Ok(t.clone()),
        t => Err(illegal(t, name)),
    }
}

fn gk_type(name: &str, ty: &Type) -> Result<Type> {
    let taken = is_taken(ty) || ty.is_decimal() || matches!(ty, Type::DateTime64(..) | Type::Wide(_));
    if taken { Ok(ty.clone()) } else { Err(illegal(ty, name)) }
}

/// Counts of values in bins that grow by a factor, and of those that are 0 (Masson, Rim, Lee, "DDSketch"). State: the zeros, then
/// the bins of both signs: number, and pairs by ascending bin.
#[derive(Default)]
struct Dd {
    zeros: u64,
    above: HashMap<i64, u64, Seeded>,
    below: HashMap<i64, u64, Seeded>,
}

/// Bins of a relative accuracy.
struct Bins {
    accuracy: f64,
    /// By how much a bin's end is greater than its start.
    factor: f64,
    /// Bins from 1 to e.
    density: f64,
}

impl Bins {
    fn new(accuracy: f64) -> Bins {
        let factor = (1.0 + accuracy) / (1.0 - accuracy);
        Bins { accuracy, factor, density: 1.0 / factor.ln() }
    }
    fn smallest(&self) -> f64 {
        f64::MIN_POSITIVE * self.factor
    }
    fn of(&self, value: f64) -> Result<i64> {
        let largest = f64::MAX / self.factor;
        if value > largest {
            let text = format!("Value {value} is out of range [{}, {largest}]", self.smallest());
            return Err(Error::new(Code::BadArguments, text));
        }
        Ok((value.ln() * self.density).floor() as i64)
    }
    fn value(&self, bin: i64) -> f64 {
        (bin as f64 / self.density).exp() * (1.0 + self.accuracy)
    }
}

/// Bins with their counts, ascending.
type Ascending<'a> = [(&'a i64, &'a u64)];

/// The first bin up to which enough values were met.
fn bin_at(bins: &Ascending<'_>, enough: impl Fn(f64) -> bool) -> Option<i64> {
    let mut met = 0.0;
    let reached = |(_, count): &&(&i64, &u64)| {
        met += **count as f64;
        enough(met)
    };
    bins.iter().find(reached).or(bins.last()).map(|(bin, _)| **bin)
}

impl Dd {
    fn at(&self, bins: &Bins, [negative, positive]: [&Ascending<'_>; 2], level: f64) -> f64 {
        let sum = |bins: &Ascending<'_>| bins.iter().map(|(_, n)| **n as f64).sum::<f64>();
        let (below, zeros) = (sum(negative), self.zeros as f64);
        let rank = level * (below + zeros + sum(positive) - 1.0);
        let value = if rank < below {
            bin_at(negative, |met| met >= below - rank).map(|bin| -bins.value(bin))
        } else if rank < zeros + below {
            Some(0.0)
        } else {
            bin_at(positive, |met| met > rank - zeros - below).map(|bin| bins.value(bin))
        };
        value.unwrap_or(f64::NAN)
    }
}

impl Group for Dd {
    type Columns = (Vec<f64>, Bins);
    type Spec = (f64, Spec);
    fn columns((accuracy, _): &Self::Spec, args: &[ArrayRef]) -> Result<Self::Columns> {
        Ok((natives(&args[0])?, Bins::new(*accuracy)))
    }
    fn add(&mut self, _: &Self::Spec, (values, bins): &Self::Columns, row: usize) -> Result<isize> {
        let value = values[row];
        if value.is_nan() {
            return Ok(0);
        }
        if value.abs() <= bins.smallest() {
            self.zeros += 1;
            return Ok(0);
        }
        let side = if value > 0.0 { &mut self.above } else { &mut self.below };
        tally(side, bins.of(value.abs())?, 1)
    }
    fn save(&self, _: &Self::Spec, out: &mut Vec<u8>) -> Result<()> {
        self.zeros.put(out);
        for side in [&self.above, &self.below] {
            (side.len() as u64).put(out);
            sorted(side).into_iter().for_each(|(bin, count)| (*bin, *count).put(out));
        }
        Ok(())
    }
    fn merge(&mut self, _: &Self::Spec, state: &[u8]) -> Result<isize> {
        let mut r = Reader(state);
        self.zeros = self.zeros.wrapping_add(r.u64()?);
        let mut grown = 0;
        for side in [&mut self.above, &mut self.below] {
            for _ in 0..r.count(16)? {
                let (bin, times) = <(i64, u64)>::take(&mut r)?;
                grown += tally(side, bin, times)?;
            }
        }
        Ok(grown)
    }
    fn finish((accuracy, spec): &Self::Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        let bins = Bins::new(*accuracy);
        let mut out = Vec::with_capacity(groups.len() * spec.levels.len());
        for group in groups.iter() {
            let (negative, positive) = (sorted(&group.below), sorted(&group.above));
            out.extend(spec.levels.iter().map(|level| group.at(&bins, [&negative, &positive], *level)));
        }
        spec.listed(out)
    }
}

/// State: that of the sketch.
struct GkOf<N>(Gk<N>);

impl<N: Number> Default for GkOf<N> {
    fn default() -> Self {
        GkOf(Gk::default())
    }
}

impl<N: Number> Group for GkOf<N> {
    type Columns = Vec<N>;
    type Spec = (f64, Spec);
    fn columns(_: &Self::Spec, args: &[ArrayRef]) -> Result<Vec<N>> {
        N::read(&args[0])
    }
    fn add(&mut self, (error, _): &Self::Spec, values: &Vec<N>, row: usize) -> Result<isize> {
        if values[row].is_nan() {
            return Ok(0);
        }
        let before = self.0.bytes();
        before_growth(self.0.waiting.len(), self.0.waiting.capacity(), size_of::<N>())?;
        self.0.push(values[row], *error);
        Ok(self.0.bytes() as isize - before as isize)
    }
    fn save(&self, (error, _): &Self::Spec, out: &mut Vec<u8>) -> Result<()> {
        self.0.save(*error, out);
        Ok(())
    }
    fn merge(&mut self, (error, _): &Self::Spec, state: &[u8]) -> Result<isize> {
        let before = self.0.bytes();
        self.0.merge(Gk::read(state)?, *error);
        Ok(self.0.bytes() as isize - before as isize)
    }
    fn finish((error, spec): &Self::Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        let all = groups.len();
        let values = groups.iter_mut().flat_map(|g| g.0.at(&spec.levels, *error)).collect();
        let values = N::column(values, &spec.result)?;
        if spec.many { listed_as(spec.levels.len(), &spec.result, all, values) } else { Ok(values) }
    }
}
