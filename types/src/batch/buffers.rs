//! The buffers of views of texts. An array that was put together names a buffer once for each part that had it.
//!
//! Invariant: no text is copied.

use arrow::array::{Array, BinaryViewArray};
use arrow::buffer::Buffer;
use arrow::error::ArrowError;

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
