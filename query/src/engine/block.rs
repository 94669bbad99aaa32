//! Rows as they come into the engine and leave it.
//!
//! Invariant: columns are named, typed Arrow carriers of one length.

use crate::func::coerce::{coerce, with_nulls_of_both};
use arrow::array::{Array, ArrayRef, BooleanArray, BooleanBufferBuilder};
use olly_types::{Code, Error, Result, Type};
use std::collections::HashMap;

/// Columns of equal length, in carrier form.
#[derive(Clone, Debug, Default)]
pub struct Block {
    pub columns: Vec<(String, Type, ArrayRef)>,
    /// Also where there are no columns.
    pub rows: usize,
}

impl Block {
    /// Columns without rows.
    pub fn empty(header: &[(String, Type)]) -> Block {
        let column = |(n, t): &(String, Type)| (n.clone(), t.clone(), olly_types::batch::empty_carrier(t));
        Block { columns: header.iter().map(column).collect(), rows: 0 }
    }
    /// The same columns without rows.
    pub fn header(&self) -> Vec<(String, Type)> {
        self.columns.iter().map(|(n, t, _)| (n.clone(), t.clone())).collect()
    }

    fn named_types(&self) -> impl Iterator<Item = (&String, &Type)> {
        self.columns.iter().map(|(name, ty, _)| (name, ty))
    }

    /// Bytes of its values.
    pub fn bytes(&self) -> u64 {
        self.columns.iter().map(|(_, _, a)| olly_types::batch::value_bytes(a)).sum()
    }

    /// Blocks of equal columns, in any order but mostly in the same, as one; None of none.
    pub fn joined(blocks: Vec<Block>) -> Result<Option<Block>> {
        let Some(first) = blocks.first() else { return Ok(None) };
        if blocks.len() == 1 {
            return Ok(blocks.into_iter().next());
        }
        let wider = blocks.iter().filter(|b| b.columns.len() > first.columns.len());
        let is_new = |name: &str| first.columns.iter().all(|(n, ..)| n != name);
        if let Some((name, ..)) = wider.flat_map(|b| &b.columns).find(|(name, ..)| is_new(name.as_str())) {
            return Err(Error::new(Code::NotFoundColumnInBlock, format!("Not found column {name} in the first block")));
        }
        let mut columns = Vec::with_capacity(first.columns.len());
        for (at, (name, ty, _)) in first.columns.iter().enumerate() {
            let mut parts: Vec<&dyn Array> = Vec::with_capacity(blocks.len());
            for b in &blocks {
                let mut places = b.columns.get(at).into_iter().chain(&b.columns);
                let found = places.find(|(n, t, _)| n == name && t == ty).ok_or_else(|| {
                    Error::new(Code::NotFoundColumnInBlock, format!("Not found column {name} {ty} in block"))
                })?;
                parts.push(found.2.as_ref());
            }
            columns.push((name.clone(), ty.clone(), olly_types::batch::concatenated(&parts)?));
        }
        Ok(Some(Block { columns, rows: blocks.iter().map(|b| b.rows).sum() }))
    }
}

/// Rows as they were given to an INSERT: their columns, and where a row has left a value out.
#[derive(Clone, Debug, Default)]
pub struct Given {
    pub block: Block,
    /// By column: true where the row takes the column's default. The block has the type's own there.
    pub defaults: HashMap<String, BooleanArray>,
}

impl From<Block> for Given {
    fn from(block: Block) -> Given {
        Given { block, defaults: HashMap::new() }
    }
}

impl Given {
    /// The columns that some row has a value of. These are the same when the rows come again, whatever columns the table has got.
    pub fn stated(&self) -> impl Iterator<Item = &(String, Type, ArrayRef)> {
        let is_omitted = |name: &str| self.defaults.get(name).is_some_and(|mask| mask.true_count() == self.block.rows);
        self.block.columns.iter().filter(move |(name, ..)| !is_omitted(name))
    }

    /// Their bytes.
    pub fn stated_bytes(&self) -> u64 {
        self.stated().map(|(_, _, array)| olly_types::batch::value_bytes(array)).sum()
    }

    /// As [`Block::joined`], but a column may be Nullable in only some of them: so are those of Arrow, in the batches that have NULL.
    pub fn joined(mut all: Vec<Given>) -> Result<Option<Given>> {
        let differ = |(a, b): (&Given, &Given)| a.block.named_types().ne(b.block.named_types());
        if all.iter().zip(all.iter().skip(1)).any(differ) {
            with_common_nulls(&mut all)?;
        }
        let mut defaults = HashMap::new();
        for name in all.iter().flat_map(|given| given.defaults.keys()) {
            defaults.entry(name.clone()).or_insert_with(|| {
                let mut mask = BooleanBufferBuilder::new(0);
                for given in &all {
                    match given.defaults.get(name) {
                        Some(own) => mask.append_buffer(own.values()),
                        None => mask.append_n(given.block.rows, false),
                    }
                }
                BooleanArray::new(mask.finish(), None)
            });
        }
        let block = Block::joined(all.into_iter().map(|given| given.block).collect())?;
        Ok(block.map(|block| Given { block, defaults }))
    }
}

/// Makes each column Nullable in all blocks where it is so in one.
fn with_common_nulls(all: &mut [Given]) -> Result<()> {
    let mut types: HashMap<String, Type> = all.iter().take(1).flat_map(|given| given.block.header()).collect();
    for (name, ty, _) in all.iter().flat_map(|given| &given.block.columns) {
        if let Some(known) = types.get_mut(name.as_str())
            && let Some(both) = with_nulls_of_both(known, ty)
        {
            *known = both;
        }
    }
    for (name, ty, array) in all.iter_mut().flat_map(|given| &mut given.block.columns) {
        if let Some(both) = types.get(name.as_str()).and_then(|known| with_nulls_of_both(known, ty)) {
            *array = coerce(array, ty, &both)?;
            *ty = both;
        }
    }
    Ok(())
}

/// A table that comes with a query.
#[derive(Clone, Debug)]
pub struct ExternalTable {
    pub name: String,
    pub rows: Block,
    /// Its columns, where the rows have other types, or lack some.
    pub structure: Option<Vec<(String, Type)>>,
}
