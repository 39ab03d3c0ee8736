//! Absences that last long enough for a server's backoff to reach its limit, or for its log to
//! differ widely from the leader's.

use zablab_core::limits::NOTIFICATION_INTERVAL_MAX_MS;
use zablab_core::prng::Prng;
use zablab_core::trace::Event;
use zablab_core::types::ServerId;

use super::boundaries::slow_disk;
use super::disks::set_latency;
use super::{Demand, Stage, choose_minority, crash, cut_off, shuffled, start};
use crate::fuzz::random::one_in;
use crate::fuzz::targets;
use crate::invariants::TimeLimits;
use crate::script::syntax::ast::{Given, ServerSelector};
use crate::simulation::fault::{CrashOutcome, Fault};
use crate::simulation::ids::PeerPort;
use crate::simulation::trace::{EventKind, TraceEvent};
use crate::simulation::world::World;

/// The number of outages in one incident.
const OUTAGES: u64 = 3;
/// ZooKeeper's usual `tickTime`. Shorter ticks would fill minutes of waiting with heartbeats.
const TICK_US: u64 = 2_000_000;
/// The drift of an ordinary clock, which keeps equal timers nearly in phase.
const DRIFT_PPM_MAX: u64 = 200;

/// Gives a run fixed voters, so that a quorum remains, and the timing of a real ensemble.
pub(super) fn configure_long_outage(prng: &mut Prng, servers: u32, given: &mut Vec<Given>) {
    given.retain(|it| !matches!(it, Given::Reconfig(_) | Given::Joining(_) | Given::Observers(_)));
    given.retain(|it| !matches!(it, Given::Tick(_) | Given::ClockPpm(..)));
    given.push(Given::Tick(TICK_US));
    for sid in (1..=i64::from(servers)).map(ServerId) {
        given.push(Given::ClockPpm(ServerSelector::one(sid), prng.below(DRIFT_PPM_MAX) as i32));
    }
}

/// Blocks one port each of some servers for up to three times initLimit, and restarts a server so
/// that it must connect again.
pub(super) fn block_ports(prng: &mut Prng, world: &World) -> Vec<Stage> {
    let servers = shuffled(prng, world.nodes().map(|(sid, _)| sid));
    let mut stages = Vec::new();
    let mut repairs = Vec::new();
    for &server in &servers[..=prng.below(servers.len() as u64) as usize] {
        let port = PeerPort::ALL[prng.below(2) as usize];
        stages.push(Stage::Inject(Fault::BlockPort { server, port }));
        repairs.extend([
            Stage::Run(prng.below(100)),
            Stage::Inject(Fault::UnblockPort { server, port }),
        ]);
    }

    let restarted = servers[prng.below(servers.len() as u64) as usize];
    let timing = &world.config().timing;
    let limit_ms = u64::from(timing.init_limit) * u64::from(timing.tick_time_ms);
    stages.extend([crash(restarted), start(restarted), Stage::Idle(prng.below(3 * limit_ms))]);
    stages.extend(repairs);
    stages
}

/// Repeats an outage, each time from a healthy ensemble.
pub(super) fn repeat(outage: fn(&mut Prng, &World) -> Vec<Stage>, world: &World) -> Vec<Stage> {
    (0..OUTAGES).flat_map(|_| restore_health(world).chain([Stage::Generate(outage)])).collect()
}

/// Shuffles the servers. Half of the time, the leader then moves to `index`.
fn shuffled_with_leader_at(prng: &mut Prng, world: &World, index: usize) -> Vec<ServerId> {
    let mut servers = shuffled(prng, world.nodes().map(|(sid, _)| sid));
    let leader = targets::common_leader(world, servers.iter().copied());
    if let Some(at) = servers.iter().position(|sid| Some(*sid) == leader)
        && one_in(prng, 2)
    {
        servers.swap(at, index);
    }
    servers
}

/// Cuts some links of one server for minutes. When they heal, a minority fails, often at the other
/// end of those links, and the remaining servers must recover without it. The healing at the end of
/// a run cannot show this, because it starts every server.
pub(super) fn long_outage(prng: &mut Prng, world: &World) -> Vec<Stage> {
    // Position 1 is at the other end of the first link that is cut.
    let servers = shuffled_with_leader_at(prng, world, 1);
    let victim = servers[0];
    let links = 1 + prng.below(servers.len() as u64 - 1) as usize;
    let mut stages = cut_off(victim, &servers[1..=links]);
    stages.extend((0..prng.below(4)).map(|_| Stage::Idle(NOTIFICATION_INTERVAL_MAX_MS)));
    stages.push(Stage::Idle(prng.below(NOTIFICATION_INTERVAL_MAX_MS)));

    let minority = choose_minority(prng, servers.len() as u32);
    let failing = if one_in(prng, 2) { &minority } else { &servers[1..=minority.len()] };
    for &server in failing {
        let power_off = Stage::Inject(Fault::PowerOff { server, keep: CrashOutcome::NOTHING });
        stages.push(if one_in(prng, 2) { crash(server) } else { power_off });
    }
    stages.extend([Stage::Inject(Fault::HealAll), await_recovery(world)]);
    stages
}

/// Lets a server rejoin with a log that is behind or ahead, and may interrupt several
/// synchronizations in a row. A restart then shows what the server has stored.
pub(super) fn catch_up(prng: &mut Prng, world: &World) -> Vec<Stage> {
    let is_behind = one_in(prng, 2);
    // A victim that is to be ahead should lead. One that is to be behind should follow.
    let leader_index = usize::from(is_behind);
    let servers = shuffled_with_leader_at(prng, world, leader_index);
    let victim = servers[0];

    let mut stages = vec![Stage::Commit(1 + prng.below(20) as usize)];
    stages.extend(if is_behind {
        rejoin_behind(prng, world, &servers)
    } else {
        rejoin_ahead(prng, world, &servers)
    });

    let steps = prng.below(6);
    // Half of the time there is no interruption, and otherwise one to three.
    let interruptions = prng.below(2) * (1 + prng.below(3));
    for _ in 0..interruptions {
        stages.extend([Stage::AwaitSync(victim), Stage::Load(Demand::NoRequests, steps)]);
        stages.extend([crash(victim), start(victim)]);
    }
    stages.extend([await_recovery(world), crash(victim), start(victim)]);
    stages
}

/// Stops the first server during many writes, and restarts it while the writes continue. The other
/// servers may be slow to read or write their logs.
fn rejoin_behind(prng: &mut Prng, world: &World, servers: &[ServerId]) -> Vec<Stage> {
    let victim = servers[0];
    let others = &servers[1..];
    let mut stages = vec![crash(victim), Stage::Commit(prng.below(30) as usize)];
    for &server in others {
        if !one_in(prng, 3) {
            stages.push(Stage::Inject(Fault::HoldReads { server }));
        }
    }

    if one_in(prng, 2) {
        stages.push(slow_disk(prng, world, others[0]));
        stages.push(Stage::Load(Demand::Writes, prng.below(100)));
    }

    stages.extend([start(victim), Stage::Idle(prng.below(300))]);
    stages.extend([Stage::Commit(prng.below(30) as usize), Stage::Inject(Fault::HealAll)]);
    stages
}

/// Isolates the first server under load. If it leads, it logs proposals that never commit. It
/// returns, perhaps after a restart, when the others have had time for an election. If their
/// leader fails just then, the next one may synchronize the server before its epoch is established.
fn rejoin_ahead(prng: &mut Prng, world: &World, servers: &[ServerId]) -> Vec<Stage> {
    let victim = servers[0];
    let others = &servers[1..];
    let limits = TimeLimits::from_timing(&world.config().timing);
    let mut stages = cut_off(victim, others);
    stages.push(Stage::Load(Demand::Writes, prng.below(100)));
    if one_in(prng, 2) {
        stages.extend([crash(victim), start(victim)]);
    }

    stages.push(Stage::Idle((limits.sync_ticks + prng.below(4)) * limits.tick_ms));
    if one_in(prng, 2) {
        stages.push(Stage::Generate(crash_leaders));
    }
    stages.push(Stage::Inject(Fault::HealAll));
    stages
}

fn crash_leaders(_: &mut Prng, world: &World) -> Vec<Stage> {
    let leads = |sid: &ServerId| targets::common_leader(world, [*sid].into_iter()) == Some(*sid);
    world.nodes().map(|(sid, _)| sid).filter(leads).map(crash).collect()
}

/// Returns true if a leader begins to synchronize `server` in these events.
pub(super) fn begins_sync(events: &[TraceEvent], server: ServerId) -> bool {
    events.iter().any(|event| match event.what {
        EventKind::Core(Event::SyncChosen { learner, .. }) => learner == server,
        _ => false,
    })
}

/// Returns true if all running servers serve under one running leader.
pub(super) fn has_recovered(world: &World) -> bool {
    let running = || world.nodes().filter(|(_, node)| node.is_up()).map(|(sid, _)| sid);
    targets::common_leader(world, running()).is_some_and(|leader| running().any(|it| it == leader))
}

/// Pauses random faults, repairs everything, and waits for all servers.
pub(super) fn restore_health(world: &World) -> impl Iterator<Item = Stage> {
    let sync_us = world.config().timing.sync_us;
    let disks = world.nodes().map(move |(server, _)| set_latency(server, sync_us));
    disks.chain([Stage::Calm(true), Stage::Repair, await_recovery(world)])
}

/// Waits long enough for the invariants E5 and E6 to report an ensemble that does not recover.
fn await_recovery(world: &World) -> Stage {
    let limits = TimeLimits::from_timing(&world.config().timing);
    Stage::AwaitRecovery(limits.recovery_limit_ms() + 2 * limits.tick_ms)
}
