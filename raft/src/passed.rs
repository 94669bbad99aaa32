//! Writes that were found to name only what their group knows, and are not in its log yet.
//!
//! Invariant: a change of a definition is proposed behind all that had passed when it came. So the store knows from which entry on
//! no write names an old version or a dropped table, and may forget these.

use parking_lot::Mutex;
use tokio::sync::watch;

/// Held from before an entry is checked until Raft has it.
pub(crate) struct Pass(#[expect(dead_code, reason = "it counts by being there")] watch::Receiver<()>);

#[derive(Default)]
struct Out {
    /// Of the passes that were given since the last change of a definition.
    latest: watch::Sender<()>,
    /// Of those before, until they are seen to be back: who waited for them may have given up.
    earlier: Vec<watch::Sender<()>>,
}

/// The passes of a group that are out.
#[derive(Default)]
pub(crate) struct Passed(Mutex<Out>);

impl Passed {
    pub(crate) fn pass(&self) -> Pass {
        Pass(self.0.lock().latest.subscribe())
    }

    /// Waits until all passes that are out now have been given back. Later ones are not held up.
    pub(crate) async fn drained(&self) {
        let earlier = {
            let Out { latest, earlier } = &mut *self.0.lock();
            earlier.push(std::mem::take(latest));
            earlier.retain(|passes| !passes.is_closed());
            earlier.clone()
        };
        for passes in earlier {
            passes.closed().await;
        }
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt;

    use super::*;

    #[test]
    fn those_who_wait_are_behind_earlier_passes_alone() {
        let passed = Passed::default();
        let early = passed.pass();
        assert!(passed.drained().now_or_never().is_none());
        let mut second = std::pin::pin!(passed.drained());
        assert!((&mut second).now_or_never().is_none(), "though the first has given up");
        let _late = passed.pass();
        drop(early);
        assert!(second.now_or_never().is_some());
    }
}
