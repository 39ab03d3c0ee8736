//! The UDP transport for [`super::auth_fast`]. Each vote is retransmitted until it is acknowledged;
//! with `electionAlg=2` it must first obtain a challenge.
//!
//! The receiver sends a random challenge to the sender's claimed address, and the vote must echo
//! it. This proves only that the sender can receive at that address: datagrams are neither signed
//! nor encrypted. Source: `AuthFastLeaderElection.Messenger`. Unlike there, a newer vote for a peer
//! replaces one that is still pending.

use alloc::vec::Vec;
use bytes::Bytes;

use super::Ballot;
use crate::limits::{CHALLENGES_KEPT, PUSH_ATTEMPTS, PUSH_FINALIZE_WAIT_MS};
use crate::prng::Prng;
use crate::process::{Effect, Out};
use crate::sorted::SortedMap;
use crate::trace::Event;
use crate::types::{ElectionEpoch, Mono, ServerId, Tag};
use crate::wire::datagram::Push;
use crate::wire::election::PeerState;

/// One server's unacknowledged votes and the challenges that it has issued.
#[derive(Clone, Debug, Hash)]
pub struct Courier {
    with_challenge: bool,
    /// The number of tags assigned so far.
    tags: u64,
    /// The number of challenges issued so far.
    challenges: u32,
    letters: SortedMap<ServerId, Letter>,
    given: SortedMap<ServerId, SortedMap<u64, u64>>,
}

/// A vote that one peer has not acknowledged yet.
#[derive(Clone, Debug, Hash)]
struct Letter {
    tag: u64,
    ballot: Ballot,
    attempts: u32,
    challenge: Option<u64>,
    until: Mono,
}

impl Courier {
    /// Creates a messenger with no pending votes.
    pub fn new(with_challenge: bool) -> Courier {
        Courier {
            with_challenge,
            tags: 0,
            challenges: 0,
            letters: SortedMap::new(),
            given: SortedMap::new(),
        }
    }

    /// Sends a vote to a peer, replacing any vote that is still pending for it.
    pub fn send(&mut self, to: ServerId, ballot: Ballot, now: Mono, out: &mut Out<Effect>) {
        self.tags += 1;
        let tag = self.tags;
        let letter = Letter { tag, ballot, attempts: 0, challenge: None, until: now };
        self.letters.insert(to, letter);
        self.try_again(to, now, out);
    }

    /// Returns when [`UdpMessenger::on_timer`] must be called next.
    pub fn deadline(&self) -> Option<Mono> {
        self.letters.values().map(|letter| letter.until).min()
    }

    /// Retransmits overdue votes. A vote from an earlier round is dropped after its last attempt.
    pub fn on_timer(&mut self, now: Mono, round: ElectionEpoch, out: &mut Out<Effect>) {
        let late = self.letters.iter().filter(|(_, letter)| now >= letter.until);
        for to in late.map(|(to, _)| *to).collect::<Vec<_>>() {
            let Some(letter) = self.letters.get_mut(&to) else { continue };
            letter.attempts += 1;
            if letter.attempts == PUSH_ATTEMPTS {
                // Start over with a new challenge.
                letter.attempts = 0;
                letter.challenge = None;
                if letter.ballot.vote.election_epoch != round {
                    self.letters.remove(&to);
                }
            }
            self.try_again(to, now, out);
        }
    }

    /// Handles a datagram. `mine` is this server's state and vote, used in the reply. Returns the
    /// vote to process, if any: that of a notification, or of an ACK from a peer that is no longer
    /// LOOKING.
    pub fn on_push(
        &mut self,
        now: Mono,
        from: ServerId,
        push: Push,
        mine: Ballot,
        prng: &mut Prng,
        out: &mut Out<Effect>,
    ) -> Option<Ballot> {
        match push {
            Push::ChallengeRequest { tag, .. } => {
                let challenge = self.new_challenge(from, tag, prng);
                out.event(|| Event::ChallengeGiven { to: from, tag: Tag(tag) });
                post(from, &Push::Challenge { tag, state: mine.state, challenge }, out);
                None
            }
            Push::Challenge { tag, challenge, .. } => {
                let letter = self.letters.get_mut(&from).filter(|letter| letter.tag == tag)?;
                if letter.challenge.is_none() {
                    letter.challenge = Some(challenge);
                    self.transmit(from, now, out);
                }
                None
            }
            Push::Notification { tag, state, vote, challenge } => {
                if self.with_challenge && self.given(from, tag) != Some(challenge) {
                    out.event(|| Event::NotificationDistrusted { from, tag: Tag(tag) });
                    return None;
                }
                out.event(|| Event::NotificationAcked { to: from, tag: Tag(tag) });
                post(from, &Push::Ack { tag, state: mine.state, vote: mine.vote }, out);
                Some(Ballot { state, vote })
            }
            Push::Ack { tag, state, vote } => {
                let is_it = self.letters.get(&from).is_some_and(|letter| letter.tag == tag);
                if !is_it {
                    return None;
                }
                self.letters.remove(&from);
                (state != PeerState::Looking).then_some(Ballot { state, vote })
            }
        }
    }

    fn new_challenge(&mut self, to: ServerId, tag: u64, prng: &mut Prng) -> u64 {
        self.challenges = self.challenges.wrapping_add(1);
        let challenge = u64::from(self.challenges) << 32 | prng.next_u64() >> 32;
        let given = self.given.entry(to).or_default();
        given.insert(tag, challenge);
        if given.len() > CHALLENGES_KEPT {
            given.pop_first();
        }
        challenge
    }

    fn given(&self, to: ServerId, tag: u64) -> Option<u64> {
        self.given.get(&to)?.get(&tag).copied()
    }

    /// Requests a challenge if one is needed, and otherwise sends the vote.
    fn try_again(&mut self, to: ServerId, now: Mono, out: &mut Out<Effect>) {
        let Some(letter) = self.letters.get_mut(&to) else { return };
        if !self.with_challenge || letter.challenge.is_some() {
            self.transmit(to, now, out);
            return;
        }
        letter.until = now.plus_ms(PUSH_FINALIZE_WAIT_MS << letter.attempts);
        let (tag, state) = (letter.tag, letter.ballot.state);
        out.event(|| Event::ChallengeAsked { to, tag: Tag(tag) });
        post(to, &Push::ChallengeRequest { tag, state }, out);
    }

    fn transmit(&mut self, to: ServerId, now: Mono, out: &mut Out<Effect>) {
        let Some(letter) = self.letters.get_mut(&to) else { return };
        letter.until = now.plus_ms(PUSH_FINALIZE_WAIT_MS * 10_u64.pow(letter.attempts));
        let Letter { tag, ballot: Ballot { state, vote }, challenge, .. } = *letter;
        out.event(|| Event::NotificationSent { to, state, vote });
        let challenge = challenge.unwrap_or(0);
        post(to, &Push::Notification { tag, state, vote, challenge }, out);
    }
}

fn post(to: ServerId, push: &Push, out: &mut Out<Effect>) {
    let bytes: Bytes = push.encode();
    out.push(Effect::Datagram { to, bytes });
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::types::{Epoch, Zxid};
    use crate::wire::election::Vote;

    const ME: ServerId = ServerId(1);
    const OTHER: ServerId = ServerId(2);

    fn ballot(state: PeerState, leader: i64) -> Ballot {
        let vote = Vote {
            leader: ServerId(leader),
            zxid: Zxid::new(Epoch(1), 1),
            election_epoch: ElectionEpoch(1),
            peer_epoch: Epoch(0),
        };
        Ballot { state, vote }
    }

    fn pushed(out: &mut Out<Effect>) -> Vec<Push> {
        let effects = core::mem::take(&mut out.effects);
        let push = |effect| match effect {
            Effect::Datagram { bytes, .. } => Push::decode(&bytes).expect("valid datagram"),
            other => panic!("{other:?}"),
        };
        effects.into_iter().map(push).collect()
    }

    fn give(courier: &mut Courier, from: ServerId, push: Push) -> (Option<Ballot>, Vec<Push>) {
        let out = &mut Out::new(false);
        let mine = ballot(PeerState::Following, 3);
        let told = courier.on_push(Mono(0), from, push, mine, &mut Prng::new(1), out);
        (told, pushed(out))
    }

    #[test]
    fn vote_is_sent_after_challenge_and_acknowledged() {
        let (mut me, mut other) = (Courier::new(true), Courier::new(true));
        let out = &mut Out::new(false);
        let mine = ballot(PeerState::Looking, 1);
        me.send(OTHER, mine, Mono(0), out);
        let [request] = pushed(out)[..] else { panic!("expected exactly one request") };
        let (None, challenge) = give(&mut other, ME, request) else {
            panic!("expected no vote yet")
        };
        let (None, vote) = give(&mut me, OTHER, challenge[0]) else {
            panic!("expected no vote yet")
        };
        let (told, ack) = give(&mut other, ME, vote[0]);
        assert_eq!(told, Some(mine));
        // The ACK comes from a follower, so its vote also counts.
        let (told, nothing) = give(&mut me, OTHER, ack[0]);
        assert_eq!(told, Some(ballot(PeerState::Following, 3)));
        assert!(nothing.is_empty());
        assert_eq!(me.deadline(), None);
    }

    #[test]
    fn rejects_wrong_challenge() {
        let mut other = Courier::new(true);
        let Ballot { state, vote } = ballot(PeerState::Looking, 1);
        let forged = Push::Notification { tag: 7, state, vote, challenge: 99 };
        assert_eq!(give(&mut other, ME, forged), (None, Vec::new()));
        let (_, given) = give(&mut other, ME, Push::ChallengeRequest { tag: 7, state });
        assert!(matches!(given[0], Push::Challenge { tag: 7, .. }));
        assert_eq!(give(&mut other, ME, forged), (None, Vec::new()));
        // With challenges disabled, every sender is trusted.
        let (told, ack) = give(&mut Courier::new(false), ME, forged);
        assert_eq!(told, Some(Ballot { state, vote }));
        assert!(matches!(ack[..], [Push::Ack { tag: 7, .. }]));
    }

    #[test]
    fn retransmits_with_backoff_until_round_ends() {
        let mut me = Courier::new(false);
        let out = &mut Out::new(false);
        me.send(OTHER, ballot(PeerState::Looking, 1), Mono(0), out);
        let mut waits = Vec::new();
        let mut now = Mono(0);
        for _ in 0..4 {
            let until = me.deadline().expect("vote is still pending");
            waits.push((until.0 - now.0) / 1000);
            now = until;
            me.on_timer(now, ElectionEpoch(1), out);
        }
        assert_eq!(waits, [100, 1000, 10_000, 100]);
        assert_eq!(pushed(out).len(), 5);
        for _ in 0..2 {
            me.on_timer(me.deadline().expect("vote is still pending"), ElectionEpoch(2), out);
        }
        assert_eq!(me.deadline(), None);
    }

    #[test]
    fn evicts_oldest_challenge() {
        let mut other = Courier::new(true);
        let state = PeerState::Looking;
        for tag in 0..=CHALLENGES_KEPT as u64 {
            give(&mut other, ME, Push::ChallengeRequest { tag, state });
        }
        assert_eq!(other.given(ME, 0), None);
        assert!(other.given(ME, 1).is_some());
    }
}
