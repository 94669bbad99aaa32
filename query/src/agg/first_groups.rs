//! group_by_overflow_mode = 'any': which groups are among the first, up to the limit. The plan adds this aggregate to the query's
//! own and keeps the groups for which it is 1.
//!
//! ClickHouse looks at the number of groups after each block of rows, so a table of one block keeps all of them; the same here.

use super::{AGGREGATE, Aggregate, States, take_first};
use crate::func::num::array;
use arrow::array::ArrayRef;
use olly_types::{Result, Type, Value};

/// No query names it. The parameters are the limit, and the rows of a block.
pub(super) const FIRST_GROUPS: &Aggregate = &Aggregate {
    name: "__first_groups",
    arity: (0, 0),
    parameters: (2, 2),
    infer: |_, _| Ok(Type::UInt64),
    create: |p, _| {
        let [most, block] = [0, 1].map(|place| p.get(place).and_then(Value::as_i128).unwrap_or(0).max(1) as u64);
        Ok(Box::new(FirstGroups { gate: Gate::new(most, block), first: Vec::new() }))
    },
    ..AGGREGATE
};

/// Lets rows in until a block ends with too many groups, and then only those of these groups.
pub(crate) struct Gate {
    most: u64,
    block: u64,
    /// Rows until the end of the block.
    left: u64,
    /// Groups so far; they are numbered as they appear.
    met: usize,
    is_shut: bool,
}

impl Gate {
    /// For `most` groups, and blocks of so many rows.
    pub fn new(most: u64, block: u64) -> Gate {
        Gate { most, block, left: block, met: 0, is_shut: false }
    }

    pub fn is_shut(&self) -> bool {
        self.is_shut
    }

    /// Whether the next row counts, which is of this group.
    pub fn takes(&mut self, group: usize) -> bool {
        if self.is_shut {
            return group < self.met;
        }
        (self.left, self.met) = (self.left.saturating_sub(1), self.met.max(group + 1));
        if self.left == 0 {
            (self.left, self.is_shut) = (self.block, self.met as u64 > self.most);
        }
        true
    }
}

struct FirstGroups {
    gate: Gate,
    first: Vec<u8>,
}

impl States for FirstGroups {
    fn update(&mut self, _: &[ArrayRef], groups: &[u32], total: usize) -> Result<()> {
        self.first.resize(total.max(self.first.len()), 0);
        for g in groups.iter().map(|g| *g as usize) {
            self.first[g] |= u8::from(self.gate.takes(g));
        }
        Ok(())
    }
    fn save(&self, group: usize, out: &mut Vec<u8>) -> Result<()> {
        out.push(self.first.get(group).copied().unwrap_or(0));
        Ok(())
    }
    fn merge(&mut self, state: &[u8], group: usize, total: usize) -> Result<()> {
        self.first.resize(total.max(self.first.len()), 0);
        self.first[group] |= state.first().copied().unwrap_or(0);
        Ok(())
    }
    fn finish(&mut self, from: usize, to: usize) -> Result<ArrayRef> {
        self.first.resize(to.max(self.first.len()), 0);
        Ok(array(self.first[from..to].iter().map(|f| u64::from(*f)).collect::<Vec<u64>>()))
    }
    fn drop_first(&mut self, n: usize) {
        take_first(&mut self.first, n);
        self.gate.met = self.gate.met.saturating_sub(n);
    }
    fn bytes(&self) -> usize {
        self.first.capacity()
    }
}
