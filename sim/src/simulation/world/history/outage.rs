//! One period in which no server could commit, and what kept them from it.

use zablab_core::types::{MonoTime, ServerId};
use zablab_core::wire::client::Request;

use crate::simulation::data_size::SnapshotWork;
use crate::simulation::ids::ClientId;

/// A shorter outage is an ordinary failover or restart, and a shorter start is no outage at all.
pub(super) const OUTAGE_MIN_US: u64 = 3_000_000;
/// An undisturbed election and synchronization take less than this.
const ELECTION_MAX_US: u64 = 1_000_000;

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
    /// The causes, oldest first. Each lasts until the next one begins.
    pub(super) causes: Vec<CauseChange>,
    /// The work on large snapshots that servers had to do before they could serve.
    pub(crate) snapshot_work: Vec<(ServerId, SnapshotWork)>,
    /// The followers that served until they timed out the lost leader.
    pub(crate) waiting_followers: Vec<ServerId>,
    /// The last vote that a timer has resent in a stalled election, by its sender and its time.
    pub(super) resent_vote: Option<(ServerId, MonoTime)>,
    /// The number of times that a new leader gave up because `initLimit` had passed.
    pub(crate) init_timeouts: u32,
    /// The first request that failed after `noticed_at`, or was still waiting at the end.
    pub(crate) unserved: Option<UnservedRequest>,
}

/// A step of a run, and its time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Instant {
    pub(crate) step: u64,
    pub(crate) at: MonoTime,
}

#[derive(Clone, Debug)]
pub(crate) struct UnservedRequest {
    pub(crate) client: ClientId,
    pub(crate) request: Request,
}

/// Why no server can commit.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum OutageCause {
    /// No voter reaches a quorum. The best-connected one lacks these voters.
    NoQuorum(Vec<ServerId>),
    /// The last leader cannot commit, and has not been given up yet.
    Leader(ServerId, LeaderLoss),
    /// A quorum is running and connected, but has no established leader.
    NoLeader,
}

/// What can keep a leader from committing while its followers' connections stay open.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum LeaderLoss {
    Down,
    Paused,
    CutOff,
    Stuck,
    /// It reaches a quorum, but not without a connection on which a message is held.
    Held,
    /// It reaches a quorum, but disks or links are too slow for that quorum's ACKs.
    Unanswered,
    /// A reconfig has removed it, and it has not handed over yet.
    Removed,
    /// It has a quorum of the active configuration, but none of the proposed one.
    JointQuorum,
}

impl OutageCause {
    /// Returns true if the followers only wait for a timeout, whatever has befallen their leader.
    pub(crate) fn is_unreachable_leader(&self) -> bool {
        use LeaderLoss::{CutOff, Down, Paused};
        matches!(self, OutageCause::Leader(_, Down | Paused | CutOff))
    }

    pub(crate) fn missing_voters(&self) -> Option<&[ServerId]> {
        if let OutageCause::NoQuorum(missing) = self { Some(missing) } else { None }
    }

    /// Returns true if `other` holds whenever this cause does.
    pub(crate) fn implies(&self, other: &OutageCause) -> bool {
        match self.missing_voters().zip(other.missing_voters()) {
            Some((all, some)) => some.iter().all(|it| all.contains(it)),
            None => self == other,
        }
    }
}

#[derive(Clone, Debug)]
pub(super) struct CauseChange {
    at: MonoTime,
    cause: OutageCause,
    last_fault: Option<MonoTime>,
}

/// A part of an outage that has one cause.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Stage {
    pub(crate) cause: OutageCause,
    pub(crate) from: MonoTime,
    pub(crate) to: MonoTime,
    /// The time of the last fault or repair before the stage began.
    last_fault: Option<MonoTime>,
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
            causes: Vec::new(),
            snapshot_work: Vec::new(),
            waiting_followers: Vec::new(),
            resent_vote: None,
            init_timeouts: 0,
            unserved: None,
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
        ended.at.0 - noticed_at.0 >= OUTAGE_MIN_US && self.unserved.is_some()
    }

    /// Returns the server whose resent vote has revived the election that ended this outage.
    pub(crate) fn late_voter(&self) -> Option<ServerId> {
        let (sid, at) = self.resent_vote?;
        if self.ended?.at.0 - at.0 <= ELECTION_MAX_US { Some(sid) } else { None }
    }

    /// Returns the latest cause.
    pub(crate) fn cause(&self) -> Option<&OutageCause> {
        self.causes.last().map(|it| &it.cause)
    }

    /// Returns the stages in the order of time. There is at least one.
    pub(crate) fn stages(&self, now: MonoTime) -> Vec<Stage> {
        let ends = self.causes.iter().skip(1).map(|next| next.at).chain([self.end(now)]);
        let mut stages = Vec::new();
        for (CauseChange { at, cause, last_fault }, to) in self.causes.iter().cloned().zip(ends) {
            stages.push(Stage { cause, from: at, to, last_fault });
        }
        stages
    }

    pub(super) fn set_cause(
        &mut self,
        cause: OutageCause,
        last_fault: Option<MonoTime>,
        now: MonoTime,
    ) {
        // An action on several servers takes several steps, with causes that last no time.
        self.causes.pop_if(|last| last.at == now);
        if self.causes.last().is_none_or(|last| last.cause != cause) {
            self.causes.push(CauseChange { at: now, cause, last_fault });
        }
    }
}

impl Stage {
    pub(crate) fn duration_us(&self) -> u64 {
        self.to.0 - self.from.0
    }

    pub(crate) fn is_long(&self) -> bool {
        self.duration_us() >= OUTAGE_MIN_US
    }

    /// Returns true if a fault or repair has replaced the cause of an earlier stage. It has not if
    /// the same servers are still missing, if the followers still wait for their leader, or if only
    /// a timeout lies between the two.
    pub(crate) fn replaces(&self, earlier: &Stage) -> bool {
        let is_same_cause = match (&self.cause, &earlier.cause) {
            (one, other) if one.is_unreachable_leader() => other.is_unreachable_leader(),
            (one, other) => one.implies(other) || other.implies(one),
        };
        !is_same_cause && self.follows_fault_since(earlier)
    }

    /// Returns true if there was a fault or a repair between the beginnings of two stages.
    pub(crate) fn follows_fault_since(&self, earlier: &Stage) -> bool {
        self.last_fault != earlier.last_fault
    }

    /// Returns true if a stage of another run has the same kind of cause at the same time. That run
    /// may have another leader.
    pub(crate) fn recurs_as(&self, other: &Stage) -> bool {
        let is_same_kind = match (&self.cause, &other.cause) {
            (one, other) if one.is_unreachable_leader() => other.is_unreachable_leader(),
            (OutageCause::Leader(_, one), OutageCause::Leader(_, other)) => one == other,
            (OutageCause::NoQuorum(_), OutageCause::NoQuorum(_))
            | (OutageCause::NoLeader, OutageCause::NoLeader) => true,
            _ => false,
        };
        let shared_us = self.to.min(other.to).0.saturating_sub(self.from.max(other.from).0);
        is_same_kind && 2 * shared_us >= OUTAGE_MIN_US.min(self.duration_us())
    }
}
