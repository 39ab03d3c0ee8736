//! `cargo xtask test [LAYER...]`: runs the selected test layers and prints a summary.
//!
//! A layer is a set of tasks. Tasks run concurrently as their prerequisites finish, and a failure
//! stops only the tasks that depend on it.

mod containers;
mod counts;
mod directories;
mod named;
mod part;
mod plan;
mod python;
mod readme;
mod rewrite;
mod rust;
mod rustdoc;
mod schedule;
mod selection;
mod task;

use std::num::NonZero;

use crate::page::Edition;
use crate::shell::Result;
use counts::Counts;
pub use directories::{IGNORED_TEST_DIRS, TEST_DIRS};
use part::Part;
use plan::{DEFAULT_LAYERS, LAYERS};
pub use rewrite::rewrite;
pub use rustdoc::run_if_rustdoc;
use schedule::Outcome;
use selection::Selection;
use task::Options;

const COMMANDS: &str = "\
Without arguments, or with `sample`, the default layers run with a sample of their longest tests.
`rest` runs what CI adds to `readme` and that sample. Both shorten the long sweeps, and can be
followed by layers. Otherwise named layers run whole, and `all` runs every test in the repository.
`--name NAME` runs the tests whose name or file name contains NAME, with an incremental build.";

/// Runs the layers named in `arguments`, or a sample of the default layers if there are none.
pub fn test(arguments: &[String]) -> Result {
    if arguments.iter().any(|argument| ["--list", "--help", "-h"].contains(&argument.as_str())) {
        for (index, (name, description)) in LAYERS.iter().enumerate() {
            let note = if index < DEFAULT_LAYERS { "" } else { " (not run by default)" };
            println!("{name:<9} {description}{note}");
        }
        println!("\n{COMMANDS}");
        return Ok(());
    }

    if let [flag, name] = arguments
        && flag == "--name"
    {
        return named::run(name);
    }

    let selection = Selection::parse(arguments)?;
    let rotation = part::rotation()?;
    // Most tasks have several threads. More tasks would slow each other down in the CPU's caches.
    let concurrency = std::thread::available_parallelism().map_or(1, NonZero::get).max(2);
    // `up` has already built the local edition.
    let is_release = selection.layers.contains(&"release");
    let page = if is_release { Edition::Published } else { Edition::Local };

    let options = Options { page, part: selection.part, rotation };
    let outcomes = schedule::run(&selection.tasks(), concurrency, options);
    summarize(&outcomes, &selection, rotation)
}

fn summarize(outcomes: &[Outcome], selection: &Selection, rotation: u32) -> Result {
    let layers = &selection.layers;
    println!("\n{:<9} {:<14} {:>8}  result", "layer", "task", "time");
    let mut sorted: Vec<&Outcome> = outcomes.iter().collect();
    sorted.sort_by_key(|outcome| layers.iter().position(|layer| outcome.task.layer == Some(layer)));
    for outcome in &sorted {
        let layer = outcome.task.layer.unwrap_or("setup");
        let name = outcome.task.name;
        let seconds = outcome.duration.as_secs_f64();
        println!("{layer:<9} {name:<14} {seconds:>6.1} s  {}", outcome.verdict());
    }
    let unselected = LAYERS.iter().filter(|(name, _)| !layers.contains(name));
    for (name, _) in unselected {
        println!("{name:<9} {:<14} {:>8}  not selected", "", "");
    }

    let mut total = Counts::default();
    for outcome in sorted {
        total += outcome.counts;
        if let Some(error) = outcome.error() {
            println!("{}: {error}", outcome.task.name);
        }
    }
    println!("{total}");
    if selection.part == Part::Sample {
        println!("The longest tests were sampled. `cargo xtask test all` runs every test.");
    }

    let has_failed = |layer: &&str| {
        outcomes.iter().any(|outcome| outcome.task.layer == Some(layer) && !outcome.passed())
    };
    let failed: Vec<&str> = layers.iter().copied().filter(has_failed).collect();
    if outcomes.iter().all(Outcome::passed) {
        return Ok(());
    }
    Err(format!("the tests failed; to repeat them: {}", selection.command_for(&failed, rotation)))
}
