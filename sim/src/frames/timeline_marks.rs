//! Selects the timeline marker for a step.

use zablab_core::trace::Event;

use super::frame::TimelineMark;
use crate::script::syntax::actions::traits::{ActionCategory, ActionTraits};
use crate::simulation::fault::Fault;
use crate::simulation::ids::Host;
use crate::simulation::trace::{EventKind, TraceEvent};

/// Returns a step's timeline marker. `grew` is true if the step committed a transaction.
pub(super) fn mark_for_step(
    events: &[TraceEvent],
    grew: bool,
    violated: bool,
) -> Option<TimelineMark> {
    let mut marks: Vec<TimelineMark> = events.iter().filter_map(event_mark).collect();
    if violated {
        marks.push(TimelineMark::Broken);
    }
    if grew {
        marks.push(TimelineMark::Committed);
    }
    marks.into_iter().max_by_key(|mark| priority(*mark))
}

fn event_mark(event: &TraceEvent) -> Option<TimelineMark> {
    Some(match &event.what {
        EventKind::Crashed { .. } => TimelineMark::Crashed,
        EventKind::Started { .. } => TimelineMark::Started,
        EventKind::Stopped { .. } | EventKind::StartRefused { .. } => TimelineMark::Halted,
        EventKind::FaultInjected(fault) => fault_mark(*fault)?,
        EventKind::ClientNotified { .. } => TimelineMark::Watch,
        EventKind::ClientExpired => TimelineMark::Expired,
        // Every server finishes the election, but only the leader gets a marker.
        EventKind::Core(Event::Elected { vote })
            if event.host == Some(Host::Server(vote.leader)) =>
        {
            TimelineMark::Elected
        }
        EventKind::Core(Event::Established { .. }) => TimelineMark::Established,
        EventKind::Core(Event::SessionExpired { .. }) => TimelineMark::Expired,
        EventKind::Core(Event::Truncated { .. }) => TimelineMark::Truncated,
        _ => return None,
    })
}

fn fault_mark(fault: Fault) -> Option<TimelineMark> {
    Some(match fault {
        Fault::Partition { .. }
        | Fault::PartitionOneWay { .. }
        | Fault::Firewall { .. }
        | Fault::BlockPort { .. } => TimelineMark::Cut,
        Fault::Heal { .. }
        | Fault::HealOneWay { .. }
        | Fault::UnblockPort { .. }
        | Fault::HealAll => TimelineMark::Healed,
        // The crash that follows has its own marker.
        Fault::Crash { .. } | Fault::PowerOff { .. } | Fault::LoseSectors { .. } => return None,
        Fault::Chaos { .. } => TimelineMark::Disturbed,
        _ if ActionTraits::of_fault(fault).category == ActionCategory::Repair => return None,
        _ => TimelineMark::Disturbed,
    })
}

/// Returns a marker's priority. A step with several markers shows the highest.
fn priority(mark: TimelineMark) -> u8 {
    match mark {
        TimelineMark::Broken => 12,
        TimelineMark::Halted => 11,
        TimelineMark::Crashed => 10,
        TimelineMark::Established => 9,
        TimelineMark::Elected => 8,
        TimelineMark::Expired => 7,
        TimelineMark::Truncated => 6,
        TimelineMark::Watch => 5,
        TimelineMark::Committed => 4,
        TimelineMark::Started => 3,
        TimelineMark::Cut => 2,
        TimelineMark::Healed => 1,
        TimelineMark::Disturbed => 0,
    }
}
