//! Rows of a block as the merges of their table would make them: ClickHouse does so while it inserts (`optimize_on_insert`).

use super::part_order::KeyRows;
use crate::engine::execute::with_binder;
use crate::exec::{QueryEnv, run};
use arrow::array::{ArrayRef, AsArray};
use arrow::datatypes::{Int8Type, UInt8Type};
use olly_types::schema::{ColumnDef, Folding, TableSchema};
use olly_types::{Code, ColumnId, Error, Result, Type};
use std::sync::Arc;

/// Complete rows of a table.
type Columns = Vec<(ColumnId, ArrayRef)>;

/// Whether blocks are folded as merges would fold them.
fn is_on(env: &QueryEnv) -> Result<bool> {
    env.settings.bool_or("optimize_on_insert", true)
}

/// Whether merges would make other rows of these.
pub(super) fn wanted(env: &QueryEnv, schema: &TableSchema, columns: &[(ColumnId, ArrayRef)]) -> Result<bool> {
    let Some(folding) = schema.engine.folding() else { return Ok(false) };
    if schema.fold.is_none() || !is_on(env)? {
        return Ok(false);
    }
    let mut keys: Vec<ArrayRef> = Vec::with_capacity(schema.sort_key.len());
    for id in &schema.folding_key() {
        let (Some((_, array)), Some(def)) = (columns.iter().find(|(c, _)| c == id), schema.column(*id)) else {
            continue;
        };
        // 0 and -0 are equal, and have other bits.
        if def.ty.base().is_float() {
            return Ok(true);
        }
        keys.push(Arc::clone(array));
    }
    let is_changed = |c: &ColumnDef| folding.makes_rows() && changes_alone(&c.ty);
    // A row of zeros goes though it is alone.
    if keys.is_empty() || folding == Folding::Summing || schema.columns.iter().any(is_changed) {
        return Ok(true);
    }
    Ok(KeyRows::of(&keys, std::iter::repeat(false))?.has_equal())
}

/// Whether a column's function may make another value of a single one: a map in order, an array that is shorter.
fn changes_alone(ty: &Type) -> bool {
    let Type::SimpleAggregateFunction(function, _) = ty else { return false };
    function.contains("Map") || function.contains('(') || function.starts_with("groupUniq")
}

/// 117 for rows whose sign is neither 1 nor -1, or that are neither deleted (1) nor there (0). ClickHouse finds them as it folds a
/// block, and takes any sign beside a version.
pub(super) fn check_marks(env: &QueryEnv, schema: &TableSchema, columns: &[(ColumnId, ArrayRef)]) -> Result<()> {
    let Some(fold) = &schema.fold else { return Ok(()) };
    if schema.engine.folding() == Some(Folding::VersionedCollapsing) || !is_on(env)? {
        return Ok(());
    }
    let values = |name: &Option<Arc<str>>| -> Option<&ArrayRef> {
        let def = schema.declared().find(|c| Some(&c.name) == name.as_ref())?;
        columns.iter().find(|(id, _)| *id == def.id).map(|(_, array)| array)
    };
    let wrong = |what: String| Err(Error::new(Code::IncorrectData, format!("Incorrect data: {what}.")));
    let signs = values(&fold.sign).and_then(|a| a.as_primitive_opt::<Int8Type>());
    if let Some(sign) = signs.and_then(|signs| signs.values().iter().find(|s| **s != 1 && **s != -1)) {
        return wrong(format!("Sign = {sign} (must be 1 or -1)"));
    }
    let deleted = values(&fold.deleted).and_then(|a| a.as_primitive_opt::<UInt8Type>());
    match deleted.and_then(|deleted| deleted.values().iter().find(|d| **d > 1)) {
        Some(mark) => wrong(format!("is_deleted = {mark} (must be 1 or 0)")),
        None => Ok(()),
    }
}

/// The rows that merges make of these, and how many; for a thread that may wait.
pub(super) fn fold(
    env: &Arc<QueryEnv>,
    schema: &TableSchema,
    columns: Columns,
    rows: usize,
) -> Result<(Columns, usize)> {
    let env = &Arc::new(env.as_of_server()?);
    let (ids, arrays): (Vec<ColumnId>, Vec<ArrayRef>) = columns.into_iter().unzip();
    let bound = with_binder(env, |b| b.merged(schema, &ids, arrays, rows))?;
    let (block, _held) = run::whole(env, bound)?;
    Ok((ids.into_iter().zip(block.columns.into_iter().map(|(_, _, array)| array)).collect(), block.rows))
}

/// The same for who must not wait.
pub(super) async fn folded(
    env: &Arc<QueryEnv>,
    schema: &Arc<TableSchema>,
    columns: Columns,
    rows: usize,
) -> Result<(Columns, usize)> {
    let (env, schema) = (Arc::clone(env), Arc::clone(schema));
    let done = env.shared.runtime.clone().spawn_blocking(move || fold(&env, &schema, columns, rows)).await;
    done.map_err(|e| Error::new(Code::LogicalError, format!("the thread that folds rows failed: {e}")))?
}
