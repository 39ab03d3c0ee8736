//! The healing phase: all faults are repaired, and the ensemble must recover.
//!
//! This phase uses no randomness: the same world and workload produce the same steps. A failure
//! that appears only during healing is therefore reproducible while the schedule is shrunk.

use zablab_core::trace::Role;
use zablab_core::types::{Epoch, ServerId};

use super::load::{self, Load};
use super::{Failure, Play, whom};
use crate::chooser::{Chooser, Fifo};
use crate::fault::{Fault, Keep};
use crate::invariants::Limits;
use crate::step::Step;
use crate::world::World;

/// The number of steps between two recovery checks.
const LOOK_EVERY: u64 = 64;
/// The maximum number of leader restarts to let a stranded server rejoin. Each raises the epoch.
const FREED_MAX: u32 = 20;
/// The recovery timeout as a percentage of the limit of invariants E5 and E6. It exceeds 100 so
/// that those invariants, which give better diagnostics, fail first.
const PATIENCE_PERCENT: u64 = 120;

/// The state at the start of a healing phase.
#[derive(Clone, Debug)]
pub(super) struct Healing {
    /// The number of schedule steps before the healing phase.
    pub(super) from: usize,
    /// The client workload.
    pub(super) load: Load,
}

impl Healing {
    /// Runs the healing phase to completion or until `steps_max` steps. Returns the first failure.
    pub(super) fn play(&self, play: &mut Play, steps_max: usize) -> Result<(), Failure> {
        Mending { play, steps_max, load: self.load.clone(), writes_last: false }.mend()
    }
}

struct Mending<'a> {
    play: &'a mut Play,
    steps_max: usize,
    load: Load,
    /// True once the final writes, one through each server, have begun.
    writes_last: bool,
}

impl Mending<'_> {
    fn mend(&mut self) -> Result<(), Failure> {
        self.play.take(Step::Fault(Fault::HealAll))?;
        for host in whom::sleepers(&self.play.world).collect::<Vec<_>>() {
            self.play.take(Step::Fault(Fault::Resume { host }))?;
        }
        let sync_us = self.play.world.given().timing.sync_us;
        let servers: Vec<ServerId> = self.play.world.nodes().map(|(sid, _)| sid).collect();
        for server in servers {
            self.play.take(Step::Fault(Fault::SlowDisk { server, sync_us }))?;
            self.play.take(Step::Fault(Fault::FreeDisk { server }))?;
        }
        let mut comes_back = self
            .until("the servers have no common leader", |mending| is_healed(&mending.play.world))?;
        self.writes_last = true;
        let answer = "the final writes were not acknowledged";
        comes_back = comes_back
            && self.until(answer, |mending| mending.load.is_answered(&mending.play.world))?;
        let same = "the replicas have not converged";
        if !comes_back || !self.until(same, |mending| is_healed(&mending.play.world))? {
            return Ok(());
        }
        if let Some(violation) = self.play.world.end().first() {
            return Err(Failure::Broken(violation.clone()));
        }
        load::check_readable(&self.play.world)
    }

    /// Starts all stopped servers: initially the crashed ones, and later any server that a pending
    /// disk fault has stopped.
    fn start_all(&mut self) -> Result<(), Failure> {
        for server in whom::startable(&self.play.world).collect::<Vec<_>>() {
            // Only observers' disks are corrupted, so wiping them is safe.
            if whom::observers(&self.play.world).any(|sid| sid == server)
                && !self.play.world.checker().vouches_for(server)
            {
                self.play.take(Step::Fault(Fault::WipeDisk { server }))?;
            }
            self.play.take(Step::Fault(Fault::Start { server }))?;
        }
        Ok(())
    }

    /// Restarts the leader if its epoch is lower than another server's acceptedEpoch.
    ///
    /// Such a server cannot follow any leader until an election includes it or raises the epoch.
    /// Zab does not guarantee liveness in this case, and an operator would also restart the leader.
    /// Returns true if the leader was restarted.
    fn free_stranded(&mut self) -> Result<bool, Failure> {
        let views =
            self.play.world.nodes().filter_map(|(sid, _)| Some((sid, self.play.world.view(sid)?)));
        let (mut leader, mut promised) = (None, Epoch(0));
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
        self.play.take(Step::Fault(Fault::Crash { server, keep: Keep::ALL }))?;
        Ok(true)
    }

    /// Returns true if recovery needs an operator. A removed server that crashes cannot restart
    /// until its configuration is rewritten, even if it was re-added and is needed for a quorum.
    fn is_beyond_repair(&self) -> bool {
        let up = self.play.world.nodes().filter(|(_, node)| node.is_up());
        let up: Vec<ServerId> = up.map(|(sid, _)| sid).collect();
        self.play.world.given().timing.reconfig && !self.play.world.checker().can_lead(&up)
    }

    /// Runs until `condition` holds. Returns `false` if recovery is impossible or the step limit is
    /// hit.
    fn until(&mut self, missing: &str, is_so: impl Fn(&Mending) -> bool) -> Result<bool, Failure> {
        let waited_ms =
            Limits::of(&self.play.world.given().timing).calm_ms() * PATIENCE_PERCENT / 100;
        let mut end = self.play.world.now().plus_ms(waited_ms);
        let (mut looked, mut freed, mut restarted) = (0, 0, 0);
        while looked != 0 || !is_so(self) {
            if self.play.steps.len() > self.steps_max {
                return Ok(false);
            }
            // Restart any server that a pending disk fault has stopped, instead of waiting for it.
            if restarted < FREED_MAX && whom::startable(&self.play.world).next().is_some() {
                restarted += 1;
                end = self.play.world.now().plus_ms(waited_ms);
                self.start_all()?;
            }
            if looked == 0 {
                self.start_all()?;
                if freed < FREED_MAX && self.free_stranded()? {
                    freed += 1;
                    end = self.play.world.now().plus_ms(waited_ms);
                }
                if self.writes_last {
                    for step in self.load.last_writes(&self.play.world) {
                        self.play.take(step)?;
                    }
                }
            }
            looked = (looked + 1) % LOOK_EVERY;
            let next = Fifo.choose(self.play.world.agenda());
            let Some(step) = next.filter(|_| self.play.world.now() < end) else {
                if self.is_beyond_repair() {
                    return Ok(false);
                }
                let missing = format!("{missing}; {}", describe_servers(&self.play.world));
                return Err(Failure::Stuck { waited_ms, missing });
            };
            self.play.take(step)?;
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
    let mut states = whom::members(world).map(|(sid, node)| {
        let process = node.process()?;
        let view = world.view(sid)?;
        let config = &process.membership().ensemble;
        view.serving.then(|| (view.last_applied, view.leader, process.database(), config))
    });
    let Some(Some((zxid, leader, state, config))) = states.next() else { return false };
    states.all(|other| {
        other.is_some_and(|(other_zxid, other_leader, other_state, other_config)| {
            // Each server exposes its own active configuration, which the digest excludes.
            let is_same = match other_config == config {
                true => other_state == state,
                false => other_state.tree.digest() == state.tree.digest(),
            };
            (other_zxid, other_leader) == (zxid, leader) && is_same
        })
    })
}
