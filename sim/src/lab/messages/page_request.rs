//! The requests and fields that the page uses beyond [`Request`], which is exhaustive and cannot
//! gain them.

use serde::Deserialize;

use super::{Request, WindowRequest};

/// Any request of the page.
#[derive(Debug)]
pub(crate) enum PageRequest {
    Run(Request, Abridge),
    Window(WindowRequest),
    Commands(CommandsRequest),
    Why(WhyRequest),
    Without(WithoutRequest),
}

/// The fields with which `advance` and `frames` ask for abridged frames.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub(crate) struct Abridge {
    /// The position from which idle periods are left out.
    pub(crate) abridge_from: Option<u64>,
    /// Whether `frames` continues where its previous response ended.
    pub(crate) resume: bool,
    /// Whether `frames` begins with a full frame.
    pub(crate) with_state: bool,
}

/// Finds the zkCli commands in typed or pasted text.
#[derive(Debug, Deserialize)]
pub(crate) struct CommandsRequest {
    pub(crate) text: String,
}

/// Searches for the causes of the ending at a position.
#[derive(Debug, Deserialize)]
pub(crate) struct WhyRequest {
    pub(crate) branch: u64,
    pub(crate) position: u64,
    /// The search pauses after about this many steps.
    pub(crate) max_steps: u64,
    /// It also pauses after about this many milliseconds, if the lab has a clock.
    pub(crate) max_ms: Option<u64>,
    /// Whether to continue the paused search.
    #[serde(default)]
    pub(crate) resume: bool,
}

/// Repeats the run up to a position without a suspect of that search.
#[derive(Debug, Deserialize)]
pub(crate) struct WithoutRequest {
    pub(crate) branch: u64,
    pub(crate) position: u64,
    pub(crate) omit: Vec<usize>,
}
