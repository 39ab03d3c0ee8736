//! Computes the answers to a lesson's questions and checks its tasks, on a copy of the run.

use super::run::Run;
use crate::formats::messages::Problem;
use crate::script::{parse_predicate, parse_predict};

/// Returns the correct answer to a `predict` line, starting from the current position.
pub(super) fn answer_question(run: &Run, line: &str) -> Result<String, Problem> {
    let question = parse_predict(line).map_err(|error| Problem::from(&error))?;
    let reads_events = question.term.reads_events() || question.after.reads_events();
    Ok(run.player(reads_events).answer(&question)?)
}

/// Evaluates a predicate, such as the goal of a task, at the current position.
pub(super) fn check_predicate(run: &Run, text: &str) -> Result<bool, Problem> {
    let predicate = parse_predicate(text).map_err(|error| Problem::from(&error))?;
    Ok(run.player(predicate.reads_events()).scene().holds(&predicate))
}
