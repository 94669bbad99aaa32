//! Variances, standard deviations, covariance, correlation, skewness and kurtosis from power sums, and bitwise aggregates.
//!
//! The same sums and closing formulas as ClickHouse's plain (not Stable) variants, so that rounding agrees.

use super::float_sums::updates_by_add;
use super::groups::{Group, Grouped};
use super::power_sums::{Moments, PowerSums, Term};
use super::whole::Word;
use super::{AGGREGATE, Aggregate, AggregateNulls, States, Summation};
use crate::func::num::{Native, array, decimals_as_floats, illegal, natives};
use crate::state::{Reader, put_u64};
use crate::with_native;
use Term::{X1, X2, X3, X4, Xy, Y1, Y2};
use arrow::array::{ArrayRef, BooleanArray};
use olly_types::{Result, Type};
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
            create: |_, a| Ok(Statistic::boxed($sums, &a[0], float_result(a, $name)?, $f)),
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

/// State: [`Moments`].
struct Statistic {
    first: Type,
    result: Type,
    close: fn(&Moments) -> f64,
    sums: PowerSums,
}

impl Statistic {
    fn boxed(terms: &[Term], first: &Type, result: Type, close: fn(&Moments) -> f64) -> Box<dyn States> {
        Box::new(Statistic { first: first.clone(), result, close, sums: PowerSums::new(terms) })
    }
    fn add(&mut self, args: &[ArrayRef], groups: &[u32], keep: Option<&BooleanArray>, total: usize) -> Result<()> {
        let x = match self.first.is_wide() {
            true => crate::func::wide::floats(&args[0], &self.first)?,
            false => decimals_as_floats(&args[0])?,
        };
        let y = args.get(1).map(decimals_as_floats).transpose()?.unwrap_or_default();
        self.sums.add(&x, &y, groups, keep, total)
    }
}

impl States for Statistic {
    updates_by_add!();
    fn sum_by(&mut self, summation: Summation) -> Option<usize> {
        // ClickHouse converts decimals one by one.
        if self.first.decimal_digits().is_some() { None } else { self.sums.sum_by(summation) }
    }
    fn save(&self, group: usize, out: &mut Vec<u8>) -> Result<()> {
        self.sums.get(group).put(out);
        Ok(())
    }
    fn merge(&mut self, state: &[u8], group: usize, total: usize) -> Result<()> {
        if !state.is_empty() {
            self.sums.merge(Moments::take(&mut Reader(state))?, group, total);
        }
        Ok(())
    }
    fn finish(&mut self, from: usize, to: usize) -> Result<ArrayRef> {
        let values = (from..to).map(|group| (self.close)(&self.sums.get(group)));
        with_native!(self.result, T => Ok(array(values.map(T::of_f64).collect::<Vec<T>>())))
    }
    fn drop_first(&mut self, n: usize) {
        self.sums.drop_first(n);
    }
    fn bytes(&self) -> usize {
        self.sums.bytes()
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
