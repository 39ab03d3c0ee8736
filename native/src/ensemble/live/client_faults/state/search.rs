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
    opened: Vec<i64>,
    /// The named sessions that have not ended, and that a later run can therefore target.
    alive: BTreeSet<SessionName>,
    /// The follower to which only the session that will lag is connected, and the index in `opened`
    /// at which that session is expected.
    reserved_follower: Option<(u16, usize)>,
    /// The longest timeout of a session whose request was held.
    longest_session_timeout: Duration,
    /// The inbox of the scheduler, once it runs.
    scheduler: Option<mpsc::UnboundedSender<SchedulerEvent>>,
}

impl SearchState {
    /// Returns the sessions in the order in which they were opened.
    pub fn opened(&self) -> &[i64] {
        &self.opened
    }

    /// Returns the reserved follower, and the index of its session in [`SearchState::opened`].
    pub fn reserved_follower(&self) -> Option<(u16, usize)> {
        self.reserved_follower
    }

    pub fn reserve_follower(&mut self, follower: u16, place: usize) {
        self.reserved_follower = Some((follower, place));
    }

    pub fn longest_session_timeout(&self) -> Duration {
        self.longest_session_timeout
    }

    pub fn on_session_timeout(&mut self, timeout: Duration) {
        self.longest_session_timeout = self.longest_session_timeout.max(timeout);
    }

    pub fn scheduler(&self) -> Option<&mpsc::UnboundedSender<SchedulerEvent>> {
        self.scheduler.as_ref()
    }

    pub fn set_scheduler(&mut self, inbox: mpsc::UnboundedSender<SchedulerEvent>) {
        self.scheduler = Some(inbox);
    }

    pub(super) fn on_session_opened(&mut self, session: i64) {
        self.opened.push(session);
    }

    pub(super) fn on_session_named(&mut self, name: SessionName) {
        self.alive.insert(name);
    }

    pub(super) fn on_session_end(&mut self, name: SessionName) {
        self.alive.remove(&name);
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
