//! Grows and shrinks a statically configured ensemble by rolling restarts, one voter at a time.
//!
//! A quorum of a member list intersects every quorum of a list with one more voter, so the servers
//! may restart in any order and may crash meanwhile. While their lists differ, they may be unable
//! to agree on a leader, as in ZooKeeper. The operator then proceeds after a timeout.

use zablab_core::prng::Prng;
use zablab_core::types::ServerId;

use super::incidents::shuffled;
use super::random::one_in;
use super::targets;
use crate::simulation::fault::{CrashOutcome, Fault, ServerSet};
use crate::simulation::world::World;

/// Stability is checked with probability 1/N per step, because the check costs more than a step.
const CHECK_ONE_IN: u64 = 16;
/// The number of steps after which the operator stops waiting for servers with different lists.
const PATIENCE_STEPS: u64 = 600;

/// The remaining membership changes of a run.
#[derive(Clone, Debug)]
pub(super) struct RollingRestart {
    /// The initial number of servers.
    initial_size: u32,
    /// The sizes of the remaining configurations, in reverse order.
    sizes: Vec<u32>,
    /// The servers whose `zoo.cfg` still needs to be rewritten, in reverse order.
    todo: Vec<ServerId>,
    names: ServerSet,
    /// The step of the last restart, while the old servers' lists differ.
    mixed_since: Option<u64>,
}

impl RollingRestart {
    /// Generates a plan that grows the ensemble to `max_size` servers and then shrinks it again.
    pub(super) fn generate(prng: &mut Prng, max_size: u32) -> RollingRestart {
        let mut steps: Vec<u32> = (3..=max_size).collect();
        if steps.len() < 2 {
            steps = vec![max_size - 1, max_size];
        }
        let initial_size = steps[prng.below(steps.len() as u64) as usize];
        let up = steps.iter().copied().filter(|size| *size > initial_size);
        let down = steps.iter().copied().rev();
        let mut sizes: Vec<u32> = up.chain(down.filter(|size| *size < max_size)).collect();
        sizes.reverse();
        let names = first_servers(initial_size);
        RollingRestart { initial_size, sizes, todo: Vec::new(), names, mixed_since: None }
    }

    /// Returns the id range of the servers that are not in the initial configuration.
    pub(super) fn joining_range(&self, max_size: u32) -> Option<(ServerId, ServerId)> {
        let first = ServerId(i64::from(self.initial_size) + 1);
        let last = ServerId(i64::from(max_size));
        if first <= last { Some((first, last)) } else { None }
    }

    /// Returns true if the server is in the initial configuration.
    pub(super) fn is_initial_member(&self, sid: ServerId) -> bool {
        first_servers(self.initial_size).contains(sid)
    }

    /// Returns true while the old servers' member lists differ. A new server that has started first
    /// must be able to join them as they are.
    pub(super) fn is_in_progress(&self) -> bool {
        self.mixed_since.is_some()
    }

    /// Returns the operator's next actions in reverse order, or `None` while the ensemble is
    /// unstable.
    pub(super) fn next(&mut self, prng: &mut Prng, world: &World) -> Option<Vec<Fault>> {
        let is_overdue = self.mixed_since.is_some_and(|step| world.steps() > step + PATIENCE_STEPS);
        if !one_in(prng, CHECK_ONE_IN) || !(is_overdue || is_stable(world)) {
            return None;
        }

        if self.todo.is_empty() {
            // A removed leader's followers may not have noticed its exit. The previous change is
            // complete only once a leader with the new list is established.
            let has_leader = world
                .nodes()
                .any(|(sid, node)| node.process().is_some_and(|it| it.leader() == Some(sid)));
            if !has_leader {
                return None;
            }
            let size = self.sizes.pop()?;
            let before = std::mem::replace(&mut self.names, first_servers(size));
            self.todo = restart_order(prng, before, self.names);
        }

        let server = self.todo.pop()?;
        let is_old = world.node(server)?.starts > 0;
        let is_mixed = (is_old || self.is_in_progress()) && !self.todo.is_empty();
        self.mixed_since = if is_mixed { Some(world.steps()) } else { None };

        // The faults form a stack, so the server crashes first and starts last.
        let names = self.names;
        let mut actions = vec![Fault::ZooCfg { server, names }];
        if world.node(server)?.is_up() {
            actions.push(Fault::Crash { server, keep: CrashOutcome::ALL });
        }
        if names.contains(server) {
            actions.insert(0, Fault::Start { server });
        }
        Some(actions)
    }

    /// Returns true if another server may crash without exceeding the tolerated failures.
    pub(super) fn tolerates_crash(world: &World) -> bool {
        targets::restartable_servers(world)
            .filter(|sid| world.node(*sid).is_some_and(|node| node.starts > 0))
            .count()
            < 2
    }
}

fn first_servers(size: u32) -> ServerSet {
    (1..=i64::from(size)).map(ServerId).collect()
}

/// Returns the servers of both lists in a random order.
fn restart_order(prng: &mut Prng, before: ServerSet, after: ServerSet) -> Vec<ServerId> {
    shuffled(prng, before.iter().chain(after.iter().filter(|sid| !before.contains(*sid))))
}

/// Returns true if all running servers serve under one leader and no member is down.
fn is_stable(world: &World) -> bool {
    let running = world.nodes().filter(|(_, node)| node.process().is_some()).map(|(sid, _)| sid);
    targets::common_leader(world, running).is_some()
        && targets::restartable_servers(world)
            .all(|sid| world.node(sid).is_some_and(|node| node.starts == 0))
}
