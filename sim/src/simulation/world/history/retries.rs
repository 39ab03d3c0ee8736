//! Recognizes a server that loses its role again and again in the same way.

use zablab_core::trace::{LearnerRejection, RoleExitReason};
use zablab_core::types::{MonoTime, ServerId};

/// An ordinary failover can cost a server two attempts, so a loop takes one more.
const LOOP_FAILURES_MIN: u32 = 3;
/// A loop is over when its next failure is this late, in addition to twice the longest interval.
const LOOP_SLACK_US: u64 = 2_000_000;

/// Why a server has lost its role, from the most to the least informative.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum RoleFailure {
    /// The server has promised a higher epoch than its leader's.
    OldEpoch,
    NewerHistory,
    UnknownId,
    NewerConfig,
    ProtocolError,
    /// `initLimit` or `syncLimit` has run out.
    Timeout,
    /// The server cannot connect to its leader's quorum port.
    Unreachable,
    Disconnected,
}

impl RoleFailure {
    /// Returns `None` if leaving the role is not a failure.
    pub(super) fn from_exit(why: RoleExitReason) -> Option<RoleFailure> {
        Some(match why {
            RoleExitReason::OldEpoch => RoleFailure::OldEpoch,
            RoleExitReason::ProtocolError => RoleFailure::ProtocolError,
            RoleExitReason::LeaderSilent
            | RoleExitReason::NoQuorumInTime
            | RoleExitReason::QuorumLost => RoleFailure::Timeout,
            RoleExitReason::LeaderUnreachable => RoleFailure::Unreachable,
            RoleExitReason::LeaderLost | RoleExitReason::CannotCut => RoleFailure::Disconnected,
            RoleExitReason::CounterUsedUp
            | RoleExitReason::Synced
            | RoleExitReason::Reconfigured
            | RoleExitReason::TreeInDoubt
            | RoleExitReason::Diverged => return None,
        })
    }

    pub(super) fn from_rejection(why: LearnerRejection) -> RoleFailure {
        match why {
            LearnerRejection::MoreRecent => RoleFailure::NewerHistory,
            LearnerRejection::Unknown => RoleFailure::UnknownId,
            LearnerRejection::NewerConfig => RoleFailure::NewerConfig,
            LearnerRejection::ProtocolError => RoleFailure::ProtocolError,
            LearnerRejection::Silent
            | LearnerRejection::Unacknowledged
            | LearnerRejection::Unsynchronized
            | LearnerRejection::BehindLog => RoleFailure::Timeout,
        }
    }
}

/// One loss of a role.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct FailedAttempt {
    pub(crate) why: RoleFailure,
    /// The server's leader, which may be the server itself.
    pub(crate) leader: ServerId,
    pub(crate) was_serving: bool,
}

/// A server's current series of failures.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Retries {
    /// The last failure that occurred twice in a row, or else the first one. A single different
    /// failure would make the description of the loop flicker.
    usual: FailedAttempt,
    last: FailedAttempt,
    count: u32,
    /// When the failures with the usual leader began.
    pub(crate) first_at: MonoTime,
    last_at: MonoTime,
    longest_interval_us: u64,
}

impl Retries {
    pub(super) fn first(attempt: FailedAttempt, now: MonoTime) -> Retries {
        Retries {
            usual: attempt,
            last: attempt,
            count: 1,
            first_at: now,
            last_at: now,
            longest_interval_us: 0,
        }
    }

    pub(super) fn add(&mut self, attempt: FailedAttempt, now: MonoTime) {
        // The failure that ends a server's service is not a retry.
        let begins_retries = self.count == 1 && self.usual.was_serving && !attempt.was_serving;
        if attempt == self.last && attempt.leader != self.usual.leader {
            self.first_at = self.last_at;
        }
        if attempt == self.last || begins_retries {
            self.usual = attempt;
        }
        if !begins_retries {
            self.count += 1;
        }
        self.longest_interval_us = self.longest_interval_us.max(now.0 - self.last_at.0);
        self.last = attempt;
        self.last_at = now;
    }

    /// Returns true if the server gets as far as serving before it fails.
    pub(super) fn serves_in_between(&self) -> bool {
        self.usual.was_serving
    }

    /// Returns the failure that repeats, unless the loop has ended.
    pub(crate) fn repeating(&self, now: MonoTime) -> Option<FailedAttempt> {
        let deadline_us = self.last_at.0 + 2 * self.longest_interval_us + LOOP_SLACK_US;
        if self.count < LOOP_FAILURES_MIN || now.0 > deadline_us {
            return None;
        }
        Some(self.usual)
    }
}
