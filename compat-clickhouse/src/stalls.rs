//! Clients that take nothing of their answers, and the memory that these hold meanwhile.
//!
//! Such a client may stay for minutes: a pager, or a program that works on the rows that it has. But nobody else can end its query or
//! have its memory, so that some dozens of them would keep writes out. Invariant: while others are refused the node's memory, those
//! that have stalled hold [`limits::STALLED_PERCENT`] of it at most.

use olly_types::budget::{Budget, Reservation};
use olly_types::limits;
use std::io;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use tokio::time::Instant;

/// How long a client takes nothing before it counts as stalled, and then how often it is looked at.
const LOOK: Duration = Duration::from_secs(2);
/// One that has been reading may pause as long again, up to this: behind the system's buffers a slow reader seems to pause for seconds.
const MOST_CREDIT: Duration = Duration::from_secs(30);

/// Those of all listeners.
pub struct Stalls {
    node: Arc<Budget>,
    /// Counts their bytes a second time: it is no part of the node's budget.
    share: Arc<Budget>,
    cut: AtomicU64,
}

impl Stalls {
    pub fn new(node: &Arc<Budget>) -> Arc<Stalls> {
        let share = Budget::root(node.limit() / 100 * limits::STALLED_PERCENT);
        Arc::new(Stalls { node: Arc::clone(node), share, cut: AtomicU64::new(0) })
    }

    /// Bytes of the share that are taken, and all of it.
    pub fn fill(&self) -> (u64, u64) {
        (self.share.used(), self.share.limit())
    }

    /// Clients that were cut off since the start.
    pub fn cut(&self) -> u64 {
        self.cut.load(Relaxed)
    }

    /// For an answer that holds what is reserved of these budgets.
    pub(crate) fn watch(self: &Arc<Self>, holds: Vec<Arc<Budget>>) -> Arc<Watched> {
        Arc::new(Watched { stalls: Arc::clone(self), holds, first_wait: OnceLock::new() })
    }
}

/// An answer on its way to a client.
pub(crate) struct Watched {
    stalls: Arc<Stalls>,
    holds: Vec<Arc<Budget>>,
    /// From then on it has gone at its client's pace.
    first_wait: OnceLock<Instant>,
}

impl Watched {
    /// How long a pause of its client that begins `now` is not looked at.
    fn credit(&self, now: Instant) -> Duration {
        (now - *self.first_wait.get_or_init(|| now)).min(MOST_CREDIT)
    }

    /// Whether the share has no room for it, and the node has had more than so many `refusals`. Else it is `counted` there if it fits.
    fn must_go(&self, counted: &mut Reservation, refusals: u64) -> bool {
        let bytes = self.holds.iter().map(|budget| budget.used()).sum();
        counted.resize(bytes).is_err() && self.stalls.node.refusals() > refusals
    }

    async fn outstayed(&self) -> io::Error {
        tokio::time::sleep(self.credit(Instant::now())).await;
        let mut counted = self.stalls.share.empty();
        loop {
            let refusals = self.stalls.node.refusals();
            tokio::time::sleep(LOOK).await;
            if self.must_go(&mut counted, refusals) {
                self.stalls.cut.fetch_add(1, Relaxed);
                let text = "it takes nothing of its answer, whose memory others are refused";
                tracing::warn!("a client is cut off: {text}");
                return io::Error::new(io::ErrorKind::OutOfMemory, text);
            }
        }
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
        let stalls = Stalls::new(&node);
        let [mut first, mut second] = [100, 100].map(|bytes| {
            let own = node.child("query", 500);
            (own.reserve(bytes).unwrap(), stalls.watch(vec![own]), stalls.share.empty())
        });
        let mut go = |since| [&mut first, &mut second].map(|(_, answer, counted)| answer.must_go(counted, since));
        assert_eq!(go(0), [false, false]);
        assert!(node.reserve(900).is_err());
        assert_eq!((go(0), go(1), stalls.fill()), ([false, true], [false, false], (100, 120)));
    }

    #[test]
    fn who_has_read_may_pause_as_long() {
        let (answer, now) = (Stalls::new(&Budget::root(1000)).watch(Vec::new()), Instant::now());
        assert_eq!([0, 10, 99].map(|later| answer.credit(now + Duration::from_secs(later)).as_secs()), [0, 10, 30]);
    }
}
