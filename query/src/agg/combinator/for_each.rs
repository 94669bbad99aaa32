//! -ForEach: an aggregate of the elements in each place of arrays (`sumForEach(BucketCounts)`), as an array as long as the
//! longest one.

use super::parts::Parts;
use super::rows::items;
use super::{COMBINATOR, Combinator, count_error};
use crate::agg::{States, take_first};
use crate::func::array::lists_of;
use crate::state::{Reader, put_u64};
use arrow::array::{Array, ArrayRef, AsArray, ListArray};
use olly_types::{Code, Error, Result, Type};

pub const FOR_EACH: Combinator = Combinator {
    name: "ForEach",
    description: "The elements in each place of arrays apart, as an array.",
    infer: |inner, parameters, types| match types {
        [] => Err(count_error(&format!("{}ForEach", inner.name()), 0, (1, usize::MAX))),
        _ => inner.result(parameters, &items(&inner.name(), types)?).map(Type::array),
    },
    create: |inner, parameters, types| {
        let items = items(&inner.name(), types)?;
        let parts = Parts::new(inner.of_parts(&items).states(parameters, &items)?);
        Ok(Box::new(ForEach { item: inner.result(parameters, &items)?, parts, groups: Vec::new(), heap: 0 }))
    },
    ..COMBINATOR
};

/// State: count, then that of each place.
struct ForEach {
    item: Type,
    parts: Parts,
    /// Of each group: the part of each place.
    groups: Vec<Vec<u32>>,
    heap: usize,
}

impl ForEach {
    fn grow(&mut self, total: usize) {
        self.groups.resize(total.max(self.groups.len()), Vec::new());
    }
    /// The first `n` places of a group.
    fn places(&mut self, group: usize, n: usize) -> &[u32] {
        let places = &mut self.groups[group];
        let before = places.capacity();
        while places.len() < n {
            places.push(self.parts.add());
        }
        self.heap += (places.capacity() - before) * size_of::<u32>();
        &places[..n]
    }
}

impl States for ForEach {
    fn update(&mut self, args: &[ArrayRef], groups: &[u32], total: usize) -> Result<()> {
        self.grow(total);
        let missing = || Error::new(Code::LogicalError, "-ForEach over no array");
        let lists: Vec<&ListArray> =
            args.iter().map(|a| a.as_list_opt::<i32>().ok_or_else(missing)).collect::<Result<_>>()?;
        let first = lists.first().ok_or_else(missing)?;
        let mut places = Vec::new();
        for (row, g) in groups.iter().enumerate() {
            let n = first.value_length(row) as usize;
            if lists.iter().any(|l| l.value_length(row) as usize != n) {
                let text = "Arrays passed to a -ForEach aggregate function have different sizes";
                return Err(Error::new(Code::SizesOfArraysDoNotMatch, text));
            }
            places.extend_from_slice(self.places(*g as usize, n));
        }
        let items = lists.iter().map(|l| {
            let (from, to) = (l.value_offsets()[0] as usize, l.value_offsets()[l.len()] as usize);
            l.values().slice(from, to - from)
        });
        let items: Vec<ArrayRef> = items.collect();
        self.parts.update(&items, &places)
    }
    fn save(&self, group: usize, out: &mut Vec<u8>) -> Result<()> {
        let Some(places) = self.groups.get(group) else { return Ok(()) };
        put_u64(out, places.len() as u64);
        places.iter().try_for_each(|place| self.parts.save(*place, out))
    }
    fn merge(&mut self, state: &[u8], group: usize, total: usize) -> Result<()> {
        self.grow(total);
        if state.is_empty() {
            return Ok(());
        }
        let mut r = Reader(state);
        let n = r.count(8)?;
        for place in self.places(group, n).to_vec() {
            self.parts.merge(&mut r, place)?;
        }
        Ok(())
    }
    fn finish(&mut self, from: usize, to: usize) -> Result<ArrayRef> {
        self.grow(to);
        let groups = self.groups.get(from..to).unwrap_or_default();
        let values = self.parts.finish(groups.iter().flatten().copied().collect())?;
        lists_of(&self.item, groups.iter().map(Vec::len), values)
    }
    fn drop_first(&mut self, n: usize) {
        take_first(&mut self.groups, n);
        if self.groups.is_empty() {
            self.parts.clear();
            self.heap = 0;
        }
    }
    fn bytes(&self) -> usize {
        self.parts.bytes() + self.heap + self.groups.capacity() * size_of::<Vec<u32>>()
    }
}
