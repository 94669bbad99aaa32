//! Conditions over texts (`column = text`, `column IN (texts)`, `column LIKE '%text%'`), tried on some rows before their other
//! columns are read: a trace id is in a few granules, and a host in a hundredth of the rows of a metric.
//!
//! Invariant: rows are passed over only where they cannot match.

use super::numbers::{kept_by_code, kept_by_value};
use crate::part::misses::is_kept;
use crate::part::source::Source;
use arrow::array::{Array, ArrayRef, AsArray, make_view};
use arrow::datatypes::UInt32Type;
use hashbrown::HashSet;
use memchr::memmem::Finder;
use olly_types::port::{Prune, ScanColumn, ScanRequest};
use olly_types::search::containing;
use olly_types::{Type, Value};
use std::sync::Arc;

/// A dictionary with so many rows for each of its values is judged whole.
const REPEATS: usize = 32;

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
                let mut matches = |code: u32| {
                    let Some(known) = judged.get_mut(code as usize) else { return false };
                    *known.get_or_insert_with(|| self.wanted.has(texts.value(code as usize)))
                };
                if texts.len() * REPEATS <= rows.len() {
                    // One code is compared with many at once, in whatever order these stand.
                    let mut matching = (0..texts.len() as u32).filter(|code| matches(*code));
                    if let (only, None) = (matching.next(), matching.next()) {
                        *rows = only.map_or(Vec::new(), |only| kept_by_value(rows, codes, |code| code == only));
                        return;
                    }
                }
                *rows = kept_by_code(rows, codes, matches);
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
    use crate::part::source::NULL;
    use arrow::array::BinaryViewArray;

    #[test]
    fn a_dictionary_leaves_the_rows_of_all_its_values_that_match() {
        let texts = ["a", "b", "b", "c"];
        let codes: Vec<u32> = (0..1000).map(|row| if row % 9 == 0 { NULL } else { row % 4 }).collect();
        let source =
            Source::Dict { codes: codes.clone().into(), values: Arc::new(BinaryViewArray::from_iter_values(texts)) };
        for text in ["a", "b", "c", "d"] {
            for (end, step) in [(1000, 1), (1000, 3), (20, 1)] {
                let mut rows: Vec<u32> = (1..end).step_by(step).collect();
                let has_it = |row: &u32| texts.get(codes[*row as usize] as usize) == Some(&text);
                let wanted: Vec<u32> = rows.iter().copied().filter(has_it).collect();
                let one = Wanted::One(text.as_bytes().into());
                Texts { column: 0, wanted: one, kept: None, judged: None }.sift(&source, &mut rows);
                assert_eq!(rows, wanted, "{text} in one row of {step} before {end}");
            }
        }
    }
}
