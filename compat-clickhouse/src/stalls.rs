//! Clients that take nothing of their answers, and the memory and the places of queries that these hold meanwhile.
//!
//! Such a client may stay for minutes: a pager, or a program that works on the rows that it has. But nobody else can end its query or
//! have what it holds, so that some dozens of them would keep all others out. Invariant: while others are refused the node's memory,
//! those that have stalled hold [`limits::STALLED_PERCENT`] of it at most; while they are refused places, [`limits::STALLED_QUERIES`].

use olly_query::engine::QueryGuard;
use olly_types::budget::{Budget, Reservation};
use olly_types::limits;
use std::io;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::sync::{Arc, OnceLock, Weak};
use std::time::Duration;
use tokio::time::Instant;

/// How long a client takes nothing before it counts as stalled, and then how often it is looked at.
const LOOK: Duration = Duration::from_secs(2);
/// One that has been reading may pause as long again, up to this: behind the system's buffers a slow reader seems to pause for seconds.
const MOST_CREDIT: Duration = Duration::from_secs(30);

/// What those that have stalled may keep of something that others need too.
pub struct Share {
    /// Counts it a second time: it is no part of the node's budget.
    kept: Arc<Budget>,
    /// How often anybody has found none.
    refusals: Box<dyn Fn() -> u64 + Send + Sync>,
}

impl Share {
    fn new(limit: u64, refusals: impl Fn() -> u64 + Send + Sync + 'static) -> Share {
        Share { kept: Budget::root(limit), refusals: Box::new(refusals) }
    }

    /// How much of it is taken, and all of it.
    pub fn fill(&self) -> (u64, u64) {
        (self.kept.used(), self.kept.limit())
    }

    fn claim(&self) -> Claim<'_> {
        Claim { share: self, counted: self.kept.empty(), refusals: (self.refusals)() }
    }
}

/// The part of a share that one client has.
struct Claim<'a> {
    share: &'a Share,
    counted: Reservation,
    /// At the last look.
    refusals: u64,
}

impl Claim<'_> {
    /// Whether the share has no room for what is `held`, and somebody was refused since the last look. It is counted there if it fits.
    fn is_in_the_way(&mut self, held: u64) -> bool {
        let before = std::mem::replace(&mut self.refusals, (self.share.refusals)());
        self.counted.resize(held).is_err() && self.refusals > before
    }
}

/// Those of all listeners.
pub struct Stalls {
    /// In bytes.
    pub memory: Share,
    pub places: Share,
    cut: AtomicU64,
}

impl Stalls {
    pub fn new(node: &Arc<Budget>, refused_places: impl Fn() -> u64 + Send + Sync + 'static) -> Arc<Stalls> {
        let node = Arc::clone(node);
        Arc::new(Stalls {
            memory: Share::new(node.limit() / 100 * limits::STALLED_PERCENT, move || node.refusals()),
            places: Share::new(limits::STALLED_QUERIES, refused_places),
            cut: AtomicU64::new(0),
        })
    }

    /// Clients that were cut off since the start.
    pub fn cut(&self) -> u64 {
        self.cut.load(Relaxed)
    }

    /// For an answer that holds what is reserved of these budgets, and a place for as long as there is one.
    pub(crate) fn watch(self: &Arc<Self>, holds: Vec<Arc<Budget>>, place: Weak<QueryGuard>) -> Arc<Watched> {
        Arc::new(Watched { stalls: Arc::clone(self), holds, place, first_wait: OnceLock::new() })
    }
}

/// An answer on its way to a client.
pub(crate) struct Watched {
    stalls: Arc<Stalls>,
    holds: Vec<Arc<Budget>>,
    place: Weak<QueryGuard>,
    /// From then on it has gone at its client's pace.
    first_wait: OnceLock<Instant>,
}

impl Watched {
    /// How long a pause of its client that begins `now` is not looked at.
    fn credit(&self, now: Instant) -> Duration {
        (now - *self.first_wait.get_or_init(|| now)).min(MOST_CREDIT)
    }

    async fn outstayed(&self) -> io::Error {
        tokio::time::sleep(self.credit(Instant::now())).await;
        let (mut memory, mut places) = (self.stalls.memory.claim(), self.stalls.places.claim());
        let wanted = loop {
            tokio::time::sleep(LOOK).await;
            if memory.is_in_the_way(self.holds.iter().map(|budget| budget.used()).sum()) {
                break "memory";
            }
            if places.is_in_the_way(self.place.strong_count() as u64) {
                break "place among the queries";
            }
        };
        self.stalls.cut.fetch_add(1, Relaxed);
        let text = format!("it takes nothing of its answer, whose {wanted} others are refused");
        tracing::warn!("a client is cut off: {text}");
        io::Error::new(io::ErrorKind::OutOfMemory, text)
    }
}

/// For as long as a client takes nothing. Ends when it must be cut off: after `patience`, or sooner for what its answer holds.
pub(crate) async fn given_up(patience: Duration, answer: Option<Arc<Watched>>) -> io::Error {
    let outstayed = async {
        match answer {
            Some(answer) => answer.outstayed().await,
            None => std::future::pending().await,
        }
    };
    tokio::time::timeout(patience, outstayed).await.unwrap_or_else(|_| io::ErrorKind::TimedOut.into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_who_is_beyond_the_share_goes_and_only_for_a_refusal() {
        let node = Budget::root(1000);
        let (stalls, _held) = (Stalls::new(&node, || 0), node.reserve(200).unwrap());
        let mut claims = [stalls.memory.claim(), stalls.memory.claim()];
        let mut go = || claims.each_mut().map(|claim| claim.is_in_the_way(100));
        assert_eq!(go(), [false, false]);
        assert!(node.reserve(900).is_err());
        assert_eq!((go(), go(), stalls.memory.fill()), ([false, true], [false, false], (100, 120)));
    }

    #[test]
    fn who_has_read_may_pause_as_long() {
        let (answer, now) = (Stalls::new(&Budget::root(1000), || 0).watch(Vec::new(), Weak::new()), Instant::now());
        assert_eq!([0, 10, 99].map(|later| answer.credit(now + Duration::from_secs(later)).as_secs()), [0, 10, 30]);
    }
}
