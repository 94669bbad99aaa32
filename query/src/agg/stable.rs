//! Moments about the mean, kept up to date row by row (Welford; merged as Chan, Golub and LeVeque, "Updating Formulae and a Pairwise
//! Algorithm for Computing Sample Variances"): the Stable variants of variance, covariance and correlation.

use super::groups::{Group, Grouped};
use super::whole::Word;
use super::{AGGREGATE, Aggregate, States};
use crate::func::num::{array, decimals_as_floats, illegal, ten_to};
use crate::state::Reader;
use arrow::array::ArrayRef;
use olly_types::{Result, Type};

macro_rules! stable {
    ($name:literal, $args:literal, $n:literal, $doc:literal, $f:expr) => {
        Aggregate {
            name: $name,
            arity: ($n, $n),
            syntax: concat!($name, $args),
            description: $doc,
            infer: |_, a| match a.iter().find(|t| !is_measured(t)) {
                Some(t) => Err(illegal(t, $name)),
                None => Ok(Type::Float64),
            },
            create: |_, a| {
                let spec: Spec = ($f, a.to_vec());
                let states: Box<dyn States> = Grouped::<Pairs>::boxed(spec);
                Ok(states)
            },
            enums: true,
            ..AGGREGATE
        }
    };
}

pub const AGGREGATES: &[Aggregate] = &[
    stable!("varPopStable", "(x)", 1, "Population variance, without large sums.", |p| per(p.xx, p.n, 0.0)),
    stable!("varSampStable", "(x)", 1, "Sample variance, without large sums.", |p| per(p.xx, p.n, 1.0)),
    stable!("stddevPopStable", "(x)", 1, "Population standard deviation, without large sums.", |p| {
        per(p.xx, p.n, 0.0).sqrt()
    }),
    stable!("stddevSampStable", "(x)", 1, "Sample standard deviation, without large sums.", |p| {
        per(p.xx, p.n, 1.0).sqrt()
    }),
    stable!("covarPopStable", "(x, y)", 2, "Population covariance, without large sums.", |p| per(p.xy, p.n, 0.0)),
    stable!("covarSampStable", "(x, y)", 2, "Sample covariance, without large sums.", |p| per(p.xy, p.n, 1.0)),
    stable!("corrStable", "(x, y)", 2, "Pearson's correlation, without large sums.", |p| {
        if p.n < 2.0 { f64::INFINITY } else { p.xy / (p.xx * p.yy).sqrt() }
    }),
];

/// A sum of products per row, where `less` of the rows are not free.
fn per(sum: f64, n: f64, less: f64) -> f64 {
    if n <= less {
        f64::INFINITY
    } else if n == 1.0 {
        0.0
    } else {
        sum / (n - less)
    }
}

/// What is made of the sums, and the types of the columns.
type Spec = (fn(&Pairs) -> f64, Vec<Type>);

/// Columns of numbers, decimals and times as floats; those of DateTime64 are seconds.
pub(super) fn measured(args: &[ArrayRef], types: &[Type]) -> Result<Vec<Vec<f64>>> {
    let column = |(a, ty): (&ArrayRef, &Type)| -> Result<Vec<f64>> {
        match ty {
            Type::Wide(_) => crate::func::wide::floats(a, ty),
            Type::DateTime64(digits, _) => {
                let unit = ten_to(*digits);
                Ok(decimals_as_floats(a)?.into_iter().map(|v| v / unit).collect())
            }
            _ => decimals_as_floats(a),
        }
    };
    args.iter().zip(types).map(column).collect()
}

/// Whether such a column may have the type.
pub(super) fn is_measured(ty: &Type) -> bool {
    ty.is_number() || ty.is_decimal() || ty.is_wide() || ty.is_temporal()
}

/// Means, and sums of products of the distances from them.
#[derive(Clone, Copy, Default)]
pub(super) struct Pairs {
    pub n: f64,
    pub x: f64,
    y: f64,
    pub xx: f64,
    yy: f64,
    xy: f64,
}

impl Pairs {
    fn words(&mut self) -> [&mut f64; 6] {
        [&mut self.n, &mut self.x, &mut self.y, &mut self.xx, &mut self.yy, &mut self.xy]
    }
    pub fn push(&mut self, x: f64, y: f64) {
        let (dx, dy) = (x - self.x, y - self.y);
        self.n += 1.0;
        self.x += dx / self.n;
        self.y += dy / self.n;
        self.xx += dx * (x - self.x);
        self.yy += dy * (y - self.y);
        self.xy += (x - self.x) * dy;
    }
    pub fn put(mut self, out: &mut Vec<u8>) {
        self.words().into_iter().for_each(|w| w.put(out));
    }
    fn read(state: &mut Reader<'_>) -> Result<Pairs> {
        let mut pairs = Pairs::default();
        for word in pairs.words() {
            *word = f64::take(state)?;
        }
        Ok(pairs)
    }
    /// Adds the rows that a state stands for.
    pub fn join(&mut self, state: &mut Reader<'_>) -> Result<()> {
        self.unite(Pairs::read(state)?);
        Ok(())
    }
    fn unite(&mut self, other: Pairs) {
        let n = self.n + other.n;
        if other.n > 0.0 && n > 0.0 {
            let (dx, dy) = (self.x - other.x, self.y - other.y);
            let (share, both) = (self.n / n, self.n * other.n / n);
            *self = Pairs {
                n,
                x: other.x + dx * share,
                y: other.y + dy * share,
                xx: self.xx + (other.xx + dx * dx * both),
                yy: self.yy + (other.yy + dy * dy * both),
                xy: self.xy + (other.xy + dx * dy * both),
            };
        }
    }
}

impl Group for Pairs {
    type Columns = Vec<Vec<f64>>;
    type Spec = Spec;
    fn columns((_, types): &Spec, args: &[ArrayRef]) -> Result<Self::Columns> {
        measured(args, types)
    }
    fn add(&mut self, _: &Self::Spec, columns: &Self::Columns, row: usize) -> Result<isize> {
        self.push(columns[0][row], columns.get(1).map_or(0.0, |y| y[row]));
        Ok(0)
    }
    fn save(&self, _: &Self::Spec, out: &mut Vec<u8>) -> Result<()> {
        self.put(out);
        Ok(())
    }
    fn merge(&mut self, _: &Self::Spec, state: &[u8]) -> Result<isize> {
        self.join(&mut Reader(state)).map(|()| 0)
    }
    fn finish((close, _): &Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        Ok(array(groups.iter().map(close).collect::<Vec<f64>>()))
    }
}
