//! Rows of a small table in the order in which the last OPTIMIZE or mutation left them in ClickHouse: those of one partition together,
//! sorted by the table's key. Here they stay where they came in, or move behind the others when they change. Those of a table that
//! folds rows are in the data groups of their keys, so all of them are sorted, part by part.

use super::QueryEnv;
use super::guard::parted;
use super::source::Pull;
use crate::engine::ShownPart;
use crate::expr::{copies, internal};
use crate::insert::part_order;
use arrow::array::{ArrayRef, RecordBatch};
use arrow::compute::take_record_batch;
use arrow::datatypes::SchemaRef;
use olly_types::batch::concatenated_batches;
use olly_types::port::{Access, ScanColumn, ScanRequest};
use olly_types::schema::TableSchema;
use olly_types::{ColumnId, Error, Result};
use std::collections::HashSet;
use std::sync::Arc;

/// Tables with more rows are read as they are.
const MOST: u64 = 10_000;
/// So are those whose rows take more bytes to be put together.
const MOST_BYTES: usize = 32 << 20;

/// What is sorted of a scan.
pub(super) struct Merged {
    /// Of the rows that come first.
    rows: usize,
    /// Columns that are read for the order alone, behind the others.
    pub keys: Vec<ColumnId>,
    table: Arc<TableSchema>,
    /// In the order in which ClickHouse reads them.
    parts: Vec<ShownPart>,
}

/// A table's rows, those in parts and those on their way.
fn total(env: &QueryEnv, table: &TableSchema) -> u64 {
    env.shared.snapshots.totals(env.session.tenant.tenant, table.id).map_or(0, |(rows, _)| rows)
}

/// Notes that all rows of a table are as after a merge.
pub fn note(env: &QueryEnv, table: &TableSchema) {
    let rows = if table.engine.is_merge_tree() { total(env, table) } else { 0 };
    env.shared.mutations.merged(env.session.tenant.tenant, table.id, rows);
}

/// Whether a scan gives a table's rows part by part of these, so that a row's number tells its part and its place there.
pub fn is_read_by_parts(env: &QueryEnv, table: &TableSchema, parts: &[ShownPart]) -> bool {
    let merged = env.shared.mutations.merged_rows(env.session.tenant.tenant, table.id);
    let (mut all, mut seen) = (0, HashSet::new());
    // Without a key even a large block stays together, and as it came.
    let is_one_block = parts.len() == 1 && table.sort_key.is_empty();
    for part in parts {
        // Rows of a partition are sorted together, whatever parts they are in.
        if all < merged && !seen.insert(&part.rows.partition) {
            return false;
        }
        if all >= merged && part.rows.is_scattered && !is_one_block {
            return false;
        }
        all += part.rows.rows;
    }
    // The others stay as they came only in memory, and in one data group.
    let stored = || env.shared.snapshots.parts_of(table.id).iter().map(|p| p.rows).sum::<u64>();
    let others_in_order = all <= merged || table.fold.is_none() && stored() <= merged;
    part_order::is_small(table, 1) && (merged == 0 || all <= MOST) && others_in_order
}

impl Merged {
    /// None where rows stay as they come. The request gets the columns of the key.
    pub fn of(env: &QueryEnv, table: &Arc<TableSchema>, request: &mut ScanRequest) -> Option<Merged> {
        let merged = env.shared.mutations.merged_rows(env.session.tenant.tenant, table.id);
        let is_sorted = table.fold.is_some() || merged > 0 && part_order::is_small(table, 1);
        if !is_sorted || request.columns.is_empty() {
            return None;
        }
        let total = total(env, table);
        if total > MOST {
            return None;
        }
        let parts = env.shared.parts.of(env.session.tenant.tenant, table.id, total).unwrap_or_default();
        let rows = if table.fold.is_some() && !parts.is_empty() { total } else { merged };
        let mut keys: Vec<ColumnId> = table.partition_key.iter().chain(&table.sort_key).copied().collect();
        if rows == 0 || keys.is_empty() || keys.iter().any(|id| table.column(*id).is_none_or(|c| c.since.is_some())) {
            return None;
        }
        keys.extend(table.fold.as_ref().map(|fold| fold.arrival));
        request.columns.extend(keys.iter().map(|id| ScanColumn { column: *id, access: Access::Whole }));
        request.limit = None;
        if rows < total {
            // The others stand behind these by number.
            request.prune = Vec::new();
        }
        Some(Merged { rows: rows as usize, keys, table: Arc::clone(table), parts })
    }

    /// The rows of a scan of `read` columns, of which `schema` has those that were asked for. `numbered`: their order tells
    /// their parts.
    pub fn sorted(self, mut below: Pull, read: SchemaRef, schema: SchemaRef, rows: usize, numbered: bool) -> Pull {
        // The last first, and whether more follow from below.
        let mut ready: Option<(Vec<RecordBatch>, bool)> = None;
        let shown: Vec<usize> = (0..schema.fields().len()).collect();
        Box::new(move || {
            if ready.is_none() {
                let (mut batches, mut bytes) = (Vec::new(), 0);
                while bytes <= MOST_BYTES
                    && let Some(batch) = below()?
                {
                    bytes += batch.columns().iter().map(|c| copies::whole(c.as_ref())).sum::<usize>();
                    batches.push(batch);
                }
                ready = Some(if bytes <= MOST_BYTES {
                    let whole = concatenated_batches(&read, &batches)?;
                    (self.batches(&whole, &schema, rows)?, false)
                } else if numbered {
                    return Err(Error::unsupported("the parts of rows that are too wide to be read in their order"));
                } else {
                    batches.reverse();
                    (batches, true)
                });
            }
            let Some((batches, more)) = &mut ready else { return Ok(None) };
            let next = match batches.pop() {
                None if *more => below()?,
                next => next,
            };
            let Some(next) = next else { return Ok(None) };
            // The scan's pieces of rows that share wide values were put together.
            let (part, rest) = parted(next.project(&shown).map_err(internal)?);
            batches.extend(rest);
            Ok(Some(part))
        })
    }

    /// The last first.
    fn batches(&self, whole: &RecordBatch, schema: &SchemaRef, batch_rows: usize) -> Result<Vec<RecordBatch>> {
        let rows = self.rows.min(whole.num_rows());
        let (first, rest) = (whole.slice(0, rows), whole.slice(rows, whole.num_rows() - rows));
        let shown = schema.fields().len();
        let key = |id: ColumnId| -> Option<ArrayRef> {
            let at = self.keys.iter().position(|k| *k == id)?;
            first.columns().get(shown + at).map(Arc::clone)
        };
        let sorted = match part_order::order(&self.table, rows, &key, &self.parts)? {
            Some(order) => take_record_batch(&first, &order).map_err(internal)?,
            None => first,
        };
        let places: Vec<usize> = (0..shown).collect();
        let mut out = Vec::new();
        for part in [sorted, rest] {
            let part = part.project(&places).map_err(internal)?;
            let starts = (0..part.num_rows()).step_by(batch_rows.max(1));
            out.extend(starts.map(|at| part.slice(at, batch_rows.min(part.num_rows() - at))));
        }
        out.reverse();
        Ok(out)
    }
}
