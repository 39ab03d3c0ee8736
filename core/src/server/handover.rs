//! State that is carried over from one role to the next.

use super::Context;
use super::backoff::Backoff;
use super::leader_retries::LeaderRetries;
use crate::config::PeerRole;
use crate::departure::DepartureSet;
use crate::reason::Diagnostic;
use crate::sorted::SortedMap;
use crate::tree::PageMap;
use crate::types::{Epoch, MonoTime, ServerId, SessionId, Zxid};
use crate::wire::election::Vote;

/// Recently touched sessions, with their timeouts in ms.
pub(crate) type TouchedSessions = PageMap<SessionId, i32>;

/// Session touches that may have been lost with the connection to the leader.
#[derive(Clone, Debug, Default, Hash)]
pub struct UnsentTouches {
    /// The time at which the session touches were due to be sent to the leader.
    pub since: MonoTime,
    /// The touched sessions.
    pub signs: TouchedSessions,
}

impl UnsentTouches {
    /// Returns the session touches unless they are older than one tick. Stale session touches would
    /// only prolong the sessions of dead clients.
    pub(crate) fn into_unexpired(self, now: MonoTime, tick_time_ms: u32) -> TouchedSessions {
        let is_recent = now < self.since.plus_ms(tick_time_ms.into());
        if is_recent { self.signs } else { TouchedSessions::new() }
    }
}

/// Consecutive failures to synchronize with the leader of one epoch.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub(crate) struct FailedSyncs {
    /// The epoch of the last failure.
    pub(crate) epoch: Epoch,
    /// The number of consecutive failures in that epoch.
    pub(crate) count: u32,
}

/// A reason to compare this server's tree with that of the leader of one epoch.
#[derive(Clone, Copy, Debug, Hash)]
pub(crate) struct Doubt {
    pub(crate) epoch: Epoch,
    /// Set if a digest did not match. The leader has claimed this server's history up to this zxid.
    pub(crate) mismatch_after: Option<Zxid>,
    /// Whether that was the leader's first digest, and no known fault of ZooKeeper can explain it.
    pub(crate) is_unexplained: bool,
}

/// State that is carried over from one role to the next.
#[derive(Clone, Debug, Default, Hash)]
pub struct Handover {
    /// The leader that the previous leader designated in a reconfiguration.
    pub appointed: Option<ServerId>,
    /// The last zxid of each learner that was sent TRUNC. It outlives the leader role, which may
    /// end before a learner that failed to truncate reconnects.
    pub told_to_cut: SortedMap<ServerId, Zxid>,
    /// The same, for each learner that was sent that TRUNC a second time.
    pub(crate) told_to_cut_twice: SortedMap<ServerId, Zxid>,
    /// The servers with which synchronization is delayed after a protocol error.
    pub(crate) backoff: Backoff,
    /// The recent failures to synchronize with a leader.
    pub(crate) failed_syncs: FailedSyncs,
    /// Why this server needs its leader's tree.
    pub(crate) doubt: Option<Doubt>,
    /// The vote and the role with which this server returns to that leader, without an election.
    pub(crate) rejoin: Option<(Vote, PeerRole)>,
    /// The epoch whose leader has sent its tree after a digest did not match.
    pub(crate) wrong_digests_in: Option<Epoch>,
    /// Why this server stops instead of taking another role.
    pub(crate) conflict: Option<Diagnostic>,
    /// The recent failures to reach a leader.
    pub(crate) leader_retries: LeaderRetries,
    /// The departures of the current input, which may be the last of a role.
    pub(crate) departures: DepartureSet,
    /// Session touches that the previous leader may not have received.
    pub untold: UnsentTouches,
    /// The zxid counter for this server's first epoch as leader. Set only by simulations.
    pub first_counter: Option<u32>,
    /// Whether every snapshot counts as large, whatever the tree holds. Set only by simulations.
    pub(crate) has_large_snapshots: bool,
}

impl Context<'_> {
    /// Returns the doubt about the leader of the accepted epoch.
    pub(crate) fn current_doubt(&self) -> Option<Doubt> {
        self.handover.doubt.filter(|doubt| doubt.epoch == self.store.epochs().accepted)
    }
}
