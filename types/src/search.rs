//! One needle searched in all texts of a column.
//!
//! Invariant: a find that reaches over the end of a text counts for none.

use crate::views::SHORT;
use arrow::array::{BinaryViewArray, ByteView};
use memchr::memmem::Finder;
use std::ops::Range;

/// Whether each text contains the needle. To begin a search costs more than to go through a line of a log, so one search goes on
/// through the texts behind it in their buffer, up to its first find. None where the texts are less than half of their buffers.
pub fn containing(texts: &BinaryViewArray, needle: &Finder<'_>) -> Option<Vec<bool>> {
    let buffers = texts.data_buffers();
    let bytes: u64 = texts.lengths().map(u64::from).sum();
    if buffers.iter().map(|buffer| buffer.len() as u64).sum::<u64>() > 2 * bytes {
        return None;
    }
    // Of each buffer: where its last search began, and where it found the needle.
    let mut searched: Vec<Option<Range<usize>>> = vec![None; buffers.len()];
    let length = needle.needle().len();
    let has = |(row, view): (usize, &u128)| {
        let view = ByteView::from(*view);
        if (view.length as usize) < length {
            return false;
        }
        let (number, start) = (view.buffer_index as usize, view.offset as usize);
        let own = buffers.get(number).zip(searched.get_mut(number)).filter(|_| view.length as usize > SHORT);
        let found = match own {
            Some((_, Some(last))) if last.start <= start && start <= last.end => last.end,
            // Never back: no byte is searched again for each of the rows.
            Some((buffer, last)) if last.as_ref().is_none_or(|last| last.end < start) => {
                let behind = buffer.as_slice().get(start..).unwrap_or_default();
                let found = needle.find(behind).map_or(usize::MAX, |at| start + at);
                *last = Some(start..found);
                found
            }
            _ => return needle.find(texts.value(row)).is_some(),
        };
        found - start <= view.length as usize - length
    };
    Some(texts.views().iter().enumerate().map(has).collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use arrow::array::{AsArray, UInt32Array};

    #[test]
    fn a_search_through_a_buffer_finds_what_one_in_each_text_does() {
        let lines =
            ["it ends with a nee", "dle begins this one", "needle", "", "a needle and a needle", "nothing at all here"];
        let more = ["needle at the start", "at the end a needle", "aaaaaaaaaaaaa", "aaaaaaaaaaaab", "the last of them"];
        let plain = BinaryViewArray::from_iter_values(lines.into_iter().chain(more));
        let order = UInt32Array::from_iter_values((0..44).map(|row| (row * 7 + 4) % 11));
        let mixed = arrow::compute::take(&plain, &order, None).unwrap();
        for texts in [&plain, mixed.as_binary_view()] {
            for needle in ["needle", "aa", "aaaaaaaaaaaaa", "aaaaaaaaaaaaaa", "e", "them", "none", ""] {
                let finder = Finder::new(needle);
                let wanted: Vec<bool> = texts.iter().flatten().map(|text| finder.find(text).is_some()).collect();
                assert_eq!(containing(texts, &finder), Some(wanted), "{needle}");
            }
        }
        assert_eq!(containing(&plain.slice(0, 1), &Finder::new("a")), None);
    }
}
