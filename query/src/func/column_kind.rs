//! What says or fixes how a column is held: its type's name, LowCardinality, constant or full.

use super::num::*;
use super::{Arg, Call, FUNCTION, Family, Function, LowCardinality, Nulls};
use crate::expr::{internal, metered};
use arrow::array::{Array, ArrayRef, AsArray, BinaryViewBuilder, UInt32Array};
use olly_types::{Result, Type, Value};
use std::sync::Arc;

const BASE: Function = Function { family: Family::Conversion, arity: (1, 1), ..FUNCTION };
const PLAIN: Function = Function { nulls: Nulls::Own, low_cardinality: LowCardinality::Own, ..BASE };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "toTypeName",
        sees_nothing: true,
        of_type_alone: true,
        family: Family::Other,
        syntax: "toTypeName(x)",
        description: "Name of the value's type.",
        examples: &["SELECT toTypeName(1)"],
        infer: |_| Ok(Type::String),
        eval: type_name,
        ..PLAIN
    },
    Function {
        name: "toLowCardinality",
        syntax: "toLowCardinality(x)",
        description: "The value as LowCardinality.",
        examples: &["SELECT toLowCardinality('a')"],
        infer: low_cardinality_type,
        eval: to_low_cardinality,
        ..PLAIN
    },
    Function {
        name: "lowCardinalityKeys",
        volatile: Some(true),
        syntax: "lowCardinalityKeys(x)",
        description: "The distinct values of a LowCardinality column's block, the default first.",
        examples: &["SELECT lowCardinalityKeys(toLowCardinality('a'))"],
        infer: |a| match &a[0].ty {
            Type::LowCardinality(t) => Ok((**t).clone()),
            t => Err(illegal(t, "lowCardinalityKeys")),
        },
        eval: low_cardinality_keys,
        ..PLAIN
    },
    Function {
        name: "materialize",
        family: Family::Other,
        deterministic: true,
        syntax: "materialize(x)",
        description: "A constant as a full column.",
        examples: &["SELECT materialize(1)"],
        never_fails: true,
        never_constant: |_| true,
        infer: |a| Ok(a[0].ty.clone()),
        eval: |c| c.array(0),
        ..PLAIN
    },
    Function {
        name: "identity",
        family: Family::Other,
        syntax: "identity(x)",
        description: "The value.",
        examples: &["SELECT identity(1)"],
        never_fails: true,
        never_constant: |_| true,
        infer: |a| Ok(a[0].ty.clone()),
        eval: |c| c.array(0),
        ..PLAIN
    },
];

fn type_name(call: &Call<'_>) -> Result<ArrayRef> {
    let ty = &call.types[0];
    let name = if call.context.formats.one_line_types { ty.to_string() } else { pretty_type(ty) };
    let mut b = BinaryViewBuilder::with_capacity(call.rows);
    (0..call.rows).for_each(|_| b.append_value(name.as_bytes()));
    Ok(Arc::new(b.finish()))
}

/// A type's name with each element of a named tuple on a line of its own.
pub(crate) fn pretty_type(ty: &Type) -> String {
    pretty(ty, 0)
}

fn pretty(ty: &Type, depth: usize) -> String {
    match ty {
        Type::Array(t) => format!("Array({})", pretty(t, depth)),
        Type::Map(k, v) => format!("Map({}, {})", pretty(k, depth), pretty(v, depth)),
        Type::Tuple(elements) if elements.iter().any(|(n, _)| n.is_some()) => {
            let indent = " ".repeat(4 * (depth + 1));
            let lines: Vec<String> = elements
                .iter()
                .map(|(name, t)| {
                    // The element's name as the type's own text quotes it.
                    let alone = Type::Tuple([(name.clone(), Type::UInt8)].into()).to_string();
                    let name = alone.trim_start_matches("Tuple(").trim_end_matches("UInt8)");
                    format!("\n{indent}{name}{}", pretty(t, depth + 1))
                })
                .collect();
            format!("Tuple({})", lines.join(","))
        }
        Type::Tuple(elements) => {
            let parts: Vec<String> = elements.iter().map(|(_, t)| pretty(t, depth)).collect();
            format!("Tuple({})", parts.join(", "))
        }
        other => other.to_string(),
    }
}

fn low_cardinality_type(args: &[Arg]) -> Result<Type> {
    match &args[0].ty {
        t @ Type::LowCardinality(_) => Ok(t.clone()),
        t if t.can_be_low_cardinality() => Ok(Type::low_cardinality(t.clone())),
        t => Err(illegal(t, "toLowCardinality")),
    }
}

/// The LowCardinality carrier of values that were computed. ClickHouse takes -0 among them for the 0 that each of its dictionaries
/// begins with; where it reads data it keeps the sign.
pub(crate) fn as_low_cardinality(values: &ArrayRef, inner: &Type) -> Result<ArrayRef> {
    let one_zero = super::num::changed_floats(values, |f| f + 0.0);
    olly_types::batch::dictionary_of(one_zero.as_ref().unwrap_or(values), inner)
}

fn to_low_cardinality(call: &Call<'_>) -> Result<ArrayRef> {
    match (&call.types[0], call.result) {
        (Type::LowCardinality(_), _) => call.array(0),
        (_, Type::LowCardinality(t)) => as_low_cardinality(&call.array(0)?, t),
        (t, _) => Err(illegal(t, "toLowCardinality")),
    }
}

/// The values of a dictionary, one a row: the default (NULL before it), then the others as they were met, then defaults again.
///
/// ClickHouse leaves out the last ones where there are fewer rows than values. Blocks have fewer rows here, so the leading defaults
/// give way instead: whoever asks for the distinct ones (as HyperDX does for the keys of maps) gets all values.
fn low_cardinality_keys(call: &Call<'_>) -> Result<ArrayRef> {
    let column = call.array(0)?;
    let dictionary = column.as_any_dictionary_opt().ok_or_else(|| illegal(&call.types[0], "lowCardinalityKeys"))?;
    let default = Value::default_of(call.result.base());
    let lead = if call.result.is_nullable() { vec![Value::Null, default.clone()] } else { vec![default.clone()] };
    if call.is_const(0) {
        return metered::array_of(&vec![lead[0].clone(); call.rows], call.result);
    }
    let mut met = vec![false; dictionary.values().len()];
    let (mut leading, mut values) = (vec![column.null_count() > 0, false], Vec::new());
    // Arrow has no places in a dictionary without values: every row is NULL.
    let places = if met.is_empty() { Vec::new() } else { dictionary.normalized_keys() };
    for (row, place) in places.into_iter().enumerate() {
        if met.get(place) == Some(&false) && column.is_valid(row) {
            met[place] = true;
            let value = metered::value_at(dictionary.values(), place, call.result)?;
            if value == default { leading[1] = true } else { values.push(value) }
        }
    }
    // Each value that was met has a row; what is left is there for defaults that were not.
    let leading = &leading[leading.len() - lead.len()..];
    let mut spare = call.rows - values.len() - leading.iter().filter(|m| **m).count();
    let mut out = Vec::new();
    for (value, met) in lead.into_iter().zip(leading) {
        if *met || spare > 0 {
            spare -= usize::from(!met);
            out.push(value);
        }
    }
    out.extend(values);
    let behind = out.len() as u32;
    out.push(default);
    let places = UInt32Array::from_iter_values((0..call.rows as u32).map(|row| row.min(behind)));
    metered::take(&metered::array_of(&out, call.result)?, &places).map_err(internal)
}
