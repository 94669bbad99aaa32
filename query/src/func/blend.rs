//! Of two columns, for each row the value that a mask chooses: what `if`, `coalesce` and their like come to.
//!
//! Arrow's own kernel copies runs of rows, and conditions over telemetry have no runs; here a row is chosen without a branch, and a
//! constant is not repeated first.

use crate::expr::internal;
use crate::expr::metered::hold_choice;
use arrow::array::{Array, ArrayRef, AsArray, BooleanArray, PrimitiveArray, Scalar, downcast_primitive_array};
use arrow::buffer::{BooleanBuffer, NullBuffer};
use arrow::datatypes::ArrowPrimitiveType;
use olly_types::Result;
use olly_types::batch::with_few_buffers;
use olly_types::views::{blend_texts, blend_values};
use std::sync::Arc;

/// `then` where the mask is true, `otherwise` where it is false or NULL. Both are of one carrier, and have a value for each row or
/// one for all.
pub(crate) fn blend(mask: &BooleanArray, then: &ArrayRef, otherwise: &ArrayRef) -> Result<ArrayRef> {
    let mask = match mask.nulls() {
        Some(nulls) => mask.values() & nulls.inner(),
        None => mask.values().clone(),
    };
    if let (Some(a), Some(b)) = (then.as_binary_view_opt(), otherwise.as_binary_view_opt()) {
        // It names the buffers of both sides: their number would double with each choice between results of choices.
        let texts: ArrayRef = Arc::new(blend_texts(&mask, a, b, nulls(&mask, then, otherwise)));
        return with_few_buffers(&texts).map_err(internal);
    }
    downcast_primitive_array!(
        (then, otherwise) => Ok(numbers(&mask, then, otherwise)),
        _ => {
            hold_choice(&mask, then.as_ref(), otherwise.as_ref())?;
            let rows = mask.len();
            let mask = BooleanArray::new(mask, None);
            let zip = arrow::compute::kernels::zip::zip;
            match (then.len() == rows, otherwise.len() == rows) {
                (true, true) => zip(&mask, then, otherwise),
                (true, false) => zip(&mask, then, &Scalar::new(otherwise)),
                (false, true) => zip(&mask, &Scalar::new(then), otherwise),
                (false, false) => zip(&mask, &Scalar::new(then), &Scalar::new(otherwise)),
            }
            .map_err(internal)
        }
    )
}

fn numbers<T: ArrowPrimitiveType>(mask: &BooleanBuffer, a: &PrimitiveArray<T>, b: &PrimitiveArray<T>) -> ArrayRef {
    let values = blend_values(mask, a.values(), b.values());
    Arc::new(PrimitiveArray::<T>::new(values.into(), nulls(mask, a, b)).with_data_type(a.data_type().clone()))
}

fn nulls(mask: &BooleanBuffer, then: &dyn Array, otherwise: &dyn Array) -> Option<NullBuffer> {
    if then.null_count() + otherwise.null_count() == 0 {
        return None;
    }
    let valid = |array: &dyn Array| match array.nulls() {
        Some(nulls) if nulls.len() == mask.len() => nulls.inner().clone(),
        _ if array.null_count() > 0 => BooleanBuffer::new_unset(mask.len()),
        _ => BooleanBuffer::new_set(mask.len()),
    };
    let valid = &(mask & &valid(then)) | &(&!mask & &valid(otherwise));
    Some(NullBuffer::new(valid)).filter(|nulls| nulls.null_count() > 0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::expr::repeat;
    use olly_types::value::array_of;
    use olly_types::{Type, Value};

    #[test]
    fn rows_are_those_that_arrow_chooses() {
        const ROWS: usize = 150;
        let text = |n: usize| Value::bytes("a text of some length".get(..n % 22).unwrap());
        let kinds: [(Type, &dyn Fn(usize) -> Value); 4] = [
            (Type::Int16, &|n| Value::Int(n as i64 - 70)),
            (Type::Float64, &|n| Value::Float(n as f64 / 4.0)),
            (Type::String, &text),
            (Type::FixedString(2), &|n| Value::bytes([n as u8, 1])),
        ];
        let mask: BooleanArray = (0..ROWS + 3).map(|n| (n % 11 != 0).then_some(n % 3 == 0)).collect();
        let mask = mask.slice(3, ROWS);
        for (ty, value) in kinds {
            let ty = Type::nullable(ty);
            let column = |from: usize, rows: usize| {
                let values: Vec<Value> =
                    (0..from + rows).map(|n| if n % 7 == 0 { Value::Null } else { value(n) }).collect();
                array_of(&values, &ty).unwrap().slice(from, rows)
            };
            let sides = [column(1, ROWS), column(5, ROWS), column(20, 1), column(7, 1)];
            for (a, b) in sides.iter().flat_map(|a| sides.iter().map(move |b| (a, b))) {
                let wanted =
                    arrow::compute::kernels::zip::zip(&mask, &repeat(a, ROWS).unwrap(), &repeat(b, ROWS).unwrap());
                let got = blend(&mask, a, b).unwrap();
                got.to_data().validate_full().unwrap();
                assert_eq!(&got, &wanted.unwrap(), "{ty}, {} and {} rows", a.len(), b.len());
            }
        }
    }
}
