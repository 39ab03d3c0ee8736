//! The back end of the scenario editor. A script is the only state: the set-up table is read from
//! it, and every change rewrites only the affected lines.

mod acceptors;
mod change;
mod diagnostics;
mod document;
pub(crate) mod exercise;
mod hierarchy;
mod history;
mod log_fields;
mod log_warning;
mod logs;
pub mod messages;
mod notation;
mod readings;
mod run_script;
mod settings;
mod setup;
mod table;
#[cfg(test)]
mod tests;
mod zoo_cfg;

use super::interactive_run::InteractiveRun;
use super::messages::Problem;
use super::run_error;
use crate::formats::input::identify;
use crate::script::completion::words;
use crate::trace_json::to_text;
use diagnostics::check_size;
use document::Document;
use exercise::ExerciseEdit;
use messages::{Change, EditorReply, EditorTask, ProposalNumber, Scenario};

/// Executes a task. Only [`EditorTask::Export`] needs an open run.
pub(super) fn execute(
    run: Option<&InteractiveRun>,
    task: EditorTask,
) -> Result<EditorReply, Problem> {
    Ok(match task {
        EditorTask::Edit { script, change } => {
            EditorReply::Edit { scenario: Box::new(edit(script, change.as_ref())) }
        }
        EditorTask::Export { source, to_cursor } => {
            let run = run.ok_or_else(|| run_error("no run is open"))?;
            let (script, exact) = run_script::script_of(run, source.as_deref(), to_cursor)?;
            EditorReply::Export { script, exact }
        }
        EditorTask::Identify { text } => EditorReply::Identify { kind: identify(&text) },
        EditorTask::Words => EditorReply::Words { words: words() },
    })
}

/// Returns a script with a changed exercise. One that is too large stays as it is.
pub(super) fn rewrite(script: String, edit: &ExerciseEdit) -> String {
    if check_size(&script).is_err() {
        return script;
    }
    let mut document = Document::parse(&script);
    exercise::apply(&mut document, edit);
    document.to_string()
}

/// Reads a proposal number as the acceptors' table does. Returns it as JSON, or `null`.
pub(super) fn read_proposal_number(text: &str) -> String {
    let number = notation::parse_proposal_number(text);
    to_text(&number.map(|(round, proposer)| ProposalNumber { round, proposer }))
}

/// Applies a change and analyzes the result. A rejected or ambiguous change leaves the script
/// as it is.
fn edit(script: String, change: Option<&Change>) -> Scenario {
    let readings = match change {
        Some(change) if check_size(&script).is_ok() => readings::find(&script, change),
        _ => Vec::new(),
    };
    let changed = change.filter(|_| readings.is_empty()).map(|change| {
        check_size(&script)?;
        let mut document = Document::parse(&script);
        change::apply(&mut document, change).map(|report| (document.to_string(), report))
    });
    let (script, zoo_cfg, rejected) = match changed {
        None => (script, None, None),
        Some(Ok((script, report))) => (script, report, None),
        Some(Err(issue)) => (script, None, Some(issue)),
    };

    let document = Document::parse(&script);
    let (setup, changed_sync) = setup::read_with_warning(&document);
    let mut diagnostics = diagnostics::check(&script, &setup);
    diagnostics
        .extend(changed_sync.and_then(|it| log_warning::shortened_logs(&document, &setup, it)));
    zablab_core::sorted::sort_by(&mut diagnostics, |a, b| a.line < b.line);
    let exercise = exercise::read(&document);
    Scenario { script, setup, exercise, diagnostics, rejected, zoo_cfg, readings }
}
