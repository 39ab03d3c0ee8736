//! The released functions of the modules that the documentation omits.

use super::actions::ClientNames;
use super::ast::Script;
use super::step::Step;
use super::zlab::RecordedRun;
use crate::compat::conversions::Convert;
use crate::frames::step_syntax as current;
use crate::script::Failure;
use crate::why::{Explanation, Source, explain};

/// Formats a step as a script action or an exact step.
pub fn step_text(step: &Step, names: &ClientNames) -> String {
    current::step_text(&step.to_current(), names)
}

/// Explains how a script ends. Its expectations are ignored, and a wait may time out.
///
/// # Errors
/// Fails if the initial state is invalid, an action cannot be executed, or the run is too long.
pub fn explain_script(script: &Script) -> Result<Explanation, Failure> {
    explain(Source::play(&script.to_current())?)
}

/// Explains the state of a stored run at its cursor.
///
/// # Errors
/// Fails if the initial state is invalid, or an action cannot be executed.
pub fn explain_run(run: &RecordedRun) -> Result<Explanation, Failure> {
    explain(Source::up_to_cursor(&run.to_current()))
}
