//! Distinguishes the repetitions of a harm in one run.

use zablab_core::types::MonoTime;

use crate::frames::occurrence::Period;
use crate::frames::overview::EndingFrame;

impl EndingFrame {
    /// Returns when the harm or what led up to it began, and when it ended, if it has.
    pub(super) fn time_span(&self) -> (MonoTime, MonoTime) {
        let periods = self.occurrences.iter().map(|it| it.period);
        let known = periods.filter(|it| *it != Period::ALWAYS);
        let from = known.map(|it| MonoTime(it.from)).fold(self.from_us, MonoTime::min);
        (from, self.to_us.unwrap_or(MonoTime(u64::MAX)))
    }

    /// Marks a harm that can occur several times in a run.
    pub(super) fn during(mut self, period: Period) -> EndingFrame {
        self.occurrences[0].period = period;
        self
    }
}

/// Gives the repetitions of a harm ids and times of their own. `endings` must be oldest first.
pub(super) fn separate_repetitions(endings: &mut [EndingFrame]) {
    for index in 1..endings.len() {
        let (earlier, later) = endings.split_at_mut(index);
        let EndingFrame { id, occurrences, .. } = &mut later[0];
        let own = &mut occurrences[0];
        let mut alike = earlier.iter_mut().filter(|it| it.occurrences[0].key == own.key);
        let Some(previous) = alike.next_back() else { continue };

        previous.occurrences[0].precede(MonoTime(own.period.from));
        own.vicinity.from = previous.occurrences[0].vicinity.to;
        *id = format!("{} #{}", own.key, alike.count() + 2);
    }
}
