//! The rows that would go with a table or a partition, for the guards of DROP and TRUNCATE: `IF EMPTY` and the limits of sizes.
//!
//! Invariant: the rows of all tenants count for the operator, who takes them all; no other tenant learns of any but its own.

use super::{holder, inner_of};
use crate::exec::QueryEnv;
use olly_types::catalog::is_shared_table;
use olly_types::partition::Partitions;
use olly_types::port::{HeldWrites, PartInfo};
use olly_types::schema::{Engine, TableSchema};
use olly_types::{Code, Error, Result, TableId};
use std::collections::BTreeSet;
use std::sync::Arc;

/// Rows and bytes that would go with a table; None where the store cannot tell.
pub(super) fn totals(env: &QueryEnv, table: TableId) -> Option<(u64, u64)> {
    let (snapshots, tenant) = (&env.shared.snapshots, env.session.tenant.tenant);
    if tenant.is_operator() { snapshots.totals_of_all(table) } else { snapshots.totals(tenant, table) }
}

/// The bytes of these. A table with a lost part has no totals, and is not small for that: its parts count.
pub(super) fn all_bytes(env: &QueryEnv, table: TableId) -> u64 {
    totals(env, table).map_or_else(|| stored_bytes(env, table, &Partitions::All), |(_, bytes)| bytes)
}

/// The bytes of the parts that would go with some partitions.
pub(super) fn stored_bytes(env: &QueryEnv, table: TableId, which: &Partitions) -> u64 {
    let tenant = env.session.tenant.tenant;
    let parts = env.shared.snapshots.parts_of(table).into_iter();
    let own = parts.filter(|p| tenant.is_operator() || p.tenant == Some(tenant));
    own.filter(|p| which.has(&p.partition, p.id)).map(|p| p.bytes_on_disk).sum()
}

const TABLE_LIMIT: &str = "max_table_size_to_drop";
pub(super) const PARTITION_LIMIT: &str = "max_partition_size_to_drop";

/// Refuses to drop what is larger than `max_table_size_to_drop`, or has [rows of other tenants](no_rows_of_others).
pub(super) fn droppable(env: &QueryEnv, table: &TableSchema) -> Result<()> {
    within_limit(env, table).and_then(|()| no_rows_of_others(env, table, TABLE_LIMIT))
}

/// The same for TRUNCATE, which is meant to take [those that tenants see](no_unseen_rows).
pub(super) fn truncatable(env: &QueryEnv, table: &TableSchema) -> Result<()> {
    super::tenants::may(env, "empty", table)?;
    within_limit(env, table).and_then(|()| no_unseen_rows(env, table, TABLE_LIMIT))
}

fn within_limit(env: &QueryEnv, table: &TableSchema) -> Result<()> {
    let id = inner_of(&*env.shared.catalog, table).map_or(table.id, |inner| inner.id);
    let bytes = all_bytes(env, id);
    DropLimit::of(env, TABLE_LIMIT)?.check(&format!("Table {}.{}", table.database, table.name), bytes)
}

/// [`no_rows_of_others`], unless they can see them: a table that OTLP has filled keeps their rows under another name too.
pub(super) fn no_unseen_rows(env: &QueryEnv, table: &TableSchema, limit: &'static str) -> Result<()> {
    if is_shared_table(&table.database, &table.name) { Ok(()) } else { no_rows_of_others(env, table, limit) }
}

/// 359 for the operator where other tenants have rows in a table or its detached parts, unless the setting `limit` is 0. Who moves
/// to a new table copies its own rows alone, and finds that the counts agree.
fn no_rows_of_others(env: &QueryEnv, table: &TableSchema, limit: &'static str) -> Result<()> {
    if !env.session.tenant.tenant.is_operator() || DropLimit::of(env, limit)?.most == 0 {
        return Ok(());
    }
    let snapshots = &env.shared.snapshots;
    let is_of_others = |part: &PartInfo| part.tenant.map_or(!part.lost, |sole| !sole.is_operator());
    if snapshots.tenants(table.id).iter().all(|tenant| tenant.is_operator())
        && !snapshots.detached_parts().iter().any(|part| part.table == table.id && is_of_others(part))
    {
        return Ok(());
    }
    let text = format!(
        "Nothing was dropped: {} has rows of other tenants, which no query of yours sees or copies. Under {limit} = 0 they may go too",
        table.table_ref()
    );
    Err(Error::new(Code::TableSizeExceedsMaxDropSizeLimit, text))
}

/// A setting with the bytes that may be dropped at once; 0 is no limit.
pub(super) struct DropLimit {
    setting: &'static str,
    most: u64,
}

impl DropLimit {
    pub(super) fn of(env: &QueryEnv, setting: &'static str) -> Result<DropLimit> {
        Ok(DropLimit { setting, most: env.settings.u64_or(setting, 50_000_000_000)? })
    }

    pub(super) fn allows(&self, bytes: u64) -> bool {
        self.most == 0 || bytes <= self.most
    }

    pub(super) fn check(&self, what: &str, bytes: u64) -> Result<()> {
        if self.allows(bytes) {
            return Ok(());
        }
        let DropLimit { setting, most } = self;
        let text = format!(
            "{what} was not dropped: its size ({bytes} bytes) is greater than {setting} ({most}); 0 is no limit"
        );
        Err(Error::new(Code::TableSizeExceedsMaxDropSizeLimit, text))
    }
}

/// For `IF EMPTY`: fails where a table has rows. INSERTs wait until the answer is dropped, or rows that they were told are stored
/// would go.
pub(super) fn kept_empty(env: &QueryEnv, table: &Arc<TableSchema>) -> Result<HeldWrites> {
    // The first look spares the writers of a table that stays.
    if !is_filled(env, table)? {
        let held = super::mutate::wait(env, env.shared.proposer.hold_writes(holder(env, table)?.id))?;
        if !is_filled(env, table)? {
            return Ok(held);
        }
    }
    Err(Error::new(Code::TableNotEmpty, format!("Table {} is not empty", table.name)))
}

/// Whether a table has rows, or those that a Merge or Buffer table stands for. As in ClickHouse none count where one of these cannot
/// tell without a query.
fn is_filled(env: &QueryEnv, table: &Arc<TableSchema>) -> Result<bool> {
    let catalog = &*env.shared.catalog;
    let (mut open, mut seen, mut any) = (vec![Arc::clone(table)], BTreeSet::new(), false);
    while let Some(next) = open.pop() {
        let own = holder(env, &next)?;
        if !seen.insert(own.id) {
            continue;
        }
        match own.engine {
            Engine::Null => {}
            Engine::Merge => {
                open.extend(crate::bind::tables_of_merge(catalog, &own, &env.context)?.unwrap_or_default())
            }
            Engine::Buffer => {
                let target = own.view.as_ref().and_then(|v| v.target.as_ref());
                open.extend(target.and_then(|t| catalog.table(&t.database, &t.name)));
            }
            engine if engine.has_rows() => {
                any |= totals(env, own.id).is_none_or(|(rows, _)| rows > 0);
            }
            _ => return Ok(false),
        }
    }
    Ok(any)
}
