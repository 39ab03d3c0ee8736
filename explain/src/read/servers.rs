//! Decides which server wrote each line, and joins the sections of a server into its log.

use std::collections::{BTreeMap, BTreeSet};

use super::copies;
use super::logs::{DISORDER_MS, LOGS_MAX, MIXED_LOG};
use crate::event::{Event, Fact, Sid};

/// The events of one server in one section.
#[derive(Default)]
struct Part {
    first_time: Option<i64>,
    last_time: Option<i64>,
    has_content: bool,
    log: u32,
    rank: u32,
}

/// Replaces each event's section by its log, and sorts the events by log.
pub(super) fn assign_logs(events: &mut Vec<Event>) {
    for (index, event) in (0..).zip(events.iter_mut()) {
        event.position = index;
    }
    events.sort_unstable_by_key(|event| (event.log, event.position));
    events.chunk_by_mut(|a, b| a.log == b.log).for_each(identify);
    copies::remove(events);
    let moved = moved_ids(events);

    let mut parts: BTreeMap<(u32, Option<Sid>), Part> = BTreeMap::new();
    for event in events.iter() {
        let part = parts.entry((event.log, event.server)).or_default();
        part.first_time = part.first_time.or(event.time);
        part.last_time = part.last_time.max(event.time);
        part.has_content |= event.fact != Fact::LastLine;
    }
    let mut sorted: Vec<_> =
        parts.iter_mut().filter(|(key, it)| key.0 != MIXED_LOG && it.has_content).collect();
    sorted.sort_unstable_by_key(|((section, server), part)| {
        (server.is_none(), *server, part.first_time, *section)
    });
    // Parts that overlap in time stay apart: two servers may have the same id.
    let mut logs: Vec<(Option<Sid>, Option<i64>)> = Vec::new();
    for (rank, (&(_, server), part)) in (0..).zip(sorted) {
        let start = part.first_time.map(|time| time + DISORDER_MS / 10);
        let is_one_machine = server.is_some_and(|id| !moved.contains(&id));
        let continued =
            logs.iter().position(|it| is_one_machine && it.0 == server && it.1 <= start);
        let index = continued.unwrap_or(logs.len());
        if index < LOGS_MAX {
            logs.resize(logs.len().max(index + 1), (server, None));
            logs[index].1 = part.last_time;
            part.log = index as u32 + 1;
            part.rank = rank;
        }
    }
    events.retain(|event| parts[&(event.log, event.server)].has_content);
    events.sort_by_cached_key(|event| {
        let part = &parts[&(event.log, event.server)];
        (part.log, part.rank)
    });
    for event in events.iter_mut() {
        event.log = parts[&(event.log, event.server)].log;
    }
}

/// Returns the ids that a machine gave up or took in a restart. Another may have used them too.
fn moved_ids(events: &[Event]) -> BTreeSet<Sid> {
    let mut moved = BTreeSet::new();
    let identified = || events.iter().filter(|it| it.server.is_some());
    for (before, after) in identified().zip(identified().skip(1)) {
        if after.fact == Fact::Started
            && before.log == after.log
            && let Some((old, new)) = before.server.zip(after.server)
            && old != new
        {
            moved.extend([old, new]);
        }
    }
    moved
}

/// Gives the lines without an id that of their process, unless the section mixes servers.
fn identify(section: &mut [Event]) {
    let ids = |events: &[Event]| events.iter().filter_map(|it| it.server).collect::<BTreeSet<_>>();
    let in_section = ids(section);

    for process in section.chunk_by_mut(|a, b| b.fact != Fact::Started || a.fact == Fact::Started) {
        let in_process = ids(process);
        let ids = if in_process.is_empty() { &in_section } else { &in_process };

        // A server does not connect to itself, so such a line is from another server.
        let is_mixed = ids.len() > 1
            || process.iter().any(|event| match event.fact {
                Fact::Unreachable { peer, .. } | Fact::LearnerConnected(peer) => {
                    ids.contains(&peer)
                }
                _ => false,
            });

        for event in process.iter_mut().filter(|event| event.server.is_none()) {
            if is_mixed {
                event.log = MIXED_LOG;
            } else {
                event.server = ids.first().copied();
            }
        }
    }
}
