//! The record of when writes could commit: the present leaders, the outages and the splits.
//!
//! Captions, endings, the timeline, explanations and sweeps all read this record. None of them has
//! a rule or a timer of its own.

use zablab_core::trace::Event;
use zablab_core::types::{Epoch, MonoTime, ServerId};
use zablab_core::wire::client::OpCode;
use zablab_core::wire::quorum::PacketKind;

use super::outage::{Instant, Outage};
use super::push_recent;
use crate::simulation::trace::{EventKind, TraceEvent};

/// A shorter overlap of two leaders can be a handover.
const SPLIT_MIN_US: u64 = 1_000_000;

/// A standalone server, or an established leader that has a quorum by its own rule.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Leader {
    pub(crate) sid: ServerId,
    pub(crate) epoch: Epoch,
    /// False if its requests are stalled, or if held messages, disks or links keep ACKs from it.
    pub(crate) can_commit: bool,
}

/// What the world shows while no server can commit.
pub(crate) struct OutageState {
    /// True if a quorum is running and connected.
    pub(crate) has_quorum: bool,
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
    pub(crate) split: Option<Split>,
    pub(crate) past_split: Option<Split>,
}

impl Service {
    /// Returns the outage that lasts, or else the last one. An ordinary first election is none.
    pub(crate) fn latest_outage(&self, now: MonoTime) -> Option<&Outage> {
        self.outage.as_ref().or(self.previous.as_ref()).filter(|it| it.counts(now))
    }

    /// Returns the start and the end of every outage, oldest first.
    pub(crate) fn periods(&self) -> impl Iterator<Item = (MonoTime, Option<MonoTime>)> {
        let past = self.past_periods.iter().map(|(from, to)| (*from, Some(*to)));
        past.chain(self.outage.iter().map(|it| (it.began.at, None)))
    }

    /// Returns the total length of the outages after `start`.
    pub(crate) fn outage_us_since(&self, start: MonoTime, now: MonoTime) -> u64 {
        self.periods().map(|(from, to)| to.unwrap_or(now).0.saturating_sub(start.max(from).0)).sum()
    }

    pub(super) fn on_event(&mut self, event: &TraceEvent) {
        self.is_steady &= is_routine(&event.what);
    }

    pub(crate) fn begin_outage(&mut self, now: Instant) {
        // A leader that resumes and steps down at once has not ended the outage.
        if let Some(previous) = self.previous.take_if(|it| it.end(now.at) == now.at) {
            self.past_outages.pop_if(|it| it.began == previous.began);
            self.past_periods.pop_if(|period| *period == (previous.began.at, now.at));
            let outage = self.outage.insert(previous);
            outage.ended = None;
            outage.is_stall = false;
            return;
        }
        self.outage = Some(Outage::new(now, self.first_leader.is_none()));
    }

    pub(crate) fn continue_outage(&mut self, state: OutageState, now: MonoTime) {
        let Some(outage) = &mut self.outage else { return };
        outage.set_quorum(state.has_quorum, now);
        outage.has_election |= state.has_election;
        if state.is_noticed {
            outage.noticed_at.get_or_insert(now);
        }
    }

    /// A client may give up on a write before the servers notice the outage.
    pub(crate) fn on_unserved_request(&mut self, is_failed_write: bool) {
        if let Some(outage) = &mut self.outage {
            outage.has_unserved_request |= is_failed_write || outage.noticed_at.is_some();
        }
    }

    /// Called whenever `leader` is found to be the newest server that can commit.
    pub(crate) fn on_committing(&mut self, leader: Leader, now: Instant) {
        let is_same_leader = self.last_leader.replace(leader) == Some(leader);
        self.first_leader.get_or_insert(leader.sid);

        let Some(mut outage) = self.outage.take().filter(|it| it.counts(now.at)) else { return };
        outage.is_stall = is_same_leader && !outage.has_election;
        outage.ended = Some(now);
        self.past_periods.push((outage.began.at, now.at));
        if outage.is_long(now.at) {
            push_recent(&mut self.past_outages, outage.clone());
        }
        self.previous = Some(outage);
    }

    pub(crate) fn set_leaders(&mut self, leaders: Vec<Leader>, now: MonoTime) {
        self.leaders = leaders;
        let committing = self.leaders.iter().filter(|it| it.can_commit);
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
