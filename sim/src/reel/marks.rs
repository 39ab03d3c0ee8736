//! Selects the timeline marker for a step.

use zablab_core::trace::Event;

use super::frame::Mark;
use crate::fault::Fault;
use crate::names::Host;
use crate::trace::{TraceEvent, What};

/// Returns a step's timeline marker. `grew` is true if the step committed a transaction.
pub(super) fn mark(events: &[TraceEvent], grew: bool, broke: bool) -> Option<Mark> {
    let of_events = events.iter().filter_map(event_mark);
    let all = of_events.chain(broke.then_some(Mark::Broken));
    all.chain(grew.then_some(Mark::Committed)).max_by_key(|mark| weight(*mark))
}

fn event_mark(event: &TraceEvent) -> Option<Mark> {
    Some(match &event.what {
        What::Crashed { .. } => Mark::Crashed,
        What::Started { .. } => Mark::Started,
        What::Stopped { .. } | What::StartRefused { .. } => Mark::Halted,
        What::FaultInjected(Fault::Cut { .. } | Fault::CutOneWay { .. }) => Mark::Cut,
        What::FaultInjected(Fault::Heal { .. } | Fault::HealAll) => Mark::Healed,
        // These faults either produce their own marker or are repairs.
        What::FaultInjected(
            Fault::Crash { .. }
            | Fault::PowerOff { .. }
            | Fault::LoseSectors { .. }
            | Fault::Start { .. }
            | Fault::Resume { .. }
            | Fault::Release { .. }
            | Fault::FreeDisk { .. }
            | Fault::CopyDisk { .. },
        ) => return None,
        What::FaultInjected(_) => Mark::Disturbed,
        What::ClientNotified { .. } => Mark::Watch,
        What::ClientExpired => Mark::Expired,
        // Every server finishes the election, but only the leader gets a marker.
        What::Core(Event::Elected { vote }) if event.host == Some(Host::Server(vote.leader)) => {
            Mark::Elected
        }
        What::Core(Event::Established { .. }) => Mark::Established,
        What::Core(Event::SessionExpired { .. }) => Mark::Expired,
        What::Core(Event::Truncated { .. }) => Mark::Truncated,
        _ => return None,
    })
}

/// Returns a marker's priority. A step with several markers shows the highest.
fn weight(mark: Mark) -> u8 {
    match mark {
        Mark::Broken => 12,
        Mark::Halted => 11,
        Mark::Crashed => 10,
        Mark::Established => 9,
        Mark::Elected => 8,
        Mark::Expired => 7,
        Mark::Truncated => 6,
        Mark::Watch => 5,
        Mark::Committed => 4,
        Mark::Started => 3,
        Mark::Cut => 2,
        Mark::Healed => 1,
        Mark::Disturbed => 0,
    }
}
