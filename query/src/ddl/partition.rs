//! ALTER TABLE … DROP, DETACH, ATTACH, REPLACE and MOVE PARTITION.
//!
//! Invariant: each group's part of a partition is changed at once: its rows are in the old or in the new table, whatever happens.
//! Rows that replace others come no later than these go.

use super::at_stake::{self, DropLimit};
use super::changes::{Changes, places};
use super::function::is_same_key;
use super::mutate::{Meant, meant, wait, with_rows};
use super::projection::projection_text;
use super::readers::identifies_rows;
use super::staged::Staged;
use super::turns::{self, Subject};
use super::which::which;
use crate::bind::changed::Placed;
use crate::bind::table::find_table;
use crate::engine::execute::with_binder;
use crate::engine::{Copied, ShownPart};
use crate::exec::{QueryEnv, run};
use crate::expr::metered;
use crate::sql::ast::{self, AlterCommand};
use arrow::array::{ArrayRef, RecordBatch, UInt32Array};
use olly_types::partition::{PartitionChange, Partitions};
use olly_types::port::{Settle, Settled};
use olly_types::rows::Place;
use olly_types::schema::{ColumnDef, IndexDef, ProjectionDef, TableSchema};
use olly_types::{Code, Error, GroupId, Result, Type};
use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

/// How often it begins anew where parts were dropped meanwhile.
const ATTEMPTS: usize = 10;

/// Whether a command is one of this module.
pub(super) fn is_one(command: &AlterCommand) -> bool {
    use AlterCommand::*;
    matches!(
        command,
        DropPartition { .. }
            | DetachPartition { .. }
            | ForgetPartition { .. }
            | AttachPartition { .. }
            | ReplacePartition { .. }
            | MovePartitionToTable { .. }
            | MovePartitionToPlace { .. }
            | FetchPartition { .. }
            | Freeze { .. }
            | Unfreeze { .. }
    )
}

/// 392 where another command stands between two of partitions.
pub(super) fn follow_each_other(commands: &[AlterCommand]) -> Result<()> {
    let runs = commands.chunk_by(|a, b| is_one(a) == is_one(b)).filter(|run| run.iter().any(is_one));
    if runs.count() > 1 {
        return Err(Error::new(Code::QueryIsProhibited, "Partition commands must be sequential in alter query"));
    }
    Ok(())
}

fn partitioned(env: &QueryEnv, table: &Arc<TableSchema>) -> Result<Arc<TableSchema>> {
    let own = with_rows(env, table)?;
    if !own.engine.is_merge_tree() {
        let text = format!("Table engine {} doesn't support partitioning.", own.engine.name());
        return Err(Error::new(Code::NotImplemented, text));
    }
    Ok(own)
}

/// Fails where a command is refused whatever the earlier ones do, or its partition is none that the table could have.
pub(super) fn check(env: &Arc<QueryEnv>, table: &Arc<TableSchema>, command: &AlterCommand) -> Result<()> {
    use AlterCommand::*;
    match command {
        DropPartition { detached: true, .. } => may_drop_detached(env)?,
        DropPartition { partition: ast::Partition::Part(name), .. }
        | DetachPartition { partition: ast::Partition::Part(name) }
        | AttachPartition { partition: ast::Partition::Part(name), .. } => well_named(&String::from_utf8_lossy(name))?,
        ReplacePartition { partition: ast::Partition::All, .. }
        | MovePartitionToTable { partition: ast::Partition::All, .. } => return Err(not_all()),
        AttachPartition { from: Some(from), .. } | ReplacePartition { from, .. } => not_temporary(env, from)?,
        // These change nothing, and always fail.
        ForgetPartition { .. } | Freeze { .. } | Unfreeze { .. } => self::command(env, table, command)?,
        _ => {}
    }
    match command {
        DropPartition { partition, .. }
        | DetachPartition { partition }
        | AttachPartition { partition, .. }
        | ReplacePartition { partition, .. }
        | MovePartitionToTable { partition, .. } => which(env, &*partitioned(env, table)?, partition).map(drop),
        _ => Ok(()),
    }
}

fn may_drop_detached(env: &QueryEnv) -> Result<()> {
    if env.settings.bool_or("allow_drop_detached", false)? {
        return Ok(());
    }
    let text = "Cannot execute query: DROP DETACHED PART is disabled (see allow_drop_detached setting).";
    Err(Error::new(Code::SupportIsDisabled, text))
}

/// 233 for what is neither like the name of a part of ClickHouse nor like one of the store's own.
fn well_named(name: &str) -> Result<()> {
    let is_number = |field: &str| field.parse::<u64>().is_ok();
    if name.split('_').skip(1).take(3).filter(|field| is_number(field)).count() == 3 || name.split('-').count() == 3 {
        return Ok(());
    }
    Err(Error::new(Code::BadDataPartName, format!("Unexpected part name: {name} for format version: 1.")))
}

fn not_all() -> Error {
    Error::new(Code::SupportIsDisabled, "Only support DROP/DETACH/ATTACH PARTITION ALL currently.")
}

fn not_temporary(env: &QueryEnv, name: &ast::TableName) -> Result<()> {
    super::columns::refuse(super::temporary::is_meant(env, name), "a partition FROM a temporary table")
}

pub(super) fn command(env: &Arc<QueryEnv>, table: &Arc<TableSchema>, command: &AlterCommand) -> Result<()> {
    use AlterCommand::*;
    let own = partitioned(env, table)?;
    match command {
        DropPartition { detached: false, partition } => change(env, &own, partition, PartitionChange::Drop),
        DropPartition { detached: true, partition } => {
            may_drop_detached(env)?;
            change(env, &own, partition, PartitionChange::DropDetached)
        }
        DetachPartition { partition } => change(env, &own, partition, PartitionChange::Detach),
        AttachPartition { partition, from: None } => {
            let _turn = turns::wait(env, Subject::Arrivals(own.id))?;
            change(env, &own, partition, PartitionChange::Attach)
        }
        AttachPartition { partition, from: Some(from) } => {
            let from = source(env, from, &own)?;
            copy(env, &from, &own, partition, How::Attach)
        }
        ReplacePartition { partition, from } => {
            let from = source(env, from, &own)?;
            copy(env, &from, &own, partition, How::Replace)
        }
        MovePartitionToTable { partition, to } => {
            let to = find_table(env, to.database.as_ref().map(|d| d.value.as_str()), &to.name.value)?;
            let to = super::replica::owner(env, to)?;
            same_structure(&own, &to)?;
            if own.id == to.id { Ok(()) } else { copy(env, &own, &to, partition, How::Move) }
        }
        MovePartitionToPlace { partition, volume, to } => place(partition, *volume, to),
        FetchPartition { .. } | ForgetPartition { .. } => {
            let what = if matches!(command, FetchPartition { .. }) { "FETCH" } else { "FORGET" };
            let text = format!("{what} PARTITION is not supported by storage {}", own.engine.name());
            Err(Error::new(Code::NotImplemented, text))
        }
        Freeze { .. } | Unfreeze { .. } => {
            Err(Error::unsupported("ALTER TABLE … FREEZE: copies of parts on their disk"))
        }
        _ => Err(Error::new(Code::LogicalError, "a command that means no partition")),
    }
}

/// How many rows of the table are in which partition now, for who tells its parts ([`crate::engine::ShownParts`]).
pub(super) fn recount(env: &QueryEnv, table: &TableSchema) {
    let tenant = env.session.tenant.tenant;
    let mut rows: HashMap<String, u64> = HashMap::new();
    let mut times: HashMap<String, (i64, i64)> = HashMap::new();
    // The store knows the range of one time.
    let is_timed = crate::engine::time_column(table).is_some_and(|c| Some(c.id) == table.event_time);
    for p in env.shared.snapshots.parts_of(table.id).into_iter().filter(|p| !p.lost) {
        if let (true, Some(least), Some(most)) = (is_timed, p.min_time, p.max_time) {
            let [least, most] = [least, most].map(|time| time.0.div_euclid(1_000_000_000));
            let known = times.entry(p.partition.clone()).or_insert((least, most));
            *known = (least.min(known.0), most.max(known.1));
        }
        *rows.entry(p.partition).or_default() += p.rows;
    }
    // Rows that are in memory are those that came: nothing has changed them.
    if env.shared.snapshots.totals(tenant, table.id).is_some_and(|(all, _)| all == rows.values().sum::<u64>()) {
        env.shared.parts.counted(tenant, table.id, &rows);
        times.iter().for_each(|(partition, times)| env.shared.parts.timed(tenant, table.id, partition, *times));
    }
}

/// The part that `system.parts` or `system.detached_parts` shows as `name`. It must be the only one of its partition.
fn shown_part(env: &QueryEnv, table: &TableSchema, name: &str, detached: bool) -> Result<Option<ShownPart>> {
    let parts = match detached {
        true => env.shared.parts.detached(env.session.tenant.tenant, table.id, &env.shared.snapshots.detached_parts()),
        false => env.shown_parts(table.id).unwrap_or_default(),
    };
    let Some(part) = parts.iter().find(|p| p.name() == name) else { return Ok(None) };
    if parts.iter().filter(|p| p.rows.partition == part.rows.partition).count() > 1 {
        return Err(Error::unsupported(format!("part {name} alone, beside others of its partition")));
    }
    Ok(Some(part.clone()))
}

fn no_part(name: &str, detached: bool) -> Error {
    match detached {
        true => Error::new(Code::BadDataPartName, format!("Detached part \"{name}\" not found.")),
        false => Error::new(Code::NoSuchDataPart, format!("No part {name} in committed state.")),
    }
}

/// Drops or detaches the store's parts with the rows of the part that is shown as `name`, alone in its partition.
///
/// Parts are shown while their rows add up to the table's, which they may by chance. And the partition may have rows of other
/// tenants, or get more while the part is taken.
fn take_shown(env: &QueryEnv, table: &TableSchema, name: &str, partition: &str, change: PartitionChange) -> Result<()> {
    let tenant = env.session.tenant.tenant;
    droppable(env, table, &Partitions::Named(partition.to_string()))?;
    let _settled = wait(env, env.shared.proposer.settle(table.id, Settle::AllRows))?;
    // During that wait the part may have gone, and as many other rows may have come.
    let shown = env.shown_parts(table.id).unwrap_or_default();
    let part = shown.iter().find(|p| p.name() == name).ok_or_else(|| no_part(name, false))?;
    let mut stored = env.shared.snapshots.parts_of(table.id);
    stored.retain(|p| p.tenant == Some(tenant) && p.partition == partition);
    if stored.iter().map(|p| p.rows).sum::<u64>() != part.rows.rows {
        env.shared.parts.lose(tenant, table.id);
        let text = format!("No part {name} in committed state: its partition has other rows by now. See system.parts");
        return Err(Error::new(Code::NoSuchDataPart, text));
    }
    let taken = Partitions::Within(partition.to_string(), stored.iter().map(|p| p.id).collect());
    env.cancel.check()?;
    env.shared.runtime.clone().block_on(env.shared.proposer.change_partitions(table.id, taken, change))?;
    env.shared.parts.dropped(tenant, table.id, &Partitions::Part(name.to_string()), change == PartitionChange::Detach);
    Ok(())
}

/// Changes whole partitions of one table.
fn change(env: &Arc<QueryEnv>, table: &TableSchema, partition: &ast::Partition, change: PartitionChange) -> Result<()> {
    let live = matches!(change, PartitionChange::Drop | PartitionChange::Detach);
    let mut which = which(env, table, partition)?;
    let is_exact = matches!(which, Partitions::All | Partitions::Part(_));
    if let Partitions::Part(name) = &which {
        match shown_part(env, table, name, !live)? {
            Some(part) if live => return take_shown(env, table, name, &part.rows.partition, change),
            Some(part) => which = Partitions::Named(part.rows.partition.to_string()),
            None => {
                let snapshots = &env.shared.snapshots;
                let known = if live { snapshots.parts_of(table.id) } else { snapshots.detached_parts() };
                if !known.iter().any(|p| p.table == table.id && p.id.to_string() == *name) {
                    return Err(no_part(name, !live));
                }
            }
        }
    }
    if matches!(change, PartitionChange::Drop | PartitionChange::DropDetached) {
        at_stake::no_unseen_rows(env, table, at_stake::PARTITION_LIMIT)?;
    }
    if live {
        droppable(env, table, &which)?;
    }
    // A mutation must find a partition in all groups or in none. One that is dropped waits for nobody: it makes room on a full disk.
    let stays = matches!(change, PartitionChange::Detach | PartitionChange::Attach);
    let _settled = stays.then(|| wait(env, env.shared.proposer.settle(table.id, Settle::Parts))).transpose()?;
    env.cancel.check()?;
    let done = env.shared.proposer.change_partitions(table.id, which.clone(), change);
    env.shared.runtime.clone().block_on(done)?;
    let (parts, tenant) = (&env.shared.parts, env.session.tenant.tenant);
    match change {
        // One of the store's own may have rows of any part that is shown.
        PartitionChange::Drop | PartitionChange::Detach if matches!(which, Partitions::Part(_)) => {
            parts.lose(tenant, table.id);
        }
        PartitionChange::Drop | PartitionChange::Detach => {
            parts.dropped(tenant, table.id, &which, change == PartitionChange::Detach);
        }
        PartitionChange::Attach => parts.attached(tenant, table.id, &which),
        PartitionChange::DropDetached => parts.dropped_detached(tenant, table.id, &which),
    }
    if is_exact { Ok(()) } else { none_lost(env, table, live) }
}

/// 246 where the table has a lost part, among its `live` or its detached ones: nobody knows whether that is of a partition.
fn none_lost(env: &QueryEnv, table: &TableSchema, live: bool) -> Result<()> {
    let parts = if live { env.shared.snapshots.parts_of(table.id) } else { env.shared.snapshots.detached_parts() };
    let Some(part) = parts.iter().find(|p| p.table == table.id && p.lost) else { return Ok(()) };
    let (name, rows, detached) = (part.id, part.rows, if live { "" } else { " DETACHED" });
    let text = format!(
        "It is done with the parts that can be read, but part {name} of {rows} rows is lost and may be of this partition: put its file \
         back and do it again, or give it up with DROP{detached} PART '{name}' (docs/operate/damage.md)"
    );
    Err(Error::new(Code::CorruptedData, text))
}

/// Refuses to take partitions away that are larger than `max_partition_size_to_drop`. The caller has not settled the table.
fn droppable(env: &QueryEnv, table: &TableSchema, which: &Partitions) -> Result<()> {
    let limit = DropLimit::of(env, at_stake::PARTITION_LIMIT)?;
    let all = at_stake::all_bytes(env, table.id);
    if limit.allows(all) {
        return Ok(());
    }
    let stored = |which: &Partitions| at_stake::stored_bytes(env, table.id, which);
    let mut bytes = stored(which);
    // Rows in memory have no partition yet. They are waited for only where they may decide: a DROP makes room on a full disk.
    if limit.allows(bytes) && !limit.allows(bytes + all.saturating_sub(stored(&Partitions::All))) {
        wait(env, env.shared.proposer.settle(table.id, Settle::AllRows))?;
        bytes = stored(which);
    }
    limit.check(&format!("A partition of {}", table.table_ref()), bytes)
}

/// There is one disk.
fn place(which: &ast::Partition, volume: bool, to: &[u8]) -> Result<()> {
    let (to, what) = (String::from_utf8_lossy(to), if volume { "volume" } else { "disk" });
    if to != "default" {
        let code = if volume { Code::UnknownVolume } else { Code::UnknownDisk };
        return Err(Error::new(code, format!("No such {what} `{to}` in storage policy `default`.")));
    }
    let what = format!("All parts of partition '{}' are already on {what} '{to}'.", shown(which));
    Err(Error::new(Code::UnknownDisk, what))
}

fn shown(partition: &ast::Partition) -> String {
    match partition {
        ast::Partition::Expr(e) => crate::sql::display::format_expr(e),
        ast::Partition::Id(name) | ast::Partition::Part(name) => String::from_utf8_lossy(name).into_owned(),
        ast::Partition::All => "all".to_string(),
        ast::Partition::Several(all) => all.iter().map(shown).collect::<Vec<_>>().join(", "),
    }
}

/// The table that ATTACH and REPLACE PARTITION … FROM name.
fn source(env: &Arc<QueryEnv>, name: &ast::TableName, into: &TableSchema) -> Result<Arc<TableSchema>> {
    not_temporary(env, name)?;
    let from = find_table(env, name.database.as_ref().map(|d| d.value.as_str()), &name.name.value)?;
    if !from.engine.is_merge_tree() {
        let (own, other) = (from.table_ref(), into.table_ref());
        let text =
            format!("Cannot replace partition from table {own} with storage {} to table {other}.", from.engine.name());
        return Err(Error::new(Code::NotImplemented, text));
    }
    same_structure(&from, into)?;
    super::replica::owner(env, from)
}

fn same_structure(from: &TableSchema, into: &TableSchema) -> Result<()> {
    let count = |t: &TableSchema| t.declared_stored().count();
    // Zones and the names of types change no value. But a key that was computed in one zone would be wrong in another.
    let fits = |given: &Type, own: &ColumnDef| {
        *given == own.ty
            || !identifies_rows(into, own) && given.without_names().equals_but_for_zones(&own.ty.without_names())
    };
    let is_given = |own: &ColumnDef| from.declared_stored().any(|c| c.name == own.name && fits(&c.ty, own));
    if count(from) != count(into) || !into.declared_stored().all(is_given) {
        return Err(Error::new(Code::IncompatibleColumns, "Tables have different structure."));
    }
    // By places in the key: the tables number their columns differently.
    let descending = |t: &TableSchema| -> Vec<usize> {
        t.sort_key.iter().enumerate().filter(|(_, id)| t.descending.contains(id)).map(|(place, _)| place).collect()
    };
    if !is_same_key(&from.sort_key_text, &into.sort_key_text) || descending(from) != descending(into) {
        return Err(Error::new(Code::BadArguments, "Tables have different ordering."));
    }
    // Earlier builds kept `(a, a)` as `a`, and name its partitions so.
    let as_many = from.partition_key.len() == into.partition_key.len();
    if !as_many || !is_same_key(&from.partition_key_text, &into.partition_key_text) {
        return Err(Error::new(Code::BadArguments, "Tables have different partition key."));
    }
    if !is_same_key(primary_key(from), primary_key(into)) {
        return Err(Error::new(Code::BadArguments, "Tables have different primary key."));
    }
    // The table that gets the rows may have more of them.
    let exact = into.is_on("enforce_index_structure_match_on_partition_manipulation");
    let has_index = |i: &IndexDef| {
        // Earlier builds kept `minmax()` as `minmax`.
        let kind = |own: &IndexDef| own.kind.trim_end_matches("()").to_string();
        let same = |own: &IndexDef| is_same_key(&own.expression, &i.expression) && is_same_key(&kind(own), &kind(i));
        into.indexes.iter().any(|own| own.name == i.name && own.granularity == i.granularity && same(own))
    };
    if !from.indexes.iter().all(has_index) || exact && from.indexes.len() != into.indexes.len() {
        return Err(Error::new(Code::BadArguments, "Tables have different secondary indices."));
    }
    let has_projection = |p: &ProjectionDef| {
        into.projections.iter().any(|o| o.name == p.name && projection_text(o) == projection_text(p))
    };
    if !from.projections.iter().all(has_projection) || exact && from.projections.len() != into.projections.len() {
        return Err(Error::new(Code::BadArguments, "Tables have different projections."));
    }
    // The rows would be new there, and go by that TTL at once.
    if !from.earlier_ttls.is_empty() && !into.ttl_text.is_empty() {
        let from = from.table_ref();
        let what = format!(
            "Taking rows to a table with a TTL before ALTER TABLE {from} MATERIALIZE TTL has applied their own"
        );
        return Err(Error::unsupported(what));
    }
    Ok(())
}

/// In ClickHouse a table whose granules go by rows alone takes no parts of one where bytes count too.
fn takes_granules(from: &TableSchema, into: &TableSchema) -> Result<()> {
    let is_fixed = |t: &TableSchema| t.whole_setting("index_granularity_bytes") == Some(0);
    if is_fixed(into) && !is_fixed(from) {
        let (from, into) = (from.table_ref(), into.table_ref());
        let text = format!(
            "Parts of {from} have inconsistent granularity with table {into}, which has index_granularity_bytes = 0."
        );
        return Err(Error::new(Code::BadArguments, text));
    }
    Ok(())
}

/// The list of its parts; `PRIMARY KEY ()` has a clause and none.
pub(super) fn primary_key(t: &TableSchema) -> &str {
    if t.primary_key_text.is_empty() && t.primary_key_clause.is_empty() {
        &t.sort_key_text
    } else {
        &t.primary_key_text
    }
}

/// What becomes of the rows that are there, and of those that are copied.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum How {
    Attach,
    /// Those of the partition that are there go.
    Replace,
    /// The copied ones leave their table.
    Move,
}

fn copy(
    env: &Arc<QueryEnv>,
    from: &Arc<TableSchema>,
    into: &Arc<TableSchema>,
    partition: &ast::Partition,
    how: How,
) -> Result<()> {
    if *partition == ast::Partition::All && how != How::Attach {
        return Err(not_all());
    }
    let _turn = turns::wait(env, Subject::Arrivals(into.id))?;
    if how == How::Replace {
        droppable(env, into, &which(env, into, partition)?)?;
    }
    let which = which(env, from, partition)?;
    let named = Some(partition.clone()).filter(|p| *p != ast::Partition::All);
    let (source, target) = (meant(env, from, &named)?, meant(env, into, &named)?);
    let env = &Arc::new(env.as_of_server()?);
    for _ in 0..ATTEMPTS {
        let _settled = settled(env, from, into)?;
        env.renew();
        let done = copied(env, (from, &source), (into, &target), how);
        env.renew();
        if done? {
            let how = match how {
                How::Attach => Copied::Attached,
                How::Replace => Copied::Replaced,
                How::Move => Copied::Moved,
            };
            env.shared.parts.copied(env.session.tenant.tenant, (from.id, into.id), &which, how);
            return Ok(());
        }
    }
    Err(Error::retry(Code::Aborted, "Parts of the table were dropped or merged again and again. Try again"))
}

/// Both tables' parts stay; whoever wants two asks for them in one order.
fn settled(env: &Arc<QueryEnv>, a: &TableSchema, b: &TableSchema) -> Result<Vec<Box<dyn Settled>>> {
    let mut ids = vec![a.id, b.id];
    ids.sort_unstable();
    ids.dedup();
    ids.into_iter().map(|id| wait(env, env.shared.proposer.settle(id, Settle::AllRows))).collect()
}

/// False: a part was dropped meanwhile, and nothing has changed.
fn copied(
    env: &Arc<QueryEnv>,
    (from, source): (&Arc<TableSchema>, &Meant),
    (into, target): (&Arc<TableSchema>, &Meant),
    how: How,
) -> Result<bool> {
    // ALTERs do not wait, and this may have waited long for its turn: rows would lose the values of columns that have come since.
    let now = Arc::clone(env.snapshot(into.id)?.schema());
    same_structure(env.snapshot(from.id)?.schema(), &now)?;
    let mut gone = Changes::new(env, into, target.by_id.as_ref())?;
    if how == How::Replace {
        let all = with_binder(env, |b| b.all_places(into, &target.values))?;
        run::feed(env, all, &mut |batch| gone.add(&batch).map(|()| true))?;
    }
    let home = match how {
        // One command takes a group's rows from one table and gives them to the other.
        How::Move => None,
        // Where one group has all that is replaced it gets all that comes, and one command does it.
        _ if into.fold.is_none() => gone.only_group(),
        // Rows that are folded go to the groups of their keys, unless one has all others.
        _ => crate::insert::home_of(env, into, !env.shared.catalog.views_of(&into.database, &into.name).is_empty()),
    };
    // Their own table may have kept them in one.
    let is_routed = how != How::Move && into.fold.is_some() && home.is_none() && !into.routing.is_empty();
    let Placed { bound, stored, .. } = with_binder(env, |b| b.copied(from, &source.values, &now))?;
    let mut staged = Staged::new(env, &now, &stored);
    let mut left = Changes::new(env, from, source.by_id.as_ref())?;
    let arrival = stored.iter().position(|id| Some(*id) == into.arrival());
    run::feed(env, bound, &mut |batch| {
        let meant = left.meant(&batch)?;
        if meant.num_rows() > 0 {
            takes_granules(from, into)?;
        }
        let mut columns = meant.columns().get(1..).unwrap_or_default().to_vec();
        // They are later than the rows that are there, however old they were in their own table.
        if let Some(column) = arrival.and_then(|at| columns.get_mut(at)) {
            *column = crate::insert::arriving(env.shared.clock.now(), meant.num_rows());
        }
        let groups = if is_routed {
            let named: Vec<_> = stored.iter().copied().zip(columns.iter().cloned()).collect();
            let place = (env.session.tenant.tenant, env.shared.catalog.data_groups());
            crate::insert::by_routing(&now, place, &named, meant.num_rows())?
        } else {
            by_group(&meant)?
        };
        for (group, rows) in groups {
            let rows = UInt32Array::from(rows);
            let take = |c: &ArrayRef| metered::take(c, &rows).map_err(crate::expr::internal);
            staged.add(home.unwrap_or(group), columns.iter().map(take).collect::<Result<_>>()?)?;
        }
        if how == How::Move {
            left.add(&meant.project(&[0]).map_err(crate::expr::internal)?)?;
        }
        Ok(true)
    })?;
    if how == How::Move {
        return staged.take_from(from, &left.taken());
    }
    let is_emptied = how == How::Replace && staged.is_empty();
    if is_emptied && !env.settings.bool_or("allow_replace_partition_from_empty_source", false)? {
        let text = format!(
            "Source table {} has no parts in the partition: refusing `REPLACE PARTITION` because it would silently drop the destination partition's data. Set `allow_replace_partition_from_empty_source = 1` to restore the previous behavior, or use `ALTER TABLE ... DROP PARTITION` if you intend to drop the destination data.",
            from.table_ref()
        );
        return Err(Error::new(Code::BadArguments, text));
    }
    staged.replace(gone.taken())
}

/// A batch's rows, by the groups in which they are.
fn by_group(batch: &RecordBatch) -> Result<BTreeMap<GroupId, Vec<u32>>> {
    let mut rows: BTreeMap<GroupId, Vec<u32>> = BTreeMap::new();
    for (row, bytes) in places(batch)?.iter().enumerate() {
        if let Some(place) = bytes.and_then(Place::from_bytes) {
            rows.entry(place.part.group).or_default().push(row as u32);
        }
    }
    Ok(rows)
}
