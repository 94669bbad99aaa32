//! DDL: the catalog first, then every data group (DESIGN D20).
//!
//! Invariant: once DDL has returned, every data group knows what the catalog says; what a crash left half done is the
//! difference between the two, and is proposed again at the next start.

use std::collections::BTreeMap;
use std::sync::Arc;

use olly_catalog::{CatalogState, Stamped, decode_command, encode_command};
use olly_types::catalog::{CatalogCommand, CatalogEffect, is_shared_table};
use olly_types::command::{Aside, Command};
use olly_types::partition::{PartitionChange, Partitions};
use olly_types::{Code, Error, LogIndex, Result, TableId, TableSchema};

use crate::engine::Engine;
use crate::rewrite::{LOOK, LOOKS_OF_DDL, LOOKS_WITHOUT_ROOM, waits_for_room};
use crate::types::{Outcome, Proposal};

/// How many times DDL looks whether old definitions are gone: for five seconds.
const LOOKS_AT_DEFINITIONS: u32 = 1_000;

/// Tells what has become of a partition that could not be waited for.
fn not_whole(why: Error) -> Error {
    // Parts stay too, while the manifest has no room for the edit that takes them away.
    why.after("Rows of the partition may be gone, but not all of them are yet: say it again later")
}

/// Tables that a command gives a window of deduplication while they have none. As in ClickHouse it begins empty.
fn windows_opened(state: &CatalogState, command: &CatalogCommand) -> Vec<TableId> {
    // Requests of OTLP are known without a window, and some are always about to be sent again.
    let is_of_otlp = |table: &TableSchema| is_shared_table(&table.database, &table.name);
    match command {
        CatalogCommand::AlterTable { table } if table.has_deduplication_window() && !is_of_otlp(table) => {
            let before = state.table_by_id(table.id);
            before.filter(|t| !t.has_deduplication_window()).map(|t| t.id).into_iter().collect()
        }
        CatalogCommand::Together(commands) => commands.iter().flat_map(|c| windows_opened(state, c)).collect(),
        _ => Vec::new(),
    }
}

/// The new versions of tables that the data groups are told of.
fn new_versions(effect: CatalogEffect) -> Vec<Arc<TableSchema>> {
    match effect {
        CatalogEffect::Altered(table) if table.engine.has_rows() => vec![table],
        CatalogEffect::Several(effects) => effects.into_iter().flat_map(new_versions).collect(),
        _ => Vec::new(),
    }
}

impl Engine {
    /// On a full disk refuses a command whose definitions would keep parts from being dropped: they wait to be written with that.
    fn check_definitions(&self, command: &CatalogCommand) -> Result<()> {
        let Err(full) = self.gate.has_space() else { return Ok(()) };
        let present = self.published.state();
        let mut tables = CatalogState::clone(&present).apply(command).map(new_versions).unwrap_or_default();
        // A retention comes once, at the start, and may be what makes room.
        tables.retain(|table| present.table_by_id(table.id).is_none_or(|before| before.retention == table.retention));
        let mut stores = self.data.iter().filter_map(|group| group.data.as_ref());
        if tables.is_empty() || stores.all(|data| data.store.reserve_holds(&tables)) { Ok(()) } else { Err(full) }
    }

    /// Holds DDL back for a while where it makes definitions faster than the groups forget them. It refuses none: a DROP may be what
    /// lets the flushes go on.
    async fn let_definitions_go(&self) {
        let lags = || self.data.iter().filter_map(|g| g.data.as_ref()).any(|data| data.store.lags_with_definitions());
        let mut look = 0;
        while lags() && self.pause(look, 0, LOOKS_AT_DEFINITIONS).await.is_ok() {
            look += 1;
        }
    }

    /// Proposes to the catalog group alone.
    pub(crate) async fn propose_catalog(&self, mut command: CatalogCommand) -> Result<CatalogEffect> {
        let proposed_at = self.catalog.now();
        command.stamp(proposed_at);
        let stamped = Stamped { proposed_at, command };
        let bytes = encode_command(&stamped)?;
        // The log stops its group at a record that it does not take.
        let most = self.catalog.log.max_entry();
        if bytes.len() > most {
            let text = format!("The definition has {} bytes, at most {most} are possible", bytes.len());
            return Err(Error::new(Code::LimitExceeded, text));
        }
        // A query may make a type whose text cannot be read. In the log it would stop every node, at each start again.
        if let Err(e) = decode_command(&bytes) {
            return Err(Error::new(Code::BadArguments, format!("The definition cannot be stored: {}", e.message)));
        }
        self.published.check_room(&stamped.command, bytes.len(), self.options.budget.limit())?;
        match self.catalog.propose(Proposal::from_bytes(bytes.into())).await? {
            Outcome::Catalog(result) => result,
            other => Err(Error::new(Code::LogicalError, format!("The catalog answered {other:?}"))),
        }
    }

    /// One DDL command, through the catalog and all data groups.
    pub(crate) async fn run_ddl(&self, command: CatalogCommand) -> Result<CatalogEffect> {
        let _one_at_a_time = self.ddl.lock().await;
        self.let_definitions_go().await;
        self.check_definitions(&command)?;
        // Before the catalog, so that no crash leaves a window with what it must not know.
        for table in windows_opened(&self.published.state(), &command) {
            self.everywhere(|| Command::ForgetIds { table, partition: None }).await?;
        }
        let effect = self.propose_catalog(command).await?;
        let mut told = vec![&effect];
        while let Some(effect) = told.pop() {
            match effect {
                CatalogEffect::None | CatalogEffect::Database => {}
                CatalogEffect::Created(schema) | CatalogEffect::Altered(schema) => {
                    if schema.engine.has_rows() {
                        self.everywhere(|| Command::RegisterSchema(schema.clone())).await?;
                    }
                }
                CatalogEffect::Dropped(tables) => {
                    for table in tables {
                        self.everywhere(|| Command::DropTable(*table)).await?;
                        self.stopped.forget(*table);
                        self.truncated.lock().remove(table);
                    }
                    // All that nobody has: a late write may have made one for a table that was dropped before.
                    self.doors.lock().retain(|_, door| Arc::strong_count(door) > 1);
                }
                CatalogEffect::Several(effects) => told.extend(effects.iter().rev()),
            }
        }
        Ok(effect)
    }

    /// Removes a table's rows in all groups.
    pub(crate) async fn run_truncate(&self, table: TableId) -> Result<()> {
        // Behind a mutation, which would else bring only the rows that it stages later. One that lacks room may be waiting for this.
        let full = async {
            while self.gate.has_space().is_ok() && !self.is_stuck(table) {
                tokio::time::sleep(LOOK).await;
            }
        };
        let turn = tokio::select! {
            biased;
            turn = self.turn(table) => Some(turn),
            () = full => None,
        };
        // What was detached is no row of the table, also if that was while this waited.
        let aside: Vec<_> = self.data.iter().filter_map(|g| g.data.as_ref()).flat_map(|d| d.store.aside()).collect();
        if aside.iter().any(|(label, part)| *label == 0 && part.table == table) {
            return self.run_take_partitions(table, &Partitions::All, PartitionChange::Drop).await;
        }
        let _one_at_a_time = self.ddl.lock().await;
        if self.published.state().table_by_id(table).is_none() {
            return Err(Error::table_gone(table));
        }
        if turn.is_none() {
            self.truncated.lock().insert(table);
        }
        self.everywhere(|| Command::Truncate(table)).await
    }

    /// Removes the rows of some partitions in all groups, or sets them aside: what is in memory becomes parts first.
    pub(crate) async fn run_take_partitions(
        &self,
        table: TableId,
        which: &Partitions,
        change: PartitionChange,
    ) -> Result<()> {
        // Rows that a statement from before the start brings would else come behind this.
        self.replayed(table).await?;
        let _one_at_a_time = self.ddl.lock().await;
        if self.published.state().table_by_id(table).is_none() {
            return Err(Error::table_gone(table));
        }
        let partition = match which {
            Partitions::None => return Ok(()),
            Partitions::Named(name) | Partitions::Within(name, _) => Some(name),
            Partitions::All | Partitions::Part(_) => None,
        };
        // It gives no room back, and would stop half done where rows in memory find none.
        if change == PartitionChange::Detach {
            self.gate.has_space()?;
        }
        self.everywhere(|| Command::Flush { table }).await?;
        let applied = self.data.iter().map(|g| Ok(g.data()?.store.applied().0.map_or(LogIndex(0), |at| at.index)));
        let flushed_up_to = applied.collect::<Result<Vec<_>>>()?;
        let mut last_taken = 0;
        for look in 0.. {
            let (mut whole, mut told) = (true, Vec::new());
            // All groups at each look: on a full disk the parts of one make the room that the flush of another waits for.
            for (group, until) in self.data.iter().zip(&flushed_up_to) {
                let (parts, more) = group.data()?.store.partition(table, which, *until);
                whole &= parts.is_empty() && !more;
                if !parts.is_empty() {
                    let command = match change {
                        PartitionChange::Detach => Command::SetAside { table, parts, aside: Aside::Detach },
                        _ => Command::DropParts { table, parts },
                    };
                    told.push(group.command(command));
                    last_taken = look;
                }
            }
            // At once, so that a kill seldom comes between them.
            for outcome in futures::future::join_all(told).await {
                outcome?;
            }
            if whole {
                break;
            }
            // All other DDL waits meanwhile, also that which would make room.
            if look >= last_taken + LOOKS_WITHOUT_ROOM && self.is_stuck(table) {
                return Err(not_whole(waits_for_room()));
            }
            self.pause(look, last_taken + LOOKS_WITHOUT_ROOM, LOOKS_OF_DDL).await.map_err(not_whole)?;
        }
        // Last, so that no row goes whose request is still known: who loads the partition again would store nothing.
        self.everywhere(|| Command::ForgetIds { table, partition: partition.cloned() }).await
    }

    /// One command in all data groups, at once.
    pub(crate) async fn everywhere(&self, command: impl Fn() -> Command) -> Result<()> {
        let all = self.data.iter().map(|group| group.command(command()));
        for outcome in futures::future::join_all(all).await {
            if let Outcome::Refused(e) = outcome? {
                return Err(e);
            }
        }
        Ok(())
    }

    /// Proposes what the data groups lack of the catalog: missing tables and versions, tables that are gone.
    pub(crate) async fn reconcile(&self) -> Result<()> {
        let _one_at_a_time = self.ddl.lock().await;
        let state = self.published.state();
        for group in &self.data {
            let known: BTreeMap<TableId, _> = group.data()?.store.tables().into_iter().collect();
            for table in state.tables().filter(|t| t.engine.has_rows()) {
                if known.get(&table.id).is_none_or(|version| *version < table.version) {
                    tracing::info!(group = %group.id, table = %table.name, "a table is registered that a crash left out");
                    group.command(Command::RegisterSchema(table.clone())).await?;
                }
            }
            for table in known.keys().filter(|id| state.table_by_id(**id).is_none()) {
                tracing::info!(group = %group.id, %table, "a table is dropped that a crash left behind");
                group.command(Command::DropTable(*table)).await?;
            }
        }
        Ok(())
    }

    /// Drops rows that wait for a rewrite which a crash has prevented.
    pub(crate) async fn forget_staged(&self) -> Result<()> {
        for group in &self.data {
            for table in group.data()?.store.staged() {
                tracing::info!(group = %group.id, %table, "rows are dropped that a crash has left staged");
                group.command(Command::SetAside { table, parts: Vec::new(), aside: Aside::Forget }).await?;
            }
        }
        Ok(())
    }
}
