//! The one write path: blocks of requests to their groups, and the ports that the edge sees.
//!
//! Invariant: a block is answered with success only when its entry is durable on a quorum and applied here.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use olly_types::catalog::{CatalogCommand, CatalogEffect};
use olly_types::command::{Aside, Move, Rewrite, Section};
use olly_types::partition::{PartitionChange, Partitions};
use olly_types::port::{
    ColumnSize, HeldWrites, MergeInfo, Merges, PartInfo, Patience, Proposer, Settle, Settled, SnapshotSource,
    TableSnapshot, Verify, WriteBlock, Written,
};
use olly_types::{Code, Error, GroupId, PartId, Result, TableId, TenantId, UnixNanos, limits};
use tokio::sync::{OwnedRwLockReadGuard, RwLock};

use crate::engine::Engine;
use crate::group::{Group, altered_meanwhile, shutting_down};
use crate::queue::Permit;
use crate::rewrite::{waits_for_memory, waits_for_room};

/// How long a write of short patience waits for room in the memtables or at a door before it is refused, and how often a write looks.
const ROOM_WAIT_MS: u64 = 5_000;
const ROOM_LOOK_MS: u64 = 10;

/// The engine as the edge sees it; calls may come from any runtime.
pub(crate) struct Ports {
    pub(crate) engine: Arc<Engine>,
}

/// The error of a write that waits no longer for a table whose writes are held.
async fn given_up(patience: &mut Patience<'_>) -> Error {
    match patience {
        Patience::Short => {
            tokio::time::sleep(Duration::from_millis(ROOM_WAIT_MS)).await;
            Error::retry(Code::TimeoutExceeded, "Writes to a table wait for a statement with IF EMPTY. Try again")
        }
        Patience::Until(enough) => enough.as_mut().await,
    }
}

impl Engine {
    /// Runs a call on the Raft thread, to the end even when the caller goes away.
    async fn detached<T, F>(self: &Arc<Self>, call: impl FnOnce(Arc<Engine>) -> F) -> Result<T>
    where
        T: Send + 'static,
        F: Future<Output = Result<T>> + Send + 'static,
    {
        self.runtime.spawn(call(Arc::clone(self))).await.map_err(|_| shutting_down())?
    }

    /// Whether the group has every table that a block names, in the version that it names, but for dropped tables of views.
    fn knows(&self, group: &Group, block: &WriteBlock) -> Result<bool> {
        let store = &group.data()?.store;
        let known = |s: &Section| store.takes(s.table) && store.schema(s.table, s.schema_version).is_some();
        let left_out = |s: &Section| s.table != block.table && self.published.state().table_by_id(s.table).is_none();
        Ok(block.sections.iter().all(|s| known(s) || left_out(s)))
    }

    /// Sees to it that the group knows the tables of a block: another client may have created one a moment ago.
    async fn prepare(self: &Arc<Self>, group: &Group, block: &WriteBlock) -> Result<()> {
        if self.knows(group, block)? {
            return Ok(());
        }
        // A CREATE that has passed the catalog holds this until all groups know the table.
        drop(self.ddl.lock().await);
        if self.knows(group, block)? {
            return Ok(());
        }
        let state = self.published.state();
        for section in block.sections.iter().filter(|s| s.table == block.table) {
            let table = state.table_by_id(section.table).ok_or_else(|| Error::table_gone(section.table))?;
            if table.version < section.schema_version {
                let message =
                    format!("Table {}.{} has no version {}", table.database, table.name, section.schema_version);
                return Err(Error::new(Code::LogicalError, message));
            }
        }
        // A DDL command that failed half-way left the group behind. Were this given up in turn, the next change of a definition would
        // not wait for it to be applied, and could pass the writes of what it outdates.
        self.detached(async |engine| engine.reconcile().await).await?;
        if self.knows(group, block)? {
            return Ok(());
        }
        Err(altered_meanwhile())
    }

    /// Takes a write's share of the queue once the memtables have room, and holds it back while they fill faster than they
    /// are flushed.
    async fn admitted(&self, bytes: u64, patience: Patience<'_>) -> Result<Arc<Permit>> {
        match patience {
            Patience::Short => {
                let mut waited = 0;
                while self.gate.memtables_full() && waited < ROOM_WAIT_MS {
                    self.poison.check()?;
                    tokio::time::sleep(Duration::from_millis(ROOM_LOOK_MS)).await;
                    waited += ROOM_LOOK_MS;
                }
                self.gate.admission()?;
                if waited == 0 && self.held_back().await {
                    self.gate.admission()?;
                }
                self.gate.take(bytes)
            }
            // Nothing was taken or proposed yet when the wait is given up.
            Patience::Until(enough) => tokio::select! {
                biased;
                permit = self.admitted_at_last(bytes) => permit,
                error = enough => Err(error),
            },
        }
    }

    /// Waits for room as long as it takes; what does not pass within moments (a full disk, merges far behind) is an error.
    async fn admitted_at_last(&self, bytes: u64) -> Result<Arc<Permit>> {
        self.held_back().await;
        loop {
            self.gate.serves_writes()?;
            if let Some(permit) = self.gate.take_if_room(bytes) {
                return Ok(permit);
            }
            tokio::time::sleep(Duration::from_millis(ROOM_LOOK_MS)).await;
        }
    }

    /// Slows a writer by how far flushes and merges are behind; whether it did.
    async fn held_back(&self) -> bool {
        let slowdown = self.gate.slowdown_ms();
        if slowdown > 0 {
            tokio::time::sleep(Duration::from_millis(slowdown)).await;
        }
        slowdown > 0
    }

    fn door(&self, table: TableId) -> Arc<RwLock<()>> {
        Arc::clone(self.doors.lock().entry(table).or_default())
    }

    /// Waits while writes to any of these tables are held. All enter in one order, so that no two wait for each other.
    async fn enter(
        &self,
        tables: BTreeSet<TableId>,
        patience: &mut Patience<'_>,
    ) -> Result<Vec<OwnedRwLockReadGuard<()>>> {
        let mut entered = Vec::with_capacity(tables.len());
        for table in tables {
            // Waiting counts against the task's time even at an open door.
            let guard = match self.door(table).try_read_owned() {
                Ok(guard) => guard,
                Err(_) => tokio::select! {
                    biased;
                    error = given_up(patience) => return Err(error),
                    guard = self.door(table).read_owned() => guard,
                },
            };
            entered.push(guard);
        }
        Ok(entered)
    }

    /// Writes blocks; answers when all are applied.
    pub(crate) async fn run_write(
        self: &Arc<Self>,
        blocks: Vec<WriteBlock>,
        mut patience: Patience<'_>,
    ) -> Result<Vec<Written>> {
        let tables: BTreeSet<TableId> = blocks.iter().flat_map(|b| &b.sections).map(|s| s.table).collect();
        // Ahead of admission: who is held takes nothing of the queue that all tables share.
        let _entered = self.enter(tables, &mut patience).await?;
        let permit = self.admitted(blocks.iter().map(|b| b.bytes).sum(), patience).await?;
        for block in &blocks {
            self.prepare(self.group(block.group)?, block).await?;
        }
        let mut tickets = Vec::with_capacity(blocks.len());
        let (mut blocks, mut gathered) = (blocks.into_iter().peekable(), 0);
        while let Some(block) = blocks.next() {
            let group = self.group(block.group)?;
            gathered += block.bytes;
            tickets.push(group.submit(block, Arc::clone(&permit)));
            // Blocks that fit one entry go together: each table of metrics is a block, and an entry costs more than a request in it.
            if blocks.peek().is_none_or(|next| next.group != group.id || gathered + next.bytes > limits::ENTRY_BYTES) {
                group.pump();
                gathered = 0;
            }
        }
        drop(permit);
        let mut written = Vec::with_capacity(tickets.len());
        let mut failed = None;
        for ticket in tickets {
            match ticket.wait().await {
                Ok(w) => written.push(w),
                Err(e) => failed = failed.or(Some(e)),
            }
        }
        failed.map_or(Ok(written), Err)
    }
}

/// Whether a command brings tables or databases that were not there.
fn makes(command: &CatalogCommand) -> bool {
    match command {
        CatalogCommand::Initialize { .. }
        | CatalogCommand::CreateDatabase { .. }
        | CatalogCommand::CreateTable { .. } => true,
        CatalogCommand::Together(commands) => commands.iter().any(makes),
        _ => false,
    }
}

#[async_trait]
impl Proposer for Ports {
    async fn write(&self, blocks: Vec<WriteBlock>, patience: Patience<'_>) -> Result<Vec<Written>> {
        self.engine.run_write(blocks, patience).await
    }

    async fn hold_writes(&self, table: TableId) -> Result<HeldWrites> {
        let held = self.engine.door(table).write_owned().await;
        Ok(Box::new(held) as HeldWrites)
    }

    async fn ddl(&self, command: CatalogCommand) -> Result<CatalogEffect> {
        // What gives space and memory back is always taken, a shorter retention too; other commands bring no rows, so they need
        // room on the disk alone.
        if makes(&command) {
            self.engine.gate.has_space()?
        } else {
            self.engine.gate.open()?
        }
        self.engine.detached(async move |engine| engine.run_ddl(command).await).await
    }

    async fn truncate(&self, table: TableId) -> Result<()> {
        self.engine.poison.check()?;
        self.engine.detached(async move |engine| engine.run_truncate(table).await).await
    }

    async fn change_partitions(&self, table: TableId, which: Partitions, change: PartitionChange) -> Result<()> {
        self.engine.poison.check()?;
        self.engine
            .detached(async move |engine| match change {
                PartitionChange::Drop | PartitionChange::Detach => {
                    engine.run_take_partitions(table, &which, change).await
                }
                PartitionChange::Attach => engine.run_aside(table, &which, Aside::Attach).await,
                PartitionChange::DropDetached => engine.run_aside(table, &which, Aside::Drop).await,
            })
            .await
    }

    async fn unstage(&self, table: TableId, label: u128) -> Result<()> {
        self.engine.poison.check()?;
        self.engine.detached(async move |engine| engine.run_unstage(table, label).await).await
    }

    async fn settle(&self, table: TableId, rows: Settle) -> Result<Box<dyn Settled>> {
        self.engine.poison.check()?;
        self.engine
            .detached(async move |engine| engine.run_settle(table, rows).await.map(|settled| Box::new(settled) as _))
            .await
    }

    fn has_room(&self, commands: &[(GroupId, Rewrite)]) -> Result<()> {
        self.engine.has_room(commands)
    }

    async fn rewrite(&self, tenant: TenantId, commands: Vec<(GroupId, Rewrite)>) -> Result<Vec<Result<bool>>> {
        self.engine.poison.check()?;
        self.engine.detached(async move |engine| Ok(engine.run_rewrites(tenant, commands).await)).await
    }

    async fn move_parts(&self, group: GroupId, moved: Move) -> Result<bool> {
        self.engine.poison.check()?;
        self.engine.detached(async move |engine| engine.run_move(group, moved).await).await
    }

    fn stop_merges(&self, table: TableId, which: Merges, stopped: bool) -> Result<()> {
        self.engine.stopped.set(Some(table), which, stopped);
        Ok(())
    }

    fn are_stopped(&self, table: TableId, which: Merges) -> bool {
        self.engine.stopped.has(table, which)
    }

    fn doubts(&self, now: UnixNanos) -> bool {
        self.engine.doubts(now)
    }

    fn admission(&self) -> Result<()> {
        self.engine.gate.admission()
    }

    fn patient_admission(&self) -> Result<()> {
        self.engine.gate.patient_admission()
    }
}

impl SnapshotSource for Ports {
    fn snapshot(&self, tenant: TenantId, table: TableId) -> Result<Arc<dyn TableSnapshot>> {
        self.engine.table_snapshot(tenant, table)
    }

    fn parts(&self) -> Vec<PartInfo> {
        self.engine.data.iter().filter_map(|g| g.data.as_ref()).flat_map(|d| d.store.parts()).collect()
    }

    fn parts_of(&self, table: TableId) -> Vec<PartInfo> {
        self.engine.data.iter().filter_map(|g| g.data.as_ref()).flat_map(|d| d.store.parts_of(table)).collect()
    }

    fn verify_part(&self, part: PartId, depth: Verify) -> Result<()> {
        self.engine.group(part.group)?.data()?.store.verify(part, depth)
    }

    fn merges(&self) -> Vec<MergeInfo> {
        self.engine.data.iter().filter_map(|g| g.data.as_ref()).flat_map(|d| d.store.merges()).collect()
    }

    fn hindrance(&self, table: TableId) -> Option<Error> {
        let mut stores = self.engine.data.iter().filter_map(|g| g.data.as_ref());
        let has_no_memory = || stores.any(|d| d.store.standing(table, &[]).no_memory).then(waits_for_memory);
        self.engine.is_stuck(table).then(waits_for_room).or_else(has_no_memory)
    }

    fn detached_parts(&self) -> Vec<PartInfo> {
        let all = self.engine.data.iter().filter_map(|g| g.data.as_ref()).flat_map(|d| d.store.aside());
        all.filter(|(label, _)| *label == 0).map(|(_, part)| part).collect()
    }

    fn column_sizes(&self, tenant: TenantId, table: TableId) -> Vec<ColumnSize> {
        let stores = self.engine.data.iter().filter_map(|g| g.data.as_ref());
        stores.flat_map(|d| d.store.column_sizes(tenant, table)).collect()
    }

    fn last_arrival(&self) -> u64 {
        self.engine.data.iter().filter_map(|g| g.data.as_ref()).map(|d| d.store.last_arrival()).max().unwrap_or(0)
    }

    fn only_group(&self, tenant: TenantId, table: TableId) -> Option<GroupId> {
        // Rows are not counted where they share a part with another tenant's.
        let mut with_rows = self.engine.data.iter().filter(|group| {
            group.data.as_ref().is_some_and(|d| d.store.totals(tenant, table).is_none_or(|(rows, _)| rows > 0))
        });
        let first = with_rows.next()?.id;
        with_rows.next().is_none().then_some(first)
    }

    fn tenants(&self, table: TableId) -> BTreeSet<TenantId> {
        self.engine.data.iter().filter_map(|g| g.data.as_ref()).flat_map(|d| d.store.tenants(table)).collect()
    }

    fn totals(&self, tenant: TenantId, table: TableId) -> Option<(u64, u64)> {
        self.engine.summed(|store| store.totals(tenant, table))
    }

    fn totals_of_all(&self, table: TableId) -> Option<(u64, u64)> {
        self.engine.summed(|store| store.totals_of_all(table))
    }
}
