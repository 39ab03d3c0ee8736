//! Checks that the history of a majority survives each election, also if the epoch rises.

use std::collections::{BTreeMap, BTreeSet};

use super::leadership::Leadership;
use super::sync::diverged_plan;
use crate::elections::known_voters;
use crate::event::{Event, Fact, Role, Sid, split_zxid};
use crate::finding::{Arg, Findings};
use crate::kinds::Topic;
use crate::read::MIXED_LOG;
use crate::terms::{History, Term};

pub(super) struct Replacements<'a> {
    history: &'a History,
    voters: BTreeSet<Sid>,
    /// For each epoch in the logs, the terms in which its servers had served just before.
    predecessors: BTreeMap<u32, Vec<&'a Term>>,
}

impl<'a> Replacements<'a> {
    pub(crate) fn new(history: &'a History) -> Replacements<'a> {
        let mut predecessors: BTreeMap<u32, Vec<&Term>> = BTreeMap::new();
        let mut previous: Option<&Term> = None;
        for term in
            history.terms.iter().filter(|it| it.is_learner() || it.role == Some(Role::Leading))
        {
            if let Some(epoch) = term.epoch {
                let served =
                    previous.filter(|it| it.served && it.log == term.log && it.log != MIXED_LOG);
                predecessors.entry(epoch).or_default().extend(served);
            }
            previous = Some(term);
        }
        Replacements { history, voters: known_voters(history), predecessors }
    }

    /// Returns whether this leader replaced the history.
    pub(crate) fn check(&self, leadership: &Leadership, findings: &mut Findings) -> bool {
        self.epoch_is_foreign(leadership, findings) || self.majority_diverges(leadership, findings)
    }

    fn is_majority(&self, servers: &BTreeMap<Sid, &Event>) -> bool {
        let count = servers.keys().filter(|id| self.voters.contains(id)).count();
        2 * count > self.voters.len().max(3)
    }

    /// An epoch has transactions only after a quorum has joined it, so no majority can skip it.
    fn epoch_is_foreign(&self, leadership: &Leadership, findings: &mut Findings) -> bool {
        let Some((zxid, vote)) = leadership.own_zxid(self.history) else { return false };
        let (epoch, _) = split_zxid(zxid);
        if self.predecessors.contains_key(&epoch) {
            return false;
        }

        // The zxid with which a learner connects confirms that its log has no gap.
        let mut skipped = BTreeMap::new();
        for term in self.predecessors.get(&leadership.epoch).into_iter().flatten() {
            let Some((server, served)) = term.server.zip(term.epoch) else { continue };
            let plan = leadership.plans(self.history).find(|it| it.0.learner == server);
            let is_confirmed =
                plan.is_some_and(|(it, _)| it.from > 0 && split_zxid(it.from).0 <= served);
            let has_restarted =
                server == leadership.leader && self.has_restart(term, leadership.term);
            if served < epoch && (is_confirmed || has_restarted) {
                skipped.insert(server, &self.history.events[term.events.start]);
            }
        }
        if !self.is_majority(&skipped) {
            return false;
        }

        let finding =
            findings.add(Topic::DataLostForeign, Some(leadership.leader), leadership.established);
        finding
            .arg("servers", Arg::servers(skipped.keys().copied()))
            .arg("zxid", Arg::zxid(zxid))
            .arg("epoch", Arg::text(epoch))
            .cite([vote])
            .cite(skipped.into_values());
        true
    }

    fn has_restart(&self, earlier: &Term, later: &Term) -> bool {
        let between = self.history.events.get(earlier.events.end..later.events.start);
        between.unwrap_or_default().iter().any(|it| it.fact == Fact::Started)
    }

    /// Servers whose logs end in the same epoch all have the lowest of their last transactions.
    fn majority_diverges(&self, leadership: &Leadership, findings: &mut Findings) -> bool {
        let events = self.history.events_of(leadership.term);
        let mut by_epoch = BTreeMap::new();
        for (index, event) in events.iter().enumerate() {
            let Some(plan) = diverged_plan(events, index) else { continue };
            let (epoch, _) = split_zxid(plan.from);
            if epoch >= leadership.epoch {
                continue;
            }

            let (zxid, learners) = by_epoch.entry(epoch).or_insert((plan.from, BTreeMap::new()));
            *zxid = plan.from.min(*zxid);
            learners.insert(plan.learner, event);

            // The logs may omit voters, but a true majority overlaps the leader's quorum.
            if self.is_majority(learners)
                && learners.keys().any(|id| leadership.quorum.contains(id))
            {
                let finding = findings.add(
                    Topic::DataLostMajority,
                    Some(leadership.leader),
                    leadership.established,
                );
                finding
                    .arg("servers", Arg::servers(learners.keys().copied()))
                    .arg("zxid", Arg::zxid(*zxid))
                    .cite(learners.values().copied());
                return true;
            }
        }
        false
    }
}
