//! Storage for the released methods of a world that return a reference.

use std::sync::OnceLock;

use zablab_core::types::MonoTime;

use super::released::fault::FaultEffect;
use super::released::trace::TraceEvent;

/// Released copies of a world's lists. Each is made when it is first needed after a step.
#[derive(Clone, Debug, Default)]
pub(crate) struct LentCopies {
    pub(super) events: OnceLock<Vec<TraceEvent>>,
    pub(super) effects: OnceLock<Vec<(FaultEffect, MonoTime)>>,
}
