//! Finds the lines that look like failures, but are part of a reconfiguration.

use std::collections::BTreeMap;

use crate::event::{Cause, Event, Fact};
use crate::kinds::{Kind, Topic};
use crate::terms::History;

/// An operator stops a removed server within this time.
const DEPARTURE_MS_MAX: i64 = 300_000;

/// Whether a line shows a change of the members, or a request for one.
pub(super) fn is_change(fact: &Fact) -> bool {
    let topics = [Topic::ReconfigRequested, Topic::ReconfigHandover, Topic::ReconfigApplied];
    topics.into_iter().any(|topic| fact.has_topic(topic))
}

/// Whether the servers learn their member list from each other.
pub(super) fn is_dynamic(history: &History) -> bool {
    history.events.iter().any(|it| {
        is_change(&it.fact)
            || it.fact.has_topic(Topic::ReconfigActive)
            || it.fact.has_topic(Topic::ReconfigElection)
            || it.fact.has_topic(Topic::ReconfigJoiner)
    })
}

/// Returns the topic of each such line, by its position.
pub(super) fn side_effects(history: &History) -> BTreeMap<u32, Topic> {
    let mut topics = BTreeMap::new();
    if !is_dynamic(history) {
        return topics;
    }

    // The latest change in this process that no departure has followed yet.
    let mut change: Option<&Event> = None;
    for term in &history.terms {
        if !term.continues {
            change = None;
        }
        let is_applied = history.find(term, |it| it.has_topic(Topic::ReconfigApplied)).is_some();
        let mut is_handed_over = false;

        for event in history.events_of(term) {
            is_handed_over |= event.fact.has_topic(Topic::ReconfigHandover);
            if is_change(&event.fact) {
                change = Some(event);
            } else if event.fact.has_topic(Topic::ReconfigQuorum) {
                change = None;
            }

            let topic = match event.fact {
                Fact::LeaderLost(_) if is_applied => Topic::ReconfigEffect,
                Fact::LearnerLost(_) if is_handed_over => Topic::ReconfigEffect,
                Fact::LearnerLost(_) if change.is_some_and(|it| may_be_departure(event, it)) => {
                    change = None;
                    Topic::ReconfigDeparture
                }
                fact if is_handed_over && fact.is(Kind::QuorumLost) => Topic::ReconfigEffect,
                fact if fact.has_topic(Topic::WrongMyidUnknown) => Topic::ReconfigJoiner,
                fact if fact.has_topic(Topic::MemberListsObserver) => Topic::ReconfigStep,
                _ => continue,
            };
            topics.insert(event.position, topic);
        }
    }
    topics
}

fn may_be_departure(loss: &Event, change: &Event) -> bool {
    loss.cause == Some(Cause::ClosedByPeer) && loss.ms_since(change) < Some(DEPARTURE_MS_MAX)
}
