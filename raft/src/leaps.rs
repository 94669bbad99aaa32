//! Whether the wall clock has leapt ahead. One that is ten years wrong for a moment would take all rows that have a TTL, for good.
//!
//! Invariant: doubt ends after [`DOUBT`] of monotonic time. It only delays drops, so that a leap that was right costs little.

const MINUTE: i64 = 60_000_000_000;
/// A step ahead of more than this is a leap.
const LEAP: i64 = 10 * MINUTE;
/// So long the clock is doubted after a leap, unless it comes back.
const DOUBT: i64 = 60 * MINUTE;
/// So long a node may have stored nothing before its start.
const IDLE: i64 = 24 * 60 * MINUTE;

/// All times are nanoseconds.
#[derive(Debug)]
pub(crate) struct Leaps {
    /// Wall time less monotonic time, as it was last believed.
    believed: i64,
    /// Monotonic time at which the doubt began.
    since: Option<i64>,
}

impl Leaps {
    /// At a start, by the times at which rows were stored. The latest do not count: they may be of the same wrong clock.
    pub(crate) fn new(stored: impl Iterator<Item = i64>, wall: i64, mono: i64) -> Leaps {
        let last = stored.filter(|at| wall.saturating_sub(*at) > DOUBT).max();
        Leaps { believed: last.map_or(wall, |at| at.saturating_add(IDLE)).saturating_sub(mono), since: None }
    }

    /// Whether the wall clock is in doubt now.
    pub(crate) fn doubts(&mut self, wall: i64, mono: i64) -> bool {
        let offset = wall.saturating_sub(mono);
        let ahead = offset.saturating_sub(self.believed);
        if ahead <= LEAP || self.since.is_some_and(|since| mono - since >= DOUBT) {
            *self = Leaps { believed: offset, since: None };
        } else if self.since.is_none() {
            self.since = Some(mono);
            tracing::warn!(
                minutes = ahead / MINUTE,
                "the clock is later than expected, so expired rows stay for an hour; if it is wrong, set it or say SYSTEM STOP TTL MERGES"
            );
        }
        self.since.is_some()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: i64 = 1_800_000_000_000_000_000;

    #[test]
    fn a_leap_is_doubted_until_it_is_taken_back_or_has_lasted() {
        let mut leaps = Leaps::new(std::iter::empty(), NOW, 0);
        let mut doubts = |step: i64, mono: i64| leaps.doubts(NOW + step + mono, mono);
        assert!(!doubts(0, 0) && !doubts(0, IDLE));
        assert!(doubts(IDLE, IDLE) && !doubts(0, IDLE + 1));
        assert!(doubts(IDLE, 2 * IDLE) && doubts(IDLE, 2 * IDLE + DOUBT - 1) && !doubts(IDLE, 2 * IDLE + DOUBT));
        assert!(!doubts(-IDLE, 3 * IDLE));
    }

    #[test]
    fn a_start_is_doubted_long_after_the_last_rows() {
        let doubts = |ages: &[i64]| Leaps::new(ages.iter().map(|age| NOW - age), NOW, 5).doubts(NOW, 5);
        assert!(!doubts(&[]) && !doubts(&[MINUTE]) && !doubts(&[9 * IDLE, IDLE]) && !doubts(&[-9 * IDLE]));
        assert!(doubts(&[2 * IDLE]) && doubts(&[2 * IDLE, MINUTE, -9 * IDLE]));
    }
}
