//! Reads and changes the exercise that a script defines.

use serde::{Deserialize, Serialize};

use super::document::Document;
use crate::lab::messages::AskedFact;
use crate::script::exercise::{ExerciseSetting, QUESTION_MARK};
use crate::script::syntax::ast::{Command, Given};

/// The words after `given` in the lines of an exercise.
const KEYWORDS: [&str; 4] = ["title", "question", "answer", "hide-future"];

/// The content of the editor's form for an exercise.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub(crate) struct ExerciseSetup {
    /// Null if the script has neither a title nor a question.
    settings: Option<ExerciseSettings>,
    /// The lines that change the run. The question can be asked after any of them.
    commands: Vec<String>,
    /// The index of the command that `mark question` follows.
    asked_after: Option<usize>,
}

/// The `given` lines of an exercise.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub(crate) struct ExerciseSettings {
    title: String,
    question: String,
    /// If the script's own `predict` line is asked, `subject` is empty.
    asked: AskedFact,
    hidden: bool,
}

/// A change to the exercise of a script.
#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum ExerciseEdit {
    /// Replaces its `given` lines with these, which lack that keyword.
    Settings(Vec<String>),
    /// Moves the question after the command with this index, or to its default position.
    AskAfter(Option<usize>),
    /// Makes the script an ordinary one.
    Remove,
}

pub(super) fn read(document: &Document) -> ExerciseSetup {
    let mut commands = Vec::new();
    let mut asked_after = None;
    for (command, text) in document.commands() {
        if changes_run(command) {
            commands.push(text.trim().to_owned());
        } else if is_question_mark(command) {
            asked_after = commands.len().checked_sub(1);
        }
    }
    ExerciseSetup { settings: read_settings(document), commands, asked_after }
}

pub(super) fn apply(document: &mut Document, edit: &ExerciseEdit) {
    match edit {
        ExerciseEdit::Settings(lines) => document.set_any_givens(&KEYWORDS, lines),
        ExerciseEdit::AskAfter(index) => {
            document.remove_commands(is_question_mark);
            if let Some(index) = index {
                document.insert_after(changes_run, *index, format!("mark {QUESTION_MARK}"));
            }
        }
        ExerciseEdit::Remove => {
            document.set_any_givens(&KEYWORDS, &[]);
            document.remove_commands(is_question_mark);
        }
    }
}

fn read_settings(document: &Document) -> Option<ExerciseSettings> {
    let mut title = None;
    let mut question = None;
    let mut asked = None;
    let mut hidden = true;
    for given in document.givens() {
        match given {
            Given::Exercise(ExerciseSetting::Title(text)) => title = Some(text.clone()),
            Given::Exercise(ExerciseSetting::Question(text)) => question = Some(text.clone()),
            Given::Exercise(ExerciseSetting::Answer(query)) => asked = Some(AskedFact::from(query)),
            Given::Exercise(ExerciseSetting::HideFuture(on)) => hidden = *on,
            _ => {}
        }
    }
    if title.is_none() && question.is_none() {
        return None;
    }

    Some(ExerciseSettings {
        title: title.unwrap_or_default(),
        question: question.unwrap_or_default(),
        asked: asked.or_else(|| own_prediction(document)).unwrap_or(AskedFact::Open),
        hidden,
    })
}

fn own_prediction(document: &Document) -> Option<AskedFact> {
    document.commands().find_map(|(command, _)| match command {
        Command::Predict(prediction) => Some(AskedFact::Predict {
            subject: String::new(),
            term: prediction.term.to_string(),
            condition: prediction.after.to_string(),
        }),
        _ => None,
    })
}

fn changes_run(command: &Command) -> bool {
    matches!(
        command,
        Command::Act(_)
            | Command::Step(_)
            | Command::RunUntil { .. }
            | Command::RunUntilEvent { .. }
            | Command::RunFor(_)
            | Command::Advance(_)
    )
}

fn is_question_mark(command: &Command) -> bool {
    matches!(command, Command::Mark(name) if name == QUESTION_MARK)
}
