//! Runs a script of version 0.3.0: executes its commands and checks the invariants after each one.

use zablab_core::sorted::SortedMap;

use super::ast::Script;
use super::timeline::Timeline;
use super::trace::{TraceEvent, released_events};
use super::zlab::Move;
use crate::compat::conversions::{Convert, conversions};
use crate::runs::runner as current;
use crate::script::{Failure, Milestone, Warning};

#[doc(hidden)]
pub use crate::compat::script_runner::*;

/// The error returned when a script line fails.
#[derive(Debug, thiserror::Error)]
#[error("line {line}: {failure}")]
pub struct RunError {
    /// The line number (1-based).
    pub line: u32,
    /// The reason for the failure.
    pub failure: Failure,
    /// All events up to the failure.
    pub events: Vec<TraceEvent>,
}

/// The result of running a script to its end.
#[derive(Clone, Debug)]
pub struct CompletedRun {
    /// The timeline, positioned at its end.
    pub timeline: Timeline,
    /// World fingerprints at regularly spaced positions. Empty unless requested.
    pub fingerprints: SortedMap<usize, u64>,
    /// All events of the run.
    pub events: Vec<TraceEvent>,
    /// The moves, as stored in a `.zlab` file.
    pub moves: Vec<Move>,
    /// The output of each command, by line number.
    pub outputs: SortedMap<u32, Vec<String>>,
    /// The marks, questions and tasks, in script order.
    pub milestones: Vec<Milestone>,
}

conversions! {
    struct CompletedRun { fingerprints, outputs, milestones } converting { timeline, events, moves }
}

/// Runs a script. Output blocks are compared only if `check_output` is set.
///
/// # Errors
/// Returns the first line that fails.
pub fn play(script: &Script, check_output: bool) -> Result<CompletedRun, Box<RunError>> {
    released_result(current::play(&script.to_current(), check_output))
}

/// Like [`play`], but also returns the lines that had no effect, up to the first that fails.
pub fn play_with_warnings(
    script: &Script,
    check_output: bool,
) -> (Result<CompletedRun, Box<RunError>>, Vec<Warning>) {
    let (result, warnings) = current::play_with_warnings(&script.to_current(), check_output);
    (released_result(result), warnings)
}

/// Runs a script and records world fingerprints. Each costs time proportional to the state size.
///
/// # Errors
/// Returns the first line that fails.
pub fn play_with_fingerprints(
    script: &Script,
    check_output: bool,
) -> Result<CompletedRun, Box<RunError>> {
    released_result(current::play_with_fingerprints(&script.to_current(), check_output))
}

/// Runs a script with the random scheduler and `seed`, overriding its `given` lines, and returns
/// the trace hash. The hash is identical on all platforms.
///
/// # Errors
/// Returns the first line that fails.
pub fn trace_hash(script: &Script, seed: u64) -> Result<u64, Box<RunError>> {
    current::trace_hash(&script.to_current(), seed).map_err(|error| released_error(*error))
}

/// Returns the script text with its output blocks updated and everything else unchanged.
pub fn rewrite(text: &str, script: &Script, played: &CompletedRun) -> String {
    current::rewrite(text, &script.to_current(), &played.to_current())
}

fn released_result(
    result: Result<current::CompletedRun, Box<current::RunError>>,
) -> Result<CompletedRun, Box<RunError>> {
    result.map(CompletedRun::from_released_input).map_err(|error| released_error(*error))
}

fn released_error(current::RunError { line, failure, events }: current::RunError) -> Box<RunError> {
    Box::new(RunError { line, failure, events: released_events(events) })
}
