//! The vote bookkeeping shared by the two notification-based election algorithms.

use alloc::vec::Vec;

use super::{ElectionEffect, PeerVote};
use crate::process::{Effect, Output};
use crate::sorted::SortedMap;
use crate::trace::{Event, VoteReason};
use crate::types::{MonoTime, ServerId};
use crate::wire::election::Vote;

/// This server's proposal, the votes received, and the current deadline.
#[derive(Clone, Debug, Hash)]
pub struct Votes {
    /// The vote that this server currently proposes.
    pub proposal: Vote,
    /// Each voter's latest vote in this round (`recvset`).
    pub received: SortedMap<ServerId, PeerVote>,
    /// The latest votes of servers that already lead or follow (`outofelection`).
    pub out_of_election: SortedMap<ServerId, PeerVote>,
    pub(super) wait: Wait,
}

/// The current stage of the election, with its deadline.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub(super) enum Wait {
    /// Waiting for more votes.
    Gathering { until: MonoTime },
    /// A quorum agrees; waiting for a better vote (`finalizeWait`).
    Finalizing { until: MonoTime },
}

impl Votes {
    /// Starts a round with this server's own vote.
    pub(super) fn start(own: Vote, until: MonoTime, out: &mut Output<Effect>) -> Votes {
        out.milestone(Event::ElectionStarted { round: own.election_epoch });
        out.event(|| Event::VoteChanged { vote: own, reason: VoteReason::OwnVote });
        Votes {
            proposal: own,
            received: SortedMap::new(),
            out_of_election: SortedMap::new(),
            wait: Wait::Gathering { until },
        }
    }

    /// Returns whether a quorum agrees, so that only a better vote could change the outcome.
    pub fn is_deciding(&self) -> bool {
        matches!(self.wait, Wait::Finalizing { .. })
    }

    /// Returns when the current wait ends.
    pub fn deadline(&self) -> MonoTime {
        let (Wait::Gathering { until } | Wait::Finalizing { until }) = self.wait;
        until
    }

    /// Changes the proposal and broadcasts it.
    pub(super) fn propose(
        &mut self,
        vote: Vote,
        reason: VoteReason,
        effects: &mut Vec<ElectionEffect>,
        out: &mut Output<Effect>,
    ) {
        self.proposal = vote;
        out.event(|| Event::VoteChanged { vote, reason });
        effects.push(ElectionEffect::SendToAll);
    }

    /// Waits for more votes until `until`.
    pub(super) fn wait_for_votes(&mut self, until: MonoTime) {
        self.wait = Wait::Gathering { until };
    }

    /// Records that `voters` form a quorum for the proposal, and waits for a better vote until
    /// `until`.
    pub(super) fn finalize(
        &mut self,
        voters: Vec<ServerId>,
        until: MonoTime,
        out: &mut Output<Effect>,
    ) {
        if !self.is_deciding() {
            let vote = self.proposal;
            out.event(|| Event::QuorumReached { vote, voters });
        }
        self.wait = Wait::Finalizing { until };
    }
    /// Ends the election by adopting the vote of an established ensemble.
    pub(super) fn join(&mut self, vote: Vote, effects: &mut Vec<ElectionEffect>) {
        self.proposal = vote;
        effects.push(ElectionEffect::Elected(vote));
    }
}
