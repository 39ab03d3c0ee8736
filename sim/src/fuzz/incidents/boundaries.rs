//! Chains of faults that are aimed at the boundaries between the protocol's steps.
//!
//! A fault at a random moment nearly always meets the steady state, and a second fault rarely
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
use super::{Stage, crash, pick, start};
use crate::fault::{CrashOutcome, Fault};
use crate::fuzz::targets;
use crate::ids::{HalfConnectionId, Host, LinkId, Side};
use crate::trace::{EventKind, TraceEvent};
use crate::world::World;

/// The number of chains in one incident.
const CHAINS: u64 = 4;
/// The maximum number of faults in a chain.
const FAULTS_MAX: u64 = 4;
/// A step with a new kind of event gets the fault with probability 1/N.
const HIT_ONE_IN: u64 = 4;
/// The number of steps without a new kind of event after which a fault is omitted.
const STEADY_STEPS: u64 = 60;

/// The kinds of event that have occurred while a fault waits for its moment.
#[derive(Clone, Debug, Default)]
pub(super) struct Aim {
    seen: Vec<(Discriminant<Event>, Option<PacketKind>)>,
    steady_steps: u64,
}

impl Aim {
    /// Examines the events of the last step. Returns the stages of the fault if this is its moment.
    pub(super) fn poll(
        &mut self,
        prng: &mut Prng,
        world: &World,
        events: &[TraceEvent],
    ) -> Option<Vec<Stage>> {
        let Some((server, peer)) = events.iter().filter_map(|it| self.note(it)).last() else {
            self.steady_steps += 1;
            return (self.steady_steps >= STEADY_STEPS).then(Vec::new);
        };
        self.steady_steps = 0;
        (prng.below(HIT_ONE_IN) == 0).then(|| {
            let target = peer.filter(|_| prng.below(2) == 0).unwrap_or(server);
            random_fault(prng, world, target)
        })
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
        (!self.seen.contains(&kind)).then(|| {
            self.seen.push(kind);
            (server, peer)
        })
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
            stages.extend(random_handicap(prng, world, server));
        }
        for _ in 0..=prng.below(FAULTS_MAX) {
            stages.extend(match prng.below(4) {
                0 => vec![Stage::Burst(prng.below(100))],
                1 => vec![Stage::Idle(prng.below(3 * tick_ms)), Stage::RequestBeforeHeartbeat],
                _ => Vec::new(),
            });
            stages.push(Stage::Aim);
        }
        stages.push(match prng.below(3) {
            0 => Stage::Idle(8 * tick_ms),
            1 => Stage::Burst(prng.below(150)),
            _ => Stage::Run(prng.below(150)),
        });
    }
    stages
}

/// Returns a condition that makes a server lag behind the others, or none.
fn random_handicap(prng: &mut Prng, world: &World, server: ServerId) -> Option<Stage> {
    match prng.below(8) {
        0..=2 => Some(slow_disk(prng, world, server)),
        3 => Some(crash(server)),
        4 => Some(Stage::Inject(Fault::HoldReads { server })),
        _ => None,
    }
}

/// Makes a sync take up to syncLimit, so that the server stays in the ensemble.
fn slow_disk(prng: &mut Prng, world: &World, server: ServerId) -> Stage {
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
    let reset = |to_clients: bool| {
        let those = links.iter().filter(|it| matches!(it.2, Host::Client(_)) == to_clients);
        those.map(|(link, ..)| Stage::Inject(Fault::Reset { link: *link })).collect()
    };
    let keep = if prng.below(2) == 0 { CrashOutcome::ALL } else { CrashOutcome::NOTHING };
    match prng.below(10) {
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
            others.map(|b| Stage::Inject(Fault::Cut { a: host, b })).collect()
        }
        _ => {
            let stopped: Vec<ServerId> = targets::restartable_servers(world).collect();
            pick(prng, &stopped).map_or_else(|| reset(false), |server| vec![start(server)])
        }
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
