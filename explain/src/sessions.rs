//! The sessions in the logs of clients: when they were connected, and when they were not.

use std::collections::BTreeSet;
use std::ops::Range;

use crate::client::{ClientLine, SessionState};
use crate::event::{Event, Fact};
use crate::terms::History;

/// A disconnected client retries every few seconds. After a longer silence, it has ended.
const SILENCE_MS_MAX: i64 = 600_000;
/// A connection that fails again this soon has not ended the interruption.
const RELAPSE_MS: i64 = 10_000;

/// A period in which a program lacked a connection for at least one of its sessions.
#[derive(Default)]
pub(crate) struct Interruption {
    pub from: u32,
    /// The position of the line that connects again, or else of the last failure.
    pub to: u32,
    pub is_over: bool,
    pub sessions: BTreeSet<u64>,
    last_ms: Option<i64>,
}

/// A period in which a session had one state.
pub(crate) struct Stretch {
    pub session: Option<u64>,
    pub state: SessionState,
    pub positions: Range<u32>,
}

fn states(history: &History) -> impl Iterator<Item = (&Event, &ClientLine, SessionState)> {
    history.events.iter().filter_map(|event| match &event.fact {
        Fact::Client(line) => Some((event, line, line.state?)),
        _ => None,
    })
}

/// Returns the interruptions in the order of their positions.
pub(crate) fn interruptions(history: &History) -> Vec<Interruption> {
    let mut all: Vec<Interruption> = Vec::new();
    // The sessions that can still connect again.
    let mut waiting = BTreeSet::new();
    let mut is_open = false;

    for (event, line, state) in states(history) {
        let silence = all.last().and_then(|it| Some((event.time? - it.last_ms?).abs()));
        if silence > Some(SILENCE_MS_MAX) {
            is_open = false;
            waiting.clear();
        }
        if !is_open && state != SessionState::Connected {
            let is_relapse = silence.is_some_and(|ms| ms < RELAPSE_MS);
            if !is_relapse {
                all.push(Interruption { from: event.position, ..Interruption::default() });
            }
            is_open = true;
        }
        if !is_open {
            continue;
        }
        let Some(current) = all.last_mut() else { continue };

        match (state, line.session) {
            (SessionState::Disconnected, Some(session)) => waiting.extend([session]),
            (_, Some(session)) => _ = waiting.remove(&session),
            (SessionState::Disconnected, None) => {}
            (_, None) => waiting.clear(),
        }
        if state != SessionState::Connected {
            current.sessions.extend(line.session);
            current.is_over = false;
        } else if waiting.is_empty() {
            current.is_over = true;
            is_open = false;
        } else {
            continue;
        }
        current.to = event.position;
        current.last_ms = event.time;
    }
    all
}

/// Returns the stretches that overlap some positions, with those of each session together.
pub(crate) fn stretches(history: &History, shown: &Range<u32>) -> Vec<Stretch> {
    const LANES_MAX: usize = 8;
    const STRETCHES_MAX: usize = 40;

    let mut lanes: Vec<Vec<Stretch>> = Vec::new();
    for (event, line, state) in states(history).filter(|it| shown.contains(&it.0.position)) {
        let position = event.position;
        let stretch = |state, positions| Stretch { session: line.session, state, positions };
        let known = lanes.iter().position(|lane| lane[0].session == line.session);
        let Some(lane) = known.map(|index| &mut lanes[index]) else {
            if lanes.len() < LANES_MAX {
                let mut lane = Vec::new();
                if line.was_connected && shown.start < position {
                    lane.push(stretch(SessionState::Connected, shown.start..position));
                }
                lane.push(stretch(state, position..position));
                lanes.push(lane);
            }
            continue;
        };

        if lane.len() >= STRETCHES_MAX {
            continue;
        }
        let Some(last) = lane.last_mut() else { continue };
        last.positions.end = position;
        if last.state != state && last.state != SessionState::Expired {
            lane.push(stretch(state, position..position));
        }
    }

    // A session stays connected or expired until a line says otherwise, or the log ends.
    let last_line = history.events.iter().rfind(|it| matches!(it.fact, Fact::Client(_)));
    let end = last_line.map_or(0, |it| it.position).min(shown.end.saturating_sub(1));
    for last in lanes.iter_mut().filter_map(|lane| lane.last_mut()) {
        if last.state != SessionState::Disconnected {
            last.positions.end = last.positions.end.max(end);
        }
    }
    lanes.into_iter().flatten().collect()
}
