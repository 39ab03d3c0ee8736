//! The restriction on the vote of a server whose recovery discarded complete transactions.
//!
//! The server may have acknowledged them, so a quorum that includes it need not contain every
//! committed transaction. It therefore accepts a candidate that lacks them only if all voters
//! agree, because then no better history exists. See `docs/develop/decisions/0014-damaged-logs.md`.

use crate::quorum::Quorums;
use crate::sorted::SortedSet;
use crate::storage::mark::HistoryMark;
use crate::types::ServerId;
use crate::wire::election::{PeerState, Vote};

/// The restriction during one election.
#[derive(Clone, Debug, Hash)]
pub(super) struct RestrictedVote {
    /// The end of the history that this server had before recovery.
    discarded: HistoryMark,
    /// The servers whose latest notification was LOOKING.
    looking: SortedSet<ServerId>,
}

impl RestrictedVote {
    pub(super) fn new(me: ServerId, discarded: HistoryMark) -> RestrictedVote {
        RestrictedVote { discarded, looking: SortedSet::from([me]) }
    }

    /// Records a server's state, whether or not its notification names a candidate.
    pub(super) fn on_notification(&mut self, from: ServerId, state: PeerState) {
        match state {
            PeerState::Looking => _ = self.looking.insert(from),
            _ => self.looking.retain(|sid| *sid != from),
        }
    }

    /// Returns whether the candidate's history ends before the discarded transactions do.
    pub(super) fn applies_to(&self, vote: &Vote) -> bool {
        (vote.peer_epoch, vote.zxid) < (self.discarded.epoch, self.discarded.zxid)
    }

    /// Returns whether `proposal` must not be sent yet. Until all voters take part, it would only
    /// make a peer lead with a quorum that this server then refuses to join.
    pub(super) fn withholds(&self, proposal: &Vote, quorums: &Quorums) -> bool {
        self.applies_to(proposal) && !quorums.voters().all(|sid| self.looking.contains(&sid))
    }
}
