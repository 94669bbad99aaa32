//! Columns of one Nested (`n.a`, `n.b`): their arrays have the same number of elements in each row.

use crate::expr::{internal, metered};
use crate::sql::display::quoted_ident;
use arrow::array::{Array, ArrayRef, AsArray, ListArray, UInt32Array};
use olly_types::schema::{ColumnDef, TableSchema};
use olly_types::text::quote;
use olly_types::ty::carrier_field;
use olly_types::value::array_of;
use olly_types::{Code, Error, Result, Type};
use std::sync::Arc;

/// `n` of an array column `n.a`.
pub(crate) fn structure(def: &ColumnDef) -> Option<&str> {
    structure_named(&def.name, &def.ty).filter(|_| !def.hidden)
}

/// The same of a column that is none of a table's.
pub(crate) fn structure_named<'a>(name: &'a str, ty: &Type) -> Option<&'a str> {
    let (nested, part) = name.split_once('.')?;
    (matches!(ty, Type::Array(_)) && !nested.is_empty() && !part.is_empty()).then_some(nested)
}

/// The expression of a column's value where nothing gives it one: what its type has, and in a Nested as many of that as `beside`, another
/// of its arrays, has elements.
pub(crate) fn blank(ty: &Type, beside: Option<&ColumnDef>) -> String {
    let of_type = |ty: &Type| format!("defaultValueOfTypeName({})", quote(&ty.to_string()));
    let (Some(other), Type::Array(item)) = (beside, ty) else { return of_type(ty) };
    let name = quoted_ident(&other.name);
    format!("arrayResize({}, length({name}), {})", of_type(ty), of_type(item))
}

/// What a column has that was left out beside others of its Nested: as many default elements as they have values.
pub(super) fn like_others(schema: &TableSchema, at: usize, arrays: &[Option<ArrayRef>]) -> Result<Option<ArrayRef>> {
    let Some(def) = schema.columns.get(at) else { return Ok(None) };
    let (Some(name), Type::Array(item)) = (structure(def), &def.ty) else { return Ok(None) };
    let mut others = schema.columns.iter().zip(arrays).filter(|(c, _)| structure(c) == Some(name));
    let Some(other) = others.find_map(|(_, a)| a.as_ref()?.as_list_opt::<i32>()) else { return Ok(None) };
    let one = array_of(&[crate::func::filler(item)], item)?;
    let items = metered::take(&one, &UInt32Array::from(vec![0; other.values().len()])).map_err(internal)?;
    let list = ListArray::try_new(carrier_field("item", item), other.offsets().clone(), items, None);
    Ok(Some(Arc::new(list.map_err(internal)?)))
}

/// # Errors
/// 190 where two columns of one Nested have arrays of different lengths in a row.
pub(super) fn check(schema: &TableSchema, arrays: &[Option<ArrayRef>]) -> Result<()> {
    let mut first: Vec<(&str, &ColumnDef, &ListArray)> = Vec::new();
    for (def, array) in schema.columns.iter().zip(arrays) {
        let (Some(name), Some(list)) = (structure(def), array.as_ref().and_then(|a| a.as_list_opt::<i32>())) else {
            continue;
        };
        let Some((_, other, before)) = first.iter().find(|(n, ..)| *n == name) else {
            first.push((name, def, list));
            continue;
        };
        let lengths = before.offsets().lengths().zip(list.offsets().lengths());
        if let Some((row, (a, b))) = lengths.enumerate().find(|(_, (a, b))| a != b) {
            let text = format!(
                "Elements '{}' and '{}' of Nested data structure '{name}' (Array columns) have different array sizes ({a} and {b} respectively) on row {row}",
                other.name, def.name
            );
            return Err(Error::new(Code::SizesOfArraysDoNotMatch, text));
        }
    }
    Ok(())
}
