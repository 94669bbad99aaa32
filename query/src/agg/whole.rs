//! Aggregates that look at all rows of a group together, at the end: what they keep of a row, and the lists they keep it in.

use super::States;
use super::groups::{Group, Grouped, push};
use crate::func::num::{Native, array, decimal_array, natives, wides};
use crate::state::Reader;
use arrow::array::ArrayRef;
use olly_types::{Result, Type};
use std::cmp::Ordering;

/// A value of a fixed size in a state.
pub trait Word: Copy + Send + 'static {
    fn put(self, out: &mut Vec<u8>);
    fn take(state: &mut Reader<'_>) -> Result<Self>;
}

macro_rules! word {
    ($($t:ty),*) => {$(
        impl Word for $t {
            fn put(self, out: &mut Vec<u8>) {
                out.extend_from_slice(&self.to_le_bytes());
            }
            fn take(state: &mut Reader<'_>) -> Result<$t> {
                Ok(<$t>::from_le_bytes(state.array()?))
            }
        }
    )*};
}
word!(u8, u32, u64, i64, i128, f64);

macro_rules! words {
    ($($t:ident),*) => {
        impl<$($t: Word),*> Word for ($($t,)*) {
            #[allow(non_snake_case)]
            fn put(self, out: &mut Vec<u8>) {
                let ($($t,)*) = self;
                $($t.put(out);)*
            }
            fn take(state: &mut Reader<'_>) -> Result<Self> {
                Ok(($($t::take(state)?,)*))
            }
        }
    };
}
words!(A, B);
words!(A, B, C);

/// Numbers as states keep them: integers, times and decimals of every width as i128, floats as f64.
pub trait Number: Word + PartialOrd + Default {
    /// What stands for no value at all.
    const NOTHING: Self;
    fn read(array: &ArrayRef) -> Result<Vec<Self>>;
    fn column(values: Vec<Self>, ty: &Type) -> Result<ArrayRef>;
    fn is_nan(self) -> bool;
    fn order(&self, other: &Self) -> Ordering;
    fn float(self) -> f64;
    /// Sum and difference; integers wrap.
    fn plus(self, other: Self) -> Self;
    fn minus(self, other: Self) -> Self;
    /// A difference as ClickHouse has it of numbers of a type of at most 64 bits.
    fn within(self, ty: &Type) -> Self;
}

impl Number for i128 {
    const NOTHING: i128 = 0;
    fn read(array: &ArrayRef) -> Result<Vec<i128>> {
        wides(array)
    }
    fn column(values: Vec<i128>, ty: &Type) -> Result<ArrayRef> {
        if ty.is_decimal() {
            return decimal_array(values, ty);
        }
        crate::with_native!(ty, T => Ok(array(values.into_iter().map(T::of_i128).collect::<Vec<T>>())))
    }
    fn is_nan(self) -> bool {
        false
    }
    fn order(&self, other: &i128) -> Ordering {
        self.cmp(other)
    }
    fn float(self) -> f64 {
        self as f64
    }
    fn plus(self, other: i128) -> i128 {
        self.wrapping_add(other)
    }
    fn minus(self, other: i128) -> i128 {
        self.wrapping_sub(other)
    }
    fn within(self, ty: &Type) -> i128 {
        match ty {
            Type::Int8 => i128::from(self as i8),
            Type::Int32 => i128::from(self as i32),
            Type::Int64 => i128::from(self as i64),
            // Differences of what has no sign are none either, and ClickHouse widens those of an Int16.
            _ => self,
        }
    }
}

impl Number for f64 {
    const NOTHING: f64 = f64::NAN;
    fn read(array: &ArrayRef) -> Result<Vec<f64>> {
        natives(array)
    }
    fn column(values: Vec<f64>, ty: &Type) -> Result<ArrayRef> {
        crate::with_native!(ty, T => Ok(array(values.into_iter().map(T::of_f64).collect::<Vec<T>>())))
    }
    fn is_nan(self) -> bool {
        self.is_nan()
    }
    fn order(&self, other: &f64) -> Ordering {
        self.total_cmp(other)
    }
    fn float(self) -> f64 {
        self
    }
    fn plus(self, other: f64) -> f64 {
        self + other
    }
    fn minus(self, other: f64) -> f64 {
        self - other
    }
    fn within(self, ty: &Type) -> f64 {
        if *ty == Type::Float32 { f64::from(self as f32) } else { self }
    }
}

/// The place of the first item that is not `before`. Where the items are not in order it is the one that ClickHouse's search finds;
/// `partition_point` looks at others.
pub fn by_halves<T>(items: &[T], before: impl Fn(&T) -> bool) -> usize {
    let (mut from, mut left) = (0, items.len());
    while left > 0 {
        let half = left / 2;
        if items.get(from + half).is_some_and(&before) {
            from += half + 1;
            left -= half + 1;
        } else {
            left = half;
        }
    }
    from
}

/// An aggregate of all rows together.
pub trait Whole: Send + Sized + 'static {
    /// A row as it is kept.
    type Row: Word;
    type Spec: Send + 'static;
    /// The rows of a batch; None for one that does not count.
    fn rows(spec: &Self::Spec, args: &[ArrayRef]) -> Result<Vec<Option<Self::Row>>>;
    /// Results of groups, whose rows may be sorted by it.
    fn finish(spec: &Self::Spec, groups: Vec<&mut Vec<Self::Row>>) -> Result<ArrayRef>;
    /// States of such an aggregate.
    fn states(spec: Self::Spec) -> Box<dyn States> {
        Grouped::<Rows<Self>>::boxed(spec)
    }
}

/// The rows of a group. State: one after the other.
struct Rows<W: Whole>(Vec<W::Row>);

impl<W: Whole> Default for Rows<W> {
    fn default() -> Self {
        Rows(Vec::new())
    }
}

impl<W: Whole> Group for Rows<W> {
    type Columns = Vec<Option<W::Row>>;
    type Spec = W::Spec;
    fn columns(spec: &W::Spec, args: &[ArrayRef]) -> Result<Self::Columns> {
        W::rows(spec, args)
    }
    fn add(&mut self, _: &W::Spec, rows: &Self::Columns, row: usize) -> Result<isize> {
        rows[row].map_or(Ok(0), |row| push(&mut self.0, row))
    }
    fn save(&self, _: &W::Spec, out: &mut Vec<u8>) -> Result<()> {
        self.0.iter().for_each(|row| row.put(out));
        Ok(())
    }
    fn merge(&mut self, _: &W::Spec, state: &[u8]) -> Result<isize> {
        let mut r = Reader(state);
        let mut grown = 0;
        while !r.is_empty() {
            grown += push(&mut self.0, W::Row::take(&mut r)?)?;
        }
        Ok(grown)
    }
    fn finish(spec: &W::Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        W::finish(spec, groups.iter_mut().map(|g| &mut g.0).collect())
    }
}
