//! Replays a whole file at once.

use super::markers::Marker;
use super::replayer::Replayer;
use super::rest::Rest;
use super::stop::Stop;
use crate::simulation::timeline::{BranchId, Timeline};
use crate::simulation::trace::TraceEvent;
use crate::trace_json::TraceHash;

/// The result of replaying a whole file.
#[derive(Debug)]
pub struct Replay {
    /// The newest recorded steps, positioned after the last one. It has all of them unless there
    /// are more than [`STEPS_MAX`](super::STEPS_MAX). A further step starts a simulation.
    pub timeline: Timeline,
    /// The hash of the steps' trace events.
    pub hash: TraceHash,
    /// Why there are no more steps.
    pub stop: Stop,
    /// What the file holds after the steps, if they could not be repeated further.
    pub rest: Option<Rest>,
    /// The faults, session expirations and marks, in order.
    pub markers: Vec<Marker>,
    /// The number of further markers that are missing from the middle of a long list.
    pub omitted_markers: u64,
}

/// Replays a recording as far as possible, and passes each trace event to `on_event`.
///
/// # Errors
/// Fails if the file does not begin like a recording that this release can read.
pub fn replay(file: &[u8], mut on_event: impl FnMut(&TraceEvent)) -> Result<Replay, Stop> {
    let mut replayer = Replayer::default();
    replayer.push(file, true);
    let stop = |replayer: &Replayer| replayer.stop().cloned().expect("a complete file has an end");
    let mut timeline = Timeline::from_world(replayer.open().ok_or_else(|| stop(&replayer))?);

    let mut hash = TraceHash::new(timeline.origin().revision());
    let mut events = Vec::new();
    loop {
        if replayer.overflow(&timeline).is_some() {
            let count = timeline.len(BranchId::ROOT).div_ceil(2);
            replayer.forget(&mut timeline, count);
        }
        replayer.advance(&mut timeline, &mut |_, _, new| events.extend_from_slice(new));
        if replayer.stop().is_some() {
            break;
        }
        hash = hash.with_events(&events);
        for event in events.drain(..) {
            on_event(&event);
        }
    }

    timeline.seek(timeline.len(BranchId::ROOT));
    let stop = stop(&replayer);
    let rest = replayer.rest().cloned();
    let markers = replayer.markers;
    Ok(Replay {
        timeline,
        hash,
        stop,
        rest,
        markers: markers.list,
        omitted_markers: markers.omitted,
    })
}
