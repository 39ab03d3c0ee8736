//! Hung disks, slow disks and interrupted syncs. An ensemble must survive them without an operator.

use zablab_core::prng::Prng;
use zablab_core::storage::txnlog::BATCH_MAX;
use zablab_core::trace::Role;
use zablab_core::types::ServerId;

use super::{Demand, Stage, pick, shuffled, start};
use crate::fuzz::random::one_in;
use crate::fuzz::targets;
use crate::simulation::client::Client;
use crate::simulation::fault::{Fault, ServerSet};
use crate::simulation::world::World;

/// The sync latency of a hung disk: one hour.
const HUNG_SYNC_US: u64 = 3_600_000_000;
/// A sync latency that lets writes accumulate into batches of several sectors.
const BATCHING_SYNC_US: u64 = 50_000;
/// The number of full batches in a flood of writes. Syncing them takes longer than Q1 allows.
const FLOOD_BATCHES: usize = 4;
/// One slow leader or observer in this many meets a flood, which is as long as ten usual runs.
const FLOOD_ONE_IN: u64 = 2;

/// Makes the disk of a leader, follower or observer hang, or become slow.
pub(super) fn impair(prng: &mut Prng, world: &World) -> Vec<Stage> {
    let role = pick(prng, &[Role::Leading, Role::Following, Role::Observing]);
    let servers = shuffled(prng, world.nodes().map(|(sid, _)| sid));
    let server = servers.iter().copied().find(|sid| world.role(*sid) == role).unwrap_or(servers[0]);
    let timing = &world.config().timing;
    let limit_ms = u64::from(timing.sync_limit) * u64::from(timing.tick_time_ms);

    // A slow disk completes each sync within syncLimit, so it never counts as hung.
    let is_hung = !one_in(prng, 3);
    let slow_sync_us = limit_ms * (800 + prng.below(180));
    let mut stages = vec![set_latency(server, if is_hung { HUNG_SYNC_US } else { slow_sync_us })];

    stages.push(Stage::Commit(1 + prng.below(3) as usize));
    // A follower that falls behind is disconnected anyway, because its ACKs are late.
    let can_fall_behind = matches!(world.role(server), Some(Role::Leading | Role::Observing));
    if !is_hung && can_fall_behind && one_in(prng, FLOOD_ONE_IN) {
        stages.extend(flood(world, server));
    }
    stages.push(Stage::Idle((2 + prng.below(7)) * limit_ms));
    stages.push(set_latency(server, timing.sync_us));
    stages
}

/// Lets a client of another server send more writes than the slow disk takes in several syncs.
fn flood(world: &World, slow: ServerId) -> Vec<Stage> {
    let is_elsewhere = |client: &Client| client.connected_server().is_some_and(|sid| sid != slow);
    let Some((client, _)) = world.clients().find(|(_, client)| is_elsewhere(client)) else {
        return Vec::new();
    };

    let mut stages = vec![Stage::Load(Demand::Write(client), BATCH_MAX as u64); FLOOD_BATCHES];
    stages.push(Stage::AwaitReplies(client));
    stages
}

/// Generates the stages that build up large batches, interrupt a sync, and restart the servers.
pub(super) fn interrupt_sync(prng: &mut Prng, world: &World) -> Vec<Stage> {
    let set_all = |sync_us| world.nodes().map(move |(server, _)| set_latency(server, sync_us));
    let mut stages = vec![Stage::Commit(1)];
    stages.extend(set_all(BATCHING_SYNC_US));
    stages.push(if one_in(prng, 2) { Stage::FailSync } else { Stage::PowerOffAll });
    stages.extend(set_all(world.config().timing.sync_us));
    stages
}

/// Fails a sync of several sectors and restarts the server. Returns `None` if there is none.
pub(super) fn fail_sync(prng: &mut Prng, world: &World) -> Option<Vec<Stage>> {
    let server = pick(prng, &large_batch_writers(world))?;
    Some(vec![
        Stage::Inject(Fault::FailDisk { server }),
        Stage::Idle(2 * BATCHING_SYNC_US / 1000),
        start(server),
    ])
}

/// Powers all servers off and restarts them in a random order. Returns `None` until most servers
/// are syncing several sectors.
pub(super) fn power_off_all(prng: &mut Prng, world: &World) -> Option<Vec<Stage>> {
    let running = || world.nodes().filter(|(_, node)| node.is_up()).map(|(sid, _)| sid);
    if 2 * large_batch_writers(world).len() <= running().count() {
        return None;
    }

    let lose_sectors = |server| {
        let mask = if one_in(prng, 2) { 1 } else { prng.next_u64() as u32 };
        Stage::Inject(Fault::LoseSectors { server, mask, syncs: 0 })
    };
    let mut stages: Vec<Stage> = running().map(lose_sectors).collect();

    let mut down = shuffled(prng, targets::members(world).map(|(sid, _)| sid));
    while let Some(server) = down.pop() {
        let waiting: ServerSet = down.iter().copied().collect();
        stages.extend([Stage::KeepDown(waiting), start(server), Stage::Run(prng.below(100))]);
    }
    Some(stages)
}

fn large_batch_writers(world: &World) -> Vec<ServerId> {
    let writing = world.nodes().filter(|(_, node)| node.disk().is_writing_several_log_sectors());
    writing.map(|(sid, _)| sid).collect()
}

pub(super) fn set_latency(server: ServerId, sync_us: u64) -> Stage {
    Stage::Inject(Fault::SlowDisk { server, sync_us })
}
