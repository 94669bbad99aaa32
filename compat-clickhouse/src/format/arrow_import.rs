//! Columns of Arrow, and so of Parquet, as the ClickHouse types that are closest, in their carriers. The insert casts them to the table's.
//!
//! Invariant: what a batch may unpack to is bounded, and has room before it is made.

use super::days::HeldDays;
use super::flatten::check_cases;
use super::options::ColumnRules;
use crate::input::BlockMemory;
use arrow::array::{
    Array, ArrayData, ArrayRef, AsArray, FixedSizeBinaryArray, ListArray, MapArray, StructArray, UInt32Array,
};
use arrow::buffer::{NullBuffer, OffsetBuffer};
use arrow::compute::{is_null, nullif, take};
use arrow::datatypes::{
    DataType, Decimal32Type, Decimal64Type, Decimal128Type, Decimal256Type, DecimalType, Field, Fields, Int32Type,
    Int64Type, TimeUnit, UInt32Type,
};
use olly_query::func::coerce::{coerce, with_nulls};
use olly_types::batch::value_bytes;
use olly_types::text::Zone;
use olly_types::ty::{IntervalUnit, carrier_field};
use olly_types::value::array_of;
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

/// Bytes that values without bytes of their own (nulls, repeated FixedStrings of a dictionary) may take in one batch.
const MAX_UNPACKED: usize = 256 << 20;

/// The key of a field's metadata that tells more than its type, and what it may say.
pub(super) const MARK: &str = "ARROW:extension:name";
pub(super) const UUID: &str = "arrow.uuid";
/// Parquet's time of day, which ClickHouse reads as one of the first day of 1970.
pub(super) const TIME: &str = "parquet.time";

pub(super) fn bad(e: impl std::fmt::Display) -> Error {
    Error::new(Code::IncorrectData, format!("Error while reading Arrow data: {e}"))
}

pub(super) fn optional(ty: Type, nullable: bool) -> Type {
    if nullable && ty.can_be_nullable() { Type::nullable(ty) } else { ty }
}

/// Bytes of a copy of all values at most, with the lists of those that are picked.
fn to_copy(data: &ArrayData) -> usize {
    let buffers: usize = data.buffers().iter().map(|buffer| buffer.len()).sum();
    4 * data.len() + buffers + data.child_data().iter().map(to_copy).sum::<usize>()
}

/// What settings say of the values that are imported.
#[derive(Clone, Copy, Default)]
pub(super) struct Reading {
    /// Times that a column does not hold are errors.
    pub times_in_range: bool,
    /// Days that it does not hold become its first or last one.
    pub saturates: bool,
    /// The zone of times that have none of their own.
    pub session: Zone,
    pub rules: ColumnRules,
}

/// The import of one batch.
#[derive(Default)]
pub(super) struct Import<'a> {
    /// None for a batch without rows.
    room: Option<BlockMemory<'a>>,
    unpacked: usize,
    reading: Reading,
    /// The data came as Arrow, not as Parquet, which ClickHouse reads by other rules.
    is_arrow: bool,
    /// The column at hand fills one of the table's, not one for each of its fields.
    pub is_whole: bool,
    /// The values at hand are in a list.
    is_listed: bool,
}

impl<'a> Import<'a> {
    pub fn new(reading: Reading, room: BlockMemory<'a>, is_arrow: bool) -> Import<'a> {
        Import { room: Some(room), unpacked: 0, reading, is_arrow, is_whole: false, is_listed: false }
    }

    /// Asks for the memory of so many values of `width` bytes.
    pub fn reserve(&mut self, values: usize, width: usize) -> Result<()> {
        self.room.as_mut().map_or(Ok(()), |room| room.take(values.saturating_mul(width)))
    }

    fn unpack(&mut self, values: usize, width: usize) -> Result<()> {
        self.unpacked = self.unpacked.saturating_add(values.saturating_mul(width));
        if self.unpacked > MAX_UNPACKED {
            let text = format!("a record batch unpacks to more than {MAX_UNPACKED} bytes");
            return Err(Error::new(Code::TooLargeStringSize, text));
        }
        self.reserve(values, width)
    }

    /// `wanted`: the type that it will get, which tells what bare bytes and NULL stand for.
    pub fn column(&mut self, array: &ArrayRef, field: &Field, wanted: Option<&Type>) -> Result<(Type, ArrayRef)> {
        let base = wanted.map(|ty| ty.base().carried());
        match array.data_type() {
            DataType::Dictionary(_, value) if !value.is_nested() => {
                let d = array.as_any_dictionary();
                let (ty, values) =
                    self.column(d.values(), &Field::new(field.name(), (**value).clone(), true), wanted)?;
                // Of a String only its view is repeated.
                self.reserve(array.len(), values.data_type().primitive_width().unwrap_or(16))?;
                if let DataType::FixedSizeBinary(width) = values.data_type() {
                    self.unpack(array.len(), *width as usize)?;
                }
                let taken = take(&values, d.keys(), None).map_err(bad)?;
                Ok((optional(ty.base().clone(), taken.null_count() > 0), taken))
            }
            DataType::List(item) | DataType::LargeList(item) | DataType::FixedSizeList(item, _) => {
                self.reserve(array.len(), 4)?;
                let list = arrow::compute::cast(array, &DataType::List(Arc::clone(item))).map_err(bad)?;
                let list = list.as_list::<i32>();
                let (offsets, values) = self.emptied(list.offsets(), list.nulls(), list.values())?;
                let wanted = if let Some(Type::Array(item)) = base { Some(&**item) } else { None };
                let around = std::mem::replace(&mut self.is_listed, true);
                let (ty, items) = self.column(&values, item, wanted)?;
                self.is_listed = around;
                let list = ListArray::try_new(carrier_field("item", &ty), offsets, items, None).map_err(bad)?;
                Ok((Type::array(ty), Arc::new(list)))
            }
            DataType::Map(..) => self.map(array.as_map(), base),
            DataType::Struct(fields) => self.tuple(array, fields, wanted),
            _ => self.scalar(array, field, base),
        }
    }

    /// Offsets and elements of lists, those that are NULL being empty: ClickHouse's arrays and maps have no NULL.
    fn emptied(
        &mut self,
        offsets: &OffsetBuffer<i32>,
        nulls: Option<&NullBuffer>,
        values: &ArrayRef,
    ) -> Result<(OffsetBuffer<i32>, ArrayRef)> {
        let hides = |nulls: &&NullBuffer| offsets.lengths().zip(nulls.iter()).any(|(n, valid)| n > 0 && !valid);
        let Some(nulls) = nulls.filter(hides) else { return Ok((offsets.clone(), Arc::clone(values))) };
        self.reserve(to_copy(&values.to_data()), 1)?;
        let bounds = offsets.iter().zip(offsets.iter().skip(1)).zip(nulls);
        let ranges = bounds.map(|((from, to), valid)| *from as u32..*(if valid { to } else { from }) as u32);
        let picks = UInt32Array::from_iter_values(ranges.clone().flatten());
        Ok((OffsetBuffer::from_lengths(ranges.map(|range| range.len())), take(values, &picks, None).map_err(bad)?))
    }

    fn map(&mut self, map: &MapArray, wanted: Option<&Type>) -> Result<(Type, ArrayRef)> {
        let entries: ArrayRef = Arc::new(map.entries().clone());
        let (offsets, pairs) = self.emptied(map.offsets(), map.nulls(), &entries)?;
        let pairs = pairs.as_struct();
        let ([key, value], [keys, values]) = (&**pairs.fields(), pairs.columns()) else {
            return Err(bad("a map without keys and values"));
        };
        let wanted = if let Some(Type::Map(k, v)) = wanted { Some((&**k, &**v)) } else { None };
        let (k, keys) = self.column(keys, key, wanted.map(|(k, _)| k))?;
        let (v, values) = self.column(values, value, wanted.map(|(_, v)| v))?;
        let ty = Type::map(k, v);
        let DataType::Map(entries, _) = ty.carrier() else { return Err(bad("a map without entries")) };
        let DataType::Struct(fields) = entries.data_type().clone() else { return Err(bad("a map without entries")) };
        let pairs = StructArray::try_new(fields, vec![keys, values], None).map_err(bad)?;
        Ok((ty, Arc::new(MapArray::try_new(entries, offsets, pairs, None, false).map_err(bad)?)))
    }

    /// Where a struct is NULL its fields are. The tuple is NULL too where a Nullable one is wanted, and where any is wanted of Arrow:
    /// ClickHouse has the tuple's default for that, and converts the defaults of the fields of Parquet alone.
    fn tuple(&mut self, array: &ArrayRef, fields: &Fields, wanted: Option<&Type>) -> Result<(Type, ArrayRef)> {
        let nulls = array.nulls().filter(|nulls| nulls.null_count() > 0);
        let to = if let Some(Type::Tuple(to)) = wanted.map(|ty| ty.base().carried()) { &**to } else { &[] };
        let is_kept = wanted.is_some_and(Type::is_nullable) || self.is_arrow && self.is_whole && !to.is_empty();
        let kept = nulls.filter(|_| is_kept).cloned();
        let rules = self.reading.rules;
        if rules.any_case {
            check_cases(fields.iter().map(|field| field.name().as_str()))?;
            check_cases(to.iter().filter_map(|(name, _)| name.as_deref()))?;
        }
        let is_absent = |name: &str| !fields.iter().any(|field| rules.same(field.name(), name));
        // A cast would take these fields by their places.
        if !to.is_empty() && to.iter().all(|(name, _)| name.as_deref().is_some_and(is_absent)) {
            let ty = Type::Tuple(to.to_vec().into());
            // ClickHouse reads nothing of them, and so may not know how long the list is.
            if self.is_listed && !self.is_arrow && !array.is_empty() {
                let what = format!(
                    "{ty} for a list of Parquet's structs with other names (name its elements as their fields, or not at all)"
                );
                return Err(Error::unsupported(what));
            }
            let default = array_of(&[Value::default_of(&ty)], &ty)?;
            self.unpack(array.len(), value_bytes(&default) as usize)?;
            let all = olly_query::expr::repeat(&default, array.len())?;
            let (fields, parts, _) = all.as_struct().clone().into_parts();
            let ty = optional(ty, kept.is_some());
            return Ok((ty, Arc::new(StructArray::try_new(fields, parts, kept).map_err(bad)?)));
        }
        let (mut elements, mut parts) = (Vec::new(), Vec::new());
        for (i, (field, part)) in fields.iter().zip(array.as_struct().columns()).enumerate() {
            let named = to.iter().find(|(name, _)| name.as_deref().is_some_and(|name| rules.same(name, field.name())));
            let wanted = named.or(to.get(i).filter(|(name, _)| name.is_none())).map(|(_, ty)| ty);
            let (ty, part) = match nulls {
                Some(_) => self.column(&is_null(array).and_then(|n| nullif(part, &n)).map_err(bad)?, field, wanted)?,
                None => self.column(part, field, wanted)?,
            };
            // The cast finds it by the name in the case that is wanted.
            let name = named.and_then(|(name, _)| name.as_deref()).unwrap_or(field.name().as_str());
            elements.push((Some(Arc::from(name)), ty));
            parts.push(part);
        }
        let ty = Type::Tuple(elements.into());
        let DataType::Struct(fields) = ty.carrier() else { return Err(bad("a struct without fields")) };
        let ty = optional(ty, kept.is_some());
        Ok((ty, Arc::new(StructArray::try_new_with_length(fields, parts, kept, array.len()).map_err(bad)?)))
    }

    /// Times before or behind those of a Date or DateTime become its first or last one; the cast would wrap them.
    fn ticks_within(&mut self, ticks: ArrayRef, ty: &Type, wanted: Option<&Type>) -> Result<ArrayRef> {
        let (first, last) = match wanted.filter(|_| !self.reading.times_in_range) {
            Some(Type::DateTime(_)) => (0, i64::from(u32::MAX)),
            Some(Type::Date) => {
                let zone = ty.time_zone().map_or(Ok(self.reading.session), Zone::load)?;
                (zone.to_utc(0), zone.to_utc(65_535 * 86_400))
            }
            _ => return Ok(ticks),
        };
        self.reserve(ticks.len(), 8)?;
        let unit = 10i64.pow(u32::from(ty.scale().unwrap_or(0)));
        Ok(Arc::new(ticks.as_primitive::<Int64Type>().unary::<_, Int64Type>(|n| n.clamp(first * unit, last * unit))))
    }

    /// Days as the wanted type holds them. Numbers take any, but the floats of Parquet only those of a Date32.
    fn days_within(&mut self, days: ArrayRef, wanted: Option<&Type>) -> Result<ArrayRef> {
        if wanted.is_some_and(|ty| ty.is_integer() || self.is_arrow && ty.is_float()) {
            return Ok(days);
        }
        let ty = wanted.unwrap_or(&Type::Date32);
        let zone = ty.time_zone().map_or(Ok(self.reading.session), Zone::load)?;
        let held = HeldDays::of(ty, zone, self.reading.saturates);
        let numbers = days.as_primitive::<Int32Type>();
        if numbers.iter().flatten().all(|day| held.contains(day.into())) {
            return Ok(days);
        }
        self.reserve(numbers.len(), 4)?;
        Ok(Arc::new(numbers.try_unary::<_, Int32Type, Error>(|day| Ok(held.within(day.into())? as i32))?))
    }

    /// Binary values, as views. Those of Arrow are the bytes of an IPv6 or a wide integer where all of a batch are as long. ClickHouse
    /// takes UTF-8 so too, and spoils an address that is written in 16 characters.
    fn binary(&mut self, texts: ArrayRef, field: &Field, wanted: Option<&Type>) -> Result<(Type, ArrayRef)> {
        let width = match wanted.filter(|_| self.is_arrow && texts.null_count() < texts.len()) {
            Some(Type::Ipv6) => Some(16),
            Some(Type::Wide(w)) if w.is_integer() => Some(w.bytes()),
            _ => None,
        };
        let views = texts.as_binary_view();
        let Some(width) = width.filter(|width| views.iter().flatten().all(|text| text.len() == *width)) else {
            return Ok((optional(Type::String, texts.null_count() > 0), texts));
        };
        self.reserve(views.len(), width)?;
        let fixed = FixedSizeBinaryArray::try_from_sparse_iter_with_size(views.iter(), width as i32).map_err(bad)?;
        self.scalar(&(Arc::new(fixed) as ArrayRef), field, wanted)
    }

    fn scalar(&mut self, array: &ArrayRef, field: &Field, wanted: Option<&Type>) -> Result<(Type, ArrayRef)> {
        let mark = field.metadata().get(MARK).map(String::as_str);
        let cast = |to: &DataType| arrow::compute::cast(array, to).map_err(bad);
        let plain = |ty: Type, values: ArrayRef| Ok((optional(ty, array.null_count() > 0), values));
        match array.data_type() {
            DataType::Null => {
                self.unpack(array.len(), 1)?;
                let ty = Type::nullable(Type::Nothing);
                let nulls = NullBuffer::new_null(array.len());
                let zeros = arrow::array::UInt8Array::new(vec![0u8; array.len()].into(), Some(nulls));
                Ok((ty, Arc::new(zeros)))
            }
            DataType::Boolean => plain(Type::Bool, cast(&DataType::UInt8)?),
            DataType::UInt8 => plain(Type::UInt8, Arc::clone(array)),
            DataType::UInt16 => plain(Type::UInt16, Arc::clone(array)),
            DataType::UInt32 => plain(Type::UInt32, Arc::clone(array)),
            DataType::UInt64 => plain(Type::UInt64, Arc::clone(array)),
            DataType::Int8 => plain(Type::Int8, Arc::clone(array)),
            DataType::Int16 => plain(Type::Int16, Arc::clone(array)),
            DataType::Int32 => plain(Type::Int32, Arc::clone(array)),
            DataType::Int64 => plain(Type::Int64, Arc::clone(array)),
            DataType::Float16 => {
                self.reserve(array.len(), 4)?;
                plain(Type::Float32, cast(&DataType::Float32)?)
            }
            DataType::Float32 => plain(Type::Float32, Arc::clone(array)),
            DataType::Float64 => plain(Type::Float64, Arc::clone(array)),
            // Many views may show the same bytes: those are not copied.
            DataType::Utf8View => plain(Type::String, Arc::new(array.as_string_view().clone().to_binary_view())),
            DataType::BinaryView => self.binary(Arc::clone(array), field, wanted),
            DataType::Utf8 | DataType::LargeUtf8 => {
                self.reserve(array.len(), 16)?;
                let binary = cast(&DataType::Binary)?;
                plain(Type::String, arrow::compute::cast(&binary, &DataType::BinaryView).map_err(bad)?)
            }
            DataType::Binary | DataType::LargeBinary => {
                self.reserve(array.len(), 16)?;
                self.binary(cast(&DataType::BinaryView)?, field, wanted)
            }
            DataType::FixedSizeBinary(16) if mark == Some(UUID) || wanted == Some(&Type::Uuid) => {
                self.reserve(array.len(), 16)?;
                let a = array.as_fixed_size_binary();
                let carrier = (0..a.len()).map(|i| {
                    let bytes: u128 = <[u8; 16]>::try_from(a.value(i)).map_or(0, u128::from_be_bytes);
                    (!a.is_null(i)).then(|| olly_types::text::uuid_from_halves((bytes >> 64) as u64, bytes as u64))
                });
                let out = FixedSizeBinaryArray::try_from_sparse_iter_with_size(carrier, 16).map_err(bad)?;
                plain(Type::Uuid, Arc::new(out))
            }
            // Addresses are carried as their bytes.
            DataType::FixedSizeBinary(16) if wanted == Some(&Type::Ipv6) => plain(Type::Ipv6, Arc::clone(array)),
            DataType::FixedSizeBinary(n)
                if let Some(ty @ Type::Wide(w)) = wanted
                    && w.is_integer()
                    && w.bytes() == *n as usize =>
            {
                let a = array.as_fixed_size_binary();
                self.reserve(a.len(), w.bytes())?;
                let mut bytes = Vec::with_capacity(a.len() * w.bytes());
                (0..a.len()).for_each(|i| bytes.extend_from_slice(a.value(i)));
                w.from_wire(&mut bytes);
                plain(
                    ty.clone(),
                    Arc::new(FixedSizeBinaryArray::try_new(*n, bytes.into(), a.nulls().cloned()).map_err(bad)?),
                )
            }
            DataType::FixedSizeBinary(n) if *n > 0 => plain(Type::FixedString(*n as u32), Arc::clone(array)),
            DataType::Date32 => {
                let days = self.days_within(cast(&DataType::Int32)?, wanted)?;
                // The insert's cast would take midnight in the server's zone.
                let zone = Some(Arc::from(self.reading.session.name()));
                let (ty, zoned) = match wanted.filter(|_| self.reading.session != olly_query::time::SERVER) {
                    Some(ty @ Type::DateTime(None)) => (ty, Type::DateTime(zone)),
                    Some(ty @ Type::DateTime64(scale, None)) => (ty, Type::DateTime64(*scale, zone)),
                    _ => return plain(Type::Date32, days),
                };
                self.reserve(days.len(), 16)?;
                plain(ty.clone(), with_nulls(coerce(&days, &Type::Date32, &zoned)?, &days)?)
            }
            DataType::Date64 => {
                self.reserve(array.len(), 8 + 4)?;
                let seconds = cast(&DataType::Int64)?.as_primitive::<Int64Type>().unary::<_, Int64Type>(|ms| ms / 1000);
                // A DateTime, as in ClickHouse; but a column that holds other days is not to get them wrapped.
                match wanted {
                    None => plain(Type::DateTime(None), Arc::new(seconds.unary::<_, UInt32Type>(|n| n as u32))),
                    Some(_) => plain(Type::DateTime64(0, None), Arc::new(seconds)),
                }
            }
            DataType::Timestamp(unit, zone) => {
                let ty = Type::DateTime64(digits_of(unit), zone.as_ref().map(zone_name));
                let ticks = self.ticks_within(cast(&DataType::Int64)?, &ty, wanted)?;
                plain(ty, ticks)
            }
            DataType::Time32(unit) | DataType::Time64(unit) => {
                if matches!(array.data_type(), DataType::Time32(_)) {
                    self.reserve(array.len(), 8)?;
                }
                let of_day = Type::DateTime64(digits_of(unit), Some("UTC".into()));
                plain(
                    if mark == Some(TIME) || matches!(wanted, Some(Type::DateTime(_) | Type::DateTime64(..))) {
                        of_day
                    } else {
                        Type::Time(Some(digits_of(unit)))
                    },
                    cast(&DataType::Int64)?,
                )
            }
            DataType::Duration(unit) => {
                let unit = match unit {
                    TimeUnit::Second => IntervalUnit::Second,
                    TimeUnit::Millisecond => IntervalUnit::Millisecond,
                    TimeUnit::Microsecond => IntervalUnit::Microsecond,
                    TimeUnit::Nanosecond => IntervalUnit::Nanosecond,
                };
                plain(Type::Interval(unit), cast(&DataType::Int64)?)
            }
            DataType::Decimal32(p, s) | DataType::Decimal64(p, s) | DataType::Decimal128(p, s) if *s >= 0 => {
                let ty = Type::Decimal((*p).clamp(1, 38), *s as u8);
                if ty.carrier() != *array.data_type() {
                    self.reserve(array.len(), ty.carrier().primitive_width().unwrap_or(16))?;
                }
                let carrier = match (array.data_type(), ty.carrier()) {
                    (DataType::Decimal128(..), DataType::Decimal32(p, s)) => {
                        narrowed::<Decimal128Type, Decimal32Type>(array, p, s)
                    }
                    (DataType::Decimal128(..), DataType::Decimal64(p, s)) => {
                        narrowed::<Decimal128Type, Decimal64Type>(array, p, s)
                    }
                    (DataType::Decimal64(..), DataType::Decimal32(p, s)) => {
                        narrowed::<Decimal64Type, Decimal32Type>(array, p, s)
                    }
                    (_, to) => cast(&to),
                }?;
                plain(ty, carrier)
            }
            DataType::Decimal256(p, s) if (0..=*p as i8).contains(s) => {
                let ty = Type::decimal((*p).clamp(39, 76), *s as u8);
                let Type::Wide(w) = &ty else {
                    return Err(bad(format!("column {} is of an unknown type", field.name())));
                };
                self.reserve(array.len(), w.bytes())?;
                let mut bytes = Vec::with_capacity(array.len() * w.bytes());
                array.as_primitive::<Decimal256Type>().values().iter().for_each(|n| w.put(*n, &mut bytes));
                let carrier = FixedSizeBinaryArray::try_new(w.bytes() as i32, bytes.into(), array.nulls().cloned());
                plain(ty, Arc::new(carrier.map_err(bad)?))
            }
            other => Err(Error::unsupported(format!("Arrow type {other} of column {}", field.name()))),
        }
    }
}

/// Decimals in fewer bytes. Arrow's cast panics for a number that does not fit, even under a NULL, where any may stand.
fn narrowed<F: DecimalType, T: DecimalType>(array: &ArrayRef, precision: u8, scale: i8) -> Result<ArrayRef>
where
    T::Native: TryFrom<F::Native>,
{
    let narrow = |n: F::Native| T::Native::try_from(n).map_err(|_| bad("a decimal has more digits than its type"));
    let numbers = array.as_primitive::<F>().try_unary::<_, T, Error>(narrow)?;
    Ok(Arc::new(numbers.with_precision_and_scale(precision, scale).map_err(bad)?))
}

/// Arrow may name a zone by its offset: `+09:00`.
fn zone_name(zone: &Arc<str>) -> Arc<str> {
    match &**zone {
        "+00:00" | "-00:00" => "UTC".into(),
        offset if offset.starts_with(['+', '-']) => format!("Fixed/UTC{offset}:00").into(),
        _ => Arc::clone(zone),
    }
}

/// Digits of a second.
pub(super) fn digits_of(unit: &TimeUnit) -> u8 {
    match unit {
        TimeUnit::Second => 0,
        TimeUnit::Millisecond => 3,
        TimeUnit::Microsecond => 6,
        TimeUnit::Nanosecond => 9,
    }
}
