//! `formatReadableTimeDelta`: spans of time in words.

use super::datetime::no_constant_text;
use super::text::build;
use super::{Arg, Call};
use arrow::array::ArrayRef;
use olly_types::text::{write_float64, write_int};
use olly_types::{Code, Error, Result, Type, Value};

const SPANS: &[(&str, f64)] = &[
    ("years", 31_536_000.0),
    ("months", 2_635_200.0),
    ("days", 86_400.0),
    ("hours", 3_600.0),
    ("minutes", 60.0),
    ("seconds", 1.0),
    ("milliseconds", 1e-3),
    ("microseconds", 1e-6),
    ("nanoseconds", 1e-9),
];

/// Place of the seconds.
pub(super) const SECONDS: usize = 5;

/// The whole number nearest to a fraction's exact nanoseconds: the product alone may be rounded up to a half (1.5e-9 is less).
fn nanoseconds(fraction: f64) -> i128 {
    let product = fraction * 1e9;
    let is_less = fraction.mul_add(1e9, -product) < 0.0;
    (if is_less { product.next_down() } else { product }).round() as i128
}

pub(super) fn span_unit(arg: Option<&Arg>, default: usize) -> Result<usize> {
    let Some(arg) = arg else { return Ok(default) };
    match &arg.constant {
        Some(Value::Bytes(name)) if name.is_empty() => Ok(default),
        Some(Value::Bytes(name)) => {
            let place = SPANS.iter().position(|(n, _)| n.as_bytes() == &**name);
            place.ok_or_else(|| {
                Error::new(
                    Code::BadArguments,
                    format!(
                        "Unexpected unit ('{}') of function formatReadableTimeDelta",
                        String::from_utf8_lossy(name)
                    ),
                )
            })
        }
        _ => Err(no_constant_text(&arg.ty, "formatReadableTimeDelta")),
    }
}

pub(super) fn time_delta(call: &Call<'_>) -> Result<ArrayRef> {
    let unit = |i: usize, default: usize| -> Result<usize> {
        match if call.args.len() > i { call.constant(i)? } else { None } {
            Some(Value::Bytes(name)) => Ok(SPANS.iter().position(|(n, _)| n.as_bytes() == &*name).unwrap_or(default)),
            _ => Ok(default),
        }
    };
    let largest = unit(1, 0)?;
    let smallest = unit(2, if largest > SECONDS { SPANS.len() - 1 } else { SECONDS })?;
    let x = super::arithmetic::float_vals(call, 0)?;
    let seconds = match call.types[0].base() {
        Type::Interval(unit) => super::interval::nanoseconds(*unit) as f64 / 1e9,
        _ => 1.0,
    };
    // In nanoseconds, of which each unit is a whole number: a month is none of days.
    let per: Vec<i128> = SPANS.iter().map(|(_, seconds)| (seconds * 1e9).round() as i128).collect();
    build(call.rows, |r, out| {
        let value = x.get(r) * seconds;
        if !value.is_finite() {
            let text = if value.is_nan() {
                "nan"
            } else if value > 0.0 {
                "inf"
            } else {
                "-inf"
            };
            out.extend_from_slice(text.as_bytes());
            return Ok(());
        }
        if value < 0.0 {
            out.push(b'-');
        }
        if value.abs() + 1.0 == value.abs() {
            // Where one second more is the same float, nothing smaller than the largest unit is known.
            let (name, seconds) = SPANS.get(largest).copied().unwrap_or(("seconds", 1.0));
            write_float64((value.abs() / seconds).floor(), out);
            out.extend_from_slice(format!(" {name}").as_bytes());
            return Ok(());
        }
        if value == 0.0 && value.is_sign_negative() && smallest > SECONDS {
            // ClickHouse reads the digits of `-0.000` from its point on, which is as a digit two below 0.
            let unit = largest.max(SECONDS + 1);
            let n = 0u64.wrapping_sub(200 * 1_000u64.pow((unit - SECONDS - 1) as u32));
            let seconds = if largest <= SECONDS { "0 seconds and " } else { "" };
            out.extend_from_slice(format!("{seconds}{n} {}", SPANS[unit].0).as_bytes());
            return Ok(());
        }
        // Below a second in the nearest nanoseconds first, so that 0.29 seconds are 290 milliseconds. ClickHouse carries none over.
        let fraction = nanoseconds(value.abs().fract()) % 1_000_000_000;
        let mut left = value.abs() as i128 * 1_000_000_000 + fraction;
        // Where the last part begins, with its comma: that becomes `and`.
        let (mut parts, mut last) = (0, 0);
        for (i, (name, _)) in SPANS.iter().enumerate().take(smallest + 1).skip(largest) {
            let n = if left < per[i] { 0 } else { left / per[i] };
            left -= n * per[i];
            // Below a second something is always said about seconds, where nothing larger was.
            if n > 0 || (i == SECONDS && smallest > SECONDS && left >= per[smallest] && parts == 0) {
                last = out.len();
                out.extend_from_slice(if parts == 0 { b"" } else { b", " });
                write_int(n, out);
                out.push(b' ');
                out.extend_from_slice(if n == 1 { name.trim_end_matches('s') } else { name }.as_bytes());
                parts += 1;
            }
        }
        match parts {
            0 if smallest < SECONDS => {}
            0 if largest > SECONDS => out.extend_from_slice(format!("0 {}", SPANS[smallest].0).as_bytes()),
            0 => out.extend_from_slice(b"0 seconds"),
            1 => {}
            _ => drop(out.splice(last..=last, *b" and")),
        }
        Ok(())
    })
}
