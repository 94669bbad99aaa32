//! Distributions that tests of hypotheses compare with.

use std::f64::consts::{PI, SQRT_2};

/// The probability of a standard normal number above `z`.
pub fn above_normal(z: f64) -> f64 {
    0.5 * libm::erfc(z / SQRT_2)
}

/// The same as some of ClickHouse's tests have it: 1 less the other side, so that small probabilities lose digits, and become 0.
pub fn not_below_normal(z: f64) -> f64 {
    1.0 - above_normal(-z)
}

/// The number above which a standard normal one is with this probability; NaN for what is none.
pub fn normal_bound(probability: f64) -> f64 {
    match probability {
        0.0 => return f64::INFINITY,
        1.0 => return f64::NEG_INFINITY,
        p if p > 0.5 => return -normal_bound(1.0 - p),
        _ => {}
    }
    // A start that is off by 4.5e-4 at most (Abramowitz, Stegun, "Handbook of Mathematical Functions", 26.2.23), then Halley's steps.
    let t = (-2.0 * probability.ln()).sqrt();
    let below = 1.0 + t * (1.432788 + t * (0.189269 + t * 0.001308));
    let mut z = t - (2.515517 + t * (0.802853 + t * 0.010328)) / below;
    for _ in 0..3 {
        let off = (above_normal(z) - probability) * (2.0 * PI).sqrt() * (z * z / 2.0).exp();
        z += off / (1.0 - z * off / 2.0);
    }
    z
}

/// The probability of a number beyond `t` or `-t` in Student's distribution.
pub fn beyond_student(t: f64, freedom: f64) -> f64 {
    let square = t * t;
    beta(freedom / (freedom + square), square / (freedom + square), freedom / 2.0, 0.5)
}

/// The probability of a number above `f` in Fisher's distribution.
pub fn above_fisher(f: f64, between: f64, within: f64) -> f64 {
    let all = within + between * f;
    beta(within / all, between * f / all, within / 2.0, between / 2.0)
}

/// The `t` beyond which a number of Student's distribution is with this probability.
pub fn student_bound(probability: f64, freedom: f64) -> f64 {
    let (mut low, mut high) = (0.0, 1.0);
    while beyond_student(high, freedom) > probability && high < f64::MAX / 2.0 {
        (low, high) = (high, high * 2.0);
    }
    loop {
        let middle = low + (high - low) / 2.0;
        if middle <= low || middle >= high {
            return middle;
        }
        if beyond_student(middle, freedom) > probability {
            low = middle;
        } else {
            high = middle;
        }
    }
}

/// The regularised incomplete beta function of `x`, where `rest` is `1 - x`.
fn beta(x: f64, rest: f64, a: f64, b: f64) -> f64 {
    if x <= 0.0 {
        return 0.0;
    }
    if rest <= 0.0 {
        return 1.0;
    }
    // The fraction converges fast on one side only. That is chosen once: rounded, `x` and `rest` may both lie beyond their borders.
    if x > (a + 1.0) / (a + b + 2.0) { 1.0 - by_fraction(rest, x, b, a) } else { by_fraction(x, rest, a, b) }
}

fn by_fraction(x: f64, rest: f64, a: f64, b: f64) -> f64 {
    let scale = libm::lgamma(a + b) - libm::lgamma(a) - libm::lgamma(b) + a * x.ln() + b * rest.ln();
    scale.exp() / (a * fraction(x, a, b))
}

/// Its continued fraction (Lentz's method as in Thompson, Barnett, "Coulomb and Bessel Functions of Complex Arguments and Order").
fn fraction(x: f64, a: f64, b: f64) -> f64 {
    const TINY: f64 = 1e-300;
    const STEPS: u32 = 10_000;
    let apart = |v: f64| if v.abs() < TINY { TINY } else { v };
    let (mut value, mut c, mut d) = (1.0, 1.0, 0.0);
    for step in 1..STEPS {
        let m = f64::from(step / 2);
        let term = if step % 2 == 0 {
            m * (b - m) * x / ((a + 2.0 * m - 1.0) * (a + 2.0 * m))
        } else {
            -(a + m) * (a + b + m) * x / ((a + 2.0 * m) * (a + 2.0 * m + 1.0))
        };
        d = 1.0 / apart(1.0 + term * d);
        c = apart(1.0 + term / c);
        value *= c * d;
        if (c * d - 1.0).abs() < f64::EPSILON {
            break;
        }
    }
    value
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn known_values() {
        let near = |a: f64, b: f64| assert!((a - b).abs() < 1e-12 * b.abs().max(1.0), "{a} is not {b}");
        near(above_normal(0.0), 0.5);
        near(above_normal(1.959963984540054), 0.025);
        near(normal_bound(0.025), 1.959963984540054);
        near(normal_bound(0.8), -0.8416212335729143);
        near(normal_bound(0.5), 0.0);
        assert!(normal_bound(-0.1).is_nan() && normal_bound(1.5).is_nan() && normal_bound(0.0) == f64::INFINITY);
        // With one degree of freedom it is Cauchy's distribution.
        near(beyond_student(1.0, 1.0), 0.5);
        near(beyond_student(0.0, 7.0), 1.0);
        near(beyond_student(2.228138851986274, 10.0), 0.05);
        near(student_bound(0.5, 1.0), 1.0);
        // With one degree of freedom between the groups it is the square of Student's.
        near(above_fisher(4.0, 1.0, 10.0), beyond_student(2.0, 10.0));
        near(student_bound(0.05, 10.0), 2.228138851986274);
        // On the border between the fraction's sides.
        near(above_fisher(2.0 / 3.0, 2.0, 1.0), (3.0f64 / 7.0).sqrt());
    }
}
