//! The `operator` plan: applies the same faults and operator mistakes to a Zablab ensemble and to a
//! ZooKeeper ensemble, and fails if Zablab loses more writes or is less available.

mod disk;
mod ensemble;
mod generator;
mod ledger;
mod results;
mod steps;
pub mod surroundings;
mod verdict;

use std::collections::BTreeSet;
use std::fmt::{Display, Write as _};
use std::fs;
use std::io;
use std::sync::atomic::{AtomicU64, Ordering};

use zablab_harness::ZooKeeper;

use crate::options::Options;
use crate::report::Report;
use results::ResultFile;
use steps::{Sequence, Step};
use verdict::{Outcome, Reference, Verdict};

/// A seeded sequence of this plan or of the `surroundings` plan. Its text lists its steps.
trait Scenario: Display {
    /// Returns the name of the sequence's directory and stored result.
    fn name(&self) -> String;

    /// Returns the text that a stored result must have to be valid for this sequence.
    fn stored_text(&self) -> String;

    /// Returns the number of episodes.
    fn episodes(&self) -> usize;

    /// Applies the sequence to new Zablab servers, or to `zookeeper` servers if given.
    fn run(&self, options: &Options, zookeeper: Option<&ZooKeeper>) -> io::Result<Outcome>;

    /// Returns the report's counters for the faults of the first `episodes`.
    fn counters(&self, _episodes: usize) -> Vec<&'static str> {
        Vec::new()
    }
}

impl Scenario for Sequence {
    fn name(&self) -> String {
        format!("seed-{}", self.seed)
    }

    fn stored_text(&self) -> String {
        Sequence::stored_text(self)
    }

    fn episodes(&self) -> usize {
        self.steps.iter().filter(|step| matches!(step, Step::Recover(_))).count()
    }

    fn run(&self, options: &Options, zookeeper: Option<&ZooKeeper>) -> io::Result<Outcome> {
        ensemble::run(options, zookeeper, self)
    }
}

/// Runs the configured number of sequences, whose seeds are consecutive.
pub fn run(options: &Options, report: &Report) {
    run_sequences(options, report, generator::generate);
}

fn run_sequences<S: Scenario>(options: &Options, report: &Report, generate: fn(u64) -> S) {
    match &options.reference {
        Some(zookeeper) => report.log(format!("comparing with {zookeeper:?}")),
        None => report.log("running without ZooKeeper, so every symptom is a difference"),
    }
    let next = AtomicU64::new(0);
    let work = || {
        let indices = std::iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed));
        for index in indices.take_while(|index| *index < options.sequences) {
            let seed = options.seed.wrapping_add(index);
            if let Err(error) = compare(options, seed, &generate(seed), report) {
                report.record_failure(format!("seed {seed}: cannot run the sequence: {error}"));
            }
        }
    };
    std::thread::scope(|scope| {
        for _ in 0..options.jobs.min(options.sequences) {
            scope.spawn(work);
        }
    });
}

/// Runs `sequence` on both ensembles, repeats it while they differ, and reports the verdict.
fn compare(
    options: &Options,
    seed: u64,
    sequence: &impl Scenario,
    report: &Report,
) -> io::Result<()> {
    let folder = options.folder.join(sequence.name());
    let run = |name: &str, attempt: usize, zookeeper| {
        let folder = folder.join(format!("{name}-{attempt}"));
        sequence.run(&Options { folder, ..options.clone() }, zookeeper)
    };
    let mut ours = vec![run("zablab", 1, None)?];
    let mut theirs = Vec::new();
    let reference = 'reference: {
        let Some(zookeeper) = &options.reference else {
            break 'reference Reference {
                episodes: sequence.episodes(),
                symptoms: BTreeSet::new(),
            };
        };
        let file = options.results.as_ref().map(|dir| ResultFile::new(dir, sequence, zookeeper));
        if let Some(stored) = file.as_ref().and_then(ResultFile::load)
            && stored.differences(&ours[0]).is_empty()
        {
            break 'reference stored;
        }
        loop {
            theirs.push(run("zookeeper", theirs.len() + 1, Some(zookeeper))?);
            let reference = Reference::new(&theirs);
            let is_last = ours.len() as u64 == options.attempts;
            if is_last || verdict::judge(&ours, &reference) == Verdict::Same {
                file.map_or(Ok(()), |file| file.store(&reference))?;
                break reference;
            }
            ours.push(run("zablab", ours.len() + 1, None)?);
        }
    };

    count(report, &ours, &reference);
    // A fault counts only if both ensembles reached its episode.
    for counter in sequence.counters(ours[0].episodes.min(reference.episodes)) {
        report.count(counter);
    }

    let describe = || {
        let runs = describe_runs(&ours, &theirs, &reference);
        format!("{sequence}{runs}files and logs are in {}", folder.display())
    };
    match verdict::judge(&ours, &reference) {
        Verdict::Same => {
            let our_count = ours[0].symptoms.len();
            let their_count = reference.symptoms.len();
            let mut line = format!(
                "seed {seed}: passed; symptoms: Zablab {our_count}, ZooKeeper {their_count}"
            );
            if !ours[0].symptoms.is_empty() {
                line = format!("{line}\n{}", ours[0]);
            }
            report.log(line.trim_end());
            fs::remove_dir_all(&folder)?;
        }
        Verdict::Unconfirmed => {
            report.count("differences that did not recur");
            report.keep_files();
            report.log(format!("seed {seed}: a difference did not recur\n{}", describe()));
        }
        Verdict::Different => {
            report.record_failure(format!("seed {seed}: Zablab is worse\n{}", describe()));
        }
    }
    Ok(())
}

/// Counts the sequence, its refusals, and the ensembles on which it lost writes.
fn count(report: &Report, ours: &[Outcome], reference: &Reference) {
    report.count("sequences");
    if ours.len() > 1 {
        report.count("repeated sequences");
    }
    for refusal in reference.refusals(&ours[0]) {
        report.count(refusal.counter());
    }
    if Reference::new(ours).has_missing_writes() {
        report.count("sequences in which Zablab lost writes");
    }
    if reference.has_missing_writes() {
        report.count("sequences in which ZooKeeper lost writes");
    }
}

fn describe_runs(ours: &[Outcome], theirs: &[Outcome], reference: &Reference) -> String {
    let mut text = String::new();
    for (index, ours) in ours.iter().enumerate() {
        let attempt = index + 1;
        // Writing to a string cannot fail.
        let _ = write!(text, "Zablab, run {attempt}:\n{ours}");
        if let Some(theirs) = theirs.get(index) {
            let _ = write!(text, "ZooKeeper, run {attempt}:\n{theirs}");
        }
        for symptom in reference.differences(ours) {
            let _ = writeln!(text, "Only Zablab, run {attempt}: {symptom}");
        }
    }
    text
}
