//! Runs one schedule: chooses each step of its fault phase, and then heals the ensemble.

use zablab_core::config::Defaults;
use zablab_core::prng::Prng;
use zablab_core::types::ServerId;

use super::backlogs::Backlogs;
use super::coverage::Coverage;
use super::execution::Execution;
use super::healing::Healing;
use super::incidents::{Demand, Incidents};
use super::reconnects::Reconnects;
use super::schedule::Schedule;
use super::site_faults::SiteFaults;
use super::swarm::Swarm;
use super::voter_wipes::VoterWipes;
use super::workload::{self, RequestSource, Workload};
use super::{Failure, FuzzParams, standalone};
use crate::script::syntax::ast::Given;
use crate::simulation::fault::Fault;
use crate::simulation::scheduler::{Fifo, Random};
use crate::simulation::step::Step;
use crate::simulation::world::World;

/// The result of a fuzzer run.
#[derive(Clone, Debug)]
pub struct FuzzReport {
    /// The parameters of the run.
    pub plan: FuzzParams,
    /// The initial configuration and the executed steps.
    pub schedule: Schedule,
    /// The coverage counters of the run.
    pub coverage: Coverage,
    /// The first failure, if any.
    pub failure: Option<Failure>,
    /// The start of the healing phase, if the run reached it.
    pub(crate) healing: Option<Healing>,
}

/// Runs one schedule to completion or to its first failure.
pub fn run(plan: FuzzParams) -> FuzzReport {
    run_with_settings(plan, &[])
}

/// Runs one schedule in which `settings` override the generated configuration.
pub fn run_with_settings(plan: FuzzParams, settings: &[Given]) -> FuzzReport {
    run_with_filter(plan, settings, |_| true)
}

/// Runs one schedule in which `settings` override the generated configuration, and which skips the
/// steps that `filter` rejects.
pub(crate) fn run_with_filter(
    plan: FuzzParams,
    settings: &[Given],
    filter: fn(&Step) -> bool,
) -> FuzzReport {
    let (mut run, given) = FuzzRun::new(&plan, settings);
    run.execution.filter = filter;
    let mut failure = run.run_fault_phase().err();
    let mut healing = None;
    if failure.is_none() {
        let begin = healing.insert(run.healing());
        failure = begin.run_healing(&mut run.execution, usize::MAX).err();
    }
    let schedule = Schedule { given, steps: run.execution.steps };
    FuzzReport { plan, schedule, coverage: run.execution.coverage, failure, healing }
}

/// Runs one schedule with other client requests and additional `settings`, for an external checker.
/// The run continues after a failure. Returns the final world, which has the clients' histories.
pub fn run_with_requests(plan: FuzzParams, settings: &[Given], requests: RequestSource) -> World {
    let (mut run, _) = FuzzRun::new(&plan, settings);
    run.load.replace_requests(requests);
    run.execution.ignores_failures = true;
    // The external checker gives the verdict.
    let _ = run
        .run_fault_phase()
        .and_then(|()| run.healing().run_healing(&mut run.execution, usize::MAX));
    run.execution.world
}

struct FuzzRun {
    execution: Execution,
    prng: Prng,
    scheduler: Random,
    swarm: Swarm,
    site_faults: SiteFaults,
    incidents: Incidents,
    reconnects: Reconnects,
    backlogs: Backlogs,
    voter_wipes: VoterWipes,
    load: Workload,
}

impl FuzzRun {
    /// Creates a run, and returns it with its initial configuration.
    fn new(plan: &FuzzParams, settings: &[Given]) -> (FuzzRun, Vec<Given>) {
        let is_standalone = standalone::is_chosen(plan);
        let plan = &if is_standalone { standalone::limit_faults(plan) } else { *plan };

        let mut prng = Prng::new(plan.seed);
        let mut swarm = Swarm::generate(&mut prng, plan);
        let mut load = Workload::generate(&mut prng, plan);
        let mut given = swarm.initial_config(&mut prng, plan);
        if is_standalone {
            standalone::configure(&mut given);
            load.use_standalone_server();
        }
        let reconnects = Reconnects::new(plan, swarm.requires_timely_delivery());

        // An incident may change the configuration, and restricts the other generators.
        let mut incidents = Incidents::new(plan, swarm.requires_timely_delivery(), &mut given);
        if let Some(ticks) = incidents.session_timeout_ticks() {
            load.timeout_ticks = ticks;
        }
        if incidents.disables_voters() {
            swarm.disable_log_holes();
        }

        let mut site_faults = SiteFaults::new(plan, swarm.requires_timely_delivery());
        given.extend(site_faults.initial_config(plan.servers));
        let has_other_plan = incidents.is_planned() || swarm.requires_timely_delivery();
        let mut backlogs = Backlogs::new(plan, has_other_plan);
        given.extend(backlogs.initial_config(&given));
        let mut voter_wipes = VoterWipes::new(plan, has_other_plan);
        given.extend(voter_wipes.initial_config(plan.servers));
        if plan.defaults != Defaults::ZooKeeper {
            given.push(Given::Defaults(plan.defaults));
        }
        given.extend_from_slice(settings);
        given.push(Given::Clients(load.names()));

        let scheduler = Random::new(prng.next_u64());
        let world = Schedule { given: given.clone(), steps: Vec::new() }.headless_world();
        let coverage = Coverage::new(world.config());
        let execution = Execution::new(world, coverage);
        let run = FuzzRun {
            execution,
            prng,
            scheduler,
            swarm,
            site_faults,
            incidents,
            reconnects,
            backlogs,
            voter_wipes,
            load,
        };
        (run, given)
    }

    /// Runs the fault phase, which mixes client operations with faults.
    fn run_fault_phase(&mut self) -> Result<(), Failure> {
        let servers: Vec<ServerId> = self.execution.world.nodes().map(|(sid, _)| sid).collect();
        for fault in self.incidents.initial_faults() {
            self.execution.apply(Step::from(fault))?;
        }
        for server in self.swarm.initial_servers(&mut self.prng, &servers) {
            self.execution.apply(Step::from(Fault::Start { server }))?;
        }
        for step in self.reconnects.configure_clients(&mut self.load) {
            self.execution.apply(step)?;
        }
        for step in self.load.connect_all(&mut self.prng, &self.execution.world) {
            self.execution.apply(step)?;
        }

        while self.execution.world.steps() < self.swarm.fault_phase_steps
            || self.incidents.is_active()
            || self.swarm.is_changing_members()
        {
            // No step is scheduled while all servers are down. A later iteration may restart a
            // server.
            if let Some(step) = self.next_step() {
                self.execution.apply(step)?;
            }
            if self.voter_wipes.ends_fault_phase() {
                break;
            }
        }
        Ok(())
    }

    /// Returns the healing phase that begins at the current step.
    fn healing(&self) -> Healing {
        let from = self.execution.steps.len();
        let load = self.load.clone();
        Healing { from, load, awaits_expiry: self.incidents.awaits_expiry() }
    }

    /// Chooses a fault, a client operation or a scheduled step.
    fn next_step(&mut self) -> Option<Step> {
        let Execution { world, events, coverage, .. } = &mut self.execution;
        let demand = self.incidents.next(world, events, coverage);
        if let Demand::Fault(fault) = demand {
            self.swarm.cancel_queued_faults();
            return Some(Step::from(fault));
        }

        if let Some(step) = self.voter_wipes.next_step(world, coverage) {
            return Some(step);
        }

        let is_calm = self.incidents.is_calm();
        if !is_calm {
            let fault = self.swarm.next_fault(&mut self.prng, world, coverage);
            let step = match fault.filter(|fault| self.incidents.allows(*fault)) {
                Some(fault) => Some(self.site_faults.step_for(fault, world, coverage)),
                None => self.site_faults.next_step(world, coverage),
            };
            if step.is_some() {
                return step;
            }
        }

        if let Some(step) = self.reconnects.next_step(world, &mut self.load, !is_calm) {
            return Some(step);
        }

        if let Some(step) = self.backlogs.next_step(world, &mut self.load, coverage) {
            return Some(step);
        }

        let operation = match demand {
            Demand::Writes => self.load.next_write(&mut self.prng, world),
            Demand::Reads => self.load.next_read(&mut self.prng, world),
            Demand::WritesAndSyncs => self.load.next_write_or_sync(&mut self.prng, world),
            Demand::Nothing => self.load.next_operation(&mut self.prng, world),
            Demand::Request(client) => Some(self.load.next_request(&mut self.prng, world, client)),
            Demand::Write(client) => self.load.next_root_write(client),
            Demand::Disconnect(client) => Some(workload::disconnect(client)),
            Demand::NoRequests | Demand::Fault(_) => None,
        };

        if operation.is_some() {
            operation
        } else if is_calm || self.swarm.requires_timely_delivery() {
            Fifo.next_step(world.event_queue())
        } else {
            self.scheduler.next_step(world.event_queue())
        }
    }
}
