//! Fast Leader Election, the default algorithm: processes each received vote.
//!
//! This is a pure state machine that returns the messages to send and its next deadline.
//! [`super::connections`] manages the connections; the peer owns the receive queue and the role
//! change. Source: ZooKeeper's `FastLeaderElection.lookForLeader`. For votes from servers that
//! already lead or follow, see ZOOKEEPER-1732, 1805 and 1818.

use alloc::vec::Vec;
use core::cmp::Ordering;

use super::bugs::inject_vote_order;
use super::restricted_vote::RestrictedVote;
use super::vote_order::compare;
use super::votes::{Votes, Wait};
use super::{ElectionEffect, PeerVote};
use crate::injected_bugs::{Bug, InjectedBugs};
use crate::limits::{FINALIZE_WAIT_MS, NOTIFICATION_INTERVAL_MAX_MS, NOTIFICATION_INTERVAL_MIN_MS};
use crate::process::{Effect, Output};
use crate::quorum::Quorums;
use crate::sorted::{SortedMap, SortedSet};
use crate::storage::mark::HistoryMark;
use crate::trace::{Event, VoteOutcome, VoteReason};
use crate::types::{ElectionEpoch, MonoTime, ServerId};
use crate::wire::election::{PeerState, Vote};

/// One server's state in an ongoing Fast Leader Election.
#[derive(Clone, Debug, Hash)]
pub struct FastElection {
    me: ServerId,
    quorums: Quorums,
    /// This server's initial vote, against which votes from a newer round are compared.
    own: Vote,
    votes: Votes,
    /// The quorums of each peer whose configuration differs from the local one.
    peer_quorums: SortedMap<ServerId, Quorums>,
    /// The quorums of the configurations used in the most recent epochs.
    previous_quorums: Vec<Quorums>,
    /// Whether a quorum of each previous configuration must already follow a leader with a
    /// different configuration. Only simulations of revisions 1 and 2 trust a later epoch instead.
    requires_support: bool,
    /// Set while this server lacks transactions that it may have acknowledged.
    restriction: Option<RestrictedVote>,
    interval_ms: u64,
    /// The peers that answered as leader or follower, and so did not count this server's vote.
    /// `None` unless [`FastElection::set_recover_dropped_votes`] is on.
    dropped_by: Option<SortedSet<ServerId>>,
}

impl FastElection {
    /// Starts a round. `own` holds this server's id, last logged zxid, currentEpoch and the round.
    /// An observer proposes no candidate.
    pub fn start(
        me: ServerId,
        quorums: Quorums,
        own: Vote,
        now: MonoTime,
        out: &mut Output<Effect>,
    ) -> FastElection {
        FastElection {
            me,
            quorums,
            own,
            votes: Votes::start(own, now.plus_ms(NOTIFICATION_INTERVAL_MIN_MS), out),
            peer_quorums: SortedMap::new(),
            previous_quorums: Vec::new(),
            requires_support: false,
            restriction: None,
            interval_ms: NOTIFICATION_INTERVAL_MIN_MS,
            dropped_by: None,
        }
    }

    /// If enabled, this server resends its vote to a peer that dropped it, once that peer enters
    /// the same round without a better vote. ZooKeeper resends the vote only after its exponential
    /// backoff.
    pub fn set_recover_dropped_votes(&mut self, on: bool) {
        self.dropped_by = on.then(SortedSet::new);
    }

    /// Returns the votes received so far.
    pub fn votes(&self) -> &Votes {
        &self.votes
    }

    /// Returns the current election round (`logicalclock`).
    pub fn round(&self) -> ElectionEpoch {
        self.votes.proposal.election_epoch
    }

    /// Returns the voters whose vote in this round equals the proposal.
    pub fn agreeing_voters(&self) -> Vec<ServerId> {
        self.votes
            .received
            .iter()
            .filter(|(sid, ballot)| {
                self.quorums.is_voter(**sid) && ballot.vote == self.votes.proposal
            })
            .map(|(sid, _)| *sid)
            .collect()
    }

    /// Resends the proposal, or ends the election, when the deadline expires.
    pub fn on_timer(&mut self, now: MonoTime) -> Option<ElectionEffect> {
        match self.votes.wait {
            Wait::Gathering { until } if now >= until => {
                self.interval_ms = (self.interval_ms * 2).min(NOTIFICATION_INTERVAL_MAX_MS);
                self.votes.wait_for_votes(now.plus_ms(self.interval_ms));
                Some(ElectionEffect::Nudge)
            }
            Wait::Finalizing { until } if now >= until => {
                // Keep collecting votes, because the election continues if the winner's address is
                // unknown.
                self.votes.wait_for_votes(now.plus_ms(self.interval_ms));
                Some(ElectionEffect::Elected(self.votes.proposal))
            }
            Wait::Gathering { .. } | Wait::Finalizing { .. } => None,
        }
    }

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

    /// Restricts this server's vote if its history ends before `discarded`.
    pub(crate) fn restrict_vote(&mut self, discarded: HistoryMark, out: &mut Output<Effect>) {
        self.restriction = Some(RestrictedVote::new(self.me, discarded));
        if self.may_lack_commits(&self.own) {
            out.milestone(Event::VoteWithheld { last: self.own.zxid, discarded: discarded.zxid });
        }
    }

    /// Returns whether this server's notifications must name no candidate instead of its proposal.
    pub(crate) fn withholds_vote(&self) -> bool {
        let restriction = self.restriction.as_ref();
        restriction.is_some_and(|it| it.withholds(&self.votes.proposal, &self.quorums))
    }

    /// Returns whether the candidate lacks transactions that this server may have acknowledged.
    fn may_lack_commits(&self, vote: &Vote) -> bool {
        self.restriction.as_ref().is_some_and(|restriction| restriction.applies_to(vote))
    }

    /// Returns whether `vote` credits this server with transactions that its recovery discarded. A
    /// peer can still hold such a vote from before the restart.
    fn overstates_own_history(&self, vote: &Vote) -> bool {
        vote.leader == self.me
            && self.may_lack_commits(&self.own)
            && (vote.peer_epoch, vote.zxid) > (self.own.peer_epoch, self.own.zxid)
    }

    fn is_restriction_met(&self) -> bool {
        self.restriction.as_ref().is_none_or(|it| it.permits(&self.votes.proposal, &self.quorums))
    }

    /// Returns the local quorums, followed by those of connected peers. While the servers'
    /// configurations differ, all of them determine which candidates are eligible; otherwise the
    /// best candidate might never reach a quorum.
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

    fn is_electable(&self, sid: ServerId) -> bool {
        self.all_quorums().any(|quorums| quorums.is_electable(sid))
    }

    /// Processes a notification from `from`, which may be this server.
    pub fn on_notification(
        &mut self,
        bugs: &InjectedBugs,
        now: MonoTime,
        from: ServerId,
        ballot: PeerVote,
        out: &mut Output<Effect>,
    ) -> Vec<ElectionEffect> {
        let mut effects = Vec::new();
        let was_withheld = self.withholds_vote();
        if let Some(restriction) = &mut self.restriction {
            restriction.on_notification(from, &ballot);
        }
        let verdict = self.process_vote(bugs, now, from, ballot, &mut effects, out);
        if was_withheld && !self.withholds_vote() && !effects.contains(&ElectionEffect::SendToAll) {
            effects.insert(0, ElectionEffect::SendToAll);
        }
        out.event(|| Event::NotificationReceived {
            from,
            state: ballot.state,
            vote: ballot.vote,
            verdict,
        });
        effects
    }

    fn process_vote(
        &mut self,
        bugs: &InjectedBugs,
        now: MonoTime,
        from: ServerId,
        ballot: PeerVote,
        effects: &mut Vec<ElectionEffect>,
        out: &mut Output<Effect>,
    ) -> VoteOutcome {
        let is_voter = |sid: ServerId| self.all_quorums().any(|quorums| quorums.is_voter(sid));
        let is_settled = matches!(ballot.state, PeerState::Following | PeerState::Leading);
        // A server that already has a leader may use a configuration that is not known here yet.
        let is_heard = is_settled && !bugs.has(Bug::UnlistedPeersRejected);
        if !(is_heard || is_voter(from) && is_voter(ballot.vote.leader)) {
            return VoteOutcome::NotVoter;
        }
        match ballot.state {
            // A ZooKeeper server that has lost its data votes with the zxid -1 (ZOOKEEPER-261).
            PeerState::Looking if ballot.vote.zxid.to_wire() < 0 => VoteOutcome::Ignored,
            PeerState::Looking if self.overstates_own_history(&ballot.vote) => VoteOutcome::Ignored,
            PeerState::Looking => self.process_looking_vote(bugs, now, from, ballot, effects, out),
            PeerState::Following | PeerState::Leading => {
                if let Some(dropped_by) = &mut self.dropped_by {
                    dropped_by.insert(from);
                }
                self.process_established_vote(bugs, from, ballot, effects)
            }
            PeerState::Observing => VoteOutcome::Ignored,
        }
    }

    fn process_looking_vote(
        &mut self,
        bugs: &InjectedBugs,
        now: MonoTime,
        from: ServerId,
        ballot: PeerVote,
        effects: &mut Vec<ElectionEffect>,
        out: &mut Output<Effect>,
    ) -> VoteOutcome {
        let vote = ballot.vote;
        let was_dropped = self.dropped_by.as_mut().is_some_and(|peers| peers.remove(&from));
        let verdict = if vote.election_epoch > self.round() {
            self.join_round(bugs, vote, effects, out);
            VoteOutcome::JoinedRound
        } else if vote.election_epoch < self.round() {
            effects.push(ElectionEffect::SendTo(from));
            return VoteOutcome::OlderRound;
        } else {
            let (order, reason) = self.compare_votes(bugs, &vote, &self.votes.proposal);
            if order.is_gt() {
                self.votes.propose(vote, reason, effects, out);
                VoteOutcome::Adopted(reason)
            } else {
                if was_dropped {
                    effects.push(ElectionEffect::SendTo(from));
                }
                VoteOutcome::Kept(reason)
            }
        };
        self.votes.received.insert(from, ballot);
        self.tally(bugs, now, effects, out);
        verdict
    }

    fn compare_votes(&self, bugs: &InjectedBugs, a: &Vote, b: &Vote) -> (Ordering, VoteReason) {
        inject_vote_order(bugs, a, b, compare(|sid| self.is_electable(sid), a, b))
    }

    /// Joins a newer round and discards the old round's votes. `vote` is compared with this
    /// server's *initial* vote, not with the one adopted in the old round.
    fn join_round(
        &mut self,
        bugs: &InjectedBugs,
        vote: Vote,
        effects: &mut Vec<ElectionEffect>,
        out: &mut Output<Effect>,
    ) {
        self.votes.received.clear();
        if let Some(restriction) = &mut self.restriction {
            restriction.on_new_round(vote.election_epoch);
        }
        self.own.election_epoch = vote.election_epoch;
        let newer = self.compare_votes(bugs, &vote, &self.own).0.is_gt();
        let best = if newer { vote } else { self.own };
        self.votes.propose(best, VoteReason::Round, effects, out);
    }

    /// Counts the votes for the proposal, and ends the election or starts `finalizeWait`.
    fn tally(
        &mut self,
        bugs: &InjectedBugs,
        now: MonoTime,
        effects: &mut Vec<ElectionEffect>,
        out: &mut Output<Effect>,
    ) {
        let agree = self.agreeing_voters();
        if !self.quorums.is_quorum(bugs, agree.iter().copied()) || !self.is_restriction_met() {
            if self.votes.is_deciding() || bugs.has(Bug::VoteResetsTimer) {
                self.votes.wait_for_votes(now.plus_ms(self.interval_ms));
            }
            return;
        }
        // A peer with a different configuration may know of more voters.
        let all = agree.len() == self.quorums.voters().len() && self.peer_quorums.is_empty();
        if all || bugs.has(Bug::NoFinalizeWait) {
            // All voters agree, so no better vote can arrive.
            effects.push(ElectionEffect::Elected(self.votes.proposal));
            return;
        }
        self.votes.finalize(agree, now.plus_ms(FINALIZE_WAIT_MS), out);
    }

    /// Processes a vote from a server that already leads or follows. This server joins only if a
    /// quorum agrees and the leader itself confirms, so that stale votes cannot elect a dead
    /// leader.
    fn process_established_vote(
        &mut self,
        bugs: &InjectedBugs,
        from: ServerId,
        ballot: PeerVote,
        effects: &mut Vec<ElectionEffect>,
    ) -> VoteOutcome {
        let vote = ballot.vote;
        if vote.election_epoch == self.round() {
            self.votes.received.insert(from, ballot);
            if self.is_confirmed(bugs, &self.votes.received, &ballot) {
                self.votes.join(vote, effects);
                return VoteOutcome::OutOfElection;
            }
        }
        self.votes.out_of_election.insert(from, ballot);
        if self.is_confirmed(bugs, &self.votes.out_of_election, &ballot) {
            self.votes.join(vote, effects);
        }
        VoteOutcome::OutOfElection
    }

    fn is_confirmed(
        &self,
        bugs: &InjectedBugs,
        votes: &SortedMap<ServerId, PeerVote>,
        claim: &PeerVote,
    ) -> bool {
        // A LOOKING vote, such as this server's own, may come from a log that has lost records.
        let counts_looking = !self.may_lack_commits(&claim.vote);
        let is_same = |ballot: &PeerVote| {
            is_same_leader(bugs, ballot, claim)
                && (counts_looking || ballot.state != PeerState::Looking)
        };
        let agree = votes.iter().filter(|(_, ballot)| is_same(ballot)).map(|(sid, _)| *sid);
        let is_quorum = |of: &Quorums| of.is_active_quorum(bugs, agree.clone());
        // Unlike ZooKeeper, ignore a proposed configuration here: a server that alone has seen it
        // could never rejoin. The leader checks its own quorum. A leader with a different
        // configuration has every committed transaction only if a quorum of the previous
        // configurations supports it, or if it is itself one of them.
        let by_its_own = |quorums: &Quorums| {
            is_quorum(quorums)
                && match self.requires_support {
                    true => {
                        self.previous_quorums.contains(quorums)
                            || self.previous_quorums.iter().all(is_quorum)
                    }
                    false => self.joins_before_revision_3(bugs, &claim.vote, agree.clone()),
                }
        };
        (is_quorum(&self.quorums)
            || self.peer_quorums.get(&claim.vote.leader).is_some_and(by_its_own))
            && (self.leader_confirms(votes, &claim.vote) || bugs.has(Bug::NoLeaderCheck))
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

    /// Returns whether `leader` has itself reported the LEADING state.
    pub fn is_led_by(&self, leader: ServerId) -> bool {
        let leads = |votes: &SortedMap<ServerId, PeerVote>| {
            votes.get(&leader).is_some_and(|ballot| ballot.state == PeerState::Leading)
        };
        leads(&self.votes.received) || leads(&self.votes.out_of_election)
    }

    fn leader_confirms(&self, votes: &SortedMap<ServerId, PeerVote>, vote: &Vote) -> bool {
        if vote.leader == self.me {
            // Its former followers may not have noticed that this server restarted with less.
            return vote.election_epoch == self.round() && !self.may_lack_commits(&self.own);
        }
        votes.get(&vote.leader).is_some_and(|ballot| ballot.state == PeerState::Leading)
    }
}

/// Returns whether two votes choose the same leader. Members of an established ensemble may differ
/// in zxid and round, so only their leader and epoch are compared (ZOOKEEPER-1805).
fn is_same_leader(bugs: &InjectedBugs, a: &PeerVote, b: &PeerVote) -> bool {
    let is_looking = a.state == PeerState::Looking || b.state == PeerState::Looking;
    if is_looking || bugs.has(Bug::FullVoteComparison) {
        a.vote == b.vote
    } else {
        a.vote.leader == b.vote.leader && a.vote.peer_epoch == b.vote.peer_epoch
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::injected_bugs::InjectedBugs;
    use crate::quorum::{GroupId, VoterWeight};
    use crate::types::{Epoch, Zxid};

    fn vote(leader: i64, round: u64, epoch: u32, counter: u32) -> Vote {
        Vote {
            leader: ServerId(leader),
            zxid: Zxid::new(Epoch(1), counter),
            election_epoch: ElectionEpoch(round),
            peer_epoch: Epoch(epoch),
        }
    }

    fn looking(vote: Vote) -> PeerVote {
        PeerVote { state: PeerState::Looking, vote }
    }

    fn start(me: i64, servers: i64, own: Vote) -> FastElection {
        let quorums = Quorums::majority((1..=servers).map(ServerId));
        FastElection::start(ServerId(me), quorums, own, MonoTime(0), &mut Output::new(false))
    }

    fn receive(election: &mut FastElection, from: i64, ballot: PeerVote) -> Vec<ElectionEffect> {
        let out = &mut Output::new(false);
        election.on_notification(&InjectedBugs::CORRECT, MonoTime(1), ServerId(from), ballot, out)
    }

    #[test]
    fn quorum_waits_for_better_vote_before_deciding() {
        let own = vote(2, 1, 0, 5);
        let mut election = start(2, 3, own);
        assert!(receive(&mut election, 2, looking(own)).is_empty());
        assert!(!election.votes().is_deciding());
        assert!(receive(&mut election, 1, looking(own)).is_empty());
        assert!(election.votes().is_deciding());
        let until = election.votes().deadline();
        assert_eq!(until, MonoTime(1).plus_ms(FINALIZE_WAIT_MS));
        assert_eq!(election.on_timer(MonoTime(until.0 - 1)), None);
        let mut interrupted = election.clone();
        assert_eq!(election.on_timer(until), Some(ElectionEffect::Elected(own)));

        let better = vote(3, 1, 0, 5);
        assert_eq!(receive(&mut interrupted, 3, looking(better)), [ElectionEffect::SendToAll]);
        assert_eq!(interrupted.on_timer(until), Some(ElectionEffect::Nudge));
        assert_eq!(interrupted.votes().proposal, better);
    }

    #[test]
    fn decides_immediately_when_all_agree() {
        let own = vote(3, 1, 0, 5);
        let mut election = start(3, 3, own);
        receive(&mut election, 3, looking(own));
        receive(&mut election, 1, looking(own));
        assert_eq!(receive(&mut election, 2, looking(own)), [ElectionEffect::Elected(own)]);
    }

    #[test]
    fn newer_round_resets_tally_and_proposal() {
        let mut election = start(1, 3, vote(1, 3, 1, 9));
        // Adopted in round 3, but discarded in round 5.
        receive(&mut election, 2, looking(vote(2, 3, 2, 9)));
        assert_eq!(election.votes().proposal.leader, ServerId(2));
        receive(&mut election, 3, looking(vote(3, 5, 1, 2)));
        assert_eq!(election.votes().proposal, vote(1, 5, 1, 9));
        assert_eq!(election.votes().received.len(), 1);
    }

    #[test]
    fn resends_vote_once_to_a_peer_that_dropped_it() {
        let following = PeerVote { state: PeerState::Following, vote: vote(3, 1, 1, 2) };
        let worse = looking(vote(1, 2, 1, 2));
        for (on, expected) in [(true, &[ElectionEffect::SendTo(ServerId(1))][..]), (false, &[])] {
            let mut election = start(2, 3, vote(2, 2, 1, 9));
            election.set_recover_dropped_votes(on);
            assert!(receive(&mut election, 1, following).is_empty());
            assert_eq!(receive(&mut election, 1, worse), expected);
            assert!(receive(&mut election, 1, worse).is_empty());
        }
    }

    #[test]
    fn answers_but_does_not_count_older_round() {
        let mut election = start(2, 3, vote(2, 5, 1, 9));
        let effects = receive(&mut election, 1, looking(vote(1, 3, 1, 9)));
        assert_eq!(effects, [ElectionEffect::SendTo(ServerId(1))]);
        assert!(election.votes().received.is_empty());
    }

    #[test]
    fn joins_ensemble_only_after_leader_confirms() {
        let mut election = start(3, 3, vote(3, 1, 0, 9));
        let theirs = vote(2, 7, 2, 1);
        let follower = PeerVote { state: PeerState::Following, vote: theirs };
        assert!(receive(&mut election, 1, follower).is_empty());
        // Members of a running ensemble may report different rounds and zxids (ZOOKEEPER-1805).
        let leader = PeerVote { state: PeerState::Leading, vote: vote(2, 8, 2, 4) };
        assert_eq!(receive(&mut election, 2, leader), [ElectionEffect::Elected(leader.vote)]);
    }

    #[test]
    fn stale_votes_do_not_elect_dead_leader() {
        let mut election = start(4, 5, vote(4, 1, 1, 9));
        let quoted = PeerVote { state: PeerState::Following, vote: vote(3, 2, 1, 1) };
        for sid in [1, 2, 5] {
            assert!(receive(&mut election, sid, quoted).is_empty());
        }
    }

    /// Starts an election in which servers 1 and 2 have weight 1 and server 3 has weight 0.
    fn weighted(me: i64, own: Vote) -> FastElection {
        let seat = |sid| VoterWeight { group: GroupId(1), weight: u32::from(sid < 3) };
        let quorums = Quorums::new((1..=3).map(|sid| (ServerId(sid), seat(sid))).collect());
        FastElection::start(ServerId(me), quorums, own, MonoTime(0), &mut Output::new(false))
    }

    #[test]
    fn zero_weight_server_is_not_elected_or_counted() {
        let (ahead, own) = (vote(3, 1, 2, 9), vote(2, 1, 0, 5));
        let mut election = weighted(2, own);
        receive(&mut election, 2, looking(own));
        assert!(receive(&mut election, 3, looking(ahead)).is_empty());
        assert!(receive(&mut election, 3, looking(own)).is_empty());
        assert!(!election.votes().is_deciding(), "a vote with weight 0 must not count");
        receive(&mut election, 1, looking(own));
        assert_eq!(election.votes().proposal, own);

        let mut weightless = weighted(3, ahead);
        assert_eq!(receive(&mut weightless, 2, looking(own)), [ElectionEffect::SendToAll]);
        assert_eq!(weightless.votes().proposal, own);
    }

    #[test]
    fn drops_removed_candidate_when_it_disconnects() {
        let voters = |count: i64| Quorums::majority((1..=count).map(ServerId));
        let quorums = voters(2).with_former(voters(3));
        let own = vote(1, 1, 1, 5);
        let mut election =
            FastElection::start(ServerId(1), quorums, own, MonoTime(0), &mut Output::new(false));
        election.set_peer_quorums(SortedMap::from([(ServerId(3), voters(3))]));
        receive(&mut election, 3, looking(vote(3, 1, 1, 5)));
        assert_eq!(election.votes().proposal.leader, ServerId(3));
        assert!(election.is_candidate_known());
        election.set_peer_quorums(SortedMap::new());
        assert!(!election.is_candidate_known(), "server 2 may not know the candidate");
    }

    #[test]
    fn ignores_non_voters() {
        let mut election = start(1, 3, vote(1, 1, 0, 5));
        assert!(receive(&mut election, 9, looking(vote(1, 1, 0, 5))).is_empty());
        assert!(receive(&mut election, 2, looking(vote(9, 1, 7, 9))).is_empty());
        assert!(election.votes().received.is_empty());
    }
}
