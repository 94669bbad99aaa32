//! Present values and rates of return of payments.

use super::array::{flat, item, list_of};
use super::num::{array, illegal, natives, vals};
use super::{Arg, Call, FUNCTION, Family, Function};
use crate::expr::meter;
use arrow::array::{ArrayRef, ListArray};
use olly_types::{Code, Error, Result, Type, Value};

const BASE: Function = Function { family: Family::Math, plain_inside: true, ..FUNCTION };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "financialNetPresentValue",
        arity: (2, 3),
        syntax: "financialNetPresentValue(rate, payments[, start_from_zero])",
        description: "What payments at equal distances are worth now, the first one at once or after a period.",
        examples: &["SELECT round(financialNetPresentValue(0.08, [-40000., 5000., 8000., 12000., 30000.]), 6)"],
        never_constant: |_| true,
        infer: |a| {
            const NAME: &str = "financialNetPresentValue";
            payments(&a[1], NAME)?;
            match a.get(2) {
                Some(other) if !matches!(other.ty, Type::Bool | Type::UInt8) || other.constant.is_none() => {
                    Err(illegal(&other.ty, NAME))
                }
                _ => rate(&a[0], NAME),
            }
        },
        eval: |c| {
            let (rates, flows) = (vals::<f64>(c, 0)?, Flows::of(c, 1)?);
            let later = c.args.len() > 2 && c.constant(2)?.and_then(|v| v.as_i128()) == Some(0);
            each(c.rows, |row| match flows.row(row) {
                [] => Err(wrong("Cashflow array must not be empty")),
                flows => Ok(present(rates.get(row), flows, later)),
            })
        },
        ..BASE
    },
    Function {
        name: "financialNetPresentValueExtended",
        volatile: Some(true),
        arity: (3, 4),
        syntax: "financialNetPresentValueExtended(rate, payments, dates[, day_count])",
        description: "What payments are worth at the date of the first one; years have 365 days ('ACT_365F') or 365.25 ('ACT_365_25').",
        examples: &[
            "SELECT round(financialNetPresentValueExtended(0.1, [-100., 115.], [toDate('2020-01-01'), toDate('2021-01-01')]), 6)",
        ],
        never_constant: |_| true,
        infer: |a| {
            const NAME: &str = "financialNetPresentValueExtended";
            payments(&a[1], NAME)?;
            dates(&a[2], NAME)?;
            day_count(a.get(3), NAME)?;
            rate(&a[0], NAME)
        },
        eval: |c| {
            let (rates, flows) = (vals::<f64>(c, 0)?, Flows::of(c, 1)?);
            let times = Times::of(c, 2, 3)?;
            each(c.rows, |row| {
                let times = times.row(row, flows.row(row))?;
                Ok(present_at(rates.get(row), flows.row(row), &times))
            })
        },
        ..BASE
    },
    Function {
        name: "financialInternalRateOfReturn",
        arity: (1, 2),
        syntax: "financialInternalRateOfReturn(payments[, guess])",
        description: "The rate at which payments at equal distances are worth nothing; NaN where none is found.",
        examples: &["SELECT round(financialInternalRateOfReturn([-100, 39, 59, 55, 20]), 9)"],
        never_constant: |_| true,
        infer: |a| {
            const NAME: &str = "financialInternalRateOfReturn";
            payments(&a[0], NAME)?;
            a.get(1).map_or(Ok(Type::Float64), |guess| constant_rate(guess, NAME))
        },
        eval: |c| {
            let (flows, guess) = (Flows::of(c, 0)?, guess(c, 1)?);
            each(c.rows, |row| {
                let flows = flows.row(row);
                if !(flows.iter().any(|f| *f > 0.0) && flows.iter().any(|f| *f < 0.0)) {
                    return Ok(f64::NAN);
                }
                let slope = |rate: f64| {
                    let mut growth = 1.0 + rate;
                    let fall = |(period, flow): (usize, &f64)| {
                        growth *= 1.0 + rate;
                        -flow * period as f64 / growth
                    };
                    flows.iter().enumerate().skip(1).map(fall).sum()
                };
                Ok(root(|rate| present(rate, flows, false), slope, guess))
            })
        },
        ..BASE
    },
    Function {
        name: "financialInternalRateOfReturnExtended",
        arity: (2, 4),
        syntax: "financialInternalRateOfReturnExtended(payments, dates[, guess[, day_count]])",
        description: "The yearly rate at which payments at ascending dates are worth nothing; NaN where none is found.",
        examples: &[
            "SELECT round(financialInternalRateOfReturnExtended([-100, 110], [toDate('2020-01-01'), toDate('2020-12-31')]), 9)",
        ],
        never_constant: |_| true,
        infer: |a| {
            const NAME: &str = "financialInternalRateOfReturnExtended";
            payments(&a[0], NAME)?;
            dates(&a[1], NAME)?;
            day_count(a.get(3), NAME)?;
            a.get(2).map_or(Ok(Type::Float64), |guess| constant_rate(guess, NAME))
        },
        eval: |c| {
            let (flows, times, guess) = (Flows::of(c, 0)?, Times::of(c, 1, 3)?, guess(c, 2)?);
            each(c.rows, |row| {
                let flows = flows.row(row);
                let times = times.row(row, flows)?;
                if flows.len() < 2 || flows.iter().all(|f| *f == 0.0) || !times.is_sorted_by(|a, b| a < b) {
                    return Ok(f64::NAN);
                }
                let slope = |rate: f64| {
                    let fall = |(flow, time): (&f64, &f64)| -flow * time / (1.0 + rate).powf(time + 1.0);
                    flows.iter().zip(&times).map(fall).sum()
                };
                Ok(root(|rate| present_at(rate, flows, &times), slope, guess))
            })
        },
        ..BASE
    },
];

fn wrong(text: impl Into<String>) -> Error {
    Error::new(Code::IllegalTypeOfArgument, text)
}

fn payments(arg: &Arg, name: &str) -> Result<()> {
    let item = item(&arg.ty, name)?;
    if item.is_float() || item.is_signed_integer() { Ok(()) } else { Err(illegal(&arg.ty, name)) }
}

fn dates(arg: &Arg, name: &str) -> Result<()> {
    if matches!(item(&arg.ty, name)?, Type::Date | Type::Date32) { Ok(()) } else { Err(illegal(&arg.ty, name)) }
}

fn rate(arg: &Arg, name: &str) -> Result<Type> {
    if arg.ty.is_float() { Ok(Type::Float64) } else { Err(illegal(&arg.ty, name)) }
}

fn constant_rate(arg: &Arg, name: &str) -> Result<Type> {
    if arg.constant.is_some() { rate(arg, name) } else { Err(illegal(&arg.ty, name)) }
}

/// Days of a year, if the text is one that says it.
fn days(text: &Value) -> Option<f64> {
    match text.as_bytes()? {
        b"ACT_365F" => Some(365.0),
        b"ACT_365_25" => Some(365.25),
        _ => None,
    }
}

fn day_count(arg: Option<&Arg>, name: &str) -> Result<()> {
    let Some(arg) = arg else { return Ok(()) };
    let text = arg.constant.as_ref().filter(|v| v.as_bytes().is_some()).ok_or_else(|| illegal(&arg.ty, name))?;
    days(text).map(|_| ()).ok_or_else(|| wrong("Invalid day count value: it must be ACT_365F or ACT_365_25"))
}

fn guess(call: &Call<'_>, i: usize) -> Result<f64> {
    const USUAL: f64 = 0.1;
    match call.args.get(i) {
        Some(_) if call.rows > 0 => Ok(vals::<f64>(call, i)?.get(0)),
        _ => Ok(USUAL),
    }
}

fn each(rows: usize, mut f: impl FnMut(usize) -> Result<f64>) -> Result<ArrayRef> {
    let value = |row: usize| {
        if row.is_multiple_of(64) {
            meter::tick()?;
        }
        f(row)
    };
    Ok(array((0..rows).map(value).collect::<Result<Vec<f64>>>()?))
}

/// Numbers of an array argument, row by row.
struct Flows {
    list: ListArray,
    items: Vec<f64>,
}

impl Flows {
    fn of(call: &Call<'_>, i: usize) -> Result<Flows> {
        let list = list_of(call, i)?;
        let items = natives(&flat(&list))?;
        Ok(Flows { list, items })
    }
    fn row(&self, row: usize) -> &[f64] {
        let offsets = self.list.value_offsets();
        let at = |i: usize| (offsets[i] - offsets[0]) as usize;
        &self.items[at(row)..at(row + 1)]
    }
}

/// Dates as years since the first one of their row.
struct Times {
    days: Flows,
    year: f64,
}

impl Times {
    fn of(call: &Call<'_>, dates: usize, count: usize) -> Result<Times> {
        let count = if count < call.args.len() { call.constant(count)? } else { None };
        Ok(Times { days: Flows::of(call, dates)?, year: count.as_ref().and_then(days).unwrap_or(365.0) })
    }
    fn row(&self, row: usize, flows: &[f64]) -> Result<Vec<f64>> {
        let days = self.days.row(row);
        if days.len() != flows.len() {
            return Err(wrong("Cashflow and date arrays must have the same size for each row"));
        }
        Ok(days.iter().map(|day| (day - days[0]) / self.year).collect())
    }
}

/// The value of payments at equal distances; `later`: the first one comes after a period.
fn present(rate: f64, flows: &[f64], later: bool) -> f64 {
    if rate <= -1.0 {
        return f64::INFINITY;
    }
    if rate == 0.0 {
        return flows.iter().sum();
    }
    let mut growth = if later { 1.0 + rate } else { 1.0 };
    let mut value = 0.0;
    for flow in flows {
        value += flow / growth;
        growth *= 1.0 + rate;
    }
    value
}

fn present_at(rate: f64, flows: &[f64], times: &[f64]) -> f64 {
    if rate <= -1.0 {
        return f64::INFINITY;
    }
    // An empty sum would be -0.
    let value = |(flow, time): (&f64, &f64)| if *time == 0.0 { *flow } else { flow / (1.0 + rate).powf(*time) };
    flows.iter().zip(times).map(value).fold(0.0, |all, value| all + value)
}

/// A rate at which the value is 0: by Newton's steps from the guess on, or else between the ends of what is looked at; NaN where
/// neither finds one.
fn root(value: impl Fn(f64) -> f64, slope: impl Fn(f64) -> f64, guess: f64) -> f64 {
    const LOWEST: f64 = -0.999_999;
    const HIGHEST: f64 = 100.0;
    const STEPS: usize = 100;
    /// Of the rate, when it is exact enough.
    const STEP: f64 = 1.0 / (1u64 << 48) as f64;
    /// Of the payments, when they are worth nothing.
    const NOTHING: f64 = 1e-6;
    let mut rate = guess;
    for _ in 0..STEPS {
        let step = value(rate) / slope(rate);
        rate -= step;
        if !(LOWEST..=HIGHEST).contains(&rate) {
            break;
        }
        if step.abs() <= (rate * STEP).abs() {
            if value(rate).abs() < NOTHING {
                return rate;
            }
            break;
        }
    }
    let (mut low, mut high) = (LOWEST, HIGHEST);
    let rising = value(high) > 0.0;
    let ends = value(low) * value(high);
    if ends.is_nan() || ends >= 0.0 {
        return f64::NAN;
    }
    loop {
        let middle = low + (high - low) / 2.0;
        if middle <= low || middle >= high {
            return middle;
        }
        if (value(middle) > 0.0) == rising {
            high = middle;
        } else {
            low = middle;
        }
    }
}
