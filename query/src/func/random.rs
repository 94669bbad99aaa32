//! Random numbers of given distributions, and random texts.

use super::hash::fixed_array;
use super::num::*;
use super::other::generator;
use super::text::build;
use super::{Arg, Call, FUNCTION, Family, Function};
use crate::expr::meter;
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};
use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};

const BASE: Function = Function { family: Family::Random, deterministic: false, ..FUNCTION };

macro_rules! distribution {
    ($name:literal, $count:literal, $parameters:literal, $doc:literal, $example:literal, $valid:expr, $draw:expr) => {
        Function {
            name: $name,
            arity: ($count, $count + 1),
            syntax: concat!($name, "(", $parameters, "[, x])"),
            description: $doc,
            examples: &[$example],
            infer: |a| distribution(a, $name, $count),
            eval: |c| drawn::<$count>(c, parameters(c, $name, $valid)?, $draw),
            ..BASE
        }
    };
}
macro_rules! text {
    ($name:literal, $doc:literal, $fill:expr) => {
        Function {
            name: $name,
            arity: (1, 2),
            syntax: concat!($name, "(length[, x])"),
            description: $doc,
            examples: &[concat!("SELECT notEmpty(", $name, "(5))")],
            infer: |a| if a[0].ty.is_integer() { Ok(Type::String) } else { Err(illegal(&a[0].ty, $name)) },
            eval: |c| texts(c, $name, $fill),
            ..BASE
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    distribution!(
        "randUniform",
        2,
        "min, max",
        "A random number, each between min and max as likely.",
        "SELECT randUniform(5, 6) < 6.1",
        |p: &[f64; 2]| (p[0] > p[1]).then_some("min should not be greater than max"),
        |rng, p| p[0] + (p[1] - p[0]) * rng.random::<f64>()
    ),
    distribution!(
        "randNormal",
        2,
        "mean, deviation",
        "A random number of the normal distribution.",
        "SELECT isFinite(randNormal(0, 1))",
        deviation,
        normal
    ),
    distribution!(
        "randLogNormal",
        2,
        "mean, deviation",
        "A random number whose logarithm is of the normal distribution.",
        "SELECT randLogNormal(0, 1) > 0",
        deviation,
        |rng, p| normal(rng, p).exp()
    ),
    distribution!(
        "randExponential",
        1,
        "lambda",
        "A random number of the exponential distribution.",
        "SELECT randExponential(2) >= 0",
        |p: &[f64; 1]| (p[0] <= 0.0).then_some("lambda should be greater than zero"),
        |rng, p| -(1.0 - rng.random::<f64>()).ln() / p[0]
    ),
    Function {
        name: "randBernoulli",
        arity: (1, 2),
        syntax: "randBernoulli(p[, x])",
        description: "1 with probability p, else 0.",
        examples: &["SELECT randBernoulli(1)"],
        infer: |a| distribution(a, "randBernoulli", 1).map(|_| Type::UInt8),
        eval: |c| {
            let outside = |p: &[f64; 1]| (!(0.0..=1.0).contains(&p[0])).then_some("a probability is inside [0, 1]");
            let [p] = parameters(c, "randBernoulli", outside)?;
            let mut rng = generator(c);
            Ok(array((0..c.rows).map(|_| u8::from(rng.random::<f64>() < p)).collect::<Vec<u8>>()))
        },
        ..BASE
    },
    Function {
        name: "randConstant",
        nulls: super::Nulls::Own,
        arity: (0, 1),
        constant_in_query: true,
        syntax: "randConstant([x])",
        description: "A random UInt32, the same in all rows.",
        examples: &["SELECT randConstant() >= 0"],
        infer: |a| match a.first() {
            Some(x) if x.constant.is_none() => Err(Error::unsupported("randConstant of a column")),
            _ => Ok(Type::UInt32),
        },
        eval: |c| {
            // Two calls with the same argument of the same type are one to ClickHouse.
            let own = if c.args.is_empty() { None } else { c.constant(0)? };
            let own = own.map_or(0, |v| olly_types::cityhash::city_hash_64(format!("{v:?}{:?}", c.types).as_bytes()));
            Ok(array(vec![StdRng::seed_from_u64(c.context.seed ^ own).random::<u32>(); c.rows]))
        },
        ..BASE
    },
    text!("randomString", "Random bytes.", |rng: &mut StdRng, n, out: &mut Vec<u8>| {
        out.resize(n, 0);
        rng.fill(&mut out[..]);
    }),
    text!("randomPrintableASCII", "Random printable ASCII characters.", |rng: &mut StdRng, n, out: &mut Vec<u8>| {
        out.extend((0..n).map(|_| rng.random_range(b' '..=b'~')));
    }),
    text!("randomStringUTF8", "Random characters of Unicode.", |rng: &mut StdRng, n, out: &mut Vec<u8>| {
        (0..n).for_each(|_| out.extend_from_slice(rng.random::<char>().encode_utf8(&mut [0; 4]).as_bytes()));
    }),
    Function {
        name: "randomFixedString",
        arity: (1, 1),
        syntax: "randomFixedString(length)",
        description: "Random bytes as a FixedString.",
        examples: &["SELECT length(randomFixedString(5))"],
        infer: |a| match a[0].constant.as_ref().and_then(Value::as_i128) {
            _ if !a[0].ty.is_integer() => Err(illegal(&a[0].ty, "randomFixedString")),
            Some(n) if (1..=FIXED_MOST).contains(&n) => Ok(Type::FixedString(n as u32)),
            Some(_) => {
                Err(Error::new(Code::ArgumentOutOfBound, "FixedString size must be positive, and not too large"))
            }
            None => {
                let text = "First argument for function randomFixedString must be constant";
                Err(Error::new(Code::IllegalColumn, text))
            }
        },
        eval: |c| {
            let Type::FixedString(width) = c.result else { return Err(illegal(c.result, "randomFixedString")) };
            let width = *width as usize;
            meter::room(c.rows.saturating_mul(2 * width + 24))?;
            let mut rng = generator(c);
            let one = |_| {
                let mut bytes = vec![0u8; width];
                rng.fill(&mut bytes[..]);
                bytes
            };
            fixed_array(width, (0..c.rows).map(one))
        },
        ..BASE
    },
];

/// Bytes of a FixedString at most, as in its type.
const FIXED_MOST: i128 = 0xff_ffff;

pub(super) fn distribution(args: &[Arg], name: &str, count: usize) -> Result<Type> {
    match args.iter().take(count).find(|a| !(a.ty.is_float() || a.ty.is_integer() && !a.ty.is_signed_integer())) {
        Some(other) => Err(illegal(&other.ty, name)),
        None => Ok(Type::Float64),
    }
}

/// The constant arguments, unless `wrong` says what is wrong with them.
pub(super) fn parameters<const N: usize>(
    call: &Call<'_>,
    name: &str,
    wrong: impl Fn(&[f64; N]) -> Option<&'static str>,
) -> Result<[f64; N]> {
    let mut all = [0.0; N];
    for (i, p) in all.iter_mut().enumerate() {
        if !call.is_const(i) {
            let text = format!("Parameter number {i} of function {name} must be constant");
            return Err(Error::new(Code::IllegalColumn, text));
        }
        *p = vals::<f64>(call, i)?.get(0);
    }
    match wrong(&all) {
        Some(text) => Err(Error::new(Code::BadArguments, format!("Arguments of function {name}: {text}"))),
        None => Ok(all),
    }
}

fn drawn<const N: usize>(
    call: &Call<'_>,
    parameters: [f64; N],
    one: impl Fn(&mut StdRng, [f64; N]) -> f64,
) -> Result<ArrayRef> {
    let mut rng = generator(call);
    Ok(array((0..call.rows).map(|_| one(&mut rng, parameters)).collect::<Vec<f64>>()))
}

fn deviation(p: &[f64; 2]) -> Option<&'static str> {
    (p[1] < 0.0).then_some("the deviation should not be negative")
}

/// Box and Muller's method.
pub(super) fn normal(rng: &mut StdRng, [mean, deviation]: [f64; 2]) -> f64 {
    let (u, v) = (1.0 - rng.random::<f64>(), rng.random::<f64>());
    mean + deviation * (-2.0 * u.ln()).sqrt() * (std::f64::consts::TAU * v).cos()
}

fn texts(call: &Call<'_>, name: &str, fill: impl Fn(&mut StdRng, usize, &mut Vec<u8>)) -> Result<ArrayRef> {
    let lengths = wide_vals(call, 0)?;
    let mut rng = generator(call);
    build(call.rows, |row, out| {
        let Ok(length) = u32::try_from(lengths.get(row)) else {
            return Err(Error::new(Code::TooLargeStringSize, format!("Too large string size in function {name}")));
        };
        meter::room((length as usize).saturating_mul(4))?;
        fill(&mut rng, length as usize, out);
        Ok(())
    })
}
