//! Records a script's run in the `.zlab` format, and replays recorded runs of version 0.3.0.

use super::ast::Script;
use super::runner::CompletedRun;
use super::zlab::RecordedRun;
use crate::compat::conversions::{Convert, conversions};
use crate::runs::saved_run as current;
use crate::script::Failure;

/// The result of replaying a recorded run.
#[derive(Clone, Debug)]
pub struct Replay {
    /// The run up to the cursor.
    pub played: CompletedRun,
    /// Whether the replayed trace matches the recorded hash.
    pub same: bool,
}

conversions! {
    struct Replay { same } converting { played }
}

/// Records a finished script as a single branch with the cursor at its end.
pub fn record(script: &Script, played: &CompletedRun) -> RecordedRun {
    RecordedRun::from_released_input(current::record(&script.to_current(), &played.to_current()))
}

/// Replays a recorded run up to its cursor. Steps that are not enabled are skipped. A run that
/// depends on behavior that has changed is [rerun](crate::rerun), and is then not the `same`.
///
/// # Errors
/// Fails if the initial state is invalid or an action cannot be executed.
pub fn open(run: &RecordedRun) -> Result<Replay, Failure> {
    current::open(&run.to_current()).map(Replay::from_released_input)
}
