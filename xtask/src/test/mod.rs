//! `cargo xtask test [LAYER...]`: runs the selected test layers and prints a summary.
//!
//! A layer is a set of tasks. Tasks run concurrently as their prerequisites finish, and a failure
//! stops only the tasks that depend on it.

mod artifacts;
mod counts;
mod plan;
mod python;
mod readme;
mod rust;
mod schedule;
mod task;

use std::num::NonZero;

use crate::shell::Result;
use crate::wasm::Profile;
use counts::Counts;
use plan::{DEFAULT_LAYERS, LAYERS, TASKS};
use schedule::Outcome;

const USAGE: &str = "usage: cargo xtask test [LAYER... | all | --list]";

/// Runs the layers named in `arguments`, or the default layers if there are none.
pub fn test(arguments: &[String]) -> Result {
    if arguments.iter().any(|argument| ["--list", "--help", "-h"].contains(&argument.as_str())) {
        for (index, (name, description)) in LAYERS.iter().enumerate() {
            let note = if index < DEFAULT_LAYERS { "" } else { " (not run by default)" };
            println!("{name:<8} {description}{note}");
        }
        return Ok(());
    }

    let layers = select_layers(arguments)?;
    let tasks = schedule::select(TASKS, &layers);
    // The extra tasks use the time that the others spend waiting or on a single thread.
    let concurrency = std::thread::available_parallelism().map_or(1, NonZero::get) + 2;
    // Optimizing and compressing the page takes minutes, and `up` has already built it without.
    let page = if layers.contains(&"release") { Profile::Release } else { Profile::Lab };
    let outcomes = schedule::run(&tasks, concurrency, page);
    summarize(&outcomes, &layers)
}

fn select_layers(arguments: &[String]) -> Result<Vec<&'static str>> {
    let names = LAYERS.map(|(name, _)| name);
    if arguments.is_empty() {
        return Ok(names[..DEFAULT_LAYERS].to_vec());
    }
    let is_known = |argument: &str| argument == "all" || names.contains(&argument);
    if let Some(unknown) = arguments.iter().find(|argument| !is_known(argument)) {
        let expected = names.join(", ");
        return Err(format!("unknown test layer '{unknown}', expected one of {expected}\n{USAGE}"));
    }
    let is_selected = |name: &&str| arguments.iter().any(|given| given == name || given == "all");
    Ok(names.into_iter().filter(is_selected).collect())
}

fn summarize(outcomes: &[Outcome], layers: &[&str]) -> Result {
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
    if outcomes.iter().all(Outcome::passed) { Ok(()) } else { Err("the tests failed".into()) }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn layers(arguments: &[&str]) -> Result<Vec<&'static str>> {
        select_layers(&arguments.iter().map(ToString::to_string).collect::<Vec<_>>())
    }

    #[test]
    fn all_adds_the_checks_before_a_merge() -> Result {
        let added = vec!["format", "lint", "release", "readme", "interop"];
        assert_eq!([layers(&[])?, added].concat(), layers(&["all"])?);
        assert_eq!(layers(&["sim", "unit", "sim"])?, ["unit", "sim"]);
        Ok(())
    }

    #[test]
    fn rejects_an_unknown_layer() {
        assert!(layers(&["unit", "units"]).is_err_and(|error| error.contains("'units'")));
    }

    #[test]
    fn every_task_belongs_to_a_layer_or_is_needed_by_one() -> Result {
        assert_eq!(schedule::select(TASKS, &layers(&["all"])?).len(), TASKS.len());
        Ok(())
    }

    /// This also rules out dependency cycles.
    #[test]
    fn prerequisites_are_listed_before_their_dependents() {
        for (index, task) in TASKS.iter().enumerate() {
            for name in task.needs.iter().chain(task.after) {
                assert!(TASKS[..index].iter().any(|earlier| earlier.name == *name), "{name}");
            }
        }
    }
}
