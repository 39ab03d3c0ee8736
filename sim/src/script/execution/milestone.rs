//! The lesson milestones in a script: marks, questions and tasks.
//!
//! A lesson's text refers to milestones by name and is stored separately.

use serde::Serialize;

use crate::script::syntax::ast::Command;
use crate::script::syntax::ast::Prediction;

/// A mark, question or task, and its position in the run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Milestone {
    /// The number of steps taken before the milestone.
    #[cfg_attr(feature = "ts", ts(type = "number"))]
    pub position: usize,
    /// The name given in the script.
    pub name: String,
    /// The kind of milestone and its details.
    #[serde(flatten)]
    pub what: ForReader,
}

/// The kind of a milestone in a lesson script.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(tag = "is", rename_all = "lowercase")]
pub enum ForReader {
    /// A named position in the run.
    Mark,
    /// A question that asks the student to predict an outcome.
    Question {
        /// The `predict` line, which the simulator can evaluate on any branch.
        line: String,
        /// The possible answers, in script order. Empty if the value itself is the answer.
        answers: Vec<String>,
        /// The position at which the answer is known if the student does not intervene.
        #[cfg_attr(feature = "ts", ts(type = "number"))]
        known: usize,
    },
    /// A task that asks the student to make a condition true.
    Task {
        /// The predicate that completes the task.
        predicate: String,
    },
    /// The fault budget of the following task.
    Allow {
        /// The arguments of the `allow` line.
        budget: String,
    },
    /// A condition under which the preceding task has failed.
    Fail {
        /// The predicate that ends an attempt.
        predicate: String,
    },
    /// A condition under which the student needs advice on the preceding task.
    Advise {
        /// The predicate under which the advice applies.
        predicate: String,
    },
}

impl ForReader {
    /// Returns the name and kind of the milestone that a command defines, if any.
    pub(crate) fn from_command(command: &Command) -> Option<(&str, ForReader)> {
        match command {
            Command::Mark(name) => Some((name, ForReader::Mark)),
            Command::Predict(predict) => {
                let line = command.to_string();
                let answers = answer_choices(predict);
                Some((&predict.name, ForReader::Question { line, answers, known: 0 }))
            }
            Command::Goal { name, predicate } => {
                Some((name, ForReader::Task { predicate: predicate.to_string() }))
            }
            Command::Fail { name, predicate } => {
                Some((name, ForReader::Fail { predicate: predicate.to_string() }))
            }
            Command::Advise { name, predicate } => {
                Some((name, ForReader::Advise { predicate: predicate.to_string() }))
            }
            Command::Allow(budget) => {
                Some(("allow", ForReader::Allow { budget: budget.to_string() }))
            }
            _ => None,
        }
    }
}

fn answer_choices(predict: &Prediction) -> Vec<String> {
    let mut answers: Vec<String> = Vec::new();
    for (_, answer) in &predict.map {
        if !answers.contains(answer) {
            answers.push(answer.clone());
        }
    }
    answers
}
