//! Ways through the arrays that a carrier consists of: a dictionary's values, the items of a list, a map's entries, a tuple's elements.

use arrow::array::{Array, ArrayRef, AsArray, make_array};
use arrow::datatypes::DataType;
use arrow::error::ArrowError;

/// Whether `is` holds of a carrier, or of an array however deep in it.
pub(super) fn is_or_holds(array: &dyn Array, is: fn(&dyn Array) -> bool) -> bool {
    is(array)
        || match array.data_type() {
            DataType::Dictionary(..) => is_or_holds(array.as_any_dictionary().values().as_ref(), is),
            DataType::List(_) => is_or_holds(array.as_list::<i32>().values().as_ref(), is),
            DataType::Map(..) => is_or_holds(array.as_map().entries(), is),
            DataType::Struct(_) => array.as_struct().columns().iter().any(|part| is_or_holds(part.as_ref(), is)),
            _ => false,
        }
}

/// The carrier with what `change` makes of each array right inside of it, in that one's type and length.
pub fn with_inner(
    array: &ArrayRef,
    change: fn(&ArrayRef) -> Result<ArrayRef, ArrowError>,
) -> Result<ArrayRef, ArrowError> {
    let data = array.to_data();
    if data.child_data().is_empty() {
        return Ok(ArrayRef::clone(array));
    }
    let inner = data.child_data().iter().map(|child| Ok(change(&make_array(child.clone()))?.to_data()));
    let inner = inner.collect::<Result<_, ArrowError>>()?;
    data.into_builder().child_data(inner).build().map(make_array)
}
