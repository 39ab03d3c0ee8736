//! Derives a run's fault mix, fault rates and timing from its seed (swarm testing).
//!
//! Each seed disables a random subset of the faults and randomizes the rates of the rest, because a
//! run with every fault enabled rarely exercises any of them deeply.
//!
//! A seed's schedule depends on the order in which random numbers are drawn, here and in the
//! submodules. That is why some numbers are drawn even if they turn out not to be needed.

mod fault_builder;
mod fault_mix;
mod initial_config;

use zablab_core::injected_bugs::Bug;
use zablab_core::prng::Prng;
use zablab_core::types::ServerId;

use super::FuzzParams;
use super::coverage::{Coverage, Kind};
use super::random::one_in;
use super::rolling_restart::RollingRestart;
use crate::simulation::fault::Fault;
use crate::simulation::world::World;
use fault_builder::{FaultBuilder, lose_sectors};
use fault_mix::{FaultKind, FaultMix};

/// A run performs rolling membership changes with probability 1/N.
const ROLLING_RESTART_ONE_IN: u64 = 6;
/// The faults allowed during a rolling restart: crashes, connection resets and slow disks.
const ROLLING_RESTART_FAULTS: [FaultKind; 4] =
    [FaultKind::Crash, FaultKind::Start, FaultKind::Reset, FaultKind::SlowDisk];
/// While a log is being truncated, its disk fails with probability 1/N per step.
const TRUNCATE_FAILS_ONE_IN: u64 = 40;
/// A server that is writing several log sectors loses power with probability 1/N per step.
const HOLE_ONE_IN: u64 = 60;

/// The randomized fault configuration of one run.
#[derive(Clone, Debug)]
pub(super) struct Swarm {
    /// The number of steps in the fault phase.
    pub(super) fault_phase_steps: u64,
    /// A step is a fault with probability 1/N.
    fault_one_in: u64,
    mix: FaultMix,
    /// A fault targets the leader with probability 1/N, and a synchronizing server equally often.
    targeted_one_in: u64,
    starts_all_servers: bool,
    has_clock_skew: bool,
    /// Set if the ensemble grows and shrinks through rolling restarts.
    rolling_restart: Option<RollingRestart>,
    /// The remaining parts of a compound fault, as a stack: the last one is injected next.
    queued_faults: Vec<Fault>,
}

impl Swarm {
    pub(super) fn generate(prng: &mut Prng, params: &FuzzParams) -> Swarm {
        let mut mix = FaultMix::generate(prng, params.faults);
        let rolling_restart = generate_rolling_restart(prng, params);
        let mut fault_phase_steps = 800 + prng.below(400 * u64::from(params.servers));

        if rolling_restart.is_some() {
            mix.retain(|kind| ROLLING_RESTART_FAULTS.contains(&kind));
            // Membership changes run sequentially, so they need more steps.
            fault_phase_steps *= 6;
        }

        Swarm {
            fault_phase_steps,
            fault_one_in: prng.pick(&[20, 40, 80, 160]),
            mix,
            targeted_one_in: prng.pick(&[2, 4, 1000]),
            starts_all_servers: !one_in(prng, 3),
            has_clock_skew: one_in(prng, 2) && params.faults.contains(Kind::SkewClock),
            rolling_restart,
            queued_faults: Vec::new(),
        }
    }

    /// Returns the servers to start initially: all of them, or a random subset.
    pub(super) fn initial_servers(&self, prng: &mut Prng, servers: &[ServerId]) -> Vec<ServerId> {
        let mut started = servers.to_vec();
        started.retain(|sid| match &self.rolling_restart {
            Some(rolling_restart) => rolling_restart.is_initial_member(*sid),
            None => self.starts_all_servers || one_in(prng, 2),
        });
        started
    }

    /// Disables the faults that can leave a hole in a log. A hole can cause a wrong checksum,
    /// which prevents startup.
    pub(super) fn disable_log_holes(&mut self) {
        self.mix.retain(|kind| !matches!(kind, FaultKind::LoseSectors | FaultKind::FailDisk));
    }

    /// Returns true if steps must run in due order, without random reordering.
    pub(super) fn requires_timely_delivery(&self) -> bool {
        self.rolling_restart.is_some()
    }

    /// Returns true until a rolling restart has reached every server.
    pub(super) fn is_changing_members(&self) -> bool {
        match &self.rolling_restart {
            Some(restart) => restart.is_in_progress() || !self.queued_faults.is_empty(),
            None => false,
        }
    }

    /// Randomly returns the next fault, or `None` if this step has none.
    pub(super) fn next_fault(
        &mut self,
        prng: &mut Prng,
        world: &World,
        coverage: &mut Coverage,
    ) -> Option<Fault> {
        if self.queued_faults.is_empty() {
            self.queued_faults = self.generate_faults(prng, world, coverage);
        }
        self.queued_faults.pop()
    }

    /// Drops the rest of a compound fault, whose preconditions another fault may have changed.
    pub(super) fn cancel_queued_faults(&mut self) {
        self.queued_faults.clear();
    }

    /// Returns the parts of the fault that begins at this step, as a stack. Most steps have none.
    fn generate_faults(
        &mut self,
        prng: &mut Prng,
        world: &World,
        coverage: &mut Coverage,
    ) -> Vec<Fault> {
        if let Some(rolling_restart) = &mut self.rolling_restart
            && let Some(faults) = rolling_restart.next(prng, world)
        {
            return faults;
        }
        if let Some(fault) = self.interrupt_disk_operation(prng, world) {
            return vec![fault];
        }

        // If nothing is scheduled, only a fault can make the run continue.
        if !world.event_queue().is_empty() && !one_in(prng, self.fault_one_in) {
            return Vec::new();
        }
        let Some(kind) = self.mix.draw(prng) else { return Vec::new() };

        let faults = FaultBuilder::new(self, prng, world).build(kind).unwrap_or_default();
        if let FaultKind::Action(name) = kind
            && !faults.is_empty()
        {
            coverage.increment(Kind::Drawn(name));
        }
        faults
    }

    /// Sometimes returns a fault for a disk operation that is too rare and brief to be hit by
    /// chance: a truncation of the log, or a write of several of its sectors.
    fn interrupt_disk_operation(&self, prng: &mut Prng, world: &World) -> Option<Fault> {
        if let Some((server, _)) = world.nodes().find(|(_, node)| node.is_truncating())
            && self.mix.contains(FaultKind::FailDisk)
            && one_in(prng, TRUNCATE_FAILS_ONE_IN)
        {
            return Some(Fault::FailDisk { server });
        }

        if self.mix.contains(FaultKind::LoseSectors)
            && let Some((server, _)) =
                world.nodes().find(|(_, node)| node.disk().is_writing_several_log_sectors())
            && one_in(prng, HOLE_ONE_IN)
        {
            return Some(lose_sectors(prng, server));
        }
        None
    }
}

/// Decides whether the run changes its membership by rolling restarts.
fn generate_rolling_restart(prng: &mut Prng, params: &FuzzParams) -> Option<RollingRestart> {
    if params.servers <= 2 || !params.faults.contains(Kind::ZooCfg) {
        return None;
    }

    // M50 shows only while the servers' member lists differ.
    if params.bugs.has(Bug::UnlistedPeersRejected) || one_in(prng, ROLLING_RESTART_ONE_IN) {
        Some(RollingRestart::generate(prng, params.servers))
    } else {
        None
    }
}
