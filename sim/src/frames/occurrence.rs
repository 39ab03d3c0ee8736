//! Recognizes a harm in another run, also if the run has the same harm several times.

use zablab_core::types::MonoTime;

/// An action is a cause of a harm if it makes the harm longer or earlier by at least this time. A
/// wait of this length is itself a harm.
pub(super) const SHORTENING_MIN_US: u64 = 3_000_000;

/// A range of simulated time in µs, including both ends.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Period {
    pub(super) from: u64,
    pub(super) to: u64,
}

impl Period {
    pub(super) const ALWAYS: Period = Period { from: 0, to: u64::MAX };

    pub(super) fn new(from: MonoTime, to: MonoTime) -> Period {
        Period { from: from.0, to: to.0 }
    }

    pub(super) fn overlaps(self, other: Period) -> bool {
        self.from <= other.to && other.from <= self.to
    }

    pub(super) fn length_us(self) -> u64 {
        self.to - self.from
    }

    /// Returns true if a harm that is stated by its length is no longer the `original` one.
    pub(super) fn is_much_shorter_than(self, original: Period) -> bool {
        original.length_us().saturating_sub(self.length_us()) >= SHORTENING_MIN_US
    }
}

/// One harm to one subject. An ending has several if it states the same harm of several hosts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Occurrence {
    /// The kind and the subject, which all occurrences of the harm have in common.
    pub(super) key: String,
    pub(super) period: Period,
    /// The time that is closer to this occurrence than to the others in its run.
    pub(super) vicinity: Period,
}

impl Occurrence {
    pub(super) fn new(key: String) -> Occurrence {
        Occurrence { key, period: Period::ALWAYS, vicinity: Period::ALWAYS }
    }

    /// Returns true if an occurrence in another run is the same harm as this one.
    pub(super) fn recurs_as(&self, other: &Occurrence) -> bool {
        self.key == other.key && self.vicinity.overlaps(other.period)
    }

    /// Returns true if a harm that begins then in another run comes too late to be this one.
    pub(super) fn is_long_before(&self, began: MonoTime) -> bool {
        began.0.saturating_sub(self.period.to) >= SHORTENING_MIN_US
    }

    /// Leaves the time from halfway to `next` to the occurrence that begins then.
    pub(super) fn precede(&mut self, next: MonoTime) {
        self.vicinity.to = self.period.to.midpoint(next.0);
    }
}
