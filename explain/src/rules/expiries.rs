//! Finds the expiries that did not take effect.
//!
//! A leader logs an expiry before it proposes to close the session. If it loses its quorum or
//! stops, that proposal may never be committed.

use std::collections::BTreeMap;

use crate::captures::Field;
use crate::client::Sign;
use crate::event::{Event, Fact, Role};
use crate::kinds::{Kind, Topic};
use crate::order::{CLOCK_ERROR_MS, Order};
use crate::terms::History;

/// A leader that continues for this long after a proposal has committed it.
const COMMIT_MS_MAX: i64 = 60_000;
/// A line that seems to be much later may be from another time zone.
const USE_MS_MAX: i64 = 600_000;
/// Bounds the work for a session that occurs in very many lines.
const LINES_MAX: usize = 20;

/// By the position of an expiry, a later line that shows its session still open.
pub(super) type Undone<'a> = BTreeMap<u32, &'a Event>;

pub(super) fn undone<'a>(history: &'a History, order: &Order) -> Undone<'a> {
    let mut uses = BTreeMap::new();
    for event in &history.events {
        uses.extend(open_session(event).map(|id| ((id, event.position), event)));
    }

    let mut undone = Undone::new();
    let mut next_end: Option<&Event> = None;
    for event in history.events.iter().rev() {
        if matches!(event.fact, Fact::Started | Fact::Role(Role::Looking, _))
            || event.fact.is(Kind::QuorumLost)
        {
            next_end = Some(event);
        }
        if !event.fact.has_topic(Topic::SessionExpired) {
            continue;
        }
        let Some(session) = open_session(event) else { continue };
        let Some(end) = next_end.filter(|it| it.log == event.log) else { continue };
        if end.ms_since(event) > Some(COMMIT_MS_MAX) {
            continue;
        }

        // The expiry itself makes the leader log a request to close the session.
        let is_proof = |line: &&Event| {
            let delay = order.time(line).zip(order.time(event)).map(|(later, own)| later - own);
            let is_later = delay.is_some_and(|ms| (CLOCK_ERROR_MS..USE_MS_MAX).contains(&ms));
            is_later && (line.log != event.log || line.position > end.position)
        };
        let later = uses.range((session, event.position)..=(session, u32::MAX));
        let proof = later.map(|it| *it.1).take(LINES_MAX).find(is_proof);
        undone.extend(proof.map(|line| (event.position, line)));
    }
    undone
}

/// Returns the session that must have been open until this line.
fn open_session(event: &Event) -> Option<u64> {
    const TOPICS: [Topic; 3] =
        [Topic::ClientActivitySession, Topic::ClientActivityClosed, Topic::SessionExpired];
    match event.fact {
        Fact::Client(line) if line.sign == Sign::Connected => line.session,
        Fact::Notice(notice, captures) if TOPICS.contains(&notice.topic) => {
            captures.get(Field::Session)
        }
        _ => None,
    }
}
