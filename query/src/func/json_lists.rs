//! Arrays and maps of texts out of JSON, as views make attributes of each line of a log: written straight into their columns.
//!
//! Invariant: they equal what [`super::json_convert`] makes value by value.

use super::Call;
use super::array::{lists, offsets_of};
use super::coerce::coerce;
use super::json::{each, write_content, write_raw};
use super::json_value::Json;
use super::num::illegal;
use super::text_lists::Parts;
use crate::expr::internal;
use arrow::array::{ArrayRef, StructArray};
use arrow::datatypes::DataType;
use olly_types::{Result, Type};
use std::sync::Arc;

/// How many items each row has, and the columns that `push` fills with them, of the values at the paths that end before argument `to`.
fn columns<const N: usize>(
    call: &Call<'_>,
    to: usize,
    any_case: bool,
    mut push: impl FnMut(&Json, &mut [Parts; N]),
) -> Result<(Vec<usize>, [ArrayRef; N])> {
    let mut all = std::array::from_fn(|_| Parts::for_rows(call.rows));
    let lengths = each(call, to, any_case, |found| {
        if let Some((_, value)) = found {
            push(value, &mut all);
        }
        // All have got equally many.
        all.iter_mut().try_fold(0, |_, parts| parts.end_row())
    })?;
    Ok((lengths, all.map(Parts::finish)))
}

/// The names of the members that are `wanted`, and what `write` makes of their values.
fn members(
    call: &Call<'_>,
    to: usize,
    any_case: bool,
    wanted: impl Fn(&Json) -> bool,
    write: impl Fn(&Json, &mut Vec<u8>),
) -> Result<(Vec<usize>, [ArrayRef; 2])> {
    let mut text = Vec::new();
    columns(call, to, any_case, |found, [names, values]| {
        let Json::Object(members) = found else { return };
        for (name, value) in members.iter().filter(|(_, value)| wanted(value)) {
            text.clear();
            write(value, &mut text);
            names.push(name);
            values.push(&text);
        }
    })
}

fn pairs(ty: &Type, (lengths, sides): (Vec<usize>, [ArrayRef; 2])) -> Result<ArrayRef> {
    let Type::Array(pair) = ty else { return Err(illegal(ty, "JSONExtractKeysAndValues")) };
    let DataType::Struct(fields) = pair.carrier() else { return Err(illegal(ty, "JSONExtractKeysAndValues")) };
    lists(ty, lengths, Arc::new(StructArray::try_new(fields, sides.into(), None).map_err(internal)?))
}

pub(super) fn raw_items(call: &Call<'_>, any_case: bool) -> Result<ArrayRef> {
    let mut text = Vec::new();
    let (lengths, [texts]) = columns(call, call.args.len(), any_case, |found, [texts]| {
        let Json::Array(items) = found else { return };
        for item in items {
            text.clear();
            item.write(&mut text);
            texts.push(&text);
        }
    })?;
    lists(call.result, lengths, texts)
}

pub(super) fn keys(call: &Call<'_>, any_case: bool) -> Result<ArrayRef> {
    let (lengths, [names]) = columns(call, call.args.len(), any_case, |found, [names]| {
        if let Json::Object(members) = found {
            names.extend(members.iter().map(|(name, _)| name));
        }
    })?;
    lists(call.result, lengths, names)
}

pub(super) fn raw_pairs(call: &Call<'_>, any_case: bool) -> Result<ArrayRef> {
    pairs(call.result, members(call, call.args.len(), any_case, |_| true, write_raw)?)
}

/// `JSONExtractKeysAndValues(…, 'String')`, which leaves out members that are null.
pub(super) fn text_pairs(call: &Call<'_>, any_case: bool) -> Result<ArrayRef> {
    let is_there = |value: &Json| !matches!(value, Json::Null);
    pairs(call.result, members(call, call.args.len() - 1, any_case, is_there, write_content)?)
}

/// `JSONExtract(…, 'Map(String, String)')`, with LowCardinality or without.
pub(super) fn map(call: &Call<'_>, any_case: bool) -> Result<ArrayRef> {
    let (lengths, [names, values]) = members(call, call.args.len() - 1, any_case, |_| true, write_content)?;
    let plain = Type::map(Type::String, Type::String);
    let maps = super::map::build(&plain, offsets_of(lengths, names.len())?, names, values)?;
    coerce(&maps, &plain, call.result)
}
