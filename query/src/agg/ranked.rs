//! The numbers that quantiles keep: one for each kind of argument, so that a value takes 8 bytes where that is enough.

use super::groups::Seeded;
use super::whole::{Number, Word};
use crate::func::num::{natives, wides};
use crate::state::Reader;
use arrow::array::ArrayRef;
use arrow::datatypes::i256;
use olly_types::{Code, Error, Result};
use std::cmp::Ordering;
use std::hash::BuildHasher;

/// States of the groups `$group<T>`, where `T` is the [`Ranked`] that holds values of the type `$ty`; wide integers become floats.
macro_rules! ranked_states {
    ($group:ident, $ty:expr, $spec:expr) => {{
        use olly_types::Type;
        use $crate::agg::groups::Grouped;
        match $ty {
            t if t.is_float() || t.is_wide_integer() => Grouped::<$group<f64>>::boxed($spec),
            Type::UInt64 => Grouped::<$group<u64>>::boxed($spec),
            Type::Decimal(19.., _) => Grouped::<$group<i128>>::boxed($spec),
            _ => Grouped::<$group<i64>>::boxed($spec),
        }
    }};
}
pub(super) use ranked_states;

/// A number of which quantiles are taken, in as few bytes as they are kept in memory.
pub(super) trait Ranked: Copy + Send + 'static {
    /// As states have it.
    type Wide: Number;
    fn wide(self) -> Self::Wide;
    /// The values of a column whose type it holds.
    fn all(array: &ArrayRef) -> Result<Vec<Self>>;
    fn read(state: &mut Reader<'_>) -> Result<Self>;
    fn order(&self, other: &Self) -> Ordering;
    /// Equal where `order` is.
    fn hashed(self) -> u64;
    fn float(self) -> f64;
}

/// One that is kept in bins where there are many, whose values count as evenly spread.
pub(super) trait Spread: Ranked {
    /// Where the way to `last` is after `step` of so many equal `steps`.
    fn towards(self, last: Self, step: u64, steps: u64) -> Self;
}

impl Ranked for f64 {
    type Wide = f64;
    fn wide(self) -> f64 {
        self
    }
    fn all(array: &ArrayRef) -> Result<Vec<f64>> {
        natives(array)
    }
    fn read(state: &mut Reader<'_>) -> Result<f64> {
        Word::take(state)
    }
    fn order(&self, other: &f64) -> Ordering {
        self.total_cmp(other)
    }
    fn hashed(self) -> u64 {
        Seeded.hash_one(self.to_bits())
    }
    fn float(self) -> f64 {
        self
    }
}

impl Spread for f64 {
    fn towards(self, last: f64, step: u64, steps: u64) -> f64 {
        (self + (last - self) / steps as f64 * step as f64).min(last)
    }
}

macro_rules! whole {
    ($($t:ty: $all:expr),*) => {$(
        impl Ranked for $t {
            type Wide = i128;
            fn wide(self) -> i128 {
                self.into()
            }
            fn all(array: &ArrayRef) -> Result<Vec<$t>> {
                $all(array)
            }
            fn read(state: &mut Reader<'_>) -> Result<$t> {
                <$t>::try_from(i128::take(state)?).map_err(|_| damaged())
            }
            fn order(&self, other: &$t) -> Ordering {
                self.cmp(other)
            }
            fn hashed(self) -> u64 {
                Seeded.hash_one(self)
            }
            fn float(self) -> f64 {
                self as f64
            }
        }
        impl Spread for $t {
            fn towards(self, last: $t, step: u64, steps: u64) -> $t {
                let all: [i128; 5] = [self.into(), last.into(), step.into(), steps.into(), (steps / 2).into()];
                let [first, last, step, steps, half] = all.map(i256::from_i128);
                (first + ((last - first) * step + half) / steps).as_i128() as $t
            }
        }
    )*};
}
whole!(i64: natives, u64: natives, i128: wides);

pub(super) fn damaged() -> Error {
    Error::new(Code::CorruptedData, "a quantile's state is damaged, or of another type")
}
