//! Finds the waits for a disk that a pause explains.
//!
//! A server times its disk with a clock that keeps running while the process does not. A pause that
//! begins during a write is therefore also logged as a slow write, often in the earlier line.

use std::collections::BTreeMap;
use std::ops::Range;

use crate::captures::Field;
use crate::event::{Event, Fact};
use crate::kinds::{Kind, Topic};
use crate::read::MIXED_LOG;
use crate::terms::History;

/// Returns the positions of the waits that were mostly a pause, each with its true topic.
pub(super) fn side_effects(history: &History) -> BTreeMap<u32, Topic> {
    let mut pauses = BTreeMap::new();
    for event in &history.events {
        if let Some(pause) = period(event, Kind::Pause) {
            pauses.insert((event.log, pause.end), pause);
        }
    }

    let mut effects = BTreeMap::new();
    for event in &history.events {
        let Some(wait) = period(event, Kind::SlowFsync) else { continue };

        // Different threads write the two lines, in either order.
        let before = pauses.range((event.log, i64::MIN)..(event.log, wait.end)).next_back();
        let after = pauses.range((event.log, wait.end)..=(event.log, i64::MAX)).next();
        if before.into_iter().chain(after).any(|(_, pause)| covers_most_of(pause, &wait)) {
            effects.insert(event.position, Topic::SlowFsyncPaused);
        }
    }
    effects
}

/// Returns the period that a line of this kind reports, on the clock of its log.
fn period(event: &Event, kind: Kind) -> Option<Range<i64>> {
    let Fact::Notice(_, captures) = event.fact else { return None };
    if !event.fact.is(kind) || event.log == MIXED_LOG {
        return None;
    }

    let end = event.time?;
    Some(end - i64::from(captures.get_u32(Field::Ms)?)..end)
}

fn covers_most_of(pause: &Range<i64>, wait: &Range<i64>) -> bool {
    let shared_ms = pause.end.min(wait.end) - pause.start.max(wait.start);
    2 * shared_ms > wait.end - wait.start
}
