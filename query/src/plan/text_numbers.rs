//! Numbers of texts, in the order in which they were first met, for all threads of a query: grouping by them needs no look at the
//! texts. A dictionary's texts are looked up once, others once for each run and batch.

use crate::agg::groups::{RUN, Seeded, is_run};
use crate::expr::{internal, metered};
use arrow::array::{Array, ArrayRef, AsArray, BinaryViewArray, UInt32Array};
use arrow::datatypes::UInt32Type;
use olly_types::budget::{Budget, Reservation};
use olly_types::{Code, Error, Result};
use parking_lot::Mutex;
use std::collections::{HashMap, VecDeque};
use std::hash::{BuildHasherDefault, Hasher};
use std::sync::Arc;

/// Dictionaries whose numbers are kept: threads read several parts side by side.
const DICTIONARIES: usize = 16;
/// Bytes of a text's places beside its own.
const PLACES: u64 = 64;

pub(super) struct TextNumbers(Mutex<Known>);

struct Known {
    numbers: HashMap<Arc<[u8]>, u32, Seeded>,
    texts: Vec<Arc<[u8]>>,
    held: Reservation,
    /// The texts as a column, as many as there were.
    column: Option<ArrayRef>,
    /// The last dictionaries, each with the numbers of its values.
    dictionaries: VecDeque<(ArrayRef, Arc<[u32]>)>,
}

impl Known {
    /// From 1 on.
    fn number(&mut self, text: &[u8]) -> Result<u32> {
        if let Some(number) = self.numbers.get(text) {
            return Ok(*number);
        }
        self.held.grow(text.len() as u64 + PLACES)?;
        let text: Arc<[u8]> = text.into();
        self.texts.push(Arc::clone(&text));
        let number = self.texts.len() as u32;
        self.numbers.insert(text, number);
        Ok(number)
    }
}

impl TextNumbers {
    pub fn new(memory: &Arc<Budget>) -> TextNumbers {
        TextNumbers(Mutex::new(Known {
            numbers: HashMap::default(),
            texts: Vec::new(),
            held: memory.empty(),
            column: None,
            dictionaries: VecDeque::new(),
        }))
    }

    /// Puts each row's number into `out`, from bit `shift` on; 0 is NULL.
    pub fn put(&self, array: &ArrayRef, shift: u32, out: &mut [u64]) -> Result<()> {
        let Some(coded) = array.as_dictionary_opt::<UInt32Type>() else {
            out.iter_mut().zip(self.of_texts(array)?).for_each(|(out, number)| *out |= u64::from(number) << shift);
            return Ok(());
        };
        let numbers = self.of_dictionary(coded.values())?;
        let number = |key: &u32| u64::from(numbers.get(*key as usize).copied().unwrap_or(0)) << shift;
        let keys = coded.keys();
        match keys.nulls() {
            None => {
                for (out, some) in out.chunks_mut(RUN).zip(keys.values().chunks(RUN)) {
                    match some.first().filter(|_| is_run(some)).map(number) {
                        Some(same) => out.iter_mut().for_each(|out| *out |= same),
                        None => out.iter_mut().zip(some).for_each(|(out, key)| *out |= number(key)),
                    }
                }
            }
            Some(valid) => {
                let rows = out.iter_mut().zip(keys.values().iter()).zip(valid);
                rows.filter(|(_, valid)| *valid).for_each(|((out, key), _)| *out |= number(key));
            }
        }
        Ok(())
    }

    /// The greatest number that any text has.
    pub fn greatest(&self) -> u64 {
        self.0.lock().texts.len() as u64
    }

    fn of_dictionary(&self, values: &ArrayRef) -> Result<Arc<[u32]>> {
        let place = |a: &ArrayRef| a.as_binary_view_opt().map(|texts| (texts.views().as_ptr(), texts.len()));
        let known = |known: &Known| {
            let mut all = known.dictionaries.iter();
            all.find(|(kept, _)| place(kept) == place(values)).map(|(_, numbers)| Arc::clone(numbers))
        };
        if let Some(numbers) = known(&self.0.lock()) {
            return Ok(numbers);
        }
        let numbers: Arc<[u32]> = self.of_texts(values)?.into();
        let dictionaries = &mut self.0.lock().dictionaries;
        if dictionaries.len() >= DICTIONARIES {
            dictionaries.pop_front();
        }
        dictionaries.push_back((Arc::clone(values), Arc::clone(&numbers)));
        Ok(numbers)
    }

    fn of_texts(&self, array: &ArrayRef) -> Result<Vec<u32>> {
        let no_text = || Error::new(Code::LogicalError, format!("{} for a text", array.data_type()));
        let texts = array.as_binary_view_opt().ok_or_else(no_text)?;
        // Equal views of one array are equal texts; a text may have several.
        let mut seen: HashMap<u128, u32, BuildHasherDefault<ViewHasher>> = HashMap::default();
        let mut out = Vec::with_capacity(texts.len());
        for some in texts.views().chunks(RUN) {
            let from = out.len();
            let sought = if texts.null_count() == 0 && is_run(some) { &some[..1] } else { some };
            for (row, view) in (from..).zip(sought) {
                out.push(match seen.get(view).copied() {
                    _ if texts.is_null(row) => 0,
                    Some(number) => number,
                    None => {
                        let number = self.0.lock().number(texts.value(row))?;
                        seen.insert(*view, number);
                        number
                    }
                });
            }
            let last = out.last().copied().unwrap_or(0);
            out.resize(from + some.len(), last);
        }
        Ok(out)
    }

    /// The texts of numbers, NULL for 0.
    pub fn texts(&self, numbers: impl Iterator<Item = u32>) -> Result<ArrayRef> {
        let column = {
            let mut known = self.0.lock();
            match &known.column {
                Some(column) if column.len() == known.texts.len() => Arc::clone(column),
                _ => {
                    let texts = BinaryViewArray::from_iter_values(known.texts.iter().map(|t| &**t));
                    let column: ArrayRef = Arc::new(texts);
                    known.column = Some(Arc::clone(&column));
                    column
                }
            }
        };
        let places: UInt32Array = numbers.map(|n| n.checked_sub(1)).collect();
        let places = if places.null_count() == 0 { UInt32Array::new(places.values().clone(), None) } else { places };
        metered::take(&column, &places).map_err(internal)
    }
}

/// Hashes views, whose bits say little where texts are short or of one page.
#[derive(Default)]
struct ViewHasher(u64);

impl Hasher for ViewHasher {
    fn finish(&self) -> u64 {
        self.0
    }
    fn write(&mut self, bytes: &[u8]) {
        bytes.iter().for_each(|b| self.write_u128(u128::from(*b)));
    }
    fn write_u128(&mut self, view: u128) {
        // The fractional digits of pi, as good as any that no text has.
        let (low, high) = (view as u64 ^ self.0 ^ 0x243f_6a88_85a3_08d3, (view >> 64) as u64 ^ 0x1319_8a2e_0370_7344);
        let product = u128::from(low) * u128::from(high);
        self.0 = product as u64 ^ (product >> 64) as u64;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use arrow::array::DictionaryArray;

    #[test]
    fn a_text_has_one_number_in_dictionaries_and_without() {
        let long = "a text that is longer than a view";
        let numbers = TextNumbers::new(&Budget::root(10_000));
        let plain =
            |texts: &[Option<&str>]| -> ArrayRef { Arc::new(BinaryViewArray::from_iter(texts.iter().copied())) };
        let of = |numbers: &TextNumbers, array: &ArrayRef| {
            let mut out = vec![0; array.len()];
            numbers.put(array, 8, &mut out).map(|()| out.into_iter().map(|n| n >> 8).collect::<Vec<u64>>())
        };
        assert_eq!(of(&numbers, &plain(&[Some("a"), Some(long), None, Some("a"), Some("")])).unwrap(), [1, 2, 0, 1, 3]);
        // A run, and one that ends within the next rows. NULL has the view of an empty text.
        for (other, number) in [(Some("a"), 1), (None, 0)] {
            let runs = [vec![Some(""); RUN + 3], vec![other; 2 * RUN]].concat();
            assert_eq!(of(&numbers, &plain(&runs)).unwrap(), [vec![3; RUN + 3], vec![number; 2 * RUN]].concat());
        }
        let keys = UInt32Array::from(vec![Some(1), None, Some(0), Some(2), Some(1)]);
        let coded = DictionaryArray::<UInt32Type>::new(keys, plain(&[Some(long), Some("b"), Some("")]));
        let coded: ArrayRef = Arc::new(coded);
        for _ in 0..2 {
            assert_eq!(of(&numbers, &coded).unwrap(), [4, 0, 2, 3, 4]);
        }
        assert_eq!(&numbers.texts([4, 0, 2, 3].into_iter()).unwrap(), &plain(&[Some("b"), None, Some(long), Some("")]));
        let small = TextNumbers::new(&Budget::root(100));
        assert_eq!(of(&small, &plain(&[Some(long), Some("b")])).unwrap_err().code, Code::MemoryLimitExceeded);
    }
}
