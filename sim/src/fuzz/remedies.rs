//! The documented remedies for faults that an ensemble cannot repair by itself.
//!
//! A voter is wiped only after all other servers follow one leader. The healing phase therefore
//! fails unless the intact majority recovers without an operator.

use zablab_core::sorted::SortedSet;
use zablab_core::types::ServerId;

use super::targets;
use crate::invariants::Exclusion;
use crate::simulation::fault::{CrashOutcome, Fault, ServerSet};
use crate::simulation::world::World;

/// The operator's progress during the healing phase.
#[derive(Debug, Default)]
pub(super) struct Remedies {
    /// The voters with a damaged disk that have had their one attempt to start.
    attempted: SortedSet<ServerId>,
}

impl Remedies {
    /// Returns the faults that stop each server with a wrong `myid` and correct the file.
    pub(super) fn correct_ids(world: &World) -> Vec<Fault> {
        let is_wrong = |server| {
            world.checker().exclusion(server) == Some(Exclusion::Myid)
                || world.node(server).is_some_and(|node| node.membership().me != server)
        };
        let wrong = world.nodes().map(|(server, _)| server).filter(|server| is_wrong(*server));
        wrong.flat_map(|server| [crash(server), Fault::Myid { server, says: server }]).collect()
    }

    /// Records an attempt to start a server.
    pub(super) fn on_start(&mut self, world: &World, server: ServerId) {
        let is_observer = targets::observers(world).any(|sid| sid == server);
        if world.checker().is_disk_damaged(server) && !is_observer {
            self.attempted.insert(server);
        }
    }

    /// Returns true if a server has run with a wrong member list, or cannot run from its disk.
    pub(super) fn needs_wipe(&self, world: &World, server: ServerId) -> bool {
        let is_down = || world.node(server).is_some_and(|node| !node.is_up());
        world.checker().exclusion(server) == Some(Exclusion::MemberList)
            || (self.attempted.contains(&server) && is_down())
    }

    /// Returns the faults that wipe the servers that need it and give them the ensemble's member
    /// list, or nothing while the other servers have no common leader.
    pub(super) fn wipe(&mut self, world: &World) -> Vec<Fault> {
        let (broken, intact): (Vec<ServerId>, Vec<ServerId>) = targets::members(world)
            .map(|(sid, _)| sid)
            .partition(|sid| self.needs_wipe(world, *sid));
        if targets::common_leader(world, intact.into_iter()).is_none() {
            return Vec::new();
        }

        let listed = world.config().servers.iter().filter(|(_, server)| !server.joins);
        let names: ServerSet = listed.map(|(sid, _)| *sid).collect();
        let mut faults = Vec::new();
        for server in broken {
            self.attempted.remove(&server);
            faults.extend([crash(server), Fault::Wipe { server }]);
            if world.checker().exclusion(server).is_some() {
                faults.push(Fault::ZooCfg { server, names });
            }
        }
        faults
    }
}

fn crash(server: ServerId) -> Fault {
    Fault::Crash { server, keep: CrashOutcome::ALL }
}
