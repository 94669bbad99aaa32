//! `a + b` of two states of an aggregate function, which merges them, and `a * n`, which merges a state with itself.

use super::num::{illegal, vals};
use super::text::build;
use super::{Arg, Call};
use crate::agg::combinator::state;
use crate::expr::meter;
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

/// The type of a sum, or nothing where the arguments are not two states.
pub(super) fn sum_type(a: &Type, b: &Type) -> Result<Option<Type>> {
    let (Type::AggregateFunction(x), Type::AggregateFunction(y)) = (a, b) else { return Ok(None) };
    if !state::same_states(x, y)? {
        let text = format!("Cannot add aggregate states of different functions: {a} and {b}");
        return Err(Error::new(Code::CannotAddDifferentStates, text));
    }
    Ok(Some(a.clone()))
}

/// The type of a product, or nothing where the arguments are not a state and an unsigned integer.
pub(super) fn product_type(a: &Arg, b: &Arg) -> Result<Option<Type>> {
    let (states, times) = if is_state(&a.ty) { (a, b) } else { (b, a) };
    if !is_state(&states.ty) || !times.ty.is_unsigned_integer() {
        return Ok(None);
    }
    if matches!(times.constant, None | Some(Value::Null)) {
        let ty = &times.ty;
        let text = format!("Illegal column {ty} of argument of aggregation state multiply. Should be integer constant");
        return Err(Error::new(Code::IllegalColumn, text));
    }
    Ok(Some(states.ty.clone()))
}

pub(super) fn is_state(ty: &Type) -> bool {
    matches!(ty, Type::AggregateFunction(_))
}

pub(super) fn sum(call: &Call<'_>) -> Result<ArrayRef> {
    merged(&call.array(0)?, &call.array(1)?, call.result)
}

/// By doubling, in ClickHouse's order: the rounding of floats depends on it.
pub(super) fn product(call: &Call<'_>) -> Result<ArrayRef> {
    let (states, number) = if call.types.first().is_some_and(is_state) { (0, 1) } else { (1, 0) };
    let mut times = if call.rows == 0 { 0 } else { vals::<u64>(call, number)?.get(0) };
    let mut power = call.array(states)?;
    // States of no rows.
    let mut out = build(call.rows, |_, _| Ok(()))?;
    while times > 0 {
        if times.is_multiple_of(2) {
            power = merged(&power, &power, call.result)?;
            times /= 2;
        } else {
            out = merged(&out, &power, call.result)?;
            times -= 1;
        }
    }
    Ok(out)
}

/// Of each row, the state of what its two states were made of.
fn merged(a: &ArrayRef, b: &ArrayRef, ty: &Type) -> Result<ArrayRef> {
    meter::tick()?;
    let mut states = state::merging(ty)?.ok_or_else(|| illegal(ty, "plus"))?.create()?;
    let groups: Vec<u32> = (0..a.len() as u32).collect();
    for column in [a, b] {
        states.update(&[Arc::clone(column)], &groups, groups.len())?;
    }
    states.finish(0, groups.len())
}
