//! The partitions that a statement names: by the values of their key, or by ID.
//!
//! Invariant: what the key's type does not hold exactly names no partition, since rows go by these names.

use super::mutate::wait;
use super::{at_stake, keys};
use crate::bind::Binder;
use crate::bind::changed::Partition;
use crate::engine::partition_id_of;
use crate::exec::QueryEnv;
use crate::expr::metered::value_at;
use crate::sql::ast;
use crate::sql::display::format_expr;
use crate::sql::expression_of;
use olly_types::partition::Partitions;
use olly_types::port::Settle;
use olly_types::schema::TableSchema;
use olly_types::value::array_of;
use olly_types::{Code, ColumnId, Error, Result, Type, Value};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The partitions as the store knows them. The caller has not settled the table.
pub(super) fn which(env: &Arc<QueryEnv>, table: &TableSchema, partition: &ast::Partition) -> Result<Partitions> {
    Ok(match partition {
        ast::Partition::All => Partitions::All,
        ast::Partition::Id(id) => by_id(env, table, &String::from_utf8_lossy(id))?,
        ast::Partition::Part(name) => Partitions::Part(String::from_utf8_lossy(name).into_owned()),
        ast::Partition::Several(_) => return Err(Error::unsupported("several partitions here")),
        ast::Partition::Expr(e) => of_values(&partition_of(env, table, e)?)?,
    })
}

/// The partition whose rows have these values in the columns of its key.
pub(super) fn of_values(values: &Partition) -> Result<Partitions> {
    let values: Vec<_> = values.iter().map(|(_, value, ty)| (value.clone(), ty.clone())).collect();
    Ok(Partitions::Named(olly_types::partition::text(&values)?))
}

/// The partition of an ID, which may be a hash of its values: it is sought among those that there are.
fn by_id(env: &QueryEnv, table: &TableSchema, id: &str) -> Result<Partitions> {
    if id.is_empty() || !id.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-') {
        let text = format!("Invalid partition format: '{id}'. An ID is what system.parts has in partition_id");
        return Err(Error::new(Code::InvalidPartitionValue, text));
    }
    let shown = env.shown_parts(table.id);
    let rows = shown.as_ref().map(|parts| parts.iter().map(|p| p.rows.rows).sum::<u64>());
    let snapshots = &env.shared.snapshots;
    let in_parts: u64 = snapshots.parts_of(table.id).iter().map(|p| p.rows).sum();
    // The store knows nothing of a session's tables. Rows in memory have no partition yet, and those of other tenants are in no part
    // that is shown.
    let may_be_more = !table.database.is_empty()
        && (rows.is_none() || rows != at_stake::totals(env, table.id).map(|(all, _)| all))
        && snapshots.totals_of_all(table.id).is_none_or(|(all, _)| all != in_parts);
    let find = || {
        let stored = snapshots.parts_of(table.id).into_iter().chain(snapshots.detached_parts());
        let mut names: BTreeSet<String> = stored.filter(|p| p.table == table.id).map(|p| p.partition).collect();
        names.extend(shown.iter().flatten().map(|p| p.rows.partition.to_string()));
        names.into_iter().find(|name| partition_id_of(table, name).is_ok_and(|own| own == id))
    };
    let mut found = find();
    // Only where they may decide: this waits for a mutation, which may be waiting for the room that a DROP makes.
    if found.is_none() && may_be_more {
        wait(env, env.shared.proposer.settle(table.id, Settle::AllRows))?;
        found = find();
    }
    Ok(found.map_or(Partitions::None, Partitions::Named))
}

/// The values that the rows of a partition have in the columns of its key.
pub(super) fn partition_of(env: &Arc<QueryEnv>, table: &TableSchema, e: &ast::Expr) -> Result<Partition> {
    let (mut given, key) = (fields(e), &table.partition_key);
    let is_tuple = |id: &ColumnId| table.column(*id).is_some_and(|c| matches!(c.ty.base(), Type::Tuple(_)));
    // A parameter or a cast may be the tuple of them all.
    if given.as_slice() == std::slice::from_ref(e)
        && !matches!(key.as_slice(), [only] if is_tuple(only))
        && let Type::Tuple(elements) = Binder::new(env, None).standalone(e, &[])?.ty
    {
        let element = |n: usize| expression_of(&format!("tupleElement({}, {n})", format_expr(e)));
        given = (1..=elements.len()).map(element).collect::<Result<_>>()?;
    }
    if given.len() != key.len() {
        let text =
            format!("Wrong number of fields in the partition expression: {}, must be: {}", given.len(), key.len());
        return Err(Error::new(Code::InvalidPartitionValue, text));
    }
    let mut values = Vec::with_capacity(key.len());
    for (part, id) in given.iter().zip(key) {
        let ty = table.column(*id).map(|c| c.ty.clone()).unwrap_or(Type::Nothing);
        values.push((*id, exactly(env, part, &ty)?, ty));
    }
    Ok(values)
}

/// Values of a partition: `(1, 'a')` are two.
fn fields(e: &ast::Expr) -> Vec<ast::Expr> {
    match &e.kind {
        ast::ExprKind::Literal(ast::Literal::Tuple(items)) => {
            items.iter().map(|l| ast::Expr::bare(ast::ExprKind::Literal(l.clone()))).collect()
        }
        _ => keys::parts(e).into_iter().cloned().collect(),
    }
}

/// A constant in a type; 69 where it would be cut, wrapped or rounded.
fn exactly(env: &Arc<QueryEnv>, e: &ast::Expr, ty: &Type) -> Result<Value> {
    let binder = Binder::new(env, None);
    let bound = binder.standalone(e, &[])?;
    let value = bound.as_literal().ok_or_else(|| Error::unsupported("a partition that is no literal"))?;
    let (from, to) = (bound.ty.base(), ty.base());
    let is_day = |ty: &Type| matches!(ty, Type::Date | Type::Date32);
    let own = match binder.member(value.clone(), from, to)? {
        Some(Value::Null) if !ty.is_nullable() => None,
        // ClickHouse takes the number of a day for that of a second, and so means another partition.
        Some(_) if from.is_temporal() && to.is_temporal() && is_day(from) != is_day(to) => None,
        // For IN a time is in its second.
        Some(own) if from.is_temporal() && to.is_temporal() => {
            (binder.member(own.clone(), to, from)?.as_ref() == Some(value)).then_some(own)
        }
        own => own,
    };
    let own = own.ok_or_else(|| {
        let text = format!("Cannot convert value {}: it cannot be represented as {ty}", format_expr(e));
        Error::new(Code::ArgumentOutOfBound, text)
    })?;
    // As a column gives it: a member of Int32 may still be of an unsigned kind.
    value_at(&array_of(&[own], ty)?, 0, ty)
}
