//! One run with its branches, and who drives each of them on.
//!
//! The chooser and the rules for messages have states of their own. They are kept for every step,
//! so that going back and on again is the same run.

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

/// A run.
#[derive(Debug)]
pub(super) struct Run {
    /// The start, as a script has it.
    pub(super) given: Vec<Given>,
    /// What happened before the first step.
    pub(super) begin: Vec<TraceEvent>,
    pub(super) timeline: Timeline,
    /// How each step of a branch came to be, beside [`crate::timeline::Branch::steps`].
    pub(super) notes: Vec<Vec<Note>>,
    clients: SortedMap<String, ClientId>,
    /// The clients that are there from the beginning.
    shown: usize,
    /// The driver before the first step, and the one at the present position.
    first: Arc<Driver>,
    driver: Arc<Driver>,
    /// None while a file's moves are played: frames take longer than the steps.
    camera: Option<Camera>,
    /// What clients were asked for on all branches.
    demand: Demand,
}

/// How a step came to be.
#[derive(Clone, Debug)]
pub(super) struct Note {
    /// True if the chooser picked it.
    pub(super) auto: bool,
    /// What drives the run after it.
    after: Arc<Driver>,
    /// Of the trace up to its end, so that a link is made without playing the run again.
    hash: TraceHash,
}

impl Run {
    /// At its start. `world` has no events left.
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

    /// The clients by their numbers.
    pub(super) fn names(&self) -> SortedMap<ClientId, String> {
        self.clients.iter().map(|(name, id)| (*id, name.clone())).collect()
    }

    /// The frame of the beginning.
    pub(super) fn frame_0(&self) -> Frame {
        let origin = self.timeline.origin();
        self.camera_at(origin, 0).whole(origin, &self.begin)
    }

    /// A frame that shows everything at the present position.
    pub(super) fn frame_here(&self) -> Frame {
        let world = self.timeline.world();
        self.camera_at(world, self.timeline.position()).whole(world, &[])
    }

    /// Lets the chooser step up to a moment.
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

    /// Takes exactly this step, at this moment if nothing is due before it.
    pub(super) fn exact(&mut self, exact: Exact, at: Option<Mono>) -> Result<Made, Problem> {
        let step = exact.step();
        if !self.timeline.world().can(&step) {
            // Not in its own words: the names of messages say nothing to a reader.
            return Err(cannot("that is not possible now"));
        }
        let mut made = Made::only(More::Nothing);
        if let Some(wait) = self.wait(at) {
            self.take(&wait, false, &mut made)?;
        }
        self.take(&step, false, &mut made)?;
        Ok(made)
    }

    /// The step that lets time pass up to a moment that has not come yet.
    fn wait(&self, until: Option<Mono>) -> Option<Step> {
        let us = until?.0.saturating_sub(self.timeline.world().now().0);
        (us > 0).then_some(Step::Wait { us })
    }

    /// Acts now, or at this moment if nothing is due before it. The act is tried on a copy first:
    /// one that fails changes nothing.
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
            // Only a rule for messages to come.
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

    /// Goes to a position; with `forget` the later steps of the branch go.
    pub(super) fn seek(
        &mut self,
        branch: BranchId,
        position: usize,
        forget: bool,
    ) -> Result<Made, Problem> {
        if forget {
            if !self.timeline.forget(branch, position) {
                return Err(cannot("another branch begins in what is to be forgotten"));
            }
            let own = self.timeline.branches()[branch.0].steps.len();
            self.notes[branch.0].truncate(own);
        }
        self.timeline.go_to(branch, position);
        self.look_anew();
        Ok(Made::only(More::Nothing))
    }

    /// A part of a branch, without going there.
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

    /// Everything that happened on the way to the present position.
    pub(super) fn events(&self) -> Vec<TraceEvent> {
        let mut all = self.begin.clone();
        let (branch, position) = (self.timeline.branch(), self.timeline.position());
        self.timeline.replay(branch, 0, position, |_, _, events| all.extend_from_slice(events));
        all
    }

    /// A player at the present position, who may run ahead; with the events so far if they count.
    pub(super) fn player(&self, with_events: bool) -> Player {
        let events = if with_events { self.events() } else { Vec::new() };
        let rows = events.iter().map(Row::of).collect();
        let world = self.timeline.world().clone();
        Player::ahead(world, self.clients.clone(), Driver::clone(&self.driver), rows)
    }

    /// Makes no frames until the next [`Run::jump`].
    pub(super) fn look_away(&mut self) {
        self.camera = None;
    }

    /// The hash of the trace up to the present position.
    pub(super) fn hash(&self) -> TraceHash {
        match self.owner(self.timeline.branch(), self.timeline.position()) {
            Some((owner, place)) => self.notes[owner.0][place].hash,
            None => TraceHash::default().with(&self.begin),
        }
    }

    /// Goes on where a file's moves are played; see [`super::open`].
    pub(super) fn jump(&mut self, branch: BranchId, position: usize) {
        self.timeline.go_to(branch, position);
        self.look_anew();
    }

    /// Begins an empty branch at the present position and goes to it.
    pub(super) fn fork(&mut self) {
        self.timeline.fork();
        self.notes.push(Vec::new());
    }

    /// Takes the step that the chooser wants.
    pub(super) fn choose(&mut self) -> Result<(), Problem> {
        let before = self.timeline.position();
        self.advance(Mono(u64::MAX), 1)?;
        match self.timeline.position() == before {
            true => Err(cannot("nothing can happen any more")),
            false => Ok(()),
        }
    }

    /// Takes a step, which does nothing if it is not possible.
    pub(super) fn play_step(&mut self, step: &Step) -> Result<(), Problem> {
        self.take(step, false, &mut Made::only(More::Nothing))
    }

    /// Acts without a trial, whose copy of the world takes as long as dozens of steps. The start
    /// must know the clients, and a run is of no use after a failure.
    pub(super) fn play_act(&mut self, act: &Act) -> Result<(), Problem> {
        self.demand.add(act).map_err(|excess| cannot(excess.to_string()))?;
        self.room()?;
        carry_out(self, act)?;
        self.keep_driver();
        Ok(())
    }

    /// For each step of a branch from the beginning of the run, whether the chooser picked it.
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

    /// Takes a step, and those that the rules for messages want after it.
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

    /// Takes one step and nothing more.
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
            // The same step again. Whoever picked it now, a link has the chooser as it was then.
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

    /// Remembers the present driver for the present position.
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

    /// The branch that has the last of the first `position` steps of this one, and where.
    fn owner(&self, branch: BranchId, position: usize) -> Option<(BranchId, usize)> {
        let mut branch = branch;
        let last = position.checked_sub(1)?;
        while last < self.start(branch) {
            branch = self.timeline.branches()[branch.0].parent?.0;
        }
        Some((branch, last - self.start(branch)))
    }

    /// How many steps there are before a branch's own ones.
    pub(super) fn start(&self, branch: BranchId) -> usize {
        self.timeline.branches()[branch.0].parent.map_or(0, |(_, at)| at)
    }

    /// Whether a step may be taken: it may begin a branch.
    fn room(&self) -> Result<(), Problem> {
        check_length(self.timeline.world())?;
        let at_end = self.timeline.position() == self.timeline.len(self.timeline.branch());
        if !at_end && self.timeline.branches().len() >= BRANCHES_MAX {
            return Err(cannot(format!("more than {BRANCHES_MAX} branches")));
        }
        Ok(())
    }

    /// The clients that an act names for the first time, with their numbers.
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
                return Err(cannot(format!("more than {CLIENTS_MAX} clients")));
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

/// A copy on which an act is tried.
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
