//! Rows of a small INSERT in the order in which ClickHouse's parts have them: those of one partition together, in the order of their
//! first rows, each sorted by the table's key. Who reads them without ORDER BY sees that order.

use super::partitions::Touched;
use crate::engine::ShownPart;
use crate::expr::{internal, metered};
use arrow::array::{ArrayRef, AsArray, UInt32Array, UInt64Array};
use arrow::compute::SortOptions;
use arrow::compute::kernels::sort::{LexicographicalComparator, SortColumn};
use arrow::datatypes::UInt64Type;
use arrow::row::{RowConverter, Rows, SortField};
use olly_types::batch::ranked;
use olly_types::schema::TableSchema;
use olly_types::{ColumnId, Result};
use std::cmp::Ordering;
use std::collections::HashSet;

/// Blocks of fewer rows are sorted, and go to one data group, so that they are read in the order in which they came.
pub(super) const SMALL: usize = 65_536;

/// Whether the rows of a block of this table keep their order.
pub(crate) fn is_small(schema: &TableSchema, rows: usize) -> bool {
    rows < SMALL && schema.engine.is_merge_tree() && !super::routing::is_routed_apart(schema)
}

/// The rows in that order.
pub(super) fn sorted(
    schema: &TableSchema,
    rows: usize,
    columns: Vec<(ColumnId, ArrayRef)>,
) -> Result<Vec<(ColumnId, ArrayRef)>> {
    let find = |id: ColumnId| columns.iter().find(|(c, _)| *c == id).map(|(_, a)| ArrayRef::clone(a));
    let Some(order) = order(schema, rows, &find, &[])? else { return Ok(columns) };
    let taken = columns.iter().map(|(id, a)| Ok((*id, metered::take(a, &order).map_err(internal)?)));
    taken.collect()
}

/// The key with ranks in place of dictionaries: its rows compare as before, and a long value that they share is not copied for each.
fn to_compare(key: &[ArrayRef]) -> Result<Vec<ArrayRef>> {
    let mut out = Vec::with_capacity(key.len());
    for column in key {
        out.extend(ranked(std::slice::from_ref(column))?);
    }
    Ok(out)
}

/// The rows of a key, ready to be compared by their numbers.
pub(super) enum KeyRows {
    /// In the row format, in which a whole map of attributes is compared at once.
    Encoded(Rows),
    /// Where they stand, item by item: of arrays of narrow items the row format takes some 20 bytes for each.
    InPlace(LexicographicalComparator, usize),
}

impl KeyRows {
    /// Of a key whose columns are `descending` or not.
    pub(super) fn of(key: &[ArrayRef], descending: impl Iterator<Item = bool>) -> Result<KeyRows> {
        let key = to_compare(key)?;
        let columns = key.iter().zip(descending.map(|descending| SortOptions { descending, nulls_first: descending }));
        if let Some(first) = key.first().filter(|_| metered::grows_in_rows(&key)) {
            let columns: Vec<SortColumn> = columns
                .map(|(array, options)| SortColumn { values: ArrayRef::clone(array), options: Some(options) })
                .collect();
            return Ok(KeyRows::InPlace(LexicographicalComparator::try_new(&columns).map_err(internal)?, first.len()));
        }
        let fields =
            columns.map(|(array, options)| SortField::new_with_options(array.data_type().clone(), options)).collect();
        RowConverter::new(fields).and_then(|c| metered::rows(&c, &key)).map(KeyRows::Encoded).map_err(internal)
    }

    fn compare(&self, a: usize, b: usize) -> Ordering {
        match self {
            KeyRows::Encoded(rows) => rows.row(a).cmp(&rows.row(b)),
            KeyRows::InPlace(order, _) => order.compare(a, b),
        }
    }

    /// Whether any two are equal.
    pub(super) fn has_equal(&self) -> bool {
        match self {
            KeyRows::Encoded(rows) => {
                let mut seen = HashSet::with_capacity(rows.num_rows());
                rows.iter().any(|row| !seen.insert(row.data()))
            }
            KeyRows::InPlace(order, rows) => {
                let mut rows: Vec<usize> = (0..*rows).collect();
                rows.sort_unstable_by(|a, b| order.compare(*a, *b));
                rows.array_windows().any(|[a, b]| order.compare(*a, *b).is_eq())
            }
        }
    }
}

/// The numbers of the rows in that order; None where they stand in it, or it is not known. `column` gives those of the keys and
/// that of arrival. `parts`: those that the rows are in, in their order; none for rows that are about to be stored.
pub(crate) fn order(
    schema: &TableSchema,
    rows: usize,
    column: &dyn Fn(ColumnId) -> Option<ArrayRef>,
    parts: &[ShownPart],
) -> Result<Option<UInt32Array>> {
    let keys = |ids: &[ColumnId]| -> Option<Vec<ArrayRef>> { ids.iter().map(|id| column(*id)).collect() };
    let (Some(partition), Some(key)) = (keys(&schema.partition_key), keys(&schema.sort_key)) else { return Ok(None) };
    if rows < 2 || partition.is_empty() && key.is_empty() {
        return Ok(None);
    }
    let touched = Touched::of(schema, rows, column)?;
    let arrivals = schema.fold.as_ref().filter(|_| !parts.is_empty()).and_then(|fold| column(fold.arrival));
    let arrivals = arrivals.as_ref().and_then(|own| own.as_primitive_opt::<UInt64Type>());
    let places = places(&touched, parts, arrivals);
    let place = |row: &u32| places.get(*row as usize);
    let arrival = |row: &u32| arrivals.and_then(|own| own.values().get(*row as usize));
    let mut order: Vec<u32> = (0..rows as u32).collect();
    if key.is_empty() {
        order.sort_by_key(|row| (place(row), arrival(row)));
    } else {
        let key = KeyRows::of(&key, schema.sort_key.iter().map(|id| schema.descending.contains(id)))?;
        order.sort_by(|a, b| {
            let by_key = || key.compare(*a as usize, *b as usize);
            place(a).cmp(&place(b)).then_with(by_key).then_with(|| arrival(a).cmp(&arrival(b)))
        });
    }
    if order.windows(2).all(|w| matches!(w, [a, b] if a < b)) {
        return Ok(None);
    }
    Ok(Some(UInt32Array::from(order)))
}

/// The place of each row's part: of those of its partition the last one that began before the row arrived, or else the first.
/// Partitions without a part are behind the others, in the order of their first rows.
fn places(touched: &Touched, parts: &[ShownPart], arrivals: Option<&UInt64Array>) -> Vec<usize> {
    let starts_of = |values: Result<Vec<_>>| {
        // Rows that are about to be stored have no parts, and their names may yet be refused as too long.
        let name = values.ok().filter(|_| !parts.is_empty()).and_then(|own| olly_types::partition::text(&own).ok());
        let own = parts.iter().enumerate().filter(|(_, p)| name.as_deref() == Some(&*p.rows.partition));
        let mut starts: Vec<(Option<u64>, usize)> = own.map(|(place, p)| (p.rows.arrival, place)).collect();
        starts.sort_unstable();
        starts
    };
    let starts: Vec<_> = touched.values().map(starts_of).collect();
    let place = |(row, partition): (usize, &u32)| {
        let own = starts.get(*partition as usize).map_or(&[][..], Vec::as_slice);
        let arrival = arrivals.and_then(|all| all.values().get(row));
        let begun = arrival.map_or(0, |at| own.partition_point(|(start, _)| *start <= Some(*at)));
        own.get(begun.saturating_sub(1)).map_or(parts.len() + *partition as usize, |(_, place)| *place)
    };
    touched.of_rows.iter().enumerate().map(place).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::expr::{empty_context, meter};
    use arrow::array::ListArray;
    use arrow::datatypes::UInt8Type;
    use olly_types::budget::Budget;
    use olly_types::{Type, Value};
    use std::sync::Arc;

    fn lists(rows: Vec<Vec<Option<u8>>>) -> [ArrayRef; 1] {
        [Arc::new(ListArray::from_iter_primitive::<UInt8Type, _, _>(rows.into_iter().map(Some)))]
    }

    #[test]
    fn arrays_compare_as_in_the_row_format() {
        let key = lists(vec![vec![Some(2)], vec![], vec![None], vec![Some(1), None], vec![Some(1)], vec![Some(2)]]);
        assert!(metered::grows_in_rows(&key));
        for descending in [false, true] {
            let options = SortOptions { descending, nulls_first: descending };
            let field = SortField::new_with_options(key[0].data_type().clone(), options);
            let rows = metered::rows(&RowConverter::new(vec![field]).unwrap(), &key).unwrap();
            let key = KeyRows::of(&key, [descending].into_iter()).unwrap();
            assert!(key.has_equal());
            for (a, b) in (0..36).map(|n| (n / 6, n % 6)) {
                assert_eq!(key.compare(a, b), rows.row(a).cmp(&rows.row(b)), "{a} and {b}, descending: {descending}");
            }
        }
    }

    #[test]
    fn maps_of_texts_are_compared_in_the_row_format() {
        let pair = (Value::Bytes((*b"k").into()), Value::Bytes((*b"v").into()));
        let ty = Type::Map(Type::String.into(), Type::String.into());
        let key = metered::array_of(&[Value::Map(vec![pair; 10].into())], &ty).unwrap();
        assert!(!metered::grows_in_rows(&[key]));
    }

    #[test]
    fn long_arrays_take_no_memory_to_compare() {
        let items = arrow::array::UInt8Array::from(vec![0; 8 << 20]);
        let field = arrow::datatypes::Field::new_list_field(arrow::datatypes::DataType::UInt8, false);
        let offsets = arrow::buffer::OffsetBuffer::from_lengths([1, (8 << 20) - 1]);
        let key: [ArrayRef; 1] = [Arc::new(ListArray::new(Arc::new(field), offsets, Arc::new(items), None))];
        let context = crate::func::EvalContext { memory: Budget::root(1 << 20), ..empty_context() };
        let _metered = meter::enter(&context);
        assert!(KeyRows::of(&key, [false].into_iter()).unwrap().compare(0, 1).is_lt());
    }
}
