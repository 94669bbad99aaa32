//! When rows came, for tables whose merges fold them ([`olly_types::schema::FoldDef::arrival`]): of equal rows the last counts.
//! The same numbers tell rows apart for `_block_number` and `_block_offset`.
//!
//! Invariant: rows of a later INSERT have greater numbers, and so has a later row of one, whatever parts and groups they are in.

use crate::expr::{internal, metered};
use arrow::array::{ArrayRef, AsArray, UInt64Array};
use arrow::datatypes::UInt64Type;
use olly_types::schema::TableSchema;
use olly_types::{Code, ColumnId, Error, Result, UnixNanos};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

/// The first number that was not given out.
static NEXT: AtomicU64 = AtomicU64::new(0);

/// Gives out no number up to `last` any more: the clock may show less than it did before the start.
pub(crate) fn arrive_after(last: u64) {
    NEXT.fetch_max(last.saturating_add(1), Ordering::SeqCst);
}

/// The first of `rows` numbers that nobody else has: nanoseconds since the epoch, or what follows the last.
pub(super) fn numbers(now: UnixNanos, rows: usize) -> u64 {
    let now = u64::try_from(now.0).unwrap_or(0);
    let after = |next: u64| Some(next.max(now).saturating_add(rows as u64));
    let next = NEXT.try_update(Ordering::SeqCst, Ordering::SeqCst, after).unwrap_or_else(|next| next);
    next.max(now)
}

/// Such numbers as a column.
pub(crate) fn arriving(now: UnixNanos, rows: usize) -> ArrayRef {
    counted(numbers(now, rows), rows)
}

/// Low bits of a number of [`olly_types::schema::TableSchema::numbered`] that are the row's place in its block.
pub(crate) const OFFSET_BITS: u32 = 20;

/// Such numbers for the rows of a block. The block's own counts in steps of about a millisecond, so JavaScript holds it exactly.
pub(super) fn numbered(now: UnixNanos, rows: usize) -> ArrayRef {
    const STEP: usize = 1 << OFFSET_BITS;
    counted(numbers(now, rows + STEP).next_multiple_of(STEP as u64), rows)
}

/// Places in a block, as complete rows have them before they are written.
pub(super) fn places(rows: usize) -> ArrayRef {
    counted(0, rows)
}

fn counted(first: u64, rows: usize) -> ArrayRef {
    Arc::new(UInt64Array::from_iter_values(first..first.saturating_add(rows as u64)))
}

/// Makes of the rows' places in their block the numbers from `first` on.
pub(super) fn stamp(schema: &TableSchema, columns: &mut [(ColumnId, ArrayRef)], first: u64) -> Result<()> {
    let Some(fold) = &schema.fold else { return Ok(()) };
    let found = columns.iter_mut().find(|(id, _)| *id == fold.arrival);
    let (_, column) = found.ok_or_else(missing)?;
    let places = column.as_primitive_opt::<UInt64Type>().ok_or_else(missing)?;
    *column = Arc::new(places.unary::<_, UInt64Type>(|place| first.saturating_add(place)));
    Ok(())
}

/// Folded rows by their places in their block. Folding gives them in another order each time, and a block is cut into pieces that a
/// retry knows by their numbers.
pub(super) fn in_order(schema: &TableSchema, columns: Vec<(ColumnId, ArrayRef)>) -> Result<Vec<(ColumnId, ArrayRef)>> {
    let arrival = schema.fold.as_ref().map(|fold| fold.arrival);
    let (_, places) = columns.iter().find(|(id, _)| Some(*id) == arrival).ok_or_else(missing)?;
    let order = arrow::compute::sort_to_indices(places, None, None).map_err(internal)?;
    columns.iter().map(|(id, array)| Ok((*id, metered::take(array, &order).map_err(internal)?))).collect()
}

fn missing() -> Error {
    Error::new(Code::LogicalError, "rows without their order of arrival")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_grow_though_the_clock_does_not() {
        let first = numbers(UnixNanos(5), 10);
        let second = numbers(UnixNanos(3), 1);
        assert!(first >= 5 && second >= first + 10, "{first} {second}");
    }
}
