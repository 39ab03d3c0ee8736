//! Turns the arguments of `cargo xtask test` into the tasks to run.

use super::part::{Part, ROTATION_VARIABLE};
use super::plan::{DEFAULT_LAYERS, LAYERS, LONG_LAYERS, TASKS};
use super::schedule;
use super::task::Task;
use crate::shell::Result;

const USAGE: &str =
    "usage: cargo xtask test [all | [sample | rest] [LAYER...] | --name NAME | --list]";

/// The layers that a command runs, and the part of those tasks that have a sample.
#[derive(PartialEq, Eq, Debug)]
pub struct Selection {
    pub layers: Vec<&'static str>,
    pub part: Part,
}

impl Selection {
    pub fn parse(arguments: &[String]) -> Result<Selection> {
        let (part, names) = match arguments {
            [] => (Part::Sample, arguments),
            [first, names @ ..] if first == "sample" => (Part::Sample, names),
            [first, names @ ..] if first == "rest" => (Part::Rest, names),
            _ => (Part::Whole, arguments),
        };

        let mut layers = LAYERS.map(|(name, _)| name).to_vec();
        match part {
            Part::Sample => layers.truncate(DEFAULT_LAYERS),
            Part::Rest => layers.retain(|name| *name != "readme" && !LONG_LAYERS.contains(name)),
            Part::Whole => {}
        }

        let is_known = |name: &str| name == "all" || layers.contains(&name);
        if let Some(unknown) = names.iter().find(|name| !is_known(name)) {
            let expected = layers.join(", ");
            return Err(format!(
                "unknown test layer '{unknown}', expected one of {expected}\n{USAGE}"
            ));
        }
        if !names.is_empty() {
            layers.retain(|layer| names.iter().any(|name| name == layer || name == "all"));
        }
        Ok(Selection { layers, part })
    }

    /// Returns the command that runs the same tests of some of the layers again.
    pub fn command_for(&self, layers: &[&str], rotation: u32) -> String {
        let layers = layers.join(" ");
        let part = self.part.name();
        match (self.part, rotation) {
            (Part::Whole, _) => format!("cargo xtask test {layers}"),
            (_, 0) => format!("cargo xtask test {part} {layers}"),
            _ => format!("{ROTATION_VARIABLE}={rotation} cargo xtask test {part} {layers}"),
        }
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
    fn the_printed_command_selects_the_same_part() -> Result {
        for arguments in [&[][..], &["rest"], &["all"]] {
            let selection = parse(arguments)?;
            let command = selection.command_for(&["sim"], 7);
            let (variables, printed) = command.split_once("cargo xtask test ").ok_or(&*command)?;
            assert_eq!(variables.is_empty(), selection.part == Part::Whole, "{command}");
            let repeated = parse(&printed.split(' ').collect::<Vec<_>>())?;
            assert_eq!(repeated, Selection { layers: vec!["sim"], part: selection.part });
        }
        Ok(())
    }

    #[test]
    fn every_task_belongs_to_a_layer_or_is_needed_by_one() -> Result {
        assert_eq!(parse(&["all"])?.tasks().len(), TASKS.len());
        Ok(())
    }

    #[test]
    fn ci_runs_every_task_once() -> Result {
        let mut runs = Vec::new();
        for line in include_str!("../../../.ci/run").lines() {
            let Some(arguments) = line.strip_prefix("cargo xtask test") else { continue };
            let selection = parse(&arguments.split_whitespace().collect::<Vec<_>>())?;
            runs.extend(selection.tasks().into_iter().map(|task| (task.name, selection.part)));
        }

        let is_in_ci = |layer: &str| !LONG_LAYERS.contains(&layer);
        for task in TASKS.iter().filter(|task| task.layer.is_some_and(is_in_ci)) {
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
