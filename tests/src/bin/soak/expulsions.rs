//! Checks that a healthy learner keeps its connection to a healthy leader.
//!
//! A learner that is expelled reconnects and synchronizes, so clients rarely notice. The proxies
//! do: they report every learner connection that closes.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use zablab_harness::ClosedLink;

use crate::setup::{SYNC_LIMIT, TICK};

/// A leader that loses its quorum closes all connections. This is how long it has to step down.
const STEP_DOWN_FOR: Duration = TICK.saturating_mul(3);
/// A fault can close a connection this long after it has ended, through a timeout.
const AFTERMATH: Duration = TICK.saturating_mul(SYNC_LIMIT + 1);

/// Detects closed learner connections that no fault explains.
#[derive(Debug, Default)]
pub struct Expulsions {
    /// When each server was last under a fault.
    faulty: BTreeMap<u16, Instant>,
    pending: Vec<ClosedLink>,
}

impl Expulsions {
    /// Records that server `id` is under a fault at `now`.
    pub fn mark_faulty(&mut self, id: u16, now: Instant) {
        self.faulty.insert(id, now);
    }

    /// Takes newly closed connections, and returns those that are due and unexplained. Each one is
    /// an expulsion if its leader still leads in the same epoch.
    pub fn suspects(&mut self, closed: Vec<ClosedLink>, now: Instant) -> Vec<ClosedLink> {
        let is_explained = |link: &ClosedLink| {
            let is_recent = |at: &Instant| *at >= link.opened && *at + AFTERMATH >= link.closed;
            [link.learner, link.leader].iter().any(|id| self.faulty.get(id).is_some_and(is_recent))
        };
        self.pending.extend(closed.into_iter().filter(|link| !is_explained(link)));
        self.pending.extract_if(.., |link| link.closed + STEP_DOWN_FOR <= now).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_recent_fault_during_the_connection_explains_its_end() {
        let start = Instant::now();
        let at = |seconds| start + Duration::from_secs(seconds);
        let link = |learner, opened, closed| ClosedLink {
            learner,
            leader: 3,
            epoch: 1,
            opened: at(opened),
            closed: at(closed),
        };
        let mut expulsions = Expulsions::default();
        expulsions.mark_faulty(1, at(10));
        let timed_out = link(1, 0, 12);
        let rejoining = link(1, 11, 12);
        let much_later = link(1, 0, 20);
        let bystander = link(2, 0, 12);
        let closed = vec![timed_out, rejoining, much_later, bystander];
        assert_eq!(expulsions.suspects(closed, at(12)), []);
        assert_eq!(expulsions.suspects(Vec::new(), at(20)), [rejoining, bystander]);
        assert_eq!(expulsions.suspects(Vec::new(), at(30)), [much_later]);
    }
}
