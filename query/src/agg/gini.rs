//! gini, which measures how unequal values are, and categoricalInformationValue, which says how much categories tell of a tag.

use super::groups::{Group, Grouped, before_growth};
use super::quantile::listed_as;
use super::whole::{Number, Whole, Word};
use super::{AGGREGATE, Aggregate, AggregateNulls};
use crate::func::num::{array, illegal, natives};
use crate::state::Reader;
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type};
use std::marker::PhantomData;

pub const AGGREGATES: &[Aggregate] = &[
    Aggregate {
        name: "gini",
        wide_as_floats: 1,
        syntax: "gini(x)",
        description: "Gini's coefficient: 0 where all values are equal, up to 1 where one has everything.",
        examples: &["SELECT round(gini(number), 9) FROM numbers(10)"],
        grows: true,
        infer: |_, a| match &a[0] {
            t if t.is_number() || t.is_decimal() => Ok(Type::Float64),
            t => Err(illegal(t, "gini")),
        },
        create: |_, a| Ok(if a[0].is_float() { Shares::<f64>::states(()) } else { Shares::<i128>::states(()) }),
        ..AGGREGATE
    },
    Aggregate {
        name: "categoricalInformationValue",
        arity: (2, usize::MAX),
        nulls: AggregateNulls::SkipPlain,
        syntax: "categoricalInformationValue(category, …, tag)",
        description: "For each category how much it tells of the tag: (P(tag) - P(not tag)) * ln(P(tag) / P(not tag)).",
        examples: &["SELECT categoricalInformationValue(number % 2, number % 3 = 0) FROM numbers(10)"],
        grows: true,
        infer: |_, a| match a.iter().find(|t| !matches!(t, Type::UInt8 | Type::Bool)) {
            Some(t) => Err(illegal(t, "categoricalInformationValue")),
            None => Ok(Type::array(Type::Float64)),
        },
        create: |_, a| Ok(Grouped::<Categories>::boxed(a.len())),
        ..AGGREGATE
    },
];

/// Every value.
struct Shares<N>(PhantomData<N>);

impl<N: Number> Whole for Shares<N> {
    type Row = N;
    type Spec = ();
    fn rows(_: &(), args: &[ArrayRef]) -> Result<Vec<Option<N>>> {
        let bad = |what: &str| {
            Err(Error::new(Code::BadArguments, format!("Aggregate function `gini` does not support {what} values")))
        };
        let row = |value: N| match value {
            v if v.is_nan() => Ok(None),
            v if v.float().is_infinite() => bad("infinite"),
            v if v < N::default() => bad("negative"),
            v => Ok(Some(v)),
        };
        N::read(&args[0])?.into_iter().map(row).collect()
    }
    fn finish(_: &(), groups: Vec<&mut Vec<N>>) -> Result<ArrayRef> {
        let coefficient = |values: &mut Vec<N>| {
            values.sort_by(N::order);
            let (n, largest) = (values.len() as f64, values.last().map_or(0.0, |v| v.float()));
            if n < 2.0 || largest == 0.0 {
                return f64::NAN;
            }
            // As parts of the largest one, so that no sum overflows; differences are exact before that.
            let sum: f64 = values.iter().map(|v| v.float() / largest).sum();
            let part = |(i, pair): (usize, &[N])| {
                let below = (i + 1) as f64;
                pair[1].minus(pair[0]).float() / largest * below * (n - below)
            };
            values.windows(2).enumerate().map(part).sum::<f64>() / (n * sum)
        };
        Ok(array(groups.into_iter().map(coefficient).collect::<Vec<f64>>()))
    }
}

/// How often each category was met without the tag and with it, and all rows behind them. State: these counts.
#[derive(Default)]
struct Categories(Vec<[u64; 2]>);

impl Categories {
    fn room(&mut self, width: usize) -> Result<isize> {
        if !self.0.is_empty() {
            return Ok(0);
        }
        before_growth(width, width, 16)?;
        self.0 = vec![[0; 2]; width];
        Ok((width * 16) as isize)
    }
}

impl Group for Categories {
    type Columns = Vec<Vec<u8>>;
    type Spec = usize;
    fn columns(_: &usize, args: &[ArrayRef]) -> Result<Self::Columns> {
        args.iter().map(natives::<u8>).collect()
    }
    fn add(&mut self, width: &usize, columns: &Self::Columns, row: usize) -> Result<isize> {
        let grown = self.room(*width)?;
        let Some((tag, categories)) = columns.split_last() else { return Ok(grown) };
        let tag = usize::from(tag[row] != 0);
        for (counts, category) in self.0.iter_mut().zip(categories) {
            counts[tag] += u64::from(category[row] != 0);
        }
        if let Some(all) = self.0.last_mut() {
            all[tag] += 1;
        }
        Ok(grown)
    }
    fn save(&self, _: &usize, out: &mut Vec<u8>) -> Result<()> {
        self.0.iter().flatten().for_each(|count| count.put(out));
        Ok(())
    }
    fn merge(&mut self, width: &usize, state: &[u8]) -> Result<isize> {
        let grown = self.room(*width)?;
        let mut r = Reader(state);
        for count in self.0.iter_mut().flatten() {
            *count = count.wrapping_add(r.u64()?);
        }
        Ok(grown)
    }
    fn finish(width: &usize, groups: &mut [Self]) -> Result<ArrayRef> {
        let mut out = Vec::with_capacity(groups.len() * width);
        for group in groups.iter_mut() {
            group.room(*width)?;
            let Some(([no, yes], categories)) = group.0.split_last() else { continue };
            out.extend(categories.iter().map(|[without, with]| {
                let (without, with) = (*without as f64 / *no as f64, *with as f64 / *yes as f64);
                (without - with) * (without / with).ln()
            }));
        }
        listed_as(width - 1, &Type::Float64, groups.len(), array(out))
    }
}
