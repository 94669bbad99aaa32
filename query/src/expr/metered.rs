//! Arrays made of values or of other arrays' rows, as functions and aggregates make them: the meter is asked first.
//!
//! One value may stand in many places, and a NULL or a default takes the whole width of its type, so what is made can be any
//! multiple of what it is made of. Invariant: where the type alone says the size, no row is looked at for it.

use super::meter;
use arrow::array::{Array, ArrayRef, AsArray};
use arrow::buffer::BooleanBuffer;
use arrow::datatypes::{DataType, UInt32Type};
use arrow::error::ArrowError;
use olly_types::{Result, Type, Value};

/// Arrays below this size are made without asking: they are counted when the meter is next asked.
const LARGE: usize = 4 << 20;

/// Bytes of a text's view.
const VIEW: usize = 16;

fn ask(bytes: usize) -> Result<()> {
    if bytes < LARGE { Ok(()) } else { meter::ahead(bytes) }
}

/// Holds the memory of so many values where their type alone says it, however short what they are made of.
pub fn hold_fixed(rows: usize, ty: &Type) -> Result<()> {
    match ty.padded_bytes() {
        0 => Ok(()),
        each => meter::ahead(rows.saturating_mul(each)),
    }
}

/// [`olly_types::value::array_of`], or the meter's error.
pub fn array_of(values: &[Value], ty: &Type) -> Result<ArrayRef> {
    let mut count = Count { bytes: 0, asked: 0 };
    count.add(values.len().saturating_mul(ty.padded_bytes()))?;
    if varies(ty) {
        values.iter().try_for_each(|value| count.inside(value, ty))?;
    }
    ask(count.bytes)?;
    olly_types::value::array_of(values, ty)
}

/// Whether values of a type differ in size.
fn varies(ty: &Type) -> bool {
    match ty.base().carried() {
        Type::String | Type::Array(_) | Type::Map(..) => true,
        Type::Tuple(elements) => elements.iter().any(|(_, ty)| varies(ty)),
        _ => false,
    }
}

/// Bytes that values will take as an array. They are asked for as they double: to count shared values to their end could take hours.
struct Count {
    bytes: usize,
    asked: usize,
}

impl Count {
    fn add(&mut self, bytes: usize) -> Result<()> {
        self.bytes = self.bytes.saturating_add(bytes);
        if self.bytes / 2 > self.asked {
            self.asked = self.bytes;
            ask(self.bytes)?;
        }
        Ok(())
    }

    /// The elements of a list are copied as values first.
    fn elements<'a>(&mut self, mut values: impl ExactSizeIterator<Item = &'a Value>, ty: &Type) -> Result<()> {
        self.add(values.len().saturating_mul(ty.padded_bytes().max(size_of::<Value>())))?;
        if varies(ty) { values.try_for_each(|value| self.inside(value, ty)) } else { Ok(()) }
    }

    /// What a value takes beyond [`Type::padded_bytes`].
    fn inside(&mut self, value: &Value, ty: &Type) -> Result<()> {
        match (value, ty.base().carried()) {
            (Value::Bytes(text), Type::String) => self.add(text.len()),
            (Value::Array(items), Type::Array(item)) => self.elements(items.iter(), item),
            (Value::Map(pairs), Type::Map(key, item)) => {
                self.elements(pairs.iter().map(|pair| &pair.0), key)?;
                self.elements(pairs.iter().map(|pair| &pair.1), item)
            }
            (Value::Tuple(parts), Type::Tuple(elements)) => {
                parts.iter().zip(elements.iter()).try_for_each(|(part, (_, ty))| self.inside(part, ty))
            }
            _ => Ok(()),
        }
    }
}

/// What copies of an array's rows take. Texts and dictionaries are not copied with their rows.
#[derive(Default)]
struct Sizes<'a> {
    /// Bytes of every row, NULL or not.
    each: usize,
    /// Offsets and elements of the lists in a row.
    lists: Vec<(&'a [i32], Sizes<'a>)>,
}

impl<'a> Sizes<'a> {
    fn of(array: &'a dyn Array) -> Sizes<'a> {
        let flat = |each: usize| Sizes { each, lists: Vec::new() };
        let list =
            |offsets: &'a [i32], items: &'a dyn Array| Sizes { each: 4, lists: vec![(offsets, Sizes::of(items))] };
        match array.data_type() {
            DataType::List(_) => list(array.as_list::<i32>().value_offsets(), array.as_list::<i32>().values().as_ref()),
            DataType::Map(..) => list(array.as_map().value_offsets(), array.as_map().entries()),
            DataType::Struct(_) => {
                let mut all = Sizes::default();
                for column in array.as_struct().columns() {
                    let own = Sizes::of(column.as_ref());
                    all.each += own.each;
                    all.lists.extend(own.lists);
                }
                all
            }
            DataType::FixedSizeBinary(width) => flat(*width as usize),
            DataType::BinaryView => flat(VIEW),
            other => flat(other.primitive_width().unwrap_or(4)),
        }
    }

    /// Bytes of the elements in the lists of these rows.
    fn elements(&self, from: usize, to: usize) -> usize {
        let mut bytes = 0;
        for (offsets, items) in &self.lists {
            if let (Some(from), Some(to)) = (offsets.get(from), offsets.get(to)) {
                let (from, to) = (*from as usize, *to as usize);
                bytes += to.saturating_sub(from) * items.each + items.elements(from, to);
            }
        }
        bytes
    }
}

/// Holds the memory of a choice between two columns by a mask. A column of another length than the mask's is one value for all rows.
pub fn hold_choice(mask: &BooleanBuffer, then: &dyn Array, otherwise: &dyn Array) -> Result<()> {
    let (rows, chosen) = (mask.len(), mask.count_set_bits());
    let side = |array: &dyn Array, n: usize| {
        let sizes = Sizes::of(array);
        let repeated = if array.len() == rows { 0 } else { sizes.elements(0, 1) };
        n.saturating_mul(sizes.each + repeated)
    };
    ask(side(then, chosen).saturating_add(side(otherwise, rows - chosen)))
}

/// As [`ask`], in the form of Arrow's errors: [`super::internal`] gives the meter's own back.
fn ask_for_arrow(bytes: usize) -> std::result::Result<(), ArrowError> {
    ask(bytes).map_err(|e| ArrowError::ExternalError(Box::new(e)))
}

/// [`arrow::compute::take`], or the meter's error.
pub fn take(values: &dyn Array, rows: &dyn Array) -> std::result::Result<ArrayRef, ArrowError> {
    let sizes = Sizes::of(values);
    let mut bytes = rows.len().saturating_mul(sizes.each);
    if let Some(rows) = rows.as_primitive_opt::<UInt32Type>().filter(|_| !sizes.lists.is_empty()) {
        let inside = rows.iter().flatten().map(|row| sizes.elements(row as usize, row as usize + 1));
        bytes = inside.fold(bytes, usize::saturating_add);
    }
    ask_for_arrow(bytes)?;
    arrow::compute::take(values, rows, None)
}

/// [`arrow::compute::interleave`], or the meter's error.
pub fn interleave(arrays: &[&dyn Array], picks: &[(usize, usize)]) -> std::result::Result<ArrayRef, ArrowError> {
    if let Some(first) = arrays.first().map(|array| Sizes::of(*array)) {
        let mut bytes = picks.len().saturating_mul(first.each);
        if !first.lists.is_empty() {
            let all: Vec<Sizes<'_>> = arrays.iter().map(|array| Sizes::of(*array)).collect();
            let inside = picks.iter().filter_map(|(array, row)| Some(all.get(*array)?.elements(*row, *row + 1)));
            bytes = inside.fold(bytes, usize::saturating_add);
        }
        ask_for_arrow(bytes)?;
    }
    arrow::compute::interleave(arrays, picks)
}
