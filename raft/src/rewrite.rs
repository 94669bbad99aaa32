//! Mutations: rows of parts go and others come in their place, by one command in the log for each group.
//!
//! Invariant: who evaluates conditions over the parts of a table finds them again when it names their rows: while a [`Quiet`] is
//! there this node proposes no merge and no drop of them (behind [`Settled::free_later_rows`]: of those that were there by then),
//! and a command that comes too late all the same has no effect.

use std::collections::HashMap;
use std::sync::Arc;
use std::sync::atomic::Ordering::SeqCst;
use std::time::Duration;

use futures::future::join_all;
use olly_storage::shard::{Kept, room_to_rewrite};
use olly_types::command::{Aside, Command, Move, Rewrite, Staging};
use olly_types::limits::REWRITE_BYTES;
use olly_types::partition::Partitions;
use olly_types::port::{PartInfo, Settle, Settled};
use olly_types::rows::RowSet;
use olly_types::{Class, Code, Error, GroupId, PartId, Result, TableId, TenantId};
use tokio::sync::{Semaphore, SemaphorePermit};

use crate::data_machine::Store;
use crate::engine::Engine;
use crate::group::{Group, shutting_down};
use crate::types::Outcome;

/// How often jobs are looked at, and how many times at most: an hour, which a merge may take.
pub(crate) const LOOK: Duration = Duration::from_millis(5);
const LOOKS: u32 = 720_000;
/// The same while all other DDL waits: a minute.
pub(crate) const LOOKS_OF_DDL: u32 = 12_000;
/// The same while nothing is changed yet and the disk is full: what expires is not dropped meanwhile, and would make room.
pub(crate) const LOOKS_WITHOUT_ROOM: u32 = 1_000;

/// What is left of [`REWRITE_BYTES`], and who waits for it.
pub(crate) struct RewriteRoom {
    left: Semaphore,
    /// Who waits holds a clone, so that one who is cancelled counts no more.
    waiters: Arc<()>,
}

impl Default for RewriteRoom {
    fn default() -> RewriteRoom {
        RewriteRoom { left: Semaphore::new(REWRITE_BYTES as usize), waiters: Arc::default() }
    }
}

impl RewriteRoom {
    /// Waits for so many bytes, or for all that there are.
    async fn take(&self, bytes: u64) -> Result<SemaphorePermit<'_>> {
        let _waits = Arc::clone(&self.waiters);
        self.left.acquire_many(bytes.min(REWRITE_BYTES) as u32).await.map_err(|_| shutting_down())
    }

    /// Bytes that are taken, or put by for the first who waits.
    pub(crate) fn used(&self) -> u64 {
        REWRITE_BYTES.saturating_sub(self.left.available_permits() as u64)
    }

    pub(crate) fn waiting(&self) -> u64 {
        Arc::strong_count(&self.waiters) as u64 - 1
    }
}

/// A rewrite that is in the log.
struct Told {
    group: GroupId,
    table: TableId,
    /// Those that it takes rows of.
    parts: Vec<PartId>,
    staging: Staging,
    /// Rows that wait under its label once it is done, where it brings some there.
    staged_rows: Option<u64>,
}

/// The rows of a table that wait under the label to which a rewrite brings more; None where it stages none.
fn staged_rows(store: &dyn Store, table: TableId, staging: Staging) -> Option<u64> {
    let Staging::Under(label) = staging else { return None };
    let own = store.aside().into_iter().filter(|(own, part)| *own == label && part.table == table);
    Some(own.map(|(_, part)| part.rows).sum())
}

fn bytes_of(rewrite: &Rewrite) -> u64 {
    let bits: u64 = rewrite.taken.iter().map(|(_, rows)| rows.bytes().len() as u64).sum();
    bits + rewrite.rows.iter().map(|s| s.batch.memory_bytes()).sum::<u64>()
}

/// The error of who waits no longer for a rewrite that is in the log. Rows that were only staged go with their statement.
fn still_to_come(staging: Staging, e: Error) -> Error {
    if e.code != Code::NotEnoughSpace || matches!(staging, Staging::Under(_)) {
        return e;
    }
    Error { class: Class::Reject, ..e.after("The rows will be changed when there is room: do not send it again") }
}

/// What is told of a table that [`Engine::is_stuck`].
pub(crate) fn waits_for_room() -> Error {
    let text = "A mutation or partition statement of the table waits for room on the disk, and will be done when there is some. \
                Free space, drop partitions, or TRUNCATE or DROP the table";
    Error::retry(Code::NotEnoughSpace, text)
}

/// The same where it is memory that its job lacks.
pub(crate) fn waits_for_memory() -> Error {
    let text = "A mutation or partition statement of the table waits for memory to write its parts, and will be done when there is some. \
                End large queries, drop large dictionaries or temporary tables, or give the server more with --memory";
    Error::retry(Code::MemoryLimitExceeded, text)
}

/// While it is there the table's parts stay.
pub(crate) struct Quiet {
    stores: Vec<Arc<dyn Store>>,
    table: TableId,
    /// Mutations of a table come one after the other.
    _turn: tokio::sync::OwnedMutexGuard<()>,
}

impl Settled for Quiet {
    fn free_later_rows(&self) {
        self.stores.iter().for_each(|store| store.settle(self.table, Kept::Present));
    }
}

impl Drop for Quiet {
    fn drop(&mut self) {
        self.stores.iter().for_each(|store| store.settle(self.table, Kept::None));
    }
}

impl Engine {
    /// Waits for the mutations of a table that came earlier; later ones wait until the answer is dropped.
    pub(crate) async fn turn(&self, table: TableId) -> tokio::sync::OwnedMutexGuard<()> {
        let turn = {
            let mut turns = self.mutations.lock();
            turns.retain(|_, turn| Arc::strong_count(turn) > 1);
            Arc::clone(turns.entry(table).or_default())
        };
        turn.lock_owned().await
    }

    fn was_truncated(&self, table: TableId) -> bool {
        self.truncated.lock().contains(&table)
    }

    /// Waits until commands from before the start have changed a table's rows. Not where they lack room: who waits may be about to
    /// make some.
    pub(crate) async fn replayed(&self, table: TableId) -> Result<()> {
        let changes = |g: &Arc<Group>| g.data.as_ref().is_some_and(|d| d.store.is_changing(table, g.replayed));
        self.until(|| !self.data.iter().any(changes) || self.gate.has_space().is_err(), LOOKS).await
    }

    /// Waits until rows of a table are in parts that nothing takes.
    pub(crate) async fn run_settle(&self, table: TableId, rows: Settle) -> Result<Quiet> {
        if self.published.state().table_by_id(table).is_none() {
            return Err(Error::table_gone(table));
        }
        let turn = self.turn(table).await;
        if self.was_truncated(table) {
            // That TRUNCATE has the lock until it has reached all groups.
            let _ended = self.ddl.lock().await;
            self.truncated.lock().remove(&table);
        }
        let stores = self.data.iter().map(|g| Ok(Arc::clone(&g.data()?.store))).collect::<Result<Vec<_>>>()?;
        stores.iter().for_each(|store| store.settle(table, Kept::All));
        let quiet = Quiet { stores, table, _turn: turn };
        if rows == Settle::AllRows {
            self.everywhere(|| Command::Flush { table }).await?;
        }
        for store in &quiet.stores {
            let tried = || {
                let standing = store.standing(table, &[]);
                !standing.jobs || standing.no_room
            };
            // Jobs may fit into the reserve of a full disk, so they get some time.
            self.until(tried, LOOKS_WITHOUT_ROOM).await?;
            // A flush that did not fit is waited for only if there is room by now.
            self.until(|| !store.standing(table, &[]).jobs, 0).await?;
        }
        Ok(quiet)
    }

    /// Whether something that changes a table's rows waits for room.
    pub(crate) fn is_stuck(&self, table: TableId) -> bool {
        self.data.iter().filter_map(|g| g.data.as_ref()).any(|d| d.store.standing(table, &[]).stuck)
    }

    /// See [`olly_types::port::Proposer::has_room`]. A group that is done gives its room back, so the largest need counts.
    pub(crate) fn has_room(&self, commands: &[(GroupId, Rewrite)]) -> Result<()> {
        for (group, rewrite) in commands {
            let known = self.group(*group)?.data()?.store.parts_of(rewrite.table);
            let known: HashMap<PartId, &PartInfo> = known.iter().map(|part| (part.id, part)).collect();
            let sizes = |(id, rows): &(PartId, RowSet)| known.get(id).map(|p| (p.bytes_on_disk, p.rows, rows.len()));
            self.gate.has_room_to_rewrite(room_to_rewrite(rewrite.taken.iter().filter_map(sizes)))?;
        }
        Ok(())
    }

    /// Does the rewrites of a statement, as [`olly_types::port::Proposer::rewrite`] says.
    pub(crate) async fn run_rewrites(&self, tenant: TenantId, commands: Vec<(GroupId, Rewrite)>) -> Vec<Result<bool>> {
        let (mut commands, mut told) = (commands.into_iter().peekable(), Vec::new());
        while let Some(first) = commands.next() {
            let (mut bytes, mut some) = (bytes_of(&first.1), vec![first]);
            while let Some(next) = commands.next_if(|(_, own)| bytes + bytes_of(own) <= REWRITE_BYTES) {
                bytes += bytes_of(&next.1);
                some.push(next);
            }
            match self.tell(tenant, some, bytes).await {
                Ok(answers) => told.extend(answers),
                Err(e) => {
                    told.push(Err(e));
                    break;
                }
            }
        }
        let ended = |told: Result<Option<Told>>| async move {
            match told? {
                Some(told) => self.rewritten(told).await,
                None => Ok(false),
            }
        };
        join_all(told.into_iter().map(ended)).await
    }

    /// Puts rewrites of so many bytes into the log; None for one that is refused. All that can fail beforehand is done for all of them
    /// before the first is proposed: a disk that fills in between would leave a statement half done.
    async fn tell(
        &self,
        tenant: TenantId,
        commands: Vec<(GroupId, Rewrite)>,
        bytes: u64,
    ) -> Result<Vec<Result<Option<Told>>>> {
        let _room = self.rewrite_room.take(bytes).await?;
        if commands.iter().any(|(_, own)| own.staging != Staging::None && self.was_truncated(own.table)) {
            return Ok(commands.iter().map(|_| Ok(None)).collect());
        }
        let (mut proposals, mut needs_room) = (Vec::with_capacity(commands.len()), false);
        for (id, rewrite) in commands {
            let group = self.group(id)?;
            // What only drops whole parts gives space back; all else must fit before it is in the log.
            let store = &group.data()?.store;
            let known = store.parts_of(rewrite.table);
            let whole = |(id, rows): &(PartId, RowSet)| known.iter().any(|p| p.id == *id && rows.len() >= p.rows);
            needs_room |= !rewrite.rows.is_empty() || !rewrite.taken.iter().all(whole);
            let parts = rewrite.taken.iter().map(|(part, _)| *part).collect();
            let (table, staging) = (rewrite.table, rewrite.staging);
            let coming: u64 = rewrite.rows.iter().map(|s| s.batch.rows as u64).sum();
            let staged_rows = staged_rows(&**store, table, staging).map(|there| there + coming);
            let told = Told { group: id, table, parts, staging, staged_rows };
            let pass = group.passed.pass();
            proposals.push((group, pass, group.proposal(tenant, Command::Rewrite(rewrite))?, told));
        }
        if needs_room {
            self.gate.has_space()?;
        }
        self.rewrites.fetch_add(1, SeqCst);
        let mut proposed = Vec::with_capacity(proposals.len());
        for (group, pass, proposal, told) in proposals {
            proposed.push(async move {
                let outcome = group.propose(proposal).await;
                drop(pass);
                outcome.map(|outcome| (!matches!(outcome, Outcome::Refused(_))).then_some(told))
            });
        }
        Ok(join_all(proposed).await)
    }

    /// Waits until queries see a rewrite, however long those before it take: it will be done, and who heard of an error would send
    /// it again. Only an hour on a full disk ends the wait, since what expires is not dropped meanwhile. False: its rows were
    /// staged, and went with those of the table.
    async fn rewritten(&self, told: Told) -> Result<bool> {
        let store = &self.group(told.group)?.data()?.store;
        let done = || {
            let standing = store.standing(told.table, &told.parts);
            !standing.taken && (told.staging == Staging::None || !standing.changes)
        };
        let mut look: u32 = 0;
        while !done() {
            self.pause(look, LOOKS, u32::MAX).await.map_err(|e| still_to_come(told.staging, e))?;
            look = LOOKS.min(look + 1);
        }
        if store.standing(told.table, &told.parts).there {
            let text = "The rows were not changed: a part of the table is damaged (the log names it)";
            return Err(Error::new(Code::CorruptedData, text));
        }
        if staged_rows(&**store, told.table, told.staging) >= told.staged_rows {
            return Ok(true);
        }
        if self.was_truncated(told.table) || self.published.state().table_by_id(told.table).is_none() {
            return Ok(false);
        }
        // The claim would take the old rows away, and bring only some of the new ones.
        Err(Error::new(
            Code::CorruptedData,
            "The rows were not changed: some new ones cannot be written (the log says why)",
        ))
    }

    /// Does a move from table to table. False: a part of it or what was staged for it is no more, and nothing has changed.
    pub(crate) async fn run_move(&self, group: GroupId, moved: Move) -> Result<bool> {
        let group = self.group(group)?;
        let (from, into, parts) = (moved.from, moved.into, moved.parts.clone());
        if self.was_truncated(into) {
            return Ok(false);
        }
        self.rewrites.fetch_add(1, SeqCst);
        if let Outcome::Refused(_) = group.command(Command::Move(moved)).await? {
            return Ok(false);
        }
        let store = &group.data()?.store;
        self.until(|| !store.standing(from, &parts).taken && !store.standing(into, &[]).changes, LOOKS).await?;
        Ok(true)
    }

    /// Brings back what was detached of some partitions, or drops it.
    pub(crate) async fn run_aside(&self, table: TableId, which: &Partitions, aside: Aside) -> Result<()> {
        if aside == Aside::Attach {
            self.gate.has_space()?;
        }
        self.change_aside(table, aside, &|label, part| label == 0 && which.has(&part.partition, part.id)).await?;
        let left = |(label, part): &(u128, PartInfo)| {
            *label == 0 && part.table == table && which.has(&part.partition, part.id)
        };
        for group in &self.data {
            if group.data()?.store.aside().iter().any(left) {
                let text =
                    "A part stayed detached: it is damaged (then the log names it), or was detached again meanwhile";
                return Err(Error::new(Code::CorruptedData, text));
            }
        }
        Ok(())
    }

    /// Drops what waits under a label.
    pub(crate) async fn run_unstage(&self, table: TableId, label: u128) -> Result<()> {
        self.change_aside(table, Aside::Drop, &|own, _| own == label).await
    }

    /// In all groups at once, so that a kill seldom comes between them.
    async fn change_aside(
        &self,
        table: TableId,
        aside: Aside,
        meant: &(dyn Fn(u128, &PartInfo) -> bool + Sync),
    ) -> Result<()> {
        let mut all = Vec::with_capacity(self.data.len());
        for group in &self.data {
            all.push(self.change_aside_in(group, table, aside, meant));
        }
        join_all(all).await.into_iter().collect()
    }

    async fn change_aside_in(
        &self,
        group: &Group,
        table: TableId,
        aside: Aside,
        meant: &(dyn Fn(u128, &PartInfo) -> bool + Sync),
    ) -> Result<()> {
        let store = &group.data()?.store;
        self.until(|| !store.standing(table, &[]).changes, LOOKS).await?;
        let own = store.aside().into_iter().filter(|(label, part)| part.table == table && meant(*label, part));
        let parts: Vec<PartId> = own.map(|(_, part)| part.id).collect();
        if !parts.is_empty() {
            group.command(Command::SetAside { table, parts, aside }).await?;
            self.until(|| !store.standing(table, &[]).changes, LOOKS).await?;
        }
        Ok(())
    }

    /// Looks until it is done; after `patience` looks no longer on a full disk, where jobs wait for room.
    async fn until(&self, done: impl Fn() -> bool, patience: u32) -> Result<()> {
        self.poison.check()?;
        let mut look = 0;
        while !done() {
            self.pause(look, patience, LOOKS).await?;
            look += 1;
        }
        Ok(())
    }

    /// Waits for the look after this one. There is none from look `most` on, and on a full disk none from `patience` on.
    pub(crate) async fn pause(&self, look: u32, patience: u32, most: u32) -> Result<()> {
        if look >= patience {
            self.gate.has_space()?;
        }
        if look >= most {
            let text = "The table's flushes, merges or mutations take too long. Try again";
            return Err(Error::retry(Code::TimeoutExceeded, text));
        }
        tokio::time::sleep(LOOK).await;
        self.poison.check()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use futures::FutureExt as _;

    #[test]
    fn who_waits_for_room_is_counted_until_it_gives_up() {
        let room = RewriteRoom::default();
        let all = room.take(u64::MAX).now_or_never().unwrap().unwrap();
        assert_eq!((room.used(), room.waiting()), (REWRITE_BYTES, 0));
        let mut next = Box::pin(room.take(1));
        assert!(next.as_mut().now_or_never().is_none());
        assert_eq!(room.waiting(), 1);
        drop(next);
        drop(all);
        assert_eq!((room.used(), room.waiting()), (0, 0));
    }

    #[test]
    fn a_rewrite_that_waits_for_room_is_not_to_be_sent_again() {
        let class = |staging| still_to_come(staging, Error::retry(Code::NotEnoughSpace, "full")).class;
        let classes = [Staging::None, Staging::Claim(1), Staging::Under(1)].map(class);
        assert_eq!(classes, [Class::Reject, Class::Reject, Class::Retry]);
    }
}
