//! Runs a script: executes its commands and checks the invariants after each one.
//!
//! Every step goes through a [`Timeline`], so that a finished run can be rewound. The runner turns
//! hold and drop rules into steps that identify individual messages, so a recording needs no rules.
//! See [`crate::script::predicate`] for the evaluation of predicates.

mod dry_run;
mod lenient;
#[cfg(test)]
mod reason_tests;
mod unchecked;

use std::fmt::Write as _;
use std::sync::Arc;

use zablab_core::sorted::{SortedMap, SortedSet};
use zablab_core::text::pasted::split_lines;
use zablab_core::types::MonoTime;

use crate::formats::zlab::moves::Move;
use crate::invariants::Violation;
use crate::legacy;
use crate::script::execution::events::{FlatEvent, is_ignored};
use crate::script::execution::execute_action::{ActionTarget, execute_action};
use crate::script::execution::failure::{Failure, check_run_limits};
use crate::script::execution::initial_state::InitialState;
use crate::script::execution::message_rules::MessageRules;
use crate::script::execution::milestone::{ForReader, Milestone};
use crate::script::execution::predicate::EvalContext;
use crate::script::execution::value::without_placeholder_id;
use crate::script::execution::warnings::{Warning, WarningCollector};
use crate::script::syntax::args::Duration;
use crate::script::syntax::ast::{
    Command, OutputBlock, Pattern, Predicate, Prediction, SchedulerKind, Script,
};
use crate::script::syntax::fault_budget::FaultBudget;
use crate::script::{Action, STEPS_MAX};
use crate::simulation::event_queue::EventQueue;
use crate::simulation::ids::{ClientId, Host};
use crate::simulation::paxos;
use crate::simulation::scheduler::{Fifo, Random};
use crate::simulation::step::Step;
use crate::simulation::timeline::Timeline;
use crate::simulation::trace::TraceEvent;
use crate::simulation::world::World;
use crate::trace_json::TraceHash;
pub(crate) use dry_run::{LineOutcome, dry_run};
pub use lenient::{LenientRun, play_leniently};
pub(crate) use unchecked::{MarkPosition, UncheckedRun, play_unchecked};

/// The interval between fingerprints. A replay that has diverged stays different, so sampling finds
/// it. The interval is odd, so that samples fall at all distances from the timeline's checkpoints.
const FINGERPRINT_STRIDE: usize = 17;

/// The error returned when a script line fails.
#[derive(Debug, thiserror::Error)]
#[error("line {line}: {failure}")]
pub struct RunError {
    /// The line number (1-based).
    pub line: u32,
    /// The reason for the failure.
    pub failure: Failure,
    /// All events up to the failure.
    pub events: Vec<TraceEvent>,
}

/// The result of running a script to its end.
#[derive(Clone, Debug)]
pub struct CompletedRun {
    /// The timeline, positioned at its end.
    pub timeline: Timeline,
    /// World fingerprints at regularly spaced positions. Empty unless requested.
    pub fingerprints: SortedMap<usize, u64>,
    /// All events of the run.
    pub events: Vec<TraceEvent>,
    /// The moves, as stored in a `.zlab` file.
    pub moves: Vec<Move>,
    /// The output of each command, by line number.
    pub outputs: SortedMap<u32, Vec<String>>,
    /// The marks, questions and tasks, in script order.
    pub milestones: Vec<Milestone>,
}

/// Runs a script. Output blocks are compared only if `check_output` is set.
///
/// # Errors
/// Returns the first line that fails.
pub fn play(script: &Script, check_output: bool) -> Result<CompletedRun, Box<RunError>> {
    play_with(script, check_output, None, &mut Vec::new())
}

/// Like [`play`], but also returns the lines that had no effect, up to the first that fails.
pub fn play_with_warnings(
    script: &Script,
    check_output: bool,
) -> (Result<CompletedRun, Box<RunError>>, Vec<Warning>) {
    let mut warnings = Vec::new();
    let result = play_with(script, check_output, None, &mut warnings);
    zablab_core::sorted::sort_by(&mut warnings, |a, b| a.line < b.line);
    (result, warnings)
}

/// Runs a script and records world fingerprints. Each costs time proportional to the state size.
///
/// # Errors
/// Returns the first line that fails.
pub fn play_with_fingerprints(
    script: &Script,
    check_output: bool,
) -> Result<CompletedRun, Box<RunError>> {
    play_with(script, check_output, Some(World::fingerprint), &mut Vec::new())
}

fn play_with(
    script: &Script,
    check_output: bool,
    fingerprint: Option<fn(&World) -> u64>,
    warnings: &mut Vec<Warning>,
) -> Result<CompletedRun, Box<RunError>> {
    let at = |line, failure, events| Box::new(RunError { line, failure, events });
    let mut runner =
        ScriptRunner::for_script(script).map_err(|(line, it)| at(line, it, Vec::new()))?;
    runner.fingerprint = fingerprint;
    runner.record_fingerprint();

    let mut last = 1;
    for line in &script.lines {
        last = line.number;
        let expected = if check_output { line.expected.as_ref() } else { None };
        runner.warnings.begin_line(runner.timeline.world(), &runner.rules);
        let result = runner.run_line(last, &line.command, expected);
        if matches!(result, Ok(()) | Err(Failure::Output { .. })) {
            runner.warnings.end_line(line, runner.timeline.world(), &runner.rules);
        }
        if let Err(failure) = result {
            *warnings = runner.warnings.take(true);
            return Err(at(last, failure, runner.events));
        }
    }

    *warnings = runner.warnings.take(true);
    if let Err(failure) = runner.check_end_state() {
        return Err(at(last, failure, runner.events));
    }
    Ok(runner.finish())
}

/// Runs a script with the random scheduler and `seed`, overriding its `given` lines, and returns
/// the trace hash. The hash is identical on all platforms.
///
/// # Errors
/// Returns the first line that fails.
pub fn trace_hash(script: &Script, seed: u64) -> Result<u64, Box<RunError>> {
    let at = |line, failure, events| Box::new(RunError { line, failure, events });
    let mut start =
        InitialState::new(script).map_err(|(line, error)| at(line, error.into(), Vec::new()))?;
    Arc::make_mut(&mut start.given).seed = seed;
    start.chooser = SchedulerKind::Random;

    let mut runner =
        ScriptRunner::new(start, script).map_err(|failure| at(1, failure, Vec::new()))?;
    for line in &script.lines {
        if let Err(failure) = runner.run_line(line.number, &line.command, None) {
            return Err(at(line.number, failure, runner.events));
        }
    }
    Ok(TraceHash::new(runner.world().revision()).with_events(&runner.events).value())
}

/// Returns the script text with these outputs, by line number, in its blocks. Everything else is
/// unchanged.
pub fn rewrite(text: &str, script: &Script, outputs: &SortedMap<u32, Vec<String>>) -> String {
    let mut replaced = SortedMap::new();
    for line in &script.lines {
        if let (Some(block), Some(output)) = (&line.expected, outputs.get(&line.number)) {
            replaced.insert(block.number, (block.lines.len(), output));
        }
    }

    let mut result = String::new();
    let mut lines = (1..).zip(split_lines(text));
    while let Some((number, line)) = lines.next() {
        result += line;
        result.push('\n');
        if let Some((old, output)) = replaced.get(&number) {
            for _ in 0..*old {
                lines.next();
            }
            for line in *output {
                // Writing to a string cannot fail.
                let _ = writeln!(result, "{line}");
            }
        }
    }
    result
}

/// The scheduler selected by a script.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum ScriptScheduler {
    Fifo(Fifo),
    Random(Random),
}

impl ScriptScheduler {
    /// Creates a scheduler of the given kind.
    pub(crate) fn new(kind: SchedulerKind, seed: u64) -> ScriptScheduler {
        match kind {
            SchedulerKind::Fifo => ScriptScheduler::Fifo(Fifo),
            SchedulerKind::Random => ScriptScheduler::Random(Random::new(seed)),
        }
    }

    /// Picks the next step from the event queue.
    pub(crate) fn choose(&mut self, event_queue: &EventQueue) -> Option<Step> {
        match self {
            ScriptScheduler::Fifo(fifo) => fifo.next_step(event_queue),
            ScriptScheduler::Random(random) => random.next_step(event_queue),
        }
    }
}

/// The scheduler and message rules, which together with the world determine how a run continues.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct SchedulingState {
    /// The scheduler that picks the next step.
    pub(crate) scheduler: ScriptScheduler,
    /// The rules for holding and dropping messages.
    pub(crate) rules: MessageRules,
}

/// Executes script commands and holds the state of the run.
#[derive(Clone, Debug)]
pub(crate) struct ScriptRunner {
    pub(super) timeline: Timeline,
    pub(crate) clients: SortedMap<String, ClientId>,
    pub(crate) rules: MessageRules,
    scheduler: ScriptScheduler,
    events: Vec<TraceEvent>,
    /// The events that predicates and output lines can refer to.
    flat_events: Vec<FlatEvent>,
    /// The names of the events that the script counts, or `None` if any event may be counted.
    counted_events: Option<Vec<String>>,
    marks: SortedMap<String, usize>,
    /// The fingerprint function, if enabled. Using a function pointer keeps the hashing code out of
    /// the WebAssembly module, which never enables it.
    fingerprint: Option<fn(&World) -> u64>,
    fingerprints: SortedMap<usize, u64>,
    moves: Vec<Move>,
    outputs: SortedMap<u32, Vec<String>>,
    milestones: Vec<Milestone>,
    goal: Option<Goal>,
    /// The current `allow` line, and the position from which it counts.
    budget: Option<(FaultBudget, usize)>,
    expected_violations: SortedSet<String>,
    /// The number of steps taken on copies of the run for predictions.
    prediction_steps: u64,
    /// The number of steps after which the scheduler fails with [`Failure::TooLong`].
    steps_max: u64,
    warnings: WarningCollector,
}

/// A goal that has been declared and not yet checked.
#[derive(Clone, Debug)]
struct Goal {
    name: String,
    predicate: Predicate,
    reached: bool,
}

impl ActionTarget for ScriptRunner {
    fn world(&self) -> &World {
        self.timeline.world()
    }

    fn clients(&self) -> &SortedMap<String, ClientId> {
        &self.clients
    }

    fn rules(&mut self) -> &mut MessageRules {
        &mut self.rules
    }

    fn apply(&mut self, step: &Step) {
        let first = self.events.len();
        self.warnings.before_action_step(self.timeline.world(), step);
        ScriptRunner::apply(self, step);
        self.warnings.after_action_step(&self.events[first..]);
    }
}

impl ScriptRunner {
    /// Creates a runner in the initial state of `script`. An error comes with its line number.
    pub(crate) fn for_script(script: &Script) -> Result<ScriptRunner, (u32, Failure)> {
        let start = InitialState::new(script).map_err(|(line, error)| (line, error.into()))?;
        ScriptRunner::new(start, script).map_err(|failure| (1, failure))
    }

    /// Creates a runner that can evaluate the predicates of `script`.
    pub(crate) fn new(start: InitialState, script: &Script) -> Result<ScriptRunner, Failure> {
        let seed = start.given.seed;
        let timeline = Timeline::new(start.given, start.bugs)?;
        let driver = SchedulingState {
            scheduler: ScriptScheduler::new(start.chooser, seed),
            rules: MessageRules::default(),
        };
        Ok(ScriptRunner {
            warnings: WarningCollector::new(script, timeline.world()),
            counted_events: Some(script.counted_events()),
            ..ScriptRunner::on_timeline(timeline, start.clients, driver)
        })
    }

    pub(crate) fn eval_context(&self) -> EvalContext<'_> {
        EvalContext {
            world: self.timeline.world(),
            rows: &self.flat_events,
            marks: &self.marks,
            clients: &self.clients,
        }
    }

    /// Creates a runner that continues from `world`, with `rows` as the event history.
    pub(crate) fn resume_from(
        world: World,
        clients: SortedMap<String, ClientId>,
        driver: SchedulingState,
        flat_events: Vec<FlatEvent>,
    ) -> ScriptRunner {
        ScriptRunner {
            flat_events,
            ..ScriptRunner::on_timeline(Timeline::from_world(world), clients, driver)
        }
    }

    fn on_timeline(
        timeline: Timeline,
        clients: SortedMap<String, ClientId>,
        driver: SchedulingState,
    ) -> ScriptRunner {
        let SchedulingState { scheduler, rules } = driver;
        ScriptRunner {
            timeline,
            clients,
            rules,
            scheduler,
            events: Vec::new(),
            flat_events: Vec::new(),
            counted_events: None,
            marks: SortedMap::from([("start".to_owned(), 0)]),
            fingerprint: None,
            fingerprints: SortedMap::new(),
            moves: Vec::new(),
            outputs: SortedMap::new(),
            milestones: Vec::new(),
            goal: None,
            budget: None,
            expected_violations: SortedSet::new(),
            prediction_steps: 0,
            steps_max: STEPS_MAX,
            warnings: WarningCollector::default(),
        }
    }

    fn record_fingerprint(&mut self) {
        let position = self.timeline.position();
        if let Some(fingerprint) = self.fingerprint
            && position.is_multiple_of(FINGERPRINT_STRIDE)
        {
            self.fingerprints.insert(position, fingerprint(self.timeline.world()));
        }
    }

    /// Applies a step, followed by the steps that the message rules trigger.
    pub(crate) fn apply(&mut self, step: &Step) {
        let mut steps = vec![step.clone()];
        while let Some(step) = steps.pop() {
            self.warnings.before_step(self.timeline.world(), &step);
            let events = self.timeline.apply(&step);
            self.record_fingerprint();
            steps.extend(self.rules.triggered_steps(self.timeline.world(), &events));
            for event in &events {
                if !self.counted_events.as_ref().is_some_and(|names| is_ignored(event, names)) {
                    self.flat_events.push(FlatEvent::new(event));
                }
            }
            self.events.extend(events);
        }

        if let Some(goal) = &self.goal
            && !goal.reached
            && self.eval_context().holds(&goal.predicate)
            && let Some(goal) = &mut self.goal
        {
            goal.reached = true;
        }
    }

    /// Executes a line, then checks the invariants and the expected output.
    fn run_line(
        &mut self,
        number: u32,
        command: &Command,
        expected: Option<&OutputBlock>,
    ) -> Result<(), Failure> {
        // Its output needs the messages, which only `zablab-sim` has.
        if matches!(command, Command::Report(_)) {
            return Ok(());
        }

        let output = self.run_command(command)?;
        self.check_invariants()?;
        if let Some((budget, start)) = &self.budget {
            budget.charge_steps(self.timeline.steps(self.timeline.branch()).skip(*start))?;
        }
        if let Some(block) = expected.filter(|block| !is_same_output(&block.lines, &output)) {
            return Err(Failure::Output { expected: block.lines.clone(), found: output });
        }
        self.outputs.insert(number, output);
        Ok(())
    }

    /// Applies a command's effect on the run, ignoring expectations, goals and predictions.
    fn apply_command(&mut self, command: &Command) -> Result<(), Failure> {
        match command {
            Command::Act(action) => {
                execute_action(self, action)?;
                self.moves.push(Move::Act(action.clone()));
            }
            Command::Step(n) => (0..*n).try_for_each(|_| self.take_scheduled_step())?,
            Command::RunUntil { predicate, within_us } => self.run_until(predicate, *within_us)?,
            Command::RunUntilEvent { pattern, times, within_us } => {
                self.run_until_event(pattern, *times, *within_us)?;
            }
            Command::RunFor(us) => self.run_for(*us)?,
            Command::Advance(us) => {
                let until = self.now().0 + us;
                self.run_for(*us)?;
                let rest = until.saturating_sub(self.now().0);
                if rest > 0 {
                    self.apply_command(&Command::from(Action::Wait(Duration(rest))))?;
                }
            }
            Command::Mark(name) => {
                self.marks.insert(name.clone(), self.flat_events.len());
            }
            // A mark of the same name takes precedence.
            Command::Goal { name, .. } if !self.marks.contains_key(name) => {
                self.marks.insert(name.clone(), self.flat_events.len());
            }
            Command::Given(_)
            | Command::Expect(_)
            | Command::Predict(_)
            | Command::Goal { .. }
            | Command::Fail { .. }
            | Command::Advise { .. }
            | Command::Allow(_)
            | Command::Report(_)
            | Command::ExpectUnreached
            | Command::ExpectViolation(_) => {}
        }
        Ok(())
    }

    /// Executes a command and returns its output.
    fn run_command(&mut self, command: &Command) -> Result<Vec<String>, Failure> {
        let before = self.flat_events.len();
        if let Some((name, what)) = ForReader::from_command(command) {
            let position = self.timeline.position();
            self.milestones.push(Milestone { position, name: name.to_owned(), what });
        }

        match command {
            Command::Allow(budget) => {
                self.budget = Some((budget.clone(), self.timeline.position()));
            }
            Command::ExpectUnreached => {
                self.goal.take().filter(|goal| !goal.reached).ok_or(Failure::NoUnreachedGoal)?;
            }
            Command::Mark(_) => {
                self.budget = None;
                self.check_pending_goal()?;
                self.apply_command(command)?;
            }
            Command::Expect(predicate) => self.expect(predicate)?,
            Command::Predict(predict) => return Ok(vec![self.predict(predict)?]),
            Command::Goal { name, predicate } => {
                self.check_pending_goal()?;
                self.apply_command(command)?;
                let goal =
                    Goal { name: name.clone(), predicate: predicate.clone(), reached: false };
                if self.eval_context().holds(predicate) {
                    return Err(Failure::GoalTooEarly { name: goal.name });
                }
                self.goal = Some(goal);
            }
            Command::ExpectViolation(id) => {
                self.expected_violations.insert(id.clone());
            }
            _ => self.apply_command(command)?,
        }

        let name_of = |host| self.host_name(host);
        Ok(self.flat_events[before..].iter().filter_map(|row| row.output_line(&name_of)).collect())
    }

    fn host_name(&self, host: Host) -> String {
        match host {
            Host::Server(sid) => match self.timeline.world().config().servers.get(&sid) {
                Some(server) if server.paxos.is_some() => paxos::process_name(sid),
                Some(_) | None => format!("S{sid}"),
            },
            Host::Client(id) => {
                let name = self.clients.iter().find(|(_, known)| **known == id);
                name.map_or_else(|| host.to_string(), |(name, _)| name.clone())
            }
        }
    }

    fn next_step(&mut self) -> Option<Step> {
        self.scheduler.choose(self.timeline.world().event_queue())
    }

    fn now(&self) -> MonoTime {
        self.timeline.world().now()
    }

    /// Returns the time at which the next step is due, if there is one.
    fn next_due(&self) -> Option<MonoTime> {
        self.timeline.world().event_queue().first().map(|entry| entry.due)
    }

    /// Takes the next step if it is due by `until`. Returns false if it is due later.
    fn advance(&mut self, until: MonoTime) -> Result<bool, Failure> {
        let Some(due) = self.next_due() else {
            return Err(Failure::Stuck { values: Vec::new() });
        };
        if due > until {
            return Ok(false);
        }
        self.take_scheduled_step()?;
        Ok(true)
    }

    /// Takes the step that the scheduler picks.
    pub(super) fn take_scheduled_step(&mut self) -> Result<(), Failure> {
        check_run_limits(self.timeline.world())?;
        if self.timeline.world().steps() >= self.steps_max {
            return Err(Failure::TooLong);
        }
        let step = self.next_step().ok_or(Failure::Stuck { values: Vec::new() })?;
        self.apply(&step);
        match self.moves.last_mut() {
            Some(Move::Auto(steps)) => *steps += 1,
            Some(Move::Act(_) | Move::Step(_)) | None => self.moves.push(Move::Auto(1)),
        }
        Ok(())
    }

    /// Consumes the runner and returns the run so far.
    pub(super) fn finish(self) -> CompletedRun {
        let ScriptRunner { timeline, fingerprints, events, moves, outputs, milestones, .. } = self;
        CompletedRun { timeline, fingerprints, events, moves, outputs, milestones }
    }

    fn run_for(&mut self, us: u64) -> Result<(), Failure> {
        let until = MonoTime(self.now().0 + us);
        while self.next_due().is_some_and(|due| due <= until) {
            self.advance(until)?;
        }
        Ok(())
    }

    fn run_until(&mut self, predicate: &Predicate, within_us: u64) -> Result<(), Failure> {
        let until = MonoTime(self.now().0 + within_us);
        while !self.eval_context().holds(predicate) {
            let values = |runner: &ScriptRunner| runner.eval_context().explain(predicate);
            match self.advance(until) {
                Ok(true) => {}
                Ok(false) => return Err(Failure::NotReached { values: values(self) }),
                Err(Failure::Stuck { .. }) => {
                    return Err(Failure::Stuck { values: values(self) });
                }
                Err(failure) => return Err(failure),
            }
        }
        Ok(())
    }

    fn run_until_event(
        &mut self,
        pattern: &Pattern,
        times: u32,
        within_us: u64,
    ) -> Result<(), Failure> {
        let until = MonoTime(self.now().0 + within_us);
        let before = self.eval_context().count(pattern);
        loop {
            let seen = self.eval_context().count(pattern) - before;
            if seen >= times as usize {
                return Ok(());
            }
            if !self.advance(until)? {
                return Err(Failure::Events { seen, times });
            }
        }
    }

    fn expect(&self, predicate: &Predicate) -> Result<(), Failure> {
        let eval_context = self.eval_context();
        if eval_context.holds(predicate) {
            Ok(())
        } else {
            Err(Failure::NotTrue { values: eval_context.explain(predicate) })
        }
    }

    /// Answers a question on a copy of the run and returns the output line.
    fn predict(&mut self, predict: &Prediction) -> Result<String, Failure> {
        let mut future = self.clone();
        let answer = future.answer(predict)?;
        if let Some(Milestone { what: ForReader::Question { known, .. }, .. }) =
            self.milestones.last_mut()
        {
            *known = future.timeline.position();
        }

        self.prediction_steps += future.timeline.world().steps() - self.timeline.world().steps();
        if self.prediction_steps > STEPS_MAX {
            return Err(Failure::TooLong);
        }
        Ok(format!("{} {answer}", predict.name))
    }

    /// Runs until the question's condition holds and returns the answer.
    pub(crate) fn answer(&mut self, predict: &Prediction) -> Result<String, Failure> {
        self.run_until(&predict.after, predict.within_us)?;
        let value = self.eval_context().value(&predict.term);

        // An entry without a literal matches any value.
        let entry = predict.map.iter().find(|(literal, _)| {
            literal.as_ref().is_none_or(|literal| value.matches_literal(literal))
        });
        match entry {
            Some((_, answer)) => Ok(answer.clone()),
            None if predict.map.is_empty() => Ok(value.to_string()),
            None => Err(Failure::NoAnswer { value }),
        }
    }

    fn check_pending_goal(&mut self) -> Result<(), Failure> {
        match self.goal.take() {
            Some(Goal { name, reached: false, .. }) => Err(Failure::GoalMissed { name }),
            Some(_) | None => Ok(()),
        }
    }

    fn check_invariants(&self) -> Result<(), Failure> {
        let violations = self.timeline.world().violations().iter();
        let mut unexpected = violations
            .filter(|violation| !self.expected_violations.contains(violation.invariant.id()));
        unexpected.next().map_or(Ok(()), |violation| Err(Failure::Broken(violation.clone())))
    }

    fn check_end_state(&mut self) -> Result<(), Failure> {
        self.check_pending_goal()?;

        let mut world = self.timeline.world().clone();
        let broken: Vec<Violation> = world.finish().to_vec();
        for violation in &broken {
            if !self.expected_violations.contains(violation.invariant.id()) {
                return Err(Failure::Broken(violation.clone()));
            }
        }

        let is_broken =
            |id: &&String| broken.iter().any(|violation| violation.invariant.id() == **id);
        match self.expected_violations.iter().find(|id| !is_broken(id)) {
            Some(id) => Err(Failure::NotBroken { id: id.clone() }),
            None => Ok(()),
        }
    }
}

/// Compares a command's output with the expected lines, which may quote a released wording.
fn is_same_output(expected: &[String], found: &[String]) -> bool {
    let is_same = |(expected, found): (&String, &String)| {
        let expected = &without_placeholder_id(expected);
        let found = &without_placeholder_id(found);
        let message = found.split('"').nth(1).unwrap_or(found);
        let quotes = |old: &String| found.replacen(message, old, 1) == *expected;
        expected == found || legacy::messages::quotations(message).iter().any(quotes)
    };
    expected.len() == found.len() && expected.iter().zip(found).all(is_same)
}
