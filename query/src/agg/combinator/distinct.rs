//! -Distinct: each combination of arguments once.

use super::{COMBINATOR, Combinator};
use crate::agg::entries::{Entries, Place};
use crate::agg::{States, take_first};
use crate::expr::internal;
use crate::expr::metered::array_of;
use crate::state::{Reader, put_bytes, put_u64, put_value, take_value};
use arrow::array::ArrayRef;
use arrow::row::{RowConverter, SortField};
use olly_types::value::value_at;
use olly_types::{Result, Type, Value};
use std::sync::Arc;

pub const DISTINCT: Combinator = Combinator {
    name: "Distinct",
    description: "Each combination of arguments once.",
    grows: true,
    create: |inner, parameters, types| {
        if types.is_empty() {
            return inner.create(parameters, types);
        }
        let fields = types.iter().map(|t| SortField::new(t.carrier())).collect();
        let (inner, parameters, kept) = (Arc::clone(inner), parameters.to_vec(), types.to_vec());
        Ok(Box::new(Distinct {
            types: types.to_vec(),
            converter: RowConverter::new(fields).map_err(internal)?,
            groups: Vec::new(),
            bytes: 0,
            make: Box::new(move || inner.create(&parameters, &kept)),
        }))
    },
    ..COMBINATOR
};

/// The distinct rows of each group, fed to the function at the end. State: count, then the rows' values.
struct Distinct {
    types: Vec<Type>,
    converter: RowConverter,
    /// The distinct rows of each group in the row format, in the order in which they were met, which `groupArrayDistinct` shows.
    groups: Vec<Entries>,
    bytes: usize,
    make: Box<dyn Fn() -> Result<Box<dyn States>> + Send>,
}

/// The rows of a group: each is the key of an entry that has nothing behind it.
fn rows_of(seen: &Entries) -> impl Iterator<Item = &[u8]> {
    let mut r = Reader(seen.bytes());
    (0..seen.len()).map(move |_| r.bytes().unwrap_or_default())
}

impl Distinct {
    fn grow(&mut self, total: usize) {
        if self.groups.len() < total {
            self.groups.resize_with(total, Entries::default);
        }
    }
    fn add(&mut self, args: &[ArrayRef], groups: impl Iterator<Item = usize>) -> Result<()> {
        let rows = self.converter.convert_columns(args).map_err(internal)?;
        let mut entry = Vec::new();
        for (row, group) in rows.iter().zip(groups) {
            if let Some(seen) = self.groups.get_mut(group)
                && let Place::Free(hash) = seen.find(row.data())
            {
                entry.clear();
                put_bytes(&mut entry, row.data());
                self.bytes += seen.insert(hash, &entry)? as usize;
            }
        }
        Ok(())
    }
    /// The rows of groups as columns.
    fn columns<'a>(&self, groups: impl Iterator<Item = &'a Entries>) -> Result<Vec<ArrayRef>> {
        let parser = self.converter.parser();
        self.converter.convert_rows(groups.flat_map(rows_of).map(|row| parser.parse(row))).map_err(internal)
    }
}

impl States for Distinct {
    fn update(&mut self, args: &[ArrayRef], groups: &[u32], total: usize) -> Result<()> {
        self.grow(total);
        self.add(args, groups.iter().map(|g| *g as usize))
    }
    fn save(&self, group: usize, out: &mut Vec<u8>) -> Result<()> {
        let Some(seen) = self.groups.get(group) else { return Ok(()) };
        let columns = self.columns(std::iter::once(seen))?;
        put_u64(out, seen.len() as u64);
        for row in 0..seen.len() {
            for (column, ty) in columns.iter().zip(&self.types) {
                put_value(out, &value_at(column, row, ty)?);
            }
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
        let mut columns: Vec<Vec<Value>> = vec![Vec::new(); self.types.len()];
        for _ in 0..rows {
            for column in &mut columns {
                column.push(take_value(&mut r)?);
            }
        }
        let columns: Vec<ArrayRef> =
            columns.iter().zip(&self.types).map(|(values, ty)| array_of(values, ty)).collect::<Result<_>>()?;
        self.add(&columns, std::iter::repeat_n(group, rows))
    }
    fn finish(&mut self, from: usize, to: usize) -> Result<ArrayRef> {
        self.grow(to);
        let mut inner = (self.make)()?;
        let seen = &self.groups[from..to];
        let groups: Vec<u32> =
            seen.iter().enumerate().flat_map(|(g, s)| std::iter::repeat_n(g as u32, s.len())).collect();
        inner.update(&self.columns(seen.iter())?, &groups, to - from)?;
        inner.finish(0, to - from)
    }
    fn drop_first(&mut self, n: usize) {
        for seen in take_first(&mut self.groups, n) {
            self.bytes -= seen.heap().min(self.bytes);
        }
    }
    fn bytes(&self) -> usize {
        self.groups.capacity() * size_of::<Entries>() + self.bytes
    }
}
