//! Lines of the node's log about refused requests: their senders may show nobody what is wrong, and give up after some minutes of retries.

use super::failure::Failure;
use super::service::OtlpService;
use crate::counters::Outcome;
use crate::otlp::Signal;
use parking_lot::Mutex;
use std::net::SocketAddr;

/// Nanoseconds between two lines.
const BETWEEN: i64 = 10_000_000_000;

/// How many refusals were passed over since the last line.
#[derive(Default)]
pub struct Refusals {
    /// The time of the last line, and the refusals behind it.
    state: Mutex<(Option<i64>, u64)>,
}

impl Refusals {
    /// Whether this one has a line, and how many had none before it.
    fn next(&self, now: i64) -> Option<u64> {
        let mut state = self.state.lock();
        if state.0.is_some_and(|last| (0..BETWEEN).contains(&(now - last))) {
            state.1 += 1;
            return None;
        }
        let passed = std::mem::take(&mut state.1);
        state.0 = Some(now);
        Some(passed)
    }
}

impl OtlpService {
    /// Counts a refused request, and says in the log what is wrong with it.
    pub(super) fn refused(&self, signal: Signal, peer: Option<SocketAddr>, failure: &Failure) {
        self.inner.metrics.ended(signal, failure.outcome);
        let refusals = match failure.outcome {
            Outcome::Malformed | Outcome::TooLarge | Outcome::Failed => &self.inner.refusals,
            Outcome::Overloaded => &self.inner.overloads,
            Outcome::Stored | Outcome::Duplicate | Outcome::Unauthenticated => return,
        };
        if let Some(passed) = refusals.next(self.inner.clock.now().0) {
            let sender = peer.map_or_else(|| "an unknown sender".to_string(), |p| p.to_string());
            let more = if passed > 0 {
                format!(" ({passed} more were refused since the last such line)")
            } else {
                String::new()
            };
            tracing::warn!("refused OTLP {signal:?} from {sender}: {}{more}", failure.message);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_have_ten_seconds_between_them() {
        let refusals = Refusals::default();
        assert_eq!(refusals.next(5), Some(0));
        assert_eq!((refusals.next(6), refusals.next(BETWEEN)), (None, None));
        assert_eq!(refusals.next(BETWEEN + 5), Some(2));
        // A clock that went back does not silence them.
        assert_eq!(refusals.next(0), Some(0));
    }
}
