//! Time-based invariants: E5 and E6 (the ensemble elects a leader and all servers join it), Q1 (no
//! service without a quorum) and K9 (no session expires early).
//!
//! The world reports the current time and the time of the last disruption. The limits are generous,
//! because clocks drift and an election may have backed off to its longest timeout. E6 also has an
//! untimed form: a joining server and its leader never see a protocol error.

use zablab_core::limits::NOTIFICATION_INTERVAL_MAX_MS;
use zablab_core::sorted::{SortedMap, SortedSet};
use zablab_core::trace::{Event, LearnerRejection, RoleExitReason};
use zablab_core::types::{Epoch, MonoTime, ServerId, SessionId, Xid, Zxid};
use zablab_core::wire::quorum::PacketKind;

use super::livelock::LivelockDetector;
use super::pending_map::PendingMap;
use super::shadow::ShadowState;
use super::{Invariant, ViolationLog};
use crate::simulation::sim_config::Timing;

/// The factor applied to all time limits, in percent. It allows for 10% clock drift in either
/// direction, and for tick granularity.
pub(super) const SLACK_PERCENT: u64 = 130;

/// The number of maximum notification timeouts that an undisturbed election may take. With the
/// slack, it covers the 154 s for which worse votes can postpone a resend (decision 10).
const ELECTION_WAITS: u64 = 2;

/// How long a non-voter may take to find a new leader. Voters reply only when it resends its vote.
pub(crate) const NON_VOTER_JOIN_MS: u64 = NOTIFICATION_INTERVAL_MAX_MS * SLACK_PERCENT / 100;

/// The server timeouts that the time-based invariants depend on.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TimeLimits {
    /// tickTime, in ms.
    pub tick_ms: u64,
    /// initLimit.
    pub init_ticks: u64,
    /// syncLimit.
    pub sync_ticks: u64,
}

impl TimeLimits {
    /// Extracts the timeouts from the simulation's timing settings.
    pub(crate) fn from_timing(timing: &Timing) -> TimeLimits {
        TimeLimits {
            tick_ms: u64::from(timing.tick_time_ms),
            init_ticks: u64::from(timing.init_limit),
            sync_ticks: u64::from(timing.sync_limit),
        }
    }

    /// Returns the time in ms within which all servers of an undisturbed ensemble must be serving.
    pub(crate) fn recovery_limit_ms(&self) -> u64 {
        let ticks = 2 * (2 * self.init_ticks + self.sync_ticks);
        let waits = ELECTION_WAITS * NOTIFICATION_INTERVAL_MAX_MS;
        (waits + ticks * self.tick_ms) * SLACK_PERCENT / 100
    }

    /// Returns the time in ms after which every server has given up on a silent peer. A learner
    /// that is synchronizing may also be silent for initLimit.
    pub(super) fn silence_limit_ms(&self) -> u64 {
        (self.init_ticks + self.sync_ticks + 2) * self.tick_ms * SLACK_PERCENT / 100
    }
}

/// Tracks the timestamps that the time-based invariants need.
#[derive(Clone, Debug)]
pub(super) struct LivenessChecker {
    limits: TimeLimits,
    now: MonoTime,
    /// The time since which all timers and messages have been on time.
    on_time_since: MonoTime,
    /// The same time, if a paused host counts only once its steps run late.
    steps_on_time_since: MonoTime,
    /// The time of the last zxid rollover, which legitimately forces a new election.
    last_rollover: MonoTime,
    up: SortedSet<ServerId>,
    /// The time at which each leader last received a packet from each learner.
    last_contact: SortedMap<ServerId, SortedMap<ServerId, MonoTime>>,
    /// The time at which each leader was established.
    established: SortedMap<ServerId, MonoTime>,
    /// The shortest timeout that each session was ever granted, in ms.
    timeouts: SortedMap<SessionId, u64>,
    /// The last activity and the timeout in ms of each local session.
    local: SortedMap<(ServerId, SessionId), (MonoTime, u64)>,
    /// The time of each session's last request that a leader received directly from the client.
    touched: SortedMap<(ServerId, SessionId), MonoTime>,
    /// The arrival time of each pending request, by server and session.
    pending_requests: SortedMap<(ServerId, SessionId), PendingMap<Xid, MonoTime>>,
    /// The arrival time and the server of each session's last answered request in each epoch.
    answered: SortedMap<(SessionId, Epoch), (MonoTime, ServerId)>,
    /// The number of session activity reports that a learner sent in an epoch, and that the leader
    /// has not received. A report is an unsolicited PING, which has zxid 0.
    unreceived_reports: SortedMap<(ServerId, Epoch), u32>,
    /// The last time at which communication between servers was disrupted.
    last_disruption: MonoTime,
    livelocks: LivelockDetector,
}

impl LivenessChecker {
    pub(super) fn new(limits: TimeLimits) -> LivenessChecker {
        LivenessChecker {
            limits,
            now: MonoTime(0),
            on_time_since: MonoTime(0),
            steps_on_time_since: MonoTime(0),
            last_rollover: MonoTime(0),
            up: SortedSet::new(),
            last_contact: SortedMap::new(),
            established: SortedMap::new(),
            timeouts: SortedMap::new(),
            local: SortedMap::new(),
            touched: SortedMap::new(),
            pending_requests: SortedMap::new(),
            answered: SortedMap::new(),
            unreceived_reports: SortedMap::new(),
            last_disruption: MonoTime(0),
            livelocks: LivelockDetector::default(),
        }
    }

    /// Records that communication between servers is currently disrupted.
    pub(super) fn on_disruption(&mut self) {
        self.last_disruption = self.now;
    }

    pub(super) fn on_up(&mut self, id: ServerId) {
        self.up.insert(id);
    }

    pub(super) fn on_down(&mut self, id: ServerId) {
        self.up.remove(&id);
    }

    pub(super) fn is_livelocked(&self, id: ServerId) -> bool {
        self.up.contains(&id) && self.livelocks.is_livelocked(self.now, id)
    }

    /// Records the current time, and the time since which all steps have been on time.
    pub(super) fn on_time(&mut self, now: MonoTime, on_time_since: MonoTime) {
        self.now = now;
        self.on_time_since = on_time_since;
        self.steps_on_time_since = on_time_since;
    }

    /// Narrows the time of the last [`LivenessChecker::on_time`] to the steps that were late.
    pub(super) fn set_last_late_step(&mut self, at: MonoTime) {
        self.steps_on_time_since = at;
    }

    /// Checks E5 and E6 if the world has been undisturbed for long enough.
    pub(super) fn on_stable(
        &mut self,
        facts: &ShadowState,
        since: MonoTime,
        report: &mut ViolationLog,
    ) {
        let since = since.max(self.last_rollover);
        let limit_ms = self.limits.recovery_limit_ms();
        if self.now >= since.plus_ms(limit_ms) {
            self.check_ensemble_recovered(facts, limit_ms, report);
        }
    }

    /// Checks an event against the shadow state before the event.
    pub(super) fn on_event(
        &mut self,
        facts: &ShadowState,
        id: ServerId,
        event: &Event,
        report: &mut ViolationLog,
    ) {
        self.livelocks.on_event(self.now, id, event);
        self.check_local_session(id, event, report);
        self.track_session_activity(facts, id, event);

        let epoch = || facts.server(id).durable.epochs.current;
        match event {
            Event::Established { .. } => {
                self.established.insert(id, self.now);
            }
            Event::PacketReceived { from, .. } if facts.server(id).leading.is_some() => {
                self.last_contact.entry(id).or_default().insert(*from, self.now);
            }
            Event::Replied { .. } if facts.server(id).leading.is_some() => {
                self.check_quorum_contact(facts, id, report);
            }
            Event::SessionAttached { session, timeout_ms, .. } => {
                let timeout_ms = u64::try_from(*timeout_ms).unwrap_or(0);
                let least = self.timeouts.entry(*session).or_insert(timeout_ms);
                *least = timeout_ms.min(*least);
            }
            Event::Requested { session, .. } if facts.server(id).leading.is_some() => {
                self.touched.insert((id, *session), self.now);
            }
            Event::SessionExpired { session } if facts.server(id).decides_commits() => {
                self.check_timeout_since_last_reply(id, epoch(), *session, report);
                self.check_expiry(id, *session, report);
            }
            Event::SessionExpired { session } => {
                let why = format!("server {id} expired session {session}, but is not the leader");
                report.violation(Invariant::K9, [id], why);
            }
            Event::RoleLeft { why: RoleExitReason::CounterUsedUp, .. } => {
                self.last_rollover = self.now
            }
            Event::RoleLeft { why: RoleExitReason::ProtocolError, .. } => {
                let why = format!("server {id} stopped following after a protocol error");
                report.violation(Invariant::E6, [id], why);
            }
            Event::LearnerRefused { learner, why: LearnerRejection::ProtocolError } => {
                let why = format!("leader {id} rejected learner {learner} for a protocol error");
                report.violation(Invariant::E6, [id, *learner], why);
            }
            _ => {}
        }
    }

    /// Records when each session's requests were answered, and which reports of session activity
    /// are still in flight to a leader.
    fn track_session_activity(&mut self, facts: &ShadowState, id: ServerId, event: &Event) {
        let epoch = || facts.server(id).durable.epochs.current;
        match event {
            Event::PacketSent { kind: PacketKind::Ping, zxid: Zxid::ZERO, .. } => {
                *self.unreceived_reports.entry((id, epoch())).or_default() += 1;
            }
            Event::PacketReceived { from, kind: PacketKind::Ping, zxid: Zxid::ZERO } => {
                let reports = self.unreceived_reports.entry((*from, epoch())).or_default();
                *reports = reports.saturating_sub(1);
            }
            Event::Requested { session, xid, .. } => {
                self.pending_requests.entry((id, *session)).or_default().insert(*xid, self.now);
            }
            Event::Replied { session, xid, .. } => {
                if let Some(pending) = self.pending_requests.get_mut(&(id, *session))
                    && let Some(at) = pending.remove(xid)
                {
                    let last = self.answered.entry((*session, epoch())).or_insert((at, id));
                    *last = (*last).max((at, id));
                }
            }
            _ => {}
        }
    }

    /// Checks K9 for local sessions: the owning server must not expire one before its timeout.
    fn check_local_session(&mut self, id: ServerId, event: &Event, report: &mut ViolationLog) {
        let timeout = |timeout_ms: i32| u64::try_from(timeout_ms).unwrap_or(0);
        match event {
            Event::LocalSessionBegun { session, timeout_ms } => {
                self.local.insert((id, *session), (self.now, timeout(*timeout_ms)));
            }
            Event::SessionAttached { session, timeout_ms, .. } => {
                if let Some(known) = self.local.get_mut(&(id, *session)) {
                    *known = (self.now, timeout(*timeout_ms));
                }
            }
            Event::Requested { session, .. } => {
                if let Some((last_contact, _)) = self.local.get_mut(&(id, *session)) {
                    *last_contact = self.now;
                }
            }
            Event::LocalSessionUpgraded { session } => {
                self.local.remove(&(id, *session));
            }
            Event::LocalSessionEnded { session, expired } => {
                let Some((last_contact, timeout_ms)) = self.local.remove(&(id, *session)) else {
                    let why = format!("server {id} closed unknown local session {session}");
                    return report.violation(Invariant::K9, [id], why);
                };
                if *expired && self.now < last_contact.plus_ms(timeout_ms * 100 / SLACK_PERCENT) {
                    let why = format!(
                        "server {id} expired local session {session} before its timeout of \
                         {timeout_ms} ms"
                    );
                    report.violation(Invariant::K9, [id], why);
                }
            }
            _ => {}
        }
    }

    /// Checks E5 and E6 after a long undisturbed period.
    fn check_ensemble_recovered(
        &self,
        facts: &ShadowState,
        limit_ms: u64,
        report: &mut ViolationLog,
    ) {
        if !facts.can_lead(self.up.iter().copied()) {
            return;
        }

        let leads = |id: &&ServerId| facts.server(**id).leading.is_some() && facts.is_serving(**id);
        let Some(leader) = self.up.iter().find(leads).copied() else {
            let up: Vec<ServerId> = self.up.iter().copied().collect();
            // Servers with different member lists may keep voting for different candidates.
            if facts.files_differ
                && up.iter().any(|id| facts.quorums_of(*id) != facts.quorums_of(up[0]))
            {
                return;
            }
            let why = format!("servers {up:?} are up, but have no leader after {limit_ms} ms");
            return report.violation(Invariant::E5, [], why);
        };

        let epoch = facts.server(leader).durable.epochs.current;
        let established = self.established.get(&leader);
        let is_new = established.is_some_and(|at| self.now < at.plus_ms(NON_VOTER_JOIN_MS));
        for id in self.up.iter().filter(|id| !facts.is_serving(**id) && !self.is_livelocked(**id)) {
            if is_new && !facts.quorums_of(leader).is_voter(*id) {
                continue;
            }
            // A server joins only a leader that it lists, and that a quorum of its list follows.
            let serving = self.up.iter().copied().filter(|other| facts.is_serving(*other));
            let accepts_leader = !facts.files_differ
                || facts.quorums_of(*id).is_voter(leader) && facts.is_quorum_of(*id, serving);
            // A server with a higher acceptedEpoch cannot join until an election includes it.
            if accepts_leader && facts.server(*id).durable.epochs.accepted <= epoch {
                let why = format!("server {id} did not join leader {leader} within {limit_ms} ms");
                report.violation(Invariant::E6, [*id, leader], why);
            }
        }
    }

    /// Checks Q1: a leader that has lost contact with its quorum does not answer clients.
    fn check_quorum_contact(&self, facts: &ShadowState, id: ServerId, report: &mut ViolationLog) {
        let limit_ms = self.limits.silence_limit_ms();
        if self.now < self.on_time_since.plus_ms(limit_ms) {
            return;
        }
        let last_contact = self.last_contact.get(&id).into_iter().flatten();
        let recent =
            last_contact.filter(|(_, at)| at.plus_ms(limit_ms) >= self.now).map(|(sid, _)| *sid);
        if !facts.is_quorum_of(id, recent.chain([id])) {
            let why = format!("leader {id} answered a client after {limit_ms} ms without a quorum");
            report.violation(Invariant::Q1, [id], why);
        }
    }

    /// Checks K9: a session lasts for its timeout after the last request that any server of the
    /// leader's epoch answered, even if that server has crashed since.
    ///
    /// A request does not count if the leader cannot know of it:
    ///
    /// - The server was partitioned.
    /// - The server's report is still in flight. A learner answers reads and pings without waiting
    ///   for the leader, so a request at the very end of the timeout races with the expiry.
    /// - The leader was paused, and has not read that report yet. As in ZooKeeper, it first expires
    ///   the sessions that are overdue. This does not apply if another host was paused.
    /// - The server is in another epoch. After a power failure of its followers, a deposed leader
    ///   keeps running without any partition. It may then propose to expire a live session, but can
    ///   never commit that proposal.
    fn check_timeout_since_last_reply(
        &self,
        id: ServerId,
        epoch: Epoch,
        session: SessionId,
        report: &mut ViolationLog,
    ) {
        let answered = self.answered.get(&(session, epoch)).copied();
        let (Some((at, by)), Some(timeout_ms)) = (answered, self.timeouts.get(&session)) else {
            return;
        };
        if self.unreceived_reports.get(&(by, epoch)).is_some_and(|reports| *reports > 0) {
            return;
        }

        // The world checks for partitions only once per tick.
        let last_disruption = self.last_disruption.max(self.steps_on_time_since);
        let was_heard = last_disruption.plus_ms(2 * self.limits.tick_ms) < at;
        if was_heard && self.now < at.plus_ms(timeout_ms * 100 / SLACK_PERCENT) {
            let why = format!(
                "leader {id} expired session {session} less than its timeout of {timeout_ms} ms \
                 after a request that server {by} answered"
            );
            report.violation(Invariant::K9, [id, by], why);
        }
    }

    /// Checks K9: a session lasts for its timeout after the current leader was established, and
    /// after that leader last received a request of the session.
    fn check_expiry(&mut self, id: ServerId, session: SessionId, report: &mut ViolationLog) {
        let touched = self.touched.remove(&(id, session));
        let (Some(since), Some(timeout_ms)) =
            (self.established.get(&id), self.timeouts.get(&session))
        else {
            return;
        };

        let touched = touched.filter(|touched| touched > since);
        let (since, what) = match touched {
            Some(touched) => (touched, "its last request"),
            None => (*since, "the leader was established"),
        };
        if self.now < since.plus_ms(timeout_ms * 100 / SLACK_PERCENT) {
            let why = format!(
                "leader {id} expired session {session} less than its timeout of {timeout_ms} ms \
                 after {what}"
            );
            report.violation(Invariant::K9, [id], why);
        }
    }
}
