//! Checks that writes resume soon whenever a quorum is connected.

use std::time::{Duration, Instant};

/// The longest time that a connected quorum may go without acknowledging a write.
pub const OUTAGE_MAX: Duration = Duration::from_secs(10);
/// After this long without a write, faults neither begin nor end. Otherwise the end of a fault
/// would rescue an ensemble that cannot recover by itself.
const HOLD_AFTER: Duration = Duration::from_secs(2);

/// The next action for the fault injector.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Verdict {
    /// Continue injecting faults.
    Available,
    /// Leave the ensemble as it is until writes resume.
    Stalled,
    /// Report an outage longer than [`OUTAGE_MAX`].
    Unavailable,
}

/// Measures how long a connected quorum goes without an acknowledged write.
#[derive(Debug)]
pub struct Availability {
    /// When the current quorum formed or last lost a member.
    since: Instant,
    longest: Duration,
}

impl Availability {
    /// Starts measuring at `now`.
    pub fn new(now: Instant) -> Availability {
        Availability { since: now, longest: Duration::ZERO }
    }

    /// Restarts the clock: a fault has begun, no quorum is connected, or the writers were paused.
    pub fn restart(&mut self, now: Instant) {
        self.since = now;
    }

    /// Judges the time since `last_write` was acknowledged.
    pub fn check(&mut self, now: Instant, last_write: Instant) -> Verdict {
        let outage = now.saturating_duration_since(self.since.max(last_write));
        self.longest = self.longest.max(outage);
        if outage > OUTAGE_MAX {
            self.restart(now);
            Verdict::Unavailable
        } else if outage > HOLD_AFTER {
            Verdict::Stalled
        } else {
            Verdict::Available
        }
    }

    /// Returns the longest outage so far.
    pub fn longest(&self) -> Duration {
        self.longest
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_outage_counts_from_the_last_write_or_restart() {
        let start = Instant::now();
        let at = |seconds| start + Duration::from_secs(seconds);
        let mut availability = Availability::new(start);
        assert_eq!(availability.check(at(6), at(5)), Verdict::Available);
        assert_eq!(availability.check(at(8), at(5)), Verdict::Stalled);
        availability.restart(at(9));
        assert_eq!(availability.check(at(19), at(5)), Verdict::Stalled);
        assert_eq!(availability.check(at(20), at(5)), Verdict::Unavailable);
        assert_eq!(availability.check(at(21), at(5)), Verdict::Available);
        assert_eq!(availability.longest(), Duration::from_secs(11));
    }
}
