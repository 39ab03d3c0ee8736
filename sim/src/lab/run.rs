//! An interactive run: a branching timeline plus the scheduler state at every step.
//!
//! The scheduler and the message rules are stateful. Their state is saved after every step, so that
//! seeking back and continuing reproduces the same run.

use std::sync::Arc;

use zablab_core::sorted::SortedMap;
use zablab_core::types::Mono;

use super::{CLIENTS_MAX, Made, cannot};
use crate::formats::json::TraceHash;
use crate::formats::messages::{More, Problem};
use crate::formats::zlab::{BRANCHES_MAX, Exact};
use crate::names::ClientId;
use crate::reel::{Camera, Frame};
use crate::script::ast::{Act, Given};
use crate::script::events::Row;
use crate::script::{Actor, Demand, Driver, MessageRules, Player, carry_out, check_length};
use crate::step::Step;
use crate::timeline::{BranchId, Timeline};
use crate::trace::TraceEvent;
use crate::world::World;

/// A run that the page can step, rewind and branch.
#[derive(Debug)]
pub(super) struct Run {
    /// The `given` lines that define the initial state.
    pub(super) given: Vec<Given>,
    /// The events emitted before the first step.
    pub(super) begin: Vec<TraceEvent>,
    pub(super) timeline: Timeline,
    /// Per-step metadata for each branch, parallel to [`crate::timeline::Branch::steps`].
    pub(super) notes: Vec<Vec<Note>>,
    clients: SortedMap<String, ClientId>,
    /// The number of clients that exist from the start.
    shown: usize,
    /// The scheduling state before the first step.
    first: Arc<Driver>,
    driver: Arc<Driver>,
    /// `None` while a recording is replayed, because frames cost more than the steps.
    camera: Option<Camera>,
    /// The total client requests across all branches.
    demand: Demand,
}

/// Metadata about one step of a branch.
#[derive(Clone, Debug)]
pub(super) struct Note {
    /// Whether the scheduler picked the step.
    pub(super) auto: bool,
    /// The scheduling state after the step.
    after: Arc<Driver>,
    /// The trace hash after the step, so that creating a link needs no replay.
    hash: TraceHash,
}

impl Run {
    /// Creates a run at position 0. The events of `world` must already have been taken.
    pub(super) fn new(
        given: Vec<Given>,
        world: World,
        begin: Vec<TraceEvent>,
        clients: SortedMap<String, ClientId>,
        driver: Driver,
    ) -> Run {
        let driver = Arc::new(driver);
        let names = clients.iter().map(|(name, id)| (*id, name.clone())).collect();
        Run {
            given,
            begin,
            camera: Some(Camera::new(&world, 0, &names)),
            timeline: Timeline::at(world),
            notes: vec![Vec::new()],
            shown: clients.len(),
            clients,
            first: Arc::clone(&driver),
            driver,
            demand: Demand::default(),
        }
    }

    /// Returns the client names by id.
    pub(super) fn names(&self) -> SortedMap<ClientId, String> {
        self.clients.iter().map(|(name, id)| (*id, name.clone())).collect()
    }

    /// Returns the frame of the initial state.
    pub(super) fn frame_0(&self) -> Frame {
        let origin = self.timeline.origin();
        self.camera_at(origin, 0).whole(origin, &self.begin)
    }

    /// Returns a full frame of the current position.
    pub(super) fn frame_here(&self) -> Frame {
        let world = self.timeline.world();
        self.camera_at(world, self.timeline.position()).whole(world, &[])
    }

    /// Lets the scheduler take up to `max_steps` steps that are due by `until`.
    pub(super) fn advance(&mut self, until: Mono, max_steps: u64) -> Result<Made, Problem> {
        let mut made = Made::only(More::Nothing);
        for _ in 0..max_steps {
            let due = self.timeline.world().agenda().first().map(|entry| entry.due);
            if due.is_none_or(|due| due > until) {
                break;
            }
            match self.room() {
                Err(problem) if made.frames.is_empty() => return Err(problem),
                Err(_) => break,
                Ok(()) => {}
            }
            let mut driver = Driver::clone(&self.driver);
            let Some(step) = driver.picker.choose(self.timeline.world().agenda()) else { break };
            self.drive(driver);
            self.take(&step, true, &mut made)?;
        }
        Ok(made)
    }

    /// Takes one specific step, at time `at` unless another step is due earlier.
    pub(super) fn exact(&mut self, exact: Exact, at: Option<Mono>) -> Result<Made, Problem> {
        let step = exact.step();
        if !self.timeline.world().can(&step) {
            // The error omits the step, because internal message ids mean nothing to a user.
            return Err(cannot("this step is not possible in the current state"));
        }
        let mut made = Made::only(More::Nothing);
        if let Some(wait) = self.wait(at) {
            self.take(&wait, false, &mut made)?;
        }
        self.take(&step, false, &mut made)?;
        Ok(made)
    }

    /// Returns the step that advances the clock to `until`, if that time is in the future.
    fn wait(&self, until: Option<Mono>) -> Option<Step> {
        let us = until?.0.saturating_sub(self.timeline.world().now().0);
        (us > 0).then_some(Step::Wait { us })
    }

    /// Performs an action now, or at time `at` unless another step is due earlier. The action is
    /// tried on a copy first, so a failure leaves the run unchanged.
    pub(super) fn act(&mut self, act: &Act, at: Option<Mono>) -> Result<Made, Problem> {
        let fresh = self.fresh_clients(act)?;
        let mut demand = self.demand;
        demand.add(act).map_err(|excess| cannot(excess.to_string()))?;
        let mut clients = self.clients.clone();
        clients.extend(fresh.iter().cloned());
        let mut trial = Trial {
            world: self.timeline.world().clone(),
            clients,
            rules: self.driver.rules.clone(),
            steps: Vec::new(),
        };
        if let Some(wait) = self.wait(at) {
            trial.apply(&wait);
        }
        let waited = trial.steps.len();
        carry_out(&mut trial, act)?;
        if trial.steps.len() == waited {
            // The action only adds a rule for future messages, so drop the wait.
            trial.steps.clear();
        }
        self.room()?;
        self.demand = demand;
        for (name, id) in fresh {
            if let Some(camera) = &mut self.camera {
                camera.name(id, &name);
            }
            self.clients.insert(name, id);
        }
        let mut driver = Driver::clone(&self.driver);
        driver.rules = trial.rules;
        self.drive(driver);
        let mut made = Made::only(More::Nothing);
        for step in &trial.steps {
            self.apply(step, false, &mut made);
        }
        if trial.steps.is_empty() {
            self.keep_driver();
        }
        Ok(made)
    }

    /// Moves to a position. With `forget`, also discards the branch's later steps.
    pub(super) fn seek(
        &mut self,
        branch: BranchId,
        position: usize,
        forget: bool,
    ) -> Result<Made, Problem> {
        if forget {
            if !self.timeline.forget(branch, position) {
                return Err(cannot("cannot discard steps that another branch forks from"));
            }
            let own = self.timeline.branches()[branch.0].steps.len();
            self.notes[branch.0].truncate(own);
        }
        self.timeline.go_to(branch, position);
        self.look_anew();
        Ok(Made::only(More::Nothing))
    }

    /// Returns the frames of a range of a branch without changing the current position.
    pub(super) fn frames(&self, branch: BranchId, from: usize, to: usize) -> Vec<Frame> {
        let mut frames = Vec::new();
        let mut camera = None;
        self.timeline.replay(branch, from, to, |world, step, events| {
            let camera = camera.get_or_insert_with(|| self.camera_at(world, from));
            if let Some(step) = step {
                frames.push(camera.look(world, step, events));
            }
        });
        frames
    }

    /// Returns all events up to the current position.
    pub(super) fn events(&self) -> Vec<TraceEvent> {
        let mut all = self.begin.clone();
        let (branch, position) = (self.timeline.branch(), self.timeline.position());
        self.timeline.replay(branch, 0, position, |_, _, events| all.extend_from_slice(events));
        all
    }

    /// Returns a script runner on a copy of the current state. The event history is loaded only if
    /// `with_events` is set, because that replays the run.
    pub(super) fn player(&self, with_events: bool) -> Player {
        let events = if with_events { self.events() } else { Vec::new() };
        let rows = events.iter().map(Row::of).collect();
        let world = self.timeline.world().clone();
        Player::ahead(world, self.clients.clone(), Driver::clone(&self.driver), rows)
    }

    /// Stops building frames until the next [`Run::jump`].
    pub(super) fn look_away(&mut self) {
        self.camera = None;
    }

    /// Returns the trace hash at the current position.
    pub(super) fn hash(&self) -> TraceHash {
        match self.owner(self.timeline.branch(), self.timeline.position()) {
            Some((owner, place)) => self.notes[owner.0][place].hash,
            None => TraceHash::default().with(&self.begin),
        }
    }

    /// Moves to a position while replaying a recording; see [`super::open`].
    pub(super) fn jump(&mut self, branch: BranchId, position: usize) {
        self.timeline.go_to(branch, position);
        self.look_anew();
    }

    /// Creates an empty branch at the current position and switches to it.
    pub(super) fn fork(&mut self) {
        self.timeline.fork();
        self.notes.push(Vec::new());
    }

    /// Takes the step that the scheduler picks.
    pub(super) fn choose(&mut self) -> Result<(), Problem> {
        let before = self.timeline.position();
        self.advance(Mono(u64::MAX), 1)?;
        match self.timeline.position() == before {
            true => Err(cannot("no more steps are possible")),
            false => Ok(()),
        }
    }

    /// Replays a recorded step. A step that is not enabled has no effect.
    pub(super) fn play_step(&mut self, step: &Step) -> Result<(), Problem> {
        self.take(step, false, &mut Made::only(More::Nothing))
    }

    /// Replays an action without a dry run, since cloning the world costs as much as dozens of
    /// steps. Its clients must already exist, and the run must be discarded if it fails.
    pub(super) fn play_act(&mut self, act: &Act) -> Result<(), Problem> {
        self.demand.add(act).map_err(|excess| cannot(excess.to_string()))?;
        self.room()?;
        carry_out(self, act)?;
        self.keep_driver();
        Ok(())
    }

    /// Returns, for each step from the start to the end of `branch`, whether the scheduler picked
    /// it.
    pub(super) fn autos(&self, branch: BranchId) -> impl Iterator<Item = bool> {
        (0..self.timeline.len(branch)).map(move |place| {
            let owner = self.owner(branch, place + 1);
            owner.is_some_and(|(owner, place)| self.notes[owner.0][place].auto)
        })
    }

    fn take(&mut self, step: &Step, auto: bool, made: &mut Made) -> Result<(), Problem> {
        self.room()?;
        self.follow(step, auto, made);
        Ok(())
    }

    /// Applies a step, followed by the steps that the message rules trigger.
    fn follow(&mut self, step: &Step, auto: bool, made: &mut Made) {
        let mut steps = vec![(step.clone(), auto)];
        while let Some((step, auto)) = steps.pop() {
            let events = self.apply(&step, auto, made);
            let mut driver = Driver::clone(&self.driver);
            let wanted = driver.rules.after(self.timeline.world(), &events);
            if driver != *self.driver {
                self.drive(driver);
                self.keep_driver();
            }
            steps.extend(wanted.into_iter().map(|step| (step, false)));
        }
    }

    /// Applies a single step, ignoring the message rules.
    fn apply(&mut self, step: &Step, auto: bool, made: &mut Made) -> Vec<TraceEvent> {
        let branches = self.timeline.branches().len();
        let before = self.hash();
        let events = self.timeline.apply(step);
        if self.timeline.branches().len() > branches {
            self.notes.push(Vec::new());
        }
        let branch = self.timeline.branch();
        let (owner, place) =
            self.owner(branch, self.timeline.position()).expect("a step was taken");
        if let Some(known) = self.notes[owner.0].get(place) {
            // This step was taken before. Restore the scheduler state saved then, which is the
            // state that a share link reproduces.
            Arc::make_mut(&mut self.driver).picker = known.after.picker.clone();
            if owner == branch {
                self.keep_driver();
            }
        } else {
            let after = Arc::clone(&self.driver);
            self.notes[owner.0].push(Note { auto, after, hash: before.with(&events) });
        }
        if let Some(camera) = &mut self.camera {
            made.frames.push(camera.look(self.timeline.world(), step, &events));
        }
        events
    }

    fn drive(&mut self, driver: Driver) {
        if driver != *self.driver {
            self.driver = Arc::new(driver);
        }
    }

    /// Saves the current scheduling state for the current position.
    fn keep_driver(&mut self) {
        let (branch, position) = (self.timeline.branch(), self.timeline.position());
        match self.owner(branch, position) {
            Some((owner, place)) => self.notes[owner.0][place].after = Arc::clone(&self.driver),
            None => self.first = Arc::clone(&self.driver),
        }
    }

    fn look_anew(&mut self) {
        let (branch, position) = (self.timeline.branch(), self.timeline.position());
        self.driver = match self.owner(branch, position) {
            Some((owner, place)) => Arc::clone(&self.notes[owner.0][place].after),
            None => Arc::clone(&self.first),
        };
        self.camera = Some(self.camera_at(self.timeline.world(), position));
    }

    fn camera_at(&self, world: &World, position: usize) -> Camera {
        let names = self.names();
        let shown = names.iter().take(self.shown).map(|(id, name)| (*id, name.clone())).collect();
        let mut camera = Camera::new(world, position as u64, &shown);
        for (id, name) in &names {
            camera.name(*id, name);
        }
        camera
    }

    /// Returns the branch that owns step number `position` of `branch`, and the step's index there.
    fn owner(&self, branch: BranchId, position: usize) -> Option<(BranchId, usize)> {
        let mut branch = branch;
        let last = position.checked_sub(1)?;
        while last < self.start(branch) {
            branch = self.timeline.branches()[branch.0].parent?.0;
        }
        Some((branch, last - self.start(branch)))
    }

    /// Returns the number of steps before the branch's fork point.
    pub(super) fn start(&self, branch: BranchId) -> usize {
        self.timeline.branches()[branch.0].parent.map_or(0, |(_, at)| at)
    }

    /// Checks that the limits allow another step, which may create a branch.
    fn room(&self) -> Result<(), Problem> {
        check_length(self.timeline.world())?;
        let at_end = self.timeline.position() == self.timeline.len(self.timeline.branch());
        if !at_end && self.timeline.branches().len() >= BRANCHES_MAX {
            return Err(cannot(format!("cannot create more than {BRANCHES_MAX} branches")));
        }
        Ok(())
    }

    /// Returns the clients that an action mentions for the first time, with their new ids.
    fn fresh_clients(&self, act: &Act) -> Result<Vec<(String, ClientId)>, Problem> {
        let mut fresh: Vec<(String, ClientId)> = Vec::new();
        for name in act.clients() {
            let known =
                self.clients.contains_key(name) || fresh.iter().any(|(other, _)| other == name);
            if known {
                continue;
            }
            let number = self.clients.len() + fresh.len() + 1;
            if number > CLIENTS_MAX {
                return Err(cannot(format!("cannot create more than {CLIENTS_MAX} clients")));
            }
            fresh.push((name.to_owned(), ClientId(number as u32)));
        }
        Ok(fresh)
    }
}

impl Actor for Run {
    fn world(&self) -> &World {
        self.timeline.world()
    }

    fn clients(&self) -> &SortedMap<String, ClientId> {
        &self.clients
    }

    fn rules(&mut self) -> &mut MessageRules {
        &mut Arc::make_mut(&mut self.driver).rules
    }

    fn apply(&mut self, step: &Step) {
        self.follow(step, false, &mut Made::only(More::Nothing));
    }
}

/// A copy of the run's state for a dry run of an action.
struct Trial {
    world: World,
    clients: SortedMap<String, ClientId>,
    rules: MessageRules,
    steps: Vec<Step>,
}

impl Actor for Trial {
    fn world(&self) -> &World {
        &self.world
    }

    fn clients(&self) -> &SortedMap<String, ClientId> {
        &self.clients
    }

    fn rules(&mut self) -> &mut MessageRules {
        &mut self.rules
    }

    fn apply(&mut self, step: &Step) {
        let mut steps = vec![step.clone()];
        while let Some(step) = steps.pop() {
            let events = self.world.apply(&step);
            steps.extend(self.rules.after(&self.world, &events));
            self.steps.push(step);
        }
    }
}
