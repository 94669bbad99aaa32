//! Sizes and tests of experiments with two groups.

use super::num::{Vals, illegal, int_shape, vals};
use super::{Arg, Call, FUNCTION, Family, Function, Nulls};
use crate::agg::distributions::{normal_bound, not_below_normal};
use crate::agg::hypotheses::results;
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};

const BASE: Function = Function { family: Family::Math, nulls: Nulls::Own, ..FUNCTION };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "minSampleSizeContinuous",
        aliases: &["minSampleSizeContinous"],
        arity: (5, 5),
        syntax: "minSampleSizeContinuous(baseline, sigma, mde, power, alpha)",
        description: "How large each group must be to find a relative change of a mean, and the values between which a change is not found.",
        examples: &["SELECT tupleElement(minSampleSizeContinuous(112.25, 21.1, 0.03, 0.80, 0.05), 2)"],
        infer: |a| sizes_type(a, 2, Type::is_number, "minSampleSizeContinuous"),
        eval: |c| {
            let (mean, deviation) = (vals::<f64>(c, 0)?, vals::<f64>(c, 1)?);
            sizes(c, 2, |row, [change, power, alpha]| {
                let (mean, deviation) = (mean.get(row), deviation.get(row));
                if !mean.is_finite() || !deviation.is_finite() {
                    return [f64::NAN; 3];
                }
                let change = mean * change;
                let bounds = normal_bound(half(alpha)) - normal_bound(power);
                let size = 2.0 * (deviation * deviation) * (bounds * bounds) / (change * change);
                [size, mean - change, mean + change]
            })
        },
        ..BASE
    },
    Function {
        name: "minSampleSizeConversion",
        arity: (4, 4),
        syntax: "minSampleSizeConversion(baseline, mde, power, alpha)",
        description: "How large each group must be to find a change of a rate, and the rates between which a change is not found.",
        examples: &["SELECT tupleElement(minSampleSizeConversion(0.25, 0.03, 0.80, 0.05), 2)"],
        infer: |a| sizes_type(a, 1, Type::is_float, "minSampleSizeConversion"),
        eval: |c| {
            let rates = vals::<f64>(c, 0)?;
            sizes(c, 1, |row, [change, power, alpha]| {
                let rate = rates.get(row);
                if !rate.is_finite() {
                    return [f64::NAN; 3];
                }
                let variance = |rate: f64| rate * (1.0 - rate);
                let (other, middle) = (rate + change, (rate + rate + change) / 2.0);
                let root = normal_bound(half(alpha)) * (2.0 * variance(middle)).sqrt()
                    - normal_bound(power) * (variance(rate) + variance(other)).sqrt();
                [root * root / (change * change), rate - change, rate + change]
            })
        },
        ..BASE
    },
    Function {
        name: "proportionsZTest",
        arity: (6, 6),
        syntax: "proportionsZTest(successes_x, successes_y, trials_x, trials_y, confidence, 'pooled' or 'unpooled')",
        description: "The z-test of whether two rates are the same: statistic, probability, and the interval of their difference.",
        examples: &["SELECT round(tupleElement(proportionsZTest(10, 11, 100, 101, 0.95, 'unpooled'), 1), 9)"],
        infer: |a| {
            const NAME: &str = "proportionsZTest";
            if let Some(other) = a[..4].iter().find(|a| !matches!(int_shape(&a.ty), Some((false, _)))) {
                return Err(illegal(&other.ty, NAME));
            }
            if !a[4].ty.is_float() {
                return Err(illegal(&a[4].ty, NAME));
            }
            match &a[5].constant {
                Some(Value::Bytes(b)) if matches!(&**b, b"pooled" | b"unpooled") => {
                    Ok(named(&["z_statistic", "p_value", "confidence_interval_low", "confidence_interval_high"]))
                }
                Some(Value::Bytes(_)) => {
                    let text =
                        "The sixth argument of function proportionsZTest must be equal to `pooled` or `unpooled`";
                    Err(Error::new(Code::BadArguments, text))
                }
                _ => Err(illegal(&a[5].ty, NAME)),
            }
        },
        eval: proportions,
        ..BASE
    },
];

fn named(names: &[&str]) -> Type {
    Type::Tuple(names.iter().map(|name| (Some((*name).into()), Type::Float64)).collect())
}

/// Numbers of which those from `constants` on are the same for all rows.
fn sizes_type(args: &[Arg], constants: usize, takes: fn(&Type) -> bool, name: &str) -> Result<Type> {
    if let Some(other) = args.iter().find(|a| !takes(&a.ty)) {
        return Err(illegal(&other.ty, name));
    }
    if let Some(i) = (constants..args.len()).find(|i| args[*i].constant.is_none()) {
        let text = format!("Argument at index {i} for function {name} must be constant");
        return Err(Error::new(Code::IllegalColumn, text));
    }
    Ok(named(&["minimum_sample_size", "detect_range_lower", "detect_range_upper"]))
}

/// `f` of each row and of the three constants from argument `from` on; NaN where those are not between 0 and 1.
fn sizes(call: &Call<'_>, from: usize, f: impl Fn(usize, [f64; 3]) -> [f64; 3]) -> Result<ArrayRef> {
    if call.rows == 0 {
        return results::<3>(call.result, &[]);
    }
    let mut given = [0.0; 3];
    for (i, value) in given.iter_mut().enumerate() {
        *value = vals::<f64>(call, from + i)?.get(0);
    }
    // Less than the distance of numbers at 1 counts as 0.
    let possible = given.iter().all(|v| *v >= f64::EPSILON && *v <= 1.0 - f64::EPSILON);
    let rows: Vec<[f64; 3]> = (0..call.rows).map(|row| if possible { f(row, given) } else { [f64::NAN; 3] }).collect();
    results(call.result, &rows)
}

/// Half of a chance as what it leaves of 1, whose digits are fewer.
fn half(alpha: f64) -> f64 {
    1.0 - (1.0 - alpha / 2.0)
}

fn proportions(call: &Call<'_>) -> Result<ArrayRef> {
    let counts: Vec<Vals<f64>> = (0..4).map(|i| vals(call, i)).collect::<Result<_>>()?;
    let confidences = vals::<f64>(call, 4)?;
    let pooled = call.constant(5)? == Some(Value::bytes("pooled"));
    let test = |row: usize| {
        let [hits_x, hits_y, x, y] = [0, 1, 2, 3].map(|i| counts[i].get(row));
        let (rate_x, rate_y, confidence) = (hits_x / x, hits_y / y, confidences.get(row));
        if ![rate_x, rate_y].iter().all(|r| *r > 0.0 && *r <= 1.0) || !(0.0..=1.0).contains(&confidence) {
            return [f64::NAN; 4];
        }
        let by = rate_x - rate_y;
        let error = (rate_x * (1.0 - rate_x) / x + rate_y * (1.0 - rate_y) / y).sqrt();
        let rate = (hits_x + hits_y) / (x + y);
        let z = by / if pooled { (rate * (1.0 - rate) * (1.0 / x + 1.0 / y)).sqrt() } else { error };
        if !z.is_finite() {
            return [f64::NAN; 4];
        }
        let reach = normal_bound((1.0 - confidence) / 2.0) * error;
        [z, 2.0 * not_below_normal(z.abs()), by - reach, by + reach]
    };
    results(call.result, &(0..call.rows).map(test).collect::<Vec<[f64; 4]>>())
}
