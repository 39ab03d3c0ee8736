//! Wipes a voter at any moment, which only the real server's defaults survive.
//!
//! This generator uses its own random numbers, so that every seed keeps its other faults.

use zablab_core::prng::Prng;
use zablab_core::types::{Epoch, ServerId};

use super::FuzzParams;
use super::coverage::{Coverage, WIPE_VOTER};
use super::random::{one_in, pick};
use crate::simulation::fault::{CrashOutcome, Fault};
use crate::simulation::step::Step;
use crate::simulation::world::World;

/// Separates this generator's sequence from that of the run's main generator.
const SEED_MASK: u64 = 0xe397_e397_e397_e397;
/// A step wipes a voter with probability 1/N.
const WIPE_ONE_IN: u64 = 100;
/// With fewer voters, the others do not form a quorum.
const VOTERS_MIN: usize = 3;

/// Generates the wipes of one run.
#[derive(Clone, Debug)]
pub(super) struct VoterWipes {
    prng: Prng,
    is_enabled: bool,
    /// The remaining faults of a wipe, in reverse order.
    queued: Vec<Fault>,
}

impl VoterWipes {
    /// An incident or a rolling restart has its own plan for which voters may fail.
    pub(super) fn new(plan: &FuzzParams, has_other_plan: bool) -> VoterWipes {
        VoterWipes {
            prng: Prng::new(plan.seed ^ SEED_MASK),
            is_enabled: plan.faults.contains(WIPE_VOTER) && !has_other_plan,
            queued: Vec::new(),
        }
    }

    /// Returns the next step of a wipe, or `None` if this step has none.
    pub(super) fn next_step(&mut self, world: &World, coverage: &mut Coverage) -> Option<Step> {
        if self.is_enabled && self.queued.is_empty() && one_in(&mut self.prng, WIPE_ONE_IN) {
            let server = pick(&mut self.prng, &wipeable_voters(world))?;
            // Half of the servers return at once, while their peers still follow or count them.
            if one_in(&mut self.prng, 2) {
                self.queued.push(Fault::Start { server });
            }
            self.queued.push(Fault::Wipe { server });
            self.queued.push(Fault::Crash { server, keep: CrashOutcome::ALL });
            coverage.increment(WIPE_VOTER);
        }
        self.queued.pop().map(Step::from)
    }
}

/// Returns the voters that can be wiped. There are none unless all have a history. With
/// reconfiguration, a disk also holds the membership, which the operator must restore.
fn wipeable_voters(world: &World) -> Vec<ServerId> {
    let checker = world.checker();
    let epochs = |sid: &ServerId| checker.durable_epochs(*sid);
    let is_intact = |sid| epochs(sid).current > Epoch(0) && !checker.is_disk_damaged(*sid);
    let voters: Vec<ServerId> = world.config().voters().collect();
    if world.config().timing.reconfig || voters.len() < VOTERS_MIN || !voters.iter().all(is_intact)
    {
        return Vec::new();
    }

    // No rule can replace the lost promise for an epoch that no other voter has entered
    // (decision 9).
    let has_no_open_promise = |sid: &&ServerId| {
        voters.iter().any(|other| other != *sid && epochs(other).current >= epochs(sid).accepted)
    };
    voters.iter().filter(has_no_open_promise).copied().collect()
}
