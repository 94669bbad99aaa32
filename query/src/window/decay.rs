//! Functions of values and their times: sums that fade, and how fast a counter grows.

use super::functions::bad;
use super::{LOOK_ROWS, Rows};
use crate::agg::combinator::Resolved;
use crate::expr::meter;
use crate::func::num::{array, natives, ten_to};
use arrow::array::ArrayRef;
use olly_types::ty::IntervalUnit;
use olly_types::{Code, Error, Result, Type, Value};

fn is_number(ty: &Type) -> bool {
    ty.is_number() && *ty != Type::Bool || ty.is_decimal() || ty.is_wide()
}

fn is_time(ty: &Type) -> bool {
    matches!(ty, Type::DateTime(_) | Type::DateTime64(..))
}

fn counted(text: String) -> Error {
    Error::new(Code::NumberOfArgumentsDoesNotMatch, text)
}

/// `name(length)(value, time)`, or of the time alone.
pub(super) fn decayed_type(name: &str, arguments: usize, parameters: &[Value], args: &[Type]) -> Result<Type> {
    length(name, parameters)?;
    if args.len() != arguments {
        let many = if arguments == 1 { "one argument" } else { "two arguments" };
        return Err(counted(format!("Function {name} takes exactly {many}")));
    }
    match args {
        [value, _] if !is_number(value) => Err(bad(format!("Argument 0 must be a number, '{value}' given"))),
        [.., time] if !is_number(time) && !is_time(time) => {
            let text = format!("Argument {} must be DateTime, DateTime64 or a number, '{time}' given", arguments - 1);
            Err(bad(text))
        }
        _ => Ok(Type::Float64),
    }
}

/// The time in which a weight falls to 1/e.
fn length(name: &str, parameters: &[Value]) -> Result<f64> {
    match parameters {
        [Value::Float(f)] => Ok(*f),
        [Value::Bytes(_)] => Err(Error::new(Code::CannotConvertType, "Cannot convert String to double")),
        [v] => v.as_i128().map(|n| n as f64).ok_or_else(|| bad(format!("The parameter of {name} must be a number"))),
        _ => Err(counted(format!("Function {name} takes exactly one parameter"))),
    }
}

/// Argument `i` as floats.
fn floats(call: &Resolved, rows: &[ArrayRef], i: usize) -> Result<Vec<f64>> {
    let missing = || Error::new(Code::LogicalError, format!("argument {i} of {} is missing", call.name));
    let column = rows.get(i).ok_or_else(missing)?;
    if let Some(ty) = call.types.get(i).map(|ty| ty.base().unnamed()).filter(|ty| ty.is_wide()) {
        return crate::func::wide::floats(column, ty);
    }
    let mut values: Vec<f64> = natives(column)?;
    if let Some(scale) = call.types.get(i).and_then(|t| t.without_low_cardinality().scale()) {
        let unit = ten_to(scale);
        values.iter_mut().for_each(|v| *v /= unit);
    }
    Ok(values)
}

/// Counts steps of loops that take long where frames are long.
struct Steps(usize);

impl Steps {
    fn take(&mut self, n: u32) -> Result<()> {
        self.0 += n as usize;
        if self.0 > LOOK_ROWS {
            self.0 = 0;
            meter::tick()?;
        }
        Ok(())
    }
}

/// Sums of `value` as they have decayed by the time of the frame's last row. Where the frame moved on from that of the row above,
/// its sum is taken on: what left is taken off, what came is added.
fn sums(rows: &Rows<'_>, times: &[f64], value: impl Fn(usize) -> f64, length: f64) -> Result<Vec<f64>> {
    let mut out = Vec::with_capacity(rows.len());
    let mut steps = Steps(0);
    for p in rows.partitions.windows(2) {
        let (mut above, mut last) = ((p[0], p[0]), (0.0, 0.0));
        for row in p[0] as usize..p[1] as usize {
            let (start, end) = (rows.frames.start[row], rows.frames.end[row]);
            let mut sum = 0.0;
            if start < end {
                let now = times[end as usize - 1];
                let decay = |time: f64| pxfm::f_exp((time - now) / length);
                let term = |i: u32| decay(times[i as usize]) * value(i as usize);
                if above.0 <= start && start < above.1 && above.1 <= end {
                    (above.0..start).for_each(|i| sum -= term(i));
                    sum += decay(last.0) * last.1;
                    (above.1..end).for_each(|i| sum += term(i));
                    steps.take(start - above.0 + end - above.1)?;
                } else {
                    (start..end).for_each(|i| sum += term(i));
                    steps.take(end - start)?;
                }
                last = (now, sum);
            }
            out.push(sum);
            above = (start, end);
        }
    }
    Ok(out)
}

pub(super) fn sum(call: &Resolved, rows: &Rows<'_>) -> Result<ArrayRef> {
    let (values, times) = (floats(call, rows.args, 0)?, floats(call, rows.args, 1)?);
    Ok(array(sums(rows, &times, |i| values[i], length(&call.name, &call.parameters)?)?))
}

pub(super) fn count(call: &Resolved, rows: &Rows<'_>) -> Result<ArrayRef> {
    let times = floats(call, rows.args, 0)?;
    Ok(array(sums(rows, &times, |_| 1.0, length(&call.name, &call.parameters)?)?))
}

pub(super) fn avg(call: &Resolved, rows: &Rows<'_>) -> Result<ArrayRef> {
    let (values, times) = (floats(call, rows.args, 0)?, floats(call, rows.args, 1)?);
    let length = length(&call.name, &call.parameters)?;
    let weights = sums(rows, &times, |_| 1.0, length)?;
    let values = sums(rows, &times, |i| values[i], length)?;
    // An empty frame has no weight: NaN.
    Ok(array(values.iter().zip(weights).map(|(v, w)| v / w).collect::<Vec<f64>>()))
}

pub(super) fn max(call: &Resolved, rows: &Rows<'_>) -> Result<ArrayRef> {
    let (values, times) = (floats(call, rows.args, 0)?, floats(call, rows.args, 1)?);
    let length = length(&call.name, &call.parameters)?;
    let mut out = Vec::with_capacity(rows.len());
    let mut steps = Steps(0);
    for (start, end) in rows.frames.start.iter().zip(&rows.frames.end) {
        let frame = *start as usize..*end as usize;
        let Some(now) = times.get(frame.clone()).and_then(|t| t.last()).copied() else {
            out.push(f64::NAN);
            continue;
        };
        let mut most = f64::MIN;
        for i in frame {
            let (value, time) = (values[i], times[i]);
            // What is no greater before it decays is none behind.
            if value > most || time > now || most < 0.0 {
                let decayed = pxfm::f_exp((time - now) / length) * value;
                most = if decayed < most { most } else { decayed };
            }
        }
        out.push(most);
        steps.take(end - start)?;
    }
    Ok(array(out))
}

pub(super) fn derivative_type(parameters: &[Value], args: &[Type]) -> Result<Type> {
    if !parameters.is_empty() {
        return Err(bad("Function nonNegativeDerivative cannot be parameterized".into()));
    }
    let (value, time, interval) = match args {
        [value, time] => (value, time, None),
        [value, time, interval] => (value, time, Some(interval)),
        _ => return Err(counted("Function nonNegativeDerivative takes 2 or 3 arguments".into())),
    };
    if !is_number(value) {
        return Err(bad(format!("Argument 0 must be a number, '{value}' given")));
    }
    if !is_time(time) {
        return Err(bad(format!("Argument 1 must be DateTime or DateTime64, '{time}' given")));
    }
    match interval {
        None => Ok(Type::Float64),
        Some(Type::Interval(unit)) if seconds(*unit).is_some() => Ok(Type::Float64),
        Some(t @ Type::Interval(_)) => {
            let text = format!("The INTERVAL must be a week or shorter, '{t}' given");
            Err(Error::new(Code::IllegalTypeOfArgument, text))
        }
        Some(t) => Err(bad(format!("Argument 2 must be an INTERVAL, '{t}' given"))),
    }
}

/// None for units whose length is not always the same.
fn seconds(unit: IntervalUnit) -> Option<f64> {
    Some(match unit {
        IntervalUnit::Nanosecond => 1e-9,
        IntervalUnit::Microsecond => 1e-6,
        IntervalUnit::Millisecond => 1e-3,
        IntervalUnit::Second => 1.0,
        IntervalUnit::Minute => 60.0,
        IntervalUnit::Hour => 3600.0,
        IntervalUnit::Day => 86400.0,
        IntervalUnit::Week => 604_800.0,
        IntervalUnit::Month | IntervalUnit::Quarter | IntervalUnit::Year => return None,
    })
}

/// ClickHouse takes the row above whatever partition it is of, and so is it here.
pub(super) fn derivative(call: &Resolved, rows: &Rows<'_>) -> Result<ArrayRef> {
    let values = floats(call, rows.args, 0)?;
    let mut length = 1.0;
    if let (Some(Type::Interval(unit)), Some(many)) = (call.types.get(2), rows.args.get(2)) {
        length = seconds(*unit).unwrap_or(1.0) * natives::<f64>(many)?.first().copied().unwrap_or(1.0);
    }
    // Ticks, and how many a second has.
    let ticks = |args: &[ArrayRef]| args.get(1).map_or(Ok(Vec::new()), natives::<f64>);
    let unit = call.types.get(1).and_then(Type::scale).map_or(1.0, ten_to);
    let times = ticks(rows.args)?;
    let mut above = match rows.before {
        [] => None,
        before => floats(call, before, 0)?.first().copied().zip(ticks(before)?.first().copied()),
    };
    let mut out = Vec::with_capacity(rows.len());
    for (value, time) in values.into_iter().zip(times) {
        let speed = match above {
            Some((v, t)) if time > t => (value - v) * unit / (time - t) * length,
            _ => 0.0,
        };
        out.push(if speed >= 0.0 { speed } else { 0.0 });
        above = Some((value, time));
    }
    Ok(array(out))
}
