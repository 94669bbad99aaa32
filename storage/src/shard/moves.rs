//! Parts that leave one table while their rows come to another (MOVE PARTITION), by one edit of the manifest.
//!
//! Invariant: that a move was accepted is in the manifest before anything that later entries do to its tables, so a log that is
//! replayed decides as it did the first time: rows are in the old or in the new table, whenever either is emptied.

use super::Shard;
use super::inner::{Inner, JobKind, Pending};
use super::jobs::{Change, Taken};
use crate::error::Result;
use crate::manifest::Op;
use olly_types::command::Move;
use olly_types::{PartId, TableId};

impl Inner {
    /// Queues a move. False: one of the parts is no more, or will not be, or nothing waits under the label.
    pub(super) fn accept(&mut self, index: u64, time: i64, moved: &Move) -> bool {
        if !self.accepted.contains(&index) {
            let live = |table| self.tables.get(&table).is_some_and(|t| t.dropped.is_none());
            let stands = moved.from != moved.into
                && live(moved.from)
                && live(moved.into)
                && !moved.parts.is_empty()
                && self.waits(moved.into, moved.label)
                && self.stand(moved.from, &moved.parts);
            if !stands {
                return false;
            }
            self.accepted.insert(index);
            self.pending.push(Pending::from(Op::Accepted(index)));
        }
        let kind = JobKind::Move { from: moved.from, parts: moved.parts.clone(), label: moved.label };
        self.queue(index, time, moved.into, kind);
        true
    }
}

impl Shard {
    /// Does a move. What was emptied of either table meanwhile is gone from both.
    pub(super) fn move_parts(&self, job: &Taken, from: TableId, parts: &[PartId], label: u128) -> Result<()> {
        let change = Change { claimed: Some(label), ..Change::default() };
        let emptied = |inner: &Inner| inner.tables.get(&job.table).map(|t| t.truncated);
        loop {
            let (before, mut ops) = {
                let inner = self.lock();
                let come = inner.tables.get(&job.table).map(|t| t.moves(job.table, &change));
                (emptied(&inner), come.unwrap_or_default())
            };
            ops.extend(parts.iter().map(|id| Op::RemovePart(from, *id)));
            ops.push(Op::Merged(job.index));
            let (mut gone, mut lost) = (Vec::new(), Vec::new());
            let done = self.commit_checked(Some(job.id), ops, &|inner| emptied(inner) != before, |inner| {
                if let Some(t) = inner.tables.get_mut(&job.table) {
                    t.shift(&change);
                }
                if let Some(t) = inner.tables.get_mut(&from) {
                    for id in parts {
                        gone.extend(t.parts.remove(id).map(|p| p.reader));
                        lost.extend(t.lost.remove(id).map(|p| p.entry.id));
                    }
                }
                inner.accepted.remove(&job.index);
            })?;
            if done {
                self.doom(&gone);
                lost.into_iter().for_each(|id| self.remove_lost(id));
                return Ok(());
            }
        }
    }
}
