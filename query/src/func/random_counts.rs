//! Random numbers of the distributions that counts and tests have, all from the gamma distribution, and texts with flipped bits.

use super::hash::fixed_array;
use super::num::*;
use super::other::generator;
use super::random::{distribution, normal, parameters};
use super::text::{Texts, build};
use super::{FUNCTION, Family, Function};
use crate::expr::meter;
use olly_types::{Code, Error, Type, Value};
use rand::RngExt;
use rand::rngs::StdRng;

const BASE: Function = Function { family: Family::Random, deterministic: false, ..FUNCTION };

macro_rules! drawn {
    ($name:literal, $count:literal, $parameters:literal, $doc:literal, $example:literal, $ty:ident, $t:ty, $valid:expr, $draw:expr) => {
        Function {
            name: $name,
            arity: ($count, $count + 1),
            syntax: concat!($name, "(", $parameters, "[, x])"),
            description: concat!("A random number of ", $doc, "."),
            examples: &[concat!("SELECT ", $name, "(", $example, ") >= 0")],
            infer: |a| distribution(a, $name, $count).map(|_| Type::$ty),
            eval: |c| {
                let parameters = parameters::<$count>(c, $name, $valid)?;
                let (mut rng, draw): (StdRng, fn(&mut StdRng, [f64; $count]) -> $t) = (generator(c), $draw);
                let mut out = Vec::with_capacity(c.rows);
                for row in 0..c.rows {
                    if row % 1024 == 1023 {
                        meter::tick()?;
                    }
                    out.push(draw(&mut rng, parameters));
                }
                Ok(array::<$t>(out))
            },
            ..BASE
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    drawn!(
        "randPoisson",
        1,
        "n",
        "the Poisson distribution with the mean n",
        "5",
        UInt64,
        u64,
        |p: &[f64; 1]| outside_counts(p[0]),
        |rng, [mean]| poisson(rng, mean.trunc())
    ),
    drawn!(
        "randBinomial",
        2,
        "experiments, probability",
        "successes in so many experiments",
        "10, 0.5",
        UInt64,
        u64,
        |p: &[f64; 2]| outside_counts(p[0]).or(outside_probabilities(p[1])),
        |rng, [n, p]| binomial(rng, n as u64, p)
    ),
    drawn!(
        "randNegativeBinomial",
        2,
        "successes, probability",
        "failures before so many successes",
        "10, 0.5",
        UInt64,
        u64,
        |p: &[f64; 2]| outside_counts(p[0]).or(outside_probabilities(p[1])),
        |rng, [n, p]| match n.trunc() {
            0.0 => 0,
            // They never end.
            _ if p == 0.0 => u64::MAX,
            n => {
                let mean = gamma(rng, n) * (1.0 - p) / p;
                poisson(rng, mean)
            }
        }
    ),
    drawn!(
        "randChiSquared",
        1,
        "freedom",
        "the chi-squared distribution with so many degrees of freedom",
        "5",
        Float64,
        f64,
        freedom,
        |rng, [n]| chi_squared(rng, n)
    ),
    drawn!(
        "randStudentT",
        1,
        "freedom",
        "Student's t-distribution with so many degrees of freedom",
        "5) < 1000000 OR randStudentT(5",
        Float64,
        f64,
        freedom,
        |rng, [n]| normal(rng, [0.0, 1.0]) / (chi_squared(rng, n) / n).sqrt()
    ),
    drawn!(
        "randFisherF",
        2,
        "freedom, freedom",
        "Fisher's F-distribution with so many degrees of freedom",
        "5, 6",
        Float64,
        f64,
        freedom,
        |rng, [m, n]| (chi_squared(rng, m) / m) / (chi_squared(rng, n) / n)
    ),
    Function {
        name: "fuzzBits",
        arity: (2, 2),
        syntax: "fuzzBits(s, probability)",
        description: "The text with each of its bits flipped with the probability.",
        examples: &["SELECT fuzzBits('abc', 0.0)"],
        never_constant: |_| true,
        infer: |a| match (&a[0].ty, &a[1].constant) {
            (ty, _) if !ty.is_string() => Err(illegal(ty, "fuzzBits")),
            (_, Some(Value::Float(p))) if !(0.0..=1.0).contains(p) => {
                let text = "Second argument of function fuzzBits must be from `0.0` to `1.0`";
                Err(Error::new(Code::ArgumentOutOfBound, text))
            }
            (ty, Some(Value::Float(_))) => Ok(ty.clone()),
            _ => Err(illegal(&a[1].ty, "fuzzBits")),
        },
        eval: |c| {
            let (texts, p) = (Texts::of(c, 0)?, vals::<f64>(c, 1)?.get(0));
            let mut rng = generator(c);
            let mut flipped = |byte: &u8| (0..8).fold(*byte, |b, bit| b ^ u8::from(rng.random::<f64>() < p) << bit);
            if let Type::FixedString(width) = c.result {
                let values = (0..c.rows).map(|row| texts.get(row).iter().map(&mut flipped).collect::<Vec<u8>>());
                return fixed_array(*width as usize, values);
            }
            build(c.rows, |row, out| {
                meter::room(texts.get(row).len())?;
                out.extend(texts.get(row).iter().map(&mut flipped));
                Ok(())
            })
        },
        ..BASE
    },
];

fn outside_counts(n: f64) -> Option<&'static str> {
    (!(0.0..9e18).contains(&n)).then_some("a count should not be negative, and have 18 digits at most")
}

fn outside_probabilities(p: f64) -> Option<&'static str> {
    (!(0.0..=1.0).contains(&p)).then_some("a probability is inside [0, 1]")
}

fn freedom<const N: usize>(p: &[f64; N]) -> Option<&'static str> {
    // With an infinite shape `gamma` would accept no number that it draws.
    (!p.iter().all(|n| *n > 0.0 && n.is_finite()))
        .then_some("degrees of freedom should be finite and greater than zero")
}

fn chi_squared(rng: &mut StdRng, freedom: f64) -> f64 {
    2.0 * gamma(rng, freedom / 2.0)
}

/// Of the gamma distribution with a scale of 1 (Marsaglia and Tsang, "A simple method for generating gamma variables").
fn gamma(rng: &mut StdRng, shape: f64) -> f64 {
    if shape < 1.0 {
        let u = 1.0 - rng.random::<f64>();
        return gamma(rng, shape + 1.0) * u.powf(1.0 / shape);
    }
    let d = shape - 1.0 / 3.0;
    let c = 1.0 / (9.0 * d).sqrt();
    loop {
        let x = normal(rng, [0.0, 1.0]);
        let v = (1.0 + c * x).powi(3);
        let u = 1.0 - rng.random::<f64>();
        if v > 0.0 && u.ln() < 0.5 * x * x + d - d * v + d * v.ln() {
            return d * v;
        }
    }
}

/// Numbers below which the simple methods are taken, whose time grows with them.
const FEW: u64 = 16;

/// Arrivals in a time of length `mean` at one a unit (Ahrens and Dieter, "Computer methods for sampling from gamma, beta,
/// Poisson and binomial distributions"): the time of a later arrival says how many are before it.
fn poisson(rng: &mut StdRng, mut mean: f64) -> u64 {
    // No count holds more, and steps of a count would not bring such a mean down.
    if mean >= u64::MAX as f64 {
        return u64::MAX;
    }
    let mut count = 0u64;
    while mean >= FEW as f64 {
        let arrivals = (mean * 7.0 / 8.0) as u64;
        let time = gamma(rng, arrivals as f64);
        if time > mean {
            return count.saturating_add(binomial(rng, arrivals - 1, mean / time));
        }
        (count, mean) = (count.saturating_add(arrivals), mean - time);
    }
    let (least, mut product) = ((-mean).exp(), rng.random::<f64>());
    while product > least {
        product *= rng.random::<f64>();
        count = count.saturating_add(1);
    }
    count
}

/// Of `n` random numbers those below `p` (the same source): the middle one says on which side of it `p` lies.
fn binomial(rng: &mut StdRng, mut n: u64, mut p: f64) -> u64 {
    let mut count = 0;
    while n >= FEW {
        let below = n / 2 + 1;
        let (a, b) = (gamma(rng, below as f64), gamma(rng, (n + 1 - below) as f64));
        let middle = a / (a + b);
        if middle > p {
            (n, p) = (below - 1, p / middle);
        } else {
            (count, n, p) = (count + below, n - below, (p - middle) / (1.0 - middle));
        }
    }
    count + (0..n).filter(|_| rng.random::<f64>() < p).count() as u64
}
