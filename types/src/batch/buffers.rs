//! The buffers of views of texts. An array that was put together names a buffer once for each part that had it.
//!
//! Invariant: no text is copied.

use super::nested::{is_or_holds, with_inner};
use arrow::array::{Array, ArrayRef, AsArray, BinaryViewArray};
use arrow::buffer::Buffer;
use arrow::error::ArrowError;
use std::sync::Arc;

/// Beyond so many buffers, to find the equal ones costs less than to pass all on.
const MANY: usize = 256;

fn address(buffer: &Buffer) -> (*const u8, usize) {
    (buffer.as_ptr(), buffer.len())
}

/// Each buffer once, in the order of their addresses.
pub(super) fn distinct_buffers(texts: &BinaryViewArray) -> Vec<&Buffer> {
    let mut all: Vec<&Buffer> = texts.data_buffers().iter().collect();
    all.sort_unstable_by_key(|buffer| address(buffer));
    all.dedup_by_key(|buffer| address(buffer));
    all
}

/// Whether a copy of each text would take more than the buffers that they stand in.
pub fn shares_bytes(texts: &BinaryViewArray) -> bool {
    texts.total_buffer_bytes_used() > distinct_buffers(texts).into_iter().map(Buffer::capacity).sum::<usize>()
}

/// The same texts in the same bytes, with each buffer named once.
pub fn with_distinct_buffers(texts: &BinaryViewArray) -> Result<BinaryViewArray, ArrowError> {
    let distinct = distinct_buffers(texts);
    if distinct.len() == texts.data_buffers().len() {
        return Ok(texts.clone());
    }
    let place = |buffer: &Buffer| distinct.partition_point(|other| address(other) < address(buffer)) as u32;
    let places: Vec<u32> = texts.data_buffers().iter().map(place).collect();
    // The view of a text of more than 12 bytes has its buffer's number in its third word.
    let moved = |view: &u128| match places.get((*view >> 64) as u32 as usize) {
        Some(place) if (*view as u32) > 12 => (*view & !(u128::from(u32::MAX) << 64)) | (u128::from(*place) << 64),
        _ => *view,
    };
    let views: Vec<u128> = texts.views().iter().map(moved).collect();
    let buffers: Vec<Buffer> = distinct.into_iter().cloned().collect();
    BinaryViewArray::try_new(views.into(), buffers, texts.nulls().cloned())
}

/// Whether texts in a carrier, however deep, name more than [`MANY`] buffers.
pub fn names_many_buffers(array: &dyn Array) -> bool {
    is_or_holds(array, |own| own.as_binary_view_opt().is_some_and(|texts| texts.data_buffers().len() > MANY))
}

/// The carrier with such texts [`with_distinct_buffers`]. Each batch that is cut from an array names all its buffers, and so their
/// number would multiply wherever batches are put together again.
pub fn with_few_buffers(array: &ArrayRef) -> Result<ArrayRef, ArrowError> {
    if !names_many_buffers(array.as_ref()) {
        return Ok(Arc::clone(array));
    }
    if let Some(texts) = array.as_binary_view_opt() {
        return Ok(Arc::new(with_distinct_buffers(texts)?));
    }
    with_inner(array, with_few_buffers)
}
