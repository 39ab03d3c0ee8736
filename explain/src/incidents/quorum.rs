//! What the logs show about the rest of the ensemble while some servers were absent.

use std::collections::BTreeSet;

use super::Context;
use crate::absences::Absence;
use crate::event::{Event, Fact, Role, Sid};
use crate::order::CLOCK_ERROR_MS;

/// Followers notice the loss of their leader within this time of each other.
const TOGETHER_MS: i64 = 3000;
const CONFIRMATION_MS_MAX: i64 = 60_000;

/// Two known voters may be part of a larger ensemble.
pub(super) fn is_majority(context: &Context, count: usize) -> bool {
    2 * count > context.voters.len().max(3)
}

/// Returns a line of a leader that logged after `from`, and did not step down before `to`.
/// A silent log shows nothing, because its server may be dead.
pub(super) fn leader_between<'a>(
    context: &Context<'a>,
    from: u32,
    to: u32,
    absent: &BTreeSet<Sid>,
) -> Option<&'a Event> {
    let history = context.history;
    let begun =
        context.leaders.partition_point(|it| history.events[it.events.start].position < from);
    let term = context.leaders[..begun].last()?;
    if absent.contains(&term.server?) {
        return None;
    }

    let lines = &history.events[term.events.clone()];
    if !history.is_last(term) && lines.last()?.position <= to {
        return None;
    }

    // A much later line may come from a process whose start is missing.
    let limit = context.time(to).map(|ms| ms + CONFIRMATION_MS_MAX);
    let timely = lines.partition_point(|it| context.order.time(it) <= limit);
    lines[..timely].last().filter(|it| it.position > from)
}

/// Returns the sender of the first notification between two positions that has the state LEADING.
pub(super) fn announced_leader(context: &Context, from: u32, to: u32) -> Option<Sid> {
    (from..=to).find_map(|position| match context.event(position).fact {
        Fact::Notification(it) if it.state == Role::Leading => Some(it.from),
        _ => None,
    })
}

/// Returns the index of the first absence after which no quorum is known to have served.
pub(super) fn onset(context: &Context, absences: &[Absence]) -> usize {
    let history = context.history;
    let is_election =
        |it: &&Absence| it.is_over && history.term_of(it.last).role == Some(Role::Leading);
    let elected =
        absences.iter().find(is_election).map_or(u32::MAX, |it| history.events[it.last].position);

    // A paused server notices late, and perhaps only after the election.
    let count = absences.partition_point(|it| history.events[it.first].position < elected);
    (0..count)
        .find(|index| !is_survived(context, &absences[*index], &absences[index + 1..count]))
        .unwrap_or(0)
}

/// Whether the later absences show that the ensemble continued to serve without this server.
fn is_survived(context: &Context, absence: &Absence, later: &[Absence]) -> bool {
    let history = context.history;
    let first = &history.events[absence.first];
    let Some(begin) = context.order.time(first) else { return false };
    if history.term_of(absence.first).role == Some(Role::Leading) {
        return false;
    }

    let mut followers = 0;
    for other in later {
        let loss = &history.events[other.first];
        let term = history.term_of(other.first);
        if !term.served || context.order.time(loss) <= Some(begin + TOGETHER_MS) {
            continue;
        }
        followers += usize::from(term.role == Some(Role::Following));

        // A leader that runs steps down within a tick of losing its quorum.
        let lines = &history.events[term.events.start..other.first];
        let earlier = lines.iter().rfind(|it| loss.ms_since(it) > Some(TOGETHER_MS));
        let has_run =
            earlier.is_some_and(|it| context.order.time(it) >= Some(begin - CLOCK_ERROR_MS));
        if term.role == Some(Role::Leading) && has_run {
            return true;
        }
    }
    is_majority(context, followers + 1)
}
