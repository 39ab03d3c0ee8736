//! The `operator` plan: applies the same faults and operator mistakes to a Zablab ensemble and to a
//! ZooKeeper ensemble, and fails if Zablab loses more writes or is less available.

mod disk;
mod ensemble;
mod generator;
mod ledger;
mod results;
mod steps;
mod verdict;

use std::fmt::Write as _;
use std::fs;
use std::io;
use std::sync::atomic::{AtomicU64, Ordering};

use crate::options::Options;
use crate::report::Report;
use crate::zookeeper::ZooKeeper;
use results::ResultFile;
use steps::Sequence;
use verdict::{Outcome, Reference, Verdict};

/// Runs the configured number of sequences, whose seeds are consecutive.
///
/// # Errors
/// Fails if the options name no ZooKeeper.
pub fn run(options: &Options, report: &Report) -> io::Result<()> {
    let zookeeper = options.reference.as_ref().ok_or_else(|| io::Error::other("no ZooKeeper"))?;
    report.log(format!("comparing with {zookeeper:?}"));
    let next = AtomicU64::new(0);
    let work = || {
        let indices = std::iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed));
        for index in indices.take_while(|index| *index < options.sequences) {
            let seed = options.seed.wrapping_add(index);
            if let Err(error) = compare(options, zookeeper, &generator::generate(seed), report) {
                report.record_failure(format!("seed {seed}: cannot run the sequence: {error}"));
            }
        }
    };
    std::thread::scope(|scope| {
        for _ in 0..options.jobs.min(options.sequences) {
            scope.spawn(work);
        }
    });
    Ok(())
}

/// Runs `sequence` on both ensembles, repeats it while they differ, and reports the verdict.
fn compare(
    options: &Options,
    zookeeper: &ZooKeeper,
    sequence: &Sequence,
    report: &Report,
) -> io::Result<()> {
    let seed = sequence.seed;
    let folder = options.folder.join(format!("seed-{seed}"));
    let run = |name: &str, attempt: usize, zookeeper| {
        let folder = folder.join(format!("{name}-{attempt}"));
        ensemble::run(&Options { folder, ..options.clone() }, zookeeper, sequence)
    };
    let file = options.results.as_ref().map(|dir| ResultFile::new(dir, sequence, zookeeper));
    let (mut ours, mut theirs) = (vec![run("zablab", 1, None)?], Vec::new());
    let stored = file.as_ref().and_then(ResultFile::load);
    let reference = match stored.filter(|stored| stored.differences(&ours[0]).is_empty()) {
        Some(stored) => stored,
        None => loop {
            theirs.push(run("zookeeper", theirs.len() + 1, Some(zookeeper))?);
            let reference = Reference::new(&theirs);
            let is_last = ours.len() as u64 == options.attempts;
            if is_last || verdict::judge(&ours, &reference) == Verdict::Same {
                file.map_or(Ok(()), |file| file.store(&reference))?;
                break reference;
            }
            ours.push(run("zablab", ours.len() + 1, None)?);
        },
    };
    count(report, &ours, &reference);
    let describe = || {
        let runs = describe_runs(&ours, &theirs, &reference);
        format!("{sequence}{runs}files and logs are in {}", folder.display())
    };
    match verdict::judge(&ours, &reference) {
        Verdict::Same => {
            let (ours, theirs) = (ours[0].symptoms.len(), reference.symptoms.len());
            report.log(format!("seed {seed}: passed; symptoms: Zablab {ours}, ZooKeeper {theirs}"));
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
    for (attempt, (ours, theirs)) in (1..).zip(ours.iter().zip(theirs)) {
        // Writing to a string cannot fail.
        let _ = write!(text, "Zablab, run {attempt}:\n{ours}ZooKeeper, run {attempt}:\n{theirs}");
        for symptom in reference.differences(ours) {
            let _ = writeln!(text, "Only Zablab, run {attempt}: {symptom}");
        }
    }
    text
}
