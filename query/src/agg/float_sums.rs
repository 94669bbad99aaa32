//! Sums of floats for many groups, added in ClickHouse's order: that decides their last digits.
//!
//! Where it can, ClickHouse deals a block's rows out to several sums (*lanes*), which the processor adds side by side. At the block's end
//! it adds these up, and then the rows that filled no whole round. What is here was found by trying chDB 26.9 (`tests/clients/ddl/785_last_digits.sql`).
//!
//! Invariant: a sum depends on the rows and their order, not on the batches in which they come (but see [`Summation::Frames`]).

use super::groups::{RUN, is_run};
use super::take_first;
use crate::func::real::Real;
use arrow::array::BooleanArray;

/// How an aggregation adds its rows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Summation {
    /// Each to the sum of its group.
    #[default]
    InTurn,
    /// Without keys: in [`Sum::LANES`], by blocks of so many rows.
    Keyless(usize),
    /// By a key of one byte: each group has [`BYTE_KEY_LANES`], by blocks of so many rows.
    ByteKey(usize),
    /// Over a window: as without keys, and the rows that a group gets at once are a block.
    Frames,
}

const LANE_BYTES: usize = 128;
const MOST_LANES: usize = LANE_BYTES / size_of::<f32>();
const BYTE_KEY_LANES: usize = 4;

/// A running sum.
pub trait Sum: Copy + Default {
    /// What a row adds. The default adds nothing.
    type Term: Copy + Default;
    /// The lanes of a sum without keys, a power of two. Fewer rows are added in turn.
    const LANES: usize;
    fn plus(self, term: Self::Term) -> Self;
    fn merged(self, other: Self) -> Self;
}

impl<T: Real> Sum for T {
    type Term = T;
    const LANES: usize = LANE_BYTES / size_of::<T>();
    #[inline]
    fn plus(self, term: T) -> T {
        self + term
    }
    #[inline]
    fn merged(self, other: T) -> T {
        self + other
    }
}

/// How a block's lanes, and the rest of its rows, come to the sum.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Closing {
    /// One after the other.
    InTurn,
    /// The rest is summed by itself first (`sum`).
    RestApart,
    /// So is the whole block (`avg`).
    BlockApart,
}

impl Closing {
    fn of<T: Sum>(self, sum: T, lanes: &[T], rest: impl Iterator<Item = T::Term>) -> T {
        let (zero, with_lanes) = (T::default(), |sum: T| lanes.iter().copied().fold(sum, T::merged));
        match self {
            Closing::InTurn => rest.fold(with_lanes(sum), T::plus),
            Closing::RestApart => with_lanes(sum).merged(rest.fold(zero, T::plus)),
            Closing::BlockApart => sum.merged(with_lanes(zero).merged(rest.fold(zero, T::plus))),
        }
    }

    /// `sum` with a whole block more, as without keys.
    pub fn plus<T: Sum>(self, sum: T, block: &[T::Term]) -> T {
        let width = T::LANES;
        let (rounds, rest) = block.split_at(block.len() - block.len() % width);
        if rounds.is_empty() {
            return self.of(sum, &[], rest.iter().copied());
        }
        let lanes = &mut [T::default(); MOST_LANES][..width];
        deal(lanes, rounds);
        self.of(sum, lanes, rest.iter().copied())
    }
}

fn in_turn<T: Sum>(sum: T, terms: &[T::Term]) -> T {
    terms.iter().fold(sum, |sum, term| sum.plus(*term))
}

fn deal<T: Sum>(lanes: &mut [T], rounds: &[T::Term]) {
    let lanes = &mut lanes[..T::LANES];
    for round in rounds.chunks_exact(T::LANES) {
        lanes.iter_mut().zip(round).for_each(|(lane, term)| *lane = lane.plus(*term));
    }
}

/// Both updates of [`States`](super::States), for states whose `add` takes the rows to keep as [`FloatSums::add`] does.
macro_rules! updates_by_add {
    () => {
        fn update(&mut self, args: &[ArrayRef], groups: &[u32], total: usize) -> Result<()> {
            self.add(args, groups, None, total)
        }
        fn update_where(&mut self, args: &[ArrayRef], groups: &[u32], keep: &BooleanArray, total: usize) -> Result<()> {
            self.add(args, groups, Some(keep), total)
        }
    };
}
pub(super) use updates_by_add;

/// One sum for each group.
pub(super) struct FloatSums<T: Sum> {
    summation: Summation,
    closing: Closing,
    /// Without the open block.
    sums: Vec<T>,
    /// Of the open block: the lanes of one group after the other, the rows of the round that has begun with their groups, and the number of all.
    lanes: Vec<T>,
    rest: Vec<(u32, T::Term)>,
    rows: usize,
}

impl<T: Sum> FloatSums<T> {
    pub fn new(closing: Closing) -> FloatSums<T> {
        let summation = Summation::InTurn;
        FloatSums { summation, closing, sums: Vec::new(), lanes: Vec::new(), rest: Vec::new(), rows: 0 }
    }

    /// Before the first row.
    pub fn sum_by(&mut self, summation: Summation) {
        self.summation = summation;
        if let Summation::ByteKey(_) = summation {
            self.closing = Closing::InTurn;
        }
    }

    /// Lanes of a group.
    fn width(&self) -> usize {
        if let Summation::ByteKey(_) = self.summation { BYTE_KEY_LANES } else { T::LANES }
    }

    fn grow(&mut self, total: usize) {
        self.sums.resize(total.max(self.sums.len()), T::default());
    }

    /// As [`States::update`](super::States::update). Rows that are not kept have their turn in the lanes all the same.
    pub fn add(&mut self, terms: &[T::Term], groups: &[u32], keep: Option<&BooleanArray>, total: usize) {
        self.grow(total);
        match (self.summation, keep) {
            (Summation::InTurn, None) => {
                for (terms, groups) in terms.chunks(RUN).zip(groups.chunks(RUN)) {
                    match groups {
                        [g, ..] if is_run(groups) => self.change(*g, |sum| in_turn(sum, terms)),
                        _ => groups.iter().zip(terms).for_each(|(g, term)| self.change(*g, |sum| sum.plus(*term))),
                    }
                }
            }
            (Summation::InTurn, Some(keep)) => {
                keep.values().set_indices().for_each(|row| self.change(groups[row], |sum| sum.plus(terms[row])));
            }
            (_, Some(keep)) => {
                let mut kept = vec![T::Term::default(); terms.len()];
                keep.values().set_indices().for_each(|row| kept[row] = terms[row]);
                self.add(&kept, groups, None, total);
            }
            (Summation::Frames, None) => {
                let (closing, mut at) = (self.closing, 0);
                for frame in groups.chunk_by(u32::eq) {
                    self.change(frame[0], |sum| closing.plus(sum, &terms[at..at + frame.len()]));
                    at += frame.len();
                }
            }
            (Summation::Keyless(block) | Summation::ByteKey(block), None) => {
                let mut at = 0;
                while at < terms.len() {
                    let end = at + (block - self.rows).min(terms.len() - at);
                    self.add_to_block(&terms[at..end], &groups[at..end]);
                    if self.rows == block {
                        self.close();
                    }
                    at = end;
                }
            }
        }
    }

    #[inline]
    fn change(&mut self, group: u32, to: impl FnOnce(T) -> T) {
        let sum = &mut self.sums[group as usize];
        *sum = to(*sum);
    }

    fn add_to_block(&mut self, terms: &[T::Term], groups: &[u32]) {
        let width = self.width();
        let rows = |from: usize, to: usize| groups[from..to].iter().copied().zip(terms[from..to].iter().copied());
        self.lanes.resize(self.sums.len() * width, T::default());
        self.rows += terms.len();
        // The round that has begun, whole rounds, and the begin of the next one.
        let start = (width - self.rest.len()).min(terms.len());
        let end = terms.len() - (terms.len() - start) % width;
        self.rest.extend(rows(0, start));
        if self.rest.len() < width {
            return;
        }
        deal_to_groups(&mut self.lanes, width, self.rest.drain(..));
        if let Summation::Keyless(_) = self.summation {
            deal(&mut self.lanes, &terms[start..end]);
        } else {
            deal_to_groups(&mut self.lanes, width, rows(start, end));
        }
        self.rest.extend(rows(end, terms.len()));
    }

    fn close(&mut self) {
        if self.rows > 0 {
            self.sums = (0..self.sums.len()).map(|group| self.get(group)).collect();
            (self.lanes, self.rest, self.rows) = (Vec::new(), Vec::new(), 0);
        }
    }

    /// A group's sum, as if the open block ended here.
    #[inline]
    pub fn get(&self, group: usize) -> T {
        let sum = self.sums.get(group).copied().unwrap_or_default();
        let Some(lanes) = self.lanes.get(group * self.width()..(group + 1) * self.width()) else { return sum };
        self.closing.of(sum, lanes, self.rest.iter().filter(|(g, _)| *g as usize == group).map(|(_, term)| *term))
    }

    /// Adds the sum of another state.
    pub fn merge(&mut self, more: T, group: usize, total: usize) {
        self.grow(total);
        self.change(group as u32, |sum| sum.merged(more));
    }

    pub fn drop_first(&mut self, n: usize) {
        self.close();
        take_first(&mut self.sums, n);
    }

    pub fn bytes(&self) -> usize {
        (self.sums.capacity() + self.lanes.capacity()) * size_of::<T>()
    }
}

/// `width`: lanes of a group, a power of two.
fn deal_to_groups<T: Sum>(lanes: &mut [T], width: usize, rounds: impl Iterator<Item = (u32, T::Term)>) {
    for (row, (group, term)) in rounds.enumerate() {
        let lane = &mut lanes[group as usize * width + (row & (width - 1))];
        *lane = lane.plus(term);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn batches_change_no_digit() {
        let terms: Vec<f64> = (1..1000).map(|n| f64::from(n).sqrt()).collect();
        for (summation, total) in [(Summation::InTurn, 3), (Summation::Keyless(301), 1), (Summation::ByteKey(301), 3)] {
            let groups: Vec<u32> = (0..terms.len()).map(|row| (row / 70 % total) as u32).collect();
            let in_batches = |rows: usize| {
                let mut sums = FloatSums::new(Closing::RestApart);
                sums.sum_by(summation);
                terms.chunks(rows).zip(groups.chunks(rows)).for_each(|(t, g)| sums.add(t, g, None, total));
                (0..total).map(|group| sums.get(group)).collect::<Vec<f64>>()
            };
            let at_once = in_batches(terms.len());
            assert!((at_once.iter().sum::<f64>() - in_turn(0f64, &terms)).abs() < 1e-9, "{summation:?}");
            (1..400).for_each(|rows| assert_eq!(in_batches(rows), at_once, "{summation:?}, {rows} rows"));
        }
    }
}
