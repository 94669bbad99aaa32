//! Rows that come by OTLP get what those of an INSERT get: the columns that users have added to their tables, their constraints,
//! and the rows of the views that follow.
//!
//! Invariant: a table that is as OTLP made it costs nothing here.

use super::complete::Completer;
use super::views::{are_followed, weigh, with_views};
use super::write::stored;
use crate::engine::Engine;
use crate::engine::execute::server_env;
use crate::exec::QueryEnv;
use arrow::array::BooleanArray;
use arrow::buffer::BooleanBuffer;
use async_trait::async_trait;
use olly_types::batch::Batch;
use olly_types::command::Section;
use olly_types::port::{CatalogView, Completed, InsertPipeline, Violation, WriteBlock};
use olly_types::schema::TableSchema;
use olly_types::{Class, Code, Error, Result};
use std::sync::Arc;

#[async_trait]
impl InsertPipeline for Engine {
    async fn complete(&self, blocks: Vec<WriteBlock>) -> Result<Completed> {
        let mut done = Completed { blocks, violations: Vec::new() };
        let Some(tenant) = done.blocks.first().map(|b| b.tenant) else { return Ok(done) };
        let shared = self.of(tenant);
        let mut sections = done.blocks.iter().flat_map(|b| &b.sections);
        let is_altered = sections.any(|s| altered_table(&*shared.catalog, s).is_some());
        if !is_altered && !are_followed(&*shared.catalog, &done.blocks) {
            return Ok(done);
        }
        let memory = shared.budget.child("for columns and views of OTLP", shared.budget.limit() / 2);
        let env = server_env(&shared, tenant, Default::default(), memory)?;
        if is_altered {
            let (env, blocks) = (Arc::clone(&env), done.blocks);
            let work = shared.runtime.spawn_blocking(move || completed(&env, blocks)).await;
            done = work.map_err(|e| Error::new(Code::LogicalError, format!("an insert's thread failed: {e}")))??;
        }
        done.blocks = with_views(&env, done.blocks, &[]).await?;
        Ok(done)
    }
}

fn has_checks(table: &TableSchema) -> bool {
    table.constraints.iter().any(|c| !c.assume)
}

/// The section's table, if it has constraints, or columns that the section has not.
fn altered_table(catalog: &dyn CatalogView, section: &Section) -> Option<Arc<TableSchema>> {
    let table = catalog.table_by_id(section.table)?;
    (has_checks(&table) || table.stored_columns().count() != section.batch.columns.len()).then_some(table)
}

fn completed(env: &Arc<QueryEnv>, mut blocks: Vec<WriteBlock>) -> Result<Completed> {
    let (mut completers, mut violations) = (Vec::new(), Vec::new());
    for block in &mut blocks {
        for section in &mut block.sections {
            let Some(table) = altered_table(&*env.shared.catalog, section) else { continue };
            if table.version != section.schema_version {
                let text = format!("Table {} was altered while the request was read", table.table_ref());
                return Err(Error::retry(Code::Aborted, text));
            }
            if !completers.iter().any(|(id, _)| *id == table.id) {
                completers.push((table.id, Completer::new(env, Arc::clone(&table))));
            }
            let Some((_, completer)) = completers.iter().find(|(id, _)| *id == table.id) else { continue };
            let completer = completer.as_ref().map_err(Error::clone);
            match completer.and_then(|c| complete(env, c, &mut section.batch, &mut violations)) {
                // A sender does not repeat what is refused. Without the columns the rows are as those from before they were added:
                // who reads one gets the error.
                Err(e) if is_of_the_rows(&e) && !has_checks(&table) => {}
                done => done?,
            }
        }
        weigh(block)?;
    }
    blocks.retain(|b| !b.sections.is_empty());
    Ok(Completed { blocks, violations })
}

/// Whether the same rows would fail again.
fn is_of_the_rows(e: &Error) -> bool {
    e.class == Class::Reject && e.code != Code::MemoryLimitExceeded
}

/// Adds the missing columns and takes out the rows that violate a constraint; each is counted for the first one.
fn complete(env: &QueryEnv, completer: &Completer, batch: &mut Batch, violations: &mut Vec<Violation>) -> Result<()> {
    let (table, rows) = (&completer.schema, batch.rows);
    let mut kept = BooleanBuffer::new_set(rows);
    let added = completer.missing_of(env, batch, &mut |constraint, holds| {
        let before = kept.count_set_bits();
        kept &= holds;
        let rows = (before - kept.count_set_bits()) as u64;
        if rows > 0 {
            violations.push(Violation {
                table: Arc::clone(&table.name),
                constraint: constraint.name.to_string(),
                rows,
            });
        }
    })?;
    batch.columns.extend(stored(table, rows, &added)?.columns);
    batch.rows = kept.count_set_bits();
    if batch.rows < rows {
        let kept = BooleanArray::new(kept, None);
        for column in &mut batch.columns {
            column.array = arrow::compute::filter(&column.array, &kept).map_err(crate::expr::internal)?;
        }
    }
    Ok(())
}
