//! How long the texts of a column are, told without the texts.

use super::column::KIND_VALUES;
use super::format::ColumnMeta;
use super::reader::{Holds, PartReader};
use super::source::Source;
use crate::cache::Form;
use crate::encode::{Allowance, MAX_PAGE, strings};
use crate::error::Result;
use arrow::array::{ArrayRef, AsArray, UInt64Array};
use arrow::buffer::OffsetBuffer;
use olly_types::Type;
use std::sync::Arc;

impl PartReader {
    /// Bytes of each text of a granule; None where its page has codes of a dictionary.
    pub(super) fn text_sizes(&self, column: &ColumnMeta, granule: usize, holds: &mut Holds) -> Result<Option<Source>> {
        let rows = self.rows_of(granule)?;
        let page = column.pages.get(granule)?;
        let key = self.key(page, Form::Sizes { rows: rows as u32 });
        if let Some(kept) = self.cache.get(&key) {
            holds.count(page);
            return Ok(Some(Source::Plain(Arc::new(UInt64Array::from(widened(&kept, rows))))));
        }
        let raw = self.page(page, holds)?;
        let (kind, mut get) = self.parts(page, &raw)?;
        if kind != KIND_VALUES {
            return Ok(None);
        }
        let sizes = self.at(page, strings::lengths(&mut get, rows, &mut Allowance::new(MAX_PAGE)))?;
        self.cache.put(key, &Arc::new(narrowed(&sizes)));
        Ok(Some(Source::Plain(Arc::new(UInt64Array::from(sizes)))))
    }
}

/// Each in one, two or eight bytes, as the greatest needs.
fn narrowed(sizes: &[u64]) -> Vec<u8> {
    match sizes.iter().fold(0, |all, size| all | size) {
        ..=0xff => sizes.iter().map(|size| *size as u8).collect(),
        0x100..=0xffff => sizes.iter().flat_map(|size| (*size as u16).to_le_bytes()).collect(),
        _ => sizes.iter().flat_map(|size| size.to_le_bytes()).collect(),
    }
}

fn widened(bytes: &[u8], rows: usize) -> Vec<u64> {
    match bytes.len().checked_div(rows) {
        Some(1) => bytes.iter().map(|size| u64::from(*size)).collect(),
        Some(2) => bytes.as_chunks().0.iter().map(|size| u64::from(u16::from_le_bytes(*size))).collect(),
        _ => bytes.as_chunks().0.iter().map(|size| u64::from_le_bytes(*size)).collect(),
    }
}

/// Bytes of each text, elements of each array or map of a stored column. None where it is kept by its distinct values.
pub(crate) fn of_stored(stored: &ArrayRef, ty: &Type) -> Option<Source> {
    let offsets = match ty {
        Type::String => stored.as_binary_opt::<i32>()?.offsets(),
        Type::Array(_) => stored.as_list_opt::<i32>()?.offsets(),
        Type::Map(..) => stored.as_struct_opt()?.columns().get(1)?.as_list_opt::<i32>()?.offsets(),
        _ => return None,
    };
    Some(Source::Plain(of_offsets(offsets)))
}

pub(super) fn of_offsets(offsets: &OffsetBuffer<i32>) -> ArrayRef {
    Arc::new(UInt64Array::from_iter_values(offsets.lengths().map(|l| l as u64)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_come_back_from_each_width() {
        for (sizes, bytes) in [(&[][..], 0), (&[0, 255], 2), (&[256, 3], 4), (&[65_535], 2), (&[1, 65_536], 16)] {
            let kept = narrowed(sizes);
            assert_eq!((kept.len(), widened(&kept, sizes.len())), (bytes, sizes.to_vec()));
        }
    }
}
