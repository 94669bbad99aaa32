//! group_by_overflow_mode = 'any': which groups are among the first, up to the limit. The plan adds this aggregate to the query's
//! own and keeps the groups for which it is 1.
//!
//! ClickHouse looks at the number of groups after each block of rows, so a table of one block keeps all of them; the same here.

use super::{AGGREGATE, Aggregate, States, take_first};
use crate::func::num::array;
use arrow::array::ArrayRef;
use olly_types::{Result, Type, Value};

/// Rows of a block of ClickHouse's.
pub(crate) const BLOCK: usize = 65_409;

/// No query names it. The parameters are the limit, and the rows of a block.
pub(super) const FIRST_GROUPS: &Aggregate = &Aggregate {
    name: "__first_groups",
    arity: (0, 0),
    parameters: (2, 2),
    infer: |_, _| Ok(Type::UInt64),
    create: |p, _| {
        let [most, block] = [0, 1].map(|place| p.get(place).and_then(Value::as_i128).unwrap_or(0).max(1) as usize);
        Ok(Box::new(FirstGroups { most, block, left: block, met: 0, end: None, first: Vec::new() }))
    },
    ..AGGREGATE
};

struct FirstGroups {
    most: usize,
    block: usize,
    /// Rows until the end of the block.
    left: usize,
    /// Groups so far; they are numbered as they appear.
    met: usize,
    /// Groups from here on came too late.
    end: Option<usize>,
    first: Vec<u8>,
}

impl States for FirstGroups {
    fn update(&mut self, _: &[ArrayRef], groups: &[u32], total: usize) -> Result<()> {
        self.first.resize(total.max(self.first.len()), 0);
        for g in groups.iter().map(|g| *g as usize) {
            if self.end.is_none_or(|end| g < end) {
                self.first[g] = 1;
            }
            self.met = self.met.max(g + 1);
            self.left -= 1;
            if self.left == 0 {
                self.left = self.block;
                if self.end.is_none() && self.met > self.most {
                    self.end = Some(self.met);
                }
            }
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
        self.met = self.met.saturating_sub(n);
        self.end = self.end.map(|end| end.saturating_sub(n));
    }
    fn bytes(&self) -> usize {
        self.first.capacity()
    }
}
