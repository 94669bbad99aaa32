//! Which parts a block of rows makes in ClickHouse: one for each partition that it touches ([`crate::engine::ShownParts`]).

use super::part_order::SMALL;
use super::partitions::Touched;
use crate::engine::{Came, default_codec, partition_id, time_column};
use crate::exec::QueryEnv;
use crate::expr::internal;
use arrow::array::{ArrayRef, AsArray};
use arrow::datatypes::{DataType, Int64Type, UInt64Type};
use olly_types::batch::{Batch, BatchColumn, stored_defaults, to_carrier};
use olly_types::port::{WriteBlock, Written};
use olly_types::schema::TableSchema;
use olly_types::{Code, ColumnId, Error, Result, TableId, Type, UnixNanos};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Parts by table; None where they are not known.
pub(super) type Made = Vec<(TableId, Option<Vec<Came>>)>;

/// What the blocks of one INSERT make.
pub(super) fn parts_of(env: &QueryEnv, blocks: &[WriteBlock]) -> Made {
    let tenant = env.session.tenant.tenant;
    let mut out: Made = Vec::new();
    for section in blocks.iter().flat_map(|b| &b.sections).filter(|s| s.batch.rows > 0) {
        let Some(table) = env.shared.catalog.table_by_id(section.table).filter(|t| t.engine.is_merge_tree()) else {
            continue;
        };
        if !env.shared.parts.wants(tenant, table.id) {
            continue;
        }
        // Of larger blocks nobody asks.
        let small = Some(&section.batch).filter(|batch| batch.rows < SMALL);
        let came = small.and_then(|batch| partitions(&table, batch, env.shared.clock.now()).ok());
        let Some((_, known)) = out.iter_mut().find(|(id, _)| *id == table.id) else {
            out.push((table.id, came));
            continue;
        };
        *known = known.take().zip(came).map(|(mut all, more)| {
            for one in more {
                match all.iter_mut().find(|own| own.partition == one.partition) {
                    Some(own) => own.add(&one),
                    None => all.push(one),
                }
            }
            all
        });
    }
    for all in out.iter_mut().filter_map(|(_, came)| came.as_mut()) {
        // Rows that are folded went to the groups of their keys, out of their order.
        all.sort_by_key(|c| c.arrival);
        let is_large = all.iter().map(|c| c.rows).sum::<u64>() >= SMALL as u64;
        all.iter_mut().for_each(|c| c.is_scattered = is_large);
    }
    out
}

/// The blocks are stored, or were before.
pub(super) fn note(env: &QueryEnv, made: Made, written: &[Written]) {
    let twice = written.iter().filter(|w| **w == Written::Duplicate).count();
    if twice > 0 && twice == written.len() {
        return;
    }
    let folds = env.settings.bool_or("optimize_on_insert", true).is_ok_and(|on| on);
    for (table, came) in made {
        let merged = folds && env.shared.catalog.table_by_id(table).is_some_and(|t| t.fold.is_some());
        env.shared.parts.inserted(env.session.tenant.tenant, table, came.filter(|_| twice == 0), merged);
    }
}

/// The partitions of rows that a table has in memory, by their names.
pub fn partitions_of(table: &TableSchema, batches: &[Batch], now: UnixNanos) -> Result<Vec<Came>> {
    let mut all: BTreeMap<Arc<str>, Came> = BTreeMap::new();
    // The carriers of a key have a shared map once for each row.
    let step = olly_types::partition::rows_at_once(table);
    for batch in batches {
        for at in (0..batch.rows).step_by(step) {
            let rows = step.min(batch.rows - at);
            let columns = batch.columns.iter().map(|c| BatchColumn { id: c.id, array: c.array.slice(at, rows) });
            for one in partitions(table, &Batch { rows, columns: columns.collect() }, now)? {
                all.entry(Arc::clone(&one.partition)).and_modify(|own| own.add(&one)).or_insert(one);
            }
        }
    }
    Ok(all.into_values().collect())
}

fn unknown() -> Error {
    Error::new(Code::LogicalError, "partitions that are not known")
}

/// The partitions of a block's rows, in the order of their first rows.
fn partitions(table: &TableSchema, batch: &Batch, now: UnixNanos) -> Result<Vec<Came>> {
    let column = |id: ColumnId| {
        let ty = &table.column(id)?.ty;
        match batch.column(id) {
            Some(own) => to_carrier(&own.array, ty).ok(),
            // The log leaves out what is its type's default in all rows.
            None => to_carrier(&stored_defaults(ty, false, batch.rows).ok()?, ty).ok(),
        }
    };
    let touched = Touched::of(table, batch.rows, column)?;
    let arrivals = table.fold.as_ref().map(|fold| column(fold.arrival).ok_or_else(unknown)).transpose()?;
    let arrivals = arrivals.as_ref().and_then(|a| a.as_primitive_opt::<UInt64Type>());
    let times = time_column(table).map(|c| seconds(&column(c.id).ok_or_else(unknown)?, &c.ty)).transpose()?;
    let empty = |values: Result<Vec<_>>| {
        let values = values?;
        Ok(Came {
            partition: olly_types::partition::text(&values)?.into(),
            partition_id: partition_id(&values).into(),
            rows: 0,
            arrival: arrivals.map(|_| u64::MAX),
            times: times.as_ref().map(|_| (i64::MAX, i64::MIN)),
            at: now.0.div_euclid(1_000_000_000),
            codec: default_codec(table),
            ..Came::default()
        })
    };
    let mut all = touched.values().map(empty).collect::<Result<Vec<_>>>()?;
    let mut one = Came { rows: 1, ..Came::default() };
    for (row, partition) in touched.of_rows.iter().enumerate() {
        one.arrival = arrivals.and_then(|a| a.values().get(row).copied());
        one.times = times.as_ref().and_then(|times| times.get(row)).map(|time| (*time, *time));
        all.get_mut(*partition as usize).ok_or_else(unknown)?.add(&one);
    }
    Ok(all)
}

/// Dates or times as seconds since 1970.
fn seconds(array: &ArrayRef, ty: &Type) -> Result<Vec<i64>> {
    let ticks = arrow::compute::cast(array, &DataType::Int64).map_err(internal)?;
    let ticks = ticks.as_primitive_opt::<Int64Type>().ok_or_else(unknown)?.values().iter();
    let a_second = ty.ticks_of_one() as i64;
    Ok(ticks.map(|n| if *ty == Type::Date { n * 86_400 } else { n.div_euclid(a_second) }).collect())
}
