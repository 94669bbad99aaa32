//! seriesDecomposeSTL: a series as its season, its trend and what is left (Cleveland and others, "STL: A seasonal-trend
//! decomposition procedure based on loess", in the steps of their Fortran program, without its robust weights).
//!
//! Series are f32 and sums f64 where ClickHouse has them so.

use super::array::lists_of;
use super::num::*;
use super::{Arg, Call, FUNCTION, Family, Function, LowCardinality};
use crate::expr::meter;
use arrow::array::{Array, ArrayRef, AsArray};
use olly_types::{Code, Error, Result, Type};

pub const FUNCTIONS: &[Function] = &[Function {
    name: "seriesDecomposeSTL",
    family: Family::Other,
    low_cardinality: LowCardinality::Plain,
    arity: (2, 2),
    syntax: "seriesDecomposeSTL(series, period)",
    description: "Season, trend, what is left, and season and trend together of a series whose season has so many values.",
    examples: &["SELECT length(seriesDecomposeSTL([10, 20, 40, 10, 20, 40, 10, 20, 40], 3))"],
    infer: decomposed_type,
    eval: decomposed,
    plain_inside: true,
    ..FUNCTION
}];

const NAME: &str = "seriesDecomposeSTL";

fn decomposed_type(args: &[Arg]) -> Result<Type> {
    match (&args[0].ty, &args[1].ty) {
        (Type::Array(item), period) if item.is_number() && period.is_unsigned_integer() => {
            Ok(Type::array(Type::array(Type::Float32)))
        }
        (Type::Array(item), _) if item.is_number() => Err(illegal(&args[1].ty, NAME)),
        (ty @ Type::Array(_), _) => {
            Err(Error::new(Code::IllegalColumn, format!("Illegal column {ty} of first argument of function {NAME}")))
        }
        (ty, _) => Err(illegal(ty, NAME)),
    }
}

fn decomposed(call: &Call<'_>) -> Result<ArrayRef> {
    let (series, periods) = (call.array(0)?, vals::<u64>(call, 1)?);
    let series = series.as_list_opt::<i32>().ok_or_else(|| not_of(series.data_type(), "an array"))?;
    let (mut values, mut lengths) = (Vec::new(), Vec::with_capacity(4 * call.rows));
    for row in 0..call.rows {
        let y: Vec<f32> = natives(&series.value(row))?;
        let bad = |text: &str| Err(Error::new(Code::BadArguments, format!("{text} for function {NAME}")));
        if y.len() < 4 {
            return bad("At least four data points are needed");
        }
        let period = usize::try_from(periods.get(row)).unwrap_or(usize::MAX);
        if period > y.len() / 2 {
            return bad("The series should have data for at least two period lengths");
        }
        // The series, its parts and what they are made in.
        meter::room((values.len() + 24 * y.len()).saturating_mul(size_of::<f32>()))?;
        let (season, trend) = stl(&y, period)?;
        let both = || season.iter().zip(&trend);
        values.extend_from_slice(&season);
        values.extend_from_slice(&trend);
        values.extend(y.iter().zip(both()).map(|(y, (s, t))| y - s - t));
        values.extend(both().map(|(s, t)| s + t));
        lengths.extend([y.len(); 4]);
    }
    let parts = lists_of(&Type::Float32, lengths, array(values))?;
    lists_of(&Type::array(Type::Float32), vec![4; call.rows], parts)
}

fn odd(n: usize) -> usize {
    n | 1
}

/// Season and trend.
fn stl(y: &[f32], period: usize) -> Result<(Vec<f32>, Vec<f32>)> {
    /// How often they are made better.
    const ROUNDS: usize = 2;
    let n = y.len();
    let seasonal = odd(period.max(3));
    let period = period.max(2);
    let trended = odd(((1.5 * period as f64) / (1.0 - 1.5 / seasonal as f64)).ceil() as usize).max(3);
    let low = odd(period);
    let (mut season, mut trend) = (vec![0f32; n], vec![0f32; n]);
    for _ in 0..ROUNDS {
        let bare: Vec<f32> = y.iter().zip(&trend).map(|(y, t)| y - t).collect();
        let cycles = cycles(&bare, period, seasonal)?;
        // What is slow in it belongs to the trend.
        let slow = averages(&averages(&averages(&cycles, period), period), 3);
        let slow = smooth(&slow, low, true)?;
        season = cycles.iter().skip(period).zip(&slow).map(|(c, s)| c - s).collect();
        let bare: Vec<f32> = y.iter().zip(&season).map(|(y, s)| y - s).collect();
        trend = smooth(&bare, trended, true)?;
    }
    Ok((season, trend))
}

/// The values at each place of the period smoothed along the periods, with one period more at both ends.
fn cycles(y: &[f32], period: usize, length: usize) -> Result<Vec<f32>> {
    let mut out = vec![0f32; y.len() + 2 * period];
    for place in 0..period {
        let own: Vec<f32> = y.iter().skip(place).step_by(period).copied().collect();
        let smoothed = smooth(&own, length, false)?;
        let k = own.len();
        let first = fitted(&own, length, false, 0.0, 1, length.min(k)).or(smoothed.first().copied());
        let last = fitted(&own, length, false, (k + 1) as f32, (k + 1).saturating_sub(length).max(1), k);
        let all = first.into_iter().chain(smoothed.iter().copied()).chain(last.or(smoothed.last().copied()));
        out.iter_mut().skip(place).step_by(period).zip(all).for_each(|(to, value)| *to = value);
    }
    Ok(out)
}

/// Means of `length` values that follow each other.
fn averages(x: &[f32], length: usize) -> Vec<f32> {
    let mut sum: f64 = x.iter().take(length).map(|v| f64::from(*v)).sum();
    let mean = |sum: f64| (sum / f64::from(length as f32)) as f32;
    let first = mean(sum);
    let moved = x.iter().zip(x.iter().skip(length)).map(|(old, new)| {
        sum = sum - f64::from(*old) + f64::from(*new);
        mean(sum)
    });
    std::iter::once(first).chain(moved).collect()
}

/// Loess with windows of `length` values, computed at each tenth part of a window and drawn between.
fn smooth(y: &[f32], length: usize, linear: bool) -> Result<Vec<f32>> {
    let n = y.len();
    if n < 2 {
        return Ok(y.to_vec());
    }
    let step = length.div_ceil(10).min(n - 1);
    let half = length.div_ceil(2);
    let window = |i: usize| {
        if length >= n {
            (1, n)
        } else if i <= half {
            (1, length)
        } else if i > n - half {
            (n - length + 1, n)
        } else {
            (i - half + 1, length + i - half)
        }
    };
    let mut out = y.to_vec();
    let mut last = 1;
    for i in (1..=n).step_by(step).chain([n]) {
        meter::tick()?;
        // The last value has the window of the last step.
        let (left, right) = window(i - (i - 1) % step);
        if let (Some(value), Some(to)) = (fitted(y, length, linear, i as f32, left, right), out.get_mut(i - 1)) {
            *to = value;
        }
        let (from, gap) = (out.get(last - 1).copied().unwrap_or_default(), (i - last) as f32);
        let rise = (out.get(i - 1).copied().unwrap_or_default() - from) / gap;
        for (at, to) in out.iter_mut().enumerate().take(i - 1).skip(last) {
            *to = from + rise * (at + 1 - last) as f32;
        }
        last = i;
    }
    Ok(out)
}

/// The value at `x` of the line, or the mean, that fits the values at `left` to `right` (from 1 on), the nearer the better.
fn fitted(y: &[f32], length: usize, linear: bool, x: f32, left: usize, right: usize) -> Option<f32> {
    let n = y.len();
    let mut reach = (x - left as f32).max(right as f32 - x);
    if length > n {
        reach += ((length - n) / 2) as f32;
    }
    let (far, near) = (0.999 * f64::from(reach), 0.001 * f64::from(reach));
    let weight = |at: usize| match f64::from((at as f32 - x).abs()) {
        r if r > far => 0f32,
        r if r <= near => 1f32,
        r => (1.0 - (r / f64::from(reach)).powi(3)).powi(3) as f32,
    };
    let mut weights: Vec<f32> = (left..=right).map(weight).collect();
    let sum: f64 = weights.iter().map(|w| f64::from(*w)).sum();
    if sum <= 0.0 {
        return None;
    }
    weights.iter_mut().for_each(|w| *w = (f64::from(*w) / sum) as f32);
    let places = || (left..=right).map(|at| at as f64);
    if reach > 0.0 && linear {
        let centre: f64 = weights.iter().zip(left..).map(|(w, at)| f64::from(w * at as f32)).sum();
        let spread: f64 = weights.iter().zip(places()).map(|(w, at)| f64::from(*w) * (at - centre).powi(2)).sum();
        if spread.sqrt() > 0.001 * (n as f64 - 1.0) {
            let slope = (f64::from(x) - centre) / spread;
            for (w, at) in weights.iter_mut().zip(places()) {
                *w = (f64::from(*w) * (slope * (at - centre) + 1.0)) as f32;
            }
        }
    }
    Some(weights.iter().zip(y.iter().skip(left - 1)).fold(0f32, |sum, (w, y)| sum + w * y))
}
