//! Combines the servers' views of each election.

use std::collections::{BTreeMap, BTreeSet};

use crate::event::{Fact, Role, Sid, Vote};
use crate::tally::{Outcome, counted};
use crate::terms::{History, Term};

pub(crate) struct Election<'a> {
    pub winner: Vote,
    /// The servers that took part, with their first votes where the logs show them.
    pub voters: BTreeMap<Sid, Option<Vote>>,
    /// The roles that the election led to.
    pub terms: Vec<&'a Term>,
}

impl<'a> Election<'a> {
    /// Returns the elections that ended, or only the one with the given outcome.
    pub(crate) fn all(
        history: &'a History,
        only: Option<Outcome>,
    ) -> impl Iterator<Item = Election<'a>> {
        let mut groups: BTreeMap<(Vote, u32), Vec<&Term>> = BTreeMap::new();
        for term in history.terms.iter().filter(|it| only.is_none() || it.outcome == only) {
            if let Some(Outcome::Elected { round, vote }) = term.outcome {
                groups.entry((vote, round)).or_default().push(term);
            }
        }

        groups.into_iter().map(|((winner, round), terms)| {
            let voters = voters(history, &terms, winner, round);
            Election { winner, voters, terms }
        })
    }

    pub(crate) fn runner_up(&self) -> Option<Vote> {
        self.voters.values().flatten().copied().filter(|vote| *vote != self.winner).max()
    }
}

/// Returns the servers that took part in a round, each with its own vote if a line shows it.
fn voters(
    history: &History,
    terms: &[&Term],
    winner: Vote,
    round: u32,
) -> BTreeMap<Sid, Option<Vote>> {
    let mut voters = BTreeMap::new();
    for looking in terms.iter().filter_map(|term| history.previous(term)) {
        let received = history.events_of(looking).iter().filter_map(counted);
        let in_round = received.filter(|it| it.round == round && it.state == Role::Looking);
        let own = looking.server.map(|me| (me, looking.own_vote.unwrap_or(winner)));

        for (voter, vote) in in_round.map(|it| (it.from, it.vote)).chain(own) {
            if vote <= winner {
                voters.entry(voter).or_default();
                voters.insert(vote.leader, Some(vote));
            }
        }
    }
    voters.insert(winner.leader, Some(winner));
    voters
}

/// Returns the servers that the logs show to be voters.
pub(crate) fn known_voters(history: &History) -> BTreeSet<Sid> {
    let mut ids = BTreeSet::new();
    for event in &history.events {
        match event.fact {
            Fact::Notification(it) => ids.extend([it.from, it.vote.leader]),
            Fact::Unreachable { peer, .. } | Fact::SmallerId { peer } => ids.extend([peer]),
            _ => {}
        }
    }
    let has_voted = |term: &&Term| matches!(term.role, Some(Role::Following | Role::Leading));
    ids.extend(history.terms.iter().filter(has_voted).filter_map(|term| term.server));
    for term in history.terms.iter().filter(|term| term.role == Some(Role::Observing)) {
        term.server.map(|id| ids.remove(&id));
    }
    ids
}
