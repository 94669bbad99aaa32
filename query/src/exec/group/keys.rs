//! The keys of a table's groups, which are numbered as they come.
//!
//! Most keys are one number (`plan/packed.rs`): a small one's place in a list names its group, and the others stand in a table beside
//! theirs. All else is left to DataFusion's tables, which hash the key of every row.

use crate::agg::groups::{RUN, Seeded, is_run};
use crate::expr::metered;
use crate::func::num::of_bits;
use crate::plan::udf::to_df;
use arrow::array::{Array, ArrayRef, AsArray};
use arrow::datatypes::{self as at, DataType, SchemaRef};
use datafusion::common::{DataFusionError, Result as DfResult};
use datafusion::logical_expr::EmitTo;
use datafusion::physical_plan::aggregates::group_values::{GroupValues, new_group_values};
use datafusion::physical_plan::aggregates::order::GroupOrdering;
use std::collections::HashMap;
use std::sync::Arc;

pub(super) enum Keys {
    Numbers(Numbers, DataType),
    Others(Box<dyn GroupValues>),
}

impl Keys {
    pub(super) fn new(schema: &SchemaRef) -> DfResult<Keys> {
        Ok(match &schema.fields()[..] {
            [key] if key.data_type().is_integer() && !key.is_nullable() => {
                Keys::Numbers(Numbers::default(), key.data_type().clone())
            }
            _ => Keys::Others(new_group_values(Arc::clone(schema), &GroupOrdering::None)?),
        })
    }

    /// Makes `groups` those of these rows.
    pub(super) fn find(&mut self, columns: &[ArrayRef], groups: &mut Vec<u32>) -> DfResult<()> {
        groups.clear();
        match self {
            Keys::Numbers(numbers, _) => numbers.find(&columns[0], groups),
            Keys::Others(values) => {
                metered::check_growth(columns, 1)?;
                let mut found = Vec::with_capacity(columns[0].len());
                values.intern(columns, &mut found)?;
                groups.extend(found.into_iter().map(|group| group as u32));
                Ok(())
            }
        }
    }

    pub(super) fn len(&self) -> usize {
        match self {
            Keys::Numbers(numbers, _) => numbers.keys.len(),
            Keys::Others(values) => values.len(),
        }
    }

    pub(super) fn bytes(&self) -> usize {
        match self {
            Keys::Numbers(numbers, _) => numbers.bytes(),
            Keys::Others(values) => values.size(),
        }
    }

    /// Of one group at least, by their numbers.
    pub(super) fn into_columns(self) -> DfResult<Vec<ArrayRef>> {
        match self {
            Keys::Numbers(numbers, ty) => Ok(vec![of_bits(numbers.keys, &ty).map_err(to_df)?]),
            Keys::Others(mut values) => values.emit(EmitTo::All),
        }
    }
}

/// Keys below this have their groups in a list.
const SMALL: u64 = 1 << 16;
/// A place in that list without a group.
const FREE: u32 = u32::MAX;

#[derive(Default)]
pub(super) struct Numbers {
    keys: Vec<u64>,
    small: Vec<u32>,
    others: HashMap<u64, u32, Seeded>,
}

impl Numbers {
    fn find(&mut self, keys: &ArrayRef, rows: &mut Vec<u32>) -> DfResult<()> {
        macro_rules! find {
            ($($t:ty),*) => {$(
                if let Some(keys) = keys.as_primitive_opt::<$t>() {
                    self.find_all(&keys.values()[..], |key| key as u64, rows);
                    return Ok(());
                }
            )*};
        }
        find!(at::UInt64Type, at::UInt32Type, at::UInt16Type, at::UInt8Type);
        find!(at::Int64Type, at::Int32Type, at::Int16Type, at::Int8Type);
        Err(DataFusionError::Internal(format!("{} for a key that is a number", keys.data_type())))
    }

    fn find_all<T: Copy + PartialEq>(&mut self, keys: &[T], number: impl Fn(T) -> u64, rows: &mut Vec<u32>) {
        rows.reserve(keys.len());
        for some in keys.chunks(RUN) {
            let (end, sought) = (rows.len() + some.len(), if is_run(some) { &some[..1] } else { some });
            rows.extend(sought.iter().map(|key| {
                let key = number(*key);
                // No look at the row before: where a few keys take turns, wrong guesses cost more than the table.
                let known = if key < SMALL { self.small.get(key as usize) } else { self.others.get(&key) };
                match known.copied() {
                    Some(group) if group != FREE => group,
                    _ => self.new_group(key),
                }
            }));
            let group = rows.last().copied().unwrap_or(FREE);
            rows.resize(end, group);
        }
    }

    /// The group for a key that has none.
    fn new_group(&mut self, key: u64) -> u32 {
        let group = self.keys.len() as u32;
        self.keys.push(key);
        if key < SMALL {
            self.small.resize((key as usize + 1).next_power_of_two().max(self.small.len()), FREE);
            self.small[key as usize] = group;
        } else {
            self.others.insert(key, group);
        }
        group
    }

    fn bytes(&self) -> usize {
        let each = size_of::<(u64, u32)>() + 1;
        8 * self.keys.capacity() + 4 * self.small.capacity() + each * self.others.capacity()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use arrow::array::Int32Array;

    #[test]
    fn keys_have_one_group_each_and_come_back() {
        let (mut known, mut groups) = (Keys::Numbers(Numbers::default(), DataType::Int32), Vec::new());
        let keys = |keys: &[i32]| -> ArrayRef { Arc::new(Int32Array::from(keys.to_vec())) };
        known.find(&[keys(&[7, -1, -1, 7, 70_000, 0, -1])], &mut groups).unwrap();
        assert_eq!(groups, [0, 1, 1, 0, 2, 3, 1]);
        known.find(&[keys(&[70_000, 65_535, 65_536, 7, 65_535])], &mut groups).unwrap();
        assert_eq!(groups, [2, 4, 5, 0, 4]);
        let all = known.into_columns().unwrap();
        assert_eq!(&all[0], &keys(&[7, -1, 70_000, 0, 65_535, 65_536]));
    }
}
