//! The `overload` plan: under a burst of requests, an ensemble must become slower, and nothing
//! else. Each [case](Case) runs on Zablab and on ZooKeeper.

mod burst;
mod case;
mod lock_holder;
mod trial;

use std::io;
use std::sync::Mutex;
use std::thread;

use zablab_harness::{Program, lock_ignoring_poison};

use self::case::Case;
use self::trial::Outcome;
use crate::options::Options;
use crate::report::Report;

/// Runs the selected cases.
///
/// # Errors
/// Fails if a `--case` matches none.
pub fn run(options: &Options, report: &Report) -> io::Result<()> {
    let cases = Mutex::new(Case::select(&options.cases).map_err(io::Error::other)?.into_iter());
    let next_case = || lock_ignoring_poison(&cases).next();
    thread::scope(|scope| {
        for _ in 0..options.jobs {
            scope.spawn(|| {
                while let Some(case) = next_case() {
                    if let Err(error) = compare(case, options, report) {
                        report.record_failure(format!("cannot run {case}: {error}"));
                    }
                }
            });
        }
    });
    Ok(())
}

fn compare(case: Case, options: &Options, report: &Report) -> io::Result<()> {
    let run_on = |name: &str, program: Program| -> io::Result<Outcome> {
        let folder = options.folder.join(case.to_string()).join(name);
        let outcome = trial::run(case, &program, &folder, options)?;
        report.log(format!("{case} on {name}: {outcome}"));
        Ok(outcome)
    };
    let ours = run_on("Zablab", Program::Zablab(options.binary.clone()))?;
    let theirs = match &options.reference {
        Some(zookeeper) => run_on("ZooKeeper", Program::ZooKeeper(zookeeper.clone()))?.symptoms(),
        None => Vec::new(),
    };

    report.count("cases");
    for symptom in ours.symptoms().iter().filter(|symptom| !theirs.contains(symptom)) {
        report.record_failure(format!("{case}: {symptom} on Zablab"));
    }
    if !theirs.is_empty() {
        report.count("cases with a symptom on ZooKeeper");
    }
    Ok(())
}
