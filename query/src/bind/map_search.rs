//! What is looked for in a map whose keys or values are of another type.

use super::call::{call_named, cast};
use crate::expr::Expr;
use crate::func::num::{int_of, int_shape};
use crate::func::{EvalContext, have_other_units};
use olly_types::{Result, Type, Value};

/// What such a call stands for; None of any other.
pub(super) fn called(name: &str, args: &[Expr], context: &EvalContext) -> Result<Option<Expr>> {
    let [map, x] = args else { return Ok(None) };
    let Type::Map(key, value) = &map.ty else { return Ok(None) };
    let (items, of) = match name {
        "has" | "mapContains" => (key, "mapKeys"),
        "mapContainsValue" => (value, "mapValues"),
        "arrayElement" | "arrayElementOrNull" => {
            return as_key(key, x, context)?.map(|x| call_named(name, vec![map.clone(), x], context)).transpose();
        }
        _ => return Ok(None),
    };
    let (side, sought) = (items.base(), x.ty.base());
    // In a dictionary of texts ClickHouse looks for a constant FixedString without its zero bytes. Its `has` sees no dictionary in a map.
    if name != "has"
        && matches!((&**items, side, sought), (Type::LowCardinality(_), Type::String, Type::FixedString(_)))
        && matches!(x.as_literal(), Some(Value::Bytes(_)))
    {
        let text = cast(x.clone(), &Type::String, context)?;
        return call_named(name, vec![map.clone(), text], context).map(Some);
    }
    if name == "mapContainsValue" && side.is_string() && sought.is_enum() {
        let text = call_named("toString", vec![x.clone()], context)?;
        return call_named(name, vec![map.clone(), text], context).map(Some);
    }
    // The search in arrays knows how times, texts and what has parts meet those of other types.
    let has_rules = sought.is_string() || sought.is_compound();
    if have_other_units(side, sought) || has_rules && side != sought {
        let items = call_named(of, vec![map.clone()], context)?;
        return call_named("has", vec![items, x.clone()], context).map(Some);
    }
    Ok(None)
}

/// `m[x]` wraps an integer or a day to the type of the keys, as ClickHouse does. None where that changes no value.
fn as_key(key: &Type, x: &Expr, context: &EvalContext) -> Result<Option<Expr>> {
    let shape = match (key.base(), x.ty.base()) {
        (Type::Date, own) if *own == Type::Date32 || int_shape(own).is_some() => {
            let days = call_named("toUInt16", vec![x.clone()], context)?;
            return call_named("toDate", vec![days], context).map(Some);
        }
        (Type::DateTime(_), own) if int_shape(own).is_some() => {
            let seconds = call_named("toUInt32", vec![x.clone()], context)?;
            return call_named("toDateTime", vec![seconds], context).map(Some);
        }
        (Type::Enum8(_), _) => int_shape(&Type::Int8),
        (Type::Enum16(_), _) => int_shape(&Type::Int16),
        (key, _) => int_shape(key),
    };
    let (Some((signed, bytes)), Some(own)) = (shape, int_shape(x.ty.base())) else { return Ok(None) };
    if own == (signed, bytes) || own.1 < bytes && (signed || !own.0) {
        return Ok(None);
    }
    call_named(&format!("to{}", int_of(signed, bytes)), vec![x.clone()], context).map(Some)
}
