//! The messages about the window: the part of a recording whose steps the simulator keeps.

use serde::{Deserialize, Serialize};

use crate::recorded::{Marker, Rest};

/// Moves the window of the open recording forward, discards all simulated branches, and returns the
/// new frame 0. Positions count from the start of the window.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[cfg_attr(feature = "ts", ts(rename = "RecordingWindow"))]
pub struct WindowRequest {
    /// The number of steps from the start of the recording to discard, as far as they exist.
    pub(crate) from: u64,
    /// The step at which the replay ends for good.
    #[cfg_attr(feature = "ts", ts(optional))]
    pub(crate) to: Option<u64>,
}

/// The window and the markers of a recording. `feed` and `window` return it as JSON in `data`
/// whenever it has changed.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub(crate) struct RecordingOutline<'a> {
    /// The number of steps before the window.
    pub(crate) from: u64,
    /// Whether the replay is waiting for the window to move.
    pub(crate) full: bool,
    /// The faults, session expirations and marks so far, including those before the window.
    pub(crate) markers: &'a [Marker],
    /// The number of further markers that are not listed.
    pub(crate) omitted: u64,
    /// The first and last step of the window that the file's saved branches and cursor need.
    pub(crate) saved: Option<(u64, u64)>,
    /// What the file holds after the steps, if they could not be repeated further.
    pub(crate) rest: Option<&'a Rest>,
}
