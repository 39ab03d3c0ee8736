//! Recomputes one server's election from the votes that it logged, as `lookForLeader` does.

use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

use crate::event::{Event, Fact, Notification, Role, Sid, Verdict, Vote};

#[derive(Default)]
pub(crate) struct Tally {
    me: Option<Sid>,
    /// The server's vote for itself.
    pub own: Option<Vote>,
    pub round: u32,
    /// The best vote of the round.
    pub proposal: Option<Vote>,
    /// The last notification from each server, including this one.
    pub latest: BTreeMap<Sid, Notification>,
    /// The last vote of each server that is still LOOKING.
    votes: BTreeMap<Sid, Notification>,
}

/// The end of an election.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Outcome {
    Elected { round: u32, vote: Vote },
    Joined(Sid),
}

/// Returns the notification if the election takes it into account.
pub(crate) fn counted(event: &Event) -> Option<Notification> {
    // A server without a database votes with the zxid -1.
    let is_valid = |it: &Notification| it.vote.zxid.cast_signed() >= 0;
    event
        .notification()
        .filter(|it| it.own_state.is_none_or(|it| it == Role::Looking) && is_valid(it))
}

impl Tally {
    /// Starts with the server's own vote, which it may log after the votes of others.
    pub(crate) fn start(events: &[Event]) -> Tally {
        let me = events.first().and_then(|event| event.server);
        let first = events.iter().find_map(|event| match event.fact {
            Fact::NewElection { zxid, round_and_epoch: Some((round, epoch)) } => {
                Some((round, Vote { epoch, zxid, leader: me? }))
            }
            _ => counted(event)
                .filter(|it| {
                    Some(it.from) == me && it.vote.leader == it.from && it.state == Role::Looking
                })
                .map(|it| (it.round, it.vote)),
        });
        let (round, own) = first.unzip();
        Tally { me, own, round: round.unwrap_or(0), proposal: own, ..Tally::default() }
    }

    pub(crate) fn of(events: &[Event]) -> Tally {
        let mut tally = Tally::start(events);
        for event in events {
            tally.count(event);
        }
        tally
    }

    /// Returns the verdict and the vote that the received one is compared with, if that is known.
    pub(crate) fn count(&mut self, event: &Event) -> Option<(Verdict, Vote)> {
        let received = counted(event)?;
        self.latest.insert(received.from, received);
        if received.state != Role::Looking {
            // A reply about the old leader may arrive after its sender's new vote.
            if self.votes.get(&received.from).is_some_and(|it| it.round <= received.round) {
                self.votes.remove(&received.from);
            }
            return None;
        }

        self.votes.insert(received.from, received);
        match received.round.cmp(&self.round) {
            Ordering::Less => return Some((Verdict::OldRound, self.proposal?)),
            Ordering::Greater => {
                self.round = received.round;
                self.proposal = self.own;
            }
            Ordering::Equal => {}
        }

        let held = self.proposal;
        self.proposal = held.max(Some(received.vote));
        if self.own.is_none() || Some(received.from) == self.me {
            return None;
        }

        let held = held?;
        let verdict = match received.vote.cmp(&held) {
            Ordering::Greater => Verdict::Adopted,
            Ordering::Less => Verdict::Kept,
            Ordering::Equal => Verdict::Same,
        };
        Some((verdict, held))
    }

    pub(crate) fn others(&self) -> impl Iterator<Item = &Notification> {
        self.latest.values().filter(|it| Some(it.from) != self.me)
    }

    /// Returns how the server came to its role, unless the votes allow more than one answer.
    pub(crate) fn outcome(&self, role: Role) -> Option<Outcome> {
        let round = self.round;
        if role == Role::Leading {
            let vote = self.proposal.filter(|it| self.me.is_none_or(|me| me == it.leader))?;
            return Some(Outcome::Elected { round, vote });
        }

        let is_supported = |vote: &Vote| {
            let agrees = |it: &Notification| {
                it.vote == *vote && it.round == round && Some(it.from) != self.me
            };
            Some(vote.leader) != self.me && self.votes.values().any(agrees)
        };
        let logged = self.me.and_then(|me| self.latest.get(&me)).map(|it| it.vote);
        let elected: BTreeSet<Vote> =
            self.proposal.into_iter().chain(logged).filter(is_supported).collect();
        let leading: Vec<Sid> =
            self.others().filter(|it| it.state == Role::Leading).map(|it| it.from).collect();

        // Without a line from the candidate that the server adopted, votes may be missing.
        let has_gap = logged.is_some_and(|vote| {
            Some(vote.leader) != self.me && !self.latest.contains_key(&vote.leader)
        });
        match (&leading[..], elected.first()) {
            (&[leader], _) if !has_gap && elected.iter().all(|it| it.leader == leader) => {
                Some(Outcome::Joined(leader))
            }
            ([], Some(&vote)) if elected.len() == 1 && role == Role::Following => {
                Some(Outcome::Elected { round, vote })
            }
            _ => None,
        }
    }
}
