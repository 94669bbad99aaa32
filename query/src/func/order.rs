//! The order of the elements of arrays, and a stable sort that looks at the query's end, for arrays of many millions of them.

use super::array::in_order;
use super::num::natives;
use crate::expr::meter::{self, tick};
use arrow::array::{Array, ArrayRef, AsArray, BinaryViewArray};
use arrow::buffer::ScalarBuffer;
use olly_types::{Result, Type, Value};
use std::cmp::Ordering;

/// Elements that are sorted or merged between two looks.
const RUN: usize = 1 << 16;
/// The same of short arrays.
const LOOK: u32 = 256;

/// What elements are sorted by. Texts and numbers are compared where they stand; what may be NULL, and the rest, as values.
pub enum By {
    Texts(BinaryViewArray),
    Unsigned(ScalarBuffer<u64>),
    Signed(ScalarBuffer<i64>),
    Floats(ScalarBuffer<f64>),
    Tuples(Vec<By>),
    Values(Vec<Value>),
}

impl By {
    pub fn of(by: &ArrayRef, ty: &Type) -> Result<By> {
        let is_native = ty.carrier().primitive_width().is_some();
        Ok(match ty {
            Type::String => By::Texts(by.as_binary_view().clone()),
            Type::LowCardinality(plain) => By::of(&super::coerce::coerce(by, ty, plain)?, plain)?,
            Type::Float32 | Type::Float64 => By::Floats(natives::<f64>(by)?.into()),
            _ if is_native && ty.is_unsigned_integer() => By::Unsigned(natives::<u64>(by)?.into()),
            _ if is_native && ty.is_signed_integer() => By::Signed(natives::<i64>(by)?.into()),
            Type::Tuple(elements) if !elements.is_empty() => {
                let parts = by.as_struct().columns().iter().zip(elements.iter());
                By::Tuples(parts.map(|(part, (_, ty))| By::of(part, ty)).collect::<Result<_>>()?)
            }
            _ => {
                let bytes = olly_types::batch::value_bytes(by) as usize;
                meter::more(by.len().saturating_mul(size_of::<Value>() + 24).saturating_add(bytes))?;
                By::Values((0..by.len()).map(|i| crate::expr::value_at(by, i, ty)).collect::<Result<_>>()?)
            }
        })
    }

    pub fn is_null(&self, i: u32) -> bool {
        matches!(self, By::Values(all) if all[i as usize].is_null())
    }

    /// Sorts places of elements; equal ones keep their order.
    ///
    /// # Errors
    /// 159 or 394 where the query must end; the order is lost then.
    pub fn sort(&self, places: &mut Vec<u32>, descending: bool) -> Result<()> {
        // Numbers are compared in less time than it takes to ask what they are.
        match self {
            By::Unsigned(all) => sort(places, |a, b| of_numbers(all, a, b, descending)),
            By::Signed(all) => sort(places, |a, b| of_numbers(all, a, b, descending)),
            By::Floats(all) => sort(places, |a, b| of_numbers(all, a, b, descending)),
            _ => sort(places, |a, b| self.order(a, b, descending)),
        }
    }

    /// As [`in_order`] has their values.
    #[inline]
    pub fn order(&self, a: u32, b: u32, descending: bool) -> Ordering {
        let turned = |order: Ordering| if descending { order.reverse() } else { order };
        let (i, j) = (a as usize, b as usize);
        match self {
            By::Texts(all) => turned(all.value(i).cmp(all.value(j))),
            By::Unsigned(all) => of_numbers(all, a, b, descending),
            By::Signed(all) => of_numbers(all, a, b, descending),
            By::Floats(all) => of_numbers(all, a, b, descending),
            By::Tuples(parts) => {
                parts.iter().map(|part| part.order(a, b, descending)).find(|o| o.is_ne()).unwrap_or(Ordering::Equal)
            }
            By::Values(all) => in_order(&all[i], &all[j], descending),
        }
    }
}

/// NaN is the last in both directions.
#[inline]
fn of_numbers<T: PartialOrd>(all: &[T], a: u32, b: u32, descending: bool) -> Ordering {
    let (a, b) = (&all[a as usize], &all[b as usize]);
    let is_nan = |x: &T| x.partial_cmp(x).is_none();
    let order = if descending { b.partial_cmp(a) } else { a.partial_cmp(b) };
    order.unwrap_or_else(|| is_nan(a).cmp(&is_nan(b)))
}

fn sort(order: &mut Vec<u32>, mut compare: impl FnMut(u32, u32) -> Ordering) -> Result<()> {
    for run in order.chunks_mut(RUN) {
        // To look takes longer than to sort a few. Places of elements are distinct, so that one of each so many has its turn.
        if run.len() >= LOOK as usize || run.iter().any(|place| place.is_multiple_of(LOOK)) {
            tick()?;
        }
        run.sort_by(|a, b| compare(*a, *b));
    }
    let n = order.len();
    let mut width = RUN;
    let mut merged = Vec::new();
    while width < n {
        merged.clear();
        merged.reserve_exact(n);
        for pair in order.chunks(2 * width) {
            let (mut left, mut right) = pair.split_at(width.min(pair.len()));
            while let (Some(a), Some(b)) = (left.first(), right.first()) {
                if merged.len() % RUN == 0 {
                    tick()?;
                }
                if compare(*b, *a) == Ordering::Less {
                    merged.push(*b);
                    right = right.get(1..).unwrap_or_default();
                } else {
                    merged.push(*a);
                    left = left.get(1..).unwrap_or_default();
                }
            }
            merged.extend_from_slice(left);
            merged.extend_from_slice(right);
        }
        std::mem::swap(order, &mut merged);
        width *= 2;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn runs_are_merged_stably() {
        for n in [0, 1, RUN - 1, RUN + 1, 5 * RUN + 77] {
            let key = |i: u32| i.wrapping_mul(2_654_435_761) % 1000;
            let mut order: Vec<u32> = (0..n as u32).collect();
            let mut expected = order.clone();
            expected.sort_by_key(|i| key(*i));
            sort(&mut order, |a, b| key(a).cmp(&key(b))).unwrap();
            assert_eq!(order, expected, "{n} elements");
        }
    }
}
