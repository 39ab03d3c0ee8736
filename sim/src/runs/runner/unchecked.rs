//! Runs a script without checking its expectations, so that the lab can show a run that fails them.

use super::ScriptRunner;
use crate::formats::zlab::moves::Move;
use crate::script::execution::failure::Failure;
use crate::script::syntax::ast::{Command, Script};

/// The name of a `mark` line, and the number of steps before that line.
pub(crate) type MarkPosition = (String, usize);

/// The result of [`play_unchecked`].
#[derive(Debug, Default)]
pub(crate) struct UncheckedRun {
    pub(crate) moves: Vec<Move>,
    /// In script order.
    pub(crate) marks: Vec<MarkPosition>,
    /// The number of the line that could not be executed, and the reason.
    pub(crate) failure: Option<(u32, Failure)>,
}

/// Runs a script up to its end, or to the first command that cannot be executed.
pub(crate) fn play_unchecked(script: &Script) -> UncheckedRun {
    let mut runner = match ScriptRunner::for_script(script) {
        Ok(runner) => runner,
        Err(failure) => return UncheckedRun { failure: Some(failure), ..UncheckedRun::default() },
    };

    let mut marks = Vec::new();
    let mut failure = None;
    for line in &script.lines {
        if let Err(reason) = runner.apply_command(&line.command) {
            failure = Some((line.number, reason));
            break;
        }
        if let Command::Mark(name) = &line.command {
            marks.push((name.clone(), runner.timeline.position()));
        }
    }
    UncheckedRun { moves: runner.moves, marks, failure }
}
