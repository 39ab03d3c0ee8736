//! Replays a recording of real servers into the timeline and the events of version 0.3.0.

use super::timeline::Timeline;
use super::trace::TraceEvent;
use crate::compat::conversions::{Convert, conversions};
use crate::recorded::{Marker, Stop, whole_file as current};
use crate::trace_json::TraceHash;

/// The result of replaying a whole file.
#[derive(Debug)]
#[non_exhaustive]
pub struct Replay {
    /// The newest recorded steps, positioned after the last one. It has all of them unless there
    /// are more than [`STEPS_MAX`](crate::recorded::STEPS_MAX). A further step starts a simulation.
    pub timeline: Timeline,
    /// The hash of the steps' trace events.
    pub hash: TraceHash,
    /// Why there are no more steps.
    pub stop: Stop,
    /// The faults, session expirations and marks, in order.
    pub markers: Vec<Marker>,
    /// The number of further markers that are missing from the middle of a long list.
    pub omitted_markers: u64,
}

conversions! {
    struct Replay { hash, stop, markers, omitted_markers } converting { timeline }
}

/// Replays a recording as far as possible, and passes each trace event to `on_event`.
///
/// # Errors
/// Fails if the file does not begin like a recording that this release can read.
pub fn replay(file: &[u8], mut on_event: impl FnMut(&TraceEvent)) -> Result<Replay, Stop> {
    let replay = current::replay(file, |event| {
        if let Some(event) = TraceEvent::from_current(event.clone()) {
            on_event(&event);
        }
    });
    replay.map(Replay::from_released_input)
}
