//! Computes a server's progress towards a quorum, and the status of each voter.
//!
//! The core reports the counted voters and the quorum size. The world adds which voters are down or
//! unreachable.

use zablab_core::trace::Role;
use zablab_core::types::ServerId;
use zablab_core::view::{Awaited, ServerView};

use super::frame::{MembersFrame, Slot, SlotState, Tray, TrayOf};
use crate::names::Host;
use crate::world::World;

/// Returns the quorum that a server is waiting for, if any. `members` is set if reconfiguration is
/// enabled.
pub(super) fn quorum_progress(
    world: &World,
    view: &ServerView,
    members: Option<&MembersFrame>,
) -> Option<Tray> {
    let awaited = view.awaited.as_ref()?;
    let state = |sid: ServerId| {
        if awaited.counted.contains(&sid) {
            SlotState::In
        } else if world.role(sid).is_none() {
            SlotState::Down
        } else if is_cut(world, view.me, sid) {
            SlotState::Cut
        } else if is_asked(world, view, sid) {
            SlotState::Expected
        } else {
            SlotState::Open
        }
    };
    let voters = members.map_or_else(|| world.given().voters().collect(), |now| now.voters.clone());
    let slots: Vec<Slot> = voters.into_iter().map(|sid| Slot { sid, state: state(sid) }).collect();
    let have = slots.iter().filter(|slot| slot.state == SlotState::In).count() as u32;
    let tray = |of| {
        let (candidate, epoch, zxid) = (None, None, None);
        Tray { of, candidate, epoch, zxid, slots, have, need: awaited.need }
    };
    Some(match awaited.what {
        Awaited::Votes { candidate } => Tray { candidate: Some(candidate), ..tray(TrayOf::Votes) },
        Awaited::Promises { epoch } => Tray { epoch, ..tray(TrayOf::Promises) },
        Awaited::Synced { epoch } => Tray { epoch: Some(epoch), ..tray(TrayOf::Synced) },
        Awaited::Acks { zxid } => Tray { zxid: Some(zxid), ..tray(TrayOf::Acks) },
    })
}

/// Returns true if either direction between two servers is blocked, which prevents a round trip.
fn is_cut(world: &World, a: ServerId, b: ServerId) -> bool {
    let (a, b) = (Host::Server(a), Host::Server(b));
    world.net().is_cut(a, b) || world.net().is_cut(b, a)
}

/// Returns true if the voter has been asked, so its response may arrive at any moment.
fn is_asked(world: &World, view: &ServerView, sid: ServerId) -> bool {
    match view.awaited.as_ref().map(|awaited| awaited.what) {
        Some(Awaited::Votes { .. }) => world.role(sid) == Some(Role::Looking),
        Some(Awaited::Promises { .. } | Awaited::Synced { .. } | Awaited::Acks { .. }) => {
            view.learners.iter().any(|learner| learner.sid == sid)
        }
        None => false,
    }
}
