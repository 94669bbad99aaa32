//! Functions that answer a value of another row: lag, lead, nth_value and their like.

use super::functions::bad;
use super::{LOOK_ROWS, Rows};
use crate::agg::combinator::Resolved;
use crate::expr::metered::{array_of, interleave, take};
use crate::expr::{internal, meter};
use crate::func::num::natives;
use arrow::array::{ArrayRef, UInt32Array};
use olly_types::{Code, Error, Result, Value};

/// No row.
pub(super) const NONE: u32 = u32::MAX;

/// The values at these places; where there is [`NONE`], the only one of `otherwise`, or its value of the row that asks.
pub(super) fn pick(values: &ArrayRef, at: Vec<u32>, otherwise: &ArrayRef) -> Result<ArrayRef> {
    if !at.contains(&NONE) {
        return take(values, &UInt32Array::from(at)).map_err(internal);
    }
    let other = |row: usize| if otherwise.len() == 1 { 0 } else { row };
    let places: Vec<(usize, usize)> =
        at.iter().enumerate().map(|(i, at)| if *at == NONE { (1, other(i)) } else { (0, *at as usize) }).collect();
    interleave(&[values.as_ref(), otherwise.as_ref()], &places).map_err(internal)
}

pub(super) fn before(call: &Resolved, rows: &Rows<'_>) -> Result<ArrayRef> {
    moved(call, rows, |row, offset| row.saturating_sub(offset))
}

pub(super) fn behind(call: &Resolved, rows: &Rows<'_>) -> Result<ArrayRef> {
    moved(call, rows, i64::saturating_add)
}

pub(super) fn nth(call: &Resolved, rows: &Rows<'_>) -> Result<ArrayRef> {
    if let Some(wrong) = offsets(rows)?.into_iter().flatten().find(|n| *n <= 0) {
        return Err(bad(format!("The offset for function nth_value must be in (1, {}], {wrong} given", i64::MAX)));
    }
    let starts = &rows.frames.start;
    moved(call, rows, |row, offset| i64::from(starts[row as usize]).saturating_add(offset - 1))
}

fn offsets(rows: &Rows<'_>) -> Result<Option<Vec<i64>>> {
    rows.args.get(1).map(natives::<i64>).transpose()
}

/// The first argument of the row that `to` finds by the row and its offset, if that is in the frame.
fn moved(call: &Resolved, rows: &Rows<'_>, to: impl Fn(i64, i64) -> i64) -> Result<ArrayRef> {
    let Some(values) = rows.args.first() else {
        return Err(Error::new(Code::LogicalError, format!("{} without an argument", call.name)));
    };
    let offsets = offsets(rows)?;
    let mut at = Vec::with_capacity(rows.len());
    for (row, (start, end)) in rows.frames.start.iter().zip(&rows.frames.end).enumerate() {
        let offset = offsets.as_ref().map_or(1, |o| o[row]);
        if offset < 0 {
            let text = format!("The offset for function {} must be in (0, {}], {offset} given", call.name, i64::MAX);
            return Err(bad(text));
        }
        let place = to(row as i64, offset);
        at.push(if place >= i64::from(*start) && place < i64::from(*end) { place as u32 } else { NONE });
        if row % LOOK_ROWS == 0 {
            meter::tick()?;
        }
    }
    match rows.args.get(2) {
        Some(default) => pick(values, at, default),
        None if !at.contains(&NONE) => pick(values, at, values),
        // An Enum is 0 there even without such a member: `lag(level) != level` holds in the first row.
        None => pick(values, at, &array_of(&[Value::blank_of(&call.result)], &call.result)?),
    }
}
