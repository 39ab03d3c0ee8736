//! The election rules for servers whose configurations differ, as during a rolling restart.

use alloc::vec::Vec;

use super::FastElection;
use crate::election::PeerVote;
use crate::injected_bugs::{Bug, InjectedBugs};
use crate::quorum::Quorums;
use crate::sorted::SortedMap;
use crate::types::ServerId;
use crate::wire::election::{PeerState, Vote};

impl FastElection {
    /// Sets the quorums of the peers whose configuration differs from the local one.
    pub fn set_peer_quorums(&mut self, peer_quorums: SortedMap<ServerId, Quorums>) {
        self.peer_quorums = peer_quorums;
    }

    /// Sets the quorums of the most recent epochs that this server took part in.
    pub fn set_previous_quorums(&mut self, previous_quorums: Vec<Quorums>) {
        self.previous_quorums = previous_quorums;
    }

    /// Makes this server join a leader with a different configuration only if a quorum of each of
    /// these configurations already follows that leader.
    pub(crate) fn require_support(&mut self, previous_quorums: impl Iterator<Item = Quorums>) {
        self.previous_quorums = previous_quorums.collect();
        self.requires_support = true;
    }

    /// Returns the local quorums, followed by those of connected peers. While the servers'
    /// configurations differ, all of them determine who may vote; otherwise the best candidate
    /// might never reach a quorum.
    fn all_quorums(&self) -> impl Iterator<Item = &Quorums> {
        core::iter::once(&self.quorums).chain(self.peer_quorums.values())
    }

    /// Returns whether the proposed candidate is a voter in the local or a connected peer's
    /// configuration. A former configuration is not enough: other servers may not know the
    /// candidate and would wait forever.
    pub fn is_candidate_known(&self) -> bool {
        let leader = self.votes.proposal.leader;
        !leader.is_valid()
            || self.quorums.is_current_or_next_voter(leader)
            || self.peer_quorums.values().any(|quorums| quorums.is_voter(leader))
    }

    /// Returns whether `sid` may lead. An unlisted peer's configuration counts only if the local
    /// voters are a quorum of it. Otherwise this server may have split off from that ensemble,
    /// whose servers ignore its vote.
    pub(super) fn is_electable(&self, bugs: &InjectedBugs, sid: ServerId) -> bool {
        let has_history = self.requires_support && !self.previous_quorums.is_empty();
        let counts = |(peer, theirs): &(&ServerId, &Quorums)| {
            !has_history
                || self.quorums.is_voter(**peer)
                || theirs.is_active_quorum(bugs, self.quorums.voters())
        };
        self.quorums.is_electable(sid)
            || self.peer_quorums.iter().filter(counts).any(|(_, theirs)| theirs.is_electable(sid))
    }

    /// Returns whether the sender and its candidate are voters. A server that already has a leader
    /// always counts, because it may use a configuration that is not known here yet.
    pub(super) fn accepts(&self, bugs: &InjectedBugs, from: ServerId, ballot: &PeerVote) -> bool {
        let is_voter = |sid: ServerId| self.all_quorums().any(|quorums| quorums.is_voter(sid));
        let has_leader = matches!(ballot.state, PeerState::Following | PeerState::Leading);
        (has_leader && !bugs.has(Bug::UnlistedPeersRejected))
            || (is_voter(from) && is_voter(ballot.vote.leader))
    }

    /// Returns whether `voters` are all voters. A peer with a different configuration may know of
    /// more, and a restricted vote waits for the answers that would expose a stale vote.
    pub(super) fn is_unanimous(&self, voters: &[ServerId]) -> bool {
        voters.len() == self.quorums.voters().len()
            && self.peer_quorums.is_empty()
            && !self.may_lack_commits(&self.votes.proposal)
    }

    /// Returns whether this server may join a leader that has a different configuration and a
    /// quorum of it. That leader has every committed transaction only if a quorum of each previous
    /// configuration supports it, or if its configuration is one of them.
    pub(super) fn previous_quorums_allow(
        &self,
        bugs: &InjectedBugs,
        claim: &Vote,
        supporters: impl Iterator<Item = ServerId> + Clone,
    ) -> bool {
        let is_quorum = |of: &Quorums| of.is_active_quorum(bugs, supporters.clone());
        let Some(theirs) = self.peer_quorums.get(&claim.leader).filter(|it| is_quorum(it)) else {
            return false;
        };
        if !self.requires_support {
            return self.joins_before_revision_3(bugs, claim, supporters);
        }
        self.previous_quorums.contains(theirs) || self.previous_quorums.iter().all(is_quorum)
    }

    /// The rule of stored runs for joining a leader with a different configuration. It is unsafe:
    /// neither a later epoch nor this server's own support shows that the leader has its history.
    fn joins_before_revision_3(
        &self,
        bugs: &InjectedBugs,
        claim: &Vote,
        supporters: impl Iterator<Item = ServerId> + Clone,
    ) -> bool {
        let with_me = supporters.filter(|sid| *sid != self.me).chain([self.me]);
        claim.peer_epoch > self.own.peer_epoch
            || self.previous_quorums.iter().all(|of| of.is_active_quorum(bugs, with_me.clone()))
    }
}
