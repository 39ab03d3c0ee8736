//! Messages that take time to transmit, which are the snapshots of a run with a data size.
//!
//! Such a message does not fit the socket's buffer. It needs its sender until it has arrived, and
//! is lost if that sender closes the connection.

use zablab_core::types::MonoTime;

use super::{HalfConnection, Net};
use crate::simulation::ids::HalfConnectionId;

impl Net {
    /// Marks a message in flight as one that its sender is still transmitting.
    pub(crate) fn begin_transfer(&mut self, lane: HalfConnectionId, seq: u64) {
        if let Some(link) = self.links.get_mut(&lane.link) {
            link.half_connection_mut(lane.to).transfer = Some(seq);
        }
    }

    /// Returns true if a transfer has neither arrived nor been lost.
    pub(crate) fn has_transfer(&self, lane: HalfConnectionId) -> bool {
        self.link(lane.link).is_some_and(|link| link.half_connection(lane.to).transfer.is_some())
    }

    /// Returns true if no fault keeps a transfer from making progress.
    pub(crate) fn is_transfer_flowing(&self, lane: HalfConnectionId) -> bool {
        let Some(link) = self.link(lane.link) else { return false };
        link.half_connection(lane.to).is_transferring()
            && self.delivery_blocker(link, lane.to).is_none()
    }

    /// Sets the time at which a transfer arrives.
    pub(crate) fn set_transfer_end(&mut self, lane: HalfConnectionId, end: MonoTime) {
        let link = self.link(lane.link);
        if let Some(seq) = link.and_then(|link| link.half_connection(lane.to).transfer) {
            self.retime(lane, seq, end);
        }
    }

    /// Drops a transfer whose sender has gone, and the messages behind it.
    pub(super) fn abort_transfer(&mut self, lane: HalfConnectionId) {
        let link = self.link(lane.link);
        if let Some(seq) = link.and_then(|link| link.half_connection(lane.to).transfer) {
            self.drop_segments_from(lane, seq);
        }
    }
}

impl HalfConnection {
    /// Returns true if the next segment to arrive is a transfer.
    pub(super) fn is_transferring(&self) -> bool {
        self.transfer.is_some() && self.transfer == self.items.front().map(|item| item.seq)
    }
}
