//! What copies of an array's rows take, known before they are made.
//!
//! Texts and dictionaries are not copied with their rows. Invariant: where the type alone says the size, no row is looked at for it.
//! For what a column holds, or takes where it is stored or written, see `types/src/batch/sizes.rs`.

use arrow::array::{Array, ArrayRef, AsArray};
use arrow::datatypes::{DataType, UInt32Type};
use olly_types::batch::{held_bytes, spread_bytes_by_row};
use olly_types::limits;

/// Bytes of a text's view.
const VIEW: usize = 16;

/// Bytes of every row of a type, without the elements of its lists. An offset and a dictionary's key have 4.
fn width(ty: &DataType) -> usize {
    match ty {
        DataType::Struct(fields) => fields.iter().map(|field| width(field.data_type())).sum(),
        DataType::BinaryView => VIEW,
        other => olly_types::ty::fixed_width(other).unwrap_or(4),
    }
}

/// The items of one array may all be views of one long text. Most who take it copy it item by item, as a text or a state, before they know
/// what that takes; and where rows can be parted, one row cannot. So a row goes on only where there is room for this: two such copies of the widest.
/// `bytes`: of one copy of all rows. Where they are few, no row is looked at.
pub fn of_widest_row(columns: &[ArrayRef], bytes: u64) -> u64 {
    let Some(first) = columns.first().filter(|_| bytes > limits::ROW_BYTES) else { return 0 };
    let widest = spread_bytes_by_row(columns, first.len()).into_iter().max().unwrap_or(0);
    widest.saturating_sub(columns.iter().map(held_bytes).sum()).saturating_mul(2)
}

/// The sizes of the rows of one array, or of several side by side.
#[derive(Default)]
pub struct Sizes<'a> {
    /// Bytes of every row, NULL or not.
    each: usize,
    /// Offsets and elements of the lists in a row.
    lists: Vec<(&'a [i32], Sizes<'a>)>,
}

impl<'a> Sizes<'a> {
    pub fn of(array: &'a dyn Array) -> Sizes<'a> {
        let list =
            |offsets: &'a [i32], items: &'a dyn Array| Sizes { each: 4, lists: vec![(offsets, Sizes::of(items))] };
        match array.data_type() {
            DataType::List(_) => list(array.as_list::<i32>().value_offsets(), array.as_list::<i32>().values().as_ref()),
            DataType::Map(..) => list(array.as_map().value_offsets(), array.as_map().entries()),
            DataType::Struct(_) => Sizes::of_columns(array.as_struct().columns()),
            other => Sizes { each: width(other), lists: Vec::new() },
        }
    }

    pub fn of_columns(columns: &'a [ArrayRef]) -> Sizes<'a> {
        let mut all = Sizes::default();
        for own in columns.iter().map(|column| Sizes::of(column.as_ref())) {
            all.each += own.each;
            all.lists.extend(own.lists);
        }
        all
    }

    /// Bytes of a row whose lists are empty.
    pub fn least(&self) -> usize {
        self.each
    }

    pub fn row(&self, row: usize) -> usize {
        self.rows(row, row + 1)
    }

    /// Bytes of the largest of the first `rows`; 0 of none.
    pub fn widest(&self, rows: usize) -> usize {
        // Without lists all are alike.
        let unlike = if self.lists.is_empty() { rows.min(1) } else { rows };
        (0..unlike).map(|row| self.row(row)).max().unwrap_or(0)
    }

    /// Bytes of the rows from `from` on and before `to`.
    pub fn rows(&self, from: usize, to: usize) -> usize {
        let inside = self
            .lists
            .iter()
            .filter_map(|(offsets, items)| Some(items.rows(*offsets.get(from)? as usize, *offsets.get(to)? as usize)));
        inside.fold(to.saturating_sub(from).saturating_mul(self.each), usize::saturating_add)
    }
}

/// Bytes of a copy of all rows.
pub fn whole(array: &dyn Array) -> usize {
    Sizes::of(array).rows(0, array.len())
}

/// Bytes that a row takes which has the default of a type.
pub fn of_default(ty: &olly_types::Type) -> usize {
    width(&ty.carrier()).max(ty.padded_bytes())
}

/// Bytes of what Arrow's `take` gives.
pub fn taken(values: &dyn Array, rows: &dyn Array) -> usize {
    let sizes = Sizes::of(values);
    match rows.as_primitive_opt::<UInt32Type>().filter(|_| !sizes.lists.is_empty()) {
        Some(rows) => {
            rows.iter().map(|row| row.map_or(sizes.each, |row| sizes.row(row as usize))).fold(0, usize::saturating_add)
        }
        None => rows.len().saturating_mul(sizes.each),
    }
}

/// Bytes of what Arrow's `interleave` gives.
pub fn interleaved(arrays: &[&dyn Array], picks: &[(usize, usize)]) -> usize {
    let Some(first) = arrays.first().map(|array| Sizes::of(*array)) else { return 0 };
    if first.lists.is_empty() {
        return picks.len().saturating_mul(first.each);
    }
    let all: Vec<Sizes<'_>> = arrays.iter().map(|array| Sizes::of(*array)).collect();
    picks.iter().filter_map(|(array, row)| Some(all.get(*array)?.row(*row))).fold(0, usize::saturating_add)
}
