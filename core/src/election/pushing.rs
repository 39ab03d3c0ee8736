//! `AuthFastLeaderElection` (`electionAlg=1`, or `2` with challenges). Votes are pushed as in
//! [`super::fast`], but over datagrams that [`super::udp_messenger`] retransmits until they are
//! acknowledged.
//!
//! Votes are ordered by zxid, then by server id; they do not include the candidate's epoch. A
//! server that already leads or follows reports this in its ACKs. Source:
//! `AuthFastLeaderElection.lookForLeader` in releases before 3.6. Unlike there, a server keeps
//! counting votes during `finalizeWait`.

use alloc::vec::Vec;

use super::vote_order::compare_without_epoch;
use super::votes::{Votes, Wait};
use super::{Ballot, ElectionEffect};
use crate::limits::PUSH_FINALIZE_WAIT_MS;
use crate::policy::Policy;
use crate::process::{Effect, Out};
use crate::quorum::Quorums;
use crate::sorted::SortedMap;
use crate::trace::{Event, Reason, Verdict};
use crate::types::{Mono, ServerId};
use crate::wire::election::{PeerState, Vote};

/// One server's state in an ongoing `AuthFastLeaderElection`.
#[derive(Clone, Debug, Hash)]
pub struct PushingElection {
    quorums: Quorums,
    votes: Votes,
}

impl PushingElection {
    /// Starts a round. `own` holds this server's id and last logged zxid. An observer proposes no
    /// candidate.
    pub fn start(quorums: Quorums, own: Vote, now: Mono, out: &mut Out<Effect>) -> PushingElection {
        PushingElection { quorums, votes: Votes::start(own, next_wait(now), out) }
    }

    /// Returns the votes received so far.
    pub fn votes(&self) -> &Votes {
        &self.votes
    }

    /// Returns the voters that vote for the proposed candidate in this round.
    pub fn agreeing(&self) -> Vec<ServerId> {
        naming(&self.votes.received, &self.votes.proposal).collect()
    }

    /// Ends the election or resends the proposal when the deadline expires. A server that has
    /// received no peer's vote does not resend.
    pub fn on_timer(&mut self, now: Mono) -> Option<ElectionEffect> {
        match self.votes.wait {
            Wait::Gathering { until } if now >= until => {
                self.votes.gather(next_wait(now));
                let alone = self.votes.received.len() <= 1 && self.votes.out_of_election.is_empty();
                (!alone).then_some(ElectionEffect::SendToAll)
            }
            Wait::Finalizing { until } if now >= until => {
                Some(ElectionEffect::Elected(self.votes.proposal))
            }
            Wait::Gathering { .. } | Wait::Finalizing { .. } => None,
        }
    }

    /// Processes a vote from `from`, which may be this server.
    pub fn on_notification(
        &mut self,
        policy: &Policy,
        now: Mono,
        from: ServerId,
        ballot: Ballot,
        out: &mut Out<Effect>,
    ) -> Vec<ElectionEffect> {
        let mut asks = Vec::new();
        let is_voter = |sid: &ServerId| self.quorums.is_voter(*sid);
        let verdict = if !is_voter(&from) || !is_voter(&ballot.vote.leader) {
            Verdict::NotVoter
        } else {
            match ballot.state {
                PeerState::Looking => self.judge(policy, now, from, ballot, &mut asks, out),
                PeerState::Following | PeerState::Leading => {
                    self.join(policy, from, ballot, &mut asks)
                }
                PeerState::Observing => Verdict::Ignored,
            }
        };
        let Ballot { state, vote } = ballot;
        out.event(|| Event::NotificationReceived { from, state, vote, verdict });
        asks
    }

    fn judge(
        &mut self,
        policy: &Policy,
        now: Mono,
        from: ServerId,
        ballot: Ballot,
        asks: &mut Vec<ElectionEffect>,
        out: &mut Out<Effect>,
    ) -> Verdict {
        let vote = ballot.vote;
        let (round, mine) = (self.votes.proposal.election_epoch, self.votes.proposal);
        if vote.election_epoch < round {
            return Verdict::Ignored;
        }
        let (order, reason) = compare_without_epoch(&vote, &mine);
        let better = order.is_gt();
        let verdict = if vote.election_epoch > round {
            // Unlike in FastLeaderElection, the vote adopted in the old round is kept.
            self.votes.received.clear();
            let best = if better { vote } else { mine };
            let joined = Vote { election_epoch: vote.election_epoch, ..best };
            self.votes.propose(joined, Reason::Round, asks, out);
            Verdict::JoinedRound
        } else if better {
            self.votes.propose(vote, reason, asks, out);
            Verdict::Adopted(reason)
        } else {
            Verdict::Kept(reason)
        };
        self.votes.received.insert(from, ballot);
        self.tally(policy, now, asks, out);
        verdict
    }

    /// Ends the election if all voters have voted, or starts `finalizeWait` if a quorum agrees.
    fn tally(
        &mut self,
        policy: &Policy,
        now: Mono,
        asks: &mut Vec<ElectionEffect>,
        out: &mut Out<Effect>,
    ) {
        if self.votes.received.len() == self.quorums.voters().len() {
            asks.push(ElectionEffect::Elected(self.votes.proposal));
            return;
        }
        let voters = self.agreeing();
        if !self.quorums.is_quorum(policy, voters.iter().copied()) {
            self.votes.gather(next_wait(now));
            return;
        }
        if !self.votes.is_deciding() {
            self.votes.finalize(voters, now.plus_ms(PUSH_FINALIZE_WAIT_MS), out);
        }
    }

    /// Processes a vote from a server that already leads or follows, and joins its leader once a
    /// quorum of such servers agrees.
    fn join(
        &mut self,
        policy: &Policy,
        from: ServerId,
        ballot: Ballot,
        asks: &mut Vec<ElectionEffect>,
    ) -> Verdict {
        self.votes.out_of_election.insert(from, ballot);
        let agreeing = naming(&self.votes.out_of_election, &ballot.vote);
        if self.quorums.is_quorum(policy, agreeing) {
            self.votes.join(ballot.vote, asks);
        }
        Verdict::OutOfElection
    }
}

/// Returns the next deadline. Every vote or timeout restarts the wait.
fn next_wait(now: Mono) -> Mono {
    now.plus_ms(2 * PUSH_FINALIZE_WAIT_MS)
}

/// Returns the servers whose vote has the same candidate and zxid as `vote`.
fn naming<'a>(
    ballots: &'a SortedMap<ServerId, Ballot>,
    vote: &'a Vote,
) -> impl Iterator<Item = ServerId> + Clone + 'a {
    let same =
        move |ballot: &Ballot| (ballot.vote.leader, ballot.vote.zxid) == (vote.leader, vote.zxid);
    ballots.iter().filter(move |(_, ballot)| same(ballot)).map(|(sid, _)| *sid)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::policy::Policy;
    use crate::types::{ElectionEpoch, Epoch, Zxid};

    fn vote(leader: i64, round: u64, zxid: (u32, u32)) -> Vote {
        Vote {
            leader: ServerId(leader),
            zxid: Zxid::new(Epoch(zxid.0), zxid.1),
            election_epoch: ElectionEpoch(round),
            peer_epoch: Epoch(0),
        }
    }

    fn looking(vote: Vote) -> Ballot {
        Ballot { state: PeerState::Looking, vote }
    }

    fn start(servers: i64, own: Vote) -> PushingElection {
        let quorums = Quorums::majority((1..=servers).map(ServerId));
        PushingElection::start(quorums, own, Mono(0), &mut Out::new(false))
    }

    fn hear(election: &mut PushingElection, from: i64, ballot: Ballot) -> Vec<ElectionEffect> {
        let out = &mut Out::new(false);
        election.on_notification(&Policy::CORRECT, Mono(1), ServerId(from), ballot, out)
    }

    #[test]
    fn better_vote_interrupts_finalize_wait() {
        let own = vote(2, 1, (1, 5));
        let mut election = start(5, own);
        for sid in [1, 2, 3] {
            assert!(hear(&mut election, sid, looking(own)).is_empty());
        }
        let until = Mono(1).plus_ms(PUSH_FINALIZE_WAIT_MS);
        assert_eq!(election.votes().deadline(), until);
        assert_eq!(election.clone().on_timer(until), Some(ElectionEffect::Elected(own)));
        let better = vote(1, 1, (1, 6));
        assert_eq!(hear(&mut election, 4, looking(better)), [ElectionEffect::SendToAll]);
        assert!(!election.votes().is_deciding());
        assert_eq!(election.votes().proposal, better);
    }

    #[test]
    fn decides_when_all_have_voted() {
        let own = vote(3, 1, (1, 5));
        let mut election = start(3, own);
        hear(&mut election, 3, looking(own));
        hear(&mut election, 1, looking(vote(1, 1, (1, 5))));
        let asks = hear(&mut election, 2, looking(vote(2, 1, (1, 4))));
        assert_eq!(asks, [ElectionEffect::Elected(own)]);
    }

    #[test]
    fn keeps_vote_in_newer_round_and_ignores_older_round() {
        let mut election = start(5, vote(1, 3, (1, 5)));
        hear(&mut election, 4, looking(vote(4, 3, (1, 9))));
        hear(&mut election, 5, looking(vote(5, 5, (1, 2))));
        assert_eq!(election.votes().proposal, vote(4, 5, (1, 9)));
        assert_eq!(election.votes().received.len(), 1);
        assert!(hear(&mut election, 2, looking(vote(2, 4, (1, 99)))).is_empty());
        assert_eq!(election.votes().received.len(), 1);
    }

    #[test]
    fn joins_ensemble_after_quorum_of_votes() {
        let mut election = start(3, vote(3, 1, (1, 9)));
        let theirs = vote(2, 7, (1, 5));
        let follower = Ballot { state: PeerState::Following, vote: theirs };
        assert!(hear(&mut election, 1, follower).is_empty());
        let leader = Ballot { state: PeerState::Leading, vote: theirs };
        assert_eq!(hear(&mut election, 2, leader), [ElectionEffect::Elected(theirs)]);
    }

    #[test]
    fn does_not_resend_without_peer_votes() {
        let own = vote(1, 1, (0, 0));
        let mut election = start(3, own);
        hear(&mut election, 1, looking(own));
        assert_eq!(election.on_timer(election.votes().deadline()), None);
        hear(&mut election, 2, looking(vote(1, 1, (0, 0))));
        assert!(election.votes().is_deciding());
        hear(&mut election, 2, looking(vote(2, 1, (0, 0))));
        assert_eq!(election.on_timer(election.votes().deadline()), Some(ElectionEffect::SendToAll));
    }
}
