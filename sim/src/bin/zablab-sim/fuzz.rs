//! `zablab-sim fuzz`: runs random schedules until one fails.
#![expect(clippy::disallowed_types, reason = "the time limit and the report use wall time")]

use std::cell::Cell;
use std::collections::BTreeMap;
use std::fs;
use std::hash::Hasher;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::mpsc::{self, RecvTimeoutError, Sender};
use std::time::{Duration, Instant};

use clap::Args;
use serde_json::{Value, json};
use zablab_cli::{DurationParser, Unit};
use zablab_core::config::Defaults;
use zablab_core::injected_bugs::Bugs;
use zablab_sim::formats::zlab;
use zablab_sim::fuzz::{Coverage, FaultSet, FuzzParams, FuzzReport, Kind, Schedule, ShrinkResult};
use zablab_sim::lab::transcript::Names;
use zablab_sim::legacy::keywords::current_fault_name;
use zablab_sim::simulation::fingerprint::Fnv;
use zablab_sim::{fuzz, trace_json, why};

use crate::english::{EndingText, English};
use crate::failure_trace::print_steps;
use crate::{bug_search, bug_set, round_seconds};

/// The default number of schedules.
const RUNS: u64 = 100;
/// The default number of schedules with an injected bug. The search ends at the first failure.
const RUNS_WITH_BUG: u64 = 1000;
/// Number of trailing steps printed for a failing schedule.
const STEPS_SHOWN: usize = 40;
/// Interval between progress reports.
const PROGRESS_EVERY: Duration = Duration::from_secs(10);
const TIME_LIMIT: DurationParser = DurationParser::new(Unit::Seconds)
    .at_least(Duration::ZERO)
    .at_most(Duration::from_secs(u64::MAX));

thread_local! {
    /// The seed that this thread is running, reported if the thread panics.
    static SEED: Cell<u64> = const { Cell::new(0) };
}

/// Arguments of `fuzz`.
#[derive(Debug, Args)]
pub(crate) struct Options {
    /// Number of voting servers [default: 3, or as many as --bug needs]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=9))]
    servers: Option<u32>,
    /// Seed of the first schedule. Later schedules use consecutive seeds.
    #[arg(long, value_name = "N", default_value_t = 1)]
    seed: u64,
    /// Number of schedules to run. The result is independent of --jobs [default: 100, or 1000 with
    /// --bug]
    #[arg(long, value_name = "N", conflicts_with = "seconds")]
    runs: Option<u64>,
    /// Run for this long instead of a fixed number of schedules. A bare number means seconds.
    #[arg(long, value_name = "DURATION", allow_hyphen_values = true)]
    #[arg(value_parser = TIME_LIMIT)]
    seconds: Option<Duration>,
    /// Inject a known bug into the servers, and choose the servers and faults that can show it. Can
    /// be repeated.
    #[arg(long = "bug", value_name = "NAME")]
    bugs: Vec<Bugs>,
    /// Faults to inject: everything, all, none, or a comma-separated list of names. "everything"
    /// selects every fault listed below, but wipe-voter only with --defaults zablab. "all" selects
    /// the independent ones, without sites, durations and the incidents from damage-voter on
    /// [default: all, or those that --bug needs]
    #[arg(long, value_name = "LIST")]
    faults: Option<FaultSet>,
    /// The servers' default settings: zookeeper, which the lab teaches, or zablab, which the real
    /// server has.
    #[arg(long, value_name = "SET", default_value = "zookeeper")]
    defaults: Defaults,
    /// Number of worker threads.
    #[arg(long, value_name = "N", default_value_t = 1)]
    #[arg(value_parser = clap::value_parser!(u16).range(1..=256))]
    jobs: u16,
    /// Fail unless every enabled coverage point is hit at least N times.
    #[arg(long, value_name = "N", default_value_t = 0)]
    min_coverage: u64,
    /// Directory for the first failing schedule, saved as a `.zlab` file for `replay` and the lab.
    /// The schedule is minimized first, unless it edits zoo.cfg or restores a backup.
    #[arg(long, value_name = "DIR", default_value = ".", value_parser = parse_directory)]
    out: PathBuf,
    /// Base URL of the lab, used to print a link to the failure. No request is sent to it.
    #[arg(long, value_name = "URL", default_value = "http://127.0.0.1:8080/")]
    #[arg(value_parser = parse_lab_url)]
    lab_url: String,
    /// Print the result as JSON.
    #[arg(long)]
    json: bool,
    /// Print every trace event of the failing schedule.
    #[arg(long)]
    trace: bool,
    /// Replay each schedule and print a hash of all traces, to check that two builds behave
    /// identically.
    #[arg(long)]
    hash: bool,
}

fn parse_directory(path: &str) -> Result<PathBuf, String> {
    let path = PathBuf::from(path);
    let metadata = path.metadata().map_err(|error| error.to_string())?;
    if metadata.is_dir() { Ok(path) } else { Err("not a directory".to_owned()) }
}

/// Validates the lab's URL and strips its fragment.
fn parse_lab_url(url: &str) -> Result<String, String> {
    if !url.starts_with("http://") && !url.starts_with("https://") {
        return Err("expected a URL starting with http:// or https://".to_owned());
    }
    Ok(url.split_once('#').map_or(url, |(base, _)| base).to_owned())
}

impl Options {
    fn servers(&self) -> u32 {
        self.servers.unwrap_or_else(|| bug_search::servers_for(bug_set(&self.bugs)))
    }

    fn faults(&self) -> FaultSet {
        match (self.faults, self.defaults) {
            (Some(FaultSet::EVERYTHING), Defaults::Zablab) => {
                FaultSet::EVERYTHING.with(fuzz::WIPE_VOTER)
            }
            (Some(faults), _) => faults,
            (None, _) => bug_search::faults_for(bug_set(&self.bugs))
                .parse()
                .expect("the table names known faults"),
        }
    }

    fn runs(&self) -> u64 {
        self.runs.unwrap_or(if self.bugs.is_empty() { RUNS } else { RUNS_WITH_BUG })
    }

    fn fuzz_params(&self, seed: u64) -> FuzzParams {
        FuzzParams {
            servers: self.servers(),
            seed,
            bugs: bug_set(&self.bugs),
            faults: self.faults(),
            defaults: self.defaults,
        }
    }
}

/// Runs the `fuzz` command. Returns an error if a thread cannot start, or if a failing schedule
/// cannot be saved.
pub(crate) fn main(options: &Options) -> Result<ExitCode, String> {
    let hook = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |info| {
        eprint_line!("seed {} panicked", SEED.get());
        hook(info);
    }));

    if !options.json {
        print_bug_notes(options);
    }
    let begin = Instant::now();
    let tally = run_all(options, begin)?;
    let seconds = begin.elapsed().as_secs_f64();

    let found =
        tally.failed.as_ref().map(|report| Counterexample::save(report, options)).transpose()?;
    let missing: Vec<Kind> =
        Kind::all().filter(|kind| is_under_covered(*kind, &tally, options)).collect();
    let summary = Summary { options, tally: &tally, seconds, found: found.as_ref() };
    if options.json {
        print_line!("{}", summary.json());
    } else {
        summary.print();
    }

    if found.is_some() {
        return Ok(ExitCode::from(1));
    }
    if !missing.is_empty() {
        let labels: Vec<&str> =
            missing.iter().map(|kind| current_fault_name(kind.label())).collect();
        eprint_line!(
            "coverage points hit fewer than {} times: {}",
            options.min_coverage,
            labels.join(", ")
        );
        return Ok(ExitCode::from(1));
    }
    Ok(ExitCode::SUCCESS)
}

/// Says which of the injected bugs cannot be found, and which faults were chosen for the others.
fn print_bug_notes(options: &Options) {
    let bugs = bug_set(&options.bugs);
    for bug in bugs.names() {
        if let Some(why) = bug_search::why_undetectable(bug) {
            eprint_line!("{bug} alone makes no schedule fail: {why}");
        }
    }

    if !options.bugs.is_empty() && options.faults.is_none() {
        eprint_line!(
            "searching with --servers {} --faults {}",
            options.servers(),
            bug_search::faults_for(bugs)
        );
    }
}

/// Returns true if an enabled coverage point was hit less often than required.
fn is_under_covered(kind: Kind, tally: &Totals, options: &Options) -> bool {
    let off = Kind::faults().any(|fault| fault == kind) && !options.faults().contains(kind);
    !off && tally.coverage.hits(kind) < options.min_coverage
}

/// Results of all schedules up to the first failure, accumulated in seed order.
#[derive(Default)]
struct Totals {
    coverage: Coverage,
    lengths: Vec<usize>,
    /// Combined hash of the traces, in seed order.
    hash: Fnv,
    failed: Option<FuzzReport>,
}

impl Totals {
    fn add(&mut self, report: FuzzReport, hash: u64) {
        if self.failed.is_some() {
            return;
        }
        self.coverage.merge(&report.coverage);
        self.hash.write_u64(hash);
        self.lengths.push(report.schedule.steps.len());
        if report.failure.is_some() {
            self.failed = Some(report);
        }
    }

    fn steps(&self) -> usize {
        self.lengths.iter().sum()
    }

    fn median(&self) -> usize {
        let mut lengths = self.lengths.clone();
        lengths.sort_unstable();
        lengths.get(lengths.len() / 2).copied().unwrap_or(0)
    }
}

/// Distributes seeds to worker threads and collects their reports in seed order.
fn run_all(options: &Options, begin: Instant) -> Result<Totals, String> {
    let next = AtomicU64::new(0);
    let stop = AtomicBool::new(false);
    let mut tally = Totals::default();
    std::thread::scope(|scope| {
        let (sender, receiver) = mpsc::channel();
        for _ in 0..options.jobs {
            let sender = sender.clone();
            let next = &next;
            let stop = &stop;
            let work = move || run_worker(options, begin, next, stop, &sender);
            if let Err(error) = std::thread::Builder::new().spawn_scoped(scope, work) {
                stop.store(true, Ordering::Relaxed);
                return Err(format!("cannot start a worker thread: {error}"));
            }
        }
        drop(sender);

        let mut pending = BTreeMap::new();
        let mut last_progress = begin;
        loop {
            match receiver.recv_timeout(PROGRESS_EVERY) {
                Ok((run, done)) => _ = pending.insert(run, done),
                Err(RecvTimeoutError::Timeout) => {}
                Err(RecvTimeoutError::Disconnected) => break,
            }
            while let Some((report, hash)) = pending.remove(&(tally.lengths.len() as u64)) {
                tally.add(report, hash);
                if tally.failed.is_some() {
                    stop.store(true, Ordering::Relaxed);
                    break;
                }
            }

            if !options.json && last_progress.elapsed() >= PROGRESS_EVERY {
                last_progress = Instant::now();
                print_progress(&tally, begin.elapsed().as_secs_f64());
            }
        }
        Ok(tally)
    })
}

fn print_progress(tally: &Totals, seconds: f64) {
    let runs = tally.lengths.len();
    eprint_line!(
        "{runs} schedules, {} steps, {seconds:.0} s, {:.0} schedules/s",
        tally.steps(),
        runs as f64 / seconds
    );
}

fn run_worker(
    options: &Options,
    begin: Instant,
    next: &AtomicU64,
    stop: &AtomicBool,
    reports: &Sender<(u64, (FuzzReport, u64))>,
) {
    while !stop.load(Ordering::Relaxed) {
        let run = next.fetch_add(1, Ordering::Relaxed);
        let is_over = match options.seconds {
            Some(limit) => begin.elapsed() >= limit,
            None => run >= options.runs(),
        };
        if is_over {
            return;
        }

        let seed = options.seed.wrapping_add(run);
        SEED.set(seed);
        let mut report = fuzz::run(options.fuzz_params(seed));
        let hash = if options.hash { report.schedule.trace_hash() } else { 0 };
        if report.failure.is_none() {
            // Drop the configuration to save memory while the report is queued; only the step count
            // is needed.
            report.schedule.given = Vec::new();
        }
        if reports.send((run, (report, hash))).is_err() {
            return;
        }
    }
}

/// A failing schedule that has been shrunk and saved.
struct Counterexample<'a> {
    report: &'a FuzzReport,
    shrunk: ShrinkResult,
    file: PathBuf,
    /// The URL that opens the schedule in the lab at its last step.
    url: String,
    /// The failure as the lab words it.
    ending: Option<EndingText>,
}

impl Counterexample<'_> {
    fn save<'a>(report: &'a FuzzReport, options: &Options) -> Result<Counterexample<'a>, String> {
        let failure = report.failure.as_ref().ok_or("the schedule did not fail")?;
        if !options.json {
            eprint_line!("seed {}: {failure}; shrinking the schedule", report.plan.seed);
        }

        let short = fuzz::shrink(report).ok_or("the schedule did not fail")?;
        let name = format!("zablab-{}-{}.zlab", failure.name(), report.plan.seed);
        let file = options.out.join(name);
        let link = write_schedule(&file, &short.schedule)?;
        let ending = ending_of(&short.schedule);
        Ok(Counterexample {
            report,
            ending,
            shrunk: short,
            file,
            url: format!("{}{link}", options.lab_url),
        })
    }
}

fn ending_of(schedule: &Schedule) -> Option<EndingText> {
    let mut world = schedule.world();
    for step in &schedule.steps {
        world.execute(step);
    }
    Some(English::new(Names::new(schedule.names(), false)).ending(&why::ending_of(&world)?))
}

/// Writes the schedule as a `.zlab` file and returns its share link.
fn write_schedule(path: &Path, schedule: &Schedule) -> Result<String, String> {
    let run = schedule.to_zlab().map_err(|error| error.to_string())?;
    let bytes = zlab::encode(&run).map_err(|error| error.to_string())?;
    fs::write(path, bytes).map_err(|error| format!("cannot write {}: {error}", path.display()))?;
    zlab::to_link(&run).map_err(|error| error.to_string())
}

struct Summary<'a> {
    options: &'a Options,
    tally: &'a Totals,
    seconds: f64,
    found: Option<&'a Counterexample<'a>>,
}

impl Summary<'_> {
    fn print(&self) {
        let runs = self.tally.lengths.len();
        let seconds = self.seconds;
        print_line!("{runs} schedules in {seconds:.1} s, median {} steps", self.tally.median());
        for kind in Kind::all() {
            print_line!(
                "{:>10} {}",
                self.tally.coverage.hits(kind),
                current_fault_name(kind.label())
            );
        }
        if self.options.hash {
            print_line!("trace hash {:016x}", self.tally.hash.finish());
        }

        let Some(found) = self.found else { return };
        let short = &found.shrunk;
        let seed = found.report.plan.seed;
        let length = short.schedule.steps.len();
        print_line!("\nseed {seed}: {}", short.failure);
        if let Some(ending) = &found.ending {
            print_line!("{}", ending.text());
        }
        if self.options.trace {
            print_trace(&short.schedule);
        }

        let schedule = &short.schedule;
        print_steps(schedule.world(), &schedule.steps, &schedule.names(), STEPS_SHOWN);
        let before = found.report.schedule.steps.len();
        let healing = match short.healing {
            0 => String::new(),
            healing => format!(", including {healing} recovery steps"),
        };
        print_line!("\nshrunk from {before} to {length} steps{healing}: {}", found.file.display());
        print_line!("open it in the lab: {}", found.url);
    }

    fn json(&self) -> Value {
        let coverage = Kind::all().map(|kind| (kind.label(), self.tally.coverage.hits(kind)));
        let violation = self.found.map(|found| {
            json!({
                "invariant": found.shrunk.failure.name(),
                "seed": found.report.plan.seed,
                "steps": found.shrunk.schedule.steps.len(),
                "healing": found.shrunk.healing,
                "file": found.file.display().to_string(),
                "what": found.shrunk.failure.to_string(),
                "ending": found.ending.as_ref().map(EndingText::json),
                "before": found.report.schedule.steps.len(),
                "address": found.url,
            })
        });
        json!({
            "servers": self.options.servers(),
            "seed": self.options.seed,
            "runs": self.tally.lengths.len(),
            "steps": self.tally.steps(),
            "seconds": round_seconds(self.seconds),
            "median_steps": self.tally.median(),
            "coverage": Value::from_iter(coverage),
            "violation": violation,
        })
    }
}

/// Replays a schedule and prints its trace as JSON lines.
fn print_trace(schedule: &Schedule) {
    let mut world = schedule.world();
    let mut events = world.drain_events();
    for step in &schedule.steps {
        events.extend(world.execute(step));
    }
    for event in events.iter() {
        print_line!("{}", trace_json::encode(event));
    }
}

#[cfg(test)]
mod tests {
    use clap::Parser;
    use zablab_core::injected_bugs::Bug;

    use super::*;
    use crate::{Cli, Command};

    fn options(arguments: &str) -> Options {
        let words = ["zablab-sim", "fuzz"].into_iter().chain(arguments.split_whitespace());
        match Cli::parse_from(words).command {
            Command::Fuzz(options) => options,
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn naming_a_bug_suffices_to_find_it() {
        for bug in Bug::ALL.iter().filter(|bug| bug.definition().undetectable.is_none()) {
            let id = bug.id();
            let options = options(&format!("--bug {id}"));
            let likely = bug.definition().likely_seed.into_iter();
            let failing = likely
                .chain(1..=options.runs())
                .map(|seed| options.fuzz_params(seed))
                .find(|params| fuzz::run(*params).failure.is_some());
            let params = failing.unwrap_or_else(|| panic!("{id} needs search settings in its row"));

            let without_bug = fuzz::run(FuzzParams { bugs: Bugs::default(), ..params });
            assert_eq!(without_bug.failure, None, "{id} is not the cause");
        }
    }

    #[test]
    fn explicit_options_override_those_of_a_bug() {
        let explicit = options("--bug M12 --servers 7 --faults none --runs 5");
        assert_eq!(
            (explicit.servers(), explicit.faults(), explicit.runs()),
            (7, FaultSet::NONE, 5)
        );

        let plain = options("");
        assert_eq!((plain.servers(), plain.faults(), plain.runs()), (3, FaultSet::ALL, 100));
    }

    #[test]
    fn one_name_selects_every_fault() {
        let faults = options("--faults everything --defaults zablab").faults();
        assert_eq!(Kind::faults().find(|fault| !faults.contains(*fault)), None);
    }
}
