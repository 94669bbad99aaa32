//! Columns of byte strings made text by text, in Arrow's form of views: a short text stands in its view, the others in buffers
//! beside them.
//!
//! Invariant: every view that is made here shows bytes that are there, so that no column has to be looked through again.

use crate::error::{Code, Error, Result};
use arrow::array::{Array, ArrayRef, AsArray, BinaryArray, BinaryViewArray, UInt32Array, make_array};
use arrow::buffer::{BooleanBuffer, Buffer, NullBuffer, ScalarBuffer};
use std::sync::Arc;

/// Bytes of texts after which a buffer is closed and the next one begun.
const BLOCK: usize = 1 << 20;

/// The longest text that stands in its view.
pub const SHORT: usize = 12;

/// The view of a text that begins at `offset` of a buffer.
#[inline(always)]
pub fn view(text: &[u8], buffer: u32, offset: u32) -> u128 {
    let length = u128::from(text.len() as u32);
    match text.first_chunk::<4>() {
        Some(prefix) if text.len() > SHORT => {
            let place = u128::from(buffer) << 64 | u128::from(offset) << 96;
            length | u128::from(u32::from_le_bytes(*prefix)) << 32 | place
        }
        _ => length | packed(text) << 32,
    }
}

/// The [`view`] of a text in the first buffer, whose bytes these are; of an empty one where they have no such places. A short text is
/// read together with what follows it: a branch by its length would be guessed wrong for most rows of ids and numbers.
#[inline(always)]
pub fn view_in(bytes: &[u8], from: usize, to: usize) -> u128 {
    /// By the length of a text, its bits.
    const OWN: [u128; SHORT + 1] = {
        let (mut all, mut length) = ([0; SHORT + 1], 1);
        while length <= SHORT {
            all[length] = (1 << (8 * length)) - 1;
            length += 1;
        }
        all
    };
    let text = bytes.get(from..to).unwrap_or_default();
    match (OWN.get(text.len()), bytes.get(from..).and_then(<[u8]>::first_chunk::<16>)) {
        (Some(own), Some(more)) => text.len() as u128 | (u128::from_le_bytes(*more) & own) << 32,
        _ => view(text, 0, from as u32),
    }
}

/// The bytes of a short text as a number. The two parts that longer ones are read in overlap: what both have is the same.
#[inline(always)]
fn packed(text: &[u8]) -> u128 {
    if let (Some(first), Some(last)) = (text.first_chunk::<8>(), text.last_chunk::<8>()) {
        let behind = 8 * (text.len() - 8);
        return u128::from(u64::from_le_bytes(*first)) | u128::from(u64::from_le_bytes(*last)) << behind;
    }
    if let (Some(first), Some(last)) = (text.first_chunk::<4>(), text.last_chunk::<4>()) {
        let behind = 8 * (text.len() - 4);
        return u128::from(u32::from_le_bytes(*first)) | u128::from(u32::from_le_bytes(*last)) << behind;
    }
    match *text {
        [a, b, c] => u128::from(u32::from_le_bytes([a, b, c, 0])),
        [a, b] => u128::from(u16::from_le_bytes([a, b])),
        [a] => u128::from(a),
        _ => 0,
    }
}

/// Texts on their way into a column.
#[derive(Debug, Default)]
pub struct TextColumn {
    views: Vec<u128>,
    closed: Vec<Buffer>,
    /// The last buffer, and at its end the text that is being written.
    open: Vec<u8>,
    /// Where that text begins.
    start: usize,
}

impl TextColumn {
    /// For so many texts of so many bytes in all, about.
    pub fn with_capacity(rows: usize, bytes: usize) -> TextColumn {
        let open = Vec::with_capacity(bytes.min(2 * BLOCK));
        TextColumn { views: Vec::with_capacity(rows), open, ..TextColumn::default() }
    }

    pub fn len(&self) -> usize {
        self.views.len()
    }

    pub fn is_empty(&self) -> bool {
        self.views.is_empty()
    }

    /// The place of the next text: what is appended here until [`TextColumn::end`].
    #[inline]
    pub fn text(&mut self) -> &mut Vec<u8> {
        &mut self.open
    }

    /// Ends the text that was written.
    ///
    /// # Errors
    /// 131 for one of more than 4 GiB.
    #[inline(always)]
    pub fn end(&mut self) -> Result<()> {
        let text = self.open.get(self.start..).unwrap_or_default();
        if u32::try_from(text.len()).is_err() {
            return Err(too_large());
        }
        self.views.push(view(text, self.closed.len() as u32, self.start as u32));
        if text.len() > SHORT {
            self.start = self.open.len();
            self.close_full();
        } else {
            // Who wrote may have taken away what stood before.
            self.open.resize(self.start, 0);
        }
        Ok(())
    }

    /// Appends a text.
    ///
    /// # Errors
    /// As those of [`TextColumn::end`].
    #[inline(always)]
    pub fn push(&mut self, text: &[u8]) -> Result<()> {
        if text.len() > SHORT {
            self.open.extend_from_slice(text);
            return self.end();
        }
        self.views.push(view(text, 0, 0));
        Ok(())
    }

    /// Appends the text of the lowest `length` bytes of a number, the lowest first.
    #[inline]
    pub fn push_word(&mut self, word: u64, length: u8) {
        let length = length.min(8);
        let bytes = u64::MAX.checked_shr(64 - 8 * u32::from(length)).unwrap_or(0);
        self.views.push(u128::from(length) | u128::from(word & bytes) << 32);
    }

    #[inline]
    fn close_full(&mut self) {
        if self.start > BLOCK {
            self.close();
        }
    }

    #[cold]
    fn close(&mut self) {
        let mut full = std::mem::take(&mut self.open);
        full.resize(self.start, 0);
        self.start = 0;
        // It has grown by doubling.
        if full.capacity() - full.len() > full.len() / 4 {
            full.shrink_to_fit();
        }
        self.closed.push(Buffer::from_vec(full));
    }

    /// The column, without NULL.
    pub fn finish(mut self) -> BinaryViewArray {
        if self.start > 0 {
            self.close();
        }
        // SAFETY: each view was made by `view` of a text within its own words, or in the buffer that then had the number that it
        // names; buffers lose nothing that stands before `start`.
        unsafe { BinaryViewArray::new_unchecked(ScalarBuffer::from(self.views), self.closed, None) }
    }
}

#[cold]
fn too_large() -> Error {
    Error::new(Code::TooLargeStringSize, "Too large string size: more than 4 GiB")
}

/// The texts of a column as views of the bytes that it has.
pub fn of_binary(array: &BinaryArray) -> BinaryViewArray {
    let bytes = array.value_data();
    let own = |ends: &[i32]| match *ends {
        [from, to] => view_in(bytes, from as usize, to as usize),
        _ => 0,
    };
    let views: Vec<u128> = array.value_offsets().windows(2).map(own).collect();
    // SAFETY: each view was made by `view_in` of a text of the one buffer, at its place; there are as many as the array has rows.
    unsafe {
        BinaryViewArray::new_unchecked(ScalarBuffer::from(views), vec![array.values().clone()], array.nulls().cloned())
    }
}

/// [`of_binary`] of the texts at some places, without NULL: an empty one where there is no such place.
pub fn of_binary_at(array: &BinaryArray, places: impl Iterator<Item = Option<usize>>) -> BinaryViewArray {
    let (bytes, offsets) = (array.value_data(), array.value_offsets());
    let own = |place: Option<usize>| match place.and_then(|place| offsets.get(place..)) {
        Some([from, to, ..]) => view_in(bytes, *from as usize, *to as usize),
        _ => 0,
    };
    let views: Vec<u128> = places.map(own).collect();
    // SAFETY: each view was made by `view_in` of a text of the one buffer, at its place, or is that of an empty text.
    unsafe { BinaryViewArray::new_unchecked(ScalarBuffer::from(views), vec![array.values().clone()], None) }
}

/// The same of texts that are views already.
pub fn texts_at(texts: &BinaryViewArray, places: impl Iterator<Item = Option<usize>>) -> BinaryViewArray {
    let all: &[u128] = texts.views();
    let views: Vec<u128> = places.map(|place| *all.get(place.unwrap_or(usize::MAX)).unwrap_or(&0)).collect();
    // SAFETY: the views are those of the array, or of an empty text, which has no bytes.
    unsafe { BinaryViewArray::new_unchecked(ScalarBuffer::from(views), texts.data_buffers().to_vec(), None) }
}

/// For each row of the mask the value of `then` where it is set, else that of `otherwise`. A side with another number of values than
/// the mask has rows has its first one for all.
pub fn blend_values<T: Copy + Default>(mask: &BooleanBuffer, then: &[T], otherwise: &[T]) -> Vec<T> {
    const WORD: usize = 64;
    let rows = mask.len();
    let repeated = [then, otherwise].map(|side| [side.first().copied().unwrap_or_default(); WORD]);
    let mut out = Vec::with_capacity(rows);
    for (from, word) in (0..rows).step_by(WORD).zip(mask.bit_chunks().iter_padded()) {
        let to = rows.min(from + WORD);
        let a = if then.len() == rows { &then[from..to] } else { &repeated[0][..to - from] };
        let b = if otherwise.len() == rows { &otherwise[from..to] } else { &repeated[1][..to - from] };
        let pairs = a.iter().zip(b).enumerate();
        out.extend(pairs.map(|(i, (a, b))| *std::hint::select_unpredictable(word >> i & 1 == 1, a, b)));
    }
    out
}

/// [`blend_values`] of texts, whose bytes stay where they are.
///
/// # Panics
/// For nulls of another number of rows than the mask has.
pub fn blend_texts(
    mask: &BooleanBuffer,
    then: &BinaryViewArray,
    otherwise: &BinaryViewArray,
    nulls: Option<NullBuffer>,
) -> BinaryViewArray {
    assert!(nulls.as_ref().is_none_or(|nulls| nulls.len() == mask.len()), "nulls of other rows");
    // The buffers of `then` come behind those of `otherwise`.
    let behind = (otherwise.data_buffers().len() as u128) << 64;
    let moved = |view: &u128| view + if *view as u32 as usize > SHORT { behind } else { 0 };
    let own: Vec<u128> = then.views().iter().map(moved).collect();
    let views = blend_values(mask, &own, otherwise.views());
    let buffers: Vec<Buffer> = otherwise.data_buffers().iter().chain(then.data_buffers()).cloned().collect();
    // SAFETY: each view is that of an empty text, or one of either array with the number that its buffer has now.
    unsafe { BinaryViewArray::new_unchecked(ScalarBuffer::from(views), buffers, nulls) }
}

/// The array with NULL where `nulls` has it, and nowhere else.
///
/// # Errors
/// For nulls of another number of rows.
pub fn with_nulls(array: &ArrayRef, nulls: Option<NullBuffer>) -> Result<ArrayRef> {
    let bad = |what: String| Error::new(Code::LogicalError, format!("a column does not take its nulls: {what}"));
    if let Some(nulls) = nulls.as_ref().filter(|n| n.len() != array.len()) {
        return Err(bad(format!("{} for {} rows", nulls.len(), array.len())));
    }
    let Some(texts) = array.as_binary_view_opt() else {
        let data = array.to_data().into_builder().nulls(nulls).build().map_err(|e| bad(e.to_string()))?;
        return Ok(make_array(data));
    };
    let (views, buffers, _) = texts.clone().into_parts();
    // SAFETY: views and buffers are those of an array, and the nulls are as many as it has rows.
    Ok(Arc::new(unsafe { BinaryViewArray::new_unchecked(views, buffers, nulls) }))
}

/// The place of each row among those that are not NULL: by it `take` spreads the values of these over all rows.
pub fn places_of_present(nulls: &NullBuffer) -> UInt32Array {
    let mut places = 0u32..;
    nulls.iter().map(|valid| if valid { places.next() } else { None }).collect()
}

/// The texts, and an empty one in the place of each NULL.
pub fn without_nulls(texts: &BinaryViewArray) -> BinaryViewArray {
    let Some(nulls) = texts.nulls() else { return texts.clone() };
    let views: Vec<u128> =
        texts.views().iter().zip(nulls.iter()).map(|(view, valid)| if valid { *view } else { 0 }).collect();
    // SAFETY: the views are those of the array, or of an empty text, which has no bytes.
    unsafe { BinaryViewArray::new_unchecked(ScalarBuffer::from(views), texts.data_buffers().to_vec(), None) }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Texts of every length around the longest short one, and a few that close buffers.
    fn texts() -> Vec<Vec<u8>> {
        let mut texts: Vec<Vec<u8>> = (0..40u8).map(|n| (0..n).map(|i| i.wrapping_mul(37) ^ n).collect()).collect();
        texts.extend([vec![b'x'; BLOCK + 1], vec![], vec![b'y'; 13], vec![b'z'; 3 * BLOCK], b"last".to_vec()]);
        texts
    }

    #[test]
    fn views_are_those_of_arrow() {
        for text in texts() {
            assert_eq!(view(&text, 3, 77), arrow::array::make_view(&text, 3, 77), "{} bytes", text.len());
        }
    }

    #[test]
    fn what_follows_a_text_is_not_in_its_view() {
        let bytes: Vec<u8> = (200..240).collect();
        for from in 0..=bytes.len() {
            for to in from..=bytes.len() {
                assert_eq!(view_in(&bytes, from, to), view(&bytes[from..to], 0, from as u32), "{from}..{to}");
            }
        }
        assert_eq!([view_in(&bytes, 3, 41), view_in(&bytes, 3, 2), view_in(&bytes, 50, 51)], [0; 3]);
    }

    #[test]
    fn places_without_a_text_give_an_empty_one() {
        let long = "a text that is longer than a view";
        let binary = BinaryArray::from_iter_values(["left out", "a", long]).slice(1, 2);
        let places = || [Some(1), None, Some(0), Some(2), Some(9), Some(1)].into_iter();
        let wanted = BinaryViewArray::from_iter_values([long, "", "a", "", "", long]);
        assert_eq!(of_binary_at(&binary, places()), wanted);
        assert_eq!(texts_at(&of_binary(&binary), places()), wanted);
    }

    #[test]
    fn texts_come_back_however_they_are_written() {
        let (mut pushed, mut written) = (TextColumn::default(), TextColumn::with_capacity(3, 100));
        for text in texts() {
            pushed.push(&text).unwrap();
            written.text().extend_from_slice(&text);
            written.end().unwrap();
        }
        assert_eq!((pushed.len(), pushed.is_empty()), (texts().len(), false));
        // One that was not ended is none.
        written.text().extend_from_slice(b"a text of more than twelve bytes");
        for column in [pushed.finish(), written.finish()] {
            // With the checks that are left out above.
            let (views, buffers, nulls) = column.clone().into_parts();
            BinaryViewArray::try_new(views, buffers, nulls).unwrap();
            assert!(column.iter().flatten().eq(texts().iter().map(Vec::as_slice)));
        }
    }

    #[test]
    fn who_takes_away_too_much_loses_bytes_and_no_more() {
        let mut column = TextColumn::default();
        column.push(&[b'a'; 20]).unwrap();
        column.text().clear();
        column.end().unwrap();
        column.push(&[b'b'; 20]).unwrap();
        column.text().clear();
        let (views, buffers, _) = column.finish().into_parts();
        assert_eq!((views.len(), buffers.iter().map(|b| b.len()).sum::<usize>()), (3, 40));
    }

    #[test]
    fn binary_columns_become_views_and_nulls_are_set() {
        let all = texts();
        let binary = BinaryArray::from_iter(all.iter().enumerate().map(|(i, t)| (i % 7 != 3).then_some(t)));
        let binary = binary.slice(1, all.len() - 2);
        let views: ArrayRef = Arc::new(of_binary(&binary));
        assert!(views.as_binary_view().iter().eq(binary.iter()));
        let bare = with_nulls(&views, None).unwrap();
        assert_eq!((bare.null_count(), views.null_count() > 0), (0, true));
        let again = with_nulls(&bare, binary.nulls().cloned()).unwrap();
        assert!(again.as_binary_view().iter().eq(binary.iter()));
        let plain = without_nulls(again.as_binary_view());
        assert!(plain.iter().eq(binary.iter().map(|text| Some(text.unwrap_or_default()))));
        assert!(with_nulls(&bare, Some(NullBuffer::new_null(3))).is_err());
    }
}
