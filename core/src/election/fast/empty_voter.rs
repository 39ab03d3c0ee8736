//! Keeps an empty voter from helping an incomplete history to win (decision 9).
//!
//! An empty voter may have lost a committed transaction with its disk, so a quorum that includes it
//! need not have that transaction. Once it has seen that a history exists, it therefore supports
//! only the best vote of *all* other voters, and keeps its own vote until it has heard from them in
//! this round. It can still join a leader that a quorum follows without it.

use alloc::vec::Vec;

use super::FastElection;
use crate::election::PeerVote;
use crate::election::votes::VoteContext;
use crate::injected_bugs::Bugs;
use crate::types::ServerId;
use crate::wire::election::{PeerState, Vote};

impl FastElection {
    /// Applies this rule for the rest of the election.
    pub(crate) fn wait_for_all_voters(&mut self) {
        self.waits_for_all = true;
    }

    /// Returns the voters without which this server supports no other candidate.
    pub(crate) fn awaited_voters(&self, bugs: Bugs) -> Vec<ServerId> {
        if !self.waits_for_all {
            return Vec::new();
        }

        let best = self.best_vote(bugs);
        let is_heard = |sid: &ServerId| match self.votes.received.get(sid) {
            Some(PeerVote { state: PeerState::Looking, .. }) => true,
            // A server that leads or follows may have a better history than its vote shows.
            Some(PeerVote { vote, .. }) => *vote == best,
            None => false,
        };
        self.quorums.voters().filter(|sid| *sid != self.me && !is_heard(sid)).collect()
    }

    /// Returns whether this server may count toward a quorum for `vote`.
    pub(crate) fn may_support(&self, bugs: Bugs, vote: &Vote) -> bool {
        !self.waits_for_all
            || (self.awaited_voters(bugs).is_empty() && *vote == self.best_vote(bugs))
    }

    /// Makes `ballot` the only notification of `from` that counts. This can reopen the election.
    pub(super) fn replace_vote(&mut self, ctx: &VoteContext, from: ServerId, ballot: PeerVote) {
        let PeerVote { state, vote } = ballot;
        let counts = vote.election_epoch == self.round()
            && state != PeerState::Observing
            && self.quorums.is_voter(vote.leader)
            && !self.is_for_lost_history(&vote);
        if counts {
            self.votes.received.insert(from, ballot);
        } else {
            self.votes.received.remove(&from);
        }

        if self.is_finalizing() && !self.may_support(ctx.bugs, &self.votes.proposal) {
            self.votes.wait_for_votes(ctx.now.plus_ms(self.interval_ms));
        }
    }

    /// Adopts the best vote, if all other voters have been heard.
    pub(super) fn adopt_if_all_are_heard(&mut self, ctx: &mut VoteContext) {
        let best = self.best_vote(ctx.bugs);
        if best != self.votes.proposal && self.may_support(ctx.bugs, &best) {
            let (_, reason) = self.compare(ctx.bugs, &best, &self.votes.proposal);
            self.votes.propose(ctx, best, reason);
        }
    }

    /// Returns whether `vote` is for this server, with a history that it no longer has.
    pub(super) fn is_for_lost_history(&self, vote: &Vote) -> bool {
        let history = |vote: &Vote| (vote.peer_epoch, vote.zxid);
        self.waits_for_all && vote.leader == self.me && history(vote) != history(&self.own)
    }

    /// Returns the best of the proposal and the votes of this round's LOOKING servers.
    fn best_vote(&self, bugs: Bugs) -> Vote {
        let mut best = self.votes.proposal;
        for PeerVote { state, vote } in self.votes.received.values() {
            let is_candidacy = *state == PeerState::Looking && vote.zxid.to_wire() >= 0;
            if is_candidacy && self.compare(bugs, vote, &best).0.is_gt() {
                best = *vote;
            }
        }
        best
    }
}
