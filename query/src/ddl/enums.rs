//! `MODIFY COLUMN … ADD ENUM VALUES`: the type that a column gets.

use crate::sql::ast::{Expr, ExprKind, Literal};
use olly_types::schema::ColumnDef;
use olly_types::{Code, Error, Result, Type};
use std::sync::Arc;

/// The column's type with these members too. One without a number follows the one before it, the first the greatest that there is.
pub(super) fn with_members(column: &ColumnDef, added: &[Expr]) -> Result<Type> {
    let (own, nullable) = match &column.ty {
        Type::Nullable(inner) => (&**inner, true),
        ty => (ty, false),
    };
    let ty = match own {
        Type::Enum8(members) => Type::Enum8(joined(members, added, "Enum8")?.into()),
        Type::Enum16(members) => Type::Enum16(joined(members, added, "Enum16")?.into()),
        _ => return Err(Error::new(Code::IllegalColumn, format!("Cannot ADD ENUM VALUES to column {}", column.name))),
    };
    Ok(if nullable { Type::nullable(ty) } else { ty })
}

/// `old` and the answer are in the order of their numbers.
fn joined<N>(old: &[(Arc<str>, N)], added: &[Expr], family: &str) -> Result<Vec<(Arc<str>, N)>>
where
    N: Copy + Ord + Into<i128> + TryFrom<i128>,
{
    let added = added.iter().map(member).collect::<Result<Vec<_>>>()?;
    let Some((_, rest)) = added.split_first() else {
        return Err(Error::new(Code::EmptyDataPassed, "Enum data type cannot be empty"));
    };
    if rest.iter().any(|(_, number)| number.is_some()) && rest.iter().any(|(_, number)| number.is_none()) {
        let text = "Behind the first, all elements of an Enum have a number or none has";
        return Err(Error::new(Code::UnexpectedAstStructure, text));
    }
    let mut all = old.to_vec();
    let mut last: i128 = old.last().map_or(0, |(_, number)| (*number).into());
    for (name, number) in added {
        last = number.unwrap_or(last + 1);
        let Ok(number) = N::try_from(last) else {
            let text = format!("Value {last} for element '{name}' exceeds range of {family}");
            return Err(Error::new(Code::ArgumentOutOfBound, text));
        };
        match all.iter().find(|(known, n)| *known == name || *n == number) {
            Some((known, n)) if *known == name && *n == number => {}
            Some((known, n)) => {
                let n: i128 = (*n).into();
                let text = format!("Enum element '{name}' = {last} cannot stand beside '{known}' = {n}");
                return Err(Error::new(Code::BadArguments, text));
            }
            None => all.push((name, number)),
        }
    }
    all.sort_by_key(|(_, number)| *number);
    Ok(all)
}

/// `'name'` or `'name' = number`
fn member(e: &Expr) -> Result<(Arc<str>, Option<i128>)> {
    let wrong = || {
        let text = "Elements of Enum data type must be of form: 'name' = number or 'name'";
        Error::new(Code::UnexpectedAstStructure, text)
    };
    let (name, number) = match &e.kind {
        ExprKind::Function(f) if f.name == "equals" => match f.args.as_slice() {
            [name, Expr { kind: ExprKind::Literal(Literal::UInt(n)), .. }] => (name, Some(i128::from(*n))),
            [name, Expr { kind: ExprKind::Literal(Literal::Int(n)), .. }] => (name, Some(i128::from(*n))),
            _ => return Err(wrong()),
        },
        _ => (e, None),
    };
    let ExprKind::Literal(Literal::String(name)) = &name.kind else { return Err(wrong()) };
    let name = std::str::from_utf8(name).map_err(|_| Error::unsupported("a member of an Enum that is no UTF-8"))?;
    Ok((name.into(), number))
}
