//! `cargo xtask test [LAYER...]`: runs the selected test layers and prints a summary.
//!
//! A layer is a set of tasks. Tasks run concurrently as their prerequisites finish, and a failure
//! stops only the tasks that depend on it.

mod artifacts;
mod counts;
mod part;
mod plan;
mod python;
mod readme;
mod rust;
mod rustdoc;
mod schedule;
mod selection;
mod task;

use std::num::NonZero;

use crate::page::Edition;
use crate::shell::Result;
use counts::Counts;
use part::Part;
use plan::{DEFAULT_LAYERS, LAYERS};
pub use rustdoc::run_if_rustdoc;
use schedule::Outcome;
use selection::Selection;
use task::Options;

const COMMANDS: &str = "\
Without arguments, the default layers run with a sample of their longest tests.
`rest` runs the tests that `readme` and that sample leave out. Both shorten the long sweeps.
Named layers run whole, and `all` names every layer.";

/// Runs the layers named in `arguments`, or a sample of the default layers if there are none.
pub fn test(arguments: &[String]) -> Result {
    if arguments.iter().any(|argument| ["--list", "--help", "-h"].contains(&argument.as_str())) {
        for (index, (name, description)) in LAYERS.iter().enumerate() {
            let note = if index < DEFAULT_LAYERS { "" } else { " (not run by default)" };
            println!("{name:<8} {description}{note}");
        }
        println!("\n{COMMANDS}");
        return Ok(());
    }

    let selection = Selection::parse(arguments)?;
    // Most tasks have several threads. More tasks would slow each other down in the CPU's caches.
    let concurrency = std::thread::available_parallelism().map_or(1, NonZero::get).max(2);
    // `up` has already built the local edition.
    let is_release = selection.layers.contains(&"release");
    let page = if is_release { Edition::Published } else { Edition::Local };

    let options = Options { page, part: selection.part };
    let outcomes = schedule::run(&selection.tasks(), concurrency, options);
    summarize(&outcomes, &selection)
}

fn summarize(outcomes: &[Outcome], selection: &Selection) -> Result {
    let layers = &selection.layers;
    println!("\n{:<8} {:<14} {:>8}  result", "layer", "task", "time");
    let mut sorted: Vec<&Outcome> = outcomes.iter().collect();
    sorted.sort_by_key(|outcome| layers.iter().position(|layer| outcome.task.layer == Some(layer)));
    for outcome in &sorted {
        let layer = outcome.task.layer.unwrap_or("setup");
        let name = outcome.task.name;
        let seconds = outcome.duration.as_secs_f64();
        println!("{layer:<8} {name:<14} {seconds:>6.1} s  {}", outcome.verdict());
    }
    let unselected = LAYERS.iter().filter(|(name, _)| !layers.contains(name));
    for (name, _) in unselected {
        println!("{name:<8} {:<14} {:>8}  not selected", "", "");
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
    if outcomes.iter().all(Outcome::passed) { Ok(()) } else { Err("the tests failed".into()) }
}
