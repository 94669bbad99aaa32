//! Variances, standard deviations, covariance, correlation, skewness and kurtosis from power sums, and bitwise aggregates.
//!
//! The same sums and closing formulas as ClickHouse's plain (not Stable) variants, so that rounding agrees.

use super::float_sums::{Closing, FloatSums};
use super::groups::{Group, Grouped};
use super::simple::Count;
use super::{AGGREGATE, Aggregate, AggregateNulls, States, Summation};
use crate::func::num::{Native, array, decimals_as_floats, illegal, natives};
use crate::state::{Reader, put_u64};
use crate::with_native;
use Term::{X1, X2, X3, X4, Xy, Y1, Y2};
use arrow::array::{ArrayRef, BooleanArray};
use olly_types::{Result, Type};
use std::borrow::Cow;
use std::ops::{BitAnd, BitOr, BitXor};

macro_rules! moment {
    ($name:literal, $aliases:expr, $ci:literal, $n:literal, $sums:expr, $doc:literal, $f:expr) => {
        Aggregate {
            name: $name,
            aliases: $aliases,
            case_insensitive: $ci,
            arity: ($n, $n),
            syntax: concat!($name, "(x…)"),
            description: $doc,
            examples: &[],
            infer: |_, a| float_result(a, $name),
            create: |_, a| Ok(PowerSums::boxed($sums, &a[0], float_result(a, $name)?, $f)),
            enums: $n == 1,
            ..AGGREGATE
        }
    };
}

pub const AGGREGATES: &[Aggregate] = &[
    moment!("varPop", &["VAR_POP"], true, 1, &[X1, X2], "Population variance.", var_pop),
    moment!("varSamp", &["VAR_SAMP"], true, 1, &[X1, X2], "Sample variance.", var_samp),
    moment!("stddevPop", &["STDDEV_POP", "STD"], true, 1, &[X1, X2], "Population standard deviation.", |m| var_pop(m)
        .sqrt()),
    moment!("stddevSamp", &["STDDEV_SAMP", "STDDEV"], true, 1, &[X1, X2], "Sample standard deviation.", |m| var_samp(
        m
    )
    .sqrt()),
    moment!("covarPop", &["COVAR_POP"], true, 2, &[X1, Y1, Xy], "Population covariance.", |m| (m.xy
        - m.x1 * m.y1 / m.n)
        / m.n),
    moment!("covarSamp", &["COVAR_SAMP"], true, 2, &[X1, Y1, Xy], "Sample covariance.", |m| if m.n < 2.0 {
        f64::NAN
    } else {
        (m.xy - m.x1 * m.y1 / m.n) / (m.n - 1.0)
    }),
    moment!("corr", &[], true, 2, &[X1, X2, Y1, Y2, Xy], "Pearson's correlation.", |m| (m.n * m.xy - m.x1 * m.y1)
        / ((m.n * m.x2 - m.x1 * m.x1) * (m.n * m.y2 - m.y1 * m.y1)).sqrt()),
    moment!("skewPop", &[], false, 1, &[X1, X2, X3], "Population skewness.", |m| skew(m, var_pop(m))),
    moment!("skewSamp", &[], false, 1, &[X1, X2, X3], "Sample skewness.", |m| skew(m, var_samp(m))),
    moment!("kurtPop", &[], false, 1, &[X1, X2, X3, X4], "Population kurtosis.", |m| kurt(m, var_pop(m))),
    moment!("kurtSamp", &[], false, 1, &[X1, X2, X3, X4], "Sample kurtosis.", |m| kurt(m, var_samp(m))),
    Aggregate {
        name: "groupBitAnd",
        aliases: &["BIT_AND"],
        case_insensitive: true,
        nulls: AggregateNulls::SkipNullable,
        syntax: "groupBitAnd(x)",
        description: "Bits set in all values.",
        examples: &["SELECT groupBitAnd(number) FROM numbers(4)"],
        infer: |_, a| whole(a, "groupBitAnd"),
        create: |_, a| Ok(bits(&a[0], Op::And)),
        ..AGGREGATE
    },
    Aggregate {
        name: "groupBitOr",
        aliases: &["BIT_OR"],
        case_insensitive: true,
        syntax: "groupBitOr(x)",
        description: "Bits set in any value.",
        examples: &["SELECT groupBitOr(number) FROM numbers(4)"],
        infer: |_, a| whole(a, "groupBitOr"),
        create: |_, a| Ok(bits(&a[0], Op::Or)),
        ..AGGREGATE
    },
    Aggregate {
        name: "groupBitXor",
        aliases: &["BIT_XOR"],
        case_insensitive: true,
        syntax: "groupBitXor(x)",
        description: "Bits set in an odd number of values.",
        examples: &["SELECT groupBitXor(number) FROM numbers(4)"],
        infer: |_, a| whole(a, "groupBitXor"),
        create: |_, a| Ok(bits(&a[0], Op::Xor)),
        ..AGGREGATE
    },
];

fn float_result(args: &[Type], name: &str) -> Result<Type> {
    // Decimals and wide numbers count alone, not beside another column.
    if let Some(t) = args.iter().find(|t| !(t.is_number() || (t.is_decimal() || t.is_wide()) && args.len() == 1)) {
        return Err(illegal(t, name));
    }
    Ok(if args.iter().all(|t| *t == Type::Float32) { Type::Float32 } else { Type::Float64 })
}

fn var_pop(m: &Moments) -> f64 {
    if m.n == 0.0 {
        return f64::NAN;
    }
    ((m.x2 - m.x1 * m.x1 / m.n) / m.n).max(0.0)
}

fn var_samp(m: &Moments) -> f64 {
    if m.n < 2.0 {
        return f64::NAN;
    }
    ((m.x2 - m.x1 * m.x1 / m.n) / (m.n - 1.0)).max(0.0)
}

fn skew(m: &Moments, variance: f64) -> f64 {
    if variance.is_nan() || variance <= 0.0 {
        return f64::NAN;
    }
    let third = (m.x3 - (3.0 * m.x2 - 2.0 * m.x1 * m.x1 / m.n) * m.x1 / m.n) / m.n;
    third / variance.powf(1.5)
}

fn kurt(m: &Moments, variance: f64) -> f64 {
    if variance.is_nan() || variance <= 0.0 {
        return f64::NAN;
    }
    let inner = 6.0 * m.x2 - 3.0 * m.x1 * m.x1 / m.n;
    let fourth = (m.x4 - (4.0 * m.x3 - inner * m.x1 / m.n) * m.x1 / m.n) / m.n;
    fourth / variance.powi(2)
}

/// What is summed of each row: powers of the arguments. States have them in this order.
#[derive(Clone, Copy)]
enum Term {
    X1,
    X2,
    X3,
    X4,
    Y1,
    Y2,
    Xy,
}

const TERMS: usize = Xy as usize + 1;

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

/// The count and the sums of one group.
struct Moments {
    n: f64,
    x1: f64,
    x2: f64,
    x3: f64,
    x4: f64,
    y1: f64,
    y2: f64,
    xy: f64,
}

/// State: the count and the sum of each [`Term`], all as Float64; 0 for those that the function does not need.
struct PowerSums {
    first: Type,
    result: Type,
    close: fn(&Moments) -> f64,
    counts: Count,
    sums: Vec<(Term, FloatSums<f64>)>,
}

impl PowerSums {
    fn boxed(terms: &[Term], first: &Type, result: Type, close: fn(&Moments) -> f64) -> Box<dyn States> {
        let sums = terms.iter().map(|term| (*term, FloatSums::new(Closing::InTurn))).collect();
        Box::new(PowerSums { first: first.clone(), result, close, counts: Count::default(), sums })
    }
    fn add(&mut self, args: &[ArrayRef], groups: &[u32], keep: Option<&BooleanArray>, total: usize) -> Result<()> {
        let x = match self.first.is_wide() {
            true => crate::func::wide::floats(&args[0], &self.first)?,
            false => decimals_as_floats(&args[0])?,
        };
        let y = args.get(1).map(decimals_as_floats).transpose()?.unwrap_or_default();
        self.sums.iter_mut().for_each(|(term, sums)| sums.add(&term.of(&x, &y), groups, keep, total));
        self.counts.add(groups, keep, total)
    }
    fn all(&self, group: usize) -> [f64; TERMS] {
        let mut all = [0.0; TERMS];
        self.sums.iter().for_each(|(term, sums)| all[*term as usize] = sums.get(group));
        all
    }
}

impl States for PowerSums {
    fn update(&mut self, args: &[ArrayRef], groups: &[u32], total: usize) -> Result<()> {
        self.add(args, groups, None, total)
    }
    fn update_where(&mut self, args: &[ArrayRef], groups: &[u32], keep: &BooleanArray, total: usize) -> Result<()> {
        self.add(args, groups, Some(keep), total)
    }
    fn sum_by(&mut self, summation: Summation) -> bool {
        // By a key ClickHouse has lanes only for states of up to 16 bytes; decimals it converts one by one.
        if matches!(summation, Summation::ByteKey(_)) || self.first.decimal_digits().is_some() {
            return false;
        }
        self.sums.iter_mut().for_each(|(_, sums)| sums.sum_by(summation));
        true
    }
    fn save(&self, group: usize, out: &mut Vec<u8>) -> Result<()> {
        put_u64(out, (self.counts.get(group) as f64).to_bits());
        self.all(group).iter().for_each(|sum| put_u64(out, sum.to_bits()));
        Ok(())
    }
    fn merge(&mut self, state: &[u8], group: usize, total: usize) -> Result<()> {
        if state.is_empty() {
            return Ok(());
        }
        let (mut r, mut saved) = (Reader(state), [0.0; 1 + TERMS]);
        for number in &mut saved {
            *number = f64::from_bits(r.u64()?);
        }
        let [count, all @ ..] = saved;
        self.counts.add_many(count as u64, group, total);
        self.sums.iter_mut().for_each(|(term, sums)| sums.merge(all[*term as usize], group, total));
        Ok(())
    }
    fn finish(&mut self, from: usize, to: usize) -> Result<ArrayRef> {
        let values = (from..to).map(|group| {
            let [x1, x2, x3, x4, y1, y2, xy] = self.all(group);
            (self.close)(&Moments { n: self.counts.get(group) as f64, x1, x2, x3, x4, y1, y2, xy })
        });
        with_native!(self.result, T => Ok(array(values.map(T::of_f64).collect::<Vec<T>>())))
    }
    fn drop_first(&mut self, n: usize) {
        self.counts.drop_first(n);
        self.sums.iter_mut().for_each(|(_, sums)| sums.drop_first(n));
    }
    fn bytes(&self) -> usize {
        self.counts.bytes() + self.sums.iter().map(|(_, sums)| sums.bytes()).sum::<usize>()
    }
}

fn whole(args: &[Type], name: &str) -> Result<Type> {
    match crate::func::wide::shape(&args[0]) {
        Some((signed, bytes)) => Ok(crate::func::wide::integer(signed, bytes)),
        None => Err(illegal(&args[0], name)),
    }
}

fn bits(ty: &Type, op: Op) -> Box<dyn States> {
    match ty {
        Type::Wide(wide) => super::wide::bits(*wide, op),
        _ => Grouped::<Bits>::boxed((ty.clone(), op)),
    }
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Op {
    And,
    Or,
    Xor,
}

impl Op {
    pub fn of<T: BitAnd<Output = T> + BitOr<Output = T> + BitXor<Output = T>>(self, a: T, b: T) -> T {
        match self {
            Op::And => a & b,
            Op::Or => a | b,
            Op::Xor => a ^ b,
        }
    }
}

#[derive(Default)]
struct Bits(Option<u64>);

impl Bits {
    fn offer(&mut self, op: Op, v: u64) {
        self.0 = Some(self.0.map_or(v, |kept| op.of(kept, v)));
    }
}

impl Group for Bits {
    type Columns = Vec<u64>;
    type Spec = (Type, Op);
    fn columns(_: &Self::Spec, args: &[ArrayRef]) -> Result<Vec<u64>> {
        natives::<u64>(&args[0])
    }
    fn add(&mut self, spec: &Self::Spec, columns: &Vec<u64>, row: usize) -> Result<isize> {
        self.offer(spec.1, columns[row]);
        Ok(0)
    }
    fn save(&self, _: &Self::Spec, out: &mut Vec<u8>) -> Result<()> {
        if let Some(v) = self.0 {
            put_u64(out, v);
        }
        Ok(())
    }
    fn merge(&mut self, spec: &Self::Spec, state: &[u8]) -> Result<isize> {
        let v = Reader(state).u64()?;
        self.offer(spec.1, v);
        Ok(0)
    }
    fn finish(spec: &Self::Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        let none = if spec.1 == Op::And { u64::MAX } else { 0 };
        with_native!(spec.0, T => Ok(array(groups.iter().map(|g| T::of_u64(g.0.unwrap_or(none))).collect::<Vec<T>>())))
    }
}
