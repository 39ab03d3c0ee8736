//! Races between clients and a server that lags, is cut off or crashes while the leader stays.
//! Random faults hide them, because an election disconnects every client and renews every session.

use zablab_core::prng::Prng;
use zablab_core::types::ServerId;

use super::boundaries::{SESSION_TICKS_MAX, slow_disk};
use super::outages::restore_health;
use super::{Demand, Stage, crash, cut_off, shuffled};
use crate::simulation::fault::Fault;
use crate::simulation::world::World;

/// The number of races in one incident.
const RACES: u64 = 4;

pub(super) fn stages(prng: &mut Prng, world: &World) -> Vec<Stage> {
    let mut stages = Vec::new();
    for _ in 0..RACES {
        stages.extend(restore_health(world));
        stages.extend([Stage::Load(Demand::Reads, 40), Stage::Idle(200)]);
        let servers = shuffled(prng, world.nodes().map(|(sid, _)| sid));
        stages.extend(match prng.below(3) {
            0 => vec![slow_disk(prng, world, servers[0]), Stage::Load(Demand::WritesAndSyncs, 300)],
            1 => move_sessions(prng, world, &servers),
            _ => crash_after_request(prng, world, servers[0]),
        });
    }
    stages
}

/// Cuts off the first server with requests in flight, which arrive after its clients have moved.
fn move_sessions(prng: &mut Prng, world: &World, servers: &[ServerId]) -> Vec<Stage> {
    let mut stages = cut_off(servers[0], &servers[1..]);
    stages.push(Stage::Load(Demand::Writes, prng.below(60)));
    stages.extend(world.clients().map(|(id, _)| Stage::Disconnect(id)));
    stages.extend([Stage::Load(Demand::Writes, prng.below(300)), Stage::Inject(Fault::HealAll)]);
    stages
}

/// Crashes a server and disconnects the idle clients just after a request, until they expire.
fn crash_after_request(prng: &mut Prng, world: &World, server: ServerId) -> Vec<Stage> {
    let tick_ms = u64::from(world.config().timing.tick_time_ms);
    let mut stages = vec![Stage::Idle(3 * tick_ms), Stage::RequestBeforeHeartbeat];
    stages.push(Stage::Load(Demand::NoRequests, prng.below(6)));
    stages.extend(world.clients().map(|(id, _)| Stage::Disconnect(id)));
    stages.extend([crash(server), Stage::Idle(SESSION_TICKS_MAX * tick_ms)]);
    stages
}
