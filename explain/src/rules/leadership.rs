//! What a leader's log shows about its epoch.

use std::collections::BTreeSet;

use crate::event::{Event, Fact, Sid, SyncPlan, split_zxid};
use crate::terms::{History, Term};

/// A term in which a leader established its epoch.
pub(super) struct Leadership<'a> {
    pub term: &'a Term,
    pub leader: Sid,
    pub epoch: u32,
    pub established: &'a Event,
    /// The servers that established the epoch. It is empty if the line does not list them.
    pub quorum: BTreeSet<Sid>,
}

impl<'a> Leadership<'a> {
    pub(crate) fn new(history: &'a History, term: &'a Term) -> Option<Leadership<'a>> {
        let established = history.find(term, |fact| matches!(fact, Fact::Established { .. }))?;
        let Fact::Established { epoch, quorum } = established.fact else { return None };
        let list = quorum.map_or("", |word| &history.words[word as usize]);
        let ids = list.split(|c: char| !c.is_ascii_digit()).filter_map(|id| id.parse::<Sid>().ok());
        Some(Leadership { term, leader: term.server?, epoch, established, quorum: ids.collect() })
    }

    pub(crate) fn plans(
        &self,
        history: &'a History,
    ) -> impl Iterator<Item = (SyncPlan, &'a Event)> {
        history.events_of(self.term).iter().filter_map(|event| match event.fact {
            Fact::SyncPlan(plan) => Some((plan, event)),
            _ => None,
        })
    }

    /// Returns every server that the leader is known to have led.
    pub(crate) fn members(&self, history: &History) -> BTreeSet<Sid> {
        let mut members = self.quorum.clone();
        members.insert(self.leader);
        for event in history.events_of(self.term) {
            match event.fact {
                Fact::LearnerConnected(learner)
                | Fact::SyncPlan(SyncPlan { learner, .. })
                | Fact::SyncSent { learner: Some(learner), .. } => members.extend([learner]),
                _ => {}
            }
        }
        members
    }

    /// Returns the vote with which the leader stood for election, and its line.
    pub(crate) fn own_zxid(&self, history: &'a History) -> Option<(u64, &'a Event)> {
        // Without an outcome, the election before the term may be an earlier one.
        self.term.outcome?;
        let election = history.events_of(history.previous(self.term)?);
        election.iter().find_map(|event| match event.fact {
            Fact::NewElection { zxid, .. } => Some((zxid, event)),
            _ => None,
        })
    }

    /// Returns the highest zxid that the leader's log shows to be committed, and its line.
    pub(crate) fn committed(&self, history: &'a History) -> Option<(u64, &'a Event)> {
        let logged = self.plans(history).map(|(plan, event)| (plan.max, event));
        // A zxid with the counter 0 only marks the beginning of an epoch.
        let transactions = logged.chain(self.own_zxid(history)).filter(|it| split_zxid(it.0).1 > 0);
        transactions.max_by_key(|it| it.0)
    }
}
