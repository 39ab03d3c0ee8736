//! Minimizes a failing schedule to fewer steps, fewer hosts and a simpler configuration.
//!
//! This is delta debugging (Zeller and Hildebrandt, 2002): ever smaller chunks of steps are removed
//! as long as the same invariant fails first. Steps that become impossible are skipped. For
//! failures that appear only after healing (E5, E6, stuck, lost), each candidate schedule is
//! followed by its own healing phase.

use zablab_core::sorted::SortedSet;

use super::Failure;
use super::coverage::{Coverage, unexpected_stop};
use super::execution::Execution;
use super::fault_phase::FuzzReport;
use super::healing::Healing;
use super::portable_step::PortableStep;
use super::schedule::{Schedule, first_violation};
use crate::script::syntax::ast::Given;
use crate::simulation::fault::Fault;
use crate::simulation::ids::Host;
use crate::simulation::step::Step;
use crate::simulation::world::World;

/// The maximum number of replays while shrinking one schedule.
const REPLAYS_MAX: u64 = 20_000;
/// The maximum number of steps across all replays, which takes a few seconds.
const STEPS_MAX: u64 = 2_000_000;
/// The step limit when each replay includes a healing phase, which dominates its length.
const HEALED_STEPS_MAX: u64 = 20_000_000;
/// The number of world checkpoints along the schedule from which replays can start.
const CHECKPOINTS: usize = 32;

/// A minimized failing schedule.
#[derive(Clone, Debug)]
pub struct ShrinkResult {
    /// The shortest schedule found whose failure has the same name as the original.
    pub schedule: Schedule,
    /// The failure that the schedule produces.
    pub failure: Failure,
    /// The number of trailing steps that form the healing phase, if the failure needs one.
    pub healing: usize,
}

/// Minimizes the schedule of a failed run. Returns `None` if the run did not fail.
pub fn shrink(report: &FuzzReport) -> Option<ShrinkResult> {
    let failure = report.failure.clone()?;
    let shrinker = if depends_on_every_step(&report.schedule) {
        None
    } else {
        Shrinker::new(report, &failure)
    };
    let Some(mut shrinker) = shrinker else {
        return Some(ShrinkResult { schedule: report.schedule.clone(), failure, healing: 0 });
    };

    // Large parts go first, because every later replay is then shorter.
    shrinker.remove_hosts();
    shrinker.remove_step_kinds();
    let mut size = shrinker.portable_steps.len() / 2;
    while size > 1 {
        shrinker.remove_chunks(size);
        size /= 2;
    }
    shrinker.simplify_config();
    while shrinker.remove_chunks(1) {
        shrinker.remove_hosts();
    }
    shrinker.simplify_config();

    let given = shrinker.given;
    let mut steps = shrinker.steps;
    let healing = shrinker.healing_steps.len();
    steps.extend(shrinker.healing_steps);
    Some(ShrinkResult { schedule: Schedule { given, steps }, failure: shrinker.failure, healing })
}

/// Returns true if removing a step could make a correct ensemble fail. Changing a member list is
/// safe only in certain states and without delayed messages, and so is restoring a backup.
fn depends_on_every_step(schedule: &Schedule) -> bool {
    let mut faults = schedule.steps.iter().filter_map(Step::fault);
    faults.any(|fault| matches!(fault, Fault::ZooCfg { .. } | Fault::RestoreDisk { .. }))
}

struct Shrinker {
    given: Vec<Given>,
    portable_steps: Vec<PortableStep>,
    /// The concrete steps that correspond to `portable_steps`.
    steps: Vec<Step>,
    /// World checkpoints with their step counts. The first is the initial world.
    checkpoints: Vec<(usize, World)>,
    /// The healing phase, if the failure appears only during healing.
    healing: Option<Healing>,
    healing_steps: Vec<Step>,
    /// The total number of steps, including the healing phase.
    total_steps: usize,
    /// The current failure. The kind of failure stays the same during shrinking.
    failure: Failure,
    replays: u64,
    steps_replayed: u64,
}

impl Shrinker {
    /// Creates a shrinker. Returns `None` if the failure does not reproduce.
    fn new(report: &FuzzReport, failure: &Failure) -> Option<Shrinker> {
        let schedule = &report.schedule;
        let needs_healing = match failure {
            Failure::Broken(violation) => violation.invariant.is_liveness(),
            Failure::Gone { .. } => false,
            Failure::Stuck { .. } | Failure::Lost { .. } => true,
        };
        let healing = if needs_healing { report.healing.clone() } else { None };
        let from = healing.as_ref().map_or(schedule.steps.len(), |healing| healing.from);
        let mut shrinker = Shrinker {
            given: schedule.given.clone(),
            portable_steps: Vec::new(),
            steps: Vec::new(),
            checkpoints: Vec::new(),
            healing,
            healing_steps: Vec::new(),
            total_steps: schedule.steps.len(),
            failure: failure.clone(),
            replays: 0,
            steps_replayed: 0,
        };

        let mut world = schedule.headless_world();
        for step in &schedule.steps[..from] {
            shrinker.portable_steps.push(PortableStep::from_step(&world, step));
            world.execute(step);
        }

        let given = schedule.given.clone();
        let portable_steps = shrinker.portable_steps.clone();
        if shrinker.try_with_config(given, portable_steps) { Some(shrinker) } else { None }
    }

    fn is_budget_exhausted(&self) -> bool {
        let most = if self.healing.is_some() { HEALED_STEPS_MAX } else { STEPS_MAX };
        self.replays >= REPLAYS_MAX || self.steps_replayed >= most
    }

    /// Replays a candidate from a new initial configuration. If the same failure occurs, the steps
    /// executed up to it become the current schedule.
    fn try_with_config(&mut self, given: Vec<Given>, portable_steps: Vec<PortableStep>) -> bool {
        let world = Schedule { given: given.clone(), steps: Vec::new() }.headless_world();
        let checkpoints = vec![(0, world)];
        let before = std::mem::replace(&mut self.checkpoints, checkpoints);
        let same = self.try_candidate(&portable_steps, 0);
        if same {
            self.given = given
        } else {
            self.checkpoints = before
        }
        same
    }

    /// Replays a candidate from the current initial configuration. Its first `common` steps must
    /// match the current schedule.
    fn try_candidate(&mut self, portable_steps: &[PortableStep], common: usize) -> bool {
        if self.is_budget_exhausted() {
            return false;
        }
        self.replays += 1;

        let mut usable = self.checkpoints.iter().filter(|(position, _)| *position <= common);
        let Some((begin, world)) = usable.next_back() else { return false };
        let begin = *begin;
        let mut world = world.clone();
        let mut taken = portable_steps[..begin].to_vec();
        let mut steps = self.steps[..begin].to_vec();
        let mut found = None;

        for portable in &portable_steps[begin..] {
            let Some(step) = portable.step(&world) else { continue };
            let events = world.execute(&step);
            self.steps_replayed += 1;
            taken.push(portable.clone());
            steps.push(step);
            found = first_violation(&world).or_else(|| unexpected_stop(&world, &events));
            if found.is_some() {
                break;
            }
        }

        let mut healing_steps = Vec::new();
        let found = match (found, &self.healing) {
            (Some(found), _) => Some(found),
            (None, None) => world.finish().first().cloned().map(Failure::Broken),
            (None, Some(healing)) => {
                let coverage = Coverage::new(world.config());
                let mut execution = Execution::new(world, coverage);
                // Some bugs keep servers so busy that healing would take millions of steps.
                let failure = healing
                    .run_healing(&mut execution, self.total_steps.saturating_sub(steps.len()))
                    .err();
                healing_steps = execution.steps;
                self.steps_replayed += healing_steps.len() as u64;
                failure
            }
        };

        let Some(found) = found.filter(|found| found.name() == self.failure.name()) else {
            return false;
        };

        self.total_steps = steps.len() + healing_steps.len();
        self.portable_steps = taken;
        self.steps = steps;
        self.healing_steps = healing_steps;
        self.failure = found;
        self.checkpoints.retain(|(position, _)| *position <= common);
        true
    }

    /// Takes world checkpoints at regular intervals along the schedule.
    fn take_checkpoints(&mut self) {
        self.checkpoints.truncate(1);
        let Some((_, world)) = self.checkpoints.first() else { return };
        let mut world = world.clone();
        let every = (self.steps.len() / CHECKPOINTS).max(1);
        for (position, step) in (1..).zip(&self.steps) {
            world.execute(step);
            self.steps_replayed += 1;
            if position % every == 0 {
                self.checkpoints.push((position, world.clone()));
            }
        }
    }

    /// Tries to remove chunks of `size` steps, starting at the end because later steps depend on
    /// earlier ones. Returns true if any chunk was removed.
    fn remove_chunks(&mut self, size: usize) -> bool {
        self.take_checkpoints();
        let mut has_shrunk = false;
        let mut end = self.portable_steps.len();
        while end > 0 && !self.is_budget_exhausted() {
            let begin = end.saturating_sub(size);
            let mut portable_steps = self.portable_steps.clone();
            portable_steps.drain(begin..end);
            if self.try_candidate(&portable_steps, begin) {
                has_shrunk = true;
            }
            end = begin.min(self.portable_steps.len());
        }
        has_shrunk
    }

    /// Tries to remove the steps of all clients together, and then those of each host.
    fn remove_hosts(&mut self) {
        let mut hosts = SortedSet::new();
        for portable in &self.portable_steps {
            match portable {
                PortableStep::RouteOp(route, _) => hosts.extend([route.opener, route.acceptor]),
                PortableStep::Plain(Step::Act { client, .. }) => {
                    _ = hosts.insert(Host::Client(*client))
                }
                PortableStep::Plain(_) | PortableStep::LoseSectors { .. } => {}
            }
        }

        let start = self.checkpoints.first().map(|(_, world)| world);
        let servers = start.into_iter().flat_map(World::nodes);
        hosts.extend(servers.map(|(sid, _)| Host::Server(sid)));

        let clients: Vec<Host> =
            hosts.iter().filter(|host| matches!(host, Host::Client(_))).copied().collect();
        let groups = [clients].into_iter().chain(hosts.into_iter().map(|host| vec![host]));
        for group in groups {
            let stays =
                |portable: &&PortableStep| !group.iter().any(|host| portable.involves(*host));
            let portable_steps: Vec<PortableStep> =
                self.portable_steps.iter().filter(stays).cloned().collect();
            if portable_steps.len() < self.portable_steps.len() {
                self.try_candidate(&portable_steps, 0);
            }
        }
    }

    /// Tries to remove all steps of each kind, one kind at a time.
    fn remove_step_kinds(&mut self) {
        let kinds: SortedSet<String> = self.portable_steps.iter().map(step_variant_name).collect();
        for name in kinds {
            let portable_steps: Vec<PortableStep> = self
                .portable_steps
                .iter()
                .filter(|portable| step_variant_name(portable) != name)
                .cloned()
                .collect();
            self.try_candidate(&portable_steps, 0);
        }
    }

    /// Tries to remove each optional line of the initial configuration.
    fn simplify_config(&mut self) {
        let mut position = 0;
        while position < self.given.len() {
            let needed = matches!(
                self.given[position],
                Given::Servers(_)
                    | Given::Standalone
                    | Given::Clients(_)
                    | Given::Seed(_)
                    | Given::Bug(_)
            );
            // These lines select the fault model, and make it safe to wipe a voter.
            let bounds_faults = match &self.given[position] {
                Given::Revision(_) => self.checkpoints[0].1.config().timing.has_extended_faults(),
                given => {
                    matches!(given, Given::Autocreate(_) | Given::Defaults(_) | Given::Log { .. })
                }
            };
            // A latency is invalid without its sites.
            let is_referenced = matches!(self.given[position], Given::Site(..))
                && self.given.iter().any(|given| matches!(given, Given::Latency(..)));
            let needed = needed || bounds_faults || is_referenced;

            let mut given = self.given.clone();
            given.remove(position);
            if needed || !self.try_with_config(given, self.portable_steps.clone()) {
                position += 1;
            }
        }
    }
}

/// Returns the variant name of a step.
fn step_variant_name(portable: &PortableStep) -> String {
    let text = match portable {
        PortableStep::RouteOp(_, what) => format!("{what:?}"),
        PortableStep::Plain(Step::Fault(fault)) => format!("{:?}", *fault),
        PortableStep::LoseSectors { fault, .. } => {
            format!("{fault:?}")
        }
        PortableStep::Plain(step) => format!("{step:?}"),
    };
    text.split(' ').next().unwrap_or_default().to_owned()
}
