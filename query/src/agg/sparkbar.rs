//! sparkbar: a series as a line of bars.

use super::groups::{Group, Grouped, before_growth};
use super::whole::{Number, Word};
use super::{AGGREGATE, Aggregate};
use crate::func::num::{int_shape, wides};
use crate::state::Reader;
use arrow::array::{ArrayRef, BinaryViewBuilder};
use olly_types::{Code, Error, Result, Type, Value};
use std::collections::BTreeMap;
use std::sync::Arc;

pub const AGGREGATES: &[Aggregate] = &[Aggregate {
    name: "sparkbar",
    aliases: &["sparkBar"],
    arity: (2, 2),
    parameters: (0, 3),
    syntax: "sparkbar(width[, min_x, max_x])(x, y)",
    description: "The means of y along x as a line of bars.",
    examples: &["SELECT sparkbar(9)(number, number) FROM numbers(9)"],
    grows: true,
    infer: |p, a| Spec::new(p, a).map(|_| Type::String),
    create: |p, a| {
        let spec = Spec::new(p, a)?;
        Ok(if a[1].is_float() { Grouped::<Points<f64>>::boxed(spec) } else { Grouped::<Points<i128>>::boxed(spec) })
    },
    ..AGGREGATE
}];

const BARS: [&str; 9] = [" ", "▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"];
/// Steps between the lowest bar and the highest.
const STEPS: i128 = 7;

/// In the place of a type's largest number: heights are of 32 bits.
const SINGLE: i128 = -1;

struct Spec {
    width: usize,
    /// Only x within these bounds.
    bounds: Option<(i128, i128)>,
    /// The largest x and y of their types.
    last: i128,
    most: i128,
}

impl Spec {
    fn new(parameters: &[Value], args: &[Type]) -> Result<Spec> {
        let bad = |code, text: &str| Err(Error::new(code, text));
        let last = match &args[0] {
            Type::UInt8 => i128::from(u8::MAX),
            Type::UInt16 | Type::Date => i128::from(u16::MAX),
            Type::UInt32 | Type::DateTime(_) => i128::from(u32::MAX),
            Type::UInt64 => i128::from(u64::MAX),
            _ => {
                let text = "The first argument type must be UInt or Date or DateTime for aggregate function sparkbar";
                return bad(Code::IllegalTypeOfArgument, text);
            }
        };
        if !args[1].is_number() {
            let text = "The second argument type must be numeric for aggregate function sparkbar";
            return bad(Code::IllegalTypeOfArgument, text);
        }
        let most = match int_shape(&args[1]) {
            Some((signed, bytes)) => (1 << (8 * u32::from(bytes) - u32::from(signed))) - 1,
            None if args[1] == Type::Float32 => SINGLE,
            None => 0,
        };
        let numbers: Option<Vec<i128>> = parameters.iter().map(Value::as_i128).collect();
        let (width, bounds) = match numbers.as_deref() {
            Some([width]) => (*width, None),
            Some([width, from, to]) => (*width, Some((*from, *to))),
            Some(_) => {
                let text = "The number of params does not match for aggregate function 'sparkbar', expected 1 or 3";
                return bad(Code::NumberOfArgumentsDoesNotMatch, text);
            }
            None => return bad(Code::BadGet, "Parameters of aggregate function sparkbar must be whole numbers"),
        };
        if !(2..=1024).contains(&width) {
            return bad(Code::BadArguments, "Parameter width must be in range [2, 1024]");
        }
        if bounds.is_some_and(|(from, to)| from >= to) {
            return bad(Code::BadArguments, "Parameter `min_x` must be less than `max_x`");
        }
        Ok(Spec { width: width as usize, bounds, last, most })
    }
}

/// Heights in the type of y, where sums stop at its largest number.
trait Height: Number {
    /// The sum, unless it is more than `most`.
    fn sum(self, other: Self, most: i128) -> Option<Self>;
    fn most(most: i128) -> Self;
    fn mean(self, n: u64, most: i128) -> Self;
    /// The bar from 1 to 8 for a height of which `top` is the largest.
    fn bar(self, top: Self, most: i128) -> usize;
}

impl Height for i128 {
    fn sum(self, other: i128, most: i128) -> Option<i128> {
        self.checked_add(other).filter(|sum| *sum <= most)
    }
    fn most(most: i128) -> i128 {
        most
    }
    fn mean(self, n: u64, _: i128) -> i128 {
        self / i128::from(n.max(1))
    }
    fn bar(self, top: i128, most: i128) -> usize {
        let scaled = match self.checked_mul(STEPS).filter(|scaled| *scaled <= most) {
            Some(scaled) => scaled / top.max(1),
            None => self / (top / STEPS).max(1),
        };
        usize::try_from(scaled).unwrap_or(usize::MAX).saturating_add(1)
    }
}

impl Height for f64 {
    fn sum(self, other: f64, most: i128) -> Option<f64> {
        Some(kept(self + other, most))
    }
    fn most(_: i128) -> f64 {
        f64::MAX
    }
    fn mean(self, n: u64, most: i128) -> f64 {
        kept(self / n as f64, most)
    }
    fn bar(self, top: f64, most: i128) -> usize {
        kept(kept(self / kept(top / STEPS as f64, most), most) + 1.0, most) as usize
    }
}

/// A result as its type has it.
fn kept(height: f64, most: i128) -> f64 {
    if most == SINGLE { f64::from(height as f32) } else { height }
}

/// The sum of y for each x, and the ends of x. State: the ends, then the pairs by ascending x.
struct Points<T> {
    sums: BTreeMap<i128, T>,
    ends: Option<(i128, i128)>,
}

impl<T> Default for Points<T> {
    fn default() -> Self {
        Points { sums: BTreeMap::new(), ends: None }
    }
}

/// Bytes of an entry in the tree.
const ENTRY: usize = 40;

impl<T: Height> Points<T> {
    fn widen(&mut self, from: i128, to: i128) {
        self.ends = Some(self.ends.map_or((from, to), |(a, b)| (a.min(from), b.max(to))));
    }

    fn put(&mut self, spec: &Spec, x: i128, y: T) -> Result<isize> {
        if y.is_nan() || y <= T::default() {
            return Ok(0);
        }
        if let Some(sum) = self.sums.get_mut(&x) {
            *sum = sum.sum(y, spec.most).unwrap_or(T::most(spec.most));
            return Ok(0);
        }
        if self.sums.len().is_power_of_two() {
            before_growth(self.sums.len(), self.sums.len(), ENTRY)?;
        }
        self.sums.insert(x, y);
        Ok(ENTRY as isize)
    }

    fn line(&self, spec: &Spec) -> Result<String> {
        let Some((from, to)) = spec.bounds.or(self.ends).filter(|_| !self.sums.is_empty()) else {
            return Ok(String::new());
        };
        if from >= to {
            return Ok(BARS[8].to_string());
        }
        let span = to.saturating_sub(from);
        let span = if span < spec.last { span + 1 } else { span };
        let place = |x: i128| (spec.width as f64 / span as f64 * x.saturating_sub(from) as f64) as usize;
        let mut points: Vec<(usize, T)> =
            self.sums.range(from..=to).map(|(x, y)| (place(*x).min(spec.width - 1), *y)).collect();
        let mut heights = vec![T::default(); spec.width];
        for own in points.chunk_by_mut(|a, b| a.0 == b.0) {
            let Some(&(at, _)) = own.first() else { continue };
            if let Some(height) = heights.get_mut(at) {
                *height = height_of(own, spec.most)?;
            }
        }
        let top = heights.iter().filter(|h| !h.is_nan()).fold(T::default(), |top, h| if *h > top { *h } else { top });
        if top <= T::default() {
            return Ok(String::new());
        }
        let bar = |h: &T| {
            if *h > T::default() { BARS.get(h.bar(top, spec.most)).copied().unwrap_or(BARS[0]) } else { BARS[0] }
        };
        Ok(heights.iter().map(bar).collect())
    }
}

/// The mean y of the points of one bar.
fn height_of<T: Height>(points: &mut [(usize, T)], most: i128) -> Result<T> {
    let (sum, n) = fitting(points.iter().map(|(_, y)| *y), most);
    if n == points.len() as u64 {
        return Ok(sum.mean(n, most));
    }
    // ClickHouse divides the type's largest number by how many had fitted, in the order of its hash table. No order fits more than the
    // ascending one, nor fewer than the reverse.
    points.sort_unstable_by(|a, b| a.1.order(&b.1));
    let ys = || points.iter().map(|(_, y)| *y);
    let [least, largest] = [fitting(ys(), most), fitting(ys().rev(), most)].map(|(_, n)| T::most(most).mean(n, most));
    if least != largest {
        return Err(Error::unsupported("sparkbar of y whose sums are beyond their type (convert y to UInt64)"));
    }
    Ok(least)
}

/// The sum of as many of the first as their type holds together, and how many these are.
fn fitting<T: Height>(ys: impl Iterator<Item = T>, most: i128) -> (T, u64) {
    let (mut sum, mut n) = (T::default(), 0);
    for y in ys {
        let Some(more) = Height::sum(sum, y, most) else { break };
        (sum, n) = (more, n + 1);
    }
    (sum, n)
}

impl<T: Height> Group for Points<T> {
    type Columns = (Vec<i128>, Vec<T>);
    type Spec = Spec;
    fn columns(_: &Spec, args: &[ArrayRef]) -> Result<Self::Columns> {
        Ok((wides(&args[0])?, T::read(&args[1])?))
    }
    fn add(&mut self, spec: &Spec, (xs, ys): &Self::Columns, row: usize) -> Result<isize> {
        let x = xs[row];
        if spec.bounds.is_some_and(|(from, to)| x < from || x > to) {
            return Ok(0);
        }
        self.widen(x, x);
        self.put(spec, x, ys[row])
    }
    fn save(&self, _: &Spec, out: &mut Vec<u8>) -> Result<()> {
        if let Some(ends) = self.ends {
            ends.put(out);
            self.sums.iter().for_each(|(x, y)| (*x, *y).put(out));
        }
        Ok(())
    }
    fn merge(&mut self, spec: &Spec, state: &[u8]) -> Result<isize> {
        let mut r = Reader(state);
        let (from, to) = <(i128, i128)>::take(&mut r)?;
        self.widen(from, to);
        let mut grown = 0;
        while !r.is_empty() {
            let (x, y) = <(i128, T)>::take(&mut r)?;
            grown += self.put(spec, x, y)?;
        }
        Ok(grown)
    }
    fn finish(spec: &Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        let mut out = BinaryViewBuilder::with_capacity(groups.len());
        for group in groups {
            out.append_value(group.line(spec)?.as_bytes());
        }
        Ok(Arc::new(out.finish()))
    }
}
