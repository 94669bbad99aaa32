//! Dates and times made of their parts.

use super::arithmetic::float_vals;
use super::num::*;
use super::{Arg, Call, Column};
use crate::time::{Offsets, temporal, zone_of};
use arrow::array::ArrayRef;
use olly_types::text::days_from_civil;
use olly_types::{Code, Error, Result, Type};

pub(super) fn numbers(args: &[Arg], to: usize, name: &str) -> Result<()> {
    match args.iter().take(to).find(|a| !(a.ty.is_number() || a.ty.is_decimal() || a.ty.is_wide())) {
        Some(a) => Err(illegal(&a.ty, name)),
        None => Ok(()),
    }
}

/// Argument `i` as ClickHouse reads a part: in a float of 32 bits.
fn part(call: &Call<'_>, i: usize) -> Result<Vals<f64>> {
    let narrow = |n: f64| f64::from(n as f32);
    Ok(float_vals(call, i)?.map(narrow))
}

/// Days since the epoch, of years that a type has; others are near ones. Parts are floats, as in ClickHouse: month 12.5 is none.
fn day_of(y: f64, m: f64, d: f64) -> Option<i64> {
    let good = (1.0..=12.0).contains(&m) && (1.0..=31.0).contains(&d);
    good.then(|| days_from_civil((y as i64).clamp(-1, 10_000), m as u8, 1) + d as i64 - 1)
}

pub(super) fn make_date(call: &Call<'_>) -> Result<ArrayRef> {
    let (y, m) = (part(call, 0)?, part(call, 1)?);
    let d = if call.args.len() > 2 { Some(part(call, 2)?) } else { None };
    let years = if *call.result == Type::Date { 1970.0..=2149.0 } else { 0.0..=9999.0 };
    let last = if *call.result == Type::Date { i64::from(u16::MAX) } else { days_from_civil(9999, 12, 31) };
    let ticks = (0..call.rows).map(|r| {
        let (y, m) = (y.get(r), m.get(r));
        let days = match &d {
            _ if !years.contains(&y) => None,
            Some(d) => day_of(y, m, d.get(r)),
            // ClickHouse knows no 366th day.
            None => (1.0..=365.0).contains(&m).then(|| days_from_civil(y as i64, 1, 1) + m as i64 - 1),
        };
        i128::from(days.filter(|d| *d <= last).unwrap_or(0))
    });
    Ok(temporal(ticks.collect(), call.result))
}

/// [`make_date`] of year, month and day, which a number has as its digits.
pub(super) fn date_of_digits(call: &Call<'_>) -> Result<ArrayRef> {
    let given = float_vals(call, 0)?;
    let whole = (0..call.rows).map(|r| match given.get(r) {
        // Rounded, halves upwards. What is beyond 32 bits becomes their first or last number, and neither is a date.
        n if n.is_finite() => Ok((n + 0.5) as u32),
        _ => Err(Error::new(
            Code::BadArguments,
            format!("Argument for function YYYYMMDDTo{} must be finite", call.result),
        )),
    });
    let whole = whole.collect::<Result<Vec<u32>>>()?;
    let digits = |of: fn(u32) -> u32| Column::Array(array(whole.iter().copied().map(of).collect::<Vec<u32>>()));
    let args = [digits(|n| n / 10_000), digits(|n| n / 100 % 100), digits(|n| n % 100)];
    let types = [Type::UInt32, Type::UInt32, Type::UInt32];
    make_date(&Call { args: &args, types: &types, result: call.result, rows: call.rows, context: call.context })
}

/// Year, month, day, hour, minute and second of each row, from the first six arguments.
fn parts(call: &Call<'_>) -> Result<impl Fn(usize) -> [f64; 6]> {
    let [y, mo, d, h, mi, s] = [0, 1, 2, 3, 4, 5].map(|i| part(call, i));
    let (y, mo, d, h, mi, s) = (y?, mo?, d?, h?, mi?, s?);
    Ok(move |r| [y.get(r), mo.get(r), d.get(r), h.get(r), mi.get(r), s.get(r)])
}

/// What parts make of a time.
pub(super) enum Made {
    /// They are parts of none, or of one before the first year.
    Nothing,
    /// Since the epoch.
    Seconds(i64),
    /// A time behind the last year.
    Beyond,
}

/// The time of year, month, day, hour, minute and second; days and what is below them may go beyond their unit.
pub(super) fn made([y, mo, d, h, mi, s]: [f64; 6], last: i64, offsets: &mut Offsets) -> Made {
    // A DateTime may begin in 1969: west of Greenwich, or by hours beyond its day.
    let first = if last > LAST_YEARS.0 { 1900.0 } else { 1969.0 };
    match day_of(y, mo, d).filter(|_| y >= first && [h, mi, s].iter().all(|n| (0.0..=99.0).contains(n))) {
        None => Made::Nothing,
        Some(_) if y as i64 > last || y > LAST_YEARS.1 as f64 => Made::Beyond,
        Some(days) => Made::Seconds(offsets.utc(days * 86_400 + h as i64 * 3600 + mi as i64 * 60 + s as i64)),
    }
}

/// The last years of DateTime and of DateTime64.
pub(super) const LAST_YEARS: (i64, i64) = (2106, 2299);

/// 1900-01-01 00:00:00 and 2299-12-31 23:59:59: what ClickHouse makes of parts of no DateTime64.
pub(super) fn ends(offsets: &mut Offsets) -> (i64, i64) {
    let mut start = |year| offsets.utc(days_from_civil(year, 1, 1) * 86_400);
    (start(1900), start(2300) - 1)
}

pub(super) fn make_time(call: &Call<'_>) -> Result<ArrayRef> {
    let parts = parts(call)?;
    let mut offsets = Offsets::new(zone_of(call.result, call.context)?);
    let seconds = (0..call.rows).map(|r| match made(parts(r), LAST_YEARS.0, &mut offsets) {
        Made::Nothing => 0,
        Made::Seconds(s) => i128::from(s.clamp(0, i64::from(u32::MAX))),
        Made::Beyond => i128::from(u32::MAX),
    });
    Ok(temporal(seconds.collect(), call.result))
}

pub(super) fn make_time64(call: &Call<'_>) -> Result<ArrayRef> {
    let Type::DateTime64(precision, _) = call.result else { return Err(illegal(call.result, "makeDateTime64")) };
    let scale = 10i128.pow(u32::from(*precision));
    let parts = parts(call)?;
    let fraction = if call.args.len() > 6 { float_vals(call, 6)? } else { Vals::One(0.0) };
    let mut offsets = Offsets::new(zone_of(call.result, call.context)?);
    let (first, last) = ends(&mut offsets);
    let mut out = Vec::with_capacity(call.rows);
    for r in 0..call.rows {
        let seconds = match made(parts(r), LAST_YEARS.1, &mut offsets) {
            _ if fraction.get(r).is_nan() => first,
            Made::Nothing => first,
            Made::Seconds(s) => s.clamp(first, last),
            Made::Beyond => last,
        };
        // ClickHouse's first DateTime64, also where the parts make none, and its last have fractions of their own.
        let fraction = match seconds {
            s if s == first => 0,
            s if s == last => scale - 1,
            _ => (fraction.get(r) as i128).clamp(0, scale - 1),
        };
        let ticks = i128::from(seconds) * scale + fraction;
        if i64::try_from(ticks).is_err() {
            return Err(Error::new(Code::DecimalOverflow, "Decimal math overflow"));
        }
        out.push(ticks);
    }
    Ok(temporal(out, call.result))
}
