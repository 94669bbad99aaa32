//! Which items of arrays are equal, and which of them were met before.
//!
//! Invariant: two items of one carrier have equal keys where they are equal: NULL to NULL, and floats by their bits.

use super::array::keys;
use super::num::bits;
use crate::expr::{meter, metered};
use arrow::array::{Array, ArrayRef, AsArray, BinaryViewArray};
use arrow::buffer::{NullBuffer, ScalarBuffer};
use arrow::datatypes::UInt32Type;
use arrow::row::Rows;
use hashbrown::{DefaultHashBuilder, HashTable};
use olly_types::Result;
use olly_types::views::SHORT;
use std::hash::BuildHasher;

/// What an item is compared by.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Key<'a> {
    Null,
    /// A number's bits, or the view of a text that stands in it.
    Bits(u128),
    Bytes(&'a [u8]),
}

impl Key<'_> {
    #[inline(always)]
    fn hash(self, hasher: &DefaultHashBuilder) -> u64 {
        match self {
            Key::Null => 0,
            Key::Bits(bits) => hasher.hash_one(bits),
            Key::Bytes(bytes) => hasher.hash_one(bytes),
        }
    }

    /// One of [`SLOTS`]. Keys that are chosen to share it cost [`FEW`] comparisons at most, so numbers need no secret here.
    #[inline(always)]
    fn slot(self, hasher: &DefaultHashBuilder) -> u8 {
        const GOLDEN: u64 = 0x9E37_79B9_7F4A_7C15;
        let hash = match self {
            Key::Bits(bits) => (((bits >> 64) as u64).wrapping_mul(GOLDEN) ^ bits as u64).wrapping_mul(GOLDEN),
            other => other.hash(hasher),
        };
        (hash >> 56) as u8
    }
}

/// The items of some arrays. Numbers and texts are compared as they stand: to write them in Arrow's row format took longer than all else.
pub struct Items {
    nulls: Option<NullBuffer>,
    /// Of a dictionary: each item's place among the values.
    codes: Option<ScalarBuffer<u32>>,
    values: Values,
}

enum Values {
    Numbers(Vec<u64>),
    Texts(BinaryViewArray),
    Others(Rows),
}

impl Items {
    /// # Errors
    /// Those of [`meter::room`].
    pub fn of(items: &ArrayRef) -> Result<Items> {
        let coded = items.as_dictionary_opt::<UInt32Type>();
        let own = coded.map_or(items, |coded| coded.values());
        let values = match own.as_binary_view_opt() {
            Some(texts) => Values::Texts(texts.clone()),
            None if own.data_type().is_integer() || own.data_type().is_floating() => {
                metered::ask(own.len() * size_of::<u64>())?;
                Values::Numbers(bits(own)?)
            }
            None => Values::Others(keys(own)?),
        };
        Ok(Items { nulls: items.logical_nulls(), codes: coded.map(|coded| coded.keys().values().clone()), values })
    }

    #[inline(always)]
    pub fn key(&self, item: u32) -> Key<'_> {
        let item = item as usize;
        if self.nulls.as_ref().is_some_and(|nulls| nulls.is_null(item)) {
            return Key::Null;
        }
        let at = self.codes.as_ref().map_or(item, |codes| codes[item] as usize);
        match &self.values {
            Values::Numbers(numbers) => Key::Bits(numbers[at].into()),
            // The length is a view's lowest four bytes, and zeros stand behind a short text.
            Values::Texts(texts) if texts.views()[at] as u32 as usize <= SHORT => Key::Bits(texts.views()[at]),
            Values::Texts(texts) => Key::Bytes(texts.value(at)),
            Values::Others(rows) => Key::Bytes(rows.row(at).data()),
        }
    }
}

/// Bytes of an item's number in the table.
const ENTRY: usize = size_of::<u32>() + 1;
/// Items after which the query's end is looked at.
const LOOK: u32 = 8192;

/// Distinct items up to which they are compared with each: most arrays are short, and need no table.
const HANDFUL: usize = 8;
/// Those up to which their keys are kept, and found by a table of bytes, which is emptied at once.
const FEW: usize = SLOTS / 2;
const SLOTS: usize = 256;
/// Items for which an emptied table keeps room.
const KEPT: usize = 400;

/// Distinct items of some: a set of their numbers, which takes a fifth of what a set of their keys would.
pub struct Seen<'a> {
    items: &'a Items,
    /// Those met while they are few; then all are in the table.
    few: Vec<(Key<'a>, u32)>,
    /// Of more than a [`HANDFUL`]: places in `few`, from 1 on, by linear probing; 0 where it is free.
    slots: [u8; SLOTS],
    table: HashTable<u32>,
    hasher: DefaultHashBuilder,
}

impl<'a> Seen<'a> {
    pub fn of(items: &'a Items) -> Seen<'a> {
        Seen {
            items,
            few: Vec::new(),
            slots: [0; SLOTS],
            table: HashTable::new(),
            hasher: DefaultHashBuilder::default(),
        }
    }
    /// Forgets them. A small table stays for the next ones: to empty a large one would take long each time.
    pub fn clear(&mut self) {
        if self.len() > HANDFUL {
            self.slots.fill(0);
        }
        self.few.clear();
        if !self.table.is_empty() {
            self.table.clear();
            self.table.shrink_to(KEPT, |_| 0);
        }
    }
    /// How many distinct ones were met.
    pub fn len(&self) -> usize {
        self.few.len() + self.table.len()
    }
    #[inline(always)]
    fn among_few(&self, key: Key<'_>) -> Option<u32> {
        if self.few.len() <= HANDFUL {
            return self.few.iter().find(|(own, _)| *own == key).map(|(_, item)| *item);
        }
        let mut slot = key.slot(&self.hasher);
        loop {
            match self.few.get(usize::from(self.slots[usize::from(slot)]).wrapping_sub(1))? {
                (own, item) if *own == key => return Some(*item),
                _ => slot = slot.wrapping_add(1),
            }
        }
    }
    #[inline(always)]
    fn push(&mut self, key: Key<'a>, item: u32) {
        self.few.push((key, item));
        let without_slot = match self.few.len() {
            ..=HANDFUL => return,
            len if len == HANDFUL + 1 => 0..len,
            len => len - 1..len,
        };
        for place in without_slot {
            let mut slot = self.few[place].0.slot(&self.hasher);
            while self.slots[usize::from(slot)] != 0 {
                slot = slot.wrapping_add(1);
            }
            self.slots[usize::from(slot)] = place as u8 + 1;
        }
    }
    /// The first item that was met with this key.
    #[inline(always)]
    pub fn find(&self, key: Key<'_>) -> Option<u32> {
        if self.table.is_empty() {
            return self.among_few(key);
        }
        self.table.find(key.hash(&self.hasher), |item| self.items.key(*item) == key).copied()
    }
    /// Whether item `i` is the first of its value.
    ///
    /// # Errors
    /// Those of [`meter::room`].
    pub fn first(&mut self, i: u32) -> Result<bool> {
        Ok(self.earlier(i)?.is_none())
    }
    /// The first item with the value of item `i`, unless it is that itself.
    ///
    /// # Errors
    /// Those of [`meter::room`].
    #[inline(always)]
    pub fn earlier(&mut self, i: u32) -> Result<Option<u32>> {
        if i.is_multiple_of(LOOK) {
            meter::tick()?;
        }
        let key = self.items.key(i);
        if self.table.is_empty() {
            if let Some(earlier) = self.among_few(key) {
                return Ok(Some(earlier));
            }
            if self.few.len() < FEW {
                self.push(key, i);
                return Ok(None);
            }
        }
        self.earlier_in_table(key, i)
    }
    fn earlier_in_table(&mut self, key: Key<'_>, i: u32) -> Result<Option<u32>> {
        let Seen { items, few, table, hasher, .. } = self;
        let hash_again = |own: &u32| items.key(*own).hash(hasher);
        for (key, item) in few.drain(..) {
            table.insert_unique(key.hash(hasher), item, hash_again);
        }
        let hash = key.hash(hasher);
        if let Some(earlier) = table.find(hash, |own| items.key(*own) == key) {
            return Ok(Some(*earlier));
        }
        meter::before_growth(table.len(), table.capacity(), ENTRY)?;
        table.insert_unique(hash, i, hash_again);
        Ok(None)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use olly_types::value::array_of;
    use olly_types::{Type, Value};

    #[test]
    fn each_value_is_first_once_whatever_the_table_grew_to() {
        let text = |n: u64| Value::bytes(n.to_string().repeat(n as usize % 5 + 1) + "/" + &n.to_string());
        let kinds: [(Type, &dyn Fn(u64) -> Value); 4] = [
            (Type::UInt32, &Value::UInt),
            (Type::String, &text),
            (Type::low_cardinality(Type::String), &text),
            // More than are made keys of at once, so that keys are put together of several parts.
            (Type::Decimal(38, 0), &|n| Value::Decimal(n.into())),
        ];
        for (ty, value) in kinds {
            let values: Vec<Value> = (0..150_000).map(|i| value(i % 70_001)).collect();
            let items = Items::of(&array_of(&values, &ty).unwrap()).unwrap();
            let mut seen = Seen::of(&items);
            for i in 0..150_000u32 {
                assert_eq!(seen.first(i).unwrap(), i < 70_001, "item {i} of {ty}");
            }
            assert_eq!(seen.len(), 70_001);
            seen.clear();
            assert!((5..100).all(|i| seen.first(i).unwrap()) && !seen.first(70_006).unwrap());
        }
    }
}
