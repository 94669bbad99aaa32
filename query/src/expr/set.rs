//! The right side of IN as a set of values that is looked up by rows.
//!
//! Invariant: members are of one type per position, without NULL (ClickHouse's `transform_null_in = 0`), and equality is
//! that of carriers by their bits, as in ClickHouse's hash sets.

use super::internal;
use super::metered::{self, array_of};
use crate::agg::groups::Seeded;
use crate::agg::number_set::NumberSet;
use crate::func::num::bits;
use arrow::array::{Array, ArrayRef, AsArray, BinaryViewArray, UInt8Array};
use arrow::row::{RowConverter, Rows, SortField};
use olly_types::budget::{Budget, Reservation};
use olly_types::{Result, Type, Value};
use std::collections::HashSet;
use std::sync::Arc;

/// Members of a set.
pub struct ValueSet {
    /// Types of the positions, plain (no LowCardinality, no Nullable).
    pub types: Vec<Type>,
    converter: RowConverter,
    /// The [`Keys`] of the members: one of the two is empty.
    numbers: NumberSet<u64>,
    rows: HashSet<Box<[u8]>, Seeded>,
    /// The members themselves, where there are few: for pruning and plans.
    pub few: Option<Vec<Vec<Value>>>,
    bytes: usize,
    /// The bytes, of the query's memory.
    held: Option<Reservation>,
}

/// Sets up to this size keep their members as values.
const FEW: usize = 10_000;
/// So many numbers are compared with all rows faster than each row is looked up.
const COMPARED: usize = 8;
/// Bytes that a number takes in its table while this doubles, and that a text or row takes beside its own.
const NUMBER_BYTES: usize = 32;
const ROW_BYTES: usize = 48;

/// What rows are known by. One column of numbers or texts, as most sets have, needs no copy in the row format.
enum Keys<'a> {
    Numbers(Vec<u64>),
    Texts(&'a BinaryViewArray),
    Rows(Rows),
}

impl std::fmt::Debug for ValueSet {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "set of {} {:?}", self.len(), self.types)?;
        if let Some(few) = &self.few
            && few.len() <= 8
        {
            write!(f, " {few:?}")?;
        }
        Ok(())
    }
}

impl ValueSet {
    /// An empty set over columns of these types.
    pub fn new(types: Vec<Type>) -> Result<ValueSet> {
        let fields = types.iter().map(|t| SortField::new(t.carrier())).collect();
        let converter = RowConverter::new(fields).map_err(internal)?;
        Ok(ValueSet {
            types,
            converter,
            numbers: NumberSet::default(),
            rows: HashSet::default(),
            few: Some(Vec::new()),
            bytes: 0,
            held: None,
        })
    }
    /// From now on what the set holds is taken of a query's memory, until the set is dropped.
    ///
    /// # Errors
    /// 241 where it does not fit, here and in [`ValueSet::add`].
    pub fn charge(mut self, memory: &Arc<Budget>) -> Result<ValueSet> {
        self.held = Some(memory.reserve(self.bytes as u64)?);
        Ok(self)
    }
    fn keys<'a>(&self, columns: &'a [ArrayRef]) -> Result<Keys<'a>> {
        // The converter refuses a column of another type.
        let alone = match (columns, &self.types[..]) {
            ([own], [ty]) if *own.data_type() == ty.carrier() => Some(own),
            _ => None,
        };
        Ok(match alone {
            Some(own) if own.data_type().is_integer() || own.data_type().is_floating() => Keys::Numbers(bits(own)?),
            Some(own) if let Some(texts) = own.as_binary_view_opt() => Keys::Texts(texts),
            _ => Keys::Rows(metered::rows(&self.converter, columns).map_err(internal)?),
        })
    }
    /// The bytes that a new member takes; None for one that is there.
    fn insert(&mut self, keys: &Keys<'_>, i: usize) -> Option<usize> {
        let key = match keys {
            Keys::Numbers(numbers) => return self.numbers.insert(numbers[i]).then_some(NUMBER_BYTES),
            Keys::Texts(texts) => texts.value(i),
            Keys::Rows(rows) => rows.row(i).data(),
        };
        (!self.rows.contains(key) && self.rows.insert(key.into())).then_some(key.len() + ROW_BYTES)
    }
    /// Adds the rows of columns in carrier form; rows with a NULL are left out.
    pub fn add(&mut self, columns: &[ArrayRef]) -> Result<()> {
        let n = columns.first().map_or(0, |c| c.len());
        let keys = self.keys(columns)?;
        for i in 0..n {
            if columns.iter().any(|c| c.is_null(i)) {
                continue;
            }
            let Some(bytes) = self.insert(&keys, i) else { continue };
            if let Some(held) = &mut self.held {
                held.grow(bytes as u64)?;
            }
            self.bytes += bytes;
            if let Some(few) = &mut self.few {
                if few.len() >= FEW {
                    self.few = None;
                } else {
                    let mut row = Vec::with_capacity(columns.len());
                    for (c, t) in columns.iter().zip(&self.types) {
                        if let Some(held) = &mut self.held {
                            held.grow(metered::bytes_as_value(c, i) as u64)?;
                        }
                        row.push(metered::value_at(c, i, t)?);
                    }
                    few.push(row);
                }
            }
        }
        Ok(())
    }
    /// Adds one member; a NULL anywhere in it leaves it out.
    pub fn add_values(&mut self, values: &[Value]) -> Result<()> {
        if values.iter().any(Value::is_null) {
            return Ok(());
        }
        let columns: Vec<ArrayRef> =
            values.iter().zip(&self.types).map(|(v, t)| array_of(std::slice::from_ref(v), t)).collect::<Result<_>>()?;
        self.add(&columns)
    }
    /// Whether both have the same members of the same types.
    pub fn equal(&self, other: &ValueSet) -> bool {
        (self.len(), &self.types) == (other.len(), &other.types)
            && self.rows == other.rows
            && self.numbers.iter().all(|n| other.numbers.contains(n))
    }
    pub fn len(&self) -> usize {
        self.numbers.len() + self.rows.len()
    }
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }
    /// Memory held.
    pub fn bytes(&self) -> usize {
        self.bytes
    }
    /// 1 where the row is a member, else 0. Columns are plain carriers of `types`; nulls in them are not looked at.
    pub fn contains(&self, columns: &[ArrayRef]) -> Result<UInt8Array> {
        let has = |key: &[u8]| u8::from(self.rows.contains(key));
        let hits: Vec<u8> = match self.keys(columns)? {
            Keys::Numbers(numbers) if self.numbers.len() <= COMPARED => {
                let mut hits = vec![0; numbers.len()];
                for member in self.numbers.iter() {
                    hits.iter_mut().zip(&numbers).for_each(|(hit, n)| *hit |= u8::from(*n == member));
                }
                hits
            }
            Keys::Numbers(numbers) => numbers.into_iter().map(|n| u8::from(self.numbers.contains(n))).collect(),
            Keys::Texts(texts) => (0..texts.len()).map(|i| has(texts.value(i))).collect(),
            Keys::Rows(rows) => rows.iter().map(|row| has(row.data())).collect(),
        };
        Ok(hits.into())
    }
    /// Members as an array per position, where the set is small.
    pub fn members(&self) -> Option<&[Vec<Value>]> {
        self.few.as_deref()
    }
}

/// A set shared by the places that look into it.
pub type SharedSet = Arc<ValueSet>;
