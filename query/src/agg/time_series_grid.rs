//! Functions of PromQL's ranges on a regular grid of times: timeSeriesRateToGrid(start, end, step, window)(time, value) and
//! its kin. At each time of the grid they see the samples of the window behind it, its start excluded (Prometheus's
//! `promql/functions.go`).

use super::groups::{Group, Grouped, push};
use super::quantile::listed_as;
use super::time_series::{Columns, SERIES, Sample, Samples, ordered, save};
use super::whole::{Number, Word};
use super::{Aggregate, FirstParameter, States};
use crate::expr::meter;
use crate::func::num::illegal;
use crate::state::Reader;
use arrow::array::{ArrayRef, PrimitiveArray};
use arrow::datatypes::{Float32Type, Float64Type};
use olly_types::error::tried;
use olly_types::text::{Zone, parse_datetime_basic, parse_decimal};
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

/// A time of the grid with its window, which has a sample at least.
struct Window<'a> {
    samples: &'a [Sample],
    /// The type of their values, in which ClickHouse takes differences.
    ty: &'a Type,
    end: i64,
    length: i64,
    per_second: f64,
    /// Seconds from the time to the one that is predicted.
    offset: f64,
}

macro_rules! grid {
    ($name:literal, $aliases:expr, $doc:literal, $f:expr) => {
        Aggregate {
            name: $name,
            aliases: $aliases,
            parameters: (4, 4),
            first_parameter: FirstParameter::Grid,
            syntax: concat!($name, "(start, end, step, window)(time, value)"),
            description: concat!($doc, " at the times of a grid; NULL where there is none."),
            examples: &[concat!(
                "SELECT ",
                $name,
                "(0, 60, 20, 30)(toDateTime(number * 10, 'UTC'), toFloat64(number)) FROM numbers(6)"
            )],
            infer: |p, a| Grid::of(p, a, $name, $f).map(|g| g.result()),
            create: |p, a| Grid::of(p, a, $name, $f).map(Grid::states),
            ..SERIES
        }
    };
}

pub const AGGREGATES: &[Aggregate] = &[
    grid!("timeSeriesResampleToGridWithStaleness", &["timeSeriesLastToGrid"], "The last value of the window", |w| w
        .samples
        .last()
        .map(|s| s.1)),
    grid!("timeSeriesRateToGrid", &[], "Increase a second of a counter, as PromQL's rate,", |w| {
        let (change, factor) = w.change(true)?;
        Some(change * (factor * w.per_second / w.length as f64))
    }),
    grid!("timeSeriesIncreaseToGrid", &[], "Increase of a counter, as PromQL's increase,", |w| w.extrapolated(true)),
    grid!("timeSeriesDeltaToGrid", &[], "Change over the window, as PromQL's delta,", |w| w.extrapolated(false)),
    grid!(
        "timeSeriesInstantRateToGrid",
        &[],
        "Increase a second between the last two samples, as PromQL's irate,",
        |w| {
            let [.., (t, a), (u, b)] = w.samples else { return None };
            let own = |v: f64| v.within(w.ty);
            let risen = if b < a { *b } else { own(b - a) };
            Some(own(risen * own(w.per_second)) / own(u.saturating_sub(*t) as f64))
        }
    ),
    grid!("timeSeriesInstantDeltaToGrid", &[], "Change between the last two samples, as PromQL's idelta,", |w| {
        let [.., (_, a), (_, b)] = w.samples else { return None };
        Some(b - a)
    }),
    grid!("timeSeriesDerivToGrid", &[], "Slope a second of the samples' line, as PromQL's deriv,", |w| {
        w.line(w.samples.first()?.0).map(|(slope, _)| slope)
    }),
    Aggregate {
        parameters: (5, 5),
        syntax: "timeSeriesPredictLinearToGrid(start, end, step, window, offset)(time, value)",
        examples: &[
            "SELECT timeSeriesPredictLinearToGrid(0, 60, 20, 30, 60)(toDateTime(number * 10, 'UTC'), toFloat64(number)) FROM numbers(6)",
        ],
        ..grid!(
            "timeSeriesPredictLinearToGrid",
            &[],
            "The value of the samples' line that much later, as PromQL's predict_linear,",
            |w| w.line(w.end).map(|(slope, value)| slope * w.offset + value)
        )
    },
    grid!("timeSeriesChangesToGrid", &[], "Number of times that the value changed", |w| {
        w.count(|a, b| a != b && !(a.is_nan() && b.is_nan()))
    }),
    grid!("timeSeriesResetsToGrid", &[], "Number of times that the value fell", |w| w.count(|a, b| b < a)),
    grid!("timeSeriesSumToGrid", &[], "Sum of the values", |w| Some(w.sum())),
    grid!("timeSeriesAvgToGrid", &[], "Average of the values", |w| Some(w.sum() / w.samples.len() as f64)),
    grid!("timeSeriesCountToGrid", &[], "Number of samples", |w| Some(w.samples.len() as f64)),
    grid!("timeSeriesMinToGrid", &[], "Least value", |w| w.extreme(|new, old| new < old).map(|s| s.1)),
    grid!("timeSeriesMaxToGrid", &[], "Greatest value", |w| w.extreme(|new, old| new > old).map(|s| s.1)),
    grid!("timeSeriesTimestampOfMinToGrid", &[], "Seconds since the epoch of the last least value", |w| {
        w.extreme(|new, old| new <= old).map(|s| s.0 as f64 / w.per_second)
    }),
    grid!("timeSeriesTimestampOfMaxToGrid", &[], "Seconds since the epoch of the last greatest value", |w| {
        w.extreme(|new, old| new >= old).map(|s| s.0 as f64 / w.per_second)
    }),
];

/// Kahan's and Neumaier's sum.
fn sum(values: impl Iterator<Item = f64>) -> f64 {
    let (mut sum, mut lost) = (0f64, 0f64);
    for v in values {
        let next = sum + v;
        if next.is_infinite() {
            lost = 0.0;
        } else if sum.abs() >= v.abs() {
            lost += (sum - next) + v;
        } else {
            lost += (v - next) + sum;
        }
        sum = next;
    }
    sum + lost
}

impl Window<'_> {
    fn sum(&self) -> f64 {
        sum(self.samples.iter().map(|s| s.1))
    }
    /// How often a value and the next one are so.
    fn count(&self, f: impl Fn(f64, f64) -> bool) -> Option<f64> {
        let next = self.samples.iter().skip(1);
        Some(self.samples.iter().zip(next).filter(|(a, b)| f(a.1, b.1)).count() as f64)
    }
    /// The sample that wins over those before it; NaN wins where there is nothing else.
    fn extreme(&self, wins: impl Fn(f64, f64) -> bool) -> Option<Sample> {
        self.samples.iter().copied().reduce(|old, new| {
            let takes = if new.1.is_nan() { old.1.is_nan() } else { old.1.is_nan() || wins(new.1, old.1) };
            if takes { new } else { old }
        })
    }
    fn extrapolated(&self, counter: bool) -> Option<f64> {
        self.change(counter).map(|(change, factor)| change * factor)
    }
    /// Change of the value, and the factor that draws it out to the window's ends as far as samples can be thought there. Of a
    /// counter falls are new starts, and it is not drawn out below 0.
    fn change(&self, counter: bool) -> Option<(f64, f64)> {
        let ([first, .., last], next) = (self.samples, self.samples.iter().skip(1)) else { return None };
        let fallen = self.samples.iter().zip(next).filter(|(a, b)| counter && b.1 < a.1).map(|(a, _)| a.1);
        let change = (last.1 - first.1).within(self.ty) + sum(fallen);
        // In ticks, as in ClickHouse: in seconds a gap of just 1.1 times the usual one may round to the other side.
        let span = |from: i64, to: i64| to.saturating_sub(from) as f64;
        let sampled = span(first.0, last.0);
        let between = sampled / (self.samples.len() - 1) as f64;
        let drawn = |gap: f64| if gap >= between * 1.1 { between / 2.0 } else { gap };
        let mut before = drawn(span(self.end.saturating_sub(self.length), first.0));
        if counter && change > 0.0 && first.1 >= 0.0 {
            before = before.min(sampled * (first.1 / change));
        }
        Some((change, (sampled + before + drawn(span(last.0, self.end))) / sampled))
    }
    /// Slope a second of the line with the least squares, and its value at a time.
    fn line(&self, at: i64) -> Option<(f64, f64)> {
        let [first, _, ..] = self.samples else { return None };
        if first.1.is_finite() && self.samples.iter().all(|s| s.1 == first.1) {
            return Some((0.0, first.1));
        }
        let n = self.samples.len() as f64;
        let points = || self.samples.iter().map(|s| (s.0.saturating_sub(at) as f64 / self.per_second, s.1));
        let (x, y) = (sum(points().map(|p| p.0)), sum(points().map(|p| p.1)));
        let (xy, xx) = (sum(points().map(|p| p.0 * p.1)), sum(points().map(|p| p.0 * p.0)));
        let slope = (xy - x * y / n) / (xx - x * x / n);
        Some((slope, y / n - slope * x / n))
    }
}

/// Times of a grid at most.
const POINTS: i64 = 0xff_ffff;

struct Grid {
    samples: Samples,
    start: i64,
    step: i64,
    points: usize,
    window: i64,
    offset: f64,
    /// Whether values are times.
    times: bool,
    f: fn(&Window<'_>) -> Option<f64>,
}

impl Grid {
    fn of(parameters: &[Value], args: &[Type], name: &str, f: fn(&Window<'_>) -> Option<f64>) -> Result<Grid> {
        let samples = Samples::of(args, name)?;
        let [start, end, step, window, offset @ ..] = parameters else {
            let text = format!(
                "Aggregate function {name} requires 4 parameters: start_timestamp, end_timestamp, step, window"
            );
            return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
        };
        let bad = |text: &str| Err(Error::new(Code::BadArguments, text));
        let time = |parameter| ticks(parameter, &samples, false, name);
        let span = |parameter| ticks(parameter, &samples, true, name);
        let (start, end, step, window) = (time(start)?, time(end)?, span(step)?, span(window)?);
        let offset = match offset.first() {
            // ClickHouse reads '1m' as a second here.
            Some(Value::Bytes(_)) => return Err(Error::unsupported(format!("{name} with an offset that is a text"))),
            Some(offset) => seconds(offset).ok_or_else(|| wrong(offset, name))?,
            None => 0.0,
        };
        if end < start {
            return bad("End timestamp is less than start timestamp.");
        }
        if step == 0 && end > start {
            return bad("Step should be greater than zero.");
        }
        let steps = end.saturating_sub(start) / step.max(1);
        if steps >= POINTS {
            return bad("Number of grid points in the timeseries grid exceeds maximum (16777215).");
        }
        let times = name.contains("TimestampOf");
        Ok(Grid { samples, start, step, points: steps as usize + 1, window, offset, times, f })
    }
    fn value(&self) -> Type {
        if self.times { Type::Float64 } else { self.samples.value.clone() }
    }
    fn result(&self) -> Type {
        Type::array(Type::nullable(self.value()))
    }
    fn states(self) -> Box<dyn States> {
        Grouped::<OnGrid>::boxed(self)
    }
    /// The last time of the grid.
    fn end(&self) -> i64 {
        self.start + self.step * (self.points as i64 - 1)
    }
    /// Values at the grid's times, of samples in their order.
    fn values(&self, samples: &[Sample], out: &mut Vec<Option<f64>>) -> Result<()> {
        let (mut from, mut to) = (0, 0);
        for point in 0..self.points as i64 {
            let end = self.start + self.step * point;
            to += samples.iter().skip(to).take_while(|s| s.0 <= end).count();
            from += samples.iter().take(to).skip(from).take_while(|s| s.0 <= end.saturating_sub(self.window)).count();
            if point % 256 == 255 || to - from > 4096 {
                meter::tick()?;
            }
            let samples = samples.get(from..to).unwrap_or_default();
            let (length, per_second) = (self.window, self.samples.per_second() as f64);
            let window = Window { samples, ty: &self.samples.value, end, length, per_second, offset: self.offset };
            out.push(if samples.is_empty() { None } else { (self.f)(&window) });
        }
        Ok(())
    }
}

fn wrong(parameter: &Value, name: &str) -> Error {
    let text = format!("Illegal parameter {parameter:?} of aggregate function {name}");
    Error::new(Code::IllegalTypeOfArgument, text)
}

/// A number of seconds.
fn seconds(parameter: &Value) -> Option<f64> {
    match parameter {
        Value::UInt(n) => Some(*n as f64),
        Value::Int(n) => Some(*n as f64),
        Value::Float(f) => Some(*f),
        _ => None,
    }
}

/// A parameter in the ticks of the times: seconds, and for DateTime64 also fractions and texts. A span is not negative.
fn ticks(parameter: &Value, samples: &Samples, span: bool, name: &str) -> Result<i64> {
    let wrong = || wrong(parameter, name);
    let per_second = samples.per_second();
    let fractional = matches!(samples.time, Type::DateTime64(..));
    // A text is read exactly; a float is cut behind its product, in ClickHouse too.
    let written = match parameter {
        Value::Bytes(text) if fractional => tried(parse_decimal(text, 38, samples.time.scale().unwrap_or(0)))?
            .or_else(|| Some(duration(text)?.checked_mul(i128::from(per_second))? / 1000)),
        _ => None,
    };
    let ticks = match (parameter, written) {
        (Value::UInt(n), _) => i64::try_from(*n).ok().and_then(|n| n.checked_mul(per_second)).ok_or_else(wrong)?,
        (Value::Int(n), _) if *n >= 0 || fractional => n.checked_mul(per_second).ok_or_else(wrong)?,
        (_, Some(ticks)) => i64::try_from(ticks).map_err(|_| wrong())?,
        (Value::Float(seconds), _) if fractional && seconds.abs() < 9e18 / per_second as f64 => {
            (seconds * per_second as f64) as i64
        }
        (Value::Bytes(text), None) if fractional && !span => {
            let zone = samples.time.time_zone().map(Zone::load).transpose()?.ok_or_else(|| {
                Error::unsupported(format!("{name} with the text of a time for times without a zone"))
            })?;
            let ticks = parse_datetime_basic(text, zone, samples.time.scale())?;
            i64::try_from(ticks).map_err(|_| wrong())?
        }
        _ => return Err(wrong()),
    };
    if span && ticks < 0 { Err(wrong()) } else { Ok(ticks) }
}

/// Milliseconds of a duration as PromQL writes it: `1h30m`, `15s`, `100ms`.
fn duration(text: &[u8]) -> Option<i128> {
    let mut rest = std::str::from_utf8(text).ok().filter(|t| !t.is_empty())?;
    let mut all = 0i128;
    while !rest.is_empty() {
        let (number, unit) = rest.split_at(rest.find(|c: char| !c.is_ascii_digit())?);
        let (unit, after) = unit.split_at(unit.find(|c: char| c.is_ascii_digit()).unwrap_or(unit.len()));
        let length: i128 = match unit {
            "ms" => 1,
            "s" => 1000,
            "m" => 60_000,
            "h" => 3_600_000,
            "d" => 86_400_000,
            "w" => 604_800_000,
            "y" => 31_536_000_000,
            _ => return None,
        };
        all = all.checked_add(i128::from(number.parse::<u64>().ok()?) * length)?;
        rest = after;
    }
    Some(all)
}

/// A group's samples, those that are in a window of the grid. State: the time i64 and the value f64 of each.
#[derive(Default)]
struct OnGrid(Vec<Sample>);

impl OnGrid {
    fn offer(&mut self, grid: &Grid, sample: Sample) -> Result<isize> {
        let seen = sample.0 > grid.start.saturating_sub(grid.window) && sample.0 <= grid.end();
        if seen { push(&mut self.0, sample) } else { Ok(0) }
    }
}

impl Group for OnGrid {
    type Columns = Columns;
    type Spec = Grid;
    fn columns(grid: &Grid, args: &[ArrayRef]) -> Result<Columns> {
        Columns::read(&grid.samples, args)
    }
    fn add(&mut self, grid: &Grid, columns: &Columns, row: usize) -> Result<isize> {
        columns.samples(row).try_fold(0, |grown, sample| Ok(grown + self.offer(grid, sample)?))
    }
    fn save(&self, _: &Grid, out: &mut Vec<u8>) -> Result<()> {
        save(&self.0, out);
        Ok(())
    }
    fn merge(&mut self, grid: &Grid, state: &[u8]) -> Result<isize> {
        let (mut r, mut grown) = (Reader(state), 0);
        while !r.is_empty() {
            grown += self.offer(grid, Sample::take(&mut r)?)?;
        }
        Ok(grown)
    }
    fn finish(grid: &Grid, groups: &mut [Self]) -> Result<ArrayRef> {
        let mut values = Vec::new();
        for group in groups.iter_mut() {
            meter::room((values.len() + grid.points).saturating_mul(3 * size_of::<Option<f64>>()))?;
            ordered(&mut group.0);
            grid.values(&group.0, &mut values)?;
        }
        let items: ArrayRef = match grid.value() {
            Type::Float32 => {
                Arc::new(values.into_iter().map(|v| v.map(|v| v as f32)).collect::<PrimitiveArray<Float32Type>>())
            }
            Type::Float64 => Arc::new(values.into_iter().collect::<PrimitiveArray<Float64Type>>()),
            other => return Err(illegal(&other, "a grid of times")),
        };
        listed_as(grid.points, &Type::nullable(grid.value()), groups.len(), items)
    }
}
