//! Expressions in VALUES that ClickHouse does not CAST. Where it can make no template of one, it converts the bare value, which has
//! forgotten its type: a day becomes its number, and 300 for a UInt8 the default. That is not copied.
//!
//! Invariant: such an expression is stored as CAST converts it only where both ways give the same.

use super::values::is_beyond;
use crate::bind::integer_range;
use crate::expr::Expr;
use crate::sql::ast::{self, ExprKind, Literal};
use crate::sql::rewrite::is_membership;
use crate::sql::walk::for_each_child;
use olly_types::{Error, Result, Type, Value};

/// Whether ClickHouse makes no template of an expression. Literals become Nullable columns of 64 bits there, which are no keys of a
/// map, no conditions and no set.
pub(super) fn has_no_template(e: &ast::Expr) -> bool {
    let is_number = |e: &ast::Expr| matches!(e.kind, ExprKind::Literal(Literal::UInt(_)));
    let mut found = match &e.kind {
        ExprKind::Subquery(_) => true,
        ExprKind::Function(f) if f.name.eq_ignore_ascii_case("if") || f.name == "multiIf" => {
            f.args.as_chunks().0.iter().any(|[condition, _]| is_number(condition))
        }
        ExprKind::Function(f) => matches!(f.name.as_str(), "map" | "mapFromArrays") || is_membership(&f.name),
        _ => false,
    };
    for_each_child(e, &mut |child| found = found || has_no_template(child));
    found
}

/// # Errors
/// 48 for a tuple whose elements CAST would take by their names: unless all are texts, ClickHouse takes them by their places in VALUES.
pub(super) fn check_order(from: &Type, to: &Type) -> Result<()> {
    let (Type::Tuple(from), Type::Tuple(to)) = (from.base(), to.base()) else { return Ok(()) };
    let is_moved =
        from.iter().zip(to.iter()).any(|((own, _), (there, _))| own != there && to.iter().any(|(name, _)| name == own));
    if is_moved && from.iter().any(|(_, ty)| !ty.is_string()) {
        return Err(Error::unsupported(
            "in VALUES a tuple whose elements are named in another order than those of its column",
        ));
    }
    Ok(())
}

/// # Errors
/// 48 where ClickHouse would store another value of such an expression than CAST gives.
pub(super) fn check(e: &Expr, to: &Type) -> Result<()> {
    // An Enum that stands alone keeps its name, and a day or a time that is not Nullable its unit.
    let is_named = e.ty.base().is_enum() && to.base().is_string();
    let has_unit = e.ty.is_temporal() && !e.ty.is_nullable() && to.base().is_temporal();
    if !is_named && !has_unit && e.as_literal().is_some_and(|value| differs(value, &e.ty, to)) {
        let what = format!("in VALUES this expression of type {} without a CAST to {to}", e.ty);
        return Err(Error::unsupported(what));
    }
    Ok(())
}

fn differs(value: &Value, from: &Type, to: &Type) -> bool {
    let is_day = |ty: &Type| matches!(ty, Type::Date | Type::Date32);
    match (value, from.base(), to.base()) {
        (Value::Null, ..) => false,
        (_, from, to) if from == to => false,
        (Value::Array(items), Type::Array(from), Type::Array(to)) => items.iter().any(|v| differs(v, from, to)),
        (Value::Tuple(items), Type::Tuple(from), Type::Tuple(to)) => {
            items.iter().zip(from.iter().zip(to.iter())).any(|(v, ((_, from), (_, to)))| differs(v, from, to))
        }
        (Value::Map(pairs), Type::Map(k, v), Type::Map(to_key, to_value)) => {
            pairs.iter().any(|(key, value)| differs(key, k, to_key) || differs(value, v, to_value))
        }
        (_, from, to) if to.is_string() => !has_one_text(value, from, to),
        // Days are taken for seconds, and seconds for days.
        (_, from, to) if from.is_temporal() && to.is_temporal() && is_day(from) != is_day(to) => true,
        (_, from, to) => is_lost(value, from, to),
    }
}

/// Whether a bare value has the text that CAST gives it.
fn has_one_text(value: &Value, from: &Type, to: &Type) -> bool {
    match (value, from) {
        (Value::Bytes(text), Type::FixedString(_)) => *to != Type::String || text.last() != Some(&0),
        // A whole one keeps its point.
        (Value::Float(x), Type::Float64) => !x.is_finite() || x.fract().abs() > 0.0,
        // It is printed with the digits of a Float64.
        (Value::Float(x), Type::Float32) => {
            has_one_text(value, &Type::Float64, to) && (*x as f32).to_string() == x.to_string()
        }
        _ => *from == Type::String || from.is_integer() && *from != Type::Bool,
    }
}

/// Whether a type of whole numbers has not the value, which CAST would cut or wrap.
fn is_lost(value: &Value, from: &Type, to: &Type) -> bool {
    let (least, greatest) = match to {
        Type::Bool => (i128::MIN, i128::MAX),
        Type::Wide(wide) if wide.is_integer() => (if wide.is_signed() { i128::MIN } else { 0 }, i128::MAX),
        Type::Date => integer_range(&Type::UInt16),
        Type::Date32 => (olly_types::ty::FIRST_DAY.into(), olly_types::ty::LAST_DAY.into()),
        to if to.is_integer() => integer_range(to),
        _ => return false,
    };
    let number = match value {
        Value::Float(x) if !x.is_finite() || x.fract().abs() > 0.0 => return true,
        Value::Float(x) => Some(*x as i128),
        Value::Bytes(text) => return *from == Type::String && is_beyond(text, to),
        value => value.as_i128(),
    };
    number.is_some_and(|n| !(least..=greatest).contains(&n))
}
