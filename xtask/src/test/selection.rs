//! Turns the arguments of `cargo xtask test` into the tasks to run.

use super::part::Part;
use super::plan::{DEFAULT_LAYERS, LAYERS, TASKS};
use super::schedule;
use super::task::Task;
use crate::shell::Result;

const USAGE: &str = "usage: cargo xtask test [LAYER... | all | rest | --list]";

/// The layers that a command runs, and the part of those tasks that have a sample.
#[derive(PartialEq, Eq, Debug)]
pub struct Selection {
    pub layers: Vec<&'static str>,
    pub part: Part,
}

impl Selection {
    pub fn parse(arguments: &[String]) -> Result<Selection> {
        let mut layers = LAYERS.map(|(name, _)| name).to_vec();
        if arguments.is_empty() {
            layers.truncate(DEFAULT_LAYERS);
            return Ok(Selection { layers, part: Part::Sample });
        }
        if arguments == ["rest"] {
            layers.retain(|name| *name != "readme");
            return Ok(Selection { layers, part: Part::Rest });
        }

        let is_known = |argument: &str| argument == "all" || layers.contains(&argument);
        if let Some(unknown) = arguments.iter().find(|argument| !is_known(argument)) {
            let expected = layers.join(", ");
            return Err(format!(
                "unknown test layer '{unknown}', expected one of {expected}\n{USAGE}"
            ));
        }
        layers.retain(|name| arguments.iter().any(|given| given == name || given == "all"));
        Ok(Selection { layers, part: Part::Whole })
    }

    /// Returns the selected tasks and their prerequisites.
    pub fn tasks(&self) -> Vec<&'static Task> {
        schedule::select(TASKS, |task| {
            let Some(layer) = task.layer else { return false };
            let is_default = LAYERS[..DEFAULT_LAYERS].iter().any(|(name, _)| *name == layer);
            let has_run_whole = self.part == Part::Rest && is_default && !task.has_sample;
            self.layers.contains(&layer) && !has_run_whole
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(arguments: &[&str]) -> Result<Selection> {
        Selection::parse(&arguments.iter().map(ToString::to_string).collect::<Vec<_>>())
    }

    #[test]
    fn named_layers_run_whole() -> Result {
        let expected = Selection { layers: vec!["unit", "sim"], part: Part::Whole };
        assert_eq!(parse(&["sim", "unit", "sim"])?, expected);
        Ok(())
    }

    #[test]
    fn rejects_an_unknown_layer() {
        assert!(parse(&["unit", "units"]).is_err_and(|error| error.contains("'units'")));
        assert!(parse(&["unit", "rest"]).is_err_and(|error| error.contains("'rest'")));
    }

    #[test]
    fn every_task_belongs_to_a_layer_or_is_needed_by_one() -> Result {
        assert_eq!(parse(&["all"])?.tasks().len(), TASKS.len());
        Ok(())
    }

    #[test]
    fn ci_runs_every_test_once() -> Result {
        let mut runs = Vec::new();
        for line in include_str!("../../../.ci/run").lines() {
            let Some(arguments) = line.strip_prefix("cargo xtask test") else { continue };
            let selection = parse(&arguments.split_whitespace().collect::<Vec<_>>())?;
            runs.extend(selection.tasks().into_iter().map(|task| (task.name, selection.part)));
        }

        for task in TASKS.iter().filter(|task| task.layer.is_some()) {
            let own = runs.iter().filter(|(name, _)| *name == task.name);
            let parts: Vec<Part> = own.map(|(_, part)| *part).collect();
            if task.has_sample {
                assert_eq!(parts, [Part::Sample, Part::Rest], "{}", task.name);
            } else {
                assert_eq!(parts.len(), 1, "{}", task.name);
            }
        }
        Ok(())
    }
}
