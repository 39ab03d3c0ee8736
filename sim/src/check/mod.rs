//! A bounded model checker. It explores all schedules depth first, on the same [`World`] that
//! scripts and the fuzzer use, with frozen clocks, and visits each state once.
//!
//! The transitions from a state are the entries of its event queue (a message arrives, disk IO
//! completes, an election finishes) and, within the bounds, crashes, restarts and client writes.
//! Two states are equal if their servers, disks, messages and invariant checker state are equal.
//!
//! These reductions shrink the state space:
//! 1. Clocks are frozen. Only timers that a server needs to make progress fire (the end of an
//!    election, a learner's reconnect). There are no timeouts, heartbeats or session expiries.
//! 2. Connections open immediately, and client messages are delivered immediately.
//! 3. A write is modeled as a new client creating a session on the leader.
//! 4. With [`Bounds::coarse`], an election runs to completion as a single transition.
//!
//! The method is explicit-state model checking (SPIN, TLC). Coarse-grained elections come from
//! Remix (Ouyang et al., EuroSys 2025).

use std::collections::BTreeSet;
use std::sync::Arc;

use zablab_core::process::PortKind;
use zablab_core::trace::{Event, Role};
use zablab_core::types::{Epoch, ServerId};

use crate::fuzz::{Failure, unexpected_stop};
use crate::simulation::fault::{CrashOutcome, Fault};
use crate::simulation::ids::{ClientId, Host};
use crate::simulation::link::Segment;
use crate::simulation::op::ClientOp;
use crate::simulation::sim_config::{SimConfig, Timing};
use crate::simulation::step::Step;
use crate::simulation::trace::{EventKind, TraceEvent};
use crate::simulation::world::World;
use zablab_core::injected_bugs::Bugs;

/// The bounds of a search.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Bounds {
    /// The number of servers. All are voters.
    pub servers: u32,
    /// The maximum number of crashes across all servers. A crashed server may restart.
    pub crashes: u32,
    /// The highest epoch. Transitions to a higher epoch are pruned.
    pub epochs: u32,
    /// The maximum number of client writes.
    pub writes: u32,
    /// Whether an election runs to completion as a single transition.
    pub coarse: bool,
    /// The maximum number of states to visit.
    pub states: u64,
    /// The bugs injected into the servers.
    pub bugs: Bugs,
}

impl Default for Bounds {
    fn default() -> Self {
        Bounds {
            servers: 3,
            crashes: 1,
            epochs: 2,
            writes: 2,
            coarse: true,
            states: u64::MAX,
            bugs: Bugs::default(),
        }
    }
}

/// The statistics and result of a search.
#[derive(Clone, Debug, Default)]
pub struct SearchResult {
    /// The number of distinct states visited.
    pub states: u64,
    /// The number of transitions taken.
    pub transitions: u64,
    /// The number of transitions that led to an already visited state.
    pub known: u64,
    /// The number of transitions pruned by the epoch bound.
    pub cut: u64,
    /// The length of the longest schedule.
    pub depth: usize,
    /// The number of terminal states.
    pub ends: u64,
    /// True if the bounded state space was explored completely.
    pub whole: bool,
    /// The first failure, and the schedule that reproduces it.
    pub failure: Option<(Failure, Vec<Step>)>,
}

/// Returns the initial state of a search.
pub fn initial_world(bounds: &Bounds) -> World {
    let mut given = SimConfig::with_voters(bounds.servers, 1);
    given.timing = Timing { delay_us: 0, sync_us: 0, ..Timing::default() };
    for server in given.servers.values_mut() {
        server.up = false;
    }
    let mut world =
        World::new(Arc::new(given), bounds.bugs).expect("empty disks are a valid initial state");
    world.freeze();
    world.without_committed_tree()
}

/// A state on the depth-first search stack.
struct SearchNode {
    world: World,
    crashes: u32,
    writes: u32,
    /// The transitions not yet explored from this state.
    choices: Vec<Step>,
    /// The length of the schedule that led to this state.
    taken: usize,
}

/// Searches until the state space is exhausted, a failure is found, or the state limit is reached.
/// Calls `progress` every 65,536 states.
pub fn search(bounds: &Bounds, mut progress: impl FnMut(&SearchResult)) -> SearchResult {
    let mut search = SearchResult::default();
    let mut seen = BTreeSet::new();
    let mut taken: Vec<Step> = Vec::new();
    let mut path = Vec::new();

    let first = SearchNode {
        world: initial_world(bounds),
        crashes: bounds.crashes,
        writes: bounds.writes,
        choices: Vec::new(),
        taken: 0,
    };

    let starts = first.world.nodes().map(|(server, _)| Step::from(Fault::Start { server }));
    let starts: Vec<Step> = starts.collect();
    let mut explorer = Explorer { bounds, search: &mut search, seen: &mut seen, taken: &mut taken };
    match explorer.transition(&first, &starts) {
        Ok(next) => path.extend(next),
        Err(failure) => explorer.fail(failure),
    }

    while explorer.search.failure.is_none() && explorer.search.states < bounds.states {
        let Some(state) = path.last_mut() else {
            explorer.search.whole = true;
            break;
        };
        explorer.taken.truncate(state.taken);
        let Some(step) = state.choices.pop() else {
            path.pop();
            continue;
        };

        let before = explorer.search.states;
        match explorer.transition(state, &[step]) {
            Ok(next) => path.extend(next),
            Err(failure) => explorer.fail(failure),
        }
        explorer.search.depth = explorer.search.depth.max(explorer.taken.len());
        if explorer.search.states != before && explorer.search.states.is_multiple_of(1 << 16) {
            progress(explorer.search);
        }
    }
    search
}

struct Explorer<'a> {
    bounds: &'a Bounds,
    search: &'a mut SearchResult,
    seen: &'a mut BTreeSet<u64>,
    taken: &'a mut Vec<Step>,
}

impl Explorer<'_> {
    /// Ends the search with the steps taken so far.
    fn fail(&mut self, failure: Failure) {
        self.search.failure = Some((failure, self.taken.clone()));
    }

    /// Applies `steps` to a state, followed by all forced steps. Returns the resulting state if it
    /// has not been visited before.
    fn transition(
        &mut self,
        from: &SearchNode,
        steps: &[Step],
    ) -> Result<Option<SearchNode>, Failure> {
        self.search.transitions += 1;
        let mut crashes = from.crashes;
        let mut writes = from.writes;
        let mut world = from.world.clone();

        for step in steps {
            match step {
                _ if matches!(step.fault(), Some(Fault::Crash { .. })) => crashes -= 1,
                Step::Act { .. } => writes -= 1,
                _ => {}
            }
            if self.apply_step(&mut world, step)? {
                return Ok(None);
            }
        }

        while let Some(step) = self.forced_step(&world) {
            if self.apply_step(&mut world, &step)? {
                return Ok(None);
            }
        }

        let budget = u64::from(crashes) << 32 | u64::from(writes);
        let state = world.frozen_fingerprint() ^ budget.wrapping_mul(0x9e37_79b9_7f4a_7c15);
        if !self.seen.insert(state) {
            self.search.known += 1;
            return Ok(None);
        }

        self.search.states += 1;
        let choices = choices(&world, crashes, writes);
        self.search.ends += u64::from(choices.is_empty());
        Ok(Some(SearchNode { world, crashes, writes, choices, taken: self.taken.len() }))
    }

    /// Applies one step. Returns true if the step exceeded the search bounds.
    fn apply_step(&mut self, world: &mut World, step: &Step) -> Result<bool, Failure> {
        let events = world.apply_frozen(step);
        self.taken.push(step.clone());
        if let Some(violation) = world.violations().first() {
            return Err(Failure::Broken(violation.clone()));
        }
        if let Some(failure) = unexpected_stop(world, &events) {
            return Err(failure);
        }
        let beyond = events.iter().any(|event| self.exceeds_bounds(event));
        self.search.cut += u64::from(beyond);
        Ok(beyond)
    }

    fn exceeds_bounds(&self, event: &TraceEvent) -> bool {
        let max_epoch = Epoch(self.bounds.epochs);
        matches!(&event.what, EventKind::Core(Event::EpochProposed { epoch }) if *epoch > max_epoch)
    }

    /// Returns a step that is taken without branching (see the reductions in the module docs).
    fn forced_step(&self, world: &World) -> Option<Step> {
        let quick = world.event_queue().iter().map(Step::from).find(|step| match step {
            Step::Deliver { lane, .. } => {
                let Some(link) = world.net().link(lane.link) else { return false };
                let client = matches!(link.opener.host, Host::Client(_));
                let cargo = link.in_flight(lane.to).next().map(|item| &item.cargo);
                let opens = matches!(cargo, Some(Segment::Knock | Segment::Welcome));
                client || opens || self.bounds.coarse && link.port == PortKind::Election
            }
            Step::Tick { host: Host::Server(sid) } => can_reconnect(world, *sid),
            _ => false,
        });
        if quick.is_some() || !self.bounds.coarse {
            return quick;
        }

        let (sid, _) = world.nodes().find(|(sid, _)| is_finalizing_election(world, *sid))?;
        Some(Step::Tick { host: Host::Server(sid) })
    }
}

/// Returns the enabled transitions of a state.
fn choices(world: &World, crashes: u32, writes: u32) -> Vec<Step> {
    let mut choices = Vec::new();
    for (server, node) in world.nodes() {
        if !node.is_up() {
            choices.push(Step::from(Fault::Start { server }));
        } else if crashes > 0 {
            let reached = (1..=node.disk().pending_ops() as u32)
                .map(|reached| CrashOutcome { reached, ..CrashOutcome::NOTHING });
            let keeps = [CrashOutcome::NOTHING, CrashOutcome::ALL].into_iter().chain(reached);
            choices.extend(keeps.map(|keep| Step::from(Fault::Crash { server, keep })));
        }
    }

    let client = ClientId(1 + world.clients().count() as u32);
    for (server, node) in world.nodes() {
        let leads = node
            .process()
            .is_some_and(|process| process.is_serving() && process.role() == Role::Leading);
        if writes > 0 && leads {
            let op =
                ClientOp::Connect { servers: vec![server], timeout_ms: 10_000, read_only: false };
            choices.push(Step::Act { client, op: Arc::new(op) });
        }
    }

    choices.extend(world.event_queue().iter().map(Step::from).filter(|step| match step {
        Step::Deliver { .. } | Step::CompleteIo { .. } => true,
        Step::Tick { host: Host::Server(sid) } => is_finalizing_election(world, *sid),
        _ => false,
    }));
    choices
}

/// Returns true if a server has a quorum of votes and is only waiting for a better vote.
fn is_finalizing_election(world: &World, sid: ServerId) -> bool {
    let process = world.node(sid).and_then(|node| node.process());
    process.is_some_and(|process| process.role() == Role::Looking && process.advances_on_timer())
}

/// Returns true if a learner is waiting to reconnect to its leader, and the leader is listening.
fn can_reconnect(world: &World, sid: ServerId) -> bool {
    let process = world.node(sid).and_then(|node| node.process());
    let Some(process) = process.filter(|process| process.advances_on_timer()) else { return false };
    let leader = process.leader().and_then(|leader| world.node(leader));
    let running = leader.and_then(|leader| leader.running.server());
    running.is_some_and(|running| running.listening.contains(&PortKind::Quorum))
}
