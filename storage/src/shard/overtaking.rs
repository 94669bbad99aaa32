//! Drops that go ahead of a rewrite or a merge which waits for room. They name its parts together with those that these would become.
//!
//! Invariant: the same parts are left, under the same names, whichever of the two is done first. So replicas agree, and the log
//! needs no word of the order: the manifest keeps what a rewrite has to know of the parts that are gone. A merge loses all its parts
//! or none, and is then void.

use super::inner::{Failure, Inner, Job, JobKind, Pending};
use crate::manifest::{Op, Overtaken};
use crate::part::reader::PartReader;
use olly_types::partition::Partitions;
use olly_types::{LogIndex, PartId, TableId};
use std::collections::{BTreeSet, HashSet};
use std::sync::Arc;

/// What a rewrite does with one of its parts.
pub(super) struct Fate {
    pub part: PartId,
    /// None: a drop has gone ahead, and nothing is written of it.
    pub reader: Option<Arc<PartReader>>,
    /// None: it loses all rows.
    pub becomes: Option<PartId>,
}

/// The parts of a merge and the one that they become, if all of the former are meant.
fn whole_merge(job: &Job, is_meant: impl Fn(&PartId) -> bool) -> Option<Vec<PartId>> {
    let JobKind::Merge { parts, .. } = &job.kind else { return None };
    let made = PartId { group: parts.first()?.group, index: LogIndex(job.index), ordinal: 0 };
    parts.iter().all(is_meant).then(|| parts.iter().copied().chain([made]).collect())
}

impl Inner {
    /// Whether a drop has taken a part ahead of the rewrite of an entry.
    pub(super) fn is_overtaken(&self, index: u64, part: PartId) -> bool {
        self.overtaken.contains_key(&(index, part))
    }

    /// Of the parts of an entry's rewrite, in their order. None: it is no rewrite, or a part is missing.
    pub(super) fn fates(&self, table: TableId, index: u64, kind: &JobKind) -> Option<Vec<Fate>> {
        let JobKind::Rewrite { parts, taken, .. } = kind else { return None };
        let (mut fates, mut ordinal) = (Vec::with_capacity(parts.len()), 0);
        for (part, taken) in parts.iter().copied().zip(taken.iter()) {
            let (rows, reader) = match self.overtaken.get(&(index, part)) {
                Some(gone) => (gone.rows, None),
                None => {
                    let reader = &self.tables.get(&table)?.parts.get(&part)?.reader;
                    (reader.footer.rows, Some(Arc::clone(reader)))
                }
            };
            let becomes = (taken.len() < rows).then_some(PartId { index: LogIndex(index), ordinal, ..part });
            ordinal += u32::from(becomes.is_some());
            fates.push(Fate { part, reader, becomes });
        }
        Some(fates)
    }

    /// Whether a job would have made this part, but for a drop that has gone ahead.
    pub(super) fn is_forestalled(&self, job: &Job, part: PartId) -> bool {
        // This is asked for each part that a command names, and drops seldom go ahead.
        if self.overtaken.is_empty() {
            return false;
        }
        let fates = self.fates(job.table, job.index, &job.kind).unwrap_or_default();
        fates.iter().any(|fate| fate.reader.is_none() && fate.becomes == Some(part))
    }

    /// What a drop of these parts can name now, and whether some of them are `busy`: jobs will take them.
    pub(super) fn to_drop(&self, table: TableId, parts: Vec<PartId>, busy: &HashSet<PartId>) -> (Vec<PartId>, bool) {
        let (taken, mut free): (Vec<PartId>, Vec<PartId>) = parts.into_iter().partition(|id| busy.contains(id));
        if !taken.is_empty() {
            free.extend(self.to_overtake(table, &taken));
        }
        (free, !taken.is_empty())
    }

    /// What a drop has to name for those of the parts that nothing keeps but a rewrite or a merge which waits for room.
    fn to_overtake(&self, table: TableId, parts: &[PartId]) -> Vec<PartId> {
        let waits = |j: &Job| {
            let writes_anew = matches!(j.kind, JobKind::Rewrite { .. } | JobKind::Merge { .. });
            j.table == table && writes_anew && self.waits_for(Failure::NoRoom, j)
        };
        let kept = self.taken_by(|j| j.concerns(table) && !waits(j));
        let meant: HashSet<PartId> = parts.iter().copied().filter(|part| !kept.contains(part)).collect();
        let mut named = Vec::new();
        for job in self.jobs.iter().filter(|j| waits(j)) {
            let fates = self.fates(table, job.index, &job.kind).unwrap_or_default();
            for fate in fates.iter().filter(|fate| meant.contains(&fate.part)) {
                named.push(fate.part);
                named.extend(fate.becomes);
            }
            named.extend(whole_merge(job, |part| meant.contains(part)).unwrap_or_default());
        }
        named
    }

    /// Whether a job is a drop that need not wait for an earlier one: it names just what that would make of the parts that it names.
    pub(super) fn may_overtake(&self, job: &Job, earlier: &Job) -> bool {
        let JobKind::DropParts { parts } = &job.kind else { return false };
        let named: BTreeSet<PartId> = parts.iter().copied().collect();
        let are_paired = |fates: Vec<Fate>| {
            let made = fates.iter().filter(|fate| named.contains(&fate.part)).filter_map(|fate| fate.becomes);
            made.eq(named.iter().copied().filter(|part| part.index.0 == earlier.index))
        };
        let is_named = |part: &PartId| named.contains(part);
        !earlier.running
            && (whole_merge(earlier, is_named).is_some_and(|all| all.iter().all(is_named))
                || self.fates(earlier.table, earlier.index, &earlier.kind).is_some_and(are_paired))
    }

    /// Tells earlier rewrites which of their parts a drop takes, and ends the merges of these. Called as that begins, so that none
    /// begins in between.
    pub(super) fn note_overtaken(&mut self, table: TableId, index: u64, dropped: &[PartId]) {
        let dropped: HashSet<PartId> = dropped.iter().copied().collect();
        let is_void =
            |j: &Job| j.table == table && j.index < index && whole_merge(j, |part| dropped.contains(part)).is_some();
        self.pending.extend(self.jobs.iter().filter(|j| is_void(j)).map(|j| Pending::from(Op::Merged(j.index))));
        self.jobs.retain(|j| !is_void(j));
        let mut notes = Vec::new();
        for job in self.jobs.iter().filter(|j| j.table == table && j.index < index) {
            for fate in self.fates(table, job.index, &job.kind).unwrap_or_default() {
                let Some(reader) = fate.reader.filter(|_| dropped.contains(&fate.part)) else { continue };
                let gone = Overtaken { rows: reader.footer.rows, partition: Arc::clone(&reader.footer.partition_text) };
                notes.push((job.index, fate.part, gone));
            }
        }
        for (rewrite, part, gone) in notes {
            self.pending.push(Pending::from(Op::Overtaken(rewrite, part, gone.clone())));
            self.overtaken.insert((rewrite, part), gone);
        }
    }

    /// Whether a rewrite may yet bring rows of its own to partitions whose parts were dropped ahead of it.
    pub(super) fn refills(&self, job: &Job, which: &Partitions) -> bool {
        let JobKind::Rewrite { parts, rows, .. } = &job.kind else { return false };
        let is_meant = |part: &PartId| {
            self.overtaken.get(&(job.index, *part)).is_some_and(|gone| which.has(&gone.partition, *part))
        };
        !rows.is_empty() && parts.iter().any(is_meant)
    }
}
