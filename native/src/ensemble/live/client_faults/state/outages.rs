//! The progress of the `outage` rules.

use std::time::Duration;

use tokio::time::Instant;

/// The times of an ensemble's outages. Each outage starts, restarts its servers, and ends.
#[derive(Debug, Default)]
pub struct Outages {
    /// If set, an outage stops no server. It only delays the sessions that are not exempt.
    pub control_delay: Option<Duration>,
    /// The start of the first outage.
    pub started: Option<Instant>,
    /// The time until which a starting server is held, before it opens its data and its ports.
    pub restart: Option<Instant>,
    /// The end of the election after the last outage.
    ended: Option<Instant>,
}

impl Outages {
    /// Notes that an outage starts now. Returns the delay that replaces it, if any.
    pub fn on_start(&mut self) -> Option<Duration> {
        self.started.get_or_insert_with(Instant::now);
        self.ended = None;
        self.control_delay
    }

    /// Notes that the ensemble has a leader again.
    pub fn on_end(&mut self) {
        self.ended = Some(Instant::now());
    }

    /// Returns the time from the start of the first outage to the end of the last, once it is over.
    pub fn downtime(&self) -> Option<Duration> {
        Some(self.ended? - self.started?)
    }

    /// Returns the end of the delay that replaces an outage, while that delay lasts.
    pub(super) fn control_delay_end(&self) -> Option<Instant> {
        let end = self.started? + self.control_delay?;
        if Instant::now() < end { Some(end) } else { None }
    }
}
