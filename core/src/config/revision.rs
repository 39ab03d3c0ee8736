//! Versions the protocol changes that alter the course of a simulated run.

/// A version of the protocol's behavior.
///
/// A real server always runs [`Revision::LATEST`]. A stored simulation is a list of steps, which
/// replays only with the behavior that recorded it. Scripts therefore default to revision 1, and
/// select a later one with `given revision`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
pub struct Revision(u32);

impl Revision {
    /// The behavior of the first release.
    pub const FIRST: Revision = Revision(1);
    /// The behavior of the real server.
    pub const LATEST: Revision = Revision(4);

    /// Returns the revision with this number, if it exists.
    pub fn from_number(number: u32) -> Option<Revision> {
        (Revision::FIRST.0..=Revision::LATEST.0).contains(&number).then_some(Revision(number))
    }

    /// Returns the revision's number.
    pub fn number(self) -> u32 {
        self.0
    }

    /// Returns whether elections, reported zxids, synchronization modes and timeouts are those of
    /// ZooKeeper 3.9.5.
    pub fn matches_zookeeper(self) -> bool {
        self.0 >= 4
    }

    /// Returns whether an election immediately recovers the votes that a server dropped while it
    /// was still leading or following. ZooKeeper waits for the sender's exponential backoff.
    pub(crate) fn recovers_dropped_votes(self) -> bool {
        matches!(self.0, 2 | 3)
    }

    /// Returns whether a learner gets a full syncLimit after its ACK of NEWLEADER to acknowledge
    /// the proposals that were sent during its synchronization.
    pub(crate) fn starts_sync_limit_after_newleader(self) -> bool {
        matches!(self.0, 2 | 3)
    }

    /// Returns whether storage records how far the log was synced and keeps what it discards, and
    /// whether the simulator then recovers exactly like the real server.
    pub fn protects_synced_data(self) -> bool {
        self.0 >= 3
    }

    /// Returns whether a server leaves its role when a commit stays unapplied for syncLimit.
    pub(crate) fn limits_apply_lag(self) -> bool {
        self.0 >= 3
    }

    /// Returns whether transactions that are replayed or applied between roles count toward
    /// `snapCount`.
    pub(crate) fn counts_replayed_transactions(self) -> bool {
        self.0 >= 3
    }
}
