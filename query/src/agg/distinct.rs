//! uniq and uniqExact.
//!
//! `uniq` is ClickHouse's adaptive sampling of 32-bit hashes, bit for bit (source: ClickHouse
//! `src/AggregateFunctions/UniquesHashSet.h`): exact up to 65,536 distinct hashes, then each doubling keeps one in two.
//! The hashes of each type are in `uniq_hash`.

use super::groups::{Group, Grouped, TOUCHED, before_growth};
use super::number_set::NumberSet;
use super::{AGGREGATE, Aggregate, AggregateNulls, Repeats};
use crate::expr::metered;
use crate::func::crc::{CASTAGNOLI, ONES};
use crate::func::num::{Native, array, bits, of_bits};
use crate::state::Reader;
use arrow::array::{Array, ArrayRef, AsArray};
use arrow::datatypes as at;
use olly_types::hash::content_hash;
use olly_types::{Code, Error, Result, Type};
use std::collections::HashSet;
use std::hash::{BuildHasherDefault, Hasher};

pub const AGGREGATES: &[Aggregate] = &[
    Aggregate {
        name: "uniq",
        dear_to_copy: true,
        arity: (1, usize::MAX),
        nulls: AggregateNulls::SkipPlain,
        syntax: "uniq(x, …)",
        description: "Number of distinct values, approximately (exact to 65,536).",
        examples: &["SELECT uniq(number % 7) FROM numbers(100)"],
        infer: |_, _| Ok(Type::UInt64),
        create: |_, a| Ok(Grouped::<Uniq>::boxed(a.to_vec())),
        repeats: Repeats::Idle,
        grows: true,
        ..AGGREGATE
    },
    Aggregate {
        name: "uniqExact",
        dear_to_copy: true,
        arity: (1, usize::MAX),
        nulls: AggregateNulls::SkipPlain,
        syntax: "uniqExact(x, …)",
        description: "Number of distinct values.",
        examples: &["SELECT uniqExact(number % 7) FROM numbers(100)"],
        infer: |_, _| Ok(Type::UInt64),
        create: |_, a| match a {
            [ty] if ty.carrier().is_integer() || ty.carrier().is_floating() => {
                Ok(match ty.carrier().primitive_width() {
                    Some(..=4) => Grouped::<UniqNumbers<u32>>::boxed(a.to_vec()),
                    _ => Grouped::<UniqNumbers<u64>>::boxed(a.to_vec()),
                })
            }
            _ => Ok(Grouped::<UniqExact>::boxed(a.to_vec())),
        },
        repeats: Repeats::Idle,
        grows: true,
        ..AGGREGATE
    },
];

const MAX_SIZE: usize = 1 << 16;

#[derive(Default)]
struct Uniq {
    skip: u8,
    hashes: NumberSet<u32>,
}

impl Uniq {
    fn good(&self, hash: u32) -> bool {
        hash & ((1u32 << self.skip) - 1) == 0
    }
    fn insert(&mut self, hash: u32) -> isize {
        let before = self.hashes.bytes();
        if self.good(hash) && self.hashes.insert(hash) {
            while self.hashes.len() > MAX_SIZE {
                self.skip += 1;
                let mask = (1u32 << self.skip) - 1;
                self.hashes.retain(|h| h & mask == 0);
            }
        }
        (self.hashes.bytes() - before) as isize
    }
    fn size(&self) -> u64 {
        let n = self.hashes.len() as u64;
        if self.skip == 0 {
            return n;
        }
        // The remainder looks random, so that the answer is visibly no power of two; then the correction for hashes that
        // fell together in 32 bits.
        let res = (n << self.skip) + (CASTAGNOLI.word(ONES, n) & ((1 << self.skip) - 1));
        let p32 = (1u64 << 32) as f64;
        (p32 * (p32.ln() - (p32 - res as f64).ln())).round() as u64
    }
}

/// The content hash of each row: of its bytes in Arrow's row format, which stored states hold.
pub(super) fn row_hashes(args: &[ArrayRef]) -> Result<Vec<u128>> {
    if let [array] = args
        && let Some(hashes) = plain_hashes(array)
    {
        return Ok(hashes);
    }
    Ok(metered::keys(args)?.iter().map(|row| content_hash(row.data())).collect())
}

/// The same of one column of numbers or texts without NULL, each row's bytes made where they are hashed.
fn plain_hashes(array: &ArrayRef) -> Option<Vec<u128>> {
    if array.null_count() > 0 {
        return None;
    }
    if let Some(texts) = array.as_binary_view_opt() {
        let mut row = Vec::new();
        let hash = |i: usize| {
            // Texts of a large dictionary are seldom in a cache: the waits for several overlap so.
            if i.is_multiple_of(TOUCHED) {
                let last_byte = |ahead: usize| texts.value(ahead).last().copied().unwrap_or(0);
                std::hint::black_box((i..texts.len().min(i + TOUCHED)).map(last_byte).fold(0, |a, b| a ^ b));
            }
            text_hash(texts.value(i), &mut row)
        };
        return Some((0..texts.len()).map(hash).collect());
    }
    // A byte that says that there is a value, then the number, greatest byte first, so that greater bytes are greater numbers.
    macro_rules! numbers {
        ($($t:ty => $n:ty: $ordered:expr),*) => {$(
            if let Some(numbers) = array.as_primitive_opt::<$t>() {
                let ordered: fn($n) -> _ = $ordered;
                let hash = |n: &$n| {
                    let mut row = [1; 1 + size_of::<$n>()];
                    row[1..].copy_from_slice(&ordered(*n).to_be_bytes());
                    content_hash(&row)
                };
                return Some(numbers.values().iter().map(hash).collect());
            }
        )*};
    }
    numbers!(at::UInt64Type => u64: |n| n, at::UInt32Type => u32: |n| n, at::UInt16Type => u16: |n| n);
    numbers!(at::UInt8Type => u8: |n| n, at::Int64Type => i64: |n| n ^ i64::MIN, at::Int32Type => i32: |n| n ^ i32::MIN);
    numbers!(at::Int16Type => i16: |n| n ^ i16::MIN, at::Int8Type => i8: |n| n ^ i8::MIN);
    numbers!(at::Float64Type => f64: |n| {
        let bits = n.to_bits();
        if bits >> 63 == 0 { bits ^ 1 << 63 } else { !bits }
    });
    None
}

/// The hash of what [`put_text`] makes. Ids of traces and spans fill whole short blocks, and need no `row` that grows.
#[inline]
fn text_hash(text: &[u8], row: &mut Vec<u8>) -> u128 {
    let (blocks, rest) = text.as_chunks::<8>();
    if rest.is_empty() && (1..=4).contains(&blocks.len()) {
        let (mut short, last) = ([255u8; 1 + 4 * 9], 9 * blocks.len());
        for (marked, block) in short[1..].as_chunks_mut::<9>().0.iter_mut().zip(blocks) {
            marked[..8].copy_from_slice(block);
        }
        (short[0], short[last]) = (2, 8);
        return content_hash(&short[..=last]);
    }
    row.clear();
    put_text(text, row);
    content_hash(row)
}

/// A text in the row format: its first 32 bytes in blocks of 8, the others in blocks of 32, zeroes behind the last; and behind
/// each block a byte, 255 where others follow, else how many of the text's it has.
fn put_text(text: &[u8], row: &mut Vec<u8>) {
    let Some(last) = text.len().checked_sub(1) else { return row.push(1) };
    row.push(2);
    let (first, long) = text.split_at(text.len().min(32));
    let (whole, part) = first.as_chunks::<8>();
    for block in whole {
        let mut marked = [255; 9];
        marked[..8].copy_from_slice(block);
        row.extend_from_slice(&marked);
    }
    let short = if part.is_empty() { None } else { Some((part, 8)) };
    for (block, size) in short.into_iter().chain(long.chunks(32).map(|block| (block, 32))) {
        row.extend_from_slice(block);
        row.resize(row.len() + size - block.len(), 0);
        row.push(255);
    }
    if let Some(mark) = row.last_mut() {
        *mark = (last % if long.is_empty() { 8 } else { 32 }) as u8 + 1;
    }
}

impl Group for Uniq {
    type Columns = Vec<u32>;
    type Spec = Vec<Type>;
    fn columns(types: &Vec<Type>, args: &[ArrayRef]) -> Result<Vec<u32>> {
        super::uniq_hash::hashes(types, args)
    }
    fn touch(&self, columns: &Vec<u32>, row: usize) -> u64 {
        if self.good(columns[row]) { self.hashes.touch(columns[row]) } else { 0 }
    }
    fn add(&mut self, _: &Vec<Type>, columns: &Vec<u32>, row: usize) -> Result<isize> {
        Ok(self.insert(columns[row]))
    }
    fn save(&self, _: &Vec<Type>, out: &mut Vec<u8>) -> Result<()> {
        out.push(self.skip);
        let mut hashes: Vec<u32> = self.hashes.iter().collect();
        hashes.sort_unstable();
        hashes.iter().for_each(|h| out.extend_from_slice(&h.to_le_bytes()));
        Ok(())
    }
    fn pass(&self, _: &Vec<Type>, out: &mut Vec<u8>) -> Result<()> {
        out.push(self.skip);
        self.hashes.iter().for_each(|h| out.extend_from_slice(&h.to_le_bytes()));
        Ok(())
    }
    fn merge(&mut self, _: &Vec<Type>, state: &[u8]) -> Result<isize> {
        let mut r = Reader(state);
        let skip = r.array::<1>()?[0].min(31);
        if skip > self.skip {
            self.skip = skip;
            let mask = (1u32 << skip) - 1;
            self.hashes.retain(|h| h & mask == 0);
        }
        let mut grown = 0;
        while !r.is_empty() {
            grown += self.insert(u32::from_le_bytes(r.array()?));
        }
        Ok(grown)
    }
    fn finish(_: &Vec<Type>, groups: &mut [Self]) -> Result<ArrayRef> {
        Ok(array(groups.iter().map(Uniq::size).collect::<Vec<u64>>()))
    }
}

/// Bytes of a hash in its table, the table's free places (one in eight and more) included.
const HASH_BYTES: usize = 20;

/// Distinct rows by 128-bit content hash: two different rows in 2^64 may count as one, as in ClickHouse.
#[derive(Default)]
struct UniqExact(HashSet<u128, BuildHasherDefault<Hashed>>);

/// A hash needs no other.
#[derive(Default)]
struct Hashed(u64);

impl Hasher for Hashed {
    fn finish(&self) -> u64 {
        self.0
    }
    fn write(&mut self, bytes: &[u8]) {
        bytes.iter().for_each(|b| self.0 = self.0.rotate_left(8) ^ u64::from(*b));
    }
    fn write_u128(&mut self, hash: u128) {
        self.0 = hash as u64;
    }
}

impl Group for UniqExact {
    type Columns = Vec<u128>;
    type Spec = Vec<Type>;
    fn columns(_: &Vec<Type>, args: &[ArrayRef]) -> Result<Vec<u128>> {
        row_hashes(args)
    }
    fn add(&mut self, _: &Vec<Type>, columns: &Vec<u128>, row: usize) -> Result<isize> {
        let before = self.0.capacity();
        before_growth(self.0.len(), before, HASH_BYTES)?;
        self.0.insert(columns[row]);
        Ok(((self.0.capacity() - before) * HASH_BYTES) as isize)
    }
    fn save(&self, _: &Vec<Type>, out: &mut Vec<u8>) -> Result<()> {
        let mut hashes: Vec<u128> = self.0.iter().copied().collect();
        hashes.sort_unstable();
        hashes.iter().for_each(|h| out.extend_from_slice(&h.to_le_bytes()));
        Ok(())
    }
    fn pass(&self, _: &Vec<Type>, out: &mut Vec<u8>) -> Result<()> {
        out.reserve(self.0.len() * size_of::<u128>());
        self.0.iter().for_each(|h| out.extend_from_slice(&h.to_le_bytes()));
        Ok(())
    }
    fn merge(&mut self, _: &Vec<Type>, state: &[u8]) -> Result<isize> {
        let before = self.0.capacity();
        if before == 0 {
            let all = state.len() / size_of::<u128>();
            before_growth(all, all, HASH_BYTES)?;
            self.0.reserve(all);
        }
        let mut r = Reader(state);
        while !r.is_empty() {
            before_growth(self.0.len(), self.0.capacity(), HASH_BYTES)?;
            self.0.insert(u128::from_le_bytes(r.array()?));
        }
        Ok(((self.0.capacity() - before) * HASH_BYTES) as isize)
    }
    fn finish(_: &Vec<Type>, groups: &mut [Self]) -> Result<ArrayRef> {
        Ok(array(groups.iter().map(|g| g.0.len() as u64).collect::<Vec<u64>>()))
    }
}

/// Distinct numbers by their own bits in a `T`, a half or a quarter as wide as their hashes, which states have.
#[derive(Default)]
struct UniqNumbers<T> {
    numbers: NumberSet<T>,
    /// Of states that were saved.
    hashes: UniqExact,
}

impl<T: Native + Eq + Into<u64>> UniqNumbers<T> {
    /// Bytes of a number in a table that is full.
    const BYTES: usize = size_of::<T>() * 4 / 3 + 1;

    /// Adds a number; by how many bytes the table grew.
    #[inline]
    fn insert(&mut self, number: u64) -> Result<isize> {
        let before = self.numbers.bytes();
        before_growth(self.numbers.len(), self.numbers.capacity(), Self::BYTES)?;
        self.numbers.insert(T::of_u64(number));
        Ok((self.numbers.bytes() - before) as isize)
    }
    /// All of them by their hashes.
    fn hashes(&self, types: &[Type]) -> Result<UniqExact> {
        let Some(ty) = types.first() else { return Ok(UniqExact::default()) };
        let mut all = UniqExact(self.hashes.0.clone());
        all.0.extend(row_hashes(&[of_bits(self.numbers.iter().map(T::into).collect(), &ty.carrier())?])?);
        Ok(all)
    }
}

impl<T: Native + Eq + Into<u64>> Group for UniqNumbers<T> {
    type Columns = Vec<u64>;
    type Spec = Vec<Type>;
    fn columns(_: &Vec<Type>, args: &[ArrayRef]) -> Result<Vec<u64>> {
        bits(&args[0])
    }
    fn touch(&self, columns: &Vec<u64>, row: usize) -> u64 {
        self.numbers.touch(T::of_u64(columns[row]))
    }
    #[inline]
    fn add(&mut self, _: &Vec<Type>, columns: &Vec<u64>, row: usize) -> Result<isize> {
        self.insert(columns[row])
    }
    fn save(&self, types: &Vec<Type>, out: &mut Vec<u8>) -> Result<()> {
        self.hashes(types)?.save(types, out)
    }
    /// The numbers behind a byte, so that there are never as many bytes as hashes have.
    fn pass(&self, types: &Vec<Type>, out: &mut Vec<u8>) -> Result<()> {
        if !self.hashes.0.is_empty() {
            return self.hashes(types)?.pass(types, out);
        }
        out.reserve(1 + self.numbers.len() * size_of::<T>());
        out.push(0);
        self.numbers.iter().for_each(|n| out.extend_from_slice(&n.into().to_le_bytes()[..size_of::<T>()]));
        Ok(())
    }
    fn merge(&mut self, types: &Vec<Type>, state: &[u8]) -> Result<isize> {
        if state.len().is_multiple_of(size_of::<u128>()) {
            return self.hashes.merge(types, state);
        }
        let before = self.numbers.bytes();
        let numbers = state.get(1..).unwrap_or_default().chunks_exact(size_of::<T>());
        if !numbers.remainder().is_empty() {
            return Err(Error::new(Code::CorruptedData, "the state of uniqExact ends within a number"));
        }
        if before == 0 {
            before_growth(numbers.len(), numbers.len(), Self::BYTES)?;
            self.numbers.reserve(numbers.len());
        }
        for number in numbers {
            let mut bytes = [0; 8];
            bytes[..size_of::<T>()].copy_from_slice(number);
            self.insert(u64::from_le_bytes(bytes))?;
        }
        Ok((self.numbers.bytes() - before) as isize)
    }
    fn finish(types: &Vec<Type>, groups: &mut [Self]) -> Result<ArrayRef> {
        let count = |group: &Self| match group.hashes.0.is_empty() {
            true => Ok(group.numbers.len() as u64),
            false => Ok(group.hashes(types)?.0.len() as u64),
        };
        Ok(array(groups.iter().map(count).collect::<Result<Vec<u64>>>()?))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::func::num::natives;
    use olly_types::Value;
    use olly_types::value::array_of;
    use std::sync::Arc;

    fn count(ty: Type, values: ArrayRef) -> u64 {
        let rows = values.len();
        let mut states = Grouped::<Uniq>::boxed(vec![ty]);
        states.update(&[values], &vec![0; rows], 1).unwrap();
        natives::<u64>(&states.finish(0, 1).unwrap()).unwrap()[0]
    }

    #[test]
    fn plain_columns_have_the_hashes_of_their_rows() {
        let texts = (0..140usize).map(|n| "text of some length, ".repeat(8)[..n].to_string());
        let columns: [ArrayRef; 5] = [
            Arc::new(arrow::array::BinaryViewArray::from_iter_values(texts)),
            array(vec![0.0f64, -0.0, 1.5, -1.5, f64::NAN, -f64::NAN, f64::INFINITY, f64::NEG_INFINITY]),
            array(vec![0i16, -1, i16::MIN, i16::MAX]),
            array(vec![0u64, 1, u64::MAX]),
            array(vec![0i64, -1, i64::MIN, i64::MAX]),
        ];
        for column in columns {
            let rows = metered::keys(std::slice::from_ref(&column)).unwrap();
            let wanted: Vec<u128> = rows.iter().map(|row| content_hash(row.data())).collect();
            assert_eq!(plain_hashes(&column), Some(wanted), "{}", column.data_type());
        }
    }

    #[test]
    fn numbers_are_merged_with_states_of_either_kind() {
        let types = vec![Type::Int32];
        let made = |numbers: Vec<i32>| {
            let mut states = Grouped::<UniqNumbers<u32>>::boxed(types.clone());
            states.update(&[array(numbers.clone())], &vec![0; numbers.len()], 1).unwrap();
            states
        };
        let (first, mut all) = (made(vec![-1, 0, 1, 1]), made(vec![1, 2]));
        let (mut saved, mut passed) = (Vec::new(), Vec::new());
        first.save(0, &mut saved).unwrap();
        first.pass(0, &mut passed).unwrap();
        assert_eq!((saved.len(), passed.len()), (3 * 16, 1 + 3 * 4));
        let mut count = |state: &[u8]| {
            all.merge(state, 0, 1).unwrap();
            natives::<u64>(&all.finish(0, 1).unwrap()).unwrap()[0]
        };
        assert_eq!([count(&passed), count(&saved), count(&[])], [4; 3]);
        let hashes = row_hashes(&[array(vec![7i32])]).unwrap();
        assert_eq!(count(&hashes[0].to_le_bytes()), 5);
        let (mut again, mut whole) = (Vec::new(), Vec::new());
        all.pass(0, &mut again).unwrap();
        all.save(0, &mut whole).unwrap();
        assert_eq!((again.len(), whole.len()), (5 * 16, 5 * 16));
    }

    /// The figures are chDB 26.9's, of `SELECT uniq(x) FROM (SELECT … AS x FROM numbers(100000))`.
    #[test]
    fn uniq_is_clickhouses_bit_for_bit() {
        let rows = 0..100_000u64;
        let texts = || arrow::array::BinaryViewArray::from_iter_values(rows.clone().map(|n| n.to_string()));
        let floats = || array(rows.clone().map(|n| n as f32).collect::<Vec<f32>>());
        assert_eq!(count(Type::UInt64, array(rows.clone().collect::<Vec<u64>>())), 100_315);
        assert_eq!(count(Type::Float32, floats()), 100_090);
        assert_eq!(count(Type::String, Arc::new(texts())), 100_401);
        let decimals =
            crate::func::num::decimal_array(rows.clone().map(|n| i128::from(n) * 100).collect(), &Type::Decimal(18, 2));
        assert_eq!(count(Type::Decimal(18, 2), decimals.unwrap()), 100_085);
    }

    #[test]
    fn uniq_of_nested_values_is_clickhouses_bit_for_bit() {
        let rows = 0..100_000i128;
        let column =
            |ty: &Type, f: &dyn Fn(i128) -> Value| array_of(&rows.clone().map(f).collect::<Vec<Value>>(), ty).unwrap();
        let text = |n: i128| Value::Bytes(n.to_string().into_bytes().into());
        let cases: [(Type, &dyn Fn(i128) -> Value, u64); 4] = [
            (Type::array(Type::UInt64), &|n| Value::Array([Value::UInt(n as u64)].into()), 100_289),
            (Type::array(Type::String), &|n| Value::Array([text(n)].into()), 100_109),
            (
                Type::tuple([Type::UInt64, Type::String]),
                &|n| Value::Tuple([Value::UInt(n as u64), text(n)].into()),
                99_603,
            ),
            (
                Type::tuple([Type::nullable(Type::UInt64), Type::UInt8]),
                &|n| Value::Tuple([Value::UInt(n as u64), Value::UInt(1)].into()),
                99_344,
            ),
        ];
        for (ty, f, want) in cases {
            assert_eq!(count(ty.clone(), column(&ty, f)), want, "uniq of {ty}");
        }
    }
}
