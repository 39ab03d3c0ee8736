//! Computes the answers to a lesson's questions and checks its tasks, on a copy of the run.

use super::interactive_run::InteractiveRun;
use crate::lab::messages::Problem;
use crate::script::{parse_predicate, parse_predict};

/// Returns the correct answer to a `predict` line, starting from the current position.
pub(super) fn answer_question(run: &InteractiveRun, line: &str) -> Result<String, Problem> {
    let question = parse_predict(line).map_err(|error| Problem::from(&error))?;
    let reads_events = question.term.reads_events() || question.after.reads_events();
    Ok(run.script_runner(reads_events).answer(&question)?)
}

/// Evaluates a predicate, such as the goal of a task, at the current position.
pub(super) fn check_predicate(run: &InteractiveRun, text: &str) -> Result<bool, Problem> {
    let predicate = parse_predicate(text).map_err(|error| Problem::from(&error))?;
    Ok(run.script_runner(predicate.reads_events()).eval_context().holds(&predicate))
}
