//! Grows and shrinks a statically configured ensemble by rolling restarts, as an operator would.
//! New servers start first, then the others restart one by one with a new `zoo.cfg`. Each step
//! waits until all running servers follow one leader. Meanwhile, one server at a time may crash.
//!
//! Partitions and message delays are deliberately excluded. Quorums of two configurations need not
//! intersect, so those faults can cause a split brain, as in ZooKeeper (`docs/run/operations.md`).

use zablab_core::prng::Prng;
use zablab_core::types::ServerId;

use super::whom;
use crate::fault::{Fault, Keep, Named};
use crate::world::World;

/// Stability is checked with probability 1/N per step, because the check costs more than a step.
const LOOKS_ONE_IN: u64 = 16;

/// The remaining membership changes of a run.
#[derive(Clone, Debug)]
pub(super) struct Growth {
    /// The initial number of servers.
    first: u32,
    /// The sizes of the remaining configurations, in reverse order.
    sizes: Vec<u32>,
    /// The servers whose `zoo.cfg` still needs to be rewritten, in reverse order.
    todo: Vec<ServerId>,
    names: Named,
}

impl Growth {
    /// Generates a plan that grows the ensemble to `max_size` servers and then shrinks it again.
    pub(super) fn draw(prng: &mut Prng, most: u32) -> Growth {
        let mut steps: Vec<u32> = (3..=most).step_by(2).collect();
        if steps.len() < 2 {
            steps = vec![most - 1, most];
        }
        let first = steps[prng.below(steps.len() as u64) as usize];
        let up = steps.iter().copied().filter(|size| *size > first);
        let down = steps.iter().copied().rev();
        let mut sizes: Vec<u32> = up.chain(down.filter(|size| *size < most)).collect();
        sizes.reverse();
        Growth { first, sizes, todo: Vec::new(), names: up_to(first) }
    }

    /// Returns the id range of the servers that are not in the initial configuration.
    pub(super) fn later(&self, most: u32) -> Option<(ServerId, ServerId)> {
        let (from, to) = (i64::from(self.first) + 1, i64::from(most));
        (from <= to).then_some((ServerId(from), ServerId(to)))
    }

    /// Returns true if the server is in the initial configuration.
    pub(super) fn begins_with(&self, sid: ServerId) -> bool {
        up_to(self.first).has(sid)
    }

    /// Returns the operator's next actions in reverse order, or `None` while the ensemble is
    /// unstable.
    pub(super) fn next(&mut self, prng: &mut Prng, world: &World) -> Option<Vec<Fault>> {
        if prng.below(LOOKS_ONE_IN) > 0 || !is_calm(world) {
            return None;
        }
        if self.todo.is_empty() {
            let size = self.sizes.pop()?;
            let before = std::mem::replace(&mut self.names, up_to(size));
            self.todo = order(prng, before, self.names);
        }
        let server = self.todo.pop()?;
        let names = self.names;
        let mut acts = vec![Fault::ZooCfg { server, names }];
        if world.node(server)?.is_up() {
            acts.push(Fault::Crash { server, keep: Keep::ALL });
        }
        if names.has(server) {
            acts.insert(0, Fault::Start { server });
        }
        Some(acts)
    }

    /// Returns true if another server may crash without exceeding the tolerated failures.
    pub(super) fn bears_a_crash(world: &World) -> bool {
        whom::startable(world)
            .filter(|sid| world.node(*sid).is_some_and(|node| node.starts > 0))
            .count()
            < 2
    }
}

fn up_to(size: u32) -> Named {
    (1..=i64::from(size)).map(ServerId).collect()
}

/// Returns the restart order, reversed. New servers go first, then the remaining ones, then those
/// being removed. Each group is shuffled.
fn order(prng: &mut Prng, before: Named, after: Named) -> Vec<ServerId> {
    let mut shuffled = |whom: Vec<ServerId>| {
        let mut whom = whom;
        for at in (1..whom.len()).rev() {
            whom.swap(at, prng.below(at as u64 + 1) as usize);
        }
        whom
    };
    let mut all = shuffled(before.iter().filter(|sid| !after.has(*sid)).collect());
    all.extend(shuffled(before.iter().filter(|sid| after.has(*sid)).collect()));
    all.extend(shuffled(after.iter().filter(|sid| !before.has(*sid)).collect()));
    all
}

/// Returns true if all running servers serve under one leader and no member is down.
fn is_calm(world: &World) -> bool {
    let mut leaders = world
        .nodes()
        .filter_map(|(_, node)| node.process())
        .map(|process| process.leader().filter(|_| process.is_serving()));
    let Some(Some(leader)) = leaders.next() else { return false };
    leaders.all(|other| other == Some(leader))
        && whom::startable(world).all(|sid| world.node(sid).is_some_and(|node| node.starts == 0))
}
