//! The reasons why a replay stops.

use serde::Serialize;
use zablab_core::recording::{EndReason, RecordingError};
use zablab_core::types::{MonoTime, ServerId};

use super::text::printable;

/// Where and why a replay stopped.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[cfg_attr(feature = "ts", ts(rename = "ReplayStop"))]
pub struct Stop {
    /// The kind of reason.
    pub reason: StopReason,
    /// The server whose replay differs from the recording.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub server: Option<ServerId>,
    /// The time of the last record that was read, in microseconds since the recording began.
    pub at_us: MonoTime,
    /// The reason in English.
    pub message: String,
}

/// The kind of reason why a replay stopped.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum StopReason {
    /// The whole recording was replayed.
    End,
    /// The whole recording was replayed, but the servers had to stop recording.
    Full,
    /// The recording is longer than a replay may be.
    Limit,
    /// A replayed server behaved differently than the real one.
    Diverged,
    /// The replay diverged because the behavior of the recorded release has changed since.
    Outdated,
    /// The whole recording was replayed, but its saved branches met such a change.
    Rerun,
    /// The file is not a recording, or is damaged or truncated.
    Damaged,
    /// The file is from a release with a different format or protocol.
    Version,
}

impl Stop {
    /// Creates a stop. The replayer adds the time.
    pub(super) fn new(reason: StopReason, message: impl Into<String>) -> Stop {
        Stop { reason, server: None, at_us: MonoTime(0), message: message.into() }
    }

    /// Creates the stop for a divergence. `what` completes the sentence "server 1 …".
    pub(super) fn diverged(server: ServerId, what: &str) -> Stop {
        let message = format!("the replay differs from the recording: server {server} {what}");
        Stop { server: Some(server), ..Stop::new(StopReason::Diverged, message) }
    }

    /// Creates the stop for a recording that depends on behavior that has changed.
    pub(super) fn outdated() -> Stop {
        let message = "the rest depends on behavior that has changed since the release that made the \
                       recording";
        Stop::new(StopReason::Outdated, message)
    }

    pub(super) fn damaged(what: &str) -> Stop {
        Stop::new(StopReason::Damaged, format!("the recording is damaged: {what}"))
    }

    pub(super) fn limit(max: u64, unit: &str) -> Stop {
        Stop::new(StopReason::Limit, format!("cannot replay more than {max} {unit}"))
    }

    pub(super) fn ended(reason: EndReason, detail: &str) -> Stop {
        let reason = match reason {
            EndReason::Stopped | EndReason::Saved => StopReason::End,
            _ => StopReason::Full,
        };
        Stop::new(reason, format!("the recording ends: {}", printable(detail)))
    }
}

impl From<RecordingError> for Stop {
    fn from(error: RecordingError) -> Stop {
        let reason = match error {
            RecordingError::Version { .. } | RecordingError::Revision { .. } => StopReason::Version,
            _ => StopReason::Damaged,
        };
        Stop::new(reason, error.to_string())
    }
}
