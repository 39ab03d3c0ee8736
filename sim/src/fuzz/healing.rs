//! The healing phase: all faults are repaired, and the ensemble must recover.
//!
//! This phase uses no randomness: the same world and workload produce the same steps. A failure
//! that appears only during healing is therefore reproducible while the schedule is shrunk.

use zablab_core::trace::Role;
use zablab_core::types::{Epoch, ServerId};

use super::execution::Execution;
use super::remedies::Remedies;
use super::workload::{self, Workload};
use super::{Failure, targets, voter_wipes};
use crate::invariants::{NON_VOTER_JOIN_MS, TimeLimits};
use crate::simulation::fault::{CrashOutcome, Fault};
use crate::simulation::scheduler::Fifo;
use crate::simulation::step::Step;
use crate::simulation::world::World;

/// The number of steps between two recovery checks.
const CHECK_INTERVAL: u64 = 64;
/// The maximum number of restarts of stopped servers, and of restarts that let a server rejoin.
const RESTARTS_MAX: u32 = 20;
/// The recovery timeout as a percentage of the limit of invariants E5 and E6. It exceeds 100 so
/// that those invariants, which give better diagnostics, fail first.
const TIMEOUT_PERCENT: u64 = 120;
/// The number of steps after which a run fails. Servers that answer each other without end would
/// exhaust the memory before simulated time reaches the recovery timeout.
const RUN_STEPS_MAX: usize = 10_000_000;

/// The state at the start of a healing phase.
#[derive(Clone, Debug)]
pub(crate) struct Healing {
    /// The number of schedule steps before the healing phase.
    pub(super) from: usize,
    /// The client workload.
    pub(super) load: Workload,
    /// Whether the clients finally exit, after which every session must expire.
    pub(super) awaits_expiry: bool,
}

impl Healing {
    /// Runs the healing phase to completion or until `steps_max` steps. Returns the first failure.
    pub(super) fn run_healing(
        &self,
        execution: &mut Execution,
        steps_max: usize,
    ) -> Result<(), Failure> {
        let load = self.load.clone();
        let remedies = Remedies::default();
        let mut healer = Healer { execution, steps_max, load, remedies, is_writing: false };
        if healer.heal()? && self.awaits_expiry {
            healer.expire_sessions()?;
        }
        Ok(())
    }
}

struct Healer<'a> {
    execution: &'a mut Execution,
    steps_max: usize,
    load: Workload,
    remedies: Remedies,
    /// True during the final writes, one through each server.
    is_writing: bool,
}

impl Healer<'_> {
    /// Returns `false` if recovery is impossible or the step limit is hit.
    fn heal(&mut self) -> Result<bool, Failure> {
        self.repair_faults()?;
        voter_wipes::elect_without_stopped_voters(self.execution)?;

        let is_converged = |healer: &Healer| is_healed(&healer.execution.world);
        let has_leader = self.run_until("the servers have no common leader", is_converged)?;
        self.is_writing = true;
        let has_recovered = has_leader
            && self.run_until("the final writes were not acknowledged", |healer| {
                healer.load.final_writes_done(&healer.execution.world)
            })?
            && self.run_until("the replicas have not converged", is_converged)?;
        if !has_recovered {
            return Ok(false);
        }

        if let Some(violation) = self.execution.world.finish().first() {
            return Err(Failure::Broken(violation.clone()));
        }
        workload::check_no_lost_writes(&self.execution.world)?;
        Ok(true)
    }

    /// Ends the faults of the network, the processes and the disks, and corrects wrong server ids.
    fn repair_faults(&mut self) -> Result<(), Failure> {
        self.execution.apply(Step::from(Fault::HealAll))?;
        for host in targets::paused_hosts(&self.execution.world).collect::<Vec<_>>() {
            self.execution.apply(Step::from(Fault::Resume { host }))?;
        }

        let sync_us = self.execution.world.config().timing.sync_us;
        let servers: Vec<ServerId> = self.execution.world.nodes().map(|(sid, _)| sid).collect();
        for server in servers {
            self.execution.apply(Step::from(Fault::SlowDisk { server, sync_us }))?;
            self.execution.apply(Step::from(Fault::FreeDisk { server }))?;
        }

        for repair in self.execution.world.lasting_faults().own_repairs() {
            self.execution.apply(Step::from(repair))?;
        }
        for fault in Remedies::correct_ids(&self.execution.world) {
            self.execution.apply(Step::from(fault))?;
        }
        Ok(())
    }

    /// Kills the clients, and waits until no server has a session or an ephemeral znode.
    fn expire_sessions(&mut self) -> Result<(), Failure> {
        self.is_writing = false;
        for client in self.execution.world.clients().map(|(id, _)| id).collect::<Vec<_>>() {
            self.execution.apply(Step::from(Fault::CrashClient { client }))?;
        }
        let is_clean = |healer: &Healer| {
            let running = healer.execution.world.nodes().filter_map(|(_, node)| node.process());
            let mut states = running.map(|process| process.database());
            states.all(|state| state.sessions.is_empty() && state.tree.ephemeral_count() == 0)
        };
        self.run_until("a session or an ephemeral znode outlives its client", is_clean).map(drop)
    }

    /// Starts all stopped servers: initially the crashed ones, and later any server that a pending
    /// disk fault has stopped.
    fn start_all(&mut self) -> Result<(), Failure> {
        for server in self.startable_servers() {
            // No quorum depends on an observer, so a corrupt one can be wiped at once.
            if targets::observers(&self.execution.world).any(|sid| sid == server)
                && !self.execution.world.checker().is_disk_trusted(server)
            {
                self.execution.apply(Step::from(Fault::Wipe { server }))?;
            }
            self.remedies.on_start(&self.execution.world, server);
            self.execution.apply(Step::from(Fault::Start { server }))?;
        }
        Ok(())
    }

    /// Returns the stopped servers, except those that must be wiped first.
    fn startable_servers(&self) -> Vec<ServerId> {
        let world = &self.execution.world;
        let stopped = targets::restartable_servers(world);
        stopped.filter(|server| !self.remedies.needs_wipe(world, *server)).collect()
    }

    /// Restarts the leader if its epoch is lower than another server's acceptedEpoch.
    ///
    /// Such a server cannot follow any leader until an election includes it or raises the epoch.
    /// Zab does not guarantee liveness in this case, and an operator would also restart the leader.
    /// Returns true if the leader was restarted.
    fn restart_stale_leader(&mut self) -> Result<bool, Failure> {
        let views = self
            .execution
            .world
            .nodes()
            .filter(|(sid, _)| self.execution.world.checker().exclusion(*sid).is_none())
            .filter_map(|(sid, _)| Some((sid, self.execution.world.view(sid)?)));
        let mut leader = None;
        let mut promised = Epoch(0);
        for (sid, view) in views {
            if view.serving && view.role == Role::Leading {
                leader = Some((sid, view.epochs.current));
            } else if !view.serving {
                promised = promised.max(view.epochs.accepted);
            }
        }

        let Some((server, _)) = leader.filter(|(_, epoch)| *epoch < promised) else {
            return Ok(false);
        };
        self.execution.apply(Step::from(Fault::Crash { server, keep: CrashOutcome::ALL }))?;
        Ok(true)
    }

    /// Restarts a server that cannot join an established leader because of ZooKeeper's election
    /// livelock (decision 10), as an operator would. Returns true if there is one.
    fn restart_livelocked_server(&mut self) -> Result<bool, Failure> {
        let world = &self.execution.world;
        let servers = || world.nodes().map(|(sid, _)| sid);
        let leads = |sid| world.view(sid).is_some_and(|it| it.serving && it.role == Role::Leading);
        let Some(server) = servers().find(|sid| world.checker().is_livelocked(*sid)) else {
            return Ok(false);
        };
        if !servers().any(leads) {
            return Ok(false);
        }

        self.execution.apply(Step::from(Fault::Crash { server, keep: CrashOutcome::ALL }))?;
        Ok(true)
    }

    /// Returns true if a quorum needs a server that only an operator can start: one with a corrupt
    /// log, or one that was removed and has crashed, even if it was added again.
    fn is_unrecoverable(&self) -> bool {
        let world = &self.execution.world;
        let (up, down): (Vec<ServerId>, Vec<ServerId>) =
            world.nodes().map(|(sid, _)| sid).partition(|sid| world.role(*sid).is_some());
        let is_corrupt = |sid: &ServerId| world.checker().is_disk_damaged(*sid);
        (world.config().timing.reconfig || down.iter().any(is_corrupt))
            && !world.checker().can_lead(&up)
    }

    /// Runs until `condition` holds. Returns `false` if recovery is impossible or the step limit is
    /// hit.
    fn run_until(
        &mut self,
        missing: &str,
        condition: impl Fn(&Healer) -> bool,
    ) -> Result<bool, Failure> {
        let waited_ms = TimeLimits::from_timing(&self.execution.world.config().timing)
            .recovery_limit_ms()
            * TIMEOUT_PERCENT
            / 100
            + NON_VOTER_JOIN_MS;
        let mut end = self.execution.world.now().plus_ms(waited_ms);
        let mut looked = 0;
        let mut freed = 0;
        let mut restarted = 0;

        while looked != 0 || !condition(self) {
            if self.execution.steps.len() > self.steps_max {
                return Ok(false);
            }
            if self.execution.steps.len() > RUN_STEPS_MAX {
                let missing = format!("{missing}; gave up after {RUN_STEPS_MAX} steps");
                return Err(Failure::Stuck { waited_ms, missing });
            }

            // Restart any server that a pending disk fault has stopped, instead of waiting for it.
            if restarted < RESTARTS_MAX && !self.startable_servers().is_empty() {
                restarted += 1;
                end = self.execution.world.now().plus_ms(waited_ms);
                self.start_all()?;
            }

            if looked == 0 {
                for fault in self.remedies.wipe(&self.execution.world) {
                    self.execution.apply(Step::from(fault))?;
                    end = self.execution.world.now().plus_ms(waited_ms);
                }
                self.start_all()?;
                if freed < RESTARTS_MAX
                    && (self.restart_stale_leader()? || self.restart_livelocked_server()?)
                {
                    freed += 1;
                    end = self.execution.world.now().plus_ms(waited_ms);
                }
                if self.is_writing {
                    for step in self.load.final_writes(&self.execution.world) {
                        self.execution.apply(step)?;
                    }
                }
            }

            looked = (looked + 1) % CHECK_INTERVAL;
            let is_in_time = self.execution.world.now() < end;
            let next =
                if is_in_time { Fifo.next_step(self.execution.world.event_queue()) } else { None };
            let Some(step) = next else {
                if self.is_unrecoverable() {
                    return Ok(false);
                }
                let missing = format!("{missing}; {}", describe_servers(&self.execution.world));
                return Err(Failure::Stuck { waited_ms, missing });
            };
            self.execution.apply(step)?;
        }
        Ok(true)
    }
}

/// Describes the state of every server, for error messages.
fn describe_servers(world: &World) -> String {
    let state = |(sid, _)| match world.view(sid) {
        None => format!("{sid} is down"),
        Some(view) => format!(
            "{sid} is {:?} in {:?}, leader {}, serving {}, applied {:?}, logged {:?}, digest {:x}",
            view.role,
            view.phase,
            view.leader.map_or("none".to_owned(), |leader| leader.to_string()),
            view.serving,
            view.last_applied,
            view.last_logged,
            view.digest
        ),
    };
    world.nodes().map(state).collect::<Vec<_>>().join("; ")
}

/// Returns true if all servers are serving under one leader and have the same state.
fn is_healed(world: &World) -> bool {
    let mut states = targets::members(world).map(|(sid, node)| {
        let process = node.process()?;
        let view = world.view(sid)?;
        if !view.serving || world.checker().exclusion(sid).is_some() {
            return None;
        }
        let last = world.checker().last_transaction(view.last_applied);
        Some((last, view.leader, process.database(), &process.membership().ensemble))
    });

    let Some(Some((zxid, leader, state, config))) = states.next() else { return false };
    states.all(|other| {
        other.is_some_and(|(other_zxid, other_leader, other_state, other_config)| {
            // Compare the configuration znodes separately, because the tree digest excludes them.
            let is_same = if other_config == config {
                other_state.tree == state.tree && other_state.sessions == state.sessions
            } else {
                other_state.tree.digest() == state.tree.digest()
            };
            (other_zxid, other_leader) == (zxid, leader) && is_same
        })
    })
}

#[cfg(test)]
mod tests {
    use zablab_core::config::Defaults;
    use zablab_core::prng::Prng;

    use super::*;
    use crate::fuzz::{Coverage, FaultSet, FuzzParams};
    use crate::script;
    use zablab_core::injected_bugs::Bugs;

    #[test]
    fn restarts_a_server_in_an_election_livelock() {
        let text = include_str!("../../tests/scripts/finalize-wait-livelock.txt");
        let (livelock, _) = text.split_once("# S2 joins once").expect("the script has two parts");
        let script = script::parse(livelock).expect("the script is valid");
        let world = crate::runs::play(&script, false).expect("it passes").timeline.world().clone();
        let coverage = Coverage::new(world.config());
        let plan = FuzzParams {
            servers: 3,
            seed: 1,
            bugs: Bugs::default(),
            faults: FaultSet::ALL,
            defaults: Defaults::ZooKeeper,
        };
        let mut healer = Healer {
            execution: &mut Execution::new(world, coverage),
            steps_max: usize::MAX,
            load: Workload::generate(&mut Prng::new(1), &plan),
            remedies: Remedies::default(),
            is_writing: false,
        };
        assert_eq!(healer.run_until("no leader", |it| is_healed(&it.execution.world)), Ok(true));
        let restart = Fault::Crash { server: ServerId(2), keep: CrashOutcome::ALL };
        assert_eq!(healer.execution.steps.first(), Some(&Step::from(restart)));
    }
}
