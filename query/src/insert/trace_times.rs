//! First and last start of each trace: OTLP brings them in the section behind a block's spans (`ingest/src/otlp/traces.rs`).
//!
//! Invariant: they are those of the spans that are stored. Columns are named here as in `ingest/src/schema.rs`.

use super::otlp::altered_meanwhile;
use crate::expr::internal;
use arrow::array::{ArrayRef, AsArray, BinaryArray, BooleanArray, UInt16Array, UInt32Array};
use arrow::datatypes::{DataType, UInt32Type};
use olly_types::batch::Batch;
use olly_types::catalog::TRACE_TIMES_TABLE;
use olly_types::command::Section;
use olly_types::port::CatalogView;
use olly_types::schema::TableSchema;
use olly_types::{Code, Error, Result};
use std::collections::HashMap;
use std::sync::Arc;

/// Computes a section of [`TRACE_TIMES_TABLE`] anew from the `spans` that constraints have let in. One of another table stays as it is.
pub(super) fn narrow(
    catalog: &dyn CatalogView,
    section: &mut Section,
    spans: &(Arc<TableSchema>, Batch),
) -> Result<()> {
    let Some(table) = catalog.table_by_id(section.table).filter(|t| &*t.name == TRACE_TIMES_TABLE) else {
        return Ok(());
    };
    if table.version != section.schema_version {
        return Err(altered_meanwhile(&table));
    }
    let (of_spans, spans) = spans;
    let ids = trace_ids(of_spans, spans)?;
    let starts = named(of_spans, spans, "toDateTime(Timestamp)").and_then(|a| a.as_primitive_opt::<UInt32Type>());
    let starts = starts.ok_or_else(|| lacks(of_spans, "times"))?;
    let mut ranges: HashMap<Option<&[u8]>, (u32, u32)> = HashMap::new();
    for (id, start) in ids.iter().zip(starts.values().iter().copied()) {
        let (first, last) = ranges.entry(id).or_insert((start, start));
        (*first, *last) = (start.min(*first), start.max(*last));
    }
    let traces = trace_ids(&table, &section.batch)?;
    let found: Vec<Option<(u32, u32)>> = traces.iter().map(|id| ranges.get(&id).copied()).collect();
    let kept = BooleanArray::from(found.iter().map(Option::is_some).collect::<Vec<bool>>());
    let (firsts, lasts): (Vec<u32>, Vec<u32>) = found.into_iter().flatten().unzip();
    section.batch.rows = firsts.len();
    for column in &mut section.batch.columns {
        let array: ArrayRef = match table.column(column.id).map(|c| &*c.name) {
            Some("Start") => Arc::new(UInt32Array::from(firsts.clone())),
            Some("End") => Arc::new(UInt32Array::from(lasts.clone())),
            Some("toDate(Start)") => {
                Arc::new(UInt16Array::from_iter_values(firsts.iter().map(|s| (*s / 86_400) as u16)))
            }
            _ => arrow::compute::filter(&column.array, &kept).map_err(internal)?,
        };
        column.array = array;
    }
    Ok(())
}

fn named<'b>(table: &TableSchema, batch: &'b Batch, name: &str) -> Option<&'b ArrayRef> {
    Some(&batch.column(table.column_named(name)?.id)?.array)
}

/// Plain, whether they came in a dictionary or not.
fn trace_ids(table: &TableSchema, batch: &Batch) -> Result<BinaryArray> {
    let ids = named(table, batch, "TraceId").ok_or_else(|| lacks(table, "trace ids"))?;
    let plain = arrow::compute::cast(ids, &DataType::Binary).map_err(internal)?;
    plain.as_binary_opt::<i32>().cloned().ok_or_else(|| lacks(table, "trace ids"))
}

fn lacks(table: &TableSchema, what: &str) -> Error {
    Error::new(Code::LogicalError, format!("rows of OTLP for {} have no {what}", table.table_ref()))
}
