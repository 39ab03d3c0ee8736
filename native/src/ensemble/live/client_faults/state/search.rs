//! What `zablab explore` tracks during one run, in order to schedule it and to plan later ones.

use std::collections::BTreeSet;
use std::time::Duration;

use tokio::sync::mpsc;

use crate::ensemble::live::client_faults::log::{Link, RequestId};
use crate::server::attach::filter::Arrival;
use crate::server::attach::session::SessionName;

/// Runtime limit (live mode): Sessions that `zablab explore` disconnects, expires and isolates at
/// one request. It chooses the most recent ones.
const TARGETS_MAX: usize = 16;

/// A message for the scheduler of `explore`.
#[derive(Debug)]
pub enum SchedulerEvent {
    /// A request of this session is held.
    Arrived(Link, i64, Arrival),
    Answered(RequestId),
}

/// The state of one run of `explore`.
#[derive(Debug, Default)]
pub struct SearchState {
    /// The sessions in the traffic log, oldest first.
    pub opened: Vec<i64>,
    /// The named sessions that have not ended, and that a later run can therefore target.
    pub(super) alive: BTreeSet<SessionName>,
    /// The follower to which only the session that will lag is connected, and the index in `opened`
    /// at which that session is expected.
    pub reserved_follower: Option<(u16, usize)>,
    /// The longest timeout of a session whose request was held.
    pub longest_session_timeout: Duration,
    /// The inbox of the scheduler, once it runs.
    pub scheduler: Option<mpsc::UnboundedSender<SchedulerEvent>>,
}

impl SearchState {
    pub fn on_session_timeout(&mut self, timeout: Duration) {
        self.longest_session_timeout = self.longest_session_timeout.max(timeout);
    }

    pub(super) fn on_reply(&self, request: RequestId) {
        if let Some(scheduler) = &self.scheduler {
            // The scheduler ends only with its run.
            let _ = scheduler.send(SchedulerEvent::Answered(request));
        }
    }

    /// Returns the sessions that a fault at the current request could target, newest first.
    pub(super) fn targets(&self, exempt: &BTreeSet<SessionName>) -> Vec<SessionName> {
        let targets = self.alive.iter().rev().filter(|name| !exempt.contains(name));
        targets.take(TARGETS_MAX).copied().collect()
    }
}
