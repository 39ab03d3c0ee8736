//! Tries the planned rules in parallel, and confirms failures by repeating them.

use std::fs::File;
use std::io;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::{Duration, Instant};

use super::cause::Cause;
use super::progress::Progress;
use super::run::{Run, Runner};
use super::{CANNOT_EXPLORE, SERVERS_FOR_FAILOVER, count, plan};
use crate::failure::Failure;
use crate::live::client_faults::log::Candidate;
use crate::live::client_faults::rule::Rule;
use crate::live::client_faults::session::SessionName;

/// The runs without faults from which the requests are learned.
const LEARNING_RUNS: usize = 3;
/// The further runs that must fail before a failure counts.
const REPEATS: usize = 3;
/// The runs without faults beside those repeats, which show whether the command is flaky.
const CONTROL_RUNS: usize = 2;
/// The default time limit of a run is this time, plus a multiple of its duration without faults.
const TIMEOUT_BASE: Duration = Duration::from_secs(15);
const TIMEOUT_FACTOR: u32 = 4;

/// The results of a search.
#[derive(Default)]
pub struct Findings {
    pub planned: usize,
    pub tried: usize,
    /// The requests beyond [`plan::REQUESTS_MAX`].
    pub skipped_requests: usize,
    /// The confirmed failures, one for each cause.
    pub groups: Vec<Group>,
    /// The failures that did not repeat every time, one for each fault.
    pub unconfirmed: Vec<Group>,
    /// The rules that did not fire, with the reasons.
    pub not_reached: Vec<(Rule, String)>,
    pub runs_without_faults: usize,
    pub failures_without_faults: Vec<Run>,
    /// The time limit of a run.
    pub timeout: Duration,
    pub duration: Duration,
}

/// The faults that make the command fail in the same way.
pub struct Group {
    /// The fault that stands for the group, and its position in the plan.
    pub rule: Rule,
    pub position: usize,
    pub cause: Cause,
    /// One of the failed runs with that fault.
    pub run: Run,
    /// The numbers of all runs with that fault, and of the failed ones.
    pub runs: usize,
    pub failed: usize,
    /// The other faults.
    pub others: Vec<Rule>,
}

impl Group {
    fn new(rule: &Rule, position: usize, cause: Cause, run: Run) -> Group {
        Group { rule: rule.clone(), position, cause, run, runs: 1, failed: 1, others: Vec::new() }
    }

    /// Counts further runs with the fault. The most frequent cause stands for them all, because a
    /// stalled machine can turn any single run into a hang.
    fn add_repeats(&mut self, mut repeats: Vec<Run>) {
        self.runs += repeats.len();
        repeats.retain(|run| run.not_reached.is_none() && run.cause.is_some());
        self.failed += repeats.len();
        let causes: Vec<Cause> = repeats.iter().filter_map(|run| run.cause.clone()).collect();
        let frequency = |cause: &Cause| {
            causes.iter().chain([&self.cause]).filter(|other| other.is_like(cause)).count()
        };
        let most = causes.iter().zip(repeats).max_by_key(|(cause, _)| frequency(cause));
        if let Some((cause, run)) = most.filter(|it| frequency(it.0) > frequency(&self.cause)) {
            (self.cause, self.run) = (cause.clone(), run);
        }
    }
}

impl Findings {
    fn add_run_without_faults(&mut self, run: Run) {
        self.runs_without_faults += 1;
        self.failures_without_faults.extend(run.cause.is_some().then_some(run));
    }

    fn group(&mut self, cause: &Cause) -> Option<&mut Group> {
        self.groups.iter_mut().find(|group| group.cause.is_like(cause))
    }

    /// Adds a failure to the group of an earlier fault with the same cause, if there is one.
    fn join_group(&mut self, new: &Group) -> bool {
        let group = self.group(&new.cause).filter(|group| group.position < new.position);
        group.map(|group| group.others.push(new.rule.clone())).is_some()
    }

    /// Adds a confirmed failure. The earliest fault in the plan stands for its group.
    fn add_group(&mut self, mut new: Group) {
        let Some(group) = self.group(&new.cause) else { return self.groups.push(new) };
        if new.position < group.position {
            std::mem::swap(group, &mut new);
        }
        group.others.push(new.rule);
        group.others.append(&mut new.others);
    }
}

/// Runs the command once with `rule`, and copies its output to standard error.
///
/// # Errors
/// Fails after a signal, if the run cannot start, or if the command passes without the fault.
pub fn repeat(runner: &Runner<'_>, rule: &Rule) -> Result<Findings, Failure> {
    let timeout = runner.args.timeout.unwrap_or(runner.args.budget);
    let run = runner.run(Some(rule), timeout)?;
    // The report does not depend on standard error.
    let _ = File::open(run.output_path()).and_then(|mut it| io::copy(&mut it, &mut io::stderr()));
    if let Some(reason) = &run.not_reached {
        let message = format!("the rule '{rule}' never fired: {reason}");
        return Err(Failure { code: CANNOT_EXPLORE, message });
    }
    let mut findings =
        Findings { planned: 1, tried: 1, timeout, duration: run.duration, ..Findings::default() };
    if let Some(cause) = run.cause.clone() {
        findings.add_group(Group::new(rule, 0, cause, run));
    }
    Ok(findings)
}

/// Learns the command's requests, and tries faults until the plan or the budget ends, or until a
/// signal arrives.
///
/// # Errors
/// Fails if a run cannot start, or if the command sends no request that could get a fault.
pub fn search(runner: &Runner<'_>) -> Result<Findings, Failure> {
    let (args, started) = (runner.args, Instant::now());
    let progress = Progress::start("Running the command without faults to learn its requests");
    let mut findings = Findings::default();
    let rules = learn(runner, &progress, &mut findings)?;
    findings.planned = rules.len();
    let timeout = findings.timeout;
    let state = Mutex::new(State { findings, progress, next: 0, error: None });
    let deadline = started + args.budget;
    let search = Search { runner, rules, timeout, deadline, state, confirming: Mutex::new(()) };
    thread::scope(|scope| (0..args.jobs()).for_each(|_| drop(scope.spawn(|| search.work()))));
    let State { mut findings, progress, error, .. } =
        search.state.into_inner().unwrap_or_else(PoisonError::into_inner);
    progress.clear();
    findings.duration = started.elapsed();
    findings.groups.sort_by_key(|group| (group.cause.kind, group.position));
    findings.unconfirmed.sort_by_key(|group| group.position);
    error.filter(|_| runner.signal().is_none()).map_or(Ok(findings), Err)
}

/// Returns the rules to try, or none if the command fails without faults.
fn learn(
    runner: &Runner<'_>,
    progress: &Progress,
    findings: &mut Findings,
) -> Result<Vec<Rule>, Failure> {
    let args = runner.args;
    findings.timeout = args.timeout.unwrap_or(args.budget);
    // The first run is alone, because it may compile the test or fill a cache.
    let mut runs = vec![runner.run(None, findings.timeout)?];
    if runs[0].duration < findings.timeout {
        runs.extend(run_each(runner, &[None; LEARNING_RUNS - 1], findings.timeout)?);
    }
    let mut rules = Vec::new();
    if runs.iter().all(|run| run.cause.is_none()) {
        let requests: Vec<Vec<&Candidate>> =
            runs.iter().map(|run| run.log.candidates().collect()).collect();
        rules = plan::plan(&requests, args.servers >= SERVERS_FOR_FAILOVER);
        let sessions = runs.iter().map(|run| run.sessions.len()).max().unwrap_or_default();
        check_plan(&rules, sessions, &args.exempt)?;
        let triggers = requests[0].iter().filter(|it| !it.is_exempt || it.request.is_write);
        findings.skipped_requests = triggers.count().saturating_sub(plan::REQUESTS_MAX);
        let slowest = runs.iter().map(|run| run.duration).max().unwrap_or_default();
        let default = Duration::from_secs((TIMEOUT_BASE + TIMEOUT_FACTOR * slowest).as_secs());
        findings.timeout = args.timeout.unwrap_or(default);
        progress.message(&format!(
            "It passes, with {} from {}. Trying {}, {} at a time",
            count(requests[0].len(), "request"),
            count(runs[0].sessions.len(), "session"),
            count(rules.len(), "fault"),
            args.jobs()
        ));
    }
    runs.into_iter().for_each(|run| findings.add_run_without_faults(run));
    Ok(rules)
}

/// Rejects an empty plan, and the exemption of a session that the command does not have.
fn check_plan(rules: &[Rule], sessions: usize, exempt: &[SessionName]) -> Result<(), Failure> {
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
    if rules.is_empty() {
        return cannot_explore("the command sent no request that may get a fault; all are exempt");
    }
    Ok(())
}

/// Runs the command once for each entry, in parallel as far as `--jobs` allows.
fn run_each(
    runner: &Runner<'_>,
    rules: &[Option<&Rule>],
    timeout: Duration,
) -> Result<Vec<Run>, Failure> {
    thread::scope(|scope| {
        let threads: Vec<_> =
            rules.iter().map(|rule| scope.spawn(move || runner.run(*rule, timeout))).collect();
        threads.into_iter().map(|thread| thread.join().expect("a run does not panic")).collect()
    })
}

struct Search<'a> {
    runner: &'a Runner<'a>,
    rules: Vec<Rule>,
    timeout: Duration,
    deadline: Instant,
    state: Mutex<State>,
    /// Held during a confirmation, whose result may make the next one unnecessary.
    confirming: Mutex<()>,
}

struct State {
    findings: Findings,
    progress: Progress,
    /// The position of the next rule to try.
    next: usize,
    /// The first error, which ends the search.
    error: Option<Failure>,
}

impl Search<'_> {
    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn work(&self) {
        while let Some(position) = self.take_next() {
            let result = self.try_rule(position);
            let State { findings, progress, error, .. } = &mut *self.state();
            match result {
                Ok(()) => findings.tried += 1,
                Err(failure) => *error = error.take().or(Some(failure)),
            }
            let Findings { tried, planned, groups, .. } = findings;
            let found = count(groups.len(), "failure");
            progress.update(&format!("Tried {tried} of {planned} faults, {found} so far"));
        }
    }

    fn take_next(&self) -> Option<usize> {
        let mut state = self.state();
        let position = state.next;
        state.next += 1;
        let is_over = state.error.is_some() || Instant::now() > self.deadline;
        (position < self.rules.len() && !is_over).then_some(position)
    }

    /// Runs the command with a rule, and once more if scheduling has kept the rule from firing.
    fn try_rule(&self, position: usize) -> Result<(), Failure> {
        let rule = &self.rules[position];
        let mut run = self.runner.run(Some(rule), self.timeout)?;
        if run.not_reached.is_some() {
            run = self.runner.run(Some(rule), self.timeout)?;
        }
        if let Some(reason) = run.not_reached {
            self.state().findings.not_reached.push((rule.clone(), reason));
            return Ok(());
        }
        let Some(cause) = run.cause.clone() else { return Ok(()) };
        let group = Group::new(rule, position, cause, run);
        let _turn = self.confirming.lock().unwrap_or_else(PoisonError::into_inner);
        if self.state().findings.join_group(&group) {
            return Ok(());
        }
        self.confirm(group)
    }

    /// Repeats a failure, beside runs without faults.
    fn confirm(&self, mut group: Group) -> Result<(), Failure> {
        let rules = [&[Some(&group.rule); REPEATS][..], &[None; CONTROL_RUNS]].concat();
        let repeats = run_each(self.runner, &rules, self.timeout);
        let findings = &mut self.state().findings;
        let mut repeats = match repeats {
            Ok(repeats) => repeats,
            Err(failure) => {
                // Keep the evidence if a signal ends the search.
                findings.unconfirmed.push(group);
                return Err(failure);
            }
        };
        repeats.drain(REPEATS..).for_each(|run| findings.add_run_without_faults(run));
        group.add_repeats(repeats);
        match group.failed == group.runs {
            true => findings.add_group(group),
            false => findings.unconfirmed.push(group),
        }
        Ok(())
    }
}
