//! Fast Leader Election, the default algorithm: processes each received vote.
//!
//! This is a pure state machine that returns the messages to send and its next deadline.
//! [`super::connections`] manages the connections; the peer owns the receive queue and the role
//! change. Source: ZooKeeper's `FastLeaderElection.lookForLeader`. For votes from servers that
//! already lead or follow, see ZOOKEEPER-1732, 1805 and 1818.

mod membership;
mod restricted_vote;

use alloc::vec::Vec;
use core::cmp::Ordering;

use super::bugs::{inject_cyclic_order, inject_vote_order};
use super::vote_order::compare_votes;
use super::votes::{VoteContext, Votes, Wait};
use super::{ElectionEffect, PeerVote};
use crate::injected_bugs::{Bug, InjectedBugs};
use crate::limits::{FINALIZE_WAIT_MS, NOTIFICATION_INTERVAL_MAX_MS, NOTIFICATION_INTERVAL_MIN_MS};
use crate::process::{Effect, Output};
use crate::quorum::Quorums;
use crate::sorted::{SortedMap, SortedSet};
use crate::trace::{VoteOutcome, VoteReason};
use crate::types::{ElectionEpoch, MonoTime, ServerId};
use crate::wire::election::{PeerState, Vote};
use restricted_vote::RestrictedVote;

/// The latest vote of each server.
type PeerVotes = SortedMap<ServerId, PeerVote>;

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
    /// Whether the bug M56 is injected.
    has_cyclic_order: bool,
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
            has_cyclic_order: false,
        }
    }

    /// If enabled, this server resends its vote to a peer that dropped it, once that peer enters
    /// the same round without a better vote. ZooKeeper resends the vote only after its exponential
    /// backoff.
    pub fn set_recover_dropped_votes(&mut self, on: bool) {
        self.dropped_by = on.then(SortedSet::new);
    }

    /// Injects [`crate::injected_bugs::ExtraBug::CyclicVoteOrder`] if `on`.
    pub(crate) fn set_cyclic_order(&mut self, on: bool) {
        self.has_cyclic_order = on;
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
        let agreeing = self.votes.received.iter().filter(|(_, it)| it.vote == self.votes.proposal);
        agreeing.map(|(sid, _)| *sid).filter(|sid| self.quorums.is_voter(*sid)).collect()
    }

    /// Returns whether `leader` has itself reported the LEADING state.
    pub fn is_led_by(&self, leader: ServerId) -> bool {
        is_leading(&self.votes.received, leader) || is_leading(&self.votes.out_of_election, leader)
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
                let elected = ElectionEffect::Elected(self.votes.proposal);
                self.is_safe_for_damaged_log().then_some(elected)
            }
            Wait::Gathering { .. } | Wait::Finalizing { .. } => None,
        }
    }
}

/// Vote handling.
impl FastElection {
    /// Processes a notification from `from`, which may be this server.
    pub fn on_notification(
        &mut self,
        bugs: &InjectedBugs,
        now: MonoTime,
        from: ServerId,
        ballot: PeerVote,
        out: &mut Output<Effect>,
    ) -> Vec<ElectionEffect> {
        let mut ctx = VoteContext { bugs, now, effects: Vec::new(), out };
        let was_withheld = self.withholds_vote();
        if let Some(restriction) = &mut self.restriction {
            restriction.on_notification(from, &ballot);
        }
        let outcome = match ballot.state {
            _ if !self.accepts(bugs, from, &ballot) => VoteOutcome::NotVoter,
            // A ZooKeeper server that has lost its data votes with the zxid -1 (ZOOKEEPER-261).
            PeerState::Looking if ballot.vote.zxid.to_wire() < 0 => VoteOutcome::Ignored,
            PeerState::Looking if self.overstates_own_history(&ballot.vote) => VoteOutcome::Ignored,
            PeerState::Looking => self.on_looking_vote(&mut ctx, from, ballot.vote),
            PeerState::Following | PeerState::Leading => {
                self.on_established_vote(&mut ctx, from, ballot);
                VoteOutcome::OutOfElection
            }
            PeerState::Observing => VoteOutcome::Ignored,
        };
        let is_sent = ctx.effects.contains(&ElectionEffect::SendToAll);
        if was_withheld && !self.withholds_vote() && !is_sent {
            ctx.effects.insert(0, ElectionEffect::SendToAll);
        }
        ctx.finish(from, ballot, outcome)
    }

    /// Processes the vote of a LOOKING server: adopts it if it is better, and counts it.
    fn on_looking_vote(
        &mut self,
        ctx: &mut VoteContext,
        from: ServerId,
        vote: Vote,
    ) -> VoteOutcome {
        let was_dropped = self.dropped_by.as_mut().is_some_and(|peers| peers.remove(&from));
        let (order, reason) = self.compare(ctx.bugs, &vote, &self.votes.proposal);
        let outcome = if vote.election_epoch < self.round() {
            return self.on_older_vote(ctx, from, vote);
        } else if vote.election_epoch > self.round() {
            self.join_round(ctx, vote);
            VoteOutcome::JoinedRound
        } else if order.is_gt() {
            self.votes.propose(ctx, vote, reason);
            VoteOutcome::Adopted(reason)
        } else {
            ctx.effects.extend(was_dropped.then_some(ElectionEffect::SendTo(from)));
            VoteOutcome::Kept(reason)
        };
        self.votes.received.insert(from, PeerVote { state: PeerState::Looking, vote });
        self.try_end_election(ctx);
        outcome
    }

    fn compare(&self, bugs: &InjectedBugs, a: &Vote, b: &Vote) -> (Ordering, VoteReason) {
        let correct = compare_votes(|sid| self.is_electable(bugs, sid), a, b);
        inject_vote_order(bugs, a, b, inject_cyclic_order(self.has_cyclic_order, a, b, correct))
    }

    /// Joins a newer round and discards the old round's votes. `vote` is compared with this
    /// server's *initial* vote, not with the one adopted in the old round.
    fn join_round(&mut self, ctx: &mut VoteContext, vote: Vote) {
        self.votes.received.clear();
        if let Some(restriction) = &mut self.restriction {
            restriction.on_new_round(vote.election_epoch);
        }
        self.own.election_epoch = vote.election_epoch;
        let (order, _) = self.compare(ctx.bugs, &vote, &self.own);
        let best = if order.is_gt() { vote } else { self.own };
        self.votes.propose(ctx, best, VoteReason::Round);
    }

    /// Ends the election once a quorum votes for the proposal and no better vote has arrived for
    /// `finalizeWait` (ZooKeeper's `termPredicate`). [`FastElection::on_timer`] ends that wait. A
    /// server whose log has lost records needs all voters, unless the candidate has those records.
    fn try_end_election(&mut self, ctx: &mut VoteContext) {
        let voters = self.agreeing_voters();
        let has_quorum = self.quorums.is_quorum(ctx.bugs, voters.iter().copied());
        if !has_quorum || !self.is_safe_for_damaged_log() {
            // Cancel `finalizeWait`, because the quorum was for an earlier proposal.
            if self.votes.is_deciding() || ctx.bugs.has(Bug::VoteResetsTimer) {
                self.votes.wait_for_votes(ctx.now.plus_ms(self.interval_ms));
            }
        } else if self.is_unanimous(&voters) || ctx.bugs.has(Bug::NoFinalizeWait) {
            // All voters agree, so no better vote can arrive.
            self.votes.elect(ctx, self.votes.proposal);
        } else {
            self.votes.start_finalize_wait(ctx, voters, FINALIZE_WAIT_MS);
        }
    }

    /// Processes the vote of a server that already leads or follows, and joins its leader if the
    /// votes of this round, or those of all such servers, allow it.
    fn on_established_vote(&mut self, ctx: &mut VoteContext, from: ServerId, ballot: PeerVote) {
        if let Some(dropped_by) = &mut self.dropped_by {
            dropped_by.insert(from);
        }
        if ballot.vote.election_epoch == self.round() {
            self.votes.received.insert(from, ballot);
            if self.can_join(ctx.bugs, &self.votes.received, &ballot) {
                return self.votes.elect(ctx, ballot.vote);
            }
        }
        self.votes.out_of_election.insert(from, ballot);
        if self.can_join(ctx.bugs, &self.votes.out_of_election, &ballot) {
            self.votes.elect(ctx, ballot.vote);
        }
    }

    /// Returns whether a quorum follows the leader in `claim`, and that leader itself confirms it.
    /// Without the confirmation, stale votes could elect a dead leader.
    fn can_join(&self, bugs: &InjectedBugs, votes: &PeerVotes, claim: &PeerVote) -> bool {
        // A LOOKING vote, such as this server's own, may come from a log that has lost records.
        let counts_looking = !self.may_lack_commits(&claim.vote);
        let supporters = votes
            .iter()
            .filter(|(_, ballot)| counts_looking || ballot.state != PeerState::Looking)
            .filter(|(_, ballot)| is_same_leader(bugs, ballot, claim))
            .map(|(sid, _)| *sid);
        // Unlike ZooKeeper, ignore a proposed configuration here: a server that alone has seen it
        // could never rejoin. The leader checks its own quorum.
        let quorum_follows = self.quorums.is_active_quorum(bugs, supporters.clone())
            || self.previous_quorums_allow(bugs, &claim.vote, supporters);
        quorum_follows && (self.leader_confirms(votes, &claim.vote) || bugs.has(Bug::NoLeaderCheck))
    }

    fn leader_confirms(&self, votes: &PeerVotes, vote: &Vote) -> bool {
        if vote.leader == self.me {
            // Its former followers may not have noticed that this server restarted with less.
            return vote.election_epoch == self.round() && !self.may_lack_commits(&self.own);
        }
        is_leading(votes, vote.leader)
    }
}

fn is_leading(votes: &PeerVotes, sid: ServerId) -> bool {
    votes.get(&sid).is_some_and(|ballot| ballot.state == PeerState::Leading)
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
