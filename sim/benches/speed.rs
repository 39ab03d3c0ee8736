//! Measures simulator throughput for elections and broadcast, on one core with all invariants
//! enabled.
//!
//! Run manually with `cargo bench -p zablab-sim --bench speed`. The results are printed and not
//! checked against a threshold.
#![expect(clippy::disallowed_types, reason = "benchmarks measure real time")]

use std::fs;
use std::sync::{Arc, LazyLock};
use std::time::{Duration, Instant};

use bytes::Bytes;
use mimalloc::MiMalloc;
use zablab_core::injected_bugs::Bugs;
use zablab_core::trace::Event;
use zablab_core::tree::acl_cache::{self, world_anyone};
use zablab_core::types::{Path, ServerId};
use zablab_core::wire::client::{CreateMode, CreateRequest, Request};
use zablab_sim::simulation::ids::ClientId;
use zablab_sim::simulation::op::ClientOp;
use zablab_sim::simulation::scheduler::Fifo;
use zablab_sim::{EventKind, SimConfig, Step, TraceEvent, World, runs, script};

/// Uses the same allocator as `zablab-sim`.
#[global_allocator]
static ALLOCATOR: MiMalloc = MiMalloc;

/// The CPU time spent on each benchmark.
const BENCH_DURATION: Duration = Duration::from_secs(5);
const VOTERS: u32 = 3;
const CLIENTS: u32 = 3;
/// The number of writes that each client has in flight when the broadcast starts.
const WRITES: u32 = 1000;

/// The start of the first measurement. [`cpu_time`] falls back to wall time where `schedstat` is
/// unavailable.
static START_TIME: LazyLock<Instant> = LazyLock::new(Instant::now);

/// Returns the CPU time of this thread, which excludes other load on the machine.
fn cpu_time() -> Duration {
    let schedstat = fs::read_to_string("/proc/thread-self/schedstat").ok();
    let nanos = schedstat.and_then(|text| text.split(' ').next()?.parse().ok());
    nanos.map_or_else(|| START_TIME.elapsed(), Duration::from_nanos)
}

/// Creates a world as the fuzzer does: with all invariants, and without the lab's committed tree.
fn world(seed: u64) -> World {
    World::new(Arc::new(SimConfig::with_voters(VOTERS, seed)), Bugs::default())
        .expect("empty disks are valid")
        .without_committed_tree()
}

/// Applies the earliest pending step and returns its events.
fn step(world: &mut World) -> Vec<TraceEvent> {
    let step = Fifo.next_step(world.event_queue()).expect("a timer is always pending");
    world.execute(&step)
}

/// Runs until a quorum has acknowledged NEWLEADER and returns the number of steps.
fn elect(world: &mut World) -> u64 {
    let is_over =
        |event: &TraceEvent| matches!(event.what, EventKind::Core(Event::Established { .. }));
    while !step(world).iter().any(is_over) {}
    world.steps()
}

fn bench_elections() {
    let began = cpu_time();
    let mut count = 0_u64;
    let mut steps = 0;
    while cpu_time() - began < BENCH_DURATION {
        let mut world = world(count);
        steps += elect(&mut world);
        assert!(world.violations().is_empty());
        count += 1;
    }

    let seconds = (cpu_time() - began).as_secs_f64();
    println!(
        "elections: {:.0}/s, {:.0} steps each, {:.0} steps/s",
        count as f64 / seconds,
        steps as f64 / count as f64,
        steps as f64 / seconds
    );
}

/// Returns an ensemble with a leader and with all client writes in flight.
fn world_with_pending_writes(seed: u64) -> World {
    let mut world = world(seed);
    elect(&mut world);

    for client in 1..=CLIENTS {
        let servers = vec![ServerId(i64::from(client))];
        let connect = ClientOp::Connect { servers, timeout_ms: 30_000, read_only: false };
        let client = ClientId(client);
        world.execute(&Step::Act { client, op: Arc::new(connect) });
    }

    let connected = |event: &TraceEvent| matches!(event.what, EventKind::ClientConnected { .. });
    let mut standing = 0;
    while standing < CLIENTS {
        standing += step(&mut world).iter().filter(|event| connected(event)).count() as u32;
    }

    for number in 0..CLIENTS * WRITES {
        let request = CreateRequest {
            path: Path::from(format!("/n{number}")),
            data: Some(Bytes::from_static(b"measured")),
            acl: vec![world_anyone(acl_cache::ALL)],
            flags: CreateMode::Persistent.to_wire(),
        };
        let client = ClientId(1 + number % CLIENTS);
        let op = Arc::new(ClientOp::Request(Request::Create(request)));
        world.execute(&Step::Act { client, op });
    }
    world
}

fn bench_broadcast() {
    let mut spent = Duration::ZERO;
    let mut steps = 0_u64;
    let mut writes = 0_u64;
    for seed in 0.. {
        let mut world = world_with_pending_writes(seed);
        let began = cpu_time();
        let first = world.steps();
        let mut returned = 0;
        while returned < CLIENTS * WRITES {
            let is_return =
                |event: &&TraceEvent| matches!(event.what, EventKind::ClientReturned { .. });
            returned += step(&mut world).iter().filter(is_return).count() as u32;
        }

        spent += cpu_time() - began;
        steps += world.steps() - first;
        writes += u64::from(returned);
        assert!(world.violations().is_empty());
        if spent >= BENCH_DURATION {
            break;
        }
    }

    let seconds = spent.as_secs_f64();
    println!(
        "broadcast: {:.0} steps/s, {:.0} writes/s, {:.1} steps per write",
        steps as f64 / seconds,
        writes as f64 / seconds,
        steps as f64 / writes as f64
    );
}

/// Plays a SNAP, a failover and a restart, with and without 10 GB of data.
fn bench_data_size() {
    for size in ["0B", "10GB"] {
        let text = include_str!("data-size.txt").replace("10GB", size);
        let scenario = script::parse(&text).expect("the script is valid");
        let began = cpu_time();
        let mut runs = 0_u32;
        while cpu_time() - began < BENCH_DURATION {
            runs::play(&scenario, false).expect("the script passes");
            runs += 1;
        }
        println!("data-size {size}: {:?} per run", (cpu_time() - began) / runs);
    }
}

fn main() {
    bench_elections();
    bench_broadcast();
    bench_data_size();
}
