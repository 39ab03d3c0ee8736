//! Bisects the times between two neighboring points of a sweep, to find where the outcome changes.

use super::outcome::RunOutcome;
use super::result::SweepPoint;

/// Timeouts are whole milliseconds.
const RESOLUTION_US: u64 = 1000;

/// The search for the edge just before one point.
#[derive(Debug)]
pub(super) struct EdgeSearch {
    /// The index of that point.
    pub(super) index: usize,
    /// The highest value that is known to have the outcome of the previous point.
    low_us: u64,
    /// The lowest value that is known to have another outcome.
    high_us: u64,
    /// The run with `high_us`, unless that is the point itself.
    pub(super) found: Option<(SweepPoint, RunOutcome)>,
}

impl EdgeSearch {
    pub(super) fn before(points: &[SweepPoint], index: usize) -> EdgeSearch {
        let (low_us, high_us) = (points[index - 1].value, points[index].value);
        EdgeSearch { index, low_us, high_us, found: None }
    }

    /// Returns the value to try, or `None` once the edge is known.
    pub(super) fn next_value(&self) -> Option<u64> {
        let middle_us = self.low_us.midpoint(self.high_us) / RESOLUTION_US * RESOLUTION_US;
        let value_us = middle_us.max((self.low_us + 1).next_multiple_of(RESOLUTION_US));
        (value_us < self.high_us).then_some(value_us)
    }

    pub(super) fn narrow(&mut self, point: SweepPoint, outcome: RunOutcome, has_changed: bool) {
        if has_changed {
            self.high_us = point.value;
            self.found = Some((point, outcome));
        } else {
            self.low_us = point.value;
        }
    }
}
