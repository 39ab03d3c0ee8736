//! Checks by experiment whether the ensemble is available when the timeline says so.
//!
//! At sampled steps, a new client connects to each serving leader in a copy of the world. Opening
//! its session is a write. The ensemble is available if such a write commits in its leader's epoch,
//! without any further fault or repair. Nothing here knows why a write can or cannot commit.
//!
//! `PROBE_RUNS` sets the number of random runs, and `PROBE_SEED` the first seed.

use std::collections::BTreeMap;
use std::sync::Arc;

use zablab_core::prng::Prng;
use zablab_core::trace::{Event, Role};
use zablab_core::types::{MonoTime, ServerId};
use zablab_core::wire::client::OpCode;
use zablab_core::wire::quorum::PacketKind;
use zablab_sim::frames::FrameBuilder;
use zablab_sim::simulation::ids::{ClientId, Host};
use zablab_sim::simulation::op::ClientOp;
use zablab_sim::simulation::world::World;
use zablab_sim::{EventKind, Fault, Step, TraceEvent};

use crate::frames::{initial_world, steps_of};
use crate::random_runs::{self, free_play};
use crate::support::script_of;

const DEFAULT_RUNS: u64 = 60;
/// About one step in this many is sampled, and one action in `ACTIONS_PER_SAMPLE`.
const STEPS_PER_SAMPLE: u64 = 250;
const ACTIONS_PER_SAMPLE: u64 = 6;
/// The timeline may be early or late by this much. It is the default time between two pings.
const TOLERANCE_US: u64 = 1_000_000;
/// No disk or link of these runs takes this long.
const PATIENCE_US: u64 = 150_000_000;
const PROBE: ClientId = ClientId(200);

/// What has become of the write in a copy of the world.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Fate {
    Committed,
    /// It had to wait for a follower that synchronized with the leader first.
    CommittedAfterSync,
    /// The leader left its role at this time.
    LeaderLost(MonoTime),
    NotCommitted,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Verdict {
    BothAvailable,
    BothUnavailable,
    WithinTolerance,
    AwaitsFirstWrite,
    AwaitsSync,
    Wrong,
}

/// Returns the next step of a run in which no fault begins or ends.
fn next_step(world: &World, until_us: u64) -> Option<Step> {
    let due = world.event_queue().iter().take_while(|it| it.due.0 <= until_us);
    due.map(Step::from).find(|step| *step != Step::Planned)
}

fn is_serving_leader(world: &World, sid: ServerId) -> bool {
    let process = world.node(sid).and_then(|node| node.process());
    process.is_some_and(|it| it.is_serving() && it.role() == Role::Leading)
}

fn submit_write(mut world: World, leader: ServerId) -> Fate {
    let until_us = world.now().0 + PATIENCE_US;
    let op = ClientOp::Connect { servers: vec![leader], timeout_ms: 40_000, read_only: false };
    world.execute(&Step::Act { client: PROBE, op: Arc::new(op) });

    let mut has_arrived = false;
    let mut proposal = None;
    let mut fate_if_committed = Fate::Committed;
    let mut is_synchronizing = has_unsynchronized_learner(&world, leader);
    while let Some(step) = next_step(&world, until_us) {
        let events = world.execute(&step);
        for event in &events {
            let is_at_leader = event.host == Some(Host::Server(leader));
            match event.what {
                EventKind::MessageDelivered { from: Host::Client(PROBE), .. } => has_arrived = true,
                EventKind::Core(Event::Proposed { zxid, op, .. })
                    if is_at_leader && has_arrived && op == OpCode::CreateSession.to_wire() =>
                {
                    proposal.get_or_insert(zxid);
                }
                EventKind::Core(Event::Committed { zxid })
                    if is_at_leader && proposal == Some(zxid) =>
                {
                    return fate_if_committed;
                }
                EventKind::Core(Event::SyncChosen { .. }) if is_at_leader => {
                    is_synchronizing = true
                }
                EventKind::Core(Event::PacketSent { kind: PacketKind::UpToDate, .. })
                    if is_at_leader && is_synchronizing =>
                {
                    fate_if_committed = Fate::CommittedAfterSync;
                }
                _ => {}
            }
        }
        if !is_serving_leader(&world, leader) {
            return Fate::LeaderLost(world.now());
        }
    }
    Fate::NotCommitted
}

/// Returns true if a leader that a new write brings down at `lost_at` is not failing yet: without
/// that write, it keeps its role, still commits, or has nothing to commit until a later write.
fn awaits_fatal_write(mut world: World, leader: ServerId, lost_at: MonoTime) -> bool {
    let is_idle = world.view(leader).is_some_and(|view| view.outstanding.is_empty());
    let is_working = |event: &TraceEvent| match event.what {
        _ if event.host != Some(Host::Server(leader)) => false,
        EventKind::Core(Event::Committed { .. }) => true,
        EventKind::Core(Event::Proposed { .. }) => is_idle,
        _ => false,
    };
    while let Some(step) = next_step(&world, lost_at.0) {
        if world.execute(&step).iter().any(is_working) {
            return true;
        }
        if !is_serving_leader(&world, leader) {
            return false;
        }
    }
    true
}

/// Returns true if there is a fault that can leave an idle ensemble alone.
fn has_latent_fault(world: &World, faults: &[Fault]) -> bool {
    let is_on_disk = |fault: &Fault| {
        matches!(fault, Fault::SlowDisk { .. } | Fault::FailDisk { .. } | Fault::FillDisk { .. })
    };
    faults.iter().any(is_on_disk) || world.net().quality_overrides().next().is_some()
}

fn has_unsynchronized_learner(world: &World, leader: ServerId) -> bool {
    world.view(leader).is_some_and(|view| view.learners.iter().any(|it| !it.synced))
}

/// Returns true if the timeline changes its answer within the tolerance, without any write.
fn is_about_to_change(mut world: World, mut frames: FrameBuilder, is_available: bool) -> bool {
    let until_us = world.now().0 + TOLERANCE_US;
    while let Some(step) = next_step(&world, until_us) {
        let events = world.execute(&step);
        let frame = frames.frame_of_step(&world, &step, &events);
        if frame.ensemble.is_some_and(|it| it.available != is_available) {
            return true;
        }
    }
    false
}

/// `faults` are those of the run so far.
fn compare(
    world: &World,
    frames: &FrameBuilder,
    faults: &[Fault],
    is_shown_available: bool,
) -> Verdict {
    let leaders: Vec<ServerId> =
        world.nodes().map(|(sid, _)| sid).filter(|sid| is_serving_leader(world, *sid)).collect();
    let fates: Vec<Fate> = leaders.iter().map(|sid| submit_write(world.clone(), *sid)).collect();
    let is_available =
        fates.contains(&Fate::Committed) || fates.contains(&Fate::CommittedAfterSync);
    let is_first_fatal_write = |(leader, fate): (&ServerId, &Fate)| {
        let Fate::LeaderLost(at) = *fate else { return false };
        has_latent_fault(world, faults) && awaits_fatal_write(world.clone(), *leader, at)
    };

    match (is_shown_available, is_available) {
        (true, true) => Verdict::BothAvailable,
        (false, false) => Verdict::BothUnavailable,
        _ if is_about_to_change(world.clone(), frames.clone(), is_shown_available) => {
            Verdict::WithinTolerance
        }
        (true, false) if leaders.iter().zip(&fates).any(is_first_fatal_write) => {
            Verdict::AwaitsFirstWrite
        }
        (false, true) if !fates.contains(&Fate::Committed) => Verdict::AwaitsSync,
        _ => Verdict::Wrong,
    }
}

fn injected_fault(event: &TraceEvent) -> Option<Fault> {
    let EventKind::FaultInjected(fault) = event.what else { return None };
    Some(fault)
}

/// Returns the verdict at each sampled step of a run, with its time in ms.
fn sample_run(text: &str, seed: u64) -> Vec<(u64, Verdict)> {
    let mut random = Prng::new(seed);
    let (mut world, names) = initial_world(text);
    let mut frames = FrameBuilder::new(&world, 0, &names);
    let mut is_shown_available = false;
    let mut faults = Vec::new();
    let mut verdicts = Vec::new();
    for step in &steps_of(text) {
        let events = world.execute(step);
        let frame = frames.frame_of_step(&world, step, &events);
        is_shown_available = frame.ensemble.map_or(is_shown_available, |it| it.available);
        faults.extend(events.iter().filter_map(injected_fault));

        let rarity = if frame.action.is_some() { ACTIONS_PER_SAMPLE } else { STEPS_PER_SAMPLE };
        if random.below(rarity) == 0 {
            verdicts
                .push((world.now().as_ms(), compare(&world, &frames, &faults, is_shown_available)));
        }
    }
    verdicts
}

#[test]
fn a_write_commits_exactly_when_the_timeline_has_no_outage() {
    let seeds = random_runs::seeds("PROBE", crate::sweep::seeds(DEFAULT_RUNS));
    let runs = seeds.end - seeds.start;

    let generators = [free_play::late_script, free_play::script, free_play::slow_script];
    let mut counts: BTreeMap<Verdict, usize> = BTreeMap::new();
    let mut differences = Vec::new();
    for seed in seeds {
        let text = generators[seed as usize % 3](seed / 3);
        let verdicts = sample_run(&text, seed);
        for (_, verdict) in &verdicts {
            *counts.entry(*verdict).or_default() += 1;
        }
        if let Some((ms, _)) = verdicts.iter().find(|(_, verdict)| *verdict == Verdict::Wrong) {
            differences.push(format!("seed {seed} at {ms} ms: {}", text.replace('\n', "; ")));
        }
    }

    println!("{runs} runs: {counts:?}");
    assert!(differences.is_empty(), "{}", differences.join("\n"));
    assert!(counts.contains_key(&Verdict::BothAvailable), "{counts:?}");
    assert!(counts.contains_key(&Verdict::BothUnavailable), "{counts:?}");
}

/// In this run, a second server with a follower's id takes its place at the leader.
#[test]
fn a_duplicate_id_does_not_count_twice() {
    let verdicts = sample_run(&free_play::bad_script(371), 0);
    assert!(verdicts.iter().all(|(_, verdict)| *verdict != Verdict::Wrong), "{verdicts:?}");
}

/// In this run, a proposal waits behind the write of a configuration to a slow disk.
#[test]
fn a_queued_proposal_needs_a_sync_of_its_own() {
    let verdicts = sample_run(&free_play::late_script(573), 1719);
    assert!(verdicts.iter().all(|(_, verdict)| *verdict != Verdict::Wrong), "{verdicts:?}");
}

#[test]
fn a_late_quorum_is_an_outage_and_a_slow_one_is_not() {
    for (faults, verdict) in [
        ("hold 3->1 PROPOSAL; hold 3->2 PROPOSAL", Verdict::BothUnavailable),
        ("crash 1; hold 2->3 ACK", Verdict::BothUnavailable),
        ("slow-disk 1,2 60s", Verdict::BothUnavailable),
        ("crash 1; delay 3->2 10s", Verdict::BothUnavailable),
        ("crash 1; delay 3->2 6s; delay 2->3 6s", Verdict::BothUnavailable),
        ("slow-disk 3 30s; c1: create /b; advance 1s; crash 1", Verdict::BothUnavailable),
        ("slow-disk 3 30s; c1: create /b; advance 3s; slow-disk 1,2 8s", Verdict::BothUnavailable),
        ("hold 3->1 PROPOSAL", Verdict::BothAvailable),
        ("slow-disk 1,2 4s", Verdict::BothAvailable),
        ("crash 1; slow-disk 3 60s", Verdict::BothAvailable),
        ("crash 1,2; myid 1 is 2; start 1; advance 5s", Verdict::BothAvailable),
    ] {
        let start = "zablab script 2; given established; c1: connect 3; advance 1s";
        let text = script_of(&[start, faults, "c1: create /a; advance 3s"]);
        let (mut world, names) = initial_world(&text);
        for step in &steps_of(&text) {
            world.execute(step);
        }

        let frames = FrameBuilder::new(&world, 0, &names);
        let shown = frames.frame_of_state(&world, &[]).ensemble.expect("a full frame");
        assert_eq!(compare(&world, &frames, &[], shown.available), verdict, "{faults}");
    }
}
