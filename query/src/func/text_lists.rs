//! Lists of strings as results: parts of a text, one list per row.

use super::Call;
use super::array::lists_of;
use super::num::vals;
use super::text::{LONG, Texts};
use crate::expr::meter;
use arrow::array::ArrayRef;
use olly_types::views::TextColumn;
use olly_types::{Result, Type};
use std::sync::Arc;

/// Bytes of parts after which it is asked whether more fit.
const ASK_BYTES: usize = 256 << 10;

/// Bytes of a view.
const VIEW: usize = 16;

/// The parts of one row after another. Once they do not fit, or the query must end, further parts are left out: the error
/// is given at the row's end.
pub struct Parts {
    items: TextColumn,
    /// Parts of all rows.
    made: usize,
    /// Those of the rows that have ended.
    ended: usize,
    /// Parts that there is room for.
    capacity: usize,
    /// Bytes of parts that stand outside of their views.
    bytes: usize,
    asked: usize,
    /// Whether the row's text is so long that finding each part may take long.
    long: bool,
    failed: Result<()>,
}

impl Parts {
    pub fn for_rows(rows: usize) -> Parts {
        let items = TextColumn::with_capacity(4 * rows, 0);
        Parts { items, made: 0, ended: 0, capacity: 4 * rows, bytes: 0, asked: 0, long: false, failed: Ok(()) }
    }
    /// Ends a row: how many parts it has.
    ///
    /// # Errors
    /// The meter's, and 131 for a part of more than 4 GiB.
    #[inline]
    pub fn end_row(&mut self) -> Result<usize> {
        std::mem::replace(&mut self.failed, Ok(()))?;
        Ok(self.made - std::mem::replace(&mut self.ended, self.made))
    }
    /// The parts of all rows.
    pub fn finish(self) -> ArrayRef {
        Arc::new(self.items.finish())
    }
    #[inline(always)]
    pub fn push(&mut self, part: impl AsRef<[u8]>) {
        let part = part.as_ref();
        // Short parts stand in their views.
        self.bytes += if part.len() > 12 { part.len() } else { 0 };
        if self.made == self.capacity || self.bytes + VIEW * self.made - self.asked > ASK_BYTES {
            self.ask();
        }
        if self.failed.is_ok() {
            match self.items.push(part) {
                Ok(()) => self.made += 1,
                Err(e) => self.failed = Err(e),
            }
        }
    }
    #[cold]
    fn ask(&mut self) {
        if self.failed.is_err() {
            return;
        }
        let made = self.made;
        if made == self.capacity {
            // The list of views doubles, and while it is moved both are there.
            self.failed = meter::room(self.bytes + 3 * VIEW * made);
            self.capacity = (2 * made).max(4);
        }
        if self.failed.is_ok() {
            self.asked = self.bytes + VIEW * made;
            self.failed = meter::room(self.asked);
        }
    }
    pub fn extend(&mut self, parts: impl IntoIterator<Item = impl AsRef<[u8]>>) {
        for part in parts {
            if self.long && self.made.is_multiple_of(4) && self.failed.is_ok() {
                self.failed = meter::tick();
            }
            if self.failed.is_err() {
                return;
            }
            self.push(part);
        }
    }
}

/// How many parts of a text are wanted.
pub struct Limit {
    most: usize,
    /// Whether the last of so many parts goes on to the text's end.
    rest: bool,
}

impl Limit {
    /// The limit that argument `i` is, where the call has one; 0 and less are none.
    pub fn of(call: &Call<'_>, i: usize) -> Result<Limit> {
        let most = if call.args.len() > i { vals::<i64>(call, i)? } else { super::num::Vals::One(0) };
        let most = if most.is_const() || call.rows > 0 { most.get(0) } else { 0 };
        let most = usize::try_from(most).ok().filter(|n| *n > 0).unwrap_or(usize::MAX);
        Ok(Limit { most, rest: call.context.modes.rest_in_last_part })
    }
    /// Whether all parts are wanted.
    pub fn is_none(&self) -> bool {
        self.most == usize::MAX
    }
    /// The first parts of a text, of which they are slices.
    pub fn first<'s>(&self, s: &'s [u8], parts: impl Iterator<Item = &'s [u8]>) -> impl Iterator<Item = &'s [u8]> {
        let (most, rest) = (self.most, self.rest);
        parts.take(most).enumerate().map(move |(i, part)| {
            if rest && i + 1 == most {
                s.get(part.as_ptr().addr().wrapping_sub(s.as_ptr().addr())..).unwrap_or(part)
            } else {
                part
            }
        })
    }
}

/// One list of strings per row, from the string argument `i`.
pub fn lists(call: &Call<'_>, i: usize, mut f: impl FnMut(&[u8], &mut Parts)) -> Result<ArrayRef> {
    let texts = Texts::of(call, i)?;
    let mut parts = Parts::for_rows(call.rows);
    let mut lengths = Vec::with_capacity(call.rows);
    let mut metered = meter::Rows::of_call();
    for row in 0..call.rows {
        metered.begin()?;
        parts.long = texts.get(row).len() > LONG;
        f(texts.get(row), &mut parts);
        lengths.push(parts.end_row()?);
    }
    string_lists(lengths, parts.finish())
}

pub fn string_lists(lengths: Vec<usize>, items: ArrayRef) -> Result<ArrayRef> {
    lists_of(&Type::String, lengths, items)
}
