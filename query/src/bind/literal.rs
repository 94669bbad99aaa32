//! Types of literals, as ClickHouse gives them: the smallest integer that holds the number, Float64, String, arrays and
//! tuples of these.

use super::{Binder, Scope};
use crate::expr::metered::value_at;
use crate::expr::{Expr, ExprKind};
use crate::plan::{ColId, Output};
use crate::sql::ast::{self, Literal};
use crate::typing::common_type;
use olly_types::value::array_of;
use olly_types::{Code, Result, Type, Value};

/// Value and type of a literal.
pub fn literal(l: &Literal) -> Result<Expr> {
    let (value, ty) = typed(l)?;
    Ok(Expr::literal(value, ty))
}

/// The type of a literal.
pub(crate) fn literal_type(l: &Literal) -> Result<Type> {
    Ok(typed(l)?.1)
}

pub(crate) fn unsigned_type(n: u64) -> Type {
    match n {
        0..=0xFF => Type::UInt8,
        0x100..=0xFFFF => Type::UInt16,
        0x1_0000..=0xFFFF_FFFF => Type::UInt32,
        _ => Type::UInt64,
    }
}

fn signed_type(n: i64) -> Type {
    match n {
        -128..=127 => Type::Int8,
        -32_768..=32_767 => Type::Int16,
        -2_147_483_648..=2_147_483_647 => Type::Int32,
        _ => Type::Int64,
    }
}

fn typed(l: &Literal) -> Result<(Value, Type)> {
    Ok(match l {
        Literal::Null => (Value::Null, Type::nullable(Type::Nothing)),
        Literal::Bool(b) => (Value::UInt(u64::from(*b)), Type::Bool),
        Literal::UInt(n) => (Value::UInt(*n), unsigned_type(*n)),
        Literal::Int(n) if *n >= 0 => (Value::UInt(*n as u64), unsigned_type(*n as u64)),
        Literal::Int(n) => (Value::Int(*n), signed_type(*n)),
        Literal::Float(f) => (Value::Float(*f), Type::Float64),
        Literal::String(s) => (Value::bytes(s), Type::String),
        Literal::Array(items) => {
            let parts: Vec<(Value, Type)> = items.iter().map(typed).collect::<Result<_>>()?;
            let (values, item) = in_one_type(parts)?;
            (Value::Array(values.into()), Type::array(item))
        }
        Literal::Tuple(items) => {
            let parts: Vec<(Value, Type)> = items.iter().map(typed).collect::<Result<_>>()?;
            let (values, types): (Vec<Value>, Vec<Type>) = parts.into_iter().unzip();
            (Value::Tuple(values.into()), Type::tuple(types))
        }
        Literal::Map(pairs) => {
            let (keys, k) = in_one_type(pairs.iter().map(|(k, _)| typed(k)).collect::<Result<_>>()?)?;
            let (values, v) = in_one_type(pairs.iter().map(|(_, v)| typed(v)).collect::<Result<_>>()?)?;
            (Value::Map(keys.into_iter().zip(values).collect()), Type::map(k, v))
        }
    })
}

/// A constant in the type that its value alone tells, as that of a setting has: a Date is a number then, and of the least width.
/// A NULL that has a type counts as that type's default.
pub(super) fn by_value(e: &Expr) -> Result<Expr> {
    let (value, ty) = match e.as_literal() {
        Some(Value::Null) if *e.ty.base() != Type::Nothing => retyped(&Value::default_of(e.ty.base()), &e.ty)?,
        Some(value) => retyped(value, &e.ty)?,
        None => return Ok(e.clone()),
    };
    Ok(Expr::literal(value, ty))
}

/// A constant as the result of a call with another one: Nullable, NULL and LowCardinality where that argument is.
pub(super) fn beside(result: Expr, argument: &Expr) -> Expr {
    let (Some(value), Some(given)) = (result.as_literal(), argument.as_literal()) else { return result };
    if *argument.ty.base() == Type::Nothing {
        return argument.clone();
    }
    let (mut value, mut ty) = (value.clone(), result.ty.clone());
    if argument.ty.is_nullable() && ty.without_low_cardinality().can_be_nullable() {
        ty = Type::nullable(ty);
    }
    if given.is_null() && ty.is_nullable() {
        value = Value::Null;
    }
    if matches!(argument.ty, Type::LowCardinality(_)) && ty.can_be_low_cardinality() {
        ty = Type::low_cardinality(ty);
    }
    Expr::literal(value, ty)
}

fn retyped(value: &Value, ty: &Type) -> Result<(Value, Type)> {
    let ty = ty.base();
    if let (Some(digits), Some(scale)) = (value.as_i128(), ty.scale()) {
        let precision = match ty {
            Type::Decimal(..=9, _) => 9,
            Type::Decimal(19.., _) => 38,
            _ => 18,
        };
        return Ok((Value::Decimal(digits), Type::Decimal(precision, scale)));
    }
    Ok(match (value, ty) {
        (Value::Null, _) => (Value::Null, Type::nullable(Type::Nothing)),
        (Value::UInt(n), _) if *ty != Type::Ipv4 => (value.clone(), unsigned_type(*n)),
        (Value::Int(n), _) => (value.clone(), signed_type(*n)),
        (Value::Float(_), _) => (value.clone(), Type::Float64),
        (_, Type::FixedString(_)) => (value.clone(), Type::String),
        (Value::Array(items), Type::Array(item)) => {
            let (values, item) = in_one_type(items.iter().map(|v| retyped(v, item)).collect::<Result<_>>()?)?;
            (Value::Array(values.into()), Type::array(item))
        }
        (Value::Tuple(items), Type::Tuple(types)) => {
            let parts = items.iter().zip(types.iter()).map(|(v, (_, ty))| retyped(v, ty));
            let (values, types): (Vec<Value>, Vec<Type>) = parts.collect::<Result<Vec<_>>>()?.into_iter().unzip();
            (Value::Tuple(values.into()), Type::tuple(types))
        }
        (Value::Map(pairs), Type::Map(key, item)) => {
            let (keys, k) = in_one_type(pairs.iter().map(|(k, _)| retyped(k, key)).collect::<Result<_>>()?)?;
            let (values, v) = in_one_type(pairs.iter().map(|(_, v)| retyped(v, item)).collect::<Result<_>>()?)?;
            (Value::Map(keys.into_iter().zip(values).collect()), Type::map(k, v))
        }
        _ => (value.clone(), ty.clone()),
    })
}

/// Literals in their common type.
fn in_one_type(mut parts: Vec<(Value, Type)>) -> Result<(Vec<Value>, Type)> {
    let common = |parts: &[(Value, Type)]| common_type(&parts.iter().map(|(_, ty)| ty.clone()).collect::<Vec<_>>());
    let ty = common(&parts).or_else(|e| {
        for part in &mut parts {
            *part = signed(&part.0, &part.1).unwrap_or_else(|| part.clone());
        }
        common(&parts).map_err(|_| e)
    })?;
    Ok((parts.into_iter().map(|(value, own)| convert(value, &own, &ty)).collect::<Result<_>>()?, ty))
}

/// A literal with Int64 in the place of UInt64; None where it has none, or one that this does not hold.
fn signed(value: &Value, ty: &Type) -> Option<(Value, Type)> {
    match (value, ty) {
        (Value::UInt(n), Type::UInt64) => Some((Value::Int(i64::try_from(*n).ok()?), Type::Int64)),
        (Value::Array(items), Type::Array(item)) => {
            let (values, types): (Vec<_>, Vec<_>) = items.iter().map(|v| signed(v, item)).collect::<Option<_>>()?;
            Some((Value::Array(values.into()), Type::array(types.into_iter().next()?)))
        }
        _ => None,
    }
}

/// What `call` makes of the arguments of `f`. A number that is written out, and too large for UInt32, is an Int64 where it has no
/// type in common with the others as a UInt64: `if(x, 1700000000000, -1)`.
pub(super) fn or_signed(
    binder: &Binder<'_>,
    f: &ast::FunctionCall,
    args: Vec<Expr>,
    s: &Scope<'_>,
    call: impl Fn(Vec<Expr>) -> Result<Expr>,
) -> Result<Expr> {
    let as_signed = |(e, written): (&Expr, &ast::Expr)| {
        if let ExprKind::Column(id) = e.kind {
            let ty = binder.signed.borrow().get(&id).cloned()?;
            return super::coerce(e.clone(), &ty, &binder.env.context).ok();
        }
        let (value, ty) = signed(e.as_literal()?, &e.ty)?;
        let written = match &written.kind {
            ast::ExprKind::Identifier(parts) => {
                let name = &parts.first()?.value;
                s.aliases.get(name).copied().or_else(|| s.outer.with.get(name).map(|(e, _)| *e))?
            }
            _ => written,
        };
        matches!(written.kind, ast::ExprKind::Literal(_)).then(|| Expr::literal(value, ty))
    };
    let pairs = || args.iter().zip(&f.args);
    if args.len() != f.args.len() || pairs().all(|pair| as_signed(pair).is_none()) {
        return call(args);
    }
    let others = pairs().map(|pair| as_signed(pair).unwrap_or_else(|| pair.0.clone())).collect();
    call(args).or_else(|e| if e.code == Code::NoCommonType { call(others).map_err(|_| e) } else { Err(e) })
}

impl Binder<'_> {
    /// Notes whether the column `id` of a list is such a number, written out there or in a subquery.
    pub(super) fn note_signed(&self, id: ColId, e: &Expr, list: &[ast::Expr]) {
        let is_written = |written: &ast::Expr| match &written.kind {
            ast::ExprKind::Literal(l) => typed(l).is_ok_and(|(value, ty)| ty == e.ty && e.as_literal() == Some(&value)),
            _ => false,
        };
        let mut known = self.signed.borrow_mut();
        let ty = match &e.kind {
            ExprKind::Column(of) => known.get(of).cloned(),
            ExprKind::Literal(value) => signed(value, &e.ty).filter(|_| list.iter().any(is_written)).map(|(_, ty)| ty),
            _ => None,
        };
        known.extend(ty.map(|ty| (id, ty)));
    }

    /// Notes that the column of a UNION is such a number where all of its parts are.
    pub(super) fn note_all_signed(&self, whole: &Output, parts: &[&Output]) {
        let mut known = self.signed.borrow_mut();
        let are_all = parts.iter().all(|c| c.ty == whole.ty && known.contains_key(&c.id));
        let ty = parts.first().filter(|_| are_all).and_then(|c| known.get(&c.id)).cloned();
        known.extend(ty.map(|ty| (whole.id, ty)));
    }

    /// The common type of columns, among which such numbers are signed where there is none else.
    pub(super) fn type_of_all(&self, columns: &[&Output]) -> Result<Type> {
        let types: Vec<Type> = columns.iter().map(|c| c.ty.clone()).collect();
        common_type(&types).or_else(|e| {
            let known = self.signed.borrow();
            let types: Vec<Type> = columns.iter().map(|c| known.get(&c.id).unwrap_or(&c.ty).clone()).collect();
            common_type(&types).map_err(|_| e)
        })
    }
}

/// The value of one type in a type that holds it.
pub fn convert(value: Value, from: &Type, to: &Type) -> Result<Value> {
    if from == to || value.is_null() {
        return Ok(value);
    }
    let array = array_of(std::slice::from_ref(&value), from)?;
    let array = crate::func::coerce::coerce(&array, from, to)?;
    value_at(&array, 0, to)
}
