//! Sort, partition and TTL expressions as columns: a plain column stands for itself, anything else becomes a hidden column.

use super::columns::{of_one_row, part_of};
use crate::bind::Binder;
use crate::exec::QueryEnv;
use crate::expr::ExprKind;
use crate::sql::ast;
use crate::sql::display::format_expr;
use crate::sql::rewrite::columns_read;
use crate::sql::walk::find_call;
use olly_types::schema::{ColumnDef, DefaultKind, TableSchema};
use olly_types::{Code, ColumnId, Error, Result, Type};
use std::sync::Arc;

/// Functions that [`volatile_call`] lets through: `joinGet` as in ClickHouse, and `arrayJoin` has an error of its own.
const LET_THROUGH: &[&str] = &["joinGet", "joinGetOrNull", "arrayJoin", "unnest"];

/// Whether, to ClickHouse, the function of this name may give something else in the next query.
pub fn is_volatile(name: &str) -> bool {
    match crate::func::registry::find(name) {
        Some(function) => function.volatile.unwrap_or(!function.deterministic),
        None => crate::func::bound::functions().any(|f| f.name == name && !f.deterministic),
    }
}

/// Whether a key, an index or a TTL may not call it. Nothing sleeps or throws in a merge, and a copy has what earlier builds let through.
fn is_refused(env: &QueryEnv, name: &str) -> bool {
    match crate::func::registry::find(name) {
        Some(function) => !function.deterministic || is_volatile(name) && !env.is_copying_definition,
        None => is_volatile(name),
    }
}

/// The name of such a function that an expression calls, other than those that are `spared`.
pub(super) fn volatile_call<'e>(env: &QueryEnv, e: &'e ast::Expr, spared: &[&str]) -> Option<&'e str> {
    let is_spared = |name: &str| LET_THROUGH.contains(&name) || spared.contains(&name);
    find_call(e, &|f| is_refused(env, &f.name) && !is_spared(&f.name)).map(|f| f.name.as_str())
}

/// Refuses the call of a user's function whose body could not be put in its place: another body would give rows other keys, or
/// let others expire.
pub(super) fn is_inlined(env: &QueryEnv, e: &ast::Expr, what: &str) -> Result<()> {
    let call = find_call(e, &|f| env.shared.catalog.function(&f.name).is_some());
    call.filter(|_| !env.is_copying_definition).map_or(Ok(()), |f| {
        let why = "its body has a dot behind a parameter, or a lambda that hides one";
        Err(Error::unsupported(format!("{what} with the function {} ({why})", f.name)))
    })
}

/// Whether a stored expression may give something else the next time.
pub(crate) fn is_drawn_anew(env: &QueryEnv, text: &str) -> bool {
    crate::sql::expression_of(text).is_ok_and(|e| volatile_call(env, &e, &[]).is_some())
}

/// The parts of a key expression: `(a, b)` and `tuple(a, b)` are two, `tuple()` none.
pub fn parts(e: &ast::Expr) -> Vec<&ast::Expr> {
    match &e.kind {
        ast::ExprKind::Function(f) if f.name == "tuple" && f.parameters.is_none() => f.args.iter().collect(),
        _ => vec![e],
    }
}

/// Refuses a key or an index that has an expression twice.
///
/// # Errors
/// 36 without `allow_suspicious_indices`.
pub(super) fn once(env: &QueryEnv, key: &ast::Expr) -> Result<()> {
    let texts: Vec<String> = parts(key).into_iter().map(format_expr).collect();
    let twice = texts.iter().enumerate().any(|(i, t)| texts.iter().take(i).any(|o| o == t));
    if twice && !env.settings.bool_or("allow_suspicious_indices", false)? {
        let text = "Primary key or secondary index contains a duplicate expression. To suppress this exception, rerun the command with setting 'allow_suspicious_indices = 1'";
        return Err(Error::new(Code::BadArguments, text));
    }
    Ok(())
}

/// 36 where one of the columns that an ALTER has `added` is in the sorting key, and has a default when the statement ends: rows from
/// before would not be equal in it.
pub(super) fn without_defaults(t: &TableSchema, added: &[String]) -> Result<()> {
    let read = columns_read(&super::function::stored_key(&t.order_by_clause)?);
    let has_default = |name: &str| t.column_named(name).is_some_and(|c| c.default.is_some());
    let Some(name) = added.iter().find(|name| read.contains(name) && has_default(name)) else { return Ok(()) };
    let text = format!(
        "Newly added column {name} has a default expression, so adding expressions that use it to the sorting key is forbidden"
    );
    Err(Error::new(Code::BadArguments, text))
}

/// Refuses an ALTER by which rows from before a column joined the key would be read with another value there, and be folded with rows
/// of that key.
pub(super) fn stay_apart(before: &TableSchema, after: &TableSchema) -> Result<()> {
    for column in before.added_keys() {
        if after.column(column.id).is_some_and(|now| now.default.is_some() && column.default.is_none()) {
            let what = format!(
                "A default for {}, which MODIFY ORDER BY has added to the key of a table that folds rows,",
                column.name
            );
            return Err(Error::unsupported(what));
        }
    }
    Ok(())
}

/// Columns of a key, one for each of its parts, with the hidden ones appended to `columns`.
pub fn key_columns(
    env: &Arc<QueryEnv>,
    e: &ast::Expr,
    what: &str,
    nullable: bool,
    columns: &mut Vec<ColumnDef>,
) -> Result<Vec<ColumnId>> {
    let mut out = Vec::new();
    for part in parts(e) {
        of_one_row(part, what, Code::BadArguments, Code::IllegalColumn)?;
        let visible = crate::bind::visible(columns.iter().filter(|c| c.is_stored()));
        let bound = Binder::new(env, None).standalone(part, &visible)?;
        if !bound.deterministic() || volatile_call(env, part, &[]).is_some() {
            let text = format!("{what} cannot contain non-deterministic functions: {}", format_expr(part));
            return Err(Error::new(Code::BadArguments, text));
        }
        is_inlined(env, part, what)?;
        if bound.as_literal().is_some() {
            return Err(Error::new(
                Code::IllegalColumn,
                format!("{what} cannot contain constants: {}", format_expr(part)),
            ));
        }
        if let Type::AggregateFunction(_) = bound.ty {
            let text = format!(
                "Column `{}` with type {} is not allowed in key expression, it's not comparable",
                format_expr(part),
                bound.ty
            );
            return Err(Error::new(Code::DataTypeCannotBeUsedInKey, text));
        }
        if let Type::SimpleAggregateFunction(..) = bound.ty
            && !env.settings.bool_or("allow_suspicious_primary_key", false)?
        {
            let text = format!("Column with type {} is not allowed in key expression", bound.ty);
            return Err(Error::new(Code::DataTypeCannotBeUsedInKey, text));
        }
        let has_null =
            bound.ty.is_nullable() || !env.is_copying_definition && part_of(&bound.ty, &Type::is_nullable).is_some();
        if has_null && !nullable {
            let text =
                format!("{what} contains nullable columns, but merge tree setting `allow_nullable_key` is disabled");
            return Err(Error::new(Code::IllegalColumn, text));
        }
        let id = match bound.kind {
            ExprKind::Column(i) => visible
                .get(i)
                .and_then(|(n, _)| columns.iter().find(|c| *c.name == **n))
                .map(|c| c.id)
                .ok_or_else(|| Error::new(Code::LogicalError, "a key's column is gone"))?,
            _ => {
                let text = format_expr(part);
                match columns.iter().find(|c| c.hidden && c.default.as_deref() == Some(&text)) {
                    Some(c) => c.id,
                    None => {
                        let id = ColumnId(columns.iter().map(|c| c.id.0).max().unwrap_or(0) + 1);
                        columns.push(hidden(id, &text, bound.ty));
                        id
                    }
                }
            }
        };
        out.push(id);
    }
    Ok(out)
}

fn hidden(id: ColumnId, text: &str, ty: Type) -> ColumnDef {
    ColumnDef {
        default_kind: DefaultKind::Materialized,
        default: Some(text.to_string()),
        hidden: true,
        ..ColumnDef::plain(id.0, text, ty)
    }
}

/// Refuses a TTL of a type that is no time.
pub(super) fn expires(ty: &Type) -> Result<()> {
    if matches!(ty.base(), Type::DateTime(_) | Type::Date | Type::DateTime64(..) | Type::Date32) {
        return Ok(());
    }
    Err(no_time(ty))
}

/// The error for a TTL of this type.
pub(super) fn no_time(ty: &Type) -> Error {
    let text =
        format!("TTL expression result column should have Date, Date32, DateTime or DateTime64 type, but has {ty}");
    Error::new(Code::BadTtlExpression, text)
}
