//! The record of when writes could commit: the present leaders, the outages and the splits.
//!
//! Captions, endings, the timeline, explanations and sweeps all read this record. None of them has
//! a rule or a timer of its own.

use zablab_core::trace::{Event, RoleExitReason};
use zablab_core::types::{Epoch, MonoTime, ServerId};
use zablab_core::wire::client::OpCode;
use zablab_core::wire::quorum::PacketKind;

use super::outage::{Instant, LeaderLoss, OUTAGE_MIN_US, Outage, OutageCause, UnservedRequest};
use super::push_recent;
use crate::simulation::client::Call;
use crate::simulation::data_size::SnapshotWork;
use crate::simulation::ids::{ClientId, Host};
use crate::simulation::trace::{EventKind, TraceEvent};

/// A shorter overlap of two leaders can be a handover.
const SPLIT_MIN_US: u64 = 1_000_000;

/// A standalone server, or an established leader that has a quorum by its own rule.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Leader {
    pub(crate) sid: ServerId,
    pub(crate) epoch: Epoch,
    /// What keeps it from committing nevertheless: `Stuck`, `Held` or `Unanswered`.
    pub(crate) obstacle: Option<LeaderLoss>,
}

impl Leader {
    pub(crate) fn can_commit(&self) -> bool {
        self.obstacle.is_none()
    }
}

/// What the world shows while no server can commit.
pub(crate) struct OutageState {
    pub(crate) cause: OutageCause,
    /// True if the quorum is gone, or no server serves any longer.
    pub(crate) is_noticed: bool,
    /// True if a voter that reaches a quorum is looking for a leader.
    pub(crate) has_election: bool,
}

/// A period in which several servers could commit independently.
#[derive(Clone, Debug)]
pub(crate) struct Split {
    pub(crate) leaders: Vec<ServerId>,
    pub(crate) began: MonoTime,
    pub(crate) ended: Option<MonoTime>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Service {
    /// True while one leader serves, and routine events cannot change that.
    pub(crate) is_steady: bool,
    /// Ordered by their ids.
    pub(crate) leaders: Vec<Leader>,
    /// The first and the last server that could commit.
    pub(crate) first_leader: Option<ServerId>,
    pub(crate) last_leader: Option<Leader>,
    pub(crate) outage: Option<Outage>,
    /// The last outage that has ended, however short it was.
    previous: Option<Outage>,
    /// The recent long outages that have ended, oldest first.
    pub(crate) past_outages: Vec<Outage>,
    /// The start and the end of every outage that has ended.
    past_periods: Vec<(MonoTime, MonoTime)>,
    last_fault: Option<MonoTime>,
    /// The time of the last fault, repair or change of a role.
    last_change: MonoTime,
    pub(crate) split: Option<Split>,
    pub(crate) past_split: Option<Split>,
}

impl Service {
    /// Returns the outage that lasts, or else the last one. An ordinary first election is none.
    pub(crate) fn latest_outage(&self, now: MonoTime) -> Option<&Outage> {
        self.outage.as_ref().or(self.previous.as_ref()).filter(|it| it.counts(now))
    }

    /// Returns the total length of the outages after `start`, or `None` if no server can commit.
    pub(crate) fn outage_us_since(&self, start: MonoTime) -> Option<u64> {
        if self.outage.is_some() || self.first_leader.is_none() {
            return None;
        }
        let periods = self.past_periods.iter();
        Some(periods.map(|(from, to)| to.0.saturating_sub(start.max(*from).0)).sum())
    }

    pub(super) fn on_event(&mut self, event: &TraceEvent) {
        if is_routine(&event.what) {
            return;
        }
        self.is_steady = false;
        if let EventKind::FaultInjected(_) = event.what {
            self.last_fault = Some(event.at);
        }
        if let EventKind::FaultInjected(_) | EventKind::Core(Event::RoleChanged { .. }) = event.what
        {
            self.last_change = event.at;
        }

        let Some(outage) = &mut self.outage else { return };
        if let EventKind::FaultInjected(_) | EventKind::Core(Event::RoleLeft { .. }) = event.what {
            outage.resent_vote = None;
        }

        let Some(Host::Server(sid)) = event.host else { return };
        match event.what {
            // A transfer that `initLimit` cuts short never ends.
            EventKind::SnapshotWorkBegan { work: work @ SnapshotWork::Receive, .. }
            | EventKind::SnapshotWorkEnded { work }
                if work != SnapshotWork::Write && !outage.snapshot_work.contains(&(sid, work)) =>
            {
                outage.snapshot_work.push((sid, work));
            }
            EventKind::Core(Event::RoleLeft { why: RoleExitReason::NoQuorumInTime, .. }) => {
                outage.init_timeouts += 1;
            }
            _ => {}
        }
    }

    /// Called when a LOOKING server sends its vote without having received a message.
    pub(super) fn on_unprompted_vote(&mut self, sid: ServerId, now: MonoTime) {
        if let Some(outage) = &mut self.outage
            && outage.cause() == Some(&OutageCause::NoLeader)
            && now.0 - self.last_change.0 >= OUTAGE_MIN_US
        {
            outage.resent_vote = Some((sid, now));
        }
    }

    /// Called when a serving follower gives up on a silent leader.
    pub(super) fn on_follower_timeout(&mut self, sid: ServerId) {
        if let Some(outage) = &mut self.outage
            && outage.cause().is_some_and(OutageCause::is_unreachable_leader)
            && !outage.waiting_followers.contains(&sid)
        {
            outage.waiting_followers.push(sid);
        }
    }

    pub(crate) fn begin_outage(&mut self, now: Instant) {
        // A leader that resumes and steps down at once has not ended the outage.
        if let Some(previous) = self.previous.take_if(|it| it.end(now.at) == now.at) {
            self.past_outages.pop_if(|it| it.began == previous.began);
            self.past_periods.pop_if(|period| *period == (previous.began.at, now.at));
            self.outage = Some(Outage { ended: None, is_stall: false, ..previous });
            return;
        }
        self.outage = Some(Outage::new(now, self.first_leader.is_none()));
    }

    pub(crate) fn continue_outage(&mut self, state: OutageState, now: MonoTime) {
        let Some(outage) = &mut self.outage else { return };
        outage.set_cause(state.cause, self.last_fault, now);
        outage.has_election |= state.has_election;
        if state.is_noticed {
            outage.noticed_at.get_or_insert(now);
        }
    }

    pub(crate) fn on_unserved(&mut self, client: ClientId, call: &Call) {
        if let Some(outage) = &mut self.outage
            && outage.noticed_at.is_some()
        {
            outage
                .unserved
                .get_or_insert_with(|| UnservedRequest { client, request: call.request.clone() });
        }
    }

    /// Called whenever `leader` is found to be the newest server that can commit.
    pub(crate) fn on_committing(&mut self, leader: Leader, now: Instant) {
        let is_same_leader = self.last_leader.replace(leader) == Some(leader);
        self.first_leader.get_or_insert(leader.sid);

        let Some(outage) = self.outage.take().filter(|it| it.counts(now.at)) else { return };
        let is_stall = is_same_leader && !outage.has_election;
        let outage = Outage { ended: Some(now), is_stall, ..outage };
        self.past_periods.push((outage.began.at, now.at));
        if outage.is_long(now.at) {
            push_recent(&mut self.past_outages, outage.clone());
        }
        self.previous = Some(outage);
    }

    pub(crate) fn set_leaders(&mut self, leaders: Vec<Leader>, now: MonoTime) {
        self.leaders = leaders;
        let committing = self.leaders.iter().filter(|it| it.can_commit());
        if committing.clone().count() > 1 {
            let began = self.split.as_ref().map_or(now, |it| it.began);
            let leaders = committing.map(|it| it.sid).collect();
            self.split = Some(Split { leaders, began, ended: None });
        } else if let Some(split) = self.split.take()
            && now.0 - split.began.0 >= SPLIT_MIN_US
        {
            self.past_split = Some(Split { ended: Some(now), ..split });
        }
    }

    /// Forgets the first election of a run that begins after it.
    pub(crate) fn forget_outages(&mut self) {
        self.previous = None;
        self.past_outages.clear();
        self.past_periods.clear();
    }
}

/// Returns true for the frequent events that cannot take a leader's quorum away. Looking for the
/// leader after each of them would cost as much as the steps themselves.
fn is_routine(event: &EventKind) -> bool {
    match event {
        EventKind::Core(Event::Proposed { op, .. }) => *op != OpCode::Reconfig.to_wire(),
        // It replaces any learner with the same id.
        EventKind::Core(Event::PacketReceived {
            kind: PacketKind::FollowerInfo | PacketKind::ObserverInfo,
            ..
        }) => false,
        EventKind::Core(event) => matches!(
            event,
            Event::PacketSent { .. }
                | Event::PacketReceived { .. }
                | Event::Requested { .. }
                | Event::Appended { .. }
                | Event::Synced { .. }
                | Event::Acked { .. }
                | Event::Committed { .. }
                | Event::Applied { .. }
                | Event::Replied { .. }
                | Event::WatchFired { .. }
        ),
        _ => matches!(
            event,
            EventKind::MessageSent { .. }
                | EventKind::MessageDelivered { .. }
                | EventKind::DiskSynced { .. }
                | EventKind::ClientCalled { .. }
                | EventKind::ClientReturned { .. }
                | EventKind::ClientNotified { .. }
        ),
    }
}
