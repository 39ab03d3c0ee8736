//! How long a rerun is watched after its last action.

use crate::simulation::data_size::SnapshotWork;
use crate::simulation::world::World;

/// How long an outage or a wait is watched. A LOOKING server resends its vote at least once a
/// minute, and a first attempt can fail.
pub(super) const RECOVERY_MAX_US: u64 = 150_000_000;
/// The time for an election and for reconnecting, after the last timeout.
const RECOVERY_US: u64 = 5_000_000;
/// No run lasts long enough to load a snapshot for longer.
const LOADING_MAX_US: u64 = 86_400_000_000;

/// Returns the time in which a failed leader is replaced, and its successor expires a session.
pub(super) fn longest_wait_us(world: &World) -> u64 {
    let timing = &world.config().timing;
    let tick_ms = u64::from(timing.tick_time_ms);
    let ticks = u64::from(timing.sync_limit.max(timing.init_limit)) + 2;
    let (min_ms, max_ms) = timing.session_timeouts_ms();
    let requested_ms = world.clients().map(|(_, client)| client.options.0).max().unwrap_or(0);
    let session_ms = requested_ms.min(max_ms.unsigned_abs()).max(min_ms.unsigned_abs());
    // No timeout limits the loading of a snapshot, nor the first attempt to write one.
    let size = world.config().data_size();
    let snapshots_us =
        size.map_or(0, |it| 2 * it.duration_us(SnapshotWork::Load).min(LOADING_MAX_US));
    (ticks * tick_ms + u64::from(session_ms)) * 1000 + RECOVERY_US + snapshots_us
}
