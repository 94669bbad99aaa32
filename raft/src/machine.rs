//! The state machine that openraft drives, for both kinds of group.
//!
//! Invariant: `apply` answers an entry only after its effect is visible to this node's readers; a state machine that
//! cannot apply an entry stops the node, because going on would make replicas differ.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures::{Stream, StreamExt};
use olly_env::DiskError;
use olly_storage::shard::Lane;
use olly_types::{Code, Error};
use openraft::storage::{EntryResponder, RaftStateMachine};
use openraft::type_config::alias::SnapshotOf;
use openraft::{OptionalSend, RaftSnapshotBuilder};
use parking_lot::Mutex;

use crate::catalog_machine::CatalogMachine;
use crate::data_machine::{DataMachine, PartSource};
use crate::log_store::LogStore;
use crate::poison::Poison;
use crate::types::{LogId, Outcome, Payload, SnapshotMeta, StoredMembership, Types};
use crate::workers::Workers;

/// How often a snapshot is taken in again for lack of descriptors, and the time in between.
const INSTALL_TRIES: u32 = 60;
const INSTALL_PAUSE: Duration = Duration::from_secs(1);

/// A snapshot as it goes to another node: the catalog's state or a shard's manifest, and where its parts can be read.
#[derive(Clone)]
pub(crate) struct SnapshotBody {
    pub(crate) bytes: Bytes,
    /// None for the catalog, whose snapshot is complete in itself.
    pub(crate) parts: Option<Arc<dyn PartSource>>,
}

pub(crate) type Snapshot = SnapshotOf<Types, SnapshotBody>;

/// What the group is.
#[derive(Clone)]
pub(crate) enum Kind {
    Catalog(Arc<Mutex<CatalogMachine>>),
    Data(DataMachine),
}

/// One group's state machine. Clones share it.
#[derive(Clone)]
pub(crate) struct Machine {
    kind: Kind,
    log: LogStore,
    workers: Arc<Workers>,
    poison: Poison,
}

impl Machine {
    pub(crate) fn new(kind: Kind, log: LogStore, workers: Arc<Workers>, poison: Poison) -> Machine {
        Machine { kind, log, workers, poison }
    }

    fn apply_one(&mut self, id: LogId, payload: &Payload) -> io::Result<Outcome> {
        let outcome = match (&mut self.kind, payload) {
            (Kind::Catalog(m), Payload::Blank) => {
                m.lock().apply_blank(id);
                Outcome::Done
            }
            (Kind::Catalog(m), Payload::Membership(membership)) => {
                m.lock().apply_membership(id, membership.clone());
                Outcome::Done
            }
            (Kind::Catalog(m), Payload::Normal(proposal)) => m.lock().apply(id, proposal)?,
            (Kind::Data(m), Payload::Blank) => m.apply_blank(id)?,
            (Kind::Data(m), Payload::Membership(membership)) => m.apply_membership(id, membership.clone())?,
            (Kind::Data(m), Payload::Normal(proposal)) => m.apply(id, proposal)?,
        };
        self.log.applied(id.index);
        Ok(outcome)
    }

    fn fail(&self, e: io::Error) -> io::Error {
        self.poison.set(&e);
        e
    }

    async fn install(&self, body: &SnapshotBody) -> io::Result<()> {
        match &self.kind {
            Kind::Catalog(machine) => {
                let write = machine.lock().writer(body.bytes.clone());
                match self.workers.run(Lane::Flush, write).await {
                    Ok(Ok(())) => machine.lock().load(&body.bytes),
                    Ok(Err(e)) => Err(e),
                    Err(unanswered) => Err(io::Error::other(unanswered)),
                }
            }
            Kind::Data(machine) => {
                let (machine, body) = (machine.clone(), body.clone());
                let made = self.workers.run(Lane::Flush, move || machine.install_snapshot(&body)).await;
                made.unwrap_or_else(|unanswered| Err(io::Error::other(unanswered)))
            }
        }
    }

    async fn snapshot(&self) -> io::Result<Snapshot> {
        match &self.kind {
            Kind::Catalog(machine) => {
                let ((meta, bytes), write) = {
                    let machine = machine.lock();
                    let frozen = machine.freeze();
                    let write = machine.writer(frozen.1.clone());
                    (frozen, write)
                };
                match self.workers.run(Lane::Flush, write).await.map_err(io::Error::other)? {
                    Ok(()) => machine.lock().keep(meta, bytes),
                    // The one before stays in force, and the log that it does not cover.
                    Err(e) if passes(&e) => tracing::warn!(error = %e, "the catalog's snapshot waits"),
                    Err(e) => return Err(e),
                }
                let none = || SnapshotMeta { last_log_id: None, last_membership: StoredMembership::default() };
                let (meta, bytes) = machine.lock().current().unwrap_or_else(|| (none(), Bytes::new()));
                Ok(Snapshot { meta, snapshot: SnapshotBody { bytes, parts: None } })
            }
            Kind::Data(machine) => {
                let machine = machine.clone();
                let made = self.workers.run(Lane::Flush, move || machine.make_snapshot()).await;
                let (meta, body) = made.map_err(io::Error::other)??;
                Ok(Snapshot { meta, snapshot: body })
            }
        }
    }
}

/// Whether a file was not written for lack of space or descriptors.
fn passes(e: &io::Error) -> bool {
    e.get_ref().and_then(|e| e.downcast_ref::<DiskError>()).is_some_and(|e| e.is_full() || e.no_descriptor())
}

/// Whether the catalog's file or a shard found no descriptor.
fn lacks_descriptor(e: &io::Error) -> bool {
    e.get_ref().is_some_and(|e| {
        e.downcast_ref::<DiskError>().is_some_and(DiskError::no_descriptor)
            || e.downcast_ref::<Error>().is_some_and(|e| e.code == Code::CannotOpenFile)
    })
}

impl RaftSnapshotBuilder<Types> for Machine {
    type SnapshotData = SnapshotBody;

    async fn build_snapshot(&mut self) -> Result<Snapshot, io::Error> {
        self.snapshot().await.map_err(|e| self.fail(e))
    }
}

impl RaftStateMachine<Types> for Machine {
    type SnapshotData = SnapshotBody;
    type SnapshotBuilder = Machine;

    async fn applied_state(&mut self) -> Result<(Option<LogId>, StoredMembership), io::Error> {
        match &self.kind {
            Kind::Catalog(m) => Ok(m.lock().applied_state()),
            Kind::Data(m) => m.applied_state(),
        }
    }

    async fn apply<Strm>(&mut self, mut entries: Strm) -> Result<(), io::Error>
    where
        Strm: Stream<Item = Result<EntryResponder<Types>, io::Error>> + Unpin + OptionalSend,
    {
        while let Some(next) = entries.next().await {
            let (entry, responder) = next.map_err(|e| self.fail(e))?;
            let outcome = self.apply_one(entry.log_id, &entry.payload).map_err(|e| self.fail(e))?;
            if let Some(responder) = responder {
                responder.send(outcome);
            }
        }
        Ok(())
    }

    async fn get_snapshot_builder(&mut self) -> Machine {
        self.clone()
    }

    async fn install_snapshot(&mut self, meta: &SnapshotMeta, body: SnapshotBody) -> Result<(), io::Error> {
        let mut installed = self.install(&body).await;
        // To openraft every error is the end of the group.
        for _ in 0..INSTALL_TRIES {
            if !installed.as_ref().is_err_and(lacks_descriptor) {
                break;
            }
            tokio::time::sleep(INSTALL_PAUSE).await;
            installed = self.install(&body).await;
        }
        installed.map_err(|e| self.fail(e))?;
        if let Some(id) = &meta.last_log_id {
            self.log.applied(id.index);
        }
        Ok(())
    }

    async fn get_current_snapshot(&mut self) -> Result<Option<Snapshot>, io::Error> {
        Ok(match &self.kind {
            Kind::Catalog(m) => {
                let current = m.lock().current();
                current.map(|(meta, bytes)| Snapshot { meta, snapshot: SnapshotBody { bytes, parts: None } })
            }
            Kind::Data(m) => m.current_snapshot()?.map(|(meta, snapshot)| Snapshot { meta, snapshot }),
        })
    }
}
