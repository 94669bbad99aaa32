//! Hash, written: one hash of all values, row after row, as ClickHouse keeps them in memory.

use super::row_binary;
use super::write::{Summary, Writer};
use crate::block::Block;
use arrow::array::{Array, ArrayRef, AsArray};
use arrow::datatypes::UInt32Type;
use olly_query::func::hash_algorithms::sip;
use olly_types::{Error, Result, Type};

pub struct Hash {
    state: Option<sip::State>,
    /// Bytes that wait for a word to be full.
    waiting: Vec<u8>,
    length: usize,
}

impl Hash {
    pub fn new() -> Hash {
        Hash { state: Some(sip::State::new(0, 0)), waiting: Vec::new(), length: 0 }
    }
}

impl Writer for Hash {
    fn block(&mut self, block: &Block, _out: &mut Vec<u8>) -> Result<()> {
        for row in 0..block.rows {
            let before = self.waiting.len();
            for (_, ty, array) in &block.columns {
                put(array, ty, row, &mut self.waiting)?;
            }
            self.length = self.length.wrapping_add(self.waiting.len() - before);
            if let Some(state) = &mut self.state {
                let rest = state.words(&self.waiting).len();
                self.waiting.drain(..self.waiting.len() - rest);
            }
        }
        Ok(())
    }

    fn end(&mut self, _summary: &Summary, out: &mut Vec<u8>) -> Result<()> {
        let hash = self.state.take().map_or(0, |state| state.end128(&self.waiting, self.length));
        olly_types::text::write_hex(&hash.to_le_bytes(), out);
        out.push(b'\n');
        Ok(())
    }
}

/// A text has a zero at its end, which is counted.
fn put(array: &ArrayRef, ty: &Type, row: usize, out: &mut Vec<u8>) -> Result<()> {
    let wrong = || Error::new(olly_types::Code::LogicalError, format!("type {ty} is carried as {}", array.data_type()));
    let size = |n: usize, out: &mut Vec<u8>| out.extend_from_slice(&(n as u64).to_le_bytes());
    match ty.carried() {
        Type::Nullable(t) => {
            out.push(u8::from(array.is_null(row)));
            if array.is_null(row) { Ok(()) } else { put(array, t, row, out) }
        }
        Type::LowCardinality(t) => {
            let d = array.as_dictionary_opt::<UInt32Type>().ok_or_else(wrong)?;
            match d.keys().is_null(row) {
                true => out.push(1),
                false => put(d.values(), t, d.keys().value(row) as usize, out)?,
            }
            Ok(())
        }
        Type::String => {
            let text = array.as_binary_view_opt().ok_or_else(wrong)?.value(row);
            size(text.len() + 1, out);
            out.extend_from_slice(text);
            out.push(0);
            Ok(())
        }
        Type::Array(t) => {
            let a = array.as_list_opt::<i32>().ok_or_else(wrong)?;
            let range = row_binary::range(a.value_offsets(), row);
            size(range.len(), out);
            range.into_iter().try_for_each(|i| put(a.values(), t, i, out))
        }
        Type::Map(k, v) => {
            let a = array.as_map_opt().ok_or_else(wrong)?;
            let range = row_binary::range(a.value_offsets(), row);
            size(range.len(), out);
            range.into_iter().try_for_each(|i| {
                put(a.keys(), k, i, out)?;
                put(a.values(), v, i, out)
            })
        }
        Type::Tuple(elements) => {
            let a = array.as_struct_opt().ok_or_else(wrong)?;
            elements.iter().zip(a.columns()).try_for_each(|((_, t), part)| put(part, t, row, out))
        }
        _ => row_binary::put(array, ty, row, out),
    }
}
