//! Partitions with rows from before a column came and rows from after. A merge in ClickHouse stores a column in all rows where one of
//! its parts has it: from then on the older rows have a value like any other, which is converted and follows no new default.
//!
//! Invariant: every row reads the same before and after.

use super::changes::places;
use super::mutate::{Meant, is_told_by_equals, rewrite, wait};
use super::older_rows::is_computed;
use crate::bind::changed::AsRead;
use crate::engine::execute::with_binder;
use crate::exec::{QueryEnv, run};
use arrow::array::AsArray;
use arrow::datatypes::UInt8Type;
use olly_types::partition::{self, Partitions};
use olly_types::port::Settle;
use olly_types::rows::Place;
use olly_types::schema::{ColumnDef, TableSchema};
use olly_types::{Code, ColumnId, Error, PartId, Result};
use std::collections::{BTreeMap, HashMap, HashSet};
use std::sync::Arc;

/// Larger tables are left as they are: all rows of such a partition go through the log again.
const MOST_ROWS: u64 = 1_000_000;
const MOST_BYTES: u64 = 16 << 20;

/// By partition, the columns that some of its rows were written with and others not.
#[derive(Default)]
pub(super) struct Mixed(BTreeMap<String, HashSet<ColumnId>>);

impl Mixed {
    pub fn of(env: &Arc<QueryEnv>, table: &TableSchema, meant: &Meant) -> Result<Mixed> {
        let young = table.declared_stored().filter(|c| table.is_young(c));
        let (ids, mut mixed): (Vec<ColumnId>, _) = (young.map(|c| c.id).collect(), Mixed::default());
        let (rows, bytes) = env.shared.snapshots.totals(env.session.tenant.tenant, table.id).unwrap_or_default();
        if ids.is_empty() || !(2..=MOST_ROWS).contains(&rows) || bytes > MOST_BYTES {
            return Ok(mixed);
        }
        let _settled = wait(env, env.shared.proposer.settle(table.id, Settle::AllRows))?;
        env.renew();
        let bound = with_binder(env, |b| b.written(table, &meant.values, &ids))?;
        let mut of_parts: HashSet<(PartId, ColumnId, bool)> = HashSet::new();
        run::feed(env, bound, &mut |batch| {
            let wrong = || Error::new(Code::LogicalError, "rows without their marks");
            for (id, has) in ids.iter().zip(batch.columns().iter().skip(1)) {
                let has = has.as_primitive_opt::<UInt8Type>().ok_or_else(wrong)?;
                for (place, has) in places(&batch)?.iter().zip(has.values().iter()) {
                    of_parts.extend(place.and_then(Place::from_bytes).map(|place| (place.part, *id, *has != 0)));
                }
            }
            Ok(true)
        })?;
        env.renew();
        let which = meant.by_id.clone().unwrap_or(Partitions::All);
        let parts = env.shared.snapshots.parts_of(table.id);
        let own = parts.iter().filter(|p| which.has(&p.partition, p.id));
        let names: HashMap<PartId, &str> = own.map(|p| (p.id, p.partition.as_str())).collect();
        let seen: HashSet<(&str, ColumnId, bool)> =
            of_parts.into_iter().filter_map(|(part, id, has)| Some((*names.get(&part)?, id, has))).collect();
        for &(name, id, has) in &seen {
            if has && seen.contains(&(name, id, false)) {
                mixed.0.entry(name.to_string()).or_default().insert(id);
            }
        }
        Ok(mixed)
    }

    /// Stores these columns as they are read, and the defaults of others. All rows of a partition are written anew, or the older
    /// ones would come to stand behind the others.
    pub fn store(self, env: &Arc<QueryEnv>, table: &Arc<TableSchema>) -> Result<()> {
        for (name, columns) in self.0 {
            let env = &Arc::new(env.as_of_server()?);
            // The name tells the rows. Values spare reading the others, as far as `=` finds them.
            let key = partition::values(&name, &table.partition_types()).unwrap_or_default();
            let values = table.partition_key.iter().zip(key).map(|(id, (value, ty))| (*id, value, ty));
            let values = values.filter(|(_, v, _)| is_told_by_equals(v));
            let meant = Meant { values: values.collect(), by_id: Some(Partitions::Named(name)) };
            rewrite(env, table, &meant, |b, now| {
                let wanted = |c: &&ColumnDef| !c.hidden && (columns.contains(&c.id) || is_computed(now, c));
                let ids: Vec<ColumnId> = now.stored_columns().filter(wanted).map(|c| c.id).collect();
                b.unhidden(|| b.as_read(now, &meant.values, &ids, AsRead::All)).map(Some)
            })?;
        }
        Ok(())
    }
}
