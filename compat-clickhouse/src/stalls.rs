//! Clients that take nothing of their answers, and the memory that these hold meanwhile.
//!
//! Such a client may stay for minutes: a pager, or a program that works on the rows that it has. But nobody else can end its query or
//! have its memory, so that some dozens of them would keep writes out. Invariant: while others are refused the node's memory, those that
//! have stalled for [`LOOK`] hold [`limits::STALLED_PERCENT`] of it at most.

use olly_types::budget::Budget;
use olly_types::limits;
use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::time::Duration;

/// How long a client takes nothing before it counts as stalled, and then how often it is looked at.
const LOOK: Duration = Duration::from_secs(2);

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

    /// For as long as a client takes nothing of an answer that holds what is reserved of these budgets. Ends when it must be cut off:
    /// the share has no room for it, and somebody was refused the node's memory since the last look.
    pub(crate) async fn outstayed(&self, holds: &[Arc<Budget>]) -> io::Error {
        let mut counted = self.share.empty();
        loop {
            let refusals = self.node.refusals();
            tokio::time::sleep(LOOK).await;
            let bytes = holds.iter().map(|budget| budget.used()).sum();
            if counted.resize(bytes).is_err() && self.node.refusals() > refusals {
                self.cut.fetch_add(1, Relaxed);
                let text = format!("it takes nothing of an answer that holds {bytes} bytes, and memory is short");
                tracing::warn!("a client is cut off: {text}");
                return io::Error::new(io::ErrorKind::OutOfMemory, text);
            }
        }
    }
}
