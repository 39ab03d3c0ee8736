//! Wipes a voter at any moment, which only the real server's defaults survive.
//!
//! Random faults rarely meet the three situations that decide whether an empty voter is right, so
//! each has a method here: a lagging rival and a slow leader, votes for a history that is gone, and
//! an election without a stopped voter.
//!
//! This generator uses its own random numbers, so that every seed keeps its other faults.

use zablab_core::prng::Prng;
use zablab_core::trace::Role;
use zablab_core::types::{Epoch, ServerId, Zxid};

use super::coverage::{Coverage, WIPE_VOTER};
use super::execution::Execution;
use super::random::{one_in, pick};
use super::{Failure, FuzzParams};
use crate::invariants::TimeLimits;
use crate::script::syntax::ast::{Given, ServerSelector};
use crate::simulation::fault::{CrashOutcome, Fault};
use crate::simulation::ids::Host;
use crate::simulation::scheduler::Fifo;
use crate::simulation::step::Step;
use crate::simulation::world::World;

/// Separates this generator's sequence from that of the run's main generator.
const SEED_MASK: u64 = 0xe397_e397_e397_e397;
/// A step wipes a voter with probability 1/N.
const WIPE_ONE_IN: u64 = 100;
/// A run begins with only one history, and tries to lose it, with probability 1/N.
const ONLY_HISTORY_ONE_IN: u64 = 8;
/// With fewer voters, the others do not form a quorum.
const VOTERS_MIN: usize = 3;
/// The delay of a slow leader's links. A round trip then takes longer than `finalizeWait`.
const SLOW_LINK_US: u64 = 150_000;
/// The number of steps for which those links stay slow.
const SLOW_STEPS: usize = 100;
/// The number of steps for which a voter is stopped before a wipe, so that it misses some commits.
const LAG_STEPS: usize = 80;

/// Generates the wipes of one run.
#[derive(Clone, Debug)]
pub(super) struct VoterWipes {
    prng: Prng,
    is_enabled: bool,
    /// The voter that has started with the only history, until it is wiped.
    only_history: Option<ServerId>,
    /// Whether the next wipe begins as soon as possible, because a voter was stopped for it.
    is_due: bool,
    /// Whether the fault phase ends after the queued steps.
    is_last: bool,
    /// The remaining steps of a wipe, in reverse order.
    queued: Vec<Planned>,
}

/// One step of a wipe.
#[derive(Clone, Copy, Debug)]
enum Planned {
    Fault(Fault),
    /// The step that is due next, without any fault or reordering.
    InOrder,
    /// A step that the other generators choose.
    Any,
}

impl VoterWipes {
    /// An incident or a rolling restart has its own plan for which voters may fail.
    pub(super) fn new(plan: &FuzzParams, has_other_plan: bool) -> VoterWipes {
        VoterWipes {
            prng: Prng::new(plan.seed ^ SEED_MASK),
            is_enabled: plan.faults.contains(WIPE_VOTER) && !has_other_plan,
            only_history: None,
            is_due: false,
            is_last: false,
            queued: Vec::new(),
        }
    }

    /// Sometimes gives one server an uncommitted transaction, while the others stay empty.
    pub(super) fn initial_config(&mut self, servers: u32) -> Vec<Given> {
        // The last server may be an observer.
        let voters = Vec::from_iter((1..i64::from(servers)).map(ServerId));
        if !self.is_enabled || voters.len() < 2 || !one_in(&mut self.prng, ONLY_HISTORY_ONE_IN) {
            return Vec::new();
        }

        let server = self.prng.pick(&voters);
        self.only_history = Some(server);
        let zxid = Zxid::new(Epoch(1), 1);
        vec![
            Given::Log { at: ServerSelector::one(server), first: zxid, last: zxid, txn: None },
            Given::AcceptedEpoch(ServerSelector::All, Epoch(1)),
        ]
    }

    /// Returns whether the fault phase should end, because another restart would hide a stall.
    pub(super) fn ends_fault_phase(&self) -> bool {
        self.is_last && self.queued.is_empty()
    }

    /// Returns the next step of a wipe, or `None` if this step has none.
    pub(super) fn next_step(&mut self, world: &World, coverage: &mut Coverage) -> Option<Step> {
        if self.is_enabled && self.queued.is_empty() {
            self.queued = self.generate_wipe(world)?;
            self.queued.reverse();
        }
        match self.queued.pop()? {
            Planned::Fault(fault) => {
                if matches!(fault, Fault::Wipe { .. }) {
                    coverage.increment(WIPE_VOTER);
                }
                Some(Step::from(fault))
            }
            Planned::InOrder => Fifo.next_step(world.event_queue()),
            Planned::Any => None,
        }
    }

    /// Returns the steps of the wipe that begins now, if one does.
    fn generate_wipe(&mut self, world: &World) -> Option<Vec<Planned>> {
        if let Some(server) = self.only_history.take_if(|it| is_only_candidate(world, *it)) {
            self.is_last = true;
            return Some(wipe(server, true));
        }
        if !self.is_due && !one_in(&mut self.prng, WIPE_ONE_IN) {
            return None;
        }

        let server = pick(&mut self.prng, &wipeable_voters(world))?;
        let others = || world.config().voters().filter(|it| *it != server);
        let has_role = |role| others().find(|it| world.role(*it) == role);
        let leader = has_role(Some(Role::Leading));
        let stopped = has_role(None);
        self.is_due = false;

        // Of an even number of voters, half are not a quorum, so the wait can be needless.
        if stopped.is_some() && others().count() % 2 == 1 && one_in(&mut self.prng, 2) {
            self.is_last = true;
            return Some(wipe(server, true));
        }
        if let (Some(leader), Some(_)) = (leader, stopped) {
            return Some(wipe_behind_slow_leader(world, server, leader));
        }
        if let Some(follower) = has_role(Some(Role::Following))
            && stopped.is_none()
            && one_in(&mut self.prng, 2)
        {
            self.is_due = true;
            let mut steps = vec![Planned::Fault(crash(follower))];
            steps.extend([Planned::Any; LAG_STEPS]);
            return Some(steps);
        }
        // Half of the servers return at once, while their peers still follow or count them.
        Some(wipe(server, one_in(&mut self.prng, 2)))
    }
}

/// Runs a repaired ensemble without its stopped voters, if it has an empty one that need not wait
/// for them. Invariant E5 fails if no leader is elected.
pub(super) fn elect_without_stopped_voters(execution: &mut Execution) -> Result<(), Failure> {
    let timing = &execution.world.config().timing;
    if !timing.precautions.waits_if_empty {
        return Ok(());
    }

    let limit_ms = TimeLimits::from_timing(timing).recovery_limit_ms();
    let end = execution.world.now().plus_ms(2 * limit_ms);
    while execution.world.now() < end
        && needs_empty_voter(&execution.world)
        && let Some(step) = Fifo.next_step(execution.world.event_queue())
    {
        execution.apply(step)?;
    }
    Ok(())
}

/// Returns whether a voter is stopped, and the running ones can elect a leader only with the help
/// of an empty one.
fn needs_empty_voter(world: &World) -> bool {
    let checker = world.checker();
    let (up, down): (Vec<ServerId>, Vec<ServerId>) =
        world.config().voters().partition(|sid| world.role(*sid).is_some());
    let mut intact = up.clone();
    intact.retain(|sid| checker.durable_epochs(*sid).current > Epoch(0));
    !down.is_empty() && checker.can_lead(&up) && !checker.can_lead(&intact)
}

fn crash(server: ServerId) -> Fault {
    Fault::Crash { server, keep: CrashOutcome::ALL }
}

fn wipe(server: ServerId, returns_at_once: bool) -> Vec<Planned> {
    let mut faults = vec![crash(server), Fault::Wipe { server }];
    if returns_at_once {
        faults.push(Fault::Start { server });
    }
    faults.into_iter().map(Planned::Fault).collect()
}

/// Restarts a wiped voter together with the stopped ones, which may lag. They hear from each other
/// well before the leader can answer them.
fn wipe_behind_slow_leader(world: &World, server: ServerId, leader: ServerId) -> Vec<Planned> {
    let others = || world.config().voters().filter(|it| *it != leader);
    let set_delay = |delay_us| {
        let links = others().flat_map(|other| [(leader, other), (other, leader)]);
        links.map(move |(from, to)| {
            Planned::Fault(Fault::Delay {
                from: Host::Server(from),
                to: Host::Server(to),
                delay_us,
            })
        })
    };
    let stopped = others().filter(|it| *it != server && world.role(*it).is_none());

    let mut steps = Vec::from_iter(set_delay(SLOW_LINK_US));
    steps.extend(wipe(server, true));
    steps.extend(stopped.map(|server| Planned::Fault(Fault::Start { server })));
    steps.extend([Planned::InOrder; SLOW_STEPS]);
    steps.extend(set_delay(world.config().timing.delay_us));
    steps
}

/// Returns whether all voters vote for `candidate`, and none has promised anything since the start.
fn is_only_candidate(world: &World, candidate: ServerId) -> bool {
    let supports = |sid| {
        world.role(sid) == Some(Role::Looking)
            && world.checker().durable_epochs(sid).accepted == Epoch(1)
            && world.view(sid).and_then(|it| it.vote).is_some_and(|it| it.leader == candidate)
    };
    tolerates_wipe(world) && world.config().voters().all(supports)
}

/// Returns whether a voter may lose its disk. With reconfiguration, a disk also holds the
/// membership, which the operator must restore.
fn tolerates_wipe(world: &World) -> bool {
    let voters = || world.config().voters();
    !world.config().timing.reconfig
        && voters().count() >= VOTERS_MIN
        && !voters().any(|sid| world.checker().is_disk_damaged(sid))
}

/// Returns the voters that can be wiped. There are none unless all have a history.
fn wipeable_voters(world: &World) -> Vec<ServerId> {
    let epochs = |sid: ServerId| world.checker().durable_epochs(sid);
    let voters: Vec<ServerId> = world.config().voters().collect();
    if !tolerates_wipe(world) || voters.iter().any(|sid| epochs(*sid).current == Epoch(0)) {
        return Vec::new();
    }

    // No rule can replace the lost promise for an epoch that the rest of a quorum has not entered
    // (decision 9).
    let has_no_open_promise = |sid: &ServerId| {
        let has_entered =
            |it: &&ServerId| *it == sid || epochs(**it).current >= epochs(*sid).accepted;
        2 * voters.iter().filter(has_entered).count() > voters.len()
    };
    voters.iter().copied().filter(has_no_open_promise).collect()
}
