//! Reruns a stored run that depends on a deleted protocol rule or on corrected behavior.

use super::ast::Script;
use super::runner::CompletedRun;
use super::zlab::RecordedRun;
use crate::compat::conversions::{Convert, conversions};
use crate::runs::rerun as current;
use crate::script::Failure;

pub use crate::runs::rerun::NOTICE;

/// A script that has been rerun on the current revision.
#[derive(Debug)]
#[non_exhaustive]
pub struct ConvertedScript {
    /// The script without its output blocks. Each wait that timed out has a fixed duration.
    pub script: Script,
    /// The whole run.
    pub played: CompletedRun,
    /// The numbers of the lines that no longer hold, with the reasons.
    pub failures: Vec<(u32, Failure)>,
}

conversions! {
    struct ConvertedScript { failures } converting { script, played }
}

/// Returns a run with the same settings, actions and branches on the current revision, if `run`
/// depends on a deleted rule or on corrected behavior. Returns `None` for any other run, including
/// an invalid one.
pub fn convert_run(run: &RecordedRun) -> Option<RecordedRun> {
    current::convert_run(&run.to_current()).map(RecordedRun::from_released_input)
}

/// Reruns a script on the current revision, if it depends on a deleted rule or on corrected
/// behavior. Returns `None` for any other script, including an invalid one.
pub fn convert_script(script: &Script) -> Option<ConvertedScript> {
    current::convert_script(&script.to_current()).map(ConvertedScript::from_released_input)
}
