//! More tests of hypotheses about samples: analysis of variance, Kolmogorov and Smirnov's, and the z-test of means.

use super::distributions::{above_fisher, above_normal, normal_bound};
use super::groups::{Group, Grouped};
use super::hypotheses::{named, numbers, results};
use super::whole::{Whole, Word};
use super::{AGGREGATE, Aggregate};
use crate::expr::meter;
use crate::func::num::{decimals_as_floats, natives};
use crate::state::Reader;
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Value};
use std::collections::BTreeMap;

const TWO: Aggregate = Aggregate { arity: (2, 2), ..AGGREGATE };

pub const AGGREGATES: &[Aggregate] = &[
    Aggregate {
        name: "analysisOfVariance",
        wide_as_floats: 1,
        aliases: &["anova"],
        case_insensitive: true,
        syntax: "analysisOfVariance(x, sample)",
        description: "Test of whether samples, numbered from 0 on, have the same mean (one-way analysis of variance).",
        examples: &["SELECT round(analysisOfVariance(number, number % 3).1, 9) FROM numbers(10)"],
        grows: true,
        infer: |_, a| {
            let bad = |text| Err(Error::new(Code::BadArguments, text));
            if !a[0].is_number() && !a[0].is_decimal() {
                return bad("Aggregate function analysisOfVariance only supports numerical argument types");
            }
            if !a[1].is_unsigned_integer() {
                return bad(
                    "Second argument of aggregate function analysisOfVariance should be a native unsigned integer",
                );
            }
            Ok(named("f_statistic", false))
        },
        create: |_, _| Ok(Grouped::<Samples>::boxed(())),
        ..TWO
    },
    Aggregate {
        name: "kolmogorovSmirnovTest",
        wide_as_floats: 1,
        case_insensitive: true,
        parameters: (0, 2),
        syntax: "kolmogorovSmirnovTest[(alternative[, method])](x, sample)",
        description: "Kolmogorov and Smirnov's test of whether two samples are of one distribution; as 'two-sided', 'less' or \
                      'greater', computed as 'exact', 'asymp' or 'auto'.",
        examples: &["SELECT kolmogorovSmirnovTest(number, number % 2) FROM numbers(10)"],
        grows: true,
        infer: |p, a| {
            numbers(a, "kolmogorovSmirnovTest")?;
            alternative(p)?;
            Ok(named("d_statistic", false))
        },
        create: |p, _| Ok(Distances::states(alternative(p)?)),
        ..TWO
    },
    Aggregate {
        name: "meanZTest",
        wide_as_floats: 1,
        parameters: (0, usize::MAX),
        syntax: "meanZTest(variance_x, variance_y, confidence)(x, sample)",
        description: "z-test of whether two samples of known variances have the same mean.",
        examples: &["SELECT round(meanZTest(0.7, 0.45, 0.95)(number, number % 2).1, 9) FROM numbers(10)"],
        infer: |p, a| {
            numbers(a, "meanZTest")?;
            variances(p)?;
            Ok(named("z_statistic", true))
        },
        create: |p, _| Ok(Grouped::<Means>::boxed(variances(p)?)),
        ..TWO
    },
];

/// Samples that are told apart.
const MOST: u64 = 1 << 20;

/// Number, sum and sum of squares of each sample's values. State: samples with theirs, by ascending number.
#[derive(Default)]
struct Samples(BTreeMap<u64, [f64; 3]>);

impl Samples {
    fn count(&mut self, sample: u64, sums: [f64; 3]) -> Result<isize> {
        if sample >= MOST {
            let text = format!(
                "Too many groups for analysis of variance (should be no more than {MOST}, got {})",
                sample.saturating_add(1)
            );
            return Err(Error::new(Code::BadArguments, text));
        }
        let before = self.0.len();
        self.0.entry(sample).or_default().iter_mut().zip(sums).for_each(|(own, more)| *own += more);
        Ok((self.0.len() - before) as isize * 48)
    }

    fn test(&self) -> Result<[f64; 2]> {
        let bad = |text: String| Err(Error::new(Code::BadArguments, text));
        let samples = self.0.last_key_value().map_or(0, |(last, _)| last + 1);
        let [n, sum, _] = self.0.values().fold([0.0; 3], |all, own| [all[0] + own[0], all[1] + own[1], 0.0]);
        if samples == 1 {
            return bad("There should be more than one group to calculate f-statistics".into());
        }
        if samples as f64 == n {
            return bad("There is only one observation in each group".into());
        }
        if let Some(missing) = (0..samples).find(|sample| !self.0.contains_key(sample)) {
            return bad(format!("There is no observations for group {missing}"));
        }
        let mean = sum / n;
        let (mut between, mut within) = (0.0, 0.0);
        for [n, sum, squares] in self.0.values() {
            let own = sum / n;
            between += (own - mean) * (own - mean) * n;
            within += squares + own * (own * n - 2.0 * sum);
        }
        let (free_between, free_within) = (samples as f64 - 1.0, n - samples as f64);
        let f = between * free_within / (within * free_between);
        if !f.is_finite() || f < 0.0 {
            return Ok([f64::NAN; 2]);
        }
        // ClickHouse takes the other side from 1, so that small probabilities lose digits, and become 0.
        let below = 1.0 - above_fisher(f, free_between, free_within).clamp(0.0, 1.0);
        Ok([f, 1.0 - below])
    }
}

impl Group for Samples {
    type Columns = (Vec<f64>, Vec<u64>);
    type Spec = ();
    fn columns(_: &(), args: &[ArrayRef]) -> Result<Self::Columns> {
        Ok((decimals_as_floats(&args[0])?, natives(&args[1])?))
    }
    fn add(&mut self, _: &(), (values, samples): &Self::Columns, row: usize) -> Result<isize> {
        let value = values[row];
        self.count(samples[row], [1.0, value, value * value])
    }
    fn save(&self, _: &(), out: &mut Vec<u8>) -> Result<()> {
        for (sample, sums) in &self.0 {
            sample.put(out);
            sums.iter().for_each(|sum| sum.put(out));
        }
        Ok(())
    }
    fn merge(&mut self, _: &(), state: &[u8]) -> Result<isize> {
        let mut r = Reader(state);
        let mut grown = 0;
        while !r.is_empty() {
            let sample = r.u64()?;
            grown += self.count(sample, [f64::take(&mut r)?, f64::take(&mut r)?, f64::take(&mut r)?])?;
        }
        Ok(grown)
    }
    fn finish(_: &(), groups: &mut [Self]) -> Result<ArrayRef> {
        let tests: Vec<[f64; 2]> = groups.iter().map(Samples::test).collect::<Result<_>>()?;
        results(&named("f_statistic", false), &tests)
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Alternative {
    TwoSided,
    Less,
    Greater,
}

#[derive(Clone, Copy, PartialEq)]
enum Method {
    Auto,
    Exact,
    Asymptotic,
}

fn alternative(parameters: &[Value]) -> Result<(Alternative, Method)> {
    const NAME: &str = "Aggregate function kolmogorovSmirnovTest";
    let text = |i: usize, place: &str| match parameters.get(i) {
        None => Ok(None),
        Some(Value::Bytes(text)) => Ok(Some(text)),
        Some(_) => {
            Err(Error::new(Code::IllegalTypeOfArgument, format!("{NAME} require {place} parameter to be a String")))
        }
    };
    let unknown = |what: &str, known: &str| {
        Err(Error::new(Code::BadArguments, format!("Unknown {what} in {NAME}. It must be one of: {known}")))
    };
    let alternative = match text(0, "first")?.map(|t| &**t) {
        None | Some(b"two-sided") => Alternative::TwoSided,
        Some(b"less") => Alternative::Less,
        Some(b"greater") => Alternative::Greater,
        Some(_) => return unknown("parameter", "'two-sided', 'less', 'greater'"),
    };
    let method = match text(1, "second")?.map(|t| &**t) {
        None | Some(b"auto") => Method::Auto,
        Some(b"exact") => Method::Exact,
        Some(b"asymp" | b"asymptotic") => Method::Asymptotic,
        Some(_) => return unknown("method", "'auto', 'exact', 'asymp' (or 'asymptotic')"),
    };
    Ok((alternative, method))
}

/// Values, and whether they are of the second sample.
struct Distances;

/// Values this near to each other are equal.
const NEAR: f64 = 1e-7;

impl Whole for Distances {
    type Row = (f64, u8);
    type Spec = (Alternative, Method);
    fn rows(_: &Self::Spec, args: &[ArrayRef]) -> Result<Vec<Option<(f64, u8)>>> {
        let second = decimals_as_floats(&args[1])?.into_iter().map(|n| u8::from(n.trunc() != 0.0));
        Ok(decimals_as_floats(&args[0])?.into_iter().zip(second).map(Some).collect())
    }
    fn finish((alternative, method): &Self::Spec, groups: Vec<&mut Vec<(f64, u8)>>) -> Result<ArrayRef> {
        let test = |rows: &mut Vec<(f64, u8)>| {
            rows.sort_by(|a, b| a.0.total_cmp(&b.0));
            let sample = |which: u8| rows.iter().filter(|r| r.1 == which).map(|r| r.0).collect::<Vec<f64>>();
            let (x, y) = (sample(0), sample(1));
            if x.is_empty() || y.is_empty() {
                let text = "Aggregate function kolmogorovSmirnovTest require both samples to be non empty";
                return Err(Error::new(Code::BadArguments, text));
            }
            let (lowest, highest) = extremes(&x, &y);
            let distance = match alternative {
                Alternative::TwoSided => highest.abs().max(lowest.abs()),
                Alternative::Less => -lowest,
                Alternative::Greater => highest,
            };
            let (long, short) = (x.len().max(y.len()), x.len().min(y.len()));
            // Above this the number of paths has no place in ClickHouse's integers.
            let (mut a, mut b) = (long, short);
            while b != 0 {
                (a, b) = (b, a % b);
            }
            let too_long = long / a >= i32::MAX as usize / (short / a);
            let exact = match method {
                Method::Auto => long <= 10_000,
                Method::Exact => !too_long,
                Method::Asymptotic => false,
            };
            let p = if exact {
                paths(distance, short, long, *alternative)?
            } else {
                limit(distance, short as f64, long as f64, *alternative)
            };
            Ok([distance, if p.is_nan() { 0.0 } else { p.clamp(0.0, 1.0) }])
        };
        let tests: Vec<[f64; 2]> = groups.into_iter().map(test).collect::<Result<_>>()?;
        results(&named("d_statistic", false), &tests)
    }
}

/// The least and the greatest difference between the shares of two ascending samples that are below a value.
fn extremes(x: &[f64], y: &[f64]) -> (f64, f64) {
    let (of_x, of_y) = (1.0 / x.len() as f64, 1.0 / y.len() as f64);
    let (mut i, mut j, mut by) = (0, 0, 0.0);
    let (mut lowest, mut highest) = (f64::MAX, f64::MIN_POSITIVE);
    let equal =
        |all: &[f64], from: usize| 1 + all[from + 1..].iter().take_while(|v| (**v - all[from]).abs() <= NEAR).count();
    while i < x.len() && j < y.len() {
        if (x[i] - y[j]).abs() < NEAR {
            let (a, b) = (equal(x, i), equal(y, j));
            by += of_x * a as f64;
            by -= of_y * b as f64;
            (i, j) = (i + a, j + b);
        } else if x[i] < y[j] {
            by += of_x;
            i += 1;
        } else {
            by -= of_y;
            j += 1;
        }
        (lowest, highest) = (lowest.min(by), highest.max(by));
    }
    by += of_x * (x.len() - i) as f64 - of_y * (y.len() - j) as f64;
    (lowest.min(by), highest.max(by))
}

/// The probability of such a distance: that of paths through the table of both samples which leave the band around its diagonal
/// (Viehmann, "Numerically more stable computation of the p-values for the two-sample Kolmogorov-Smirnov test").
fn paths(distance: f64, short: usize, long: usize, alternative: Alternative) -> Result<f64> {
    let (n, m) = (long as f64, short as f64);
    let band = (0.5 + (distance * m * n - NEAR).floor()) / (m * n);
    let outside = |row: usize, column: usize| {
        let by = row as f64 / m - column as f64 / n;
        (if alternative == Alternative::TwoSided { by.abs() } else { by }) >= band
    };
    let mut left = vec![0.0; long + 1];
    for row in 0..=short {
        meter::tick()?;
        for column in 0..=long {
            left[column] = match (row, column) {
                (0, 0) => 0.0,
                _ if outside(row, column) => 1.0,
                (_, 0) => left[0],
                (0, _) => left[column - 1],
                _ => {
                    let all = (row + column) as f64;
                    row as f64 / all * left[column] + column as f64 / all * left[column - 1]
                }
            };
        }
    }
    Ok(left[long])
}

/// The probability for samples without end (Kolmogorov's distribution; of one side, Hodges, "The significance probability of the
/// Smirnov two-sample test", 5.3).
fn limit(distance: f64, short: f64, long: f64, alternative: Alternative) -> f64 {
    let z = (short * long / (short + long)).sqrt() * distance;
    if alternative != Alternative::TwoSided {
        let correction = 2.0 * z * (long + 2.0 * short) / (long * short * (long + short)).sqrt() / 3.0;
        return (-2.0 * z * z - correction).exp();
    }
    if z < 1.0 {
        use std::f64::consts::{PI, TAU};
        let terms = [1.0f64, 3.0].map(|k| (-k * k * PI * PI / (8.0 * z * z) - z.ln()).exp());
        return 1.0 - TAU.sqrt() * terms.iter().sum::<f64>();
    }
    let (mut sum, mut k) = (1.0, 1.0f64);
    loop {
        let term = 2.0 * (-2.0 * z * z * k * k).exp() * if k % 2.0 == 1.0 { -1.0 } else { 1.0 };
        sum += term;
        if term.abs() <= NEAR {
            return 1.0 - sum;
        }
        k += 1.0;
    }
}

/// Both variances, and the confidence of the interval.
fn variances(parameters: &[Value]) -> Result<[f64; 3]> {
    let [x, y, confidence] = parameters else {
        let text = "Aggregate function meanZTest requires three parameter.";
        return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
    };
    let bad = |text| Err(Error::new(Code::BadArguments, text));
    let float = |v: &Value| match v {
        Value::Float(f) => Ok(*f),
        _ => Err(Error::new(Code::BadGet, "Parameters of aggregate function meanZTest must be of type Float64")),
    };
    let given = [float(x)?, float(y)?, float(confidence)?];
    match given {
        [x, y, level] if !x.is_finite() || !y.is_finite() || !level.is_finite() => {
            bad("Aggregate function meanZTest requires finite parameter values.")
        }
        [x, y, _] if x < 0.0 || y < 0.0 => {
            bad("Population variance parameters must be larger than or equal to zero in aggregate function meanZTest.")
        }
        [_, _, level] if level <= 0.0 || level >= 1.0 => {
            bad("Confidence level parameter must be between 0 and 1 in aggregate function meanZTest.")
        }
        given => Ok(given),
    }
}

/// Number and sum of both samples' values. State: these, of the first sample and of the second.
#[derive(Default)]
struct Means([f64; 4]);

impl Group for Means {
    type Columns = (Vec<f64>, Vec<f64>);
    type Spec = [f64; 3];
    fn columns(_: &Self::Spec, args: &[ArrayRef]) -> Result<Self::Columns> {
        Ok((decimals_as_floats(&args[0])?, decimals_as_floats(&args[1])?))
    }
    fn add(&mut self, _: &Self::Spec, (values, samples): &Self::Columns, row: usize) -> Result<isize> {
        let at = if samples[row].trunc() == 0.0 { 0 } else { 2 };
        self.0[at] += 1.0;
        self.0[at + 1] += values[row];
        Ok(0)
    }
    fn save(&self, _: &Self::Spec, out: &mut Vec<u8>) -> Result<()> {
        self.0.iter().for_each(|sum| sum.put(out));
        Ok(())
    }
    fn merge(&mut self, _: &Self::Spec, state: &[u8]) -> Result<isize> {
        let mut r = Reader(state);
        for sum in &mut self.0 {
            *sum += f64::take(&mut r)?;
        }
        Ok(0)
    }
    fn finish([variance_x, variance_y, confidence]: &Self::Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        let test = |Means([n, x, m, y]): &Means| {
            let error = (variance_x / n + variance_y / m).sqrt();
            let by = x / n - y / m;
            let reach = normal_bound((1.0 - confidence) / 2.0) * error;
            let z = by / error;
            let (z, p) = if z.is_finite() { (z, 2.0 * above_normal(z.abs())) } else { (f64::NAN, 0.0) };
            [z, p, by - reach, by + reach]
        };
        results(&named("z_statistic", true), &groups.iter().map(test).collect::<Vec<[f64; 4]>>())
    }
}
