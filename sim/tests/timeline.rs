//! Tests of rewinding, branching and replay in `Timeline`.

use std::sync::Arc;

use zablab_core::injected_bugs::Bugs;
use zablab_core::prng::Prng;
use zablab_core::types::ServerId;
use zablab_sim::simulation::scheduler::{Fifo, Random};
use zablab_sim::simulation::timeline::BranchId;
use zablab_sim::{CrashOutcome, Fault, Host, SimConfig, Step, Timeline, World};

const S1: ServerId = ServerId(1);
const S2: ServerId = ServerId(2);

fn new_timeline(seed: u64) -> Timeline {
    Timeline::new(Arc::new(SimConfig::with_voters(3, seed)), Bugs::default())
        .expect("empty disks are valid")
}

/// Runs `steps` steps in which a leader is elected, crashes and restarts. Returns the fingerprint
/// of each state.
fn run_scenario(run: &mut Timeline, steps: usize) -> Vec<u64> {
    let keep = CrashOutcome::NOTHING;
    let faults = [
        (300, Fault::Crash { server: ServerId(3), keep }),
        (500, Fault::PartitionOneWay { from: Host::Server(S1), to: Host::Server(S2) }),
        (700, Fault::Start { server: ServerId(3) }),
        (800, Fault::HealAll),
    ];
    let mut chooser = Random::new(7);
    let mut prints = vec![run.world().fingerprint()];
    for number in 0..steps {
        let fault = faults.iter().find(|(at, _)| *at == number).map(|(_, fault)| *fault);
        let step = match fault {
            Some(fault) => Step::Fault(fault),
            None => {
                chooser.next_step(run.world().event_queue()).expect("a timer is always pending")
            }
        };
        run.apply(&step);
        prints.push(run.world().fingerprint());
    }
    prints
}

#[test]
fn seek_restores_same_state_in_any_order() {
    let mut run = new_timeline(1);
    let prints = run_scenario(&mut run, 1200);
    let mut prng = Prng::new(3);
    let mut targets = vec![0, 1, 1199, 1200, 5000, 64, 63, 65];
    targets.extend((0..60).map(|_| prng.below(1201) as usize));
    for target in targets {
        run.seek(target);
        let position = target.min(1200);
        assert_eq!(run.position(), position);
        assert_eq!(run.world().fingerprint(), prints[position], "at {position}");
    }
}

#[test]
fn new_step_after_rewind_creates_branch_with_shared_prefix() {
    let mut run = new_timeline(2);
    let prints = run_scenario(&mut run, 400);
    run.seek(200);
    let next = run.steps(BranchId(0)).nth(200).cloned().expect("run has 400 steps");
    run.apply(&next);
    assert_eq!(run.branches().len(), 1, "repeating a step should not create a branch");
    run.seek(200);
    let crash = Step::Fault(Fault::Crash { server: S1, keep: CrashOutcome::ALL });
    run.apply(&crash);
    assert_eq!((run.branch(), run.position(), run.len(BranchId(1))), (BranchId(1), 201, 201));
    let there = run.world().fingerprint();
    assert_ne!(there, prints[201]);
    run.go_to(BranchId(0), 400);
    assert_eq!(run.world().fingerprint(), prints[400]);
    run.go_to(BranchId(1), 150);
    assert_eq!(run.world().fingerprint(), prints[150]);
    run.seek(201);
    assert_eq!(run.world().fingerprint(), there);
    assert_eq!(run.steps(BranchId(1)).last(), Some(&crash));
}

#[test]
fn the_same_steps_give_the_same_world() {
    let mut run = new_timeline(4);
    run_scenario(&mut run, 600);
    let mut again =
        World::new(Arc::new(SimConfig::with_voters(3, 4)), Bugs::default()).expect("valid setup");
    for step in run.steps(BranchId(0)) {
        again.execute(step);
    }
    assert_eq!(again.fingerprint(), run.world().fingerprint());
    assert!(again.violations().is_empty());
}

#[test]
fn disabled_step_is_no_op() {
    let mut world =
        World::new(Arc::new(SimConfig::with_voters(3, 5)), Bugs::default()).expect("valid setup");
    let step = Fifo.next_step(world.event_queue()).expect("a step is pending");
    world.execute(&step);
    let before = world.fingerprint();
    let events = world.execute(&step);
    assert_eq!((world.fingerprint(), events.len()), (before, 0));
}
