//! groupNumericIndexedVector: numbers by an index, and what the functions of such vectors make of them.
//!
//! Invariant: values are as ClickHouse keeps them: integers of their own width, floats as whole numbers of 2^-24 in 64 bits.

use super::groups::{Group, Grouped};
use super::whole::Word;
use super::{AGGREGATE, Aggregate};
use crate::func::num::{array, illegal, int_shape, natives};
use crate::state::Reader;
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type};
use std::collections::BTreeMap;

pub const NAME: &str = "groupNumericIndexedVector";

pub const AGGREGATES: &[Aggregate] = &[Aggregate {
    name: NAME,
    arity: (2, 2),
    syntax: "groupNumericIndexedVector(index, x)",
    description: "Sum of the numbers; its state has those of each index apart, for the functions of such vectors.",
    examples: &["SELECT groupNumericIndexedVector(number % 3, number) FROM numbers(10)"],
    grows: true,
    infer: |_, a| Numbers::of(&a[0], &a[1]).map(|_| Type::Float64),
    create: |_, a| Ok(Grouped::<Vector>::boxed(Numbers::of(&a[0], &a[1])?)),
    ..AGGREGATE
}];

/// A float's unit.
const UNIT: f64 = (1u64 << 24) as f64;

/// How the values of a vector's type are kept.
#[derive(Clone, Copy)]
pub enum Numbers {
    Floats,
    /// Signed, and bits.
    Integers(bool, u32),
}

impl Numbers {
    /// Those of an index and a value type.
    ///
    /// # Errors
    /// 43 where there are no vectors of these types.
    pub fn of(index: &Type, value: &Type) -> Result<Numbers> {
        if !matches!(int_shape(index), Some((_, 1..=4))) {
            return Err(illegal(index, NAME));
        }
        match int_shape(value) {
            Some((signed, bytes)) => Ok(Numbers::Integers(signed, u32::from(bytes) * 8)),
            None if value.is_float() => Ok(Numbers::Floats),
            None => Err(illegal(value, NAME)),
        }
    }

    /// An integer cut to the type's width.
    fn cut(self, value: i64) -> i64 {
        match self {
            Numbers::Floats => value,
            Numbers::Integers(signed, bits) => {
                let high = value << (64 - bits);
                if signed { high >> (64 - bits) } else { (high as u64 >> (64 - bits)) as i64 }
            }
        }
    }

    /// A number as it is kept.
    ///
    /// # Errors
    /// 117 for one that has no place.
    pub fn keep(self, value: f64) -> Result<i64> {
        if let Numbers::Integers(..) = self {
            return Ok(self.cut(value as i64));
        }
        const MOST: f64 = (1u64 << 39) as f64;
        let wrong = |text: String| Err(Error::new(Code::IncorrectData, text));
        match value {
            v if v.is_nan() => wrong("NumericIndexedVector does not support NaN".into()),
            v if v.is_infinite() => wrong("NumericIndexedVector does not support Inf".into()),
            v if !(-MOST..MOST).contains(&v) => {
                wrong(format!("Value {v} is out of range for BSI with integer_bit_num=40 and fraction_bit_num=24"))
            }
            v => Ok((v * UNIT) as i64),
        }
    }

    /// A column as it is kept.
    ///
    /// # Errors
    /// 117 for a number that has no place.
    pub fn read(self, column: &ArrayRef) -> Result<Vec<i64>> {
        if let Numbers::Floats = self {
            return natives::<f64>(column)?.into_iter().map(|v| self.keep(v)).collect();
        }
        if let Numbers::Integers(false, 64) = self {
            let fits = |v: u64| {
                let text = || format!("Value {v} does not fit in Int64. It should, even when using UInt64");
                i64::try_from(v).map_err(|_| Error::new(Code::IncorrectData, text()))
            };
            return natives::<u64>(column)?.into_iter().map(fits).collect();
        }
        natives(column)
    }

    /// The number that is kept so.
    pub fn float(self, kept: i64) -> f64 {
        if let Numbers::Floats = self { kept as f64 / UNIT } else { kept as f64 }
    }

    pub fn sum(self, a: i64, b: i64) -> i64 {
        self.cut(a.wrapping_add(b))
    }
}

/// Numbers by ascending index. State: pairs of both (i64).
#[derive(Clone, Default)]
pub struct Vector(pub BTreeMap<i64, i64>);

impl Vector {
    /// The vector of a state.
    ///
    /// # Errors
    /// 246 for bytes that are none.
    pub fn read(state: &[u8]) -> Result<Vector> {
        let mut r = Reader(state);
        let mut vector = Vector::default();
        while !r.is_empty() {
            let (index, value) = <(i64, i64)>::take(&mut r)?;
            vector.0.insert(index, value);
        }
        Ok(vector)
    }

    pub fn save(&self, out: &mut Vec<u8>) {
        self.0.iter().for_each(|(index, value)| (*index, *value).put(out));
    }

    /// Adds a number to that of an index; by how many bytes the vector grew.
    pub fn add(&mut self, numbers: Numbers, index: i64, value: i64) -> isize {
        let before = self.0.len();
        let own = self.0.entry(index).or_default();
        *own = numbers.sum(*own, value);
        (self.0.len() - before) as isize * 24
    }

    /// The sum of all numbers.
    pub fn total(&self, numbers: Numbers) -> f64 {
        let all: i128 = self.0.values().map(|v| i128::from(*v)).sum();
        if let Numbers::Floats = numbers { all as f64 / UNIT } else { all as f64 }
    }
}

impl Group for Vector {
    type Columns = (Vec<i64>, Vec<i64>);
    type Spec = Numbers;
    fn columns(numbers: &Numbers, args: &[ArrayRef]) -> Result<Self::Columns> {
        Ok((natives(&args[0])?, numbers.read(&args[1])?))
    }
    fn add(&mut self, numbers: &Numbers, (indices, values): &Self::Columns, row: usize) -> Result<isize> {
        Ok(Vector::add(self, *numbers, indices[row], values[row]))
    }
    fn save(&self, _: &Numbers, out: &mut Vec<u8>) -> Result<()> {
        Vector::save(self, out);
        Ok(())
    }
    fn merge(&mut self, numbers: &Numbers, state: &[u8]) -> Result<isize> {
        Ok(Vector::read(state)?.0.into_iter().map(|(i, v)| Vector::add(self, *numbers, i, v)).sum())
    }
    fn finish(numbers: &Numbers, groups: &mut [Self]) -> Result<ArrayRef> {
        Ok(array(groups.iter().map(|g| g.total(*numbers)).collect::<Vec<f64>>()))
    }
}
