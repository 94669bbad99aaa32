//! Tests of hypotheses about two samples, and Spearman's correlation. The last argument says which sample a row belongs to: 0 is the
//! first one.

use super::distributions::{beyond_student, not_below_normal, student_bound};
use super::groups::{Group, Grouped, tuples};
use super::stable::Pairs;
use super::whole::Whole;
use super::{AGGREGATE, Aggregate};
use crate::func::num::{array, decimals_as_floats, illegal, natives};
use crate::state::Reader;
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};

const TWO: Aggregate = Aggregate { arity: (2, 2), wide_as_floats: 1, ..AGGREGATE };

macro_rules! t_test {
    ($name:literal, $args:literal, $kind:ident, $doc:literal, $example:literal) => {
        Aggregate {
            name: $name,
            parameters: (0, 1),
            syntax: concat!($name, "[(confidence)]", $args),
            description: $doc,
            examples: &[$example],
            infer: |p, a| {
                numbers(a, $name).map_err(|e| Error { code: Code::BadArguments, ..e })?;
                Ok(named("t_statistic", confidence(p, $name)?.is_some()))
            },
            create: |p, _| Ok(Grouped::<Means>::boxed((Kind::$kind, confidence(p, $name)?))),
            ..TWO
        }
    };
}

pub const AGGREGATES: &[Aggregate] = &[
    Aggregate {
        name: "rankCorr",
        wide_as_floats: 2,
        syntax: "rankCorr(x, y)",
        description: "Spearman's correlation: that of the ranks.",
        examples: &["SELECT rankCorr(number, number * number) FROM numbers(10)"],
        grows: true,
        infer: |_, a| numbers(a, "rankCorr").map(|()| Type::Float64),
        create: |_, _| Ok(Ranks::states(())),
        ..TWO
    },
    Aggregate {
        name: "mannWhitneyUTest",
        parameters: (0, 2),
        syntax: "mannWhitneyUTest[(alternative[, continuity_correction])](x, sample)",
        description: "Mann and Whitney's test of whether one sample's values are larger; as 'two-sided', 'less' or 'greater'.",
        examples: &["SELECT mannWhitneyUTest(number, number % 2) FROM numbers(10)"],
        grows: true,
        infer: |p, a| {
            numbers(a, "mannWhitneyUTest")?;
            alternative(p)?;
            Ok(named("u_statistic", false))
        },
        create: |p, _| Ok(MannWhitney::states(alternative(p)?)),
        ..TWO
    },
    t_test!(
        "studentTTest",
        "(x, sample)",
        Student,
        "Student's test of whether two samples have the same mean, where their variances are the same.",
        "SELECT studentTTest(number, number % 2) FROM numbers(10)"
    ),
    t_test!(
        "welchTTest",
        "(x, sample)",
        Welch,
        "Welch's test of whether two samples have the same mean.",
        "SELECT welchTTest(number, number % 2) FROM numbers(10)"
    ),
    t_test!(
        "studentTTestOneSample",
        "(x, mean)",
        OneSample,
        "Student's test of whether a sample is from values with this mean.",
        "SELECT studentTTestOneSample(number, 4) FROM numbers(10)"
    ),
];

pub(super) fn numbers(args: &[Type], name: &str) -> Result<()> {
    args.iter().find(|t| !t.is_number() && !t.is_decimal()).map_or(Ok(()), |t| Err(illegal(t, name)))
}

/// The statistic and its probability, and the ends of the interval where the confidence for one is given.
pub(super) fn named(statistic: &str, interval: bool) -> Type {
    let names = [statistic, "p_value", "confidence_interval_low", "confidence_interval_high"];
    let names = names.into_iter().take(if interval { 4 } else { 2 });
    Type::Tuple(names.map(|name| (Some(name.into()), Type::Float64)).collect())
}

/// Columns of tuples of numbers.
pub(crate) fn results<const N: usize>(ty: &Type, rows: &[[f64; N]]) -> Result<ArrayRef> {
    let Type::Tuple(sides) = ty else { return Err(Error::new(Code::LogicalError, "the result of a test is a tuple")) };
    tuples(ty, (0..sides.len().min(N)).map(|i| array(rows.iter().map(|r| r[i]).collect::<Vec<f64>>())).collect())
}

fn confidence(parameters: &[Value], name: &str) -> Result<Option<f64>> {
    match parameters.first() {
        None => Ok(None),
        Some(Value::Float(level)) if *level > 0.0 && *level < 1.0 => Ok(Some(*level)),
        Some(Value::Float(_)) => {
            let text = format!("Confidence level parameter must be between 0 and 1 in aggregate function {name}");
            Err(Error::new(Code::BadArguments, text))
        }
        Some(_) => {
            let text = format!("Confidence level parameter of aggregate function {name} must be a Float64");
            Err(Error::new(Code::BadGet, text))
        }
    }
}

/// Ranks of values from 1, the mean of their places for equal ones; and the sum of n³ - n over the runs of equal ones.
fn ranks(values: &[f64]) -> (Vec<f64>, f64) {
    let mut order: Vec<usize> = (0..values.len()).collect();
    order.sort_by(|a, b| values[*a].total_cmp(&values[*b]));
    let mut ranks = vec![0.0; values.len()];
    let (mut ties, mut before) = (0.0, 0);
    for run in order.chunk_by(|a, b| values[*a] == values[*b]) {
        let n = run.len() as f64;
        ties += n * n * n - n;
        run.iter().for_each(|i| ranks[*i] = before as f64 + (n + 1.0) / 2.0);
        before += run.len();
    }
    (ranks, ties)
}

struct Ranks;

impl Whole for Ranks {
    type Row = (f64, f64);
    type Spec = ();
    fn rows(_: &(), args: &[ArrayRef]) -> Result<Vec<Option<(f64, f64)>>> {
        Ok(decimals_as_floats(&args[0])?.into_iter().zip(decimals_as_floats(&args[1])?).map(Some).collect())
    }
    fn finish(_: &(), groups: Vec<&mut Vec<(f64, f64)>>) -> Result<ArrayRef> {
        let correlation = |rows: &mut Vec<(f64, f64)>| {
            let (mut x, mut y): (Vec<f64>, Vec<f64>) = rows.iter().copied().unzip();
            // Each side by itself, as in ClickHouse: the values behind a NaN get other partners.
            x.retain(|v| !v.is_nan());
            y.retain(|v| !v.is_nan());
            let squares: f64 = ranks(&x).0.iter().zip(ranks(&y).0).map(|(a, b)| (a - b) * (a - b)).sum();
            let n = x.len().min(y.len()) as f64;
            1.0 - 6.0 * squares / (n * n * n - n)
        };
        Ok(array(groups.into_iter().map(correlation).collect::<Vec<f64>>()))
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Alternative {
    TwoSided,
    Less,
    Greater,
}

/// What is tested, and whether the statistic is corrected for not being continuous.
fn alternative(parameters: &[Value]) -> Result<(Alternative, bool)> {
    let wrong = |text: &str| {
        Err(Error::new(Code::IllegalTypeOfArgument, format!("Aggregate function mannWhitneyUTest require {text}")))
    };
    let alternative = match parameters.first() {
        None => Alternative::TwoSided,
        Some(Value::Bytes(name)) => match &**name {
            b"two-sided" => Alternative::TwoSided,
            b"less" => Alternative::Less,
            b"greater" => Alternative::Greater,
            _ => {
                let text = "Unknown parameter in aggregate function mannWhitneyUTest. It must be one of: 'two-sided', 'less', 'greater'";
                return Err(Error::new(Code::BadArguments, text));
            }
        },
        Some(_) => return wrong("first parameter to be a String"),
    };
    match parameters.get(1) {
        None => Ok((alternative, true)),
        Some(Value::UInt(n)) => Ok((alternative, *n != 0)),
        Some(_) => wrong("second parameter to be a UInt64"),
    }
}

/// Values, and whether they are of the second sample.
struct MannWhitney;

impl Whole for MannWhitney {
    type Row = (f64, u8);
    type Spec = (Alternative, bool);
    fn rows(_: &Self::Spec, args: &[ArrayRef]) -> Result<Vec<Option<(f64, u8)>>> {
        let second = natives::<u64>(&args[1])?.into_iter().map(|n| u8::from(n != 0));
        Ok(decimals_as_floats(&args[0])?.into_iter().zip(second).map(Some).collect())
    }
    fn finish((alternative, corrected): &Self::Spec, groups: Vec<&mut Vec<(f64, u8)>>) -> Result<ArrayRef> {
        let test = |rows: &mut Vec<(f64, u8)>| {
            rows.retain(|(value, _)| !value.is_nan());
            let seconds = rows.iter().filter(|r| r.1 != 0).count() as f64;
            let n = rows.len() as f64;
            let firsts = n - seconds;
            if firsts == 0.0 || seconds == 0.0 {
                let text = "Aggregate function mannWhitneyUTest require both samples to be non empty";
                return Err(Error::new(Code::BadArguments, text));
            }
            let (ranks, ties) = ranks(&rows.iter().map(|r| r.0).collect::<Vec<f64>>());
            let of_first: f64 = rows.iter().zip(ranks).filter(|(r, _)| r.1 == 0).map(|(_, rank)| rank).sum();
            let greater = of_first - firsts * (firsts + 1.0) / 2.0;
            let less = firsts * seconds - greater;
            let u = match alternative {
                Alternative::TwoSided => greater.max(less),
                Alternative::Less => less,
                Alternative::Greater => greater,
            };
            let expected = firsts * seconds / 2.0 + if *corrected { 0.5 } else { 0.0 };
            let deviation = ((1.0 - ties / (n * n * n - n)) * firsts * seconds * (n + 1.0) / 12.0).sqrt();
            let z = (u - expected) / deviation;
            let p = match alternative {
                // All values are equal.
                Alternative::TwoSided if deviation == 0.0 => 1.0,
                _ if deviation == 0.0 => 0.5,
                Alternative::TwoSided => 2.0 * not_below_normal(z.abs()),
                _ => not_below_normal(z),
            };
            Ok([greater, p])
        };
        let rows: Vec<[f64; 2]> = groups.into_iter().map(test).collect::<Result<_>>()?;
        results(&named("u_statistic", false), &rows)
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Kind {
    Student,
    Welch,
    OneSample,
}

/// Count, mean and squares of each sample; of a test of one sample, the other one is the mean that it is compared with.
#[derive(Clone, Copy, Default)]
struct Means([Pairs; 2]);

impl Means {
    /// The difference of the means, its standard error, that of an interval around it, and how free it is; None where there are
    /// too few rows.
    fn difference(&self, kind: Kind) -> Option<(f64, f64, f64, f64)> {
        let [a, b] = &self.0;
        let by = a.x - b.x;
        let of = |p: &Pairs| p.xx / (p.n - 1.0) / p.n;
        let (va, vb) = (of(a), of(b));
        match kind {
            Kind::OneSample => (a.n > 1.0).then(|| (by, va.sqrt(), va.sqrt(), a.n - 1.0)),
            Kind::Student => {
                let freedom = a.n + b.n - 2.0;
                let variance = (a.xx + b.xx) / freedom;
                let enough = a.n > 0.0 && b.n > 0.0 && freedom > 0.0;
                // ClickHouse's interval is that of Welch's test, with the freedom of this one.
                enough.then(|| (by, (variance * (1.0 / a.n + 1.0 / b.n)).sqrt(), (va + vb).sqrt(), freedom))
            }
            Kind::Welch => {
                let freedom = (va + vb) * (va + vb) / (va * va / (a.n - 1.0) + vb * vb / (b.n - 1.0));
                (a.n > 1.0 && b.n > 1.0).then(|| (by, (va + vb).sqrt(), (va + vb).sqrt(), freedom))
            }
        }
    }

    fn test(&self, kind: Kind, confidence: Option<f64>) -> [f64; 4] {
        const NONE: [f64; 4] = [f64::NAN; 4];
        let Some((by, error, around, freedom)) = self.difference(kind) else { return NONE };
        let sampled = if kind == Kind::OneSample { &self.0[..1] } else { &self.0[..] };
        if error == 0.0 && sampled.iter().all(|p| p.n > 1.0) {
            // ClickHouse calls values constant whose error is less than a share of their mean, which zeros' is not.
            return if sampled.iter().all(|p| p.x == 0.0) { [f64::NAN, 0.0, 0.0, 0.0] } else { NONE };
        }
        let t = by / error;
        if !t.is_finite() {
            return [f64::NAN, 0.0, f64::NAN, f64::NAN];
        }
        let reach = confidence.map_or(0.0, |level| student_bound(1.0 - level, freedom) * around);
        // Of one sample the interval is that of its mean.
        let middle = if kind == Kind::OneSample { self.0[0].x } else { by };
        [t, beyond_student(t, freedom).clamp(0.0, 1.0), middle - reach, middle + reach]
    }
}

impl Group for Means {
    type Columns = [Vec<f64>; 2];
    type Spec = (Kind, Option<f64>);
    fn columns((kind, _): &Self::Spec, args: &[ArrayRef]) -> Result<Self::Columns> {
        let others = if *kind == Kind::OneSample {
            decimals_as_floats(&args[1])?
        } else {
            natives::<u64>(&args[1])?.into_iter().map(|n| if n == 0 { 0.0 } else { 1.0 }).collect()
        };
        Ok([decimals_as_floats(&args[0])?, others])
    }
    fn add(&mut self, (kind, _): &Self::Spec, [x, other]: &Self::Columns, row: usize) -> Result<isize> {
        let [first, second] = &mut self.0;
        match kind {
            Kind::OneSample => {
                first.push(x[row], 0.0);
                // The first row's mean counts.
                if second.n == 0.0 {
                    second.push(other[row], 0.0);
                }
            }
            _ if other[row] == 0.0 => first.push(x[row], 0.0),
            _ => second.push(x[row], 0.0),
        }
        Ok(0)
    }
    fn save(&self, _: &Self::Spec, out: &mut Vec<u8>) -> Result<()> {
        self.0.into_iter().for_each(|sample| sample.put(out));
        Ok(())
    }
    fn merge(&mut self, (kind, _): &Self::Spec, state: &[u8]) -> Result<isize> {
        let mut r = Reader(state);
        let [first, second] = &mut self.0;
        first.join(&mut r)?;
        if *kind != Kind::OneSample || second.n == 0.0 {
            second.join(&mut r)?;
        }
        Ok(0)
    }
    fn finish((kind, confidence): &Self::Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        let rows: Vec<[f64; 4]> = groups.iter().map(|g| g.test(*kind, *confidence)).collect();
        results(&named("t_statistic", confidence.is_some()), &rows)
    }
}
