//! Remembers where the simulated network has recovered sooner than TCP would.
//!
//! After a repair, the simulator delivers the waiting data at once. TCP waits for its next
//! retransmission, and doubles that wait with each attempt. So it can need as long again as the
//! fault has lasted. Stored runs must replay unchanged, so the lab states this instead of modeling
//! it.

use zablab_core::types::MonoTime;

use super::push_recent;
use crate::simulation::link::{DroppedPath, Net};

/// After a shorter fault, TCP's wait is too short to matter.
const FAULT_MIN_US: u64 = 1_000_000;

#[derive(Clone, Debug, Default)]
pub(crate) struct Repairs {
    /// The paths between servers that drop packets now, and since when.
    dropping: Vec<(DroppedPath, MonoTime)>,
    /// The time of each repair, and the latest time at which TCP would have noticed it.
    backoffs: Vec<(MonoTime, MonoTime)>,
}

impl Repairs {
    /// Returns true if TCP might still have been waiting at the end of an outage, after a repair
    /// during it.
    pub(crate) fn is_early(&self, began: MonoTime, recovery: MonoTime) -> bool {
        let mut backoffs = self.backoffs.iter();
        backoffs.any(|(repair, end)| *repair >= began && (*repair..*end).contains(&recovery))
    }

    /// Takes the network after a fault or a repair.
    pub(crate) fn on_fault(&mut self, net: &Net, now: MonoTime) {
        let before = std::mem::replace(&mut self.dropping, net.dropped_paths());
        let repaired = before.iter().filter(|path| !self.dropping.contains(path));
        let longest_us = repaired.map(|(_, since)| now.0 - since.0).max().unwrap_or(0);
        if longest_us >= FAULT_MIN_US {
            push_recent(&mut self.backoffs, (now, MonoTime(now.0 + longest_us)));
        }
    }
}
