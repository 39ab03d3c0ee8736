//! Says who led, and how the logs end.

use std::collections::BTreeSet;

use crate::event::{Fact, Role, Sid};
use crate::finding::{Arg, Message};
use crate::kinds::{Kind, Part, Severity};
use crate::read::MIXED_LOG;
use crate::terms::{History, Term};

/// A LOOKING server logs a timeout at least once a minute.
const SILENCE_MS_MAX: i64 = 300_000;

/// Returns the epoch and the leader that were established last.
fn latest(history: &History) -> Option<(u32, Sid)> {
    // Epochs only grow, unless a server's own log shows a lower one after a higher one.
    let logs = history.terms.chunk_by(|a, b| a.log == b.log);
    let served = |term: &Term| if term.served { term.epoch.zip(term.leader) } else { None };
    logs.filter_map(|terms| terms.iter().rev().find_map(served)).max()
}

pub(crate) fn leaders(history: &History) -> Option<Message> {
    let &(first, other) = history.epochs.first()?;
    let (epoch, leader) = latest(history)?;
    let key = match history.epochs.len() {
        1 => "headline.one",
        2 if other != leader && epoch == first + 1 => "headline.takeover",
        _ => "headline.many",
    };
    Some(Message::new(
        key,
        [
            ("leader", Arg::server(leader)),
            ("other", Arg::server(other)),
            ("epoch", Arg::text(epoch)),
            ("number", Arg::Number(history.epochs.len() as u64)),
        ],
    ))
}

fn last_terms(history: &History) -> Vec<&Term> {
    let logs = history.terms.chunk_by(|a, b| a.log == b.log).filter_map(<[Term]>::last);
    logs.filter(|term| term.log != MIXED_LOG).collect()
}

/// Names the servers whose logs end with a clean stop.
pub(crate) fn stops(history: &History) -> Option<Message> {
    let stopped = last_terms(history).into_iter().filter(|term| ends_stopped(history, term));
    let stopped: Vec<&Term> = stopped.collect();
    if stopped.is_empty() {
        return None;
    }
    let servers: BTreeSet<Sid> = stopped.iter().filter_map(|term| term.server).collect();
    Some(Message::new("headline.stopped", [("servers", Arg::servers(servers))]))
}

pub(crate) fn ending(history: &History) -> Option<Message> {
    let last = last_terms(history);
    let looking = last.iter().filter(|term| ends_looking(history, term));
    let looking: BTreeSet<Sid> = looking.filter_map(|term| term.server).collect();
    if !looking.is_empty() {
        return Some(Message::new("headline.looking", [("servers", Arg::servers(looking))]));
    }

    let (epoch, leader) = latest(history)?;
    let is_in_sync = |term: &&Term| {
        let is_current = term.leader == Some(leader) && term.epoch.is_none_or(|it| it == epoch);
        term.served && is_current && history.find(term, is_failure).is_none()
    };
    if last.len() <= 1 || !last.iter().all(is_in_sync) {
        return None;
    }
    let number = ("number", Arg::Number(last.len() as u64));
    Some(Message::new("headline.inSync", [number, ("leader", Arg::server(leader))]))
}

fn is_failure(fact: &Fact) -> bool {
    match fact {
        Fact::LeaderLost(_) | Fact::LearnerLost(_) => true,
        Fact::Notice(notice, _) => {
            let is_problem = notice.topic.severity() == Severity::Problem;
            let is_grave = matches!(
                notice.topic.part(),
                Part::Fault | Part::Exit | Part::Link | Part::Symptom
            );
            (is_problem && is_grave) || fact.is(Kind::Exit)
        }
        _ => false,
    }
}

/// Whether a term is an election up to its last line. A log with gaps may continue for days.
pub(crate) fn ends_looking(history: &History, term: &Term) -> bool {
    let events = history.events_of(term);
    let is_sign = |fact| matches!(fact, Fact::Notification(_) | Fact::NotificationTimeout(_));
    let last_sign = events.iter().rfind(|it| is_sign(it.fact)).unwrap_or(&events[0]);
    let silence = events[events.len() - 1].ms_since(last_sign);
    term.role == Some(Role::Looking)
        && silence < Some(SILENCE_MS_MAX)
        && !ends_stopped(history, term)
}

fn ends_stopped(history: &History, term: &Term) -> bool {
    history.events_of(term).last().is_some_and(|it| it.fact.is_clean_stop())
}
