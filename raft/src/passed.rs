//! Writes that were found to name only what their group knows, and are not in its log yet.
//!
//! Invariant: a change of a definition is proposed behind all that had passed when it came. So the store knows from which entry on
//! no write names an old version or a dropped table, and may forget these.

use parking_lot::Mutex;
use tokio::sync::watch;

/// Held from before an entry is checked until Raft has it.
pub(crate) struct Pass(#[expect(dead_code, reason = "it counts by being there")] watch::Receiver<()>);

/// The passes that were given out since the last change of a definition.
#[derive(Default)]
pub(crate) struct Passed(Mutex<watch::Sender<()>>);

impl Passed {
    pub(crate) fn pass(&self) -> Pass {
        Pass(self.0.lock().subscribe())
    }

    /// Waits until all passes that are out now have been given back. Later ones are not held up.
    pub(crate) async fn drained(&self) {
        // Whoever comes to wait meanwhile waits for this one, and so for the same passes.
        let (next, _own) = watch::channel(());
        let earlier = std::mem::replace(&mut *self.0.lock(), next);
        earlier.closed().await;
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
        let (mut first, mut second) = (Box::pin(passed.drained()), Box::pin(passed.drained()));
        assert!((&mut first).now_or_never().is_none() && (&mut second).now_or_never().is_none());
        let _late = passed.pass();
        drop(early);
        assert!(first.now_or_never().is_some() && second.now_or_never().is_some());
    }
}
