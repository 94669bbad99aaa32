//! Calls that ClickHouse refuses although our functions have an answer. They keep it, since stored texts may rely on it, and so do
//! calls that the binder makes (IN uses `accurateCastOrNull`).

use crate::expr::Expr;
use crate::func::EvalContext;
use olly_types::{Code, Error, Result, Type, Value};

/// ClickHouse's error for such a call in a query.
pub(super) fn check(function: &str, args: &[Expr], context: &EvalContext) -> Result<()> {
    match (function, args) {
        ("hex" | "bin", [arg]) => has_digits(function, arg.ty.base()),
        ("transform", [x, sought, ..]) => can_be_found(sought, x.ty.base(), context),
        ("accurateCastOrNull", [_, ty, ..]) => has_null(ty),
        _ => Ok(()),
    }
}

fn has_digits(function: &str, ty: &Type) -> Result<()> {
    let code = match ty {
        Type::Date32 => Code::IllegalTypeOfArgument,
        Type::DateTime64(..) => Code::IllegalColumn,
        _ => return Ok(()),
    };
    Err(Error::new(code, format!("Illegal type {ty} of argument of function {function}")))
}

/// The error of CAST for a float that cannot become a value of `ty`, and for an Enum whose names have other numbers there.
fn can_be_found(sought: &Expr, ty: &Type, context: &EvalContext) -> Result<()> {
    if let Type::Array(item) = sought.ty.base()
        && item.base().is_enum()
        && ty.is_enum()
    {
        let none = arrow::array::new_empty_array(&item.base().carrier());
        crate::func::cast::convert(&none, item.base(), ty, context, crate::func::cast::OnError::Fail)?;
    }
    let Some(Value::Array(sought)) = sought.as_literal() else { return Ok(()) };
    let is_whole = ty.is_integer() && *ty != Type::Bool || ty.is_wide() || matches!(ty, Type::Date | Type::DateTime(_));
    for value in sought.iter() {
        if matches!(value, Value::Float(f) if ty.is_decimal() || is_whole && !f.is_finite()) {
            super::cast(Expr::literal(value.clone(), Type::Float64), ty, context)?;
        }
    }
    Ok(())
}

fn has_null(name_of_type: &Expr) -> Result<()> {
    let Some(Value::Bytes(text)) = name_of_type.as_literal() else { return Ok(()) };
    let ty = Type::parse(&String::from_utf8_lossy(text))?;
    if ty.is_nullable() || ty.can_be_nullable() {
        return Ok(());
    }
    let text = format!("Type {ty} is not supported for accurateCastOrNull because it cannot be inside Nullable");
    Err(Error::new(Code::IllegalTypeOfArgument, text))
}
