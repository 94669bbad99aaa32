//! TTL merges: all that TTLs mean beyond the parts that the store drops whole, without a statement (docs/decisions/ttl.md).
//!
//! A part never changes, so its times are read once, and it is left alone until the next of them comes.
//!
//! Invariants: nothing expires by a clock that is in doubt. A part in which nothing would change is not written, and holds no merge back.

use super::background::{Key, LOOK, MergeFailures, REST, SECOND, overtaken, watched};
use super::expire::{Expiry, Step};
use super::mutate::{Meant, wait};
use super::older_rows::exposed;
use super::ttl::{self, Occasion};
use crate::engine::{Engine, Shared};
use crate::exec::{QueryEnv, run};
use arrow::array::AsArray;
use arrow::datatypes::Int64Type;
use olly_types::error::tried;
use olly_types::partition::Partitions;
use olly_types::port::{Merges, Settle, Settled};
use olly_types::schema::TableSchema;
use olly_types::{Code, ColumnId, Error, PartId, Result, SchemaVersion};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::Ordering::Relaxed;

/// Seconds between two TTL merges of a partition: ClickHouse's default of `merge_with_ttl_timeout`.
const TIMEOUT_SECONDS: i64 = 14_400;
/// Seconds that new parts wait, and all after a start or an ALTER. A shorter timeout holds for this too, and for the next.
const DELAY_SECONDS: i64 = 30;
/// Seconds until what has failed is tried again.
const RETRY_SECONDS: i64 = 300;
/// In the place of a part's next time.
const NEVER: i64 = i64::MAX;

/// A partition as it is now.
#[derive(Clone, Debug)]
struct Seen {
    version: SchemaVersion,
    timeout_seconds: i64,
    parts: BTreeSet<PartId>,
}

impl Seen {
    /// So many seconds in nanoseconds, but no more than the timeout.
    fn within_timeout(&self, seconds: i64) -> i64 {
        seconds.min(self.timeout_seconds).max(1).saturating_mul(SECOND)
    }
}

/// What is known of a partition under one definition of its table.
#[derive(Debug)]
struct Known {
    version: SchemaVersion,
    /// By uptime.
    rests_until: i64,
    /// Of the parts that were looked at: the Unix second from which on more may have expired there.
    next: BTreeMap<PartId, i64>,
}

/// What came of looking at some parts of a partition.
#[derive(Debug, Default)]
struct Round {
    /// As [`Known::next`]; without those that have failed.
    next: Vec<(PartId, i64)>,
    has_merged: bool,
    failed: Option<Error>,
}

/// Decides which parts are looked at next, without I/O.
#[derive(Debug, Default)]
struct Picker {
    known: BTreeMap<Key, Known>,
}

impl Picker {
    /// The partitions that have rested, each with its parts that are new or whose time has come.
    fn due(&mut self, seen: &BTreeMap<Key, Seen>, uptime: i64, second: i64) -> Vec<(Key, Vec<PartId>)> {
        self.known.retain(|key, known| seen.get(key).is_some_and(|seen| seen.version == known.version));
        let mut due = Vec::new();
        for (key, seen) in seen {
            let rests_until = uptime.saturating_add(seen.within_timeout(DELAY_SECONDS));
            let new = Known { version: seen.version, rests_until, next: BTreeMap::new() };
            let known = self.known.entry(key.clone()).or_insert(new);
            known.next.retain(|part, _| seen.parts.contains(part));
            let is_due = |part: &PartId| known.next.get(part).is_none_or(|next| *next <= second);
            if known.rests_until <= uptime && seen.parts.iter().any(is_due) {
                due.push((key.clone(), seen.parts.iter().copied().filter(is_due).collect()));
            }
        }
        due
    }

    fn ended(&mut self, key: &Key, seen: &Seen, round: Round, began: i64, uptime: i64) {
        let Some(known) = self.known.get_mut(key) else { return };
        let least = match round {
            Round { failed: Some(_), .. } => RETRY_SECONDS,
            Round { has_merged: true, .. } => seen.timeout_seconds,
            _ => DELAY_SECONDS,
        };
        let by_cost = uptime.saturating_sub(began).saturating_mul(REST) / SECOND;
        known.rests_until = uptime.saturating_add(seen.within_timeout(least.max(by_cost)));
        known.next.extend(round.next);
    }
}

/// Applies TTLs, to one partition at a time, until `stop` resolves.
pub async fn ttl_merges(engine: Engine, failures: Arc<MergeFailures>, stop: impl Future<Output = ()>) {
    let all = Arc::clone(engine.shared());
    let mut picker = Picker::default();
    let work = async {
        loop {
            let seen = seen(&all);
            for (key, parts) in picker.due(&seen, all.clock.uptime(), all.clock.now().0 / SECOND) {
                let Some(seen) = seen.get(&key).filter(|_| !all.proposer.are_stopped(key.table, Merges::OfTtl)) else {
                    continue;
                };
                let began = all.clock.uptime();
                let round =
                    watched(&engine, &key, Merges::OfTtl, move |env, key, table| round(env, key, table, &parts)).await;
                let round = round.unwrap_or_else(|e| Round { failed: Some(e), ..Round::default() });
                if let (Some(error), Some(table)) = (&round.failed, all.catalog.table_by_id(key.table)) {
                    let (table, partition) = (table.table_ref(), &key.partition);
                    failures.ttl.fetch_add(1, Relaxed);
                    tracing::warn!(%table, partition, %error, "the TTL was not applied; it is tried again");
                }
                picker.ended(&key, seen, round, began, all.clock.uptime());
            }
            tokio::time::sleep(LOOK).await;
        }
    };
    tokio::select! {
        () = work => {}
        () = stop => {}
    }
}

/// Whether TTLs mean more for a table than the store does by itself.
fn needs_merges(table: &TableSchema) -> bool {
    // The store cannot judge rows that are older than the column of their time or than the TTL, nor a time that expires itself.
    let time = table.ttl.as_ref().and_then(|ttl| table.column(ttl.column));
    let has_all_times = time.is_some_and(|c| c.since.is_none() && c.ttl.is_none());
    let is_left_to_store = has_all_times && table.earlier_ttls.is_empty() && table.is_on("ttl_only_drop_parts");
    let has_work = !ttl::all(table).is_empty() && (!is_left_to_store || !exposed(table).is_empty());
    has_work && table.merges_by_itself() && table.expires_by_itself()
}

/// The partitions of all such tables.
fn seen(all: &Shared) -> BTreeMap<Key, Seen> {
    let mut out = BTreeMap::new();
    for table in all.catalog.all_tables().into_iter().filter(|table| needs_merges(table)) {
        let timeout_seconds = table.whole_setting("merge_with_ttl_timeout").and_then(|n| n.try_into().ok());
        let empty = Seen {
            version: table.version,
            timeout_seconds: timeout_seconds.unwrap_or(TIMEOUT_SECONDS),
            parts: BTreeSet::new(),
        };
        let tenants = all.snapshots.tenants(table.id);
        for part in all.snapshots.parts_of(table.id).into_iter().filter(|part| !part.lost) {
            for &tenant in tenants.iter().filter(|tenant| part.tenant.is_none_or(|sole| sole == **tenant)) {
                let key = Key { table: table.id, tenant, partition: part.partition.clone() };
                out.entry(key).or_insert_with(|| empty.clone()).parts.insert(part.id);
            }
        }
    }
    out
}

/// Looks at these parts, and applies the TTLs where that changes anything.
fn round(env: &Arc<QueryEnv>, key: &Key, table: &Arc<TableSchema>, parts: &[PartId]) -> Result<Round> {
    let mut round = Round::default();
    if !needs_merges(table) || env.shared.proposer.doubts(env.context.now) {
        return Ok(round);
    }
    let env = &Arc::new(env.in_database(&table.database));
    let expiry = Expiry { env, table, occasion: Occasion::Merge, arrived_by: None };
    let mut merge =
        TtlMerge { env, key, steps: expiry.steps()?, expiry, exposed: exposed(table), unstored: BTreeSet::new() };
    let mut is_for_all = false;
    for &part in parts {
        let stored = merge.store_older(part);
        if stored.is_err() {
            merge.unstored.insert(part);
        }
        let done = merge.look_at(part).and_then(|(steps, next)| {
            is_for_all |= steps.iter().any(|step| table.fold.is_some() || matches!(step, Step::Group(_)));
            round.has_merged |= !is_for_all && !steps.is_empty() && merge.merge_part(part, &steps)?;
            stored?;
            round.next.push((part, next));
            Ok(())
        });
        // One part that is damaged, or too large for the room, does not keep the others' rows.
        round.failed = round.failed.or_else(|| done.err().map(|e| merge.expiry.named(e, &merge.only(vec![part]))));
    }
    if is_for_all {
        merge.merge_partition()?;
        round.has_merged = true;
    }
    Ok(round)
}

/// The times of a part's rows beside the present, in Unix seconds.
struct Times {
    any_has_passed: bool,
    /// The first and the last of those that are to come.
    to_come: Option<(i64, i64)>,
}

struct TtlMerge<'a> {
    env: &'a Arc<QueryEnv>,
    key: &'a Key,
    expiry: Expiry<'a>,
    steps: Vec<Step<'static>>,
    /// The columns of [`Step::Older`].
    exposed: Vec<ColumnId>,
    /// The parts in which that has failed.
    unstored: BTreeSet<PartId>,
}

impl TtlMerge<'_> {
    /// The steps for a part, or for all. Values stay, hidden, until what is computed of them is stored.
    fn steps_of(&self, part: Option<PartId>) -> Vec<Step<'static>> {
        let waits = part.map_or(!self.unstored.is_empty(), |part| self.unstored.contains(&part));
        self.steps.iter().copied().filter(|step| !waits || *step != Step::Values).collect()
    }

    /// The steps that would change something in a part, and its [`Known::next`] once they are taken. One that is no more has no rows.
    fn look_at(&self, part: PartId) -> Result<(Vec<Step<'static>>, i64)> {
        self.env.cancel.check()?;
        let (table, meant) = (self.expiry.table, self.only(vec![part]));
        let times = self.times(&meant)?;
        if let Some((_, last)) = times.to_come.filter(|_| table.is_on("ttl_only_drop_parts")) {
            return Ok((Vec::new(), last));
        }
        let mut needed = Vec::new();
        for step in self.steps_of(Some(part)).into_iter().filter(|_| times.any_has_passed) {
            if self.expiry.has_rows(step, &meant)? {
                needed.push(step);
            }
        }
        Ok((needed, times.to_come.map_or(NEVER, |(first, _)| first)))
    }

    /// [`Step::Older`], when a part is new and again when its values expire. The rows are in a new part then. All columns go in one
    /// step, since one may read what another draws; those whose default fails are left out, and keep no value from expiring.
    fn store_older(&self, part: PartId) -> Result<()> {
        let (table, meant) = (self.expiry.table, self.only(vec![part]));
        let store = |ids: &[ColumnId]| {
            let step = Step::Older(ids);
            Ok(self.expiry.has_rows(step, &meant)? && self.merge_part(part, &[step])?)
        };
        if self.exposed.is_empty() || tried(store(&self.exposed))?.is_some() {
            return Ok(());
        }
        let mut sound = Vec::new();
        for &id in &self.exposed {
            match self.expiry.rehearse(Step::Older(&[id]), &meant) {
                Ok(()) => sound.push(id),
                Err(error) if error.is_cut_short() => return Err(error),
                Err(error) => {
                    let (column, partition) = (table.column(id).map(|c| &*c.name), &self.key.partition);
                    tracing::warn!(table = %table.table_ref(), partition, column, %error, "older rows cannot store a column, and lose it when its source expires");
                }
            }
        }
        store(&sound).map(drop)
    }

    fn times(&self, meant: &Meant) -> Result<Times> {
        let table = self.env.renewed(self.key.table)?;
        let bound = meant.bind(self.env, |b| b.seconds_of(&table, &ttl::times(self.env, &table)?))?;
        let (now, mut times) = (self.env.context.now.0 / SECOND, Times { any_has_passed: false, to_come: None });
        if bound.columns.is_empty() {
            return Ok(times);
        }
        run::feed(self.env, bound, &mut |batch| {
            let columns = batch.columns().iter().filter_map(|column| column.as_primitive_opt::<Int64Type>());
            for second in columns.flatten().flatten().filter(|second| *second != 0) {
                if second <= now {
                    times.any_has_passed = true;
                } else {
                    let (first, last) = times.to_come.unwrap_or((second, second));
                    times.to_come = Some((first.min(second), last.max(second)));
                }
            }
            Ok(true)
        })?;
        Ok(times)
    }

    /// The store's merges wait for one part at a time. False: one of them has just taken it.
    fn merge_part(&self, part: PartId, steps: &[Step<'_>]) -> Result<bool> {
        let settled = wait(self.env, self.env.shared.proposer.settle(self.key.table, Settle::Parts))?;
        let ids = || self.key.parts(self.env).map(|part| part.id);
        let mut others: BTreeSet<PartId> = ids().collect();
        if !others.remove(&part) {
            return Ok(false);
        }
        for step in steps {
            // Each leaves the rows in a part of another name.
            let own = self.only(ids().filter(|id| !others.contains(id)).collect());
            self.take(*step, &own, (steps.last() == Some(step)).then_some(&*settled))?;
        }
        Ok(true)
    }

    /// Where what becomes of a row depends on others: it is grouped with them, or has replaced one that must not come back.
    fn merge_partition(mut self) -> Result<()> {
        let table = self.expiry.table;
        // A row that comes later may be flushed behind the folding: if it went, the one that it replaces would be back.
        self.expiry.arrived_by = table.fold.is_some().then(|| self.env.shared.snapshots.last_arrival());
        let rows = if table.fold.is_some() { Settle::AllRows } else { Settle::Parts };
        let settled = wait(self.env, self.env.shared.proposer.settle(table.id, rows))?;
        let meant = self.key.meant(table);
        if table.fold.is_some() {
            super::optimize::fold(self.env, table, &meant, None, None)?.ok_or_else(overtaken)?;
        }
        let steps = self.steps_of(None);
        for step in &steps {
            if self.expiry.has_rows(*step, &meant)? {
                self.take(*step, &meant, (steps.last() == Some(step)).then_some(&*settled))?;
            }
        }
        Ok(())
    }

    fn take(&self, step: Step<'_>, meant: &Meant, last: Option<&dyn Settled>) -> Result<()> {
        if self.env.shared.proposer.are_stopped(self.key.table, Merges::OfTtl)
            || !needs_merges(&*self.env.renewed(self.key.table)?)
        {
            return Err(Error::retry(Code::Aborted, "TTL merges were stopped meanwhile"));
        }
        tracing::debug!(table = %self.expiry.table.table_ref(), partition = self.key.partition, ?step, "the TTL is applied");
        if self.expiry.take(step, meant, last)? { Ok(()) } else { Err(overtaken()) }
    }

    fn only(&self, parts: Vec<PartId>) -> Meant {
        Meant { values: Vec::new(), by_id: Some(Partitions::Within(self.key.partition.clone(), parts)) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use olly_types::{GroupId, LogIndex, TableId, TenantId};

    /// A picker with one partition. Uptime and wall clock are the same seconds.
    struct One {
        picker: Picker,
        key: Key,
        seen: Seen,
    }

    fn part(index: u64) -> PartId {
        PartId { group: GroupId(1), index: LogIndex(index), ordinal: 0 }
    }

    impl One {
        fn new(parts: &[u64]) -> One {
            let parts = parts.iter().copied().map(part).collect();
            let seen = Seen { version: SchemaVersion(1), timeout_seconds: 1000, parts };
            let key = Key { table: TableId(1), tenant: TenantId(0), partition: "p".into() };
            let mut one = One { picker: Picker::default(), key, seen };
            assert!(one.due(0).is_empty());
            one
        }

        fn due(&mut self, second: i64) -> Vec<u64> {
            let due = self.picker.due(&[(self.key.clone(), self.seen.clone())].into(), second * SECOND, second);
            due.iter().flat_map(|(_, parts)| parts).map(|part| part.index.0).collect()
        }

        fn ended(&mut self, second: i64, round: Round) {
            self.picker.ended(&self.key, &self.seen, round, second * SECOND, second * SECOND);
        }
    }

    #[test]
    fn a_part_is_looked_at_once_and_again_when_its_time_comes_or_its_table_changes() {
        let mut one = One::new(&[1, 2]);
        assert_eq!((one.due(29), one.due(30)), (vec![], vec![1, 2]));
        one.ended(30, Round { next: vec![(part(1), 500), (part(2), NEVER)], ..Round::default() });
        one.seen.parts.insert(part(3));
        assert_eq!((one.due(59), one.due(499), one.due(500)), (vec![], vec![3], vec![1, 3]));
        one.seen.version = SchemaVersion(2);
        assert_eq!((one.due(600), one.due(630)), (vec![], vec![1, 2, 3]));
    }

    #[test]
    fn a_partition_rests_for_the_timeout_but_less_after_a_failure() {
        let mut one = One::new(&[1]);
        one.ended(30, Round { has_merged: true, failed: Some(overtaken()), next: Vec::new() });
        assert_eq!((one.due(329), one.due(330)), (vec![], vec![1]));
        one.ended(330, Round { has_merged: true, failed: None, next: vec![(part(1), 331)] });
        assert_eq!((one.due(1329), one.due(1330)), (vec![], vec![1]));
    }
}
