//! -Map: an aggregate of the values of each key, by ascending keys: of a Map, as a Map (`sumMap(m)`); of an array of keys and
//! arrays of values beside it, as a tuple of arrays (`sumMap(keys, values, …)`).

use super::parts::Parts;
use super::rows::filter_rows;
use super::{COMBINATOR, Combinator, Combined, without_null};
use crate::agg::groups::Seeded;
use crate::agg::{States, take_first};
use crate::expr::internal;
use crate::expr::metered::{self, array_of, value_at};
use crate::func::meeting;
use crate::func::num::{changed_floats, one_nan, wides};
use crate::state::{Reader, put_u64, put_value, take_value};
use arrow::array::{Array, ArrayRef, AsArray, BooleanArray, ListArray, StructArray};
use arrow::buffer::OffsetBuffer;
use arrow::datatypes::{DataType, Decimal32Type, Decimal64Type, Decimal128Type, i256};
use arrow::row::{RowConverter, SortField};
use olly_types::{Code, Error, Result, Type, Value};
use std::collections::HashMap;
use std::sync::Arc;

pub const MAP: Combinator = Combinator {
    name: "Map",
    description: "The values of each key of maps apart, as a map.",
    grows: true,
    infer: |inner, parameters, types| Ok(Sides::of(inner, parameters, types)?.result),
    create: |inner, parameters, types| {
        let sides = Sides::of(inner, parameters, types)?;
        let converter = RowConverter::new(vec![SortField::new(sides.key.carrier())]).map_err(internal)?;
        let states = |value: &[Type]| inner.of_parts(value).states(parameters, value).map(Parts::new);
        let columns = sides.values.chunks(1).map(states).collect::<Result<_>>()?;
        let mut zeros = Vec::new();
        if sides.key.base().is_float() {
            let both = array_of(&[Value::Float(0.0), Value::Float(-0.0)], &sides.key)?;
            let rows = metered::rows(&converter, &[both]).map_err(internal)?;
            zeros.extend(rows.iter().map(|row| row.data().to_vec()));
        }
        Ok(Box::new(ByKey { sides, columns, converter, zeros, groups: Vec::new(), kept: Vec::new(), heap: 0 }))
    },
    ..COMBINATOR
};

/// What the arguments hold, and the type of what is made of it.
struct Sides {
    key: Type,
    /// Types of the values as the function gets them: one column of a Map, or one per array.
    values: Vec<Type>,
    /// Arrays have no NULLs among the results, and a sum of them has no keys where all sums are 0.
    arrays: bool,
    drops_zeros: bool,
    /// Of each column of values: whether it is summed and may be NULL. A key that has a value in such a one stays, whatever its sums.
    keeps_keys: Vec<bool>,
    result: Type,
}

impl Sides {
    fn of(inner: &Arc<Combined>, parameters: &[Value], types: &[Type]) -> Result<Sides> {
        let wrong = |text: String| Err(Error::new(Code::IllegalTypeOfArgument, text));
        let of_value = |value: &Type| match value.base() {
            Type::Nothing => Err(Error::unsupported(format!("{}Map of values of {value}", inner.name()))),
            _ => inner.result(parameters, std::slice::from_ref(value)),
        };
        if let [map] = types
            && let Type::Map(key, value) = map.unnamed()
        {
            let key = key.without_low_cardinality().clone();
            if !is_key(key.unnamed()) || matches!(key.unnamed(), Type::DateTime64(..)) {
                return wrong(format!("Map key type {key} is not supported by combinator Map"));
            }
            let result = Type::map(key.clone(), of_value(value)?);
            let (values, keeps_keys) = (vec![(**value).clone()], vec![false]);
            return Ok(Sides { key, values, arrays: false, drops_zeros: false, keeps_keys, result });
        }
        let takes_arrays =
            matches!(&**inner, Combined::Plain(f) if ["sum", "sumWithOverflow", "min", "max"].contains(&f.name));
        if types.is_empty() || types.len() > 1 && !takes_arrays {
            let text = "Map combinator takes only one map argument";
            return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
        }
        let Some((key, values)) = elements(types).filter(|_| takes_arrays) else {
            return wrong(format!("Aggregate function {}Map requires map as argument", inner.name()));
        };
        let plain = without_null(&key).without_names();
        let of_keys = match &plain {
            Type::Tuple(all) => !all.is_empty() && all.iter().all(|(_, ty)| is_key(ty)),
            Type::Array(item) => is_key(&without_null(item)),
            _ => false,
        };
        let of_numbers = plain.is_float()
            || plain.is_decimal()
            || matches!(plain, Type::Wide(_) | Type::Time(_) | Type::Interval(_));
        if !is_key(&plain) && !of_numbers && !of_keys {
            return Err(Error::unsupported(format!("{}Map of arrays with keys of {key}", inner.name())));
        }
        let drops_zeros = inner.name().starts_with("sum");
        let keeps_keys = values.iter().map(|t| drops_zeros && matches!(t.unnamed(), Type::Nullable(_))).collect();
        let values: Vec<Type> = values.iter().map(without_null).collect();
        let mut sides = vec![key.clone()];
        for value in &values {
            // A sum of decimals is of their own type here.
            let own = drops_zeros && value.is_decimal();
            sides.push(if own { value.clone() } else { of_value(value)? });
        }
        let result = Type::tuple(sides.into_iter().map(Type::array));
        Ok(Sides { key, values, arrays: true, drops_zeros, keeps_keys, result })
    }
}

fn is_key(ty: &Type) -> bool {
    ty.is_integer()
        || ty.is_wide_integer()
        || ty.is_enum()
        || ty.is_string()
        || ty.is_temporal()
        || matches!(ty, Type::Uuid | Type::Ipv4 | Type::Ipv6)
}

/// Types of the keys and of the values of arrays that stand apart or in one tuple.
fn elements(types: &[Type]) -> Option<(Type, Vec<Type>)> {
    let arrays: Vec<&Type> = match types {
        [only] if let Type::Tuple(arrays) = only.unnamed() => arrays.iter().map(|(_, t)| t).collect(),
        arrays => arrays.iter().collect(),
    };
    let items = arrays.into_iter().map(|t| match t.unnamed() {
        Type::Array(item) => Some((**item).clone()),
        _ => None,
    });
    let items: Vec<Type> = items.collect::<Option<_>>()?;
    let (key, values) = items.split_first().filter(|(_, values)| !values.is_empty())?;
    Some((key.without_low_cardinality().clone(), values.to_vec()))
}

/// How many entries each row has, and all their keys and values.
struct Entries {
    lengths: Vec<usize>,
    keys: ArrayRef,
    values: Vec<ArrayRef>,
}

impl Entries {
    fn of(args: &[ArrayRef]) -> Result<Entries> {
        let missing = || Error::new(Code::LogicalError, "-Map over neither a map nor arrays");
        let lengths = |offsets: &[i32]| offsets.windows(2).map(|w| (w[1] - w[0]) as usize).collect::<Vec<_>>();
        if let [map] = args
            && let Some(map) = map.as_map_opt()
        {
            let (from, to) = (map.offsets()[0] as usize, map.offsets()[map.len()] as usize);
            return Ok(Entries {
                lengths: lengths(map.offsets()),
                keys: map.keys().slice(from, to - from),
                values: vec![map.values().slice(from, to - from)],
            });
        }
        let arrays = match args {
            [tuple] => tuple.as_struct_opt().ok_or_else(missing)?.columns(),
            arrays => arrays,
        };
        let lists: Vec<&ListArray> =
            arrays.iter().map(|a| a.as_list_opt::<i32>().ok_or_else(missing)).collect::<Result<_>>()?;
        let lengths_of_keys = lengths(lists.first().ok_or_else(missing)?.value_offsets());
        if lists.iter().any(|l| lengths(l.value_offsets()) != lengths_of_keys) {
            return Err(Error::new(Code::BadArguments, "Sizes of keys and values arrays do not match"));
        }
        let mut columns = lists.into_iter().map(|l| {
            let (from, to) = (l.value_offsets()[0] as usize, l.value_offsets()[l.len()] as usize);
            l.values().slice(from, to - from)
        });
        let keys = columns.next().ok_or_else(missing)?;
        Ok(Entries { lengths: lengths_of_keys, keys, values: columns.collect() })
    }
}

/// State: count, then each key as a value and the states of its parts, by ascending keys. Where a column keeps keys a byte for each
/// key follows, 1 if it is kept; states of earlier builds end before these.
struct ByKey {
    sides: Sides,
    /// States of each column of values; a key has the same part in all.
    columns: Vec<Parts>,
    converter: RowConverter,
    /// 0 and -0 in the row format, where keys are floats: they are one key, the one that came first.
    zeros: Vec<Vec<u8>>,
    /// Of each group: the part of each key, which is in the row format.
    groups: Vec<HashMap<Box<[u8]>, u32, Seeded>>,
    /// Of each part: whether a column that keeps keys had a value.
    kept: Vec<bool>,
    heap: usize,
}

/// Keys of groups as a column, the part of each, and how many each group has.
type Sorted = (ArrayRef, Vec<u32>, Vec<usize>);

impl ByKey {
    fn grow(&mut self, total: usize) {
        if self.groups.len() < total {
            self.groups.resize_with(total, HashMap::default);
        }
    }
    fn part(&mut self, group: usize, key: &[u8]) -> Result<u32> {
        let Some(keys) = self.groups.get_mut(group) else {
            return Err(Error::new(Code::LogicalError, "a group beyond the last"));
        };
        if let Some(part) = keys.get(key) {
            return Ok(*part);
        }
        if self.zeros.iter().any(|zero| zero.as_slice() == key)
            && let Some(part) = self.zeros.iter().find_map(|zero| keys.get(zero.as_slice()))
        {
            return Ok(*part);
        }
        let part = self.columns.iter_mut().map(Parts::add).last().unwrap_or(0);
        keys.insert(key.into(), part);
        self.kept.push(false);
        self.heap += key.len() + 48;
        Ok(part)
    }
    fn is_kept(&self, part: u32) -> bool {
        self.kept.get(part as usize).is_some_and(|kept| *kept)
    }
    fn sorted<'a>(&self, groups: impl Iterator<Item = &'a HashMap<Box<[u8]>, u32, Seeded>>) -> Result<Sorted> {
        let parser = self.converter.parser();
        let (mut keys, mut parts, mut lengths) = (Vec::new(), Vec::new(), Vec::new());
        for group in groups {
            let mut sorted: Vec<(&[u8], u32)> = group.iter().map(|(k, p)| (&**k, *p)).collect();
            sorted.sort_unstable();
            lengths.push(sorted.len());
            for (key, part) in sorted {
                keys.push(parser.parse(key));
                parts.push(part);
            }
        }
        let keys = self.converter.convert_rows(keys).map_err(internal)?.pop();
        Ok((keys.ok_or_else(|| Error::new(Code::LogicalError, "no key column"))?, parts, lengths))
    }

    /// The tuple of arrays of keys and results, which are of these parts.
    fn tuple(&self, mut columns: Vec<ArrayRef>, parts: &[u32], mut lengths: Vec<usize>) -> Result<ArrayRef> {
        let DataType::Struct(fields) = self.sides.result.carrier() else {
            return Err(Error::new(Code::LogicalError, "arrays of -Map in no tuple"));
        };
        if self.sides.drops_zeros {
            let mut keep: Vec<bool> = parts.iter().map(|part| self.is_kept(*part)).collect();
            let sides: &[_] = if let Type::Tuple(sides) = &self.sides.result { sides } else { &[] };
            for (column, (_, side)) in columns.iter().zip(sides).skip(1) {
                let counts = not_zero(column, side)?;
                keep.iter_mut().zip(counts.values().iter()).for_each(|(k, c)| *k |= c);
            }
            let mut rest = keep.iter();
            for length in &mut lengths {
                *length = rest.by_ref().take(*length).filter(|k| **k).count();
            }
            (columns, _) = filter_rows(&columns, &[], &BooleanArray::from(keep))?;
        }
        let offsets = OffsetBuffer::<i32>::from_lengths(lengths);
        let lists = columns.into_iter().zip(&fields).map(|(column, field)| {
            let DataType::List(item) = field.data_type() else {
                return Err(Error::new(Code::LogicalError, "a side of -Map is no array"));
            };
            let column = narrowed(column, item.data_type())?;
            let list = ListArray::try_new(Arc::clone(item), offsets.clone(), column, None).map_err(internal)?;
            Ok(Arc::new(list) as ArrayRef)
        });
        let lists = lists.collect::<Result<_>>()?;
        Ok(Arc::new(StructArray::try_new(fields.clone(), lists, None).map_err(internal)?))
    }
}

/// Keys among which every NaN is the same one, which the row format puts behind all numbers.
fn with_one_nan(keys: ArrayRef) -> ArrayRef {
    changed_floats(&keys, one_nan).unwrap_or(keys)
}

fn mark(kept: &mut [bool], part: u32) {
    if let Some(kept) = kept.get_mut(part as usize) {
        *kept = true;
    }
}

/// Results in the carrier of their side. Sums of decimals may have more digits than their type, and wrap at its bits, as in ClickHouse:
/// an error would keep a SummingMergeTree from being read.
fn narrowed(column: ArrayRef, to: &DataType) -> Result<ArrayRef> {
    let wide = || column.as_primitive::<Decimal128Type>();
    Ok(match (column.data_type(), to) {
        (from, to) if from == to => Arc::clone(&column),
        (DataType::Decimal128(_, own), DataType::Decimal32(_, scale)) if own == scale => {
            Arc::new(wide().unary::<_, Decimal32Type>(|v| v as i32).with_data_type(to.clone()))
        }
        (DataType::Decimal128(_, own), DataType::Decimal64(_, scale)) if own == scale => {
            Arc::new(wide().unary::<_, Decimal64Type>(|v| v as i64).with_data_type(to.clone()))
        }
        (DataType::Decimal128(_, own), DataType::Decimal128(_, scale)) if own == scale => {
            Arc::new(wide().clone().with_data_type(to.clone()))
        }
        _ => {
            let strict = arrow::compute::CastOptions { safe: false, ..Default::default() };
            arrow::compute::cast_with_options(&column, to, &strict).map_err(internal)?
        }
    })
}

/// Of the elements of arrays of this type.
fn not_zero(column: &ArrayRef, array: &Type) -> Result<BooleanArray> {
    if let (Type::Array(item), Some(values)) = (array, column.as_fixed_size_binary_opt())
        && let Type::Wide(wide) = item.base()
    {
        return Ok(values.iter().map(|v| Some(v.is_some_and(|v| wide.get(v) != i256::ZERO))).collect());
    }
    match column.data_type() {
        t if t.is_decimal() => Ok(wides(column)?.into_iter().map(|v| Some(v != 0)).collect()),
        _ => meeting(column),
    }
}

impl States for ByKey {
    fn update(&mut self, args: &[ArrayRef], groups: &[u32], total: usize) -> Result<()> {
        self.grow(total);
        let Entries { lengths, mut keys, values } = Entries::of(args)?;
        if *keys.data_type() != self.sides.key.carrier() {
            keys = arrow::compute::cast(&keys, &self.sides.key.carrier()).map_err(internal)?;
        }
        let rows = metered::rows(&self.converter, &[with_one_nan(keys)]).map_err(internal)?;
        let mut parts = Vec::with_capacity(rows.num_rows());
        for (g, length) in groups.iter().zip(lengths) {
            for i in parts.len()..parts.len() + length {
                parts.push(self.part(*g as usize, rows.row(i).data())?);
            }
        }
        for ((column, values), keeps) in self.columns.iter_mut().zip(values).zip(&self.sides.keeps_keys) {
            if *keeps {
                for (_, part) in parts.iter().enumerate().filter(|(i, _)| values.is_valid(*i)) {
                    mark(&mut self.kept, *part);
                }
            }
            if self.sides.arrays && values.null_count() > 0 {
                let there = arrow::compute::is_not_null(&values).map_err(internal)?;
                let (values, parts) = filter_rows(&[values], &parts, &there)?;
                column.update(&values, &parts)?;
            } else {
                column.update(&[values], &parts)?;
            }
        }
        Ok(())
    }
    fn save(&self, group: usize, out: &mut Vec<u8>) -> Result<()> {
        let Some(group) = self.groups.get(group) else { return Ok(()) };
        let (keys, parts, _) = self.sorted(std::iter::once(group))?;
        put_u64(out, parts.len() as u64);
        for (i, part) in parts.iter().enumerate() {
            put_value(out, &value_at(&keys, i, &self.sides.key)?);
            self.columns.iter().try_for_each(|column| column.save(*part, out))?;
        }
        if self.sides.keeps_keys.contains(&true) {
            out.extend(parts.iter().map(|part| u8::from(self.is_kept(*part))));
        }
        Ok(())
    }
    fn merge(&mut self, state: &[u8], group: usize, total: usize) -> Result<()> {
        self.grow(total);
        if state.is_empty() {
            return Ok(());
        }
        let mut r = Reader(state);
        let (mut keys, mut states) = (Vec::new(), Vec::new());
        for _ in 0..r.count(9)? {
            keys.push(take_value(&mut r)?);
            states.push(Reader(r.0));
            for _ in &self.columns {
                r.bytes()?;
            }
        }
        let keys = with_one_nan(array_of(&keys, &self.sides.key)?);
        let rows = metered::rows(&self.converter, &[keys]).map_err(internal)?;
        for (i, mut state) in states.into_iter().enumerate() {
            let part = self.part(group, rows.row(i).data())?;
            self.columns.iter_mut().try_for_each(|column| column.merge(&mut state, part))?;
            if r.0.get(i) == Some(&1) {
                mark(&mut self.kept, part);
            }
        }
        Ok(())
    }
    fn finish(&mut self, from: usize, to: usize) -> Result<ArrayRef> {
        self.grow(to);
        let (keys, parts, lengths) = self.sorted(self.groups.get(from..to).unwrap_or_default().iter())?;
        let mut columns = vec![keys];
        for column in &mut self.columns {
            columns.push(column.finish(parts.clone())?);
        }
        match (self.sides.arrays, columns.as_slice()) {
            (false, [keys, values]) => {
                let offsets = OffsetBuffer::from_lengths(lengths);
                crate::func::map::build(&self.sides.result, offsets, Arc::clone(keys), Arc::clone(values))
            }
            _ => self.tuple(columns, &parts, lengths),
        }
    }
    fn drop_first(&mut self, n: usize) {
        take_first(&mut self.groups, n);
        if self.groups.is_empty() {
            self.columns.iter_mut().for_each(Parts::clear);
            self.kept.clear();
            self.heap = 0;
        }
    }
    fn bytes(&self) -> usize {
        self.columns.iter().map(Parts::bytes).sum::<usize>() + self.heap
    }
}
