//! Series of values over time: the times of a regular grid, values on it as samples, and values that stand out.

use super::array::lists_of;
use super::num::*;
use super::{Arg, Call, FUNCTION, Family, Function, LowCardinality};
use crate::expr::{internal, meter, metered, without_nulls};
use arrow::array::{Array, ArrayRef, AsArray, StructArray, UInt32Array};
use arrow::datatypes::DataType;
use olly_types::{Code, Error, Result, Type};
use std::sync::Arc;

const BASE: Function = Function { family: Family::Other, low_cardinality: LowCardinality::Plain, ..FUNCTION };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "timeSeriesRange",
        arity: (3, 3),
        syntax: "timeSeriesRange(start, end, step)",
        description: "The times from start to end, a step of seconds apart.",
        examples: &["SELECT timeSeriesRange(toDateTime(0, 'UTC'), toDateTime(60, 'UTC'), 20)"],
        infer: |a| time_type(a, "timeSeriesRange").map(Type::array),
        eval: |c| {
            let Type::Array(time) = c.result else { return Err(illegal(c.result, "timeSeriesRange")) };
            let grids = Grids::of(c, time)?;
            let (mut ticks, mut lengths) = (Vec::new(), Vec::with_capacity(c.rows));
            for row in 0..c.rows {
                let (start, step, count) = grids.get(row)?;
                meter::room(ticks.len().saturating_add(count).saturating_mul(3 * size_of::<i128>()))?;
                ticks.extend((0..count as i128).map(|i| start + i * step));
                lengths.push(count);
            }
            lists_of(time, lengths, times(ticks, time))
        },
        ..BASE
    },
    Function {
        name: "timeSeriesFromGrid",
        arity: (4, 4),
        syntax: "timeSeriesFromGrid(start, end, step, values)",
        description: "The values, each with its time on the grid, without those that are NULL.",
        examples: &["SELECT timeSeriesFromGrid(toDateTime(0, 'UTC'), toDateTime(40, 'UTC'), 20, [1.5, NULL, 2.5])"],
        never_constant: |_| true,
        infer: |a| match &a[3].ty {
            Type::Array(value) if *value.base() != Type::Nothing => {
                let time = time_type(a, "timeSeriesFromGrid")?;
                Ok(Type::array(Type::tuple([time, value.base().clone()])))
            }
            other => Err(illegal(other, "timeSeriesFromGrid")),
        },
        eval: from_grid,
        plain_inside: true,
        ..BASE
    },
    Function {
        name: "seriesOutliersDetectTukey",
        arity: (1, 4),
        syntax: "seriesOutliersDetectTukey(series[, low, high, k])",
        description: "How far each value lies beyond Tukey's fences: k (1.5) times the distance between two quantiles (0.25 and 0.75) outside of them.",
        examples: &["SELECT seriesOutliersDetectTukey([1, 2, 3, 4, 3, 2, 50])"],
        infer: |a| {
            const NAME: &str = "seriesOutliersDetectTukey";
            if !matches!(a.len(), 1 | 4) {
                let text = format!("Function {NAME} needs either 1 or 4 arguments; passed {}", a.len());
                return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
            }
            match (&a[0].ty, a.iter().skip(1).find(|a| !a.ty.is_number())) {
                (_, Some(other)) => Err(illegal(&other.ty, NAME)),
                (Type::Array(item), None) if item.is_number() => Ok(Type::array(Type::Float64)),
                (ty @ Type::Array(_), None) => Err(Error::new(
                    Code::IllegalColumn,
                    format!("Illegal column {ty} of first argument of function {NAME}"),
                )),
                (ty, None) => Err(illegal(ty, NAME)),
            }
        },
        eval: outliers,
        plain_inside: true,
        ..BASE
    },
];

/// The type of a grid's times: that of its start, with as many digits as any of start, end and step has.
fn time_type(args: &[Arg], name: &str) -> Result<Type> {
    if let Some(other) =
        args.iter().take(2).find(|a| !matches!(a.ty, Type::UInt32 | Type::DateTime(_) | Type::DateTime64(..)))
    {
        return Err(illegal(&other.ty, name));
    }
    let (start, step) = (&args[0].ty, &args[2].ty);
    if !(step.is_integer() || step.is_decimal()) {
        return Err(illegal(step, name));
    }
    match args.iter().take(3).filter_map(|a| a.ty.scale()).max() {
        None | Some(0) => Ok(start.clone()),
        Some(scale @ 1..=9) => Ok(Type::DateTime64(
            scale,
            if let Type::DateTime(zone) | Type::DateTime64(_, zone) = start { zone.clone() } else { None },
        )),
        Some(_) => Err(illegal(step, name)),
    }
}

/// Regular grids of times, one a row, in ticks.
struct Grids {
    start: Vals<i128>,
    end: Vals<i128>,
    step: Vals<i128>,
}

impl Grids {
    fn of(call: &Call<'_>, time: &Type) -> Result<Grids> {
        let scale = time.scale().unwrap_or(0);
        let ticks = |i| scaled_vals(call, i, scale);
        Ok(Grids { start: ticks(0)?, end: ticks(1)?, step: ticks(2)? })
    }
    /// The first time, the step and the number of times.
    fn get(&self, row: usize) -> Result<(i128, i128, usize)> {
        let bad = |text: &str| Err(Error::new(Code::BadArguments, text));
        let (start, end, step) = (self.start.get(row), self.end.get(row), self.step.get(row));
        if end < start {
            return bad("End timestamp is less than start timestamp");
        }
        if end == start {
            return Ok((start, 0, 1));
        }
        if step <= 0 {
            return bad("Step should be greater than zero");
        }
        Ok((start, step, usize::try_from((end - start) / step + 1).unwrap_or(usize::MAX)))
    }
}

/// The carrier of a grid's times.
fn times(ticks: Vec<i128>, ty: &Type) -> ArrayRef {
    match ty {
        Type::UInt32 => array(ticks.into_iter().map(|t| t as u32).collect::<Vec<u32>>()),
        ty => crate::time::temporal(ticks, ty),
    }
}

fn from_grid(call: &Call<'_>) -> Result<ArrayRef> {
    let bad_type = || illegal(call.result, "timeSeriesFromGrid");
    let Type::Array(pair) = call.result else { return Err(bad_type()) };
    let (Type::Tuple(parts), DataType::Struct(fields)) = (pair.as_ref(), pair.carrier()) else {
        return Err(bad_type());
    };
    let [(_, time), (_, value)] = parts.as_ref() else { return Err(bad_type()) };
    let grids = Grids::of(call, time)?;
    let values = call.array(3)?;
    let values = values.as_list_opt::<i32>().ok_or_else(|| not_of(values.data_type(), "an array"))?;
    let nulls = values.values().logical_nulls();
    let (mut ticks, mut kept, mut lengths) = (Vec::new(), Vec::new(), Vec::with_capacity(call.rows));
    for (row, ends) in values.value_offsets().windows(2).enumerate() {
        let &[from, to] = ends else { return Err(bad_type()) };
        let (start, step, count) = grids.get(row)?;
        if (to - from) as usize != count {
            let text = format!("Number of values ({}) doesn't match number of steps ({count})", to - from);
            return Err(Error::new(Code::BadArguments, text));
        }
        meter::room((ticks.len() + count).saturating_mul(3 * (size_of::<i128>() + size_of::<u32>())))?;
        let before = kept.len();
        for (i, at) in (from..to).enumerate() {
            if nulls.as_ref().is_none_or(|n| n.is_valid(at as usize)) {
                kept.push(at as u32);
                ticks.push(start + i as i128 * step);
            }
        }
        lengths.push(kept.len() - before);
    }
    let values = metered::take(values.values(), &UInt32Array::from(kept)).map_err(internal)?;
    let values = if nulls.is_some() { without_nulls(&values, value)? } else { values };
    let pairs = StructArray::try_new(fields, vec![times(ticks, time), values], None).map_err(internal)?;
    lists_of(pair, lengths, Arc::new(pairs))
}

fn outliers(call: &Call<'_>) -> Result<ArrayRef> {
    let parameter =
        |i: usize, usual: f64| if call.args.len() > i { vals::<f64>(call, i) } else { Ok(Vals::One(usual)) };
    let (low, high, k) = (parameter(1, 0.25)?, parameter(2, 0.75)?, parameter(3, 1.5)?);
    let series = call.array(0)?;
    let series = series.as_list_opt::<i32>().ok_or_else(|| not_of(series.data_type(), "an array"))?;
    let mut out = Vec::new();
    let mut lengths = Vec::with_capacity(call.rows);
    for row in 0..call.rows {
        let values: Vec<f64> = natives(&series.value(row))?;
        meter::room((out.len() + 3 * values.len()).saturating_mul(size_of::<f64>()))?;
        fences(&values, [low.get(row), high.get(row), k.get(row)], &mut out)?;
        lengths.push(values.len());
    }
    lists_of(&Type::Float64, lengths, array(out))
}

/// Appends how far each value lies beyond the fences.
fn fences(values: &[f64], [low, high, k]: [f64; 3], out: &mut Vec<f64>) -> Result<()> {
    let bad = |text: &str| Err(Error::new(Code::BadArguments, format!("{text} of function seriesOutliersDetectTukey")));
    if values.len() < 4 {
        return bad("At least four data points are needed for the series");
    }
    if !(0.02..=0.98).contains(&low) {
        return bad("The range [0.02, 0.98] has not the second argument");
    }
    if !(0.02..=0.98).contains(&high) || high < low {
        return bad("The range [0.02, 0.98] has not the third argument");
    }
    if !(k.is_finite() && k >= 0.0) {
        return bad("A non-negative number is needed for the fourth argument");
    }
    if values.iter().any(|v| v.is_nan()) {
        return Err(Error::unsupported("seriesOutliersDetectTukey of series with NaN"));
    }
    let mut sorted = values.to_vec();
    sorted.sort_unstable_by(f64::total_cmp);
    let at = |place: usize| sorted.get(place).copied().unwrap_or_default();
    let quantile = |level: f64| {
        let place = sorted.len() as f64 * level;
        let index = (place.ceil() as usize).max(1) - 1;
        if place.fract() == 0.0 { (at(index) + at(index + 1)) / 2.0 } else { at(index) }
    };
    let (first, last) = (quantile(low), quantile(high));
    let reach = k * (last - first);
    let (lower, upper) = (first - reach, last + reach);
    out.extend(values.iter().map(|v| (v - lower).min(0.0) + (v - upper).max(0.0)));
    Ok(())
}
