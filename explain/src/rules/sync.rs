//! A leader's learners: how each was synchronized, and how its connection ended.

use std::collections::{BTreeMap, BTreeSet};

use crate::event::{Cause, Event, Fact, Mode, Sid, SyncPlan, split_zxid};
use crate::finding::{Arg, Distinction, Findings};
use crate::kinds::Topic;
use crate::order::{SyncKey, leader_key, learner_key};
use crate::terms::{History, Term};

/// How many events apart the lines of one `LearnerHandler` are looked for.
const NEARBY: usize = 30;

/// Returns the synchronizations after which the leader timed out on the learner.
pub(super) fn explain(history: &History, findings: &mut Findings) -> BTreeSet<SyncKey> {
    let mut explained = BTreeSet::new();
    let mut timed_out = BTreeSet::new();
    for term in &history.terms {
        let events = history.events_of(term);
        let mut by_handler = BTreeMap::new();
        let mut last_sync = BTreeMap::new();
        for (index, event) in events.iter().enumerate() {
            match event.fact {
                Fact::LearnerConnected(learner) | Fact::SyncPlan(SyncPlan { learner, .. }) => {
                    by_handler.extend(event.handler.map(|port| (port, learner)));
                    last_sync.insert(learner, leader_key(event));
                }
                Fact::LearnerLost(named) => {
                    let by_thread = event.handler.and_then(|port| by_handler.get(&port).copied());
                    let learner = named.or(by_thread).or_else(|| closed_learner(events, index));
                    let topic = match event.cause {
                        Some(Cause::ClosedLocally) => {
                            findings.add(Topic::ChannelClosedLocal, event.server, event);
                            continue;
                        }
                        Some(Cause::ReadTimeout) => Topic::LearnerTimedOut,
                        Some(Cause::ClosedByPeer) if learner.is_none() => Topic::LearnerLostUnknown,
                        Some(Cause::ClosedByPeer) => Topic::LearnerLostClosed,
                        _ => Topic::LearnerLost,
                    };
                    if event.cause == Some(Cause::ReadTimeout) {
                        timed_out.extend(learner.and_then(|id| *last_sync.get(&id)?));
                    }
                    let finding =
                        findings.add_distinct(topic, learner, Distinction::Log(event.log), event);
                    finding
                        .arg("learner", Arg::learner(learner))
                        .arg("leader", Arg::leader(event.server));
                }
                _ => {}
            }

            if choice(history, term, index, findings).is_some() {
                explained.extend(leader_key(event));
            }
        }
    }

    explain_from_learners(history, &explained, findings);
    timed_out
}

/// Reports the synchronizations that only the learner's log shows.
fn explain_from_learners(
    history: &History,
    explained: &BTreeSet<SyncKey>,
    findings: &mut Findings,
) {
    let pairs: BTreeSet<(Sid, Sid)> = explained.iter().map(|key| (key.0, key.1)).collect();
    for term in &history.terms {
        let Some(event) = history.find(term, |it| matches!(it, Fact::SyncReceived(_))) else {
            continue;
        };
        let is_explained = match learner_key(history, term) {
            Some(key) => explained.contains(&key),
            // An excerpt may not name the leader.
            None => pairs.iter().any(|(learner, leader)| {
                term.server == Some(*learner) && term.leader.is_none_or(|it| it == *leader)
            }),
        };

        if !is_explained && let Fact::SyncReceived(mode) = event.fact {
            findings
                .add_distinct(plain_topic(mode), term.server, by_leader(term.leader), event)
                .arg("leader", Arg::leader(term.leader));
        }
    }
}

/// From 3.7, the line after a handler's exception names the learner.
fn closed_learner(events: &[Event], index: usize) -> Option<Sid> {
    let is_handler = |it: &&Event| matches!(it.fact, Fact::LearnerLost(_) | Fact::LearnerClosed(_));
    let is_same = |it: &&Event| is_handler(it) && it.handler == events[index].handler;
    let before = events[..index].iter().rev().take(NEARBY).find(is_same);
    let after = events[index + 1..].iter().take(NEARBY).find(is_same)?;
    match (before.map(|it| it.fact), after.fact) {
        (Some(Fact::LearnerLost(_)), _) => None,
        (_, Fact::LearnerClosed(learner)) => Some(learner).filter(|id| *id != 0),
        _ => None,
    }
}

/// A finding names one leader, so it must not include the synchronizations with another.
fn by_leader(leader: Option<Sid>) -> Distinction {
    leader.map_or(Distinction::None, Distinction::Leader)
}

fn plain_topic(mode: Mode) -> Topic {
    match mode {
        Mode::Diff => Topic::SyncDiff,
        Mode::Trunc => Topic::SyncTrunc,
        Mode::Snap => Topic::SyncSnap,
    }
}

/// Explains the leader's choice that begins at this event.
fn choice(history: &History, term: &Term, index: usize, findings: &mut Findings) -> Option<()> {
    let events = history.events_of(term);
    let event = &events[index];
    let (topic, learner, from, sent) = match event.fact {
        Fact::SyncSent { mode, learner: Some(learner), from: Some(from), to } => {
            let is_same = mode == Mode::Diff && to == Some(from);
            (if is_same { Topic::SyncSame } else { plain_topic(mode) }, learner, from, None)
        }
        Fact::SyncPlan(plan) => {
            let sent = sent_packet(events, index, plan);
            (reason(plan, sent.map(|it| it.0))?, plan.learner, plan.from, sent.map(|it| it.1))
        }
        _ => return None,
    };

    let finding = findings.add_distinct(topic, Some(learner), by_leader(event.server), event);
    finding.cite(sent).arg("leader", Arg::leader(event.server)).arg("zxid", Arg::zxid(from));
    if let Fact::SyncPlan(plan) = event.fact {
        finding.arg("min", Arg::zxid(plan.min)).arg("max", Arg::zxid(plan.max));
    }
    Some(())
}

/// Returns the plan at this index, if the learner's last transaction is unknown to its leader.
pub(super) fn diverged_plan(events: &[Event], index: usize) -> Option<SyncPlan> {
    let Fact::SyncPlan(plan) = events[index].fact else { return None };
    let mode = sent_packet(events, index, plan).map(|it| it.0);
    let is_diverged =
        matches!(reason(plan, mode)?, Topic::SyncTruncAhead | Topic::SyncSnapDiverged);
    // A zxid with the counter 0 only marks the beginning of an epoch.
    if is_diverged && split_zxid(plan.from).1 > 0 { Some(plan) } else { None }
}

/// Returns the last packet that the handler chose. A DIFF from disk may still become a SNAP.
fn sent_packet(events: &[Event], index: usize, plan: SyncPlan) -> Option<(Mode, &Event)> {
    let is_plan = |it: &Event| matches!(it.fact, Fact::SyncPlan(_));
    let is_sync = |it: &&Event| is_plan(it) || matches!(it.fact, Fact::SyncSent { .. });
    let mut is_alone =
        !events[..index].iter().rev().take(NEARBY).find(is_sync).is_some_and(is_plan);

    let mut sent = None;
    for event in
        events[index + 1..].iter().take(NEARBY).filter(|it| it.handler == events[index].handler)
    {
        match event.fact {
            Fact::SyncPlan(next) if next.learner == plan.learner || sent.is_some() => break,
            Fact::SyncPlan(_) => is_alone = false,
            Fact::SyncSent { mode, learner, from, .. } => {
                let is_named =
                    learner.map(|id| id == plan.learner).or(from.map(|it| it == plan.from));
                if is_named.unwrap_or(is_alone || event.handler.is_some()) {
                    sent = Some((mode, event));
                }
            }
            _ => {}
        }
    }
    sent
}

/// Follows `LearnerHandler.syncFollower`.
fn reason(SyncPlan { from, min, max, last, .. }: SyncPlan, mode: Option<Mode>) -> Option<Topic> {
    // This TRUNC is logged only at DEBUG.
    let is_ahead = split_zxid(from).1 != 0
        && last.is_some_and(|last| from != last && from > if max == 0 { last } else { max });
    let mode = match mode {
        Some(mode) => mode,
        None if is_ahead => Mode::Trunc,
        None => return None,
    };

    Some(match mode {
        Mode::Diff if last == Some(from) || (from >= max && (max > 0 || last.is_none())) => {
            Topic::SyncSame
        }
        Mode::Diff if (min..max).contains(&from) => Topic::SyncDiffMemory,
        Mode::Diff if from < min => Topic::SyncDiffDisk,
        Mode::Trunc => Topic::SyncTruncAhead,
        Mode::Snap if max == 0 => Topic::SyncSnapEmpty,
        Mode::Snap if from < min => Topic::SyncSnapBehind,
        Mode::Snap if from < max && split_zxid(from).0 < split_zxid(max).0 => {
            Topic::SyncSnapDiverged
        }
        mode => plain_topic(mode),
    })
}
