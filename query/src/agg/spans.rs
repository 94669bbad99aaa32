//! Aggregates of spans: deltaSumTimestamp, whose states say which time they cover; maxIntersections and intervalLengthSum.

use super::groups::{Group, Grouped};
use super::series::{Delta, Step};
use super::whole::{Number, Whole, Word};
use super::{AGGREGATE, Aggregate, AggregateNulls};
use crate::func::num::{array, illegal, natives, wides};
use crate::state::Reader;
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type};
use std::marker::PhantomData;

pub const AGGREGATES: &[Aggregate] = &[
    Aggregate {
        name: "deltaSumTimestamp",
        sees_order: true,
        arity: (2, 2),
        nulls: AggregateNulls::SkipPlain,
        syntax: "deltaSumTimestamp(x, time)",
        description: "Sum of the rises between values that follow each other, where states are merged in the order of their times.",
        examples: &["SELECT deltaSumTimestamp(number, toDateTime(number)) FROM numbers(10)"],
        infer: |_, a| {
            let whole = matches!(a[1], Type::UInt32 | Type::UInt64 | Type::Int32 | Type::Int64);
            let is_time = whole || matches!(a[1], Type::Date | Type::DateTime(_) | Type::Float32 | Type::Float64);
            match a.iter().enumerate().find(|(i, t)| if *i == 0 { !is_native(t) } else { !is_time }) {
                Some((_, t)) => Err(illegal(t, "deltaSumTimestamp")),
                None => Ok(a[0].clone()),
            }
        },
        create: |_, a| {
            let ty = a[0].clone();
            Ok(if ty.is_float() { Grouped::<Timed<f64>>::boxed(ty) } else { Grouped::<Timed<i128>>::boxed(ty) })
        },
        ..AGGREGATE
    },
    Aggregate {
        name: "maxIntersections",
        syntax: "maxIntersections(start, end)",
        description: "The largest number of intervals that have a point in common.",
        examples: &["SELECT maxIntersections(number, number + 3) FROM numbers(10)"],
        infer: |_, a| same(a, "maxIntersections", is_native).map(|_| Type::UInt64),
        create: |_, a| {
            Ok(if a[0].is_float() { Crossings::<f64>::states(None) } else { Crossings::<i128>::states(None) })
        },
        ..SPANS
    },
    Aggregate {
        name: "maxIntersectionsPosition",
        syntax: "maxIntersectionsPosition(start, end)",
        description: "Where the largest number of intervals begin to have a point in common.",
        examples: &["SELECT maxIntersectionsPosition(number, number + 3) FROM numbers(10)"],
        infer: |_, a| same(a, "maxIntersectionsPosition", is_native),
        create: |_, a| {
            let ty = Some(a[0].clone());
            Ok(if a[0].is_float() { Crossings::<f64>::states(ty) } else { Crossings::<i128>::states(ty) })
        },
        ..SPANS
    },
    Aggregate {
        name: "intervalLengthSum",
        nulls: AggregateNulls::SkipPlainAlone,
        syntax: "intervalLengthSum(start, end)",
        description: "Length of what the intervals cover together.",
        examples: &["SELECT intervalLengthSum(number, number + 3) FROM numbers(10)"],
        infer: |_, a| {
            let is_end = |t: &Type| is_native(t) || matches!(t, Type::Date | Type::DateTime(_));
            let ty = same(a, "intervalLengthSum", is_end)?;
            Ok(if ty.is_float() { Type::Float64 } else { Type::UInt64 })
        },
        create: |_, a| {
            let ty = a[0].clone();
            Ok(if ty.is_float() { Lengths::<f64>::states(ty) } else { Lengths::<i128>::states(ty) })
        },
        ..SPANS
    },
];

const SPANS: Aggregate = Aggregate { arity: (2, 2), grows: true, ..AGGREGATE };

/// Integers up to 64 bits and floats.
fn is_native(ty: &Type) -> bool {
    ty.is_float() || ty.is_integer() && *ty != Type::Bool
}

/// The type of both ends.
fn same(args: &[Type], name: &str, fine: fn(&Type) -> bool) -> Result<Type> {
    match args {
        [a, b] if !a.equals_but_for_zones(b) => {
            let text = format!("Illegal types {a} and {b} of arguments of {name}: they must have the same type");
            Err(Error::new(Code::IllegalTypeOfArgument, text))
        }
        [a, _] if fine(a) => Ok(a.clone()),
        _ => Err(illegal(&args[0], name)),
    }
}

/// Rises over a span of time, whose first and last moment are ordered as integers.
#[derive(Default)]
struct Timed<T> {
    rises: Delta<T>,
    span: (i128, i128),
}

/// Whether a span ends before another, or where they touch, is the one to the left.
fn before(a: (i128, i128), b: (i128, i128)) -> bool {
    a.1 < b.0 || a.1 == b.0 && (a.1 < b.1 || a.0 < b.0)
}

fn moments(array: &ArrayRef) -> Result<Vec<i128>> {
    if !array.data_type().is_floating() {
        return wides(array);
    }
    // Of floats the bits, ordered as the numbers are.
    let ordered = |f: f64| {
        let bits = (f + 0.0).to_bits() as i64;
        i128::from(bits ^ (((bits >> 63) as u64) >> 1) as i64)
    };
    Ok(natives::<f64>(array)?.into_iter().map(ordered).collect())
}

impl<T: Step> Group for Timed<T> {
    type Columns = (Vec<T>, Vec<i128>);
    type Spec = Type;
    fn columns(_: &Type, args: &[ArrayRef]) -> Result<Self::Columns> {
        Ok((T::read(&args[0])?, moments(&args[1])?))
    }
    fn add(&mut self, ty: &Type, (values, times): &Self::Columns, row: usize) -> Result<isize> {
        if self.rises.0.is_none() {
            self.span.0 = times[row];
        }
        self.span.1 = times[row];
        self.rises.follow((T::default(), values[row], values[row]), ty);
        Ok(0)
    }
    fn save(&self, _: &Type, out: &mut Vec<u8>) -> Result<()> {
        if let Some((sum, first, last)) = self.rises.0 {
            self.span.put(out);
            [sum, first, last].into_iter().flat_map(T::save).for_each(|word| word.put(out));
        }
        Ok(())
    }
    fn merge(&mut self, ty: &Type, state: &[u8]) -> Result<isize> {
        let mut r = Reader(state);
        let span = <(i128, i128)>::take(&mut r)?;
        let mut next = || -> Result<T> { Ok(T::load([r.u64()?, r.u64()?])) };
        let other = (next()?, next()?, next()?);
        match self.rises.0 {
            Some(own) if !before(self.span, span) => {
                if before(span, self.span) {
                    // The rise between them is added to this one's sum first, as in ClickHouse.
                    self.rises = Delta(Some((own.0, other.1, other.2)));
                    self.rises.follow((other.0, own.1, own.2), ty);
                    self.span.0 = span.0;
                } else if other.1 > own.1 {
                    // Of spans that overlap one counts, as in ClickHouse.
                    self.rises = Delta(Some((own.0, other.1, other.2)));
                }
            }
            Some(_) => {
                self.rises.follow(other, ty);
                self.span.1 = span.1;
            }
            None => *self = Timed { rises: Delta(Some(other)), span },
        }
        Ok(0)
    }
    fn finish(ty: &Type, groups: &mut [Self]) -> Result<ArrayRef> {
        T::column(groups.iter().map(|g| g.rises.0.map_or_else(T::default, |(sum, _, _)| sum)).collect(), ty)
    }
}

/// Intervals, of which those are counted that overlap; or the place where, in this type.
struct Crossings<T>(PhantomData<T>);

impl<T: Number> Whole for Crossings<T> {
    type Row = (T, T);
    type Spec = Option<Type>;
    fn rows(_: &Self::Spec, args: &[ArrayRef]) -> Result<Vec<Option<(T, T)>>> {
        Ok(T::read(&args[0])?.into_iter().zip(T::read(&args[1])?).map(Some).collect())
    }
    fn finish(place: &Self::Spec, groups: Vec<&mut Vec<(T, T)>>) -> Result<ArrayRef> {
        let most = groups.into_iter().map(|spans| {
            // At the same place intervals end before others begin.
            let ends = spans.iter().flat_map(|(start, end)| [(*start, 1i64), (*end, -1)]);
            let mut ends: Vec<(T, i64)> = ends.filter(|(at, _)| !at.is_nan()).collect();
            // -0 and 0 are one place.
            ends.sort_by(|a, b| if a.0 == b.0 { a.1.cmp(&b.1) } else { a.0.order(&b.0) });
            let (mut open, mut most) = (0, (0, T::default()));
            for (at, step) in ends {
                open += step;
                if open > most.0 {
                    most = (open, at);
                }
            }
            most
        });
        let (counts, places): (Vec<i64>, Vec<T>) = most.unzip();
        match place {
            Some(ty) => T::column(places, ty),
            None => Ok(array(counts.into_iter().map(|n| n as u64).collect())),
        }
    }
}

/// Intervals, from the smaller end to the larger one; the type of both.
struct Lengths<T>(PhantomData<T>);

impl<T: Number> Whole for Lengths<T> {
    type Row = (T, T);
    type Spec = Type;
    fn rows(_: &Type, args: &[ArrayRef]) -> Result<Vec<Option<(T, T)>>> {
        let spans = T::read(&args[0])?.into_iter().zip(T::read(&args[1])?);
        Ok(spans.map(|(a, b)| (a != b).then_some(if a > b { (b, a) } else { (a, b) })).collect())
    }
    fn finish(ty: &Type, groups: Vec<&mut Vec<(T, T)>>) -> Result<ArrayRef> {
        // Each length is of the type of its ends, as in ClickHouse: those of an Int8 wrap.
        let length = |(start, end): (T, T)| end.minus(start).within(ty);
        let lengths = groups.into_iter().map(|spans| {
            put_in_order(spans);
            let mut all = T::default();
            let mut open: Option<(T, T)> = None;
            for (start, end) in spans.iter().copied() {
                open = Some(match open {
                    Some(o) if o.1 < start => {
                        all = all.plus(length(o));
                        (start, end)
                    }
                    Some(o) => (o.0, if o.1 < end { end } else { o.1 }),
                    None => (start, end),
                });
            }
            open.map_or(all, |o| all.plus(length(o)))
        });
        T::column(lengths.collect(), if ty.is_float() { &Type::Float64 } else { &Type::UInt64 })
    }
}

/// By start and end. NaN has no place in an order: few intervals stand where ClickHouse's sort leaves them, which inserts one by one.
fn put_in_order<T: Number>(spans: &mut [(T, T)]) {
    const FEW: usize = 24;
    if spans.len() > FEW || !spans.iter().any(|s| s.0.is_nan() || s.1.is_nan()) {
        spans.sort_by(|a, b| a.0.order(&b.0).then(a.1.order(&b.1)));
        return;
    }
    for i in 1..spans.len() {
        let mut at = i;
        while let Some([before, span]) = at.checked_sub(1).and_then(|from| spans.get_mut(from..=at))
            && (span.0 < before.0 || span.0 == before.0 && span.1 < before.1)
        {
            std::mem::swap(before, span);
            at -= 1;
        }
    }
}
