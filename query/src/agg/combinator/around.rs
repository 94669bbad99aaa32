//! States around those of a function: what combinators and the treatment of NULL change about its rows and its results.

use super::repeats::distinct_rows;
use super::rows::filter_rows;
use crate::agg::{Repeats, States, Summation, take_first};
use crate::expr::metered::array_of;
use crate::expr::{internal, metered};
use crate::func::num::array;
use crate::func::{meeting, wide};
use arrow::array::{Array, ArrayRef, BooleanArray};
use arrow::buffer::NullBuffer;
use olly_types::views::with_nulls;
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

type Feed = Box<dyn FnMut(&mut dyn States, &[ArrayRef], &[u32], usize) -> Result<()> + Send>;
type Finish = Box<dyn FnMut(&mut dyn States, usize, usize) -> Result<ArrayRef> + Send>;

/// States of a function that get other rows than there are, or give other results. A group's state is the function's own.
struct Around {
    inner: Box<dyn States>,
    rows: Rows,
    finish: Finish,
}

/// The rows that the function gets.
enum Rows {
    All,
    /// Those whose last argument is true, without it.
    If,
    Fed(Feed),
}

fn given(inner: Box<dyn States>, rows: Rows) -> Box<dyn States> {
    Box::new(Around { inner, rows, finish: Box::new(|states, from, to| states.finish(from, to)) })
}

/// The last argument is a condition.
pub fn conditional(inner: Box<dyn States>) -> Box<dyn States> {
    given(inner, Rows::If)
}

/// The arguments before the condition of -If, and the rows that meet it.
fn condition(args: &[ArrayRef]) -> Result<(&[ArrayRef], BooleanArray)> {
    let (last, others) = args.split_last().ok_or_else(|| Error::new(Code::LogicalError, "-If without a condition"))?;
    Ok((others, meeting(last)?))
}

fn both(a: &BooleanArray, b: &BooleanArray) -> BooleanArray {
    BooleanArray::new(a.values() & b.values(), None)
}

/// `feed` gives a batch to the function: arguments, groups, and how many groups there are.
pub fn feeding(
    inner: Box<dyn States>,
    feed: impl FnMut(&mut dyn States, &[ArrayRef], &[u32], usize) -> Result<()> + Send + 'static,
) -> Box<dyn States> {
    given(inner, Rows::Fed(Box::new(feed)))
}

/// The function gets those of its arguments that are wide integers as it has `seen` them, where that is a Float64, or a UInt64 of their lowest bits.
pub fn narrowing(inner: Box<dyn States>, types: &[Type], seen: &[Type]) -> Box<dyn States> {
    let change = |(ty, seen): (&Type, &Type)| {
        (ty.unnamed().is_wide_integer() && !seen.is_wide_integer()).then(|| (ty.unnamed().clone(), seen.is_float()))
    };
    let changes: Vec<Option<(Type, bool)>> = types.iter().zip(seen).map(change).collect();
    if changes.iter().all(Option::is_none) {
        return inner;
    }
    feeding(inner, move |states, args, groups, total| {
        let given = |(arg, change): (&ArrayRef, &Option<(Type, bool)>)| match change {
            None => Ok(Arc::clone(arg)),
            Some((ty, true)) => wide::floats(arg, ty).map(array),
            Some((ty, false)) => Ok(array::<u64>(wide::numbers(arg, ty)?.iter().map(|n| n.as_i128() as u64).collect())),
        };
        states.update(&args.iter().zip(&changes).map(given).collect::<Result<Vec<_>>>()?, groups, total)
    })
}

/// `finish` makes the results of the groups in a range.
pub fn finishing(
    inner: Box<dyn States>,
    finish: impl FnMut(&mut dyn States, usize, usize) -> Result<ArrayRef> + Send + 'static,
) -> Box<dyn States> {
    Box::new(Around { inner, rows: Rows::All, finish: Box::new(finish) })
}

impl States for Around {
    fn update(&mut self, args: &[ArrayRef], groups: &[u32], total: usize) -> Result<()> {
        match &mut self.rows {
            Rows::All => self.inner.update(args, groups, total),
            Rows::If => condition(args).and_then(|(args, met)| self.inner.update_where(args, groups, &met, total)),
            Rows::Fed(feed) => feed(&mut *self.inner, args, groups, total),
        }
    }
    fn update_where(&mut self, args: &[ArrayRef], groups: &[u32], keep: &BooleanArray, total: usize) -> Result<()> {
        match self.rows {
            Rows::All => self.inner.update_where(args, groups, keep, total),
            Rows::If => {
                let (args, met) = condition(args)?;
                self.inner.update_where(args, groups, &both(keep, &met), total)
            }
            Rows::Fed(_) => {
                filter_rows(args, groups, keep).and_then(|(args, groups)| self.update(&args, &groups, total))
            }
        }
    }
    fn sum_by(&mut self, summation: Summation) -> Option<usize> {
        self.inner.sum_by(summation)
    }
    fn save(&self, group: usize, out: &mut Vec<u8>) -> Result<()> {
        self.inner.save(group, out)
    }
    fn pass(&self, group: usize, out: &mut Vec<u8>) -> Result<()> {
        self.inner.pass(group, out)
    }
    fn merge(&mut self, state: &[u8], group: usize, total: usize) -> Result<()> {
        self.inner.merge(state, group, total)
    }
    fn finish(&mut self, from: usize, to: usize) -> Result<ArrayRef> {
        (self.finish)(&mut *self.inner, from, to)
    }
    fn drop_first(&mut self, n: usize) {
        self.inner.drop_first(n);
    }
    fn bytes(&self) -> usize {
        self.inner.bytes()
    }
}

/// Takes LowCardinality off the arguments, where there is any. A function gets each value of a dictionary once for a group where
/// that is enough.
pub fn unpacking(inner: Box<dyn States>, types: &[Type], repeats: Repeats) -> Box<dyn States> {
    let plain: Vec<Option<arrow::datatypes::DataType>> = types
        .iter()
        .map(|t| if let Type::LowCardinality(t) = t.unnamed() { Some(t.carrier()) } else { None })
        .collect();
    if plain.iter().all(Option::is_none) {
        return inner;
    }
    feeding(inner, move |states, args, groups, total| {
        if repeats != Repeats::Count
            && let [array] = args
            && let Some(rows) = distinct_rows(array, groups, total)?
        {
            let args = if repeats == Repeats::Weigh { vec![rows.values, rows.times] } else { vec![rows.values] };
            return states.update(&args, &rows.groups, total);
        }
        let args: Vec<ArrayRef> = args
            .iter()
            .zip(&plain)
            .map(|(a, plain)| match plain {
                Some(plain) => arrow::compute::cast(a, plain).map_err(internal),
                None => Ok(Arc::clone(a)),
            })
            .collect::<Result<_>>()?;
        states.update(&args, groups, total)
    })
}

/// What a group without rows gives.
pub enum Empty {
    /// What the function says.
    Own,
    Null,
    Default(Type),
}

/// States that know which groups got a row. State: a byte that says so, then the function's.
pub struct Marked {
    inner: Box<dyn States>,
    /// Rows with a NULL argument are no rows.
    skips: bool,
    /// The last argument is the condition of -If: rows that it keeps out are no rows.
    conditional: bool,
    /// The function gets the rows that do not count too ([`States::sum_by`]).
    masks: bool,
    empty: Empty,
    seen: Vec<bool>,
}

impl Marked {
    /// Every row counts.
    pub fn boxed(inner: Box<dyn States>, empty: Empty) -> Box<dyn States> {
        Box::new(Marked { inner, skips: false, conditional: false, masks: false, empty, seen: Vec::new() })
    }

    /// Rows with a NULL argument are left out.
    pub fn skipping(inner: Box<dyn States>, conditional: bool, empty: Empty) -> Box<dyn States> {
        Box::new(Marked { inner, skips: true, conditional, masks: false, empty, seen: Vec::new() })
    }

    /// `keep`: is false for all rows that are skipped.
    fn add(&mut self, args: &[ArrayRef], groups: &[u32], keep: Option<&BooleanArray>, total: usize) -> Result<()> {
        if let Some(keep) = keep.filter(|_| !self.masks) {
            let (args, groups) = filter_rows(args, groups, keep)?;
            return self.add(&args, &groups, None, total);
        }
        let plain: Vec<ArrayRef> =
            if self.skips { args.iter().map(valid).collect::<Result<_>>()? } else { args.to_vec() };
        let met = if self.conditional { Some(condition(&plain)?.1) } else { None };
        match keep.cloned().into_iter().chain(met).reduce(|a, b| both(&a, &b)) {
            Some(counted) => self.mark(counted.values().set_indices().map(|row| groups[row]), total),
            None => self.mark(groups.iter().copied(), total),
        }
        match keep {
            Some(keep) => self.inner.update_where(&plain, groups, keep, total),
            None => self.inner.update(&plain, groups, total),
        }
    }

    /// The rows that are not skipped; None where that is all.
    fn without_null(&self, args: &[ArrayRef]) -> Option<BooleanArray> {
        let union =
            |nulls: Option<NullBuffer>, a: &ArrayRef| NullBuffer::union(nulls.as_ref(), a.logical_nulls().as_ref());
        let nulls = args.iter().filter(|_| self.skips).fold(None, union).filter(|nulls| nulls.null_count() > 0)?;
        Some(BooleanArray::new(nulls.into_inner(), None))
    }

    fn mark(&mut self, groups: impl Iterator<Item = u32>, total: usize) {
        self.seen.resize(total.max(self.seen.len()), false);
        for g in groups {
            if let Some(seen) = self.seen.get_mut(g as usize) {
                *seen = true;
            }
        }
    }
}

/// The array with nothing in it marked as NULL.
fn valid(array: &ArrayRef) -> Result<ArrayRef> {
    if array.nulls().is_none() {
        return Ok(Arc::clone(array));
    }
    with_nulls(array, None)
}

fn null_unless(array: &ArrayRef, seen: &[bool]) -> Result<ArrayRef> {
    let seen = NullBuffer::from_iter(seen.iter().copied());
    let nulls = NullBuffer::union(array.nulls(), Some(&seen));
    with_nulls(array, nulls)
}

impl States for Marked {
    fn update(&mut self, args: &[ArrayRef], groups: &[u32], total: usize) -> Result<()> {
        self.add(args, groups, self.without_null(args).as_ref(), total)
    }
    fn update_where(&mut self, args: &[ArrayRef], groups: &[u32], keep: &BooleanArray, total: usize) -> Result<()> {
        let fewer = self.without_null(args).map(|known| both(keep, &known));
        self.add(args, groups, fewer.as_ref().or(Some(keep)), total)
    }
    fn sum_by(&mut self, summation: Summation) -> Option<usize> {
        let lanes = self.inner.sum_by(summation);
        self.masks = lanes.is_some();
        lanes
    }
    fn save(&self, group: usize, out: &mut Vec<u8>) -> Result<()> {
        out.push(u8::from(self.seen.get(group).copied().unwrap_or(false)));
        self.inner.save(group, out)
    }
    fn pass(&self, group: usize, out: &mut Vec<u8>) -> Result<()> {
        out.push(u8::from(self.seen.get(group).copied().unwrap_or(false)));
        self.inner.pass(group, out)
    }
    fn merge(&mut self, state: &[u8], group: usize, total: usize) -> Result<()> {
        let Some((seen, rest)) = state.split_first() else { return Ok(()) };
        self.mark((*seen != 0).then_some(group as u32).into_iter(), total);
        self.inner.merge(rest, group, total)
    }
    fn finish(&mut self, from: usize, to: usize) -> Result<ArrayRef> {
        let array = self.inner.finish(from, to)?;
        let seen: Vec<bool> = (from..to).map(|g| self.seen.get(g).copied().unwrap_or(false)).collect();
        match &self.empty {
            _ if seen.iter().all(|s| *s) => Ok(array),
            Empty::Own => Ok(array),
            Empty::Null => null_unless(&array, &seen),
            Empty::Default(ty) => {
                let default = array_of(&[Value::blank_of(ty)], ty)?;
                let picks: Vec<(usize, usize)> =
                    seen.iter().enumerate().map(|(i, s)| if *s { (0, i) } else { (1, 0) }).collect();
                metered::interleave(&[array.as_ref(), default.as_ref()], &picks).map_err(internal)
            }
        }
    }
    fn drop_first(&mut self, n: usize) {
        take_first(&mut self.seen, n);
        self.inner.drop_first(n);
    }
    fn bytes(&self) -> usize {
        self.inner.bytes() + self.seen.capacity()
    }
}

/// An aggregate of `NULL` itself, with the type of its result.
pub struct Never(pub Type);

impl States for Never {
    fn update(&mut self, _: &[ArrayRef], _: &[u32], _: usize) -> Result<()> {
        Ok(())
    }
    fn save(&self, _: usize, _: &mut Vec<u8>) -> Result<()> {
        Ok(())
    }
    fn merge(&mut self, _: &[u8], _: usize, _: usize) -> Result<()> {
        Ok(())
    }
    fn finish(&mut self, from: usize, to: usize) -> Result<ArrayRef> {
        array_of(&vec![Value::default_of(&self.0); to - from], &self.0)
    }
    fn drop_first(&mut self, _: usize) {}
    fn bytes(&self) -> usize {
        0
    }
}
