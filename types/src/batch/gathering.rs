//! Dictionaries, however deep in a column, where rows of many batches are put together.
//!
//! Arrow's `concat` and `interleave` do not merge dictionaries of views or of fixed-size texts: the result has those of all sources, one
//! behind the other. Each batch that is cut from it has all of that again, and who works by a dictionary's values works through it for
//! each: time by the square of the rows. So who interleaves many batches keeps them [`unpacked`] and gives them out [`packed`], who
//! makes one of them all has them [`concatenated`], and what was put together otherwise goes through [`with_short_dictionaries`].
//!
//! Invariant: the rows stay the same, and no text is copied for each row that has it.

use super::buffers::with_few_buffers;
use super::dictionary::encoded;
use super::nested::is_or_holds;
use super::stored::invalid;
use crate::error::{Code, Error, Result};
use arrow::array::{Array, ArrayRef, AsArray, RecordBatch, RecordBatchOptions, make_array};
use arrow::datatypes::{DataType, FieldRef, SchemaRef};
use arrow::error::ArrowError;
use std::sync::Arc;

/// Widest value of a fixed size that each row may get a copy of.
const NARROW: i32 = 64;
/// Values that a dictionary may have beyond its rows: to sort them out would cost more than they do.
const SPARE: usize = 1024;

/// The type with the values of its dictionaries in their places, as far as these are narrow.
pub fn unpacked_type(ty: &DataType) -> DataType {
    let field = |f: &FieldRef| Arc::new(f.as_ref().clone().with_data_type(unpacked_type(f.data_type())));
    match ty {
        DataType::Dictionary(_, values) => match **values {
            DataType::BinaryView | DataType::FixedSizeBinary(..=NARROW) => (**values).clone(),
            _ if values.is_primitive() => (**values).clone(),
            _ => ty.clone(),
        },
        DataType::List(item) => DataType::List(field(item)),
        DataType::Map(entries, sorted) => DataType::Map(field(entries), *sorted),
        DataType::Struct(fields) => DataType::Struct(fields.iter().map(field).collect()),
        _ => ty.clone(),
    }
}

/// A carrier as one of `to`, which is its [`unpacked_type`].
pub fn unpacked(array: &ArrayRef, to: &DataType) -> Result<ArrayRef> {
    match array.as_any_dictionary_opt() {
        _ if array.data_type() == to => Ok(Arc::clone(array)),
        Some(coded) => arrow::compute::take(coded.values(), coded.keys(), None).map_err(invalid),
        None => with_children(array, to, unpacked),
    }
}

/// What was [`unpacked`] as a carrier of its former type `to`, with short dictionaries.
pub fn packed(array: &ArrayRef, to: &DataType) -> Result<ArrayRef> {
    match to {
        _ if array.data_type() == to && !has_long_dictionary(array.as_ref()) => Ok(Arc::clone(array)),
        DataType::Dictionary(..) => encoded(array),
        _ => with_children(array, to, packed),
    }
}

/// The carrier without dictionaries that are much longer than their keys.
pub fn with_short_dictionaries(array: &ArrayRef) -> Result<ArrayRef> {
    packed(array, array.data_type())
}

/// The carrier with each value once in each of its dictionaries.
pub fn with_distinct_values(array: &ArrayRef) -> Result<ArrayRef> {
    match array.data_type() {
        DataType::Dictionary(..) => encoded(array),
        ty if has_dictionary(ty) => with_children(array, ty, |child, _| with_distinct_values(child)),
        _ => Ok(Arc::clone(array)),
    }
}

/// Carriers of one type, at least one, behind each other: as Arrow's `concat`, with each value once in each dictionary.
pub fn concatenated(parts: &[&dyn Array]) -> Result<ArrayRef> {
    without_repeats(&arrow::compute::concat(parts).map_err(not_joined)?)
}

/// The same of parts that are given up before the keys into the merged dictionaries are made: the rows are there twice at most.
pub fn into_concatenated(parts: Vec<ArrayRef>) -> Result<ArrayRef> {
    let whole =
        arrow::compute::concat(&parts.iter().map(AsRef::as_ref).collect::<Vec<&dyn Array>>()).map_err(not_joined)?;
    drop(parts);
    without_repeats(&whole)
}

/// The same of each column of some batches.
pub fn concatenated_batches(schema: &SchemaRef, batches: &[RecordBatch]) -> Result<RecordBatch> {
    let whole = arrow::compute::concat_batches(schema, batches).map_err(not_joined)?;
    let columns = whole.columns().iter().map(without_repeats).collect::<Result<Vec<_>>>()?;
    let options = RecordBatchOptions::new().with_row_count(Some(whole.num_rows()));
    RecordBatch::try_new_with_options(Arc::clone(schema), columns, &options).map_err(not_joined)
}

/// What was put together, without the values of dictionaries and the buffers that its parts had in common.
fn without_repeats(whole: &ArrayRef) -> Result<ArrayRef> {
    with_few_buffers(&with_distinct_values(whole)?).map_err(not_joined)
}

fn not_joined(e: ArrowError) -> Error {
    Error::new(Code::LogicalError, format!("rows cannot be put together: {e}"))
}

/// Whether a carrier is a dictionary or has one, however deep.
pub fn has_dictionary(ty: &DataType) -> bool {
    match ty {
        DataType::Dictionary(..) => true,
        DataType::List(field) | DataType::Map(field, _) => has_dictionary(field.data_type()),
        DataType::Struct(fields) => fields.iter().any(|field| has_dictionary(field.data_type())),
        _ => false,
    }
}

fn has_long_dictionary(array: &dyn Array) -> bool {
    is_or_holds(array, |own| {
        let values = own.as_any_dictionary_opt().map(|coded| coded.values());
        values.is_some_and(|values| !values.data_type().is_nested() && values.len() > own.len() + SPARE)
    })
}

/// A list, map or tuple as one of type `to`, with what `change` makes of each array that it consists of.
fn with_children(
    array: &ArrayRef,
    to: &DataType,
    change: fn(&ArrayRef, &DataType) -> Result<ArrayRef>,
) -> Result<ArrayRef> {
    let fields = match to {
        DataType::List(field) | DataType::Map(field, _) => std::slice::from_ref(field),
        DataType::Struct(fields) => fields,
        _ => &[],
    };
    let data = array.to_data();
    let changed = data.child_data().iter().zip(fields);
    let changed = changed.map(|(child, field)| Ok(change(&make_array(child.clone()), field.data_type())?.to_data()));
    let children = changed.collect::<Result<_>>()?;
    data.into_builder().data_type(to.clone()).child_data(children).build().map(make_array).map_err(invalid)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::value::array_of;
    use crate::{Type, Value};

    #[test]
    fn buffers_do_not_multiply_where_rows_are_put_together_again_and_again() {
        let text = Value::bytes(b"a text that is longer than a view");
        for (ty, value) in [(Type::String, text.clone()), (Type::array(Type::String), Value::Array(vec![text].into()))]
        {
            let mut whole = array_of(&vec![value.clone(); 100], &ty).unwrap();
            for _ in 0..3 {
                whole = into_concatenated((0..100).map(|row| whole.slice(row, 1)).collect()).unwrap();
                assert!(!crate::batch::names_many_buffers(whole.as_ref()), "{ty}");
            }
            assert_eq!(crate::value::value_at(&whole, 99, &ty).unwrap(), value);
        }
    }

    fn longest_dictionary(data: &arrow::array::ArrayData) -> usize {
        match data.data_type() {
            DataType::Dictionary(..) => data.child_data()[0].len(),
            _ => data.child_data().iter().map(longest_dictionary).max().unwrap_or(0),
        }
    }

    /// Columns of a hundred rows with fifty distinct texts.
    fn columns() -> Vec<ArrayRef> {
        let text = |i: usize| Value::bytes(format!("a text of some length {:02}", i % 50));
        let coded = |ty: Type| Type::LowCardinality(ty.into());
        let column =
            |ty: Type, row: &dyn Fn(usize) -> Value| array_of(&(0..100).map(row).collect::<Vec<_>>(), &ty).unwrap();
        vec![
            column(coded(Type::String), &text),
            column(coded(Type::FixedString(24)), &text),
            column(coded(Type::Nullable(Type::String.into())), &|i| if i == 7 { Value::Null } else { text(i) }),
            column(Type::array(coded(Type::String)), &|i| Value::Array([text(i), text(i + 1)].into())),
            column(Type::Map(coded(Type::String).into(), Type::String.into()), &|i| {
                Value::Map([(text(i), text(0))].into())
            }),
        ]
    }

    #[test]
    fn rows_come_back_as_they_were() {
        for column in columns().iter().flat_map(|column| [Arc::clone(column), column.slice(5, 20), column.slice(9, 0)])
        {
            let plain = unpacked(&column, &unpacked_type(column.data_type())).unwrap();
            assert_eq!(longest_dictionary(&plain.to_data()), 0);
            assert_eq!(&packed(&plain, column.data_type()).unwrap(), &column);
        }
    }

    #[test]
    fn what_arrow_has_put_together_gets_each_value_once() {
        for column in columns() {
            let sources = vec![column.as_ref(); 100];
            let picks: Vec<(usize, usize)> = (0..100).map(|i| (i, i)).collect();
            let joined = arrow::compute::interleave(&sources, &picks).unwrap();
            // If Arrow comes to merge them itself, this module can go.
            assert_eq!(longest_dictionary(&joined.to_data()), 5000, "{}", column.data_type());
            let short = with_short_dictionaries(&joined).unwrap();
            assert_eq!((longest_dictionary(&short.to_data()), &short), (50, &column));
            let twice = arrow::compute::interleave(&sources[..2], &[(0, 0), (1, 0), (1, 50)]).unwrap();
            let once = with_distinct_values(&twice).unwrap();
            assert!(once == twice && longest_dictionary(&once.to_data()) <= 2);
            let whole = concatenated(&[short.as_ref(), column.as_ref()]).unwrap();
            assert_eq!((longest_dictionary(&whole.to_data()), &whole.slice(100, 100)), (50, &column));
            assert_eq!(&into_concatenated(vec![short, column]).unwrap(), &whole);
        }
    }
}
