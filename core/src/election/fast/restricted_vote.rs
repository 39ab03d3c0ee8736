//! The restriction on the vote of a server whose recovery discarded complete transactions.
//!
//! The server may have acknowledged them, so a quorum that includes it need not contain every
//! committed transaction. It therefore accepts a candidate that lacks them only if all voters
//! agree, because then no better history exists. See `docs/develop/decisions/0014-damaged-logs.md`.

use alloc::vec::Vec;

use super::FastElection;
use crate::election::votes::VoteContext;
use crate::election::{ElectionEffect, PeerVote};
use crate::process::{Effect, Output};
use crate::sorted::SortedMap;
use crate::storage::mark::HistoryMark;
use crate::trace::{Event, VoteOutcome};
use crate::types::{ElectionEpoch, ServerId};
use crate::wire::election::{PeerState, Vote};

/// The restriction during one election.
#[derive(Clone, Debug, Hash)]
pub(super) struct RestrictedVote {
    /// The end of the history that this server had before recovery.
    discarded: HistoryMark,
    /// The servers whose latest notification was LOOKING, and its round.
    looking: SortedMap<ServerId, ElectionEpoch>,
    /// The last vote that each server cast while it was LOOKING.
    cast: SortedMap<ServerId, Vote>,
}

impl RestrictedVote {
    /// Records a server's state, whether or not its notification names a candidate.
    pub(super) fn on_notification(&mut self, from: ServerId, ballot: &PeerVote) {
        if ballot.state == PeerState::Looking {
            self.looking.insert(from, ballot.vote.election_epoch);
            self.cast.insert(from, ballot.vote);
        } else {
            self.looking.remove(&from);
            // A settled server repeats its last LOOKING vote on a new connection.
            self.cast.retain(|sid, vote| *sid != from || *vote == ballot.vote);
        }
    }

    /// Forgets the servers that have not entered a new round, because they may have failed.
    pub(super) fn on_new_round(&mut self, round: ElectionEpoch) {
        self.looking.retain(|_, seen_in| *seen_in >= round);
    }
}

impl FastElection {
    /// Restricts this server's vote if its history ends before `discarded`.
    pub(crate) fn restrict_vote(&mut self, discarded: HistoryMark, out: &mut Output<Effect>) {
        let (looking, cast) = (SortedMap::new(), SortedMap::new());
        self.restriction = Some(RestrictedVote { discarded, looking, cast });
        if self.may_lack_commits(&self.own) {
            out.milestone(Event::VoteWithheld { last: self.own.zxid, discarded: discarded.zxid });
        }
    }

    /// Returns the servers that are known to take part in this election, if the vote is restricted.
    pub(crate) fn looking_peers(&self) -> Vec<ServerId> {
        self.restriction.iter().flat_map(|it| it.looking.keys().copied()).collect()
    }

    /// Assumes that `peers` still take part, although this server has started a new round. They
    /// would ignore its notifications if it withheld its vote, and so never enter that round.
    pub(crate) fn keep_looking_peers(&mut self, peers: impl Iterator<Item = ServerId>) {
        let Some(restriction) = &mut self.restriction else { return };
        for sid in peers {
            restriction.looking.insert(sid, self.own.election_epoch);
        }
    }

    /// Returns the restriction if the candidate's history ends before the discarded transactions.
    fn restriction_on(&self, vote: &Vote) -> Option<&RestrictedVote> {
        let history = (vote.peer_epoch, vote.zxid);
        self.restriction.as_ref().filter(|it| history < (it.discarded.epoch, it.discarded.zxid))
    }

    /// Returns whether the candidate lacks transactions that this server may have acknowledged.
    pub(super) fn may_lack_commits(&self, vote: &Vote) -> bool {
        self.restriction_on(vote).is_some()
    }

    /// Returns whether this server may count toward a quorum for `vote`. The vote that a server
    /// reports as leader or follower does not make it unanimous, because that vote may be older
    /// than the server's log.
    pub(crate) fn may_support(&self, vote: &Vote) -> bool {
        self.restriction_on(vote)
            .is_none_or(|it| self.quorums.voters().all(|sid| it.cast.get(&sid) == Some(vote)))
    }

    /// Returns whether the proposal may win.
    pub(super) fn is_safe_for_damaged_log(&self) -> bool {
        self.may_support(&self.votes.proposal)
    }

    /// Answers a vote from an earlier round, which does not count. Its sender would ignore a
    /// withheld answer and stay in that round, so a candidate that needs no restriction is adopted.
    pub(super) fn on_older_vote(
        &mut self,
        ctx: &mut VoteContext,
        from: ServerId,
        vote: Vote,
    ) -> VoteOutcome {
        let (order, reason) = self.compare(ctx.bugs, &vote, &self.votes.proposal);
        if order.is_gt() && self.withholds_vote() && !self.may_lack_commits(&vote) {
            self.votes.propose(ctx, Vote { election_epoch: self.round(), ..vote }, reason);
            return VoteOutcome::Adopted(reason);
        }
        ctx.effects.push(ElectionEffect::SendTo(from));
        VoteOutcome::OlderRound
    }

    /// Returns whether this server's notifications must name no candidate instead of its proposal.
    /// Until all voters take part, the proposal would only make a peer lead with a quorum that this
    /// server then refuses to join.
    pub(crate) fn withholds_vote(&self) -> bool {
        self.restriction_on(&self.votes.proposal).is_some_and(|it| {
            !self.quorums.voters().all(|sid| sid == self.me || it.looking.contains_key(&sid))
        })
    }

    /// Returns whether `vote` credits this server with transactions that its recovery discarded. A
    /// peer can still hold such a vote from before the restart.
    pub(super) fn overstates_own_history(&self, vote: &Vote) -> bool {
        vote.leader == self.me
            && self.may_lack_commits(&self.own)
            && (vote.peer_epoch, vote.zxid) > (self.own.peer_epoch, self.own.zxid)
    }
}
