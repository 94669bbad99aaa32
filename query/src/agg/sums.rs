//! States of sum, avg and avgWeighted.

use super::combinator::finishing;
use super::groups::tuples;
use super::{States, take_first};
use crate::func::num::{array, borrowed, decimal_array, illegal, natives, overflow, ten_to, wides};
use crate::state::Reader;
use arrow::array::ArrayRef;
use olly_types::{Result, Type, Value};
use std::sync::Arc;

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
        t if t.is_float() => Box::new(SumFloat(Vec::new())),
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

/// Sums in the argument's own type: those of all 64 bits, cut at the end.
pub(super) fn own_type_states(parameters: &[Value], args: &[Type]) -> Result<Box<dyn States>> {
    let ty = args[0].clone();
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

struct SumFloat(Vec<f64>);

impl States for SumFloat {
    fn update(&mut self, args: &[ArrayRef], groups: &[u32], total: usize) -> Result<()> {
        self.0.resize(total.max(self.0.len()), 0.0);
        for (g, v) in groups.iter().zip(borrowed::<f64>(&args[0])?.iter()) {
            self.0[*g as usize] += v;
        }
        Ok(())
    }
    fn save(&self, group: usize, out: &mut Vec<u8>) -> Result<()> {
        out.extend_from_slice(&self.0.get(group).copied().unwrap_or(0.0).to_le_bytes());
        Ok(())
    }
    fn merge(&mut self, state: &[u8], group: usize, total: usize) -> Result<()> {
        self.0.resize(total.max(self.0.len()), 0.0);
        self.0[group] += f64::from_bits(Reader(state).u64()?);
        Ok(())
    }
    fn finish(&mut self, from: usize, to: usize) -> Result<ArrayRef> {
        self.0.resize(to.max(self.0.len()), 0.0);
        Ok(array(self.0[from..to].to_vec()))
    }
    fn drop_first(&mut self, n: usize) {
        take_first(&mut self.0, n);
    }
    fn bytes(&self) -> usize {
        self.0.capacity() * 8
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
    groups: Vec<(i128, f64, u64)>,
}

impl Avg {
    pub fn boxed(ty: &Type, result: Type) -> Box<dyn States> {
        let wraps = crate::func::num::int_shape(ty).map(|(signed, _)| signed);
        Box::new(Avg { scale: ty.scale().unwrap_or(0), wraps, result, groups: Vec::new() })
    }
    fn wrapped(&self, sum: i128) -> i128 {
        match self.wraps {
            None => sum,
            Some(true) => i128::from(sum as i64),
            Some(false) => i128::from(sum as u64),
        }
    }
    fn with_counts(&self, sides: &[(Option<Arc<str>>, Type)], from: usize, to: usize) -> Result<ArrayRef> {
        let groups = &self.groups[from..to];
        let sums = match &sides[0].1 {
            Type::Float64 => array(groups.iter().map(|g| g.1).collect::<Vec<f64>>()),
            Type::Int64 => array(groups.iter().map(|g| g.0 as i64).collect::<Vec<i64>>()),
            Type::UInt64 => array(groups.iter().map(|g| g.0 as u64).collect::<Vec<u64>>()),
            ty => decimal_array(groups.iter().map(|g| g.0).collect(), ty)?,
        };
        tuples(&self.result, vec![sums, array(groups.iter().map(|g| g.2).collect::<Vec<u64>>())])
    }
}

impl States for Avg {
    fn update(&mut self, args: &[ArrayRef], groups: &[u32], total: usize) -> Result<()> {
        self.groups.resize(total.max(self.groups.len()), (0, 0.0, 0));
        if args[0].data_type().is_floating() {
            for (g, v) in groups.iter().zip(borrowed::<f64>(&args[0])?.iter()) {
                let s = &mut self.groups[*g as usize];
                s.1 += v;
                s.2 += 1;
            }
            return Ok(());
        }
        for (g, v) in groups.iter().zip(wides(&args[0])?) {
            let sum = self.wrapped(self.groups[*g as usize].0.wrapping_add(v));
            let s = &mut self.groups[*g as usize];
            s.0 = sum;
            s.2 += 1;
        }
        Ok(())
    }
    fn save(&self, group: usize, out: &mut Vec<u8>) -> Result<()> {
        let (i, f, n) = self.groups.get(group).copied().unwrap_or((0, 0.0, 0));
        out.extend_from_slice(&i.to_le_bytes());
        out.extend_from_slice(&f.to_le_bytes());
        out.extend_from_slice(&n.to_le_bytes());
        Ok(())
    }
    fn merge(&mut self, state: &[u8], group: usize, total: usize) -> Result<()> {
        self.groups.resize(total.max(self.groups.len()), (0, 0.0, 0));
        let mut r = Reader(state);
        let sum = self.wrapped(self.groups[group].0.wrapping_add(i128::from_le_bytes(r.array()?)));
        let s = &mut self.groups[group];
        s.0 = sum;
        s.1 += f64::from_bits(r.u64()?);
        s.2 = s.2.wrapping_add(r.u64()?);
        Ok(())
    }
    fn finish(&mut self, from: usize, to: usize) -> Result<ArrayRef> {
        self.groups.resize(to.max(self.groups.len()), (0, 0.0, 0));
        if self.result.is_temporal() || matches!(self.result, Type::Time(_)) {
            let means = self.groups[from..to].iter().map(|(sum, _, n)| nearest(*sum, i128::from(*n)));
            return Ok(crate::time::temporal(means.collect(), &self.result));
        }
        if let Type::Tuple(sides) = &self.result {
            return self.with_counts(sides, from, to);
        }
        let divisor = ten_to(self.scale);
        Ok(array(self.groups[from..to].iter().map(|(i, f, n)| (f + *i as f64 / divisor) / *n as f64).collect()))
    }
    fn drop_first(&mut self, n: usize) {
        take_first(&mut self.groups, n);
    }
    fn bytes(&self) -> usize {
        self.groups.capacity() * 32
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
    pub weights: Type,
    pub groups: Vec<(u64, u64)>,
}

impl AvgWeighted {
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
