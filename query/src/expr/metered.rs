//! Arrays made of values or of other arrays' rows, as functions and aggregates make them: the meter is asked first.
//!
//! One value may stand in many places, and a NULL or a default takes the whole width of its type, so what is made can be any
//! multiple of what it is made of. Invariant: this crate calls Arrow's `take` and `interleave`, and makes its row format and the texts and values of columns, here alone (`clippy.toml`).
//! Operators run outside of the meter, and reserve by [`copies`] themselves.

use super::copies::{self, Sizes};
use super::meter;
use crate::func::EvalContext;
use arrow::array::{Array, ArrayRef, AsArray};
use arrow::buffer::BooleanBuffer;
use arrow::datatypes::{DataType, UInt32Type};
use arrow::error::ArrowError;
use arrow::row::{RowConverter, Rows, SortField};
use olly_types::batch::{spread_bytes, spread_bytes_by_row};
use olly_types::text::{TextOptions, escape_bytes, text_bytes};
use olly_types::{Code, Error, Result, Type, Value};

/// Arrays below this size are made without asking: they are counted when the meter is next asked.
const LARGE: usize = 4 << 20;

/// The same of texts, whose size is told generously: those of an ordinary batch stay below it.
const UNASKED_TEXTS: u64 = 16 << 20;

/// Operators make the row format before they reserve it: beyond so many bytes it may be [`MOST_GROWTH`] times its columns.
const MUCH_ENCODED: u128 = 64 << 20;
const MOST_GROWTH: u128 = 32;

/// Holds bytes that are about to be taken, unless they are few.
pub fn ask(bytes: usize) -> Result<()> {
    if bytes < LARGE { Ok(()) } else { meter::ahead(bytes) }
}

/// Holds the memory of so many values where their type alone says it, however short what they are made of.
pub fn hold_fixed(rows: usize, ty: &Type) -> Result<()> {
    match ty.padded_bytes() {
        0 => Ok(()),
        each => meter::ahead(rows.saturating_mul(each)),
    }
}

/// Holds the memory for converting so many single values, by way of up to two copies, where they are more than a batch has rows: the
/// items of arrays, of which one row may have millions that took a bit each.
pub fn hold_converted(values: usize, to: &Type) -> Result<()> {
    const MANY: usize = 1 << 20;
    let each = match to {
        // What an array or a tuple holds is asked for in its turn.
        _ if values <= MANY || to.is_compound() => return Ok(()),
        Type::Wide(w) => w.bytes(),
        _ => to.carrier().primitive_width().unwrap_or(size_of::<u128>()),
    };
    meter::ahead(values.saturating_mul(3 * each))
}

/// Holds the memory for the values of the widest row, each copied for itself: a call may name one wide column hundreds of times.
pub fn hold_row(columns: &[ArrayRef]) -> Result<()> {
    let rows = columns.first().map_or(0, |column| column.len());
    if columns.iter().map(|column| spread_bytes(column, 0, rows)).sum::<u64>() < LARGE as u64 {
        return Ok(());
    }
    // A list of bytes doubles.
    ask(2 * spread_bytes_by_row(columns, rows).into_iter().max().unwrap_or(0) as usize)
}

/// Holds the memory for texts of so many `bytes` beside their `escapes`, which are counted only where that may matter. It is twice theirs:
/// a list of bytes doubles, and who sends it makes a copy.
pub fn hold_texts(bytes: u64, escapes: impl FnOnce() -> u64) -> Result<()> {
    let hold =
        |bytes: u64| if bytes <= UNASKED_TEXTS { Ok(()) } else { meter::ahead(bytes.saturating_mul(2) as usize) };
    if bytes < LARGE as u64 || !meter::is_entered() {
        return Ok(());
    }
    hold(bytes)?;
    hold(bytes + escapes())
}

/// The same for the texts of a column.
pub fn hold_texts_of(array: &dyn Array, ty: &Type, options: &TextOptions) -> Result<()> {
    let rows = 0..array.len();
    hold_texts(text_bytes(array, ty, options.longest_word(), rows.clone()), || escape_bytes(array, rows))
}

/// [`olly_types::text::to_text`], or the meter's error.
#[allow(clippy::disallowed_methods)]
pub fn to_text(array: &ArrayRef, ty: &Type, options: &TextOptions) -> Result<ArrayRef> {
    hold_texts_of(array, ty, options)?;
    olly_types::text::to_text(array, ty, options)
}

/// [`olly_types::value::array_of`], or the meter's error.
pub fn array_of(values: &[Value], ty: &Type) -> Result<ArrayRef> {
    ask(bytes_of(values, ty)?)?;
    olly_types::value::array_of(values, ty)
}

/// What these rows of a column take as values, about, beside a [`Value`] each.
fn bytes_inside(column: &dyn Array, from: usize, to: usize) -> usize {
    /// The counts before what an `Arc` shares.
    const SHARED: usize = 16;
    let rows = to.saturating_sub(from);
    let parts = |part: &dyn Array, from: usize, to: usize| {
        to.saturating_sub(from) * size_of::<Value>() + bytes_inside(part, from, to)
    };
    let at = |offsets: &[i32], row: usize| offsets.get(row).map_or(0, |offset| *offset as usize);
    let own = match column.data_type() {
        DataType::Dictionary(_, values) if values.is_primitive() => return 0,
        plain if plain.is_primitive() => return 0,
        DataType::List(_) if let Some(lists) = column.as_list_opt::<i32>() => {
            parts(lists.values().as_ref(), at(lists.value_offsets(), from), at(lists.value_offsets(), to))
        }
        DataType::Map(..) if let Some(maps) = column.as_map_opt() => {
            let (from, to) = (at(maps.value_offsets(), from), at(maps.value_offsets(), to));
            parts(maps.keys().as_ref(), from, to) + parts(maps.values().as_ref(), from, to)
        }
        DataType::Struct(_) if let Some(tuples) = column.as_struct_opt() => {
            tuples.columns().iter().map(|part| parts(part.as_ref(), from, to)).sum()
        }
        _ => spread_bytes(column, from, to) as usize,
    };
    rows * SHARED + own
}

/// What a row takes as a [`Value`] where it is an array, a tuple or a map: an item of one byte becomes a value too.
#[inline]
pub fn bytes_as_value(column: &ArrayRef, row: usize) -> usize {
    match column.data_type() {
        DataType::List(_) | DataType::Map(..) | DataType::Struct(_) => bytes_inside(column.as_ref(), row, row + 1),
        _ => 0,
    }
}

/// [`olly_types::value::value_at`], or the meter's error.
#[allow(clippy::disallowed_methods)]
#[inline]
pub fn value_at(column: &ArrayRef, row: usize, ty: &Type) -> Result<Value> {
    match bytes_as_value(column, row) {
        0 => {}
        // The caller may keep millions of short ones.
        1..LARGE => meter::catch_up()?,
        bytes => meter::ahead(bytes)?,
    }
    olly_types::value::value_at(column, row, ty)
}

/// The same of the first row, outside of an evaluation: where what was computed becomes a constant.
pub fn only_value(column: &ArrayRef, ty: &Type, context: &EvalContext) -> Result<Value> {
    let _metered = (bytes_as_value(column, 0) >= LARGE).then(|| meter::enter(context));
    value_at(column, 0, ty)
}

/// What values take on their way into an array, beyond a number each; or the meter's error.
pub fn bytes_of(values: &[Value], ty: &Type) -> Result<usize> {
    let mut count = Count { bytes: 0, asked: 0 };
    count.add(values.len().saturating_mul(ty.padded_bytes()))?;
    if varies(ty) {
        values.iter().try_for_each(|value| count.inside(value, ty))?;
    }
    Ok(count.bytes)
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

/// Holds the memory of a choice between two columns by a mask. A column of another length than the mask's is one value for all rows.
pub fn hold_choice(mask: &BooleanBuffer, then: &dyn Array, otherwise: &dyn Array) -> Result<()> {
    let (rows, chosen) = (mask.len(), mask.count_set_bits());
    let side = |array: &dyn Array, n: usize| {
        let sizes = Sizes::of(array);
        n.saturating_mul(if array.len() == rows { sizes.least() } else { sizes.row(0) })
    };
    ask(side(then, chosen).saturating_add(side(otherwise, rows - chosen)))
}

/// As [`ask`], in the form of Arrow's errors: [`super::internal`] gives the meter's own back.
fn ask_for_arrow(bytes: impl FnOnce() -> usize) -> std::result::Result<(), ArrowError> {
    if !meter::is_entered() {
        return Ok(());
    }
    ask(bytes()).map_err(|e| ArrowError::ExternalError(Box::new(e)))
}

/// [`arrow::compute::take`], or the meter's error.
#[allow(clippy::disallowed_methods)]
pub fn take(values: &dyn Array, rows: &dyn Array) -> std::result::Result<ArrayRef, ArrowError> {
    ask_for_arrow(|| copies::taken(values, rows))?;
    arrow::compute::take(values, rows, None)
}

/// Columns in Arrow's row format, which has a copy of a text for each item that shows it; or the meter's error.
pub fn rows(converter: &RowConverter, columns: &[ArrayRef]) -> std::result::Result<Rows, ArrowError> {
    let mut rows = converter.empty_rows(columns.first().map_or(0, |column| column.len()), 0);
    append(converter, &mut rows, columns).map(|()| rows)
}

/// The same behind other rows.
#[allow(clippy::disallowed_methods)]
pub fn append(converter: &RowConverter, rows: &mut Rows, columns: &[ArrayRef]) -> std::result::Result<(), ArrowError> {
    check_growth(columns, 1)?;
    ask_for_arrow(|| all_bytes(columns) as usize)?;
    converter.append(rows, columns)
}

fn all_bytes(columns: &[ArrayRef]) -> u64 {
    columns.iter().map(|column| spread_bytes(column, 0, column.len())).sum()
}

/// What the nested ones among them take in the row format, about.
fn all_encoded_bytes(columns: &[ArrayRef]) -> u128 {
    let nested = columns.iter().filter(|column| column.data_type().is_nested());
    nested.map(|column| encoded_bytes(column.as_ref(), 0, column.len())).sum()
}

/// What the nested ones among them take while they are put into the row format, about: their items are there twice.
pub fn encoding_bytes(columns: &[ArrayRef]) -> u64 {
    u64::try_from(all_encoded_bytes(columns)).unwrap_or(u64::MAX).saturating_mul(2)
}

/// Whether the row format is a multiple of these columns: so it is of arrays of narrow items, and not of arrays and maps of texts.
pub fn grows_in_rows(columns: &[ArrayRef]) -> bool {
    let encoded = all_encoded_bytes(columns);
    encoded > 0 && encoded > 2 * u128::from(all_bytes(columns))
}

/// Refuses (241) columns that are about to be put into the row format so many `times`, and would grow beyond measure there.
pub fn check_growth(columns: &[ArrayRef], times: u64) -> std::result::Result<(), ArrowError> {
    let once = all_encoded_bytes(columns);
    let made = once.saturating_mul(u128::from(times));
    if made > MUCH_ENCODED && once > MOST_GROWTH * u128::from(all_bytes(columns)) {
        let text = format!("Memory limit exceeded: keys that are nested so deep would take {made} bytes to compare");
        return Err(ArrowError::ExternalError(Box::new(Error::new(Code::MemoryLimitExceeded, text))));
    }
    Ok(())
}

/// What these rows of a column take in the row format, about. Each level of arrays
/// encodes the one below it anew and adds a byte to 32, so that it grows exponentially.
fn encoded_bytes(column: &dyn Array, from: usize, to: usize) -> u128 {
    /// What an item is filled up by, about.
    const PADDING: u128 = 8;
    let rows = to.saturating_sub(from) as u128;
    let list = |offsets: &[i32], items: &dyn Array| {
        let at = |row: usize| offsets.get(row).map_or(0, |offset| *offset as usize);
        let below = encoded_bytes(items, at(from), at(to));
        rows + below + below / 32 + PADDING * at(to).saturating_sub(at(from)) as u128
    };
    if let Some(lists) = column.as_list_opt::<i32>() {
        list(lists.value_offsets(), lists.values().as_ref())
    } else if let Some(maps) = column.as_map_opt() {
        list(maps.value_offsets(), maps.entries())
    } else if let Some(tuples) = column.as_struct_opt() {
        rows + tuples.columns().iter().map(|part| encoded_bytes(part.as_ref(), from, to)).sum::<u128>()
    } else {
        rows + u128::from(spread_bytes(column, from, to))
    }
}

/// [`rows`] by their own types, in ascending order: bytes by which rows are equal.
pub fn keys(columns: &[ArrayRef]) -> Result<Rows> {
    let fields = columns.iter().map(|column| SortField::new(column.data_type().clone())).collect();
    RowConverter::new(fields).and_then(|converter| rows(&converter, columns)).map_err(super::internal)
}

/// [`arrow::compute::cast`], or the meter's error: out of a dictionary each row gets a copy of its value.
pub fn cast(array: &dyn Array, to: &DataType) -> std::result::Result<ArrayRef, ArrowError> {
    if let Some(dictionary) = array.as_dictionary_opt::<UInt32Type>() {
        ask_for_arrow(|| copies::taken(dictionary.values().as_ref(), dictionary.keys()))?;
    }
    arrow::compute::cast(array, to)
}

/// [`arrow::compute::interleave`] with short dictionaries, or the meter's error.
#[allow(clippy::disallowed_methods)]
pub fn interleave(arrays: &[&dyn Array], picks: &[(usize, usize)]) -> std::result::Result<ArrayRef, ArrowError> {
    ask_for_arrow(|| copies::interleaved(arrays, picks))?;
    let made = arrow::compute::interleave(arrays, picks)?;
    olly_types::batch::with_short_dictionaries(&made).map_err(|e| ArrowError::ExternalError(Box::new(e)))
}
