//! A shard's state in memory, under one lock that is never held across I/O.

use super::dedup::Dedup;
use super::types::{Lane, LogPosition, ShardOptions};
use super::versions::OldDefinitions;
use crate::build::merge;
use crate::error::{Error, Result};
use crate::manifest::{MergeEntry, Op, Overtaken, PartEntry, State};
use crate::memtable::{MemBatch, Memtable};
use crate::part::reader::PartReader;
use olly_types::command::{Aside, Staging};
use olly_types::rows::RowSet;
use olly_types::{LogIndex, PartId, SchemaVersion, TableId, TableSchema};
use std::collections::{BTreeMap, BTreeSet, HashSet, VecDeque};
use std::sync::Arc;

/// A memtable that a flush command closed.
pub(crate) struct Frozen {
    pub job: u64,
    pub batches: Vec<Arc<MemBatch>>,
}

pub(crate) struct OpenPart {
    pub entry: PartEntry,
    pub reader: Arc<PartReader>,
    /// What it adds to the memory of a merge.
    pub merge_memory: u64,
    /// A merge of it failed, and not for damage in any of its inputs: it is not merged again before the next start.
    pub unmerged: bool,
}

impl OpenPart {
    pub fn new(entry: PartEntry, reader: Arc<PartReader>) -> OpenPart {
        let merge_memory = merge::input_bytes(&reader);
        OpenPart { entry, reader, merge_memory, unmerged: false }
    }
    /// Whether it is neither damaged nor has failed a merge.
    pub fn is_sound(&self) -> bool {
        !self.reader.is_damaged() && !self.unmerged
    }
    /// Whether a merge can take so many parts like it.
    pub fn may_be_one_of(&self, parts: u64, options: &ShardOptions) -> bool {
        let memory = options.merge_memory.saturating_sub(merge::working_bytes(std::iter::empty()));
        self.merge_memory <= memory / parts && self.is_sound()
    }
}

/// A part that the manifest names and that cannot be read at all: its file is gone, or its header, footer or trailer is
/// damaged. The shard goes on without it; whoever reads the table is told.
pub(crate) struct LostPart {
    pub entry: PartEntry,
    pub error: Error,
}

/// A part whose rows no query sees.
pub(crate) struct AsidePart {
    /// 0: it was detached. Else its rows wait for the command that claims this label.
    pub label: u128,
    pub entry: PartEntry,
    /// None: it cannot be read.
    pub reader: Option<Arc<PartReader>>,
}

pub(crate) struct Table {
    pub schemas: Vec<Arc<TableSchema>>,
    /// No write may set out in this version, or an earlier one.
    pub outdated: Option<SchemaVersion>,
    pub active: Memtable,
    pub frozen: Vec<Frozen>,
    pub parts: BTreeMap<PartId, OpenPart>,
    pub lost: BTreeMap<PartId, LostPart>,
    pub aside: BTreeMap<PartId, AsidePart>,
    /// Rows that entries below it stage are in parts or gone.
    pub staged: u64,
    pub flushed: u64,
    pub truncated: u64,
    pub dropped: Option<u64>,
    /// The last entry that writes to it, of those applied since the start.
    pub named: u64,
}

impl Table {
    /// Nothing but a place for schemas, until the first of them comes.
    pub fn empty() -> Table {
        Table {
            schemas: Vec::new(),
            outdated: None,
            active: Memtable::default(),
            frozen: Vec::new(),
            parts: BTreeMap::new(),
            lost: BTreeMap::new(),
            aside: BTreeMap::new(),
            staged: 0,
            flushed: 0,
            truncated: 0,
            dropped: None,
            named: 0,
        }
    }
    /// The rows in memory, in log order.
    pub fn batches(&self) -> impl Iterator<Item = &Arc<MemBatch>> {
        self.frozen.iter().flat_map(|f| &f.batches).chain(&self.active.batches)
    }
    /// What the rows that wait for their flush count for: see [`MemBatch::weight`].
    pub fn frozen_weight(&self) -> u64 {
        self.frozen.iter().flat_map(|f| &f.batches).map(|b| b.weight).sum()
    }
    /// The readers of all parts, also of those that are set aside.
    pub fn readers(&self) -> impl Iterator<Item = &Arc<PartReader>> {
        self.parts.values().map(|p| &p.reader).chain(self.aside.values().filter_map(|p| p.reader.as_ref()))
    }
    /// A part that can be read, also of those that are set aside.
    pub fn entry(&self, id: PartId) -> Option<&PartEntry> {
        let aside = || self.aside.get(&id).filter(|p| p.reader.is_some()).map(|p| &p.entry);
        self.parts.get(&id).map(|p| &p.entry).or_else(aside)
    }
    pub fn schema(&self) -> Option<&Arc<TableSchema>> {
        self.schemas.last()
    }
    pub fn version(&self, version: SchemaVersion) -> Option<&Arc<TableSchema>> {
        self.schemas.get(self.schemas.binary_search_by_key(&version, |s| s.version).ok()?)
    }
    /// First index of a row that is only in memory.
    pub fn first_index(&self, except: Option<u64>) -> Option<u64> {
        let frozen = self.frozen.iter().filter(|f| Some(f.job) != except);
        let firsts = frozen.flat_map(|f| f.batches.first().map(|b| b.index.0));
        firsts.chain(self.active.first_index()).min()
    }
}

#[derive(Clone)]
pub(crate) enum JobKind {
    Flush {
        schema: Arc<TableSchema>,
    },
    Merge {
        schema: Arc<TableSchema>,
        parts: Vec<PartId>,
    },
    DropParts {
        parts: Vec<PartId>,
    },
    /// The parts become others without some of their rows, and new rows parts of their own.
    Rewrite {
        schema: Arc<TableSchema>,
        parts: Vec<PartId>,
        /// Of each part, the rows that go.
        taken: Arc<[RowSet]>,
        rows: Vec<Arc<MemBatch>>,
        staging: Staging,
    },
    /// Parts are set aside, come back, or go from there.
    SetAside {
        schema: Arc<TableSchema>,
        parts: Vec<PartId>,
        aside: Aside,
    },
    /// The parts leave another table, and what waits under the label in the job's own comes.
    Move {
        from: TableId,
        parts: Vec<PartId>,
        label: u128,
    },
    /// Makes earlier changes of state durable.
    Persist,
}

impl JobKind {
    fn lane(&self) -> Lane {
        match self {
            JobKind::Merge { .. } | JobKind::Rewrite { .. } | JobKind::SetAside { aside: Aside::Attach, .. } => {
                Lane::Merge
            }
            JobKind::Flush { .. }
            | JobKind::DropParts { .. }
            | JobKind::SetAside { .. }
            | JobKind::Move { .. }
            | JobKind::Persist => Lane::Flush,
        }
    }
    /// Parts that it takes from where they are.
    fn takes(&self) -> &[PartId] {
        match self {
            JobKind::Merge { parts, .. }
            | JobKind::DropParts { parts }
            | JobKind::Rewrite { parts, .. }
            | JobKind::SetAside { parts, .. }
            | JobKind::Move { parts, .. } => parts,
            JobKind::Flush { .. } | JobKind::Persist => &[],
        }
    }
    fn staging(&self) -> Staging {
        match self {
            JobKind::Rewrite { staging, .. } => *staging,
            JobKind::Move { label, .. } => Staging::Claim(*label),
            _ => Staging::None,
        }
    }
    /// Whether it changes what is staged: such jobs of a table run one after the other.
    pub fn stages(&self) -> bool {
        self.staging() != Staging::None || matches!(self, JobKind::SetAside { aside: Aside::Forget, .. })
    }
}

pub(crate) struct Job {
    pub id: u64,
    pub index: u64,
    /// When the command was proposed.
    pub time: i64,
    pub table: TableId,
    pub kind: JobKind,
    pub running: bool,
    /// Why it could not be done the last time.
    pub failed: Option<Failure>,
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Failure {
    NoRoom,
    NoMemory,
    Other,
}

impl Job {
    /// Whether the log must keep its command until it is done.
    pub fn needs_log(&self) -> bool {
        !matches!(self.kind, JobKind::Merge { .. } | JobKind::Persist)
    }

    /// Whether it changes which rows the table has, or which are set aside.
    pub fn changes_rows(&self) -> bool {
        matches!(self.kind, JobKind::Rewrite { .. } | JobKind::SetAside { .. } | JobKind::Move { .. })
    }
    /// Whether queries find other rows when it is done.
    pub fn shows(&self) -> bool {
        match &self.kind {
            JobKind::Rewrite { staging, .. } => !matches!(staging, Staging::Under(_)),
            JobKind::SetAside { aside, .. } => matches!(aside, Aside::Detach | Aside::Attach),
            JobKind::DropParts { .. } | JobKind::Move { .. } => true,
            JobKind::Flush { .. } | JobKind::Merge { .. } | JobKind::Persist => false,
        }
    }
    /// Whether it changes anything of the table.
    pub fn concerns(&self, table: TableId) -> bool {
        self.table == table || matches!(&self.kind, JobKind::Move { from, .. } if *from == table)
    }
    /// Whether both change the same table.
    fn meets(&self, other: &Job) -> bool {
        other.concerns(self.table) || matches!(&self.kind, JobKind::Move { from, .. } if other.concerns(*from))
    }
    /// Whether it makes or takes any of the parts.
    fn touches(&self, parts: &[PartId]) -> bool {
        let taken = self.kind.takes();
        !matches!(self.kind, JobKind::Persist) && parts.iter().any(|p| p.index.0 == self.index || taken.contains(p))
    }
}

/// A change that is in force and not yet in the manifest.
pub(crate) struct Pending {
    pub op: Op,
    pub doom: Option<Arc<PartReader>>,
    /// A file that no reader has open, to be removed when the change is durable.
    pub remove: Option<PartId>,
}

impl From<Op> for Pending {
    fn from(op: Op) -> Pending {
        Pending { op, doom: None, remove: None }
    }
}

#[derive(Default)]
pub(crate) struct Inner {
    pub tables: BTreeMap<TableId, Table>,
    pub applied: Option<LogPosition>,
    pub dedup: Dedup,
    pub jobs: VecDeque<Job>,
    pub next_job: u64,
    pub pending: Vec<Pending>,
    /// What the manifest says.
    pub durable: Option<LogPosition>,
    pub membership: Option<(LogPosition, Arc<[u8]>)>,
    pub term: Option<LogPosition>,
    pub poisoned: Option<String>,
    /// The last flush, drop or edit that found the disk full.
    pub full: Option<String>,
    /// Tables with parts that must stay, all or those with rows of the entries up to some index: no merge and no drop of them is begun.
    pub settled: BTreeMap<TableId, Option<u64>>,
    /// Entries whose moves from table to table are to be done.
    pub accepted: BTreeSet<u64>,
    /// Parts that were dropped ahead of the rewrite of an entry.
    pub overtaken: BTreeMap<(u64, PartId), Overtaken>,
    /// The schema versions that the jobs of some entries had before the start. The manifest may know newer ones.
    pub versions: BTreeMap<u64, SchemaVersion>,
    pub old: OldDefinitions,
    pub leftovers: super::leftovers::Pause,
    /// Flushes and merges done since the shard was opened.
    pub flushes: u64,
    pub merges: u64,
}

/// The reader, if it reads what the manifest names.
fn same(reader: Arc<PartReader>, entry: &PartEntry) -> Result<Arc<PartReader>> {
    if reader.footer.sum == entry.sum && reader.footer.hash == entry.hash && reader.bytes == entry.bytes {
        return Ok(reader);
    }
    Err(Error::Corrupt {
        file: reader.path.clone(),
        offset: 0,
        expected: format!("rows with hash {:032x}, {} bytes", entry.hash, entry.bytes),
        got: format!("{:032x}, {} bytes", reader.footer.hash, reader.bytes),
    })
}

impl Inner {
    /// The state that a manifest describes, with its parts open, as far as they can be.
    pub fn of_state(state: &State, mut open: impl FnMut(PartId) -> Result<Arc<PartReader>>) -> Result<Inner> {
        let mut inner = Inner {
            dedup: Dedup::restore(state),
            accepted: state.accepted.clone(),
            overtaken: state.overtaken.clone(),
            ..Inner::default()
        };
        for (id, t) in &state.tables {
            let (mut parts, mut lost) = (BTreeMap::new(), BTreeMap::new());
            for entry in t.parts.values() {
                match open(entry.id).and_then(|reader| same(reader, entry)) {
                    Ok(reader) => {
                        parts.insert(entry.id, OpenPart::new(entry.clone(), reader));
                    }
                    Err(error @ Error::Corrupt { .. }) => {
                        tracing::error!(%error, table = %id, rows = entry.rows, "a part is lost; queries of its table fail");
                        lost.insert(entry.id, LostPart { entry: entry.clone(), error });
                    }
                    Err(e) => return Err(e),
                }
            }
            let mut aside = BTreeMap::new();
            for (label, entry) in t.aside.values() {
                let reader = match open(entry.id).and_then(|reader| same(reader, entry)) {
                    Ok(reader) => Some(reader),
                    Err(error @ Error::Corrupt { .. }) => {
                        tracing::error!(%error, table = %id, rows = entry.rows, "a detached part is lost");
                        None
                    }
                    Err(e) => return Err(e),
                };
                aside.insert(entry.id, AsidePart { label: *label, entry: entry.clone(), reader });
            }
            let table = Table {
                schemas: t.schemas.clone(),
                parts,
                lost,
                aside,
                staged: t.staged,
                flushed: t.flushed,
                truncated: t.truncated,
                dropped: t.dropped,
                ..Table::empty()
            };
            inner.tables.insert(*id, table);
        }
        // Jobs from `through` on come again with the log; earlier merges are queued here.
        inner.versions = state.merges.range(state.through..).map(|(index, m)| (*index, m.version)).collect();
        for m in state.merges.range(..state.through).map(|(_, m)| m) {
            let schema = inner.tables.get(&m.table).and_then(|t| t.version(m.version)).cloned();
            if let Some(schema) = schema {
                inner.queue(m.index, m.time, m.table, JobKind::Merge { schema, parts: m.parts.clone() });
            }
        }
        inner.applied = state.through.checked_sub(1).and_then(|i| state.position(i));
        inner.durable = inner.applied;
        inner.term = state.terms.last().copied();
        let last = inner.applied.map(|p| p.index);
        inner.membership = state.memberships.iter().rev().find(|(p, _)| last.is_some_and(|l| p.index <= l)).cloned();
        Ok(inner)
    }

    /// The schema that the job of an entry writes parts in: the newest of its time, in a replay too, so that the parts are the same
    /// on every replica. None: the table is dropped, or never was.
    pub fn schema_at(&self, table: TableId, index: u64) -> Option<Arc<TableSchema>> {
        let table = self.tables.get(&table).filter(|t| t.dropped.is_none())?;
        self.versions.get(&index).and_then(|version| table.version(*version)).or(table.schema()).cloned()
    }

    /// Tells the manifest the schema versions of the table's jobs, ahead of a newer one. Merges have told theirs.
    pub fn note_versions(&mut self, table: TableId) {
        for job in self.jobs.iter().filter(|j| j.table == table) {
            if let JobKind::Flush { schema } | JobKind::Rewrite { schema, .. } | JobKind::SetAside { schema, .. } =
                &job.kind
            {
                let noted =
                    MergeEntry { table, index: job.index, time: job.time, version: schema.version, parts: Vec::new() };
                self.pending.push(Pending::from(Op::Merge(noted)));
            }
        }
    }

    /// First index that is not applied.
    pub fn next_index(&self) -> u64 {
        self.applied.map_or(0, |p| p.index.0 + 1)
    }

    /// First index that the log must keep once job `except` is done and all pending changes are written. Merges are in the
    /// manifest: however long they wait, the log does not.
    pub fn through(&self, except: Option<u64>) -> u64 {
        let mut through = self.next_index();
        for t in self.tables.values() {
            through = through.min(t.first_index(except).unwrap_or(u64::MAX));
        }
        for j in self.jobs.iter().filter(|j| Some(j.id) != except && j.needs_log()) {
            through = through.min(j.index);
        }
        through
    }

    /// Parts that a queued job will take away. A drop of what is set aside takes none that queries see, whichever it names.
    pub fn busy(&self, table: TableId) -> HashSet<PartId> {
        self.taken_by(|j| j.concerns(table))
    }

    /// The same of some jobs.
    pub fn taken_by(&self, is_meant: impl Fn(&Job) -> bool) -> HashSet<PartId> {
        let takes = |j: &&Job| is_meant(j) && !matches!(j.kind, JobKind::SetAside { aside: Aside::Drop, .. });
        self.jobs.iter().filter(takes).flat_map(|j| j.kind.takes()).copied().collect()
    }

    /// Whether the rows that wait under a label are to come by a command that was not done yet.
    fn claimed(&self, table: TableId, label: u128) -> bool {
        self.jobs.iter().any(|j| j.table == table && j.kind.staging() == Staging::Claim(label))
    }

    /// Whether anything waits under a label, or will once earlier commands have had their effect.
    pub fn waits(&self, table: TableId, label: u128) -> bool {
        let there = self.tables.get(&table).is_some_and(|t| t.aside.values().any(|p| p.label == label));
        let comes = |j: &Job| j.table == table && j.kind.staging() == Staging::Under(label);
        (there || self.jobs.iter().any(comes)) && !self.claimed(table, label)
    }

    /// Whether all of these parts are there, or will be once earlier commands have had their effect, and none of those takes any:
    /// every replica finds the same, however far its jobs are.
    pub fn stand(&self, table: TableId, parts: &[PartId]) -> bool {
        let busy = self.busy(table);
        parts.iter().all(|p| !busy.contains(p) && self.comes(table, *p))
    }

    /// Whether the part is there, or a job will make it: none does of parts that are no more, as those of a log that is replayed.
    fn comes(&self, table: TableId, part: PartId) -> bool {
        let makes = |j: &Job| {
            j.table == table
                && j.index == part.index.0
                && match &j.kind {
                    JobKind::Flush { .. } => true,
                    JobKind::Rewrite { staging: Staging::Under(label), .. } => self.claimed(table, *label),
                    JobKind::Merge { parts, .. } | JobKind::Rewrite { parts, .. } => {
                        let is_known = |p: PartId| self.is_overtaken(j.index, p) || self.comes(table, p);
                        parts.iter().all(|p| p.index < part.index && is_known(*p)) && !self.is_forestalled(j, part)
                    }
                    JobKind::SetAside { aside, .. } => *aside == Aside::Attach,
                    JobKind::DropParts { .. } | JobKind::Move { .. } | JobKind::Persist => false,
                }
        };
        let there =
            |t: &Table| t.parts.contains_key(&part) || t.aside.get(&part).is_some_and(|p| self.claimed(table, p.label));
        self.tables.get(&table).is_some_and(there) || self.jobs.iter().any(makes)
    }

    /// Whether a job brings any of the parts out of what waits under a label.
    pub fn brings(&self, job: &Job, parts: &[PartId]) -> bool {
        let Staging::Claim(label) = job.kind.staging() else { return false };
        let aside = self.tables.get(&job.table).map(|t| &t.aside);
        aside.is_some_and(|aside| parts.iter().any(|p| aside.get(p).is_some_and(|p| p.label == label)))
    }

    pub fn queue(&mut self, index: u64, time: i64, table: TableId, kind: JobKind) -> u64 {
        self.next_job += 1;
        let id = self.next_job;
        self.jobs.push_back(Job { id, index, time, table, kind, running: false, failed: None });
        id
    }

    /// Whether a job has failed so, or one has that its lane tries ahead of it again and again.
    pub fn waits_for(&self, failure: Failure, job: &Job) -> bool {
        let mut without = self.jobs.iter().filter(|j| j.failed == Some(failure));
        without.any(|j| j.kind.lane() == job.kind.lane() && self.weight(j) <= self.weight(job))
    }

    /// The job that a worker of the lane should run now: flushes of a table in order, merges and drops after what came before
    /// them and makes or takes their parts, and after nothing else: a merge that finds no room must not keep the drop that
    /// would give it some. A drop may go ahead of the job that takes its parts, too (`overtaking.rs`).
    pub fn runnable(&mut self, lane: Lane) -> Option<&mut Job> {
        let may_run = |i: usize, j: &Job| {
            let mut before = self.jobs.iter().take(i).filter(|b| j.meets(b));
            !j.running
                && match &j.kind {
                    JobKind::Persist => true,
                    JobKind::Flush { .. } => !before.any(|b| matches!(b.kind, JobKind::Flush { .. })),
                    kind => !before.any(|b| {
                        let staged = kind.stages() && b.kind.stages();
                        staged || (b.touches(kind.takes()) && !self.may_overtake(j, b)) || self.brings(b, kind.takes())
                    }),
                }
        };
        // Thousands of tables may be flushed at once, and each look goes through the jobs before: only the first that may run needs one.
        let own = self.jobs.iter().enumerate().filter(|(_, j)| j.kind.lane() == lane);
        let mut own: Vec<(u64, usize)> = own.map(|(i, j)| (self.weight(j), i)).collect();
        own.sort_unstable();
        let (_, place) = own.into_iter().find(|(_, i)| self.jobs.get(*i).is_some_and(|j| may_run(*i, j)))?;
        self.jobs.get_mut(place)
    }

    /// Light work first: what gives disk back before what takes it, so that a full disk does not keep the drop that would
    /// end it from running, and small merges before large ones.
    fn weight(&self, job: &Job) -> u64 {
        match &job.kind {
            JobKind::DropParts { .. } | JobKind::SetAside { .. } | JobKind::Move { .. } => 0,
            // Only an edit that takes parts away gets the manifest's reserve; it takes along what waits to be persisted.
            JobKind::Persist => 1,
            JobKind::Flush { .. } => 2,
            JobKind::Merge { parts, .. } | JobKind::Rewrite { parts, .. } => {
                let open = self.tables.get(&job.table).map(|t| &t.parts);
                parts.iter().filter_map(|id| open?.get(id)).map(|p| p.entry.bytes).sum()
            }
        }
    }

    pub fn check(&self) -> Result<()> {
        match &self.poisoned {
            Some(why) => Err(Error::Poisoned(why.clone())),
            None => Ok(()),
        }
    }

    /// Whether a mutation wants the part to stay.
    pub fn keeps(&self, table: TableId, part: &OpenPart) -> bool {
        self.settled.get(&table).is_some_and(|last| last.is_none_or(|last| part.reader.footer.index.0 <= last))
    }

    pub fn last_index(&self) -> LogIndex {
        self.applied.map_or(LogIndex(0), |p| p.index)
    }
}
