//! Floats that ClickHouse makes by way of x86's long double, which has 64 bits of mantissa. They are rounded twice, so that one in some
//! 2,000 is not the nearest Float64 (source: ClickHouse `base/base/wide_integer_impl.h`, `base/base/shift10.cpp`; checked against chDB 26.9).

use std::iter::successors;
use std::sync::LazyLock;

/// A number rounded to 64 bits, halves to the even one: these (2^64 where all were set), and how many bits are dropped behind them.
fn cut(n: u128) -> (u128, u32) {
    let drop = (128 - n.leading_zeros()).saturating_sub(64);
    if drop == 0 {
        return (n, 0);
    }
    let (kept, rest, half) = (n >> drop, n & !(u128::MAX << drop), 1u128 << (drop - 1));
    (kept + u128::from(rest > half || rest == half && kept & 1 == 1), drop)
}

/// What a long double keeps of a number.
pub(super) fn rounded(n: u128) -> u128 {
    let (kept, drop) = cut(n);
    kept << drop
}

/// `n` times two to the `power`, which is within ±1,900.
pub(super) fn scaled(n: u128, power: i32) -> f64 {
    let two_to = |power: i32| f64::from_bits(((power + 1023) as u64) << 52);
    let (kept, drop) = cut(n);
    let power = power + drop as i32;
    // Half of the power is a Float64 also where all of it is none.
    kept.min(u128::from(u64::MAX)) as u64 as f64 * two_to(power / 2) * two_to(power - power / 2)
}

/// The digits of a Decimal128.
pub(super) fn of_i128(n: i128) -> f64 {
    i64::try_from(n).map_or_else(|_| scaled(n.unsigned_abs(), 0).copysign(n.signum() as f64), |n| n as f64)
}

/// The least and the greatest power of ten that is a Float64.
const LEAST: i64 = -323;
const GREATEST: i64 = 308;

/// These powers and those between them as long doubles: a mantissa, and a power of two.
static POWERS: LazyLock<Vec<(u64, i32)>> = LazyLock::new(|| {
    // Of 124 bits, so that a step has room and what all steps cut off stays far below the 64 that count.
    let normal = |n: u128, power: i32| {
        let excess = 4 - n.leading_zeros();
        Some((n >> excess, power + excess as i32))
    };
    let one = Some((1u128 << 123, -123));
    let down = successors(one, |&(n, power)| normal((n << 4) / 10, power - 4)).skip(1);
    let mut all: Vec<(u128, i32)> = down.take(LEAST.unsigned_abs() as usize).collect();
    all.reverse();
    all.extend(successors(one, |&(n, power)| normal(n * 10, power)).take(GREATEST as usize + 1));
    all.into_iter().map(|(n, power)| (cut(n).0 as u64, power + 60)).collect()
});

/// `n` times ten to the `power`.
pub(super) fn shifted(n: u64, power: i64) -> f64 {
    match usize::try_from(power - LEAST).map(|at| POWERS.get(at)) {
        Ok(Some(&(mantissa, two))) => scaled(u128::from(n) * u128::from(mantissa), two),
        Ok(None) => n as f64 * f64::INFINITY,
        Err(_) => 0.0,
    }
}
