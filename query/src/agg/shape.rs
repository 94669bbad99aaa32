//! Series made small for a screen: lttb, the points that keep a line's shape; histogram, bins that follow the data.

use super::groups::{Group, Grouped, push};
use super::{AGGREGATE, Aggregate, AggregateNulls};
use crate::expr::metered::array_of;
use crate::func::num::{decimals_as_floats, illegal, natives};
use crate::state::{Reader, put_u64};
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};

pub const AGGREGATES: &[Aggregate] = &[
    Aggregate {
        name: "largestTriangleThreeBuckets",
        aliases: &["lttb"],
        arity: (2, 2),
        nulls: AggregateNulls::SkipPlain,
        parameters: (1, 1),
        syntax: "largestTriangleThreeBuckets(n)(x, y)",
        description: "The n points of a line, by ascending x, that keep its shape best.",
        examples: &["SELECT lttb(3)(number, number % 5) FROM numbers(20)"],
        infer: line_type,
        create: |p, a| {
            let Type::Array(point) = line_type(p, a)? else {
                return Err(illegal(&a[0], "largestTriangleThreeBuckets"));
            };
            Ok(Grouped::<Line>::boxed((points(p)?, (*point).clone())))
        },
        grows: true,
        ..AGGREGATE
    },
    Aggregate {
        name: "histogram",
        wide_as_floats: 1,
        nulls: AggregateNulls::SkipPlain,
        parameters: (1, 1),
        syntax: "histogram(bins)(x)",
        description: "At most so many bins that follow the values: lower end, upper end, height.",
        examples: &["SELECT histogram(3)(number) FROM numbers(20)"],
        infer: |p, a| {
            bins(p)?;
            if a[0].is_number() { Ok(Type::array(bin_type())) } else { Err(illegal(&a[0], "histogram")) }
        },
        create: |p, _| Ok(Grouped::<Histogram>::boxed(bins(p)?)),
        enums: true,
        ..AGGREGATE
    },
];

fn points(parameters: &[Value]) -> Result<usize> {
    match parameters {
        [Value::UInt(n)] => Ok(usize::try_from(*n).unwrap_or(usize::MAX)),
        _ => {
            let text = "Aggregate function largestTriangleThreeBuckets require first parameter to be a UInt64";
            Err(Error::new(Code::IllegalTypeOfArgument, text))
        }
    }
}

/// Points: times as they are but for their zone, anything else as Float64.
fn line_type(parameters: &[Value], args: &[Type]) -> Result<Type> {
    points(parameters)?;
    let side = |ty: &Type| match ty {
        Type::Date | Type::Date32 => Ok(ty.clone()),
        Type::DateTime(_) => Ok(Type::DateTime(None)),
        Type::DateTime64(scale, _) => Ok(Type::DateTime64(*scale, None)),
        t if t.is_number() || t.is_decimal() => Ok(Type::Float64),
        t => Err(Error::unsupported(format!("largestTriangleThreeBuckets of {t} (of numbers and times only)"))),
    };
    Ok(Type::array(Type::tuple([side(&args[0])?, side(&args[1])?])))
}

/// All points: the algorithm looks at them in order (Steinarsson, "Downsampling Time Series for Visual Representation").
#[derive(Default)]
struct Line(Vec<(f64, f64)>);

impl Line {
    /// The points that stay; between the first and the last one of each bucket.
    fn shape(&mut self, wanted: usize) -> Vec<(f64, f64)> {
        self.0.sort_by(|a, b| a.0.total_cmp(&b.0));
        let all = &self.0;
        let (Some(first), Some(last)) = (all.first(), all.last()) else { return Vec::new() };
        match wanted {
            n if n >= all.len() => return all.clone(),
            0 => return Vec::new(),
            1 => return vec![*first],
            2 => return vec![*first, *last],
            _ => {}
        }
        let width = (all.len() - 2) as f64 / (wanted - 2) as f64;
        let end = |bucket: usize| (1 + (width * bucket as f64).floor() as usize).min(all.len());
        let mut out = vec![*first];
        let mut kept = *first;
        for bucket in 1..wanted - 1 {
            let own = all.get(end(bucket - 1)..end(bucket)).unwrap_or_default();
            let next = all.get(end(bucket)..end(bucket + 1)).unwrap_or_default();
            let sum = next.iter().fold((0.0, 0.0), |sum: (f64, f64), p| (sum.0 + p.0, sum.1 + p.1));
            let middle = (sum.0 / next.len() as f64, sum.1 / next.len() as f64);
            let mut largest = 0.0;
            let mut best = own.first().copied().unwrap_or(kept);
            for p in own {
                let area = kept.0 * p.1 + p.0 * middle.1 + middle.0 * kept.1
                    - kept.0 * middle.1
                    - p.0 * kept.1
                    - middle.0 * p.1;
                let area = (0.5 * area).abs();
                if area > largest {
                    (largest, best) = (area, *p);
                }
            }
            out.push(best);
            kept = best;
        }
        out.push(*last);
        out
    }
}

impl Group for Line {
    type Columns = [Vec<f64>; 2];
    /// Points asked for, and the type of one.
    type Spec = (usize, Type);
    fn columns(_: &Self::Spec, args: &[ArrayRef]) -> Result<Self::Columns> {
        Ok([decimals_as_floats(&args[0])?, decimals_as_floats(&args[1])?])
    }
    fn add(&mut self, _: &Self::Spec, [x, y]: &Self::Columns, row: usize) -> Result<isize> {
        if x[row].is_nan() || y[row].is_nan() { Ok(0) } else { push(&mut self.0, (x[row], y[row])) }
    }
    fn save(&self, _: &Self::Spec, out: &mut Vec<u8>) -> Result<()> {
        for (x, y) in &self.0 {
            put_u64(out, x.to_bits());
            put_u64(out, y.to_bits());
        }
        Ok(())
    }
    fn merge(&mut self, _: &Self::Spec, state: &[u8]) -> Result<isize> {
        let mut r = Reader(state);
        let mut grown = 0;
        while !r.is_empty() {
            grown += push(&mut self.0, (f64::from_bits(r.u64()?), f64::from_bits(r.u64()?)))?;
        }
        Ok(grown)
    }
    fn finish((wanted, point): &Self::Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        let Type::Tuple(sides) = point else { return Err(illegal(point, "largestTriangleThreeBuckets")) };
        let value = |v: f64, (_, ty): &(_, Type)| match ty {
            Type::Float64 => Value::Float(v),
            Type::Date | Type::DateTime(_) => Value::UInt(v as u64),
            _ => Value::Int(v as i64),
        };
        let lines: Vec<Value> = groups
            .iter_mut()
            .map(|g| {
                let points = g.shape(*wanted).into_iter();
                Value::Array(
                    points.map(|(x, y)| Value::Tuple([value(x, &sides[0]), value(y, &sides[1])].into())).collect(),
                )
            })
            .collect();
        array_of(&lines, &Type::array(point.clone()))
    }
}

fn bins(parameters: &[Value]) -> Result<usize> {
    match parameters.first().and_then(Value::as_i128) {
        Some(n @ 1..=250) => Ok(n as usize),
        Some(251..) => {
            let text = "Unsupported bins count. Should not be greater than 250";
            Err(Error::new(Code::ParameterOutOfBound, text))
        }
        _ => Err(Error::new(Code::BadArguments, "Bin count should be positive")),
    }
}

fn bin_type() -> Type {
    Type::tuple([Type::Float64, Type::Float64, Type::Float64])
}

/// Means with their weights, at most twice as many as bins (Ben-Haim, Tom-Tov, "A Streaming Parallel Decision Tree Algorithm").
#[derive(Default)]
struct Histogram {
    points: Vec<(f64, f64)>,
    ends: Option<(f64, f64)>,
}

/// Both as one, at their mean.
fn fused(a: (f64, f64), b: (f64, f64)) -> (f64, f64) {
    (a.0 + b.1 * (b.0 - a.0) / (b.1 + a.1), b.1 + a.1)
}

impl Histogram {
    fn push(&mut self, point: (f64, f64), bins: usize) -> isize {
        let before = self.points.capacity();
        self.points.push(point);
        if self.points.len() >= 2 * bins {
            self.fuse(bins);
        }
        ((self.points.capacity() - before) * size_of::<(f64, f64)>()) as isize
    }

    fn widen(&mut self, (low, high): (f64, f64)) {
        self.ends = Some(self.ends.map_or((low, high), |(a, b)| (a.min(low), b.max(high))));
    }

    /// Fuses the nearest neighbours until there are no more than the bins.
    fn fuse(&mut self, bins: usize) {
        self.points.sort_by(|a, b| a.0.total_cmp(&b.0));
        while self.points.len() > bins {
            let gaps = self.points.windows(2).map(|w| w[1].0 - w[0].0).enumerate();
            let Some((at, _)) = gaps.min_by(|a, b| a.1.total_cmp(&b.1)) else { return };
            let right = self.points.remove(at + 1);
            self.points[at] = fused(self.points[at], right);
        }
    }

    /// Lower end, upper end and height of each bin.
    fn bins(&mut self, bins: usize) -> Vec<[f64; 3]> {
        self.fuse(bins);
        // Means that differ in their last digit only are one.
        let mut points: Vec<(f64, f64)> = Vec::with_capacity(self.points.len());
        for p in &self.points {
            match points.last_mut() {
                Some(last) if last.0 + (10.0 * (last.0 + p.0) * f64::EPSILON).abs() >= p.0 => *last = fused(*last, *p),
                _ => points.push(*p),
            }
        }
        let (low, high) = self.ends.unwrap_or_default();
        let near = |a: (f64, f64), b: Option<&(f64, f64)>| b.map_or(a.1, |b| (b.1 + a.1 * 3.0) / 4.0);
        let mut out = Vec::with_capacity(points.len());
        for (i, p) in points.iter().enumerate() {
            let before = i.checked_sub(1).and_then(|i| points.get(i));
            let after = points.get(i + 1);
            out.push([
                before.map_or(low, |b| (p.0 + b.0) / 2.0),
                after.map_or(high, |a| (p.0 + a.0) / 2.0),
                (near(*p, before) + near(*p, after)) / 2.0,
            ]);
        }
        out
    }
}

impl Group for Histogram {
    type Columns = Vec<f64>;
    type Spec = usize;
    fn columns(_: &usize, args: &[ArrayRef]) -> Result<Vec<f64>> {
        let values: Vec<f64> = natives(&args[0])?;
        if values.iter().any(|v| !v.is_finite()) {
            let text = "Invalid value (inf or nan) for aggregation by 'histogram' function";
            return Err(Error::new(Code::IncorrectData, text));
        }
        Ok(values)
    }
    fn add(&mut self, bins: &usize, column: &Vec<f64>, row: usize) -> Result<isize> {
        self.widen((column[row], column[row]));
        Ok(self.push((column[row], 1.0), *bins))
    }
    fn save(&self, _: &usize, out: &mut Vec<u8>) -> Result<()> {
        for (a, b) in self.ends.iter().chain(&self.points) {
            put_u64(out, a.to_bits());
            put_u64(out, b.to_bits());
        }
        Ok(())
    }
    fn merge(&mut self, bins: &usize, state: &[u8]) -> Result<isize> {
        let mut r = Reader(state);
        let mut pair = || -> Result<Option<(f64, f64)>> {
            Ok(if r.is_empty() { None } else { Some((f64::from_bits(r.u64()?), f64::from_bits(r.u64()?))) })
        };
        if let Some(ends) = pair()? {
            self.widen(ends);
        }
        let mut grown = 0;
        while let Some(point) = pair()? {
            grown += self.push(point, *bins);
        }
        Ok(grown)
    }
    fn finish(bins: &usize, groups: &mut [Self]) -> Result<ArrayRef> {
        let bin = |b: [f64; 3]| Value::Tuple(b.map(Value::Float).into());
        let all: Vec<Value> =
            groups.iter_mut().map(|g| Value::Array(g.bins(*bins).into_iter().map(bin).collect())).collect();
        array_of(&all, &Type::array(bin_type()))
    }
}
