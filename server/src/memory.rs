//! What the process really takes, beside what is reserved of its budget (DESIGN D25).
//!
//! Reservations are made before memory is taken, by those who know what they are about to do. What they do not cover (code,
//! stacks, the allocator's own losses, an estimate that was too low) shows in the resident set; it is recorded in the budget
//! as used, so that others get less and caches give way. Invariant: the record never keeps memory that is in use from being
//! used; it only keeps more from being given out.

use crate::allocator;
use olly_raft::ShardOptions;
use olly_types::budget::{Audited, Budget, Reservation};
use olly_types::limits;
use parking_lot::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use tokio_util::sync::CancellationToken;

/// How often the resident set is looked at, whoever reserves.
const LOOK: Duration = Duration::from_millis(50);

/// How often the C library's freed pages go back, as the allocator's do by themselves.
const TRIM: Duration = Duration::from_secs(1);

/// One part in so many of the budget, beside the headroom of writes, is not recorded away while the machine has it: small requests are
/// served beside one that takes more than it reserved. Beyond the budget it is what all queries together may have.
const LEFT_SHARE: u64 = 16;

/// Bytes that the operating system counts for this process, now and at most.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Resident {
    pub now: u64,
    pub peak: u64,
}

impl Resident {
    /// As `/proc/self/status` says (VmRSS, VmHWM); zero where there is no such file.
    pub fn read() -> Resident {
        std::fs::read_to_string("/proc/self/status").map_or_else(|_| Resident::default(), |text| Resident::parse(&text))
    }

    fn parse(text: &str) -> Resident {
        let kib = |key: &str| {
            let line = text.lines().find_map(|l| l.strip_prefix(key));
            line.and_then(|l| l.trim().strip_suffix("kB")?.trim().parse::<u64>().ok()).unwrap_or(0) << 10
        };
        Resident { now: kib("VmRSS:"), peak: kib("VmHWM:") }
    }
}

/// Those who have reserved.
struct Holders {
    shards: ShardOptions,
    queries: Arc<Budget>,
}

/// What is known of the reserved bytes.
#[derive(Clone, Copy, Default)]
struct Reserved {
    /// Set aside for flushes, and unused: not resident.
    idle: u64,
    /// No request's: memtables, and all that is set aside.
    stays: u64,
    queries: u64,
}

impl Holders {
    fn reserved(&self) -> Reserved {
        let (flushing, aside) = self.shards.flushes.fill();
        Reserved {
            idle: aside.saturating_sub(flushing),
            stays: aside + self.shards.memtables.used(),
            queries: self.queries.used(),
        }
    }
}

/// Keeps the record of what no reservation covers.
pub struct Watch {
    budget: Arc<Budget>,
    record: Mutex<Reservation>,
    /// Bytes recorded, for whoever shows them.
    seen: AtomicU64,
    holders: OnceLock<Holders>,
    /// Held while freed pages go back.
    purging: Mutex<()>,
}

impl Watch {
    /// Looks from now on whenever much is given out of the budget, and before any of it is refused.
    pub fn new(budget: &Arc<Budget>) -> Arc<Watch> {
        let watch = Arc::new(Watch {
            budget: Arc::clone(budget),
            record: Mutex::new(budget.child("unreserved", u64::MAX).empty()),
            seen: AtomicU64::new(0),
            holders: OnceLock::new(),
            purging: Mutex::new(()),
        });
        let own = Arc::downgrade(&watch);
        budget.audit_with(Box::new(move |why| {
            if let Some(watch) = own.upgrade() {
                watch.audit(why);
            }
        }));
        watch
    }

    /// Names who reserves. The shards are told the resident set from now on. The first counts.
    pub fn holders(&self, shards: ShardOptions, queries: Arc<Budget>) {
        let _ = self.holders.set(Holders { shards, queries });
    }

    /// Bytes of the resident set that no reservation covers.
    pub fn unreserved(&self) -> u64 {
        self.seen.load(Ordering::Relaxed)
    }

    fn audit(&self, why: Audited) {
        if why == Audited::Short {
            self.purge();
        }
        self.look();
    }

    /// Freed pages back to the system, also where that was done a moment ago: a sort that spills frees a third of its query's memory
    /// within that moment.
    fn purge(&self) {
        // Who finds another at it waits for what comes of it.
        let _alone = self.purging.lock();
        allocator::purge();
    }

    fn look(&self) {
        let holders = self.holders.get();
        let over = {
            let mut record = self.record.lock();
            let resident = Resident::read().now;
            look(&self.budget, &mut record, resident, holders.map(Holders::reserved).unwrap_or_default());
            holders.inspect(|holders| holders.shards.resident.store(resident, Ordering::Relaxed));
            self.seen.store(record.bytes(), Ordering::Relaxed);
            resident.max(self.budget.used()).saturating_sub(self.budget.limit())
        };
        self.budget.reclaim(over);
    }

    /// Awaits a `recovery`, and warns where it brings back more rows than this budget would have let in. None of them is flushed before
    /// it ends, so a process that is killed for them is killed at each start.
    pub async fn during<T>(&self, recovery: impl Future<Output = T>) -> T {
        let (mut recovery, mut has_warned) = (std::pin::pin!(recovery), false);
        loop {
            let done = tokio::time::timeout(LOOK, &mut recovery).await;
            let memtables = self.holders.get().map(|holders| &holders.shards.memtables);
            if !has_warned && memtables.is_some_and(|m| m.used() / 2 > m.limit()) {
                has_warned = true;
                tracing::warn!(
                    "the log has more rows to recover than fit into this --memory: if the start is killed for that, start once with the memory that it had (docs/operate/configure.md#memory)"
                );
            }
            if let Ok(done) = done {
                return done;
            }
        }
    }

    /// Keeps the record until `stop`, also while nobody reserves.
    pub async fn keep(self: Arc<Watch>, stop: CancellationToken) {
        let mut trims = tokio::time::interval(TRIM);
        trims.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
        loop {
            self.look();
            if Resident::read().now > self.budget.limit() {
                self.purge();
            }
            tokio::select! {
                () = stop.cancelled() => return,
                _ = trims.tick() => allocator::trim(),
                () = tokio::time::sleep(LOOK) => {}
            }
        }
    }
}

/// Records what of `resident` nobody has reserved, but for what is left to small queries and to writes.
fn look(budget: &Budget, record: &mut Reservation, resident: u64, known: Reserved) {
    let (reserved, limit) = (budget.used().saturating_sub(record.bytes()), budget.limit());
    let (left, headroom) = (limit / LEFT_SHARE, limits::write_headroom(limit));
    // It is given anew at each look, so no more of it than there is.
    let more = (left + headroom).min(limit.saturating_sub(resident));
    let sure = known.stays + known.queries.max(left) + headroom;
    let unreserved = resident.saturating_sub(reserved.saturating_sub(known.idle));
    record.force(unreserved.min(limit.saturating_sub(sure.max(reserved + more))));
}

/// Warns of a budget that protects nothing, because the machine has less.
pub fn compare_with_machine(budget: u64) {
    let Ok(text) = std::fs::read_to_string("/proc/meminfo") else { return };
    let total = text.lines().find_map(|l| l.strip_prefix("MemTotal:")?.trim().strip_suffix(" kB")?.parse::<u64>().ok());
    if let Some(all) = total.map(|kib| kib * 1024).filter(|all| budget > *all) {
        tracing::warn!(budget_mib = budget >> 20, machine_mib = all >> 20, "--memory is more than this machine has");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_kernels_figures_are_read() {
        let text = "Name:\tx\nVmPeak:\t  999 kB\nVmHWM:\t    2048 kB\nVmRSS:\t    1024 kB\n";
        assert_eq!(Resident::parse(text), Resident { now: 1 << 20, peak: 2 << 20 });
        assert_eq!(Resident::parse(""), Resident::default());
        let own = Resident::read();
        assert!(own.now > 0 && own.peak >= own.now, "{own:?}");
    }

    #[test]
    fn what_nobody_reserved_counts_and_lets_go_again() {
        let (budget, nothing) = (Budget::root(1000), Reserved::default());
        let held = budget.reserve(300).unwrap();
        let mut record = budget.child("unreserved", u64::MAX).empty();
        look(&budget, &mut record, 450, nothing);
        assert_eq!((record.bytes(), budget.used()), (150, 450));
        look(&budget, &mut record, 450, Reserved { idle: 100, ..nothing });
        assert_eq!(record.bytes(), 250, "what is set aside and unused covers nothing");
        let left = 1000 / LEFT_SHARE + limits::write_headroom(1000);
        look(&budget, &mut record, 850, Reserved { idle: 120, ..nothing });
        assert_eq!(budget.used(), 1000 - left, "a little more is given out");
        look(&budget, &mut record, 990, Reserved { idle: 120, ..nothing });
        assert_eq!(budget.used(), 990, "but only what there is");
        look(&budget, &mut record, 1200, nothing);
        assert!(budget.reserve(1).is_err(), "beyond the budget requests have more than what is left to them");
        look(&budget, &mut record, 1200, Reserved { stays: 300, ..nothing });
        let small = budget.reserve(left).unwrap();
        look(&budget, &mut record, 1300, Reserved { stays: 300, ..nothing });
        assert!(budget.reserve(1).is_err(), "and they get that once");
        drop((small, held));
        look(&budget, &mut record, 200, nothing);
        assert_eq!((record.bytes(), budget.used()), (200, 200));
        let more = budget.reserve(700).unwrap();
        look(&budget, &mut record, 600, nothing);
        assert_eq!((record.bytes(), budget.used()), (0, 700), "reserved and not taken yet");
        drop(more);
    }

    #[test]
    fn queries_do_not_creep_into_the_headroom_and_writes_have_it_beyond_the_budget() {
        let (budget, headroom) = (Budget::root(1000), limits::write_headroom(1000));
        let (mut record, mut held) = (budget.child("unreserved", u64::MAX).empty(), budget.leaving(headroom).empty());
        let _aside = budget.reserve(120).unwrap();
        let known = |queries| Reserved { idle: 120, stays: 120, queries };
        while held.grow(10).is_ok() {
            look(&budget, &mut record, 200 + held.bytes(), known(held.bytes()));
        }
        assert_eq!(200 + held.bytes(), 1000 - headroom);
        look(&budget, &mut record, 1100, known(held.bytes()));
        let _write = budget.reserve(headroom).unwrap();
        look(&budget, &mut record, 1100 + headroom, known(held.bytes()));
        assert!(budget.reserve(1).is_err() && held.grow(1).is_err());
    }

    #[test]
    fn freed_pages_go_back_before_memory_is_refused() {
        let budget = Budget::root(1 << 40);
        let watch = Watch::new(&budget);
        // Of several sizes below those that the allocator gives back at once by itself.
        let freed: Vec<Vec<u8>> = (0..256).map(|i| vec![1; (1 << 20) + ((i % 64) << 10)]).collect();
        // Also where they were asked for a moment before.
        watch.audit(Audited::Short);
        let full = Resident::read().now;
        drop(freed);
        watch.audit(Audited::Short);
        let after = watch.unreserved();
        // Other tests of this process take memory meanwhile.
        assert!(after + (192 << 20) < full, "{after} of {full} bytes are resident");
    }
}
