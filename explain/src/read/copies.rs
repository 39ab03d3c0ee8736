//! Removes the lines that were supplied twice, as when a log is added again after it has grown.
//!
//! Two servers with the same id also overlap in time, but never log the same things at the same
//! milliseconds.

use std::collections::BTreeMap;

use super::logs::{DISORDER_MS, LOGS_MAX, MIXED_LOG};
use crate::event::{Event, Fact, Sid};
use crate::kinds::Kind;

/// Fewer equal lines may be a coincidence.
const EQUAL_MIN: usize = 3;
/// Bounds the work for many files whose lines all have the same time.
const SEARCH_MAX: usize = 200;

/// The events of one server in one section, as indexes.
#[derive(Default)]
struct Part {
    all: Vec<usize>,
    /// Those that every copy has, wherever it begins and ends.
    comparable: Vec<usize>,
}

/// Keeps one copy of each line. The `log` of each event is still its section.
pub(super) fn remove(events: &mut Vec<Event>) {
    let mut parts: BTreeMap<(u32, Option<Sid>), Part> = BTreeMap::new();
    for (index, event) in events.iter().enumerate().filter(|it| it.1.log != MIXED_LOG) {
        let part = parts.entry((event.log, event.server)).or_default();
        part.all.push(index);
        if is_comparable(event) {
            part.comparable.push(index);
        }
    }
    let mut parts: Vec<Part> = parts.into_values().filter(|it| !it.comparable.is_empty()).collect();
    parts.sort_by_key(|part| events[part.comparable[0]].time);

    let mut is_copy = vec![false; events.len()];
    let mut kept: Vec<&Part> = Vec::new();
    for later in &parts {
        let mut recent = kept.iter_mut().rev().take(LOGS_MAX);
        let overlap = recent.find_map(|it| Some((find_overlap(events, it, later)?, it)));
        let Some((start, earlier)) = overlap else {
            kept.push(later);
            continue;
        };

        // The part that ends later is kept whole, because the other's last line may be incomplete.
        let is_longer = (later.comparable.len(), last_time(events, later))
            > (earlier.comparable.len() - start, last_time(events, earlier));
        let copies = if is_longer {
            let first = if start == 0 { 0 } else { earlier.comparable[start] };
            let from = earlier.all.partition_point(|index| *index < first);
            &std::mem::replace(earlier, later).all[from..]
        } else {
            &later.all[..]
        };
        for index in copies {
            is_copy[*index] = true;
        }
    }

    let mut is_copy = is_copy.into_iter();
    events.retain(|_| is_copy.next() == Some(false));
}

/// Excludes the lines that are recorded or not depending on the lines around them.
fn is_comparable(event: &Event) -> bool {
    let is_always_recorded = match event.fact {
        Fact::LastLine | Fact::OwnId | Fact::Committed(_) => false,
        Fact::Notice(notice, _) => !notice.is_routine && !event.fact.is(Kind::Unrecognized),
        _ => true,
    };
    is_always_recorded && event.time.is_some()
}

fn last_time(events: &[Event], part: &Part) -> Option<i64> {
    events[*part.all.last()?].time
}

/// Returns the index in `earlier.comparable` from which both parts agree until one of them ends.
fn find_overlap(events: &[Event], earlier: &Part, later: &Part) -> Option<usize> {
    let key = |index: &usize| (events[*index].time, events[*index].fact);
    let first = &later.comparable[0];
    let time = events[*first].time?;

    // An excerpt may end before the first line that names its server.
    let servers = events[earlier.comparable[0]].server.zip(events[*first].server);
    if servers.is_some_and(|(a, b)| a != b) {
        return None;
    }

    let from = earlier.comparable.partition_point(|it| events[*it].time < Some(time - DISORDER_MS));
    let near = earlier.comparable[from..].iter().take(SEARCH_MAX);
    let start = from + near.map(key).position(|it| it == key(first))?;

    let pairs = earlier.comparable[start..].iter().zip(&later.comparable);
    let count = pairs.len();
    let equal = pairs.take_while(|(a, b)| key(a) == key(b)).count();
    if equal >= EQUAL_MIN && equal + 1 >= count { Some(start) } else { None }
}
