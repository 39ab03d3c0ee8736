//! Power failures. When a process is killed, its operating system closes its sockets. A host that
//! loses power sends nothing to its peers.
//!
//! Everything sent to the host, including connection attempts, stalls as on a blocked link until
//! the sender times out. After a restart, the host answers data on an unknown connection with a
//! reset. A peer that sends nothing keeps its half-open connection.

use zablab_core::types::MonoTime;

use super::{EndState, Link, Net};
use crate::simulation::ids::{HalfConnectionId, Host, Side};

impl Net {
    /// Powers off a host, which loses its connection state without closing the connections.
    pub(crate) fn power_off(&mut self, now: MonoTime, host: Host) {
        self.powered_off.entry(host).or_insert(now);
        for conn in self.conns_of(host) {
            let Some(own) = self.ends.remove(&(host, conn)) else { continue };
            self.abort_transfer(HalfConnectionId { link: own.link, to: own.to.other() });
            let Some(link) = self.links.get_mut(&own.link) else { continue };
            link.end_mut(own.to).conn = None;
            link.end_mut(own.to).state = EndState::Open;
            link.half_connection_mut(own.to).paused = false;

            let other = own.to.other();
            let is_closed = link.is_closed(other);
            let is_forgotten = link.is_orphaned(other);
            if is_closed || is_forgotten {
                self.close_end(own);
            }
            // Skip closed ends, because their host may have reused the connection id after a
            // restart.
            if is_forgotten {
                self.close_end(HalfConnectionId { link: own.link, to: other });
            }
        }
        self.drop_unacknowledged_segments(now, host);
        self.mark_links_dirty(host);
    }

    /// Restores a host's power.
    pub(crate) fn power_on(&mut self, host: Host) {
        if self.powered_off.remove(&host).is_some() {
            self.mark_links_dirty(host);
        }
    }

    /// Returns true if a host is powered off.
    pub fn is_powered_off(&self, host: Host) -> bool {
        self.powered_off.contains_key(&host)
    }

    /// Replies with a reset if data has arrived on a connection that was lost in a power failure.
    pub(crate) fn reset_if_orphaned(&mut self, now: MonoTime, lane: HalfConnectionId) {
        if self.links.get(&lane.link).is_some_and(|link| link.is_orphaned(lane.to)) {
            let back = HalfConnectionId { link: lane.link, to: lane.to.other() };
            self.enqueue(now, back, super::Segment::Closed);
            self.close_end(lane);
        }
    }

    pub(super) fn mark_links_dirty(&mut self, host: Host) {
        for (id, link) in &self.links {
            if link.opener.host == host || link.acceptor.host == host {
                self.dirty.push(HalfConnectionId { link: *id, to: Side::Opener });
                self.dirty.push(HalfConnectionId { link: *id, to: Side::Acceptor });
            }
        }
    }
}

impl Link {
    /// Returns true if this end was lost in a power failure and has not been reset yet.
    pub(super) fn is_orphaned(&self, side: Side) -> bool {
        let end = self.end(side);
        !self.datagrams && end.state == EndState::Open && end.conn.is_none()
    }
}
