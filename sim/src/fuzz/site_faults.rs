//! Sites, site-wide faults and fault durations for the fuzzer.
//!
//! They are enabled by name and use their own random numbers, so that every seed keeps the schedule
//! that it has without them.

use zablab_core::prng::Prng;
use zablab_core::types::ServerId;

use super::FuzzParams;
use super::coverage::{Coverage, Kind};
use super::random::one_in;
use crate::script::syntax::actions::traits::ActionTraits;
use crate::script::syntax::ast::{Given, ServerSelector, SiteName};
use crate::script::{Action, faults_of};
use crate::simulation::fault::{CrashOutcome, Fault};
use crate::simulation::step::Step;
use crate::simulation::world::World;

/// Separates this generator's sequence from that of the run's main generator.
const SEED_MASK: u64 = 0x5173_5173_5173_5173;
const SITE_NAMES: [&str; 3] = ["a", "b", "c"];
/// A step starts a site-wide fault with probability 1/N.
const SITE_FAULT_ONE_IN: u64 = 400;
/// The longest fault duration in ticks. It exceeds every generated `syncLimit`.
const DURATION_MAX_TICKS: u64 = 8;

/// Generates sites, the faults that affect a whole site, and the durations of faults.
#[derive(Clone, Debug)]
pub(super) struct SiteFaults {
    prng: Prng,
    has_sites: bool,
    has_durations: bool,
    /// The remaining steps of a site-wide fault, in reverse order.
    queued: Vec<Step>,
}

impl SiteFaults {
    /// A rolling restart tolerates only its own faults, so it disables sites and durations.
    pub(super) fn new(plan: &FuzzParams, is_rolling_restart: bool) -> SiteFaults {
        SiteFaults {
            prng: Prng::new(plan.seed ^ SEED_MASK),
            has_sites: plan.faults.contains(Kind::Sites) && !is_rolling_restart,
            has_durations: plan.faults.contains(Kind::Durations) && !is_rolling_restart,
            queued: Vec::new(),
        }
    }

    /// Distributes the servers over two or three sites, with a latency for each pair.
    pub(super) fn initial_config(&mut self, servers: u32) -> Vec<Given> {
        if !self.has_sites {
            return Vec::new();
        }

        let count = (2 + self.prng.below(2) as usize).min(servers as usize);
        let name = |index: usize| SiteName(SITE_NAMES[index].to_owned());
        let mut given = Vec::new();
        for (a, b) in (0..count).flat_map(|a| (0..a).map(move |b| (a, b))) {
            given.push(Given::Latency(name(b), name(a), 1000 + self.prng.below(40_000)));
        }

        for site in 0..count {
            let ids = (1..=i64::from(servers)).skip(site).step_by(count).map(ServerId);
            let members = ServerSelector::List(ids.map(|sid| (sid, sid)).collect());
            given.push(Given::Site(name(site), members));
        }
        given
    }

    /// Randomly returns the next step of a site's power failure or isolation.
    pub(super) fn next_step(&mut self, world: &World, coverage: &mut Coverage) -> Option<Step> {
        if self.has_sites && self.queued.is_empty() && one_in(&mut self.prng, SITE_FAULT_ONE_IN) {
            let names = world.config().sites.names();
            let name = names.get(self.prng.below(names.len() as u64) as usize)?;
            let site = ServerSelector::Site(SiteName(name.clone()));
            let action = match self.prng.below(2) {
                0 => Action::PowerOff(site, CrashOutcome::NOTHING),
                _ => Action::Isolate(site),
            };

            let duration = self.draw_duration(world, coverage);
            let faults = faults_of(&action, world).ok()?;
            self.queued =
                faults.into_iter().rev().map(|it| Step::fault_for(it, duration)).collect();
            coverage.increment(Kind::Sites);
        }
        self.queued.pop()
    }

    /// Returns the step that injects a fault, with a random duration if the fault can have one.
    pub(super) fn step_for(&mut self, fault: Fault, world: &World, hits: &mut Coverage) -> Step {
        let can_end = ActionTraits::of_fault(fault).takes_duration;
        let duration = if can_end { self.draw_duration(world, hits) } else { None };
        Step::fault_for(fault, duration)
    }

    /// Returns a duration in µs for every second fault.
    fn draw_duration(&mut self, world: &World, coverage: &mut Coverage) -> Option<u64> {
        if !self.has_durations || one_in(&mut self.prng, 2) {
            return None;
        }
        coverage.increment(Kind::Durations);
        let tick_ms = u64::from(world.config().timing.tick_time_ms);
        Some(1000 * (1 + self.prng.below(DURATION_MAX_TICKS * tick_ms)))
    }
}
