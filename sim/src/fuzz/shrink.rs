//! Minimizes a failing schedule to fewer steps, fewer hosts and a simpler configuration.
//!
//! This is delta debugging (Zeller and Hildebrandt, 2002): ever smaller chunks of steps are removed
//! as long as the same invariant fails first. Steps identify a message by its route instead of its
//! connection id, so they stay valid when an earlier connection is removed. Steps that become
//! impossible are skipped. For failures that appear only after healing (E5, E6, stuck, lost), each
//! candidate schedule is followed by its own healing phase.

use zablab_core::process::PortKind;
use zablab_core::sorted::SortedSet;

use super::coverage::{Coverage, unexplained_end};
use super::healing::Healing;
use super::schedule::{Schedule, failure_of};
use super::{Failure, Play, Report};
use crate::fault::Fault;
use crate::link::Link;
use crate::names::{Host, LaneId, LinkId, Side};
use crate::script::ast::Given;
use crate::step::Step;
use crate::world::World;

/// The maximum number of replays while shrinking one schedule.
const REPLAYS_MAX: u64 = 20_000;
/// The maximum number of steps across all replays, which takes a few seconds.
const STEPS_MAX: u64 = 2_000_000;
/// The step limit when each replay includes a healing phase, which dominates its length.
const HEALED_STEPS_MAX: u64 = 20_000_000;
/// The number of world checkpoints along the schedule from which replays can start.
const COPIES: usize = 32;

/// A minimized failing schedule.
#[derive(Clone, Debug)]
pub struct Shrunk {
    /// The shortest schedule found whose failure has the same name as the original.
    pub schedule: Schedule,
    /// The failure that the schedule produces.
    pub failure: Failure,
    /// The number of trailing steps that form the healing phase, if the failure needs one.
    pub healing: usize,
}

/// Minimizes the schedule of a failed run. Returns `None` if the run did not fail.
pub fn shrink(report: &Report) -> Option<Shrunk> {
    let failure = report.failure.clone()?;
    let shrinker = match relies_on_punctuality(&report.schedule) {
        true => None,
        false => Shrinker::new(report, &failure),
    };
    let Some(mut shrinker) = shrinker else {
        return Some(Shrunk { schedule: report.schedule.clone(), failure, healing: 0 });
    };
    shrinker.leave_out_hosts();
    shrinker.leave_out_kinds();
    let mut size = shrinker.deeds.len() / 2;
    while size > 1 {
        shrinker.leave_out_pieces(size);
        size /= 2;
    }
    shrinker.simplify_start();
    while shrinker.leave_out_pieces(1) {
        shrinker.leave_out_hosts();
    }
    shrinker.simplify_start();
    let (given, mut steps) = (shrinker.given, shrinker.steps);
    let healing = shrinker.mended.len();
    steps.extend(shrinker.mended);
    Some(Shrunk { schedule: Schedule { given, steps }, failure: shrinker.failure, healing })
}

/// Returns true if the schedule is only safe with timely delivery, because servers run with
/// different configuration files. Removing a step would delay others.
fn relies_on_punctuality(schedule: &Schedule) -> bool {
    schedule.steps.iter().any(|step| matches!(step, Step::Fault(Fault::ZooCfg { .. })))
}

/// A step that does not depend on connection ids or sequence numbers.
#[derive(Clone, PartialEq, Eq, Debug)]
enum Deed {
    /// A step that refers to no message or connection.
    Plain(Step),
    /// An operation on a connection.
    OnWay(Way, OnWay),
}

/// One direction of a connection, identified by its endpoints.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Way {
    opener: Host,
    acceptor: Host,
    port: PortKind,
    datagrams: bool,
    to: Side,
    /// The number of newer connections with the same endpoints and port.
    older: usize,
}

/// An operation on a route. A position is a 0-based index into the in-flight messages.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum OnWay {
    Deliver { place: usize },
    GiveUp,
    Lose { place: usize },
    Hold { place: usize },
    Duplicate { place: usize },
    Release,
    Reset,
}

impl Way {
    /// Returns the current route of a half-connection.
    fn of(world: &World, lane: LaneId) -> Option<Way> {
        let link = world.net().link(lane.link)?;
        let mut way = Way {
            opener: link.opener.host,
            acceptor: link.acceptor.host,
            port: link.port,
            datagrams: link.datagrams,
            to: lane.to,
            older: 0,
        };
        let later = world.net().links().filter(|(id, link)| *id > lane.link && way.is_of(link));
        let older = later.count();
        way.older = older;
        Some(way)
    }

    fn is_of(&self, link: &Link) -> bool {
        (link.opener.host, link.acceptor.host, link.port, link.datagrams)
            == (self.opener, self.acceptor, self.port, self.datagrams)
    }

    /// Returns the connection that this route refers to, falling back to the oldest matching one.
    fn link<'w>(&self, world: &'w World) -> Option<(LinkId, &'w Link)> {
        let own = || world.net().links().filter(|(_, link)| self.is_of(link));
        let last = own().count().checked_sub(1)?;
        own().nth(last.saturating_sub(self.older))
    }

    fn touches(&self, host: Host) -> bool {
        self.opener == host || self.acceptor == host
    }
}

impl Deed {
    /// Converts a step, given the state of the world before it.
    fn of(world: &World, step: &Step) -> Deed {
        let on = |lane: LaneId, what: OnWay| Some(Deed::OnWay(Way::of(world, lane)?, what));
        let place = |lane: LaneId, seq: u64| {
            let items = world.net().link(lane.link)?.in_flight(lane.to);
            items.into_iter().position(|item| item.seq == seq)
        };
        let deed = match *step {
            Step::Deliver { lane, seq } => {
                place(lane, seq).and_then(|place| on(lane, OnWay::Deliver { place }))
            }
            Step::GiveUp { lane } => on(lane, OnWay::GiveUp),
            Step::Fault(Fault::Lose { lane, seq }) => {
                place(lane, seq).and_then(|place| on(lane, OnWay::Lose { place }))
            }
            Step::Fault(Fault::Hold { lane, seq }) => {
                place(lane, seq).and_then(|place| on(lane, OnWay::Hold { place }))
            }
            Step::Fault(Fault::Duplicate { lane, seq }) => {
                place(lane, seq).and_then(|place| on(lane, OnWay::Duplicate { place }))
            }
            Step::Fault(Fault::Release { lane }) => on(lane, OnWay::Release),
            Step::Fault(Fault::Reset { link }) => {
                on(LaneId { link, to: Side::Acceptor }, OnWay::Reset)
            }
            _ => None,
        };
        deed.unwrap_or_else(|| Deed::Plain(step.clone()))
    }

    /// Resolves this to a concrete step. Returns `None` if the step is impossible in `world`.
    fn step(&self, world: &World) -> Option<Step> {
        let (way, what) = match self {
            Deed::Plain(step) => return world.can(step).then(|| step.clone()),
            Deed::OnWay(way, what) => (way, what),
        };
        let (id, link) = way.link(world)?;
        let lane = LaneId { link: id, to: way.to };
        let seq = |place: usize| {
            let mut items = link.in_flight(way.to);
            items.nth(place).map(|item| item.seq)
        };
        let step = match *what {
            OnWay::Deliver { place } => Step::Deliver { lane, seq: seq(place)? },
            OnWay::GiveUp => Step::GiveUp { lane },
            OnWay::Lose { place } => Step::Fault(Fault::Lose { lane, seq: seq(place)? }),
            OnWay::Hold { place } => Step::Fault(Fault::Hold { lane, seq: seq(place)? }),
            OnWay::Duplicate { place } => Step::Fault(Fault::Duplicate { lane, seq: seq(place)? }),
            OnWay::Release => Step::Fault(Fault::Release { lane }),
            OnWay::Reset => Step::Fault(Fault::Reset { link: id }),
        };
        world.can(&step).then_some(step)
    }

    /// Returns true if the step involves `host`.
    fn touches(&self, host: Host) -> bool {
        match self {
            Deed::OnWay(way, _) => way.touches(host),
            Deed::Plain(step) => match step {
                Step::Tick { host: whose } => *whose == host,
                Step::CompleteIo { server } | Step::CompleteSnapshot { server } => {
                    host == Host::Server(*server)
                }
                Step::Act { client, .. } => host == Host::Client(*client),
                Step::Fault(Fault::Cut { a, b }) => *a == host || *b == host,
                Step::Fault(
                    Fault::Crash { server, .. }
                    | Fault::PowerOff { server, .. }
                    | Fault::LoseSectors { server, .. }
                    | Fault::Start { server }
                    | Fault::SlowDisk { server, .. }
                    | Fault::FailDisk { server },
                ) => host == Host::Server(*server),
                _ => false,
            },
        }
    }
}

struct Shrinker {
    given: Vec<Given>,
    deeds: Vec<Deed>,
    /// The concrete steps that correspond to `portable_steps`.
    steps: Vec<Step>,
    /// World checkpoints with their step counts. The first is the initial world.
    copies: Vec<(usize, World)>,
    /// The healing phase, if the failure appears only during healing.
    healing: Option<Healing>,
    mended: Vec<Step>,
    /// The total number of steps, including the healing phase.
    whole: usize,
    /// The current failure. Its name never changes during shrinking.
    failure: Failure,
    replays: u64,
    played: u64,
}

impl Shrinker {
    /// Creates a shrinker. Returns `None` if the failure does not reproduce.
    fn new(report: &Report, failure: &Failure) -> Option<Shrinker> {
        let schedule = &report.schedule;
        let needs_healing = match failure {
            Failure::Broken(violation) => violation.invariant.is_about_time(),
            Failure::Gone { .. } => false,
            Failure::Stuck { .. } | Failure::Lost { .. } => true,
        };
        let healing = report.healing.clone().filter(|_| needs_healing);
        let from = healing.as_ref().map_or(schedule.steps.len(), |healing| healing.from);
        let mut shrinker = Shrinker {
            given: schedule.given.clone(),
            deeds: Vec::new(),
            steps: Vec::new(),
            copies: Vec::new(),
            healing,
            mended: Vec::new(),
            whole: schedule.steps.len(),
            failure: failure.clone(),
            replays: 0,
            played: 0,
        };
        let mut world = schedule.world();
        for step in &schedule.steps[..from] {
            shrinker.deeds.push(Deed::of(&world, step));
            world.apply(step);
        }
        let (given, deeds) = (schedule.given.clone(), shrinker.deeds.clone());
        shrinker.attempt_start(given, deeds).then_some(shrinker)
    }

    fn is_spent(&self) -> bool {
        let most = if self.healing.is_some() { HEALED_STEPS_MAX } else { STEPS_MAX };
        self.replays >= REPLAYS_MAX || self.played >= most
    }

    /// Replays a candidate from a new initial configuration. If the same failure occurs, the steps
    /// executed up to it become the current schedule.
    fn attempt_start(&mut self, given: Vec<Given>, deeds: Vec<Deed>) -> bool {
        let world = Schedule { given: given.clone(), steps: Vec::new() }.world();
        let copies = vec![(0, world)];
        let before = std::mem::replace(&mut self.copies, copies);
        let same = self.attempt(&deeds, 0);
        match same {
            true => self.given = given,
            false => self.copies = before,
        }
        same
    }

    /// Replays a candidate from the current initial configuration. Its first `common` steps must
    /// match the current schedule.
    fn attempt(&mut self, deeds: &[Deed], common: usize) -> bool {
        if self.is_spent() {
            return false;
        }
        self.replays += 1;
        let mut usable = self.copies.iter().filter(|(position, _)| *position <= common);
        let Some((begin, world)) = usable.next_back() else { return false };
        let (begin, mut world) = (*begin, world.clone());
        let mut taken = deeds[..begin].to_vec();
        let mut steps = self.steps[..begin].to_vec();
        let mut found = None;
        for deed in &deeds[begin..] {
            let Some(step) = deed.step(&world) else { continue };
            let events = world.apply(&step);
            self.played += 1;
            taken.push(deed.clone());
            steps.push(step);
            found = failure_of(&world).or_else(|| unexplained_end(&world, &events));
            if found.is_some() {
                break;
            }
        }
        let mut mended = Vec::new();
        let found = match (found, &self.healing) {
            (Some(found), _) => Some(found),
            (None, None) => world.end().first().cloned().map(Failure::Broken),
            (None, Some(healing)) => {
                let coverage = Coverage::of_run(world.given());
                let mut play = Play { world, steps: Vec::new(), coverage };
                // Some bugs keep servers so busy that healing would take millions of steps.
                let failure = healing.play(&mut play, self.whole.saturating_sub(steps.len())).err();
                mended = play.steps;
                self.played += mended.len() as u64;
                failure
            }
        };
        let Some(found) = found.filter(|found| found.name() == self.failure.name()) else {
            return false;
        };
        self.whole = steps.len() + mended.len();
        (self.deeds, self.steps, self.mended, self.failure) = (taken, steps, mended, found);
        self.copies.retain(|(position, _)| *position <= common);
        true
    }

    /// Takes world checkpoints at regular intervals along the schedule.
    fn make_copies(&mut self) {
        self.copies.truncate(1);
        let Some((_, world)) = self.copies.first() else { return };
        let mut world = world.clone();
        let every = (self.steps.len() / COPIES).max(1);
        for (position, step) in (1..).zip(&self.steps) {
            world.apply(step);
            self.played += 1;
            if position % every == 0 {
                self.copies.push((position, world.clone()));
            }
        }
    }

    /// Tries to remove chunks of `size` steps, starting at the end because later steps depend on
    /// earlier ones. Returns true if any chunk was removed.
    fn leave_out_pieces(&mut self, size: usize) -> bool {
        self.make_copies();
        let mut helped = false;
        let mut end = self.deeds.len();
        while end > 0 && !self.is_spent() {
            let begin = end.saturating_sub(size);
            let mut deeds = self.deeds.clone();
            deeds.drain(begin..end);
            if self.attempt(&deeds, begin) {
                helped = true;
            }
            end = begin.min(self.deeds.len());
        }
        helped
    }

    /// Tries to remove the steps of all clients together, and then those of each host.
    fn leave_out_hosts(&mut self) {
        let mut hosts = SortedSet::new();
        for deed in &self.deeds {
            match deed {
                Deed::OnWay(way, _) => hosts.extend([way.opener, way.acceptor]),
                Deed::Plain(Step::Act { client, .. }) => _ = hosts.insert(Host::Client(*client)),
                Deed::Plain(_) => {}
            }
        }
        let start = self.copies.first().map(|(_, world)| world);
        let servers = start.into_iter().flat_map(World::nodes);
        hosts.extend(servers.map(|(sid, _)| Host::Server(sid)));
        let clients: Vec<Host> =
            hosts.iter().filter(|host| matches!(host, Host::Client(_))).copied().collect();
        let groups = [clients].into_iter().chain(hosts.into_iter().map(|host| vec![host]));
        for group in groups {
            let stays = |deed: &&Deed| !group.iter().any(|host| deed.touches(*host));
            let deeds: Vec<Deed> = self.deeds.iter().filter(stays).cloned().collect();
            if deeds.len() < self.deeds.len() {
                self.attempt(&deeds, 0);
            }
        }
    }

    /// Tries to remove all steps of each kind, one kind at a time.
    fn leave_out_kinds(&mut self) {
        let kinds: SortedSet<String> = self.deeds.iter().map(kind).collect();
        for name in kinds {
            let deeds: Vec<Deed> =
                self.deeds.iter().filter(|deed| kind(deed) != name).cloned().collect();
            self.attempt(&deeds, 0);
        }
    }

    /// Tries to remove each optional line of the initial configuration.
    fn simplify_start(&mut self) {
        let mut place = 0;
        while place < self.given.len() {
            let needed = matches!(
                self.given[place],
                Given::Servers(_) | Given::Clients(_) | Given::Seed(_) | Given::Bug(_)
            );
            let mut given = self.given.clone();
            given.remove(place);
            if needed || !self.attempt_start(given, self.deeds.clone()) {
                place += 1;
            }
        }
    }
}

/// Returns the variant name of a step.
fn kind(deed: &Deed) -> String {
    let text = match deed {
        Deed::OnWay(_, what) => format!("{what:?}"),
        Deed::Plain(Step::Fault(fault)) => format!("{fault:?}"),
        Deed::Plain(step) => format!("{step:?}"),
    };
    text.split(' ').next().unwrap_or_default().to_owned()
}
