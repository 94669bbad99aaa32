//! -Distinct: each combination of arguments once.

use super::{COMBINATOR, Combinator};
use crate::agg::encoded::{Builder, put_column, put_row};
use crate::agg::entries::{Entries, Key};
use crate::agg::groups::{TOUCHED, before_growth};
use crate::agg::number_set::NumberSet;
use crate::agg::{States, take_first};
use crate::expr::{internal, metered};
use crate::func::num::{bits, of_bits};
use crate::state::{Reader, put_bytes, put_u64};
use arrow::array::ArrayRef;
use arrow::datatypes::DataType;
use arrow::row::{RowConverter, SortField};
use olly_types::{Result, Type};
use std::sync::Arc;

pub const DISTINCT: Combinator = Combinator {
    name: "Distinct",
    description: "Each combination of arguments once.",
    grows: true,
    create: |inner, parameters, types| {
        if types.is_empty() {
            return inner.create(parameters, types);
        }
        let (inner, parameters, kept) = (Arc::clone(inner), parameters.to_vec(), types.to_vec());
        let make = Box::new(move || inner.create(&parameters, &kept));
        Ok(match types {
            [ty] if !ty.is_nullable() && (ty.carrier().is_integer() || ty.is_float()) => {
                Distinct::boxed(Numbers(ty.carrier()), types, make)
            }
            _ => {
                let fields = types.iter().map(|t| SortField::new(t.carrier())).collect();
                Distinct::boxed(Rows(RowConverter::new(fields).map_err(internal)?), types, make)
            }
        })
    },
    ..COMBINATOR
};

/// A way to keep the distinct rows of groups in the order in which they were met, which `groupArrayDistinct` shows.
trait Keeper: Send + 'static {
    /// Those of one group.
    type Seen: Default + Send;
    /// By how many bytes the heap use grew.
    fn add(&self, all: &mut [Self::Seen], args: &[ArrayRef], groups: &[u32]) -> Result<usize>;
    /// The rows of these groups, one behind the other.
    fn columns(&self, groups: &[Self::Seen]) -> Result<Vec<ArrayRef>>;
    fn rows(seen: &Self::Seen) -> usize;
    fn heap(seen: &Self::Seen) -> usize;
}

/// Any arguments: a row in the row format is the key of an entry that has nothing behind it.
struct Rows(RowConverter);

impl Keeper for Rows {
    type Seen = Entries;
    fn add(&self, all: &mut [Entries], args: &[ArrayRef], groups: &[u32]) -> Result<usize> {
        let rows = metered::rows(&self.0, args).map_err(internal)?;
        let (mut entry, mut grown) = (Vec::new(), 0);
        for (row, group) in rows.iter().zip(groups) {
            let key = Key::of(row.data());
            if let Some(seen) = all.get_mut(*group as usize).filter(|seen| seen.find(key).is_none()) {
                entry.clear();
                put_bytes(&mut entry, row.data());
                grown += seen.insert(key, &entry)? as usize;
            }
        }
        Ok(grown)
    }
    fn columns(&self, groups: &[Entries]) -> Result<Vec<ArrayRef>> {
        let parser = self.0.parser();
        let rows = groups.iter().flat_map(|seen| {
            let mut r = Reader(seen.bytes());
            (0..seen.len()).map(move |_| r.bytes().unwrap_or_default())
        });
        self.0.convert_rows(rows.map(|row| parser.parse(row))).map_err(internal)
    }
    fn rows(seen: &Entries) -> usize {
        seen.len()
    }
    fn heap(seen: &Entries) -> usize {
        seen.heap()
    }
}

/// One number of this carrier, by its bits.
struct Numbers(DataType);

impl Keeper for Numbers {
    type Seen = (NumberSet<u64>, Vec<u64>);
    fn add(&self, all: &mut [Self::Seen], args: &[ArrayRef], groups: &[u32]) -> Result<usize> {
        let (numbers, mut grown) = (args.first().map(bits).transpose()?.unwrap_or_default(), 0);
        for (numbers, groups) in numbers.chunks(TOUCHED).zip(groups.chunks(TOUCHED)) {
            let rows = || numbers.iter().zip(groups).map(|(n, group)| (*n, *group as usize));
            std::hint::black_box(
                rows().fold(0, |sum, (n, group)| sum ^ all.get(group).map_or(0, |(set, _)| set.touch(n))),
            );
            for (n, group) in rows() {
                let Some(seen) = all.get_mut(group).filter(|(set, _)| !set.contains(n)) else { continue };
                let before = Self::heap(seen);
                let (set, list) = seen;
                before_growth(set.len(), set.capacity(), size_of::<u64>() * 4 / 3)?;
                before_growth(list.len(), list.capacity(), size_of::<u64>())?;
                set.insert(n);
                list.push(n);
                grown += Self::heap(seen) - before;
            }
        }
        Ok(grown)
    }
    fn columns(&self, groups: &[Self::Seen]) -> Result<Vec<ArrayRef>> {
        let lists: Vec<&[u64]> = groups.iter().map(|(_, list)| list.as_slice()).collect();
        Ok(vec![of_bits(lists.concat(), &self.0)?])
    }
    fn rows((_, list): &Self::Seen) -> usize {
        list.len()
    }
    fn heap((set, list): &Self::Seen) -> usize {
        set.bytes() + list.capacity() * size_of::<u64>()
    }
}

type Make = Box<dyn Fn() -> Result<Box<dyn States>> + Send>;

/// The distinct rows of each group, fed to the function at the end. State: count, then the rows' values.
struct Distinct<K: Keeper> {
    types: Vec<Type>,
    keeper: K,
    groups: Vec<K::Seen>,
    bytes: usize,
    make: Make,
}

impl<K: Keeper> Distinct<K> {
    fn boxed(keeper: K, types: &[Type], make: Make) -> Box<dyn States> {
        Box::new(Distinct { types: types.to_vec(), keeper, groups: Vec::new(), bytes: 0, make })
    }
    fn grow(&mut self, total: usize) {
        if self.groups.len() < total {
            self.groups.resize_with(total, K::Seen::default);
        }
    }
}

impl<K: Keeper> States for Distinct<K> {
    fn update(&mut self, args: &[ArrayRef], groups: &[u32], total: usize) -> Result<()> {
        self.grow(total);
        self.bytes += self.keeper.add(&mut self.groups, args, groups)?;
        Ok(())
    }
    fn save(&self, group: usize, out: &mut Vec<u8>) -> Result<()> {
        let Some(seen) = self.groups.get(group) else { return Ok(()) };
        let columns = self.keeper.columns(std::slice::from_ref(seen))?;
        put_u64(out, K::rows(seen) as u64);
        if let ([column], [ty]) = (columns.as_slice(), self.types.as_slice()) {
            return put_column(out, column, ty);
        }
        for row in 0..K::rows(seen) {
            columns.iter().zip(&self.types).try_for_each(|(column, ty)| put_row(out, column, row, ty))?;
        }
        Ok(())
    }
    fn merge(&mut self, state: &[u8], group: usize, total: usize) -> Result<()> {
        self.grow(total);
        if state.is_empty() {
            return Ok(());
        }
        let mut r = Reader(state);
        let rows = r.count(self.types.len())?;
        let mut columns = self.types.iter().map(|ty| Builder::new(ty, rows)).collect::<Result<Vec<_>>>()?;
        for _ in 0..rows {
            columns.iter_mut().try_for_each(|column| column.take(&mut r))?;
        }
        let columns = columns.into_iter().map(Builder::finish).collect::<Result<Vec<_>>>()?;
        self.update(&columns, &vec![group as u32; rows], total)
    }
    fn finish(&mut self, from: usize, to: usize) -> Result<ArrayRef> {
        self.grow(to);
        let mut inner = (self.make)()?;
        let seen = &self.groups[from..to];
        let groups: Vec<u32> =
            seen.iter().enumerate().flat_map(|(g, s)| std::iter::repeat_n(g as u32, K::rows(s))).collect();
        inner.update(&self.keeper.columns(seen)?, &groups, to - from)?;
        inner.finish(0, to - from)
    }
    fn drop_first(&mut self, n: usize) {
        for seen in take_first(&mut self.groups, n) {
            self.bytes -= K::heap(&seen).min(self.bytes);
        }
    }
    fn bytes(&self) -> usize {
        self.groups.capacity() * size_of::<K::Seen>() + self.bytes
    }
}
