//! Every default limit in one table. Each has a metric for its fill (`ollystack_limit_fill{limit="…"}`).

/// A named limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limit {
    pub name: &'static str,
    pub value: u64,
    pub unit: &'static str,
}

macro_rules! limits {
    ($($(#[$doc:meta])* $name:ident = $value:expr, $unit:literal;)*) => {
        $($(#[$doc])* pub const $name: u64 = $value;)*
        /// The table itself, for `/metrics` and the documentation.
        pub const ALL: &[Limit] = &[$(Limit { name: stringify!($name), value: $value, unit: $unit },)*];
    };
}

const MIB: u64 = 1 << 20;

limits! {
    /// The whole process' memory budget when none is configured.
    MEMORY_BUDGET = 2048 * MIB, "bytes";
    /// Size of a WAL segment file.
    WAL_SEGMENT_BYTES = 64 * MIB, "bytes";
    /// Disk that stays free: the log's two segments in reserve and one more, so that it never runs short before writes are refused.
    DISK_RESERVED_BYTES = 192 * MIB, "bytes";
    /// Largest encoded log entry, unless a single row is larger.
    ENTRY_BYTES = MIB, "bytes";
    /// Rewrites of mutations on their way into the log; a larger one goes alone. With the writes they must fit the log's queue, or
    /// their group stops.
    REWRITE_BYTES = 64 * MIB, "bytes";
    /// Largest memtable of a table before it is flushed.
    MEMTABLE_BYTES = 128 * MIB, "bytes";
    /// Share of the budget that all memtables together may take, in percent.
    MEMTABLE_PERCENT = 25, "percent";
    /// Share of the budget that is set aside for flushes to work with, in percent.
    FLUSH_PERCENT = 12, "percent";
    /// Share of the budget that queries leave free for writes, in percent.
    WRITE_HEADROOM_PERCENT = 6, "percent";
    /// Share of the budget that one merge may take, in percent.
    MERGE_PERCENT = 20, "percent";
    /// Share of the budget that answers may hold while their clients take nothing and memory is short, in percent.
    STALLED_PERCENT = 12, "percent";
    /// WAL bytes kept before tables that hold it back are flushed.
    WAL_RETAINED_BYTES = 1024 * MIB, "bytes";
    /// A table that holds back more of the log than this is flushed.
    WAL_HELD_BYTES = 256 * MIB, "bytes";
    /// Oldest unflushed row, in seconds.
    FLUSH_AGE_SECONDS = 600, "seconds";
    /// Largest request body after decompression.
    REQUEST_BODY_BYTES = 64 * MIB, "bytes";
    /// Largest single row.
    ROW_BYTES = 16 * MIB, "bytes";
    /// Longest attribute key.
    ATTRIBUTE_KEY_BYTES = 1024, "bytes";
    /// Columns of a table.
    COLUMNS = 1_000, "columns";
    /// Sub-columns of a map in one part; further keys share the overflow.
    MAP_SUBCOLUMNS = 256, "columns";
    /// Partitions one insert may touch.
    INSERT_PARTITIONS = 100, "partitions";
    /// A new row's values in PARTITION BY together, as a text. Each part keeps them in memory and in the manifest.
    PARTITION_KEY_BYTES = 4_096, "bytes";
    /// Depth of a SQL syntax tree.
    SQL_DEPTH = 1_000, "levels";
    /// Length of a SQL text (without inline data).
    SQL_BYTES = 262_144, "bytes";
    /// Open client connections.
    CONNECTIONS = 4_096, "connections";
    /// Files of parts that are open at once; others are opened when they are read.
    OPEN_PART_FILES = 65_536, "files";
    /// Queries running at once.
    RUNNING_QUERIES = 100, "queries";
    /// Those of them that may wait for clients which take nothing, while others are refused a place.
    STALLED_QUERIES = 50, "queries";
    /// Long evaluations of functions that run beside the threads of the query runtime, for other queries to have those.
    LONG_EVALUATIONS = 8, "evaluations";
    /// Evaluations that keep a thread while they sleep or wait for their turn; further ones go on where they are.
    WAITING_EVALUATIONS = 512, "evaluations";
    /// Requests of OTLP whose defaults, constraints and views are computed at once.
    COMPLETING_REQUESTS = 128, "requests";
    /// Bytes on disk that one query's sorts and aggregations may take.
    QUERY_SPILL_BYTES = 8192 * MIB, "bytes";
    /// Parts of a partition that wait for merges before ingest is slowed.
    PARTS_PER_PARTITION = 64, "parts";
    /// Parts of a table that wait for merges before ingest is slowed, beyond a few in each partition.
    PARTS_PER_TABLE = 200, "parts";
    /// Bytes of parts that were merged or dropped and that only a group's last snapshot keeps, before a new one is taken.
    PINNED_DEAD_BYTES = MIB, "bytes";
    /// Request ids remembered per table and group.
    DEDUPLICATION_IDS = 10_000, "ids";
    /// Age at which a request id is forgotten, in seconds.
    DEDUPLICATION_SECONDS = 3_600, "seconds";
    /// Finished queries kept for system.query_log.
    QUERY_LOG_ROWS = 10_000, "rows";
    /// Memory for the parts that ClickHouse would have of small tables (`system.parts`, `_part`): a partition's name may be a long text.
    SHOWN_PARTS_BYTES = 16 * MIB, "bytes";
    /// Memory for what has happened to parts (`system.part_log`): some ten thousand events.
    PART_LOG_BYTES = 2 * MIB, "bytes";
}

/// The largest that was met of limits on one thing (an entry, a row, a key) since the process started: the fill of those. A
/// figure for operators; nothing is decided by it.
pub mod seen {
    use std::sync::atomic::{AtomicU64, Ordering::Relaxed};

    /// A high-water mark. Cheap where nothing is higher than before.
    pub struct Most(AtomicU64);

    impl Most {
        #[inline]
        pub fn note(&self, n: u64) {
            if n > self.0.load(Relaxed) {
                self.0.fetch_max(n, Relaxed);
            }
        }
        pub fn get(&self) -> u64 {
            self.0.load(Relaxed)
        }
    }

    macro_rules! marks {
        ($($name:ident)*) => { $(pub static $name: Most = Most(AtomicU64::new(0));)* };
    }
    marks!(ENTRY_BYTES ROW_BYTES ATTRIBUTE_KEY_BYTES MAP_SUBCOLUMNS INSERT_PARTITIONS PARTITION_KEY_BYTES SQL_DEPTH SQL_BYTES QUERY_SPILL_BYTES MERGE_BYTES);
}

/// Bytes of [`WRITE_HEADROOM_PERCENT`] in a budget of `total`.
pub fn write_headroom(total: u64) -> u64 {
    total / 100 * WRITE_HEADROOM_PERCENT
}

/// Whether a tenant gets one more of `limit` places, of which all tenants have `taken` and it has `own`. A tenant that is alone may
/// have them all; so that it shuts nobody out, each is sure of a tenth, beyond the limit if need be.
pub fn has_place(limit: u64, taken: usize, own: impl FnOnce() -> usize) -> bool {
    (taken as u64) < limit || (own() as u64) < limit / 10
}
