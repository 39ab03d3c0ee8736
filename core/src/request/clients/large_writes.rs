//! Ranks the large writes that wait for the server-wide limit on bytes; see [`super::turns`].
//!
//! Each is the only request of its session, so a quiet client looks like a busy one between two
//! writes. They differ only in how much each has written lately.

use core::cmp::Reverse;

use crate::sorted::SortedMap;
use crate::types::{ConnId, MonoTime};

/// The time after which a connection's past writes count half, in milliseconds.
const HALF_LIFE_MS: u64 = 10_000;

/// The bytes of a connection's large writes, of which older ones count less.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub(super) struct RecentBytes {
    bytes: u64,
    /// The number of half-lives from the server's start until the last write.
    period: u64,
}

impl RecentBytes {
    pub(super) fn add(&mut self, now: MonoTime, bytes: u64) {
        *self = RecentBytes { bytes: self.at(now) + bytes, period: now.as_ms() / HALF_LIFE_MS };
    }

    fn at(self, now: MonoTime) -> u64 {
        let halvings = (now.as_ms() / HALF_LIFE_MS).saturating_sub(self.period);
        self.bytes.unbounded_shr(u32::try_from(halvings).unwrap_or(u32::MAX))
    }
}

/// A write's place among the waiting ones. The greatest is next.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
pub(super) struct Rank {
    recent_bytes: Reverse<u64>,
    /// Among equals, the latest write is next, so that it need not wait for a whole crowd of new
    /// connections. The queue of all waiting connections serves the oldest.
    arrival: u64,
}

/// The connections whose large write waits.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct LargeWrites {
    waiting: SortedMap<Rank, ConnId>,
    arrivals: u64,
}

impl LargeWrites {
    pub(super) fn is_empty(&self) -> bool {
        self.waiting.is_empty()
    }

    pub(super) fn insert(&mut self, now: MonoTime, conn: ConnId, recent: RecentBytes) -> Rank {
        self.arrivals += 1;
        let rank = Rank { recent_bytes: Reverse(recent.at(now)), arrival: self.arrivals };
        self.waiting.insert(rank, conn);
        rank
    }

    pub(super) fn remove(&mut self, rank: Rank) {
        self.waiting.remove(&rank);
    }

    /// Returns the connection that has written the least.
    pub(super) fn quietest(&self) -> Option<ConnId> {
        self.waiting.values().next_back().copied()
    }
}
