//! Makes the clients reconnect as real libraries do, and at the worst time.
//!
//! Each client gets a random set of [traits](ReconnectTrait). In a *stall*, slow disks hold up a
//! client's writes and syncs while its connection is reset several times. A client that knows only
//! one server then resumes its session there, and the others move. This generator uses its own
//! random numbers.

use std::collections::VecDeque;
use std::sync::Arc;

use zablab_core::client::ReconnectTrait;
use zablab_core::prng::Prng;
use zablab_core::types::ServerId;

use super::FuzzParams;
use super::coverage::Kind;
use super::random::{one_in, pick};
use super::workload::Workload;
use crate::simulation::fault::Fault;
use crate::simulation::ids::{ClientId, Host};
use crate::simulation::op::ClientOp;
use crate::simulation::step::Step;
use crate::simulation::world::World;

/// Separates this generator's sequence from that of the run's main generator.
const SEED_MASK: u64 = 0x7ec0_77ec_7ec0_77ec;
/// A run keeps the default clients, and has no stalls, with probability 1/N.
const DEFAULT_CLIENTS_ONE_IN: u64 = 2;
/// A stall begins with probability 1/N per step.
const STALL_ONE_IN: u64 = 150;
/// The number of steps for which a stall waits for its client to reconnect.
const PATIENCE_STEPS: u64 = 150;

/// One stage of a stall.
#[derive(Clone, Copy, Debug)]
enum Stage {
    SetFsyncTime {
        server: ServerId,
        sync_us: u64,
    },
    Request(ClientId),
    Reset(ClientId),
    AwaitConnection(ClientId),
    /// Lets this many steps pass.
    Run(u64),
}

/// Generates the clients' traits and the stalls of one run.
#[derive(Clone, Debug)]
pub(super) struct Reconnects {
    prng: Prng,
    has_traits: bool,
    has_stalls: bool,
    stages: VecDeque<Stage>,
    /// The number of steps in the current stage so far.
    waited: u64,
}

impl Reconnects {
    /// A rolling restart needs timely steps, so it has no stalls.
    pub(super) fn new(plan: &FuzzParams, is_rolling_restart: bool) -> Reconnects {
        let mut prng = Prng::new(plan.seed ^ SEED_MASK);
        let has_traits = !one_in(&mut prng, DEFAULT_CLIENTS_ONE_IN);
        let has_faults = plan.faults.contains(Kind::Reset) && plan.faults.contains(Kind::SlowDisk);
        let has_stalls = has_traits && has_faults && !is_rolling_restart;
        Reconnects { prng, has_traits, has_stalls, stages: VecDeque::new(), waited: 0 }
    }

    /// Chooses each client's habits in the workload, and returns the steps that add its traits.
    pub(super) fn configure_clients(&mut self, load: &mut Workload) -> Vec<Step> {
        let mut steps = Vec::new();
        if !self.has_traits {
            return steps;
        }

        for client in load.regular_clients() {
            if one_in(&mut self.prng, 2) {
                load.limit_to_one_server(client);
            }
            if one_in(&mut self.prng, 2) {
                load.use_credentials(client);
            }
            // To a server, `WakeWatches` is `DropWatches`. Drawing it would change every schedule.
            for added in ReconnectTrait::ALL.iter().filter(|it| **it != ReconnectTrait::WakeWatches)
            {
                // Reused xids ask the most of a server.
                let odds = if *added == ReconnectTrait::RestartXids { 2 } else { 4 };
                if one_in(&mut self.prng, odds) {
                    steps.push(Step::Act { client, op: Arc::new(ClientOp::OnReconnect(*added)) });
                }
            }
        }
        steps
    }

    /// Returns the next step of a stall, or `None` if this step has none. A new stall begins only
    /// if `may_begin` is true.
    pub(super) fn next_step(
        &mut self,
        world: &World,
        load: &mut Workload,
        may_begin: bool,
    ) -> Option<Step> {
        if self.stages.is_empty()
            && self.has_stalls
            && may_begin
            && one_in(&mut self.prng, STALL_ONE_IN)
        {
            self.stages = generate_stall(&mut self.prng, world).unwrap_or_default();
        }

        let stage = *self.stages.front()?;
        let is_waiting = match stage {
            Stage::Run(steps) => self.waited < steps,
            Stage::AwaitConnection(client) => {
                self.waited < PATIENCE_STEPS && server_of(world, client).is_none()
            }
            Stage::SetFsyncTime { .. } | Stage::Request(_) | Stage::Reset(_) => false,
        };
        if is_waiting {
            self.waited += 1;
            return None;
        }

        self.waited = 0;
        self.stages.pop_front();
        match stage {
            Stage::SetFsyncTime { server, sync_us } => {
                Some(Step::from(Fault::SlowDisk { server, sync_us }))
            }
            Stage::Request(client) => Some(load.next_request(&mut self.prng, world, client)),
            Stage::Reset(client) => reset_connection(world, client),
            Stage::AwaitConnection(_) | Stage::Run(_) => None,
        }
    }
}

/// Returns the stages of a stall, or `None` if no client is connected.
fn generate_stall(prng: &mut Prng, world: &World) -> Option<VecDeque<Stage>> {
    let connected = world.clients().filter_map(|(id, _)| Some((id, server_of(world, id)?)));
    let (client, own_server) = pick(prng, &connected.collect::<Vec<_>>())?;

    // One slow disk keeps its server from applying a commit. All of them prevent the commit.
    let mut servers = vec![own_server];
    if !one_in(prng, 3) {
        servers = world.nodes().map(|(sid, _)| sid).collect();
    }
    let timing = &world.config().timing;
    let slow_us = 1000 * (100 + prng.below(u64::from(timing.tick_time_ms)));
    let set_fsync_times =
        |sync_us| servers.iter().map(move |&server| Stage::SetFsyncTime { server, sync_us });

    // Xids coincide only between connections that have carried few requests.
    let mut stages: VecDeque<Stage> = set_fsync_times(slow_us).collect();
    for _ in 0..2 + prng.below(3) {
        stages.extend((0..1 + prng.below(3)).map(|_| Stage::Request(client)));
        stages.extend([Stage::Run(prng.below(16)), Stage::Reset(client)]);
        // Requests that are made now wait in the client.
        if one_in(prng, 3) {
            stages.extend([Stage::Run(prng.below(6)), Stage::Request(client)]);
        }
        stages.extend([Stage::Run(4), Stage::AwaitConnection(client)]);
    }
    stages.push_back(Stage::Request(client));
    stages.extend(set_fsync_times(timing.sync_us));
    Some(stages)
}

/// Returns the step that resets a client's latest connection, if it has one.
pub(super) fn reset_connection(world: &World, client: ClientId) -> Option<Step> {
    let own = world.net().links().filter(|(_, link)| link.opener.host == Host::Client(client));
    own.last().map(|(link, _)| Step::from(Fault::Reset { link }))
}

/// Returns the read-write server that a client is connected to.
pub(super) fn server_of(world: &World, id: ClientId) -> Option<ServerId> {
    world.client(id)?.connected_server()
}

#[cfg(test)]
mod tests {
    use zablab_core::config::Defaults;
    use zablab_core::config::Revision;
    use zablab_core::sorted::SortedSet;
    use zablab_core::trace::Role;

    use crate::formats::zlab;
    use crate::fuzz;
    use crate::fuzz::fault_phase::{FuzzReport, run_with_filter};
    use crate::fuzz::{Failure, FaultSet, FuzzParams};
    use crate::invariants::Invariant;
    use crate::script::syntax::ast::Given;
    use zablab_core::injected_bugs::Bugs;

    /// These seeds have failed, so trying them first shortens the search.
    const LIKELY_SEEDS: [u64; 5] = [18, 16, 43, 50, 139];

    /// Returns the schedules that violate K7 in revision 3, whose servers forget the pending writes
    /// of a closed connection.
    fn wrong_replies(servers: u32) -> impl Iterator<Item = FuzzReport> {
        let settings = [Given::Revision(Revision::from_number(3).expect("a known revision"))];
        let faults: FaultSet = "reset,slow-disk".parse().expect("the fault names are valid");
        let bugs = Bugs::default();
        let seeds = LIKELY_SEEDS.into_iter().chain(1..=400);
        let plans = seeds.map(move |seed| FuzzParams {
            servers,
            seed,
            bugs,
            faults,
            defaults: Defaults::ZooKeeper,
        });
        plans.map(move |plan| run_with_filter(plan, &settings, |_| true)).filter(|report| {
            matches!(&report.failure, Some(Failure::Broken(it)) if it.invariant == Invariant::K7)
        })
    }

    /// Returns the role of the server that gave the wrong reply.
    fn role_at_fault(report: &FuzzReport) -> Role {
        let mut world = report.schedule.headless_world();
        for step in &report.schedule.steps {
            world.execute(step);
        }
        world.role(world.violations()[0].servers[0]).expect("the server is up")
    }

    #[test]
    fn finds_the_result_of_an_older_write_in_every_role() {
        let mut roles = SortedSet::new();
        for report in wrong_replies(4) {
            roles.insert(format!("{:?}", role_at_fault(&report)));
            if roles.len() == 3 {
                break;
            }
        }
        assert!(roles.iter().eq(["Following", "Leading", "Observing"]), "{roles:?}");
        assert!(wrong_replies(1).any(|report| role_at_fault(&report) == Role::Standalone));
    }

    #[test]
    fn a_shrunk_and_stored_schedule_keeps_the_trait_that_it_needs() {
        // The time to shrink a schedule grows quickly with its length.
        let shortest = wrong_replies(1).take(3).min_by_key(|report| report.schedule.steps.len());
        let report = shortest.expect("a schedule fails");
        let short = fuzz::shrink(&report).expect("the report has a failure").schedule;
        assert!(short.steps.len() * 2 < report.schedule.steps.len());

        let file = zlab::encode(&short.to_zlab().expect("schedule exports")).expect("encodes");
        let opened = crate::runs::open(&zlab::decode(&file).expect("decodes")).expect("run opens");
        assert!(opened.same);
        assert_eq!(opened.played.timeline.world().violations()[0].invariant, Invariant::K7);
    }
}
