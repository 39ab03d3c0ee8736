//! Tries the planned rules in parallel, and confirms failures by repeating them.

use std::fs::File;
use std::io;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::{Duration, Instant};

use super::cause::Cause;
use super::progress::Progress;
use super::run::{Run, Runner};
use super::{CANNOT_EXPLORE, count, plan};
use crate::failure::Failure;
use crate::live::client_faults::log::Candidate;
use crate::live::client_faults::rule::Rule;

/// The runs without faults from which the requests are learned.
const LEARNING_RUNS: usize = 3;
/// The further runs that must fail before a failure counts.
const REPEATS: usize = 2;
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
    /// The rules whose failure did not repeat every time, with the numbers of failed and all runs.
    pub unconfirmed: Vec<(Rule, Cause, usize, usize)>,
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
    /// One of the runs with that fault, all of which failed.
    pub run: Run,
    pub runs: usize,
    /// The other faults.
    pub others: Vec<Rule>,
}

impl Findings {
    fn add_run_without_faults(&mut self, run: Run) {
        self.runs_without_faults += 1;
        self.failures_without_faults.extend(run.cause.is_some().then_some(run));
    }

    fn group(&mut self, cause: &Cause) -> Option<&mut Group> {
        self.groups.iter_mut().find(|group| group.cause.is_like(cause))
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
        let (rule, others) = (rule.clone(), Vec::new());
        findings.add_group(Group { rule, position: 0, cause, run, runs: 1, others });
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
    let search = Search { runner, rules, timeout, deadline: started + args.budget, state };
    thread::scope(|scope| (0..args.jobs()).for_each(|_| drop(scope.spawn(|| search.work()))));
    let State { mut findings, progress, error, .. } =
        search.state.into_inner().unwrap_or_else(PoisonError::into_inner);
    progress.clear();
    findings.duration = started.elapsed();
    findings.groups.sort_by_key(|group| (group.cause.kind, group.position));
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
        rules = plan::plan(&requests, args.servers >= 3);
        if rules.is_empty() {
            let message = match runs[0].sessions.is_empty() {
                true => "the command sent no request; it must connect to $ZABLAB_SERVERS",
                false => "the command sent no request that may get a fault; all are exempt",
            };
            return Err(Failure { code: CANNOT_EXPLORE, message: message.into() });
        }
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

/// Runs the command once for each entry: at the same time, unless `--jobs 1` forbids that.
fn run_each(
    runner: &Runner<'_>,
    rules: &[Option<&Rule>],
    timeout: Duration,
) -> Result<Vec<Run>, Failure> {
    if runner.args.jobs() == 1 {
        return rules.iter().map(|rule| runner.run(*rule, timeout)).collect();
    }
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
            let found = count(groups.len(), "cause");
            progress
                .update(&format!("Tried {tried} of {planned} faults, {found} of failure so far"));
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
        if let Some(group) = self.state().findings.group(&cause).filter(|it| it.position < position)
        {
            group.others.push(rule.clone());
            return Ok(());
        }
        self.confirm(Group {
            rule: rule.clone(),
            position,
            cause,
            run,
            runs: 1,
            others: Vec::new(),
        })
    }

    /// Repeats a failure, beside a run without faults that shows whether the command is flaky.
    fn confirm(&self, mut group: Group) -> Result<(), Failure> {
        let rules = [&[Some(&group.rule); REPEATS][..], &[None]].concat();
        let mut repeats = run_each(self.runner, &rules, self.timeout)?;
        let findings = &mut self.state().findings;
        findings.add_run_without_faults(repeats.pop().expect("the last run has no fault"));
        let has_failed = |run: &&Run| run.not_reached.is_none() && run.cause.is_some();
        let failed = 1 + repeats.iter().filter(has_failed).count();
        group.runs += REPEATS;
        match failed == group.runs {
            true => findings.add_group(group),
            false => findings.unconfirmed.push((group.rule, group.cause, failed, group.runs)),
        }
        Ok(())
    }
}
