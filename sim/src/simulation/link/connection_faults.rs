//! The faults that hit one connection: a reset, a lost message and a held message.
//!
//! TCP delivers without gaps, so a fault that hits a message also hits all later ones.

use zablab_core::types::MonoTime;

use super::{Net, Segment};
use crate::simulation::ids::{HalfConnectionId, LinkId, Side};

impl Net {
    /// Resets a connection: drops all in-flight segments and notifies both ends.
    pub(super) fn reset(&mut self, now: MonoTime, id: LinkId) {
        if self.links.get(&id).is_some_and(|link| link.datagrams) {
            return;
        }
        for to in [Side::Opener, Side::Acceptor] {
            let lane = HalfConnectionId { link: id, to };
            self.drop_segments_from(lane, 0);
            self.inject_reset(now, lane);
        }
    }

    /// Sends a reset that comes from the network, and so does not depend on the other end's host.
    pub(super) fn inject_reset(&mut self, now: MonoTime, lane: HalfConnectionId) {
        let Some((seq, _)) = self.enqueue(now, lane, Segment::Closed) else { return };
        if let Some(link) = self.links.get_mut(&lane.link) {
            link.half_connection_mut(lane.to).injected_reset = Some(seq);
        }
    }

    /// Drops a message and all later ones, then resets the connection. A datagram is dropped alone.
    pub(super) fn lose(&mut self, now: MonoTime, lane: HalfConnectionId, seq: u64) {
        if self.carries_datagrams(lane) {
            return self.drop_datagram(lane, seq);
        }
        self.drop_segments_from(lane, seq);
        self.inject_reset(now, lane);
        self.inject_reset(now, HalfConnectionId { link: lane.link, to: lane.to.other() });
    }

    /// Holds a message and all later ones. A datagram is held alone.
    pub(super) fn hold(&mut self, lane: HalfConnectionId, seq: u64) {
        if self.carries_datagrams(lane) {
            return self.hold_datagram(lane, seq);
        }
        if let Some(link) = self.links.get_mut(&lane.link) {
            link.half_connection_mut(lane.to).held = Some(seq);
            self.dirty.push(lane);
        }
    }

    /// Releases the held messages of a half-connection.
    pub(super) fn release(&mut self, lane: HalfConnectionId) {
        self.release_datagrams(lane);
        if let Some(link) = self.links.get_mut(&lane.link) {
            link.half_connection_mut(lane.to).held = None;
            self.dirty.push(lane);
        }
    }
}
