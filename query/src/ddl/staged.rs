//! Rows that are too many for one entry of the log: they wait under a label, where no query sees them, and come at once with the
//! command that claims them.
//!
//! Invariant: what was not claimed is dropped with the statement, or by the next start.

use crate::exec::QueryEnv;
use arrow::array::ArrayRef;
use olly_types::batch::{MOST_ROWS, fitting_rows, used_bytes, values_fit_pages};
use olly_types::command::{Move, Rewrite, SAFE_ENTRY_BYTES, Section, Staging};
use olly_types::rows::RowSet;
use olly_types::schema::TableSchema;
use olly_types::{Code, ColumnId, Error, GroupId, PartId, Result};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Rows of a group that are sent at a time.
const SENT_BYTES: u64 = 16 << 20;
/// What a row counts for at least, so that about [`MOST_ROWS`] are sent at most: to sort them takes memory by their number.
const LEAST_ROW_BYTES: u64 = SENT_BYTES / MOST_ROWS;

/// Rows for a rewrite. They have not met the limit that an INSERT has for a row.
///
/// # Errors
/// 131 for a value that could not be read from a part: it would take the place of rows that can.
pub(super) fn section_of(schema: &TableSchema, rows: usize, columns: &[(ColumnId, ArrayRef)]) -> Result<Section> {
    if let Some((id, _)) = columns.iter().find(|(_, array)| !values_fit_pages(array.as_ref())) {
        let name = schema.column(*id).map_or("", |def| &*def.name);
        return Err(Error::new(
            Code::TooLargeStringSize,
            format!("A value of column {name} is too large to be stored"),
        ));
    }
    let batch = crate::insert::stored(schema, rows, columns)?;
    Ok(Section { table: schema.id, schema_version: schema.version, batch })
}

/// The rows of one statement for one table.
pub(super) struct Staged {
    env: Arc<QueryEnv>,
    schema: Arc<TableSchema>,
    columns: Vec<ColumnId>,
    label: u128,
    /// By group: what was not sent yet, and its bytes. Groups stay once they have rows.
    groups: BTreeMap<GroupId, (Vec<Section>, u64)>,
    claimed: bool,
}

impl Staged {
    /// `columns`: those that the rows will have.
    pub fn new(env: &Arc<QueryEnv>, schema: &Arc<TableSchema>, columns: &[ColumnId]) -> Staged {
        Staged {
            env: Arc::clone(env),
            schema: Arc::clone(schema),
            columns: columns.to_vec(),
            label: uuid::Uuid::new_v4().as_u128(),
            groups: BTreeMap::new(),
            claimed: false,
        }
    }

    /// Whether there are any rows.
    pub fn is_empty(&self) -> bool {
        self.groups.is_empty()
    }

    /// Adds rows that belong to a group.
    pub fn add(&mut self, group: GroupId, arrays: Vec<ArrayRef>) -> Result<()> {
        let (all, mut at) = (arrays.first().map_or(0, |a| a.len()), 0);
        while at < all {
            let piece = |from: usize, to: usize| arrays.iter().map(move |a| a.slice(at + from, to - from));
            let bytes = |from, to| piece(from, to).map(|a| used_bytes(&a)).sum();
            // Most fit at once. What is left of others is not measured again and again.
            let fits = at == 0 && bytes(0, all) <= SENT_BYTES;
            let rows = if fits { all } else { fitting_rows(all - at, SENT_BYTES, bytes) };
            self.add_piece(group, rows, piece(0, rows).collect())?;
            at += rows;
        }
        Ok(())
    }

    /// The same of one row, or of no more than are sent at a time.
    fn add_piece(&mut self, group: GroupId, rows: usize, arrays: Vec<ArrayRef>) -> Result<()> {
        let own: u64 = arrays.iter().map(used_bytes).sum();
        if self.groups.get(&group).is_some_and(|(_, bytes)| bytes + own > SAFE_ENTRY_BYTES) {
            self.send(group)?;
        }
        let columns: Vec<(ColumnId, ArrayRef)> = self.columns.iter().copied().zip(arrays).collect();
        let section = section_of(&self.schema, rows, &columns)?;
        let (sections, bytes) = self.groups.entry(group).or_default();
        *bytes += section.batch.memory_bytes().max(rows as u64 * LEAST_ROW_BYTES);
        sections.push(section);
        if *bytes >= SENT_BYTES { self.send(group) } else { Ok(()) }
    }

    fn send(&mut self, group: GroupId) -> Result<()> {
        let Some((sections, bytes)) = self.groups.get_mut(&group) else { return Ok(()) };
        *bytes = 0;
        let rows = std::mem::take(sections);
        if rows.is_empty() {
            return Ok(());
        }
        let rewrite = Rewrite { table: self.schema.id, taken: Vec::new(), rows, staging: Staging::Under(self.label) };
        // A query that must end does so before this. Rows that nobody waits for could arrive behind the command that drops them.
        self.env.cancel.check()?;
        let shared = &self.env.shared;
        let told = shared.proposer.rewrite(self.env.session.tenant.tenant, vec![(group, rewrite)]);
        if super::changes::all_done(shared.runtime.block_on(told)?)? {
            return Ok(());
        }
        Err(Error::retry(Code::Aborted, "The table was emptied or dropped meanwhile"))
    }

    /// Takes rows out of parts of the table, and brings all that were added in their place: at once in each group. False: as of
    /// [`super::changes::commit`].
    pub fn replace(mut self, taken: BTreeMap<PartId, RowSet>) -> Result<bool> {
        let staged: Vec<GroupId> = self.groups.keys().copied().collect();
        staged.iter().try_for_each(|group| self.send(*group))?;
        let mut all: BTreeMap<GroupId, Vec<(PartId, RowSet)>> = BTreeMap::new();
        all.extend(staged.iter().map(|group| (*group, Vec::new())));
        for (part, rows) in taken.into_iter().filter(|(_, rows)| !rows.is_empty()) {
            all.entry(part.group).or_default().push((part, rows));
        }
        let commands = all.into_iter().map(|(group, taken)| {
            let staging = if staged.contains(&group) { Staging::Claim(self.label) } else { Staging::None };
            (group, Rewrite { table: self.schema.id, taken, rows: Vec::new(), staging })
        });
        self.claimed = super::changes::commit(&self.env, commands.collect(), false)?;
        Ok(self.claimed)
    }

    /// Takes whole parts out of another table, and brings all that was added in their place: at once in each group. False: a part was
    /// dropped meanwhile, and what did not move is where it was.
    pub fn take_from(mut self, from: &TableSchema, taken: &BTreeMap<PartId, RowSet>) -> Result<bool> {
        let staged: Vec<GroupId> = self.groups.keys().copied().collect();
        staged.iter().try_for_each(|group| self.send(*group))?;
        let known = self.env.shared.snapshots.parts();
        let mut parts: BTreeMap<GroupId, Vec<PartId>> = BTreeMap::new();
        for (part, rows) in taken.iter().filter(|(_, rows)| !rows.is_empty()) {
            if known.iter().any(|p| p.id == *part && p.rows > rows.len()) {
                return Err(Error::unsupported("MOVE PARTITION of parts with rows of several tenants"));
            }
            parts.entry(part.group).or_default().push(*part);
        }
        // A query that must end does so before the first move. One that nobody waits for goes on, and could take the parts away when
        // the rows that were staged for them are dropped.
        self.env.cancel.check()?;
        let (shared, into, label) = (&self.env.shared, self.schema.id, self.label);
        // At once, so that a kill seldom comes between them.
        let told = parts
            .into_iter()
            .map(|(group, parts)| shared.proposer.move_parts(group, Move { from: from.id, parts, into, label }));
        self.claimed = super::changes::all_done(shared.runtime.block_on(futures::future::join_all(told)))?;
        Ok(self.claimed)
    }
}

impl Drop for Staged {
    fn drop(&mut self) {
        if !self.claimed && !self.groups.is_empty() {
            let shared = &self.env.shared;
            // What is left is dropped by the next start.
            let _ = shared.runtime.clone().block_on(shared.proposer.unstage(self.schema.id, self.label));
        }
    }
}
