//! Derives sequences from the scripts in `lessons`.
//!
//! A sequence has the script's initial disks, faults and writes, but lets the servers settle after
//! each. It stands for the script only if both end in the same state in the simulator.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use zablab_core::config::PeerRole;
use zablab_core::trace::Role;
use zablab_core::types::ServerId;
use zablab_core::wire::client::Request;
use zablab_harness::Fault as ServerFault;
use zablab_sim::script::ast::{Given, GivenTxn};
use zablab_sim::script::{Command, InitialState, Script};
use zablab_sim::simulation::op::ClientOp;
use zablab_sim::{ClientId, Fault, HalfConnectionId, Host, World, runs, script};

use super::{Outcome, SESSION_TIMEOUT, Sequence, Simulated, Step, Steps, Topology, Write, settle};

/// Why a script cannot be expressed as a sequence.
pub type Obstacle = &'static str;

const BUG: Obstacle = "injected bug";
const SETTING: Obstacle = "Paxos, an old election algorithm, or another special setting";
const FAULT: Obstacle = "message, disk or clock fault, or partial partition";
const CLIENT: Obstacle = "recipe, console or credentials";
const TIMING: Obstacle = "another outcome if every step settles";
const UNRECORDED: Obstacle = "not yet run on ZooKeeper";

/// With this line, a contributor who has no ZooKeeper adds a script without a transcript.
pub const UNRECORDED_LINE: &str = "# Not compared with ZooKeeper.";

/// Returns the name of each script, with its sequence or the reason that it has none.
pub fn derive_all() -> Vec<(String, Result<Sequence, Obstacle>)> {
    let root = root();
    let entries = |folder: PathBuf| fs::read_dir(folder).into_iter().flatten().flatten();
    let files = entries(root.clone()).flat_map(|it| entries(it.path()));
    let mut files: Vec<PathBuf> =
        files.flat_map(|it| entries(it.path())).map(|it| it.path()).collect();
    files.retain(|it| it.extension() == Some("txt".as_ref()) && !it.ends_with("practice.txt"));
    files.sort();
    let derive_file = |path: &PathBuf| {
        let name = path.strip_prefix(&root).unwrap_or(path).to_string_lossy().replace('\\', "/");
        let sequence = derive_script(&name);
        (name, sequence)
    };
    files.iter().map(derive_file).collect()
}

/// Returns the sequence of the script whose path in `lessons` is `name`.
///
/// # Errors
/// Returns the reason that the script has none.
pub fn derive_script(name: &str) -> Result<Sequence, Obstacle> {
    let text = fs::read_to_string(root().join(name)).map_err(|_| "invalid script")?;
    derive_text(name, &text)
}

/// Like [`derive_script`], for a script's text.
///
/// # Errors
/// Returns the reason that the script has no sequence.
pub fn derive_text(name: &str, text: &str) -> Result<Sequence, Obstacle> {
    if text.lines().any(|line| line.trim() == UNRECORDED_LINE) {
        return Err(UNRECORDED);
    }
    derive(name.to_owned(), script::parse(text).map_err(|_| "invalid script")?)
}

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../lessons")
}

fn derive(name: String, mut script: Script) -> Result<Sequence, Obstacle> {
    let givens = script.lines.iter().filter_map(|line| match &line.command {
        Command::Given(given) => Some(given),
        _ => None,
    });
    // A bug takes precedence, so that the order of the lines does not matter.
    if let Some(obstacle) = givens.filter_map(obstacle).min_by_key(|it| *it != BUG) {
        return Err(obstacle);
    }

    let timeline = runs::play(&script, false).map_err(|_| "failing script")?.timeline;
    for line in &mut script.lines {
        if let Command::Given(Given::Log { txn: Some(GivenTxn::Session(_, us)), .. }) =
            &mut line.command
        {
            *us = SESSION_TIMEOUT.as_micros() as u64;
        }
    }
    let config = InitialState::new(&script).map_err(|_| "failing script")?.given;

    let mut original = Simulated::from_world(timeline.origin().clone());
    let mut derivation = Derivation::default();
    let mut sequence = Sequence::new(name, (*config).clone(), Steps::Listed(Vec::new()));
    derivation.topology = Topology::new(sequence.servers(PeerRole::Participant));
    for (id, _) in config.servers.iter().filter(|(_, server)| server.up) {
        derivation.add_fault(Fault::Start { server: *id }, &original.world)?;
    }
    for step in timeline.steps(timeline.branch()) {
        original.step(step);
        derivation.add(step, &original.world)?;
    }
    derivation.end_partitioning(&original.world)?;
    sequence.steps = Steps::Listed(derivation.steps);

    let expected = settle(&mut original, &derivation.topology).ok().flatten().ok_or(TIMING)?;
    let mut derived = Simulated::new(&sequence.config).map_err(|_| SETTING)?;
    let actual = sequence.run_to_end(&mut derived).ok().and_then(|(_, last)| last).ok_or(TIMING)?;
    if is_same(expected, actual) { Ok(sequence) } else { Err(TIMING) }
}

fn is_same(mut script: Outcome, derived: Outcome) -> bool {
    // The first synchronization of an established ensemble precedes the script's trace.
    for (state, other) in script.values_mut().zip(derived.values()) {
        state.sync = state.sync.or(other.sync);
    }
    script == derived
}

/// Returns why real servers cannot be started with `given`, if so. Timing settings are ignored.
fn obstacle(given: &Given) -> Option<Obstacle> {
    use Given::*;
    match given {
        Bug(_) => Some(BUG),
        Servers(_) | Observers(_) | Clients(_) | Established(_) | Revision(_) | Exercise(_) => None,
        Log { .. } | Snapshot(..) | AcceptedEpoch(..) | CurrentEpoch(..) => None,
        Autocreate(_) | Defaults(_) | LogDiff(_) | Seed(_) | Scheduler(_) | Site(..)
        | Latency(..) => None,
        Tick(_) | InitLimit(_) | SyncLimit(_) | MinSessionTimeout(_) | MaxSessionTimeout(_) => None,
        Delay(_) | Jitter(_) | FsyncTime(_) | FsyncJitter(_) | TcpTimeout(_) => None,
        _ => Some(SETTING),
    }
}

fn is_leader(world: &World, id: ServerId) -> bool {
    world.role(id) == Some(Role::Leading)
}

/// Converts the steps of a script's run.
#[derive(Default)]
struct Derivation {
    steps: Vec<Step>,
    /// Whether the script has let no time pass since the last of `steps`.
    is_simultaneous: bool,
    /// Whether links have changed since the last of `steps`.
    is_partitioning: bool,
    /// The topology after `steps`.
    topology: Topology,
    /// The learners to which the script holds the leader's messages.
    held: Vec<u16>,
    /// The servers of each client that has a session.
    sessions: BTreeMap<ClientId, Vec<u16>>,
}

impl Derivation {
    /// Adds `step`, which has just been applied to `world`.
    fn add(&mut self, step: &zablab_sim::Step, world: &World) -> Result<(), Obstacle> {
        use zablab_sim::Step::{Act, Ask, AskPhase, Fault, Planned, TemporaryFault};
        match step {
            Fault(fault) => self.add_fault(*fault, world),
            Act { client, op } => self.add_operation(*client, op, world),
            Ask { .. } | AskPhase { .. } | Planned | TemporaryFault { .. } => Err(FAULT),
            _ => {
                self.end_partitioning(world)?;
                self.is_simultaneous = false;
                Ok(())
            }
        }
    }

    fn add_fault(&mut self, fault: Fault, world: &World) -> Result<(), Obstacle> {
        let (kind, server) = match fault {
            Fault::Start { server } => (ServerFault::Start, server),
            Fault::Crash { server, .. } => (ServerFault::Crash, server),
            Fault::Wipe { server } => (ServerFault::Wipe, server),
            Fault::Pause { host: Host::Server(server) } => (ServerFault::Pause, server),
            Fault::Resume { host: Host::Server(server) } => (ServerFault::Resume, server),
            Fault::Pause { .. } | Fault::Resume { .. } | Fault::CrashClient { .. } => return Ok(()),
            Fault::Hold { lane, .. } => return self.hold(lane, world),
            // Only a crashed leader's messages may be lost.
            Fault::Drop { .. } if world.nodes().any(|(id, _)| is_leader(world, id)) => {
                return Err(FAULT);
            }
            Fault::Partition { .. }
            | Fault::Heal { .. }
            | Fault::HealAll
            | Fault::Drop { .. }
            | Fault::Release { .. } => {
                self.held.clear();
                self.is_partitioning = true;
                return Ok(());
            }
            _ => return Err(FAULT),
        };

        // Servers that crash during a change of the links must not see its result.
        if !matches!(fault, Fault::Crash { .. }) {
            self.end_partitioning(world)?;
        }

        // An observer that starts with the voters would race with the end of their election.
        let is_voter = |id: &u16| self.topology.voters.contains(id);
        if let (Fault::Start { .. }, Some(Step::Inject(ServerFault::Start, ids))) =
            (fault, self.steps.last())
        {
            self.is_simultaneous &= is_voter(&ids[0]) == is_voter(&(server.0 as u16));
        }

        let may_merge = self.is_simultaneous && kind != ServerFault::Wipe;
        let mut ids = match self.steps.last() {
            Some(Step::Inject(last, ids)) if may_merge && *last == kind => ids.clone(),
            _ => Vec::new(),
        };
        self.steps.truncate(self.steps.len() - usize::from(!ids.is_empty()));
        ids.push(server.0 as u16);
        self.push(Step::Inject(kind, ids));
        Ok(())
    }

    fn add_operation(
        &mut self,
        client: ClientId,
        op: &ClientOp,
        world: &World,
    ) -> Result<(), Obstacle> {
        self.end_partitioning(world)?;
        let last_call = world.client(client).and_then(|client| client.history().last());
        let is_answered = last_call.is_some_and(|call| call.returned.is_some());
        let requests = match op {
            ClientOp::Request(Request::Auth { .. })
            | ClientOp::Recipe(_)
            | ClientOp::Cli(_)
            | ClientOp::MoveTo(_)
            | ClientOp::OnReconnect(_) => {
                return Err(CLIENT);
            }
            ClientOp::Connect { servers, .. } if !self.sessions.contains_key(&client) => {
                self.sessions.insert(client, servers.iter().map(|id| id.0 as u16).collect());
                Vec::new()
            }
            // The client library has rejected the request.
            ClientOp::Request(_) if is_answered => return Ok(()),
            ClientOp::Request(request) if request.op().is_write() => vec![request.clone()],
            ClientOp::Close => vec![Request::CloseSession],
            ClientOp::Connect { .. } | ClientOp::Request(_) | ClientOp::Disconnect => return Ok(()),
        };

        let servers = self.sessions.get(&client).ok_or(TIMING)?.clone();
        if *op == ClientOp::Close {
            self.sessions.remove(&client);
        }

        let is_cut_off = servers.first().is_some_and(|id| self.topology.side.contains(id));
        let has_quorum = self.topology.majority().iter().any(|id| servers.contains(id));
        let may_merge = self.is_simultaneous && !requests.is_empty();
        let write = Write { client, servers, requests };
        match self.steps.last_mut() {
            Some(Step::Partition(_, last @ None)) if may_merge && is_cut_off => *last = Some(write),
            Some(Step::Write(last) | Step::Partition(_, Some(last)))
                if may_merge && last.client == client && !last.requests.is_empty() =>
            {
                last.requests.extend(write.requests);
            }
            _ if has_quorum => self.push(Step::Write(write)),
            _ => {}
        }
        Ok(())
    }

    /// Expresses a held proposal as a partition that precedes its write.
    fn hold(&mut self, lane: HalfConnectionId, world: &World) -> Result<(), Obstacle> {
        let link = world.net().link(lane.link).ok_or(FAULT)?;
        let ends = [lane.to.other(), lane.to].map(|side| link.end(side).host);
        let (
            [Host::Server(from), Host::Server(to)],
            Some(Step::Write(write) | Step::Partition(_, Some(write))),
        ) = (ends, self.steps.pop())
        else {
            return Err(FAULT);
        };
        if !is_leader(world, from) || write.requests.is_empty() {
            return Err(FAULT);
        }

        self.steps.pop_if(|last| !self.held.is_empty() && matches!(last, Step::Partition(..)));
        self.held.push(to.0 as u16);
        let mut reached = self.topology.voters.clone();
        reached.retain(|id| !self.held.contains(id));
        if reached.len() < self.topology.quorum() {
            self.push(Step::Partition(reached, Some(write)));
        } else {
            self.push(Step::Partition(self.held.clone(), None));
            self.push(Step::Write(write));
        }
        Ok(())
    }

    /// Adds the steps that block the same links as in `world`, after a series of changes.
    fn end_partitioning(&mut self, world: &World) -> Result<(), Obstacle> {
        if !std::mem::take(&mut self.is_partitioning) {
            return Ok(());
        }

        let ids: Vec<_> = world.nodes().map(|(id, _)| id).collect();
        let is_blocked = |a, b| world.net().is_link_blocked(Host::Server(a), Host::Server(b));
        let sides: (Vec<_>, Vec<_>) = ids.iter().copied().partition(|id| is_blocked(ids[0], *id));
        let side = if sides.0.len() <= sides.1.len() { sides.0 } else { sides.1 };
        let mut links = ids.iter().flat_map(|a| ids.iter().map(move |b| (a, b)));
        if links.any(|(a, b)| is_blocked(*a, *b) == (side.contains(a) == side.contains(b))) {
            return Err(FAULT);
        }

        let side: Vec<u16> = side.iter().map(|id| id.0 as u16).collect();
        if side != self.topology.side {
            self.push(if side.is_empty() { Step::Heal } else { Step::Partition(side, None) });
        }
        Ok(())
    }

    fn push(&mut self, step: Step) {
        self.topology.apply(&step);
        self.steps.push(step);
        self.is_simultaneous = true;
    }
}
