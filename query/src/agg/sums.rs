//! States of sum, avg and avgWeighted.

use super::combinator::{filter_rows, finishing, narrowing};
use super::float_sums::{Closing, FloatSums, Sum, updates_by_add};
use super::groups::tuples;
use super::simple::Count;
use super::{States, Summation, take_first};
use crate::func::num::{array, borrowed, decimal_array, illegal, natives, overflow, ten_to, wides};
use crate::func::real::Real;
use crate::state::Reader;
use arrow::array::{ArrayRef, BooleanArray};
use olly_types::{Result, Type, Value};

pub(super) fn sum_type(_: &[Value], args: &[Type]) -> Result<Type> {
    match &args[0] {
        t if t.is_unsigned_integer() => Ok(Type::UInt64),
        t if t.is_integer() => Ok(Type::Int64),
        t if t.is_float() => Ok(Type::Float64),
        Type::Decimal(_, s) => Ok(Type::Decimal(38, *s)),
        Type::Wide(w) => Ok(super::wide::sum_type(*w)),
        t => Err(illegal(t, "sum")),
    }
}

pub(super) fn sum_states(_: &[Value], args: &[Type]) -> Result<Box<dyn States>> {
    Ok(match &args[0] {
        t if t.is_float() => SumFloat::<f64>::boxed(),
        Type::Wide(w) => super::wide::sums(*w),
        Type::Decimal(_, s) => Box::new(SumDecimal { ty: Type::Decimal(38, *s), groups: Vec::new() }),
        t => Box::new(SumInt { signed: t.is_signed_integer(), groups: Vec::new() }),
    })
}

/// The Decimal of most digits that is as wide.
pub(super) fn widest(precision: u8, scale: u8) -> Type {
    Type::Decimal(
        if precision <= 9 {
            9
        } else if precision <= 18 {
            18
        } else {
            38
        },
        scale,
    )
}

/// Sums in the argument's own type: of integers those of all 64 bits, cut at the end.
pub(super) fn own_type_states(parameters: &[Value], args: &[Type]) -> Result<Box<dyn States>> {
    let ty = args[0].clone();
    if ty == Type::Float32 {
        return Ok(SumFloat::<f32>::boxed());
    }
    if ty.is_wide() {
        return sum_states(parameters, args);
    }
    if let Type::Decimal(p, s) = ty {
        let ty = widest(p, s);
        return Ok(finishing(sum_states(parameters, args)?, move |sums, from, to| {
            let sums = sums.finish(from, to)?;
            let cut = match p {
                0..=9 => natives::<i32>(&sums)?.into_iter().map(i128::from).collect(),
                10..=18 => natives::<i64>(&sums)?.into_iter().map(i128::from).collect(),
                _ => return Ok(sums),
            };
            decimal_array(cut, &ty)
        }));
    }
    Ok(finishing(sum_states(parameters, args)?, move |sums, from, to| {
        let sums = sums.finish(from, to)?;
        crate::with_native!(ty, T => Ok(array(natives::<T>(&sums)?)))
    }))
}

/// Sums modulo 2^64, which is right for both signs.
struct SumInt {
    signed: bool,
    groups: Vec<u64>,
}

impl States for SumInt {
    fn update(&mut self, args: &[ArrayRef], groups: &[u32], total: usize) -> Result<()> {
        self.groups.resize(total.max(self.groups.len()), 0);
        for (g, v) in groups.iter().zip(borrowed::<u64>(&args[0])?.iter()) {
            let sum = &mut self.groups[*g as usize];
            *sum = sum.wrapping_add(*v);
        }
        Ok(())
    }
    fn save(&self, group: usize, out: &mut Vec<u8>) -> Result<()> {
        out.extend_from_slice(&self.groups.get(group).copied().unwrap_or(0).to_le_bytes());
        Ok(())
    }
    fn merge(&mut self, state: &[u8], group: usize, total: usize) -> Result<()> {
        self.groups.resize(total.max(self.groups.len()), 0);
        let more = Reader(state).u64()?;
        self.groups[group] = self.groups[group].wrapping_add(more);
        Ok(())
    }
    fn finish(&mut self, from: usize, to: usize) -> Result<ArrayRef> {
        self.groups.resize(to.max(self.groups.len()), 0);
        let sums = &self.groups[from..to];
        Ok(if self.signed { array(sums.iter().map(|v| *v as i64).collect()) } else { array(sums.to_vec()) })
    }
    fn drop_first(&mut self, n: usize) {
        take_first(&mut self.groups, n);
    }
    fn bytes(&self) -> usize {
        self.groups.capacity() * 8
    }
}

/// State: the sum as a Float64.
struct SumFloat<T: Real>(FloatSums<T>);

impl<T: Real + Into<f64>> SumFloat<T> {
    fn boxed() -> Box<dyn States> {
        Box::new(SumFloat(FloatSums::<T>::new(Closing::RestApart)))
    }
    fn add(&mut self, args: &[ArrayRef], groups: &[u32], keep: Option<&BooleanArray>, total: usize) -> Result<()> {
        self.0.add(&borrowed(&args[0])?, groups, keep, total);
        Ok(())
    }
}

impl<T: Real + Into<f64>> States for SumFloat<T> {
    updates_by_add!();
    fn sum_by(&mut self, summation: Summation) -> Option<usize> {
        self.0.sum_by(summation);
        Some(T::LANES)
    }
    fn save(&self, group: usize, out: &mut Vec<u8>) -> Result<()> {
        out.extend_from_slice(&f64::to_le_bytes(self.0.get(group).into()));
        Ok(())
    }
    fn merge(&mut self, state: &[u8], group: usize, total: usize) -> Result<()> {
        self.0.merge(T::of_f64(f64::from_bits(Reader(state).u64()?)), group, total);
        Ok(())
    }
    fn finish(&mut self, from: usize, to: usize) -> Result<ArrayRef> {
        Ok(array((from..to).map(|group| self.0.get(group)).collect()))
    }
    fn drop_first(&mut self, n: usize) {
        self.0.drop_first(n);
    }
    fn bytes(&self) -> usize {
        self.0.bytes()
    }
}

struct SumDecimal {
    ty: Type,
    groups: Vec<i128>,
}

impl States for SumDecimal {
    fn update(&mut self, args: &[ArrayRef], groups: &[u32], total: usize) -> Result<()> {
        self.groups.resize(total.max(self.groups.len()), 0);
        for (g, v) in groups.iter().zip(wides(&args[0])?) {
            let sum = &mut self.groups[*g as usize];
            *sum = sum.checked_add(v).ok_or_else(overflow)?;
        }
        Ok(())
    }
    fn save(&self, group: usize, out: &mut Vec<u8>) -> Result<()> {
        out.extend_from_slice(&self.groups.get(group).copied().unwrap_or(0).to_le_bytes());
        Ok(())
    }
    fn merge(&mut self, state: &[u8], group: usize, total: usize) -> Result<()> {
        self.groups.resize(total.max(self.groups.len()), 0);
        let more = i128::from_le_bytes(Reader(state).array()?);
        self.groups[group] = self.groups[group].checked_add(more).ok_or_else(overflow)?;
        Ok(())
    }
    fn finish(&mut self, from: usize, to: usize) -> Result<ArrayRef> {
        self.groups.resize(to.max(self.groups.len()), 0);
        decimal_array(self.groups[from..to].to_vec(), &self.ty)
    }
    fn drop_first(&mut self, n: usize) {
        take_first(&mut self.groups, n);
    }
    fn bytes(&self) -> usize {
        self.groups.capacity() * 16
    }
}

pub(super) fn avg_type(ty: &Type) -> Type {
    match ty {
        Type::Date | Type::Date32 | Type::DateTime(_) | Type::DateTime64(..) | Type::Time(_) => ty.clone(),
        _ => Type::Float64,
    }
}

/// Sum as Float64 for floats, exactly in 128 bits for integers and decimals, and the count. The result is the mean, or a tuple of
/// both.
pub(super) struct Avg {
    scale: u8,
    /// Of an integer type: sums are kept in 64 bits and wrap, as ClickHouse's do; whether they are signed.
    wraps: Option<bool>,
    result: Type,
    /// Which of the two has the sums.
    is_float: bool,
    floats: FloatSums<f64>,
    wholes: Vec<i128>,
    counts: Count,
}

impl Avg {
    pub fn boxed(ty: &Type, result: Type) -> Box<dyn States> {
        Box::new(Avg {
            scale: ty.scale().unwrap_or(0),
            wraps: crate::func::num::int_shape(ty).map(|(signed, _)| signed),
            result,
            is_float: ty.is_float(),
            floats: FloatSums::new(Closing::BlockApart),
            wholes: Vec::new(),
            counts: Count::default(),
        })
    }
    fn add(&mut self, args: &[ArrayRef], groups: &[u32], keep: Option<&BooleanArray>, total: usize) -> Result<()> {
        if self.is_float {
            self.floats.add(&borrowed(&args[0])?, groups, keep, total);
        } else if let Some(keep) = keep {
            let (args, groups) = filter_rows(args, groups, keep)?;
            return self.update(&args, &groups, total);
        } else {
            self.add_wholes(groups.iter().map(|g| *g as usize).zip(wides(&args[0])?), total);
        }
        self.counts.add(groups, keep, total)
    }
    fn add_wholes(&mut self, terms: impl IntoIterator<Item = (usize, i128)>, total: usize) {
        self.wholes.resize(total.max(self.wholes.len()), 0);
        for (group, term) in terms {
            self.wholes[group] = self.wholes[group].wrapping_add(term);
        }
    }
    fn whole(&self, group: usize) -> i128 {
        let sum = self.wholes.get(group).copied().unwrap_or(0);
        match self.wraps {
            None => sum,
            Some(true) => i128::from(sum as i64),
            Some(false) => i128::from(sum as u64),
        }
    }
    fn sums(&self, ty: &Type, from: usize, to: usize) -> Result<ArrayRef> {
        let wholes = (from..to).map(|g| self.whole(g));
        Ok(match ty {
            Type::Float64 => array((from..to).map(|g| self.floats.get(g)).collect()),
            Type::Int64 => array(wholes.map(|sum| sum as i64).collect()),
            Type::UInt64 => array(wholes.map(|sum| sum as u64).collect()),
            ty => decimal_array(wholes.collect(), ty)?,
        })
    }
}

impl States for Avg {
    updates_by_add!();
    fn sum_by(&mut self, summation: Summation) -> Option<usize> {
        self.floats.sum_by(summation);
        self.is_float.then_some(f64::LANES)
    }
    fn save(&self, group: usize, out: &mut Vec<u8>) -> Result<()> {
        out.extend_from_slice(&self.whole(group).to_le_bytes());
        out.extend_from_slice(&self.floats.get(group).to_le_bytes());
        self.counts.save(group, out)
    }
    fn merge(&mut self, state: &[u8], group: usize, total: usize) -> Result<()> {
        let mut r = Reader(state);
        let (whole, float) = (i128::from_le_bytes(r.array()?), f64::from_bits(r.u64()?));
        if self.is_float {
            self.floats.merge(float, group, total);
        } else {
            self.add_wholes([(group, whole)], total);
        }
        self.counts.merge(r.0, group, total)
    }
    fn finish(&mut self, from: usize, to: usize) -> Result<ArrayRef> {
        if self.result.is_temporal() || matches!(self.result, Type::Time(_)) {
            let means = (from..to).map(|g| nearest(self.whole(g), i128::from(self.counts.get(g))));
            return Ok(crate::time::temporal(means.collect(), &self.result));
        }
        if let Type::Tuple(sides) = &self.result {
            return tuples(&self.result, vec![self.sums(&sides[0].1, from, to)?, self.counts.finish(from, to)?]);
        }
        let divisor = ten_to(self.scale);
        let mean = |g| (self.floats.get(g) + self.whole(g) as f64 / divisor) / self.counts.get(g) as f64;
        Ok(array((from..to).map(mean).collect()))
    }
    fn drop_first(&mut self, n: usize) {
        self.floats.drop_first(n);
        take_first(&mut self.wholes, n);
        self.counts.drop_first(n);
    }
    fn bytes(&self) -> usize {
        self.floats.bytes() + self.wholes.capacity() * size_of::<i128>() + self.counts.bytes()
    }
}

/// The quotient to the nearest whole number, halves to the even one; 0 of nothing.
fn nearest(sum: i128, n: i128) -> i128 {
    if n == 0 {
        return 0;
    }
    let (low, rest) = (sum.div_euclid(n), sum.rem_euclid(n));
    match (rest * 2).cmp(&n) {
        std::cmp::Ordering::Less => low,
        std::cmp::Ordering::Equal => low + low.rem_euclid(2),
        std::cmp::Ordering::Greater => low + 1,
    }
}

/// Weighted sums and sums of weights. ClickHouse multiplies in the type of the weights: by integers what the values lose when
/// they become ones (`avgWeighted(1.7, 2)` is 1), by floats in Float64. Sums are 64 bits of that type.
pub(super) struct AvgWeighted {
    weights: Type,
    groups: Vec<(u64, u64)>,
}

impl AvgWeighted {
    /// `types`: of values and weights. Wide weights count as floats; by other integers a wide value keeps its lowest 64 bits.
    pub fn states(types: &[Type]) -> Box<dyn States> {
        let weights = if types[1].is_wide_integer() { Type::Float64 } else { types[1].clone() };
        let seen = [if weights.is_float() { Type::Float64 } else { Type::UInt64 }, weights.clone()];
        narrowing(Box::new(AvgWeighted { weights, groups: Vec::new() }), types, &seen)
    }
    fn add(&self, a: u64, b: u64) -> u64 {
        if self.weights.is_float() { (f64::from_bits(a) + f64::from_bits(b)).to_bits() } else { a.wrapping_add(b) }
    }
    fn put(&mut self, group: usize, value: u64, weight: u64) {
        let (v, w) = self.groups[group];
        self.groups[group] = (self.add(v, value), self.add(w, weight));
    }
    fn number(&self, bits: u64) -> f64 {
        match &self.weights {
            t if t.is_float() => f64::from_bits(bits),
            t if t.is_signed_integer() => bits as i64 as f64,
            _ => bits as f64,
        }
    }
}

impl States for AvgWeighted {
    fn update(&mut self, args: &[ArrayRef], groups: &[u32], total: usize) -> Result<()> {
        self.groups.resize(total.max(self.groups.len()), (0, 0));
        let pairs: Vec<(u64, u64)> = match &self.weights {
            t if t.is_float() => {
                let (values, weights) = (natives::<f64>(&args[0])?, natives::<f64>(&args[1])?);
                values.into_iter().zip(weights).map(|(v, w)| ((v * w).to_bits(), w.to_bits())).collect()
            }
            t if t.is_signed_integer() => {
                let (values, weights) = (natives::<i64>(&args[0])?, natives::<i64>(&args[1])?);
                values.into_iter().zip(weights).map(|(v, w)| (v.wrapping_mul(w) as u64, w as u64)).collect()
            }
            _ => {
                let (values, weights) = (natives::<u64>(&args[0])?, natives::<u64>(&args[1])?);
                values.into_iter().zip(weights).map(|(v, w)| (v.wrapping_mul(w), w)).collect()
            }
        };
        for (g, (v, w)) in groups.iter().zip(pairs) {
            self.put(*g as usize, v, w);
        }
        Ok(())
    }
    fn save(&self, group: usize, out: &mut Vec<u8>) -> Result<()> {
        let (a, b) = self.groups.get(group).copied().unwrap_or_default();
        out.extend_from_slice(&a.to_le_bytes());
        out.extend_from_slice(&b.to_le_bytes());
        Ok(())
    }
    fn merge(&mut self, state: &[u8], group: usize, total: usize) -> Result<()> {
        self.groups.resize(total.max(self.groups.len()), (0, 0));
        let mut r = Reader(state);
        let (value, weight) = (r.u64()?, r.u64()?);
        self.put(group, value, weight);
        Ok(())
    }
    fn finish(&mut self, from: usize, to: usize) -> Result<ArrayRef> {
        self.groups.resize(to.max(self.groups.len()), (0, 0));
        Ok(array(self.groups[from..to].iter().map(|(a, b)| self.number(*a) / self.number(*b)).collect()))
    }
    fn drop_first(&mut self, n: usize) {
        take_first(&mut self.groups, n);
    }
    fn bytes(&self) -> usize {
        self.groups.capacity() * 16
    }
}
