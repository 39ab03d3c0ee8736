//! The restriction on the vote of a server whose recovery discarded complete transactions.
//!
//! The server may have acknowledged them, so a quorum that includes it need not contain every
//! committed transaction. It therefore accepts a candidate that lacks them only if all voters
//! agree, because then no better history exists. See `docs/develop/decisions/0014-damaged-logs.md`.

use super::PeerVote;
use crate::quorum::Quorums;
use crate::sorted::SortedMap;
use crate::storage::mark::HistoryMark;
use crate::types::{ElectionEpoch, ServerId};
use crate::wire::election::{PeerState, Vote};

/// The restriction during one election.
#[derive(Clone, Debug, Hash)]
pub(super) struct RestrictedVote {
    /// The end of the history that this server had before recovery.
    discarded: HistoryMark,
    me: ServerId,
    /// The servers whose latest notification was LOOKING, and its round.
    looking: SortedMap<ServerId, ElectionEpoch>,
    /// The last vote that each server cast while it was LOOKING.
    cast: SortedMap<ServerId, Vote>,
}

impl RestrictedVote {
    pub(super) fn new(me: ServerId, discarded: HistoryMark) -> RestrictedVote {
        RestrictedVote { discarded, me, looking: SortedMap::new(), cast: SortedMap::new() }
    }

    /// Records a server's state, whether or not its notification names a candidate.
    pub(super) fn on_notification(&mut self, from: ServerId, ballot: &PeerVote) {
        if ballot.state == PeerState::Looking {
            self.looking.insert(from, ballot.vote.election_epoch);
            self.cast.insert(from, ballot.vote);
        } else {
            self.looking.remove(&from);
        }
    }

    /// Forgets the servers that have not entered a new round, because they may have failed.
    pub(super) fn on_new_round(&mut self, round: ElectionEpoch) {
        self.looking.retain(|_, seen_in| *seen_in >= round);
    }

    /// Returns whether the candidate's history ends before the discarded transactions do.
    pub(super) fn applies_to(&self, vote: &Vote) -> bool {
        (vote.peer_epoch, vote.zxid) < (self.discarded.epoch, self.discarded.zxid)
    }

    /// Returns whether `proposal` may win. The vote that a server reports as leader or follower
    /// does not make it unanimous, because that vote may be older than the server's log.
    pub(super) fn permits(&self, proposal: &Vote, quorums: &Quorums) -> bool {
        !self.applies_to(proposal)
            || quorums.voters().all(|sid| self.cast.get(&sid) == Some(proposal))
    }

    /// Returns whether `proposal` must not be sent yet. Until all voters take part, it would only
    /// make a peer lead with a quorum that this server then refuses to join.
    pub(super) fn withholds(&self, proposal: &Vote, quorums: &Quorums) -> bool {
        let takes_part = |sid| sid == self.me || self.looking.contains_key(&sid);
        self.applies_to(proposal) && !quorums.voters().all(takes_part)
    }
}
