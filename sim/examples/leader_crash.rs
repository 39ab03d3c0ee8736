//! Crashes the leader of a three-server ensemble, restarts it, and checks the invariants.
//!
//! Run with `cargo run -p zablab-sim --example leader_crash`.

use std::error::Error;
use std::sync::Arc;

use zablab_core::injected_bugs::Bugs;
use zablab_core::trace::Role;
use zablab_core::types::ServerId;
use zablab_sim::simulation::scheduler::Fifo;
use zablab_sim::{CrashOutcome, Fault, SimConfig, Step, World};

/// The simulated time that the ensemble gets to recover from each fault.
const RECOVERY_MS: u64 = 10_000;

/// Runs the scheduled steps in order for [`RECOVERY_MS`], and returns the serving leader.
fn await_leader(world: &mut World) -> Result<ServerId, &'static str> {
    let end = world.now().plus_ms(RECOVERY_MS);
    while world.now() < end {
        let Some(step) = Fifo.next_step(world.event_queue()) else { break };
        world.execute(&step);
    }
    let leader = world.nodes().find(|(_, node)| {
        node.process().is_some_and(|server| server.role() == Role::Leading && server.is_serving())
    });
    leader.map(|(id, _)| id).ok_or("the ensemble has no leader")
}

fn main() -> Result<(), Box<dyn Error>> {
    let servers = 3;
    let seed = 1;
    let mut world = World::new(Arc::new(SimConfig::with_voters(servers, seed)), Bugs::default())?;
    let old = await_leader(&mut world)?;
    println!("server {} is the leader", old.0);

    // As in a power failure, the server loses all writes that it has not synced.
    world.execute(&Step::Fault(Fault::Crash { server: old, keep: CrashOutcome::NOTHING }));
    let new = await_leader(&mut world)?;
    assert_ne!(new, old);
    println!("server {} crashed, and server {} took over", old.0, new.0);

    world.execute(&Step::Fault(Fault::Start { server: old }));
    assert_eq!(await_leader(&mut world)?, new);
    assert_eq!(world.role(old), Some(Role::Following));
    println!("server {} restarted as a follower", old.0);

    // Most invariants are checked after every step. `finish` checks the rest.
    let violations = world.finish();
    assert!(violations.is_empty(), "{violations:#?}");
    println!("all invariants held for {} steps", world.steps());
    Ok(())
}
