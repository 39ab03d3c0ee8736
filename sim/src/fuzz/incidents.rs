//! Incidents: sequences of faults that independent random faults would hardly ever produce.
//!
//! An incident is a list of stages, such as "stop a follower, commit some writes, damage a disk,
//! restart two servers". Random faults continue during some incidents and pause during others.
//! Incidents are enabled by name, and use their own random numbers.

mod boundaries;
mod clients;
mod damage;
mod disks;
mod mistakes;
mod outages;

use std::collections::VecDeque;

use zablab_core::prng::Prng;
use zablab_core::types::{Epoch, MonoTime, ServerId, Zxid};

use super::coverage::{
    BOUNDARIES, CATCH_UP, CLIENT_RACES, Coverage, DAMAGE_VOTER, FIREWALL, HANG_DISK, INCIDENTS,
    INTERRUPT_SYNC, Kind, LONG_OUTAGE, MISTAKES,
};
use super::random::{one_in, pick};
use super::{FuzzParams, targets};
use crate::script::syntax::ast::{Given, ServerSelector};
use crate::simulation::fault::{CrashOutcome, Fault, ServerSet};
use crate::simulation::ids::{ClientId, Host};
use crate::simulation::step::Step;
use crate::simulation::trace::TraceEvent;
use crate::simulation::world::World;
use boundaries::{Aim, Boundaries};
use mistakes::Mistake;

/// Separates this generator's sequence from that of the run's main generator.
const SEED_MASK: u64 = 0x1c1d_1c1d_1c1d_1c1d;
/// The number of steps after which a stage stops waiting for its condition.
const PATIENCE_STEPS: u64 = 1500;
/// The same for the replies to thousands of writes.
const REPLIES_PATIENCE_STEPS: u64 = 200_000;
/// The number of steps within which a connected client of an idle ensemble sends a heartbeat.
const HEARTBEAT_STEPS: u64 = 100;

/// One stage of an incident.
#[derive(Clone, Copy, Debug)]
enum Stage {
    Inject(Fault),
    /// Generates stages that depend on the servers' current roles.
    Generate(fn(&mut Prng, &World) -> Vec<Stage>),
    /// Disconnects a client, which does not reconnect by itself.
    Disconnect(ClientId),
    /// Pauses random faults and message reordering, or resumes them.
    Calm(bool),
    /// Keeps random faults from starting these servers.
    KeepDown(ServerSet),
    /// Heals the network, and resumes or starts every server.
    Repair,
    /// Lets this many steps pass.
    Run(u64),
    /// Waits until a leader is established.
    AwaitLeader,
    /// Sends writes until this many more transactions are committed.
    Commit(usize),
    /// Runs this workload for this many steps.
    Load(Demand, u64),
    /// Waits until this client has no pending call.
    AwaitReplies(ClientId),
    /// Waits until a client's heartbeat is due, and lets that client send a request instead.
    RequestBeforeHeartbeat,
    /// Runs this workload until a protocol event, and adds a fault that hits one of its servers.
    Aim(Aim, Demand),
    /// Lets this many milliseconds pass without client requests.
    Idle(u64),
    /// Waits until all running servers serve under one running leader, for at most this many
    /// milliseconds.
    AwaitRecovery(u64),
    /// Waits until a leader begins to synchronize this server, unless it has already joined.
    AwaitSync(ServerId),
    /// Corrupts synced data on a server's disk.
    Damage(ServerId),
    /// Sends writes until a large batch is being synced, then fails that sync.
    FailSync,
    /// Sends writes until most servers are syncing a large batch, then powers all servers off.
    PowerOffAll,
    /// Waits until all servers have the same log, then restores this server's backup.
    Restore(ServerId),
}

impl Stage {
    /// Returns the number of steps after which the stage stops waiting for its condition.
    fn patience_steps(self) -> u64 {
        if matches!(self, Stage::AwaitReplies(_)) { REPLIES_PATIENCE_STEPS } else { PATIENCE_STEPS }
    }
}

/// What an incident wants from the next step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Demand {
    /// This fault.
    Fault(Fault),
    /// That this client disconnects.
    Disconnect(ClientId),
    /// A random request from this client.
    Request(ClientId),
    /// A write from this client that does not grow the tree.
    Write(ClientId),
    /// A high rate of writes.
    Writes,
    /// A high rate of reads.
    Reads,
    /// A high rate of writes from the first client, and of syncs from the others.
    WritesAndSyncs,
    /// No client requests.
    NoRequests,
    /// The usual workload.
    Nothing,
}

/// The outcome of a stage for one step.
enum Progress {
    /// The stage continues.
    Waiting(Demand),
    /// The stage is over, and these stages follow it.
    Done(Vec<Stage>),
    /// The stage ends with this step.
    Last(Demand),
}

/// The kind of incident that a run repeats, with the servers that it affects.
#[derive(Clone, Debug)]
enum Incident {
    DamageVoters(Vec<ServerId>),
    HangDisk,
    InterruptSync,
    Boundaries,
    LongOutage,
    CatchUp,
    ClientRaces,
    Firewall,
    Mistake(Mistake),
}

/// The state of the world when the current stage began.
#[derive(Clone, Copy, Debug, Default)]
struct StageStart {
    time: MonoTime,
    committed: usize,
}

/// Generates the incidents of one run.
#[derive(Clone, Debug)]
pub(super) struct Incidents {
    prng: Prng,
    incident: Option<Incident>,
    stages: VecDeque<Stage>,
    start: StageStart,
    boundaries: Boundaries,
    /// The number of steps in the current stage so far.
    waited: u64,
    is_calm: bool,
    kept_down: ServerSet,
}

impl Incidents {
    /// Chooses the run's kind of incident, if any, and adapts the initial configuration to it. A
    /// rolling restart tolerates only its own faults, so it has no incidents.
    pub(super) fn new(
        plan: &FuzzParams,
        is_rolling_restart: bool,
        given: &mut Vec<Given>,
    ) -> Incidents {
        let mut prng = Prng::new(plan.seed ^ SEED_MASK);
        let enabled: Vec<Kind> =
            INCIDENTS.into_iter().filter(|kind| plan.faults.contains(*kind)).collect();
        let has_incident = !is_rolling_restart && !one_in(&mut prng, 5);
        let incident = match pick(&mut prng, &enabled) {
            Some(kind) if has_incident => Incident::generate(kind, &mut prng, plan, given),
            _ => None,
        };

        Incidents {
            prng,
            incident,
            stages: VecDeque::new(),
            start: StageStart::default(),
            boundaries: Boundaries::default(),
            waited: 0,
            is_calm: false,
            kept_down: ServerSet::default(),
        }
    }

    /// Returns a session timeout in ticks, if the incident needs the whole permitted range.
    pub(super) fn session_timeout_ticks(&mut self) -> Option<u32> {
        if !matches!(self.incident, Some(Incident::Boundaries | Incident::ClientRaces)) {
            return None;
        }
        Some(2 + self.prng.below(boundaries::SESSION_TICKS_MAX - 1) as u32)
    }

    /// Returns the faults to inject before any server starts.
    pub(super) fn initial_faults(&self) -> Vec<Fault> {
        match &self.incident {
            Some(Incident::Mistake(mistake)) => mistake.initial_faults(),
            _ => Vec::new(),
        }
    }

    /// Returns true if the run should last until every session has expired.
    pub(super) fn awaits_expiry(&self) -> bool {
        matches!(
            self.incident,
            Some(Incident::LongOutage | Incident::CatchUp | Incident::ClientRaces)
        )
    }

    /// Returns true if the incident may disable a minority of the voters until an operator repairs
    /// them. The other voters must then be able to elect a leader on their own.
    pub(super) fn disables_voters(&self) -> bool {
        matches!(
            self.incident,
            Some(Incident::DamageVoters(_) | Incident::Mistake(_) | Incident::LongOutage)
        )
    }

    /// Returns true if the run has incidents.
    pub(super) fn is_planned(&self) -> bool {
        self.incident.is_some()
    }

    /// Returns true while an incident is unfinished.
    pub(super) fn is_active(&self) -> bool {
        !self.stages.is_empty()
    }

    /// Returns true while random faults are paused and steps must run in due order.
    pub(super) fn is_calm(&self) -> bool {
        self.is_calm
    }

    /// Returns false if a random fault would disturb the incident's restart order.
    pub(super) fn allows(&self, fault: Fault) -> bool {
        !matches!(fault, Fault::Start { server } if self.kept_down.contains(server))
    }

    /// Advances the current incident by one step, or begins the next incident. `events` are those
    /// of the previous step.
    pub(super) fn next(
        &mut self,
        world: &World,
        events: &[TraceEvent],
        coverage: &mut Coverage,
    ) -> Demand {
        if self.stages.is_empty() {
            let Some(incident) = &self.incident else { return Demand::Nothing };
            coverage.increment(incident.kind());
            self.stages = incident.stages(&mut self.prng, world).into();
        }

        while let Some(stage) = self.stages.front().copied() {
            if self.waited == 0 {
                let committed = world.checker().committed_count();
                self.start = StageStart { time: world.now(), committed };
                self.boundaries = Boundaries::default();
            }

            let (following, demand) = match self.run_stage(stage, world, events) {
                Progress::Waiting(demand) if self.waited < stage.patience_steps() => {
                    self.waited += 1;
                    return demand;
                }
                Progress::Waiting(_) => (Vec::new(), None),
                Progress::Done(following) => (following, None),
                Progress::Last(demand) => (Vec::new(), Some(demand)),
            };

            self.waited = 0;
            self.stages.pop_front();
            for stage in following.into_iter().rev() {
                self.stages.push_front(stage);
            }
            if let Some(demand) = demand {
                return demand;
            }
        }
        Demand::Nothing
    }

    fn run_stage(&mut self, stage: Stage, world: &World, events: &[TraceEvent]) -> Progress {
        let wait_until = |is_done: bool, demand| {
            if is_done { Progress::Done(Vec::new()) } else { Progress::Waiting(demand) }
        };
        let wait_for = |stages: Option<Vec<Stage>>, demand| {
            stages.map_or(Progress::Waiting(demand), Progress::Done)
        };

        let prng = &mut self.prng;
        match stage {
            Stage::Inject(fault) => Progress::Last(Demand::Fault(fault)),
            Stage::Generate(generate) => Progress::Done(generate(prng, world)),
            Stage::Disconnect(client) => Progress::Last(Demand::Disconnect(client)),
            Stage::Calm(is_calm) => {
                self.is_calm = is_calm;
                Progress::Done(Vec::new())
            }
            Stage::KeepDown(servers) => {
                self.kept_down = servers;
                Progress::Done(Vec::new())
            }
            Stage::Repair => Progress::Done(repair(world)),
            Stage::Run(steps) => wait_until(self.waited >= steps, Demand::Nothing),
            Stage::AwaitLeader => wait_until(has_leader(world), Demand::NoRequests),
            Stage::Commit(count) => {
                let committed = world.checker().committed_count() - self.start.committed;
                let demand = if has_leader(world) { Demand::Writes } else { Demand::NoRequests };
                wait_until(committed >= count, demand)
            }
            Stage::Load(demand, steps) => wait_until(self.waited >= steps, demand),
            Stage::AwaitReplies(client) => {
                let is_done = world.client(client).is_none_or(|client| client.pending() == 0);
                wait_until(is_done, Demand::NoRequests)
            }
            Stage::RequestBeforeHeartbeat => match world.event_queue().first().map(Step::from) {
                Some(Step::Tick { host: Host::Client(id) }) => Progress::Last(Demand::Request(id)),
                _ => wait_until(self.waited >= HEARTBEAT_STEPS, Demand::NoRequests),
            },
            Stage::Aim(aim, demand) => {
                wait_for(self.boundaries.poll(aim, prng, world, events), demand)
            }
            Stage::Idle(ms) => {
                wait_until(world.now() >= self.start.time.plus_ms(ms), Demand::NoRequests)
            }
            Stage::AwaitRecovery(ms) => {
                let is_late = world.now() >= self.start.time.plus_ms(ms);
                wait_until(is_late || outages::has_recovered(world), Demand::NoRequests)
            }
            Stage::AwaitSync(server) => {
                let is_done = outages::begins_sync(events, server) || outages::has_recovered(world);
                wait_until(is_done, Demand::NoRequests)
            }
            Stage::Damage(server) => {
                let fault = damage::choose_damage(prng, world, server);
                Progress::Done(fault.map(Stage::Inject).into_iter().collect())
            }
            Stage::FailSync => wait_for(disks::fail_sync(prng, world), Demand::Writes),
            Stage::PowerOffAll => wait_for(disks::power_off_all(prng, world), Demand::Writes),
            Stage::Restore(server) => {
                wait_for(mistakes::restore(world, server), Demand::NoRequests)
            }
        }
    }
}

impl Incident {
    /// Returns `None` if the ensemble is too small for this kind of incident.
    fn generate(
        kind: Kind,
        prng: &mut Prng,
        plan: &FuzzParams,
        given: &mut Vec<Given>,
    ) -> Option<Incident> {
        match kind {
            HANG_DISK => return Some(Incident::HangDisk),
            INTERRUPT_SYNC => return Some(Incident::InterruptSync),
            BOUNDARIES => return Some(Incident::Boundaries),
            _ if plan.servers < 3 => return None,
            LONG_OUTAGE => {
                outages::configure_long_outage(prng, plan.servers, given);
                return Some(Incident::LongOutage);
            }
            CLIENT_RACES => return Some(Incident::ClientRaces),
            FIREWALL => return Some(Incident::Firewall),
            CATCH_UP => return Some(Incident::CatchUp),
            _ => {}
        }

        // The affected servers must remain a minority, so the membership is fixed and has at least
        // three voters.
        given.retain(|given| match given {
            Given::Reconfig(_) | Given::SkipAcl(_) | Given::Joining(_) => false,
            Given::Observers(_) => plan.servers > 3,
            _ => true,
        });
        // The remedy is to wipe a server, which is safe only with `db.autocreate=false`.
        given.push(Given::Autocreate(false));

        if kind == MISTAKES {
            return Some(Incident::Mistake(Mistake::generate(prng, plan.servers, given)));
        }
        given.push(initial_log(ServerSelector::All, Epoch(1)));
        Some(Incident::DamageVoters(choose_minority(prng, voter_count(plan.servers, given))))
    }

    fn kind(&self) -> Kind {
        match self {
            Incident::DamageVoters(_) => DAMAGE_VOTER,
            Incident::HangDisk => HANG_DISK,
            Incident::InterruptSync => INTERRUPT_SYNC,
            Incident::Boundaries => BOUNDARIES,
            Incident::LongOutage => LONG_OUTAGE,
            Incident::CatchUp => CATCH_UP,
            Incident::ClientRaces => CLIENT_RACES,
            Incident::Firewall => FIREWALL,
            Incident::Mistake(_) => MISTAKES,
        }
    }

    /// Generates one occurrence. Two of three begin with a healthy ensemble and no other faults.
    fn stages(&self, prng: &mut Prng, world: &World) -> Vec<Stage> {
        let mut stages = vec![Stage::Run(prng.below(500))];
        if !one_in(prng, 3) {
            stages.extend([Stage::Calm(true), Stage::Repair, Stage::AwaitLeader]);
        }

        stages.extend(match self {
            Incident::DamageVoters(victims) => damage::stages(prng, world, victims),
            Incident::HangDisk => vec![Stage::Commit(1), Stage::Generate(disks::impair)],
            Incident::InterruptSync => disks::interrupt_sync(prng, world),
            Incident::Boundaries => boundaries::stages(prng, world),
            Incident::LongOutage => outages::repeat(outages::long_outage, world),
            Incident::CatchUp => outages::repeat(outages::catch_up, world),
            Incident::ClientRaces => clients::stages(prng, world),
            Incident::Firewall => outages::block_ports(prng, world),
            Incident::Mistake(mistake) => mistake.stages(prng, world),
        });

        stages.extend([Stage::KeepDown(ServerSet::default()), Stage::Calm(false)]);
        stages.push(Stage::Run(prng.below(300)));
        stages
    }
}

fn repair(world: &World) -> Vec<Stage> {
    let resumes = targets::paused_hosts(world).map(|host| Fault::Resume { host });
    let full = world.nodes().filter(|(_, node)| node.disk().is_limited());
    let frees = full.map(|(server, _)| Fault::FreeDisk { server });
    let starts = targets::restartable_servers(world).map(|server| Fault::Start { server });
    let others = world.lasting_faults().own_repairs();
    let faults = [Fault::HealAll].into_iter().chain(resumes).chain(frees).chain(others);
    faults.chain(starts).map(Stage::Inject).collect()
}

/// Returns true if a correctly configured server is serving.
fn has_leader(world: &World) -> bool {
    world.nodes().any(|(sid, node)| {
        node.process().is_some_and(|process| process.is_serving())
            && world.checker().exclusion(sid).is_none()
    })
}

/// Gives servers a history, without which they would not vote under `db.autocreate=false`.
fn initial_log(at: ServerSelector, epoch: Epoch) -> Given {
    Given::Log { at, first: Zxid::new(epoch, 1), last: Zxid::new(epoch, 1), txn: None }
}

/// Returns the number of voters. A generated configuration has at most one observer, which is last.
fn voter_count(servers: u32, given: &[Given]) -> u32 {
    servers - u32::from(given.iter().any(|given| matches!(given, Given::Observers(_))))
}

/// Chooses at least one of the first `voters` servers, and leaves a quorum of them.
fn choose_minority(prng: &mut Prng, voters: u32) -> Vec<ServerId> {
    let mut servers = shuffled(prng, (1..=i64::from(voters)).map(ServerId));
    servers.truncate(1 + prng.below(u64::from(voters - 1) / 2) as usize);
    servers
}

pub(super) fn shuffled(prng: &mut Prng, servers: impl Iterator<Item = ServerId>) -> Vec<ServerId> {
    let mut servers: Vec<ServerId> = servers.collect();
    for at in (1..servers.len()).rev() {
        servers.swap(at, prng.below(at as u64 + 1) as usize);
    }
    servers
}

fn crash(server: ServerId) -> Stage {
    Stage::Inject(Fault::Crash { server, keep: CrashOutcome::ALL })
}

fn start(server: ServerId) -> Stage {
    Stage::Inject(Fault::Start { server })
}

fn cut_off(server: ServerId, peers: &[ServerId]) -> Vec<Stage> {
    let cut =
        |peer: &ServerId| Fault::Partition { a: Host::Server(server), b: Host::Server(*peer) };
    peers.iter().map(cut).map(Stage::Inject).collect()
}
