//! Makes requests wait in a server's queues, while their sessions move and their znodes expire.
//!
//! With ZooKeeper's default limits, that takes thousands of requests. So a run of this generator
//! has limits down to 1. In a *backlog*, the leader's disk is slow, and one client pipelines
//! writes, reconnects, and uses a TTL znode and a container. It uses its own random numbers.

use std::collections::VecDeque;
use std::sync::Arc;

use bytes::Bytes;
use zablab_core::prng::Prng;
use zablab_core::trace::Role;
use zablab_core::types::ServerId;
use zablab_core::wire::client::{CreateMode, DeleteRequest, Request, SetDataRequest};

use super::FuzzParams;
use super::coverage::{BACKLOG, Coverage};
use super::random::{one_in, pick};
use super::reconnects::{reset_connection, server_of};
use super::workload::{self, Workload};
use crate::script::syntax::ast::Given;
use crate::simulation::client::Client;
use crate::simulation::fault::Fault;
use crate::simulation::ids::ClientId;
use crate::simulation::op::ClientOp;
use crate::simulation::step::Step;
use crate::simulation::world::World;

/// Separates this generator's sequence from that of the run's main generator.
const SEED_MASK: u64 = 0xbac1_0bac_10ba_c10b;
/// A backlog begins with probability 1/N per step.
const BACKLOG_ONE_IN: u64 = 60;
/// The number of steps for which a stage waits for its condition.
const PATIENCE_STEPS: u64 = 150;
/// The size of a write that counts toward a server's limit on bytes.
const LARGE_VALUE_LEN: usize = 5000;

/// A healthy disk logs at least this many transactions per tick. Each attempt to connect can open
/// and close a session, so the clients' retries alone would keep a slower disk overloaded.
const TXNS_PER_TICK_MIN: u64 = 16;

/// The znodes that the leader deletes by itself. No client reads them or their parent.
const PARENT: &str = "/expiring";
const LEASE: &str = "/expiring/lease";
const CONTAINER: &str = "/expiring/container";
const CHILD: &str = "/expiring/container/child";

/// One stage of a backlog.
#[derive(Clone, Debug)]
enum Stage {
    SetFsyncTime {
        server: ServerId,
        sync_us: u64,
    },
    /// A write that is always valid.
    Write,
    Request(Request),
    /// A line for zkCli, which is the only way to create a TTL znode or a container in a script.
    Command(String),
    /// Waits until the commands have finished.
    AwaitCommands,
    Reset,
    AwaitConnection,
    /// Lets this many steps pass.
    Run(u64),
}

/// Generates the limits and the backlogs of one run.
#[derive(Clone, Debug)]
pub(super) struct Backlogs {
    prng: Prng,
    is_enabled: bool,
    /// The client of the current backlog.
    client: ClientId,
    stages: VecDeque<Stage>,
    /// The number of steps in the current stage so far.
    waited: u64,
}

impl Backlogs {
    /// Incidents and rolling restarts expect a server to take their writes at the usual speed, so a
    /// run with one of them has no backlogs.
    pub(super) fn new(plan: &FuzzParams, has_other_plan: bool) -> Backlogs {
        Backlogs {
            prng: Prng::new(plan.seed ^ SEED_MASK),
            is_enabled: plan.faults.contains(BACKLOG) && !has_other_plan,
            client: ClientId(1),
            stages: VecDeque::new(),
            waited: 0,
        }
    }

    /// Returns the settings that the run needs besides `given`.
    pub(super) fn initial_config(&mut self, given: &[Given]) -> Vec<Given> {
        if !self.is_enabled {
            return Vec::new();
        }
        vec![
            Given::OutstandingLimit(self.prng.pick(&[1, 4, 16, 1000])),
            Given::BatchSize(self.prng.pick(&[1, 1, 2, 5]).max(least_batch_size(given))),
            Given::ExtendedTypes(true),
            Given::ContainerCheck(self.prng.pick(&[50_000, 200_000, 1_000_000])),
        ]
    }

    /// Returns the next step of a backlog, or `None` if this step has none.
    pub(super) fn next_step(
        &mut self,
        world: &World,
        load: &mut Workload,
        coverage: &mut Coverage,
    ) -> Option<Step> {
        if self.stages.is_empty() && self.is_enabled && one_in(&mut self.prng, BACKLOG_ONE_IN) {
            self.begin(world)?;
            coverage.increment(BACKLOG);
        }

        let client = self.client;
        let has_commands = |client: &Client| client.console.unfinished() > 0;
        let is_waiting = match self.stages.front()? {
            Stage::Run(steps) => self.waited < *steps,
            Stage::AwaitConnection => server_of(world, client).is_none(),
            Stage::AwaitCommands => world.client(client).is_some_and(has_commands),
            _ => false,
        };
        if is_waiting && self.waited < PATIENCE_STEPS {
            self.waited += 1;
            return None;
        }

        self.waited = 0;
        let op = match self.stages.pop_front()? {
            Stage::SetFsyncTime { server, sync_us } => {
                return Some(Step::from(Fault::SlowDisk { server, sync_us }));
            }
            Stage::Reset => return reset_connection(world, client),
            Stage::AwaitCommands | Stage::AwaitConnection | Stage::Run(_) => return None,
            Stage::Write => ClientOp::Request(load.create_permanent_znode()),
            Stage::Request(request) => ClientOp::Request(request),
            Stage::Command(line) => ClientOp::Cli(line),
        };
        Some(Step::Act { client, op: Arc::new(op) })
    }

    /// Generates the stages of a backlog. Returns `None` unless a leader has a client.
    fn begin(&mut self, world: &World) -> Option<()> {
        let prng = &mut self.prng;
        let mut servers = world.nodes().map(|(sid, _)| sid);
        let server = servers.find(|sid| world.role(*sid) == Some(Role::Leading))?;
        let clients = world.clients().map(|(id, _)| id);
        let connected: Vec<ClientId> =
            clients.filter(|id| server_of(world, *id).is_some()).collect();
        self.client = pick(prng, &connected)?;

        // The leader keeps its role with an fsync of up to two thirds of syncLimit.
        let timing = &world.config().timing;
        let limit_ms = u64::from(timing.sync_limit) * u64::from(timing.tick_time_ms);
        let sync_ms = limit_ms * (5 + prng.below(40)) / 100;
        let ttl_ms = sync_ms * (1 + prng.below(5));

        let stages = &mut self.stages;
        stages.extend([
            Stage::Request(workload::create(PARENT.into(), Bytes::new(), CreateMode::Persistent)),
            Stage::Command(format!("create -t {ttl_ms} {LEASE}")),
            Stage::Command(format!("create -c {CONTAINER}")),
            Stage::AwaitCommands,
            Stage::SetFsyncTime { server, sync_us: sync_ms * 1000 },
        ]);
        for _ in 0..4 + prng.below(8) {
            stages.extend((0..prng.below(5)).map(|_| Stage::Write));
            stages.extend(random_stages(prng));
            stages.push_back(Stage::Run(prng.below(30)));
        }
        stages.push_back(Stage::SetFsyncTime { server, sync_us: timing.sync_us });
        Some(())
    }
}

/// Returns something to do while writes wait.
fn random_stages(prng: &mut Prng) -> Vec<Stage> {
    let set_lease = |data: Bytes| {
        let request = SetDataRequest { path: LEASE.into(), data: Some(data), version: -1 };
        Stage::Request(Request::SetData(request))
    };
    let delete = |path: &str| {
        Stage::Request(Request::Delete(DeleteRequest { path: path.into(), version: -1 }))
    };

    match prng.below(8) {
        0 | 1 => vec![set_lease(Bytes::new())],
        2 => vec![set_lease(vec![b'x'; LARGE_VALUE_LEN].into())],
        3 => {
            let create = workload::create(CHILD.into(), Bytes::new(), CreateMode::Persistent);
            vec![Stage::Request(create), delete(CHILD)]
        }
        4 => vec![delete(CONTAINER), Stage::Command(format!("create -c {CONTAINER}"))],
        _ => vec![Stage::Run(prng.below(16)), Stage::Reset, Stage::Run(4), Stage::AwaitConnection],
    }
}

/// Returns the batch size with which the disks of a run reach [`TXNS_PER_TICK_MIN`].
fn least_batch_size(given: &[Given]) -> u32 {
    let mut tick_us = u64::MAX;
    let mut mean_fsync_us = 0;
    for setting in given {
        match setting {
            Given::Tick(us) => tick_us = *us,
            Given::FsyncTime(us) => mean_fsync_us += us,
            Given::FsyncJitter(us) => mean_fsync_us += us / 2,
            _ => {}
        }
    }
    (TXNS_PER_TICK_MIN * mean_fsync_us).div_ceil(tick_us) as u32
}
