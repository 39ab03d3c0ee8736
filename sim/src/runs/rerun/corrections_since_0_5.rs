//! Recognizes the situations in which revision 4 has been corrected since release 0.5.0.
//!
//! A run of that release, or of an earlier one, replays exactly up to the first of these:
//!
//! - A role ends just after a pause. It ended before the waiting input was read.
//! - A host loses power, or a process crashes, with segments that it has yet to send. They arrived.
//! - A leader's requests wait for its disk, or a large write waits for its turn.

use zablab_core::endpoint::Endpoint;
use zablab_core::limits::OUTSTANDING_BYTES_MAX;

use super::deleted_rules::Evidence;
use crate::simulation::world::World;

/// The releases that lack these corrections, and no earlier ones that a replay can be certain of.
const UNCORRECTED_VERSIONS: [&str; 2] = ["0.4.0", "0.5.0"];
/// No server with the default limits makes a connection wait with fewer requests than this.
const OUTSTANDING_MIN: u64 = 100;

/// Returns whether a stored run with this version certainly lacks the corrections.
pub(super) fn is_uncorrected(version: &str) -> bool {
    UNCORRECTED_VERSIONS.contains(&version)
}

/// Examines the world after a step.
pub(crate) fn observe(world: &World) -> Evidence {
    let processes = || world.nodes().filter_map(|(_, node)| node.process());
    if processes().any(Endpoint::is_leaving_role)
        || world.net().has_dropped_for_lost_sender(world.now())
    {
        Evidence::Certain
    } else if processes().any(may_queue_requests) {
        Evidence::Possible
    } else {
        Evidence::None
    }
}

fn may_queue_requests(process: &Endpoint) -> bool {
    process.holds_requests()
        || process.outstanding_requests() >= OUTSTANDING_MIN
        || process.history().pending_bytes() >= OUTSTANDING_BYTES_MAX / 2
}
