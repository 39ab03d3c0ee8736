//! Chains of faults that are aimed at the boundaries between the protocol's steps.
//!
//! A fault at a random time nearly always meets the steady state, and a second fault rarely
//! arrives while the servers still react to the first. A chain therefore starts from a healthy
//! ensemble, handicaps some servers, and injects each fault directly after a protocol event. Each
//! kind of event has the same chance, however rare it is, and the fault hits a server that took
//! part in the event.

use std::mem::{Discriminant, discriminant};

use zablab_core::prng::Prng;
use zablab_core::trace::Event;
use zablab_core::types::ServerId;
use zablab_core::wire::quorum::PacketKind;

use super::disks::set_latency;
use super::{Demand, Stage, crash, one_in, pick, start};
use crate::fuzz::targets;
use crate::simulation::fault::{CrashOutcome, Fault};
use crate::simulation::ids::{HalfConnectionId, Host, LinkId, Side};
use crate::simulation::trace::{EventKind, TraceEvent};
use crate::simulation::world::World;

/// The number of chains in one incident.
const CHAINS: u64 = 4;
/// The maximum number of faults in a chain.
const FAULTS_MAX: u64 = 4;
/// The number of boundaries from the loss of a leader to the end of synchronization, roughly.
const BOUNDARIES_MAX: u64 = 24;
/// The number of steps without a new kind of event after which the fault is injected anyway.
const STEADY_STEPS: u64 = 60;
/// The longest session timeout that a server grants by default, in ticks.
pub(super) const SESSION_TICKS_MAX: u64 = 20;

/// The timing of a fault. A boundary is a step with a kind of event that has not occurred since the
/// previous fault.
#[derive(Clone, Copy, Debug)]
pub(super) struct Aim {
    /// The number of boundaries to let pass.
    skip: u64,
    /// If set, only this server's events count.
    server: Option<ServerId>,
}

/// The boundaries that have passed while a fault waits for its turn.
#[derive(Clone, Debug, Default)]
pub(super) struct Boundaries {
    seen: Vec<(Discriminant<Event>, Option<PacketKind>)>,
    passed: u64,
    steady_steps: u64,
}

impl Boundaries {
    /// Examines the events of the last step. Returns the stages of the fault if it is due.
    pub(super) fn poll(
        &mut self,
        aim: Aim,
        prng: &mut Prng,
        world: &World,
        events: &[TraceEvent],
    ) -> Option<Vec<Stage>> {
        let counts =
            |it: &&TraceEvent| aim.server.is_none_or(|id| it.host == Some(Host::Server(id)));
        let boundary = events.iter().filter(counts).filter_map(|it| self.note(it)).last();
        self.passed += u64::from(boundary.is_some());
        self.steady_steps = if boundary.is_some() { 0 } else { self.steady_steps + 1 };

        let target = match boundary {
            Some((server, peer)) if self.passed > aim.skip => match peer {
                Some(peer) if one_in(prng, 2) => peer,
                _ => server,
            },
            None if self.steady_steps >= STEADY_STEPS => random_server(prng, world)?,
            _ => return None,
        };
        Some(random_fault(prng, world, target))
    }

    /// Returns the event's server and peer if no event of this kind has occurred yet.
    fn note(&mut self, event: &TraceEvent) -> Option<(ServerId, Option<ServerId>)> {
        let (Some(Host::Server(server)), EventKind::Core(event)) = (event.host, &event.what) else {
            return None;
        };
        let (peer, packet) = match *event {
            Event::PacketSent { to: peer, kind, .. }
            | Event::PacketReceived { from: peer, kind, .. } => (Some(peer), Some(kind)),
            Event::Acked { by: peer, .. } => (Some(peer), None),
            _ => (None, None),
        };

        let kind = (discriminant(event), packet);
        if self.seen.contains(&kind) {
            return None;
        }
        self.seen.push(kind);
        Some((server, peer))
    }
}

/// Generates the chains of one incident.
pub(super) fn stages(prng: &mut Prng, world: &World) -> Vec<Stage> {
    let timing = &world.config().timing;
    let tick_ms = u64::from(timing.tick_time_ms);
    let mut stages = vec![Stage::Calm(true)];

    for _ in 0..CHAINS {
        stages.extend(world.nodes().map(|(server, _)| set_latency(server, timing.sync_us)));
        stages.extend([Stage::Repair, Stage::AwaitLeader, Stage::Commit(1)]);
        for (server, _) in world.nodes() {
            stages.extend(random_handicaps(prng, world, server));
        }
        for _ in 0..=prng.below(FAULTS_MAX) {
            stages.extend(random_aim(prng, world, tick_ms));
        }
        stages.push(match prng.below(3) {
            0 => Stage::Idle((4 + prng.below(SESSION_TICKS_MAX)) * tick_ms),
            1 => Stage::Load(Demand::Writes, prng.below(150)),
            _ => Stage::Run(prng.below(150)),
        });
    }
    stages
}

/// Returns the stages that lead up to one fault.
fn random_aim(prng: &mut Prng, world: &World, tick_ms: u64) -> Vec<Stage> {
    let server = match random_server(prng, world) {
        Some(server) if one_in(prng, 2) => Some(server),
        _ => None,
    };
    let aim = Aim { skip: prng.below(BOUNDARIES_MAX), server };
    let demand = pick(prng, &[Demand::Nothing, Demand::Writes, Demand::Reads, Demand::NoRequests]);
    let wait = Stage::Aim(aim, demand.unwrap_or(Demand::Nothing));

    match prng.below(6) {
        0 | 1 => vec![Stage::Load(Demand::Writes, prng.below(150)), wait],
        // A single request has only a few boundaries.
        2 => vec![
            Stage::Idle(prng.below(3 * tick_ms)),
            Stage::RequestBeforeHeartbeat,
            Stage::Aim(Aim { skip: aim.skip % 3, server: None }, Demand::NoRequests),
        ],
        _ => vec![wait],
    }
}

fn random_server(prng: &mut Prng, world: &World) -> Option<ServerId> {
    pick(prng, &world.nodes().map(|(sid, _)| sid).collect::<Vec<_>>())
}

/// Returns the conditions that make a server lag behind the others, if any.
fn random_handicaps(prng: &mut Prng, world: &World, server: ServerId) -> Vec<Stage> {
    let mut stages = Vec::new();
    if one_in(prng, 3) {
        stages.push(Stage::Inject(Fault::HoldReads { server }));
    }
    match prng.below(10) {
        0..=2 => stages.push(slow_disk(prng, world, server)),
        3 | 4 => stages.push(crash(server)),
        _ => {}
    }
    stages
}

/// Makes a sync take up to syncLimit, so that the server stays in the ensemble.
pub(super) fn slow_disk(prng: &mut Prng, world: &World, server: ServerId) -> Stage {
    let timing = &world.config().timing;
    let limit_us = 1000 * u64::from(timing.tick_time_ms) * u64::from(timing.sync_limit);
    set_latency(server, prng.below(limit_us))
}

fn random_fault(prng: &mut Prng, world: &World, server: ServerId) -> Vec<Stage> {
    let host = Host::Server(server);
    let links = links_of(world, host);
    let clients = links.iter().filter_map(|(_, _, peer)| match peer {
        Host::Client(client) => Some(*client),
        Host::Server(_) => None,
    });

    let reset = |to_clients: bool| -> Vec<Stage> {
        let those = links.iter().filter(|it| matches!(it.2, Host::Client(_)) == to_clients);
        those.map(|(link, ..)| Stage::Inject(Fault::Reset { link: *link })).collect()
    };
    let keep = if one_in(prng, 2) { CrashOutcome::ALL } else { CrashOutcome::NOTHING };

    let stopped: Vec<ServerId> = targets::restartable_servers(world).collect();
    if let Some(server) = pick(prng, &stopped)
        && one_in(prng, 2)
    {
        return vec![start(server)];
    }

    match prng.below(12) {
        0 => vec![Stage::Inject(Fault::Crash { server, keep }), start(server)],
        // The clients run on the server's machine.
        1 => clients.map(Stage::Disconnect).chain([crash(server)]).collect(),
        2 => vec![Stage::Inject(Fault::PowerOff { server, keep })],
        3 => pause(prng, world, host),
        4 => reset(false),
        5 => reset(true),
        6 => hold_input(world, &links),
        7 => vec![slow_disk(prng, world, server)],
        8 => {
            let others = world.nodes().map(|(sid, _)| Host::Server(sid)).filter(|it| *it != host);
            others.map(|b| Stage::Inject(Fault::Partition { a: host, b })).collect()
        }
        9 => vec![Stage::Inject(Fault::FailDisk { server })],
        10 => vec![Stage::Inject(Fault::HealAll)],
        _ => [reset(false), reset(true)].concat(),
    }
}

/// Pauses a server for up to twice the sum of its time limits, while its clients send requests.
fn pause(prng: &mut Prng, world: &World, host: Host) -> Vec<Stage> {
    let timing = &world.config().timing;
    let ticks = 2 * u64::from(timing.init_limit + timing.sync_limit);
    vec![
        Stage::Inject(Fault::Pause { host }),
        Stage::Run(prng.below(20)),
        Stage::Idle(prng.below(ticks * u64::from(timing.tick_time_ms))),
        Stage::Inject(Fault::Resume { host }),
    ]
}

/// Holds the messages that other servers have sent over these links, and all that follow them.
fn hold_input(world: &World, links: &[(LinkId, Side, Host)]) -> Vec<Stage> {
    let from_servers = links.iter().filter(|(.., peer)| matches!(peer, Host::Server(_)));
    let hold = |&(link, to, _): &(LinkId, Side, Host)| {
        let seq = world.net().link(link)?.in_flight(to).last()?.seq;
        Some(Stage::Inject(Fault::Hold { lane: HalfConnectionId { link, to }, seq }))
    };
    from_servers.filter_map(hold).collect()
}

/// Returns each connection of a host, with the host's side and the peer.
fn links_of(world: &World, host: Host) -> Vec<(LinkId, Side, Host)> {
    let sides = [(Side::Opener, Side::Acceptor), (Side::Acceptor, Side::Opener)];
    let ends = world.net().links().flat_map(|(id, link)| {
        let own = sides.into_iter().filter(move |(side, _)| link.end(*side).host == host);
        own.map(move |(side, other)| (id, side, link.end(other).host))
    });
    ends.collect()
}
