//! Compares each server's view with the committed state, to find deposed leaders and stale data.

use zablab_core::sorted::SortedMap;
use zablab_core::trace::{Phase, Role};
use zablab_core::types::{Epoch, MonoTime, ServerId};
use zablab_core::view::TimerKind;

use super::ensemble::is_quorum;
use super::frame::ServerFrame;
use super::overview::{DeposedFrame, VoteComparison};
use super::votes;
use crate::simulation::world::World;

/// The fields of a [`ServerFrame`] that depend on other servers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Beliefs {
    deposed: Option<DeposedFrame>,
    follows_deposed: bool,
    behind: bool,
    vote_lead: Option<VoteComparison>,
}

impl Beliefs {
    /// Computes a server's beliefs. The other fields of all `servers` must be up to date.
    pub(super) fn compute(
        world: &World,
        servers: &SortedMap<ServerId, ServerFrame>,
        sid: ServerId,
    ) -> Beliefs {
        let up = servers.get(&sid).and_then(|frame| frame.up.as_ref());
        let leader = up.filter(|up| up.phase == Phase::Broadcast).and_then(|up| up.leader);
        let is_deposed =
            |leader| leader != sid && newer_epoch_and_leader(world, servers, leader).is_some();
        Beliefs {
            deposed: newer_epoch_and_leader(world, servers, sid).map(|(epoch, by)| DeposedFrame {
                by,
                epoch,
                steps_down_us: servers.get(&sid).and_then(step_down_time),
            }),
            follows_deposed: leader.is_some_and(is_deposed),
            behind: is_behind(world, sid),
            vote_lead: votes::compare_with_runner_up(world, servers, sid),
        }
    }

    pub(super) fn from_frame(frame: &ServerFrame) -> Beliefs {
        let ServerFrame { deposed, follows_deposed, behind, vote_lead, .. } = *frame;
        Beliefs { deposed, follows_deposed, behind, vote_lead }
    }

    pub(super) fn write_to(self, frame: &mut ServerFrame) {
        frame.deposed = self.deposed;
        frame.follows_deposed = self.follows_deposed;
        frame.behind = self.behind;
        frame.vote_lead = self.vote_lead;
    }
}

/// Returns true if a running server has not applied the last committed transaction.
pub(super) fn is_behind(world: &World, sid: ServerId) -> bool {
    let process = world.node(sid).and_then(|node| node.process());
    process.is_some_and(|it| it.database().last_zxid < world.committed().database.last_zxid)
}

/// Returns the later epoch and its leader, if `sid` still leads an earlier epoch.
fn newer_epoch_and_leader(
    world: &World,
    servers: &SortedMap<ServerId, ServerFrame>,
    sid: ServerId,
) -> Option<(Epoch, ServerId)> {
    let up = servers.get(&sid)?.up.as_ref()?;
    let leads = up.role == Role::Leading && up.phase == Phase::Broadcast;
    let is_later = |(epoch, by): &(Epoch, ServerId)| *epoch > up.epochs.current && *by != sid;
    let latest = world.committed().established.filter(|latest| leads && is_later(latest))?;
    // After a wiped disk or a split configuration, the leader of an earlier epoch can commit.
    if is_quorum(world, &world.supporters(sid)) {
        return None;
    }
    Some(latest)
}

/// Returns the time at which a running leader steps down unless a message reaches it.
fn step_down_time(frame: &ServerFrame) -> Option<MonoTime> {
    if frame.paused {
        return None;
    }
    let timers = &frame.up.as_ref()?.timers;
    timers.iter().find(|(kind, _)| *kind == TimerKind::Silence).map(|(_, due)| *due)
}
