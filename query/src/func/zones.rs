//! Time zones that are a column: a function that wants a constant one is called once for each.

use super::{Call, Column, registry};
use crate::expr::{eval_call, internal, repeat};
use arrow::array::{Array, ArrayRef, AsArray, UInt32Array};
use olly_types::text::Zone;
use olly_types::{Code, Error, Result, Value};
use std::collections::HashMap;

/// Arguments: the name of a function, then its own, of which the last is a String.
pub(super) fn each(call: &Call<'_>) -> Result<ArrayRef> {
    let name = call.constant(0)?;
    let function =
        name.as_ref().and_then(Value::as_bytes).and_then(|name| registry::find(std::str::from_utf8(name).ok()?));
    let function = function.ok_or_else(|| Error::new(Code::LogicalError, "__inZones of no function"))?;
    let last = call.args.len() - 1;
    let zones = call.array(last)?;
    let mut rows_of: HashMap<&[u8], Vec<u32>> = HashMap::new();
    for (zone, row) in zones.as_binary_view().iter().zip(0..) {
        rows_of.entry(zone.unwrap_or_default()).or_default().push(row);
    }
    let (mut made, mut places) = (vec![arrow::array::new_empty_array(&call.result.carrier())], vec![(0, 0); call.rows]);
    for (zone, rows) in rows_of {
        Zone::load(&String::from_utf8_lossy(zone))?;
        rows.iter().enumerate().for_each(|(i, row)| places[*row as usize] = (made.len(), i));
        let rows = UInt32Array::from(rows);
        let own = |arg: &Column| match arg {
            Column::Array(all) => crate::expr::metered::take(all, &rows).map(Column::Array).map_err(internal),
            constant => Ok(constant.clone()),
        };
        let mut args = call.args[1..last].iter().map(own).collect::<Result<Vec<_>>>()?;
        args.push(Column::Const(zones.slice(rows.value(0) as usize, 1)));
        made.push(match eval_call(function, &args, &call.types[1..], call.result, rows.len(), call.context)? {
            Column::Array(values) | Column::Const(values) => repeat(&values, rows.len())?,
            Column::Lambda(_) => return Err(Error::new(Code::LogicalError, "a function gave a lambda")),
        });
    }
    crate::expr::metered::interleave(&made.iter().map(AsRef::as_ref).collect::<Vec<&dyn Array>>(), &places)
        .map_err(internal)
}
