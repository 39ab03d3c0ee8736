//! Why a server lost its leader.

use std::collections::{BTreeMap, BTreeSet};

use super::witnesses::{State, Witnesses};
use crate::event::{Cause, Event, Fact, Role, Setting, Sid, Stage};
use crate::finding::{Arg, Findings};
use crate::kinds::{Kind, Topic};
use crate::order::{SyncKey, learner_key};
use crate::settings::Settings;
use crate::tally::Outcome;
use crate::terms::{History, Term};

/// A later line may have another cause than the loss of the leader.
const AFTERMATH_MS: i64 = 15_000;

/// A leader and its epoch.
type Leadership = (Sid, u32);

struct Failures<'a, 'b> {
    history: &'a History,
    witnesses: &'a Witnesses<'a>,
    findings: &'a mut Findings<'b>,
    /// The leaders that logged the loss of their quorum.
    resigned: BTreeSet<Leadership>,
    /// The leaders that logged a clean stop, with that line.
    stops: BTreeMap<Leadership, &'a Event>,
    /// The leaders whose end a finding explains.
    ended: BTreeSet<Leadership>,
    /// The positions of the connection errors that a stopped leader explains.
    explained: BTreeSet<u32>,
}

/// Returns the positions of the connection errors that need no finding of their own.
pub(super) fn explain(
    history: &History,
    witnesses: &Witnesses,
    settings: &Settings,
    slow_syncs: &BTreeSet<SyncKey>,
    findings: &mut Findings,
) -> BTreeSet<u32> {
    let resigned = history
        .terms
        .iter()
        .filter(|it| history.find(it, |fact| fact.is(Kind::QuorumLost)).is_some());
    let resigned: BTreeSet<Leadership> = resigned.filter_map(leadership).collect();
    let leaders = history.terms.iter().filter(|it| it.role == Some(Role::Leading));
    let stops = leaders.filter_map(|it| leadership(it).zip(history.find(it, Fact::is_clean_stop)));
    let mut failures = Failures {
        history,
        witnesses,
        findings,
        ended: resigned.clone(),
        resigned,
        stops: stops.collect(),
        explained: BTreeSet::new(),
    };

    let mut undecided = Vec::new();
    for term in &history.terms {
        let loss = history.find(term, |fact| matches!(fact, Fact::LeaderLost(_)));
        let has_epoch_conflict = history.find(term, |it| it.is(Kind::EpochConflict)).is_some();
        if failures.quorum_port(term, loss) || has_epoch_conflict {
            continue;
        }
        let Some(loss) = loss else { continue };
        let is_slow = learner_key(history, term).is_some_and(|key| slow_syncs.contains(&key));
        let limit_ms = settings.limit_ms(Setting::InitLimit, loss);
        if !failures.leader_failed(term, loss)
            && !failures.sync_timed_out(term, loss, limit_ms, is_slow)
        {
            undecided.push((term, loss));
        }
    }

    // The remaining losses come last, because a failure that is already explained needs no finding.
    for term in &history.terms {
        failures.leader_restarted(term);
    }
    for (term, loss) in undecided {
        failures.undecided(term, loss);
    }
    failures.explained
}

fn leadership(term: &Term) -> Option<Leadership> {
    term.leader.zip(term.epoch)
}

impl Failures<'_, '_> {
    fn quorum_port(&mut self, term: &Term, loss: Option<&Event>) -> bool {
        let events = self.history.events_of(term);
        let attempt = events.iter().rfind(|it| matches!(it.fact, Fact::LeaderUnreachable(_)));
        let gave_up = loss.filter(|it| {
            it.stage == Some(Stage::Connect)
                || matches!(
                    it.cause,
                    Some(Cause::Refused | Cause::ConnectTimeout | Cause::Unresolved)
                )
        });
        let Some(event) = attempt.or(gave_up) else { return false };

        let is_connected = |it: &Event| {
            matches!(it.fact, Fact::SyncReceived(_) | Fact::LeaderAddress(_)) || it.stage.is_some()
        };
        if gave_up.is_none() && (term.served || events.iter().any(is_connected)) {
            if event.cause == Some(Cause::Refused) {
                self.findings.add(Topic::HarmlessRetry, None, event);
            }
            return false;
        }

        let topic = match event.cause.or(gave_up.and_then(|it| it.cause)) {
            Some(Cause::ConnectTimeout | Cause::NoRoute) => Topic::QuorumPortSilent,
            Some(Cause::Refused) => Topic::QuorumPortRefused,
            Some(Cause::Unresolved) => Topic::UnresolvedNameLeader,
            Some(Cause::Tls) => Topic::QuorumPortTls,
            _ => Topic::QuorumPort,
        };
        let finding = self.findings.add(topic, term.leader, event).cite(gave_up).cite([&events[0]]);
        finding.arg("leader", Arg::leader(term.leader));
        true
    }

    /// `is_slow` says that the leader timed out on this connection.
    fn sync_timed_out(
        &mut self,
        term: &Term,
        loss: &Event,
        limit_ms: Option<i64>,
        is_slow: bool,
    ) -> bool {
        if loss.stage != Some(Stage::Sync) {
            return false;
        }

        let start = self.history.find(term, |fact| matches!(fact, Fact::SyncReceived(_)));
        let took = start.and_then(|start| loss.ms_since(start));
        let topic = match loss.cause {
            Some(Cause::ReadTimeout) => Topic::SyncTimedOutSilent,
            _ if took.zip(limit_ms).is_some_and(|(took, limit)| took >= limit) => {
                Topic::SyncTimedOutSlow
            }
            _ if is_slow => Topic::SyncTimedOutLeader,
            _ => return false,
        };

        let finding = self.findings.add(topic, term.server, loss).cite(start);
        if let Some((took, limit)) = took.zip(limit_ms) {
            finding.arg("seconds", Arg::seconds(took)).arg("limit", Arg::seconds(limit));
        }
        true
    }

    /// Decides from the election that follows whether the leader stopped or timed out.
    fn leader_failed(&mut self, term: &Term, loss: &Event) -> bool {
        let history = self.history;
        let Some(election) = history.next(term).filter(|it| it.role == Some(Role::Looking)) else {
            return false;
        };

        let is_soon = |event: &&Event| event.ms_since(loss) < Some(AFTERMATH_MS);
        let after = || history.events_of(election).iter();
        let from_leader =
            |event: &Event| event.notification().filter(|it| Some(it.from) == term.leader);
        let still_leads = after().filter_map(from_leader).any(|it| it.state == Role::Leading);
        let has_resigned = leadership(term).is_some_and(|it| self.resigned.contains(&it));

        let is_refusal = |event: &&Event| {
            event.cause == Some(Cause::Refused)
                && matches!(event.fact, Fact::Unreachable { peer, .. } if Some(peer) == term.leader)
        };
        let refusal =
            after().take_while(|it| from_leader(it).is_none()).find(is_refusal).filter(is_soon);

        let successor =
            history.next(election).filter(|it| matches!(it.outcome, Some(Outcome::Elected { .. })));
        let decision = successor.map(|it| &history.events[it.events.start]).filter(is_soon);
        let was_serving = matches!(loss.stage, None | Some(Stage::Broadcast));

        // Without a refusal, only aligned clocks tie the leader's stop to this loss.
        let stop = match term.leader.and_then(|leader| self.witnesses.state(leader, loss)) {
            Some(State::Stopped(stop)) => Some(stop),
            _ if refusal.is_some() => leadership(term).and_then(|it| self.stops.get(&it).copied()),
            _ => None,
        };
        let has_ended = stop.or(refusal).is_some() && !still_leads && !has_resigned;

        let (topic, proof) = match loss.cause {
            Some(Cause::ClosedByPeer) if has_ended => {
                self.explained.extend(after().filter(is_refusal).map(|it| it.position));
                match stop {
                    Some(_) => (Topic::LeaderStoppedClean, stop),
                    None => (Topic::LeaderStopped, refusal),
                }
            }
            Some(Cause::ReadTimeout) if was_serving && decision.is_some() => {
                (Topic::LeaderTimedOut, decision)
            }
            _ => return false,
        };

        self.ended.extend(leadership(term));
        let finding = self.findings.add(topic, term.leader, loss);
        finding.cite(proof).arg("leader", Arg::leader(term.leader));
        true
    }

    fn leader_restarted(&mut self, term: &Term) {
        let events = &self.history.events;
        if let Some(start) = events.get(term.events.end).filter(|it| it.fact == Fact::Started)
            && start.log == term.log
            && term.role == Some(Role::Leading)
            && self.history.find(term, Fact::is_clean_stop).is_none()
            && leadership(term).is_some_and(|it| self.ended.insert(it))
        {
            let finding = self.findings.add(Topic::LeaderStoppedRestarted, term.server, start);
            finding.cite([&events[term.events.start], &events[term.events.end - 1]]);
        }
    }

    fn undecided(&mut self, term: &Term, loss: &Event) {
        let history = self.history;
        let next = history.next(term).and_then(|election| history.next(election));
        let rejoined = next.filter(|next| {
            let is_same_epoch = term.epoch.is_some() && next.epoch == term.epoch;
            is_same_epoch && matches!(next.outcome, Some(Outcome::Joined(_)))
        });
        let is_silent = loss.cause == Some(Cause::ReadTimeout);
        if let Some(next) = rejoined {
            let topic = if is_silent { Topic::DisconnectedSilent } else { Topic::Disconnected };
            let finding = self.findings.add(topic, term.server, loss);
            finding
                .cite([&history.events[next.events.start]])
                .arg("leader", Arg::leader(next.leader));
            return;
        }

        let is_explained = leadership(term).is_some_and(|it| self.ended.contains(&it));
        if is_explained
            && (!is_silent || self.findings.has(Topic::LeaderTimedOut, term.leader, loss))
        {
            return;
        }

        let topic = match (loss.stage, loss.cause) {
            (Some(Stage::Discovery), _) => Topic::LeaderLostDiscovery,
            (Some(Stage::Sync), _) => Topic::LeaderLostSync,
            (_, Some(Cause::ReadTimeout)) => Topic::LeaderLostSilent,
            (_, Some(Cause::ClosedByPeer)) => Topic::LeaderLostClosed,
            _ => Topic::LeaderLost,
        };
        self.findings.add(topic, term.leader, loss).arg("leader", Arg::leader(term.leader));
    }
}
