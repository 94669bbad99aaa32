//! Conditions over texts (`column = text`, `column IN (texts)`, `column LIKE '%text%'`), tried on some rows before their other
//! columns are read: a trace id is in a few granules, and a host in a hundredth of the rows of a metric.
//!
//! Invariant: rows are passed over only where they cannot match.

use super::numbers::kept_by_code;
use crate::part::misses::is_kept;
use crate::part::source::Source;
use arrow::array::{Array, ArrayRef, AsArray, BinaryViewArray, ByteView, make_view};
use arrow::datatypes::UInt32Type;
use memchr::memmem::Finder;
use olly_types::port::{Prune, ScanColumn, ScanRequest};
use olly_types::{Type, Value};
use std::collections::HashSet;
use std::ops::Range;
use std::sync::Arc;

/// One condition.
pub(crate) struct Texts {
    /// The request's column that it is about.
    pub column: usize,
    wanted: Wanted,
    /// The condition, where granules without a match are remembered.
    pub kept: Option<Prune>,
    /// The last dictionary, and which of its values were found to match: the granules of a part share it.
    judged: Option<(ArrayRef, Vec<Option<bool>>)>,
}

enum Wanted {
    One(Arc<[u8]>),
    AnyOf(HashSet<Arc<[u8]>>),
    Contains(Finder<'static>),
}

impl Wanted {
    fn has(&self, text: &[u8]) -> bool {
        match self {
            Wanted::One(one) => **one == *text,
            Wanted::AnyOf(texts) => texts.contains(text),
            Wanted::Contains(needle) => needle.find(text).is_some(),
        }
    }

    /// Whether each of the texts matches; None where the array has no texts.
    fn judge(&self, array: &ArrayRef) -> Option<Vec<bool>> {
        if let Some(coded) = array.as_dictionary_opt::<UInt32Type>() {
            let values = self.judge(coded.values())?;
            let by_code = |i| !coded.is_null(i) && values.get(coded.keys().value(i) as usize).copied().unwrap_or(false);
            return Some((0..coded.len()).map(by_code).collect());
        }
        let texts = array.as_binary_view_opt()?;
        if let (Wanted::One(one), None) = (self, texts.nulls()) {
            // A view begins with the text's length and its first four bytes.
            let start = |view: u128| view as u64;
            let own = start(make_view(one, 0, 0));
            let same = |(i, view): (usize, &u128)| start(*view) == own && *texts.value(i) == **one;
            return Some(texts.views().iter().enumerate().map(same).collect());
        }
        if let (Wanted::Contains(needle), None) = (self, texts.nulls())
            && let Some(found) = containing(texts, needle)
        {
            return Some(found);
        }
        Some((0..texts.len()).map(|i| !texts.is_null(i) && self.has(texts.value(i))).collect())
    }
}

/// The longest text that stands in its view.
const SHORT: u32 = 12;

/// Whether each text contains the needle. To begin a search costs more than to go through a line of a log, so one search goes on
/// through the texts behind it in their buffer, up to its first find. None where the buffers have more bytes than the texts.
fn containing(texts: &BinaryViewArray, needle: &Finder<'_>) -> Option<Vec<bool>> {
    let buffers = texts.data_buffers();
    let bytes: u64 = texts.lengths().map(u64::from).sum();
    if buffers.iter().map(|buffer| buffer.len() as u64).sum::<u64>() > bytes {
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
        let own = buffers.get(number).zip(searched.get_mut(number)).filter(|_| view.length > SHORT);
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

impl Texts {
    /// The request's conditions of this kind on columns that it reads anyway.
    pub fn of(request: &ScanRequest, type_of: impl Fn(&ScanColumn) -> Option<Type>) -> Vec<Texts> {
        let conditions = request.prune.iter().filter_map(|p| {
            let (column, wanted) = match p {
                Prune::In { column, values } => (column, any_of(values)?),
                Prune::Contains { column, needle } => (column, Wanted::Contains(Finder::new(needle).into_owned())),
                Prune::Range { .. } | Prune::Any(_) => return None,
            };
            let at = request.columns.iter().position(|c| c == column)?;
            (*type_of(column)?.base() == Type::String).then(|| Texts {
                column: at,
                wanted,
                kept: is_kept(p).then(|| p.clone()),
                judged: None,
            })
        });
        conditions.collect()
    }

    /// What a text must contain, where that is the condition.
    pub fn needle(&self) -> Option<&Finder<'static>> {
        match &self.wanted {
            Wanted::Contains(needle) => Some(needle),
            Wanted::One(_) | Wanted::AnyOf(_) => None,
        }
    }

    /// Takes the rows that cannot match out of `rows`, numbers in the source.
    pub fn sift(&mut self, source: &Source, rows: &mut Vec<u32>) {
        match source {
            Source::Plain(array) => {
                if let Some(matching) = self.wanted.judge(array) {
                    rows.retain(|r| matching.get(*r as usize).copied().unwrap_or(false));
                }
            }
            Source::Dict { codes, values } => {
                let Some(texts) = values.as_binary_view_opt() else { return };
                let (_, judged) = match self.judged.take() {
                    Some((last, judged)) if Arc::ptr_eq(&last, values) => self.judged.insert((last, judged)),
                    _ => self.judged.insert((Arc::clone(values), vec![None; values.len()])),
                };
                *rows = kept_by_code(rows, codes, |code| {
                    let Some(known) = judged.get_mut(code as usize) else { return false };
                    *known.get_or_insert_with(|| self.wanted.has(texts.value(code as usize)))
                });
            }
            Source::Missing(_) if !self.wanted.has(b"") => rows.clear(),
            Source::Missing(_) | Source::Map(_) => {}
        }
    }
}

fn any_of(values: &[Value]) -> Option<Wanted> {
    let text = |v: &Value| match v {
        Value::Bytes(b) => Some(Arc::clone(b)),
        _ => None,
    };
    Some(match values {
        [one] => Wanted::One(text(one)?),
        many => Wanted::AnyOf(many.iter().map(text).collect::<Option<_>>()?),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use arrow::array::UInt32Array;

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
