//! The words in which a shard speaks with the Raft state machine above it.

use super::StoppedMerges;
use crate::cache::PageCache;
use crate::part::files::OpenFiles;
use crate::part::format::{granule_pages, most_granules};
use crate::part::reader::PartReader;
use olly_env::Disk;
use olly_types::budget::{Budget, Exceeded, Reservation};
use olly_types::part_log::PartLog;
use olly_types::port::Written;
use olly_types::{GroupId, LogIndex, PartId, TableSchema, limits};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

/// Most granules that a part has because its table wants smaller ones than the default.
const FINE_GRANULES: u64 = 4096;
/// Most pages that it has for that reason. Each takes 16 bytes of memory for as long as the part is open, however little is in it.
const FINE_PAGES: u64 = 1 << 18;
/// Most rows that a merge brings together. A DELETE names rows by a bit for each of its part, and these must fit an entry.
const MERGED_ROWS: u64 = 1 << 28;

/// Position of an entry in its group's log: what Raft calls a log id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LogPosition {
    pub index: LogIndex,
    pub term: u64,
    /// Node that led the term.
    pub leader: u64,
}

/// Working memory of flushes, set aside from the budget once: a flush gives memory back, so it must never wait for queries
/// to do so first. It may wait for the new rows of a rewrite, which are written with this where there is no other.
#[derive(Clone)]
pub struct FlushMemory {
    /// What is set aside, shared out between the flushes that run.
    own: Arc<Budget>,
    _aside: Arc<Option<Reservation>>,
}

impl FlushMemory {
    /// Sets an eighth of the budget aside.
    fn new(budget: &Arc<Budget>) -> FlushMemory {
        let bytes = budget.limit() / 100 * limits::FLUSH_PERCENT;
        // A budget that is spent before the node is open (tests) has none to set aside.
        FlushMemory { own: Budget::root(bytes), _aside: Arc::new(budget.reserve(bytes).ok()) }
    }

    /// Takes what a flush needs. A flush that needs more than there is runs alone.
    pub(crate) fn reserve(&self, bytes: u64) -> Result<Reservation, Exceeded> {
        self.own.reserve(bytes.min(self.own.limit()))
    }

    /// Bytes that the flushes that run have taken, and the most there are.
    pub fn fill(&self) -> (u64, u64) {
        (self.own.used(), self.own.limit())
    }
}

/// How a shard works; the same for all shards of a node.
#[derive(Clone)]
pub struct ShardOptions {
    /// The node's budget; memtables, merges and scans reserve from it.
    pub budget: Arc<Budget>,
    /// Bytes that the process took when it was last looked at; 0 where nobody looks.
    pub resident: Arc<AtomicU64>,
    /// Memtables of all shards together: a child of `budget`, shared between shards.
    pub memtables: Arc<Budget>,
    /// Shared between shards; a child of `budget`.
    pub cache: Arc<PageCache>,
    /// The part files that are open; shared between shards.
    pub files: Arc<OpenFiles>,
    /// What flushes work with; shared between shards.
    pub flushes: FlushMemory,
    /// Parts of a table whose merges of TTL are stopped are merged, not dropped, when they have expired; shared between shards.
    pub stopped: Arc<StoppedMerges>,
    /// Is told of parts that come and go; shared between shards.
    pub part_log: Arc<PartLog>,
    /// A table's memtable is flushed when its rows count for this much (`MemBatch::weight`).
    pub memtable_bytes: u64,
    /// ... or when its oldest row is this old.
    pub flush_age_seconds: u64,
    /// ... or when it holds back this much of the log.
    pub held_bytes: u64,
    /// Bytes of earlier versions and dropped tables that a lone voter keeps for the writes that are under way.
    pub old_definition_bytes: u64,
    /// Rows of a granule. Part of what replicas must agree on; changed in tests only.
    pub granule_rows: usize,
    /// Largest part a merge makes, in bytes on disk.
    pub merge_bytes: u64,
    /// Parts that are merged at once.
    pub merge_fan: usize,
    /// Memory that one merge may take; parts that would take more together are left apart.
    pub merge_memory: u64,
    /// Disk that merges leave free.
    pub reserved_disk_bytes: u64,
}

/// Memory of all memtables in a process of `total` bytes.
fn memtables(total: u64) -> u64 {
    (u128::from(total) * u128::from(limits::MEMTABLE_PERCENT) / 100) as u64
}

impl ShardOptions {
    /// The largest `memtable_bytes` in a process of `total` bytes: four memtables have room at once.
    pub fn largest_memtable(total: u64) -> u64 {
        memtables(total) / 4
    }

    /// Defaults under a process budget.
    pub fn new(budget: &Arc<Budget>) -> ShardOptions {
        let total = budget.limit();
        let memtables = budget.child("memtables", memtables(total));
        let cache = Arc::new(PageCache::new(budget.child("page cache", total / 4)));
        let cached = Arc::downgrade(&cache);
        budget.reclaim_with(Box::new(move |bytes| {
            if let Some(cache) = cached.upgrade() {
                cache.give_back(bytes);
            }
        }));
        ShardOptions {
            budget: Arc::clone(budget),
            resident: Arc::default(),
            flushes: FlushMemory::new(budget),
            stopped: Arc::default(),
            part_log: Arc::default(),
            memtable_bytes: limits::MEMTABLE_BYTES.min(ShardOptions::largest_memtable(total)),
            memtables,
            cache,
            files: OpenFiles::new(limits::OPEN_PART_FILES),
            flush_age_seconds: limits::FLUSH_AGE_SECONDS,
            held_bytes: limits::WAL_HELD_BYTES,
            old_definition_bytes: total / 64,
            granule_rows: 8192,
            merge_bytes: 4 << 30,
            merge_fan: 8,
            merge_memory: total / 100 * limits::MERGE_PERCENT,
            reserved_disk_bytes: limits::DISK_RESERVED_BYTES,
        }
    }

    /// Bytes that are taken of what queries leave to writes, and all of that. The cache takes none, for it gives way.
    pub fn write_headroom(&self) -> (u64, u64) {
        let taken = self.budget.used().max(self.resident.load(Ordering::Relaxed));
        let (kept, total) = (taken.saturating_sub(self.cache.bytes()), self.budget.limit());
        let headroom = limits::write_headroom(total);
        (headroom.saturating_sub(total.saturating_sub(kept)), headroom)
    }

    /// Opens a part with the node's cache, and among its open files.
    pub(super) fn open_part(&self, disk: &Arc<dyn Disk>, dir: &str, id: PartId) -> crate::Result<Arc<PartReader>> {
        PartReader::open(disk, dir, id, &self.cache, &self.files)
    }

    /// Rows of a granule in a part of `rows` rows: what the table's `index_granularity` asks for, where that is less than
    /// the default. It never makes more than [`FINE_GRANULES`] of them, or [`FINE_PAGES`], so that a footer stays small whatever it says.
    pub(crate) fn granule_rows_of(&self, schema: &TableSchema, rows: u64) -> usize {
        let wanted = schema.whole_setting("index_granularity").unwrap_or(u64::MAX);
        let most = FINE_GRANULES.min(FINE_PAGES / granule_pages(schema)).min(most_granules(schema)).max(1);
        let wanted = wanted.max(rows.div_ceil(most)).max(1);
        self.granule_rows.min(usize::try_from(wanted).unwrap_or(usize::MAX))
    }

    /// Most rows of a part that a merge makes. Its bytes are no bound for them: equal rows take next to none.
    pub(super) fn merge_rows(&self, schema: &TableSchema) -> u64 {
        most_granules(schema).saturating_mul(self.granule_rows as u64).min(MERGED_ROWS)
    }
}

/// Which work a worker takes. A job of one lane never waits for a job of another table in the other.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lane {
    /// What memory, the log and the disk wait for: flushes, drops and manifest edits.
    Flush,
    /// Merges, which may take minutes.
    Merge,
}

/// Which parts of a table no merge and no drop is begun of: see [`super::Shard::settle`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kept {
    None,
    All,
    /// Those that have or will have any row of the entries that are applied by now.
    Present,
}

/// What stands of some parts of a table: see [`super::Shard::standing`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Standing {
    /// A mutation wants any of them to stay.
    pub settled: bool,
    /// Some job of the table waits or runs.
    pub jobs: bool,
    /// A flush of the table waits or runs, and the last flush that was tried in the group found no room.
    pub no_room: bool,
    /// A job that changes the table's rows waits for room. The disk need not be down to its reserve for that.
    pub stuck: bool,
    /// One waits for memory.
    pub no_memory: bool,
    /// Some job takes any of the parts.
    pub taken: bool,
    /// One that changes the table's rows: a rewrite, or of what is set aside.
    pub changes: bool,
    /// Any of them is there.
    pub there: bool,
}

/// What applying an entry did.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Applied {
    /// One for each request of a write, in order.
    pub written: Vec<Written>,
    /// A flush, merge or drop was queued: see [`super::Shard::run_job`].
    pub queued: bool,
    /// A rewrite of parts that are no more: nothing has changed.
    pub refused: bool,
}

/// How much of the log the group keeps, and the disk has left, for [`super::Shard::needs`].
#[derive(Clone, Copy, Debug, Default)]
pub struct LogHeld {
    /// Bytes of the group's log that are not purged.
    pub bytes: u64,
    /// First index kept.
    pub first: u64,
    /// Last index appended.
    pub last: u64,
    /// The node's log as a whole is over its limit: flush whatever holds back the most.
    pub pressure: bool,
    /// The disk is short of space: also what holds back little.
    pub short: bool,
    /// Bytes that a merge may write; None: any number.
    pub room: Option<u64>,
    /// The clock is in doubt: no part goes for its age.
    pub keeps_expired: bool,
}

/// A snapshot's identity: everything at or below `through` is in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SnapshotMeta {
    pub through: LogPosition,
    /// Raft's membership as of `through`, as given to [`super::Shard::apply_membership`].
    pub membership: Option<(LogPosition, Arc<[u8]>)>,
}

/// A file of a snapshot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartFile {
    pub id: PartId,
    pub bytes: u64,
}

/// Figures of a shard.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ShardMetrics {
    pub group: GroupId,
    pub parts: u64,
    pub part_bytes: u64,
    pub part_rows: u64,
    pub damaged_parts: u64,
    /// Parts that wait for merges: most in a partition, and in a table those beyond what its partitions keep apart.
    pub partition_debt: u64,
    pub table_debt: u64,
    pub memtable_rows: u64,
    /// What the rows in memory count for (`MemBatch::weight`).
    pub memtable_bytes: u64,
    /// The same of the largest memtable that is being filled, and when its oldest row of all tables came.
    pub memtable_most_bytes: u64,
    pub memtable_oldest: Option<i64>,
    /// Flushes, merges and drops that wait or run.
    pub jobs: u64,
    /// Flushes and merges done since the start.
    pub flushes: u64,
    pub merges: u64,
    /// First index not applied, and first index that the log must keep.
    pub applied: u64,
    pub flushed: u64,
    /// What `flushed` would be if the manifest were written now.
    pub needed_from: u64,
    pub manifest_bytes: u64,
    /// Request ids of the table that has the most.
    pub remembered_ids: u64,
    pub disk_full: bool,
}
