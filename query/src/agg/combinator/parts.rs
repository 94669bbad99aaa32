//! States of a function for parts of groups: the places of arrays, the keys of maps.

use crate::agg::States;
use crate::expr::{internal, metered};
use crate::state::{Reader, put_bytes};
use arrow::array::{ArrayRef, UInt32Array};
use olly_types::Result;

/// Parts are numbered in the order in which they were added; whose they are is the combinator's business.
pub struct Parts {
    states: Box<dyn States>,
    used: usize,
}

impl Parts {
    pub fn new(states: Box<dyn States>) -> Parts {
        Parts { states, used: 0 }
    }
    /// The number of a new part, without rows.
    pub fn add(&mut self) -> u32 {
        self.used += 1;
        (self.used - 1) as u32
    }
    pub fn len(&self) -> usize {
        self.used
    }
    /// Adds rows: `parts[i]` is the part of row `i`.
    pub fn update(&mut self, args: &[ArrayRef], parts: &[u32]) -> Result<()> {
        self.states.update(args, parts, self.used)
    }
    /// Appends a part's state with its length.
    pub fn save(&self, part: u32, out: &mut Vec<u8>) -> Result<()> {
        let mut state = Vec::new();
        self.states.save(part as usize, &mut state)?;
        put_bytes(out, &state);
        Ok(())
    }
    /// Reads what [`Parts::save`] wrote into a part.
    pub fn merge(&mut self, state: &mut Reader<'_>, part: u32) -> Result<()> {
        self.states.merge(state.bytes()?, part as usize, self.used)
    }
    /// Results of these parts.
    pub fn finish(&mut self, parts: Vec<u32>) -> Result<ArrayRef> {
        let results = self.states.finish(0, self.used)?;
        metered::take(&results, &UInt32Array::from(parts)).map_err(internal)
    }
    /// Forgets all parts.
    pub fn clear(&mut self) {
        self.states.drop_first(std::mem::take(&mut self.used));
    }
    pub fn bytes(&self) -> usize {
        self.states.bytes()
    }
}
