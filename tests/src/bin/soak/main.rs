//! The soak test (`cargo xtask soak`), which runs real servers under load and faults.
//!
//! A seed determines the actions, but not their exact timing. The clients know the expected result
//! of each request and report every mismatch immediately.
#![forbid(unsafe_code)]

mod availability;
mod client;
mod client_burst;
mod expulsions;
mod faults;
mod growth;
mod idle_client;
mod leaders;
mod operator;
mod options;
mod overload;
mod phases;
mod readers;
mod real_outcomes;
mod registers;
mod report;
mod sessions;
mod setup;
mod trees;
mod usage;
mod writers;

use std::fs;
use std::process::ExitCode;
use std::sync::Arc;

use options::{Options, Plan, USAGE};
use report::Report;

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    match operator::surroundings::run_child(&arguments) {
        None => {}
        Some(Ok(())) => return ExitCode::SUCCESS,
        Some(Err(error)) => {
            eprintln!("{error}");
            return ExitCode::FAILURE;
        }
    }

    if arguments.iter().any(|argument| argument == "--help") {
        println!("{USAGE}");
        return ExitCode::SUCCESS;
    }
    let options = match Options::parse(arguments.into_iter()) {
        Ok(options) => options,
        Err(why) => {
            eprintln!("{why}\n\n{USAGE}");
            return ExitCode::from(2);
        }
    };

    let report = Arc::new(Report::new());
    report.log(format!("{:?}, seed {}, {}", options.plan, options.seed, options.folder.display()));
    let ran = match options.plan {
        Plan::Faults => phases::run(&options, &report),
        Plan::Growth => growth::run(&options, &report),
        Plan::Sessions => sessions::run(&options, &report),
        Plan::Operator => {
            operator::run(&options, &report);
            Ok(())
        }
        Plan::Surroundings => operator::surroundings::run(&options, &report),
        Plan::Overload => overload::run(&options, &report),
        Plan::Outcomes => real_outcomes::run(&options, &report),
    };
    if let Err(error) = ran {
        report.record_failure(format!("cannot continue the soak test: {error}"));
    }

    let passed = report.finish();
    if !passed || report.keeps_files() {
        report.log(format!("files and logs are in {}", options.folder.display()));
        return if passed { ExitCode::SUCCESS } else { ExitCode::FAILURE };
    }

    // The files are not needed after a successful run, and a failed cleanup is not a server
    // failure.
    let _ = fs::remove_dir_all(&options.folder);
    ExitCode::SUCCESS
}
