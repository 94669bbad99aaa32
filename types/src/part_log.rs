//! What has happened to the store's parts since the start, for `system.part_log`.
//!
//! Invariant: nothing is decided by it, and it takes at most [`limits::PART_LOG_BYTES`]: the oldest events go.

use crate::{PartId, TableId, TenantId, UnixNanos, limits};
use parking_lot::Mutex;
use std::collections::VecDeque;
use std::sync::Arc;

/// What has happened to a part.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Happened {
    /// It was written of rows in memory, or attached.
    New,
    Merged,
    /// It was written by a statement that changes rows, or as rows were folded.
    Mutated,
    Removed,
}

/// One event of one part.
#[derive(Clone, Debug)]
pub struct PartEvent {
    pub what: Happened,
    pub at: UnixNanos,
    /// Of the job that wrote it, together with its other parts.
    pub elapsed_ns: u64,
    pub table: TableId,
    pub part: PartId,
    pub partition: Arc<str>,
    /// The tenant to whom all of its rows belong, and those of its sources; None: several.
    pub tenant: Option<TenantId>,
    pub rows: u64,
    pub bytes_on_disk: u64,
    pub uncompressed_bytes: u64,
    /// The parts that it was made of, with their rows and uncompressed bytes together.
    pub sources: Vec<PartId>,
    pub read_rows: u64,
    pub read_bytes: u64,
}

impl PartEvent {
    /// About the memory that it takes.
    fn bytes(&self) -> u64 {
        (size_of::<PartEvent>() + self.partition.len() + self.sources.len() * size_of::<PartId>()) as u64
    }
}

#[derive(Debug, Default)]
struct Kept {
    events: VecDeque<PartEvent>,
    bytes: u64,
}

/// Of all shards of a node. No other lock is taken while its own is held.
#[derive(Debug, Default)]
pub struct PartLog(Mutex<Kept>);

impl PartLog {
    /// Keeps an event, in the place of the oldest where there is no room.
    pub fn note(&self, event: PartEvent) {
        let mut kept = self.0.lock();
        kept.bytes += event.bytes();
        kept.events.push_back(event);
        while kept.bytes > limits::PART_LOG_BYTES
            && let Some(oldest) = kept.events.pop_front()
        {
            kept.bytes -= oldest.bytes();
        }
    }

    /// Those that are wanted, the oldest first.
    pub fn events(&self, is_wanted: impl Fn(&PartEvent) -> bool) -> Vec<PartEvent> {
        self.0.lock().events.iter().filter(|event| is_wanted(event)).cloned().collect()
    }

    /// About the memory that they take, for the limit's metric.
    pub fn bytes(&self) -> u64 {
        self.0.lock().bytes
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{GroupId, LogIndex};

    #[test]
    fn the_oldest_events_go() {
        let log = PartLog::default();
        for rows in 0..5 {
            log.note(PartEvent {
                what: Happened::New,
                at: UnixNanos(0),
                elapsed_ns: 0,
                table: TableId(1),
                part: PartId { group: GroupId(1), index: LogIndex(rows), ordinal: 0 },
                partition: "x".repeat(limits::PART_LOG_BYTES as usize / 4).into(),
                tenant: None,
                rows,
                bytes_on_disk: 0,
                uncompressed_bytes: 0,
                sources: Vec::new(),
                read_rows: 0,
                read_bytes: 0,
            });
        }
        assert_eq!(log.events(|_| true).iter().map(|event| event.rows).collect::<Vec<_>>(), [2, 3, 4]);
        assert!(log.bytes() <= limits::PART_LOG_BYTES);
    }
}
