//! Columns in buffers of their own, so that what is counted for them is what they hold.
//!
//! A dictionary can be too large for its rows in two ways: by the number of its values, which takes time ([`shortened`]), and by their
//! bytes, which a copy would take along ([`compact`]). [`compacted`] mends both.

use crate::expr::{internal, metered};
use crate::plan::udf::to_df;
use arrow::array::{Array, ArrayRef, AsArray, ListArray, MapArray, RecordBatch, RecordBatchOptions, StructArray};
use arrow::datatypes::{DataType, Schema, SchemaRef};
use arrow::error::ArrowError;
use datafusion::common::Result as DfResult;
use olly_types::batch::{
    has_dictionary, names_many_buffers, shares_bytes, spread_bytes, trimmed, value_bytes, with_distinct_buffers,
    with_distinct_values, with_few_buffers, with_inner, with_short_dictionaries,
};
use std::sync::Arc;

pub use olly_types::batch::held_bytes;

/// A dictionary of up to so many bytes is copied whole: that costs less than to find the values that its rows use.
const SPARE_BYTES: u64 = 16 << 10;

/// The batch in `schema`, with what `change` makes of each column and its type there.
pub(super) fn changed(
    batch: &RecordBatch,
    schema: &SchemaRef,
    change: impl Fn(&ArrayRef, &DataType) -> olly_types::Result<ArrayRef>,
) -> DfResult<RecordBatch> {
    let columns = batch.columns().iter().zip(schema.fields()).map(|(column, field)| change(column, field.data_type()));
    let columns = columns.collect::<olly_types::Result<_>>().map_err(to_df)?;
    let options = RecordBatchOptions::new().with_row_count(Some(batch.num_rows()));
    Ok(RecordBatch::try_new_with_options(Arc::clone(schema), columns, &options)?)
}

pub(super) fn has_dictionaries(schema: &Schema) -> bool {
    schema.fields().iter().any(|field| has_dictionary(field.data_type()))
}

/// The batch without dictionaries of far more values than it has rows: those of a whole part, or of all batches that it was put
/// together with. Nor does it name a buffer once for each of these.
pub(crate) fn shortened(mut batch: RecordBatch) -> DfResult<RecordBatch> {
    if batch.columns().iter().any(|column| names_many_buffers(column.as_ref())) {
        batch = changed(&batch, batch.schema_ref(), |column, _| with_few_buffers(column).map_err(internal))?;
    }
    if !has_dictionaries(batch.schema_ref()) {
        return Ok(batch);
    }
    changed(&batch, batch.schema_ref(), |column, ty| match has_dictionary(ty) {
        // Beside the elements of rows that were sliced off no dictionary would seem long.
        true => with_short_dictionaries(&with_own_elements(column).map_err(internal)?),
        false => Ok(Arc::clone(column)),
    })
}

/// The batch [`shortened`], and each column [`compact`]. A portion that kept the dictionary of a whole part would count for all of it:
/// portions would shrink to one row, and each would copy it.
pub(super) fn compacted(batch: &RecordBatch) -> DfResult<RecordBatch> {
    changed(&shortened(batch.clone())?, batch.schema_ref(), |column, _| compact(column).map_err(internal))
}

/// The rows of a slice in buffers of their own, so that operators which count buffers do not count the whole for each part.
pub fn compact(array: &ArrayRef) -> Result<ArrayRef, ArrowError> {
    if array.as_binary_view_opt().is_some_and(|views| !shares_bytes(views)) {
        return own_bytes(array);
    }
    let rows = arrow::array::UInt32Array::from_iter_values(0..array.len() as u32);
    own_bytes(&metered::take(with_own_elements(array)?.as_ref(), &rows)?)
}

/// The same rows in the same buffers, with no elements but theirs. A slice of arrays or maps has those of the whole: who changes its
/// elements changes all of these, and Arrow's `take` makes room for them.
pub fn with_own_elements(array: &ArrayRef) -> Result<ArrayRef, ArrowError> {
    let nulls = array.nulls().cloned();
    match array.data_type() {
        _ if !has_other_elements(array.as_ref()) => Ok(Arc::clone(array)),
        DataType::List(item) => {
            let list = array.as_list::<i32>();
            let (items, offsets) = trimmed(list.values(), list.offsets());
            Ok(Arc::new(ListArray::try_new(Arc::clone(item), offsets, with_own_elements(&items)?, nulls)?))
        }
        DataType::Map(entry, sorted) => {
            let (entries, offsets) = trimmed(array.as_map().entries(), array.as_map().offsets());
            let entries = with_own_elements(&entries)?;
            Ok(Arc::new(MapArray::try_new(Arc::clone(entry), offsets, entries.as_struct().clone(), nulls, *sorted)?))
        }
        DataType::Struct(fields) => {
            let parts = array.as_struct().columns().iter().map(with_own_elements).collect::<Result<_, _>>()?;
            Ok(Arc::new(StructArray::try_new(fields.clone(), parts, nulls)?))
        }
        _ => Ok(Arc::clone(array)),
    }
}

/// Whether [`with_own_elements`] has some to leave out.
pub(crate) fn has_other_elements(array: &dyn Array) -> bool {
    let inside = |offsets: &[i32], all: &dyn Array| {
        let own = offsets.first().zip(offsets.last()).map_or(0, |(from, to)| (to - from) as usize);
        own < all.len() || has_other_elements(all)
    };
    match array.data_type() {
        DataType::List(_) => inside(array.as_list::<i32>().value_offsets(), array.as_list::<i32>().values().as_ref()),
        DataType::Map(..) => inside(array.as_map().value_offsets(), array.as_map().entries()),
        DataType::Struct(_) => array.as_struct().columns().iter().any(|part| has_other_elements(part.as_ref())),
        _ => false,
    }
}

/// The array with views, however deep, of bytes of their own, unless they share fewer.
fn own_bytes(array: &ArrayRef) -> Result<ArrayRef, ArrowError> {
    if let Some(texts) = array.as_binary_view_opt() {
        let own = if shares_bytes(texts) { with_distinct_buffers(texts)? } else { texts.gc() };
        return Ok(Arc::new(own));
    }
    if is_mostly_unused(array.as_ref()) {
        let used = with_distinct_values(array).map_err(|e| ArrowError::ExternalError(Box::new(e)))?;
        return with_inner(&used, own_bytes);
    }
    with_inner(array, own_bytes)
}

/// Whether it is a dictionary of far more bytes than its rows have. Even a short one can be: a single value may have megabytes.
fn is_mostly_unused(array: &dyn Array) -> bool {
    let Some(coded) = array.as_any_dictionary_opt() else { return false };
    if coded.values().data_type().is_nested() {
        return false;
    }
    let all = value_bytes(coded.values());
    all > SPARE_BYTES && all > 2 * spread_bytes(array, 0, array.len())
}

#[cfg(test)]
mod tests {
    use super::*;
    use olly_types::value::array_of;
    use olly_types::{Type, Value};

    #[test]
    fn a_few_of_many_arrays_and_maps_get_no_room_for_the_elements_of_all() {
        let list = |i: u64| Value::Array([Value::UInt(i), Value::UInt(i + 1)].into());
        let lists = Type::array(Type::UInt64);
        let column = |ty: Type, row: &dyn Fn(u64) -> Value| array_of(&(0..10_000).map(row).collect::<Vec<_>>(), &ty);
        for all in [
            column(lists.clone(), &list),
            column(Type::array(lists.clone()), &|i| Value::Array([list(i)].into())),
            column(Type::map(Type::UInt64, lists.clone()), &|i| Value::Map([(Value::UInt(i), list(i))].into())),
            column(Type::tuple([lists]), &|i| Value::Tuple([list(i)].into())),
        ] {
            let some = all.unwrap().slice(5000, 10);
            let own = compact(&some).unwrap();
            assert_eq!(&own, &some);
            assert!(own.get_buffer_memory_size() < 4000, "{}", own.data_type());
        }
    }

    #[test]
    fn a_portion_has_no_copy_of_a_long_dictionary() {
        let text = |i: usize| Value::bytes(format!("a text of some length {i}"));
        let coded = Type::LowCardinality(Type::String.into());
        let column =
            |ty: Type, row: &dyn Fn(usize) -> Value| array_of(&(0..5000).map(row).collect::<Vec<_>>(), &ty).unwrap();
        let maps = column(Type::map(coded.clone(), Type::String), &|i| Value::Map([(text(i), text(0))].into()));
        let some = RecordBatch::try_from_iter([("s", column(coded, &text)), ("m", maps)]).unwrap().slice(2000, 10);
        let own = compacted(&some).unwrap();
        assert_eq!(own, some);
        assert!(own.columns().iter().map(held_bytes).sum::<u64>() < 4000);
    }

    #[test]
    fn rows_get_no_copy_of_a_wide_value_that_others_have() {
        let text = |i: usize| Value::bytes(if i == 0 { "x".repeat(100_000) } else { (i % 5).to_string() });
        let coded = Type::LowCardinality(Type::String.into());
        let column = |ty: Type, row: &dyn Fn(usize) -> Value| array_of(&(0..100).map(row).collect::<Vec<_>>(), &ty);
        for all in [
            column(coded.clone(), &text),
            column(Type::array(coded.clone()), &|i| Value::Array([text(i)].into())),
            column(Type::tuple([coded]), &|i| Value::Tuple([text(i)].into())),
        ] {
            let some = all.unwrap().slice(10, 50);
            let own = compact(&some).unwrap();
            assert_eq!(&own, &some);
            assert!(held_bytes(&own) < 4000, "{}", own.data_type());
        }
    }

    #[test]
    fn repeated_bytes_count_once_and_slices_as_what_they_show() {
        let long = Value::bytes("x".repeat(100_000));
        let one = array_of(std::slice::from_ref(&long), &Type::String).unwrap();
        let many = crate::expr::repeat(&one, 1000).unwrap();
        assert_eq!(held_bytes(&many), 116_000);
        assert_eq!(held_bytes(&compact(&many.slice(0, 500)).unwrap()), 108_000);
        let twice = compact(&arrow::compute::concat(&[many.as_ref(), many.as_ref()]).unwrap()).unwrap();
        assert_eq!(twice.as_binary_view().data_buffers().len(), 1);
        assert_eq!(twice.as_binary_view().value(1999), one.as_binary_view().value(0));
        let lists =
            array_of(&[Value::Array([long.clone(), long].into()), Value::Array([].into())], &Type::array(Type::String));
        let lists = lists.unwrap();
        assert_eq!(held_bytes(&lists), 2 * 100_016 + 8);
        assert_eq!(held_bytes(&lists.slice(1, 1)), 4);
        assert!(compact(&lists.slice(1, 1)).unwrap().get_buffer_memory_size() < 1000);
    }
}
