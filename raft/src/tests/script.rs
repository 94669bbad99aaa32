//! Scripts of logical operations and what a client sees after them, for tests of a whole node on a simulated disk.
//!
//! The same engine as in production runs on one thread with the log driven inline, so a run is a function of its seed.

use std::collections::BTreeMap;
use std::sync::Arc;

use olly_env::sim::{SimClock, SimDisk};
use olly_env::{Env, rng};
use olly_storage::shard::Lane;
use olly_types::budget::Budget;
use olly_types::catalog::{CatalogCommand, CatalogEffect};
use olly_types::command::{Aside, Command, Move, Rewrite, Section, Staging};
use olly_types::port::{Patience, Written};
use olly_types::rows::RowSet;
use olly_types::schema::{ColumnDef, TableRef, TableSchema};
use olly_types::{Result, TenantId, Type};
use olly_wal::{Drive, WalError, WalOptions};
use rand::RngExt as _;

use super::rows::{batch, block, create, drop_table, try_ids};
use crate::engine::{Engine, Setup};
use crate::options::Options;
use crate::poison::Poison;
use crate::shard_store::opener;
use crate::types::Outcome;
use crate::write::Ports;

const TABLES: usize = 3;
/// Bytes of the log's segments.
pub(super) const SEGMENT: u64 = 32 << 10;

/// A node without threads.
pub(super) async fn open(disk: &SimDisk) -> Result<Arc<Engine>> {
    open_with(disk, |_| ()).await
}

/// The same with other options.
pub(super) async fn open_with(disk: &SimDisk, change: impl FnOnce(&mut Options)) -> Result<Arc<Engine>> {
    let env = Env::sim_with(1, Arc::new(disk.clone()), Arc::new(SimClock::new()));
    let poison = Poison::new();
    let hook = poison.clone();
    let wal = WalOptions {
        drive: Drive::Inline,
        segment_size: SEGMENT,
        on_poison: Some(Arc::new(move |e: &WalError| hook.set(e))),
        ..WalOptions::for_tests()
    };
    let budget = Budget::root(64 << 20);
    let shards = super::cluster::small_shards(&budget);
    let mut options = Options {
        cluster: Some(7),
        workers: 0,
        budget,
        shards: Some(shards.clone()),
        purge_bytes: 1,
        reserved_disk_bytes: 0,
        ..Options::default()
    };
    change(&mut options);
    let shards = options.shards.clone().unwrap_or(shards);
    let setup = Setup { options, wal, transport: None, open_store: opener(shards), heartbeat_ms: 500 };
    let engine = Arc::new(Engine::open(&env, setup, poison).await?);
    engine.recover().await?;
    Ok(engine)
}

pub(super) fn runtime() -> tokio::runtime::Runtime {
    tokio::runtime::Builder::new_current_thread().enable_time().build().unwrap()
}

/// One logical operation.
#[derive(Clone, Copy, Debug)]
pub(super) enum Op {
    Write {
        group: u32,
        table: usize,
        rows: u64,
        bytes: usize,
    },
    Again {
        request: usize,
    },
    Flush {
        group: u32,
        table: usize,
    },
    /// `later`: it waits until one that does not comes, whatever happens meanwhile.
    Merge {
        group: u32,
        table: usize,
        later: bool,
    },
    DropParts {
        group: u32,
        table: usize,
    },
    /// Takes every other row out of a part; `again`: they come back as new ones.
    Rewrite {
        group: u32,
        table: usize,
        again: bool,
    },
    /// The same by way of rows that wait under a label.
    Stage {
        group: u32,
        table: usize,
    },
    /// Moves a part to the next table.
    Move {
        group: u32,
        table: usize,
    },
    /// Sets a part aside, or brings back what was.
    Detach {
        group: u32,
        table: usize,
        back: bool,
    },
    Create {
        table: usize,
    },
    Drop {
        table: usize,
    },
    /// Adds a column, or drops the one that was added.
    Alter {
        table: usize,
    },
    /// Gives a table the name of the next one, which gets its own.
    Rename {
        table: usize,
    },
    Truncate {
        table: usize,
    },
    Purge {
        group: usize,
    },
}

pub(super) fn script(seed: u64, n: usize) -> Vec<Op> {
    let mut rng = rng::seeded(seed);
    let mut ops = vec![Op::Create { table: 0 }, Op::Create { table: 1 }];
    while ops.len() < n {
        let (group, table) = (rng.random_range(1..=2), rng.random_range(0..TABLES));
        ops.push(match rng.random_range(0..100) {
            0..1 => Op::Stage { group, table },
            1..4 => Op::Detach { group, table, back: rng.random_bool(0.5) },
            4..7 => Op::Move { group, table },
            7..47 => {
                let bytes = [10, 100, 1500][rng.random_range(0..3)];
                Op::Write { group, table, rows: rng.random_range(1..4), bytes }
            }
            47..50 => Op::Rewrite { group, table, again: rng.random_bool(0.5) },
            50..55 => Op::Again { request: rng.random_range(0..ops.len()) },
            55..71 => Op::Flush { group, table },
            71..81 => Op::Merge { group, table, later: rng.random_bool(0.5) },
            81..84 => Op::DropParts { group, table },
            84..89 => Op::Create { table },
            89..91 => Op::Drop { table },
            91..93 => Op::Alter { table },
            93..95 => Op::Truncate { table },
            95..97 => Op::Rename { table },
            _ => Op::Purge { group: rng.random_range(0..3) },
        });
    }
    ops
}

fn name(table: usize) -> String {
    format!("t{table}")
}

/// Runs a script and remembers what it needs to go on.
pub(super) struct Runner {
    pub(super) engine: Arc<Engine>,
    /// Requests that were acknowledged as stored: (group, table, first row, rows, bytes).
    pub(super) requests: Vec<(u32, Arc<TableSchema>, u64, u64, usize)>,
    pub(super) next_row: u64,
    /// Merges wait.
    merges_wait: bool,
}

impl Runner {
    pub(super) fn new(engine: Arc<Engine>) -> Runner {
        Runner { engine, requests: Vec::new(), next_row: 0, merges_wait: false }
    }

    pub(super) fn table(&self, table: usize) -> Option<Arc<TableSchema>> {
        self.engine.published.state().table("default", &name(table)).cloned()
    }

    pub(super) async fn jobs(&self) -> Result<()> {
        for group in &self.engine.data {
            while self.engine.run_job(group, Lane::Flush).await?
                || (!self.merges_wait && self.engine.run_job(group, Lane::Merge).await?)
            {}
        }
        Ok(())
    }

    /// Writes to whichever tables there are.
    pub(super) async fn some_writes(&mut self, n: usize) {
        for i in 0..n {
            let op = Op::Write { group: 1 + (i % 2) as u32, table: i % TABLES, rows: 3, bytes: 100 };
            self.step(op).await.unwrap();
        }
    }

    async fn command(&self, group: u32, command: Command) -> Result<()> {
        self.engine.group(olly_types::GroupId(group))?.command(command).await?;
        self.jobs().await
    }

    fn parts(&self, group: u32, schema: &TableSchema) -> Vec<olly_types::PartId> {
        let parts = self.engine.data[group as usize - 1].data().unwrap().store.parts();
        parts.into_iter().filter(|p| p.table == schema.id).map(|p| p.id).collect()
    }

    /// One operation. Ok(false): it does not apply now.
    pub(super) async fn step(&mut self, op: Op) -> Result<bool> {
        match op {
            Op::Write { group, table, rows, bytes } => {
                let Some(schema) = self.table(table) else { return Ok(false) };
                let from = self.next_row;
                self.next_row += rows;
                let id = Some(u128::from(from) + 1);
                let written = self
                    .engine
                    .run_write(vec![block(group, &schema, id, batch(from, rows, bytes))], Patience::Short)
                    .await?;
                assert_eq!(written, [Written::Stored]);
                self.requests.push((group, schema, from, rows, bytes));
            }
            Op::Again { request } => {
                let Some((group, schema, from, rows, bytes)) = self.requests.get(request).cloned() else {
                    return Ok(false);
                };
                let state = self.engine.published.state();
                if state.table_by_id(schema.id).is_none_or(|t| t.version != schema.version) {
                    return Ok(false);
                }
                let id = Some(u128::from(from) + 1);
                self.engine
                    .run_write(vec![block(group, &schema, id, batch(from, rows, bytes))], Patience::Short)
                    .await?;
            }
            Op::Flush { group, table } => {
                let Some(schema) = self.table(table) else { return Ok(false) };
                self.command(group, Command::Flush { table: schema.id }).await?;
            }
            Op::Merge { group, table, later } => {
                self.merges_wait = later;
                let Some(schema) = self.table(table) else { return Ok(false) };
                let parts = self.parts(group, &schema);
                if parts.len() < 2 {
                    return Ok(false);
                }
                self.command(group, Command::Merge { table: schema.id, parts }).await?;
            }
            Op::DropParts { group, table } => {
                let Some(schema) = self.table(table) else { return Ok(false) };
                let parts: Vec<_> = self.parts(group, &schema).into_iter().take(1).collect();
                if parts.is_empty() {
                    return Ok(false);
                }
                self.command(group, Command::DropParts { table: schema.id, parts }).await?;
            }
            Op::Rewrite { group, table, again } => {
                self.merges_wait = false;
                self.jobs().await?;
                let Some(schema) = self.table(table) else { return Ok(false) };
                let Some(part) = self.parts(group, &schema).first().copied() else { return Ok(false) };
                let store = &self.engine.data[group as usize - 1].data().unwrap().store;
                let (mut rows, mut gone) = (RowSet::default(), Vec::new());
                for (place, id) in super::rows::places(&*store.read(TenantId(0), schema.id)?) {
                    if place.part == part && place.row % 2 == 0 {
                        rows.insert(place.row);
                        gone.push(id);
                    }
                }
                let sections = gone.iter().filter(|_| again).map(|id| Section {
                    table: schema.id,
                    schema_version: schema.version,
                    batch: batch(*id, 1, 40),
                });
                let (taken, rows) = (vec![(part, rows)], sections.collect());
                let rewrite = Rewrite { table: schema.id, taken, rows, staging: Staging::None };
                let done = self.engine.group(olly_types::GroupId(group))?.command(Command::Rewrite(rewrite)).await?;
                assert!(matches!(done, Outcome::Done), "{done:?}");
                self.jobs().await?;
            }
            Op::Stage { group, table } => {
                let Some(schema) = self.table(table) else { return Ok(false) };
                let (from, label) = (self.next_row, u128::from(self.next_row) + 1);
                self.next_row += 2;
                for (staging, rows) in [(Staging::Under(label), 2), (Staging::Claim(label), 0)] {
                    let (schema_version, batch) = (schema.version, batch(from, 2, 40));
                    let section = Section { table: schema.id, schema_version, batch };
                    let rows = if rows > 0 { vec![section] } else { Vec::new() };
                    let rewrite = Rewrite { table: schema.id, taken: Vec::new(), rows, staging };
                    let group = self.engine.group(olly_types::GroupId(group))?;
                    let done = group.command(Command::Rewrite(rewrite)).await?;
                    assert!(matches!(done, Outcome::Done), "{done:?}");
                }
                self.merges_wait = false;
                self.jobs().await?;
            }
            Op::Move { group, table } => {
                self.merges_wait = false;
                self.jobs().await?;
                let tables = (self.table(table), self.table((table + 1) % TABLES));
                let (Some(from), Some(into)) = tables else { return Ok(false) };
                let Some(part) = self.parts(group, &from).into_iter().next() else { return Ok(false) };
                let store = Arc::clone(&self.engine.data[group as usize - 1].data().unwrap().store);
                let rows = super::rows::places(&*store.read(TenantId(0), from.id)?);
                let own = rows.into_iter().filter(|(place, _)| place.part == part);
                let sections = own.map(|(_, id)| Section {
                    table: into.id,
                    schema_version: into.version,
                    batch: batch(id, 1, 40),
                });
                let label = u128::from(self.next_row) + 1;
                self.next_row += 2;
                let (taken, rows, staging) = (Vec::new(), sections.collect(), Staging::Under(label));
                let rewrite = Command::Rewrite(Rewrite { table: into.id, taken, rows, staging });
                let moved = Command::Move(Move { from: from.id, parts: vec![part], into: into.id, label });
                let group = self.engine.group(olly_types::GroupId(group))?;
                for command in [rewrite, moved] {
                    let done = group.command(command).await?;
                    assert!(matches!(done, Outcome::Done), "{done:?}");
                }
                self.jobs().await?;
            }
            Op::Detach { group, table, back } => {
                self.merges_wait = false;
                self.jobs().await?;
                let Some(schema) = self.table(table) else { return Ok(false) };
                let detached = self.engine.data[group as usize - 1].data().unwrap().store.aside();
                let detached = detached.into_iter().filter(|(label, p)| *label == 0 && p.table == schema.id);
                let (parts, aside): (Vec<_>, _) = match back {
                    true => (detached.map(|(_, p)| p.id).collect(), Aside::Attach),
                    false => (self.parts(group, &schema).into_iter().take(1).collect(), Aside::Detach),
                };
                if parts.is_empty() {
                    return Ok(false);
                }
                self.command(group, Command::SetAside { table: schema.id, parts, aside }).await?;
            }
            Op::Create { table } => {
                if self.table(table).is_some() {
                    return Ok(false);
                }
                self.engine.run_ddl(create(&name(table))).await?;
                self.jobs().await?;
            }
            Op::Drop { table } => {
                if self.table(table).is_none() {
                    return Ok(false);
                }
                self.engine.run_ddl(drop_table(&name(table))).await?;
                self.jobs().await?;
            }
            Op::Alter { table } => {
                let Some(schema) = self.table(table) else { return Ok(false) };
                let mut next = TableSchema::clone(&schema);
                next.version.0 += 1;
                next.comment = format!("version {}", next.version);
                let more = ColumnDef::plain(next.next_column(), "More", Type::UInt64);
                next.given_ids = more.id.0 + 1;
                match next.columns.iter().position(|c| c.name == more.name) {
                    Some(there) => drop(next.columns.remove(there)),
                    None => next.columns.push(more),
                }
                let effect = self.engine.run_ddl(CatalogCommand::AlterTable { table: Box::new(next) }).await?;
                assert!(matches!(effect, CatalogEffect::Altered(_)));
                self.jobs().await?;
            }
            Op::Rename { table } => {
                let (first, second) = (table, (table + 1) % TABLES);
                if self.table(first).is_none() {
                    return Ok(false);
                }
                let named = |table| TableRef { database: "default".into(), name: name(table).as_str().into() };
                let exchange = self.table(second).is_some();
                let moves = vec![(named(first), named(second))];
                self.engine.run_ddl(CatalogCommand::RenameTables { moves, exchange }).await?;
                self.jobs().await?;
            }
            Op::Truncate { table } => {
                let Some(schema) = self.table(table) else { return Ok(false) };
                // The command itself: beside detached parts `run_truncate` takes several steps, and waits for their jobs.
                self.engine.everywhere(|| Command::Truncate(schema.id)).await?;
                self.jobs().await?;
            }
            Op::Purge { group } => {
                let group = self.engine.groups().nth(group).unwrap().clone();
                self.engine.snapshot_group_now(&group).await?;
            }
        }
        Ok(true)
    }
}

/// What a client can see: the catalog and each data group's rows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Seen {
    pub(super) catalog: u128,
    pub(super) data: Vec<u128>,
}

pub(super) fn seen(engine: &Engine) -> Seen {
    let catalog = olly_types::hash::content_hash(&engine.published.state().encode());
    Seen { catalog, data: engine.data.iter().map(|g| g.data().unwrap().store.state_hash().unwrap()).collect() }
}

/// All rows by table, read as a query reads them.
pub(super) fn read(engine: &Arc<Engine>) -> Result<BTreeMap<u32, Vec<u64>>> {
    let ports = Ports { engine: Arc::clone(engine) };
    engine.published.state().tables().map(|t| Ok((t.id.0, try_ids(&ports, t.id)?))).collect()
}

/// The same where nothing can be wrong.
pub(super) fn rows(engine: &Arc<Engine>) -> BTreeMap<u32, Vec<u64>> {
    read(engine).unwrap()
}
