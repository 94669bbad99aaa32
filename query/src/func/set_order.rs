//! The order in which ClickHouse's hash tables hold the members of a set, as aggregations and some functions answer in it: a table
//! of 2^n places, each member at the place that its hash names or the next free one behind.
//!
//! What the hashes are of: numbers, days and seconds of their bits, texts of their bytes, other values of ClickHouse's binary form of them.

use super::crc::{CASTAGNOLI, ONES};
use super::hash_algorithms::murmur_mix;
use super::num::natives;
use super::wide::numbers;
use crate::expr::metered::value_at;
use crate::expr::{meter, metered};
use arrow::array::{Array, ArrayRef, AsArray, BinaryViewArray};
use arrow::datatypes::{DataType, Float32Type, Float64Type, i256};
use olly_types::cityhash::combine;
use olly_types::ty::Wide;
use olly_types::{Error, Result, Type, Value};

/// More groups, or distinct values of a group, do not get that order: anybody can choose values with one hash.
pub(crate) const MOST: usize = 10_000;

/// What values are compared and placed by.
pub(crate) enum Keys {
    Numbers(Vec<u64>),
    Bytes(BinaryViewArray),
    /// Numbers of more than 64 bits, and their type.
    Wide(Vec<i256>, Type),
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
            wide @ (Type::Decimal(19.., _) | Type::Wide(_)) => Keys::Wide(numbers(items, wide)?, wide.clone()),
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
    pub fn equal(&self, i: u32, j: u32) -> bool {
        match self {
            Keys::Numbers(n) => n[i as usize] == n[j as usize],
            Keys::Bytes(t) => t.value(i as usize) == t.value(j as usize),
            Keys::Wide(n, _) => n[i as usize] == n[j as usize],
        }
    }
    /// None for 0 and for no bytes.
    pub fn hash(&self, i: u32) -> Option<u64> {
        match self {
            Keys::Numbers(n) => of_number(n[i as usize]),
            Keys::Bytes(t) => of_bytes(t.value(i as usize)),
            Keys::Wide(n, ty) => of_wide(n[i as usize], ty),
        }
    }
}

fn of_number(bits: u64) -> Option<u64> {
    (bits != 0).then(|| murmur_mix(bits))
}

/// Source: ClickHouse `src/Common/HashTable/Hash.h`, which leaves out the highest word of 256 bits with a sign.
fn of_wide(number: i256, ty: &Type) -> Option<u64> {
    let (low, high) = number.to_parts();
    let [a, b, c, d] = [low as u64, (low >> 64) as u64, high as u64, (high >> 64) as u64];
    (number != i256::ZERO).then(|| match ty {
        Type::Wide(Wide::UInt128) => combine(a, b),
        Type::Wide(Wide::UInt256) => combine(combine(a, b), combine(c, d)),
        Type::Wide(Wide::Int256 | Wide::Decimal(..)) => murmur_mix(a ^ b ^ c),
        _ => murmur_mix(a ^ b),
    })
}

fn of_bytes(bytes: &[u8]) -> Option<u64> {
    (!bytes.is_empty()).then(|| text_hash(bytes))
}

/// Bytes of a type's values, where all have as many.
pub(crate) fn width(ty: &Type) -> Option<usize> {
    match ty {
        Type::Nullable(_) => None,
        t => olly_types::ty::fixed_width(&t.carrier()),
    }
}

/// Values of sets as the tables of `groupUniqArray` have them.
pub(crate) struct SetMembers {
    /// As [`Table::add`] takes them.
    hashes: Vec<Option<u64>>,
    /// Of a new table. None: it has a place for each value of a byte, which is its hash.
    places: Option<usize>,
    /// Serves one set after the other.
    table: Table,
}

impl SetMembers {
    pub fn of(items: &ArrayRef, ty: &Type) -> Result<SetMembers> {
        metered::ask(items.len() * size_of::<Option<u64>>())?;
        let is_integer = ty.is_integer() || ty.is_enum() || matches!(ty, Type::Date | Type::DateTime(_));
        let numbers = |hash: fn(u64) -> Option<u64>| bits(items).map(|all| all.into_iter().map(hash).collect());
        let (hashes, places) = match ty {
            _ if is_integer && width(ty) == Some(1) => (numbers(Some)?, None),
            _ if is_integer => (numbers(|n| (n != 0).then(|| CASTAGNOLI.word(ONES, n)))?, Some(16)),
            Type::Float32 | Type::Float64 | Type::Ipv4 => (numbers(of_number)?, Some(16)),
            _ => (hashes_of_bytes(items, ty)?, Some(if ty.is_wide_integer() { 16 } else { 8 })),
        };
        Ok(SetMembers { hashes, places, table: Table::new(8) })
    }

    /// Puts the numbers of one set's members, which stand as these came, into the order of its table.
    pub fn arrange(&mut self, set: &mut [u32]) -> Result<()> {
        let SetMembers { hashes, places, table } = self;
        let Some(places) = places else {
            set.sort_unstable_by_key(|member| hashes[*member as usize]);
            return Ok(());
        };
        table.begin_anew(*places);
        set.iter().try_for_each(|member| table.add(*member, hashes[*member as usize]))?;
        set.iter_mut().zip(table.members()).for_each(|(to, member)| *to = member);
        Ok(())
    }
}

/// Values whose bytes lie side by side are taken without their length.
fn hashes_of_bytes(items: &ArrayRef, ty: &Type) -> Result<Vec<Option<u64>>> {
    if let Some(texts) = items.as_binary_view_opt() {
        return Ok(texts.bytes_iter().map(of_bytes).collect());
    }
    let is_flat = matches!(ty, Type::Array(item) if width(item).is_some());
    let mut bytes = Vec::new();
    let hash = |row: usize| {
        if row.is_multiple_of(1024) {
            meter::tick()?;
        }
        bytes.clear();
        binary(&value_at(items, row, ty)?, ty, true, &mut bytes)?;
        if ty.is_wide_integer() && bytes.iter().all(|byte| *byte == 0) {
            return Ok(None);
        }
        Ok(of_bytes(&bytes[if is_flat { size_of::<u64>() } else { 0 }..]))
    };
    (0..items.len()).map(hash).collect()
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
    let first = &text[..((text.len() - 1) / 8).max(1) * 8];
    CASTAGNOLI.word(CASTAGNOLI.text(ONES, first), u64::from_le_bytes(*last))
}

/// From so many places on a table doubles.
const LARGE: usize = 1 << 23;
const FREE: u32 = u32::MAX;

/// Members by their numbers. It stays as large as it became, as ClickHouse's does from row to row.
pub(crate) struct Table {
    /// Each member with the low bits of its hash.
    places: Vec<(u32, u32)>,
    /// So many times as large it becomes when it is half full.
    growth: usize,
    zero: Option<u32>,
    len: usize,
}

impl Table {
    /// `places`: a power of two, 8 at least.
    pub fn new(places: usize) -> Table {
        Table { places: vec![(FREE, 0); places], growth: 4, zero: None, len: 0 }
    }
    /// One that doubles from the start.
    pub fn doubling(places: usize) -> Table {
        Table { growth: 2, ..Table::new(places) }
    }
    /// Makes it as a new one, in the memory that it has.
    fn begin_anew(&mut self, places: usize) {
        self.places.clear();
        self.places.resize(places, (FREE, 0));
        (self.zero, self.len) = (None, 0);
    }
    /// The members in the table's order.
    fn members(&self) -> impl Iterator<Item = u32> {
        self.zero.into_iter().chain(self.places.iter().map(|(member, _)| *member).filter(|member| *member != FREE))
    }
    /// The place of a member, or the free one where it belongs.
    fn find(&self, hash: u32, is_it: impl Fn(u32) -> bool) -> usize {
        let mask = self.places.len() - 1;
        let mut place = hash as usize & mask;
        while self.places[place].0 != FREE && !(self.places[place].1 == hash && is_it(self.places[place].0)) {
            place = (place + 1) & mask;
        }
        place
    }
    /// Adds a member that equals no other. One without a hash is 0 or empty: it has no place, and stands before all.
    ///
    /// # Errors
    /// Those of [`meter::room`].
    pub fn add(&mut self, member: u32, hash: Option<u64>) -> Result<()> {
        if hash.is_none() && self.zero.is_none() {
            (self.zero, self.len) = (Some(member), self.len + 1);
            return Ok(());
        }
        self.find_or_add(member, hash.unwrap_or(0), |_| false).map(drop)
    }
    /// The member that is equal to this one: itself where it is the first.
    ///
    /// # Errors
    /// Those of [`meter::room`].
    pub fn find_or_add(&mut self, member: u32, hash: u64, is_equal: impl Fn(u32) -> bool) -> Result<u32> {
        let place = self.find(hash as u32, is_equal);
        if self.places[place].0 != FREE {
            return Ok(self.places[place].0);
        }
        self.places[place] = (member, hash as u32);
        self.len += 1;
        if self.len > self.places.len() / 2 {
            self.grow()?;
        }
        Ok(member)
    }
    fn grow(&mut self) -> Result<()> {
        let before = self.places.len();
        let places = before * if before >= LARGE { 2 } else { self.growth };
        metered::ask(places * size_of::<(u32, u32)>())?;
        self.places.resize(places, (FREE, 0));
        let mut place = 0;
        // Those that had gone around the old end stand behind it by now, and move as well.
        while place < before || self.places[place].0 != FREE {
            let (member, hash) = self.places[place];
            if member != FREE {
                let to = self.find(hash, |other| other == member);
                self.places.swap(place, to);
            }
            place += 1;
        }
        Ok(())
    }
    /// The members in the table's order; it is empty then.
    ///
    /// # Errors
    /// 159 or 394 where the query must end.
    pub fn take(&mut self) -> Result<Vec<u32>> {
        if self.places.len() > 1 << 16 {
            meter::tick()?;
        }
        let mut out = Vec::with_capacity(self.len);
        out.extend(self.zero.take());
        if out.len() < self.len {
            out.extend(self.places.iter_mut().filter(|p| p.0 != FREE).map(|p| std::mem::replace(&mut p.0, FREE)));
        }
        self.len = 0;
        Ok(out)
    }
}

/// The numbers of distinct values with these hashes ([`Table::add`]), in the order of a table that begins with so many places.
///
/// # Errors
/// Those of [`meter::room`].
pub(crate) fn in_table_order(hashes: impl Iterator<Item = Option<u64>>, places: usize) -> Result<Vec<u32>> {
    let mut table = Table::new(places);
    (0..).zip(hashes).try_for_each(|(member, hash)| table.add(member, hash))?;
    table.take()
}
