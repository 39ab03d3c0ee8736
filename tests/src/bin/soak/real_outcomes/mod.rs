//! The `outcomes` plan: records ZooKeeper's transcripts, or compares those of Zablab servers with
//! them. See [`zablab_tests::outcomes`].

mod ensemble;

use std::fs;
use std::io;
use std::sync::Mutex;

use zablab_harness::{ZooKeeper, lock_ignoring_poison};
use zablab_tests::outcomes::stored::{self, LEFT_OUT, LESSONS, SEEDS};
use zablab_tests::outcomes::{Sequence, lessons};

use crate::options::Options;
use crate::report::Report;
use ensemble::Real;

/// How often ZooKeeper runs a sequence on which the simulator differs. A race may end in the same
/// way several times.
const DISPUTED_RUNS: u64 = 8;

/// Records the selected sequences if the options name a ZooKeeper, and otherwise checks them.
///
/// # Errors
/// Fails if the stored transcripts cannot be read.
pub fn run(options: &Options, report: &Report) -> io::Result<()> {
    let (file, sequences): (_, Vec<Sequence>) = match &options.lessons {
        Some(prefix) => (LESSONS, select_lessons(prefix, report)),
        None => {
            let seeds = (0..options.sequences).map(|index| options.seed.wrapping_add(index));
            (SEEDS, seeds.map(Sequence::from_seed).collect())
        }
    };

    let mut transcripts = stored::load(file)?;
    if options.reference.is_some() && options.lessons.as_deref() == Some("all") {
        transcripts.retain(|(name, _)| sequences.iter().any(|it| it.name == *name));
        stored::save(file, &transcripts)?;
    }

    let transcripts = Mutex::new(transcripts);
    let process = |sequence: &Sequence| {
        let name = &sequence.name;
        let known = lock_ignoring_poison(&transcripts).iter().find(|it| it.0 == *name).cloned();
        match (&options.reference, known) {
            (_, Some((_, text))) if text == LEFT_OUT => report.count("sequences left out"),
            (Some(_), Some((_, text))) if is_simulated(sequence, &text) => {
                report.count("sequences already stored");
            }
            (Some(zookeeper), _) => {
                let transcript = record(options, zookeeper, sequence, report)?;
                let mut transcripts = lock_ignoring_poison(&transcripts);
                transcripts.retain(|it| it.0 != *name);
                transcripts.push((name.clone(), transcript));
                // Seeds sort by number, and lessons by path.
                if file == SEEDS {
                    transcripts.sort_by_key(|(name, _)| (name.len(), name.clone()));
                } else {
                    transcripts.sort_by(|a, b| a.0.cmp(&b.0));
                }
                stored::save(file, &transcripts).map_err(|error| error.to_string())?;
            }
            (None, Some((_, text))) => check(options, sequence, &text, report)?,
            (None, None) => {
                return Err("no stored transcript; record it with --reference".to_owned());
            }
        }
        Ok(())
    };

    let queue = Mutex::new(sequences.iter());
    let next = || lock_ignoring_poison(&queue).next();
    let work = || {
        for sequence in std::iter::from_fn(next) {
            if let Err(why) = process(sequence) {
                report.record_failure(format!("{}:\n{why}", sequence.name));
            }
        }
    };
    std::thread::scope(|scope| {
        for _ in 0..options.jobs {
            scope.spawn(work);
        }
    });
    Ok(())
}

/// Returns the sequences of the scripts whose path starts with `prefix`, and counts the others.
fn select_lessons(prefix: &str, report: &Report) -> Vec<Sequence> {
    let mut scripts = lessons::derive_all();
    scripts.retain(|(name, _)| prefix == "all" || name.starts_with(prefix));
    if scripts.is_empty() {
        report.record_failure(format!("no script's path starts with '{prefix}'"));
    }
    let count = |(name, derived): (String, Result<Sequence, lessons::Obstacle>)| {
        derived.inspect_err(|obstacle| {
            report.log(format!("{name}: skipped: {obstacle}"));
            report.count(obstacle);
        })
    };
    scripts.into_iter().flat_map(count).collect()
}

/// Returns true if the simulator agrees with `transcript`.
fn is_simulated(sequence: &Sequence, transcript: &str) -> bool {
    sequence.simulate().is_ok_and(|it| stored::judge(&sequence.name, transcript, &it).is_none())
}

/// Returns ZooKeeper's transcript, or [`LEFT_OUT`] if two of its runs differ.
fn record(
    options: &Options,
    zookeeper: &ZooKeeper,
    sequence: &Sequence,
    report: &Report,
) -> Result<String, String> {
    let first = run_once(options, Some(zookeeper), sequence, 1)?;
    let runs = if is_simulated(sequence, &first) { 2 } else { DISPUTED_RUNS };
    for attempt in 2..=runs {
        let next = run_once(options, Some(zookeeper), sequence, attempt)?;
        let Some(difference) = stored::difference(&first, &next) else { continue };
        report.log(format!("{}: ZooKeeper disagrees with itself\n{difference}", sequence.name));
        report.count("sequences left out");
        report.keep_files();
        return Ok(LEFT_OUT.to_owned());
    }

    report.log(format!("{}: recorded", sequence.name));
    report.count("sequences recorded");
    remove_files(options, sequence);
    Ok(first)
}

/// Runs Zablab servers until their transcript is `expected`. A difference that does not recur is a
/// race, as when a starved server misses a timeout.
fn check(
    options: &Options,
    sequence: &Sequence,
    expected: &str,
    report: &Report,
) -> Result<(), String> {
    for attempt in 1..=options.attempts {
        let transcript = run_once(options, None, sequence, attempt).unwrap_or_else(|why| why);
        let Some(difference) = stored::judge(&sequence.name, expected, &transcript) else {
            let result = match (transcript == expected, attempt) {
                (false, _) => "documented departure",
                (true, 1) => "same as ZooKeeper",
                (true, _) => "same when repeated",
            };
            report.log(format!("{}: {result}", sequence.name));
            report.count(result);
            if attempt == 1 {
                remove_files(options, sequence);
            }
            return Ok(());
        };
        report.log(format!("{}, run {attempt}:\n{difference}", sequence.name));
        report.keep_files();
    }
    Err(format!("Zablab (+) differs from ZooKeeper (-) in {} runs", options.attempts))
}

fn run_once(
    options: &Options,
    zookeeper: Option<&ZooKeeper>,
    sequence: &Sequence,
    attempt: u64,
) -> Result<String, String> {
    let folder = folder(options, sequence).join(format!("run-{attempt}"));
    // The directory must not contain the data of an earlier invocation.
    let _ = fs::remove_dir_all(&folder);
    let servers = Real::new(&Options { folder, ..options.clone() }, zookeeper, sequence);
    sequence.run(&mut servers.map_err(|error| error.to_string())?)
}

fn folder(options: &Options, sequence: &Sequence) -> std::path::PathBuf {
    options.folder.join(sequence.name.replace([' ', '/'], "-"))
}

fn remove_files(options: &Options, sequence: &Sequence) {
    // A failed cleanup is not a server failure.
    let _ = fs::remove_dir_all(folder(options, sequence));
}
