//! Which of the rows that share the extreme `argMin` and `argMax` take.
//!
//! Row by row, as by keys, it is the first. Where ClickHouse gives them a whole block of numbers, it finds the extreme first and then
//! a row that has it: the block's first row if that does, else the last one that does. A later block must be better to count.
//! Found by trying chDB 26.9 (`tests/clients/ddl/788_ties.sql`).
//!
//! Invariant: a block is a whole batch, so that calls by the same column take their values from the same row. In queries of few
//! rows, batches stay as they were read (`exec::blocks::WholeBatches`).

use crate::expr::{internal, metered};
use crate::func::num::borrowed;
use arrow::array::ArrayRef;
use arrow::datatypes::DataType;
use olly_types::{Result, Type};

/// The extreme that is sought in a block.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum BlockSearch {
    Least,
    Greatest,
}

impl BlockSearch {
    /// Whether a call with these arguments searches. Else the first of the rows is taken: also beside a condition or a Nullable.
    pub fn takes(types: &[Type]) -> bool {
        let [_, by] = types else { return false };
        let is_number = !matches!(by.base(), Type::Ipv4 | Type::Time(Some(_)))
            && by.base().carrier().primitive_width().is_some_and(|bytes| bytes <= 8);
        is_number && !types.iter().any(Type::is_nullable)
    }

    /// The row that is taken. None where there is no value but NaN.
    pub fn row(self, by: &ArrayRef) -> Result<Option<usize>> {
        Ok(match by.data_type() {
            DataType::Dictionary(_, plain) => self.row(&metered::cast(by, plain).map_err(internal)?)?,
            DataType::UInt64 => self.among(&borrowed::<u64>(by)?, u64::min, u64::max),
            ty if ty.is_floating() => self.among(&borrowed::<f64>(by)?, f64::min, f64::max),
            _ => self.among(&borrowed::<i64>(by)?, i64::min, i64::max),
        })
    }

    fn among<T: Copy + PartialEq>(
        self,
        values: &[T],
        min: impl Fn(T, T) -> T,
        max: impl Fn(T, T) -> T,
    ) -> Option<usize> {
        let all = values.iter().copied();
        let extreme = if self == BlockSearch::Greatest { all.reduce(max) } else { all.reduce(min) }?;
        if values[0] == extreme { Some(0) } else { values.iter().rposition(|value| *value == extreme) }
    }
}
