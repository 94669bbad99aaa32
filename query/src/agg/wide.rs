//! Integers of 128 and 256 bits and decimals of more than 38 digits: their sums, means and bits, and how other states keep them.

use super::States;
use super::groups::{Group, Grouped, Seeded, tuples};
use super::moments::Op;
use super::ranked::Ranked;
use super::whole::{Number, Word};
use crate::func::num::{array, ten_to};
use crate::func::wide::{column, integer, numbers, to_float};
use crate::state::Reader;
use arrow::array::{Array, ArrayRef};
use arrow::datatypes::{DataType, i256};
use olly_types::ty::Wide;
use olly_types::{Result, Type};
use std::cmp::Ordering;
use std::hash::BuildHasher;

/// The type of a sum: the argument's own, a decimal with all digits.
pub(crate) fn sum_type(wide: Wide) -> Type {
    match wide {
        Wide::Decimal(_, scale) => Type::decimal(76, scale),
        integer => Type::Wide(integer),
    }
}

pub(super) fn sums(wide: Wide) -> Box<dyn States> {
    Grouped::<Sum>::boxed(Spec { wide, told: Told::Sum })
}

pub(super) fn means(wide: Wide) -> Box<dyn States> {
    Grouped::<Sum>::boxed(Spec { wide, told: Told::Mean })
}

pub(super) fn sums_and_counts(wide: Wide) -> Box<dyn States> {
    Grouped::<Sum>::boxed(Spec { wide, told: Told::SumAndCount })
}

pub(super) fn bits(wide: Wide, op: Op) -> Box<dyn States> {
    Grouped::<Bits>::boxed((Type::Wide(wide), op))
}

struct Spec {
    wide: Wide,
    told: Told,
}

enum Told {
    Sum,
    Mean,
    SumAndCount,
}

/// Sum modulo 2^256 and number of values.
#[derive(Clone, Copy, Default)]
struct Sum(i256, u64);

impl Group for Sum {
    type Columns = Vec<i256>;
    type Spec = Spec;
    fn columns(spec: &Spec, args: &[ArrayRef]) -> Result<Vec<i256>> {
        numbers(&args[0], &Type::Wide(spec.wide))
    }
    fn add(&mut self, _: &Spec, columns: &Vec<i256>, row: usize) -> Result<isize> {
        *self = Sum(self.0.wrapping_add(columns[row]), self.1 + 1);
        Ok(0)
    }
    fn save(&self, _: &Spec, out: &mut Vec<u8>) -> Result<()> {
        out.extend_from_slice(&self.0.to_le_bytes());
        out.extend_from_slice(&self.1.to_le_bytes());
        Ok(())
    }
    fn merge(&mut self, _: &Spec, state: &[u8]) -> Result<isize> {
        let mut r = Reader(state);
        *self = Sum(self.0.wrapping_add(i256::from_le_bytes(r.array()?)), self.1.wrapping_add(r.u64()?));
        Ok(0)
    }
    fn finish(spec: &Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        let ty = sum_type(spec.wide);
        let sums = || column(groups.iter().map(|g| g.0).collect(), &ty);
        match spec.told {
            Told::Sum => sums(),
            Told::SumAndCount => {
                let counts = array(groups.iter().map(|g| g.1).collect::<Vec<u64>>());
                tuples(&Type::tuple([ty.clone(), Type::UInt64]), vec![sums()?, counts])
            }
            Told::Mean => {
                // ClickHouse's sums wrap in the argument's width.
                let unit = ten_to(spec.wide.scale());
                let mean = |g: &Sum| to_float(spec.wide.get(&spec.wide.carried(g.0)), &ty) / unit / g.1 as f64;
                Ok(array(groups.iter().map(mean).collect::<Vec<f64>>()))
            }
        }
    }
}

/// None before the first value. State: 32 bytes, or none.
#[derive(Default)]
struct Bits(Option<i256>);

impl Bits {
    fn offer(&mut self, op: Op, value: i256) {
        self.0 = Some(self.0.map_or(value, |kept| op.of(kept, value)));
    }
}

impl Group for Bits {
    type Columns = Vec<i256>;
    type Spec = (Type, Op);
    fn columns(spec: &Self::Spec, args: &[ArrayRef]) -> Result<Vec<i256>> {
        numbers(&args[0], &spec.0)
    }
    fn add(&mut self, spec: &Self::Spec, columns: &Vec<i256>, row: usize) -> Result<isize> {
        self.offer(spec.1, columns[row]);
        Ok(0)
    }
    fn save(&self, _: &Self::Spec, out: &mut Vec<u8>) -> Result<()> {
        out.extend(self.0.iter().flat_map(|bits| bits.to_le_bytes()));
        Ok(())
    }
    fn merge(&mut self, spec: &Self::Spec, state: &[u8]) -> Result<isize> {
        self.offer(spec.1, i256::from_le_bytes(Reader(state).array()?));
        Ok(0)
    }
    fn finish(spec: &Self::Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        let none = if spec.1 == Op::And { i256::MINUS_ONE } else { i256::ZERO };
        column(groups.iter().map(|g| g.0.unwrap_or(none)).collect(), &spec.0)
    }
}

/// A wide integer, or the digits of a wide decimal, which are `SIGNED`.
#[derive(Clone, Copy, Default, PartialEq)]
pub(super) struct Big<const SIGNED: bool>(pub i256);

impl<const SIGNED: bool> PartialOrd for Big<SIGNED> {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(Number::order(self, other))
    }
}

impl<const SIGNED: bool> Word for Big<SIGNED> {
    fn put(self, out: &mut Vec<u8>) {
        out.extend_from_slice(&self.0.to_le_bytes());
    }
    fn take(state: &mut Reader<'_>) -> Result<Self> {
        Ok(Big(i256::from_le_bytes(state.array()?)))
    }
}

impl<const SIGNED: bool> Number for Big<SIGNED> {
    const NOTHING: Self = Big(i256::ZERO);
    fn read(array: &ArrayRef) -> Result<Vec<Self>> {
        let bytes = if *array.data_type() == DataType::FixedSizeBinary(16) { 16 } else { 32 };
        Ok(numbers(array, &integer(SIGNED, bytes))?.into_iter().map(Big).collect())
    }
    fn column(values: Vec<Self>, ty: &Type) -> Result<ArrayRef> {
        column(values.into_iter().map(|value| value.0).collect(), ty)
    }
    fn is_nan(self) -> bool {
        false
    }
    fn order(&self, other: &Self) -> Ordering {
        let key = |n: i256| (!SIGNED && n.is_negative(), n);
        key(self.0).cmp(&key(other.0))
    }
    fn float(self) -> f64 {
        to_float(self.0, &integer(SIGNED, 32))
    }
    fn plus(self, other: Self) -> Self {
        Big(self.0.wrapping_add(other.0))
    }
    fn minus(self, other: Self) -> Self {
        Big(self.0.wrapping_sub(other.0))
    }
    fn within(self, _: &Type) -> Self {
        self
    }
}

impl<const SIGNED: bool> Ranked for Big<SIGNED> {
    type Wide = Self;
    fn wide(self) -> Self {
        self
    }
    fn all(array: &ArrayRef) -> Result<Vec<Self>> {
        Number::read(array)
    }
    fn read(state: &mut Reader<'_>) -> Result<Self> {
        Word::take(state)
    }
    fn order(&self, other: &Self) -> Ordering {
        Number::order(self, other)
    }
    fn hashed(self) -> u64 {
        Seeded.hash_one(self.0.to_parts())
    }
    fn float(self) -> f64 {
        Number::float(self)
    }
}
