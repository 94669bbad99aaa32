//! Which members a constant behind IN has: `(1, 2)` is two for a number, and one for a pair.

use super::array_depth;
use crate::bind::tuple_or_null::is_tuple_or_null;
use crate::expr::Expr;
use olly_types::{Code, Error, Result, Type, Value};

/// The members for a left side of this type, and the type of each; None of what is no constant.
pub(super) fn members(left: &Type, right: &Expr) -> Option<(Vec<Value>, Vec<Type>)> {
    let plain = |t: &Type| if is_tuple_or_null(t) { t.base().clone() } else { t.unnamed().clone() };
    let (value, ty) = (right.as_literal()?, plain(&right.ty));
    Some(match (value, &ty) {
        (Value::Tuple(items), Type::Tuple(elements)) => {
            // Of tuples that hold tuples, a right side as deep as the left one is one member. NULL may stand for a tuple too.
            let mut typed = items.iter().zip(elements.iter()).map(|(item, (_, t))| (item, t));
            let first = typed.find(|(item, _)| !item.is_null()).map(|(_, t)| t.base());
            let first = first.filter(|t| matches!(t, Type::Tuple(_)));
            let deepest = depth(&ty).max(first.map_or(0, |t| 1 + depth(t)));
            if matches!(left.unnamed(), Type::Tuple(_)) && deepest <= depth(left) {
                (vec![value.clone()], vec![ty.clone()])
            } else {
                (items.to_vec(), elements.iter().map(|(_, t)| plain(t)).collect())
            }
        }
        (Value::Array(items), Type::Array(t)) if array_depth(&ty) > array_depth(left) => {
            (items.to_vec(), vec![plain(t); items.len()])
        }
        _ => (vec![value.clone()], vec![ty.clone()]),
    })
}

/// Error 53 for a Time among members of Time64, which would be cut to its seconds.
pub(super) fn check_times(left: &Type, members: &[Type]) -> Result<()> {
    if *left.base() == Type::Time(None) && members.iter().any(|ty| matches!(ty.base(), Type::Time(Some(_)))) {
        return Err(Error::new(
            Code::TypeMismatch,
            "Type mismatch in IN or VALUES section. Expected: Time. Got: Time64",
        ));
    }
    Ok(())
}

/// The answer for NULL where that is a value (`transform_null_in`).
pub(super) fn of_null(members: &[Value], negated: bool) -> Expr {
    Expr::literal(Value::UInt(u64::from(members.contains(&Value::Null) != negated)), Type::UInt8)
}

/// How many arrays and tuples are around the first value of a type.
fn depth(ty: &Type) -> usize {
    match ty.unnamed() {
        Type::Nullable(t) => depth(t),
        Type::Array(t) => 1 + depth(t),
        Type::Tuple(elements) => 1 + elements.first().map_or(0, |(_, t)| depth(t)),
        _ => 0,
    }
}
