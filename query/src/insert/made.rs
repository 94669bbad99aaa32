//! Which parts a block of rows makes in ClickHouse: one for each partition that it touches ([`crate::engine::ShownParts`]).

use crate::engine::{Came, partition_id};
use crate::exec::QueryEnv;
use arrow::array::{ArrayRef, AsArray, UInt64Array};
use arrow::datatypes::UInt64Type;
use arrow::row::{RowConverter, SortField};
use olly_types::batch::{Batch, to_carrier};
use olly_types::port::{WriteBlock, Written};
use olly_types::schema::TableSchema;
use olly_types::value::value_at;
use olly_types::{Code, ColumnId, Error, Result, TableId, Type};
use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;

/// Of larger blocks nobody asks.
const MOST: usize = 65_536;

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
        let came = partitions(&table, &section.batch).ok();
        let Some((_, known)) = out.iter_mut().find(|(id, _)| *id == table.id) else {
            out.push((table.id, came));
            continue;
        };
        *known = known.take().zip(came).map(|(mut all, more)| {
            for one in more {
                match all.iter_mut().find(|own| own.partition == one.partition) {
                    Some(own) => own.add(one.rows, one.arrival),
                    None => all.push(one),
                }
            }
            all
        });
    }
    // Rows that are folded went to the groups of their keys, out of their order.
    out.iter_mut().filter_map(|(_, came)| came.as_mut()).for_each(|came| came.sort_by_key(|c| c.arrival));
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

fn unknown() -> Error {
    Error::new(Code::LogicalError, "partitions that are not known")
}

/// The names of the partitions of complete rows.
pub(super) fn partition_names(
    table: &TableSchema,
    rows: usize,
    columns: &[(ColumnId, ArrayRef)],
) -> Result<BTreeSet<String>> {
    let key = |id: &ColumnId| {
        Some((Arc::clone(&columns.iter().find(|(own, _)| own == id)?.1), table.column(*id)?.ty.clone()))
    };
    let keys = table.partition_key.iter().map(key).collect::<Option<Vec<_>>>().ok_or_else(unknown)?;
    Ok(by_keys(&keys, rows, None)?.iter().map(|came| came.partition.to_string()).collect())
}

/// The partitions of a block's rows, in the order of their first rows.
fn partitions(table: &TableSchema, batch: &Batch) -> Result<Vec<Came>> {
    if batch.rows >= MOST {
        return Err(unknown());
    }
    let mut keys: Vec<(ArrayRef, Type)> = Vec::with_capacity(table.partition_key.len());
    for id in &table.partition_key {
        let (def, column) = (table.column(*id).ok_or_else(unknown)?, batch.column(*id).ok_or_else(unknown)?);
        keys.push((to_carrier(&column.array, &def.ty)?, def.ty.clone()));
    }
    let arrivals = table
        .fold
        .as_ref()
        .map(|fold| to_carrier(&batch.column(fold.arrival).ok_or_else(unknown)?.array, &Type::UInt64));
    let arrivals = arrivals.transpose()?;
    by_keys(&keys, batch.rows, arrivals.as_ref().and_then(|a| a.as_primitive_opt::<UInt64Type>()))
}

/// The same of the columns of the partition key.
fn by_keys(keys: &[(ArrayRef, Type)], count: usize, arrivals: Option<&UInt64Array>) -> Result<Vec<Came>> {
    let came = |row: usize, rows: usize, arrival: Option<u64>| -> Result<Came> {
        let values = keys.iter().map(|(array, ty)| Ok((value_at(array, row, ty)?, ty.clone())));
        let values = values.collect::<Result<Vec<_>>>()?;
        let partition = olly_types::partition::text(&values)?.into();
        Ok(Came { partition, partition_id: partition_id(&values).into(), rows: rows as u64, arrival })
    };
    if keys.is_empty() {
        return Ok(vec![came(0, count, arrivals.and_then(arrow::compute::min))?]);
    }
    let internal = |e| Error::new(Code::LogicalError, format!("insert: {e}"));
    let fields = keys.iter().map(|(a, _)| SortField::new(a.data_type().clone())).collect();
    let arrays: Vec<ArrayRef> = keys.iter().map(|(a, _)| ArrayRef::clone(a)).collect();
    let rows = RowConverter::new(fields).and_then(|c| c.convert_columns(&arrays)).map_err(internal)?;
    let (mut all, mut places) = (Vec::<Came>::new(), HashMap::new());
    for row in 0..count {
        let place = *places.entry(rows.row(row).data()).or_insert(all.len());
        let arrival = arrivals.and_then(|a| a.values().get(row).copied());
        match all.get_mut(place) {
            Some(own) => own.add(1, arrival),
            None => all.push(came(row, 1, arrival)?),
        }
    }
    Ok(all)
}
