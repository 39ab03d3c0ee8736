//! Runs the planned trials and the repeats of their failures, in parallel.

use std::collections::VecDeque;
use std::fs::File;
use std::io;
use std::sync::{Condvar, Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::{Duration, Instant};

use super::cause::Kind;
use super::estimate::{self, Estimate};
use super::evidence::{Check, Evidence};
use super::history::History;
use super::plan::{self, Plan, Planner, Trial};
use super::progress::Progress;
use super::queue::Queue;
use super::run::Run;
use super::runner::{Runner, Timing};
use super::scenario::Scenario;
use super::{CANNOT_EXPLORE, ExploreArgs, SERVERS_FOR_FAILOVER, cannot_explore, cores};
use crate::common::failure::Failure;
use crate::common::report_text::count;
use crate::common::threads;
use crate::ensemble::live::client_faults::activity::DEFAULT_IDLE_TIME;
use crate::ensemble::live::client_faults::order::Order;
use crate::server::attach::session::SessionName;

/// The undisturbed runs from which the requests are learned.
const LEARNING_RUNS: usize = 3;
/// A run is overdue after this time, plus a multiple of its duration without faults.
const TIMEOUT_BASE: Duration = Duration::from_secs(15);
const TIMEOUT_FACTOR: u32 = 4;
/// The base is at least this many session timeouts, which an outage and the recovery may take.
const TIMEOUT_SESSIONS: u32 = 4;
/// The longest idle time that a search chooses by itself, in seconds.
const IDLE_SECONDS_MAX: u64 = 3;

/// The results of a search.
#[derive(Default)]
pub struct Findings {
    pub queue: Queue,
    pub evidence: Evidence<Run>,
    /// The requests beyond [`plan::REQUESTS_MAX`].
    pub skipped_requests: usize,
    /// The scenarios that could not be tested, with the reasons.
    pub not_reached: Vec<(Scenario, String)>,
    pub timing: Timing,
    pub duration: Duration,
}

impl Findings {
    /// Adds a run to the evidence. A failure is attributed only to the rules that have fired.
    fn add_run(&mut self, trial: &Trial, run: Run) {
        let mut trial = trial.clone();
        if run.has_failed() && trial.scenario.rules.iter().any(|it| run.unmatched.contains(it)) {
            if trial.scenario.schedule().is_some() {
                trial.scenario.order = Some(run.history.order());
            }
            trial.scenario.rules.retain(|rule| !run.unmatched.contains(rule));
        }

        if trial.scenario.is_plain() && !run.has_failed() {
            self.evidence.add_passing_order(Scenario::in_order(run.history.order()));
        }
        self.evidence.add(&trial, run.cause.clone().map(|cause| (cause, run)));
    }
}

/// Runs the command once, and copies its output to standard error.
///
/// # Errors
/// Fails after a signal, if the run cannot start, or if a rule does not fire.
pub fn repeat(runner: &Runner<'_>, scenario: &Scenario) -> Result<Findings, Failure> {
    let ExploreArgs { timeout, budget, idle_time, .. } = *runner.args;
    let timing = Timing { timeout: timeout.or(Some(budget)), is_provisional: false, idle_time };
    let run = runner.run(scenario, timing)?;

    // The report does not depend on standard error.
    let _ = File::open(run.output_path()).and_then(|mut it| io::copy(&mut it, &mut io::stderr()));

    if let Some(reason) = &run.not_reached {
        let rule = scenario.rules.iter().find(|rule| run.unmatched.contains(rule));
        let rule = rule.map_or(scenario.to_string(), ToString::to_string);
        let message = format!("the rule '{rule}' never fired: {reason}");
        return Err(Failure { code: CANNOT_EXPLORE, message });
    }

    let mut findings = Findings { timing, duration: run.duration, ..Findings::default() };
    let counted = findings.queue.coverage.of(scenario);
    counted.planned = 1;
    counted.tried = 1;
    findings.evidence.trusts_one_run = true;
    findings.add_run(&Trial { scenario: scenario.clone(), ..Trial::default() }, run);
    Ok(findings)
}

/// Learns the command's requests, and tries faults until the plan or the budget ends, or until a
/// signal arrives.
///
/// # Errors
/// Fails if a run cannot start, or if the command sends no request that could get a fault.
pub fn search(runner: &Runner<'_>) -> Result<Findings, Failure> {
    let args = runner.args;
    let started = Instant::now();
    let progress = Progress::start("Running the command without faults to learn its requests");
    let mut findings = Findings::default();
    let planner = learn(runner, &progress, &mut findings)?;

    let timing = findings.timing;
    let checks = VecDeque::new();
    let state = Mutex::new(State { findings, planner, progress, checks, running: 0, error: None });
    let deadline = started + args.budget;
    let search = Search { runner, timing, deadline, state, changed: Condvar::new() };
    thread::scope(|scope| {
        for _ in 0..args.jobs() {
            if let Err(refusal) = threads::start_scoped(scope, "job", || search.work()) {
                // The jobs that have started end with their current runs.
                search.state().error.get_or_insert(cannot_explore(refusal));
                break;
            }
        }
    });

    let State { mut findings, progress, error, .. } =
        search.state.into_inner().unwrap_or_else(PoisonError::into_inner);
    progress.clear();
    findings.duration = started.elapsed();
    match error {
        // After a signal, the findings so far are still reported.
        Some(error) if runner.signal().is_none() => Err(error),
        _ => Ok(findings),
    }
}

/// Runs the command without faults, and queues the first trials.
fn learn(
    runner: &Runner<'_>,
    progress: &Progress,
    findings: &mut Findings,
) -> Result<Planner, Failure> {
    let args = runner.args;
    let runs = run_undisturbed(runner)?;
    findings.timing = timing(args, &runs);

    let is_concurrent = are_sessions_concurrent(&runs);
    // Sessions that take turns contend as much as possible, however the machine schedules them.
    let in_turns = if is_concurrent {
        Some(runner.run(&Scenario::in_order(Order::default()), findings.timing)?)
    } else {
        None
    };

    let all = || in_turns.iter().chain(&runs);
    let histories: Vec<&History> = all().map(|run| &run.history).collect();
    let planner = Planner::new(&histories, is_concurrent, args.servers >= SERVERS_FOR_FAILOVER);
    let passed: Vec<&History> = all().filter(|it| !it.has_failed()).map(|it| &it.history).collect();
    let models = if passed.is_empty() { &histories } else { &passed };
    let mut plan = planner.first_faults(models);

    let sessions = all().map(|run| run.sessions.len()).max().unwrap_or_default();
    let failed = histories.len() - passed.len();
    if failed == 0 {
        check_plan(&plan, sessions, &args.exempt)?;
    }
    for run in runs.iter().filter(|run| is_concurrent && run.has_failed()) {
        plan.trials.push(in_order_of(run));
    }

    let triggers = models[0].calls.iter().filter(|call| plan::is_trigger(call)).count();
    findings.skipped_requests = triggers.saturating_sub(plan::REQUESTS_MAX);
    findings.queue.extend(plan);

    let outcome = match all().find_map(|run| run.cause.as_ref()) {
        None => "It passes".to_owned(),
        Some(cause) => format!(
            "It fails in {failed} of {} ({:?})",
            count(histories.len(), "run"),
            cause.message
        ),
    };
    progress.message(&format!(
        "{outcome}, with {} from {}. Trying {}, {} at a time",
        count(models[0].znode_calls().count(), "request"),
        count(sessions, "session"),
        count(findings.queue.coverage.total().planned, "fault"),
        args.jobs()
    ));

    if findings.queue.scenarios().next().is_some() {
        progress.message(&announce_duration(args, &runs, &findings.queue));
    }

    runs.into_iter().for_each(|run| findings.add_run(&Trial::default(), run));
    in_turns.into_iter().for_each(|run| findings.add_run(&in_order_of(&run), run));
    Ok(planner)
}

/// Returns the sentence that estimates the duration of the search.
fn announce_duration(args: &ExploreArgs, runs: &[Run], queue: &Queue) -> String {
    let (start_up, run) = Estimate::measure(runs);
    let session_timeout = args.session_timeout;
    let estimate = Estimate { start_up, run, session_timeout, jobs: args.jobs(), cores: cores() };
    let duration = estimate.duration(queue.scenarios());

    let extra = if args.depth > 1 { "second faults and failures" } else { "failures" };
    let warning = if duration > args.budget { ". That exceeds --budget" } else { "" };
    format!(
        "Estimated duration: {}, plus the runs for {extra}{warning}",
        estimate::describe(duration)
    )
}

fn in_order_of(run: &Run) -> Trial {
    Trial { scenario: Scenario::in_order(run.history.order()), ..Trial::default() }
}

fn run_undisturbed(runner: &Runner<'_>) -> Result<Vec<Run>, Failure> {
    let args = runner.args;
    let plain = Scenario::default();
    // The first run is alone, because it may compile the test or fill a cache.
    let first = runner.run(&plain, Timing { timeout: args.timeout, ..Timing::default() })?;
    if has_hung(&first) && (first.sessions.is_empty() || first.duration >= args.budget) {
        return Ok(vec![first]);
    }

    let timing = timing(args, std::slice::from_ref(&first));
    thread::scope(|scope| {
        let start = |_| threads::start_scoped(scope, "job", || runner.run(&plain, timing));
        let jobs: Result<Vec<_>, String> = (1..LEARNING_RUNS).map(start).collect();
        let jobs = jobs.map_err(cannot_explore)?;
        let others = jobs.into_iter().map(|it| it.join().expect("a run does not panic"));
        [Ok(first)].into_iter().chain(others).collect()
    })
}

fn has_hung(run: &Run) -> bool {
    run.cause.as_ref().is_some_and(|cause| cause.kind == Kind::Hang)
}

/// Derives the times that no option sets from runs without faults.
fn timing(args: &ExploreArgs, runs: &[Run]) -> Timing {
    let active_time = |run: &Run| match run.log.entries.last() {
        Some((last_event, _)) if has_hung(run) => *last_event,
        _ => run.duration,
    };
    let slowest = runs.iter().map(active_time).max().unwrap_or_default();
    let base = TIMEOUT_BASE.max(TIMEOUT_SESSIONS * args.session_timeout);
    let timeout = Duration::from_secs((base + TIMEOUT_FACTOR * slowest).as_secs());

    // Only a pause that every run has is the test's own.
    let pause = runs.iter().map(|run| run.history.longest_pause).min().unwrap_or_default();
    let mut idle_time = args.idle_time;
    if idle_time.is_none() && pause > DEFAULT_IDLE_TIME * 9 / 10 {
        let seconds = (pause + DEFAULT_IDLE_TIME / 2).as_secs() + 1;
        idle_time = Some(Duration::from_secs(seconds.min(IDLE_SECONDS_MAX)));
    }
    Timing {
        timeout: args.timeout.or(Some(timeout)),
        is_provisional: args.timeout.is_none(),
        idle_time,
    }
}

/// Returns whether chance decides in which order the requests of different sessions arrive.
fn are_sessions_concurrent(runs: &[Run]) -> bool {
    let senders = |run: &Run| {
        let mut senders: Vec<_> = run.history.znode_calls().map(|it| it.candidate.sender).collect();
        senders.dedup();
        senders
    };
    runs.iter().any(|run| run.history.has_overlap || senders(run) != senders(&runs[0]))
}

/// Rejects an empty plan, and the exemption of a session that the command does not have.
fn check_plan(plan: &Plan, sessions: usize, exempt: &[SessionName]) -> Result<(), Failure> {
    let cannot_explore =
        |message: &str| Err(Failure { code: CANNOT_EXPLORE, message: message.into() });
    if sessions == 0 {
        return cannot_explore("the command sent no request; it must connect to $ZABLAB_SERVERS");
    }
    if let Some(name) = exempt.iter().find(|name| name.0 >= sessions) {
        let last = SessionName(sessions - 1);
        return Err(Failure::config(format!(
            "invalid --exempt {name}: the command's last session is {last}"
        )));
    }
    if plan.trials.is_empty() {
        return cannot_explore("the command sent no request that may get a fault; all are exempt");
    }
    Ok(())
}

struct Search<'a> {
    runner: &'a Runner<'a>,
    timing: Timing,
    deadline: Instant,
    state: Mutex<State>,
    /// Signals the end of a job, which may have created further jobs.
    changed: Condvar,
}

struct State {
    findings: Findings,
    planner: Planner,
    progress: Progress,
    /// The runs that the evidence has asked for. They precede all trials.
    checks: VecDeque<Check>,
    /// The number of jobs in progress.
    running: usize,
    /// The first error, which ends the search.
    error: Option<Failure>,
}

enum Job {
    Try(Trial),
    Check(Check),
}

impl Search<'_> {
    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn work(&self) {
        while let Some(job) = self.next_job() {
            let result = match job {
                Job::Try(trial) => self.try_scenario(&trial),
                Job::Check(check) => self.check(&check),
            };
            let State { findings, progress, running, error, .. } = &mut *self.state();
            *running -= 1;
            *error = error.take().or(result.err());
            let total = findings.queue.coverage.total();
            let found = findings.evidence.groups().iter().filter(|it| it.is_confirmed).count();
            let tried = total.tried;
            let planned = total.planned;
            let found = count(found, "finding");
            progress
                .update(&format!("Tried {tried} of {planned} faults, {found} confirmed so far"));
            self.changed.notify_all();
        }
    }

    /// Waits for a job. Returns `None` when no further one can arise.
    fn next_job(&self) -> Option<Job> {
        let mut state = self.state();
        while state.error.is_none() {
            let State { findings: Findings { queue, evidence, .. }, checks, running, .. } =
                &mut *state;
            let has_time = Instant::now() < self.deadline;
            if checks.is_empty() {
                checks.extend(evidence.next_checks(has_time));
            }
            let job = match checks.pop_front() {
                Some(check) => Some(Job::Check(check)),
                None if has_time => queue.pop(|trial| evidence.predicts(trial)).map(Job::Try),
                None => None,
            };
            if job.is_some() || *running == 0 {
                *running += usize::from(job.is_some());
                return job;
            }
            state = self.changed.wait(state).unwrap_or_else(PoisonError::into_inner);
        }
        None
    }

    fn check(&self, check: &Check) -> Result<(), Failure> {
        let run = self.runner.run(&check.trial.scenario, self.timing)?;
        let findings = &mut self.state().findings;
        findings.evidence.finish(check, run.cause.as_ref());
        findings.add_run(&check.trial, run);
        Ok(())
    }

    /// Runs a trial, and once more if scheduling has kept a rule from firing.
    fn try_scenario(&self, trial: &Trial) -> Result<(), Failure> {
        let mut run = self.runner.run(&trial.scenario, self.timing)?;
        if run.not_reached.is_some() && !run.has_failed() && !trial.is_speculative {
            run = self.runner.run(&trial.scenario, self.timing)?;
        }

        let State { findings, planner, .. } = &mut *self.state();
        let counted = findings.queue.coverage.of(&trial.scenario);
        match &run.not_reached {
            // The same rule is also planned for a run that has its request.
            Some(_) if trial.is_speculative => counted.planned -= 1,
            Some(reason) => {
                counted.tried += 1;
                findings.not_reached.push((trial.scenario.clone(), reason.clone()));
            }
            None => counted.tried += 1,
        }

        if run.not_reached.is_none() && !run.has_failed() {
            findings.queue.extend(planner.shorter_delays(trial, &run.history));
            let trials = Vec::from_iter(plan::with_removal(trial, &run.history));
            findings.queue.extend(Plan { trials, equivalent: 0 });
            if self.runner.args.depth > 1 {
                findings.queue.extend(planner.second_faults(trial, &run.history));
            }
        }

        let mut trial = trial.clone();
        if trial.scenario.schedule() == Some(Order::default()) {
            // On a busy machine, an explicit order repeats more reliably than a head start.
            trial.scenario.order.clone_from(&run.history.order_to_fault);
        }
        findings.add_run(&trial, run);
        Ok(())
    }
}
