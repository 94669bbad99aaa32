//! Columns in buffers of their own, so that what is counted for them is what they hold.

use crate::expr::metered;
use crate::plan::udf::to_df;
use arrow::array::{
    Array, ArrayRef, AsArray, BinaryViewArray, ListArray, MapArray, RecordBatch, RecordBatchOptions, StructArray,
    make_array,
};
use arrow::buffer::{Buffer, OffsetBuffer};
use arrow::datatypes::{DataType, Schema, SchemaRef};
use arrow::error::ArrowError;
use datafusion::common::Result as DfResult;
use olly_types::batch::with_short_dictionaries;
use std::collections::HashMap;
use std::sync::Arc;

pub use olly_types::batch::held_bytes;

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
    schema.flattened_fields().iter().any(|field| matches!(field.data_type(), DataType::Dictionary(..)))
}

/// The batch without the dictionaries of all others that it was put together with.
pub(super) fn shortened(batch: RecordBatch) -> DfResult<RecordBatch> {
    changed(&batch, batch.schema_ref(), |column, _| with_short_dictionaries(column))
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
pub(super) fn with_own_elements(array: &ArrayRef) -> Result<ArrayRef, ArrowError> {
    fn inside(offsets: &[i32], all: &dyn Array) -> Result<(OffsetBuffer<i32>, ArrayRef), ArrowError> {
        let (from, to) = (offsets.first().copied().unwrap_or(0), offsets.last().copied().unwrap_or(0));
        let elements = with_own_elements(&all.slice(from as usize, (to - from) as usize))?;
        Ok((OffsetBuffer::new(offsets.iter().map(|offset| offset - from).collect()), elements))
    }
    let nulls = array.nulls().cloned();
    match array.data_type() {
        _ if !has_other_elements(array.as_ref()) => Ok(Arc::clone(array)),
        DataType::List(item) => {
            let list = array.as_list::<i32>();
            let (offsets, items) = inside(list.value_offsets(), list.values().as_ref())?;
            Ok(Arc::new(ListArray::try_new(Arc::clone(item), offsets, items, nulls)?))
        }
        DataType::Map(entry, sorted) => {
            let (offsets, entries) = inside(array.as_map().value_offsets(), array.as_map().entries())?;
            Ok(Arc::new(MapArray::try_new(Arc::clone(entry), offsets, entries.as_struct().clone(), nulls, *sorted)?))
        }
        DataType::Struct(fields) => {
            let parts = array.as_struct().columns().iter().map(with_own_elements).collect::<Result<_, _>>()?;
            Ok(Arc::new(StructArray::try_new(fields.clone(), parts, nulls)?))
        }
        _ => Ok(Arc::clone(array)),
    }
}

fn has_other_elements(array: &dyn Array) -> bool {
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

/// Whether a copy of each text would take more than the buffers that they stand in.
fn shares_bytes(texts: &BinaryViewArray) -> bool {
    texts.total_buffer_bytes_used() > distinct_buffers(texts).0.iter().map(Buffer::capacity).sum::<usize>()
}

/// Each buffer once, and the place there of each that the array names: one that was put together names them for each part.
fn distinct_buffers(texts: &BinaryViewArray) -> (Vec<Buffer>, Vec<u32>) {
    let (mut distinct, mut places) = (Vec::new(), Vec::new());
    let mut seen: HashMap<(*const u8, usize), u32> = HashMap::new();
    for buffer in texts.data_buffers() {
        let next = distinct.len() as u32;
        let place = *seen.entry((buffer.as_ptr(), buffer.len())).or_insert(next);
        if place == next {
            distinct.push(buffer.clone());
        }
        places.push(place);
    }
    (distinct, places)
}

/// The same texts in the same bytes, with each buffer named once.
fn with_distinct_buffers(texts: &BinaryViewArray) -> Result<BinaryViewArray, ArrowError> {
    let (buffers, places) = distinct_buffers(texts);
    if buffers.len() == places.len() {
        return Ok(texts.clone());
    }
    // The view of a text of more than 12 bytes has its buffer's number in its third word.
    let moved = |view: &u128| match places.get((*view >> 64) as u32 as usize) {
        Some(place) if (*view as u32) > 12 => (*view & !(u128::from(u32::MAX) << 64)) | (u128::from(*place) << 64),
        _ => *view,
    };
    let views: Vec<u128> = texts.views().iter().map(moved).collect();
    BinaryViewArray::try_new(views.into(), buffers, texts.nulls().cloned())
}

/// The array with views, however deep, of bytes of their own, unless they share fewer.
fn own_bytes(array: &ArrayRef) -> Result<ArrayRef, ArrowError> {
    if let Some(texts) = array.as_binary_view_opt() {
        let own = if shares_bytes(texts) { with_distinct_buffers(texts)? } else { texts.gc() };
        return Ok(Arc::new(own));
    }
    let data = array.to_data();
    if data.child_data().is_empty() {
        return Ok(Arc::clone(array));
    }
    let mut children = Vec::with_capacity(data.child_data().len());
    for child in data.child_data() {
        children.push(own_bytes(&make_array(child.clone()))?.to_data());
    }
    Ok(make_array(data.into_builder().child_data(children).build()?))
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
