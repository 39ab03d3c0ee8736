//! `cargo xtask spec`: checks that runs of Zablab are behaviors of Apache's `Zab.tla`.
//!
//! A [`run`] is [observed](observe), [translated](translate) to a [`graph`] of actions, [put in
//! order](order) as a [`trace`], and given to [`tlc`]. See `docs/develop/specification.md`.

mod eligibility;
mod graph;
mod observe;
mod order;
mod report;
mod run;
#[cfg(test)]
mod tests;
mod tlc;
mod trace;
mod translate;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Parser;
use zablab_core::config::Defaults;
use zablab_core::injected_bugs::Bugs;
use zablab_core::types::ServerId;
use zablab_sim::fuzz::{FaultSet, FuzzParams, Kind};

use report::Summary;
use run::{NoTrace, Source};
use tlc::Tlc;
use trace::Trace;

/// The number of steps after which a batch is given to TLC, which takes seconds to start.
const BATCH_STEPS: usize = 50_000;

/// Check that runs of Zablab conform to Apache's TLA+ specification of Zab.
///
/// Exits with 1 if a run without an injected bug is rejected, a run cannot be translated, or no run
/// was checked. A script with `given bug` is checked both with and without its bugs.
#[derive(Debug, Parser)]
#[command(name = "cargo xtask spec", bin_name = "cargo xtask spec", after_help = tlc::SOURCES)]
struct Options {
    /// A checkout of ZooKeeper 3.9.5.
    #[arg(long, value_name = "DIR")]
    zookeeper: PathBuf,
    /// The path of tla2tools.jar.
    #[arg(long, value_name = "JAR")]
    tlc: PathBuf,
    /// Scripts, links, .zlab files, .zrec recordings, or directories to search for them.
    #[arg(value_name = "PATH", required_unless_present = "runs")]
    paths: Vec<PathBuf>,
    /// Check this many of the fuzzer's schedules, including those that are skipped.
    #[arg(long, value_name = "N")]
    runs: Option<u64>,
    /// The seed of the first schedule.
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// The number of servers in each schedule.
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u32).range(2..=9))]
    servers: u32,
    /// The fuzzer's faults [default: all except flip-byte and zoo-cfg].
    #[arg(long, value_name = "LIST")]
    faults: Option<FaultSet>,
    /// Inject a known bug, such as M32, into the schedules.
    #[arg(long, value_name = "ID")]
    bug: Option<Bugs>,
    /// The address of the lab, for links.
    #[arg(long, value_name = "URL", default_value = "http://localhost:8080/")]
    lab_url: String,
    /// Also list the accepted and skipped runs.
    #[arg(long, short)]
    verbose: bool,
}

fn main() -> ExitCode {
    match check_all(&Options::parse()) {
        Ok(summary) => {
            print!("{summary}");
            ExitCode::from(u8::from(!summary.is_success()))
        }
        Err(error) => {
            eprintln!("error: {error}");
            ExitCode::from(2)
        }
    }
}

fn check_all(options: &Options) -> Result<Summary, String> {
    let tlc = Tlc::new(&options.zookeeper, &options.tlc)?;
    let mut checker =
        Checker { options, tlc, batches: BTreeMap::new(), summary: Summary::default() };

    for path in options.paths.iter().flat_map(|path| find_runs(path)) {
        let name = path.display().to_string();
        let source = Source::read(&path);
        if let Some(control) = source.as_ref().ok().and_then(Source::without_bugs) {
            checker.add(format!("{name} without its bug"), Ok(control))?;
        }
        checker.add(name, source)?;
    }

    let faults = options.faults.unwrap_or_else(default_faults);
    for seed in (0..options.runs.unwrap_or(0)).map(|run| options.seed.wrapping_add(run)) {
        let bugs = options.bug.unwrap_or_default();
        let params = FuzzParams {
            servers: options.servers,
            seed,
            bugs,
            faults,
            defaults: Defaults::ZooKeeper,
        };
        checker.add(format!("seed {seed}"), Ok(Source::Fuzzer(params)))?;
    }

    while let Some((_, batch)) = checker.batches.pop_first() {
        checker.check(&batch)?;
    }
    Ok(checker.summary)
}

/// Returns the faults whose schedules are not certain to be skipped.
fn default_faults() -> FaultSet {
    FaultSet::ALL.without(Kind::FlipByte).without(Kind::ZooCfg)
}

/// Returns `path` if it is not a directory, or else the runs under it, sorted by name.
fn find_runs(path: &Path) -> Vec<PathBuf> {
    let Ok(entries) = fs::read_dir(path) else { return vec![path.to_owned()] };
    let is_run = |path: &PathBuf| {
        let extension = path.extension().unwrap_or_default();
        path.is_dir() || ["txt", "zlab", "zrec"].iter().any(|it| extension.eq_ignore_ascii_case(it))
    };
    let mut paths: Vec<PathBuf> = entries.flatten().map(|it| it.path()).filter(is_run).collect();
    paths.sort();
    paths.iter().flat_map(|path| find_runs(path)).collect()
}

/// A translated run.
struct Job {
    name: String,
    source: Source,
    trace: Trace,
}

/// Collects runs into batches, checks them and reports the results.
struct Checker<'a> {
    options: &'a Options,
    tlc: Tlc,
    /// The unchecked runs, by their voters, which are a constant of the specification.
    batches: BTreeMap<Vec<ServerId>, Vec<Job>>,
    summary: Summary,
}

impl Checker<'_> {
    fn add(&mut self, name: String, source: Result<Source, NoTrace>) -> Result<(), String> {
        match source.and_then(|source| Ok((source.execute()?.trace()?, source))) {
            Ok((trace, source)) => {
                let batch = self.batches.entry(trace.disks.keys().copied().collect()).or_default();
                batch.push(Job { name, source, trace });
                if batch.iter().map(|job| job.trace.steps.len()).sum::<usize>() >= BATCH_STEPS {
                    let batch = std::mem::take(batch);
                    self.check(&batch)?;
                }
            }
            Err(NoTrace::Skipped(why)) => {
                *self.summary.skipped.entry(why).or_default() += 1;
                self.note(&name, &format!("skipped: {why}"));
            }
            Err(NoTrace::Unmapped(why)) => {
                self.summary.unmapped += 1;
                println!("{name}: unmapped: {why}");
            }
        }
        Ok(())
    }

    fn check(&mut self, batch: &[Job]) -> Result<(), String> {
        if batch.is_empty() {
            return Ok(());
        }

        let traces: Vec<_> = batch.iter().map(|job| (&job.trace, None)).collect();
        let mut rejected = Vec::new();
        for (job, progress) in batch.iter().zip(self.tlc.check(&traces)?) {
            let bugs = job.source.bugs();
            let is_accepted = progress.accepts(&job.trace);
            if !bugs.is_empty() {
                *self.summary.bugs.entry(bugs.join("+")).or_default() |= !is_accepted;
            } else if is_accepted {
                self.summary.count_accepted(&job.trace);
            } else {
                self.summary.rejected += 1;
            }

            if is_accepted {
                let extensions = job.trace.extensions().map(|name| format!(", {name}"));
                let steps = job.trace.steps.len();
                self.note(
                    &job.name,
                    &format!("accepted: {steps} steps{}", String::from_iter(extensions)),
                );
            } else {
                rejected.push((job, progress.taken));
            }
        }
        self.explain(&rejected)
    }

    /// Repeats the rejected runs to get the states at the steps where they were rejected.
    fn explain(&self, rejected: &[(&Job, usize)]) -> Result<(), String> {
        if rejected.is_empty() {
            return Ok(());
        }
        let traces: Vec<_> = rejected.iter().map(|(job, at)| (&job.trace, Some(*at))).collect();
        for ((job, _), progress) in rejected.iter().zip(self.tlc.check(&traces)?) {
            let mut run = job.source.execute().map_err(|why| format!("{}: {why:?}", job.name))?;
            let text = report::explain(&mut run, &job.trace, &progress, &self.options.lab_url);
            let bugs = job.source.bugs().into_iter().map(|bug| format!(" with {bug}"));
            println!("{}{}: rejected at {text}", job.name, String::from_iter(bugs));
        }
        Ok(())
    }

    fn note(&self, name: &str, result: &str) {
        if self.options.verbose {
            println!("{name}: {result}");
        }
    }
}
