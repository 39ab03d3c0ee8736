//! An interactive run: a branching timeline plus the scheduler state at every step.
//!
//! The scheduler and the message rules are stateful. Their state is saved after every step, so that
//! seeking back and continuing reproduces the same run.

use std::sync::Arc;

use zablab_core::sorted::SortedMap;
use zablab_core::types::MonoTime;

use super::{CLIENTS_MAX, Output, run_error};
use crate::formats::zlab::story::Story;
use crate::formats::zlab::{BRANCHES_MAX, ExactStep, RunNames};
use crate::frames::beats::BeatFinder;
use crate::frames::{Frame, FrameBuilder};
use crate::lab::messages::{Payload, Problem, ProblemKind};
use crate::recorded::Replayer;
use crate::runs::runner::{MarkPosition, SchedulingState, ScriptRunner};
use crate::script::events::FlatEvent;
use crate::script::syntax::ast::Given;
use crate::script::{
    Action, ActionTarget, Allowance, FaultBudget, MessageRules, RequestBudget, ScratchRun,
    check_run_limits, execute_action,
};
use crate::simulation::heartbeats::heartbeats_sent;
use crate::simulation::ids::ClientId;
use crate::simulation::step::Step;
use crate::simulation::timeline::{BranchId, Timeline};
use crate::simulation::trace::TraceEvent;
use crate::simulation::world::World;
use crate::trace_json::TraceHash;
use crate::why::TakenStep;

/// A run that the page can step, rewind and branch.
#[derive(Debug)]
pub(super) struct InteractiveRun {
    /// The `given` lines that define the initial state.
    pub(super) given: Vec<Given>,
    /// The script's marks, if the run was opened by playing a script.
    pub(super) marks: Option<Vec<MarkPosition>>,
    /// The texts of the run, if it is a story. Its positions count steps.
    pub(super) story: Option<Story>,
    /// The names of the run and its branches, as the page has last sent them.
    pub(super) names: RunNames,
    /// The events emitted before the first step.
    pub(super) initial_events: Vec<TraceEvent>,
    /// The trace hash before the first step, if the run has forgotten earlier recorded steps.
    forgotten_hash: Option<TraceHash>,
    pub(super) timeline: Timeline,
    /// Per-step metadata for each branch, parallel to
    /// [`crate::simulation::timeline::Branch::steps`].
    pub(super) step_infos: Vec<Vec<StepInfo>>,
    /// The search for beats after some of the steps, by their place in `step_infos`.
    pub(super) finders: SortedMap<(BranchId, usize), BeatFinder>,
    clients: SortedMap<String, ClientId>,
    /// The number of clients that exist from the start.
    initial_client_count: usize,
    /// The scheduling state before the first step.
    first: Arc<SchedulingState>,
    driver: Arc<SchedulingState>,
    /// `None` while a recording is replayed, because frames cost more than the steps.
    frame_builder: Option<FrameBuilder>,
    /// The total client requests across all branches.
    request_budget: RequestBudget,
    /// The actions that are allowed, and the position from which they are counted.
    fault_budget: Option<(FaultBudget, usize)>,
}

/// Metadata about one step of a branch.
#[derive(Clone, Debug)]
pub(super) struct StepInfo {
    /// Whether the scheduler picked the step.
    pub(super) auto: bool,
    /// The scheduling state after the step.
    after: Arc<SchedulingState>,
    /// The trace hash after the step, so that creating a link needs no replay.
    hash: TraceHash,
    /// The time after the step. It is not set for the steps of real servers.
    pub(super) at: MonoTime,
    /// Set if the scheduler picked the step, and it consists of heartbeats alone.
    pub(super) heartbeats_sent: Option<u8>,
}

impl InteractiveRun {
    /// Creates a run at position 0. The events of `world` must already have been taken.
    pub(super) fn new(
        given: Vec<Given>,
        world: World,
        initial_events: Vec<TraceEvent>,
        clients: SortedMap<String, ClientId>,
        driver: SchedulingState,
    ) -> InteractiveRun {
        let driver = Arc::new(driver);
        let client_names = clients.iter().map(|(name, id)| (*id, name.clone())).collect();
        InteractiveRun {
            given,
            marks: None,
            story: None,
            names: RunNames::default(),
            initial_events,
            forgotten_hash: None,
            frame_builder: Some(FrameBuilder::new(&world, 0, &client_names)),
            timeline: Timeline::from_world(world),
            step_infos: vec![Vec::new()],
            finders: SortedMap::new(),
            initial_client_count: clients.len(),
            clients,
            first: Arc::clone(&driver),
            driver,
            request_budget: RequestBudget::default(),
            fault_budget: None,
        }
    }

    /// Names the next client ids. The clients are shown from their first operation.
    pub(super) fn add_clients(&mut self, names: impl Iterator<Item = String>) {
        for name in names {
            let id = ClientId(self.clients.len() as u32 + 1);
            self.clients.entry(name).or_insert(id);
        }
    }

    /// Renames a client. Returns false if the name is already in use.
    pub(super) fn rename_client(&mut self, id: ClientId, name: String) -> bool {
        let is_new = !self.clients.contains_key(&name);
        if is_new {
            self.clients.retain(|_, other| *other != id);
            self.clients.insert(name, id);
        }
        is_new
    }

    /// Returns the client names by id.
    pub(super) fn client_names(&self) -> SortedMap<ClientId, String> {
        self.clients.iter().map(|(name, id)| (*id, name.clone())).collect()
    }

    /// Returns the frame of the initial state.
    pub(super) fn initial_frame(&self) -> Frame {
        let origin = self.timeline.origin();
        self.frame_builder_at(origin, 0).frame_of_state(origin, &self.initial_events)
    }

    /// Returns a full frame of the current position.
    pub(super) fn current_frame(&self) -> Frame {
        let world = self.timeline.world();
        self.frame_builder_at(world, self.timeline.position()).frame_of_state(world, &[])
    }

    /// Lets the scheduler take up to `max_steps` steps that are due by `until`. A recording of real
    /// servers continues only after an action.
    pub(super) fn advance(&mut self, until: MonoTime, max_steps: u64) -> Result<Output, Problem> {
        let mut made = Output::without_frames(Payload::Nothing);
        for taken in 0..max_steps {
            let due = self.timeline.world().event_queue().first().map(|entry| entry.due);
            if due.is_none_or(|due| due > until) || self.timeline.world().is_following() {
                break;
            }
            match self.check_limits() {
                Err(problem) if taken == 0 => return Err(problem),
                Err(_) => break,
                Ok(()) => {}
            }
            let mut driver = SchedulingState::clone(&self.driver);
            let Some(step) = driver.scheduler.choose(self.timeline.world().event_queue()) else {
                break;
            };
            self.set_scheduling(driver);
            self.take_step(&step, true, &mut made)?;
        }
        Ok(made)
    }

    /// Takes one specific step, at time `at` unless another step is due earlier.
    pub(super) fn take_exact_step(
        &mut self,
        take_exact_step: ExactStep,
        at: Option<MonoTime>,
    ) -> Result<Output, Problem> {
        let step = Step::from(take_exact_step);
        if !self.timeline.world().can_execute(&step) {
            // The error omits the step, because internal message ids mean nothing to a user.
            return Err(run_error("this step is not possible in the current state"));
        }
        self.check_fault_budget(std::slice::from_ref(&step))?;
        let mut made = Output::without_frames(Payload::Nothing);
        if let Some(wait_step) = self.wait_step(at) {
            self.take_step(&wait_step, false, &mut made)?;
        }
        self.take_step(&step, false, &mut made)?;
        Ok(made)
    }

    /// Returns the step that advances the clock to `until`, if that time is in the future.
    fn wait_step(&self, until: Option<MonoTime>) -> Option<Step> {
        let us = until?.0.saturating_sub(self.timeline.world().now().0);
        if us == 0 {
            return None;
        }
        Some(Step::Wait { us })
    }

    /// Performs an action now, or at time `at` unless another step is due earlier. The action is
    /// tried on a copy first, so a failure leaves the run unchanged.
    pub(super) fn perform_action(
        &mut self,
        act: &Action,
        at: Option<MonoTime>,
    ) -> Result<Output, Problem> {
        let fresh = self.new_clients(act)?;
        let mut request_budget = self.request_budget;
        request_budget.add(act).map_err(|excess| run_error(excess.to_string()))?;
        let mut clients = self.clients.clone();
        clients.extend(fresh.iter().cloned());
        let mut trial = ScratchRun {
            world: self.timeline.world().clone(),
            clients,
            rules: self.driver.rules.clone(),
            observer: Vec::new(),
        };
        if let Some(wait_step) = self.wait_step(at) {
            trial.apply(&wait_step);
        }
        let waited = trial.observer.len();
        execute_action(&mut trial, act)?;
        let mut steps = trial.observer;
        if steps.len() == waited {
            // The action only adds a rule for future messages, so drop the wait.
            steps.clear();
            // Rules cannot apply to a recording, so they need a simulated branch.
            if self.timeline.world().is_following() {
                steps.push(Step::Wait { us: 0 });
            }
        }
        self.check_limits()?;
        self.check_fault_budget(&steps)?;
        self.request_budget = request_budget;
        for (name, id) in fresh {
            if let Some(frame_builder) = &mut self.frame_builder {
                frame_builder.name(id, &name);
            }
            self.clients.insert(name, id);
        }
        let mut driver = SchedulingState::clone(&self.driver);
        driver.rules = trial.rules;
        self.set_scheduling(driver);
        let mut made = Output::without_frames(Payload::Nothing);
        for step in &steps {
            self.apply(step, false, &mut made);
        }
        if steps.is_empty() {
            self.save_scheduling();
        }
        Ok(made)
    }

    /// Sets the fault budget, and returns its use between position `from` and the current one.
    pub(super) fn restrict(
        &mut self,
        budget: Option<FaultBudget>,
        from: usize,
    ) -> Result<Vec<Allowance>, Problem> {
        let used = budget.as_ref().map(|budget| budget.charge_steps(self.steps_since(from)));
        let used = used.transpose()?.unwrap_or_default();
        self.fault_budget = budget.map(|budget| (budget, from));
        Ok(used)
    }

    /// Checks that the fault budget covers `steps` at the current position.
    fn check_fault_budget(&self, steps: &[Step]) -> Result<(), Problem> {
        let Some((budget, from)) = &self.fault_budget else { return Ok(()) };
        if self.timeline.position() < *from {
            // A change to the challenge's starting point would escape the count.
            return Err(Problem {
                kind: ProblemKind::Forbidden,
                ..run_error("cannot act before the challenge starts")
            });
        }
        budget.charge_steps(self.steps_since(*from).chain(steps))?;
        Ok(())
    }

    fn steps_since(&self, from: usize) -> impl Iterator<Item = &Step> {
        self.timeline.steps(self.timeline.branch()).take(self.timeline.position()).skip(from)
    }

    /// Moves to a position. With `forget`, also discards the branch's later steps.
    pub(super) fn seek(
        &mut self,
        branch: BranchId,
        position: usize,
        forget: bool,
    ) -> Result<Output, Problem> {
        if forget {
            if !self.timeline.truncate(branch, position) {
                return Err(run_error("cannot discard steps that another branch forks from"));
            }
            let own = self.timeline.branches()[branch.0].steps.len();
            self.step_infos[branch.0].truncate(own);
            self.finders.retain(|(owner, place), _| *owner != branch || *place < own);
        }
        self.timeline.go_to(branch, position);
        self.restore_position_state();
        Ok(Output::without_frames(Payload::Nothing))
    }

    /// Returns the frames of a range of a branch without changing the current position.
    pub(super) fn frames(&self, branch: BranchId, from: usize, to: usize) -> Vec<Frame> {
        let mut frames = Vec::new();
        let mut frame_builder = None;
        self.timeline.replay(branch, from, to, |world, step, events| {
            let frame_builder =
                frame_builder.get_or_insert_with(|| self.frame_builder_at(world, from));
            if let Some(step) = step {
                frames.push(frame_builder.frame_of_step(world, step, events));
            }
        });
        frames
    }

    /// Returns all events up to the current position.
    pub(super) fn events(&self) -> Vec<TraceEvent> {
        let mut all = self.initial_events.clone();
        let branch = self.timeline.branch();
        let position = self.timeline.position();
        self.timeline.replay(branch, 0, position, |_, _, events| all.extend_from_slice(events));
        all
    }

    /// Returns a script runner on a copy of the current state. The event history is loaded only if
    /// `with_events` is set, because that replays the run.
    pub(super) fn script_runner(&self, with_events: bool) -> ScriptRunner {
        let events = if with_events { self.events() } else { Vec::new() };
        let rows = events.iter().map(FlatEvent::new).collect();
        let world = self.timeline.world().clone();
        ScriptRunner::resume_from(
            world,
            self.clients.clone(),
            SchedulingState::clone(&self.driver),
            rows,
        )
    }

    /// Stops building frames until they are resumed, or until the next [`InteractiveRun::jump`].
    pub(super) fn suspend_frames(&mut self) {
        self.frame_builder = None;
    }

    /// Makes room for further steps on the current branch. WebAssembly never returns memory, so a
    /// list that grows by doubling would take up to four times what it needs.
    pub(super) fn reserve(&mut self, steps: usize) {
        self.timeline.reserve(steps);
        self.step_infos[self.timeline.branch().0].reserve_exact(steps);
    }

    /// Builds frames again, from the current position.
    pub(super) fn resume_frames(&mut self) {
        let position = self.timeline.position();
        self.frame_builder = Some(self.frame_builder_at(self.timeline.world(), position));
    }

    /// Returns the metadata of the step that leads to a position of a branch.
    pub(super) fn step_info(&self, branch: BranchId, position: usize) -> Option<&StepInfo> {
        let (owner, place) = self.branch_owning_step(branch, position)?;
        self.step_infos[owner.0].get(place)
    }

    /// Returns the trace hash at the current position.
    pub(super) fn hash(&self) -> TraceHash {
        self.hash_at(self.timeline.branch(), self.timeline.position())
    }

    /// Returns the trace hash at a position of a branch.
    pub(super) fn hash_at(&self, branch: BranchId, position: usize) -> TraceHash {
        match self.step_info(branch, position) {
            Some(info) => info.hash,
            None => self.forgotten_hash.unwrap_or_else(|| {
                TraceHash::new(self.timeline.origin().revision()).with_events(&self.initial_events)
            }),
        }
    }

    /// Adds the metadata of a step that a recording of real servers has appended to the timeline.
    pub(super) fn push_recorded_step(&mut self, hash: TraceHash) {
        self.step_infos[0].push(StepInfo {
            auto: true,
            after: Arc::clone(&self.first),
            hash,
            at: MonoTime(0),
            heartbeats_sent: None,
        });
    }

    /// Removes the first `count` recorded steps and all simulated branches, and moves to the start.
    pub(super) fn forget_recorded_steps(&mut self, replayer: &mut Replayer, count: usize) {
        self.forgotten_hash = Some(self.hash_at(BranchId::ROOT, count));
        replayer.forget(&mut self.timeline, count);
        self.step_infos.truncate(1);
        self.names.branches.clear();
        self.step_infos[0].drain(..count);
        self.finders = SortedMap::new();
        self.request_budget = RequestBudget::default();
        self.restore_position_state();
    }

    /// Moves to a position while replaying a recording; see [`super::open`].
    pub(super) fn jump(&mut self, branch: BranchId, position: usize) {
        self.timeline.go_to(branch, position);
        self.restore_position_state();
    }

    /// Creates an empty branch at the current position and switches to it.
    pub(super) fn fork(&mut self) {
        self.timeline.fork();
        self.step_infos.push(Vec::new());
    }

    /// Adds a branch with these steps from the start of the run, and moves to its end. It forks
    /// from `parent` at the first step that differs.
    pub(super) fn add_branch(
        &mut self,
        parent: BranchId,
        steps: &[TakenStep],
    ) -> Result<(), Problem> {
        if self.timeline.branches().len() >= BRANCHES_MAX {
            return Err(run_error(format!("cannot create more than {BRANCHES_MAX} branches")));
        }
        let shared = self.shared_steps(parent, steps);
        self.jump(parent, shared);
        self.fork();
        self.append(&steps[shared..]);
        Ok(())
    }

    /// Returns the number of steps with which both a branch and a rerun begin.
    pub(super) fn shared_steps(&self, branch: BranchId, steps: &[TakenStep]) -> usize {
        let old = self.timeline.steps(branch).zip(self.scheduled_flags(branch));
        old.zip(steps).take_while(|(old, new)| *old == (&new.step, new.is_scheduled)).count()
    }

    /// Takes the steps of a rerun, which include those that its rules have triggered.
    pub(super) fn append(&mut self, steps: &[TakenStep]) {
        self.suspend_frames();
        for taken in steps {
            self.set_scheduling(taken.after.clone());
            let mut unused = Output::without_frames(Payload::Nothing);
            self.apply(&taken.step, taken.is_scheduled, &mut unused);
        }
        self.restore_position_state();
    }

    /// Returns the message rules at a position of a branch.
    pub(super) fn rules_at(&self, branch: BranchId, position: usize) -> &MessageRules {
        match self.step_info(branch, position) {
            Some(info) => &info.after.rules,
            None => &self.first.rules,
        }
    }

    /// Takes the step that the scheduler picks.
    pub(super) fn take_scheduled_step(&mut self) -> Result<(), Problem> {
        let before = self.timeline.position();
        self.advance(MonoTime(u64::MAX), 1)?;
        match self.timeline.position() == before {
            true => Err(run_error("no more steps are possible")),
            false => Ok(()),
        }
    }

    /// Replays a recorded step. A step that is not enabled has no effect.
    pub(super) fn replay_step(&mut self, step: &Step) -> Result<(), Problem> {
        self.take_step(step, false, &mut Output::without_frames(Payload::Nothing))
    }

    /// Replays an action without a dry run, since cloning the world costs as much as dozens of
    /// steps. Its clients must already exist, and the run must be discarded if it fails.
    pub(super) fn replay_action(&mut self, act: &Action) -> Result<(), Problem> {
        self.request_budget.add(act).map_err(|excess| run_error(excess.to_string()))?;
        self.check_limits()?;
        execute_action(self, act)?;
        self.save_scheduling();
        Ok(())
    }

    /// Returns, for each step from the start to the end of `branch`, whether the scheduler picked
    /// it.
    pub(super) fn scheduled_flags(&self, branch: BranchId) -> impl Iterator<Item = bool> {
        let positions = 1..=self.timeline.len(branch);
        positions.map(move |position| self.step_info(branch, position).is_some_and(|it| it.auto))
    }

    fn take_step(&mut self, step: &Step, auto: bool, made: &mut Output) -> Result<(), Problem> {
        self.check_limits()?;
        self.apply_with_rules(step, auto, made);
        Ok(())
    }

    /// Applies a step, followed by the steps that the message rules trigger.
    fn apply_with_rules(&mut self, step: &Step, auto: bool, made: &mut Output) {
        let mut steps = vec![(step.clone(), auto)];
        while let Some((step, auto)) = steps.pop() {
            let events = self.apply(&step, auto, made);
            let mut driver = SchedulingState::clone(&self.driver);
            let wanted = driver.rules.triggered_steps(self.timeline.world(), &events);
            if driver != *self.driver {
                self.set_scheduling(driver);
                self.save_scheduling();
            }
            steps.extend(wanted.into_iter().map(|step| (step, false)));
        }
    }

    /// Applies a single step, ignoring the message rules.
    fn apply(&mut self, step: &Step, auto: bool, made: &mut Output) -> Vec<TraceEvent> {
        let branches = self.timeline.branches().len();
        let before = self.hash();
        let events = self.timeline.apply(step);
        if self.timeline.branches().len() > branches {
            self.step_infos.push(Vec::new());
        }
        let branch = self.timeline.branch();
        let (owner, place) =
            self.branch_owning_step(branch, self.timeline.position()).expect("a step was taken");
        if let Some(known) = self.step_infos[owner.0].get(place) {
            // This step is being replayed. Restore the scheduler state recorded after its first
            // execution, so that the run matches its share link.
            Arc::make_mut(&mut self.driver).scheduler = known.after.scheduler.clone();
            if owner == branch {
                self.save_scheduling();
            }
        } else {
            self.step_infos[owner.0].push(StepInfo {
                auto,
                after: Arc::clone(&self.driver),
                hash: before.with_events(&events),
                at: self.timeline.world().now(),
                heartbeats_sent: if auto { heartbeats_sent(step, &events) } else { None },
            });
        }
        if let Some(frame_builder) = &mut self.frame_builder {
            made.frames.push(frame_builder.frame_of_step(self.timeline.world(), step, &events));
        }
        events
    }

    fn set_scheduling(&mut self, driver: SchedulingState) {
        if driver != *self.driver {
            self.driver = Arc::new(driver);
        }
    }

    /// Saves the current scheduling state for the current position.
    fn save_scheduling(&mut self) {
        let branch = self.timeline.branch();
        let position = self.timeline.position();
        match self.branch_owning_step(branch, position) {
            Some((owner, place)) => {
                self.step_infos[owner.0][place].after = Arc::clone(&self.driver)
            }
            None => self.first = Arc::clone(&self.driver),
        }
    }

    fn restore_position_state(&mut self) {
        let branch = self.timeline.branch();
        let position = self.timeline.position();
        self.driver = match self.step_info(branch, position) {
            Some(info) => Arc::clone(&info.after),
            None => Arc::clone(&self.first),
        };
        self.resume_frames();
    }

    pub(super) fn frame_builder_at(&self, world: &World, position: usize) -> FrameBuilder {
        let client_names = self.client_names();
        let initial_client_count = client_names
            .iter()
            .take(self.initial_client_count)
            .map(|(id, name)| (*id, name.clone()))
            .collect();
        let mut frame_builder = FrameBuilder::new(world, position as u64, &initial_client_count);
        for (id, name) in &client_names {
            frame_builder.name(*id, name);
        }
        frame_builder
    }

    /// Returns the branch that owns step number `position` of `branch`, and the step's index there.
    pub(super) fn branch_owning_step(
        &self,
        branch: BranchId,
        position: usize,
    ) -> Option<(BranchId, usize)> {
        let mut branch = branch;
        let last = position.checked_sub(1)?;
        while last < self.fork_position(branch) {
            branch = self.timeline.branches()[branch.0].parent?.0;
        }
        Some((branch, last - self.fork_position(branch)))
    }

    /// Returns the number of steps before the branch's fork point.
    pub(super) fn fork_position(&self, branch: BranchId) -> usize {
        self.timeline.branches()[branch.0].parent.map_or(0, |(_, at)| at)
    }

    /// Checks that the limits allow another step, which may create a branch.
    fn check_limits(&self) -> Result<(), Problem> {
        check_run_limits(self.timeline.world())?;
        let branch = self.timeline.branch();
        let forks = self.timeline.position() < self.timeline.len(branch)
            || self.timeline.is_read_only(branch);
        if forks && self.timeline.branches().len() >= BRANCHES_MAX {
            return Err(run_error(format!("cannot create more than {BRANCHES_MAX} branches")));
        }
        Ok(())
    }

    /// Returns the clients that an action mentions for the first time, with their new ids.
    fn new_clients(&self, act: &Action) -> Result<Vec<(String, ClientId)>, Problem> {
        let mut fresh: Vec<(String, ClientId)> = Vec::new();
        for name in act.clients() {
            let known =
                self.clients.contains_key(name) || fresh.iter().any(|(other, _)| other == name);
            if known {
                continue;
            }
            let number = self.clients.len() + fresh.len() + 1;
            if number > CLIENTS_MAX {
                return Err(run_error(format!("cannot create more than {CLIENTS_MAX} clients")));
            }
            fresh.push((name.to_owned(), ClientId(number as u32)));
        }
        Ok(fresh)
    }
}

impl ActionTarget for InteractiveRun {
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
        self.apply_with_rules(step, false, &mut Output::without_frames(Payload::Nothing));
    }
}
