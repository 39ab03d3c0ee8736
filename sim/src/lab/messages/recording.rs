//! The state of a replay of real servers.

use serde::Serialize;
use zablab_core::types::MonoTime;

use crate::recorded::Stop;
use crate::simulation::ids::Host;

/// How far a recording of real servers has been replayed.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct RecordingView {
    /// The number of bytes received.
    pub bytes: u64,
    /// Whether another `feed` request may take steps even without more bytes.
    pub pending: bool,
    /// The number of recorded steps, which is the length of branch 0.
    pub length: u64,
    /// The time of the last recorded step, in microseconds.
    pub until_us: MonoTime,
    /// The Unix time in milliseconds at which the recording began.
    pub started_ms: i64,
    /// The trace hash of the recorded steps, in hexadecimal.
    pub hash: String,
    /// Whether the current branch is a simulation instead of the recording.
    pub simulated: bool,
    /// The ids of the invariants that are checked neither in the recording nor in its branches.
    pub unchecked: Vec<&'static str>,
    /// The clients that sent credentials in the recorded steps. Null stands for any that are not
    /// shown, or whose name now belongs to another session.
    pub credentials: Vec<Option<Host>>,
    /// Why there will be no more recorded steps.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub stop: Option<Stop>,
}
