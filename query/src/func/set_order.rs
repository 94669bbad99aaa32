//! The order in which ClickHouse's hash tables hold the members of a set, as some functions over arrays answer in it: a table
//! of 2^n places, each member at the place that its hash names or the next free one behind.
//!
//! What the hashes are of: numbers, days and seconds of their bits, texts of their bytes, other values of ClickHouse's binary form of them.

use super::hash_algorithms::murmur_mix;
use super::num::natives;
use crate::expr::meter;
use arrow::array::{Array, ArrayRef, AsArray, BinaryViewArray};
use arrow::datatypes::{DataType, Float32Type, Float64Type};
use olly_types::value::value_at;
use olly_types::{Error, Result, Type, Value};

/// What values are compared and placed by.
pub(crate) enum Keys {
    Numbers(Vec<u64>),
    Bytes(BinaryViewArray),
}

impl Keys {
    /// Keys of a column's values without LowCardinality; those of NULLs mean nothing.
    ///
    /// # Errors
    /// 48 for types whose order is not known.
    pub fn of(items: &ArrayRef, ty: &Type) -> Result<Keys> {
        Ok(match ty.base() {
            Type::String => Keys::Bytes(items.as_binary_view().clone()),
            Type::FixedString(_) => {
                let texts = super::coerce::coerce_bytes(items, ty, &Type::nullable(Type::String))?;
                Keys::Bytes(texts.as_binary_view().clone())
            }
            Type::Nothing => Keys::Numbers(vec![0; items.len()]),
            Type::Decimal(19.., _) | Type::Wide(_) => {
                return Err(Error::unsupported(format!("the order of a set of {ty}")));
            }
            Type::Uuid
            | Type::Ipv4
            | Type::Ipv6
            | Type::DateTime64(..)
            | Type::Time(_)
            | Type::Interval(_)
            | Type::Enum8(_)
            | Type::Enum16(_)
            | Type::Array(_)
            | Type::Tuple(_)
            | Type::Map(..) => {
                let mut out = Vec::with_capacity(items.len());
                let mut bytes = 0;
                for row in 0..items.len() {
                    let mut key = Vec::new();
                    if items.is_valid(row) {
                        binary(&value_at(items, row, ty.base())?, ty.base(), false, &mut key)?;
                    }
                    bytes += key.len() + 40;
                    if row % 1024 == 0 {
                        meter::room(bytes)?;
                    }
                    out.push(key);
                }
                Keys::Bytes(BinaryViewArray::from_iter_values(out))
            }
            _ => Keys::Numbers(bits(items)?),
        })
    }
    fn is_empty(&self, i: u32) -> bool {
        match self {
            Keys::Numbers(n) => n[i as usize] == 0,
            Keys::Bytes(t) => t.value(i as usize).is_empty(),
        }
    }
    fn equal(&self, i: u32, j: u32) -> bool {
        match self {
            Keys::Numbers(n) => n[i as usize] == n[j as usize],
            Keys::Bytes(t) => t.value(i as usize) == t.value(j as usize),
        }
    }
    fn hash(&self, i: u32) -> u64 {
        match self {
            Keys::Numbers(n) => murmur_mix(n[i as usize]),
            Keys::Bytes(_) if self.is_empty(i) => 0,
            Keys::Bytes(t) => text_hash(t.value(i as usize)),
        }
    }
}

/// The bits of numbers in their own width.
pub(crate) fn bits(items: &ArrayRef) -> Result<Vec<u64>> {
    Ok(match items.data_type() {
        DataType::Float32 => {
            items.as_primitive::<Float32Type>().values().iter().map(|v| u64::from(v.to_bits())).collect()
        }
        DataType::Float64 => items.as_primitive::<Float64Type>().values().iter().map(|v| v.to_bits()).collect(),
        other => {
            let unused = 64 - 8 * other.primitive_width().unwrap_or(8).min(8);
            natives::<u64>(items)?.into_iter().map(|v| v << unused >> unused).collect()
        }
    })
}

/// A value as ClickHouse lays it out for a hash table. `ended`: with a zero behind each String, which counts as one of its bytes;
/// aggregations have it, and functions over arrays do not.
pub(crate) fn binary(value: &Value, ty: &Type, ended: bool, out: &mut Vec<u8>) -> Result<()> {
    let refuse = || Error::unsupported(format!("the order of a set of {ty}"));
    let count = |n: usize, out: &mut Vec<u8>| out.extend_from_slice(&(n as u64).to_le_bytes());
    match (value, ty.unnamed()) {
        (value, Type::Nullable(t)) => {
            out.push(u8::from(value.is_null()));
            if !value.is_null() {
                binary(value, t, ended, out)?;
            }
        }
        (value, Type::LowCardinality(t)) => binary(value, t, ended, out)?,
        (Value::Array(items), Type::Array(t)) => {
            count(items.len(), out);
            for item in items.iter() {
                binary(item, t, ended, out)?;
            }
        }
        (Value::Tuple(items), Type::Tuple(types)) => {
            for (item, (_, t)) in items.iter().zip(types.iter()) {
                binary(item, t, ended, out)?;
            }
        }
        (Value::Map(pairs), Type::Map(k, v)) => {
            count(pairs.len(), out);
            for (key, item) in pairs.iter() {
                binary(key, k, ended, out)?;
                binary(item, v, ended, out)?;
            }
        }
        (Value::Bytes(b), Type::String) => {
            count(b.len() + usize::from(ended), out);
            out.extend_from_slice(b);
            out.extend(ended.then_some(0u8));
        }
        (Value::Bytes(b), Type::FixedString(_) | Type::Ipv6) => out.extend_from_slice(b),
        // Two halves of 64 bits, which the carrier has the other way round.
        (Value::Bytes(b), Type::Uuid) => out.extend(b.iter().rev()),
        (Value::Bytes(b), Type::Wide(wide)) => wide.put_wire(b, out),
        (Value::Float(f), Type::Float32) => out.extend_from_slice(&(*f as f32).to_le_bytes()),
        (Value::Float(f), _) => out.extend_from_slice(&f.to_le_bytes()),
        (number, t) => {
            let width = t.carrier().primitive_width().ok_or_else(refuse)?;
            let bytes = number.as_i128().ok_or_else(refuse)?.to_le_bytes();
            out.extend_from_slice(bytes.get(..width).ok_or_else(refuse)?);
        }
    }
    Ok(())
}

/// CityHash of up to 7 bytes, of which 32 bits count; else CRC-32C of the words, the last of which may overlap.
pub(crate) fn text_hash(text: &[u8]) -> u64 {
    let Some((_, last)) = text.split_last_chunk::<8>() else {
        return olly_types::cityhash::city_hash_64(text) & 0xffff_ffff;
    };
    let whole = (text.len() - 1) / 8;
    let first = text.chunks(8).take(whole.max(1)).fold(u32::MAX, crc32c);
    u64::from(crc32c(first, last))
}

/// CRC-32C goes on over some bytes, as the processor's instruction does it: nothing is inverted.
pub(crate) fn crc32c(state: u32, bytes: &[u8]) -> u32 {
    const TABLE: [u32; 256] = {
        let mut table = [0u32; 256];
        let mut i = 0;
        while i < 256 {
            let (mut crc, mut bit) = (i as u32, 0);
            while bit < 8 {
                crc = if crc & 1 == 1 { (crc >> 1) ^ 0x82F6_3B78 } else { crc >> 1 };
                bit += 1;
            }
            table[i] = crc;
            i += 1;
        }
        table
    };
    bytes.iter().fold(state, |crc, b| (crc >> 8) ^ TABLE[((crc ^ u32::from(*b)) & 0xff) as usize])
}

/// Places of a new table, as a power of two.
const FIRST_PLACES: u32 = 6;
/// From here on a table doubles; before, it becomes four times as large.
const LARGE: u32 = 23;
const FREE: u32 = u32::MAX;

/// A set of column values by their numbers. It stays as large as it became, as ClickHouse's does from row to row.
pub(crate) struct Members<'k> {
    keys: &'k Keys,
    places: Vec<u32>,
    degree: u32,
    /// Whether the empty value has a place of its own, before all others.
    empty_apart: bool,
    empty: Option<u32>,
    len: usize,
}

impl<'k> Members<'k> {
    /// In a table that is cleared for each row, where the empty value is one like others.
    pub fn of(keys: &'k Keys) -> Members<'k> {
        Members { empty_apart: false, ..Members::sized(keys, FIRST_PLACES) }
    }
    /// In a table that begins with 2^degree places, and has the empty value before all.
    pub fn sized(keys: &'k Keys, degree: u32) -> Members<'k> {
        Members { keys, places: vec![FREE; 1 << degree], degree, empty_apart: true, empty: None, len: 0 }
    }
    /// The place of a value, or the free one where it belongs.
    fn find(&self, i: u32, from: usize) -> usize {
        let mask = self.places.len() - 1;
        let mut place = from & mask;
        while self.places[place] != FREE && !self.keys.equal(self.places[place], i) {
            place = (place + 1) & mask;
        }
        place
    }
    /// The member that equals value `i`: itself where it is the first.
    ///
    /// # Errors
    /// Those of [`meter::room`].
    pub fn add(&mut self, i: u32) -> Result<u32> {
        if self.empty_apart && self.keys.is_empty(i) {
            if self.empty.is_none() {
                self.len += 1;
            }
            return Ok(*self.empty.get_or_insert(i));
        }
        let place = self.find(i, self.keys.hash(i) as usize);
        if self.places[place] != FREE {
            return Ok(self.places[place]);
        }
        self.places[place] = i;
        self.len += 1;
        if self.len > self.places.len() / 2 {
            self.grow()?;
        }
        Ok(i)
    }
    fn grow(&mut self) -> Result<()> {
        let before = self.places.len();
        self.degree += if self.degree >= LARGE { 1 } else { 2 };
        meter::more(size_of::<u32>() << self.degree)?;
        self.places.resize(1 << self.degree, FREE);
        let mut place = 0;
        // Those that had gone around the old end stand behind it by now, and move as well.
        while place < before || self.places[place] != FREE {
            let i = self.places[place];
            if i != FREE {
                let wanted = self.keys.hash(i) as usize & (self.places.len() - 1);
                if wanted != place {
                    let to = self.find(i, wanted);
                    if self.places[to] == FREE {
                        self.places[to] = i;
                        self.places[place] = FREE;
                    }
                }
            }
            place += 1;
        }
        Ok(())
    }
    /// The members in the table's order; the set is empty then.
    ///
    /// # Errors
    /// 159 or 394 where the query must end.
    pub fn take(&mut self) -> Result<Vec<u32>> {
        if self.places.len() > 1 << 16 {
            meter::tick()?;
        }
        let mut out = Vec::with_capacity(self.len);
        out.extend(self.empty.take());
        if out.len() < self.len {
            out.extend(self.places.iter_mut().filter(|p| **p != FREE).map(|p| std::mem::replace(p, FREE)));
        }
        self.len = 0;
        Ok(out)
    }
}
