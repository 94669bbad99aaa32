//! Structs of Arrow and Parquet, and lists of them, where the table has a column for each field: `Events` as `Events.Name`.

use crate::block::Block;
use arrow::array::{ArrayRef, AsArray, ListArray};
use olly_types::ty::carrier_field;
use olly_types::{Code, Error, Result, Type};
use std::sync::Arc;

/// Puts their fields in the place of columns that are none of `wanted`, the table's, while these name fields of them.
pub(super) fn flatten(block: &mut Block, wanted: &[String]) -> Result<()> {
    let is_wanted = |name: &str| wanted.iter().any(|own| own == name);
    let holds_wanted =
        |name: &str| wanted.iter().any(|own| own.strip_prefix(name).is_some_and(|rest| rest.starts_with('.')));
    let mut left: Vec<_> = block.columns.drain(..).rev().collect();
    while let Some((name, ty, array)) = left.pop() {
        let found = if !is_wanted(&name) && holds_wanted(&name) { fields(&ty, &array)? } else { Vec::new() };
        if found.is_empty() {
            block.columns.extend(is_wanted(&name).then_some((name, ty, array)));
            continue;
        }
        let named = found.into_iter().map(|(field, ty, array)| (format!("{name}.{field}"), ty, array));
        left.extend(named.filter(|(name, ..)| is_wanted(name) || holds_wanted(name)));
    }
    Ok(())
}

/// The fields of a tuple; of an array of tuples, an array of each. None of other types.
fn fields(ty: &Type, array: &ArrayRef) -> Result<Vec<(Arc<str>, Type, ArrayRef)>> {
    match (ty, array.as_struct_opt(), array.as_list_opt::<i32>()) {
        (Type::Tuple(elements), Some(tuple), _) => {
            let all = elements.iter().zip(tuple.columns());
            Ok(all.filter_map(|((name, ty), values)| Some((name.clone()?, ty.clone(), Arc::clone(values)))).collect())
        }
        (Type::Array(item), _, Some(list)) => {
            let listed = |(name, ty, values): (Arc<str>, Type, ArrayRef)| {
                let list = ListArray::try_new(carrier_field("item", &ty), list.offsets().clone(), values, None)
                    .map_err(|e| Error::new(Code::IncorrectData, format!("field {name} of a list: {e}")))?;
                Ok((name, Type::array(ty), Arc::new(list) as ArrayRef))
            };
            fields(item, list.values())?.into_iter().map(listed).collect()
        }
        _ => Ok(Vec::new()),
    }
}
