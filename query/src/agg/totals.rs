//! Sums beside `sum` itself: sumCount, sumKahan, exponentialMovingAverage, and the sums of a straight line.

use super::float_sums::{Closing, FloatSums, Sum, updates_by_add};
use super::groups::{Group, Grouped, tuples};
use super::hypotheses::numbers;
use super::simple::Count;
use super::sums::{Avg, sum_states, sum_type};
use super::whole::Word;
use super::{AGGREGATE, Aggregate, AggregateNulls, States, Summation};
use crate::func::num::{array, decimals_as_floats, illegal, natives};
use crate::state::Reader;
use arrow::array::{ArrayRef, BooleanArray};
use olly_types::{Code, Error, Result, Type, Value};
use std::cmp::Ordering;

pub const AGGREGATES: &[Aggregate] = &[
    Aggregate {
        name: "sumCount",
        nulls: AggregateNulls::SkipPlainNearlyAlone,
        syntax: "sumCount(x)",
        description: "Sum and number of the values, as a tuple.",
        examples: &["SELECT sumCount(number) FROM numbers(10)"],
        infer: |_, a| sum_count(&a[0]),
        create: |_, a| match &a[0] {
            Type::Wide(wide) => Ok(super::wide::sums_and_counts(*wide)),
            ty => Ok(Avg::boxed(ty, sum_count(ty)?)),
        },
        ..AGGREGATE
    },
    Aggregate {
        name: "sumKahan",
        syntax: "sumKahan(x)",
        description: "Sum in which the errors of rounding are summed too (Kahan's algorithm).",
        examples: &["SELECT sumKahan(0.1) FROM numbers(10)"],
        infer: |p, a| match &a[0] {
            t if t.is_number() || t.is_wide_integer() => Ok(Type::Float64),
            t if t.decimal_digits().is_some() => sum_type(p, a),
            t => Err(illegal(t, "sumKahan")),
        },
        create: |p, a| match &a[0] {
            t if t.decimal_digits().is_some() => sum_states(p, a),
            t => Ok(Box::new(SumKahan { of: t.clone(), sums: FloatSums::new(Closing::InTurn) })),
        },
        enums: true,
        ..AGGREGATE
    },
    Aggregate {
        name: "regr_count",
        wide_as_floats: 2,
        case_insensitive: true,
        arity: (2, 2),
        nulls: AggregateNulls::SkipPlain,
        syntax: "regr_count(y, x)",
        description: "Number of rows where neither is NULL.",
        examples: &["SELECT regr_count(number, number) FROM numbers(10)"],
        infer: |_, a| numbers(a, "regr_count").map(|()| Type::UInt64),
        create: |_, _| Ok(Box::new(Count::default())),
        ..AGGREGATE
    },
    Aggregate {
        name: "simpleLinearRegression",
        wide_as_floats: 2,
        arity: (2, 2),
        syntax: "simpleLinearRegression(x, y)",
        description: "Slope and constant of the line that fits the points best.",
        examples: &["SELECT simpleLinearRegression(number, number * 2 + 1) FROM numbers(10)"],
        infer: |_, a| numbers(a, "simpleLinearRegression").map(|()| line()),
        create: |_, _| Ok(Grouped::<Line>::boxed(())),
        ..AGGREGATE
    },
    Aggregate {
        name: "exponentialMovingAverage",
        wide_as_floats: 2,
        arity: (2, 2),
        parameters: (0, 1),
        syntax: "exponentialMovingAverage(half_decay)(x, time)",
        description: "Mean that a value's weight in halves each time so much time has passed.",
        examples: &["SELECT exponentialMovingAverage(5)(number, number) FROM numbers(10)"],
        infer: |p, a| {
            half_decay(p)?;
            match a.iter().find(|t| !t.is_number() && !t.is_decimal()) {
                Some(t) => Err(illegal(t, "exponentialMovingAverage")),
                None => Ok(Type::Float64),
            }
        },
        create: |p, _| Ok(Grouped::<Decayed>::boxed(half_decay(p)?)),
        ..AGGREGATE
    },
];

fn half_decay(parameters: &[Value]) -> Result<f64> {
    match parameters.first() {
        Some(half) if half.as_i128() == Some(0) => Err(Error::unsupported("a half decay time of 0")),
        Some(Value::Float(half)) => Ok(*half),
        Some(Value::Bytes(_)) => Err(Error::new(Code::CannotConvertType, "Cannot convert String to double")),
        Some(half) if half.as_i128().is_some() => Ok(half.as_i128().unwrap_or_default() as f64),
        _ => {
            let text = "Aggregate function exponentialMovingAverage requires exactly one parameter: half decay time";
            Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text))
        }
    }
}

/// A sum as it is at a time, from 0 on.
#[derive(Clone, Copy, Default)]
struct Decayed(f64, f64);

impl Decayed {
    fn plus(&mut self, half: f64, value: f64, time: f64) {
        let decayed = |value: f64, passed: f64| value * pxfm::f_exp2(-passed / half);
        *self = match time.partial_cmp(&self.1) {
            Some(Ordering::Greater) => Decayed(decayed(self.0, time - self.1) + value, time),
            Some(Ordering::Less) => Decayed(self.0 + decayed(value, self.1 - time), self.1),
            Some(Ordering::Equal) | None => Decayed(self.0 + value, self.1),
        };
    }
}

impl Group for Decayed {
    type Columns = [Vec<f64>; 2];
    type Spec = f64;
    fn columns(_: &f64, args: &[ArrayRef]) -> Result<Self::Columns> {
        Ok([decimals_as_floats(&args[0])?, decimals_as_floats(&args[1])?])
    }
    fn add(&mut self, half: &f64, [values, times]: &Self::Columns, row: usize) -> Result<isize> {
        self.plus(*half, values[row], times[row]);
        Ok(0)
    }
    fn save(&self, _: &f64, out: &mut Vec<u8>) -> Result<()> {
        (self.0, self.1).put(out);
        Ok(())
    }
    fn merge(&mut self, half: &f64, state: &[u8]) -> Result<isize> {
        let (value, time) = <(f64, f64)>::take(&mut Reader(state))?;
        self.plus(*half, value, time);
        Ok(0)
    }
    fn finish(half: &f64, groups: &mut [Self]) -> Result<ArrayRef> {
        // Of a value in each unit of time the weights have this sum.
        let weights = 1.0 / (1.0 - pxfm::f_exp2(-1.0 / half));
        Ok(array(groups.iter().map(|g| g.0 / weights).collect::<Vec<f64>>()))
    }
}

fn sum_count(ty: &Type) -> Result<Type> {
    if ty.is_number() || ty.is_decimal() || ty.is_wide() {
        Ok(Type::tuple([sum_type(&[], std::slice::from_ref(ty))?, Type::UInt64]))
    } else {
        Err(illegal(ty, "sumCount"))
    }
}

/// A sum, and what rounding has added to it.
#[derive(Clone, Copy, Default)]
struct Kahan(f64, f64);

impl Sum for Kahan {
    /// To add 0 would change it.
    type Term = Option<f64>;
    const LANES: usize = 4;
    fn plus(self, term: Option<f64>) -> Kahan {
        let Some(value) = term.map(|term| term - self.1) else { return self };
        let sum = self.0 + value;
        Kahan(sum, (sum - self.0) - value)
    }
    /// Knuth's TwoSum. ClickHouse takes the second numbers for what the sums lack here, and its last digit shows that.
    fn merged(self, other: Kahan) -> Kahan {
        let raw = self.0 + other.0;
        let added = raw - self.0;
        let lost = (other.0 - added) + (self.0 - (raw - added)) + self.1 + other.1;
        let sum = raw + lost;
        Kahan(sum, lost - (sum - raw))
    }
}

/// State: both numbers of a [`Kahan`].
struct SumKahan {
    of: Type,
    sums: FloatSums<Kahan>,
}

impl SumKahan {
    fn add(&mut self, args: &[ArrayRef], groups: &[u32], keep: Option<&BooleanArray>, total: usize) -> Result<()> {
        let values = if self.of.is_wide() { crate::func::wide::floats(&args[0], &self.of) } else { natives(&args[0]) }?;
        self.sums.add(&values.into_iter().map(Some).collect::<Vec<_>>(), groups, keep, total);
        Ok(())
    }
}

impl States for SumKahan {
    updates_by_add!();
    fn sum_by(&mut self, summation: Summation) -> Option<usize> {
        self.sums.sum_by(summation);
        Some(Kahan::LANES)
    }
    fn save(&self, group: usize, out: &mut Vec<u8>) -> Result<()> {
        let Kahan(sum, excess) = self.sums.get(group);
        (sum, excess).put(out);
        Ok(())
    }
    fn merge(&mut self, state: &[u8], group: usize, total: usize) -> Result<()> {
        if !state.is_empty() {
            let (sum, excess) = Word::take(&mut Reader(state))?;
            self.sums.merge(Kahan(sum, excess), group, total);
        }
        Ok(())
    }
    fn finish(&mut self, from: usize, to: usize) -> Result<ArrayRef> {
        Ok(array((from..to).map(|group| self.sums.get(group).0).collect::<Vec<f64>>()))
    }
    fn drop_first(&mut self, n: usize) {
        self.sums.drop_first(n);
    }
    fn bytes(&self) -> usize {
        self.sums.bytes()
    }
}

fn line() -> Type {
    Type::Tuple([(Some("k".into()), Type::Float64), (Some("b".into()), Type::Float64)].into())
}

/// Sums over the points: 1, x, y, x², xy.
#[derive(Clone, Copy, Default)]
struct Line([f64; 5]);

impl Line {
    fn plus(&mut self, sums: [f64; 5]) {
        self.0.iter_mut().zip(sums).for_each(|(own, more)| *own += more);
    }
}

impl Group for Line {
    type Columns = [Vec<f64>; 2];
    type Spec = ();
    fn columns(_: &(), args: &[ArrayRef]) -> Result<Self::Columns> {
        Ok([decimals_as_floats(&args[0])?, decimals_as_floats(&args[1])?])
    }
    fn add(&mut self, _: &(), [x, y]: &Self::Columns, row: usize) -> Result<isize> {
        let (x, y) = (x[row], y[row]);
        self.plus([1.0, x, y, x * x, x * y]);
        Ok(0)
    }
    fn save(&self, _: &(), out: &mut Vec<u8>) -> Result<()> {
        self.0.into_iter().for_each(|sum| sum.put(out));
        Ok(())
    }
    fn merge(&mut self, _: &(), state: &[u8]) -> Result<isize> {
        let mut r = Reader(state);
        let mut sums = [0.0; 5];
        for sum in &mut sums {
            *sum = f64::take(&mut r)?;
        }
        self.plus(sums);
        Ok(0)
    }
    fn finish(_: &(), groups: &mut [Self]) -> Result<ArrayRef> {
        let lines = groups.iter().map(|Line([n, x, y, xx, xy])| {
            let below = xx * n - x * x;
            if *n == 0.0 || below == 0.0 {
                return (f64::NAN, f64::NAN);
            }
            let slope = (xy * n - x * y) / below;
            (slope, (y - slope * x) / n)
        });
        let (slopes, constants): (Vec<f64>, Vec<f64>) = lines.unzip();
        tuples(&line(), vec![array(slopes), array(constants)])
    }
}
