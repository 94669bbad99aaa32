//! groupArray, groupUniqArray: groups that hold values.

use super::encoded::{Builder, Scratch, append, put_row, room_for};
use super::entries::{Entries, Key, RowKeys};
use super::groups::{Group, Grouped};
use super::{AGGREGATE, Aggregate, AggregateNulls, Repeats, TypeName};
use crate::expr::{internal, meter, metered};
use crate::func::array::lists;
use crate::func::num::bits;
use crate::func::set_order::{MOST, SetMembers};
use crate::state::{Reader, kind, leading_numbers, put_bytes, take_encoded};
use arrow::array::{Array, ArrayRef, UInt32Array};
use arrow::datatypes::DataType;
use olly_types::{Code, Error, Result, Type, Value};

const BASE: Aggregate =
    Aggregate { nulls: AggregateNulls::SkipPlain, grows: true, type_name: TypeName::Kept, ..AGGREGATE };

pub const AGGREGATES: &[Aggregate] = &[
    Aggregate {
        name: "groupArray",
        sees_order: true,
        aliases: &["array_agg"],
        case_insensitive: false,
        parameters: (0, 1),
        syntax: "groupArray[(limit)](x)",
        description: "Values as an array, in the order met.",
        examples: &["SELECT groupArray(number) FROM numbers(3)"],
        infer: |p, a| limit(p).map(|_| Type::array(a[0].clone())),
        create: |p, a| Ok(Grouped::<List>::boxed((limit(p)?, a[0].clone()))),
        ..BASE
    },
    Aggregate {
        name: "groupUniqArray",
        parameters: (0, 1),
        repeats: Repeats::Idle,
        syntax: "groupUniqArray[(limit)](x)",
        description: "Distinct values as an array, in no order.",
        examples: &["SELECT arraySort(groupUniqArray(number % 2)) FROM numbers(5)"],
        // ClickHouse loses the zone of DateTime here.
        infer: |p, a| {
            let item = if let Type::DateTime(_) = a[0] { Type::DateTime(None) } else { a[0].clone() };
            limit(p).map(|_| Type::array(item))
        },
        create: |p, a| Ok(Grouped::<Distinct>::boxed((limit(p)?, a[0].clone()))),
        ..BASE
    },
];

fn limit(parameters: &[Value]) -> Result<usize> {
    match parameters.first().map(Value::as_i128) {
        None => Ok(usize::MAX),
        Some(Some(n)) if n > 0 => Ok(n.min(i128::from(u32::MAX)) as usize),
        _ => Err(Error::new(Code::BadArguments, "Parameter of an array aggregate should be a positive number")),
    }
}

type Spec = (usize, Type);

/// Values after which the meter is told what they took.
const TICK: usize = 4096;

/// The items of results on their way out of states.
struct Items<'a> {
    builder: Builder<'a>,
    taken: usize,
}

impl<'a> Items<'a> {
    /// For arrays of these lengths, from states of so many bytes: their texts take no more.
    fn new(ty: &'a Type, lengths: &[usize], bytes: usize) -> Result<Items<'a>> {
        let builder = Builder::new(ty, lengths.iter().sum())?;
        meter::ahead(bytes)?;
        Ok(Items { builder, taken: 0 })
    }
    fn take(&mut self, state: &mut Reader<'_>) -> Result<()> {
        self.taken += 1;
        if self.taken.is_multiple_of(TICK) {
            meter::tick()?;
        }
        self.builder.take(state)
    }
}

/// Held as its state: the values one after the other.
#[derive(Default)]
struct List {
    state: Vec<u8>,
    len: usize,
}

/// A column that has nothing but numbers as states have them: their kind, and the bits of each.
type Numbers = (u8, Vec<u64>);

impl Group for List {
    type Columns = (ArrayRef, Option<Numbers>, Scratch);
    type Spec = Spec;
    fn columns(_: &Spec, args: &[ArrayRef]) -> Result<Self::Columns> {
        let column = &args[0];
        let numbers = match column.data_type() {
            _ if column.null_count() > 0 => None,
            DataType::Float64 => Some((kind::FLOAT, bits(column)?)),
            ty if ty.is_signed_integer() => Some((kind::INT, bits(column)?)),
            ty if ty.is_unsigned_integer() => Some((kind::UINT, bits(column)?)),
            _ => None,
        };
        Ok((column.clone(), numbers, Scratch::default()))
    }
    fn add(&mut self, spec: &Spec, (column, numbers, scratch): &Self::Columns, row: usize) -> Result<isize> {
        if self.len >= spec.0 {
            return Ok(0);
        }
        if let Some((of, all)) = numbers
            && let Some(number) = all.get(row)
        {
            let mut value = [*of; 9];
            value[1..].copy_from_slice(&number.to_le_bytes());
            let grown = append(&mut self.state, &value)?;
            self.len += 1;
            return Ok(grown);
        }
        let mut value = scratch.borrow_mut();
        value.clear();
        put_row(&mut value, column, row, &spec.1)?;
        let grown = append(&mut self.state, &value)?;
        self.len += 1;
        Ok(grown)
    }
    fn save(&self, _: &Spec, out: &mut Vec<u8>) -> Result<()> {
        out.extend_from_slice(&self.state);
        Ok(())
    }
    fn merge(&mut self, spec: &Spec, state: &[u8]) -> Result<isize> {
        let mut r = Reader(state);
        let numbers = leading_numbers(&r, spec.0.saturating_sub(self.len));
        let (mut len, mut bytes) = (self.len + numbers.len(), r.take(size_of_val(numbers))?.len());
        while !r.is_empty() && len < spec.0 {
            bytes += take_encoded(&mut r)?.len();
            len += 1;
        }
        let grown = append(&mut self.state, Reader(state).take(bytes)?)?;
        self.len = len;
        Ok(grown)
    }
    fn finish(spec: &Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        let lengths: Vec<usize> = groups.iter().map(|g| g.len).collect();
        let mut items = Items::new(&spec.1, &lengths, groups.iter().map(|g| g.state.len()).sum())?;
        for group in groups.iter() {
            let mut r = Reader(&group.state);
            let numbers = items.builder.take_numbers(&mut r, group.len)?;
            (numbers..group.len).try_for_each(|_| items.take(&mut r))?;
        }
        lists(&Type::array(spec.1.clone()), lengths, items.builder.finish()?)
    }
}

/// Distinct values by their row-format bytes. State: each such key with its value, by ascending keys.
#[derive(Default)]
struct Distinct(Entries);

impl Distinct {
    /// Whether a key is to be added.
    fn lacks(&self, spec: &Spec, key: Key<'_>) -> bool {
        self.0.len() < spec.0 && self.0.find(key).is_none()
    }
}

/// The next key of a state, and the bytes of its whole entry.
fn take_entry<'a>(r: &mut Reader<'a>) -> Result<(&'a [u8], &'a [u8])> {
    let mut rest = Reader(r.0);
    let key = rest.bytes()?;
    take_encoded(&mut rest)?;
    Ok((key, r.take(r.0.len() - rest.0.len())?))
}

impl Group for Distinct {
    type Columns = (ArrayRef, RowKeys, Scratch);
    type Spec = Spec;
    fn columns(_: &Spec, args: &[ArrayRef]) -> Result<Self::Columns> {
        Ok((args[0].clone(), RowKeys::of(&args[0])?, Scratch::default()))
    }
    fn touch(&self, (_, keys, _): &Self::Columns, row: usize) -> u64 {
        self.0.touch(keys, row)
    }
    fn add(&mut self, spec: &Spec, (column, keys, scratch): &Self::Columns, row: usize) -> Result<isize> {
        let key = keys.key(row);
        if !self.lacks(spec, key) {
            return Ok(0);
        }
        let mut entry = scratch.borrow_mut();
        entry.clear();
        put_bytes(&mut entry, key.bytes);
        put_row(&mut entry, column, row, &spec.1)?;
        self.0.insert(key, &entry)
    }
    fn save(&self, _: &Spec, out: &mut Vec<u8>) -> Result<()> {
        for start in self.0.sorted()? {
            out.extend_from_slice(take_entry(&mut self.0.entry(start))?.1);
        }
        Ok(())
    }
    fn pass(&self, _: &Spec, out: &mut Vec<u8>) -> Result<()> {
        out.extend_from_slice(self.0.bytes());
        Ok(())
    }
    fn merge(&mut self, spec: &Spec, state: &[u8]) -> Result<isize> {
        let (mut r, mut grown) = (Reader(state), 0);
        while !r.is_empty() {
            let (key, entry) = take_entry(&mut r)?;
            let key = Key::of(key);
            if self.lacks(spec, key) {
                grown += self.0.insert(key, entry)?;
            }
        }
        Ok(grown)
    }
    fn finish(spec: &Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        let lengths: Vec<usize> = groups.iter().map(|g| g.0.len()).collect();
        // A key is at least as long as its text.
        let mut items = Items::new(&spec.1, &lengths, groups.iter().map(|g| g.0.bytes().len() / 2).sum())?;
        for group in groups.iter() {
            let mut take = |entry: &mut Reader<'_>| entry.bytes().map(drop).and_then(|()| items.take(entry));
            if group.0.len() <= MOST {
                let mut entries = Reader(group.0.bytes());
                (0..group.0.len()).try_for_each(|_| take(&mut entries))?;
            } else {
                group.0.sorted()?.into_iter().try_for_each(|start| take(&mut group.0.entry(start)))?;
            }
        }
        let items = as_in_tables(items.builder.finish()?, &spec.1, &lengths)?;
        lists(&Type::array(spec.1.clone()), lengths, items)
    }
}

/// The members of sets of these lengths, each in the order in which they came: up to [`MOST`] get that of ClickHouse's hash table.
fn as_in_tables(items: ArrayRef, ty: &Type, lengths: &[usize]) -> Result<ArrayRef> {
    let is_ordered = |length: &usize| (2..=MOST).contains(length);
    // States have other bytes there.
    if !lengths.iter().any(is_ordered) || ty.is_or_holds(|own| matches!(own, Type::AggregateFunction(_))) {
        return Ok(items);
    }
    let mut order: Vec<u32> = room_for(items.len())?;
    let (mut members, mut probes) = (SetMembers::of(&items, ty)?, meter::Comparisons::default());
    for length in lengths {
        let start = order.len();
        order.extend(start as u32..(start + length) as u32);
        if is_ordered(length) {
            probes.add(length * length)?;
            members.arrange(&mut order[start..])?;
        }
    }
    metered::take(&items, &UInt32Array::from(order)).map_err(internal)
}
