//! Sums of the powers of one or two columns, of which variances and regressions are made.

use super::float_sums::{Closing, FloatSums, Sum};
use super::simple::Count;
use super::whole::Word;
use super::{States, Summation};
use crate::state::Reader;
use Term::{X1, X2, X3, X4, Xy, Y1, Y2};
use arrow::array::BooleanArray;
use olly_types::Result;
use std::borrow::Cow;

/// What is summed of each row: powers of the arguments.
#[derive(Clone, Copy)]
pub enum Term {
    X1,
    X2,
    X3,
    X4,
    Y1,
    Y2,
    Xy,
}

const TERMS: [Term; 7] = [X1, X2, X3, X4, Y1, Y2, Xy];

impl Term {
    fn of<'a>(self, x: &'a [f64], y: &'a [f64]) -> Cow<'a, [f64]> {
        match self {
            X1 => x.into(),
            X2 => x.iter().map(|x| x * x).collect(),
            X3 => x.iter().map(|x| x * x * x).collect(),
            X4 => x.iter().map(|x| x * x * x * x).collect(),
            Y1 => y.into(),
            Y2 => y.iter().map(|y| y * y).collect(),
            Xy => x.iter().zip(y).map(|(x, y)| x * y).collect(),
        }
    }
}

/// The count and the sums of one group; 0 for those that its function does not need. State: all in this order.
#[derive(Clone, Copy, Default)]
pub struct Moments {
    pub n: f64,
    pub x1: f64,
    pub x2: f64,
    pub x3: f64,
    pub x4: f64,
    pub y1: f64,
    pub y2: f64,
    pub xy: f64,
}

impl Moments {
    fn sum(&mut self, term: Term) -> &mut f64 {
        match term {
            X1 => &mut self.x1,
            X2 => &mut self.x2,
            X3 => &mut self.x3,
            X4 => &mut self.x4,
            Y1 => &mut self.y1,
            Y2 => &mut self.y2,
            Xy => &mut self.xy,
        }
    }
}

impl Word for Moments {
    fn put(mut self, out: &mut Vec<u8>) {
        self.n.put(out);
        TERMS.into_iter().for_each(|term| self.sum(term).put(out));
    }
    fn take(state: &mut Reader<'_>) -> Result<Moments> {
        let mut moments = Moments { n: f64::take(state)?, ..Moments::default() };
        for term in TERMS {
            *moments.sum(term) = f64::take(state)?;
        }
        Ok(moments)
    }
}

/// [`Moments`] of many groups. Methods are as those of [`States`].
pub struct PowerSums {
    counts: Count,
    sums: Vec<(Term, FloatSums<f64>)>,
}

impl PowerSums {
    pub fn new(terms: &[Term]) -> PowerSums {
        let sums = terms.iter().map(|term| (*term, FloatSums::new(Closing::InTurn))).collect();
        PowerSums { counts: Count::default(), sums }
    }
    pub fn sum_by(&mut self, summation: Summation) -> Option<usize> {
        // By a key ClickHouse has lanes only for states of up to 16 bytes.
        if matches!(summation, Summation::ByteKey(_)) {
            return None;
        }
        self.sums.iter_mut().for_each(|(_, sums)| sums.sum_by(summation));
        Some(f64::LANES)
    }
    pub fn add(
        &mut self,
        x: &[f64],
        y: &[f64],
        groups: &[u32],
        keep: Option<&BooleanArray>,
        total: usize,
    ) -> Result<()> {
        self.sums.iter_mut().for_each(|(term, sums)| sums.add(&term.of(x, y), groups, keep, total));
        self.counts.add(groups, keep, total)
    }
    pub fn get(&self, group: usize) -> Moments {
        let mut moments = Moments { n: self.counts.get(group) as f64, ..Moments::default() };
        self.sums.iter().for_each(|(term, sums)| *moments.sum(*term) = sums.get(group));
        moments
    }
    pub fn merge(&mut self, mut more: Moments, group: usize, total: usize) {
        self.counts.add_many(more.n as u64, group, total);
        self.sums.iter_mut().for_each(|(term, sums)| sums.merge(*more.sum(*term), group, total));
    }
    pub fn drop_first(&mut self, n: usize) {
        self.counts.drop_first(n);
        self.sums.iter_mut().for_each(|(_, sums)| sums.drop_first(n));
    }
    pub fn bytes(&self) -> usize {
        self.counts.bytes() + self.sums.iter().map(|(_, sums)| sums.bytes()).sum::<usize>()
    }
}
