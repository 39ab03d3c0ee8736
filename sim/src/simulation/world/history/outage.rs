//! One period in which no server could commit.

use zablab_core::types::MonoTime;

/// A shorter outage is an ordinary failover or restart, and a shorter start is no outage at all.
pub(super) const OUTAGE_MIN_US: u64 = 3_000_000;

/// The time from a fault, or from the start of the first server, until a leader can commit.
#[derive(Clone, Debug)]
pub(crate) struct Outage {
    pub(crate) began: Instant,
    pub(crate) ended: Option<Instant>,
    /// True if no leader had served before.
    pub(crate) is_startup: bool,
    /// True if the same leader continued in its epoch afterwards, without any election.
    pub(crate) is_stall: bool,
    pub(super) has_election: bool,
    /// When the quorum was gone or the last server stopped serving. Until then, it was a failover.
    pub(super) noticed_at: Option<MonoTime>,
    /// Since when no quorum has been running and connected, if none is.
    pub(crate) quorumless_since: Option<MonoTime>,
    /// For how long that was the case before.
    quorumless_us: u64,
    /// True if a write failed, another request failed after `noticed_at`, or one was still waiting
    /// at the end.
    pub(super) has_unserved_request: bool,
}

/// A step of a run, and its time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Instant {
    pub(crate) step: u64,
    pub(crate) at: MonoTime,
}

impl Outage {
    pub(super) fn new(began: Instant, is_startup: bool) -> Outage {
        Outage {
            began,
            ended: None,
            is_startup,
            is_stall: false,
            has_election: false,
            noticed_at: None,
            quorumless_since: None,
            quorumless_us: 0,
            has_unserved_request: false,
        }
    }

    /// Returns the end, or `now` while the outage lasts.
    pub(crate) fn end(&self, now: MonoTime) -> MonoTime {
        self.ended.map_or(now, |it| it.at)
    }

    pub(crate) fn duration_us(&self, now: MonoTime) -> u64 {
        self.end(now).0 - self.began.at.0
    }

    /// Returns true if the outage is a harm.
    pub(crate) fn is_long(&self, now: MonoTime) -> bool {
        self.duration_us(now) >= OUTAGE_MIN_US
    }

    /// Returns false for an ordinary first election.
    pub(crate) fn counts(&self, now: MonoTime) -> bool {
        !self.is_startup || self.is_long(now)
    }

    /// Returns true if the outage was more than a slow failover, and a request ran into it.
    pub(crate) fn has_hit_request(&self) -> bool {
        let Some((noticed_at, ended)) = self.noticed_at.zip(self.ended) else { return false };
        ended.at.0 - noticed_at.0 >= OUTAGE_MIN_US && self.has_unserved_request
    }

    /// Returns true if a quorum was missing for long, or for half of the outage.
    pub(crate) fn has_lacked_quorum(&self, now: MonoTime) -> bool {
        let latest_us = self.quorumless_since.map_or(0, |since| self.end(now).0 - since.0);
        self.quorumless_us + latest_us >= OUTAGE_MIN_US.min(self.duration_us(now) / 2)
    }

    pub(super) fn set_quorum(&mut self, has_quorum: bool, now: MonoTime) {
        if !has_quorum {
            self.quorumless_since.get_or_insert(now);
        } else if let Some(since) = self.quorumless_since.take() {
            self.quorumless_us += now.0 - since.0;
        }
    }
}
