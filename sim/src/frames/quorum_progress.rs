//! Computes a server's progress towards a quorum, and the status of each voter.
//!
//! The core reports the counted voters and the quorum size. The world adds which voters are down or
//! unreachable.

use zablab_core::config::ElectionAlg;
use zablab_core::trace::Role;
use zablab_core::types::{ServerId, Zxid};
use zablab_core::view::{PendingQuorum, ServerView};

use super::frame::{QuorumKind, QuorumProgress, QuorumSlot, QuorumSlotState};
use crate::simulation::ids::{Host, PeerPort};
use crate::simulation::node::Node;
use crate::simulation::world::World;

/// Returns the quorum that a server is waiting for, if any.
pub(super) fn quorum_progress(
    world: &World,
    view: &ServerView,
    node: &Node,
) -> Option<QuorumProgress> {
    let awaited = view.awaited.as_ref()?;
    let state = |sid: ServerId| {
        if awaited.counted.contains(&sid) {
            QuorumSlotState::In
        } else if world.role(sid).is_none() {
            QuorumSlotState::Down
        } else if is_unreachable(world, view.me, sid) || is_firewalled(world, view, sid) {
            QuorumSlotState::Cut
        } else if is_response_expected(world, view, sid) {
            QuorumSlotState::Expected
        } else {
            QuorumSlotState::Open
        }
    };
    // A server counts the voters of its own configuration, which can differ from the others'.
    let ensemble = node.process()?.membership().ensemble.as_ref();
    let mut voters = ensemble.map_or_else(|| vec![view.me], |it| it.voters().collect());
    if let PendingQuorum::Votes { .. } = awaited.what {
        // The voters of a proposed configuration count too.
        voters.extend(
            awaited.counted.iter().filter(|sid| ensemble.is_some_and(|it| !it.is_voter(**sid))),
        );
    }
    if let PendingQuorum::Acks { zxid } = awaited.what {
        // A leader that a reconfig has removed commits nothing more.
        if !voters.contains(&view.me) {
            return None;
        }
        let mut added = proposed_voters(node, zxid);
        added.retain(|sid| !voters.contains(sid));
        voters.append(&mut added);
    }
    let slots: Vec<QuorumSlot> =
        voters.into_iter().map(|sid| QuorumSlot { sid, state: state(sid) }).collect();
    let have = slots.iter().filter(|slot| slot.state == QuorumSlotState::In).count() as u32;
    let (of, candidate, epoch, zxid) = match awaited.what {
        PendingQuorum::Votes { candidate } => (QuorumKind::Votes, Some(candidate), None, None),
        PendingQuorum::Promises { epoch } => (QuorumKind::Promises, None, epoch, None),
        PendingQuorum::Synced { epoch } => (QuorumKind::Synced, None, Some(epoch), None),
        PendingQuorum::Acks { zxid } => (QuorumKind::Acks, None, None, Some(zxid)),
    };
    // With the bug that accepts half of the voters, a single voter would need none.
    let need = awaited.need.max(1);
    Some(QuorumProgress { of, candidate, epoch, zxid, slots, have, need })
}

/// Returns the voters of a pending reconfig, if they differ and a proposal needs their quorum too.
pub(super) fn proposed_voters(leader: &Node, zxid: Zxid) -> Vec<ServerId> {
    let membership = leader.process().map(|it| it.membership());
    match membership.and_then(|it| it.ensemble.as_ref().zip(it.next.as_ref())) {
        Some((active, next))
            if active.version < next.version
                && next.version <= zxid.0
                && !active.voters().eq(next.voters()) =>
        {
            next.voters().collect()
        }
        _ => Vec::new(),
    }
}

/// Returns true if either direction between two servers is blocked, which prevents a round trip.
fn is_unreachable(world: &World, a: ServerId, b: ServerId) -> bool {
    let a = Host::Server(a);
    let b = Host::Server(b);
    world.net().is_link_blocked(a, b) || world.net().is_link_blocked(b, a)
}

/// Returns true if the port that the voter's response needs is blocked. Votes use a connection to
/// the server with the lower id.
fn is_firewalled(world: &World, view: &ServerView, sid: ServerId) -> bool {
    let (server, port) = match (view.role, world.config().timing.election) {
        (Role::Looking, ElectionAlg::Fast) => (sid.min(view.me), PeerPort::Election),
        (Role::Leading, _) => (view.me, PeerPort::Quorum),
        _ => return false,
    };
    sid != view.me && world.net().is_port_blocked(server, port)
}

/// Returns true if the voter has been asked, so its response may arrive at any time.
fn is_response_expected(world: &World, view: &ServerView, sid: ServerId) -> bool {
    match view.awaited.as_ref().map(|awaited| awaited.what) {
        Some(PendingQuorum::Votes { .. }) => world.role(sid) == Some(Role::Looking),
        _ => view.learners.iter().any(|learner| learner.sid == sid),
    }
}
