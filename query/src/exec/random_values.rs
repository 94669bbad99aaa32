//! Columns of random values: of all types that ClickHouse draws, and of Time and intervals.
//!
//! Invariant: the same seed gives ClickHouse's values. So it matters how many numbers each value takes, and in which order: a column
//! is drawn as a whole, the lengths of its arrays before their items, and its values before their NULLs.

use super::QueryEnv;
use crate::expr::internal;
use crate::func::array::{lists, offsets_of};
use crate::func::coerce::coerce;
use crate::func::hash_algorithms::sip;
use crate::func::pcg::Pcg;
use arrow::array::{ArrayData, ArrayRef, BinaryViewBuilder, BooleanArray, StructArray, make_array};
use arrow::buffer::{BooleanBuffer, Buffer};
use arrow::datatypes::{ArrowNativeType, DataType, i256};
use olly_types::budget::Reservation;
use olly_types::text::uuid_from_halves;
use olly_types::ty::{FIRST_DAY_OF_TABLE, LAST_DAY_OF_TABLE, Wide, fixed_width};
use olly_types::{Error, Result, Type};
use std::sync::Arc;

/// One value in so many is NULL where it may be.
const NULLS: u64 = 16;
/// Bytes that are asked of the query's memory at once.
const STEP: u64 = 1 << 18;

/// How many bytes a text, and how many items an array may have.
#[derive(Clone, Copy, Debug)]
pub struct Longest {
    pub text: u64,
    pub array: u64,
}

impl Longest {
    /// Inside of an array.
    pub(super) fn inner(self) -> Longest {
        Longest { array: self.array / 2, ..self }
    }
}

/// The source of one table's values.
pub(super) struct Random {
    pcg: Pcg,
    env: Arc<QueryEnv>,
    /// Covers the `bytes` that were drawn since [`Random::begin_block`].
    held: Reservation,
    bytes: u64,
}

impl Random {
    pub(super) fn new(seed: u64, env: &Arc<QueryEnv>) -> Random {
        // ClickHouse draws a seed for each of its threads: this is that of the first.
        let pcg = Pcg::new(Pcg::new(sip::hash64(&seed.to_le_bytes(), 0, 0)).draw());
        Random { pcg, env: Arc::clone(env), held: env.memory.empty(), bytes: 0 }
    }

    /// What was drawn so far has gone to others, who hold it.
    pub(super) fn begin_block(&mut self) {
        (self.held, self.bytes) = (self.env.memory.empty(), 0);
    }

    fn room(&mut self, values: usize, each: usize) -> Result<()> {
        self.bytes = self.bytes.saturating_add(values.saturating_mul(each) as u64);
        if self.bytes > self.held.bytes() {
            self.env.cancel.check()?;
            self.held.resize(self.bytes.saturating_add(STEP))?;
        }
        Ok(())
    }

    /// # Errors
    /// 241 where the values do not fit, 128 for more items than a column holds, 48 for states of aggregates and Nothing.
    pub(super) fn column(&mut self, ty: &Type, rows: usize, longest: Longest) -> Result<ArrayRef> {
        let values = match ty.unnamed() {
            Type::AggregateFunction(_) | Type::Nothing => {
                return Err(Error::unsupported(format!("random values of type {ty}")));
            }
            Type::LowCardinality(inner) => {
                let (before, values) = (self.bytes, self.column(inner, rows, longest)?);
                // Nearly all are distinct: the dictionary is a copy, with a key and a slot for each.
                self.room(1, (self.bytes - before) as usize + rows * 4 * size_of::<u64>())?;
                return coerce(&values, inner, ty.unnamed());
            }
            Type::Nullable(inner) => {
                let values = self.column(inner, rows, longest)?;
                self.room(rows, 1)?;
                let is_null = BooleanBuffer::collect_bool(rows, |_| self.pcg.draw().is_multiple_of(NULLS));
                return arrow::compute::nullif(&values, &BooleanArray::new(is_null, None)).map_err(internal);
            }
            Type::String => return self.texts(rows, longest.text),
            Type::Array(item) => {
                let (lengths, all) = self.lengths(rows, longest)?;
                return lists(ty.unnamed(), lengths, self.column(item, all, longest.inner())?);
            }
            Type::Map(key, value) => {
                // To ClickHouse its pairs are an array inside of it.
                let ((lengths, all), inner) = (self.lengths(rows, longest.inner())?, longest.inner().inner());
                let (keys, values) = (self.column(key, all, inner)?, self.column(value, all, inner)?);
                return crate::func::map::build(ty, offsets_of(lengths, all)?, keys, values);
            }
            Type::Tuple(elements) => {
                let parts = elements.iter().map(|(_, ty)| self.column(ty, rows, longest)).collect::<Result<_>>()?;
                let DataType::Struct(fields) = ty.carrier() else { return Err(crate::func::num::illegal(ty, "tuple")) };
                return Ok(Arc::new(StructArray::try_new_with_length(fields, parts, None, rows).map_err(internal)?));
            }
            fixed => self.fixed(fixed, rows)?,
        };
        Ok(make_array(ArrayData::builder(ty.carrier()).len(rows).add_buffer(values).build().map_err(internal)?))
    }

    /// Those of so many arrays, and their sum.
    pub(super) fn lengths(&mut self, rows: usize, longest: Longest) -> Result<(Vec<usize>, usize)> {
        self.room(rows, size_of::<usize>() + size_of::<i32>())?;
        let lengths: Vec<usize> = (0..rows).map(|_| (self.pcg.draw() % (longest.array + 1)) as usize).collect();
        let all = lengths.iter().sum();
        // Before anything is done for each item: some types take no memory.
        offsets_of([], all)?;
        Ok((lengths, all))
    }

    /// Of printable ASCII, four characters of each number.
    fn texts(&mut self, rows: usize, longest: u64) -> Result<ArrayRef> {
        self.room(rows, size_of::<u128>())?;
        let (mut texts, mut text) = (BinaryViewBuilder::with_capacity(rows), Vec::new());
        for _ in 0..rows {
            let length = (self.pcg.draw() % (longest + 1)) as usize;
            self.room(length + length.saturating_sub(text.capacity()), 1)?;
            text.clear();
            text.reserve_exact(length + 3);
            while text.len() < length {
                let number = self.pcg.draw();
                text.extend([0, 16, 32, 48].map(|bit| b' ' + ((u32::from((number >> bit) as u16) * 95) >> 16) as u8));
            }
            text.truncate(length);
            texts.append_value(&text);
        }
        Ok(Arc::new(texts.finish()))
    }

    /// The values of a type in which all have one size, as they are carried.
    fn fixed(&mut self, ty: &Type, rows: usize) -> Result<Buffer> {
        let ten_to = |digits: u8| 10i128.pow(digits.into());
        match ty {
            Type::Bool => self.each(rows, |pcg| (pcg.draw() % 2) as u8),
            Type::Enum8(members) => self.each(rows, |pcg| member(members, pcg.draw())),
            Type::Enum16(members) => self.each(rows, |pcg| member(members, pcg.draw())),
            Type::Date32 => {
                let days = LAST_DAY_OF_TABLE.abs_diff(FIRST_DAY_OF_TABLE) + 1;
                self.each(rows, |pcg| (pcg.draw() % days) as i32 + FIRST_DAY_OF_TABLE as i32)
            }
            Type::DateTime64(digits, _) => {
                let ticks = (ten_to(*digits) as u64) << 32;
                self.each(rows, |pcg| (pcg.draw() % ticks) as i64)
            }
            // Less than a thousand hours.
            Type::Time(None) => self.each(rows, |pcg| pcg.draw() as i32 % 3_600_000),
            Type::Time(Some(digits)) => self.each(rows, |pcg| pcg.draw() as i64 % (3_600_000 * ten_to(*digits) as i64)),
            Type::Decimal(digits @ ..=9, _) => self.each(rows, |pcg| pcg.draw() as i32 % ten_to(*digits) as i32),
            Type::Decimal(digits @ ..=18, _) => self.each(rows, |pcg| pcg.draw() as i64 % ten_to(*digits) as i64),
            Type::Decimal(digits, _) => self.each(rows, |pcg| pcg.draw_wide() as i128 % ten_to(*digits)),
            Type::Uuid => self.each(rows, |pcg| u128::from_ne_bytes(uuid_from_halves(pcg.draw(), pcg.draw()))),
            Type::Wide(wide @ Wide::Decimal(digits, _)) => {
                self.room(rows, wide.bytes())?;
                let (most, mut values) = (i256::from_i128(10).wrapping_pow((*digits).into()), Vec::new());
                for _ in 0..rows {
                    wide.put(i256::from_parts(self.pcg.draw_wide(), self.pcg.draw_wide() as i128) % most, &mut values);
                }
                Ok(Buffer::from_vec(values))
            }
            Type::Wide(wide) => {
                self.room(rows, wide.bytes())?;
                let mut values = self.bytes(rows, wide.bytes())?.to_vec();
                wide.from_wire(&mut values);
                Ok(Buffer::from_vec(values))
            }
            other => self.bytes(rows, fixed_width(&other.carrier()).unwrap_or_default()),
        }
    }

    fn each<T: ArrowNativeType>(&mut self, rows: usize, mut value: impl FnMut(&mut Pcg) -> T) -> Result<Buffer> {
        self.room(rows, size_of::<T>())?;
        Ok((0..rows).map(|_| value(&mut self.pcg)).collect())
    }

    /// Values that may have any bytes: a number makes as many as it has bytes for.
    fn bytes(&mut self, rows: usize, width: usize) -> Result<Buffer> {
        let bytes = rows.saturating_mul(width);
        Ok(self.each(bytes.div_ceil(8), |pcg| pcg.draw().to_le())?.slice_with_length(0, bytes))
    }
}

fn member<T: Copy + Default>(members: &[(Arc<str>, T)], number: u64) -> T {
    members.get((number % members.len().max(1) as u64) as usize).map(|(_, value)| *value).unwrap_or_default()
}
