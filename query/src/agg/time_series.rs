//! Samples of time series: what the functions over them share, timeSeriesGroupArray and timeSeriesLastTwoSamples. Those on a
//! regular grid of times are in `time_series_grid`.

use super::groups::{Group, Grouped, push, tuples};
use super::whole::Word;
use super::{AGGREGATE, Aggregate, AggregateNulls};
use crate::func::array::lists_of;
use crate::func::num::{array, illegal, natives, not_of};
use crate::state::Reader;
use arrow::array::{Array, ArrayRef, AsArray};
use olly_types::{Code, Error, Result, Type};

pub(super) const SERIES: Aggregate =
    Aggregate { arity: (1, 2), nulls: AggregateNulls::SkipPlain, grows: true, ..AGGREGATE };

pub const AGGREGATES: &[Aggregate] = &[
    Aggregate {
        name: "timeSeriesGroupArray",
        syntax: "timeSeriesGroupArray(time, value)",
        description: "The samples in the order of their times; of several of one time the greatest.",
        examples: &["SELECT timeSeriesGroupArray(toDateTime(9 - number, 'UTC'), toFloat64(number)) FROM numbers(3)"],
        infer: |_, a| Samples::of(a, "timeSeriesGroupArray").map(|s| s.list()),
        create: |_, a| Ok(Grouped::<Series<All>>::boxed(Samples::of(a, "timeSeriesGroupArray")?)),
        ..SERIES
    },
    Aggregate {
        name: "timeSeriesLastTwoSamples",
        arity: (2, 2),
        grows: false,
        syntax: "timeSeriesLastTwoSamples(time, value)",
        description: "The last two samples, the later one first; of several of one time the greatest.",
        examples: &["SELECT timeSeriesLastTwoSamples(toDateTime(number, 'UTC'), toFloat64(number)) FROM numbers(3)"],
        infer: |_, a| match a.iter().find(|t| matches!(t, Type::Array(_))) {
            Some(list) => Err(illegal(list, "timeSeriesLastTwoSamples")),
            None => Samples::of(a, "timeSeriesLastTwoSamples").map(|s| s.list()),
        },
        create: |_, a| Ok(Grouped::<Series<LastTwo>>::boxed(Samples::of(a, "timeSeriesLastTwoSamples")?)),
        ..SERIES
    },
];

/// A time in ticks of its type, and the value then.
pub(super) type Sample = (i64, f64);

/// Types of samples: UInt32, DateTime or DateTime64, and a float.
#[derive(Clone)]
pub(super) struct Samples {
    pub time: Type,
    pub value: Type,
    /// Whether a row has a whole series: two arrays, or one of pairs.
    pub series: bool,
}

impl Samples {
    /// From the types of an aggregate's arguments.
    pub fn of(args: &[Type], name: &str) -> Result<Samples> {
        let (time, value, series) = match args {
            [Type::Array(pair)] => match pair.as_ref() {
                Type::Tuple(e) => match e.as_ref() {
                    [(_, time), (_, value)] => (time, value, true),
                    _ => return Err(illegal(pair, name)),
                },
                other => return Err(illegal(other, name)),
            },
            [Type::Array(time), Type::Array(value)] => (time.as_ref(), value.as_ref(), true),
            [time, value] => (time, value, false),
            _ => {
                let text = format!("Aggregate function {name} requires two arguments");
                return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
            }
        };
        if !matches!(time, Type::UInt32 | Type::DateTime(_) | Type::DateTime64(..)) {
            return Err(illegal(time, name));
        }
        if !value.is_float() {
            return Err(illegal(value, name));
        }
        Ok(Samples { time: time.clone(), value: value.clone(), series })
    }
    /// Ticks of a second.
    pub fn per_second(&self) -> i64 {
        self.time.ticks_of_one() as i64
    }
    /// The type of a list of samples.
    fn list(&self) -> Type {
        Type::array(Type::tuple([self.time.clone(), self.value.clone()]))
    }
    /// The carrier of such lists.
    fn lists(&self, lists: Vec<Vec<Sample>>) -> Result<ArrayRef> {
        let lengths: Vec<usize> = lists.iter().map(Vec::len).collect();
        let samples: Vec<Sample> = lists.into_iter().flatten().collect();
        let times = match self.time {
            Type::DateTime64(..) => array(samples.iter().map(|s| s.0).collect::<Vec<i64>>()),
            _ => array(samples.iter().map(|s| s.0 as u32).collect::<Vec<u32>>()),
        };
        let values = match self.value {
            Type::Float32 => array(samples.iter().map(|s| s.1 as f32).collect::<Vec<f32>>()),
            _ => array(samples.iter().map(|s| s.1).collect::<Vec<f64>>()),
        };
        let pair = Type::tuple([self.time.clone(), self.value.clone()]);
        let items = tuples(&pair, vec![times, values])?;
        lists_of(&pair, lengths, items)
    }
}

/// The samples of a batch: of row `i` those from `ends[i - 1]` to `ends[i]`, or the one at `i`.
pub(super) struct Columns {
    times: Vec<i64>,
    values: Vec<f64>,
    ends: Option<Vec<usize>>,
}

impl Columns {
    pub fn read(samples: &Samples, args: &[ArrayRef]) -> Result<Columns> {
        let missing = || Error::new(Code::LogicalError, "an aggregate without its arguments");
        let first = args.first().ok_or_else(missing)?;
        if !samples.series {
            let values = natives(args.get(1).ok_or_else(missing)?)?;
            return Ok(Columns { times: natives(first)?, values, ends: None });
        }
        let list = |a: &ArrayRef| -> Result<(ArrayRef, Vec<usize>)> {
            let list = a.as_list_opt::<i32>().ok_or_else(|| not_of(a.data_type(), "an array"))?;
            let (offsets, start) = (list.value_offsets(), list.value_offsets().first().copied().unwrap_or(0));
            let ends: Vec<usize> = offsets.iter().skip(1).map(|end| (end - start) as usize).collect();
            Ok((list.values().slice(start as usize, ends.last().copied().unwrap_or(0)), ends))
        };
        let (items, ends) = list(first)?;
        if let Some(values) = args.get(1) {
            let (values, others) = list(values)?;
            if let Some(row) = ends.iter().zip(&others).position(|(a, b)| a != b) {
                let text = format!("Timestamp and value arrays have different sizes at row {row}");
                return Err(Error::new(Code::BadArguments, text));
            }
            return Ok(Columns { times: natives(&items)?, values: natives(&values)?, ends: Some(ends) });
        }
        let pairs = items.as_struct_opt().ok_or_else(|| not_of(items.data_type(), "pairs"))?;
        let [times, values] = pairs.columns() else { return Err(not_of(items.data_type(), "pairs")) };
        Ok(Columns { times: natives(times)?, values: natives(values)?, ends: Some(ends) })
    }
    pub fn samples(&self, row: usize) -> impl Iterator<Item = Sample> {
        let (from, to) = match &self.ends {
            Some(ends) => (row.checked_sub(1).map_or(0, |before| ends[before]), ends[row]),
            None => (row, row + 1),
        };
        self.times[from..to].iter().copied().zip(self.values[from..to].iter().copied())
    }
}

/// Sorts by time; of several samples of one time the greatest stays, NaN only where there is no other.
pub(super) fn ordered(samples: &mut Vec<Sample>) {
    let rank = |v: f64| if v.is_nan() { f64::NEG_INFINITY } else { v };
    samples.sort_by(|a, b| {
        let value = rank(b.1).total_cmp(&rank(a.1)).then(a.1.is_nan().cmp(&b.1.is_nan()));
        a.0.cmp(&b.0).then(value)
    });
    samples.dedup_by_key(|s| s.0);
}

pub(super) fn save(samples: &[Sample], out: &mut Vec<u8>) {
    samples.iter().for_each(|sample| sample.put(out));
}

/// Which samples of a group are wanted.
trait Wanted: Default + Send + 'static {
    /// How many of the last ones, if not all; those come in turn.
    const LAST: Option<usize>;
}

#[derive(Default)]
struct All;
impl Wanted for All {
    const LAST: Option<usize> = None;
}

#[derive(Default)]
struct LastTwo;
impl Wanted for LastTwo {
    const LAST: Option<usize> = Some(2);
}

/// Samples of a group after which those that are not wanted are dropped.
const DROP_AFTER: usize = 64;

/// A group's samples. State: the time i64 and the value f64 of each.
#[derive(Default)]
struct Series<W>(Vec<Sample>, std::marker::PhantomData<W>);

impl<W: Wanted> Series<W> {
    fn offer(&mut self, sample: Sample) -> Result<isize> {
        if let Some(last) = W::LAST
            && self.0.len() >= DROP_AFTER
        {
            ordered(&mut self.0);
            self.0.drain(..self.0.len().saturating_sub(last));
        }
        push(&mut self.0, sample)
    }
}

impl<W: Wanted> Group for Series<W> {
    type Columns = Columns;
    type Spec = Samples;
    fn columns(spec: &Samples, args: &[ArrayRef]) -> Result<Columns> {
        Columns::read(spec, args)
    }
    fn add(&mut self, _: &Samples, columns: &Columns, row: usize) -> Result<isize> {
        columns.samples(row).try_fold(0, |grown, sample| Ok(grown + self.offer(sample)?))
    }
    fn save(&self, _: &Samples, out: &mut Vec<u8>) -> Result<()> {
        save(&self.0, out);
        Ok(())
    }
    fn merge(&mut self, _: &Samples, state: &[u8]) -> Result<isize> {
        let (mut r, mut grown) = (Reader(state), 0);
        while !r.is_empty() {
            grown += self.offer(Sample::take(&mut r)?)?;
        }
        Ok(grown)
    }
    fn finish(spec: &Samples, groups: &mut [Self]) -> Result<ArrayRef> {
        let lists = groups.iter_mut().map(|group| {
            ordered(&mut group.0);
            match W::LAST {
                Some(last) => group.0.iter().rev().take(last).copied().collect(),
                None => group.0.clone(),
            }
        });
        spec.lists(lists.collect())
    }
}
